/** Browser tests for the notices about settings whose effect isn't simulated. */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { embed } from '../helpers/cluster.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { enter, openPage, prompt, shows, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const NOTICE = { name: 'Simulation notice' };
const CREATE = 'docker create --device-read-bps /dev/sda:1mb --device-write-iops /dev/sda:9 alpine';

test('a notice appears once, and chaos limits still lists it after it is dismissed', async ({
  page,
}) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await enter(page, CREATE);
  const notice = page.getByRole('note', NOTICE);
  await expect(notice).toContainText('--device-write-iops');
  await expect(notice.getByRole('link')).toHaveAttribute('href', './manual/limits.html#notices');
  await notice.getByRole('button', { name: 'Next (1/2)' }).click();
  await expect(notice).toContainText('--device-read-bps');
  await accessible(page);
  await notice.getByRole('button', { name: 'Dismiss notices' }).click();
  // Dismissing the notice has returned the focus to the terminal, so these keys go there.
  await page.keyboard.type(`${CREATE}; chaos limits --used\n`);
  await shows(page, '--device-read-bps: ');
  await expect(notice).toBeHidden();
  await type(page, 'node1', 'systemctl stop docker');
  await expect(notice).toContainText('Docker stays stopped');
  await type(page, 'node1', 'systemctl start docker');
  await expect(notice).toBeHidden();
});

test('a large embedded cluster shows the notice of any node, until it is rewound', async ({
  page,
}) => {
  const { cluster } = await embed(page, { nodes: '51' });
  await cluster.run('node40', 'sleep 1');
  const { seconds } = await cluster.state();
  await cluster.run('node40', `sleep 1; ${CREATE}`);
  const notice = page.frameLocator('iframe').getByRole('note', NOTICE);
  await expect(notice).toContainText('--device-write-iops');
  await cluster.seek(seconds);
  await expect(notice).toBeHidden();
});
