# Bytes as text, with the interface of CPython's.
#@ -
import _deflate
import _digest
class Error(ValueError):
    pass
class Incomplete(Exception):
    pass
def hexlify(data, sep='', bytes_per_sep=1):
    return (bytes(data).hex(sep if isinstance(sep, str) else sep.decode(), bytes_per_sep) if sep else bytes(data).hex()).encode()
b2a_hex = hexlify
def unhexlify(hexstr, /):
    text = hexstr if isinstance(hexstr, str) else bytes(hexstr).decode('latin-1')
    if len(text) % 2:
        raise Error('Odd-length string')
    try:
        return bytes([int(text[i:i + 2], 16) for i in range(0, len(text), 2)])
    except ValueError:
        raise Error('Non-hexadecimal digit found') from None
a2b_hex = unhexlify
def b2a_base64(data, /, *, newline=True):
    return (_digest.to_base64(bytes(data)) + ('\n' if newline else '')).encode()
def a2b_base64(data, /, *, strict_mode=False):
    text = data if isinstance(data, str) else bytes(data).decode('latin-1')
    made, letters, padding = _digest.from_base64(text)
    if strict_mode and letters + padding < len(text):
        raise Error('Only base64 data is allowed')
    if letters % 4 == 1:
        raise Error('Invalid base64-encoded string: number of data characters (%d) cannot be 1 more than a multiple of 4' % letters)
    if letters % 4 and letters % 4 + padding < 4:
        raise Error('Incorrect padding')
    return made
def crc32(data, value=0, /):
    return _deflate.crc32(bytes(data), value)
def crc_hqx(data, value, /):
    for byte in data:
        value ^= byte << 8
        for _ in range(8):
            value = (value << 1 ^ 0x1021 if value & 0x8000 else value << 1) & 0xFFFF
    return value
