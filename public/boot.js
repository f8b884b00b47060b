// The page's first script. It is a file because a strict Content-Security-Policy blocks inline scripts.
{
  // Set the theme before the first paint: the saved one, else the system's. An embed uses the one in its URL.
  try {
    const query = new URLSearchParams(location.search);
    const kept = query.has('embed') ? query.get('theme') : localStorage.getItem('drydock.theme');
    const dark = kept ? kept === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
    document.documentElement.dataset.theme = dark ? 'dark' : 'light';
    if (!dark) document.querySelector('meta[name="theme-color"]').content = '#f5f3ee';
  } catch {
    document.documentElement.dataset.theme = 'dark';
  }
  const translator = Object.assign(document.createElement('script'), { src: 'static-page.js' });
  // Show a message if the page fails to start. Browsers block module scripts in files and in sandboxed frames.
  const tell = () => {
    if (document.getElementById('root')?.firstChild) return;
    const served = origin === 'null' ? 'no-origin' : 'no-start';
    const isSingleFile = document.getElementById('packs');
    const reason = location.protocol === 'file:' ? 'no-server' : served;
    document.getElementById(isSingleFile ? 'no-start' : reason).hidden = false;
    document.getElementById('try-again').onclick = () => location.reload();
    if (!isSingleFile) document.head.append(translator);
  };
  // A script can fail before the HTML with the error messages has been parsed. In that case, wait for the HTML.
  const fail = () =>
    document.readyState === 'loading' ? addEventListener('DOMContentLoaded', tell) : tell();
  addEventListener('error', ({ target }) => (target === window || target.src) && fail(), true);
  addEventListener('unhandledrejection', fail);
}
