// Checks that a program's clocks, waits and timers follow the nodes' clock. With half an hour of the cluster's time in
// each second, five minutes pass at once.
//
// usage: waits PAGE             creates the page of a clock
//        waits PAGE RATE...     sets the clock's rate, and the next one 0.3 seconds later
//        waits                  with the clock library: checks

#define _GNU_SOURCE
#include "NodeClock.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

#define RATE 1800

// MARK: Time

static const char *program;

static double seconds(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

// Ends the program if a wait that began at `start` was too short. One that follows the real time instead takes five
// minutes, so that `timeout` ends the program.
static void check(const char *name, double start, double expected) {
    double passed = seconds() - start;
    if (passed >= expected) return;
    printf("%s took %.1f seconds instead of %.0f\n", name, passed, expected);
    exit(1);
}

static void require(int condition, const char *failure) {
    if (condition) return;
    puts(failure);
    exit(1);
}

// Another process changes the clock, because this one can't read the real time.
static void set_rates(const char *rates) {
    char command[4096];
    snprintf(command, sizeof command, "LD_PRELOAD= '%s' '%s' %s", program, getenv("RAFT_TUI_CLOCK"), rates);
    require(system(command) == 0, "the clock's rate can't be set");
}

static int change_clock(const char *path, char **rates) {
    int file = open(path, O_RDWR);
    void *page = mmap(NULL, sizeof(struct node_clock_page), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (page == MAP_FAILED) return 1;
    for (; *rates; rates++) {
        node_clock_set(page, 0, atof(*rates));
        if (rates[1]) usleep(300000);
    }
    return 0;
}

// MARK: Timers

static struct itimerspec after(time_t time, time_t interval) {
    return (struct itimerspec){.it_value.tv_sec = time, .it_interval.tv_sec = interval};
}

static uint64_t expirations(int timer) {
    uint64_t number = 0;
    require(read(timer, &number, sizeof number) == sizeof number, "a timer can't be read");
    return number;
}

static void check_descriptor_timers(void) {
    // Some programs in Rust make these system calls by their numbers.
    int timer = (int)syscall(SYS_timerfd_create, CLOCK_MONOTONIC, 0);
    struct pollfd file = {.fd = timer, .events = POLLIN};
    double start = seconds();
    struct itimerspec time = after(300, 0), old;
    syscall(SYS_timerfd_settime, timer, 0, &time, NULL);
    expirations(timer);
    check("a timer", start, 300);

    start = seconds();
    time = after((time_t)start + 301, 0);
    timerfd_settime(timer, TFD_TIMER_ABSTIME, &time, NULL);
    expirations(timer);
    check("a timer for a moment", start, 300);

    start = seconds();
    time = after(600, 60);
    timerfd_settime(timer, 0, &time, NULL);
    sleep(630);
    uint64_t number = expirations(timer);
    sleep(600);
    number += expirations(timer);
    require(number >= 10, "a periodic timer has lost expirations");
    require(600 + 60 * (double)(number - 1) <= seconds() - start, "a periodic timer has expired too often");
    timerfd_gettime(timer, &old);
    require(old.it_interval.tv_sec == 60 && old.it_value.tv_sec < 60, "the time to a timer's expiration is wrong");
    sleep(90);
    time = after(0, 0);
    timerfd_settime(timer, 0, &time, NULL);
    require(poll(&file, 1, 90000) == 0, "a stopped timer has expired");

    start = seconds();
    time = after(360, 0);
    timerfd_settime(timer, 0, &time, NULL);
    set_rates("0 1800");
    expirations(timer);
    check("a timer of a frozen clock", start, 360);

    start = seconds();
    time = after(300 * RATE, 0);
    timerfd_settime(timer, 0, &time, NULL);
    set_rates("1800000");
    expirations(timer);
    set_rates("1800");
    check("a timer of a faster clock", start, 300 * RATE);
    close(timer);
}

static void check_signal_timers(void) {
    sigset_t signals;
    int signal;
    sigemptyset(&signals);
    sigaddset(&signals, SIGALRM);
    sigprocmask(SIG_BLOCK, &signals, NULL);

    double start = seconds();
    alarm(300);
    sigwait(&signals, &signal);
    check("an alarm", start, 300);

    start = seconds();
    struct itimerval interval = {.it_value.tv_sec = 100, .it_interval.tv_sec = 200};
    setitimer(ITIMER_REAL, &interval, NULL);
    for (int i = 0; i < 2; i++) sigwait(&signals, &signal);
    check("setitimer", start, 300);
    require(alarm(0) > 0, "a periodic timer has stopped");
    // On a busy machine, it has expired once more.
    sigset_t pending;
    sigpending(&pending);
    if (sigismember(&pending, SIGALRM)) sigwait(&signals, &signal);

    start = seconds();
    timer_t timer;
    timer_create(CLOCK_MONOTONIC, NULL, &timer);
    struct itimerspec time = after(100, 200);
    timer_settime(timer, 0, &time, NULL);
    for (int i = 0; i < 2; i++) sigwait(&signals, &signal);
    check("timer_settime", start, 300);
    timer_delete(timer);
}

// MARK: Descriptors

int __poll_chk(struct pollfd *files, nfds_t count, int milliseconds, size_t size);
int __ppoll_chk(struct pollfd *files, nfds_t count, const struct timespec *time, const sigset_t *mask, size_t size);

static void check_descriptors(void) {
    struct timespec time = {.tv_sec = 300};
    double start = seconds();
    __poll_chk(NULL, 0, 300000, 0);
    check("poll with _FORTIFY_SOURCE", start, 300);
    start = seconds();
    __ppoll_chk(NULL, 0, &time, NULL, 0);
    check("ppoll with _FORTIFY_SOURCE", start, 300);

    int timer = timerfd_create(CLOCK_REALTIME, 0);
    struct itimerspec end = after(300, 0);
    start = seconds();
    timerfd_settime(timer, 0, &end, NULL);
    fd_set files;
    FD_ZERO(&files);
    FD_SET(timer, &files);
    struct timeval left = {.tv_sec = 300 * RATE};
    require(select(timer + 1, &files, NULL, NULL, &left) == 1, "select doesn't see a timer");
    double waited = (double)(300 * RATE - left.tv_sec);
    require(waited >= 0 && waited <= seconds() - start + 1, "select returns a wrong time left");
    left.tv_sec = 300;
    select(0, NULL, NULL, NULL, &left);
    require(left.tv_sec == 0 && left.tv_usec == 0, "select returns a time left after its time-out");
    close(timer);
}

// What Java 8 to 15 do.
static void check_lookup(void) {
    int (*read_clock)(clockid_t, struct timespec *);
    *(void **)&read_clock = dlsym(dlopen("librt.so.1", RTLD_LAZY), "clock_gettime");
    struct timespec time;
    double start = seconds();
    read_clock(CLOCK_MONOTONIC, &time);
    require((double)time.tv_sec >= start - 1 && (double)time.tv_sec <= seconds(), "librt has another clock");
    require(dlsym(dlopen("librt.so.1", RTLD_LAZY), "clock_getres") != NULL, "librt lacks a function");
}

// MARK: Conditions

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
static int turn;

static int wait_seconds(int seconds) {
    struct timespec end;
    clock_gettime(CLOCK_REALTIME, &end);
    end.tv_sec += seconds;
    return pthread_cond_timedwait(&condition, &mutex, &end);
}

// Waits for its turn 20,000 times. Returns how often the other thread's signal was lost.
static void *play(void *own) {
    long lost = 0;
    for (int round = 0; round < 20000; round++) {
        pthread_mutex_lock(&mutex);
        while (turn != *(int *)own) {
            if (wait_seconds(60 * RATE)) lost++;
        }
        turn = !turn;
        pthread_mutex_unlock(&mutex);
        pthread_cond_signal(&condition);
    }
    return (void *)lost;
}

static void check_conditions(void) {
    pthread_mutex_lock(&mutex);
    for (int i = 0; i < 3; i++) require(wait_seconds(300), "a wait ended early, without a time-out");
    pthread_mutex_unlock(&mutex);
    int numbers[] = {0, 1};
    pthread_t other;
    pthread_create(&other, NULL, play, &numbers[1]);
    void *lost = play(&numbers[0]), *lost_by_other;
    pthread_join(other, &lost_by_other);
    require(!lost && !lost_by_other, "a signal was lost");
}

// Starts this program again with a fast clock of its own. The command `timeout`, which has started it, keeps the other.
static int start_fast(void) {
    char path[4096];
    snprintf(path, sizeof path, "%s.fast", getenv("RAFT_TUI_CLOCK"));
    struct node_clock_page *page = node_clock_create(path);
    if (!page) return 1;
    node_clock_set(page, 0, RATE);
    setenv("RAFT_TUI_CLOCK", path, 1);
    setenv("IS_FAST", "yes", 1);
    execl(program, program, NULL);
    return 1;
}

int main(int count, char **arguments) {
    program = arguments[0];
    if (count > 2) return change_clock(arguments[1], arguments + 2);
    if (count > 1) return node_clock_create(arguments[1]) ? 0 : 1;
    if (!getenv("IS_FAST")) return start_fast();
    check_lookup();
    check_descriptors();
    check_descriptor_timers();
    check_signal_timers();
    check_conditions();
    return 0;
}
