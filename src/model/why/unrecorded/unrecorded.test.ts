/** Explanations from what a real node offers: the Engine API, its sockets, and a shell's shorter trace. */
import { expect, test } from 'vitest';
import { explain, factText, type Source } from '../index.ts';
import type { PullFailure } from '../../../api/index.ts';
import type { Subject } from '../chain.ts';
import { InlineCluster } from '../../../host/inline/index.ts';
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { sourceOf } from '../../../testing/why-cases.ts';

const base = new InlineCluster({ nodes: 1 });
base.exec('node1', 'docker pull alpine; docker run -d --name web -p 8080:80 nginx; sleep 1');

async function chainAfter(
  line: string,
  then = 'sleep 1',
  subject?: Subject,
  from = base,
  failure: PullFailure | '' = 'no-tag',
) {
  const cluster = from.clone();
  cluster.exec('node1', line);
  const { id } = sourceOf(cluster).commands!.at(-1)!;
  cluster.exec('node1', then);
  const whole = sourceOf(cluster);
  const { model, commands } = whole;
  // The backend's record has an entry for each task that couldn't pull from Docker Hub.
  const pulls = model.services
    .flatMap(({ history }) => history)
    .filter(({ believed, image }) => failure && believed === 'rejected' && !image.includes('/'))
    .map(({ image, record }) => {
      const [repository, tag = 'latest'] = image.split(':');
      return { repository, tag, failure, unixMs: Date.parse(record.Status.Timestamp), at: 0 };
    });
  const source: Source = {
    model,
    reach: from === base ? undefined : 'images',
    commands: commands!.map((each) => ({
      ...each,
      lines: each.lines.map((one) => ({ ...one, text: '' })),
      writes: [],
      // The kernel keeps no trace of a connection that a task refused.
      requests: from === base ? each.requests : [],
    })),
    look: async (node, request) => {
      const { path } = request;
      if (path === '/xray/pulls')
        return { status: 200, headers: {}, body: encodeUtf8(JSON.stringify(pulls)) };
      if (/^\/xray\/(?!sandboxes)/.test(path)) throw new Error('not available in real mode');
      if (!path.startsWith('/events')) return whole.look(node, request);
      // The simulator answers this only to a client.
      const curl = `curl -s --unix-socket /var/run/docker.sock 'http://docker${path}'`;
      return {
        status: 200,
        headers: {},
        body: encodeUtf8(cluster.clone().exec(node, curl).stdout),
      };
    },
  };
  const { links, verdict } = await explain(
    source,
    subject ?? { type: 'command', name: String(id) },
  );
  const text = `${links.map(factText).join(' ')} (${verdict})`;
  return {
    text,
    shown: links.map(({ shownBy }) => shownBy.command),
    rules: links.map(({ rule }) => rule),
  };
}

const health = (check: string) =>
  `docker run -d --name app --health-interval 1s --health-timeout 1s --health-cmd '${check}' alpine sleep 99`;

test.each([
  ['docker run -d --name web nginx', /named `web` already existed.*\(cause\)/],
  ['docker run -d -p 8080:80 nginx', /`web` was already using port 8080.*\(cause\)/],
  ['docker run -d --name app alpine', /reads commands from stdin.*\(cause\)/],
  ['docker run -d alpine echo hi', /`echo hi`, finished.*\(cause\)/],
  ['docker run --name app alpine nosuch', /no program named `nosuch`.*\(cause\)/],
  ['docker run -d --name app -p 80:9090 nginx', /9090.*\(cause\)/],
  ['docker run --name app alpine echo hi', /^ \(no-failure\)/],
  ['cat /nosuch', /^`cat \/nosuch` failed with status 1/],
])('%s', async (line, expected) => {
  expect((await chainAfter(line)).text).toMatch(expected);
});

test('a container that was stopped did not finish by itself', async () => {
  const chain = await chainAfter('docker run -d --name app nginx', 'sleep 1; docker stop app', {
    type: 'container',
    name: 'app',
  });
  expect(chain.text).toContain('asked to stop');
});

