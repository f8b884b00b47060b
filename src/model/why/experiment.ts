/** The experiment on faults. One is a cause if the symptom goes with it, and stays in an unchanged copy. */
import { faultLabel, type ActiveFault } from '../../api/index.ts';
import type { Sandbox } from '../../host/index.ts';
import { SECOND_US, wordTable } from '../../lib/base/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import type { Chain, Link, Subject } from './chain.ts';
import { cause, follow, link, open } from './finding.ts';
import { isTaskOf } from './history/stack-file.ts';
import type { Inquiry } from './inquiry.ts';
import { rule } from './rule.ts';
import { together } from './swarm/nodes.ts';
import { endOf, stays } from './symptom.ts';
import type { TriedFix } from './try-fix.ts';
import type { Fact } from './words.ts';

/** The time that a cluster gets to recover from its faults. */
const RECOVERY_US = 20 * SECOND_US;
const TASK_ID = /(?<=\.\d+)\.[0-9a-z]{25}\b/;
/** The kinds of fault whose command has another name. */
const KINDS: Readonly<Record<string, string>> = wordTable({
  crash: 'off',
  stop: 'off',
  'power-cut': 'off',
  freeze: 'frozen',
  partition: 'cut',
});
/** Facts about a fault that takes away a task, and about the other injected faults. */
const OUTAGES = /^(target-hung|chaos-killed|node-(off|frozen)|link-cut)$/;
const INJECTED =
  /^(target-hung|chaos-killed|node-frozen|link-.*|registry-faulty|firewall-outside)$/;

/** A fault that came after a request or a command had failed can't be its cause. */
export function suspectedFaults(q: Inquiry, { type }: Subject, links: readonly Link[]) {
  const times = type === 'request' || type === 'command' ? links.flatMap(({ at }) => at ?? []) : [];
  const later = (q.source.commands ?? [])
    .flatMap(({ faults }) => faults)
    .filter(({ at }) => times.length > 0 && times.every((time) => time < at))
    .map(({ verb }) => KINDS[verb] ?? verb);
  return q.model.faults
    .filter(({ detail }) => !later.some((kind) => detail.kind.startsWith(kind)))
    .map((fault) => ({ ...fault, mend: fault.mend.replace(TASK_ID, '') }));
}

/** The fewest faults that have to end, and none if that doesn't help. */
async function guiltyOf(sandbox: Sandbox, suspects: NonNullable<Chain['suspects']>) {
  const endWithout = async (faults: readonly ActiveFault[], until?: number) => {
    const { now } = await sandbox.step({ chaos: faults.map(({ mend }) => mend), isQuick: true });
    return endOf(sandbox, suspects, until ?? now + RECOVERY_US);
  };
  let guilty = suspects.faults;
  const end = await endWithout(guilty);
  if (end === undefined || !(await stays(sandbox, suspects, end))) return [];
  // One more period, because recovery takes a little longer in some copies.
  const until = end + 1;
  for (const fault of suspects.faults) {
    const others = guilty.filter((each) => each !== fault);
    if (others.length === 0) break;
    await sandbox.step({ restore: 0, isQuick: true });
    if (await endWithout(others, until)) guilty = others;
  }
  return guilty;
}

/** Continues a chain with the faults that cause its symptom, and with the weakness that they met. */
export async function withExperiment(
  host: { sandbox(): Sandbox | Promise<Sandbox> },
  model: ClusterModel,
  { suspects, ...chain }: Chain<Fact>,
): Promise<Chain<Fact>> {
  const sandbox = suspects && (await host.sandbox());
  const guilty = sandbox ? await guiltyOf(sandbox, suspects).finally(() => sandbox.close()) : [];
  if (suspects && guilty[0]) {
    const { faults: _, ...symptom } = suspects;
    const { node } = symptom.probe;
    const commands = guilty.map(({ mend }) => ({ node, command: `chaos ${mend}` }));
    const fix: TriedFix = { ...symptom, edits: [], commands, costs: [] };
    const known = chain.links.filter(({ relation }) => relation !== 'evidence');
    const { links } = follow(known, 'because', together(guilty.map((each) => ended(node, each))));
    chain = { subject: chain.subject, verdict: 'cause', links, fixes: [fix, ...chain.fixes] };
  }
  return { ...chain, links: follow(chain.links, 'and', weakness(model, chain)).links };
}

/** The symptom went on a copy without this fault, and not with it. */
const ended = rule('fault ended on a copy', (node: string, active: ActiveFault) => {
  const values = { fault: faultLabel(active), command: `chaos ${active.mend}` };
  return cause(link({ kind: 'fault-injected', ...values }, node, 'chaos list'));
});

/** A request failed with a task of a service that has no other, or that can't notice a hang. */
const weakness = rule('service with a weakness', (model: ClusterModel, { links }: Chain<Fact>) => {
  const lost = links.findLast(({ fact }) => OUTAGES.test(fact.kind));
  const isRequest = links.some(({ fact }) =>
    /^(traffic|request)-|^server-answered/.test(fact.kind),
  );
  const service = links
    .flatMap(({ about }) =>
      model.services.filter((each) => each.name === about?.name || isTaskOf(each, about?.name)),
    )
    .at(-1);
  if (!lost || !isRequest || !service) return undefined;
  const { name, desired, tasks } = service;
  const isUnchecked =
    lost.fact.kind === 'target-hung' && !tasks.some(({ container }) => container?.health);
  const kinds = [desired === 1 && 'single-replica', isUnchecked && 'hang-unchecked'] as const;
  const shows = `docker service inspect --pretty ${name}`;
  const node = model.leader ?? lost.shownBy.node;
  const say = (kind: (typeof kinds)[number]) =>
    kind ? cause(link({ kind, service: name }, node, shows)) : undefined;
  return together(kinds.map(say));
});

/** For a lab that hides its faults: the chain up to the first one, and no fix that ends one. */
export function withoutFaults({ suspects: _, ...chain }: Chain<Fact>): Chain<Fact> {
  const fixes = chain.fixes.filter(
    ({ commands }) => !commands.some(({ command }) => command.startsWith('chaos ')),
  );
  const isWait = ({ fact }: Link<Fact>) =>
    fact.kind === 'time-spent' && /^(delay|link|stopped)$/.test(fact.how);
  const index = chain.links.findIndex((each) => isWait(each) || INJECTED.test(each.fact.kind));
  const first = chain.links[index];
  if (!first) return { ...chain, fixes };
  const end = open(link({ kind: 'fault-withheld' }, first.shownBy.node, 'docker ps -a'));
  const { shownBy } = end.links[0]!;
  const wait = { ...first, shownBy, fact: { ...first.fact, how: 'unknown' as const } };
  const known = chain.links.slice(0, index).concat(isWait(first) ? wait : []);
  return { ...chain, links: known[0] ? follow(known, 'because', end).links : end.links, fixes };
}
