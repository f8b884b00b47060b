/** The assumptions behind a report, and the fields that correct them. */
import { useState } from 'react';
import { releaseNamed, RELEASES } from '../../../api/versions/index.ts';
import { localized, t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import {
  messageText,
  readStack,
  STACK_LIMITS,
  type PlannedService,
  type ServiceFacts,
  type StackInput,
  type StackPlan,
} from '../../../model/stack/index.ts';
import { APP_START_US, assumptionsOf, type Report } from '../../../model/try/index.ts';
import { MAX_START_SECONDS } from './stack-link.ts';
import { tryStack, withFacts } from './try-store.ts';

export const namesIn = (text: string): string[] => text.match(/[^\s,]+/g) ?? [];

interface FieldsProps {
  readonly draft: StackInput;
  readonly change: (draft: StackInput) => void;
}

export function Assumptions({ report }: { readonly report: Report }) {
  const { plan } = report;
  const [draft, setDraft] = useState(plan.input);
  const [name, setName] = useState('');
  const [error, setError] = useState('');
  const apps = plan.services.filter(({ isPlaceholder }) => isPlaceholder);
  const app = apps.find((each) => each.name === name) ?? apps[0];
  const lines = assumptionsOf(report);
  return (
    <form
      className="try-assumptions"
      aria-label={t`Assumptions`}
      onSubmit={(event) => {
        event.preventDefault();
        const reading = readStack(draft);
        if (reading.kind === 'error') setError(reading.error.message);
        else tryStack(draft);
      }}
    >
      <h2>{t`These results rest on assumptions`}</h2>
      {app && (
        <>
          <p>{t`Placeholders run in place of your apps. Correct what you know.`}</p>
          <div className="try-fields">
            <label>
              {t`Service`}
              <select
                value={app.name}
                translate="no"
                onChange={({ target }) => setName(target.value)}
              >
                {apps.map((each) => (
                  <option key={each.name}>{each.name}</option>
                ))}
              </select>
            </label>
            <AppFields key={app.name} app={app} draft={draft} change={setDraft} />
          </div>
        </>
      )}
      <details>
        <summary>{t`All assumptions (${lines.length})`}</summary>
        <StackFields plan={plan} draft={draft} change={setDraft} />
        <ul>
          {lines.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </details>
      {error !== '' && <p role="alert">{messageText(error)}</p>}
      {draft !== plan.input && (
        <button
          type="submit"
          className="try-button try-main"
        >{t`Play again with these corrections`}</button>
      )}
    </form>
  );
}

function AppFields({ app, draft, change }: FieldsProps & { readonly app: PlannedService }) {
  const { startUs, sigterm, needs } = {
    ...app,
    needs: app.needs.map(({ service }) => service),
    ...draft.facts?.[app.name],
  };
  const least = APP_START_US.fast / SECOND_US;
  const most = APP_START_US.slow / SECOND_US;
  const correct = (facts: ServiceFacts) => change(withFacts(draft, app.name, facts));
  return (
    <>
      <label>
        {t`Starts in (seconds)`}
        <input
          type="number"
          min={0}
          max={MAX_START_SECONDS}
          step="any"
          placeholder={t`unknown: ${least} to ${most}`}
          defaultValue={startUs === undefined ? '' : startUs / SECOND_US}
          onChange={({ target }) =>
            correct({
              startUs:
                target.value !== '' && target.validity.valid
                  ? Math.round(target.valueAsNumber * SECOND_US)
                  : undefined,
            })
          }
        />
      </label>
      <label>
        {t`On SIGTERM`}
        <select
          value={sigterm ?? ''}
          onChange={({ target }) =>
            correct({ sigterm: (target.value || undefined) as ServiceFacts['sigterm'] })
          }
        >
          <option value="">{t`unknown`}</option>
          <option value="graceful">{t`finishes requests`}</option>
          <option value="exit">{t`exits at once`}</option>
          <option value="ignore">{t`ignores it`}</option>
        </select>
      </label>
      <label>
        {t`Needs`}
        <input
          placeholder={t`no other service`}
          defaultValue={needs?.join(', ')}
          onChange={({ target }) => correct({ needs: namesIn(target.value) })}
        />
      </label>
    </>
  );
}

const COUNTS = localized(
  () =>
    [
      ['nodes', t`Nodes`],
      ['managers', t`Managers`],
    ] as const,
);

function StackFields({ plan, draft, change }: FieldsProps & { readonly plan: StackPlan }) {
  const guessed = plan.assumptions.flatMap((each) =>
    each.kind === 'variable' ? [[each.name, each.value] as const] : [],
  );
  const counts = {
    nodes: draft.nodes ?? plan.cluster.nodes,
    managers: draft.managers ?? plan.cluster.managers,
  };
  return (
    <div className="try-fields">
      {COUNTS.map(([key, label]) => (
        <label key={key}>
          {label}
          <input
            type="number"
            min={1}
            max={STACK_LIMITS.nodes}
            defaultValue={plan.cluster[key]}
            onChange={({ target }) => change({ ...draft, ...counts, [key]: Number(target.value) })}
          />
        </label>
      ))}
      <label>
        {t`Docker version`}
        <select
          value={draft.engine ?? plan.engine}
          onChange={({ target }) => change({ ...draft, engine: releaseNamed(target.value) })}
        >
          {RELEASES.toReversed().map((release) => (
            <option key={release}>{release}</option>
          ))}
        </select>
      </label>
      {[...Object.entries(plan.input.variables ?? {}), ...guessed].map(([name, value]) => (
        <label key={name} translate="no">
          {name}
          <input
            defaultValue={value}
            spellCheck={false}
            onChange={({ target }) =>
              change({ ...draft, variables: { ...draft.variables, [name]: target.value } })
            }
          />
        </label>
      ))}
    </div>
  );
}
