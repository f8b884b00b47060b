import { afterAll, expect, test, vi } from 'vitest';
import { host, simulated, startSession } from '../../state/cluster.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { noteLine } from '../../state/command-store.ts';
import { endStep, record, stopRecording } from './recorder.ts';

const page = vi.hoisted(() => ({ drawn: Promise.resolve() }));

vi.mock(import('../../state/pace.ts'), () => ({ afterDrawing: () => page.drawn }));
vi.mock('../../state/page-store.ts', () => ({ usePage: { getState: () => ({}) } }));
vi.mock('../../state/shells.ts', () => ({ frontShell: () => ({ node: 'node1', slot: 0 }) }));

afterAll(() => host().stop());

const PATIENCE = { timeout: 20_000 };

test('a step has its commands and their checks, even if the page lags behind the terminal', async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline' });
  let screen = '';
  const terminal = host().openTerminal('node1', 80, 24, {
    data: (text) => void (screen += text),
    closed: () => undefined,
  });
  const prompt = () => vi.waitFor(() => expect(screen).toMatch(/ # $/), PATIENCE);
  /** Runs a command and presses a button, while the cluster holds back its updates for a slow frame. */
  const runAndPress = async (line: string, press: () => void) => {
    const { promise: drawn, resolve: endFrame } = Promise.withResolvers<void>();
    page.drawn = drawn;
    await simulated().refresh();
    screen = '';
    noteLine('node1', line);
    terminal.write(`${line}\r`);
    await prompt();
    press();
    endFrame();
    await syncState();
  };
  await prompt();
  let lab = '';
  const write = (text: string) => void (lab += text);
  const countSteps = () => lab.split('## Step').length - 1;
  await runAndPress('docker network create old', () => record(write, countSteps));
  await runAndPress('docker network create web', endStep);
  await runAndPress('docker network rm web', stopRecording);
  await runAndPress('docker network rm old', () => undefined);
  await vi.waitFor(() => expect(lab).toContain('is gone'));
  expect(lab.split('\n').filter((line) => !/^(```.*)?$/.test(line))).toEqual([
    '## Step 1',
    'docker network create web',
    'network web exists on node1',
    '## Step 2',
    'docker network rm web',
    'network web is gone from node1',
  ]);
});
