# Ways to log in. A flow yields requests and is sent their responses.
#@ -
import base64

class Auth:
    requires_request_body = requires_response_body = False
    def auth_flow(self, request):
        yield request
    def sync_auth_flow(self, request):
        return self.auth_flow(request)

class FunctionAuth(Auth):
    def __init__(self, function):
        self._function = function
    def auth_flow(self, request):
        yield self._function(request)

class BasicAuth(Auth):
    def __init__(self, username, password):
        self._header = 'Basic ' + base64.b64encode(b':'.join([each.encode() if isinstance(each, str) else each for each in (username, password)])).decode()
    def auth_flow(self, request):
        request.headers['Authorization'] = self._header
        yield request

class DigestAuth(Auth):
    def __init__(self, *args, **kwargs):
        raise NotImplementedError('not simulated: httpx.' + type(self).__name__)
class NetRCAuth(DigestAuth):
    pass

def auth_of(given):
    if given is None or isinstance(given, Auth):
        return given
    if not isinstance(given, tuple) and not callable(given):
        raise TypeError('Invalid "auth" argument: %r' % (given,))
    return BasicAuth(*given) if isinstance(given, tuple) else FunctionAuth(given)
