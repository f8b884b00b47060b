# One flush: what has to be written, in which order, and how keys get from object to object.
from .. import exc
from . import persistence
from .exc import FlushError
from .joining import MANYTOMANY, MANYTOONE, ONETOMANY
from .state import state_of

def _writing(mapper):
    return [each for each in mapper._relationships if not each.viewonly]

def _value(state, column):
    key = state.mapper._key_of[column]
    if key in state.expired_attributes and key in state.mapper._identity_keys:
        return getattr(state.object, key) if state.session is not None and not state.was_deleted else state.identity[state.mapper._identity_keys.index(key)]
    return getattr(state.object, key)

def _layers(mappers):
    """Base mappers, each after those that it refers to by a relationship; among equals by name."""
    needs = {each: set() for each in mappers}
    for relationship in [each for base in mappers for mapper in base.self_and_descendants for each in _writing(mapper)]:
        one, other = relationship.parent.base_mapper, relationship.mapper.base_mapper
        if other in needs and one is not other and relationship.direction is not MANYTOMANY and not relationship.post_update:
            needs[one if relationship.direction is MANYTOONE else other].add(other if relationship.direction is MANYTOONE else one)
    found = []
    while needs:
        ready = [each for each in needs if not needs[each] & set(needs)] or list(needs)
        found.append(sorted(ready, key=lambda each: (each.class_.__module__, each.class_.__name__)))
        needs = {each: needs[each] for each in needs if each not in ready}
    return found

