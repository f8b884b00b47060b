/** Tests that the guide names what differs in the learner's run, and asserts nothing that the run disproves. */
import { describe, expect, test } from 'vitest';
import { commandsOf, type Command, type Group } from '../../docker/cli/index.ts';
import { RELEASES } from '../../api/versions/index.ts';
import { ownLab } from '../../testing/own-labs.ts';
import { FLAG_NAMES } from '../effects/specs.ts';
import {
  after,
  block,
  inNextStep,
  labOf,
  learnerAt,
  moves,
  told,
  verdicts,
} from '../testdata/learner.ts';

const SETUP = 'docker swarm init; docker service create -q --name api nginx:alpine';
const RUN = 'docker run -d --name web';
const CREATE = 'docker service create -d --name web';
const COMPOSE = (value: string) =>
  `printf 'services:\\n  a:\\n    image: nginx:alpine\\n    environment: [A=${value}]\\n'`;

// The lab's command, other commands with the same result, and near misses with what the guide says.
describe.each<[string, string[], Record<string, string>]>([
  [
    'docker service update -d --update-delay 30s --env-add A=1 api',
    [
      'docker service update -d --env-add A=1 api; docker service update -d --update-delay 0m30s api',
    ],
    { 'docker service update -d --env-add A=1 api': '--update-delay:  / 30s' },
  ],
  [
    `${CREATE} --replicas 2 --replicas-max-per-node 1 nginx:alpine`,
    [
      `${CREATE} nginx:alpine; docker service update -d --replicas-max-per-node 1 web; docker service scale -d web=2`,
    ],
    {
      [`${CREATE} --replicas 2 nginx:alpine`]: '--replicas-max-per-node:  / 1',
      [`${CREATE} --replicas-max-per-node 1 nginx:alpine`]: '--replicas: 1 / 2',
    },
  ],
  [
    'docker network create --internal back',
    ['docker network create -d bridge --internal=true back'],
    { 'docker network create back': '--internal:  / true' },
  ],
  [
    `${RUN} --cap-drop ALL -e A=1 -e B=2 alpine sleep 1d`,
    [
      'docker create -it --name web -e B=2 -e A=1 --cap-drop=ALL docker.io/library/alpine:latest sleep 1d; docker start web',
    ],
    {
      [`${RUN} -e A=1 -e B=2 alpine sleep 1d`]: '--cap-drop:  / ALL',
      [`${RUN} --cap-drop ALL -e A=1 -e B=3 alpine sleep 1d`]: '-e: B=3 / B=2',
      [`${RUN} --cap-drop ALL -e A=1 -e B=2 --oom-score-adj 5 alpine sleep 1d`]:
        'OomScoreAdj: 5 / ',
    },
  ],
  [
    `${RUN} -v data:/data:ro nginx:alpine`,
    [`${RUN} --mount type=volume,src=data,dst=/data,readonly nginx:alpine`],
    { [`${RUN} -v data:/data nginx:alpine`]: '-v: data:/data / data:/data:ro' },
  ],
  [
    'docker run --rm -e COLOR=blue alpine env',
    ['docker container run --env=COLOR=blue --rm alpine printenv'],
    { 'docker run --rm -e color=blue alpine env': '-e: color=blue / COLOR=blue' },
  ],
  [
    'echo A=1 > settings',
    [String.raw`printf 'A=1\r\n\r\n' > /root/settings`],
    { 'echo \'A="1"\' > settings': 'settings: A="1" / A=1' },
  ],
  [
    "printf 'FROM alpine\\nENV A=1' | docker build -q -t app -",
    ["printf 'FROM alpine\\nENV A=1' > Dockerfile; docker build -t app:latest ."],
    { "printf 'FROM alpine\\nENV A=1' | docker build -q --label b=2 -t app -": '--label: b=2 / ' },
  ],
  [
    `${COMPOSE('1')} | docker compose -p shop -f - up -d`,
    [`mkdir shop; cd shop; ${COMPOSE('1')} > compose.yaml; docker compose up -d`],
    { [`${COMPOSE('2')} | docker compose -p shop -f - up -d`]: 'env: A=2 / A=1' },
  ],
])('%s', (command, same, different) => {
  const lab = labOf(SETUP, block('run', command));

  test.each(same)('is the same as %s', { tags: ['slow'] }, async (line) => {
    const learner = await after(lab, 1, line);
    expect([learner.hold, told(learner)]).toEqual([undefined, []]);
  });

  test.each(Object.entries(different))('differs from %s', async (line, difference) => {
    const learner = await after(lab, 1, line);
    expect([learner.hold, told(learner)[0]]).toEqual([undefined, difference]);
  });
});

