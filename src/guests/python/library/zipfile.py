# Our own zipfile, with the interface of CPython's.
#@ -
import io
import os
import struct
import time
import zlib
from _packed_file import Reader, as_bytes, parts_between, parts_of, unpacked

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

def _end_record(file):
    """The record is followed only by a comment of up to 64 KiB."""
    file.seek(0, 2)
    file.seek(max(0, file.tell() - 65557))
    data = file.read()
    at = data.rfind(b'PK\5\6')
    return data[at:] if 0 <= at <= len(data) - 22 else b''

def is_zipfile(filename):
    try:
        if hasattr(filename, 'read'):
            return bool(_end_record(filename))
        with open(filename, 'rb') as file:
            return bool(_end_record(file))
    except OSError:
        return False

class _Read(Reader):
    def __init__(self, zip, one):
        self._zip, self._file = zip, zip.fp
        zip._users += 1
        super().__init__(lambda: zip._parts(one, self._file), one.filename)
    def close(self):
        if not self.closed:
            self.closed = True
            self._zip._release(self._file)

class _Written(io.BufferedIOBase):
    def __init__(self, zip, one, level):
        self._zip, self._one = zip, one
        self._packer = one.compress_type == ZIP_DEFLATED and zlib.compressobj(-1 if level is None else level, zlib.DEFLATED, -15)
        one.CRC, one.file_size, one.compress_size, one.header_offset = 0, 0, 0, zip._size
        # If the header can't be completed later, a data descriptor follows the data.
        one.flag_bits = (0 if one.filename.isascii() else 0x800) | (0 if zip._seekable else 8)
        zip._write(self._header())
    def _header(self):
        one, name = self._one, self._one.filename.encode('utf-8')
        return struct.pack('<4sHHHHHIIIHH', b'PK\3\4', 20, one.flag_bits, one.compress_type, *_when(one), one.CRC, one.compress_size, one.file_size, len(name), 0) + name
    def writable(self):
        return True
    def write(self, data):
        self._open()
        one, data = self._one, as_bytes(data)
        one.CRC, one.file_size = zlib.crc32(data, one.CRC), one.file_size + len(data)
        one.compress_size += self._zip._write(self._packer.compress(data) if self._packer else data)
        return len(data)
    def close(self):
        if self.closed:
            return
        zip, one, self.closed = self._zip, self._one, True
        one.compress_size += zip._write(self._packer.flush() if self._packer else b'')
        if zip._seekable:
            zip.fp.seek(one.header_offset)
            zip.fp.write(self._header())
        else:
            zip._write(struct.pack('<4sIII', b'PK\7\10', one.CRC, one.compress_size, one.file_size))
        zip.filelist.append(one)
        zip.NameToInfo[one.filename], zip._writing = one, False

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
            self.fp = open(file, {'r': 'rb', 'w': 'w+b', 'x': 'x+b', 'a': 'r+b'}[mode])
        else:
            self.fp, self.filename = file, getattr(file, 'name', None)
        self._seekable, self._writing, self._users = getattr(self.fp, 'seekable', lambda: hasattr(self.fp, 'seek'))(), False, 1
        if mode == 'a':
            self.fp.seek(0, 2)
        self._size = self.fp.tell() if self._seekable else 0
        if mode == 'r' or mode == 'a' and self._size:
            self._read()
    def _read(self):
        end = _end_record(self.fp)
        if not end:
            if self._own:
                self.fp.close()
            raise BadZipFile('File is not a zip file')
        count, size, self._size, length = struct.unpack('<HIIH', end[10:22])
        self.comment = end[22:22 + length]
        self.fp.seek(self._size)
        data, i = self.fp.read(size), 0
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
    def _parts(self, one, file):
        file.seek(one.header_offset)
        head = file.read(30)
        if head[:4] != b'PK\3\4':
            raise BadZipFile('Bad magic number for file header')
        start, crc, size = one.header_offset + 30 + sum(struct.unpack('<HH', head[26:])), 0, 0
        parts = parts_between(file, start, start + one.compress_size, EOFError())
        for part in unpacked('raw', parts, zlib._error, True) if one.compress_type and one.compress_size else parts:
            crc, size = zlib.crc32(part, crc), size + len(part)
            if size >= one.file_size and crc != one.CRC:
                break
            yield part
        if crc != one.CRC:
            raise BadZipFile('Bad CRC-32 for file %r' % one.filename)
    def read(self, name, pwd=None):
        with self.open(name) as file:
            return file.read()
    def open(self, name, mode='r', pwd=None, *, force_zip64=False):
        self._alive()
        if mode == 'w':
            return self._add(self._info(name))
        one = name if isinstance(name, ZipInfo) else self.getinfo(name)
        if one.flag_bits & 1:
            raise RuntimeError('File %r is encrypted, password required for extraction' % one.filename)
        if one.compress_type not in (ZIP_STORED, ZIP_DEFLATED):
            raise NotImplementedError('That compression method is not supported')
        return _Read(self, one)
    def testzip(self):
        for each in self.filelist:
            try:
                with self.open(each) as file:
                    file.seek(0, 2)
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
        with self.open(one) as source, open(target, 'wb') as file:
            for part in parts_of(source):
                file.write(part)
        return target
    def extractall(self, path=None, members=None, pwd=None):
        for each in self.namelist() if members is None else members:
            self.extract(each, path, pwd)
    def write(self, filename, arcname=None, compress_type=None, compresslevel=None):
        one = ZipInfo.from_file(filename, arcname)
        if one.is_dir():
            return self._add(one).close()
        with open(filename, 'rb') as source, self._add(one, self.compression if compress_type is None else compress_type, compresslevel) as file:
            for part in parts_of(source):
                file.write(part)
    def _info(self, one):
        if not isinstance(one, ZipInfo):
            one = ZipInfo(one, time.localtime(time.time())[:6])
            one.compress_type = self.compression
        one.external_attr = one.external_attr or (0o40775 << 16 | 0x10 if one.is_dir() else 0o600 << 16)
        return one
    def writestr(self, zinfo_or_arcname, data, compress_type=None, compresslevel=None):
        with self._add(self._info(zinfo_or_arcname), compress_type, compresslevel) as file:
            file.write(data.encode('utf-8') if isinstance(data, str) else data)
    def mkdir(self, zinfo_or_directory_name, mode=511):
        one = ZipInfo(zinfo_or_directory_name.rstrip('/') + '/')
        one.external_attr = (0o40000 | mode) << 16 | 0x10
        self._add(one).close()
    def _add(self, one, compress_type=None, level=None):
        if self.fp is None:
            raise ValueError('Attempt to write to ZIP archive that was already closed')
        if self.mode == 'r':
            raise ValueError("write() requires mode 'w', 'x', or 'a'")
        if self._writing:
            raise ValueError("Can't write to ZIP archive while an open writing handle exists.")
        if one.filename in self.NameToInfo:
            import warnings
            warnings.warn('Duplicate name: %r' % one.filename, stacklevel=3)
        if compress_type is not None:
            one.compress_type = compress_type
        self._changed = self._writing = True
        return _Written(self, one, self.compresslevel if level is None else level)
    def _write(self, data):
        if data:
            if self._seekable:
                self.fp.seek(self._size)
            self.fp.write(data)
            self._size += len(data)
        return len(data)
    def _release(self, file):
        """The file stays open until the archive and all of its open members are closed."""
        self._users -= 1
        if self._own and not self._users:
            file.close()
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
            table = b''.join(rows)
            self._write(table + struct.pack('<4sHHHHIIH', b'PK\5\6', 0, 0, len(rows), len(rows), len(table), self._size, len(self.comment)) + self.comment)
            if self.mode == 'a':
                self.fp.truncate()
            self.fp.flush()
        self._release(self.fp)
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
