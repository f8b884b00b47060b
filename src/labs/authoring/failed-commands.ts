/**
 * The commands of a lab that failed when they were run, although nothing says that they should.
 * Untranslated: its messages are for lab authors.
 */
import { failureOf, type CommandFacts } from '../../model/index.ts';
import { LAB_FILE, type LabProblem } from '../format/problems.ts';
import type { Lab, LabStep } from '../lab/lab.ts';
import { commandsAfter, squeeze } from '../progress/progress.ts';

function commandsOf(step: LabStep, lines: readonly string[]) {
  const asked = step.parts.flatMap(({ kind }, i) =>
    kind === 'prediction' ? commandsAfter(step, i) : [],
  );
  let line = step.line;
  return step.parts.flatMap((part, i) => {
    if (part.kind !== 'command') return [];
    const { node, text, fails, isTemplate } = part.command;
    const [first] = text.split('\n');
    line = lines.findIndex((each, at) => at >= line && each.trim() === first!.trim()) + 1 || line;
    return {
      key: `${node} ${squeeze(text)}`,
      text,
      line,
      mayFail: fails || isTemplate || asked.includes(i),
    };
  });
}

const keyOf = ({ node, lines }: CommandFacts) =>
  `${node} ${squeeze(lines.map(({ text }) => text).join(''))}`;

/**
 * Pairs the commands of a lab's steps with their `runs`, and warns of the failures. `source` is the lab's text.
 * A recording is paired from its end, because the lab may have had the same command before.
 */
export function failedCommands(
  { steps, format = 1 }: Pick<Lab, 'steps' | 'format'>,
  source: string,
  runs: readonly CommandFacts[],
  from: 'start' | 'end',
): LabProblem[] {
  const lines = source.split('\n');
  const inOrder = <T>(all: readonly T[]) => (from === 'end' ? all.toReversed() : [...all]);
  const unpaired = inOrder(runs).map((run) => ({ run, key: keyOf(run) }));
  const remedy = format < 2 ? '' : ', or add "fails" after its node if it is meant to fail';
  const commands = inOrder(steps.flatMap((step) => commandsOf(step, lines)));
  const problems = commands.flatMap(({ key, text, line, mayFail }) => {
    const at = unpaired.findIndex((each) => each.key === key);
    const failure = at < 0 ? undefined : failureOf(unpaired.splice(at, 1)[0]!.run);
    if (!failure || mayFail) return [];
    const why = failure.error.trim().split('\n')[0] || `exit status ${failure.status}`;
    const warning = `"${text.split('\n')[0]}" failed (${why}): remove its block${remedy}`;
    return { file: LAB_FILE, line, text: warning, isError: false };
  });
  return inOrder(problems);
}
