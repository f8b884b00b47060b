# CSS selectors. Each becomes a function that tells whether a tag fits, given the tag that was asked.
import re
from .filter import ResultSet

class SelectorSyntaxError(Exception):
    __module__ = 'soupsieve.util'

_NAME = r'(?:[-\w]|\\.)+'
_VALUE = r'''"[^"]*"|'[^']*'|''' + _NAME
_SIMPLE = re.compile(r'\*|([#.:]?)(?!\d)(%s)' % _NAME)
_ATTRIBUTE = re.compile(r'\[\s*(%s)\s*(?:([~|^$*!]?=)\s*(?!\d)(%s)\s*([iIsS])?\s*)?\]' % (_NAME, _VALUE))
_COMBINATOR = re.compile(r'\s*([>+~,)]|$)\s*|\s+')
_COMPARISONS = {
    '=': lambda value, wish: value == wish,
    '~=': lambda value, wish: wish in value.split(),
    '|=': lambda value, wish: value == wish or value.startswith(wish + '-'),
    '^=': lambda value, wish: wish != '' and value.startswith(wish),
    '$=': lambda value, wish: wish != '' and value.endswith(wish),
    '*=': lambda value, wish: wish != '' and wish in value,
}

def _tags(elements):
    return [each for each in elements if each.name is not None and not each.hidden]
def _top(tag):
    return _tags(tag.contents)[0] if tag.hidden and _tags(tag.contents) else tag
# From a tag to those that the left side of a combinator may mean.
_LEFT_OF = {
    ' ': lambda tag: _tags(tag.parents),
    '>': lambda tag: [] if tag.parent is None else _tags([tag.parent]),
    '~': lambda tag: _tags(tag.previous_siblings),
    '+': lambda tag: _tags(tag.previous_siblings)[:1],
}
_CONTROLS = ('input', 'button', 'select', 'textarea', 'option', 'optgroup', 'fieldset')
_STATES = {
    'scope': lambda tag, scope: tag is scope,
    'root': lambda tag, scope: tag.parent is None or tag.parent.hidden,
    'empty': lambda tag, scope: not _tags(tag.contents) and not tag.get_text(strip=True),
    'checked': lambda tag, scope: ('selected' if tag.name == 'option' else 'checked') in tag.attrs,
    'disabled': lambda tag, scope: tag.name in _CONTROLS and 'disabled' in tag.attrs,
    'enabled': lambda tag, scope: tag.name in _CONTROLS and 'disabled' not in tag.attrs,
    'required': lambda tag, scope: tag.name in _CONTROLS and 'required' in tag.attrs,
    **dict.fromkeys(('link', 'any-link'), lambda tag, scope: tag.name in ('a', 'area') and 'href' in tag.attrs),
    **dict.fromkeys(('hover', 'focus', 'active', 'visited', 'target'), lambda tag, scope: False),
}

def _plain(text):
    return re.sub(r'\\(.)', r'\1', text[1:-1] if text[0] in '"\'' else text)

def _attribute(name, sign=None, wish=None, flag=None):
    if sign == '!=':
        is_equal = _attribute(name, '=', wish, flag)
        return lambda tag, scope: not is_equal(tag, scope)
    fold = str.lower if (flag or ('i' if name == 'type' else 's')) in 'iI' else str
    def fits(tag, scope):
        value = tag.attrs.get(name)
        if value is None or sign is None:
            return value is not None
        return _COMPARISONS[sign](fold(' '.join(value) if isinstance(value, list) else str(value)), fold(wish))
    return fits

def _nth(name, formula):
    formula = {'odd': '2n+1', 'even': '2n'}.get(formula, formula)
    factor, n, rest = formula.rpartition('n')
    step, first = int(factor + '1' if factor in ('', '+', '-') else factor) if n else 0, int(rest or 0)
    def fits(tag, scope):
        others = _tags(tag.next_siblings if 'last' in name else tag.previous_siblings)
        distance = 1 + sum(name.endswith('child') or each.name == tag.name for each in others) - first
        return distance == 0 if step == 0 else distance % step == 0 and distance // step >= 0
    return fits

def _all_of(tests):
    return tests[0] if len(tests) == 1 else lambda tag, scope: all(test(tag, scope) for test in tests)
def _joined(left, sign, right):
    return lambda tag, scope: right(tag, scope) and any(left(other, scope) for other in _LEFT_OF[sign](tag))

