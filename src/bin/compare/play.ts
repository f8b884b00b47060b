/** Plays a run's steps on another cluster, simulated or real, with that cluster's own nodes, IDs and tokens. */
import { withTokens } from '../../host/run/play-script.ts';
import type { LabCluster } from '../../labs/writing.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { tokenCommand, type Token } from '../../sim/script/index.ts';
import { NodeMap } from './node-map.ts';
import { Shell, type Result } from './shell.ts';
import { factsOf, identifiersOf, rolesOf } from './state.ts';
import { screensOf, WORD, type Step } from './steps.ts';

/** Longer pauses are someone's reading time, or a wait for a state. */
const PAUSE_MAX_US = 15 * SECOND_US;
const STATE_US = 60 * SECOND_US;
const COMMAND_US = 150 * SECOND_US;
const LOOK_US = SECOND_US / 4;
/** Commands whose effect depends on the role of the nodes that they name. */
const NAMES_ROLES = /\bchaos\b|\bdocker node (demote|promote|rm|update)\b/;

export interface PlayOptions {
  /** An extra pause before each command. */
  readonly delayUs?: number;
  /** Gets the result of each step that has one. Returning true ends the play. */
  readonly onResult?: (index: number, result: Result) => boolean;
}

/** Returns the results by the index of their step. */
export async function play(
  steps: readonly Step[],
  cluster: LabCluster,
  options: PlayOptions = {},
): Promise<Map<number, Result>> {
  const player = new Player(cluster, options);
  for (const [index, step] of steps.entries()) {
    if (player.isStopped) break;
    await player.play(step, index);
  }
  await player.finish();
  return player.results;
}

class Player {
  private readonly cluster: LabCluster;
  private readonly options: PlayOptions;
  readonly results = new Map<number, Result>();
  isStopped = false;
  private readonly nodes: NodeMap;
  private readonly shells = new Map<string, Shell>();
  /** The step that each shell is running. */
  private readonly running = new Map<Shell, number>();
  /** The run's word for each translated one, because `docker stop` and others print their argument. */
  private readonly originals = new Map<string, string>();
  /** Facts that never came true here. They aren't awaited twice. */
  private readonly missed = new Set<string>();

  constructor(cluster: LabCluster, options: PlayOptions) {
    this.cluster = cluster;
    this.options = options;
    this.nodes = new NodeMap(screensOf(cluster));
  }

  async play(step: Step, index: number): Promise<void> {
    const { cluster, nodes } = this;
    if (step.kind === 'unplayable') return;
    if (step.kind === 'file') {
      const node = nodes.here(step.node);
      await cluster.writeFile(node, step.path, step.text);
      const path = `'${step.path.replaceAll("'", `'\\''`)}'`;
      if (step.mode !== 0o644) await cluster.exec(node, `chmod ${step.mode.toString(8)} ${path}`);
      return;
    }
    await this.reach(step);
    if (step.kind === 'fault' || NAMES_ROLES.test(step.text))
      nodes.align(step.text, step.roles, rolesOf(screensOf(cluster)));
    const node = nodes.here(step.node);
    const text = await this.translate(step);
    if (step.kind === 'fault') {
      const { exitCode, text: output } = await cluster.chaos(text);
      this.keep(index, { status: exitCode, output });
    } else if (step.kind === 'script') {
      const { exitCode, stderr } = await cluster.exec(node, text);
      this.keep(index, { status: exitCode, output: exitCode === 0 ? '' : stderr });
    } else if (step.kind === 'keys') this.shells.get(`${step.terminal} ${node}`)?.press(text);
    else if (step.kind === 'line') {
      const shell = await this.freeShell(`${step.terminal} ${node}`, node);
      await shell.run(text, step.waits ? COMMAND_US : 0);
      this.running.set(shell, index);
      if (step.waits) await this.collect(shell, 0);
    }
  }

  async finish(): Promise<void> {
    for (const shell of this.shells.values()) await this.collect(shell, 5 * SECOND_US);
  }

  /** Waits for the state in which the run took this step. */
  private async reach({ kind, pauseUs, facts }: Step): Promise<void> {
    const { cluster, missed } = this;
    const delayUs = kind === 'line' ? (this.options.delayUs ?? 0) : 0;
    await cluster.runFor(Math.min(pauseUs, PAUSE_MAX_US) + delayUs);
    const end = cluster.now + Math.min(STATE_US, STATE_US / 2 + pauseUs);
    for (;;) {
      const actual = factsOf(screensOf(cluster));
      const open = facts.filter((fact) => !actual.includes(fact) && !missed.has(fact));
      if (open.length === 0) return;
      if (cluster.now >= end) return open.forEach((fact) => missed.add(fact));
      await cluster.runFor(LOOK_US);
    }
  }

  private translate({ text, identifiers }: Step): Promise<string> {
    const { cluster, nodes } = this;
    const known = identifiersOf(screensOf(cluster), (node) => nodes.original(node));
    const words = new Map(identifiers);
    const translated = nodes.here(text).replace(WORD, (word) => {
      const key = words.get(word) ?? '';
      const own = known.get(key)?.slice(0, / name \d+$/.test(key) ? undefined : word.length);
      if (own !== undefined) this.originals.set(own, word);
      return own ?? word;
    });
    return withTokens(translated, (token) => this.token(token));
  }

  private async token(token: Token): Promise<string | undefined> {
    for (const { name, info } of Object.values(screensOf(this.cluster))) {
      if (!info) continue;
      const { exitCode, stdout } = await this.cluster.exec(name, tokenCommand(token));
      if (exitCode === 0) return stdout.trim();
    }
    return undefined;
  }

  private async freeShell(name: string, node: string): Promise<Shell> {
    const known = this.shells.get(name);
    if (known) await this.collect(known, COMMAND_US);
    if (known && !known.isClosed) return known;
    const shell = await Shell.open(this.cluster, node);
    this.shells.set(name, shell);
    return shell;
  }

  /** Takes the result of the shell's command. One that doesn't end in time is interrupted. */
  private async collect(shell: Shell, limitUs: number): Promise<void> {
    const index = this.running.get(shell);
    if (index === undefined) return;
    this.running.delete(shell);
    const hasEnded = await shell.wait(limitUs);
    this.keep(index, await shell.result());
    if (hasEnded) return;
    shell.press('\x03');
    await shell.wait(5 * SECOND_US);
  }

  private keep(index: number, { status, output }: Result): void {
    const text = output.replace(WORD, (word) => this.originals.get(word) ?? word);
    const result = { status, output: this.nodes.original(text).trimEnd() };
    this.results.set(index, result);
    if (this.options.onResult?.(index, result)) this.isStopped = true;
  }
}
