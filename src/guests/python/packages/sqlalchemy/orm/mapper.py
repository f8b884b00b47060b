# A class with its table and attributes, and the same under another name in one statement.
from .._absent import Partial, no_options
from .. import exc
from ..sql.elements import element_of
from ..sql.schema import Column
from ..sql.selectable import ColumnCollection, FromClause, Join, entity_of
from .attributes import ColumnProperty, InstrumentedAttribute
from .comparing import RelationshipAttribute

def _attribute(entity, prop):
    return (InstrumentedAttribute if prop.is_column else RelationshipAttribute)(entity, prop)

class _Entity(Partial):
    """What statements can select objects from."""
    def _as_entity(self):
        return self
    _inspected = _as_entity
    def _loaded(self, options=None):
        """The column properties that a query fetches."""
        return [each for each in self.mapper._column_properties if (not each.deferred if options is None else options.loads(each))]
    def _columns(self):
        self.mapper.registry.configure()
        return [self._adapted(column) for prop in self._loaded() for column in prop.columns]
    def _criteria(self):
        """A class that shares its base's table has only some of the rows."""
        mapper = self.mapper
        if not mapper.single or mapper.polymorphic_on is None:
            return []
        return [self._adapted(mapper.polymorphic_on).in_([each.polymorphic_identity for each in mapper.self_and_descendants])]
    def _planned(self, select):
        from .planning import Plan
        return Plan(select).statement

class Mapper(_Entity):
    def __init__(self, class_, table, properties, registry, inherits=None, polymorphic_on=None, polymorphic_identity=None, primary_key=None, eager_defaults='auto',
            confirm_deleted_rows=True, **options):
        no_options('__mapper_args__', options)
        self.class_ = self.entity = class_
        self.mapper, self.registry, self.inherits, self.polymorphic_identity = self, registry, inherits, polymorphic_identity
        self.single = inherits is not None and table is None
        self.local_table = inherits.local_table if self.single else table
        self.base_mapper, self.self_and_descendants, self.eager_defaults = inherits.base_mapper if inherits else self, [], eager_defaults
        self.tables = [*(inherits.tables if inherits else ()), *[table] * (not self.single)]
        self.selectable = self.persist_selectable = table if inherits is None else inherits.selectable if self.single else Join(inherits.selectable, table)
        self.primary_key = inherits.primary_key if inherits else tuple([table.c[each] if isinstance(each, str) else element_of(each) for each in primary_key or table.primary_key])
        if not self.primary_key:
            raise exc.ArgumentError("Mapper %s could not assemble any primary key columns for mapped table '%s'" % (self, table.name))
        self._properties, self._column_properties, self._relationships, self._key_of = {}, [], [], {}
        self.validators = {key: each for kind in reversed(class_.__mro__) for each in vars(kind).values() if type(each) is type(_attribute) for key in getattr(each, '_validates', ())}
        self.self_and_descendants.append(self)
        for each in self._ancestors():
            each.self_and_descendants.append(self)
        self._take(properties)
        self._identity_keys = [self._key_of[each] for each in self.primary_key]
        on = inherits.polymorphic_on if inherits and polymorphic_on is None else polymorphic_on
        self.polymorphic_on = self._properties[on].expression if isinstance(on, str) else element_of(on)
    def _ancestors(self):
        return [self.inherits, *self.inherits._ancestors()] if self.inherits else []
    def _take(self, properties):
        named = {prop.expression: key for key, prop in properties.items() if prop.is_column}
        is_stored = lambda prop: prop.is_column and isinstance(prop.expression, Column)
        own = {key: prop for key, prop in properties.items() if prop.is_column and not is_stored(prop)}
        for column in self.local_table.c:
            if column in named or not self.single:
                key = named.get(column, column.key)
                own[key] = properties[key] if column in named else ColumnProperty(column)
        inherited = self.inherits._properties if self.inherits else {}
        shared = {key: own.pop(key) for key in list(own) if key in inherited and inherited[key].is_column}
        for key, prop in shared.items():
            prop.columns += [each for each in inherited[key].columns if each is not prop.expression]
        ordered = {**inherited, **shared, **own} if not self.single else {**own, **inherited}
        for key, prop in {**ordered, **{key: prop for key, prop in properties.items() if not prop.is_column}}.items():
            self.add_property(key, prop)
    def add_property(self, key, prop):
        if prop.parent is None:
            prop.parent, prop.key = self, key
            if not prop.is_column:
                self.registry._unconfigured.append(prop)
        if prop.is_column and not isinstance(prop.expression, Column):
            prop.columns = [prop.expression if hasattr(prop.expression, 'element') and prop.expression.key else prop.expression.label(None)]
        for mapper in self.self_and_descendants:
            mapper._properties[key] = prop
            (mapper._column_properties if prop.is_column else mapper._relationships).append(prop)
            mapper._key_of.update({column: key for column in prop.columns} if prop.is_column else {})
            type.__setattr__(mapper.class_, key, _attribute(mapper, prop))
    def _adapted(self, element):
        return element
    def _named(self, properties):
        self.registry.configure()
        return ColumnCollection([(each.key, each) for each in properties])
    columns = c = property(lambda self: ColumnCollection([(each.key, each.expression) for each in self._column_properties]))
    column_attrs = property(lambda self: self._named(self._column_properties))
    relationships = property(lambda self: self._named(self._relationships))
    attrs = property(lambda self: ColumnCollection(self.relationships.items() + self.column_attrs.items()))
    iterate_properties = property(lambda self: iter(self.attrs))
    def has_property(self, key):
        return key in self._properties
    def get_property(self, key):
        if key not in self._properties:
            raise exc.InvalidRequestError("Mapper '%s' has no property '%s'.  If this property was indicated from other mappers or configure events, ensure registry.configure() has been called." % (self, key))
        return self._properties[key]
    def isa(self, other):
        return self in other.self_and_descendants
    def __str__(self):
        return 'Mapper[%s(%s)]' % (self.class_.__name__, self.local_table.name)
    def __repr__(self):
        return '<Mapper at 0x%x; %s>' % (id(self), self.class_.__name__)

