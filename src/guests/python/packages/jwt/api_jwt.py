# Signs and reads tokens with HMAC. Algorithms with pairs of keys are not simulated.
import base64
import datetime
import hmac
import json
import re
import warnings
from . import _claims
from ._release import RELEASE
from .exceptions import DecodeError, InvalidAlgorithmError, InvalidKeyError, InvalidSignatureError
from .warnings import InsecureKeyLengthWarning

def _packed(data):
    return base64.urlsafe_b64encode(data).decode().rstrip('=')

def _unpacked(text, what):
    if not re.fullmatch(r'[-\w]*={0,2}', text, re.A) or len(text.rstrip('=')) % 4 == 1:
        raise DecodeError('Invalid %s padding' % what)
    return base64.urlsafe_b64decode(text + '=' * (-len(text) % 4))

def _object(data, what):
    try:
        value = json.loads(data)
    except ValueError as error:
        raise DecodeError('Invalid %s string: %s' % (what, error)) from None
    if not isinstance(value, dict):
        raise DecodeError('Invalid %s string: must be a json object' % what)
    return value

def _signature(text, key, algorithm, unknown):
    if algorithm == 'none':
        if key:
            raise InvalidKeyError('When alg = "none", key value must be None.')
        return b''
    if re.fullmatch(r'[REP]S(256K?|384|512)|EdDSA', algorithm):
        raise NotImplementedError('not simulated: tokens signed by ' + algorithm)
    if algorithm not in ('HS256', 'HS384', 'HS512'):
        raise unknown('Algorithm not supported')
    if not isinstance(key, (str, bytes)):
        raise TypeError('Expected a string or bytes value')
    key, bits = key.encode() if isinstance(key, str) else key, int(algorithm[2:])
    if not key:
        raise InvalidKeyError('HMAC key must not be empty.')
    if len(key) < bits // 8 and RELEASE >= (2, 11):
        words = 'The HMAC key is %d bytes long, which is below the minimum recommended length of %d bytes for SHA%d. See RFC 7518 Section 3.2.'
        warnings.warn(words % (len(key), bits // 8, bits), InsecureKeyLengthWarning, stacklevel=2)
    return hmac.new(key, text.encode(), 'sha%d' % bits).digest()

def _parts(token):
    if not isinstance(token, (str, bytes)):
        raise DecodeError("Invalid token type. Token must be a <class 'bytes'>")
    signed, _, signature = (token.decode('latin-1') if isinstance(token, bytes) else token).rpartition('.')
    header, dot, payload = signed.partition('.')
    if not dot:
        raise DecodeError('Not enough segments')
    return signed, _object(_unpacked(header, 'header'), 'header'), _unpacked(payload, 'payload'), _unpacked(signature, 'crypto')

def encode(payload, key, algorithm='HS256', headers=None, json_encoder=None, sort_headers=True):
    if not isinstance(payload, dict):
        raise TypeError('Expecting a dict object, as JWT only supports JSON objects as payloads.')
    claims = dict(payload)
    for name in ('exp', 'iat', 'nbf'):
        moment = claims.get(name)
        if isinstance(moment, datetime.datetime):
            claims[name] = int(moment.replace(tzinfo=moment.tzinfo or datetime.timezone.utc).timestamp())
    header = {'typ': 'JWT', 'alg': algorithm or 'none', **(headers or {})}
    if not header['typ']:
        del header['typ']
    signed = '.'.join(_packed(json.dumps(part, separators=(',', ':'), cls=json_encoder, sort_keys=sort).encode()) for part, sort in ((header, sort_headers and RELEASE >= (2, 5)), (claims, False)))
    signature = _signature(signed, key, header['alg'], NotImplementedError)
    token = signed + '.' + _packed(signature)
    return token if RELEASE >= (2, 0) else token.encode()

def decode_complete(jwt, key='', algorithms=None, options=None, verify=None, audience=None, issuer=None, subject=None, leeway=0):
    options = options or {}
    if RELEASE < (2, 0):
        algorithms, options = algorithms or ['HS256', 'HS384', 'HS512'], {'verify_signature': verify is not False, **options}
    signed, header, payload, signature = _parts(jwt)
    if options.get('verify_signature', True):
        if not algorithms:
            raise DecodeError('It is required that you pass in a value for the "algorithms" argument when calling decode().')
        if not header.get('alg') or header['alg'] not in algorithms:
            raise InvalidAlgorithmError('The specified alg value is not allowed')
        if not hmac.compare_digest(signature, _signature(signed, key, header['alg'], InvalidAlgorithmError)) or not signature:
            raise InvalidSignatureError('Signature verification failed')
    payload = _object(payload, 'payload')
    _claims.check(payload, options, audience, issuer, subject, leeway)
    return {'header': header, 'signature': signature, 'payload': payload}

def decode(*args, **named):
    return decode_complete(*args, **named)['payload']

def get_unverified_header(jwt):
    return _parts(jwt)[1]
