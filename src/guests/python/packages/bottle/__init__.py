# Our own Bottle, served by wsgiref or gunicorn. Answers are sent whole.
import functools
import mimetypes
import os
import sys
from urllib.parse import urljoin
from ._app import Bottle, Route, settings as _settings
from ._messages import HTTP_CODES, BaseRequest, BaseResponse, BottleException, FileUpload, FormsDict, HTTPError, HTTPResponse, MultiDict, http_date, request, response
from ._templates import TEMPLATE_PATH, BaseTemplate, SimpleTemplate, html_escape, template, view
__version__ = '0.13.4'
Request, Response, _default = BaseRequest, BaseResponse, Bottle()
route, get, post, put, delete, patch, error, hook, mount, install, url = [getattr(_default, name) for name in 'route get post put delete patch error hook mount install get_url'.split()]

def default_app():
    return _default
app = default_app

def debug(mode=True):
    _settings['debug'] = bool(mode)

def abort(code=500, text='Unknown Error.'):
    raise HTTPError(code, text)

def redirect(url, code=None):
    answer = HTTPResponse('', code or (303 if request.get('SERVER_PROTOCOL') == 'HTTP/1.1' else 302))
    answer.headers, answer._cookies = response.headers, response._cookies
    answer.set_header('Location', urljoin(request.url, url))
    raise answer

def static_file(filename, root, mimetype=True, download=False, charset='UTF-8', headers=None):
    root = os.path.join(os.path.abspath(root), '')
    path = os.path.abspath(os.path.join(root, filename.strip('/\\')))
    if not path.startswith(root):
        return HTTPError(403, 'Access denied.')
    if not os.path.isfile(path):
        return HTTPError(404, 'File does not exist.')
    answer = HTTPResponse(open(path, 'rb'), 200, headers)
    kind = mimetypes.guess_type(path)[0] if mimetype in (True, 'auto') else mimetype
    if kind:
        answer.content_type = kind + ('; charset=' + charset if kind.startswith('text/') and 'charset' not in kind else '')
    if download:
        answer['Content-Disposition'] = 'attachment; filename="%s"' % (os.path.basename(path) if download is True else download)
    answer.headers.update({'Content-Length': os.path.getsize(path), 'Last-Modified': http_date(os.path.getmtime(path))})
    return answer

def auth_basic(check, realm='private', text='Access denied'):
    def decorate(function):
        @functools.wraps(function)
        def wrapper(*args, **named):
            if request.auth and check(*request.auth):
                return function(*args, **named)
            return HTTPError(401, text, WWW_Authenticate='Basic realm="%s"' % realm)
        return wrapper
    return decorate

def run(app=None, server='wsgiref', host='127.0.0.1', port=8080, interval=1, reloader=False, quiet=False, debug=None, **options):
    from wsgiref.simple_server import WSGIRequestHandler, make_server
    if server != 'wsgiref':
        raise NotImplementedError('not simulated: Bottle on the server %s' % (server,))
    if reloader:
        import _reloader
        if not os.environ.get('BOTTLE_CHILD'):
            return _reloader.keep_restarting({'BOTTLE_CHILD': 'true'})
        return _reloader.serve_and_watch(lambda: run(app, server, host, port, quiet=quiet, debug=debug), lambda path: None, seconds=interval)
    if debug is not None:
        _settings['debug'] = bool(debug)
    class QuietHandler(WSGIRequestHandler):
        def log_message(self, *words):
            pass
    if not quiet:
        print('Bottle v%s server starting up (using WSGIRefServer())...\nListening on http://%s:%d/\nHit Ctrl-C to quit.\n' % (__version__, host, int(port)), file=sys.stderr)
    try:
        make_server(host, int(port), app or _default, handler_class=QuietHandler if quiet else WSGIRequestHandler).serve_forever()
    except KeyboardInterrupt:
        pass
