# Compressed files, with the interface of CPython's.
#@ -
import os
import time
import _packed_file
import zlib
class BadGzipFile(OSError):
    pass
def _error(kind, message, rest, checksum):
    if kind == 'format':
        return BadGzipFile('Unknown compression method' if 'method' in message else 'Not a gzipped file (%r)' % rest[:2])
    if kind == 'checksum':
        return BadGzipFile('Incorrect length of data produced' if 'length' in message else 'CRC check failed %#x != %#x' % (int.from_bytes(rest[:4], 'little'), checksum))
    return EOFError(_packed_file.TRUNCATED) if kind == 'truncated' else zlib._error(kind, message)
def _time(mtime):
    return int(time.time() if mtime is None else mtime)
def compress(data, compresslevel=9, *, mtime=None):
    return _packed_file.Packing('gzip', compresslevel, _time(mtime))._pack(data, zlib.Z_FINISH)
def decompress(data):
    return _packed_file.unpack('gzip', data, _error)
class GzipFile(_packed_file.PackedFile):
    def __init__(self, filename=None, mode=None, compresslevel=9, fileobj=None, mtime=None):
        name = getattr(fileobj, 'name', '') if filename is None else os.fspath(filename)
        stored = isinstance(name, str) and os.path.basename(name).removesuffix('.gz')
        super().__init__(filename if fileobj is None else fileobj, mode or getattr(fileobj, 'mode', 'rb').replace('+', ''), 'gzip', _error, compresslevel, _time(mtime), *[stored] * bool(stored))
        self.name = name
    def _refusal(self, is_write):
        return OSError(9, 'write() on read-only GzipFile object' if is_write else 'read() on write-only GzipFile object')
    def flush(self, zlib_mode=zlib.Z_SYNC_FLUSH):
        if self.writable():
            self._file.write(self._packing._pack(b'', zlib_mode))
            self._file.flush()
def open(filename, mode='rb', compresslevel=9, encoding=None, errors=None, newline=None):
    name, file = (None, filename) if hasattr(filename, 'read') or hasattr(filename, 'write') else (filename, None)
    return _packed_file.opened(lambda mode: GzipFile(name, mode, compresslevel, file), mode, encoding, errors, newline)
