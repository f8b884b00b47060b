/** The form that makes an assignment. */
import { labText, puzzleIn } from '../../../labs/index.ts';
import { X } from 'lucide-react';
import { useMemo, useState, type FormEvent, type ReactNode } from 'react';
import { inContext, localized, t } from '../../../i18n/index.ts';
import { labCard } from '../../../labs/built-in/catalog-index.ts';
import { examFlaws, isGradable, MAX_LABS, type ExamFlaw } from '../../../labs/class/index.ts';
import { TERM_MAX } from '../../../labs/format/course.ts';
import { leftOutText } from '../../guide/lab-editor/left-out.ts';
import { gradeDrop } from '../gradebook/add-files.ts';
import { SimulatorNote } from '../SimulatorNote.tsx';
import { rememberedTerm, rememberTerm } from '../term.ts';
import { useDrops } from '../use-drops.ts';
import {
  addPicks,
  attempt,
  changeSettings,
  clearDraft,
  setPicks,
  useAssignDraft,
  type Settings,
} from './draft-store.ts';
import { labsAmong } from './dropped-labs.ts';
import { HandOut } from './HandOut.tsx';
import { LabPicker } from './LabPicker.tsx';
import { makeAssignment, pickedExternal, type PickedLab } from './make-assignment.ts';
import { setAssignment, useTeach } from './teach-store.ts';

export function Assign() {
  const assignment = useTeach((s) => s.assignment);
  const isOpen = useAssignDraft((s) => s.settings.isOpen);
  useDrops(async (drop) => {
    // The Grade tab explains what can't be read.
    const labs = await drop.files.then(labsAmong).catch(() => []);
    if (labs.length === 0) return gradeDrop(drop);
    addPicks(Promise.all(labs.map(([key, files]) => pickedExternal(key, files))));
  });
  if (assignment && !isOpen) return <HandOut assignment={assignment} />;
  return (
    <div className="teach-assign">
      <LabPicker />
      <AssignForm currentTitle={assignment?.title} />
    </div>
  );
}

const termIn = ({ term }: Settings) => term ?? rememberedTerm() ?? '';

async function finishDraft(onProgress: (title: string) => void): Promise<void> {
  const { picks, settings } = useAssignDraft.getState();
  if (picks.length < 1 || picks.length > MAX_LABS) throw new Error(t`add 1 to ${MAX_LABS} labs`);
  const { isExam, allowsHints, allowsWhy, allowsSolutions, varies } = settings;
  const title = settings.title.trim() || picks[0]!.lab.title.slice(0, 200);
  const options = isExam ? NO_OPTIONS : { allowsHints, allowsWhy, allowsSolutions, varies };
  const made = await makeAssignment(picks, { title, ...options, isExam }, onProgress);
  const term = termIn(settings).trim();
  rememberTerm(term);
  // This comes first, because the storage may have no room for both.
  clearDraft();
  setAssignment(term === '' ? made : { ...made, term });
}

const NO_OPTIONS = { allowsHints: false, allowsWhy: false, allowsSolutions: false, varies: false };

function AssignForm({ currentTitle }: { readonly currentTitle: string | undefined }) {
  const { picks, settings, trouble } = useAssignDraft();
  const [status, setStatus] = useState('');
  const replace = (pick: PickedLab, ...next: PickedLab[]) =>
    setPicks(picks.flatMap((each) => (each === pick ? next : each)));
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (status !== '') return;
    attempt(finishDraft((title) => setStatus(t`Testing “${title}”…`)).finally(() => setStatus('')));
  };
  return (
    <form onSubmit={submit}>
      <header className="class-row">
        <h1>{t`New assignment`}</h1>
        {currentTitle !== undefined && (
          <button
            type="button"
            className="class-link"
            onClick={() => changeSettings({ isOpen: false })}
          >{t`Back to “${currentTitle}”`}</button>
        )}
      </header>
      <SimulatorNote />
      <Naming placeholder={picks[0]?.lab.title} settings={settings} />
      {picks.length === 0 && <p>{t`Add labs from the list. Then choose the steps that count.`}</p>}
      {picks.map((pick) => (
        <Steps
          key={pick.key}
          pick={pick}
          isExam={settings.isExam}
          onChange={(...next) => replace(pick, ...next)}
        />
      ))}
      <Option name="isExam">{t`Make this an exam`}</Option>
      {settings.isExam ? <ExamRules picks={picks} /> : <PracticeOptions />}
      <footer className="class-row">
        <button
          type="submit"
          className="class-button"
          data-primary
        >{t`Make the assignment`}</button>
        <span role="status">{status}</span>
        {trouble !== '' && <p role="alert">{trouble}</p>}
      </footer>
    </form>
  );
}

