/** Browser test: a page in the built-in browser meets the same CORS rules as in a recorded Chromium. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { dropFolder } from '../helpers/folder-drop.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, speed, type } from '../helpers/terminal.ts';
import { CASES, LISTENER, fetchScript } from '../recordings/cors/cases.ts';

test.beforeEach(skipPreloading);

const { cases } = JSON.parse(readFileSync('e2e/recordings/cors/chromium.json', 'utf8')) as {
  cases: Record<string, { requests: string[]; console: string[]; result: string }>;
};

const SERVER = `const { createServer } = require('http');
const requests = [];
createServer((${LISTENER})((line) => requests.push(line))).listen(3000);
createServer((request, response) => {
  response.setHeader('Content-Type', 'text/html');
  response.end(request.url === '/' ? '<h1>Ready</h1>' : JSON.stringify(requests.splice(0)));
}).listen(8080);`;

test('the server, the console and the page see what they see with Chromium', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await dropFolder(page, 'api', { 'server.js': SERVER });
  await speed(page, '10×');
  const run =
    'docker run -d -v /root/api:/api -p 8080:8080 -p 3000:3000 node:22-alpine node /api/server.js';
  await type(page, 'node1', `${run}; until curl -s localhost:8080; do sleep 1; done`, 'Ready');
  await page.getByTitle('Open port 8080 of node1').first().click();
  await expect(page.frameLocator('.web iframe').getByRole('heading')).toHaveText('Ready');
  const app = page.frame({ url: 'about:srcdoc' })!;
  const errors = page.locator('.web-console [data-level="error"] p');
  const logged: string[] = [];
  for (const name of Object.keys(CASES)) {
    const { requests, console: messages, result } = cases[name]!;
    expect(await app.evaluate(fetchScript(name)), name).toBe(result);
    expect(await app.evaluate(`fetch('/requests').then((r) => r.json())`), name).toEqual(requests);
    logged.push(...messages.slice(0, 1));
    await expect(errors).toHaveText(logged);
  }
  // The list keeps following its newest row once it is full.
  await app.evaluate(async () => {
    for (let i = 0; i < 260; i++) await fetch(`/?row=${i}`);
  });
  await expect(page.locator('.web-console').getByText('row=259')).toBeInViewport();
});
