/** A place in a YAML text, and what go-yaml says when something is wrong there. */

/** Lines and columns from 0 on. */
export interface Mark {
  readonly index: number;
  readonly line: number;
  readonly column: number;
}

/** A text that is no YAML. Which of its two lines is named differs between versions of go-yaml. */
export class YamlError extends Error {
  constructor(
    readonly words: string,
    /** Where the thing began that could not be read to its end; 0 is not known. */
    readonly contextLine: number = 0,
    readonly problemLine: number = 0,
  ) {
    super(words);
  }

  /** As go-yaml v3 prints it. */
  get text(): string {
    return this.inLine(this.contextLine || this.problemLine);
  }

  /** As v2 prints it. */
  get oldText(): string {
    return this.inLine(this.problemLine || this.contextLine);
  }

  private inLine(line: number): string {
    return `yaml: ${line > 0 ? `line ${line}: ` : ''}${this.words}`;
  }
}

/** Behind the last character. */
export const END = '\0';

export const isBlank = (ch: string): boolean => ch === ' ' || ch === '\t';
export const isBreak = (ch: string): boolean =>
  ch === '\n' || ch === '\r' || ch === '\u0085' || ch === '\u2028' || ch === '\u2029';
export const isBlankOrEnd = (ch: string): boolean => isBlank(ch) || isBreak(ch) || ch === END;

export class Cursor implements Mark {
  index = 0;
  line = 0;
  column = 0;

  constructor(readonly text: string) {}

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

  /** Passes a character and answers it. */
  read(): string {
    const ch = this.char();
    this.skip();
    return ch;
  }

  /** Passes the end of a line and answers what it counts as; nothing if none is here. */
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

  /** The scanner counts lines from 1 on when it complains. */
  refuse(words: string, context: Mark = this): YamlError {
    return new YamlError(
      words,
      context.line > 0 ? context.line + 1 : 0,
      this.line > 0 ? this.line + 1 : 0,
    );
  }
}
