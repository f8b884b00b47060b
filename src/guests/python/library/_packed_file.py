# Files that are packed as a whole when they are closed: what gzip, bz2 and lzma have in common.
#@ -
import _whole
import io
class PackedFile(io.BytesIO):
    def __init__(self, file, mode):
        self.mode = mode
        self._own = not (hasattr(file, 'read') or hasattr(file, 'write'))
        self._file = io.open(file, mode.rstrip('bt') + 'b') if self._own else file
        io.BytesIO.__init__(self, self._unpack(_whole.read(self.__module__, self._file)) if 'r' in mode else b'')
        _whole.check(self.__module__, len(self._data))
    def write(self, data):
        _whole.check(self.__module__, self.tell() + len(data))
        return io.BytesIO.write(self, data)
    def close(self):
        if self.closed:
            return
        if 'r' not in self.mode:
            self._file.write(self._pack(self.getvalue()))
        if self._own:
            self._file.close()
        io.BytesIO.close(self)
class _Text(io.StringIO):
    def __init__(self, file, encoding, text=''):
        self._file, self._encoding = file, encoding
        io.StringIO.__init__(self, text)
    def write(self, text):
        _whole.check(self._file.__module__, self.tell() + len(text))
        return io.StringIO.write(self, text)
    def close(self):
        if not self.closed:
            if 'r' not in self._file.mode:
                self._file.write(self.getvalue().encode(self._encoding))
            self._file.close()
        io.StringIO.close(self)
def as_text(file, encoding):
    encoding = encoding or 'utf-8'
    return _Text(file, encoding, file.read().decode(encoding) if 'r' in file.mode else '')
class Packing:
    def __init__(self, pack):
        self._held, self._pack = b'', pack
    def compress(self, data):
        self._held += data
        _whole.check('compressor', len(self._held))
        return b''
    def flush(self):
        return self._pack(self._held)
class Unpacking:
    eof, unused_data, needs_input = False, b'', True
    def __init__(self, unpack):
        self._held, self._unpack = b'', unpack
    def decompress(self, data, max_length=-1):
        if self.eof:
            raise EOFError('End of stream already reached')
        self._held += data
        _whole.check('decompressor', len(self._held))
        try:
            made = self._unpack(self._held)
        except EOFError:
            return b''
        self.eof, self.needs_input = True, False
        return made
