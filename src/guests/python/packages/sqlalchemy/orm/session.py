# The session: which objects it holds, and when it reads and writes them. Knowingly different: it keeps objects that nothing else refers to.
import itertools
from contextlib import contextmanager
from .._absent import Partial, no_options
from .._release import LEGACY
from .. import event, exc
from ..sql.dml import Change
from ..sql.elements import ClauseElement, TextClause, element_of, shortened
from ..sql.selectable import TableClause, entity_of
from ..sql.selects import FromStatement, Select
from . import bulk, loading
from .exc import ObjectDeletedError
from .query import Query
from .state import state_of
from .transaction import SessionTransaction
from .unitofwork import UOWTransaction

_numbers = itertools.count(1)

class IdentitySet(list):
    def __contains__(self, item):
        return any(item is each for each in self)
    def __repr__(self):
        return 'IdentitySet(%s)' % list.__repr__(self)

def table_of(thing):
    """The first table that a statement or an entity is about, or None."""
    if entity_of(thing) is not None:
        return entity_of(thing).mapper.tables[0]
    if isinstance(thing, (TableClause, Change)):
        return thing if isinstance(thing, TableClause) else thing.table
    inner = [leaf for each in thing.get_final_froms() for leaf in each._leaves()] if isinstance(thing, Select) else [getattr(thing, 'element', None)] if thing is not None else []
    return next((found for found in map(table_of, inner) if found is not None), None)

