# Our own flask.cli, for the parts of its interface that courses use.
import os
import sys

def _switch(args, name, variable, default):
    """--name or --no-name, or else an environment variable."""
    given = [arg == '--' + name for arg in args if arg in ('--' + name, '--no-' + name)]
    value = os.environ.get(variable, '').lower()
    return given[-1] if given else value not in ('0', 'false', 'no', 'off') if value else default

def get_debug_flag():
    return _switch((), 'debug', 'FLASK_DEBUG', os.environ.get('FLASK_ENV') == 'development')

def show_server_banner(env, debug, app_import_path, eager_loading):
    if os.environ.get('WERKZEUG_RUN_MAIN') == 'true':
        return
    if app_import_path is not None:
        message = " * Serving Flask app %r" % app_import_path
        if not eager_loading:
            message += " (lazy loading)"
        print(message, flush=True)
    print(" * Environment: " + env, flush=True)
    if env == 'production':
        print("   WARNING: This is a development server. Do not use it in a production deployment.", flush=True)
        print("   Use a production WSGI server instead.", flush=True)
    print(" * Debug mode: " + ('on' if debug else 'off'), flush=True)

def with_appcontext(f):
    # Commands run in the application's context anyway.
    return f

def _option(args, *names):
    for i, arg in enumerate(args):
        for name in names:
            if arg == name and i + 1 < len(args):
                return args[i + 1]
            if arg.startswith(name + '='):
                return arg[len(name) + 1:]
    return None

def _load(path):
    name, _, attribute = path.partition(':')
    if name.endswith('.py'):
        name = name[:-3]
    name = name.replace('/', '.')
    if os.getcwd() not in sys.path:
        sys.path.insert(0, os.getcwd())
    try:
        module = __import__(name)
    except ModuleNotFoundError as error:
        if error.name != name:
            raise
        print("Usage: flask run [OPTIONS]\nTry 'flask run --help' for help.\n\nError: Could not import %r." % name, file=sys.stderr)
        sys.exit(2)
    from .app import Flask
    module = sys.modules[name]
    for candidate in [attribute] if attribute else ['app', 'application']:
        app = getattr(module, candidate.replace('()', ''), None)
        if isinstance(app, Flask):
            return app
        if attribute and callable(app):
            return app()
    # One of another name will do if it is the only one.
    found = [each for each in vars(module).values() if isinstance(each, Flask)]
    if len(found) == 1 and not attribute:
        return found[0]
    for factory in ['create_app', 'make_app']:
        if hasattr(module, factory):
            return getattr(module, factory)()
    print("Usage: flask run [OPTIONS]\nTry 'flask run --help' for help.\n\nError: Failed to find Flask application or factory in module %r. Use '%s:name' to specify one." % (name, name), file=sys.stderr)
    sys.exit(2)

def _load_for_reloader(path):
    """After a change, a broken app answers with its error, so that the next change can fix it."""
    try:
        return _load(path)
    except Exception as error:
        if 'not simulated' in str(error):
            raise
        import traceback
        traceback.print_exc()
        def broken(request, error=error):
            raise error
        return broken

def _load_dotenv():
    paths = [path for path in ('.env', '.flaskenv') if os.path.isfile(path)]
    if not paths or _switch((), '', 'FLASK_SKIP_DOTENV', False):
        return
    try:
        from dotenv import load_dotenv
    except ImportError:
        return
    for path in paths:
        load_dotenv(path)

def main():
    args = sys.argv[1:]
    if args[:1] == ['--version']:
        print("Python %s\nFlask 2.1.2\nWerkzeug 2.1.2" % sys.version.split()[0])
        return 0
    _load_dotenv()
    path = _option(args, '--app', '-A') or os.environ.get('FLASK_APP')
    words = [arg for i, arg in enumerate(args) if not arg.startswith('--app=') and not {'--app', '-A'} & set(args[max(i - 1, 0):i + 1])]
    if 'run' not in args and (not words or words[0] in ('shell', 'routes', 'db') or words[0].startswith('-')):
        raise NotImplementedError('not simulated: this command of flask')
    if not path:
        for name in ['wsgi.py', 'app.py']:
            if os.path.isfile(name):
                path = name
                break
    env = os.environ.get('FLASK_ENV') or 'production'
    debug = get_debug_flag()
    if 'run' in args and _switch(args, 'debug', '', debug) != debug:
        debug = not debug
        os.environ['FLASK_DEBUG'] = str(int(debug))
    os.environ['FLASK_RUN_FROM_CLI'] = 'true'
    if not path:
        print("Usage: flask run [OPTIONS]\nTry 'flask run --help' for help.\n\nError: Could not locate a Flask application. You did not provide the \"FLASK_APP\" environment variable, and a \"wsgi.py\" or \"app.py\" module was not found in the current directory.", file=sys.stderr)
        return 2
    if 'run' not in args:
        app = _load(path)
        with app.app_context():
            return app.cli.main(words, 'flask')
    host = _option(args, '--host', '-h') or os.environ.get('FLASK_RUN_HOST') or '127.0.0.1'
    port = int(_option(args, '--port', '-p') or os.environ.get('FLASK_RUN_PORT') or 5000)
    show_server_banner(env, debug, path, False)
    from werkzeug.serving import is_running_from_reloader, run_simple
    app = _load_for_reloader(path) if is_running_from_reloader() else _load(path)
    extra, excluded = (_option(args, '--' + name) or os.environ.get('FLASK_RUN_' + name.upper().replace('-', '_'), '') for name in ('extra-files', 'exclude-patterns'))
    threaded = '--with-threads' in args or '--without-threads' not in args and os.environ.get('FLASK_RUN_WITH_THREADS', '').lower() not in ('0', 'false', 'no', 'off')
    return run_simple(host, port, app, _switch(args, 'reload', 'FLASK_RUN_RELOAD', debug), _switch(args, 'debugger', 'FLASK_RUN_DEBUGGER', debug),
                      extra and extra.split(':'), excluded and excluded.split(':'), threaded=threaded)
