# A session that finds each table's engine by its bind key.
import sqlalchemy.orm
from sqlalchemy.orm.session import table_of

class Session(sqlalchemy.orm.Session):
    def __init__(self, db, **options):
        super().__init__(**options)
        self._db = db
    def get_bind(self, mapper=None, clause=None, bind=None, **options):
        if bind is not None:
            return bind
        engines = self._db.engines
        table = table_of(clause if mapper is None else mapper) if len(self._db.metadatas) > 1 else None
        key = table.metadata.info.get('bind_key') if hasattr(table, 'metadata') else None
        if key is not None and key not in engines:
            raise sqlalchemy.exc.UnboundExecutionError("Bind key '%s' is not in 'SQLALCHEMY_BINDS' config." % key)
        return engines[key] if key in engines else super().get_bind(mapper, clause)
