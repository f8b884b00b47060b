# Our own zipfile, with the interface of CPython's.
#@ -
import _whole
import io
import os
import struct
import time
import zlib

ZIP_STORED, ZIP_DEFLATED, ZIP_BZIP2, ZIP_LZMA = 0, 8, 12, 14
_NAMES = {0: 'store', 8: 'deflate', 12: 'bzip2', 14: 'lzma'}
class BadZipFile(Exception):
    pass
class LargeZipFile(Exception):
    pass
error = BadZipfile = BadZipFile

class ZipInfo:
    def __init__(self, filename='NoName', date_time=(1980, 1, 1, 0, 0, 0)):
        self.filename = self.orig_filename = filename
        self.date_time, self.compress_type, self.comment, self.extra = date_time, ZIP_STORED, b'', b''
        self.create_system, self.create_version, self.extract_version, self.flag_bits = 3, 20, 20, 0
        self.external_attr = self.internal_attr = self.header_offset = self.CRC = self.compress_size = self.file_size = 0
    @classmethod
    def from_file(cls, filename, arcname=None, *, strict_timestamps=True):
        st = os.stat(filename)
        arcname = os.path.normpath(os.fspath(filename) if arcname is None else arcname).lstrip('/')
        folder = os.path.isdir(filename)
        made = cls(arcname + ('/' if folder else ''), time.localtime(st.st_mtime)[:6])
        made.external_attr = (st.st_mode & 0xFFFF) << 16 | (0x10 if folder else 0)
        made.file_size = 0 if folder else st.st_size
        return made
    def is_dir(self):
        return self.filename.endswith('/')
    def __repr__(self):
        words = ['<%s filename=%r' % (self.__class__.__name__, self.filename)]
        if self.compress_type != ZIP_STORED:
            words.append('compress_type=%s' % _NAMES.get(self.compress_type, self.compress_type))
        high, low = self.external_attr >> 16, self.external_attr & 0xFFFF
        if high:
            import stat
            words.append('filemode=%r' % stat.filemode(high))
        if low:
            words.append('external_attr=%#x' % low)
        if not self.is_dir() or self.file_size:
            words.append('file_size=%r' % self.file_size)
        if (not self.is_dir() or self.compress_size) and (self.compress_type != ZIP_STORED or self.file_size != self.compress_size):
            words.append('compress_size=%r' % self.compress_size)
        return ' '.join(words) + '>'

def is_zipfile(filename):
    try:
        if hasattr(filename, 'read'):
            filename.seek(0)
            data = filename.read()
        else:
            with open(filename, 'rb') as file:
                data = file.read()
    except OSError:
        return False
    return data.rfind(b'PK\5\6') >= 0

class _Written(io.BytesIO):
    def __init__(self, zip, info):
        super().__init__()
        self._zip, self._info = zip, info
    def close(self):
        if not self.closed:
            self._zip._add(self._info, self.getvalue())
        super().close()
    def __exit__(self, *rest):
        self.close()

