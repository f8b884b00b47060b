/** The comparison of `drydock try`'s verdicts and ranges with real engines. */
import type { Prepared } from '../../../src/backend/cluster/prepare.ts';
import { MILLISECOND_US, SECOND_US } from '../../../src/lib/base/index.ts';
import { CONTAINER_START_MS } from '../../../src/model/try/timing.ts';
import { judgeRequests, worstOf } from '../../../src/model/try/verdict.ts';
import { readScenarios, type Measurement } from './play.ts';
import { playReally, simulate } from './sides.ts';

/** Counts don't show the order of a second's requests, so only whole seconds without an answer make an outage. */
function verdictOf({ seconds }: Measurement) {
  const results = seconds.flatMap(([answered, failed], second) =>
    [answered > 0, failed === 0, answered > 0].map((isOk, third) => ({
      sentAt: (second + third / 3) * SECOND_US,
      isOk,
    })),
  );
  return judgeRequests(results).verdict;
}

function compareRow(real: Measurement, simulated: readonly Measurement[]) {
  const times = simulated.map(({ recovery }) => recovery);
  const from = Math.min(...times);
  const to = Math.max(...times);
  return {
    real: verdictOf(real),
    simulated: worstOf(simulated.map(verdictOf)),
    recovery: real.recovery.toFixed(1),
    range: `${from.toFixed(1)} to ${to.toFixed(1)}`,
    within: from <= real.recovery && real.recovery <= to,
  };
}

/** Prints a table of all scenarios, and counts those whose verdicts agree and differ. */
export async function compareOutages(ground: Prepared) {
  const queue = [...readScenarios()];
  const predictions = new Map<string, Measurement[]>();
  for (const [name, lines] of queue) {
    const runs = Object.values(CONTAINER_START_MS).map((ms) =>
      simulate(lines, ms * MILLISECOND_US),
    );
    predictions.set(name, await Promise.all(runs));
  }
  const rows: Record<string, ReturnType<typeof compareRow>> = {};
  const note = (name: string, real: Measurement) => {
    rows[name] = compareRow(real, predictions.get(name)!);
    console.log(`Played ${name}.`);
  };
  await Promise.all(['outages-a', 'outages-b'].map((id) => playReally(ground, id, queue, note)));
  console.table(rows);
  const passed = Object.values(rows).filter(({ real, simulated }) => real === simulated).length;
  return { passed, failed: predictions.size - passed };
}
