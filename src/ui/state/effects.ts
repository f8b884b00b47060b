/**
 * The effects of one action, as sentences. Tasks, log entries, builds, requests and copy-ups count only if they
 * carry the action's ID as their cause. Elections and lost heartbeats carry no cause, so they are reported only
 * after a fault, as later events or as the current state.
 */
import { isLarge, type BuildStepState, type Task } from '../../api';
import { clusterOf } from '../../labs';
import type { ClusterState } from './cluster-store';
import type { CommandRecord } from './command-store';
import { consequencesOf } from './causes';
import { hopText } from './hop-words';
import { hasNoMajority, outlookOf, type ClusterView } from './outlook';
import { changesAvailability } from './telling';
import { joinNames, plural, rangesOf } from './words';

export interface RunRecord
  extends Pick<ClusterState, 'xray' | 'hops' | 'story' | 'copyUps' | 'builds'>, ClusterView {
  /** The nodes as they were before the action. */
  readonly before: ClusterView['screens'];
  /** False for real engines, whose events carry no cause. */
  readonly hasCauses: boolean;
}

/** Commands that leave an entry in the Raft log if they change anything. */
const SWARM_COMMAND =
  /\bdocker (service|node|stack|secret|config) (create|update|scale|rollback|rm|remove|deploy)\b/;
const JOIN_COMMAND = /\bdocker swarm (init|join)(?![-\w])/;
const LEAVE_COMMAND = /^docker swarm leave[ \w-]*$/;
const START_COMMAND = /\bdocker(-compose| container| compose)? (run|start|restart|up)\b/;

/** The most important sentence comes first. */
export function effectsOf(run: RunRecord, action: CommandRecord): string[] {
  // The page sees too few of a large swarm's events and log entries to count them.
  if (isLarge(run.nodes.length) && SWARM_COMMAND.test(action.text)) return [];
  const swarm = [tasksText(run, action.id), entriesText(run, action.id)].filter(Boolean);
  const isStillMember = run.screens[action.node]?.info?.Swarm.LocalNodeState === 'active';
  const isRefused = isStillMember && LEAVE_COMMAND.test(action.text);
  const isFault = changesAvailability(action.text) && !isRefused;
  const effects = [
    JOIN_COMMAND.test(action.text) ? roleText(run, action.node) : '',
    ...(isFault ? afterFault(run, action.at) : []),
    // A write that can't commit matters more than its tasks.
    ...(isLarge(run.nodes.length) ? [] : hasNoMajority(run) ? swarm.toReversed() : swarm),
    buildText(run, action.id),
    requestsText(run, action.id),
    swarm.length === 0 ? copyUpsText(run, action) : '',
  ].filter(Boolean);
  if (effects.length === 0) effects.push(noteText(run, action.id));
  if (effects[0] === '' && run.hasCauses && !isFault && SWARM_COMMAND.test(action.text))
    return ['No change in the swarm so far.'];
  return effects.filter(Boolean).map((text) => `${text}.`);
}

function roleText({ screens, before }: RunRecord, node: string): string {
  const swarm = screens[node]?.info?.Swarm;
  const wasInSwarm = before[node]?.info?.Swarm.LocalNodeState === 'active';
  if (wasInSwarm || swarm?.LocalNodeState !== 'active') return '';
  return `${node} is now a ${swarm.ControlAvailable ? 'manager' : 'worker'}`;
}

function entriesText(run: RunRecord, cause: number): string {
  const { entries, held, managers } = consequencesOf(run, cause);
  if (entries.length === 0) return '';
  // Every entry is briefly on one manager only. That is worth reporting only if it will stay that way.
  if (held * 2 <= managers && hasNoMajority(run))
    return `The change reached ${held} of ${managers} managers, too few to commit it`;
  return `It added ${entries.length === 1 ? '1 entry' : `${entries.length} entries`} to the Raft log`;
}

function tasksText({ screens, xray }: RunRecord, cause: number): string {
  const records = clusterOf({ screens, printed: {} });
  if (!records) return '';
  const affected = new Set(
    xray.flatMap(({ cause: by, record }) =>
      by === cause && record.kind === 'task' ? [record.task] : [],
    ),
  );
  const bySlot = new Map<string, Task[]>();
  for (const task of records.tasks) {
    if (!affected.has(task.ID)) continue;
    const service = records.services.find((s) => s.ID === task.ServiceID)?.Spec.Name ?? 'task';
    const node = records.nodes.find((n) => n.ID === task.NodeID)?.Description.Hostname;
    const name = `${service}.${task.Slot ?? node ?? '?'}`;
    bySlot.set(name, [...(bySlot.get(name) ?? []), task]);
  }
  const byOutcome = new Map<string, string[]>();
  for (const [name, tasks] of bySlot) {
    const outcome = outcomeOf(tasks);
    byOutcome.set(outcome, [...(byOutcome.get(outcome) ?? []), name]);
  }
  return [...byOutcome].map(([outcome, names]) => `${rangesOf(names)} ${outcome}`).join('; ');
}

