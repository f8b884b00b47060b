# Our own enum, with the interface of CPython's.
#@ -
import sys
from types import DynamicClassAttribute, MappingProxyType

__all__ = ['EnumType', 'EnumMeta', 'Enum', 'IntEnum', 'StrEnum', 'Flag', 'IntFlag', 'ReprEnum', 'auto', 'unique',
    'property', 'verify', 'member', 'nonmember', 'FlagBoundary', 'STRICT', 'CONFORM', 'EJECT', 'KEEP', 'global_enum',
    'EnumCheck', 'CONTINUOUS', 'NAMED_FLAGS', 'UNIQUE']
_NEW = sys.version_info >= (3, 11)
_property = property

class auto:
    def __init__(self, value=None):
        self.value = value
    def __repr__(self):
        return 'auto(%r)' % self.value
    def _found(self):
        return self.value
    def __or__(self, other):
        return _Made(lambda a, b: a | b, self, other)
    def __and__(self, other):
        return _Made(lambda a, b: a & b, self, other)
    def __xor__(self, other):
        return _Made(lambda a, b: a ^ b, self, other)
    def __invert__(self):
        return _Made(lambda a: ~a, self)
    __ror__, __rand__, __rxor__ = __or__, __and__, __xor__
class _Made(auto):
    # Of values that only the class will have.
    def __init__(self, work, *parts):
        self._work, self._parts = work, parts
    def _found(self):
        return self._work(*[each._found() if isinstance(each, auto) else each for each in self._parts])
class member:
    def __init__(self, value):
        self.value = value
class nonmember:
    def __init__(self, value):
        self.value = value

def _is_descriptor(value):
    return hasattr(value, '__get__') or hasattr(value, '__set__') or isinstance(value, (_property, staticmethod, classmethod, type(len))) or type(value) is type(lambda: 0)

def _is_name(name, value):
    if name.startswith('_') and name.endswith('_'):
        return False
    if '__' in name and name.startswith('_'):
        return False
    return not _is_descriptor(value)

def _bits(value):
    at = 1
    while value:
        if value & 1:
            yield at
        value >>= 1
        at <<= 1

