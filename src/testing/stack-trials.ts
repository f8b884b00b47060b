/** Helpers for tests and benchmarks that play failures on a stack. */
import { readFileSync } from 'node:fs';
import { InlineCluster } from '../host/inline/index.ts';
import { readStack, type StackInput, type StackPlan } from '../model/stack/index.ts';
import type { Pool } from '../model/try/index.ts';

export const exampleStack = (name: string): string =>
  readFileSync(new URL(`../../docs/stacks/${name}.yml`, import.meta.url), 'utf8');

/** A file whose right report is easy to miss. Its first line says why. */
export const trickyStack = (name: string): string =>
  readFileSync(new URL(`../../e2e/stacks/${name}.yml`, import.meta.url), 'utf8');

export function planOf(text: string, settings: Partial<StackInput> = {}): StackPlan {
  const reading = readStack({ files: { 'stack.yml': text }, main: 'stack.yml', ...settings });
  if (reading.kind !== 'plan') throw new Error(JSON.stringify(reading));
  return reading.plan;
}

export const inlinePool = (size = 1): Pool => ({
  size,
  open: (scenario) => Promise.resolve(new InlineCluster(scenario).sandbox()),
});
