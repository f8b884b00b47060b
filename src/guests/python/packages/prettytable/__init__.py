# Our own prettytable: tables as text, CSV, JSON and plain HTML. Options that it lacks are refused.
import copy
import csv
import enum
import html
import io
import json
from ._text import ALL, FRAME, HEADER, NONE, Drawing
__version__ = '3.18.0'
HRuleStyle = enum.IntEnum('HRuleStyle', {'FRAME': FRAME, 'ALL': ALL, 'NONE': NONE, 'HEADER': HEADER})
VRuleStyle = enum.IntEnum('VRuleStyle', {'FRAME': FRAME, 'ALL': ALL, 'NONE': NONE})
TableStyle = enum.IntEnum('TableStyle', 'DEFAULT MSWORD_FRIENDLY PLAIN_COLUMNS MARKDOWN ORGMODE DOUBLE_BORDER SINGLE_BORDER', start=10)
DEFAULT, MSWORD_FRIENDLY, PLAIN_COLUMNS, MARKDOWN, ORGMODE, DOUBLE_BORDER, SINGLE_BORDER = TableStyle

_SIGNS = ['horizontal_char', 'vertical_char'] + [where + 'junction_char' for where in ('', 'top_', 'bottom_', 'left_', 'right_', 'top_left_', 'top_right_', 'bottom_left_', 'bottom_right_')]
_LOOK = dict(dict.fromkeys(_SIGNS), **dict(zip(_SIGNS, '-|+')), header=True, border=True, hrules=FRAME, vrules=ALL, padding_width=1, left_padding_width=None, right_padding_width=None, _is_markdown=False)
_STYLES = {DEFAULT: {}, MSWORD_FRIENDLY: {'hrules': NONE}, PLAIN_COLUMNS: {'border': False, 'left_padding_width': 0, 'right_padding_width': 8},
           MARKDOWN: {'hrules': HEADER, 'junction_char': '|', '_is_markdown': True}, ORGMODE: dict.fromkeys(_SIGNS[5:], '|'),
           DOUBLE_BORDER: dict(zip(_SIGNS, '═║╬╦╩╠╣╔╗╚╝')), SINGLE_BORDER: dict(zip(_SIGNS, '─│┼┬┴├┤┌┐└┘'))}
_OPTIONS = dict(_LOOK, title=None, header_style=None, start=0, end=None, fields=None, sortby=None, reversesort=False, sort_key=None, row_filter=None, print_empty=True, min_table_width=None)
_BY_COLUMN = dict(align='c', valign='t', max_width=None, min_width=None, int_format=None, float_format=None, custom_format=None, none_format=None)
_LEFT_OUT = 'max_table_width preserve_internal_border format xhtml oldsortslice use_header_width break_on_hyphens escape_header escape_data horizontal_align_char'.split()

class _ByColumn(dict):
    """An option that columns have by their names, or else all alike."""
    def __init__(self, usual, own=()):
        super().__init__(own)
        self.usual = usual
    def __missing__(self, name):
        return self.usual
    def get(self, name, default=None):
        return self[name]

