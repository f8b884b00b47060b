# Our own http.cookiejar, with the interface of CPython's: cookies by domain and path, without policies.
#@ -
import time
from urllib.parse import urlsplit
class Cookie:
    def __init__(self, version, name, value, port, port_specified, domain, domain_specified, domain_initial_dot, path, path_specified, secure, expires, discard, comment, comment_url, rest, rfc2109=False):
        self.version, self.name, self.value, self.port, self.domain, self.path = version, name, value, port, domain, path
        self.domain_specified, self.secure, self.expires, self.discard = domain_specified, secure, expires, discard
    def is_expired(self, now=None):
        return self.expires is not None and self.expires <= (time.time() if now is None else now)
    def __str__(self):
        return '<Cookie %s=%s for %s%s>' % (self.name, self.value, self.domain, self.path)

def _host(request):
    host = urlsplit(request.full_url).hostname or ''
    return host if '.' in host else host + '.local'
def _parsed(text, request):
    from email.utils import parsedate_to_datetime
    (name, _, value), *more = [part.strip().partition('=') for part in text.split(';')]
    about = {key.lower(): own for key, _, own in more}
    expires = None
    try:
        if 'max-age' in about:
            expires = int(time.time()) + int(about['max-age'])
        elif 'expires' in about:
            expires = int(parsedate_to_datetime(about['expires']).timestamp())
    except (TypeError, ValueError):
        pass
    domain = '.' + about['domain'].lstrip('.') if 'domain' in about else _host(request)
    path = about.get('path') or urlsplit(request.full_url).path.rpartition('/')[0] or '/'
    return Cookie(0, name, value, None, False, domain, 'domain' in about, False, path, 'path' in about, 'secure' in about, expires, expires is None, None, None, {})

class CookieJar:
    def __init__(self, policy=None):
        self._cookies = {}
    def __iter__(self):
        return iter(list(self._cookies.values()))
    def __len__(self):
        return len(self._cookies)
    def set_cookie(self, cookie):
        self._cookies[cookie.domain, cookie.path, cookie.name] = cookie
        if cookie.is_expired():
            self.clear(cookie.domain, cookie.path, cookie.name)
    def clear(self, domain=None, path=None, name=None):
        for key in list(self._cookies):
            if all([wanted is None or wanted == own for wanted, own in zip((domain, path, name), key)]):
                del self._cookies[key]
    def extract_cookies(self, response, request):
        for text in response.info().get_all('Set-Cookie') or ():
            self.set_cookie(_parsed(text, request))
    def add_cookie_header(self, request):
        url, host = urlsplit(request.full_url), '.' + _host(request)
        found = [each for each in self if (not each.domain or host.endswith('.' + each.domain.lstrip('.'))) and (url.path or '/').startswith(each.path)
            and not each.is_expired() and (not each.secure or url.scheme == 'https')]
        if found and not request.has_header('Cookie'):
            request.add_unredirected_header('Cookie', '; '.join(['%s=%s' % (each.name, each.value) for each in found]))
