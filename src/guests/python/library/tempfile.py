# Our own tempfile, with the interface of CPython's.
#@ -
import os
import shutil
tempdir = None
def gettempdir():
    return tempdir or os.environ.get('TMPDIR', '/tmp')
def gettempprefix():
    return 'tmp'
def mktemp(suffix='', prefix='tmp', dir=None):
    mark = ''.join(['abcdefghijklmnopqrstuvwxyz0123456789_'[b % 37] for b in os.urandom(8)])
    return os.path.abspath(os.path.join(dir or gettempdir(), ('tmp' if prefix is None else prefix) + mark + (suffix or '')))
def mkdtemp(suffix=None, prefix=None, dir=None):
    path = mktemp(suffix, prefix, dir)
    os.mkdir(path)
    os.chmod(path, 0o700)
    return path
def mkstemp(suffix=None, prefix=None, dir=None, text=False):
    path = mktemp(suffix, prefix, dir)
    fd = os.open(path, os.O_RDWR | os.O_CREAT | os.O_EXCL)
    os.chmod(path, 0o600)
    return fd, path
class TemporaryDirectory:
    def __init__(self, suffix=None, prefix=None, dir=None, ignore_cleanup_errors=False, *, delete=True):
        self.name, self._delete = mkdtemp(suffix, prefix, dir), delete
    def __enter__(self):
        return self.name
    def __exit__(self, *error):
        if self._delete:
            self.cleanup()
    def cleanup(self):
        shutil.rmtree(self.name, True)
def TemporaryFile(mode='w+b', buffering=-1, encoding=None, newline=None, suffix=None, prefix=None, dir=None, *, errors=None):
    fd, path = mkstemp(suffix, prefix, dir)
    os.remove(path)
    return open(fd, mode, buffering, encoding, errors, newline)
def SpooledTemporaryFile(max_size=0, *args, **kw):
    return TemporaryFile(*args, **kw)
class NamedTemporaryFile:
    def __init__(self, mode='w+b', buffering=-1, encoding=None, newline=None, suffix=None, prefix=None, dir=None, delete=True, *, errors=None):
        fd, self.name = mkstemp(suffix, prefix, dir)
        self.file, self.delete = open(fd, mode, buffering, encoding, errors, newline), delete
    def __getattr__(self, name):
        return getattr(self.file, name)
    def __iter__(self):
        return iter(self.file)
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()
    def close(self):
        self.file.close()
        if self.delete and os.path.exists(self.name):
            os.remove(self.name)
