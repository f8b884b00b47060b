# What the words of a command line are turned into, and the messages where they cannot be.
#@ -
import enum
import os
from .exceptions import BadParameter
from .utils import open_file

class ParamType:
    is_composite, arity, envvar_list_splitter = False, 1, None
    def __class_getitem__(cls, kind):
        return cls
    def __call__(self, value, param=None, ctx=None):
        return None if value is None else self.convert(value, param, ctx)
    def convert(self, value, param, ctx):
        return value
    def fail(self, message, param=None, ctx=None):
        raise BadParameter(message, ctx, param)
    def get_metavar(self, param, ctx):
        return None
    def get_missing_message(self, param, ctx):
        return None
    def split_envvar_value(self, rv):
        return (rv or '').split(self.envvar_list_splitter)

class _Plain(ParamType):
    """A function that raises ValueError for what it cannot read."""
    def __init__(self, name, function, complaint=None, title=None):
        self.name, self._function, self._complaint, self._title = name, function, complaint, title
    def __repr__(self):
        return self._title or object.__repr__(self)
    def convert(self, value, param, ctx):
        try:
            return self._function(value)
        except ValueError as error:
            message = self._complaint % (value,) if self._complaint else str(error) or str(value)
        self.fail(message, param, ctx)

def _boolean(value):
    word = str(value).strip().lower()
    if word not in ('1', 'yes', 'true', 'on', 't', 'y', '0', 'no', 'false', 'off', 'f', 'n', ''):
        raise ValueError
    return word in ('1', 'yes', 'true', 'on', 't', 'y')

def _uuid(value):
    import uuid
    return uuid.UUID(str(value).strip())

STRING = _Plain('text', lambda value: value.decode() if isinstance(value, bytes) else str(value), title='STRING')
UNPROCESSED = _Plain('text', lambda value: value, title='UNPROCESSED')
INT = _Plain('integer', int, '%r is not a valid integer.', 'INT')
FLOAT = _Plain('float', float, '%r is not a valid float.', 'FLOAT')
BOOL = _Plain('boolean', _boolean, '%r is not a valid boolean. Recognized values: , 0, 1, f, false, n, no, off, on, t, true, y, yes', 'BOOL')
UUID = _Plain('uuid', _uuid, '%r is not a valid UUID.', 'UUID')

class _Range(_Plain):
    def __init__(self, min=None, max=None, min_open=False, max_open=False, clamp=False):
        super().__init__(self.name, self._kind, '%%r is not a valid %s.' % self.name)
        self.min, self.max, self.min_open, self.max_open, self.clamp = min, max, min_open, max_open, clamp
    def describe(self):
        low, high = ['<' if is_open else '<=' for is_open in (self.min_open, self.max_open)]
        if self.max is None:
            return '' if self.min is None else 'x%s%s' % (low.replace('<', '>'), self.min)
        return '%sx%s%s' % ('' if self.min is None else '%s%s' % (self.min, low), high, self.max)
    def convert(self, value, param, ctx):
        number = super().convert(value, param, ctx)
        is_low = self.min is not None and (number < self.min or self.min_open and number == self.min)
        is_high = self.max is not None and (number > self.max or self.max_open and number == self.max)
        if (is_low or is_high) and not self.clamp:
            self.fail('%s is not in the range %s.' % (number, self.describe()), param, ctx)
        return self.min + self.min_open if is_low else self.max - self.max_open if is_high else number
class IntRange(_Range):
    name, _kind = 'integer range', int
class FloatRange(_Range):
    name, _kind = 'float range', float

class Choice(ParamType):
    name = 'choice'
    def __init__(self, choices, case_sensitive=True):
        self.choices, self.case_sensitive = tuple(choices), case_sensitive
    def __repr__(self):
        return 'Choice(%r)' % list(self.choices)
    def normalize_choice(self, choice, ctx):
        word = choice.name if isinstance(choice, enum.Enum) else str(choice)
        word = ctx.token_normalize_func(word) if ctx and ctx.token_normalize_func else word
        return word if self.case_sensitive else word.casefold()
    def _words(self, ctx):
        return [self.normalize_choice(each, ctx) for each in self.choices]
    def get_metavar(self, param, ctx):
        if not getattr(param, 'show_choices', True):
            return '[%s]' % '|'.join(dict.fromkeys([convert_type(type(each)).name.upper() for each in self.choices]))
        return ('{%s}' if param.required and param.param_type_name == 'argument' else '[%s]') % '|'.join(self._words(ctx))
    def get_missing_message(self, param, ctx):
        return 'Choose from:\n\t' + ',\n\t'.join(self._words(ctx))
    def convert(self, value, param, ctx):
        words, word = self._words(ctx), self.normalize_choice(value, ctx)
        if word not in words:
            self.fail('%r is not %s%s.' % (value, 'one of ' * (len(words) > 1), ', '.join(map(repr, words))), param, ctx)
        return self.choices[words.index(word)]

