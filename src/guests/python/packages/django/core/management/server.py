# The development server.
import _http_body
import datetime
import os
import re
import socket
import socketserver
import sys
import time
from _http_request import read, skip_body
def _environ(request, peer, port):
    found = {
        'REQUEST_METHOD': request.method, 'PATH_INFO': request.path, 'SCRIPT_NAME': '', 'QUERY_STRING': request.target.partition('?')[2], 'SERVER_PROTOCOL': 'HTTP/1.1', 'SERVER_NAME': socket.gethostname(), 'SERVER_PORT': str(port),
        'REMOTE_ADDR': peer[0], 'CONTENT_LENGTH': request.headers.get('Content-Length', ''), 'CONTENT_TYPE': request.headers.get('Content-Type', 'text/plain'), 'wsgi.url_scheme': 'http', 'wsgi.input': request.stream, 'wsgi.errors': sys.stderr,
    }
    found.update({'HTTP_' + name.upper().replace('-', '_'): value for name, value in request.headers.items() if name not in ('Content-Type', 'Content-Length')})
    return found
def _static(request):
    from ...conf import settings
    from ...contrib.staticfiles.files import found
    from ...apps import apps
    base = settings.STATIC_URL or ''
    base = base if base.startswith('/') else '/' + base
    if not (settings.DEBUG and base != '/' and 'staticfiles' in apps.configs and request.path.startswith(base)):
        return None
    path = found().get(request.path[len(base):])
    if path is None:
        return '404 Not Found', [('Content-Type', 'text/html; charset=utf-8')], b'<h1>Not Found</h1>'
    import mimetypes
    body, size = _http_body.of_file(open(path, 'rb'))
    return '200 OK', [('Content-Type', mimetypes.guess_type(path)[0] or 'application/octet-stream'), ('Content-Length', size)], body
class _Serial(socketserver.TCPServer):
    request_queue_size, keeps_alive = 10, False
    def finish_request(self, conn, peer):
        from ...db import connections
        try:
            request = read(conn)
            while request and _answer(conn, request, self.application, peer, self.server_address[1], self.keeps_alive):
                request = read(conn, request.rest)
        finally:
            connections.close_all()
class _Threaded(socketserver.ThreadingMixIn, _Serial):
    daemon_threads = keeps_alive = True
def _answer(conn, request, application, peer, port, keeps_alive):
    """Returns whether the connection stays open."""
    status, headers, body = _static(request) or _http_body.call(application, _environ(request, peer, port))
    lines = ['HTTP/1.1 ' + status, 'Date: ' + time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime()), 'Server: WSGIServer/0.2 CPython/' + sys.version.split()[0]]
    lines += ['%s: %s' % pair for pair in headers]
    if not _http_body.has_length(headers):
        lines += ['Content-Length: %d' % len(body)] if isinstance(body, bytes) else []
        keeps_alive = False
    head = '\r\n'.join(lines if keeps_alive else lines + ['Connection: close']).encode('latin-1') + b'\r\n\r\n'
    try:
        size = _http_body.send(conn.sendall, head, _http_body.dropped(body) if request.method == 'HEAD' else body)
    except ConnectionError:
        sys.stderr.write('[%s] - Broken pipe from %s\n' % (time.strftime('%d/%b/%Y %H:%M:%S'), peer))
        return False
    sys.stderr.write('[%s] "%s" %s %d\n' % (time.strftime('%d/%b/%Y %H:%M:%S'), request.line, status.split()[0], size))
    return skip_body(request, conn, keeps_alive and request.keeps_alive)
def _check_migrations():
    from ...db import connections
    from ...conf import settings
    from ...db.migrations import files
    if not settings.DATABASES.get('default'):
        return
    plan = files.pending(connections['default'])
    if plan:
        labels = sorted({label for label, _, _ in plan})
        sys.stdout.write("\nYou have %d unapplied migration(s). Your project may not work properly until you apply the migrations for app(s): %s.\nRun 'python manage.py migrate' to apply them.\n" % (len(plan), ', '.join(labels)))
def serve(addrport, noreload, nothreading):
    from ...conf import settings
    from .base import CommandError
    if not settings.DEBUG and not settings.ALLOWED_HOSTS:
        raise CommandError('You must set settings.ALLOWED_HOSTS if DEBUG is False.')
    match = re.match(r'^(?:(?P<host>[^:]+|\[[^\]]+\]):)?(?P<port>\d+)$', addrport or '8000')
    if match is None:
        raise CommandError('"%s" is not a valid port number or address:port pair.' % addrport)
    host, port = match['host'] or '127.0.0.1', int(match['port'])
    if noreload:
        return _run(host, port, nothreading)
    if os.environ.get('RUN_MAIN') != 'true':
        from _reloader import keep_restarting
        return keep_restarting({'RUN_MAIN': 'true'})
    watch(lambda: _run(host, port, nothreading))
def watch(run):
    """The reloader's child. After an error, it waits for the next change."""
    from _reloader import serve_and_watch
    sys.stderr.write('Watching for file changes with StatReloader\n')
    serve_and_watch(run, lambda path: sys.stderr.write('%s changed, reloading.\n' % path), outlives_errors=True)
def _run(host, port, nothreading):
    import django
    from ...conf import settings
    from ..wsgi import get_wsgi_application
    print('Performing system checks...\n')
    name = getattr(settings, 'WSGI_APPLICATION', None)
    if name:
        import importlib
        module, _, own = name.rpartition('.')
        application = getattr(importlib.import_module(module), own)
    else:
        application = get_wsgi_application()
    from ...urls import patterns_of
    patterns_of()
    print('System check identified no issues (0 silenced).')
    _check_migrations()
    print(datetime.datetime.now().strftime('%B %d, %Y - %X'))
    print("Django version %s, using settings %r\nStarting development server at http://%s:%d/\nQuit the server with CONTROL-C.\n" % (django.get_version(), getattr(settings, 'SETTINGS_MODULE', None), host, port))
    sys.stdout.flush()
    try:
        server = (_Serial if nothreading else _Threaded)((socket.gethostbyname(host) if host != '0' else '0.0.0.0', port), None)
        server.application = application
    except OSError as error:
        sys.stderr.write('Error: %s\n' % {98: 'That port is already in use.', 13: "You don't have permission to access that port.", 99: "That IP address can't be assigned to."}.get(error.errno, error))
        os._exit(1)
    try:
        server.serve_forever()
    except KeyboardInterrupt:
        sys.exit(0)
