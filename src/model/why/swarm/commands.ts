/** Swarm and network commands that failed. */
import type { SwarmRefusal } from '../../../api/index.ts';
import type { CommandFacts, DockerCall } from '../../commands/facts.ts';
import { because, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine } from '../recreate.ts';
import { explainRule } from '../refusals/index.ts';
import { unknownNetwork } from '../refusals/networks.ts';
import { refusalIn } from '../refusals/recognize.ts';
import type { Refused } from '../refusals/refused.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { lostQuorum } from './nodes.ts';

const NEEDS_SWARM = /^((service|stack|node|secret|config|swarm) |network create$)/;

/** The rule by which a daemon or the client refused a call. */
async function refusalOf(
  q: Inquiry,
  { id, apiErrors }: CommandFacts,
  call: DockerCall,
): Promise<SwarmRefusal | undefined> {
  const { node, command, at, error } = call;
  const own = (await q.evidenceOf(node, 'client-refused')).findLast(
    (entry) => entry.cause === id && entry.at >= at,
  );
  // Other commands only look for a swarm's objects, as `docker inspect` does, and expect to find none.
  const counts = (action: string) => action !== 'read' || NEEDS_SWARM.test(command);
  const last = apiErrors.findLast((each) => each.at >= at && each.refusal && counts(each.action));
  const reported = own?.fact.refusal ?? last?.refusal;
  if (reported) return reported;
  // Real nodes report only the client's output, and older simulator builds only the daemon's message.
  const text = error || apiErrors.findLast((each) => each.at >= at && each.status !== 404)?.message;
  const found = refusalIn(text ?? '');
  // The output of any other command may be a program's.
  const isOwn = NEEDS_SWARM.test(command) || command.startsWith('network ');
  return isOwn || found?.rule === 'not-attachable' ? found : undefined;
}

/** A manager refused a request outside the line's `docker` calls. There is no call that a fix could repeat. */
const refusedRequest = rule(
  'API request refused',
  async (q: Inquiry, { id, docker, apiErrors, writes }: CommandFacts): Answer => {
    // The line may also run the CLI, as in `curl ...?version=$(docker service inspect ...)`.
    const error = apiErrors.findLast(({ at }) =>
      docker.every((call) => at < call.at || at > (call.endedAt ?? Infinity)),
    );
    if (!error?.refusal || writes.some(({ at }) => at >= error.at)) return undefined;
    const { node, at, object, action, name, refusal } = error;
    const args = name ? [name] : [];
    const line = { command: `${object} ${action}`, words: [], flags: [], args, isRemote: false };
    const call = { ...line, node, at, status: 1, error: '' };
    const found = await explainRule({ q, call, node, id }, refusal);
    const fact = {
      kind: 'request-refused',
      node,
      request: [line.command, ...args].join(' '),
    } as const;
    return (
      found && { ...because({ ...link(fact, node, 'journalctl -u docker'), at }, found), fixes: [] }
    );
  },
);

export async function swarmCommand(q: Inquiry, facts: CommandFacts): Answer {
  const call = facts.docker.findLast(({ status }) => status !== 0);
  if (!call) return refusedRequest(q, facts);
  if (call.usage) return undefined;
  const error = facts.apiErrors.findLast(({ at }) => at >= call.at);
  const failed = { q, call, node: error?.node ?? call.node, id: facts.id, facts, error };
  return (await failedCall(failed)) ?? writtenService(failed);
}

interface Failed extends Refused {
  readonly facts: CommandFacts;
  readonly error: CommandFacts['apiErrors'][number] | undefined;
}

/** A call failed, and a daemon refused it, recorded why, or has no quorum. */
const failedCall = rule('swarm call failed', async (failed: Failed): Answer => {
  const { call, node, facts } = failed;
  // A stated reason comes before one that follows from the swarm's state.
  const found = await firstOf(
    [statedRefusal, recordedRefusal, missingNetwork, missingQuorum],
    failed,
  );
  // A failed join is its own symptom.
  if (!found || found.links[0]?.fact.kind === 'join-failed') return found;
  const isRunning = call.status === undefined && facts.status === undefined;
  const kind = isRunning && !failed.error ? 'swarm-command-waits' : 'swarm-command-failed';
  const fact = { kind, command: call.command, node } as const;
  return because(
    { ...link(fact, call.node, commandLine(['docker', ...call.words])), at: call.at },
    found,
  );
});

async function statedRefusal(failed: Failed): Answer {
  const { q, facts, call, error } = failed;
  if (call.status === undefined || (call.isRemote && !error)) return undefined;
  const refusal = await refusalOf(q, facts, call);
  return refusal && explainRule(failed, refusal);
}

async function recordedRefusal({ q, node, id, call }: Failed): Answer {
  const entry = (
    await q.evidenceOf(node, 'join-failed', 'network-refused', 'network-in-use', 'subnet-refused')
  ).findLast((one) => one.cause === id && one.at >= call.at);
  return entry && q.explainEvidence(node, entry);
}

function missingNetwork(failed: Failed): Finding | undefined {
  const { error, call } = failed;
  const isMissing = error?.object === 'network' && error.status === 404;
  return isMissing && call.command.startsWith('service ')
    ? unknownNetwork(failed, error.name)
    : undefined;
}

async function missingQuorum({ q, node, call, error }: Failed): Answer {
  const isUnanswered = error ? error.status >= 500 : call.status === undefined;
  return isUnanswered && NEEDS_SWARM.test(call.command) ? lostQuorum(q, node) : undefined;
}

/** A call whose write succeeded fails if the service doesn't converge. */
async function writtenService({ q, facts, call, error }: Failed): Answer {
  const write = facts.writes.findLast(({ object, at }) => object === 'service' && at >= call.at);
  if (!write || !NEEDS_SWARM.test(call.command) || (error && error.at > write.at)) return undefined;
  const name = write.name || q.model.services.at(-1)?.name;
  return name ? q.explain({ type: 'service', name }) : undefined;
}
