# Our own hmac, with the interface of CPython's.
#@ -
import hashlib
class HMAC:
    def __init__(self, key, msg=None, digestmod=''):
        if not isinstance(key, (bytes, bytearray)):
            raise TypeError('key: expected bytes or bytearray, but got %r' % type(key).__name__)
        if not digestmod:
            raise TypeError("Missing required argument 'digestmod'.")
        self._kind = digestmod
        first = self._make()
        self.digest_size, self.block_size, self.name = first.digest_size, first.block_size, 'hmac-' + first.name
        key = self._make(bytes(key)).digest() if len(key) > self.block_size else bytes(key)
        key += bytes(self.block_size - len(key))
        self._outer, self._inner = bytes([b ^ 92 for b in key]), self._make(bytes([b ^ 54 for b in key]))
        if msg is not None:
            self.update(msg)
    def _make(self, data=b''):
        kind = self._kind
        return kind(data) if callable(kind) else hashlib.new(kind, data) if isinstance(kind, str) else kind.new(data)
    def update(self, msg):
        if isinstance(msg, str):
            raise TypeError('Strings must be encoded before hashing')
        self._inner.update(bytes(msg))
    def digest(self):
        return self._make(self._outer + self._inner.digest()).digest()
    def hexdigest(self):
        return self.digest().hex()
    def copy(self):
        made = HMAC.__new__(HMAC)
        made.__dict__.update(self.__dict__, _inner=self._inner.copy())
        return made
def new(key, msg=None, digestmod=''):
    return HMAC(key, msg, digestmod)
def digest(key, msg, digest):
    return HMAC(key, msg, digest).digest()
def compare_digest(a, b):
    if isinstance(a, str) and isinstance(b, str):
        if not (a.isascii() and b.isascii()):
            raise TypeError('comparing strings with non-ASCII characters is not supported')
        return a == b
    if isinstance(a, str) or isinstance(b, str):
        raise TypeError('a bytes-like object is required, not %r' % 'str')
    return a == b
