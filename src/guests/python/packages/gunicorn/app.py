# gunicorn: a master process and its workers. Threads stand for the greenlets of gevent's and eventlet's workers.
import _http_body
import _posix
import _unsimulated
import importlib
import os
import signal
import socket
import sys
import time
import traceback
from _http_request import read, skip_body
from _prefork import Supervisor
from . import config

LEVELS = ['DEBUG', 'INFO', 'WARNING', 'ERROR', 'CRITICAL']
settings = {}

def _write(path, stream, line):
    if path == '-':
        stream.write(line)
        return stream.flush()
    with open(path, 'a') as file:
        file.write(line)

def _say(text, level='INFO', pid=None):
    if settings['loglevel'].upper() not in LEVELS[LEVELS.index(level) + 1:]:
        stamp = time.strftime('%Y-%m-%d %H:%M:%S %z')
        _write(settings['errorlog'], sys.stderr, '[%s] [%d] [%s] %s\n' % (stamp, pid or os.getpid(), level, text))

def _load(name):
    module, _, wanted = name.partition(':')
    wanted = wanted or 'application'
    loaded = importlib.import_module(module)
    bare = wanted.partition('(')[0]
    if not hasattr(loaded, bare):
        sys.stderr.write("Failed to find attribute '%s' in '%s'.\n" % (bare, module))
        sys.exit(4)
    return eval(wanted, {bare: getattr(loaded, bare)})

def _by_gateway(app, request):
    environ = {
        'REQUEST_METHOD': request.method, 'PATH_INFO': request.path, 'SCRIPT_NAME': '',
        'QUERY_STRING': request.target.partition('?')[2], 'SERVER_PROTOCOL': 'HTTP/1.1',
        'SERVER_NAME': 'localhost', 'SERVER_PORT': '80', 'REMOTE_ADDR': request.peer,
        'CONTENT_LENGTH': request.headers.get('Content-Length', ''), 'CONTENT_TYPE': request.headers.get('Content-Type', ''),
        'wsgi.url_scheme': 'http', 'wsgi.input': request.stream, 'wsgi.errors': sys.stderr,
    }
    for name, value in request.headers.items():
        environ['HTTP_' + name.upper().replace('-', '_')] = value
    return _http_body.call(app, environ)

def _answer(app, request):
    if not hasattr(app, 'wsgi_app') or not hasattr(app, 'make_response'):
        return _by_gateway(app, request)
    response = app(request)
    return response.status, list(response.headers.items()), _http_body.begun(response._body)

def _serve(conn, app, request, peer, keeps_alive):
    """Answers a request, and returns whether the connection stays open."""
    request.peer, log = peer, settings['accesslog']
    try:
        status, headers, body = _answer(app, request)
    except Exception:
        _say('Error handling request ' + request.target, 'ERROR')
        sys.stderr.write(traceback.format_exc())
        keeps_alive = False
        status, headers = '500 Internal Server Error', [('Content-Type', 'text/html')]
        body = b'<html>\n  <head>\n    <title>Internal Server Error</title>\n  </head>\n  <body>\n    <h1><p>Internal Server Error</p></h1>\n    \n  </body>\n</html>\n'
    if isinstance(body, bytes):
        headers = [each for each in headers if each[0] != 'Content-Length'] + [('Content-Length', len(body))]
    is_open_ended = request.method != 'HEAD' and not _http_body.has_length(headers)
    is_chunked = is_open_ended and request.version == 'HTTP/1.1'
    keeps_alive = keeps_alive and is_chunked == is_open_ended
    lines = ['HTTP/1.1 ' + status, 'Server: gunicorn', 'Date: ' + time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime()), 'Connection: ' + ('keep-alive' if keeps_alive else 'close')]
    lines += ['Transfer-Encoding: chunked'] * is_chunked + ['%s: %s' % (name.strip(), value) for name, value in headers]
    try:
        size = _http_body.send(conn.sendall, '\r\n'.join(lines).encode() + b'\r\n\r\n', _http_body.dropped(body) if request.method == 'HEAD' else body, is_chunked)
    except (BrokenPipeError, ConnectionResetError):
        raise
    except Exception:
        _say('Error handling request\n' + traceback.format_exc().rstrip(), 'ERROR')
        return False
    if log:
        stamp = time.strftime('%d/%b/%Y:%H:%M:%S %z')
        agent = request.headers.get('User-Agent', '-')
        _write(log, sys.stdout, '%s - - [%s] "%s" %s %d "-" "%s"\n' % (peer, stamp, request.line, status.split(' ')[0], size, agent))
    return skip_body(request, conn, keeps_alive)

def _time_out(number, frame):
    _say('WORKER TIMEOUT (pid:%d)' % os.getpid(), 'CRITICAL', os.getppid())
    _posix.note_timeout(settings['timeout'])
    sys.exit(1)

