# The development server. It closes the connection after each response, as Werkzeug does.
# Lines of its log are those of Werkzeug 2.1.2.
#@ -
import _http_body
import os
import socket
import socketserver
import sys
import time
import traceback
from html import escape
from _http_request import read, skip_body
from flask.exceptions import http_error
from flask.wrappers import Response

def _log(text):
    sys.stderr.write(text + '\n')

def _style(line, code):
    if code < 200:
        return '\x1b[1m' + line + '\x1b[0m'
    if code == 200:
        return line
    if code == 304:
        return '\x1b[36m' + line + '\x1b[0m'
    if 300 <= code < 400:
        return '\x1b[32m' + line + '\x1b[0m'
    if code == 404:
        return '\x1b[33m' + line + '\x1b[0m'
    if 400 <= code < 500:
        return '\x1b[31m\x1b[1m' + line + '\x1b[0m'
    return '\x1b[35m\x1b[1m' + line + '\x1b[0m'

def _page(error, trace):
    said = escape('%s: %s' % (type(error).__name__, error))
    return '''<!doctype html>
<html lang=en>
  <head>
    <title>%s
 // Werkzeug Debugger</title>
  </head>
  <body>
    <h1>%s</h1>
    <p class="errormsg">%s</p>
    <h2 class="traceback">Traceback <em>(most recent call last)</em></h2>
    <pre>%s</pre>
  </body>
</html>
''' % (said, type(error).__name__, said, escape(trace))

def _answer(conn, app, peer, debugger, protocol):
    raw = read(conn)
    if raw is None:
        return
    raw.peer = peer
    failure = None
    try:
        response = app(raw)
        body = _http_body.begun(response._body)
    except Exception as error:
        failure = traceback.format_exc()
        response = Response(_page(error, failure), status=500) if debugger else http_error(500).get_response()
        failure, body = failure if debugger else 'Error on request:\n' + failure, response.data
    stamp = time.strftime('%d/%b/%Y %H:%M:%S')
    _log('%s - - [%s] "%s" %d -' % (peer, stamp, _style(raw.line, response.status_code), response.status_code))
    if failure:
        _log(failure.rstrip('\n'))
    version = sys.version.split()[0]
    lines = [protocol + ' ' + response.status, 'Server: Werkzeug/2.1.2 Python/' + version,
             'Date: ' + time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime())]
    bare = response.status_code in (204, 304)
    for name, value in response.headers.items():
        if name == 'Content-Length' and isinstance(body, bytes):
            value = len(body)
        if name != 'Content-Length' or not bare:
            lines.append('%s: %s' % (name.strip(), value))
    body = _http_body.dropped(body) if raw.method == 'HEAD' or bare else body
    is_chunked = not isinstance(body, bytes) and 'Content-Length' not in response.headers and protocol == 'HTTP/1.1'
    lines += ['Transfer-Encoding: chunked'] * is_chunked + ['Connection: close']
    try:
        _http_body.send(conn.sendall, '\r\n'.join(lines).encode() + b'\r\n\r\n', body, is_chunked)
    except ConnectionError:
        pass
    except Exception:
        _log('Error on request:\n' + traceback.format_exc().rstrip('\n'))
    skip_body(raw, conn, False)

class _Serial(socketserver.TCPServer):
    request_queue_size = 128

class _Threaded(socketserver.ThreadingMixIn, _Serial):
    daemon_threads = True

class _Forking(socketserver.ForkingMixIn, _Serial):
    pass

def is_running_from_reloader():
    return os.environ.get('WERKZEUG_RUN_MAIN') == 'true'

def _log_startup(hostname, port):
    if hostname == '0.0.0.0':
        own = socket.interfaces()
        _log(' * Running on all addresses (0.0.0.0)\n'
             '   WARNING: This is a development server. Do not use it in a production deployment.\n'
             ' * Running on http://127.0.0.1:%d\n * Running on http://%s:%d (Press CTRL+C to quit)' % (port, own[0] if own else '127.0.0.1', port))
    else:
        _log(' * Running on http://%s:%d (Press CTRL+C to quit)' % (hostname, port))

def run_simple(hostname, port, application, use_reloader=False, use_debugger=False, extra_files=None, exclude_patterns=None,
               reloader_interval=1, threaded=False, processes=1, **kw):
    if threaded and processes > 1:
        raise ValueError('Cannot have a multi-thread and multi-process server.')
    kind = _Threaded if threaded else _Forking if processes > 1 else _Serial
    protocol = 'HTTP/1.0' if kind is _Serial else 'HTTP/1.1'
    is_child = is_running_from_reloader() and 'WERKZEUG_SERVER_FD' in os.environ
    try:
        server = kind((hostname, port), lambda conn, peer, _: _answer(conn, application, peer[0], use_debugger, protocol), not is_child)
        server.max_children = processes
    except OSError as error:
        if error.errno == 98:
            _log('Address already in use\nPort %d is in use by another program. Either identify and stop that program, or start the server with a different port.' % port)
            sys.exit(1)
        raise
    # The parent keeps the socket, so requests wait during a restart.
    if is_child:
        server.socket = socket.socket(fileno=int(os.environ['WERKZEUG_SERVER_FD']))
    else:
        _log_startup(hostname, port)
    if use_reloader and not is_child:
        from _reloader import keep_restarting
        variables = {'WERKZEUG_RUN_MAIN': 'true', 'WERKZEUG_SERVER_FD': '3'}
        return keep_restarting(variables, lambda: _log(' * Restarting with stat'), [server.fileno()])
    if use_debugger and is_child:
        _log(' * Debugger is active!\n * Debugger PIN: 135-791-113')
    if use_reloader:
        from _reloader import serve_and_watch
        report = lambda path: _log(' * Detected change in %r, reloading' % path)
        return serve_and_watch(server.serve_forever, report, extra_files or (), exclude_patterns or (), reloader_interval)
    try:
        server.serve_forever()
    except KeyboardInterrupt:
        pass
