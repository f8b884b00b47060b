/**
 * The rules of a live class: who may join, and who gets which message. A student is known by the token on their
 * connection, and no message to a student says anything about another.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import {
  FROM_STUDENT,
  FROM_TEACHER,
  LIMITS,
  plainName,
  readAssignment,
  REFUSED,
  TRY_LATER,
  writeAssignment,
  type Assignment,
  type FromStudent,
  type LiveStudent,
  type ToStudent,
  type ToTeacher,
} from '../../labs/class';
import { Rate } from './rate';
import { newSecret, type ClassState, type ClassStore, type Student } from './store';

export interface Peer<Out> {
  send(message: Out): void;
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
  /** The URL at which students join the class. */
  address = '';
  private readonly state: ClassState;
  private readonly students = new Map<Peer<ToStudent>, Student>();
  private readonly teachers = new Set<Peer<ToTeacher>>();
  private readonly wrongCodes = new Map<string, Rate>();
  /** The students whom the teacher has asked to show their cluster. */
  private readonly asked = new Set<Student>();

  constructor(private readonly store: ClassStore) {
    this.state = store.state;
  }

  isTeacher(secret: string): boolean {
    return isSame(secret, this.state.secret);
  }

  hasJoined(peer: Peer<ToStudent>): boolean {
    return this.students.has(peer);
  }

  /** Replaces the assignment. The students stay in the class. */
  async assign(assignment: Assignment): Promise<void> {
    if (assignment.id !== this.state.assignment?.id)
      for (const student of this.state.students) delete student.status;
    this.state.assignment = assignment;
    await this.store.save();
    // Disconnect the students. Their pages reconnect and then get the new assignment.
    for (const peer of this.students.keys()) peer.close(TRY_LATER, 'New assignment');
    for (const peer of this.teachers) this.sendClass(peer);
  }

  // --- students

  /** `from` is the student's network address. */
  async fromStudent(peer: Peer<ToStudent>, value: unknown, from: string): Promise<void> {
    const { data: message } = FROM_STUDENT.safeParse(value);
    const student = this.students.get(peer);
    const isEntry = message?.type === 'join' || message?.type === 'resume';
    if (!message || isEntry === (student !== undefined))
      return peer.close(REFUSED, 'The class server didn’t understand this page.');
    if (message.type === 'join') return this.join(peer, message, from);
    if (message.type === 'resume') {
      const known = this.withToken(message.token);
      if (!known) return peer.close(REFUSED, 'You aren’t in this class. Join with the code.');
      return this.welcome(peer, known, message.seen);
    }
    if (message.type === 'decline') return void this.passRun(student!, undefined);
    // Ignore a student's status if it is for an earlier assignment.
    if (message.status.assignment === this.state.assignment?.id) {
      student!.status = message.status;
      await this.store.save();
      this.tellTeachers(student!);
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

  private async join(peer: Peer<ToStudent>, entry: FromStudent & { type: 'join' }, from: string) {
    const { students, code, notices } = this.state;
    const refuse = (reason: string) => peer.close(REFUSED, reason);
    for (const [address, { count }] of this.wrongCodes)
      if (count === 0) this.wrongCodes.delete(address);
    const wrong = this.wrongCodes.get(from) ?? new Rate(LIMITS.wrongCodesPerMinute, 60_000);
    if (wrong.isReached) return refuse('Too many wrong join codes. Try again in a minute.');
    if (!isSame(plainCode(entry.code), plainCode(code))) {
      wrong.add();
      this.wrongCodes.set(from, wrong);
      return refuse('That isn’t this class’s join code.');
    }
    const name = entry.name.trim();
    if (students.some((other) => plainName(other.name) === plainName(name)))
      return refuse('That name is taken. Use another, or ask your teacher to remove it.');
    if (students.length >= LIMITS.students)
      return refuse(`This class is full: it has ${LIMITS.students} students.`);
    const student = { id: newSecret(), name, token: newSecret() };
    students.push(student);
    this.students.set(peer, student);
    await this.store.save();
    if (this.students.has(peer)) this.welcome(peer, student, notices.at(-1)?.id ?? 0);
  }

  private welcome(peer: Peer<ToStudent>, student: Student, seen: number): void {
    const others = this.peersOf(student).filter((other) => other !== peer);
    if (others.length >= LIMITS.connectionsPerStudent)
      return peer.close(TRY_LATER, 'The class is open in too many tabs.');
    const { assignment, notices } = this.state;
    this.students.set(peer, student);
    peer.send({ type: 'welcome', token: student.token, name: student.name, seen, assignment });
    for (const notice of notices) {
      const isStale = notice.isFault && Date.now() - notice.sentMs > FAULT_LASTS_MS;
      if (notice.id > seen && !isStale) this.deliver(notice, peer, student);
    }
    this.tellTeachers(student);
  }

  private deliver(notice: ClassState['notices'][number], peer: Peer<ToStudent>, student: Student) {
    const { id, text, isFault, to = student.id } = notice;
    const isPersonal = notice.to !== undefined;
    if (to === student.id) peer.send({ type: 'notice', notice: { id, text, isFault, isPersonal } });
  }

  private withToken(token: string): Student | undefined {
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
    if (!message) throw new Error('The class server didn’t understand this page.');
    if (message.type === 'assign')
      return this.assign(readAssignment(writeAssignment(message.assignment)));
    if (message.type === 'message') return this.announce(message.text, false, message.to);
    if (message.type === 'fault') return this.announce(message.text, true);
    const student = this.state.students.find(({ id }) => id === message.id);
    if (!student) throw new Error('That student has left the class.');
    const peers = this.peersOf(student);
    if (message.type === 'ask') {
      if (peers.length === 0) throw new Error(`${student.name} is offline.`);
      this.asked.add(student);
      for (const peer of peers) peer.send({ type: 'ask' });
      return;
    }
    this.state.students = this.state.students.filter((other) => other !== student);
    this.state.notices = this.state.notices.filter(({ to }) => to !== student.id);
    for (const peer of peers) {
      this.students.delete(peer);
      peer.close(REFUSED, 'Your teacher removed you from the class.');
    }
    await this.store.save();
    for (const peer of this.teachers) this.sendClass(peer);
  }

  private async announce(text: string, isFault: boolean, to?: string): Promise<void> {
    const { notices } = this.state;
    const id = Math.max(Date.now(), (notices.at(-1)?.id ?? 0) + 1);
    const notice = { id, text, isFault, to, sentMs: Date.now() };
    this.state.notices = [...notices, notice].slice(-NOTICES_KEPT);
    for (const [peer, student] of this.students) this.deliver(notice, peer, student);
    await this.store.save();
  }

  private sendClass(peer: Peer<ToTeacher>): void {
    const { code, assignment, students } = this.state;
    const shown = students.map((student) => this.shown(student));
    peer.send({ type: 'class', code, address: this.address, assignment, students: shown });
  }

  private tellTeachers(student: Student): void {
    if (!this.state.students.includes(student)) return;
    for (const peer of this.teachers) peer.send({ type: 'student', student: this.shown(student) });
  }

  private shown(student: Student): LiveStudent {
    const { id, name, status } = student;
    return { id, name, status, isOnline: this.peersOf(student).length > 0 };
  }
}
