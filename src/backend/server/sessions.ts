/**
 * Session management: each user gets one cluster. Until theirs may start (admission.ts), users wait in a queue and
 * see how many are ahead of them. A cluster is shut down after a long idle period or when its time is up.
 */
import { english } from '../../lib/base/index.ts';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { ClassCpu, ClassList, EarlierCluster, OnlineLevel } from '../../host/index.ts';
import { writeRecord, type SessionRecord } from '../cluster/handover.ts';
import type { DiskShare } from '../cluster/disk-share.ts';
import type { Driver } from '../cluster/driver.ts';
import { ManagedCluster, type ClusterPlan } from '../cluster/cluster.ts';
import { logFault, logged, messageOf } from '../faults.ts';
import type { Gateway } from '../online/gateway.ts';
import type { Uplink } from '../online/uplink.ts';
import { DAY_MS, type Options } from '../options.ts';
import type { Audit } from './audit.ts';
import type { Role } from './access.ts';
import { holdOf, startsAtOnce, type Activity, type Hold } from './admission.ts';
import type { Clusters, Listener } from './clusters.ts';
import { PRESSURE_LIMIT, readCpu, type Cpu } from './cpu-pressure.ts';
import { DiskWatch } from './disk-watch.ts';
import { KeptClusters, bytesOf, summaryOf, type KeptRecord } from './kept.ts';
import type { PageSession } from './page-link.ts';
import type { Progress } from './progress.ts';
import { Queue } from './queue.ts';
import { durationOf, Session, type Terms } from './session.ts';
import type { Roster } from './roster.ts';

const LOOK_MS = 5000;
const STOPPED = english`The server was stopped`;

export const TIME_LIMIT = english`The cluster reached its time limit`;
export const NO_ROOM = english`This server has no disk space for a new cluster. Ask your teacher to delete old ones`;

export class Sessions implements Clusters {
  private readonly options: Options;
  private readonly driver: Driver;
  private readonly seed: string;
  private readonly audit: Audit;
  private readonly roster: Roster;
  readonly gateway: Gateway | undefined;
  private readonly sessions = new Map<string, Session>();
  private readonly queue = new Queue({
    hold: () => this.hold,
    hasCluster: (member) => this.sessions.has(member),
    announcement: () => this.announcement,
  });
  /** Chains of running clusters that are being taken over from an earlier backend, one after another. */
  private readonly takeovers: Promise<unknown>[] = [];
  /** The last saved version of each cluster's state file, which is stored next to its disks. */
  private readonly saved = new Map<string, string>();
  private readonly resting: KeptClusters;
  /** Clusters that are in the process of being deleted or powered off. */
  private readonly closing = new Map<
    string,
    { readonly done: Promise<void>; readonly held?: Session }
  >();
  private readonly disk: DiskWatch | undefined;
  private ending = 0;
  private isStopped = false;
  private lastNumber = 0;
  private announcement = '';
  private readonly timer = setInterval(() => this.look(), LOOK_MS);
  private lookedAt = Date.now();
  started = 0;

  constructor(
    options: Options,
    driver: Driver,
    seed: string,
    audit: Audit,
    roster: Roster,
    /** The disk quotas for clusters, if their nodes are stored on this host's disk. */
    share?: DiskShare,
    gateway?: Gateway,
  ) {
    this.options = options;
    this.driver = driver;
    this.seed = seed;
    this.audit = audit;
    this.roster = roster;
    this.gateway = gateway;
    this.disk = share && new DiskWatch(options.state, share, gateway?.images.cache);
    this.resting = new KeptClusters(options, {
      hasRoom: (running) => this.disk?.hasRoom(running) ?? true,
      isAwaited: (member) => this.queue.has(member),
      discard: (member, why) => this.discard(member, why).catch(logged('end')),
    });
  }

  get open(): ReadonlyMap<string, Session> {
    return this.sessions;
  }

  /** The number of clusters that have disks, whether they are running or not. */
  get count(): number {
    return new Set([...this.sessions.keys(), ...this.resting.keys(), ...this.closing.keys()]).size;
  }

  get waiting(): number {
    return this.queue.length;
  }

  get cpu(): ClassCpu | undefined {
    const cpu = this.measureCpu();
    const keepsWaiting = this.waiting > 0 && this.hold === 'cpu';
    return cpu && { ...cpu, isOverloaded: keepsWaiting || cpu.pressure >= PRESSURE_LIMIT };
  }

  get diskBytes(): number | undefined {
    return this.disk?.share.bytes;
  }

  memoryBytes(): number {
    return [...this.sessions.keys()].reduce(
      (sum, member) => sum + this.driver.memoryBytes(member),
      0,
    );
  }

  kindFor() {
    return 'rooms' as const;
  }

