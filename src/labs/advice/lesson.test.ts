/** Tests of the advice in a lab, whose action must get the step further. */
import { expect, test } from 'vitest';
import { ownLab } from '../../testing/own-labs.ts';
import { sample } from '../../testing/sample.ts';
import { parseLab } from '../format/read-lab.ts';
import { settingText } from '../guide/words.ts';
import type { Lab } from '../lab/lab.ts';
import { inNextStep, labOf, learnerAt, moves } from '../testdata/learner.ts';
import { causeText } from './advise.ts';
import { summaryOf } from './testdata/terminals.ts';

async function after(lab: Lab, step: number, ...lines: string[]): Promise<string> {
  const learner = await learnerAt(lab, step);
  await learner.follow(moves(lines.flatMap((line) => [line, 'wait 2'])));
  const advice = await learner.advice();
  return summaryOf(advice, advice && (await learner.fix(advice)));
}

const offer = (said: string) => said.split(' | ')[1];
const FIRST = ownLab('01-first-container');
const SERVICE_LAB = labOf('docker swarm init; docker service create -q --name web nginx', '');
const WEB = 'docker run -d --name web nginx';
const SITE = 'docker run -d --name site -p 8080:80 nginx';

test.each([
  'docker run',
  'docker run -d --name web',
  'docker run -D --name web nginx',
  'dockerrun -d --name web nginx',
  'docker run -d -- name web nginx',
  'docker run -d --nameweb nginx',
  'docker run -d --name web NGINX',
])('%s leads to the step’s command', async (slip) => {
  expect(offer(await after(FIRST, 1, slip))).toBe(WEB);
});

async function cause(lab: Lab, step: number, ...lines: string[]) {
  const learner = await learnerAt(lab, step);
  await learner.follow(moves(lines.flatMap((line) => [line, 'wait 2'])));
  const advice = await learner.advice();
  return advice && causeText(advice);
}

const PAGE = "sh -c 'echo Hi > /usr/share/nginx/html/index.html'";

test.each(
  sample(
    [
      [1, 'docker run -d nginx', 'You gave it no name, but this step needs the name `web`.'],
      [
        1,
        'docker run -d --name wbe nginx',
        'You named it `wbe`, but this step needs the name `web`.',
      ],
      [
        2,
        'docker run -d --name site -p 8080 nginx',
        /^`-p 8080` names only .* port 32768, not 8080/,
      ],
      [
        2,
        'docker run -dp 8000:80 --name site nginx:alpine',
        /^`-p 8000:80` publishes port 8000, but/,
      ],
      [
        2,
        'docker run -d --name site --publish=81:80 nginx',
        /^`--publish 81:80` publishes port 81/,
      ],
      [3, `docker exec web ${PAGE}`, /^That ran in `web`, but this step is about `site`/],
      [4, 'docker stop web', 'That changed `web`, but this step is about `site`.'],
      [10, 'docker run -d --name shop -p 9091:80 nginx', /publishes port 9091, but .* port 9090/],
    ],
    2,
  ),
)('in step %i, the effect of %s is named', async (step, slip, text) => {
  expect(await cause(FIRST, step, slip)).toMatch(text);
});

test('a look at another container gets no advice', async () => {
  expect(await cause(FIRST, 3, 'docker exec web ls')).toBeUndefined();
});

test.each(
  sample(
    [
      [SITE, 'curl localhost:8080'],
      [`docker rm -f site && ${SITE}`, 'docker run -d --name site nginx'],
      [`docker rm -f Site && ${SITE}`, 'docker run -d --name Site -p 8080:80 nginx'],
      [`docker rm -f site && ${SITE}`, 'docker run -d --name site nginx -p 8080:80'],
      [
        `docker rm -f site && ${SITE}`,
        'docker run -d --name site -p 80:8080 nginx',
        'curl localhost:80',
      ],
      [`docker rm -f site && ${SITE}`, 'docker create --name site redis', SITE],
      [
        `docker rm -f mine && docker rm -f site && ${SITE}`,
        'docker run -dp 8080:6379 --name mine redis',
        SITE,
      ],
    ],
    7,
  ),
)('the fix is %s after %s', async (fix, ...lines) => {
  expect(offer(await after(FIRST, 2, ...lines))).toBe(fix);
});

test(
  'trying something else, or the same thing twice, gets no advice',
  { tags: ['slow'] },
  async () => {
    expect(await after(FIRST, 2, 'docker run -d --name mine nginx')).toBe('');
    expect(await after(FIRST, 2, SITE, SITE)).toBe('');
  },
);

test('advice doesn’t give away the solution of an exercise', async () => {
  for (const slip of ['docker run -D --name shop -p 9090:80 nginx', 'curl localhost:9091'])
    expect(offer(await after(FIRST, 10, slip)), slip).toBeUndefined();
});

