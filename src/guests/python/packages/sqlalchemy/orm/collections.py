# The lists and sets of relationships, which tell their owner what comes and goes.
from .state import without

class _Instrumented:
    def _bind(self, relationship, state):
        self._relationship, self._state = relationship, state
        return self
    def _adding(self, item):
        return self._relationship.adding(self._state, item)
    def _removing(self, item):
        self._relationship.removing(self._state, item)
    def _change(self, plain, change):
        """Any other change: it is tried on a plain copy, to see what it does."""
        after = plain(self)
        answer = change(after)
        for each in without(self, after):
            self._removing(each)
        for each in without(after, self):
            self._adding(each)
        self._fill(after)
        return answer

def _by_difference(plain, name):
    def method(self, *args):
        return self._change(plain, lambda copy: getattr(copy, name)(*args))
    return method

def _in_place(name):
    def method(self, items):
        getattr(self, name)(items)
        return self
    return method

class InstrumentedList(_Instrumented, list):
    def append(self, item):
        list.append(self, self._adding(item))
    def extend(self, items):
        for each in list(items):
            self.append(each)
    def insert(self, index, item):
        list.insert(self, index, self._adding(item))
    def _fill(self, items):
        list.__setitem__(self, slice(None), items)
    _put, __iadd__ = list.append, _in_place('extend')
    def __reduce__(self):
        return list, (list(self),)

class InstrumentedSet(_Instrumented, set):
    def add(self, item):
        if item not in self:
            set.add(self, self._adding(item))
    def _fill(self, items):
        set.clear(self)
        set.update(self, items)
    _put, __ior__, __isub__, __iand__ = set.add, _in_place('update'), _in_place('difference_update'), _in_place('intersection_update')

for _name in 'remove pop clear __setitem__ __delitem__'.split():
    setattr(InstrumentedList, _name, _by_difference(list, _name))
for _name in 'remove discard pop clear update difference_update intersection_update'.split():
    setattr(InstrumentedSet, _name, _by_difference(set, _name))
