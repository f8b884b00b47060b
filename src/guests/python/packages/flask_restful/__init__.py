# Our own Flask-RESTful: resources, whose answers and errors are JSON.
import json
import traceback
import flask
from flask import current_app, request
from flask.views import MethodView
from werkzeug.exceptions import HTTPException
from .fields import marshal, marshal_with, marshal_with_field
__version__ = '0.3.10'

def abort(http_status_code, **data):
    try:
        flask.abort(http_status_code)
    except HTTPException as error:
        if data:
            error.data = data
        raise

def output_json(data, code, headers=None):
    settings = {**({'indent': 4} if current_app.debug else {}), **current_app.config.get('RESTFUL_JSON', {})}
    return flask.make_response(json.dumps(data, **settings) + '\n', code, headers or {})

class Resource(MethodView):
    method_decorators = []
    def dispatch_request(self, **values):
        name, decorators = request.method.lower(), self.method_decorators
        method = getattr(self, 'get' if name == 'head' and not hasattr(self, name) else name)
        for decorator in decorators.get(name, []) if isinstance(decorators, dict) else decorators:
            method = decorator(method)
        return method(**values)

class Api:
    def __init__(self, app=None, prefix='', default_mediatype='application/json', decorators=None, catch_all_404s=False, errors=None):
        self.app, self.prefix, self.default_mediatype, self.decorators, self.catch_all_404s, self.errors = None, prefix, default_mediatype, decorators or [], catch_all_404s, errors or {}
        self.representations, self.endpoints, self._waiting = {'application/json': output_json}, set(), []
        if app is not None:
            self.init_app(app)
    def init_app(self, app):
        self.app = app
        if isinstance(app, flask.Blueprint):
            app.record(lambda state: self._take_errors(state.app))
        else:
            self._take_errors(app)
        for rule, options in self._waiting:
            app.add_url_rule(rule, **options)
    def add_resource(self, resource, *urls, endpoint=None, resource_class_args=(), resource_class_kwargs=None, **options):
        resource.endpoint = endpoint = endpoint or resource.__name__.lower()
        self.endpoints.add(endpoint)
        call = resource.as_view(endpoint, *resource_class_args, **resource_class_kwargs or {})
        def view(**values):
            result = call(**values)
            if isinstance(result, flask.Response):
                return result
            data, code, headers = (*result, None)[:3] if isinstance(result, tuple) else (result, 200, None)
            return self.make_response(data, code, headers)
        for decorator in self.decorators:
            view = decorator(view)
        for url in urls:
            rule = self.prefix + url, {'methods': resource.methods, **options, 'endpoint': endpoint, 'view_func': view}
            if self.app is None:
                self._waiting.append(rule)
            else:
                self.app.add_url_rule(rule[0], **rule[1])
    def resource(self, *urls, **options):
        return lambda resource: self.add_resource(resource, *urls, **options) or resource
    def representation(self, mediatype):
        return lambda function: self.representations.update({mediatype: function}) or function
    def _full(self, endpoint):
        return self.app.name + '.' + endpoint if isinstance(self.app, flask.Blueprint) else endpoint
    def url_for(self, resource, **values):
        return flask.url_for(self._full(resource.endpoint), **values)
    def make_response(self, data, code=200, headers=None):
        accepted = [part.partition(';')[0].strip() for part in request.headers.get('Accept', '').split(',')]
        kind = next((each for each in accepted if each in self.representations), self.default_mediatype)
        response = self.representations[kind](data, code, headers)
        response.headers['Content-Type'] = kind
        return response

    def _take_errors(self, app):
        usual = app.handle_user_exception
        def handle(error):
            is_http = isinstance(error, HTTPException)
            if is_http and error.code < 400 or not is_http and (app.debug or app.testing or app.config.get('PROPAGATE_EXCEPTIONS')) or not self._is_ours(app):
                return usual(error)
            return self.handle_error(error)
        app.handle_user_exception = handle
    def _is_ours(self, app):
        endpoints = [request.endpoint] if request.endpoint else [rule.endpoint for rule in app.url_map.iter_rules() if rule.match(request.path) is not None]
        return endpoints[0] in map(self._full, self.endpoints) if endpoints else self.catch_all_404s
    def handle_error(self, e):
        code, message = (e.code, e.description) if isinstance(e, HTTPException) else (500, 'Internal Server Error')
        if code >= 500:
            current_app.log_exception(traceback.format_exc())
        own = self.errors.get(type(e).__name__)
        headers = {'Allow': ', '.join(e.allowed)} if getattr(e, 'allowed', None) else None
        return self.make_response({**getattr(e, 'data', {'message': message}), **(own or {})}, own.get('status', 500) if own else code, headers)
