/** Programs that exist only if their package is installed. */
import { AMUSEMENTS } from './text/amusements.ts';
import { bridge } from './net/bridge.ts';
import { brctl } from './net/brctl.ts';
import { capsh } from './system/capsh.ts';
import { conntrack } from './net/conntrack.ts';
import { cpio } from './files/cpio.ts';
import { cron } from './system/cron.ts';
import { figlet } from './text/figlet.ts';
import { LINE_END_TOOLS } from './text/file-texts.ts';
import { httping } from './net/httping.ts';
import { ab } from './net/load-test.ts';
import { file } from './system/machine-tools.ts';
import { drill, host } from './net/name-tools.ts';
import { PACKERS } from './files/packers.ts';
import { patch } from './text/patch.ts';
import { perl } from './text/perl.ts';
import { sshpass } from './net/ssh/log-in.ts';
import { sftpServer } from './net/ssh/sftp-server.ts';
import { sshd } from './net/ssh/sshd.ts';
import { envsubst } from './text/text-shapes.ts';
import type { Tool } from './tool.ts';

export const PACKAGED_TOOLS: readonly Tool[] = [
  ...AMUSEMENTS,
  ...PACKERS,
  ...LINE_END_TOOLS,
  drill,
  host,
  sftpServer,
  sshd,
  sshpass,
  ab,
  brctl,
  bridge,
  capsh,
  conntrack,
  cpio,
  cron,
  envsubst,
  figlet,
  file,
  httping,
  perl,
  // patch is not in Debian's base image.
  { ...patch, only: 'gnu', gnuUsage: 'Usage: patch [OPTION]... [ORIGFILE [PATCHFILE]]' },
];
