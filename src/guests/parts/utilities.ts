/** Programs from system packages that users install in their images. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { socat } from '../servers/utilities/socat';
import { sshKeygen } from '../servers/utilities/ssh-keygen';
import { strace } from '../servers/utilities/strace';
import { stress } from '../servers/utilities/stress';
import { supervisord } from '../servers/utilities/supervisord';

export const programs: ProgramTable = new Map<string, Program>([
  ['socat', socat],
  ['ssh-keygen', sshKeygen],
  ['strace', strace],
  ['stress', stress],
  ['supervisord', supervisord],
]);
