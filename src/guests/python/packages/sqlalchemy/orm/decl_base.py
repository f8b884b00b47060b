# From the body of a declared class to its table and its mapper.
import typing
from .. import exc, types
from ..sql.operators import ColumnOperators
from ..sql.schema import Column, Table
from .annotations import Annotation
from .attributes import ColumnProperty, MapperProperty
from .mapper import Mapper

class MappedColumn(ColumnOperators):
    def __init__(self, *args, deferred=False, sort_order=0, use_existing_column=False, active_history=False, **options):
        self._field = {name: options.pop(name) for name in ('init', 'repr', 'default_factory', 'compare', 'kw_only') if name in options}
        if 'default' in options:
            self._field['default'] = options['default']
        self._args, self._options, self.deferred, self.sort_order = args, options, deferred, sort_order
        self.column = Column(*args, **options)
    def __clause_element__(self):
        return self.column
    def _under(self, template):
        """Takes from an Annotated one what it does not say itself."""
        own, made = self.column, Column(*template._args, **{**template._options, **self._options})._for_another_table()
        kept = {'name': own.name, 'key': own.key, '_items': own._items + made._items, 'foreign_keys': own.foreign_keys | made.foreign_keys}
        own.__dict__.update(made.__dict__, **kept, _type=made._type if own._type is types.NULLTYPE else own._type)
        self._field = {**template._field, **self._field}
    def _for_another_table(self):
        made = object.__new__(MappedColumn)
        made.__dict__.update(self.__dict__, column=self.column._for_another_table())
        return made

class declared_attr:
    def __init__(self, function):
        self.fget = getattr(function, '__func__', function)
    def __get__(self, instance, owner):
        return self.fget(owner)
    @classmethod
    def directive(cls, function):
        return cls(function)
    cascading = directive

def _column_type(annotation, registry):
    inner = annotation.inner
    for each in (annotation.annotated, inner, typing.get_origin(inner)):
        if each in registry.type_annotation_map:
            return types._instance(registry.type_annotation_map[each])
    if typing.get_origin(inner) is typing.Literal:
        return types.Enum(*typing.get_args(inner), native_enum=False)
    return types._of_python(inner)

