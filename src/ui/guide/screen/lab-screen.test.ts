import { expect, test } from 'vitest';
import { parseLab } from '../../../labs/format/read-lab.ts';
import { stepScreen, stepTopics } from './lab-screen.ts';
import { nodeToOpen, stepOffer } from './step-offer.ts';

const block = (fence: string, ...lines: string[]) =>
  ['', `~~~${fence}`, ...lines, '~~~', ''].join('\n');
const run = (command: string) => block('run node1', command);
const labOf = (settings: string, ...steps: string[]) =>
  parseLab(
    'x',
    `---\n${settings}\n---\n${steps.map((text, i) => `## Step ${i}\n${text}\n`).join('')}`,
  );
const screens = (settings: string, ...steps: string[]) => {
  const lab = labOf(settings, ...steps);
  return lab.steps.map((step) => stepScreen(lab, step));
};

test('a show block overrides every default', () => {
  const show = block(
    'show',
    'view: Services',
    'split: terminal',
    'inside: node2',
    'highlight: node:node2',
  );
  expect(
    screens('view: Gossip', `See **Raft**.${show}${run('docker run --name web nginx')}`),
  ).toEqual([{ view: 'Services', split: 'terminal', inside: 'node2', highlight: ['node:node2'] }]);
});

test('the default view is the first in bold, or the one that shows the commands, or stays', () => {
  const steps = [
    `**Bold**, **Sharing** and **Raft**.${run('docker build .')}`,
    run('docker run app') + run('docker build .'),
    run('docker top web'),
    run('docker service ls'),
    run('ls'),
    block('show', 'inside: node2') + run('docker top web'),
  ];
  const views = screens('nodes: 3', ...steps).map(({ view }) => view);
  expect(views).toEqual(['Sharing', 'Build', 'Processes', 'Overview', undefined, 'Overview']);
});

test.each([
  ['echo "docker build ." >notes # docker top web', undefined, []],
  ['docker run alpine; mytool --name other', 'Overview', []],
  ['docker \\\n  container  create --name "web" nginx', undefined, ['container:web']],
  ['cd app && docker run --name=web app', 'Overview', ['container:web']],
  ['for n in 1 2; do docker run --name web$n nginx; done', 'Overview', []],
  ["ssh node2 'docker service create --name api nginx'", 'Overview', ['service:api']],
  ['sudo docker-compose up', 'Compose', []],
])('the defaults for %j come from the commands that it runs', (line, view, highlight) => {
  expect(screens('nodes: 2', run(line))).toMatchObject([{ view, highlight }]);
});

test("a lab's view setting lasts until the text names another view", () => {
  const steps = ['Later, **Gossip**.', run('docker service ls'), 'Open **Gossip**.'];
  const views = screens('view: Raft', ...steps).map(({ view }) => view);
  expect(views).toEqual(['Raft', undefined, 'Gossip']);
});

test('the default highlights are the first three objects in the checks and commands', () => {
  const steps = [
    block('check', 'container web is running on node1', 'image app exists on node1') +
      run('docker run -d \\\n  --name web app'),
    block('check', 'volume data exists on node1', 'node2 is drained', 'node1 printed "ok"') +
      run('docker service create --name=api nginx') +
      run('docker run --name fourth nginx'),
    block('check node1 service is up', 'true') +
      block('check', 'image localhost:5000/app:1 exists on node1'),
  ];
  expect(screens('nodes: 2', ...steps).map(({ highlight }) => highlight)).toEqual([
    ['container:web', 'image:app:latest'],
    ['volume:data', 'node:node2', 'service:api'],
    ['image:localhost:5000/app:1'],
  ]);
});

test.each([
  [block('check', 'image localhost:5000/app exists on node1'), ['image:localhost:5000/app:latest']],
  [block('check', 'node2 container a healthy', 'config b exists'), ['container:a', 'config:b']],
  [block('check', 'service web survives a reboot'), ['service:web']],
  [block('check node1 volume de dados criado', 'true'), []],
])('the highlights of %j come from its parsed checks', (text, highlight) => {
  expect(screens('format: 2\nnodes: 2', text)).toMatchObject([{ highlight }]);
});

const offerOf = (settings: string, ...steps: string[]) => {
  const lab = labOf(settings, ...steps);
  return stepOffer(lab, lab.steps[0]);
};

