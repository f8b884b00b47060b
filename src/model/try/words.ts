/** The wording of a stack's report and its advice. */
import { english, form, localized, plural, t, translated } from '../../i18n/index.ts';
import { SECOND_US, word, type Wording } from '../../lib/base/index.ts';
import type {
  Advice,
  Cause,
  Change,
  Failure,
  Finding,
  Fix,
  Note,
  Patch,
  Range,
  Report,
} from './report.ts';
import { APP_START_US, CONTAINER_START_MS } from './timing.ts';
import { isWorse, type Verdict } from './verdict.ts';

const VERDICT_WORDS: Readonly<Record<Verdict, string>> = localized(() => ({
  'data-left-behind': t`Data left behind`,
  'never-comes-back': t`Never comes back`,
  'down-until-someone-acts': t`Down until someone acts`,
  outage: t`Outage`,
  'some-errors': t`Some errors`,
  unaffected: t`Unaffected`,
}));

const FAILURES: Wording<Failure> = {
  deploy: ({ service }) => english`${service} doesn't work after the deploy`,
  killed: ({ service }) => english`A container of ${service} is killed`,
  hung: ({ service }) => english`A container of ${service} hangs`,
  update: ({ service }) => english`You update ${service} to a working image`,
  'update-exits': ({ service }) => english`You update ${service} to an image that exits`,
  'update-500': ({ service }) => english`You update ${service} to an image that answers 500`,
  'node-lost': ({ node }) => english`${node} is lost`,
  'leader-lost': ({ node }) => english`The leader, ${node}, is lost`,
  rebooted: ({ node }) => english`${node} reboots`,
  'docker-restarted': ({ node }) => english`Docker restarts on ${node}, as in an upgrade`,
  drained: ({ node }) => english`${node} is drained`,
  'cut-off': ({ node }) => english`${node} is cut off for a minute`,
  'registry-down': ({ node }) =>
    english`The registry is down for a minute while ${node} is drained`,
};

const FAILURE_KINDS: Readonly<Record<Failure['kind'], string>> = localized(() => ({
  deploy: t`the deploy`,
  killed: t`a killed container`,
  hung: t`a hang`,
  update: t`a routine update`,
  'update-exits': t`a broken update`,
  'update-500': t`a broken update`,
  'node-lost': t`a lost node`,
  'leader-lost': t`a lost node`,
  rebooted: t`a reboot`,
  'docker-restarted': t`a restart of Docker`,
  drained: t`a drain`,
  'cut-off': t`a partition`,
  'registry-down': t`a drain during a registry outage`,
}));

