# What can go wrong with a database, by the classes of Python's interface (PEP 249) and PostgreSQL's own codes.
class Warning(Exception):
    pass
class Error(Exception):
    pgcode = pgerror = diag = cursor = None
class InterfaceError(Error):
    pass
class DatabaseError(Error):
    pass
class DataError(DatabaseError):
    pass
class OperationalError(DatabaseError):
    pass
class IntegrityError(DatabaseError):
    pass
class InternalError(DatabaseError):
    pass
class ProgrammingError(DatabaseError):
    pass
class NotSupportedError(DatabaseError):
    pass
for _each in [Warning, Error] + Error.__subclasses__() + DatabaseError.__subclasses__():
    _each.__module__ = 'psycopg2'

_KINDS = {'08': OperationalError, '0A': NotSupportedError, '22': DataError, '23': IntegrityError, '25': InternalError,
    '28': OperationalError, '3D': OperationalError, '40': OperationalError, '42': ProgrammingError, '53': OperationalError, '55': OperationalError, '57': OperationalError}
_NAMES = {
    '22001': 'StringDataRightTruncation', '22003': 'NumericValueOutOfRange', '22012': 'DivisionByZero', '22P02': 'InvalidTextRepresentation',
    '23502': 'NotNullViolation', '23503': 'ForeignKeyViolation', '23505': 'UniqueViolation', '23514': 'CheckViolation',
    '25P02': 'InFailedSqlTransaction', '40001': 'SerializationFailure', '40P01': 'DeadlockDetected', '42501': 'InsufficientPrivilege', '42601': 'SyntaxError',
    '42703': 'UndefinedColumn', '42883': 'UndefinedFunction', '42P01': 'UndefinedTable', '42P04': 'DuplicateDatabase', '42P07': 'DuplicateTable', '42710': 'DuplicateObject', '42804': 'DatatypeMismatch',
    '57P01': 'AdminShutdown',
}
NAMED = {}
for _code, _name in _NAMES.items():
    _made = type(_name, (_KINDS[_code[:2]],), {})
    _made.__module__ = 'psycopg2.errors'
    NAMED[_name] = _made

def fields(body):
    return {chr(part[0]): part[1:].decode() for part in body.split(b'\0') if part}

class _Diagnostics:
    def __init__(self, found):
        self.severity, self.sqlstate, self.message_primary = found.get('S'), found.get('C'), found.get('M')
        self.message_detail, self.message_hint, self.constraint_name, self.table_name = found.get('D'), found.get('H'), found.get('n'), found.get('t')

def made(found, query):
    code = found['C']
    kind = NAMED.get(_NAMES.get(code)) or _KINDS.get(code[:2], DatabaseError)
    text = found['M'] + '\n'
    if 'P' in found:
        at = int(found['P']) - 1
        begin = query.rfind('\n', 0, at) + 1
        line = query[begin:].partition('\n')[0]
        head = 'LINE %d: ' % (query.count('\n', 0, at) + 1)
        text += '%s%s\n%s^\n' % (head, line, ' ' * (len(head) + at - begin))
    for letter, name in (('D', 'DETAIL'), ('H', 'HINT')):
        if letter in found:
            text += '%s:  %s\n' % (name, found[letter])
    error = kind(text)
    error.pgcode, error.pgerror, error.diag = code, '%s:  %s' % (found['S'], text), _Diagnostics(found)
    return error
