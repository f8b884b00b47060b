# The fields of a schema: how one value is dumped, and how it is loaded and checked.
import copy
import datetime
import decimal
import math
import uuid
from collections.abc import Mapping as _Mapping
from . import validate as _validate
from ._release import IS_3
from .constants import missing
from .exceptions import RegistryError, ValidationError

schemas_by_name = {}

def _value_of(obj, path):
    for key in path.split('.'):
        obj = obj.get(key, missing) if isinstance(obj, _Mapping) else getattr(obj, key, missing)
    return obj

def is_collection(value):
    return hasattr(value, '__iter__') and not isinstance(value, (str, bytes, _Mapping))

def _called(default):
    return default() if callable(default) else default

class Field:
    default_error_messages = {'required': 'Missing data for required field.', 'null': 'Field may not be null.', 'validator_failed': 'Invalid value.'}
    parent = name = None
    def __class_getitem__(cls, kind):
        return cls
    def __init__(self, *, load_default=missing, dump_default=missing, data_key=None, attribute=None, validate=None, required=False, allow_none=None, load_only=False, dump_only=False, error_messages=None, metadata=None, **older):
        if older and not IS_3:
            raise TypeError('Field.__init__() got an unexpected keyword argument %r' % next(iter(older)))
        load_default, dump_default, metadata = older.pop('missing', load_default), older.pop('default', dump_default), {**(metadata or {}), **older}
        if required and load_default is not missing:
            raise ValueError("'load_default' must not be set for required fields.")
        self.load_default, self.dump_default, self.data_key, self.attribute, self.required = load_default, dump_default, data_key, attribute, required
        self.allow_none, self.load_only, self.dump_only, self.metadata = load_default is None if allow_none is None else allow_none, load_only, dump_only, metadata
        self.validators, self.error_messages = [validate] if callable(validate) else list(validate or ()), {}
        for kind in reversed(type(self).__mro__):
            self.error_messages.update(vars(kind).get('default_error_messages', {}))
        self.error_messages.update(error_messages or {})
    def _bound(self, name, schema):
        made = copy.copy(self)
        made.name, made.parent = name, schema
        return made
    def make_error(self, key, **words):
        message = self.error_messages[key]
        return ValidationError(message.format(**words) if isinstance(message, str) else message)
    def serialize(self, attr, obj, accessor=None, **options):
        value = _value_of(obj, self.attribute or attr)
        value = _called(self.dump_default) if value is missing else value
        return value if value is missing else self._serialize(value, attr, obj, **options)
    def deserialize(self, value, attr=None, data=None, **options):
        if value is missing and self.required or value is None and not self.allow_none:
            raise self.make_error('null' if value is None else 'required')
        if value is missing or value is None:
            return None if value is None else _called(self.load_default)
        return _validate.And(*self.validators, error=self.error_messages['validator_failed'])(self._deserialize(value, attr, data, **options))
    def _serialize(self, value, attr, obj, **options):
        return None if value is None else self._dump(value)
    def _deserialize(self, value, attr, data, **options):
        return self._load(value)
    def _dump(self, value):
        return value
    _load = _dump
    def _converted(self, convert, value):
        try:
            return convert(value)
        except (TypeError, ValueError, AttributeError, ArithmeticError):
            raise self.make_error('invalid', input=value) from None

class Raw(Field):
    pass

class Inferred(Field):
    """Of version 3: a name in `Meta.fields` that has no field."""
    def _dump(self, value):
        return value.isoformat() if hasattr(value, 'isoformat') else str(value) if isinstance(value, uuid.UUID) else value

class String(Field):
    default_error_messages = {'invalid': 'Not a valid string.'}
    def _dump(self, value):
        return value.decode() if isinstance(value, bytes) else str(value)
    def _load(self, value):
        if not isinstance(value, (str, bytes)):
            raise self.make_error('invalid')
        return self._dump(value)

class Email(String):
    default_error_messages = {'invalid': 'Not a valid email address.'}
    def __init__(self, **options):
        super().__init__(**options)
        self.validators.insert(0, _validate.Email(error=self.error_messages['invalid']))

class Url(String):
    default_error_messages = {'invalid': 'Not a valid URL.'}
    def __init__(self, *, relative=False, absolute=True, schemes=None, require_tld=True, **options):
        super().__init__(**options)
        self.validators.insert(0, _validate.URL(relative=relative, absolute=absolute, schemes=schemes, require_tld=require_tld, error=self.error_messages['invalid']))

class UUID(String):
    default_error_messages = {'invalid': 'Not a valid UUID.'}
    def _load(self, value):
        return self._converted(uuid.UUID, str(value))

