/** The link of every saved run in e2e/golden. */
import { existsSync, readdirSync } from 'node:fs';
import {
  expectedOf,
  goldenPath,
  readGolden,
  runsOf,
} from '../../src/testing/compatibility/golden.ts';

export const GOLDEN_LINKS = readdirSync(goldenPath(''), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .flatMap(({ name: release }) =>
    runsOf(release)
      .filter((run) => existsSync(goldenPath(release, run, 'link.txt')))
      .map((run) => ({
        name: `${release}/${run}`,
        fragment: new URL(readGolden(release, run, 'link.txt')).hash,
        traceHash: expectedOf(release, run).traceHash,
      })),
  );
