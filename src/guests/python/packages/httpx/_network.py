# HTTP/1.1 over sockets that are kept for the next request. It is written once, as coroutines. Those of the
# synchronous transport block instead of suspending, so it runs them without a loop.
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

_CUT_SHORT = 'peer closed connection without sending complete message body (%s)'

def _run(coroutine):
    try:
        coroutine.send(None)
    except StopIteration as end:
        return end.value

class _Connection:
    def __init__(self, pool, opened, place):
        self._pool, self.socket, self.place, self.unread, self.timeout = pool, opened, place, b'', None
    async def fill(self):
        """False at the end of what the server sends."""
        try:
            data = await self._pool._recv(self.socket, self.timeout)
        except OSError as error:
            raise self._pool._error(ReadTimeout, ReadError, error) from None
        self.unread += data
        return bool(data)
    async def until(self, end, complaint):
        while end not in self.unread:
            if not await self.fill():
                raise RemoteProtocolError(complaint)
        found, _, self.unread = self.unread.partition(end)
        return found
    async def some(self, most):
        if not self.unread:
            await self.fill()
        part, self.unread = self.unread[:most], self.unread[most:]
        return part
    async def head(self):
        while b'\n' not in self.unread and await self.fill():
            pass
        first = self.unread.partition(b'\n')[0].rstrip(b'\r')
        found = re.fullmatch(rb'(HTTP/\d\.\d) (\d{3})(?: (.*))?', first)
        if first and not found:
            raise RemoteProtocolError('illegal status line: %r' % bytearray(first))
        end = b'\r\n' if self.unread[len(first):].startswith(b'\r') else b'\n'
        lines = (await self.until(end * 2, 'Server disconnected without sending a response.')).split(end)[1:]
        return found.group(1), int(found.group(2)), found.group(3) or b'', Headers([(name, value.strip()) for name, _, value in [each.partition(b':') for each in lines]])

class _Body(SyncByteStream, AsyncByteStream):
    """`length` is a number, 'chunked', or None for a body that ends with the connection."""
    def __init__(self, connection, length, release):
        self._connection, self._length, self._release, self._is_whole = connection, length, release, False
        self._left = None if length == 'chunked' else length
    async def _next_chunk(self):
        line = lambda: self._connection.until(b'\r\n', _CUT_SHORT % 'incomplete chunked read')
        if self._left == 0:
            await line()
        self._left = int((await line()).partition(b';')[0], 16)
        while self._left == 0 and await line():
            pass
    async def _next(self):
        if self._length == 'chunked' and not self._left:
            await self._next_chunk()
        part = b'' if self._left == 0 else await self._connection.some(self._left or 65536)
        if self._left and not part:
            raise RemoteProtocolError(_CUT_SHORT % ('incomplete chunked read' if self._length == 'chunked' else 'received %d bytes, expected %d' % (self._length - self._left, self._length)))
        self._left, self._is_whole = self._left and self._left - len(part), not part
        return part
    def __iter__(self):
        while part := _run(self._next()):
            yield part
    async def __aiter__(self):
        while part := await self._next():
            yield part
    def close(self):
        self._release(self._is_whole)
    async def aclose(self):
        self.close()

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
        self._free = self._semaphore(limits.max_connections or 1 << 30)
    async def _connect(self, place, timeout):
        for attempt in range(self._retries + 1):
            if attempt > 1:
                await self._sleep(0.125 * 2 ** attempt)
            try:
                return _Connection(self, await self._open(place, timeout), place)
            except OSError as error:
                failure = self._error(ConnectTimeout, ConnectError, error)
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
    async def _send(self, connection, request, target, timeout):
        for name, value in request.headers.raw:
            if re.search(rb'[\r\n\0]|^\s|\s$', value):
                raise LocalProtocolError('Illegal header value %r' % value)
        head = b'%s %s HTTP/1.1\r\n%s\r\n' % (request.method.encode(), target, b''.join([b'%s: %s\r\n' % pair for pair in request.headers.raw]))
        write = lambda data: self._sendall(connection.socket, data, timeout)
        try:
            if 'transfer-encoding' not in request.headers:
                async for part in self._body(request):
                    head += part
                    if len(head) >= 65536:
                        await write(head)
                        head = b''
                return head and await write(head)
            await write(head)
            async for part in self._body(request):
                if part:
                    await write(b'%x\r\n%s\r\n' % (len(part), part))
            await write(b'0\r\n\r\n')
        except socket.timeout as error:
            raise self._error(WriteTimeout, None, error) from None
        except ConnectionError:
            # The server may have answered before it closed; reading tells.
            pass
    async def _receive(self, connection, request):
        status = 100
        while status < 200 and status != 101:
            version, status, phrase, headers = await connection.head()
        stays = version == b'HTTP/1.1' and 'close' not in (headers.get('connection', '') + request.headers.get('connection', '')).lower()
        if request.method == 'HEAD' or status in (204, 304):
            length = 0
        elif 'transfer-encoding' in headers:
            length = 'chunked'
        elif 'content-length' in headers:
            length = int(headers.get_list('content-length')[0])
        else:
            length, stays = None, False
        body = _Body(connection, length, lambda is_whole: self._release(connection, is_whole and stays))
        return Response(status, headers=headers, stream=body, extensions={'http_version': version, 'reason_phrase': phrase})
    async def _exchange(self, request):
        url, timeouts, connection = request.url, request.extensions.get('timeout', {}), None
        if url.scheme not in ('http', 'https') or not url.host:
            raise UnsupportedProtocol("Request URL has an unsupported protocol '%s://'." % url.scheme if url.scheme and url.host else "Request URL is missing an 'http://' or 'https://' protocol.")
        proxy = self._proxy or self._asks_environment and _proxy_of_environment(url)
        if not await self._acquire(timeouts.get('pool')):
            raise PoolTimeout('')
        try:
            place = origin_of(proxy or url)
            connection = self._kept(place) or await self._connect(place, timeouts.get('connect'))
            if 'https' in (url.scheme, place[0]):
                raise NotImplementedError('not simulated: TLS in Python')
            await self._send(connection, request, b'http://' + url.netloc + url.raw_path if proxy else url.raw_path, timeouts.get('write'))
            connection.timeout = timeouts.get('read')
            return await self._receive(connection, request)
        except BaseException:
            self._release(connection, False)
            raise
    def _close(self):
        while self._idle:
            self._idle.pop().socket.close()

