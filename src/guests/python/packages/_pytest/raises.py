# pytest.raises, and what it tells of the exception.
#@ -
import re
from .outcomes import fail
from .reprs import safe_repr
from .source import error_text, frames_of

def _words(error):
    return '\n'.join([str(error), *getattr(error, '__notes__', ())])

class ExceptionInfo:
    def __init__(self, error=None):
        self._error = error
    def __class_getitem__(cls, kind):
        return cls
    @property
    def value(self):
        if self._error is None:
            raise AssertionError('.value can only be used after the context manager exits')
        return self._error
    type = property(lambda self: type(self.value))
    typename = property(lambda self: self.type.__name__)
    tb = property(lambda self: self.value.__traceback__)
    traceback = property(lambda self: frames_of(self.value))
    def __repr__(self):
        if self._error is None:
            return '<ExceptionInfo for raises contextmanager>'
        return '<ExceptionInfo %s tblen=%d>' % (safe_repr(self._error), len(frames_of(self._error, True)))
    def exconly(self, tryshort=False):
        return error_text(self.value, tryshort)
    def errisinstance(self, kind):
        return isinstance(self.value, kind)
    def match(self, regexp):
        words = _words(self.value)
        if not re.search(regexp, words):
            hint = '\n Did you mean to `re.escape()` the regex?' if regexp == words else ''
            raise AssertionError('Regex pattern did not match.\n Regex: %r\n Input: %r%s' % (regexp, words, hint))
        return True
    def group_contains(self, expected_exception, *, match=None, depth=None):
        def has(group, level):
            return any([isinstance(each, BaseExceptionGroup) and has(each, level + 1)
                or depth in (None, level) and isinstance(each, expected_exception) and (match is None or bool(re.search(match, _words(each)))) for each in group.exceptions])
        return has(self.value, 1)

class RaisesContext:
    def __init__(self, expected, match):
        self.expected, self.match, self.info = expected, match, ExceptionInfo()
    def __enter__(self):
        return self.info
    def __exit__(self, kind, error, trace):
        if kind is None:
            fail('DID NOT RAISE %s' % (self.expected,))
        if not issubclass(kind, self.expected):
            return False
        self.info._error = error
        return self.match is None or self.info.match(self.match)

def raises(expected_exception, *args, **kwargs):
    if not expected_exception:
        raise ValueError("Expected an exception type or a tuple of exception types, but got `%r`. Raising exceptions is already understood as failing the test, "
            "so you don't need any special code to say 'this should never raise an exception'." % (expected_exception,))
    for each in expected_exception if isinstance(expected_exception, tuple) else [expected_exception]:
        if not isinstance(each, type) or not issubclass(each, BaseException):
            raise TypeError('expected exception must be a BaseException type, not %s' % (each if isinstance(each, type) else type(each)).__name__)
    if args:
        if not callable(args[0]):
            raise TypeError('%r object (type: %s) must be callable' % (args[0], type(args[0])))
        with RaisesContext(expected_exception, None) as info:
            args[0](*args[1:], **kwargs)
        return info
    match = kwargs.pop('match', None)
    if kwargs:
        raise TypeError('Unexpected keyword arguments passed to pytest.raises: %s\nUse context-manager form instead?' % ', '.join(sorted(kwargs)))
    return RaisesContext(expected_exception, match)
raises.Exception = fail.Exception