test.each([
  ['nosuch', /no program named `nosuch`.*\(cause\)/],
  ['sleep 9', /longer than its timeout.*\(cause\)/],
])('the health check %s', async (check, expected) => {
  expect((await chainAfter(health(check), 'sleep 9')).text).toMatch(expected);
});

const swarm = new InlineCluster({ nodes: 2, engineVersion: '20.10.24' });
swarm.exec('node1', 'docker swarm init --advertise-addr eth0');
swarm.exec('node2', '$(ssh node1 docker swarm join-token worker | grep token)');
const service = (rest: string) =>
  `docker service create -d --name web --constraint node.role==worker ${rest}; sleep 15`;
const CURL = 'curl 127.0.0.1:8080';

test.each([
  [service('ngnix:1.28'), /couldn't pull it.*`nginx:1.28`.*\(cause\)/],
  [service('nginx:1.99'), /no public image with that name and tag\. \(cause\)/],
  [
    `docker pull -q alpine; docker tag alpine mine; ${service('mine')}`,
    /exists only on `node1`.*\(cause\)/,
  ],
  [service('nowhere.test/app'), /couldn't pull it\. \(unknown\)/],
  [
    `${service('nginx')}; docker service update --image nginx:1.99 web`,
    /is paused.*no public image.*\(cause\)/,
  ],
  [`${service('-p 8080:8080 nginx')}; ${CURL}`, /`nginx` listens on 80.*`8080:8080`.*\(cause\)/],
  [`${service('-p 8080:80 nginx:1.99')}; ${CURL}`, /no running task.*no public image.*\(cause\)/],
  [
    service('--health-cmd nosuch --health-interval 1s nginx'),
    /health check.*no program named `nosuch`.*\(cause\)/,
  ],
])('a service: %s', async (line, expected) => {
  expect((await chainAfter(line, 'sleep 1', undefined, swarm)).text).toMatch(expected);
});

test("a task's error doesn't say why its pull failed, but the record does", async () => {
  const limited = await chainAfter(
    service('nginx:1.99'),
    'sleep 1',
    undefined,
    swarm,
    'rate-limit',
  );
  expect(limited.text).toMatch(/couldn't pull it.*Docker Hub's pull limit.*\(cause\)/);
  expect(limited.shown).toContain('tail -n 30 /var/log/dockerd.log');
  const unrecorded = await chainAfter(service('nginx:1.99'), 'sleep 1', undefined, swarm, '');
  expect(unrecorded.text).not.toContain('no public image');
});

test.each([
  ['program missing on a real node', 'nosuch', base],
  ['unexplained error output', 'cat /nosuch', base],
  ['refused on a real node', 'curl localhost:81', base],
  ['refused by a real mesh', `${service('-p 8080:8080 nginx')}; ${CURL}`, swarm],
])('the example of the rule "%s"', async (rule, line, from) => {
  expect((await chainAfter(line, 'sleep 1', undefined, from)).rules).toContain(rule);
});

test('a node that joins its own address', async () => {
  const cluster = swarm.clone();
  const token = cluster.exec('node1', 'docker swarm join-token -q worker').stdout.trim();
  cluster.exec('node2', 'docker swarm leave');
  cluster.exec('node2', `docker swarm join --token ${token} 192.168.0.12:2377`);
  const whole = sourceOf(cluster);
  const typed = whole.commands!.at(-1)!;
  const error =
    'Error response from daemon: rpc error: code = Unavailable desc = connection error: desc = ' +
    '"transport: Error while dialing dial tcp 192.168.0.12:2377: connect: connection refused"';
  const docker = typed.docker.map((call) => ({ ...call, error }));
  const source: Source = {
    model: whole.model,
    commands: [{ ...typed, docker, apiErrors: [], writes: [] }],
    look: (node, request) =>
      request.path.startsWith('/xray/')
        ? Promise.reject(new Error('not available in real mode'))
        : whole.look(node, request),
  };
  const { links, verdict } = await explain(source, { type: 'command', name: String(typed.id) });
  expect([verdict, links.at(-1)!.fact.kind]).toEqual(['cause', 'join-own-address']);
});
