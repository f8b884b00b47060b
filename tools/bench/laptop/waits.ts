/** How long input waits, and how old the picture is, while Chromium slows the page's thread. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { isAboutLoad } from '../../../src/model/scene/load.ts';
import { DEMOS } from '../../../src/sim/loop/index.ts';
import { effort, median, type Row } from '../row.ts';
import { SCENES, visit } from './scenes.ts';

const FROZEN_MS = 20_000;

const ROUND_TRIP = `new Promise((resolve) => {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = resolve;
  port2.postMessage(0);
}).then(() => 0)`;

/**
 * Logs each picture's age when the next one replaces it. The update that came soonest tells when the cluster's
 * clock showed zero.
 */
const LOG_AGES = `window.ages = [];
let zero = Infinity, shown;
window.MessageChannel = class extends MessageChannel {
  constructor() {
    super();
    this.port1.addEventListener('message', ({ data }) => {
      const clock = Array.isArray(data) && data.findLast(({ kind }) => kind === 'update')?.update.clock;
      if (!clock) return;
      if (clock.paused || clock.speed !== 1 || !window.isSlowed) zero = Infinity;
      zero = Math.min(zero, performance.now() - clock.now / 1000);
      requestAnimationFrame(() => setTimeout(() => {
        if (window.isSlowed && shown) ages.push(performance.now() - zero - shown / 1000);
        shown = clock.now;
      }));
    });
  }
};`;

/** Asks the page's thread for an answer four times a second, and returns how long each one took. */
export async function waitsUntil(
  page: Page,
  scene: string,
  isOver: () => boolean,
): Promise<number[]> {
  const waits: number[] = [];
  while (!isOver()) {
    const sentMs = performance.now();
    const answered = page.evaluate(ROUND_TRIP).catch(() => undefined);
    await Promise.race([answered, sleep(FROZEN_MS, 0, { ref: false })]);
    waits.push(performance.now() - sentMs);
    if (waits.at(-1)! >= FROZEN_MS) throw new Error(`the page froze in the ${scene} scene`);
    await sleep(250);
  }
  return waits;
}

function waitsIn(scene: keyof typeof SCENES, rate: number, seconds: number) {
  return visit(async ({ page, session }) => {
    await page.addInitScript(LOG_AGES);
    await SCENES[scene](page);
    await page.evaluate('window.isSlowed = true');
    await session.send('Emulation.setCPUThrottlingRate', { rate });
    const end = performance.now() + seconds * 1000;
    const waits = await waitsUntil(page, scene, () => performance.now() >= end);
    return { waits, ages: await page.evaluate<number[]>('ages') };
  });
}

export const summary = (ms: readonly number[]) =>
  ms.length === 0 ? 'none' : `${median(ms).toFixed(0)} ms, at most ${Math.max(...ms).toFixed(0)}`;

export async function slowedFourTimes(scenes: readonly (keyof typeof SCENES)[]): Promise<Row[]> {
  const rows: Row[] = [];
  for (const scene of scenes) {
    const { waits, ages } = await waitsIn(scene, 4, effort(45));
    rows.push({
      what: `${scene}, CPU slowed 4×: wait for the page's thread`,
      value: summary(waits),
      aim: '50 ms, at most 500',
      ...(scene === 'gossip' && { figure: 'slow-wait' }),
    });
    // A cluster in which nothing happens reports only its clock, once a second.
    if (scene === 'lab' || scene === 'idle' || scene === 'home') continue;
    rows.push({
      what: 'age of the picture when it is replaced',
      value: summary(ages),
      aim: '500 ms',
      ...(scene === 'gossip' && { figure: 'slow-age' }),
    });
  }
  return rows;
}

/** Plays each demo about load on the stage, from its first beat to its last. */
export async function slowedUnderLoad(): Promise<Row[]> {
  const demos = DEMOS.filter(({ beats }) => isAboutLoad(beats));
  const rows: Row[] = [];
  for (const { name, beats } of demos.slice(0, effort(demos.length, 1))) {
    const waits = await visit(async ({ page, session }) => {
      page.setDefaultTimeout(120_000);
      await page.goto(`?stage=${name}`);
      await page.getByText('Press → to start').waitFor();
      await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
      let isOver = false;
      const present = async () => {
        for (const { caption } of beats.slice(0, effort(beats.length, 1))) {
          await page.keyboard.press('PageDown');
          await page.locator('.stage-beat').getByText(caption).waitFor();
        }
      };
      const [found] = await Promise.all([
        waitsUntil(page, name, () => isOver),
        present().finally(() => (isOver = true)),
      ]);
      return found;
    });
    rows.push({
      what: `demo ${name}, CPU slowed 4×: wait for the page's thread`,
      value: summary(waits),
      aim: 'at most 500 ms',
    });
  }
  return rows;
}

export async function slowedEightTimes(): Promise<Row[]> {
  const rows: Row[] = [];
  for (const scene of ['raft', 'gossip', 'update'] as const) {
    const { waits } = await waitsIn(scene, 8, effort(120, 2));
    const half = Math.ceil(waits.length / 2);
    rows.push({
      what: `${scene}, CPU slowed 8×: wait in the first minute, and in the second`,
      value: `${summary(waits.slice(0, half))}; ${summary(waits.slice(half))}`,
      aim: "doesn't grow",
    });
  }
  return rows;
}