class HTTPTransport(_Pool, BaseTransport):
    def _semaphore(self, count):
        return threading.Semaphore(count)
    def _error(self, late, failed, error):
        return (late if isinstance(error, socket.timeout) else failed)(str(error))
    async def _acquire(self, timeout):
        return self._free.acquire(timeout=timeout)
    async def _sleep(self, seconds):
        time.sleep(seconds)
    async def _open(self, place, timeout):
        if not self._uds:
            return socket.create_connection(place[1:], timeout)
        opened = socket.socket(socket.AF_UNIX)
        opened.connect(self._uds)
        return opened
    async def _recv(self, opened, timeout):
        opened.settimeout(timeout)
        return opened.recv(65536)
    async def _sendall(self, opened, data, timeout):
        opened.settimeout(timeout)
        opened.sendall(data)
    async def _body(self, request):
        for part in request.stream:
            yield part
    def handle_request(self, request):
        return _run(self._exchange(request))
    def close(self):
        self._close()

async def _within(seconds, coroutine):
    import asyncio
    try:
        async with asyncio.timeout(seconds):
            return await coroutine
    except asyncio.TimeoutError:
        raise TimeoutError from None

def _loop():
    import asyncio
    return asyncio.get_running_loop()

class AsyncHTTPTransport(_Pool, AsyncBaseTransport):
    def _semaphore(self, count):
        import asyncio
        return asyncio.Semaphore(count)
    def _error(self, late, failed, error):
        # The real async client has no words for most errors.
        if isinstance(error, TimeoutError):
            return late('')
        return failed('' if failed is ReadError else str(error) if self._uds or isinstance(error, socket.gaierror) else 'All connection attempts failed')
    async def _acquire(self, timeout):
        try:
            return await _within(timeout, self._free.acquire())
        except TimeoutError:
            return False
    async def _sleep(self, seconds):
        import asyncio
        await asyncio.sleep(seconds)
    def _open(self, place, timeout):
        import _streams
        return _within(timeout, _streams.connect_unix(self._uds) if self._uds else _streams.connect(*place[1:]))
    def _recv(self, opened, timeout):
        return _within(timeout, _loop().sock_recv(opened, 65536))
    def _sendall(self, opened, data, timeout):
        return _within(timeout, _loop().sock_sendall(opened, data))
    def _body(self, request):
        return request.stream
    async def handle_async_request(self, request):
        return await self._exchange(request)
    async def aclose(self):
        self._close()
