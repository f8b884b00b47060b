# Our own typing, with the interface of CPython's.
#@ -
import sys
import collections
import collections.abc as _abc
from abc import ABCMeta, abstractmethod
from types import GenericAlias, UnionType, NoneType, _shown, _filled, _variables

TYPE_CHECKING = False

class _Special:
    def __init__(self, name):
        self._name = name
        self.__name__ = name
    def __repr__(self):
        return 'typing.' + self._name
    def __getitem__(self, args):
        return _made(self, args)
    def __call__(self, *args, **kw):
        raise TypeError('Cannot instantiate %r' % self)
    def __or__(self, other):
        return Union[self, other]
    def __ror__(self, other):
        return Union[other, self]
    def __mro_entries__(self, bases):
        return ()
    def __hash__(self):
        return hash(self._name)
    def __eq__(self, other):
        return self is other

class _Alias(GenericAlias):
    def __init__(self, origin, args, shown=None):
        GenericAlias.__init__(self, origin, args)
        self._shown = shown
    def __repr__(self):
        if self._shown is None:
            return GenericAlias.__repr__(self)
        return '%s[%s]' % (self._shown, ', '.join([_shown(each) for each in self.__args__]) or '()')
    @property
    def _name(self):
        return self._shown and self._shown.removeprefix('typing.')
    def __getitem__(self, args):
        args = args if isinstance(args, tuple) else (args,)
        given = dict(zip(self.__parameters__, [_checked(each) for each in args]))
        return self.copy_with([_filled(each, given) for each in self.__args__])
    def copy_with(self, args):
        return type(self)(self.__origin__, tuple(args), self._shown)
    def __mro_entries__(self, bases):
        return _entries(self, bases) if self._shown else (self.__origin__,)
    def __or__(self, other):
        return Union[self, other]
    def __ror__(self, other):
        return Union[other, self]

_GenericAlias = _Alias

def _is_generic_later(base, bases):
    at = [each is base for each in bases].index(True)
    return any([isinstance(each, (_Alias, _Kind)) or isinstance(each, type) and issubclass(each, Generic) for each in bases[at + 1:]])
def _entries(base, bases):
    # What `List[int]` stands for among bases: list, and Generic unless that comes anyway.
    own = () if any([each is base.__origin__ for each in bases]) else (base.__origin__,)
    return own if _is_generic_later(base, bases) else own + (Generic,)

class _Union(_Alias):
    def copy_with(self, args):
        return Union[tuple(args)]
    def __repr__(self):
        args = self.__args__
        if len(args) == 2 and NoneType in args:
            return 'typing.Optional[%s]' % _shown([each for each in args if each is not NoneType][0])
        return 'typing.Union[%s]' % ', '.join([_shown(each) for each in args])
    def __eq__(self, other):
        return isinstance(other, (_Union, UnionType)) and set(self.__args__) == set(other.__args__)
    def __hash__(self):
        return hash(frozenset(self.__args__))
    def __instancecheck__(self, value):
        return isinstance(value, self.__args__)
    def __subclasscheck__(self, value):
        return issubclass(value, self.__args__)

def _checked(each):
    if each is None:
        return NoneType
    return ForwardRef(each) if isinstance(each, str) else each

def _made(special, args):
    name = special._name
    args = args if isinstance(args, tuple) else (args,)
    if name in ('Union', 'Optional'):
        found = []
        for each in args + ((None,) if name == 'Optional' else ()):
            each = _checked(each)
            for one in each.__args__ if isinstance(each, (_Union, UnionType)) else (each,):
                if one not in found:
                    found.append(one)
        return found[0] if len(found) == 1 else _Union(Union, tuple(found))
    if name == 'Annotated':
        kind, notes = _checked(args[0]), args[1:]
        if isinstance(kind, _Annotated):
            kind, notes = kind.__origin__, kind.__metadata__ + notes
        made = _Annotated(kind, (kind,), 'typing.Annotated')
        made.__metadata__ = notes
        return made
    if name in ('ClassVar', 'Final', 'Required', 'NotRequired', 'Literal', 'TypeGuard', 'TypeIs', 'Unpack', 'Concatenate', 'ReadOnly'):
        return _Alias(special, args if name == 'Literal' else tuple([_checked(each) for each in args]), 'typing.' + name)
    raise TypeError('%r is not subscriptable' % special)

class _Annotated(_Alias):
    def copy_with(self, args):
        return Annotated[(args[0],) + self.__metadata__]
    def __eq__(self, other):
        return isinstance(other, _Annotated) and (self.__origin__, self.__metadata__) == (other.__origin__, other.__metadata__)
    def __hash__(self):
        return hash((self.__origin__, self.__metadata__))
    def __repr__(self):
        return 'typing.Annotated[%s, %s]' % (_shown(self.__origin__), ', '.join([repr(each) for each in self.__metadata__]))

