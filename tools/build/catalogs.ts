/** Compiles the interface's catalogs, and names the chunks that only other languages than English need. */
import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { LANGUAGES, PSEUDO } from '../../src/i18n/languages.ts';
import type { SourceMessage } from '../translations/extract.ts';

const CATALOG = 'virtual:catalog/';
const TRANSLATION = /(?:virtual:catalog\/|\/locales\/)([\w-]+)|\/([\w-]+)\.po\b/;
const TRANSLATOR = /\/src\/(i18n\/catalog|labs\/translation\/load)\.ts$/;

export const loadCompiler = () => import('../translations/compile.ts');

/** A chunk's language, `all` for the code that translates, or undefined if English visitors need it too. */
function languageOf(moduleIds: readonly string[]): string | undefined {
  const ids = moduleIds.map(normalizePath);
  if (ids.some((id) => TRANSLATOR.test(id))) return 'all';
  const languages = new Set(ids.map((id) => TRANSLATION.exec(id)?.slice(1).join('')));
  return languages.size === 1 ? [...languages][0] : undefined;
}

/** The English keys are half of a catalog, so all languages share them. That keeps SCORM packages small. */
const keysModule = (messages: readonly SourceMessage[]) => `
  const keys = ${JSON.stringify(messages.map(({ key }) => key))};
  const stored = ${JSON.stringify(messages.flatMap(({ isStored }, i) => (isStored ? i : [])))};
  export const catalogOf = (language, list) => ({
    language,
    messages: Object.fromEntries(list.flatMap((each, i) => (each ? [[keys[i], each]] : []))),
    stored: stored.flatMap((i) => (list[i] ? keys[i] : [])),
  });`;

export const catalogs = (languages = [...Object.keys(LANGUAGES), PSEUDO]): Plugin => ({
  name: 'drydock-catalogs',
  enforce: 'pre',
  resolveId: { filter: { id: /^virtual:catalog\// }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /virtual:catalog\/|\/kit\/translation\/catalogs\.ts$/ },
    async handler(id) {
      const [, language] = id.split(CATALOG);
      if (language === undefined) {
        const loaders = languages.map((each) => `'${each}': () => import('${CATALOG}${each}')`);
        return `export const CATALOGS = { ${loaders.join(', ')} };`;
      }
      const { compileCatalog, interfaceFile, readIfThere, sourceMessages } = await loadCompiler();
      if (language === 'all') return keysModule(sourceMessages());
      const file = interfaceFile(language);
      if (readIfThere(file)) this.addWatchFile(resolve(file));
      const { messages } = compileCatalog(language);
      const list = JSON.stringify(sourceMessages().map(({ key }) => messages[key]));
      return `import { catalogOf } from '${CATALOG}all';
        export const catalog = catalogOf('${language}', ${list});`;
    },
  },
  outputOptions: (options) => ({
    ...options,
    chunkFileNames({ moduleIds }) {
      const language = languageOf(moduleIds);
      return language ? `assets/lang.${language}.[hash].js` : 'assets/[name]-[hash].js';
    },
  }),
});
