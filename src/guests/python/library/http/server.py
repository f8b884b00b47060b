# Our own http.server, with the interface of CPython's.
import _http_body
import os
import socketserver
import sys
import time
from urllib.parse import unquote, quote

_REASONS = {200: 'OK', 201: 'Created', 204: 'No Content', 301: 'Moved Permanently', 302: 'Found', 304: 'Not Modified', 400: 'Bad Request', 403: 'Forbidden', 404: 'File not found', 405: 'Method Not Allowed', 500: 'Internal Server Error', 501: 'Unsupported method'}
_TYPES = {'.html': 'text/html', '.htm': 'text/html', '.txt': 'text/plain', '.py': 'text/x-python', '.css': 'text/css', '.js': 'application/javascript', '.json': 'application/json', '.png': 'image/png', '.jpg': 'image/jpeg', '.svg': 'image/svg+xml'}

def _reason(code):
    if code in _REASONS:
        return _REASONS[code]
    from http import HTTPStatus
    return next((each.phrase for each in HTTPStatus if each == code), '')

class _Headers(dict):
    def get(self, key, default=None):
        for name, value in self.items():
            if name.lower() == key.lower():
                return value
        return default
    def __getitem__(self, key):
        return self.get(key)

class BaseHTTPRequestHandler(socketserver.StreamRequestHandler):
    server_version = 'BaseHTTP/0.6'
    protocol_version = 'HTTP/1.0'
    def handle(self):
        self._headers_buffer = []
        self.close_connection = False
        while not self.close_connection:
            self.close_connection = True
            try:
                self.handle_one_request()
            except TimeoutError as error:
                return self.log_error('Request timed out: %r', error)
    def handle_one_request(self):
        line = self.rfile.readline().decode().rstrip('\r\n')
        if not line:
            return
        self.requestline = line
        words = line.split()
        self.command, self.path = words[0], words[1]
        self.request_version = words[2] if len(words) > 2 else 'HTTP/0.9'
        self.headers = _Headers()
        while True:
            header = self.rfile.readline().decode().rstrip('\r\n')
            if not header:
                break
            name, _, value = header.partition(':')
            self.headers[name] = value.strip()
        wish = self.headers.get('Connection', 'keep-alive' if self.request_version == 'HTTP/1.1' else 'close').lower()
        self.close_connection = self.protocol_version != 'HTTP/1.1' or wish == 'close'
        method = getattr(self, 'do_' + self.command, None)
        if method is None:
            self.send_error(501, 'Unsupported method (%r)' % self.command)
            return
        method()
    def address_string(self):
        return self.client_address[0]
    def version_string(self):
        return self.server_version + ' Python/' + sys.version.split()[0]
    def date_time_string(self):
        return time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime())
    def log_date_time_string(self):
        return time.strftime('%d/%b/%Y %H:%M:%S')
    def send_response(self, code, message=None):
        self.log_request(code)
        self._headers_buffer.append('%s %d %s\r\n' % (self.protocol_version, code, message or _reason(code)))
        self.send_header('Server', self.version_string())
        self.send_header('Date', self.date_time_string())
    def send_header(self, name, value):
        if name.lower() == 'connection' and str(value).lower() in ('close', 'keep-alive'):
            self.close_connection = str(value).lower() == 'close'
        self._headers_buffer.append('%s: %s\r\n' % (name, value))
    def end_headers(self):
        self._headers_buffer.append('\r\n')
        self.wfile.write(''.join(self._headers_buffer).encode())
        self._headers_buffer = []
    def send_error(self, code, message=None, explain=None):
        message = message or _reason(code)
        self.log_error('code %d, message %s', code, message)
        explain = {404: 'Nothing matches the given URI', 501: 'Server does not support this operation'}.get(code, '')
        body = ('<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 4.01//EN"\n        "http://www.w3.org/TR/html4/strict.dtd">\n<html>\n    <head>\n        <meta http-equiv="Content-Type" content="text/html;charset=utf-8">\n        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>\n        <p>Error code: %d</p>\n        <p>Message: %s.</p>\n        <p>Error code explanation: %d - %s.</p>\n    </body>\n</html>\n' % (code, message, code, explain)).encode()
        self.send_response(code, message)
        self.send_header('Connection', 'close')
        self.send_header('Content-Type', 'text/html;charset=utf-8')
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        if self.command != 'HEAD':
            self.wfile.write(body)
    def log_request(self, code='-', size='-'):
        self.log_message('"%s" %s %s', self.requestline, str(code), str(size))
    def log_error(self, format, *args):
        self.log_message(format, *args)
    def log_message(self, format, *args):
        sys.stderr.write('%s - - [%s] %s\n' % (self.client_address[0], self.log_date_time_string(), format % args))

