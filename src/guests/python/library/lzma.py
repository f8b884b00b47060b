# Files packed by xz, with the interface of CPython's. Of the formats there is only xz itself.
#@ -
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
def _error(kind, message, rest, checksum):
    if kind == 'truncated' or kind == 'format' and b'\xfd7zXZ'.startswith(rest):
        return EOFError(_packed_file.TRUNCATED)
    return LZMAError('Input format not supported by decoder' if kind == 'format' else 'Corrupt input data')
def compress(data, format=FORMAT_XZ, check=-1, preset=None, filters=None):
    return LZMACompressor(format)._pack(data, _packed_file.FINISH)
def decompress(data, format=FORMAT_AUTO, memlimit=None, filters=None):
    _known(format)
    try:
        return _packed_file.unpack('xz', data, _error)
    except EOFError:
        raise LZMAError('Compressed data ended before the end-of-stream marker was reached') from None
def LZMACompressor(format=FORMAT_XZ, check=-1, preset=None, filters=None):
    _known(format)
    return _packed_file.Packing('xz')
def LZMADecompressor(format=FORMAT_AUTO, memlimit=None, filters=None):
    _known(format)
    return _packed_file.Unpacking('xz', _error)
class LZMAFile(_packed_file.PackedFile):
    def __init__(self, filename=None, mode='r', *, format=None, check=-1, preset=None, filters=None):
        _known(format or FORMAT_XZ)
        super().__init__(filename, mode, 'xz', _error)
def open(filename, mode='rb', *, format=None, check=-1, preset=None, filters=None, encoding=None, errors=None, newline=None):
    return _packed_file.opened(lambda mode: LZMAFile(filename, mode, format=format), mode, encoding, errors, newline)
