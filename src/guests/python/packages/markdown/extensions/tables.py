# Tables with bars between their cells.
import re
from . import Extension

def _cells(line):
    line, cells = re.sub(r'^\||(?<!\\)\|$', '', line.strip()), ['']
    for part in re.findall(r'\\.|`[^`]*`|.', line):
        if part == '|':
            cells.append('')
        else:
            cells[-1] += part
    return [cell.strip() for cell in cells]

class TableExtension(Extension):
    defaults = {'use_align_attribute': False}
    def extendMarkdown(self, md):
        md.ESCAPED_CHARS.append('|')
        md._blocks.rules.insert(2, self._table)
    def _table(self, parent, piece, is_tight):
        lines = piece.split('\n')
        if len(lines) < 2 or '|' not in lines[0] or lines[1].strip('|:- ') or len(_cells(lines[0])) != len(_cells(lines[1])):
            return None
        sides = [{(True, True): 'center', (True, False): 'left', (False, True): 'right'}.get((cell[:1] == ':', cell[-1:] == ':')) for cell in _cells(lines[1])]
        table = parent.add('table')
        for part, tag, rows in (('thead', 'th', lines[:1]), ('tbody', 'td', lines[2:] or [''])):
            section = table.add(part)
            for line in rows:
                row = section.add('tr')
                for side, text in zip(sides, _cells(line) + [''] * len(sides)):
                    row.add(tag, text, **{'align': side} if self.options['use_align_attribute'] else {'style': side and 'text-align: %s;' % side})
        return ''

makeExtension = TableExtension
