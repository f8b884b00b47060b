# Bodies: bytes, JSON, forms and files become a stream and the headers that describe it.
#@ -
import io
import json
import os
from urllib.parse import urlencode
from ._urls import pairs_of, word_of

class SyncByteStream:
    def close(self):
        pass
class AsyncByteStream:
    async def aclose(self):
        pass

class _Parts(SyncByteStream, AsyncByteStream):
    def __init__(self, parts):
        self._parts = parts
    def __iter__(self):
        return iter(self._parts)
    async def __aiter__(self):
        if hasattr(self._parts, '__aiter__'):
            async for each in self._parts:
                yield each
        else:
            for each in self._parts:
                yield each

class ByteStream(_Parts):
    def __init__(self, stream):
        super().__init__([stream])

class _Files:
    """Bytes and files. The files are read in parts, and from their start each time if `rewinds`."""
    def __init__(self, items, rewinds):
        self._items, self._rewinds = items, rewinds
    def __iter__(self):
        for item in self._items:
            if not hasattr(item, 'read'):
                yield item
                continue
            if self._rewinds and _length(item) is not None:
                item.seek(0)
            while part := item.read(65536):
                yield _bytes(part)

def _length(item):
    if not hasattr(item, 'read'):
        return len(item)
    try:
        at = item.tell()
        length = item.seek(0, 2)
        item.seek(at)
        return length
    except (AttributeError, OSError):
        return None

def _of_files(items, kind=None):
    lengths = [_length(each) for each in items]
    framing = {'Transfer-Encoding': 'chunked'} if None in lengths else {'Content-Length': str(sum(lengths))}
    return {**framing, **({'Content-Type': kind} if kind else {})}, _Parts(_Files(items, bool(kind)))

def _bytes(value):
    return value.encode() if isinstance(value, str) else value

def _whole(data, kind=None):
    return {**({'Content-Length': str(len(data))} if data or kind else {}), **({'Content-Type': kind} if kind else {})}, ByteStream(data)

def _quoted(name):
    return name.replace('\\', '\\\\').replace('"', '%22')

def _file_part(name, given):
    import mimetypes
    filename, file, kind, headers = (given + (None, None))[:4] if isinstance(given, tuple) else (os.path.basename(str(getattr(given, 'name', 'upload'))), given, None, None)
    if isinstance(file, io.TextIOBase):
        raise TypeError('Multipart file uploads must be opened in binary mode, not text mode.')
    kind = kind or filename and (mimetypes.guess_type(filename)[0] or 'application/octet-stream')
    more = ''.join(['\r\n%s: %s' % pair for pair in {**(headers or {}), **({'Content-Type': kind} if kind else {})}.items()])
    return 'name="%s"%s%s' % (_quoted(name), '; filename="%s"' % _quoted(filename) if filename else '', more), _bytes(file)

def _multipart(data, files, boundary):
    parts = [('name="%s"' % _quoted(name), value if isinstance(value, bytes) else word_of(value).encode()) for name, value in pairs_of(data or {})]
    parts += [_file_part(name, given) for name, given in (files.items() if hasattr(files, 'items') else files)]
    items = [each for head, content in parts for each in (('--%s\r\nContent-Disposition: form-data; %s\r\n\r\n' % (boundary, head)).encode(), content, b'\r\n')]
    return _of_files(items + [('--%s--\r\n' % boundary).encode()], 'multipart/form-data; boundary=' + boundary)

def _of_content(content):
    if hasattr(content, 'read'):
        return _of_files([content])
    if isinstance(content, (str, bytes)):
        return _whole(_bytes(content))
    if isinstance(content, dict) or not hasattr(content, '__iter__') and not hasattr(content, '__aiter__'):
        raise TypeError("Unexpected type for 'content', %r" % type(content))
    return {'Transfer-Encoding': 'chunked'}, _Parts(content)

def encoded(content=None, data=None, files=None, value=None, text=None, html=None, declared=''):
    if data is not None and not hasattr(data, 'items'):
        import warnings
        warnings.warn("Use 'content=<...>' to upload raw bytes/text content.", DeprecationWarning, stacklevel=2)
        return _of_content(data)
    if content is not None:
        return _of_content(content)
    if files:
        return _multipart(data, files, declared.partition('boundary=')[2].partition(';')[0].strip('"') or os.urandom(16).hex())
    if data:
        return _whole(urlencode([(name, word_of(each)) for name, each in pairs_of(data)]).encode(), 'application/x-www-form-urlencoded')
    if text is not None or html is not None:
        return _whole((html if text is None else text).encode(), 'text/%s; charset=utf-8' % ('html' if text is None else 'plain'))
    if value is not None:
        return _whole(json.dumps(value, ensure_ascii=False, separators=(',', ':'), allow_nan=False).encode(), 'application/json')
    return _whole(b'')
