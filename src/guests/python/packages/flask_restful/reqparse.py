# Reads the arguments of a request, in the manner of argparse.
import copy
from flask import current_app, request
from . import abort

_PLACES = {'json': 'the JSON body', 'form': 'the post body', 'args': 'the query string', 'values': 'the post body or the query string', 'headers': 'the HTTP headers',
           'cookies': "the request's cookies", 'files': 'an uploaded file'}

class Namespace(dict):
    def __getattr__(self, name):
        if name not in self:
            raise AttributeError(name)
        return self[name]
    def __setattr__(self, name, value):
        self[name] = value

class Argument:
    def __init__(self, name, default=None, dest=None, required=False, ignore=False, type=str, location=('json', 'values'), choices=(), action='store', help=None, case_sensitive=True,
                 store_missing=True, trim=False, nullable=True):
        self.name, self.default, self.dest, self.required, self.ignore, self.type, self.choices, self.action = name, default, dest, required, ignore, type, choices, action
        self.location, self.help, self.case_sensitive, self.store_missing, self.trim, self.nullable = location, help, case_sensitive, store_missing, trim, nullable
    def _places(self):
        return [self.location] if isinstance(self.location, str) else self.location
    def _given(self, req):
        for place in self._places():
            source = getattr(req, place, None) or {}
            if self.name in source:
                value = source.getlist(self.name) if hasattr(source, 'getlist') else source[self.name]
                # A list in JSON counts as several values, unless JSON is the only place.
                is_several = isinstance(value, list) and (hasattr(source, 'getlist') or self.action == 'append' or not isinstance(self.location, str))
                yield from value if is_several else [value]
    def _converted(self, value):
        if isinstance(value, str):
            value = value.strip() if self.trim else value
            value = value if self.case_sensitive else value.lower()
        if value is None and not self.nullable:
            raise ValueError('Must not be null!')
        return value if value is None or type(value) is self.type else self.type(value)
    def _values(self, given):
        values = []
        for value in given:
            try:
                values.append(self._converted(value))
            except Exception:
                if not self.ignore:
                    raise
            if values and self.choices and values[-1] not in (self.choices if self.case_sensitive else [each.lower() for each in self.choices]):
                raise ValueError('%s is not a valid choice' % values[-1])
        if self.required and not values:
            raise ValueError('Missing required parameter in ' + ' or '.join(_PLACES.get(place, place) for place in self._places()))
        return values

class RequestParser:
    def __init__(self, trim=False, bundle_errors=False):
        self.args, self.trim, self.bundle_errors = [], trim, bundle_errors
    def add_argument(self, name, *args, **options):
        self.args.append(name if isinstance(name, Argument) else Argument(name, *args, **{'trim': self.trim, **options}))
        return self
    def remove_argument(self, name):
        self.args = [each for each in self.args if each.name != name]
        return self
    def replace_argument(self, name, *args, **options):
        return self.remove_argument(name).add_argument(name, *args, **options)
    def copy(self):
        made = copy.copy(self)
        made.args = self.args[:]
        return made
    def parse_args(self, req=None, strict=False, http_error_code=400):
        req, found, errors = req or request, Namespace(), {}
        for each in self.args:
            given = list(each._given(req))
            try:
                values = each._values(given)
            except Exception as error:
                errors[each.name] = each.help.format(error_msg=error) if each.help else str(error)
                if self.bundle_errors or current_app.config.get('BUNDLE_ERRORS'):
                    continue
                break
            if values or each.store_missing:
                found[each.dest or each.name] = (values if each.action == 'append' else values[0]) if values else each.default() if callable(each.default) else each.default
        if errors:
            abort(http_error_code, message=errors)
        unknown = [name for name in [*(req.json or ()), *req.values] if all(name != each.name for each in self.args)] if strict else []
        if unknown:
            abort(400, message='Unknown arguments: ' + ', '.join(unknown))
        return found
