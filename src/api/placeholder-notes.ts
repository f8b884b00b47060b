/**
 * The "not simulated" warnings (notes) that placeholder compilers print when they succeed without compiling.
 * A build that hides its step output repeats the warnings at the end, so that success isn't mistaken for a
 * real compilation.
 */
import { english } from '../lib/base/index.ts';
import { PLACEHOLDER_OFFER } from './placeholders.ts';

const NOTE = /\b[\w+-]+: not simulated: (?:compiling|type checking)\b[^\n\u001b]*/g;

/**
 * The response header that carries the "not simulated" warnings of `docker build --quiet` with the classic
 * builder, URL-encoded. They can't go in the body, because real clients would print them as the image ID.
 */
export const NOTES_HEADER = 'Drydock-Notes';

/** Returns the `known` "not simulated" warnings, plus any new ones found in `output`. */
export const withNotes = (known: readonly string[], output: string): readonly string[] =>
  output.includes('not simulated')
    ? [...new Set([...known, ...(output.match(NOTE) ?? [])])]
    : known;

/** A program that lacks only a type check runs as it would with one. */
export const isTypeCheckNote = (note: string): boolean =>
  /^[\w+-]+: not simulated: type checking\b/.test(note);

/** The image label that lists what the build didn't compile, check, run or download. */
export const NOTES_LABEL = 'drydock.not-simulated';
const SEPARATOR = ' | ';

interface Labeled {
  readonly Labels?: Readonly<Record<string, string>> | null | undefined;
}

export const notesOf = (config: Labeled | undefined): readonly string[] =>
  config?.Labels?.[NOTES_LABEL]?.split(SEPARATOR) ?? [];

/** Adds notes to the label in an image's config. */
export function labeled<Config extends Labeled>(config: Config, notes: readonly string[]): Config {
  if (notes.length === 0) return config;
  const all = new Set([
    ...notesOf(config),
    ...notes.map((note) => note.replaceAll(SEPARATOR, '|')),
  ]);
  return { ...config, Labels: { ...config.Labels, [NOTES_LABEL]: [...all].join(SEPARATOR) } };
}

/** Builds the note for an image that lacks files that it would have in real Docker. */
export const incomplete = (why: string): string => english`incomplete: ${why}`;
export const isIncomplete = (notes: readonly string[]): boolean =>
  notes.some((note) => note.startsWith(incomplete('')));

/** The start of the line that is printed for a command that was skipped because it can't run. */
export const SKIPPED = 'placeholder: skipped ';

/** The subject of the notice that a pull built its image from source code. */
export const BUILT_NOTICE = 'docker pull';

/** The notice that lists the notes of a built image. */
export const noticeOfNotes = (tag: string | undefined, notes: readonly string[]) => ({
  subject: tag ? `Image ${tag}` : 'Built image',
  text: `${notes.join('; ')}.`,
});

/** The notes that a notice lists, if it was made by `noticeOfNotes`. */
export const notesInNotice = ({ subject, text }: ReturnType<typeof noticeOfNotes>) =>
  /^(Image |Built image$)/.test(subject) ? text.replace(/\.$/, '').split('; ') : undefined;

/**
 * Whether a notice offers a placeholder or reports the use of one. Archived simulator builds send only a notice's
 * English text, so this is the one place that reads its kind from that text.
 */
export function noticeKind(
  notice: ReturnType<typeof noticeOfNotes>,
): 'offer' | 'placeholder' | 'other' {
  if (notice.text.endsWith(PLACEHOLDER_OFFER)) return 'offer';
  return notesInNotice(notice) || /placeholder|skipped/.test(notice.text) ? 'placeholder' : 'other';
}
