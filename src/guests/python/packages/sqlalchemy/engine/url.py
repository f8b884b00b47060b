# The address of a database.
import re
from urllib.parse import parse_qsl, quote, unquote, urlencode
from .._absent import Partial
from .. import exc

_FIELDS = ('drivername', 'username', 'password', 'host', 'port', 'database', 'query')

class URL(Partial):
    def __init__(self, drivername, username=None, password=None, host=None, port=None, database=None, query=None):
        self.drivername, self.username, self.password, self.host = drivername, username, password, host
        self.port, self.database, self.query = None if port is None else int(port), database, dict(query or {})
    @classmethod
    def create(cls, *args, **named):
        return cls(*args, **named)
    def set(self, **changes):
        return URL(**{name: getattr(self, name) if changes.get(name) is None else changes[name] for name in _FIELDS})
    def update_query_dict(self, query):
        return self.set(query={**self.query, **query})
    def get_backend_name(self):
        return self.drivername.partition('+')[0]
    def get_driver_name(self):
        return self.drivername.partition('+')[2] or {'sqlite': 'pysqlite', 'postgresql': 'psycopg2'}.get(self.drivername, 'mysqldb')
    def render_as_string(self, hide_password=True):
        text = self.drivername + '://'
        if self.username is not None:
            password = '' if self.password is None else ':***' if hide_password else ':' + quote(str(self.password), safe=' +')
            text += quote(self.username, safe=' +') + password + '@'
        if self.host is not None:
            text += '[%s]' % self.host if ':' in self.host else self.host
        text += ('' if self.port is None else ':%d' % self.port) + ('' if self.database is None else '/' + self.database)
        return text + ('?' + urlencode(sorted(self.query.items())) if self.query else '')
    __repr__ = render_as_string
    def __eq__(self, other):
        return isinstance(other, URL) and self.__dict__ == other.__dict__
    def __hash__(self):
        return hash(repr(self))

def make_url(name_or_url):
    if isinstance(name_or_url, URL):
        return name_or_url
    if not isinstance(name_or_url, str):
        raise exc.ArgumentError('Expected string or URL object, got %r' % (name_or_url,))
    driver, mark, rest = name_or_url.partition('://')
    if not mark or not re.fullmatch(r'[\w+]+', driver):
        raise exc.ArgumentError('Could not parse SQLAlchemy URL from given URL string')
    user = password = None
    login = re.match(r'([^:/]*)(?::([^@]*))?@', rest)
    if login:
        user, password, rest = unquote(login.group(1)), login.group(2) and unquote(login.group(2)), rest[login.end():]
    rest, _, query = rest.partition('?')
    place, slash, database = rest.partition('/')
    host, colon, port = place[1:].replace(']:', ']').partition(']') if place.startswith('[') else place.partition(':')
    return URL(driver, user, password, host or None, port if port or colon == ':' else None, database if slash else None, dict(parse_qsl(query)))
