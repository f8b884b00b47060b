# From rows to objects, and the statements that fetch what an object lacks.
from .. import event, exc
from ..engine.result import ChunkedIteratorResult
from ..sql.elements import BindParameter, Tuple
from ..sql.selects import Select
from .exc import DetachedInstanceError, ObjectDeletedError
from .joining import MANYTOONE
from .mapper import AliasedEntity
from .planning import Part, Plan
from .state import state_of
from .strategy_options import Wishes

# So many keys go into one IN.
BATCH = 500

class Loader:
    """Reads the rows of one statement."""
    def __init__(self, session, plan, overwrite=False):
        self.session, self.plan, self.overwrite = session, plan, overwrite
        self.found, self.filling, self.fresh, self.written = {}, {}, [], set()
    def result(self, rows):
        outputs = self.plan.outputs
        made = [tuple([self._object(each, row) if isinstance(each, Part) else row[each] for each in outputs]) for row in rows]
        for (state, relationship), items in self.filling.items():
            if items is not None:
                relationship.loaded(state, list(items.values()))
        for part, states in self.found.items():
            for relationship in part.later:
                _load_for_all(self.session, [each for each in states if self.overwrite or relationship.key not in each.dict], relationship, part)
        for instance in self.fresh if 'load' in event._listeners else ():
            event._fire('load', [instance], instance, None)
        keys = [each.entity.entity if isinstance(each, Part) else getattr(self.plan.columns[each], '_base', None) for each in outputs]
        result = ChunkedIteratorResult(self.plan.names, made, keys)
        result._must_be_unique = self.plan.has_collections
        return result
    def _object(self, part, row):
        mapper, places = part.mapper, part.places
        identity = tuple([row[places[key]] for key in mapper._identity_keys])
        if all(each is None for each in identity):
            return None
        instance = self.session.identity_map.get((mapper.base_mapper.class_, identity, None))
        if instance is None:
            instance = self._made(part, row, identity)
        state = instance.__dict__['_sa_instance_state']
        if self.overwrite and state not in self.written:
            self.written.add(state)
            state.expire()
            state.options = part.wishes
        if state.expired_attributes:
            for key in [key for key in places if key in state.expired_attributes]:
                instance.__dict__[key] = row[places[key]]
                state.expired_attributes.discard(key)
        self.found.setdefault(part, {})[state] = None
        for relationship, child in part.joined:
            item = self._object(child, row)
            items = self.filling.setdefault((state, relationship), None if relationship.key in instance.__dict__ else {})
            if item is not None and items is not None:
                items[id(item)] = item
        return instance
    def _made(self, part, row, identity):
        mapper = part.mapper
        if mapper.polymorphic_on is not None and mapper._key_of[mapper.polymorphic_on] in part.places:
            kind = row[part.places[mapper._key_of[mapper.polymorphic_on]]]
            mapper = next((each for each in mapper.base_mapper.self_and_descendants if each.polymorphic_identity == kind), None)
            if mapper is None:
                raise AssertionError('No such polymorphic_identity %r is defined' % kind)
        instance = mapper.class_.__new__(mapper.class_)
        state = state_of(instance)
        state.identity, state.session, state.options = identity, self.session, part.wishes
        state.expired_attributes.update([each.key for each in mapper._column_properties])
        self.session.identity_map[state.key] = instance
        self.fresh.append(instance)
        return instance

def run(session, select, parameters=None, wishes=None, path=()):
    plan = Plan(select, wishes, path)
    rows = session._connection_for(select).execute(plan.statement, parameters)._source.rows
    return Loader(session, plan, select._execution_options.get('populate_existing', False)).result(rows)

def from_rows(session, select, result):
    """The entities of `select` from the result of another statement, by the names of their columns."""
    plan, names = Plan(select), list(result.keys())
    def place(column):
        own = [each for each in (column.name, '%s_%s' % (getattr(column.table, 'name', ''), column.name), column.key) if each in names]
        if not own:
            raise exc.NoSuchColumnError("Could not locate column in row for column '%s'" % column)
        return names.index(own[0])
    places = [place(each) for each in plan.columns]
    return Loader(session, plan).result([[row[i] for i in places] for row in result])

def _of(*things, purpose):
    return Select(*things)._copy(_with_tables=True).execution_options(_purpose=purpose)

def _having_identity(select, mapper, identity):
    return select.where(*[column == BindParameter('pk_%d' % i, value, column.type) for i, (column, value) in enumerate(zip(mapper.primary_key, identity), 1)])

def load_identity(session, mapper, identity, select=None, wishes=None, purpose='get'):
    select = _of(mapper, purpose=purpose) if select is None else select
    return run(session, _having_identity(select, mapper, identity), wishes=wishes).unique().scalars().one_or_none()

