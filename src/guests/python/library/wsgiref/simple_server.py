# Our own wsgiref.simple_server, with the interface of CPython's.
#@ -
import _http_body
import sys
import traceback
from _http_request import Request, body_of, skip_body
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import unquote

class WSGIServer(HTTPServer):
    def set_app(self, application):
        self.application = application
    def get_app(self):
        return self.application

class WSGIRequestHandler(BaseHTTPRequestHandler):
    def __getattr__(self, name):
        if not name.startswith('do_'):
            raise AttributeError(name)
        return self._answer
    def get_environ(self):
        path, _, query = self.path.partition('?')
        size = self.headers.get('Content-Length') or ''
        self._request = Request()
        self._request.expect(None if self.headers.get('Transfer-Encoding') == 'chunked' else int(size or 0), b'')
        self._request.stream = body_of(self._request, self.rfile.read1)
        return {**{'HTTP_' + name.upper().replace('-', '_'): value for name, value in self.headers.items()},
            'REQUEST_METHOD': self.command, 'SCRIPT_NAME': '', 'PATH_INFO': unquote(path, 'latin-1'), 'QUERY_STRING': query,
            'SERVER_NAME': self.server.server_address[0], 'SERVER_PORT': str(self.server.server_address[1]), 'SERVER_PROTOCOL': self.request_version,
            'REMOTE_ADDR': self.client_address[0], 'CONTENT_LENGTH': size, 'CONTENT_TYPE': self.headers.get('Content-Type') or 'text/plain',
            'wsgi.version': (1, 0), 'wsgi.url_scheme': 'http', 'wsgi.input': self._request.stream, 'wsgi.errors': sys.stderr,
            'wsgi.multithread': False, 'wsgi.multiprocess': False, 'wsgi.run_once': False}
    def _answer(self):
        try:
            status, headers, body = _http_body.call(self.server.get_app(), self.get_environ())
        except Exception:
            traceback.print_exc()
            status, headers = '500 Internal Server Error', [('Content-Type', 'text/plain')]
            body = b'A server error occurred.  Please contact the administrator.'
        if isinstance(body, bytes) and not _http_body.has_length(headers):
            headers.append(('Content-Length', len(body)))
        import time
        first = [('Date', time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime())), ('Server', 'WSGIServer/0.2 CPython/' + sys.version.split()[0])]
        size = _http_body.send(self.wfile.write, ('HTTP/1.0 %s\r\n%s\r\n' % (status, ''.join(['%s: %s\r\n' % pair for pair in first + headers]))).encode('latin-1'), body)
        self.log_message('"%s" %s %s', self.requestline, status[:3], size)
        skip_body(self._request, self.connection, False)

def make_server(host, port, app, server_class=WSGIServer, handler_class=WSGIRequestHandler):
    server = server_class((host, port), handler_class)
    server.set_app(app)
    return server
