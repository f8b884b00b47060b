/** Leaves the fonts' `extra` subsets out. One arrow would download 104 kB, and system fonts have these symbols. */
import type { Plugin } from 'vite';

export const noSymbolFonts: Plugin = {
  name: 'drydock-no-symbol-fonts',
  enforce: 'pre',
  transform: {
    filter: { id: /@fontsource-variable\/.*\.css$/ },
    handler: (css) => ({ code: css.replace(/@font-face \{[^}]*-extra-[^}]*\}/g, ''), map: null }),
  },
};
