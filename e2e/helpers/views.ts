/** Browser test helpers that open the views of the cluster. */
import { expect, type Page } from '@playwright/test';

const FOCUSES = ['Services', 'Request', 'Compose'] as const;
const MORE = ['Container runtimes', 'Swarm, Kubernetes and Mesos', 'LinuxKit'] as const;
export const VIEWS = [
  'Overview',
  ...FOCUSES,
  'Raft',
  'Gossip',
  'Layers',
  'Processes',
  ...MORE,
] as const;
type View = (typeof VIEWS)[number];

/** On a phone, brings the picture to the front. */
export async function showPicture(page: Page): Promise<void> {
  if (page.viewportSize()!.width > 720) return;
  await page.getByRole('navigation').getByRole('button', { name: 'Cluster' }).click();
  await expect(page.locator('.canvas')).toBeInViewport({ ratio: 0.99 });
}

export const focusButton = (page: Page, name: (typeof FOCUSES)[number]) =>
  page.getByRole('group', { name: 'Focus' }).getByRole('button', { name });

export async function openView(page: Page, view: View): Promise<void> {
  const focus = FOCUSES.find((name) => name === view);
  if (MORE.some((name) => name === view)) {
    await page.getByRole('button', { name: 'More views' }).click();
    await page.getByRole('menuitemradio', { name: view }).click();
  } else {
    const tabs = page.getByRole('tablist', { name: 'Views', exact: true });
    await tabs.getByRole('tab', { name: focus ? 'Overview' : view }).click();
    if (focus) await focusButton(page, focus).click();
  }
}
