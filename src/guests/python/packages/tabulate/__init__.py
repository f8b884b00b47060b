# Our own tabulate: rows of any kind as a table of text. Wide characters count where wcwidth is installed.
import itertools
import re
import textwrap
from ._formats import FORMATS, LEFT_OUT
try:
    from wcwidth import wcswidth
except ImportError:
    wcswidth = len
__version__ = '0.10.0'
SEPARATING_LINE, MIN_PADDING = '\001', 2
tabulate_formats = sorted([*FORMATS, *LEFT_OUT])
_COLOUR = re.compile('\033\\[[0-9;]*m')

def _bare(text):
    return _COLOUR.sub('', text) if '\033' in text else text
def _width(text):
    return max(len(line) if line.isascii() else wcswidth(line) for line in _bare(text).split('\n'))
def _padded(text, width, side):
    room = width - _width(text)
    left = room if side in ('right', 'decimal') else room // 2 if side == 'center' else 0
    return text if side is None else ' ' * left + text + ' ' * (room - left)

def _kind(value):
    """The narrowest of None, bool, int, float and str that holds it, as a rank."""
    if value is None or isinstance(value, str) and not value:
        return 0
    text = _bare(value) if isinstance(value, str) else None
    if isinstance(value, bool) or text in ('True', 'False'):
        return 1
    if type(value) is int or text and re.fullmatch(r'\s*[-+]?(\d+|\d{1,3}(,\d{3})+)\s*', text):
        return 2
    if text is None:
        return 3 if hasattr(value, '__float__') else 4
    return 3 if re.fullmatch(r'\s*[-+]?((\d+|\d{1,3}(,\d{3})+)(\.\d*)?|\.\d+)([eE][-+]?\d+)?\s*|-?inf|nan', text) else 4

def _spelled(value, kind, floatfmt, intfmt, missing):
    if value is None:
        return missing
    if kind == 3 and value != '':
        text = _bare(value) if isinstance(value, str) else None
        if text in ('True', 'False'):
            return value
        return value.replace(text, format(float(text.replace(',', '')), floatfmt)) if text else format(float(value), floatfmt)
    return format(value, intfmt) if kind == 2 and not isinstance(value, str) else value.decode() if isinstance(value, bytes) else str(value)

def _after_point(text):
    found = re.search(r'\.[^.]*$|e[^e]*$', _bare(text)) if _kind(text) == 3 else None
    return len(found[0]) if found else 0

def _rows_and_headers(data, headers):
    if hasattr(data, 'keys'):
        keys, rows = list(data), list(itertools.zip_longest(*data.values()))
    else:
        rows = list(() if data is None else data)
        first = rows[0] if rows else ()
        if hasattr(first, '__dataclass_fields__'):
            keys = list(first.__dataclass_fields__)
            rows = [[getattr(row, key) for key in keys] for row in rows]
        elif hasattr(first, 'keys') and hasattr(first, 'values'):
            keys = list({key: None for row in rows for key in row.keys()})
            if headers == 'firstrow':
                headers = dict(rows.pop(0))
            if isinstance(headers, dict):
                headers = [headers.get(key, key) for key in keys]
            elif headers and headers != 'keys':
                raise ValueError('headers for a list of dicts is not a dict or a keyword')
            rows = [[row.get(key) for key in keys] for row in rows]
        else:
            keys = [each[0] for each in data.description] if getattr(data, 'description', None) else getattr(first, '_fields', range(len(list(first))))
    if headers == 'firstrow':
        headers = rows.pop(0) if rows else ()
    return [list(row) for row in rows], [str(each) for each in (keys if headers == 'keys' else headers)]

def _of_column(wish, column, default=None):
    return (wish[column] if column < len(wish) else default) if isinstance(wish, (list, tuple)) else wish

def _wrapped(value, width, **options):
    if not width or _kind(value) != 4:
        return value
    return '\n'.join(part for line in str(value).splitlines() for part in textwrap.wrap(line, width, **options))

