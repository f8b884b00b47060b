/**
 * A lab catalog as plain text: a Markdown list of links under headings. It reads well in any Markdown viewer.
 */
import { english } from '../../lib/base/index.ts';
import { markdownNodes } from './markdown-nodes.ts';
import { isBlock } from './pieces.ts';
import { plainText } from './plain-text.ts';
import { Problems } from './problems.ts';

export interface LabLink {
  readonly title: string;
  /** The link target as written: "volumes.md", "https://..." */
  readonly address: string;
  /** The lab's description: the text after the link. */
  readonly about: string;
}
export interface LabCollection {
  readonly title: string;
  readonly groups: readonly { readonly title: string; readonly labs: readonly LabLink[] }[];
}

export const CATALOG_FILE = 'catalogue.md';
/** The folder of the labs that a site's owner has added, both in the repository and next to the page. */
export const SITE_LABS = 'site-labs';
export const SITE_TITLE = english`Labs from this site`;
export const DEMOS_TITLE = english`Demos`;
/** The titles and summaries of those labs, by original text and language. */
export type ListTranslations = Record<string, Record<string, string>>;
export const LIST_TRANSLATIONS = 'translations.json';

const LINK =
  /^\[([^\]]+)\]\((?:<([^>]+)>|([^)>\s]+))(?:\s[^)]*)?\)\s*(?:[-:\u2013\u2014]\s*)?([^]*)$/;

/**
 * Parses a lab catalog. Returns undefined if the text lists no labs, or is itself a lab that happens to
 * contain a list of links.
 */
export function readCollection(text: string): LabCollection | undefined {
  const groups: { title: string; labs: LabLink[] }[] = [{ title: '', labs: [] }];
  const problems = new Problems(CATALOG_FILE);
  let title = '';
  for (const node of markdownNodes(plainText(text, problems).split('\n'), problems)) {
    if (node.kind === 'fence' && (groups.length > 1 || isBlock(node.word.toLowerCase(), 1)))
      return undefined;
    if (node.kind === 'heading' && node.level === 1) title ||= node.text;
    else if (node.kind === 'heading') groups.push({ title: node.text, labs: [] });
    else if (
      node.kind === 'paragraph' &&
      node.parent?.kind === 'item' &&
      node.start === node.parent.start
    ) {
      const [, name, spaced, address = spaced, about = ''] = LINK.exec(node.text) ?? [];
      if (name !== undefined && address !== undefined)
        groups.at(-1)!.labs.push({ title: name, address, about: about.replaceAll('\n', ' ') });
    }
  }
  const full = groups.filter(({ labs }) => labs.length > 0);
  return full.length > 0 ? { title, groups: full } : undefined;
}

export interface ListedLab extends Omit<LabLink, 'about'> {
  readonly about?: string | undefined;
  /** The heading that the lab is listed under. */
  readonly path?: string | undefined;
}

function lineOf({ title, address, about }: ListedLab): string {
  // A bracket would end the link's text, and a parenthesis its target.
  const name = title.replaceAll('[', '(').replaceAll(']', ')');
  const target = /[()\s]/.test(address) ? `<${address}>` : address;
  return `- [${name}](${target})${about ? `: ${about}` : ''}`;
}

/** Generates the catalog for a folder of labs from their front matter. */
export function writeCollection(title: string, labs: readonly ListedLab[]): string {
  // Labs without a path come first, or else they would fall under another path's heading.
  const paths = [...new Set(['', ...labs.map(({ path = '' }) => path)])];
  const parts = paths.flatMap((path) => {
    const own = labs.filter((lab) => (lab.path ?? '') === path);
    if (own.length === 0) return [];
    const lines = own.map(lineOf).join('\n');
    return path === '' ? lines : `## ${path[0]!.toUpperCase()}${path.slice(1)}\n\n${lines}`;
  });
  return `# ${title}\n\n${parts.join('\n\n')}\n`;
}
