# uWSGI for Python's web applications: its own protocol, which nginx speaks by uwsgi_pass, and plain HTTP.
# Knowingly different: there is no master process that replaces workers; most options are taken and do nothing.
import _unsimulated
import importlib
import os
import signal
import socket
import sys
import threading
import time
import traceback
import _http_body
from _http_request import Request, body_of, read, skip_body

SHORT = {'s': 'socket', 'w': 'module', 'p': 'processes', 'H': 'home', 'M': 'master', 'b': 'buffer-size', 'l': 'listen'}
FLAGS = (
    'master', 'vacuum', 'die-on-term', 'enable-threads', 'need-app', 'lazy-apps', 'lazy', 'thunder-lock',
    'single-interpreter', 'disable-logging', 'log-master', 'strict', 'show-config', 'auto-procname', 'ignore-sigpipe',
    'ignore-write-errors', 'disable-write-exception', 'no-site', 'catch-exceptions', 'manage-script-name',
)

# These change how many requests are handled at once, or for how long.
UNSIMULATED = ('harakiri', 'gevent', 'async', 'cheaper', 'http-keepalive', 'http11-socket', 'http-timeout')

def _say(text):
    sys.stderr.write(text + '\n')

def _ini(path, settings):
    section = None
    with open(path) as file:
        for line in file.read().split('\n'):
            line = line.strip()
            if line.startswith('['):
                section = line.strip('[]')
            elif line and line[0] not in '#;' and section == 'uwsgi':
                name, _, value = line.partition('=')
                settings[name.strip()] = value.strip()

def _options(args):
    settings = {}
    at = 0
    while at < len(args):
        word = args[at]
        at += 1
        if not word.startswith('-'):
            if word.endswith('.ini'):
                _ini(word, settings)
            continue
        name, sign, value = word.lstrip('-').partition('=')
        name = name if word.startswith('--') else SHORT.get(name, name)
        if not sign and name not in FLAGS:
            value = args[at] if at < len(args) else ''
            at += 1
        if name == 'ini':
            _ini(value, settings)
        else:
            settings[name] = value
    return settings

def _load(settings):
    sys.path.insert(0, os.getcwd())
    if settings.get('pythonpath'):
        sys.path.insert(0, settings['pythonpath'])
    wanted = settings.get('callable', 'application')
    file = settings.get('wsgi-file') or settings.get('file')
    if file:
        sys.path.insert(0, os.path.dirname(os.path.abspath(file)))
        module = os.path.basename(file)[:-len('.py')]
    else:
        module, _, named = (settings.get('module') or settings.get('wsgi') or '').partition(':')
        wanted = named or wanted
    if not module:
        return None
    loaded = importlib.import_module(module)
    if not hasattr(loaded, wanted):
        _say('unable to find "%s" callable in file %s' % (wanted, file or module))
        return None
    return getattr(loaded, wanted)

def _more(conn, data, size):
    while len(data) < size:
        part = conn.recv(65536)
        if not part:
            return None
        data += part
    return data

def _packet(conn):
    # Four bytes of head, then names and values, each behind its length.
    data = _more(conn, b'', 4)
    if data is None:
        return None
    end = 4 + data[1] + data[2] * 256
    data = _more(conn, data, end)
    if data is None:
        return None
    at = 4
    texts = []
    while at < end:
        size = data[at] + data[at + 1] * 256
        texts.append(data[at + 2:at + 2 + size].decode())
        at += 2 + size
    environ = dict(zip(texts[::2], texts[1::2]))
    request = Request()
    request.expect(int(environ.get('CONTENT_LENGTH') or '0'), data[end:])
    request.stream = body_of(request, conn.recv)
    return environ, request

def _http(conn, peer):
    request = read(conn)
    if request is None:
        return None
    environ = {
        'REQUEST_METHOD': request.method, 'REQUEST_URI': request.target, 'PATH_INFO': request.path,
        'QUERY_STRING': request.target.partition('?')[2], 'SERVER_PROTOCOL': request.line.split(' ')[-1],
        'SERVER_NAME': socket.gethostname(), 'REMOTE_ADDR': peer, 'SERVER_PORT': '80',
    }
    for name, value in request.headers.items():
        name = name.upper().replace('-', '_')
        environ[name if name in ('CONTENT_TYPE', 'CONTENT_LENGTH') else 'HTTP_' + name] = value
    return environ, request

