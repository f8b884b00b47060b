/**
 * Makes xterm and CodeMirror apply their styles through the CSSOM. Both create `<style>` elements, which a strict
 * Content-Security-Policy blocks, and neither has an option that works on a static site.
 */
import type { Plugin } from 'vite';

type Edit = readonly [pattern: RegExp, replacement: string];

const XTERM: readonly Edit[] = [
  [/^/g, "import '/src/ui/terminal/adopted-style.ts';"],
  [/createElement\("style"\)/g, 'createElement("adopted-style")'],
  [
    /\.setAttribute\("style",`\$\{\w+\.getAttribute\("style"\)\|\|""\}(.*?)`\)/g,
    '.style.cssText+=`$1`',
  ],
];
/**
 * CodeMirror's style-mod library uses `adoptedStyleSheets` only in shadow roots. This edit makes it use them in
 * the document too.
 */
const STYLE_MOD: readonly Edit[] = [[/!root\.head && /g, '']];

export const adoptedStyles: Plugin = {
  name: 'drydock-adopted-styles',
  apply: 'build',
  transform: {
    filter: {
      id: /\/node_modules\/(@xterm\/xterm\/lib\/xterm\.mjs|style-mod\/src\/style-mod\.js)$/,
    },
    handler(source, id) {
      let code = source;
      for (const [pattern, replacement] of id.endsWith('xterm.mjs') ? XTERM : STYLE_MOD) {
        if (code.search(pattern) < 0) this.error(`${id} no longer contains ${pattern}`);
        code = code.replace(pattern, replacement);
      }
      return { code, map: null };
    },
  },
};
