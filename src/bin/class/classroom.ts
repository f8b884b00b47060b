/**
 * The rules of a live class: who may join, and who gets which message. A student is known by the token on their
 * connection, and no message to a student says anything about another.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import { english } from '../../lib/base/index.ts';
import {
  FROM_STUDENT,
  FROM_TEACHER,
  LIMITS,
  plainName,
  readAssignment,
  REFUSED,
  studentCopy,
  TRY_LATER,
  writeAssignment,
  type Assignment,
  type ClassAddress,
  type FromStudent,
  type LiveStudent,
  type ToStudent,
  type ToTeacher,
} from '../../labs/class/index.ts';
import { addAssignment, noteStatus, removeAssignment } from './assignments.ts';
import { sharedFields } from './outbox.ts';
import { Rate } from './rate.ts';
import { newSecret, type ClassState, type ClassStore, type Student } from './store.ts';

export interface Peer<Out> {
  send(message: Out): void;
  /** `shared` holds the message's other fields. */
  send(message: Partial<Out>, shared: Buffer): void;
  close(code: number, reason: string): void;
}

const NOTICES_KEPT = 200;
/**
 * How long a `chaos` fault that the teacher sent is still delivered to students who reconnect. After that,
 * the class has moved on.
 */
const FAULT_LASTS_MS = 60_000;

const digest = (text: string) => createHash('sha256').update(text).digest();
const isSame = (a: string, b: string) => timingSafeEqual(digest(a), digest(b));
const plainCode = (code: string) => code.toUpperCase().replace(/[\s-]/g, '');

export class Classroom {
  private readonly store: ClassStore;
  private addresses: readonly string[] = [];
  private readonly state: ClassState;
  private readonly students = new Map<Peer<ToStudent>, Student>();
  private readonly teachers = new Set<Peer<ToTeacher>>();
  private readonly wrongCodes = new Map<string, Rate>();
  /** The students whom the teacher has asked to show their cluster. */
  private readonly asked = new Set<Student>();
  /** The seats that the teacher has given back, each with the time until which it can be taken. */
  private readonly openSeats = new WeakMap<Student, number>();
  /** The assignments as every student gets them. */
  private assigned: Buffer | undefined;

  constructor(store: ClassStore) {
    this.store = store;
    this.state = store.state;
  }

  isTeacher(secret: string): boolean {
    return isSame(secret, this.state.secret);
  }

  hasJoined(peer: Peer<ToStudent>): boolean {
    return this.students.has(peer);
  }

  get where(): ClassAddress {
    const { address: known, students } = this.state;
    const [address = '', ...otherAddresses] = this.addresses;
    const hasMoved = students.length > 0 && known !== address;
    return { address, otherAddresses, formerAddress: hasMoved ? known : undefined };
  }

  /** Sets the URLs at which students can join. The one that they already use stays first. */
  moveTo(addresses: readonly string[]): void {
    const known = addresses.filter((address) => address === this.state.address);
    const next = [...new Set([...known, ...addresses])];
    if (next.join() === this.addresses.join()) return;
    this.addresses = next;
    this.sendClassToAll();
  }

  /** Adds an assignment or a correction. The earlier assignments stay open. */
  async assign(assignment: Assignment): Promise<void> {
    addAssignment(this.state, assignment);
    await this.publishAssignments();
  }

  private async publishAssignments(): Promise<void> {
    this.assigned = undefined;
    // Disconnect the students. Their pages reconnect and then get the assignments.
    for (const peer of this.students.keys()) peer.close(TRY_LATER, 'New assignment');
    this.sendClassToAll();
    await this.store.save();
  }

  reportUnsaved({ message }: Error): void {
    const text = english`The class could not be saved: ${message}`;
    console.error(text);
    for (const peer of this.teachers) peer.send({ type: 'error', text });
  }

  // --- students

  /** `from` is the student's network address. */
  async fromStudent(peer: Peer<ToStudent>, value: unknown, from: string): Promise<void> {
    const { data: message } = FROM_STUDENT.safeParse(value);
    const student = this.students.get(peer);
    const isEntry = message?.type === 'join' || message?.type === 'resume';
    if (!message || isEntry === (student !== undefined))
      return peer.close(REFUSED, english`The class server didn’t understand this page.`);
    if (message.type === 'join') return this.join(peer, message, from);
    if (message.type === 'resume') {
      const known = this.withToken(message.token);
      if (!known)
        return peer.close(REFUSED, english`You aren’t in this class. Join with the code.`);
      return this.welcome(peer, known, message.seen);
    }
    if (message.type === 'decline') return void this.passRun(student!, undefined);
    if (message.type === 'outcome') return this.passOutcome(student!, message);
    const { earlier } = student!;
    if (noteStatus(this.state, student!, message.status)) {
      await this.store.save();
      this.tellTeachers(student!, student!.earlier !== earlier);
    }
    peer.send({ type: 'saved', number: message.number });
  }

