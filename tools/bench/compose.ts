/**
 * Benchmark of `docker compose config` on a file with 100 services, compared with real Compose if it is
 * installed.
 */
import { find } from '../clients/found.ts';
import { runRealConfig } from '../compose/real-config.ts';
import { runConfig, type ConfigCase } from '../compose/run-config.ts';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { effort, median, type Measurement } from './row.ts';

const SERVICES = 100;
const ROUNDS = effort(15);

function largeProject(): ConfigCase {
  const services = Array.from({ length: SERVICES }, (_item, at) =>
    [
      `  web${at}:`,
      '    image: "nginx:${TAG:-1.25}"',
      `    ports: ["${8000 + at}:80"]`,
      '    environment: {A: 1, B: two, C: "x y"}',
      `    volumes: ["./src${at}:/app:ro", "data:/data"]`,
      `    depends_on: [${at === 0 ? '' : `web${at - 1}`}]`,
      '    healthcheck: {test: curl -f http://localhost, interval: 10s}',
      '    deploy: {resources: {limits: {cpus: "0.5", memory: 50M}}}',
      '    networks: [front]',
    ].join('\n'),
  );
  const text = `services:\n${services.join('\n')}\nnetworks: {front: }\nvolumes: {data: }\n`;
  return { files: { 'compose.yaml': text }, args: ['config'] };
}

function milliseconds(work: () => { readonly exit: number }): number {
  const before = performance.now();
  const { exit } = work();
  if (exit !== 0) throw new Error('the project could not be read');
  return performance.now() - before;
}

const STARTED = `services:
  web: {image: "nginx:1.25", ports: ["8080:80"], depends_on: [api]}
  api: {image: "traefik/whoami", depends_on: [cache]}
  cache: {image: "redis:7"}
`;

/**
 * Time from Enter until `up -d` finishes, with images already pulled: wall time, and time on the node's
 * clock.
 */
function startProject(): { readonly wallMs: number; readonly virtualMs: number } {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(1_000_000);
  cluster.writeFile('node1', '/root/shop/compose.yaml', STARTED);
  const run = (command: string) => {
    const { exitCode, stderr } = cluster.exec('node1', `cd /root/shop; ${command}`);
    if (exitCode !== 0) throw new Error(stderr);
  };
  run('docker compose pull -q');
  const before = performance.now();
  const beforeUs = cluster.now;
  run('docker compose up -d');
  return { wallMs: performance.now() - before, virtualMs: (cluster.now - beforeUs) / 1000 };
}

export const measureCompose: Measurement = () => {
  const project = largeProject();
  const first = milliseconds(() => runConfig(project));
  const times = (work: () => { readonly exit: number }) =>
    median(Array.from({ length: ROUNDS }, () => milliseconds(work)));
  const ours = times(() => runConfig(project));
  const program = find('compose 2');
  const real = program === undefined ? undefined : times(() => runRealConfig(program, project));
  const beside = real === undefined ? '' : `; docker-compose ${real.toFixed(0)} ms`;
  const started = Array.from({ length: 5 }, startProject);
  const wall = median(started.map(({ wallMs }) => wallMs));
  return [
    {
      what: 'compose up -d, 3 services, from Enter to "Started": virtual time, wall time',
      value: `${started[0]!.virtualMs.toFixed(0)} ms, ${wall.toFixed(0)} ms`,
      aim: '',
    },
    {
      what: `compose config, ${SERVICES} services: first run, later runs`,
      value: `${first.toFixed(0)} ms, ${ours.toFixed(0)} ms${beside}`,
      aim: 'faster than real Compose',
    },
  ];
};
