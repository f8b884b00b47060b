# The elements of expressions. Each writes its own SQL with `_sql(compiler)`.
import re
import sys
from .._absent import Partial
from .._release import LEGACY
from .. import exc, types
from . import operators
operators.elements = sys.modules[__name__]

_PAIRS = [('=', '!='), ('<', '>='), ('>', '<='), ('IS', 'IS NOT'), ('IN', 'NOT IN'), ('LIKE', 'NOT LIKE'), ('ILIKE', 'NOT ILIKE'),
    ('BETWEEN', 'NOT BETWEEN'), ('IS DISTINCT FROM', 'IS NOT DISTINCT FROM')]
OPPOSITE = dict(_PAIRS + [(b, a) for a, b in _PAIRS])
_BINDING = {'*': 8, '/': 8, '//': 8, '%': 8, '+': 7, '-': 7, '||': 5, '@>': 5, 'AND': 3, 'OR': 2, **{each: 5 for each in OPPOSITE}}

class Anonymous:
    """A name that gets its number when the statement is written: count_1."""
    def __init__(self, stem):
        self.stem = stem

class ClauseElement(Partial):
    _parts = ()  # The attributes that hold elements, or lists of them.
    _binding = 100
    operator = None
    def _copy(self, **changes):
        made = object.__new__(type(self))
        made.__dict__.update(self.__dict__)
        made.__dict__.update(changes)
        return made
    def _children(self):
        found = []
        for name in self._parts:
            part = getattr(self, name)
            found.extend(part if isinstance(part, list) else [] if part is None else [part])
        return found
    def _walk(self):
        yield self
        for child in self._children():
            yield from child._walk()
    def _froms(self):
        return [each for child in self._children() for each in child._froms()]
    def _replaced(self, replace):
        """A copy in which every element for which `replace` has another is exchanged."""
        other = replace(self)
        if other is not None or not self._parts:
            return self if other is None else other
        changed = lambda part: [each._replaced(replace) for each in part] if isinstance(part, list) else None if part is None else part._replaced(replace)
        return self._copy(**{name: changed(getattr(self, name)) for name in self._parts})
    def _within(self, compiler, operator):
        """Its SQL as an operand."""
        text = self._sql(compiler)
        is_loose = self._binding <= _BINDING.get(operator, 9) and not (self.operator == operator and operator in ('+', '*', '||', 'AND', 'OR'))
        return '(%s)' % text if is_loose else text
    def _as_condition(self, compiler, operator=None):
        return self._sql(compiler) if operator is None else self._within(compiler, operator)
    def _negated(self):
        return Negation(self)
    def __clause_element__(self):
        return self
    def _inspected(self):
        return self
    def self_group(self, against=None):
        return Phrase('({})', self, type_=self.type) if self._binding < 100 else self
    def compile(self, bind=None, dialect=None, compile_kwargs=None):
        from .compiler import Compiled
        from ..dialects.default import DEFAULT
        return Compiled(dialect or (DEFAULT if bind is None else bind.dialect), self, **(compile_kwargs or {}))
    def __str__(self):
        return self.compile().string
    def __bool__(self):
        raise TypeError('Boolean value of this clause is not defined')

class Executable:
    _execution_options = {}
    def execution_options(self, **options):
        return self._copy(_execution_options={**self._execution_options, **options})

class ColumnElement(operators.ColumnOperators, ClauseElement):
    type = types.NULLTYPE
    key, primary_key, foreign_keys = None, False, frozenset()
    _stem = 'anon'  # Of its label, where it is selected without one.
    _origin = None  # What it stands for, in an alias or a subquery.
    _entity = None  # The mapped class by which it was named.
    _plain = None
    @property
    def _base(self):
        """Itself, without what the ORM has noted on it."""
        return self if self._plain is None else self._plain
    def _noted(self, **notes):
        return self._copy(_plain=self._base, **notes)
    def _anonymous(self):
        return self._base.__dict__.setdefault('_own_name', Anonymous(self._stem))
    @property
    def expression(self):
        return self
    def _no_attribute(self, name):
        return "Neither %r object nor 'Comparator' object has an attribute %r" % (type(self).__name__, name)

