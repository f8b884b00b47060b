# The HTTP request parser of the servers that are written in Python. An application reads the body as it arrives.
import io
from urllib.parse import unquote

class Request:
    """`keeps_alive` says whether the client would send another request. `length` is None for a chunked body."""

    def expect(self, length, rest):
        self.length, self.rest, self._left, self.is_whole = length, rest, length or 0, length == 0

    def decode(self, data):
        """Returns the part of the body that `data` has. Once `is_whole`, `rest` holds the bytes after the request."""
        data, parts = self.rest + data, []
        while data and not self.is_whole:
            if self._left > 0:
                parts.append(data[:self._left])
                data, self._left = data[self._left:], self._left - len(parts[-1])
                self.is_whole = self._left == 0 and self.length is not None
                continue
            line, ending, after = data.partition(b'\r\n')
            if not ending:
                break
            data = after
            if self._left < 0:
                self.is_whole = not line
            elif line:
                # After the last chunk come the trailers.
                self._left = int(line.partition(b';')[0].decode(), 16) or -1
        self.rest = data
        return b''.join(parts)

def parse(data):
    """Returns the first request in `data`, or None if its head isn't complete. Raises ValueError if it is malformed."""
    head, blank, rest = data.lstrip(b'\r\n').partition(b'\r\n\r\n')
    if not blank:
        return None
    lines = head.decode().split('\r\n')
    request = Request()
    words = lines[0].split(' ')
    request.line = lines[0]
    request.method = words[0]
    request.target = words[1] if len(words) > 1 else '/'
    request.path = unquote(request.target.partition('?')[0])
    request.version = words[-1]
    headers = request.headers = {}
    for line in lines[1:]:
        name, _, value = line.partition(':')
        headers[name.strip().title()] = value.strip()
    wish = headers.get('Connection', '').lower()
    request.keeps_alive = wish != 'close' if request.version == 'HTTP/1.1' else wish == 'keep-alive'
    is_chunked = headers.get('Transfer-Encoding', '').lower() == 'chunked'
    request.expect(None if is_chunked else max(0, int(headers.get('Content-Length') or '0')), rest)
    return request

class Body(io.BufferedIOBase):
    """The body of a request as a file. `receive` returns the next part, and nothing at the end."""
    _data = b''
    def __init__(self, receive):
        self._receive = receive
    def readable(self):
        return True
    def read1(self, size=-1):
        data = self._data or self._receive()
        end = len(data) if size is None or size < 0 else size
        self._data = data[end:]
        return data[:end]
    def read(self, size=-1, _is_line=False):
        parts, left = [], 1 << 62 if size is None or size < 0 else size
        while left > 0 and (part := self.read1(left)):
            end = _is_line and part.find(b'\n') + 1
            parts.append(part[:end or None])
            if end:
                self._data = part[end:] + self._data
                break
            left -= len(part)
        return b''.join(parts)
    def readline(self, size=-1):
        return self.read(size, True)

def body_of(request, recv):
    def receive():
        part = request.decode(b'')
        while not part and not request.is_whole:
            data = recv(65536)
            if not data:
                raise ConnectionAbortedError('The client left before the end of its request.')
            part = request.decode(data)
        return part
    return Body(receive)

def input_of(environ):
    """The body of a WSGI request. Reading the server's stream beyond the declared length could block."""
    left = int(environ.get('CONTENT_LENGTH') or 0)
    def receive():
        nonlocal left
        part = environ['wsgi.input'].read(min(left, 65536)) if left > 0 else b''
        left -= len(part)
        return part
    return Body(receive)

def of_environ(environ):
    request, query = Request(), environ.get('QUERY_STRING')
    request.method, request.path, request.peer = environ['REQUEST_METHOD'], environ.get('PATH_INFO') or '/', environ.get('REMOTE_ADDR')
    request.target = environ.get('REQUEST_URI') or request.path + ('?' + query if query else '')
    names = [name for name, value in environ.items() if value and name.startswith(('HTTP_', 'CONTENT_'))]
    request.headers = {name.removeprefix('HTTP_').replace('_', '-').title(): environ[name] for name in names}
    request.stream, request.length = input_of(environ), int(environ.get('CONTENT_LENGTH') or 0)
    return request

def read(conn, data=b''):
    """Returns the next request, whose body is `stream`, or None if the client closes the connection first."""
    while not (request := data and parse(data)):
        part = conn.recv(65536)
        if not part:
            return None
        data += part
    request.stream = body_of(request, conn.recv)
    return request

def skip_body(request, conn, is_kept):
    """Reads what the application left, as far as it has arrived unless the connection is kept. Returns `is_kept`."""
    if request.is_whole:
        return is_kept
    if not is_kept:
        conn.settimeout(0.01)
    try:
        while request.stream.read1():
            pass
    except (OSError, ValueError):
        return False
    return is_kept
