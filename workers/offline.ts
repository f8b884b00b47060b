/**
 * The service worker. It caches the page's files, so the page opens offline and an open page keeps working
 * after the site is updated. A newer version waits until the user accepts it or the last tab is closed.
 *
 * Requests for anything but the page's own files pass through untouched: a backend's endpoints, its
 * WebSockets, and login links.
 */
export {};

interface Plan {
  /** A hash that changes whenever the content of any file changes. */
  readonly version: string;
  /** A script that only this version's index page references, and that therefore identifies the page. */
  readonly entry: string;
  /** All files except the index page, relative to this script's folder. */
  readonly files: readonly string[];
  /** Files that the server makes after the build. The page also installs without them. */
  readonly late: readonly string[];
  /** The files that English doesn't need, named `assets/lang.LANGUAGE.HASH.js`. */
  readonly translations: readonly string[];
}

/** The app's version and the files to cache for offline use, injected by `vite.config.ts`. */
declare const OFFLINE_PLAN: Plan;

const scope = globalThis as unknown as ServiceWorkerGlobalScope;
const plan = OFFLINE_PLAN;
const place = scope.registration.scope;
const family = `drydock ${place} `;
const name = family + plan.version;
let opened: Promise<Cache> | undefined;
/** This version's cache, opened once each time the browser wakes the service worker. */
const ownCache = () => (opened ??= caches.open(name));
/**
 * The cache for files stored on first request: older simulator builds, installed packages, and rarely needed
 * files.
 */
const asked = `${family}asked`;
/**
 * Stores the cache name of the app update that the user accepted, until that update's service worker takes
 * control.
 */
const wanted = `${place}wanted-version`;
const ON_DEMAND = /^(machines|assets|packs|snapshots|manual\/pictures|article\/stills)\//;
/** `drydock site` changes these files after the build, so the version doesn't cover them. */
const INDEXES = ['courses/index.json', 'snapshots/index.json'];
/** Options for cache lookups. `ignoreSearch` is omitted because it makes Chromium read every entry. */
const ANY = { ignoreVary: true };
/** A network that does not respond within this time counts as offline. */
const PATIENCE_MS = 3000;

scope.addEventListener('install', (event) => event.waitUntil(keepAll()));
scope.addEventListener('activate', (event) => event.waitUntil(begin()));
scope.addEventListener('message', (event) => {
  const [port] = event.ports;
  if (event.data === 'entry') port?.postMessage(plan.entry);
  if (event.data === 'open next') event.waitUntil(openNext().then(() => port?.postMessage('')));
  const [, language] = /^language (.+)/.exec(String(event.data)) ?? [];
  if (language) event.waitUntil(keepLanguage(language));
});
scope.addEventListener('fetch', (event) => {
  const { request } = event;
  const [path = '', query = ''] = request.url.slice(place.length).split('#')[0]!.split('?');
  if (request.method !== 'GET' || !request.url.startsWith(place)) return;
  if (path === '' || path === 'index.html') {
    // A URL with `join` is a link for joining a class, so it must reach the backend.
    if (new URLSearchParams(query).has('join')) return;
    // Handle only navigations and `force-cache` requests. The page makes the latter to read its own security
    // policy (host/platform/content-policy.ts).
    if (request.mode !== 'navigate' && request.cache !== 'force-cache') return;
    event.respondWith(firstPage(request));
  } else if (plan.files.includes(path)) event.respondWith(kept(request, path));
  else if (path === 'manual/') event.respondWith(kept(request, 'manual/index.html'));
  else if (INDEXES.includes(path)) event.respondWith(siteIndex(path));
  else if (ON_DEMAND.test(path)) event.respondWith(keptOnceAsked(request));
});

/**
 * Caches all files or none. If the site is in the middle of an update, the installation fails and is retried
 * later.
 */
async function keepAll(): Promise<void> {
  const cache = await caches.open(name);
  try {
    await keepFirstPage(cache);
    await Promise.all(plan.files.map((file) => keep(cache, file)));
  } catch (error) {
    await caches.delete(name);
    throw error;
  }
}

async function keepLanguage(language: string): Promise<void> {
  const cache = await ownCache();
  const files = plan.translations.filter((file) => ['all', language].includes(file.split('.')[1]!));
  await Promise.allSettled(files.map((file) => keep(cache, file)));
}

async function keepFirstPage(cache: Cache): Promise<void> {
  const answer = await fetch(place, { cache: 'no-cache' });
  const text = await answer.text();
  if (!text.includes(plan.entry) || !isOurs(text)) throw new Error('another page stands here');
  await cache.put(place, pageResponse(text, answer));
}

