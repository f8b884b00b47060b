# Our own flask.cli, for the parts of its interface that courses use.
import os
import sys

def show_server_banner(env, debug, app_import_path, eager_loading):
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

def main():
    args = sys.argv[1:]
    if args[:1] == ['--version']:
        print("Python %s\nFlask 2.1.2\nWerkzeug 2.1.2" % sys.version.split()[0])
        return 0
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
    debug = os.environ.get('FLASK_DEBUG', '') not in ('', '0', 'false') or env == 'development'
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
    app = _load(path)
    from werkzeug.serving import run_simple
    threaded = '--with-threads' in args or '--without-threads' not in args and os.environ.get('FLASK_RUN_WITH_THREADS', '').lower() not in ('0', 'false', 'no', 'off')
    return run_simple(host, port, app, use_debugger=debug, threaded=threaded)
