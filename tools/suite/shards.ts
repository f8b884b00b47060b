/** The shards of the gate (`npm test -- --full`), cheapest first, and those that `--all` adds. */
import { withBuild, withPackage, withPacks } from './prerequisites.ts';
import { quickTests, otherTests } from './quick.ts';
import { sum, type Outcome } from './reports.ts';
import type { Shard } from './resume.ts';
import { check, commandTests, gateTests, playwright, script, vitest } from './runners.ts';
import { staticChecks } from './static-checks.ts';
import { unitTests } from './unit-tests.ts';

const LAB_SHARDS = 6;
const OTHER_BROWSER_SHARDS = 5;

const built = (
  name: string,
  tests: (name: string, maxFailures: number) => Promise<Outcome>,
): Shard => ({
  name,
  run: (maxFailures) => withBuild(() => tests(name, maxFailures)),
});

export const GATE: readonly Shard[] = [
  { name: 'static', run: () => staticChecks() },
  { name: 'quick', run: (maxFailures) => gateTests('quick', quickTests(), { maxFailures }) },
  built('commands', async (name, maxFailures) =>
    sum([
      await check('download sizes', script('tools/check-sizes.ts')),
      await commandTests(name, 'gate', maxFailures),
    ]),
  ),
  built('browser', (name, maxFailures) => playwright(name, ['e2e/journeys/'], maxFailures)),
  {
    name: 'unit',
    run: (maxFailures) => withPacks(() => gateTests('unit', otherTests(), { maxFailures })),
  },
];

/** These files run whole, because a test may build on an earlier one. */
function moreUnit(name: string, folders: RegExp): Shard {
  const files = () => unitTests().filter((file) => folders.test(file));
  const env = { DRYDOCK_BUILT: '1', DRYDOCK_CASES: 'all' };
  return { name, run: () => withPacks(() => vitest(name, files(), { env })) };
}

function moreBrowser(prefix: string, count: number, files: string): Shard[] {
  return Array.from({ length: count }, (_, i) => {
    const name = `${prefix}-${i + 1}`;
    return {
      name,
      run: () => withPackage(() => playwright(name, [files, `--shard=${i + 1}/${count}`])),
    };
  });
}

export const ALL: readonly Shard[] = [
  ...GATE,
  moreUnit('more-unit', /^src\/(?!labs\/|testing\/)/),
  moreUnit('more-unit-labs', /^src\/labs\//),
  moreUnit('more-unit-testing', /^src\/testing\//),
  built('more-commands', (name) => commandTests(name, 'all')),
  ...moreBrowser('more-browser', OTHER_BROWSER_SHARDS, 'e2e/(?!labs/|journeys/)'),
  ...moreBrowser('more-browser-labs', LAB_SHARDS, 'e2e/labs/'),
];
