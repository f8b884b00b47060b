/** The gate's budget. A cost is an item's share of the gate's time on two cores, counted in reference jobs. */
import { readFileSync } from 'node:fs';
import { pathOf } from '../committed/generator';

/** By test file, or by the name of another step, such as `lint`. */
export type Costs = Readonly<Record<string, number>>;

export const COSTS = 'src/scripts/gate/costs.json';
/** The reference job's time on a 2 GHz Xeon core. */
const JOB_SECONDS = 1.7;
const BUDGET_MINUTES = 25;
/** Only a fresh clone installs the dependencies and the browser, so no run records this cost. */
const SETUP_COST = 40;
const LARGEST_SHOWN = 10;

export const readCosts = (): Costs => JSON.parse(readFileSync(pathOf(COSTS), 'utf8')) as Costs;

export const totalOf = (costs: Costs): number => Object.values(costs).reduce((a, b) => a + b, 0);

/** Drops the test files that aren't among the gate's `files` any more. */
export const currentCosts = (costs: Costs, files: readonly string[]): Costs =>
  Object.fromEntries(
    Object.entries(costs).filter(([item]) => !item.includes('/') || files.includes(item)),
  );

export function checkBudget(recorded: Costs, files: readonly string[]) {
  const costs = currentCosts(recorded, files);
  const minutes = ((SETUP_COST + totalOf(costs)) * JOB_SECONDS) / 60;
  const lines = [
    `The gate costs ${minutes.toFixed(1)} of its ${BUDGET_MINUTES} minutes on two 2 GHz cores.`,
  ];
  const isOver = minutes > BUDGET_MINUTES;
  if (isOver) {
    const largest = Object.entries(costs)
      .sort(([, a], [, b]) => b - a)
      .slice(0, LARGEST_SHOWN);
    lines.push(
      'Make a test cheaper, or leave it to --all (see docs/testing.md). The largest items are:',
      ...largest.map(([item, cost]) => `${(cost * JOB_SECONDS).toFixed(0).padStart(6)} s  ${item}`),
    );
  }
  const unmeasured = files.filter((file) => !(file in costs));
  if (unmeasured.length > 0)
    lines.push(`New test files have no cost yet. Run: npm run gen:gate -- ${unmeasured.join(' ')}`);
  return { isOk: !isOver && unmeasured.length === 0, text: lines.join('\n') };
}
