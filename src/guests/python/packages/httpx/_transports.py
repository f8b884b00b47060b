# Transports that need no network: a function, or an application in the same process.
#@ -
import io
import sys
from ._content import ByteStream
from ._models import Response
from ._urls import origin_of

class BaseTransport:
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()
    def handle_request(self, request):
        raise NotImplementedError("The 'handle_request' method must be implemented.")
    def close(self):
        pass

class AsyncBaseTransport:
    async def __aenter__(self):
        return self
    async def __aexit__(self, *error):
        await self.aclose()
    async def handle_async_request(self, request):
        raise NotImplementedError("The 'handle_async_request' method must be implemented.")
    async def aclose(self):
        pass

class MockTransport(AsyncBaseTransport, BaseTransport):
    def __init__(self, handler):
        self.handler = handler
    def handle_request(self, request):
        request.read()
        return self.handler(request)
    async def handle_async_request(self, request):
        await request.aread()
        answer = self.handler(request)
        return answer if isinstance(answer, Response) else await answer

class ASGITransport(AsyncBaseTransport):
    def __init__(self, app, raise_app_exceptions=True, root_path='', client=('127.0.0.1', 123)):
        self.app, self.raise_app_exceptions, self.root_path, self.client = app, raise_app_exceptions, root_path, client
    async def handle_async_request(self, request):
        import asyncio
        url, start, parts, ended = request.url, {'status': 500}, [], asyncio.Event()
        unsent = [{'type': 'http.request', 'body': await request.aread(), 'more_body': False}]
        async def receive():
            if unsent:
                return unsent.pop()
            await ended.wait()
            return {'type': 'http.disconnect'}
        async def send(message):
            if message['type'] == 'http.response.start':
                start.update(message)
            elif message['type'] == 'http.response.body':
                parts.append(b'' if request.method == 'HEAD' else message.get('body', b''))
                if not message.get('more_body'):
                    ended.set()
        scope = {'type': 'http', 'asgi': {'version': '3.0'}, 'http_version': '1.1', 'method': request.method, 'headers': [(name.lower(), value) for name, value in request.headers.raw],
            'scheme': url.scheme, 'path': url.path, 'raw_path': url.raw_path.partition(b'?')[0], 'query_string': url.query, 'server': (url.host, url.port), 'client': self.client, 'root_path': self.root_path}
        try:
            await self.app(scope, receive, send)
        except Exception:
            if self.raise_app_exceptions:
                raise
        return Response(start['status'], headers=start.get('headers'), stream=ByteStream(b''.join(parts)))

class WSGITransport(BaseTransport):
    def __init__(self, app, raise_app_exceptions=True, script_name='', remote_addr='127.0.0.1', wsgi_errors=None):
        self.app, self.raise_app_exceptions, self.script_name, self.remote_addr, self.wsgi_errors = app, raise_app_exceptions, script_name, remote_addr, wsgi_errors
    def handle_request(self, request):
        (scheme, host, port), start, parts = origin_of(request.url), [], []
        environ = {'wsgi.version': (1, 0), 'wsgi.url_scheme': scheme, 'wsgi.input': io.BytesIO(request.read()), 'wsgi.errors': self.wsgi_errors or sys.stderr, 'wsgi.multithread': True,
            'wsgi.multiprocess': False, 'wsgi.run_once': False, 'REQUEST_METHOD': request.method, 'SCRIPT_NAME': self.script_name, 'PATH_INFO': request.url.path,
            'QUERY_STRING': request.url.query.decode(), 'SERVER_NAME': host, 'SERVER_PORT': str(port), 'SERVER_PROTOCOL': 'HTTP/1.1', 'REMOTE_ADDR': self.remote_addr}
        for name, value in request.headers.items():
            environ[('' if name in ('content-type', 'content-length') else 'HTTP_') + name.upper().replace('-', '_')] = value
        def start_response(status, headers, exc_info=None):
            start[:] = status, headers, exc_info
            return parts.append
        body = self.app(environ, start_response)
        try:
            parts.extend(body)
        finally:
            if hasattr(body, 'close'):
                body.close()
        status, headers, failure = start
        if failure and failure[0] and self.raise_app_exceptions:
            raise failure[1]
        return Response(int(status.split()[0]), headers=headers, stream=ByteStream(b''.join(parts)))
