# Our own httpx: HTTP/1.1 without TLS, by Client and AsyncClient, and straight into applications of ASGI and WSGI.
#@ -
from ._api import delete, get, head, options, patch, post, put, request, stream
from ._auth import Auth, BasicAuth, DigestAuth, NetRCAuth
from ._client import USE_CLIENT_DEFAULT, AsyncClient, Client
from ._config import Limits, Timeout
from ._content import AsyncByteStream, ByteStream, SyncByteStream
from ._cookies import Cookies
from ._exceptions import *
from ._headers import Headers
from ._models import Request, Response
from ._network import AsyncHTTPTransport, HTTPTransport
from ._status_codes import codes
from ._transports import ASGITransport, AsyncBaseTransport, BaseTransport, MockTransport, WSGITransport
from ._urls import URL, QueryParams
__title__, __version__ = 'httpx', '0.28.1'

for _each in list(globals().values()):
    if isinstance(_each, type):
        _each.__module__ = 'httpx'
