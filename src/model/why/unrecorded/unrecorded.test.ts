/** Explanations from what a real node offers: the Engine API, its sockets, and a shell's shorter trace. */
import { expect, test } from 'vitest';
import { explain, factText, type Source } from '..';
import type { Subject } from '../chain';
import { InlineCluster } from '../../../host/inline';
import { encodeUtf8 } from '../../../lib/base';
import { sourceOf } from '../../../testing/why-cases';

const base = new InlineCluster({ nodes: 1 });
base.exec('node1', 'docker pull alpine; docker run -d --name web -p 8080:80 nginx; sleep 1');

async function chainAfter(line: string, then = 'sleep 1', subject?: Subject) {
  const cluster = base.clone();
  cluster.exec('node1', line);
  const { id } = sourceOf(cluster).commands!.at(-1)!;
  cluster.exec('node1', then);
  const whole = sourceOf(cluster);
  const { model, commands } = whole;
  const source: Source = {
    model,
    commands: commands!.map((each) => ({
      ...each,
      lines: each.lines.map((one) => ({ ...one, text: '' })),
      writes: [],
    })),
    look: async (node, request) => {
      const { path } = request;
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
  return `${links.map(factText).join(' ')} (${verdict})`;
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
  expect(await chainAfter(line)).toMatch(expected);
});

test('a container that was stopped did not finish by itself', async () => {
  const chain = await chainAfter('docker run -d --name app nginx', 'sleep 1; docker stop app', {
    type: 'container',
    name: 'app',
  });
  expect(chain).toContain('asked to stop');
});

test.each([
  ['nosuch', /no program named `nosuch`.*\(cause\)/],
  ['sleep 9', /longer than its timeout.*\(cause\)/],
])('the health check %s', async (check, expected) => {
  expect(await chainAfter(health(check), 'sleep 9')).toMatch(expected);
});
