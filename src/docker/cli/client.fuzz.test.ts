/**
 * Fuzz test: any invalid `docker` command line or input file must produce an error message, never an internal
 * error. To try more random seeds, run:
 *
 * `SEEDS=1-500 npx vitest run src/docker/cli/client.fuzz.test.ts`
 */
import { expect, test } from 'vitest';
import { RandomStream, SECOND_US, takeFaults } from '../../lib/base/index.ts';
import { randomLine } from '../../testing/fuzz/lines.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { oddComposeFile, oddTemplate } from './testdata/odd-files.ts';

const [FIRST = 1, LAST = 3] = (process.env['SEEDS'] ?? '1-3').split('-').map(Number);
const ROUNDS = 12;

const LISTS = [
  'ps -a',
  'images',
  'node ls',
  'service ls',
  'volume ls',
  'network ls',
  'info',
  'version',
  'inspect c1',
  'node inspect self',
  'network inspect bridge',
  'image inspect alpine',
  'system df',
];

test('docker rejects bad input with an error message', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(SECOND_US);
  for (const line of [
    'swarm init --advertise-addr eth0',
    'run -d --name c1 -l a=b alpine sleep 1000',
    'volume create data',
  ])
    expect(cluster.exec('node1', `docker ${line}`).exitCode).toBe(0);
  cluster.writeFile('node1', '/root/e.env', 'A=1\nB\n');
  takeFaults();
  /** One report per distinct internal error: its stack trace and the input that caused it. */
  const found = new Map<string, string>();
  const tried = (given: string) => {
    for (const { where, stack } of takeFaults().faults)
      found.set(stack.split('\n').slice(0, 2).join(), `${where}: ${stack}\n${given}`);
  };
  for (let seed = FIRST; seed <= LAST; seed++) {
    const random = new RandomStream(seed, 'client');
    for (let round = 0; round < ROUNDS; round++) {
      const file = oddComposeFile(random);
      cluster.writeFile('node1', '/root/c.yml', file);
      cluster.exec('node1', 'timeout 5 docker stack deploy -c c.yml s');
      tried(`seed ${seed}: ${Buffer.from(file).toString('base64')}`);
      const format = oddTemplate(random);
      cluster.writeFile('node1', '/root/f', format);
      const list = random.pick(LISTS);
      cluster.exec('node1', `timeout 5 docker ${list} --format "$(cat f)"`);
      tried(`seed ${seed}: docker ${list} --format ${JSON.stringify(format)}`);
      let line = randomLine(random);
      while (!line.startsWith('docker ')) line = randomLine(random);
      cluster.writeFile('node1', '/root/line', line);
      cluster.exec('node1', 'timeout 5 bash line </dev/null');
      tried(`seed ${seed}: ${line}`);
    }
    cluster.exec('node1', 'docker stack rm s');
  }
  expect([...found.values()]).toEqual([]);
});
