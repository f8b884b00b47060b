import { Terminal } from '@xterm/xterm';
import { expect, test } from 'vitest';
import { followProgram } from './screen-program.ts';
import { TerminalSizer } from './terminal-size.ts';

function open(typed = '') {
  const terminal = new Terminal({ cols: 40, rows: 4, allowProposedApi: true });
  const sizer = new TerminalSizer(terminal, () => expect.unreachable());
  const programs: unknown[] = [];
  followProgram(
    terminal,
    () => typed,
    (program) => programs.push(program),
  );
  const write = (text: string) => new Promise<void>((done) => sizer.write(text, done));
  return { terminal, write, programs };
}

test('a progress row that has scrolled away is still updated', async () => {
  const { terminal, write } = open();
  await write('1:\r\n2:\r\n3:\r\n4:\r\n5:\r\n6:\r\n');
  await write('\x1b[6A\x1b[2K\r1: running\r\x1b[6B');
  await write('done');
  const { active } = terminal.buffer;
  const lines = Array.from({ length: active.length }, (_, y) => active.getLine(y)!);
  expect(lines.map((line) => line.translateToString(true)).join()).toBe(
    '1: running,2:,3:,4:,5:,6:,done',
  );
  expect(terminal.rows).toBe(4);
});

test.each([
  ['vi x', '\x1b[?1049h\x1b[Hone', '\x1b[?1049l# ', 'full'],
  ['watch -t ls', '\x1b[?1049h\x1b[Hone', '\x1b[?1049l# ', 'watch'],
  ['top', '\x1b[Htop - 09:00:00\x1b[4;1H', '\r\n[node1] ~ # ', 'full'],
  ['top', '\x1b[HMem: 12K used\r\n1 sh\r', '\r\n/ # ', 'full'],
  ['./w', '\x1b[H\x1b[2JEvery 2.0s: ls\r\n', '^C\r\n/ $ ', 'watch'],
  ['clear', '\x1b[H\x1b[2J', '# ', undefined],
  ['top -bn1', 'top - 09:00:00\r\n', '# ', undefined],
])('%s has the screen until it ends', async (typed, start, end, program) => {
  const { write, programs } = open(typed);
  await write(start);
  expect(programs).toEqual(program ? [program] : []);
  await write(end);
  expect(programs.at(-1)).toBeUndefined();
});
