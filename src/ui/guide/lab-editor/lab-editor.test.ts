import { CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { parseCheck, readLab, SENTENCES } from '../../../labs/texts.ts';
import { completeSentence, completeWord } from './lab-completion.ts';
import { sectionAfter, spansOf, START } from './lab-language.ts';
import STARTER from './starter.md?raw';

const OBJECTS = ['node:node1', 'node:node2', 'container:db', 'volume:data'];
const cursorAfter = (doc: string) =>
  new CompletionContext(EditorState.create({ doc }), doc.length, false);

/** The text that a completion would replace, and the options. */
async function wordsAfter(doc: string) {
  const result = await completeWord(cursorAfter(doc), () => Promise.resolve(OBJECTS));
  return result && [doc.slice(result.from), result.options.map(({ label }) => label)];
}

test.each([
  ['---\nfor', 'for', 'format'],
  ['---\nformat: ', '', '3'],
  ['---\nsum', 'sum', 'summary'],
  ['---\nviews: Raft, Go', 'Go', 'Gossip'],
  ['---\ncontrols: ', '', 'rewind'],
  ['---\nrequires: 04', '04', '04-volumes'],
  ['## One\n```re', 're', 'recap'],
  ['## One\n```run no', 'no', 'node2'],
  ['```show\nhigh', 'high', 'highlight'],
  ['```show\nview: Container r', 'Container r', 'Container runtimes'],
  ['```show\nsplit: ', '', 'terminal'],
  ['```show\ninside: n', 'n', 'node2'],
  ['```show\nhighlight: node:node1, container:', 'container:', 'container:db'],
  ['```check\ncontainer d', 'd', 'db'],
  ['```check\n[Kept] container db mounts volume ', '', 'data'],
  ['```check\nvolume data exists on n', 'n', 'node2'],
])('%j completes "%s" to %s', async (doc, typed, label) => {
  expect(await wordsAfter(doc)).toEqual([typed, expect.arrayContaining([label])]);
});

test.each(['Prose: a', '```run\nls\n```', '```check', '```yaml\nview: R', '```show\nview: Raft'])(
  '%j has no completions, so Enter starts a new line',
  async (doc) => expect(await wordsAfter(doc)).toBeNull(),
);

test('every check sentence is offered, wherever a sentence is allowed', () => {
  for (const before of [
    '```check\n',
    '```check\n[Goal] ',
    '```predict\nexpect: ',
    '```solution\nwait ',
  ]) {
    expect(completeSentence(cursorAfter(`${before}vol`))?.from).toBe(before.length);
  }
  const labels = completeSentence(cursorAfter('```check\nv'))!.options.map(({ label }) => label);
  const examples = SENTENCES.map(([example]) => example);
  expect(labels).toEqual(expect.arrayContaining([...examples, 'volume data exists on node1']));
  expect(labels.filter((label) => !parseCheck(label))).toEqual([]);
  for (const doc of ['```check\nno manager leads', '```check node1 Script\nvol', 'vol'])
    expect(completeSentence(cursorAfter(doc))).toBeNull();
});

/** The highlighted parts of the text's last line. */
function highlights(text: string): string[] {
  const lines = text.split('\n');
  const line = lines.pop()!;
  return spansOf(lines.reduce(sectionAfter, START), line)
    .filter(([from, to]) => to > from)
    .map(([from, to, tag]) => `${tag} ${line.slice(from, to).trim()}`);
}

test.each([
  ['---\ntitle: Volumes', ['propertyName title:']],
  ['---\n---\n## One', ['heading keyword ## One']],
  ['```run node1', ['meta ```', 'keyword run', 'atom node1']],
  ['````file a.md\n```\n## Not a step', []],
  ['```check\n[Kept] volume data exists on node1', ['string [Kept]', 'atom data', 'atom node1']],
  ['```check\nthe moon is full', ['invalid the moon is full']],
  ['```solution\nwait node2 is the leader', ['keyword wait', 'atom node2']],
  ['```solution\nwait 10', ['keyword wait']],
])('%j is highlighted', (text, parts) => {
  expect(highlights(text)).toEqual(parts);
});

test('the starter text is a valid lab that shows the main blocks', () => {
  const { lab, problems } = readLab('draft', STARTER);
  expect(problems).toEqual([]);
  const kinds = lab!.steps.flatMap(({ parts }) => parts.map(({ kind }) => kind));
  expect(kinds).toEqual(expect.arrayContaining(['command', 'prediction', 'task']));
  expect(lab!.steps[0]!.show?.highlight).toEqual(['container:web']);
  expect(lab!.recap).toBeDefined();
});
