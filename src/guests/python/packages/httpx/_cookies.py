# Cookies as a mapping over the standard library's jar.
#@ -
from collections.abc import MutableMapping
from http.cookiejar import Cookie, CookieJar
from types import SimpleNamespace
from ._exceptions import CookieConflict

class _ForJar:
    """A request, as the jar wants to see one."""
    unverifiable = False
    def __init__(self, request):
        self._headers, self.full_url = request.headers, str(request.url)
        self.type, self.host, self.origin_req_host = request.url.scheme, request.url.netloc.decode(), request.url.host
    def get_full_url(self):
        return self.full_url
    def has_header(self, name):
        return name in self._headers
    def get_header(self, name, default=None):
        return self._headers.get(name, default)
    def add_unredirected_header(self, name, value):
        self._headers[name] = value

class Cookies(MutableMapping):
    def __init__(self, cookies=None):
        self.jar = cookies if isinstance(cookies, CookieJar) else CookieJar()
        if isinstance(cookies, Cookies):
            self.update(cookies)
        elif isinstance(cookies, (dict, list)):
            for name, value in dict(cookies).items():
                self.set(name, value)
    def extract_cookies(self, response):
        if 'set-cookie' in response.headers:
            info = SimpleNamespace(get_all=lambda name, default=None: response.headers.get_list(name) or default)
            self.jar.extract_cookies(SimpleNamespace(info=lambda: info), _ForJar(response.request))
    def set_cookie_header(self, request):
        if self:
            self.jar.add_cookie_header(_ForJar(request))
    def _found(self, name, domain, path):
        return [each for each in self.jar if name in (None, each.name) and domain in (None, each.domain) and path in (None, each.path)]
    def set(self, name, value, domain='', path='/'):
        self.jar.set_cookie(Cookie(0, name, value, None, False, domain, bool(domain), domain.startswith('.'), path, bool(path), False, None, True, None, None, {}))
    def get(self, name, default=None, domain=None, path=None):
        found = self._found(name, domain, path)
        if len(found) > 1:
            raise CookieConflict('Multiple cookies exist with name=' + name)
        return found[0].value if found else default
    def delete(self, name, domain=None, path=None):
        for each in self._found(name, domain, path):
            self.jar.clear(each.domain, each.path, each.name)
    def clear(self, domain=None, path=None):
        self.delete(None, domain, path)
    def update(self, cookies=None):
        for each in (cookies if isinstance(cookies, Cookies) else Cookies(cookies)).jar:
            self.jar.set_cookie(each)
    def __getitem__(self, name):
        if self.get(name) is None:
            raise KeyError(name)
        return self.get(name)
    __setitem__, __delitem__ = set, delete
    def __iter__(self):
        return iter([each.name for each in self.jar])
    def __len__(self):
        return len(self.jar)
    def __repr__(self):
        return '<Cookies[%s]>' % ', '.join(['<Cookie %s=%s for %s />' % (each.name, each.value, each.domain) for each in self.jar])
