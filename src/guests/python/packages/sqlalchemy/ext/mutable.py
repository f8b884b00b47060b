# Dictionaries and lists in a column that tell their object when they are changed in place.
from ..orm.attributes import flag_modified
from ..types import _instance

class Mutable:
    _owner = None
    @classmethod
    def as_mutable(cls, sqltype):
        type_ = _instance(sqltype)
        type_._mutable = cls
        return type_
    @classmethod
    def _held(cls, value, instance, key):
        made = value if isinstance(value, cls) else cls(value)
        made._owner = instance, key
        return made
    def changed(self):
        if self._owner is not None and self._owner[0].__dict__.get(self._owner[1]) is self:
            flag_modified(*self._owner)
    def __reduce__(self):
        return type(self), (self.copy(),)

class MutableDict(Mutable, dict): pass
class MutableList(Mutable, list):
    def __iadd__(self, items):
        self.extend(items)
        return self

def _telling(change):
    def method(self, *args, **named):
        answer = change(self, *args, **named)
        self.changed()
        return answer
    return method

for _name in '__setitem__ __delitem__ setdefault update pop popitem clear'.split():
    setattr(MutableDict, _name, _telling(getattr(dict, _name)))
for _name in '__setitem__ __delitem__ append extend insert remove pop clear sort reverse'.split():
    setattr(MutableList, _name, _telling(getattr(list, _name)))