class _Any(type):
    def __repr__(cls):
        return 'typing.Any' if cls is Any else type.__repr__(cls)
    def __instancecheck__(cls, value):
        raise TypeError('typing.Any cannot be used with isinstance()')
class Any(metaclass=_Any):
    def __new__(cls, *args, **kw):
        if cls is Any:
            raise TypeError('Any cannot be instantiated')
        return super().__new__(cls)

for _name in ('Union', 'Optional', 'ClassVar', 'Final', 'Literal', 'Annotated', 'NoReturn', 'Never', 'Self', 'LiteralString',
        'TypeAlias', 'Required', 'NotRequired', 'ReadOnly', 'TypeGuard', 'TypeIs', 'Unpack', 'Concatenate'):
    globals()[_name] = _Special(_name)

class _Kind(_Special):
    def __init__(self, name, origin):
        _Special.__init__(self, name)
        self.__origin__ = origin
    def __getitem__(self, args):
        args = args if isinstance(args, tuple) else (args,)
        if self._name == 'Callable':
            return _CallableAlias(self.__origin__, args, 'typing.Callable')
        return _Alias(self.__origin__, tuple([_checked(each) for each in args]), 'typing.' + self._name)
    def __call__(self, *args, **kw):
        return self.__origin__(*args, **kw)
    def __mro_entries__(self, bases):
        return _entries(self, bases)
    def __instancecheck__(self, value):
        return isinstance(value, self.__origin__)
    def __subclasscheck__(self, value):
        return issubclass(value, self.__origin__)
class _CallableAlias(_Alias):
    def __repr__(self):
        args, result = self.__args__
        shown = '...' if args is ... else '[%s]' % ', '.join([_shown(each) for each in args])
        return 'typing.Callable[%s, %s]' % (shown, _shown(result))

for _name, _origin in (('List', list), ('Dict', dict), ('Set', set), ('FrozenSet', frozenset), ('Tuple', tuple), ('Type', type),
        ('Deque', collections.deque), ('DefaultDict', collections.defaultdict), ('OrderedDict', collections.OrderedDict),
        ('Counter', collections.Counter), ('ChainMap', collections.ChainMap), ('AbstractSet', _abc.Set)):
    globals()[_name] = _Kind(_name, _origin)
for _name in ('Awaitable', 'Coroutine', 'AsyncIterable', 'AsyncIterator', 'AsyncGenerator', 'Hashable', 'Iterable', 'Iterator',
        'Generator', 'Reversible', 'Sized', 'Container', 'Callable', 'Collection', 'MutableSet', 'Mapping', 'MutableMapping',
        'MappingView', 'KeysView', 'ItemsView', 'ValuesView', 'Sequence', 'MutableSequence', 'ByteString'):
    globals()[_name] = _Kind(_name, getattr(_abc, _name))
Text = str

class _Variable:
    def __init__(self, name, *constraints, bound=None, covariant=False, contravariant=False, infer_variance=False, default=None):
        self.__name__, self.__constraints__, self.__bound__ = name, constraints, bound
        self.__covariant__, self.__contravariant__, self.__default__ = covariant, contravariant, default
    def __repr__(self):
        return ('+' if self.__covariant__ else '-' if self.__contravariant__ else '~') + self.__name__
    def __or__(self, other):
        return Union[self, other]
    def __ror__(self, other):
        return Union[other, self]
class TypeVar(_Variable):
    pass
class ParamSpec(_Variable):
    @property
    def args(self):
        return self
    kwargs = args
class TypeVarTuple(_Variable):
    def __iter__(self):
        yield Unpack[self]
    def __repr__(self):
        return self.__name__
AnyStr = TypeVar('AnyStr', bytes, str)

class Generic:
    __slots__ = ()
    _is_protocol = False
    def __class_getitem__(cls, args):
        args = args if isinstance(args, tuple) else (args,)
        if cls is Generic:
            return _GenericBase(cls, args, 'typing.Generic')
        return _Alias(cls, tuple([_checked(each) for each in args]))
    def __init_subclass__(cls, *args, **kw):
        super().__init_subclass__(*args, **kw)
        bases = cls.__dict__.get('__orig_bases__', ())
        cls.__parameters__ = _variables([each for each in bases if isinstance(each, _GenericBase)] or bases)
class _GenericBase(_Alias):
    def __mro_entries__(self, bases):
        return () if Protocol in bases or _is_generic_later(self, bases) else (Generic,)

