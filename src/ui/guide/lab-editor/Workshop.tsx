/**
 * The lab editor. The guide beside it previews the lab, and the terminals below are for trying
 * and recording steps.
 */
import { Circle, GraduationCap, Link, Play, ShieldCheck, Square, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import {
  makeEditor,
  type CodeEditor,
  type EditorHandlers,
} from '../../terminal/editor/code-mirror.ts';
import { chooseLab } from '../setup/lab-loading.ts';
import { hasSavedRun, openLab } from '../setup/open-lab.ts';
import { currentLab, FIRST, useLab } from '../../lab-state/lab-store.ts';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';
import { copyText } from '../../kit/clipboard.ts';
import { currentMode } from '../../state/cluster.ts';
import { setGuide, setWorkshop } from '../../state/page-store.ts';
import { openTabRun } from '../../state/run/tab-run.ts';
import { LAB_FILE } from '../../../labs/texts.ts';
import {
  openDraft,
  verifyDraft,
  setDraft,
  showStepAt,
  stopVerification,
  useDraft,
} from './draft.ts';
import { labCompletion } from './lab-completion.ts';
import { labLanguage } from './lab-language.ts';
import { linkOf } from './lab-files.ts';
import { DraftButtons } from './DraftButtons.tsx';
import { Findings } from './Findings.tsx';
import { endStep, record, stopRecording, useRecorder } from './recorder.ts';
import { readObjects } from './snapshot.ts';
import './workshop.css';
import { pageUrl } from '../../kit/address.ts';

const PARSE_MS = 250;

export function Workshop() {
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<CodeEditor>(undefined);
  const [told, tell] = useState('');
  const [left] = useState(() => (useLab.getState().isForeign ? FIRST : currentLab().id));
  const write = (text: string) => editor.current?.append(text);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const changed = (text: string) => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        setDraft(text);
        showStepAt(made.line);
      }, PARSE_MS);
    };
    setGuide('lab');
    const handlers: EditorHandlers = {
      changed,
      moved: () => showStepAt(made.line),
      save: () => setDraft(made.text),
    };
    const language = [labLanguage, labCompletion(readObjects)];
    const made = makeEditor(place.current!, LAB_FILE, openDraft(), handlers, language);
    editor.current = made;
    made.focus();
    return () => {
      clearTimeout(timer);
      setDraft(made.text);
      stopRecording();
      stopVerification();
      made.destroy();
    };
  }, []);
  return (
    <section className="workshop" aria-label={t`Write a lab`}>
      <header>
        <RecordButtons write={write} />
        <VerifyButton prove={() => void verifyDraft(editor.current!.text)} />
        <LinkButtons textOf={() => editor.current!.text} tell={tell} />
        <DraftButtons editor={editor} tell={tell} />
        <ManualLink to="labSyntax">{t`Syntax reference`}</ManualLink>
        <span role="status">{told}</span>
        <button type="button" aria-label={t`Close`} onClick={() => close(left)}>
          <X size={16} aria-hidden />
        </button>
      </header>
      <div className="workshop-text" ref={place} />
      <Findings goTo={(line) => editor.current?.goTo(line)} />
    </section>
  );
}

/** Returns to the lab that was open before. */
function close(left: string): void {
  setWorkshop(false);
  if (hasSavedRun(left)) void openLab(left);
  else chooseLab(left);
}

function tryLab(hash: string): void {
  history.pushState(null, '', `?from=editor${hash}`);
  openTabRun('fresh');
}

const assignLab = (hash: string) => location.assign(`?teach=assign${hash}`);

interface LinkProps {
  readonly textOf: () => string;
  readonly tell: (text: string) => void;
}

/** The buttons that put the lab into a link. A lab that is too large has none. */
function LinkButtons({ textOf, tell }: LinkProps) {
  const run = (action: (hash: string) => unknown) => {
    // The page may be left before the last keystrokes are stored.
    setDraft(textOf());
    try {
      action(linkOf(new Map([[LAB_FILE, textOf()]])));
    } catch (error) {
      tell(t`Can’t create a link: ${translated((error as Error).message)}.`);
    }
  };
  const copyLink = async (hash: string) => {
    const address = new URL(pageUrl());
    address.hash = hash;
    const isCopied = await copyText(address.href);
    tell(isCopied ? t`Link copied. It contains the whole lab.` : t`The browser blocked copying.`);
  };
  return (
    <>
      <button type="button" title={t`Open the lab on a new cluster`} onClick={() => run(tryLab)}>
        <Play size={14} aria-hidden /> {t`Try it`}
      </button>
      <button
        type="button"
        title={t`Add the lab to a new assignment`}
        onClick={() => run(assignLab)}
      >
        <GraduationCap size={14} aria-hidden /> {t`Assign`}
      </button>
      <button type="button" onClick={() => run(copyLink)}>
        <Link size={14} aria-hidden /> {t`Copy link`}
      </button>
    </>
  );
}

function RecordButtons({ write }: { readonly write: (text: string) => void }) {
  const { isOn, actions } = useRecorder();
  const start = () => record(write, () => useDraft.getState().lab?.steps.length ?? 0);
  if (!isOn) {
    return (
      <button
        type="button"
        title={t`Turn what you do in the terminals into lab steps`}
        onClick={start}
      >
        <Circle size={14} aria-hidden /> {t`Record what I do`}
      </button>
    );
  }
  return (
    <>
      <button type="button" className="workshop-on" onClick={stopRecording}>
        <Square size={14} aria-hidden /> {t`Stop recording`}
      </button>
      <button type="button" disabled={actions === 0} onClick={endStep}>{t`Finish step`}</button>
    </>
  );
}

function VerifyButton({ prove }: { readonly prove: () => void }) {
  const isRunning = useDraft((s) => s.proof?.state === 'runs');
  const canRun = useDraft((s) => s.lab !== undefined && !s.problems.some((p) => p.isError));
  if (isRunning) {
    return (
      <button type="button" className="workshop-on" onClick={stopVerification}>
        <Square size={14} aria-hidden /> {t`Stop verifying`}
      </button>
    );
  }
  return (
    <button
      type="button"
      disabled={!canRun || currentMode() === 'real'}
      title={t`Run the solution on a separate cluster. Each check must fail before its step and pass after it.`}
      onClick={prove}
    >
      <ShieldCheck size={14} aria-hidden /> {t`Verify`}
    </button>
  );
}
