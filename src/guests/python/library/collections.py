# Our own collections, with the interface of CPython's.
#@ -
import sys
from _class import caller_module

class defaultdict(dict):
    def __init__(self, default_factory=None, /, *args, **kw):
        if default_factory is not None and not callable(default_factory):
            raise TypeError('first argument must be callable or None')
        self.update(*args, **kw)
        self.default_factory = default_factory
    def __missing__(self, key):
        if self.default_factory is None:
            raise KeyError(key)
        value = self.default_factory()
        self[key] = value
        return value
    def copy(self):
        return type(self)(self.default_factory, self)
    __copy__ = copy
    def __repr__(self):
        return 'defaultdict(%r, %s)' % (self.default_factory, dict.__repr__(self))

class OrderedDict(dict):
    def __repr__(self):
        if not self:
            return 'OrderedDict()'
        shown = dict.__repr__(self) if sys.version_info >= (3, 12) else repr(list(self.items()))
        return '%s(%s)' % (type(self).__name__, shown)
    def __eq__(self, other):
        if isinstance(other, OrderedDict):
            return list(self.items()) == list(other.items())
        return dict(self) == other
    __hash__ = None
    def move_to_end(self, key, last=True):
        value = self.pop(key)
        rest = [] if last else list(self.items())
        for other, _ in rest:
            del self[other]
        self[key] = value
        self.update(rest)
    def popitem(self, last=True):
        if not self:
            raise KeyError('dictionary is empty')
        key = list(self)[-1 if last else 0]
        return key, self.pop(key)
    def copy(self):
        return type(self)(self)

class Counter(dict):
    def __init__(self, iterable=None, /, **kw):
        self.update(iterable, **kw)
    def __missing__(self, key):
        return 0
    def update(self, items=None, /, **kw):
        if hasattr(items, 'items'):
            for key, count in items.items():
                self[key] = self.get(key, 0) + count
        elif items is not None:
            get = self.get
            for key in items:
                self[key] = get(key, 0) + 1
        if kw:
            self.update(kw)
    def subtract(self, items=None, /, **kw):
        if items is not None:
            pairs = items.items() if hasattr(items, 'items') else [(key, 1) for key in items]
            for key, count in pairs:
                self[key] = self.get(key, 0) - count
        if kw:
            self.subtract(kw)
    def most_common(self, n=None):
        found = sorted(self.items(), key=lambda pair: pair[1], reverse=True)
        return found if n is None else found[:n]
    def elements(self):
        for key, count in self.items():
            for _ in range(count):
                yield key
    def total(self):
        return sum(self.values())
    def copy(self):
        return type(self)(self)
    @classmethod
    def fromkeys(cls, iterable, v=None):
        raise NotImplementedError('Counter.fromkeys() is undefined.  Use Counter(iterable) instead.')
    def __repr__(self):
        if not self:
            return '%s()' % type(self).__name__
        return '%s({%s})' % (type(self).__name__, ', '.join(['%r: %r' % pair for pair in self.most_common()]))
    def __delitem__(self, key):
        if key in self:
            dict.__delitem__(self, key)
    def _with(self, other, combine):
        if not isinstance(other, Counter):
            return NotImplemented
        made = Counter()
        for key in list(self) + [key for key in other if key not in self]:
            count = combine(self[key], other[key])
            if count > 0:
                made[key] = count
        return made
    def __add__(self, other):
        return self._with(other, lambda a, b: a + b)
    def __sub__(self, other):
        return self._with(other, lambda a, b: a - b)
    def __and__(self, other):
        return self._with(other, min)
    def __or__(self, other):
        return self._with(other, max)
    def __pos__(self):
        return self + Counter()
    def __neg__(self):
        return Counter() - self
    def __iadd__(self, other):
        self.update(other)
        return self._keep()
    def __isub__(self, other):
        self.subtract(other)
        return self._keep()
    def _keep(self):
        for key in [key for key, count in self.items() if count <= 0]:
            del self[key]
        return self
    def __eq__(self, other):
        if not isinstance(other, Counter):
            return dict.__eq__(self, other)
        return all(self[key] == other[key] for some in (self, other) for key in some)
    __hash__ = None
    def __le__(self, other):
        return all(self[key] <= other[key] for some in (self, other) for key in some)
    def __ge__(self, other):
        return other <= self
    def __lt__(self, other):
        return self <= other and self != other
    def __gt__(self, other):
        return other < self