def _accept(server, app, timeout):
    served = 0
    while not 0 < settings['max_requests'] <= served:
        try:
            conn, address = server.accept()
        except OSError:
            return
        served += 1
        _posix.alarm(timeout * 1000000)
        try:
            request = read(conn)
            if request:
                _serve(conn, app, request, address[0], False)
        except (BrokenPipeError, ConnectionResetError):
            pass
        finally:
            _posix.alarm(0)
            conn.close()
    _say('Autorestarting worker after current request.')

def _heartbeat(loop):
    """Postpones the timeout for as long as nothing blocks the event loop."""
    _posix.alarm(settings['timeout'] * 1000000)
    loop.call_later(settings['timeout'] / 2, _heartbeat, loop)

def _threads(kind):
    if 'gevent' in kind or 'eventlet' in kind:
        return settings['worker_connections']
    return settings['threads'] if 'gthread' in kind else 0

def _work(server, app, kind):
    _say('Booting worker with pid: %d' % os.getpid())
    # Closing the listener ends the loop, but lets the current request finish.
    signal.signal(signal.SIGTERM, lambda number, frame: server.close())
    for number in (signal.SIGINT, signal.SIGQUIT):
        signal.signal(number, lambda number, frame: sys.exit(0))
    signal.signal(signal.SIGALRM, _time_out)
    try:
        app = app or _load(settings['wsgi_app'])
        if _threads(kind):
            from .gthread import ThreadWorker
            return ThreadWorker(server, _threads(kind), settings, _say, lambda conn, *details: _serve(conn, app, *details)).run()
        if not kind.startswith('uvicorn'):
            return _accept(server, app, settings['timeout'] if kind == 'sync' else 0)
        from uvicorn.server import Server
        worker = Server(app, _say, settings['accesslog'], keep_alive=settings['keepalive'])
        if settings['timeout']:
            _heartbeat(worker.loop)
        return worker.run(lambda: server)
    except Exception as error:
        if 'not simulated' in str(error):
            raise
        _say('Exception in worker process\n' + traceback.format_exc().rstrip(), 'ERROR')
        return 3
    finally:
        _say('Worker exiting (pid: %d)' % os.getpid())

def _report(event, *details):
    text = {'signal': 'Handling signal: %s', 'killed': 'Worker with pid %d was terminated due to signal %d', 'changed': 'Worker reloading: %s modified'}
    _say(text[event] % details, 'WARNING' if event == 'killed' else 'INFO')

def _address(bind):
    if bind.startswith(('unix:', 'fd:')):
        raise NotImplementedError('not simulated: gunicorn on a Unix socket')
    bind = bind[len('tcp://'):] if bind.startswith('tcp://') else bind
    host, _, port = (bind if ':' in bind.rpartition(']')[2] else bind + ':8000').rpartition(':')
    if not port.strip().isdigit():
        sys.exit('\nError: %r is not a valid port number.\n' % port)
    return host, port

def _listen(host, port):
    server = socket.socket()
    server.bind((host.strip('[]') or '0.0.0.0', int(port)))
    server.listen(settings['backlog'])
    _say('Listening at: http://%s:%s (%d)' % (host or '0.0.0.0', port, os.getpid()))
    return server

def run():
    settings.update(config.load())
    address = _address(settings['bind'][0])
    for other in settings['bind'][1:]:
        _unsimulated.option('gunicorn', 'bind=' + other)
    os.chdir(settings['chdir'])
    sys.path[:0] = [os.path.abspath(path) for path in settings['pythonpath'].split(',') + ['.'] if path]
    os.environ.update(dict(each.split('=', 1) for each in settings['raw_env']))
    app = (settings['preload_app'] or settings['check_config']) and _load(settings['wsgi_app'])
    if settings['check_config'] or settings['daemon'] and _posix.fork():
        return 0
    if settings['daemon']:
        _posix.setsid()
        for fd in (0, 1, 2):
            _posix.dup2(_posix.open('/dev/null', 2), fd)
    if settings['pidfile']:
        with open(settings['pidfile'], 'w') as file:
            print(os.getpid(), file=file)
    _say('Starting gunicorn 20.1.0')
    server = _listen(*address)
    kind = 'gthread' if settings['worker_class'] == 'sync' and settings['threads'] > 1 else settings['worker_class']
    _say('Using worker: ' + kind)
    if kind != 'sync' and not kind.startswith('uvicorn') and not _threads(kind):
        _unsimulated.option('gunicorn', 'worker_class=' + kind)
    master = Supervisor(settings['workers'], lambda: _work(server, app, kind), _report)
    cause = master.run(settings['reload'])
    server.close()
    master.stop(signal.SIGTERM if cause == 'term' else signal.SIGQUIT, settings['graceful_timeout'])
    _say('Shutting down: Master')
    if master.failure:
        _say('Reason: App failed to load.' if master.failure == 4 else 'Reason: Worker failed to boot.')
    return master.failure
