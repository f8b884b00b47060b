/** Forms that correct a lab of an assignment, and that reuse the assignment in a new term. */
import { useState, type FormEvent, type PropsWithChildren } from 'react';
import { formatList, LANGUAGES, localized, t, translated } from '../../../i18n/index.ts';
import { translationsOf } from '../../../labs/index.ts';
import {
  corrected,
  forNewTerm,
  partsOf,
  writtenQuestions,
  type Assignment,
} from '../../../labs/class/index.ts';
import { LAB_FILE, languageOfFile } from '../../../labs/texts.ts';
import { outdatedTranslations } from '../../../labs/translation/review.ts';
import { Button } from '../gradebook/controls.tsx';
import { rememberTerm } from '../term.ts';
import { withCurrentLabs } from './make-assignment.ts';
import { setAssignment } from './teach-store.ts';

interface Props {
  readonly assignment: Assignment;
}

const DONE = localized(() => ({
  correct: t`The lab is corrected. Hand out the assignment again. Students keep their work, and earlier submissions still count.`,
  term: t`This is the new term’s assignment. Hand it out, because work from the earlier link or file doesn’t count for it.`,
}));

/** The effects of a correction that a teacher may not expect. */
async function warningsFor(old: Assignment, next: Assignment, part: number): Promise<string[]> {
  const { lab } = partsOf(old, '')[part]!;
  const builtIn = old.exam ? [] : await translationsOf(lab).catch(() => []);
  const filesOf = ({ labs }: Assignment) => new Map([...builtIn, ...labs[part]!.files]);
  const languages = outdatedTranslations(filesOf(old), filesOf(next)).map(
    (path) => LANGUAGES[languageOfFile(path)!]!.name,
  );
  const keysOf = ({ labs }: Assignment) =>
    String(
      writtenQuestions(labs[part]!.files, 1)
        .flat()
        .map(({ choices, answers }) => [choices.map(({ isRight }) => isRight), answers]),
    );
  return [
    languages.length > 0 &&
      t`The changed text now appears in English instead of ${formatList(languages)}. If the lab has a .po file, correct the same text there.`,
    keysOf(old) !== keysOf(next) &&
      t`Answers that were right before still count. To take one back, click Withdraw for all on the Grade tab.`,
  ].filter((text) => text !== false);
}

const reveal = (form: HTMLElement | null) => void form?.scrollIntoView({ block: 'nearest' });

/** `children` are further buttons for the same row. */
export function Revise({ assignment, children }: PropsWithChildren<Props>) {
  const [form, setForm] = useState<keyof typeof DONE>();
  const [status, setStatus] = useState('');
  const [trouble, setTrouble] = useState('');
  const show = (next: typeof form, text = '') => {
    setForm(next);
    setStatus(text);
    setTrouble('');
  };
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const {
      part,
      path,
      text = '',
      term = '',
    } = Object.fromEntries(new FormData(event.currentTarget)) as Record<string, string>;
    try {
      if (form === 'term') {
        setAssignment(await withCurrentLabs(forNewTerm(assignment, term.trim())));
        rememberTerm(term);
        return show(undefined, DONE.term);
      }
      const next = corrected(assignment, Number(part), text, path);
      setAssignment(next);
      show(
        undefined,
        [DONE.correct, ...(await warningsFor(assignment, next, Number(part)))].join(' '),
      );
    } catch (error) {
      setTrouble(translated((error as Error).message));
    }
  };
  if (!form)
    return (
      <div className="class-row">
        <Button onClick={() => show('correct')}>{t`Correct a lab`}</Button>
        <Button onClick={() => show('term')}>{t`Reuse in a new term`}</Button>
        {children}
        {status !== '' && <p role="status">{status}</p>}
      </div>
    );
  return (
    <form className="class-row book-revise" onSubmit={(event) => void submit(event)} ref={reveal}>
      {form === 'correct' ? (
        <LabText assignment={assignment} />
      ) : (
        <label className="class-field">
          {t`Name of the new term`}
          <input name="term" required pattern=".*\S.*" maxLength={60} autoFocus />
        </label>
      )}
      <button type="submit" className="class-button" data-primary>
        {form === 'correct' ? t`Save the correction` : t`Start the term`}
      </button>
      <Button onClick={() => show(undefined)}>{t`Cancel`}</Button>
      {trouble !== '' && <p role="alert">{trouble}</p>}
    </form>
  );
}

function LabText({ assignment }: Props) {
  const files = partsOf(assignment, '').flatMap(({ lab }, part) =>
    assignment.labs[part]!.files.map(([path, text]) => ({ title: lab.title, part, path, text })),
  );
  const [index, setIndex] = useState(files.findIndex(({ path }) => path === LAB_FILE));
  const file = files[index]!;
  return (
    <>
      <select
        aria-label={t`File`}
        value={index}
        onChange={({ target }) => setIndex(Number(target.value))}
      >
        {files.map(({ title, path }, i) => (
          <option key={i} value={i}>
            {title}: {path}
          </option>
        ))}
      </select>
      <input type="hidden" name="part" value={file.part} />
      <input type="hidden" name="path" value={file.path} />
      <textarea
        key={index}
        name="text"
        aria-label={t`Text of the lab`}
        rows={14}
        defaultValue={file.text}
        translate="no"
        autoFocus
      />
    </>
  );
}
