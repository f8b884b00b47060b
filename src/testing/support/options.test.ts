/** Runs the option tests in e2e/support. */
import { describe, expect, test } from 'vitest';
import type { InlineCluster } from '../../host/inline/index.ts';
import { sample } from '../sample.ts';
import { readSuites } from './cases.ts';
import { prepare, runCase } from './run.ts';

describe.each(readSuites())('$file', (suite) => {
  let base: InlineCluster | undefined;
  for (const each of sample(suite.cases, 12))
    test(`line ${each.line}: ${each.scope} ${each.options.map(({ name }) => name).join(' ')}`, () => {
      expect(runCase((base ??= prepare(suite)), suite, each)).toBeUndefined();
    }, 120_000);
});
