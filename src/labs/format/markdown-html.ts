/** Markdown to HTML rendering. Comments are hidden, and all other raw HTML stays text. */
import { isComment, MarkdownLimit, parser } from './markdown-parser.ts';

export const { escapeHtml } = parser.utils;
const { rules } = parser.renderer;

rules['html_inline'] = (tokens, i) => (isComment(tokens[i]!) ? '' : escapeHtml(tokens[i]!.content));
rules['comment'] = (tokens, i) => {
  const rest = parser.renderInline(tokens[i]!.content);
  return rest.trim() === '' ? '' : `<p>${rest}</p>\n`;
};
// A browser's translator must leave code alone.
for (const type of ['code_inline', 'code_block', 'fence']) {
  const render = rules[type]!;
  rules[type] = (...args) => render(...args).replace(/^<\w+/, '$& translate="no"');
}
// A browser would break the line after the dash of a flag.
const renderCode = rules['code_inline']!;
rules['code_inline'] = (tokens, i, ...rest) => {
  if (/^-.{1,24}$/.test(tokens[i]!.content)) tokens[i]!.attrSet('class', 'flag');
  return renderCode(tokens, i, ...rest);
};
/** Allow relative URLs and schemes that run no code. */
parser.validateLink = (address) =>
  !/^[^/?#]*:/.test(address) || /^(https?|ircs?|mailto|xmpp):/i.test(address);

/** Gives the text to show for a paragraph or heading, and its language if that isn't the page's. */
type Translate = (text: string) => { readonly text: string; readonly lang?: string | undefined };

// The blocks are parsed by now, so a translation can't change them.
parser.core.ruler.before('inline', 'translate', ({ tokens, env }) => {
  const { translate } = env as { translate?: Translate };
  if (!translate) return;
  for (const [i, token] of tokens.entries()) {
    if (token.type !== 'inline' && token.type !== 'comment') continue;
    const { text, lang } = translate(token.content);
    token.content = text;
    // A tight list hides its items' paragraphs.
    if (lang && token.type === 'inline')
      tokens[tokens[i - 1]!.hidden ? i - 2 : i - 1]!.attrSet('lang', lang);
  }
});

export function markdownHtml(markdown: string, translate?: Translate): string {
  try {
    return parser.render(markdown, { translate }).trimEnd();
  } catch (error) {
    if (!(error instanceof MarkdownLimit)) throw error;
    return `<pre translate="no">${escapeHtml(markdown)}</pre>`;
  }
}

// Otherwise `app.py` would be a site in Paraguay.
parser.set({ linkify: true }).linkify.set({ fuzzyLink: false, fuzzyEmail: false });

/** For slides, articles, courses and labs from format 2 on. With `linksUrls`, a bare URL is a link. */
export function htmlWithTables(markdown: string, translate?: Translate, linksUrls = false): string {
  const extensions = linksUrls ? ['table', 'linkify'] : ['table'];
  parser.enable(extensions);
  try {
    return markdownHtml(markdown, translate);
  } finally {
    parser.disable(extensions);
  }
}

/** The texts that `htmlWithTables` asks to have translated: each cell of a table is one. */
export function textsWithTables(markdown: string): string[] {
  const texts: string[] = [];
  htmlWithTables(markdown, (text) => {
    texts.push(text);
    return { text: '' };
  });
  return texts;
}
