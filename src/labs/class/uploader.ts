/**
 * The identity of an uploader, as a learning management system (LMS) writes it into the paths of its downloads.
 */
import * as z from 'zod/mini';

export const UPLOADER = z.object({
  lms: z.enum(['moodle', 'canvas', 'blackboard']),
  /**
   * Canvas's user ID or anonymous ID, Blackboard's username, or Moodle's participant number, which differs in each
   * assignment. For a group, Moodle writes the group's name and ID instead, and nothing in the path says so.
   */
  id: z.string(),
  /** Canvas writes "Núñez, Ana" as "núñezana". Blackboard gives only the username. */
  name: z.string(),
  isLate: z.optional(z.boolean()),
});
export type Uploader = z.infer<typeof UPLOADER>;

export interface Origin {
  readonly uploader: Uploader;
  /** The zip file or folder that holds the uploads of the whole class. */
  readonly download: string;
  /** Whether the LMS made this file itself. */
  readonly isReceipt: boolean;
}

/** The patterns for one part of a path, most distinctive first. */
const LAYOUTS = [
  ['moodle', /^(?<name>[^_]+)_(?:(?<id>\d+)_)?assignsubmission_(?:file|(?<receipt>[a-z]+))/],
  ['blackboard', /_(?<id>[^_]+)_attempt_\d{4}(?:-\d\d){5}(?:_|(?<receipt>\.txt$))/],
  [
    'canvas',
    /^(?<late>LATE_)?(?<id>anon_[A-Za-z\d]+)_(?:[1-9]\d*_|(?<receipt>(?:text|link)\.html$))/,
  ],
  [
    'canvas',
    /^(?<name>[\p{Ll}\p{Lo}\p{Lm}\p{M}\d]+)(?<late>_LATE|_late)?_(?<id>[1-9]\d*)_(?:[1-9]\d*_|(?<receipt>(?:text|link)\.html$))/u,
  ],
] as const;

/** Moodle's word for a student whose name is hidden, in the languages of the sheets that Drydock reads. */
const PARTICIPANT = /^(participante?|teilnehmer.?in|参与[人者])$/i;

/** Whether the LMS hides the uploader's name. */
export const isAnonymous = ({ lms, id, name }: Uploader): boolean =>
  lms === 'moodle' ? PARTICIPANT.test(name.trim()) : lms === 'canvas' && id.startsWith('anon_');

/** The outermost match counts, because students name the files and folders inside it. */
export function originOf(path: string): Origin | undefined {
  const parts = path.normalize('NFC').split(/[\\/]/);
  const firstZip = parts.findIndex((part) => /\.zip$/i.test(part));
  for (const [i, part] of parts.entries()) {
    // Canvas makes no folders, and its pattern would also match a teacher's `cs_101_2027_hw.zip`.
    const isUpload = i !== firstZip && (i === parts.length - 1 || /\.zip$/i.test(part));
    for (const [lms, pattern] of LAYOUTS) {
      const found = pattern.exec(part)?.groups;
      if (!found || (lms === 'canvas' && !isUpload)) continue;
      // Moodle's default group has no ID.
      const { id = '', name, late, receipt } = found;
      const uploader = { lms, id, name: name ?? id, ...(late && { isLate: true }) };
      return { uploader, download: parts.slice(0, i).join('/'), isReceipt: receipt !== undefined };
    }
  }
  return undefined;
}
