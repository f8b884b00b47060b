/**
 * The site generators, each with its configuration files and its rules for the pages that it doesn't publish.
 * Untranslated: its messages are for lab authors.
 */
import { folderOf, nameOf, pageAt, pathFrom } from './addresses.ts';
import { isIgnored, matchesGlob, withFolders } from './globs.ts';
import { whyHugoHides, type Heads } from './hugo.ts';
import { summaryEntries } from './order.ts';
import { flagOf, listOf, readSettings, settingsIn, textsOf, timeOf } from './settings.ts';
import type { Settings } from './settings.ts';

export interface SitePage {
  /** Its path in the site's folder of pages. */
  readonly path: string;
  readonly text: string;
  readonly head: Settings;
  readonly heads: Heads;
}

export interface Site {
  /** The folder of its pages, from that of its configuration. */
  readonly source: string;
  /** Whether it publishes nothing from other folders. */
  readonly isWhole?: boolean;
  /** Whether it also builds pages from formats other than Markdown, without front matter too. */
  readonly takesAnyFormat?: boolean;
  /** The reason why a page isn't published, if there is one. */
  readonly hides: (page: SitePage) => string | undefined;
}

/** Reads a file by its path from the configuration's folder. */
type Read = (path: string) => string | undefined;

interface Generator {
  readonly configs: readonly string[];
  /** Whether the configuration can matter for a page. On a web server, each file to look for is a request. */
  readonly concerns?: RegExp;
  readonly site: (config: Settings, text: string, read: Read) => Site | undefined;
}

const named = (names: readonly string[], types: string) =>
  names.flatMap((name) => types.split(' ').map((type) => `${name}.${type}`));

const folderIn = (value: unknown, usual: string) =>
  folderOf(pathFrom('', `./${textsOf(value)[0] ?? usual}/_`));

const whyDraft = ({ head }: SitePage) => (flagOf(head.get('draft')) ? 'it is a draft' : undefined);

