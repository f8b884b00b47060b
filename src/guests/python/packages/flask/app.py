# flask/app.py as `pip install flask` leaves it here: our own Flask, for the parts of its interface that
# courses use.
# Its frames stand on the lines that Flask 2.1.2's have, so that tracebacks read alike: `#@ line` says where
# the next one stands.
import os
import sys
import json as _json
import traceback
import logging
import threading
from .wrappers import Request, Response
from .globals import AppContext, request, _state
from .sessions import Session
from .routing import Rule, NotFound, RequestRedirect, not_allowed
from .exceptions import HTTPException, http_error

class Config(dict):
    def from_pyfile(self, filename, silent=False):
        module = type(sys)('config')
        module.__file__ = os.path.join(self.root_path, filename)
        if silent and not os.path.isfile(module.__file__):
            return False
        with open(module.__file__) as file:
            exec(compile(file.read(), module.__file__, 'exec'), module.__dict__)
        self.from_object(module)
        return True
    def from_prefixed_env(self, prefix='FLASK'):
        for key, value in sorted(os.environ.items()):
            if key.startswith(prefix + '_'):
                try:
                    value = _json.loads(value)
                except ValueError:
                    pass
                self[key[len(prefix) + 1:]] = value
        return True
    def from_object(self, obj):
        if isinstance(obj, str):
            from werkzeug.utils import import_string
            obj = import_string(obj)
        for key in dir(obj):
            if key.isupper():
                self[key] = getattr(obj, key)
    def from_mapping(self, mapping=None, **more):
        self.update(mapping or {}, **more)
        return True
    def from_envvar(self, name, silent=False):
        if name not in os.environ and not silent:
            raise RuntimeError("The environment variable %r is not set and as such configuration could not be loaded." % name)
        return name in os.environ and self.from_pyfile(os.environ[name], silent)

class _Scaffold:
    def route(self, rule, **options):
        def decorator(f):
            self.add_url_rule(rule, options.pop('endpoint', None), f, **options)
            return f
        return decorator
    def get(self, rule, **options):
        return self.route(rule, methods=['GET'], **options)
    def post(self, rule, **options):
        return self.route(rule, methods=['POST'], **options)
    def put(self, rule, **options):
        return self.route(rule, methods=['PUT'], **options)
    def delete(self, rule, **options):
        return self.route(rule, methods=['DELETE'], **options)
    def patch(self, rule, **options):
        return self.route(rule, methods=['PATCH'], **options)
    def before_request(self, f):
        self.before_request_funcs.append(f)
        return f
    def after_request(self, f):
        self.after_request_funcs.append(f)
        return f
    def teardown_request(self, f):
        self.teardown_request_funcs.append(f)
        return f
    def register_error_handler(self, code, f):
        self.errorhandler(code)(f)
    @property
    def cli(self):
        if '_cli' not in self.__dict__:
            import click
            self._cli = click.Group(self.name)
        return self._cli
    def context_processor(self, f):
        self.template_context_processors.append(f)
        return f
    def errorhandler(self, code):
        def decorator(f):
            self.error_handlers[code if isinstance(code, int) else getattr(code, 'code', None) or code] = f
            return f
        return decorator

class Blueprint(_Scaffold):
    def __init__(self, name, import_name, url_prefix=None, **options):
        self.name = name
        self.import_name = import_name
        self.url_prefix = url_prefix
        self.rules = []
        self.before_request_funcs = []
        self.after_request_funcs = []
        self.template_context_processors = []
        self.error_handlers = {}
        self.teardown_request_funcs = []
        self._later = []
    def add_url_rule(self, rule, endpoint=None, view_func=None, **options):
        self.rules.append((rule, endpoint or view_func.__name__, view_func, options))
    def record(self, f):
        from types import SimpleNamespace
        self._later.append(lambda app: f(SimpleNamespace(app=app, blueprint=self)))
    def _for_app(self, register, f):
        self._later.append(lambda app: register(app)(f))
        return f
    def before_app_request(self, f):
        return self._for_app(lambda app: app.before_request, f)
    def after_app_request(self, f):
        return self._for_app(lambda app: app.after_request, f)
    def app_context_processor(self, f):
        return self._for_app(lambda app: app.context_processor, f)
    def app_errorhandler(self, code):
        return lambda f: self._for_app(lambda app: app.errorhandler(code), f)

def _setting(key):
    return property(lambda self: self.config[key], lambda self, value: self.config.__setitem__(key, value))

