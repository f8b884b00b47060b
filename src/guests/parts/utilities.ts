/** Programs from system packages that users install in their images. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { socat } from '../servers/utilities/socat.ts';
import { sshKeygen } from '../servers/utilities/ssh-keygen.ts';
import { strace } from '../servers/utilities/strace.ts';
import { stress } from '../servers/utilities/stress.ts';
import { supervisord } from '../servers/utilities/supervisord.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['socat', socat],
  ['ssh-keygen', sshKeygen],
  ['strace', strace],
  ['stress', stress],
  ['supervisord', supervisord],
]);