def load_columns(state, wanted=None, keys=None, locking=None):
    """Fetches the columns that are expired. One that is deferred comes alone."""
    session, mapper = state.session, state.mapper
    if session is None:
        raise DetachedInstanceError('Instance %s is not bound to a Session; attribute refresh operation cannot proceed' % state)
    usual = state.options if state.options is not None and state.options.mapper is mapper else Wishes(mapper)
    wishes = Wishes(mapper)
    wishes.below = usual.below
    if keys is None:
        keys = [wanted.key] if wanted is not None and not usual.loads(wanted) else [each.key for each in mapper._column_properties if each.key in state.expired_attributes and usual.loads(each)]
    wishes.columns = {each: each.key in keys for each in mapper._column_properties}
    session._autoflush()
    select = _having_identity(_of(mapper, purpose='expired')._copy(_locking=locking, _with_tables=wanted is not None), mapper, state.identity)
    if set(mapper._identity_keys) <= set(keys):
        is_there = bool(run(session, select, wishes=wishes).unique().all())
    else:
        columns = [mapper._properties[key].expression for key in keys]
        row = session._connection_for(select).execute(select._copy(_things=columns, _sources=[mapper.selectable])).first() if keys else ()
        is_there = row is not None
        state.dict.update(zip(keys, row or ()))
        state.expired_attributes.difference_update(keys if is_there else ())
    if not is_there and wanted is not None:
        raise ObjectDeletedError("Instance '%s' has been deleted, or its row is otherwise not present." % state)
    return is_there

def related_select(state, relationship):
    joining = relationship.joining
    select = Select(relationship.mapper).where(*joining.conditions(parent=joining.values_of(state.object))).order_by(*relationship.order_by)
    return select if joining.secondary is None else select.select_from(relationship.mapper, joining.secondary)

def load_related(state, relationship, manner=None):
    """The lazy load."""
    session, joining = state.session, relationship.joining
    wishes = state.options or Wishes(state.mapper)
    manner = manner or wishes.manner_of(relationship)
    refusal = exc.InvalidRequestError("'%s' is not available due to lazy='%s'" % (relationship, manner))
    if manner == 'noload':
        return []
    if manner == 'raise':
        raise refusal
    if session is None:
        raise DetachedInstanceError("Parent instance %s is not bound to a Session; lazy load operation of attribute '%s' cannot proceed" % (state, relationship.key))
    values = tuple([getattr(state.object, state.mapper._key_of[each]) for each in joining.local_columns])
    if all(each is None for each in values):
        return []
    below = wishes.of(relationship)
    known = session._present(relationship.mapper, values) if joining.is_by_identity else None
    if known is not None:
        return [known]
    if manner == 'raise_on_sql':
        raise refusal
    session._autoflush()
    if joining.is_by_identity:
        found = load_identity(session, relationship.mapper, values, wishes=below, purpose=(relationship, wishes.said))
        return [] if found is None else [found]
    select = related_select(state, relationship)._copy(_with_tables=True).where(*(below.attribute._extra if below.attribute is not None else ()))
    return run(session, select.execution_options(_purpose=(relationship, wishes.said)), wishes=below, path=(relationship,)).unique().scalars().all()

def _load_for_all(session, states, relationship, part):
    """One relationship of many objects, by IN."""
    joining, target, wishes = relationship.joining, relationship.mapper, part.wishes.of(relationship)
    if joining.secondary is None and joining.is_plain:
        own, keys = joining.local_columns, joining.remote_columns
        select = _of(*keys, target, purpose='selectin')
    else:
        parent, own = AliasedEntity(relationship.parent), relationship.parent.primary_key
        keys = [parent._adapted(each) for each in own]
        select = _of(*keys, target, purpose='selectin').select_from(parent).join(getattr(parent.entity, relationship.key))
    select = select.where(*(wishes.attribute._extra if wishes.attribute is not None else ()))
    value_of = {state: tuple([getattr(state.object, state.mapper._key_of[each]) for each in own]) for state in states}
    wanted, found = list(dict.fromkeys([each for each in value_of.values() if None not in each])), {}
    if relationship.direction is MANYTOONE:
        wanted.sort()
    for at in range(0, len(wanted), BATCH):
        batch = wanted[at:at + BATCH]
        among_them = BindParameter('primary_keys', [each[0] for each in batch] if len(keys) == 1 else batch, expanding=True)
        chosen = select.where((keys[0] if len(keys) == 1 else Tuple(*keys)).in_(among_them)).order_by(*relationship.order_by)
        for row in run(session, chosen, wishes=wishes, path=part.path + (relationship,)).unique():
            found.setdefault(row[:-1], []).append(row[-1])
    for state in states:
        relationship.loaded(state, list(found.get(value_of[state], ())))
