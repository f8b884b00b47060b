import { expect, test } from 'vitest';
import { parseRun, serializeRun } from '../../../host/index.ts';
import { createHost } from '../../../host/create.ts';
import { InlineCluster } from '../../../host/inline/index.ts';
import { choicesFor, damageOf, playSide, readWhatIf, withValue } from '../../../labs/texts.ts';
import { modelOf } from '../../../model/index.ts';
import { sample } from '../../../testing/sample.ts';
import { whatIfText } from './choice-words.ts';

const INIT = 'docker swarm init';
const WEB = `${INIT}; docker service create -q --name web -p 80:80 nginx`;
const joined = (role: string) =>
  `${INIT}; for n in 2 3; do ssh node$n docker swarm join --token $(docker swarm join-token -q ${role}) node1:2377; done`;

function clusterAfter(command: string) {
  const cluster = new InlineCluster({ seed: 1, nodes: 3, hub: 'real' });
  cluster.runFor(1_000_000);
  cluster.exec('node1', command);
  cluster.runFor(5_000_000);
  return { cluster, choices: choicesFor(modelOf(cluster.report())) };
}

test('the choices fit the cluster', () => {
  expect(clusterAfter('true').choices.faults).toEqual([]);
  const { changes, faults } = clusterAfter(INIT).choices;
  expect([...changes, ...faults].map(({ kind }) => kind)).toEqual([
    'nothing',
    'reboot',
    'crash-leader',
  ]);
});

const PAIRS = [
  { change: 'replicas', fault: 'kill', setup: WEB },
  { change: 'start-first', fault: 'update', setup: WEB },
  { change: 'promote', fault: 'crash-leader', setup: joined('worker') },
  { change: 'election-timeout', fault: 'partition', setup: joined('manager') },
  { change: 'restart-policy', fault: 'reboot', setup: 'docker run -d --name db redis' },
  { change: 'nothing', fault: 'reboot', setup: 'docker run -d -p 8080:80 nginx' },
];

test.each(sample(PAIRS, 3))(
  '$change makes a difference to $fault',
  { tags: ['slow'] },
  async ({ change, fault, setup }) => {
    const { cluster, choices } = clusterAfter(setup);
    const text = whatIfText(
      choices,
      choices.changes.find(({ kind }) => kind === change)!,
      choices.faults.find(({ kind }) => kind === fault)!,
    );
    const whatIf = readWhatIf(text.split('\n'))!;
    const host = createHost('inline', { seed: 1, nodes: 3, hub: 'real', paused: true });
    await host.start();
    await host.loadRun(serializeRun({ ...parseRun(await host.saveRun()), ...cluster.save() }));
    const damage = async (isChanged: boolean) =>
      damageOf(await playSide(host, whatIf, isChanged, whatIf.parameter?.value ?? 0)).value;
    const gain = (await damage(false)) - (await damage(true));
    await host.stop();
    expect(Math.sign(gain)).toBe(change === 'nothing' ? -1 : 1);
  },
);

test("a link's text has the slider's value", () => {
  const text = withValue('A | B\nparameter n 1 from 1 to 5\nwait {n}s', 3);
  expect(readWhatIf(text.split('\n'))!.parameter).toEqual({ name: 'n', value: 3, min: 1, max: 5 });
});
