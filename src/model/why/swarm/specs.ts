/** The commands that wrote a service's spec, and rollbacks that didn't reach a working one. */
import { withoutDigest } from '../../../api/index.ts';
import type { ServiceFacts } from '../../cluster/facts.ts';
import { isEqual } from '../../cluster/share.ts';
import { flagValues, type DockerCall } from '../../commands/facts.ts';
import { hasFact, link, type Finding } from '../finding.ts';
import { callText } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine } from '../recreate.ts';
import { rule } from '../rule.ts';
import { updateFix } from './fixes.ts';
import { managerOf } from './nodes.ts';

export const isRollback = (call: DockerCall | undefined): boolean =>
  call !== undefined &&
  (call.command === 'service rollback' || flagValues(call, 'rollback').length > 0);

/** The calls that have written the service's spec since it was last removed, oldest first. */
export function specWrites(q: Inquiry, { id, name, stack }: ServiceFacts): DockerCall[] {
  const isOwn = ({ command, args }: DockerCall) =>
    command.startsWith('stack ')
      ? args[0] === stack
      : args.some((arg) => arg.split('=')[0] === name || (arg.length > 5 && id.startsWith(arg)));
  // A call that waits for a failing update exits with an error too, so only a refusal rules it out.
  const calls = (q.source.commands ?? []).flatMap(({ docker, apiErrors }) =>
    docker.filter(
      (call) =>
        isOwn(call) &&
        !call.usage &&
        !(call.status && apiErrors.some(({ at, action }) => at >= call.at && action === 'update')),
    ),
  );
  return calls
    .slice(calls.findLastIndex(({ command }) => /^(service|stack) rm$/.test(command)) + 1)
    .filter(({ command }) => /^(service (update|rollback|scale)|stack deploy)$/.test(command));
}

/** The service was rolled back, and its last failed task has the restored spec. */
export const withRollback = rule(
  'rollback to a failing spec',
  (q: Inquiry, service: ServiceFacts, found: Finding): Finding => {
    const { name, history, record, update } = service;
    const writes = specWrites(q, service);
    if (isRollback(writes.at(-1))) writes.pop();
    else if (!update?.state?.startsWith('rollback')) return found;
    const undone = writes.at(-1);
    const restored = writes.at(-2);
    const spec = record.Spec.TaskTemplate.ContainerSpec;
    const failed = history.findLast(({ phase }) => phase === 'failed')?.record.Spec.ContainerSpec;
    const isExplained = hasFact(found, 'secret-removed', 'config-removed');
    if (!undone || !restored || isExplained || !isEqual(failed, spec)) return found;
    const fact = isRollback(undone)
      ? ({ kind: 'rolled-back-twice' } as const)
      : ({
          kind: 'rollback-too-short',
          undone: callText(undone),
          restored: callText(restored),
        } as const);
    const shows = `docker service inspect -f '{{json .PreviousSpec}}' ${name}`;
    const restoring = isRollback(undone) ? ['--rollback'] : workingFlags(service);
    return {
      ...found,
      links: [...found.links, { ...link(fact, managerOf(q), shows), relation: 'and' }],
      isCause: true,
      fixes: [...(restoring.length > 0 ? updateFix(q, service, ...restoring) : []), ...found.fixes],
    };
  },
);

/** The flags that bring back the program of the last task that ran until Swarm stopped it. */
function workingFlags({ history, record }: ServiceFacts): string[] {
  const now = record.Spec.TaskTemplate.ContainerSpec;
  const before = history
    .filter(({ believed }) => believed === 'shutdown' || believed === 'running')
    .map((task) => task.record.Spec.ContainerSpec)
    .findLast((spec) => !isEqual(spec, now));
  if (!before) return [];
  return [
    ...(before.Image === now?.Image ? [] : ['--image', withoutDigest(before.Image)]),
    ...(isEqual(before.Command, now?.Command)
      ? []
      : ['--entrypoint', commandLine(before.Command ?? [])]),
    ...(isEqual(before.Args, now?.Args) ? [] : ['--args', commandLine(before.Args ?? [])]),
  ];
}
