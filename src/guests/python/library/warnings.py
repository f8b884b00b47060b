# Our own warnings, with the interface of CPython's.
#@ -
import sys
from _class import callers

filters, _once, _told = [], set(), {}
defaultaction, onceregistry = 'default', {}
class WarningMessage:
    def __init__(self, message, category, filename, lineno, file=None, line=None, source=None):
        self.message, self.category, self.filename, self.lineno = message, category, filename, lineno
        self.file, self.line, self.source = file, line, source
        self._category_name = category.__name__ if category else None
    def __str__(self):
        return '{message : %r, category : %r, filename : %r, lineno : %s, line : %r}' % (self.message, self._category_name, self.filename, self.lineno, self.line)
def formatwarning(message, category, filename, lineno, line=None):
    if line is None:
        try:
            with open(filename) as source:
                line = source.read().splitlines()[lineno - 1]
        except (OSError, IndexError):
            line = ''
    line = line.strip()
    return '%s:%s: %s: %s\n' % (filename, lineno, category.__name__, message) + ('  %s\n' % line if line else '')
def showwarning(message, category, filename, lineno, file=None, line=None):
    (file or sys.stderr).write(formatwarning(message, category, filename, lineno, line))
_plain = showwarning
def filterwarnings(action, message='', category=Warning, module='', lineno=0, append=False):
    if action not in ('error', 'ignore', 'always', 'default', 'module', 'once'):
        raise (ValueError if sys.version_info >= (3, 12) else AssertionError)('invalid action: %r' % (action,))
    import re
    one = (action, re.compile(message, re.I) if message else None, category, re.compile(module) if module else None, lineno)
    if one in filters:
        filters.remove(one)
    filters.append(one) if append else filters.insert(0, one)
class _OptionError(Exception):
    pass
def _getaction(action):
    for each in ('default', 'always', 'ignore', 'module', 'once', 'error'):
        if each.startswith('always' if action == 'all' else action):
            return each
    raise _OptionError('invalid action: %r' % action)
def simplefilter(action, category=Warning, lineno=0, append=False):
    filterwarnings(action, '', category, '', lineno, append)
def resetwarnings():
    filters[:] = []
def _start():
    for category in (DeprecationWarning, PendingDeprecationWarning, ImportWarning, ResourceWarning):
        simplefilter('ignore', category, append=True)
    filters.insert(0, ('default', None, DeprecationWarning, '__main__', 0))
    import os
    for each in reversed(list(getattr(sys, 'warnoptions', ())) or os.environ.get('PYTHONWARNINGS', '').split(',')):
        action, _, category = each.partition('::')
        if action.strip():
            found = getattr(sys.modules['builtins'], category.strip(':') or 'Warning', Warning)
            filters.insert(0, ({'d': 'default', 'e': 'error', 'i': 'ignore', 'a': 'always', 'o': 'once', 'm': 'module'}.get(action.strip()[0], 'default'), None, found, None, 0))
_start()
def _first(message, category, module, lineno):
    for action, pattern, kind, place, line in filters:
        if (pattern is None or pattern.match(str(message))) and issubclass(category, kind) and line in (0, lineno):
            if place is None or place == module or hasattr(place, 'match') and place.match(module):
                return action
    return defaultaction
def warn_explicit(message, category, filename, lineno, module=None, registry=None, module_globals=None, source=None):
    module = module or filename.removesuffix('.py')
    if isinstance(message, Warning):
        category = message.__class__
    else:
        message = category(message)
    action = _first(message, category, module, lineno)
    if action == 'ignore':
        return
    if action == 'error':
        raise message
    key = {'once': (str(message), category), 'module': (str(message), category, filename), 'default': (str(message), category, filename, lineno)}.get(action)
    if key is not None:
        if key in _once:
            return
        _once.add(key)
    if _log is not None:
        _log.append(WarningMessage(message, category, filename, lineno))
    else:
        showwarning(message, category, filename, lineno)
_log = None
def warn(message, category=None, stacklevel=1, source=None, *, skip_file_prefixes=()):
    category = message.__class__ if isinstance(message, Warning) else category or UserWarning
    if not (isinstance(category, type) and issubclass(category, Warning)):
        raise TypeError("category must be a Warning subclass, not '%s'" % type(category).__name__)
    places = callers(__file__)
    if stacklevel <= len(places):
        file, line, _ = places[stacklevel - 1]
    else:
        file, line = 'sys', 1
    main = getattr(sys.modules.get('__main__'), '__file__', None)
    module = '__main__' if file in (main, '<string>', '<stdin>') else file.rpartition('/')[2].removesuffix('.py')
    warn_explicit(message, category, file, line, module)
class catch_warnings:
    def __init__(self, *, record=False, module=None, action=None, category=Warning, lineno=0, append=False):
        self._entered = False
        self._record, self._action = record, action and (action, category, lineno, append)
    def __enter__(self):
        global _log
        self._entered = True
        self._old = filters[:], showwarning, _log, set(_once)
        _once.clear()
        if self._record:
            _log = []
        if self._action:
            simplefilter(*self._action)
        return _log if self._record else None
    def __exit__(self, *info):
        global _log, showwarning
        filters[:], showwarning, _log, once = self._old
        _once.clear()
        _once.update(once)
def deprecated(message, /, *, category=DeprecationWarning, stacklevel=1):
    def mark(item):
        import functools
        @functools.wraps(item)
        def wrapper(*args, **kwargs):
            warn(message, category=category, stacklevel=stacklevel + 1)
            return item(*args, **kwargs)
        wrapper.__deprecated__ = message
        return wrapper
    return mark
