# Puts a signature, and perhaps the time, behind some bytes.
#@ -
import hashlib
import hmac
import time
from .encoding import base64_decode, base64_encode, want_bytes
from .exc import BadData, BadSignature, BadTimeSignature, SignatureExpired

class NoneAlgorithm:
    def get_signature(self, key, value):
        return b''
    def verify_signature(self, key, value, sig):
        return hmac.compare_digest(self.get_signature(key, value), sig)

class HMACAlgorithm(NoneAlgorithm):
    def __init__(self, digest_method=None):
        self.digest_method = digest_method or hashlib.sha1
    def get_signature(self, key, value):
        return hmac.new(key, value, self.digest_method).digest()

def keys_of(secret):
    """The newest, which signs, comes last."""
    return [want_bytes(each) for each in ([secret] if isinstance(secret, (str, bytes)) else secret)]

class Signer:
    default_digest_method, default_key_derivation = staticmethod(hashlib.sha1), 'django-concat'
    def __init__(self, secret_key, salt=b'itsdangerous.Signer', sep=b'.', key_derivation=None, digest_method=None, algorithm=None):
        self.secret_keys, self.sep, self.salt = keys_of(secret_key), want_bytes(sep), b'itsdangerous.Signer' if salt is None else want_bytes(salt)
        if len(self.sep) == 1 and (self.sep.isalnum() or self.sep in b'-_='):
            raise ValueError("The given separator cannot be used because it may be contained in the signature itself. ASCII letters, digits, and '-_=' must not be used.")
        self.key_derivation, self.digest_method = key_derivation or self.default_key_derivation, digest_method or self.default_digest_method
        self.algorithm = algorithm or HMACAlgorithm(self.digest_method)
    secret_key = property(lambda self: self.secret_keys[-1])
    def derive_key(self, secret_key=None):
        secret, how = self.secret_key if secret_key is None else want_bytes(secret_key), self.key_derivation
        if how in ('concat', 'django-concat'):
            return self.digest_method(self.salt + (b'' if how == 'concat' else b'signer') + secret).digest()
        if how not in ('hmac', 'none'):
            raise TypeError('Unknown key derivation method')
        return secret if how == 'none' else hmac.new(secret, self.salt, self.digest_method).digest()
    def get_signature(self, value):
        return base64_encode(self.algorithm.get_signature(self.derive_key(), want_bytes(value)))
    def verify_signature(self, value, sig):
        try:
            given = base64_decode(sig)
        except BadData:
            return False
        return any([self.algorithm.verify_signature(self.derive_key(each), want_bytes(value), given) for each in self.secret_keys])
    def sign(self, value):
        return self.sep.join([want_bytes(value), self.get_signature(value)])
    def unsign(self, signed_value):
        value, found, signature = want_bytes(signed_value).rpartition(self.sep)
        if not found:
            raise BadSignature('No %r found in value' % self.sep)
        if not self.verify_signature(value, signature):
            raise BadSignature('Signature %r does not match' % signature, value)
        return value
    def validate(self, signed_value, *args, **kwargs):
        try:
            self.unsign(signed_value, *args, **kwargs)
        except BadSignature:
            return False
        return True

class TimestampSigner(Signer):
    def get_timestamp(self):
        return int(time.time())
    def timestamp_to_datetime(self, ts):
        from datetime import datetime, timezone
        return datetime.fromtimestamp(ts, timezone.utc)
    def sign(self, value):
        return super().sign(want_bytes(value) + self.sep + base64_encode(self.get_timestamp().to_bytes(8, 'big').lstrip(b'\0')))
    def unsign(self, signed_value, max_age=None, return_timestamp=False):
        try:
            stamped, forged = super().unsign(signed_value), None
        except BadSignature as error:
            stamped, forged = error.payload or b'', error
        value, found, stamp = stamped.rpartition(self.sep)
        if not found:
            raise forged or BadTimeSignature('timestamp missing', stamped)
        try:
            seconds = int.from_bytes(base64_decode(stamp), 'big')
            date = self.timestamp_to_datetime(seconds)
        except (BadData, ValueError, OSError, OverflowError):
            date = None
        if forged or date is None:
            raise BadTimeSignature(str(forged or 'Malformed timestamp'), value, date)
        age = self.get_timestamp() - seconds
        if max_age is not None and not 0 <= age <= max_age:
            raise SignatureExpired('Signature age %d %s seconds' % (age, '> %s' % max_age if age > max_age else '< 0'), value, date)
        return (value, date) if return_timestamp else value
