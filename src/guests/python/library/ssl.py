# The names of ssl, which say that TLS of Python programs is not simulated.
#@ -
import socket
OPENSSL_VERSION, OPENSSL_VERSION_INFO, OPENSSL_VERSION_NUMBER = 'OpenSSL 3.0.15 3 Sep 2024', (3, 0, 0, 15, 0), 0x300000f0
CERT_NONE, CERT_OPTIONAL, CERT_REQUIRED = 0, 1, 2
PROTOCOL_TLS, PROTOCOL_TLS_CLIENT, PROTOCOL_TLS_SERVER = 2, 16, 17
HAS_SNI = HAS_ALPN = HAS_TLSv1_2 = HAS_TLSv1_3 = True
class SSLError(OSError):
    pass
class SSLCertVerificationError(SSLError, ValueError):
    pass
CertificateError = SSLCertVerificationError
class SSLSocket:
    pass
class TLSVersion:
    TLSv1, TLSv1_1, TLSv1_2, TLSv1_3 = 769, 770, 771, 772
class Purpose:
    SERVER_AUTH, CLIENT_AUTH = 'SERVER_AUTH', 'CLIENT_AUTH'
class SSLContext:
    def __init__(self, protocol=PROTOCOL_TLS):
        self.protocol, self.verify_mode, self.check_hostname = protocol, CERT_REQUIRED if protocol == 16 else CERT_NONE, protocol == 16
        self.minimum_version = TLSVersion.TLSv1_2
    def load_cert_chain(self, certfile, keyfile=None, password=None):
        open(certfile).close()
    def load_verify_locations(self, cafile=None, capath=None, cadata=None):
        if cafile:
            open(cafile).close()
    def load_default_certs(self, purpose=None):
        pass
    def set_ciphers(self, ciphers):
        pass
    def set_alpn_protocols(self, protocols):
        pass
    def wrap_socket(self, sock, server_side=False, do_handshake_on_connect=True, suppress_ragged_eofs=True, server_hostname=None, session=None):
        raise NotImplementedError('not simulated: TLS in Python')
    def wrap_bio(self, *args, **kw):
        raise NotImplementedError('not simulated: TLS in Python')
def create_default_context(purpose=Purpose.SERVER_AUTH, *, cafile=None, capath=None, cadata=None):
    return SSLContext(PROTOCOL_TLS_CLIENT if purpose == Purpose.SERVER_AUTH else PROTOCOL_TLS_SERVER)
_create_default_https_context = create_default_context
_create_unverified_context = create_default_context
def get_default_verify_paths():
    from collections import namedtuple
    return namedtuple('DefaultVerifyPaths', 'cafile capath openssl_cafile_env openssl_cafile openssl_capath_env openssl_capath')(None, '/usr/lib/ssl/certs', 'SSL_CERT_FILE', '/usr/lib/ssl/cert.pem', 'SSL_CERT_DIR', '/usr/lib/ssl/certs')
