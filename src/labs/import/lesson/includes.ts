/**
 * The markup that a site generator expands before it reads a page as Markdown: includes, parameters and the marks
 * in code blocks. None of it may reach a terminal or a file.
 * Untranslated: its messages are for lab authors.
 */
import { fenceAfter, openingFence, type OpeningFence } from '../../format/fences.ts';
import { isMarkdown } from '../../format/paths.ts';
import type { LabSource } from '../../lab/lab.ts';
import { COURSE_MAX, plainPage, tooLong } from '../limits.ts';
import { fenceFor } from '../markdown.ts';
import { IS_TEMPLATE, nearMissesIn, RAW, withoutTemplateComments } from './comments.ts';
import { includesIn, pathsOfInclude, type Include } from './include-forms.ts';
import { attributeOf, indentOf } from './markup.ts';
import { pageOf, type Page } from './pages.ts';
import { unknownMarkupIn } from './unknown-markup.ts';

export interface Expanded {
  readonly lines: string[];
  /** Where each line was written. */
  readonly sources: LabSource[];
  /** The indexes of lines that are incomplete. A block with such a line gets no button. */
  readonly withheld: Set<number>;
}

const NAME_MAX = 200;

/** A name goes on the first line of fenced blocks. */
export const plainName = (name: string): string => name.slice(-NAME_MAX).replace(/[`\s]/g, ' ');

/** The `FILE:LINE` at which a line, counted from 1, was written. */
export function placeOf({ sources }: Expanded, line: number): string {
  const source = sources[line - 1] ?? sources.at(-1)!;
  return `${plainName(source.file)}:${source.line}`;
}

const DEPTH_MAX = 4;
/** The lines that name a part of an included file: --8<-- [start:name], ANCHOR: name, #region name */
const PART_MARK =
  /8<-+ \[(?:start|end):([\w-]+)\]|\bANCHOR(?:_END)?: *([\w-]+)|<!-- *#(?:end)?region +([\w-]+)/;
/** {{% param "version" %}}, {{ site.version }} */
const PARAMETER =
  /\{\{[<%] *param +"?([\w.-]+)"? *[>%]\}\}|\{\{ *(?:site|page|book)\.([\w.-]+) *(?:\|[^{}]*)?\}\}/g;
/** Jekyll's filters that put the site's address before a path: {{ "/a.png" | relative_url }} */
const SITE_PATH =
  /\{\{-? *(["'])([^"'{}]*)\1 *(?:\| *(?:(?:relative|absolute)_url|prepend: *site\.(?:base)?url) *)+-?\}\}/g;
/** Any other shortcode: {{< version >}} */
const SHORTCODE = /\{\{[<%] *\/?\w[^{}]*[>%]\}\}/;
/** Liquid prints braces from a string: {{ "{{ .Id " }}}} */
const ESCAPE = /\{\{ *(["'])(\{[{%][^\n]*?)\1 *\}\}/g;
const HIGHLIGHT = /\{(?:\{<|%) *(?:\/ *|end)?highlight\b *(\w*)[^{}]*\}+/;
/** Killercoda's buttons: ```{{exec}} */
const BUTTON = /(?<=`)\{\{ *(?:exec|copy|open)[^{}]*\}\}/g;
/** Lines that the site's code block doesn't have, or marks as removed: // highlight-next-line, [!code --] */
const NOT_CODE = /^\W*highlight-(?:next-line|start|end)\W*$|\[!code --\]/;
/** Marks at the end of a line of code: # [!code ++], # (1), # (1)! */
const CODE_MARK =
  /(?<![ \t])(?:^|[ \t]+|(?<=\\))(?:#|\/\/|<!--|\/\*|--) ?(?:\[!code [^\]]*\]|\(\d+\)!?(?: \(\d+\)!?)*)(?: -->| \*\/)? *$/;
const IS_SHELL = /^\W*(?:sh|bash|zsh|shell|shell-session|console|terminal)\s*$/;

export class Includes {
  private readonly files: ReadonlyMap<string, string>;
  /** The files that pages include, which aren't pages themselves. */
  readonly used = new Set<string>();
  readonly missing = new Set<string>();
  /** The markup that wasn't understood, and the places of comments that look like Drydock's. */
  readonly unknown = new Set<string>();
  readonly nearMisses = new Set<string>();
  private letters = 0;

  constructor(files: ReadonlyMap<string, string>) {
    this.files = files;
  }

  expand(page: Page): Expanded {
    const expansion = new Expansion(page, this);
    expansion.add(page.file, page.lines, '', 0);
    for (const i of nearMissesIn(expansion.lines)) this.nearMisses.add(placeOf(expansion, i + 1));
    return expansion;
  }

  /** The lines that an include names, with the index of the first. Their file is in the lesson's folder. */
  read(address: string, from: string, isCode: boolean) {
    const [name = '', ...range] = address.split(':');
    const file = pathsOfInclude(name, from).find((path) => this.files.get(path) !== undefined);
    if (file === undefined) return undefined;
    const text = plainPage(file, this.files.get(file)!).trimEnd();
    this.letters += text.length + 1;
    if (this.letters > COURSE_MAX) throw tooLong(`${from}:1: the included files have`, COURSE_MAX);
    const own = isMarkdown(file) ? pageOf(file, text).lines : text.split('\n');
    const all = isCode || isMarkdown(file) ? own : withoutTemplateComments(own);
    this.used.add(file);
    const [first, end] = rangeOf(all, range);
    if (first >= end) return undefined;
    return { file, first, lines: all.slice(first, end), isPart: range.length > 0 };
  }
}

/** The parts of a line outside a fence that may be a command or a file's text. */
const codeIn = (line: string): string =>
  /^(?: {4}|\t|\W*(?:\$|docker) )/.test(line) ? line : (line.match(/`[^`]+`/g) ?? []).join();

/** `range` is empty, two line numbers, or the name of a part. */
function rangeOf(lines: readonly string[], [from = '', to = '']: readonly string[]) {
  if (/^\d*$/.test(from))
    return [Math.max(0, Number(from) - 1), Number(to) || lines.length] as const;
  const isMark = (line: string) => PART_MARK.exec(line)?.slice(1).includes(from);
  return [lines.findIndex(isMark) + 1, lines.findLastIndex(isMark)] as const;
}

class Expansion implements Expanded {
  private readonly page: Page;
  private readonly includes: Includes;
  readonly lines: string[] = [];
  readonly sources: LabSource[] = [];
  readonly withheld = new Set<number>();
  private fence: OpeningFence | undefined;
  private isRaw = false;
  /** The folder of Docker's `files` shortcode, and the path of its `file` until that file's fence. */
  private folder = '';
  private path: string | undefined;

  constructor(page: Page, includes: Includes) {
    this.page = page;
    this.includes = includes;
  }

  add(file: string, lines: readonly string[], indent: string, depth: number, first = 0): void {
    // Included code is literal.
    const isLiteral = depth > 0 && !isMarkdown(file);
    const includes = includesIn(lines);
    for (const [i, written] of lines.entries()) {
      const source = { file, line: first + i + 1 };
      if (depth > 0 && PART_MARK.test(written)) continue;
      if (isLiteral) this.takeLiteral(indent + written, source, includes[i]);
      else this.take(indent + written, source, depth, includes[i]);
    }
  }

  /** A program's own template can have Liquid's includes, but a text file has no other use for them. */
  private takeLiteral(line: string, source: LabSource, include: Include | undefined): void {
    if (include?.address && (/\.txt$/i.test(source.file) || /8<|\{\{ *#/.test(line)))
      this.lack(include.address);
    this.push(line, source);
  }

  private take(written: string, source: LabSource, depth: number, include?: Include): void {
    const marks = [...written.matchAll(RAW)];
    const isRaw = this.isRaw || marks.length > 0;
    if (marks.length > 0) this.isRaw = marks.at(-1)![1] === undefined;
    const line = written.replace(RAW, '').replace(HIGHLIGHT, '```$1').replace(BUTTON, '');
    const isCode = this.fence !== undefined;
    if (isCode && NOT_CODE.test(line)) return;
    const isTemplate = IS_TEMPLATE.test(this.fence?.info ?? '') && !include?.isMkDocs;
    if (isRaw || isTemplate) return this.push(line, source);
    if (include && this.include(line, source, depth, include)) return;
    const filled = line
      .replace(SITE_PATH, '$2')
      .replace(PARAMETER, (_, hugo?: string, liquid?: string) => this.valueOf(hugo ?? liquid!));
    if (SHORTCODE.test(isCode ? filled : codeIn(filled))) this.withheld.add(this.lines.length);
    const text = isCode ? filled.replace(CODE_MARK, '') : this.withFileNamed(filled);
    // An empty line would end a command that goes on below it.
    if (isCode && text === '' && filled !== '') return;
    if (!include)
      this.noteUnknown(text.replace(ESCAPE, ''), isCode || /^( {4}|\t)\W*docker /.test(text));
    this.push(text.replace(ESCAPE, '$2'), source);
  }

  private noteUnknown(line: string, isCode: boolean): void {
    for (const markup of unknownMarkupIn(line, isCode)) this.includes.unknown.add(markup);
  }

  /** Returns whether the include has replaced its line. */
  private include(line: string, source: LabSource, depth: number, include: Include): boolean {
    const { address, language, isInline, isProseOnly } = include;
    const isCode = this.fence !== undefined;
    if (isCode && isProseOnly) return false;
    if (address === '') return true;
    if (isInline) {
      this.lack(address);
      return false;
    }
    const isText = isCode || language !== undefined;
    const own = depth < DEPTH_MAX ? this.includes.read(address, source.file, isText) : undefined;
    if (!own) {
      this.lack(address);
      this.push(isCode ? line : '', source);
      return true;
    }
    if (own.isPart) this.withheld.add(this.lines.length);
    const indent = line.slice(0, indentOf(line));
    const fence = indent + fenceFor(own.lines.join('\n'));
    if (language) this.push(fence + language, source);
    this.add(own.file, own.lines, indent, depth + 1, own.first);
    if (language) this.push(fence, source);
    return true;
  }

  private lack(address: string): void {
    this.withheld.add(this.lines.length);
    this.includes.missing.add(address);
  }

  /** An unknown parameter makes a command a template, and a file incomplete. */
  private valueOf(name: string): string {
    const value = this.page.settings.get(name);
    if (value !== undefined) return value;
    if (this.fence !== undefined && !IS_SHELL.test(this.fence.info))
      this.withheld.add(this.lines.length);
    return `<${name}>`;
  }

  /** Docker's guides: {{< files name="app" >}} {{< file path="app.py" >}} */
  private withFileNamed(line: string): string {
    const [, closes, name] = /^\s*\{\{[<%] *(\/?)(files?)\b/.exec(line) ?? [];
    if (name === 'files') this.folder = closes ? '' : (attributeOf(line, 'name') ?? '');
    if (name === 'file') this.path = closes ? undefined : attributeOf(line, 'path');
    if (name !== undefined) return '';
    if (this.path === undefined || !openingFence(line)) return line;
    const path = this.folder === '' ? this.path : `~/${this.folder}/${this.path}`;
    this.path = undefined;
    return `${line} path="${path}"`;
  }

  private push(line: string, source: LabSource): void {
    this.fence = fenceAfter(this.fence, line);
    this.lines.push(line);
    this.sources.push(source);
  }
}