const CAUSES: Wording<Cause> = {
  'volume-left': ({ service, from, to, isLuck }) =>
    isLuck
      ? english`${service} restarted on ${from} only by chance. Nothing keeps it from starting on ${to}, without the data in its volume.`
      : english`${service} restarts on ${to}, but the data in its volume stays on ${from}.`,
  'no-volume': ({ service }) =>
    english`${service} keeps data outside any named volume, so its new container starts without it.`,
  'no-node': ({ service, error }) =>
    error ? english`No node can run ${service}: "${error}".` : english`No node can run ${service}.`,
  'task-fails': ({ service, error }) =>
    error
      ? english`The tasks of ${service} fail: "${error}".`
      : english`The tasks of ${service} exit.`,
  'task-logs': ({ service, error }) =>
    english`The tasks of ${service} exit, and their log says: "${error}"`,
  'no-answer': ({ service, error }) => english`${service} runs, but requests to it fail: ${error}`,
  'clean-exit': ({ service, condition }) =>
    english`A task of ${service} exits with code 0, and its restart policy (${condition}) doesn't replace it.`,
  'not-restarted': ({ service }) =>
    english`A task of ${service} ends, and its restart policy allows no further attempt.`,
  'no-quorum': ({ service, isLuck }) =>
    isLuck
      ? english`${service} ran on another node only by chance. If it runs on this manager, the swarm has no quorum to reschedule it.`
      : english`Without this manager, the swarm has no quorum, so nothing reschedules ${service}.`,
  'no-image': ({ service }) =>
    english`${service} moves to a node that lacks its image, and can't start there without the registry.`,
  'hang-unnoticed': ({ service }) =>
    english`No health check notices the hang, so Swarm never replaces that task of ${service}.`,
  'hang-noticed': ({ service }) =>
    english`Swarm replaces the hung task of ${service} only after its health check has failed.`,
  'broken-unnoticed': ({ service }) =>
    english`No health check notices the errors, so the broken image replaces the working tasks of ${service}.`,
  'no-rollback': ({ service }) =>
    english`The new tasks of ${service} fail, and nothing rolls them back.`,
  'rolled-back': ({ service }) =>
    english`Swarm rolls ${service} back, but only after the update has done harm.`,
  'update-paused': ({ service }) =>
    english`The remaining old tasks of ${service} keep working, but nothing rolls the failed update back.`,
  'update-stuck': ({ service }) =>
    english`The update of ${service} never finishes, because no node can take a new task beside the old ones.`,
  'stopped-first': ({ service }) =>
    english`The update stops every task of ${service} before a new one is ready.`,
  'not-ready': ({ service }) =>
    english`${service} has no health check, so its new tasks get requests before they listen.`,
  'healthy-too-early': ({ service }) =>
    english`The health check of ${service} passes before its new tasks listen, so they get requests too early.`,
  'only-replica': ({ service }) =>
    english`${service} has only one replica, so it's down until the replacement is ready.`,
  'same-node': ({ service }) => english`All replicas of ${service} run on that node.`,
  'waits-for-node': ({ service }) => english`${service} is down until its node is back.`,
  'still-routed': ({ service }) =>
    english`${service} keeps a working replica, but requests fail until they're routed around the missing tasks.`,
  'requests-fail': ({ service }) => english`Requests to ${service} fail for a while.`,
  'keeps-failing': ({ service }) =>
    english`${service} is running, but requests to it keep failing.`,
  unsettled: ({ service }) =>
    english`${service} was still starting or updating when the run ended.`,
  'fewer-replicas': ({ service }) => english`${service} keeps working, with fewer replicas.`,
  unmanaged: () =>
    english`The remaining tasks keep working, but without a quorum, Swarm can no longer replace or update any.`,
  'all-replaced': ({ service }) =>
    english`The only manager marks the other nodes as down, and replaces their tasks of ${service} all at once.`,
  'no-worse': () => english`Nothing more fails, but part of the stack didn't work to begin with.`,
  none: ({ service, isLuck }) =>
    isLuck
      ? english`Nothing fails, but only because ${service} happened to run on another node.`
      : english`Every service that worked before keeps working.`,
};

const NOTES: Wording<Note> = {
  variants: () => {
    const fast = CONTAINER_START_MS.fast / 1000;
    const slow = CONTAINER_START_MS.slow / 1000;
    const early = APP_START_US.fast / SECOND_US;
    const late = APP_START_US.slow / SECOND_US;
    return t`Containers start in ${fast} or ${slow} s. Unless you say otherwise, placeholders listen after ${early} or ${late} s, and either handle or ignore SIGTERM.`;
  },
  balancer: () =>
    t`Requests come through an ideal load balancer, which skips any node that's down or has closed the port. If your users reach only one node, losing it takes everything down.`,
  'few-requests': () =>
    t`Each port gets one or two requests per second, so "Unaffected" can hide a shorter gap. A killed container always loses its requests in progress.`,
  'start-limited': ({ service, startUs }) => {
    const seconds = Math.ceil(startUs / SECOND_US);
    return t`${service} is assumed to start within ${seconds} s. If it takes much longer, its health check kills it every time.`;
  },
  'partly-up': ({ service, running, desired }) =>
    t`${service} has only ${running}/${desired} replicas running on this cluster, even without a failure.`,
  'no-traffic': ({ service }) =>
    t`${service} got no requests, so its verdicts only say whether it had a working task.`,
  'own-check': ({ service }) =>
    t`The image of ${service} has a HEALTHCHECK of its own, which the runs used.`,
  'left-out': ({ service }) => t`${service} doesn't stay running, so its failures weren't played.`,
};

