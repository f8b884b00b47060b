# The HTTP request parser of the servers that are written in Python.
import _unsimulated
import time
from urllib.parse import unquote

# How long a body may take to arrive before a notice says that the application can't read it meanwhile.
_PATIENCE = 2

class Request:
    """`rest` holds the bytes after this request, and `keeps_alive` says whether the client would send another."""

def _dechunked(data):
    parts, at = [], 0
    while (end := data.find(b'\r\n', at)) >= 0:
        size = int(data[at:end].partition(b';')[0].decode(), 16)
        if size <= 0:
            end = data.find(b'\r\n\r\n', end)
            return None if end < 0 else (b''.join(parts), data[end + 4:])
        at = end + size + 4
        parts.append(data[end + 2:at - 2])

def parse(data):
    """Returns the first request in `data`, or None if it isn't complete. Raises ValueError if it is malformed."""
    head, blank, body = data.lstrip(b'\r\n').partition(b'\r\n\r\n')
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
    if headers.get('Transfer-Encoding', '').lower() == 'chunked':
        found = _dechunked(body)
    else:
        length = int(headers.get('Content-Length') or '0')
        found = len(body) >= length and (body[:length], body[length:])
    if not found:
        return None
    request.body, request.rest = found
    return request

def body_start(data):
    """The time, if the incomplete request in `data` has reached its body."""
    return time.monotonic() if b'\r\n\r\n' in data else None

def note_wait(data, since):
    if since is not None and (len(data) > 1 << 20 or time.monotonic() - since > _PATIENCE):
        _unsimulated.held('request body')

def read(conn, data=b''):
    """Returns the next request, or None if the client closes the connection first."""
    since = None
    while not (request := data and parse(data)):
        since = since or body_start(data)
        part = conn.recv(1 << 20)
        note_wait(data, since)
        if not part:
            return None
        data += part
    return request
