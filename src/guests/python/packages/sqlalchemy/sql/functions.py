# func, and the expressions that are written like functions: CAST, CASE, EXTRACT, OVER, parts of JSON.
import sys
from .._absent import no_options
from .. import types
from . import operators
from .elements import BindParameter, ColumnClause, ColumnElement, Executable, Phrase, and_, condition, element_of, expression, ordering
operators.functions = sys.modules[__name__]

_RETURNS = {'count': types.Integer, 'now': types.DateTime, 'current_timestamp': types.DateTime, 'localtimestamp': types.DateTime,
    'current_date': types.Date, 'current_time': types.Time, 'concat': types.String, 'char_length': types.Integer,
    'rank': types.Integer, 'dense_rank': types.Integer}
_AS_ARGUMENT = ('max', 'min', 'sum', 'coalesce')
_WORDS = ('current_timestamp', 'current_date', 'current_time', 'current_user', 'localtime', 'localtimestamp', 'session_user')

def listed(things):
    return [] if things is None else list(things) if isinstance(things, (list, tuple)) else [things]

class Function(Executable, ColumnElement):
    _parts = ('clauses',)
    def __init__(self, name, *args, type_=None):
        if name.lower() in _RETURNS or name.lower() in _AS_ARGUMENT:
            name = name.lower()
        self.name = self._stem = self._bind_stem = name
        self.clauses = [ColumnClause('*', is_literal=True)] if name == 'count' and not args else [expression(each, None if each is None else self) for each in args]
        typed = [each.type for each in self.clauses if each.type is not types.NULLTYPE]
        self.type = types._instance(type_ or (typed[0] if name in _AS_ARGUMENT and typed else _RETURNS.get(name)))
    def _sql(self, compiler):
        name = compiler.dialect.functions.get(self.name, self.name)
        if name.lower() in _WORDS and not self.clauses:
            return name.upper()
        return '%s(%s)' % (name, ', '.join([each._sql(compiler) for each in self.clauses]))
    def over(self, partition_by=None, order_by=None, **options):
        return over(self, partition_by, order_by, **options)
    def filter(self, *criteria):
        return Phrase('{} FILTER (WHERE {})', self, and_(*criteria), type_=self.type)
    def select(self):
        from .selects import Select
        return Select(self)

class _Functions:
    def __init__(self, path=''):
        self._path = path
    def __getattr__(self, name):
        if name.startswith('__'):
            raise AttributeError(name)
        return _Functions((self._path and self._path + '.') + name.rstrip('_'))
    def __call__(self, *args, **options):
        special = {'cast': cast, 'extract': extract}.get(self._path)
        return special(*args) if special else Function(self._path, *args, **options)
func = _Functions()

def over(element, partition_by=None, order_by=None, **options):
    no_options('over', options)
    groups = [(word, [ordering(each) for each in listed(things)]) for word, things in (('PARTITION BY ', partition_by), ('ORDER BY ', order_by))]
    form = ' '.join([word + ', '.join(['{}'] * len(items)) for word, items in groups if items])
    return Phrase('{} OVER (%s)' % form, element, *groups[0][1], *groups[1][1], type_=element.type)

class Cast(ColumnElement):
    _parts = ('clause',)
    def __init__(self, clause, type_):
        self.type = types._instance(type_)
        self.clause = BindParameter(None, clause, self.type) if element_of(clause) is None else expression(clause)
        self._kept_name = self.clause.name if isinstance(self.clause, ColumnClause) else None
    def _sql(self, compiler):
        return 'CAST(%s AS %s)' % (self.clause._sql(compiler), compiler.dialect.cast_name(self.type))
cast = Cast

def type_coerce(clause, type_):
    return BindParameter(None, clause, type_) if element_of(clause) is None else Phrase('{}', expression(clause), type_=type_)

