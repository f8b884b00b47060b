# The engine, its connections and their transactions, and the log of what they send.
import logging
import re
import sys
from collections.abc import Mapping
from contextlib import contextmanager
from .._absent import Partial, no_options
from .._release import LEGACY
from .. import event, exc
from ..sql.ddl import DDL
from ..sql.elements import ColumnElement, Executable
from ..sql.selects import Select
from .cursor import CursorResult
from .execution import Execution

if logging.getLogger('sqlalchemy').level == logging.NOTSET:
    logging.getLogger('sqlalchemy').setLevel(logging.WARNING)

_WRITES = re.compile(r'\s*(UPDATE|INSERT|CREATE|DELETE|DROP|ALTER|GRANT|REVOKE|TRUNCATE|REPLACE)', re.I)
# All rows are fetched at once, whatever these say.
_OF_FETCHING = ('stream_results', 'yield_per', 'max_row_buffer', 'autocommit')

class Engine(Partial):
    _is_engine = True
    def __init__(self, url, dialect, echo, hide_parameters, isolation_level):
        self.url, self.dialect, self.name, self.driver, self.hide_parameters = url, dialect, dialect.name, dialect.driver, hide_parameters
        self.logger, self._compiled_at, self._isolation_level = logging.getLogger('sqlalchemy.engine.Engine'), {}, isolation_level
        self.echo, self.engine = echo, self
    @property
    def echo(self):
        return self._echo
    @echo.setter
    def echo(self, value):
        self._echo = value
        if value and not self.logger.handlers:
            handler = logging.StreamHandler(sys.stdout)
            handler.setFormatter(logging.Formatter('%(asctime)s %(levelname)s %(name)s %(message)s'))
            self.logger.addHandler(handler)
    def _is_logging(self):
        return self._echo or self.logger.isEnabledFor(logging.INFO)
    def _log(self, message):
        if self._is_logging():
            # Past the logger's level: echo is a setting of one engine.
            self.logger._log(logging.INFO, message, ())
    def _initialize(self, record):
        connection = Connection(self, record)
        connection._transaction = Transaction(connection)
        self.dialect.initialize(connection)
        record.dbapi_connection.rollback()
    def _wrapped(self, error, statement=None, parameters=None, is_gone=False):
        return exc._wrapping(error)(statement, parameters, error, self.hide_parameters, is_gone)
    def raw_connection(self):
        return self.pool.connect()
    def connect(self):
        return Connection(self)
    @contextmanager
    def begin(self):
        with self.connect() as connection, connection.begin():
            yield connection
    def execution_options(self, isolation_level=None, **options):
        no_options('execution_options', [each for each in options if each not in _OF_FETCHING])
        made = object.__new__(Engine)
        made.__dict__.update(self.__dict__, _isolation_level=isolation_level or self._isolation_level)
        return made
    def dispose(self, close=True):
        self.pool.dispose()
    def _inspected(self):
        from .reflection import Inspector
        return Inspector(self)
    def __repr__(self):
        return 'Engine(%r)' % self.url
    if LEGACY:
        def execute(self, *args, **named):
            with self.connect() as connection:
                return connection.execute(*args, **named)
        def scalar(self, *args, **named):
            return self.execute(*args, **named).scalar()
        def table_names(self):
            return self._inspected().get_table_names()
        def has_table(self, name, schema=None):
            return self._inspected().has_table(name, schema)

class Transaction(Partial):
    def __init__(self, connection):
        self.connection, self.is_active = connection, True
    def commit(self):
        if not self.is_active:
            raise exc.InvalidRequestError('This transaction is inactive')
        self._end('COMMIT')
    def rollback(self):
        if self.is_active:
            self._end('ROLLBACK')
    close = rollback
    def __enter__(self):
        self._outer_block, self.connection._block = self.connection._block, self
        return self
    def __exit__(self, kind, error, trace):
        self.connection._block = self._outer_block
        if self.is_active:
            self.commit() if kind is None else self.rollback()

