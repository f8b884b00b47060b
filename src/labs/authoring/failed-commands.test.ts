/** Tests of the warning about a lab's commands that fail. */
import { expect, test } from 'vitest';
import { commandFacts } from '../../model/index.ts';
import { labCluster } from '../../testing/lab-cluster.ts';
import { parseLab } from '../format/read-lab.ts';
import { failedCommands } from './failed-commands.ts';
import { verifyLab } from './verify.ts';

const block = (kind: string, text: string) => `~~~${kind}\n${text}\n~~~\n`;
const STOP = block('run node1', 'docker stop cash');
const CAT = block('run node1', 'cat note');
const TEXT = `---\nformat: 2\nnodes: 1\n---\n## One\n${[
  STOP,
  CAT,
  block('run node1', 'touch note'),
  CAT,
  block('run node1 fails', 'docker rm nothing'),
  block('predict', 'Does it work?\n= no'),
  block('run node1', 'docker start nothing'),
].join('')}`;

test('a failed command is flagged until it is removed or marked, unless a prediction asks about it', async () => {
  const cluster = labCluster(parseLab('a', TEXT));
  for await (const { failures } of verifyLab(parseLab('a', TEXT), cluster))
    expect(failures).toEqual([]);
  const runs = cluster.commands!().map(commandFacts);
  const flagged = (text: string, from: 'start' | 'end') =>
    failedCommands(parseLab('a', text), text, runs, from).map(
      ({ line, text }) => `${line}: ${text}`,
    );
  const both = [
    expect.stringMatching(
      /^7: "docker stop cash" failed \(.*No such container: cash\).*add "fails"/,
    ),
    expect.stringMatching(/^10: "cat note" failed/),
  ];
  expect([flagged(TEXT, 'start'), flagged(TEXT, 'end')]).toEqual([both, both]);
  const corrected = TEXT.replace(CAT, '').replace('run node1', 'run node1 fails');
  expect(flagged(corrected, 'end')).toEqual([]);
});
