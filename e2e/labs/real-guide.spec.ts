/** Browser tests for the stage on real nodes, and for a lost connection to the backend. */
import { expect, test, type WebSocketRoute } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { mockBackend } from '../helpers/mock-backend.ts';
import { openPage, prompt } from '../helpers/terminal.ts';
import { chooseFromMenu } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test("the stage prepares real nodes and types into them, and can't go back", async ({ page }) => {
  const heard = await mockBackend(page, 1);
  await openPage(page, '/?nodes=1&lab=02-images-in-layers');
  await chooseFromMenu(page, 'Present on the stage');
  const programme = page.getByRole('navigation', { name: 'What to show' });
  await expect(
    programme.getByRole('button', { name: ownLab('02-images-in-layers').title }),
  ).toBeFocused();
  await expect(programme.getByRole('heading')).toHaveText(['Step by step']);
  await page.keyboard.press('PageDown');
  await expect(page.getByText('Press → to start')).toBeVisible();
  expect(heard).toEqual([]);
  for (let i = 0; i < 3; i++) await page.keyboard.press('PageDown');
  await expect
    .poll(() => heard.join())
    .toMatch(/writeFile.*docker (image )?build.*node1\$ docker login/s);
  // The presenter can go back only over presentation steps that haven't started yet.
  for (let i = 0; i < 3; i++) await page.keyboard.press('PageUp');
  await expect(page.getByRole('alert')).toHaveText('Real nodes can’t be rewound.');
  await page.keyboard.press('?');
  await expect(page.getByText('Crash the leader')).toBeVisible();
  await expect(page.getByText(/Pause or resume|Replay this moment/)).toHaveCount(0);
});

test('"Save my files" is offered only while the backend is connected', async ({ page }) => {
  let socket: WebSocketRoute | undefined;
  await mockBackend(page, 1, (next) => (socket ? void next.close() : (socket = next)));
  await openPage(page, '/?nodes=1');
  await prompt(page);
  socket!.send(JSON.stringify({ batch: [{ kind: 'notice', text: 'Ten minutes left.' }] }));
  const save = page.getByRole('button', { name: 'Save my files' });
  await expect(save).toBeVisible();
  await socket!.close();
  await expect(
    page.getByText('The connection to the backend was lost. Reconnecting'),
  ).toBeVisible();
  await expect(save).toBeHidden();
});