class _Value(ColumnElement):
    """As a condition it needs a comparison, where the database has no type for truth."""
    def _as_condition(self, compiler, operator=None):
        return self._sql(compiler) + (' = 1' if self.type._family == 'truth' and not compiler.dialect.native_boolean else '')

class ColumnClause(_Value):
    def __init__(self, text, type_=None, is_literal=False):
        self.name = self.key = text
        self.type, self.is_literal, self.table = types._instance(type_), is_literal, None
    def _froms(self):
        return [] if self.table is None else [self.table]
    def _sql(self, compiler):
        name = self.name if self.is_literal else compiler.name(self.name)
        return name if self.table is None or compiler.is_bare else '%s.%s' % (self.table._reference(compiler), name)

REQUIRED = object()

class BindParameter(_Value):
    def __init__(self, key, value=REQUIRED, type_=None, unique=False, expanding=False, callable_=None):
        self.key, self.value, self.expanding, self.callable = key, value, expanding, callable_
        self.type = types._of_value(value) if type_ is None else types._instance(type_)
        self._name = Anonymous(re.sub(r'\W+', '_', key or 'param').strip('_')) if unique or key is None else key
        self._stem = 'anon'
    def _sql(self, compiler):
        return compiler.bind(self)

class Null(ColumnElement):
    def _sql(self, compiler):
        return 'NULL'

class Truth(ColumnElement):
    type = types.Boolean()
    def __init__(self, value):
        self.value = value
    def _sql(self, compiler):
        return str(int(self.value)) if compiler.dialect.name == 'sqlite' else str(self.value).lower()
    _as_condition = _Value._as_condition
    def _negated(self):
        return Truth(not self.value)

class Phrase(ColumnElement):
    """SQL with a {} for each of its elements."""
    _parts = ('items',)
    def __init__(self, form, *items, type_=None):
        self.form, self.items, self.type = form, list(items), types._instance(type_)
    def _sql(self, compiler):
        return self.form.format(*[each._sql(compiler) for each in self.items])

class Tuple(Phrase):
    def __init__(self, *items):
        super().__init__('(%s)' % ', '.join(['{}'] * len(items)), *[expression(each) for each in items])

class BinaryExpression(ColumnElement):
    _parts = ('left', 'right')
    escape = pattern = None
    def __init__(self, left, operator, right, type_):
        self.left, self.operator, self.right, self.type = left, operator, right, type_
        self._binding = _BINDING.get(operator, 0)
    def _negated(self):
        return self._copy(operator=OPPOSITE[self.operator]) if self.operator in OPPOSITE else Negation(self)
    def __bool__(self):
        # Lists and dictionaries of columns compare them.
        if self.operator in ('=', '!=', 'IS', 'IS NOT'):
            return (self.left._base is getattr(self.right, '_base', None)) == (self.operator in ('=', 'IS'))
        return super().__bool__()
    def _sql(self, compiler):
        operator, dialect = self.operator, compiler.dialect
        left, right = self.left._within(compiler, operator), self.right._within(compiler, operator)
        if operator.endswith('LIKE'):
            return self._like(left, right, dialect)
        if operator == '||' and dialect.name == 'mysql':
            return 'concat(%s)' % ', '.join([text[7:-1] if side.operator == '||' else text for side, text in ((self.left, left), (self.right, right))])
        if operator == '/' and not LEGACY:
            right = dialect.divisor(right, self.right.type)
        if operator == '//':
            is_whole = self.right.type._family == self.left.type._family == 'integer' and dialect.name != 'mysql'
            return ('%s / %s' if is_whole else 'FLOOR(%s / %s)') % (left, right)
        text = '%s %s %s' % (left, dialect.operators.get(operator, operator), right)
        return '(%s)' % text if operator == 'NOT IN' else text
    def _like(self, left, right, dialect):
        operator = self.operator
        if 'ILIKE' in operator and dialect.name != 'postgresql':
            left, operator, right = 'lower(%s)' % left, operator.replace('ILIKE', 'LIKE'), 'lower(%s)' % right
        if self.pattern:
            pieces = [right if each == '_' else "'%'" for each in self.pattern]
            right = 'concat(%s)' % ', '.join(pieces) if dialect.name == 'mysql' else ' || '.join(pieces)
        return '%s %s %s%s' % (left, operator, right, " ESCAPE '%s'" % self.escape if self.escape else '')
    def _as_condition(self, compiler, operator=None):
        text = super()._as_condition(compiler, operator)
        return '(%s)' % text if self.pattern else text