  levelOf(member: string, isTeacher: boolean): OnlineLevel | undefined {
    return this.gateway?.levelFor(isTeacher || this.isKnown(member));
  }

  /** Whether this is a teacher, or a student with a personal link. */
  private isKnown(member: string): boolean {
    return this.sessions.get(member)?.isTeachers || this.roster.find(member) !== undefined;
  }

  private uplinkOf(member: string): Uplink | undefined {
    return this.gateway?.uplink(member, () => this.isKnown(member));
  }

  /** Connects a browser tab to the session that holds this user's cluster. */
  of(member: string, listener: Listener, role: Role): PageSession & { leave(): void } {
    let left = false;
    const enter = async (nodes: number) => {
      await this.closed(member);
      const deadline = this.roster.deadlineOf(member);
      if (deadline && deadline.at <= Date.now()) throw new Error(deadline.why);
      if (left) throw new Error('the page has disconnected');
      return this.queue.join({ member, listener, role }, () => {
        if (this.isStopped) throw new Error(STOPPED);
        return this.sessions.get(member) ?? this.begin(member, nodes, role);
      });
    };
    const session = this.session(member, listener, false, enter, role === 'teacher');
    return {
      ...session,
      leave: () => {
        left = true;
        session.leave();
        this.queue.leave(listener);
      },
    };
  }

  /** Creates a session for a teacher's page that views another member's cluster. */
  lookInto(member: string, listener: Listener): PageSession & { leave(): void } {
    return this.session(member, listener, true, () => {
      const held = this.sessions.get(member);
      return held
        ? Promise.resolve(held)
        : Promise.reject(new Error(english`This cluster is no longer running`));
    });
  }

  private session(
    member: string,
    listener: Listener,
    isGuest: boolean,
    enter: (nodes: number) => Promise<Session>,
    isTeacher = false,
  ): PageSession & { leave(): void } {
    return {
      cluster: async (nodes) => {
        const held = await enter(nodes);
        held.isTeachers ||= isTeacher;
        this.save(held.record);
        listener.notice('');
        held.enter(listener, isGuest);
        return held.cluster;
      },
      touch: (what) => {
        this.sessions.get(member)?.touch();
        const whose = isGuest ? `${member} (a teacher)` : member;
        if (!what.startsWith('type ')) this.audit.note(whose, what);
      },
      ageMs: () => Date.now() - (this.sessions.get(member)?.beganAt ?? Date.now()),
      leave: () => this.sessions.get(member)?.leave(listener),
    };
  }

  /** Returns the user's cluster, if there is one. Viewing it counts as activity. */
  async visit(member: string): Promise<ManagedCluster | undefined> {
    const held = this.sessions.get(member);
    if (held) held.usedAt = Date.now();
    return held?.cluster.catch(() => undefined);
  }

  list(teacher: string): ClassList {
    const { options, driver, waiting, announcement, cpu } = this;
    const nameOf = (member: string) => this.roster.find(member)?.name ?? '';
    const clusters = [...this.sessions.values()].map((held) => ({
      ...held.row(this.termsOf(held.member), driver.memoryBytes(held.member)),
      name: nameOf(held.member),
      own: held.member === teacher,
    }));
    return {
      limit: options.sessions,
      waiting,
      announcement,
      clusters,
      kept: this.resting.rows(nameOf),
      isDiskFull: this.isDiskFull,
      cpu,
      online: this.gateway?.watch(),
    };
  }

  earlier(id: string): EarlierCluster | undefined {
    const kept = this.resting.get(id);
    if (kept) return summaryOf(kept);
    const held = this.sessions.get(id) ?? this.closing.get(id)?.held;
    return held && { id, number: held.number, usedAt: held.usedAt };
  }

  progressOf(member: string): Progress | undefined {
    return this.sessions.get(member)?.progress;
  }

  private termsOf(member: string): Terms {
    return { ...this.options, deadline: this.roster.deadlineOf(member) };
  }

  /** The default cluster quota, or a lower one set by the teacher. */
  private quotaOf(member: string): Pick<ClusterPlan, 'nodesMax' | 'diskBytes'> {
    const { machines = Infinity, diskBytes = Infinity } = this.roster.find(member)?.terms ?? {};
    const nodesMax = Math.min(machines, this.options['nodes-max']);
    return {
      nodesMax,
      ...(this.disk ? { diskBytes: Math.min(diskBytes, this.disk.share.bytes) } : {}),
    };
  }

  /** Shows an announcement on all of the class's pages; '' removes it. */
  announce(text: string): void {
    this.announcement = text;
    for (const held of this.sessions.values()) held.announce(text);
    this.queue.advance();
  }

  /** Permanently deletes a user's cluster, and admits the next user in the queue. */
  async end(member: string, why: string): Promise<void> {
    if (this.closing.has(member)) await this.closed(member);
    if (this.resting.has(member)) return this.discard(member, why);
    return this.close(member, why, async (cluster) => {
      await cluster?.end();
      await this.forget(member);
    });
  }

