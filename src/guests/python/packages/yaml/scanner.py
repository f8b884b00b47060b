# Cuts YAML into tokens. Their kinds are spelled as the messages of errors name them.
import re
from .error import Mark, MarkedYAMLError
from .reader import read

class ScannerError(MarkedYAMLError):
    pass

ESCAPES = dict(zip('0abtnvfre"\\N_LP /\t', '\0\a\b\t\n\v\f\r\x1b"\\\x85\xa0\u2028\u2029 /\t'))
_BLANK = ' \t\n\0'
_GAP = re.compile(r'(?:[ \n]+|#[^\n\0]*)*')
_SPACE = re.compile(r'[ \n]*')
_WORDS = r'(?:[^ \t\n\0:%s]+|:(?![ \t\n\0%s])| +(?=[^ \t\n\0#:%s]|:[^ \t\n\0%s]))*'
_PLAIN = re.compile(_WORDS % ('', '', '', ''))
_PLAIN_IN_FLOW = re.compile(_WORDS % (r',?\[\]{}', r',\[\]{}', r',?\[\]{}', r',\[\]{}'))
_BORDER = re.compile(r'(---|\.\.\.)[ \t\n\0]')
_NAME = re.compile(r'[-\w]*')
_TAG = re.compile(r'!<[^>\0]*>|[^ \t\n\0]*')
_QUOTED = {"'": re.compile(r"[^' \t\n\0]+"), '"': re.compile(r'[^"\\ \t\n\0]+')}
_WHITE = re.compile(r'[ \t\n]+')
_HEADER = re.compile(r'[|>]([-+][1-9]?|[1-9][-+]?)?')
_REST = re.compile(r'[^\n\0]*')

class Token:
    def __init__(self, kind, mark, value=None, style=None):
        self.kind, self.mark, self.value, self.style = kind, mark, value, style

def _folded(white):
    breaks = white.count('\n')
    return white if breaks == 0 else '\n' * (breaks - 1) or ' '

