# Paragraphs, headings, lists, quotes and code. The text is cut at empty lines, and each piece goes to the first rule that takes it.
import re

_HEADING = re.compile(r'^(#{1,6})(.*?)(?<!\\)#*$', re.M)
_RULER = re.compile(r'^ {0,3}([-*_])( {0,2}\1){2,} *$', re.M)
_QUOTE = re.compile(r'^ {0,3}> ?', re.M)
_ITEM = re.compile(r'( *)(\d+\.|[-*+]) +(.*)')
_REFERENCE = re.compile(r'''^ {0,3}\[([^\[\]]*)\]: *\n? *(\S+) *(?:\n? *(?:"(.*)"|'(.*)'|\((.*)\)) *)?$''', re.M)

class Block:
    """An element. Without a tag it is the text of a list's item that has no paragraphs."""
    def __init__(self, tag, text='', children=(), **attrs):
        self.tag, self.text, self.children, self.attrs = tag, text, list(children), attrs
    def add(self, tag, text='', **attrs):
        self.children.append(Block(tag, text, **attrs))
        return self.children[-1]
    def last(self, *tags):
        return self.children[-1] if self.children and self.children[-1].tag in tags else None
    def walk(self):
        yield self
        for child in self.children:
            yield from child.walk()

class BlockReader:
    def __init__(self, md):
        self.md, self.tab = md, ' ' * md.tab_length
        self.rules = [self._empty, self._indented, self._heading, self._underlined, self._ruler, self._list, self._quote, self._reference]
    def read(self, parent, text, is_tight=False):
        pieces = text.split('\n\n')
        while pieces:
            piece = pieces.pop(0)
            for rule in self.rules:
                # A rule gives what it left of the piece, or None if the piece is not for it.
                rest = rule(parent, piece, is_tight)
                if rest is not None:
                    pieces[:0] = [rest] if rest else []
                    break
            else:
                if is_tight and parent.last(None):
                    parent.last(None).text += '\n' + piece.lstrip()
                else:
                    parent.add(None if is_tight else 'p', piece.lstrip())
    def outdented(self, text):
        return '\n'.join(line.removeprefix(self.tab) for line in text.split('\n'))
    def split_indented(self, piece):
        head = re.match(r'(?:(?:%s.*)?(?:\n|$))*' % self.tab, piece)[0]
        return self.outdented(head).rstrip('\n'), piece[len(head):]
    def before(self, parent, piece, found, is_tight):
        if piece[:found.start()].strip():
            self.read(parent, piece[:found.start()].rstrip('\n'), is_tight)
        return piece[found.end():].lstrip('\n')

    def _empty(self, parent, piece, is_tight):
        if not piece or piece[0] == '\n':
            if parent.last('pre'):
                parent.last('pre').text += '\n' if piece else '\n\n'
            return piece[1:]
    def _indented(self, parent, piece, is_tight):
        if not piece.startswith(self.tab):
            return None
        above = parent.last('ul', 'ol', 'dl')
        if above:
            item, inner = above.children[-1], self.outdented(piece)
            if not (inner.startswith(self.tab) and item.last('ul', 'ol')):
                _loosen(item)
            self.read(item, inner)
            return ''
        code, rest = self.split_indented(piece)
        if parent.last('pre'):
            parent.last('pre').text += '\n\n' + code
        else:
            parent.add('pre', code)
        return rest
    def _heading(self, parent, piece, is_tight):
        found = '#' in piece and _HEADING.search(piece)
        if found:
            rest = self.before(parent, piece, found, is_tight)
            parent.add('h%d' % len(found[1]), found[2].strip())
            return rest
    def _underlined(self, parent, piece, is_tight):
        found = re.match(r'(.*)\n(=+|-+) *(\n|$)', piece)
        if found:
            parent.add('h1' if found[2][0] == '=' else 'h2', found[1].strip())
            return piece[found.end():]
    def _ruler(self, parent, piece, is_tight):
        found = _RULER.search(piece)
        if found:
            rest = self.before(parent, piece, found, is_tight)
            parent.add('hr')
            return rest
    def _list(self, parent, piece, is_tight):
        first = _ITEM.match(piece)
        if not first:
            return None
        tag, is_sane = 'ol' if first[2][0].isdigit() else 'ul', self.md._has_sane_lists
        # For each item its own lines, then those of the list within it.
        items = []
        for line in piece.split('\n'):
            found = _ITEM.match(line)
            depth = found and len(found[1]) // len(self.tab)
            if depth == 0 and (not is_sane or found[2][0].isdigit() == (tag == 'ol')):
                items.append(([found[3]], []))
            else:
                own, inner = items[-1]
                (inner if inner or depth == 1 else own).append(line)
        above = parent.last(tag) if is_sane else parent.last('ul', 'ol')
        if above:
            _loosen(above.children[-1])
        whole = above or parent.add(tag, start=first[2][:-1] if is_sane and tag == 'ol' and first[2] != '1.' else None)
        for number, (own, inner) in enumerate(items):
            item = whole.add('li')
            self.read(item, '\n'.join(own), number > 0 or not above)
            self.read(item, self.outdented('\n'.join(inner)), True)
        return ''
    def _quote(self, parent, piece, is_tight):
        found = '>' in piece and _QUOTE.search(piece)
        if found:
            self.before(parent, piece, found, is_tight)
            inner = re.sub(r'(?m)^ +$', '', _QUOTE.sub('', piece[found.start():]))
            self.read(parent.last('blockquote') or parent.add('blockquote'), inner)
            return ''
    def _reference(self, parent, piece, is_tight):
        found = ']:' in piece and _REFERENCE.search(piece)
        if found:
            self.md.references[found[1].strip().lower()] = found[2].lstrip('<').rstrip('>'), found[3] or found[4] or found[5]
            return self.before(parent, piece, found, is_tight)

def _loosen(item):
    if item.children and item.children[0].tag is None:
        item.children[0].tag = 'p'