class EnumType(type):
    def __new__(metacls, cls, bases, classdict, *, boundary=None, **kwds):
        names, ignored = {}, classdict.get('_ignore_', ())
        ignored = ignored.replace(',', ' ').split() if isinstance(ignored, str) else ignored
        members = []
        for name, value in classdict.items():
            if name in ignored or name == '_ignore_':
                continue
            if isinstance(value, nonmember):
                names[name] = value.value
            elif isinstance(value, member):
                members.append((name, value.value))
            elif _is_name(name, value):
                members.append((name, value))
            else:
                names[name] = value
        for base in bases:
            if members and getattr(base, '_member_map_', None):
                raise TypeError('<enum %r> cannot extend %r' % (cls, base) if _NEW else '%s: cannot extend enumeration %r' % (cls, base.__name__))
        made = super().__new__(metacls, cls, bases, names, **kwds)
        made._member_map_, made._member_names_, made._value2member_map_ = {}, [], {}
        kind = object
        for each in made.__mro__:
            if not isinstance(each, EnumType) and each is not object and each.__module__ == 'builtins':
                kind = each
                break
        made._member_type_ = kind
        is_flag = Flag is not None and issubclass(made, Flag)
        last = []
        for name, value in members:
            if name in made._member_map_:
                raise TypeError('%r already defined as %r' % (name, made._member_map_[name]._value_))
            if isinstance(value, _Made):
                value = value._found()
            elif isinstance(value, auto):
                value.value = value = made._generate_next_value_(name, 1, len(last), last[:])
            elif isinstance(value, tuple) and any(isinstance(each, auto) for each in value):
                value = tuple([made._generate_next_value_(name, 1, len(last), last[:]) if isinstance(each, auto) else each for each in value])
            args = value if isinstance(value, tuple) and kind is not tuple else (value,)
            new = made.__dict__.get('__new__') or next((each.__dict__['__new__'] for each in made.__mro__ if isinstance(each, EnumType) and '__new__' in each.__dict__), None)
            if new is not None:
                one = made.__new__(made, *args)
            elif kind is object:
                one = object.__new__(made)
            else:
                one = kind.__new__(made, *args)
            if '_value_' not in one.__dict__:
                one._value_ = value if kind is object or new is not None else kind(*args)
            one._name_ = one.__objclass__ = None
            one._name_, one.__objclass__, one._sort_order_ = name, made, len(made._member_names_)
            last.append(one._value_)
            for other in made._member_map_.values():
                if other._value_ == one._value_:
                    one = other
                    break
            else:
                one.__init__(*args)
                if not is_flag or (isinstance(one._value_, int) and one._value_ and one._value_ & (one._value_ - 1) == 0):
                    made._member_names_.append(name)
            made._member_map_[name] = one
            try:
                made._value2member_map_.setdefault(one._value_, one)
            except TypeError:
                pass
        if is_flag:
            made._flag_mask_ = 0
            for one in made._member_map_.values():
                made._flag_mask_ |= one._value_
        return made
    def __init__(cls, *args, **kwds):
        pass
    def __call__(cls, value, names=None, *, module=None, qualname=None, type=None, start=1, boundary=None):
        if names is None and cls._member_map_ or names is None and Flag is not None and issubclass(cls, Flag):
            return cls._find(value) #@ enum.py:744 __call__ | return cls.__new__(cls, value)
        return cls._create_(value, names, module, type, start)
    def _find(cls, value):
        if isinstance(value, cls):
            return value
        try:
            if value in cls._value2member_map_:
                return cls._value2member_map_[value]
        except TypeError:
            pass
        for one in cls._member_map_.values():
            if one._value_ == value:
                return one
        found = cls._missing_(value)
        if isinstance(found, cls):
            return found
        if found is not None:
            raise TypeError('error in %s._missing_: returned %r instead of None or a valid member' % (cls.__name__, found))
        raise ValueError('%r is not a valid %s' % (value, cls.__qualname__)) #@ enum.py:1158 __new__ | raise ve_exc
    def _create_(cls, name, names, module, mixin, start):
        bases = (cls,) if mixin is None else (mixin, cls)
        if isinstance(names, str):
            names = names.replace(',', ' ').split()
        pairs, last = {}, []
        for i, each in enumerate(names.items() if isinstance(names, dict) else names):
            if isinstance(each, str):
                value = cls._generate_next_value_(each, start, i, last[:])
                last.append(value)
                pairs[each] = value
            else:
                pairs[each[0]] = each[1]
        from _class import caller_module
        return type(cls)(name, bases, {'__module__': module or caller_module(__file__), '__qualname__': name, **pairs})
    def __getattr__(cls, name):
        found = cls.__dict__.get('_member_map_', {})
        if name in found:
            return found[name]
        raise AttributeError("type object '%s' has no attribute '%s'" % (cls.__name__, name) if _NEW else name)
    def __setattr__(cls, name, value):
        if name in cls.__dict__.get('_member_map_', {}):
            raise AttributeError('cannot reassign member %r' % name if _NEW else 'Cannot reassign members.')
        super().__setattr__(name, value)
    def __delattr__(cls, name):
        if name in cls._member_map_:
            raise AttributeError('%r cannot delete member %r.' % (cls.__name__, name))
        super().__delattr__(name)
    def __iter__(cls):
        return iter([cls._member_map_[name] for name in cls._member_names_])
    def __reversed__(cls):
        return reversed(list(cls))
    def __len__(cls):
        return len(cls._member_names_)
    def __bool__(cls):
        return True
    def __getitem__(cls, name):
        return cls._member_map_[name]
    def __contains__(cls, value):
        if isinstance(value, cls):
            return True
        if sys.version_info < (3, 12) and not isinstance(value, Enum):
            raise TypeError("unsupported operand type(s) for 'in': '%s' and '%s'" % (type(value).__qualname__, type(cls).__qualname__))
        return any(one._value_ == value for one in cls._member_map_.values())
    @_property
    def __members__(cls):
        return MappingProxyType(cls._member_map_)
    def __repr__(cls):
        return "<%s %r>" % ('flag' if _NEW and Flag is not None and issubclass(cls, Flag) else 'enum', cls.__name__)
    def __dir__(cls):
        return ['__class__', '__doc__', '__members__', '__module__'] + cls._member_names_
EnumMeta = EnumType

Flag = None
class Enum(metaclass=EnumType):
    def __init__(self, *args, **kwds):
        pass
    @staticmethod
    def _generate_next_value_(name, start, count, last_values):
        if not last_values:
            return start
        numbers = [each for each in last_values if isinstance(each, int)]
        return max(numbers) + 1 if _NEW and numbers else last_values[-1] + 1
    @classmethod
    def _missing_(cls, value):
        return None
    @_property
    def name(self):
        return self._name_
    @_property
    def value(self):
        return self._value_
    def __repr__(self):
        return '<%s.%s: %r>' % (type(self).__name__, self._name_, self._value_)
    def __str__(self):
        return '%s.%s' % (type(self).__name__, self._name_)
    def __format__(self, spec):
        return str.__format__(str(self), spec)
    def __copy__(self):
        return self
    def __deepcopy__(self, memo):
        return self
    def __reduce_ex__(self, proto):
        return type(self), (self._value_,)
    def __setattr__(self, name, value):
        if name in ('name', 'value') and '_value_' in self.__dict__:
            raise AttributeError("<enum %r> cannot set attribute %r" % (type(self).__name__, name) if _NEW else "can't set attribute")
        object.__setattr__(self, name, value)

class ReprEnum(Enum):
    pass

class IntEnum(int, ReprEnum):
    if _NEW:
        def __str__(self):
            return int.__repr__(self._value_)
    def __format__(self, spec):
        return int.__format__(self._value_, spec)
