# All that builds statements, under one name.
from .elements import (BinaryExpression, BindParameter, ClauseElement, ColumnClause, ColumnElement, Executable, Label, TextClause, and_, asc, between, bindparam,
    column, desc, distinct, false, label, literal, literal_column, not_, null, nulls_first, nulls_last, or_, text, true, tuple_)
from .functions import Function, all_, any_, case, cast, collate, extract, func, over, type_coerce
from .selectable import CTE, Alias, FromClause, Join, Subquery, alias, join, outerjoin, table
from .selects import CompoundSelect, Exists, Select, except_, exists, intersect, select, union, union_all
from .dml import Delete, Insert, Update, delete, insert, update
nullsfirst, nullslast = nulls_first, nulls_last
