#define _XOPEN_SOURCE 700
#define _XOPEN_SOURCE_EXTENDED 1
#define _DEFAULT_SOURCE 1
#define NCURSES_WIDECHAR 1

#include "CNcurses.h"

#include <curses.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>

static SCREEN *screen;
// The descriptor to which ncurses writes, and whose modes it sets. It is a copy of standard output, unless it is diverted.
static int output = -1;
static FILE *output_stream;

static void set_modes(void) {
    cbreak();
    noecho();
    nonl();
    keypad(stdscr, TRUE);
    nodelay(stdscr, TRUE);
    intrflush(stdscr, FALSE);
}

// Makes keys of Ctrl-S, which would stop the output, and of Ctrl-V, Ctrl-O and Ctrl-Y, which macOS would intercept.
// ncurses must know of it, or it restores the old modes for a moment when the process resumes.
static void free_control_keys(void) {
    struct termios modes;
    if (tcgetattr(STDIN_FILENO, &modes) != 0) return;
    modes.c_iflag &= ~(tcflag_t)IXON;
    modes.c_lflag &= ~(tcflag_t)IEXTEN;
    tcsetattr(STDIN_FILENO, TCSANOW, &modes);
    def_prog_mode();
}

void cn_read_interrupt(bool is_key) {
    static cc_t usual = _POSIX_VDISABLE;
    struct termios modes;
    if (tcgetattr(STDIN_FILENO, &modes) != 0) return;
    if (is_key) usual = modes.c_cc[VINTR];
    modes.c_cc[VINTR] = is_key ? _POSIX_VDISABLE : usual;
    tcsetattr(STDIN_FILENO, TCSANOW, &modes);
    def_prog_mode();
}

bool cn_open(void) {
    // ncurses takes SIGTSTP over if it has its default action, and then discards each Ctrl-Z that comes while it draws.
    signal(SIGTSTP, SIG_IGN);
    // Unlike initscr, newterm answers where the terminal is unknown, instead of ending the process.
    output = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
    output_stream = fdopen(output, "w");
    if (output_stream == NULL) return false;
    screen = newterm(NULL, output_stream, stdin);
    if (screen == NULL) return false;
    set_term(screen);
    const char *place_cursor = tigetstr("cup");
    if (place_cursor == NULL || place_cursor == (const char *)-1) {
        cn_close();
        return false;
    }
    set_modes();
    free_control_keys();
    // Frames are drawn as a whole, also if a key arrives meanwhile.
    typeahead(-1);
    if (has_colors()) {
        start_color();
        use_default_colors();
    }
    curs_set(0);
    return true;
}

void cn_close(void) {
    if (screen == NULL) return;
    endwin();
    fflush(output_stream);
    delscreen(screen);
    screen = NULL;
}

void cn_divert(int descriptor) {
    fflush(output_stream);
    dup2(descriptor, output);
    fcntl(output, F_SETFD, FD_CLOEXEC);
}

void cn_suspend(void) {
    endwin();
    fflush(output_stream);
}

void cn_resume(void) {
    reset_prog_mode();
    refresh();
    // endwin forgets the modes of the keyboard.
    set_modes();
    clearok(curscr, TRUE);
}

int cn_colors(void) { return has_colors() ? COLORS : 0; }

void cn_define_pair(short pair, int foreground, int background) {
    // Older versions, such as that of macOS, can't read the description of a terminal with direct colours.
#if defined(NCURSES_EXT_COLORS) && NCURSES_VERSION_PATCH >= 20180127
    init_extended_pair(pair, foreground, background);
#else
    init_pair(pair, (short)foreground, (short)background);
#endif
}

void cn_resize(int rows, int columns) {
    resizeterm(rows, columns);
    clearok(curscr, TRUE);
}

void cn_write(int row, int column, const char *text, int length, unsigned attributes, short pair) {
    attr_t attrs = A_NORMAL;
    if (attributes & CNBold) attrs |= A_BOLD;
    if (attributes & CNDim) attrs |= A_DIM;
    if (attributes & CNReverse) attrs |= A_REVERSE;
    if (attributes & CNUnderline) attrs |= A_UNDERLINE;
    wattr_set(stdscr, attrs, pair, NULL);
    wmove(stdscr, row, column);
    waddnstr(stdscr, text, length);
}

void cn_forget(void) { clearok(curscr, TRUE); }

void cn_cursor(int row, int column) {
    if (row < 0) {
        curs_set(0);
    } else {
        curs_set(1);
        wmove(stdscr, row, column);
    }
}

