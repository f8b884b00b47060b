/** Builders for the examples that several areas of `model/why` have. */
import type { WhyCase } from './why-cases.ts';

/** Each service is a list of its keys. */
export const compose = (services: Record<string, string[]>, rest = '') =>
  Object.entries(services).reduce(
    (text, [name, keys]) => `${text}  ${name}:\n${keys.map((key) => `    ${key}\n`).join('')}`,
    'services:\n',
  ) + rest;

type Slip = [run: string[], kind: WhyCase['kinds'][number], rule: string, fix: string | false];

/** Beginners' mistakes, each explained from the command that made it. */
export const slips = (rows: readonly Slip[]): WhyCase[] =>
  rows.map(([run, kind, rule, cures]) => ({
    name: `${kind}: ${run.at(-1)}`,
    nodes: [3, 2].find((number) => run.join().includes(`node${number}`)) ?? 1,
    run,
    ask: 'last',
    rule,
    kinds: [kind],
    // These two only repeat the error.
    verdict: kind === 'no-container' || kind === 'not-listed' ? 'unknown' : 'cause',
    cures,
  }));
