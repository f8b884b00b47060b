# Our own flask.globals, for the parts of its interface that courses use.
from _thread import get_ident
from .wrappers import Request
from .sessions import Session

_OUTSIDE = """Working outside of application context.

This typically means that you attempted to use functionality that needed
the current application. To solve this, set up an application context
with app.app_context(). See the documentation for more information."""

class _State:
    rule = None
    routing_error = None
    in_request = False
    _stacks = {}
    @property
    def contexts(self):
        return self._stacks.setdefault(get_ident(), [])
    @property
    def context(self):
        if not self.contexts:
            raise RuntimeError(_OUTSIDE)
        return self.contexts[-1]
    @property
    def app(self):
        return self.context.app

class _AppCtxGlobals:
    def get(self, name, default=None):
        return self.__dict__.get(name, default)
    def pop(self, name, *default):
        return self.__dict__.pop(name, *default)
    def setdefault(self, name, default=None):
        return self.__dict__.setdefault(name, default)
    def __getattr__(self, name):
        raise AttributeError(name)
    def __contains__(self, name):
        return name in self.__dict__

class AppContext:
    def __init__(self, app):
        self.app, self.g = app, _AppCtxGlobals()
    def push(self):
        _state.contexts.append(self)
    def pop(self, error=None):
        try:
            for f in reversed(self.app.teardown_appcontext_funcs):
                f(error)
        finally:
            _state.contexts.remove(self)
    def __enter__(self):
        self.push()
        return self
    def __exit__(self, kind, error, trace):
        self.pop(error)

class _Proxy:
    def __init__(self, find):
        self.__dict__['_get_current_object'] = find
    def __getattr__(self, name):
        # Tools that look at all names of a module ask for such ones.
        if name.startswith('_') and not _state.contexts:
            raise AttributeError(name)
        return getattr(self._get_current_object(), name)
    def __setattr__(self, name, value):
        setattr(self._get_current_object(), name, value)
    def __delattr__(self, name):
        delattr(self._get_current_object(), name)
    def __contains__(self, name):
        return name in self._get_current_object()
    def __bool__(self):
        return bool(_state.contexts)
    def __repr__(self):
        return repr(self._get_current_object()) if self else '<LocalProxy unbound>'

_state = _State()
request = Request()
session = Session()
app_ctx = _Proxy(lambda: _state.context)
g = _Proxy(lambda: _state.context.g)
current_app = _Proxy(lambda: _state.app)
