# Our own dataclasses, with the interface of CPython's.
#@ -
import sys
import types
import functools

class _MISSING_TYPE:
    pass
MISSING = _MISSING_TYPE()
class _KW_ONLY_TYPE:
    pass
KW_ONLY = _KW_ONLY_TYPE()
class FrozenInstanceError(AttributeError):
    pass
class _Kind:
    def __init__(self, name):
        self.name = name
    def __repr__(self):
        return self.name
_FIELD, _FIELD_CLASSVAR, _FIELD_INITVAR = _Kind('_FIELD'), _Kind('_FIELD_CLASSVAR'), _Kind('_FIELD_INITVAR')

class InitVar:
    __slots__ = ('type',)
    def __init__(self, type):
        self.type = type
    def __repr__(self):
        return 'dataclasses.InitVar[%s]' % (self.type.__name__ if isinstance(self.type, type) else repr(self.type))
    def __class_getitem__(cls, type):
        return InitVar(type)

_NAMES = ('name', 'type', 'default', 'default_factory', 'init', 'repr', 'hash', 'compare', 'metadata', 'kw_only', '_field_type')
class Field:
    __slots__ = _NAMES
    def __init__(self, default, default_factory, init, repr, hash, compare, metadata, kw_only):
        self.name = self.type = self._field_type = None
        self.default, self.default_factory, self.init, self.repr = default, default_factory, init, repr
        self.hash, self.compare, self.kw_only = hash, compare, kw_only
        self.metadata = types.MappingProxyType({} if metadata is None else metadata)
    def __repr__(self):
        return 'Field(%s)' % ','.join(['%s=%r' % (name, getattr(self, name)) for name in _NAMES])

def field(*, default=MISSING, default_factory=MISSING, init=True, repr=True, hash=None, compare=True, metadata=None, kw_only=MISSING):
    if default is not MISSING and default_factory is not MISSING:
        raise ValueError('cannot specify both default and default_factory')
    return Field(default, default_factory, init, repr, hash, compare, metadata, kw_only)

class _Params:
    def __init__(self, **kw):
        self.__dict__.update(kw)
    def __repr__(self):
        return '_DataclassParams(%s)' % ','.join(['%s=%r' % pair for pair in self.__dict__.items()])

def _is(type_, names, kind, test):
    if isinstance(type_, str):
        head = type_.partition('[')[0].strip()
        return head.rpartition('.')[2] in names
    return test(type_)
def _of(cls, name, type_, kw_only):
    default = cls.__dict__.get(name, MISSING)
    if isinstance(default, types.MemberDescriptorType):
        default = MISSING
    one = default if isinstance(default, Field) else field(default=default)
    one.name, one.type, one._field_type = name, type_, _FIELD
    import typing
    if _is(type_, ('ClassVar',), _FIELD_CLASSVAR, lambda t: t is typing.ClassVar or getattr(t, '__origin__', None) is typing.ClassVar):
        one._field_type = _FIELD_CLASSVAR
    elif _is(type_, ('InitVar',), _FIELD_INITVAR, lambda t: t is InitVar or isinstance(t, InitVar)):
        one._field_type = _FIELD_INITVAR
    if one._field_type is not _FIELD and one.default_factory is not MISSING:
        raise TypeError('field %s cannot have a default factory' % name)
    if one._field_type is _FIELD_CLASSVAR:
        if one.kw_only is not MISSING:
            raise TypeError('field %s is a ClassVar but specifies kw_only' % name)
    elif one.kw_only is MISSING:
        one.kw_only = kw_only
    if one._field_type is _FIELD and getattr(type(one.default), '__hash__', None) is None:
        raise ValueError('mutable default %s for field %s is not allowed: use default_factory' % (type(one.default), name))
    return one

def _put(cls, name, function):
    function.__qualname__ = '%s.%s' % (cls.__qualname__, name)
    function.__name__ = name
    function.__module__ = cls.__module__
    setattr(cls, name, function)

