from _multipart import Spool
def get_asgi_application():
    from .wsgi import get_wsgi_application
    own = get_wsgi_application()
    async def application(scope, receive, send):
        if scope['type'] != 'http':
            raise ValueError('Django can only handle ASGI/HTTP connections, not %s.' % scope['type'])
        body, message = Spool(), {'more_body': True}
        while message.get('more_body'):
            message = await receive()
            body.write(message.get('body', b''))
        if message['type'] == 'http.disconnect':
            return
        body.file.seek(0)
        environ = {'REQUEST_METHOD': scope['method'], 'PATH_INFO': scope['path'], 'QUERY_STRING': scope['query_string'].decode(), 'wsgi.input': body.file, 'CONTENT_LENGTH': body.size, 'wsgi.url_scheme': scope['scheme'], 'REMOTE_ADDR': scope['client'][0]}
        for name, value in scope['headers']:
            key = name.decode().upper().replace('-', '_')
            environ[key if key in ('CONTENT_TYPE', 'CONTENT_LENGTH') else 'HTTP_' + key] = value.decode('latin-1')
        found = []
        parts = own(environ, lambda status, headers: found.extend([status, headers]))
        await send({'type': 'http.response.start', 'status': int(found[0].split()[0]), 'headers': [(name.lower().encode(), value.encode('latin-1')) for name, value in found[1]]})
        await send({'type': 'http.response.body', 'body': b''.join(parts)})
    return application
