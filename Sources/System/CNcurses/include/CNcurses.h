#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// The screen through ncurses, as plain functions. curses.h itself stays in the C file: its macros, its variables and
// its variadic functions are nothing that Swift can take.

/// How something is written; these can be added up.
enum {
    CNBold = 1,
    CNDim = 2,
    CNReverse = 4,
    CNUnderline = 8,
};

/// Takes the terminal over. Answers false where TERM names none that is known; nothing has changed then.
bool cn_open(void);

/// Gives the terminal back as it was.
void cn_close(void);

/// Makes ncurses write to this descriptor. Only drawing works while it isn't the terminal.
void cn_divert(int descriptor);

/// Gives the terminal back for a while, and takes it over again.
void cn_suspend(void);
void cn_resume(void);

/// Makes Ctrl-C a key, or a signal again. The calls must alternate.
void cn_read_interrupt(bool is_key);

/// How many colours the terminal has; 0 for none.
int cn_colors(void);

/// Defines a colour pair. -1 stands for the terminal's default colour.
void cn_define_pair(short pair, int foreground, int background);

/// Says that the terminal has this size now.
void cn_resize(int rows, int columns);

/// Writes UTF-8 at a place.
void cn_write(int row, int column, const char *text, int length, unsigned attributes, short pair);

/// Forgets what is on the terminal, so that the next refresh writes everything.
void cn_forget(void);

/// Shows the cursor at a place, or hides it where `row` is negative.
void cn_cursor(int row, int column);

/// Brings what was written to the terminal.
void cn_refresh(void);

/// Returns what the terminal's description says under this name, such as the code of a key; null if it says nothing.
const char *cn_capability(const char *name);

/// From now on a crash of the process gives the terminal back first: fixed bytes, the modes it had, and what went to
/// standard error meanwhile, which is in the file `errors` (-1 for none).
void cn_guard_crashes(int terminal, int errors, int real_errors);

/// Writes as `write` does. A crash waits for such a write to standard output before it gives the terminal back.
long cn_send(int descriptor, const void *bytes, size_t count);

/// Discards all output to the terminal from now on, so that no write blocks. Safe in a signal handler. It is in effect
/// until `cn_unguard_crashes`.
void cn_give_up_output(int number);

/// Crashes do no more than before.
void cn_unguard_crashes(void);
