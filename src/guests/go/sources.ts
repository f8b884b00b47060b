/**
 * Texts of Go as the compiler holds them: UTF-8 bytes, one character each, so that columns and lengths are those
 * of the real tools. A position is a place in all files of a program, laid one behind the other
 * (`go/token.FileSet`).
 */
import { bytesOfText, decodeUtf8, encodeUtf8, textOfBytes } from '../../lib/base/index.ts';

/** UTF-16 to one character a byte. */
export const toBytes = (text: string): string => {
  for (let i = 0; i < text.length; i++)
    if (text.charCodeAt(i) > 127) return textOfBytes(encodeUtf8(text));
  return text;
};
/** And back. */
export const fromBytes = (text: string): string => {
  for (let i = 0; i < text.length; i++)
    if (text.charCodeAt(i) > 127) return decodeUtf8(bytesOfText(text));
  return text;
};

export interface SourceFile {
  /** As the compiler's messages call it: `./main.go`. */
  readonly name: string;
  /** Where it lies, for traces. */
  readonly path: string;
  readonly text: string;
  readonly base: number;
  readonly lines: readonly number[];
}

export interface Place {
  readonly file: SourceFile;
  readonly line: number;
  readonly column: number;
}

export class Sources {
  readonly files: SourceFile[] = [];
  private end = 1;

  add(name: string, path: string, text: string): SourceFile {
    const lines = [0];
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines.push(at + 1);
    const file = Object.freeze({ name, path, text, base: this.end, lines: Object.freeze(lines) });
    this.end += text.length + 1;
    this.files.push(file);
    return file;
  }

  place(position: number): Place {
    const file = this.files.findLast(({ base }) => base <= position) ?? this.files[0]!;
    const offset = position - file.base;
    let low = 0;
    let high = file.lines.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (file.lines[middle]! <= offset) low = middle;
      else high = middle - 1;
    }
    return { file, line: low + 1, column: offset - file.lines[low]! + 1 };
  }
}

/** What the compiler has to say; it goes on after one, and tells them in order. */
export interface Complaint {
  readonly at: number;
  readonly text: string;
}
