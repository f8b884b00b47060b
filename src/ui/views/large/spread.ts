/** A rumor at one instant of its spread. */
import type { Rumor } from '../../../host/index.ts';
import { isRunningNode, type NodeFacts } from '../../../model/index.ts';
import type { Mark } from './marks.tsx';

export const FRESH_MS = 60;
const MAX_ARCS = 14;

/** Only running nodes count. `times` has the seconds at which they heard the rumor, up to `ms`. */
export function spreadAt(nodes: readonly NodeFacts[], rumor: Rumor | undefined, ms: number) {
  const times: number[] = [];
  const arcs: [from: number, to: number][] = [];
  const marks = nodes.map((node, i): Mark => {
    if (!isRunningNode(node)) return node.power === 'off' ? 'off' : 'unreachable';
    const heard = rumor?.heardMs[i] ?? -1;
    const from = rumor?.heardFrom[i] ?? -1;
    if (heard < 0 || heard > ms) return node.isCutOff ? 'unreachable' : 'unaware';
    times.push(heard / 1000);
    if (ms - heard >= FRESH_MS) return 'aware';
    if (from >= 0) arcs.push([from, i]);
    return 'fresh';
  });
  const stride = Math.ceil(arcs.length / MAX_ARCS);
  const drawing = { marks, arcs: arcs.filter((_, i) => i % stride === 0) };
  return { drawing, times, total: nodes.filter(isRunningNode).length };
}
