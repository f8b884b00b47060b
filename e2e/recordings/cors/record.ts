/** Plays cases.ts in a real Chromium, and writes chromium.json. DRYDOCK_BROWSER names the executable. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { runInThisContext } from 'node:vm';
import { chromium } from '@playwright/test';
import { API, CASES, LISTENER, PAGE, fetchScript } from './cases.ts';

async function listen() {
  const server = createServer().listen(0, '127.0.0.1').unref();
  await once(server, 'listening');
  return { server, origin: `http://localhost:${(server.address() as AddressInfo).port}` };
}

const site = await listen();
const api = await listen();
const usual = (text: string) => text.replaceAll(site.origin, PAGE).replaceAll(api.origin, API);
const requests: string[] = [];
const messages: string[] = [];
const listenerFor = runInThisContext(LISTENER.replaceAll(PAGE, site.origin)) as (
  log: (line: string) => void,
) => RequestListener;
site.server.on('request', (_, response) => response.end());
api.server.on(
  'request',
  listenerFor((line) => requests.push(usual(line))),
);

const executablePath = process.env['DRYDOCK_BROWSER'];
const browser = await chromium.launch(executablePath ? { executablePath } : {});
const page = await browser.newPage();
page.on('console', (message) => messages.push(usual(message.text())));
await page.goto(site.origin);
const cases: Record<string, object> = {};
for (const name of Object.keys(CASES)) {
  const result = await page.evaluate<string>(fetchScript(name, api.origin));
  // The console hears of a failure after the page does.
  await page.waitForTimeout(100);
  cases[name] = {
    ...CASES[name],
    requests: requests.splice(0),
    console: messages.splice(0),
    result,
  };
}
const recording = JSON.stringify({ chromium: browser.version(), cases }, null, 2);
writeFileSync(`${import.meta.dirname}/chromium.json`, `${recording}\n`);
await browser.close();
