/** The IDs of Raft members. */
import type { Runtime } from '../../../lib/base/index.ts';

/** Generates a random positive 63-bit number, in hexadecimal as the daemon's log prints it. */
export function newRaftId(runtime: Runtime): string {
  const random = runtime.random('consensus');
  const high = random.uint32() & 0x7fffffff;
  return high.toString(16).padStart(8, '0') + random.uint32().toString(16).padStart(8, '0');
}
