/**
 * The prompt of a paused cluster, for the `chaos` commands that act on one message or timer. A shell needs virtual
 * time to echo and run a line, and by then the message has arrived. So the page runs these lines itself.
 * Untranslated: chaos commands.
 */
import { useCluster } from '../state/cluster-store.ts';
import { chaosInPlace } from '../state/stepping.ts';

/** The virtual time that a new shell needs to print its prompt. */
export const PROMPT_US = 20_000;

const VERBS = [
  'drop message',
  'delay message',
  'campaign',
  'heartbeat',
  'probe',
  'expire-suspicion',
];
const STARTS = VERBS.map((verb) => `chaos ${verb} `);

const isMove = (line: string) =>
  /^[\w .,-]+$/.test(line) && STARTS.some((start) => line.startsWith(start));
const mayBeMove = (line: string) => isMove(line) || STARTS.some((start) => start.startsWith(line));

/** Mode 45 lets a backspace return to the previous row of a wrapped line. */
const erasing = (count: number) => `\x1b[?45h${'\b'.repeat(count)}\x1b[?45l\x1b[J`;

interface Screen {
  /** The shell's prompt, if nothing has been typed after it. */
  prompt(): string | undefined;
  draw(text: string): Promise<void> | void;
  /** Sends keys to the shell. */
  send(keys: string): void;
}

export class PausedPrompt {
  private readonly screen: Screen;
  /** The keys that are shown, but that the shell hasn't received. */
  private line = '';
  private prompt = '';
  private readonly queue: string[] = [];

  constructor(screen: Screen) {
    this.screen = screen;
  }

  /** Takes the user's keys. Those of any other command go on to the shell, in order. */
  async type(keys: string): Promise<void> {
    if (this.queue.push(keys) > 1) return;
    for (; this.queue.length > 0; this.queue.shift()) {
      const next = this.queue[0]!;
      if (this.line !== '' || this.opens(next)) await this.edit(next);
      else this.screen.send(next);
    }
  }

  /** Discards a half-typed line. */
  clear(): Promise<void> | void {
    const { length } = this.line;
    this.line = '';
    if (length > 0) return this.screen.draw(erasing(length));
  }

  private opens(keys: string): boolean {
    if (!useCluster.getState().clock.paused || !keys.startsWith('c')) return false;
    this.prompt = this.screen.prompt() ?? '';
    return this.prompt !== '';
  }

  private async edit(keys: string): Promise<void> {
    const line = this.line + keys;
    if (keys === '\x7f') {
      this.line = this.line.slice(0, -1);
      await this.screen.draw(erasing(1));
    } else if (mayBeMove(line)) {
      this.line = line;
      await this.screen.draw(keys);
    } else if (line.endsWith('\r') && isMove(line.slice(0, -1))) {
      this.line = '';
      const { text } = await chaosInPlace(line.slice('chaos '.length).trim());
      await this.screen.draw(`${keys}\n${text.replaceAll('\n', '\r\n')}${this.prompt}`);
    } else {
      await this.clear();
      this.screen.send(line);
    }
  }
}