class _ProtocolMeta(ABCMeta):
    def __instancecheck__(cls, value):
        if not cls.__dict__.get('_is_protocol', False):
            return super().__instancecheck__(value)
        if not getattr(cls, '_is_runtime_protocol', False):
            raise TypeError('Instance and class checks can only be used with @runtime_checkable protocols')
        return all(hasattr(value, name) for name in _members(cls))
    def __subclasscheck__(cls, other):
        if not cls.__dict__.get('_is_protocol', False):
            return super().__subclasscheck__(other)
        return all(hasattr(other, name) for name in _members(cls))
def _members(cls):
    found = []
    for each in cls.__mro__:
        if each.__dict__.get('_is_protocol', False) and each is not Protocol:
            for name in list(each.__dict__) + list(each.__dict__.get('__annotations__', {})):
                if not name.startswith('_abc_') and name not in ('__module__', '__qualname__', '__doc__', '__dict__', '__annotations__', '__abstractmethods__',
                        '_is_protocol', '_is_runtime_protocol', '__init__', '__slots__', '__parameters__', '__orig_bases__', '__hash__'):
                    found.append(name)
    return found
class Protocol(Generic, metaclass=_ProtocolMeta):
    _is_protocol = True
    def __class_getitem__(cls, args):
        args = args if isinstance(args, tuple) else (args,)
        return _ProtocolBase(cls, args, 'typing.Protocol') if cls is Protocol else _Alias(cls, tuple([_checked(each) for each in args]))
    def __init_subclass__(cls, **kw):
        super().__init_subclass__(**kw)
        cls._is_protocol = Protocol in cls.__bases__
        if cls._is_protocol:
            def __init__(self, *args, **kwargs):
                if type(self)._is_protocol:
                    raise TypeError('Protocols cannot be instantiated')
                super(cls, self).__init__(*args, **kwargs)
            if '__init__' not in cls.__dict__:
                cls.__init__ = __init__
class _ProtocolBase(_GenericBase):
    def __mro_entries__(self, bases):
        return (Protocol,)
def runtime_checkable(cls):
    cls._is_runtime_protocol = True
    return cls
for _name, _method, _result in (('Int', '__int__', int), ('Float', '__float__', float), ('Complex', '__complex__', complex),
        ('Bytes', '__bytes__', bytes), ('Index', '__index__', int), ('Abs', '__abs__', Any), ('Round', '__round__', Any)):
    def _f(self):
        pass
    globals()['Supports' + _name] = runtime_checkable(_ProtocolMeta('Supports' + _name, (Protocol,), {_method: _f, '__module__': 'typing'}))

class ForwardRef:
    __forward_is_class__ = False
    def __init__(self, arg, is_argument=True, module=None, *, is_class=False):
        self.__forward_arg__, self.__forward_module__ = arg, module
    def __or__(self, other):
        return Union[self, other]
    def __ror__(self, other):
        return Union[other, self]
    def __repr__(self):
        return 'ForwardRef(%r)' % self.__forward_arg__
    def __eq__(self, other):
        return isinstance(other, ForwardRef) and self.__forward_arg__ == other.__forward_arg__
    def __hash__(self):
        return hash(self.__forward_arg__)

ForwardRef.__slots__ = ('__forward_arg__', '__forward_is_argument__', '__forward_is_class__', '__forward_module__')
class NewType:
    def __init__(self, name, tp):
        from _class import caller_module
        self.__name__ = self.__qualname__ = name
        self.__supertype__, self.__module__ = tp, caller_module(__file__)
    def __call__(self, value, /):
        return value
    def __repr__(self):
        return '%s.%s' % (self.__module__, self.__name__)
    def __or__(self, other):
        return Union[self, other]
    def __ror__(self, other):
        return Union[other, self]

def overload(func):
    return func
def final(f):
    try:
        f.__final__ = True
    except (AttributeError, TypeError):
        pass
    return f
def override(f, /):
    return f
def no_type_check(f):
    return f
def get_overloads(f):
    return []
def dataclass_transform(**kw):
    return lambda cls: cls
def assert_type(value, kind, /):
    return value
def assert_never(arg, /):
    raise AssertionError('Expected code to be unreachable, but got: %r' % (arg,))
def reveal_type(obj, /):
    print('Runtime type is %r' % type(obj).__name__, file=sys.stderr)
    return obj
def cast(typ, val):
    return val
def get_origin(tp):
    if isinstance(tp, _Annotated):
        return Annotated
    if isinstance(tp, UnionType):
        return UnionType
    return tp.__origin__ if isinstance(tp, (GenericAlias, _Kind)) else Generic if tp is Generic else None
