# Requests and responses, and the two that stand for those of the running thread.
import _multipart
import base64
import datetime
import hmac
import json
import os
import re
import threading
import time
from _http_request import input_of
from collections.abc import MutableMapping
from http import HTTPStatus
from http.cookies import SimpleCookie
from urllib.parse import parse_qsl, quote

HTTP_CODES = {each.value: each.phrase for each in HTTPStatus}

def http_date(moment):
    if isinstance(moment, datetime.datetime):
        moment = moment.replace(tzinfo=moment.tzinfo or datetime.timezone.utc).timestamp()
    return moment if isinstance(moment, str) else time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime(moment))

class MultiDict(MutableMapping):
    """Keeps every value of a key, and gives the last."""
    def __init__(self, pairs=()):
        self.dict = {}
        for key, value in pairs:
            self.append(key, value)
    def _key(self, key):
        return key
    def append(self, key, value):
        self.dict.setdefault(self._key(key), []).append(value)
    __setitem__ = append
    def __getitem__(self, key):
        return self.dict[self._key(key)][-1]
    def __delitem__(self, key):
        del self.dict[self._key(key)]
    def __iter__(self):
        return iter(self.dict)
    def __len__(self):
        return len(self.dict)
    def get(self, key, default=None, index=-1, type=None):
        try:
            value = self.getall(key)[index]
            return type(value) if type else value
        except (IndexError, ValueError):
            return default
    def getall(self, key):
        return self.dict.get(self._key(key), [])
    getlist = getall
    def allitems(self):
        return [(key, value) for key, values in self.dict.items() for value in values]

class FormsDict(MultiDict):
    """Items are as they came, a byte a character; attributes are read as UTF-8."""
    recode_unicode = True
    def getunicode(self, name, default=None):
        value = self.get(name)
        return default if value is None else value.encode('latin-1').decode(errors='replace') if self.recode_unicode and isinstance(value, str) else value
    def decode(self):
        made = FormsDict((key, value.encode('latin-1').decode() if self.recode_unicode else value) for key, value in self.allitems())
        made.recode_unicode = False
        return made
    def __getattr__(self, name):
        if name.startswith('__'):
            raise AttributeError(name)
        return self.getunicode(name, '')

class HeaderDict(MultiDict):
    def _key(self, key):
        return key.title().replace('_', '-')
    def append(self, key, value):
        if re.search('[\r\n\0]', str(value)):
            raise ValueError('Header value must not contain control characters: %r' % value)
        super().append(key, str(value))
    def __setitem__(self, key, value):
        self.dict[self._key(key)] = []
        self.append(key, value)

class FileUpload:
    def __init__(self, fileobj, name, filename, content_type):
        self.file, self.name, self.raw_filename, self.content_type = fileobj, name, filename, content_type
        self.filename = re.sub(r'[-\s]+', '-', re.sub(r'[^-a-zA-Z0-9_.\s]', '', re.split(r'[/\\]', filename)[-1]).strip()).strip('.-') or 'empty'
    def save(self, destination, overwrite=False):
        if not isinstance(destination, str):
            import shutil
            return shutil.copyfileobj(self.file, destination)
        path = os.path.join(destination, self.filename) if os.path.isdir(destination) else destination
        if os.path.exists(path) and not overwrite:
            raise OSError('File exists.')
        with open(path, 'wb') as file:
            self.save(file)

def _signature(text, secret):
    return base64.b64encode(hmac.new(secret.encode(), text.encode(), 'sha256').digest()).decode()

def _once(read):
    def get(self):
        key = 'bottle.request.' + read.__name__
        if key not in self.environ:
            self.environ[key] = read(self)
        return self.environ[key]
    return property(get)

def _of_environ(key, default=''):
    return property(lambda self: self.environ.get(key, default))