class DateTime(ParamType):
    name = 'datetime'
    def __init__(self, formats=None):
        self.formats = formats or ['%Y-%m-%d', '%Y-%m-%dT%H:%M:%S', '%Y-%m-%d %H:%M:%S']
    def get_metavar(self, param, ctx):
        return '[%s]' % '|'.join(self.formats)
    def convert(self, value, param, ctx):
        from datetime import datetime
        for each in self.formats:
            try:
                return value if isinstance(value, datetime) else datetime.strptime(value, each)
            except ValueError:
                continue
        self.fail('%r does not match the format%s %s.' % (value, 's' * (len(self.formats) > 1), ', '.join(map(repr, self.formats))), param, ctx)

class File(ParamType):
    name, envvar_list_splitter = 'filename', ':'
    def __init__(self, mode='r', encoding=None, errors='strict', lazy=None, atomic=False):
        self.mode, self.encoding, self.errors, self.lazy, self.atomic = mode, encoding, errors, lazy, atomic
    def convert(self, value, param, ctx):
        if hasattr(value, 'read') or hasattr(value, 'write'):
            return value
        try:
            file = open_file(value, self.mode, self.encoding, self.errors, 'r' not in self.mode and ('w' in self.mode if self.lazy is None else self.lazy), self.atomic)
        except OSError as error:
            self.fail("'%s': %s" % (value, error.strerror), param, ctx)
        if ctx:
            ctx.call_on_close(file.close)
        return file

class Path(ParamType):
    envvar_list_splitter = ':'
    def __init__(self, exists=False, file_okay=True, dir_okay=True, writable=False, readable=True, resolve_path=False, allow_dash=False, path_type=None, executable=False):
        self.exists, self.file_okay, self.dir_okay, self.writable, self.readable, self.executable = exists, file_okay, dir_okay, writable, readable, executable
        self.resolve_path, self.allow_dash, self.type = resolve_path, allow_dash, path_type
        self.name = 'path' if file_okay == dir_okay else 'file' if file_okay else 'directory'
    def _fault(self, path):
        if not os.path.exists(path):
            return self.exists and 'does not exist'
        if not (self.dir_okay if os.path.isdir(path) else self.file_okay):
            return 'is a directory' if os.path.isdir(path) else 'is a file'
        for name, mode in (('readable', os.R_OK), ('writable', os.W_OK), ('executable', os.X_OK)):
            if getattr(self, name) and not os.access(path, mode):
                return 'is not ' + name
    def convert(self, value, param, ctx):
        path = value
        if not (value == '-' and self.allow_dash and self.file_okay):
            path = os.path.realpath(value) if self.resolve_path else value
            if self._fault(path):
                self.fail('%s %r %s.' % (self.name.title(), os.fsdecode(value), self._fault(path)), param, ctx)
        return path if self.type is None else os.fsencode(path) if self.type is bytes else self.type(path)

class Tuple(ParamType):
    is_composite = True
    def __init__(self, types):
        self.types = [convert_type(each) for each in types]
        self.arity, self.name = len(self.types), '<%s>' % ' '.join([each.name for each in self.types])
    def convert(self, value, param, ctx):
        if len(value) != self.arity:
            self.fail('%d values are required, but %d %s given.' % (self.arity, len(value), 'was' if len(value) == 1 else 'were'), param, ctx)
        return tuple([kind(each, param, ctx) for kind, each in zip(self.types, value)])

def convert_type(ty, default=None):
    """Where no type is said, the default tells it."""
    known = {str: STRING, int: INT, float: FLOAT, bool: BOOL}
    if ty is None:
        sample = default[0] if isinstance(default, (list, tuple)) and default else default
        return Tuple([type(each) for each in sample]) if isinstance(sample, (list, tuple)) and sample else known.get(type(sample), STRING)
    if isinstance(ty, ParamType):
        return ty
    return Tuple(ty) if isinstance(ty, tuple) else known.get(ty) or _Plain(ty.__name__, ty)
