# Our own tokenize, with the interface of CPython 3.11's: an f-string is one token.
#@ -
import re
from collections import namedtuple
ENDMARKER, NAME, NUMBER, STRING, NEWLINE, INDENT, DEDENT, OP, ERRORTOKEN, COMMENT, NL, ENCODING = 0, 1, 2, 3, 4, 5, 6, 54, 60, 61, 62, 63
tok_name = {number: name for name, number in list(globals().items()) if name.isupper()}
class TokenError(Exception):
    pass
class TokenInfo(namedtuple('TokenInfo', 'type string start end line')):
    def __repr__(self):
        return 'TokenInfo(type=%d (%s), string=%r, start=%r, end=%r, line=%r)' % (self.type, tok_name[self.type], *self[1:])
_TOKEN = re.compile(r"""[ \t\f]*(?:(#[^\r\n]*)|([rRbBfFuU]{0,2}(?:"{3}|'{3}|"|'))|(0[xXoObB]\w+|(?:\d[\d_]*\.?|\.\d)[\d_]*(?:[eE][-+]?\d+)?[jJ]?)|(\w+)|(\\?\r?\n|$)|(\.\.\.|->|(?:\*\*|//|<<|>>|[-+*/%@&|^<>=!:])=?|.))""")

def _string_end(line, at, quote):
    while at < len(line) and not line.startswith(quote, at):
        at += 2 if line[at] == '\\' else 1
    return at + len(quote) if at < len(line) else None

def generate_tokens(readline):
    def more():
        try:
            return readline()
        except StopIteration:
            return ''
    row, depth, indents, goes_on = 0, 0, [0], False
    while line := more():
        row += 1
        is_blank = not goes_on and line.strip()[:1] in ('', '#')
        if not (depth or goes_on or is_blank):
            at = len(line) - len(line.lstrip())
            width = len(line[:at].expandtabs())
            if width > indents[-1]:
                indents.append(width)
                yield TokenInfo(INDENT, line[:at], (row, 0), (row, at), line)
            while width < indents[-1]:
                if width not in indents:
                    raise IndentationError('unindent does not match any outer indentation level')
                indents.pop()
                yield TokenInfo(DEDENT, '', (row, at), (row, at), line)
        at, goes_on = 0, False
        while True:
            found = _TOKEN.match(line, at)
            group = next(i for i in range(1, 7) if found[i] is not None)
            text, at = found[group], found.end()
            start = (row, at - len(text))
            if group == 5:
                goes_on = text.startswith('\\')
                if not goes_on:
                    yield TokenInfo(NL if depth or is_blank else NEWLINE, text, start, (row, max(at, start[1] + 1)), line)
                break
            if group == 2:
                quote = text.lstrip('rRbBfFuU')
                while (end := _string_end(line, at, quote)) is None:
                    text, line, at, row = text + line[at:], more(), 0, row + 1
                    if not line:
                        raise TokenError('EOF in multi-line string', start)
                text, at = text + line[at:end], end
            elif group == 6:
                depth += (text in '([{') - (text in ')]}')
            yield TokenInfo((COMMENT, STRING, NUMBER, NAME, None, OP)[group - 1], text, start, (row, at), line)
    if depth > 0:
        raise TokenError('EOF in multi-line statement', (row + 1, 0))
    for _ in indents[1:]:
        yield TokenInfo(DEDENT, '', (row + 1, 0), (row + 1, 0), '')
    yield TokenInfo(ENDMARKER, '', (row + 1, 0), (row + 1, 0), '')

def tokenize(readline):
    yield TokenInfo(ENCODING, 'utf-8', (0, 0), (0, 0), '')
    yield from generate_tokens(lambda: readline().decode())
