/**
 * Classroom tests on real engines: the teacher sees all clusters, messages everyone, inspects one cluster and
 * ends it.
 */
import { expect, test } from '@playwright/test';
import { openPage, type } from '../terminal';
import { joinLink } from './address';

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
  await page.getByRole('link', { name: 'Save my files' }).click();
  expect((await saved).suggestedFilename()).toBe('drydock-files.tar.gz');
  await list.getByRole('button', { name: 'End cluster 1', exact: true }).click();
  await list.getByRole('button', { name: 'End cluster 1: confirm' }).click();
  await expect(page.getByText('Your teacher deleted this cluster')).toBeVisible();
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
  await expect(ada.getByRole('note').filter({ hasText: 'step 1' })).toContainText('golang');
  await expect(panel.getByRole('link', { name: 'View Ada’s cluster' })).toBeVisible();
  await panel.getByRole('button', { name: 'Limits for everyone in 7b' }).click();
  await panel.getByRole('button', { name: 'New link for everyone in 7b' }).click();
  await panel.getByRole('button', { name: 'New link for everyone in 7b: confirm' }).click();
  await expect(ada.getByText('This link is no longer valid')).toBeVisible();
  await panel.getByRole('button', { name: 'Remove everyone in 7b' }).click();
  await panel.getByRole('button', { name: 'Remove everyone in 7b: confirm' }).click();
  await expect(panel.getByText('Ada')).toHaveCount(0);
  await other.close();
});
