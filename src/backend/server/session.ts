/**
 * One user's cluster in a class of students: who is viewing it, when it expires, and the notices sent to the
 * browser pages that show it.
 */
import { english } from '../../lib/base/index.ts';
import type { ClassCluster } from '../../host/index.ts';
import { FORMAT, type SessionRecord } from '../cluster/handover.ts';
import type { ManagedCluster } from '../cluster/cluster.ts';
import { DAY_MS } from '../options.ts';
import type { Activity } from './admission.ts';
import type { Listener } from './clusters.ts';
import { Progress } from './progress.ts';
import type { Deadline } from './roster.ts';

export interface Terms {
  readonly idle: number;
  readonly total: number;
  /** How long the cluster can still be restored after it expires; 0 means not at all. */
  readonly keep: number;
  /** The part of that time that holds even if disk space is short. */
  readonly protect?: number;
  /** The time limit that the teacher has set for this student, if any. */
  readonly deadline?: Deadline | undefined;
}

/** The advance warning that users get before their cluster expires. */
const WARN_MS = 5 * 60_000;

/** The start of that warning, for tests. */
export const SHUTS_DOWN = 'This cluster shuts down in';

/** A start that takes longer is stuck, and no longer holds up the queue. */
const START_MS = 120_000;
/** A page that reloads or reconnects is back within this time. */
export const RETURN_MS = 30_000;
/** Work shows in the CPU pressure once it has lasted this long. A pause of the same length ends it. */
const WORK_MS = 120_000;

export class Session {
  readonly member: string;
  readonly number: number;
  readonly cluster: Promise<ManagedCluster>;
  readonly beganAt;
  /** The disk space that the cluster used before this session. */
  private readonly earlierBytes: number;
  usedAt = Date.now();
  private readonly admittedAt = Date.now();
  private leftAt = Date.now();
  private readonly work = { from: 0, until: 0 };
  readonly progress = new Progress();
  private ready: ManagedCluster | undefined;
  private readonly own = new Set<Listener>();
  /** Teachers who are viewing the cluster. */
  private readonly guests = new Set<Listener>();
  private warning = '';
  private announcement = '';
  private readonly hints = new Map<string, string>();
  /** True if this session belongs to a teacher. Teachers may view all clusters. */
  isTeachers = false;
  /** A warning shown before all other notices on the session's pages. */
  caution = '';

  constructor(
    member: string,
    number: number,
    cluster: Promise<ManagedCluster>,
    beganAt = Date.now(),
    earlierBytes = 0,
  ) {
    this.member = member;
    this.number = number;
    this.cluster = cluster;
    this.beganAt = beganAt;
    this.earlierBytes = earlierBytes;
    cluster.then((made) => (this.ready = made)).catch(() => undefined);
  }

  /**
   * The record that lets a restarted backend find this cluster again; undefined while the cluster is being
   * created or changed.
   */
  get record(): SessionRecord | undefined {
    const { member, number, beganAt, ready, isTeachers } = this;
    const room = ready?.record;
    return (
      room && { format: FORMAT, member, number, beganAt, ...(isTeachers && { isTeachers }), room }
    );
  }

  /** The cluster, once it is ready. */
  get made(): ManagedCluster | undefined {
    return this.ready;
  }

  get diskBytes(): number {
    return this.ready?.diskBytes ?? this.earlierBytes;
  }

  get listeners(): Listener[] {
    return [...this.own, ...this.guests];
  }

  get activity(): Activity {
    const now = Date.now();
    if (!this.ready) return now - this.admittedAt < START_MS ? 'starting' : 'quiet';
    if (this.listeners.length === 0 && now - this.leftAt >= RETURN_MS) return 'unattended';
    const { from, until } = this.work;
    return until - from >= WORK_MS && now - until < WORK_MS ? 'working' : 'quiet';
  }

  /** Records a user's input. */
  touch(): void {
    this.usedAt = Date.now();
    if (this.usedAt - this.work.until >= WORK_MS) this.work.from = this.usedAt;
    this.work.until = this.usedAt;
  }

  enter(listener: Listener, isGuest: boolean): void {
    (isGuest ? this.guests : this.own).add(listener);
    this.usedAt = Date.now();
    this.sendNotices();
  }

  leave(listener: Listener): void {
    if (this.own.delete(listener)) this.leftAt = Date.now();
    if (this.guests.delete(listener)) this.sendNotices();
  }

  announce(text: string): void {
    this.announcement = text;
    this.sendNotices();
  }

  get fullDisks() {
    return this.ready?.fullDisks ?? [];
  }

  /** Shows a notice about an ongoing condition; '' removes it. */
  hint(about: string, text: string): void {
    if ((this.hints.get(about) ?? '') === text) return;
    this.hints.set(about, text);
    this.sendNotices();
  }

  /** Returns the remaining time in milliseconds. Also warns the cluster's pages before it expires. */
  left(terms: Terms): number {
    const { idle, total, deadline } = terms;
    const now = Date.now();
    const unused = this.usedAt + idle - now;
    const all = this.beganAt + total - now;
    const own = (deadline?.at ?? Infinity) - now;
    const left = Math.min(unused, all, own);
    const minutes = Math.max(1, Math.round(left / 60_000));
    const when =
      unused < Math.min(all, own)
        ? english`This cluster shuts down in ${minutes} min unless someone types in it.`
        : english`This cluster shuts down in ${minutes} min.`;
    const isNear = left < Math.min(WARN_MS, idle / 2);
    const back =
      left === own ? english`Your time runs out then, so save your files.` : promiseOf(terms);
    const warning = isNear ? sentences([when, back]) : '';
    if (warning !== this.warning) {
      this.warning = warning;
      this.sendNotices();
    }
    return left;
  }

  row(terms: Terms, memoryBytes: number): Omit<ClassCluster, 'own' | 'name'> {
    const now = Date.now();
    const machines = this.ready?.nodes ?? [];
    return {
      number: this.number,
      id: this.member,
      memoryBytes,
      leftMs: this.left(terms),
      from: [...new Set([...this.own].map(({ from }) => from))].join(', '),
      ageMs: now - this.beganAt,
      idleMs: now - this.usedAt,
      machines: machines.map(({ name, power }) => ({ name, power })),
    };
  }

  private sendNotices(): void {
    const watched = this.guests.size > 0 ? english`Your teacher is viewing this cluster.` : '';
    const shared = [this.caution, this.announcement, this.warning, ...this.hints.values()];
    for (const listener of this.own) listener.notice(sentences([...shared, watched]));
    for (const listener of this.guests) {
      const whose = english`You are viewing cluster ${this.number} of your class. Its users can see that you are here.`;
      listener.notice(sentences([this.caution, whose, this.warning]));
    }
  }
}

/** Tells a user how long a powered-off cluster is kept; '' if it isn't. */
function promiseOf({ keep, protect = 0 }: Terms): string {
  if (protect > 0)
    return english`You can resume it within ${keep / DAY_MS} days, or ${protect / DAY_MS} days if disk space runs short.`;
  return keep > 0 ? english`You can resume it within ${durationOf(keep)}.` : '';
}

export function durationOf(ms: number): string {
  if (ms > 2 * DAY_MS && ms % DAY_MS === 0) return `${ms / DAY_MS} d`;
  if (ms < 60_000) return `${Math.round(ms / 1000)} s`;
  const minutes = Math.round(ms / 60_000);
  return minutes % 60 === 0 ? `${minutes / 60} h` : `${minutes} min`;
}

/** Puts each message on its own line, so that the page can translate it. */
export function sentences(texts: readonly string[]): string {
  return texts.filter((text) => text !== '').join('\n');
}
