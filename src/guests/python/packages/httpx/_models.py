# Requests and responses.
#@ -
import json as _json
import re
from ._content import ByteStream, encoded
from ._cookies import Cookies
from ._decoding import decoding, sizing, splitting, through, unpacking
from ._exceptions import HTTPStatusError, RequestError, RequestNotRead, ResponseNotRead, StreamClosed, StreamConsumed
from ._headers import Headers
from ._status_codes import PHRASES
from ._urls import URL

def _describe(message, headers, stream):
    for name, value in headers.items():
        if name != 'Transfer-Encoding' or 'content-length' not in message.headers:
            message.headers.setdefault(name, value)
    message.stream = stream
    if isinstance(stream, ByteStream):
        message.read()

class Request:
    def __init__(self, method, url, *, params=None, headers=None, cookies=None, content=None, data=None, files=None, json=None, stream=None, extensions=None):
        self.method, self.url = (method.decode() if isinstance(method, bytes) else method).upper(), URL(url) if params is None else URL(url, params=params)
        self.headers, self.extensions, self.stream = Headers(headers), dict(extensions or {}), stream
        if cookies:
            Cookies(cookies).set_cookie_header(self)
        if stream is None:
            about, stream = encoded(content, data, files, json, declared=self.headers.get('content-type', ''))
            first = [('Host', self.url.netloc)] * bool(self.url.host and 'host' not in self.headers)
            first += [('Content-Length', '0')] * (not about and self.method in ('POST', 'PUT', 'PATCH') and 'content-length' not in self.headers)
            self.headers = Headers(first + self.headers.raw)
            _describe(self, about, stream)
    def __repr__(self):
        return '<Request(%r, %r)>' % (self.method, str(self.url))
    @property
    def content(self):
        if not hasattr(self, '_content'):
            raise RequestNotRead('Attempted to access streaming request content, without having called `read()`.')
        return self._content
    def _keep(self, parts):
        self._content = b''.join(parts)
        self.stream = ByteStream(self._content)
        return self._content
    def read(self):
        return self._keep(self.stream)
    async def aread(self):
        return self._keep([each async for each in self.stream])

def _status_between(low, high):
    return property(lambda self: low <= self.status_code <= high)

