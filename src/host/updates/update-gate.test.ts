import { expect, test } from 'vitest';
import type { Connection } from '../protocol/connection.ts';
import type { FromCluster, RawUpdate, ToCluster } from '../protocol/messages.ts';
import { inBatches } from '../older/batches.ts';
import { UpdateGate } from './update-gate.ts';

const update = (now: number): FromCluster => ({
  kind: 'update',
  update: { clock: { now } } as RawUpdate,
});
const namesOf = (batch: readonly FromCluster[]) =>
  batch.map((each) => (each.kind === 'update' ? each.update.clock.now : each.kind)).join(' ');

test('terminal output passes held updates, and a rewind does not', () => {
  const sent: string[] = [];
  const gate = new UpdateGate((batch) => sent.push(namesOf(batch)));
  gate.isOn = true;
  gate.pass([update(1)]);
  gate.pass([update(2), { kind: 'terminal', terminal: 'node1.1', data: 'x' }]);
  gate.pass([{ kind: 'rewound', at: 0 }, update(0)]);
  expect(sent).toEqual(['1 draw', 'terminal', '2 rewound']);
  gate.drawn();
  gate.drawn();
  expect(sent.slice(3)).toEqual(['0 draw']);
});

test("an archived build's updates are drawn in batches, and it never gets the page's answers", async () => {
  const received: string[] = [];
  const posted: ToCluster[] = [];
  let send!: (batch: readonly FromCluster[]) => void;
  const connection = await inBatches((receive) => {
    send = receive;
    return Promise.resolve({ post: (batch) => void posted.push(...batch) } as Connection);
  })(
    (batch) => received.push(namesOf(batch)),
    () => undefined,
  );
  for (const now of [1, 2, 3]) send([update(now)]);
  const close = { kind: 'terminal-close', node: 'node1', terminal: 'node1.1' } as const;
  connection.post([{ kind: 'drawn' }, close]);
  expect(received).toEqual(['1 draw', '2 3 draw']);
  expect(posted).toEqual([close]);
});
