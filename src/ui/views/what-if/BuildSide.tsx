/** One side of an experiment on builds: the latest build's instructions, each cached or with its duration. */
import { formatNumber, localized, t } from '../../../i18n/index.ts';
import type { XrayEvent } from '../../../host/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { buildsOf, stepState } from '../../../model/host/index.ts';

const STATES = localized(() => ({
  hit: t`cached`,
  waiting: t`waiting`,
  running: t`running`,
  done: t`done`,
  failed: t`failed`,
  canceled: t`canceled`,
  skipped: t`skipped`,
}));

interface Props {
  readonly events: readonly XrayEvent[];
  /** The time after the fork. */
  readonly now: number;
}

export function BuildSide({ events, now }: Props) {
  const past = events.filter(({ at }) => at <= now);
  const [build] = buildsOf(past, past.at(-1)?.node ?? '');
  if (!build) return <p>{t`No build has started yet.`}</p>;
  const steps = build.plan.stages.flatMap((stage) => stage.steps);
  return (
    <ol className="what-if-build">
      {steps.map((step) => {
        const state = stepState(build, step);
        const { startedAt = 0, endedAt = 0 } = build.steps.get(step.id) ?? {};
        const seconds = formatNumber((endedAt - startedAt) / SECOND_US, 1);
        const label = state === 'miss' ? t`rebuilt in ${seconds}s` : STATES[state];
        return (
          <li key={step.id} data-state={state}>
            <code>{step.text}</code> <b>{label}</b>
          </li>
        );
      })}
    </ol>
  );
}
