/** Tests of how expected lines match, and how a transcript is updated. */
import { expect, test } from 'vitest';
import { readTranscript, writeStep } from './transcript.ts';
import { allFit, difference, fits, renewed } from './expected.ts';

test('an expected line matches literally, as a pattern, or any number of lines', () => {
  expect(fits('a*', 'ab')).toBe(false);
  expect(fits('a* (glob)', 'ab')).toBe(true);
  expect(fits('a\\* [x] (glob)', 'a* [x]')).toBe(true);
  expect(fits('a\\* (glob)', 'ab')).toBe(false);
  expect(fits('\\d+ x (re)', '12 x')).toBe(true);
  expect(fits('1|2 (re)', '12')).toBe(false);
  expect(allFit(['a', '...', 'z'], ['a', 'z'])).toBe(true);
  expect(allFit(['a', '...', 'z'], ['a', 'b', 'z', 'c', 'z'])).toBe(true);
  expect(allFit(['a', '...', 'z'], ['a', 'z', 'b'])).toBe(false);
  expect(allFit([], ['a'])).toBe(false);
});

test('matching lines are kept as written, and new lines get wildcards for IDs and times', () => {
  const id = 'x8z1q0k3m5n7p9r2t4v6w8y0a';
  expect(renewed(['* ready (glob)', 'old', '...'], ['n1 ready', `${id} *`, 'more'])).toEqual([
    '* ready (glob)',
    '* \\* (glob)',
    'more',
    '...',
  ]);
  expect(renewed(['...', 'end'], ['1', '2', 'end'])).toEqual(['...', 'end']);
  expect(renewed([], ['Up 3 seconds   80/tcp', '...'])).toEqual([
    'Up *80/tcp (glob)',
    '..? (glob)',
  ]);
  expect(allFit(renewed([], ['...', 'a (re)']), ['...', 'a (re)'])).toBe(true);
  expect(difference(['a', 'b', 'd'], ['a', 'c', 'd'])).toEqual(['- b', '+ c']);
});

test('a transcript is written back exactly as it was read', () => {
  const text = [
    '---',
    'nodes: 1',
    'size: 100x30',
    '---',
    '# A comment.',
    '',
    'node1$ cat x',
    '  first',
    '',
    '    third',
    '',
    'file node1 /root/x 755',
    '  #!/bin/sh',
    'node1/b^ "q w" Tab ^C',
    'wait 2m',
  ].join('\n');
  const { settings, parts } = readTranscript(`${text}\n`);
  expect(settings).toEqual({ nodes: 1, columns: 100, rows: 30 });
  const steps = parts.flatMap((part) => (typeof part === 'string' ? [] : [part]));
  expect(steps.map(({ action }) => action)).toMatchObject([
    { kind: 'command', command: { node: 'node1', text: 'cat x' } },
    { kind: 'file', path: '/root/x', mode: 0o755 },
    { kind: 'keys', node: 'node1', slot: 1, keys: ['q w', '\t', '\u0003'] },
    { kind: 'pause', seconds: 120 },
  ]);
  expect(steps[0]!.below).toEqual(['first', '', '  third']);
  const written = parts.map((part) =>
    typeof part === 'string' ? part : writeStep(part, part.below),
  );
  expect(written.join('\n')).toBe(text);
  expect(() => readTranscript('node1$ ls\nnonsense')).toThrow('line 2: not understood: nonsense');
});
