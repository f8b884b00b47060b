/** The reason for the result of a comparison whose author gave none. */
import { t } from '../../../i18n/index.ts';
import { damageOf, secondsWithoutLeader } from '../../../labs/texts.ts';
import type { Fork, Scene } from '../../../model/index.ts';
import {
  hasContainers,
  outageCauses,
  type OutageCause,
} from '../../../model/scene/outage-cause.ts';

function endedText({ kind, seconds, percent }: OutageCause, name: string, app: string): string {
  switch (kind) {
    case 'no-container':
      return t`${name}: for ${seconds} s, no container of ${app} was running, so nothing could answer.`;
    case 'lost-tasks':
      return t`${name}: up to ${percent}% of the tasks of ${app} were gone, and Swarm took ${seconds} s to notice.`;
    case 'short-of-cpu':
      return t`${name}: for ${seconds} s, ${app} needed more CPU time than it got, so requests waited.`;
    case 'no-quorum':
      return t`${name}: for ${seconds} s, no majority of the managers could reach each other, so none could lead.`;
    case 'election':
      return t`${name}: the managers had a quorum, but needed ${seconds} s to elect a leader.`;
  }
}

/** The duration of such a cause would only be that of the playback. */
function lastingText({ kind, seconds, percent }: OutageCause, name: string, app: string): string {
  switch (kind) {
    case 'no-container':
      return t`${name}: from second ${seconds} on, no container of ${app} was running, so nothing could answer.`;
    case 'lost-tasks':
      return t`${name}: up to ${percent}% of the tasks of ${app} were gone, and Swarm hadn’t noticed by the end.`;
    case 'short-of-cpu':
      return t`${name}: from second ${seconds} on, ${app} needed more CPU time than it got, so requests waited.`;
    case 'no-quorum':
      return t`${name}: from second ${seconds} on, no majority of the managers could reach each other, so none could lead.`;
    case 'election':
      return t`${name}: the managers had a quorum, but hadn’t elected a leader by the end.`;
  }
}

function causeText(cause: OutageCause, titles: readonly string[], app = t`the application`) {
  const name = (cause.side === undefined ? undefined : titles[cause.side]) ?? t`Both sides`;
  const text = (cause.hasEnded ? endedText : lastingText)(cause, name, app);
  return cause.isUnplaced ? `${text} ${t`No other node was suitable.`}` : text;
}

/** Undefined if the frames establish no cause. `titles` name the sides. */
export function reasonOf(forks: readonly Fork[], titles: readonly string[]): string | undefined {
  const sides = forks.map(({ frames }) => frames);
  // Other views compare something other than an outage.
  if (forks.some((fork) => fork.builds ?? fork.beliefs ?? fork.health ?? fork.frames[0]?.layers))
    return undefined;
  const app = forks[0]!.app ?? forks[1]!.app;
  const isRunning = (scene: Scene) => hasContainers(scene, app);
  const hasApp = sides.flat().some(isRunning);
  const damage = forks.map((fork) => damageOf(fork).value);
  const leaderless = sides.map(secondsWithoutLeader);
  const hasSwarm = sides.every((frames) => frames.some(({ quorums }) => quorums.some(Boolean)));
  const causes = [
    ...(hasApp ? outageCauses(sides, damage, { app }) : []),
    ...(hasSwarm ? outageCauses(sides, leaderless, 'managers') : []),
  ];
  if (causes.length > 0) return causes.map((cause) => causeText(cause, titles, app)).join(' ');
  if (damage.some((value) => value > 0)) return undefined;
  if (sides.flat().every(isRunning)) return t`Both sides always had a running container.`;
  return hasSwarm && !hasApp ? t`Both sides kept their quorum and their leader.` : undefined;
}