  /** Powers off a user's cluster but keeps its nodes, so that the user can resume the cluster later. */
  private rest(member: string, why: string): Promise<void> {
    const held = this.sessions.get(member);
    this.save(held?.record);
    const text = this.saved.get(member);
    const { keep, protect } = this.options;
    if (text === undefined || keep === 0) return this.end(member, why);
    const record = JSON.parse(text) as SessionRecord;
    const message =
      protect > 0
        ? english`${why}. Its nodes are kept for ${keep / DAY_MS} days, or ${protect / DAY_MS} days if disk space runs short`
        : english`${why}. Its nodes are kept for ${durationOf(keep)}`;
    return this.close(member, message, async (cluster) => {
      await cluster?.halt();
      await this.driver.halt(member);
      this.keep({ ...record, endedAt: Date.now(), usedAt: held!.usedAt });
    });
  }

  private async close(
    member: string,
    why: string,
    end: (cluster: ManagedCluster | undefined) => Promise<void>,
  ): Promise<void> {
    const held = this.sessions.get(member);
    if (!held) return;
    this.sessions.delete(member);
    this.ending++;
    this.audit.note(member, 'end', why);
    for (const listener of held.listeners) listener.ended(why);
    const closed = held.cluster.catch(() => undefined).then(end);
    this.closing.set(member, { done: closed, held });
    try {
      await closed;
    } finally {
      this.closing.delete(member);
      this.ending--;
      this.queue.advance();
    }
  }

  private async closed(member: string): Promise<void> {
    await this.closing.get(member)?.done.catch(() => undefined);
  }

  /** Deletes a powered-off cluster. */
  private discard(member: string, why: string): Promise<void> {
    this.audit.note(member, 'delete', why);
    const done = this.forget(member).finally(() => this.closing.delete(member));
    this.closing.set(member, { done });
    return done;
  }

  private async forget(member: string): Promise<void> {
    this.saved.delete(member);
    this.resting.delete(member);
    await this.driver.clear(member);
    rmSync(this.folder(member), { recursive: true, force: true });
  }

  /** Saves the data that is needed to resume a cluster, if that data has changed. */
  private save(record: SessionRecord | undefined): void {
    if (!record) return;
    const { member } = record;
    const text = JSON.stringify(record);
    if (text === this.saved.get(member)) return;
    try {
      writeRecord(this.folder(member), text);
      this.saved.set(member, text);
    } catch (error) {
      logFault('cluster record', error);
    }
  }

  private keep(record: KeptRecord): void {
    this.driver.reserve?.(record.member, record.room.site);
    this.resting.set(record.member, record);
    this.save(record);
  }

  /** Detaches from all clusters. Returns whether any keep running. */
  async leaveAll(): Promise<boolean> {
    this.isStopped = true;
    clearInterval(this.timer);
    this.roster.save();
    await Promise.all(this.takeovers);
    let runs = false;
    for (const held of Array.from(this.sessions.values())) {
      const cluster = await Promise.race([
        held.cluster.catch(() => undefined),
        setImmediate(undefined),
      ]);
      const { record } = held;
      if (!cluster || !record) continue;
      this.save({ ...record, usedAt: held.usedAt });
      cluster.leave();
      this.sessions.delete(held.member);
      this.audit.note(held.member, 'leave');
      runs = true;
    }
    // Stop the clusters that are still being created or changed, because they can't be left running without a
    // backend.
    await Promise.all([...this.sessions.keys()].map((member) => this.rest(member, STOPPED)));
    return runs;
  }

  /** Resumes the clusters that an earlier backend left behind, a few at a time. */
  resume(records: readonly SessionRecord[]): void {
    const atOnce = startsAtOnce(this.measureCpu());
    for (const record of records) {
      const { member, number, beganAt, room: cluster } = record;
      this.lastNumber = Math.max(this.lastNumber, number);
      this.saved.set(member, JSON.stringify(record));
      if (record.endedAt !== undefined || !this.driver.runs(member, cluster.site)) {
        this.keep({ ...record, endedAt: record.endedAt ?? Date.now() });
        continue;
      }
      this.audit.note(member, 'resume');
      const turn = this.takeovers.length < atOnce ? Promise.resolve() : this.takeovers.shift()!;
      const resumed = turn.then(() =>
        ManagedCluster.resume(cluster, this.driver, this.uplinkOf(member)),
      );
      this.takeovers.push(resumed.catch(() => undefined));
      this.driver.reserve?.(member, cluster.site);
      this.enter(new Session(member, number, resumed, beganAt, bytesOf(record))).isTeachers =
        record.isTeachers ?? false;
    }
  }

