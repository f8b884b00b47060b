# Our own flask.testing, for the parts of its interface that courses use.
#@ -
import io
from contextlib import contextmanager
from urllib.parse import unquote, urlencode, urljoin, urlsplit
from . import json as _json
from .app import RequestContext
from .wrappers import Request, Response

class _Raw:
    peer = '127.0.0.1'

def _multipart(fields):
    body = b''
    for name, value in fields.items():
        head = 'Content-Disposition: form-data; name="%s"' % name
        if isinstance(value, tuple):
            head, value = head + '; filename="%s"' % value[1], value[0].read()
        body += b'--WerkzeugFormPart\r\n' + head.encode() + b'\r\n\r\n' + (value if isinstance(value, bytes) else str(value).encode()) + b'\r\n'
    return body + b'--WerkzeugFormPart--\r\n', 'multipart/form-data; boundary=WerkzeugFormPart'

def raw_request(path='/', method='GET', data=b'', json=None, headers=None, query_string=None, content_type=None):
    raw, url = _Raw(), urlsplit(path)
    query = urlencode(query_string, doseq=True) if isinstance(query_string, dict) else query_string or url.query
    raw.method, raw.path, raw.target = method.upper(), unquote(url.path), url.path + ('?' + query if query else '')
    raw.headers = {'Host': url.netloc or 'localhost', **dict(headers or {})}
    if json is not None:
        data, content_type = _json.dumps(json), content_type or 'application/json'
    elif isinstance(data, dict):
        has_files = content_type == 'multipart/form-data' or any([isinstance(each, tuple) for each in data.values()])
        data, content_type = _multipart(data) if has_files else (urlencode(data, doseq=True), 'application/x-www-form-urlencoded')
    if content_type:
        raw.headers['Content-Type'] = content_type
    body = data.encode() if isinstance(data, str) else data or b''
    raw.stream, raw.length = io.BytesIO(body), len(body)
    return raw

class WrapperTestResponse(Response):
    _is_read = False
    @property
    def data(self):
        self._is_read = True
        return self.__dict__['data']
    def __repr__(self):
        return '<WrapperTestResponse %s [%s]>' % ('%d bytes' % len(self.data) if self._is_read else 'streamed', self.status)

def _asking(method):
    return lambda self, *args, **kw: self.open(*args, method=method, **kw)

class FlaskClient:
    get, post, put, patch, delete, head, options = [_asking(each) for each in ('GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS')]
    def __init__(self, app):
        self.application, self._cookies = app, {}
        self._is_preserving, self._preserved = False, None
    def __repr__(self):
        return '<FlaskClient %r>' % self.application
    def __enter__(self):
        self._is_preserving = True
        return self
    def __exit__(self, *error):
        self._is_preserving = False
        self._preserve(None)
    def _preserve(self, context):
        """Keeps `request`, `session` and `g` readable inside `with client:`. Teardown functions have already run."""
        if self._preserved:
            self._preserved.set_aside()
        self._preserved = context if self._is_preserving else None
        if self._preserved:
            context.push()
    def _headers(self, given=None):
        cookies = '; '.join(['%s=%s' % pair for pair in self._cookies.items()])
        return {**({'Cookie': cookies} if cookies else {}), **dict(given or {})}
    def _keep_cookies(self, response):
        for text in response.headers.getlist('Set-Cookie'):
            name, _, value = text.partition(';')[0].partition('=')
            self._cookies[name] = value
            if 'Max-Age=0' in text:
                del self._cookies[name]
    def open(self, path='/', method='GET', follow_redirects=False, headers=None, **kw):
        import copy
        history = []
        while True:
            self._preserve(None)
            context = RequestContext(self.application, Request(raw_request(path, method, headers=self._headers(headers), **kw)))
            response = self.application.wsgi_app(context)
            response.get_data()
            response = copy.copy(response)
            self._preserve(context)
            response.__class__, response.request, response.history = WrapperTestResponse, context.request, tuple(history)
            self._keep_cookies(response)
            if not follow_redirects or response.status_code not in (301, 302, 303, 307, 308):
                return response
            if len(history) > 20:
                raise RuntimeError('Loop detected: A %d redirect to %s was already made.' % (response.status_code, response.location))
            history.append(response)
            path = urljoin(path, response.location)
            if response.status_code < 307:
                method, kw = 'GET', {}
    @contextmanager
    def session_transaction(self):
        with self.application.test_request_context(headers=self._headers()) as context:
            yield context.session
            response = Response()
            context.session.save(self.application, response)
            self._keep_cookies(response)
