# Our own tarfile, with the interface of CPython's.
#@ -
import os
import time
from _packed_file import Reader, parts_between, parts_of
from itertools import chain
_open = open

REGTYPE, AREGTYPE, LNKTYPE, SYMTYPE, CHRTYPE, BLKTYPE, DIRTYPE, FIFOTYPE = b'0', b'\0', b'1', b'2', b'3', b'4', b'5', b'6'
USTAR_FORMAT, GNU_FORMAT, PAX_FORMAT = 0, 1, 2
DEFAULT_FORMAT, ENCODING = PAX_FORMAT, 'utf-8'
class TarError(Exception):
    pass
class ReadError(TarError):
    pass
class CompressionError(TarError):
    pass
class StreamError(TarError):
    pass
class ExtractError(TarError):
    pass
class HeaderError(TarError):
    pass
class FilterError(TarError):
    pass
class OutsideDestinationError(FilterError):
    def __init__(self, tarinfo, path):
        self.tarinfo = tarinfo
        super().__init__('%r would be extracted to %r, which is outside the destination' % (tarinfo.name, path))
class AbsolutePathError(FilterError):
    def __init__(self, tarinfo):
        self.tarinfo = tarinfo
        super().__init__('member %r has an absolute path' % tarinfo.name)

class TarInfo:
    def __init__(self, name=''):
        self.name, self.mode, self.uid, self.gid, self.size, self.mtime, self.type = name, 0o644, 0, 0, 0, 0, REGTYPE
        self.linkname = self.uname = self.gname = ''
        self.offset = self.offset_data = self.devmajor = self.devminor = 0
        self.pax_headers = {}
    path = property(lambda self: self.name)
    def isreg(self):
        return self.type in (REGTYPE, AREGTYPE)
    isfile = isreg
    def isdir(self):
        return self.type == DIRTYPE
    def issym(self):
        return self.type == SYMTYPE
    def islnk(self):
        return self.type == LNKTYPE
    def isfifo(self):
        return self.type == FIFOTYPE
    def isdev(self):
        return self.type in (CHRTYPE, BLKTYPE, FIFOTYPE)
    def replace(self, **kw):
        import copy
        made = copy.copy(self)
        made.__dict__.update({key: value for key, value in kw.items() if key != 'deep'})
        return made
    def __repr__(self):
        return '<%s %r at %#x>' % (self.__class__.__name__, self.name, id(self))
    def tobuf(self, *rest):
        name = self.name + ('/' if self.isdir() and not self.name.endswith('/') else '')
        raw, before = name.encode(), b''
        prefix = b''
        if len(raw) > 100:
            cut = raw[:156].rfind(b'/')
            if 0 < cut and len(raw) - cut - 1 <= 100:
                prefix, raw = raw[:cut], raw[cut + 1:]
            else:
                long = TarInfo('././@LongLink')
                long.type, long.size = b'L', len(raw) + 1
                before = long.tobuf() + raw + b'\0' + bytes(-(len(raw) + 1) % 512)
                raw = raw[:100]
        number = lambda n, width: b'%0*o\0' % (width - 1, int(n))
        head = raw.ljust(100, b'\0') + number(self.mode & 0o7777, 8) + number(self.uid, 8) + number(self.gid, 8) + number(self.size if self.isreg() or self.type == b'L' else 0, 12) + number(self.mtime, 12) + b'        ' + self.type + self.linkname.encode()[:100].ljust(100, b'\0') + b'ustar\x0000' + self.uname.encode().ljust(32, b'\0') + self.gname.encode().ljust(32, b'\0') + number(0, 8) + number(0, 8) + prefix.ljust(155, b'\0')
        head = head.ljust(512, b'\0')
        return before + head[:148] + b'%06o\0' % sum(head) + head[155:]

def _text(raw):
    return raw.partition(b'\0')[0].decode('utf-8', 'surrogateescape')
def _number(raw):
    if raw[:1] == b'\x80':
        return int.from_bytes(raw[1:], 'big')
    raw = raw.partition(b'\0')[0].strip()
    return int(raw, 8) if raw else 0

