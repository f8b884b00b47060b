# Our own http.client, with the interface of CPython's.
#@ -
import io
import socket
from http import HTTPStatus

HTTP_PORT, HTTPS_PORT = 80, 443
responses = {int(each): each.phrase for each in HTTPStatus}
globals().update({each.name: each for each in HTTPStatus})

class HTTPException(Exception):
    pass
class NotConnected(HTTPException):
    pass
class InvalidURL(HTTPException):
    pass
class ImproperConnectionState(HTTPException):
    pass
class CannotSendRequest(ImproperConnectionState):
    pass
class ResponseNotReady(ImproperConnectionState):
    pass
class BadStatusLine(HTTPException):
    def __init__(self, line):
        self.args, self.line = (line,), line
class RemoteDisconnected(ConnectionResetError, BadStatusLine):
    def __init__(self, *pos, **kw):
        BadStatusLine.__init__(self, '')
        self.args = pos
    def __str__(self):
        return str(self.args[0]) if self.args else ''
class IncompleteRead(HTTPException):
    def __init__(self, partial, expected=None):
        self.args, self.partial, self.expected = (partial,), partial, expected
    def __str__(self):
        more = ', %i more expected' % self.expected if self.expected is not None else ''
        return 'IncompleteRead(%i bytes read%s)' % (len(self.partial), more)
    __repr__ = __str__

class HTTPMessage:
    """Names in any case, several of one name."""
    def __init__(self, pairs=()):
        self._pairs = list(pairs)
    def get_all(self, name, failobj=None):
        return [value for key, value in self._pairs if key.lower() == name.lower()] or failobj
    def get(self, name, failobj=None):
        found = self.get_all(name)
        return found[0] if found else failobj
    def __getitem__(self, name):
        return self.get(name)
    def __setitem__(self, name, value):
        self._pairs.append((name, value))
    def __delitem__(self, name):
        self._pairs = [pair for pair in self._pairs if pair[0].lower() != name.lower()]
    def __contains__(self, name):
        return self.get_all(name) is not None
    def __iter__(self):
        return iter(self.keys())
    def __len__(self):
        return len(self._pairs)
    def keys(self):
        return [key for key, _ in self._pairs]
    def values(self):
        return [value for _, value in self._pairs]
    def items(self):
        return list(self._pairs)
    def get_content_type(self):
        return (self.get('content-type') or 'text/plain').partition(';')[0].strip().lower()
    def get_content_maintype(self):
        return self.get_content_type().partition('/')[0]
    def get_content_subtype(self):
        return self.get_content_type().partition('/')[2]
    def get_param(self, param, failobj=None, header='content-type'):
        for each in (self.get(header) or '').split(';')[1:]:
            name, _, value = each.strip().partition('=')
            if name.lower() == param:
                return value.strip('"')
        return failobj
    def get_content_charset(self, failobj=None):
        found = self.get_param('charset')
        return found.lower() if found else failobj
    def __str__(self):
        return ''.join(['%s: %s\n' % pair for pair in self._pairs]) + '\n'
    as_string = __str__

# Idle connections and unread responses, oldest first. CPython closes those that a program drops, by counting
# references. Nothing counts them here, so the oldest are closed when there are too many.
_unused, _MAX_UNUSED = {}, 256
def _set_aside(closable):
    _unused[closable] = True
    if len(_unused) > _MAX_UNUSED:
        for oldest in list(_unused)[:1]:
            if _unused.pop(oldest, False):
                oldest.close()

