# Queries with what views need: a 404 where nothing is found, and pages.
import sqlalchemy.orm
from flask import abort
from .pagination import QueryPagination

class Query(sqlalchemy.orm.Query):
    def get_or_404(self, ident, description=None):
        found = self._get(ident)
        return abort(404, description=description) if found is None else found
    def first_or_404(self, description=None):
        found = self.first()
        return abort(404, description=description) if found is None else found
    def one_or_404(self, description=None):
        try:
            return self.one()
        except (sqlalchemy.exc.NoResultFound, sqlalchemy.exc.MultipleResultsFound):
            abort(404, description=description)
    def paginate(self, *args, page=None, per_page=None, max_per_page=None, error_out=True, count=True):
        from .extension import IS_OLD
        if args and not IS_OLD:
            raise TypeError('Query.paginate() takes 1 positional argument but %d were given' % (len(args) + 1))
        page, per_page, error_out, max_per_page = args + (page, per_page, error_out, max_per_page)[len(args):]
        return QueryPagination(self, page, per_page, max_per_page, error_out, count)
