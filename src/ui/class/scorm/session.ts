/**
 * One SCORM 1.2 session. The LMS keeps the steps that have passed in this attempt, so the score never goes down.
 *
 * A commit's result proves little. Moodle answers "true" after a network error, and it posts a value only when the
 * value changes, even if the last post failed.
 */
import type { Assignment } from '../../../labs/class/index.ts';

export interface ScormApi {
  LMSInitialize(empty: ''): unknown;
  LMSGetValue(name: string): unknown;
  LMSSetValue(name: string, value: string): unknown;
  LMSCommit(empty: ''): unknown;
  LMSFinish(empty: ''): unknown;
}

/** A failed commit is retried at most this often, because most LMSs block the page while they commit. */
export const RETRY_MS = 15_000;

/** Looks in the parent frames, and then in each opener and its parents. */
export function findApi(start: Window): ScormApi | undefined {
  const windows = new Set([start]);
  for (const each of windows) {
    try {
      const { API } = each as { API?: ScormApi };
      if (API?.LMSInitialize) return API;
    } catch {
      // A window of another origin. Its parent and opener can still be read.
    }
    const next = (each.parent === each ? each.opener : each.parent) as Window | null;
    if (next) windows.add(next);
  }
  return undefined;
}

/** The standard asks for the string "true", but some LMSs return a boolean. */
const succeeded = (result: unknown) => String(result) === 'true';

/** A CMITimespan, such as 0001:02:03. */
function timespan(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const pad = (value: number, width = 2) => String(Math.floor(value)).padStart(width, '0');
  return `${pad(seconds / 3600, 4)}:${pad((seconds / 60) % 60)}:${pad(seconds % 60)}`;
}

/** `confirmed`: the LMS had this score at launch. `sent`: no failure was noticed. */
export type Delivery = 'confirmed' | 'sent' | 'failed';
export type LmsTerms = Pick<Assignment, 'id' | 'exam' | 'passingScore'>;
type Values = Readonly<Record<string, string>>;

const STATUS = 'cmi.core.lesson_status';
const SCORE = 'cmi.core.score.raw';
const SUSPEND_DATA = 'cmi.suspend_data';

export class LmsSession {
  private readonly api: ScormApi;
  private readonly isReachable: () => Promise<boolean>;
  readonly studentId: string;
  /** In the order "First Last". An LMS gives "Last, First". */
  readonly studentName: string;
  /** Identifies the attempt in every browser. It is empty if the LMS's data doesn't tell attempts apart. */
  readonly attempt: string;
  readonly isExam: boolean;
  readonly passingScore: number | undefined;
  readonly hasCredit: boolean;
  /** The open lab and step, such as "2.5". */
  location: string;
  /** Whether the LMS has been told of this attempt, as far as the page can see. */
  hasReachedLms = false;
  isFinished = false;
  /** One digit for each counted step: 1 if it has passed. An assignment has at most 200. */
  private steps: string;
  /** False in an exam, and if only open questions count. The LMS then gets only the completion status. */
  private hasScore: boolean;
  private readonly id: string;
  private readonly atLaunch: { readonly status: string; readonly score: number };
  private readonly startedAt = performance.now();
  private savedAt: number | undefined;
  private hasFailed = false;
  /** A new score is sent a second time, in case it was lost unnoticed. */
  private owesRepeat = false;
  /** Whether the student has clicked Finish. */
  private isEnding = false;

  /** Undefined if the LMS refuses to start a session. `isReachable` tests the connection to the LMS's server. */
  static start(api: ScormApi, terms: LmsTerms, isReachable: () => Promise<boolean>) {
    return succeeded(api.LMSInitialize('')) ? new LmsSession(api, terms, isReachable) : undefined;
  }

  private constructor(api: ScormApi, terms: LmsTerms, isReachable: () => Promise<boolean>) {
    this.api = api;
    this.isReachable = isReachable;
    const get = (name: string) => String((api.LMSGetValue(name) as string | null) ?? '');
    this.id = terms.id;
    this.isExam = terms.exam !== undefined;
    this.hasScore = !this.isExam;
    this.studentName = get('cmi.core.student_name').replace(/^([^,]*),(.*)$/, '$2 $1');
    this.studentId = get('cmi.core.student_id') || this.studentName;
    this.hasCredit = get('cmi.core.credit') !== 'no-credit';
    // Some LMSs let the teacher change the package's passing score.
    const passingScore = Number(get('cmi.student_data.mastery_score')) || terms.passingScore;
    this.passingScore = this.isExam ? undefined : passingScore;
    // If the teacher has replaced the package, the data is about another assignment.
    const [, id, steps = '', attempt = ''] = /^(\w+):([01]*):?(\w*)/.exec(get(SUSPEND_DATA)) ?? [];
    const isOurs = id === terms.id;
    const isNew = this.hasCredit && get('cmi.core.entry') === 'ab-initio';
    this.attempt = isOurs ? attempt : isNew ? Math.random().toString(36).slice(2, 10) : '';
    this.steps = isOurs ? steps : '';
    this.location = isOurs ? get('cmi.core.lesson_location') : '';
    this.atLaunch = { status: isOurs ? get(STATUS) : '', score: Number(get(SCORE)) };
  }

