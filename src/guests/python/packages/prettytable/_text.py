# Draws a table as lines of text.
import re
import textwrap
from wcwidth import wcwidth

FRAME, ALL, NONE, HEADER = range(4)

def width_of(text):
    if text.isascii() and '\033' not in text:
        return len(text)
    return sum(max(wcwidth(char), 0) for char in re.sub('\033\\[[0-9;]*m', '', text))

def _justified(text, width, side):
    room = width - width_of(text)
    left = 0 if side == 'l' else room if side == 'r' else ('x' * (width - room)).center(width).find('x') if text and room < width else 0
    return ' ' * left + text + ' ' * (room - left)

class Drawing:
    def __init__(self, table, names, rows):
        self.table, self.names, self.rows = table, names, rows
        self.left, self.right = (table.padding_width if own is None else own for own in (table.left_padding_width, table.right_padding_width))
        self.widths = [self._width(at, name) for at, name in enumerate(names)]
        lacking = max(width_of(table.title) + self.left + self.right + 2 if table.title else 0, table.min_table_width or 0)
        if lacking > self._whole():
            inner = lacking - (self._whole() - sum(self.widths))
            self.widths = [width * inner // sum(self.widths) for width in self.widths]
            self.widths[-1] += inner - sum(self.widths)
    def _whole(self):
        return sum(self.widths) + len(self.widths) * (self.left + self.right + 1) + 1
    def _width(self, at, name):
        table = self.table
        widest = max((width_of(line) for row in self.rows for line in row[at].split('\n')), default=0)
        least = {'l': 1, 'r': 1, 'c': 3}[table.align[name]] if table._is_markdown else 0
        return max(min(widest, table.max_width.get(name) or widest), width_of(name) if table.header else 0, table.min_width.get(name) or 0, least)
    def _rule(self, where='', is_unbroken=False):
        table = self.table
        if not table.border:
            return []
        junction = lambda name: getattr(table, name + 'junction_char') or table.junction_char
        fill, parts = table.horizontal_char, []
        for name, width in zip(self.names, self.widths):
            part, side = fill * (width + self.left + self.right), table.align[name]
            if table._is_markdown:
                part = (' :' if side in 'lc' else fill * 2) + part[2:-2] + (': ' if side in 'rc' else fill * 2)
            parts.append(part)
        start, end = (junction(where + 'left_'), junction(where + 'right_')) if table.vrules in (ALL, FRAME) else (fill, fill)
        return [start + (junction(where) if table.vrules == ALL and not is_unbroken else fill).join(parts) + end]
    def _line(self, parts):
        table = self.table
        edge, inner = (table.vertical_char if table.vrules in kinds else ' ' for kinds in ((ALL, FRAME), (ALL,)))
        parts = [' ' * self.left + part + ' ' * self.right for part in parts]
        return edge + inner.join(parts) + edge if table.border else ''.join(parts)
    def _row(self, cells):
        cells = [[part for line in cell.split('\n') for part in (textwrap.wrap(line, width) if width_of(line) > width else [line])] for cell, width in zip(cells, self.widths)]
        height = max(map(len, cells), default=1)
        cells = [[''] * {'t': 0, 'm': (height - len(cell)) // 2, 'b': height - len(cell)}[self.table.valign[name]] + cell + [''] * height for cell, name in zip(cells, self.names)]
        return [self._line([_justified(cell[y], width, self.table.align[name]) for cell, width, name in zip(cells, self.widths, self.names)]) for y in range(height)]
    def text(self, dividers):
        table, lines = self.table, []
        is_framed = table.hrules in (ALL, FRAME)
        if table.title:
            lines += (self._rule('top_', True) if is_framed else []) + [self._line([_justified(table.title, self._whole() - 2 - self.left - self.right, 'c')])]
        if is_framed:
            top = self._rule('top_')
            if table.title and top and table.vrules in (ALL, FRAME):
                top = [self._rule()[0][0] + top[0][1:-1] + self._rule()[0][-1]]
            lines += top
        if table.header:
            style = {'cap': str.capitalize, 'title': str.title, 'upper': str.upper, 'lower': str.lower, None: str}[table.header_style]
            lines += self._row([style(name) for name in self.names]) + (self._rule() if table.hrules != NONE else [])
        for at, row in enumerate(self.rows):
            lines += self._row(row) + (self._rule() if at < len(self.rows) - 1 and (table.hrules == ALL or dividers[at]) else [])
        return '\n'.join(lines + (self._rule('bottom_') if is_framed else []))
