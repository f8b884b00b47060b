import os
import re
from ._calls import in_pool
from .requests import Request
from .responses import FileResponse, PlainTextResponse, RedirectResponse, Response
from .exceptions import HTTPException
_KINDS = {'str': ('[^/]+', str), 'path': ('.*', str), 'int': ('[0-9]+', int), 'float': ('[0-9]+(?:\\.[0-9]+)?', float), 'uuid': ('[0-9a-fA-F-]{36}', str)}
class Route:
    def __init__(self, path, endpoint, *, methods=None, name=None, include_in_schema=True):
        self.path, self.endpoint = path, endpoint
        self.name, self.include_in_schema = name or getattr(endpoint, '__name__', 'route'), include_in_schema
        self.methods = {each.upper() for each in methods or ['GET']}
        if 'GET' in self.methods and type(self) is Route:
            self.methods.add('HEAD')
        self._casts = {}
        pattern, at = '', 0
        for found in re.finditer(r'\{(\w+)(?::(\w+))?\}', path):
            kind, self._casts[found[1]] = _KINDS[found[2] or 'str']
            pattern += re.escape(path[at:found.start()]) + '(?P<%s>%s)' % (found[1], kind)
            at = found.end()
        self._pattern = re.compile('^' + pattern + re.escape(path[at:]) + '$')
    def fits(self, path):
        found = self._pattern.match(path)
        return found and {name: self._casts[name](value) for name, value in found.groupdict().items()}
    def path_for(self, params):
        return re.sub(r'\{(\w+)(?::\w+)?\}', lambda found: str(params[found[1]]), self.path)
    async def handle(self, request):
        if isinstance(self.endpoint, type):
            own = getattr(self.endpoint(), request.method.lower(), None)
            if own is None:
                raise HTTPException(405)
            return await in_pool(own, request)
        return await in_pool(self.endpoint, request)
class Mount:
    def __init__(self, path, app=None, routes=None, name=None):
        self.path, self.name = path.rstrip('/'), name
        if app is None:
            from .applications import Starlette
            app = Starlette(routes=routes)
        self.app = app
    def path_for(self, params):
        return self.path + '/' + params.get('path', '').lstrip('/')
class Router:
    def __init__(self, routes=None):
        self.routes = list(routes or [])
    async def answer(self, request):
        """The response for a request; HTTPException where there is none."""
        path, others = request.scope['path'], False
        for route in self.routes:
            if isinstance(route, Mount):
                if path == route.path or path.startswith(route.path + '/'):
                    inner = dict(request.scope, path=path[len(route.path):] or '/')
                    return _Passed(route.app, inner, request._receive)
                continue
            found = route.fits(path)
            if found is None:
                continue
            if request.method not in route.methods:
                others = True
                allowed = ', '.join(sorted(route.methods))
                continue
            request.scope['path_params'], request.scope['route'] = found, route
            return await route.handle(request)
        if others:
            raise HTTPException(405, headers={'Allow': allowed})
        other = path[:-1] if path.endswith('/') else path + '/'
        if path != '/' and any([not isinstance(route, Mount) and route.fits(other) is not None for route in self.routes]):
            return RedirectResponse(request.base_url.rstrip('/') + other)
        raise HTTPException(404)
class _Passed:
    """Another application answers."""
    def __init__(self, app, scope, receive):
        self._app, self._scope, self._receive = app, scope, receive
    async def __call__(self, scope, receive, send):
        await self._app(self._scope, self._receive, send)
class APIRoute(Route):
    pass
