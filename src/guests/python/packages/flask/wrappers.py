# Our own flask.wrappers, for the parts of its interface that courses use.
import _http_body
import json
import time
from urllib.parse import unquote_plus, parse_qsl

class MultiDict(dict):
    def get(self, key, default=None, type=None):
        if key not in self:
            return default
        value = dict.get(self, key)
        if type is not None:
            try:
                value = type(value)
            except ValueError:
                return default
        return value
    def __getitem__(self, key):
        if key in self:
            return dict.get(self, key)
        from .exceptions import BadRequestKeyError
        raise BadRequestKeyError(key)
    def __repr__(self):
        return 'ImmutableMultiDict(%r)' % (self.all,)
    def getlist(self, key):
        return [v for k, v in self.all if k == key]
    def to_dict(self, flat=True):
        return dict(self.items())
    @classmethod
    def of(cls, pairs):
        made = cls()
        made.all = pairs
        for key, value in pairs:
            made.setdefault(key, value)
        return made

def http_date(seconds):
    return time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime(seconds))

class Headers(dict):
    def add(self, name, value):
        # A name that comes again is kept with a blank behind it.
        while name in dict.keys(self):
            name += ' '
        self[name] = value
    def get(self, key, default=None):
        for name, value in self.items():
            if name.lower() == key.lower():
                return value
        return default
    def __getitem__(self, key):
        value = self.get(key)
        if value is None:
            raise KeyError(key)
        return value
    def __contains__(self, key):
        return self.get(key) is not None
    def getlist(self, key):
        return [value for name, value in self.items() if name.strip().lower() == key.lower()]

class Authorization(dict):
    def __getattr__(self, name):
        return self.get(name)

class Request:
    method = 'GET'
    path = '/'
    endpoint = None
    url_rule = routing_exception = max_content_length = None
    view_args = {}
    def __init__(self, raw):
        self.method = raw.method
        self.raw_uri = raw.target
        path, _, query = raw.target.partition('?')
        self.path = raw.path
        self.query_string = query.encode()
        self.full_path = self.path + '?' + query
        self.headers = Headers(raw.headers)
        self._stream = raw.stream
        self.remote_addr = raw.peer
        self.host = self.headers.get('Host', '')
        self.scheme = 'http'
        self.host_url = 'http://' + self.host + '/'
        self.url_root = self.host_url
        self.base_url = 'http://' + self.host + path
        self.url = self.base_url + ('?' + query if query else '')
        self.args = MultiDict.of(parse_qsl(query, keep_blank_values=True))
        kind = self.headers.get('Content-Type', '')
        self.content_type = kind
        self.mimetype = kind.split(';')[0].strip().lower()
        self.content_length = raw.length or (int(self.headers['Content-Length']) if 'Content-Length' in self.headers else None)
        self.is_json = self.mimetype == 'application/json'
        self.user_agent = self.headers.get('User-Agent', '')
        self.environ = {'REMOTE_ADDR': raw.peer, 'REQUEST_METHOD': raw.method, 'PATH_INFO': path}
        self.cookies = {}
        for part in self.headers.get('Cookie', '').split(';'):
            if '=' in part:
                name, _, value = part.strip().partition('=')
                self.cookies[name] = value
        self.endpoint = None
        self.view_args = {}
    def __getattr__(self, name):
        if name not in ('stream', 'data', 'form', 'files', 'values') or '_stream' not in self.__dict__:
            raise AttributeError("'Request' object has no attribute '%s'" % name)
        from .exceptions import http_error
        if self.max_content_length is not None and (self.content_length or 0) > self.max_content_length:
            raise http_error(413)
        self.stream = self._stream
        try:
            if name == 'data':
                self.data = self._stream.read()
            elif name != 'stream':
                self._read_form()
        except ConnectionAbortedError:
            raise http_error(400) from None
        return self.__dict__[name]
    def _read_form(self):
        fields, files = [], []
        if self.mimetype == 'application/x-www-form-urlencoded':
            fields = parse_qsl(self.data.decode(), keep_blank_values=True)
        elif self.mimetype == 'multipart/form-data':
            import _multipart, io
            from werkzeug.datastructures import FileStorage
            for part in _multipart.parse(io.BytesIO(self.data) if 'data' in self.__dict__ else self._stream, self.content_type):
                if part.filename is None:
                    fields.append((part.name, part.text))
                else:
                    files.append((part.name, FileStorage(part.file, part.filename, part.name, part.content_type)))
        self.form, self.files = MultiDict.of(fields), MultiDict.of(files)
        self.values = MultiDict.of(self.args.all + self.form.all)
    @property
    def blueprint(self):
        return (self.endpoint or '').rpartition('.')[0] or None
    @property
    def referrer(self):
        return self.headers.get('Referer')
    @property
    def authorization(self):
        import base64
        kind, _, rest = self.headers.get('Authorization', '').partition(' ')
        if kind.lower() != 'basic':
            return Authorization(type=kind.lower(), token=rest) if kind else None
        username, _, password = base64.b64decode(rest).decode().partition(':')
        return Authorization(type='basic', username=username, password=password)
    def get_data(self, as_text=False, **kw):
        return self.data.decode() if as_text else self.data
    def get_json(self, force=False, silent=False, **kw):
        from .exceptions import http_error
        try:
            if not (force or self.is_json):
                raise ValueError('not JSON')
            return json.loads(self.data.decode())
        except ValueError:
            if silent:
                return None
            raise http_error(400, 'The browser (or proxy) sent a request that this server could not understand.')
    @property
    def json(self):
        return self.get_json()
    def __repr__(self):
        return "<Request '%s' [%s]>" % (self.url, self.method)

