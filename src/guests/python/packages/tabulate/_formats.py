# The looks of tables. A row is its left edge, what parts its cells, and its right edge; a line has what fills it besides.
import html
import re

class Format:
    def __init__(self, row, top=None, under_header=None, between=None, bottom=None, padding=1, header=None, bare_only=False, has_lines_in_cells=True, escape=None):
        self.row, self.header, self.top, self.under_header, self.between, self.bottom, self.padding = row, header or row, top, under_header, between, bottom, padding
        # `bare_only`: the lines at the top and the bottom are for tables without a header.
        self.bare_only, self.has_lines_in_cells, self.escape = bare_only, has_lines_in_cells, escape

def _colons(widths, sides):
    marks = {'left': ':%s-', 'center': ':%s:', 'right': '-%s:', 'decimal': '-%s:'}
    return '|%s|' % '|'.join(marks.get(side, '-%s-') % ('-' * (width - 2)) for width, side in zip(widths, sides))

def _html_row(tag, escape):
    def row(cells, sides):
        styles = ['' if side in ('left', None) else ' style="text-align: %s;"' % side.replace('decimal', 'right') for side in sides]
        text = '<tr>%s</tr>' % ''.join('<%s%s>%s</%s>' % (tag, style, escape(cell), tag) for cell, style in zip(cells, styles))
        return '<table>\n<thead>\n%s\n</thead>\n<tbody>' % text if tag == 'th' else text
    return row

def _html(escape):
    return Format(_html_row('td', escape), '<table>\n<tbody>', None, None, '</tbody>\n</table>', 0, _html_row('th', escape), 'top', False)

_TEX = {'^': r'\^{}', '~': r'\textasciitilde{}', '\\': r'\textbackslash{}', '<': r'\ensuremath{<}', '>': r'\ensuremath{>}'}
def _tex_escaped(text):
    return re.sub(r'[&%$#_{}^~\\<>]', lambda found: _TEX.get(found[0], '\\' + found[0]), text)

def _latex(first, middle, last, escape=_tex_escaped):
    top = lambda widths, sides: '\\begin{tabular}{%s}\n%s' % (''.join({'decimal': 'r'}.get(side, (side or 'l')[0]) for side in sides), first)
    return Format(('', '&', '\\\\'), top, middle, None, last + '\n\\end{tabular}', has_lines_in_cells=False, escape=escape)

_BARS, _GAPS, _PLUS, _DASHES, _EQUALS = ('|', '|', '|'), ('', '  ', ''), tuple('+-++'), ('', '-', '  ', ''), ('', '=', '  ', '')
FORMATS = {
    'plain': Format(_GAPS, padding=0),
    'simple': Format(_GAPS, _DASHES, _DASHES, None, _DASHES, 0, bare_only=True),
    'rst': Format(_GAPS, _EQUALS, _EQUALS, None, _EQUALS, 0),
    'github': Format(_BARS, tuple('|-||'), tuple('|-||'), bare_only=True),
    'pipe': Format(_BARS, _colons, _colons, bare_only=True),
    'orgtbl': Format(_BARS, None, tuple('|-+|')),
    'jira': Format(_BARS, header=('||', '||', '||')),
    'presto': Format(('', '|', ''), None, ('', '-', '+', '')),
    'psql': Format(_BARS, _PLUS, tuple('|-+|'), None, _PLUS),
    'pretty': Format(_BARS, _PLUS, _PLUS, None, _PLUS),
    'tsv': Format(('', '\t', ''), padding=0, has_lines_in_cells=False),
    'html': _html(html.escape),
    'unsafehtml': _html(str),
    'latex': _latex(r'\hline', r'\hline', r'\hline'),
    'latex_raw': _latex(r'\hline', r'\hline', r'\hline', None),
    'latex_booktabs': _latex(r'\toprule', r'\midrule', r'\bottomrule'),
}
for _name, _signs in {'': '| +-++ +=++ +-++ +-++', 'simple_': '│ ┌─┬┐ ├─┼┤ ├─┼┤ └─┴┘', 'rounded_': '│ ╭─┬╮ ├─┼┤ ├─┼┤ ╰─┴╯', 'heavy_': '┃ ┏━┳┓ ┣━╋┫ ┣━╋┫ ┗━┻┛',
                      'mixed_': '│ ┍━┯┑ ┝━┿┥ ├─┼┤ ┕━┷┙', 'double_': '║ ╔═╦╗ ╠═╬╣ ╠═╬╣ ╚═╩╝', 'fancy_': '│ ╒═╤╕ ╞═╪╡ ├─┼┤ ╘═╧╛'}.items():
    _edge, _top, _under, _between, _bottom = map(tuple, _signs.split())
    FORMATS[_name + 'grid'] = Format(_edge * 3, _top, _under, _between, _bottom)
    FORMATS[_name + 'outline'] = Format(_edge * 3, _top, _under, None, _bottom)
LEFT_OUT = 'asciidoc colon_grid latex_longtable mediawiki moinmoin textile youtrack'.split()
