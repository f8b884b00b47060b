# A client of PostgreSQL, for the packages psycopg2 and psycopg: queries go as text, with their values written into them.
import datetime
import json
import socket
import _unsimulated
import struct
import threading
from collections import namedtuple
from decimal import Decimal
from . import _errors
from ._errors import InterfaceError, OperationalError, ProgrammingError

Column = namedtuple('Column', 'name type_code display_size internal_size precision scale null_ok')

class Adapted:
    """What a program hands over as SQL of its own."""
    def __init__(self, text):
        self.text = text
    def getquoted(self):
        return self.text.encode()

class Json:
    def __init__(self, adapted, dumps=None):
        self.adapted, self.dumps = adapted, dumps or json.dumps

def quoted(text):
    mark = 'E' if '\\' in text else ''
    return "%s'%s'" % (mark, text.replace('\\', '\\\\').replace("'", "''"))

_adapters = {}
def literal(value):
    if type(value) in _adapters:
        return _adapters[type(value)](value).getquoted().decode()
    if value is None:
        return 'NULL'
    if isinstance(value, bool):
        return 'true' if value else 'false'
    if isinstance(value, Adapted):
        return value.text
    if isinstance(value, Json):
        return quoted(value.dumps(value.adapted))
    if isinstance(value, (int, float, Decimal)):
        text = str(value)
        return "'%s'::float" % text.capitalize() if text in ('nan', 'inf', '-inf') else text
    if isinstance(value, str):
        return quoted(value)
    if isinstance(value, (bytes, bytearray, memoryview)):
        return "'\\x%s'::bytea" % bytes(value).hex()
    if isinstance(value, datetime.datetime):
        return "'%s'::%s" % (value.isoformat(), 'timestamptz' if value.tzinfo else 'timestamp')
    if isinstance(value, datetime.date):
        return "'%s'::date" % value.isoformat()
    if isinstance(value, datetime.time):
        return "'%s'::time" % value.isoformat()
    if isinstance(value, datetime.timedelta):
        return "'%d days %d.%06d seconds'::interval" % (value.days, value.seconds, value.microseconds)
    if isinstance(value, list):
        return 'ARRAY[%s]' % ','.join([literal(each) for each in value]) if value else "'{}'"
    if isinstance(value, (tuple, set)):
        return '(%s)' % ', '.join([literal(each) for each in value])
    if type(value).__name__ == 'UUID':
        return "'%s'::uuid" % value
    raise ProgrammingError("can't adapt type '%s'" % type(value).__name__)

def filled(query, values):
    if hasattr(query, 'as_string'):
        query = query.as_string(None)
    if isinstance(query, bytes):
        query = query.decode()
    if values is None:
        return query
    if isinstance(values, dict):
        return query % {name: literal(value) for name, value in values.items()}
    try:
        return query % tuple([literal(value) for value in values])
    except TypeError as error:
        if 'not enough' in str(error):
            raise IndexError('tuple index out of range' if isinstance(values, tuple) else 'list index out of range') from None
        raise

def _instant(text):
    date, _, clock = text.partition(' ')
    if not clock:
        return datetime.datetime.strptime(date, '%Y-%m-%d')
    zone = None
    for sign in '+-':
        if sign in clock:
            clock, _, offset = clock.partition(sign)
            hours, _, minutes = offset.partition(':')
            seconds = int(hours) * 3600 + int(minutes or 0) * 60
            zone = datetime.timezone(datetime.timedelta(seconds=-seconds if sign == '-' else seconds))
    seconds, _, part = clock.partition('.')
    made = datetime.datetime.strptime(date + ' ' + seconds, '%Y-%m-%d %H:%M:%S')
    return made.replace(microsecond=int(part.ljust(6, '0')) if part else 0, tzinfo=zone)

def _time(text):
    clock, _, part = text.partition('.')
    hours, minutes, seconds = [int(each) for each in clock.split(':')]
    return datetime.time(hours, minutes, seconds, int(part.ljust(6, '0')) if part else 0)

