/**
 * Programs that are available on a node but not in containers. Some of them only print that Drydock doesn't
 * simulate them, and suggest an alternative if there is one.
 */
import { wordTable } from '../../lib/base';
import type { Sys } from '../kernel';
import { DOCKER_PACKAGE_TOOLS } from './system/docker-packages';
import { hostnamectl, lsbRelease } from './system/about';
import { sudo } from './system/accounts/sudo';
import { git } from './git/git';
import { linuxkit } from './linuxkit/linuxkit';
import { make } from './make/make';
import { ufw } from './net/firewall/ufw';
import { netcat } from './net/netcat';
import { openssl } from './net/openssl/openssl';
import { SERVICE_TOOLS } from './system/services';
import { scp } from './net/ssh/scp';
import { ssh } from './net/ssh/ssh';
import { PACKERS } from './files/packers';
import { zip } from './files/zip';
import { perl } from './text/perl';
import { type Context, type Tool } from './tool';
import { TIME_TOOLS } from './system/time-sync';

/** Programs that are not simulated, each with a suggested alternative. */
export const ABSENT: Readonly<Record<string, string>> = wordTable({
  man: "manual pages; try 'docker COMMAND --help'",
  htop: "the interactive display; try 'top' or 'docker stats'",
  ngrep: "the contents of packets; try 'tcpdump'",
  gcc: 'compilers',
});

function* runAbsent(tool: Context): Sys<number> {
  yield* tool.sayNotSimulated(`not simulated: ${tool.tool.name}: ${ABSENT[tool.tool.name]!}\n`);
  return 125;
}

export const HOST_TOOLS: readonly Tool[] = [
  ...SERVICE_TOOLS,
  ...TIME_TOOLS,
  ...DOCKER_PACKAGE_TOOLS,
  ...PACKERS,
  openssl,
  make,
  scp,
  ssh,
  sudo,
  zip,
  git,
  hostnamectl,
  linuxkit,
  lsbRelease,
  netcat,
  perl,
  ufw,
  ...Object.keys(ABSENT).map((name): Tool => ({ name, run: runAbsent })),
];
