/** A separate cluster for verifying a lab. It runs at full speed in its own worker. */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import type { SimulatedHost } from '../../../host/index.ts';
import { createHost, type HostOptions } from '../../../host/create.ts';
import type { Lab, LabView } from '../../../labs/index.ts';
import type { LabCluster, LabTerminal } from '../../../labs/writing.ts';
import { versionNamed } from '../../../api/versions/index.ts';
import type { CommandTrace, RaisedNotice } from '../../../api/index.ts';
import type { LessonCluster } from '../../../labs/verdicts/index.ts';
import { snapshotsOnly } from '../../state/registry/site-snapshots.ts';

interface Line extends LabTerminal {
  text: string;
  closed: boolean;
  type(data: string): void;
}

/** The polling interval. It starts short, because most commands finish quickly. */
const LOOK_US = 100_000;
const LOOK_MAX_US = 1_000_000;

/** Creates a paused cluster in one worker. */
export type CreateCluster = (scenario: HostOptions) => SimulatedHost;
const createCluster: CreateCluster = (scenario) => {
  const host = createHost('pool', { ...scenario, paused: true, workers: 1 });
  host.fetchOutside = snapshotsOnly;
  return host;
};

export class PageMachines implements LessonCluster {
  /** Negative until the first update. */
  now = -1;
  traces: readonly CommandTrace[] = [];
  private screens: LabView['screens'] = {};
  private raised: readonly RaisedNotice[] = [];
  private report: LabView['requests'];
  private broken: ReturnType<Required<LabCluster>['faults']> = { nodes: [], links: [] };
  private readonly host: SimulatedHost;
  private told: (() => void) | undefined;

  constructor({ seed, nodes, managers, engine, containerStartUs }: Lab, create = createCluster) {
    const engineVersion = versionNamed(engine);
    const version = engineVersion === undefined ? {} : { engineVersion };
    this.host = create({
      seed,
      nodes,
      ...(managers && { managers }),
      hub: 'real',
      ...version,
      ...(containerStartUs && { containerStartUs }),
    });
    this.host.subscribe((update) => {
      this.now = Math.max(this.now, update.clock.now);
      this.screens = { ...this.screens, ...update.screens };
      this.report = update.requests;
      this.broken = { nodes: update.nodes, links: update.links };
      this.traces = update.commands ?? [];
      this.raised = update.notices ?? [];
      this.told?.();
    });
  }

  /** `run`: a saved run to replay first. */
  async start(run: string | undefined): Promise<void> {
    await this.host.start();
    if (run !== undefined) await this.host.loadRun(run);
    await this.catchUp((await this.host.clock()).now);
  }

  stop(): Promise<void> {
    return this.host.stop();
  }

  get nodes(): readonly string[] {
    return Object.keys(this.screens);
  }

  async runFor(us: number): Promise<void> {
    const until = this.now + Math.max(1, Math.round(us));
    await this.host.runTo(until);
    await this.catchUp(until);
  }

  async runUntil(condition: () => boolean, limitUs: number): Promise<boolean> {
    const end = this.now + limitUs;
    for (let look = LOOK_US; this.now < end; look = Math.min(LOOK_MAX_US, look * 1.5)) {
      if (condition()) return true;
      await this.runFor(Math.min(look, end - this.now));
    }
    return condition();
  }

  openTerminal(node: string, cols: number, rows: number): LabTerminal {
    const line: Line = { text: '', closed: false, type: () => undefined };
    const shell = this.host.openTerminal(node, cols, rows, {
      data: (text) => void (line.text += text),
      closed: () => void (line.closed = true),
    });
    line.type = (data) => shell.write(data);
    return line;
  }

  type(terminal: LabTerminal, data: string): void {
    (terminal as Line).type(data);
  }

  async exec(node: string, command: string) {
    const answer = await this.host.exec({ node, command });
    await this.catchUp(answer.endedAt);
    return answer;
  }

  attempt(node: string, command: string, timeoutUs: number) {
    return this.host.attempt({ node, command, timeoutUs });
  }

  sandbox() {
    return this.host.sandbox();
  }

  writeFile(node: string, path: string, text: string): Promise<void> {
    return this.host.writeFile(node, path, encodeUtf8(text), 0o644);
  }

  chaos(line: string) {
    return this.host.chaos(line);
  }

  commands() {
    return this.traces;
  }

  faults() {
    return this.broken;
  }

  readonly look: SimulatedHost['look'] = (node, request) => this.host.look(node, request);

  notices() {
    return this.raised;
  }

  requests() {
    return this.report;
  }

  screen(node: string) {
    return this.screens[node]!;
  }

  /** Waits for an update that has reached `at`. Terminal output arrives in order with updates. */
  private async catchUp(at: number): Promise<void> {
    if (this.now < at) void this.host.refresh();
    while (this.now < at) await new Promise<void>((resolve) => (this.told = resolve));
  }
}
