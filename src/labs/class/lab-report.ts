/** A real-mode student's progress in the open lab, as the page reports it to the backend. */
import * as z from 'zod/mini';
import { CELL } from './sheet.ts';

/** Students post their reports here, and teachers get all of them. */
export const PROGRESS_PATH = '/class/progress';

export const REPORT_LIMITS = { bytes: 64 * 1024, steps: 50, per10Seconds: 20 } as const;

export const LAB_REPORT = z.object({
  /** The ID of a built-in lab, or '' if none is open. */
  lab: z.string().check(z.regex(/^[\w-]{0,64}$/)),
  /** One cell for each step of the lab. */
  cells: z.array(CELL).check(z.maxLength(REPORT_LIMITS.steps)),
});
export type LabReport = z.infer<typeof LAB_REPORT>;

/** The latest reports, by the ID of the student's cluster. */
export type LabReports = Readonly<Record<string, LabReport>>;
