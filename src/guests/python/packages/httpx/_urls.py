# URLs and their queries. Neither changes; each change gives a new one.
#@ -
import re
from collections.abc import Mapping
from urllib.parse import parse_qsl, quote, unquote, urlencode, urljoin
from ._exceptions import InvalidURL

PORTS = {'http': 80, 'https': 443, 'ws': 80, 'wss': 443, 'ftp': 21}

def word_of(value):
    return 'true' if value is True else 'false' if value is False else '' if value is None else str(value)

def pairs_of(mapping):
    return [(key, each) for key, value in mapping.items() for each in (value if isinstance(value, (list, tuple)) else [value])]

class QueryParams(Mapping):
    def __init__(self, params=None, **kwargs):
        params = params.decode() if isinstance(params, bytes) else params or kwargs
        pairs = params.multi_items() if isinstance(params, QueryParams) else parse_qsl(params, True) if isinstance(params, str) else pairs_of(params) if hasattr(params, 'items') else params
        self._lists = {}
        for key, value in pairs:
            self._lists.setdefault(str(key), []).append(word_of(value))
    def __getitem__(self, key):
        return self._lists[key][0]
    def __iter__(self):
        return iter(self._lists)
    def __len__(self):
        return len(self._lists)
    def __eq__(self, other):
        return isinstance(other, QueryParams) and sorted(self.multi_items()) == sorted(other.multi_items())
    def __hash__(self):
        return hash(str(self))
    def __str__(self):
        return urlencode(self.multi_items())
    def __repr__(self):
        return 'QueryParams(%r)' % str(self)
    def multi_items(self):
        return pairs_of(self._lists)
    def get_list(self, key):
        return list(self._lists.get(key, ()))
    def set(self, key, value=None):
        return QueryParams({**self._lists, key: value})
    def add(self, key, value=None):
        return QueryParams(self.multi_items() + [(key, value)])
    def remove(self, key):
        return self.set(key, [])
    def merge(self, params=None):
        return QueryParams({**self._lists, **QueryParams(params)._lists})

def _escaped(text, more=''):
    return text and quote(text, "%!$&'()*+,;=:@/[]|\\^" + more)

def _without_dots(path):
    kept = []
    for part in path.split('/'):
        if part == '..' and len(kept) > 1:
            kept.pop()
        elif part not in ('.', '..'):
            kept.append(part)
    return '/'.join(kept)

def _parts(url):
    wrong = re.search('[\x00-\x1f\x7f]', url)
    if wrong:
        raise InvalidURL('Invalid non-printable ASCII character in URL, %r at position %d.' % (wrong.group(), wrong.start()))
    scheme, authority, path, query, fragment = re.fullmatch(r'(?:([a-zA-Z][a-zA-Z0-9+.-]*)?:)?(?://([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?', url).groups()
    userinfo, _, netloc = (authority or '').rpartition('@')
    return {'scheme': scheme or '', 'userinfo': userinfo, **_host_and_port(netloc), 'path': path, 'query': query, 'fragment': fragment}

def _host_and_port(netloc):
    host, port = re.fullmatch(r'(\[.*\]|[^:]*):?(.*)', netloc).groups()
    return {'host': host.strip('[]'), 'port': port}

class URL:
    def __init__(self, url='', **changes):
        if not isinstance(url, (str, URL)):
            raise TypeError('Invalid type for url.  Expected str or httpx.URL, got %s: %r' % (type(url), url))
        parts = dict(url._parts) if isinstance(url, URL) else _parts(url)
        for name, value in changes.items():
            value = value.decode() if isinstance(value, bytes) else value
            if name == 'params':
                parts['query'] = str(QueryParams(value)) or None
            elif name == 'raw_path':
                parts['path'], parts['query'] = (value.split('?', 1) + [None])[:2]
            elif name == 'netloc':
                parts.update(_host_and_port(value))
            elif name in ('username', 'password'):
                parts['userinfo'] = ':'.join([quote(changes.get(each) or '', '') for each in ('username', 'password')]).rstrip(':')
            elif name in parts:
                parts[name] = value
            else:
                raise TypeError('%r is an invalid keyword argument for URL()' % name)
        self.scheme, self.host, port = (parts['scheme'] or '').lower(), (parts['host'] or '').lower(), parts['port']
        if port and not str(port).isdigit():
            raise InvalidURL('Invalid port: %r' % port)
        if not self.host.isascii():
            raise NotImplementedError('not simulated: internationalized host names in httpx')
        self.port = None if not port or int(port) == PORTS.get(self.scheme) else int(port)
        path = _escaped(_without_dots(parts['path'] or '') if self.host else parts['path'] or '')
        self._parts = {**parts, 'userinfo': parts['userinfo'] or '', 'port': self.port, 'path': path, 'query': _escaped(parts['query'], '?`{}'), 'fragment': _escaped(parts['fragment'], '?#{}')}
    path = property(lambda self: unquote(self._parts['path'] or '/'))
    query = property(lambda self: (self._parts['query'] or '').encode())
    params = property(lambda self: QueryParams(self._parts['query']))
    fragment = property(lambda self: unquote(self._parts['fragment'] or ''))
    userinfo = property(lambda self: self._parts['userinfo'].encode())
    username = property(lambda self: unquote(self._parts['userinfo'].partition(':')[0]))
    password = property(lambda self: unquote(self._parts['userinfo'].partition(':')[2]))
    raw_scheme = property(lambda self: self.scheme.encode())
    raw_host = property(lambda self: self.host.encode())
    raw_path = property(lambda self: ((self._parts['path'] or '/') + self._after('?', 'query')).encode())
    netloc = property(lambda self: (('[%s]' % self.host if ':' in self.host else self.host) + self._after(':', 'port')).encode())
    is_absolute_url = property(lambda self: bool(self.scheme and self.host))
    is_relative_url = property(lambda self: not self.is_absolute_url)
    def _after(self, sign, name):
        return '' if self._parts[name] is None else sign + str(self._parts[name])
    def _written(self, userinfo):
        authority = (userinfo and userinfo + '@') + self.netloc.decode()
        return (self.scheme and self.scheme + ':') + (authority and '//' + authority) + self._parts['path'] + self._after('?', 'query') + self._after('#', 'fragment')
    def __str__(self):
        return self._written(self._parts['userinfo'])
    def __repr__(self):
        return 'URL(%r)' % self._written(re.sub(':.*', ':[secure]', self._parts['userinfo']))
    def __eq__(self, other):
        return isinstance(other, (str, URL)) and str(self) == str(URL(other))
    def __hash__(self):
        return hash(str(self))
    def copy_with(self, **changes):
        return URL(self, **changes)
    def copy_set_param(self, key, value=None):
        return URL(self, params=self.params.set(key, value))
    def copy_add_param(self, key, value=None):
        return URL(self, params=self.params.add(key, value))
    def copy_remove_param(self, key):
        return URL(self, params=self.params.remove(key))
    def copy_merge_params(self, params):
        return URL(self, params=self.params.merge(params))
    def join(self, url):
        return URL(urljoin(str(self), str(URL(url))))

def origin_of(url):
    return url.scheme, url.host, url.port or PORTS.get(url.scheme)
