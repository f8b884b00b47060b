/** The findings of a report as the page and the HTML report list them. */
import { formatList, t } from '../../i18n';
import type { Finding, Report, Strip } from './report';
import { isWorse } from './verdict';
import { alsoText, causeText, dependsText, rangeText } from './words';

export const hurts = ({ verdict }: Finding): boolean => isWorse(verdict, 'some-errors');

/** The color of a verdict. A swarm without a quorum fails no request, but isn't well. */
export function toneOf(finding: Finding): Strip[number] {
  if (hurts(finding)) return 'failed';
  return finding.verdict === 'unaffected' && finding.cause.kind !== 'unmanaged' ? 'ok' : 'some';
}

/** Groups the findings that have the same verdict for the same reason. The worst group comes first. */
export function groupsOf({ findings }: Report): (readonly [Finding, ...Finding[]])[] {
  const groups = new Map<string, [Finding, ...Finding[]]>();
  for (const finding of findings) {
    const { verdict, isPartial, cause } = finding;
    const key =
      cause.kind === 'none' ? '' : `${verdict} ${isPartial} ${cause.service} ${cause.kind}`;
    const group = groups.get(key);
    if (group) group.push(finding);
    else groups.set(key, [finding]);
  }
  return [...groups.values()];
}

/** Names the services that lose data in any failure of a group, which its first finding alone would hide. */
export function otherLossesText(group: readonly Finding[]): string {
  const losses = group
    .flatMap(({ alsoAffected }) => alsoAffected)
    .filter(({ verdict }) => verdict === 'data-left-behind');
  const services = [...new Set(losses.map(({ service }) => service))].sort();
  return services.length === 0
    ? ''
    : t`The data of ${formatList(services)} can be left behind too.`;
}

export const findingLines = (finding: Finding): string[] =>
  [causeText(finding.cause), rangeText(finding), dependsText(finding), alsoText(finding)].filter(
    Boolean,
  );
