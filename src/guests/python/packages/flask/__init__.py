# Our own flask, for the parts of its interface that courses use.
from .app import Flask, Blueprint
from .wrappers import Request, Response
from .globals import request, g, session, current_app, _state
from .exceptions import HTTPException, http_error
from .templating import render_template, render_template_string
from markupsafe import escape, Markup
from . import json
import _http_body
import os
import time
from .wrappers import http_date

__version__ = '2.1.2'

def abort(code, *args, **kw):
    raise http_error(code, *args, **kw)

def jsonify(*args, **kw):
    data = kw if not args else (args[0] if len(args) == 1 else list(args))
    json = _state.app.json
    sort = _state.app.config.get('JSON_SORT_KEYS', True) and json.sort_keys
    if json.compact is False or json.compact is None and _state.app.debug:
        text = json.dumps(data, indent=2, sort_keys=sort, separators=(', ', ': '))
    else:
        text = json.dumps(data, sort_keys=sort, separators=(',', ':'))
    return Response(text + '\n', mimetype='application/json')

def make_response(*args):
    if not args:
        return Response('')
    return _state.app.make_response(args[0] if len(args) == 1 else args)

def redirect(location, code=302, Response=None):
    text = ('<!doctype html>\n<html lang=en>\n<title>Redirecting...</title>\n<h1>Redirecting...</h1>\n'
            '<p>You should be redirected automatically to the target URL: <a href="%s">%s</a>. If not, click the link.\n' % (location, location))
    from .wrappers import Response as Plain
    response = Plain(text, status=code)
    response.headers['Location'] = location
    return response

def url_for(endpoint, _external=False, _anchor=None, **values):
    if endpoint.startswith('.') and request.endpoint and '.' in request.endpoint:
        endpoint = request.endpoint.rsplit('.', 1)[0] + endpoint
    for rule in _state.app.rules:
        if rule.endpoint == endpoint:
            url = rule.build(values)
            if url is not None:
                return (request.host_url.rstrip('/') if _external else '') + url + ('#' + _anchor if _anchor else '')
    raise RuntimeError("Could not build url for endpoint %r." % endpoint)

def send_from_directory(directory, path, **kw):
    directory = os.path.normpath(os.path.join(_state.app.root_path, directory))
    full = os.path.normpath(os.path.join(directory, path))
    if not full.startswith(directory.rstrip('/') + '/') or not os.path.isfile(full):
        abort(404)
    return send_file(full, **kw)

_TYPES = {'.html': 'text/html', '.css': 'text/css', '.js': 'application/javascript', '.json': 'application/json', '.txt': 'text/plain', '.png': 'image/png', '.svg': 'image/svg+xml', '.jpg': 'image/jpeg'}

def send_file(path, mimetype=None, as_attachment=False, download_name=None, **kw):
    body, size = _http_body.of_file(open(path, 'rb'))
    response = Response(body, mimetype=mimetype or _TYPES.get(os.path.splitext(path)[1], 'application/octet-stream'))
    response.headers.update({} if size is None else {'Content-Length': str(size)})
    name = download_name or os.path.basename(path)
    about = {'Content-Disposition': ('attachment' if as_attachment else 'inline') + '; filename=' + name}
    about.update(response.headers)
    response.headers.clear()
    response.headers.update(about)
    response.headers['Last-Modified'] = http_date(os.path.getmtime(path))
    response.headers['Cache-Control'] = 'no-cache'
    response.headers['Date'] = http_date(time.time())
    return response

def flash(message, category='message'):
    session['_flashes'] = session.get('_flashes', []) + [(category, message)] #@ flask/helpers.py:389 | session["_flashes"] = flashes

def get_flashed_messages(with_categories=False, **kw):
    flashes = session.pop('_flashes') if '_flashes' in session else []
    return flashes if with_categories else [text for _, text in flashes]

def has_request_context():
    return bool(_state.requests)

def copy_current_request_context(f):
    import functools
    context = _state.current
    @functools.wraps(f)
    def wrapper(*args, **kwargs):
        with context.copy():
            return f(*args, **kwargs)
    return wrapper

def stream_with_context(parts):
    if callable(parts):
        import functools
        return functools.wraps(parts)(lambda *args, **kwargs: stream_with_context(parts(*args, **kwargs)))
    context = _state.current
    context.is_kept = True
    def within():
        context.is_kept = False
        if context in _state.requests:
            return (yield from parts)
        with context:
            yield from parts
    return within()

def has_app_context():
    return bool(_state.contexts)