class SimpleHTTPRequestHandler(BaseHTTPRequestHandler):
    server_version = 'SimpleHTTP/0.6'
    directory = None
    def do_GET(self):
        self._send(True)
    def do_HEAD(self):
        self._send(False)
    def _send(self, with_body):
        shown = unquote(self.path.partition('?')[0].partition('#')[0])
        path = os.path.normpath(os.path.join(self.directory or os.getcwd(), os.path.normpath('/' + shown).lstrip('/')))
        if os.path.isdir(path):
            if not shown.endswith('/'):
                self.send_response(301)
                self.send_header('Location', self.path + '/')
                self.send_header('Content-Length', '0')
                self.end_headers()
                return
            for index in ('index.html', 'index.htm'):
                if os.path.exists(os.path.join(path, index)):
                    path = os.path.join(path, index)
                    break
            else:
                return self._list(path, shown, with_body)
        try:
            body, size = _http_body.of_file(open(path, 'rb'))
        except OSError:
            self.send_error(404, 'File not found')
            return
        self.send_response(200)
        self.send_header('Content-type', _TYPES.get(os.path.splitext(path)[1], 'application/octet-stream'))
        self.send_header('Content-Length', str(size))
        self.send_header('Last-Modified', time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime(os.path.getmtime(path))))
        self.end_headers()
        _http_body.send(self.wfile.write, b'', body if with_body else _http_body.dropped(body))
    def _list(self, path, shown, with_body):
        rows = ['<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 4.01//EN" "http://www.w3.org/TR/html4/strict.dtd">', '<html>\n<head>', '<meta http-equiv="Content-Type" content="text/html; charset=utf-8">', '<title>Directory listing for %s</title>\n</head>' % shown, '<body>\n<h1>Directory listing for %s</h1>' % shown, '<hr>\n<ul>']
        for name in sorted(os.listdir(path), key=lambda n: n.lower()):
            full = os.path.join(path, name)
            mark = '/' if os.path.isdir(full) else ''
            rows.append('<li><a href="%s">%s</a></li>' % (quote(name + mark), name + mark))
        rows.append('</ul>\n<hr>\n</body>\n</html>\n')
        data = '\n'.join(rows).encode()
        self.send_response(200)
        self.send_header('Content-type', 'text/html; charset=utf-8')
        self.send_header('Content-Length', str(len(data)))
        self.end_headers()
        if with_body:
            self.wfile.write(data)

class HTTPServer(socketserver.TCPServer):
    allow_reuse_address = True
    def server_activate(self):
        super().server_activate()
        self.server_port = self.server_address[1]

class ThreadingHTTPServer(socketserver.ThreadingMixIn, HTTPServer):
    daemon_threads = True

def main():
    args = sys.argv[1:]
    port, host = 8000, '0.0.0.0'
    while args:
        arg = args.pop(0)
        if arg in ('--bind', '-b'):
            host = args.pop(0)
        elif arg in ('--directory', '-d'):
            SimpleHTTPRequestHandler.directory = args.pop(0)
        else:
            port = int(arg)
    with ThreadingHTTPServer((host, port), SimpleHTTPRequestHandler) as server:
        print('Serving HTTP on %s port %d (http://%s:%d/) ...' % (host, port, host, port))
        try:
            server.serve_forever()
        except KeyboardInterrupt:
            print('\nKeyboard interrupt received, exiting.')
            sys.exit(0)

if __name__ == '__main__':
    main()
