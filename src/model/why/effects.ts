/** Commands that succeeded, but left something behind that doesn't work. */
import { flagValues, type CommandFacts, type DockerCall } from '../commands/facts.ts';
import { explainLateFlag } from './host/arguments.ts';
import { siteOf } from './host/site.ts';
import type { Inquiry } from './inquiry.ts';
import { swappedPorts } from './net/container-ports.ts';
import { firstFor, type Answer } from './rule.ts';
import { withServerCause } from './server/index.ts';
import { leftAsManager, secondSwarm } from './swarm/membership.ts';
import { hasEnded, isSuperseded } from './swarm/tasks.ts';
import { servicesOf } from './swarm/waiting.ts';

export function explainEffects(q: Inquiry, command: CommandFacts): Answer {
  const succeeded = command.docker.filter(({ status, isRemote }) => !status && !isRemote);
  return firstFor(succeeded, async (call) => {
    const found = await effectOf(q, command, call);
    // The rules may stop short of a cause that lies in the server.
    const whole = found && (await withServerCause(q, { type: 'command' }, found));
    return found?.isCause || whole?.isCause ? found : undefined;
  });
}

async function effectOf(q: Inquiry, { id }: CommandFacts, call: DockerCall) {
  const { command, node } = call;
  if (command === 'swarm init') return secondSwarm(q, call);
  if (command === 'swarm leave') return leftAsManager(q, node);
  const [given] = flagValues(call, 'name');
  if (command === 'container run') {
    const container = await q.container(node, given ?? (await q.containers(node))[0]?.Id);
    if (!container || (await q.creatorOf(container))?.id !== id) return undefined;
    return (
      (await explainLateFlag(siteOf(q, container, 'main'))) ?? swappedPorts(q, node, container.Id)
    );
  }
  return explainStuck(q, call);
}

/** A service that a call wrote, and whose tasks don't come up. */
export async function explainStuck(q: Inquiry, call: DockerCall): Answer {
  const stuck = servicesOf(q, call).find(
    (service) =>
      service.update?.failed.length ||
      (service.running < service.desired &&
        service.history.some(
          (task) => task.phase === 'pending' || (hasEnded(task) && !isSuperseded(service, task)),
        )),
  );
  return stuck && q.explain({ type: 'service', name: stuck.name });
}
