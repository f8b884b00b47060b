/** The lab editor's stored draft, and the earlier drafts that another text has replaced. */
import { create } from 'zustand';
import { ownKey } from '../../kit/own-storage.ts';
import STARTER from './starter.md?raw';

const CURRENT = ownKey('drydock.draft');
const EARLIER = ownKey('drydock.earlier-drafts');
const EARLIER_MAX = 20;

/** Newest first. */
export const useEarlierDrafts = create<readonly string[]>(() => []);
/** The stored draft as this tab last saw it. */
let seen: string | null = null;

function storedEarlier(): readonly string[] {
  const texts: unknown = JSON.parse(localStorage.getItem(EARLIER) ?? '[]');
  return Array.isArray(texts) ? texts.filter((text) => typeof text === 'string') : [];
}

export function readDraft(): string {
  try {
    seen = localStorage.getItem(CURRENT);
    useEarlierDrafts.setState(storedEarlier(), true);
  } catch {
    // Without storage a draft lives as long as its page.
  }
  return seen ?? STARTER;
}

export function storeDraft(text: string): void {
  try {
    const stored = localStorage.getItem(CURRENT);
    // Another tab has written its own draft.
    if (stored !== null && stored !== seen) setAside(stored, text);
    localStorage.setItem(CURRENT, text);
    seen = text;
  } catch {
    // As above.
  }
}

/** Keeps the draft `text`, which `next` is about to replace. */
export function setAside(text: string, next: string): void {
  const withText = (earlier: readonly string[]) =>
    [...new Set([text, ...earlier])]
      .filter((each) => each !== next && each !== STARTER && each.trim() !== '')
      .slice(0, EARLIER_MAX);
  let texts = withText(useEarlierDrafts.getState());
  try {
    texts = withText([...storedEarlier(), ...texts]);
    localStorage.setItem(EARLIER, JSON.stringify(texts));
  } catch {
    // As above.
  }
  useEarlierDrafts.setState(texts, true);
}