test('every flag that a difference can name is one of the client’s', () => {
  const flagsOf = (item: Command | Group): string[] =>
    item.kind === 'group'
      ? item.commands.flatMap(flagsOf)
      : item.flags.map(({ name }) => `--${name}`);
  const known = flagsOf(commandsOf(RELEASES.at(-1)!));
  expect(FLAG_NAMES.filter((name) => name.startsWith('--') && !known.includes(name))).toEqual([]);
});

test.each([
  ['docker run -d --name other -p 81:80 nginx:alpine', []],
  ['docker run -d --name other -p 81:80 nginx:alpine; curl localhost', ['-e:  / A=1']],
])('a difference on port 80 lasts into `%s`: %j', { tags: ['slow'] }, async (command, lasting) => {
  const start = block('run', `${RUN} -p 80:80 -e A=1 nginx:alpine`);
  const lab = labOf('true', start, block('run', command));
  const learner = await after(lab, 1, `${RUN} -p 80:80 nginx:alpine`);
  learner.next();
  await learner.open();
  await learner.follow(moves([command, 'wait 3']));
  expect(told(learner)).toEqual(lasting);
});

test('the tag latest changes nothing, but a name does', { tags: ['slow'] }, async () => {
  const run = 'docker run -d -p 5001:80';
  const lab = labOf(
    'docker pull -q nginx',
    block('run', `${run} nginx`) + block('check', 'node1 runs 1 running container of nginx'),
  );
  const tagged = await after(lab, 1, `${run} nginx:latest`);
  expect([told(tagged), tagged.unmet]).toEqual([[], []]);
  expect(told(await after(lab, 1, `${run} --name app nginx`))).toEqual(['--name: app / ']);
});

test('a fault that the lab didn’t inject is a difference', { tags: ['slow'] }, async () => {
  const learner = await after(ownLab('01-swarm-at-work'), 5, 'chaos cut node1 node3');
  expect(told(learner)).toContain('chaos cut: node3 / ');
});

test(
  'an exercise that changes a service offers a repair once the service is gone',
  { tags: ['slow'] },
  async () => {
    const blocks = { task: 'Scale api.', check: 'service api is scaled to 2' };
    const exercise = Object.entries(blocks).map(([kind, text]) => block(kind, text));
    const solution = block('solution', 'node1$ docker service scale -d api=2');
    const lab = labOf(SETUP, exercise.join('') + solution);
    expect((await after(lab, 1, 'docker service scale -d api=3')).trouble).toBeUndefined();
    const { trouble } = await after(lab, 1, 'docker service rm api');
    expect(trouble).toMatchObject({ id: 'service||api', aspect: 'exists', own: '' });
  },
);

test(
  'an exercise that changes a service leaves its other settings compared',
  { tags: ['slow'] },
  async () => {
    const blocks = { task: 'Scale web.', check: 'service web is scaled to 2' };
    const exercise = Object.entries(blocks).map(([kind, text]) => block(kind, text));
    const lab = labOf(
      SETUP,
      block('run', `${CREATE} -e A=1 nginx:alpine`),
      exercise.join('') + block('solution', 'node1$ docker service scale -d web=2'),
      block('run', 'docker service ps web'),
    );
    const learner = await after(lab, 1, `${CREATE} nginx:alpine`);
    for (const lines of [['docker service update -d --replicas 2 --label-add own=1 web'], []]) {
      learner.next();
      await learner.open();
      await learner.follow(moves([...lines, 'wait 3']));
    }
    expect(told(learner)).toEqual(['-e:  / A=1']);
  },
);