/**
 * Wraps a page in a new response, because browsers reject a redirected response to a navigation. The
 * server's Content-Security-Policy is kept.
 */
function pageResponse(body: BodyInit | null, served: Response): Response {
  const headers = new Headers({ 'Content-Type': 'text/html' });
  const policy = served.headers.get('Content-Security-Policy');
  if (policy !== null) headers.set('Content-Security-Policy', policy);
  return new Response(body, { headers });
}

async function keep(cache: Cache, file: string): Promise<void> {
  const address = place + file;
  const isNamedByContent = file.startsWith('assets/');
  const known = isNamedByContent ? await caches.match(address, ANY) : undefined;
  const answer = known ?? (await fetch(address, isNamedByContent ? {} : { cache: 'no-cache' }));
  const isPage = file.endsWith('.html') && answer.ok;
  if (!isPage && !isWhatWasAsked(answer)) throw new Error(`${file} did not come`);
  // Some hosts redirect `page.html` to `page`.
  await cache.put(address, isPage ? pageResponse(answer.body, answer) : answer);
}

/**
 * Whether the response is the requested file. Some servers respond with their index page instead of "not
 * found".
 */
function isWhatWasAsked(answer: Response): boolean {
  return answer.ok && !answer.headers.get('Content-Type')?.includes('text/html');
}

/**
 * Makes pages opened from now on load this version of the app. The previous service worker still serves them
 * until the last page closes, because in Chromium a page opened during a switch of workers can hang forever.
 */
async function openNext(): Promise<void> {
  await (await caches.open(asked)).put(wanted, new Response(name));
}

/** A cached response. Storage that is full or broken has none, so the request goes to the server. */
const cached = (request: RequestInfo, cacheName?: string) =>
  caches.match(request, { ...ANY, ...(cacheName && { cacheName }) }).catch(() => undefined);

const ownCached = (address: string) =>
  ownCache()
    .then((cache) => cache.match(address, ANY))
    .catch(() => undefined);

/** Caches a response for later, if there is room. The page gets the response in any case. */
async function remember(request: RequestInfo, answer: Response): Promise<void> {
  const copy = answer.clone();
  await caches
    .open(asked)
    .then((cache) => cache.put(request, copy))
    .catch(() => undefined);
}

async function firstPageKept(): Promise<Response | undefined> {
  const next = await cached(wanted, asked);
  const newer = next && (await cached(place, await next.text()));
  return newer ?? ownCached(place);
}

/**
 * Deletes old caches and takes control of open pages. The previous version's cache is kept, because its pages
 * may still be open and load a worker script for each new node.
 */
async function begin(): Promise<void> {
  const names = (await caches.keys()).filter((each) => each.startsWith(family));
  const older = names.filter((each) => each !== name && each !== asked);
  await Promise.all(older.slice(0, -1).map((each) => caches.delete(each)));
  await (await caches.open(asked)).delete(wanted);
  await scope.clients.claim();
  // Don't wait for these, because the page's requests are held until activation ends.
  void Promise.allSettled(plan.late.map((file) => keptOnceAsked(new Request(place + file))));
  for (const path of INDEXES) void siteIndex(path);
}

/**
 * Returns the cached index page, unless this URL now serves another site or a Drydock backend. A backend's
 * page is user-specific and must not be cached.
 */
async function firstPage(request: Request): Promise<Response> {
  const own = await firstPageKept();
  if (!own) return fetch(request);
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, PATIENCE_MS));
  const fresh = await Promise.race([fetch(request).catch(() => undefined), late]);
  if (!fresh || fresh.status >= 400) return own;
  return fresh.ok && isOurs(await fresh.clone().text()) ? pageResponse(own.body, fresh) : fresh;
}

function isOurs(page: string): boolean {
  return page.includes('content="Drydock"') && !/<html[^>]* data-backend/.test(page);
}

async function kept(request: Request, path: string): Promise<Response> {
  return (await ownCached(place + path)) ?? fetch(request);
}

/** The server's list of courses or snapshots. Without a network, the last one that it sent. */
async function siteIndex(path: string): Promise<Response> {
  const address = place + path;
  const fresh = await fetch(address, { cache: 'no-cache' }).catch(() => Response.error());
  if (!isWhatWasAsked(fresh)) return (await cached(address, asked)) ?? fresh;
  await remember(address, fresh);
  return fresh;
}

async function keptOnceAsked(request: Request): Promise<Response> {
  const known = await cached(request);
  if (known) return known;
  const answer = await fetch(request);
  if (isWhatWasAsked(answer)) await remember(request, answer);
  return answer;
}
