# Databases in a file, with the interface of CPython's; the SQL is understood by the engine of the simulated servers.
#@ -
import os
import sys
import _thread
import threading
import time
import _sqlite
from builtins import open as _open
version, version_info = '2.6.0', (2, 6, 0)
sqlite_version, sqlite_version_info = '3.40.1', (3, 40, 1)
apilevel, paramstyle, threadsafety = '2.0', 'qmark', 3
PARSE_DECLTYPES, PARSE_COLNAMES = 1, 2
SQLITE_OK, SQLITE_ERROR, SQLITE_BUSY, SQLITE_CONSTRAINT = 0, 1, 5, 19
class Warning(Exception):
    pass
class Error(Exception):
    pass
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
Binary = memoryview
_ids, _writers, _adapters, _converters = [0], {}, {}, {}
_SIMPLE = (int, str, float, bytes, type(None))
def register_adapter(type, adapter, /):
    _adapters[type] = adapter
def register_converter(typename, converter, /):
    _converters[typename.upper()] = converter
def _deprecated(what):
    if sys.version_info >= (3, 12):
        import warnings
        level = 1
        while sys._getframe(level).f_code.co_filename == _deprecated.__code__.co_filename:
            level += 1
        warnings.warn(f'The default {what} is deprecated as of Python 3.12; see the sqlite3 documentation for suggested replacement recipes', DeprecationWarning, stacklevel=level + 1)
def _date(value):
    import datetime
    _deprecated('date converter')
    return datetime.date(*map(int, value.split(b'-')))
def _timestamp(value):
    import datetime
    _deprecated('timestamp converter')
    day, clock = value.split(b' ')
    clock, _, part = clock.partition(b'.')
    return datetime.datetime(*map(int, day.split(b'-')), *map(int, clock.split(b':')), int(part.ljust(6, b'0')[:6] or 0))
_converters.update(DATE=_date, TIMESTAMP=_timestamp)
def adapt(value, proto=None, alt=None, /):
    return _adapted(value)
def complete_statement(statement):
    return statement.rstrip().endswith(';')
def _default(value):
    import datetime
    if isinstance(value, datetime.datetime):
        kind, text = 'datetime', value.isoformat(' ')
    elif isinstance(value, datetime.date):
        kind, text = 'date', value.isoformat()
    else:
        return value
    _deprecated(f'{kind} adapter')
    return text
def _adapted(value):
    kind = type(value)
    if kind in _SIMPLE:
        return value
    if kind in _adapters:
        return _adapters[kind](value)
    if hasattr(value, '__conform__'):
        return value.__conform__(PrepareProtocol)
    for simple in (int, float, str):
        if isinstance(value, simple):
            return simple(value) if simple is not str else str.__str__(value)
    if isinstance(value, (bytes, bytearray, memoryview)):
        return bytes(value)
    return _default(value)
class PrepareProtocol:
    pass
class Row:
    def __new__(cls, cursor, data, /):
        self = object.__new__(cls)
        self._names, self._data = [column[0] for column in cursor.description], data
        return self
    def keys(self):
        return list(self._names)
    def __getitem__(self, key):
        if not isinstance(key, str):
            return self._data[key]
        for name, value in zip(self._names, self._data):
            if name.lower() == key.lower():
                return value
        raise IndexError('No item with that key')
    def __iter__(self):
        return iter(self._data)
    def __len__(self):
        return len(self._data)
    def __eq__(self, other):
        return self._names == other._names and self._data == other._data if isinstance(other, Row) else NotImplemented
    def __hash__(self):
        return hash((tuple(self._names), self._data))
def _converted(value, make):
    if value is None or make is None:
        return value
    return make(value if isinstance(value, bytes) else str(value).encode())
