# The transport of requests. It keeps connections and retries as urllib3 does.
import http.client
import select
import socket
from urllib.parse import urlparse
from ._retry import ConnectTimeoutError, MaxRetryError, NameResolutionError, NewConnectionError, ProtocolError, ReadTimeoutError, ResponseError, Retry
from .exceptions import ChunkedEncodingError, ConnectionError, ConnectTimeout, InvalidURL, ReadTimeout, RetryError
from .models import Response

def _timeouts(timeout):
    if isinstance(timeout, tuple) and len(timeout) != 2:
        raise ValueError('Invalid timeout %s. Pass a (connect, read) timeout tuple, or a single float to set both timeouts to the same value.' % (timeout,))
    both = timeout if isinstance(timeout, tuple) else (timeout, timeout)
    for name, value in zip(('connect', 'read'), both):
        if not isinstance(value, (int, float, type(None))):
            raise ValueError('Timeout value %s was %s, but it must be an int, float or None.' % (name, value))
        if value is not None and value <= 0:
            raise ValueError('Attempted to set %s timeout to %s, but the timeout cannot be set to a value less than or equal to 0.' % (name, value))
    return both

def _encoding(content_type):
    if 'charset=' in content_type:
        return content_type.partition('charset=')[2].partition(';')[0].strip('\'" ')
    return 'ISO-8859-1' if content_type.startswith('text') else 'utf-8' if 'application/json' in content_type else None

class _Pool:
    """The idle connections to one server."""
    def __init__(self, scheme, host, port, size):
        self._kind = http.client.HTTPSConnection if scheme == 'https' else http.client.HTTPConnection
        self.host, self.port, self.size, self._idle = host, port or self._kind.default_port, size, []
    def __str__(self):
        return '%sPool(host=%r, port=%d)' % (self._kind.__name__, self.host, self.port)
    def take(self):
        try:
            connection = self._idle.pop()
        except IndexError:
            return self._kind(self.host, self.port)
        http.client._unused.pop(connection, None)
        # An idle socket that can be read has been closed by the server.
        if connection.sock and select.select([connection.sock], [], [], 0)[0]:
            connection.close()
        return connection
    def put(self, connection):
        if connection.sock is None or len(self._idle) >= self.size:
            return connection.close()
        http.client._set_aside(connection)
        self._idle.append(connection)
    def close(self):
        self.size = 0
        while self._idle:
            self.take().close()

class _Body:
    """The body of a response. Its connection goes back to the pool at the end."""
    def __init__(self, pool, connection, answer):
        self._pool, self._connection, self._answer, self._count = pool, connection, answer, 0
        if answer.isclosed():
            self._end()
    def _end(self):
        connection, self._connection = self._connection, None
        if connection:
            self._pool.put(connection)
    def read(self, amt=None):
        return self._read(self._answer.read, amt)
    def drain(self):
        try:
            self.read()
        except OSError:
            pass
    def next_part(self, size):
        # Each chunk is passed on as it arrives.
        return self._read(self._answer.read1, size or -1) if self._answer.chunked else self.read(size)
    def _read(self, read, size):
        try:
            data = read(size)
            self._count += len(data)
            if not data and size and self._answer.length and not self._answer.closed:
                raise http.client.IncompleteRead(bytes(self._count), self._answer.length)
        except BaseException as error:
            self.close()
            if isinstance(error, TimeoutError):
                raise ConnectionError('%s: Read timed out.' % self._pool) from None
            if isinstance(error, (http.client.HTTPException, OSError)):
                raise ChunkedEncodingError(repr(('Connection broken: %r' % error, error))) from None
            raise
        if self._answer.isclosed() and not self._answer.length:
            self._end()
        return data
    def close(self):
        self._answer.close()
        if self._connection:
            self._connection.close()
        self._connection = None

class _Name(str):
    """Stands for urllib3's connection object in a message."""
    def __repr__(self):
        return str(self)

class BaseAdapter:
    def send(self, request, **kwargs):
        raise NotImplementedError
    def close(self):
        pass

