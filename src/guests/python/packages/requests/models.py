import json as _json
from datetime import timedelta
from http import HTTPStatus
from .exceptions import ContentDecodingError, HTTPError, JSONDecodeError
from .structures import CaseInsensitiveDict
class Request:
    def __init__(self, method=None, url=None, headers=None, files=None, data=None, params=None, auth=None, cookies=None, hooks=None, json=None):
        self.method, self.url, self.headers, self.files, self.data = method, url, headers or {}, files, data
        self.params, self.auth, self.cookies, self.json = params, auth, cookies, json
class PreparedRequest:
    method = url = headers = body = None
    def __repr__(self):
        return '<PreparedRequest [%s]>' % self.method
class Response:
    def __init__(self):
        self._content, self.status_code, self.headers, self.url, self.raw = False, None, CaseInsensitiveDict(), None, None
        self.history, self.encoding, self.reason, self.cookies, self.elapsed, self.request = [], None, None, {}, timedelta(0), None
    def __repr__(self):
        return '<Response [%s]>' % self.status_code
    def __bool__(self):
        return self.ok
    def __iter__(self):
        return self.iter_content(128)
    @property
    def ok(self):
        return self.status_code < 400
    @property
    def is_redirect(self):
        return 'location' in self.headers and self.status_code in (301, 302, 303, 307, 308)
    @property
    def content(self):
        if self._content is False:
            self._content = b''.join(self._decoded(iter([self.raw.read()]))) if self.raw else b''
        return self._content
    @property
    def apparent_encoding(self):
        try:
            self.content.decode('utf-8')
            return 'ascii' if all([byte < 128 for byte in self.content]) else 'utf-8'
        except UnicodeDecodeError:
            return 'ISO-8859-1'
    @property
    def text(self):
        return self.content.decode(self.encoding or self.apparent_encoding, 'replace')
    @property
    def links(self):
        return {}
    def json(self, **kwargs):
        try:
            return _json.loads(self.text, **kwargs)
        except _json.JSONDecodeError as error:
            raise JSONDecodeError(str(error)) from None
    def raise_for_status(self):
        if self.status_code >= 400:
            kind = 'Client' if self.status_code < 500 else 'Server'
            raise HTTPError('%s %s Error: %s for url: %s' % (self.status_code, kind, self.reason, self.url), response=self, request=self.request)
    def _parts(self, size):
        if self._content is False and hasattr(self.raw, 'next_part'):
            parts = self._decoded(iter(lambda: self.raw.next_part(size), b''))
        else:
            parts = [self.content]
        for part in parts:
            for at in range(0, len(part), size or len(part) or 1):
                yield part[at:size and at + size]
    def _decoded(self, parts):
        packing = self.headers.get('Content-Encoding')
        if packing in ('gzip', 'deflate'):
            import _packed_file, zlib
            # As in urllib3, a truncated stream is no error.
            error = lambda kind, *rest: EOFError() if kind == 'truncated' else ContentDecodingError(('Received response with content-encoding: %s, but failed to decode it.' % packing, zlib._error(kind, *rest)))
            try:
                yield from _packed_file.unpacked('gzip' if packing == 'gzip' else 'zlib', parts, error)
            except EOFError:
                pass
        else:
            yield from parts
    def iter_content(self, chunk_size=1, decode_unicode=False):
        for part in self._parts(chunk_size):
            yield part.decode(self.encoding or 'utf-8') if decode_unicode else part
    def iter_lines(self, chunk_size=512, decode_unicode=False, delimiter=None):
        rest, text = b'', lambda line: line.decode(self.encoding or 'utf-8') if decode_unicode else line
        for part in self._parts(chunk_size):
            *lines, rest = (rest + part).split(b'\n')
            for line in lines:
                yield text(line.removesuffix(b'\r'))
        if rest:
            yield text(rest)
    def close(self):
        if self.raw:
            self.raw.close()
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()
codes = {each.name.lower(): int(each) for each in HTTPStatus}
codes['ok'] = 200
