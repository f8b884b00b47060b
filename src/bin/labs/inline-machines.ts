/** An adapter that lets lab verification control a simulated cluster running on the current thread. */
import type { InlineCluster, TypedTerminal } from '../../host/inline/index.ts';
import type { Lab } from '../../labs/lab/lab.ts';
import type { ForkableCluster } from '../../labs/slips/careless-learner.ts';
import type { LessonCluster } from '../../labs/verdicts/index.ts';
import { verifyLab, type StepResult } from '../../labs/authoring/verify.ts';
import { commandFacts, modelOf } from '../../model/index.ts';

export function inlineMachines(cluster: InlineCluster): ForkableCluster & LessonCluster {
  const look: ForkableCluster['look'] = (node, request) =>
    Promise.resolve(cluster.machine(node).look!(request, cluster.now));
  return {
    look,
    faults() {
      const { nodes, links } = cluster.report();
      return { nodes, links };
    },
    get now() {
      return cluster.now;
    },
    get nodes() {
      return cluster.nodes;
    },
    fork: () => inlineMachines(cluster.clone()),
    source: () => ({
      model: modelOf(cluster.report()),
      commands: cluster.commands().map(commandFacts),
      look,
    }),
    adopt: (terminal) => cluster.terminal((terminal as TypedTerminal).terminal)!,
    runFor: (us) => cluster.runFor(us),
    runUntil: (condition, limitUs) => cluster.runUntil(condition, limitUs),
    openTerminal: (node, cols, rows) => cluster.openTerminal(node, cols, rows),
    type: (terminal, data) => cluster.type(terminal as TypedTerminal, data),
    exec: (node, command) => cluster.exec(node, command),
    attempt: (node, command, timeoutUs) => {
      const copy = cluster.clone();
      const answer = copy.exec(node, command, { timeoutUs });
      const trace = copy
        .commands()
        .findLast((each) => commandFacts(each).lines[0]?.text === command);
      return { ...answer, trace };
    },
    sandbox: () => cluster.sandbox(),
    writeFile: (node, path, text) => cluster.writeFile(node, path, text),
    chaos: (line) => cluster.chaos(line),
    screen: (node) => cluster.screen(node),
    commands: () => cluster.commands(),
    notices: () => cluster.notices(),
    requests: () => cluster.requests(),
  };
}

/** Verifies all of a lab's verifiable steps, stopping at the first failure. */
export async function verifyAll(lab: Lab, cluster: InlineCluster): Promise<StepResult[]> {
  const steps: StepResult[] = [];
  for await (const step of verifyLab(lab, inlineMachines(cluster))) steps.push(step);
  return steps;
}
