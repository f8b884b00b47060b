# Our own base64, with the interface of CPython's.
#@ -
import binascii

def _bytes(s):
    if isinstance(s, str):
        if not s.isascii():
            raise ValueError('string argument should contain only ASCII characters')
        return s.encode()
    if not isinstance(s, (bytes, bytearray, memoryview)):
        raise TypeError("argument should be a bytes-like object or ASCII string, not %r" % s.__class__.__name__)
    return bytes(s)
def _binary(s):
    if not isinstance(s, (bytes, bytearray, memoryview)):
        raise TypeError("a bytes-like object is required, not '%s'" % type(s).__name__)
    return bytes(s)
def b64encode(s, altchars=None):
    made = binascii.b2a_base64(_binary(s), newline=False)
    return made.translate(bytes.maketrans(b'+/', altchars)) if altchars is not None else made
def b64decode(s, altchars=None, validate=False):
    s = _bytes(s)
    if altchars is not None:
        s = s.translate(bytes.maketrans(_bytes(altchars), b'+/'))
    return binascii.a2b_base64(s, strict_mode=True) if validate else binascii.a2b_base64(s)
def standard_b64encode(s):
    return b64encode(s)
def standard_b64decode(s):
    return b64decode(s)
def urlsafe_b64encode(s):
    return b64encode(s, b'-_')
def urlsafe_b64decode(s):
    return b64decode(s, b'-_')
def b16encode(s):
    return _binary(s).hex().upper().encode()
def b16decode(s, casefold=False):
    s = _bytes(s)
    s = s.upper() if casefold else s
    if any([c not in b'0123456789ABCDEF' for c in s]) or len(s) % 2:
        raise binascii.Error('Non-base16 digit found' if len(s) % 2 == 0 else 'Odd-length string')
    return bytes.fromhex(s.decode())
_B32, _B32HEX = b'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567', b'0123456789ABCDEFGHIJKLMNOPQRSTUV'
def b32encode(s, _alphabet=_B32):
    s = _binary(s)
    out = b''
    for i in range(0, len(s), 5):
        part = s[i:i + 5]
        n = int.from_bytes(part + bytes(5 - len(part)), 'big')
        digits = bytes([_alphabet[n >> shift & 31] for shift in range(35, -1, -5)])
        keep = (len(part) * 8 + 4) // 5
        out += digits[:keep] + b'=' * (8 - keep)
    return out
def b32decode(s, casefold=False, map01=None, _alphabet=_B32):
    s = _bytes(s)
    s = s.upper() if casefold else s
    if len(s) % 8:
        raise binascii.Error('Incorrect padding')
    n = bits = 0
    out = []
    for c in s.rstrip(b'='):
        at = _alphabet.find(bytes([c]))
        if at < 0:
            raise binascii.Error('Non-base32 digit found')
        n, bits = n << 5 | at, bits + 5
        if bits >= 8:
            bits -= 8
            out.append(n >> bits & 255)
            n &= (1 << bits) - 1
    return bytes(out)
def b32hexencode(s):
    return b32encode(s, _B32HEX)
def b32hexdecode(s, casefold=False):
    return b32decode(s, casefold, None, _B32HEX)
_B85 = b'0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz!#$%&()*+-;<=>?@^_`{|}~'
def _encode85(b, digits, fold):
    out = b''
    for i in range(0, len(b), 4):
        part = b[i:i + 4]
        n = int.from_bytes(part + bytes(4 - len(part)), 'big')
        if fold and n == 0 and len(part) == 4:
            out += b'z'
            continue
        five = bytes([digits[n // 85 ** power % 85] for power in (4, 3, 2, 1, 0)])
        out += five[:len(part) + 1]
    return out
def _decode85(b, digits):
    out = b''
    for i in range(0, len(b), 5):
        part = b[i:i + 5]
        n = 0
        for c in part + digits[84:85] * (5 - len(part)):
            at = digits.find(bytes([c]))
            if at < 0:
                raise ValueError('bad base85 character at position %d' % i)
            n = n * 85 + at
        out += n.to_bytes(4, 'big')[:len(part) - 1]
    return out
def b85encode(b, pad=False):
    return _encode85(_binary(b) + bytes(-len(b) % 4 if pad else 0), _B85, False)
def b85decode(b):
    return _decode85(_bytes(b), _B85)
_A85 = bytes(range(33, 118))
def a85encode(b, *, foldspaces=False, wrapcol=0, pad=False, adobe=False):
    made = _encode85(_binary(b), _A85, True)
    return b'<~' + made + b'~>' if adobe else made
def a85decode(b, *, foldspaces=False, adobe=False, ignorechars=b' \t\n\r\v'):
    b = _bytes(b)
    b = b[2:-2] if adobe else b
    b = bytes([c for c in b if c not in ignorechars]).replace(b'z', b'!!!!!')
    return _decode85(b, _A85)
def encodebytes(s):
    s = _binary(s)
    return b''.join([binascii.b2a_base64(s[i:i + 57]) for i in range(0, len(s), 57)])
def decodebytes(s):
    return binascii.a2b_base64(_binary(s))

if __name__ == '__main__':
    import getopt, sys
    _options, _files = getopt.getopt(sys.argv[1:], 'deu')
    _given = sys.stdin.buffer.read() if _files[:1] in ([], ['-']) else open(_files[0], 'rb').read()
    _decodes = bool(_options) and _options[-1][0] != '-e'
    sys.stdout.buffer.write(b64decode(_given) if _decodes else encodebytes(_given))
