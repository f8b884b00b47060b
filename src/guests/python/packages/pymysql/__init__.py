# The package pymysql, for the parts of its interface that courses use.
import sys
from .err import *
from .err import Warning, Error, InterfaceError, DatabaseError, DataError, OperationalError, IntegrityError, InternalError, ProgrammingError, NotSupportedError, MySQLError
from .constants import CLIENT
from . import cursors, connections, err
from .connections import Connection
VERSION, __version__ = (1, 1, 0, 'final', 1), '1.1.0'
version_info = (1, 4, 6, 'final', 1)
apilevel, threadsafety, paramstyle = '2.0', 1, 'pyformat'
Binary = bytes
Connect = connect = Connection
def get_client_info():
    return '1.4.6'
def install_as_MySQLdb():
    sys.modules['MySQLdb'] = sys.modules['pymysql']
