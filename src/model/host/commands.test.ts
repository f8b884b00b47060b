/** The model of a host after real commands. */
import { expect, test } from 'vitest';
import { jsonRequest } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { commandFacts, modelOf } from '../index.ts';
import {
  NO_DETAILS,
  contentsOf,
  failedConnections,
  hasProblem,
  readDetails,
  withChanges,
} from './index.ts';

function start() {
  const cluster = new InlineCluster({ nodes: 1 });
  cluster.exec('node1', 'docker info');
  const terminal = cluster.openTerminal('node1');
  cluster.runFor(1e6);
  const engine = () => modelOf(cluster.report()).nodes[0]!.engine!;
  const look = async (path: string) =>
    decodeUtf8(cluster.machine('node1').look!(jsonRequest('GET', path), cluster.now).body);
  const reader = {
    json: async (path: string) => JSON.parse(await look(path)),
    events: (since: number) => look(`/xray/events?since=${since}`),
  };
  return async (line: string) => {
    const before = contentsOf(engine(), NO_DETAILS);
    cluster.type(terminal, `${line}\r`);
    cluster.runFor(30e6);
    const facts = commandFacts(cluster.commands().at(-1)!);
    const details = await readDetails(reader, engine(), { ...facts, facts }, NO_DETAILS);
    const model = withChanges(before, contentsOf(engine(), details), details, false, facts.writes);
    const named = (name: string) => model.containers.find((each) => each.name === name)!;
    return { ...model, named, failures: failedConnections(model, details.evidence, facts.at) };
  };
}

test(
  'failed starts, failed probes and kills on stop are problems',
  { tags: ['slow'] },
  async () => {
    const run = start();
    const { named } = await run(
      'docker run --name bad alpine /etc/passwd; docker create --name idle alpine; ' +
        'docker run -d --name sick --health-cmd curl --health-interval 2s alpine sleep 1d',
    );
    expect(named('bad')).toMatchObject({ tone: 'broken', state: { kind: 'start-failed' } });
    expect(named('bad').reason).toContain('permission denied');
    expect(named('sick').reason).toContain('curl: not found');
    expect(['bad', 'sick', 'idle'].map((name) => hasProblem(named(name)))).toEqual([
      true,
      true,
      false,
    ]);
    expect((await run('docker volume create data')).subjects).toEqual(['volume:data']);
    expect((await run('echo sick ls | xargs docker exec')).named('sick').effect?.value).toBe('ls');
    const stopped = (await run('docker stop sick')).named('sick');
    expect([stopped.effect?.kind, hasProblem(stopped)]).toEqual(['killed-on-stop', true]);
  },
);

test('a push is found among other commands, and when it is repeated', async () => {
  const run = start();
  const push = 'docker push localhost:5000/team/base:1';
  const setup =
    'docker run -d --name store -p 5000:5000 registry:2; docker pull alpine; docker tag alpine localhost:5000/team/base:1';
  for (const line of [`${setup}; ${push}`, push]) {
    const { transfer, named, subjects } = await run(line);
    expect(transfer).toMatchObject({ kind: 'push', container: named('store').key });
    expect(subjects).toContain(transfer!.image);
  }
  expect((await run(`docker rm -f store; ${push}`)).transfer).toBeUndefined();
});

test('a refused connection has the closed port and the open ones', async () => {
  const run = start();
  const first = await run('docker network create n; docker run -d --name db --network n redis:7');
  expect(first.subjects).toEqual([first.named('db').key]);
  await run('docker run --name api --network n redis:7 redis-cli -h db -p 6380 ping');
  const { failures, named } = await run('docker run --rm --name once --network n redis:7 true');
  expect(failures).toMatchObject([
    { from: named('api').key, to: named('db').key, refusal: { port: 6380, listening: ['6379'] } },
  ]);
  expect(named('once').networks).toEqual(['n']);
});
