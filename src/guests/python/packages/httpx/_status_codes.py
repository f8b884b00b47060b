# The status codes by name, with their phrases.
#@ -
from enum import IntEnum

# Each line counts up from its number; a dash is a code that does not exist.
_TABLE = '''100 Continue,Switching Protocols,Processing,Early Hints
200 OK,Created,Accepted,Non-Authoritative Information,No Content,Reset Content,Partial Content,Multi-Status,Already Reported
226 IM Used
300 Multiple Choices,Moved Permanently,Found,See Other,Not Modified,Use Proxy,-,Temporary Redirect,Permanent Redirect
400 Bad Request,Unauthorized,Payment Required,Forbidden,Not Found,Method Not Allowed,Not Acceptable,Proxy Authentication Required,Request Timeout,Conflict,Gone
411 Length Required,Precondition Failed,Request Entity Too Large,Request-URI Too Long,Unsupported Media Type,Requested Range Not Satisfiable,Expectation Failed,I'm a teapot
421 Misdirected Request,Unprocessable Entity,Locked,Failed Dependency,Too Early,Upgrade Required,-,Precondition Required,Too Many Requests,-,Request Header Fields Too Large
451 Unavailable For Legal Reasons
500 Internal Server Error,Not Implemented,Bad Gateway,Service Unavailable,Gateway Timeout,HTTP Version Not Supported,Variant Also Negotiates,Insufficient Storage,Loop Detected
510 Not Extended,Network Authentication Required'''
PHRASES = {code: phrase for line in _TABLE.split('\n') for code, phrase in enumerate(line[4:].split(','), int(line[:3])) if phrase != '-'}

def between(low, high):
    return staticmethod(lambda code: low <= code <= high)

class _Code(IntEnum):
    def __str__(self):
        return str(self.value)
    @property
    def phrase(self):
        return PHRASES[self.value]

codes = _Code('codes', {phrase.upper().replace("'", '').replace('-', '_').replace(' ', '_'): code for code, phrase in PHRASES.items()})
codes.get_reason_phrase = staticmethod(lambda code: PHRASES.get(code, ''))
codes.is_informational, codes.is_success, codes.is_redirect = between(100, 199), between(200, 299), between(300, 399)
codes.is_client_error, codes.is_server_error, codes.is_error = between(400, 499), between(500, 599), between(400, 599)
for _code in list(codes):
    setattr(codes, _code.name.lower(), int(_code))
