# HTTP/1.1 over sockets that are kept for the next request. The async transport does the same in threads.
#@ -
import os
import re
import select
import socket
import threading
import time
from ._config import USUAL_LIMITS
from ._content import AsyncByteStream, SyncByteStream
from ._exceptions import ConnectError, ConnectTimeout, LocalProtocolError, PoolTimeout, ReadError, ReadTimeout, RemoteProtocolError, UnsupportedProtocol, WriteTimeout
from ._headers import Headers
from ._models import Response
from ._transports import AsyncBaseTransport, BaseTransport
from ._urls import URL, origin_of

class _Connection:
    def __init__(self, opened, place):
        self.socket, self.place, self.unread, self.timeout = opened, place, b'', None
    def fill(self):
        """False at the end of what the server sends."""
        self.socket.settimeout(self.timeout)
        try:
            data = self.socket.recv(65536)
        except socket.timeout:
            raise ReadTimeout('timed out') from None
        except OSError as error:
            raise ReadError(str(error)) from None
        self.unread += data
        return bool(data)
    def until(self, end, complaint):
        while end not in self.unread:
            if not self.fill():
                raise RemoteProtocolError(complaint)
        found, _, self.unread = self.unread.partition(end)
        return found
    def exactly(self, count, complaint):
        left = count
        while left:
            if not self.unread and not self.fill():
                raise RemoteProtocolError(complaint or _CUT_SHORT % ('received %d bytes, expected %d' % (count - left, count)))
            part, self.unread = self.unread[:left], self.unread[left:]
            left -= len(part)
            yield part
    def chunks(self):
        complaint = _CUT_SHORT % 'incomplete chunked read'
        while size := int(self.until(b'\r\n', complaint).partition(b';')[0], 16):
            yield from self.exactly(size, complaint)
            self.until(b'\r\n', complaint)
        while self.until(b'\r\n', complaint):
            pass
    def rest(self):
        while self.unread or self.fill():
            part, self.unread = self.unread, b''
            yield part
    def head(self):
        while b'\n' not in self.unread and self.fill():
            pass
        first = self.unread.partition(b'\n')[0].rstrip(b'\r')
        found = re.fullmatch(rb'(HTTP/\d\.\d) (\d{3})(?: (.*))?', first)
        if first and not found:
            raise RemoteProtocolError('illegal status line: %r' % bytearray(first))
        end = b'\r\n' if self.unread[len(first):].startswith(b'\r') else b'\n'
        lines = self.until(end * 2, 'Server disconnected without sending a response.').split(end)[1:]
        return found.group(1), int(found.group(2)), found.group(3) or b'', Headers([(name, value.strip()) for name, _, value in [each.partition(b':') for each in lines]])

_CUT_SHORT = 'peer closed connection without sending complete message body (%s)'

class _Body(SyncByteStream, AsyncByteStream):
    def __init__(self, parts, release):
        self._parts, self._release, self._is_whole = parts, release, False
    def __iter__(self):
        yield from self._parts
        self._is_whole = True
    async def __aiter__(self):
        parts = iter(self)
        while (part := await _in_thread(next, parts, None)) is not None:
            yield part
    def close(self):
        self._release(self._is_whole)
    async def aclose(self):
        self.close()

async def _in_thread(function, *args):
    import asyncio
    try:
        return await asyncio.to_thread(function, *args)
    except (ConnectTimeout, ReadTimeout, WriteTimeout, ReadError) as error:
        # The real async client has no words for these.
        raise type(error)('') from None
    except ConnectError as error:
        raise ConnectError(str(error) if str(error).startswith('[Errno -') else 'All connection attempts failed') from None

def _proxy_of_environment(url):
    variable = lambda name: os.environ.get(name) or os.environ.get(name.upper(), '')
    spared = [each.strip().lstrip('.') for each in variable('no_proxy').split(',')]
    if '*' in spared or any([each and ('.' + url.host).endswith('.' + each) for each in spared]):
        return None
    found = variable(url.scheme + '_proxy') or variable('all_proxy')
    return found and URL(found if '://' in found else 'http://' + found)

