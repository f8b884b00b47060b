# A row of a result: like a named tuple, and with `_mapping` like a dictionary.
from collections.abc import Mapping, Sequence
from .._release import LEGACY
from .. import exc

def place_of(places, key):
    """`places` has a row's columns by their names and by their elements."""
    if hasattr(type(key), '__clause_element__') and key not in places:
        key = key.__clause_element__()._base
    if key not in places:
        raise exc.NoSuchColumnError("Could not locate column in row for column '%s'" % (key,))
    return places[key]

class Row(Sequence):
    __slots__ = ('_fields', '_places', '_data')
    def __init__(self, fields, places, data):
        for name, value in zip(Row.__slots__, (fields, places, data)):
            object.__setattr__(self, name, value)
    def __getattr__(self, name):
        if name in Row.__slots__ or name not in self._places:
            raise AttributeError("Could not locate column in row for column '%s'" % name)
        return self._data[self._places[name]]
    def __setattr__(self, name, value):
        raise AttributeError("can't set attribute")
    def __getitem__(self, index):
        return self._data[place_of(self._places, index) if LEGACY and not isinstance(index, (int, slice)) else index]
    def __iter__(self): return iter(self._data)
    def __len__(self): return len(self._data)
    def __hash__(self): return hash(self._data)
    def __repr__(self): return repr(self._data)
    def __eq__(self, other): return self._data == getattr(other, '_data', other)
    def __lt__(self, other): return self._data < getattr(other, '_data', other)
    def __gt__(self, other): return self._data > getattr(other, '_data', other)
    def __reduce__(self): return Row, (self._fields, {name: i for i, name in enumerate(self._fields)}, self._data)
    # A column of such a name hides the method.
    count = property(lambda self: self.__getattr__('count') if 'count' in self._places else self._data.count)
    index = property(lambda self: self.__getattr__('index') if 'index' in self._places else self._data.index)
    @property
    def _mapping(self):
        return RowMapping(self)
    def _asdict(self):
        return {name: self._data[self._places[name]] for name in self._fields}
    def _tuple(self):
        return self
    tuple = _tuple
    t = _t = property(_tuple)
    if LEGACY:
        def keys(self): return list(self._fields)
        def values(self): return list(self._data)
        def items(self): return list(zip(self._fields, self._data))

class RowMapping(Mapping):
    def __init__(self, row):
        self._row = row
    def __getitem__(self, key): return self._row._data[place_of(self._row._places, key)]
    def __getattr__(self, name): return object.__getattribute__(self, '_row').__getattr__(name)
    def __iter__(self): return iter(self._row._fields)
    def __len__(self): return len(self._row._fields)
    def __hash__(self): return hash(self._row)
    def __repr__(self): return repr(self._row._asdict())

def row_maker(names, elements=()):
    fields, places = tuple([each for each in names if each is not None]), {each: i for i, each in enumerate(elements)}
    for i, name in enumerate(names):
        places[name] = i
    return lambda data: Row(fields, places, data)
