/** The user's changes to a stack, in the tab's storage, so that a reload keeps them. */
import * as z from 'zod/mini';
import type { StackInput } from '../../../model/stack/index.ts';
import { ownKey } from '../../kit/own-storage.ts';
import { packStack, unpackStack } from './stack-link.ts';

export interface Edits {
  /** The input before each applied fix. */
  readonly history: readonly StackInput[];
  /** Text that was typed but not played yet, with the file's text that it started from. */
  readonly drafts: readonly (readonly [original: string, draft: string])[];
}

export const NO_EDITS: Edits = { history: [], drafts: [] };

const STORED = ownKey('drydock.stack-edits');
const EDITS = z.object({
  history: z.array(z.string()),
  drafts: z.array(z.tuple([z.string(), z.string()])),
});

/** A keystroke stores the history again, and packing it is slow. */
const packed = new WeakMap<StackInput, string>();

export function storeEdits({ history, drafts }: Edits): void {
  for (const input of history) if (!packed.has(input)) packed.set(input, packStack(input));
  try {
    const texts = history.map((input) => packed.get(input));
    sessionStorage.setItem(STORED, JSON.stringify({ history: texts, drafts }));
  } catch {
    // Without storage, the changes last as long as the page.
  }
}

export function storedEdits(): Edits {
  try {
    const { history, drafts } = EDITS.parse(JSON.parse(sessionStorage.getItem(STORED) ?? ''));
    return { history: history.flatMap((text) => unpackStack(text) ?? []), drafts };
  } catch {
    return NO_EDITS;
  }
}
