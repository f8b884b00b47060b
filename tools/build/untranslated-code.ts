/** Marks the `code`, `pre` and `kbd` elements of every component, so that a browser's translator skips them. */
import type { Plugin } from 'vite';

export const untranslatedCode: Plugin = {
  name: 'drydock-untranslated-code',
  enforce: 'pre',
  transform: {
    filter: { id: /\.tsx$/ },
    handler: (source) => ({
      code: source.replace(/<(code|pre|kbd)(?=[\s>])/g, '$& translate="no"'),
      map: null,
    }),
  },
};
