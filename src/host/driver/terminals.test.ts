/**
 * Content and timing of terminal output from full simulated nodes, for a page that draws slowly and for one
 * that opens someone else's run.
 */
import { afterEach, expect, it } from 'vitest';
import { createHost } from '../create.ts';
import type { TerminalHandlers, TerminalSize, TerminalState } from '../protocol/cluster-host.ts';
import type { SimulatedHost } from '../protocol/sim-host.ts';

const started: SimulatedHost[] = [];
afterEach(async () => {
  for (const host of started.splice(0)) await host.stop();
});

async function open(speed: number): Promise<SimulatedHost> {
  const host = createHost('inline', { seed: 3, nodes: 1, hub: 'stand-in', speed });
  started.push(host);
  await host.start();
  return host;
}

/**
 * A fake terminal whose text can be awaited. With `isSlow` set, it finishes drawing only when the test tells it
 * to.
 */
class Screen implements TerminalHandlers {
  text = '';
  isSlow = false;
  /** The terminal size that the output was rendered for. */
  size: TerminalSize | undefined;
  readonly files: string[] = [];
  private waiting: (() => void)[] = [];
  private readonly looks = new Set<() => void>();

  data(text: string): void | Promise<void> {
    this.text += text;
    for (const look of this.looks) look();
    if (this.isSlow) return new Promise((resolve) => this.waiting.push(resolve));
  }
  closed(): void {}
  edit(path: string): void {
    this.files.push(path);
  }
  rewound(text: string, _state: TerminalState, size?: TerminalSize): void {
    this.text = text;
    this.size = size;
  }

  draw(): void {
    for (const drawn of this.waiting.splice(0)) drawn();
  }

  /** Waits until the end of the terminal's text matches `wanted` and the text has at least `lines` lines. */
  shows(wanted: RegExp, lines = 0): Promise<void> {
    return new Promise((resolve) => {
      const look = () => {
        if (linesOf(this.text) < lines || !wanted.test(this.text.slice(-200))) return;
        this.looks.delete(look);
        resolve();
      };
      this.looks.add(look);
      look();
    });
  }
}

const linesOf = (text: string) => text.split('\n').length;

it('waits for a screen that has not drawn yet, and responds to ^C immediately', async () => {
  const host = await open(Infinity);
  const screen = new Screen();
  const terminal = host.openTerminal('node1', 80, 24, screen);
  await screen.shows(/# $/);
  screen.isSlow = true;
  terminal.write('yes\r');
  await screen.shows(/y/, 9000);
  // The terminal hasn't drawn its pending output, so virtual time is paused, even at full speed.
  const { now } = await host.clock();
  await new Promise((resolve) => setImmediate(resolve));
  expect((await host.clock()).now).toBe(now);
  expect(linesOf(screen.text)).toBeLessThan(25_000);
  terminal.write('\x03');
  await screen.shows(/\^C/);
  const before = linesOf(screen.text);
  screen.isSlow = false;
  screen.draw();
  await screen.shows(/# $/);
  expect(linesOf(screen.text) - before).toBeLessThan(10);
});

it('opens the editor for the user who typed `edit`, but not for one who opens the run', async () => {
  const host = await open(Infinity);
  const screen = new Screen();
  const terminal = host.openTerminal('node1', 80, 24, screen);
  await screen.shows(/# $/);
  terminal.write('cd /tmp; edit a; while sleep 1; do edit b; echo again; done\r');
  await screen.shows(/again/, 5);
  expect(screen.files.slice(0, 2)).toEqual(['/tmp/a', '/tmp/b']);
  host.pause();
  const run = await host.saveRun();

  const reader = await open(Infinity);
  const copy = new Screen();
  const own = reader.openTerminal('node1', 80, 24, copy);
  expect(await reader.loadRun(run)).toBe(true);
  const told = linesOf(copy.text);
  reader.resume();
  await copy.shows(/again/, told + 3);
  expect(copy.files).toEqual([]);
  own.write('\x03');
  await copy.shows(/# $/);
  own.write('edit c\r');
  await copy.shows(/edit c\r\n[^]*# $/);
  expect(copy.files).toEqual(['/tmp/c']);
});

it("reports the terminal size that a run's text was rendered for", async () => {
  const host = await open(Infinity);
  const screen = new Screen();
  const terminal = host.openTerminal('node1', 80, 24, screen);
  await screen.shows(/# $/);
  terminal.resize(40, 24);
  terminal.write(`echo ${'long '.repeat(12)}\r`);
  await screen.shows(/long \r\n[^]*# $/);
  host.pause();
  const run = await host.saveRun();

  const reader = await open(Infinity);
  const copy = new Screen();
  reader.openTerminal('node1', 120, 24, copy);
  expect(await reader.loadRun(run)).toBe(true);
  expect(copy.size).toEqual({ cols: 40, rows: 24 });
});
