/** The state that the editor's build preview shares with the adviser. */
import { create } from 'zustand';
import type { Improvement } from '../../../model/build-preview/index.ts';

export interface Offer {
  readonly path: string;
  readonly improvement: Improvement;
  /** Unset once the files have changed since the trial. */
  readonly apply?: (() => void) | undefined;
}

interface PreviewState {
  /** What the open lab allows beyond a build's own output: marks for mistakes and hidden files, or also offers. */
  readonly help: 'none' | 'hints' | 'offers';
  readonly offer?: Offer | undefined;
  /** The kinds of dismissed offers, by the Dockerfile's path. */
  readonly dismissed: Readonly<Record<string, readonly Improvement['kind'][]>>;
}

export const usePreview = create<PreviewState>(() => ({ help: 'none', dismissed: {} }));

export const allowHelp = (help: PreviewState['help']): void => usePreview.setState({ help });
export const setOffer = (offer: Offer | undefined): void => usePreview.setState({ offer });

/** The message stays until the next trial ends, so that the editor doesn't change its width with each key. */
export const expireOffer = (): void =>
  usePreview.setState(({ offer }) => ({ offer: offer && { ...offer, apply: undefined } }));

export const dismissOffer = ({ path, improvement }: Offer): void =>
  usePreview.setState(({ dismissed }) => ({
    offer: undefined,
    dismissed: { ...dismissed, [path]: [...(dismissed[path] ?? []), improvement.kind] },
  }));
