# INSERT, UPDATE and DELETE of mapped classes that pass the flush by, and how the session's objects follow them.
from itertools import groupby
from .._absent import refuse
from ..sql.dml import Insert, Update
from ..sql.elements import BindParameter, element_of
from ..sql.selects import Select
from . import loading, persistence
from .exc import StaleDataError
from .state import state_of

def _by_columns(mapper, mappings):
    """Runs of neighbours with the same keys, by the names of their columns."""
    if len(mapper.tables) > 1:
        refuse('bulk statements for a class with several tables')
    columns = mapper.columns
    rows = [{columns[key].key: value for key, value in each.items() if key in columns} for each in mappings]
    return [list(group) for _, group in groupby(rows, set)]

def insert_all(session, mapper, mappings, statement=None):
    statement = Insert(mapper) if statement is None else statement
    kind = {} if mapper.polymorphic_on is None else {mapper._key_of[mapper.polymorphic_on]: mapper.polymorphic_identity}
    given = [{**kind, **{key: value for key, value in each.items() if value is not None}} for each in mappings]
    return [session._connection_for(mapper).execute(statement, rows) for rows in _by_columns(mapper, given)]

def update_all(session, mapper, mappings):
    table = mapper.local_table
    names = {each.key: '%s_%s' % (table.name, each.name) for each in mapper.primary_key}
    statement = Update(table).where(*[each == BindParameter(names[each.key]) for each in mapper.primary_key])
    for rows in _by_columns(mapper, mappings):
        result = session._connection_for(mapper).execute(statement, [{names.get(key, key): value for key, value in each.items()} for each in rows])
        if result.rowcount != len(rows):
            raise StaleDataError("UPDATE statement on table '%s' expected to update %d row(s); %d were matched." % (table.name, len(rows), result.rowcount))
    return result if mappings else None

def save_objects(session, states, return_defaults):
    for (mapper, is_new), group in groupby(states, lambda state: (state.mapper, state.identity is None)):
        group = list(group)
        if is_new and not return_defaults:
            insert_all(session, mapper, [each.dict for each in group])
        else:
            persistence.save(session._connection_for(mapper), group)

def run(session, statement, parameters):
    mapper = statement._entity.mapper
    if isinstance(statement, Insert) and parameters:
        results = insert_all(session, mapper, parameters if isinstance(parameters, list) else [parameters], statement)
    elif isinstance(statement, Update) and isinstance(parameters, list) and not statement._where:
        results = [update_all(session, mapper, parameters)]
        for each in parameters:
            known = session._known(mapper, tuple([each[key] for key in mapper._identity_keys]))
            if known is not None:
                state_of(known).expire([key for key in each if key in mapper.columns and key not in mapper._identity_keys])
    else:
        is_followed = not isinstance(statement, Insert) and statement._execution_options.get('synchronize_session') is not False
        states = _concerned(session, statement, mapper, parameters) if is_followed else []
        results = [session._connection_for(mapper).execute(statement, parameters)]
        for state in states:
            _updated(state, statement) if isinstance(statement, Update) else session._gone(state)
    if not statement._things:
        return results[-1]
    plan = loading.Plan(Select(*statement._things))
    return loading.Loader(session, plan).result([row for each in results for row in each])

class _Unknown(Exception):
    pass

_OPERATIONS = {'=': lambda a, b: a == b, '!=': lambda a, b: a != b, '<': lambda a, b: a < b, '<=': lambda a, b: a <= b, '>': lambda a, b: a > b, '>=': lambda a, b: a >= b,
    '+': lambda a, b: a + b, '-': lambda a, b: a - b, '*': lambda a, b: a * b, 'IN': lambda a, b: a in b}

def _value(element, state):
    """What an expression is for an object, where that can be told without the database."""
    key = state.mapper._key_of.get(getattr(element, '_base', None))
    if key is not None and key in state.dict:
        return state.dict[key]
    if key in state.mapper._identity_keys:
        return state.identity[state.mapper._identity_keys.index(key)]
    if hasattr(element, 'value') and not getattr(element, 'callable', None) and type(element.value) is not object:
        return element.value
    if element.operator in ('AND', 'OR'):
        return (all if element.operator == 'AND' else any)([_value(each, state) for each in element.clauses])
    if element.operator not in _OPERATIONS:
        raise _Unknown
    left, right = _value(element.left, state), _value(element.right, state)
    if element.operator != 'IN' and None not in (left, right) and isinstance(left, str) != isinstance(right, str):
        raise _Unknown
    return None if left is None or right is None else _OPERATIONS[element.operator](left, right)

def _concerned(session, statement, mapper, parameters):
    """The session's objects whose rows the statement will change. Those that are expired will find out by themselves."""
    states = [state_of(each) for each in session.identity_map.values() if isinstance(each, mapper.class_)]
    states = [each for each in states if not each.expired]
    try:
        return [state for state in states if all(_value(each, state) for each in statement._where)]
    except (_Unknown, TypeError):
        found = {tuple(row) for row in session._connection_for(mapper).execute(Select(*mapper.primary_key).where(*statement._where), parameters)}
        return [each for each in states if each.identity in found]

def _updated(state, statement):
    key_of, known = state.mapper._key_of, {}
    stale = [key_of[each] for each in statement.table.c if each in key_of and (each.onupdate is not None or each.key in statement._assigned or not statement._assigned)]
    for name, value in statement._assigned.items():
        try:
            known[key_of[statement.table.c[name]]] = value if element_of(value) is None else _value(element_of(value), state)
        except (_Unknown, TypeError):
            pass
    state.expire(stale)
    state.dict.update(known)
    state.expired_attributes.difference_update(known)
