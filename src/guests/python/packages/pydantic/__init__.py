# The package pydantic, for the parts of its interface that courses use.
import _unsimulated
import datetime
import enum
import json
import typing
from ._checks import Wrong, _wrong, check
from .fields import Field, FieldInfo, Undefined
VERSION = __version__ = '2.5.2'

class ValidationError(ValueError):
    def __init__(self, title, errors):
        self.title, self._errors = title, errors
        ValueError.__init__(self, title)
    def errors(self, **options):
        return self._errors
    def error_count(self):
        return len(self._errors)
    def json(self, **options):
        return json.dumps(self._errors, default=str)
    def __str__(self):
        lines = ['%d validation error%s for %s' % (len(self._errors), '' if len(self._errors) == 1 else 's', self.title)]
        for each in self._errors:
            lines.append('.'.join([str(part) for part in each['loc']]))
            lines.append('  %s [type=%s, input_value=%r, input_type=%s]' % (each['msg'], each['type'], each['input'], type(each['input']).__name__))
            lines.append('    For further information visit https://errors.pydantic.dev/2.5/v/' + each['type'])
        return '\n'.join(lines)
ValidationError.__module__ = 'pydantic_core._pydantic_core'

def plain(value, mode='python', **options):
    """A value as built-in types; for JSON also dates and their like."""
    if isinstance(value, BaseModel):
        return value.model_dump(mode=mode, **options)
    if isinstance(value, dict):
        return {name: plain(each, mode, **options) for name, each in value.items()}
    if isinstance(value, (list, tuple, set, frozenset)):
        made = [plain(each, mode, **options) for each in value]
        return made if mode == 'json' else type(value)(made)
    if mode != 'json' or value is None or isinstance(value, (str, int, float)) and not isinstance(value, enum.Enum):
        return value
    if isinstance(value, enum.Enum):
        return value.value
    if isinstance(value, (datetime.datetime, datetime.date, datetime.time)):
        return value.isoformat().replace('+00:00', 'Z')
    return str(value)

def ConfigDict(**options):
    return options
def _marked(kind, names, mode):
    def decorator(f):
        own = getattr(f, '__func__', f)
        own._validates = (kind, names, mode)
        return f
    return decorator
def field_validator(*fields, mode='after', check_fields=None):
    return _marked('field', fields, mode)
def validator(*fields, pre=False, always=False, **options):
    return _marked('field', fields, 'before' if pre else 'after')
def model_validator(*, mode):
    return _marked('model', (), mode)
def root_validator(*args, **options):
    return _marked('model', (), 'before')
def computed_field(f):
    made = f if isinstance(f, property) else property(f)
    made.fget._computed = True
    return made

_STRING_OPTIONS = {'str_strip_whitespace': str.strip, 'str_to_lower': str.lower, 'str_to_upper': str.upper}
_OPTIONS = [*_STRING_OPTIONS, 'extra', 'from_attributes', 'orm_mode', 'populate_by_name', 'arbitrary_types_allowed', 'env_file', 'env_file_encoding',
    'env_prefix', 'env_ignore_empty', 'case_sensitive', 'secrets_dir']
class _Meta(type):
    def __new__(meta, name, bases, names, **options):
        cls = type.__new__(meta, name, bases, names)
        fields, validators = {}, []
        for base in reversed(cls.__mro__[1:]):
            fields.update(getattr(base, 'model_fields', {}))
            validators = list(getattr(base, '_validators', [])) or validators
        own = names.get('__annotations__', {})
        notes = typing.get_type_hints(cls, include_extras=True) if own else {}
        for key in own:
            note = notes[key]
            if key.startswith('_') or key == 'model_config' or typing.get_origin(note) is typing.ClassVar:
                continue
            value = names.get(key, Undefined)
            info = value if isinstance(value, FieldInfo) else FieldInfo(value)
            for each in getattr(note, '__metadata__', ()):
                if isinstance(each, FieldInfo) and not isinstance(value, FieldInfo):
                    info = FieldInfo(value if value is not Undefined else each.default, default_factory=each.default_factory, alias=each.alias, validation_alias=each.source, description=each.description)
            info.annotation = note
            fields[key] = info
            if key in names:
                type.__delattr__(cls, key)
        for value in names.values():
            found = getattr(getattr(value, '__func__', value), '_validates', None)
            if found:
                validators.append((found, getattr(value, '__func__', value), isinstance(value, classmethod)))
        cls.model_fields = cls.__fields__ = fields
        cls._validators = validators
        config = {}
        for base in reversed(cls.__mro__):
            config.update(getattr(base, 'model_config', {}), **options)
        if 'Config' in names:
            config.update({key: value for key, value in names['Config'].__dict__.items() if not key.startswith('__')})
        cls.model_config = config
        _unsimulated.option('pydantic', *[key for key in config if config[key] and key not in _OPTIONS])
        return cls

