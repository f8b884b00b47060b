# What os.path has besides.
#@ -
import _posix
curdir, pardir, extsep, altsep, pathsep, defpath, devnull = '.', '..', '.', None, ':', '/bin:/usr/bin', '/dev/null'
supports_unicode_filenames = False
def _fs(path):
    return path if isinstance(path, str) else path.__fspath__() if hasattr(path, '__fspath__') else path.decode()
def islink(path):
    try:
        return _posix.stat(_fs(path), False)[0] == 'symlink'
    except OSError:
        return False
def lexists(path):
    try:
        _posix.stat(_fs(path), False)
    except OSError:
        return False
    return True
def ismount(path):
    return _fs(path) == '/'
def getatime(path):
    return _posix.stat(_fs(path), True)[7] / 1e6
getctime = getatime
def samefile(a, b):
    return _posix.stat(_fs(a), True)[6] == _posix.stat(_fs(b), True)[6]
def normcase(s):
    return _fs(s)
def splitdrive(p):
    return '', _fs(p)
def expandvars(path):
    import re, os
    return re.sub(r'\$(\w+|\{[^}]*\})', lambda found: os.environ.get(found.group(1).strip('{}'), found.group(0)), _fs(path))
def commonprefix(m):
    if not m:
        return ''
    low, high = min(m), max(m)
    for i, c in enumerate(low):
        if c != high[i]:
            return low[:i]
    return low
def commonpath(paths):
    paths = [_fs(each) for each in paths]
    if not paths:
        raise ValueError('commonpath() arg is an empty sequence')
    if len({each.startswith('/') for each in paths}) > 1:
        raise ValueError("Can't mix absolute and relative paths")
    parts = commonprefix([[part for part in each.split('/') if part and part != '.'] for each in paths])
    return ('/' if paths[0].startswith('/') else '') + '/'.join(parts)
def realpath(filename, *, strict=False):
    import os
    left, found, links = os.path.join(os.getcwd(), _fs(filename)).split('/'), '', 0
    while left:
        name = left.pop(0)
        if name == '..':
            found = found.rpartition('/')[0]
        elif name not in ('', '.'):
            if links < 40 and islink(found + '/' + name):
                target = os.readlink(found + '/' + name)
                left, found, links = target.split('/') + left, '' if target.startswith('/') else found, links + 1
            else:
                found += '/' + name
    return found or '/'
