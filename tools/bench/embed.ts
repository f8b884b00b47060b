/**
 * Benchmark of the course page in docs/reference/embed.md: the time until its three clusters, started together,
 * reach their initial states, and the heap sizes of the page and of their shared worker.
 */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type BrowserContext, type CDPSession } from '@playwright/test';
import type { DrydockCluster } from '../../src/ui/embed/embed-api.ts';
import { launchOptions, servePage } from './browser.ts';
import { effort, median, type Measurement } from './row.ts';

const LOADS = effort(3);
const TO_WARM_UP = effort(1, 0);
const QUIET_MS = 1000;

/** Milliseconds until all of the page's clusters are ready, and the heap size in bytes at that point. */
async function load(
  context: BrowserContext,
  address: string,
): Promise<{ ms: number; bytes: number }> {
  const page = await context.newPage();
  await page.goto(`${address}course.html`);
  const ms = await page.evaluate(async () => {
    await customElements.whenDefined('drydock-cluster');
    const all = [...document.querySelectorAll('drydock-cluster')] as DrydockCluster[];
    await Promise.all(all.map((cluster) => cluster.state()));
    return performance.now();
  });
  await page.waitForTimeout(QUIET_MS);
  const bytes = await heapsOf(await context.browser()!.newBrowserCDPSession());
  await page.close();
  return { ms, bytes };
}

/** Total heap size of all pages and workers, after garbage collection. */
export async function heapsOf(session: CDPSession): Promise<number> {
  const { targetInfos } = await session.send('Target.getTargets');
  let sum = 0;
  for (const { targetId, type, url } of targetInfos) {
    if (!/page|worker/.test(type) || !url.startsWith('http')) continue;
    const { sessionId } = await session.send('Target.attachToTarget', { targetId });
    const ask = (id: number, method: string) =>
      new Promise<{ readonly usedSize?: number }>((resolve) => {
        session.on('Target.receivedMessageFromTarget', (told) => {
          const answer = JSON.parse(told.message) as { readonly id?: number; result: object };
          if (told.sessionId === sessionId && answer.id === id) resolve(answer.result);
        });
        const message = JSON.stringify({ id, method });
        void session.send('Target.sendMessageToTarget', { sessionId, message });
      });
    await ask(1, 'HeapProfiler.collectGarbage');
    sum += (await ask(2, 'Runtime.getHeapUsage')).usedSize ?? 0;
  }
  return sum;
}

export const measureEmbed: Measurement = async () => {
  const server = await servePage();
  const course = readFileSync('docs/examples/course-page.html', 'utf8');
  writeFileSync(join(server.outDir, 'course.html'), course.replace('drydock/embed.js', 'embed.js'));
  using profile = mkdtempDisposableSync(join(tmpdir(), 'drydock-profile-'));
  const context = await chromium.launchPersistentContext(profile.path, await launchOptions());
  try {
    const loads: Awaited<ReturnType<typeof load>>[] = [];
    for (let i = 0; i < TO_WARM_UP + LOADS; i++) loads.push(await load(context, server.address));
    const warm = loads.slice(TO_WARM_UP);
    const seconds = median(warm.map(({ ms }) => ms)) / 1000;
    const megabytes = median(warm.map(({ bytes }) => bytes)) / 2 ** 20;
    const what = 'three embedded clusters';
    return [
      { what: `${what}, all ready, warm`, value: `${seconds.toFixed(1)} s`, aim: '' },
      { what: `${what}: heaps of page and worker`, value: `${megabytes.toFixed(0)} MB`, aim: '' },
    ];
  } finally {
    await context.close();
    await server.close();
  }
};
