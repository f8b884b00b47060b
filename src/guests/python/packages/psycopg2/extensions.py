from . import connection, cursor
from ._client import Adapted as AsIs, literal, quoted, _adapters
ISOLATION_LEVEL_AUTOCOMMIT, ISOLATION_LEVEL_READ_COMMITTED, ISOLATION_LEVEL_REPEATABLE_READ, ISOLATION_LEVEL_SERIALIZABLE = 0, 1, 2, 3
STATUS_READY, STATUS_BEGIN, STATUS_IN_TRANSACTION = 1, 2, 2
ISOLATION_LEVEL_READ_UNCOMMITTED, ISOLATION_LEVEL_DEFAULT = 4, None
TRANSACTION_STATUS_IDLE, TRANSACTION_STATUS_INTRANS, TRANSACTION_STATUS_INERROR = 0, 2, 3
def register_adapter(kind, adapter):
    _adapters[kind] = adapter
def adapt(value):
    return AsIs(literal(value))
def register_type(*args):
    pass
def quote_ident(name, scope=None):
    return '"%s"' % name.replace('"', '""')
UNICODE = UNICODEARRAY = None
