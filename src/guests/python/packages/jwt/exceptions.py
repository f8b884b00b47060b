# What can be wrong with a token or a key.
class PyJWTError(Exception):
    pass
class InvalidKeyError(PyJWTError):
    pass
class InvalidTokenError(PyJWTError):
    pass
class DecodeError(InvalidTokenError):
    pass
class InvalidSignatureError(DecodeError):
    pass
class ExpiredSignatureError(InvalidTokenError):
    pass
class ImmatureSignatureError(InvalidTokenError):
    pass
class InvalidAlgorithmError(InvalidTokenError):
    pass
class InvalidAudienceError(InvalidTokenError):
    pass
class InvalidIssuerError(InvalidTokenError):
    pass
class InvalidIssuedAtError(InvalidTokenError):
    pass
class InvalidSubjectError(InvalidTokenError):
    pass
class InvalidJTIError(InvalidTokenError):
    pass
class MissingRequiredClaimError(InvalidTokenError):
    def __init__(self, claim):
        self.claim = claim
    def __str__(self):
        return 'Token is missing the "%s" claim' % self.claim