class HTTPResponse(io.BufferedIOBase):
    def __init__(self, sock, debuglevel=0, method=None, url=None):
        self.fp, self._method, self.url = sock.makefile('rb'), method, url
        self.headers = self.msg = None
        self.chunked, self._chunk_left = False, None
    def begin(self):
        while True:
            line = self.fp.readline().decode('iso-8859-1')
            if not line:
                raise RemoteDisconnected('Remote end closed connection without response')
            words = line.split(None, 2)
            if len(words) < 2 or not words[0].startswith('HTTP/') or not words[1].isdigit():
                raise BadStatusLine(line.rstrip('\r\n'))
            self.status = self.code = int(words[1])
            self.reason = words[2].strip() if len(words) > 2 else ''
            self.version = 10 if words[0] == 'HTTP/1.0' else 11
            pairs = []
            while True:
                row = self.fp.readline().decode('iso-8859-1').rstrip('\r\n')
                if not row:
                    break
                name, _, value = row.partition(':')
                pairs.append((name, value.strip()))
            if self.status != 100:
                break
        self.headers = self.msg = HTTPMessage(pairs)
        self.chunked = (self.headers.get('transfer-encoding') or '').lower() == 'chunked'
        length = self.headers.get('content-length')
        self.length = int(length) if length and length.isdigit() and not self.chunked else None
        if self.status in (204, 304) or self._method == 'HEAD':
            self.length, self.chunked = 0, False
        keeps = (self.headers.get('connection') or '').lower()
        closes = 'close' in keeps or (self.version == 10 and 'keep-alive' not in keeps)
        self.will_close = closes or (self.length is None and not self.chunked)
        if self.length == 0:
            self._release()
        else:
            _set_aside(self)
    def _release(self):
        fp, self.fp = self.fp, None
        _unused.pop(self, None)
        if fp:
            fp.close()
    def _left(self):
        """How much can be read before the body or its chunk ends. -1 means until the connection does."""
        _unused.pop(self, None)
        if self.fp and self.chunked and not self._chunk_left:
            if self._chunk_left == 0:
                self.fp.readline()
            try:
                self._chunk_left = int(self.fp.readline().partition(b';')[0].decode('latin-1'), 16)
            except ValueError:
                self._release()
                raise IncompleteRead(b'') from None
            if self._chunk_left == 0:
                while self.fp.readline().strip():
                    pass
                self._release()
        return 0 if not self.fp else self._chunk_left if self.chunked else -1 if self.length is None else self.length
    def read1(self, n=-1):
        left = self._left()
        if left == 0 or n == 0:
            return b''
        data = self.fp.read1(max(left, n) if left < 0 or n < 0 else min(left, n))
        if self.chunked:
            self._chunk_left -= len(data)
        elif self.length:
            self.length -= len(data)
        if not data or self.length == 0:
            self._release()
        if not data and self.chunked:
            raise IncompleteRead(b'')
        return data
    def read(self, amt=None):
        parts, wanted = [], -1 if amt is None or amt < 0 else amt
        try:
            while part := self.read1(wanted):
                parts.append(part)
                wanted -= len(part) if wanted > 0 else 0
        except IncompleteRead:
            raise IncompleteRead(b''.join(parts)) from None
        if wanted < 0 and self.length and not self.closed:
            missing, self.length = self.length, 0
            raise IncompleteRead(b''.join(parts), missing)
        return b''.join(parts)
    def readinto(self, b):
        data = self.read(len(b))
        b[:len(data)] = data
        return len(data)
    def readline(self, limit=-1):
        line = b''
        while not line.endswith(b'\n') and len(line) != limit and self._left():
            count = self.fp.peek().find(b'\n') + 1 or 65536
            line += self.read1(count if limit < 0 else min(count, limit - len(line)))
        return line
    def readable(self):
        return True
    def fileno(self):
        return self.fp.fileno()
    def isclosed(self):
        return self.fp is None
    def close(self):
        self.closed = True
        self._release()
    def __enter__(self):
        return self
    def __exit__(self, *info):
        self.close()
    def getheader(self, name, default=None):
        found = self.headers.get_all(name)
        return ', '.join(found) if found else default
    def getheaders(self):
        return self.headers.items()
    def info(self):
        return self.headers
    def geturl(self):
        return self.url
    def getcode(self):
        return self.status

def _is_whole(body):
    return body is None or isinstance(body, (bytes, bytearray, memoryview))
def _parts(body):
    if _is_whole(body):
        yield body
        return
    for part in iter(lambda: body.read(65536) or None, None) if hasattr(body, 'read') else body:
        yield part.encode() if isinstance(part, str) else part