test('a swarm of its own keeps a node from joining, until a repair', async () => {
  const lines = ['node2$ docker swarm init', 'docker swarm init', 'wait 3'];
  const learner = await after(ownLab('01-swarm'), 1, ...lines);
  learner.next();
  await learner.open();
  expect(learner.trouble).toMatchObject({ id: 'node||node2', own: 'elsewhere' });
  expect([await learner.repair(), learner.trouble]).toEqual([false, undefined]);
});

test(
  'after a repair, a prediction waits for its request to be made again',
  { tags: ['slow'] },
  async () => {
    const blocks = {
      run: `${RUN} -p 80:80 -e A=1 nginx:alpine`,
      predict: 'Who answers?\n- [x] nginx\n- [ ] Nobody\nexpect: node1 printed "nginx!"',
      'run node1': 'curl localhost',
      check: 'container web is running on node1\nnode1 got an answer from port 80',
    };
    const step = Object.entries(blocks).map(([kind, text]) => block(kind, text));
    const lines = [`${RUN} -p 80:80 nginx:alpine`, 'wait 1', 'curl -sI localhost'];
    const learner = await after(labOf('true', step.join('')), 1, ...lines);
    await learner.repair();
    expect([told(learner), verdicts(learner)]).toEqual([[], ['run']]);
    await learner.follow(moves(['curl localhost']));
    expect(verdicts(learner)).toEqual(['wrong']);
  },
);

test(
  'goals that were met one after the other, but never together, don’t finish a step',
  { tags: ['slow'] },
  async () => {
    const goals = block('check', 'service api is scaled to 2\nservice api publishes port 81');
    const update = 'docker service update -d --publish-add 81:80 api --replicas';
    const lab = labOf(SETUP, goals + block('solution', `node1$ ${update} 2`));
    const learner = await after(lab, 1, 'docker service scale -d api=2', 'wait 3', `${update} 1`);
    expect(learner.unmet.map(({ sentence }) => sentence)).toEqual(['service api is scaled to 2']);
  },
);

test('of two one-off containers, the later one is compared', { tags: ['slow'] }, async () => {
  const run = (flags: string) => `docker run --rm ${flags} alpine env`;
  const learner = await after(
    labOf('true', block('run', run('-e A=1'))),
    1,
    run('-u 1'),
    run('-e A=2'),
  );
  expect(told(learner)).toEqual(['-e: A=2 / A=1']);
});

