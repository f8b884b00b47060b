/** The output of `chaos list`. */
import { faultLabel, type ActiveFault } from '../../../api/index.ts';
import { DEFAULT_LINK, type LinkSettings } from '../link.ts';
import type { Network } from '../network.ts';
import type { FaultState } from './fault-state.ts';
import { describeFault } from './placeholder.ts';
import { listNodes, MAX_LISTED } from './targets.ts';
import { formatDelay, formatRate, formatShare } from './words.ts';
import { workloadLabel } from './workloads.ts';

export const NOTHING_IS_BROKEN = 'nothing is broken\n';

export function listFaults(state: FaultState): string {
  const faults = state.active();
  const lines = [
    ...nodeLines(state, faults),
    ...faults.flatMap(otherLine).toSorted(),
    ...state.shared.placeholderFaults.map(describeFault),
    ...linkLines(state.network),
  ];
  return lines.length === 0 ? NOTHING_IS_BROKEN : `${lines.join('\n')}\n`;
}

/** One line for each fault of a node, except that a fault of many nodes gets a single line. */
function nodeLines(state: FaultState, faults: readonly ActiveFault[]): string[] {
  const halts = new Map<string, string>();
  for (const { detail, place } of faults) {
    if (place.kind !== 'node') continue;
    if (detail.kind === 'frozen') halts.set(place.node, ' is frozen');
    if (detail.kind === 'off' || detail.kind === 'docker-stopped')
      halts.set(place.node, ' is down');
  }
  const all = state.nodes.flatMap(({ config: { name }, hung = [] }) =>
    [
      ...(halts.has(name) ? [halts.get(name)!] : []),
      ...state.faults(name).map(({ text }) => `: ${text}`),
      ...hung.map((container) => `: container ${container} is hung`),
    ].map((text) => ({ name, text })),
  );
  const groups = new Map(all.map(({ text }) => [text, [] as string[]]));
  for (const { name, text } of all) groups.get(text)!.push(name);
  return all.flatMap(({ name, text }) => {
    const group = groups.get(text)!;
    if (group.length <= MAX_LISTED) return name + text;
    return name === group[0] ? listNodes(group) + text.replace(/^ is/, ' are') : [];
  });
}

function otherLine({ detail, place }: ActiveFault): string[] {
  if (detail.kind === 'start-time') return [faultLabel({ detail })];
  if (detail.kind !== 'delay' || !('name' in place) || place.kind === 'placeholders') return [];
  const jitter = detail.jitter ? `, jitter ${detail.jitter}` : '';
  return [`${place.kind} ${workloadLabel(place)}: delay ${detail.time}${jitter}`];
}

type Ends = Readonly<Record<'from' | 'to', string>>;

/** node9 comes before node10. */
const byName = (a: string, b: string) => a.length - b.length || Number(a > b) - Number(a < b);
const byEnds = (a: Ends, b: Ends) => byName(a.from, b.from) || byName(a.to, b.to);

/** Rules keep their order, because a later one overrides an earlier one. */
function linkLines(network: Network): string[] {
  const lines: string[] = [];
  const { defaults, rules } = network;
  if (describeLink(defaults) !== '') lines.push(`all links: ${describeLink(defaults)}`);
  for (const { from, to, change } of rules) {
    const text = describeLink({ ...DEFAULT_LINK, ...change }) || 'restored';
    lines.push(`${listNodes([...from])} -> ${listNodes([...to])}: ${text}`);
  }
  for (const { from, to, settings } of network.changed().toSorted(byEnds)) {
    lines.push(`${from} -> ${to}: ${describeLink(settings)}`);
  }
  const { dropFirst } = network;
  if (dropFirst > 0)
    lines.push(`all links: each drops ${dropFirst} of its messages, unless it already has`);
  for (const { from, to, dropNext: count } of network.dropping().toSorted(byEnds)) {
    lines.push(`${from} -> ${to}: drops the next ${count === 1 ? 'message' : `${count} messages`}`);
  }
  return lines;
}

function describeLink(settings: LinkSettings): string {
  const words: string[] = [];
  if (settings.cut) words.push('cut');
  if (settings.delayUs !== DEFAULT_LINK.delayUs)
    words.push(`delay ${formatDelay(settings.delayUs)}`);
  if (settings.jitterUs !== DEFAULT_LINK.jitterUs) {
    words.push(`jitter ${formatDelay(settings.jitterUs)}`);
  }
  if (settings.lossPermille > 0) words.push(`loss ${formatShare(settings.lossPermille)}`);
  if (settings.duplicatePermille > 0) {
    words.push(`duplication ${formatShare(settings.duplicatePermille)}`);
  }
  if (settings.reorderPermille > 0)
    words.push(`reordering ${formatShare(settings.reorderPermille)}`);
  if (settings.bytesPerSecond !== DEFAULT_LINK.bytesPerSecond) {
    words.push(formatRate(settings.bytesPerSecond));
  }
  return words.join(', ');
}
