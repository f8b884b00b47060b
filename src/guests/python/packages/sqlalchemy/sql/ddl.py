# CREATE and DROP, and the order in which tables need each other.
from contextlib import contextmanager
from .. import event, exc, types
from .constraints import CheckConstraint
from .elements import ClauseElement, Executable

class DDLElement(Executable, ClauseElement):
    def _sql(self, compiler):
        compiler.is_bare = compiler.literal_binds = True
        return self._ddl(compiler)

class DDL(DDLElement):
    def __init__(self, statement):
        self.statement = statement
    def _ddl(self, compiler):
        return self.statement
    def __call__(self, target, connection, **options):
        connection.execute(DDL(self.statement % {'table': getattr(target, 'name', ''), 'fullname': getattr(target, 'fullname', '')}))

class CreateTable(DDLElement):
    def __init__(self, element, if_not_exists=False, _later=()):
        self.element, self.if_not_exists, self._later = element, if_not_exists, _later
    def _ddl(self, compiler):
        table, dialect = self.element, compiler.dialect
        lines = [self._column(each, compiler) for each in table.c]
        constraints = [table.primary_key] * (len(table.primary_key) > 0 and not dialect.has_inline_key(table)) + sorted(table._constraints, key=lambda each: each._order)
        lines += [each._ddl(compiler) for each in constraints if each not in self._later]
        head = ' '.join(['CREATE', *table._prefixes, 'TABLE'] + ['IF NOT EXISTS'] * self.if_not_exists)
        return '\n%s %s (\n\t%s\n)%s\n\n' % (head, table._sql(compiler), ', \n\t'.join(lines), dialect.table_options(table))
    def _column(self, column, compiler):
        try:
            if column.type is types.NULLTYPE:
                for key in column.foreign_keys:
                    key.column
                raise exc.CompileError("Can't generate DDL for NullType(); did you forget to specify a type on this Column?")
            text = '%s %s' % (compiler.name(column.name), compiler.dialect.column_spec(column, compiler))
        except exc.CompileError as error:
            raise exc.CompileError("(in table '%s', column '%s'): %s" % (column.table.name, column.name, error.args[0])) from error
        return ' '.join([text] + [each._ddl(compiler) for each in column._items if isinstance(each, CheckConstraint)])

class DropTable(DDLElement):
    def __init__(self, element, if_exists=False):
        self.element, self.if_exists = element, if_exists
    def _ddl(self, compiler):
        return '\nDROP TABLE %s%s' % ('IF EXISTS ' * self.if_exists, self.element._sql(compiler))

class CreateIndex(DDLElement):
    def __init__(self, element):
        self.element = element
    def _ddl(self, compiler):
        return self.element._ddl(compiler)

class AddConstraint(CreateIndex):
    def _ddl(self, compiler):
        return 'ALTER TABLE %s ADD %s' % (self.element.table._sql(compiler), self.element._ddl(compiler))

class CreateSchema(DDLElement):
    def __init__(self, name, if_not_exists=False):
        self.name, self.if_not_exists = name, if_not_exists
    def _ddl(self, compiler):
        return 'CREATE SCHEMA %s%s' % ('IF NOT EXISTS ' * self.if_not_exists, compiler.name(self.name))

def _ordered(tables):
    """Each after those that it refers to; and the foreign keys that have to wait until all are there."""
    left, done = list(tables), []
    later = [key for table in tables for key in table.foreign_key_constraints if key.use_alter]
    needs = lambda table: [key for key in table.foreign_key_constraints if key not in later and key.referred_table is not table and key.referred_table in left]
    while left:
        ready = [table for table in left if not needs(table)]
        if not ready:
            later += [key for table in left for key in needs(table)]
        done += ready
        left = [table for table in left if table not in ready]
    return done, later

def sort_tables(tables):
    return _ordered(tables)[0]

@contextmanager
def connected(bind):
    if bind._is_engine:
        with bind.begin() as connection:
            yield connection
    else:
        yield bind

def _exists(connection, table):
    return connection.dialect.has_table(connection, table.name, table.schema)

def create_tables(bind, tables, checkfirst, metadata=None):
    with connected(bind) as connection:
        dialect = connection.dialect
        missing, later = _ordered([each for each in tables if not (checkfirst and _exists(connection, each))])
        later = later if dialect.name != 'sqlite' else []
        event._fire('before_create', [metadata], metadata, connection, tables=missing)
        dialect.create_types(connection, tables)
        for table in missing:
            event._fire('before_create', [table], table, connection)
            connection.execute(CreateTable(table, _later=later))
            for index in table._indexes:
                connection.execute(CreateIndex(index))
            dialect.comment_on(connection, table)
            event._fire('after_create', [table], table, connection)
        for key in later:
            connection.execute(AddConstraint(key))
        event._fire('after_create', [metadata], metadata, connection, tables=missing)

def drop_tables(bind, tables, checkfirst, metadata=None):
    with connected(bind) as connection:
        dialect = connection.dialect
        there, later = _ordered([each for each in tables if not checkfirst or _exists(connection, each)])
        event._fire('before_drop', [metadata], metadata, connection, tables=there)
        for key in later if dialect.name != 'sqlite' else ():
            if key._full_name() is None:
                raise exc.CircularDependencyError("Can't sort tables for DROP; an unresolvable foreign key dependency exists between tables: %s.  Please ensure "
                    'that the ForeignKey and ForeignKeyConstraint objects involved in the cycle have names so that they can be dropped using DROP CONSTRAINT.'
                    % ', '.join(sorted({each.table.name for each in later})))
            word = 'FOREIGN KEY' if dialect.name == 'mysql' else 'CONSTRAINT'
            connection.execute(DDL('ALTER TABLE %s DROP %s %s' % (dialect.quote(key.table.name), word, dialect.quote(key._full_name()))))
        for table in reversed(there):
            event._fire('before_drop', [table], table, connection)
            connection.execute(DropTable(table))
            event._fire('after_drop', [table], table, connection)
        if metadata is not None:
            dialect.drop_types(connection, tables)
        event._fire('after_drop', [metadata], metadata, connection, tables=there)
