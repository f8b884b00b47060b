/**
 * `--online` on real engines, from the page. It runs only inside sandbox.sh, against the servers of
 * internet.ts.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { prompt } from '../../helpers/terminal.ts';
import { makeContent } from './content.ts';
import {
  BACKEND,
  COMMAND_MS,
  TRUST,
  backend,
  downloads,
  join,
  requests,
  run,
  said,
  start,
  stop,
  withInternet,
} from './harness.ts';
import { BIG, CERTIFICATE, FAULT, PREPARED, REQUESTS, STATE } from './places.ts';

const WEB = '--online web --allow packages.test --allow git.test --allow registry.test'.split(' ');
const DEBIAN_13 = '/var/lib/drydock-kernel/13/tree';
const MB = 2 ** 20;
/** Defines `blob REPOSITORY DIGEST`, which gets a blob from the cluster's Hub as an engine does. */
const BLOB = `token=$(curl -s https://auth.docker.io/token | cut -d '"' -f 4)
blob() { curl -sf -H "Authorization: Bearer $token" "https://registry-1.docker.io/v2/$1/blobs/$2" "\${@:3}"; }`;

withInternet();
test.beforeAll(() => makeContent());

async function pullAndPush(page: Page): Promise<void> {
  expect(await run(page, 'docker run --rm hello-world')).toMatch(said('Hello from upstream'));
  writeFileSync(REQUESTS, '');
  const push = `echo secret | docker login -u alice --password-stdin; docker tag hello-world alice/app
    docker push alice/app; docker rmi -f alice/app hello-world >/dev/null; docker run --rm alice/app 2>/dev/null`;
  expect(await run(page, push)).toMatch(
    said('Mounted from library/hello-world.*Hello from upstream'),
  );
  expect(requests()).toEqual(['']);
}

test('--check pulls from upstream, and fails if it cannot', () => {
  const check = (...flags: string[]) =>
    spawnSync(BACKEND[0]!, [...BACKEND.slice(1), '--check', '--online', 'images', ...flags], {
      env: { ...process.env, ...TRUST },
      encoding: 'utf8',
    });
  const passed = check('--disk', '1g');
  expect([passed.status, passed.stderr]).toEqual([0, '']);
  expect(passed.stdout).toMatch(
    /test pull from Docker Hub worked.*76 of 100.*too small for ordinary images/s,
  );
  writeFileSync(FAULT, '429');
  expect(check()).toMatchObject({ status: 1, stderr: expect.stringContaining('pull rate limit') });
});

test('a teacher builds with apt and npm, clones, and monitors a swarm', async ({ page }) => {
  await start(WEB);
  await join(page, 'teacher', 2);
  await expect(page.locator('html')).toHaveAttribute('data-online', 'web');
  const build = (name: string, ...lines: string[]) =>
    `printf '%s\\n' '${lines.join("' '")}' | docker build -t ${name} - && docker run --rm ${name}`;
  const apt = ['FROM debian', 'RUN apt-get update && apt-get install -y hello', 'CMD ["hello"]'];
  expect(await run(page, build('greeter', ...apt))).toMatch(said('Hello, world!'));
  const serve = 'http.createServer((_, to) => to.end("greetings 7\\n")).listen(80)';
  const npm = ['FROM node', 'WORKDIR /app', 'RUN npm install greeting'];
  const greet = 'CMD ["node", "-p", "require(`greeting`)"]';
  expect(await run(page, build('app', ...npm, greet))).toMatch(said('Hello from npm'));
  const clone = 'git clone https://git.test/greeting.git && git -C greeting log --format=%s';
  expect(await run(page, clone)).toMatch(said('Add the greeting'));

  const joining = await run(
    page,
    'docker swarm init --advertise-addr eth0 >/dev/null; docker swarm join-token -q worker',
  );
  await run(page, `docker swarm join --token ${joining} node1:2377`, 'node2');
  const monitor = `docker network create -d overlay watch
    echo 'scrape_configs: [{job_name: app, scrape_interval: 2s, static_configs: [{targets: ["app:80"]}]}]' |
      docker config create scrape -
    docker service create -q --name app --network watch --constraint node.role==manager node node -e '${serve}'
    docker service create -q --name prometheus --network watch --constraint node.role==worker -p 9090:9090 \\
      --config scrape prom/prometheus --config.file /scrape --storage.tsdb.path /tmp/data
    for i in $(seq 60); do curl -sm5 'localhost:9090/api/v1/query?query=greetings' | grep '"7"' && break; sleep 2; done`;
  expect(await run(page, monitor)).toMatch(/"instance":"app:80".*"7"/);

  const other = 'docker run --rm registry.test/library/debian true';
  expect(await run(page, other)).toMatch(said('lookup auth.test.*no such host'));
  const outage =
    'chaos registry down; docker pull debian; curl -s packages.test/npm/greeting | cut -c-18';
  expect(await run(page, outage)).toMatch(said('connection refused.*"greeting"'));
  expect(await run(page, 'curl -sS unlisted.test; curl -sS packages')).toMatch(
    said('resolve host: unlisted.test.*resolve host: packages'),
  );
  expect(readFileSync(`${STATE}/audit.log`, 'utf8')).toContain('"connect","about":"git.test:443"');
  await page.getByRole('button', { name: 'Class', exact: true }).click();
  await page.getByText(/^Refused names/).click();
  await expect(page.getByRole('dialog')).toContainText(/cache holds 0\.[1-9].*unlisted\.test/);
  await page.screenshot({ path: test.info().outputPath('class.png') });
});

