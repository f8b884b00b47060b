# Our own werkzeug.security: hashes of passwords by PBKDF2, as version 2.1 makes them.
import hashlib
import hmac
import secrets
def _hashed(method, salt, password):
    kind, *more = method.split(':')
    if kind != 'pbkdf2':
        raise NotImplementedError('not simulated: password hashing with ' + kind)
    name, rounds = more + ['sha256', '260000'][len(more):]
    return 'pbkdf2:%s:%s$%s$%s' % (name, rounds, salt, hashlib.pbkdf2_hmac(name, password.encode(), salt.encode(), int(rounds)).hex())
def generate_password_hash(password, method='pbkdf2:sha256', salt_length=16):
    letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789'
    return _hashed(method, ''.join([secrets.choice(letters) for _ in range(salt_length)]), password)
def check_password_hash(pwhash, password):
    parts = pwhash.split('$')
    return len(parts) == 3 and hmac.compare_digest(_hashed(parts[0], parts[1], password), pwhash)
