/** Hints, revealed one at a time, followed by the step's solution. */
import { conditionOf } from '../../../labs/translation/check-words.ts';
import { useEffect, useRef } from 'react';
import { create } from 'zustand';
import { t } from '../../../i18n/index.ts';
import {
  fileOf,
  isPractice,
  isSameCommand,
  type LabStep,
  type SolutionLine,
} from '../../../labs/index.ts';
import { noteHinted, useLab } from '../../lab-state/lab-store.ts';
import { nameOf } from '../../state/shells.ts';
import { CommandBlock } from '../text/CommandBlock.tsx';
import { FileBlock } from '../text/FileBlock.tsx';
import { Prose } from '../text/Prose.tsx';

/** How many hints of a step are shown. The solution counts as one more. */
export const useShownHints = create<{ step?: LabStep; count: number }>(() => ({ count: 0 }));

/** Reveals the step's next hint, unless `most` are shown already. Either way, scrolls to the hints. */
export function showHint(step: LabStep, most = Infinity): void {
  noteHinted();
  useShownHints.setState(({ step: last, count }) => {
    const before = last === step ? count : 0;
    return { step, count: before < most ? before + 1 : before };
  });
}

export function Hints({ step }: { readonly step: LabStep }) {
  const request = useShownHints();
  const shown = request.step === step ? request.count : 0;
  const place = useRef<HTMLDivElement>(null);
  // Hints are at the bottom, so a new one may be out of view.
  useEffect(() => {
    if (shown === 0) return;
    place.current?.scrollIntoView({ block: 'nearest' });
    // The button disappears after the last hint.
    if (document.activeElement === document.body) place.current?.focus();
  }, [shown, request]);
  useEffect(() => () => useShownHints.setState({ count: 0 }, true), []);
  const { hints } = step;
  const hidden = hiddenSolution(step);
  const total = hints.length + (hidden.length > 0 ? 1 : 0);
  if (total === 0) return null;
  const next = shown + 1;
  // The first hint has its button in the guide's footer.
  const hasButton = shown < total && (shown > 0 || hints.length === 0);
  return (
    <div className="guide-hints" ref={place} tabIndex={-1} aria-live="polite">
      {hints.slice(0, shown).map((hint) => (
        <Prose key={hint} markdown={hint} />
      ))}
      {shown > hints.length && hidden.map((line, i) => <Line key={i} line={line} step={step} />)}
      {hasButton && (
        <button type="button" onClick={() => showHint(step)}>
          {shown < hints.length ? t`Show hint ${next} of ${hints.length}` : t`Solution`}
        </button>
      )}
    </div>
  );
}

/** The solution, unless the step's text already shows all of it. */
function hiddenSolution({ parts, solution }: LabStep): readonly SolutionLine[] {
  const shown = parts.flatMap((part) => (part.kind === 'command' ? part.command.text : []));
  const isShown = (line: SolutionLine) =>
    line.kind === 'wait' ||
    line.kind === 'pause' ||
    line.kind === 'write' ||
    (line.kind === 'command' && shown.some((text) => isSameCommand(text, line.command.text)));
  return solution.every(isShown) ? [] : solution.filter((line) => line.kind !== 'pause');
}

function Line({ line, step }: { readonly line: SolutionLine; readonly step: LabStep }) {
  const byHand = useLab((s) => isPractice(s.lab));
  if (line.kind === 'command')
    return <CommandBlock command={byHand ? { ...line.command, byHand } : line.command} />;
  if (line.kind === 'chaos')
    return <CommandBlock command={{ node: 'node1', text: `chaos ${line.line}`, byHand }} />;
  if (line.kind === 'keys' && line.keys.includes('\x03'))
    return <p>{t`Press Ctrl-C on ${nameOf(line)}.`}</p>;
  const file = line.kind === 'write' ? fileOf(step, line) : undefined;
  if (file) return <FileBlock file={file} />;
  if (line.kind !== 'wait') return null;
  // translators: The value is a whole sentence, so put a colon before it.
  return <p>{t`Wait until ${conditionOf(line.check)}.`}</p>;
}
