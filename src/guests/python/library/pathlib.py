# Paths as POSIX has them.
#@ -
import os
import sys

class PurePath:
    def __new__(cls, *parts):
        return object.__new__(PurePosixPath if cls is PurePath else PosixPath if cls is Path else cls)
    def __init__(self, *parts):
        joined = ''
        for part in parts:
            text = part if isinstance(part, str) else part.__fspath__() if hasattr(part, '__fspath__') else None
            if text is None and sys.version_info < (3, 12):
                os.fspath(part)
            if not isinstance(text, str):
                raise TypeError("argument should be a str or an os.PathLike object where __fspath__ returns a str, not '%s'" % type(part).__name__)
            joined = text if text.startswith('/') or joined == '' else joined + '/' + text
        self._root = '/' if joined.startswith('/') else ''
        self._names = [name for name in joined.split('/') if name not in ('', '.')]
        self._text = self._root + '/'.join(self._names) or '.'
    def __str__(self):
        return self._text
    __fspath__ = as_posix = __str__
    def __bytes__(self):
        return self._text.encode()
    def __repr__(self):
        return '%s(%r)' % (type(self).__name__, self._text)
    def __reduce__(self):
        return type(self), (self._text,)
    def __truediv__(self, other):
        return type(self)(self._text, other) if isinstance(other, (str, os.PathLike)) else NotImplemented
    def __rtruediv__(self, other):
        return type(self)(other, self._text) if isinstance(other, (str, os.PathLike)) else NotImplemented
    def __eq__(self, other):
        return self._text == other._text if isinstance(other, PurePath) else NotImplemented
    def __lt__(self, other):
        return self.parts < other.parts if isinstance(other, PurePath) else NotImplemented
    def __le__(self, other):
        return self.parts <= other.parts if isinstance(other, PurePath) else NotImplemented
    def __hash__(self):
        return hash(self._text)
    drive = ''
    root = anchor = property(lambda self: self._root)
    @property
    def parts(self):
        return tuple(([self._root] if self._root else []) + self._names)
    @property
    def name(self):
        return self._names[-1] if self._names else ''
    @property
    def suffix(self):
        at = self.name.rfind('.')
        return self.name[at:] if 0 < at < len(self.name) - 1 else ''
    @property
    def suffixes(self):
        return [] if self.name.endswith('.') else ['.' + each for each in self.name.lstrip('.').split('.')[1:]]
    @property
    def stem(self):
        return self.name[:len(self.name) - len(self.suffix)]
    @property
    def parent(self):
        return type(self)(self._root + '/'.join(self._names[:-1]))
    @property
    def parents(self):
        return tuple([type(self)(self._root + '/'.join(self._names[:n])) for n in reversed(range(len(self._names)))])
    def is_absolute(self):
        return self._root != ''
    def as_uri(self):
        from urllib.parse import quote
        if not self._root:
            raise ValueError("relative path can't be expressed as a file URI")
        return 'file://' + quote(self._text)
    def joinpath(self, *more):
        return type(self)(self._text, *more)
    def with_name(self, name):
        if not self.name:
            raise ValueError('%r has an empty name' % self)
        if not name or '/' in name or name == '.':
            raise ValueError('Invalid name %r' % name)
        return self.parent / name
    def with_stem(self, stem):
        return self.with_name(stem + self.suffix)
    def with_suffix(self, suffix):
        if suffix and (not suffix.startswith('.') or suffix == '.') or '/' in suffix:
            raise ValueError('Invalid suffix %r' % suffix)
        return self.with_name(self.stem + suffix)
    def is_relative_to(self, other):
        other = PurePath(other)
        return self._root == other._root and self._names[:len(other._names)] == other._names
    def relative_to(self, other, *, walk_up=False):
        other = PurePath(other)
        for up, base in enumerate((other,) + (other.parents if walk_up else ())):
            if self.is_relative_to(base):
                return type(self)(*['..'] * up, *self._names[len(base._names):])
        more = '' if sys.version_info >= (3, 12) else ' OR one path is relative and the other is absolute.'
        raise ValueError('%r is not in the subpath of %r%s' % (self._text, other._text, more))
    def match(self, pattern):
        from fnmatch import fnmatchcase
        wanted, own = PurePath(pattern).parts, self.parts
        if len(wanted) > len(own) or wanted[0] == '/' and len(wanted) != len(own):
            return False
        return all([fnmatchcase(name, each) for name, each in zip(reversed(own), reversed(wanted))])

