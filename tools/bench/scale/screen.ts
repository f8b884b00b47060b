/** Benchmark of the page with a large cluster on screen: its frame rate and keystroke echo. */
import { chromium, type Page } from '@playwright/test';
import { launchOptions, servePage } from '../browser.ts';
import { echoMs, framesPerSecond } from '../frames.ts';
import { effort, median, spread, type Row } from '../row.ts';

const NODES = effort(1000, 60);
const ROUNDS = effort(3);
const KEYS = effort(10);
const PATIENCE_MS = 300_000;

async function repeat(times: number, measure: () => Promise<number>): Promise<number[]> {
  const values: number[] = [];
  while (values.length < times) values.push(await measure());
  return values;
}

/** Measures the frame rate while typing in a terminal. `provoke` runs at the start of each round. */
async function rowsFor(
  page: Page,
  state: string,
  idle: number,
  provoke?: () => Promise<void>,
): Promise<Row[]> {
  const echoes: number[] = [];
  const shares = await repeat(ROUNDS, async () => {
    await provoke?.();
    await page.locator('.terminal-screen').first().click();
    const frames = framesPerSecond(page);
    for (let key = 0; key < KEYS; key++) {
      await page.waitForTimeout(400);
      echoes.push(await echoMs(page));
    }
    await page.keyboard.press('Control+u');
    return (100 * (await frames)) / idle;
  });
  const what = `${NODES.toLocaleString('en')} nodes on screen, ${state}`;
  return [
    {
      what: `${what}: share of the idle frame rate`,
      value: spread(shares, '%'),
      aim: 'at least 50%',
    },
    { what: `${what}: keystroke echo`, value: spread(echoes, ' ms'), aim: 'under 50 ms' },
  ];
}

export async function measureScreen(): Promise<Row[]> {
  const browser = await chromium.launch(await launchOptions());
  const { address, close } = await servePage();
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 657 } });
    const press = (name: string) => page.getByRole('button', { name }).click();
    page.setDefaultTimeout(PATIENCE_MS);
    await page.addInitScript(() => localStorage.setItem('drydock.renderer', 'dom'));
    await page.goto(`${address}?nodes=3`);
    await page.getByText('[node1]').first().waitFor();
    const idle = median(await repeat(ROUNDS, () => framesPerSecond(page)));

    await page.goto(`${address}?nodes=${NODES}&managers=3`);
    await press('Deploy a service');
    await page.locator('.racks-service', { hasText: `${NODES.toLocaleString('en')}/` }).waitFor();
    const rows = await rowsFor(page, 'one task each', idle);
    await page.getByRole('tab', { name: 'Gossip' }).click();
    rows.push(...(await rowsFor(page, 'rumors', idle, () => press('Power off a node'))));
    await page.getByRole('tab', { name: 'Overview' }).click();
    await press('Roll out an update');
    return [...rows, ...(await rowsFor(page, 'rolling update', idle))];
  } finally {
    await browser.close();
    await close();
  }
}
