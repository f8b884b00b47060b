/**
 * `npm run test:conformance -- dockerfile`: builds Dockerfiles with the classic builder and with BuildKit, and
 * compares output, exit codes, cache hits and images with the recordings. A case passes if both builders match.
 */
import {
  checkBuildKitCache,
  checkBuildKitErrors,
  checkBuildKitExpansion,
  checkBuildKitResults,
  checkPlain,
} from './dockerfile/buildkit-checkers.ts';
import {
  checkCache,
  checkErrors,
  checkExpansion,
  checkResults,
  type DockerfileCase,
  type Head,
  type Checker,
} from './dockerfile/checkers.ts';
import { DockerfileWorld } from './dockerfile/world.ts';
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';

interface CaseFile {
  readonly topic?: string;
  readonly head: Head;
  readonly cases: readonly DockerfileCase[];
}

function isCaseFile(value: unknown): value is CaseFile {
  const v = value as Partial<CaseFile> | null;
  return Array.isArray(v?.cases) && typeof v.cases[0]?.id === 'string' && v.head !== undefined;
}

/**
 * Selects the functions that check the classic builder's and BuildKit's results, based on which fields the
 * test case has.
 */
function checkersOf(kase: DockerfileCase): { classic?: Checker; buildkit?: Checker } {
  if (kase.steps) return { classic: checkCache, buildkit: checkBuildKitCache };
  if (!kase.classic) return { buildkit: checkPlain };
  if (kase.cmd !== undefined) return { classic: checkErrors, buildkit: checkBuildKitErrors };
  if ('expression' in kase) return { classic: checkExpansion, buildkit: checkBuildKitExpansion };
  return { classic: checkResults, buildkit: checkBuildKitResults };
}

let fresh: DockerfileWorld | undefined;

export const runDockerfileFile: OracleRunner = (_file, content, options, excuses) => {
  if (!isCaseFile(content)) return undefined;
  fresh ??= DockerfileWorld.create();
  let passed = 0;
  const failures: string[] = [];
  for (const kase of content.cases) {
    if (options.only.length > 0 && !options.only.some((p) => kase.id.startsWith(p))) continue;
    const { classic, buildkit } = checkersOf(kase);
    const flaws = classic?.(fresh.clone(), kase, content.head, excuses) ?? [];
    const same = kase.steps
      ? kase.steps[0]?.buildkit
      : (kase.buildkit ?? kase.stderr ?? kase.screen);
    if (buildkit && same !== undefined)
      for (const flaw of buildkit(fresh.clone(true), kase, content.head, excuses))
        flaws.push(`buildkit ${flaw}`);
    if (flaws.length === 0) passed++;
    else {
      failures.push(kase.id);
      options.print(`FAIL ${kase.id}`);
      for (const flaw of flaws) options.print(`    ${flaw}`);
    }
  }
  return { passed, failures };
};
