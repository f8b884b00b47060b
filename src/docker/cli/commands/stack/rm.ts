/** `docker stack rm`. */
import type { Task } from '../../../../api/index.ts';
import { compareText } from '../../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { encodeFilters, get, remove } from '../../client.ts';
import { CliError, failAll } from '../../errors.ts';
import { err, line } from '../../invocation.ts';
import {
  checkStackName,
  stackConfigs,
  stackFilter,
  stackNetworks,
  stackSecrets,
  stackServices,
} from './find.ts';

interface Part {
  readonly kind: string;
  readonly path: string;
  readonly name: string;
}

export const stackRm: Command = {
  kind: 'command',
  name: 'rm',
  usage: '[OPTIONS] STACK [STACK...]',
  summary: 'Remove one or more stacks',
  aliases: ['remove', 'down'],
  flags: [
    { name: 'orchestrator', type: 'string', help: 'Orchestrator to use (swarm|kubernetes|all)' },
  ],
  args: atLeast(1),
  completes: ['stack'],
  *run({ args, flags }) {
    for (const name of args) yield* checkStackName(name);
    const failures: string[] = [];
    for (const name of args) {
      const parts = yield* partsOf(name);
      if (parts.length === 0) {
        yield* err(`Nothing found in stack: ${name}\n`);
        continue;
      }
      let failed = false;
      for (const part of parts) failed = (yield* removePart(part)) || failed;
      if (failed) failures.push(`Failed to remove some resources from stack: ${name}`);
      else if (flags.changed('detach') && !flags.bool('detach')) yield* waitForTasks(name);
    }
    failAll(failures);
  },
};

const POLL_US = 200_000;
const ENDED = ['complete', 'shutdown', 'failed', 'rejected'];

function* waitForTasks(stack: string): Sys<void> {
  const query = { filters: encodeFilters([stackFilter(stack)]) };
  for (;;) {
    yield* sys.turn(`stack rm ${stack}`, 0);
    const tasks = yield* get<Task[]>('/tasks', { query });
    if (tasks.every(({ Status }) => ENDED.includes(Status.State))) return;
    yield* sys.sleep(POLL_US);
  }
}

function* partsOf(name: string): Sys<Part[]> {
  const services = yield* stackServices(name);
  const networks = yield* stackNetworks(name);
  const secrets = yield* stackSecrets(name);
  const configs = yield* stackConfigs(name);
  return [
    ...services
      .map((item) => ({
        kind: 'service',
        path: `/services/${item.ID}`,
        name: item.Spec.Name ?? '',
      }))
      .toSorted((a, b) => compareText(a.name, b.name)),
    ...secrets.map((item) => ({
      kind: 'secret',
      path: `/secrets/${item.ID}`,
      name: item.Spec.Name,
    })),
    ...configs.map((item) => ({
      kind: 'config',
      path: `/configs/${item.ID}`,
      name: item.Spec.Name,
    })),
    ...networks.map((item) => ({ kind: 'network', path: `/networks/${item.Id}`, name: item.Name })),
  ];
}

/** Returns true if the removal failed, after printing the reason to stderr. */
function* removePart({ kind, path, name }: Part): Sys<boolean> {
  yield* line(`Removing ${kind} ${name}`);
  try {
    yield* remove(path);
    return false;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    yield* err(`Failed to remove ${kind} ${path.split('/')[2]!}: ${error.message}`);
    return true;
  }
}
