/** The page's heap during a long run with traffic, at normal speed. DRYDOCK_MINUTES sets the run's length. */
import { effort, type Row } from '../row.ts';
import { enter, serveTraffic, visit } from './scenes.ts';

const MINUTES = Number(process.env['DRYDOCK_MINUTES'] ?? 6);
const PARTS = 6;

export function heapOverTime(): Promise<Row[]> {
  return visit(async ({ page, session }) => {
    await serveTraffic(page, 3, 6, 10);
    const megabytes: string[] = [];
    for (let part = 0; part < PARTS; part++) {
      await page.waitForTimeout(effort((MINUTES * 60_000) / PARTS, 100));
      await session.send('HeapProfiler.collectGarbage');
      const { usedSize } = await session.send('Runtime.getHeapUsage');
      megabytes.push((usedSize / 1e6).toFixed(1));
      // Each update adds events to the page's history.
      await enter(page, 'docker service update -d --force web', 0);
    }
    const what = `the page's heap at ${PARTS} points in ${MINUTES} minutes of traffic and updates`;
    return [{ what, value: `${megabytes.join(', ')} MB`, aim: 'levels off' }];
  });
}