const CHANGES: Wording<Change, readonly [title: string, text: string]> = {
  pin: ({ service, node }) => [
    t`Pin ${service} to one node`,
    t`A local volume stays on its node, so the task must too. Replace ${node} with the node that has your data.`,
  ],
  unpin: ({ service }) => [
    t`Let ${service} run on any node`,
    t`Without placement constraints, Swarm can move its tasks. Check first why the constraints are there.`,
  ],
  spread: ({ service }) => [
    t`Spread ${service} over the nodes`,
    t`With at most one replica on each node, a node takes only one with it.`,
  ],
  volume: ({ service }) => [
    t`Give ${service} a named volume`,
    t`A named volume outlasts its container. It starts empty, so back up your data before you deploy this.`,
  ],
  replicas: ({ service }) => [
    t`Run two replicas of ${service}`,
    t`One replica works while the other is replaced. Your app must be safe to run twice.`,
  ],
  'restart-always': ({ service }) => [
    t`Always restart ${service}`,
    t`Swarm then replaces a task however it ended, and never gives up.`,
  ],
  'health-check': ({ service }) => [
    t`Add a health check to ${service}`,
    t`Swarm then sends requests only to tasks that pass the check, and replaces those that fail it. Make sure that this command works in your image.`,
  ],
  'start-period': ({ service }) => [
    t`Give ${service} more time to start`,
    t`Failed health checks don't count during the start period.`,
  ],
  'start-first': ({ service }) => [
    t`Update ${service} in start-first order`,
    t`Swarm then stops an old task only once its replacement runs. Two versions run at once for a moment.`,
  ],
  'stop-first': ({ service }) => [
    t`Update ${service} in stop-first order`,
    t`The old task then ends before the new one starts, and frees its place and its data.`,
  ],
  rollback: ({ service }) => [
    t`Roll back failed updates of ${service}`,
    t`Swarm then restores the previous version when a new task fails.`,
  ],
  'one-at-a-time': ({ service }) => [
    t`Update ${service} one task at a time`,
    t`The other replicas keep working while one is replaced.`,
  ],
  'traefik-vip': ({ service }) => [
    t`Let Traefik use the virtual IP of ${service}`,
    t`Traefik learns of new and stopped tasks only when it polls, but Swarm's load balancer follows them at once. Sticky sessions then no longer work.`,
  ],
  vip: ({ service }) => [
    t`Give ${service} a virtual IP`,
    t`A virtual IP stays the same when tasks are replaced, so callers don't keep an outdated address.`,
  ],
};

export const verdictText = (verdict: Verdict): string => VERDICT_WORDS[verdict];
export const failureText = (failure: Failure): string => translated(word(FAILURES, failure));
export const failureKindText = ({ kind }: Failure): string => FAILURE_KINDS[kind];
export const causeText = (cause: Cause): string => translated(word(CAUSES, cause));
export const noteText = (note: Note): string => word(NOTES, note);
export const changeTitle = (change: Change): string => word(CHANGES, change)[0];
export const changeText = (change: Change): string => word(CHANGES, change)[1];

/** A finding in English, for the stored result of a lab's check. */
export const storedFinding = ({ failure, cause }: Finding) => ({
  failure: word(FAILURES, failure),
  cause: word(CAUSES, cause),
});

function verdictsHeadline({ findings, total, isComplete, error }: Report): string {
  if (error !== undefined) return t`Docker refused to deploy the stack`;
  if (findings.some(({ failure }) => failure.kind === 'deploy'))
    return t`Part of the stack doesn't work, even without a failure`;
  if (total === 0)
    return isComplete ? t`No service stays running` : t`No failure has been played yet`;
  const hurting = findings.filter(({ verdict }) => isWorse(verdict, 'some-errors')).length;
  const played = findings.length;
  if (!isComplete)
    return plural(
      hurting,
      form`${played} of ${total} failures played, and ${hurting} would hurt`,
      form`${played} of ${total} failures played, and ${hurting} would hurt`,
    );
  return hurting === 0
    ? t`None of ${total} failures causes more than some errors`
    : plural(
        hurting,
        form`${hurting} of ${total} failures would hurt`,
        form`${hurting} of ${total} failures would hurt`,
      );
}

export const warningsIn = ({ missingTags = [], plan }: Report) => [
  ...missingTags,
  ...plan.warnings,
];

/** While a warning is open, the headline starts with it, and leaves out any good news about the verdicts. */
export function headline(report: Report): string {
  const count = warningsIn(report).length;
  if (count === 0) return verdictsHeadline(report);
  const isBad =
    report.error !== undefined ||
    report.findings.some(({ verdict }) => isWorse(verdict, 'some-errors'));
  const verdicts = verdictsHeadline(report);
  return isBad
    ? plural(
        count,
        form`${count} warning about the file. ${verdicts}`,
        form`${count} warnings about the file. ${verdicts}`,
      )
    : plural(
        count,
        form`${count} warning about the file needs your attention`,
        form`${count} warnings about the file need your attention`,
      );
}

