# What the module os has besides.
#@ -
import sys
import _posix
from _posix import open, close, read, write, pipe, dup, dup2, isatty, lseek, ftruncate, fork, waitpid, umask, setsid, getpgid, mkfifo

O_RDONLY, O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_NOCTTY, O_TRUNC, O_APPEND, O_NONBLOCK = 0, 1, 2, 64, 128, 256, 512, 1024, 2048
O_CLOEXEC, O_SYNC, O_DSYNC, O_DIRECTORY, O_NOFOLLOW = 0o2000000, 0o4010000, 0o10000, 0o200000, 0o400000
F_OK, R_OK, W_OK, X_OK = 0, 4, 2, 1
SEEK_SET, SEEK_CUR, SEEK_END = 0, 1, 2
WNOHANG, WUNTRACED, WCONTINUED = 1, 2, 8
EX_OK, EX_USAGE, EX_NOINPUT, EX_UNAVAILABLE, EX_SOFTWARE, EX_CONFIG = 0, 64, 66, 69, 70, 78
P_WAIT, P_NOWAIT = 0, 1
curdir, pardir, extsep, altsep, pathsep, defpath, devnull = '.', '..', '.', None, ':', '/bin:/usr/bin', '/dev/null'
supports_bytes_environ = True
supports_dir_fd = supports_follow_symlinks = supports_fd = supports_effective_ids = set()

class PathLike:
    _by_method = '__fspath__'
    def __fspath__(self):
        raise NotImplementedError
    def __class_getitem__(cls, item):
        from types import GenericAlias
        return GenericAlias(cls, item)

