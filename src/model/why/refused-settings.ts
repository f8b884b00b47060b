/** A late pass over a finding: the line of a Compose or stack file that has the value which the daemon refused. */
import type { DockerCall } from '../commands/facts.ts';
import type { Subject } from './chain.ts';
import { follow, hasFact, type Finding } from './finding.ts';
import { deploymentOf } from './history/stack-file.ts';
import { loadsFiles } from './host/compose-files.ts';
import type { Inquiry } from './inquiry.ts';
import { endsInQuote } from './restatements.ts';

interface RefusedSetting {
  readonly call: DockerCall;
  readonly reported: string;
}

/** The command that was asked about failed, or the one that started the chain's container. */
function ofCall(q: Inquiry, { type, name }: Subject, finding: Finding): RefusedSetting | undefined {
  const start = finding.links.find(({ fact }) => fact.kind === 'start-failed');
  const isDuring = ({ node, at, endedAt = at }: DockerCall) =>
    node === start?.shownBy.node && start.at !== undefined && at <= start.at && start.at <= endedAt;
  const call =
    type === 'command'
      ? q.source.commands?.find(({ id }) => String(id) === name)?.docker.at(-1)
      : q.calls.findLast(isDuring);
  if (!call?.status || !loadsFiles(call)) return undefined;
  const errors = q.commandOf(call)?.apiErrors.filter(({ at }) => at >= call.at) ?? [];
  return { call, reported: [call.error, ...errors.map(({ message }) => message)].join('\n') };
}

/** The chain ends with a node's refusal of a stack's task. */
async function ofTask(q: Inquiry, finding: Finding): Promise<RefusedSetting | undefined> {
  if (!hasFact(finding, 'task-refused', 'mount-path-relative')) return undefined;
  const service = q.model.services.find(({ name }) => name === finding.links.at(-1)?.about?.name);
  const deployment = service && (await deploymentOf(q, service));
  if (!service || !deployment) return undefined;
  const reported = service.history.map(({ record }) => record.Status.Err ?? '').join('\n');
  return { call: deployment.call, reported };
}

export async function withRefusedSetting(
  q: Inquiry,
  subject: Subject,
  finding: Finding,
): Promise<Finding> {
  const { links, isCause } = finding;
  if (links.some(({ fact }) => 'line' in fact)) return finding;
  const refusal = (await ofTask(q, finding)) ?? ofCall(q, subject, finding);
  if (!refusal) return finding;
  const { call, reported } = refusal;
  const site = { q, node: call.node, role: 'other', at: call.at, shows: '' } as const;
  const isQuote = !isCause || endsInQuote(finding) || hasFact(finding, 'task-refused');
  // The search brings both loaders with it, which few questions need.
  const { explainObjection } = await import('./mistakes/explain.ts');
  const found = await explainObjection(site, call, reported, !isQuote);
  if (!found) return finding;
  // A mistake quotes the error itself.
  const kept = isQuote && links.length > 1 ? links.slice(0, -1) : links;
  const whole = follow(kept, isQuote ? 'because' : 'and', found);
  return { ...whole, fixes: [...found.fixes, ...finding.fixes] };
}
