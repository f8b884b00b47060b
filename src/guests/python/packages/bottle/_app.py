# The application: its routes, hooks and pages for errors, and how it answers by WSGI.
import _http_body
import itertools
import json
import re
import traceback
from urllib.parse import urlencode
from ._messages import BaseRequest, BaseResponse, HTTPError, HTTPResponse, request, response, running
from ._templates import html_escape

settings = {'debug': False}
_WILDCARD = re.compile(r'<(\w+)(?::(\w*)(?::([^>]+))?)?>|:([a-zA-Z_]\w*)')
_FILTERS = {'int': (r'-?\d+', int), 'float': (r'-?[\d.]+', float), 'path': ('.+?', str)}
_ERROR_PAGE = '''
    <!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">
    <html>
        <head>
            <title>Error: %(status)s</title>
            <style type="text/css">
              html {background-color: #eee; font-family: sans-serif;}
              body {background-color: #fff; border: 1px solid #ddd;
                    padding: 15px; margin: 15px;}
              pre {background-color: #eee; border: 1px solid #ddd; padding: 5px;}
            </style>
        </head>
        <body>
            <h1>Error: %(status)s</h1>
            <p>Sorry, the requested URL <tt>%(url)s</tt>
               caused an error:</p>
            <pre>%(body)s</pre>
%(more)s        </body>
    </html>
'''

def _listed(given):
    return list(given) if isinstance(given, (list, tuple, set)) else [given] if given else []

class Route:
    def __init__(self, app, rule, method, callback, name=None, plugins=(), skiplist=(), config=None):
        self.app, self.rule, self.method, self.callback, self.name, self.plugins, self.skiplist, self.config = app, rule, method, callback, name, plugins, skiplist, config or {}
        pattern, at, self._readers = '', 0, {}
        for found in _WILDCARD.finditer(rule):
            key = found[1] or found[4]
            form, self._readers[key] = _FILTERS.get(found[2]) or (found[3] or '[^/]+', str)
            pattern, at = pattern + re.escape(rule[at:found.start()]) + '(?P<%s>%s)' % (key, form), found.end()
        self._pattern = re.compile(pattern + re.escape(rule[at:]))
    def _match(self, path):
        found = self._pattern.fullmatch(path)
        return found and {key: read(found[key]) for key, read in self._readers.items()}
    def call(self, **values):
        callback = self.callback
        for plugin in reversed(self.app.plugins + self.plugins):
            if not any(each in self.skiplist for each in (True, plugin, getattr(plugin, 'name', None))):
                callback = plugin.apply(callback, self) if hasattr(plugin, 'apply') else plugin(callback)
        return callback(**values)

def _for_method(method):
    return lambda self, path=None, method=method, **options: self.route(path, method, **options)