def _init(cls, fields, frozen, self_name):
    """Its text has the lines of CPython's, which tracebacks name."""
    given, seen = {'MISSING': MISSING, '_FACTORY': _FACTORY}, None
    plain = [one for one in fields if one.init and not one.kw_only]
    for one in plain:
        if one.default is not MISSING or one.default_factory is not MISSING:
            seen = one
        elif seen is not None:
            more = ' %r' % seen.name if sys.version_info >= (3, 13) else ''
            raise TypeError('non-default argument %r follows default argument%s' % (one.name, more))
    def word(one):
        given['_type_' + one.name] = one.type
        text = '%s:_type_%s' % (one.name, one.name)
        if one.default is not MISSING:
            given['_dflt_' + one.name] = one.default
            return text + '=_dflt_' + one.name
        return text + ('=_FACTORY' if one.default_factory is not MISSING else '')
    words, named = [word(one) for one in plain], [word(one) for one in fields if one.init and one.kw_only]
    body = []
    for one in fields:
        name = one.name
        if one.default_factory is not MISSING:
            given['_dflt_' + name] = one.default_factory
            value = '_dflt_%s()' % name + (' if %s is _FACTORY else %s' % (name, name) if one.init else '')
        elif one.init:
            value = name
        elif one.default is not MISSING and '__slots__' in cls.__dict__:
            given['_dflt_' + name] = one.default
            value = '_dflt_' + name
        else:
            continue
        if one._field_type is _FIELD_INITVAR:
            continue
        body.append('object.__setattr__(%s,%r,%s)' % (self_name, name, value) if frozen else '%s.%s=%s' % (self_name, name, value))
    if hasattr(cls, '__post_init__'):
        body.append('%s.__post_init__(%s)' % (self_name, ','.join([one.name for one in fields if one._field_type is _FIELD_INITVAR])))
    arguments = [self_name] + words + (['*'] + named if named else [])
    text = 'def __create_fn__(%s):\n def __init__(%s)->None:\n  %s\n return __init__' % (', '.join(given), ','.join(arguments), '\n  '.join(body or ['pass']))
    made = {}
    exec(text, {'object': object}, made)
    return made['__create_fn__'](**given)
class _Factory:
    def __repr__(self):
        return '<factory>'
_FACTORY = _Factory()

def _add(cls, name, function):
    if name in cls.__dict__:
        return True
    _put(cls, name, function)
    return False

def _values(names):
    def values(self):
        return tuple([getattr(self, name) for name in names])
    return values
def _repr(names):
    running = set()
    def __repr__(self):
        key = id(self)
        if key in running:
            return '...'
        running.add(key)
        try:
            return self.__class__.__qualname__ + '(' + ', '.join(['%s=%r' % (name, getattr(self, name)) for name in names]) + ')'
        finally:
            running.discard(key)
    return __repr__