describe('in the built-in labs', () => {
  test(
    'an update that doesn’t roll back lacks a flag, and has the right image',
    { tags: ['slow'] },
    async () => {
      const update = 'docker service update harbour_web --image nginx:1.99';
      const learner = await after(ownLab('04-stack-rolled-back'), 2, update);
      expect(told(learner)).toEqual(['--update-failure-action: pause / rollback']);
    },
  );

  test(
    'a renamed container’s request to itself doesn’t come from a second one',
    { tags: ['slow'] },
    async () => {
      const start = ['docker run -d --name stor redis', 'docker rename stor store'];
      const learner = await after(ownLab('04-networks'), 1, ...start);
      learner.next();
      await learner.open();
      await learner.follow(moves(['docker exec store redis-cli -h 172.17.0.2 ping', 'wait 1']));
      expect(learner.unmet).toHaveLength(1);
    },
  );

  test('five tasks at once aren’t “one by one”', { tags: ['slow'] }, async () => {
    const update = 'docker service update --image nginx:1.29 --update-parallelism 5 nginx1';
    const learner = await after(ownLab('01-swarm-at-work'), 5, update);
    expect([told(learner), verdicts(learner)]).toEqual([
      ['--update-parallelism: 5 / 1'],
      ['different'],
    ]);
    expect([learner.unmet, learner.hold]).toEqual([[], undefined]);
    expect(learner.consequence?.kind).toBe('requests');
  });

  test('a port in host mode leaves a later prediction ungraded', { tags: ['slow'] }, async () => {
    const learner = await learnerAt(ownLab('01-swarm'), 5);
    const hostMode = learner.step.solution.map((line) =>
      line.kind === 'command'
        ? {
            ...line,
            command: {
              ...line.command,
              text: line.command.text.replace(
                /(-p|--publish) 80:80/,
                '--publish published=80,target=80,mode=host',
              ),
            },
          }
        : line,
    );
    for (const own of [hostMode, undefined, undefined]) {
      if (!own) learner.next();
      if (!own) await learner.open();
      await learner.follow(own ?? learner.step.solution);
    }
    expect(told(learner)).toEqual(['-p: published=80,target=80,mode=host / 80:80']);
    expect(verdicts(learner)).toEqual(['different']);
  });

  test('a container that was interrupted isn’t shown as running, and its repair stays', async () => {
    const learner = await learnerAt(ownLab('01-first-container'), 1);
    const [line] = moves(['docker run --name web nginx']);
    learner.patienceUs = 20e6;
    await learner.follow([line!, ...moves(['wait 3'])]);
    expect(learner.lapsed.map(({ sentence }) => sentence)).toEqual([
      'container web is running on node1',
    ]);
    await inNextStep(learner, 'docker run -d --name site -p 8080:80 nginx');
    await inNextStep(learner, 'docker ps');
    expect(learner.trouble).toMatchObject({ aspect: 'state', own: 'exited' });
  });

  test('quotes in an env file are named', { tags: ['slow'] }, async () => {
    const write = String.raw`printf 'GREETING="Welcome"\nAUDIENCE=customers\n' > shop.env`;
    const learner = await after(ownLab('01-environment'), 3, write);
    expect(told(learner)).toEqual(['shop.env: GREETING="Welcome" / GREETING=Welcome']);
  });

  test('a command that comes before its file waits for the file', { tags: ['slow'] }, async () => {
    const build = 'docker build -t app:2 app';
    expect((await after(ownLab('03-dockerignore'), 2, build)).hold).toMatch(/^card 1 is unwritten/);
  });

  test('swapped ports are named, and no prediction is blamed', { tags: ['slow'] }, async () => {
    const lines = ['docker run -d --name site -p 80:8080 nginx', 'curl localhost:8080'];
    const learner = await after(ownLab('01-first-container'), 2, ...lines);
    expect([learner.trouble, told(learner)]).toEqual([undefined, ['-p: 80:8080 / 8080:80']]);
  });

  test(
    'a forced removal doesn’t test a prediction about a refused one',
    { tags: ['slow'] },
    async () => {
      const learner = await after(ownLab('01-first-container'), 8, 'docker rm -f web', 'docker ps');
      await learner.repair();
      expect([verdicts(learner), learner.hold]).toEqual([
        ['run'],
        expect.stringMatching(/^card 1/),
      ]);
    },
  );

  test(
    'a setting counts even if an exercise left the others open',
    { tags: ['slow'] },
    async () => {
      const lines = ['docker node update --availability pause node2'];
      const learner = await after(ownLab('03-placement'), 7, ...lines);
      expect(told(learner)).toEqual(['--availability: pause / active']);
    },
  );

  test('a crash alone isn’t the write that fails after it', { tags: ['slow'] }, async () => {
    expect((await after(ownLab('03-quorum'), 10, 'node2$ chaos crash node1 node3')).hold).toMatch(
      /^card 1/,
    );
  });

  test(
    'a service that changed by itself in the lab’s run must still exist',
    { tags: ['slow'] },
    async () => {
      const learner = await after(ownLab('03-quorum'), 7, 'node2$ chaos start node3', 'wait 60');
      learner.next();
      await learner.move(moves(['node2$ docker service rm web'])[0]!);
      await learner.open();
      expect(learner.trouble).toMatchObject({ id: 'service||web', aspect: 'exists' });
    },
  );

  test.each([
    ['01-swarm', 6, 'docker node ps node1 node2 node3'],
    ['01-swarm-at-work', 3, 'docker service logs -n 1 -t nginx1'],
  ])('%s, step %i, takes %s as a look', { tags: ['slow'] }, async (id, step, line) => {
    const learner = await after(ownLab(id), step, line);
    expect(learner.hold ?? '').not.toMatch(/^card 1/);
  });
});
