# Writes a statement for a database, and puts its parameters into the form that the driver wants.
import datetime
import decimal
import re
from .. import exc
from .elements import REQUIRED, Anonymous, Label

# A parameter stands between two of these until the whole text is there, since parts are not written in their order.
MARK = '\0'

class _Scope:
    def __init__(self, froms, selected):
        self.froms, self.selected = [leaf for each in froms for leaf in each._leaves()], selected
        self.labels = {each.element._base for each in selected if isinstance(each.element, Label)}

class Compiled:
    is_bare = is_ordering = is_recursive = False
    inserted = implied = ()
    def __init__(self, dialect, statement, column_keys=None, is_many=False, literal_binds=False, render_postcompile=False):
        self.dialect, self.column_keys, self.is_many, self.literal_binds = dialect, column_keys, is_many, literal_binds
        self.binds, self.defaults, self.ctes, self.scopes, self.given = {}, {}, {}, [], {}
        self._numbered, self._counts = {}, {}
        self.statement = statement._written() if hasattr(type(statement), '_written') else statement
        text = self.statement._sql(self)
        if self.ctes:
            text = 'WITH %s%s\n %s' % ('RECURSIVE ' * self.is_recursive, ', \n'.join(self.ctes.values()), text)
        self.marked = text
        self.string = self.finished(text, self.params)[0] if render_postcompile else self.finished(text, None)[0]
    def __str__(self):
        return self.string
    @property
    def params(self):
        return {name: self.given.get(name, None if bind.value is REQUIRED else bind.value) for name, bind in self.binds.items()}

    def enter(self, froms, selected, values):
        self.scopes.append(_Scope(froms, selected))
        self.given.update(values)
    def leave(self):
        self.scopes.pop()
    @property
    def scope(self):
        return self.scopes[-1]
    def plain_name(self, name):
        if isinstance(name, tuple):
            return '_'.join([self.plain_name(each) for each in name])
        if not isinstance(name, Anonymous):
            return name
        if name not in self._numbered:
            self._counts[name.stem] = self._counts.get(name.stem, 0) + 1
            self._numbered[name] = '%s_%d' % (name.stem, self._counts[name.stem])
        return self._numbered[name]
    def name(self, name):
        return self.dialect.quote(self.plain_name(name))
    def referred(self, word):
        if not self.scopes:
            return word
        for each in self.scope.selected:
            if self.plain_name(each.name) == word or getattr(each.element, 'key', None) == word:
                return self.name(each.name) if each.is_labelled and (isinstance(each.element, Label) or self.plain_name(each.name) == word) else each.element._sql(self)
        for source in self.scope.froms:
            if word in source.c:
                return source.c[word]._sql(self)
        raise exc.CompileError("Can't resolve label reference for ORDER BY / GROUP BY / DISTINCT etc. "
            'Textual SQL expression %r should be explicitly declared as text(%r)' % (word, word))

    def bind(self, bind):
        if self.literal_binds:
            value = None if bind.value is REQUIRED else bind.value
            return '(%s)' % ', '.join([self.literal(each, bind.type) for each in value]) if bind.expanding else self.literal(value, bind.type)
        name = self.plain_name(bind._name)
        self.binds.setdefault(name, bind)
        return MARK + name + MARK
    def literal(self, value, type_=None):
        if type_ is not None and type_._family in ('text', 'uuid'):
            value = type_._to_db(value, self.dialect)
        if value is None:
            return 'NULL'
        if isinstance(value, bool):
            return str(int(value)) if self.dialect.name == 'sqlite' else str(value).lower()
        if isinstance(value, (int, float, decimal.Decimal)):
            return str(value)
        if isinstance(value, (datetime.date, datetime.time)) and type_ is not None:
            value = type_._to_db(value, self.dialect)
        return "'%s'" % str(value).replace("'", "''")

    def values(self, given, group=None):
        """What each parameter is in one execution, before its type has had it."""
        found = {}
        for name, bind in self.binds.items():
            value = given[name] if name in given else self.given[name] if name in self.given else bind.callable() if bind.callable else bind.value
            if value is REQUIRED:
                where = '' if not group else ', in parameter group %d' % group
                raise exc.InvalidRequestError('A value is required for bind parameter %r%s' % (name, where), code='cd3x')
            found[name] = value
        for name, default in self.defaults.items():
            found[name] = default._value(found)
        return found
    def finished(self, marked, values, suffix=''):
        """The text and the parameters for the driver. Without values, lists are not spread yet."""
        dialect, pieces, pairs, spread = self.dialect, marked.split(MARK), [], []
        for i, piece in enumerate(pieces):
            if i % 2 == 0:
                pieces[i] = piece.replace('%', '%%') if 'format' in dialect.paramstyle else piece
                continue
            bind = self.binds[piece]
            type_, name = bind.type._for(dialect), piece if piece.isidentifier() else re.sub(r'\W', '_', piece)
            if not bind.expanding:
                pieces[i] = dialect.placeholder(name + suffix, type_)
                if values is not None:
                    pairs.append((name + suffix, type_._to_db(values[piece], dialect)))
            elif values is None:
                pieces[i] = '(__[POSTCOMPILE_%s])' % name
            else:
                pieces[i] = self._spread(name, values[piece], type_, pairs if dialect.positional else spread, pieces[i - 1])
        return ''.join(pieces), tuple([value for _, value in pairs]) if dialect.positional else dict(pairs + spread)
    def _spread(self, name, values, type_, pairs, before):
        def one(name, value):
            pairs.append((name, type_._to_db(value, self.dialect)))
            return self.dialect.placeholder(name, type_)
        if not values:
            return self.dialect.empty_set(before.endswith('NOT IN '))
        if isinstance(values[0], tuple):
            rows = ['(%s)' % ', '.join([one('%s_%d_%d' % (name, i, k), each) for k, each in enumerate(row, 1)]) for i, row in enumerate(values, 1)]
            return '(%s%s)' % ('VALUES ' * (self.dialect.name == 'sqlite'), ', '.join(rows))
        return '(%s)' % ', '.join([one('%s_%d' % (name, i), each) for i, each in enumerate(values, 1)])