def _mappings():
    import collections.abc
    return collections.abc

class ChainMap:
    def __init__(self, *maps):
        self.maps = list(maps) or [{}]
    def __getitem__(self, key):
        for each in self.maps:
            if key in each:
                return each[key]
        raise KeyError(key)
    def get(self, key, default=None):
        return self[key] if key in self else default
    def __contains__(self, key):
        return any([key in each for each in self.maps])
    def __setitem__(self, key, value):
        self.maps[0][key] = value
    def __delitem__(self, key):
        try:
            del self.maps[0][key]
        except KeyError:
            raise KeyError('Key not found in the first mapping: {!r}'.format(key))
    def __iter__(self):
        merged = {}
        for each in self.maps[::-1]:
            merged.update(dict.fromkeys(each))
        return iter(merged)
    def __len__(self):
        return len(list(iter(self)))
    def keys(self):
        return dict.fromkeys(self).keys()
    def items(self):
        return {key: self[key] for key in self}.items()
    def values(self):
        return {key: self[key] for key in self}.values()
    def pop(self, key, *args):
        return self.maps[0].pop(key, *args)
    def update(self, *args, **kw):
        self.maps[0].update(*args, **kw)
    def setdefault(self, key, default=None):
        if key not in self:
            self[key] = default
        return self[key]
    def clear(self):
        self.maps[0].clear()
    def copy(self):
        return ChainMap(self.maps[0].copy(), *self.maps[1:])
    def new_child(self, m=None, **kw):
        return ChainMap(kw if m is None else {**m, **kw}, *self.maps)
    @property
    def parents(self):
        return ChainMap(*self.maps[1:])
    def __eq__(self, other):
        return dict(self.items()) == dict(other.items())
    def __repr__(self):
        return 'ChainMap(%s)' % ', '.join([repr(each) for each in self.maps])

class deque:
    def __init__(self, iterable=(), maxlen=None):
        if maxlen is not None and maxlen < 0:
            raise ValueError('maxlen must be non-negative')
        self._items, self._maxlen = list(iterable), maxlen
        self._trim(True)
    @property
    def maxlen(self):
        return self._maxlen
    def _trim(self, left):
        if self._maxlen is not None:
            more = len(self._items) - self._maxlen
            if more > 0:
                if left:
                    del self._items[:more]
                else:
                    del self._items[-more:]
    def append(self, item):
        self._items.append(item)
        if self._maxlen is not None:
            self._trim(True)
    def appendleft(self, item):
        self._items.insert(0, item)
        if self._maxlen is not None:
            self._trim(False)
    def pop(self):
        if not self._items:
            raise IndexError('pop from an empty deque')
        return self._items.pop()
    def popleft(self):
        if not self._items:
            raise IndexError('pop from an empty deque')
        return self._items.pop(0)
    def extend(self, items):
        self._items.extend(items)
        self._trim(True)
    def extendleft(self, items):
        self._items[:0] = list(items)[::-1]
        self._trim(False)
    def remove(self, item):
        if item not in self._items:
            raise ValueError('deque.remove(x): x not in deque' if sys.version_info < (3, 13) else '%r is not in deque' % (item,))
        self._items.remove(item)
    def insert(self, at, item):
        if self._maxlen is not None and len(self._items) >= self._maxlen:
            raise IndexError('deque already at its maximum size')
        self._items.insert(at, item)
    def index(self, item, *bounds):
        try:
            return self._items.index(item, *bounds)
        except ValueError:
            raise ValueError('%r is not in deque' % (item,))
    def count(self, item):
        return self._items.count(item)
    def __contains__(self, item):
        return item in self._items
    def clear(self):
        self._items.clear()
    def copy(self):
        return type(self)(self._items, self._maxlen)
    __copy__ = copy
    def reverse(self):
        self._items.reverse()
    def rotate(self, n=1):
        if self._items:
            n %= len(self._items)
            self._items[:] = self._items[-n:] + self._items[:-n] if n else self._items
    def __len__(self):
        return len(self._items)
    def __iter__(self):
        size = len(self._items)
        for item in self._items:
            yield item
            if len(self._items) != size:
                raise RuntimeError('deque mutated during iteration')
    def __reversed__(self):
        return reversed(self._items)
    def __getitem__(self, i):
        try:
            return self._items[i]
        except IndexError:
            raise IndexError('deque index out of range')
    def __setitem__(self, i, value):
        self._items[i] = value
    def __delitem__(self, i):
        del self._items[i]
    def __add__(self, other):
        return type(self)(self._items + list(other), self._maxlen)
    def __mul__(self, n):
        return type(self)(self._items * n, self._maxlen)
    def __iadd__(self, other):
        self.extend(other)
        return self
    def __eq__(self, other):
        return self._items == other._items if isinstance(other, deque) else NotImplemented
    def __lt__(self, other):
        return self._items < other._items
    __hash__ = None
    def __repr__(self):
        return 'deque(%r)' % self._items if self._maxlen is None else 'deque(%r, maxlen=%d)' % (self._items, self._maxlen)