test('other registries work without --allow, also after the backend restarts', async ({ page }) => {
  await start(['--online', 'web']);
  await join(page, 'teacher', 1);
  await prompt(page, COMMAND_MS);
  await stop();
  await start(['--online', 'web']);
  await join(page, 'teacher', 1);
  const other = 'docker run --rm registry.test/library/hello-world';
  expect(await run(page, other)).toMatch(said('Hello from upstream'));
});

test('the class link gets images, clear errors and stale tags, but not the web', async ({
  page,
}) => {
  await start(WEB);
  await join(page, 'student', 1);
  await expect(page.locator('html')).toHaveAttribute('data-online', 'images');
  await pullAndPush(page);
  expect(await run(page, 'curl -sS packages.test')).toMatch(said('Could not resolve host'));
  expect(
    await run(page, 'docker pull nope; docker pull debian:nope; docker pull -q busybox'),
  ).toMatch(
    said('pull access denied for nope.*manifest unknown.*docker.io/library/busybox:latest'),
  );

  writeFileSync(FAULT, 'slow');
  await run(page, 'docker pull prom/prometheus >/dev/null 2>&1 &');
  await expect.poll(() => downloads().length).toBeGreaterThanOrEqual(2);
  await expect.poll(() => readdirSync(`${STATE}/cache/partial`)).toHaveLength(1);
  await stop('SIGKILL');
  writeFileSync(FAULT, '429');
  await start(WEB);
  await join(page, 'student', 1);
  expect(await run(page, 'docker pull -q hello-world; docker pull node')).toMatch(
    said('docker.io/library/hello-world:latest.*toomanyrequests: You have reached your pull rate'),
  );
  writeFileSync(FAULT, '500');
  expect(await run(page, 'docker pull debian')).toMatch(said('500 Internal Server Error'));
  rmSync(FAULT);
  const again =
    'for i in $(seq 9); do docker run --rm prom/prometheus --version && break; sleep 9; done';
  expect(await run(page, again)).toMatch(said('prometheus, version 2'));
  const verify = 'for name in *; do echo "$name  $name"; done | sha256sum --quiet -c';
  execFileSync('sh', ['-c', verify], { cwd: `${STATE}/cache/blobs` });
});

test('thirty pulls share one download, and a 1 GB layer needs little memory', async ({ page }) => {
  await start(['--online', 'images', '--hub', 'https://registry.test']);
  await join(page, 'student', 1);
  await run(page, BLOB);
  const memory = (field: string) => {
    const status = readFileSync(`/proc/${backend().process.pid}/status`, 'utf8');
    return Number(new RegExp(`${field}:\\s*(\\d+)`).exec(status)![1]) * 1024;
  };
  // Reset the peak.
  writeFileSync(`/proc/${backend().process.pid}/clear_refs`, '5');
  const before = memory('VmRSS');
  const id = readFileSync(`${BIG}.id`, 'utf8').trim();
  const get = `blob library/debian sha256:${id} -o /dev/null`;
  const layer = readFileSync(`${PREPARED}/debian.tar.gz`);
  const pull = `blob library/debian sha256:${createHash('sha256').update(layer).digest('hex')} -o /dev/null`;
  const thirty = `(for i in $(seq 30); do ${pull} -w '%{size_download}\\n' & done; wait) | uniq -c`;
  expect(await run(page, thirty)).toContain(`30 ${layer.length}`);
  expect(downloads()).toHaveLength(1);
  expect(await run(page, `${get} -w '%{size_download}\\n'`)).toContain(String(1024 * MB));
  expect((memory('VmHWM') - before) / MB).toBeLessThan(100);
});

test('pulls and pushes work with the containerd image store', async ({ page }) => {
  const state = `${STATE}-13`;
  rmSync(`${state}/cache`, { recursive: true, force: true });
  mkdirSync(state, { recursive: true });
  cpSync('dist', `${DEBIAN_13}/opt/drydock/dist`, { recursive: true });
  cpSync(CERTIFICATE, `${state}/public.crt`);
  cpSync('/etc/resolv.conf', `${state}/resolv.conf`, { dereference: true });
  const main = `mount --bind ${state}/resolv.conf /etc/resolv.conf
    SSL_CERT_FILE=${state}/public.crt exec /opt/drydock/node /opt/drydock/programs/main.js "$@"`;
  const enter = ['env', `DRYDOCK_SHARED=${state}`, 'sh', 'tools/real/enter.sh', DEBIAN_13];
  await start(['--state', state, '--sessions', '3', ...WEB], [...enter, 'sh', '-ec', main, 'sh']);
  await join(page, 'teacher', 1, state);
  const store = `echo '{"features": {"containerd-snapshotter": true}}' >/etc/docker/daemon.json
    systemctl restart docker; docker info -f '{{.DriverStatus}}'`;
  expect(await run(page, store)).toContain('io.containerd.snapshotter');
  await pullAndPush(page);
  const build = `printf 'FROM debian\\nRUN apt-get update && apt-get install -y hello' | docker build -t greeter -`;
  expect(await run(page, `${build} && docker run --rm greeter hello`)).toMatch(
    said('Hello, world!'),
  );
  writeFileSync(FAULT, '429');
  expect(await run(page, 'docker pull node')).toMatch(said('429 Too Many Requests'));
});
