/**
 * `npm run test:conformance -- transcript`: runs commands on fresh clusters and compares the output with real
 * clusters'.
 */
import { compare } from './compare/transcripts.mjs';
import { Driver } from './driver.ts';
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';
import { waitFor, type Asked } from '../../src/bin/serve/conditions.ts';

interface Step {
  readonly node?: string;
  readonly cmd?: string;
  readonly stdin?: string;
  readonly tty?: boolean;
  readonly save?: string;
  readonly timeout?: number;
  readonly file?: {
    readonly node: string;
    readonly path: string;
    readonly content: string;
    readonly mode?: string | number;
  };
  readonly wait?: string;
  readonly power?: 'off' | 'on' | 'stop' | 'start';
  readonly addif?: { readonly node: string; readonly name: string; readonly address: string };
}
export interface Transcript {
  readonly name: string;
  readonly nodes: number;
  readonly preamble?: string;
  /** The version and storage driver of the real engine that the transcript was recorded on. */
  readonly engine?: { readonly server?: string; readonly storage?: string };
  readonly steps: readonly Step[];
}
/** The interface that a replay needs from a cluster, simulated or real. */
export type ReplayDriver = Omit<Asked, 'exec'> &
  Pick<Driver, 'exec' | 'writeFile' | 'power' | 'addInterface'>;

export function isTranscript(value: unknown): value is Transcript {
  const v = value as Partial<Transcript> | null;
  if (typeof v?.nodes !== 'number' || !Array.isArray(v.steps)) return false;
  return !v.steps.some((step) => typeof step === 'object' && step !== null && 'request' in step);
}

/** One replay of a transcript, with the values that its commands have saved for later commands. */
export class Replay {
  private readonly driver: ReplayDriver;
  private readonly print: (line: string) => void;
  private readonly saved = new Map<string, string>();

  constructor(driver: ReplayDriver, print: (line: string) => void) {
    this.driver = driver;
    this.print = print;
  }

  perform(step: Step): Step & Record<string, unknown> {
    const { driver } = this;
    if (step.file) {
      const { node, path, content, mode } = step.file;
      const bits = typeof mode === 'number' ? mode : parseInt(mode ?? '644', 8);
      driver.writeFile(node, path, content, bits);
    } else if (step.wait !== undefined) {
      if (!waitFor(driver, step.node ?? 'node1', step.wait, step.timeout)) {
        this.print(`  wait failed: ${step.wait}`);
      }
    } else if (step.power) {
      driver.power(step.node!, step.power);
      if (step.power === 'stop') this.awaitEnd(step.node!);
      else if (step.power !== 'off') driver.runSeconds(1);
    } else if (step.addif) {
      driver.addInterface(step.addif.node, step.addif.name, step.addif.address);
    } else if (step.cmd !== undefined) return this.command(step);
    return { ...step };
  }

  /**
   * Waits for the node's daemon to exit, as the recording tool did. That takes at most the stop grace period of
   * its containers.
   */
  private awaitEnd(node: string): void {
    for (let seconds = 0; seconds < 15; seconds++) {
      this.driver.runSeconds(1);
      if (this.driver.exec(node, 'docker info -f x').exit !== 0) return;
    }
  }

  private command(step: Step): Step & Record<string, unknown> {
    const result = this.driver.exec(step.node!, this.fill(step.cmd!), {
      stdin: this.fill(step.stdin ?? ''),
      tty: step.tty ?? false,
      ...(step.timeout === undefined ? {} : { timeoutSeconds: step.timeout }),
    });
    if (step.save !== undefined) this.saved.set(step.save, result.stdout.trim());
    return { ...step, ...result };
  }

  private fill(text: string): string {
    return text.replace(/@([A-Z][A-Z0-9_]*)@/g, (whole, name: string) => {
      return this.saved.get(name) ?? whole;
    });
  }
}

export const runTranscriptFile: OracleRunner = (file, content, options, excuses) => {
  if (!isTranscript(content)) return undefined;
  if (options.only.length > 0 && !options.only.some((p) => content.name.startsWith(p))) {
    return { passed: 0, failures: [] };
  }
  const driver = new Driver(content.nodes, 1, content.engine?.server);
  const { server, storage } = content.engine ?? {};
  if (storage === 'overlayfs' && server?.startsWith('28.')) driver.useSnapshotter();
  const replay = new Replay(driver, options.print);
  const steps = content.steps.map((step) => replay.perform(step));
  const simulated = { ...content, steps };
  options.write?.(file, simulated);
  return compare(content, simulated, options.print, excuses);
};
