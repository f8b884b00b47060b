import { expect, test } from 'vitest';
import { ownLab, ownVariation } from '../../testing/own-labs.ts';
import { parseLab } from '../format/read-lab.ts';
import { allows, isPlanted, type Help, type Standing } from './help.ts';

const SETUP = '~~~setup node1\ndocker swarm init\n~~~\n';
const TASK = '~~~task\nFix it.\n~~~\n~~~check\nservice web exists\n~~~\n';

const labOf = (settings: string, setup = SETUP, step = 'Read this.') =>
  parseLab('lab', `---\nformat: 2\nnodes: 2\n${settings}\n---\n${setup}## Step\n${step}\n`);

const lesson = labOf('path: swarm');
const practice = labOf('path: practice', SETUP, TASK);
const challenge = labOf('path: challenges', SETUP, TASK);
const incident = labOf('path: incidents', SETUP, TASK);
const exam = { ...labOf('', '~~~chaos\ncut node1 node2\n~~~\n'), isExam: true };
const solved = { isSolved: true, progress: { step: 0, results: [], finished: false } };

const HELP: readonly Help[] = [
  'views',
  'reasons',
  'heal',
  'why',
  'diagnosis',
  'tips',
  'observation',
  'drawnGoals',
  'buildHints',
  'improvements',
  'placeholders',
  'puzzleHelp',
];

/** Each row has a letter for each kind of help in `HELP` that is allowed. */
// prettier-ignore
const TABLE: readonly (readonly [string, string, Standing | undefined])[] = [
  ['V R H W D T O G B I P Z', 'free play', undefined],
  ['V R H W D T O G B - P Z', 'a lesson', { lab: lesson }],
  ['V R H W D T O G - - P Z', 'a lesson with a task', { lab: labOf('', SETUP, TASK) }],
  ['V R H W D T O G B I P Z', 'a lesson that is set aside', { lab: lesson, isSetAside: true }],
  ['V R H - - T O G B - P Z', 'an assignment without Why?', { lab: lesson, isWhyOff: true }],
  ['V - - W - T O - - - - Z', 'a practice task', { lab: practice }],
  ['- - - W - T O - - - - Z', 'a challenge', { lab: challenge }],
  ['- - - W - T O - - - - Z', 'a challenge that is set aside', { lab: challenge, isSetAside: true }],
  ['- - - - - T O - - - - Z', 'a challenge without Why?', { lab: challenge, isWhyOff: true }],
  ['V - - W - T O - - - - Z', 'a challenge after a hint', { lab: challenge, isHinted: true }],
  ['V R H W D T O - B - P Z', 'a solved challenge', { lab: challenge, ...solved }],
  ['- - - W - - O - - - - Z', 'an incident', { lab: incident }],
  ['V - - W - T O - - - - Z', 'an incident after a hint', { lab: incident, isHinted: true }],
  ['V R H W D T O - B - P Z', 'a solved incident', { lab: incident, ...solved }],
  ['- - - - - - - - - - - -', 'an exam', { lab: exam }],
  ['- - - - - - - - - - - -', 'the end of an exam', { lab: exam, ...solved }],
  ['V - - - - - - - - - - -', 'an exam without a fault', { lab: { ...lesson, isExam: true } }],
  ['V R H W D T O G B I P Z', "the teacher's view of an exam", { lab: exam, isTeacher: true }],
];

test.each(TABLE)('%s has timers exactly if it has views, in %s', (_, __, standing) => {
  expect(allows('timers', standing)).toBe(allows('views', standing));
});

test('timers are hidden until the step’s prediction is confirmed', () => {
  const lab = labOf(
    '',
    SETUP,
    '~~~predict\nWhen?\n- [x] Soon\n- [ ] Never\n~~~\n~~~node1\nls\n~~~',
  );
  const part = lab.steps[0]!.parts.findIndex(({ kind }) => kind === 'prediction');
  const progress = { step: 0, results: [], finished: false };
  expect(allows('timers', { lab, progress })).toBe(false);
  expect(allows('timers', { lab, progress: { ...progress, answered: [part] } })).toBe(true);
  expect(allows('timers', { lab, progress, isSetAside: true })).toBe(true);
});

test.each(TABLE)('%s is the help in %s', (row, _, standing) => {
  const cells = row.split(' ');
  expect(HELP.filter((help) => allows(help, standing))).toEqual(
    HELP.filter((_, i) => cells[i] !== '-'),
  );
});

test('only an exam has no Undo', () => {
  const without = TABLE.filter(([, , standing]) => !allows('undo', standing));
  expect(without.map(([, name]) => name)).toEqual([
    'an exam',
    'the end of an exam',
    'an exam without a fault',
  ]);
});

test.each([
  ['a setting', true, 'view: Layers', SETUP, ''],
  ['a step', true, '', SETUP, '~~~show\nview: Raft\n~~~'],
  ['its text', true, '', SETUP, 'Open **Raft**.'],
  ['spite of a crash', true, 'view: Raft', '~~~setup node1\nchaos crash node2\n~~~\n', ''],
  ['spite of a cut', false, 'view: Raft', '~~~setup node1\nchaos cut node1 node2\n~~~\n', ''],
  ['spite of a later fault', false, 'view: Raft', '', '~~~chaos\nfreeze node2\n~~~'],
])('a challenge that names a view in %s has views: %s', (_, hasViews, view, setup, step) => {
  const lab = labOf(`path: challenges\n${view}`, setup, `${step}\n\n${TASK}`);
  expect(allows('views', { lab })).toBe(hasViews);
});

test.each([
  '12-restarts-for-ever',
  '16-one-letter',
  '21-sick-service',
  '22-half-an-update',
  '23-cut-off',
])('the views would show the cause in %s, so they are hidden', (id) =>
  expect(allows('views', { lab: ownLab(id) })).toBe(false),
);

test('only what the lab itself asks for is planted', () => {
  const task = ownVariation('roll-back-a-service', 3);
  expect(isPlanted('nginx:1.279', task, true)).toBe(true);
  expect(isPlanted('nginx:1.2', task, true)).toBe(false);
  const stack = labOf('', '~~~setup node1 stack.yml\nimage: "acme/shop"\n~~~\n');
  expect(isPlanted('acme/shop:latest', stack, false)).toBe(true);
  // An imported lab may need an image that Drydock lacks.
  const typed = labOf('', '', '~~~run node1\ndocker run acme/shop\n~~~');
  expect([true, false].map((isBuiltIn) => isPlanted('acme/shop', typed, isBuiltIn))).toEqual([
    true,
    false,
  ]);
});

test('settings are drawn only where they give no answer away', () => {
  const predicts = labOf(
    '',
    '',
    '~~~predict\nWhich?\n- [x] A\n- [ ] B\n~~~\n~~~run node1\nls\n~~~',
  );
  const asks = labOf('', '', '~~~question\nWhich value?\n= blue\n~~~');
  const at = (lab: Standing['lab'], more: Partial<Standing['progress']> = {}) =>
    allows('settings', { lab, progress: { step: 0, results: [], finished: false, ...more } });
  const known = { outcomes: { 0: 'known' } } as const;
  expect(
    [lesson, practice, challenge, incident, exam, predicts, asks].filter((lab) => at(lab)),
  ).toEqual([lesson]);
  expect([at(predicts, { answered: [0] }), at(predicts, known)]).toEqual([false, false]);
  expect([at(predicts, { answered: [0], ...known }), at(asks, { answered: [0] })]).toEqual([
    true,
    true,
  ]);
  expect([challenge, exam].map((lab) => allows('settings', { lab, ...solved }))).toEqual([
    true,
    false,
  ]);
});
