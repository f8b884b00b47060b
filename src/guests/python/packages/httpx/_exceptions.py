# What can go wrong with a request.
#@ -
class HTTPError(Exception):
    def __init__(self, message, *, request=None):
        super().__init__(message)
        self._request = request
    @property
    def request(self):
        if self._request is None:
            raise RuntimeError('The .request property has not been set.')
        return self._request
    @request.setter
    def request(self, request):
        self._request = request

class HTTPStatusError(HTTPError):
    def __init__(self, message, *, request, response):
        super().__init__(message, request=request)
        self.response = response

def _kinds(base, names):
    return [type(name, (base,), {}) for name in names.split()]
RequestError, = _kinds(HTTPError, 'RequestError')
TransportError, DecodingError, TooManyRedirects = _kinds(RequestError, 'TransportError DecodingError TooManyRedirects')
TimeoutException, NetworkError, ProtocolError, ProxyError, UnsupportedProtocol = _kinds(TransportError, 'TimeoutException NetworkError ProtocolError ProxyError UnsupportedProtocol')
ConnectTimeout, ReadTimeout, WriteTimeout, PoolTimeout = _kinds(TimeoutException, 'ConnectTimeout ReadTimeout WriteTimeout PoolTimeout')
ConnectError, ReadError, WriteError, CloseError = _kinds(NetworkError, 'ConnectError ReadError WriteError CloseError')
LocalProtocolError, RemoteProtocolError = _kinds(ProtocolError, 'LocalProtocolError RemoteProtocolError')
InvalidURL, CookieConflict = _kinds(Exception, 'InvalidURL CookieConflict')
StreamError, = _kinds(RuntimeError, 'StreamError')
StreamConsumed, StreamClosed, ResponseNotRead, RequestNotRead = _kinds(StreamError, 'StreamConsumed StreamClosed ResponseNotRead RequestNotRead')
