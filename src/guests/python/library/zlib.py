# Compression, with the interface of CPython's.
#@ -
import _deflate
import _packed_file
from binascii import crc32
class error(Exception):
    pass
error.__module__ = 'zlib'
ZLIB_VERSION = ZLIB_RUNTIME_VERSION = '1.2.13'
Z_NO_COMPRESSION, Z_BEST_SPEED, Z_BEST_COMPRESSION, Z_DEFAULT_COMPRESSION = 0, 1, 9, -1
MAX_WBITS, DEFLATED, DEF_MEM_LEVEL, DEF_BUF_SIZE = 15, 8, 8, 16384
Z_DEFAULT_STRATEGY, Z_FINISH, Z_SYNC_FLUSH, Z_FULL_FLUSH, Z_NO_FLUSH = 0, 4, 2, 3, 0
def adler32(data, value=1, /):
    return _deflate.adler32(_packed_file.as_bytes(data), value)
def _format(wbits, zdict=None):
    if zdict:
        raise NotImplementedError('not simulated: zlib with zdict')
    return 'raw' if wbits < 0 else 'zlib' if wbits < 16 else 'gzip' if wbits < 32 else 'any'
def _error(kind, message, *rest):
    return error('Error %d while decompressing data: %s' % ((-5, 'incomplete or truncated stream') if kind == 'truncated' else (-3, message)))
def compress(data, /, level=-1, wbits=15):
    if not -1 <= level <= 9:
        raise error('Bad compression level')
    return compressobj(level, wbits=wbits)._pack(data, Z_FINISH)
def decompress(data, /, wbits=15, bufsize=16384):
    if data == b'':
        raise _error('truncated', '')
    return _packed_file.unpack(_format(wbits), data, _error, True)
class _Compress(_packed_file.Packing):
    def _finished(self):
        return error('Error -2 while compressing data: inconsistent stream state')
    def flush(self, mode=Z_FINISH, /):
        return self._pack(b'', mode)
def compressobj(level=-1, method=8, wbits=15, memLevel=8, strategy=0, zdict=None):
    return _Compress(_format(min(wbits, 31), zdict), level)
class _Decompress(_packed_file.Unpacking):
    unconsumed_tail = b''
    def decompress(self, data, /, max_length=0):
        # The stream keeps all of its input, so the tail that the caller passes back is skipped.
        data = _packed_file.as_bytes(data)
        made = self._unpack(data[len(self.unconsumed_tail):], max_length or -1)
        self.unconsumed_tail = bytes(data[-max(1, len(_deflate.rest(self._stream))):]) if self._output else b''
        return made
    def flush(self, length=0, /):
        return self.decompress(b'')
def decompressobj(wbits=15, zdict=None):
    return _Decompress(_format(wbits, zdict), _error)
