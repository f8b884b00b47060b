/**
 * `npm run test:conformance -- gossip FILE`: compares our gossip implementation with statistics from real and
 * modeled clusters. Formulas must match exactly. Dissemination and failure detection are compared by mean and
 * percentiles, and the timings of real clusters by their range.
 */
import type { GossipCase } from './gossip/case.ts';
import { detectionCases, lossyCrowdCases, type DetectionRecord } from './gossip/detection-cases.ts';
import {
  defaultCases,
  lossCases,
  theoryCases,
  valueCases,
  type LossRecord,
  type MemberlistValues,
} from './gossip/formula-cases.ts';
import { spreadCases, type SpreadRecord } from './gossip/spread-cases.ts';
import { PROMISES, loopbackCases, type LoopbackRecord } from './gossip/whole-cluster-cases.ts';
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';

interface GossipFigures {
  readonly format: string;
  readonly theory?: Readonly<Record<string, unknown>>;
  readonly formulas?: { readonly defaults?: Readonly<Record<string, unknown>> };
  readonly memberlistValues?: readonly MemberlistValues[];
  readonly simulated?: {
    readonly push?: readonly SpreadRecord[];
    readonly firstDetectionPeriods?: readonly DetectionRecord[];
    readonly lossArithmetic?: readonly LossRecord[];
  };
  readonly realMemberlistLoopback?: { readonly runs?: readonly LoopbackRecord[] };
}

function isGossipFile(value: unknown): value is GossipFigures {
  const format = (value as { format?: unknown } | null)?.format;
  return typeof format === 'string' && format.startsWith('swarm-gossip-figures/');
}

function casesOf(figures: GossipFigures): GossipCase[] {
  const {
    theory = {},
    formulas,
    memberlistValues = [],
    simulated,
    realMemberlistLoopback,
  } = figures;
  const losses = simulated?.lossArithmetic ?? [];
  return [
    ...theoryCases(theory),
    ...defaultCases(formulas?.defaults ?? {}),
    ...valueCases(memberlistValues),
    ...lossCases(losses),
    ...spreadCases(simulated?.push ?? []),
    ...detectionCases(simulated?.firstDetectionPeriods ?? []),
    ...lossyCrowdCases(losses),
    ...loopbackCases(realMemberlistLoopback?.runs ?? []),
    ...PROMISES,
  ];
}

export const runGossipFile: OracleRunner = (_file, content, { only, pick, print }) => {
  if (!isGossipFile(content)) return undefined;
  let passed = 0;
  const failed: string[] = [];
  for (const { name, run } of pick(casesOf(content))) {
    if (only.length > 0 && !only.some((prefix) => name.startsWith(prefix))) continue;
    const failures = run();
    if (failures.length === 0) passed++;
    else failed.push(name);
    print(`${failures.length === 0 ? 'ok    ' : 'FAILED'} ${name}`);
    for (const failure of failures.slice(0, 8)) print(`         ${failure}`);
  }
  return { passed, failures: failed };
};
