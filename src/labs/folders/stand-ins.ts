/** Stand-ins: the values that replace secrets. Each is named after its variable or file, not its secret. */
import { textIn } from './file-text.ts';

const PREFIX = 'drydock-stand-in-';
export const STAND_IN = new RegExp(`${PREFIX}[a-z\\d.-]+`);

/** Whether a file, in any encoding, has a stand-in instead of a secret. */
export const containsStandIn = (data: Uint8Array): boolean => STAND_IN.test(textIn(data).text);

/** Gives each secret one stand-in. Share an instance between folders that may share secrets. */
export class StandIns {
  private readonly bySecret = new Map<string, string>();
  private readonly uses = new Map<string, number>();

  /** `name` is the variable or file that has the secret. */
  of(secret: string, name: string): string {
    if (!this.bySecret.has(secret)) {
      const words = name.toLowerCase().match(/[a-z\d]+/g) ?? ['secret'];
      const stem = PREFIX + words.join('-');
      const count = (this.uses.get(stem) ?? 0) + 1;
      this.uses.set(stem, count);
      this.bySecret.set(secret, count === 1 ? stem : `${stem}.${count}`);
    }
    return this.bySecret.get(secret)!;
  }
}
