/** Tests of what a step needs from earlier ones, and of the choice of repairs. */
import { expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs.ts';
import { sample } from '../../testing/sample.ts';
import { parseLab, readLab } from '../format/read-lab.ts';
import { textOf } from '../lab/lab.ts';
import { inNextStep, learnerAt, moves, rehearsalOf, told, verdicts } from '../testdata/learner.ts';
import { expectedOf } from './expected.ts';
import { NEW_GUIDE } from './guide.ts';
import { repairsFor } from './repair.ts';

const block = (kind: string, text: string) => `~~~${kind}\n${text}\n~~~\n`;
const RUN = 'docker run -d --name web nginx';
const START = `---\nformat: 2\nnodes: 1\n---\n## Start
${block('run', RUN)}${block('check', 'container web is running on node1')}`;
const WEB = 'container|node1|web';

const labOf = (...steps: string[]) =>
  parseLab('a', START + steps.map((text, i) => `## Step ${i}\n${text}`).join(''));

/** The state that the last step needs `web` to start in. */
async function needed(...steps: string[]) {
  const lab = labOf(...steps);
  const [first] = expectedOf(lab, await rehearsalOf(lab), steps.length).objects.get(WEB) ?? [];
  return first?.facts && first.facts['state'];
}

test.each([
  [['docker logs web'], 'running'],
  [['docker images'], undefined],
  [['systemctl restart docker', 'docker logs web'], '?'],
  [['docker stop web'], 'running'],
  [['docker container rm --force web', 'docker logs web'], null],
  [['docker rm -f $(docker ps -q)', 'docker logs web'], null],
  [['docker ps -q | xargs docker stop', 'docker logs web'], 'exited'],
  [['echo docker rm -f web > a; sh a', 'docker logs web'], null],
  [['cat > a <<EOF\ndocker stop web\nEOF', 'docker logs web'], 'running'],
])('the last of %j needs web to be %j', { tags: ['slow'] }, async (commands, state) => {
  expect(await needed(...commands.map((text) => block('run', text)))).toBe(state);
});

test('a step needs a container that only its prose names', { tags: ['slow'] }, async () => {
  expect(await needed('Port 80 in `web` is its own.')).toBe('running');
  expect(await needed('A web server has a port.')).toBeUndefined();
});

test('any Compose command needs the project’s file', { tags: ['slow'] }, async () => {
  const file = block('file compose.yaml', 'services:\n  db:\n    image: redis');
  const steps = [file + block('run', 'docker compose up -d'), block('run', 'docker compose logs')];
  const lab = labOf(...steps);
  const { objects } = expectedOf(lab, await rehearsalOf(lab), 2);
  expect([...objects.keys()]).toContain('file|node1|/root/compose.yaml');
});

test('`nothing else` turns that off', async () => {
  expect(await needed(`${block('assume', 'nothing else')}Look at \`web\`.`)).toBeUndefined();
});

async function troubleAfter(text: string, ...lines: string[]) {
  const learner = await learnerAt(labOf(text), 2);
  await learner.follow(moves([...lines, 'wait 3']));
  return learner.trouble;
}

test('an exercise whose solution is withheld may change anything', { tags: ['slow'] }, async () => {
  const exercise = block('task', 'Get rid of `web`.') + block('check', 'containers 5');
  expect(await troubleAfter(exercise, 'docker rm -f web')).toBeUndefined();
});

test('a step can’t assume output', () => {
  const { problems } = readLab('a', START + block('assume', 'node1 printed "x"'));
  expect(problems).toMatchObject([{ line: 13, isError: true }]);
});

test(
  'a container that was changed is made again by commands only if there is no other way',
  { tags: ['slow'] },
  async () => {
    const touch = 'docker exec web touch a';
    const lab = labOf(block('run', touch), block('run', 'docker diff web'));
    const [version] = expectedOf(lab, await rehearsalOf(lab), 2).objects.get(WEB)!;
    const differences = [
      { id: WEB, aspect: 'exists', own: '', lab: 'yes', version: version! },
    ] as const;
    const state = { ...NEW_GUIDE, differences, inherited: [`${WEB} exists `] };
    const repairs = (canReplay: boolean) =>
      repairsFor(state, { screens: {}, printed: {} }, canReplay).map((repair) =>
        repair.kind === 'commands' ? repair.lines.map(textOf) : repair.kind,
      );
    expect(repairs(true)).toEqual(['replay']);
    expect(repairs(false)).toEqual([[RUN, touch]]);
  },
);

test('a service isn’t simply created again once a drain has moved its tasks', async () => {
  const lab = ownLab('03-placement');
  const [version] = expectedOf(lab, await rehearsalOf(lab), 7).objects.get('service||web')!;
  expect(version).toMatchObject({ isPristine: false });
});

test(
  'a later command’s goal doesn’t settle a prediction whose own command was skipped',
  { tags: ['slow'] },
  async () => {
    const learner = await learnerAt(ownLab('06-disk-space'), 2);
    await learner.follow(moves(['docker image prune -a -f', 'wait 3']));
    expect(learner.unmet).toEqual([]);
    expect(learner.verdicts.size).toBe(0);
  },
);

test(
  'an open question, or a prediction that hasn’t been tested, keeps its premise watched',
  { tags: ['slow'] },
  async () => {
    const stop =
      block('predict', 'Well?\n= yes') +
      block('run', 'docker top web') +
      `So.\n${block('run', 'docker stop web')}`;
    expect(await troubleAfter(stop, 'docker stop web')).toMatchObject({ id: WEB, own: 'exited' });
    expect(await troubleAfter(stop, 'docker top web', 'docker stop web')).toBeUndefined();
    const asking = block('question', 'Is `web` up?\n= yes') + block('run', 'docker ps') + 'So.';
    expect(await troubleAfter(asking, 'docker stop web')).toMatchObject({ id: WEB });
  },
);

test(
  'after a repair, a prediction must be tested again, by any command',
  { tags: ['slow'] },
  async () => {
    const learner = await learnerAt(
      labOf(block('predict', 'Does `web` answer?\n= no') + block('run', 'curl localhost')),
      2,
    );
    await learner.follow(moves(['docker stop web', 'wget localhost', 'docker start web']));
    expect(learner.prediction(0)).toBe('run');
    await learner.follow(moves(['wget localhost']));
    expect(learner.prediction(0)).toBe('wrong');
  },
);

test(
  'an earlier container that holds a needed port is in the way',
  { tags: ['slow'] },
  async () => {
    const learner = await learnerAt(
      labOf(block('run', 'docker run -dp 81:80 --name site nginx')),
      1,
    );
    await learner.follow(moves([RUN, 'docker run -dp 81:80 --name mine nginx']));
    expect(learner.differences).toEqual([]);
    learner.next();
    await learner.open();
    expect(learner.trouble).toMatchObject({ holder: 'container|node1|mine' });
    expect([await learner.repair(), learner.trouble]).toEqual([false, undefined]);
  },
);

test('the .dockerignore lab watches the files that its goals need', async () => {
  const lab = ownLab('03-dockerignore');
  for (const step of lab.steps.keys()) {
    const { objects } = expectedOf(lab, await rehearsalOf(lab), step);
    for (const file of ['main.sh', 'lib/greet.sh', '.env', 'lib/trace.log'])
      expect([...objects.keys()]).toContain(`file|node1|/root/app/${file}`);
  }
});

async function slipIn(id: string, step: number, ...lines: string[]) {
  const learner = await learnerAt(ownLab(id), step);
  await learner.follow(moves([...lines, 'wait 3']));
  return learner;
}

test.each(
  sample(
    [
      [
        '01-first-container',
        8,
        'docker rm -f web',
        'forced Docker to remove the running container `web`',
      ],
      ['01-first-container', 8, 'docker stop $(docker ps -q)', 'stopped `web`, but'],
      ['01-swarm', 2, 'node3$ docker swarm init', 'created a second swarm on `node3`'],
      ['01-swarm', 3, 'node2$ docker swarm leave', 'took `node2` out of the swarm'],
    ],
    4,
  ),
)('%s, step %i: %s is told, and is the command to undo', async (id, step, slip, text) => {
  const learner = await slipIn(id, step, 'docker ps', slip, 'docker volume create later');
  expect(learner.troubleText).toContain(`\`${slip.replace(/^node\d\$ /, '')}\` ${text}`);
  expect(learner.movesBeforeBlame.map((move) => 'command' in move && move.command.text)).toEqual([
    'docker ps',
  ]);
  expect(learner.hasLostText).toBe(false);
});

test(
  'the step’s own command is the one to undo if it came too early',
  { tags: ['slow'] },
  async () => {
    const learner = await slipIn('04-debugging', 3, 'docker start web');
    expect(learner.blame).toMatchObject({ text: 'docker start web' });
  },
);

test('no command is blamed if the step was impossible on arrival', { tags: ['slow'] }, async () => {
  const learner = await learnerAt(labOf(block('run', 'docker logs web')), 1);
  await learner.follow(moves([RUN, 'docker rm -f web']));
  await inNextStep(learner, 'docker volume create data');
  expect([learner.trouble, learner.blame]).toMatchObject([{ id: WEB }, undefined]);
});

test('a prediction follows another worker, for that step only', async () => {
  const learner = await slipIn('01-swarm', 4, 'node3$ docker node ls');
  expect([verdicts(learner), learner.hold]).toEqual([['wrong'], undefined]);
  expect(JSON.stringify(learner.step.parts)).toContain('on the worker `node3`');
  for (let step = 4; step < 9; step++) learner.next();
  expect(JSON.stringify(learner.step.parts)).toContain('`curl` on `node2`');
});

test(
  'the later steps follow the node that the learner has crashed',
  { tags: ['slow'] },
  async () => {
    const learner = await slipIn('capacity', 4, 'chaos crash node2');
    expect([await learner.finish(), learner.trouble]).toEqual([true, undefined]);
    expect(verdicts(learner)).toEqual(['wrong']);
    await inNextStep(learner);
    expect(JSON.stringify(learner.step.parts)).toContain('Power node2 on again');
    await learner.follow(learner.step.solution);
    expect([await learner.finish(), learner.alarm]).toEqual([true, undefined]);
  },
);

test(
  'the step follows the worker that leaves, and the next step doesn’t miss it',
  { tags: ['slow'] },
  async () => {
    const learner = await slipIn('01-swarm-at-work', 9, 'node2$ docker swarm leave', 'wait 20');
    expect(JSON.stringify(learner.step.parts)).toContain('take `node2` out of the swarm');
    expect([await learner.finish(), learner.alarm]).toEqual([true, undefined]);
    await inNextStep(learner);
    expect(JSON.stringify(learner.step.parts)).toContain('`node2` has left the swarm');
    expect(learner.differences).toEqual([]);
  },
);

test('a worker that leaves differs only in its membership', { tags: ['slow'] }, async () => {
  const learner = await slipIn('01-swarm', 3, 'node2$ docker swarm leave');
  expect(told(learner)).toEqual(['member: no / yes']);
});

test('a choice counts although another command follows at once', { tags: ['slow'] }, async () => {
  const learner = await learnerAt(ownLab('capacity'), 4);
  // Unlike `follow`, `move` doesn't let the guide look.
  for (const move of moves(['chaos crash node2', 'hostname'])) await learner.move(move);
  await learner.follow(moves(['wait 1']));
  expect([learner.progress.choice?.chosen, learner.trouble]).toEqual(['node2', undefined]);
});

test('the leader has another role than a worker', { tags: ['slow'] }, async () => {
  const learner = await slipIn('capacity', 4, 'click crash node1');
  expect(learner.troubleText).toMatch(/^`chaos crash node1` powered off `node1`/);
});

test.each(
  sample(
    [
      ['click crash node1', 'click mend'],
      ['click crash node1', 'click registry limit', 'click mend'],
      ['click stop node1', 'click start node1'],
      ['click crash node1', 'click undo'],
    ],
    4,
  ),
)('a container that an outage stopped is blamed on %s, not on %s', async (outage, ...rest) => {
  const lines = [outage, ...rest].flatMap((line) => [line, 'wait 15']);
  const learner = await slipIn('01-first-container', 8, ...lines);
  expect(learner.trouble).toMatchObject({ aspect: 'state', own: 'exited' });
  expect(learner.blame).toMatchObject({ text: outage.replace('click', 'chaos') });
});

test('a task on another node has the same role', { tags: ['slow'] }, async () => {
  const lab = parseLab(
    'a',
    `---\nformat: 2\nnodes: 2\nmanagers: 1\n---
${block('setup node1', 'docker service create -q --name web --mode global nginx:alpine')}## A
${block('predict', 'Well?\n= yes')}${block('run node1', 'docker kill $(docker ps -q)')}So.`,
  );
  const learner = await learnerAt(lab, 1);
  await learner.follow(moves(['node2$ docker kill $(docker ps -q)', 'wait 3']));
  expect([verdicts(learner), learner.hold]).toEqual([['wrong'], undefined]);
});
