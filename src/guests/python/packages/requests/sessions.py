import json as _json
import os
import time
from datetime import timedelta
from urllib.parse import urlencode, urljoin, urlparse
from .adapters import HTTPAdapter
from .auth import HTTPBasicAuth
from .exceptions import InvalidSchema, MissingSchema, TooManyRedirects
from .models import PreparedRequest, Request
from .structures import CaseInsensitiveDict

def default_headers():
    from . import __version__
    return CaseInsensitiveDict({'User-Agent': 'python-requests/' + __version__, 'Accept-Encoding': 'gzip, deflate', 'Accept': '*/*', 'Connection': 'keep-alive'})

def _parts(data):
    pairs = data.items() if hasattr(data, 'items') else data
    found = []
    for name, value in pairs:
        if value is not None:
            found.extend([(name, each) for each in (value if isinstance(value, (list, tuple)) else [value])])
    return found

def _length(body):
    """None for a generator or a pipe."""
    if hasattr(body, '__len__'):
        return len(body)
    if getattr(body, 'seekable', bool)():
        start = body.tell()
        return body.seek(0, 2) - body.seek(start)

def _form(data, files):
    mark = os.urandom(16).hex()
    body = b''
    for name, value in _parts(data or {}):
        body += ('--%s\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n' % (mark, name, value)).encode()
    for name, file in _parts([(name, [file]) for name, file in (files.items() if hasattr(files, 'items') else files)]):
        given = file if isinstance(file, tuple) else (os.path.basename(getattr(file, 'name', name)), file)
        content = given[1].read() if hasattr(given[1], 'read') else given[1]
        kind = '\r\nContent-Type: ' + given[2] if len(given) > 2 else ''
        head = '--%s\r\nContent-Disposition: form-data; name="%s"; filename="%s"%s\r\n\r\n' % (mark, name, given[0], kind)
        body += head.encode() + (content.encode() if isinstance(content, str) else content) + b'\r\n'
    return body + ('--%s--\r\n' % mark).encode(), 'multipart/form-data; boundary=' + mark

class Session:
    def __init__(self):
        self.headers, self.auth, self.params, self.verify, self.cookies = default_headers(), None, {}, True, {}
        self.max_redirects, self.hooks, self.proxies, self.trust_env = 30, {}, {}, True
        self.stream, self.adapters = False, {'https://': HTTPAdapter(), 'http://': HTTPAdapter()}
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()
    def close(self):
        for adapter in self.adapters.values():
            adapter.close()
    def mount(self, prefix, adapter):
        self.adapters[prefix] = adapter
    def get_adapter(self, url):
        prefixes = [prefix for prefix in self.adapters if url.lower().startswith(prefix.lower())]
        if not prefixes:
            raise InvalidSchema('No connection adapters were found for %r' % url)
        return self.adapters[max(prefixes, key=len)]
    def prepare_request(self, request):
        made = PreparedRequest()
        made.method = request.method.upper()
        made.headers = self.headers.copy()
        made.headers.update({name: value for name, value in (request.headers or {}).items() if value is not None})
        url = str(request.url).strip()
        if '://' not in url:
            raise MissingSchema("Invalid URL %r: No scheme supplied. Perhaps you meant https://%s?" % (url, url))
        params = _parts(self.params) + (_parts(request.params) if not isinstance(request.params, (str, bytes, type(None))) else [])
        query = urlencode(params) if params else request.params or ''
        if query:
            url += ('&' if urlparse(url).query else '?') + query
        if not urlparse(url).path:
            parts = urlparse(url)
            url = '%s://%s/%s' % (parts.scheme, parts.netloc, '?' + parts.query if parts.query else '')
        made.url, made.body = url, None
        kind = None
        if request.files:
            made.body, kind = _form(request.data, request.files)
        elif request.data:
            data = request.data
            if isinstance(data, (dict, list, tuple)):
                made.body, kind = urlencode(_parts(data)).encode(), 'application/x-www-form-urlencoded'
            else:
                made.body = data.encode() if isinstance(data, str) else data
        elif request.json is not None:
            made.body, kind = _json.dumps(request.json, allow_nan=False).encode(), 'application/json'
        if kind and 'Content-Type' not in made.headers:
            made.headers['Content-Type'] = kind
        if made.body is not None or made.method in ('POST', 'PUT', 'PATCH'):
            length = _length(made.body or b'')
            made.headers.update({'Transfer-Encoding': 'chunked'} if length is None else {'Content-Length': str(length)})
        cookies = dict(self.cookies, **(request.cookies or {}))
        if cookies:
            made.headers['Cookie'] = '; '.join(['%s=%s' % pair for pair in cookies.items()])
        parts = urlparse(url)
        auth = request.auth or self.auth or ((parts.username, parts.password or '') if parts.username else None)
        if auth:
            made = (HTTPBasicAuth(*auth) if isinstance(auth, tuple) else auth)(made)
        return made
    def send(self, request, timeout=None, allow_redirects=True, stream=None, **kwargs):
        begun, history, stream = time.time(), [], self.stream if stream is None else stream
        start = request.body.tell() if getattr(request.body, 'seekable', bool)() else None
        while True:
            response = self.get_adapter(request.url).send(request, timeout=timeout)
            response.elapsed = timedelta(seconds=time.time() - begun)
            self.cookies.update(response.cookies)
            follows = allow_redirects and response.is_redirect
            if follows or not stream:
                response.content
            if not follows:
                response.history = history
                return response
            history.append(response)
            if len(history) > self.max_redirects:
                raise TooManyRedirects('Exceeded %s redirects.' % self.max_redirects, response=response)
            following = PreparedRequest()
            following.url, following.headers = urljoin(request.url, response.headers['location']), request.headers.copy()
            keeps = response.status_code in (307, 308) or request.method == 'HEAD' or response.status_code == 301 and request.method != 'POST'
            following.method, following.body = (request.method, request.body) if keeps else ('GET', None)
            if keeps and start is not None and request.body:
                request.body.seek(start)
            if not keeps:
                for name in ('Content-Length', 'Content-Type', 'Transfer-Encoding'):
                    following.headers.pop(name, None)
            if self.cookies:
                following.headers['Cookie'] = '; '.join(['%s=%s' % pair for pair in self.cookies.items()])
            request = following
    def request(self, method, url, params=None, data=None, headers=None, cookies=None, files=None, auth=None, timeout=None, allow_redirects=True, proxies=None, hooks=None, stream=None, verify=None, cert=None, json=None):
        request = Request(method, url, headers, files, data, params, auth, cookies, hooks, json)
        return self.send(self.prepare_request(request), timeout=timeout, allow_redirects=allow_redirects, stream=stream)
    def get(self, url, **kwargs):
        return self.request('GET', url, **kwargs)
    def options(self, url, **kwargs):
        return self.request('OPTIONS', url, **kwargs)
    def head(self, url, **kwargs):
        kwargs.setdefault('allow_redirects', False)
        return self.request('HEAD', url, **kwargs)
    def post(self, url, data=None, json=None, **kwargs):
        return self.request('POST', url, data=data, json=json, **kwargs)
    def put(self, url, data=None, **kwargs):
        return self.request('PUT', url, data=data, **kwargs)
    def patch(self, url, data=None, **kwargs):
        return self.request('PATCH', url, data=data, **kwargs)
    def delete(self, url, **kwargs):
        return self.request('DELETE', url, **kwargs)
session = Session
