/** Terminals in free play, which report the advice about each typed line. */
import { inlineMachines } from '../../../bin/labs/inline-machines.ts';
import { InlineCluster } from '../../../host/inline/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { adviceOn, type Advice } from '../advise.ts';
import { fixFor, type AdvisedFix } from '../goal-fix.ts';

/** Advice as "KIND | COMMAND", or '' for none. A command for another node than node1 starts with its name. */
export function summaryOf(advice: Advice | undefined, fix: AdvisedFix | undefined): string {
  if (!advice) return '';
  const { kind } = advice.kind === 'tip' ? advice.remark.tip : advice.chain.links.at(-1)!.fact;
  const { command, interrupts } = advice.kind === 'tip' ? advice.remark : {};
  const node = (command ?? fix?.commands[0])?.node ?? 'node1';
  const text = command?.text ?? fix?.commands.map((each) => each.command).join(' && ');
  const action = interrupts ? '^C' : text && `${node === 'node1' ? '' : `${node}$ `}${text}`;
  return action ? `${kind} | ${action}` : kind;
}

export function terminals(nodes: number) {
  const cluster = new InlineCluster({ seed: 1, nodes });
  /** Types a line in a new terminal, and then `keys`. */
  const type = async (text: string, { node = 'node1', keys = '', isUnread = false } = {}) => {
    const terminal = cluster.openTerminal(node);
    cluster.runFor(SECOND_US / 10);
    const known = cluster.commands().length;
    const facts = () => cluster.commands().slice(known).map(commandFacts)[0];
    cluster.type(terminal, `${text}\r`);
    cluster.runUntil(() => facts()?.status !== undefined, 25 * SECOND_US);
    cluster.type(terminal, keys);
    cluster.runFor(6 * SECOND_US);
    const advice = await adviceOn({
      source: inlineMachines(cluster).source(),
      last: { node, text, facts: facts() },
      unread: isUnread ? node : undefined,
    });
    return summaryOf(advice, advice && (await fixFor(cluster, advice, undefined)));
  };
  return { cluster, type };
}
