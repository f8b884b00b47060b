/**
 * The audit log: one JSON line for each action by a user, and for each action that the backend takes on a
 * cluster.
 */
import { appendFileSync, renameSync, statSync } from 'node:fs';
import { logFault } from '../faults.ts';

const FILE_MAX_BYTES = 50 << 20;
const TEXT_MAX = 500;

export class Audit {
  private readonly path: string;
  private written = 0;

  constructor(path: string) {
    this.path = path;
    this.written = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  }

  /** Appends to the audit log. If the disk is full, the entry is lost, but the logged action still goes ahead. */
  note(member: string, what: string, about = ''): void {
    try {
      this.write(member, what, about);
    } catch (error) {
      logFault('audit log', error);
    }
  }

  private write(member: string, what: string, about: string): void {
    const line = `${JSON.stringify({
      at: new Date().toISOString(),
      member,
      what,
      ...(about === '' ? {} : { about: about.slice(0, TEXT_MAX) }),
    })}\n`;
    if (this.written + line.length > FILE_MAX_BYTES) {
      renameSync(this.path, `${this.path}.1`);
      this.written = 0;
    }
    appendFileSync(this.path, line, { mode: 0o600 });
    this.written += line.length;
  }
}
