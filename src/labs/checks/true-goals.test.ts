/** Tests that the goals of the Swarm labs accept other correct commands, and refuse similar wrong ones. */
import { describe, expect, test } from 'vitest';
import { ownLab, pathLabIds } from '../../testing/own-labs.ts';
import { sample } from '../../testing/sample.ts';
import { isExperimentOnly } from '../lab/lab.ts';
import { goalOf } from '../translation/check-words.ts';
import { learnerAt, moves } from '../testdata/learner.ts';

type Case = [step: number, lines: string[], unmet: string[]];

const MOUNT =
  'docker service update nginx1 --mount-add type=bind,src=/etc/hostname,dst=/usr/share/nginx/html/index.html';
const NGINX2 = 'docker service create -d --name nginx2 --replicas 5';
const CUT_OFF = 'node2$ chaos partition node2; docker service update -d --replicas 4 web';
const FAILED = 'Your change to web failed without a quorum';
const AGREE = 'After that, the managers agree on a leader again';

const CASES: Record<string, Case[]> = {
  '01-swarm': [
    [6, ['docker node ps node1 node2 node3'], []],
    [
      7,
      [
        String.raw`for n in node1 node2 node3; do curl -sS -o /dev/null -w "$n %{http_code}\n" $n; done`,
      ],
      [],
    ],
    [
      7,
      ['curl localhost', 'node2$ curl node1', 'node3$ wget -qO- 127.0.0.1'],
      ['You sent a request to port 80 of node2'],
    ],
    [8, [MOUNT, 'wget -qO- http://node3/'], []],
    [8, ['curl node3', MOUNT, 'hostname'], ['The updated nginx1 answered your request']],
    [10, ['docker service rm nginx1 hello'], ['hello is gone, and nginx1 still exists']],
  ],
  '01-swarm-at-work': [
    [2, ['node3$ for i in $(seq 5); do wget -qO /dev/null node2; done'], []],
    [
      2,
      [String.raw`curl localhost; printf 'node1\nnode2\nnode3\n'`],
      ['Replicas on all three nodes answered'],
    ],
    [6, ['docker service ps -f desired-state=shutdown nginx1'], []],
    [
      8,
      [`${NGINX2} -p 81:81 nginx:1.29`, 'wait 15'],
      ['Service nginx2 uses image nginx:1.28', 'Service nginx2 forwards port 81 to port 80'],
    ],
    [8, [`${NGINX2} --publish published=81,target=80 nginx:1.28`, 'wait 15'], []],
  ],
  '03-quorum': [
    [
      5,
      ['node2$ chaos crash node1 node3', 'wait 40'],
      ['The followers elected a new leader', 'The new leader has marked node1 as Unreachable'],
    ],
    [7, ['node2$ chaos start node1', 'wait 60'], ['The managers elected a leader without node1']],
    [10, [CUT_OFF, 'wait 30'], [AGREE]],
    [10, [CUT_OFF, 'node2$ chaos heal', 'wait 60'], []],
    [10, ['node2$ docker service scale -d web=4'], [FAILED, AGREE]],
  ],
};

describe.each(Object.keys(CASES).map(ownLab))('$id', (lab) => {
  test.each(sample(CASES[lab.id]!, 16))(
    'step %i, after %j, leaves %j',
    async (step, lines, unmet) => {
      const learner = await learnerAt(lab, step);
      await learner.follow(moves(lines));
      expect(learner.unmet.map(goalOf)).toEqual(unmet);
    },
  );
});

test(
  'every step of the Swarm and internals paths is graded, and none by its text',
  { tags: ['slow'] },
  () => {
    const labs = pathLabIds()
      .map(ownLab)
      .filter(({ path }) => path === 'swarm' || path === 'inside');
    // An experiment runs on a cluster of its own, and has nothing to grade.
    const steps = labs.flatMap((lab) => lab.steps.filter((step) => !isExperimentOnly(lab, step)));
    for (const { title, checks, parts } of steps) {
      // The teacher grades an open question.
      const asks = parts.some((part) => 'question' in part || part.kind === 'open');
      expect(checks.length > 0 || asks, title).toBe(true);
      for (const { sentence, script } of checks)
        if (!script) expect(sentence, title).not.toMatch(/\b(ran|tried|printed) /);
    }
  },
);

test('a goal that needs an exact count doesn’t just say "is running"', { tags: ['slow'] }, () => {
  const vague = pathLabIds()
    .flatMap((id) => ownLab(id).steps.flatMap(({ checks }) => checks))
    .filter(({ sentence }) => /(has|runs) \d+ (running|container)/.test(sentence))
    .map(goalOf)
    .filter((goal) => goal.endsWith(' is running'));
  expect(vague).toEqual([]);
});
