/**
 * Programs that are available on a node but not in containers. Some of them only print that Drydock doesn't
 * simulate them, and suggest an alternative if there is one.
 */
import { wordTable } from '../../lib/base/index.ts';
import type { Sys } from '../kernel/index.ts';
import { DOCKER_PACKAGE_TOOLS } from './system/docker-packages.ts';
import { hostnamectl, lsbRelease } from './system/about.ts';
import { sudo } from './system/accounts/sudo.ts';
import { git } from './git/git.ts';
import { linuxkit } from './linuxkit/linuxkit.ts';
import { make } from './make/make.ts';
import { ufw } from './net/firewall/ufw.ts';
import { netcat } from './net/netcat.ts';
import { openssl } from './net/openssl/openssl.ts';
import { SERVICE_TOOLS } from './system/services.ts';
import { scp } from './net/ssh/scp.ts';
import { ssh } from './net/ssh/ssh.ts';
import { PACKERS } from './files/packers.ts';
import { zip } from './files/zip.ts';
import { perl } from './text/perl.ts';
import { type Context, type Tool } from './tool.ts';
import { TIME_TOOLS } from './system/time-sync.ts';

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
