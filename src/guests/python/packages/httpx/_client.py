# Clients: their defaults, logins, redirects, cookies and hooks. The way of a request is written once, as coroutines,
# which Client runs through without a loop since nothing in them waits then.
#@ -
import logging
import time
from contextlib import asynccontextmanager, contextmanager
from ._auth import Auth, BasicAuth, auth_of
from ._config import USUAL_LIMITS, Timeout
from ._cookies import Cookies
from ._exceptions import RequestError, TooManyRedirects
from ._headers import Headers
from ._models import Request
from ._network import AsyncHTTPTransport, HTTPTransport
from ._urls import URL, QueryParams, origin_of

USE_CLIENT_DEFAULT = object()
USUAL_HEADERS = {'Accept': '*/*', 'Accept-Encoding': 'gzip, deflate', 'Connection': 'keep-alive', 'User-Agent': 'python-httpx/0.28.1'}
_log = logging.getLogger('httpx')

def _kept_as(name, convert):
    return property(lambda self: getattr(self, name), lambda self, value: setattr(self, name, convert(value)))

def _with_usual(given):
    headers = Headers(USUAL_HEADERS)
    headers.update(given)
    return headers

def _as_base(given):
    url = URL(given)
    return url if url.raw_path.endswith(b'/') else url.copy_with(raw_path=url.raw_path + b'/')

def refuse_body(name, kwargs):
    for each in ('content', 'data', 'files', 'json'):
        if each in kwargs and name.rpartition('.')[2] not in ('post', 'put', 'patch'):
            raise TypeError('%s() got an unexpected keyword argument %r' % (name, each))

def _verb(method):
    def ask(self, url, **kwargs):
        refuse_body('%s.%s' % (type(self).__name__, method.lower()), kwargs)
        return self.request(method, url, **kwargs)
    return ask

def _async_verb(method):
    async def ask(self, url, **kwargs):
        return await _verb(method)(self, url, **kwargs)
    return ask

VERBS = 'GET OPTIONS HEAD POST PUT PATCH DELETE'.split()

class BaseClient:
    auth, params, cookies, timeout = _kept_as('_auth', auth_of), _kept_as('_params', QueryParams), _kept_as('_cookies', Cookies), _kept_as('_timeout', Timeout)
    headers, base_url = _kept_as('_headers', _with_usual), _kept_as('_base_url', _as_base)
    event_hooks = _kept_as('_event_hooks', lambda hooks: {name: list((hooks or {}).get(name, ())) for name in ('request', 'response')})
    def __init__(self, *, auth=None, params=None, headers=None, cookies=None, verify=True, cert=None, trust_env=True, http1=True, http2=False, proxy=None, mounts=None, timeout=5.0,
            follow_redirects=False, limits=USUAL_LIMITS, max_redirects=20, event_hooks=None, base_url='', transport=None, default_encoding='utf-8', **unknown):
        for name in unknown:
            raise TypeError('%sClient.__init__() got an unexpected keyword argument %r' % ('Async' * isinstance(self, AsyncClient), name))
        self.auth, self.params, self.headers, self.cookies, self.timeout, self.event_hooks, self.base_url = auth, params, headers, cookies, timeout, event_hooks, base_url
        self.follow_redirects, self.max_redirects, self.trust_env, self._default_encoding = follow_redirects, max_redirects, trust_env, default_encoding
        self._transport, self._mounts, self.is_closed, self._is_used = transport, mounts or {}, False, False
        if transport is None:
            self._transport = self._usual_transport(http2=http2, limits=limits, proxy=proxy)
            self._transport._asks_environment = trust_env
    def build_request(self, method, url, *, content=None, data=None, files=None, json=None, params=None, headers=None, cookies=None, timeout=USE_CLIENT_DEFAULT, extensions=None):
        url, all_headers, all_cookies = URL(url), self.headers.copy(), Cookies(self.cookies)
        if url.is_relative_url:
            url = self.base_url.copy_with(raw_path=self.base_url.raw_path + url.raw_path.lstrip(b'/'))
        all_headers.update(headers)
        all_cookies.update(cookies)
        extensions = {'timeout': (self.timeout if timeout is USE_CLIENT_DEFAULT else Timeout(timeout)).as_dict(), **(extensions or {})}
        params = self.params.merge(params) if params or self.params else params
        return Request(method, url, content=content, data=data, files=files, json=json, params=params, headers=all_headers, cookies=all_cookies, extensions=extensions)
    def _prepared(self, method, url, kwargs):
        """The request, and how to send it."""
        how = {name: kwargs.pop(name) for name in ('auth', 'follow_redirects') if name in kwargs}
        return self.build_request(method, url, **kwargs), how
    def _enter(self):
        if self.is_closed or self._is_used:
            raise RuntimeError('Cannot reopen a client instance, once it has been closed.' if self.is_closed else 'Cannot open a client instance more than once.')
        self._is_used = True
    def _transports(self):
        return [self._transport, *filter(None, self._mounts.values())]
    def _transport_for(self, url):
        from fnmatch import fnmatch
        for pattern in sorted(self._mounts, key=lambda each: (-len(each.partition('://')[2]), each.startswith('all'))):
            scheme, _, place = pattern.partition('://')
            if scheme in ('all', url.scheme) and any([fnmatch(each, place or '*') for each in (url.host, url.netloc.decode())]):
                return self._mounts[pattern] or self._transport
        return self._transport
    def _redirected(self, request, response):
        url, code, headers = request.url.join(response.headers['location']), response.status_code, request.headers.copy()
        method = 'GET' if code in (302, 303) and request.method != 'HEAD' or code == 301 and request.method == 'POST' else request.method
        dropped = ['Cookie'] + ['Content-Length', 'Transfer-Encoding'] * (method != request.method)
        if origin_of(url) != origin_of(request.url):
            dropped.append('Authorization')
            headers['Host'] = url.netloc.decode()
        for name in dropped:
            headers.pop(name, None)
        return Request(method, url, headers=headers, cookies=self.cookies, stream=request.stream if method == request.method else None, extensions=request.extensions)
    async def _once(self, request):
        for hook in self.event_hooks['request']:
            await self._done(hook(request))
        began = time.perf_counter()
        try:
            response = await self._handled(self._transport_for(request.url), request)
        except RequestError as error:
            error.request = request
            raise
        response.request, response.default_encoding, response._began = request, self._default_encoding, began
        if response.is_closed:
            response._seconds = time.perf_counter() - began
        self.cookies.extract_cookies(response)
        _log.info('HTTP Request: %s %s "%s %d %s"', request.method, request.url, response.http_version, response.status_code, response.reason_phrase)
        return response
    async def _following(self, request, follows, history):
        while len(history) <= self.max_redirects:
            response = await self._once(request)
            response.history = list(history)
            try:
                for hook in self.event_hooks['response']:
                    await self._done(hook(response))
                if not response.has_redirect_location:
                    return response
                request = self._redirected(request, response)
                if not follows:
                    response.next_request = request
                    return response
            except BaseException:
                await self._close(response)
                raise
            await self._read(response)
            history.append(response)
        raise TooManyRedirects('Exceeded maximum allowed redirects.', request=request)
    async def _read(self, response):
        try:
            await self._whole(response)
        finally:
            await self._close(response)
    async def _send(self, request, stream=False, auth=USE_CLIENT_DEFAULT, follow_redirects=USE_CLIENT_DEFAULT):
        if self.is_closed:
            raise RuntimeError('Cannot send a request, as the client has been closed.')
        self._is_used, url, history = True, request.url, []
        request.extensions.setdefault('timeout', self.timeout.as_dict())
        auth = (self.auth if auth is USE_CLIENT_DEFAULT else auth_of(auth)) or (BasicAuth(url.username, url.password) if url.userinfo else Auth())
        flow = self._flow(auth, request)
        request = await _step(flow, None)
        while request is not None:
            response = await self._following(request, self.follow_redirects if follow_redirects is USE_CLIENT_DEFAULT else follow_redirects, history)
            if auth.requires_response_body:
                await self._read(response)
            request = await _step(flow, response)
            if request is not None or not stream:
                await self._read(response)
            history.append(response)
        return response

