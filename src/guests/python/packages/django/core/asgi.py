import _unsimulated
import io
def get_asgi_application():
    from .wsgi import get_wsgi_application
    own = get_wsgi_application()
    async def application(scope, receive, send):
        if scope['type'] != 'http':
            raise ValueError('Django can only handle ASGI/HTTP connections, not %s.' % scope['type'])
        body = (await receive()).get('body', b'')
        environ = {'REQUEST_METHOD': scope['method'], 'PATH_INFO': scope['path'], 'QUERY_STRING': scope['query_string'].decode(), 'wsgi.input': io.BytesIO(body), 'wsgi.url_scheme': scope['scheme'], 'REMOTE_ADDR': scope['client'][0]}
        for name, value in scope['headers']:
            key = name.decode().upper().replace('-', '_')
            environ[key if key in ('CONTENT_TYPE', 'CONTENT_LENGTH') else 'HTTP_' + key] = value.decode('latin-1')
        found = []
        parts = own(environ, lambda status, headers: found.extend([status, headers]))
        await send({'type': 'http.response.start', 'status': int(found[0].split()[0]), 'headers': [(name.lower().encode(), value.encode('latin-1')) for name, value in found[1]]})
        if not isinstance(parts, list):
            _unsimulated.held('StreamingHttpResponse')
        await send({'type': 'http.response.body', 'body': b''.join(parts)})
    return application