def get_args(tp):
    if isinstance(tp, _Annotated):
        return (tp.__origin__,) + tp.__metadata__
    return tp.__args__ if isinstance(tp, (GenericAlias, UnionType)) else ()

def _resolved(note, names, more):
    if note is None:
        return NoneType
    if isinstance(note, ForwardRef):
        note = note.__forward_arg__
    if isinstance(note, _Alias) and note.__origin__ is not Literal and not isinstance(note, _CallableAlias):
        return note.copy_with([_resolved(each, names, more) for each in note.__args__])
    return _resolved(eval(note, names, more), names, more) if isinstance(note, str) else note
def get_type_hints(obj, globalns=None, localns=None, include_extras=False):
    found = {}
    if isinstance(obj, type):
        for each in reversed(obj.__mro__):
            names = dict(sys.modules[each.__module__].__dict__) if each.__module__ in sys.modules else {}
            for name, note in each.__dict__.get('__annotations__', {}).items():
                found[name] = _resolved(note, globalns or names, localns or {})
    else:
        names = globalns or dict(getattr(obj, '__globals__', None) or getattr(obj, '__dict__', {}))
        for name, note in getattr(obj, '__annotations__', {}).items():
            found[name] = _resolved(note, names, localns or {})
    if not include_extras:
        found = {name: note.__origin__ if isinstance(note, _Annotated) else note for name, note in found.items()}
    return found

class _NamedTupleMeta(type):
    def __new__(cls, typename, bases, ns):
        notes = ns.get('__annotations__', {})
        defaults = [ns[name] for name in notes if name in ns]
        for i, name in enumerate(notes):
            if name not in ns and any(each in ns for each in list(notes)[:i]):
                raise TypeError('Non-default namedtuple field %s cannot follow default field%s %s' % (name, 's' if len(defaults) > 1 else '', ', '.join([each for each in notes if each in ns])))
        made = collections.namedtuple(typename, list(notes), defaults=defaults, module=ns['__module__'])
        made.__annotations__ = notes
        for name, value in ns.items():
            if name not in notes and name not in ('__module__', '__qualname__', '__annotations__', '__classcell__'):
                setattr(made, name, value)
        return made
def _named_tuple(typename, fields=(), /, **kw):
    fields = list(fields) or list(kw.items())
    made = collections.namedtuple(typename, [name for name, _ in fields])
    made.__annotations__ = dict(fields)
    return made
class _NamedTupleBase:
    def __call__(self, *args, **kw):
        return _named_tuple(*args, **kw)
    def __mro_entries__(self, bases):
        return (_NamedTuple,)
    def __repr__(self):
        return '<function NamedTuple at 0x%x>' % id(self)
_NamedTuple = type.__new__(_NamedTupleMeta, 'NamedTuple', (), {'__module__': 'typing'})
NamedTuple = _NamedTupleBase()

class _TypedDictMeta(type):
    def __new__(cls, name, bases, ns, total=True, **kw):
        notes = {}
        for base in bases:
            notes.update(getattr(base, '__annotations__', {}))
        notes.update(ns.get('__annotations__', {}))
        made = type.__new__(_TypedDictMeta, name, (dict,), {**ns, '__annotations__': notes})
        made.__total__ = total
        optional = {key for key, note in notes.items() if getattr(note, '__origin__', None) is NotRequired}
        made.__required_keys__ = frozenset([key for key in notes if total and key not in optional])
        made.__optional_keys__ = frozenset([key for key in notes if not total or key in optional])
        return made
    def __call__(cls, *args, **kw):
        return dict(*args, **kw)
    def __instancecheck__(cls, value):
        raise TypeError('TypedDict does not support instance and class checks')
class _TypedDictBase:
    def __call__(self, name, fields=(), /, *, total=True, **kw):
        return _TypedDictMeta(name, (), {'__annotations__': dict(fields or kw), '__module__': '__main__'}, total=total)
    def __mro_entries__(self, bases):
        return (_TypedDict,)
_TypedDict = type.__new__(_TypedDictMeta, 'TypedDict', (dict,), {'__module__': 'typing'})
TypedDict = _TypedDictBase()

class IO(Generic):
    pass
class TextIO(IO):
    pass
class BinaryIO(IO):
    pass
import contextlib as _contextlib
ContextManager = _Kind('ContextManager', _contextlib.AbstractContextManager)
AsyncContextManager = _Kind('AsyncContextManager', _contextlib.AbstractAsyncContextManager)
import re as _re
Pattern, Match = _Kind('Pattern', type(_re.compile(''))), _Kind('Match', type(_re.match('', '')))
if sys.version_info >= (3, 12):
    from _late import TypeAliasType
del _name, _origin, _method, _result, _f
