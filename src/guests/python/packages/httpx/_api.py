# One request with a client of its own.
#@ -
from contextlib import contextmanager
from ._client import VERBS, Client, refuse_body

def _client_for(kwargs):
    return Client(**{name: kwargs.pop(name) for name in ('cookies', 'proxy', 'verify', 'timeout', 'trust_env') if name in kwargs})

def request(method, url, **kwargs):
    with _client_for(kwargs) as client:
        return client.request(method, url, **kwargs)

@contextmanager
def stream(method, url, **kwargs):
    with _client_for(kwargs) as client, client.stream(method, url, **kwargs) as response:
        yield response

def _verb(method):
    def ask(url, **kwargs):
        refuse_body(method.lower(), kwargs)
        return request(method, url, **kwargs)
    ask.__name__ = ask.__qualname__ = method.lower()
    return ask
get, options, head, post, put, patch, delete = [_verb(each) for each in VERBS]