_KINDS = {'dir': 0o040000, 'symlink': 0o120000, 'file': 0o100000, 'fifo': 0o010000, 'socket': 0o140000}
class stat_result(tuple):
    _names = ('st_mode', 'st_ino', 'st_dev', 'st_nlink', 'st_uid', 'st_gid', 'st_size', 'st_atime', 'st_mtime', 'st_ctime')
    def __getattr__(self, name):
        if name in stat_result._names:
            return self[stat_result._names.index(name)]
        if name in ('st_atime_ns', 'st_mtime_ns', 'st_ctime_ns'):
            return self._us * 1000
        if name in ('st_blksize', 'st_blocks', 'st_rdev'):
            return {'st_blksize': 4096, 'st_blocks': (self[6] + 4095) // 4096 * 8, 'st_rdev': 0}[name]
        raise AttributeError("'os.stat_result' object has no attribute '%s'" % name)
    def __repr__(self):
        return 'os.stat_result(%s)' % ', '.join(['%s=%s' % (name, int(value)) for name, value in zip(stat_result._names, self)])

def _place(path):
    return path if isinstance(path, int) else fspath(path)
def fspath(path):
    if isinstance(path, (str, bytes)):
        return path
    if hasattr(type(path), '__fspath__'):
        return type(path).__fspath__(path)
    raise TypeError('expected str, bytes or os.PathLike object, not ' + type(path).__name__)
def stat(path, *, dir_fd=None, follow_symlinks=True):
    kind, mode, size, uid, gid, links, ino, us = _posix.stat(_place(path), follow_symlinks)
    seconds = us / 1e6
    made = stat_result((mode | _KINDS.get(kind, 0o020000), ino, 40, links, uid, gid, size, seconds, seconds, seconds))
    made._us = us
    return made
def lstat(path, *, dir_fd=None):
    return stat(path, follow_symlinks=False)
def fstat(fd):
    return stat(fd)

class DirEntry:
    def __init__(self, folder, name, kind):
        self.name, self._kind = name, kind
        self.path = name if folder == '' else folder.rstrip('/') + '/' + name
    def is_dir(self, *, follow_symlinks=True):
        return self._real(follow_symlinks) == 'dir'
    def is_file(self, *, follow_symlinks=True):
        return self._real(follow_symlinks) == 'file'
    def is_symlink(self):
        return self._kind == 'symlink'
    def _real(self, follow):
        if self._kind != 'symlink' or not follow:
            return self._kind
        try:
            return _posix.stat(self.path, True)[0]
        except OSError:
            return ''
    def stat(self, *, follow_symlinks=True):
        return stat(self.path, follow_symlinks=follow_symlinks)
    def inode(self):
        return self.stat().st_ino
    def __fspath__(self):
        return self.path
    def __repr__(self):
        return '<DirEntry %r>' % self.name
class _Scan:
    def __init__(self, entries):
        self._entries = iter(entries)
    def __iter__(self):
        return self
    def __next__(self):
        return next(self._entries)
    def __enter__(self):
        return self
    def __exit__(self, *info):
        pass
    def close(self):
        pass
def scandir(path='.'):
    folder = fspath(path)
    return _Scan([DirEntry(folder, name, kind) for name, kind in _posix.entries(folder)])

def walk(top, topdown=True, onerror=None, followlinks=False):
    top = fspath(top)
    try:
        entries = list(scandir(top))
    except OSError as error:
        if onerror:
            onerror(error)
        return
    folders = [each.name for each in entries if each.is_dir()]
    files = [each.name for each in entries if not each.is_dir()]
    if topdown:
        yield top, folders, files
    links = {each.name for each in entries if each.is_symlink()}
    for name in folders:
        if followlinks or name not in links:
            yield from walk(top + ('' if top.endswith('/') else '/') + name, topdown, onerror, followlinks)
    if not topdown:
        yield top, folders, files

def access(path, mode, *, dir_fd=None, effective_ids=False, follow_symlinks=True):
    return _posix.access(fspath(path), mode)
def link(src, dst, **kw):
    _posix.link(fspath(src), fspath(dst))
def chown(path, uid, gid, *, dir_fd=None, follow_symlinks=True):
    _posix.chown(fspath(path), uid, gid, follow_symlinks)
def lchown(path, uid, gid):
    chown(path, uid, gid, follow_symlinks=False)
def utime(path, times=None, *, ns=None, **kw):
    import time
    atime, mtime = times or (time.time(), time.time())
    if ns:
        atime, mtime = ns[0] / 1e9, ns[1] / 1e9
    _posix.utime(fspath(path), int(atime * 1e6), int(mtime * 1e6))
def truncate(path, length):
    fd = open(fspath(path), O_RDWR)
    ftruncate(fd, length)
    close(fd)
def getuid():
    return _posix.ids()[0]
def getgid():
    return _posix.ids()[1]
geteuid, getegid = getuid, getgid
def getgroups():
    return _posix.ids()[2]
def setuid(uid, /):
    _posix.become(uid, getgid(), getgroups())
def setgid(gid, /):
    _posix.become(getuid(), gid, getgroups())
def setgroups(groups, /):
    if getuid() != 0:
        raise PermissionError(1, 'Operation not permitted')
    _posix.become(getuid(), getgid(), list(groups))
def getgrouplist(user, group, /):
    import grp
    return [group] + [each.gr_gid for each in grp.getgrall() if user in each.gr_mem and each.gr_gid != group]
def initgroups(username, gid, /):
    setgroups(getgrouplist(username, gid))
def getlogin():
    import pwd
    return pwd.getpwuid(getuid()).pw_name
def getpgrp():
    return getpgid(0)
def fsync(fd):
    _posix.fsync(fd if isinstance(fd, int) else fd.fileno())
fdatasync = fsync
def sync():
    _posix.fsync()
def nice(increment):
    return 0
def abort():
    import signal, _process
    sys.stdout.flush()
    signal.signal(signal.SIGABRT, signal.SIG_DFL)
    kill(getpid(), signal.SIGABRT)
def closerange(low, high):
    for fd in range(low, high):
        try:
            close(fd)
        except OSError:
            pass
def fdopen(fd, mode='r', *args, **kw):
    import io
    return io.open(fd, mode, *args, **kw)
class terminal_size(tuple):
    columns = property(lambda self: self[0])
    lines = property(lambda self: self[1])
    def __repr__(self):
        return 'os.terminal_size(columns=%d, lines=%d)' % self
def get_terminal_size(fd=1):
    return terminal_size(_posix.terminal(fd))
class uname_result(tuple):
    _names = ('sysname', 'nodename', 'release', 'version', 'machine')
    def __getattr__(self, name):
        if name in uname_result._names:
            return self[uname_result._names.index(name)]
        raise AttributeError(name)
    def __repr__(self):
        return 'posix.uname_result(%s)' % ', '.join(['%s=%r' % pair for pair in zip(uname_result._names, self)])
import os as _os
_uname = _os.uname
def uname():
    return uname_result(_uname())
def wait():
    return waitpid(-1, 0)
def WIFEXITED(status):
    return status & 127 == 0
def WEXITSTATUS(status):
    return status >> 8 & 255
def WIFSIGNALED(status):
    return status & 127 != 0
def WTERMSIG(status):
    return status & 127
def waitstatus_to_exitcode(status):
    return status >> 8 if status & 127 == 0 else -(status & 127)

def _program(file, env=None):
    if '/' in file:
        return file
    for folder in (environ if env is None else env).get('PATH', defpath).split(':'):
        if access(folder + '/' + file, X_OK):
            return folder + '/' + file
    raise FileNotFoundError(2, 'No such file or directory')
def execve(path, args, env):
    sys.stdout.flush()
    _posix.exec(fspath(path), list(args), [[key, value] for key, value in env.items()])
def execv(path, args):
    sys.stdout.flush()
    _posix.exec(fspath(path), list(args), None)
def execvp(file, args):
    execv(_program(file), args)
def execvpe(file, args, env):
    execve(_program(file, env), args, env)
def execl(path, *args):
    execv(path, args)
def execlp(file, *args):
    execvp(file, args)
class _Pipe:
    def __init__(self, process, file):
        self._process, self._file = process, file
    def __getattr__(self, name):
        return getattr(self._file, name)
    def __iter__(self):
        return iter(self._file)
    def __enter__(self):
        return self
    def __exit__(self, *info):
        self.close()
    def close(self):
        self._file.close()
        code = self._process.wait()
        return None if code == 0 else code if code < 0 else code << 8
def popen(cmd, mode='r', buffering=-1):
    import subprocess
    if mode == 'r':
        process = subprocess.Popen(cmd, shell=True, text=True, stdout=subprocess.PIPE)
        return _Pipe(process, process.stdout)
    process = subprocess.Popen(cmd, shell=True, text=True, stdin=subprocess.PIPE)
    return _Pipe(process, process.stdin)
def putenv(key, value):
    environ[key] = value
def unsetenv(key):
    environ.pop(key, None)
def removedirs(name):
    rmdir(name)
    while True:
        name = path.dirname(name.rstrip('/'))
        try:
            if not name:
                break
            rmdir(name)
        except OSError:
            break
def renames(old, new):
    if path.dirname(new):
        makedirs(path.dirname(new), exist_ok=True)
    rename(old, new)
def fsencode(name):
    name = fspath(name)
    return name if isinstance(name, bytes) else name.encode()
def fsdecode(name):
    name = fspath(name)
    return name if isinstance(name, str) else name.decode()
def get_exec_path(env=None):
    return (environ if env is None else env).get('PATH', defpath).split(':')
def strerror(code):
    import errno
    from _errors import text
    return text(code)
def getloadavg():
    with fdopen(open('/proc/loadavg', 0)) as file:
        return tuple([float(each) for each in file.read().split()[:3]])
class times_result(tuple):
    user, system = property(lambda self: self[0]), property(lambda self: self[1])
    elapsed = property(lambda self: self[4])
def times():
    import time
    return times_result((time.process_time(), 0.0, 0.0, 0.0, time.monotonic()))
def sched_getaffinity(pid):
    from os import _allowed_cpus
    return set(_allowed_cpus())
process_cpu_count = lambda: len(sched_getaffinity(0))
class statvfs_result(tuple):
    f_bsize = property(lambda self: self[0])
    f_frsize = property(lambda self: self[1])
    f_blocks = property(lambda self: self[2])
    f_bfree = property(lambda self: self[3])
    f_bavail = property(lambda self: self[4])
def statvfs(path):
    total, free = _posix.disk(fspath(path))
    return statvfs_result((4096, 4096, total // 4096, free // 4096, free // 4096, 0, 0, 0, 0, 255))
import posixpath as path
sys.modules['os.path'] = path
from os import environ, getpid, kill, rmdir, rename, makedirs
environb = {}
def getenvb(key, default=None):
    value = environ.get(fsdecode(key))
    return default if value is None else value.encode()
def getcwdb():
    from os import getcwd
    return getcwd().encode()
