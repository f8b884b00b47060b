# What containers promise, with the interface of CPython's.
#@ -
from abc import ABCMeta, abstractmethod

__all__ = ['Awaitable', 'Coroutine', 'AsyncIterable', 'AsyncIterator', 'AsyncGenerator', 'Hashable', 'Iterable',
    'Iterator', 'Generator', 'Reversible', 'Sized', 'Container', 'Callable', 'Collection', 'Set', 'MutableSet',
    'Mapping', 'MutableMapping', 'MappingView', 'KeysView', 'ItemsView', 'ValuesView', 'Sequence', 'MutableSequence',
    'ByteString', 'Buffer']

def _has(cls, *names):
    for name in names:
        if getattr(cls, name, None) is None:
            return NotImplemented
    return True

class _Generic:
    @classmethod
    def __class_getitem__(cls, args):
        from types import GenericAlias
        return GenericAlias(cls, args)

def _one(name, *methods):
    def __subclasshook__(cls, other):
        return _has(other, *methods) if cls.__name__ == name else NotImplemented
    return classmethod(__subclasshook__)

class Awaitable(_Generic, metaclass=ABCMeta):
    @abstractmethod
    def __await__(self): yield
    __subclasshook__ = _one('Awaitable', '__await__')
class Coroutine(Awaitable):
    __subclasshook__ = _one('Coroutine', 'send', 'throw', 'close', '__await__')
class AsyncIterable(_Generic, metaclass=ABCMeta):
    @abstractmethod
    def __aiter__(self): pass
    __subclasshook__ = _one('AsyncIterable', '__aiter__')
class AsyncIterator(AsyncIterable):
    @abstractmethod
    async def __anext__(self): raise StopAsyncIteration
    def __aiter__(self): return self
    __subclasshook__ = _one('AsyncIterator', '__anext__', '__aiter__')
class AsyncGenerator(AsyncIterator):
    __subclasshook__ = _one('AsyncGenerator', 'asend', 'athrow', 'aclose', '__anext__')
class Hashable(metaclass=ABCMeta):
    @abstractmethod
    def __hash__(self): return 0
    __subclasshook__ = _one('Hashable', '__hash__')
class Iterable(_Generic, metaclass=ABCMeta):
    @abstractmethod
    def __iter__(self):
        while False:
            yield None
    __subclasshook__ = _one('Iterable', '__iter__')
class Iterator(Iterable):
    @abstractmethod
    def __next__(self): raise StopIteration
    def __iter__(self): return self
    __subclasshook__ = _one('Iterator', '__iter__', '__next__')
class Reversible(Iterable):
    @abstractmethod
    def __reversed__(self): pass
    __subclasshook__ = _one('Reversible', '__reversed__', '__iter__')
class Generator(Iterator):
    __subclasshook__ = _one('Generator', '__iter__', '__next__', 'send', 'throw', 'close')
class Sized(metaclass=ABCMeta):
    @abstractmethod
    def __len__(self): return 0
    __subclasshook__ = _one('Sized', '__len__')
class Container(_Generic, metaclass=ABCMeta):
    @abstractmethod
    def __contains__(self, x): return False
    __subclasshook__ = _one('Container', '__contains__')
class Collection(Sized, Iterable, Container):
    __subclasshook__ = _one('Collection', '__len__', '__iter__', '__contains__')
class Buffer(metaclass=ABCMeta):
    __subclasshook__ = _one('Buffer', '__buffer__')
class Callable(_Generic, metaclass=ABCMeta):
    @abstractmethod
    def __call__(self, *args, **kwds): return False
    __subclasshook__ = _one('Callable', '__call__')

class Set(Collection):
    __subclasshook__ = classmethod(lambda cls, other: NotImplemented)
    def __le__(self, other):
        if not isinstance(other, Set): return NotImplemented
        return len(self) <= len(other) and all(each in other for each in self)
    def __lt__(self, other):
        return len(self) < len(other) and self.__le__(other)
    def __ge__(self, other):
        return len(self) >= len(other) and all(each in self for each in other)
    def __gt__(self, other):
        return len(self) > len(other) and self.__ge__(other)
    def __eq__(self, other):
        if not isinstance(other, Set): return NotImplemented
        return len(self) == len(other) and self.__le__(other)
    __hash__ = None
    @classmethod
    def _from_iterable(cls, it):
        return cls(it)
    def __and__(self, other):
        return self._from_iterable([each for each in other if each in self])
    __rand__ = __and__
    def isdisjoint(self, other):
        return not any(each in self for each in other)
    def __or__(self, other):
        return self._from_iterable([each for some in (self, other) for each in some])
    __ror__ = __or__
    def __sub__(self, other):
        return self._from_iterable([each for each in self if each not in other])
    def __rsub__(self, other):
        return self._from_iterable([each for each in other if each not in self])
    def __xor__(self, other):
        return (self - other) | (other - self)
    __rxor__ = __xor__
    def _hash(self):
        return hash(frozenset(self))
