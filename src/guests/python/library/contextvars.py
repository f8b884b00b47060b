# Our own contextvars, with the interface of CPython's.
#@ -
import threading
from _thread import strand as _strand, enter_strand as _enter_strand
_MISSING = object()
class Token:
    MISSING = _MISSING
    def __init__(self, var, old_value):
        self.var, self.old_value, self._used = var, old_value, False
class Context:
    _strand = 0
    def __init__(self):
        self._values = {}
    def run(self, callable, *args, **kwargs):
        outer = _switch(self)
        if outer is self:
            raise RuntimeError('cannot enter context: %r is already entered' % self)
        try:
            return callable(*args, **kwargs)
        finally:
            _switch(outer)
    def copy(self):
        made = Context()
        made._values = dict(self._values)
        return made
    def __getitem__(self, var):
        return self._values[var]
    def __contains__(self, var):
        return var in self._values
    def get(self, var, default=None):
        return self._values.get(var, default)
    def __iter__(self):
        return iter(self._values)
    def __len__(self):
        return len(self._values)
    def keys(self):
        return self._values.keys()
    def values(self):
        return self._values.values()
    def items(self):
        return self._values.items()
_current = {}
def _now():
    found = _current.get(threading.get_ident())
    return threading._add_entry(_current, Context()) if found is None else found
def _switch(context):
    """Sets this thread's context, and returns the previous one. None stands for a new, empty context."""
    outer = _current.pop(threading.get_ident(), None)
    if context is not None:
        _current[threading.get_ident()] = context
    _enter_strand(0 if context is None else context._strand)
    return outer
def copy_context():
    made = _now().copy()
    made._strand = _strand()
    return made
class ContextVar:
    def __init__(self, name, *, default=_MISSING):
        self.name, self._default = name, default
    def get(self, default=_MISSING, /):
        value = _now()._values.get(self, _MISSING)
        if value is _MISSING:
            value = self._default if default is _MISSING else default
        if value is _MISSING:
            raise LookupError(self)
        return value
    def set(self, value, /):
        values = _now()._values
        token = Token(self, values.get(self, _MISSING))
        values[self] = value
        return token
    def reset(self, token, /):
        if token._used:
            raise RuntimeError('%r has already been used once' % token)
        token._used = True
        if token.old_value is _MISSING:
            _now()._values.pop(self, None)
        else:
            _now()._values[self] = token.old_value
    def __repr__(self):
        default = '' if self._default is _MISSING else ' default=%r' % (self._default,)
        return '<ContextVar name=%r%s at 0x%x>' % (self.name, default, id(self))
