/** The scenario player. It runs the same commands and probes on real and simulated nodes. */
import { withTokens } from '../../src/host/run/play-script.ts';
import { tokenCommand } from '../../src/sim/script/index.ts';
import { setImmediate } from 'node:timers/promises';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { SECOND_US, takeFaults } from '../../src/lib/base/index.ts';
import { renewed } from '../../src/testing/transcripts/expected.ts';
import { MANAGER, SERVICE, commandsOf, setupOf, type Command, type Scenario } from './scenario.ts';
import { settle, type Polled } from './settle.ts';

interface Output {
  readonly text: string;
  readonly exitCode: number | undefined;
}

export interface Cluster extends Polled {
  exec(node: string, line: string): Promise<Output>;
  chaos(line: string): Promise<Output>;
}

/** Commands that print a settled outcome. They omit slots and nodes, which Swarm picks arbitrarily. */
export const PROBES = {
  update: `docker service inspect -f '{{with .UpdateStatus}}{{.State}}: {{.Message}}{{else}}no update{{end}}' ${SERVICE}`,
  replicas: `docker service ls --format '{{.Replicas}}'`,
  tasks: `docker service ps --no-trunc --format '{{.DesiredState}} {{index (split .CurrentState " ") 0}} {{.Error}}' ${SERVICE} | sort | uniq -c`,
};

/** The compared parts of an outcome. `command` is the step's own error output and exit code. */
export const ASPECTS = ['command', 'update', 'replicas', 'tasks'] as const;
export type Aspect = (typeof ASPECTS)[number];

/** The outcome of a step. Each aspect is in the syntax of a transcript test's expected output. */
export type Outcome = Readonly<Record<Aspect, string>> & { readonly seconds: number };
export type Run = readonly Outcome[];

function expectationOf({ text, exitCode }: Output): string {
  const lines = text.trim() === '' ? [] : text.trimEnd().split(/ *\n/);
  if (exitCode !== 0) lines.push(`[exit ${exitCode}]`);
  return renewed([], lines).join('\n');
}

async function perform(cluster: Cluster, command: Command): Promise<Output> {
  if ('chaos' in command) return cluster.chaos(command.chaos);
  const line = await withTokens(command.line, async (token) =>
    (await cluster.exec(MANAGER, tokenCommand(token))).text.trim(),
  );
  return cluster.exec(command.node, `${line} >/dev/null`);
}

/** Rejects if the swarm can't be created, or if a step doesn't settle. */
export async function play(cluster: Cluster, scenario: Scenario): Promise<Run> {
  for (const command of setupOf(scenario)) {
    const { text, exitCode } = await perform(cluster, command);
    if (exitCode !== 0) throw new Error(`could not create the swarm: ${text}`);
  }
  if (!(await settle(cluster, 0))) throw new Error('the nodes did not become ready');
  const probe = async (line: string) => expectationOf(await cluster.exec(MANAGER, line));
  const run: Outcome[] = [];
  let lostNodes = 0;
  for (const command of commandsOf(scenario)) {
    const output = await perform(cluster, command);
    // A scenario reverts each node change before it makes another.
    if ('chaos' in command) lostNodes = /^(crash|partition) /.test(command.chaos) ? 1 : 0;
    const seconds = await settle(cluster, lostNodes);
    if (seconds === undefined) throw new Error(`step ${run.length + 1} did not settle`);
    run.push({
      command: expectationOf(output),
      update: await probe(PROBES.update),
      replicas: await probe(PROBES.replicas),
      tasks: await probe(PROBES.tasks),
      seconds,
    });
  }
  return run;
}

/** With every third seed, containers start as slowly as on a busy host. */
export function simulate(scenario: Scenario, seed: number, engineVersion: string): Promise<Run> {
  const inline = new InlineCluster({
    seed,
    nodes: scenario.nodes,
    engineVersion,
    ...(seed % 3 === 0 && { containerStartUs: 2 * SECOND_US }),
  });
  inline.runFor(SECOND_US);
  const checked = <T>(result: T): T => {
    const [fault] = takeFaults().faults;
    if (fault) throw new Error(`internal error in Drydock: ${fault.message}\n${fault.stack}`);
    return result;
  };
  const cluster: Cluster = {
    exec: async (node, line) => {
      const { stdout, stderr, exitCode } = checked(inline.exec(node, line));
      return { text: stdout + stderr, exitCode };
    },
    chaos: async (line) => checked(inline.chaos(line)),
    get: async (path) => checked(inline.getJson(MANAGER, path)),
    waitOneSecond: async () => {
      checked(inline.runFor(SECOND_US));
      // The real clusters' registries share this thread.
      await setImmediate();
    },
  };
  return play(cluster, scenario);
}
