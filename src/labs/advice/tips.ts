/** Tips as data. `tip-words.ts` has their sentences. */

type Named<Kind> = { readonly kind: Kind; readonly name: string };
type Typo<Kind> = { readonly kind: Kind; readonly word: string; readonly meant: string };

/** The words in which a typed command differs from the step's. */
export interface Difference {
  readonly kind: 'step-continues' | 'step-also-has' | 'step-lacks' | 'step-differs';
  readonly own: string;
  readonly step: string;
}

export type Tip =
  | { readonly kind: 'open-quote' | 'pasted-prompt' | 'capital' | 'scale-pair' }
  | { readonly kind: 'container-shell' | 'host-redirect'; readonly node: string }
  | Named<'endless' | 'ignores-interrupt' | 'attached' | 'without-docker'>
  | Named<'placeholder' | 'token-without-swarm'>
  | Typo<'placeholder-example' | 'missing-space' | 'one-dash' | 'typographic-dash'>
  | (Typo<'unknown-command'> & { readonly group: string })
  | (Named<'token'> & { readonly leader: string })
  | Typo<'other-directory' | 'other-node' | 'bind-for-volume'>
  | Named<'volume-for-bind'>
  | (Named<'other-target'> & { readonly port: number; readonly exposed: number })
  | Difference;