class BooleanClauseList(ColumnElement):
    _parts, type = ('clauses',), types.Boolean()
    def __init__(self, operator, clauses):
        self.operator, self.clauses, self._binding = operator, clauses, _BINDING[operator] if clauses else 100
    def _sql(self, compiler):
        return (' %s ' % self.operator).join([each._as_condition(compiler, self.operator) for each in self.clauses])

class Negation(ColumnElement):
    _parts, type, _binding = ('element',), types.Boolean(), 5
    def __init__(self, element):
        self.element = element
    def _negated(self):
        return self.element
    def _sql(self, compiler):
        if isinstance(self.element, _Value) and self.element.type._family == 'truth' and not compiler.dialect.native_boolean:
            return self.element._sql(compiler) + ' = 0'
        return 'NOT ' + self.element._within(compiler, '=')

class UnaryExpression(ColumnElement):
    _parts = ('element',)
    def __init__(self, element, before, after, type_=types.NULLTYPE):
        self.element, self.before, self.after, self.type = element, before, after, type_
    def _sql(self, compiler):
        return self.before + (self.element._within(compiler, '*') if self.before == '-' else self.element._sql(compiler)) + self.after

class Label(ColumnElement):
    _parts = ('element',)
    def __init__(self, name, element, type_=None):
        self.name = Anonymous(getattr(element, 'name', None) or 'anon') if name is None else name
        self.key, self.element = name, element.element if isinstance(element, Label) else expression(element)
        self.type = self.element.type if type_ is None else types._instance(type_)
        self._binding, self._entity = self.element._binding, getattr(self.element, '_entity', None)
    def _sql(self, compiler):
        if compiler.is_ordering and self._base in compiler.scope.labels:
            return compiler.name(self.name)
        return self.element._sql(compiler)

class LabelReference(ColumnElement):
    """A word in ORDER BY or GROUP BY."""
    def __init__(self, word):
        self.word = word
    def _sql(self, compiler):
        return compiler.referred(self.word)

_PARAMETER = re.compile(r'(?<![:\w\\]):(\w+)(?![:\w])')

class TextClause(Executable, ClauseElement):
    type, key, _entity, _typed, _binding = types.NULLTYPE, None, None, (), 100
    def __init__(self, text):
        self.text, self._binds = text, {name: BindParameter(name) for name in _PARAMETER.findall(text)}
    def bindparams(self, *binds, **values):
        given = {**{each.key: each for each in binds}, **{name: BindParameter(name, value) for name, value in values.items()}}
        for name in given:
            if name not in self._binds:
                raise exc.ArgumentError("This text() construct doesn't define a bound parameter named %r" % name)
        return self._copy(_binds={**self._binds, **given})
    def columns(self, *columns, **typed):
        return self._copy(_typed=[expression(each) for each in columns] + [ColumnClause(name, type_) for name, type_ in typed.items()])
    def _sql(self, compiler):
        return _PARAMETER.sub(lambda found: compiler.bind(self._binds[found.group(1)]), self.text).replace('\\:', ':')
    def __invert__(self):
        return Negation(self)
    def __and__(self, other):
        return and_(self, other)

