# What stands within a paragraph: code, links, emphasis, HTML. What is done is put aside behind a mark, so that later steps leave it alone.
import re

MARK = re.compile('\x02(\\d+)\x03')
_CODE = re.compile(r'\\.|(`+)(?!`)(.+?)(?<!`)\1(?!`)', re.S)
_TAG = re.compile(r'</?[a-zA-Z][^<>@ ]*( [^<>]*)?>|<!--.*?-->|&(#\d+|#x[0-9a-fA-F]+|\w+);', re.S)
_TITLED = re.compile(r'''(.*?)\s*(?:"(.*)"|'(.*)')\s*$''', re.S)
# Each with the tags around its first group, and those around all that it holds.
_EMPHASES = [(re.compile(pattern, re.S), inner, outer) for pattern, inner, outer in [
    (r'\*\*\*(?![\s*])([^*]+?)(?<!\s)\*(?!\*(?!\*))([^*]*?)\*\*', 'em', 'strong'),
    (r'\*\*\*(?![\s*])([^*]+?)(?<!\s)\*\*([^*]+?)\*', 'strong', 'em'),
    (r'(?<!\w)___(?![\s_])(.+?)(?<!\s)_()__(?!\w)', 'em', 'strong'),
    (r'\*\*(?![\s*])()(.+?)(?<!\s)\*\*(?!\*)', None, 'strong'),
    (r'(?<!\w)__(?![\s_])()(.+?)(?<!\s)__(?!\w)', None, 'strong'),
    (r'\*(?![\s*])()([^*]+?)(?<!\s)\*', None, 'em'),
    (r'(?<!\w)_(?![\s_])()(.+?)(?<![\s_])_(?!\w)', None, 'em'),
]]

def escape(text):
    return text.replace('&', '&amp;').replace('<', '&lt;').replace('>', '&gt;')

def attributes(pairs):
    return ''.join(' %s="%s"' % (name, re.sub(r'&amp;(#?\w+;)', r'&\1', escape(value)).replace('"', '&quot;')) for name, value in sorted(pairs.items()) if value is not None)

def _closing(text, start, brackets):
    depth = 0
    for at in range(start, len(text)):
        if text[at] in brackets:
            depth += 1 if text[at] == brackets[0] else -1
            if depth == 0:
                return at
    return None

class Inline:
    def __init__(self, md):
        self.md, self.aside = md, []
    def keep(self, html):
        self.aside.append(html)
        return '\x02%d\x03' % (len(self.aside) - 1)
    def restored(self, text):
        return MARK.sub(lambda found: self.restored(self.aside[int(found[1])]), text) if '\x02' in text else text
    def html(self, text):
        text = _CODE.sub(self._code, text)
        for step in self.md._early_steps:
            text = step(text)
        return self.restored(self._spans(self._links(text)))
    def _code(self, found):
        if found[1]:
            return self.keep('<code>%s</code>' % escape(found[2].strip()))
        return self.keep(escape(found[0][1])) if found[0][1] in self.md.ESCAPED_CHARS else found[0]
    def _spans(self, text):
        if '<' in text or '>' in text or '&' in text:
            text = re.sub(r'(?i)<((?:ht|f)tps?://[^<>]*)>', lambda found: self.keep('<a%s>%s</a>' % (attributes({'href': found[1]}), escape(found[1]))), text)
            text = re.sub(r'<(?:mailto:)?([^<> !]+@[^@<> ]+)>', self._mail, text)
            text = escape(_TAG.sub(lambda found: self.keep(found[0]), text))
        if '*' in text or '_' in text:
            text = self._emphasized(text)
        line_break = '<br%s\n' % self.md._void_end
        return re.sub('(  )?\n', line_break, text) if self.md._breaks_lines else text.replace('  \n', line_break)
    def _emphasized(self, text):
        for pattern, inner, outer in _EMPHASES:
            def wrap(found):
                first = '<%s>%s</%s>' % (inner, self._emphasized(found[1]), inner) if inner else ''
                return self.keep('<%s>%s%s</%s>' % (outer, first, self._emphasized(found[2]), outer))
            text = pattern.sub(wrap, text)
        return text
    def _mail(self, found):
        spelled = lambda text: ''.join('&#%d;' % ord(char) for char in text)
        return self.keep('<a href="%s">%s</a>' % (spelled('mailto:' + found[1]), spelled(found[1])))
    def _target(self, text, label, at):
        """Address, title and end of what follows a link's label."""
        end = _closing(text, at, '()') if text.startswith('(', at) else None
        if end is not None:
            inside = self.restored(text[at + 1:end]).strip()
            titled = _TITLED.match(inside)
            address, title = (titled[1], titled[2] or titled[3] or '') if titled else (inside, None)
            return address[1:-1] if address.startswith('<') else address, title, end + 1
        named = re.compile(r'\s?\[([^\]]*)\]').match(text, at)
        for name, end in ([(named[1] or label, named.end())] if named else []) + [(label, at)]:
            known = self.md.references.get(' '.join(name.lower().split()))
            if known:
                return *known, end
    def _links(self, text):
        start = text.find('[')
        while start >= 0:
            close = _closing(text, start, '[]')
            target = close and self._target(text, text[start + 1:close], close + 1)
            if target:
                label, (address, title, end) = text[start + 1:close], target
                more = re.compile(r'\{:?([^}\n]*)\}').match(text, end) if self.md._read_attributes else None
                given = {'title': title, **(self.md._read_attributes(more[1]) if more else {})}
                if text[start - 1:start] == '!':
                    start, html = start - 1, '<img%s%s' % (attributes({'alt': self.restored(label), 'src': address, **given}), self.md._void_end)
                else:
                    html = '<a%s>%s</a>' % (attributes({'href': address, **given}), self._spans(self._links(label)))
                text = text[:start] + self.keep(html) + text[more.end() if more else end:]
            start = text.find('[', start + 1)
        return text
