/** What one action has led to, in words: log entries, tasks, requests, and what managers did since. */
import type { BuildStepState, Task } from '../../api';
import { currentMode } from './cluster';
import type { ClusterState } from './cluster-store';
import type { CommandRecord } from './command-store';
import { consequencesOf } from './causes';
import { hopText } from './hop-words';
import { clusterRecords } from './session';
import { hasNoMajority, outlookOf, type ClusterView } from './outlook';
import { joinNames, plural, rangesOf } from './words';

type Known = Pick<ClusterState, 'screens' | 'xray' | 'hops' | 'story' | 'copyUps' | 'builds'> &
  ClusterView;

/** Lines that must leave a trace in the swarm's log if they do anything. */
const SWARM_LINE = /\bdocker (service|node|stack|secret|config) /;
/** Lines that break something: what follows from that has no cause of its own. */
const BREAKS_LINE = /(^|[;&] *)(chaos |docker swarm leave|poweroff|reboot|halt)/;

const JOINS_LINE = /\bdocker swarm (init|join)(?![-\w])/;

/** "web.1 to web.3 replaced; now at web.4 (starting), log entries 40 to 53"; '' for none. */
export function effectsOf(known: Known, action: CommandRecord): string {
  const parts: string[] = [tasksText(known, action.id), entriesText(known, action.id)];
  // What a task's own start script changes is nothing that was asked for.
  if (parts.join('') === '') parts.push(copyUpsText(known, action.id));
  if (JOINS_LINE.test(action.text)) parts.unshift(rankText(known, action.node));
  parts.push(buildText(known, action.id));
  parts.push(requestsText(known, action.id));
  if (BREAKS_LINE.test(action.text)) {
    parts.push(storyText(known.story, action.at) || outlookOf(known));
  }
  if (parts.join('') === '') parts.push(notesText(known, action.id));
  const told = parts.filter((part) => part !== '').join(', ');
  // Events of real engines carry no cause: what came of it cannot be told, nor that nothing did.
  if (currentMode() === 'real') return told;
  return told === '' && SWARM_LINE.test(action.text) ? 'nothing in the swarm so far' : told;
}

function rankText({ screens }: Known, node: string): string {
  const swarm = screens[node]?.info?.Swarm;
  if (swarm?.LocalNodeState !== 'active') return '';
  return `${node} is a ${swarm.ControlAvailable ? 'manager' : 'worker'} now`;
}

function entriesText(known: Known, cause: number): string {
  const { entries, held, managers } = consequencesOf(known, cause);
  if (entries.length === 0) return '';
  const first = entries[0]!.index;
  const last = entries.at(-1)!.index;
  const gaps = last - first + 1 > entries.length;
  const which =
    entries.length === 1
      ? `log entry ${first}`
      : `${gaps ? `${entries.length} log entries between` : 'log entries'} ${first} ${
          gaps ? 'and' : 'to'
        } ${last}`;
  // Each entry is with one manager alone for a moment: only where that lasts is it worth a word.
  const isStuck = held * 2 <= managers && hasNoMajority(known);
  return isStuck ? `${which} on ${held} of ${managers} managers, too few to commit` : which;
}

/** What became of a slot since: its old task is gone and its new one runs, and so on. */
type Fate = 'replaced' | 'running' | 'stopped' | 'failed' | 'now';

function tasksText(known: Known, cause: number): string {
  const records = clusterRecords(known.screens);
  if (!records) return '';
  const touched = new Set(
    known.xray.flatMap(({ cause: by, record }) =>
      by === cause && record.kind === 'task' ? [record.task] : [],
    ),
  );
  const fates = new Map<Fate, string[]>();
  const bySlot = new Map<string, Task[]>();
  for (const task of records.tasks) {
    if (!touched.has(task.ID)) continue;
    const service = records.services.find((s) => s.ID === task.ServiceID)?.Spec.Name ?? 'task';
    const node = records.nodes.find((n) => n.ID === task.NodeID)?.Description.Hostname;
    const name = `${service}.${task.Slot ?? node ?? '?'}`;
    bySlot.set(name, [...(bySlot.get(name) ?? []), task]);
  }
  for (const [name, tasks] of bySlot) {
    const fate = fateOf(tasks);
    const wanted = tasks.find((t) => wantedNow(t));
    const text = fate === 'now' && wanted ? `${name} (${wanted.Status.State})` : name;
    fates.set(fate, [...(fates.get(fate) ?? []), text]);
  }
  return sentenceOf(fates);
}

function sentenceOf(fates: ReadonlyMap<Fate, readonly string[]>): string {
  const parts: string[] = [];
  for (const fate of ['replaced', 'running', 'stopped', 'failed'] as const) {
    const names = fates.get(fate);
    if (names) parts.push(`${rangesOf(names)} ${fate}`);
  }
  const now = fates.get('now') ?? [];
  const text = parts.length === 0 ? '' : `${parts.join(', ')}`;
  if (now.length === 0) return text;
  const where = now.length > 3 ? `${now.length} tasks on their way` : `now at ${joinNames(now)}`;
  return text === '' ? where : `${text}; ${where}`;
}

