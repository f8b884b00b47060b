/** A real-mode server's part in a failure. The errors come from real nodes with Docker 20.10. */
import { expect, test } from 'vitest';
import { explain, factText } from '../index.ts';
import type { CommandEvent, HubPull } from '../../../api/index.ts';
import { readDockerLine } from '../../../docker/cli/index.ts';
import { InlineCluster } from '../../../host/inline/index.ts';
import { sourceOf } from '../../../testing/why-cases.ts';
import { encodeUtf8, SECOND_US } from '../../../lib/base/index.ts';
import { commandFacts } from '../../commands/facts.ts';
import { cause, link, open } from '../finding.ts';
import { Inquiry, type Reach, type Source } from '../inquiry.ts';
import type { Fact } from '../words.ts';
import { withServerCause } from './index.ts';

const { model } = sourceOf(new InlineCluster({ nodes: 1 }));
const look: Source['look'] = () => Promise.reject(new Error('not available in real mode'));
const SUBJECT = { type: 'command', name: '1' } as const;

/** A command that a real shell reported as failed. */
function failedCommand(text: string, error: string, second = 0, status = 1) {
  const argv = text.split(' ');
  const [, verb, name = ''] = argv;
  const events: CommandEvent[] = [
    { kind: 'line', text: '' },
    { kind: 'program', argv },
  ];
  const line = argv[0] === 'docker' && readDockerLine(argv.slice(1));
  if (line) events.push({ kind: 'docker', line }, { kind: 'docker-end', status, error });
  if (verb === 'pull' && /denied|manifest unknown/.test(error))
    events.push({
      kind: 'api-error',
      status: 404,
      object: 'image',
      action: verb,
      name,
      message: error,
    });
  events.push({ kind: 'line-end', status, error });
  const traced = events.map((event) => ({ at: second * SECOND_US, node: 'node1', pid: 0, event }));
  return commandFacts({ id: second + 1, events: traced, changeCount: 0 });
}

type Pull = Omit<HubPull, 'unixMs'> & { readonly at?: number };

/** A node that answers only these paths. */
const answering =
  (answers: Record<string, unknown>): Source['look'] =>
  (node, request) => {
    const body = encodeUtf8(JSON.stringify(answers[request.path] ?? null));
    return request.path in answers
      ? Promise.resolve({ status: 200, headers: {}, body })
      : look(node, request);
  };

async function lastLink(
  reach: Reach | undefined,
  text: string,
  error: string,
  pulls: readonly Pull[] = [],
  answers: Record<string, unknown> = {},
) {
  const status = error.includes('not found in $PATH') ? 127 : text.includes(' run ') ? 125 : 1;
  const commands = [failedCommand(text, error, 0, status)];
  const record = { '/xray/pulls': pulls.map((pull) => ({ at: 0, ...pull })), ...answers };
  const source = { model, commands, look: answering(record), reach };
  const { links, verdict } = await explain(source, SUBJECT);
  return links.map((each) => `${each.rule}: ${factText(each)} (${verdict})`).at(-1);
}

const denied = (name: string) =>
  `pull access denied for ${name}, repository does not exist or may require 'docker login'`;
const noHost = (name: string) =>
  `Get "https://${name}/v2/": dial tcp: lookup ${name} on 192.168.0.100:53: no such host`;
const CLONE =
  "fatal: unable to access 'https://github.com/x/y/': Could not resolve host: github.com";
const NO_PACKAGE = 'ERROR: No matching distribution found for requests';
const BUILD = 'docker build .';
const fullAt = (path: string) => `dd: error writing '${path}': No space left on device`;

