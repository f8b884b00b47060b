# Steps from the raw parts of a body to what is asked for. Each takes a part, or None at the end, and gives a list.
#@ -
from ._exceptions import DecodingError

def unpacking(encodings):
    if not {'gzip', 'deflate'} & set(encodings):
        return lambda part: [part] if part else []
    import zlib
    stream = None
    def step(part):
        nonlocal stream
        if not part:
            return []
        stream = stream or zlib.decompressobj(31 if 'gzip' in encodings else 15 if part[0] & 15 == 8 else -15)
        try:
            return list(filter(None, [stream.decompress(part)]))
        except zlib.error as error:
            raise DecodingError(str(error)) from None
    return step

def decoding(encoding):
    import codecs
    decoder = codecs.getincrementaldecoder(encoding)('replace')
    return lambda part: list(filter(None, [decoder.decode(part or b'', part is None)]))

def sizing(size):
    rest = None
    def step(part):
        nonlocal rest
        if part is None or size is None:
            return list(filter(None, [part or rest]))
        rest = rest + part if rest else part
        whole = len(rest) - len(rest) % size
        pieces, rest = [rest[at:at + size] for at in range(0, whole, size)], rest[whole:]
        return pieces
    return step

def splitting():
    rest = ''
    def step(part):
        nonlocal rest
        lines, rest = (rest + (part or '')).splitlines(True), ''
        # A \r at the end may be the first half of \r\n.
        if part is not None and lines and not lines[-1].endswith('\n'):
            rest = lines.pop()
        return [each.splitlines()[0] for each in lines]
    return step

def through(steps, part):
    parts = [part]
    for step in steps:
        parts = [made for each in parts for made in ([*step(None), None] if each is None else step(each))]
    return [each for each in parts if each is not None]
