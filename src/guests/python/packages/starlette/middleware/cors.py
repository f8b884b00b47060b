from ..requests import Request
from ..responses import PlainTextResponse
_METHODS = ('DELETE', 'GET', 'HEAD', 'OPTIONS', 'PATCH', 'POST', 'PUT')
class CORSMiddleware:
    def __init__(self, app, allow_origins=(), allow_methods=('GET',), allow_headers=(), allow_credentials=False, allow_origin_regex=None, expose_headers=(), max_age=600):
        self.app, self.origins, self.credentials, self.max_age = app, allow_origins, allow_credentials, max_age
        self.methods = _METHODS if '*' in allow_methods else allow_methods
        self.headers, self.expose, self.pattern = allow_headers, expose_headers, allow_origin_regex
    def _allows(self, origin):
        import re
        return '*' in self.origins or origin in self.origins or bool(self.pattern and re.fullmatch(self.pattern, origin))
    def _origin(self, origin):
        return '*' if '*' in self.origins and not self.credentials else origin
    async def __call__(self, scope, receive, send):
        request = Request(scope, receive) if scope['type'] == 'http' else None
        origin = request and request.headers.get('origin')
        if not origin:
            return await self.app(scope, receive, send)
        asked = request.headers.get('access-control-request-method')
        if scope['method'] == 'OPTIONS' and asked:
            headers = {'access-control-allow-methods': ', '.join(self.methods), 'access-control-max-age': str(self.max_age)}
            if self.credentials:
                headers['access-control-allow-credentials'] = 'true'
            wanted = request.headers.get('access-control-request-headers')
            if wanted:
                headers['access-control-allow-headers'] = wanted if '*' in self.headers else ', '.join(sorted(self.headers))
            if not self._allows(origin):
                return await PlainTextResponse('Disallowed CORS origin', 400, headers)(scope, receive, send)
            headers['access-control-allow-origin'] = self._origin(origin)
            return await PlainTextResponse('OK', 200, headers)(scope, receive, send)
        async def marked(message):
            if message['type'] == 'http.response.start' and self._allows(origin):
                message['headers'] = list(message['headers']) + [(b'access-control-allow-origin', self._origin(origin).encode())]
                if self.credentials:
                    message['headers'].append((b'access-control-allow-credentials', b'true'))
                if self.expose:
                    message['headers'].append((b'access-control-expose-headers', ', '.join(self.expose).encode()))
            await send(message)
        await self.app(scope, receive, marked)
