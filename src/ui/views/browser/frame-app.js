// Browser APIs that single-page apps need and a sandboxed frame lacks. Requests and console messages go to the
// parent page (frame-messages.ts). The frame's security policy, not this script, blocks the real network.
(() => {
  const define = (target, name, value) =>
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
  const address = new URL(document.documentElement.dataset.drydockAddress);
  const absolute = (url) => new URL(url, address).href;
  const navigate = (url) => parent.postMessage({ to: absolute(url) }, '*');
  const methods = {
    assign: navigate,
    replace: navigate,
    reload: () => navigate(address),
    toString: () => address.href,
  };
  function showHash(hash) {
    address.hash = hash;
    parent.postMessage({ shown: address.href }, '*');
  }
  addEventListener('hashchange', () => showHash(location.hash));
  const here = new Proxy(methods, {
    get: (_, key) => methods[key] ?? address[key],
    set(_, key, value) {
      if (key === 'hash') showHash((location.hash = value));
      else navigate(key === 'href' ? value : Object.assign(new URL(address), { [key]: value }));
      return true;
    },
  });
  for (const target of [window, document])
    Object.defineProperty(target, 'drydockLocation', { get: () => here, set: navigate });
  define(window, 'drydockSeen', (value) => (value === location ? here : value));
  define(window, 'origin', address.origin);
  for (const name of ['baseURI', 'URL', 'documentURI'])
    Object.defineProperty(document, name, { get: () => address.href });
  define(document, 'cookie', '');

  const entries = [[null, address.href]];
  let index = 0;
  history.replaceState = (state, _, url) => {
    address.href = absolute(url ?? address);
    entries[index] = [state, address.href];
    define(history, 'state', state);
    parent.postMessage({ shown: address.href }, '*');
  };
  history.pushState = (...args) => {
    entries.length = ++index;
    history.replaceState(...args);
  };
  history.go = (steps) => {
    if (!steps) return here.reload();
    if (!entries[index + steps]) return;
    const [state, url] = entries[(index += steps)];
    history.replaceState(state, '', url);
    dispatchEvent(new PopStateEvent('popstate', { state }));
  };
  history.back = () => history.go(-1);
  history.forward = () => history.go(1);

  for (const name of ['localStorage', 'sessionStorage']) {
    const items = new Map();
    define(window, name, {
      getItem: (key) => items.get(key) ?? null,
      setItem: (key, value) => void items.set(key, String(value)),
      removeItem: (key) => void items.delete(key),
      clear: () => items.clear(),
    });
  }

  window.Request = class extends Request {
    constructor(input, options) {
      super(input.url ? input : absolute(input), options);
    }
  };
  const nativeFetch = fetch;
  /** Resolves to the parent's answer. */
  function ask(message, signal) {
    const { port1, port2 } = new MessageChannel();
    parent.postMessage(message, '*', [port2]);
    return new Promise((resolve, reject) => {
      port1.onmessage = ({ data }) => resolve(data);
      signal?.addEventListener('abort', () => reject(signal.reason));
    });
  }
  async function send(request, kind) {
    // Only now does the stack have the caller's line.
    const failure = new TypeError('Failed to fetch');
    const { url, method, mode, credentials, signal } = request;
    if (/^(data|blob):/.test(url)) return nativeFetch(request);
    const body = await request.arrayBuffer();
    signal.throwIfAborted();
    const headers = [...request.headers];
    const data = await ask({ url, method, mode, credentials, kind, headers, body }, signal);
    if (!data) throw failure;
    if (data.status === 0) return define(Response.error(), 'type', 'opaque');
    const response = new Response([204, 205, 304].includes(data.status) ? null : data.body, data);
    return define(define(response, 'url', data.url), 'redirected', data.url !== url);
  }
  window.fetch = async (input, options) => send(new Request(input, options), 'fetch');

  window.XMLHttpRequest = class extends EventTarget {
    static DONE = 4;
    readyState = 0;
    status = 0;
    statusText = '';
    responseText = '';
    onloadend = null;
    upload = new EventTarget();
    #control = new AbortController();
    #received = new Headers();
    #sent;
    open(method, url, isAsync = true) {
      if (!isAsync) throw new Error('not simulated: synchronous XMLHttpRequest');
      this.#sent = { method, url, headers: [], signal: this.#control.signal };
      this.readyState = 1;
    }
    setRequestHeader = (name, value) => this.#sent.headers.push([name, value]);
    getResponseHeader = (name) => this.#received.get(name);
    getAllResponseHeaders = () =>
      [...this.#received].map((each) => `${each.join(': ')}\r\n`).join('');
    abort = () => this.#control.abort('abort');
    async send(body) {
      if (this.timeout) setTimeout(() => this.#control.abort('timeout'), this.timeout);
      let outcome = 'load';
      try {
        const credentials = this.withCredentials ? 'include' : 'same-origin';
        const options = { ...this.#sent, credentials, body: body || null };
        const got = await send(new Request(this.#sent.url, options), 'XMLHttpRequest');
        this.#received = got.headers;
        this.status = got.status;
        this.responseURL = got.url;
        this.responseText = await got.clone().text();
        const read = { json: 'json', blob: 'blob', arraybuffer: 'arrayBuffer' }[this.responseType];
        this.response = await got[read ?? 'text']().catch(() => null);
      } catch {
        outcome = this.#control.signal.reason ?? 'error';
      }
      this.readyState = 4;
      for (const type of ['readystatechange', outcome, 'loadend']) {
        this.addEventListener(type, this[`on${type}`] ?? null, { once: true });
        this.dispatchEvent(new ProgressEvent(type));
      }
    }
  };

  // The policy blocks an image that a script adds, so load it from the cluster when it fails.
  async function loadImage({ target }) {
    const source = target.localName === 'img' && target.getAttribute('src');
    if (source && !/^(data|blob):/.test(source))
      target.src = (await ask({ image: absolute(source) })) ?? 'data:,';
  }
  addEventListener('error', (event) => void loadImage(event), true);
})();
