# One attribute of the objects behind a relationship, as if it were the owner's.
import typing
from collections.abc import MutableSequence
from .._absent import refuse

class _AssociationList(MutableSequence):
    def __init__(self, items, name, create):
        self._items, self._name, self._create = items, name, create
    def __len__(self):
        return len(self._items)
    def __getitem__(self, index):
        return [getattr(each, self._name) for each in self._items[index]] if isinstance(index, slice) else getattr(self._items[index], self._name)
    def __setitem__(self, index, value):
        setattr(self._items[index], self._name, value)
    def __delitem__(self, index):
        del self._items[index]
    def insert(self, index, value):
        self._items.insert(index, self._create(value))
    def __eq__(self, other):
        return list(self) == other
    def __repr__(self):
        return repr(list(self))

class AssociationProxy(typing.Generic[typing.TypeVar('T')]):
    def __init__(self, target_collection, attr, creator=None):
        self.target_collection, self.value_attr, self.creator = target_collection, attr, creator
    def _relationship(self, instance):
        return type(instance).__mapper__.relationships[self.target_collection]
    def __get__(self, instance, owner):
        if instance is None:
            return self
        relationship, held = self._relationship(instance), getattr(instance, self.target_collection)
        if relationship.uselist:
            return _AssociationList(held, self.value_attr, self.creator or relationship.mapper.class_)
        return None if held is None else getattr(held, self.value_attr)
    def __set__(self, instance, value):
        relationship, held = self._relationship(instance), getattr(instance, self.target_collection)
        create = self.creator or relationship.mapper.class_
        if relationship.uselist or held is None:
            setattr(instance, self.target_collection, [create(each) for each in value] if relationship.uselist else create(value))
        else:
            setattr(held, self.value_attr, value)
    def _in_sql(self, *args, **named):
        refuse('an association proxy in a statement')
    any = has = contains = like = __eq__ = _in_sql
    __hash__ = object.__hash__

association_proxy = AssociationProxy
