# Our own SQLAlchemy, for its everyday part: Core and the ORM, on SQLite, PostgreSQL and MySQL.
from ._release import VERSION as __version__
from . import event, exc, types
from .types import (ARRAY, BIGINT, BLOB, BOOLEAN, CHAR, DATE, DATETIME, DECIMAL, DOUBLE, DOUBLE_PRECISION, FLOAT, INT, INTEGER, JSON, NUMERIC, NVARCHAR, REAL,
    SMALLINT, TEXT, TIME, TIMESTAMP, UUID, VARCHAR, BigInteger, Boolean, Date, DateTime, Double, Enum, Float, Integer, Interval, LargeBinary, Numeric, PickleType,
    SmallInteger, String, Text, Time, TypeDecorator, Unicode, UnicodeText, Uuid)
from .sql.expression import *
from .schema import *
from .inspection import inspect
from .pool import NullPool, Pool, QueuePool, SingletonThreadPool, StaticPool
from .engine import URL, Connection, CursorResult, Engine, MappingResult, Result, Row, RowMapping, ScalarResult, create_engine, engine_from_config, make_url
from . import _absent, future

def __getattr__(name):
    _absent.module_lacks(__name__, name)
