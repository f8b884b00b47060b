import { expect, test } from 'vitest';
import { verifyAll } from '../../bin/labs/inline-machines.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { parseLab } from '../format/read-lab.ts';

async function prove(...steps: string[]) {
  const lab = parseLab('x', `---\nmachines: 1\n---\n${steps.join('\n')}`);
  const machines = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  const proofs = await verifyAll(lab, machines);
  return proofs.map(({ title, failures }) => [
    title,
    ...failures.map(({ line, text }) => `${line}: ${text}`),
  ]);
}
const FILE = '```check node1 The file is there\ntest -e /root/a && touch /root/b\n```\n';

test('scripts have no side effects, and setup runs before its step', async () => {
  expect(
    await prove(
      `## One\n${FILE}`,
      '```solution\nnode1$ touch a\n```\n',
      '## Two\n```setup\ntest ! -e b && echo "it\'s" > c\n```\n```solution\nnode1$ cat c\n```\n',
      '```check\nnode1 printed "it\'s"\n```\n',
    ),
  ).toEqual([['One'], ['Two']]);
});

test(
  'reports a check that proves nothing, and one that never passes',
  { tags: ['slow'] },
  async () => {
    expect(await prove(`## One\n${FILE}`, '```setup\ntouch a\n```\n')).toEqual([
      ['One', '5: "The file is there" already passes at the start of this step'],
    ]);
    expect(await prove(`## One\n${FILE}`, '```run\nls\n```\n', '## Two')).toEqual([
      ['One', '5: "The file is there" still fails after the solution has run'],
    ]);
  },
);

test("doesn't type a container's command in the node's shell", async () => {
  const blocks = '```run\nls\n```\n```run node1 inside\nrm -r /bin\n```\n';
  const lab = parseLab('x', `---\nformat: 2\nmachines: 1\n---\n## One\n${blocks}`);
  const [proof] = await verifyAll(lab, new InlineCluster({ seed: 1, nodes: 1, hub: 'real' }));
  expect(proof?.failures).toMatchObject([
    { text: "no container's prompt is open for: rm -r /bin" },
  ]);
});

test('faults occur on schedule, and questions have answers', { tags: ['slow'] }, async () => {
  expect(
    await prove(
      '## One\n```chaos\nat 20s registry down\n```\n```check node1 No image comes\n',
      '! docker pull alpine\n```\n```question\nWhich?\n= node1$ ls /nowhere\n```\n',
      '```run\nls\n```\n',
    ),
  ).toEqual([['One', '4: the answer command failed or printed nothing: node1$ ls /nowhere']]);
});

test(
  'reports a highlighted object that never exists, and an expectation that never comes true',
  { tags: ['slow'] },
  async () => {
    expect(
      await prove(
        '## One\n```show\nhighlight: container:web, image:alpine, container:db\n```',
        '```predict\nWell?\n- [x] yes\nexpect: node1 printed "refused"\n```',
        '```run\ndocker create --name web alpine\n```',
      ),
    ).toEqual([
      [
        'One',
        "5: container:db is highlighted, but doesn't exist during this step",
        '11: the prediction expects "node1 printed "refused"", which never happens',
      ],
    ]);
  },
);

test('checks for volumes, mounts and networks', { tags: ['slow'] }, async () => {
  const step = (command: string, ...checks: string[]) =>
    `## Step\n\`\`\`run\n${command}\n\`\`\`\n\`\`\`check\n${checks.join('\n')}\n\`\`\``;
  const results = await prove(
    step(
      'docker network create n; docker run -d --name web --network n -v data:/v -v /root:/r alpine sleep infinity',
      'volume data exists on node1',
      'container web mounts volume data at /v on node1',
      'container web mounts /root on node1',
      'container web is not in network bridge on node1',
    ),
    step(
      'docker rm -f web; docker volume rm data; docker network rm n; docker rmi alpine',
      'volume data is gone from node1',
      'network n is gone from node1',
      'image alpine is gone from node1',
    ),
    step(
      'docker swarm init --advertise-addr eth0; docker network create -d overlay o; docker service create -d --name s --network o nginx',
      'service s is in network o',
    ),
    step('docker service update -d --network-rm o s', 'service s is not in network o'),
  );
  expect(results).toEqual([['Step'], ['Step'], ['Step'], ['Step']]);
});
