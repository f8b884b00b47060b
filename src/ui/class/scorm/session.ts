/** One SCORM 1.2 session. The LMS keeps the steps that have ever passed, so the score never goes down. */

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

export class LmsSession {
  readonly studentId: string;
  /** In the order "First Last". An LMS gives "Last, First". */
  readonly studentName: string;
  /** The open lab and step, such as "2.5". */
  location: string;
  /** Whether the LMS has accepted the latest progress. */
  isSaved = true;
  /** One digit for each counted step: 1 if it has passed. An assignment has at most 200. */
  private steps: string;
  private readonly hasPassed: boolean;
  private readonly startedAt = performance.now();
  private savedAt = 0;
  private isFinished = false;

  /** Undefined if the LMS refuses to start a session. */
  static start(api: ScormApi, assignmentId: string): LmsSession | undefined {
    return succeeded(api.LMSInitialize('')) ? new LmsSession(api, assignmentId) : undefined;
  }

  private constructor(
    private readonly api: ScormApi,
    private readonly assignmentId: string,
  ) {
    const get = (name: string) => String((api.LMSGetValue(name) as string | null) ?? '');
    this.studentName = get('cmi.core.student_name').replace(/^([^,]*),(.*)$/, '$2 $1');
    this.studentId = get('cmi.core.student_id') || this.studentName;
    // If the teacher has replaced the package, the data is about another assignment.
    const [, id, steps = ''] = /^(\w+):([01]*)$/.exec(get('cmi.suspend_data')) ?? [];
    const isOurs = id === assignmentId;
    this.steps = isOurs ? steps : '';
    this.location = isOurs ? get('cmi.core.lesson_location') : '';
    this.hasPassed = isOurs && get('cmi.core.lesson_status') === 'passed';
  }

  /** The number of steps that have passed, in any browser. */
  get passed(): number {
    return this.steps.replaceAll('0', '').length;
  }

  /** `passed` has an entry for each counted step. */
  report(passed: readonly boolean[], location = this.location): void {
    const steps = passed.map((is, i) => (is || this.steps[i] === '1' ? '1' : '0')).join('');
    const isNew = steps !== this.steps || location !== this.location;
    this.steps = steps;
    this.location = location;
    if (isNew || (!this.isSaved && performance.now() - this.savedAt >= RETRY_MS)) this.save();
  }

  finish(): void {
    if (this.isFinished) return;
    this.save();
    this.isFinished = true;
    this.api.LMSFinish('');
  }

  /** Each commit is complete, because browsers may block the requests of a page that is closing. */
  private save(): void {
    if (this.isFinished) return;
    const { api, passed, steps } = this;
    const isComplete = passed > 0 && passed === steps.length;
    const values = {
      'cmi.suspend_data': `${this.assignmentId}:${steps}`,
      'cmi.core.lesson_location': this.location,
      // An LMS sets "passed" itself if the teacher gave it a mastery score.
      ...(!this.hasPassed && { 'cmi.core.lesson_status': isComplete ? 'completed' : 'incomplete' }),
      // Merely opening a new attempt must not replace an earlier grade with 0.
      ...(passed > 0 && {
        'cmi.core.score.min': '0',
        'cmi.core.score.max': '100',
        'cmi.core.score.raw': String(Math.floor((100 * passed) / steps.length)),
      }),
      'cmi.core.session_time': timespan(performance.now() - this.startedAt),
      // After any other exit, an LMS may start the next launch without the suspend data.
      'cmi.core.exit': 'suspend',
    };
    try {
      const results = Object.entries(values).map(([name, value]) => api.LMSSetValue(name, value));
      this.isSaved = [...results, api.LMSCommit('')].every(succeeded);
    } catch {
      // The LMS's window was closed, or its request failed.
      this.isSaved = false;
    }
    this.savedAt = performance.now();
  }
}
