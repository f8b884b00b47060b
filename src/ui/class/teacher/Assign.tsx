/** The form that makes an assignment. */
import { labText, puzzleIn } from '../../../labs';
import { X } from 'lucide-react';
import { useMemo, useState, type FormEvent } from 'react';
import { inContext, localized, t, translated } from '../../../i18n';
import { LAB_PATHS, labCard, PRACTICE_TASKS } from '../../../labs/built-in/catalog-index';
import { examFlaws, isGradable, MAX_LABS, type ExamFlaw } from '../../../labs/class';
import { TERM_MAX } from '../../../labs/format/course';
import { puzzleLab, SERIES, SERIES_PATH, seriesLab } from '../../../labs/built-in/puzzle-labs';
import { LAB_FILE } from '../../../labs/texts';
import { puzzleWords, seriesWords } from '../../../model/puzzles';
import { searchLabs } from '../../catalog/search';
import { leftOutText } from '../../guide/lab-editor/left-out';
import { linksOf, useSiteLabs } from '../../guide/lab-editor/site-labs';
import { FileButton } from '../FileButton';
import { gradeDrop } from '../gradebook/add-files';
import { SimulatorNote } from '../SimulatorNote';
import { rememberedTerm, rememberTerm } from '../term';
import { useDrops } from '../use-drops';
import { labsAmong } from './dropped-labs';
import { HandOut } from './HandOut';
import {
  makeAssignment,
  pickBuiltIn,
  picked,
  pickedExternal,
  pickHosted,
  pickOwn,
  type PickedLab,
} from './make-assignment';
import { setAssignment, useTeach } from './teach-store';

export function Assign() {
  const assignment = useTeach((s) => s.assignment);
  const [isEditing, setEditing] = useState(assignment === undefined);
  const draft = useDraft();
  useDrops(async (drop) => {
    // The Grade tab explains what can't be read.
    const labs = await drop.files.then(labsAmong).catch(() => []);
    if (labs.length === 0) return gradeDrop(drop);
    setEditing(true);
    draft.add(Promise.all(labs.map(([key, files]) => pickedExternal(key, files))));
  });
  if (assignment && !isEditing)
    return <HandOut assignment={assignment} onNew={() => setEditing(true)} />;
  const finish = () => {
    draft.setPicks([]);
    setEditing(false);
  };
  return <AssignForm draft={draft} onDone={finish} />;
}

/** The labs of the new assignment, and the last error. */
function useDraft() {
  const [picks, setPicks] = useState<readonly PickedLab[]>([]);
  const [trouble, setTrouble] = useState('');
  const attempt = (job: Promise<unknown>) => {
    setTrouble('');
    void job.catch(({ message }: Error) =>
      setTrouble(t`That didn’t work: ${translated(message)}.`),
    );
  };
  const append = (more: readonly PickedLab[]) =>
    setPicks((old) => [...old, ...more.filter(({ key }) => !old.some((pick) => pick.key === key))]);
  const add = (job: Promise<PickedLab[]>) => attempt(job.then(append));
  return { picks, setPicks, trouble, attempt, add };
}

const choicesIn = (form: FormData, picks: readonly PickedLab[]) => ({
  title: (form.get('title') as string).trim() || picks[0]!.lab.title.slice(0, 200),
  allowsHints: form.has('hints'),
  allowsWhy: form.has('why'),
  allowsSolutions: form.has('solutions'),
  varies: form.has('varies'),
});

interface FormProps {
  readonly draft: ReturnType<typeof useDraft>;
  readonly onDone: () => void;
}

function AssignForm({ draft, onDone }: FormProps) {
  const { picks, setPicks, trouble, attempt, add } = draft;
  const [isExam, setExam] = useState(false);
  const [status, setStatus] = useState('');
  const replace = (pick: PickedLab, ...next: PickedLab[]) =>
    setPicks(picks.flatMap((each) => (each === pick ? next : each)));
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (status !== '') return;
    if (picks.length < 1 || picks.length > MAX_LABS) throw new Error(t`add 1 to ${MAX_LABS} labs`);
    const form = new FormData(event.currentTarget);
    const choices = { ...choicesIn(form, picks), isExam };
    const making = makeAssignment(picks, choices, (title) => setStatus(t`Testing “${title}”…`));
    const made = await making.finally(() => setStatus(''));
    const term = (form.get('term') as string).trim();
    rememberTerm(term);
    setAssignment(term === '' ? made : { ...made, term });
    onDone();
  };
  return (
    <div className="teach-assign">
      <LabPicker picks={picks} onPick={add} />
      <form onSubmit={(event) => attempt(submit(event))}>
        <h1>{t`New assignment`}</h1>
        <SimulatorNote />
        <Naming title={picks[0]?.lab.title} />
        {picks.length === 0 && (
          <p>{t`Add labs from the list. Then choose the steps that count.`}</p>
        )}
        {picks.map((pick) => (
          <Steps
            key={pick.key}
            pick={pick}
            isExam={isExam}
            onChange={(...next) => replace(pick, ...next)}
          />
        ))}
        <label>
          <input type="checkbox" checked={isExam} onChange={() => setExam(!isExam)} />{' '}
          {t`Make this an exam`}
        </label>
        {isExam ? <ExamRules picks={picks} /> : <PracticeOptions />}
        <div className="class-row">
          <button
            type="submit"
            className="class-button"
            data-primary
          >{t`Make the assignment`}</button>
          <span role="status">{status}</span>
        </div>
        {trouble !== '' && <p role="alert">{trouble}</p>}
      </form>
    </div>
  );
}