class Scanner:
    def __init__(self, stream):
        self.name, text, is_quoted = read(stream)
        self.buffer, self.text = text if is_quoted else None, text + '\0'
        self.at = self.line = self.line_start = 0
        self.queue, self.indents = [], [-1]
        # For the block and each open bracket: the token that a colon would make a key, and whether it has to be one.
        self.keys = [None]
        self.may_be_key = True
    def peek(self):
        while not self.queue or self._may_become_key(self.queue[0]):
            self._scan()
        return self.queue[0]
    def take(self):
        self.peek()
        return self.queue.pop(0)

    def _may_become_key(self, token):
        self._expire_keys()
        for key in self.keys:
            if key and key[0] is token:
                return True
        return False
    def _expire_keys(self):
        for depth, key in enumerate(self.keys):
            if key and key[0].mark.line != self.line:
                self._drop_key(depth)
    def _drop_key(self, depth=-1):
        key = self.keys[depth]
        if key and key[1]:
            self._fail("could not find expected ':'", 'while scanning a simple key', key[0].mark)
        self.keys[depth] = None
    def _mark(self):
        return Mark(self.name, self.at, self.line, self.at - self.line_start, self.buffer)
    def _fail(self, problem, context=None, start=None):
        raise ScannerError(context, start, problem, self._mark())
    def _go(self, to):
        breaks = self.text.count('\n', self.at, to)
        if breaks:
            self.line += breaks
            self.line_start = self.text.rfind('\n', self.at, to) + 1
        self.at = to
    def _at_border(self):
        return self.at == self.line_start and _BORDER.match(self.text, self.at)
    def _close_blocks(self, mark, column):
        while len(self.keys) == 1 and self.indents[-1] > column:
            self.indents.pop()
            self.queue.append(Token('<block end>', mark))
    def _opened(self, kind, mark):
        if len(self.keys) > 1 or mark.column <= self.indents[-1]:
            return []
        self.indents.append(mark.column)
        return [Token('<block %s start>' % kind, mark)]
    def _sign(self, kind, mark, may_be_key):
        self._drop_key()
        self.queue.append(Token(kind, mark))
        self.at += 1
        self.may_be_key = may_be_key

    def _scan(self):
        line, in_block = self.line, len(self.keys) == 1
        self._go(_GAP.match(self.text, self.at).end())
        if in_block and self.line > line:
            self.may_be_key = True
        self._expire_keys()
        mark, char = self._mark(), self.text[self.at]
        self._close_blocks(mark, mark.column)
        if char == '\0' or mark.column == 0 and (char == '%' or self._at_border()):
            return self._border(char, mark)
        is_alone = self.text[self.at + 1] in _BLANK
        if char in ']}':
            self._sign(char, mark, False)
            if not in_block:
                self.keys.pop()
        elif char == ',':
            self._sign(char, mark, True)
        elif char == ':' and self.keys[-1] and (is_alone or not in_block):
            first = self.keys[-1][0]
            self.keys[-1] = None
            place = self.queue.index(first)
            self.queue[place:place] = self._opened('mapping', first.mark) + [Token('?', first.mark)]
            self._sign(':', mark, False)
        elif char in '-?:' and (is_alone or char != '-' and not in_block):
            if in_block and not self.may_be_key:
                self._fail({'-': 'sequence entries', '?': 'mapping keys', ':': 'mapping values'}[char] + ' are not allowed here')
            self.queue += self._opened('sequence' if char == '-' else 'mapping', mark)
            self._sign(char, mark, in_block or char == '-')
        elif char in '|>' and in_block:
            self._drop_key()
            self.queue.append(Token('<scalar>', mark, self._block(mark), char))
            self.may_be_key = True
        elif char in '\t%@`|>':
            self._fail('found character %r that cannot start any token' % char, 'while scanning for the next token')
        else:
            self._content(char, mark)
    def _border(self, char, mark):
        self._close_blocks(mark, -1)
        self._drop_key()
        self.keys, self.may_be_key = [None] * len(self.keys), False
        kind = {'\0': '<stream end>', '%': '<directive>', '-': '<document start>', '.': '<document end>'}[char]
        text = _REST.match(self.text, self.at)[0] if char in '%\0' else char * 3
        self.at += len(text)
        self.queue.append(Token(kind, mark, text))
    def _content(self, char, mark):
        token = Token('<scalar>', mark)
        if self.may_be_key:
            self._drop_key()
            self.keys[-1] = token, len(self.keys) == 1 and mark.column == self.indents[-1]
        self.queue.append(token)
        self.may_be_key = char in '[{'
        if char in '[{':
            token.kind = char
            self.at += 1
            self.keys.append(None)
        elif char in '*&':
            what = 'alias' if char == '*' else 'anchor'
            token.kind, token.value = '<%s>' % what, _NAME.match(self.text, self.at + 1)[0]
            self.at += 1 + len(token.value)
            if not token.value or self.text[self.at] not in _BLANK + '?:,]}%@`':
                self._fail('expected alphabetic or numeric character, but found %r' % self.text[self.at], 'while scanning an ' + what, mark)
        elif char == '!':
            token.kind, token.value = '<tag>', _TAG.match(self.text, self.at)[0]
            self.at += len(token.value)
        elif char in '\'"':
            token.value, token.style = self._quoted(char, mark), char
        else:
            token.value = self._plain()

    def _plain(self):
        in_block = len(self.keys) == 1
        words, value, white = _PLAIN if in_block else _PLAIN_IN_FLOW, '', ''
        while True:
            part = words.match(self.text, self.at)[0]
            if not part:
                return value
            value += _folded(white) + part
            self.at += len(part)
            white = _SPACE.match(self.text, self.at)[0]
            self._go(self.at + len(white))
            self.may_be_key = '\n' in white
            if not self.may_be_key or self.text[self.at] == '#' or self._at_border() or in_block and self.at - self.line_start <= self.indents[-1]:
                return value
    def _quoted(self, quote, start):
        text, parts = self.text, []
        self.at += 1
        while True:
            char = text[self.at]
            if char == '\0':
                self._fail('found unexpected end of stream', 'while scanning a quoted scalar', start)
            elif char == quote:
                self.at += 1
                if quote == '"' or text[self.at] != "'":
                    return ''.join(parts)
                parts.append("'")
                self.at += 1
            elif char in _BLANK:
                parts.append(_folded(self._white(start)))
            elif char == '\\' and quote == '"':
                parts.append(self._escape(start))
            else:
                parts.append(_QUOTED[quote].match(text, self.at)[0])
                self.at += len(parts[-1])
    def _white(self, start):
        white = _WHITE.match(self.text, self.at)[0]
        self._go(self.at + len(white))
        if self._at_border():
            self._fail('found unexpected document separator', 'while scanning a quoted scalar', start)
        return white
    def _escape(self, start):
        self.at += 1
        char, context = self.text[self.at], 'while scanning a double-quoted scalar'
        if char == '\n':
            return '\n' * (self._white(start).count('\n') - 1)
        if char not in ESCAPES and char not in 'xuU':
            self._fail('found unknown escape character %r' % char, context, start)
        self.at += 1
        if char in ESCAPES:
            return ESCAPES[char]
        length = {'x': 2, 'u': 4, 'U': 8}[char]
        digits = self.text[self.at:self.at + length]
        wrong = digits.lstrip('0123456789abcdefABCDEF')
        if wrong:
            self._fail('expected escape sequence of %d hexadecimal numbers, but found %r' % (length, wrong[0]), context, start)
        self.at += length
        return chr(int(digits, 16))
    def _block(self, start):
        text, context = self.text, 'while scanning a block scalar'
        header = _HEADER.match(text, self.at)[0]
        self.at += len(header)
        if text[self.at] not in ' \n\0':
            self._fail('expected chomping or indentation indicators, but found %r' % text[self.at], context, start)
        rest = _REST.match(text, self.at)[0]
        self.at += len(rest) - len(rest.lstrip(' '))
        if text[self.at] not in '#\n\0':
            self._fail('expected a comment or a line break, but found %r' % text[self.at], context, start)
        self.at += len(rest.lstrip(' '))
        least, digit = max(self.indents[-1] + 1, 1), header.strip('|>+-')
        indent = least + int(digit) - 1 if digit else max(least, *map(len, _SPACE.match(text, self.at)[0].split('\n')))
        value, last, breaks = '', None, -1
        while text[self.at] == '\n':
            breaks += 1
            self._go(self.at + 1)
            line = _REST.match(text, self.at)[0]
            if line[:indent].strip(' '):
                break
            self.at += len(line)
            line = line[indent:]
            if line:
                is_folded = header[0] == '>' and last and last[0] not in ' \t' and line[0] not in ' \t'
                value += (_folded('\n' * breaks) if is_folded else '\n' * breaks) + line
                last, breaks = line, 0
        return value + '\n' * (breaks if '+' in header else 0 if '-' in header or not value else min(breaks, 1))
