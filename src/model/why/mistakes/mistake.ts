/** A mistake in a Compose or stack file: its line, what Docker took that line to mean, and what to do. */

export type Reading =
  // The characters
  | 'encoding'
  | 'tab'
  | 'odd-space'
  | 'typographic'
  | 'unclosed'
  | 'symbol'
  // The line's place
  | 'unaligned'
  | 'continued'
  | 'top-level'
  | 'service-name'
  | 'inside'
  // The line's role
  | 'not-key'
  | 'not-item'
  | 'text'
  | 'item'
  | 'pair'
  | 'empty'
  // Its key
  | 'unknown-key'
  | 'unknown-top-key'
  | 'duplicate'
  | 'incomplete'
  | 'no-image'
  // Its value
  | 'not-text'
  | 'quoted'
  | 'no-unit'
  | 'bytes'
  | 'volume-name'
  | 'variable'
  | 'unset'
  | 'undeclared'
  | 'in-profile'
  | 'unknown-anchor'
  | 'version'
  | 'value'
  | 'refused'
  | 'syntax';

export type Remedy =
  | 'none'
  /** Docker's own error is all that there is to add. */
  | 'error'
  | 'spaces'
  | 'retype'
  | 'indent'
  | 'indent-under'
  | 'move-under'
  | 'move-under-build'
  | 'move-to-top'
  | 'add-parent'
  | 'dash-space'
  | 'colon-space'
  | 'colon'
  | 'dash'
  | 'no-dash'
  | 'equals'
  | 'write'
  | 'rename'
  | 'similar'
  | 'declare'
  | 'declare-or-bind'
  | 'bind'
  | 'merge'
  | 'remove'
  | 'fill'
  | 'takes-list'
  | 'takes-keys'
  | 'takes-value'
  | 'choose';

/** The values of a mistake's two sentences. It is flat, because Why? saves it as a fact. */
export interface Remark {
  readonly line: number;
  readonly reading: Reading;
  readonly remedy: Remedy;
  /** The key or text in question. */
  readonly text: string;
  /** The key that Docker reads it under. */
  readonly owner?: string;
  /** Another line that has a part in it. */
  readonly other?: number;
  /** The text, name or place that it should have. */
  readonly to?: string;
  readonly spaces?: number;
}

export interface Mistake extends Remark {
  readonly path: string;
}

/** Whether more is known than the line at which Docker gave up. */
export const isExplained = ({ reading, remedy }: Remark): boolean =>
  reading === 'refused' || (remedy !== 'error' && (remedy !== 'none' || reading !== 'syntax'));
