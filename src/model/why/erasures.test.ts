/** A fix that erases something says so first, and comes after every fix that doesn't. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { sourceOf } from '../../testing/why-cases.ts';
import { harmTexts, tryFixes, warningOf, type Fix } from './index.ts';
import { safestFirst } from './erasures.ts';

const node = 'node1';
const cluster = new InlineCluster({ nodes: 1 });
cluster.exec(
  node,
  `docker swarm init --advertise-addr eth0; echo a | docker secret create pw -
  docker service create -q --name api alpine sleep 999; docker run -d --name web alpine sleep 999`,
);
const { model } = sourceOf(cluster);

const fix = (command: string): Fix => ({
  edits: [],
  commands: [{ node, command: `${command} && touch cured` }],
  probe: { node, command: 'test -f cured' },
  isDisruptive: true,
});

test.each([
  ['docker swarm leave --force', 'all services, secrets and configs'],
  ['rm -rf /var/lib/docker/swarm', 'all services, secrets and configs'],
  ['docker swarm init --force-new-cluster', 'only the state that `node1` has'],
  ['docker stack rm shop', '`shop`'],
  ['docker service rm api db', '`api` and `db`'],
  ['docker secret rm pw', '`pw`'],
  ['docker config remove site', '`site`'],
  ['docker volume rm -f data', '`data`'],
  ['docker system prune -af', '`docker system prune`'],
  ['cd shop && docker compose -p a down -v', 'erases volumes'],
  ['docker rm -fv web', 'erases volumes'],
])('untried, %s warns and comes last', (command, warning) => {
  const [first, last] = safestFirst(model, [fix(command), fix('docker restart web')]);
  expect(warningOf(first!)).toBe('');
  expect(warningOf(last!)).toContain(warning);
});

test.each([
  'docker swarm leave',
  'docker compose down',
  'docker run --rm -v a:/a alpine rm /tmp/a',
  'docker node rm a',
])('%s erases nothing', (command) =>
  expect(safestFirst(model, [fix(command)])).toEqual([fix(command)]),
);

test(
  'a trial finds a loss that the commands hide, and prefers an interruption to it',
  { tags: ['slow'] },
  async () => {
    const erases = fix("sh -c 'docker swarm leave -f'");
    const stops = fix('docker stop web');
    const tried = await tryFixes(cluster, [erases]);
    expect(warningOf(tried!)).toMatch(/services.*`api`.*secrets.*`pw`/);
    expect(harmTexts(tried!.costs)[0]).toContain('`api`');
    expect(await tryFixes(cluster, [erases, stops])).toMatchObject(stops);
  },
);