def _answer(app, environ, stream):
    if app is None:
        return '500 Internal Server Error', [('Content-Type', 'text/plain')], b'Internal Server Error'
    environ.setdefault('SCRIPT_NAME', '')
    environ.update({'wsgi.url_scheme': environ.get('REQUEST_SCHEME', 'http'), 'wsgi.input': stream, 'wsgi.errors': sys.stderr})
    return _http_body.call(app, environ)

def _serve(conn, app, peer, is_http, count, settings):
    asked = _http(conn, peer) if is_http else _packet(conn)
    if asked is None:
        return
    environ, request = asked
    begun = time.time()
    try:
        status, headers, page = _answer(app, environ, request.stream)
    except Exception:
        sys.stderr.write(traceback.format_exc())
        status, headers, page = '500 Internal Server Error', [('Content-Type', 'text/plain')], b'Internal Server Error'
    protocol = environ.get('SERVER_PROTOCOL', 'HTTP/1.1')
    lines = ['%s %s' % (protocol, status)] + ['%s: %s' % (name, value) for name, value in headers]
    head = '\r\n'.join(lines).encode() + b'\r\n\r\n'
    try:
        size = _http_body.send(conn.sendall, head, _http_body.dropped(page) if environ['REQUEST_METHOD'] == 'HEAD' else page)
    except Exception:
        return sys.stderr.write(traceback.format_exc())
    skip_body(request, conn, False)
    if 'disable-logging' not in settings:
        _say('[pid: %d|app: 0|req: %d/%d] %s () {%d vars in %d bytes} [%s] %s %s => generated %d bytes in %d msecs (%s %s) %d headers in %d bytes (1 switches on core 0)' % (
            os.getpid(), count, count, environ.get('REMOTE_ADDR', ''), len(environ), sum(len(str(name)) + len(str(value)) + 4 for name, value in environ.items()),
            time.strftime('%a %b %d %H:%M:%S %Y'), environ['REQUEST_METHOD'], environ.get('REQUEST_URI', ''), size,
            int((time.time() - begun) * 1000), protocol, status.partition(' ')[0], len(headers), len(head)))

def _count(settings, *names):
    given = next((settings[name] for name in names if name in settings), '')
    return os.cpu_count() if given == '%k' else max(1, int(given)) if given.isdigit() else 1

def run():
    settings = _options(sys.argv[1:])
    if settings.get('chdir'):
        os.chdir(settings['chdir'])
    _say('*** Starting uWSGI 2.0.23 (64bit) on [%s] ***' % time.strftime('%a %b %d %H:%M:%S %Y'))
    is_http = 'http' in settings or 'http-socket' in settings
    bind = settings.get('http') or settings.get('http-socket') or settings.get('socket') or settings.get('uwsgi-socket')
    if not bind:
        _say('The -s/--socket option is missing and stdin is not a socket.')
        sys.exit(1)
    host, sign, port = bind.rpartition(':')
    if not sign:
        raise NotImplementedError('not simulated: uWSGI on a Unix socket')
    server = socket.socket()
    server.bind((host or '0.0.0.0', int(port)))
    server.listen(int(settings.get('listen', 100)))
    _say('uwsgi socket 0 bound to TCP address %s fd 3' % bind)
    try:
        app = _load(settings)
    except Exception:
        sys.stderr.write(traceback.format_exc())
        app = None
    if app is None:
        _say('unable to load app 0 (mountpoint=\'\') (callable not found or import error)')
        _say('*** no app loaded. going in full dynamic mode ***')
        if 'need-app' in settings:
            sys.exit(22)
    _unsimulated.option('uwsgi', *[name for name in UNSIMULATED if name in settings])
    processes, threads = _count(settings, 'processes', 'workers'), _count(settings, 'threads')
    _say('spawned uWSGI worker 1%s (pid: %d, cores: %d)' % (' (and the only)' if processes == 1 else '', os.getpid(), threads))
    others = []
    for number in range(2, processes + 1):
        pid = os.fork()
        if not pid:
            others = []
            break
        others.append(pid)
        _say('spawned uWSGI worker %d (pid: %d, cores: %d)' % (number, pid, threads))
    def stop(number, frame):
        for pid in others:
            os.kill(pid, number)
        sys.exit(0)
    signal.signal(signal.SIGTERM, stop)
    signal.signal(signal.SIGINT, stop)
    count = 0
    def work():
        nonlocal count
        while True:
            conn, address = server.accept()
            count += 1
            try:
                _serve(conn, app, address[0], is_http, count, settings)
            except (BrokenPipeError, ConnectionResetError):
                pass
            finally:
                conn.close()
    for core in range(1, threads):
        threading.Thread(target=work, name='uWSGIWorker1Core%d' % core, daemon=True).start()
    work()
