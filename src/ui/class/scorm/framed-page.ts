/**
 * The first script of the student's page in a package. All students and courses of an LMS share one
 * origin, so this gives the page its own part of the browser's storage. It imports nothing, so that it
 * runs before the page's code.
 */

function scoped(storage: Storage, scope: string): Storage {
  // The theme stays shared, because boot.js reads it before this script runs.
  const own = (key: string) => (key === 'drydock.theme' ? key : scope + key);
  const methods = {
    getItem: (key: string) => storage.getItem(own(key)),
    setItem: (key: string, value: string) => storage.setItem(own(key), value),
    removeItem: (key: string) => storage.removeItem(own(key)),
  };
  // The page lists its keys with Object.keys.
  return new Proxy(methods as Storage, {
    ownKeys: () =>
      Object.keys(storage).flatMap((key) => (key.startsWith(scope) ? key.slice(scope.length) : [])),
    getOwnPropertyDescriptor: () => ({ enumerable: true, configurable: true }),
  });
}

function scopeStorage(scope: string): void {
  try {
    const open = indexedDB.open.bind(indexedDB);
    indexedDB.open = (name, version) => open(scope + name, version);
    Object.defineProperty(window, 'localStorage', { value: scoped(localStorage, scope) });
  } catch {
    // Storage is blocked, which the page reports.
  }
}

function launchPage() {
  try {
    return parent.drydockPackage;
  } catch {
    // Another site has framed this page.
    return undefined;
  }
}

/** The student's language, which a static page can't read from the scoped storage. */
function chosenLanguage(): string {
  try {
    return localStorage.getItem('drydock.language') ?? 'auto';
  } catch {
    return 'auto';
  }
}

const bridge = (window.drydockPackage = launchPage());
if (bridge) scopeStorage(bridge.scope);
// A package has no service worker.
Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');

const query = new URLSearchParams(location.search);
if (['lab', 'demos', 'teach', 'course', 'stack', 'embed'].some((name) => query.has(name)))
  location.replace(
    `left-out.html?lang=${encodeURIComponent(query.get('lang') ?? chosenLanguage())}`,
  );
// This fragment opens the assignment dialog.
else if (bridge && location.hash === '') history.replaceState(history.state, '', '#assignment=');

export {};