class _Map:
    def __init__(self, rules):
        self.iter_rules = lambda: iter(rules)

class Flask(_Scaffold):
    request_class = Request
    response_class = Response
    debug, testing, secret_key = _setting('DEBUG'), _setting('TESTING'), _setting('SECRET_KEY')
    def __init__(self, import_name, static_url_path=None, static_folder='static', template_folder='templates', instance_path=None, instance_relative_config=False, **options):
        self.import_name = import_name
        module = sys.modules.get(import_name)
        file = getattr(module, '__file__', None)
        self.root_path = os.path.dirname(os.path.abspath(file)) if file else os.getcwd()
        if import_name == '__main__':
            self.name = os.path.splitext(os.path.basename(file))[0] if file else '__main__'
        else:
            self.name = import_name
        self.static_folder = static_folder and os.path.join(self.root_path, static_folder)
        self.template_folder = os.path.join(self.root_path, template_folder)
        from .cli import get_debug_flag
        debug = get_debug_flag()
        self.env = os.environ.get('FLASK_ENV') or 'production'
        self.config = Config(ENV=self.env, DEBUG=debug, TESTING=False, SECRET_KEY=None,
                             JSON_SORT_KEYS=True)
        above = os.path.dirname(self.root_path) if hasattr(module, '__path__') or getattr(module, '__package__', None) else self.root_path
        self.instance_path = instance_path or os.path.join(above, 'instance')
        self.config.root_path = self.instance_path if instance_relative_config else self.root_path
        self.extensions, self.json = {}, sys.modules['flask.json'].Provider()
        self.teardown_request_funcs, self.teardown_appcontext_funcs, self.shell_context_processors = [], [], []
        self._filters, self._globals = {}, {}
        self.rules = []
        self.url_map = _Map(self.rules)
        self.view_functions = {}
        self.before_request_funcs = []
        self.after_request_funcs = []
        self.before_first, self._first_lock = [], threading.Lock()
        self.template_context_processors = []
        self.error_handlers = {}
        self.blueprints = {}
        self._logger = None
        if static_folder is not None:
            place = '/' + os.path.basename(static_folder.rstrip('/')) if static_url_path is None else static_url_path
            self.add_url_rule(place.rstrip('/') + '/<path:filename>', 'static', self._static)
    def teardown_appcontext(self, f):
        self.teardown_appcontext_funcs.append(f)
        return f
    def shell_context_processor(self, f):
        self.shell_context_processors.append(f)
        return f
    def template_filter(self, name=None):
        return lambda f: self._filters.setdefault(name or f.__name__, f)
    def template_global(self, name=None):
        return lambda f: self._globals.setdefault(name or f.__name__, f)
    def send_static_file(self, filename):
        return self._static(filename)
    def open_resource(self, resource, mode='rb'):
        return open(os.path.join(self.root_path, resource), mode)
    def __repr__(self):
        return "<Flask %r>" % self.name
    def _static(self, filename):
        from . import send_from_directory
        return send_from_directory(self.static_folder, filename)
    def before_first_request(self, f):
        self.before_first.append(f)
        return f
    def add_url_rule(self, rule, endpoint=None, view_func=None, methods=None, **options):
        endpoint = endpoint or view_func.__name__
        known = self.view_functions.get(endpoint)
        if known is not None and view_func is not None and known != view_func:
            raise AssertionError("View function mapping is overwriting an existing endpoint function: %s" % endpoint)
        self.view_functions[endpoint] = view_func or known
        self.rules.append(Rule(rule, endpoint, methods or getattr(view_func, 'methods', None) or ['GET'], options.get('defaults')))
    def register_blueprint(self, blueprint, url_prefix=None, **options):
        prefix = url_prefix or blueprint.url_prefix or ''
        self.blueprints[blueprint.name] = blueprint
        for rule, endpoint, f, more in blueprint.rules:
            self.add_url_rule(prefix + rule, blueprint.name + '.' + endpoint, f, **more)
        for each in blueprint._later:
            each(self)
        if '_cli' in blueprint.__dict__:
            self.cli.add_command(blueprint.cli)
    def _scopes(self):
        # The application, and the blueprint that the request is for.
        blueprint = self.blueprints and self.blueprints.get(_state.current.request.blueprint)
        return [self, blueprint] if blueprint else [self]
    def app_context(self):
        return AppContext(self)
    def test_request_context(self, path='/', **kw):
        from .testing import raw_request
        return RequestContext(self, Request(raw_request(path, **kw)))
    def test_client(self):
        from .testing import FlaskClient
        return FlaskClient(self)
    def match(self, req):
        allowed = []
        for rule in self.rules:
            values = rule.match(req.path)
            if values is None:
                if rule.rule.endswith('/') and not req.path.endswith('/') and rule.match(req.path + '/') is not None:
                    path, mark, query = req.url.partition('?')
                    raise RequestRedirect(path + '/' + mark + query)
                continue
            if req.method in rule.methods:
                return rule, values
            allowed.extend(rule.methods)
        if allowed:
            raise not_allowed(allowed)
        raise NotFound()
    def make_response(self, rv):
        status = headers = None
        if isinstance(rv, tuple):
            if len(rv) == 3:
                rv, status, headers = rv
            elif isinstance(rv[1], (dict, list, tuple)):
                rv, headers = rv
            else:
                rv, status = rv
        if rv is None:
            raise TypeError("The view function for %r did not return a valid response. The function either returned None or ended without a return statement." % request.endpoint) #@ flask/app.py:1701 | raise TypeError(
        if isinstance(rv, (dict, list)):
            from . import jsonify
            rv = jsonify(rv)
        elif isinstance(rv, (str, bytes)):
            rv = Response(rv)
        elif isinstance(rv, HTTPException):
            rv = rv.get_response()
        elif not isinstance(rv, Response):
            if hasattr(rv, '__next__'):
                rv = Response(rv)
            else:
                raise TypeError("The view function did not return a valid response. The return type must be a string, dict, tuple, Response instance, or WSGI callable, but it was a %s." % type(rv).__name__) #@ flask/app.py:1734 | raise TypeError(
        if status is not None:
            rv.set_status(status)
        if headers:
            rv.headers.update(headers)
        return rv
    def handle_error(self, error):
        keys = ([error.code] if isinstance(error, HTTPException) else []) + list(type(error).__mro__)
        handler = next((each.error_handlers[key] for key in keys for each in reversed(self._scopes()) if key in each.error_handlers), None)
        if isinstance(error, RequestRedirect):
            handler = None
        if handler is not None:
            return self.make_response(handler(error))
        if isinstance(error, HTTPException):
            return error.get_response()
        return None
