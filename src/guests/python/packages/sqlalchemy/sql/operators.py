# The operators of all that stands for a column. Each makes an element of an expression.
from .._absent import Partial
from .. import types

class ColumnOperators(Partial):
    def __hash__(self):
        return id(self)
    def _operate(self, operator, other, reverse=False, type_=None):
        left = self.__clause_element__()
        right = elements.expression(other, left)
        if type_ is None:
            type_ = types.Boolean() if operator in elements.OPPOSITE else left.type if left.type is not types.NULLTYPE else right.type
            if type_._family == 'integer' and right.type._family == 'number':
                type_ = right.type
        if operator == '+' and type_._family == 'text':
            operator = '||'
        return elements.BinaryExpression(*((right, operator, left) if reverse else (left, operator, right)), type_)
    def _compare(self, operator, other):
        if other is None or isinstance(other, elements.Null):
            if operator not in ('=', '!='):
                raise elements.exc.ArgumentError("Only '=', '!=', 'is_()', 'is_not()', 'is_distinct_from()', 'is_not_distinct_from()' operators can be used with None/True/False")
            return self._operate('IS' if operator == '=' else 'IS NOT', elements.Null())
        return self._operate(operator, elements.Truth(other) if isinstance(other, bool) else other)
    def __eq__(self, other): return self._compare('=', other)
    def __ne__(self, other): return self._compare('!=', other)
    def __lt__(self, other): return self._compare('<', other)
    def __le__(self, other): return self._compare('<=', other)
    def __gt__(self, other): return self._compare('>', other)
    def __ge__(self, other): return self._compare('>=', other)
    def __add__(self, other): return self._operate('+', other)
    def __radd__(self, other): return self._operate('+', other, True)
    def __sub__(self, other): return self._difference(self._operate('-', other))
    def __rsub__(self, other): return self._difference(self._operate('-', other, True))
    def __mul__(self, other): return self._operate('*', other)
    def __rmul__(self, other): return self._operate('*', other, True)
    def __mod__(self, other): return self._operate('%', other)
    def __truediv__(self, other): return self._quotient(self._operate('/', other))
    def __rtruediv__(self, other): return self._quotient(self._operate('/', other, True))
    def __floordiv__(self, other): return self._operate('//', other)
    def __neg__(self): return elements.UnaryExpression(self.__clause_element__(), '-', '', self.__clause_element__().type)
    def __and__(self, other): return elements.and_(self, other)
    def __or__(self, other): return elements.or_(self, other)
    def __invert__(self): return self.__clause_element__()._negated()
    def _difference(self, made):
        if made.left.type._family == made.right.type._family == 'time':
            made.type = types.Integer() if isinstance(made.type, types.Date) else types.Interval()
        return made
    def _quotient(self, made):
        if made.type._family == 'integer':
            made.type = types.Numeric()
        return made
    def __getitem__(self, index):
        own = self.__clause_element__()
        if own.type._family not in ('json', 'array'):
            raise NotImplementedError("Operator 'getitem' is not supported on this expression")
        return functions.Indexed(own, index)
    def __contains__(self, other):
        raise NotImplementedError("Operator 'contains' is not supported on this expression")

    def is_(self, other):
        return self._operate('IS', elements.constant(other))
    def is_not(self, other):
        return self._operate('IS NOT', elements.constant(other))
    def is_distinct_from(self, other):
        return self._operate('IS DISTINCT FROM', elements.constant(other))
    def is_not_distinct_from(self, other):
        return ~self.is_distinct_from(other)
    def in_(self, other):
        return self._operate('IN', elements.choices(other, self.__clause_element__()))
    def not_in(self, other):
        return ~self.in_(other)
    def between(self, low, high):
        own = self.__clause_element__()
        return self._operate('BETWEEN', elements.Phrase('{} AND {}', elements.expression(low, own), elements.expression(high, own)))
    def _like(self, operator, other, escape, pattern=None, autoescape=False):
        if autoescape:
            escape = escape or '/'
            other = other.replace(escape, escape * 2).replace('%', escape + '%').replace('_', escape + '_')
        made = self._operate(operator, other)
        made.escape, made.pattern = escape, pattern
        return made
    def like(self, other, escape=None): return self._like('LIKE', other, escape)
    def ilike(self, other, escape=None): return self._like('ILIKE', other, escape)
    def not_like(self, other, escape=None): return ~self.like(other, escape)
    def not_ilike(self, other, escape=None): return ~self.ilike(other, escape)
    def startswith(self, other, escape=None, autoescape=False): return self._like('LIKE', other, escape, '_%', autoescape)
    def endswith(self, other, escape=None, autoescape=False): return self._like('LIKE', other, escape, '%_', autoescape)
    def istartswith(self, other, escape=None, autoescape=False): return self._like('ILIKE', other, escape, '_%', autoescape)
    def iendswith(self, other, escape=None, autoescape=False): return self._like('ILIKE', other, escape, '%_', autoescape)
    def icontains(self, other, escape=None, autoescape=False): return self._like('ILIKE', other, escape, '%_%', autoescape)
    def contains(self, other, escape=None, autoescape=False):
        own = self.__clause_element__().type
        if own._only == 'postgresql' and own._family in ('json', 'array'):
            return self._operate('@>', other, type_=types.Boolean())
        return self._like('LIKE', other, escape, '%_%', autoescape)
    isnot, notin_, notlike, notilike = is_not, not_in, not_like, not_ilike
    def concat(self, other):
        return self._operate('||', other)
    def op(self, opstring, precedence=0, is_comparison=False, return_type=None):
        type_ = types.Boolean() if is_comparison else return_type and types._instance(return_type)
        return lambda other: self._operate(opstring, other, type_=type_)
    def bool_op(self, opstring, precedence=0):
        return self.op(opstring, precedence, True)
    def asc(self): return elements.asc(self)
    def desc(self): return elements.desc(self)
    def nulls_first(self): return elements.nulls_first(self)
    def nulls_last(self): return elements.nulls_last(self)
    nullsfirst, nullslast = nulls_first, nulls_last
    def distinct(self): return elements.distinct(self)
    def collate(self, collation): return functions.collate(self, collation)
    def cast(self, type_): return functions.cast(self, type_)
    def label(self, name): return elements.Label(name, self.__clause_element__())

# The two modules are made of this class, and put themselves here.
elements = functions = None
