/**
 * `coproc`: a background command whose input and output descriptors the shell keeps in an array. Models bash
 * `execute_cmd.c: execute_coproc`.
 */
import { sys, type Sys } from '../../kernel/index.ts';
import { printNode, type CoprocNode } from '../syntax/index.ts';
import { moveHigh } from './expand.ts';
import { addJob, replaceJob } from './jobs.ts';
import type { Shell } from './shell.ts';
import { spawnSubshell } from './spawning.ts';

/**
 * Moves the shell's two pipe ends to the descriptors that bash uses, normally 63 and 60. bash moves all four
 * ends of the two pipes to the highest free descriptors below 64, then closes the coprocess's two.
 */
function* moveTop(sh: Shell, ends: readonly [number, number]): Sys<[number, number]> {
  const free: number[] = [];
  for (let place = 63; free.length < 4; place--) if (!sh.userFds.has(place)) free.push(place);
  const places: [number, number] = [free[0]!, free[3]!];
  for (const [i, fd] of ends.entries()) {
    yield* sys.dup2(fd, places[i]!);
    yield* sys.close(fd);
    sh.userFds.add(places[i]!);
  }
  return places;
}

export function* runCoprocess(sh: Shell, node: CoprocNode): Sys<number> {
  const { name } = node;
  if (!/^[A-Za-z_]\w*$/.test(name)) {
    yield* sh.complain(`\`${name}': not a valid identifier`);
    sh.status = 1;
    return 1;
  }
  const other = sh.jobs.find((job) => job.coprocess !== undefined && job.state !== 'done');
  if (other)
    yield* sh.complain(
      `warning: execute_coproc: coproc [${other.pgid}:${other.coprocess!.name}] still exists`,
    );
  const [itsInput, toIt] = yield* sys.pipe();
  const [fromIt, itsOutput] = yield* sys.pipe();
  const theirs = [yield* moveHigh(itsInput), yield* moveHigh(itsOutput)] as const;
  const pid = yield* spawnSubshell(sh, node.body, {
    fds: [
      [0, theirs[0]],
      [1, theirs[1]],
    ],
    asynchronous: true,
    ...(sh.has('monitor') ? { pgid: 0 } : {}),
  });
  for (const fd of theirs) yield* sys.close(fd);
  const fds = yield* moveTop(sh, [fromIt, toIt]);
  const job = addJob(sh, [pid], printNode(node, 'job'), true);
  replaceJob(sh, { ...job, coprocess: { name, fds } });
  sh.vars.unset(name);
  sh.vars.setElement(name, 0, String(fds[0]));
  sh.vars.setElement(name, 1, String(fds[1]));
  sh.vars.set(`${name}_PID`, String(pid));
  sh.lastBackground = pid;
  if (sh.interactive && !sh.subshell) yield* sh.stderr(`[${job.id}] ${pid}\n`);
  sh.status = 0;
  return 0;
}
