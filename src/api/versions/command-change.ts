/** Types that describe how a release changes a command's flags and help text. */

/** A flag added in a release. */
export interface AddedFlag {
  readonly name: string;
  readonly short?: string;
  readonly type: 'bool' | 'int' | 'string' | 'strings' | 'map' | 'duration' | 'bytes' | 'list';
  readonly help: string;
  readonly check?: 'not-negative';
  /** The flag is accepted but has no effect here. */
  readonly accepted?: true;
  /** The help lists it only on a swarm manager. */
  readonly onManagers?: true;
  /** The deprecation advice, if the flag is deprecated but still accepted. */
  readonly deprecated?: string;
}

/** A command's differences from the oldest release. */
export interface CommandChange {
  /**
   * The description in its group's command list. Also the first sentence of its own help if there is no
   * `long`.
   */
  readonly summary?: string;
  readonly long?: string;
  /** Its examples are no longer shown. */
  readonly dropsExamples?: true;
  /** The command is hidden from the help or, for the next field, doesn't exist in this release. */
  readonly isHidden?: true;
  readonly isMissing?: true;
  readonly aliases?: readonly string[];
  /** The aliases that the help lists, if it omits some. */
  readonly listedAliases?: readonly string[];
  /** Help text for flags, by name. */
  readonly help?: Readonly<Record<string, string>>;
  /** The value type that the help shows for flags, by name. */
  readonly takes?: Readonly<Record<string, string>>;
  /** Flags that still work but are no longer shown. */
  readonly hidden?: readonly string[];
  /** Hidden flags that also print deprecation advice each time they are used. */
  readonly deprecated?: Readonly<Record<string, string>>;
  readonly gone?: readonly string[];
  readonly added?: readonly AddedFlag[];
}
