/**
 * A command that is polled through one long-lived shell. Forking the backend and entering a cluster's cgroups, or
 * running `docker exec`, costs several times as much CPU time as a small command itself.
 */
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';

/** Runs the command for each line of input. The shell exits when its input ends, or when the command fails. */
const LOOP = 'while read -r _; do "$@" || exit; done';
/** The shell is ended after this long without output, because nobody polls anymore or the command hangs. */
const SILENCE_MS = 60_000;

export class RepeatedCommand {
  private readonly command: readonly string[];
  private readonly open: (program: readonly string[]) => Duplex;
  private shell: Duplex | undefined;
  private readonly callers: { resolve(line: string): void; reject(error: Error): void }[] = [];

  /** `command` must print exactly one line. */
  constructor(command: readonly string[], open: (program: readonly string[]) => Duplex) {
    this.command = command;
    this.open = open;
  }

  run(): Promise<string> {
    return new Promise((resolve, reject) => {
      this.shell ??= this.start();
      this.callers.push({ resolve, reject });
      this.shell.write('\n');
    });
  }

  private start(): Duplex {
    const shell = this.open(['sh', '-c', LOOP, 'sh', ...this.command]);
    const end = () => {
      if (this.shell !== shell) return;
      this.shell = undefined;
      clearTimeout(silence);
      shell.destroy();
      for (const caller of this.callers.splice(0))
        caller.reject(new Error(`${this.command.join(' ')} failed`));
    };
    const silence = setTimeout(end, SILENCE_MS).unref();
    const lines = createInterface({ input: shell });
    lines.on('line', (line) => {
      silence.refresh();
      this.callers.shift()?.resolve(line);
    });
    lines.on('close', end);
    lines.on('error', end);
    return shell;
  }
}