REASONS = {100: 'CONTINUE', 200: 'OK', 201: 'CREATED', 202: 'ACCEPTED', 204: 'NO CONTENT', 301: 'MOVED PERMANENTLY', 302: 'FOUND', 303: 'SEE OTHER', 304: 'NOT MODIFIED', 307: 'TEMPORARY REDIRECT', 308: 'PERMANENT REDIRECT', 400: 'BAD REQUEST', 401: 'UNAUTHORIZED', 403: 'FORBIDDEN', 404: 'NOT FOUND', 405: 'METHOD NOT ALLOWED', 409: 'CONFLICT', 410: 'GONE', 413: 'REQUEST ENTITY TOO LARGE', 415: 'UNSUPPORTED MEDIA TYPE', 418: "I'M A TEAPOT", 422: 'UNPROCESSABLE ENTITY', 429: 'TOO MANY REQUESTS', 500: 'INTERNAL SERVER ERROR', 501: 'NOT IMPLEMENTED', 502: 'BAD GATEWAY', 503: 'SERVICE UNAVAILABLE'}

class Response:
    def __init__(self, response=b'', status=200, headers=None, mimetype=None, content_type=None):
        if response is None:
            response = b''
        if isinstance(response, (str, bytes, list, tuple)):
            self.data = b''.join(_http_body.encoded(response)) if isinstance(response, (list, tuple)) else response.encode() if isinstance(response, str) else response
        else:
            self._parts = _http_body.encoded(response)
        self.set_status(status)
        kind = content_type or mimetype or 'text/html'
        if kind.startswith('text/') and 'charset' not in kind:
            kind += '; charset=utf-8'
        self.headers = Headers()
        self.headers['Content-Type'] = kind
        if not self.is_streamed:
            self.headers['Content-Length'] = str(len(self.data))
        if headers:
            self.headers.update(headers)
    is_streamed = property(lambda self: 'data' not in self.__dict__)
    _body = property(lambda self: self._parts if self.is_streamed else self.data)
    def __getattr__(self, name):
        if name != 'data' or '_parts' not in self.__dict__:
            raise AttributeError("'%s' object has no attribute '%s'" % (type(self).__name__, name))
        self.data = b''.join(self._parts)
        return self.data
    def set_status(self, status):
        code, _, reason = (status if isinstance(status, str) else str(int(status))).partition(' ')
        self._status = code + ' ' + (reason or REASONS.get(int(code), 'UNKNOWN'))
    status = property(lambda self: self._status, set_status)
    status_code = property(lambda self: int(self._status[:3]), set_status)
    content_type = property(lambda self: self.headers.get('Content-Type'), lambda self, kind: self.headers.update({'Content-Type': kind}))
    location = property(lambda self: self.headers.get('Location'))
    is_json = property(lambda self: self.mimetype == 'application/json')
    def __repr__(self):
        return '<Response %s [%s]>' % ('streamed' if self.is_streamed else '%d bytes' % len(self.data), self.status)
    def set_data(self, value):
        self.data = value.encode() if isinstance(value, str) else value
        self.headers['Content-Length'] = str(len(self.data))
    def get_json(self, force=False, silent=False):
        try:
            return json.loads(self.data.decode()) if force or self.is_json else None
        except ValueError:
            if not silent:
                raise
    def set_cookie(self, name, value='', max_age=None, expires=None, path='/', domain=None, secure=False, httponly=False, samesite=None):
        if ' ' in value or ';' in value or ',' in value:
            value = '"%s"' % value
        if max_age is not None and expires is None:
            expires = time.time() + max_age
        if hasattr(expires, 'timestamp'):
            from datetime import timezone
            expires = expires.replace(tzinfo=expires.tzinfo or timezone.utc).timestamp()
        parts = ['%s=%s' % (name, value)]
        parts += ['Domain=' + domain] if domain else []
        parts += ['Expires=' + http_date(expires)] if expires is not None else []
        parts += ['Max-Age=%d' % max_age] if max_age is not None else []
        parts += ['Secure'] if secure else []
        parts += ['HttpOnly'] if httponly else []
        parts += ['Path=' + path]
        parts += ['SameSite=' + samesite] if samesite else []
        self.headers.add('Set-Cookie', '; '.join(parts))
    def delete_cookie(self, name, path='/', **kw):
        self.set_cookie(name, expires=0, max_age=0, path=path, **kw)
    def get_data(self, as_text=False):
        return self.data.decode() if as_text else self.data
    @property
    def mimetype(self):
        return self.headers['Content-Type'].split(';')[0]
    @mimetype.setter
    def mimetype(self, kind):
        self.content_type = kind + '; charset=utf-8' if kind.startswith('text/') else kind
    @property
    def json(self):
        return self.get_json()
    @property
    def text(self):
        return self.data.decode()
