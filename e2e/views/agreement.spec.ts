/** Shows the same states on the stage, in the Overview and in the Raft view, and compares what they draw. */
import { expect, test, type Page } from '@playwright/test';
import { drop } from '../helpers/folder-drop.ts';
import { openPage, prompt } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const ALL = ['node1', 'node2', 'node3'];

/** The faults accumulate. `quorum` is the count of the best side; `tasks` has the running and the stale ones. */
const STATES = [
  { faults: [], hasLeader: true, quorum: '3/3: quorum', without: [], tasks: [3, 0] },
  {
    faults: ['cut node1 to node3', 'cut node2 to node3'],
    hasLeader: true,
    quorum: '2/3: quorum',
    without: ['node3'],
    tasks: [3, 1],
  },
  {
    faults: ['cut node2 to node1'],
    hasLeader: false,
    quorum: '1/3: no quorum',
    without: ALL,
    tasks: [3, 1],
  },
];

const block = (kind: string, ...lines: string[]) => `~~~${kind}\n${lines.join('\n')}\n~~~\n`;

const DEMO = [
  '---\nformat: 2\ntype: demo\ntitle: Agreement\nmanagers: 3\n---\n',
  block('play', 'node1$ docker service create -q --name web --replicas 3 nginx:1.28'),
  ...STATES.flatMap(({ faults }, i) => [
    `## Managers ${i}.\n`,
    block('show', 'view: raft'),
    block('play', ...faults.map((fault) => `chaos ${fault}`), `node1$ sleep ${i === 0 ? 1 : 40}`),
    `## Tasks ${i}.\n`,
    block('show', 'view: overview'),
    block('play', 'node1$ sleep 1'),
  ]),
].join('');

const nodesIn = (page: Page, selector: string) =>
  page
    .locator(selector)
    .evaluateAll((all) => all.map((each) => each.getAttribute('data-object')!.slice(5)).sort());

/** For each selector, the number of matches in each node. */
const countsIn = (page: Page, root: string, ...selectors: string[]) =>
  Promise.all(
    selectors.map((tile) =>
      Promise.all(
        ALL.map((node) => page.locator(`${root} [data-object="node:${node}"] ${tile}`).count()),
      ),
    ),
  );

test('the stage, the Overview and the Raft view agree on leader, quorum and tasks', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, './?nodes=3');
  await prompt(page);
  await drop(page, 'agreement', { 'agreement.md': DEMO }, 'agreement.md');
  await expect(page.getByText('Press → to start')).toBeVisible({ timeout: 120_000 });
  const next = async (caption: string) => {
    await page.keyboard.press('0');
    await page.keyboard.press('PageDown');
    await expect(page.locator('.stage-beat')).toHaveText(caption);
  };
  for (const [i, { hasLeader, quorum, without, tasks }] of STATES.entries()) {
    const leaders = hasLeader ? ['node1'] : [];
    await next(`Managers ${i}.`);
    await expect(page.locator('.scene-picture [data-object^="partition:"]')).toHaveText(quorum);
    expect(await nodesIn(page, '.scene-picture [data-role="leader"]')).toEqual(leaders);
    if (hasLeader)
      expect(
        await nodesIn(page, '.scene-picture [data-node]:has-text("no quorum") [data-role]'),
      ).toEqual(without);
    await next(`Tasks ${i}.`);
    const staged = await countsIn(
      page,
      '.scene-picture',
      '[data-object="task:running"]',
      '[data-object="task:stale"]',
    );
    expect(staged.map((counts) => counts.reduce((a, b) => a + b))).toEqual(tasks);

    await page.keyboard.press('1');
    await expect
      .poll(() =>
        countsIn(
          page,
          '.swarm',
          '.swarm-tile[data-disc="running"]:not([data-mark="stale"])',
          '.swarm-tile[data-mark="stale"]',
        ),
      )
      .toEqual(staged);
    expect(await nodesIn(page, '.node-box[data-rank="leader"]')).toEqual(leaders);
    expect(await nodesIn(page, '.node-box:has(.node-name[aria-label*="no quorum"])')).toEqual(
      without,
    );

    await page.keyboard.press('2');
    await expect(page.locator('.raft .board-side').first()).toHaveAccessibleName(
      new RegExp(`${quorum.replace('/', ' of ')}$`),
    );
    expect(await nodesIn(page, '.raft .board-disc[data-role="leader"]')).toEqual(leaders);
    expect(await nodesIn(page, '.raft [data-troubled="true"] .board-disc')).toEqual(without);
  }
});
