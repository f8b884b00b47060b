/** Notes that float over the page. One shows at a time, and the others wait their turn. */
import { useId, useLayoutEffect, type HTMLAttributes } from 'react';
import { create } from 'zustand';

/** An urgent note needs an answer, and a minor one only says what the page is doing. */
const RANKS = ['urgent', 'usual', 'minor'] as const;
type Rank = (typeof RANKS)[number];

/** Newest first. */
const useQueue = create<readonly { readonly id: string; readonly rank: Rank }[]>(() => []);

/** The ID of the note that is shown: the newest of the highest rank. */
export const useShownNote = (): string | undefined =>
  useQueue((queue) => RANKS.flatMap((rank) => queue.filter((note) => note.rank === rank))[0]?.id);

/** Whether a note may show. `subject` is undefined while there is none, and a new one counts as a new note. */
export function useTurn(subject: string | undefined, rank: Rank = 'usual'): boolean {
  const id = useId();
  useLayoutEffect(() => {
    if (subject === undefined) return undefined;
    useQueue.setState((queue) => [{ id, rank }, ...queue], true);
    return () => useQueue.setState((queue) => queue.filter((note) => note.id !== id), true);
  }, [id, subject, rank]);
  return useShownNote() === id;
}

interface Props extends HTMLAttributes<HTMLDivElement> {
  readonly rank?: Rank;
  readonly subject?: string;
}

export function Note({ rank, subject = '', className = '', ...attributes }: Props) {
  return useTurn(subject, rank) && <div className={`corner-note ${className}`} {...attributes} />;
}