const EXAMPLES: Record<string, readonly (readonly [Reach, string, string, says: string])[]> = {
  'host needs the internet': [
    [
      'offline',
      'docker pull ghcr.io/x/y',
      noHost('ghcr.io'),
      'is offline.*`ghcr.io`.*--online web',
    ],
    ['images', 'git clone x', CLONE, 'only Docker Hub.*`github.com`.*--online web.*personal link'],
    ['offline', BUILD, "wget: bad address 'example.com'", '`example.com`'],
    ['offline', 'wget x', 'wget: unable to resolve host address ‘example.com’', '`example.com`'],
  ],
  'package needs the internet': [['images', BUILD, NO_PACKAGE, '--online web']],
  'image without package manager': [['offline', BUILD, '/bin/sh: apk: not found', '--online web']],
  'limit of a contained node': [
    ['web', 'docker load', 'stderr: lchown /data: invalid argument', '65535'],
    ['web', 'docker run a', 'unable to setup user: invalid argument: unknown.', '65535'],
    ['web', 'docker run a', 'error setting rlimit type 8: operation not permitted', 'ulimit'],
    ['web', 'sysctl', 'sysctl: permission denied on key "vm.max_map_count"', 'whole kernel'],
    [
      'web',
      'docker run a',
      'path / is mounted on / but it is not a shared or slave mount.',
      'rslave',
    ],
    ['web', 'docker run a', 'mknod: /x: Operation not permitted', 'device files'],
  ],
  'disk quota of a node': [
    ['web', 'docker pull a', 'write /var/lib/docker/tmp/x: no space left on device', '--disk'],
    ['web', 'docker run --rm alpine dd if=/dev/zero of=/big', fullAt('/big'), '--disk'],
  ],
};

test.each(Object.entries(EXAMPLES))('%s', async (rule, examples) => {
  for (const [reach, text, error, says] of examples)
    expect(await lastLink(reach, text, error)).toMatch(new RegExp(`^${rule}: .*${says}.*\\(cause`));
});

