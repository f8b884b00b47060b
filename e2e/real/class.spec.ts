/**
 * Classroom tests on real engines: the teacher sees all clusters, messages everyone, inspects one cluster and
 * ends it, and follows the students' progress.
 */
import { expect, test } from '@playwright/test';
import { confirmWith } from '../helpers/confirm.ts';
import { ownLab } from '../../src/testing/own-labs.ts';
import { openPage, type } from '../helpers/terminal.ts';
import { joinLink } from './address.ts';

test('a teacher and a member', async ({ browser, page }) => {
  await openPage(page, `${joinLink()}&nodes=1`);
  await type(page, 'node1', 'echo of a member >/root/mark');
  const other = await browser.newContext();
  const teacher = await other.newPage();
  await openPage(teacher, `${joinLink('teacher')}&nodes=1`);
  await teacher.getByRole('button', { name: 'Class' }).click();
  const list = teacher.getByRole('dialog', { name: 'Your class' });
  await expect(list.getByText('yours')).toBeVisible();
  await list.getByLabel('Announcement to the class').fill('Ten minutes left.');
  await list.getByRole('button', { name: 'Announce' }).click();
  await expect(page.getByRole('status').filter({ hasText: 'Ten minutes left.' })).toBeVisible();
  const opened = other.waitForEvent('page');
  await list
    .getByRole('link', { name: /^View cluster/ })
    .last()
    .click();
  const inside = await opened;
  await expect(page.getByText('Your teacher is viewing this cluster.')).toBeVisible();
  await type(inside, 'node1', 'cat /root/mark', /of a member/);
  const saved = page.waitForEvent('download');
  await page.getByRole('status').getByRole('button', { name: 'Save my files' }).click();
  expect((await saved).suggestedFilename()).toBe('drydock-files.zip');
  await list.getByRole('button', { name: 'End cluster 1', exact: true }).click();
  await confirmWith(teacher, 'End');
  await expect(page.getByText('Your teacher deleted this cluster')).toBeVisible();
  await list.getByRole('button', { name: 'Withdraw' }).click();
  await expect(list.getByRole('button', { name: 'Announce' })).toBeVisible();
  await other.close();
});

test('students have names, and their links can be revoked', async ({ browser, page }) => {
  await openPage(page, `${joinLink('teacher')}&nodes=1`);
  await page.getByRole('button', { name: 'Class' }).click();
  const panel = page.getByRole('dialog', { name: 'Your class' });
  await panel.getByRole('button', { name: 'Add students' }).click();
  await panel.getByLabel('List', { exact: true }).fill('7b');
  await panel.getByLabel('Nodes').fill('1');
  await panel.getByLabel('Names, one per line').fill('Ada\nAda');
  await panel.getByRole('button', { name: 'Create links' }).click();
  await expect(panel.getByRole('alert')).toContainText('"Ada" is listed twice');
  await panel.getByLabel('Names, one per line').fill('Ada\n<b>Bob</b>');
  await panel.getByRole('button', { name: 'Create links' }).click();
  await expect(panel.getByText('<b>Bob</b>')).toBeVisible();
  const link = await panel.getByRole('button', { name: 'Copy link for Ada' }).getAttribute('title');
  const other = await browser.newContext();
  const ada = await other.newPage();
  await openPage(ada, `${link}&lab=03-small-images`);
  await expect(ada.getByRole('note').filter({ hasText: 'step 2' })).toContainText('golang');
  await expect(panel.getByRole('link', { name: 'View Ada’s cluster' })).toBeVisible();
  await panel.getByRole('button', { name: 'Limits for everyone in 7b' }).click();
  await panel.getByRole('button', { name: 'New link for everyone in 7b' }).click();
  await confirmWith(page, 'New link');
  await expect(ada.getByText('This link is no longer valid')).toBeVisible();
  await panel.getByRole('button', { name: 'Remove everyone in 7b' }).click();
  await confirmWith(page, 'Remove and delete work');
  await expect(panel.getByText('Ada')).toHaveCount(0);
  await other.close();
});

test('the teacher follows students in two labs', async ({ browser, page }) => {
  const swarm = ownLab('01-swarm');
  const first = ownLab('01-first-container');
  const join = async (lab: string) => {
    const student = await (await browser.newContext()).newPage();
    await openPage(student, `${joinLink()}&nodes=1&lab=${lab}`);
    await type(student, 'node1', 'echo ready$?', 'ready0');
    return student;
  };
  await openPage(page, `${joinLink('teacher')}&nodes=1`);
  await page.getByRole('button', { name: 'Class' }).click();
  const panel = page.getByRole('dialog', { name: 'Your class' });
  await panel.getByRole('tab', { name: 'Progress' }).click();
  const ahead = await join(swarm.id);
  const wrong = await join(swarm.id);
  const other = await join(first.id);
  await type(ahead, 'node1', 'docker swarm init', 'To add a manager');
  await ahead.getByRole('button', { name: 'Next step' }).click();
  await type(wrong, 'node1', 'docker node ls', 'not a swarm manager');

  // Clusters of earlier tests may still be listed, so this test's students are the last rows.
  const rows = panel.getByRole('region', { name: 'Students by steps' }).locator('tbody tr');
  const cell = (row: number, step: number) => rows.nth(row).locator('td').nth(step);
  await panel.getByLabel('Lab', { exact: true }).selectOption(swarm.id);
  await expect(panel.getByRole('columnheader', { name: swarm.steps[0]!.title })).toBeVisible();
  await expect(cell(-2, 0)).toHaveAttribute('data-look', 'passed');
  await expect(cell(-2, 1)).toHaveAttribute('data-look', 'working');
  await expect(panel.locator('.class-common')).toContainText('not a swarm manager');
  await rows.last().getByRole('button').click();
  const details = panel.getByRole('complementary', { name: 'Student' });
  await expect(details).toContainText('# docker node ls');
  await expect(details).toContainText('node1 is the leader');
  await expect(details.getByRole('link', { name: /^View cluster/ })).toBeVisible();

  await ahead.reload();
  await expect(cell(-2, 1)).toHaveAttribute('data-look', 'none');
  await ahead.getByRole('button', { name: 'Jump ahead', exact: true }).click();
  await expect(cell(-2, 1)).toHaveAttribute('data-look', 'working');
  await expect(cell(-2, 0)).toHaveAttribute('data-look', 'passed');
  await ahead.context().close();
  await expect(cell(-2, 1)).toHaveAttribute('data-look', 'offline');

  await panel.getByLabel('Lab', { exact: true }).selectOption(first.id);
  await expect(panel.getByRole('columnheader', { name: first.steps[0]!.title })).toBeVisible();
  await expect(rows).toHaveCount(1);
  await Promise.all([wrong, other].map((student) => student.context().close()));
});