class HTTPConnection:
    default_port, debuglevel, auto_open = HTTP_PORT, 0, 1
    def __init__(self, host, port=None, timeout=socket._GLOBAL_DEFAULT_TIMEOUT, source_address=None, blocksize=8192):
        self.timeout, self.sock, self._response, self._head = timeout, None, None, None
        if port is None:
            name, mark, number = host.rpartition(':')
            if mark and ']' not in number:
                try:
                    port = int(number) if number else self.default_port
                except ValueError:
                    raise InvalidURL("nonnumeric port: '%s'" % number)
                host = name
        self.host, self.port = host.strip('[]'), self.default_port if port is None else port
    def set_debuglevel(self, level):
        self.debuglevel = level
    def connect(self):
        self.sock = socket.create_connection((self.host, self.port), self.timeout)
    def close(self):
        for each in self.sock, self._response:
            if each:
                each.close()
        self.sock = self._response = self._head = None
    def putrequest(self, method, url, skip_host=False, skip_accept_encoding=False):
        if self._head is not None:
            raise CannotSendRequest('Request-sent')
        self._method = method
        place = self.host if self.port == self.default_port else '%s:%d' % (self.host, self.port)
        self._head = ['%s %s HTTP/1.1' % (method, url or '/')]
        if not skip_host:
            self._head.append('Host: ' + place)
        if not skip_accept_encoding:
            self._head.append('Accept-Encoding: identity')
    def putheader(self, header, *values):
        values = [each.decode('latin-1') if isinstance(each, bytes) else str(each) for each in values]
        self._head.append('%s: %s' % (header, '\r\n\t'.join(values)))
    def endheaders(self, message_body=None, *, encode_chunked=False):
        head, self._head = '\r\n'.join(self._head).encode('latin-1') + b'\r\n\r\n', None
        if _is_whole(message_body) and not encode_chunked:
            return self.send(head + (message_body or b''))
        self.send(head)
        for part in filter(None, _parts(message_body)):
            self.send(b'%X\r\n%s\r\n' % (len(part), part) if encode_chunked else part)
        if encode_chunked:
            self.send(b'0\r\n\r\n')
    def send(self, data):
        if self.sock is None:
            self.connect()
        for part in _parts(data):
            self.sock.sendall(part)
    def request(self, method, url, body=None, headers={}, *, encode_chunked=False):
        names = [each.lower() for each in headers]
        self.putrequest(method, url, 'host' in names, 'accept-encoding' in names)
        if isinstance(body, str):
            body = body.encode('iso-8859-1')
        if 'content-length' not in names and 'transfer-encoding' not in names:
            encode_chunked = not _is_whole(body)
            if encode_chunked:
                self.putheader('Transfer-Encoding', 'chunked')
            elif body is not None or method.upper() in ('PATCH', 'POST', 'PUT'):
                self.putheader('Content-Length', str(len(body or b'')))
        for name, value in headers.items():
            self.putheader(name, value)
        self.endheaders(body, encode_chunked=encode_chunked and 'content-length' not in names)
    def getresponse(self):
        if self.sock is None:
            raise ResponseNotReady('Idle')
        if self._response and not self._response.isclosed():
            raise ResponseNotReady('Request-sent')
        response = HTTPResponse(self.sock, method=self._method)
        try:
            response.begin()
        except BaseException as error:
            response.close()
            if isinstance(error, ConnectionError):
                self.close()
            raise
        self._response = None if response.will_close else response
        if response.will_close:
            self.close()
        return response
class HTTPSConnection(HTTPConnection):
    default_port = HTTPS_PORT
    def __init__(self, host, port=None, *, timeout=socket._GLOBAL_DEFAULT_TIMEOUT, context=None, **kw):
        super().__init__(host, port, timeout)
    def connect(self):
        import ssl
        super().connect()
        self.sock = ssl.create_default_context().wrap_socket(self.sock, server_hostname=self.host)
