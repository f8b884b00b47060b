# Files packed by xz, with the interface of CPython's. Of the formats there is only xz itself.
#@ -
import _deflate
import _packed_file
FORMAT_AUTO, FORMAT_XZ, FORMAT_ALONE, FORMAT_RAW = 0, 1, 2, 3
CHECK_NONE, CHECK_CRC32, CHECK_CRC64, CHECK_SHA256, CHECK_ID_MAX, CHECK_UNKNOWN = 0, 1, 4, 10, 15, 16
PRESET_DEFAULT, PRESET_EXTREME = 6, 1 << 31
FILTER_LZMA2 = 33
class LZMAError(Exception):
    pass
def _known(format):
    if format not in (FORMAT_AUTO, FORMAT_XZ):
        raise NotImplementedError('not simulated: lzma formats other than xz')
def compress(data, format=FORMAT_XZ, check=-1, preset=None, filters=None):
    _known(format)
    return _deflate.xz(bytes(data))
def decompress(data, format=FORMAT_AUTO, memlimit=None, filters=None):
    _known(format)
    made = _deflate.unxz(bytes(data))
    if made is None:
        raise LZMAError('Compressed data ended before the end-of-stream marker was reached' if bytes(data[:6]) == b'\xfd7zXZ\0' else 'Input format not supported by decoder')
    return made
def _whole(data):
    try:
        return decompress(data)
    except LZMAError:
        if bytes(data[:6]) != b'\xfd7zXZ\0'[:len(data)]:
            raise
        raise EOFError
def LZMACompressor(format=FORMAT_XZ, check=-1, preset=None, filters=None):
    _known(format)
    return _packed_file.Packing(compress)
def LZMADecompressor(format=FORMAT_AUTO, memlimit=None, filters=None):
    _known(format)
    return _packed_file.Unpacking(_whole)
class LZMAFile(_packed_file.PackedFile):
    def __init__(self, filename=None, mode='r', *, format=None, check=-1, preset=None, filters=None):
        _known(format or FORMAT_XZ)
        _packed_file.PackedFile.__init__(self, filename, mode)
    def _pack(self, data):
        return compress(data)
    def _unpack(self, data):
        return decompress(data)
def open(filename, mode='rb', *, format=None, check=-1, preset=None, filters=None, encoding=None, errors=None, newline=None):
    file = LZMAFile(filename, mode.replace('t', ''), format=format)
    return _packed_file.as_text(file, encoding) if 't' in mode else file
