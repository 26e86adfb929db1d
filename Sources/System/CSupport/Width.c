#define _XOPEN_SOURCE 700

#include "Width.h"

#include <wchar.h>

#ifdef __wasi__

// The browser's C library has the same widths in every locale.
int character_width(uint32_t scalar) { return wcwidth((wchar_t)scalar); }

#else

#include <locale.h>
#include <pthread.h>
#ifdef __APPLE__
#include <xlocale.h>
#endif

// The C library knows the widths only in a UTF-8 locale. If there is none, this stays 0, which uselocale ignores.
static locale_t utf8;
static pthread_once_t once = PTHREAD_ONCE_INIT;

static void load_utf8(void) {
    utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
    if (!utf8) utf8 = newlocale(LC_CTYPE_MASK, "en_US.UTF-8", (locale_t)0);
}

int character_width(uint32_t scalar) {
    pthread_once(&once, load_utf8);
    locale_t before = uselocale(utf8);
    int width = wcwidth((wchar_t)scalar);
    uselocale(before);
    return width;
}

#endif