class _Field:
    def __init__(self, at):
        self.at = at
    def __get__(self, of, kind=None):
        return self if of is None else tuple.__getitem__(of, self.at)
    def __set__(self, of, value):
        raise AttributeError("can't set attribute")

def _lacking(names):
    shown = ["'%s'" % name for name in names]
    if len(shown) < 3:
        return ' and '.join(shown)
    return ', '.join(shown[:-1]) + ', and ' + shown[-1]

def _maker(typename, fields, optional):
    def __new__(cls, /, *args, **kw):
        if len(args) > len(fields):
            least, most = len(fields) - len(optional) + 1, len(fields) + 1
            takes = str(most) if least == most else 'from %d to %d' % (least, most)
            raise TypeError('%s.__new__() takes %s positional arguments but %d were given' % (typename, takes, len(args) + 1))
        if len(args) == len(fields) and not kw:
            return tuple.__new__(cls, args)
        values = dict(zip(fields, args))
        for name, value in kw.items():
            if name not in fields:
                raise TypeError("%s.__new__() got an unexpected keyword argument '%s'" % (typename, name))
            if name in values:
                raise TypeError("%s.__new__() got multiple values for argument '%s'" % (typename, name))
            values[name] = value
        lacking = [name for name in fields if name not in values and name not in optional]
        if lacking:
            s = 's' if len(lacking) > 1 else ''
            raise TypeError('%s.__new__() missing %d required positional argument%s: %s' % (typename, len(lacking), s, _lacking(lacking)))
        return tuple.__new__(cls, [values[name] if name in values else optional[name] for name in fields])
    return __new__

def _make(cls, values):
    return cls(*values)
def _replace(self, /, **kw):
    made = self._make([kw.pop(name, value) for name, value in zip(self._fields, self)])
    if kw:
        raise (TypeError if sys.version_info >= (3, 13) else ValueError)('Got unexpected field names: %r' % list(kw))
    return made
def _asdict(self):
    return dict(zip(self._fields, self))
def _shown(self):
    return '%s(%s)' % (type(self).__name__, ', '.join(['%s=%r' % pair for pair in zip(self._fields, self)]))
def _getnewargs(self):
    return tuple(self)

def namedtuple(typename, field_names, *, rename=False, defaults=None, module=None):
    fields = field_names.replace(',', ' ').split() if isinstance(field_names, str) else list(map(str, field_names))
    import keyword
    for i, name in enumerate(fields):
        bad = not name.isidentifier() or keyword.iskeyword(name) or name.startswith('_') or name in fields[:i]
        if bad and rename:
            fields[i] = '_%d' % i
        elif not name.isidentifier():
            raise ValueError('Type names and field names must be valid identifiers: %r' % name)
        elif keyword.iskeyword(name):
            raise ValueError('Type names and field names cannot be a keyword: %r' % name)
        elif name.startswith('_'):
            raise ValueError('Field names cannot start with an underscore: %r' % name)
        elif name in fields[:i]:
            raise ValueError('Encountered duplicate field name: %r' % name)
    defaults = tuple(defaults or ())
    if len(defaults) > len(fields):
        raise TypeError('Got more default values than field names')
    optional = dict(zip(fields[len(fields) - len(defaults):], defaults))
    names = {
        '__slots__': (), '_fields': tuple(fields), '_field_defaults': optional, '__match_args__': tuple(fields),
        '__new__': _maker(typename, fields, optional), '_make': classmethod(_make), '_replace': _replace,
        '_asdict': _asdict, '__repr__': _shown, '__getnewargs__': _getnewargs,
        '__doc__': '%s(%s)' % (typename, ', '.join(fields)), '__module__': module or caller_module(__file__),
    }
    for i, name in enumerate(fields):
        names[name] = _Field(i)
    return type(typename, (tuple,), names)

