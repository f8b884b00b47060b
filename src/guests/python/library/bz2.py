# Files packed by bzip2, with the interface of CPython's.
#@ -
import _packed_file
def _error(kind, message, rest, checksum):
    return EOFError(_packed_file.TRUNCATED) if kind == 'truncated' or b'BZh'.startswith(rest) else OSError('Invalid data stream')
def compress(data, compresslevel=9):
    return BZ2Compressor(compresslevel)._pack(data, _packed_file.FINISH)
def decompress(data):
    try:
        return _packed_file.unpack('bzip2', data, _error) if data else b''
    except EOFError:
        raise ValueError('Compressed data ended before the end-of-stream marker was reached') from None
def BZ2Compressor(compresslevel=9):
    return _packed_file.Packing('bzip2', compresslevel)
def BZ2Decompressor():
    return _packed_file.Unpacking('bzip2', _error)
class BZ2File(_packed_file.PackedFile):
    def __init__(self, filename, mode='r', *, compresslevel=9):
        super().__init__(filename, mode, 'bzip2', _error, compresslevel)
def open(filename, mode='rb', compresslevel=9, encoding=None, errors=None, newline=None):
    return _packed_file.opened(lambda mode: BZ2File(filename, mode, compresslevel=compresslevel), mode, encoding, errors, newline)
