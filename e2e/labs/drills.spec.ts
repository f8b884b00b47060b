/** Browser tests of drills: canceling, typing meanwhile, the guide's solution, and grading. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { FILES_PATH } from '../../src/labs/class/index.ts';
import { button, gridOf, handIn, joinClass, run, shot } from '../helpers/class-steps.ts';
import { addFiles } from '../helpers/gradebook-steps.ts';
import { test } from '../helpers/journey.ts';
import { enter, openPage, shows } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });

test('a run of drills can be canceled, and never blocks typing', async ({ page }) => {
  await openPage(page, '/?lab=ship-on-your-own');
  const drills = page.locator('.drills');
  await page.locator('.guide-next[aria-disabled="false"]').waitFor();
  await button(page, 'Run the drills').click();
  await expect(drills).toContainText('no configuration file provided');
  await button(page, 'More help').click();
  await page.getByRole('menuitem', { name: 'Do it for me' }).click();
  await expect(drills.locator('[data-state="passed"]')).toHaveCount(7, { timeout: 120_000 });
  await drills.locator('button[aria-disabled="false"]').dblclick();
  await expect(drills.getByRole('button')).toHaveText('Cancel');
  await page.locator('.terminal-screen .xterm-helper-textarea').focus();
  await enter(page, 'echo $((6 * 7))');
  await shows(page, /^42$/m);
  await shot(page, 'drills-running');
  await button(page, 'Cancel').click();
  await expect(drills.locator('[data-state="running"]')).toHaveCount(0);
  await expect(drills.locator('[data-state="passed"]')).toHaveCount(7);
});

test('grading replays a drill, although the site is gone by then', async ({
  page: teacher,
  context,
  server,
}) => {
  const { port, code, link } = await server.start('teacher.test');
  await teacher.goto(link);
  const buffer = readFileSync('e2e/golden/format-3/drills.md');
  const lab = { name: 'drills.md', mimeType: 'text/markdown', buffer };
  await teacher.getByLabel('Add your own lab').setInputFiles(lab);
  await button(teacher, 'Make the assignment').click();
  await button(teacher, 'Start in this class').click();
  const student = await context.newPage();
  await student.route(`**${FILES_PATH}`, (route) => route.fulfill({ json: [] }));
  await openPage(student, `http://localhost:${port}/join`);
  await joinClass(student, 'Ann', code);
  await button(student, 'Start Keep the uploads').click();
  await student.locator('.guide-next[aria-disabled="false"]').waitFor();
  await run(student, "sed -i 's|-p|-v html:/usr/share/nginx/html -p|' site/*; sh site/start.sh");
  await shows(student, /^[\da-f]{64}$/m);
  await button(student, 'Run the drills').click();
  await expect(student.locator('.drills [data-state="passed"]')).toHaveCount(2);
  await run(student, 'docker rm -f web');
  await expect(student.locator('.drills')).toContainText('Your deployment has changed');
  const work = await handIn(student);
  await student.close();
  await teacher.getByRole('tab', { name: 'Grade' }).click();
  await addFiles(teacher, { 'ann.json': work });
  await expect.poll(() => gridOf(teacher)).toEqual(['Ann: passed']);
});
