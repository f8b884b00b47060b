import { beforeAll, expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { sample } from '../../testing/sample.ts';
import { entryChange, isClientWrite } from './entries.ts';
import { entryNames } from './entry-words.ts';

let base: InlineCluster;
beforeAll(() => {
  base = new InlineCluster({ seed: 1, nodes: 3 });
  base.exec('node1', 'docker swarm init');
  const token = base.exec('node1', 'docker swarm join-token -q manager').stdout.trim();
  for (const node of ['node2', 'node3'])
    base.exec(node, `docker swarm join --token ${token} 192.168.0.11`);
  base.exec('node1', 'docker service create --name web --replicas 3 nginx:1.28');
});

const logOf = (cluster: InlineCluster) => cluster.screen('node1').raft!.log;

test.each([
  ['docker service create -d --name db redis', ['create service db']],
  ['for n in 0 2; do docker service scale -d web=$n; done', ['scale web to 0', 'scale web to 2']],
  [
    'docker service update -d --update-delay 1s --image nginx:1.29 web; sleep 1; docker service rollback -d web',
    ['update web to nginx:1.29', 'roll back service web'],
  ],
  ['docker service update -d --replicas 2 --env-add A=1 web', ['update service web']],
  ['ssh node2 docker node update --availability drain node2', ['drain node2']],
  ['docker node update --label-add a=b node2', ['label node2 a=b']],
  ['echo node3 | xargs docker node demote', ['demote node3']],
  ['docker service rm web', ['remove service web']],
])('%s writes %j', (line, names) => {
  const cluster = base.clone();
  cluster.exec('node1', line);
  const { id } = cluster.commands().at(-1)!;
  const writes = logOf(cluster).filter((entry) => entry.cause === id && isClientWrite(entry));
  expect(writes.map((entry) => entryNames(entryChange(entry))[0])).toEqual(names);
});

test.each(
  sample(
    [
      'partition node1',
      'cut node1 to node2\ncut node1 to node3',
      'freeze node2 node3',
      'crash node2 node3',
    ],
    4,
  ),
)('the recovery from "%s" is not attributed to an earlier command', (faults) => {
  const cluster = base.clone();
  const known = logOf(cluster).at(-1)!.index;
  const earlier = cluster.commands().map(({ id }) => id);
  for (const fault of faults.split('\n')) cluster.chaos(fault);
  cluster.exec('node1', 'docker node update --label-add a=lost node1');
  earlier.push(cluster.commands().at(-1)!.id);
  cluster.runFor(60 * SECOND_US);
  cluster.chaos('mend');
  cluster.runFor(90 * SECOND_US);
  const later = logOf(cluster).filter((entry) => entry.index > known && !isClientWrite(entry));
  expect(later.length).toBeGreaterThan(2);
  expect(later.filter(({ cause }) => earlier.includes(cause))).toEqual([]);
});

test('heartbeats and gossip in an idle swarm have no cause', () => {
  const cluster = base.clone();
  cluster.runFor(30 * SECOND_US);
  cluster.takeFlights();
  cluster.runFor(70 * SECOND_US);
  const caused = cluster.takeFlights().filter(({ cause }) => cause !== 0);
  expect(new Set(caused.map(({ label }) => label))).toEqual(new Set());
});

test('an entry of an earlier simulator build is named after its description', () => {
  const entry = {
    index: 1,
    term: 1,
    cause: 1,
    kind: 'command',
    summary: 'service web updated',
  } as const;
  expect(entryChange(entry)).toEqual({
    kind: 'update',
    object: 'service',
    name: 'web',
    isByClient: true,
  });
  const tasks = { ...entry, summary: 'states of tasks', about: '2 to stop', of: 'web' };
  expect(entryNames(entryChange(tasks))[0]).toBe('web: 2 stopping');
});
