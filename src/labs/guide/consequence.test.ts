/** Tests that another setting counts only by what follows from it. */
import { describe, expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs.ts';
import { after, block, inNextStep, labOf, moves, told, verdicts } from '../testdata/learner.ts';

const RUN = 'docker run -d --name web';

describe('in the first lab', () => {
  const lab = ownLab('01-first-container');
  async function solveUntilRequest(learner: Awaited<ReturnType<typeof after>>) {
    while (learner.step.id !== 'list-your-containers') {
      await inNextStep(learner);
      await learner.follow(learner.step.solution);
    }
  }

  test.each(['curl localhost', 'wget -qO- node1'])(
    'nginx:alpine costs `%s` no verdict',
    { tags: ['slow'] },
    async (line) => {
      const learner = await after(lab, 1, `${RUN} nginx:alpine`);
      expect([told(learner), learner.consequence]).toEqual([
        ['image: nginx:alpine / nginx'],
        undefined,
      ]);
      await solveUntilRequest(learner);
      await inNextStep(learner, line);
      expect([verdicts(learner), learner.consequence]).toEqual([['wrong'], undefined]);
    },
  );

  test(
    'a published port makes the request work, so the lab’s answer isn’t asserted',
    { tags: ['slow'] },
    async () => {
      const learner = await after(lab, 1, `${RUN} -p 80:80 nginx`);
      await solveUntilRequest(learner);
      await inNextStep(learner, 'curl localhost');
      expect([verdicts(learner), learner.consequence]).toEqual([
        ['different'],
        { kind: 'succeeded' },
      ]);
    },
  );

  test(
    'a paused container can still be killed, so it needs no repair',
    { tags: ['slow'] },
    async () => {
      expect((await after(lab, 4, 'docker pause site')).trouble).toBeUndefined();
    },
  );

  test('the attempt that led to the present state is compared', async () => {
    const run = 'docker run -d --name site -p';
    const last = `${run} 8080:80 nginx:alpine`;
    const learner = await after(lab, 2, `${run} 80:8080 nginx`, last, 'docker rm -f site', last);
    expect(learner.comparedRuns(learner.differences[0]!)!.own).toEqual([
      { node: 'node1', text: last },
    ]);
  });
});

test('an image’s own page isn’t taken for the learner’s', async () => {
  const learner = await after(ownLab('04-volumes'), 1, `${RUN} -p 80:80 nginx:1.28`);
  expect(learner.hold).toMatch(/^card 2.*untried/);
});

test('traffic to another port isn’t blamed on an earlier setting', { tags: ['slow'] }, async () => {
  const create = 'docker service create --name cared --replicas 3 -p 80:80 nginx:alpine';
  const learner = await after(ownLab('02-wish'), 1, 'docker run -d --name alone nginx', create);
  await inNextStep(learner, 'chaos traffic 8080 10');
  expect([told(learner).length, learner.consequence]).toEqual([1, undefined]);
});

test('a claim that holds is graded, whichever client showed it', { tags: ['slow'] }, async () => {
  const ping = 'docker run --rm --net street busybox ping -c 2 -w 3 172.18.0.2';
  const learner = await after(ownLab('04-networks'), 7, 'docker inspect store', ping);
  expect([verdicts(learner), await learner.advice()]).toEqual([['wrong'], undefined]);
});

test('a command that follows a builtin at the same instant opens its card', async () => {
  const lab = labOf('true', [block('run', 'export A=1'), block('run', 'docker ps')].join('So.\n'));
  expect((await after(lab, 1, 'export A=1', 'docker ps')).hold).toBeUndefined();
});

test(
  'a slip in an exercise isn’t blamed on another object’s setting',
  { tags: ['slow'] },
  async () => {
    const lab = labOf(
      'true',
      block('run', `${RUN} -p 80:80 nginx`),
      block('task', 'Start `shop`, and request its page.') +
        block('check', 'node1 got an answer from port 8080') +
        block(
          'solution',
          'node1$ docker run -d --name shop -p 8080:80 nginx\nnode1$ curl localhost:8080',
        ),
    );
    const learner = await after(lab, 1, `${RUN} -p 80:80 nginx:alpine`);
    await inNextStep(learner, 'docker run -d --name shop -p 8080:81 nginx', 'curl localhost:8080');
    expect([told(learner).length, learner.consequence]).toEqual([1, undefined]);
  },
);

test(
  'a Compose file in another order and spelling is the same file',
  { tags: ['slow'] },
  async () => {
    const write = (port: number) =>
      `mkdir -p shop; echo 'services: {web: {ports: ["${port}:80"], image: nginx:latest}}' > shop/compose.yaml`;
    const learner = await after(ownLab('05-compose'), 2, write(8081));
    expect(told(learner)).toEqual([
      'shop/compose.yaml: services.web.ports: 8081:80 / services.web.ports: 8080:80',
    ]);
    await learner.follow(moves([write(8080), 'wait 3']));
    expect(told(learner)).toEqual([]);
  },
);

describe('a prediction with a claim', () => {
  const lab = labOf(
    'true',
    block('run', `${RUN} -e A=one nginx:alpine`),
    block('predict', 'Well?\n= one\nexpect: node1 printed "A=one"') +
      block('run', 'docker exec web env'),
  );

  test.each([
    ['-e A=one -e B=2', 'docker exec web env', 'wrong', undefined],
    ['-e A=two', 'docker exec web env', 'different', { kind: 'output' }],
    ['-e A=two', 'docker exec web printenv', 'different', { kind: 'output' }],
    ['-e A=two', 'true', 'run', undefined],
  ])('after %s and `%s` is %s', async (flags, line, verdict, consequence) => {
    const learner = await inNextStep(await after(lab, 1, `${RUN} ${flags} nginx:alpine`), line);
    expect([verdicts(learner), learner.consequence]).toEqual([[verdict], consequence]);
  });
});

describe('a prediction without a claim', () => {
  const start = (flags: string) => `${RUN} ${flags} nginx:alpine`;
  const lab = labOf(
    'true',
    block('run', start('-p 80:80')),
    block('predict', 'Well?\n= yes') + block('run', 'curl localhost'),
  );

  test('is graded if the outcome is the same', { tags: ['slow'] }, async () => {
    const learner = await inNextStep(
      await after(lab, 1, start('-p 80:80 -e A=1')),
      'curl localhost',
    );
    expect([verdicts(learner), learner.consequence]).toEqual([['wrong'], undefined]);
  });

  test('is graded after another outcome only once it is repaired and tested again', async () => {
    const learner = await inNextStep(await after(lab, 1, start('-p 81:80')), 'curl localhost');
    expect([verdicts(learner), learner.consequence, learner.hold]).toEqual([
      ['different'],
      { kind: 'failed' },
      undefined,
    ]);
    await learner.follow(moves([`docker rm -f web; ${start('-p 80:80')}`, 'wait 3']));
    expect([told(learner), verdicts(learner)]).toEqual([[], ['run']]);
    await learner.follow(moves(['curl localhost']));
    expect(verdicts(learner)).toEqual(['wrong']);
  });
});

test('a change that an earlier setting prevents is a consequence', { tags: ['slow'] }, async () => {
  const touch = 'docker exec web touch /note';
  const lab = labOf('true', block('run', `${RUN} alpine sleep 1d`), block('run', touch));
  const learner = await inNextStep(
    await after(lab, 1, `${RUN} --read-only alpine sleep 1d`),
    touch,
  );
  expect(learner.consequence).toEqual({ kind: 'failed' });
});

test('so is a goal that doesn’t come true in time', { tags: ['slow'] }, async () => {
  const start = (probe: string) => `${RUN} --health-interval 5s --health-cmd ${probe} nginx:alpine`;
  const lab = labOf(
    'true',
    block('run', start('true')) + block('check', 'container web is healthy on node1'),
  );
  const learner = await after(lab, 1, start('false'));
  expect(learner.consequence).toBeUndefined();
  await learner.follow(moves(['wait 60']));
  expect(learner.consequence).toEqual({ kind: 'unmet', check: learner.step.checks[0] });
});

test(
  'a claim that is false once the goals are met ends its prediction, even without a difference',
  { tags: ['slow'] },
  async () => {
    const lab = labOf(
      'true',
      block('predict', 'Well?\n= yes\nexpect: container web publishes port 80 on node1') +
        block('task', 'Start web.') +
        block('check', 'container web is running on node1') +
        block('solution', `node1$ ${RUN} -p 80:80 nginx:alpine`),
    );
    const learner = await after(lab, 1, `${RUN} nginx:alpine`);
    expect([told(learner), verdicts(learner)]).toEqual([[], ['later']]);
    await learner.follow(moves(['wait 10', 'wait 1']));
    expect(verdicts(learner)).toEqual(['different']);
  },
);

test('a test that came too early ends with the lab’s answer', { tags: ['slow'] }, async () => {
  const deploy = ['docker stack deploy -c stack.yml harbour', 'wait 20'];
  const edit = "sed -i 's/replicas: *3/replicas: ${REPLICAS:-2}/' stack.yml";
  const learner = await after(ownLab('04-stack'), 8, edit, ...deploy);
  expect(verdicts(learner)).toEqual(['early']);
  await learner.follow(moves(['echo REPLICAS=4 > .env', 'set -a; . ./.env; set +a', ...deploy]));
  await learner.finish();
  expect([learner.unmet, verdicts(learner)]).toEqual([[], ['different']]);
});