class PrettyTable:
    def __init__(self, field_names=None, **options):
        self._rows, self._dividers, self.field_names = [], [], field_names or []
        self._set({**_OPTIONS, **_BY_COLUMN, **options})
    def _set(self, options):
        for name, value in options.items():
            setattr(self, name, value)
        return self
    def _with(self, options):
        made = PrettyTable.__new__(type(self))
        vars(made).update(vars(self))
        return made._set(options)
    def __setattr__(self, name, value):
        if name in _LEFT_OUT:
            raise NotImplementedError('not simulated: the option %s of PrettyTable' % name)
        if name == 'align' and isinstance(value, str) and value not in ('l', 'c', 'r'):
            raise ValueError('Alignment %s is invalid, use l, c or r' % value)
        if name == 'sortby' and value is not None and value not in self.field_names:
            raise ValueError('Invalid field name: %s' % value)
        if name in _BY_COLUMN:
            value = _ByColumn(_BY_COLUMN[name], value) if isinstance(value, dict) else _ByColumn(value)
        elif name == 'field_names':
            value = [str(each) for each in value]
            if self._rows and len(value) != len(self._rows[0]):
                raise ValueError('Field name list has incorrect number of values, (actual) %d!=%d (expected)' % (len(value), len(self._rows[0])))
            if len(set(value)) < len(value):
                raise ValueError('Field names must be unique')
        super().__setattr__(name, value)
    def set_style(self, style):
        self._set({**_LOOK, **_STYLES[style]})
    rows, rowcount, colcount = property(lambda self: self._rows[:]), property(lambda self: len(self._rows)), property(lambda self: len(self.field_names))

    def add_row(self, row, *, divider=False):
        self.field_names = self.field_names or ['Field %d' % (at + 1) for at in range(len(row))]
        if len(row) != self.colcount:
            raise ValueError('Row has incorrect number of values, (actual) %d!=%d (expected)' % (len(row), self.colcount))
        self._rows.append(list(row))
        self._dividers.append(divider)
    def add_rows(self, rows, *, divider=False):
        for row in rows:
            self.add_row(row)
        if divider:
            self.add_divider()
    def add_divider(self):
        if self._dividers:
            self._dividers[-1] = True
    def add_column(self, fieldname, column, align='c', valign='t'):
        if self._rows and len(column) != len(self._rows):
            raise ValueError('Column length %d does not match number of rows %d' % (len(column), len(self._rows)))
        self._rows = [row + [value] for row, value in zip(self._rows or [[]] * len(column), column)]
        self._dividers = self._dividers or [False] * len(column)
        self.field_names.append(fieldname)
        self.align[fieldname], self.valign[fieldname] = align, valign
    def add_autoindex(self, fieldname='Index'):
        self.field_names.insert(0, fieldname)
        self._rows = [[number, *row] for number, row in enumerate(self._rows, 1)]
    def del_row(self, row_index):
        if row_index >= len(self._rows):
            raise IndexError("Can't delete row at index %d, table only has %d rows" % (row_index, len(self._rows)))
        del self._rows[row_index], self._dividers[row_index]
    def del_column(self, fieldname):
        at = self.field_names.index(fieldname)
        for row in [self.field_names, *self._rows]:
            del row[at]
    def clear_rows(self):
        self._rows, self._dividers = [], []
    def clear(self):
        self.clear_rows()
        self.field_names = []
    def copy(self):
        return self._with({'_rows': copy.deepcopy(self._rows), '_dividers': self._dividers[:], 'field_names': self.field_names})._own_columns()
    def _own_columns(self):
        vars(self).update({name: _ByColumn(getattr(self, name).usual, getattr(self, name)) for name in _BY_COLUMN})
        return self
    def __getitem__(self, index):
        made = self.copy()
        made.clear_rows()
        made.add_rows(self._rows[index] if isinstance(index, slice) else [self._rows[index]])
        return made

    def _shown(self):
        rows = list(filter(self.row_filter or (lambda row: True), self._rows))
        if self.sortby:
            at, key = self.field_names.index(self.sortby), self.sort_key or list
            rows.sort(key=lambda row: key([row[at], *row]), reverse=self.reversesort)
        chosen = [at for at, name in enumerate(self.field_names) if not self.fields or name in self.fields]
        return [self.field_names[at] for at in chosen], [[row[at] for at in chosen] for row in rows[self.start:self.end]]
    def _spelled(self, name, value):
        if self.custom_format[name]:
            return self.custom_format[name](name, value)
        for kind, form, letter in (int, self.int_format[name], 'd'), (float, self.float_format[name], 'f'):
            if form and isinstance(value, kind):
                return ('%' + form.rstrip(letter) + letter) % value
        return self.none_format[name] if value is None and self.none_format[name] is not None else str(value).expandtabs()
    def _texts(self):
        names, rows = self._shown()
        return names, [[self._spelled(*each) for each in zip(names, row)] for row in rows]
    def get_string(self, **options):
        table = self._with(options)
        if not table._rows and not (table.print_empty and table.border):
            return ''
        return Drawing(table, *table._texts()).text([False] * len(self._rows) if table.sortby else self._dividers[table.start:])
    def __str__(self):
        return self.get_string()
    __repr__ = __str__
    def get_csv_string(self, **options):
        table, out = self._with({name: options.pop(name) for name in options.keys() & _OPTIONS.keys()}), io.StringIO()
        names, rows = table._with({'none_format': None})._texts()
        csv.writer(out, **options).writerows([names] * table.header + rows)
        return out.getvalue()
    def get_json_string(self, **options):
        table = self._with({name: options.pop(name) for name in options.keys() & _OPTIONS.keys()})
        names, rows = table._shown()
        return json.dumps([names] * table.header + [dict(zip(names, row)) for row in rows], **{'indent': 4, 'separators': (',', ': '), 'sort_keys': True, **options})
    def get_html_string(self, attributes=None, **options):
        table = self._with(options)
        names, rows = table._texts()
        def section(part, tag, rows):
            cell = lambda text: '            <%s>%s</%s>\n' % (tag, html.escape(text).replace('\n', '<br>'), tag)
            return '    <%s>\n%s    </%s>\n' % (part, ''.join('        <tr>\n%s        </tr>\n' % ''.join(map(cell, row)) for row in rows), part)
        top = '<table%s>\n' % ''.join(' %s="%s"' % (name, html.escape(value)) for name, value in (attributes or {}).items())
        caption = '    <caption>%s</caption>\n' % html.escape(table.title) if table.title else ''
        return top + caption + section('thead', 'th', [names]) * table.header + section('tbody', 'td', rows) + '</table>'
    def get_formatted_string(self, out_format='text', **options):
        if out_format not in ('text', 'csv', 'json', 'html'):
            raise NotImplementedError('not simulated: PrettyTable as ' + out_format)
        return getattr(self, 'get_string' if out_format == 'text' else 'get_%s_string' % out_format)(**options)

def _filled(names, rows, options):
    table = PrettyTable(names, **options)
    table.add_rows(rows)
    return table
def from_csv(fp, field_names=None, **options):
    lines = fp.read().splitlines()
    delimiter = options.pop('delimiter', None) or max(',;\t|', key=lines[0].count)
    rows = [[cell.strip() for cell in row] for row in csv.reader(lines, delimiter=delimiter)]
    return _filled(field_names or rows.pop(0), rows, options)
def from_db_cursor(cursor, **options):
    return _filled([each[0] for each in cursor.description], cursor.fetchall(), options) if cursor.description else None
def from_json(json_string, **options):
    names, *rows = json.loads(json_string)
    return _filled(names, [[row[name] for name in names] for row in rows], options)
