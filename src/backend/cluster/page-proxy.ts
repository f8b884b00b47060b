/**
 * A listener on the cluster's LAN that forwards the `chaos` and `edit` commands from a terminal to the web
 * page that shows the terminal. Requests are authenticated by a per-terminal key in the shell's environment,
 * so neither containers nor text printed to the terminal can trigger them.
 *
 * A request is three null-terminated strings: the key, the command and its argument. The response is an exit
 * code, a null byte, and the text to print.
 */
import { randomUUID } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { logged, messageOf } from '../faults.ts';
import type { PortListener } from './lan.ts';

export interface DeskAnswer {
  readonly text: string;
  readonly exitCode: number;
}

/** The web page that shows a terminal and handles its `chaos` and `edit` commands. */
export interface Desk {
  chaos(line: string): Promise<DeskAnswer>;
  edit(path: string): void;
}

export const PAGE_PORT = 7717;
const QUESTION_MAX = 10_000;

export class PageProxy {
  private readonly desks = new Map<string, Desk>();
  private listener: PortListener | undefined;
  private at = '';

  /**
   * Starts accepting requests. `at` is the listener's location as seen from inside the cluster, in the form
   * ADDRESS/PORT.
   */
  open(listener: PortListener, at: string): void {
    this.listener = listener;
    this.at = at;
    listener.on('connection', (line) => this.hear(line));
  }

  close(): void {
    this.listener?.close();
    this.listener = undefined;
  }

  /**
   * Allows the programs in one terminal to send requests to the page. The returned `variable` must be added
   * to their environment.
   */
  admit(desk: Desk): { readonly variable: string; leave: () => void } {
    const key = randomUUID();
    this.desks.set(key, desk);
    return { variable: `DRYDOCK_PAGE=${this.at}/${key}`, leave: () => this.desks.delete(key) };
  }

  private hear(line: Duplex): void {
    let text = '';
    const read = (piece: string) => {
      text += piece;
      if (text.length > QUESTION_MAX) line.destroy();
      const [key, word, about, rest] = text.split('\0');
      if (rest === undefined) return;
      line.off('data', read);
      this.answer(key!, word!, about!)
        .then(({ text: output, exitCode }) => line.end(`${exitCode}\0${output}`))
        .catch(logged('terminal'));
    };
    line.on('error', () => undefined);
    line.setEncoding('utf8').on('data', read);
  }

  private async answer(key: string, word: string, about: string): Promise<DeskAnswer> {
    const desk = this.desks.get(key);
    if (!desk)
      return { text: `${word}: only works in a terminal on the Drydock page\n`, exitCode: 1 };
    try {
      if (word === 'chaos') return await desk.chaos(about);
      desk.edit(about);
      return { text: '', exitCode: 0 };
    } catch (error) {
      return { text: `${word}: ${messageOf(error)}\n`, exitCode: 1 };
    }
  }
}