class BaseModel(metaclass=_Meta):
    def __init__(self, /, **data):
        errors = []
        try:
            self._fill(data, (), errors)
        except Wrong:
            raise ValidationError(type(self).__name__, errors) from None
    def _fill(self, data, loc, errors):
        cls, found, failed = type(self), {}, False
        for (kind, _, mode), f, _ in cls._validators:
            if kind == 'model' and mode == 'before':
                data = f(cls, data)
        for name, info in cls.model_fields.items():
            key = info.source if info.source and info.source in data else name
            shown = loc + (info.source or name,)
            if key not in data:
                if info.is_required():
                    failed = True
                    errors.append({'type': 'missing', 'loc': shown, 'msg': 'Field required', 'input': data})
                else:
                    found[name] = info.get_default()
                continue
            try:
                value = self._validated(name, data[key], 'before', shown, errors, found)
                value = check(info.annotation, value, shown, errors)
                for option, change in _STRING_OPTIONS.items():
                    if type(value) is str and cls.model_config.get(option):
                        value = change(value)
                info.limit(value, shown, errors)
                found[name] = self._validated(name, value, 'after', shown, errors, found)
            except Wrong:
                failed = True
        extra = {key: value for key, value in data.items() if key not in cls.model_fields and key not in [info.source for info in cls.model_fields.values()]}
        if cls.model_config.get('extra') == 'forbid':
            for key, value in extra.items():
                failed = True
                errors.append({'type': 'extra_forbidden', 'loc': loc + (key,), 'msg': 'Extra inputs are not permitted', 'input': value})
        if failed:
            raise Wrong
        if cls.model_config.get('extra') == 'allow':
            found.update(extra)
        self.__dict__.update(found)
        self.__dict__['_set'] = {key for key in found if key in data}
        for (kind, _, mode), f, bound in cls._validators:
            if kind == 'model' and mode == 'after':
                try:
                    f(cls, self) if bound else f(self)
                except (ValueError, AssertionError) as error:
                    _wrong(errors, 'value_error', loc, 'Value error, %s' % error, data, error=error)
    def _validated(self, name, value, mode, loc, errors, found):
        for (kind, names, when), f, _ in type(self)._validators:
            if kind == 'field' and when == mode and (name in names or '*' in names):
                try:
                    value = f(type(self), value, found) if f.__code__.co_argcount > 2 else f(type(self), value)
                except ValueError as error:
                    _wrong(errors, 'value_error', loc, 'Value error, %s' % error, value, error=error)
                except AssertionError as error:
                    _wrong(errors, 'assertion_error', loc, 'Assertion failed, %s' % error, value, error=error)
        return value
    @classmethod
    def _check_value(cls, value, loc, errors):
        if isinstance(value, cls):
            return value
        if cls.model_config.get('from_attributes') or cls.model_config.get('orm_mode'):
            if not hasattr(value, 'items'):
                value = {name: getattr(value, name) for name in cls.model_fields if hasattr(value, name)}
        if not hasattr(value, 'items'):
            _wrong(errors, 'model_attributes_type', loc, 'Input should be a valid dictionary or object to extract fields from', value)
        made = cls.__new__(cls)
        made._fill(dict(value), loc, errors)
        return made
    @classmethod
    def model_validate(cls, obj, *, from_attributes=None, **options):
        errors = []
        try:
            return cls._check_value(obj, (), errors)
        except Wrong:
            raise ValidationError(cls.__name__, errors) from None
    parse_obj = from_orm = model_validate
    @classmethod
    def model_validate_json(cls, text, **options):
        return cls.model_validate(json.loads(text))
    parse_raw = model_validate_json
    @classmethod
    def model_construct(cls, **values):
        made = cls.__new__(cls)
        made.__dict__.update(values)
        return made
    @classmethod
    def model_json_schema(cls, **options):
        return {'title': cls.__name__, 'type': 'object', 'properties': {name: {'title': name.replace('_', ' ').title()} for name in cls.model_fields},
            'required': [name for name, info in cls.model_fields.items() if info.is_required()]}
    schema = model_json_schema
    def _items(self):
        return [(name, value) for name, value in self.__dict__.items() if not name.startswith('_')]
    def model_dump(self, *, mode='python', include=None, exclude=None, by_alias=False, exclude_unset=False, exclude_defaults=False, exclude_none=False, **options):
        found = {}
        for name, value in self._items():
            info = self.model_fields.get(name)
            if include and name not in include or exclude and name in exclude or exclude_none and value is None or exclude_unset and name not in self._set:
                continue
            if exclude_defaults and info and value == info.default:
                continue
            found[info.alias if by_alias and info and info.alias else name] = plain(value, mode, exclude_none=exclude_none, by_alias=by_alias)
        for name in dir(type(self)):
            each = getattr(type(self), name, None)
            if isinstance(each, property) and getattr(each.fget, '_computed', False):
                found[name] = plain(getattr(self, name), mode)
        return found
    def dict(self, **options):
        return self.model_dump(**options)
    def model_dump_json(self, *, indent=None, **options):
        return json.dumps(self.model_dump(mode='json', **options), indent=indent, separators=None if indent else (',', ':'), ensure_ascii=False)
    def json(self, **options):
        return self.model_dump_json(**options)
    def model_copy(self, *, update=None, deep=False):
        made = type(self).__new__(type(self))
        made.__dict__.update(self.__dict__, **(update or {}))
        return made
    copy = model_copy
    @property
    def model_fields_set(self):
        return self._set
    def __iter__(self):
        return iter(self._items())
    def __eq__(self, other):
        return type(self) is type(other) and self._items() == other._items()
    def __repr__(self):
        return '%s(%s)' % (type(self).__name__, ', '.join(['%s=%r' % pair for pair in self._items()]))
    def __str__(self):
        return ' '.join(['%s=%r' % pair for pair in self._items()])

