/** `--pull`, and the addresses of public names, on real engines. It runs only inside sandbox.sh. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { publishSmall } from './content.ts';
import { join, run, said, start, withInternet } from './harness.ts';
import { FAULT, SERVERS, STATE } from './places.ts';

withInternet();

test('--pull fills the cache, and wget follows a redirect to another host', async ({ page }) => {
  for (const name of ['library/hello-world', 'library/node:22']) publishSmall(name);
  mkdirSync(`${SERVERS}/git.test`);
  writeFileSync(`${SERVERS}/git.test/tool`, 'The tool\n');
  await start('--online web --pull node:22 --pull node:222'.split(' '));
  await join(page, 'teacher', 1);
  await page.getByRole('button', { name: 'Class', exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText(
    /76 of 100.*Cached at startup: node:22.*Could not pull node:222: there is no such image/,
  );
  await page.screenshot({ path: test.info().outputPath('class.png') });
  await page.keyboard.press('Escape');
  writeFileSync(FAULT, '429');
  expect(await run(page, 'docker run --rm node:22')).toMatch(said('Hello from library/node:22'));

  const moved = 'http://packages.test/moved?to=http://git.test/tool';
  expect(await run(page, `wget -qO- ${moved}`)).toMatch(said('The tool'));
  expect(readFileSync(`${STATE}/audit.log`, 'utf8')).toContain('"connect","about":"git.test:80"');
  const others = `docker run --rm alpine wget -qO- ${moved} 2>&1 | tail -1
    curl -sS https://git.test/tool; chaos registry down; curl -sS https://registry-1.docker.io`;
  expect(await run(page, others)).toMatch(said('The tool.*The tool.*Failed to connect'));
});
