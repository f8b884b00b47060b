import _http_body
import datetime
import io
import json
from _http_request import input_of
from http import HTTPStatus
from urllib.parse import parse_qsl, urlencode
class Http404(Exception):
    pass
class HttpResponse:
    status_code, streaming = 200, False
    def __init__(self, content=b'', content_type=None, status=None, reason=None, charset='utf-8', headers=None):
        self._headers, self.cookies, self._reason = {}, {}, reason
        self['Content-Type'] = content_type or 'text/html; charset=utf-8'
        for name, value in (headers or {}).items():
            self[name] = value
        if status is not None:
            self.status_code = int(status)
        self.content = content
    @property
    def reason_phrase(self):
        return self._reason or HTTPStatus(self.status_code).phrase
    @property
    def content(self):
        return self._content
    @content.setter
    def content(self, value):
        if hasattr(value, '__iter__') and not isinstance(value, (bytes, str)):
            value = b''.join([each if isinstance(each, bytes) else str(each).encode() for each in value])
        self._content = value if isinstance(value, bytes) else str(value).encode()
    @property
    def headers(self):
        return self._headers
    def write(self, text):
        self._content += text if isinstance(text, bytes) else str(text).encode()
    def _own(self, name):
        return next((key for key in self._headers if key.lower() == name.lower()), name)
    def __setitem__(self, name, value):
        self._headers[self._own(name)] = str(value)
    def __getitem__(self, name):
        return self._headers[self._own(name)]
    def __delitem__(self, name):
        self._headers.pop(self._own(name), None)
    def __contains__(self, name):
        return self._own(name) in self._headers
    has_header = __contains__
    def get(self, name, default=None):
        return self._headers.get(self._own(name), default)
    def setdefault(self, name, value):
        if name not in self:
            self[name] = value
    def set_cookie(self, key, value='', max_age=None, expires=None, path='/', domain=None, secure=False, httponly=False, samesite=None):
        text = '%s=%s' % (key, value)
        for name, own in (('expires', expires), ('HttpOnly', httponly), ('Max-Age', max_age), ('Path', path), ('SameSite', samesite), ('Secure', secure)):
            if own is not None and own is not False:
                text += '; ' + name + ('' if own is True else '=%s' % own)
        self.cookies[key] = text
    def delete_cookie(self, key, path='/', domain=None, samesite=None):
        self.set_cookie(key, '""', 0, 'Thu, 01 Jan 1970 00:00:00 GMT', path)
    def json(self):
        return json.loads(self.content)
    def __repr__(self):
        return '<%s status_code=%d, "%s">' % (type(self).__name__, self.status_code, self.get('Content-Type', ''))
class StreamingHttpResponse(HttpResponse):
    streaming = True
    def __init__(self, streaming_content=(), *args, **kwargs):
        HttpResponse.__init__(self, b'', *args, **kwargs)
        self.streaming_content = _http_body.Parts((each if isinstance(each, bytes) else str(each) for each in streaming_content), streaming_content)
    @property
    def content(self):
        raise AttributeError('This %s instance has no `content` attribute. Use `streaming_content` instead.' % type(self).__name__)
    @content.setter
    def content(self, value):
        pass
class FileResponse(StreamingHttpResponse):
    def __init__(self, file, as_attachment=False, filename='', content_type=None, **more):
        import mimetypes, os
        name, (body, size) = filename or getattr(file, 'name', ''), _http_body.of_file(file)
        StreamingHttpResponse.__init__(self, [body] if isinstance(body, bytes) else body, content_type or mimetypes.guess_type(name)[0] or 'application/octet-stream', **more)
        if size is not None:
            self['Content-Length'] = size
        if as_attachment:
            self['Content-Disposition'] = 'attachment; filename="%s"' % os.path.basename(name)
class HttpResponseRedirect(HttpResponse):
    status_code = 302
    def __init__(self, redirect_to, *args, **kwargs):
        HttpResponse.__init__(self, *args, **kwargs)
        self['Location'] = str(redirect_to)
    url = property(lambda self: self['Location'])
class HttpResponsePermanentRedirect(HttpResponseRedirect):
    status_code = 301
class HttpResponseNotModified(HttpResponse):
    status_code = 304
class HttpResponseBadRequest(HttpResponse):
    status_code = 400
class HttpResponseForbidden(HttpResponse):
    status_code = 403
class HttpResponseNotFound(HttpResponse):
    status_code = 404
class HttpResponseNotAllowed(HttpResponse):
    status_code = 405
    def __init__(self, permitted_methods, *args, **kwargs):
        HttpResponse.__init__(self, *args, **kwargs)
        self['Allow'] = ', '.join(permitted_methods)
