/** The text of a lab's step, with what can be typed, written and answered, and what the cluster must then show. */
import { useMemo } from 'react';
import {
  NOT_YET,
  spoilers,
  type Lab,
  type LabCommand,
  type LabProgress,
  type LabStep,
} from '../../labs';
import { lazyPart } from '../faults/lazy-part';
import { CheckLine } from './CheckLine';
import { CommandBlock } from './CommandBlock';
import { Earlier } from './Earlier';
import { explainWords } from './explain';
import { FileBlock } from './FileBlock';
import { Hints } from './Hints';
import { htmlOf, ProseHtml } from './Prose';
import { RealScripts } from './RealScripts';
import { DRAFT, useLab } from './lab-store';

const Question = lazyPart(() => import('./Question').then((m) => m.Question));
const Picture = lazyPart(() => import('../challenge/Picture').then((m) => m.Picture));
const Score = lazyPart(() => import('../challenge/Score').then((m) => m.Score));

interface Props {
  readonly lab: Lab;
  readonly progress: LabProgress;
}

export function StepText({ lab, progress }: Props) {
  const step = lab.steps[progress.step]!;
  const [intro, ...texts] = useTexts(progress.step === 0 ? lab.intro : '', step);
  // Its author wants to read all of it.
  const hidden = lab.id === DRAFT ? [] : spoilers(step, progress);
  return (
    <>
      <Earlier />
      {intro !== '' && <ProseHtml html={intro!} />}
      <h1>{step.title}</h1>
      {step.parts.map((part, i) =>
        hidden.includes(i) ? (
          <p key={i} className="guide-held">
            Answer the question above, and the text goes on here.
          </p>
        ) : part.kind === 'prose' ? (
          <ProseHtml key={i} html={texts[i]!} />
        ) : part.kind === 'file' ? (
          <FileBlock key={`${step.title} ${i}`} file={part.file} />
        ) : part.kind === 'picture' ? (
          <Picture key={i} rows={part.rows} />
        ) : part.kind === 'command' ? (
          <CommandBlock key={i} command={part.command} />
        ) : (
          <Question
            key={`${step.title} ${i}`}
            question={part.question}
            part={i}
            before={part.kind === 'prediction' ? commandBelow(step, i) : undefined}
          />
        ),
      )}
      <ul className="guide-checks" aria-label="What the cluster must show">
        {step.checks.map((check, i) => (
          <CheckLine
            key={check.sentence}
            sentence={check.sentence}
            result={progress.results[i] ?? NOT_YET}
          />
        ))}
      </ul>
      <RealScripts step={step} />
      <Hints step={step} key={step.title} />
      {lab.path === 'challenges' && step === lab.steps.at(-1) && (
        <Score lab={lab} progress={progress} />
      )}
    </>
  );
}

/** The prose of all parts, '' for those that are something else. */
function useTexts(intro: string, { parts }: LabStep): readonly string[] {
  const isForeign = useLab((s) => s.isForeign);
  return useMemo(() => {
    const texts = parts.map((part) => (part.kind === 'prose' ? part.markdown : ''));
    return explainWords([intro, ...texts].map((text) => htmlOf(text, isForeign)));
  }, [intro, parts, isForeign]);
}

/** What answers a prediction. */
function commandBelow({ parts }: LabStep, at: number): LabCommand | undefined {
  return parts.slice(at).find((part) => part.kind === 'command')?.command;
}
