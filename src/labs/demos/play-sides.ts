/** The two sides of a what-if: its actions, played on an unchanged and on a changed copy of a cluster. */
import type { ForkAction, ForkRecording, ForkRequest, SimulatedHost } from '../../host/index.ts';
import { t } from '../../i18n/index.ts';
import type { Fork } from '../../model/index.ts';
import { forkReader } from '../../model/scene/fork.ts';
import { DISK_LOOK } from '../../model/scene/layers.ts';
import { timelineOf, type WhatIf } from '../format/what-if.ts';

/** Both sides of a what-if that is still being simulated. */
export interface Sides {
  /** From 0 to 1. */
  readonly progress: number;
  /** Undefined until both have a frame. One may have more than the other. */
  readonly forks: readonly Fork[] | undefined;
}

export interface Watch {
  readonly signal?: AbortSignal;
  /** Called often. The scenes are derived only when `read` is called. */
  readonly onNews?: (read: () => Sides) => void;
}

interface SideRequest extends ForkRequest {
  readonly actions: readonly (ForkAction & { readonly isChange?: boolean })[];
  readonly view?: WhatIf['view'];
  /** The commands of both sides, which tell what they compare. */
  readonly script?: readonly string[];
}

function requestFor(whatIf: WhatIf, isChanged: boolean, value: number): SideRequest {
  const { actions, from, to } = timelineOf(whatIf, value);
  const { view } = whatIf;
  const own = actions.filter(({ isChange }) => isChanged || !isChange);
  const look = { node: DISK_LOOK.node, path: DISK_LOOK.request.path };
  const script = actions.map(({ text }) => text);
  return { actions: own, from, to, view, script, ...(view === 'Layers' && { look }) };
}

/** One side of a what-if, which keeps its progress and its recording so far. */
class Side {
  private readonly request: SideRequest;
  progress = 0;
  recording: ForkRecording | undefined;
  readonly read: (recording: ForkRecording) => Fork;

  constructor(request: SideRequest) {
    this.request = request;
    this.read = forkReader(request.view, request.script);
  }

  async play(host: SimulatedHost, signal?: AbortSignal, tell?: () => void): Promise<Fork> {
    const onProgress = (part: number) => {
      this.progress = part;
      tell?.();
    };
    // The frames after a failed command would show a comparison that didn't take place.
    const onFrames = (recording: ForkRecording) => {
      if (!this.failedIn(recording)) this.recording = recording;
      tell?.();
    };
    const whole = await host.fork(this.request, {
      ...(signal && { signal }),
      onProgress,
      onFrames,
    });
    if (typeof whole === 'string') throw new Error(whole);
    const failed = this.failedIn(whole);
    if (failed) throw new Error(t`"${failed.text}" failed: ${failed.output.trim()}`);
    if (this.request.view === 'Build' && whole.builds?.at(-1)?.record.kind !== 'build-end')
      throw new Error(t`A build must start after "watch", and finish before the last wait ends.`);
    this.progress = 1;
    this.recording = whole;
    return this.read(whole);
  }

  /**
   * Two kinds of command must succeed: setup commands, which start before the visible comparison, and those that
   * make the change being compared. Others may fail because of the injected fault.
   */
  private failedIn({ commands }: ForkRecording) {
    const { actions, from } = this.request;
    const isChange = (text: string) => actions.some((each) => each.isChange && each.text === text);
    return commands.find(
      ({ at, text, end }) => end?.isOk === false && (at < from || isChange(text)),
    );
  }
}

/**
 * Runs a what-if's actions on the changed or the unchanged copy of the cluster. Throws an error with a readable
 * message if the copy can't be run, or if a command that must succeed fails.
 */
export const playSide = (
  host: SimulatedHost,
  whatIf: WhatIf,
  isChanged: boolean,
  value: number,
): Promise<Fork> => new Side(requestFor(whatIf, isChanged, value)).play(host);

export const playBoth = (host: SimulatedHost, whatIf: WhatIf, value: number, watch?: Watch) =>
  playTogether(host, [requestFor(whatIf, false, value), requestFor(whatIf, true, value)], watch);

/** Runs both sides in step. If one fails, the other is canceled. */
export async function playTogether(
  host: SimulatedHost,
  requests: readonly [SideRequest, SideRequest],
  { signal, onNews }: Watch = {},
): Promise<readonly Fork[]> {
  signal?.throwIfAborted();
  const stop = new AbortController();
  signal?.addEventListener('abort', () => stop.abort());
  const sides = requests.map((request) => new Side(request));
  const read = (): Sides => ({
    progress: (sides[0]!.progress + sides[1]!.progress) / 2,
    forks: sides.every(({ recording }) => recording)
      ? sides.map((side) => side.read(side.recording!))
      : undefined,
  });
  const tell = () => stop.signal.aborted || onNews?.(read);
  try {
    return await Promise.all(sides.map((side) => side.play(host, stop.signal, tell)));
  } finally {
    stop.abort();
  }
}
