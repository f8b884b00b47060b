/** The fallback for an executable that names a program missing from the program table. */
import { english } from '../../lib/base/index.ts';
import * as sys from './sys.ts';
import type { ProcessStart, Sys } from './syscalls.ts';

/** Exit code for anything that is not simulated. */
const NOT_SIMULATED = 125;

export function* unknownProgram(start: ProcessStart): Sys<number> {
  const path = start.argv[0] ?? '';
  const name = path.slice(path.lastIndexOf('/') + 1);
  yield* sys.sayNotSimulated(`${name}: not simulated: Drydock does not know this program\n`);
  yield* sys.notice(name, english`Drydock doesn't simulate this.`);
  return NOT_SIMULATED;
}
