// Makes the disk of one process fail, by LD_PRELOAD. The file that DISK_FAULT names says "CALL SUFFIX FROM TO":
//   read    reads of the offsets FROM to TO fail with EIO, in the files whose names end with SUFFIX
//   open    these files cannot be opened, as if too many were open
//   sync    their syncs fail with EIO
//   kill    the process is killed before its FROM-th sync, rename or deletion
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define REAL(name) ((__typeof__(&name)) dlsym(RTLD_NEXT, #name))

static __thread long from, to;
static long steps;

static int hits(const char *call, const char *path) {
    char wanted[16], suffix[64];
    FILE *fault = fopen(getenv("DISK_FAULT"), "r");
    if (!fault) return 0;
    int fields = fscanf(fault, "%15s %63s %ld %ld", wanted, suffix, &from, &to);
    fclose(fault);
    return fields == 4 && !strcmp(call, wanted)
        && (!path || (strlen(path) >= strlen(suffix) && !strcmp(path + strlen(path) - strlen(suffix), suffix)));
}

static int hits_open_file(const char *call, int fd) {
    char link[32], path[4096] = {0};
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    return readlink(link, path, sizeof path - 1) > 0 && hits(call, path);
}

static int fail(int error) {
    errno = error;
    return -1;
}

static void step(void) {
    if (hits("kill", NULL) && __sync_add_and_fetch(&steps, 1) == from) raise(SIGKILL);
}

ssize_t pread(int fd, void *bytes, size_t count, off_t at) {
    int fails = hits_open_file("read", fd) && at <= to && at + (long) count > from;
    return fails ? fail(EIO) : REAL(pread)(fd, bytes, count, at);
}

ssize_t pread64(int fd, void *bytes, size_t count, off64_t at) { return pread(fd, bytes, count, at); }
int open(const char *path, int how, int mode) { return hits("open", path) ? fail(EMFILE) : REAL(open)(path, how, mode); }
int fsync(int fd) { step(); return hits_open_file("sync", fd) ? fail(EIO) : REAL(fsync)(fd); }
int fdatasync(int fd) { return fsync(fd); }
int rename(const char *old, const char *name) { step(); return REAL(rename)(old, name); }
int unlink(const char *path) { step(); return REAL(unlink)(path); }
