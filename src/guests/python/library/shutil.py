# Our own shutil, with the interface of CPython's.
import os
class Error(OSError):
    pass
class SameFileError(Error):
    pass
def copyfile(source, target):
    with open(source, 'rb') as a:
        with open(target, 'wb') as b:
            copyfileobj(a, b)
    return target
def copy(source, target):
    if os.path.isdir(target):
        target = os.path.join(target, os.path.basename(source))
    return copyfile(source, target)
copy2 = copy
def ignore_patterns(*patterns):
    import fnmatch
    return lambda folder, names: {name for each in patterns for name in fnmatch.filter(names, each)}
def copytree(src, dst, symlinks=False, ignore=None, dirs_exist_ok=False):
    names = os.listdir(src)
    left_out = ignore(os.fspath(src), names) if ignore else ()
    os.makedirs(dst, exist_ok=dirs_exist_ok)
    for name in names:
        a, b = os.path.join(src, name), os.path.join(dst, name)
        if name not in left_out:
            copytree(a, b, symlinks, ignore, dirs_exist_ok) if os.path.isdir(a) else copyfile(a, b)
    return dst
def rmtree(path, ignore_errors=False, onerror=None, *, onexc=None):
    def attempt(function, path):
        try:
            return function(path)
        except OSError as error:
            if onexc or onerror:
                onexc(function, path, error) if onexc else onerror(function, path, (type(error), error, error.__traceback__))
            elif not ignore_errors:
                raise
    for each in attempt(os.scandir, path) or ():
        if each.is_dir(follow_symlinks=False):
            rmtree(each.path, ignore_errors, onerror, onexc=onexc)
        else:
            attempt(os.unlink, each.path)
    attempt(os.rmdir, path)
def copyfileobj(fsrc, fdst, length=65536):
    while part := fsrc.read(length):
        fdst.write(part)
def disk_usage(path):
    from collections import namedtuple
    disk = os.statvfs(path)
    total, free = disk.f_blocks * disk.f_frsize, disk.f_bfree * disk.f_frsize
    return namedtuple('usage', 'total used free')(total, total - free, free)
def move(source, target):
    target = os.path.join(target, os.path.basename(source)) if os.path.isdir(target) else target
    try:
        os.rename(source, target)
    except OSError:
        if os.path.isdir(source):
            copytree(source, target)
            rmtree(source)
        else:
            copyfile(source, target)
            os.remove(source)
    return target
def which(name):
    for folder in os.environ.get('PATH', '').split(':'):
        path = os.path.join(folder, name)
        if os.path.isfile(path):
            return path
    return None
def get_terminal_size(fallback=(80, 24)):
    columns, lines = [int(text) if (text := os.environ.get(name, '')).isdigit() else 0 for name in ('COLUMNS', 'LINES')]
    if not (columns and lines):
        try:
            size = os.get_terminal_size()
        except OSError:
            size = os.terminal_size(fallback)
        columns, lines = columns or size[0] or fallback[0], lines or size[1] or fallback[1]
    return os.terminal_size((columns, lines))
