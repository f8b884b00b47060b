/** A command line, started through the shell as a user would start it. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';

const IS_WINDOWS = process.platform === 'win32';
/** Variables set by the surrounding npm, test runner and test driver. A user's shell has none of them. */
const OURS =
  /^(npm_(?!config_(registry|cache|userconfig)$)|VITEST|NODE_ENV$|FORCE_COLOR$|DRYDOCK_(?!(BROWSER|DIST)$))/i;

export const USER_ENV = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !OURS.test(name)),
);

export class Program {
  private readonly line: string;
  private readonly child: ChildProcess;
  private raw = '';
  private hasEnded = false;
  /** The exit code, once every process that the line started has closed its output. */
  readonly ended: Promise<number | null>;

  constructor(line: string, cwd: string) {
    this.line = line;
    // Runs in its own process group, so that `interrupt` reaches every process, as Ctrl-C does.
    const options = { cwd, env: USER_ENV, shell: true, detached: !IS_WINDOWS };
    this.child = spawn(line, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
    for (const stream of [this.child.stdout!, this.child.stderr!])
      stream.setEncoding('utf8').on('data', (text: string) => (this.raw += text));
    this.ended = new Promise((resolve) =>
      this.child.on('close', (code) => {
        this.hasEnded = true;
        resolve(code);
      }),
    );
  }

  get output(): string {
    return stripVTControlCharacters(this.raw);
  }

  /** Waits until the output matches. */
  async prints(expected: RegExp): Promise<RegExpExecArray> {
    for (;;) {
      const found = expected.exec(this.output);
      if (found) return found;
      if (this.hasEnded) throw new Error(`${this.line} ended without ${expected}:\n${this.output}`);
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }

  /** Presses Ctrl-C and waits for the program to exit. */
  async interrupt(): Promise<void> {
    if (this.hasEnded) return;
    const { pid } = this.child;
    if (IS_WINDOWS) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    else process.kill(-pid!, 'SIGINT');
    await this.ended;
  }
}
