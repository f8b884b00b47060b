# Which type a scalar without quotes has, by the rules of YAML 1.1.
import re
CORE = 'tag:yaml.org,2002:'
_BASE_60 = '(:[0-5]?[0-9])+'
_EXPONENT = '([eE][-+][0-9]+)?'
_WORDS = {'<<': 'merge', '=': 'value', '': 'null', '~': 'null'}
for _word in ('yes', 'no', 'true', 'false', 'on', 'off', 'null'):
    for _spelled in (_word, _word.title(), _word.upper()):
        _WORDS[_spelled] = 'null' if _word == 'null' else 'bool'
TIMESTAMP = re.compile(r'(\d{4})-(\d\d?)-(\d\d?)(?:(?:[Tt]|[ \t]+)(\d\d?):(\d\d):(\d\d)(?:\.(\d*))?(?:[ \t]*(Z|[-+]\d\d?(?::\d\d)?))?)?$')
_INT = re.compile('[-+]?(0b[01_]+|0x[0-9a-fA-F_]+|0[0-7_]*|[1-9][0-9_]*(%s)?)$' % _BASE_60)
_FLOAT = re.compile(r'([-+]?([0-9][0-9_]*(\.[0-9_]*%s|%s\.[0-9_]*)|\.(inf|Inf|INF))|\.[0-9][0-9_]*%s|\.(nan|NaN|NAN))$' % (_EXPONENT, _BASE_60, _EXPONENT))

class BaseResolver:
    DEFAULT_SCALAR_TAG, DEFAULT_SEQUENCE_TAG, DEFAULT_MAPPING_TAG = CORE + 'str', CORE + 'seq', CORE + 'map'
    _added = ()
    @classmethod
    def add_implicit_resolver(cls, tag, regexp, first):
        cls._added = (*cls._added, (tag, regexp, first))
    def _tag_of(self, text):
        for tag, regexp, first in self._added:
            if (first is None or text[:1] in first) and regexp.match(text):
                return tag
        return CORE + 'str'

class Resolver(BaseResolver):
    def _tag_of(self, text):
        if text in _WORDS:
            return CORE + _WORDS[text]
        if text[0] in '0123456789+-.':
            if _INT.match(text):
                return CORE + 'int'
            if _FLOAT.match(text):
                return CORE + 'float'
            if len(text) >= 10 and TIMESTAMP.match(text):
                return CORE + 'timestamp'
        return super()._tag_of(text)
