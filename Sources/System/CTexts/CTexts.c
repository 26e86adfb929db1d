#include "CTexts.h"

#include <string.h>

// #embed is new in C23. Clang has it in every version of C.
#pragma clang diagnostic ignored "-Wc23-extensions"

// Each file becomes an array that ends with a zero.
static const struct {
    const char *name;
    const char *text;
} texts[] = {
#include "texts.inc"
};

const char *text_of_file(const char *name) {
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (strcmp(texts[i].name, name) == 0) return texts[i].text;
    }
    return NULL;
}