def _process(cls, init, repr, eq, order, unsafe_hash, frozen, match_args, kw_only, slots, weakref_slot):
    fields = {}
    any_frozen = has_bases = False
    all_frozen = True
    for base in cls.__mro__[-1:0:-1]:
        theirs = base.__dict__.get('__dataclass_fields__')
        if theirs is not None:
            has_bases = True
            fields.update(theirs)
            if base.__dataclass_params__.frozen:
                any_frozen = True
            else:
                all_frozen = False
    own, only = [], kw_only
    for name, type_ in cls.__dict__.get('__annotations__', {}).items():
        if type_ is KW_ONLY or isinstance(type_, str) and type_.rpartition('.')[2] == 'KW_ONLY':
            only = True
        else:
            own.append(_of(cls, name, type_, only))
    for one in own:
        fields[one.name] = one
        if isinstance(cls.__dict__.get(one.name), Field):
            if one.default is MISSING:
                delattr(cls, one.name)
            else:
                setattr(cls, one.name, one.default)
    for name, value in list(cls.__dict__.items()):
        if isinstance(value, Field) and name not in cls.__dict__.get('__annotations__', {}):
            raise TypeError('%r is a field but has no type annotation' % name)
    if has_bases:
        if any_frozen and not frozen:
            raise TypeError('cannot inherit non-frozen dataclass from a frozen one')
        if not all_frozen and frozen:
            raise TypeError('cannot inherit frozen dataclass from a non-frozen one')
    cls.__dataclass_fields__ = fields
    cls.__dataclass_params__ = _Params(init=init, repr=repr, eq=eq, order=order, unsafe_hash=unsafe_hash, frozen=frozen, match_args=match_args, kw_only=kw_only, slots=slots, weakref_slot=weakref_slot)
    class_hash = cls.__dict__.get('__hash__', MISSING)
    has_hash = not (class_hash is MISSING or class_hash is None and '__eq__' in cls.__dict__)
    if order and not eq:
        raise ValueError('eq must be true if order is true')
    given = [one for one in fields.values() if one._field_type in (_FIELD, _FIELD_INITVAR)]
    kept = [one for one in given if one._field_type is _FIELD]
    if init:
        _add(cls, '__init__', _init(cls, given, frozen, '__dataclass_self__' if 'self' in fields else 'self'))
    if repr:
        _add(cls, '__repr__', _repr([one.name for one in kept if one.repr]))
    values = _values([one.name for one in kept if one.compare])
    if eq:
        # From a text, as CPython's: by that pytest knows that it may compare the fields itself.
        _add(cls, '__eq__', eval('lambda self, other: values(self) == values(other) if other.__class__ is self.__class__ else NotImplemented', {'values': values}))
    if order:
        def __lt__(self, other):
            return values(self) < values(other) if other.__class__ is self.__class__ else NotImplemented
        def __le__(self, other):
            return values(self) <= values(other) if other.__class__ is self.__class__ else NotImplemented
        def __gt__(self, other):
            return values(self) > values(other) if other.__class__ is self.__class__ else NotImplemented
        def __ge__(self, other):
            return values(self) >= values(other) if other.__class__ is self.__class__ else NotImplemented
        for name, function in (('__lt__', __lt__), ('__le__', __le__), ('__gt__', __gt__), ('__ge__', __ge__)):
            if _add(cls, name, function):
                raise TypeError('Cannot overwrite attribute %s in class %s. Consider using functools.total_ordering' % (name, cls.__name__))
    if frozen:
        names = set([one.name for one in kept])
        def __setattr__(self, name, value):
            if type(self) is cls or name in names:
                raise FrozenInstanceError('cannot assign to field %r' % name)
            super(cls, self).__setattr__(name, value)
        def __delattr__(self, name):
            if type(self) is cls or name in names:
                raise FrozenInstanceError('cannot delete field %r' % name)
            super(cls, self).__delattr__(name)
        for name, function in (('__setattr__', __setattr__), ('__delattr__', __delattr__)):
            if _add(cls, name, function):
                raise TypeError('Cannot overwrite attribute %s in class %s' % (name, cls.__name__))
    hashed = _values([one.name for one in kept if (one.compare if one.hash is None else one.hash)])
    def __hash__(self):
        return hash(hashed(self))
    if unsafe_hash:
        if has_hash:
            raise TypeError('Cannot overwrite attribute __hash__ in class ' + cls.__name__)
        _put(cls, '__hash__', __hash__)
    elif eq and not has_hash:
        if frozen:
            _put(cls, '__hash__', __hash__)
        else:
            cls.__hash__ = None
    if not cls.__doc__:
        import inspect
        try:
            words = str(inspect.signature(cls)).replace(' -> None', '')
        except (TypeError, ValueError):
            words = ''
        cls.__doc__ = cls.__name__ + words
    if match_args and '__match_args__' not in cls.__dict__:
        cls.__match_args__ = tuple([one.name for one in given if one.init and not one.kw_only])
    if weakref_slot and not slots:
        raise TypeError('weakref_slot is True but slots is False')
    return _slotted(cls, kept, weakref_slot) if slots else cls

def _slotted(cls, kept, weakref_slot):
    if '__slots__' in cls.__dict__:
        raise TypeError('%s already specifies __slots__' % cls.__name__)
    names = dict(cls.__dict__)
    inherited = set([name for base in cls.__mro__[1:] for name in base.__dict__.get('__slots__', ())])
    names['__slots__'] = tuple([one.name for one in kept if one.name not in inherited] + (['__weakref__'] if weakref_slot else []))
    for one in kept:
        names.pop(one.name, None)
    for name in ('__dict__', '__weakref__'):
        names.pop(name, None)
    qualname = cls.__qualname__
    made = type(cls)(cls.__name__, cls.__bases__, names)
    made.__qualname__ = qualname
    return made