  studentLeft(peer: Peer<ToStudent>): void {
    const student = this.students.get(peer);
    if (this.students.delete(peer)) this.tellTeachers(student!);
  }

  /** Returns the student with this token, but only if the teacher has asked that student to upload their run. */
  askedStudent(token: string): Student | undefined {
    const student = this.withToken(token);
    return student && this.asked.has(student) ? student : undefined;
  }

  passRun(student: Student, hash: string | undefined): void {
    if (!this.asked.delete(student)) return;
    for (const peer of this.teachers) peer.send({ type: 'run', id: student.id, hash });
  }

  private passOutcome(
    { id }: Student,
    { notice, outcome }: FromStudent & { type: 'outcome' },
  ): void {
    if (notice !== this.state.notices.findLast(({ isFault }) => isFault)?.id) return;
    for (const peer of this.teachers) peer.send({ type: 'outcome', id, outcome });
  }

  private async join(peer: Peer<ToStudent>, entry: FromStudent & { type: 'join' }, from: string) {
    const { students, code } = this.state;
    const refuse = (reason: string) => peer.close(REFUSED, reason);
    for (const [address, { count }] of this.wrongCodes)
      if (count === 0) this.wrongCodes.delete(address);
    const wrong = this.wrongCodes.get(from) ?? new Rate(LIMITS.wrongCodesPerMinute, 60_000);
    if (wrong.isReached) return refuse(english`Too many wrong join codes. Try again in a minute.`);
    if (!isSame(plainCode(entry.code), plainCode(code))) {
      wrong.add();
      this.wrongCodes.set(from, wrong);
      return refuse(english`That isn’t this class’s join code.`);
    }
    const name = entry.name.trim();
    const known = students.find((other) => plainName(other.name) === plainName(name));
    if (known && (this.openSeats.get(known) ?? 0) < Date.now())
      return refuse(
        english`That name is taken. If it is yours, ask your teacher to give your seat back.`,
      );
    if (!known && students.length >= LIMITS.students)
      return refuse(english`This class is full: it has ${LIMITS.students} students.`);
    if (students.length === 0) this.state.address = this.where.address;
    await this.seat(peer, known ?? { id: newSecret(), name, token: '' });
  }

  /** Gives the student a new token. If the student can't be told, the seat stays as it was. */
  private async seat(peer: Peer<ToStudent>, student: Student): Promise<void> {
    const { token } = student;
    const openUntil = this.openSeats.get(student);
    if (openUntil === undefined) this.state.students.push(student);
    this.openSeats.delete(student);
    student.token = newSecret();
    this.students.set(peer, student);
    await this.store.save().catch((error: Error) => {
      this.reportUnsaved(error);
      this.dismiss([peer], english`Your teacher’s computer couldn’t save the class. Try again.`);
    });
    if (this.students.has(peer)) {
      const former = this.peersOf(student).filter((other) => other !== peer);
      this.dismiss(
        former,
        english`Your seat has moved to another browser. If that wasn’t you, tell your teacher.`,
      );
      return this.welcome(peer, student, student.seen ?? this.state.notices.at(-1)?.id ?? 0);
    }
    student.token = token;
    if (openUntil !== undefined) this.openSeats.set(student, openUntil);
    else this.state.students = this.state.students.filter((other) => other !== student);
    this.sendClassToAll();
    await this.store.save();
  }

  private dismiss(peers: readonly Peer<ToStudent>[], reason: string): void {
    for (const peer of peers) {
      this.students.delete(peer);
      peer.close(REFUSED, reason);
    }
  }

  private welcome(peer: Peer<ToStudent>, student: Student, seen: number): void {
    const others = this.peersOf(student).filter((other) => other !== peer);
    if (others.length >= LIMITS.connectionsPerStudent)
      return peer.close(TRY_LATER, english`The class is open in too many tabs.`);
    const { assignment, earlier = [], notices } = this.state;
    this.state.address ??= this.where.address;
    this.students.set(peer, student);
    this.assigned ??= sharedFields({
      assignment: assignment && studentCopy(assignment),
      earlier: earlier.map(studentCopy),
    });
    peer.send({ type: 'welcome', token: student.token, name: student.name, seen }, this.assigned);
    for (const notice of notices) {
      const isStale = notice.isFault && Date.now() - notice.sentMs > FAULT_LASTS_MS;
      if (notice.id > seen && !isStale) this.deliver(notice, peer, student);
    }
    this.tellTeachers(student);
  }

