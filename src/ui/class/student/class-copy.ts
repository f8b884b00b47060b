/**
 * The class server's copy of a student's work. A browser first takes what the server has, and
 * then keeps it current.
 * Untranslated: no text in this file is shown.
 */
import { create } from 'zustand';
import {
  HANDED_IN,
  LIMITS,
  passesIn,
  readSubmission,
  WORK_PATH,
} from '../../../labs/class/index.ts';
import type { Assignment } from '../../../labs/class/index.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { linesTyped } from '../../state/command-store.ts';
import { isOpenPart, takeAssignment, useDesk } from './desk-store.ts';
import { read, write } from './record-storage.ts';
import {
  keepName,
  keepStartingName,
  keptRuns,
  ownAssignment,
  REMOVED,
  TAKEN,
  type OwnAssignment,
} from './records.ts';
import { takeWork, writeWork } from './work-file.ts';

/** A large run is sent less often, so that a student uses at most this much of the room's network. */
const BYTES_PER_MS = 20;
const TIMEOUT_MS = 60_000;

export type CopyState = 'current' | 'behind' | 'too large';
/** By assignment ID. An assignment without work has no entry. */
export const useCopies = create<Readonly<Record<string, CopyState>>>(() => ({}));
export const forgetCopies = (): void => useCopies.setState({}, true);

export class ClassCopy {
  private readonly token: string;
  own: OwnAssignment;
  private sent = '';
  private pausedUntil = 0;
  private sending = Promise.resolve();

  constructor(assignment: Assignment, token: string) {
    this.token = token;
    this.own = ownAssignment(assignment);
  }

  /** Whether the student has removed this work from the browser. It returns when the student opens it again. */
  get isRemoved(): boolean {
    return read(TAKEN + this.own.assignment.id) === REMOVED;
  }

  /** Takes the server's copy, once for each seat. Later, that copy could undo a reset. */
  async takeOnce(): Promise<void> {
    const key = TAKEN + this.own.assignment.id;
    if (read(key) === this.token) return;
    await this.take();
    await write(key, this.token);
  }

  /** Sends the work if it has changed. A failure is retried by a later call. */
  async update(isConnected: boolean): Promise<void> {
    const version = this.version();
    const isShown = useDesk.getState().assignment?.id === this.own.assignment.id;
    if (this.isRemoved ? !isShown : version === this.sent || version === '') return;
    this.show('behind');
    if (!isConnected || isBusy() || performance.now() < this.pausedUntil) return;
    await (this.sending = this.send(version));
  }

  /** Hands the work in without a pause, and resolves to whether the server has it. */
  async handIn(): Promise<boolean> {
    await this.sending;
    await (this.sending = this.send(this.version(), HANDED_IN));
    return useCopies.getState()[this.own.assignment.id] === 'current';
  }

  private async send(version: string, query = ''): Promise<void> {
    this.pausedUntil = Infinity;
    let bytes = 0;
    try {
      const text = await this.wholeWork();
      bytes = new Blob([text]).size;
      if (bytes <= LIMITS.workBytes) await this.request({ method: 'POST', body: text }, query);
      this.sent = version;
      this.show(bytes <= LIMITS.workBytes ? 'current' : 'too large');
    } catch {
      this.show('behind');
    }
    this.pausedUntil = performance.now() + bytes / BYTES_PER_MS;
  }

  /** The server's copy must never be replaced by one that lacks a lab. */
  private async wholeWork(): Promise<string> {
    await this.takeOnce();
    const { text, lost } = await writeWork(this.own);
    if (lost.length === 0) return text;
    await this.take();
    return (await writeWork(this.own)).text;
  }

  private async take(): Promise<void> {
    const text = await this.request({});
    if (text === '') return;
    const { assignment } = this.own;
    const submission = readSubmission(text, assignment);
    // The name determines the variant that the work was done in.
    keepName(assignment.id, submission.name);
    keepStartingName(assignment.id, submission.startedAs);
    this.own = ownAssignment(assignment);
    await takeWork(this.own.parts, submission);
    if (useDesk.getState().assignment?.id === assignment.id) takeAssignment(assignment);
  }

  /** A text that changes with each command, answer and step. It is empty if there is no work. */
  private version(): string {
    const versions = this.own.parts.map((part) => {
      const runs = keptRuns(part.terms).map((work) => {
        const given = Object.values(work.steps).map(({ answers, written }) => [
          written?.at,
          Object.values(answers).map((each) => each.given),
        ]);
        return [work.run, passesIn(work), given];
      });
      if (runs.length === 0) return '';
      const open = isOpenPart(part) && [linesTyped(), useLab.getState().progress.step];
      return JSON.stringify([runs, open]);
    });
    return versions.join('');
  }

  private show(state: CopyState): void {
    useCopies.setState({ [this.own.assignment.id]: state });
  }

  private async request(options: RequestInit, query = ''): Promise<string> {
    const response = await fetch(WORK_PATH + this.own.assignment.id + query, {
      ...options,
      headers: { authorization: `Bearer ${this.token}` },
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    if (!response.ok) throw new Error(`the class server answered ${response.status}`);
    return response.text();
  }
}