class Cursor:
    arraysize = 1
    def __init__(self, connection, /):
        self.connection, self.row_factory = connection, connection.row_factory
        self.description, self.rowcount, self.lastrowid = None, -1, None
        self._rows, self._closed = iter(()), False
    def _open(self):
        self.connection._open()
        if self._closed:
            raise ProgrammingError('Cannot operate on a closed cursor.')
    def _take(self, done):
        names, rows, converts = done[0], done[1] or (), self.connection._converts
        if converts and names:
            found = []
            for i, declared in enumerate(done[4]):
                make, (name, _, kind) = None, names[i].partition('[')
                if converts & PARSE_COLNAMES and kind:
                    make = _converters.get(kind.partition(']')[0].upper())
                if make is None and converts & PARSE_DECLTYPES and declared:
                    make = _converters.get(declared.partition('(')[0].partition(' ')[0].upper())
                found.append(make)
            if converts & PARSE_COLNAMES:
                names = [name.partition(' [')[0] for name in names]
            if any(found):
                rows = (tuple(_converted(value, make) for value, make in zip(row, found)) for row in rows)
        self.description = names and tuple((name, None, None, None, None, None, None) for name in names)
        self._rows = iter(rows)
    def execute(self, sql, parameters=(), /):
        self._open()
        if not isinstance(sql, str):
            raise TypeError(f'execute() argument 1 must be str, not {type(sql).__name__}')
        self.description, self.rowcount, self._rows = None, -1, iter(())
        count = _sqlite.look(sql)[0]
        if count > 1:
            raise (ProgrammingError if sys.version_info >= (3, 11) else Warning)('You can only execute one statement at a time.')
        if count:
            done = self.connection._run(sql, parameters)
            if done[0]:
                self._take(done)
            self.rowcount, self.lastrowid = done[2], self.connection._rowid
        return self
    def executemany(self, sql, seq_of_parameters, /):
        self._open()
        self.description, self._rows = None, iter(())
        if _sqlite.look(sql)[1][:1] not in (('INSERT',), ('UPDATE',), ('DELETE',), ('REPLACE',)):
            raise ProgrammingError('executemany() can only execute DML statements.')
        self.rowcount = 0
        for parameters in seq_of_parameters:
            self.rowcount += self.connection._run(sql, parameters, False)[2]
        self.connection._settle()
        return self
    def executescript(self, sql_script, /):
        self._open()
        if not isinstance(sql_script, str):
            raise TypeError(f'executescript() argument must be str, not {type(sql_script).__name__}')
        self.connection.commit()
        for part in _sqlite.split(sql_script):
            self.connection._run(part, (), True, False)
        return self
    def _made(self, row):
        factory = self.connection.text_factory
        if factory is not str:
            row = tuple(factory(value.encode()) if isinstance(value, str) else value for value in row)
        return row if self.row_factory is None else self.row_factory(self, row)
    def __iter__(self):
        return self
    def __next__(self):
        self._open()
        return self._made(next(self._rows))
    def fetchone(self):
        return next(self, None)
    def fetchmany(self, size=None):
        rows = []
        for _ in range(self.arraysize if size is None else size):
            row = next(self, self)
            if row is self:
                break
            rows.append(row)
        return rows
    def fetchall(self):
        return list(self)
    def setinputsizes(self, sizes, /):
        pass
    def setoutputsize(self, size, column=None, /):
        pass
    def close(self):
        self.connection._open()
        self._closed = True
