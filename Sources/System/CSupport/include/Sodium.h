#pragma once

// The system's libsodium. It is loaded at run time, because only secrets need it.

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/// Loads and initializes the library. Call it once, before the other functions. Returns false if it is missing.
bool libsodium_load(void);

/// Writes the 32 bytes of the HMAC-SHA256 (RFC 2104) of `bytes` to `digest`.
void libsodium_digest(uint8_t *digest, const uint8_t *key, size_t key_length, const uint8_t *bytes, size_t length);

/// Compares in a time that doesn't depend on the bytes.
bool libsodium_are_equal(const uint8_t *one, const uint8_t *other, size_t length);
