# From a request to its response.
import _http_body
import importlib
import re
import sys
import traceback
from html import escape
from ..conf import settings
from ..http import Http404, HttpRequest, HttpResponse, HttpResponsePermanentRedirect
from ..urls import patterns_of, resolve
from .exceptions import DisallowedHost, PermissionDenied
_TITLES = {400: ('Bad Request (400)', ''), 403: ('403 Forbidden', ''), 404: ('Not Found', 'The requested resource was not found on this server.'), 500: ('Server Error (500)', '')}
def plain(status):
    title, text = _TITLES[status]
    return HttpResponse('\n<!doctype html>\n<html lang="en">\n<head>\n  <title>%s</title>\n</head>\n<body>\n  <h1>%s</h1><p>%s</p>\n</body>\n</html>\n' % (title, title, text), status=status)
def explained(status, title, text):
    """The page for who develops."""
    return HttpResponse('<!DOCTYPE html>\n<html lang="en">\n<head>\n  <meta http-equiv="content-type" content="text/html; charset=utf-8">\n  <title>%s</title>\n</head>\n<body>\n  <h1>%s</h1>\n%s\n  <p>You’re seeing this error because you have <code>DEBUG = True</code> in your Django settings file.</p>\n</body>\n</html>\n' % (escape(title), escape(title), text), status=status)
def check_host(request):
    host = re.sub(r':\d+$', '', request.get_host()).lower()
    allowed = settings.ALLOWED_HOSTS or (['.localhost', '127.0.0.1', '[::1]'] if settings.DEBUG else [])
    for each in allowed:
        if each == '*' or host == each.lower() or each.startswith('.') and (host == each[1:] or host.endswith(each)):
            return
    raise DisallowedHost("Invalid HTTP_HOST header: %r. You may need to add %r to ALLOWED_HOSTS." % (request.get_host(), host))
_WELCOME = '''<!doctype html>
<html lang="en-us" dir="ltr">
    <head>
        <meta charset="utf-8">
        <title>The install worked successfully! Congratulations!</title>
    </head>
    <body>
      <h1>The install worked successfully! Congratulations!</h1>
      <p>View <a href="https://docs.djangoproject.com/en/4.2/releases/">release notes</a> for Django 4.2</p>
      <p>You are seeing this page because <a href="https://docs.djangoproject.com/en/4.2/ref/settings/#debug">DEBUG=True</a> is in your settings file and you have not configured any URLs.</p>
    </body>
</html>
'''
def _missing(request, error):
    if not settings.DEBUG:
        return plain(404)
    facts = error.args[0] if error.args and isinstance(error.args[0], dict) else None
    if facts and request.path == '/' and [each for each in facts['tried'] if not each.startswith('admin/')] == []:
        return HttpResponse(_WELCOME)
    text = '  <p>%s</p>' % escape(str(error))
    if facts:
        tried = ''.join(['      <li>%s</li>\n' % escape(each) for each in facts['tried']])
        text = '  <p>Using the URLconf defined in <code>%s</code>, Django tried these URL patterns, in this order:</p>\n    <ol>\n%s    </ol>\n  <p>The current path, <code>%s</code>, didn’t match any of these.</p>' % (escape(str(settings.ROOT_URLCONF)), tried, escape(facts['path']))
    return explained(404, 'Page not found at ' + request.path, text)
def answer(request):
    """The response of a view, or what stands for it."""
    try:
        match = resolve(request.path_info)
        request.resolver_match = match
        from ..middleware.csrf import refusal
        response = refusal(request, match.func) or match.func(request, *match.args, **match.kwargs)
        if response is None:
            raise ValueError("The view %s.%s didn't return an HttpResponse object. It returned None instead." % (match.func.__module__, match.func.__name__))
        if hasattr(response, 'render') and callable(response.render):
            response = response.render()
        return response
    except Http404 as error:
        if settings.APPEND_SLASH and not request.path.endswith('/') and request.method in ('GET', 'HEAD'):
            try:
                resolve(request.path + '/')
                return HttpResponsePermanentRedirect(request.path + '/' + request.get_full_path()[len(request.path):])
            except Http404:
                pass
        return _missing(request, error)
    except PermissionDenied:
        return plain(403)
    except Exception as error:
        trace = traceback.format_exc()
        sys.stderr.write('Internal Server Error: %s\n%s' % (request.path, trace))
        if not settings.DEBUG:
            return plain(500)
        name = type(error).__name__
        return explained(500, '%s at %s' % (name, request.path), '  <pre class="exception_value">%s</pre>\n  <pre>%s</pre>' % (escape(str(error)), escape(trace)))
class WSGIHandler:
    def __init__(self):
        self._first = answer
        for name in reversed(settings.MIDDLEWARE):
            module, _, kind = name.rpartition('.')
            # What Django's own do is done here.
            if module.startswith('django.'):
                continue
            self._first = getattr(importlib.import_module(module), kind)(self._first)
    def get_response(self, request):
        try:
            check_host(request)
        except DisallowedHost as error:
            sys.stderr.write('%s\nBad Request: %s\n' % (error, request.path))
            return explained(400, 'DisallowedHost at ' + request.path, '  <pre class="exception_value">%s</pre>' % escape(str(error))) if settings.DEBUG else plain(400)
        names = [name.rpartition('.')[2] for name in settings.MIDDLEWARE]
        if 'SessionMiddleware' in names:
            from ..contrib.sessions.store import opened, saved
            opened(request)
        response = self._first(request)
        if 'SessionMiddleware' in names:
            saved(request, response)
        if 'XFrameOptionsMiddleware' in names:
            response.setdefault('X-Frame-Options', 'DENY')
        if 'SecurityMiddleware' in names:
            response.setdefault('X-Content-Type-Options', 'nosniff')
            response.setdefault('Referrer-Policy', 'same-origin')
            response.setdefault('Cross-Origin-Opener-Policy', 'same-origin')
        if not response.streaming:
            response.setdefault('Content-Length', len(response.content))
        return response
    def __call__(self, environ, start_response):
        request = HttpRequest(environ)
        try:
            response = self.get_response(request)
        finally:
            from ..db import close_old_connections
            close_old_connections()
        headers = list(response.headers.items()) + [('Set-Cookie', text) for text in response.cookies.values()]
        start_response('%d %s' % (response.status_code, response.reason_phrase), headers)
        if request.method == 'HEAD':
            return [_http_body.dropped(response.streaming and response.streaming_content)]
        return response.streaming_content if response.streaming else [response.content]
