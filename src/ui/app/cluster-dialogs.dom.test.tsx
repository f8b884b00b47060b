/** The dialogs and forms that act on a cluster. They share one simulated node. */
import { render, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import {
  button,
  click,
  dialog,
  downloaded,
  expectAlert,
  expectText,
  fill,
  textsOf,
  user,
  valueOf,
} from '../../testing/dom.ts';
import { Share } from '../sharing/Share.tsx';
import { simulated, startSession } from '../state/cluster.ts';
import { currentModel } from '../state/cluster-store.ts';
import { readRun } from '../state/run/read-run.ts';
import { AllowPlaceholders } from '../terminal/AllowPlaceholders.tsx';
import { NodeFacts } from '../views/inspector/NodeFacts.tsx';
import { openImage } from '../views/layers/images.ts';
import { openWhatIf } from '../views/what-if/open.tsx';
import { RunsDialog } from '../views/what-if/RunsDialog.tsx';

beforeAll(async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline' });
  simulated().pause();
  const command = 'mkdir app; touch app/main.py; docker run -d --name web alpine sleep 1d; sleep 1';
  await simulated().exec({ node: 'node1', command });
  await waitFor(() => expect(currentModel().detailed[0]!.engine!.containers).toHaveLength(1));
});
afterAll(() => simulated().stop());

test('a shared link and its file have the run and the caption, but no language', async () => {
  history.replaceState(null, '', '?nodes=1&lang=en');
  render(<Share />);
  await dialog('Share this run');
  await waitFor(async () => expect(await valueOf('Link to this run')).toContain('?nodes=1#run='));
  await fill('Caption', 'Watch web');
  await click('Copy the link');
  await expectText('Copied.');
  const link = await navigator.clipboard.readText();
  expect(readRun(link)).toMatchObject({
    run: expect.stringContaining('docker run -d --name web'),
    moment: { caption: 'Watch web' },
  });
  expect(String(await downloaded('Save as a file'))).toBe(link);
});

test('a what-if turns its choices into a script, and refuses a wrong line', async () => {
  openWhatIf();
  await dialog('What if');
  await click('Edit as a script');
  const first = await valueOf('What-if');
  expect(first).toMatch(/^change node1\$ docker .*web/m);
  await click('Edit');
  await user.click(screen.getAllByRole('radio').at(-1)!);
  await click('Edit as a script');
  expect(await valueOf('What-if')).not.toBe(first);
  expect((await button('Compare')).disabled).toBe(false);
  await fill('What-if', first.replace('\n', '\njump\n'));
  await expectAlert('Line 2:');
  expect((await button('Compare')).disabled).toBe(true);
  await click('Close');
  expect(textsOf('dialog')).toEqual([]);
});

test('the offer of placeholders follows the cluster', async () => {
  render(<AllowPlaceholders />);
  await click('Allow placeholders');
  await expectText('Placeholders allowed');
  await simulated().chaos('placeholder off');
  await expectText('Allow placeholders');
  await simulated().chaos('placeholder on');
  await expectText('Placeholders allowed');
});

test('the Layers view loads each image once for all nodes, and retries after a failure', async () => {
  await expect(openImage('node1', 'copy')).rejects.toThrow('No such image');
  const command = 'docker exec web touch /new; docker commit web copy';
  await simulated().exec({ node: 'node1', command });
  const base = await openImage('node1', 'alpine');
  expect(base.layers).toHaveLength(1);
  expect((await openImage('node1', 'copy')).layers).toHaveLength(2);
  expect(await openImage('node2', 'alpine')).toBe(base);
});

test('a comparison of two runs labels each side, and shows a failure', async () => {
  const close = vi.fn();
  const source = {
    use: () => Promise.reject(new Error('No snapshot')),
    hasSeeds: false,
    close: vi.fn(),
  };
  const runs = { at: 0, own: [], lab: [], ownLabel: '--replicas 5', labLabel: '--replicas 1' };
  render(<RunsDialog source={source} runs={runs} close={close} />);
  expect(textsOf('heading')).toEqual([
    'Compare both runs',
    'Your run --replicas 5',
    'The lab’s run --replicas 1',
  ]);
  await expectAlert('No snapshot');
  await click('Close');
  expect(close).toHaveBeenCalled();
});

// This comes last, because it powers off the node.
test("the inspector doesn't claim that a node without power has no images or containers", async () => {
  render(<NodeFacts name="node1" />);
  await expectText(/Images.*alpine/);
  await simulated().chaos('crash node1');
  await expectText('This node is powered off');
  expect(document.body.textContent).not.toMatch(/Images|Containers|docker run/);
});
