/** The parts of the core that mutation testing measures, and the selection of files from the command line. */
import { isTest } from '../import-rule.ts';

export interface Part {
  readonly name: string;
  /** Files and folders. */
  readonly sources: readonly string[];
  /** The quick tests that have to notice a change, as a glob. */
  readonly tests: string;
}

export const PARTS: readonly Part[] = [
  { name: 'raft', sources: ['src/cluster/raft'], tests: 'src/cluster/raft/*.test.ts' },
  {
    name: 'scheduler',
    sources: ['src/cluster/swarm/scheduler'],
    tests: 'src/cluster/swarm/scheduler/*.test.ts',
  },
  {
    name: 'gossip',
    sources: ['src/cluster/gossip/prober.ts', 'src/cluster/gossip/suspicion.ts'],
    tests: 'src/cluster/gossip/{prober,suspicion}.test.ts',
  },
  {
    name: 'union-fs',
    sources: ['src/docker/engine/files/union-fs.ts'],
    tests: 'src/docker/engine/files/union-fs*.test.ts',
  },
];

const isWithin = (file: string, path: string) => file === path || file.startsWith(`${path}/`);

/** The part's source files among `modules` that are at or below one of `paths`. */
export function filesOf(
  part: Part,
  paths: readonly string[],
  modules: readonly string[],
): string[] {
  return modules.filter(
    (file) =>
      !isTest(file) &&
      part.sources.some((source) => isWithin(file, source)) &&
      paths.some((path) => isWithin(file, path)),
  );
}