class _Pool:
    def __init__(self, verify=True, cert=None, trust_env=True, http1=True, http2=False, limits=USUAL_LIMITS, proxy=None, uds=None, local_address=None, retries=0, socket_options=None):
        if http2 or local_address or socket_options:
            raise NotImplementedError('not simulated: %s in httpx' % ('HTTP/2' if http2 else 'options of sockets'))
        self._limits, self._proxy, self._uds, self._retries, self._idle, self._asks_environment = limits, proxy and URL(proxy), uds, retries, [], False
        self._free = threading.Semaphore(limits.max_connections or 1 << 30)
    def _open(self, place, timeout):
        if not self._uds:
            return socket.create_connection(place[1:], timeout)
        opened = socket.socket(socket.AF_UNIX)
        opened.connect(self._uds)
        return opened
    def _connect(self, place, timeout):
        for attempt in range(self._retries + 1):
            if attempt > 1:
                time.sleep(0.125 * 2 ** attempt)
            try:
                return _Connection(self._open(place, timeout), place)
            except OSError as error:
                failure = ConnectTimeout('timed out') if isinstance(error, socket.timeout) else ConnectError(str(error))
        raise failure
    def _kept(self, place):
        expiry = self._limits.keepalive_expiry
        while found := next((each for each in self._idle if each.place == place), None):
            self._idle.remove(found)
            # An idle socket that can be read has been closed by the server.
            if (expiry is None or time.monotonic() - found.since < expiry) and not select.select([found.socket], [], [], 0)[0]:
                return found
            found.socket.close()
    def _release(self, connection, is_reusable):
        most = self._limits.max_keepalive_connections
        if is_reusable and (most is None or len(self._idle) < most):
            connection.since = time.monotonic()
            self._idle.append(connection)
        elif connection:
            connection.socket.close()
        self._free.release()
    def _send(self, connection, request, target, timeout):
        for name, value in request.headers.raw:
            if re.search(rb'[\r\n\0]|^\s|\s$', value):
                raise LocalProtocolError('Illegal header value %r' % value)
        head = b'%s %s HTTP/1.1\r\n%s\r\n' % (request.method.encode(), target, b''.join([b'%s: %s\r\n' % pair for pair in request.headers.raw]))
        connection.socket.settimeout(timeout)
        try:
            if 'transfer-encoding' not in request.headers:
                return connection.socket.sendall(head + b''.join(request.stream))
            connection.socket.sendall(head)
            for part in filter(None, request.stream):
                connection.socket.sendall(b'%x\r\n%s\r\n' % (len(part), part))
            connection.socket.sendall(b'0\r\n\r\n')
        except socket.timeout:
            raise WriteTimeout('timed out') from None
        except ConnectionError:
            # The server may have answered before it closed; reading tells.
            pass
    def _receive(self, connection, request):
        status = 100
        while status < 200 and status != 101:
            version, status, phrase, headers = connection.head()
        stays = version == b'HTTP/1.1' and 'close' not in (headers.get('connection', '') + request.headers.get('connection', '')).lower()
        if request.method == 'HEAD' or status in (204, 304):
            parts = ()
        elif 'transfer-encoding' in headers:
            parts = connection.chunks()
        elif 'content-length' in headers:
            parts = connection.exactly(int(headers.get_list('content-length')[0]), None)
        else:
            parts, stays = connection.rest(), False
        body = _Body(parts, lambda is_whole: self._release(connection, is_whole and stays))
        return Response(status, headers=headers, stream=body, extensions={'http_version': version, 'reason_phrase': phrase})
    def _exchange(self, request):
        url, timeouts, connection = request.url, request.extensions.get('timeout', {}), None
        if url.scheme not in ('http', 'https') or not url.host:
            raise UnsupportedProtocol("Request URL has an unsupported protocol '%s://'." % url.scheme if url.scheme and url.host else "Request URL is missing an 'http://' or 'https://' protocol.")
        proxy = self._proxy or self._asks_environment and _proxy_of_environment(url)
        if not self._free.acquire(timeout=timeouts.get('pool')):
            raise PoolTimeout('')
        try:
            place = origin_of(proxy or url)
            connection = self._kept(place) or self._connect(place, timeouts.get('connect'))
            if 'https' in (url.scheme, place[0]):
                raise NotImplementedError('not simulated: TLS in Python')
            self._send(connection, request, b'http://' + url.netloc + url.raw_path if proxy else url.raw_path, timeouts.get('write'))
            connection.timeout = timeouts.get('read')
            return self._receive(connection, request)
        except BaseException:
            self._release(connection, False)
            raise
    def _close(self):
        while self._idle:
            self._idle.pop().socket.close()

class HTTPTransport(_Pool, BaseTransport):
    def handle_request(self, request):
        return self._exchange(request)
    def close(self):
        self._close()

class AsyncHTTPTransport(_Pool, AsyncBaseTransport):
    async def handle_async_request(self, request):
        await request.aread()
        return await _in_thread(self._exchange, request)
    async def aclose(self):
        self._close()
