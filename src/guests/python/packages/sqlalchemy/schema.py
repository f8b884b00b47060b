# All that describes a database, under one name.
from .sql.constraints import CheckConstraint, Constraint, ForeignKey, ForeignKeyConstraint, Index, PrimaryKeyConstraint, UniqueConstraint
from .sql.schema import Column, ColumnDefault, Computed, DefaultClause, FetchedValue, Identity, MetaData, Sequence, Table
from .sql.ddl import DDL, AddConstraint, CreateIndex, CreateSchema, CreateTable, DropTable
