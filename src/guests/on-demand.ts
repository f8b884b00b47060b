/**
 * Programs whose code is lazy-loaded when a node first runs them (listed in parts.ts). The requesting program
 * waits without virtual time advancing. The request is made even if the code is already loaded, to keep runs
 * deterministic.
 */
import type { LoadAnswer, LoadJob } from '../api/index.ts';
import {
  sized,
  sys,
  type Program,
  type ProgramSize,
  type ProgramTable,
  type Sys,
} from '../linux/kernel/index.ts';
import type { NameLists } from './names/name-list.ts';
import type { PartName } from './parts.ts';

export interface Part {
  readonly programs: ProgramTable;
  readonly names?: NameLists;
}

/** Code only, which is the same for all machines. */
const there = new Map<PartName, Part>();

/** The host has loaded a part. */
export function provide(part: PartName, code: Part): void {
  there.set(part, code);
}

/** Undefined if the host can't load the lists. */
export function* loadNames(): Sys<NameLists | undefined> {
  const answer = yield* sys.compute<LoadAnswer>({ load: 'names' } satisfies LoadJob);
  return answer === true ? there.get('names')!.names : undefined;
}

const NOT_THERE = 126;

/** A program of a part; `size` is told beforehand, since a start takes time before the code runs. */
export function onDemand(part: PartName, name: string, size?: ProgramSize): Program {
  const program: Program = function* (start) {
    const job: LoadJob = { load: part };
    // Who goes on from a checkpoint has run here before.
    const answer = start.resume === undefined ? yield* sys.compute<LoadAnswer>(job) : true;
    if (answer !== true) {
      yield* sys.write(2, `${name}: cannot load this program: ${answer.why}\n`);
      return NOT_THERE;
    }
    return yield* there.get(part)!.programs.get(name)!(start);
  };
  return size ? sized(program, size) : program;
}
