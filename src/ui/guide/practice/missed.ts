/** The predictions that a learner got wrong, as questions that need no cluster. */
import {
  commandsAfter,
  predictionState,
  type Lab,
  type LabProgress,
  type LabQuestion,
  type LabStep,
} from '../../../labs/index.ts';

export interface Missed {
  readonly step: LabStep;
  readonly question: LabQuestion;
  /** The commands whose result it predicts. */
  readonly commands: readonly string[];
}

export function missedPredictions(lab: Lab, visited: readonly LabProgress[]): Missed[] {
  return visited.flatMap((progress) => {
    const step = lab.steps[progress.step];
    return (step?.parts ?? []).flatMap((part, at) => {
      if (part.kind !== 'prediction' || predictionState(step!, progress, at, 0) !== 'wrong')
        return [];
      // The answer came from a command's output, which may have changed since.
      if (part.question.asks) return [];
      const commands = commandsAfter(step!, at).flatMap((i) => {
        const shown = step!.parts[i]!;
        return shown.kind === 'command' ? shown.command.text : [];
      });
      return { step: step!, question: withChoices(lab, part.question, progress, at), commands };
    });
  });
}

/** The picture has moved on, so a question on it offers the nodes, and the objects that were right or picked. */
function withChoices(lab: Lab, question: LabQuestion, progress: LabProgress, at: number) {
  const right = progress.found?.[at];
  if (!right) return question;
  const nodes = Array.from({ length: Math.min(lab.nodes, 7) }, (_, i) => `node:node${i + 1}`);
  const objects = [...new Set([...nodes, right[0]!, String(progress.given?.[at])])].sort();
  const choices = objects.map((object) => ({
    text: `\`${object.slice(object.indexOf(':') + 1)}\``,
    isRight: right.includes(object),
  }));
  return { ...question, choices };
}
