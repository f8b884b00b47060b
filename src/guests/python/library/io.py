# Streams in memory, with the interface of CPython's.
#@ -
import builtins
from abc import ABC
SEEK_SET, SEEK_CUR, SEEK_END = 0, 1, 2
DEFAULT_BUFFER_SIZE = 8192
BlockingIOError = builtins.BlockingIOError
from _files import UnsupportedOperation, TextIOWrapper, BufferedReader, BufferedWriter, BufferedRandom, FileIO
from builtins import open
open_code = lambda path: open(path, 'rb')
def text_encoding(encoding, stacklevel=2):
    return encoding or 'locale'

class IOBase(ABC):
    closed = False
    def _open(self):
        if self.closed:
            raise ValueError('I/O operation on closed file')
    def close(self):
        self.closed = True
    def flush(self):
        self._open()
    def readable(self):
        return False
    def writable(self):
        return False
    def seekable(self):
        return False
    def isatty(self):
        return False
    def fileno(self):
        raise UnsupportedOperation('fileno')
    def __enter__(self):
        self._open()
        return self
    def __exit__(self, *info):
        self.close()
    def __iter__(self):
        return self
    def __next__(self):
        line = self.readline()
        if not line:
            raise StopIteration
        return line
    def readlines(self, hint=-1):
        return list(self)
    def writelines(self, lines):
        for line in lines:
            self.write(line)
class RawIOBase(IOBase):
    pass
class BufferedIOBase(IOBase):
    pass
class TextIOBase(IOBase):
    encoding = errors = newlines = None
_Native = TextIOWrapper
TextIOBase.register(_Native)
for _each in (BufferedReader, BufferedWriter, BufferedRandom):
    BufferedIOBase.register(_each)

class _Memory:
    def readable(self):
        self._open()
        return True
    writable = seekable = readable
    def tell(self):
        self._open()
        return self._at
    def seek(self, offset, whence=0):
        self._open()
        self._at = max(0, offset + (self._at if whence == 1 else self._size() if whence == 2 else 0))
        return self._at
    def read(self, size=-1, /):
        self._open()
        end = self._size() if size is None or size < 0 else self._at + size
        part = self._data[self._at:end]
        self._at = max(self._at, min(end, self._size()))
        return self._given(part)
    def _size(self):
        return len(self._data)
    def readline(self, size=-1, /):
        self._open()
        at = self._data.find(self._newline, self._at)
        count = self._size() - self._at if at < 0 else at + 1 - self._at
        return self.read(count if size is None or size < 0 else min(count, size))

class StringIO(_Memory, TextIOBase):
    _newline = '\n'
    def __init__(self, initial_value='', newline='\n'):
        if not isinstance(initial_value, (str, type(None))):
            raise TypeError('initial_value must be str or None, not %s' % type(initial_value).__name__)
        self._text, self._at, self._parts = initial_value or '', 0, []
    @property
    def _data(self):
        if self._parts:
            self._text += ''.join(self._parts)
            self._parts = []
        return self._text
    def _given(self, part):
        return part
    def write(self, s, /):
        self._open()
        if not isinstance(s, str):
            raise TypeError("string argument expected, got %r" % type(s).__name__)
        size = len(self._data) if self._at != -1 and not self._parts else None
        if size is not None and self._at < size:
            self._text = self._text[:self._at] + s + self._text[self._at + len(s):]
            self._at += len(s)
        else:
            if size is not None and self._at > size:
                self._text += '\0' * (self._at - size)
            self._parts.append(s)
            self._at = len(self._data)
        return len(s)
    def getvalue(self):
        self._open()
        return self._data
    def truncate(self, size=None):
        size = self._at if size is None else size
        self._text = self._data[:size]
        return size
class BytesIO(_Memory, BufferedIOBase):
    _newline = b'\n'
    def __init__(self, initial_bytes=b''):
        self._data, self._at = bytearray(initial_bytes or b''), 0
    def _given(self, part):
        return bytes(part)
    def write(self, b, /):
        self._open()
        if isinstance(b, str):
            raise TypeError("a bytes-like object is required, not 'str'")
        b = bytes(b)
        if self._at > len(self._data):
            self._data += bytes(self._at - len(self._data))
        self._data[self._at:self._at + len(b)] = b
        self._at += len(b)
        return len(b)
    def getvalue(self):
        self._open()
        return bytes(self._data)
    def getbuffer(self):
        return memoryview(self._data)
    def truncate(self, size=None):
        size = self._at if size is None else size
        del self._data[size:]
        return size
    read1 = _Memory.read
    def readinto(self, b):
        data = self.read(len(b))
        b[:len(data)] = data
        return len(data)
