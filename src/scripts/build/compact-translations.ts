/** Makes the built translations smaller, because a SCORM package holds every language, and upload limits are small. */
import type { Plugin } from 'vite';
import { CATALOG, loadCompiler } from './catalogs.ts';

const SHARED_PO = /\/locales\/([\w-]+)\/(\w+)\.po\?raw$/;
const ENGLISH = /virtual:catalog\/all\/(\w+)$/;
const TEXT_CHUNK = /^assets\/lang\.(?!all\.)/;

/** Modules are always read as UTF-8, which compresses better than escape sequences. */
const unescaped = (code: string) =>
  code.replace(/\\(?:u([\dA-F]{4})|\\)/g, (escape, hex: string | undefined) => {
    const character = hex ? String.fromCharCode(parseInt(hex, 16)) : '';
    return character > '\x7f' && /[\p{L}\p{P}]/u.test(character) ? character : escape;
  });

export const compactTranslations: Plugin = {
  name: 'drydock-compact-translations',
  apply: 'build',
  enforce: 'pre',
  // All languages share the English half of a PO file.
  load: {
    filter: { id: [SHARED_PO, ENGLISH] },
    async handler(id) {
      const [, language, name = ENGLISH.exec(id)![1]!] = SHARED_PO.exec(id) ?? [];
      const passages = (await loadCompiler()).sharedPassages(name);
      if (language === undefined)
        return `const sources = ${JSON.stringify([...passages.keys()])};
          const line = (keyword, text) => keyword + ' ' + JSON.stringify(text) + '\\n';
          export const poOf = (list) =>
            list.map((text, i) => line('msgid', sources[i]) + line('msgstr', text)).join('');`;
      const list = [...passages.values()].map((translations) => translations[language] ?? '');
      return `import { poOf } from '${CATALOG}all/${name}';
        export default poOf(${JSON.stringify(list)});`;
    },
  },
  generateBundle(_options, bundle) {
    for (const [file, built] of Object.entries(bundle))
      if (built.type === 'chunk' && TEXT_CHUNK.test(file)) built.code = unescaped(built.code);
  },
};