#@ line 1505
    def dispatch_request(self):
        req, rule = _state.current.request, _state.current.request.url_rule
        if req.routing_exception is not None:
            raise req.routing_exception #@ flask/app.py:1502 ;; flask/app.py:1480 raise_routing_exception | raise request.routing_exception  # type: ignore
        if req.method == 'OPTIONS' and 'OPTIONS' not in rule.own_methods:
            return self.make_default_options_response()
        return self.ensure_sync(self.view_functions[rule.endpoint])(**req.view_args) #@ flask/app.py:1509
    def ensure_sync(self, f):
        return f





    def full_dispatch_request(self):
        try:
            rv = self.preprocess_request()
            if rv is None:
                rv = self.dispatch_request()
        except Exception as e:
            rv = self.handle_user_exception(e)
        return self.finalize_request(rv) #@ flask/app.py:1526
    def finalize_request(self, rv):
        response = self.make_response(rv) #@ flask/app.py:1545
        for f in reversed([f for each in self._scopes() for f in each.after_request_funcs]):
            response = f(response)
        _state.current.session.save(self, response)
        return response
    def make_default_options_response(self):
        response = Response('')
        response.headers.pop('Content-Length')
        response.headers['Allow'] = ', '.join([m for m in ('GET', 'HEAD', 'OPTIONS', 'POST', 'PUT', 'PATCH', 'DELETE') if m in self.allowed_methods(request.path)])
        response.headers['Content-Length'] = '0'
        return response
    def allowed_methods(self, path):
        found = []
        for rule in self.rules:
            if rule.match(path) is not None:
                found += rule.methods
        return found
