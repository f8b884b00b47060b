# Which attributes of an object go into an answer, and as what.
import datetime
import decimal
import functools
from collections import OrderedDict
import flask

class MarshallingException(Exception):
    pass

def get_value(key, obj, default=None):
    if callable(key):
        return key(obj)
    for part in key.split('.'):
        obj = obj.get(part, default) if isinstance(obj, dict) else getattr(obj, part, default)
    return obj

def _made(field):
    return field() if isinstance(field, type) else field

def marshal(data, fields, envelope=None):
    if isinstance(data, (list, tuple)):
        result = [marshal(each, fields) for each in data]
    else:
        result = OrderedDict((key, marshal(data, field) if isinstance(field, dict) else _made(field).output(key, data)) for key, field in fields.items())
    return OrderedDict({envelope: result}) if envelope else result

def _reshaping(reshape):
    def decorate(function):
        @functools.wraps(function)
        def wrapper(*args, **named):
            result = function(*args, **named)
            return (reshape(result[0]), *result[1:]) if isinstance(result, tuple) else reshape(result)
        return wrapper
    return decorate
def marshal_with(fields, envelope=None):
    return _reshaping(lambda data: marshal(data, fields, envelope))
def marshal_with_field(field):
    return _reshaping(_made(field).format)

class Raw:
    def __init__(self, default=None, attribute=None):
        self.default, self.attribute = default, attribute
    def format(self, value):
        return value
    def output(self, key, obj):
        value = get_value(self.attribute or key, obj)
        try:
            return self.default if value is None else self.format(value)
        except ValueError as error:
            raise MarshallingException(error) from error

class String(Raw):
    format = staticmethod(str)
class Boolean(Raw):
    format = staticmethod(bool)
class Float(Raw):
    format = staticmethod(float)
class Integer(Raw):
    format = staticmethod(int)
    def __init__(self, default=0, **options):
        super().__init__(default, **options)

class Fixed(Raw):
    def __init__(self, decimals=5, **options):
        super().__init__(**options)
        self.precision = decimal.Decimal('1e-%d' % decimals)
    def format(self, value):
        return str(decimal.Decimal(value).quantize(self.precision))
Price = Fixed

class DateTime(Raw):
    def __init__(self, dt_format='rfc822', **options):
        super().__init__(**options)
        self.dt_format = dt_format
    def format(self, value):
        if self.dt_format == 'iso8601':
            return value.isoformat()
        return (value.astimezone(datetime.timezone.utc) if value.tzinfo else value).strftime('%a, %d %b %Y %H:%M:%S -0000')

class Nested(Raw):
    def __init__(self, nested, allow_null=False, **options):
        super().__init__(**options)
        self.nested, self.allow_null = nested, allow_null
    def format(self, value):
        return marshal(value, self.nested)
    def output(self, key, obj):
        result = super().output(key, obj)
        return self.format(None) if result is None and not self.allow_null else result

class List(Raw):
    def __init__(self, cls_or_instance, **options):
        super().__init__(**options)
        self.container = _made(cls_or_instance)
    def format(self, value):
        return [self.container.output('item', each if self.container.attribute else {'item': each}) for each in ([value] if isinstance(value, dict) else value)]

def _as_dict(obj):
    return obj if isinstance(obj, dict) else vars(obj)

class FormattedString(Raw):
    def __init__(self, src_str):
        super().__init__()
        self.src_str = src_str
    def output(self, key, obj):
        return self.src_str.format(**_as_dict(obj))

class Url(Raw):
    def __init__(self, endpoint=None, absolute=False, **options):
        super().__init__(**options)
        self.endpoint, self.absolute = endpoint, absolute
    def output(self, key, obj):
        return flask.url_for(self.endpoint or flask.request.endpoint, _external=self.absolute, **_as_dict(obj)).partition('?')[0]
