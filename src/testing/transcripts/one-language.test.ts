/**
 * One script with every spelling, played by each driver. e2e/talks/embed.spec.ts covers the embedded cluster's.
 */
import { expect, test } from 'vitest';
import { verifyAll } from '../../bin/labs/inline-machines.ts';
import { playDemo, playWhatIf } from '../../bin/labs/verify-demo.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { readDemo, readLab } from '../../labs/texts.ts';
import { IMPLIED_VERSION } from '../../api/versions/index.ts';
import { playTranscript } from './play.ts';
import { readTranscript } from './transcript.ts';

/** Each line leaves a trace that a later `wait` needs. */
const SCRIPT = `node2$ docker swarm leave --force; docker swarm join --token {manager-token} {leader}:2377
wait node2 manager node1 Leader
wait The swarm has 2 managers.
leader$ cat > /tmp/a <<EOF
> {leader}
> EOF
node1/b& sleep 1000
wait 1.5s
node1:2^ ^C
wait 1
node1:2$ read -p 'Name: ' name; docker volume create $name-$(cat /tmp/a)
wait 200ms
node1/b> data
wait volume data-node1 exists on node1
wait node2 ok docker node ls
chaos crash node2
wait node2 is switched off`;

function demoWith(blocks: string) {
  const { demo, problems } = readDemo(
    'x',
    `---\ntype: demo\nmanagers: 1\nworkers: 1\n---\n${blocks}`,
  )!;
  expect(problems).toEqual([]);
  return demo!;
}

test('a solution', { tags: ['slow'] }, async () => {
  const { lab, problems } = readLab(
    'x',
    `---\nformat: 2\ntitle: X\nnodes: 2\n---\n~~~setup node1\ndocker swarm init\n~~~\n## One\n~~~solution\n${SCRIPT}\n~~~\n~~~check\nnode2 is switched off\n~~~`,
  );
  expect(problems.filter(({ isError }) => isError)).toEqual([]);
  expect(await verifyAll(lab!, new InlineCluster({ seed: 1, nodes: 2 }))).toMatchObject([
    { proved: 1, failures: [] },
  ]);
});

test('a demo', () => {
  expect(playDemo(demoWith(`## One.\n~~~play\n${SCRIPT}\n~~~`), {})).toMatchObject({
    beats: [{ text: 'One.' }],
    failures: [],
  });
});

test('a what-if, whose slider can be a delay', async () => {
  const whatIf = `A | B\nparameter seconds 4 from 1 to 9\n${SCRIPT}\nwatch\nwait {seconds}s`;
  expect(await playWhatIf(demoWith(`~~~whatif\n${whatIf}\n~~~\n## One.`), IMPLIED_VERSION)).toMatch(
    /: 4 and 4$/,
  );
});

test('a transcript', async () => {
  const transcript = readTranscript(`node1$ docker swarm init\n${SCRIPT}`);
  const { failures, text } = await playTranscript(transcript, {
    settings: { nodes: 2 },
    folder: '.',
    show: () => {},
  });
  expect(failures).toEqual([]);
  expect(text).toContain('node1/b> data\n  data-node1');
  expect(text).not.toContain('within');
});