async def _step(flow, response):
    try:
        return await flow.asend(response) if hasattr(flow, 'asend') else flow.send(response)
    except (StopIteration, StopAsyncIteration):
        return None

class Client(BaseClient):
    _usual_transport = HTTPTransport
    get, options, head, post, put, patch, delete = [_verb(each) for each in VERBS]
    async def _done(self, result):
        return result
    async def _handled(self, transport, request):
        return transport.handle_request(request)
    async def _whole(self, response):
        response.read()
    async def _close(self, response):
        response.close()
    def _flow(self, auth, request):
        return auth.sync_auth_flow(request)
    def send(self, request, **how):
        try:
            self._send(request, **how).send(None)
        except StopIteration as end:
            return end.value
    def request(self, method, url, **kwargs):
        request, how = self._prepared(method, url, kwargs)
        return self.send(request, **how)
    @contextmanager
    def stream(self, method, url, **kwargs):
        request, how = self._prepared(method, url, kwargs)
        response = self.send(request, stream=True, **how)
        try:
            yield response
        finally:
            response.close()
    def close(self):
        self.is_closed = True
        for each in self._transports():
            each.close()
    def __enter__(self):
        self._enter()
        return self
    def __exit__(self, *error):
        self.close()

class AsyncClient(BaseClient):
    _usual_transport = AsyncHTTPTransport
    get, options, head, post, put, patch, delete = [_async_verb(each) for each in VERBS]
    async def _done(self, result):
        return await result
    async def _handled(self, transport, request):
        return await transport.handle_async_request(request)
    async def _whole(self, response):
        await response.aread()
    async def _close(self, response):
        await response.aclose()
    def _flow(self, auth, request):
        return getattr(auth, 'async_auth_flow', auth.auth_flow)(request)
    async def send(self, request, **how):
        return await self._send(request, **how)
    async def request(self, method, url, **kwargs):
        request, how = self._prepared(method, url, kwargs)
        return await self.send(request, **how)
    @asynccontextmanager
    async def stream(self, method, url, **kwargs):
        request, how = self._prepared(method, url, kwargs)
        response = await self.send(request, stream=True, **how)
        try:
            yield response
        finally:
            await response.aclose()
    async def aclose(self):
        self.is_closed = True
        for each in self._transports():
            await each.aclose()
    async def __aenter__(self):
        self._enter()
        return self
    async def __aexit__(self, *error):
        await self.aclose()
