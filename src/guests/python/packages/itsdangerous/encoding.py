# Base64 for URLs, without its padding.
#@ -
import base64
from .exc import BadData

def want_bytes(s, encoding='utf-8', errors='strict'):
    return s.encode(encoding, errors) if isinstance(s, str) else s

def base64_encode(string):
    return base64.urlsafe_b64encode(want_bytes(string)).rstrip(b'=')

def base64_decode(string):
    data = want_bytes(string, 'ascii', 'ignore')
    try:
        return base64.urlsafe_b64decode(data.ljust((len(data) + 3) // 4 * 4, b'='))
    except ValueError as error:
        raise BadData('Invalid base64-encoded data') from error
