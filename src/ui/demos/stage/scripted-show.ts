/**
 * A show whose run is known in advance: a failure demo, or a shared moment. Each moment is a span of that run, so
 * its position alone decides the cluster.
 */
import { parseRun } from '../../../host/index.ts';
import { host } from '../../state/cluster.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { newestInput, useCommands } from '../../state/command-store.ts';
import { repeating } from '../../state/seek.ts';
import type { Show, Span } from '../../lab-state/show.ts';
import { pauseAt, playPassage } from './passage.ts';

type Input = NonNullable<ReturnType<typeof parseRun>>['inputs'][number];

/** The number of earlier faults that are tried in search of a running manager. */
const MAX_LOOKS_BACK = 7;

/** The page makes such inputs by itself, and they don't change the swarm. */
function isHousekeeping({ action }: Input): boolean {
  if (action.kind !== 'input') return action.kind === 'answer';
  const { input } = action;
  if (input.kind === 'api-request') return input.request.method === 'GET';
  return /^(terminal-(open|resize|close)|api-(close-input|hang-up))$/.test(input.kind);
}

/** The model knows a swarm without a running manager only from having seen it run, which a seek may skip. */
async function recallSwarm(at: number): Promise<void> {
  await syncState();
  if (currentModel().records) return;
  const faults = useCommands.getState().commands.filter((c) => c.did === 'chaos' && c.at < at);
  for (const fault of faults.slice(-MAX_LOOKS_BACK).toReversed()) {
    await pauseAt(fault.at - 1);
    await syncState();
    if (currentModel().records) break;
  }
  if (faults.length > 0) await pauseAt(at);
}

/** `run` is the page's run. Each span plays at `speedOf` it. */
export function scriptedShow(
  run: string,
  spans: readonly Span[],
  speedOf: (span: Span) => number,
): Pick<Show, 'play' | 'undo' | 'spanOf' | 'script'> {
  const { inputs } = parseRun(run)!;
  const ids = new Set(inputs.map(({ id }) => id));
  /** Odd during a return to the script. Each return outdates an earlier reading of the inputs. */
  let returns = 0;

  const hasOwnInput = async () => {
    const rest = await host().saveRest(inputs.length, inputs.at(-1)?.id ?? 0);
    return rest.run.inputs.some((input) => !ids.has(input.id) && !isHousekeeping(input));
  };

  const returnTo = async (at: number) => {
    returns++;
    try {
      if (await hasOwnInput()) await repeating(host().loadRun(run, at), at);
      else await pauseAt(at);
      await recallSwarm(at);
      hold();
    } finally {
      returns++;
    }
  };

  const watch = (onOwnInput: () => void) => {
    let newest = newestInput();
    const look = async () => {
      const before = returns;
      if ((await hasOwnInput()) && returns === before) onOwnInput();
    };
    return useCluster.subscribe(() => {
      if (newestInput() !== newest && returns % 2 === 0) void look();
      newest = newestInput();
    });
  };

  return {
    spanOf: (moment) => spans[moment],
    undo: (moment) => returnTo(spans[moment - 1]?.to ?? spans[0]!.from),
    async play(moment, cue) {
      const span = spans[moment]!;
      await returnTo(span.from);
      host().setSpeed(speedOf(span));
      await playPassage(span, cue);
      hold();
    },
    script: { watch, abandon: abandonDemo },
  };
}

/** After a mere seek, any input would resume the cluster, and with it the script. */
function hold(): void {
  host().pause();
  host().setSpeed(1);
}

export async function abandonDemo(): Promise<void> {
  // A demo is played inside the simulator, and would go on to inject its next fault.
  // untranslated: a command
  await host().chaos('demo stop');
  host().resume();
}