class HTTPAdapter(BaseAdapter):
    def __init__(self, pool_connections=10, pool_maxsize=10, max_retries=0, pool_block=False):
        self.max_retries = Retry(0, read=False) if max_retries == 0 else Retry.from_int(max_retries)
        self._pool_count, self._pool_size, self._pools = pool_connections, pool_maxsize, {}
    def close(self):
        while self._pools:
            self._pools.popitem()[1].close()
    def _pool_for(self, parts):
        key = parts.scheme, parts.hostname, parts.port
        pool = self._pools[key] = self._pools.pop(key, None) or _Pool(*key, self._pool_size)
        for oldest in list(self._pools)[:-self._pool_count]:
            self._pools.pop(oldest, pool).close()
        return pool
    def send(self, request, stream=False, timeout=None, verify=True, cert=None, proxies=None):
        parts, timeouts = urlparse(request.url), _timeouts(timeout)
        if not parts.hostname:
            raise InvalidURL('Invalid URL %r: No host supplied' % request.url)
        pool, path = self._pool_for(parts), (parts.path or '/') + ('?' + parts.query if parts.query else '')
        try:
            return self._retry(request, pool, path, timeouts)
        except MaxRetryError as error:
            kind = {ConnectTimeoutError: ConnectTimeout, ResponseError: RetryError}.get(type(error.reason), ConnectionError)
            failure = kind(error, request=request)
        except ReadTimeoutError as error:
            failure = ReadTimeout(error, request=request)
        except ProtocolError as error:
            failure = ConnectionError(error, request=request)
        raise failure
    def _retry(self, request, pool, path, timeouts):
        retries = Retry.from_int(self.max_retries)
        start = request.body.tell() if getattr(request.body, 'seekable', bool)() else None
        while True:
            if start is not None:
                request.body.seek(start)
            connection = pool.take()
            try:
                answer = self._attempt(request, pool, connection, path, *timeouts)
            except BaseException as error:
                connection.close()
                if not isinstance(error, (ConnectTimeoutError, ReadTimeoutError, ProtocolError)):
                    raise
                retries = retries.increment(request.method, path, error=error, _pool=pool)
                retries.sleep()
                continue
            response = self._response(request, pool, connection, answer)
            if not retries.is_retry(request.method, answer.status, 'Retry-After' in response.headers):
                return response
            try:
                retries = retries.increment(request.method, path, response=answer, _pool=pool)
            except MaxRetryError:
                if not retries.raise_on_status:
                    return response
                response.raw.drain()
                raise
            response.raw.drain()
            retries.sleep(answer)
    def _connect(self, connection):
        own = _Name('<urllib3.connection.%s object at 0x%x>' % (type(connection).__name__, 0x7f0000000000 + id(connection) % 0xffffffff))
        try:
            connection.connect()
        except socket.gaierror as error:
            raise NameResolutionError(connection.host, own, error)
        except TimeoutError:
            raise ConnectTimeoutError(own, 'Connection to %s timed out. (connect timeout=%s)' % (connection.host, connection.timeout))
        except OSError as error:
            raise NewConnectionError(own, 'Failed to establish a new connection: %s' % error)
    def _attempt(self, request, pool, connection, path, connect_timeout, read_timeout):
        connection.timeout, is_sent = connect_timeout, False
        if connection.sock is None:
            self._connect(connection)
        try:
            connection.sock.settimeout(connect_timeout)
            try:
                connection.request(request.method, path, request.body, dict(request.headers), encode_chunked='Transfer-Encoding' in request.headers)
            except BrokenPipeError:
                pass  # The server may have answered before it closed.
            is_sent = True
            connection.sock.settimeout(read_timeout)
            return connection.getresponse()
        except (http.client.HTTPException, OSError) as error:
            if is_sent and isinstance(error, TimeoutError):
                raise ReadTimeoutError(pool, path, 'Read timed out. (read timeout=%s)' % read_timeout)
            raise ProtocolError('Connection aborted.', error)
    def _response(self, request, pool, connection, answer):
        response = Response()
        response.status_code, response.reason, response.url, response.request = answer.status, answer.reason, request.url, request
        for name, value in answer.getheaders():
            if name.lower() == 'set-cookie':
                key, _, rest = value.partition(';')[0].partition('=')
                response.cookies[key.strip()] = rest.strip()
            response.headers[name] = value
        response.encoding = _encoding(response.headers.get('Content-Type', ''))
        response.raw = _Body(pool, connection, answer)
        return response
