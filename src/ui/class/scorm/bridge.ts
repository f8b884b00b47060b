/**
 * The interface between the two pages of a package. The launch page holds the LMS session, and shows the student's
 * page in a frame, so that the student's page can reload without ending the session.
 */
import type { LmsSession } from './session.ts';

export interface Bridge {
  /** The text of the assignment's file. */
  readonly assignment: string;
  /** The prefix of everything that this student stores in the browser for this assignment. */
  readonly scope: string;
  /** Undefined if the package wasn't opened by an LMS. */
  readonly session: LmsSession | undefined;
}

declare global {
  interface Window {
    /** Set in both pages of a SCORM package, and nowhere else. */
    drydockPackage?: Bridge | undefined;
  }
}