  private deliver(notice: ClassState['notices'][number], peer: Peer<ToStudent>, student: Student) {
    const { id, text, isFault, to = student.id } = notice;
    const isPersonal = notice.to !== undefined;
    if (to !== student.id) return;
    student.seen = Math.max(student.seen ?? 0, id);
    peer.send({ type: 'notice', notice: { id, text, isFault, isPersonal } });
  }

  withToken(token: string): Student | undefined {
    const wanted = digest(token);
    return this.state.students.find((student) => timingSafeEqual(digest(student.token), wanted));
  }

  private peersOf(student: Student): Peer<ToStudent>[] {
    return [...this.students].flatMap(([peer, other]) => (other === student ? peer : []));
  }

  // --- teachers

  teacherCame(peer: Peer<ToTeacher>): void {
    this.teachers.add(peer);
    this.sendClass(peer);
  }

  teacherLeft(peer: Peer<ToTeacher>): void {
    this.teachers.delete(peer);
  }

  /** Handles a message from the teacher's page. On failure, throws an Error with a message for the teacher. */
  async fromTeacher(value: unknown): Promise<void> {
    const { data: message } = FROM_TEACHER.safeParse(value);
    if (!message) throw new Error(english`The class server didn’t understand this page.`);
    if (message.type === 'assign')
      return this.assign(readAssignment(writeAssignment(message.assignment)));
    if (message.type === 'message') return this.announce(message.text, false, message.to);
    if (message.type === 'fault') {
      if (this.state.assignment?.exam)
        throw new Error(english`Faults can’t be sent during an exam.`);
      const students = this.state.students.map(({ id }) => id);
      for (const peer of this.teachers) peer.send({ type: 'fault', text: message.text, students });
      return this.announce(message.text, true);
    }
    if (message.type === 'reseat') return this.giveSeatsBack(message.id);
    if (message.type === 'withdraw') return this.withdraw(message.id);
    const student = this.state.students.find(({ id }) => id === message.id);
    if (!student) throw new Error(english`That student has left the class.`);
    const peers = this.peersOf(student);
    if (message.type === 'ask') {
      if (peers.length === 0) throw new Error(`${student.name} is offline.`);
      this.asked.add(student);
      for (const peer of peers) peer.send({ type: 'ask' });
      return;
    }
    this.state.students = this.state.students.filter((other) => other !== student);
    this.state.notices = this.state.notices.filter(({ to }) => to !== student.id);
    this.dismiss(peers, english`Your teacher removed you from the class.`);
    this.sendClassToAll();
    await Promise.all([
      this.store.save(),
      this.store.work.remove(student.id),
      this.store.book.tidy(),
    ]);
  }

  private async giveSeatsBack(id: string | undefined): Promise<void> {
    for (const student of this.state.students) {
      const isMeant = id === undefined ? this.peersOf(student).length === 0 : student.id === id;
      if (isMeant) this.openSeats.set(student, Date.now() + LIMITS.openSeatMinutes * 60_000);
    }
    if (id === undefined) this.state.address = this.where.address;
    this.sendClassToAll();
    await this.store.save();
  }

  private async withdraw(id: string): Promise<void> {
    removeAssignment(this.state, id);
    await this.publishAssignments();
    for (const student of this.state.students) await this.store.work.remove(student.id, id);
    await this.store.book.tidy(id);
  }

  private async announce(text: string, isFault: boolean, to?: string): Promise<void> {
    const { notices } = this.state;
    const id = Math.max(Date.now(), (notices.at(-1)?.id ?? 0) + 1);
    const notice = { id, text, isFault, to, sentMs: Date.now() };
    for (const student of this.state.students) student.seen ??= id - 1;
    this.state.notices = [...notices, notice].slice(-NOTICES_KEPT);
    for (const [peer, student] of this.students) this.deliver(notice, peer, student);
    await this.store.save();
  }

  private sendClassToAll(): void {
    for (const peer of this.teachers) this.sendClass(peer);
  }

  private sendClass(peer: Peer<ToTeacher>): void {
    const { code, assignment, earlier = [] } = this.state;
    const students = this.state.students.map((student) => this.shown(student, true));
    peer.send({ type: 'class', code, ...this.where, assignment, earlier, students });
  }

  private tellTeachers(student: Student, withEarlier = false): void {
    if (!this.state.students.includes(student)) return;
    const shown = this.shown(student, withEarlier);
    for (const peer of this.teachers) peer.send({ type: 'student', student: shown });
  }

  private shown(student: Student, withEarlier: boolean): LiveStudent {
    const { id, name, status } = student;
    const earlier = withEarlier ? student.earlier : undefined;
    const openUntil = this.openSeats.get(student) ?? 0;
    return { id, name, status, earlier, openUntil, isOnline: this.peersOf(student).length > 0 };
  }
}