class BaseRequest:
    query_string, app, route, url_args = _of_environ('QUERY_STRING'), _of_environ('bottle.app'), _of_environ('bottle.route'), _of_environ('route.url_args')
    method, script_name = _of_environ('REQUEST_METHOD', 'GET'), property(lambda self: self.environ.get('SCRIPT_NAME', '').rstrip('/') + '/')
    path = property(lambda self: '/' + self.environ.get('PATH_INFO', '').lstrip('/').encode('latin-1').decode(errors='ignore'))
    fullpath = property(lambda self: self.script_name + self.path[1:])
    content_type = property(lambda self: self.environ.get('CONTENT_TYPE', '').lower())
    content_length = property(lambda self: int(self.environ.get('CONTENT_LENGTH') or -1))
    remote_addr = property(lambda self: (self.get_header('X-Forwarded-For') or '').partition(',')[0] or self.environ.get('REMOTE_ADDR'))
    is_xhr = is_ajax = property(lambda self: self.get_header('X-Requested-With') == 'XMLHttpRequest')
    def __init__(self, environ=None):
        self.environ = {} if environ is None else environ
    def __getitem__(self, key):
        return self.environ[key]
    def get(self, key, default=None):
        return self.environ.get(key, default)
    def __repr__(self):
        return '<%s: %s %s>' % (type(self).__name__, self.method, self.url)
    @property
    def url(self):
        scheme, host = self.get_header('X-Forwarded-Proto') or self.get('wsgi.url_scheme', 'http'), self.get_header('X-Forwarded-Host') or self.get_header('Host', '127.0.0.1')
        return '%s://%s%s%s' % (scheme, host, quote(self.fullpath), self.query_string and '?' + self.query_string)
    @_once
    def headers(self):
        return HeaderDict({key.removeprefix('HTTP_'): value for key, value in self.environ.items() if key.startswith(('HTTP_', 'CONTENT_'))}.items())
    def get_header(self, name, default=None):
        return self.headers.get(name, default)
    @_once
    def cookies(self):
        return FormsDict((name, each.value) for name, each in SimpleCookie(self.get_header('Cookie', '')).items())
    def get_cookie(self, key, default=None, secret=None):
        value = self.cookies.get(key)
        if not secret or not value:
            return value or default
        import pickle
        signature, _, text = value[1:].partition('?')
        name, value = pickle.loads(base64.b64decode(text)) if hmac.compare_digest(signature.encode(), _signature(text, secret).encode()) else (None, None)
        return value if name == key else default
    @property
    def auth(self):
        kind, _, rest = self.get_header('Authorization', '').partition(' ')
        return tuple(base64.b64decode(rest).decode().split(':', 1)) if kind.lower() == 'basic' else None
    @_once
    def _file(self):
        spool, stream = _multipart.Spool(), self['wsgi.input'] if self.get_header('Transfer-Encoding') == 'chunked' else input_of(self.environ)
        while part := stream.read(65536):
            spool.write(part)
        return spool.file
    @property
    def body(self):
        self._file.seek(0)
        return self._file
    _bytes = property(lambda self: self.body.read())
    @_once
    def json(self):
        if self.content_type.partition(';')[0] != 'application/json' or not self._bytes:
            return None
        try:
            return json.loads(self._bytes)
        except ValueError as error:
            raise HTTPError(400, 'Invalid JSON', error) from None
    @_once
    def query(self):
        return FormsDict(parse_qsl(self.query_string, True, encoding='latin-1'))
    GET = query
    @_once
    def POST(self):
        if not self.content_type.startswith('multipart/'):
            return FormsDict(parse_qsl(self._bytes.decode('latin-1'), True, encoding='latin-1'))
        fields = FormsDict()
        fields.recode_unicode = False
        for part in _multipart.parse(self.body, self['CONTENT_TYPE']):
            fields[part.name] = FileUpload(part.file, part.name, part.filename, part.content_type or '') if part.filename else part.text
        return fields
    def _posted(self, are_files):
        made = FormsDict(pair for pair in self.POST.allitems() if isinstance(pair[1], FileUpload) == are_files)
        made.recode_unicode = self.POST.recode_unicode
        return made
    forms, files = property(lambda self: self._posted(False)), property(lambda self: self._posted(True))
    params = property(lambda self: FormsDict(self.query.allitems() + self.forms.allitems()))

class BaseResponse:
    def __init__(self, body='', status=None, headers=None, **more_headers):
        self.body, self.status, self._cookies = body, status or 200, SimpleCookie()
        self.headers = HeaderDict([*dict(headers or ()).items(), *more_headers.items()])
    def _set_status(self, status):
        if isinstance(status, str) and ' ' not in status:
            raise ValueError('String status line without a reason phrase.')
        self.status_line = status if isinstance(status, str) else '%d %s' % (status, HTTP_CODES.get(status, 'Unknown'))
    status, status_code = property(lambda self: self.status_line, _set_status), property(lambda self: int(self.status_line[:3]))
    content_type = property(lambda self: self.get_header('Content-Type', ''), lambda self, kind: self.set_header('Content-Type', kind))
    charset = property(lambda self: self.content_type.partition('charset=')[2] or 'UTF-8')
    def get_header(self, name, default=None):
        return self.headers.get(name, default)
    def set_header(self, name, value):
        self.headers[name] = value
    __setitem__ = set_header
    def add_header(self, name, value):
        self.headers.append(name, value)
    def set_cookie(self, name, value, secret=None, **options):
        if secret:
            import pickle
            text = base64.b64encode(pickle.dumps([name, value], -1)).decode()
            value = '!%s?%s' % (_signature(text, secret), text)
        elif not isinstance(value, str):
            raise TypeError('Secret key required for non-string cookies.')
        self._cookies[name] = value
        for key, given in options.items():
            given = http_date(given) if key == 'expires' else int(given.total_seconds()) if isinstance(given, datetime.timedelta) else given
            if given is not False:
                self._cookies[name][{'max_age': 'max-age', 'maxage': 'max-age', 'same_site': 'samesite'}.get(key, key)] = given
    def delete_cookie(self, key, **options):
        self.set_cookie(key, '', **{**options, 'max_age': -1, 'expires': 0})
    @property
    def headerlist(self):
        pairs = self.headers.allitems() + [('Content-Type', 'text/html; charset=UTF-8')] * ('Content-Type' not in self.headers)
        pairs = [pair for pair in pairs if self.status_code not in (204, 304) or not pair[0].startswith('Content-')]
        return pairs + [('Set-Cookie', each.OutputString()) for each in self._cookies.values()]

class BottleException(Exception):
    pass

class HTTPResponse(BaseResponse, BottleException):
    pass

class HTTPError(HTTPResponse):
    def __init__(self, status=None, body=None, exception=None, traceback=None, **more_headers):
        super().__init__(body, status or 500, **more_headers)
        self.exception, self.traceback = exception, traceback

running = threading.local()

class _OfThread:
    def __init__(self, name, kind):
        vars(self).update(_name=name, _kind=kind)
    def _own(self):
        if not hasattr(running, self._name):
            setattr(running, self._name, self._kind())
        return getattr(running, self._name)
    def __getattr__(self, name):
        return getattr(self._own(), name)
    def __setattr__(self, name, value):
        setattr(self._own(), name, value)
    def __getitem__(self, key):
        return self._own()[key]
    def __setitem__(self, key, value):
        self._own()[key] = value
    def __repr__(self):
        return repr(self._own()).replace('<Base', '<Local', 1)

request, response = _OfThread('request', BaseRequest), _OfThread('response', BaseResponse)
