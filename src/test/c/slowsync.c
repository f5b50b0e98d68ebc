/*
 * Delays each fsync and fdatasync of one process by the milliseconds in the file that SYNC_DELAY_FILE names. The file may change at any time.
 *
 * Usage: gcc -shared -fPIC -o slowsync.so slowsync.c; echo 400 > delay; SYNC_DELAY_FILE=delay LD_PRELOAD=./slowsync.so java …
 */
#define _GNU_SOURCE
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static long delay_millis(void) {
    const char *path = getenv("SYNC_DELAY_FILE");
    FILE *file = path ? fopen(path, "r") : NULL;
    long millis = 0;
    if (file) {
        if (fscanf(file, "%ld", &millis) != 1) {
            millis = 0;
        }
        fclose(file);
    }
    return millis;
}

static int delayed(long call, int descriptor) {
    long millis = delay_millis();
    struct timespec left = {millis / 1000, millis % 1000 * 1000000};
    while (nanosleep(&left, &left) != 0 && errno == EINTR) {
    }
    return syscall(call, descriptor);
}

int fsync(int descriptor) {
    return delayed(SYS_fsync, descriptor);
}

int fdatasync(int descriptor) {
    return delayed(SYS_fdatasync, descriptor);
}
