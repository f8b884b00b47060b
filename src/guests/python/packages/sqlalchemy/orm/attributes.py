# The attributes of mapped classes: on an object they hold values, on the class they stand for columns and relationships.
from .. import event, exc
from ..sql.operators import ColumnOperators
from ..types import NULLTYPE
from .state import NO_VALUE, History, state_of

class MapperProperty:
    is_column = False
    parent = key = None
    def __str__(self):
        return '%s.%s' % (self.parent.class_.__name__, self.key)
    def __repr__(self):
        return '<%s at 0x%x; %s>' % (type(self).__name__, id(self), self.key)
    @property
    def class_attribute(self):
        return getattr(self.parent.class_, self.key)
    def checked(self, state, value, happening, *former):
        """A value after the validators and listeners have had it."""
        validator = state.mapper.validators.get(self.key)
        if validator is not None and happening != 'remove':
            value = validator(state.object, self.key, value)
        if happening in event._listeners:
            for call, retval in event._listening(happening, [self.class_attribute]):
                answer = call(state.object, value, *former, None)
                value = answer if retval else value
        return value

class ColumnProperty(MapperProperty):
    is_column = True
    def __init__(self, *columns, deferred=False):
        # More than one where a class and its base have a table each.
        self.columns, self.deferred = [each.__clause_element__() for each in columns], deferred
    @property
    def expression(self):
        return self.columns[0]
    def get(self, state):
        if state.identity is not None and (self.key in state.expired_attributes or self.deferred):
            from .loading import load_columns
            load_columns(state, self)
        return state.dict.get(self.key)
    def set(self, state, value):
        former = state.dict.get(self.key, NO_VALUE)
        value = self.checked(state, value, 'set', former)
        state.changing(self.key, former)
        state.dict[self.key] = value
        state.expired_attributes.discard(self.key)
    def history(self, state):
        if self.key not in state.dict:
            return History((), (), ())
        value = state.dict[self.key]
        former = state.committed_state.get(self.key, value)
        if former is not NO_VALUE and not hasattr(type(value), '__clause_element__') and former == value:
            return History((), [value], ())
        return History([value], (), () if former is NO_VALUE else [former])

class InstrumentedAttribute(ColumnOperators):
    def __init__(self, entity, prop):
        self._entity, self.property, self.key, self.class_, self._element = entity, prop, prop.key, entity.entity, None
        self._mutable = getattr(prop.expression, '_type', NULLTYPE)._mutable if prop.is_column else None
    def __get__(self, instance, owner):
        if instance is None:
            return self
        values = instance.__dict__
        value = values[self.key] if self.key in values else self.property.get(state_of(instance))
        if self._mutable is not None and value is not None:
            value = values[self.key] = self._mutable._held(value, instance, self.key)
        return value
    def __set__(self, instance, value):
        self.property.set(state_of(instance), value)
    def __delete__(self, instance):
        self.__set__(instance, None)
    def __clause_element__(self):
        if self._element is None:
            self._element = self._entity._adapted(self.property.expression)._noted(_entity=self._entity, _attribute=self.key)
        return self._element
    @property
    def expression(self):
        return self.__clause_element__()
    def _inspected(self):
        return self
    def __getattr__(self, name):
        if not name.startswith('_') and self.property.is_column and hasattr(self.property.expression, name):
            return getattr(self.expression, name)
        return super().__getattr__(name)
    def _no_attribute(self, name):
        return "Neither 'InstrumentedAttribute' object nor 'Comparator' object associated with %s has an attribute %r" % (self, name)
    def __str__(self):
        return '%s.%s' % (self._entity.class_.__name__, self.key)
QueryableAttribute = InstrumentedAttribute

def flag_modified(instance, key):
    state = state_of(instance)
    if key not in state.dict:
        raise exc.InvalidRequestError("Can't flag attribute '%s' modified, it's not present in the object state" % key)
    state.committed_state[key] = NO_VALUE
    state.touch()

def get_history(instance, key):
    return state_of(instance).mapper._properties[key].history(state_of(instance))

instance_state = state_of
