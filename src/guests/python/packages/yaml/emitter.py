# Writes a tree as YAML: chooses quotes, indents, and breaks long lines.
import re
from .resolver import CORE
from .scanner import ESCAPES

_ESCAPED = {char: '\\' + letter for letter, char in ESCAPES.items() if letter not in ' /\t'}
_SIGN = re.compile(r'''^([#,\[\]{}&*!|>'"%@`]|[-?:]( |$)|---|\.\.\.)|:( |$)| #|^ | $|\n''')
_SIGN_IN_FLOW = re.compile(r'[,?\[\]{}:]')
_NOT_ASCII = re.compile(r'[^\n -~]')
_UNPRINTABLE = re.compile('[\x00-\x09\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff]')

class Emitter:
    def __init__(self, indent=None, width=None, allow_unicode=None):
        self.best_indent = indent if indent and 1 < indent < 10 else 2
        self.best_width = width if width and width > 2 * self.best_indent else 80
        self.allow_unicode = allow_unicode
        self.indent, self.indents, self.flow_level = None, [], 0
        # `_is_bare`: the line has only indentation and dashes so far. `_is_open`: a reader could not tell that the document ends.
        self._parts, self.column, self._after_blank, self._is_bare, self._is_open = [], 0, True, True, False
    def increase_indent(self, flow=False, indentless=False):
        self.indents.append(self.indent)
        if self.indent is None:
            self.indent = self.best_indent if flow else 0
        elif not indentless:
            self.indent += self.best_indent
    def write_line_break(self, data=None):
        self._parts.append('\n')
        self.column, self._after_blank, self._is_bare = 0, True, True
    def _put(self, text):
        self._parts.append(text)
        self.column += len(text)
        self._after_blank = self._is_bare = False
    def _word(self, text):
        self._put(text if self._after_blank else ' ' + text)
        self._is_open = False
    def _fresh_line(self):
        indent = self.indent or 0
        if not self._is_bare or self.column > indent or self.column == indent and not self._after_blank:
            self.write_line_break()
        self._put(' ' * (indent - self.column))
        self._after_blank = self._is_bare = True
    def _bullet(self, sign):
        self._fresh_line()
        self._word(sign)
        self._is_bare = True
    def _line(self, text):
        self._fresh_line()
        self._word(text)
        self._fresh_line()

    def _document(self, node, has_start, has_end):
        self._anchors, self._written = {}, set()
        self._find_anchors(node, set())
        if has_start:
            self._word('---')
        self._node(node, 'root')
        self._fresh_line()
        if has_end:
            self._line('...')
    def _find_anchors(self, node, seen):
        if node in seen:
            self._anchors.setdefault(node, 'id%03d' % (len(self._anchors) + 1))
            return
        seen.add(node)
        for item in node.value if node.id != 'scalar' else ():
            for child in item if node.id == 'mapping' else (item,):
                self._find_anchors(child, seen)
    def _node(self, node, place):
        if node in self._written:
            return self._word('*' + self._anchors[node])
        if node in self._anchors:
            self._written.add(node)
            self._word('&' + self._anchors[node])
        if node.id == 'scalar':
            return self._scalar(node, place)
        if node.tag != CORE + node.id[:3]:
            self._tag(node.tag)
        if self.flow_level or node.flow_style or not node.value:
            return self._flow(node)
        if node.id == 'sequence':
            self.increase_indent(flow=False, indentless=place == 'value' and not self._is_bare)
            for item in node.value:
                self._bullet('-')
                self._node(item, 'item')
        else:
            self.increase_indent(flow=False)
            for key, value in node.value:
                self._pair(key, value)
        self.indent = self.indents.pop()
    def _tag(self, tag):
        self._word('!!' + tag[len(CORE):] if tag.startswith(CORE) else tag if tag.startswith('!') else '!<%s>' % tag)
    def _pair(self, key, value):
        is_short = key in self._written or (0 < len(key.value) < 123 and '\n' not in key.value if key.id == 'scalar' else not key.value)
        if is_short:
            if not self.flow_level:
                self._fresh_line()
            self._node(key, 'key')
            self._put(':')
        else:
            sign = self._word if self.flow_level else self._bullet
            sign('?')
            self._node(key, 'value')
            if self.column > self.best_width:
                self._fresh_line()
            sign(':')
        self._node(value, 'value')
    def _flow(self, node):
        opening, closing = '[]' if node.id == 'sequence' else '{}'
        self._word(opening)
        self._after_blank = True
        self.flow_level += 1
        self.increase_indent(flow=True)
        for number, item in enumerate(node.value):
            if number:
                self._put(',')
            if self.column > self.best_width:
                self._fresh_line()
            if node.id == 'sequence':
                self._node(item, 'item')
            else:
                self._pair(*item)
        self.indent = self.indents.pop()
        self.flow_level -= 1
        self._put(closing)

    def _style(self, node, is_key):
        text, wish = node.value, node.style
        if wish == '"' or (_UNPRINTABLE if self.allow_unicode else _NOT_ASCII).search(text) or ' \n' in text:
            return '"'
        if wish in ('|', '>'):
            return '"' if is_key or self.flow_level or not text or text.endswith(' ') else wish
        if not wish and self._tag_of(text) == node.tag and not _SIGN.search(text):
            if not self.flow_level or text and not _SIGN_IN_FLOW.search(text):
                return ''
        return '"' if '\n ' in text else "'"
    def _scalar(self, node, place):
        text, style, may_break = node.value, self._style(node, place == 'key'), place != 'key'
        if style and node.tag != CORE + 'str':
            self._tag(node.tag)
        self.increase_indent(flow=True)
        if style in ('|', '>'):
            self._block(text, style)
        elif style == '"':
            self._double_quoted(text, may_break)
        elif text or style:
            self._word(style)
            self._wrapped(text.replace("'", "''") if style else text, may_break)
            self._put(style)
            self._is_open = place == 'root' and not style
        self.indent = self.indents.pop()
    def _wrapped(self, text, may_break):
        if '\n' not in text and self.column + len(text) <= self.best_width:
            return self._put(text)
        runs = re.findall(r' +|\n+|[^ \n]+', text)
        for number, run in enumerate(runs):
            if run[0] == '\n':
                for _ in range(len(run) + 1):
                    self.write_line_break()
                self._fresh_line()
            elif run == ' ' and may_break and self.column > self.best_width and 0 < number < len(runs) - 1:
                self._fresh_line()
            else:
                self._put(run)
    def _escaped(self, char):
        code = ord(char)
        if char in _ESCAPED:
            return _ESCAPED[char]
        if 32 <= code < 127 or self.allow_unicode and 0xa0 <= code < 0xfffe and code != 0xfeff:
            return char
        return ('\\x%02X' if code < 0x100 else '\\u%04X' if code < 0x10000 else '\\U%08X') % code
    def _double_quoted(self, text, may_break):
        self._word('"')
        def split_before(at, slack=0):
            if self.column + slack > self.best_width:
                self._put('\\')
                self._fresh_line()
                self._put('\\' if text[at] == ' ' else '')
        after_escape = False
        for at, char in enumerate(text):
            spelled, is_inside = self._escaped(char), may_break and 0 < at < len(text) - 1
            if is_inside and spelled == char and (char == ' ' or after_escape):
                split_before(at)
            self._put(spelled)
            after_escape = spelled != char
            if is_inside and after_escape:
                split_before(at + 1, -1)
        self._put('"')
    def _block(self, text, style):
        chomp = '-' if not text.endswith('\n') else '+' if text == '\n' or text.endswith('\n\n') else ''
        self._word(style + (str(self.best_indent) if text[0] in ' \n' else '') + chomp)
        self.write_line_break()
        last = ' '
        for line in text.removesuffix('\n').split('\n'):
            if line:
                if style == '>' and last[0] != ' ' and line[0] != ' ':
                    self.write_line_break()
                self._fresh_line()
                self._wrapped(line, style == '>')
                last = line
            self.write_line_break()
        self._is_open = chomp == '+'
