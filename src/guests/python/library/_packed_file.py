# Compressed streams and files: what zlib, gzip, bz2, lzma, tarfile and zipfile have in common.
# An `error` function gets the description of damaged data from _deflate.next, and returns the exception.
#@ -
import _deflate
import io
from _deflate import add

FINISH = 4
TRUNCATED = 'Compressed file ended before the end-of-stream marker was reached'

def as_bytes(data):
    return bytes(data) if hasattr(data, 'tobytes') else data

def parts_of(file):
    read = getattr(file, 'read1', file.read)
    while part := read(65536):
        yield part

def parts_between(file, at, end, error):
    """Seeks before each read, since the members of an archive share its file."""
    while at < end:
        file.seek(at)
        part = file.read(min(65536, end - at))
        if not part:
            raise error
        at += len(part)
        yield part

def unpacked(format, parts, error, is_single=False):
    """Yields the data of consecutive streams in pieces."""
    data, is_first = next(parts, b''), True
    while data or is_first and format != 'gzip':
        stream = _deflate.unpacker(format)
        add(stream, data)
        while (piece := _deflate.next(stream)) is not None:
            if isinstance(piece, tuple):
                if is_first or piece[0] != 'format' or format == 'gzip':
                    raise error(*piece)
                return
            if piece:
                yield piece
            else:
                add(stream, next(parts, b''))
        if is_single:
            return
        padding = b'\0' if format == 'gzip' else b''
        data, is_first = _deflate.rest(stream).lstrip(padding), False
        while not data and (part := next(parts, b'')):
            data = part.lstrip(padding)

def unpack(format, data, error, is_single=False):
    return b''.join(unpacked(format, iter([as_bytes(data)]), error, is_single))

class Packing:
    def __init__(self, format, level=-1, *header):
        if not (1 if format == 'bzip2' else -1) <= level <= 9:
            raise ValueError('compresslevel must be between 1 and 9' if format == 'bzip2' else 'Invalid initialization option')
        self._stream, self._is_finished = _deflate.packer(format, level, *header), False
    def _pack(self, data, mode):
        if self._is_finished:
            raise self._finished()
        self._is_finished = mode == FINISH
        return _deflate.pack(self._stream, as_bytes(data), mode)
    def _finished(self):
        return ValueError('Compressor has been flushed')
    def compress(self, data, /):
        return self._pack(data, 0)
    def flush(self):
        return self._pack(b'', FINISH)

class Unpacking:
    eof, unused_data, needs_input = False, b'', True
    def __init__(self, format, error):
        self._stream, self._error, self._output = _deflate.unpacker(format), error, b''
    def decompress(self, data, max_length=-1):
        if self.eof:
            raise EOFError('End of stream already reached')
        return self._unpack(data, max_length)
    def _unpack(self, data, limit):
        if data != b'':
            add(self._stream, as_bytes(data))
        pieces, size = [self._output], len(self._output)
        while (limit < 0 or size <= limit) and (piece := _deflate.next(self._stream)) != b'':
            if piece is None:
                self.eof, self.unused_data = True, _deflate.rest(self._stream)
                break
            if isinstance(piece, tuple):
                raise self._error(*piece)
            pieces.append(piece)
            size += len(piece)
        made = b''.join(pieces)
        made, self._output = (made, b'') if limit < 0 else (made[:limit], made[limit:])
        self.needs_input = not (self._output or self.eof)
        return made

class Reader(io.BufferedIOBase):
    """A file made of the pieces that `start()` yields. To seek backward, it starts again."""
    def __init__(self, start, name=None):
        self._start, self.name = start, name
        self._restart(start())
    def _restart(self, pieces):
        self._pieces, self._piece, self._before, self._at, self._failure = pieces, b'', 0, 0, None
    def _fill(self):
        self._open()
        if self._at == len(self._piece):
            if self._failure:
                raise self._failure
            try:
                self._piece, self._before, self._at = next(self._pieces, b''), self._before + self._at, 0
            except Exception as failure:
                # The generator is over, which must not look like the end of the data.
                self._failure = failure
                raise
        return self._piece
    def readable(self):
        self._open()
        return True
    seekable = readable
    def peek(self, size=0):
        return self._fill()[self._at:self._at + max(size, io.DEFAULT_BUFFER_SIZE)]
    def read1(self, size=-1):
        piece = self._fill()
        part = piece[self._at:None if size is None or size < 0 else self._at + size]
        self._at += len(part)
        return part
    def _gather(self, size, is_line):
        parts, left = [], -1 if size is None else size
        while left and (piece := self._fill()):
            at = self._at
            end = is_line and piece.find(b'\n', at) + 1
            self._at = min(end or len(piece), at + left) if left > 0 else end or len(piece)
            parts.append(piece[at:self._at])
            left = 0 if end else left - (self._at - at)
        return b''.join(parts)
    def read(self, size=-1):
        return self._gather(size, False)
    def readline(self, size=-1):
        return self._gather(size, True)
    readinto = io.BytesIO.readinto
    def tell(self):
        self._open()
        return self._before + self._at
    def seek(self, offset, whence=0):
        while whence == 2 and self.read1():
            pass
        offset = max(0, offset + (self.tell() if whence else 0))
        if offset < self._before:
            self._restart(self._start())
        self._at = min(self._at, offset - self._before)
        while self.tell() < offset and self.read1(offset - self.tell()):
            pass
        return self.tell()

class PackedFile(Reader):
    def __init__(self, file, mode, format, error, *settings):
        if mode.replace('b', '') not in ('r', 'w', 'a', 'x'):
            raise ValueError('Invalid mode: %r' % mode)
        self._packing = None if 'r' in mode else Packing(format, *settings)
        self.mode, self._own = mode, not (hasattr(file, 'read') or hasattr(file, 'write'))
        self._file = file = io.open(file, mode.replace('b', '') + 'b') if self._own else file
        self.name, self._unpacked = getattr(file, 'name', ''), lambda: unpacked(format, parts_of(file), error)
        self._restart(self._unpacked() if 'r' in mode else None)
    def _start(self):
        self._file.seek(0)
        return self._unpacked()
    def _refusal(self, is_write):
        return io.UnsupportedOperation('File not open for ' + ('writing' if is_write else 'reading'))
    def _fill(self):
        if self.writable():
            raise self._refusal(False)
        return Reader._fill(self)
    def writable(self):
        self._open()
        return self._packing is not None
    def readable(self):
        return not self.writable()
    seekable = readable
    def fileno(self):
        return self._file.fileno()
    def write(self, data):
        if not self.writable():
            raise self._refusal(True)
        data = as_bytes(data)
        if made := self._packing.compress(data):
            self._file.write(made)
        self._before += len(data)
        return len(data)
    def seek(self, offset, whence=0):
        if self.writable() and offset + self.tell() * bool(whence) != self.tell():
            raise io.UnsupportedOperation('Seeking is only supported on files open for reading')
        return Reader.seek(self, offset, whence)
    def close(self):
        if self.closed:
            return
        self.closed = True
        try:
            if self._packing:
                self._file.write(self._packing.flush())
        finally:
            if self._own:
                self._file.close()

def opened(open, mode, *text):
    if 't' in mode and 'b' in mode:
        raise ValueError('Invalid mode: %r' % mode)
    file = open(mode.replace('t', ''))
    return io.TextIOWrapper(file, *text) if 't' in mode else file
