/** Fixes that update a service, and their test. */
import type { ServiceFacts } from '../../cluster/facts.ts';
import type { NodeCommand } from '../chain.ts';
import { fixBy } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine } from '../recreate.ts';
import { managerOf } from './nodes.ts';

/** Succeeds if a service has all its replicas, and keeps the same ones. */
export function convergedProbe(q: Inquiry, { name }: ServiceFacts): NodeCommand {
  const tasks = `$(docker service ps -q -f desired-state=running ${name})`;
  const isFull = `docker service ls --format '{{.Name}} {{.Replicas}}' | grep -Eq '^${name} ([1-9][0-9]*)/\\1( |$)'`;
  // During a start-first update, a full service may still wait for a task.
  const isPlaced = `! docker service ps -f desired-state=running ${name} | grep -q ' Pending '`;
  return {
    node: managerOf(q),
    command: `tasks=${tasks}; sleep 6; test "$tasks" = "${tasks}" && ${isFull} && ${isPlaced}`,
  };
}

export const updateFix = (q: Inquiry, service: ServiceFacts, ...flags: string[]) =>
  fixBy(
    convergedProbe(q, service),
    managerOf(q),
    commandLine(['docker', 'service', 'update', '-d', ...flags, service.name]),
  );
