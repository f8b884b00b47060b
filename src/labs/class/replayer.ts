/** A simulated cluster in a worker that replays one saved run after another, and reports its state on the way. */
import { english } from '../../i18n/index.ts';
import type { ClusterUpdate, Sandbox, SimulatedHost } from '../../host/index.ts';
import { createHost, type HostKind } from '../../host/create.ts';
import type { SavedFact } from '../../model/why/index.ts';
import type { LabView } from '../../sim/conditions/view.ts';
import type { LabScript } from '../lab/lab.ts';
import { scriptCommand } from '../checks/script.ts';

/** The wall clock ended a replay. That says nothing about the run. */
export class OutOfTime extends Error {}

export class Replayer {
  /** The virtual time from which the output differs from what the student saw. */
  strayedAt: number | undefined;
  /** A pack that a check couldn't download in its copy of the cluster. */
  private missingInCopy: string | undefined;
  private readonly host: SimulatedHost;
  private readonly started: Promise<void>;
  private screens: LabView['screens'] = {};
  private last: ClusterUpdate | undefined;
  private output: [terminal: string, text: string][] = [];
  private notify: (() => void) | undefined;
  private fail: ((error: Error) => void) | undefined;

  constructor(kind: HostKind = 'pool') {
    const options = { seed: 1, nodes: 1, hub: 'real', paused: true, workers: 1 } as const;
    this.host = createHost(kind, {
      ...options,
      skipsSnapshots: true,
      skipsTraceHash: true,
      reportsAtStops: true,
    });
    this.host.subscribe((update) => this.take(update), ['engine', 'swarm', 'raft']);
    this.host.onOutput = (terminal, text) => this.output.push([terminal, text]);
    this.host.onFailure((message) => this.fail?.(new Error(message.split('\n')[0])));
    this.host.onSeek({
      rewound: () => ([this.last, this.output] = [undefined, []]),
      strayed: (at) => (this.strayedAt ??= at),
    });
    this.started = this.host.start();
    this.started.catch(() => undefined);
  }

  /**
   * Runs a job on the cluster with a wall-clock time limit, which may be Infinity. If the promise rejects, the
   * cluster can't be used again.
   */
  async within<T>(limitMs: number, job: () => Promise<T>): Promise<T> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    try {
      return await new Promise<T>((resolve, reject) => {
        this.fail = reject;
        const tooLong = new OutOfTime(
          english`it took longer than the limit of ${limitMs / 1000} s`,
        );
        const run = () => {
          if (limitMs < Infinity) timer = setTimeout(reject, limitMs, tooLong);
          return job();
        };
        this.started.then(run).then(resolve, reject);
      });
    } catch (error) {
      this.stop();
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  /** Goes to the start of a run. Resolves to false if the run's simulator build is missing. */
  load(run: string): Promise<boolean> {
    this.strayedAt = this.missingInCopy = undefined;
    return this.host.loadRun(run, 0);
  }

  /** Advances to a virtual time, and resolves to the terminal output since the last call. */
  async runTo(at: number): Promise<readonly (readonly [terminal: string, text: string])[]> {
    await this.host.runTo(at);
    // Wait for a state update that has reached `at`. Updates and terminal output share one ordered channel, so
    // by then all the output has arrived.
    const hasArrived = () => this.last !== undefined && this.last.clock.now >= at;
    // Builds without traces also predate `reportsAtStops`, and must be asked for their whole state.
    if (!this.traces && !hasArrived()) void this.host.refresh();
    while (!hasArrived()) await new Promise<void>((resolve) => (this.notify = resolve));
    return this.output.splice(0);
  }

  /** Undefined on an earlier simulator build. */
  get traces(): ClusterUpdate['commands'] {
    return this.last?.commands;
  }

  get view(): Omit<LabView, 'printed'> {
    return { screens: this.screens, requests: this.last?.requests };
  }

  /** Runs a script in a copy of the cluster. */
  async attempt({ node, text }: LabScript) {
    const answer = await this.host.attempt({ node, command: scriptCommand(text) });
    this.missingInCopy ??= answer.missingPack;
    if (answer.isCutShort)
      throw new Error(
        english`a check took too long on this computer for the run’s older simulator build`,
      );
    return answer;
  }

  /** Like `attempt`, for an answer that no grade depends on. Undefined if the answer proves nothing. */
  async observe({ node, text }: LabScript) {
    const answer = await this.host.attempt({ node, command: scriptCommand(text) });
    return answer.isCutShort || answer.missingPack ? undefined : answer;
  }

  async sandbox(): Promise<Sandbox> {
    const sandbox = await this.host.sandbox();
    return {
      close: () => sandbox.close(),
      step: async (step) => {
        const state = await sandbox.step(step);
        this.missingInCopy ??= state.missingPack;
        return state;
      },
    };
  }

  /** A pack that the replay or a check needed, and that this computer couldn't download. */
  async missingPack(): Promise<string | undefined> {
    return this.missingInCopy ?? (await this.host.missingPack())?.pack;
  }

  /** The cause of a command's failure, if **Why?** can establish one. */
  async causeOf(input: number): Promise<SavedFact | undefined> {
    const { explain, savedFact, sourceOn } = await import('../../model/why/index.ts');
    const subject = { type: 'command', name: String(input) } as const;
    const { verdict, links } = await explain(await sourceOn(this.host), subject);
    const last = links.at(-1);
    return verdict === 'cause' && last ? savedFact(last) : undefined;
  }

  /** Also rejects the job that is running. */
  stop(): void {
    this.host.kill();
    this.fail?.(new Error(english`grading was canceled`));
  }

  private take(update: ClusterUpdate): void {
    const all = { ...this.screens, ...update.screens };
    const known = update.nodes.flatMap(({ name }) =>
      all[name] ? [[name, all[name]] as const] : [],
    );
    this.screens = Object.fromEntries(known);
    this.last = update;
    this.notify?.();
  }
}