class ZipFile:
    def __init__(self, file, mode='r', compression=ZIP_STORED, allowZip64=True, compresslevel=None, *, strict_timestamps=True, metadata_encoding=None):
        if mode not in ('r', 'w', 'x', 'a'):
            raise ValueError("ZipFile requires mode 'r', 'w', 'x', or 'a'")
        if compression in (ZIP_BZIP2, ZIP_LZMA):
            raise NotImplementedError('not simulated: compression with ' + _NAMES[compression])
        if compression not in _NAMES:
            raise NotImplementedError('That compression method is not supported')
        self.mode, self.compression, self.compresslevel, self.comment, self.debug = mode, compression, compresslevel, b'', 0
        self.filelist, self.NameToInfo, self.pwd, self._changed = [], {}, None, mode in 'wx'
        self._own = not hasattr(file, 'read') and not hasattr(file, 'write')
        if self._own:
            file = os.fspath(file)
            self.filename = file
            if mode == 'a' and not os.path.exists(file):
                mode = 'w'
            self.fp = open(file, {'r': 'rb', 'w': 'wb', 'x': 'xb', 'a': 'r+b'}[mode])
        else:
            self.fp, self.filename = file, getattr(file, 'name', None)
        if mode in 'ra':
            self.fp.seek(0)
            self._data = _whole.read('zipfile', self.fp)
            if self._data or mode == 'r':
                self._read()
        else:
            self._data = b''
        self._parts = [self._data]
        self._size = len(self._data)
    def _read(self):
        data = self._data
        at = data.rfind(b'PK\5\6')
        if at < 0:
            if self._own:
                self.fp.close()
            raise BadZipFile('File is not a zip file')
        count, size, offset, length = struct.unpack('<HIIH', data[at + 10:at + 22])
        self.comment = data[at + 22:at + 22 + length]
        i = offset
        for _ in range(count):
            if data[i:i + 4] != b'PK\1\2':
                raise BadZipFile('Bad magic number for central directory')
            made_by, system, version, flags, kind, clock, day, crc, packed, whole, names, extra, comment, disk, inner, outer, header = struct.unpack('<BBHHHHHIIIHHHHHII', data[i + 4:i + 46])
            name = data[i + 46:i + 46 + names]
            one = ZipInfo(name.decode('utf-8' if flags & 0x800 else 'latin-1'))
            one.create_version, one.create_system, one.extract_version, one.flag_bits, one.compress_type = made_by, system, version, flags, kind
            one.CRC, one.compress_size, one.file_size, one.header_offset, one.external_attr, one.internal_attr = crc, packed, whole, header, outer, inner
            one.date_time = ((day >> 9) + 1980, day >> 5 & 15, day & 31, clock >> 11, clock >> 5 & 63, (clock & 31) * 2)
            one.extra = data[i + 46 + names:i + 46 + names + extra]
            one.comment = data[i + 46 + names + extra:i + 46 + names + extra + comment]
            i += 46 + names + extra + comment
            self.filelist.append(one)
            self.NameToInfo[one.filename] = one
        if self.mode == 'a':
            self._data = data[:offset]
    def namelist(self):
        return [each.filename for each in self.filelist]
    def infolist(self):
        return self.filelist
    def getinfo(self, name):
        if name not in self.NameToInfo:
            raise KeyError('There is no item named %r in the archive' % name)
        return self.NameToInfo[name]
    def printdir(self, file=None):
        print('%-46s %19s %12s' % ('File Name', 'Modified    ', 'Size'), file=file)
        for each in self.filelist:
            print('%-46s %s %12d' % (each.filename, '%d-%02d-%02d %02d:%02d:%02d' % each.date_time[:6], each.file_size), file=file)
    def _alive(self):
        if self.fp is None:
            raise ValueError('Attempt to use ZIP archive that was already closed')
    def read(self, name, pwd=None):
        self._alive()
        one = name if isinstance(name, ZipInfo) else self.getinfo(name)
        data = b''.join(self._parts) if len(self._parts) > 1 else self._parts[0]
        names, extra = struct.unpack('<HH', data[one.header_offset + 26:one.header_offset + 30])
        start = one.header_offset + 30 + names + extra
        body = data[start:start + one.compress_size]
        if one.flag_bits & 1:
            raise RuntimeError('File %r is encrypted, password required for extraction' % one.filename)
        if one.compress_type == ZIP_DEFLATED:
            body = zlib.decompress(body, -15)
        elif one.compress_type != ZIP_STORED:
            raise NotImplementedError('That compression method is not supported')
        if zlib.crc32(body) != one.CRC:
            raise BadZipFile('Bad CRC-32 for file %r' % one.filename)
        return body
    def open(self, name, mode='r', pwd=None, *, force_zip64=False):
        if mode == 'w':
            one = name if isinstance(name, ZipInfo) else ZipInfo(name, time.localtime(time.time())[:6])
            one.compress_type = self.compression
            one.external_attr = one.external_attr or 0o600 << 16
            return _Written(self, one)
        made = io.BytesIO(self.read(name, pwd))
        made.name = name if isinstance(name, str) else name.filename
        return made
    def testzip(self):
        for each in self.filelist:
            try:
                self.read(each)
            except BadZipFile:
                return each.filename
        return None
    def extract(self, member, path=None, pwd=None):
        one = member if isinstance(member, ZipInfo) else self.getinfo(member)
        parts = [each for each in one.filename.split('/') if each not in ('', '.', '..')]
        target = os.path.join(os.getcwd() if path is None else os.fspath(path), *parts)
        if one.is_dir():
            os.makedirs(target, exist_ok=True)
            return target
        os.makedirs(os.path.dirname(target) or '.', exist_ok=True)
        with open(target, 'wb') as file:
            file.write(self.read(one, pwd))
        return target
    def extractall(self, path=None, members=None, pwd=None):
        for each in self.namelist() if members is None else members:
            self.extract(each, path, pwd)
    def write(self, filename, arcname=None, compress_type=None, compresslevel=None):
        one = ZipInfo.from_file(filename, arcname)
        if one.is_dir():
            return self._add(one, b'')
        one.compress_type = self.compression if compress_type is None else compress_type
        with open(filename, 'rb') as file:
            self._add(one, _whole.read('zipfile', file))
    def writestr(self, zinfo_or_arcname, data, compress_type=None, compresslevel=None):
        data = data.encode('utf-8') if isinstance(data, str) else data
        one = zinfo_or_arcname
        if not isinstance(one, ZipInfo):
            one = ZipInfo(one, time.localtime(time.time())[:6])
            one.compress_type = self.compression
            one.external_attr = 0o40775 << 16 | 0x10 if one.is_dir() else 0o600 << 16
        if compress_type is not None:
            one.compress_type = compress_type
        self._add(one, data)
    def mkdir(self, zinfo_or_directory_name, mode=511):
        one = ZipInfo(zinfo_or_directory_name.rstrip('/') + '/')
        one.external_attr = (0o40000 | mode) << 16 | 0x10
        self._add(one, b'')
    def _add(self, one, data):
        if self.fp is None:
            raise ValueError('Attempt to write to ZIP archive that was already closed')
        if self.mode == 'r':
            raise ValueError("write() requires mode 'w', 'x', or 'a'")
        if one.filename in self.NameToInfo:
            import warnings
            warnings.warn('Duplicate name: %r' % one.filename, stacklevel=3)
        body = data
        if one.compress_type == ZIP_DEFLATED:
            packer = zlib.compressobj(-1 if self.compresslevel is None else self.compresslevel, zlib.DEFLATED, -15)
            body = packer.compress(data) + packer.flush()
        one.CRC, one.file_size, one.compress_size, one.header_offset = zlib.crc32(data), len(data), len(body), self._size
        name = one.filename.encode('utf-8')
        one.flag_bits = 0 if one.filename.isascii() else 0x800
        part = struct.pack('<4sHHHHHIIIHH', b'PK\3\4', 20, one.flag_bits, one.compress_type, *_when(one), one.CRC, len(body), len(data), len(name), 0) + name + body
        self._parts.append(part)
        self._size += len(part)
        self.filelist.append(one)
        self.NameToInfo[one.filename] = one
        self._changed = True
    def setpassword(self, pwd):
        self.pwd = pwd
    def close(self):
        if self.fp is None:
            return
        if self.mode != 'r' and self._changed:
            rows = []
            for one in self.filelist:
                name = one.filename.encode('utf-8')
                rows.append(struct.pack('<4sBBHHHHHIIIHHHHHII', b'PK\1\2', 20, 3, 20, one.flag_bits, one.compress_type, *_when(one), one.CRC, one.compress_size, one.file_size, len(name), len(one.extra), len(one.comment), 0, one.internal_attr, one.external_attr, one.header_offset) + name + one.extra + one.comment)
            if self.mode == 'a' and self._parts:
                self._parts[0] = self._data
            body, table = b''.join(self._parts), b''.join(rows)
            end = struct.pack('<4sHHHHIIH', b'PK\5\6', 0, 0, len(rows), len(rows), len(table), len(body), len(self.comment)) + self.comment
            if self.mode == 'a':
                self.fp.seek(0)
                self.fp.truncate()
            self.fp.write(body + table + end)
        if self._own:
            self.fp.close()
        self.fp = None
    def __enter__(self):
        return self
    def __exit__(self, *info):
        self.close()
    def __repr__(self):
        if self.fp is None:
            return '<zipfile.ZipFile [closed]>'
        return '<zipfile.ZipFile filename=%r mode=%r>' % (self.filename, self.mode)