class _Reader:
    def __init__(self, text):
        self.text, self.at = text, len(text) - len(text.lstrip())
    def fail(self, words, more=''):
        raise SelectorSyntaxError('%s position %d%s\n  line 1:\n%s\n%s^' % (words, self.at, more, self.text, ' ' * self.at))
    def take(self, pattern):
        found = re.compile(pattern).match(self.text, self.at)
        if found:
            self.at = found.end()
        return found
    def selectors(self, end='', is_relative=False):
        choices, sign = [], ','
        while sign != end:
            if sign in ('', ')'):
                self.fail('Unclosed pseudo-class at' if end else 'Unmatched pseudo-class close at')
            if sign != ',':
                choices[-1] = _joined(choices[-1], sign, self.compound())
            elif is_relative:
                choices.append(_joined(_STATES['scope'], self.take(r'\s*([>+~]?)\s*')[1] or ' ', self.compound()))
            else:
                choices.append(self.compound())
            found = self.take(r'\s*\)') if end else None
            sign = ')' if found else self.take(_COMBINATOR)[1]
            sign = ' ' if sign is None else sign
        return choices[0] if len(choices) == 1 else lambda tag, scope: any(choice(tag, scope) for choice in choices)
    def compound(self):
        tests = []
        while not _COMBINATOR.match(self.text, self.at):
            tests.append(self.simple())
        if not tests:
            char = self.text[self.at:self.at + 1]
            self.fail('The combinator %r at' % char if char else 'Expected a selector at', char and ', must have a selector before it')
        return _all_of(tests)
    def simple(self):
        found = self.take(_ATTRIBUTE)
        if found:
            return _attribute(_plain(found[1]).lower(), found[2], found[3] and _plain(found[3]), found[4])
        found = self.take(_SIMPLE)
        if not found:
            char = self.text[self.at]
            kind = {'[': 'attribute', '.': 'class', '#': 'id', ':': 'pseudo-class'}.get(char)
            self.fail('Malformed %s selector at' % kind if kind else 'Invalid character %r' % char)
        if found[0] == '*':
            return lambda tag, scope: True
        sign, name = found[1], _plain(found[2])
        if sign in ('#', '.'):
            return _attribute('id', '=', name) if sign == '#' else _attribute('class', '~=', name)
        name = name.lower()
        return self.pseudo_class(name) if sign else lambda tag, scope: tag.name == name
    def pseudo_class(self, name):
        if name in _STATES:
            return _STATES[name]
        if re.fullmatch('(first|last|only)-(child|of-type)', name):
            return _all_of([_nth(name.replace('only', side), '1') for side in ('first', 'last')])
        if re.fullmatch('nth-(last-)?(child|of-type)', name):
            found = self.take(r'\(\s*(odd|even|[-+]?\d*n(\s*[-+]\s*\d+)?|[-+]?\d+)\s*\)')
            if found:
                return _nth(name, found[1].replace(' ', ''))
        if name in ('not', 'is', 'where', 'matches', 'has') and self.take(r'\(\s*'):
            inner = self.selectors(')', name == 'has')
            if name == 'has':
                return lambda tag, scope: any(inner(other, tag) for each in [tag, *_tags(tag.next_siblings)] for other in [each, *_tags(each.descendants)])
            return lambda tag, scope: inner(tag, scope) != (name == 'not')
        found = name in ('contains', '-soup-contains', '-soup-contains-own') and self.take(r'\(((?:\s*(?:%s)\s*,?)+)\)' % _VALUE.replace(_NAME, _NAME + r'(?![-\w])'))
        if found:
            words = [_plain(word) for word in re.findall(_VALUE, found[1])]
            texts = (lambda tag: [each for each in tag if each.name is None]) if name.endswith('own') else lambda tag: [tag.text]
            return lambda tag, scope: any(word in text for text in texts(tag) for word in words)
        raise NotImplementedError('not simulated: the selector :' + name)

class CSS:
    def __init__(self, tag):
        self.tag = tag
    def _fitting(self, selector, elements):
        fits, scope = _Reader(selector).selectors(), _top(self.tag)
        return (tag for tag in _tags(elements) if fits(tag, scope))
    def iselect(self, select):
        return self._fitting(select, self.tag.descendants)
    def select(self, select, namespaces=None, limit=0):
        return ResultSet(None, list(self.iselect(select))[:limit or None])
    def select_one(self, select):
        return next(self.iselect(select), None)
    def closest(self, select):
        return next(self._fitting(select, [self.tag, *self.tag.parents]), None)
    def match(self, select):
        return any(self._fitting(select, [self.tag]))
    def filter(self, select):
        return ResultSet(None, self._fitting(select, self.tag.contents))
