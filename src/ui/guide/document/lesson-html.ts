/**
 * A lesson's Markdown as HTML. The text is untrusted, so every tag and attribute in the result is made here or by
 * markdown-it, and only pictures that `Surroundings` names are loaded.
 * Untranslated: it has only HTML.
 */
import MarkdownIt, { type Token } from 'markdown-it';
import { full as emoji } from 'markdown-it-emoji';
import { BOX_KINDS, KEPT_TAGS, highlightsOf, type BoxKind } from '../../../labs/index.ts';
import { withLocalLinks } from '../text/local-links.ts';
import { outsideLink } from '../text/outside-link.ts';

export interface Surroundings {
  /** The URL to load for a picture's address, if it may be loaded. */
  readonly picture: (address: string) => string | undefined;
  /** The index of the step that a link within the lesson leads to. */
  readonly step: (address: string) => number | undefined;
  /** The HTML of each line of code, if the language is known. */
  readonly highlight?: ((code: string, language: string) => string[] | undefined) | undefined;
  /** Translates a paragraph. */
  readonly say?: (text: string) => string;
}

type ProsePiece =
  | { readonly kind: 'html'; readonly html: string }
  /** The label is HTML. */
  | { readonly kind: 'open'; readonly box: BoxKind; readonly label: string }
  | { readonly kind: 'close' };

const parser = new MarkdownIt({ html: true, linkify: true }).disable('html_block');
emoji(parser, { shortcuts: {} });
// Otherwise `app.py` would be a site in Paraguay.
parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
// The rules below decide what an address becomes.
parser.validateLink = () => true;
parser.normalizeLink = (address) => address;
const { escapeHtml } = parser.utils;
const { rules } = parser.renderer;
const around = (env: unknown) => (env as { surroundings: Surroundings }).surroundings;

parser.core.ruler.before('inline', 'translate', ({ tokens, env }) => {
  const { say } = around(env);
  for (const token of tokens)
    if (say && token.type === 'inline') token.content = say(token.content);
});

rules['html_inline'] = (tokens, i) => {
  const { content } = tokens[i]!;
  if (content.startsWith('<!--')) return '';
  const name = /^<\/?(\w+)>$/.exec(content)?.[1] ?? '';
  return KEPT_TAGS.includes(name) ? content : escapeHtml(content);
};

rules['code_inline'] = (tokens, i) => {
  const { content } = tokens[i]!;
  // A browser would break the line after the dash of a flag.
  const flag = /^-.{1,24}$/.test(content) ? ' class="flag"' : '';
  return `<code translate="no"${flag}>${escapeHtml(content)}</code>`;
};

export function codeHtml(code: string, info: string, { highlight }: Surroundings): string {
  const text = code.replace(/\n$/, '');
  const lines = highlight?.(text, info.split(' ')[0]!) ?? text.split('\n').map(escapeHtml);
  const ranges = highlightsOf(info);
  const isMarked = (line: number) => ranges.some(([from, to]) => line >= from && line <= to);
  return lines.map((line, i) => (isMarked(i + 1) ? `<mark>${line}</mark>` : line)).join('\n');
}

rules['fence'] = rules['code_block'] = (tokens, i, _options, env) => {
  const { content, info } = tokens[i]!;
  const title = /\btitle="([^"]+)"/.exec(info)?.[1];
  const caption = title ? `<b>${escapeHtml(title)}</b>` : '';
  const code = codeHtml(content, info, around(env));
  return `<pre translate="no" tabindex="0">${caption}<code>${code}</code></pre>\n`;
};

rules['table_open'] = () => '<table tabindex="0">\n';
// markdown-it aligns with a style attribute, which a site's policy may block.
for (const cell of ['th', 'td'])
  rules[`${cell}_open`] = (tokens, i) => {
    const side = /center|right/.exec(String(tokens[i]!.attrGet('style')))?.[0];
    return side ? `<${cell} class="${side}">` : `<${cell}>`;
  };

rules['image'] = (tokens, i, options, env) => {
  const token = tokens[i]!;
  const alt = escapeHtml(parser.renderer.renderInlineAsText(token.children ?? [], options, env));
  const source = around(env).picture(String(token.attrGet('src')));
  if (source === undefined) return `<span class="lesson-alt">[${alt || 'image'}]</span>`;
  const privately = 'loading="lazy" crossorigin="anonymous" referrerpolicy="no-referrer"';
  const width = /^(\d{1,4})px$/.exec(String(token.attrGet('title')))?.[1];
  return `<img ${privately}${width ? ` width="${width}"` : ''} alt="${alt}" src="${escapeHtml(source)}">`;
};

/** The HTML before and after a link's text. */
function linkAround(address: string, text: string, { step }: Surroundings): [string, string] {
  const index = step(address);
  if (index !== undefined) return [`<a href="?step=${index + 1}" data-step="${index}">`, '</a>'];
  if (!/^https?:\/\//i.test(address)) return ['', ''];
  const link = outsideLink(address, text);
  if (!link)
    return ['', text === address ? '' : ` (<code translate="no">${escapeHtml(address)}</code>)`];
  const host = link.host ? `<small translate="no"> (${escapeHtml(link.host)})</small>` : '';
  const opening = `<a href="${escapeHtml(link.href)}" target="_blank" rel="noopener noreferrer">`;
  return [opening, `${host}</a>`];
}

rules['link_open'] = (tokens, i, _options, env) => {
  let end = i + 1;
  while (tokens[end]!.type !== 'link_close') end++;
  const text = tokens.slice(i + 1, end).map(({ content }) => content);
  const [before, after] = linkAround(
    String(tokens[i]!.attrGet('href')),
    text.join(''),
    around(env),
  );
  tokens[end]!.content = after;
  return before;
};
rules['link_close'] = (tokens, i) => tokens[i]!.content;

const BOX_LINE = new RegExp(`^:::(?: (${BOX_KINDS.join('|')})(?: (.*))?)?$`);

/** Splits at the lines that open and close boxes, because a box can reach around commands and files. */
export function prosePieces(markdown: string, surroundings: Surroundings): ProsePiece[] {
  const env = { surroundings };
  const tokens = parser.parse(markdown, env);
  const pieces: ProsePiece[] = [];
  const add = (own: Token[]) => {
    const html = withLocalLinks(parser.renderer.render(own, parser.options, env));
    if (html !== '') pieces.push({ kind: 'html', html });
  };
  let from = 0;
  for (const [i, { type, level }] of tokens.entries()) {
    const found = type === 'paragraph_open' && level === 0 && BOX_LINE.exec(tokens[i + 1]!.content);
    if (!found) continue;
    add(tokens.slice(from, i));
    from = i + 3;
    const box = found[1] as BoxKind | undefined;
    const label = parser.renderInline(found[2] ?? '', env);
    pieces.push(box ? { kind: 'open', box, label } : { kind: 'close' });
  }
  add(tokens.slice(from));
  return pieces;
}
