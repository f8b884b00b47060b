/**
 * The rules for nodes that record no evidence, as in real mode. They work out from a command's trace and the
 * node's present state what the simulator would have recorded, and continue with the other rules.
 */
import { flagValues, type CommandFacts, type DockerCall } from '../../commands/facts.ts';
import { explainStuck } from '../effects.ts';
import { because } from '../finding.ts';
import { explainLateFlag } from '../host/arguments.ts';
import { commandFailed } from '../host/commands.ts';
import { otherPackageManager } from '../host/programs.ts';
import { causeAt, siteOf } from '../host/site.ts';
import type { Area, Inquiry, Inspected } from '../inquiry.ts';
import { swappedPorts } from '../net/container-ports.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { missingIn } from './containers.ts';
import { refusedByMesh } from './mesh.ts';
import { failedPull } from './pulls.ts';
import { isLatest, refusedRequest } from './requests.ts';

export const UNRECORDED_RULES: Area = {
  async command(q, command) {
    if (await q.isRecorded(command.node)) return undefined;
    // A line's `docker` call says more than its request, and a missing program is the weakest sign.
    return firstOf(
      [failedPull, explainCall, refusedRequest, refusedByMesh, missingProgram],
      q,
      command,
    );
  },

  async explain(q, { type, name }) {
    if (type !== 'request') return undefined;
    const command = q.source.commands?.findLast(({ requests }) =>
      requests.some(({ flow, outcome }) => outcome === 'refused' && (name ?? flow) === flow),
    );
    return command && !(await q.isRecorded(command.node)) ? refusedRequest(q, command) : undefined;
  },
};

async function explainCall(q: Inquiry, command: CommandFacts): Answer {
  const call = command.docker.at(-1);
  if (!call || call.usage || call.isRemote || call.status === undefined) return undefined;
  return firstOf([stuckService, startedContainer, missingInContainer], q, command, call);
}

/** The runtime or a shell said that it didn't find a program, in a container that is gone or still running. */
const missingInContainer = rule(
  'program missing in a real container',
  async (q: Inquiry, command: CommandFacts, call: DockerCall): Answer => {
    const { node, args, status, error } = call;
    const [name = ''] = args;
    const isRun = call.command === 'container run';
    const [program] = missingIn(error)?.argv ?? [];
    const failed = commandFailed(q, command);
    if (!isRun && call.command !== 'container exec') return undefined;
    if (!failed || !program || (status !== 126 && status !== 127)) return undefined;
    const config = isRun
      ? { Image: name, Labels: (await q.image(node, name))?.Config?.Labels }
      : (await q.container(node, name))?.Config;
    const found = await otherPackageManager(failed.site, { program }, config);
    return because(
      failed.symptom,
      found ?? causeAt(failed.site, { kind: 'not-installed', program }),
    );
  },
);

/** Whether the daemon refused the call before it started anything. */
const isRefused = ({ apiErrors }: CommandFacts) =>
  apiErrors.slice(-1).some(({ action }) => action !== 'start');

async function stuckService(q: Inquiry, command: CommandFacts, call: DockerCall): Answer {
  if (isRefused(command) || call.error.includes('Error response')) return undefined;
  // A later program on the line may have failed by itself.
  return call.status || !command.status ? explainStuck(q, call) : undefined;
}

async function startedContainer(q: Inquiry, command: CommandFacts, call: DockerCall): Answer {
  const container = !isRefused(command) && (await startedBy(q, command, call));
  if (!container) return undefined;
  const { Id, node, State } = container;
  if (State.Status === 'running' && !State.Health?.FailingStreak)
    return (await explainLateFlag(siteOf(q, container, 'main'))) ?? swappedPorts(q, node, Id);
  // A command in the foreground is expected to finish.
  const isDetached = flagValues(call, 'detach').length > 0 || call.command === 'container start';
  const isItsFailure =
    call.status === 0 ? isDetached : command.apiErrors.length > 0 || call.status === State.ExitCode;
  if (!isItsFailure || !isLatest(q, command)) return undefined;
  return q.explain({ type: 'container', name: Id, node });
}

/** The container of a `docker run` or `docker start`. Without a name, only the latest one is certain. */
async function startedBy(
  q: Inquiry,
  command: CommandFacts,
  call: DockerCall,
): Promise<Inspected | undefined> {
  const { node, args } = call;
  if (call.command === 'container start') return q.container(node, args[0]);
  if (call.command !== 'container run') return undefined;
  const [name] = flagValues(call, 'name');
  if (name) return q.container(node, name);
  if (!isLatest(q, command) || flagValues(call, 'rm').length > 0) return undefined;
  const newest = await q.container(node, (await q.containers(node))[0]?.Id);
  return newest?.Config.Image === args[0] ? newest : undefined;
}

/** The shell reported that it didn't find the program. */
const missingProgram = rule(
  'program missing on a real node',
  (q: Inquiry, command: CommandFacts) => {
    const [program = ''] = command.notFound.at(-1) ?? [];
    const failed = commandFailed(q, command);
    if (!failed || !/^[\w.-]+$/.test(program)) return undefined;
    const fact = { kind: 'not-on-host', node: command.node, program } as const;
    return because(failed.symptom, causeAt(failed.site, fact, `which ${program}`));
  },
);
