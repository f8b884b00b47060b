/** The HTML of one page's text. It has no inline styles, which a strict Content-Security-Policy blocks. */
import MarkdownIt, { type Token } from 'markdown-it';
import { addressOf, markdown, targetOf, type Page } from './sources.ts';

export const { escapeHtml } = markdown.utils;

/** The addresses that differ between the site's manual and the single file's. */
export interface Addresses {
  /** The address of a page, or of one of its sections. */
  page(name: string, anchor?: string): string;
  /** The `id` of a section's heading. */
  id(name: string, anchor: string): string;
  /** The attributes that load a picture. Undefined if there is no such file. */
  picture(path: string): string | undefined;
  /** The pages of the site that are made from a file of the project, by that file. */
  readonly built?: ReadonlyMap<string, string>;
}

export interface Context {
  readonly pages: readonly Page[];
  readonly addresses: Addresses;
  /** The URL of the source repository, if the build was given one. */
  readonly repository: string | undefined;
}

/** The HTML tags that a page may use. Any other tag is shown as text. */
const TAG = /&lt;(\/?(?:kbd|br|sub|sup|details|summary))&gt;/g;

export function articleOf(page: Page, context: Context): string {
  const { renderer, options } = new MarkdownIt();
  const { addresses } = context;
  const sections = [...page.sections];
  const code = (text: string) => `<code translate="no">${escapeHtml(text)}</code>`;
  // Whatever scrolls sideways takes focus, so that a keyboard can scroll it.
  const block = ({ content }: Token) => `<pre tabindex="0">${code(content)}</pre>\n`;
  const html = ({ content }: Token) =>
    escapeHtml(content.replace(/<!--.*?-->/gs, '')).replace(TAG, '<$1>');
  let cellTag = '';
  let linkEnd = '';
  const cell = (token: Token, next: Token) => {
    const [, side] = /text-align:(\w+)/.exec(String(token.attrGet('style'))) ?? [];
    // A screen reader would announce an empty header for each cell below it.
    cellTag = next.content === '' ? 'td' : token.tag;
    return `<${cellTag}${side ? ` class="${side}"` : ''}>`;
  };
  const rules: Record<string, (token: Token, next: Token) => string> = {
    heading_open({ tag }) {
      const { anchor } = sections.shift()!;
      const link = `<a href="${addresses.page(page.name, anchor)}">`;
      return `<${tag} id="${addresses.id(page.name, anchor)}">${link}`;
    },
    heading_close: ({ tag }) => `</a></${tag}>\n`,
    code_inline: ({ content }) => code(content),
    code_block: block,
    fence: block,
    html_block: html,
    html_inline: html,
    table_open: () => '<div class="table" tabindex="0"><table>',
    table_close: () => '</table></div>\n',
    th_open: cell,
    td_open: cell,
    th_close: () => `</${cellTag}>`,
    link_open(token, next) {
      const target = targetOf(page.path, addressOf(token));
      const address = target ? addressIn(context, target) : addressOf(token);
      if (address !== undefined) linkEnd = '</a>';
      else linkEnd = next.type === 'code_inline' ? '' : ` (${code(target!.path)})`;
      return address === undefined ? '' : `<a href="${escapeHtml(address)}">`;
    },
    link_close: () => linkEnd,
    image(token) {
      const target = targetOf(page.path, addressOf(token));
      const source = target && addresses.picture(target.path);
      const alt = escapeHtml(renderer.renderInlineAsText(token.children ?? [], options, {}));
      return source ? `<img ${source} alt="${alt}" loading="lazy">` : alt;
    },
  };
  for (const [type, rule] of Object.entries(rules))
    renderer.rules[type] = (tokens, at) => rule(tokens[at]!, tokens[at + 1]!);
  return renderer.render(page.tokens, options, {});
}

/** The address of a file of the project: its page, or else its place in the repository. */
function addressIn(context: Context, { path, anchor }: { path: string; anchor: string }) {
  const page = context.pages.find((each) => each.path === path);
  if (page) return context.addresses.page(page.name, anchor);
  const built = context.addresses.built?.get(path);
  if (built !== undefined || !context.repository) return built;
  return `${context.repository}/blob/HEAD/${encodeURI(path)}${anchor && `#${anchor}`}`;
}
