/** Detach keys, which disconnect from a container and leave it running: ^P ^Q by default (moby: pkg/term). */
import { CHECKS_DETACH_KEYS } from '../../../../api/versions/index.ts';
import { CliError, messageOf } from '../../errors.ts';
import { inRelease } from '../../release.ts';

const DEFAULT = [0x10, 0x11];

/** Parses `ctrl-p,ctrl-q` or `a,b` into bytes. */
export function parseKeys(text: string): number[] {
  return text.split(',').map((key) => {
    if (key.length === 1) return key.charCodeAt(0);
    const letter = /^ctrl-([a-z@[\\\]^_])$/i.exec(key)?.[1];
    if (letter === undefined) throw new CliError(`Unknown character: '${key}'`);
    return letter.toUpperCase().charCodeAt(0) - 64;
  });
}

export function checkDetachKeys(text: string): void {
  if (text === '' || !inRelease(CHECKS_DETACH_KEYS)) return;
  try {
    parseKeys(text);
  } catch (error) {
    throw new CliError(`invalid detach keys (${text}): ${messageOf(error)}`);
  }
}

export class DetachKeys {
  private readonly keys: readonly number[];
  private matched = 0;

  constructor(text: string) {
    this.keys = text === '' ? DEFAULT : parseKeys(text);
  }

  /** Returns the input to forward. A partial match of the detach sequence is held back until it is resolved. */
  filter(bytes: Uint8Array): { pass: Uint8Array; detached: boolean } {
    const pass: number[] = [];
    for (const byte of bytes) {
      if (byte === this.keys[this.matched]) {
        this.matched++;
        if (this.matched === this.keys.length) {
          this.matched = 0;
          return { pass: Uint8Array.from(pass), detached: true };
        }
        continue;
      }
      pass.push(...this.keys.slice(0, this.matched));
      this.matched = byte === this.keys[0] ? 1 : 0;
      if (this.matched === 0) pass.push(byte);
    }
    return { pass: Uint8Array.from(pass), detached: false };
  }
}
