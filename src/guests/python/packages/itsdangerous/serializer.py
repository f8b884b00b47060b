# Signs values as JSON; for URLs in base64, and compressed where that is shorter.
#@ -
import json
from .encoding import base64_decode, base64_encode, want_bytes
from .exc import BadPayload, BadSignature, SignatureExpired
from .signer import Signer, TimestampSigner, keys_of

class Serializer:
    default_serializer, default_signer = json, Signer
    def __init__(self, secret_key, salt=b'itsdangerous', serializer=None, serializer_kwargs=None, signer=None, signer_kwargs=None, fallback_signers=None):
        self.secret_keys, self.salt = keys_of(secret_key), want_bytes(salt)
        self.serializer, self.serializer_kwargs = serializer or self.default_serializer, serializer_kwargs or {}
        self.signer, self.signer_kwargs, self.fallback_signers = signer or self.default_signer, signer_kwargs or {}, fallback_signers or []
        self.is_text_serializer = isinstance(self.serializer.dumps({}), str)
    secret_key = property(lambda self: self.secret_keys[-1])
    def make_signer(self, salt=None):
        return self.signer(self.secret_keys, salt=self.salt if salt is None else salt, **self.signer_kwargs)
    def iter_unsigners(self, salt=None):
        yield self.make_signer(salt)
        for each in self.fallback_signers:
            kind, how = (self.signer, each) if isinstance(each, dict) else each if isinstance(each, tuple) else (each, self.signer_kwargs)
            yield kind(self.secret_keys, salt=self.salt if salt is None else salt, **how)
    def dump_payload(self, obj):
        return want_bytes(self.serializer.dumps(obj, **self.serializer_kwargs))
    def load_payload(self, payload):
        try:
            return self.serializer.loads(payload.decode() if self.is_text_serializer else payload)
        except Exception as error:
            raise BadPayload('Could not load the payload because an exception occurred on unserializing the data.', error) from error
    def dumps(self, obj, salt=None):
        signed = self.make_signer(salt).sign(self.dump_payload(obj))
        return signed.decode() if self.is_text_serializer else signed
    def _unsigned(self, s, salt, **how):
        for each in self.iter_unsigners(salt):
            try:
                return each.unsign(s, **how)
            except SignatureExpired:
                raise
            except BadSignature as error:
                last = error
        raise last
    def loads(self, s, salt=None, **kwargs):
        return self.load_payload(self._unsigned(s, salt))
    def loads_unsafe(self, s, *args, **kwargs):
        try:
            return True, self.loads(s, *args, **kwargs)
        except BadSignature as error:
            try:
                return False, None if error.payload is None else self.load_payload(error.payload)
            except BadPayload:
                return False, None
    def dump(self, obj, f, salt=None):
        f.write(self.dumps(obj, salt))
    def load(self, f, salt=None):
        return self.loads(f.read(), salt=salt)
    def load_unsafe(self, f, salt=None):
        return self.loads_unsafe(f.read(), salt=salt)

class TimedSerializer(Serializer):
    default_signer = TimestampSigner
    def loads(self, s, max_age=None, return_timestamp=False, salt=None):
        payload, date = self._unsigned(s, salt, max_age=max_age, return_timestamp=True)
        return (self.load_payload(payload), date) if return_timestamp else self.load_payload(payload)

class _Compact:
    loads = staticmethod(json.loads)
    @staticmethod
    def dumps(obj, **how):
        return json.dumps(obj, **{'ensure_ascii': False, 'separators': (',', ':'), **how})

class URLSafeSerializer(Serializer):
    default_serializer = _Compact
    def dump_payload(self, obj):
        import zlib
        plain = super().dump_payload(obj)
        packed = zlib.compress(plain)
        return b'.' + base64_encode(packed) if len(packed) + 1 < len(plain) else base64_encode(plain)
    def load_payload(self, payload):
        import zlib
        try:
            data = base64_decode(payload.removeprefix(b'.'))
        except Exception as error:
            raise BadPayload('Could not base64 decode the payload because of an exception', error) from error
        try:
            data = zlib.decompress(data) if payload.startswith(b'.') else data
        except Exception as error:
            raise BadPayload('Could not zlib decompress the payload before decoding the payload', error) from error
        return super().load_payload(data)

class URLSafeTimedSerializer(URLSafeSerializer, TimedSerializer):
    pass