class MutableSet(Set):
    @abstractmethod
    def add(self, value): raise NotImplementedError
    @abstractmethod
    def discard(self, value): raise NotImplementedError
    def remove(self, value):
        if value not in self: raise KeyError(value)
        self.discard(value)
    def pop(self):
        for value in self:
            self.discard(value)
            return value
        raise KeyError
    def clear(self):
        for value in list(self): self.discard(value)
    def __ior__(self, it):
        for value in it: self.add(value)
        return self
    def __iand__(self, it):
        for value in list(self - it): self.discard(value)
        return self
    def __ixor__(self, it):
        for value in it: self.discard(value) if value in self else self.add(value)
        return self
    def __isub__(self, it):
        for value in list(it): self.discard(value)
        return self

class Mapping(Collection):
    __subclasshook__ = classmethod(lambda cls, other: NotImplemented)
    @abstractmethod
    def __getitem__(self, key): raise KeyError
    def get(self, key, default=None):
        try: return self[key]
        except KeyError: return default
    def __contains__(self, key):
        try: self[key]
        except KeyError: return False
        return True
    def keys(self): return KeysView(self)
    def items(self): return ItemsView(self)
    def values(self): return ValuesView(self)
    def __eq__(self, other):
        if not isinstance(other, Mapping): return NotImplemented
        return dict(self.items()) == dict(other.items())
    __hash__ = None
    __reversed__ = None
class MappingView(Sized):
    def __init__(self, mapping): self._mapping = mapping
    def __len__(self): return len(self._mapping)
    def __repr__(self): return '%s(%r)' % (type(self).__name__, self._mapping)
class KeysView(MappingView, Set):
    @classmethod
    def _from_iterable(cls, it): return set(it)
    def __contains__(self, key): return key in self._mapping
    def __iter__(self): yield from self._mapping
class ItemsView(MappingView, Set):
    @classmethod
    def _from_iterable(cls, it): return set(it)
    def __contains__(self, item):
        key, value = item
        return key in self._mapping and self._mapping[key] == value
    def __iter__(self):
        for key in self._mapping: yield key, self._mapping[key]
class ValuesView(MappingView, Collection):
    def __contains__(self, value): return value in [self._mapping[key] for key in self._mapping]
    def __iter__(self):
        for key in self._mapping: yield self._mapping[key]
class MutableMapping(Mapping):
    @abstractmethod
    def __setitem__(self, key, value): raise KeyError
    @abstractmethod
    def __delitem__(self, key): raise KeyError
    __marker = object()
    def pop(self, key, default=__marker):
        try: value = self[key]
        except KeyError:
            if default is self.__marker: raise
            return default
        del self[key]
        return value
    def popitem(self):
        for key in self:
            value = self[key]
            del self[key]
            return key, value
        raise KeyError
    def clear(self):
        try:
            while True: self.popitem()
        except KeyError:
            pass
    def update(self, other=(), /, **kwds):
        if isinstance(other, Mapping) or hasattr(other, 'keys'):
            for key in other.keys(): self[key] = other[key]
        else:
            for key, value in other: self[key] = value
        for key, value in kwds.items(): self[key] = value
    def setdefault(self, key, default=None):
        try: return self[key]
        except KeyError: self[key] = default
        return default

class Sequence(Reversible, Collection):
    __subclasshook__ = classmethod(lambda cls, other: NotImplemented)
    @abstractmethod
    def __getitem__(self, index): raise IndexError
    def __iter__(self):
        i = 0
        try:
            while True:
                yield self[i]
                i += 1
        except IndexError:
            return
    def __contains__(self, value):
        return any(each is value or each == value for each in self)
    def __reversed__(self):
        for i in reversed(range(len(self))): yield self[i]
    def index(self, value, start=0, stop=None):
        for i, each in enumerate(self):
            if i >= start and (stop is None or i < stop) and (each is value or each == value): return i
        raise ValueError
    def count(self, value):
        return sum(1 for each in self if each is value or each == value)
class ByteString(Sequence): pass
class MutableSequence(Sequence):
    @abstractmethod
    def __setitem__(self, index, value): raise IndexError
    @abstractmethod
    def __delitem__(self, index): raise IndexError
    @abstractmethod
    def insert(self, index, value): raise IndexError
    def append(self, value): self.insert(len(self), value)
    def clear(self):
        while len(self): self.pop()
    def reverse(self):
        n = len(self)
        for i in range(n // 2): self[i], self[n - i - 1] = self[n - i - 1], self[i]
    def extend(self, values):
        for value in list(values) if values is self else values: self.append(value)
    def pop(self, index=-1):
        value = self[index]
        del self[index]
        return value
    def remove(self, value): del self[self.index(value)]
    def __iadd__(self, values):
        self.extend(values)
        return self

for _kind in (tuple, str, range, bytes): Sequence.register(_kind)
for _kind in (list, bytearray): MutableSequence.register(_kind)
for _kind in (bytes, bytearray): ByteString.register(_kind)
MutableMapping.register(dict)
MutableSet.register(set)
Set.register(frozenset)
KeysView.register(type({}.keys()))
ItemsView.register(type({}.items()))
ValuesView.register(type({}.values()))
Set.register(type({}.keys()))
Set.register(type({}.items()))
_f = (x for x in ())
Generator.register(type(_f))
for _name in __all__:
    _each = globals()[_name]
    _each.__module__ = 'collections.abc'
    _above = [base for base in _each.__bases__ if type(base) is ABCMeta]
    for _base in _above:
        _base._abc_below = list(_base.__dict__.get('_abc_below', ())) + [_each]