#@ line 1600
    def handle_user_exception(self, e):
        response = self.handle_error(e)
        if response is None:
            raise
        return response
    def preprocess_request(self):
        if self.before_first:
            with self._first_lock:
                for f in self.before_first:
                    f()
                self.before_first = []
        for f in [f for each in self._scopes() for f in each.before_request_funcs]:
            rv = f()
            if rv is not None:
                return rv
        return None
    @property
    def logger(self):
        if self._logger is None:
            self._logger = logging.getLogger(self.name)
            if not self._logger.handlers and not logging.root.handlers:
                handler = logging.StreamHandler()
                handler.setFormatter(logging.Formatter('[%(asctime)s] %(levelname)s in %(module)s: %(message)s'))
                self._logger.addHandler(handler)
        return self._logger
    def log_exception(self, text):
        self.logger.error("Exception on %s [%s]\n%s" % (request.path, request.method, text.rstrip('\n')))
#@ line 2065
    def wsgi_app(self, req):
        context, error = req if isinstance(req, RequestContext) else RequestContext(self, Request(req)), None
        context.push()
        try:
            response = self.full_dispatch_request() #@ flask/app.py:2077
        except Exception as e:
            error = e
            if self.debug or self.testing:
                raise
            self.log_exception(traceback.format_exc())
            handler = self.error_handlers.get(500) or self.error_handlers.get(HTTPException)
            failure = http_error(500)
            failure.original_exception = e
            response = self.finalize_request(handler(failure) if handler else failure)
        finally:
            context.pop(error)
        return response
    def __call__(self, req, start_response=None):
        if start_response:
            return self._as_wsgi(req, start_response)
        return self.wsgi_app(req) #@ flask/app.py:2095 | return self.wsgi_app(environ, start_response) ;; flask/app.py:2080 wsgi_app | response = self.handle_exception(e)
    def _as_wsgi(self, environ, start_response):
        from _http_request import of_environ
        response = self(of_environ(environ))
        start_response(response.status, [(name.strip(), str(value)) for name, value in response.headers.items()])
        return response._parts if response.is_streamed else [response.data]
    def run(self, host=None, port=None, debug=None, load_dotenv=True, threaded=True, processes=1, **options):
        if os.environ.get('FLASK_RUN_FROM_CLI') == 'true':
            return
        if debug is not None:
            self.debug = bool(debug)
        from .cli import show_server_banner
        show_server_banner(self.env, self.debug, self.name, False)
        from werkzeug.serving import run_simple
        options = {'use_reloader': self.debug, 'use_debugger': self.debug, **options}
        run_simple(host or '127.0.0.1', int(port or 5000), self, threaded=threaded, processes=processes, **options)

import _unsimulated
UNSIMULATED = set('''SERVER_NAME APPLICATION_ROOT PREFERRED_URL_SCHEME PROPAGATE_EXCEPTIONS TRAP_HTTP_EXCEPTIONS TRAP_BAD_REQUEST_ERRORS TRUSTED_HOSTS
    SEND_FILE_MAX_AGE_DEFAULT USE_X_SENDFILE SESSION_REFRESH_EACH_REQUEST SECRET_KEY_FALLBACKS MAX_FORM_MEMORY_SIZE MAX_FORM_PARTS JSON_AS_ASCII
    JSONIFY_PRETTYPRINT_REGULAR EXPLAIN_TEMPLATE_LOADING'''.split())
class RequestContext:
    def __init__(self, app, request, session=None):
        self.app, self.request, self.session = app, request, session
        self._own, self.is_kept = None, False
    def copy(self):
        return RequestContext(self.app, self.request, self.session)
    def push(self):
        app, request, contexts = self.app, self.request, _state.contexts
        self._own = None if contexts and contexts[-1].app is app else self._own or AppContext(app)
        if self._own:
            self._own.push()
        _state.requests.append(self)
        if self.session is not None:
            return
        request.max_content_length = app.config.get('MAX_CONTENT_LENGTH')
        _unsimulated.option('flask', *[name for name in app.config if name in UNSIMULATED])
        self.session = Session()
        self.session.load(app, request.cookies)
        try:
            request.url_rule, request.view_args = app.match(request)
            request.endpoint = request.url_rule.endpoint
        except HTTPException as error:
            request.routing_exception = error
    def set_aside(self):
        """Leaves the context without tearing it down."""
        _state.requests.remove(self)
        if self._own:
            _state.contexts.remove(self._own)
    def pop(self, error=None):
        if self.is_kept:
            return self.set_aside()
        try:
            for f in reversed([f for each in self.app._scopes() for f in each.teardown_request_funcs]):
                f(error)
        finally:
            _state.requests.remove(self)
            if self._own:
                self._own.pop(error)
    def __enter__(self):
        self.push()
        return self
    def __exit__(self, kind, error, trace):
        self.pop(error)
