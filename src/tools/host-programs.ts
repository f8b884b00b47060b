/**
 * Programs that a person tries on a machine and that containers do not have. Those that are not simulated
 * say what is not simulated and, where there is one, the way to go instead.
 */
import { wordTable } from '../base';
import type { Sys } from '../kernel';
import { DOCKER_PACKAGE_TOOLS } from './docker-packages';
import { hostnamectl, lsbRelease } from './about';
import { sudo } from './accounts/sudo';
import { git } from './git/git';
import { linuxkit } from './linuxkit/linuxkit';
import { make } from './make/make';
import { netcat } from './netcat';
import { openssl } from './openssl/openssl';
import { SERVICE_TOOLS } from './services';
import { scp } from './ssh/scp';
import { ssh } from './ssh/ssh';
import { PACKERS } from './packers';
import { zip } from './zip';
import { perl } from './perl';
import { type Context, type Tool } from './tool';

const CAPTURING = 'capturing packets; the page shows them on the links of the topology';

/** With what to do instead: programs that are not simulated. */
export const ABSENT: Readonly<Record<string, string>> = wordTable({
  man: "manual pages; try 'docker COMMAND --help'",
  htop: "its windows; try 'top' or 'docker stats'",
  tcpdump: CAPTURING,
  ngrep: CAPTURING,
  gcc: 'compilers',
});

function* runAbsent(tool: Context): Sys<number> {
  yield* tool.say(`not simulated: ${tool.tool.name}: ${ABSENT[tool.tool.name]!}\n`);
  return 125;
}

export const HOST_TOOLS: readonly Tool[] = [
  ...SERVICE_TOOLS,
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
  ...Object.keys(ABSENT).map((name): Tool => ({ name, run: runAbsent })),
];