class UOWTransaction:
    def __init__(self, session):
        self.session, self.deleted = session, dict(session._deleted)
        self.saved = {each: None for each in [*session._new, *session._modified] if each not in self.deleted}
        self.copies = {}  # By the state that gets a foreign key: the relationship, and the state that it comes from or None.
        self.links = {}  # By secondary table: rows that go and rows that come, each by its two ends.
        self.held = {}  # By a deleted state: those that refer to it.
    def prepare(self):
        self._find_orphans()
        for state in list(self.saved):
            for relationship in _writing(state.mapper):
                if relationship.key in state.committed_state or relationship.key in state.queued:
                    self._changed(state, relationship)
        for state in self.deleted:
            for relationship in _writing(state.mapper):
                self._going(state, relationship)
    def _find_orphans(self):
        for state in list(self.saved):
            if state in self.saved and any(parent is None and 'delete-orphan' in each.cascade for each, parent in state.parents.items()):
                self._drop(state)
        for state in list(self.deleted):
            for relationship in _writing(state.mapper):
                if 'delete-orphan' in relationship.cascade:
                    for each in relationship.history(state).deleted + relationship.reached(state, 'delete', True):
                        if state_of(each).parents.get(relationship) in (None, state):
                            self._drop(state_of(each))
    def _drop(self, orphan):
        for each in orphan.related('delete', load=True):
            self.saved.pop(each, None)
            if each.identity is not None:
                self.deleted[each] = None
            elif each.session is not None:
                self.session.expunge(each.object)
    def _takes_part(self, state, relationship, verb):
        if not state.mapper.isa(relationship.mapper):
            raise FlushError('Attempting to flush an item of type %s as a member of collection "%s". Expected an object of type %s or a polymorphic subclass of this type.' % (state.class_, relationship, relationship.mapper.class_))
        if state.session is not self.session and not state.was_deleted:
            exc._warn("Object of type %s not in session, %s operation along '%s' %s proceed" % (state, verb, relationship, 'will not' if relationship.direction is ONETOMANY else "won't"))
        return state.session is self.session and not state.was_deleted
    def _copy(self, state, relationship, source):
        if state not in self.deleted:
            self.saved[state] = None
            entries = self.copies.setdefault(state, [])
            entries.insert(len(entries) if source is not None else 0, (relationship, source))
    def _link(self, relationship, state, other, is_coming):
        ends = [(state, pair) for pair in relationship.joining.pairs] + [(other, pair) for pair in relationship.joining.secondary_pairs]
        # Both ends of a relationship tell of the same row.
        self.links.setdefault(relationship.secondary, ({}, {}))[is_coming][frozenset([(end, pair[1]) for end, pair in ends])] = ends
    def _changed(self, state, relationship):
        added, _, removed = [[state_of(each) for each in items] for items in relationship.history(state)]
        added = [each for each in added if self._takes_part(each, relationship, 'add')]
        if relationship.direction is MANYTOONE:
            if added or state.dict.get(relationship.key) is None:
                self._copy(state, relationship, added[0] if added else None)
        elif relationship.direction is ONETOMANY:
            for each in added:
                self._copy(each, relationship, state)
            for each in removed:
                if each.persistent and each.parents.get(relationship) is None:
                    self._copy(each, relationship, None)
        else:
            for each in added + removed:
                if each not in self.deleted or each in removed:
                    self._link(relationship, state, each, each in added)
    def _going(self, state, relationship):
        if relationship.direction is MANYTOONE:
            for each in relationship.items(state):
                self.held.setdefault(state_of(each), []).append(state)
            return
        if relationship.passive_deletes == 'all':
            return
        now = relationship.reached(state, 'delete', True)
        added, _, removed = relationship.history(state)
        for each in map(state_of, [each for each in now if not any(each is other for other in added)] + removed):
            if relationship.direction is MANYTOMANY:
                self._link(relationship, state, each, False)
            elif each in self.deleted:
                self.held.setdefault(state, []).append(each)
            elif each.persistent and each.parents.get(relationship) in (None, state):
                self._copy(each, relationship, None)

    def execute(self):
        layers = _layers({each.mapper.base_mapper for each in [*self.saved, *self.deleted]})
        waits = lambda state, left: any(source in left and source.identity is None and not each.post_update for each, source in self.copies.get(state, ()))
        self._in_rounds(self.saved, [each for layer in layers for each in layer], waits, self._save)
        for state in self.copies:
            if any(each.post_update for each, _ in self.copies[state]):
                state.committed_state = {}
                self._fill_keys(state, True)
                for table in state.mapper.tables:
                    persistence.update(self._connection(state), table, [state])
        for table, both in self.links.items():
            gone, come = [[{column.key: _value(end, referred) for end, (referred, column) in ends} for ends in rows.values()] for rows in both]
            persistence.link(self.session._connection_for(table), table, gone, come)
        is_held = lambda state, left: any(each in left and each is not state for each in self.held.get(state, ()))
        self._in_rounds(self.deleted, [each for layer in reversed(layers) for each in layer], is_held, lambda states: persistence.delete(self._connection(states[0]), states))
    def _connection(self, state):
        return self.session._connection_for(state.mapper)
    def _in_rounds(self, states, mappers, waits, write):
        """Rows of one table, or of tables that refer to each other, may have to wait for each other."""
        left = dict(states)
        while left:
            count = len(left)
            for mapper in mappers:
                while True:
                    ready = [each for each in left if each.mapper.base_mapper is mapper and not waits(each, left)]
                    if not ready:
                        break
                    write(ready)
                    for each in ready:
                        del left[each]
            if len(left) == count:
                raise exc.CircularDependencyError('Circular dependency detected. (%s)' % ', '.join(['SaveUpdateState(%s)' % each for each in left]))
    def _save(self, states):
        for state in states:
            self._fill_keys(state, False)
        persistence.save(self._connection(states[0]), states)
    def _fill_keys(self, state, is_afterwards):
        for relationship, source in self.copies.get(state, ()):
            for referred, column in relationship.joining.pairs if relationship.post_update == is_afterwards else ():
                if source is None and column.primary_key and state.identity is not None:
                    raise AssertionError("Dependency rule on column '%s' tried to blank-out primary key column '%s' on instance '%s'" % (referred, column, state))
                key = state.mapper._key_of[column]
                if state.identity is not None:
                    getattr(state.object, key)
                state.mapper._properties[key].set(state, None if source is None else _value(source, referred))
