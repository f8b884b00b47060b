/** The user's own action that gave an error, in a form that a trial can repeat. */
import { baseOf } from '../../lib/go-compat/index.ts';
import type { CommandFacts, DockerCall } from '../commands/facts.ts';
import type { Fix, NodeCommand, Subject } from './chain.ts';
import { hasFact, type Finding } from './finding.ts';
import { isTaskOf } from './history/stack-file.ts';
import { failedPart } from './host/commands.ts';
import type { Inquiry } from './inquiry.ts';
import { worksProbe } from './net/fixes.ts';
import { commandLine, inFolder } from './recreate.ts';
import { unattended, withArgument } from './retry.ts';
import { convergedProbe } from './swarm/fixes.ts';
import { trafficSymptom } from './symptom.ts';

/** The time after which a repeated action is stopped. */
const LIMIT_SECONDS = 20;
/** The statuses of a command that still runs, or that the user interrupted or suspended. */
const ENDLESS = new Set([undefined, 130, 148]);

/** Notes on each fix the error that it has to end, and finds the test of the symptom itself. */
export async function withErrors(q: Inquiry, subject: Subject, finding: Finding) {
  const { links, fixes, probe = fixes.find(({ isRetry }) => !isRetry)?.probe } = finding;
  if (fixes.length + q.model.faults.length === 0) return { fixes, symptom: undefined };
  const times = links.flatMap(({ at }) => at ?? []);
  const { call, request } = await originOf(q, subject, times);
  const actionOf = async (fix: Tried) => (call ? repeated(q, call, fix) : request);
  const isLate = hasFact(finding, 'overloaded', 'time-spent');
  const isTraffic = finding.traffic ?? (isLate && !call && !request);
  const traffic = isTraffic ? trafficSymptom(q, finding) : undefined;
  const state = probe ?? (await stateProbe(q, subject));
  const test = both(state, await actionOf({ commands: [], probe: { node: '', command: '' } }));
  const symptom = traffic ?? (test && { probe: test });
  // A rule's own test has neither the user's timeout nor the other requests.
  const tested = fixes.map(async (fix): Promise<Fix> => ({
    ...fix,
    ...(!fix.isRetry && (traffic ?? (isLate && symptom))),
    ends: { times, action: fix.isRetry ? undefined : await actionOf(fix) },
  }));
  return { fixes: await Promise.all(tested), symptom };
}

const both = (first: NodeCommand | undefined, second: NodeCommand | undefined) =>
  first && first.node === second?.node
    ? { node: first.node, command: `(${first.command}) && (${second.command})` }
    : (first ?? second);

async function stateProbe(q: Inquiry, { type, name, node = '' }: Subject) {
  const service = q.model.services.find((each) => each.name === name || isTaskOf(each, name));
  if (service) return convergedProbe(q, service);
  const container = type === 'container' ? await q.container(node, name) : undefined;
  return container && worksProbe(container);
}

type Tried = Pick<Fix, 'commands' | 'probe'>;

/** The `docker` call or the client that was running when a chain's error was recorded. */
async function originOf(
  q: Inquiry,
  { type, name }: Subject,
  times: readonly number[],
): Promise<{ call?: DockerCall | undefined; request?: NodeCommand | undefined }> {
  const asked = type === 'command' ? q.commandWith(Number(name)) : undefined;
  const failed = asked && failedPart(asked).call;
  if (failed) return { call: failed };
  const entries = await q.allEvidence('request-failed', 'login-refused', 'table-missing');
  for (const entry of entries.filter(({ at }) => times.includes(at))) {
    const command = q.commandWith(entry.cause);
    const call = command?.docker.findLast(
      ({ at, endedAt = Infinity }) => at <= entry.at && entry.at <= endedAt,
    );
    if (call && command?.within === undefined && isExec(call)) return { call };
    if (!command || !entry.isByCommand || entry.fact.kind !== 'request-failed') continue;
    const request = await clientOf(q, command, entry.program, entry.fact.dial);
    if (request) return { request };
  }
  return {};
}

const isExec = ({ command }: DockerCall) => command.endsWith(' exec');

const limited = (command: string, status: number | undefined) =>
  `timeout ${LIMIT_SECONDS} ${command}${ENDLESS.has(status) ? ' || test $? = 124' : ''}`;

/** A client such as `curl`, typed on a node or in a container's shell. */
async function clientOf(
  q: Inquiry,
  { programs, lines, status, within }: CommandFacts,
  program: string | undefined,
  { node, container, host }: { node: string; container: string | undefined; host: string },
): Promise<NodeCommand | undefined> {
  const argv = programs.findLast(
    ([name = '', ...args]) => baseOf(name) === program && args.some((arg) => arg.includes(host)),
  );
  if (!argv || (container && within === undefined)) return undefined;
  const folder = lines.at(-1)?.directory ?? '/root';
  if (!container) return { node, command: inFolder(folder, limited(commandLine(argv), status)) };
  const exec = commandLine(['docker', 'exec', '-w', folder, container, ...argv]);
  return { node, command: await inSuccessor(q, node, container, limited(exec, status)) };
}

/** A fix may replace the container, and Swarm may put a task's successor on another node. */
async function inSuccessor(q: Inquiry, node: string, id: string, command: string) {
  const container = await q.container(node, id);
  const service = container?.Config.Labels?.['com.docker.swarm.service.name'];
  const to = service ? '$id' : (container?.name ?? id);
  const moved = command.replace(` ${id} `, () => ` ${to} `);
  if (!service) return moved;
  const task = `docker ps -q -f label=com.docker.swarm.service.name=${service} | head -1`;
  return `id=$(${task}); test -z "$id" || ${moved}`;
}

/** Undefined for a call that can't run twice: it has changed something, or the fix takes its place. */
async function repeated(q: Inquiry, call: DockerCall, { commands, probe }: Tried) {
  const {
    node,
    args: [name = ''],
    status,
  } = call;
  const line = unattended(call);
  if (probe.command.includes(line)) return probe;
  if (call.command === 'container exec') {
    const id = (await q.container(node, name))?.Id ?? name;
    const exec = limited(unattended(call, withArgument(call, name, id)), status);
    return { node, command: await inSuccessor(q, node, id, exec) };
  }
  const verb = new RegExp(`docker .*\\b${call.command.split(' ').at(-1)}\\b`);
  const isReplaced = [...commands, probe].some(({ command }) => verb.test(command));
  const { writes, apiErrors } = q.commandOf(call) ?? { writes: [], apiErrors: [] };
  // A write that timed out or lost its leader may still be committed.
  const uncertain = apiErrors.filter((each) => each.status >= 500 && each.action !== 'read');
  const hasWritten = [...writes, ...uncertain].some(({ at }) => at >= call.at);
  if (!isExec(call) && (isReplaced || hasWritten)) return undefined;
  return { node, command: inFolder(q.folderOf(call), limited(line, status)) };
}