def dataclass(cls=None, /, *, init=True, repr=True, eq=True, order=False, unsafe_hash=False, frozen=False, match_args=True, kw_only=False, slots=False, weakref_slot=False):
    def wrap(cls):
        return _process(cls, init, repr, eq, order, unsafe_hash, frozen, match_args, kw_only, slots, weakref_slot)
    return wrap if cls is None else wrap(cls)

def fields(class_or_instance):
    try:
        found = class_or_instance.__dataclass_fields__
    except AttributeError:
        raise TypeError('must be called with a dataclass type or instance') from None
    return tuple([one for one in found.values() if one._field_type is _FIELD])
def is_dataclass(obj):
    return hasattr(obj if isinstance(obj, type) else type(obj), '__dataclass_fields__')
def _instance(obj):
    return hasattr(type(obj), '__dataclass_fields__')

def _plain(value, make):
    if _instance(value):
        return make(value, lambda each: _plain(each, make))
    if isinstance(value, tuple) and hasattr(value, '_fields'):
        return type(value)(*[_plain(each, make) for each in value])
    if isinstance(value, (list, tuple)):
        return type(value)([_plain(each, make) for each in value])
    if isinstance(value, dict):
        pairs = [(_plain(key, make), _plain(each, make)) for key, each in value.items()]
        if hasattr(type(value), 'default_factory'):
            made = type(value)(value.default_factory)
            made.update(pairs)
            return made
        return type(value)(pairs)
    import copy
    return value if value is None or isinstance(value, (int, float, str, bool, bytes)) else copy.deepcopy(value)
def asdict(obj, *, dict_factory=dict):
    if not _instance(obj):
        raise TypeError('asdict() should be called on dataclass instances')
    return _plain(obj, lambda value, inner: dict_factory([(one.name, inner(getattr(value, one.name))) for one in fields(value)]))
def astuple(obj, *, tuple_factory=tuple):
    if not _instance(obj):
        raise TypeError('astuple() should be called on dataclass instances')
    return _plain(obj, lambda value, inner: tuple_factory([inner(getattr(value, one.name)) for one in fields(value)]))

def make_dataclass(cls_name, fields, *, bases=(), namespace=None, init=True, repr=True, eq=True, order=False, unsafe_hash=False, frozen=False, match_args=True, kw_only=False, slots=False, weakref_slot=False, module=None):
    names, notes = dict(namespace or {}), {}
    for item in fields:
        name, type_ = (item, 'typing.Any') if isinstance(item, str) else item[:2]
        if not isinstance(item, str) and len(item) == 3:
            names[name] = item[2]
        if not name.isidentifier():
            raise TypeError('Field names must be valid identifiers: %r' % name)
        if name in notes:
            raise TypeError('Field name duplicated: %r' % name)
        notes[name] = type_
    names['__annotations__'] = notes
    made = types.new_class(cls_name, bases, {}, lambda space: space.update(names))
    made.__module__ = module or 'types'
    return dataclass(made, init=init, repr=repr, eq=eq, order=order, unsafe_hash=unsafe_hash, frozen=frozen, match_args=match_args, kw_only=kw_only, slots=slots, weakref_slot=weakref_slot)

def replace(obj, /, **changes):
    if not _instance(obj):
        raise TypeError('replace() should be called on dataclass instances')
    for one in obj.__dataclass_fields__.values():
        if one._field_type is _FIELD_CLASSVAR:
            continue
        if not one.init:
            if one.name in changes:
                raise ValueError('field %s is declared with init=False, it cannot be specified with replace()' % one.name)
            continue
        if one.name not in changes:
            if one._field_type is _FIELD_INITVAR and one.default is MISSING:
                raise ValueError('InitVar %r must be specified with replace()' % one.name)
            changes[one.name] = getattr(obj, one.name)
    return obj.__class__(**changes)