class PurePosixPath(PurePath):
    pass
class PureWindowsPath(PurePath):
    def __init__(self, *parts):
        raise NotImplementedError('not simulated: Windows paths')

class Path(PurePath):
    @classmethod
    def cwd(cls):
        return cls(os.getcwd())
    @classmethod
    def home(cls):
        return cls(os.path.expanduser('~'))
    def expanduser(self):
        return type(self)(os.path.expanduser(self._text))
    def open(self, mode='r', buffering=-1, encoding=None, errors=None, newline=None):
        return open(self._text, mode, buffering, encoding, errors, newline)
    def read_text(self, encoding=None, errors=None):
        with self.open('r', encoding=encoding, errors=errors) as file:
            return file.read()
    def read_bytes(self):
        with self.open('rb') as file:
            return file.read()
    def write_text(self, data, encoding=None, errors=None, newline=None):
        if not isinstance(data, str):
            raise TypeError('data must be str, not ' + type(data).__name__)
        with self.open('w', encoding=encoding, errors=errors) as file:
            return file.write(data)
    def write_bytes(self, data):
        with self.open('wb') as file:
            return file.write(data)
    def stat(self, *, follow_symlinks=True):
        return os.stat(self._text, follow_symlinks=follow_symlinks)
    def lstat(self):
        return os.lstat(self._text)
    def exists(self):
        return os.path.exists(self._text)
    def is_file(self):
        return os.path.isfile(self._text)
    def is_dir(self):
        return os.path.isdir(self._text)
    def is_symlink(self):
        return os.path.islink(self._text)
    def samefile(self, other):
        return os.path.samefile(self._text, other)
    def mkdir(self, mode=0o777, parents=False, exist_ok=False):
        if exist_ok and self.is_dir():
            return
        if parents and not self.parent.exists():
            self.parent.mkdir(parents=True, exist_ok=True)
        os.mkdir(self._text)
        if mode != 0o777:
            os.chmod(self._text, mode & 0o755)
    def touch(self, mode=0o666, exist_ok=True):
        open(self._text, 'a' if exist_ok else 'x').close()
        os.utime(self._text)
    def chmod(self, mode, *, follow_symlinks=True):
        os.chmod(self._text, mode)
    def unlink(self, missing_ok=False):
        if not missing_ok or os.path.lexists(self._text):
            os.remove(self._text)
    def rmdir(self):
        os.rmdir(self._text)
    def rename(self, target):
        os.rename(self._text, os.fspath(target))
        return type(self)(target)
    replace = rename
    def symlink_to(self, target, target_is_directory=False):
        os.symlink(os.fspath(target), self._text)
    def readlink(self):
        return type(self)(os.readlink(self._text))
    def resolve(self, strict=False):
        if strict:
            self.stat()
        return type(self)(os.path.realpath(self._text))
    def absolute(self):
        return type(self)(os.getcwd(), self._text)
    def iterdir(self):
        for name in os.listdir(self._text):
            yield self / name
    def walk(self, top_down=True, on_error=None, follow_symlinks=False):
        for folder, folders, files in os.walk(self._text, top_down, on_error, follow_symlinks):
            yield type(self)(folder), folders, files
    def glob(self, pattern):
        return self._fitting(PurePath(pattern)._names)
    def rglob(self, pattern):
        return self._fitting(['**'] + PurePath(pattern)._names)
    def _fitting(self, parts):
        from fnmatch import fnmatchcase
        if not parts:
            yield self
        elif not self.is_dir():
            return
        elif parts[0] == '**':
            yield from self._fitting(parts[1:])
            for each in sorted(self.iterdir()):
                if not each.is_symlink():
                    yield from each._fitting(parts)
        else:
            for each in sorted(self.iterdir()):
                if fnmatchcase(each.name, parts[0]):
                    yield from each._fitting(parts[1:])

class PosixPath(Path, PurePosixPath):
    pass