function fateOf(tasks: readonly Task[]): Fate {
  const wanted = tasks.filter(wantedNow);
  const old = tasks.filter((t) => !wantedNow(t));
  const failed = old.some((t) => t.Status.State === 'failed' || t.Status.State === 'rejected');
  if (wanted.length === 0) return failed ? 'failed' : 'stopped';
  if (wanted.some((t) => t.Status.State !== 'running')) return 'now';
  return old.length > 0 ? 'replaced' : 'running';
}

function wantedNow(task: Task): boolean {
  return task.DesiredState === 'running' || task.DesiredState === 'ready';
}

function notesText(known: Known, cause: number): string {
  const note = known.xray.findLast((e) => e.cause === cause && e.record.kind === 'note');
  return note && 'text' in note.record ? `${note.node}: ${note.record.text}` : '';
}

function copyUpsText({ copyUps }: Known, cause: number): string {
  const files = copyUps.flatMap(({ cause: by, record }) =>
    by === cause && record.kind === 'copy-up' && record.type === 'file' ? [record] : [],
  );
  if (files.length === 0) return '';
  const names = [...new Set(files.map((file) => file.path))];
  const which = names.length > 3 ? plural(names.length, 'file') : joinNames(names);
  return `${which} copied up into the container's own layer`;
}

/** "3 of 4 steps from the cache" */
function buildText({ builds }: Known, cause: number): string {
  const steps = new Map<string, BuildStepState>();
  for (const { cause: by, record } of builds) {
    // Of a base image nobody asks the cache.
    if (by !== cause || record.kind !== 'build-step' || !record.cache) continue;
    steps.set(record.step, record.state);
  }
  if (steps.size === 0) return '';
  const states = [...steps.values()];
  const cached = states.filter((state) => state === 'cached').length;
  const failed = states.includes('failed') ? ', one failed' : '';
  return `${cached === 0 ? 'none' : cached} of ${plural(steps.size, 'step')} from the cache${failed}`;
}

function requestsText(known: Known, cause: number): string {
  const mine = known.hops.filter((e) => e.cause === cause);
  const step = (name: string) =>
    mine.flatMap(({ node, record }) =>
      record.kind === 'hop' && record.step === name ? [{ node, record }] : [],
    );
  const sent = step('connect').length;
  if (sent === 0) return '';
  const answers = new Map<string, number>();
  for (const { node } of step('accept')) answers.set(node, (answers.get(node) ?? 0) + 1);
  const failed = [...step('refused'), ...step('timeout')];
  const parts: string[] = [];
  const told = [...answers].map(([node, times]) =>
    answers.size === 1 ? node : `${node} ${times === 1 ? 'once' : `${times} times`}`,
  );
  if (told.length > 0) parts.push(`answered on ${joinNames(told)}`);
  if (failed.length > 0) {
    const which = failed.length === sent ? 'refused' : `but ${failed.length} refused`;
    parts.push(`${which}: ${hopText(failed.at(-1)!.record)}`);
  }
  return `${plural(sent, 'request')}${parts.length > 0 ? ` ${parts.join(', ')}` : ' under way'}`;
}

/** What managers did after something was broken: nothing of it carries its cause. */
function storyText(story: ClusterState['story'], since: number): string {
  const events = story.filter((e) => e.at >= since && e.kind !== 'commits');
  const told: { readonly at: number; readonly text: string }[] = [];
  const wins = events.findLast((e) => e.kind === 'wins');
  const stands = events.findLast((e) => e.kind === 'stands' && (!wins || e.node === wins.node));
  if (stands && !wins) told.push({ at: stands.at, text: `${stands.node}: ${stands.text}` });
  if (wins) {
    const voters = events.filter((e) => e.kind === 'votes' && e.candidate === wins.node);
    const names = [...new Set(voters.map((e) => e.node))];
    const by = names.length > 0 ? ` with the vote of ${joinNames(names)}` : '';
    const why = stands?.why === undefined ? '' : `${stands.why}, so `;
    told.push({ at: wins.at, text: `${why}${wins.node} ${wins.text}${by}` });
  }
  const down = events.findLast((e) => e.kind === 'steps-down');
  const verdicts = events.filter((e) => e.kind === 'down' || e.kind === 'back').slice(-2);
  for (const { at, node, text } of down ? [down, ...verdicts] : verdicts) {
    told.push({ at, text: `${node} ${text}` });
  }
  return told
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, text }) => `${((at - since) / 1_000_000).toFixed(1)} s later ${text}`)
    .join('; ');
}
