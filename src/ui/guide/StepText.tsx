/** A lab step: its text, commands, files, questions and checks. */
import { useMemo } from 'react';
import {
  goalOf,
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
  // Authors see the whole text, spoilers included.
  const hidden = lab.id === DRAFT ? [] : spoilers(step, progress);
  return (
    <>
      <Earlier />
      {intro !== '' && <ProseHtml html={intro!} />}
      <h1>{step.title}</h1>
      {step.parts.map((part, i) =>
        hidden.includes(i) ? (
          <p key={i} className="guide-held">
            Answer the question above to read the rest.
          </p>
        ) : 'markdown' in part ? (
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
      <ul className="guide-checks" aria-label="Checks for this step">
        {step.checks.map((check, i) => (
          <CheckLine
            key={check.sentence}
            sentence={goalOf(check)}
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

/** The HTML of each part, or '' for parts that aren't prose. */
function useTexts(intro: string, { parts }: LabStep): readonly string[] {
  const isForeign = useLab((s) => s.isForeign);
  return useMemo(() => {
    const texts = parts.map((part) => ('markdown' in part ? part.markdown : ''));
    return explainWords([intro, ...texts].map((text) => htmlOf(text, isForeign)));
  }, [intro, parts, isForeign]);
}

/** The command that reveals a prediction's answer. */
function commandBelow({ parts }: LabStep, at: number): LabCommand | undefined {
  return parts.slice(at).find((part) => part.kind === 'command')?.command;
}
