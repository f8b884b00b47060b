/**
 * Network faults between nodes, applied by the kernel at the bridge, out of the nodes' reach. Cuts and packet
 * loss are packet filter rules. Delay, duplication, reordering and rate limits use netem on the receiver's
 * port, separately for each sender. Some kernels lack netem.
 */
import { DEFAULT_LINK, type LinkSettings } from '../../sim/loop/index.ts';
import { attempt } from './command.ts';

/** One direction of a link between two nodes, identified by their numbers. */
export interface BrokenLink {
  readonly from: number;
  readonly to: number;
  readonly settings: LinkSettings;
}

/** The `chaos` subcommands that require netem. */
export const NETEM_VERBS = ['delay', 'duplicate', 'reorder', 'bandwidth'];
/** Reordering needs a delay, so that other packets can overtake. */
const DISORDER_US = 5000;
/** Queue length of a slow link, in packets. */
const QUEUE = 10_000;

const isDead = ({ cut, lossPermille }: LinkSettings) => cut || lossPermille >= 1000;

/** The packet filter rules for the broken links, as input for `nft -f`. */
export function filterRules(broken: readonly BrokenLink[]): string {
  const rules = broken.flatMap(({ from, to, settings }) => {
    const { cut, lossPermille } = settings;
    if (!cut && lossPermille === 0) return [];
    const chance = isDead(settings) ? '' : `numgen random mod 1000 < ${lossPermille} `;
    const back = broken.find((link) => link.from === to && link.to === from)?.settings;
    // ARP needs both directions. Without it, the working one would fail too once its entry expires.
    const frames = back && isDead(back) ? '' : 'ether type != arp ';
    return [`    iifname "port${from}" oifname "port${to}" ${frames}${chance}drop`];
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

/**
 * The `tc -batch` commands that replace the traffic shaping on the bridge ports in `ports` with the link
 * faults in `broken`.
 */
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
  // netem varies the delay by plus or minus its jitter, while `chaos` jitter only lengthens the delay. So
  // give netem half the jitter, and add the other half to the delay.
  const half = Math.round(jitterUs / 2);
  return [
    isDelayed || reorderPermille > 0 ? ` delay ${delay + half}us ${half}us` : '',
    duplicatePermille > 0 ? ` duplicate ${duplicatePermille / 10}%` : '',
    reorderPermille > 0 ? ` reorder ${reorderPermille / 10}%` : '',
    bytesPerSecond === DEFAULT_LINK.bytesPerSecond ? '' : ` rate ${bytesPerSecond * 8}bit`,
  ].join('');
}

/**
 * Whether this kernel supports netem. The test runs in a throwaway network namespace, where it can't affect
 * anything.
 */
export async function hasNetem(): Promise<boolean> {
  const trial = 'tc qdisc add dev lo root netem delay 1ms';
  const { code } = await attempt(['unshare', '--net', 'sh', '-c', trial]);
  return code === 0;
}
