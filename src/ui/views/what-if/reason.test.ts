import { afterAll, expect, test } from 'vitest';
import { NEWEST_VERSION } from '../../../api/versions';
import { demoNamed } from '../../../host';
import { createHost } from '../../../host/create';
import { playBoth, prepareDemo, readWhatIf } from '../../../labs/texts';
import { sample } from '../../../testing/sample';
import { reasonOf } from './reason';

const host = createHost('inline', {
  seed: 1,
  nodes: 1,
  hub: 'real',
  paused: true,
  engineVersion: NEWEST_VERSION,
});
const started = host.start();
afterAll(() => host.stop());
let prepared = '';

test.each(
  sample(
    [
      [
        'leader-crash',
        'change chaos crash node1',
        /^B: the managers had a quorum, but needed \d+ s/,
      ],
      [
        'leader-crash',
        'chaos crash node1\nchaos crash node2',
        /^Both sides: for \d+ s, no majority of the managers/,
      ],
      ['leader-crash', 'change chaos crash node2', /^Both sides kept their quorum/],
      ['container-killed', 'change chaos crash node2', /^B: up to 33% of the tasks were gone/],
      [
        'container-killed',
        'change node1$ docker service scale -d demo-web=0',
        /^B: for \d s, no container was running/,
      ],
      ['container-killed', 'change node1$ true', /^Both sides always had a running container/],
      ['too-few-replicas', 'change chaos traffic rate 12', /^B: .* needed more CPU time/],
    ],
    7,
  ),
)('in %s, %j has its reason', async (name, lines, reason) => {
  await started;
  if (prepared !== name) await prepareDemo(host, demoNamed(name)!, 1);
  prepared = name;
  const whatIf = readWhatIf(`A | B\n${lines}\nwait 6s`.split('\n'))!;
  expect(reasonOf(await playBoth(host, whatIf, 0), whatIf.titles)).toMatch(reason);
});