class StrEnum(str, ReprEnum):
    def __new__(cls, *values):
        for value in values:
            if not isinstance(value, str):
                raise TypeError('%r is not a string' % (value,))
        made = str.__new__(cls, *values)
        made._value_ = str(*values)
        return made
    def __str__(self):
        return self._value_
    def __format__(self, spec):
        return str.__format__(self._value_, spec)
    @staticmethod
    def _generate_next_value_(name, start, count, last_values):
        return name.lower()

class Flag(Enum):
    @staticmethod
    def _generate_next_value_(name, start, count, last_values):
        return 2 ** max(last_values).bit_length() if last_values else start or 1
    @classmethod
    def _missing_(cls, value):
        if not isinstance(value, int):
            raise ValueError('%r is not a valid %s' % (value, cls.__qualname__))
        if value < 0:
            value &= cls._flag_mask_
        if value & ~cls._flag_mask_ and not issubclass(cls, int):
            given, allowed = bin(value)[2:], bin(cls._flag_mask_)[2:]
            width = max(len(given), len(allowed)) + 1
            if _NEW:
                raise ValueError('%r invalid value %r\n    given 0b%s\n  allowed 0b%s' % (cls, value, ('0 ' if True else '') + given.rjust(width - 1, '0'), '0 ' + allowed.rjust(width - 1, '0')))
            raise ValueError('%r is not a valid %s' % (value, cls.__qualname__))
        made = int.__new__(cls, value) if issubclass(cls, int) else object.__new__(cls)
        names = [one._name_ for one in cls if one._value_ & value]
        made._value_ = value
        object.__setattr__(made, '_name_', '|'.join(names) or None)
        cls._value2member_map_[value] = made
        return made
    def _with(self, other, combine):
        value = other._value_ if isinstance(other, type(self)) else other if isinstance(self, int) and isinstance(other, int) else None
        return NotImplemented if value is None else type(self)(combine(self._value_, value))
    def __or__(self, other):
        return self._with(other, lambda a, b: a | b)
    def __and__(self, other):
        return self._with(other, lambda a, b: a & b)
    def __xor__(self, other):
        return self._with(other, lambda a, b: a ^ b)
    __ror__, __rand__, __rxor__ = __or__, __and__, __xor__
    def __invert__(self):
        return type(self)(self._flag_mask_ & ~self._value_)
    def __contains__(self, other):
        if not isinstance(other, type(self)):
            raise TypeError("unsupported operand type(s) for 'in': %r and %r" % (type(other).__qualname__, type(self).__qualname__))
        return other._value_ & self._value_ == other._value_
    def __iter__(self):
        return iter([one for one in type(self) if one._value_ & self._value_])
    def __len__(self):
        return bin(self._value_).count('1')
    def __bool__(self):
        return bool(self._value_)
    def __repr__(self):
        if self._name_ is None:
            return '<%s: %r>' % (type(self).__name__, self._value_)
        return '<%s.%s: %r>' % (type(self).__name__, self._name_, self._value_)
    def __str__(self):
        if self._name_ is None:
            return '%s(%r)' % (type(self).__name__, self._value_)
        return '%s.%s' % (type(self).__name__, self._name_)
    def __hash__(self):
        return hash(self._value_)
    def __eq__(self, other):
        return self is other or (isinstance(other, type(self)) and self._value_ == other._value_)
class IntFlag(int, ReprEnum, Flag):
    if _NEW:
        def __str__(self):
            return int.__repr__(self._value_)
    def __format__(self, spec):
        return int.__format__(self._value_, spec)

class property(DynamicClassAttribute):
    pass

def unique(enumeration):
    found = ['%s -> %s' % (alias, one.name) for alias, one in enumeration.__members__.items() if alias != one.name]
    if found:
        raise ValueError('duplicate values found in %r: %s' % (enumeration, ', '.join(found)))
    return enumeration

class FlagBoundary(StrEnum):
    STRICT = auto()
    CONFORM = auto()
    EJECT = auto()
    KEEP = auto()
STRICT, CONFORM, EJECT, KEEP = FlagBoundary
class EnumCheck(StrEnum):
    CONTINUOUS = 'no skipped integer values'
    NAMED_FLAGS = 'multi-flag aliases may not contain unnamed flags'
    UNIQUE = 'one name per value'
CONTINUOUS, NAMED_FLAGS, UNIQUE = EnumCheck
def verify(*checks):
    def check(cls):
        if UNIQUE in checks:
            found = ['%s -> %s' % (alias, one.name) for alias, one in cls.__members__.items() if alias != one.name]
            if found:
                raise ValueError('aliases found in %r: %s' % (cls, ', '.join(found)))
        if CONTINUOUS in checks:
            values = {one.value for one in cls}
            lacking = [value for value in range(min(values), max(values) + 1) if value not in values]
            if lacking:
                raise ValueError('invalid enum %r: missing values %s' % (cls.__name__, ', '.join(map(str, lacking))))
        return cls
    return check
def global_enum(cls, update_str=False):
    sys.modules[cls.__module__].__dict__.update(cls.__members__)
    return cls
