# Our own types, with the interface of CPython's.
#@ -
import sys

def _f():
    yield
async def _c():
    pass
class _A:
    def m(self):
        pass
def _cell():
    x = 1
    return lambda: x
FunctionType = LambdaType = type(_f)
GeneratorType = type(_f())
_coroutine = _c()
CoroutineType = type(_coroutine)
_coroutine.close()
BuiltinFunctionType = BuiltinMethodType = type(len)
WrapperDescriptorType = MethodDescriptorType = ClassMethodDescriptorType = type(len)
MethodWrapperType = type([].append)
MethodType = type(_A().m)
ModuleType = type(sys)
NoneType = type(None)
NotImplementedType = type(NotImplemented)
EllipsisType = type(...)
CodeType = type(_f.__code__)
CellType = type(_cell().__closure__[0])
try:
    raise TypeError
except TypeError as _e:
    TracebackType = type(_e.__traceback__)
    FrameType = type(_e.__traceback__.tb_frame)
GetSetDescriptorType = MemberDescriptorType = property
class AsyncGeneratorType:
    pass

class SimpleNamespace:
    def __init__(self, mapping=(), /, **values):
        self.__dict__.update(mapping, **values)
    def __repr__(self):
        return 'namespace(%s)' % ', '.join(['%s=%r' % pair for pair in self.__dict__.items()])
    def __eq__(self, other):
        return self.__dict__ == other.__dict__ if isinstance(other, SimpleNamespace) else NotImplemented

class MappingProxyType:
    def __init__(self, of):
        self._of = of
    def __getitem__(self, key):
        return self._of[key]
    def __iter__(self):
        return iter(self._of)
    def __len__(self):
        return len(self._of)
    def __contains__(self, key):
        return key in self._of
    def __repr__(self):
        return 'mappingproxy(%r)' % (self._of,)
    def __str__(self):
        return str(self._of)
    def __eq__(self, other):
        return self._of == other
    def __or__(self, other):
        return dict(self._of) | dict(other)
    def get(self, key, default=None):
        return self._of.get(key, default)
    def keys(self):
        return self._of.keys()
    def values(self):
        return self._of.values()
    def items(self):
        return self._of.items()
    def copy(self):
        return self._of.copy()
MappingProxyType.__name__ = 'mappingproxy'
MappingProxyType.__module__ = 'builtins'

def _shown(each):
    if each is None or each is NoneType:
        return 'None'
    if each is Ellipsis:
        return '...'
    if isinstance(each, list):
        return '[%s]' % ', '.join([_shown(one) for one in each])
    if isinstance(each, type):
        return each.__name__ if each.__module__ == 'builtins' else '%s.%s' % (each.__module__, each.__qualname__)
    return repr(each)

class _Listed(list):
    def __hash__(self):
        return hash(tuple(self))

def _variables(args):
    found = []
    for each in args:
        if isinstance(each, (list, tuple)):
            inner = _variables(each)
        elif isinstance(each, (GenericAlias, UnionType)):
            inner = _variables(each.__args__)
        else:
            inner = (each,) if not isinstance(each, type) and hasattr(each, '__bound__') else ()
        found += [one for one in inner if one not in found]
    return tuple(found)

def _filled(each, given):
    if isinstance(each, (list, tuple)):
        return type(each)([_filled(one, given) for one in each])
    if isinstance(each, GenericAlias):
        inner = each.__parameters__
        return each[tuple([given.get(one, one) for one in inner])] if inner else each
    try:
        return given.get(each, each)
    except TypeError:
        return each

class GenericAlias:
    def __init__(self, origin, args):
        self.__origin__ = origin
        args = args if isinstance(args, tuple) else (args,)
        self.__args__ = tuple([_Listed(each) if isinstance(each, list) else each for each in args])
    @property
    def __parameters__(self):
        return _variables(self.__args__)
    def __repr__(self):
        return '%s[%s]' % (_shown(self.__origin__), ', '.join([_shown(each) for each in self.__args__]) or '()')
    def __call__(self, *args, **kw):
        return self.__origin__(*args, **kw)
    def __getattr__(self, name):
        if name.startswith('__') and name not in ('__name__', '__qualname__'):
            raise AttributeError(name)
        return getattr(self.__origin__, name)
    def __getitem__(self, args):
        args = list(args if isinstance(args, tuple) else (args,))
        given = dict(zip(self.__parameters__, args))
        return type(self)(self.__origin__, tuple([_filled(each, given) for each in self.__args__]))
    def __mro_entries__(self, bases):
        return (self.__origin__,)
    def __eq__(self, other):
        return isinstance(other, GenericAlias) and (self.__origin__, self.__args__) == (other.__origin__, other.__args__)
    def __hash__(self):
        return hash((self.__origin__, self.__args__))
    def __or__(self, other):
        return UnionType(self, other)
    def __ror__(self, other):
        return UnionType(other, self)
    def __instancecheck__(self, value):
        raise TypeError('isinstance() argument 2 cannot be a parameterized generic')
    def __subclasscheck__(self, value):
        raise TypeError('issubclass() argument 2 cannot be a parameterized generic')
GenericAlias.__module__ = 'types'

class UnionType:
    def __init__(self, *kinds):
        found = []
        for kind in kinds:
            for each in getattr(kind, '__args__', (kind,)) if isinstance(kind, UnionType) else (kind,):
                each = NoneType if each is None else each
                if each not in found:
                    found.append(each)
        self.__args__ = tuple(found)
    def __repr__(self):
        return ' | '.join([_shown(each) for each in self.__args__])
    def __or__(self, other):
        return UnionType(self, other)
    def __ror__(self, other):
        return UnionType(other, self)
    def __eq__(self, other):
        return isinstance(other, UnionType) and set(self.__args__) == set(other.__args__)
    def __hash__(self):
        return hash(frozenset(self.__args__))
    def __getitem__(self, args):
        return UnionType(*args) if isinstance(args, tuple) else self

class DynamicClassAttribute(property):
    pass

def coroutine(f):
    return f

def new_class(name, bases=(), kwds=None, exec_body=None):
    kwds = dict(kwds or {})
    meta = kwds.pop('metaclass', None) or (type(bases[0]) if bases else type)
    names = {}
    if exec_body:
        exec_body(names)
    return meta(name, tuple(bases), names, **kwds)

def resolve_bases(bases):
    found = []
    for base in bases:
        found.extend(base.__mro_entries__(bases) if hasattr(base, '__mro_entries__') else [base])
    return tuple(found)

def prepare_class(name, bases=(), kwds=None):
    kwds = dict(kwds or {})
    return kwds.pop('metaclass', type), {}, kwds

def get_original_bases(cls):
    return cls.__dict__.get('__orig_bases__', cls.__bases__)
