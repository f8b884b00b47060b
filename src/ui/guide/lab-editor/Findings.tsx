/** Problems in the lab's text, each linked to its line, and the results of verification. */
import { form, plural, t } from '../../../i18n/index.ts';
import { failedCommands } from '../../../labs/writing.ts';
import { useCommands } from '../../state/command-store.ts';
import { useDraft } from './draft.ts';
import { useRecorder } from './recorder.ts';

/** The text's own problems, and the commands that failed during verification, or else while they were recorded. */
function useProblems() {
  const { problems, proof, lab, text } = useDraft();
  const recorded = useRecorder((s) => s.recorded);
  const commands = useCommands((s) => s.commands);
  const runs = commands.flatMap(({ id, facts }) => (facts && recorded.includes(id) ? facts : []));
  const failed = proof?.warnings ?? (lab ? failedCommands(lab, text, runs, 'end') : []);
  return [...problems, ...failed];
}

export function Findings({ goTo }: { readonly goTo: (line: number) => void }) {
  const { proof, lab } = useDraft();
  const problems = useProblems();
  const steps = lab?.steps.length ?? 0;
  return (
    <div className="workshop-findings" aria-live="polite">
      {problems.map(({ line, text, isError }) => (
        <button
          key={`${line} ${text}`}
          type="button"
          data-kind={isError ? 'error' : 'advice'}
          onClick={() => goTo(line)}
        >
          <b>{t`Line ${line}`}</b> {text}
        </button>
      ))}
      {problems.length === 0 && !proof && (
        <p>
          {plural(
            steps,
            form`${steps} step, no problems found.`,
            form`${steps} steps, no problems found.`,
          )}
        </p>
      )}
      {proof?.steps.map(({ title, proved, failures }) => (
        <div key={title}>
          <p data-kind={failures.length > 0 ? 'error' : 'right'}>
            <b>{title}</b>{' '}
            {failures.length === 0 &&
              plural(
                proved,
                form`its check fails before the step and passes after it`,
                form`its ${proved} checks fail before the step and pass after it`,
              )}
          </p>
          {failures.map(({ line, text, shown }) => (
            <button key={text} type="button" data-kind="error" onClick={() => goTo(line)}>
              <b>{t`Line ${line}`}</b> {text}
              {shown !== '' && <pre>{shown}</pre>}
            </button>
          ))}
        </div>
      ))}
      {proof && (
        <p role="status">
          {proof.state === 'runs' &&
            t`Running the solution: step ${proof.steps.length + 1} of ${steps}.`}
          {proof.state === 'stopped' && t`Verification stopped.`}
          {proof.state === 'ended' &&
            proof.trouble !== '' &&
            t`Verification failed: ${proof.trouble}.`}
          {proof.state === 'ended' &&
            proof.trouble === '' &&
            proof.steps.length === steps &&
            proof.steps.every(({ failures }) => failures.length === 0) &&
            (proof.warnings.length > 0
              ? t`The lab can be solved, but some of its commands fail. They are listed above.`
              : t`Verified: the lab can be solved, and no check passes too early.`)}
        </p>
      )}
    </div>
  );
}
