/** What happens in the picture of a first visit, in one line, for who has never heard of a swarm. */
import type { NodeScreen } from '../../api';
import { clusterOf, leaderOf } from '../../labs';
import { joinNames } from '../state/words';
import { SITE } from './living-swarm';

type Screens = Readonly<Record<string, NodeScreen>>;

export interface Crash {
  readonly node: string;
  /** Virtual time, as is `now` below. */
  readonly at: number;
}

interface Narration {
  readonly text: string;
  /** Nothing is on its way any more. */
  readonly isCalm: boolean;
}

const COUNTS = ['no', 'one', 'two', 'three', 'four', 'five', 'six'];

/** `isStill`: the visitor wants no motion, so no messages are drawn. */
export function narrate(
  screens: Screens,
  crash: Crash | undefined,
  now: number,
  isStill: boolean,
): Narration {
  const leader = leaderOf(screens)?.name;
  const others = Object.keys(screens).filter((name) => name !== crash?.node);
  if (!crash) {
    const picture = isStill
      ? 'Each small box named web is a copy; the machines talk along the lines.'
      : 'Green dots on the lines are visits; the others are the machines talking.';
    return {
      text: `Three machines run one web site, in six copies. ${leader ?? 'One'} leads them. ${picture}`,
      isCalm: leader !== undefined,
    };
  }
  const seconds = Math.round((now - crash.at) / 1_000_000);
  if (leader === undefined || leader === crash.node) {
    return {
      text: `${crash.node} is gone. ${joinNames(others)} wait for a word from it, and then elect a new leader: ${seconds} s.`,
      isCalm: false,
    };
  }
  if (screens[crash.node]?.power === 'on')
    return { text: `${crash.node} is back. ${leader} goes on leading.`, isCalm: true };
  const { left, wanted } = copies(screens, crash.node);
  if (left < wanted) {
    return {
      text: `${leader} was elected and leads now. ${capital(COUNTS[left])} copies are left; it will start the others anew.`,
      isCalm: false,
    };
  }
  return {
    text: `All six copies run again, on two machines, and nobody had to do anything.`,
    isCalm: true,
  };
}

const capital = (word = 'Some') => word[0]!.toUpperCase() + word.slice(1);

/** Of the web site: how many run on machines that are there. */
function copies(
  screens: Screens,
  gone: string,
): { readonly left: number; readonly wanted: number } {
  const records = clusterOf({ screens, printed: {} });
  const site = records?.services.find(({ Spec }) => Spec.Name === SITE);
  const lost = records?.nodes.find(({ Description }) => Description.Hostname === gone)?.ID;
  const running = (records?.tasks ?? []).filter(
    ({ ServiceID, NodeID, Status, DesiredState }) =>
      ServiceID === site?.ID &&
      NodeID !== lost &&
      Status.State === 'running' &&
      DesiredState === 'running',
  );
  return { left: running.length, wanted: site?.Spec.Mode.Replicated?.Replicas ?? 0 };
}
