/**
 * Browser test: the parts of a Dockerfile that aren't simulated are reported before the build, both on drop
 * and in the editor.
 */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { dropFolder } from '../helpers/folder-drop.ts';
import { enter, openPage, prompt } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

const DOCKERFILE = `FROM ruby:3.2
COPY . .
RUN rake shop
CMD ["ls"]
`;

test('a Dockerfile is checked before it is built', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await dropFolder(page, 'site', { Dockerfile: DOCKERFILE });
  const told = page.getByRole('status').filter({ hasText: 'in /root/site' });
  await expect(told).toContainText('Dockerfile:3: rake is not simulated');
  await expect(told).toContainText('site may need a placeholder');
  await enter(page, 'edit site/Dockerfile');
  const limits = page.getByRole('region', { name: 'Not simulated' });
  await expect(limits).toContainText('Line 3: rake is not simulated');
  await accessible(page);
});
