# What a statement answered. All rows are fetched at once; they are handed out once.
from .._absent import Partial
from .. import exc
from .row import place_of, row_maker

class _Rows:
    """Shared by a result and its views. `rows` is None where the statement has none."""
    def __init__(self, rows):
        self.rows, self.is_closed = None if rows is None else iter(rows), False

class _Fetching(Partial):
    _seen = None
    _must_be_unique = False
    def _begin(self, source, names, shape):
        self._source, self._names, self._shape = source, names, shape
    def _open(self):
        if self._source.rows is None:
            raise exc.ResourceClosedError('This result object does not return rows. It has been closed automatically.')
        if self._source.is_closed:
            raise exc.ResourceClosedError('This result object is closed.')
    def __iter__(self):
        self._open()
        for data in self._source.rows:
            if self._must_be_unique and self._seen is None:
                raise exc.InvalidRequestError('The unique() method must be invoked on this Result, as it contains results that include joined eager loads against collections')
            made = self._shape(data)
            if self._seen is not None:
                mark = tuple([id(each) if hasattr(type(each), '__mapper__') else each for each in self._compared(data, made)])
                if mark in self._seen:
                    continue
                self._seen.add(mark)
            yield made
    def _compared(self, data, made):
        return data
    def __next__(self):
        return next(iter(self))
    def unique(self):
        self._seen = set()
        return self
    def yield_per(self, num):
        self._batch = num
        return self
    def all(self):
        return list(iter(self))
    fetchall = all
    def fetchmany(self, size=None):
        return [row for _, row in zip(range(size or self.__dict__.get('_batch', 1)), self)]
    def partitions(self, size=None):
        return iter(lambda: self.fetchmany(size), [])
    def first(self):
        self._must_be_unique = False
        found = self.fetchmany(1)
        self.close()
        return found[0] if found else None
    def _only(self, is_required):
        found = self.fetchmany(2)
        self.close()
        if len(found) > 1:
            raise exc.MultipleResultsFound('Multiple rows were found when %s was required' % ('exactly one' if is_required else 'one or none'))
        if is_required and not found:
            raise exc.NoResultFound('No row was found when one was required')
        return found[0] if found else None
    def one(self):
        return self._only(True)
    def one_or_none(self):
        return self._only(False)
    def close(self):
        self._source.is_closed = True
    @property
    def closed(self):
        return self._source.is_closed
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()
    def _view(self, kind, shape):
        made = kind()
        made._begin(self._source, self._names, shape)
        made._seen, made._must_be_unique = self._seen, self._must_be_unique
        return made

class RMKeyView(list):
    def __repr__(self):
        return 'RMKeyView(%s)' % list.__repr__(self)

class _WithKeys(_Fetching):
    def keys(self):
        if self._source.rows is None:
            self._open()
        return RMKeyView(self._names)
    def fetchone(self):
        return next(iter(self), None)

class ScalarResult(_Fetching):
    def _compared(self, data, made):
        return (made,)

class MappingResult(_WithKeys): pass

class Result(_WithKeys):
    def __init__(self, names, rows, elements=()):
        self._begin(_Rows(rows), names, row_maker(names, elements))
    def _place(self, key):
        return key if isinstance(key, int) else place_of(self._shape(())._places, key)
    def scalars(self, index=0):
        place = self._place(index)
        return self._view(ScalarResult, lambda data: data[place])
    def mappings(self):
        return self._view(MappingResult, lambda data: self._shape(data)._mapping)
    def columns(self, *keys):
        places = [self._place(each) for each in keys]
        return Result([self._names[i] for i in places], [tuple([row[i] for i in places]) for row in self])
    def tuples(self):
        return self
    t = property(tuples)
    def scalar(self):
        return self.scalars().first()
    def scalar_one(self):
        return self.scalars().one()
    def scalar_one_or_none(self):
        return self.scalars().one_or_none()

class ChunkedIteratorResult(Result):
    """Of the ORM."""
