/** What can be done to a machine or a link by mouse; each is a line that `chaos` takes in a terminal. */
import type { Capabilities, LinkState, NodeState } from '../../../host';

export interface Action {
  readonly label: string;
  /** The chaos line; the menu shows it, so that the words are learnt by the way. */
  readonly line: string;
}

/** Those that this kind of cluster can follow. */
export function possible(actions: readonly Action[], can: Capabilities): readonly Action[] {
  return can.own ? actions.filter(({ line }) => !(line.split(' ')[0]! in can.refuses)) : [];
}

export function nodeActions({ name, power, frozen, faults }: NodeState): readonly Action[] {
  const mends = faults.map(({ text, mend }) => ({ label: `Mend: ${text}`, line: mend }));
  if (power === 'off') return [{ label: 'Switch on', line: `start ${name}` }, ...mends];
  const diskIsWhole = !faults.some((fault) => fault.of === 'disk');
  return [
    ...mends,
    { label: 'Crash', line: `crash ${name}` },
    { label: 'Restart', line: `restart ${name}` },
    { label: 'Stop in good order', line: `stop ${name}` },
    frozen ? { label: 'Thaw', line: `thaw ${name}` } : { label: 'Freeze', line: `freeze ${name}` },
    { label: 'Isolate from all others', line: `partition ${name}` },
    ...(diskIsWhole
      ? [
          { label: 'Fill its disk', line: `disk-full ${name}` },
          { label: 'Make its disk slow', line: `slow-disk ${name} 500ms` },
        ]
      : []),
    { label: 'Set its clock an hour back', line: `skew ${name} -1h` },
  ];
}

/** What can be done to all machines and links at once. */
export function clusterActions(nodes: readonly NodeState[]): readonly Action[] {
  const down = nodes.some(({ faults }) => faults.some((fault) => fault.of === 'registry'));
  return [
    { label: 'Take the power from the room', line: 'power-cut' },
    down
      ? { label: 'Bring the registry back', line: 'registry up' }
      : { label: 'Take the registry down', line: 'registry down' },
    { label: 'Lose one message in ten', line: 'loss all 10%' },
    { label: 'Delay all by 100 ms', line: 'delay all 100ms' },
    { label: 'Send one in ten twice', line: 'duplicate all 10%' },
    { label: 'Let one in ten be overtaken', line: 'reorder all 10%' },
    { label: 'Take the last step back', line: 'undo' },
    { label: 'Make everything whole', line: 'mend' },
  ];
}

export function isChanged(link: LinkState | undefined): boolean {
  return link !== undefined && (link.cut || link.lossPermille > 0 || link.delayUs >= SLOW_US);
}
/** From here on a link counts as slow; the room's own delay is far below. */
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
    { label: 'Lose one in five', line: `loss ${a} ${b} 20%` },
    { label: 'Send one in five twice', line: `duplicate ${a} ${b} 20%` },
    { label: 'Let one in five be overtaken', line: `reorder ${a} ${b} 20%` },
    { label: `Lose the next from ${a}`, line: `drop ${a} to ${b}` },
  );
  if (isChanged(there) || isChanged(back)) actions.push({ label: 'Heal', line: `heal ${a} ${b}` });
  return actions;
}

export function containerActions(id: string, node: string): readonly Action[] {
  const short = id.slice(0, 12);
  return [
    { label: 'Kill its container', line: `kill ${short} on ${node}` },
    { label: 'Kill it for its memory', line: `oom ${short} on ${node}` },
  ];
}
