# INSERT ... ON CONFLICT, as PostgreSQL and SQLite both have it.
from ..sql import dml
from ..sql.elements import condition, element_of

class Insert(dml.Insert):
    @property
    def excluded(self):
        return self.table.alias('excluded').c
    def _on_conflict(self, constraint, index_elements, index_where, action):
        def clause(insert, compiler):
            target = ''
            if constraint is not None:
                target = ' ON CONSTRAINT ' + compiler.name(getattr(constraint, 'name', constraint))
            elif index_elements is not None:
                target = ' (%s)' % ', '.join([compiler.name(each if isinstance(each, str) else element_of(each).name) for each in index_elements])
            if index_where is not None:
                compiler.is_bare = True
                target += ' WHERE ' + condition(index_where)._sql(compiler)
                compiler.is_bare = False
            return ' ON CONFLICT%s DO %s' % (target, action(compiler))
        return self._copy(_conflict=clause)
    def on_conflict_do_nothing(self, index_elements=None, index_where=None, constraint=None):
        return self._on_conflict(constraint, index_elements, index_where, lambda compiler: 'NOTHING')
    def on_conflict_do_update(self, index_elements=None, index_where=None, set_=None, where=None, constraint=None):
        action = lambda compiler: 'UPDATE SET ' + self._assignments(compiler, set_) + ('' if where is None else ' WHERE ' + condition(where)._sql(compiler))
        return self._on_conflict(constraint, index_elements, index_where, action)
