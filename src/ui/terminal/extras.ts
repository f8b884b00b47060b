/** Terminal add-ons, loaded after the first prompt. */
import type { SearchAddon } from '@xterm/addon-search';
import type { Terminal } from '@xterm/xterm';

/** Browsers allow about 16 WebGL contexts. Further terminals use the DOM renderer. */
const MAX_WEBGL = 6;
let webglInUse = 0;

/**
 * `openLink` receives clicked URLs. OSC 52 (clipboard writes) is left out, because any log or shared run could
 * contain it.
 */
export async function loadExtras(
  terminal: Terminal,
  openLink: (address: string) => void,
): Promise<SearchAddon> {
  let isClosed = false;
  terminal.loadAddon({ activate() {}, dispose: () => (isClosed = true) });
  const [graphemes, links, search] = await Promise.all([
    import('@xterm/addon-unicode-graphemes'),
    import('@xterm/addon-web-links'),
    import('@xterm/addon-search'),
  ]);
  terminal.loadAddon(new graphemes.UnicodeGraphemesAddon());
  terminal.loadAddon(new links.WebLinksAddon((_event, address) => openLink(address)));
  const finder = new search.SearchAddon();
  terminal.loadAddon(finder);
  if (!isClosed) void useWebgl(terminal);
  return finder;
}

/** Uses WebGL if available. Falls back to the DOM renderer, also when the context is lost. */
async function useWebgl(terminal: Terminal): Promise<void> {
  if (webglInUse >= MAX_WEBGL || !webglWanted()) return;
  webglInUse++;
  let isHeld = true;
  const release = () => {
    if (isHeld) webglInUse--;
    isHeld = false;
  };
  // A terminal that is closed disposes its add-ons.
  terminal.loadAddon({ activate() {}, dispose: release });
  try {
    const { WebglAddon } = await import('@xterm/addon-webgl');
    if (!isHeld || !terminal.element) return release();
    const addon = new WebglAddon();
    addon.onContextLoss(() => {
      addon.dispose();
      release();
    });
    terminal.loadAddon(addon);
  } catch {
    release();
  }
}

/**
 * `drydock.renderer` = `dom` keeps the text in the DOM, for tests and screen readers. Iframes always use the DOM,
 * because they share their page's few WebGL contexts.
 */
function webglWanted(): boolean {
  if (parent !== window) return false;
  try {
    if (localStorage.getItem('drydock.renderer') === 'dom') return false;
  } catch {
    return false;
  }
  const context = document.createElement('canvas').getContext('webgl2', {
    failIfMajorPerformanceCaveat: true,
  });
  const names = context?.getExtension('WEBGL_debug_renderer_info');
  const renderer = names ? String(context!.getParameter(names.UNMASKED_RENDERER_WEBGL)) : '';
  context?.getExtension('WEBGL_lose_context')?.loseContext();
  // Without a graphics card, WebGL costs more than the DOM, and browsers don't always report that caveat.
  return context !== null && !/swiftshader|llvmpipe|basic render/i.test(renderer);
}
