#include "Sodium.h"

#include <dlfcn.h>

// Room for crypto_auth_hmacsha256_state. Loading checks that it is enough.
typedef struct {
    _Alignas(64) uint8_t bytes[1024];
} digest_state;

static int (*digest_init)(digest_state *, const uint8_t *, size_t);
static int (*digest_update)(digest_state *, const uint8_t *, unsigned long long);
static int (*digest_final)(digest_state *, uint8_t *);
static int (*compare)(const void *, const void *, size_t);

static const char *const names[] = {
#ifdef __APPLE__
    "/opt/homebrew/lib/libsodium.dylib", "/usr/local/lib/libsodium.dylib", "/opt/local/lib/libsodium.dylib",
#else
    // The last one comes with the packages of `make dist`.
    "libsodium.so.26", "libsodium.so.23", "libsodium.so", "$ORIGIN/../lib/raft-tui/libsodium.so",
#endif
};

bool libsodium_load(void) {
    void *library = NULL;
    for (size_t i = 0; i < sizeof names / sizeof *names && !library; i++) library = dlopen(names[i], RTLD_NOW | RTLD_LOCAL);
    if (!library) return false;
    int (*init)(void);
    size_t (*state_size)(void);
    *(void **)&init = dlsym(library, "sodium_init");
    *(void **)&state_size = dlsym(library, "crypto_auth_hmacsha256_statebytes");
    *(void **)&digest_init = dlsym(library, "crypto_auth_hmacsha256_init");
    *(void **)&digest_update = dlsym(library, "crypto_auth_hmacsha256_update");
    *(void **)&digest_final = dlsym(library, "crypto_auth_hmacsha256_final");
    *(void **)&compare = dlsym(library, "sodium_memcmp");
    return init && state_size && digest_init && digest_update && digest_final && compare && init() >= 0 &&
           state_size() <= sizeof(digest_state);
}

void libsodium_digest(uint8_t *digest, const uint8_t *key, size_t key_length, const uint8_t *bytes, size_t length) {
    digest_state state;
    digest_init(&state, key, key_length);
    digest_update(&state, bytes, length);
    digest_final(&state, digest);
}

bool libsodium_are_equal(const uint8_t *one, const uint8_t *other, size_t length) { return compare(one, other, length) == 0; }
