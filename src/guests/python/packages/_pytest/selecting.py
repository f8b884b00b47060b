# The expressions of -k and -m, and which tests they leave.
#@ -
import re
from .outcomes import UsageError

class _Expression:
    """Read once into nested functions; each takes the function that says whether a word holds."""
    def __init__(self, text, flag):
        self.text, self.flag = text, flag
        self.words = [(found.group(), found.start()) for found in re.finditer(r'[\w:+\-.\[\]\\/]+|\S', text)] + [('', len(text))]
        for word, at in self.words:
            if word in ('=', ',', '"', "'") and flag == '-m':
                raise NotImplementedError('not simulated: arguments of marks in pytest -m')
            if word and not re.match(r'[\w:+\-.\[\]\\/()=,]', word):
                self._refuse(at, 'unexpected character "%s"' % word)
        self.holds = self._either()
        self._expect('', 'end of input')
    def _refuse(self, at, why):
        raise UsageError("Wrong expression passed to '%s': %s: at column %d: %s" % (self.flag, self.text, at + 1, why))
    def _unexpected(self, wanted):
        word, at = self.words[0]
        names = {'': 'end of input', '(': 'left parenthesis', ')': 'right parenthesis', **{each: each for each in ('and', 'or', 'not', '=', ',')}}
        self._refuse(at, 'expected %s; got %s' % (wanted, names.get(word, 'identifier')))
    def _takes(self, word):
        return self.words[0][0] == word and self.words.pop(0)
    def _expect(self, word, name):
        if not self._takes(word):
            self._unexpected(name)
    def _joined(self, word, part, combine):
        parts = [part()]
        while self._takes(word):
            parts.append(part())
        return lambda has: combine([each(has) for each in parts])
    def _either(self):
        return self._joined('or', lambda: self._joined('and', self._single, all), any)
    def _single(self):
        if self._takes('not'):
            inner = self._single()
            return lambda has: not inner(has)
        if self._takes('('):
            inner = self._either()
            self._expect(')', 'right parenthesis')
            return inner
        if self.words[0][0] in ('', ')', 'and', 'or', '=', ','):
            self._unexpected('not OR left parenthesis OR identifier')
        word = self.words.pop(0)[0]
        return lambda has: has(word)

def _has_keyword(item):
    names = [node.name for node in item.listchain()[2:]] + [each.name for each in item.iter_markers()] + list(getattr(item.obj, '__dict__', ()))
    return lambda word: any([word.lower() in name.lower() for name in names])

def selected(items, option):
    items = [item for item in items if not item.nodeid.startswith(tuple(option.deselect or ()))]
    if option.keyword.strip():
        holds = _Expression(option.keyword.lstrip(), '-k').holds
        items = [item for item in items if holds(_has_keyword(item))]
    if option.markexpr.strip():
        holds = _Expression(option.markexpr, '-m').holds
        items = [item for item in items if holds(lambda name: item.get_closest_marker(name) is not None)]
    return items
