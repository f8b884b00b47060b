import { expect, test } from 'vitest';
import { readLab } from './read-lab.ts';

const read = (text: string) => readLab('x', `## One\n\`\`\`picture\n${text}\n\`\`\`\n`);

test('a picture is rows of boxes, with or without arrows', () => {
  const { lab, problems } = read(
    'my-app -> web (nginx:1.25): a, b\r\n\nnode1:80 -select 1-> db | <b>',
  );
  expect(problems).toEqual([]);
  const box = (name: string, more = {}) => ({ name, note: '', holds: [], ...more });
  expect(lab!.steps[0]!.parts).toEqual([
    {
      kind: 'picture',
      rows: [
        [box('my-app'), box('web', { arrow: '', note: 'nginx:1.25', holds: ['a', 'b'] })],
        [box('node1:80'), box('db', { arrow: 'select 1' }), box('<b>')],
      ],
    },
  ]);
});

test('an invalid picture is reported with its line number', () => {
  const told = (text: string) =>
    read(text).problems.map(({ line, text: words }) => `${line}: ${words}`);
  expect(told('a\nb -> (c')).toEqual([
    '4: a box must have the form "name (note): contents", but this one is: (c',
  ]);
  expect(told('')).toEqual(['2: this picture block is empty: add at least one box']);
  expect(told('a\n'.repeat(21))).toEqual([
    '2: this picture is too large: the limit is 20 lines of 200 characters',
  ]);
});