class AliasedEntity(_Entity):
    def __init__(self, mapper, selectable=None, name=None):
        if selectable is None and len(mapper.tables) > 1:
            aliases = [each.alias() for each in mapper.tables]
            selectable = aliases[0]
            for each in aliases[1:]:
                selectable = Join(selectable, each)
        self.mapper, self.class_, self.name = mapper, mapper.class_, name
        self.selectable, self.entity = selectable or mapper.local_table.alias(name), AliasedClass(self)
    def _adapted(self, element):
        return self.selectable._adapted(element)
    def _loaded(self, options=None):
        is_there = lambda prop: not isinstance(prop.expression, Column) or self.selectable.corresponding_column(prop.expression) is not None
        return [each for each in super()._loaded(options) if is_there(each)]
    def __repr__(self):
        return '<AliasedInsp at 0x%x; %s>' % (id(self), self.class_.__name__)

class AliasedClass:
    def __init__(self, entity):
        self._entity, self.__name__ = entity, 'aliased(%s)' % entity.class_.__name__
    def _as_entity(self):
        return self._entity
    _inspected = _as_entity
    def __getattr__(self, key):
        mapper = self._entity.mapper
        mapper.registry.configure()
        if key in mapper._properties:
            found = self.__dict__[key] = _attribute(self._entity, mapper._properties[key])
            return found
        own = next((vars(kind)[key] for kind in mapper.class_.__mro__ if key in vars(kind)), None)
        return own.__get__(None, self) if hasattr(own, '_is_hybrid') else getattr(mapper.class_, key)
    def __repr__(self):
        return '<AliasedClass at 0x%x; %s>' % (id(self), self._entity.class_.__name__)

def aliased(element, alias=None, name=None, flat=False):
    if isinstance(element, FromClause):
        return element.alias(name)
    return AliasedEntity(entity_of(element).mapper, alias, name).entity
