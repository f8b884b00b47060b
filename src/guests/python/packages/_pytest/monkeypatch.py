# Changes attributes, items and the environment for one test.
#@ -
import importlib
import os
import sys
import warnings
from contextlib import contextmanager
from .recwarn import PytestWarning

_UNSET = object()

def _resolved(path, must_exist):
    """The object and the attribute that 'package.module.name' means."""
    if not isinstance(path, str) or '.' not in path:
        raise TypeError('must be absolute import path string, not %r' % (path,))
    first, *middle, name = path.split('.')
    found = importlib.import_module(first)
    for part in middle:
        first += '.' + part
        try:
            found = getattr(found, part) if hasattr(found, part) else importlib.import_module(first)
        except ImportError as error:
            raise ImportError('import error in %s: %s' % (first, error)) from error
    if must_exist and not hasattr(found, name):
        raise AttributeError('%r object at %s has no attribute %r' % (type(found).__name__, first, name))
    return found, name

class MonkeyPatch:
    def __init__(self):
        self._undoing = []
    @classmethod
    @contextmanager
    def context(cls):
        patch = cls()
        try:
            yield patch
        finally:
            patch.undo()
    def _change_attribute(self, target, name, value):
        # Of a class its own entry is kept, so that a staticmethod stays one.
        before = vars(target).get(name, _UNSET) if isinstance(target, type) else getattr(target, name, _UNSET)
        put = lambda value: delattr(target, name) if value is _UNSET else setattr(target, name, value)
        put(value)
        self._undoing.append(lambda: put(before))
    def setattr(self, target, name, value=_UNSET, raising=True):
        if value is _UNSET:
            if not isinstance(target, str):
                raise TypeError('use setattr(target, name, value) or setattr(target, value) with target being a dotted import string')
            value, (target, name) = name, _resolved(target, raising)
        if raising and not hasattr(target, name):
            raise AttributeError('%r has no attribute %r' % (target, name))
        self._change_attribute(target, name, value)
    def delattr(self, target, name=_UNSET, raising=True):
        if name is _UNSET:
            target, name = _resolved(target, raising)
        if hasattr(target, name):
            self._change_attribute(target, name, _UNSET)
        elif raising:
            raise AttributeError(name)
    def setitem(self, dic, name, value):
        before = dic.get(name, _UNSET)
        put = lambda value: dic.pop(name, None) if value is _UNSET else dic.__setitem__(name, value)
        put(value)
        self._undoing.append(lambda: put(before))
    def delitem(self, dic, name, raising=True):
        if name in dic:
            self.setitem(dic, name, _UNSET)
        elif raising:
            raise KeyError(name)
    def setenv(self, name, value, prepend=None):
        if not isinstance(value, str):
            warnings.warn(PytestWarning('Value of environment variable %s type should be str, but got %r (type: %s); converted to str implicitly' % (name, value, type(value).__name__)), stacklevel=2)
        self.setitem(os.environ, name, str(value) + (prepend + os.environ[name] if prepend and name in os.environ else ''))
    def delenv(self, name, raising=True):
        self.delitem(os.environ, name, raising)
    def syspath_prepend(self, path):
        before = sys.path[:]
        self._undoing.append(lambda: sys.path.__setitem__(slice(None), before))
        sys.path.insert(0, str(path))
        importlib.invalidate_caches()
    def chdir(self, path):
        before = os.getcwd()
        os.chdir(path)
        self._undoing.append(lambda: os.chdir(before))
    def undo(self):
        while self._undoing:
            self._undoing.pop()()