function mkdocs(config: Settings): Site {
  const linesOf = (name: string) =>
    textsOf(config.get(name))
      .flatMap((text) => text.split('\n'))
      .map((line) => line.replace(/(^|\s)#.*/, '').trim())
      .filter(Boolean);
  const lists = {
    exclude_docs: ['.*', '/templates/', ...linesOf('exclude_docs')],
    draft_docs: linesOf('draft_docs'),
  };
  const plugins = listOf(config.get('plugins')).map(settingsIn);
  const globs = plugins.flatMap((each) => textsOf(settingsIn(each.get('exclude')).get('glob')));
  const hides = (page: SitePage) => {
    const list = Object.entries(lists).find(([, lines]) => isIgnored(lines, page.path));
    if (list) return `${list[0]} names it`;
    if (globs.some((glob) => matchesGlob(crossing(glob), page.path)))
      return 'the exclude plugin names it';
    // Only Material's blog has drafts.
    return /(^|\/)posts\//.test(page.path) ? whyDraft(page) : undefined;
  };
  return { source: folderIn(config.get('docs_dir'), 'docs'), isWhole: true, hides };
}

/** In Python's and Ruby's `fnmatch`, `*` crosses folders. */
const crossing = (glob: string) => glob.replace(/\*+/g, '**');

/** mdBook and GitBook build only the pages in their summary. GitBook adds the README. */
export function bookOf(summary: string, source: string, others: readonly string[] = []): Site {
  const listed = [...summaryEntries('SUMMARY.md', summary).map(({ file }) => file), ...others];
  const hides = ({ path }: SitePage) => {
    const own = new Map([[path.toLowerCase().replace(/readme\.md$/, 'index.md'), true]]);
    const isListed = listed.some((file) =>
      pageAt(file.toLowerCase().replace(/readme\.md$/, 'index.md'), own),
    );
    return isListed ? undefined : "SUMMARY.md doesn't list it";
  };
  return { source, isWhole: true, hides };
}

function mdBook(config: Settings, _text: string, read: Read): Site | undefined {
  const source = folderIn(settingsIn(config.get('book')).get('src'), 'src');
  const summary = read(`${source}SUMMARY.md`);
  return summary === undefined ? undefined : bookOf(summary, source);
}

function hugo(config: Settings): Site {
  return {
    source: folderIn(config.get('contentdir'), 'content'),
    isWhole: !settingsIn(config.get('module')).has('mounts') && !config.has('languages'),
    takesAnyFormat: true,
    hides: ({ path, heads, text }) => whyHugoHides(path, heads, config, text),
  };
}

/** The folders and files that Jekyll reads, although their names start with an underscore. */
function jekyllFolders(config: Settings): string[] {
  const collections = [...settingsIn(config.get('collections'))];
  return [
    '_posts',
    ...(flagOf(config.get('show_drafts')) ? ['_drafts'] : []),
    ...collections.flatMap(([name, own]) =>
      flagOf(settingsIn(own).get('output')) ? `_${name}` : [],
    ),
  ];
}

/** The value of `published` that `defaults` gives a page. The longest scope wins. */
function publishedByDefault(config: Settings, path: string): unknown {
  const type = /(?:^|\/)_([^/]+)\//.exec(path)?.[1] ?? 'pages';
  const given = listOf(config.get('defaults')).flatMap((each) => {
    const scope = settingsIn(settingsIn(each).get('scope'));
    const [folder = ''] = textsOf(scope.get('path'));
    const value = settingsIn(settingsIn(each).get('values')).get('published');
    const isInScope = matchesGlob(`${folder.replace(/\/$/, '') || '*'}{,/**}`, path);
    return value !== undefined && isInScope && (scope.get('type') ?? type) === type
      ? { folder, value }
      : [];
  });
  return given.toSorted((a, b) => a.folder.length - b.folder.length).at(-1)?.value;
}

export function whyPostWaits({ path, head }: SitePage): string | undefined {
  const time = timeOf(head.get('date')) ?? timeOf(/^[\d-]{10}/.exec(nameOf(path))?.[0]) ?? 0;
  const isPost = /(^|\/)_[^/]+\//.test(path);
  return isPost && time > Date.now() ? 'its date is in the future' : undefined;
}

function jekyll(config: Settings): Site {
  const names = (setting: string, path: string) =>
    textsOf(config.get(setting)).some((glob) =>
      matchesGlob(`${crossing(glob.replace(/^\.?\//, ''))}**`, path),
    );
  const folders = jekyllFolders(config);
  const hides = (page: SitePage) => {
    const { path, head } = page;
    if (names('exclude', path) && !names('include', path)) return 'exclude names it';
    const special = withFolders(path).find((each) => {
      const name = nameOf(each.replace(/\/$/, ''));
      const isRead = folders.includes(name.toLowerCase()) || names('include', name);
      return /^[_.#~]/.test(name) && !isRead && !names('include', path);
    });
    if (special) return `Jekyll doesn't publish ${special}`;
    const published = flagOf(head.get('published') ?? publishedByDefault(config, path));
    if (published === false && !flagOf(config.get('unpublished'))) return 'it has published: false';
    return flagOf(config.get('future')) ? undefined : whyPostWaits(page);
  };
  return { source: folderIn(config.get('source'), '.'), hides };
}

export const whyPartial = ({ path }: SitePage): string | undefined =>
  /(^|\/)_/.test(path) ? 'its path has a name that starts with _' : undefined;

/** The configuration is a program, so only literal strings can be read. */
function vitePress(_config: Settings, written: string): Site {
  const text = written.replace(/^[ \t]*\/\/.*/gm, '');
  const list = /\bsrcExclude["']?\s*:\s*\[((?:[^\]'"`]|'[^']*'|"[^"]*"|`[^`]*`){0,2000})/.exec(
    text,
  );
  const globs = [...(list?.[1] ?? '').matchAll(/(["'`])(?:\.\/)?(.*?)\/?\1/g)];
  return {
    source: folderIn(/\bsrcDir["']?\s*:\s*["'`]([^"'`]*)/.exec(text)?.[1], '.'),
    isWhole: true,
    hides: ({ path }) =>
      globs.some(([, , glob]) => matchesGlob(`${glob!}{,/**}`, path))
        ? 'srcExclude names it'
        : undefined,
  };
}

/** Jekyll is last, because GitHub Pages leaves its configuration in many other sites. */
const GENERATORS: readonly Generator[] = [
  { configs: named(['mkdocs'], 'yml yaml'), site: mkdocs },
  { configs: ['book.toml'], site: mdBook },
  {
    configs: named(
      ['hugo', 'config', 'config/_default/hugo', 'config/_default/config'],
      'toml yaml yml json',
    ),
    concerns: /^content\/|(^|\/)_index\./,
    site: hugo,
  },
  {
    configs: named(['docusaurus.config'], 'js ts mjs'),
    concerns: /(^|\/)_/,
    site: () => ({ source: '', hides: (page) => whyDraft(page) ?? whyPartial(page) }),
  },
  { configs: named(['.vitepress/config'], 'mts ts js mjs'), site: vitePress },
  { configs: named(['_config'], 'yml yaml'), site: jekyll },
];

/** The site that a folder configures, if it has one of these pages. Paths start at that folder. */
export function siteOf(read: Read, pages: readonly string[]): Site | undefined {
  for (const { configs, concerns, site } of GENERATORS) {
    if (concerns && !pages.some((page) => concerns.test(page))) continue;
    for (const file of configs) {
      const text = read(file);
      if (text === undefined) continue;
      const found = site(
        readSettings(/[jt]s$/.test(file) ? '' : text, file.endsWith('.toml')),
        text,
        read,
      );
      if (found && pages.some((page) => page.startsWith(found.source))) return found;
    }
  }
  return undefined;
}
