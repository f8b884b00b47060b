# Our own PyJWT, for tokens that are signed with a shared secret.
from . import exceptions
from .api_jwt import decode, decode_complete, encode, get_unverified_header
from .exceptions import *
from .warnings import InsecureKeyLengthWarning
from ._release import VERSION as __version__
