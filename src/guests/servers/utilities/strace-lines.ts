/** Makes strace's lines of what the kernel tells a tracer, and counts the calls (`syscall.c`). */
import { errnoText, type Errno, type TraceEvent } from '../../../linux/kernel/index.ts';
import { textsOf, type CallText } from './strace-calls.ts';
import type { Counts } from './strace-summary.ts';

export interface Wishes {
  readonly follows: boolean;
  /** Each line begins with its process, as in a file. */
  readonly isNumbered: boolean;
  /** Bytes that are shown of data. */
  readonly most: number;
  readonly shows: (name: string, hasFailed: boolean | undefined) => boolean;
  readonly showsSignals: boolean;
  readonly showsEnds: boolean;
  readonly showsBirths: boolean;
}

/** What is kept from one event to the next. */
export interface Seen {
  /** Processor time of each process that is alive, at its last call. */
  readonly cpuUs: Record<number, number>;
  /** Those of which a call has been begun. */
  readonly begun: Record<number, true>;
  /** Whose line is not finished. */
  open: number | undefined;
  readonly counts: Counts;
}

/** Results stand in this column. */
const RESULT_COLUMN = 40;

export class Lines {
  private readonly seen: Seen;
  private readonly wishes: Wishes;
  text = '';

  constructor(seen: Seen, wishes: Wishes) {
    this.seen = seen;
    this.wishes = wishes;
  }

  add(event: TraceEvent): void {
    const { pid } = event;
    if (event.kind === 'done') this.done(event);
    else if (event.kind === 'waits') {
      const texts = textsOf(event.request, undefined, this.wishes.most);
      // Several are written together when it is known how they ended.
      if (texts.length !== 1 || !this.wishes.shows(texts[0]!.name, undefined)) return;
      const begun = this.begin(pid);
      this.text += `${begun}${texts[0]!.name}(${texts[0]!.given}`;
      this.seen.begun[pid] = true;
      this.seen.open = pid;
    } else if (event.kind === 'signal') {
      const name = `SIG${event.signal}`;
      if (this.wishes.showsSignals) this.line(pid, `--- ${name} {si_signo=${name}, ...} ---`);
    } else {
      const { exitCode, termSignal } = event.status;
      if (exitCode !== undefined && this.wishes.shows('exit_group', false))
        this.call(pid, { name: 'exit_group', given: String(exitCode) }, '?');
      const end = termSignal ? `killed by SIG${termSignal}` : `exited with ${exitCode!}`;
      if (this.wishes.showsEnds) this.line(pid, `+++ ${end} +++`);
      delete this.seen.cpuUs[pid];
    }
  }

  private done({ pid, request, value, errno, cpuUs }: TraceEvent & { kind: 'done' }): void {
    const texts = textsOf(request, value, this.wishes.most);
    const us = cpuUs - (this.seen.cpuUs[pid] ?? cpuUs);
    this.seen.cpuUs[pid] = cpuUs;
    for (const [i, text] of texts.entries())
      this.count(pid, text, i === texts.length - 1 ? errno : undefined, us / texts.length);
    if (request.call !== 'spawn' || typeof value !== 'number' || !this.wishes.follows) return;
    // The kernel's spawn is fork and exec in one.
    this.seen.cpuUs[value] = 0;
    if (this.wishes.showsBirths) this.say(`strace: Process ${value} attached`);
    const { path, argv, env } = request.options;
    if (path === undefined) return;
    for (const text of textsOf({ call: 'exec', path, argv, env }, 0, this.wishes.most))
      this.count(value, text, undefined, 0);
  }

  private count(pid: number, text: CallText, errno: Errno | undefined, us: number): void {
    const result = errno ? `-1 ${errno} (${errnoText(errno)})` : String(text.result ?? 0);
    const hasFailed = result.startsWith('-1 ');
    if (!this.wishes.shows(text.name, hasFailed)) return;
    const count = (this.seen.counts[text.name] ??= { calls: 0, errors: 0, us: 0 });
    count.calls++;
    count.errors += Number(hasFailed);
    count.us += us;
    this.call(pid, text, result);
  }

  private call(pid: number, { name, given, filled = '' }: CallText, result: string): void {
    const { seen } = this;
    const isGoingOn = seen.open === pid;
    const head = seen.begun[pid] && !isGoingOn ? `<... ${name} resumed>` : `${name}(${given}`;
    if (isGoingOn) seen.open = undefined;
    const begun = this.begin(pid) + head;
    const whole = `${`${begun}${filled}) `.padEnd(RESULT_COLUMN)}= ${result}\n`;
    this.text += isGoingOn ? whole.slice(begun.length) : whole;
    delete seen.begun[pid];
  }

  private line(pid: number, text: string): void {
    this.say(this.begin(pid) + text);
  }

  say(text: string): void {
    this.breakOff();
    this.text += `${text}\n`;
  }

  private breakOff(): void {
    if (this.seen.open !== undefined) this.text += ' <unfinished ...>\n';
    this.seen.open = undefined;
  }

  /** What a line of that process begins with. */
  private begin(pid: number): string {
    this.breakOff();
    if (this.wishes.isNumbered) return `${String(pid).padEnd(5)} `;
    return Object.keys(this.seen.cpuUs).length > 1 ? `[pid ${String(pid).padStart(5)}] ` : '';
  }
}
