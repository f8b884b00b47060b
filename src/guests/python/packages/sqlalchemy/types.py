# Types of columns: their names in each database, and how values go there and back.
import datetime
import decimal
import enum
import json
from ._absent import Partial, no_options
from . import exc

class TypeEngine(Partial):
    _name = 'NULL'
    _in = {}  # Its name in the databases that have another.
    _only = None  # The one database that has it.
    _shows = ()  # Arguments in its repr, with their defaults.
    _variants = {}
    _family = _mutable = None
    python_type = object
    def with_variant(self, type_, *names):
        made = object.__new__(type(self))
        made.__dict__.update(self.__dict__, _variants={**self._variants, **{name: _instance(type_) for name in names}})
        return made
    def _for(self, dialect):
        return self._variants.get(dialect.name, self)
    def _ddl(self, dialect):
        return self._in.get(dialect.name, self._name)
    def _to_db(self, value, dialect):
        return value
    def _from_db(self, value, dialect):
        return value
    def _cast_in_postgresql(self):
        return False
    def compile(self, dialect=None):
        from .dialects.default import DEFAULT
        dialect = dialect or DEFAULT
        own = self._for(dialect)
        if own._only not in (None, dialect.name) and dialect is not DEFAULT:
            raise exc.UnsupportedCompilationError("Compiler <%s object at 0x%x> can't render element of type %s" % (dialect._type_compiler, id(dialect), type(own).__name__))
        return own._ddl(dialect)
    def __str__(self):
        return self.compile()
    def __repr__(self):
        shown = ['%s=%r' % (name, getattr(self, name)) for name, usual in self._shows if getattr(self, name) != usual]
        return '%s(%s)' % (type(self).__name__, ', '.join(shown))

def _instance(type_):
    return NULLTYPE if type_ is None else type_() if isinstance(type_, type) else type_

def _is_type(thing):
    return isinstance(thing, TypeEngine) or isinstance(thing, type) and issubclass(thing, TypeEngine)

class NullType(TypeEngine): pass
NULLTYPE = NullType()

class Integer(TypeEngine):
    _name, python_type, _family = 'INTEGER', int, 'integer'
class SmallInteger(Integer):
    _name = 'SMALLINT'
class BigInteger(Integer):
    _name = 'BIGINT'

class String(TypeEngine):
    _name, python_type, _family, _shows = 'VARCHAR', str, 'text', (('length', None), ('collation', None))
    def __init__(self, length=None, collation=None):
        self.length, self.collation = length, collation
    def _ddl(self, dialect):
        if not self.length and self._name == 'VARCHAR' and dialect.name == 'mysql':
            raise exc.CompileError('VARCHAR requires a length on dialect mysql')
        collation = '' if not self.collation else ' COLLATE ' + (self.collation if dialect.name == 'mysql' else '"%s"' % self.collation)
        return self._name + ('(%s)' % self.length if self.length else '') + collation
class Text(String):
    _name = 'TEXT'
class Unicode(String): pass
class UnicodeText(Text): pass

class Numeric(TypeEngine):
    _name, _family, _shows = 'NUMERIC', 'number', (('precision', None), ('scale', None), ('asdecimal', True))
    def __init__(self, precision=None, scale=None, decimal_return_scale=None, asdecimal=True):
        self.precision, self.scale, self.decimal_return_scale, self.asdecimal = precision, scale, decimal_return_scale, asdecimal
    @property
    def python_type(self):
        return decimal.Decimal if self.asdecimal else float
    def _ddl(self, dialect):
        sizes = ', '.join([str(each) for each in (self.precision, self.scale) if each is not None])
        return super()._ddl(dialect) + ('(%s)' % sizes if self.precision is not None else '')
    def _to_db(self, value, dialect):
        return float(value) if value is not None and dialect.name == 'sqlite' else value
    def _from_db(self, value, dialect):
        if value is None or not self.asdecimal:
            return float(value) if isinstance(value, decimal.Decimal) else value
        if isinstance(value, decimal.Decimal) or isinstance(value, int) and dialect.name != 'sqlite':
            return value
        digits = next(each for each in (self.decimal_return_scale, self.scale, 10) if each is not None)
        return decimal.Decimal(format(value, '.%df' % digits))
