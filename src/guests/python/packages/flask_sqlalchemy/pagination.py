# One page of what a query finds, and the numbers for links to the others.
import sqlalchemy
from flask import abort, has_request_context, request

def _number(given, name, usual, error_out):
    """From the caller, or else from the request's address."""
    if given is None:
        try:
            given = int(request.args.get(name, usual)) if has_request_context() else usual
        except ValueError:
            given = 0
    return given if given >= 1 else abort(404) if error_out else usual

class Pagination:
    def __init__(self, source, page=None, per_page=None, max_per_page=None, error_out=True, count=True):
        self._source, self.page, self.max_per_page = source, _number(page, 'page', 1, error_out), max_per_page
        self.per_page = _number(per_page, 'per_page', 20, error_out)
        if max_per_page is not None:
            self.per_page = min(self.per_page, max_per_page)
        self._skipped = (self.page - 1) * self.per_page
        self.items = self._items()
        if not self.items and self.page != 1 and error_out:
            abort(404)
        self.total = self._count() if count else None
    first = property(lambda self: self._skipped + 1 if self.items else 0)
    last = property(lambda self: self._skipped + len(self.items) if self.items else 0)
    pages = property(lambda self: -(-(self.total or 0) // self.per_page))
    has_prev = property(lambda self: self.page > 1)
    has_next = property(lambda self: self.page < self.pages)
    prev_num = property(lambda self: self.page - 1 if self.has_prev else None)
    next_num = property(lambda self: self.page + 1 if self.has_next else None)
    def _at(self, page, error_out):
        other = type(self)(self._source, page, self.per_page, self.max_per_page, error_out, False)
        other.total = self.total
        return other
    def prev(self, *, error_out=False):
        return self._at(self.page - 1, error_out)
    def next(self, *, error_out=False):
        return self._at(self.page + 1, error_out)
    def iter_pages(self, *, left_edge=2, left_current=2, right_current=4, right_edge=2):
        before = 0
        for number in range(1, self.pages + 1):
            if number <= left_edge or self.page - left_current <= number <= self.page + right_current or number > self.pages - right_edge:
                if number != before + 1:
                    yield None
                yield number
                before = number
    def __iter__(self):
        return iter(self.items)

class SelectPagination(Pagination):
    def _items(self):
        session, select = self._source
        return session.execute(select.limit(self.per_page).offset(self._skipped)).unique().scalars().all()
    def _count(self):
        session, select = self._source
        return session.scalar(sqlalchemy.select(sqlalchemy.func.count()).select_from(select.order_by(None).subquery()))

class QueryPagination(Pagination):
    def _items(self):
        return self._source.limit(self.per_page).offset(self._skipped).all()
    def _count(self):
        return self._source.order_by(None).count()