function Naming({
  placeholder,
  settings,
}: {
  readonly placeholder: string | undefined;
  readonly settings: Settings;
}) {
  return (
    <div className="teach-naming">
      <label className="class-field">
        {t`Title`}
        <input
          maxLength={200}
          placeholder={placeholder}
          value={settings.title}
          onChange={({ target }) => changeSettings({ title: target.value })}
        />
      </label>
      <label className="class-field">
        {inContext('semester')`Term`}
        <input
          maxLength={TERM_MAX}
          value={termIn(settings)}
          onChange={({ target }) => changeSettings({ term: target.value })}
        />
      </label>
    </div>
  );
}

interface OptionProps {
  readonly name: 'isExam' | keyof typeof NO_OPTIONS;
  readonly children: ReactNode;
}

function Option({ name, children }: OptionProps) {
  const isOn = useAssignDraft((s) => s.settings[name]);
  return (
    <label>
      <input type="checkbox" checked={isOn} onChange={() => changeSettings({ [name]: !isOn })} />{' '}
      {children}
    </label>
  );
}

function PracticeOptions() {
  return (
    <>
      <Option name="allowsHints">{t`Allow hints`}</Option>
      <Option name="allowsWhy">{t`Allow “Why?” (in a challenge, it counts as a hint)`}</Option>
      <Option name="allowsSolutions">{t`Allow “Do it for me” (such a step doesn’t count) and “Solution” (it counts as a hint)`}</Option>
      <Option name="varies">{t`Give each student different names, ports and faults`}</Option>
    </>
  );
}

function ExamRules({ picks }: { readonly picks: readonly PickedLab[] }) {
  return (
    <>
      <p>{t`Students get no solutions, hints, predictions or “Why?”, and their first answers count. Goals about typed commands or printed text are left out. Names, ports and the order of choices vary by student.`}</p>
      {picks.some(
        ({ key, lab }) => labCard(key) || lab.steps.some(puzzleIn) || URL.canParse(key),
      ) && (
        <p>
          <b>{t`Anyone can look up the solutions of built-in and published labs. For an exam that matters, add your own.`}</b>
        </p>
      )}
    </>
  );
}

interface StepsProps {
  readonly pick: PickedLab;
  readonly isExam: boolean;
  /** Without an argument, it removes the lab. */
  readonly onChange: (...next: PickedLab[]) => void;
}

const FLAWS: Readonly<Record<ExamFlaw, string>> = localized(() => ({
  'no-behavior': t`(has no question, and no goal that checks the cluster)`,
  'shows-solution': t`(shows its own solution)`,
}));

function Steps({ pick, isExam, onChange }: StepsProps) {
  const { lab, files, counted, leftOut = [] } = pick;
  const flaws = useMemo(() => (isExam ? examFlaws(files) : []), [isExam, files]);
  const toggle = (step: number) => {
    const isCounted = (i: number) => counted.includes(i) !== (i === step);
    onChange({ ...pick, counted: [...lab.steps.keys()].filter(isCounted) });
  };
  return (
    <fieldset>
      <legend>{labText(lab.title)}</legend>
      <button type="button" aria-label={t`Remove ${labText(lab.title)}`} onClick={() => onChange()}>
        <X size={16} aria-hidden />
      </button>
      {lab.steps.map((step, i) => (
        <label key={i}>
          <input
            type="checkbox"
            checked={counted.includes(i) && !flaws[i]}
            disabled={!isGradable(step) || flaws[i] !== undefined}
            onChange={() => toggle(i)}
          />{' '}
          {step.title}
          {isGradable(step) ? flaws[i] && ` ${FLAWS[flaws[i]]}` : ' ' + t`(nothing to grade)`}
        </label>
      ))}
      {leftOut.length > 0 && <p>{leftOutText(leftOut)}</p>}
    </fieldset>
  );
}
