import { expect, test } from 'vitest';
import { hasOpenQuote, TypedLine } from './typed-line.ts';

/** Types keys while the screen shows `before` behind the prompt, then Return while it shows `after`. */
function check(keys: readonly string[], before: string | undefined, after: string | undefined) {
  const typed = new TypedLine();
  for (const key of keys) typed.add(key, () => before);
  return typed.take(() => after);
}

test('what was typed counts, however late its echo is', () => {
  expect(check(['l', 's', 'x', '\x7f'], '', '')).toBe('ls');
  expect(check(['docker ps'], '', 'dock')).toBe('docker ps');
  expect(check(['\x1b[200~ls -l\x1b[201~'], '', '')).toBe('ls -l');
});

test('a line typed before the previous one is echoed still counts', () => {
  for (const drawn of ['', 'cl', 'clear']) {
    const typed = new TypedLine();
    typed.add('clear', () => '');
    typed.take(() => '');
    typed.add('docker ps', () => drawn);
    expect(typed.take(() => drawn)).toBe('docker ps');
    typed.add('\x1b[A', () => drawn);
    typed.add(' -a', () => 'docker ps');
    expect(typed.take(() => 'docker ps -a')).toBe('docker ps -a');
  }
});

test('the screen is read after history and completion', () => {
  expect(check(['\x1b[A'], '', 'docker node ls')).toBe('docker node ls');
  expect(check(['d', 'o', '\t'], '', 'docker ')).toBe('docker ');
});

test('Ctrl-C drops what was typed', () => {
  expect(check(['dock', '\x03', 'ls'], '', '')).toBe('ls');
});

test('a command that continues after a backslash is taken as one line', () => {
  const typed = new TypedLine();
  const enter = (shown: string | undefined, ...keys: string[]) => {
    for (const key of keys) typed.add(key, () => shown);
    return typed.take(() => shown);
  };
  expect(enter('', 'docker run \\')).toBe('');
  expect(enter(undefined, '\x7f', '  -d \\')).toBe('');
  expect(enter(undefined, '  nginx')).toBe('docker run -d nginx');
  enter('', 'docker run \\');
  expect(enter('', '\x03', 'ls')).toBe('ls');
  // After a cursor key, only the first line is known.
  enter('', 'docker run \\');
  expect(enter(undefined, 'ngin', '\x1b[D')).toBe('docker run \\');
  expect(enter(undefined, 'y')).toBeUndefined();
});

test('quotes and brackets that are open', () => {
  const open = ['echo "a', "echo it's", "kill $(cat 'a b'", 'echo `date'];
  const closed = ['echo "it\'s"', "echo it\\'s", "echo '(' $(date)", 'echo "a\\"b"'];
  expect([...open, ...closed].filter(hasOpenQuote)).toEqual(open);
});

test('input to a program is not a command', () => {
  expect(check(['y'], undefined, undefined)).toBeUndefined();
});
