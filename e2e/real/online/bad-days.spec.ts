/** The cache on real engines, while Docker Hub fails, and behind a proxy that allows hosts only by name. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from '@playwright/test';
import { publishSmall } from './content.ts';
import {
  BACKEND,
  ON_INTERNET,
  backend,
  downloads,
  requests,
  start,
  stop,
  withInternet,
} from './harness.ts';
import { FAULT, REQUESTS } from './places.ts';
import { newStudent, runAs } from './student.ts';

const ONLINE = ['--online', 'images'];
/** The second image also has a built-in version, which must not take its place. */
const CACHED = ['library/node:22', 'library/nginx:latest'];
const PREPARED = 'teacher/lesson:1';
const FRESH = 'library/debian:13';
/** Pulls through a pipe, so that the engine prints no progress bars. */
const pull = (image: string) => `docker pull ${image} | cat; docker run --rm ${image}`;
const FORGET = 'docker system prune -af >/dev/null';
const pulled = (image: string) => new RegExp(`Pull complete[^]*Hello from ${image}`);

withInternet();
test.beforeAll(() => [...CACHED, PREPARED, FRESH].forEach((image) => publishSmall(image)));

test('cached images are pulled during a 401, a 429 and cut layers', async () => {
  await start([...ONLINE, '--pull', PREPARED]);
  let printed = '';
  backend()
    .process.stdout!.on('data', (text: Buffer) => (printed += String(text)))
    .resume();
  await expect.poll(() => printed).toContain(`Cached ${PREPARED}.`);
  const student = await newStudent();
  await runAs(student, `docker info -f '{{.ServerVersion}} {{.Driver}} {{.DriverStatus}}'`);
  for (const image of CACHED) expect(await runAs(student, pull(image))).toMatch(pulled(image));
  for (const fault of ['401', '429', 'cut']) {
    console.log(`Upstream's fault: ${fault}`);
    // A new backend checks each tag again, as a running one does after five minutes.
    await stop();
    writeFileSync(FAULT, fault);
    writeFileSync(REQUESTS, '');
    await start(ONLINE);
    await runAs(student, FORGET);
    for (const image of [PREPARED, ...CACHED])
      expect.soft(await runAs(student, pull(image)), fault).toMatch(pulled(image));
    expect(requests().join()).toContain('registry-1.docker.io');
    expect.soft(downloads()).toEqual([]);
    const first = await runAs(student, pull(FRESH));
    if (fault === 'cut') expect(first).toMatch(pulled(FRESH));
    else expect.soft(first).not.toContain('Hello');
  }
  expect(downloads().join('\n')).toMatch(/ bytes=[1-9]\d{6}-/);
});

test("a pull works through Squid, which allows only names, and nodes don't learn its password", async () => {
  const folder = mkdtempSync(`${tmpdir()}/drydock-squid-`);
  // Squid gives up root.
  chmodSync(folder, 0o777);
  const hash = execFileSync('openssl', ['passwd', '-apr1', 'sesame']);
  writeFileSync(`${folder}/users`, `school:${hash}`);
  writeFileSync(
    `${folder}/squid.conf`,
    `http_port 198.51.100.2:3128
    visible_hostname proxy.test
    dns_nameservers 198.51.100.2
    pid_filename none
    pinger_enable off
    cache_log ${folder}/cache.log
    access_log stdio:${folder}/access.log
    auth_param basic program /usr/lib/squid/basic_ncsa_auth ${folder}/users
    acl users proxy_auth REQUIRED
    acl listed dstdomain -n registry-1.docker.io auth.test cdn.test
    http_access allow users listed
    http_access deny all\n`,
  );
  const name = `drydock${process.pid}`;
  const [program, ...words] = [
    ...ON_INTERNET,
    'squid',
    '-N',
    '-n',
    name,
    '-f',
    `${folder}/squid.conf`,
  ];
  const squid = spawn(program!, words, { stdio: 'inherit' });
  const ended = once(squid, 'exit');
  const proxy = 'http://school:sesame@198.51.100.2:3128';
  const connect = (host: string) => {
    const flags = ['-skx', proxy, '-o', '/dev/null', '-w', '%{http_connect}', `https://${host}/`];
    return execFileSync('sh', ['-c', 'curl "$@" || true', 'sh', ...flags], { encoding: 'utf8' });
  };
  try {
    await expect.poll(() => connect('198.51.100.2')).toBe('403');
    // The test's token server and CDN aren't among Docker Hub's own hosts.
    const allowed = ['--allow', 'auth.test', '--allow', 'cdn.test'];
    await start([...ONLINE, ...allowed], BACKEND, { HTTPS_PROXY: proxy });
    const student = await newStudent();
    expect(await runAs(student, pull(FRESH))).toMatch(pulled(FRESH));
    const search = `echo found $(cat /proc/[0-9]*/environ 2>/dev/null | grep -ac 'ses[a]me')`;
    expect(await runAs(student, search)).toContain('found 0');
    await stop('SIGINT');
    const log = () => readFileSync(`${folder}/access.log`, 'utf8');
    for (const host of ['registry-1.docker.io', 'auth.test', 'cdn.test'])
      await expect.poll(log).toMatch(new RegExp(`TCP_TUNNEL/200 \\d+ CONNECT ${host}:443 school`));
    console.log(log());
  } finally {
    squid.kill('SIGINT');
    await ended;
    rmSync(folder, { recursive: true });
  }
});