def _list(text, cast):
    """A list as the server writes it: {1,2,"a b",NULL}"""
    at = 1
    def read():
        nonlocal at
        found = []
        while text[at] != '}':
            if text[at] == '{':
                at += 1
                found.append(read())
            elif text[at] == '"':
                at += 1
                word = ''
                while text[at] != '"':
                    if text[at] == '\\':
                        at += 1
                    word += text[at]
                    at += 1
                at += 1
                found.append(cast(word))
            else:
                word = ''
                while text[at] not in ',}':
                    word += text[at]
                    at += 1
                found.append(None if word == 'NULL' else cast(word))
            if text[at] == ',':
                at += 1
        at += 1
        return found
    return read()

CASTS = {
    16: lambda text: text == 't', 20: int, 21: int, 23: int, 26: int, 700: float, 701: float, 1700: Decimal,
    114: json.loads, 3802: json.loads, 17: lambda text: bytes.fromhex(text[2:]),
    1082: lambda text: datetime.date.fromisoformat(text), 1083: _time, 1114: _instant, 1184: _instant,
}
LISTS = {1000: 16, 1016: 20, 1005: 21, 1007: 23, 1021: 700, 1022: 701, 1231: 1700, 1182: 1082, 1115: 1114, 1185: 1184, 1009: 25, 1015: 25, 2951: 25}

def cast(text, oid):
    if text is None:
        return None
    if oid in LISTS:
        return _list(text, CASTS.get(LISTS[oid], str))
    return CASTS.get(oid, str)(text)

def _facts(dsn):
    """From postgresql://user:password@host:port/name or "host=db dbname=x"."""
    if '://' in dsn:
        from urllib.parse import parse_qsl, urlparse, unquote
        parts = urlparse(dsn)
        found = {'host': parts.hostname, 'port': parts.port, 'user': parts.username and unquote(parts.username),
            'password': parts.password and unquote(parts.password), 'dbname': parts.path.lstrip('/')}
        found.update(parse_qsl(parts.query))
        return {name: value for name, value in found.items() if value}
    import shlex
    return dict([part.partition('=')[::2] for part in shlex.split(dsn)])

_TCP_OPTIONS = {'keepalives_idle': socket.TCP_KEEPIDLE, 'keepalives_interval': socket.TCP_KEEPINTVL, 'keepalives_count': socket.TCP_KEEPCNT, 'tcp_user_timeout': socket.TCP_USER_TIMEOUT}

