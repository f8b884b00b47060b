# What a database says of its own tables. Of keys it tells the primary, the foreign and the unique ones.
import re
from .._absent import Partial
from .. import exc, types
from ..sql.constraints import ForeignKeyConstraint, PrimaryKeyConstraint
from ..sql.elements import TextClause
from ..sql.schema import Column, Table

_OTHER_NAMES = {'CHARACTER VARYING': 'VARCHAR', 'CHARACTER': 'CHAR', 'BOOL': 'BOOLEAN', 'DOUBLE PRECISION': 'DOUBLE_PRECISION'}

def type_named(declared, module):
    """From `VARCHAR(30)`."""
    words, sizes = re.match(r'([^(]*)(?:\((.*)\))?', declared).groups()
    words, zoned = re.sub(r' WITH(OUT)? TIME ZONE', '', words.strip().upper()), ' WITH TIME ZONE' in words.upper()
    name = _OTHER_NAMES.get(words, words)
    kind = getattr(module, name, None) or getattr(types, name, None)
    if not types._is_type(kind):
        return types.NULLTYPE
    if issubclass(kind, types.Enum):
        return kind(*re.findall(r"'([^']*)'", sizes))
    is_sized = sizes and issubclass(kind, (types.String, types.Numeric))
    return kind(*map(int, sizes.split(','))) if is_sized else kind(timezone=True) if zoned else kind()

class Inspector(Partial):
    def __init__(self, bind):
        self.bind, self.engine, self.dialect = bind, bind.engine, bind.dialect
        if bind._is_engine:
            bind.connect().close()
    @classmethod
    def from_engine(cls, bind):
        return cls(bind)
    @property
    def default_schema_name(self):
        return self.dialect.default_schema_name
    def _ask(self, question, *args):
        if not self.bind._is_engine:
            return getattr(self.dialect, question)(self.bind, *args)
        with self.bind.connect() as connection:
            return getattr(self.dialect, question)(connection, *args)
    def get_schema_names(self): return self._ask('get_schema_names')
    def get_table_names(self, schema=None): return self._ask('get_table_names', schema, 'table')
    def get_view_names(self, schema=None): return self._ask('get_table_names', schema, 'view')
    def has_table(self, table_name, schema=None): return self._ask('has_table', table_name, schema)
    def get_pk_constraint(self, table_name, schema=None): return self._ask('get_pk_constraint', table_name, schema)
    def get_foreign_keys(self, table_name, schema=None): return self._ask('get_foreign_keys', table_name, schema)
    def get_indexes(self, table_name, schema=None): return self._ask('get_indexes', table_name, schema)
    def get_columns(self, table_name, schema=None):
        found = self._ask('get_columns', table_name, schema)
        if not found:
            raise exc.NoSuchTableError(table_name)
        return found
    def _fill(self, table):
        for each in self.get_columns(table.name, table.schema):
            default = None if each['default'] is None or each.get('autoincrement') else TextClause(each['default'])
            Column(each['name'], each['type'], nullable=each['nullable'], server_default=default)._attach(table)
        PrimaryKeyConstraint(*self.get_pk_constraint(table.name, table.schema)['constrained_columns'])._attach(table)
        table.metadata.tables[table.fullname] = table
        for key in self.get_foreign_keys(table.name, table.schema):
            other = Table(key['referred_table'], table.metadata, schema=table.schema, autoload_with=self.bind)
            ForeignKeyConstraint(key['constrained_columns'], ['%s.%s' % (other.fullname, each) for each in key['referred_columns']], key['name'])._attach(table)
