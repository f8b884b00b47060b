# What a value has to be like, by its annotation: answers the value, and adds to a list what is wrong.
import datetime
import enum
import typing
import uuid
from decimal import Decimal, InvalidOperation
class Wrong(Exception):
    pass
def _wrong(errors, kind, loc, msg, value, **ctx):
    errors.append(dict({'type': kind, 'loc': loc, 'msg': msg, 'input': value}, **({'ctx': ctx} if ctx else {})))
    raise Wrong
def _int(value, loc, errors):
    if isinstance(value, bool):
        return int(value)
    if isinstance(value, int):
        return value
    if isinstance(value, float):
        if value != int(value):
            _wrong(errors, 'int_from_float', loc, 'Input should be a valid integer, got a number with a fractional part', value)
        return int(value)
    if isinstance(value, str):
        try:
            return int(value.strip())
        except ValueError:
            _wrong(errors, 'int_parsing', loc, 'Input should be a valid integer, unable to parse string as an integer', value)
    _wrong(errors, 'int_type', loc, 'Input should be a valid integer', value)
def _float(value, loc, errors):
    if isinstance(value, (int, float)):
        return float(value)
    if isinstance(value, str):
        try:
            return float(value)
        except ValueError:
            _wrong(errors, 'float_parsing', loc, 'Input should be a valid number, unable to parse string as a number', value)
    _wrong(errors, 'float_type', loc, 'Input should be a valid number', value)
def _bool(value, loc, errors):
    if isinstance(value, bool):
        return value
    word = str(value).lower()
    if word in ('1', 'true', 't', 'yes', 'y', 'on'):
        return True
    if word in ('0', 'false', 'f', 'no', 'n', 'off'):
        return False
    _wrong(errors, 'bool_parsing', loc, 'Input should be a valid boolean, unable to interpret input', value)
def _str(value, loc, errors):
    if isinstance(value, (bytes, bytearray)):
        return value.decode()
    if isinstance(value, str) and isinstance(value, enum.Enum):
        return value.value
    if not isinstance(value, str):
        _wrong(errors, 'string_type', loc, 'Input should be a valid string', value)
    return value
def _moment(kind, name):
    def check(value, loc, errors):
        if isinstance(value, kind) and (kind is not datetime.date or not isinstance(value, datetime.datetime)):
            return value
        try:
            if kind is datetime.datetime and isinstance(value, (int, float)):
                return datetime.datetime.fromtimestamp(value, datetime.timezone.utc)
            return kind.fromisoformat(value.replace('Z', '+00:00'))
        except (ValueError, AttributeError):
            _wrong(errors, name + '_parsing', loc, 'Input should be a valid %s' % name, value)
    return check
def _made_by(make, name, text):
    def check(value, loc, errors):
        if isinstance(value, make):
            return value
        try:
            return make(str(value))
        except (ValueError, InvalidOperation):
            _wrong(errors, name, loc, text, value)
    return check
_PLAIN = {
    int: _int, float: _float, bool: _bool, str: _str, datetime.datetime: _moment(datetime.datetime, 'datetime'), datetime.date: _moment(datetime.date, 'date'),
    datetime.time: _moment(datetime.time, 'time'), uuid.UUID: _made_by(uuid.UUID, 'uuid_parsing', 'Input should be a valid UUID'),
    Decimal: _made_by(Decimal, 'decimal_parsing', 'Input should be a valid decimal'),
}
_LISTS = {list: 'list', set: 'set', tuple: 'tuple', frozenset: 'frozenset'}
def _items(kind, args, value, loc, errors):
    if isinstance(value, (str, bytes, dict)) or not hasattr(value, '__iter__'):
        _wrong(errors, _LISTS[kind] + '_type', loc, 'Input should be a valid ' + _LISTS[kind], value)
    found, failed = [], False
    for i, each in enumerate(value):
        own = args[min(i, len(args) - 1)] if args and args[-1] is not Ellipsis else args[0] if args else typing.Any
        try:
            found.append(check(own, each, loc + (i,), errors))
        except Wrong:
            failed = True
    if failed:
        raise Wrong
    return kind(found)
def check(note, value, loc, errors):
    if note is typing.Any or note is object or isinstance(note, typing.TypeVar):
        return value
    if note is None or note is type(None):
        return value if value is None else _wrong(errors, 'none_required', loc, 'Input should be None', value)
    if note in _PLAIN:
        return _PLAIN[note](value, loc, errors)
    origin, args = typing.get_origin(note), typing.get_args(note)
    if hasattr(note, '__metadata__'):
        found = check(args[0], value, loc, errors)
        for each in note.__metadata__:
            if hasattr(each, 'limit'):
                each.limit(found, loc, errors, value)
        return found
    if type(note).__name__ in ('UnionType', '_Union') or origin is typing.Union:
        if value is None and type(None) in args:
            return None
        kinds = [each for each in args if each is not type(None)]
        for each in kinds:
            if type(value) is each:
                return value
        found = []
        for each in kinds:
            own = []
            try:
                return check(each, value, loc if len(kinds) == 1 else loc + (getattr(each, '__name__', str(each)),), own)
            except Wrong:
                found.extend(own)
        errors.extend(found)
        raise Wrong
    if origin is typing.Literal:
        if value in args:
            return value
        shown = [repr(each) for each in args]
        text = ' or '.join([', '.join(shown[:-1]), shown[-1]] if len(shown) > 1 else shown)
        _wrong(errors, 'literal_error', loc, 'Input should be ' + text, value, expected=text)
    kind = origin or note
    if kind in _LISTS:
        return _items(kind, args, value, loc, errors)
    if kind is dict or kind is typing.Dict:
        if not hasattr(value, 'items'):
            _wrong(errors, 'dict_type', loc, 'Input should be a valid dictionary', value)
        keys = args or (typing.Any, typing.Any)
        return {check(keys[0], name, loc + (name, '[key]'), errors): check(keys[1], each, loc + (name,), errors) for name, each in value.items()}
    if isinstance(kind, type) and issubclass(kind, enum.Enum):
        try:
            return value if isinstance(value, kind) else kind(value)
        except ValueError:
            shown = [repr(each.value) for each in kind]
            text = ' or '.join([', '.join(shown[:-1]), shown[-1]] if len(shown) > 1 else shown)
            _wrong(errors, 'enum', loc, 'Input should be ' + text, value, expected=text)
    if hasattr(kind, '_check_value'):
        return kind._check_value(value, loc, errors)
    if isinstance(kind, type) and not isinstance(value, kind):
        _wrong(errors, 'is_instance_of', loc, 'Input should be an instance of ' + kind.__name__, value, **{'class': kind.__name__})
    return value
