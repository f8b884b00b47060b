/** The shards of the gate (`npm test -- --full`), and those that `--all` adds. */
import { withBuild, withPacks } from './prerequisites';
import { sum, type Outcome } from './reports';
import type { Shard } from './resume';
import { check, playwright, script, vitest } from './runners';
import { staticChecks } from './static-checks';
import { testsReaching } from './unit-tests';

/** The part of each list of cases to run (testing/sample.ts). */
type Cases = 'gate' | 'rest';

/** The tag of the browser tests outside the gate (e2e/helpers/gate.ts). */
const ALL_ONLY = '@all-only';
const LAB_SHARDS = 6;
const JOURNEY_SHARDS = 4;

function unit(name: string, cases: Cases, files: () => string[]): Shard {
  const env = { DRYDOCK_BUILT: '1', DRYDOCK_CASES: cases };
  // The gate has every case of some files, which leaves those files empty in the rest.
  const flags = cases === 'rest' ? ['--passWithNoTests'] : [];
  return { name, run: () => withPacks(() => vitest(name, [...flags, ...files()], env)) };
}

const commands = (name: string, cases: Cases): Promise<Outcome> =>
  vitest(name, ['--config', 'e2e/commands/vitest.config.ts'], { DRYDOCK_CASES: cases });

const built = (name: string, tests: (name: string) => Promise<Outcome>): Shard => ({
  name,
  run: () => withBuild(() => tests(name)),
});

function browser(prefix: string, count: number, ...args: readonly string[]): Shard[] {
  return Array.from({ length: count }, (_, i) =>
    built(`${prefix}-${i + 1}`, (name) => playwright(name, [...args, `--shard=${i + 1}/${count}`])),
  );
}

const sampling = (inLabs: boolean) => () =>
  testsReaching(['src/testing/sample.ts']).filter(
    (file) => file.startsWith('src/labs/') === inLabs,
  );

export const GATE: readonly Shard[] = [
  { name: 'static', run: () => staticChecks() },
  unit('unit', 'gate', () => []),
  built('commands', async (name) =>
    sum([
      await check('download sizes', script('src/testing/check-sizes.ts')),
      await commands(name, 'gate'),
    ]),
  ),
  built('browser', (name) => playwright(name, ['--grep-invert', ALL_ONLY])),
];

export const ALL: readonly Shard[] = [
  ...GATE,
  unit('more-unit', 'rest', sampling(false)),
  unit('more-unit-labs', 'rest', sampling(true)),
  built('more-commands', (name) => commands(name, 'rest')),
  ...browser('more-browser', JOURNEY_SHARDS, '--grep', ALL_ONLY, 'e2e/(?!labs/)'),
  ...browser('more-browser-labs', LAB_SHARDS, '--grep', ALL_ONLY, 'e2e/labs/'),
];