class Connection:
    def __init__(self, dsn='', **more):
        facts = _facts(dsn or '')
        facts.update({name: value for name, value in more.items() if value is not None})
        import os
        of = lambda name, own, preset: facts.get(name) or os.environ.get(own) or preset
        self._user = of('user', 'PGUSER', 'postgres')
        self._host = of('host', 'PGHOST', '/var/run/postgresql')
        self._port = int(of('port', 'PGPORT', 5432))
        self._name = facts.get('database') or of('dbname', 'PGDATABASE', self._user)
        password = of('password', 'PGPASSWORD', None)
        self.dsn = ' '.join(['%s=%s' % pair for pair in (('user', self._user), ('password', 'xxx'), ('dbname', self._name), ('host', self._host), ('port', self._port))])
        self.autocommit, self.closed, self.notices, self.notifies = False, 0, [], []
        self.cursor_factory, self.server_version = None, 0
        self._held, self._state, self._lock = b'', 'I', threading.Lock()
        if 'timeout' in of('options', 'PGOPTIONS', ''):
            _unsimulated.option('psycopg2', 'options of connect()')
        timeout = int(of('connect_timeout', 'PGCONNECT_TIMEOUT', 0))
        # libpq waits at least two seconds.
        self._connect(password, max(2, timeout) if timeout > 0 else None, facts)
    def _open_unix(self):
        path = '%s/.s.PGSQL.%d' % (self._host, self._port)
        place = 'connection to server on socket "%s" failed: ' % path
        self._socket = socket.socket(socket.AF_UNIX)
        try:
            self._socket.connect(path)
        except OSError as error:
            raise OperationalError(place + error.strerror + '\n\tIs the server running locally and accepting connections on that socket?\n') from None
        return place
    def _open_tcp(self, timeout):
        try:
            address = socket.gethostbyname(self._host)
        except socket.gaierror as error:
            raise OperationalError('could not translate host name "%s" to address: %s\n' % (self._host, error.strerror)) from None
        place = 'connection to server at "%s"%s, port %d failed: ' % (self._host, '' if address == self._host else ' (%s)' % address, self._port)
        try:
            self._socket = socket.create_connection((address, self._port), timeout)
        except TimeoutError:
            raise OperationalError(place + 'timeout expired\n') from None
        except OSError as error:
            raise OperationalError(place + error.strerror + '\n\tIs the server running on that host and accepting TCP/IP connections?\n') from None
        return place
    def _connect(self, password, timeout, facts):
        place = self._open_unix() if self._host.startswith('/') else self._open_tcp(timeout)
        for name, option in _TCP_OPTIONS.items():
            if name in facts:
                self._socket.setsockopt(socket.IPPROTO_TCP, option, int(facts[name]))
                self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, int(facts.get('keepalives', 1)))
        self._socket.settimeout(timeout)
        try:
            self._log_in(place, password)
        except BaseException as error:
            self._socket.close()
            if isinstance(error, TimeoutError):
                raise OperationalError(place + 'timeout expired\n') from None
            raise
        self._socket.settimeout(None)
    def _log_in(self, place, password):
        names = b'\0'.join([each.encode() for each in ('user', self._user, 'database', self._name, 'client_encoding', 'UTF8')]) + b'\0\0'
        self._socket.sendall(struct.pack('!ii', len(names) + 8, 196608) + names)
        while True:
            kind, body = self._message()
            if kind == b'E':
                fields = _errors.fields(body)
                raise OperationalError('%s%s:  %s\n' % (place, fields['S'], fields['M']))
            if kind == b'R' and body[:4] == b'\0\0\0\3':
                if password is None:
                    raise OperationalError(place + 'fe_sendauth: no password supplied\n')
                self._send(b'p', password.encode() + b'\0')
            elif kind == b'S' and body.startswith(b'server_version\0'):
                major, _, minor = body[15:-1].decode().partition('.')
                self.server_version = int(major) * 10000 + int(minor.split('.')[0] or 0)
            elif kind == b'Z':
                return
    def _send(self, kind, body):
        try:
            self._socket.sendall(kind + struct.pack('!i', len(body) + 4) + body)
        except ConnectionError:
            pass  # The next read reports it.
    def _take(self, count):
        while len(self._held) < count:
            try:
                part = self._socket.recv(65536)
            except ConnectionError:
                part = b''
            except OSError as error:
                if error.errno is None:
                    raise
                self.closed = 2
                raise OperationalError('could not receive data from server: %s\n' % error.strerror) from None
            if not part:
                self.closed = 2
                raise OperationalError('server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.\n')
            self._held += part
        found, self._held = self._held[:count], self._held[count:]
        return found
    def _message(self):
        kind = self._take(1)
        return kind, self._take(struct.unpack('!i', self._take(4))[0] - 4)
    def _query(self, text):
        with self._lock:
            return self._exchange(text) #@ -
    def _exchange(self, text):
        """The columns, rows and last word of the last statement."""
        if self.closed:
            raise InterfaceError('connection already closed')
        self._send(b'Q', text.encode() + b'\0')
        columns, rows, tag, failure = None, [], '', None
        while True:
            try:
                kind, body = self._message()
            except OperationalError as lost:
                if failure:
                    failure.args = (str(failure) + str(lost),)
                raise failure or lost from None
            if kind == b'T':
                columns, rows, at = [], [], 2
                for _ in range(struct.unpack('!h', body[:2])[0]):
                    end = body.index(b'\0', at)
                    columns.append((body[at:end].decode(), struct.unpack('!i', body[end + 7:end + 11])[0]))
                    at = end + 19
            elif kind == b'D':
                at, row = 2, []
                for _, oid in columns:
                    size = struct.unpack('!i', body[at:at + 4])[0]
                    at += 4
                    row.append(None if size < 0 else cast(body[at:at + size].decode(), oid))
                    at += max(size, 0)
                rows.append(tuple(row))
            elif kind == b'C':
                tag = body[:-1].decode()
                if not tag.startswith(('SELECT', 'INSERT', 'UPDATE', 'DELETE', 'FETCH', 'SHOW', 'MERGE')):
                    columns = None
            elif kind == b'N':
                fields = _errors.fields(body)
                self.notices.append('%s:  %s\n' % (fields['S'], fields['M']))
            elif kind == b'E':
                failure = _errors.made(_errors.fields(body), text)
            elif kind == b'Z':
                self._state = body.decode()
                if failure:
                    raise failure
                return columns, rows, tag
    def _run(self, text):
        if not self.autocommit and self._state == 'I':
            self._query('BEGIN')
        return self._query(text)
    def commit(self):
        if self.closed:
            raise InterfaceError('connection already closed')
        if self._state != 'I':
            self._query('COMMIT')
    def rollback(self):
        if self.closed:
            raise InterfaceError('connection already closed')
        if self._state != 'I':
            self._query('ROLLBACK')
    def close(self):
        if not self.closed:
            self._send(b'X', b'')
            self._socket.close()
        self.closed = 1
    def set_session(self, isolation_level=None, readonly=None, deferrable=None, autocommit=None):
        if autocommit is not None:
            self.autocommit = autocommit
    def set_isolation_level(self, level):
        self.autocommit = level == 0
    def set_client_encoding(self, encoding):
        pass
    def get_dsn_parameters(self):
        return {'user': self._user, 'dbname': self._name, 'host': self._host, 'port': str(self._port)}
    @property
    def status(self):
        return 1 if self._state == 'I' else 2
    def __enter__(self):
        return self
    def __exit__(self, kind, error, trace):
        self.rollback() if kind else self.commit()

