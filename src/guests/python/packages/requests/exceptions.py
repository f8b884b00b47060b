class RequestException(IOError):
    def __init__(self, *args, **kwargs):
        self.response, self.request = kwargs.pop('response', None), kwargs.pop('request', None)
        IOError.__init__(self, *args)
class HTTPError(RequestException):
    pass
class ConnectionError(RequestException):
    pass
class SSLError(ConnectionError):
    pass
class ProxyError(ConnectionError):
    pass
class Timeout(RequestException):
    pass
class ConnectTimeout(ConnectionError, Timeout):
    pass
class ReadTimeout(Timeout):
    pass
class TooManyRedirects(RequestException):
    pass
class URLRequired(RequestException):
    pass
class MissingSchema(RequestException, ValueError):
    pass
class InvalidSchema(RequestException, ValueError):
    pass
class InvalidURL(RequestException, ValueError):
    pass
class ChunkedEncodingError(RequestException):
    pass
class ContentDecodingError(RequestException):
    pass
class RetryError(RequestException):
    pass
class JSONDecodeError(RequestException, ValueError):
    pass
