// Browser APIs that single-page apps need and a sandboxed frame lacks. Requests go to the parent page, which sends
// them into the cluster (request.ts). The frame's security policy, not this script, blocks the real network.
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
  const here = new Proxy(methods, {
    get: (_, key) => methods[key] ?? address[key],
    set(_, key, value) {
      if (key === 'hash') location.hash = address.hash = value;
      else navigate(key === 'href' ? value : Object.assign(new URL(address), { [key]: value }));
      return true;
    },
  });
  for (const target of [window, document])
    Object.defineProperty(target, 'drydockLocation', { get: () => here, set: navigate });
  define(document, 'baseURI', address.href);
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
  window.fetch = async (input, options) => {
    const request = new Request(input, options);
    const { url, method, mode, signal } = request;
    const sent = {
      url,
      method,
      mode,
      headers: [...request.headers],
      body: await request.arrayBuffer(),
    };
    signal.throwIfAborted();
    const { port1, port2 } = new MessageChannel();
    parent.postMessage(sent, '*', [port2]);
    const { data } = await new Promise((resolve, reject) => {
      port1.onmessage = resolve;
      signal.addEventListener('abort', () => reject(signal.reason));
    });
    if (!data) throw new TypeError('Failed to fetch');
    return define(
      new Response([204, 205, 304].includes(data.status) ? null : data.body, data),
      'url',
      data.url,
    );
  };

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
        const got = await fetch(this.#sent.url, { ...this.#sent, body: body || null });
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
  async function onError({ target, message }) {
    if (message) parent.postMessage({ problem: message }, '*');
    const source = target.localName === 'img' && target.getAttribute('src');
    if (!source || /^(data|blob):/.test(source)) return;
    const image = await fetch(source, { mode: 'no-cors' }).catch(() => null);
    const reader = new FileReader();
    reader.onload = () => (target.src = reader.result);
    if (image?.ok) reader.readAsDataURL(await image.blob());
  }
  addEventListener('error', (event) => void onError(event), true);
})();