def tabulate(tabular_data, headers=(), tablefmt='simple', floatfmt='g', intfmt='', numalign='default', stralign='default', missingval='', showindex='default', disable_numparse=False,
             colglobalalign=None, colalign=None, preserve_whitespace=False, maxcolwidths=None, headersglobalalign=None, headersalign=None, rowalign=None, maxheadercolwidths=None, **wrapping):
    if tablefmt in LEFT_OUT or not isinstance(tablefmt, str):
        raise NotImplementedError('not simulated: the format %s of tabulate' % (tablefmt,))
    textwrap.TextWrapper(**wrapping)
    look, is_pretty = FORMATS.get(tablefmt, FORMATS['simple']), tablefmt == 'pretty'
    rows, headers = _rows_and_headers(tabular_data, headers)
    parted = [at for at, row in enumerate(rows) if SEPARATING_LINE in row[:2]]
    rows = [row for at, row in enumerate(rows) if at not in parted]
    if showindex and showindex not in ('default', 'never'):
        rows = [[number, *row] for number, row in zip(itertools.count() if showindex in ('always', True) else showindex, rows)]
    if headers and rows:
        headers = [''] * (len(rows[0]) - len(headers)) + headers
    if tablefmt == 'rst':
        # An empty first cell would go on with the row above.
        headers, *rows = [['..', *row[1:]] if row and isinstance(row[0], str) and not row[0].strip() else row for row in (headers, *rows)]
    columns, widths, sides, header_sides = [], [], [], []
    for at, values in enumerate(itertools.zip_longest(*rows) if rows else [()] * len(headers)):
        is_text = is_pretty or disable_numparse is True or at in (disable_numparse or ())
        kind = 4 if is_text else max(map(_kind, values), default=4)
        side, usual = (numalign, 'decimal') if kind in (2, 3) else (stralign, 'left')
        side = colglobalalign or (side if side != 'default' else 'center' if is_pretty else usual)
        side = side if _of_column(colalign or (), at, 'global') == 'global' or not rows else colalign[at]
        forms = _of_column(floatfmt, at, 'g'), _of_column(intfmt, at, ''), _of_column(missingval, at, '')
        cells = [_spelled(_wrapped(value, _of_column(maxcolwidths, at), **wrapping), kind, *forms) for value in values]
        if side == 'decimal':
            most = max(map(_after_point, cells))
            cells = [cell + ' ' * (most - _after_point(cell)) for cell in cells]
        elif side and not preserve_whitespace:
            cells = [cell.strip() for cell in cells]
        if at < len(headers):
            headers[at] = _wrapped(headers[at], _of_column(maxheadercolwidths, at), **wrapping)
        widths.append(max([_width(each) + (0 if is_pretty else MIN_PADDING) for each in headers[at:at + 1]] + [_width(cell) for cell in cells]))
        wish = _of_column(headersalign or (), at, 'global')
        header_sides.append(side if wish == 'same' else wish if wish != 'global' else headersglobalalign or side)
        columns.append(cells)
        sides.append(side)
    return _Drawing(look, widths, sides).table(headers, header_sides, list(zip(*columns)), parted, rowalign) if columns else ''

class _Drawing:
    def __init__(self, look, widths, sides):
        self.look, self.widths, self.sides = look, widths, sides
    def line(self, line):
        widths = [width + 2 * self.look.padding for width in self.widths]
        if isinstance(line, tuple):
            return [(line[0] + line[2].join(line[1] * width for width in widths) + line[3]).rstrip()]
        return [line(widths, self.sides) if callable(line) else line] if line else []
    def row(self, form, cells, sides, height_side=None):
        cells, gap = [cell.split('\n') if self.look.has_lines_in_cells else [cell] for cell in cells], ' ' * self.look.padding
        height = max(map(len, cells))
        cells = [[''] * {'bottom': height - len(cell), 'center': (height - len(cell)) // 2}.get(height_side, 0) + cell for cell in cells]
        for parts in itertools.zip_longest(*cells, fillvalue=''):
            parts = [(self.look.escape or str)(gap + _padded(*each) + gap) for each in zip(parts, self.widths, sides)]
            yield form(parts, sides) if callable(form) else (form[0] + form[1].join(parts) + form[2]).rstrip()
    def table(self, headers, header_sides, rows, parted, rowalign):
        look = self.look
        lines = [] if headers and look.bare_only else self.line(look.top)
        if headers:
            lines += [*self.row(look.header, headers, header_sides), *self.line(look.under_header)]
        parted = [at - before for before, at in enumerate(parted)]
        for at, row in enumerate(rows):
            if look.between:
                lines += self.line(look.between) if at else []
            elif at in parted:
                lines += self.line(look.under_header or look.bottom or look.top) or ['']
            lines += self.row(look.row, row, self.sides, _of_column(rowalign, at))
        return '\n'.join(lines + ([] if headers and look.bare_only is True else self.line(look.bottom)))
