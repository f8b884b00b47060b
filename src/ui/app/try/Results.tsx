/** A stack's report: its progress, what to do first, its warnings and causes, and the selected finding. */
import { form, plural, t } from '../../../i18n/index.ts';
import { conversionAfterRefusal, warningGroups } from '../../../model/stack/index.ts';
import {
  causeText,
  dependsText,
  failureText,
  groupsOf,
  headline,
  hurts,
  otherServicesText,
  todoOf,
  warningsIn,
  type Group,
  type Report,
} from '../../../model/try/index.ts';
import { download } from '../../kit/download.ts';
import { useIsNarrow } from '../../kit/use-is-phone.ts';
import { Assumptions } from './Assumptions.tsx';
import { Converted } from './Converted.tsx';
import { Detail } from './Detail.tsx';
import { Outcome } from './Outcome.tsx';
import { select, stopPlaying, tryStack, undoFix, useTry } from './try-store.ts';

export function Results({ report }: { readonly report: Report }) {
  const selected = useTry((s) => s.selected);
  const isNarrow = useIsNarrow();
  const groups = groupsOf(report);
  const finding = groups.flat().find(({ id }) => id === selected) ?? groups[0]?.[0];
  const current = groups.find((group) => finding && group.includes(finding));
  const detail = finding && <Detail finding={finding} group={current!} plan={report.plan} />;
  const conversion = report.error !== undefined && conversionAfterRefusal(report.plan);
  const mild = groups.filter(([first]) => !hurts(first));
  const cards = (some: typeof groups) =>
    some.map((group) => (
      <li key={group[0].id}>
        <Card group={group} isSelected={group === current} />
        {isNarrow && group === current && detail}
      </li>
    ));
  return (
    <main className="try-results" data-phone={isNarrow}>
      <div>
        <Summary report={report} />
        <div className="try-findings" tabIndex={0}>
          {report.error !== undefined && <pre role="alert">{report.error}</pre>}
          {conversion && <Converted {...conversion} />}
          <Todo report={report} />
          <Warnings report={report} />
          <ul aria-label={t`Findings`}>{cards(groups.filter(([first]) => hurts(first)))}</ul>
          {mild.length > 0 && (
            <details open={mild.length === groups.length}>
              <summary>{t`Failures that cause some errors at most (${mild.flat().length})`}</summary>
              <ul>{cards(mild)}</ul>
            </details>
          )}
        </div>
        <Assumptions key={JSON.stringify(report.plan.input)} report={report} />
      </div>
      {!isNarrow && detail}
    </main>
  );
}

function Summary({ report }: { readonly report: Report }) {
  const { isPlaying, history } = useTry();
  const { plan, total, findings, isComplete, error } = report;
  const { files, main } = plan.input;
  return (
    <div className="try-summary">
      <h1 aria-live="polite" aria-busy={isPlaying}>
        {isPlaying && total === 0 && plan.warnings.length === 0
          ? t`Deploying your stack…`
          : headline(report)}
      </h1>
      {isPlaying && (
        <p>
          <progress
            aria-label={t`Failures played`}
            max={total || 1}
            value={total === 0 ? undefined : findings.length}
          />
          <button type="button" onClick={stopPlaying}>{t`Stop`}</button>
        </p>
      )}
      {isComplete && (
        <p>{t`Services: ${plan.services.length}. Nodes: ${plan.cluster.nodes}. Managers: ${plan.cluster.managers}. The bars show each failure’s worst run over time.`}</p>
      )}
      {!isPlaying && !isComplete && error === undefined && (
        <p>
          {t`Stopped early. The remaining failures may be worse.`}
          <button type="button" onClick={() => tryStack(plan.input)}>{t`Start again`}</button>
        </p>
      )}
      {history.length > 0 && (
        <p role="status">
          {t`The change was applied to this page’s copy of your file.`}
          <button
            type="button"
            onClick={() =>
              download(
                main
                  .split('/')
                  .at(-1)!
                  .replace(/\.(json|txt)$/, '.yml'),
                files[main]!,
                'application/yaml',
              )
            }
          >{t`Download the file`}</button>
          <button type="button" onClick={undoFix}>{t`Undo`}</button>
        </p>
      )}
    </div>
  );
}

/** It appears once the failures have been played, so that it doesn't change under the reader's eyes. */
function Todo({ report }: { readonly report: Report }) {
  const isPlaying = useTry((s) => s.isPlaying);
  const items = isPlaying ? [] : todoOf(report);
  if (items.length === 0) return null;
  return (
    <section className="try-todo" aria-label={t`What to do first`}>
      <h2>{t`What to do first`}</h2>
      <ol>
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ol>
    </section>
  );
}

function Warnings({ report }: { readonly report: Report }) {
  const warnings = warningsIn(report);
  if (warnings.length === 0) return null;
  return (
    <ul aria-label={t`Warnings`}>
      {warningGroups(warnings).map(({ kind, facts, effect, remedy }) => (
        <li key={kind} className="try-warning">
          <strong>{t`Warning: ${remedy}`}</strong>
          <p>{[...facts.map(({ line, text }) => t`Line ${line}: ${text}`), effect].join(' ')}</p>
        </li>
      ))}
    </ul>
  );
}

interface CardProps {
  readonly group: Group;
  readonly isSelected: boolean;
}

function Card({ group, isSelected }: CardProps) {
  const [finding] = group;
  const others = group.length - 1;
  return (
    <button
      type="button"
      className="try-card"
      aria-pressed={isSelected}
      onClick={() => select(finding.id)}
    >
      <span>
        <strong>{failureText(finding.failure)}</strong>{' '}
        {others > 0 && (
          <small>{plural(others, form`+${others} similar`, form`+${others} similar`)}</small>
        )}
        <span>
          {causeText(finding.cause)} {otherServicesText(group)}
        </span>
        {dependsText(finding) !== '' && <em>{t`This verdict depends on an assumption.`}</em>}
      </span>
      <Outcome finding={finding} />
    </button>
  );
}
