# Our own hashlib, with the interface of CPython's.
#@ -
import _digest
_SIZES = {'md5': (16, 64), 'sha1': (20, 64), 'sha224': (28, 64), 'sha256': (32, 64), 'sha384': (48, 128), 'sha512': (64, 128), 'sha3_224': (28, 144), 'sha3_256': (32, 136), 'sha3_384': (48, 104), 'sha3_512': (64, 72), 'blake2b': (64, 128), 'blake2s': (32, 64), 'shake_128': (0, 168), 'shake_256': (0, 136)}
algorithms_guaranteed = set(_SIZES)
algorithms_available = set(_SIZES)

class HASH:
    def __init__(self, name, data=b'', size=None, key=b''):
        self.name = name
        self.digest_size, self.block_size = _SIZES[name]
        self.digest_size = size or self.digest_size
        self._state, self._key = b'', key
        self.update(data)
    def update(self, data):
        if isinstance(data, str):
            raise TypeError('Strings must be encoded before hashing')
        if not isinstance(data, (bytes, bytearray, memoryview)):
            raise TypeError('object supporting the buffer API required')
        if data:
            self._state = _digest.update(self._state, bytes(data), self.name, self.digest_size or 1, self._key)
    def digest(self, length=None):
        return _digest.digest(self._state, self.name, length or self.digest_size, self._key)
    def hexdigest(self, length=None):
        return self.digest(length).hex()
    def copy(self):
        made = HASH(self.name, b'', self.digest_size, self._key)
        made._state = self._state
        return made
    def __repr__(self):
        return '<%s _hashlib.HASH object @ 0x%x>' % (self.name, id(self))
HASH.__module__ = '_hashlib'

def new(name, data=b'', **kwargs):
    key = name.lower().replace('-', '_') if name.lower().startswith(('sha3', 'shake')) else name.lower().replace('-', '')
    if key not in _SIZES:
        raise ValueError('unsupported hash type ' + name)
    return HASH(key, data)
def _maker(name):
    def make(string=b'', *, usedforsecurity=True):
        return HASH(name, string)
    make.__name__ = make.__qualname__ = 'openssl_' + name
    return make
for _name in _SIZES:
    globals()[_name] = _maker(_name)
def blake2b(data=b'', /, *, digest_size=64, key=b'', **kw):
    return HASH('blake2b', data, digest_size, key)
def blake2s(data=b'', /, *, digest_size=32, key=b'', **kw):
    return HASH('blake2s', data, digest_size, key)
def pbkdf2_hmac(hash_name, password, salt, iterations, dklen=None):
    return _digest.pbkdf2(new(hash_name).name, bytes(password), bytes(salt), iterations, dklen or _SIZES[hash_name][0])
def scrypt(password, *, salt, n, r, p, maxmem=0, dklen=64):
    return _digest.scrypt(bytes(password), bytes(salt), n, r, p, dklen)
def file_digest(fileobj, digest, /):
    made = new(digest) if isinstance(digest, str) else digest()
    while part := fileobj.read(1 << 18):
        made.update(part)
    return made