class Float(Numeric):
    _name, _shows = 'FLOAT', (('precision', None), ('asdecimal', False))
    def __init__(self, precision=None, asdecimal=False, decimal_return_scale=None):
        super().__init__(precision, None, decimal_return_scale, asdecimal)
    def _ddl(self, dialect):
        return super()._ddl(dialect) if dialect.name in ('postgresql', 'mysql') else self._name
class Double(Float):
    _name, _in = 'DOUBLE', {'postgresql': 'DOUBLE PRECISION'}

class Boolean(TypeEngine):
    _name, _in, python_type, _family = 'BOOLEAN', {'mysql': 'BOOL'}, bool, 'truth'
    def __init__(self, name=None, **options):
        no_options('Boolean', [each for each in options if options[each]])
    def _to_db(self, value, dialect):
        if value not in (None, True, False):
            raise ValueError('Value %r is not None, True, or False' % value) if isinstance(value, int) else TypeError('Not a boolean value: %r' % (value,))
        return None if value is None else bool(value) if dialect.native_boolean else int(value)
    def _from_db(self, value, dialect):
        return None if value is None else bool(value)

class _Temporal(TypeEngine):
    """SQLite keeps these as text."""
    _family, _shows = 'time', (('timezone', False),)
    def __init__(self, timezone=False):
        self.timezone = timezone
    def _ddl(self, dialect):
        zone = ' WITH%s TIME ZONE' % ('' if self.timezone else 'OUT') if dialect.name == 'postgresql' and self._name != 'DATE' else ''
        return super()._ddl(dialect) + zone
    def _to_db(self, value, dialect):
        return value if value is None or dialect.name != 'sqlite' else self._written(value)
    def _from_db(self, value, dialect):
        if isinstance(value, datetime.timedelta):
            return (datetime.datetime.min + value).time()
        return self.python_type.fromisoformat(value) if isinstance(value, str) and dialect.name == 'sqlite' else value
class DateTime(_Temporal):
    _name, _in, python_type = 'DATETIME', {'postgresql': 'TIMESTAMP'}, datetime.datetime
    def _written(self, value):
        if not isinstance(value, datetime.date):
            raise TypeError('SQLite DateTime type only accepts Python datetime and date objects as input.')
        return '%s %s' % (Date._written(self, value), Time._written(self, value.time() if isinstance(value, datetime.datetime) else datetime.time()))
class Date(_Temporal):
    _name, python_type = 'DATE', datetime.date
    def _written(self, value):
        if not isinstance(value, datetime.date):
            raise TypeError('SQLite Date type only accepts Python date objects as input.')
        return '%04d-%02d-%02d' % (value.year, value.month, value.day)
class Time(_Temporal):
    _name, python_type = 'TIME', datetime.time
    def _written(self, value):
        if not isinstance(value, datetime.time):
            raise TypeError('SQLite Time type only accepts Python time objects as input.')
        return '%02d:%02d:%02d.%06d' % (value.hour, value.minute, value.second, value.microsecond)

class Interval(TypeEngine):
    """Where the database has no such type, the instant that long after 1970."""
    _name, _in, python_type, _family = 'DATETIME', {'postgresql': 'INTERVAL'}, datetime.timedelta, 'interval'
    def _to_db(self, value, dialect):
        return value if value is None or dialect.name == 'postgresql' else DateTime()._to_db(datetime.datetime(1970, 1, 1) + value, dialect)
    def _from_db(self, value, dialect):
        return value if value is None or dialect.name == 'postgresql' else DateTime()._from_db(value, dialect) - datetime.datetime(1970, 1, 1)

