/** Tests that import third-party lessons and type their commands on simulated nodes. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import { importLab } from '../../labs/import/index.ts';
import { shellName } from '../../labs/lab/lab.ts';
import { verifyAll } from './inline-machines.ts';
import { playInline } from './print-verdicts.ts';

const F = '```';

function labOf(files: Record<string, string>) {
  const lab = parseLab('x', importLab(new Map(Object.entries(files)))!.text);
  return { lab, cluster: new InlineCluster({ seed: 1, nodes: lab.nodes, hub: 'real' }) };
}

async function typed(files: Record<string, string>) {
  const { lab, cluster } = labOf(files);
  const blocks = await playInline(lab, '28', () => cluster);
  return {
    ends: blocks.map(({ command, end }) => `${shellName(command)} ${end}`),
    printed: blocks.map(({ printed }) => printed).join('\n'),
  };
}

test('a server keeps running in the first shell while the second queries it, with each file in the right state', async () => {
  const pre = (how: string, text: string) =>
    `<pre class="file" data-filename="site/index.html" ${how}>${text}</pre>`;
  const { ends, printed } = await typed({
    'index.json': JSON.stringify({
      details: {
        intro: { foreground: 'begin.sh' },
        steps: [{ text: 'a.md' }],
        assets: { host01: [{ file: 'site', target: '~' }] },
      },
    }),
    'assets/site/old/index.html': 'brought',
    'begin.sh': 'cd site\r\ndocker rmi nosuch\r\n',
    'a.md': [
      pre('data-target="replace"', 'one MARK'),
      '`docker run -p 80:80 -v $PWD:/usr/share/nginx/html nginx`{{execute T1}}',
      pre('data-target="insert" data-marker="MARK"', 'two'),
      '`curl docker docker/old/`{{execute T2}}',
      '`less index.html`{{execute}} `docker container prune`{{execute}}',
    ].join('\n\n'),
  });
  expect(ends).toEqual(['node1 well', 'node1 open', 'node1:2 well', 'node1 open', 'node1 well']);
  expect(printed).toContain('one two\nbrought\n');
  expect(printed).toContain('Deleted Containers');
});

test("a second node asks the first node's engine for the token", async () => {
  const { ends, printed } = await typed({
    'index.json': JSON.stringify({
      details: { steps: [{ text: 'a.md' }] },
      environment: { uilayout: 'terminal-terminal' },
      backend: { imageid: 'docker-swarm' },
    }),
    'a.md':
      '`docker swarm init`{{execute}}\n\n' +
      '`docker swarm join host01:2377 --token $(docker -H [[HOST_IP]]:2345 swarm join-token -q worker)`{{execute T2}}',
  });
  expect(ends).toEqual(['node1 well', 'node2 well']);
  expect(printed).toContain('This node joined a swarm as a worker.');
});

test('a collapsed solution becomes a hint and verifies its step', async () => {
  const { lab, cluster } = labOf({
    'index.json': JSON.stringify({ details: { steps: [{ text: 'a.md', verify: 'v.sh' }] } }),
    'v.sh': 'grep -q secret /root/copy',
    'a.md':
      'Make a copy.\n<details><summary>Tip</summary>\nThink of cp.\n</details>\n' +
      `<details><summary>Solution</summary>\n\nCreate \`a.txt\`:\n${F}\nsecret\n${F}\n` +
      '`cp a.txt copy`{{exec T2}}\n</details>',
  });
  const { parts, hints } = lab.steps[0]!;
  expect(parts).toEqual([{ kind: 'prose', markdown: 'Make a copy.' }]);
  expect(hints).toEqual(['Think of cp.', expect.stringContaining('cp a.txt copy')]);
  expect(await verifyAll(lab, cluster)).toEqual([{ title: 'Step 1', proved: 1, failures: [] }]);
});

test(
  'a container.training chapter gets the swarm, registry and folder from the chapters before it',
  { tags: ['slow'] },
  async () => {
    const { ends, printed } = await typed({
      'chapter.md': `## Go on

.lab[
  ${F}bash
  docker node ls --format '{{.ManagerStatus}}' | sort | xargs
  ${F}
  ${F}bash
  curl 127.0.0.1:5000/v2/_catalog; docker compose -f dockercoins.yml config --services 2>/dev/null | wc -l
  ${F}
]

It shows:
${F}
ID  HOSTNAME
${F}
`,
    });
    expect(ends).toEqual(['node1 well', 'node1 well', 'node1 well']);
    expect(printed).toContain('Leader Reachable Reachable');
    expect(printed).toContain('{"repositories":[]}\n5\n');
  },
);
