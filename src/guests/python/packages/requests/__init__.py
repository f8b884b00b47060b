# The package requests, for the parts of its interface that courses use. TLS is not simulated.
from . import adapters, exceptions
from .exceptions import ConnectionError, ConnectTimeout, HTTPError, JSONDecodeError, ReadTimeout, RequestException, Timeout, TooManyRedirects, URLRequired
from .models import PreparedRequest, Request, Response, codes as _codes
from .sessions import Session, session
from .structures import LookupDict
__version__ = '2.31.0'
codes = LookupDict(_codes)

def request(method, url, **kwargs):
    with Session() as own:
        return own.request(method, url, **kwargs)
def get(url, params=None, **kwargs):
    return request('get', url, params=params, **kwargs)
def options(url, **kwargs):
    return request('options', url, **kwargs)
def head(url, **kwargs):
    kwargs.setdefault('allow_redirects', False)
    return request('head', url, **kwargs)
def post(url, data=None, json=None, **kwargs):
    return request('post', url, data=data, json=json, **kwargs)
def put(url, data=None, **kwargs):
    return request('put', url, data=data, **kwargs)
def patch(url, data=None, **kwargs):
    return request('patch', url, data=data, **kwargs)
def delete(url, **kwargs):
    return request('delete', url, **kwargs)
