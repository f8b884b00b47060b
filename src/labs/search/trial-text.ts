/**
 * The text of a trial: one request, fault or wait on each line.
 * Untranslated: lab syntax, and messages for lab authors.
 */
import type { FaultEvent, TrialEvent, TrialFault } from '../../api/index.ts';
import { MILLISECOND_US, SECOND_US } from '../../lib/base/index.ts';

export const MAX_EVENTS = 40;
const MAX_US = 60 * SECOND_US;

const TIME = String.raw`(\d{1,6}(?:\.\d{1,6})?m?s)`;
const NODE = String.raw`(node\d+)`;
const LINE = new RegExp(`^${TIME} (.+)$`);
const WRITE = new RegExp(`^write (.+) to ${NODE}$`);
const READ_OR_WAIT = new RegExp(`^(read from|wait for) ${NODE}$`);
const LIMIT = 'limit only crashes';
const LOSING = ' losing unsynced writes';
const FAULT = new RegExp(String.raw`^(.+) for ${TIME}(?: after (.+?))?(${LOSING})?$`);
const MESSAGES = new RegExp(String.raw`^(\d+) (?:messages?|answers? from ${NODE} to ${NODE})$`);
const RESTART = new RegExp(`^${NODE} restarts$`);
const SKEW = new RegExp(`^skew ${NODE} by ([+-]?)${TIME}$`);
const ON_NODE = new RegExp(`^(crash|freeze|isolate) ${NODE}$`);
const ON_LINK = new RegExp(`^(cut|delay) ${NODE} ${NODE}(?: by ${TIME})?$`);

const microseconds = (time: string) =>
  Math.round(parseFloat(time) * (time.endsWith('ms') ? MILLISECOND_US : SECOND_US));

const timeText = (us: number) =>
  us % (100 * MILLISECOND_US) === 0 ? `${us / SECOND_US}s` : `${us / MILLISECOND_US}ms`;

function parseFault(text: string): TrialFault | undefined {
  const [, kind, victim = ''] = ON_NODE.exec(text) ?? [];
  if (kind === 'crash' || kind === 'freeze' || kind === 'isolate') return { kind, node: victim };
  const [, skewed, sign, offset = ''] = SKEW.exec(text) ?? [];
  if (skewed) return { kind: 'skew', node: skewed, byUs: microseconds(sign + offset) };
  const [, verb, node = '', peer = '', by] = ON_LINK.exec(text) ?? [];
  if (node === peer) return undefined;
  if (verb === 'cut') return by ? undefined : { kind: verb, node, peer };
  return by ? { kind: 'delay', node, peer, byUs: microseconds(by) } : undefined;
}

type Aim = Pick<FaultEvent, 'afterMessages' | 'after'>;

/** Reads the words that follow `after`. Returns them, the rule that they break, or undefined for other words. */
function parseAim(text: string): Aim | string | undefined {
  const [, restarting] = RESTART.exec(text) ?? [];
  if (restarting) return { after: { kind: 'restart', node: restarting } };
  const [, count, node, peer = ''] = MESSAGES.exec(text) ?? [];
  if (!count || node === peer) return undefined;
  if (!/^[1-9]\d?$/.test(count)) return 'a fault can wait for 1 to 99 messages';
  return node
    ? { after: { kind: 'answers', node, peer, count: Number(count) } }
    : { afterMessages: Number(count) };
}

/** Returns the event, the rule that it breaks, or undefined for other words. */
function parseAction(text: string, atUs: number): TrialEvent | string | undefined {
  const [, value, writer = ''] = WRITE.exec(text) ?? [];
  if (value)
    return /^\w{1,40}$/.test(value)
      ? { kind: 'write', atUs, node: writer, value }
      : 'a value has at most 40 characters, from A-Z, a-z, 0-9 and _';
  const [, verb, node] = READ_OR_WAIT.exec(text) ?? [];
  if (node) return { kind: verb === 'read from' ? 'read' : 'wait', atUs, node };
  const [, what = '', length = '', cue, losing] = FAULT.exec(text) ?? [];
  const fault = parseFault(what);
  if (!fault) return undefined;
  const aim = cue === undefined ? {} : parseAim(cue);
  if (typeof aim !== 'object') return aim;
  const timing = { atUs, forUs: microseconds(length), ...aim };
  if (!losing) return { ...fault, ...timing };
  return fault.kind === 'crash'
    ? { ...fault, ...timing, losesWrites: true }
    : 'only a crash can lose unsynced writes';
}