class Cursor:
    arraysize, itersize = 1, 2000
    def __init__(self, connection, name=None, **more):
        self.connection, self.name, self.closed = connection, name, False
        self.description, self.rowcount, self.query, self.statusmessage = None, -1, None, None
        self._rows, self._at = [], 0
    def mogrify(self, query, vars=None):
        return filled(query, vars).encode()
    def execute(self, query, vars=None):
        if self.closed:
            raise InterfaceError('cursor already closed')
        text = filled(query, vars)
        self.query = text.encode()
        columns, rows, tag = self.connection._run(text)
        self.description = columns and tuple([Column(name, oid, None, None, None, None, None) for name, oid in columns])
        self._rows, self._at, self.statusmessage = rows, 0, tag
        count = tag.rpartition(' ')[2]
        self.rowcount = int(count) if count.isdigit() else -1
    def executemany(self, query, vars_list):
        total = 0
        for each in vars_list:
            self.execute(query, each)
            total += max(self.rowcount, 0)
        self.rowcount, self.description = total, None
    def callproc(self, name, parameters=()):
        self.execute('SELECT * FROM %s(%s)' % (name, ', '.join(['%s'] * len(parameters))), parameters)
    def _made(self, row):
        return row
    def _needed(self):
        if self.description is None:
            raise ProgrammingError('no results to fetch')
    def fetchone(self):
        self._needed()
        if self._at >= len(self._rows):
            return None
        self._at += 1
        return self._made(self._rows[self._at - 1])
    def fetchmany(self, size=None):
        self._needed()
        begin = self._at
        self._at = min(len(self._rows), begin + (size or self.arraysize))
        return [self._made(row) for row in self._rows[begin:self._at]]
    def fetchall(self):
        return self.fetchmany(len(self._rows) + 1)
    def __iter__(self):
        self._needed()
        while self._at < len(self._rows):
            yield self.fetchone()
    def close(self):
        self.closed = True
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()