class UserDict:
    def __init__(self, dict=None, /, **kw):
        self.data = {}
        if dict is not None:
            self.update(dict)
        self.update(kw)
    def __len__(self): return len(self.data)
    def __getitem__(self, key):
        if key in self.data:
            return self.data[key]
        if hasattr(type(self), '__missing__'):
            return type(self).__missing__(self, key)
        raise KeyError(key)
    def __setitem__(self, key, item): self.data[key] = item
    def __delitem__(self, key): del self.data[key]
    def __iter__(self): return iter(self.data)
    def __contains__(self, key): return key in self.data
    def __repr__(self): return repr(self.data)
    def __eq__(self, other): return self.data == (other.data if isinstance(other, UserDict) else other)
    __hash__ = None
    def __or__(self, other): return type(self)(self.data | dict(other))
    def keys(self): return self.data.keys()
    def values(self): return [self[key] for key in self]
    def items(self): return [(key, self[key]) for key in self]
    def get(self, key, default=None): return self[key] if key in self else default
    def copy(self): return type(self)(self.data)
    def clear(self): self.data.clear()
    def pop(self, key, *default):
        if key not in self.data and default:
            return default[0]
        value = self[key]
        del self[key]
        return value
    def popitem(self): return self.data.popitem()
    def setdefault(self, key, default=None):
        if key not in self:
            self[key] = default
        return self[key]
    def update(self, other=(), /, **kw):
        pairs = [(key, other[key]) for key in other.keys()] if hasattr(other, 'keys') else other
        for key, value in pairs:
            self[key] = value
        for key, value in kw.items():
            self[key] = value

class UserList:
    def __init__(self, initlist=None):
        self.data = list(initlist.data if isinstance(initlist, UserList) else initlist or [])
    def _of(self, other): return other.data if isinstance(other, UserList) else list(other)
    def __repr__(self): return repr(self.data)
    def __len__(self): return len(self.data)
    def __iter__(self): return iter(self.data)
    def __contains__(self, item): return item in self.data
    def __getitem__(self, i): return type(self)(self.data[i]) if isinstance(i, slice) else self.data[i]
    def __setitem__(self, i, item): self.data[i] = item
    def __delitem__(self, i): del self.data[i]
    def __eq__(self, other): return self.data == (other.data if isinstance(other, UserList) else other)
    def __lt__(self, other): return self.data < self._of(other)
    __hash__ = None
    def __add__(self, other): return type(self)(self.data + self._of(other))
    def __radd__(self, other): return type(self)(self._of(other) + self.data)
    def __iadd__(self, other):
        self.data += self._of(other)
        return self
    def __mul__(self, n): return type(self)(self.data * n)
    def append(self, item): self.data.append(item)
    def insert(self, i, item): self.data.insert(i, item)
    def pop(self, i=-1): return self.data.pop(i)
    def remove(self, item): self.data.remove(item)
    def clear(self): self.data.clear()
    def copy(self): return type(self)(self)
    def count(self, item): return self.data.count(item)
    def index(self, item, *args): return self.data.index(item, *args)
    def reverse(self): self.data.reverse()
    def sort(self, /, *args, **kw): self.data.sort(*args, **kw)
    def extend(self, other): self.data.extend(self._of(other))

class UserString:
    def __init__(self, seq): self.data = str(seq)
    def __str__(self): return self.data
    def __repr__(self): return repr(self.data)
    def __len__(self): return len(self.data)
    def __getitem__(self, i): return type(self)(self.data[i])
    def __contains__(self, part): return str(part) in self.data
    def __eq__(self, other): return self.data == str(other)
    def __hash__(self): return hash(self.data)
    def __lt__(self, other): return self.data < str(other)
    def __add__(self, other): return type(self)(self.data + str(other))
    def __radd__(self, other): return type(self)(str(other) + self.data)
    def __mul__(self, n): return type(self)(self.data * n)
    def __getattr__(self, name):
        if name.startswith('__') or name == 'data':
            raise AttributeError(name)
        found = getattr(self.data, name)
        if not callable(found):
            return found
        def call(*args, **kw):
            made = found(*args, **kw)
            return type(self)(made) if isinstance(made, str) else made
        return call