StringIO.__module__ = BytesIO.__module__ = '_io'
class TextIOWrapper(TextIOBase):
    _mark, _has_pairs = 0, False
    def __init__(self, buffer, encoding=None, errors=None, newline=None, line_buffering=False, write_through=False):
        self.buffer, self.encoding, self.errors = buffer, encoding or 'UTF-8', errors or 'strict'
        self.line_buffering, self.write_through, self._newline = line_buffering, write_through, newline
        self._rest, self._decoder, self._has_return = '', None, False
    def _fill(self):
        """Adds what has arrived to the text, and returns False at the end."""
        if self._decoder is None:
            import codecs
            self._decoder = codecs.getincrementaldecoder(self.encoding.lower())(self.errors)
        is_bytewise = self.encoding.lower().replace('_', '-') in ('utf-8', 'utf8', 'ascii', 'latin-1', 'latin1', 'iso-8859-1')
        data = getattr(self.buffer, 'read1', self.buffer.read)(8192) if is_bytewise else self.buffer.read()
        text = self._decoder.decode(data, not data)
        if self._newline is None and text:
            # The two characters of a line end may arrive apart.
            is_split, self._has_return = self._has_return and text[0] == '\n', text[-1] == '\r'
            self._has_pairs = '\r\n' in text
            text = text[is_split:].replace('\r\n', '\n').replace('\r', '\n')
        self._rest += text
        return bool(data)
    def read(self, size=-1, /):
        is_all, parts = size is None or size < 0, []
        while (is_all or len(self._rest) < size) and self._fill():
            if is_all:
                parts.append(self._rest)
                self._rest = ''
        end = len(self._rest) if is_all else size
        text, self._rest = self._rest[:end], self._rest[end:]
        return ''.join(parts) + text
    def readline(self, size=-1, /):
        while '\n' not in self._rest and self._fill():
            pass
        return self.read(self._rest.find('\n') + 1 or len(self._rest))
    def readlines(self, hint=-1, /):
        return list(self)
    def __iter__(self):
        return self
    def __next__(self):
        line = self.readline()
        if not line:
            raise StopIteration
        return line
    def write(self, text, /):
        if not isinstance(text, str):
            raise TypeError('write() argument must be str, not ' + type(text).__name__)
        data = (text.replace('\n', self._newline) if self._newline else text).encode(self.encoding, self.errors)
        # Only the first write has a byte order mark.
        self.buffer.write(data[self._mark:])
        self._mark = len(''.encode(self.encoding))
        if self.write_through or self.line_buffering:
            self.buffer.flush()
        return len(text)
    def writelines(self, lines, /):
        for line in lines:
            self.write(line)
    def flush(self):
        if not self.buffer.closed:
            self.buffer.flush()
    def close(self):
        self.flush()
        self.buffer.close()
    def detach(self):
        buffer, self.buffer = self.buffer, None
        return buffer
    def reconfigure(self, *, encoding=None, errors=None, newline=None, line_buffering=None, write_through=None):
        self.encoding, self.errors = encoding or self.encoding, errors or self.errors
    @property
    def closed(self):
        return self.buffer.closed
    @property
    def name(self):
        return self.buffer.name
    def fileno(self):
        return self.buffer.fileno()
    def isatty(self):
        return self.buffer.isatty()
    def readable(self):
        return self.buffer.readable()
    def writable(self):
        return self.buffer.writable()
    def seekable(self):
        return self.buffer.seekable()
    def seek(self, place, whence=0, /):
        self._rest, self._decoder, self._has_return = '', None, False
        return self.buffer.seek(place, whence)
    def truncate(self, size=None):
        return self.buffer.truncate(size)
    def tell(self):
        if self._decoder is None:
            return self.buffer.tell()
        unread = len(self._rest.encode(self.encoding, self.errors)) - len(''.encode(self.encoding)) + len(self._decoder._held)
        return self.buffer.tell() - unread - self._rest.count('\n') * self._has_pairs
TextIOWrapper.register(_Native)
TextIOWrapper.__module__ = '_io'
