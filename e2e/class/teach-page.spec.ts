/** The teacher's page on a small laptop: the grid of a whole class, and the way through the lab editor. */
import { expect, test } from '@playwright/test';
import { NO_CELL, type Assignment, type Cell, type ToTeacher } from '../../src/labs/class/index.ts';
import { SMALL_LAB } from '../../src/testing/class/small-lab.ts';
import { button } from '../helpers/class-steps.ts';
import { openPage, shows, enter, prompt } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

const ASSIGNMENT: Assignment = {
  drydock: 'assignment',
  version: 1,
  id: 'homework1',
  title: 'Homework',
  allowsHints: true,
  allowsSolutions: false,
  labs: Array.from({ length: 7 }, () => ({ files: [['lab.md', SMALL_LAB]], counted: [0, 1, 2] })),
};

function studentAt(number: number, last: Cell) {
  const cells = [...Array<Cell>(20).fill({ ...NO_CELL, state: 'passed' }), last];
  const status = { assignment: ASSIGNMENT.id, cells, hasHandUp: false, nodes: [] };
  return { id: String(number), name: `Student ${number}`, isOnline: true, status };
}

test('the last student is found stuck on the last of 21 steps', async ({ page }) => {
  const message: ToTeacher = {
    type: 'class',
    code: 'ABC-DEF',
    address: 'http://class.test/join',
    otherAddresses: [],
    formerAddress: undefined,
    assignment: ASSIGNMENT,
    earlier: [],
    students: Array.from({ length: 60 }, (_, i) =>
      studentAt(i + 1, { ...NO_CELL, state: 'working', seconds: i === 59 ? 360 : 0 }),
    ),
  };
  await page.routeWebSocket(/class\/teacher/, (socket) => socket.send(JSON.stringify(message)));
  await page.goto('/?teach#secret');
  await expect(button(page, 'Student 60')).toBeInViewport();
  await button(page, 'Student 60').click();
  await expect(
    page.getByRole('rowheader', { name: /Student 60 21\..*stuck 6 min/ }),
  ).toBeInViewport();
  await expect(page.locator('td[data-look="stuck"]')).toBeInViewport();
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 657 });
    const overflow = (grid: Element) => grid.scrollWidth - grid.clientWidth;
    await expect.poll(() => page.locator('.class-grid').evaluate(overflow)).toBe(0);
  }
});

test('a lab is recorded from Assign, tried, and assigned', async ({ page }) => {
  await openPage(page, '/?teach');
  await page.getByLabel('Title').fill('Week 2');
  await page.getByRole('link', { name: 'Write a lab' }).click();
  await page.locator('.workshop .cm-content').fill('---\nformat: 2\ntitle: Cache\nnodes: 1\n---\n');
  await button(page, 'Record what I do').click();
  await page.locator('.xterm-helper-textarea').first().focus();
  await prompt(page);
  await enter(page, 'docker stop cash');
  const warning = page.getByText('"docker stop cash" failed');
  await expect(warning).toBeVisible();
  await prompt(page);
  await enter(page, 'docker volume create cache');
  await shows(page, '\ncache\n');
  await button(page, 'Stop recording').click();
  await expect(page.locator('.cm-content')).toContainText('volume cache exists');
  await button(page, 'Try it').click();
  await expect(page.getByText('You’re trying your lab.')).toBeVisible();
  await button(page, 'Back to the editor').click();
  await button(page, 'Verify').click();
  await expect(warning).toBeVisible();
  await button(page, 'Assign').click();
  await expect(page.getByRole('group', { name: 'Cache' })).toBeVisible();
  await expect(page.getByLabel('Title')).toHaveValue('Week 2');
});
