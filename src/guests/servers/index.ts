/** Programs that come only with images: servers and their entrypoints. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { BUILDERS } from '../builders/index.ts';
import { dockerInit } from './docker-init.ts';
import {
  httpEcho,
  jwilderWhoami,
  katacodaServer,
  podinfo,
  elasticsearch2,
  tutumHello,
} from './greeters.ts';
import { gosu } from './gosu.ts';
import { hello, helloStandIn } from './hello.ts';
import { busyboxHttpd } from './busybox-httpd.ts';
import { registry } from './registry.ts';
import { ryuk } from './ryuk.ts';
import { cowsay } from './whalesay.ts';
import { unsimulatedServer } from './unsimulated-server.ts';
import { whoami } from './whoami.ts';
import { LATE_PROGRAMS } from '../parts.ts';

export const guestPrograms: ProgramTable = new Map<string, Program>([
  ['docker-init', dockerInit],
  ['busybox-httpd', busyboxHttpd],
  ['traefik-whoami', whoami],
  ['jwilder-whoami', jwilderWhoami],
  ['http-echo', httpEcho],
  ['podinfo', podinfo],
  ['katacoda-server', katacodaServer],
  ['tutum-hello', tutumHello],
  ['elasticsearch-2', elasticsearch2],
  ['cowsay', cowsay],
  ['hello', hello],
  ['hello-stand-in', helloStandIn],
  ['gosu', gosu],
  ['ryuk', ryuk],
  ['unsimulated-server', unsimulatedServer],
  ['registry', registry],
  ...BUILDERS,
  ...LATE_PROGRAMS,
]);
