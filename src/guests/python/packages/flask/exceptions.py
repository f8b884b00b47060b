# Our own flask.exceptions, for the parts of its interface that courses use.
import html
from markupsafe import escape
from .wrappers import Response, REASONS

TEXTS = {
    400: ('Bad Request', 'The browser (or proxy) sent a request that this server could not understand.'),
    401: ('Unauthorized', "The server could not verify that you are authorized to access the URL requested. You either supplied the wrong credentials (e.g. a bad password), or your browser doesn't understand how to supply the credentials required."),
    403: ('Forbidden', "You don't have the permission to access the requested resource. It is either read-protected or not readable by the server."),
    404: ('Not Found', 'The requested URL was not found on the server. If you entered the URL manually please check your spelling and try again.'),
    405: ('Method Not Allowed', 'The method is not allowed for the requested URL.'),
    409: ('Conflict', 'A conflict happened while processing the request. The resource might have been modified while the request was being processed.'),
    410: ('Gone', 'The requested URL is no longer available on this server and there is no forwarding address. If you followed a link from a foreign page, please contact the author of this page.'),
    413: ('Request Entity Too Large', 'The data value transmitted exceeds the capacity limit.'),
    418: ("I'm a teapot", 'This server is a teapot, not a coffee machine'),
    415: ('Unsupported Media Type', 'The server does not support the media type transmitted in the request.'),
    422: ('Unprocessable Entity', 'The request was well-formed but was unable to be followed due to semantic errors.'),
    429: ('Too Many Requests', 'This user has exceeded an allotted request count. Try again later.'),
    500: ('Internal Server Error', 'The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application.'),
    503: ('Service Unavailable', 'The server is temporarily unable to service your request due to maintenance downtime or capacity problems. Please try again later.'),
}

class HTTPException(Exception):
    code = description = None
    def __init__(self, description=None, response=None):
        name, text = TEXTS.get(self.code, (REASONS.get(self.code, 'Unknown Error').title(), ''))
        self.name = name
        self.description = description or self.description or text
        self.allowed = None
    def __str__(self):
        return '%d %s: %s' % (self.code, self.name, self.description)
    def __repr__(self):
        return "<%s '%s: %s'>" % (type(self).__name__, self.code, self.name)
    def get_response(self):
        name = html.escape(self.name)
        text = '<!doctype html>\n<html lang=en>\n<title>%d %s</title>\n<h1>%s</h1>\n<p>%s</p>\n' % (self.code, name, name, escape(self.description))
        response = Response(text, status=self.code)
        if self.allowed:
            response.headers.pop('Content-Length')
            response.headers['Allow'] = ', '.join(self.allowed)
            response.headers['Content-Length'] = str(len(response.data))
        return response

default_exceptions = {}
for _code, _reason in REASONS.items():
    if _code >= 400:
        _name = 'ImATeapot' if _code == 418 else _reason.title().replace(' ', '')
        globals()[_name] = default_exceptions[_code] = type(_name, (HTTPException,), {'code': _code, '__module__': 'werkzeug.exceptions'})

class BadRequestKeyError(BadRequest, KeyError):
    def __init__(self, key):
        HTTPException.__init__(self)
        self.args = (key,)

def http_error(code, description=None, **kw):
    return (default_exceptions.get(code) or type('HTTPException', (HTTPException,), {'code': code}))(description)
