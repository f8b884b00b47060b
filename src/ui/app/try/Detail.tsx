/** The selected finding, and the advice that was tried for it. */
import { t } from '../../../i18n/index.ts';
import { changedLines, type StackPlan } from '../../../model/stack/index.ts';
import {
  adviceLines,
  causeText,
  changeText,
  changeTitle,
  failureText,
  findingLines,
  rangeText,
  type Finding,
  type Fix,
} from '../../../model/try/index.ts';
import { Outcome } from './Outcome.tsx';
import { advise, applyFix, select, stopAdvising, useTry } from './try-store.ts';
import { OpenRun, SideBySide } from './Watch.tsx';

const SIGNS = { context: ' ', added: '+', removed: '-' };

interface Props {
  readonly finding: Finding;
  /** The findings with the same cause, including this one. */
  readonly group: readonly Finding[];
  readonly plan: StackPlan;
}

export function Detail({ finding, group, plan }: Props) {
  const advice = useTry((s) => s.advice[finding.id]);
  const isAdvising = useTry((s) => s.advising === finding.id);
  const fix = advice?.fix;
  const mayAdvise = !isAdvising && !advice?.isComplete && finding.cause.kind !== 'none';
  return (
    <section className="try-detail" aria-label={t`Selected finding`}>
      <div tabIndex={0}>
        {fix ? <Change fix={fix} plan={plan} /> : <h2>{failureText(finding.failure)}</h2>}
        <Outcome title={t`Your file`} finding={finding} />
        <p>{findingLines(finding).join(' ')}</p>
        {fix && <Outcome title={t`With the change`} finding={fix.after} />}
        {fix && <p>{`${causeText(fix.after.cause)} ${rangeText(fix.after)}`}</p>}
        {group.length > 1 && <SameCause finding={finding} group={group} />}
      </div>
      <div role="status" tabIndex={advice ? 0 : undefined} data-worse={!!fix?.worse.length}>
        {advice && adviceLines(advice).map((line, i) => <p key={i}>{line}</p>)}
      </div>
      {isAdvising && (
        <p className="try-progress">
          {fix ? t`Checking for side effects…` : t`Trying changes to your file…`}
          <progress aria-label={t`Search for a fix`} />
          <button type="button" onClick={stopAdvising}>{t`Stop searching`}</button>
        </p>
      )}
      <footer className="try-actions" key={finding.id}>
        {mayAdvise && (
          <button
            type="button"
            className={fix ? 'try-button' : 'try-button try-main'}
            onClick={() => void advise(finding)}
          >
            {fix ? t`Check side effects` : t`Find a fix`}
          </button>
        )}
        {fix && <SideBySide finding={finding} fix={fix} />}
        {fix && (
          <button
            type="button"
            className="try-button"
            onClick={() => applyFix(fix)}
          >{t`Apply to my file`}</button>
        )}
        <OpenRun finding={finding} />
        {fix && (
          <a
            className="try-button"
            href={`?lab=${fix.lab}`}
            target="_blank"
          >{t`Learn this in a lab`}</a>
        )}
      </footer>
    </section>
  );
}

function SameCause({ finding, group }: Omit<Props, 'plan'>) {
  const hasSeveral = group.some(
    ({ service, verdict }) => verdict !== 'unaffected' && service !== finding.service,
  );
  return (
    <nav aria-label={t`Similar findings`}>
      <h3>{t`Failures with the same cause`}</h3>
      {group.map(({ id, failure, service }) => (
        <button key={id} type="button" aria-pressed={id === finding.id} onClick={() => select(id)}>
          {failureText(failure)}
          {hasSeveral && 'node' in failure && <span translate="no">{` (${service})`}</span>}
        </button>
      ))}
    </nav>
  );
}

function Change({ fix, plan }: { readonly fix: Fix; readonly plan: StackPlan }) {
  const { files, main } = plan.input;
  return (
    <>
      {fix.changes.map((change) => (
        <hgroup key={changeTitle(change)}>
          <h2>{changeTitle(change)}</h2>
          <p>{changeText(change)}</p>
        </hgroup>
      ))}
      <pre className="try-diff" dir="ltr">
        {changedLines(files[main]!, fix.plan.input.files[main]!).map(({ kind, line, text }, i) => (
          <span key={i} data-kind={kind}>
            {kind === 'context' && <small>{`${main}:${line}\n`}</small>}
            {`${SIGNS[kind]} ${text}`}
          </span>
        ))}
      </pre>
    </>
  );
}
