// The page's first script. It is a file because a strict Content-Security-Policy blocks inline scripts.
// Its syntax stays within ES2019, so that an old browser can run it.
{
  // Set the theme before the first paint: the saved one, else the system's. An embed uses the one in its URL.
  try {
    const query = new URLSearchParams(location.search);
    const kept = query.has('embed') ? query.get('theme') : localStorage.getItem('drydock.theme');
    const dark = kept ? kept === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
    document.documentElement.dataset.theme = dark ? 'dark' : 'light';
    const color = document.querySelector('meta[name="theme-color"]');
    if (color && !dark) color.content = '#f5f3ee';
  } catch {
    document.documentElement.dataset.theme = 'dark';
  }
  const translator = Object.assign(document.createElement('script'), { src: 'static-page.js' });
  const isSingleFile = () => document.getElementById('packs');
  const show = (id) => {
    document.getElementById(id).hidden = false;
    if (!isSingleFile()) document.head.append(translator);
  };
  // Show a message if the page fails to start. Browsers block module scripts in files and in sandboxed frames.
  const tell = () => {
    const root = document.getElementById('root');
    if (!root || root.firstChild) return;
    const served = origin === 'null' ? 'no-origin' : 'no-start';
    const reason = location.protocol === 'file:' ? 'no-server' : served;
    show(isSingleFile() ? 'no-start' : reason);
    document.getElementById('try-again').onclick = () => location.reload();
  };
  // A script can fail before the HTML with the error messages has been parsed. In that case, wait for the HTML.
  const fail = () =>
    document.readyState === 'loading' ? addEventListener('DOMContentLoaded', tell) : tell();
  // URL.canParse arrived in Chrome 120 and Safari 17, and CSS.registerProperty in Firefox 128.
  if (URL.canParse && CSS.registerProperty && [].toSorted) {
    addEventListener('error', ({ target }) => (target === window || target.src) && fail(), true);
    addEventListener('unhandledrejection', fail);
  } else {
    // The page's entry point then starts nothing, and <drydock-cluster> reveals its frame.
    document.documentElement.dataset.tooOld = '';
    parent.postMessage('drydock: too old', '*');
    document.addEventListener('readystatechange', () => show('too-old'), { once: true });
  }
}