class Connection:
    Warning, Error, InterfaceError, DatabaseError, DataError = Warning, Error, InterfaceError, DatabaseError, DataError
    OperationalError, IntegrityError, InternalError = OperationalError, IntegrityError, InternalError
    ProgrammingError, NotSupportedError = ProgrammingError, NotSupportedError
    def __init__(self, database, timeout=5.0, detect_types=0, isolation_level='', check_same_thread=True, factory=None, cached_statements=128, uri=False):
        self._converts, self._functions = detect_types, set()
        path = os.fsdecode(database)
        if uri and path.startswith('file:'):
            raise NotImplementedError('not simulated: database URIs in sqlite3')
        _ids[0] += 1
        self._id, self._timeout, self._thread = _ids[0], timeout, threading.get_ident() if check_same_thread else None
        self._path = None if path in (':memory:', '') else os.path.abspath(path)
        self._seen, self._rowid, self._points, self._closed = b'', 0, [], False
        self.isolation_level, self.row_factory, self.text_factory = isolation_level, None, str
        self.in_transaction, self.total_changes, self._changes = False, 0, 0
        _sqlite.load(self._id, b'')
        if self._path:
            try:
                _open(self._path, 'ab').close()
            except OSError:
                if not os.path.isfile(self._path):
                    raise OperationalError('unable to open database file')
    def _open(self):
        # Another thread must not see a half-written database file.
        _thread.avoid_switch()
        if self._thread not in (None, threading.get_ident()):
            raise ProgrammingError(f'SQLite objects created in a thread can only be used in that same thread. The object was created in thread id {self._thread} and this is thread id {threading.get_ident()}.')
        if self._closed:
            raise ProgrammingError('Cannot operate on a closed database.')
    def _read(self):
        if not os.path.exists(self._path):
            return b''
        with _open(self._path, 'rb') as file:
            return file.read()
    def _refresh(self):
        if not self._path or self.in_transaction:
            return
        data = self._read()
        if data != self._seen:
            if not _sqlite.load(self._id, data):
                if data.startswith(b'SQLite format 3\0'):
                    raise NotImplementedError('not simulated: database files written by real SQLite')
                raise DatabaseError('file is not a database')
            self._seen = data
    def _save(self):
        if not self._path:
            return
        data = _sqlite.dump(self._id)
        if data == self._seen or not self._seen and not _sqlite.holds(self._id):
            return
        if self._read() != self._seen:
            raise OperationalError('database is locked')
        try:
            with _open(self._path, 'wb') as file:
                file.write(data)
                file.flush()
                os.fsync(file)
        except OSError as error:
            full = error.errno == 28
            raise OperationalError('database or disk is full' if full else 'attempt to write a readonly database') from None
        self._seen = data
    def _await_writer(self):
        waited = 0
        while _writers.get(self._path, self) is not self:
            if waited >= self._timeout:
                raise OperationalError('database is locked')
            pause = min(max(waited, 0.001), 0.1, self._timeout - waited)
            time.sleep(pause)
            waited += pause
    def _begin(self):
        self._await_writer()
        self._refresh()
        if self._path:
            _writers[self._path] = self
        _sqlite.copy(self._id, -self._id)
        self.in_transaction = True
    def _end(self):
        self.in_transaction = False
        for _, point in self._points:
            _sqlite.drop(point)
        self._points = []
        if _writers.get(self._path) is self:
            del _writers[self._path]
    def _settle(self):
        if not self.in_transaction:
            self._save()
    def _control(self, words):
        word, rest = words[0], [each for each in words[1:] if each not in ('TRANSACTION', 'SAVEPOINT')]
        if word == 'BEGIN':
            if self.in_transaction:
                raise OperationalError('cannot start a transaction within a transaction')
            self._begin()
        elif word in ('COMMIT', 'END'):
            if not self.in_transaction:
                raise OperationalError('cannot commit - no transaction is active')
            self.commit()
        elif word == 'SAVEPOINT':
            if not self.in_transaction:
                self._begin()
            _ids[0] += 1
            _sqlite.copy(self._id, _ids[0])
            self._points.append((rest[0], _ids[0]))
        elif word == 'ROLLBACK' and rest[:1] != ['TO']:
            if not self.in_transaction:
                raise OperationalError('cannot rollback - no transaction is active')
            self.rollback()
        else:
            at = max((i for i, (name, _) in enumerate(self._points) if name == rest[-1]), default=-1)
            if at < 0:
                raise OperationalError(f'no such savepoint: {rest[-1].lower()}')
            if word == 'ROLLBACK':
                _sqlite.copy(self._points[at][1], self._id)
                at += 1
            self._points = self._points[:at]
    def _bound(self, names, parameters):
        if isinstance(parameters, dict) or not hasattr(parameters, '__len__') and hasattr(parameters, 'keys'):
            values = []
            for i, name in enumerate(names):
                if name[0] == '?':
                    raise ProgrammingError(f'Binding {i + 1} has no name, but you supplied a dictionary (which has only names).')
                try:
                    values.append(parameters[name[1:]])
                except LookupError:
                    raise ProgrammingError(f'You did not supply a value for binding parameter :{name[1:]}.') from None
        elif hasattr(parameters, '__len__') and hasattr(parameters, '__getitem__'):
            if len(parameters) != len(names):
                raise ProgrammingError(f'Incorrect number of bindings supplied. The current statement uses {len(names)}, and there are {len(parameters)} supplied.')
            values = list(parameters)
        else:
            raise ProgrammingError('parameters are of unsupported type')
        return values
    def _run(self, sql, parameters, saves=True, begins=True):
        _, words, names = _sqlite.look(sql)
        word = words[0] if words else ''
        if word in ('BEGIN', 'COMMIT', 'END', 'ROLLBACK', 'SAVEPOINT', 'RELEASE'):
            self._control(words)
            return None, None, -1, None
        values = parameters
        if type(parameters) not in (tuple, list) or len(parameters) != len(names):
            values = self._bound(names, parameters)
        changes = word not in ('SELECT', 'PRAGMA', 'EXPLAIN', 'VALUES')
        if changes and not self.in_transaction:
            if begins and self.isolation_level is not None and word in ('INSERT', 'UPDATE', 'DELETE', 'REPLACE'):
                self._begin()
            else:
                self._await_writer()
        elif word == 'VACUUM':
            raise OperationalError('cannot VACUUM from within a transaction')
        if self._path:
            self._refresh()
        seed = int.from_bytes(os.urandom(4), 'big') if 'random' in sql.lower() else 0
        while True:
            done = _sqlite.run(self._id, sql, names, values, time.time(), seed, (self._rowid, self._changes, self.total_changes))
            if done[0] != 'binding':
                break
            values, at = list(values), done[1]
            given = values[at]
            values[at] = _adapted(given)
            if type(values[at]) not in _SIMPLE:
                place = at + 1 if names[at][0] == '?' else repr(names[at])
                raise ProgrammingError(f"Error binding parameter {place}: type '{type(given).__name__}' is not supported")
        if len(done) == 2:
            if done[0] == 'overflow':
                raise OverflowError('Python int too large to convert to SQLite INTEGER')
            if done[1].startswith('not simulated'):
                raise NotImplementedError(done[1])
            name = done[1].rpartition('no such function: ')[2].lower()
            if name in self._functions:
                raise NotImplementedError(f'not simulated: calling the Python function {name} from SQL')
            raise globals()[done[0]](done[1])
        if done[3] is not None:
            self._rowid = done[3]
        if done[2] >= 0:
            self._changes = done[2]
            self.total_changes += done[2]
        if changes and saves and self._path and not self.in_transaction:
            self._save()
        return done
    def cursor(self, factory=Cursor):
        self._open()
        return factory(self)
    def execute(self, sql, parameters=(), /):
        return self.cursor().execute(sql, parameters)
    def executemany(self, sql, parameters, /):
        return self.cursor().executemany(sql, parameters)
    def executescript(self, sql_script, /):
        return self.cursor().executescript(sql_script)
    def commit(self):
        self._open()
        if self.in_transaction:
            self._save()
            self._end()
    def rollback(self):
        self._open()
        if self.in_transaction:
            _sqlite.copy(-self._id, self._id)
            self._end()
    def close(self):
        if self._closed:
            return
        self._open()
        self._end()
        _sqlite.drop(self._id)
        _sqlite.drop(-self._id)
        self._closed = True
    def backup(self, target, *, pages=-1, progress=None, name='main', sleep=0.25):
        self._open()
        self._refresh()
        target._refresh()
        _sqlite.copy(self._id, target._id)
        target._save()
    def __enter__(self):
        self._open()
        return self
    def __exit__(self, type, value, trace):
        if type is None:
            self.commit()
        else:
            self.rollback()
        return False
    def create_function(self, name, narg, func, *, deterministic=False):
        self._functions.add(name.lower())
    def __getattr__(self, name):
        if name in ('create_aggregate', 'create_collation', 'create_window_function', 'iterdump', 'blobopen', 'serialize', 'deserialize', 'interrupt', 'set_authorizer', 'set_trace_callback', 'set_progress_handler', 'getlimit', 'setlimit', 'enable_load_extension', 'load_extension'):
            raise NotImplementedError(f'not simulated: {name} of sqlite3')
        raise AttributeError(f"'sqlite3.Connection' object has no attribute '{name}'")
def connect(database, timeout=5.0, detect_types=0, isolation_level='', check_same_thread=True, factory=Connection, cached_statements=128, uri=False):
    return factory(database, timeout, detect_types, isolation_level, check_same_thread, factory, cached_statements, uri)
import sys as _sys
dbapi2 = _sys.modules[__name__]