_PACKED = {'gz': ('gzip', b'\x1f\x8b'), 'bz2': ('bz2', b'BZh'), 'xz': ('lzma', b'\xfd7zXZ\0')}
_NOT_PACKED = {'gz': 'not a gzip file', 'bz2': 'not a bzip2 file', 'xz': 'not an lzma file'}
class TarFile:
    def __init__(self, name=None, mode='r', fileobj=None, packed='', is_stream=False, compresslevel=9, **kw):
        self.name = os.path.abspath(os.fspath(name)) if name else None
        self.mode, self._packed, self.members, self.closed = mode[:1], packed, [], False
        self.errorlevel = 1
        if self.mode == 'a' and fileobj is None and not os.path.exists(name):
            self.mode = 'w'
        file = _open(name, {'r': 'rb', 'a': 'r+b', 'w': 'wb', 'x': 'xb'}[self.mode]) if fileobj is None else fileobj
        self._owned, self._is_stream = [file] * (fileobj is None), is_stream
        self.offset, self._is_loaded, self._taken = 0, self.mode not in 'ra', 0
        if self.mode in 'ra':
            head = file.read(6)
            found = next((kind for kind, (_, mark) in _PACKED.items() if head.startswith(mark)), '')
            if packed in _PACKED and found != packed:
                raise ReadError(_NOT_PACKED[packed])
            packed = found if packed == '*' else packed
            if is_stream or not getattr(file, 'seekable', lambda: True)():
                parts = chain([head], parts_of(file))
                file, self._is_stream = Reader(lambda: parts), True
            else:
                file.seek(-len(head), 1)
                self.offset = 0 if packed in _PACKED else file.tell()
        if packed in _PACKED:
            file = __import__(_PACKED[packed][0]).open(file, self.mode, **({} if packed == 'xz' else {'compresslevel': compresslevel}))
            self._owned.insert(0, file)
        self.fileobj = file
        try:
            self._read_member()
        except Exception as error:
            if isinstance(error, TarError) or packed not in _PACKED:
                raise
            raise ReadError('file could not be opened successfully' if self._packed == '*' else _NOT_PACKED[packed]) from error
        if self.mode == 'a':
            self.getmembers()
            file.seek(self.offset)
    @classmethod
    def open(cls, name=None, mode='r', fileobj=None, bufsize=10240, **kw):
        if not name and not fileobj:
            raise ValueError('nothing to open')
        action, mark, packed = mode.replace('|', ':').partition(':')
        if packed not in ('', '*', 'tar', *_PACKED):
            raise CompressionError('unknown compression type %r' % packed)
        if action not in ('r', 'w', 'a', 'x', ''):
            raise ValueError('mode must be %s' % "'r', 'a', 'w' or 'x'")
        if action == 'a' and packed in _PACKED:
            raise ValueError("mode must be 'r', 'w' or 'x'")
        return cls(name, action or 'r', fileobj, '*' if action in ('r', '') and not mark else packed, '|' in mode, **kw)
    def _parts(self, at, size):
        if self._is_stream and size and at < self.fileobj.tell():
            raise StreamError('seeking backwards is not allowed')
        error = ReadError('unexpected end of data')
        try:
            yield from parts_between(self.fileobj, at, at + size, error)
        except EOFError if self._is_stream else ():
            raise error from None
    def _read_member(self):
        """Adds the next member to `members`, unless the archive ends."""
        long, longlink, pax = None, None, {}
        while not self._is_loaded:
            at = self.offset
            # The last byte of the previous member shows that it is complete.
            if self.fileobj.tell() != at:
                list(self._parts(at - 1, 1))
            head = self.fileobj.read(512)
            total = sum(head) - sum(head[148:156]) + 256
            if len(head) < 512 or head[148:156].strip(b' \0').lstrip(b'0') != b'%o' % total:
                self._is_loaded = True
                if self.members or head == bytes(512):
                    return
                problem = 'invalid header' if len(head) == 512 else 'truncated header' if head else 'empty file'
                raise ReadError('file could not be opened successfully:\n- method tar: ReadError(%r)' % problem if self._packed == '*' and len(head) == 512 else problem)
            one = TarInfo(_text(head[:100]))
            one.mode, one.uid, one.gid, one.size, one.mtime = [_number(head[a:b]) for a, b in ((100, 108), (108, 116), (116, 124), (124, 136), (136, 148))]
            one.type, one.linkname = head[156:157], _text(head[157:257])
            one.uname, one.gname, prefix = _text(head[265:297]), _text(head[297:329]), _text(head[345:500])
            if prefix and head[257:262] == b'ustar' and head[262:264] != b'  ':
                one.name = prefix + '/' + one.name
            one.offset, one.offset_data = at, at + 512
            size = one.size if one.type not in (DIRTYPE, SYMTYPE, LNKTYPE) else 0
            body = one.type in b'LKxg' and b''.join(self._parts(at + 512, size))
            self.offset += 512 + (size + 511) // 512 * 512
            if one.type == b'L':
                long = _text(body)
            elif one.type == b'K':
                longlink = _text(body)
            elif one.type in (b'x', b'g'):
                while body:
                    length = int(body.partition(b' ')[0])
                    key, _, value = body[:length - 1].partition(b' ')[2].partition(b'=')
                    pax[key.decode()] = value.decode()
                    body = body[length:]
            else:
                one.name = long or pax.get('path') or one.name
                one.linkname = longlink or pax.get('linkpath') or one.linkname
                if 'mtime' in pax:
                    one.mtime = float(pax['mtime'])
                one.name, one.pax_headers = one.name.rstrip('/') if one.isdir() or one.name.endswith('/') else one.name, pax
                return self.members.append(one)
    def getmembers(self):
        while not self._is_loaded:
            self._read_member()
        return self.members
    def getnames(self):
        return [each.name for each in self.getmembers()]
    def getmember(self, name):
        for each in reversed(self.getmembers()):
            if each.name == name.rstrip('/'):
                return each
        raise KeyError('filename %r not found' % name)
    def _member(self, index):
        if index == len(self.members):
            self._read_member()
        return self.members[index] if index < len(self.members) else None
    def __iter__(self):
        index = 0
        while one := self._member(index):
            yield one
            index += 1
    def next(self):
        self._taken += 1
        return self._member(self._taken - 1)
    def list(self, verbose=True, *, members=None):
        import stat
        for each in self if members is None else members:
            if verbose:
                kind = stat.S_IFDIR if each.isdir() else stat.S_IFLNK if each.issym() else stat.S_IFREG
                print(stat.filemode(kind | each.mode), '%s/%s' % (each.uname or each.uid, each.gname or each.gid), '%10d' % each.size, '%d-%02d-%02d %02d:%02d:%02d' % time.localtime(each.mtime)[:6], end=' ')
            print(each.name + ('/' if each.isdir() else ''), end=' ')
            print(('-> ' + each.linkname) if verbose and each.issym() else '')
    def extractfile(self, member):
        one = self.getmember(member) if isinstance(member, str) else member
        if one.issym() or one.islnk():
            return self.extractfile(one.linkname)
        if not one.isreg():
            return None
        return Reader(lambda: self._parts(one.offset_data, one.size), one.name)
    def extract(self, member, path='', set_attrs=True, *, numeric_owner=False, filter=None):
        one = self.getmember(member) if isinstance(member, str) else member
        name = one.name.lstrip('/') if filter == 'data' else one.name
        target = os.path.join(path, name)
        if filter == 'data':
            root = os.path.realpath(path)
            real = os.path.realpath(target)
            if real != root and not real.startswith(root.rstrip('/') + '/'):
                raise OutsideDestinationError(one, real)
        os.makedirs(os.path.dirname(target) or '.', exist_ok=True)
        if one.isdir():
            os.makedirs(target, exist_ok=True)
        elif one.issym():
            if os.path.lexists(target):
                os.unlink(target)
            os.symlink(one.linkname, target)
        elif one.islnk():
            os.link(os.path.join(path, one.linkname), target)
        else:
            with _open(target, 'wb') as file:
                for part in self._parts(one.offset_data, one.size):
                    file.write(part)
        if not one.issym():
            os.chmod(target, one.mode & 0o7777)
            os.utime(target, (one.mtime, one.mtime))
    def extractall(self, path='.', members=None, *, numeric_owner=False, filter=None):
        for each in self if members is None else members:
            self.extract(each, path, filter=filter)
    def gettarinfo(self, name=None, arcname=None, fileobj=None):
        st = os.fstat(fileobj.fileno()) if fileobj is not None else os.lstat(name)
        one = TarInfo((arcname or name or fileobj.name).lstrip('/'))
        one.mode, one.uid, one.gid, one.mtime = st.st_mode & 0o7777, st.st_uid, st.st_gid, st.st_mtime
        if os.path.islink(name or ''):
            one.type, one.linkname = SYMTYPE, os.readlink(name)
        elif os.path.isdir(name or ''):
            one.type = DIRTYPE
        else:
            one.size = st.st_size
        try:
            import pwd, grp
            one.uname, one.gname = pwd.getpwuid(st.st_uid).pw_name, grp.getgrgid(st.st_gid).gr_name
        except (OSError, KeyError):
            pass
        return one
    def add(self, name, arcname=None, recursive=True, *, filter=None):
        name = os.fspath(name)
        if os.path.abspath(name) == self.name:
            return
        one = self.gettarinfo(name, arcname)
        if filter is not None:
            one = filter(one)
            if one is None:
                return
        if one.isreg():
            with _open(name, 'rb') as file:
                self.addfile(one, file)
            return
        self.addfile(one)
        if one.isdir() and recursive:
            for each in sorted(os.listdir(name)):
                self.add(os.path.join(name, each), os.path.join(arcname or name, each), recursive, filter=filter)
    def _write(self, data):
        self.fileobj.write(data)
        self.offset += len(data)
    def addfile(self, tarinfo, fileobj=None):
        self._write(tarinfo.tobuf())
        left = 0 if fileobj is None else tarinfo.size
        while left:
            part = fileobj.read(min(left, 65536))
            if not part:
                raise OSError('unexpected end of data')
            self._write(part)
            left -= len(part)
        self._write(bytes(-self.offset % 512))
        self.members.append(tarinfo)
    def close(self):
        if self.closed:
            return
        self.closed = True
        if self.mode != 'r':
            self._write(bytes(1024 + -(self.offset + 1024) % 10240))
        for each in self._owned:
            each.close()
    def __enter__(self):
        return self
    def __exit__(self, *info):
        self.close()
open = TarFile.open
def is_tarfile(name):
    try:
        TarFile.open(name).close()
        return True
    except TarError:
        return False
def data_filter(member, dest_path):
    return member
tar_filter = fully_trusted_filter = data_filter