/** The verdict, put more exactly if part of the service keeps working. */
export function findingLabel({
  verdict,
  cause,
  isPartial,
}: Pick<Finding, 'verdict' | 'cause' | 'isPartial'>): string {
  if (verdict === 'unaffected' && cause.kind === 'unmanaged') return t`Running without a quorum`;
  if (cause.kind === 'none' && cause.isLuck) return t`Unaffected, by luck`;
  if (cause.kind === 'update-stuck') return t`Stuck until someone acts`;
  if (isPartial && verdict === 'down-until-someone-acts') return t`Partly down until someone acts`;
  if (isPartial && verdict === 'never-comes-back') return t`A replica never comes back`;
  return verdictText(verdict);
}

/** Requests are up to a second apart, so a range is rounded outward, and is never one number. */
export function secondsOf([least, most]: Range): Range {
  return [Math.max(0, Math.ceil(least / SECOND_US) - 1), Math.floor(most / SECOND_US) + 1];
}

/** Empty if nothing failed, or if the failures never end. */
export function rangeText({ service, runs, outageUs, errorsUs }: Finding): string {
  const { availability } = runs[0]!.effects.find((effect) => effect.service === service)!;
  const [least, most] = secondsOf(availability === 'outage' ? outageUs : errorsUs);
  if (availability === 'outage') return t`${service} is down for ${least} to ${most} s.`;
  return availability === 'some-errors' ? t`Some requests fail for ${least} to ${most} s.` : '';
}

const CONDITIONS: Readonly<Record<string, string>> = localized(() => ({
  'slow/': t`This happens only with slow starts.`,
  'fast/': t`This happens only with fast starts.`,
  '/graceful': t`This happens only if the app exits on SIGTERM.`,
  '/ignore': t`This happens only if the app ignores SIGTERM.`,
  'slow/graceful': t`This happens only with slow starts, if the app exits on SIGTERM.`,
  'slow/ignore': t`This happens only with slow starts, if the app ignores SIGTERM.`,
  'fast/graceful': t`This happens only with fast starts, if the app exits on SIGTERM.`,
  'fast/ignore': t`This happens only with fast starts, if the app ignores SIGTERM.`,
  '/': t`This happens only in some of the runs.`,
}));

export function dependsText({ verdict, atBest, dependsOn }: Finding): string {
  if (verdict === atBest) return '';
  const condition = CONDITIONS[`${dependsOn.start ?? ''}/${dependsOn.sigterm ?? ''}`];
  return [condition, t`The best case is "${verdictText(atBest)}".`].join(' ');
}

export function alsoText({ alsoAffected, runs }: Finding): string {
  const effects = runs.flatMap((run) => run.effects);
  const list = alsoAffected.map(({ service, verdict }) => {
    const worst = effects.filter((each) => each.service === service && each.verdict === verdict);
    const [label, ...others] = new Set(worst.map(findingLabel));
    return `${service} (${others.length === 0 ? label : verdictText(verdict)})`;
  });
  return list.length === 0 ? '' : t`Also affected: ${list.join(', ')}.`;
}

const worseText = ({ before, after }: Fix['worse'][number]) =>
  t`The change makes "${failureText(after.failure)}" worse: ${after.service} goes from "${verdictText(before)}" to "${findingLabel(after)}".`;

/** The results of playing the failures again with a patch. */
export function patchLines({ after, worse }: Patch): string[] {
  const result = t`With the patch: ${headline(after)}.`;
  if (after.error !== undefined) return [result, after.error];
  if (worse.length > 0) return [result, ...worse.map(worseText)];
  return after.isComplete ? [result, t`No verdict got worse.`] : [result];
}

function sideEffectLines({ worse, replayed, total }: Fix): string[] {
  const lines = worse.map(worseText);
  if (replayed < total)
    return [...lines, t`Related failures played again so far: ${replayed} of ${total}.`];
  if (total === 0) return [...lines, t`No other failure was played with the change.`];
  return lines.length > 0
    ? lines
    : [
        t`No verdict got worse when the related failures (${total}) were played again with slow starts.`,
      ];
}

/** What the fix makes worse or, without one, that nothing helped. */
export function adviceLines({ fix, rejected, isComplete, isCheckUnusable }: Advice): string[] {
  if (fix) return sideEffectLines(fix);
  if (!isComplete) return [t`No change has helped so far.`];
  if (rejected.length === 0) return [t`Drydock knows no small change to the file that would help.`];
  return [
    isCheckUnusable
      ? t`A health check may help, but the one that Drydock tried never passed. The image may lack its command, such as curl.`
      : t`No change helped under every assumption.`,
    ...rejected.map((changes) => t`Tried: ${changes.map(changeTitle).join(' + ')}.`),
  ];
}
