/** The learner's commands and the lab's, played on two forks of the learner's cluster until both have settled. */
import { FRAME_US, type ForkRequest, type SimulatedHost } from '../../../host/index.ts';
import { playTogether, trafficAt, type Watch } from '../../../labs/texts.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { isEqual, type Fork, type Scene } from '../../../model/index.ts';

type Lines = NonNullable<ForkRequest['typed']>;

export interface Runs {
  /** The virtual time just before the learner's differing command. Inputs from this time on are left out. */
  readonly at: number;
  readonly own: Lines;
  readonly lab: Lines;
  /** Such as "--update-parallelism 5". */
  readonly ownLabel: string;
  readonly labLabel: string;
}

const LIMIT_US = 120 * SECOND_US;
/** Longer than Swarm's default restart delay. */
const QUIET_FRAMES = (6 * SECOND_US) / FRAME_US;

/** Resolves to the learner's side and the lab's. They have equal lengths, so that their request counts compare. */
export async function playRuns(
  host: SimulatedHost,
  { at: origin, own, lab }: Runs,
  { signal, onNews }: Watch = {},
): Promise<readonly Fork[]> {
  const actions = await trafficAt(host, origin);
  signal?.throwIfAborted();
  const stop = new AbortController();
  signal?.addEventListener('abort', () => stop.abort());
  const script = [...actions, ...lab, ...own].map(({ text }) => text);
  const side = (typed: Lines) => ({ origin, typed, actions, script, from: 0, to: LIMIT_US });
  let settled: readonly Fork[] | undefined;
  const hear: Watch['onNews'] = (read) => {
    const news = read();
    settled = news.forks && untilSettled(news.forks);
    if (settled) stop.abort();
    else onNews?.(() => news);
  };
  try {
    const watch = { signal: stop.signal, onNews: hear };
    const whole = await playTogether(host, [side(own), side(lab)], watch);
    return untilSettled(whole) ?? whole;
  } catch (error) {
    if (settled) return settled;
    throw error;
  }
}

/** The cut depends only on the frames, and not on how far the simulation got before it was stopped. */
function untilSettled(forks: readonly Fork[]): readonly Fork[] | undefined {
  const length = Math.min(...forks.map(({ frames }) => frames.length));
  for (let i = 0, quiet = 0; i < length; i++) {
    quiet = forks.some((fork) => isBusy(fork, i)) ? 0 : quiet + 1;
    if (quiet === QUIET_FRAMES)
      return forks.map((fork) => ({ ...fork, frames: fork.frames.slice(0, i + 1) }));
  }
  return undefined;
}

const tasksOf = ({ partitions }: Scene) => partitions.flat().flatMap(({ tasks }) => tasks);

function isBusy({ frames, commands }: Fork, frame: number): boolean {
  const scene = frames[frame]!;
  const now = frame * FRAME_US;
  const tasks = tasksOf(scene);
  const note = scene.service?.note;
  return (
    commands.some(({ at, end }) => at <= now && (!end || end.at > now)) ||
    !isEqual(tasks, tasksOf(frames[frame - 1] ?? scene)) ||
    tasks.some(({ state }) => state === 'starting' || state === 'lost') ||
    (note?.kind === 'update' && (note.state === 'updating' || note.state === 'rollback_started'))
  );
}

/**
 * The seconds until a side's commands have ended and its tasks have stopped changing. Undefined if they never do.
 */
export function secondsToSettle(fork: Fork): number | undefined {
  const calm = fork.frames.findLastIndex((_, i) => isBusy(fork, i)) + 1;
  return calm + QUIET_FRAMES > fork.frames.length ? undefined : (calm * FRAME_US) / SECOND_US;
}
