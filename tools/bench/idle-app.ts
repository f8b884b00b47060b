/** Benchmark of a Compose project that only runs its health checks: nginx, a Node.js API and PostgreSQL. */
import { InlineCluster } from '../../src/host/inline/index.ts';
import { SECOND_US } from '../../src/lib/base/index.ts';
import { run } from './cluster.ts';
import { cpuSeconds, effort, type Measurement } from './row.ts';

const MINUTES = effort(30);

const PROJECT = `services:
  web:
    image: nginx:alpine
    healthcheck: {test: "wget -qO /dev/null http://127.0.0.1/", interval: 5s}
  api:
    image: node:26-slim
    command: [node, -e, "require('http').createServer((_, res) => res.end('ok')).listen(3000)"]
    healthcheck:
      test: [CMD, node, -e, "fetch('http://127.0.0.1:3000').then(r => process.exit(r.ok ? 0 : 1))"]
      interval: 5s
  db:
    image: postgres:18
    environment: {POSTGRES_PASSWORD: example}
    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 2s, retries: 30}
`;

export const measureIdleApp: Measurement = () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real', engineVersion: '29' });
  cluster.runFor(SECOND_US);
  cluster.writeFile('node1', '/root/app/compose.yaml', PROJECT);
  run(cluster, 'node1', 'cd /root/app; docker compose up -d --wait');
  const cpu = cpuSeconds(() => cluster.runFor(MINUTES * 60 * SECOND_US));
  const healthy = run(cluster, 'node1', 'docker ps -q -f health=healthy | wc -l');
  if (healthy !== '3') throw new Error(`${healthy} of 3 containers are healthy`);
  const what = `CPU time for ${MINUTES} idle minutes of an app with 3 health checks`;
  return [{ what, value: `${cpu.toFixed(1)} s`, aim: '' }];
};
