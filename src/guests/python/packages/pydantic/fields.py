import _unsimulated
from ._checks import _wrong
class Undefined:
    def __repr__(self):
        return 'PydanticUndefined'
Undefined = Undefined()
_LIMITS = (
    ('gt', 'greater_than', 'Input should be greater than %s', lambda value, limit: value > limit),
    ('ge', 'greater_than_equal', 'Input should be greater than or equal to %s', lambda value, limit: value >= limit),
    ('lt', 'less_than', 'Input should be less than %s', lambda value, limit: value < limit),
    ('le', 'less_than_equal', 'Input should be less than or equal to %s', lambda value, limit: value <= limit),
    ('multiple_of', 'multiple_of', 'Input should be a multiple of %s', lambda value, limit: abs(value / limit - round(value / limit)) < 1e-9),
    ('min_length', 'too_short', None, lambda value, limit: len(value) >= limit),
    ('max_length', 'too_long', None, lambda value, limit: len(value) <= limit),
)
_KNOWN = [each[0] for each in _LIMITS] + ['embed', 'example', 'examples']
class FieldInfo:
    def __init__(self, default=Undefined, *, default_factory=None, alias=None, title=None, description=None, pattern=None, regex=None, validation_alias=None, **more):
        self.default = Undefined if default is Ellipsis else default
        self.default_factory, self.alias, self.title, self.description, self.annotation = default_factory, alias, title, description, None
        self.pattern, self.more, self.source = pattern or regex, more, validation_alias or alias
        _unsimulated.option('pydantic', *[name for name in more if name not in _KNOWN])
    def is_required(self):
        return self.default is Undefined and self.default_factory is None
    def get_default(self, call_default_factory=True):
        import copy
        return self.default_factory() if self.default_factory else copy.deepcopy(self.default)
    def limit(self, value, loc, errors, given=Undefined):
        if value is None:
            return
        shown = value if given is Undefined else given
        for name, kind, text, fits in _LIMITS:
            limit = self.more.get(name)
            if limit is None or fits(value, limit):
                continue
            if text is None:
                most, count = ('at most' if name == 'max_length' else 'at least'), '%d %s' % (limit, 'character' if isinstance(value, str) else 'item')
                plural = '' if limit == 1 else 's'
                if isinstance(value, str):
                    _wrong(errors, 'string_' + kind, loc, 'String should have %s %s%s' % (most, count, plural), shown, **{name: limit})
                _wrong(errors, kind, loc, '%s should have %s %s%s after validation, not %d' % (type(value).__name__.capitalize(), most, count, plural, len(value)), shown)
            _wrong(errors, kind, loc, text % limit, shown, **{name: limit})
        if self.pattern:
            import re
            if not re.search(self.pattern, value):
                _wrong(errors, 'string_pattern_mismatch', loc, "String should match pattern '%s'" % self.pattern, value, pattern=self.pattern)
def Field(default=Undefined, **kwargs):
    return FieldInfo(default, **kwargs)
