/**
 * Check sentences about what the learner did in a step. They read command traces, so printing the expected text
 * doesn't pass them. Only labs of format 2 have them.
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import { MAX_TRACED_OUTPUT, type CommandTrace } from '../../api/index.ts';
import { commandFacts } from '../../model/commands/facts.ts';
import { parseCondition, unless, yes } from '../../sim/conditions/index.ts';
import type { LabView, Reason, SENTENCES } from '../../sim/conditions/index.ts';
import { stripControls } from '../../sim/script/prompt.ts';
import { sinceLastUpdate } from './last-update.ts';
import { requestEnd } from './observation.ts';
import { requestOutcomes, runOutcomes, type Outcome } from './outcomes.ts';

interface Deed {
  readonly node: string;
  readonly outcomesIn: (trace: CommandTrace) => Outcome[];
  readonly mustSucceed: boolean;
  /** The rest of an `and printed` clause. */
  readonly output: string | undefined;
  /** The texts to look for in the terminal if the cluster reports no traces. */
  readonly typed: readonly string[];
}

function isDone({ node, outcomesIn, mustSucceed, output, typed }: Deed, view: LabView): boolean {
  const shows = (what: string, text = '') =>
    parseCondition(`${node} printed ${what}`)!({ ...view, printed: { [node]: text } }).done;
  // Earlier simulator builds and attached swarms report no commands.
  if (!view.commands) return shows(output ?? `"${typed.join('" or "')}"`, view.printed[node]);
  const counts = (outcome: Outcome) =>
    mustSucceed ? outcome === 'succeeded' : output !== undefined || outcome !== 'running';
  const traces = view.commands.filter((trace) => outcomesIn(trace).some(counts));
  if (output === undefined) return traces.length > 0;
  return shows(output, traces.map((trace) => outputOf(trace, view)).join('\n'));
}

/** Describes the latest try. It doesn't name the command or the port, which a goal's label may be hiding. */
function shortfallOf(
  { node, outcomesIn, output }: Deed,
  { commands }: LabView,
  port?: number,
): Reason {
  if (!commands) return { kind: 'not-printed', name: node };
  const trace = commands.findLast((each) => outcomesIn(each).length > 0);
  if (!trace) return { kind: port === undefined ? 'not-run' : 'not-requested', name: node };
  const outcome = outcomesIn(trace).at(-1);
  if (outcome !== 'failed')
    return { kind: output === undefined ? 'command-running' : 'other-output' };
  const request = commandFacts(trace).requests.findLast((each) => each.port === port);
  return request ? requestEnd(request) : { kind: 'command-failed' };
}

const resultOf = (deed: Deed, view: LabView, port?: number) =>
  isDone(deed, view) ? yes(true) : unless(false, shortfallOf(deed, view, port));

/** The output of a command line, and of the lines typed into a shell that it opened. */
export function outputOf({ id, output, events }: CommandTrace, view: LabView): string {
  const inner = view.commands!.filter((each) => each.id > id && commandFacts(each).within === id);
  const isWhole = output !== undefined && output.length < MAX_TRACED_OUTPUT;
  // Only the terminal has the rest of a long output.
  const rest = isWhole ? '' : view.printed[events[0]!.node];
  return [stripControls(output ?? ''), rest, ...inner.map((each) => outputOf(each, view))].join(
    '\n',
  );
}

const OUTPUT = String.raw`(?: and printed (".+"|the names? of \d+ nodes?))?`;

export const COMMAND_SENTENCES: typeof SENTENCES = [
  [
    'node1 ran "docker ps"',
    new RegExp(String.raw`^(\w+) (ran|tried) "([^"\s][^"]*(?:" or "[^"\s][^"]*)*)"${OUTPUT}$`),
    ([node = '', verb, commands = '', output], view) => {
      const typed = commands.split('" or "');
      const outcomesIn = (trace: CommandTrace) =>
        typed.flatMap((command) => runOutcomes(trace, node, command, view));
      // The expected output may be an error, or come from a command that never ends, such as `docker logs -f`.
      const mustSucceed = verb === 'ran' && output === undefined;
      return resultOf({ node, outcomesIn, mustSucceed, output, typed }, view);
    },
  ],
  [
    'node1 got an answer from port 8080',
    new RegExp(String.raw`^(\w+) (got an answer from|sent a request to) port (\d+)${OUTPUT}$`),
    ([node = '', verb, port, output], view) => {
      const outcomesIn = (trace: CommandTrace) =>
        requestOutcomes(trace, node, Number(port), output !== undefined);
      const mustSucceed = verb === 'got an answer from';
      return resultOf(
        { node, outcomesIn, mustSucceed, output, typed: ['curl', 'wget'] },
        view,
        Number(port),
      );
    },
  ],
  [
    'at least 50 requests were answered and none failed since the last update of web',
    /^(at least \d+ requests? (?:was|were) answered(?: by \S+)? and none failed) since the last update of (\S+)$/,
    ([sentence, service], view) => sinceLastUpdate(view, service!, parseCondition(sentence!)!),
  ],
];
