# The result of a statement that went to the database as it was.
from .. import exc
from .result import Result

class CursorResult(Result):
    rowcount, lastrowid, _keys, _sent = -1, None, None, None
    @property
    def returns_rows(self):
        return self._source.rows is not None
    @property
    def is_insert(self):
        return self._keys is not None
    @property
    def inserted_primary_key_rows(self):
        if self._keys is None:
            raise exc.InvalidRequestError('Statement is not an insert() expression construct.')
        return self._keys
    @property
    def inserted_primary_key(self):
        if len(self.inserted_primary_key_rows) > 1:
            raise exc.InvalidRequestError('This statement was an executemany call; if primary key returning is supported, please use .inserted_primary_key_rows.')
        return self._keys[0]
    def last_inserted_params(self):
        return self._sent[0] if len(self._sent) == 1 else self._sent
    last_updated_params = last_inserted_params
