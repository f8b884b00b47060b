/**
 * The simulated programs that aren't needed to show the first shell prompt. Those that are needed are in
 * programs.ts.
 */
import { ctr } from '../../docker/cli/index.ts';
import { guestPrograms } from '../../guests/index.ts';
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { shellPrograms } from '../../linux/tools/index.ts';
import { withLimits } from './limits/chaos-limits.ts';
import { PORT_TUNNEL, portTunnel } from './port-tunnel.ts';

export const otherPrograms: ProgramTable = new Map<string, Program>([
  [PORT_TUNNEL, portTunnel],
  ['ctr', ctr],
  ...guestPrograms,
  ...shellPrograms,
  ['chaos', withLimits(shellPrograms.get('chaos')!)],
]);
