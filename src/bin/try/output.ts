/** A stack's report as text for a terminal, and as JSON. */
import { changedLines, quoteMasker, warningGroups } from '../../model/stack/index.ts';
import type { StackPlan } from '../../model/stack/index.ts';
import { todoOf } from '../../model/try/index.ts';
import type { Advice, Finding, Fix, Patch, Range, Report } from '../../model/try/index.ts';
import { assumptionsOf, groupLines, groupsOf, hurts, type Group } from '../../model/try/groups.ts';
import { unifiedDiff } from '../../model/try/patch.ts';
import * as words from '../../model/try/words.ts';

const sourceOf = ({ input }: StackPlan) => input.files[input.main]!;
const indented = (lines: readonly string[]) => lines.filter(Boolean).map((line) => `  ${line}`);

const section = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? [] : ['', title, ...indented(lines)];

function diffOf(plan: StackPlan, fix: Fix): string[] {
  const signs = { context: ' ', removed: '-', added: '+' };
  return changedLines(sourceOf(plan), sourceOf(fix.plan)).map(
    ({ kind, line, text }) =>
      `${String(kind === 'added' ? '' : line).padStart(4)} ${signs[kind]} ${text}`,
  );
}

/**
 * The advice for a group's first service in full, and for the others only what differs. The patch has the edits.
 */
function adviceText(group: Group, all: readonly Advice[], given: Set<string>): string[] {
  const [first, ...others] = all.filter(({ finding }) => group.some(({ id }) => id === finding));
  if (!first) return [];
  const { fix } = first;
  const likewise = others.flatMap((each) => each.fix?.changes.map(words.changeTitle) ?? []);
  const rest = likewise.length > 0 ? [`For the other services: ${likewise.join('. ')}.`] : [];
  if (!fix) return [...words.adviceLines(first), ...rest];
  const titles = fix.changes.map(words.changeTitle).join('. ');
  const result =
    `With the change: ${words.findingLabel(fix.after)}. ${words.rangeText(fix.after)}`.trim();
  if (given.has(titles)) return [`Advice, as above: ${titles}.`, result];
  given.add(titles);
  return [
    ...fix.changes.map((each) => `Advice: ${words.changeTitle(each)}. ${words.changeText(each)}`),
    result,
    ...words.adviceLines(first),
    ...rest,
    `Learn this in the lab at ?lab=${fix.lab}`,
  ];
}

function patchText(plan: StackPlan, patch: Patch): string[] {
  const left = groupsOf(patch.after)
    .map(([first]) => first)
    .filter(hurts)
    .map((first) => `Still there: ${words.causeText(first.cause)}`);
  return [
    ...section('All changes as one patch, tried as a whole:', [
      ...patch.changes.map((change) => `${words.changeTitle(change)}.`),
      ...words.patchLines(patch),
      ...left,
    ]),
    '',
    unifiedDiff(plan, patch.after.plan).replace(/(?<!\r)\n$/, ''),
  ];
}

export function reportText(report: Report, advice: readonly Advice[], patch?: Patch): string {
  const { plan } = report;
  const warnings = warningGroups(words.warningsIn(report)).flatMap(
    ({ kind, facts, effect, remedy }) =>
      section(`Warning (${kind}): ${remedy}`, [
        ...facts.map(({ line, text }) => `${plan.input.main}:${line}: ${text}`),
        effect,
      ]),
  );
  const given = new Set<string>();
  const findings = groupsOf(report).flatMap((group) => {
    const [first] = group;
    if (first.cause.kind === 'none') {
      const failures = group.map(({ failure }) => words.failureText(failure));
      const reason = first.cause.isLuck ? words.causeText(first.cause) : '';
      return section(`${words.findingLabel(first)}:`, [reason, ...failures]);
    }
    return section(`${words.findingLabel(first)}: ${words.failureText(first.failure)}`, [
      ...groupLines(group),
      ...adviceText(group, advice, given),
    ]);
  });
  return [
    words.headline(report),
    ...section(
      'What to do first:',
      todoOf(report).map((item, i) => `${i + 1}. ${item}`),
    ),
    ...warnings,
    ...findings,
    ...section('These results rest on assumptions:', assumptionsOf(report)),
    ...(patch ? patchText(plan, patch) : []),
  ].join('\n');
}

function findingJson(finding: Finding) {
  const { id, verdict, failure, service, cause, atBest, dependsOn, alsoAffected } = finding;
  const seconds = (range: Range | undefined) =>
    range?.[1] && words.rangeText(finding) ? words.secondsOf(range) : null;
  return {
    id,
    verdict,
    failure: words.failureText(failure),
    service: cause.kind === 'none' && 'node' in failure ? null : service,
    cause: words.causeText(cause),
    failureKind: failure.kind,
    causeKind: cause.kind,
    atBest,
    dependsOn,
    outageSeconds: seconds(finding.outageUs),
    errorSeconds: seconds(finding.errorsUs),
    recoverySeconds: finding.recoveryUs ? words.secondsOf(finding.recoveryUs) : null,
    alsoAffected,
  };
}

function adviceJson(plan: StackPlan, advice: Advice) {
  const { fix } = advice;
  const mask = quoteMasker(plan);
  return {
    changes: fix?.changes.map(words.changeTitle) ?? [],
    notes: words.adviceLines(advice),
    ...(fix && {
      diff: diffOf(plan, fix).map(mask),
      file: mask(sourceOf(fix.plan)),
      after: findingJson(fix.after),
      worse: fix.worse.map(({ before, after }) => ({ before, ...findingJson(after) })),
      lab: fix.lab,
    }),
  };
}

const warningsJson = (report: Report) =>
  words.warningsIn(report).map((warning) => {
    const { facts, effect, remedy } = warningGroups([warning])[0]!;
    const { kind, service, line } = warning;
    return { kind, service, line, message: `${facts[0]!.text} ${effect}`, remedy };
  });

function patchJson(plan: StackPlan, patch: Patch) {
  const { changes, after, worse } = patch;
  const mask = quoteMasker(plan);
  return {
    changes: changes.map(words.changeTitle),
    notes: words.patchLines(patch),
    diff: mask(unifiedDiff(plan, after.plan)),
    file: mask(sourceOf(after.plan)),
    complete: after.isComplete,
    warnings: warningsJson(after),
    findings: after.findings.map(findingJson),
    worse: worse.map((each) => ({ before: each.before, ...findingJson(each.after) })),
  };
}

export function reportJson(report: Report, advice: readonly Advice[], patch?: Patch) {
  const { plan } = report;
  return {
    stack: plan.name,
    engine: plan.engine,
    nodes: plan.cluster.nodes,
    managers: plan.cluster.managers,
    complete: report.isComplete,
    headline: words.headline(report),
    todo: todoOf(report),
    warnings: warningsJson(report),
    findings: report.findings.map((finding) => {
      const own = advice.find((each) => each.finding === finding.id);
      return { ...findingJson(finding), ...(own && { advice: adviceJson(plan, own) }) };
    }),
    assumptions: assumptionsOf(report),
    ...(patch && { patch: patchJson(plan, patch) }),
  };
}