test(
  'in an exercise, a taken port leads to the learner’s own command',
  { tags: ['slow'] },
  async () => {
    const own = 'docker run -dp 9090:80 --name shop nginx';
    const before = ['docker run -dp 9090:81 --name old nginx'];
    expect(offer(await after(FIRST, 10, ...before, own))).toBe(
      `docker rm -f old && docker rm -f shop && ${own}`,
    );
  },
);

test('a cause takes one sentence', async () => {
  const learner = await learnerAt(FIRST, 2);
  await learner.follow(moves(['docker run -d --name site -p 80:8080 nginx', 'wait 2']));
  expect(causeText((await learner.advice())!)).toBe(
    'The ports of `site` are swapped in `80:8080`.',
  );
});

test('a correction with a second mistake isn’t offered', async () => {
  const learner = await learnerAt(FIRST, 1);
  await learner.follow(moves(['Docker run -d --name web ngnix']));
  expect(await learner.fix((await learner.advice())!)).toMatchObject({
    commands: [{ command: WEB }],
  });
});

test(
  'a port or a mount that leads elsewhere is named, without solving the exercise',
  { tags: ['slow'] },
  async () => {
    expect(await after(FIRST, 10, 'docker run -d --name shop -p 9090:9090 nginx')).toBe(
      'other-target',
    );
    const run = 'docker run -dp 8080:80 --name preview -v site:/usr/share/nginx/html nginx:1.29';
    expect(await after(ownLab('04-volumes'), 8, run)).toBe('volume-for-bind');
  },
);

test(
  'a wrong container port is named, even if the image exposes none',
  { tags: ['slow'] },
  async () => {
    const run = 'docker run -d -p 5001:80 python-hello-world';
    expect(await after(ownLab('02-images'), 4, run)).toBe('other-target');
  },
);

test(
  'a flag after the image is named, even if the server rejects it first',
  { tags: ['slow'] },
  async () => {
    const run = 'docker run --rm redis --net shop redis-cli -h store ping';
    expect(await after(FIRST, 1, run)).toContain('flag-after-image');
  },
);

test('a missing RUN is named before harmless changes, and so is the crash that follows', async () => {
  const learner = await learnerAt(ownLab('02-images'), 2);
  const lines = 'FROM python:3.12-slim\\nWORKDIR /app\\nCOPY . .\\nCMD ["python", "app.py"]\\n';
  await learner.follow(moves([`printf '${lines}' > Dockerfile`, 'wait 3']));
  await learner.inspect();
  expect(learner.unmet).toHaveLength(1);
  await inNextStep(learner, 'docker build -t python-hello-world .');
  const told = new Set(learner.differences.map((each) => settingText(each, 'own')));
  expect([...told][0]).toBe('Dockerfile without RUN pip install flask');
  expect([...told].join()).not.toContain('--env');
  await inNextStep(learner, 'docker run -d -p 5001:5000 python-hello-world');
  expect(causeText((await learner.advice())!)).toMatch(/flask/);
});

test('the wrong terminal and the wrong kind of object are named', async () => {
  const lab = ownLab('01-swarm');
  const join = 'docker swarm join --token {worker-token} 192.168.0.11:2377';
  expect(await cause(lab, 2, join)).toMatch(/^You ran that on `node1`, the manager that printed/);
  expect(await cause(lab, 5, 'docker run -d --name nginx1 -p 80:80 nginx:1.28')).toMatch(
    /single container.* needs a service/,
  );
  expect(await cause(lab, 5, 'docker service create --name nginx1 -p 80 nginx:1.28')).toMatch(
    /^`-p 80` names only .* port 30000, not 80/,
  );
});

test('a volume in place of a network is named', { tags: ['slow'] }, async () => {
  expect(await cause(ownLab('04-networks'), 3, 'docker volume create shop')).toBe(
    'That created a volume, but this step needs a network.',
  );
});

test('a flag that was left out is spelled as the step prints it', { tags: ['slow'] }, async () => {
  const learner = await learnerAt(FIRST, 2);
  await learner.follow(moves(['docker run -d --name site nginx', 'wait 3']));
  expect(learner.differences.map((each) => settingText(each, 'own'))).toEqual([
    'without -p 8080:80',
  ]);
});

test(
  'a node that came back too late for the new replicas is named',
  { tags: ['slow'] },
  async () => {
    const lines = ['docker service scale shop=5', 'click start node3', 'wait 15'];
    expect(await cause(ownLab('capacity'), 5, ...lines)).toMatch(/^node3 has no replica of `shop`/);
  },
);

