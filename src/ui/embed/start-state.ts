/** An embedded cluster's initial state: a saved run, commands typed for the reader, or both. */
import { isStrict } from '../../labs/format/talk-script.ts';
import { forgetCommands, knowLines } from '../state/command-store.ts';
import { host, hostStarted, simulated } from '../state/cluster.ts';
import { useCluster } from '../state/cluster-store.ts';
import { syncState } from '../state/cluster-waits.ts';
import { showError } from '../state/page-store.ts';
import { repeating, seeksFinished, seekTo } from '../state/seek.ts';
import { noteMistake } from './mistakes.ts';
import type { EmbedOptions } from './options.ts';
import { stopTime, whileItRuns } from './pace.ts';
import { cancelPlays, play } from './play.ts';

/** Undefined until the initial state is reached. */
let begunAt: number | undefined;
/** The run from before a seek that discarded part of its initial state. */
let initialRun: string | undefined;
let speed = 1;
/** Whether the run has inputs after its initial state, which starting over must keep. */
let isReplay = false;

/** Call this when the cluster starts. */
export function begin(options: EmbedOptions): Promise<void> {
  return whileItRuns(async () => {
    const { run, commands, node, begun, format } = options;
    ({ speed } = options);
    isReplay = options.at !== undefined;
    await hostStarted();
    if (typeof run === 'string') showError(run);
    if (typeof run === 'object') {
      knowLines(run.lines);
      await repeating(host().loadRun(run.run, options.at));
      host().resume();
    }
    await firstUpdate();
    if (begun === undefined && commands.trim() !== '') {
      host().setSpeed(QUICK);
      const onSurprise = (text: string) =>
        noteMistake({ attribute: 'commands', text, ...(!isStrict(format) && { isNote: true }) });
      try {
        await play(commands, node, { format, onSurprise });
      } catch (error) {
        noteMistake({ attribute: 'commands', text: (error as Error).message });
      }
    }
    // The reader has done nothing yet.
    if (begun === undefined) forgetCommands();
    host().setSpeed(speed);
    // The page's own clock may still be from before the last command.
    begunAt = begun ?? options.at ?? (await simulated().clock()).now;
  });
}

/** Returns to the initial state. */
export async function beginAgain(): Promise<void> {
  if (begunAt === undefined) return;
  await goTo(begunAt, initialRun);
  host().setSpeed(speed);
}

/** Seeks to `at`, in `run` if one is given, and resumes. Later input is discarded, and scripts stop. */
export async function goTo(at: number, run?: string): Promise<void> {
  cancelPlays();
  stopTime(true);
  if (run !== undefined) initialRun = undefined;
  else if (at < startedAt()) initialRun ??= await host().saveRun();
  if (run !== undefined) await repeating(host().loadRun(run, at));
  // Unlike a bare seek, this keeps the story of what came before.
  else if (!isReplay) await seekTo(at).then(seeksFinished);
  else await repeating(host().seek(at, 'play'));
  // Any input starts a new branch. This one changes nothing.
  if (!isReplay) await host().chaos('list');
  // The next script's waits start from the page's clock.
  await syncState();
  stopTime(false);
}

export const startedAt = (): number => begunAt ?? 0;
export const hasLeftStart = (): boolean => initialRun !== undefined;

/** At a higher speed, the cluster would run far ahead of the page's updates. */
const QUICK = 20;

function firstUpdate(): Promise<void> {
  return new Promise((resolve) => {
    if (useCluster.getState().ready) return resolve();
    const stop = useCluster.subscribe(({ ready }) => {
      if (!ready) return;
      stop();
      resolve();
    });
  });
}
