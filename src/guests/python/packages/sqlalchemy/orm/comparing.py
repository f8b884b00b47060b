# A relationship on its class: what it means in a join and in a condition.
from .. import exc
from ..sql.elements import and_, condition, literal_column, or_
from ..sql.selectable import entity_of
from ..sql.selects import Exists
from .attributes import InstrumentedAttribute
from .joining import MANYTOONE

class RelationshipAttribute(InstrumentedAttribute):
    _target, _extra = None, ()
    __hash__ = InstrumentedAttribute.__hash__
    def _with(self, **changes):
        made = object.__new__(type(self))
        made.__dict__.update(self.__dict__, **changes)
        return made
    @property
    def _joining(self):
        self.property.parent.registry.configure()
        return self.property.joining
    def of_type(self, target):
        return self._with(_target=entity_of(target))
    def and_(self, *criteria):
        return self._with(_extra=self._extra + tuple(map(condition, criteria)))
    def _conditions(self, target, secondary=None):
        adapters = {} if secondary is None else {'secondary': secondary._adapted}
        return self._joining.conditions(parent=self._entity._adapted, target=target._adapted, **adapters)
    def __clause_element__(self):
        return and_(*self._conditions(self._target or self._joining.target))
    def _join_steps(self):
        """Where it starts, the tables that are joined with their conditions, and the entity reached."""
        joining = self._joining
        target, secondary = self._target or joining.target, joining.secondary and joining.secondary.alias()
        conditions = self._conditions(target, secondary)
        conditions[-1] = and_(conditions[-1], *self._extra)
        return self._entity.selectable, list(zip([secondary, target.selectable] if secondary else [target.selectable], conditions)), target

    def _exists(self, criterion, values):
        joining, target = self._joining, self._target or self._joining.target
        criteria = [getattr(target.entity, key) == value for key, value in values.items()] + ([] if criterion is None else [condition(criterion)])
        if target.selectable is self._entity.selectable:
            from .mapper import AliasedEntity
            target = AliasedEntity(target)
            criteria = [target._adapted(each) for each in criteria]
        sources = [target.selectable] + [joining.secondary] * (joining.secondary is not None)
        return Exists(literal_column('1')).select_from(*sources).where(*self._conditions(target), *criteria, *target._criteria(), *self._extra).correlate_except(*sources)
    def any(self, criterion=None, **values):
        if not self._joining or not self.property.uselist:
            raise exc.InvalidRequestError("'any()' not implemented for scalar attributes. Use has().")
        return self._exists(criterion, values)
    def has(self, criterion=None, **values):
        if not self._joining or self.property.uselist:
            raise exc.InvalidRequestError("'has()' not implemented for collections. Use any().")
        return self._exists(criterion, values)
    def _holding(self, item):
        joining = self._joining
        if not hasattr(type(item), '__mapper__'):
            raise exc.ArgumentError("Mapped instance expected for relationship comparison to object.   Classes, queries and other SQL elements are not accepted in this context; "
                'for comparison with a subquery, use %s.has(**criteria).' % self)
        adapters = {} if joining.secondary is None else {'secondary': joining.secondary.alias()._adapted}
        return and_(*joining.conditions(parent=self._entity._adapted, target=joining.values_of(item), **adapters))
    def contains(self, item):
        if not self._joining or not self.property.uselist:
            raise exc.InvalidRequestError("'contains' not implemented for scalar attributes.  Use ==")
        return self._holding(item)
    def _is_null(self):
        return and_(*[self._entity._adapted(each).is_(None) for each in self._joining.local_columns])
    def __eq__(self, other):
        if other is None:
            return self._is_null() if self._joining.direction is MANYTOONE else ~self._exists(None, {})
        if not self._joining or self.property.uselist:
            raise exc.InvalidRequestError("Can't compare a collection to an object or collection; use contains() to test for membership.")
        return self._holding(other)
    def __ne__(self, other):
        return ~(self == None) if other is None else or_(~(self == other), self._is_null())
    def in_(self, other):
        raise NotImplementedError('in_() not yet supported for relationships.  For a simple many-to-one, use in_() against the set of foreign key values.')

def with_parent(instance, attribute):
    joining = attribute._joining
    adapters = {} if joining.secondary is None else {'secondary': joining.secondary.alias()._adapted}
    return and_(*joining.conditions(parent=joining.values_of(instance), target=(attribute._target or joining.target)._adapted, **adapters))
