# The retry policy of `HTTPAdapter`, and the causes of its errors. Each failure returns a policy with lower counts.
import time
from collections import namedtuple

class HTTPError(Exception):
    pass
class ProtocolError(HTTPError):
    pass
class ResponseError(HTTPError):
    pass
class InvalidHeader(HTTPError):
    pass
class TimeoutError(HTTPError):
    pass
class ConnectTimeoutError(TimeoutError):
    pass
class NewConnectionError(ConnectTimeoutError):
    def __init__(self, conn, message):
        super().__init__('%s: %s' % (conn, message))
class NameResolutionError(NewConnectionError):
    def __init__(self, host, conn, reason):
        super().__init__(conn, 'Failed to resolve %r (%s)' % (host, reason))
class RequestError(HTTPError):
    def __init__(self, pool, url, message):
        super().__init__('%s: %s' % (pool, message))
        self.pool, self.url = pool, url
class ReadTimeoutError(TimeoutError, RequestError):
    pass
class MaxRetryError(RequestError):
    def __init__(self, pool, url, reason=None):
        super().__init__(pool, url, 'Max retries exceeded with url: %s (Caused by %r)' % (url, reason))
        self.reason = reason

RequestHistory = namedtuple('RequestHistory', 'method url error status redirect_location')
_COUNTS = ('total', 'connect', 'read', 'redirect', 'status', 'other')
_SETTINGS = _COUNTS + ('allowed_methods', 'status_forcelist', 'backoff_factor', 'backoff_max', 'raise_on_redirect', 'raise_on_status', 'history', 'respect_retry_after_header', 'remove_headers_on_redirect', 'backoff_jitter')

class Retry:
    DEFAULT_ALLOWED_METHODS = frozenset(['HEAD', 'GET', 'PUT', 'DELETE', 'OPTIONS', 'TRACE'])
    RETRY_AFTER_STATUS_CODES = frozenset([413, 429, 503])
    DEFAULT_BACKOFF_MAX = 120
    # requests follows redirects itself, so the settings for them do nothing there either.
    def __init__(self, total=10, connect=None, read=None, redirect=None, status=None, other=None, allowed_methods=DEFAULT_ALLOWED_METHODS, status_forcelist=None, backoff_factor=0, backoff_max=DEFAULT_BACKOFF_MAX, raise_on_redirect=True, raise_on_status=True, history=None, respect_retry_after_header=True, remove_headers_on_redirect=('cookie', 'authorization'), backoff_jitter=0.0):
        self.total, self.connect, self.read, self.redirect, self.status, self.other = total, connect, read, redirect, status, other
        self.allowed_methods, self.status_forcelist, self.history = allowed_methods, status_forcelist or set(), history or ()
        self.backoff_factor, self.backoff_max, self.backoff_jitter = backoff_factor, backoff_max, backoff_jitter
        self.raise_on_redirect, self.remove_headers_on_redirect = raise_on_redirect, remove_headers_on_redirect
        self.raise_on_status, self.respect_retry_after_header = raise_on_status, respect_retry_after_header
    def __repr__(self):
        return '%s(%s)' % (type(self).__name__, ', '.join(['%s=%s' % (name, getattr(self, name)) for name in _COUNTS[:-1]]))
    @classmethod
    def from_int(cls, retries):
        return retries if isinstance(retries, Retry) else cls(3 if retries is None else retries)
    def new(self, **changes):
        return type(self)(**dict({name: getattr(self, name) for name in _SETTINGS}, **changes))
    def _allows(self, method):
        return not self.allowed_methods or method.upper() in self.allowed_methods
    def is_retry(self, method, status_code, has_retry_after=False):
        is_invited = self.total and self.respect_retry_after_header and has_retry_after and status_code in self.RETRY_AFTER_STATUS_CODES
        return self._allows(method) and bool(status_code in self.status_forcelist or is_invited)
    def is_exhausted(self):
        return any([(getattr(self, name) or 0) < 0 for name in _COUNTS])
    def increment(self, method=None, url=None, response=None, error=None, _pool=None, _stacktrace=None):
        kind = 'status' if error is None else 'connect' if isinstance(error, ConnectTimeoutError) else 'read' if isinstance(error, (ReadTimeoutError, ProtocolError)) else 'other'
        # After a read error, the server may have acted on the request.
        if error is not None and (self.total is False or getattr(self, kind) is False or kind == 'read' and not self._allows(method)):
            raise error
        status = response and response.status
        counts = {name: getattr(self, name) - 1 for name in ('total', kind) if getattr(self, name) is not None}
        following = self.new(history=self.history + (RequestHistory(method, url, error, status, None),), **counts)
        if following.is_exhausted():
            reason = error or ResponseError('too many %s error responses' % status)
            raise MaxRetryError(_pool, url, reason) from reason
        return following
    def get_backoff_time(self):
        if len(self.history) <= 1:
            return 0
        seconds = self.backoff_factor * 2 ** (len(self.history) - 1)
        if self.backoff_jitter:
            import random
            seconds += random.random() * self.backoff_jitter
        return float(max(0, min(self.backoff_max, seconds)))
    def get_retry_after(self, response):
        given = response.headers.get('Retry-After')
        if given is None or given.strip().isdigit():
            return given and int(given)
        from email.utils import parsedate_to_datetime
        try:
            return max(0, parsedate_to_datetime(given).timestamp() - time.time())
        except (TypeError, ValueError):
            raise InvalidHeader('Invalid Retry-After header: ' + given) from None
    def sleep(self, response=None):
        seconds = self.respect_retry_after_header and response and self.get_retry_after(response) or self.get_backoff_time()
        if seconds > 0:
            time.sleep(seconds)
