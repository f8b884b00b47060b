# Holds the registered claims of a token (RFC 7519, section 4.1) against the clock and against what is expected.
import time
from ._release import RELEASE
from .exceptions import *

def _seconds(payload, name, error):
    try:
        return int(payload[name])
    except (ValueError, TypeError):
        raise error from None

def _need(payload, name):
    if payload.get(name) is None:
        raise MissingRequiredClaimError(name)
    return payload[name]

def _several(given):
    return [given] if isinstance(given, str) else given

def check(payload, options, audience, issuer, subject, leeway):
    is_asked = lambda name: options.get('verify_' + name, options.get('verify_signature', True))
    is_checked = lambda name: name in payload and is_asked(name)
    now, leeway = time.time(), leeway.total_seconds() if hasattr(leeway, 'total_seconds') else leeway
    for name in options.get('require', ()):
        _need(payload, name)
    for name, error in ('iat', InvalidIssuedAtError('Issued At claim (iat) must be an integer.')), ('nbf', DecodeError('Not Before claim (nbf) must be an integer.')):
        if is_checked(name) and _seconds(payload, name, error) > now + leeway:
            raise ImmatureSignatureError('The token is not yet valid (%s)' % name)
    if is_checked('exp') and _seconds(payload, 'exp', DecodeError('Expiration Time claim (exp) must be an integer.')) <= now - leeway:
        raise ExpiredSignatureError('Signature has expired')
    if issuer is not None and is_asked('iss') and _need(payload, 'iss') not in _several(issuer):
        raise InvalidIssuerError('Invalid issuer')
    if is_asked('aud') and audience is None and payload.get('aud'):
        raise InvalidAudienceError('Invalid audience')
    if is_asked('aud') and audience is not None and not set(_several(audience)) & set(_several(_need(payload, 'aud'))):
        raise InvalidAudienceError("Audience doesn't match")
    if RELEASE < (2, 10):
        return
    if is_checked('sub') and not isinstance(payload['sub'], str):
        raise InvalidSubjectError('Subject must be a string')
    if is_checked('sub') and subject not in (None, payload['sub']):
        raise InvalidSubjectError('Invalid subject')
    if is_checked('jti') and not isinstance(payload['jti'], str):
        raise InvalidJTIError('JWT ID must be a string')
