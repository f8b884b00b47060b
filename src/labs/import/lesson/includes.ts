/**
 * The markup that a site generator expands before it reads a page as Markdown: includes, parameters and the marks
 * in code blocks. None of it may reach a terminal or a file.
 * Untranslated: its messages are for lab authors.
 */
import { isMarkdown } from '../../format/paths';
import type { LabSource } from '../../lab/lab';
import { COURSE_MAX, plainPage, tooLong } from '../limits';
import { fenceFor } from '../markdown';
import { folderOf, isOutside, pathFrom } from './addresses';
import { attributeOf, fenceAfter, indentOf } from './markup';
import { pageOf, type Page } from './pages';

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
const INCLUDES = [
  // MkDocs: --8<-- "app.py"
  /(?<!-)-+8<-+ +["']([^"']+)["']/,
  // mdBook: {{#include app.py:2:9}}
  /\{\{ *#(?:rustdoc_)?include +([^{}\s]+) *\}\}/,
  // Jekyll and GitBook: {% include_relative app.py %}
  /(?<!\{)\{%-? *include(?:_relative|-markdown)? +["']?([^\s"'%]+)[^%]*%\}/,
  // Hugo: {{% include "setup.md" %}}
  /\{\{[<%] *(?:include|readfile) +(?:\w+=)?["']([^"']+)[^{}]*\}\}/i,
];
/** VitePress includes a whole code block: <<< @/app.py */
const SNIPPET = /^(\s*)<<< +@?([\w./-]+\.(\w+))(?:[{ ].*)?$/;
/** The lines that name a part of an included file: --8<-- [start:name], ANCHOR: name */
const PART_MARK = /8<-+ \[(?:start|end):([\w-]+)\]|\bANCHOR(?:_END)?: *([\w-]+)/;
/** {{% param "version" %}}, {{ site.version }} */
const PARAMETER =
  /\{\{[<%] *param +"?([\w.-]+)"? *[>%]\}\}|\{\{ *(?:site|page|book)\.([\w.-]+) *(?:\|[^{}]*)?\}\}/g;
/** Any other shortcode: {{< version >}} */
const SHORTCODE = /\{\{[<%] *\/?\w[^{}]*[>%]\}\}/;
/** Liquid prints braces from a string: {{ "{{ .Id " }}}} */
const ESCAPE = /\{\{ *(["'])(\{[{%][^\n]*?)\1 *\}\}/g;
const RAW = /\{%-? *(end)?raw *-?%\}/g;
const HIGHLIGHT = /\{(?:\{<|%) *(?:\/ *|end)?highlight\b *(\w*)[^{}]*\}+/;
/** Killercoda's buttons: ```{{exec}} */
const BUTTON = /(?<=`)\{\{ *(?:exec|copy|open)[^{}]*\}\}/g;
/** Lines that the site's code block doesn't have, or marks as removed: // highlight-next-line, [!code --] */
const NOT_CODE = /^\W*highlight-(?:next-line|start|end)\W*$|\[!code --\]/;
/** Marks at the end of a line of code: # [!code ++], # (1)! */
const CODE_MARK = /(?<! ) *(?:#|\/\/|<!--) (?:\[!code [^\]]*\]|\(\d+\)!)(?: -->)? *$/;
/** A Flask or Django template has Liquid's syntax. */
const IS_TEMPLATE = /^\W*(?:html|jinja|django|twig|liquid)/;
const IS_SHELL = /^\W*(?:sh|bash|zsh|shell|shell-session|console|terminal)\s*$/;

export class Includes {
  /** The files that pages include, which aren't pages themselves. */
  readonly used = new Set<string>();
  readonly missing = new Set<string>();
  private letters = 0;

  constructor(private readonly files: ReadonlyMap<string, string>) {}

  expand(page: Page): Expanded {
    const expansion = new Expansion(page, this);
    expansion.add(page.file, page.lines, '', 0);
    return expansion;
  }

  /** The lines that an include names, with the index of the first. Their file is in the lesson's folder. */
  read(address: string, from: string) {
    const [name = '', ...range] = address.split(':');
    const paths = [folderOf(from), '', '_includes/'].map((folder) => pathFrom(folder, name));
    // MkDocs names files from the folder above its pages.
    const file = [...paths, pathFrom('', name.replace(/^docs\//, ''))].find(
      (path) => !isOutside(path) && this.files.get(path) !== undefined,
    );
    if (file === undefined) return undefined;
    const text = plainPage(file, this.files.get(file)!).trimEnd();
    this.letters += text.length + 1;
    if (this.letters > COURSE_MAX) throw tooLong(`${from}:1: the included files have`, COURSE_MAX);
    const all = isMarkdown(file) ? pageOf(file, text).lines : text.split('\n');
    const [first, end] = rangeOf(all, range);
    if (first >= end) return undefined;
    this.used.add(file);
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
  readonly lines: string[] = [];
  readonly sources: LabSource[] = [];
  readonly withheld = new Set<number>();
  private fence: string | undefined;
  private info = '';
  private isRaw = false;
  /** The folder of Docker's `files` shortcode, and the path of its `file` until that file's fence. */
  private folder = '';
  private path: string | undefined;

  constructor(
    private readonly page: Page,
    private readonly includes: Includes,
  ) {}

  add(file: string, lines: readonly string[], indent: string, depth: number, first = 0): void {
    // Included code is literal.
    const isLiteral = depth > 0 && !isMarkdown(file);
    for (const [i, written] of lines.entries()) {
      const source = { file, line: first + i + 1 };
      if (depth > 0 && PART_MARK.test(written)) continue;
      if (isLiteral) this.push(indent + written, source);
      else this.take(indent + written, source, depth);
    }
  }

  private take(written: string, source: LabSource, depth: number): void {
    const marks = [...written.matchAll(RAW)];
    const isRaw = this.isRaw || marks.length > 0;
    if (marks.length > 0) this.isRaw = marks.at(-1)![1] === undefined;
    const line = written.replace(RAW, '').replace(HIGHLIGHT, '```$1').replace(BUTTON, '');
    const isCode = this.fence !== undefined;
    if (isCode && NOT_CODE.test(line)) return;
    if (isRaw || (isCode && IS_TEMPLATE.test(this.info) && !line.includes('8<')))
      return this.push(line, source);
    if (this.include(line, source, depth)) return;
    const filled = line.replace(PARAMETER, (_, hugo?: string, liquid?: string) =>
      this.valueOf(hugo ?? liquid!),
    );
    if (SHORTCODE.test(isCode ? filled : codeIn(filled))) this.withheld.add(this.lines.length);
    const text = isCode ? filled.replace(CODE_MARK, '') : this.withFileNamed(filled);
    this.push(text.replace(ESCAPE, '$2'), source);
  }

  /** Returns whether the line was an include. */
  private include(line: string, source: LabSource, depth: number): boolean {
    const isCode = this.fence !== undefined;
    const [, , snippet, language] = (!isCode && SNIPPET.exec(line)) || [];
    const found = INCLUDES.map((pattern) => pattern.exec(line)).find(Boolean);
    const address = snippet ?? found?.[1];
    if (address === undefined) return false;
    if (found && found[0] !== line.trim()) {
      this.withheld.add(this.lines.length);
      return false;
    }
    const own = depth < DEPTH_MAX ? this.includes.read(address, source.file) : undefined;
    if (!own || own.isPart) this.withheld.add(this.lines.length);
    if (!own) {
      this.includes.missing.add(address);
      this.push(isCode ? line : '', source);
      return true;
    }
    const indent = line.slice(0, indentOf(line));
    const fence = indent + fenceFor(own.lines.join('\n'));
    if (snippet) this.push(fence + language!, source);
    this.add(own.file, own.lines, indent, depth + 1, own.first);
    if (snippet) this.push(fence, source);
    return true;
  }

  /** An unknown parameter makes a command a template, and a file incomplete. */
  private valueOf(name: string): string {
    const value = this.page.settings.get(name);
    if (value !== undefined) return value;
    if (this.fence !== undefined && !IS_SHELL.test(this.info)) this.withheld.add(this.lines.length);
    return `<${name}>`;
  }

  /** Docker's guides: {{< files name="app" >}} {{< file path="app.py" >}} */
  private withFileNamed(line: string): string {
    const [, closes, name] = /^\s*\{\{[<%] *(\/?)(files?)\b/.exec(line) ?? [];
    if (name === 'files') this.folder = closes ? '' : (attributeOf(line, 'name') ?? '');
    if (name === 'file') this.path = closes ? undefined : attributeOf(line, 'path');
    if (name !== undefined) return '';
    if (this.path === undefined || fenceAfter(undefined, line.trim()) === undefined) return line;
    const path = this.folder === '' ? this.path : `~/${this.folder}/${this.path}`;
    this.path = undefined;
    return `${line} path="${path}"`;
  }

  private push(line: string, source: LabSource): void {
    if (this.fence === undefined) this.info = line;
    this.fence = fenceAfter(this.fence, line.trim());
    this.lines.push(line);
    this.sources.push(source);
  }
}
