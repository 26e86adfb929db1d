#pragma once

#include <stdint.h>

/// Returns the number of columns that a character takes on a terminal: 0, 1 or 2; -1 for one that can't be shown. The
/// locale of the process doesn't matter. ncurses also asks the C library, so both agree about each position.
int character_width(uint32_t scalar);