test.each([
  ['web', 'docker run --rm alpine dd', fullAt('/dev/shm/big'), /It printed/],
  ['web', 'docker run --rm --tmpfs /a alpine dd', fullAt('/a/big'), /It printed/],
  ['offline', 'docker pull localhost:5000/a:1', 'manifest unknown', /tag .* doesn't exist/],
  ['offline', BUILD, 'manifest for localhost:5000/a:1 not found', /It printed/],
  ['offline', 'curl web', 'curl: (6) Could not resolve host: web', /It printed/],
  ['offline', 'docker exec a wget', "wget: bad address 'tasks.app'", /It printed/],
  ['offline', 'docker exec a wget', "wget: bad address 'db.backend'", /It printed/],
  ['web', BUILD, NO_PACKAGE, /It printed/],
  ['web', 'git clone x', CLONE, /doesn't exist, or.*--allow.*\(unknown\)/],
  [undefined, 'git clone x', CLONE, /It printed/],
] as const)('with %s, no option would help %s: %s', async (reach, text, error, expected) => {
  expect(await lastLink(reach, text, error)).toMatch(expected);
});

test.each([
  ["docker run --rm busybox sh -c 'cat /dev/zero >/dev/shm/x'", 0, /It printed/],
  ['docker run --rm busybox fill', 2 ** 30, /It printed/],
  ['docker run --rm busybox fill', undefined, /It printed/],
  ['docker run busybox fill', 4096, /ran out of disk space/],
])('an error without a path, from %s with %s bytes free', async (text, free, says) => {
  const error = 'cat: write error: No space left on device';
  const answers = free === undefined ? {} : { '/xray/free-space': free };
  expect(await lastLink('web', text, error, [], answers)).toMatch(says);
});

const failed = (image: string, failure: HubPull['failure']): Pull => {
  const [repository = '', tag] = image.split(':');
  return { repository, tag, failure };
};
const RATE_LIMIT = 'toomanyrequests: You have reached your pull rate limit.';
const BUILDKIT =
  'pulling from host registry-1.docker.io failed with status code [manifests 22]: 401 Unauthorized';

test.each([
  ['docker pull ubuntu', failed('ubuntu:latest', 'rate-limit'), "pull limit.*can't raise"],
  ['docker pull httpd', failed('httpd:latest', 'unreachable'), "couldn't download `httpd`"],
  ['docker pull httpd:2', failed('httpd', 'pulls'), '--pulls'],
  ['docker pull httpd', failed('httpd', 'transfer'), '--transfer'],
  ['docker run a/pi:1', failed('a/pi:1', 'no-platform'), 'CPU architecture'],
  ['docker pull nginx', failed('nginx:latest', 'login-limit'), '`docker login` raises it'],
  [BUILD, failed('node:22', 'rate-limit'), 'pull limit.*`node:22`'],
  ['ssh node1 docker pull node', failed('node:latest', 'too-large'), '--cache'],
])('%s, with the record %j', async (text, pull, says) => {
  const rule = 'pull failed on the server';
  const expected = new RegExp(`^${rule}: .*${says}.*\\(cause`);
  expect(await lastLink('images', text, 'an error', [pull])).toMatch(expected);
});

test.each([
  ['offline', 'docker pull ubuntu', '', failed('ubuntu:latest', 'no-access'), /--online images/],
  ['offline', BUILD, denied('node'), failed('node:22', 'no-access'), /--online images/],
  ['offline', BUILD, BUILDKIT, failed('node:22', 'no-access'), /--online images/],
  ['offline', 'docker pull ngnix', '', failed('ngnix:latest', 'no-access'), /`nginx`/],
  ['images', 'docker pull ngnix', '', failed('ngnix:latest', 'no-access'), /`nginx`/],
  ['images', 'docker pull nosuch', '', failed('nosuch:latest', 'no-access'), /no public repo/],
] as const)('with %s, the Hub lacks the image of %s', async (reach, text, error, pull, says) => {
  expect(await lastLink(reach, text, error, [pull])).toMatch(says);
});

test('a mistyped tag has nothing to do with the tags that the node has', async () => {
  const pulls = [failed('debian:bookwrom', 'no-tag')];
  const images = { '/images/json': [{ RepoTags: ['debian:latest'] }] };
  const rule = 'tag missing in a real registry';
  expect(await lastLink('images', 'docker pull debian:bookwrom', '', pulls, images)).toMatch(
    new RegExp(`^${rule}: The tag .debian:bookwrom. doesn't exist.*\\(cause`),
  );
});

test.each([
  ['docker pull httpd', RATE_LIMIT, failed('ubuntu:latest', 'rate-limit')],
  ['docker pull ubuntu', RATE_LIMIT, { ...failed('ubuntu:latest', 'rate-limit'), at: -SECOND_US }],
  ['docker pull --platform linux/386 a/pi', 'an error', failed('a/pi:latest', 'no-platform')],
  ['docker compose up', 'COPY failed', failed('app:latest', 'no-access')],
  ['cat /nosuch', 'an error', failed('ubuntu:latest', 'rate-limit')],
])("another pull doesn't explain %s", async (text, error, pull) => {
  expect(await lastLink('images', text, error, [pull])).toMatch(/It printed.*\(unknown\)/);
});

const notFound = (program: string) => `exec: "${program}": executable file not found in $PATH`;
const APK = 'docker run --rm alpine apk add curl';
const builtIn = (Labels: object) => ({ '/images/alpine/json': { Config: { Labels } } });

test.each([
  ['docker run -it --rm alpine bash', 'bash'],
  ['docker exec web curl', 'curl'],
])('%s misses its program', async (text, program) => {
  const rule = 'program missing in a real container';
  expect(await lastLink('offline', text, notFound(program))).toBe(
    `${rule}: The image has no program named \`${program}\` in its PATH. (cause)`,
  );
});

test('a built-in image that replaced the official one is named as such', async () => {
  const alpine = { repository: 'alpine', tag: 'latest', builtIn: 'rate-limit' } as const;
  const labels = builtIn({ 'drydock.image': 'alpine' });
  const rule = 'built-in image without package manager';
  const again = new RegExp(`^${rule}: .*run .docker pull alpine. again`);
  expect(await lastLink('web', APK, notFound('apk'), [alpine], labels)).toMatch(again);
  expect(await lastLink('web', BUILD, '/bin/sh: apk: not found', [alpine])).toMatch(again);
  const older = builtIn({ 'drydock.stand-in': 'made from busybox' });
  expect(await lastLink('web', APK, notFound('apk'), [], older)).toContain('built-in images');
  expect(await lastLink('web', APK, notFound('apk'), [alpine], builtIn({}))).toContain(
    'Alpine uses',
  );
});

test.each<[Fact, string]>([
  [{ kind: 'host-memory', node: 'node1' }, 'memory limit of a node'],
  [{ kind: 'image-not-in-registry' }, 'image needs the internet'],
  [{ kind: 'task-pull-failed', node: 'node1', image: 'ghcr.io/x/y' }, 'host needs the internet'],
])('a chain that ends in %j continues', async (fact, rule) => {
  const q = new Inquiry({ model, look, reach: 'offline' }, []);
  const finding = cause(link(fact, 'node1', 'docker pull node:22'));
  expect((await withServerCause(q, SUBJECT, finding)).links.at(-1)?.rule).toBe(rule);
});

const HISTORY = [
  failedCommand(BUILD, NO_PACKAGE, 10),
  failedCommand(BUILD, 'SyntaxError: invalid syntax', 12),
  failedCommand(BUILD, '/bin/sh: apk: not found', 13, 127),
  failedCommand('docker run python pip install requests', NO_PACKAGE, 30),
  failedCommand('git clone x', CLONE, 40),
];

test.each([
  [10, 1, 'package needs the internet'],
  [12, 1, undefined],
  [12, 127, 'image without package manager'],
  [29, 1, 'package needs the internet'],
  [20, 1, undefined],
  [30, 2, undefined],
  [40, 1, undefined],
])('a container without a log that ended at %i s with status %i: %s', async (at, status, rule) => {
  const timeAt = (second: number) => new Date(Date.UTC(2026, 0, 1, 0, 0, second)).toISOString();
  const details = { Name: '/step', State: { ExitCode: status, FinishedAt: timeAt(at) } };
  const source: Source = {
    model,
    commands: HISTORY,
    reach: 'offline',
    now: () => 60 * SECOND_US,
    look: (_, { path }) => {
      const answer = path === '/info' ? { SystemTime: timeAt(60) } : details;
      const body = encodeUtf8(JSON.stringify(answer));
      return Promise.resolve({ status: 200, headers: {}, body });
    },
  };
  const finding = open(link({ kind: 'exited', name: 'step', status }, 'node1', 'docker ps -a'));
  const subject = { type: 'container', name: 'step' } as const;
  const found = await withServerCause(new Inquiry(source, []), subject, finding);
  expect([found.links.at(-1)?.rule, found.isCause]).toEqual([rule, rule !== undefined]);
});

test('a line that succeeded, but whose service needs the internet', async () => {
  const cluster = new InlineCluster({ nodes: 1, engineVersion: '20.10.24' });
  cluster.exec('node1', 'docker swarm init --advertise-addr eth0');
  cluster.exec('node1', 'docker service create -d ghcr.io/x/y; sleep 15');
  const whole = sourceOf(cluster);
  // A real shell reports only the status of a line's last command.
  const commands = (whole.commands ?? []).slice(-1).map((each) => ({
    ...each,
    docker: each.docker.map((call) => ({ ...call, status: undefined })),
    writes: [],
  }));
  const source: Source = {
    model: whole.model,
    commands,
    reach: 'offline',
    look: (node, request) =>
      request.path.startsWith('/xray/') ? look(node, request) : whole.look(node, request),
  };
  const { links, verdict } = await explain(source, { ...SUBJECT, name: String(commands[0]?.id) });
  expect([verdict, links.at(-1)?.rule]).toEqual(['cause', 'host needs the internet']);
});
