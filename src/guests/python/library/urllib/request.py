# Our own urllib.request, with the interface of CPython's.
import socket
from urllib.parse import urlparse
from urllib.error import URLError, HTTPError

class _Headers(dict):
    def get(self, name, failobj=None):
        return next((value for key, value in self.items() if key.lower() == name.lower()), failobj)
    def __getitem__(self, name):
        return self.get(name)
    def __contains__(self, name):
        return self.get(name) is not None

class _Response:
    def __init__(self, url, status, reason, headers, body):
        self.url, self.status, self.reason = url, status, reason
        self.headers, self._body = _Headers(headers), body
        self.code = status
    def read(self):
        return self._body
    def getcode(self):
        return self.status
    def __enter__(self):
        return self
    def __exit__(self, *args):
        return None

class Request:
    def __init__(self, url, data=None, headers=None, method=None):
        self.full_url, self.data, self.headers = url, data, dict(headers or {})
        self.method = method or ('POST' if data is not None else 'GET')
    def add_header(self, key, val):
        self.headers[key.capitalize()] = val
    add_unredirected_header = add_header
    def has_header(self, header_name):
        return header_name.lower() in [name.lower() for name in self.headers]
    def get_method(self):
        return self.method
    def get_full_url(self):
        return self.full_url

def fetch(url, method='GET', data=None, headers=None, timeout=None, agent='Python-urllib/3.10'):
    parts = urlparse(url)
    if parts.scheme != 'http':
        raise URLError('not simulated: ' + parts.scheme)
    conn = socket.create_connection((parts.hostname, parts.port or 80), timeout)
    path = (parts.path or '/') + ('?' + parts.query if parts.query else '')
    lines = ['%s %s HTTP/1.1' % (method, path), 'Host: ' + parts.netloc, 'User-Agent: ' + agent, 'Connection: close']
    for name, value in (headers or {}).items():
        lines.append('%s: %s' % (name, value))
    if data is not None:
        lines.append('Content-Length: %d' % len(data))
    conn.sendall('\r\n'.join(lines).encode() + b'\r\n\r\n' + (data or b''))
    parts = []
    while True:
        part = conn.recv(65536)
        if not part:
            break
        parts.append(part)
    conn.close()
    head, _, body = b''.join(parts).partition(b'\r\n\r\n')
    rows = head.decode().split('\r\n')
    words = rows[0].split(' ', 2)
    found = {}
    for row in rows[1:]:
        name, _, value = row.partition(':')
        found[name] = value.strip()
    if found.get('Transfer-Encoding') == 'chunked':
        out = b''
        while body:
            size, _, body = body.partition(b'\r\n')
            count = int(size.decode(), 16)
            if count == 0:
                break
            out += body[:count]
            body = body[count + 2:]
        body = out
    return int(words[1]), words[2] if len(words) > 2 else '', found, body

def urlopen(url, data=None, timeout=None):
    request = url if isinstance(url, Request) else Request(url, data)
    try:
        status, reason, headers, body = fetch(
            request.full_url, request.method, request.data, request.headers, timeout)
    except OSError as error:
        raise URLError(error)
    if status >= 400:
        raise HTTPError(request.full_url, status, reason, headers, body)
    return _Response(request.full_url, status, reason, headers, body)

_urlopen = urlopen
class BaseHandler:
    def add_parent(self, parent):
        self.parent = parent
class HTTPHandler(BaseHandler):
    pass
class HTTPSHandler(BaseHandler):
    pass
class HTTPRedirectHandler(BaseHandler):
    pass
class HTTPErrorProcessor(BaseHandler):
    pass
class ProxyHandler(BaseHandler):
    def __init__(self, proxies=None):
        self.proxies = proxies or {}
class OpenerDirector:
    def __init__(self):
        self.addheaders, self.handlers = [('User-agent', 'Python-urllib/3.10')], []
    def add_handler(self, handler):
        self.handlers.append(handler)
    def open(self, url, data=None, timeout=None):
        request = url if isinstance(url, Request) else Request(url)
        for name, value in self.addheaders:
            request.headers.setdefault(name, value)
        return _urlopen(request, data, timeout)
def build_opener(*handlers):
    opener = OpenerDirector()
    for each in handlers:
        opener.add_handler(each() if isinstance(each, type) else each)
    return opener
def install_opener(opener):
    global urlopen
    urlopen = opener.open
def getproxies():
    return {}
def parse_http_list(s):
    import re
    return [each.strip() for each in re.findall(r'(?:"(?:\\.|[^"])*"|[^,])+', s)]