test(
  'a service that is still starting gets no advice about its settings',
  { tags: ['slow'] },
  async () => {
    const learner = await learnerAt(ownLab('01-swarm'), 5);
    const ports = '--publish published=80,target=80';
    await learner.follow(moves([`docker service create -d --name nginx1 ${ports} nginx:alpine`]));
    expect(await learner.advice()).toBeUndefined();
  },
);

test.each(['web 2', 'web = 2'])(
  '`service scale %s` gets its equals sign',
  { tags: ['slow'] },
  async (pair) => {
    expect(await after(SERVICE_LAB, 1, `docker service scale ${pair}`)).toBe(
      'scale-pair | docker service scale web=2',
    );
  },
);

test('a redirection outside the quotes is named', { tags: ['slow'] }, async () => {
  const write = 'docker exec site echo Hi > /usr/share/nginx/html/index.html';
  expect(await after(FIRST, 3, write)).toMatch(/^host-redirect . docker exec site sh -c/);
});

test(
  'a replacement that is refused isn’t taken for a harmless repeat',
  { tags: ['slow'] },
  async () => {
    const run = 'docker run -d --name web -p 80:80 nginx:1.29';
    expect(offer(await after(ownLab('04-volumes'), 2, run))).toBe(`docker rm -f web && ${run}`);
  },
);

const SWARM = ownLab('01-swarm-at-work');

test(
  'a mistyped tag leads to the step’s image, and not to a rollback',
  { tags: ['slow'] },
  async () => {
    expect(offer(await after(SWARM, 5, 'docker service update --image nginx:1.299 nginx1'))).toBe(
      'docker service update --image nginx:1.29 nginx1',
    );
  },
);

test(
  'a command on another node or in another directory is offered where it belongs',
  { tags: ['slow'] },
  async () => {
    const labOf = (command: string) =>
      parseLab(
        'a',
        `---\nformat: 2\nnodes: 2\n---\n~~~setup node1\necho a > f\n~~~\n## A\n~~~run node1\n${command}\n~~~\nSo.`,
      );
    expect(await after(labOf('cat f'), 1, 'cd /srv', 'cat f')).toBe(
      'other-directory | cd /root && cat f',
    );
    expect(await after(labOf(WEB), 1, `node2$ ${WEB}`)).toBe(`other-node | ${WEB}`);
  },
);

const VOLUMES = ownLab('04-volumes');

test.each(sample(["'s/Monday/Sunday/'", '-e s/Mon/Sun/g'], 2))(
  'sed -i %s in another directory names the directory',
  async (script) => {
    const edit = `sed -i ${script} site/index.html`;
    expect(await after(VOLUMES, 9, 'cd site', edit)).toBe(`other-directory | cd /root && ${edit}`);
  },
);

test(
  'a slash before a volume’s name is explained, also after the next command',
  { tags: ['slow'] },
  async () => {
    const run = 'docker run -d --name web -p 80:80 -v pages:/usr/share/nginx/html nginx:1.28';
    const lines = ['docker rm -f web', run.replace('pages', '/pages')];
    const write = "docker exec web sh -c 'echo Open at nine > /usr/share/nginx/html/index.html'";
    const said = `bind-for-volume | docker rm -f web && ${run}`;
    expect(await after(VOLUMES, 3, ...lines)).toBe(said);
    expect(await after(VOLUMES, 3, ...lines, write)).toBe(said);
    expect(await after(VOLUMES, 3, ...lines, 'docker rm -f web', run)).toBe('');
  },
);

test('a restart doesn’t apply an edit of the Compose file', { tags: ['slow'] }, async () => {
  const lab = ownLab('05-compose');
  const restart = 'docker compose restart';
  expect(await after(lab, 5, 'sed -i s/8080/9090/ compose.yaml', restart)).toMatch(
    /^settings-changed . .*compose up/,
  );
  expect(await after(lab, 5, `sed -i s/8080/9090/ compose.yaml; ${restart}`)).toMatch(
    /^settings-changed/,
  );
  expect(await after(lab, 5, restart)).toBe('');
});

test('an intended failure gets no advice, even with another flag', { tags: ['slow'] }, async () => {
  const run = 'node2$ docker run -d --name page -p 80:80 -l mine page:1';
  expect(await after(ownLab('03-push-again'), 2, run)).toBe('');
});

test('a challenge gets only tips about typing, and an exam gets none', async () => {
  const lab = parseLab('a', '---\nformat: 2\nnodes: 1\npath: challenges\n---\n## A\nFix it.');
  expect(await after(lab, 1, 'curl localhost')).toBe('');
  expect(await after(lab, 1, 'Docker ps')).toBe('capital | docker ps');
  expect(await after({ ...lab, isExam: true }, 1, 'Docker ps')).toBe('');
});
