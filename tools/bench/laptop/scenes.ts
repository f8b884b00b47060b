/** The scenes of the slow-laptop benchmark, each in a new page at the size of a school laptop's window. */
import { chromium, type Browser, type CDPSession, type Page } from '@playwright/test';
import { serveSlowly } from '../../slow-site.ts';
import { builtPage, launchOptions } from '../browser.ts';
import { effort } from '../row.ts';

const pause = (page: Page, seconds: number) => page.waitForTimeout(effort(seconds * 1000, 300));

export async function enter(page: Page, line: string, seconds: number): Promise<void> {
  await page.locator('.xterm:visible').first().click();
  await page.keyboard.insertText(line);
  await page.keyboard.press('Enter');
  await pause(page, seconds);
}

async function openSwarm(page: Page, nodes: number): Promise<void> {
  await page.goto(`?nodes=${nodes}&managers=3`);
  const last = page.locator(`[data-object="node:node${nodes}"]`).first();
  await last.getByText(/manager|worker/).waitFor({ timeout: 120_000 });
  await pause(page, 2);
}

export async function serveTraffic(page: Page, nodes: number, replicas: number, rate: number) {
  await openSwarm(page, nodes);
  const service = `docker service create -d --name web --replicas ${replicas} -p 80:80 nginx:1.26`;
  await enter(page, `${service}; sleep 10; chaos traffic 80 ${rate}`, 13);
}

const partition = (view: string) => async (page: Page) => {
  await serveTraffic(page, 5, 6, 10);
  await page.getByText(view, { exact: true }).first().click();
  await enter(page, 'chaos partition node1,node4 / node2,node3,node5', 1);
};

export const SCENES = {
  home: async (page) => {
    await page.goto('');
    await pause(page, 10);
  },
  lab: async (page) => {
    await page.goto('?lab=01-first-container');
    await pause(page, 4);
    await enter(page, 'docker run -d --name web nginx', 8);
  },
  idle: async (page) => {
    await openSwarm(page, 3);
    await enter(page, 'docker service create -d --name web --replicas 3 nginx', 10);
  },
  overview: partition('Overview'),
  raft: partition('Raft'),
  gossip: partition('Gossip'),
  update: async (page) => {
    await serveTraffic(page, 7, 30, 50);
    await enter(page, 'docker service update --image nginx:1.27 --update-parallelism 3 web', 1);
  },
} satisfies Record<string, (page: Page) => Promise<void>>;

export interface Visit {
  readonly browser: Browser;
  readonly page: Page;
  readonly session: CDPSession;
}

/** Serves a built page, by default this checkout's, and calls `use` with an empty tab. */
export async function visit<T>(use: (visit: Visit) => Promise<T>, folder?: string): Promise<T> {
  const site = await serveSlowly(folder ?? (await builtPage()), Infinity);
  const browser = await chromium.launch(await launchOptions());
  try {
    const viewport = { width: 1366, height: 657 };
    const page = await browser.newPage({
      baseURL: site.address,
      viewport,
      serviceWorkers: 'block',
    });
    return await use({ browser, page, session: await page.context().newCDPSession(page) });
  } finally {
    await browser.close();
    site.close();
  }
}
