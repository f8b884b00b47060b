/** The manual's source files, parsed into pages with GitHub's heading anchors. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import Slugger from 'github-slugger';
import MarkdownIt, { type Token } from 'markdown-it';

export const markdown = new MarkdownIt({ html: true });

export const README = 'README.md';
/** The page that lists all others. Its lists become the navigation. */
export const CONTENTS = 'docs/contents.md';
/** Plain text files that every page links to in its footer. */
export const LEGAL = { LICENSE: 'License', NOTICE: 'Notice' };
const TOP_LEVEL = [README, 'ARCHITECTURE.md', 'CONTRIBUTING.md', 'SECURITY.md'];
/** The site has no folders, so a page's file name must be unique. */
const GUIDES = 'docs/{learn,teach,operate,reference,develop}/*.md';
/** Files that the guides refer to. They become pages too, because a reader may have no checkout. */
const EXAMPLES = 'docs/examples/*.*';

export interface Section {
  readonly anchor: string;
  readonly heading: string;
  readonly level: number;
  /** The tokens up to the next heading of any level. */
  readonly body: Token[];
}

export interface Page {
  /** The source file's path from the project's root. */
  readonly path: string;
  /** The rendered file's name, without `.html`. */
  readonly name: string;
  readonly kind: 'guide' | 'legal' | 'example';
  readonly title: string;
  readonly text: string;
  readonly tokens: Token[];
  readonly sections: readonly Section[];
}

export interface Group {
  readonly title: string;
  readonly links: readonly { readonly label: string; readonly path: string }[];
}

export function readPages(root: string): Page[] {
  const filesIn = (pattern: string) =>
    globSync(pattern, { cwd: root })
      .map((path) => path.replaceAll(sep, '/'))
      .sort();
  const read = (kind: Page['kind'], paths: readonly string[]) =>
    paths
      .filter((path) => existsSync(join(root, path)))
      .map((path) => parsePage(path, readFileSync(join(root, path), 'utf8'), kind));
  return [
    ...read('guide', [...TOP_LEVEL, ...filesIn('docs/*.md'), ...filesIn(GUIDES)]),
    ...read('legal', Object.keys(LEGAL)),
    ...read('example', filesIn(EXAMPLES)),
  ];
}

export function parsePage(path: string, source: string, kind: Page['kind'] = 'guide'): Page {
  const text = source.replace(/^\uFEFF/, '');
  const file = posix.basename(path);
  // An example can contain fenced blocks, so it is indented instead.
  const asCode = () => `# ${file}\n\n${text.replace(/(?<=^|\n)/g, '    ')}`;
  const tokens = markdown.parse(kind === 'guide' ? text : asCode(), {});
  const sections = sectionsOf(tokens);
  const stem = kind === 'example' ? `example-${file}` : posix.basename(file, '.md');
  const name = path === README ? 'index' : stem.toLowerCase().replaceAll('.', '-');
  return { path, name, kind, title: sections[0]?.heading ?? file, text, tokens, sections };
}

function sectionsOf(tokens: readonly Token[]): Section[] {
  const slugger = new Slugger();
  const sections: Section[] = [];
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading_open') {
      const heading = plainText([tokens[at + 1]!]);
      const level = Number(token.tag.slice(1));
      sections.push({ anchor: slugger.slug(heading), heading, level, body: [] });
    } else if (tokens[at - 1]?.type !== 'heading_open') sections.at(-1)?.body.push(token);
  }
  return sections;
}

/** The words of some block tokens, without markup. */
export function plainText(tokens: readonly Token[]): string {
  const textOf = ({ type, children, content }: Token): string => {
    if (type.startsWith('html_') || type === 'image') return '';
    if (type.endsWith('break')) return ' ';
    return children?.map(textOf).join('') ?? content;
  };
  return tokens.map(textOf).join(' ').replace(/\s+/g, ' ').trim();
}

/** The address of a link or picture. */
export const addressOf = (token: Token) => String(token.attrGet('href') ?? token.attrGet('src'));

/** The file and anchor that an address on a page refers to. Undefined for another site's address. */
export function targetOf(from: string, address: string) {
  if (/^([a-z][a-z\d+.-]*:|\/\/)/i.test(address)) return undefined;
  const [file = '', anchor = ''] = address.split('#').map((part) => decodeURIComponent(part));
  const folder = file.startsWith('/') ? '.' : posix.dirname(from);
  return { path: file === '' ? from : posix.join(folder, file), anchor };
}

/** The groups on the contents page, one for each heading. Each list item's first link is an entry. */
export function navigationOf(pages: readonly Page[]): Group[] {
  const contents = pages.find(({ path }) => path === CONTENTS);
  if (!contents) throw new Error(`${CONTENTS}, which lists the pages, is missing`);
  return contents.sections.slice(1).map(({ heading, body }) => {
    const items = body.filter((_token, at) => body[at - 2]?.type === 'list_item_open');
    return { title: heading, links: items.flatMap(firstLink) };
  });
}

function firstLink({ children }: Token): Group['links'] {
  const start = children?.findIndex(({ type }) => type === 'link_open') ?? -1;
  if (!children || start < 0) return [];
  const end = children.findIndex(({ type }) => type === 'link_close');
  const target = targetOf(CONTENTS, addressOf(children[start]!));
  return target ? [{ label: plainText(children.slice(start, end)), path: target.path }] : [];
}
