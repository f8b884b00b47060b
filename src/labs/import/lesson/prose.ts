/** A lesson's prose as a lab keeps it: with its tables, keys, pictures, and the links that lead somewhere. */
import { KEPT_TAGS } from '../../lab/document.ts';
import { rewritten } from '../markdown.ts';
import { folderOf, isIndex, pageAt, pathFrom } from './addresses.ts';
import { asCode, attributeOf, capitalized, plainInline } from './markup.ts';
import type { Pictures } from './pictures.ts';

const KEPT_TAG = new RegExp(String.raw`<(/?(?:${KEPT_TAGS.join('|')}))(?:[\s/][^<>]*)?>`, 'gi');
const DEFINITION = /^ {0,3}\[([^[\]^]+)\]: *<?([^\s<>]+)/;
/** An address may have one level of parentheses, and a title. */
const TARGET = String.raw`\( *(?:<([^<>\n]*)>|((?:[^()\s]|\([^()\s]*\))*))(?: +(?:"[^"]*"|'[^']*'|=\w+))? *\)`;
const REFERENCE = String.raw`(?:\[([^[\]]*)\])?`;
const PICTURE = new RegExp(String.raw`!\[([^[\]]*)\](?:${TARGET}|${REFERENCE})`, 'g');
const LINK = new RegExp(String.raw`(?<![\\!])\[([^[\]]+)\](?:${TARGET}|${REFERENCE})`, 'g');
/** Hugo and Jekyll: {{< ref "page.md" >}}, {% link page.md %} */
const PAGE_REFERENCE = /\{\{[<%] *(?:rel)?ref +"([^"]*)" *[>%]\}\}|\{% *link +(\S+) *%\}/g;
/** MkDocs: ++ctrl+c++ */
const KEYS = /(?<![\w+])\+\+([\w-]+(?:\+[\w-]+){0,4})\+\+(?![\w+])/g;
/** A definition list has each term above a line that starts with a colon. */
const TERM = /^(.+)\n: +/;
const ICON = /:(?:material|fontawesome|octicons|simple)-[\w-]+:/g;

