#pragma once

#include <stddef.h>

/// Reads the POSIX access control list of a file, in the format of Linux. Returns its size in bytes. Returns 0 if the
/// file has no such list, or if the list is larger than `size`.
size_t access_list_read(const char *path, void *bytes, size_t size);
