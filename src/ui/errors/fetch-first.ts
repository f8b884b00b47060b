/**
 * The chunk loader for the built page. `vite.config.ts` substitutes it for Vite's preload helper. Chromium caches
 * a failed module import permanently (whatwg/html#6768), so a chunk is imported only after all its files have
 * downloaded. That makes retries possible.
 * Untranslated: internal errors.
 */
const here = new Map<string, Promise<void>>();

export async function fetchFirst<T>(
  load: () => Promise<T>,
  files: readonly string[] | undefined,
  from: string,
): Promise<T> {
  await Promise.all((files ?? []).map((file) => once(new URL(file, from).href)));
  return load();
}

function once(address: string): Promise<void> {
  const known = here.get(address);
  if (known) return known;
  const coming = address.endsWith('.css') ? fetchStyle(address) : fetchScript(address);
  here.set(address, coming);
  coming.catch(() => here.delete(address));
  return coming;
}

const isLinked = (address: string) =>
  [...document.querySelectorAll('link')].some(({ href }) => href === address);

/** The service worker takes control only after it has cached every script but the translations. */
function isCached(address: string): boolean {
  if (address.includes('/assets/lang.')) return false;
  try {
    return navigator.serviceWorker.controller?.scriptURL === new URL('../sw.js', address).href;
  } catch {
    // Insecure and sandboxed pages have no service workers.
    return false;
  }
}

async function fetchScript(address: string): Promise<void> {
  if (isCached(address) || isLinked(address)) return;
  const answer = await fetch(address);
  // Some servers return index.html instead of a 404.
  const isScript = answer.headers.get('content-type')?.includes('javascript');
  if (!answer.ok || !isScript) throw new Error(`${address}: status ${answer.status}`);
  await answer.arrayBuffer();
}

async function fetchStyle(address: string): Promise<void> {
  if (isLinked(address)) return;
  const link = document.createElement('link');
  link.rel = 'stylesheet';
  link.crossOrigin = '';
  link.href = address;
  try {
    await new Promise((resolve, reject) => {
      link.addEventListener('load', resolve);
      link.addEventListener('error', () => reject(new Error(`${address} failed to load`)));
      document.head.append(link);
    });
  } catch (error) {
    link.remove();
    throw error;
  }
}
