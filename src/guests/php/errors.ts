/** What ends a script. */
import type { PhpObject } from './values.ts';

/** A mistake in the text, or one that nothing can catch. */
export class PhpError extends Error {
  constructor(
    readonly kind: 'Parse error' | 'Fatal error',
    text: string,
    readonly line: number,
    public file = '',
  ) {
    super(text);
  }
}
/** An exception of the program. */
export class Thrown extends Error {
  constructor(readonly object: PhpObject) {
    super('thrown');
  }
}
/** `exit` */
export class Exit extends Error {
  constructor(readonly code: number) {
    super('exit');
  }
}
export class NotSimulated extends Error {}