/** Makes a path or address safe between a link's parentheses. */
const escaped = (address: string): string =>
  address.replace(/[\s()<>`"\\|]/g, (sign) => encodeURIComponent(sign).replace(/[()]/, bracket));
const bracket = (sign: string) => (sign === '(' ? '%28' : '%29');

export class PageProse {
  private readonly file: string;
  private readonly pages: ReadonlyMap<string, unknown>;
  private readonly pictures: Pictures;
  private readonly definitions = new Map<string, string>();

  constructor(
    file: string,
    lines: readonly string[],
    pages: ReadonlyMap<string, unknown>,
    pictures: Pictures,
  ) {
    this.file = file;
    this.pages = pages;
    this.pictures = pictures;
    for (const [, name, address] of lines.map((line) => DEFINITION.exec(line) ?? []))
      if (name) this.definitions.set(name.toLowerCase(), address!);
  }

  of(markdown: string): string {
    // Markdown would take a short footnote for a link's definition.
    const noted = markdown.replace(/^\[\^([\w-]+)\]:/gm, '\n<sup>$1</sup>');
    return rewritten(noted, (node, own) => {
      if (node.kind === 'rule') return [''];
      if (node.kind === 'code' && !node.parent) return [asCode(node.text.trimEnd())];
      if (node.kind !== 'paragraph' && node.kind !== 'heading') return undefined;
      if (node.parent) return [this.inline(own.join('\n'))];
      if (node.kind === 'heading' && node.level === 6)
        return ['', `**${this.inline(node.text)}**`, ''];
      // Without its tags, indented HTML would be code.
      const text = this.inline(own.join('\n')).replace(/^[ \t]+/gm, '');
      return [text.replace(TERM, '<b>$1</b><br>')];
    });
  }

  inline(text: string): string {
    return plainInline(text, (masked, keep) =>
      masked
        .replace(PAGE_REFERENCE, '$1$2')
        .replace(/<(?:site\.)?baseurl>/g, '')
        .replace(/<img\b[^<>]*>/gi, (tag) => keep(this.tagged(tag)))
        .replace(/<a\s[^<>]*>([^<[\]]+)<\/a>/gi, (tag, label: string) => {
          return `[${label}](<${attributeOf(tag, 'href') ?? ''}>)`;
        })
        .replace(PICTURE, (all, alt: string, ...found: string[]) => {
          const address = this.addressIn(alt, found);
          return address === undefined ? all : keep(this.picture(alt, address));
        })
        .replace(/\[\^([\w-]+)\]/g, '<sup>$1</sup>')
        .replace(LINK, (all, label: string, ...found: string[]) => {
          const address = this.addressIn(label, found);
          if (address === undefined) return all;
          const target = this.target(address);
          return target === undefined ? label : `[${label}${keep(`](${escaped(target)})`)}`;
        })
        .replace(KEYS, (_, keys: string) =>
          keys.replace(/[\w-]+/g, (key) => `<kbd>${capitalized(key)}</kbd>`),
        )
        .replace(ICON, '')
        .replace(KEPT_TAG, (_, name: string) => keep(`<${name.toLowerCase()}>`)),
    );
  }

  private addressIn(label: string, [spaced, plain, name]: readonly (string | undefined)[]) {
    return spaced ?? plain ?? this.definitions.get((name || label).toLowerCase());
  }

  private tagged(tag: string): string {
    const alt = (attributeOf(tag, 'alt') ?? '').replace(/[[\]]/g, '');
    const picture = this.picture(alt, attributeOf(tag, 'src') ?? '');
    const width = /^\d+(?=(?:px)?$)/.exec(attributeOf(tag, 'width') ?? '')?.[0];
    // Markdown has no place for a width but the title.
    return width ? picture.replace(/(?<!\()\)$/, ` "${width}px")`) : picture;
  }

  private picture(alt: string, address: string): string {
    if (/^\w+:|^\/\//.test(address) && !this.pictures.has(address))
      return `![${alt}](${/^https?:/.test(address) ? escaped(address) : ''})`;
    const path = address.replace(/[?#].*/, '');
    const paths = [address, ...this.pathsOf(path), pathFrom('static/', `./${path}`)];
    return `![${alt}](${this.pictures.use(paths) ?? escaped(this.pictures.addressOf(address, this.file))})`;
  }

  /** Undefined for a page or file that the lesson doesn't have. */
  private target(address: string): string | undefined {
    if (/^https?:/i.test(address)) return address;
    const [path = '', anchor] = address.split('#');
    const paths = path === '' && anchor ? [this.file] : path ? this.pathsOf(path) : [];
    const page = paths.map((each) => pageAt(each, this.pages)).find(Boolean);
    return page && [page, anchor].filter(Boolean).join('#');
  }

  /** Many sites serve `a.md` as the folder `a/`, and their pages' addresses start there. */
  private pathsOf(path: string): string[] {
    const folders = [folderOf(this.file)];
    if (!isIndex(this.file)) folders.push(this.file.replace(/\.\w+$/, '/'));
    return folders.map((folder) => pathFrom(folder, path));
  }
}

const LANGUAGES =
  /^(?:ya?ml|dockerfile|json|python|py|js|javascript|typescript|nginx|sh|bash|shell)$/;

/** The part of a code block's first line that a lab keeps. Any other word could name one of its blocks. */
export function codeInfo(info: string): string {
  const word = /^[{. ]*(\w*)/.exec(info)![1]!.toLowerCase();
  const settings = ['title', 'hl_lines'].flatMap((name) => {
    const value = attributeOf(info, name)?.replace(/["`~]/g, '');
    return value ? `${name}="${value}"` : [];
  });
  const language = LANGUAGES.test(word) ? word : settings.length > 0 ? 'text' : '';
  return [language, ...settings].join(' ');
}
