# Checks of one value.
import re
from ._release import IS_3
from .exceptions import ValidationError

class Validator:
    error = None
    def _need(self, holds, value, message):
        if not holds:
            raise ValidationError((self.error or message).format(input=value, **vars(self)))
        return value

class And(Validator):
    def __init__(self, *validators, error=None):
        self.validators, self.error = validators, error
    def __call__(self, value):
        messages = []
        for validator in self.validators:
            try:
                if validator(value) is False and IS_3 and not isinstance(validator, Validator):
                    messages.append(self.error or 'Invalid value.')
            except ValidationError as error:
                messages += error.messages if isinstance(error.messages, list) else [error.messages]
        if messages:
            raise ValidationError(messages)
        return value

class Length(Validator):
    def __init__(self, min=None, max=None, *, equal=None, error=None):
        self.min, self.max, self.equal, self.error = min, max, equal, error
    def __call__(self, value):
        if self.equal is not None:
            return self._need(len(value) == self.equal, value, 'Length must be {equal}.')
        message = 'Shorter than minimum length {min}.' if self.max is None else 'Longer than maximum length {max}.' if self.min is None else 'Length must be between {min} and {max}.'
        return self._need((self.min or 0) <= len(value) and (self.max is None or len(value) <= self.max), value, message)

class Range(Validator):
    def __init__(self, min=None, max=None, *, min_inclusive=True, max_inclusive=True, error=None):
        self.min, self.max, self.min_inclusive, self.max_inclusive, self.error = min, max, min_inclusive, max_inclusive, error
    def __call__(self, value):
        limits = []
        if self.min is not None:
            limits.append((value >= self.min, 'greater than or equal to {min}') if self.min_inclusive else (value > self.min, 'greater than {min}'))
        if self.max is not None:
            limits.append((value <= self.max, 'less than or equal to {max}') if self.max_inclusive else (value < self.max, 'less than {max}'))
        return self._need(all(holds for holds, _ in limits), value, 'Must be %s.' % ' and '.join(words for _, words in limits))

class Equal(Validator):
    def __init__(self, comparable, *, error=None):
        self.comparable = self.other = comparable
        self.error = error
    def __call__(self, value):
        return self._need(value == self.comparable, value, 'Must be equal to {other}.')

class OneOf(Validator):
    def __init__(self, choices, labels=None, *, error=None):
        self.choices, self.labels, self.error = choices, labels or [], error
    def _need(self, holds, value, message):
        if not holds:
            raise ValidationError((self.error or message).format(input=value, choices=', '.join(map(str, self.choices)), labels=', '.join(map(str, self.labels))))
        return value
    def __call__(self, value):
        return self._need(value in list(self.choices), value, 'Must be one of: {choices}.')

class ContainsOnly(OneOf):
    def __call__(self, value):
        return self._need(all(each in self.choices for each in value), value, 'One or more of the choices you made was not in: {choices}.')

class NoneOf(Validator):
    def __init__(self, iterable, *, error=None):
        self.iterable, self.values, self.error = iterable, ', '.join(map(str, iterable)), error
    def __call__(self, value):
        return self._need(value not in self.iterable, value, 'Invalid input.')

class Regexp(Validator):
    def __init__(self, regex, flags=0, *, error=None):
        self.regex, self.error = re.compile(regex, flags), error
    def __call__(self, value):
        return self._need(self.regex.match(value), value, 'String does not match expected pattern.')

class Predicate(Validator):
    def __init__(self, method, *, error=None, **kwargs):
        self.method, self.error, self.kwargs = method, error, kwargs
    def __call__(self, value):
        return self._need(getattr(value, self.method)(**self.kwargs), value, 'Invalid input.')

_DOMAIN = r'(?:[^\W_](?:[-\w]*[^\W_])?\.)+[-\w]{2,}|localhost'

class Email(Validator):
    def __init__(self, *, error=None):
        self.error = error
    def __call__(self, value):
        word = r"[-!#$%&'*+/=?^`{}|~\w]+"
        return self._need(re.fullmatch(r'%s(\.%s)*@(%s)' % (word, word, _DOMAIN), value), value, 'Not a valid email address.')

class URL(Validator):
    def __init__(self, *, relative=False, absolute=True, schemes=None, require_tld=True, error=None):
        self.relative, self.absolute, self.schemes, self.require_tld, self.error = relative, absolute, schemes or {'http', 'https', 'ftp', 'ftps'}, require_tld, error
    def __call__(self, value):
        host = _DOMAIN + r'|\d+(?:\.\d+){3}|\[[\da-fA-F:]+\]' + ('' if self.require_tld else r'|[-\w]+')
        found = re.fullmatch(r'(?:(\w+)://(?:[^\s@/]+@)?(?:%s)(?::\d+)?)?(?:[/?#]\S*)?' % host, value)
        return self._need(value and found and (self.absolute and found[1].lower() in self.schemes if found[1] else self.relative), value, 'Not a valid URL.')
