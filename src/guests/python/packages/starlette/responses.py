import asyncio
import json
import mimetypes
import os
from ._calls import in_pool
from .datastructures import Headers
class Response:
    media_type, charset = None, 'utf-8'
    def __init__(self, content=None, status_code=200, headers=None, media_type=None, background=None):
        self.status_code, self.background = status_code, background
        self.media_type = media_type or type(self).media_type
        self.body = self.render(content)
        self.headers = Headers(headers)
        if self.media_type and 'content-type' not in self.headers:
            text = self.media_type.startswith('text/')
            self.headers['content-type'] = self.media_type + ('; charset=' + self.charset if text else '')
    def render(self, content):
        return b'' if content is None else content if isinstance(content, bytes) else content.encode(self.charset)
    def set_cookie(self, key, value='', max_age=None, expires=None, path='/', domain=None, secure=False, httponly=False, samesite='lax'):
        text = '%s=%s' % (key, value)
        for name, own in (('HttpOnly', httponly), ('Max-Age', max_age), ('Path', path), ('SameSite', samesite), ('Secure', secure), ('Domain', domain)):
            if own is not None and own is not False:
                text += '; ' + name + ('' if own is True else '=%s' % own)
        self.headers.append('set-cookie', text)
    def delete_cookie(self, key, path='/', **options):
        self.set_cookie(key, max_age=0, path=path)
    async def _start(self, send):
        pairs = self.headers.raw
        first = [pair for pair in pairs if pair[0] == b'content-length']
        await send({'type': 'http.response.start', 'status': self.status_code, 'headers': first + [pair for pair in pairs if pair[0] != b'content-length']})
    async def _send(self, receive, send):
        if self.status_code >= 200 and self.status_code not in (204, 304):
            self.headers.setdefault('content-length', str(len(self.body)))
        await self._start(send)
        await send({'type': 'http.response.body', 'body': self.body})
    async def __call__(self, scope, receive, send):
        await self._send(receive, send)
        if self.background is not None:
            await self.background()
class HTMLResponse(Response):
    media_type = 'text/html'
class PlainTextResponse(Response):
    media_type = 'text/plain'
class JSONResponse(Response):
    media_type = 'application/json'
    def render(self, content):
        return json.dumps(content, ensure_ascii=False, allow_nan=False, separators=(',', ':')).encode()
ORJSONResponse = UJSONResponse = JSONResponse
class RedirectResponse(Response):
    def __init__(self, url, status_code=307, headers=None, background=None):
        Response.__init__(self, b'', status_code, headers, None, background)
        self.headers['location'] = str(url)
async def _in_threads(parts):
    parts, end = iter(parts), object()
    while (part := await in_pool(next, parts, end)) is not end:
        yield part
async def _disconnect(receive):
    while (await receive())['type'] != 'http.disconnect':
        pass
class StreamingResponse(Response):
    def __init__(self, content, status_code=200, headers=None, media_type=None, background=None):
        self.body_iterator = content if hasattr(content, '__aiter__') else _in_threads(content)
        Response.__init__(self, None, status_code, headers, media_type, background)
    async def _stream(self, send):
        await self._start(send)
        async for part in self.body_iterator:
            await send({'type': 'http.response.body', 'body': self.render(part), 'more_body': True})
        await send({'type': 'http.response.body', 'body': b''})
    async def _send(self, receive, send):
        tasks = [asyncio.ensure_future(each) for each in (self._stream(send), _disconnect(receive))]
        try:
            await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for task in tasks:
                task.cancel()
        if tasks[0].done():
            tasks[0].result()
class FileResponse(StreamingResponse):
    def __init__(self, path, status_code=200, headers=None, media_type=None, background=None, filename=None, **options):
        if not os.path.isfile(path):
            raise RuntimeError('File at path %s does not exist.' % path)
        self.path = path
        StreamingResponse.__init__(self, (), status_code, headers, media_type or mimetypes.guess_type(filename or path)[0] or 'text/plain', background)
        self.headers.setdefault('content-length', str(os.path.getsize(path)))
        if filename:
            self.headers['content-disposition'] = 'attachment; filename="%s"' % filename
    async def _send(self, receive, send):
        async def parts():
            while part := file.read(65536):
                yield part
        with open(self.path, 'rb') as file:
            self.body_iterator = parts()
            await StreamingResponse._send(self, receive, send)