/** What became of a slot: "replaced", "stopped", "failed", or the state of its current task. */
function outcomeOf(tasks: readonly Task[]): string {
  const current = tasks.find((t) => t.DesiredState === 'running' || t.DesiredState === 'ready');
  if (current)
    return current.Status.State === 'running' && tasks.length > 1
      ? 'replaced'
      : current.Status.State;
  const states = tasks.map((task) => task.Status.State);
  if (states.includes('failed') || states.includes('rejected')) return 'failed';
  return states.includes('running') ? 'stopping' : 'stopped';
}

function noteText({ xray }: RunRecord, cause: number): string {
  const note = xray.findLast((e) => e.cause === cause && e.record.kind === 'note');
  return note && 'text' in note.record ? `${note.node}: ${note.record.text}` : '';
}

function copyUpsText({ copyUps }: RunRecord, { id, text }: CommandRecord): string {
  const paths = copyUps.flatMap(({ cause, record }) =>
    cause === id && record.kind === 'copy-up' && record.type === 'file' ? [record.path] : [],
  );
  // An image's entrypoint often edits its own files. The user didn't ask for that.
  const asked = START_COMMAND.test(text) ? paths.filter((path) => text.includes(path)) : paths;
  const names = [...new Set(asked)];
  if (names.length === 0) return '';
  const which = names.length > 2 ? plural(names.length, 'file') : joinNames(names);
  return `${which} copied up to the container's writable layer`;
}

function buildText({ builds }: RunRecord, cause: number): string {
  const steps = new Map<string, BuildStepState>();
  for (const { cause: by, record } of builds) {
    // FROM steps don't use the build cache.
    if (by !== cause || record.kind !== 'build-step' || !record.cache) continue;
    steps.set(record.step, record.state);
  }
  if (steps.size === 0) return '';
  const states = [...steps.values()];
  const cached = states.filter((state) => state === 'cached').length;
  const failed = states.includes('failed') ? ', and a step failed' : '';
  return `${cached} of ${plural(steps.size, 'build step')} came from the cache${failed}`;
}

function requestsText({ hops }: RunRecord, cause: number): string {
  const own = hops.filter((hop) => hop.cause === cause);
  const at = (step: string) =>
    own.flatMap(({ node, record }) =>
      record.kind === 'hop' && record.step === step ? [{ node, record }] : [],
    );
  const sent = at('connect').length;
  if (sent === 0) return '';
  const failed = [...at('refused'), ...at('timeout')];
  const requests = plural(sent, 'request');
  if (failed.length > 0) {
    const which = failed.length >= sent ? requests : `${failed.length} of ${requests}`;
    return `${which} failed: ${hopText(failed.at(-1)!.record)}`;
  }
  const counts = new Map<string, number>();
  for (const { node } of at('accept')) counts.set(node, (counts.get(node) ?? 0) + 1);
  if (counts.size === 0) return `${requests} sent`;
  const nodes = [...counts].map(([node, n]) => (counts.size === 1 ? node : `${node} (${n})`));
  return `${plural(at('accept').length, 'request')} reached ${joinNames(nodes)}`;
}

/** What the managers have done since a fault or, if nothing yet, what they are about to do. */
function afterFault(run: RunRecord, since: number): string[] {
  const events = run.story.filter((event) => event.at >= since);
  const latest = (kind: string) => events.findLast((event) => event.kind === kind);
  const reported = [
    latest('wins') ?? latest('campaigns'),
    latest('steps-down'),
    ...events.filter(({ kind }) => kind === 'down' || kind === 'back').slice(-2),
  ].filter((event) => event !== undefined);
  if (reported.length === 0) return [outlookOf(run)];
  return reported.map(({ at, node, kind, text }, i) => {
    const what = kind === 'campaigns' ? 'starts an election' : text;
    // A second "later" would seem to count from the first event.
    const when = i === 0 ? 'later' : 'after the command';
    return `${((at - since) / 1_000_000).toFixed(1)} s ${when}, ${node} ${what}`;
  });
}
