# What the ORM knows of one object: its identity, its session, and what has changed since it was loaded.
from collections import namedtuple
from .._absent import Partial
from ..sql.selectable import ColumnCollection
from .exc import UnmappedInstanceError

class _NoValue:
    def __repr__(self):
        return '<LoaderCallableStatus.NO_VALUE: 4>'
NO_VALUE = _NoValue()

class History(namedtuple('History', 'added unchanged deleted')):
    def has_changes(self):
        return bool(self.added or self.deleted)

class AttributeState:
    def __init__(self, state, key):
        self.state, self.key = state, key
    @property
    def value(self):
        return getattr(self.state.object, self.key)
    @property
    def history(self):
        return self.state.mapper._properties[self.key].history(self.state)

class InstanceState(Partial):
    identity = session = None
    was_deleted = False
    options = None  # How the query that found it wanted its attributes loaded.
    def __init__(self, instance):
        self.object, self.class_, self.mapper = instance, type(instance), type(instance).__mapper__
        self.mapper.registry.configure()
        self.committed_state = {}  # The former values of what has changed.
        self.expired_attributes = set()
        self.queued = {}  # For collections that are not loaded: what was added, and what was removed.
        self.parents = {}  # By relationship: the state that holds it, or None once it was taken out.
    @property
    def dict(self):
        return self.object.__dict__
    @property
    def key(self):
        return self.identity and (self.mapper.base_mapper.class_, self.identity, None)
    transient = property(lambda self: self.identity is None and self.session is None)
    pending = property(lambda self: self.identity is None and self.session is not None)
    persistent = property(lambda self: self.identity is not None and self.session is not None and not self.was_deleted)
    deleted = property(lambda self: self.identity is not None and self.session is not None and self.was_deleted)
    detached = property(lambda self: self.identity is not None and self.session is None)
    has_identity = property(lambda self: self.identity is not None)
    modified = property(lambda self: bool(self.committed_state or self.queued))
    expired = property(lambda self: self.expired_attributes >= set(self.mapper.columns.keys()))
    unloaded = property(lambda self: {key for key in self.mapper._properties if key not in self.dict})
    attrs = property(lambda self: ColumnCollection([(key, AttributeState(self, key)) for key in self.mapper.attrs.keys()]))
    def __str__(self):
        return '<%s at 0x%x>' % (self.class_.__name__, id(self.object))
    def __reduce__(self):
        return _restored, (self.object, self.identity, self.expired_attributes)

    def changing(self, key, former):
        self.committed_state.setdefault(key, former)
        self.touch()
    def touch(self):
        if self.session is not None:
            self.session._autobegin()
            if self.identity is not None:
                self.session._modified[self] = None
    def expire(self, keys=None):
        values, properties = self.dict, self.mapper._properties
        for key in properties if keys is None else keys:
            for each in (values, self.committed_state, self.queued):
                each.pop(key, None)
            if properties[key].is_column:
                self.expired_attributes.add(key)
        if self.session is not None and not self.modified:
            self.session._modified.pop(self, None)
    def settle(self):
        self.committed_state, self.queued = {}, {}
    def related(self, cascade, load=False, stop=None):
        """Itself and all that a cascade reaches from it, depth first."""
        found, waiting = {}, [self]
        while waiting:
            state = waiting.pop()
            if state not in found and (state is self or stop is None or not stop(state)):
                found[state] = None
                reached = [each for relationship in state.mapper._relationships if cascade in relationship.cascade for each in relationship.reached(state, cascade, load)]
                waiting += [state_of(each) for each in reversed(reached)]
        return list(found)

def _restored(instance, identity, expired):
    state = InstanceState(instance)
    state.identity, state.expired_attributes = identity, set(expired)
    return state

def state_of(instance):
    if not hasattr(type(instance), '__mapper__'):
        raise UnmappedInstanceError(instance)
    values = instance.__dict__
    if '_sa_instance_state' not in values:
        values['_sa_instance_state'] = InstanceState(instance)
    return values['_sa_instance_state']

def among(item, items):
    """By identity: a model's own == has no say."""
    return any(item is each for each in items)

def without(items, others):
    marks = {id(each) for each in others}
    return [each for each in items if id(each) not in marks]
