/** The few things that a stack's owner should do first, from its warnings and its worst causes. */
import { formatList, t } from '../../i18n/index.ts';
import { warningGroups } from '../stack/index.ts';
import { remediesFor } from './changes.ts';
import { groupsOf, hurts, worstByService } from './groups.ts';
import type { Change, Finding, Report } from './report.ts';
import { healthOf } from './timing.ts';
import { changeTitle, warningsIn } from './words.ts';

const MAX_ITEMS = 3;

/** Steps that aren't a change to the file. */
const STEPS = {
  start: (services: string) => t`Get ${services} to work when nothing has failed`,
  backup: (services: string) =>
    t`Back up the data of ${services}, and plan how to restore it on another node`,
  managers: () => t`Run three managers, so that the swarm survives the loss of one`,
};

type Step = keyof typeof STEPS | Change['kind'];

function stepFor({ plan, notes }: Report, { failure, cause, service }: Finding): Step | undefined {
  const { data, spec } = plan.services.find(({ name }) => name === service)!;
  const hasCheck =
    healthOf(spec) ?? notes.find((note) => note.kind === 'own-check' && note.service === service);
  const isTied = data.some(({ isShared }) => !isShared);
  if (failure.kind === 'deploy') return 'start';
  if (isTied && (cause.kind === 'no-node' || cause.kind === 'no-quorum')) return 'backup';
  if (cause.kind === 'no-quorum') return 'managers';
  if (cause.kind === 'hang-unnoticed' || cause.kind === 'broken-unnoticed')
    return hasCheck ? undefined : 'health-check';
  const [remedy] = remediesFor(plan, cause);
  // Without a health check, neither of these keeps a working task.
  const needsCheck = (remedy === 'start-first' || remedy === 'one-at-a-time') && !hasCheck;
  return needsCheck ? 'health-check' : remedy;
}

function stepsOf(report: Report): string[] {
  const { plan } = report;
  const hurting = groupsOf(report).flatMap(worstByService).filter(hurts);
  const main = hurting.filter(({ isMonitor }) => !isMonitor);
  const steps = new Map<Step, Set<string>>();
  for (const finding of main.length > 0 ? main : hurting) {
    const { service, cause } = finding;
    const step = stepFor(report, finding);
    // A warning already says what to do about a missing volume.
    const isWarned =
      cause.kind === 'no-volume' &&
      plan.warnings.some(
        (each) => each.service === service && each.kind.endsWith('outside-volume'),
      );
    if (step && !isWarned) steps.set(step, (steps.get(step) ?? new Set()).add(service));
  }
  return [...steps].map(([step, names]) => {
    const service = formatList([...names]);
    return step === 'start' || step === 'backup' || step === 'managers'
      ? STEPS[step](service)
      : changeTitle({ kind: step, service, node: '' });
  });
}

/** Warnings come first, but leave room for the worst verdict. Those of monitoring come last. */
export function todoOf(report: Report): string[] {
  const { services } = report.plan;
  const warnings = warningsIn(report);
  const isMonitor = (name: string) => services.some((each) => each.name === name && each.isMonitor);
  const remedies = (ofMonitors: boolean) =>
    warningGroups(warnings.filter(({ service }) => isMonitor(service) === ofMonitors)).map(
      ({ remedy }) => remedy,
    );
  const urgent = remedies(false);
  const steps = stepsOf(report);
  const first = urgent.splice(0, MAX_ITEMS - 1);
  return [...first, ...steps.slice(0, 1), ...urgent, ...steps.slice(1), ...remedies(true)].slice(
    0,
    MAX_ITEMS,
  );
}
