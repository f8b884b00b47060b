# Folders for tests, below /tmp/pytest-of-USER, and the older kind of path that tmpdir gives.
#@ -
import os
import shutil
import tempfile
from pathlib import Path

def _numbered(folder, prefix):
    numbers = [int(name[len(prefix):]) for name in os.listdir(folder) if name.startswith(prefix) and name[len(prefix):].isdigit()]
    path = folder / (prefix + str(max(numbers, default=-1) + 1))
    path.mkdir(0o700)
    return path, sorted(numbers)

class TempPathFactory:
    def __init__(self, config):
        self._given, self._kept, self._base = config.option.basetemp, int(config.getini('tmp_path_retention_count')), None
    def getbasetemp(self):
        if self._base is None and self._given:
            self._base = Path(os.path.abspath(self._given))
            if self._base in (Path.cwd(), *Path.cwd().parents):
                raise ValueError('basetemp must not be empty, the current working directory or any parent directory of it')
            shutil.rmtree(self._base, ignore_errors=True)
            self._base.mkdir(0o700)
        elif self._base is None:
            import getpass
            try:
                user = getpass.getuser()
            except (OSError, KeyError):
                user = 'unknown'
            top = Path(tempfile.gettempdir()) / ('pytest-of-' + user)
            top.mkdir(0o700, exist_ok=True)
            self._base, older = _numbered(top, 'pytest-')
            for number in older[:max(len(older) + 1 - self._kept, 0)]:
                shutil.rmtree(top / ('pytest-%d' % number), ignore_errors=True)
        return self._base
    def mktemp(self, basename, numbered=True):
        if numbered:
            return _numbered(self.getbasetemp(), basename)[0]
        (self.getbasetemp() / basename).mkdir(0o700)
        return self.getbasetemp() / basename

class TempdirFactory:
    def __init__(self, paths):
        self._paths = paths
    def getbasetemp(self):
        return LocalPath(self._paths.getbasetemp())
    def mktemp(self, basename, numbered=True):
        return LocalPath(self._paths.mktemp(basename, numbered))

class LocalPath:
    def __init__(self, path):
        self.strpath = os.path.abspath(path)
        self.dirname, self.basename = os.path.split(self.strpath)
        self.purebasename, self.ext = os.path.splitext(self.basename)
    def __fspath__(self):
        return self.strpath
    __str__ = __fspath__
    def __repr__(self):
        return 'local(%r)' % self.strpath
    def __eq__(self, other):
        return self.strpath == str(other)
    def __lt__(self, other):
        return self.strpath < str(other)
    def __hash__(self):
        return hash(self.strpath)
    def __add__(self, text):
        return LocalPath(self.strpath + text)
    def __getattr__(self, name):
        if name in 'as_cwd visit copy move rename stat mtime chmod relto bestrelpath new parts realpath computehash'.split():
            raise NotImplementedError('not simulated: %s of the paths of tmpdir' % name)
        raise AttributeError("'LocalPath' object has no attribute %r" % name)
    def join(self, *parts):
        return LocalPath('/'.join([self.strpath, *map(str, parts)]))
    __truediv__ = join
    def dirpath(self, *parts):
        return LocalPath(self.dirname).join(*parts)
    def mkdir(self, *parts):
        os.mkdir(self.join(*parts))
        return self.join(*parts)
    def ensure(self, *parts, dir=False):
        path = self.join(*parts)
        os.makedirs(path if dir else path.dirname, exist_ok=True)
        if not dir:
            path.open('a').close()
        return path
    def open(self, mode='r', ensure=False, encoding=None):
        if ensure:
            os.makedirs(self.dirname, exist_ok=True)
        return open(self.strpath, mode, encoding=encoding)
    def read(self, mode='r', encoding=None):
        with self.open(mode, encoding=encoding) as file:
            return file.read()
    def write(self, data, mode='w', ensure=False, encoding=None):
        with self.open(mode, ensure, encoding) as file:
            file.write(data if 'b' in mode else data.decode() if isinstance(data, bytes) else str(data))
    def read_text(self, encoding):
        return self.read(encoding=encoding)
    def write_text(self, data, encoding, ensure=False):
        self.write(data, 'w', ensure, encoding)
    def read_binary(self):
        return self.read('rb')
    def write_binary(self, data, ensure=False):
        self.write(data, 'wb', ensure)
    def readlines(self):
        return self.read().splitlines(True)
    def listdir(self):
        return [self.join(name) for name in os.listdir(self.strpath)]
    def exists(self):
        return os.path.exists(self.strpath)
    def isdir(self):
        return os.path.isdir(self.strpath)
    def isfile(self):
        return os.path.isfile(self.strpath)
    def check(self, **wanted):
        return all([{'file': self.isfile, 'dir': self.isdir, 'exists': self.exists}[name]() == bool(value) for name, value in (wanted or {'exists': 1}).items()])
    def size(self):
        return os.path.getsize(self.strpath)
    def remove(self):
        shutil.rmtree(self.strpath) if self.isdir() else os.remove(self.strpath)
    def chdir(self):
        before = LocalPath(os.getcwd())
        os.chdir(self.strpath)
        return before
