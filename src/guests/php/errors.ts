/** What ends a script. */
import type { PhpObject } from './values.ts';

/** A mistake in the text, or one that nothing can catch. */
export class PhpError extends Error {
  readonly kind: 'Parse error' | 'Fatal error';
  readonly line: number;
  public file: string;

  constructor(kind: 'Parse error' | 'Fatal error', text: string, line: number, file = '') {
    super(text);
    this.kind = kind;
    this.line = line;
    this.file = file;
  }
}
/** An exception of the program. */
export class Thrown extends Error {
  readonly object: PhpObject;

  constructor(object: PhpObject) {
    super('thrown');
    this.object = object;
  }
}
/** `exit` */
export class Exit extends Error {
  readonly code: number;

  constructor(code: number) {
    super('exit');
    this.code = code;
  }
}
export class NotSimulated extends Error {}