class Bottle:
    get, post, put, delete, patch = map(_for_method, ('GET', 'POST', 'PUT', 'DELETE', 'PATCH'))
    def __init__(self, catchall=True):
        self.catchall, self.routes, self.plugins, self.error_handler, self.config = catchall, [], [], {}, {}
        self._hooks = {'before_request': [], 'after_request': []}
    def route(self, path=None, method='GET', callback=None, name=None, apply=None, skip=None, **config):
        def decorate(function):
            self.routes += [Route(self, rule, verb.upper(), function, name, _listed(apply), _listed(skip), config) for rule in _listed(path or '/' + function.__name__) for verb in _listed(method)]
            return function
        return self.route()(path) if callable(path) else decorate(callback) if callback else decorate
    def error(self, code=500, callback=None):
        def decorate(function):
            self.error_handler[int(code)] = function
            return function
        return decorate(callback) if callback else decorate
    def add_hook(self, name, func):
        self._hooks[name].insert(0 if name == 'after_request' else len(self._hooks[name]), func)
    def hook(self, name):
        return lambda function: self.add_hook(name, function) or function
    def install(self, plugin):
        if hasattr(plugin, 'setup'):
            plugin.setup(self)
        self.plugins.append(plugin)
        return plugin
    def merge(self, routes):
        self.routes += getattr(routes, 'routes', routes)
    def mount(self, prefix, app):
        if not isinstance(app, Bottle):
            raise NotImplementedError('not simulated: mounting non-Bottle applications in Bottle')
        self.routes += [Route(app, prefix.rstrip('/') + each.rule, each.method, each.callback, each.name, each.plugins, each.skiplist, each.config) for each in app.routes]
    def get_url(self, routename, **values):
        rule = {key: each.rule for each in self.routes for key in (each.rule, each.name)}[routename]
        path = _WILDCARD.sub(lambda found: str(values.pop(found[1] or found[4])), rule)
        return path + ('?' + urlencode(values) if values else '')
    def run(self, **options):
        from . import run
        run(self, **options)
    def default_error_handler(self, res):
        details = [('Exception', res.exception and repr(res.exception)), ('Traceback', res.traceback)] if settings['debug'] else []
        more = ''.join('              <h2>%s:</h2>\n              <pre>%s</pre>\n' % (title, html_escape(text)) for title, text in details if text)
        return _ERROR_PAGE % dict(status=html_escape(res.status), url=html_escape(repr(request.url)), body=html_escape(str(res.body or '')), more=more)

    def _find(self, method, path):
        # Rules without wildcards go first, and a later route takes the place of one with the same rule.
        routes = sorted({(each.method, each.rule): each for each in self.routes}.values(), key=lambda each: bool(each._readers))
        fitting = [(each, values) for each in routes if (values := each._match(path)) is not None]
        for verb in (method, 'GET' if method == 'HEAD' else None, 'ANY'):
            for route, values in fitting:
                if route.method == verb:
                    return route, values
        if fitting:
            raise HTTPError(405, 'Method not allowed.', Allow=','.join(sorted({route.method for route, _ in fitting})))
        raise HTTPError(404, 'Not found: %r' % path)
    def _dispatch(self):
        for hook in self._hooks['before_request']:
            hook()
        route, values = self._find(request.method, request.path)
        request.environ.update({'bottle.route': route, 'route.url_args': values})
        return route.call(**values)
    def _after(self):
        for hook in self._hooks['after_request']:
            hook()
    def _attempt(self, step):
        try:
            result = step()
            body = result.body if isinstance(result, HTTPResponse) else result
            if isinstance(body, dict) and body is result:
                result, response.content_type = json.dumps(body), 'application/json'
        except HTTPResponse as answer:
            result = answer
        except Exception as error:
            if not self.catchall:
                raise
            result = HTTPError(500, 'Internal Server Error', error, traceback.format_exc())
            request['wsgi.errors'].write(result.traceback)
        if isinstance(result, HTTPResponse):
            if isinstance(result.body, dict):
                result.body, result.content_type = json.dumps(result.body), 'application/json'
            response.status, response.headers, response._cookies = result.status, result.headers, result._cookies
        return result
    def _bytes(self, result):
        if isinstance(result, HTTPError):
            handler = self.error_handler.get(result.status_code, self.default_error_handler)
            return self._bytes(handler(result))
        if isinstance(result, HTTPResponse):
            return self._bytes(result.body)
        if not result or isinstance(result, (str, bytes)):
            return result.encode(response.charset) if isinstance(result, str) else result or b''
        if hasattr(result, 'read'):
            return _http_body.parts_of_file(result)
        rest = iter(result)
        parts = self._attempt(lambda: list(result) if isinstance(result, (list, tuple)) else [next(filter(None, rest), b'')])
        if isinstance(parts, HTTPResponse):
            return self._bytes(parts)
        if not isinstance(parts[0], (str, bytes)):
            return self._bytes(self._attempt(lambda: HTTPError(500, 'Unsupported response type: %s' % type(parts[0]))))
        return b''.join(map(self._bytes, parts)) if isinstance(result, (list, tuple)) else _http_body.Parts(map(self._bytes, itertools.chain(parts, rest)), result)
    def __call__(self, environ, start_response):
        running.request, running.response, environ['bottle.app'] = BaseRequest(environ), BaseResponse(), self
        result = self._attempt(self._dispatch)
        body = self._bytes(self._attempt(self._after) or result)
        if isinstance(body, bytes):
            response.headers.setdefault('Content-Length', len(body))
        start_response(response.status, response.headerlist)
        if request.method == 'HEAD' or response.status_code in (204, 304):
            body = _http_body.dropped(body)
        return [body] if isinstance(body, bytes) else body
