# Our own codecs, with the interface of CPython's.
#@ -
import builtins
import io
BOM_UTF8, BOM_LE, BOM_BE = b'\xef\xbb\xbf', b'\xff\xfe', b'\xfe\xff'
BOM_UTF16 = BOM_UTF16_LE = BOM = BOM_LE
BOM_UTF16_BE, BOM_UTF32_LE, BOM_UTF32_BE = BOM_BE, b'\xff\xfe\0\0', b'\0\0\xfe\xff'
BOM_UTF32 = BOM_UTF32_LE
_PLAIN = ('rot13', 'rot_13')
def _rot13(text):
    return ''.join([chr((ord(c) - base + 13) % 26 + base) if base else c for c in text for base in [65 if 'A' <= c <= 'Z' else 97 if 'a' <= c <= 'z' else 0]])
def _binary(data, encoding, back):
    import binascii, base64, zlib
    kind = encoding.replace('-', '_').removesuffix('_codec')
    found = {'hex': (binascii.b2a_hex, binascii.a2b_hex), 'base64': (base64.encodebytes, base64.decodebytes), 'zlib': (zlib.compress, zlib.decompress), 'zip': (zlib.compress, zlib.decompress)}.get(kind)
    return found and found[back](data)
def encode(obj, encoding='utf-8', errors='strict'):
    if encoding in _PLAIN:
        return _rot13(obj)
    if isinstance(obj, str):
        return obj.encode(encoding, errors)
    found = _binary(obj, encoding, 0)
    if found is None:
        raise LookupError('unknown encoding: ' + encoding)
    return found
def decode(obj, encoding='utf-8', errors='strict'):
    if encoding in _PLAIN:
        return _rot13(obj)
    if encoding in ('unicode_escape', 'unicode-escape') and isinstance(obj, str):
        obj = obj.encode('latin-1')
    found = _binary(obj, encoding, 1)
    return obj.decode(encoding, errors) if found is None else found
class CodecInfo(tuple):
    def __new__(cls, encode, decode, streamreader=None, streamwriter=None, incrementalencoder=None, incrementaldecoder=None, name=None):
        made = tuple.__new__(cls, (encode, decode, streamreader, streamwriter))
        made.name, made.encode, made.decode, made.incrementalencoder, made.incrementaldecoder = name, encode, decode, incrementalencoder, incrementaldecoder
        made.streamreader, made.streamwriter = streamreader, streamwriter
        return made
    def __repr__(self):
        return '<codecs.CodecInfo object for encoding %s at 0x%x>' % (self.name, id(self))
_own = []
def register(search_function):
    _own.append(search_function)
def lookup(encoding):
    key = encoding.lower().replace('_', '-')
    name = {'utf8': 'utf-8', 'u8': 'utf-8', 'latin-1': 'iso8859-1', 'latin1': 'iso8859-1', 'iso-8859-1': 'iso8859-1', 'us-ascii': 'ascii'}.get(key, key)
    for each in _own:
        found = each(encoding.lower())
        if found:
            return found
    if name not in _PLAIN:
        ''.encode(encoding)
    one = lambda text, errors='strict': (encode(text, name, errors), len(text))
    other = lambda data, errors='strict': (decode(data, name, errors), len(data))
    return CodecInfo(one, other, lambda stream, errors='strict': StreamReader(stream, errors, name), lambda stream, errors='strict': StreamWriter(stream, errors, name), getincrementalencoder(name), getincrementaldecoder(name), name)
def getencoder(encoding):
    return lookup(encoding).encode
def getdecoder(encoding):
    return lookup(encoding).decode
class StreamWriter:
    def __init__(self, stream, errors='strict', encoding='utf-8'):
        self.stream, self.errors, self._encoding = stream, errors, encoding
    def write(self, object):
        self.stream.write(object.encode(self._encoding, self.errors))
    def writelines(self, list):
        self.write(''.join(list))
    def __getattr__(self, name):
        return getattr(self.stream, name)
    def __enter__(self):
        return self
    def __exit__(self, *info):
        self.stream.close()
class StreamReader(StreamWriter):
    def read(self, size=-1, chars=-1, firstline=False):
        return self.stream.read().decode(self._encoding, self.errors)
    def readline(self, size=None, keepends=True):
        return self.stream.readline().decode(self._encoding, self.errors)
    def readlines(self, sizehint=None, keepends=True):
        return self.read().splitlines(True)
    def __iter__(self):
        # In UTF-16 and UTF-32, a line doesn't end with a single byte.
        return iter(self.readline, '') if '\n'.encode(self._encoding) == b'\n' else iter(self.readlines())
def getreader(encoding):
    return lambda stream, errors='strict': StreamReader(stream, errors, encoding)
def getwriter(encoding):
    return lambda stream, errors='strict': StreamWriter(stream, errors, encoding)
class IncrementalDecoder:
    encoding = 'utf-8'
    def __init__(self, errors='strict'):
        self.errors, self._held = errors, b''
    def decode(self, input, final=False):
        data, self._held = self._held + input, b''
        if not final and self.encoding in ('utf-8', 'utf8'):
            for back in range(1, min(4, len(data) + 1)):
                byte = data[-back]
                if byte >= 0xC0:
                    if back < (2 if byte < 0xE0 else 3 if byte < 0xF0 else 4):
                        data, self._held = data[:-back], data[-back:]
                    break
                if byte < 0x80:
                    break
        return data.decode(self.encoding, self.errors)
    def reset(self):
        self._held = b''
class IncrementalEncoder:
    encoding = 'utf-8'
    def __init__(self, errors='strict'):
        self.errors = errors
    def encode(self, object, final=False):
        return object.encode(self.encoding, self.errors)
    def reset(self):
        pass
def getincrementaldecoder(encoding):
    return type('IncrementalDecoder', (IncrementalDecoder,), {'encoding': encoding})
def getincrementalencoder(encoding):
    return type('IncrementalEncoder', (IncrementalEncoder,), {'encoding': encoding})
def iterdecode(iterator, encoding, errors='strict'):
    decoder = getincrementaldecoder(encoding)(errors)
    for each in iterator:
        text = decoder.decode(each)
        if text:
            yield text
def iterencode(iterator, encoding, errors='strict'):
    for each in iterator:
        yield each.encode(encoding, errors)
def open(filename, mode='r', encoding=None, errors='strict', buffering=-1):
    return builtins.open(filename, mode, encoding=encoding, errors=errors, newline='') if encoding else builtins.open(filename, mode)
def escape_decode(data, errors='strict'):
    return data.decode('unicode_escape').encode('latin-1'), len(data)
