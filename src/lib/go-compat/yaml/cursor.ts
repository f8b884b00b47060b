/** A cursor in a YAML text, and go-yaml's error messages for its position. */

/** A position in the YAML text. Lines and columns are zero-based. */
export interface Mark {
  readonly index: number;
  readonly line: number;
  readonly column: number;
}

/** The place of an error, as go-yaml v4 reports it. */
interface Place {
  readonly stage: 'scanner' | 'parser' | 'composer';
  readonly at: Mark;
  /** The construct that was being read, such as `a block mapping`, and its start. */
  readonly within?: { readonly name: string; readonly start: Mark } | undefined;
}

/**
 * A YAML syntax error. It has two line numbers, where the construct started and where the problem is;
 * versions of go-yaml differ in which one they report.
 */
export class YamlError extends Error {
  readonly words: string;
  /** The line where the failed construct started; 0 if unknown. */
  readonly contextLine: number;
  readonly problemLine: number;
  private readonly place: Place | undefined;

  constructor(words: string, contextLine: number = 0, problemLine: number = 0, place?: Place) {
    super(words);
    this.words = words;
    this.contextLine = contextLine;
    this.problemLine = problemLine;
    this.place = place;
  }

  /** The line of the token that couldn't be read or didn't fit; 0 if unknown. Messages often name another. */
  get line(): number {
    if (!this.place) return this.problemLine || this.contextLine;
    const { stage, at, within } = this.place;
    const isInToken =
      stage === 'scanner' ? within?.name !== 'a block scalar' : within?.name.startsWith('a flow');
    return (isInToken && within ? within.start : at).line + 1;
  }

  /** The message as go-yaml v3 prints it. */
  get text(): string {
    return this.inLine(this.contextLine || this.problemLine);
  }

  textIn(version: 3 | 4): string {
    if (version === 3 || !this.place) return this.text;
    const { stage, at, within } = this.place;
    const start = within?.start ?? at;
    let range = `L${start.line + 1}.C${start.column + 1}`;
    if (at.line !== start.line) range += `-L${at.line + 1}.C${at.column + 1}`;
    else if (at.column !== start.column) range += `-C${at.column + 1}`;
    const context = within
      ? ` (while ${stage === 'parser' ? 'parsing' : 'scanning'} ${within.name})`
      : '';
    return `go-yaml load error in ${stage}${context} at ${range}: ${this.words}`;
  }

  /** The error message as go-yaml v2 prints it. */
  get oldText(): string {
    return this.inLine(this.problemLine || this.contextLine);
  }

  private inLine(line: number): string {
    return `yaml: ${line > 0 ? `line ${line}: ` : ''}${this.words}`;
  }
}

/** Sentinel for positions past the last character. */
export const END = '\0';

export const isBlank = (ch: string): boolean => ch === ' ' || ch === '\t';
export const isBreak = (ch: string): boolean =>
  ch === '\n' || ch === '\r' || ch === '\u0085' || ch === '\u2028' || ch === '\u2029';
export const isBlankOrEnd = (ch: string): boolean => isBlank(ch) || isBreak(ch) || ch === END;

export class Cursor implements Mark {
  readonly text: string;
  index = 0;
  line = 0;
  column = 0;
  /** The kind of token that is being scanned, for errors. */
  token = '';

  constructor(text: string) {
    this.text = text;
  }

  char(ahead = 0): string {
    return this.text[this.index + ahead] ?? END;
  }

  mark(): Mark {
    return { index: this.index, line: this.line, column: this.column };
  }

  skip(count = 1): void {
    this.index += count;
    this.column += count;
  }

  /** Consumes and returns one character. */
  read(): string {
    const ch = this.char();
    this.skip();
    return ch;
  }

  /** Consumes a line break and returns its normalized form; empty if there is none here. */
  readBreak(): string {
    const ch = this.char();
    if (!isBreak(ch)) return '';
    this.index += ch === '\r' && this.char(1) === '\n' ? 2 : 1;
    this.line++;
    this.column = 0;
    return ch === '\u2028' || ch === '\u2029' ? ch : '\n';
  }

  /** `---` or `...` alone at the start of a line. */
  isAtDocumentMark(): boolean {
    if (this.column !== 0) return false;
    const mark = this.text.slice(this.index, this.index + 3);
    return (mark === '---' || mark === '...') && isBlankOrEnd(this.char(3));
  }

  /** Creates a scanner error. Its line numbers are one-based, unlike the cursor's. */
  refuse(words: string, start?: Mark, name = this.token): YamlError {
    const context = start ?? this;
    return new YamlError(
      words,
      context.line > 0 ? context.line + 1 : 0,
      this.line > 0 ? this.line + 1 : 0,
      { stage: 'scanner', at: this.mark(), within: start && { name, start } },
    );
  }
}