class RootTransaction(Transaction):
    def _end(self, word):
        connection = self.connection
        for each in [self, *connection._savepoints]:
            each.is_active = False
        connection._transaction, connection._savepoints = None, []
        if connection._record is not None:
            note = ' using DBAPI connection.%s(), %s' % (word.lower(), 'has no effect due to autocommit mode') if connection._level == 'AUTOCOMMIT' else ''
            connection.engine._log(word + note)
            event._fire(word.lower(), [connection, connection.engine], connection)
            with connection._guarded():
                getattr(connection._record.dbapi_connection, word.lower())()

class NestedTransaction(Transaction):
    def __init__(self, connection):
        super().__init__(connection)
        connection._savepoint_count += 1
        self._name = 'sa_savepoint_%d' % connection._savepoint_count
        connection._say('SAVEPOINT ' + self._name)
        connection._savepoints.append(self)
    def _end(self, word):
        self.is_active = False
        self.connection._savepoints.remove(self)
        self.connection._say('%s SAVEPOINT %s' % ('RELEASE' if word == 'COMMIT' else 'ROLLBACK TO', self._name))

class Connection(Partial):
    _is_engine = closed = False
    _transaction = _block = _level = _record = None
    def __init__(self, engine, record=None):
        self.engine, self.dialect, self._savepoints, self._savepoint_count, self.info = engine, engine.dialect, [], 0, {}
        self._record = record or self.connection
    @property
    def connection(self):
        if self.closed:
            raise exc.ResourceClosedError('This Connection is closed')
        if self._record is None:
            if self._transaction is not None:
                raise exc.PendingRollbackError("Can't reconnect until invalid transaction is rolled back.  Please rollback() fully before proceeding", code='8s2b')
            try:
                self._record = self.engine.raw_connection()
            except self.dialect.dbapi.Error as error:
                raise self.engine._wrapped(error) from error
            self.execution_options(isolation_level=self.engine._isolation_level)
        return self._record
    @property
    def invalidated(self):
        return self._record is None and not self.closed
    def invalidate(self):
        record, self._record = self._record, None
        if record is not None:
            record.invalidate()
    def execution_options(self, isolation_level=None, **options):
        no_options('execution_options', [each for each in options if each not in _OF_FETCHING])
        if isolation_level is not None:
            self._level = isolation_level.replace('_', ' ').upper()
            self.dialect.set_isolation_level(self.connection.dbapi_connection, self._level)
        return self
    def get_isolation_level(self):
        return self._level if self._level not in (None, 'AUTOCOMMIT') else self.dialect.default_isolation_level
    def _inspected(self):
        from .reflection import Inspector
        return Inspector(self)

    def begin(self):
        if self._transaction is not None:
            raise exc.InvalidRequestError('This connection has already initialized a SQLAlchemy Transaction() object via begin() or autobegin; '
                "can't call begin() here unless rollback() or commit() is called first.")
        if self._block is not None and not self._block.is_active:
            raise exc.InvalidRequestError("Can't operate on closed transaction inside context manager.  Please complete the context manager before emitting further commands.")
        self.connection
        self.engine._log('BEGIN (implicit; DBAPI should not BEGIN due to autocommit mode)' if self._level == 'AUTOCOMMIT' else 'BEGIN (implicit)')
        event._fire('begin', [self, self.engine], self)
        self._transaction = RootTransaction(self)
        return self._transaction
    def begin_nested(self):
        return NestedTransaction(self)
    def commit(self):
        if self._transaction is not None:
            self._transaction.commit()
    def rollback(self):
        if self._transaction is not None:
            self._transaction.rollback()
    def in_transaction(self): return self._transaction is not None
    def in_nested_transaction(self): return bool(self._savepoints)
    def get_transaction(self): return self._transaction
    def close(self):
        try:
            self.rollback()
        finally:
            record, self._record, self.closed = self._record, None, True
            if record is not None:
                if self._level is not None:
                    self.dialect.set_isolation_level(record.dbapi_connection, self.dialect.default_isolation_level)
                record.close()
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()

    def execute(self, statement, parameters=None, *more, execution_options=None, **named):
        if LEGACY:
            parameters = [parameters, *more] if more else named or parameters
            if isinstance(statement, str):
                is_single = parameters is not None and not isinstance(parameters, (dict, list, tuple))
                is_flat = isinstance(parameters, list) and parameters and not isinstance(parameters[0], (dict, list, tuple))
                return self.exec_driver_sql(statement, (parameters,) if is_single else tuple(parameters) if is_flat else parameters)
        elif more or named:
            raise TypeError('Connection.execute() got an unexpected keyword argument %r' % next(iter(named)) if named
                else 'Connection.execute() takes from 2 to 3 positional arguments but %d were given' % (len(more) + 3))
        if not isinstance(statement, Executable):
            raise exc.ObjectNotExecutableError(statement)
        sets = [] if parameters is None else list(parameters) if isinstance(parameters, (list, tuple)) else [parameters]
        if sets and not isinstance(sets[0], Mapping):
            raise exc.ArgumentError('List argument must consist only of dictionaries' if isinstance(parameters, (list, tuple)) else 'mapping or list expected for parameters')
        return Execution(self, Select(statement) if isinstance(statement, ColumnElement) else statement, sets).run()
    def scalar(self, *args, **named):
        return self.execute(*args, **named).scalar()
    def scalars(self, *args, **named):
        return self.execute(*args, **named).scalars()
    def exec_driver_sql(self, statement, parameters=None):
        if isinstance(parameters, list) and len(parameters) == 1:
            parameters = parameters[0]
        names, rows, rowcount, lastrowid = self._send(statement, parameters or (() if self.dialect.positional else {}), 'raw sql', isinstance(parameters, list))
        result = CursorResult(names, rows)
        result.rowcount, result.lastrowid = rowcount, lastrowid
        return result
    def _say(self, text):
        self.execute(DDL(text))

    @contextmanager
    def _guarded(self, statement=None, parameters=None):
        """Errors of the driver become ours. If the server is gone, no connection made before is used again."""
        try:
            yield
        except self.dialect.dbapi.Error as error:
            is_gone = self.dialect.is_disconnect(error, self._record.dbapi_connection)
            if is_gone:
                self.invalidate()
                self.engine.pool.dispose()
            raise self.engine._wrapped(error, statement, parameters, is_gone) from error
    def _send(self, text, parameters, badge, is_many=False):
        record, engine = self.connection, self.engine
        # Before 2.0 a statement outside a transaction was committed by itself.
        is_alone = LEGACY and self._transaction is None
        if self._transaction is None and not is_alone:
            self.begin()
        with self._guarded(text, parameters):
            cursor = record.dbapi_connection.cursor()
            for call, retval in event._listening('before_cursor_execute', [self, engine]):
                answer = call(self, cursor, text, parameters, self, is_many)
                text, parameters = answer if retval else (text, parameters)
            if engine._is_logging():
                engine._log(text)
                engine._log('[%s] %s' % (badge, '[SQL parameters hidden due to hide_parameters=True]' if engine.hide_parameters else exc._shown_parameters(parameters)))
            try:
                (cursor.executemany if is_many else cursor.execute)(text, parameters)
            except self.dialect.dbapi.Error as error:
                if is_alone and not self.dialect.is_disconnect(error, record.dbapi_connection):
                    record.dbapi_connection.rollback()
                raise
            event._fire('after_cursor_execute', [self, engine], self, cursor, text, parameters, self, is_many)
            names = [each[0] for each in cursor.description or ()]
            rows = [tuple(each) for each in cursor.fetchall()] if names else None
            answer = names, rows, cursor.rowcount, getattr(cursor, 'lastrowid', None)
            cursor.close()
        if is_alone and _WRITES.match(text):
            RootTransaction(self).commit()
        return answer
