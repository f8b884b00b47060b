/** The form that takes a stack file, with the file's error or Drydock's questions about it. */
import { useState } from 'react';
import { t } from '../../../i18n/index.ts';
import {
  errorText,
  questionText,
  type StackInput,
  type StackQuestion,
} from '../../../model/stack/index.ts';
import { gatherListed } from '../../kit/dropped-files.ts';
import { namesIn } from './Assumptions.tsx';
import { Converted } from './Converted.tsx';
import {
  keepDraft,
  openFiles,
  openText,
  showTrouble,
  supplyFile,
  tryStack,
  useTry,
  withFacts,
} from './try-store.ts';

// untranslated: a stack file
const EXAMPLE = `services:
  api:
    image: registry.example.com/shop/api:4
    ports:
      - 80:8000
    environment:
      DATABASE_URL: postgres://postgres:\${DB_PASSWORD}@db/postgres
    deploy:
      replicas: 3
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: \${DB_PASSWORD}
    volumes:
      - orders:/var/lib/postgresql/data
volumes:
  orders:
`;

const openChosen = async (files: File[]) =>
  openFiles(
    await gatherListed(files.map((file) => ({ path: file.webkitRelativePath || file.name, file }))),
  );

export function Start() {
  const { input, reading, drafts } = useTry();
  const original =
    (reading?.kind === 'plan' ? reading.plan.input : input)?.files[input!.main] ?? '';
  const text = drafts.find(([from]) => from === original)?.[1] ?? original;
  const setText = (draft: string) => keepDraft(original, draft);
  const submit = () => {
    setText(original);
    if (!input) return openText(text);
    // Corrections may name services that the new text lacks.
    const edited = { ...input, files: { ...input.files, [input.main]: text } };
    const { files, main, engine } = edited;
    tryStack(reading?.kind === 'error' ? { files, main, engine } : edited);
  };
  return (
    <main className="try-start">
      <h1>{t`What would break my stack?`}</h1>
      <p>{t`Drydock deploys your stack on a simulated swarm, then kills containers, loses nodes and rolls out bad images. Your files never leave this computer.`}</p>
      {reading?.kind === 'error' && (
        <div role="alert">
          <pre>{errorText(reading.error)}</pre>
          {reading.error.line !== undefined && (
            <pre>{`${reading.error.line} | ${original.split(/\r\n?|\n/)[reading.error.line - 1] ?? ''}`}</pre>
          )}
        </div>
      )}
      {reading?.kind === 'error' && reading.conversion && <Converted {...reading.conversion} />}
      {reading?.kind === 'questions' &&
        reading.questions.map((question) => (
          <Question key={question.service} question={question} input={input!} />
        ))}
      <OtherStacks />
      <textarea
        aria-label={t`Stack file`}
        placeholder={t`Drop a stack file or its folder here. Or paste the file, or the output of docker service inspect.`}
        dir="ltr"
        spellCheck={false}
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <div className="try-actions">
        <button
          type="button"
          className="try-button try-main"
          disabled={text.trim() === ''}
          onClick={submit}
        >{t`Play the failures`}</button>
        <Chooser label={t`Choose files`} kind={{ multiple: true }} onChoose={openChosen} />
        <Chooser label={t`Choose a folder`} kind={{ webkitdirectory: '' }} onChoose={openChosen} />
        {text === '' && (
          <button
            type="button"
            className="try-button"
            onClick={() => setText(EXAMPLE)}
          >{t`Use an example`}</button>
        )}
      </div>
    </main>
  );
}

function OtherStacks() {
  const { input, folder } = useTry();
  if (!folder || folder.stacks.length < 2) return null;
  return (
    <label>
      {t`Stack files in this folder`}
      <select
        value={input?.main}
        onChange={({ target }) => void openFiles(folder, target.value).catch(showTrouble)}
      >
        {folder.stacks.map((path) => (
          <option key={path} value={path} translate="no">
            {path}
          </option>
        ))}
      </select>
    </label>
  );
}

interface ChooserProps {
  readonly label: string;
  readonly kind?: { multiple?: boolean; webkitdirectory?: '' };
  readonly onChoose: (files: File[]) => Promise<void>;
}

function Chooser({ label, kind, onChoose }: ChooserProps) {
  return (
    <label className="try-button">
      {label}
      <input
        type="file"
        className="visually-hidden"
        {...kind}
        onChange={({ target }) => {
          if (target.files?.length) void onChoose([...target.files]).catch(showTrouble);
          target.value = '';
        }}
      />
    </label>
  );
}

function Question({
  question,
  input,
}: {
  readonly question: StackQuestion;
  readonly input: StackInput;
}) {
  const [answer, setAnswer] = useState('');
  const isPort = question.kind === 'port';
  const facts = isPort ? { port: Number(answer) } : { needs: namesIn(answer) };
  return (
    <form
      className="try-assumptions"
      action={() => tryStack(withFacts(input, question.service, facts))}
    >
      <p role="status">{questionText(question)}</p>
      <div className="try-fields">
        {!isPort && (
          <Chooser
            label={t`Choose the configuration`}
            onChoose={([file]) => supplyFile(question.file, file!)}
          />
        )}
        <label>
          {isPort ? t`Port` : t`Needs`}
          <input
            {...(isPort
              ? { type: 'number', min: 1, max: 65_535, required: true }
              : { placeholder: t`no other service` })}
            value={answer}
            onChange={({ target }) => setAnswer(target.value)}
          />
        </label>
        <button className="try-button" type="submit">{t`Continue`}</button>
      </div>
    </form>
  );
}
