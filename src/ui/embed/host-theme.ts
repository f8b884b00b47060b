/** Detects the host page's theme from its text color, which works whatever the background is made of. */

const SETTLED_MS = 400;

/** A page's clusters mostly share one color, and reading it takes a canvas. */
let last: { readonly color: string; readonly lightness: number } | undefined;

export function themeAround(element: Element): 'dark' | 'light' {
  const { color } = getComputedStyle(element);
  if (last?.color !== color) last = { color, lightness: lightnessOf(color) };
  return last.lightness > 0.5 ? 'dark' : 'light';
}

/** The lightness of any CSS color, from 0 to 1. */
function lightnessOf(color: string): number {
  const canvas = document.createElement('canvas');
  canvas.width = canvas.height = 1;
  const context = canvas.getContext('2d');
  if (!context) return 0;
  context.fillStyle = color;
  context.fillRect(0, 0, 1, 1);
  const [red = 0, green = 0, blue = 0] = context.getImageData(0, 0, 1, 1).data;
  return (red * 0.299 + green * 0.587 + blue * 0.114) / 255;
}

/** Calls `look` whenever the page's theme may have changed. Returns a function that stops it. */
export function followTheme(look: () => void): () => void {
  const twice = () => {
    look();
    // Colors may be in a transition.
    setTimeout(look, SETTLED_MS);
  };
  const changes = new MutationObserver(twice);
  const filter = { attributes: true, attributeFilter: ['class', 'style', 'data-theme'] };
  for (const each of [document.documentElement, document.body]) changes.observe(each, filter);
  const scheme = matchMedia('(prefers-color-scheme: dark)');
  scheme.addEventListener('change', twice);
  return () => {
    changes.disconnect();
    scheme.removeEventListener('change', twice);
  };
}
