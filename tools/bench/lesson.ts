/** The time from a Markdown lesson's address to its first command. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { BrowserContext } from '@playwright/test';
import { serveSlowly } from '../slow-site.ts';
import { builtPage, withProfile } from './browser.ts';
import { effort, spread, type Row } from './row.ts';

const ROUNDS = effort(5);
/** Copies of the sample's steps, which make a lesson of 100 commands. */
const COPIES = 20;

async function secondsToOpen(context: BrowserContext, address: string): Promise<number> {
  const page = await context.newPage();
  const start = performance.now();
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(
    () =>
      document.querySelector('.command-run:enabled') &&
      document.querySelector('.xterm-rows')?.textContent.includes('[node1]'),
  );
  const seconds = (performance.now() - start) / 1000;
  await page.close();
  return seconds;
}

export async function measureLesson(): Promise<Row[]> {
  const sample = readFileSync('e2e/golden/lesson-1/week3.md', 'utf8');
  const lesson = sample.slice(sample.indexOf('## ')).repeat(COPIES);
  const site = await serveSlowly(await builtPage(), Infinity);
  const course = createServer((_, response) =>
    response.writeHead(200, { 'Access-Control-Allow-Origin': '*' }).end(lesson),
  );
  const seconds: number[] = [];
  try {
    await once(course.listen(0, '127.0.0.1'), 'listening');
    const { port } = course.address() as AddressInfo;
    const address = `${site.address}?lab=http://127.0.0.1:${port}/week3.md`;
    await withProfile(async (context) => {
      await context.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
      for (let i = 0; i <= ROUNDS; i++) seconds.push(await secondsToOpen(context, address));
    });
  } finally {
    site.close();
    course.close();
  }
  const what = "until a Markdown lesson's first command can be run";
  return [
    { what: `${what}, cold`, value: `${seconds[0]!.toFixed(2)} s`, aim: 'under 3 s' },
    { what: `${what}, warm`, value: spread(seconds.slice(1), ' s'), aim: 'under 3 s' },
  ];
}
