/** Tests that a built-in prediction is graded if its right answer happened, and only then. */
import { describe, expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs.ts';
import { sample } from '../../testing/sample.ts';
import { evaluateGoals, goToStep } from '../progress/progress.ts';
import { after, inNextStep, learnerAt, verdicts } from '../testdata/learner.ts';

type Case = [step: number, lines: string[], isGraded: boolean];

const ENV = 'export COLOR=red; docker run --rm';
const LOG = 'echo more >> app/debug.log';
const UPDATE = 'docker service update --image nginx:1.29';
const BREAK =
  'docker service update harbour_web --update-failure-action rollback --image nginx:1.99';
const KILL = 'docker kill $(docker ps -q)';
const APP = 'alice/python-hello-world';
const SWEEP = "echo 'RUN rm -rf /usr/local/go' >> boat/Dockerfile";
const BUILD_SWEPT = 'docker build -t boat:swept boat';
const REBUILD = 'linuxkit build -q --docker --name again --format tar box.yml';
const WELCOME = [
  'sed -i s/Hello/Welcome/ /root/counter/app.py',
  'docker build -t localhost:5000/counter:2 /root/counter',
  'docker push localhost:5000/counter:2',
  'docker rm -f app',
  'docker run -d --name app --network backend -p 8080:5000 --health-cmd true --health-interval 2s localhost:5000/counter:2',
  'wait 5',
  'curl localhost:8080',
];

const CASES: Record<string, Case[]> = {
  '01-environment': [
    [1, [`${ENV} -e COLOR alpine env`, 'docker run --rm -e COLOR=blue alpine env'], false],
    [1, [`${ENV} -e COLOR alpine env`, `${ENV} alpine env`], true],
    [1, [`${ENV} -e SIZE=1 alpine env`], true],
    [1, ['docker run --rm alpine env; docker run --rm -e COLOR=blue alpine env'], true],
  ],
  '04-volumes': [[9, ['sed -i s/Monday/Friday/ site/index.html', 'curl localhost:8080'], true]],
  '02-images-in-layers': [
    [3, [`docker push -q ${APP}`], true],
    [3, [`docker build -q --no-cache -t ${APP} .`, `docker push ${APP}`], false],
  ],
  '03-cache-order': [
    [4, ['sed -i s/nine/ten/ page/app.py', 'docker buildx build -t page page'], true],
  ],
  '03-dockerignore': [
    [3, [LOG, 'docker build --no-cache -t app:2 app'], false],
    [3, [LOG, 'docker build --progress plain -t app:2 app'], true],
    [3, [LOG, 'docker build -q -t app:2 app'], true],
  ],
  '06-disk-space': [
    [3, ['docker system prune -f; docker volume prune -af'], false],
    [3, ['docker system prune -af'], true],
  ],
  '03-small-images': [
    [3, [SWEEP, BUILD_SWEPT], true],
    [
      3,
      [SWEEP, "printf 'FROM scratch\\nCOPY --from=0 /boat /\\n' >> boat/Dockerfile", BUILD_SWEPT],
      false,
    ],
  ],
  '90-containers-project': [
    [4, WELCOME, true],
    [4, ['docker exec db redis-cli del visits', ...WELCOME], false],
  ],
  '05-names': [[7, ['docker exec $(docker ps -qf name=shop) nslookup shop'], false]],
  '12-rumours': [
    [5, ['sleep 9; docker node ls -f name=node7'], false],
    [5, ['click freeze node7', 'wait 5', 'docker node ls', 'wait 20'], true],
  ],
  '17-linuxkit': [
    [7, [REBUILD, 'sha256sum box.tar again.tar'], true],
    [7, ['linuxkit build -q --name again --format tar box.yml; diff -s box.tar again.tar'], false],
  ],
  '03-push-again': [[6, ['node2$ docker pull -q alice/page:2'], true]],
  '07-by-hand': [[7, ['docker run --name greedy --memory 50m alpine tail /dev/none'], false]],
  '01-swarm-at-work': [
    [5, [`${UPDATE} --update-parallelism 2 nginx1`], false],
    [5, [`${UPDATE} --update-order start-first nginx1`], false],
    [5, [`${UPDATE} --update-delay 1s nginx1`], true],
  ],
  '02-wish': [
    [3, ['docker service update --restart-condition none cared', KILL], false],
    [3, ['docker service update --restart-condition on-failure cared', KILL], true],
  ],
  '04-stack-rolled-back': [
    [2, [`${BREAK} --update-parallelism 3`], false],
    [2, [`${BREAK} --update-order start-first`], false],
    [2, [`${BREAK} --update-parallelism 3`, BREAK], true],
  ],
  '07-no-gap': [[2, [`${UPDATE} --update-order start-first web`], false]],
  '08-two-copies': [
    [2, ['chaos crash node2', 'wait 30'], false],
    [2, ['click crash node4', 'wait 30'], true],
    [5, ['chaos crash node4', 'wait 30'], false],
  ],
};

describe.each(sample(Object.entries(CASES), 4))('%s', (id, cases) => {
  const lab = ownLab(id);

  test.each(cases)(
    'step %i after %j is graded: %s',
    { tags: ['slow'] },
    async (step, lines, isGraded) => {
      const learner = await after(lab, step, ...lines);
      expect(/right|wrong/.test(verdicts(learner).join())).toBe(isGraded);
    },
  );
});

describe('a fault that looks up its node', () => {
  const lab = ownLab('08-two-copies');

  test('may hit the other replica, and the next step still works', { tags: ['slow'] }, async () => {
    const learner = await after(lab, 5, 'chaos crash node2', 'wait 30');
    expect([verdicts(learner), learner.unmet, learner.hold]).toEqual([['wrong'], [], undefined]);
    await inNextStep(learner, 'curl localhost');
    expect([learner.trouble, learner.unmet]).toEqual([undefined, []]);
  });

  test('doesn’t count on a node that lost its replica earlier', { tags: ['slow'] }, async () => {
    expect((await after(lab, 5, 'chaos crash node4', 'wait 30')).unmet).toHaveLength(1);
  });

  test('has goals that observe nothing before it', async () => {
    const view = { ...(await learnerAt(lab, 2)).view(), commands: [] };
    const { results } = evaluateGoals(lab, goToStep(lab, 1), view);
    expect(results.flatMap(({ reason }) => reason ?? [])).toEqual([]);
  });
});
