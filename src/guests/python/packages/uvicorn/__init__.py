# uvicorn's command line and options, and its parent process for --workers and --reload.
import _unsimulated
import importlib
import os
import signal
import socket
import sys
import traceback
from _prefork import Supervisor
from .server import Server
__version__ = '0.24.0'
_quiet = False

def _say(text, level='INFO'):
    if level != 'INFO' or not _quiet:
        sys.stderr.write('%s %s\n' % ((level + ':').ljust(9), text))

def load(name, factory=False):
    module, _, wanted = name.partition(':')
    if not wanted:
        _say('Error loading ASGI app. Import string "%s" must be in format "<module>:<attribute>".' % name, 'ERROR')
        sys.exit(1)
    sys.path.insert(0, os.getcwd())
    try:
        found = importlib.import_module(module)
    except ModuleNotFoundError as error:
        if error.name != module:
            raise
        _say('Error loading ASGI app. Could not import module "%s".' % module, 'ERROR')
        sys.exit(1)
    for part in wanted.split('.'):
        if not hasattr(found, part):
            _say('Error loading ASGI app. Attribute "%s" not found in module "%s".' % (wanted, module), 'ERROR')
            sys.exit(1)
        found = getattr(found, part)
    return found() if factory else found

def _listen(host, port, backlog):
    listener = socket.socket()
    try:
        listener.bind((host, port))
        listener.listen(int(backlog))
    except OSError as error:
        _say('[Errno %s] error while attempting to bind on address (%r, %d): %s' % (error.errno, host, port, str(error.strerror).lower()), 'ERROR')
        sys.exit(1)
    _say('Uvicorn running on http://%s:%d (Press CTRL+C to quit)' % (host, port))
    return listener

def _report(event, subject, *details):
    if event == 'changed':
        _say("StatReload detected changes in '%s'. Reloading..." % os.path.relpath(subject), 'WARNING')
    elif event == 'killed':
        _say('Child process [%d] died' % subject)

def _supervise(serve, listener, workers, reload, folders):
    def work():
        if reload:
            # The real worker is a new interpreter, without the modules that a script imported before `run`.
            from _reloader import own_modules
            tops = {name.partition('.')[0] for name in own_modules()} - {'__main__'}
            for name in [name for name in sys.modules if name.partition('.')[0] in tops]:
                del sys.modules[name]
        try:
            return serve(lambda: listener)
        except Exception as error:
            if 'not simulated' in str(error):
                raise
            traceback.print_exc()
        except SystemExit:
            pass
        return 3
    role = '%s process [%d]' % ('reloader' if reload else 'parent', os.getpid())
    _say('Started ' + role + (' using StatReload' if reload else ''))
    parent = Supervisor(1 if reload else workers, work, _report)
    parent.run(reload, folders)
    parent.stop(signal.SIGTERM, float('inf'))
    _say('Stopping ' + role)
    return parent.failure

def run(app, *, host='127.0.0.1', port=8000, workers=None, reload=False, factory=False, access_log=True, log_level=None, app_dir=None,
        env_file=None, timeout_graceful_shutdown=None, timeout_keep_alive=5, backlog=2048, reload_dirs=(), **options):
    global _quiet
    if options.get('ssl_keyfile'):
        raise NotImplementedError('not simulated: TLS in Python')
    for name in options:
        _unsimulated.option('uvicorn', name)
    _quiet = log_level in ('warning', 'error', 'critical')
    if app_dir:
        sys.path.insert(0, app_dir)
    if env_file:
        from dotenv import load_dotenv
        load_dotenv(env_file)
    def serve(listen):
        loaded = load(app, factory) if isinstance(app, str) else app() if factory else app
        return Server(loaded, _say, access_log and not _quiet, timeout_graceful_shutdown and int(timeout_graceful_shutdown), int(timeout_keep_alive)).run(listen)
    workers = int(workers or os.environ.get('WEB_CONCURRENCY', 1))
    folders = [reload_dirs] if isinstance(reload_dirs, str) else reload_dirs or ()
    folders = sorted(os.path.abspath(each) for each in folders if os.path.isdir(each)) or [os.getcwd()]
    if reload:
        _say('Will watch for changes in these directories: %r' % folders)
    if workers == 1 and not reload:
        code = serve(lambda: _listen(host, int(port), backlog))
    elif isinstance(app, str):
        code = _supervise(serve, _listen(host, int(port), backlog), workers, reload, folders)
    else:
        _say("You must pass the application as an import string to enable 'reload' or 'workers'.", 'WARNING')
        code = 1
    if code:
        sys.exit(code)

_VALUED = ('host', 'port', 'uds', 'fd', 'reload-dir', 'reload-include', 'reload-exclude', 'reload-delay', 'workers', 'loop', 'http', 'ws', 'lifespan', 'interface', 'env-file', 'log-config', 'log-level', 'forwarded-allow-ips', 'root-path', 'limit-concurrency', 'backlog', 'limit-max-requests', 'timeout-keep-alive', 'timeout-graceful-shutdown', 'ssl-keyfile', 'ssl-certfile', 'header', 'app-dir')
def main():
    args, name = sys.argv[1:], os.environ.get('UVICORN_APP')
    variables = {key: 'UVICORN_' + key.upper().replace('-', '_') for key in _VALUED}
    options = {key: os.environ[variable] for key, variable in variables.items() if os.environ.get(variable)}
    options['reload'] = os.environ.get('UVICORN_RELOAD', '').lower() in ('1', 'true', 't', 'yes', 'y', 'on')
    while args:
        arg = args.pop(0)
        if not arg.startswith('--'):
            name = arg
            continue
        key, mark, value = arg[2:].partition('=')
        if key == 'version':
            print('Running uvicorn %s with CPython %s on Linux' % (__version__, sys.version.split()[0]))
            return
        options[key] = value if mark else args.pop(0) if key in _VALUED and args else True
        if key == 'reload-dir':
            options.setdefault('reload-dirs', []).append(options.pop(key))
    if name is None:
        sys.stderr.write("Usage: uvicorn [OPTIONS] APP\nTry 'uvicorn --help' for help.\n\nError: Missing argument 'APP'.\n")
        sys.exit(2)
    options['access-log'] = not options.pop('no-access-log', False)
    run(name, **{key.replace('-', '_'): value for key, value in options.items()})
