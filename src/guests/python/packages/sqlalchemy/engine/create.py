# create_engine(): from an address to a dialect, a driver and a pool.
import importlib
from .._absent import refuse
from .._release import LEGACY
from .. import exc, pool
from .base import Engine
from .url import make_url

_DRIVERS = {'sqlite': 'pysqlite', 'postgresql': 'psycopg2', 'mysql': 'mysqldb pymysql mysqlconnector', 'mariadb': 'mysqldb pymysql mysqlconnector'}
_OTHER_DRIVERS = 'aiosqlite pysqlcipher asyncpg pg8000 psycopg psycopg2cffi psycopg_async aiomysql asyncmy cymysql mariadbconnector pyodbc'.split()
_WITHOUT_EFFECT = ('future', 'query_cache_size', 'pool_use_lifo', 'client_encoding') + ('convert_unicode', 'encoding') * LEGACY
_OTHER_OPTIONS = ('echo_pool enable_from_linting executemany_mode implicit_returning insertmanyvalues_page_size json_deserializer label_length logging_name '
    'max_identifier_length module paramstyle plugins pool pool_logging_name pool_reset_on_return use_insertmanyvalues').split()

def _dialect(url):
    name, driver = url.get_backend_name(), url.get_driver_name()
    if name in ('mssql', 'oracle') or name in _DRIVERS and driver in _OTHER_DRIVERS:
        refuse('the dialect ' + url.drivername)
    if driver not in _DRIVERS.get(name, '').split():
        raise exc.NoSuchModuleError("Can't load plugin: sqlalchemy.dialects:" + url.drivername.replace('+', '.'))
    dialect = importlib.import_module('sqlalchemy.dialects.' + name.replace('mariadb', 'mysql')).dialect(driver)
    dialect.dbapi = dialect.loaded_dbapi = importlib.import_module(dialect.modules[driver])
    return dialect

def create_engine(url, *, echo=False, connect_args=None, creator=None, poolclass=None, pool_pre_ping=False, pool_recycle=-1, isolation_level=None,
        execution_options=None, hide_parameters=False, json_serializer=None, **options):
    url = make_url(url)
    dialect = _dialect(url)
    dialect.json_serializer = json_serializer
    poolclass = poolclass or dialect.pool_class(url)
    allowed = {pool.QueuePool: ('pool_size', 'max_overflow', 'pool_timeout'), pool.SingletonThreadPool: ('pool_size',)}.get(poolclass, ())
    unknown = [name for name in options if name not in allowed + _WITHOUT_EFFECT and not (name in _OTHER_OPTIONS and not options[name])]
    for name in unknown:
        if name in _OTHER_OPTIONS:
            refuse('create_engine(%s=...)' % name)
    if unknown:
        raise TypeError('Invalid argument(s) %s sent to create_engine(), using configuration %s_%s/%s/Engine.  Please check that the keyword arguments are '
            'appropriate for this combination of components.' % (','.join(map(repr, unknown)), type(dialect).__name__, dialect.driver, poolclass.__name__))
    engine = Engine(url, dialect, echo, hide_parameters, isolation_level or (execution_options or {}).get('isolation_level'))
    arguments = {**dialect.connect_arguments(url), **(connect_args or {})}
    connect = creator or (lambda: dialect.dbapi.connect(**arguments))
    engine.pool = poolclass(engine, connect, pool_pre_ping, pool_recycle, **{name: options[name] for name in allowed if name in options})
    return engine

def engine_from_config(configuration, prefix='sqlalchemy.', **options):
    typed = lambda value: value if not isinstance(value, str) else int(value) if value.isdigit() else {'true': True, 'false': False}.get(value.lower(), value)
    return create_engine(**{**{name[len(prefix):]: typed(value) for name, value in configuration.items() if name.startswith(prefix)}, **options})
