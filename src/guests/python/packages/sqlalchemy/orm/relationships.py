# relationship(): its settings, and how the two ends are kept in step in memory.
from .._absent import no_options, refuse
from .._release import LEGACY
from .. import exc
from ..sql.elements import element_of
from ..sql.functions import listed
from .attributes import MapperProperty
from .collections import InstrumentedList, InstrumentedSet
from .joining import MANYTOONE, ONETOMANY, Joining
from .state import NO_VALUE, History, among, state_of, without

_ALL = {'save-update', 'merge', 'refresh-expire', 'expunge', 'delete'}
_LAZY = {True: 'select', False: 'joined', None: 'noload'}

def _cascades(text):
    words = {each.strip() for each in text.split(',')} - {'', 'none'}
    unknown = words - _ALL - {'all', 'delete-orphan'}
    if unknown:
        raise exc.ArgumentError('Invalid cascade option(s): ' + ', '.join(map(repr, sorted(unknown))))
    return words - {'all'} | (_ALL if 'all' in words else set())

class RelationshipProperty(MapperProperty):
    joining = reverse = None
    def __init__(self, argument=None, secondary=None, *, back_populates=None, backref=None, uselist=None, collection_class=None, lazy='select', cascade=None,
            order_by=None, primaryjoin=None, secondaryjoin=None, foreign_keys=None, remote_side=None, viewonly=False, passive_deletes=False, post_update=False,
            innerjoin=False, join_depth=None, single_parent=False, overlaps=None, passive_updates=True, cascade_backrefs=False, doc=None, info=None, **options):
        self._field = {name: options.pop(name) for name in ('init', 'repr', 'default', 'default_factory', 'compare', 'kw_only') if name in options}
        for name in options:
            if name not in ('query_class', 'load_on_pending', 'enable_typechecks', 'active_history', 'comparator_factory', 'omit_join', 'sync_backref', 'distinct_target_key'):
                raise TypeError('RelationshipProperty.__init__() got an unexpected keyword argument %r' % name)
        no_options('relationship', options)
        if collection_class not in (None, list, set):
            refuse('a collection_class other than list and set')
        self.argument, self.back_populates, self.backref, self.uselist, self.collection_class = argument, back_populates, backref, uselist, collection_class
        self.lazy, self.viewonly, self.passive_deletes, self.post_update = _LAZY.get(lazy, lazy), viewonly, passive_deletes, post_update
        self.innerjoin, self.join_depth, self.single_parent, self.info = innerjoin, join_depth, single_parent, info or {}
        self.cascade = _cascades(('merge' if viewonly else 'save-update, merge') if cascade is None else cascade)
        self._given = secondary, primaryjoin, secondaryjoin, foreign_keys, remote_side, order_by

    def _resolved(self, given):
        if isinstance(given, str):
            return self.parent.registry.evaluate(given, self)
        if isinstance(given, (list, tuple, set)):
            return [self._resolved(each) for each in given]
        return given() if callable(given) and not isinstance(given, type) and element_of(given) is None else given
    def configure(self):
        if self.argument is None:
            raise exc.ArgumentError("relationship '%s' expects a class or a mapper argument (received: %s)" % (self.key, type(None)))
        target = self._resolved(self.argument)
        self.mapper = self.entity = target if hasattr(target, '_key_of') else getattr(target, '__mapper__', None)
        if self.mapper is None:
            raise exc.ArgumentError("relationship '%s' expects a class or a mapper argument (received: %s)" % (self.key, type(target)))
        secondary, primaryjoin, secondaryjoin, foreign_keys, remote_side, order_by = map(self._resolved, self._given)
        self.order_by = [element_of(each) for each in listed(None if order_by is False else order_by)]
        if self.joining is None:
            columns = lambda given: {element_of(each)._base for each in listed(given)}
            self.joining = Joining(str(self), self.parent, self.mapper, secondary, element_of(primaryjoin), element_of(secondaryjoin), columns(foreign_keys), columns(remote_side))
        self.direction, self.secondary = self.joining.direction, self.joining.secondary
        if self.uselist is None:
            self.uselist = self.direction is not MANYTOONE
        self._check()
        if self.backref is not None:
            self._make_backref(*((self.backref, {}) if isinstance(self.backref, str) else self.backref))
    def _check(self):
        if self.lazy not in 'select joined selectin subquery immediate noload raise raise_on_sql dynamic write_only'.split():
            raise exc.InvalidRequestError("Can't find strategy %r for %s" % ((('lazy', self.lazy),), self))
        if self.is_query and not self.uselist:
            raise exc.InvalidRequestError("On relationship %s, 'dynamic' loaders cannot be used with many-to-one/one-to-one relationships and/or uselist=False." % self)
        if 'delete-orphan' in self.cascade and self.direction is not ONETOMANY and not self.single_parent:
            own, other = self.parent.class_.__name__, self.mapper.class_.__name__
            raise exc.ArgumentError('For %s relationship %s, delete-orphan cascade is normally configured only on the "one" side of a one-to-many relationship, and not on the "many" side of a '
                'many-to-one or many-to-many relationship.  To force this relationship to allow a particular "%s" object to be referenced by only a single "%s" object at a time via the %s '
                'relationship, which would allow delete-orphan cascade to take place in this direction, set the single_parent=True flag.'
                % ('many-to-one' if self.direction is MANYTOONE else 'many-to-many', self, other, own, self), code='bbf0')
    def _make_backref(self, key, options):
        if key in self.mapper._properties:
            raise exc.ArgumentError("Error creating backref '%s' on relationship '%s': property of that name exists on mapper '%s'" % (key, self, self.mapper))
        made = RelationshipProperty(self.parent, back_populates=self.key, **{'viewonly': self.viewonly, 'post_update': self.post_update, **options})
        self.mapper.add_property(key, made)
        made.joining, self.back_populates = self.joining.reversed(str(made)), key
    def connect(self):
        """Once all relationships know their joins."""
        if self.back_populates is None:
            return
        other = self.mapper.get_property(self.back_populates)
        if other.direction is self.direction and self.secondary is None:
            raise exc.ArgumentError('%s and back-reference %s are both of the same direction %r.  Did you mean to set remote_side on the many-to-one side ?' % (other, self, self.direction))
        if not (self.viewonly or other.viewonly):
            self.reverse = other
    @property
    def is_query(self):
        return self.lazy in ('dynamic', 'write_only')

    def get(self, state):
        if self.is_query:
            from .dynamic import AppenderQuery, WriteOnlyCollection
            return (AppenderQuery if self.lazy == 'dynamic' else WriteOnlyCollection)(self, state)
        if self.key not in state.dict:
            from .loading import load_related
            if state.identity is None and not self.uselist:
                return None
            self.loaded(state, [] if state.identity is None else load_related(state, self))
        return state.dict[self.key]
    def loaded(self, state, items):
        if not self.uselist:
            if len(items) > 1:
                exc._warn("Multiple rows returned with uselist=False for lazily-loaded attribute '%s' " % self)
            state.dict[self.key] = items[0] if items else None
            return
        if self.key in state.queued:
            added, removed = state.queued.pop(self.key)
            state.committed_state[self.key] = items
            items = without(items, removed) + without(added, items)
        state.dict[self.key] = (InstrumentedSet if self.collection_class is set else InstrumentedList)(items)._bind(self, state)
    def items(self, state):
        """What it holds, as far as that is loaded."""
        value = state.dict.get(self.key)
        return [] if value is None else list(value) if self.uselist else [value]
    def all_items(self, state):
        """What it holds in the database, too."""
        if self.is_query:
            from .loading import load_related
            added, removed = state.queued.get(self.key, ((), ()))
            stored = [] if state.identity is None else without(load_related(state, self, 'select'), removed)
            return stored + without(added, stored)
        if self.key not in state.dict and state.identity is not None:
            from .loading import load_related
            self.loaded(state, load_related(state, self, 'select'))
        return self.items(state)
    def history(self, state):
        now = self.items(state)
        if self.key in state.queued:
            return History(state.queued[self.key][0], [], state.queued[self.key][1])
        if self.key not in state.committed_state:
            return History([], now, [])
        former = state.committed_state[self.key]
        former = former if self.uselist else [] if former is None or former is NO_VALUE else [former]
        added = without(now, former)
        return History(added, without(now, added), without(former, now))
    def reached(self, state, cascade, load):
        if load and not self.passive_deletes:
            if self.lazy == 'write_only':
                raise exc.InvalidRequestError("Attribute %s can't load the existing state from the database for this operation; full iteration is not permitted.  "
                    'If this is a delete operation, configure passive_deletes=True on the %s relationship in order to resolve this error.' % (self, self))
            return self.all_items(state)
        added, unchanged, deleted = self.history(state)
        return (self.items(state) or added) + [each for each in deleted if cascade == 'save-update' and state_of(each).identity is not None]

    # `origin` is the object at the other end, where the change began there.
    def set(self, state, value):
        if not self.uselist:
            return self.assign(state, value)
        if value is None or isinstance(value, (str, dict)) or not hasattr(value, '__iter__') or not self.is_query and isinstance(value, set) != (self.collection_class is set):
            raise TypeError('Incompatible collection type: %s is not %s-like' % ('None' if value is None else type(value).__name__, (self.collection_class or list).__name__))
        if value is state.dict.get(self.key):
            return
        value, former = list(value), self.all_items(state)
        kept = None if self.is_query else self.get(state)
        value = [each if among(each, former) else self.adding(state, each) for each in value]
        for each in without(former, value):
            self.removing(state, each)
        if kept is not None:
            state.dict[self.key] = type(kept)(value)._bind(self, state)
    def _former(self, state):
        """A scalar's value before a change: asked from the database only where something depends on it."""
        if self.key in state.dict or state.identity is None:
            return state.dict.get(self.key, NO_VALUE)
        if state.session is None:
            return NO_VALUE
        if self.direction is not MANYTOONE or 'delete-orphan' in self.cascade:
            with state.session.no_autoflush:
                return next(iter(self.all_items(state)), None)
        identity = tuple([state.dict.get(state.mapper._key_of[each]) for each in self.joining.local_columns])
        return state.session._known(self.mapper, identity) or NO_VALUE if self.joining.is_by_identity else NO_VALUE
    def assign(self, state, value, origin=None):
        former = self._former(state)
        value = self.checked(state, value, 'set', former)
        if not self.viewonly:
            state.changing(self.key, former)
        if former is not value:
            if former is not None and former is not NO_VALUE:
                self._left(state, former, origin)
            if value is not None:
                self._came(state, value, origin)
        state.dict[self.key] = value
    def _note(self, state, item, is_added):
        if self.viewonly:
            return
        if self.key in state.dict:
            if self.key not in state.committed_state:
                state.committed_state[self.key] = list(state.dict[self.key])
        else:
            queues = state.queued.setdefault(self.key, ([], []))
            own, opposite = queues if is_added else queues[::-1]
            if among(item, opposite):
                opposite[:] = without(opposite, [item])
            elif not among(item, own):
                own.append(item)
        state.touch()
    def adding(self, state, item, origin=None):
        item = self.checked(state, item, 'append')
        self._came(state, item, origin)
        self._note(state, item, True)
        return item
    def removing(self, state, item, origin=None):
        self.checked(state, item, 'remove')
        self._note(state, item, False)
        self._left(state, item, origin)
    def _came(self, state, item, origin):
        if not hasattr(type(item), '__mapper__'):
            raise AttributeError("%r object has no attribute '_sa_instance_state'" % type(item).__name__)
        other = state_of(item)
        other.parents[self] = state
        # Before 2.0 an object also came into the session by being given a parent.
        if state.session is not None and 'save-update' in self.cascade and (origin is None or LEGACY) and other.session is not state.session:
            state.session.add(item)
        if self.reverse is not None and item is not origin:
            self.reverse.follow(other, state.object, True)
    def _left(self, state, item, origin):
        other = state_of(item)
        if other.parents.get(self, state) is state:
            other.parents[self] = None
        if self.reverse is not None and item is not origin:
            self.reverse.follow(other, state.object, False)
        if 'delete-orphan' in self.cascade and other.parents[self] is None and other.session is not None:
            other.session.expunge(item) if other.pending and origin is None else other.touch()
    def follow(self, state, item, is_added):
        """Does what the other end did."""
        if not self.uselist:
            if is_added or state.dict.get(self.key, item) is item:
                self.assign(state, item if is_added else None, item)
            return
        held = self.get(state) if state.identity is None and not self.is_query else state.dict.get(self.key)
        if is_added and not among(item, held or ()):
            self.adding(state, item, item)
            if held is not None:
                held._put(item)
        elif not is_added and (held is None or among(item, held)):
            self.removing(state, item, item)
            if held is not None:
                held._fill(without(held, [item]))

relationship = Relationship = RelationshipProperty

def backref(name, **options):
    return name, options
