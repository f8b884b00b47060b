/** Programs that are there only where their package was installed. */
import { AMUSEMENTS } from './amusements';
import { brctl } from './brctl';
import { capsh } from './capsh';
import { cpio } from './cpio';
import { cron } from './cron';
import { figlet } from './figlet';
import { LINE_END_TOOLS } from './file-texts';
import { httping } from './httping';
import { ab } from './load-test';
import { file } from './machine-tools';
import { drill, host } from './name-tools';
import { PACKERS } from './packers';
import { patch } from './patch';
import { perl } from './perl';
import { sshpass } from './ssh/log-in';
import { sftpServer } from './ssh/sftp-server';
import { sshd } from './ssh/sshd';
import { envsubst } from './text-shapes';
import type { Tool } from './tool';

export const PACKAGED_TOOLS: readonly Tool[] = [
  ...AMUSEMENTS,
  ...PACKERS,
  ...LINE_END_TOOLS,
  ...[drill, host],
  ...[sftpServer, sshd, sshpass],
  ...[ab, brctl, capsh, cpio, cron, envsubst, figlet, file, httping, perl],
  // Debian's base has none.
  { ...patch, only: 'gnu' },
];
