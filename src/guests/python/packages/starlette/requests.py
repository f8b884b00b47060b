import _multipart
import json
from urllib.parse import parse_qsl
from .datastructures import Address, FormData, Headers, QueryParams, State, URL, UploadFile
class ClientDisconnect(Exception):
    pass
class HTTPConnection:
    def __init__(self, scope, receive=None, send=None):
        self.scope, self._receive = scope, receive
        scope.setdefault('state', State())
    def __getitem__(self, key):
        return self.scope[key]
    @property
    def app(self):
        return self.scope['app']
    @property
    def state(self):
        return self.scope['state']
    @property
    def headers(self):
        return Headers(raw=self.scope['headers'])
    @property
    def query_params(self):
        return QueryParams(parse_qsl(self.scope['query_string'].decode(), keep_blank_values=True))
    @property
    def path_params(self):
        return self.scope.get('path_params', {})
    @property
    def cookies(self):
        pairs = [part.strip().partition('=') for part in self.headers.get('cookie', '').split(';') if '=' in part]
        return {name: value.strip('"') for name, _, value in pairs}
    @property
    def client(self):
        return Address(self.scope['client']) if self.scope.get('client') else None
    @property
    def base_url(self):
        return URL('%s://%s/' % (self.scope['scheme'], self.headers.get('host', 'localhost')))
    @property
    def url(self):
        query = self.scope['query_string'].decode()
        return URL(self.base_url.rstrip('/') + self.scope['path'] + ('?' + query if query else ''))
    def url_for(self, name, /, **params):
        for route in self.app.routes:
            if route.name == name:
                return URL(self.base_url.rstrip('/') + route.path_for(params))
        raise LookupError('No route exists for name "%s" and params "%s".' % (name, ', '.join(params)))
class Request(HTTPConnection):
    @property
    def method(self):
        return self.scope['method']
    async def stream(self):
        if 'body' in self.scope:
            yield self.scope['body']
            return
        if 'is_read' in self.scope:
            raise RuntimeError('Stream consumed')
        self.scope['is_read'], message = True, {'more_body': True}
        while message.get('more_body'):
            message = await self._receive()
            if message['type'] == 'http.disconnect':
                raise ClientDisconnect()
            yield message.get('body', b'')
    async def body(self):
        self.scope['body'] = b''.join([part async for part in self.stream()])
        return self.scope['body']
    async def json(self):
        return json.loads(await self.body())
    async def form(self, **options):
        kind = self.headers.get('content-type', '')
        if not kind.startswith('multipart/form-data'):
            return FormData(parse_qsl((await self.body()).decode(), keep_blank_values=True))
        if 'form' not in self.scope:
            parser = _multipart.Parser(kind)
            async for data in self.stream():
                parser.feed(data)
            value_of = lambda part: part.text if part.filename is None else UploadFile(part.file, size=part.size, filename=part.filename, headers=part.headers)
            self.scope['form'] = FormData([(part.name, value_of(part)) for part in parser.parts])
        return self.scope['form']
