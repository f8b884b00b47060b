/** The picture of a host after real commands: settings, one-off containers, and where a packet stopped. */
import { expect, test } from 'vitest';
import { jsonRequest } from '../../../api/index.ts';
import { InlineCluster } from '../../../host/inline/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { commandFacts, modelOf } from '../../../model/index.ts';
import * as facts from '../../../model/host/index.ts';
import { taskSettings } from '../../../model/host/settings.ts';
import { focusOf, type Focus } from '../../../model/host/topics.ts';
import { flowsOf } from '../request/flows.ts';
import { settingsText } from '../settings/setting-lines.ts';
import { effectText } from './host-words.ts';
import { layOut } from './layout.ts';
import { withOneOffPlaced } from './one-off.ts';
import { deadEndText } from './sizes.ts';
import { wiresOf } from './wires.ts';

const NO_STEP: Focus = { topics: [], names: [] };

function start(setup = 'docker pull -q alpine') {
  const cluster = new InlineCluster({ nodes: 1 });
  expect(cluster.exec('node1', setup).exitCode).toBe(0);
  const terminal = cluster.openTerminal('node1');
  cluster.runFor(1e6);
  const look = async (path: string) => {
    const { status, body } = cluster.machine('node1').look!(jsonRequest('GET', path), cluster.now);
    return status === 200 ? decodeUtf8(body) : undefined;
  };
  const reader = {
    json: async (path: string) => JSON.parse((await look(path)) ?? 'null') ?? undefined,
    events: (since: number) => look(`/xray/events?since=${since}`),
  };
  return async (line: string, { step = NO_STEP, hasReasons = true } = {}) => {
    const earlier = modelOf(cluster.report());
    const before = facts.contentsOf(earlier.nodes[0]!.engine!, facts.NO_DETAILS, earlier.records);
    cluster.takeXray();
    cluster.type(terminal, `${line}\r`);
    cluster.runFor(30e6);
    const whole = modelOf(cluster.report());
    const node = whole.nodes[0]!;
    const command = commandFacts(cluster.commands().at(-1)!);
    const typed = { ...command, facts: command };
    const details = await facts.readDetails(reader, node.engine!, typed, facts.NO_DETAILS);
    const now = facts.contentsOf(node.engine!, details, whole.records);
    const changed = facts.withChanges(before, now, details, false, command.writes);
    const focus = focusOf(command.docker, step);
    const ids = facts.containersInFocus(changed, focus);
    const read = await facts.readSettings(
      reader,
      focus.topics,
      ids,
      details.removed,
      whole.records,
    );
    const connections = flowsOf(cluster.takeXray().filter(({ cause }) => cause === command.id));
    const context = { command: command.id, connections, hasReasons };
    const request = facts.commandRequest(changed, node, details.evidence, context);
    const scene = withOneOffPlaced({
      model: facts.withSettings(changed, read, focus),
      requests: request ? [request] : [],
    });
    const layout = layOut({ ...scene, highlight: step.names }, { width: 945, height: 313 });
    const cards = layout.model.containers;
    return {
      ...scene.model,
      request,
      height: layout.height,
      failures: wiresOf(layout, []).flatMap(({ kind, to }) => (kind === 'failure' ? to : [])),
      settings: Object.fromEntries(cards.map((card) => [card.label, settingsText(card.settings)])),
      tasks: Object.values(taskSettings(whole, focus)).map(settingsText),
    };
  };
}

test("variables are drawn beside the image's defaults, while they are the subject", async () => {
  const run = start(
    "printf 'FROM nginx:alpine\\nENV GREETING=Hello AUDIENCE=world' | docker build -qt greeter -",
  );
  await run('docker run -d --name plain greeter; docker run -d --name other alpine sleep 1d');
  expect((await run('docker run -d --name hello -e AUDIENCE=Docker greeter')).settings).toEqual({
    plain: 'default AUDIENCE=world, default GREETING=Hello',
    hello: 'AUDIENCE=Docker, default GREETING=Hello',
    other: '',
  });
  expect((await run('docker exec -e A=1 hello true')).settings['hello']).toBe('');
  const step: Focus = { topics: ['variables'], names: ['container:other'] };
  expect((await run('true', { step })).settings['other']).toBe('no variables passed in');
  const { settings } = await run('docker run --rm -e DB_PASSWORD=x -e DB=pg://u:x@db alpine env');
  expect(settings['one-off']).toBe('DB=pg://u:…@db, DB_PASSWORD=…');
});

