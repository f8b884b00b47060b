/** Journeys through an incident, a practice task and a puzzle. */
import { expect } from '@playwright/test';
import { accessible } from '../helpers/accessible.ts';
import { button, run } from '../helpers/class-steps.ts';
import { start, test } from '../helpers/journey.ts';
import { win } from '../helpers/puzzle-steps.ts';
import { enter, openPage, prompt, shows } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

const READY = '.guide-next[aria-disabled="false"]';

test('the picture hides the cause until the incident is resolved', async ({ page }) => {
  await openPage(page, './?lab=36-rollback-failed&variation=4');
  await expect(page.locator('.status-board')).toContainText('tickets 0/1');
  await expect(
    page.locator('.bar-views, .timeline-story, .adviser[data-kind="advice"]'),
  ).toHaveCount(0);
  expect(await page.locator('.app').innerHTML()).not.toContain('license');
  await accessible(page);
  await page.locator('.xterm-helper-textarea').focus();
  await prompt(page);
  await enter(page, 'docker service ps --no-trunc --format {{.Error}} tickets');
  await shows(page, /config \w+ not found/);
  await expect(page.locator('.incident-line')).toHaveText('Open incident');
  await enter(
    page,
    'docker service update -d --config-rm license-v1 --config-add src=license-v2,target=/license tickets',
  );
  await expect(page.locator('.incident-line')).toContainText('Resolved');
  await expect(page.locator('.bar-views')).toBeVisible();
  await test.step('it is open again while its goal is false, and the pass stays', async () => {
    await enter(page, 'docker service scale -d tickets=0');
    await expect(page.locator('.incident-line')).toContainText('Open again');
    await expect(page.locator(READY)).toBeVisible();
    await enter(page, 'docker service scale -d tickets=1');
    await expect(page.locator('.incident-line')).toContainText('Resolved');
  });
  await page.locator(READY).click();
  await expect(page.getByRole('region', { name: 'Debrief' })).toContainText('rotated a config');
  await page.getByRole('button', { name: 'Replay the cause' }).click();
  await expect(page.locator('.why-chain li').last()).toContainText('license-v1');
  await expect(page.locator('.canvas-view')).not.toContainText('running');
  await page.getByRole('button', { name: 'Close the explanation' }).click();
  await expect(page.locator('.canvas-view')).toContainText('running');
  await expect(page.getByRole('region', { name: 'Debrief' })).toBeVisible();

  await test.step('typing during the replay leaves a way back to the fix', async () => {
    await page.getByRole('button', { name: 'Replay the cause' }).click();
    await expect(page.locator('.why-chain li').last()).toContainText('license-v1');
    await page.locator('.xterm-helper-textarea').focus();
    await enter(page, 'docker service ls');
    await shows(page, /tickets +replicated +0\/1/);
    await button(page, 'Back to the original').click();
    await expect(page.locator('.canvas-view')).toContainText('running');
    await expect(page.getByRole('region', { name: 'Debrief' })).toBeVisible();
  });
});

test('a practice task, a missed prediction and a puzzle are solved', async ({ page }) => {
  await test.step('a solved task leads to the next one', async () => {
    await openPage(page, '/');
    await page.getByRole('link', { name: 'Find your level' }).click();
    await expect(page.locator('.guide-body')).toContainText('Task 1 of 5');
    await expect(page.locator(READY)).toBeVisible();
    await run(page, 'docker run -d --name shop -p 8080:80 nginx');
    await button(page, 'Next step').click();
    await expect(page.locator('.practice-offer')).toBeVisible();
    expect(await page.evaluate(() => localStorage.getItem('drydock.labs'))).toContain(
      '"isUnaided":true',
    );
  });

  await test.step('a missed prediction is asked again at the end of a lab', async () => {
    const body =
      '---\nformat: 2\nnodes: 1\n---\n## Add\n~~~predict\nWhat is the sum?\n- [ ] 3\n- [x] 4\n~~~\n~~~run\nexpr 2 + 2\n~~~\n';
    await page.route('/sum.md', (route) => route.fulfill({ body }));
    await start(page, '/?nodes=1&lab=sum.md');
    await page.getByRole('radio', { name: '3' }).check();
    await button(page, 'Confirm prediction').click();
    await page.locator('.command-run:enabled').click();
    await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'wrong');
    await page.locator(READY).click();
    const again = page.getByRole('region', { name: 'Predictions to try again' });
    await again.getByRole('radio', { name: '4' }).check();
    await button(page, 'Check answer').click();
    await expect(again.getByRole('status')).toContainText('Correct.');
  });

  await test.step('a puzzle gives a hint, and is won and debriefed', async () => {
    await page.goto('/?puzzles');
    await page.getByRole('link', { name: 'Vote twice' }).click();
    await expect(page.locator('.guide-progress [data-state=now]')).toBeVisible();
    await button(page, 'Hint').click();
    await expect(page.locator('[data-hinted=true]')).toBeVisible();
    await win(page, 'double-vote');
    await expect(page.locator('[data-role=leader]')).toHaveCount(2);
    await button(page, 'Replay with the rule on').click();
    await expect(page.locator('[data-role=leader]')).toHaveCount(1);
  });
});