class _Text(str):
    _pattern, _kind, _text = '', '', ''
    @classmethod
    def _check_value(cls, value, loc, errors):
        import re
        if not isinstance(value, str) or not re.fullmatch(cls._pattern, value):
            _wrong(errors, cls._kind, loc, cls._text, value)
        return value
class EmailStr(_Text):
    _pattern, _kind, _text = r'[^@\s]+@[^@\s]+\.[^@\s]+', 'value_error', 'value is not a valid email address: An email address must have an @-sign.'
class AnyUrl(_Text):
    _pattern, _kind, _text = r'[a-z][a-z0-9+.-]*://\S+', 'url_parsing', 'Input should be a valid URL, relative URL without a base'
class HttpUrl(AnyUrl):
    _pattern = r'https?://\S+'
AnyHttpUrl = HttpUrl
PositiveInt = typing.Annotated[int, Field(gt=0)]
NonNegativeInt = typing.Annotated[int, Field(ge=0)]
class SecretStr:
    def __init__(self, value):
        self.get_secret_value = lambda: value
    @classmethod
    def _check_value(cls, value, loc, errors):
        return value if isinstance(value, cls) else cls(check(str, value, loc, errors))
    def __str__(self):
        return '**********' if self.get_secret_value() else ''
    def __repr__(self):
        return 'SecretStr(%r)' % str(self)
def constr(**options):
    return typing.Annotated[str, Field(**options)]
def conint(**options):
    return typing.Annotated[int, Field(**options)]
def confloat(**options):
    return typing.Annotated[float, Field(**options)]
def conlist(item_type, **options):
    return typing.Annotated[list[item_type], Field(**options)]
