# One run of a statement: compile it, bind its parameters, send it, and read the rows by their types.
import time
from .. import exc
from ..sql.compiler import Compiled
from ..sql.ddl import DDLElement
from ..sql.dml import Change, Insert
from ..sql.elements import BindParameter, ColumnClause
from .cursor import CursorResult
from .row import row_maker

# The real one keeps as many compiled statements; here only the log tells of that.
REMEMBERED = 500
# So many rows go into one INSERT.
PAGE = 1000

class Execution:
    def __init__(self, connection, statement, sets):
        self.connection, self.dialect, self.sets = connection, connection.dialect, sets or [{}]
        self.began = time.perf_counter()
        keys = list(self.sets[0]) if isinstance(statement, Change) else None
        self.compiled = Compiled(self.dialect, statement, keys, len(self.sets) > 1)
        self.statement = self.compiled.statement

    def run(self):
        compiled = self.compiled
        try:
            self.values = [compiled.values(each, i) for i, each in enumerate(self.sets)]
            sent = [compiled.finished(compiled.marked, each) for each in self.values]
        except Exception as error:
            if isinstance(error, NotImplementedError):
                raise
            given = self.sets if any(self.sets) else None
            raise exc.StatementError(exc._told(error), compiled.string, given, error, code=getattr(error, 'code', None) if isinstance(error, exc.SQLAlchemyError) else None) from error
        is_batched = isinstance(self.statement, Insert) and (compiled.implied or self.statement._things or self.dialect.name == 'postgresql' and not self.statement._conflict)
        if len(sent) > 1 and is_batched:
            return self._result(*self._insert_many(sent))
        parameters = sent[0][1] if len(sent) == 1 else [each for _, each in sent]
        return self._result(*self.connection._send(sent[0][0], parameters, self._badge(), len(sent) > 1))

    def _badge(self):
        now, known = time.perf_counter(), self.connection.engine._compiled_at
        if isinstance(self.statement, DDLElement):
            return 'no key %.5fs' % (now - self.began)
        key = self.compiled.marked, self.compiled.is_many, self.statement._execution_options.get('_purpose')
        if key in known:
            return 'cached since %.4gs ago' % (now - known[key])
        if len(known) >= REMEMBERED:
            del known[next(iter(known))]
        known[key] = now
        return 'generated in %.5fs' % (now - self.began)

    def _insert_many(self, sent):
        """Many rows in one statement. Where something is wanted back in their order, that may take a statement for each."""
        badge, compiled = self._badge(), self.compiled
        is_ordered, pages = bool(self.statement._fetches), [self.values[at:at + PAGE] for at in range(0, len(sent), PAGE)]
        if not is_ordered and compiled.inserted:
            sent = [self._as_one(page, compiled.row_sql, lambda rows: 'VALUES ' + ', '.join(rows)) for page in pages]
        elif self.dialect.name == 'postgresql' and self._is_counted():
            sent = [self._counted(page) for page in pages]
        manner = 'unordered' if not is_ordered else 'ordered' if len(sent) == len(pages) else 'ordered; batch not supported'
        rows, count = [], 0
        for i, (text, parameters) in enumerate(sent, 1):
            head = '%s (insertmanyvalues)' % badge if i == 1 else 'insertmanyvalues'
            names, found, rowcount, _ = self.connection._send(text, parameters, '%s %d/%d (%s)' % (head, i, len(sent), manner))
            rows, count = rows + (found or []), count + rowcount
        return names, rows if names else None, count, None
    def _as_one(self, page, row_sql, joined, after=''):
        compiled = self.compiled
        head, _, tail = compiled.marked.partition('VALUES ' + compiled.row_sql)
        rows = [compiled.finished(row_sql.replace('\1', str(i)), each, '__%d' % i) for i, each in enumerate(page)]
        tail, more = compiled.finished(tail, self.values[0])
        if self.dialect.positional:
            parameters = tuple([value for _, each in rows for value in each]) + more
        else:
            parameters = {**{name: value for _, each in rows for name, value in each.items()}, **more}
        return head + joined([text for text, _ in rows]) + tail + after, parameters
    def _is_counted(self):
        column = self.statement.table.autoincrement_column
        return self.compiled.inserted and column is not None and all(each is not column for each, _ in self.compiled.inserted)
    def _counted(self, page):
        """PostgreSQL numbers the rows of a SELECT in their order."""
        compiled, key = self.compiled, self.statement.table.autoincrement_column
        places = ['p%d' % i for i in range(len(compiled.inserted))]
        casts = ', '.join(['%s::%s' % (place, self.dialect.bare_type(column.type)) for place, (column, _) in zip(places, compiled.inserted)])
        form = 'SELECT %s FROM (VALUES %%s) AS imp_sen(%s, sen_counter) ORDER BY sen_counter' % (casts, ', '.join(places))
        return self._as_one(page, compiled.row_sql[:-1] + ', \1)', lambda rows: form % ', '.join(rows), ', %s AS %s__1' % (key._sql(compiled), key.name))

    def _result(self, names, rows, rowcount, lastrowid):
        statement, compiled, dialect = self.statement, self.compiled, self.dialect
        elements = [each.element for each in statement._selected()] if hasattr(type(statement), '_selected') else []
        elements += compiled.implied
        if rows is not None:
            typed = {each.name: each for each in getattr(statement, '_typed', ())}
            if typed:
                elements = [typed[name] if name in typed else ColumnClause(name) for name in names]
            names = names[:len(elements)] if compiled.implied else names
            if len(elements) == len(names):
                readers = [each.type._for(dialect)._from_db for each in elements]
                rows = [tuple([read(value, dialect) for read, value in zip(readers, row)]) for row in rows]
                names = [each.key if isinstance(each, ColumnClause) and each.name == name else name for each, name in zip(elements, names)]
            else:
                elements = []
        is_hidden = compiled.implied and not statement._fetches
        result = CursorResult(names, [] if is_hidden else rows, [getattr(each, '_base', each) for each in elements])
        result.rowcount, result.lastrowid, result._sent = rowcount, lastrowid, self.values
        if isinstance(statement, Insert):
            result._keys = self._primary_keys(rows if compiled.implied else None, lastrowid)
        return result
    def _primary_keys(self, rows, lastrowid):
        compiled, table = self.compiled, self.statement.table
        given = {column: compiled.plain_name(value._name) for column, value in compiled.inserted if isinstance(value, BindParameter)}
        counts = self.dialect.has_lastrowid and len(self.values) == 1 and not self.statement._rows
        make, keys = row_maker([each.key for each in table.primary_key]), []
        for i, values in enumerate(self.values):
            known = {column: values[name] for column, name in given.items()} if not self.statement._rows else {}
            known.update(zip(compiled.implied, rows[i]) if rows else ())
            keys.append(make(tuple([lastrowid if known.get(each) is None and counts and each is table.autoincrement_column else known.get(each) for each in table.primary_key])))
        return keys
