/** Typical clusters, for layout tests and screenshots. */
import type { Page } from '@playwright/test';
import { enter, openPage, prompt, shows } from './terminal.ts';

/** Runs a command line on node1 and waits until it has succeeded. */
export async function run(page: Page, line: string): Promise<void> {
  await prompt(page);
  const mark = Math.random().toString(36).slice(2, 8);
  await enter(page, `{ ${line}; } && clear && echo ${mark}-$?`);
  await shows(page, `${mark}-0`);
}

async function open(page: Page, nodes: number): Promise<void> {
  await openPage(page, `/?nodes=${nodes}&seed=1`);
  await prompt(page, 120_000);
  await page.locator('.terminal-screen').first().click();
}

async function host(page: Page): Promise<void> {
  await open(page, 1);
  await run(
    page,
    'docker network create front && docker pull -q nginx:1.25 && docker pull -q alpine:3.18',
  );
  await run(page, 'docker run -d --name web -p 8080:80 --network front -m 64m nginx:1.25');
  await run(page, 'docker run -d --name shop --network front -v data:/data nginx:1.25');
  await run(page, 'docker run --name job alpine:3.18 sh -c "echo hi >> /etc/motd; rm /etc/issue"');
  await run(page, 'curl -s localhost:8080');
}

/** Opens a swarm without any services. */
export async function emptySwarm(page: Page, nodes: number, managers: number): Promise<void> {
  await open(page, nodes);
  await run(page, 'docker swarm init --advertise-addr eth0');
  const join = 'ssh node$n docker swarm join --token $T node1:2377';
  await run(
    page,
    `T=$(docker swarm join-token -q worker); for n in $(seq 2 ${nodes}); do ${join} & done; wait`,
  );
  await run(page, `docker node promote $(seq -f node%g 2 ${managers})`);
}

function swarm(nodes: number, managers: number, replicas: number) {
  return async (page: Page): Promise<void> => {
    await emptySwarm(page, nodes, managers);
    await run(page, 'docker network create -d overlay back');
    await run(page, 'docker service create -d --name db --network back redis:7');
    await run(
      page,
      'docker service create -d --name gpu --constraint node.labels.gpu==yes alpine:3.18 sleep 1d',
    );
    await run(
      page,
      `docker service create -q --name web --network back -p 80:80 --replicas ${replicas} nginx:1.25`,
    );
    await run(page, 'curl -s 127.0.0.1');
  };
}

/** Each service, and the services that it depends on. */
const DEPENDENCIES = {
  proxy: 'web, api',
  web: 'api',
  api: 'auth, orders, search',
  auth: 'db, cache',
  orders: 'db, queue',
  search: 'index',
  mailer: 'queue',
  reports: 'db',
  db: '',
  cache: '',
  queue: '',
  index: '',
};

async function compose(page: Page): Promise<void> {
  await open(page, 1);
  const extras: Record<string, string> = {
    proxy: ', ports: ["8080:80"], networks: [default, front]',
    web: ', networks: [default, front]',
    db: ', volumes: ["data:/data"], healthcheck: {test: "true", interval: 1s}',
  };
  const services = Object.entries(DEPENDENCIES).map(([name, needs]) => {
    const image = name === 'proxy' ? 'nginx:1.25' : 'alpine:3.18, command: sleep 1d';
    return `  ${name}: {image: ${image}, depends_on: [${needs}]${extras[name] ?? ''}}`;
  });
  const lines = ['services:', ...services, 'volumes: {data: {}}', 'networks: {front: {}}'];
  await run(page, 'mkdir shop && cd shop && HOME=$PWD');
  await run(page, `printf '%s\\n' ${lines.map((line) => `'${line}'`).join(' ')} > compose.yaml`);
  await run(page, 'docker compose up -d');
}

export const SCENES = {
  host,
  'swarm-3': swarm(3, 3, 6),
  'swarm-7': swarm(7, 5, 14),
  'swarm-25': swarm(25, 3, 40),
  compose,
};
