/** Docker 29, with its date and packages, is the default. Stored files that name no engine keep Docker 28. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { versionNamed } from '../../api/versions/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { scenarioOf } from '../../labs/class/index.ts';
import { enginesOf } from '../../labs/authoring/engines.ts';
import { parseLab, readDemo } from '../../labs/texts.ts';
import { clusterFor } from '../../sim/loop/index.ts';
import { embedOptions } from '../../ui/embed/options.ts';
import { isCluster, readTalk } from '../../ui/embed/talk/read-talk.ts';
import { optionsFromAddress } from '../../ui/state/cluster.ts';

beforeAll(() => vi.stubGlobal('document', { documentElement: { dataset: {} } }));
afterAll(() => vi.unstubAllGlobals());

test.each([
  ['', '29'],
  ['?engine=whale', '29'],
  ['?engine=28', '28'],
  ['?lab=05-compose', '29'],
  ['?lab=05-compose&engine=28', '28'],
  ['?lab=06-upgrade', '20.10'],
  ['?lab=labs/mine.md&nodes=3', '28'],
  ['#lab=abc', '28'],
  ['?engine=29#lab=abc', '29'],
])('%j starts the page and an embed with Docker %s', (address, engine) => {
  const url = new URL(address, 'https://school.example');
  expect(optionsFromAddress(url.search, url.hash).engineVersion).toBe(versionNamed(engine));
  expect(embedOptions(url).session.engineVersion).toBe(versionNamed(engine));
});

test.each([
  ['a talk', '', '', '28'],
  ['a talk that names one', '', 'engine=29', '29'],
  ['an article', 'type: article', '', '29'],
])('the clusters and figures of %s have their engine', (_name, line, words, engine) => {
  const blocks = ['docker ps', 'button: Look\ndocker ps'].map(
    (body) => `~~~cluster ${words}\n${body}\n~~~`,
  );
  const talk = readTalk(`---\nformat: 2\n${line}\n---\n# One\n${blocks.join('\n')}`);
  const attributes = { engine };
  expect(talk.slides.flat().filter(isCluster)).toMatchObject([
    { attributes },
    { block: { figure: { attributes } } },
  ]);
});

test.each([
  ['', '28.5.2', '2026-01-15', ['20.10', '28']],
  ['engine: 20.10', '20.10.24', '2026-01-15', ['20.10']],
  ['engine: 29, 28', '29.7.2', '2026-08-22', ['29', '28']],
])('an assigned lab or a demo with %j starts with %s on %s', (line, engineVersion, day, all) => {
  const lab = parseLab('x', `---\nformat: 2\n${line}\n---\n## One`, new Map());
  const beat = '## One.\n~~~play\nnode1$ true\n~~~';
  const demo = readDemo('x', `---\nformat: 2\ntype: demo\n${line}\n---\n${beat}`)!.demo!;
  const start = { engineVersion, epochUs: Date.parse(`${day}T09:00Z`) * 1000 };
  expect([scenarioOf(lab), clusterFor(demo)]).toMatchObject([start, start]);
  expect([lab, demo].map(enginesOf)).toEqual([all, all]);
});

function shellOn(engineVersion?: string) {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, ...(engineVersion && { engineVersion }) });
  return (command: string) => cluster.exec('node1', `{ ${command}; } 2>&1`).stdout.trim();
}

const ENGINE = "docker info -f '{{.ServerVersion}} {{.Driver}}'";
const ALPINE = 'docker pull -q alpine > /dev/null; docker run --rm alpine cat /etc/alpine-release';

test('a test’s or transcript’s cluster that names no engine has Docker 28', () => {
  expect(shellOn()(ENGINE)).toBe('28.5.2 overlay2');
});

test.each([undefined, '20.10.24'])('an upgrade from %s reaches 29 only by name', (version) => {
  const run = shellOn(version);
  run('docker pull busybox; apt-get update; apt-get install -y docker-ce; apt-get upgrade -y');
  expect(run(ENGINE)).toBe('28.5.2 overlay2');
  expect(run('apt-cache madison docker-ce')).not.toContain('5:29');
  expect(run('apt-get install -y docker-ce=5:29.99*')).toContain('was not found');

  run('apt-get install -y docker-ce=5:29.*; apt-get upgrade -y');
  expect(run(ENGINE)).toBe('29.7.2 overlay2');
  expect(run('docker images')).toMatch(/DISK USAGE[^]*busybox:latest/);
  expect(run(`date +%F; ${ALPINE}`)).toBe('2026-01-15\n3.18.4');
});

test('a cluster that starts with 29 has the packages and images of its date', () => {
  const run = shellOn('29.0.4');
  run('apt-get upgrade -y');
  expect(run(ENGINE)).toBe('29.7.2 overlayfs');
  expect(run(`date +%F; ${ALPINE}`)).toBe('2026-08-22\n3.24.1');
  expect(
    run('docker run -e POSTGRES_PASSWORD=x -v db:/var/lib/postgresql/data postgres'),
  ).toContain('(unused mount/volume)');
  for (const option of ['default-authentication-plugin=x', 'mysql-native-password=ON'])
    expect(run(`docker run -e MYSQL_ROOT_PASSWORD=x mysql --${option}`)).toContain(
      `unknown variable '${option}'`,
    );
  const managers = (image: string) =>
    run(`docker run -q ${image} ls /usr/local/bin`).match(/^(corepack|npm|yarn)$/gm);
  expect(managers('node:alpine')).toEqual(['npm']);
  expect(managers('node:lts-alpine')).toEqual(['corepack', 'npm', 'yarn']);
});
