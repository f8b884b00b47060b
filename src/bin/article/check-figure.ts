/** The checks of a figure that need no cluster. Building the page runs them, without loading the simulator. */
import { actionsOf } from '../../labs/demos/play-figure.ts';
import { parseCheck, plainSentence, similarSentence } from '../../labs/format/check.ts';
import { isPlayed } from '../../labs/lab/lab.ts';
import type { Problems } from '../../labs/markdown.ts';
import { parseCondition } from '../../sim/conditions/index.ts';
import { filled, initialPositions } from '../../ui/embed/figure/figure.ts';
import type { FigureBlock } from '../../ui/embed/figure/read-figure.ts';

export function testOf(written: string) {
  const sentence = plainSentence(written);
  const check = parseCheck(sentence);
  if (check) return isPlayed(check) ? undefined : check;
  const evaluate = parseCondition(sentence);
  return evaluate && { evaluate, script: undefined };
}

/** Reports the scripts and claims that can't be read. */
export function checkFigure({ figure, trials, line }: FigureBlock, problems: Problems): void {
  for (const script of [figure.setup, ...figure.controls.map((control) => control.script)]) {
    const actions = actionsOf(filled(script, figure, initialPositions(figure)));
    if (typeof actions === 'string') problems.error(line, actions);
  }
  for (const step of trials.flat()) {
    if (step.kind !== 'claim' || testOf(step.sentence)) continue;
    const similar = similarSentence(step.sentence);
    const help = similar ? `; a similar one is "${similar}"` : '';
    problems.error(step.line, `a claim can't use the sentence "${step.sentence}"${help}`);
  }
}
