# The INSERT, UPDATE and DELETE statements of a flush, for objects of one class and its subclasses.
from itertools import groupby
from .._release import LEGACY
from .. import event, exc
from ..sql.dml import Delete, Insert, Update
from ..sql.elements import BindParameter, Label, element_of
from .exc import FlushError, StaleDataError

def _fire(happening, connection, states):
    for state in states if happening in event._listeners else ():
        event._fire(happening, [state.object, state.mapper], state.mapper, connection, state.object)

def _tables(states):
    return list(dict.fromkeys([table for state in states for table in state.mapper.tables]))

def _columns(state, table):
    """Those of a table that its class has, with their attributes."""
    key_of = state.mapper._key_of
    return [(column, key_of[column]) for column in table.c if column in key_of]

def _key_columns(mapper, table):
    return mapper.primary_key if table is mapper.tables[0] else list(table.primary_key)

def _alike(entries):
    """Neighbours that need the same statement. One with SQL among its values stands alone."""
    form = lambda entry: (entry[0].mapper, tuple(entry[1]), id(entry) if any(element_of(each) is not None for each in entry[1].values()) else None)
    return [list(group) for _, group in groupby(entries, form)]

def _split(values):
    computed = {key: value for key, value in values.items() if element_of(value) is not None}
    return computed, {key: value for key, value in values.items() if key not in computed}

def save(connection, states):
    new = [each for each in states if each.identity is None]
    old = _by_identity([each for each in states if each.identity is not None])
    _fire('before_insert', connection, new)
    _fire('before_update', connection, old)
    for table in _tables(states):
        update(connection, table, [each for each in old if table in each.mapper.tables])
        _insert(connection, table, [each for each in new if table in each.mapper.tables])
    for state in states:
        state.expire([each.key for each in state.mapper._column_properties if isinstance(each.expression, Label)])
    _fire('after_insert', connection, new)
    _fire('after_update', connection, old)

def _by_identity(states):
    return sorted(states, key=lambda state: [getattr(each, 'name', each) for each in state.identity])

def _inserted_values(state, table):
    values, key_of = {}, state.mapper._key_of
    for column in table.c:
        value = state.dict.get(key_of.get(column))
        if value is None and column.primary_key and table is not state.mapper.tables[0]:
            value = state.dict[key_of[column]] = state.dict.get(key_of[next(iter(column.foreign_keys)).column])
        if value is not None or column.type._family == 'json' and key_of.get(column) in state.dict:
            values[column.key] = value
        elif not column.primary_key and column.default is None and column.server_default is None and column.type._family != 'json':
            values[column.key] = None
    return values

def _insert(connection, table, states):
    dialect = connection.dialect
    for group in _alike([(state, _inserted_values(state, table)) for state in states]):
        first, computed = group[0][0], _split(group[0][1])[0]
        is_made = lambda column: column.key in computed or column.key not in group[0][1] and (
            column.default.is_clause_element if column.default is not None else column.primary_key or column.server_default is not None)
        made = [column for column, _ in _columns(first, table) if is_made(column)]
        keys = [each for each in made if each.primary_key]
        returns = dialect.insert_returning and not (LEGACY and dialect.name == 'sqlite')
        fetches = [] if not returns else keys + [each for each in made if not each.primary_key and each.key not in computed and first.mapper.eager_defaults and not LEGACY]
        if len(group) == 1 and dialect.has_lastrowid and all(each is table.autoincrement_column for each in fetches):
            fetches = []
        statement = Insert(table).values(computed)._copy(_fetches=fetches)
        for batch in [group] if fetches or not keys else [[each] for each in group]:
            result = connection.execute(statement, [_split(values)[1] for _, values in batch])
            rows = result.all() if fetches else [()] * len(batch)
            for (state, _), sent, key, row in zip(batch, result._sent, result._keys, rows):
                known = {**dict(zip(table.primary_key, key)), **dict(zip(fetches, row))}
                _take_back(state, table, 'default', sent, known, made)
    for state in states:
        if any(state.dict.get(key) is None for key in state.mapper._identity_keys):
            raise FlushError("Instance %s has a NULL identity key.  If this is an auto-generated value, check that the database table allows generation of new primary key values, and that "
                'the mapped Column object is configured to expect these generated values.  Ensure also that this flush() is not occurring at an inappropriate time, such as within a load() event.' % state)

def _take_back(state, table, default_of, sent, known, made):
    """The object gets the defaults that were sent and what came back; the rest that the database made is read when needed."""
    for column, key in _columns(state, table):
        if column in known:
            state.dict[key] = known[column]
        elif any(column is each for each in made):
            state.dict.pop(key, None)
            state.expired_attributes.add(key)
        elif getattr(column, default_of) is not None and column.key in sent:
            state.dict[key] = sent[column.key]

def _changed_values(state, table):
    changed = [(column, key) for column, key in _columns(state, table) if key in state.committed_state]
    return {column.key: state.dict[key] for column, key in changed if state.mapper._properties[key].history(state).added}

def _identity_of(state):
    return state.identity or tuple([state.dict[key] for key in state.mapper._identity_keys])

def update(connection, table, states):
    entries = [(state, _changed_values(state, table)) for state in states]
    for group in _alike([each for each in entries if each[1]]):
        first, computed = group[0][0], _split(group[0][1])[0]
        keys = _key_columns(first.mapper, table)
        names = ['%s_%s' % (table.name, each.name) for each in keys]
        statement = Update(table).values(computed).where(*[column == BindParameter(name) for column, name in zip(keys, names)])
        result = connection.execute(statement, [{**_split(values)[1], **dict(zip(names, _identity_of(state)))} for state, values in group])
        if result.rowcount != len(group):
            raise StaleDataError("UPDATE statement on table '%s' expected to update %d row(s); %d were matched." % (table.name, len(group), result.rowcount))
        made = [column for column in table.c if column.key in computed or column.key not in group[0][1] and (
            column.server_onupdate is not None or hasattr(column.server_default, 'sqltext') or column.onupdate is not None and column.onupdate.is_clause_element)]
        for (state, _), sent in zip(group, result._sent):
            _take_back(state, table, 'onupdate', sent, {}, made)

def delete(connection, states):
    states = _by_identity(states)
    _fire('before_delete', connection, states)
    for table in reversed(_tables(states)):
        own = [each for each in states if table in each.mapper.tables]
        keys = _key_columns(own[0].mapper, table)
        statement = Delete(table).where(*[each == BindParameter(each.key) for each in keys])
        count = connection.execute(statement, [dict(zip([each.key for each in keys], state.identity)) for state in own]).rowcount
        if count != len(own):
            exc._warn("DELETE statement on table '%s' expected to delete %d row(s); %d were matched.  Please set confirm_deleted_rows=False within the mapper configuration to prevent this warning." % (table.name, len(own), count))
    _fire('after_delete', connection, states)

def link(connection, table, gone, come):
    """Rows of a secondary table."""
    if gone:
        count = connection.execute(Delete(table).where(*[each == BindParameter(each.key) for each in table.c if each.key in gone[0]]), gone).rowcount
        if count != len(gone):
            raise StaleDataError("DELETE statement on table '%s' expected to delete %d row(s); Only %d were matched." % (table.name, len(gone), count))
    if come:
        connection.execute(Insert(table), come)