function parseLine(line: string): TrialEvent | string {
  if (line === LIMIT) return { kind: 'limit', atUs: 0 };
  if (line.endsWith(LIMIT)) return `"${LIMIT}" applies to the whole trial, so it has no time`;
  const [, time = '', action = ''] = LINE.exec(line) ?? [];
  const event = parseAction(action, microseconds(time));
  if (event) return event;
  const times = line.match(/(?<=^|for |by [+-]?)[\d.][^ ]*/g) ?? [];
  const wrong = times.find((each) => !new RegExp(`^${TIME}$`).test(each));
  return wrong
    ? `"${wrong}" isn't a time: write seconds or milliseconds, such as 0.5s or 200ms`
    : 'a trial has lines such as "0s write apple to node1", "1s read from node2" and "2s crash node1 for 3s"';
}

/** Returns the event, or what is wrong with the line. `earlier` are the trial's events so far. */
export function parseEvent(line: string, earlier: readonly TrialEvent[]): TrialEvent | string {
  const event = parseLine(line.trim().replace(/\s+/g, ' '));
  if (typeof event === 'string' || event.kind === 'limit') return event;
  const lengthUs = ('forUs' in event ? event.forUs : 0) + (event.kind === 'delay' ? event.byUs : 0);
  if (event.atUs + lengthUs > MAX_US) return `a trial must end within ${timeText(MAX_US)}`;
  if (event.kind === 'skew' && Math.abs(event.byUs) > MAX_US)
    return `a clock can be off by at most ${timeText(MAX_US)}`;
  if (stepsOf(earlier).length >= MAX_EVENTS)
    return `a trial has at most ${MAX_EVENTS} requests and faults`;
  const written = earlier.flatMap((each) => (each.kind === 'write' ? each.value : []));
  if (event.kind === 'write' && written.includes(event.value))
    return `each write needs its own value, but an earlier one has "${event.value}"`;
  return event;
}

/** The events that happen at a time. */
export const stepsOf = (events: readonly TrialEvent[]) =>
  events.filter((event) => event.kind !== 'limit');

export function nodesOf(event: TrialEvent): string[] {
  if (event.kind === 'limit') return [];
  const named = [event, ...('after' in event && event.after ? [event.after] : [])];
  return named.flatMap((each) => ('peer' in each ? [each.node, each.peer] : each.node));
}

export const losesWrites = (event: TrialEvent): boolean =>
  event.kind === 'crash' && event.losesWrites === true;

const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;

function aimText({ afterMessages, after }: Aim): string {
  if (!after) return afterMessages ? ` after ${counted(afterMessages, 'message')}` : '';
  return after.kind === 'restart'
    ? ` after ${after.node} restarts`
    : ` after ${counted(after.count, 'answer')} from ${after.node} to ${after.peer}`;
}

function actionText(event: Exclude<TrialEvent, { kind: 'limit' }>): string {
  if (event.kind === 'wait') return `wait for ${event.node}`;
  if (event.kind === 'write') return `write ${event.value} to ${event.node}`;
  if (event.kind === 'read') return `read from ${event.node}`;
  const { kind, node, forUs } = event;
  const peer = 'peer' in event ? ` ${event.peer}` : '';
  const by = 'byUs' in event ? ` by ${timeText(event.byUs)}` : '';
  const aim = aimText(event);
  return `${kind} ${node}${peer}${by} for ${timeText(forUs)}${aim}${losesWrites(event) ? LOSING : ''}`;
}

/** The lines of a `trial` block. */
export const trialText = (events: readonly TrialEvent[]): string =>
  events
    .map((event) =>
      event.kind === 'limit' ? LIMIT : `${timeText(event.atUs)} ${actionText(event)}`,
    )
    .join('\n');
