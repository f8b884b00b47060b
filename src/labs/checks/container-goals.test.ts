/**
 * Tests that the exercises on containers accept other correct commands, and say what they saw after wrong ones.
 */
import { describe, expect, test } from 'vitest';
import { ownLab, pathLabIds } from '../../testing/own-labs.ts';
import { goalOf } from '../translation/check-words.ts';
import { learnerAt, moves } from '../testdata/learner.ts';
import { observationsIn } from './observation.ts';

type Case = [step: number, lines: string[], unmet: string[]];

const GREETER = 'docker run -d --name hello -p 8080:80 -e AUDIENCE=Docker';
const MOUNTED = [
  'docker rm -f web',
  'docker run -d --name web -p 80:80 -v pages:/usr/share/nginx/html nginx:1.28',
];
const IN_STORE = 'docker exec store redis-cli ping';

const CASES: Record<string, Case[]> = {
  '01-environment': [
    [2, [`${GREETER} greeter:latest`, 'wait 1', 'wget -qO- 127.0.0.1:8080'], []],
    [
      2,
      [`${GREETER} -e GREETING=Hi greeter`, 'wait 1', 'curl localhost:8080'],
      ['hello overrides only AUDIENCE'],
    ],
  ],
  '04-volumes': [
    [3, MOUNTED, ['The volume contains your page']],
    [
      3,
      [...MOUNTED, "docker exec web sh -c 'echo Open at 9 > /usr/share/nginx/html/index.html'"],
      [],
    ],
    [9, ['sed -i s/Monday/Friday/ site/index.html', 'curl localhost:8080'], []],
    [6, ['docker run -d --name store redis:7-alpine'], ['Redis left a volume behind']],
    [6, ['docker create --name store redis:7-alpine', 'docker rm store'], []],
  ],
  '04-networks': [
    [2, [IN_STORE], ['Redis answered a second container']],
    [4, [IN_STORE], ['Redis answered a second container on shop']],
    [
      4,
      [
        'docker run -d --name client --net shop redis',
        'docker exec client redis-cli -h store ping',
      ],
      [],
    ],
  ],
  '03-non-root': [
    [
      3,
      ['chmod 777 /srv/reports', 'docker run -u 1000 -v /srv/reports:/o alpine touch /o/report'],
      ['Only user 1000 may write to /srv/reports'],
    ],
  ],
  '03-copy-on-write': [
    [
      3,
      ['docker exec two touch /note', 'docker exec one sh -c "touch /note; rm /etc/issue"'],
      ['You added /note, only in container one'],
    ],
  ],
  '03-small-images': [[3, ['docker tag boat:big boat:swept'], ['boat:swept deletes the compiler']]],
};

describe.each(Object.keys(CASES).map(ownLab))('$id', (lab) => {
  test.each(CASES[lab.id]!)(
    'step %i, after %j, leaves %j',
    { tags: ['slow'] },
    async (step, lines, unmet) => {
      const learner = await learnerAt(lab, step);
      await learner.follow(moves(lines));
      await learner.finish();
      expect(learner.unmet.map(goalOf)).toEqual(unmet);
    },
  );
});

test(
  'the port conflict’s solution works if the failed start has dropped the network, as in Docker 29',
  { tags: ['slow'] },
  async () => {
    const learner = await learnerAt(ownLab('11-port-taken'), 1);
    const lost = moves(['docker network disconnect bridge new']);
    await learner.follow([...lost, ...moves(['docker rm -f old', 'docker start new'])]);
    await learner.finish();
    expect(learner.unmet.map(goalOf)).toContain('new answers on port 8080');

    const solver = await learnerAt(ownLab('11-port-taken'), 1);
    await solver.follow([...lost, ...solver.step.solution]);
    await solver.finish();
    expect(solver.unmet).toEqual([]);
  },
);

test('every check script of the containers path can say what it saw', () => {
  const labs = pathLabIds()
    .map(ownLab)
    .filter(({ path }) => path === 'containers');
  const checks = labs.flatMap(({ steps }) => steps).flatMap((step) => step.checks);
  // A sentence that runs as a script, such as one about a volume, has a statement.
  const silent = checks.filter(
    ({ script, statement }) => script && !statement && observationsIn(script.text).length === 0,
  );
  expect(silent.map(goalOf)).toEqual([]);
});
