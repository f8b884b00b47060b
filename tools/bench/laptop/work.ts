/** The browser's work at full speed, beside that for the built page in the folder that DRYDOCK_BASELINE names. */
import { framesPerSecond } from '../frames.ts';
import { effort, type Row } from '../row.ts';
import { SCENES, visit } from './scenes.ts';

const MEASURE_MS = effort(45_000, 300);

function workIn(scene: keyof typeof SCENES, folder?: string) {
  return visit(async ({ browser, page, session }) => {
    await SCENES[scene](page);
    await session.send('Performance.enable');
    const whole = await browser.newBrowserCDPSession();
    const read = async () => {
      const { metrics } = await session.send('Performance.getMetrics');
      const { processInfo } = await whole.send('SystemInfo.getProcessInfo');
      return {
        seconds: performance.now() / 1000,
        busy: metrics.find(({ name }) => name === 'TaskDuration')!.value,
        cores: processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0),
      };
    };
    const before = await read();
    await page.waitForTimeout(MEASURE_MS);
    const after = await read();
    const share = (key: 'busy' | 'cores') =>
      (after[key] - before[key]) / (after.seconds - before.seconds);
    const frames = await framesPerSecond(page);
    return { busy: share('busy'), cores: share('cores'), frames };
  }, folder);
}

const percent = (share: number) => `${Math.round(100 * share)}%`;

export async function workAtFullSpeed(scenes: readonly (keyof typeof SCENES)[]): Promise<Row[]> {
  const folder = process.env['DRYDOCK_BASELINE'];
  const rows: Row[] = [];
  for (const scene of scenes) {
    const ours = await workIn(scene);
    const baseline = folder === undefined ? undefined : await workIn(scene, folder);
    const relative = (key: keyof typeof ours, aim: string): Row => ({
      what: 'the same, relative to the baseline',
      value: baseline
        ? `${(ours[key] / baseline[key]).toFixed(2)}×`
        : 'set DRYDOCK_BASELINE to the dist of 490d5d50',
      aim,
    });
    if (scene === 'idle') {
      const value = `${ours.cores.toFixed(2)} cores`;
      rows.push(
        { what: 'idle: CPU of the whole browser', value, aim: '', figure: 'idle-cpu' },
        relative('cores', '0.2× or less'),
      );
    } else
      rows.push(
        { what: `${scene}: the page's thread is busy`, value: percent(ours.busy), aim: '' },
        relative('busy', '0.5× or less'),
      );
    rows.push(
      { what: `${scene}: frame rate`, value: `${ours.frames.toFixed(0)} fps`, aim: '' },
      relative('frames', '1×'),
    );
  }
  return rows;
}
