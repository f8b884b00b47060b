import { expect, test } from 'vitest';
import { answerPart, goalObjects, goToStep, startLab } from '../../../labs/index.ts';
import { allLabs } from '../../../labs/built-in/every-lab.ts';
import { DRAWN_STATEMENTS } from '../../../labs/lab/goal-objects.ts';
import { parseLab } from '../../../labs/texts.ts';
import {
  contentsOf,
  goalsIn,
  NO_DETAILS,
  readDetails,
  type HostModel,
} from '../../../model/host/index.ts';
import { engine } from '../../../testing/host-fixtures.ts';
import { countsOf } from './crowd.ts';
import { withGoals } from './goals.ts';
import { layOut } from './layout.ts';

const EMPTY: HostModel = {
  containers: [],
  images: [],
  ports: [],
  networks: [],
  mounts: [],
  groups: [],
  subjects: [],
};
const labOf = (checks: string, path = 'own', more = '') =>
  parseLab('x', `---\nformat: 2\npath: ${path}\n---\n## One\n${more}\n~~~check\n${checks}\n~~~`);
const goalsOf = (checks: string, path?: string) =>
  goalObjects(labOf(checks, path), startLab(labOf(checks)));
const drawn = (checks: string, model = EMPTY) => withGoals(model, goalsOf(checks), 'node1', true);

test.each(Object.keys(DRAWN_STATEMENTS))(
  '"%s" is drawn, except in challenges and incidents',
  (sentence) => {
    expect(goalsOf(sentence)).not.toEqual([]);
    expect([...goalsOf(sentence, 'challenges'), ...goalsOf(sentence, 'incidents')]).toEqual([]);
  },
);

test.each([
  'container web is gone from node1',
  'container web is running on node2',
  'container web is not in network a on node1',
  'volume data is gone from node1',
  'node1 has no containers',
  'service web 0/0',
])('"%s" adds nothing to node1', (sentence) => expect(goalsIn(drawn(sentence))).toEqual([]));

test('goals wait for a prediction, and go once they are met', () => {
  const lab = labOf('service web exists', 'own', '~~~predict\nWhat?\n= this\n~~~');
  const predicted = answerPart(startLab(lab), 0);
  expect(goalObjects(lab, startLab(lab))).toEqual([]);
  expect(goalObjects(lab, predicted)).toEqual([{ kind: 'service', name: 'web' }]);
  expect(goalObjects(lab, { ...predicted, results: [{ done: true, begun: true }] })).toEqual([]);
});

test('only the missing parts of a goal are dashed', () => {
  const checks = 'container web publishes port 80 on node1\ncontainer web is in network a on node1';
  expect(goalsIn(drawn(checks)).map(({ name }) => name)).toEqual(['a', 'web', '80']);
  const web = { ...drawn(checks).containers[0]!, key: 'container:1', isGoal: false, networks: [] };
  expect(goalsIn(drawn(checks, { ...EMPTY, containers: [web] }))).toMatchObject([
    { name: 'a', members: [] },
    { name: '80', members: ['container:1'] },
  ]);
  expect(drawn('node1 runs 999999999999 containers').containers).toHaveLength(6);
});

test("every built-in step's goals have a place on a phone", () => {
  for (const lab of allLabs()) {
    for (const [i, { parts, title }] of lab.steps.entries()) {
      const goals = goalObjects(lab, { ...goToStep(lab, i), answered: [...parts.keys()] });
      const model = withGoals(EMPTY, goals, 'node1', lab.nodes === 1);
      if (model === EMPTY) continue;
      const { boxes, height } = layOut(
        { model, requests: [], highlight: [] },
        { width: 370, height: 240 },
      );
      expect([height, goalsIn(model).filter(({ key }) => !boxes.has(key))], title).toEqual([
        240,
        [],
      ]);
    }
  }
});

test('a prediction on a later card hides only the goals that the open card doesn’t name', () => {
  const lab = labOf(
    'container web publishes port 8080 on node1\nvolume data exists on node1',
    'own',
    '~~~run node1\ndocker run --name web -p 8080:80 nginx\n~~~\n~~~predict\nWhat?\n= this\n~~~',
  );
  expect(goalObjects(lab, startLab(lab)).map(({ name }) => name)).toEqual(['web', '8080']);
});

test('volumes that can’t be listed are unknown, not missing', async () => {
  const silent = { json: async () => undefined, events: async () => undefined };
  const host = contentsOf(engine({}), await readDetails(silent, engine({}), undefined, NO_DETAILS));
  expect(countsOf(host, host)).toEqual(['volumes unknown']);
  expect(drawn('volume data exists on node1').mounts).toHaveLength(1);
  expect(drawn('volume data exists on node1', host).mounts).toEqual([]);
});
