# Our own flask.routing, for the parts of its interface that courses use.
import re
from urllib.parse import quote, urlencode
from .exceptions import HTTPException, NotFound, http_error

def not_allowed(allowed):
    error = http_error(405)
    error.allowed = [m for m in ['GET', 'HEAD', 'OPTIONS', 'POST', 'PUT', 'PATCH', 'DELETE'] if m in allowed]
    return error

class RequestRedirect(HTTPException):
    code = 308
    def __init__(self, url):
        HTTPException.__init__(self)
        self.url = url
    def get_response(self):
        from . import redirect
        return redirect(self.url, 308)

class Rule:
    def __init__(self, rule, endpoint, methods, defaults=None):
        self.rule = rule
        self.endpoint = endpoint
        methods = [m.upper() for m in methods]
        if 'GET' in methods and 'HEAD' not in methods:
            methods.append('HEAD')
        self.own_methods = list(methods)
        if 'OPTIONS' not in methods:
            methods.append('OPTIONS')
        self.methods = methods
        self.defaults = defaults or {}
        self.parts = []
        for part in rule.strip('/').split('/'):
            if part.startswith('<') and part.endswith('>'):
                kind, _, name = part[1:-1].rpartition(':')
                self.parts.append((kind or 'string', name))
            else:
                self.parts.append((None, part))
    def match(self, path):
        given = path.strip('/').split('/')
        values = dict(self.defaults)
        if path.endswith('/') != self.rule.endswith('/') and self.parts[-1][0] != 'path':
            return None
        for i, (kind, name) in enumerate(self.parts):
            if i >= len(given):
                return None
            if kind is None:
                if given[i] != name:
                    return None
            elif kind == 'path':
                values[name] = '/'.join(given[i:])
                return values if values[name] else None
            elif kind == 'int':
                if not given[i].isdigit():
                    return None
                values[name] = int(given[i])
            elif kind == 'float':
                if not re.match(r'^\d+\.\d+$', given[i]):
                    return None
                values[name] = float(given[i])
            else:
                if not given[i]:
                    return None
                values[name] = given[i]
        return values if len(given) == len(self.parts) else None
    def build(self, values):
        used = []
        out = []
        for kind, name in self.parts:
            if kind is None:
                out.append(name)
            elif name in values:
                out.append(quote(str(values[name]), "/!$&'()*+,:;=@"))
                used.append(name)
            else:
                return None
        url = '/' + '/'.join(out) + ('/' if self.rule.endswith('/') and len(self.rule) > 1 else '')
        rest = [(k, v) for k, v in values.items() if k not in used and v is not None]
        return url + ('?' + urlencode(rest, doseq=True, safe="!$'()*,/:;?@") if rest else '')
    def __str__(self):
        return self.rule
