/** The moment to share: the one on the stage, or else the time since the user's last action. */
import { showText } from './show-text.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import {
  MAX_CAPTION,
  MAX_MOMENT_US,
  type BeatLook,
  type SharedMoment,
} from '../../state/run/moment.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { lastChange } from '../../state/command-store.ts';
import { usePage } from '../../state/page-store.ts';
import { virtualNow } from '../../state/virtual-time.ts';
import type { CaptionLine, Span } from '../../lab-state/show.ts';
import { useStage } from '../../lab-state/stage-store.ts';

/** If the last action is older than this, the moment is just the last few seconds. */
const RECENT_US = 60 * SECOND_US;
const LAST_US = 10 * SECOND_US;

export function presentMoment(): SharedMoment {
  const { stageOpen, view, terminal } = usePage.getState();
  const { show, moment, parts, isSimple, isOffScript } = useStage.getState();
  const current = stageOpen ? show?.moments[moment] : undefined;
  const isScripted = current !== undefined && !isOffScript;
  const { from, to } = (isScripted && show!.spanOf(moment)) || sinceLastAction();
  // The caption of a beat that went wrong didn't come true.
  const lines = isScripted && !current.beat?.problem ? current.lines : [];
  return {
    from,
    to: Math.min(to, from + MAX_MOMENT_US),
    view,
    terminal: stageOpen && parts === 'picture' ? '' : terminal,
    caption: captionOf(lines).slice(0, MAX_CAPTION),
    ...(current && { title: showText(show!.title) }),
    ...(current?.look && { look: sharedLook(current.look, isOffScript) }),
    ...(current?.look && !isSimple && { isFullView: true }),
  };
}

function sharedLook({ from: _from, to: _to, ...look }: BeatLook & Span, isOffScript: boolean) {
  return isOffScript ? { ...look, highlight: '', hasTimers: true } : look;
}

function sinceLastAction(): Span {
  const to = Math.floor(virtualNow(useCluster.getState()));
  const action = lastChange()?.at ?? -Infinity;
  const from = to - action < RECENT_US ? action - SECOND_US : to - LAST_US;
  return { from: Math.max(0, from), to };
}

/** The moment's narration, or else its command. */
function captionOf(lines: readonly CaptionLine[]): string {
  const line =
    lines.find(({ kind }) => kind === 'said' || kind === 'markdown') ??
    lines.find(({ kind }) => kind === 'typed');
  if (!line || !('text' in line)) return '';
  const text = line.kind === 'typed' ? line.text : showText(line.text);
  return (line.kind === 'markdown' ? text.replace(/\*\*|`/g, '') : text).replace(/\s+/g, ' ');
}
