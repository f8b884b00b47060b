/** The work that Undo and Reset name before they rewind past it, on a simulated node. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { answer } from '../../../testing/dom.ts';
import { readLab } from '../../../labs/texts.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { switchLab } from '../../lab-state/lab-store.ts';
import { host, simulated, startSession } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { noteLine, useCommands } from '../../state/command-store.ts';
import { laterWork } from './undo.ts';
import { askAndReset } from './use-undo.ts';

let terminal: ReturnType<ReturnType<typeof host>['openTerminal']>;

beforeAll(async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline' });
  switchLab(readLab('own', '---\ntitle: Own\n---\n## One\nRead this.\n').lab!, true);
  host().pause();
  terminal = host().openTerminal('node1', 80, 24, { data() {}, closed() {} });
  await pass(3);
});
afterAll(() => host().stop());

async function pass(seconds: number): Promise<void> {
  // Lets typed keys arrive first.
  await syncState();
  await simulated().runTo(useCluster.getState().clock.now + seconds * SECOND_US);
  await syncState();
}

/** As the page's terminal does. */
function enter(line: string): void {
  noteLine('node1', line);
  terminal.write(`${line}\r`);
}

async function slip(): Promise<number> {
  enter('docker volume create slip');
  await pass(1);
  return useCommands.getState().traces!.at(-1)!.id;
}

test('a look is no later work', async () => {
  const id = await slip();
  enter('docker volume ls');
  await pass(1);
  expect(await laterWork(id)).toEqual([]);
});

test.each(['docker volume create later', 'touch note; sleep 5'])(
  '%s is later work from its Return on',
  async (line) => {
    const id = await slip();
    enter(line);
    // The page hasn't heard of the line yet.
    expect(await laterWork(id)).toEqual([line]);
    for (const seconds of [0.005, 1, 10]) {
      await pass(seconds);
      expect(await laterWork(id)).toEqual([line]);
    }
  },
);

test('an added node is later work', async () => {
  const id = await slip();
  await host().addNode();
  await pass(1);
  expect(await laterWork(id)).toEqual(['add node2']);
});

test('Reset names the files and where the old run stays, and Cancel changes nothing', async () => {
  enter('echo mine > note');
  await host().writeFile('node1', '/root/app.py', new Uint8Array(), 0o644);
  await pass(1);
  const resetting = askAndReset();
  expect(await answer('Cancel')).toMatch(/kept in My runs.*echo mine > note.*app\.py/);
  await resetting;
  expect(await laterWork(0)).toContain('app.py');
});
