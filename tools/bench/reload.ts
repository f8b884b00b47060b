/**
 * Benchmark of resuming a saved run after a page reload. The run covers an hour with a three-node swarm and a
 * service, including twenty minutes of `watch docker service ps`. It is recorded in Node.js, then opened from
 * a file and reloaded in headless Chromium.
 */
import { chromium, type Page } from '@playwright/test';
import { createHost } from '../../src/host/create.ts';
import type { HostTerminal } from '../../src/host/index.ts';
import { addressOf } from '../../src/ui/state/run/run-link.ts';
import { launchOptions, servePage } from './browser.ts';
import { effort, type Measurement, type Row } from './row.ts';

const RELOADS = effort(3);
const SECOND_US = 1_000_000;
const KEY_US = 90_000;
const WATCHED_S = effort(1200, 10);
const HOUR_S = effort(3600, 240);

/** Simulates an hour of terminal use, keystroke by keystroke, and returns the saved run. */
async function recordHour(): Promise<string> {
  const host = createHost('inline', { seed: 1, nodes: 3, hub: 'real', speed: 0, paused: true });
  await host.start();
  const nothing = () => undefined;
  const open = (node: string) =>
    host.openTerminal(node, 160, 20, { data: nothing, closed: nothing });
  const first = open('node1');
  const second = open('node2');
  const third = open('node3');
  let at = 5 * SECOND_US;
  await host.runTo(at);
  const press = async (terminal: HostTerminal, key: string, thenUs: number) => {
    terminal.write(key);
    await host.clock();
    await host.runTo((at += thenUs));
  };
  const type = async (terminal: HostTerminal, line: string, thenS: number) => {
    for (const key of line) await press(terminal, key, KEY_US);
    await press(terminal, '\r', thenS * SECOND_US);
  };
  await type(first, 'docker swarm init --advertise-addr eth0', 5);
  const { stdout } = await host.exec({
    node: 'node1',
    command: 'docker swarm join-token -q manager',
  });
  at = (await host.clock()).now;
  for (const terminal of [second, third])
    await type(terminal, `docker swarm join --token ${stdout.trim()} 192.168.0.11:2377`, 5);
  await type(first, 'docker service create --name web --replicas 3 -p 80:80 nginx', 30);
  await type(first, 'watch docker service ps web', WATCHED_S);
  await press(first, '\x03', SECOND_US);
  while (at < (HOUR_S - 60) * SECOND_US)
    await type(second, 'curl -s localhost; docker node ls', 30);
  await host.runTo(HOUR_S * SECOND_US);
  const run = await host.saveRun();
  await host.stop();
  return run;
}

/** Waits until the reloaded page has restored the run. Returns the milliseconds since navigation started. */
async function arrival(page: Page): Promise<number> {
  const at = await page.waitForFunction(
    () => {
      const text = document.querySelector<HTMLElement>('.terminal-screen .xterm-rows')?.innerText;
      const isBusy = document.querySelector('.rewind')?.getAttribute('aria-busy') !== 'false';
      return !isBusy && /\[node\d\] ~ [#$]/.test(text ?? '') ? performance.now() : 0;
    },
    undefined,
    { polling: 'raf', timeout: 240_000 },
  );
  return at.jsonValue();
}

export const measureReload: Measurement = async () => {
  const run = await recordHour();
  const server = await servePage();
  const browser = await chromium.launch(await launchOptions());
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
    await page.goto(`${server.address}?nodes=3`);
    await page.getByRole('button', { name: 'Menu', exact: true }).click();
    await page.getByRole('menuitem', { name: 'My runs' }).click();
    const buffer = Buffer.from(addressOf('http://x/', { run, lines: [] }));
    const file = { name: 'hour.txt', mimeType: 'text/plain', buffer };
    await page.locator('.runs input[type="file"]').setInputFiles(file);
    await page.getByRole('button', { name: 'hour', exact: true }).click();
    await arrival(page);
    const times: number[] = [];
    for (let i = 0; i < RELOADS; i++) {
      await page.reload();
      times.push(await arrival(page));
    }
    const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;
    return [
      {
        what: `time to resume a one-hour run after a reload, best and worst of ${RELOADS}`,
        value: `${seconds(Math.min(...times))}, ${seconds(Math.max(...times))}`,
        aim: 'under 5 s',
      },
      {
        what: 'browser storage used by that run',
        value: `${Math.round(run.length / 1000)} kB`,
        aim: '',
      },
    ] satisfies Row[];
  } finally {
    await browser.close();
    await server.close();
  }
};
