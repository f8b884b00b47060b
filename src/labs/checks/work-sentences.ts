/**
 * Check sentences about the work that a step's commands did, for the claims of predictions. What a cluster doesn't
 * report counts in the learner's favor. Only labs of format 2 have them.
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import type { CommandTrace } from '../../api/index.ts';
import { commandFacts } from '../../model/commands/facts.ts';
import { count, unless, yes, type LabView, type SENTENCES } from '../../sim/conditions/index.ts';
import { outputOf } from './command-sentences.ts';
import { runOutcomes } from './outcomes.ts';

const runsOf = (command: string, node: string, view: LabView) =>
  view.commands?.filter((trace) => runOutcomes(trace, node, command, view).includes('succeeded'));

/** The result for a command of which nothing is known but that it ran. */
function hasRun(command: string, node: string, view: LabView) {
  const isRun = runsOf(command, node, view)?.length ?? view.printed[node]?.includes(command);
  return unless(Boolean(isRun), { kind: 'not-run', name: node });
}

function printedWithout([node = '', wanted = '', unwanted = '']: readonly string[], view: LabView) {
  const traces = view.commands?.filter((trace) => commandFacts(trace).node === node);
  // The terminal's text has the typed lines too, and the output of other commands.
  if (!traces?.some(({ output }) => output !== undefined))
    return unless(!!view.printed[node]?.includes(wanted), { kind: 'not-printed', name: node });
  const outputs = traces.map((trace) => outputOf(trace, view));
  const isSo = outputs.some((text) => text.includes(wanted) && !text.includes(unwanted));
  return unless(isSo, { kind: 'other-output' });
}

/** An instruction in the output of BuildKit or the classic builder. */
const BUILD_STEP = /\[(\S+ +)?\d+\/\d+\] |^Step \d+\/\d+ : /;

/** Undefined if the build was quiet. */
function wasCached(instruction: string, output: string): boolean | undefined {
  const lines = output.split(/[\r\n]+/);
  const at = lines.findLastIndex((line) => BUILD_STEP.test(line) && line.includes(instruction));
  if (at < 0) return undefined;
  return (
    lines[at]!.includes('CACHED [') || /^( ---> Using cache|#\d+ CACHED)/.test(lines[at + 1] ?? '')
  );
}

function built([node = '', verb, instruction = '']: readonly string[], view: LabView) {
  const builds = runsOf('docker build', node, view) ?? [];
  const seen = builds.flatMap((trace) => wasCached(instruction, outputOf(trace, view)) ?? []);
  if (seen.length === 0) return hasRun('docker build', node, view);
  return unless(seen.includes(verb === 'reused'), { kind: 'other-output' });
}

/** The number of layers in each push or pull of a command. */
function transfersIn({ events }: CommandTrace, on: string, verb: string): number[] {
  const own = events.flatMap(({ node, event }) => (node === on ? event : []));
  if (verb === 'push')
    return own.flatMap((each) =>
      each.kind === 'pushed' ? each.wasSent.filter(Boolean).length : [],
    );
  const { length } = own.filter((each) => each.kind === 'pulled' && !each.isDone);
  return length > 0 ? [length] : [];
}

function transferred([node = '', verb = '', n]: readonly string[], view: LabView) {
  const counts = view.commands?.flatMap((trace) => transfersIn(trace, node, verb)) ?? [];
  if (counts.length === 0) return hasRun(`docker ${verb}`, node, view);
  return counts.includes(Number(n)) ? yes(true) : count(counts.at(-1)!, Number(n));
}

export const WORK_SENTENCES: typeof SENTENCES = [
  [
    'a command on node1 printed "Up" but not "unhealthy"',
    /^a command on (\w+) printed "([^"]+)" but not "([^"]+)"$/,
    printedWithout,
  ],
  ['a build on node1 reused "COPY"', /^a build on (\w+) (reused|ran) "([^"]+)"$/, built],
  ['node1 pushed 2 layers', /^(\w+) (push|pull)ed (\d+) layers?$/, transferred],
];
