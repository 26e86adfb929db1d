#include "AccessList.h"

#ifdef __linux__
#include <sys/xattr.h>

size_t access_list_read(const char *path, void *bytes, size_t size) {
    ssize_t length = getxattr(path, "system.posix_acl_access", bytes, size);
    return length < 0 ? 0 : (size_t)length;
}
#else
size_t access_list_read(const char *path, void *bytes, size_t size) {
    (void)path, (void)bytes, (void)size;
    return 0;
}
#endif
