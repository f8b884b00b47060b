/** An overlay: the verified translations of a PO file, by their English text. */
import { PoError, readPo, type Entry } from '../../i18n/po.ts';
import { memoized } from '../../lib/base/index.ts';
import { passageText } from '../format/passage-text.ts';
import { PLACEHOLDER } from '../format/placeholders.ts';
import type { Lab } from '../lab/lab.ts';
import { passageProblem } from './passage-problem.ts';

export type Overlay = (text: string) => string | undefined;
/** A substitution that was made in the lab's text, and so must be made in its translation. */
type Change = (text: string) => string;

const MAX_LENGTH = 1_000_000;

/** The entries that have a translation. Throws a `PoError`. */
export function readTranslation(po: string): Entry[] {
  // untranslated: for translators
  if (po.length > MAX_LENGTH)
    throw new PoError(1, 'A translation can have at most 1 million characters.');
  return readPo(po).filter(({ translation }) => translation !== '');
}

export function currentEntries(po: string): Entry[] {
  try {
    return readTranslation(po).filter(({ isStale }) => !isStale);
  } catch (error) {
    if (error instanceof PoError) return [];
    throw error;
  }
}

const isVerified = ({ source, translation }: Entry) => !passageProblem(source, translation);

/** Fills in the placeholders of a lab's variation. */
export const filledFor =
  ({ variation }: Lab): Change =>
  (text) =>
    text.replace(
      PLACEHOLDER,
      (whole, name: string) => variation?.values.get(name.toLowerCase()) ?? whole,
    );

/** A passage may have had any one of `changes`. The last one that fits applies. */
export function overlayOf(po: string, changes: readonly Change[] = [(text) => text]): Overlay {
  const entries = currentEntries(po);
  const bySource = new Map(
    changes.flatMap((change) =>
      entries.map((entry) => [change(entry.source), { entry, change }] as const),
    ),
  );
  return memoized(1024, (text: string) => {
    const found = bySource.get(passageText(text));
    return found && isVerified(found.entry) ? found.change(found.entry.translation) : undefined;
  });
}

const NODE = /\{(?:leader|node\d+)\}|\b(?:node|manager|worker)\d+\b/g;

/** Also translates captions as they were played, with the nodes that took each role. */
export function demoOverlayOf(po: string): Overlay {
  const exact = overlayOf(po);
  const shapeOf = (text: string) => text.replace(NODE, '\0');
  const byShape = new Map(currentEntries(po).map(({ source }) => [shapeOf(source), source]));
  return (text) => {
    const source = byShape.get(shapeOf(text)) ?? text;
    const roles: string[] = source.match(NODE) ?? [];
    const nodes = text.match(NODE) ?? [];
    return (
      exact(text) ?? exact(source)?.replace(NODE, (role) => nodes[roles.indexOf(role)] ?? role)
    );
  };
}
