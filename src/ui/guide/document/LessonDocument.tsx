/** An imported lesson in the guide, one page at a time. The current step is the section that was last used. */
import { createElement, useEffect, useMemo, useRef, type ReactNode, type RefObject } from 'react';
import { t } from '../../../i18n/index.ts';
import {
  headingsOf,
  labText,
  pagesOfLesson,
  type Lab,
  type LabCommand,
  type LabStep,
  type PageOfSteps,
} from '../../../labs/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { currentMode } from '../../state/cluster.ts';
import { Announcer } from '../steps/Announcer.tsx';
import { CommandBlock } from '../text/CommandBlock.tsx';
import { useDirectedScreen } from '../screen/direct-screen.ts';
import { FileBlock } from '../text/FileBlock.tsx';
import { ForeignNote } from '../setup/ForeignNote.tsx';
import { SavedRun, useHasOtherRun } from '../solutions/Earlier.tsx';
import { showStep } from '../steps/lab-steps.ts';
import { moveStep } from '../steps/move-step.ts';
import { StepActions } from '../steps/StepActions.tsx';
import { useExplainedVerdict } from '../verdicts/verdict-store.ts';
import { Contents } from './Contents.tsx';
import { FileText, LessonIntro, LessonParts } from './LessonParts.tsx';
import './document.css';

const Preparation = lazyPart(() => import('../setup/Preparation.tsx').then((m) => m.Preparation));
const CleanStart = lazyPart(() => import('../real-mode/CleanStart.tsx').then((m) => m.CleanStart));

export function LessonDocument({ adviser }: { readonly adviser: ReactNode }) {
  const lab = useLab((s) => s.lab);
  const current = useLab((s) => s.progress.step);
  const setup = useLab((s) => s.preparation !== undefined) && <Preparation />;
  const hasOtherRun = useHasOtherRun();
  const pages = useMemo(() => pagesOfLesson(lab), [lab]);
  const index = pages.findLastIndex(({ start }) => start <= current);
  const page = pages[index]!;
  const body = useRef<HTMLDivElement>(null);
  const { go, use } = useSections(body, current);
  useDirectedScreen(lab, lab.steps[current]);
  // A verdict is explained under its command. Other advice stays in view, wherever the reader has scrolled.
  const explained = useExplainedVerdict()?.command;
  return (
    <>
      <Announcer body={body} />
      <div className="lesson-head">
        <Contents lab={lab} pages={pages} page={page} go={go} />
        <ForeignNote />
      </div>
      <div
        className="guide-body lesson-page"
        ref={body}
        tabIndex={0}
        role="region"
        aria-label={t`Lesson`}
      >
        {currentMode() === 'real' ? <CleanStart>{setup}</CleanStart> : setup}
        {hasOtherRun && <SavedRun />}
        <Page key={index} lab={lab} page={page} use={use} explained={explained} adviser={adviser} />
      </div>
      {!explained && adviser}
      <StepActions pages={{ back: pages[index - 1]?.start ?? -1, next: page.end }} />
    </>
  );
}

function scrollTo(pane: HTMLElement, step: number): void {
  const section = pane.querySelector<HTMLElement>(`section[data-step="${step}"]`);
  const isFirst = section === pane.querySelector('section[data-step]');
  pane.scrollTop = isFirst ? 0 : (section?.offsetTop ?? 0);
}

/** Pictures push a section down as they load, so it is followed until the reader takes over. */
function holdInView(pane: HTMLElement, step: number): () => void {
  const holding = new AbortController();
  const options = { capture: true, passive: true, signal: holding.signal };
  const stop = () => holding.abort();
  scrollTo(pane, step);
  pane.addEventListener('load', () => scrollTo(pane, step), options);
  for (const input of ['wheel', 'pointerdown', 'keydown'])
    pane.addEventListener(input, stop, options);
  return stop;
}

/** `go` scrolls to a step. `use` makes it the current one where it is. */
function useSections(body: RefObject<HTMLElement | null>, current: number) {
  const used = useRef<number>(undefined);
  useEffect(() => {
    const isInPlace = used.current === current;
    used.current = undefined;
    return isInPlace ? undefined : holdInView(body.current!, current);
  }, [body, current]);
  return {
    go: (step: number) => (step === current ? scrollTo(body.current!, step) : moveStep(step)),
    use: (step: number) => {
      if (step === current || isBusy(useLab.getState())) return;
      used.current = step;
      showStep(step);
    },
  };
}

interface PageProps {
  readonly lab: Lab;
  readonly page: PageOfSteps;
  readonly use: (step: number) => void;
  readonly explained: LabCommand | undefined;
  readonly adviser: ReactNode;
}

function Page({ lab, page, use, explained, adviser }: PageProps) {
  return (
    <>
      <h1>{page.title}</h1>
      {page.start === 0 && <LessonIntro />}
      {lab.steps.slice(page.start, page.end).map((step, i) => (
        <section
          key={i}
          data-step={page.start + i}
          onClickCapture={({ target }) => {
            if ((target as Element).closest('button')) use(page.start + i);
          }}
        >
          {(i > 0 || step.title !== page.title) && <Headings step={step} />}
          <LessonParts
            parts={step.parts}
            draw={(at) => {
              const part = step.parts[at]!;
              if (part.kind === 'file')
                return <FileBlock file={part.file} text={<FileText file={part.file} />} />;
              return (
                part.kind === 'command' && (
                  <>
                    <CommandBlock command={part.command} />
                    {part.command === explained && adviser}
                  </>
                )
              );
            }}
          />
        </section>
      ))}
    </>
  );
}

function Headings({ step }: { readonly step: LabStep }) {
  return headingsOf(step).map(({ level, text }, i) =>
    createElement(`h${level}`, { key: i }, labText(text)),
  );
}
