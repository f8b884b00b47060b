/** Browser test helpers that open the views of the cluster. */
import { expect, type Page } from '@playwright/test';
import { chooseFromMenu } from './menu.ts';

const TABS = ['Overview', 'Raft', 'Gossip', 'Layers'];
export const VIEWS = [
  'Overview',
  'App',
  'Services',
  'Request',
  'Compose',
  'Raft',
  'Gossip',
  'Layers',
  'Processes',
  'Container runtimes',
  'Swarm, Kubernetes and Mesos',
  'LinuxKit',
  'Election experiment',
  'Gossip experiments',
] as const;
type View = (typeof VIEWS)[number];

/** On a phone, brings the picture to the front. */
export async function showPicture(page: Page): Promise<void> {
  if (!(await page.evaluate(() => matchMedia('(max-width: 720px) and (pointer: coarse)').matches)))
    return;
  await page.getByRole('navigation').getByRole('button', { name: 'Cluster' }).click();
  await expect(page.locator('.canvas')).toBeInViewport({ ratio: 0.99 });
}

export async function openView(page: Page, view: View): Promise<void> {
  // A guided lab has tabs only for the views that its step names.
  if ((await page.locator('.app[data-calm="true"]').count()) > 0)
    await chooseFromMenu(page, 'Show all views and controls');
  // App is under More until one container has called another.
  const hasTab = view === 'App' && (await page.getByRole('tab', { name: view }).count()) > 0;
  if (!TABS.includes(view) && !hasTab) {
    await page.getByRole('button', { name: 'More views' }).click();
    await page.getByRole('menuitemradio', { name: view }).click();
  } else {
    const tabs = page.getByRole('tablist', { name: 'Views', exact: true });
    await tabs.getByRole('tab', { name: view }).click();
  }
}