  /** The number of steps that have passed, in any browser. */
  get passed(): number {
    return this.steps.replaceAll('0', '').length;
  }

  /** Whether the counted step with this index has passed, in any browser. */
  hasPassed(index: number): boolean {
    return this.steps[index] === '1';
  }

  get delivery(): Delivery {
    if (this.hasFailed) return 'failed';
    return this.score === this.atLaunch.score ? 'confirmed' : 'sent';
  }

  /** `passed` has an entry for each step of the score. Call this regularly, because it also retries. */
  async report(passed: readonly boolean[], location = this.location): Promise<void> {
    if (this.isFinished) return;
    const { score, savedAt } = this;
    this.hasScore &&= passed.length > 0;
    const digits = passed.map((is, i) => (is || this.hasPassed(i) ? '1' : '0'));
    const steps = this.isExam ? '' : digits.join('');
    const isNew = savedAt === undefined || steps !== this.steps || location !== this.location;
    const isDue = (this.hasFailed || this.owesRepeat) && performance.now() - savedAt! >= RETRY_MS;
    if (!isNew && !isDue) return;
    this.steps = steps;
    this.location = location;
    this.owesRepeat = this.score !== score || (this.owesRepeat && !isDue);
    this.save(isDue);
    await this.checkConnection();
  }

  /** Ends the attempt. If the result may not have arrived, the session stays open instead. */
  async finish(): Promise<void> {
    if (this.isFinished) return;
    this.isEnding = true;
    this.save(true);
    await this.checkConnection();
    if (this.hasFailed) this.isEnding = false;
    else this.leave();
  }

  /** Ends the session. Unless the student has finished, the next launch continues the attempt. */
  leave(): void {
    if (this.isFinished) return;
    this.save(false);
    this.isFinished = true;
    if (!succeeded(this.api.LMSFinish(''))) this.hasFailed = true;
  }

  private get score(): number {
    return this.passed && Math.floor((100 * this.passed) / this.steps.length);
  }

  private status(): string {
    const { score, passingScore, isEnding } = this;
    const { status } = this.atLaunch;
    if (!this.hasScore) return isEnding || status === 'completed' ? 'completed' : 'incomplete';
    if (status === 'passed') return status;
    if (passingScore === undefined) return score === 100 ? 'completed' : 'incomplete';
    // Moodle ends the attempt at "passed" or "failed", even with "suspend", so a student could earn no more.
    if (score === 100 || (isEnding && score >= passingScore)) return 'passed';
    return isEnding || status === 'failed' ? 'failed' : 'incomplete';
  }

  private values(): Values {
    const status = this.status();
    return {
      [SUSPEND_DATA]: `${this.id}:${this.steps}:${this.attempt}`,
      'cmi.core.lesson_location': this.location,
      [STATUS]: status,
      // Merely opening a new attempt must not replace an earlier grade with 0.
      ...((this.passed > 0 || (this.isEnding && this.hasScore)) && {
        'cmi.core.score.min': '0',
        'cmi.core.score.max': '100',
        [SCORE]: String(this.score),
      }),
      'cmi.core.session_time': timespan(performance.now() - this.startedAt),
      // After any other exit than "suspend", an LMS may start a new attempt at the next launch.
      'cmi.core.exit': this.isEnding && status !== 'incomplete' ? '' : 'suspend',
    };
  }

  private save(isRepeat: boolean): void {
    const values = this.values();
    if (isRepeat || this.hasFailed) this.commit(nudged(values));
    this.hasFailed = !this.commit(values);
    this.savedAt = performance.now();
  }

  private commit(values: Values): boolean {
    try {
      const results = Object.entries(values).map(([name, text]) =>
        this.api.LMSSetValue(name, text),
      );
      return [...results, this.api.LMSCommit('')].every(succeeded);
    } catch {
      // The LMS's window was closed, or its request failed.
      return false;
    }
  }

  private async checkConnection(): Promise<void> {
    if (!(await this.isReachable())) this.hasFailed = true;
    this.hasReachedLms ||= !this.hasFailed;
  }
}

/**
 * Slightly different values. Committing these first makes the real ones count as changed. Moodle compares
 * scores as numbers, so "100.0" wouldn't do.
 */
function nudged(values: Values): Values {
  const scores = Object.entries(values)
    .filter(([name]) => name.startsWith('cmi.core.score.'))
    .map(([name, value]) => [name, Math.abs(Number(value) - 0.01).toFixed(2)] as const);
  return {
    ...Object.fromEntries(scores),
    [SUSPEND_DATA]: `${values[SUSPEND_DATA]}:`,
    [STATUS]: 'incomplete',
    'cmi.core.lesson_location': `${values['cmi.core.lesson_location']}.`,
    'cmi.core.exit': 'suspend',
  };
}