def element_of(thing):
    """The element that something stands for, or None."""
    return thing.__clause_element__() if hasattr(type(thing), '__clause_element__') else None

def expression(thing, beside=None):
    """An element; a plain value becomes a parameter, named and typed after what it stands beside."""
    found = element_of(thing)
    if found is None:
        if hasattr(type(thing), '__mapper__'):
            raise exc.ArgumentError('SQL expression element or literal value expected, got %r.' % (thing,))
        if beside is None:
            return Null() if thing is None else BindParameter(None, thing)
        name = getattr(beside, '_bind_stem', None) or (beside.key if isinstance(beside, ColumnClause) and isinstance(beside.key, str) else None)
        return BindParameter(name, thing, types._of_value(thing, beside.type), unique=True)
    if isinstance(found, BindParameter) and found.type is types.NULLTYPE and beside is not None:
        return found._copy(type=beside.type)
    return found.scalar_subquery() if hasattr(type(found), 'scalar_subquery') else found

def constant(thing):
    return Null() if thing is None else Truth(thing) if isinstance(thing, bool) else thing

def choices(things, beside):
    """The right side of IN."""
    found = element_of(things)
    if isinstance(found, BindParameter):
        return found._copy(expanding=True, type=beside.type)
    if found is not None:
        return Phrase('({})', found) if isinstance(found, TextClause) else expression(found.select() if hasattr(type(found), 'select') else found)
    if isinstance(things, (str, bytes)) or not hasattr(things, '__iter__'):
        raise exc.ArgumentError('IN expression list, SELECT construct, or bound parameter object expected, got %r.' % (things,))
    things = list(things)
    if any(element_of(each) is not None for each in things):
        return Tuple(*[expression(each, beside) for each in things])
    return expression(things[0] if things else None, beside)._copy(value=things, expanding=True)

def condition(thing):
    if isinstance(thing, str):
        raise exc.ArgumentError('Textual SQL expression %r should be explicitly declared as text(%r)' % (shortened(thing), shortened(thing)))
    if element_of(constant(thing)) is None:
        raise exc.ArgumentError('SQL expression for WHERE/HAVING role expected, got %r.' % (thing,))
    return expression(constant(thing))

def shortened(text):
    return text if len(text) <= 25 else text[:25] + '...'

def ordering(thing):
    if not isinstance(thing, str) and element_of(thing) is None:
        raise exc.ArgumentError('ORDER BY expression expected, got %r.' % (thing,))
    return LabelReference(thing) if isinstance(thing, str) else expression(thing)

def _connected(operator, things):
    clauses, neutral = [condition(each) for each in things], operator == 'AND'
    for each in clauses:
        if isinstance(each, Truth) and each.value != neutral:
            return each
    kept = [each for each in clauses if not isinstance(each, Truth) and not (isinstance(each, BooleanClauseList) and not each.clauses)] or clauses[:1]
    return kept[0] if len(kept) == 1 else BooleanClauseList(operator, kept)

def and_(*clauses): return _connected('AND', clauses)
def or_(*clauses): return _connected('OR', clauses)
def not_(clause): return condition(clause)._negated()
def asc(column): return UnaryExpression(ordering(column), '', ' ASC')
def desc(column): return UnaryExpression(ordering(column), '', ' DESC')
def nulls_first(column): return UnaryExpression(ordering(column), '', ' NULLS FIRST')
def nulls_last(column): return UnaryExpression(ordering(column), '', ' NULLS LAST')
def distinct(column): return UnaryExpression(expression(column), 'DISTINCT ', '', expression(column).type)
def between(column, low, high): return expression(column).between(low, high)
def text(text): return TextClause(text)
def column(text, type_=None): return ColumnClause(text, type_)
def literal_column(text, type_=None): return ColumnClause(text, type_, True)
def literal(value, type_=None): return BindParameter(None, value, type_)._copy(_stem='param')
def null(): return Null()
def true(): return Truth(True)
def false(): return Truth(False)
bindparam, label, tuple_ = BindParameter, Label, Tuple
