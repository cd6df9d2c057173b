// A library for LD_PRELOAD that shifts the clocks of a running process.
//
// IRIS_YEARS_CLOCK names a file with a `struct shift`, which the test rewrites in place. Waits with a time limit look at the
// clock again after each slice, so that a timer of an hour fires when the test lets an hour pass.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

// Seconds by which the clocks are ahead of the machine's.
struct shift {
    int64_t wall;
    int64_t monotonic;
};

static const int64_t SECOND_NS = 1000000000;
static const int64_t SLICE_NS = SLICE_MS * 1000000L;

// NULL until this library is initialised. The allocator reads the clock before that.
static const volatile struct shift *shift;
// The timers of PostgreSQL stay in real time.
static int is_database;

__attribute__((constructor)) static void map_shift(void) {
    const char *path = getenv("IRIS_YEARS_CLOCK");
    int descriptor = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    void *mapped = mmap(NULL, sizeof *shift, PROT_READ, MAP_SHARED, descriptor, 0);
    if (mapped == MAP_FAILED) abort();
    close(descriptor);
    shift = mapped;
    is_database = strcmp(program_invocation_short_name, "postgres") == 0;
}

static long kernel(long number, long a, long b, long c, long d, long e, long f) {
    static long (*of_libc)(long, ...);
    if (!of_libc) of_libc = dlsym(RTLD_NEXT, "syscall");
    return of_libc(number, a, b, c, d, e, f);
}

static int machine_time(clockid_t clock, struct timespec *time) {
    static int (*of_libc)(clockid_t, struct timespec *);
    if (!of_libc) of_libc = dlsym(RTLD_NEXT, "clock_gettime");
    return of_libc(clock, time);
}

static int64_t seconds_ahead(clockid_t clock) {
    if (!shift) return 0;
    switch (clock) {
    case CLOCK_REALTIME:
        return shift->wall;
    case CLOCK_MONOTONIC:
    case CLOCK_BOOTTIME:
        return shift->monotonic;
    default:
        return 0;
    }
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (machine_time(clock, time) != 0) return -1;
    time->tv_sec += seconds_ahead(clock);
    return 0;
}

// PostgreSQL reads the date through this call.
int gettimeofday(struct timeval *restrict time, void *restrict zone) {
    (void)zone;
    struct timespec now;
    if (clock_gettime(CLOCK_REALTIME, &now) != 0) return -1;
    *time = (struct timeval){.tv_sec = now.tv_sec, .tv_usec = now.tv_nsec / 1000};
    return 0;
}

// Tokio reads the clock whenever this returns, so an early return does no harm.
int epoll_wait(int epoll, struct epoll_event *events, int events_max, int limit_ms) {
    if (limit_ms > SLICE_MS && !is_database) limit_ms = SLICE_MS;
    return epoll_pwait(epoll, events, events_max, limit_ms, NULL);
}

// Waits for a futex until the shifted monotonic clock reaches `deadline`.
static long wait_in_slices(long futex, long expected, const struct timespec *deadline) {
    for (;;) {
        struct timespec now;
        clock_gettime(CLOCK_MONOTONIC, &now);
        int64_t left_s = deadline->tv_sec - now.tv_sec;
        int64_t left_ns = left_s > 1 ? SLICE_NS : left_s * SECOND_NS + deadline->tv_nsec - now.tv_nsec;
        if (left_ns <= 0) {
            errno = ETIMEDOUT;
            return -1;
        }
        struct timespec slice = {.tv_nsec = left_ns < SLICE_NS ? left_ns : SLICE_NS};
        long result = kernel(SYS_futex, futex, FUTEX_WAIT_PRIVATE, expected, (long)&slice, 0, 0);
        if (result == 0 || errno != ETIMEDOUT) return result;
    }
}

// Channels, condition variables and parked threads of Rust wait through this call, until a time of the monotonic clock.
long syscall(long number, ...) {
    va_list rest;
    va_start(rest, number);
    long futex = va_arg(rest, long);
    long operation = va_arg(rest, long);
    long expected = va_arg(rest, long);
    long deadline = va_arg(rest, long);
    long fifth = va_arg(rest, long);
    long sixth = va_arg(rest, long);
    va_end(rest);
    if (number == SYS_futex && (int)operation == FUTEX_WAIT_BITSET_PRIVATE && deadline) {
        return wait_in_slices(futex, expected, (const struct timespec *)deadline);
    }
    return kernel(number, futex, operation, expected, deadline, fifth, sixth);
}