class Number(Field):
    default_error_messages = {'invalid': 'Not a valid number.', 'special': 'Special numeric values (nan or infinity) are not permitted.'}
    num_type = float
    def __init__(self, *, as_string=False, allow_nan=False, **options):
        super().__init__(**options)
        self.as_string, self.allow_nan = as_string, allow_nan
    def _dump(self, value):
        return str(self.num_type(value)) if self.as_string else self.num_type(value)
    def _load(self, value):
        number = self._converted(self.num_type, None if isinstance(value, bool) else value)
        if not isinstance(number, int) and not self.allow_nan and not math.isfinite(float(number)):
            raise self.make_error('special')
        return number

class Float(Number):
    pass

class Integer(Number):
    default_error_messages, num_type = {'invalid': 'Not a valid integer.'}, int
    def __init__(self, *, strict=False, **options):
        super().__init__(**options)
        self.strict = strict
    def _load(self, value):
        return super()._load(None if self.strict and not isinstance(value, int) else value)

class Decimal(Number):
    def __init__(self, places=None, rounding=None, **options):
        super().__init__(**options)
        self.places, self.rounding = places, rounding
    def num_type(self, value):
        number = decimal.Decimal(str(value))
        return number if self.places is None or not number.is_finite() else number.quantize(decimal.Decimal('1e-%d' % self.places), rounding=self.rounding)

def _spellings(words):
    return {spelled for word in words.split() for spelled in (word, word.title(), word.upper())}

class Boolean(Field):
    default_error_messages = {'invalid': 'Not a valid boolean.'}
    truthy, falsy = _spellings('t true on y yes 1') | {1}, _spellings('f false off n no 0') | {0}
    def __init__(self, *, truthy=None, falsy=None, **options):
        super().__init__(**options)
        self.truthy, self.falsy = truthy or self.truthy, falsy or self.falsy
    def _load(self, value):
        if value not in [*self.truthy, *self.falsy]:
            raise self.make_error('invalid', input=value)
        return value in self.truthy

class DateTime(Field):
    default_error_messages = {'invalid': 'Not a valid datetime.'}
    _type, _option, _part = datetime.datetime, 'datetimeformat', staticmethod(lambda moment: moment)
    def __init__(self, format=None, **options):
        super().__init__(**options)
        self.format = format
    def _form(self):
        form = self.format or getattr(self.parent and self.parent.Meta, self._option, None) or 'iso'
        return {'iso8601': 'iso', 'rfc': '%a, %d %b %Y %H:%M:%S %z', 'rfc822': '%a, %d %b %Y %H:%M:%S %z'}.get(form, form)
    def _dump(self, value):
        form = self._form()
        if form.startswith('timestamp'):
            return value.replace(tzinfo=value.tzinfo or datetime.timezone.utc).timestamp() * (1000 if form.endswith('ms') else 1)
        return self._type.isoformat(value) if form == 'iso' else value.strftime(form)
    def _read(self, value):
        form = self._form()
        if form.startswith('timestamp'):
            return datetime.datetime(1970, 1, 1) + datetime.timedelta(seconds=float(value) / (1000 if form.endswith('ms') else 1))
        return self._type.fromisoformat(value.replace('Z', '+00:00')) if form == 'iso' else self._part(datetime.datetime.strptime(value, form))
    def _load(self, value):
        return value if isinstance(value, self._type) else self._converted(self._read, value)

class Date(DateTime):
    default_error_messages = {'invalid': 'Not a valid date.'}
    _type, _option, _part = datetime.date, 'dateformat', staticmethod(datetime.datetime.date)

class Time(DateTime):
    default_error_messages = {'invalid': 'Not a valid time.'}
    _type, _option, _part = datetime.time, 'timeformat', staticmethod(datetime.datetime.time)

class TimeDelta(Field):
    default_error_messages = {'invalid': 'Not a valid period of time.'}
    def __init__(self, precision='seconds', **options):
        super().__init__(**options)
        self._unit = datetime.timedelta(**{precision: 1})
    def _dump(self, value):
        return value / self._unit
    def _load(self, value):
        return value if isinstance(value, datetime.timedelta) else self._converted(float, value) * self._unit

class Enum(Field):
    default_error_messages = {'unknown': 'Must be one of: {choices}.'}
    def __init__(self, enum, *, by_value=False, **options):
        super().__init__(**options)
        self.enum, self.by_value = enum, by_value
    def _dump(self, value):
        return value.value if self.by_value else value.name
    def _load(self, value):
        for member in self.enum:
            if value is member or value == self._dump(member):
                return member
        raise self.make_error('unknown', choices=', '.join(str(self._dump(member)) for member in self.enum))

def _each_loaded(triples, **options):
    """Values by their keys, of (key, field, value)."""
    loaded, errors = {}, {}
    for key, field, value in triples:
        try:
            loaded[key] = field.deserialize(value, **options)
        except ValidationError as error:
            errors[key] = error.messages
            if error.valid_data is not None:
                loaded[key] = error.valid_data
    if errors:
        raise ValidationError(errors, valid_data=list(loaded.values()))
    return loaded