class Session(Partial):
    _transaction = _block = _maker = None
    _is_flushing = False
    def __init__(self, bind=None, *, autoflush=True, expire_on_commit=True, autocommit=False, future=True, binds=None, info=None, query_cls=None,
            join_transaction_mode='conditional_savepoint', **options):
        if autocommit:
            no_options('Session', ['autocommit'] * LEGACY)
            raise exc.ArgumentError('autocommit=True is no longer supported')
        for name in options:
            if name not in ('autobegin', 'twophase', 'enable_baked_queries', 'close_resets_only'):
                raise TypeError('Session.__init__() got an unexpected keyword argument %r' % name)
        no_options('Session', options)
        self.bind, self.autoflush, self.expire_on_commit, self.join_transaction_mode = bind, autoflush, expire_on_commit, join_transaction_mode
        self._binds, self.info, self._query_cls, self.hash_key = binds or {}, dict(info or {}), query_cls or Query, next(_numbers)
        self.identity_map, self._new, self._deleted, self._modified = {}, {}, {}, {}
    @property
    def _sources(self):
        return [self, self._maker, self._maker and self._maker._scoped]
    new = property(lambda self: IdentitySet([each.object for each in self._new]))
    deleted = property(lambda self: IdentitySet([each.object for each in self._deleted]))
    dirty = property(lambda self: IdentitySet([each.object for each in self._modified if each not in self._deleted]))
    is_active = property(lambda self: self._transaction is None or self._transaction.is_active)
    def __contains__(self, instance):
        state = state_of(instance)
        return state.session is self and not state.was_deleted
    def __iter__(self):
        return iter(self.new + list(self.identity_map.values()))
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()

    def _autobegin(self):
        if self._transaction is None and self._block is not None:
            raise exc.InvalidRequestError("Can't operate on closed transaction inside context manager.  Please complete the context manager before emitting further commands.")
        return self._transaction or SessionTransaction(self)
    def begin(self, nested=False):
        if self._transaction is not None and not nested:
            raise exc.InvalidRequestError('A transaction is already begun on this Session.')
        outer = self._autobegin()
        if not nested:
            return outer
        self.flush()
        return SessionTransaction(self, outer)
    def begin_nested(self):
        return self.begin(True)
    def get_transaction(self):
        found = self._transaction
        while found is not None and found.parent is not None:
            found = found.parent
        return found
    def in_transaction(self):
        return self._transaction is not None
    def in_nested_transaction(self):
        return self._transaction is not None and self._transaction.nested
    def commit(self):
        self._autobegin()
        self.get_transaction().commit()
    def rollback(self):
        if self._transaction is not None:
            self.get_transaction().rollback()
    def close(self):
        self.expunge_all()
        if self._transaction is not None:
            self.get_transaction().close()
    reset = close
    def get_bind(self, mapper=None, clause=None, **options):
        table = table_of(clause if mapper is None else mapper) if self._binds or self.bind is None else None
        for key, bind in self._binds.items():
            if key is table or isinstance(key, type) and any(each.tables[0] is table and issubclass(each.class_, key) for each in key.registry.mappers):
                return bind
        bind = self.bind or LEGACY and table is not None and table.metadata.bind
        if not bind:
            entities = clause._all_entities() if isinstance(clause, Select) else [mapper] * (mapper is not None)
            about = ['mapper %s' % each.mapper for each in entities[:1]] + ['SQL expression'] * (clause is not None)
            raise exc.UnboundExecutionError('Could not locate a bind configured on %s or this Session.' % ', '.join(about) if about
                else 'This session is not bound to a single Engine or Connection, and no context was provided to locate a binding.')
        return bind
    def _connection_for(self, subject):
        bind = self.get_bind(clause=subject) if isinstance(subject, ClauseElement) else self.get_bind(mapper=subject)
        return self._autobegin().connection(bind)
    def connection(self):
        return self._connection_for(None)

    def execute(self, statement, params=None, *, execution_options=None, bind_arguments=None):
        if isinstance(statement, str):
            if not LEGACY:
                raise exc.ArgumentError('Textual SQL expression %r should be explicitly declared as text(%r)' % (shortened(statement), shortened(statement)))
            statement = TextClause(statement)
        if element_of(statement) is None:
            raise exc.ArgumentError('Executable SQL or text() construct expected, got %r.' % (statement,))
        statement = element_of(statement)
        if execution_options:
            statement = statement.execution_options(**execution_options)
        if bind_arguments and 'bind' in bind_arguments:
            return self._autobegin().connection(bind_arguments['bind']).execute(statement, params)
        if not isinstance(statement, TextClause) and getattr(statement, '_execution_options', {}).get('autoflush', True):
            self._autoflush()
        if isinstance(statement, FromStatement):
            return loading.from_rows(self, statement.select, self._connection_for(statement.select).execute(statement.element, params or statement._values))
        if isinstance(statement, Change) and statement._entity is not None:
            return bulk.run(self, statement, params)
        if isinstance(statement, Select) and _names_classes(statement):
            return loading.run(self, statement, params)
        return self._connection_for(statement).execute(statement, params)
    def scalars(self, *args, **named):
        return self.execute(*args, **named).scalars()
    def scalar(self, *args, **named):
        return self.execute(*args, **named).scalar()
    def query(self, *entities):
        return self._query_cls(entities, self)
    def _known(self, mapper, identity):
        return self.identity_map.get((mapper.base_mapper.class_, identity, None))
    def _present(self, mapper, identity):
        """The same, after making sure that the row of an expired one is still there."""
        known = self._known(mapper, identity)
        if known is not None and state_of(known).expired:
            try:
                loading.load_columns(state_of(known), mapper._properties[mapper._identity_keys[0]])
            except ObjectDeletedError:
                return self._forget(state_of(known))
        return known if isinstance(known, mapper.class_) else None
    def get(self, entity, ident, *, options=None, populate_existing=False, with_for_update=None):
        if entity_of(entity) is None:
            raise exc.ArgumentError('Expected mapped class or mapper, got: %r' % (entity,))
        mapper = entity_of(entity).mapper
        identity = tuple([ident[key] for key in mapper._identity_keys] if isinstance(ident, dict) else ident if isinstance(ident, (tuple, list)) or hasattr(ident, '_mapping') else [ident])
        if len(identity) != len(mapper.primary_key):
            raise exc.InvalidRequestError('Incorrect number of values in identifier to formulate primary key for session.get(); primary key columns are ' + ','.join(["'%s'" % each for each in mapper.primary_key]))
        known = None if populate_existing or with_for_update else self._present(mapper, identity)
        if known is not None:
            return known
        if all(each is None for each in identity):
            exc._warn('fully NULL primary key identity cannot load any object.  This condition may raise an error in a future release.')
        select = Select(mapper)._copy(_with_tables=True).options(*options or ()).execution_options(populate_existing=populate_existing, _purpose='get')
        self._autoflush()
        return loading.load_identity(self, mapper, identity, _locking(select, with_for_update))
    def get_one(self, *args, **named):
        found = self.get(*args, **named)
        if found is None:
            raise exc.NoResultFound('No row was found when one was required')
        return found

    def add(self, instance):
        for state in state_of(instance).related('save-update', stop=lambda each: each.session is self):
            self._attach(state)
            self._deleted.pop(state, None)
    def add_all(self, instances):
        for each in instances:
            self.add(each)
    def _attach(self, state):
        if state.was_deleted:
            raise exc.InvalidRequestError("Instance '%s' has been deleted.  Use the make_transient() function to send this object back to the transient state." % state)
        if state.session not in (None, self):
            raise exc.InvalidRequestError("Object '%s' is already attached to session '%d' (this is '%d')" % (state, state.session.hash_key, self.hash_key))
        self._autobegin()
        if state.identity is None:
            self._new[state] = None
        elif self.identity_map.setdefault(state.key, state.object) is not state.object:
            raise exc.InvalidRequestError("Can't attach instance %s; another instance with key %s is already present in this session." % (state, state.key))
        state.session = self
        if state.modified:
            state.touch()
    def delete(self, instance):
        state = state_of(instance)
        if state.identity is None:
            raise exc.InvalidRequestError("Instance '%s' is not persisted" % state)
        if not state.was_deleted:
            self._attach(state)
            self._deleted.update({each: None for each in state.related('delete', load=True) if each.identity is not None and not each.was_deleted})
    def _forget(self, state):
        for states in (self._new, self._deleted, self._modified):
            states.pop(state, None)
        if self.identity_map.get(state.key) is state.object:
            del self.identity_map[state.key]
        state.session = None
    def expunge(self, instance):
        if state_of(instance).session is not self:
            raise exc.InvalidRequestError('Instance %s is not present in this Session' % state_of(instance))
        for state in state_of(instance).related('expunge'):
            self._forget(state)
    def expunge_all(self):
        for each in list(self):
            self._forget(state_of(each))
    def _persistent(self, instance):
        state = state_of(instance)
        if state.session is not self or not state.persistent:
            raise exc.InvalidRequestError("Instance '%s' is not persistent within this Session" % state)
        return state
    def expire(self, instance, attribute_names=None):
        state = self._persistent(instance)
        for each in [state] if attribute_names else state.related('refresh-expire'):
            each.expire(attribute_names) if each.identity is not None else self._forget(each)
    def expire_all(self):
        for each in self.identity_map.values():
            state_of(each).expire()
    def refresh(self, instance, attribute_names=None, with_for_update=None):
        state = self._persistent(instance)
        self.expire(instance, attribute_names)
        properties = [state.mapper._properties[key] for key in attribute_names or ()]
        keys = [each.key for each in properties if each.is_column] if properties else None
        if not loading.load_columns(state, keys=keys, locking=_locking(Select(), with_for_update)._locking):
            raise exc.InvalidRequestError("Could not refresh instance '%s'" % state)
        for each in properties:
            if not each.is_column:
                each.all_items(state)
    def is_modified(self, instance, include_collections=True):
        state = state_of(instance)
        return any(each.history(state).has_changes() for each in state.mapper._properties.values() if include_collections or each.is_column or not each.uselist)
    def merge(self, instance, load=True):
        self._autoflush()
        with self.no_autoflush:
            return self._merged(state_of(instance), {})
    def _merged(self, state, done):
        if state.session is self or state in done:
            return done.get(state, state.object)
        mapper = state.mapper
        identity = state.identity or tuple([state.dict.get(key) for key in mapper._identity_keys])
        own = None if None in identity else self.get(mapper, identity)
        if own is None:
            own = mapper.class_.__new__(mapper.class_)
            self.add(own)
        done[state] = own
        for key, prop in mapper._properties.items():
            if key in state.dict and prop.is_column:
                setattr(own, key, state.dict[key])
            elif key in state.dict and 'merge' in prop.cascade:
                getattr(own, key)
                items = [self._merged(state_of(each), done) for each in prop.items(state)]
                setattr(own, key, (prop.collection_class or list)(items) if prop.uselist else next(iter(items), None))
        return own
    def bulk_save_objects(self, objects, return_defaults=False):
        bulk.save_objects(self, [state_of(each) for each in objects], return_defaults)
    def bulk_insert_mappings(self, mapper, mappings):
        bulk.insert_all(self, entity_of(mapper), list(mappings))
    def bulk_update_mappings(self, mapper, mappings):
        bulk.update_all(self, entity_of(mapper), list(mappings))
    @staticmethod
    def object_session(instance):
        return state_of(instance).session

    @property
    @contextmanager
    def no_autoflush(self):
        was, self.autoflush = self.autoflush, False
        try:
            yield self
        finally:
            self.autoflush = was
    def _has_changes(self):
        return bool(self._new or self._deleted or self._modified)
    def _autoflush(self):
        if self.autoflush and not self._is_flushing and self._has_changes():
            try:
                self.flush()
            except exc.StatementError as error:
                error.add_detail('raised as a result of Query-invoked autoflush; consider using a session.no_autoflush block if this flush is occurring prematurely')
                raise
    def flush(self, objects=None):
        if self._is_flushing:
            raise exc.InvalidRequestError('Session is already flushing')
        if not self._has_changes():
            return
        transaction = self._autobegin()
        transaction._check()
        self._is_flushing = True
        try:
            event._fire('before_flush', self._sources, self, None, None)
            work = UOWTransaction(self)
            work.prepare()
            try:
                work.execute()
                event._fire('after_flush', self._sources, self, work)
            except BaseException as error:
                transaction._fail(error)
                raise
            self._flushed(work, transaction)
            event._fire('after_flush_postexec', self._sources, self, work)
        finally:
            self._is_flushing = False
    def _flushed(self, work, transaction):
        for state in work.deleted:
            self._gone(state)
        for state in work.saved:
            former, keys = state.identity, state.mapper._identity_keys
            if former is None:
                transaction._inserted[state] = None
            self.identity_map.pop(state.key, None)
            state.identity = tuple([state.dict[key] if key in state.dict else former[i] for i, key in enumerate(keys)])
            self.identity_map[state.key] = state.object
            state.settle()
            self._new.pop(state, None)
            self._modified.pop(state, None)
    def _gone(self, state):
        """Its row is deleted. It leaves the session when that is committed."""
        self._forget(state)
        state.session, state.was_deleted, self._transaction._deleted[state] = self, True, None

def _names_classes(select):
    return select._with_tables or select._all_entities() or any(getattr(part, '_entity', None) is not None for each in select._things for part in each._walk())

def _locking(select, how):
    return select.with_for_update(**(how if isinstance(how, dict) else {})) if how else select

class sessionmaker(Partial):
    _scoped = None
    def __init__(self, bind=None, *, class_=Session, autoflush=True, expire_on_commit=True, **options):
        self.class_, self.kw = class_, {**options, 'bind': bind, 'autoflush': autoflush, 'expire_on_commit': expire_on_commit}
    def __call__(self, **options):
        session = self.class_(**{**self.kw, **options})
        session._maker = self
        return session
    def configure(self, **options):
        self.kw.update(options)
    @contextmanager
    def begin(self):
        with self() as session, session.begin():
            yield session
    def __class_getitem__(cls, item):
        return cls
    def __repr__(self):
        return 'sessionmaker(class_=%r, %s)' % (self.class_.__name__, ', '.join(['%s=%r' % pair for pair in self.kw.items()]))

object_session = Session.object_session

def make_transient(instance):
    state = state_of(instance)
    if state.session is not None:
        state.session._forget(state)
    state.identity, state.was_deleted, state.expired_attributes = None, False, set()
