# The response bodies of the servers that are written in Python: bytes, or a generator whose parts are sent as they come.
#@ -
import itertools

BLOCK = 65536

class Parts:
    """An iterator that closes its source, even if it was never started."""
    def __init__(self, parts, source):
        self._parts, self._source = parts, source
    def __iter__(self):
        return self
    def __next__(self):
        try:
            part = next(self._parts)
        except StopIteration:
            self.close()
            raise
        return part.encode() if isinstance(part, str) else part
    def close(self):
        if hasattr(self._source, 'close'):
            self._source.close()

def parts_of_file(file):
    return Parts(iter(lambda: not file.closed and file.read(BLOCK) or None, None), file)

def of_file(file):
    """Returns the body and its length, which is None for a pipe. A short file is read at once."""
    if not file.seekable():
        return parts_of_file(file), None
    start = file.tell()
    size = file.seek(0, 2) - start
    file.seek(start)
    return parts_of_file(file) if size > BLOCK else b''.join(parts_of_file(file)), size

def encoded(parts):
    return Parts(iter(parts), parts)

def dropped(body):
    """The body to send instead, as for HEAD."""
    if hasattr(body, 'close'):
        body.close()
    return b''

def begun(body):
    """Runs a generator up to its first part, because the status and the headers can change until then."""
    if isinstance(body, (bytes, list, tuple)):
        return body if isinstance(body, bytes) else b''.join(body)
    rest = encoded(body)
    return Parts(itertools.chain([next(rest, b'')], rest), rest)

def call(app, environ):
    """Returns the status, the headers and the body of a WSGI application (PEP 3333)."""
    head = []
    def start_response(status, headers, exc_info=None):
        head[:] = status, list(headers)
    body = begun(app(environ, start_response))
    return *head, body

def has_length(headers):
    return any([name.strip().lower() == 'content-length' for name, _ in headers])

def send(write, head, body, is_chunked=False):
    """Returns the length of the body."""
    if isinstance(body, bytes):
        write(head + body)
        return len(body)
    size = 0
    try:
        for part in body:
            write(head + (b'%x\r\n%s\r\n' % (len(part), part) if is_chunked and part else part))
            head, size = b'', size + len(part)
    finally:
        body.close()
    if is_chunked:
        write(b'0\r\n\r\n')
    return size
