# Lays out help pages: wrapped paragraphs and lists of two columns.
#@ -
import re
import textwrap
from contextlib import contextmanager
from .utils import unstyle

def wrap_text(text, width=78, initial_indent='', subsequent_indent='', preserve_paragraphs=False):
    def filled(text, margin=''):
        return textwrap.fill(text, width, initial_indent=initial_indent + margin, subsequent_indent=subsequent_indent + margin, replace_whitespace=False)
    if not preserve_paragraphs:
        return filled(text.expandtabs())
    paragraphs = []
    for each in filter(None, re.split(r'\n\n+', text.expandtabs().strip('\n'))):
        first, *rest = each.split('\n')
        margin = ' ' * (len(first) - len(first.lstrip(' ')))
        # A paragraph that begins with \b keeps its lines.
        if first.strip() == '\b':
            paragraphs.append('\n'.join([(subsequent_indent if at else initial_indent) + margin + line for at, line in enumerate(rest)]))
        else:
            paragraphs.append(filled(' '.join([first.lstrip(), *rest]), margin))
    return '\n\n'.join(paragraphs)

def first_sentence(text, limit):
    words = text.partition('\n\n')[0].replace('\b', '').split()
    words = words[:next((at + 1 for at, word in enumerate(words) if word.endswith('.')), len(words))]
    if len(' '.join(words)) <= limit:
        return ' '.join(words)
    while words and len(' '.join(words)) + 3 > limit:
        words.pop()
    return ' '.join(words) + '...'

class HelpFormatter:
    def __init__(self, indent_increment=2, width=None, max_width=None):
        if width is None:
            import shutil
            width = max(min(shutil.get_terminal_size().columns, max_width or 80) - 2, 50)
        self.indent_increment, self.width, self.current_indent, self.buffer = indent_increment, width, 0, []
    def getvalue(self):
        return ''.join(self.buffer)
    def write(self, string):
        self.buffer.append(string)
    def indent(self):
        self.current_indent += self.indent_increment
    def dedent(self):
        self.current_indent -= self.indent_increment
    @contextmanager
    def indentation(self):
        self.indent()
        yield
        self.dedent()
    @contextmanager
    def section(self, name):
        self.write_paragraph()
        self.write_heading(name)
        with self.indentation():
            yield
    def write_heading(self, heading):
        self.write('%s%s:\n' % (' ' * self.current_indent, heading))
    def write_paragraph(self):
        self.write('\n' if self.getvalue() else '')
    def write_text(self, text):
        self.write(wrap_text(text, self.width, ' ' * self.current_indent, ' ' * self.current_indent, True) + '\n')
    def write_usage(self, prog, args='', prefix=None):
        start = '%s%s ' % ('Usage: ' if prefix is None else prefix, prog)
        if len(start) + 20 > self.width:
            self.write(start + '\n')
            start = ' ' * 11
        self.write((wrap_text(args, self.width, start, ' ' * len(start)) or start.rstrip()) + '\n')
    def write_dl(self, rows, col_max=30, col_spacing=2):
        rows, margin = list(rows), ' ' * self.current_indent
        column = min(max([len(unstyle(term)) for term, _ in rows]), col_max) + col_spacing
        below = '\n' + margin + ' ' * column
        for term, text in rows:
            gap = column - len(unstyle(term))
            lines = wrap_text(text, max(self.width - column - 2, 10), preserve_paragraphs=True).splitlines() if text else []
            self.write(margin + term + ((' ' * gap if gap >= col_spacing else below) + below.join(lines) if lines else '') + '\n')