test('users, capabilities, limits and health are those that the engine reports', async () => {
  const run = start('docker pull -q alpine && mkdir /srv/out');
  const denied = await run(
    'docker run --rm -u 1000 --cap-drop ALL -v /srv/out:/o alpine touch /o/a',
  );
  expect(denied.settings).toEqual({ 'one-off': 'runs as 1000, drops capabilities ALL' });
  expect(denied.mounts).toMatchObject([{ name: '/srv/out', owner: 0 }]);
  expect(effectText(denied.containers[0]!.effect)).toBe('exited (1), removed');
  await run('docker run -d --name app --health-cmd false --health-interval 2s alpine sleep 1d');
  expect((await run('docker exec app id')).settings).toEqual({ app: 'runs as root' });
  expect((await run('docker update -m 64m --memory-swap 64m --cpus .5 app')).settings).toEqual({
    app: 'memory limit 64 MiB, CPU limit 0.5',
  });
  expect((await run("docker inspect -f '{{.State.Health}}' app")).settings['app']).toMatch(
    /^health check every 2 s, latest checks +(failed ?){5}$/,
  );
});

test("a task has its secret's file, and never the value", async () => {
  const run = start(
    'docker swarm init --advertise-addr eth0; printf tar | docker secret create v2 -',
  );
  const { settings, tasks } = await run(
    'docker service create -d --name db --secret source=v2,target=password alpine sleep 1d',
  );
  expect([settings['db.1'], ...tasks]).toEqual(Array(2).fill('secret v2 /run/secrets/password'));
});

test('a one-off container with nothing to show gives up its room', async () => {
  const run = start('docker pull -q alpine && docker pull -q redis');
  const { containers, networks, mounts, undrawn } = await run('docker run --rm redis true');
  expect([containers, networks, mounts]).toEqual([[], [], []]);
  expect(effectText(undrawn!.effect)).toBe('ran, removed');
  const [failed] = (await run('docker run --rm alpine nonsense')).containers;
  expect([effectText(failed!.effect), failed!.tone]).toEqual(["didn't start, removed", 'broken']);
  expect(failed!.reason).toContain('not found');
});

test('a ping stops at the edge of a network, and a lookup at the DNS server', async () => {
  const run = start(
    'docker pull -q alpine; docker network create street; docker network create --subnet 10.9.0.0/24 shop; ' +
      'docker run -d --name store --network shop redis',
  );
  const ping = 'docker run --rm --network street alpine ping -c 1 -W 2';
  expect(await run(`${ping} 10.9.0.2`)).toMatchObject({
    request: { program: 'ping', outcome: 'dropped' },
    failures: ['region:network:shop'],
    height: 313,
  });
  const hidden = (await run(`${ping} 10.9.0.2`, { hasReasons: false })).request!;
  expect([hidden.outcome, hidden.barrier]).toEqual(['timeout', undefined]);
  const lookup = await run(`${ping} store`);
  expect([deadEndText(lookup.request!), ...lookup.failures]).toEqual(['DNS: store?', 'failure']);
  const client = 'redis timeout 2 redis-cli -h 10.9.0.2 ping';
  expect((await run(`docker run --rm --network street ${client}`)).failures).toEqual([
    'region:network:shop',
  ]);
  expect((await run(`docker run --rm --network shop ${client}`)).request).toMatchObject({
    outcome: 'connected',
    target: 'store:6379',
  });
  expect((await run('docker run --rm --network shop alpine ping -c 1 store')).failures).toEqual([]);
});
