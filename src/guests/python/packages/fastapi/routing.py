import inspect
import json
import typing
from pydantic import BaseModel
from pydantic._checks import Wrong, check
from pydantic.fields import Undefined
from starlette._calls import in_pool
from starlette.background import BackgroundTasks
from starlette.requests import HTTPConnection, Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Mount, Route
from .encoders import jsonable_encoder
from .exceptions import RequestValidationError
from .params import Body, Cookie, Depends, File, Form, Header, Param, Path, Query

class _Argument:
    """One parameter of a function, and where its value comes from."""
    def __init__(self, name, note, default, path):
        self.name, self.note, self.kind = name, note, None
        info = default if isinstance(default, (Param, Depends)) else None
        for each in getattr(note, '__metadata__', ()):
            if isinstance(each, (Param, Depends)):
                info = each
        bare = typing.get_args(note)[0] if hasattr(note, '__metadata__') else note
        self.default = default if default is not inspect.Parameter.empty and not isinstance(default, (Param, Depends)) else Undefined
        if isinstance(info, Depends):
            self.kind, self.call = 'depends', Call(info.dependency or bare, path)
            return
        if isinstance(bare, type) and issubclass(bare, (HTTPConnection, Response, BackgroundTasks)):
            self.kind = 'request' if issubclass(bare, HTTPConnection) else 'response' if issubclass(bare, Response) else 'tasks'
            return
        inner = [each for each in typing.get_args(bare) if each is not type(None)] or [bare]
        isbody = any([isinstance(each, type) and issubclass(each, (BaseModel, dict)) or typing.get_origin(each) is dict for each in inner + [bare]])
        isfile = any([getattr(each, '__name__', '') == 'UploadFile' for each in inner])
        self.info = info or (Path() if '{%s}' % name in path or '{%s:' % name in path else File() if isfile else Body() if isbody else Query())
        if self.info.default is Undefined and not self.info.default_factory:
            self.info.default = self.default
        self.kind = self.info.place
        self.islist = typing.get_origin(bare) in (list, set, tuple) or bare in (list, set, tuple)
        self.note = typing.Any if bare is inspect.Parameter.empty or isfile else note
        self.key = self.info.alias or (name.replace('_', '-') if self.kind == 'header' else name)

class Call:
    """A function and what it is called with."""
    def __init__(self, f, path):
        self.f = f
        notes = {}
        target = f if inspect.isfunction(f) or inspect.ismethod(f) else f.__init__ if isinstance(f, type) else type(f).__call__
        try:
            notes = typing.get_type_hints(target, include_extras=True)
        except (NameError, TypeError):
            pass
        self.arguments = [_Argument(name, notes.get(name, each.annotation), each.default, path)
            for name, each in inspect.signature(f).parameters.items() if each.kind not in (each.VAR_POSITIONAL, each.VAR_KEYWORD)]
    def all(self):
        for each in self.arguments:
            if each.kind == 'depends':
                yield from each.call.all()
            else:
                yield each

async def _values(call, request, state, errors):
    found = {}
    bodies = [each for each in call.all() if each.kind == 'body'] if state['root'] is call else state['bodies']
    state['bodies'] = bodies
    for each in call.arguments:
        if each.kind == 'depends':
            key = each.call.f
            override = request.app.dependency_overrides.get(key)
            used = Call(override, '') if override else each.call
            if key not in state['known']:
                inner = await _values(used, request, state, errors)
                if errors:
                    continue
                value = await _entered(used.f, inner, state)
                state['known'][key] = value
            found[each.name] = state['known'][key]
        elif each.kind == 'request':
            found[each.name] = request
        elif each.kind == 'response':
            found[each.name] = state['response']
        elif each.kind == 'tasks':
            found[each.name] = state['tasks']
        else:
            try:
                found[each.name] = await _value(each, request, state, errors)
            except Wrong:
                pass
    return found

async def _entered(f, values, state):
    if inspect.isgeneratorfunction(f):
        made = f(**values)
        state['open'].append(made)
        return await in_pool(next, made)
    if inspect.isasyncgenfunction(f):
        made = f(**values)
        state['open'].append(made)
        return await made.__anext__()
    return await in_pool(f, **values)

async def _value(each, request, state, errors):
    loc = ('body' if each.kind == 'form' else each.kind, each.key)
    if each.kind == 'body':
        body = await _body(request, errors)
        alone = len(state['bodies']) == 1 and not each.info.more.get('embed')
        loc = ('body',) if alone else loc
        given = body if alone else body.get(each.key, Undefined) if isinstance(body, dict) else Undefined
        if given is None and alone:
            given = Undefined
    else:
        where = {'path': request.path_params, 'cookie': request.cookies, 'header': request.headers, 'query': request.query_params}.get(each.kind)
        if where is None:
            where = await request.form()
        given = where.getlist(each.key) if each.islist and hasattr(where, 'getlist') else where.get(each.key, Undefined)
        if each.islist and not given:
            given = Undefined
    if given is Undefined:
        if each.info.is_required():
            errors.append({'type': 'missing', 'loc': loc, 'msg': 'Field required', 'input': None})
            raise Wrong
        return each.info.get_default()
    value = check(each.note, given, loc, errors)
    each.info.limit(value, loc, errors, given)
    return value

