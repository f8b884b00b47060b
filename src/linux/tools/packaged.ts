/** Programs that exist only if their package is installed. */
import { AMUSEMENTS } from './text/amusements';
import { bridge } from './net/bridge';
import { brctl } from './net/brctl';
import { capsh } from './system/capsh';
import { conntrack } from './net/conntrack';
import { cpio } from './files/cpio';
import { cron } from './system/cron';
import { figlet } from './text/figlet';
import { LINE_END_TOOLS } from './text/file-texts';
import { httping } from './net/httping';
import { ab } from './net/load-test';
import { file } from './system/machine-tools';
import { drill, host } from './net/name-tools';
import { PACKERS } from './files/packers';
import { patch } from './text/patch';
import { perl } from './text/perl';
import { sshpass } from './net/ssh/log-in';
import { sftpServer } from './net/ssh/sftp-server';
import { sshd } from './net/ssh/sshd';
import { envsubst } from './text/text-shapes';
import type { Tool } from './tool';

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
