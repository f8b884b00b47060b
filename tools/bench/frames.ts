/** Benchmark of the page under load: frame rate, keystroke echo, and the work that a paused page does. */
import { chromium, type Page } from '@playwright/test';
import { launchOptions } from './browser.ts';
import { effort, median, type Row } from './row.ts';

const NODES = effort(7, 2);
const TASKS = effort(30, 2);
const RATE = 50;
const MEASURE_MS = effort(6000, 300);
const KEYS = effort(30, 2);
const ROWS = '.terminal-screen .xterm-rows';

const LOAD = [
  'docker swarm init --advertise-addr eth0',
  'T=$(docker swarm join-token -q worker)',
  `for n in $(seq 2 ${NODES}); do ssh node$n docker swarm join --token $T node1:2377; done`,
  `docker node promote $(seq -f node%g 2 ${Math.min(NODES, 3)})`,
  `docker service create -q --name web --replicas ${TASKS} -p 80:80 nginx:1.25`,
  `chaos traffic 80 ${RATE}`,
  'clear; echo ready-$?',
].join(' && ');

export function framesPerSecond(page: Page): Promise<number> {
  return page.evaluate(async (ms) => {
    const start = performance.now();
    let frames = 0;
    for (; performance.now() - start < ms; frames++) await new Promise(requestAnimationFrame);
    return (frames * 1000) / (performance.now() - start);
  }, MEASURE_MS);
}

/** Milliseconds from a key press until the terminal shows the character. */
export async function echoMs(page: Page): Promise<number> {
  await page.evaluate(`window.echo = new Promise((resolve) =>
    addEventListener('keydown', ({ timeStamp }) => {
      const rows = document.querySelector('${ROWS}');
      const before = rows.textContent;
      new MutationObserver((_, observer) => {
        if (rows.textContent === before) return;
        observer.disconnect();
        resolve(performance.now() - timeStamp);
      }).observe(rows, { childList: true, subtree: true });
    }, { once: true, capture: true })), 0`);
  await page.keyboard.press('x');
  const ms = await page.evaluate<number>('window.echo');
  await page.waitForTimeout(100);
  return ms;
}

async function pausedWork(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Pause time' }).click();
  // Let transitions and the autosave finish.
  await page.waitForTimeout(MEASURE_MS);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const read = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return new Map(metrics.map(({ name, value }) => [name, value]));
  };
  const before = await read();
  await page.waitForTimeout(MEASURE_MS);
  const after = await read();
  const change = (name: string) => after.get(name)! - before.get(name)!;
  const scriptMs = (change('ScriptDuration') * 1000).toFixed(1);
  return `${scriptMs} ms of script, ${change('RecalcStyleCount')} restyles, ${change('LayoutCount')} layouts`;
}

export async function frameRows(address: string): Promise<Row[]> {
  const browser = await chromium.launch(await launchOptions());
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 657 } });
    await page.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
    await page.goto(`${address}?nodes=${NODES}`);
    const rows = page.locator(ROWS).first();
    await rows.getByText('[node1]').waitFor({ timeout: 120_000 });
    await page.waitForTimeout(MEASURE_MS);
    const idle = await framesPerSecond(page);
    await page.locator('.terminal-screen').first().click();
    await page.keyboard.insertText(LOAD);
    await page.keyboard.press('Enter');
    await rows.getByText('ready-0').waitFor({ timeout: 180_000 });
    await page.waitForTimeout(MEASURE_MS);
    const busy = await framesPerSecond(page);
    const echoes: number[] = [];
    for (let key = 0; key < KEYS; key++) echoes.push(await echoMs(page));
    const load = `${NODES} nodes, ${TASKS} tasks, ${RATE} requests a second`;
    const share = `${Math.round((100 * busy) / idle)}% of idle (${idle.toFixed(0)} fps)`;
    const echo = `${median(echoes).toFixed(0)} ms, at most ${Math.max(...echoes).toFixed(0)}`;
    return [
      { what: `frame rate with ${load}`, value: share, aim: 'at least 80%', figure: 'frame-rate' },
      {
        what: 'keystroke echo under that load, median',
        value: echo,
        aim: 'under 50 ms',
        figure: 'key-echo',
      },
      {
        what: `work in ${MEASURE_MS / 1000} s while paused`,
        value: await pausedWork(page),
        aim: 'none',
      },
    ];
  } finally {
    await browser.close();
  }
}
