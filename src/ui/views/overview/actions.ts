/** The actions on the objects in the scene. Each one is a command that also works in a terminal. */
import type { Capabilities, LinkState, NodeState } from '../../../host';

export interface Action {
  readonly label: string;
  /** The arguments of `chaos`, or a whole command if `node` is set. */
  readonly line: string;
  /** The node whose terminal runs the command. */
  readonly node?: string;
}

/** The actions that this kind of cluster supports. */
export function possible(actions: readonly Action[], can: Capabilities): readonly Action[] {
  return actions.filter(({ line, node }) =>
    node === undefined ? can.own && !(line.split(' ')[0]! in can.refuses) : can.change,
  );
}

export function nodeActions({ name, power, frozen, faults }: NodeState): readonly Action[] {
  const fixes = faults.map(({ text, mend }) => ({ label: `Fix: ${text}`, line: mend }));
  if (power === 'off') return [{ label: 'Power on', line: `start ${name}` }, ...fixes];
  const isDiskHealthy = !faults.some((fault) => fault.of === 'disk');
  return [
    ...fixes,
    { label: 'Power off', line: `crash ${name}` },
    { label: 'Restart', line: `restart ${name}` },
    { label: 'Shut down gracefully', line: `stop ${name}` },
    frozen
      ? { label: 'Unfreeze', line: `thaw ${name}` }
      : { label: 'Freeze', line: `freeze ${name}` },
    { label: 'Isolate', line: `partition ${name}` },
    ...(isDiskHealthy
      ? [
          { label: 'Fill the disk', line: `disk-full ${name}` },
          { label: 'Slow down the disk', line: `slow-disk ${name} 500ms` },
        ]
      : []),
    { label: 'Set the clock back an hour', line: `skew ${name} -1h` },
  ];
}

/** The actions on all nodes and links at once. */
export function clusterActions(nodes: readonly NodeState[]): readonly Action[] {
  const down = nodes.some(({ faults }) => faults.some((fault) => fault.of === 'registry'));
  return [
    { label: 'Power off all nodes', line: 'power-cut' },
    down
      ? { label: 'Restore the registry', line: 'registry up' }
      : { label: 'Take the registry down', line: 'registry down' },
    { label: 'Drop 10% of all messages', line: 'loss all 10%' },
    { label: 'Delay all messages by 100 ms', line: 'delay all 100ms' },
    { label: 'Duplicate 10% of all messages', line: 'duplicate all 10%' },
    { label: 'Reorder 10% of all messages', line: 'reorder all 10%' },
    { label: 'Undo the last fault', line: 'undo' },
    { label: 'Clear all faults', line: 'mend' },
  ];
}

export function isChanged(link: LinkState | undefined): boolean {
  return link !== undefined && (link.cut || link.lossPermille > 0 || link.delayUs >= SLOW_US);
}
/** A link with at least this delay counts as slow. The default delay is far lower. */
export const SLOW_US = 20_000;

export function linkActions(
  a: string,
  b: string,
  there: LinkState | undefined,
  back: LinkState | undefined,
): readonly Action[] {
  const actions: Action[] = [];
  if (!there?.cut || !back?.cut) actions.push({ label: 'Cut both ways', line: `cut ${a} ${b}` });
  if (!there?.cut) actions.push({ label: `Cut ${a} to ${b}`, line: `cut ${a} to ${b}` });
  if (!back?.cut) actions.push({ label: `Cut ${b} to ${a}`, line: `cut ${b} to ${a}` });
  actions.push(
    { label: 'Delay by 200 ms', line: `delay ${a} ${b} 200ms` },
    { label: 'Drop 20% of messages', line: `loss ${a} ${b} 20%` },
    { label: 'Duplicate 20% of messages', line: `duplicate ${a} ${b} 20%` },
    { label: 'Reorder 20% of messages', line: `reorder ${a} ${b} 20%` },
    { label: `Drop the next message from ${a}`, line: `drop ${a} to ${b}` },
  );
  if (isChanged(there) || isChanged(back)) actions.push({ label: 'Heal', line: `heal ${a} ${b}` });
  return actions;
}

export function containerActions(id: string, node: string): readonly Action[] {
  const short = id.slice(0, 12);
  return [
    { label: 'Kill the container', line: `kill ${short} on ${node}` },
    { label: 'Trigger an out-of-memory kill', line: `oom ${short} on ${node}` },
  ];
}