def _when(one):
    year, month, day, hour, minute, second = one.date_time
    return hour << 11 | minute << 5 | second // 2, (year - 1980) << 9 | month << 5 | day

class Path:
    def __init__(self, root, at=''):
        self.root, self.at = root if isinstance(root, ZipFile) else ZipFile(root), at
    @property
    def name(self):
        return self.at.rstrip('/').rpartition('/')[2]
    def __truediv__(self, other):
        at = self.at + ('/' if self.at and not self.at.endswith('/') else '') + other
        return Path(self.root, at + '/' if at + '/' in self.root.namelist() else at)
    joinpath = __truediv__
    def exists(self):
        return any([each == self.at or each.startswith(self.at.rstrip('/') + '/') for each in self.root.namelist()])
    def is_dir(self):
        return not self.at or self.at.endswith('/')
    def is_file(self):
        return self.exists() and not self.is_dir()
    def iterdir(self):
        seen = []
        for each in self.root.namelist():
            rest = each[len(self.at):]
            if each.startswith(self.at) and rest:
                head, mark, _ = rest.partition('/')
                if head + mark not in seen:
                    seen.append(head + mark)
        return iter([Path(self.root, self.at + each) for each in seen])
    def read_text(self, encoding='utf-8', *args, **kw):
        return self.root.read(self.at).decode(encoding)
    def read_bytes(self):
        return self.root.read(self.at)
    def __str__(self):
        return '%s/%s' % (self.root.filename, self.at)
def _main():
    import sys
    args = sys.argv[1:]
    if args[:1] in (['-l'], ['--list']):
        with ZipFile(args[1]) as file:
            file.printdir()
    elif args[:1] in (['-e'], ['--extract']):
        with ZipFile(args[1]) as file:
            file.extractall(args[2])
    elif args[:1] in (['-c'], ['--create']):
        with ZipFile(args[1], 'w') as file:
            for name in args[2:]:
                file.write(name, os.path.basename(name))
    elif args[:1] in (['-t'], ['--test']):
        with ZipFile(args[1]) as file:
            bad = file.testzip()
        print('The following enclosed file is corrupted: %r' % bad if bad else 'Done testing')
    else:
        sys.stderr.write('usage: zipfile.py [-h] (-l <zipfile> | -e <zipfile> <output_dir> | -c <name> [<file> ...] | -t <zipfile>)\n')
        sys.exit(2)
if __name__ == '__main__':
    _main()
