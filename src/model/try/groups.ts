/** The findings of a report as its readers get them: each cause once, with all the services that it hits. */
import { formatList, t } from '../../i18n/index.ts';
import { assumptionLines, type StackPlan } from '../stack/index.ts';
import { isVague, neededBy } from './effects.ts';
import { findingOf, ranked } from './findings.ts';
import type { Finding, Report, Strip } from './report.ts';
import { isWorse } from './verdict.ts';
import {
  alsoText,
  causeText,
  dependsText,
  failureKindText,
  findingLabel,
  noteText,
  rangeText,
} from './words.ts';

/** The findings with one cause. The first is the worst one, unless that concerns only monitoring. */
export type Group = readonly [Finding, ...Finding[]];

export const hurts = ({ verdict }: Finding): boolean => isWorse(verdict, 'some-errors');

/** The color of a verdict. A swarm without a quorum fails no request, but isn't well. */
export function toneOf(finding: Finding): Strip[number] {
  if (hurts(finding)) return 'failed';
  const { verdict, cause } = finding;
  return verdict === 'unaffected' && cause.kind !== 'unmanaged' && !cause.isLuck ? 'ok' : 'some';
}

/**
 * A node takes several services with it, each for a reason of its own. Only their callers stay "also affected".
 */
function byService({ services }: StackPlan, finding: Finding): Finding[] {
  const { failure, runs, alsoAffected, id } = finding;
  if (!('node' in failure)) return [finding];
  const hit = [finding.service, ...alsoAffected.map(({ service }) => service)];
  // While a service that it calls is down, its own restart isn't the reason that requests fail.
  const isConsequence = ({ service, cause }: Finding) =>
    (cause.kind === 'not-ready' || cause.kind === 'all-replaced') &&
    hit.some((other) => other !== service && neededBy(service, services).has(other));
  const others = alsoAffected
    .map(({ service }) => ({ ...findingOf(failure, runs, service), id: `${id}/${service}` }))
    .filter((other) => !isVague(other.cause) && !isConsequence(other));
  const callers = alsoAffected.filter((each) => !others.some((f) => f.service === each.service));
  return [
    { ...finding, alsoAffected: callers },
    ...others.map((other) => ({ ...other, alsoAffected: [] })),
  ];
}

/** The names of a database's standbys, which can copy their data from the primary again. */
const STANDBY = /(^|[\W_])(replica|slave|standby|secondary)([\W_]?\d+)?$/i;

/**
 * The order in which an owner should read findings. It differs from that of verdicts in what matters in practice.
 */
function urgencyOf({ services }: StackPlan, finding: Finding): number {
  const { failure, verdict, cause, isPartial, isMonitor, service } = finding;
  const hasData = services.some(
    ({ name, data }) => name === service && data.some((d) => !d.isShared),
  );
  const isLasting = isWorse(verdict, 'outage') && !isPartial;
  const tiers = [
    failure.kind === 'deploy',
    verdict === 'data-left-behind' && !STANDBY.test(service),
    isLasting && hasData && verdict === 'never-comes-back',
    isLasting && hasData && (cause.kind === 'no-node' || cause.kind === 'no-quorum'),
    isLasting,
    true,
  ];
  if (cause.kind === 'none' || cause.kind === 'no-worse')
    return 2 * tiers.length + Number(!cause.isLuck);
  return tiers.indexOf(true) + (isMonitor ? tiers.length : 0);
}

/** The worst group comes first, and those that concern only monitoring come last. */
export function groupsOf({ findings, plan }: Report): Group[] {
  const groups = new Map<string, [Finding, ...Finding[]]>();
  const sorted = ranked(findings.flatMap((finding) => byService(plan, finding))).sort(
    (a, b) => urgencyOf(plan, a) - urgencyOf(plan, b),
  );
  for (const finding of sorted) {
    const { cause, failure } = finding;
    const isChance = cause.kind === 'none' && cause.isLuck;
    const key = failure.kind === 'deploy' ? finding.id : isChance ? 'chance' : cause.kind;
    const group = groups.get(key);
    if (group) group.push(finding);
    else groups.set(key, [finding]);
  }
  return [...groups.values()];
}

/** The worst finding of each service in a group. */
export const worstByService = (group: Group): Finding[] =>
  group.filter(({ service }, i) => group.findIndex((each) => each.service === service) === i);

/** Names the group's other services, with their verdicts where those differ. */
export function otherServicesText(group: Group): string {
  const [first] = group;
  if (first.verdict === 'unaffected') return '';
  const names = worstByService(group)
    .slice(1)
    .map((each) =>
      findingLabel(each) === findingLabel(first)
        ? each.service
        : `${each.service} (${findingLabel(each)})`,
    );
  return names.length === 0 ? '' : t`Other services with this cause: ${formatList(names)}.`;
}

function otherFailuresText([first, ...others]: Group): string {
  // The registry's outage is played with a drain, so it adds nothing to what a drain alone shows.
  const hasDrain = [first, ...others].some(({ failure }) => failure.kind === 'drained');
  const failures = others
    .map(({ failure }) => failure)
    .filter(({ kind }) => !hasDrain || kind !== 'registry-down');
  const kinds = new Set(failures.map(failureKindText));
  kinds.delete(failureKindText(first.failure));
  return kinds.size === 0 ? '' : t`It also shows after ${formatList([...kinds], 'or')}.`;
}

export const findingLines = (finding: Finding): string[] =>
  [causeText(finding.cause), rangeText(finding), dependsText(finding), alsoText(finding)].filter(
    Boolean,
  );

export const groupLines = (group: Group): string[] =>
  [...findingLines(group[0]), otherServicesText(group), otherFailuresText(group)].filter(Boolean);

export function assumptionsOf({ plan, notes }: Report): string[] {
  const hasOwnCheck = (name: string) =>
    notes.some((note) => note.kind === 'own-check' && note.service === name);
  const standing = plan.assumptions.filter(
    (each) => each.kind !== 'image-check' || !hasOwnCheck(each.service),
  );
  const { engine } = plan;
  return [t`The nodes run Docker ${engine}.`, ...assumptionLines(standing), ...notes.map(noteText)];
}