function Naming({ title }: { readonly title: string | undefined }) {
  return (
    <div className="teach-naming">
      <label className="class-field">
        {t`Title`}
        <input name="title" maxLength={200} placeholder={title} />
      </label>
      <label className="class-field">
        {inContext('semester')`Term`}
        <input name="term" maxLength={TERM_MAX} defaultValue={rememberedTerm()} />
      </label>
    </div>
  );
}

function PracticeOptions() {
  return (
    <>
      {' '}
      <label>
        <input type="checkbox" name="hints" defaultChecked /> {t`Allow hints`}
      </label>
      <label>
        <input type="checkbox" name="why" defaultChecked />{' '}
        {t`Allow “Why?” (in a challenge, it counts as a hint)`}
      </label>
      <label>
        <input type="checkbox" name="solutions" />{' '}
        {t`Allow “Do it for me” (such a step doesn’t count) and “Solution” (it counts as a hint)`}
      </label>
      <label>
        <input type="checkbox" name="varies" />{' '}
        {t`Give each student different names, ports and faults`}
      </label>
    </>
  );
}

function ExamRules({ picks }: Pick<PickerProps, 'picks'>) {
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

interface PickerProps {
  readonly picks: readonly PickedLab[];
  readonly onPick: (job: Promise<PickedLab[]>) => void;
}

const KINDS = {
  lesson: (minutes: number) => t`${minutes} min`,
  challenge: (minutes: number) => t`challenge · ${minutes} min`,
  project: (minutes: number) => t`project · ${minutes} min`,
  review: (minutes: number) => t`review · ${minutes} min`,
  practice: (minutes: number) => t`practice · ${minutes} min`,
};
const PRACTICE = 'practice';
const PUZZLES = 'puzzles';

const puzzleEntry = (id: string, title: string, note: string, text: () => string) => ({
  id,
  title,
  note,
  read: async () => picked(id, new Map([[LAB_FILE, text()]])),
});

/** Each series, followed by its puzzles if the teacher is looking for them. */
function puzzlesMatching(query: string, path: string) {
  if (!['', SERIES_PATH, PUZZLES].includes(path)) return [];
  const wanted = query.trim().toLowerCase();
  return SERIES.flatMap((series) => {
    const { id, protocol, puzzles } = series;
    const whole = puzzleEntry(id, seriesWords(protocol).title, t`puzzles`, () => seriesLab(series));
    const singles = (path === PUZZLES || wanted !== '' ? puzzles : [])
      .filter(({ goals }) => goals.length > 0)
      .map((each) =>
        puzzleEntry(`puzzle.${each.name}`, puzzleWords(each).title, t`one puzzle`, () =>
          puzzleLab(each),
        ),
      );
    return [whole, ...singles].filter(({ title }) =>
      [title, protocol, whole.note].join(' ').toLowerCase().includes(wanted),
    );
  });
}

function LabPicker({ picks, onPick }: PickerProps) {
  const [query, setQuery] = useState('');
  const [path, setPath] = useState('');
  const inPath = LAB_PATHS.flatMap(({ id, labs }) => (path === '' || id === path ? labs : []));
  const found = query.trim() === '' ? inPath : searchLabs(query).map(({ lab }) => lab);
  const tasks = (path === '' || path === PRACTICE ? PRACTICE_TASKS : []).filter(({ title }) =>
    `${labText(title)} ${t`Practice tasks`}`.toLowerCase().includes(query.trim().toLowerCase()),
  );
  const builtIn = [...found.filter(({ id }) => inPath.some((lab) => lab.id === id)), ...tasks];
  const labs = [
    ...linksOf(useSiteLabs(query)).map(({ title, url }) => ({
      id: url,
      title,
      note: t`from this site`,
      read: pickHosted,
    })),
    ...builtIn.map(({ id, title, minutes, kind }) => ({
      id,
      title,
      note: KINDS[kind](minutes),
      read: pickBuiltIn,
    })),
    ...puzzlesMatching(query, path),
  ];
  return (
    <section aria-label={t`Labs`}>
      <div className="class-row">
        <input
          type="search"
          aria-label={t`Search labs`}
          placeholder={t`Search labs`}
          onChange={({ target }) => setQuery(target.value)}
        />
        <PathFilter onChange={setPath} />
        <FileButton
          accept=".md,.markdown,.zip"
          isMultiple
          onFiles={(files) => onPick(Promise.all(files.map(pickOwn)).then((all) => all.flat()))}
        >{t`Add your own lab`}</FileButton>
      </div>
      {labs.length === 0 && <p>{t`No lab matches.`}</p>}
      <ul className="class-list">
        {labs.map(({ id, title, note, read }) => (
          <li key={id}>
            <b>{labText(title)}</b>
            <span>{note}</span>
            <button
              type="button"
              className="class-button"
              aria-label={t`Add ${labText(title)}`}
              aria-disabled={picks.some(({ key }) => key === id)}
              onClick={() => onPick(read(id).then((pick) => [pick]))}
            >{t`Add`}</button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function PathFilter({ onChange }: { readonly onChange: (path: string) => void }) {
  return (
    <select
      aria-label={t`Learning path`}
      className="class-button"
      onChange={({ target }) => onChange(target.value)}
    >
      <option value="">{t`All paths`}</option>
      {LAB_PATHS.map(({ id, title }) => (
        <option key={id} value={id}>
          {title}
        </option>
      ))}
      <option value={PRACTICE}>{t`Practice tasks`}</option>
      <option value={PUZZLES}>{t`Puzzles`}</option>
    </select>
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