class List(Field):
    default_error_messages = {'invalid': 'Not a valid list.'}
    def __init__(self, cls_or_instance, **options):
        super().__init__(**options)
        self.inner = _called(cls_or_instance)
    def _bound(self, name, schema):
        made = super()._bound(name, schema)
        made.inner = self.inner._bound(name, schema)
        return made
    def _serialize(self, value, attr, obj, **options):
        return None if value is None else [self.inner._serialize(each, attr, obj) for each in value]
    def _deserialize(self, value, attr, data, **options):
        if not is_collection(value):
            raise self.make_error('invalid')
        return list(_each_loaded(((at, self.inner, each) for at, each in enumerate(value)), **options).values())

class Tuple(Field):
    default_error_messages = {'invalid': 'Not a valid tuple.'}
    def __init__(self, tuple_fields, **options):
        super().__init__(**options)
        self.tuple_fields = [_called(each) for each in tuple_fields]
    def _dump(self, value):
        return tuple(field._serialize(each, None, None) for field, each in zip(self.tuple_fields, value))
    def _load(self, value):
        if not is_collection(value):
            raise self.make_error('invalid')
        _validate.Length(equal=len(self.tuple_fields))(value)
        return tuple(_each_loaded(zip(range(len(value)), self.tuple_fields, value)).values())

class Dict(Field):
    default_error_messages = {'invalid': 'Not a valid mapping type.'}
    def __init__(self, keys=None, values=None, **options):
        super().__init__(**options)
        self.key_field, self.value_field = (_called(each) or Raw(allow_none=True) for each in (keys, values))
    def _dump(self, value):
        return {self.key_field._serialize(key, None, None): self.value_field._serialize(each, None, None) for key, each in value.items()}
    def _load(self, value):
        if not isinstance(value, _Mapping):
            raise self.make_error('invalid')
        loaded, errors = [], {}
        for key, each in value.items():
            try:
                loaded.append(_each_loaded([('key', self.key_field, key), ('value', self.value_field, each)]).values())
            except ValidationError as error:
                errors[key] = error.messages
        if errors:
            raise ValidationError(errors, valid_data=dict(map(tuple, loaded)))
        return dict(map(tuple, loaded))

class Nested(Field):
    default_error_messages = {'type': 'Invalid type.'}
    def __init__(self, nested, *, only=None, exclude=(), many=False, unknown=None, **options):
        super().__init__(**options)
        self.nested, self.only, self.exclude, self.many, self.unknown, self._schema = nested, only, exclude, many, unknown, None
    @property
    def schema(self):
        if self._schema is None:
            if IS_3 and self.nested == 'self':
                self.nested = type(self.parent)
            if isinstance(self.nested, str) and self.nested.rpartition('.')[2] not in schemas_by_name:
                raise RegistryError('Class with name %r was not found. You may need to import the class.' % self.nested)
            given = _called(_called(schemas_by_name[self.nested.rpartition('.')[2]] if isinstance(self.nested, str) else self.nested))
            given = schemas_by_name['Schema'].from_dict(given)() if isinstance(given, dict) else given
            self._schema = given._narrowed(self.only, self.exclude)
            if IS_3 and self.parent:
                self._schema.context = self.parent.context
        return self._schema
    def _dump(self, value):
        return self.schema.dump(value, many=self.many or self.schema.many)
    def _deserialize(self, value, attr, data, partial=None, **options):
        many = self.many or self.schema.many
        if many and not is_collection(value):
            raise self.make_error('type')
        return self.schema.load(value, many=many, partial=partial, unknown=self.unknown)

class Pluck(Nested):
    def __init__(self, nested, field_name, **options):
        super().__init__(nested, only=(field_name,), **options)
        self.field_name = field_name
    def _dump(self, value):
        dumped = super()._dump(value)
        return [each[self.field_name] for each in dumped] if self.many else dumped[self.field_name]
    def _deserialize(self, value, attr, data, **options):
        return super()._deserialize([{self.field_name: each} for each in value] if self.many else {self.field_name: value}, attr, data, **options)

class Function(Field):
    def __init__(self, serialize=None, deserialize=None, **options):
        super().__init__(**{**options, 'dump_only': not deserialize, 'load_only': not serialize})
        self._out, self._in = serialize, deserialize
    def _function(self, given):
        return given
    def serialize(self, attr, obj, accessor=None, **options):
        return self._function(self._out)(obj)
    def _load(self, value):
        return self._function(self._in)(value)

class Method(Function):
    def _function(self, given):
        return getattr(self.parent, given)

class Constant(Field):
    def __init__(self, constant, **options):
        super().__init__(**options)
        self.load_default = self.dump_default = constant
    def _dump(self, value):
        return self.dump_default
    _load = _dump

Str, Int, Bool, URL, Mapping = String, Integer, Boolean, Url, Dict
