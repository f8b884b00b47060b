/** How a release changes a command: its flags, and what its help says. */

/** A flag that came with a release. */
export interface AddedFlag {
  readonly name: string;
  readonly short?: string;
  readonly type: 'bool' | 'int' | 'string' | 'strings' | 'map' | 'duration' | 'bytes' | 'list';
  readonly help: string;
  readonly check?: 'not-negative';
  /** Taken, and without effect here. */
  readonly accepted?: true;
  /** Help lists it only on a manager of a swarm. */
  readonly onManagers?: true;
  /** What to do instead, where it is only still taken. */
  readonly deprecated?: string;
}

/** How a command differs from that of the oldest release. */
export interface CommandChange {
  /** In the list of its group; also its own first sentence where there is no `long`. */
  readonly summary?: string;
  readonly long?: string;
  /** Its examples are no longer shown. */
  readonly dropsExamples?: true;
  /** The help does not list it, or, in a release before it, it is not there at all. */
  readonly isHidden?: true;
  readonly isMissing?: true;
  readonly aliases?: readonly string[];
  /** Those that help lists, where it leaves some out. */
  readonly listedAliases?: readonly string[];
  /** Help of flags, by name. */
  readonly help?: Readonly<Record<string, string>>;
  /** What help says that flags take, by name. */
  readonly takes?: Readonly<Record<string, string>>;
  /** Flags that still work and are shown no more. */
  readonly hidden?: readonly string[];
  /** The same, and each use is answered with what to do instead. */
  readonly deprecated?: Readonly<Record<string, string>>;
  readonly gone?: readonly string[];
  readonly added?: readonly AddedFlag[];
}