  private enter(held: Session): Session {
    const { member, cluster } = held;
    held.caution = this.driver.caution ?? '';
    held.announce(this.announcement);
    this.sessions.set(member, held);
    const save = () => {
      if (this.sessions.get(member) === held) this.save(held.record);
    };
    const onReady = (made: ManagedCluster) => {
      made.onChange = save;
      save();
      this.queue.advance();
    };
    // A cluster that fails to resume is kept for another try, since the cause may pass.
    const onFailure = (error: unknown) => this.rest(member, messageOf(error));
    cluster.then(onReady, onFailure).catch(logged('end'));
    return held;
  }

  /** Permanently deletes all clusters, including those that were powered off and kept for later. */
  async endAll(why: string): Promise<void> {
    this.isStopped = true;
    clearInterval(this.timer);
    this.roster.save();
    const members = new Set([...this.sessions.keys(), ...this.closing.keys()]);
    await Promise.all([...members].map((member) => this.end(member, why)));
    await Promise.all([...this.resting.keys()].map((member) => this.forget(member)));
  }

  private folder(member: string): string {
    return join(this.options.state, 'sessions', member);
  }

  private begin(member: string, nodes: number, role: Role): Session {
    const kept = this.resting.get(member);
    if (kept) return this.wake(kept);
    const { options } = this;
    const folder = this.folder(member);
    const { memory: memoryBytes, pids, cpus } = options;
    const limits = { memoryBytes, pids, cpus, diskBytesPerSecond: options['disk-rate'] };
    const plan: ClusterPlan = {
      id: member,
      folder,
      seed: this.seed,
      limits,
      ...this.quotaOf(member),
    };
    // The teacher may have deleted the user's last cluster while the user was in the queue.
    const discarded = this.closed(member);
    const cluster = this.makeRoom(0).then(async (hasRoom) => {
      // The teacher is the one who can free up space, in the Class panel.
      if (!hasRoom && options.protect > 0 && role !== 'teacher') throw new Error(NO_ROOM);
      await discarded;
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      return ManagedCluster.create(
        plan,
        this.driver,
        Math.min(nodes, plan.nodesMax),
        this.uplinkOf(member),
      );
    });
    const held = new Session(member, ++this.lastNumber, cluster);
    this.started++;
    this.audit.note(member, 'begin', `${nodes} nodes`);
    return this.enter(held);
  }

  /** Whether a student's new cluster would be refused now. */
  private get isDiskFull(): boolean {
    const { protect, sessions } = this.options;
    return (
      protect > 0 &&
      this.sessions.size < sessions &&
      this.resting.isStuck([...this.sessions.values(), { diskBytes: 0 }])
    );
  }

  /** Makes room for one more cluster, which already uses `diskBytes`. Resolves to whether there is enough. */
  private makeRoom(diskBytes: number): Promise<boolean> {
    return this.resting.makeRoom([...this.sessions.values(), { diskBytes }]);
  }

  /** Powers on a kept cluster, even if disk space is short. */
  private wake(record: KeptRecord): Session {
    const { member, number, room: cluster } = record;
    this.resting.delete(member);
    this.audit.note(member, 'wake');
    const plan = { ...cluster.plan, ...this.quotaOf(member) };
    const bytes = bytesOf(record);
    const room = this.options.protect > 0 ? this.makeRoom(bytes) : Promise.resolve();
    const resumed = room.then(() =>
      ManagedCluster.resume({ ...cluster, plan }, this.driver, this.uplinkOf(member)),
    );
    return this.enter(new Session(member, number, resumed, Date.now(), bytes));
  }

  private measureCpu(): Cpu | undefined {
    return this.options.driver === 'local' ? readCpu() : undefined;
  }

  private get hold(): Hold | undefined {
    const running = [...this.sessions.values()].map(({ activity }) => activity);
    const clusters = [...running, ...Array<Activity>(this.ending).fill('quiet')];
    return holdOf({ clusters, limit: this.options.sessions, cpu: this.measureCpu() });
  }

  /** Ends the clusters whose time is up, and admits users if the CPU pressure has fallen. */
  private look(): void {
    this.queue.advance();
    this.disk?.warn([...this.sessions.values()], this.roster);
    const now = Date.now();
    // Cap the elapsed time, so that time the host spent suspended isn't charged to any student's quota.
    this.roster.spend([...this.sessions.keys()], Math.min(now - this.lookedAt, 2 * LOOK_MS));
    this.lookedAt = now;
    for (const held of this.sessions.values()) {
      held.made?.allow(this.quotaOf(held.member)).catch(logged('quota'));
      const terms = this.termsOf(held.member);
      if (held.left(terms) > 0) continue;
      const { deadline } = terms;
      const why = deadline && deadline.at <= Date.now() ? deadline.why : TIME_LIMIT;
      this.rest(held.member, why).catch(logged('end'));
    }
    this.resting.expire();
  }
}