async def _body(request, errors):
    raw = await request.body()
    if not raw:
        return None
    kind = request.headers.get('content-type', 'application/json').partition(';')[0].strip()
    if kind != 'application/json' and not kind.endswith('+json'):
        return raw.decode()
    try:
        return json.loads(raw)
    except json.JSONDecodeError as error:
        errors.append({'type': 'json_invalid', 'loc': ('body', error.pos), 'msg': 'JSON decode error', 'input': {}, 'ctx': {'error': error.msg}})
        raise Wrong from None

class APIRoute(Route):
    def __init__(self, path, endpoint, *, response_model=None, status_code=None, response_class=JSONResponse, dependencies=None, tags=None, summary=None, description=None, include_in_schema=True, methods=None, name=None, **options):
        Route.__init__(self, path, endpoint, methods=methods, name=name, include_in_schema=include_in_schema)
        self.status_code, self.response_class, self.tags = status_code, response_class or JSONResponse, list(tags or [])
        self.summary = summary or self.name.replace('_', ' ').title()
        self.description = description or inspect.getdoc(endpoint) or ''
        self.dependencies, self.options = list(dependencies or []), options
        note = getattr(endpoint, '__annotations__', {}).get('return')
        shows = note is not None and not (isinstance(note, type) and issubclass(note, Response))
        self.response_model = response_model or (note if shows else None)
        self.call = Call(endpoint, path)
        self.before = [Call(each.dependency, path) for each in self.dependencies]
    async def handle(self, request):
        errors, state = [], {'known': {}, 'open': [], 'tasks': BackgroundTasks(), 'response': Response(), 'root': self.call, 'bodies': []}
        try:
            for each in self.before:
                if each.f in request.app.dependency_overrides:
                    each = Call(request.app.dependency_overrides[each.f], self.path)
                values = await _values(each, request, state, errors)
                if not errors:
                    await _entered(each.f, values, state)
            values = await _values(self.call, request, state, errors)
            if errors:
                raise RequestValidationError(errors, body=request.scope.get('body'))
            made = await in_pool(self.endpoint, **values)
            return self._response(made, state)
        finally:
            for each in reversed(state['open']):
                if hasattr(each, '__anext__'):
                    try:
                        await each.__anext__()
                    except StopAsyncIteration:
                        pass
                else:
                    await in_pool(next, each, None)
    def _response(self, made, state):
        if isinstance(made, Response):
            response = made
        else:
            if self.response_model is not None and made is not None:
                own = []
                try:
                    shown = jsonable_encoder(made) if isinstance(made, BaseModel) else made
                    made = check(self.response_model, shown, ('response',), own)
                except Wrong:
                    from .exceptions import RequestValidationError
                    raise ValueError('%d validation errors: %s' % (len(own), own))
            code = state['response'].status_code if state['response'].status_code != 200 else self.status_code or 200
            if issubclass(self.response_class, JSONResponse):
                made = jsonable_encoder(made, exclude_unset=self.options.get('response_model_exclude_unset', False), exclude_none=self.options.get('response_model_exclude_none', False))
            response = self.response_class(made, status_code=code)
            if code in (204, 304):
                response.body = b''
            for name, value in state['response'].headers.items():
                response.headers.append(name, value)
        if state['tasks'].tasks and response.background is None:
            response.background = state['tasks']
        return response

class Routes:
    """What applications and routers have in common."""
    def _add(self, path, f, methods, options):
        self.routes.append(APIRoute(path, f, methods=methods, **options))
    def api_route(self, path, *, methods=None, **options):
        def decorator(f):
            self._add(path, f, methods or ['GET'], options)
            return f
        return decorator
    def add_api_route(self, path, endpoint, *, methods=None, **options):
        self._add(path, endpoint, methods or ['GET'], options)
    def get(self, path, **options):
        return self.api_route(path, methods=['GET'], **options)
    def post(self, path, **options):
        return self.api_route(path, methods=['POST'], **options)
    def put(self, path, **options):
        return self.api_route(path, methods=['PUT'], **options)
    def patch(self, path, **options):
        return self.api_route(path, methods=['PATCH'], **options)
    def delete(self, path, **options):
        return self.api_route(path, methods=['DELETE'], **options)
    def options(self, path, **options):
        return self.api_route(path, methods=['OPTIONS'], **options)
    def head(self, path, **options):
        return self.api_route(path, methods=['HEAD'], **options)
    def include_router(self, router, *, prefix='', tags=None, dependencies=None, **options):
        for each in router.routes:
            if isinstance(each, APIRoute):
                own = dict(each.options, response_model=each.response_model, status_code=each.status_code, response_class=each.response_class, name=each.name,
                    tags=list(tags or []) + each.tags, dependencies=list(dependencies or []) + each.dependencies, summary=each.summary, description=each.description, include_in_schema=each.include_in_schema)
                self.routes.append(APIRoute(prefix + each.path, each.endpoint, methods=each.methods, **own))
            else:
                self.routes.append(each)
class APIRouter(Routes):
    def __init__(self, *, prefix='', tags=None, dependencies=None, responses=None, **options):
        self.prefix, self.tags, self.dependencies, self.routes = prefix, list(tags or []), list(dependencies or []), []
    def _add(self, path, f, methods, options):
        own = dict(options, tags=self.tags + list(options.get('tags') or []), dependencies=self.dependencies + list(options.get('dependencies') or []))
        self.routes.append(APIRoute(self.prefix + path, f, methods=methods, **own))