class Response:
    def __init__(self, status_code, *, headers=None, content=None, text=None, html=None, json=None, stream=None, request=None, extensions=None, history=None, default_encoding='utf-8'):
        self.status_code, self.headers, self._request, self.next_request = status_code, Headers(headers), request, None
        self.extensions, self.history, self.default_encoding, self.stream = dict(extensions or {}), list(history or ()), default_encoding, stream
        self.is_closed = self.is_stream_consumed = False
        self.num_bytes_downloaded, self._encoding, self._began = 0, None, None
        if stream is None:
            _describe(self, *encoded(content, value=json, text=text, html=html))
    def __repr__(self):
        return '<Response [%s %s]>' % (self.status_code, self.reason_phrase)
    is_informational, is_success, is_redirect = _status_between(100, 199), _status_between(200, 299), _status_between(300, 399)
    is_client_error, is_server_error, is_error = _status_between(400, 499), _status_between(500, 599), _status_between(400, 599)
    has_redirect_location = property(lambda self: self.status_code in (301, 302, 303, 307, 308) and 'location' in self.headers)
    http_version = property(lambda self: self.extensions.get('http_version', b'HTTP/1.1').decode())
    url = property(lambda self: self.request.url)
    text = property(lambda self: self.content.decode(self.encoding, 'replace'))
    @property
    def reason_phrase(self):
        return self.extensions['reason_phrase'].decode('ascii', 'ignore') if 'reason_phrase' in self.extensions else PHRASES.get(self.status_code, '')
    @property
    def request(self):
        if self._request is None:
            raise RuntimeError('The request instance has not been set on this response.')
        return self._request
    @request.setter
    def request(self, request):
        self._request = request
    @property
    def elapsed(self):
        if not hasattr(self, '_seconds'):
            raise RuntimeError("'.elapsed' may only be accessed after the response has been read or closed.")
        from datetime import timedelta
        return timedelta(seconds=self._seconds)
    @property
    def content(self):
        if not hasattr(self, '_content'):
            raise ResponseNotRead('Attempted to access streaming response content, without having called `read()`.')
        return self._content
    @property
    def charset_encoding(self):
        found = re.search(r'charset="?([\w-]+)', self.headers.get('content-type', '').lower())
        return found and found.group(1)
    @property
    def encoding(self):
        usual = self.default_encoding
        return self._encoding or self.charset_encoding or (usual if isinstance(usual, str) else usual(self.content)) or 'utf-8'
    @encoding.setter
    def encoding(self, encoding):
        self._encoding = encoding
    @property
    def cookies(self):
        cookies = Cookies()
        cookies.extract_cookies(self)
        return cookies
    @property
    def links(self):
        links = [{'url': url, **dict(re.findall(r'(\w+)="?([^";]*)', rest))} for url, rest in re.findall(r'<([^>]*)>([^,]*)', self.headers.get('link', ''))]
        return {each.get('rel') or each['url']: each for each in links}
    def json(self, **kwargs):
        return _json.loads(self.content, **kwargs)
    def raise_for_status(self):
        if self._request is None:
            raise RuntimeError('Cannot call `raise_for_status` as the request instance has not been set on this response.')
        if self.is_success:
            return self
        kind = {1: 'Informational response', 3: 'Redirect response', 4: 'Client error', 5: 'Server error'}.get(self.status_code // 100, 'Invalid status code')
        lines = ["%s '%s %s' for url '%s'" % (kind, self.status_code, self.reason_phrase, self.url)]
        lines += ["Redirect location: '%s'" % self.headers['location']] if self.has_redirect_location else []
        lines += ['For more information check: https://developer.mozilla.org/en-US/docs/Web/HTTP/Status/%s' % self.status_code]
        raise HTTPStatusError('\n'.join(lines), request=self._request, response=self) #@ httpx/_models.py:829 | raise HTTPStatusError(message, request=request, response=self)

    def _begin(self, steps, is_raw):
        """The stream to read, and the steps that its parts go through."""
        if hasattr(self, '_content') and not is_raw:
            return ByteStream(self._content), steps
        if self.is_stream_consumed:
            raise StreamConsumed('Attempted to read or stream some content, but the content has already been streamed. For requests, this could be due to passing a generator '
                'as request content, and then receiving a redirect response or a secondary request as part of an authentication flow.'
                'For responses, this could be due to attempting to stream the response content more than once.')
        if self.is_closed:
            raise StreamClosed('Attempted to read or stream content, but the stream has been closed.')
        self.is_stream_consumed = True
        return self.stream, [self._counting] + [unpacking(self.headers.get_list('content-encoding', True))] * (not is_raw) + steps
    def _counting(self, part):
        self.num_bytes_downloaded += len(part or b'')
        return [part] if part else []
    def _parts(self, *steps, is_raw=False):
        stream, steps = self._begin(list(steps), is_raw)
        try:
            for part in stream:
                yield from through(steps, part)
            yield from through(steps, None)
        except RequestError as error:
            error.request = self._request
            raise
        self.close()
    async def _async_parts(self, *steps, is_raw=False):
        stream, steps = self._begin(list(steps), is_raw)
        try:
            async for part in stream:
                for each in through(steps, part):
                    yield each
            for each in through(steps, None):
                yield each
        except RequestError as error:
            error.request = self._request
            raise
        await self.aclose()
    def iter_raw(self, chunk_size=None):
        return self._parts(sizing(chunk_size), is_raw=True)
    def iter_bytes(self, chunk_size=None):
        return self._parts(sizing(chunk_size))
    def iter_text(self, chunk_size=None):
        return self._parts(decoding(self.encoding), sizing(chunk_size))
    def iter_lines(self):
        return self._parts(decoding(self.encoding), splitting())
    def aiter_raw(self, chunk_size=None):
        return self._async_parts(sizing(chunk_size), is_raw=True)
    def aiter_bytes(self, chunk_size=None):
        return self._async_parts(sizing(chunk_size))
    def aiter_text(self, chunk_size=None):
        return self._async_parts(decoding(self.encoding), sizing(chunk_size))
    def aiter_lines(self):
        return self._async_parts(decoding(self.encoding), splitting())
    def read(self):
        self._content = b''.join(self._parts())
        return self._content
    async def aread(self):
        self._content = b''.join([each async for each in self._async_parts()])
        return self._content
    def _closes(self):
        import time
        was_open, self.is_closed = not self.is_closed, True
        if was_open and self._began is not None:
            self._seconds = time.perf_counter() - self._began
        return was_open
    def close(self):
        if self._closes():
            self.stream.close()
    async def aclose(self):
        if self._closes():
            await self.stream.aclose()