void cn_refresh(void) {
    wnoutrefresh(stdscr);
    doupdate();
}

const char *cn_capability(const char *name) {
    const char *text = tigetstr((char *)name);
    return text == (const char *)-1 ? NULL : text;
}

// Crashes. What runs here runs in the middle of anything: only calls that POSIX allows in a signal handler.

static struct termios modes_before;
static int guarded_terminal = -1;
static int error_file = -1;
static int real_error_file = -1;

static const int crash_signals[] = {SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGABRT, SIGFPE};

static void restore_terminal(void) {
    // End a synchronised update, turn off mouse reports and paste marks, leave the alternate screen, show the cursor, and
    // reset attributes and keys.
    static const char restore[] = "\033[?2026l\033[?1006l\033[?1000l\033[?2004l\033[?1049l\033[?25h\033[0m\033[?1l\033>\r\033[K";
    ssize_t ignored = write(guarded_terminal, restore, sizeof restore - 1);
    (void)ignored;
    tcsetattr(guarded_terminal, TCSANOW, &modes_before);
}

// The number of threads that are writing to standard output.
static atomic_int writers;

long cn_send(int descriptor, const void *bytes, size_t count) {
    if (descriptor != STDOUT_FILENO) return write(descriptor, bytes, count);
    writers++;
    ssize_t written = write(descriptor, bytes, count);
    writers--;
    return written;
}

// Makes all later writes to the terminal go nowhere, except those to `guarded_terminal`.
static void disconnect_output(void) {
    int nowhere = open("/dev/null", O_WRONLY);
    if (nowhere < 0) return;
    dup2(nowhere, STDOUT_FILENO);
    dup2(nowhere, output);
    close(nowhere);
}

// Discards the output that the terminal hasn't taken. A blocked write continues as soon as the buffer has room, but one
// flush may not be enough for it.
static void unblock_output(void) {
    tcflush(guarded_terminal, TCOFLUSH);
    tcflow(guarded_terminal, TCOON);
    // On Linux, a flush doesn't wake the writing thread, but setting the modes does.
    tcsetattr(guarded_terminal, TCSANOW, &modes_before);
}

// The other threads run on during a crash, and must not draw over the shell's screen. The wait has a limit, because the
// crash may have interrupted a write of its own thread.
static void end_output(void) {
    static const struct timespec millisecond = {0, 1000000};
    disconnect_output();
    for (int waited = 0; writers > 0 && waited < 2000; waited++) {
        unblock_output();
        nanosleep(&millisecond, NULL);
    }
}

static void restore_and_reraise(int number) {
    end_output();
    restore_terminal();
    if (error_file >= 0) {
        dup2(real_error_file, STDERR_FILENO);
        char buffer[1024];
        lseek(error_file, 0, SEEK_SET);
        for (ssize_t count; (count = read(error_file, buffer, sizeof buffer)) > 0;) {
            if (write(STDERR_FILENO, buffer, (size_t)count) < 0) break;
        }
    }
    // The handler was for once: the signal now does what it does by itself.
    raise(number);
}

void cn_guard_crashes(int terminal, int errors, int real_errors) {
    if (tcgetattr(terminal, &modes_before) != 0) return;
    guarded_terminal = dup(terminal);
    error_file = errors;
    real_error_file = real_errors;
    struct sigaction action;
    memset(&action, 0, sizeof action);
    action.sa_handler = restore_and_reraise;
    action.sa_flags = SA_RESETHAND | SA_NODEFER;
    for (size_t place = 0; place < sizeof crash_signals / sizeof *crash_signals; place++) {
        sigaction(crash_signals[place], &action, NULL);
    }
}

// A terminal that accepts no more output, as over a stalled connection, blocks the writing thread.

static volatile sig_atomic_t is_given_up;

void cn_give_up_output(int number) {
    int before = errno;
    if (!is_given_up) disconnect_output();
    is_given_up = 1;
    unblock_output();
    struct itimerval again = {{0, 0}, {0, 50000}};
    setitimer(ITIMER_REAL, &again, NULL);
    errno = before;
    (void)number;
}

void cn_unguard_crashes(void) {
    struct itimerval never = {{0, 0}, {0, 0}};
    setitimer(ITIMER_REAL, &never, NULL);
    if (is_given_up) {
        tcflush(guarded_terminal, TCOFLUSH);
        restore_terminal();
    }
    close(guarded_terminal);
    for (size_t place = 0; place < sizeof crash_signals / sizeof *crash_signals; place++) {
        signal(crash_signals[place], SIG_DFL);
    }
}
