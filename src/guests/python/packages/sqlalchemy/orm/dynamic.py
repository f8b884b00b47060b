# Collections that are never loaded: lazy='dynamic' is a query, and a write-only one makes statements.
from ..sql.dml import Delete, Insert, Update
from .exc import DetachedInstanceError
from .loading import related_select
from .query import Query

class _Writer:
    def add(self, item):
        self._relationship.adding(self._state, item)
    def add_all(self, items):
        for each in items:
            self.add(each)
    def remove(self, item):
        self._relationship.removing(self._state, item)

class AppenderQuery(_Writer, Query):
    def __new__(cls, relationship, state):
        # Flask-SQLAlchemy's sessions have queries with more methods.
        own = Query if state.session is None else state.session._query_cls
        return object.__new__(cls if own is Query else _appender_of(own))
    def __init__(self, relationship, state):
        self._relationship, self._state, self.session = relationship, state, state.session
        self._select = self._whole = related_select(state, relationship)._copy(_with_tables=True)
    append, extend = _Writer.add, _Writer.add_all
    def _is_in_memory(self):
        if self.session is None and self._select is not self._whole:
            raise DetachedInstanceError("Parent instance %s is not bound to a Session, and no contextual session is established; lazy load operation of attribute '%s' cannot proceed" % (self._state, self._relationship.key))
        return self.session is None
    def __iter__(self):
        return iter(self._relationship.history(self._state).added) if self._is_in_memory() else super().__iter__()
    def all(self):
        return list(iter(self))
    def count(self):
        return len(self.all()) if self._is_in_memory() else super().count()

_appenders = {}

def _appender_of(query_class):
    if query_class not in _appenders:
        _appenders[query_class] = type('AppenderQuery', (AppenderQuery, query_class), {})
    return _appenders[query_class]

class WriteOnlyCollection(_Writer):
    def __init__(self, relationship, state):
        self._relationship, self._state = relationship, state
    def select(self):
        return related_select(self._state, self._relationship)
    def update(self):
        return Update(self._relationship.mapper).where(*self.select()._where)
    def delete(self):
        return Delete(self._relationship.mapper).where(*self.select()._where)
    def insert(self):
        joining = self._relationship.joining
        return Insert(self._relationship.mapper).values({column: joining.values_of(self._state.object)(referred) for referred, column in joining.pairs})
    def __iter__(self):
        raise TypeError("WriteOnly collections don't support iteration in-place; to query for collection items, use the select() method to produce a SQL statement and execute it with session.scalars().")
