import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { assignmentOf, doAssignment, handIn } from '../../testing/class/scripted-student.ts';
import { SMALL_LAB } from '../../testing/class/small-lab.ts';
import { LAB } from '../../testing/leaks/marked.ts';
import { builtInFiles } from '../built-in/library.ts';
import { parseLab } from '../format/read-lab.ts';
import { Gradebook } from '../gradebook/index.ts';
import { overlayOf } from '../translation/overlay.ts';
import {
  corrected,
  grade,
  Intake,
  partsOf,
  readAssignment,
  studentCopy,
  writeAssignment,
} from './index.ts';
import type { Assignment, FileList } from './index.ts';

const withheld = (files: FileList) => ({ ...assignmentOf([files]), allowsSolutions: false });
const textFor = (text: string) => studentCopy(withheld([['lab.md', text]])).labs[0]!.files[0]![1];
const partsIn = (text: string, variation: number) =>
  JSON.stringify(parseLab('', text, new Map(), variation), (key, value: unknown) =>
    /^(line|solution|alternatives)$/.test(key) ? undefined : value,
  );

const SOLUTION = '~~~solution\nnode1$ echo hush\n~~~\n';
const QUESTION = '~~~question\nWhich?\n- [x] This\n- [ ] That\n~~~\n';
const prefixed = (prefix: string) => SOLUTION.replace(/^(?=.)/gm, prefix);
const step = (body: string) => `## Step\n\n${body}${QUESTION}`;

test.each([
  ['after a paragraph', step(`Do it.\n${SOLUTION}`), false],
  [
    'with CRLF, a BOM and capitals',
    `\ufeff${step(SOLUTION)}`.replaceAll('\n', '\r\n').replace('solution', ' Solution'),
    false,
  ],
  ['between paragraphs', step(`Before.\n${SOLUTION}${SOLUTION}After.\n`), true],
  ['in a list', step(`1. One\n\n${prefixed('   ')}2. Two\n`), true],
  ['in a quote', step(`> One\n${prefixed('> ')}> Two\n\n`), true],
  ['as another way', step(SOLUTION.replace('solution', 'reject Wrong')), false],
  [
    'in variations',
    `~~~vary\ncase: a | b\n~~~\n${step(`{if b}\n${SOLUTION}{end}\n~~~solution\n{if a} node1$ echo hush\n~~~\n`)}`,
    false,
  ],
])('removes a solution %s, and keeps the positions of the other parts', (_, text, keepsFence) => {
  const bare = textFor(text);
  expect(bare).not.toContain('hush');
  expect(/solution|reject/i.test(bare)).toBe(keepsFence);
  for (const variation of text.includes('vary') ? [1, 2] : [1])
    expect(partsIn(bare, variation)).toBe(partsIn(text, variation));
  expect(textFor(bare)).toBe(bare);
});

test('keeps a solution that the lab shows as an example', () => {
  const text = step(`\`\`\`markdown\n${SOLUTION}\`\`\`\n~~~accept\nhush, not a script\n~~~\n`);
  expect(textFor(text)).toBe(text);
});

test('keeps the translations, built-in labs, and solutions that are allowed', async () => {
  const files = new Map(studentCopy(withheld(Object.entries(LAB))).labs[0]!.files);
  expect(overlayOf(files.get('es.po')!)('Create a volume.')).toBe('Crea un volumen.');
  const builtIn = withheld([...(await builtInFiles('publish-a-port'))]);
  expect(writeAssignment(builtIn)).toContain('solution');
  for (const same of [builtIn, assignmentOf([[['lab.md', SMALL_LAB]]])])
    expect(studentCopy(same)).toBe(same);
});

test('either file grades alike, also after a correction, and the gradebook keeps the teacher’s', async () => {
  const first = withheld([['lab.md', SMALL_LAB]]);
  const whole = corrected(first, 0, SMALL_LAB.replace('Welcome to nginx!', 'Welcome to Apache'));
  const copy = readAssignment(writeAssignment(studentCopy(whole)));
  expect(writeAssignment(copy)).not.toContain('curl -s');
  expect(partsOf(copy, '')[0]!.lab.steps).toHaveLength(3);

  const parts = await doAssignment(first, 'Ann');
  Object.assign(parts[0]!.steps[2]!.answers[1]!, { first: [0], given: undefined });
  const bytes = strToU8(handIn(first, 'Ann', parts));
  const intake = new Intake();
  await intake.add({ name: 'ann.json', size: bytes.length, read: async () => bytes });
  const results: unknown[] = [];
  const onResult = (result: unknown) => results.push(result);
  for (const each of [whole, copy])
    await grade(each, intake.accepted, { workers: 1, host: 'inline', onResult });
  expect(results[0]).toMatchObject({
    cells: [{ state: 'passed' }, { state: 'passed' }, { state: 'failed' }],
  });
  expect(results[1]).toEqual(results[0]);

  const kept = (...all: Assignment[]) => {
    const book = new Gradebook();
    return all.map((each) => book.addAssignment(each)).at(-1);
  };
  expect([kept(whole, copy), kept(copy, whole)]).toEqual([whole, whole]);
});