def case(*whens, value=None, else_=None):
    if len(whens) == 1 and isinstance(whens[0], (dict, list)):
        whens = whens[0].items() if isinstance(whens[0], dict) else whens[0]
    form, items, results = 'CASE', [], []
    if value is not None:
        form, items = 'CASE {}', [expression(value)]
    for when, then in whens:
        when = condition(when) if value is None else expression(when)
        form += ' WHEN ({}) THEN {}' if when._binding < 100 else ' WHEN {} THEN {}'
        results.append(expression(then))
        items += [when, results[-1]]
    if else_ is not None:
        form += ' ELSE {}'
        items.append(expression(else_))
    return Phrase(form + ' END', *items, type_=results[-1].type)

class Extract(ColumnElement):
    _parts, type = ('expr',), types.Integer()
    _STRFTIME = {'year': 'Y', 'month': 'm', 'day': 'd', 'hour': 'H', 'minute': 'M', 'second': 'S', 'doy': 'j', 'dow': 'w', 'week': 'W', 'epoch': 's'}
    def __init__(self, field, expr):
        self.field, self.expr = field, expression(expr)
    def _sql(self, compiler):
        if compiler.dialect.name == 'sqlite':
            return "CAST(STRFTIME('%%%s', %s) AS INTEGER)" % (self._STRFTIME[self.field.lower()], self.expr._sql(compiler))
        return 'EXTRACT(%s FROM %s)' % (self.field, self.expr._sql(compiler))
extract = Extract

def collate(element, collation):
    element = expression(element)
    return Phrase('{} COLLATE ' + (collation if collation.islower() else '"%s"' % collation), element, type_=element.type)

def any_(element):
    return Phrase('ANY ({})', expression(element))

def all_(element):
    return Phrase('ALL ({})', expression(element))

class Indexed(ColumnElement):
    """`column['key']` of JSON, `column[1]` of an array."""
    _parts, _is_plain = ('left',), False
    def __init__(self, left, index):
        self.left, self.index = left, index
        self.type = left.type if left.type._family == 'json' else left.type.item_type
    def _as(self, type_):
        return self._copy(type=type_, _is_plain=True)
    def as_string(self): return self._as(types.String())
    def as_integer(self): return self._as(types.Integer())
    def as_float(self): return self._as(types.Float())
    def as_boolean(self): return self._as(types.Boolean())
    astext = property(lambda self: self._as(types.Text()))
    def _sql(self, compiler):
        left, name = self.left._sql(compiler), compiler.dialect.name
        bound = lambda value: BindParameter(self.left.key, value, unique=True)._sql(compiler)
        steps = listed(self.index)
        if self.left.type._family == 'array':
            return '%s[%s]' % (left, bound(self.index))
        if name in ('postgresql', 'default'):
            arrow, path = ('#>', '{%s}' % ', '.join(map(str, steps))) if isinstance(self.index, tuple) else ('->', self.index)
            text = '%s %s%s %s' % (left, arrow, '>' * self._is_plain, bound(path))
            return 'CAST(%s AS %s)' % (text, self.type.compile(compiler.dialect)) if self._is_plain and not isinstance(self.type, types.Text) else '(%s)' % text
        text = 'JSON_EXTRACT(%s, %s)' % (left, bound('$' + ''.join(['[%d]' % each if isinstance(each, int) else '."%s"' % each for each in steps])))
        if name == 'sqlite':
            return text if self._is_plain else 'JSON_QUOTE(%s)' % text
        if not self._is_plain or self.type._family == 'truth':
            return text
        form = {'text': 'JSON_UNQUOTE(%s)', 'integer': 'CAST(%s AS SIGNED INTEGER)'}.get(self.type._family, '%s+0.0000000000000000000000')
        return "CASE %s WHEN 'null' THEN NULL ELSE %s END" % (text, form % text)

now, count, coalesce, concat, current_timestamp = func.now, func.count, func.coalesce, func.concat, func.current_timestamp