class LargeBinary(TypeEngine):
    _name, _in, python_type, _shows = 'BLOB', {'postgresql': 'BYTEA'}, bytes, (('length', None),)
    def __init__(self, length=None):
        self.length = length
    def _to_db(self, value, dialect):
        return None if value is None else bytes(memoryview(value))
    def _from_db(self, value, dialect):
        return None if value is None else bytes(value)

class PickleType(LargeBinary):
    def _to_db(self, value, dialect):
        import pickle
        return None if value is None else pickle.dumps(value)
    def _from_db(self, value, dialect):
        import pickle
        return None if value is None else pickle.loads(value)

class Enum(String):
    def __init__(self, *enums, name=None, native_enum=True, values_callable=None, length=None, validate_strings=False, create_type=True, **options):
        no_options('Enum', [each for each in options if options[each]])
        self.enum_class = enums[0] if len(enums) == 1 and hasattr(enums[0], '__members__') else None
        members = list(self.enum_class or enums)
        self.enums = members if self.enum_class is None else list(values_callable(self.enum_class)) if values_callable else [each.name for each in members]
        self._members = dict(zip(self.enums, members))
        self.name = name or self.enum_class and self.enum_class.__name__.lower()
        self.native_enum, self.validate_strings, self.create_type = native_enum, validate_strings, create_type
        self.python_type = self.enum_class or str
        super().__init__(length or max([len(each) for each in self.enums], default=0))
    def _quoted(self):
        return ["'%s'" % each.replace("'", "''") for each in self.enums]
    def _ddl(self, dialect):
        if self.native_enum and dialect.name == 'mysql':
            return 'ENUM(%s)' % ','.join(self._quoted())
        if self.native_enum and dialect.name == 'postgresql':
            if not self.name:
                raise exc.CompileError('PostgreSQL Enum type requires a name.')
            return dialect.quote(self.name)
        return super()._ddl(dialect)
    def _unknown(self, value):
        names = [each if len(each) <= 11 else each[:11] + '..' for each in self.enums]
        names = names if len(names) <= 4 else names[:3] + ['...', names[-1]]
        return LookupError("'%s' is not among the defined enum values. Enum name: %s. Possible values: %s" % (value, self.name, ', '.join(names)))
    def _to_db(self, value, dialect):
        for name, member in self._members.items():
            if member == value:
                return name
        if value is None or isinstance(value, str) and (value in self._members or not self.validate_strings):
            return value
        raise self._unknown(value)
    def _from_db(self, value, dialect):
        if value is not None and value not in self._members:
            raise self._unknown(value)
        return self._members.get(value)
    def __repr__(self):
        return '%s(%s)' % (type(self).__name__, ', '.join([repr(each) for each in self.enums] + ['name=%r' % self.name] * bool(self.name)))

class JSON(TypeEngine):
    _name, python_type, _family = 'JSON', dict, 'json'
    NULL = object()
    def __init__(self, none_as_null=False):
        self.none_as_null = none_as_null
    def _to_db(self, value, dialect):
        return None if value is None and self.none_as_null else (dialect.json_serializer or json.dumps)(None if value is JSON.NULL else value)
    def _from_db(self, value, dialect):
        return json.loads(value) if isinstance(value, (str, bytes)) and dialect.name != 'postgresql' else value
    def _cast_in_postgresql(self):
        return True

class ARRAY(TypeEngine):
    _only, python_type, _family = 'postgresql', list, 'array'
    def __init__(self, item_type, dimensions=None):
        self.item_type, self.dimensions = _instance(item_type), dimensions
    def _ddl(self, dialect):
        return self.item_type.compile(dialect) + '[]' * (self.dimensions or 1) if dialect.name == 'postgresql' else 'ARRAY'
    def _to_db(self, value, dialect):
        return value and [(self if isinstance(each, list) else self.item_type)._to_db(each, dialect) for each in value]
    def _from_db(self, value, dialect):
        return value and [(self if isinstance(each, list) else self.item_type)._from_db(each, dialect) for each in value]
    def _cast_in_postgresql(self):
        return True
    def __repr__(self):
        return 'ARRAY(%r)' % self.item_type

