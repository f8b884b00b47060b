# Properties and methods that give a value on an object, and SQL on its class.
import types
from ..sql.elements import element_of

class hybrid_property:
    _is_hybrid = True
    def __init__(self, fget, fset=None, fdel=None, expr=None):
        self.fget, self.fset, self.fdel, self.expr = fget, fset, fdel, expr
    def __get__(self, instance, owner):
        if instance is not None:
            return self.fget(instance)
        found = (self.expr or self.fget)(owner)
        element = element_of(found)
        if element is None or not hasattr(element, '_noted'):
            return found
        return element._noted(_attribute=self.fget.__name__, _kept_name=self.fget.__name__)
    def __set__(self, instance, value):
        if self.fset is None:
            raise AttributeError("can't set attribute")
        self.fset(instance, value)
    def _taking(self, name, function):
        setattr(self, name, getattr(function, '__func__', function))
        return self
    def getter(self, function): return self._taking('fget', function)
    def setter(self, function): return self._taking('fset', function)
    def expression(self, function): return self._taking('expr', function)
    @property
    def inplace(self):
        return self

class hybrid_method:
    _is_hybrid = True
    def __init__(self, func, expr=None):
        self.func, self.expr = func, expr or func
    def __get__(self, instance, owner):
        return types.MethodType(self.expr, owner) if instance is None else types.MethodType(self.func, instance)
    def expression(self, function):
        self.expr = getattr(function, '__func__', function)
        return self
    @property
    def inplace(self):
        return self
