# Our own itsdangerous: signed values, which the real one reads and the other way round.
from .encoding import base64_decode, base64_encode, want_bytes
from .exc import BadData, BadHeader, BadPayload, BadSignature, BadTimeSignature, SignatureExpired
from .serializer import Serializer, TimedSerializer, URLSafeSerializer, URLSafeTimedSerializer
from .signer import HMACAlgorithm, NoneAlgorithm, Signer, TimestampSigner
__version__ = '2.2.0'

def __getattr__(name):
    # Older courses use these, and the real one has them no more.
    if name in ('TimedJSONWebSignatureSerializer', 'JSONWebSignatureSerializer'):
        raise NotImplementedError('not simulated: %s, which itsdangerous had before 2.1' % name)
    raise AttributeError("module 'itsdangerous' has no attribute %r" % name)
