/** Tests of the keys that bash and BusyBox read from a terminal's bytes. */
import { expect, test } from 'vitest';
import { encodeUtf8 } from '../../../lib/base/index.ts';
import type { Sys } from '../../kernel/index.ts';
import { readBusyboxKey, readKey, type Key } from './keys.ts';

/** Reads one key, which must use up the input. */
function keyOf(reading: Sys<Key>, input: string): Key {
  const bytes = [...encodeUtf8(input)];
  let step = reading.next();
  while (!step.done) {
    const request = step.value;
    if (request.call === 'poll') step = reading.next(bytes.length > 0 ? request.entries : []);
    else step = reading.next(Uint8Array.from(bytes.splice(0, 1)));
  }
  expect(bytes).toEqual([]);
  return step.value;
}

test.each(
  Object.entries({
    up: ['\x1b[A', '\x1bOA'],
    down: ['\x1b[B'],
    right: ['\x1b[C'],
    left: ['\x1b[D'],
    home: ['\x1b[H', '\x1b[1~', '\x1b[7~'],
    end: ['\x1b[F', '\x1b[4~', '\x1b[8~'],
    delete: ['\x1b[3~'],
    'meta-f': ['\x1bf', '\x1b[1;5C', '\x1b[1;3C'],
    'meta-b': ['\x1bb', '\x1b[1;5D', '\x1b[1;3D'],
    'meta-backspace': ['\x1b\x7f', '\x1b\b'],
    backspace: ['\x7f', '\b'],
    enter: ['\r', '\n'],
    tab: ['\t'],
    'ctrl-a': ['\x01'],
    'ctrl-_': ['\x1f'],
    char: ['a', 'ä', '€', '🐳'],
    eof: [''],
  }),
)('both shells read %s', (name, inputs) => {
  for (const read of [readKey, readBusyboxKey])
    for (const input of inputs) expect(keyOf(read(0), input).name).toBe(name);
});

test.each([
  ['\x1b[1;2C', 'right'],
  ['\x1b[3;5~', 'delete'],
  ['\x1b[200~', 'paste-begin'],
  ['\x1b[201~', 'paste-end'],
  ['\x1b[Z', 'unknown'],
  ['\x1b[1', 'eof'],
])('bash reads %j as %s', (input, name) => {
  expect(keyOf(readKey(0), input).name).toBe(name);
});
