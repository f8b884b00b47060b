# The bases of declared classes, and the registry in which they find each other by name.
import functools
import sys
from .. import exc
from ..sql.schema import Column, MetaData
from .attributes import ColumnProperty, MapperProperty
from .decl_base import Declaration, MappedColumn, declared_attr, property_of
from .exc import UnmappedClassError
from .joining import foreign, remote
from .mapper import Mapper
from .state import state_of

_registries = []

class _Names(dict):
    def __init__(self, registry):
        self.registry = registry
    def __missing__(self, name):
        for names in (self.registry._classes, self.registry.metadata.tables, {'foreign': foreign, 'remote': remote}, vars(sys.modules['sqlalchemy'])):
            if name in names:
                return names[name]
        raise KeyError(name)

def _constructor(self, **values):
    for key, value in values.items():
        if not hasattr(type(self), key):
            raise TypeError('%r is an invalid keyword argument for %s' % (key, type(self).__name__))
        setattr(self, key, value)
_constructor.__name__ = _constructor.__qualname__ = '__init__'

def _watch_construction(cls, mapper):
    """An object has its state before its own __init__ runs."""
    original = _constructor if cls.__init__ is object.__init__ else cls.__init__
    @functools.wraps(original)
    def __init__(self, *args, **named):
        state_of(self)
        if type(self) is cls and mapper.polymorphic_identity is not None and mapper.polymorphic_on is not None:
            setattr(self, mapper._key_of[mapper.polymorphic_on], mapper.polymorphic_identity)
        original(self, *args, **named)
    type.__setattr__(cls, '__init__', __init__)

class registry:
    def __init__(self, *, metadata=None, type_annotation_map=None):
        self.metadata, self.type_annotation_map = MetaData() if metadata is None else metadata, dict(type_annotation_map or {})
        self._classes, self._unconfigured, self._failure, self._is_configuring = {}, [], None, False
        _registries.append(self)
    @property
    def mappers(self):
        return frozenset([each.__mapper__ for each in self._classes.values()])
    def _register(self, cls, mapper):
        type.__setattr__(cls, '__mapper__', mapper)
        self._classes[cls.__name__] = cls
        _watch_construction(cls, mapper)
    def mapped(self, cls):
        declaration = Declaration(cls, self)
        if issubclass(cls, MappedAsDataclass):
            _make_dataclass(cls, declaration.fields)
        self._register(cls, declaration.map())
        return cls
    def map_imperatively(self, cls, local_table, properties=None, **options):
        self._register(cls, Mapper(cls, local_table, {key: property_of(key, each) for key, each in (properties or {}).items()}, self, **options))
        type.__setattr__(cls, '__table__', local_table)
        return cls.__mapper__
    def generate_base(self, cls=object, name='Base', metaclass=None):
        names = {'registry': self, 'metadata': self.metadata, '__abstract__': True, '__init__': _constructor}
        return (metaclass or DeclarativeMeta)(name, cls if isinstance(cls, tuple) else (cls,), names)
    def evaluate(self, text, relationship):
        if text.rpartition('.')[2] in self._classes and text.replace('.', '_').isidentifier():
            return self._classes[text.rpartition('.')[2]]
        try:
            return self.metadata.tables[text] if text in self.metadata.tables else eval(text, {}, _Names(self))
        except NameError as error:
            name = repr(text) if text.isidentifier() else repr(str(error))
            raise exc.InvalidRequestError("When initializing mapper %s, expression %r failed to locate a name (%s). If this is a class name, consider adding this relationship() "
                'to the %r class after both dependent classes have been defined.' % (relationship.parent, text, name, relationship.parent.class_)) from error
    def configure(self):
        """Relationships are worked out at the first use, when all classes are there."""
        if self._failure is not None:
            raise exc.InvalidRequestError("One or more mappers failed to initialize - can't proceed with initialization of other mappers. Triggering mapper: '%s'. Original exception was: %s" % self._failure)
        if not self._unconfigured or self._is_configuring:
            return
        self._is_configuring = True
        try:
            for step in ('configure', 'connect'):
                for each in self._unconfigured:
                    getattr(each, step)()
        except Exception as error:
            self._failure = each.parent, error
            raise
        finally:
            self._unconfigured, self._is_configuring = [], False

class DeclarativeMeta(type):
    def __init__(cls, name, bases, names, **options):
        super().__init__(name, bases, names)
        if any(vars(each).get('_makes_bases') for each in bases):
            cls._become_base(names)
        elif not (names.get('__abstract__') or names.get('_makes_bases')) and isinstance(getattr(cls, 'registry', None), registry):
            if hasattr(cls, '_before_mapping'):
                cls._before_mapping()
            cls.registry.mapped(cls)
    def _become_base(cls, names):
        own = names.get('registry') or registry(metadata=names.get('metadata'), type_annotation_map=names.get('type_annotation_map'))
        cls.registry, cls.metadata = own, own.metadata
        if cls.__init__ is object.__init__:
            cls.__init__ = _constructor
    def __setattr__(cls, key, value):
        if '__mapper__' not in vars(cls) or not isinstance(value, (Column, MappedColumn, MapperProperty)):
            return type.__setattr__(cls, key, value)
        prop = property_of(key, value)
        if prop.is_column and isinstance(prop.expression, Column) and prop.expression.table is None:
            cls.__mapper__.local_table.append_column(prop.expression)
        cls.__mapper__.add_property(key, prop)

class DeclarativeBase(metaclass=DeclarativeMeta):
    _makes_bases = True

class MappedAsDataclass:
    def __init_subclass__(cls, **options):
        cls._dataclass_options = {**getattr(cls, '_dataclass_options', {}), **options}

def _make_dataclass(cls, fields):
    """Borrows the methods of a plain dataclass with the same fields."""
    import dataclasses
    cls._dataclass_fields = fields = {**getattr(cls, '_dataclass_fields', {}), **fields}
    names = {key: dataclasses.field(**options) for key, options in fields.items()}
    names.update({'__annotations__': dict.fromkeys(fields, object), '__qualname__': cls.__qualname__}, **{key: getattr(cls, key) for key in ['__post_init__'] if hasattr(cls, key)})
    plain = dataclasses.dataclass(type(cls.__name__, (), names), **cls._dataclass_options)
    for key in ('__init__', '__repr__', '__eq__', '__hash__', '__dataclass_fields__', '__dataclass_params__'):
        if key in vars(plain) and key not in vars(cls):
            setattr(cls, key, vars(plain)[key])

def declarative_base(*, metadata=None, cls=object, name='Base', metaclass=None, type_annotation_map=None):
    return registry(metadata=metadata, type_annotation_map=type_annotation_map).generate_base(cls, name, metaclass)

def as_declarative(**options):
    return lambda cls: declarative_base(cls=cls, name=cls.__name__, **options)

def declarative_mixin(cls):
    return cls

def configure_mappers():
    for each in _registries:
        each.configure()

def class_mapper(cls):
    if '__mapper__' not in vars(cls):
        raise UnmappedClassError("Class '%s.%s' is not mapped" % (cls.__module__, cls.__name__))
    return cls.__mapper__

def validates(*keys):
    def decorate(function):
        function._validates = keys
        return function
    return decorate

def deferred(column):
    return ColumnProperty(column, deferred=True)

mapped_column, column_property = MappedColumn, ColumnProperty