class Uuid(TypeEngine):
    _name, _in, _family = 'CHAR(32)', {'postgresql': 'UUID'}, 'uuid'
    def __init__(self, as_uuid=True):
        self.as_uuid = as_uuid
    def _to_db(self, value, dialect):
        if value is None or dialect.name == 'postgresql':
            return value
        return value.hex if self.as_uuid else value.replace('-', '')
    def _from_db(self, value, dialect):
        import uuid
        return None if value is None else uuid.UUID(str(value)) if self.as_uuid else str(uuid.UUID(str(value)))
    def _cast_in_postgresql(self):
        return True

class TypeDecorator(TypeEngine):
    def __init__(self, *args, **named):
        self.impl = self.impl_instance = self.impl(*args, **named) if isinstance(self.impl, type) else self.impl
        self._family = self.impl._family
    def load_dialect_impl(self, dialect):
        return self.impl
    def process_bind_param(self, value, dialect):
        return value
    def process_result_value(self, value, dialect):
        return value
    def _ddl(self, dialect):
        return self.load_dialect_impl(dialect).compile(dialect)
    def _to_db(self, value, dialect):
        return self.load_dialect_impl(dialect)._to_db(self.process_bind_param(value, dialect), dialect)
    def _from_db(self, value, dialect):
        return self.process_result_value(self.load_dialect_impl(dialect)._from_db(value, dialect), dialect)
    def __getattr__(self, name):
        return getattr(self.impl, name)

def _exactly(name, base, **more):
    """The type that has this name in every database."""
    return type(name, (base,), {'_name': name, '_in': {}, '__module__': __name__, **more})

INT = INTEGER = _exactly('INTEGER', Integer)
SMALLINT, BIGINT, BOOLEAN = _exactly('SMALLINT', SmallInteger), _exactly('BIGINT', BigInteger), _exactly('BOOLEAN', Boolean, _in=Boolean._in)
VARCHAR, NVARCHAR, CHAR, TEXT = _exactly('VARCHAR', String), _exactly('NVARCHAR', String), _exactly('CHAR', String), _exactly('TEXT', Text)
NUMERIC, DECIMAL, FLOAT, REAL = _exactly('NUMERIC', Numeric), _exactly('DECIMAL', Numeric), _exactly('FLOAT', Float), _exactly('REAL', Float)
DOUBLE, DOUBLE_PRECISION = _exactly('DOUBLE', Double), _exactly('DOUBLE_PRECISION', Double, _name='DOUBLE PRECISION')
DATE, TIME, DATETIME, TIMESTAMP = _exactly('DATE', Date), _exactly('TIME', Time), _exactly('DATETIME', DateTime), _exactly('TIMESTAMP', DateTime)
BLOB, UUID = _exactly('BLOB', LargeBinary), _exactly('UUID', Uuid)

_OF_PYTHON = {bool: Boolean, int: Integer, float: Float, str: String, bytes: LargeBinary, decimal.Decimal: Numeric,
    datetime.datetime: DateTime, datetime.date: Date, datetime.time: Time, datetime.timedelta: Interval}

def _of_python(kind):
    """The type for values of a class, or None."""
    if isinstance(kind, type) and issubclass(kind, enum.Enum):
        return Enum(kind)
    if getattr(kind, '__module__', None) == 'uuid':
        return Uuid()
    return _OF_PYTHON[kind]() if kind in _OF_PYTHON else None

def _of_value(value, beside=NULLTYPE):
    """The type of a value that stands beside an expression: that one's, unless the value is of another family."""
    own = _OF_PYTHON.get(type(value))
    if own is None:
        return beside
    if beside is NULLTYPE or own._family != beside._family and not isinstance(beside, (TypeDecorator, JSON, LargeBinary)):
        return own()
    return own() if isinstance(beside, _Temporal) and (own is Date) != isinstance(beside, Date) else beside
