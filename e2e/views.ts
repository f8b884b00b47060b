/** Browser test helpers that open the views of the cluster. */
import { expect, type Page } from '@playwright/test';

export const VIEWS = [
  ...['Topology', 'Services', 'Request', 'Compose'],
  ...['Raft', 'Gossip', 'Layers', 'Containers', 'Beyond'],
] as const;

/** On a phone, brings the picture to the front. */
export async function showPicture(page: Page): Promise<void> {
  if (page.viewportSize()!.width > 720) return;
  await page.getByRole('navigation').getByRole('button', { name: 'Cluster' }).click();
  await expect(page.locator('.canvas')).toBeInViewport({ ratio: 0.99 });
}

export async function openView(page: Page, view: (typeof VIEWS)[number]): Promise<void> {
  await page.getByRole('tab', { name: view, exact: true }).click();
}
