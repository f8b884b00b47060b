class HTTPError(Exception):
    pass
class HTTPWarning(Warning):
    pass
class InsecureRequestWarning(HTTPWarning):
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