class Declaration:
    def __init__(self, cls, registry):
        self.cls, self.registry, self.properties, self.columns, self.fields = cls, registry, {}, [], {}
        self.inherits = next((vars(each)['__mapper__'] for each in cls.__mro__[1:] if '__mapper__' in vars(each)), None)
        # Mixins and abstract classes give each class its own copies; a mapped base has taken its own already.
        self.sources = [each for each in cls.__mro__[:-1] if each is cls or not (self.inherits and issubclass(self.inherits.class_, each))]
        seen, computed = set(), []
        for source in self.sources:
            annotations = vars(source).get('__annotations__', {})
            for key in _in_order(list(vars(source)), list(annotations)):
                if key not in seen and not key.startswith('__'):
                    seen.add(key)
                    value = vars(source).get(key)
                    if isinstance(value, declared_attr):
                        computed.append((key, value, source))
                    elif key in annotations or isinstance(value, (Column, MappedColumn, MapperProperty, tuple)):
                        self._take(key, value, annotations.get(key), source, key in vars(source))
        for key, value, source in computed:
            self._take(key, value.fget(cls), getattr(value.fget, '__annotations__', {}).get('return'), cls, True)

    def _take(self, key, value, annotation, source, has_value):
        cls = self.cls
        annotation = None if annotation is None else Annotation(annotation, source)
        if isinstance(value, tuple) and len(value) == 1 and isinstance(value[0], (Column, MappedColumn, MapperProperty)):
            return exc._warn("Ignoring declarative-like tuple value of attribute '%s': possibly a copy-and-paste error with a comma accidentally placed at the end of the line?" % key)
        is_typed = annotation is not None and annotation.is_mapped
        if not has_value and is_typed:
            value = MappedColumn()
        if not isinstance(value, (Column, MappedColumn, MapperProperty)):
            if annotation is not None and not (has_value or annotation.is_class_variable or getattr(cls, '__allow_unmapped__', False)):
                raise exc.ArgumentError('Type annotation for "%s.%s" can\'t be correctly interpreted for Annotated Declarative Table form.  ORM annotations should normally make use of the '
                    '``Mapped[]`` generic type, or other ORM-compatible generic type, as a container for the actual type, which indicates the intent that the attribute is mapped. '
                    'Class variables that are not intended to be mapped by the ORM should use ClassVar[].\n\nTo allow Annotated Declarative to disregard legacy annotations which '
                    'don\'t use Mapped[] to pass, set "__allow_unmapped__ = True" on the class or a superclass this class.' % (cls.__name__, key), code='zlpr')
            return
        if key == 'metadata':
            raise exc.InvalidRequestError("Attribute name 'metadata' is reserved when using the Declarative API.")
        if source is not cls:
            value = _copied(value)
        if isinstance(value, MappedColumn) and is_typed:
            self._type_column(key, value, annotation.read(False))
        elif isinstance(value, MapperProperty) and not value.is_column and is_typed:
            _type_relationship(value, annotation.read(True))
        if annotation is not None:
            self.fields[key] = getattr(value, '_field', {})
        self.properties[key] = prop = property_of(key, value)
        if prop.is_column and isinstance(prop.expression, Column):
            self.columns.append((getattr(value, 'sort_order', 0) if isinstance(value, MappedColumn) else 0, prop.expression))
            type.__setattr__(cls, key, prop.expression)
    def _type_column(self, key, value, annotation):
        if annotation.template is not None:
            value._under(annotation.template)
        column = value.column
        if not (column._says_nullable or column.primary_key):
            column.nullable = annotation.is_optional
        if column._type is types.NULLTYPE and not column.foreign_keys:
            column.type = _column_type(annotation, self.registry)
            if column._type is None:
                raise exc.ArgumentError("Could not locate SQLAlchemy Core type for Python type %s inside the %r attribute Mapped annotation" % (annotation.inner, key))

    def directive(self, name):
        for each in self.cls.__mro__:
            if name in vars(each) and (each in self.sources or isinstance(vars(each)[name], declared_attr)):
                return getattr(self.cls, name)
    def _table(self):
        cls, columns = self.cls, [column for _, column in sorted(self.columns, key=lambda pair: pair[0])]
        if '__table__' in vars(cls):
            return cls.__table__
        name = self.directive('__tablename__')
        if name is None and hasattr(cls, '_default_table_name'):
            name = cls._default_table_name(self.inherits, columns)
        if name is None and self.inherits is None:
            raise exc.InvalidRequestError('Class %r does not have a __table__ or __tablename__ specified and does not inherit from an existing table-mapped class.' % cls)
        if name is None:
            for each in columns:
                self.inherits.local_table.append_column(each)
            return None
        arguments = self.directive('__table_args__') or ()
        if not isinstance(arguments, (tuple, dict)):
            raise exc.ArgumentError('__table_args__ value must be a tuple, dict, or None')
        arguments = [arguments] if isinstance(arguments, dict) else list(arguments)
        options = arguments.pop() if arguments and isinstance(arguments[-1], dict) else {}
        type.__setattr__(cls, '__table__', Table(name, getattr(cls, 'metadata', self.registry.metadata), *columns, *arguments, **options))
        return cls.__table__
    def map(self):
        return Mapper(self.cls, self._table(), self.properties, self.registry, self.inherits, **self.directive('__mapper_args__') or {})

def _in_order(assigned, annotated):
    """The names of a class body as they were written, of which some have only a value and some only an annotation."""
    found, waiting = [], list(annotated)
    for key in assigned:
        if key in waiting:
            at = waiting.index(key)
            found, waiting = found + waiting[:at], waiting[at + 1:]
        found.append(key)
    return found + waiting

def _copied(value):
    if not isinstance(value, MapperProperty):
        return value._for_another_table()
    made = object.__new__(type(value))
    made.__dict__.update(value.__dict__)
    if value.is_column:
        made.columns = [each._for_another_table() for each in value.columns]
    return made

def _type_relationship(relationship, annotation):
    if relationship.argument is None:
        relationship.argument = annotation.inner
    if annotation.wrapper.lazy is not None:
        relationship.lazy = annotation.wrapper.lazy
    elif annotation.collection is not None:
        relationship.collection_class = annotation.collection
    elif relationship.uselist is None and not relationship.is_query:
        relationship.uselist = False

def property_of(key, value):
    prop = value if isinstance(value, MapperProperty) else ColumnProperty(value, deferred=isinstance(value, MappedColumn) and value.deferred)
    if prop.is_column and isinstance(prop.expression, Column) and prop.expression.table is None:
        column = prop.expression
        column.name = column.name or key
        column.key = column.key or column.name
    return prop
