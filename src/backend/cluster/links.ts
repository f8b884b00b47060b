/**
 * Broken links between machines, as the kernel does them at the bridge, where no machine can reach: cuts and
 * losses are rules of its packet filter; delays, copies, disorder and rates are done by netem at the port that
 * leads to the receiver, for each sender apart. Kernels may lack netem.
 */
import { DEFAULT_LINK, type LinkSettings } from '../../sim/loop';
import { attempt } from './command';

/** One direction between two machines, by their numbers. */
export interface BrokenLink {
  readonly from: number;
  readonly to: number;
  readonly settings: LinkSettings;
}

/** Verbs that only netem can carry out. */
export const NETEM_VERBS = ['delay', 'duplicate', 'reorder', 'bandwidth'];
/** Disorder needs a delay that others can overtake. */
const DISORDER_US = 5000;
/** Packets that wait on a slow link. */
const QUEUE = 10_000;

/** The packet filter's rules for what is broken, as `nft -f` reads them. */
export function filterRules(broken: readonly BrokenLink[]): string {
  const rules = broken.flatMap(({ from, to, settings: { cut, lossPermille } }) => {
    if (!cut && lossPermille === 0) return [];
    const chance = cut || lossPermille >= 1000 ? '' : `numgen random mod 1000 < ${lossPermille} `;
    return [`    iifname "port${from}" oifname "port${to}" ${chance}drop`];
  });
  return [
    'table bridge drydock',
    'delete table bridge drydock',
    'table bridge drydock {',
    '  chain links {',
    '    type filter hook forward priority 0; policy accept;',
    ...rules,
    '  }',
    '}',
    '',
  ].join('\n');
}

/** What `tc -batch` has to do so that the ports of these machines delay just this. */
export function shapingLines(
  broken: readonly BrokenLink[],
  ports: readonly number[],
  addressOf: (number: number) => string,
): string {
  const lines = ports.flatMap((to) => {
    const root = `qdisc replace dev port${to} root`;
    const slow = broken.filter((link) => link.to === to && netemOf(link.settings) !== '');
    const reset = `${root} handle 2: pfifo limit ${QUEUE}`;
    if (slow.length === 0) return [reset];
    const bands = `prio bands ${slow.length + 2} priomap${' 0'.repeat(16)}`;
    return [
      reset,
      `${root} handle 1: ${bands}`,
      ...slow.flatMap(({ from, settings }, i) => [
        `qdisc add dev port${to} parent 1:${i + 2} netem limit ${QUEUE}${netemOf(settings)}`,
        `filter add dev port${to} parent 1: protocol ip u32 match ip src ${addressOf(from)}/32 flowid 1:${i + 2}`,
      ]),
    ];
  });
  return `${lines.join('\n')}\n`;
}

function netemOf(settings: LinkSettings): string {
  const { delayUs, jitterUs, duplicatePermille, reorderPermille, bytesPerSecond } = settings;
  const isDelayed = delayUs !== DEFAULT_LINK.delayUs || jitterUs !== DEFAULT_LINK.jitterUs;
  const delay = reorderPermille > 0 ? Math.max(delayUs, DISORDER_US) : delayUs;
  // netem's jitter goes both ways, ours is added.
  const half = Math.round(jitterUs / 2);
  return [
    isDelayed || reorderPermille > 0 ? ` delay ${delay + half}us ${half}us` : '',
    duplicatePermille > 0 ? ` duplicate ${duplicatePermille / 10}%` : '',
    reorderPermille > 0 ? ` reorder ${reorderPermille / 10}%` : '',
    bytesPerSecond === DEFAULT_LINK.bytesPerSecond ? '' : ` rate ${bytesPerSecond * 8}bit`,
  ].join('');
}

/** Whether this kernel has netem: tried where nobody is disturbed. */
export async function hasNetem(): Promise<boolean> {
  const trial = 'tc qdisc add dev lo root netem delay 1ms';
  const { code } = await attempt(['unshare', '--net', 'sh', '-c', trial]);
  return code === 0;
}