test('a step offers the views that it shows or names, unless the lab lists them or is not guided', () => {
  const steps = [block('hint', 'Open **Processes**.') + run('ls'), run('docker history app')];
  expect(offerOf('nodes: 1', ...steps).views).toEqual(['Overview', 'Processes']);
  expect(offerOf('views: Raft', ...steps).views).toEqual(['Raft']);
  for (const settings of ['path: challenges', 'path: incidents', 'format: 2\nscreen: full'])
    expect(offerOf(settings, ...steps)).toMatchObject({
      views: ['Overview', 'Layers', 'Processes'],
      controls: ['clock', 'rewind'],
      isCalm: false,
      hasStory: true,
    });
  expect(stepOffer({ ...labOf('nodes: 3', ...steps), isExam: true }, undefined).isCalm).toBe(false);
});

test.each([
  [run('docker service create --name web nginx'), false],
  [run('docker node ls'), false],
  [run('docker service update --image nginx:1.29 web'), true],
  [run('docker rm -f web.1'), true],
  [run('ssh node2 systemctl stop docker'), true],
  [block('chaos', 'traffic 80 4'), true],
  [block('solution', 'chaos crash node2'), true],
  ['Rewind to the start.', true],
  [block('show', 'view: Raft'), true],
  [block('show', 'story: on'), true],
])('the step %j has a timeline: %s', (step, hasTime) => {
  expect(offerOf('format: 2\nnodes: 3', step, run('chaos crash node3'))).toMatchObject({
    controls: hasTime ? ['clock', 'rewind'] : [],
    hasStory: hasTime,
  });
});

test.each([
  ['nodes: 1', run('docker pause web'), []],
  ['nodes: 1', 'Set the speed to **10×**.', ['clock']],
  ['nodes: 3', run('chaos crash node2'), ['clock', 'rewind']],
  ['nodes: 3', block('solution', 'chaos cut node1 node2'), ['clock', 'rewind', 'faults']],
  ['nodes: 2', 'Click **Add node**.', ['nodes']],
  ['nodes: 1', run('docker service update --constraint-add node.role==manager web'), []],
  ['format: 2\nnodes: 1', 'Rewind, and click **Add node**.', []],
  ['format: 2\nnodes: 1', run('docker run --name rewind alpine echo chaos add'), []],
  ['format: 2\nnodes: 2', run('chaos  "cut" node1 node2'), ['clock', 'rewind', 'faults']],
  ['controls: clock', run('docker node ls'), ['clock']],
  ['controls: none', run('chaos cut node1 node2'), []],
])('a lab with "%s" and the step %j offers the controls %j', (settings, step, controls) => {
  expect(offerOf(settings, step).controls).toEqual(controls);
});

test.each([
  [run('docker run -d --name a -e A=1 -m 64m nginx'), ['variables', 'limits']],
  [run('docker run --rm alpine grep -e root -m 1 /etc/passwd'), []],
  [run("docker inspect -f '{{.Config.User}}' a"), ['user']],
  [run('docker exec -u 0 a cat /run/secrets/key'), ['secrets']],
  [block('solution', 'node1$ docker service update web --limit-cpu=1'), ['limits']],
  [block('check', 'container a is unhealthy on node1'), ['health']],
  [block('check', 'container a healthy'), ['health']],
  [block('check', 'node1 printed "a is healthy"'), []],
  [block('show', 'settings: user, Health') + run('docker run -e A=1 nginx'), ['user', 'health']],
])('the step %j is about the settings %j', (text, topics) => {
  const lab = labOf('format: 2\nnodes: 1', text);
  expect(stepTopics(lab, lab.steps[0]!)).toEqual(topics);
});

test.each([
  ['nodes: 1', run('docker ps'), 'node1'],
  ['nodes: 1', run('chaos add'), undefined],
  ['nodes: 3', run('docker ps'), undefined],
  ['nodes: 3', block('show', 'browser: 80'), 'node1'],
  ['nodes: 3', block('show', 'browser: 80', 'inside: node2'), 'node2'],
])('a lab with %s opens the node that its step %j needs', (nodes, text, expected) => {
  const lab = labOf(`format: 2\n${nodes}`, text);
  expect(lab.steps.map((step) => nodeToOpen(lab, step))).toEqual([expected]);
});