class HttpResponseServerError(HttpResponse):
    status_code = 500
class JsonResponse(HttpResponse):
    def __init__(self, data, encoder=None, safe=True, json_dumps_params=None, **kwargs):
        if safe and not isinstance(data, dict):
            raise TypeError('In order to allow non-dict objects to be serialized set the safe parameter to False.')
        from ..core.serializers.json import DjangoJSONEncoder
        kwargs.setdefault('content_type', 'application/json')
        HttpResponse.__init__(self, json.dumps(data, cls=encoder or DjangoJSONEncoder, **(json_dumps_params or {})), **kwargs)
class QueryDict(dict):
    def __init__(self, pairs=()):
        self._pairs = list(pairs)
        dict.__init__(self, self._pairs)
    def getlist(self, key, default=None):
        return [value for name, value in self._pairs if name == key] or default or []
    def lists(self):
        return [(name, self.getlist(name)) for name in self]
    def urlencode(self, safe=None):
        return urlencode(self._pairs)
    def dict(self):
        return dict(self)
class UploadedFile:
    def __init__(self, part):
        self.file, self.name, self.size, self.content_type = part.file, part.filename, part.size, part.content_type or ''
    def __getattr__(self, name):
        return getattr(self.file, name)
    def __iter__(self):
        return iter(self.file)
    def chunks(self, chunk_size=None):
        self.file.seek(0)
        while part := self.file.read(chunk_size or 65536):
            yield part
class HttpHeaders(dict):
    def __init__(self, environ):
        names = {name[5:]: value for name, value in environ.items() if name.startswith('HTTP_')}
        names.update({name: environ[name] for name in ('CONTENT_TYPE', 'CONTENT_LENGTH') if environ.get(name)})
        dict.__init__(self, {name.replace('_', '-').title(): value for name, value in names.items()})
    def get(self, name, default=None):
        return dict.get(self, name.replace('_', '-').title(), default)
    def __getitem__(self, name):
        return dict.__getitem__(self, name.replace('_', '-').title())
    def __contains__(self, name):
        return dict.__contains__(self, name.replace('_', '-').title())
class HttpRequest:
    def __init__(self, environ=None):
        environ = environ or {}
        self.META, self.method = environ, environ.get('REQUEST_METHOD', 'GET').upper()
        self.path = self.path_info = environ.get('PATH_INFO') or '/'
        self.GET = QueryDict(parse_qsl(environ.get('QUERY_STRING', ''), keep_blank_values=True))
        self.COOKIES = dict([(name.strip(), value.strip('"')) for name, _, value in [each.partition('=') for each in environ.get('HTTP_COOKIE', '').split(';')] if name.strip()])
        self.headers, self.content_type = HttpHeaders(environ), environ.get('CONTENT_TYPE', '').partition(';')[0]
        self.resolver_match, self._body, self._form = None, None, None
        from ..contrib.auth.models import AnonymousUser
        self.user = AnonymousUser()
    @property
    def body(self):
        if self._body is None:
            self._body = input_of(self.META).read()
        return self._body
    def _read(self):
        if self._form is None:
            fields, files = [], []
            if self.method == 'POST' and self.content_type == 'multipart/form-data':
                import _multipart
                parts = _multipart.parse(input_of(self.META) if self._body is None else io.BytesIO(self._body), self.META['CONTENT_TYPE'])
                fields = [(each.name, each.text) for each in parts if each.filename is None]
                files = [(each.name, UploadedFile(each)) for each in parts if each.filename is not None]
            elif self.method == 'POST' and self.content_type == 'application/x-www-form-urlencoded':
                fields = parse_qsl(self.body.decode(), keep_blank_values=True)
            self._form = QueryDict(fields), QueryDict(files)
        return self._form
    POST = property(lambda self: self._read()[0])
    FILES = property(lambda self: self._read()[1])
    def get_host(self):
        return self.META.get('HTTP_HOST') or '%s:%s' % (self.META.get('SERVER_NAME', 'localhost'), self.META.get('SERVER_PORT', '80'))
    def get_port(self):
        return self.META.get('SERVER_PORT')
    def get_full_path(self):
        query = self.META.get('QUERY_STRING', '')
        return self.path + ('?' + query if query else '')
    def is_secure(self):
        return self.scheme == 'https'
    scheme = property(lambda self: self.META.get('wsgi.url_scheme', 'http'))
    def build_absolute_uri(self, location=None):
        from urllib.parse import urljoin
        return urljoin('%s://%s%s' % (self.scheme, self.get_host(), self.path), location or self.get_full_path())
    def __repr__(self):
        return "<WSGIRequest: %s '%s'>" % (self.method, self.get_full_path())
