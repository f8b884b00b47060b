/** Descriptions of how a release changes a command's flags and help text. */
import { wordTable } from '../../lib/base/index.ts';

/** A flag added in a release. */
export interface AddedFlag {
  readonly name: string;
  readonly short?: string;
  readonly type:
    | 'bool'
    | 'int'
    | 'string'
    | 'strings'
    | 'map'
    | 'duration'
    | 'bytes'
    | 'list'
    | 'stringArray'
    | 'ip'
    | 'ipSlice'
    | 'ipNetSlice';
  readonly help: string;
  readonly preset?: string;
  readonly check?: 'not-negative' | 'size';
  /** The name of the "not simulated" notice that using this flag raises (api/notices.ts). */
  readonly notice?: 'apiSocket' | 'option' | 'platformVariant';
  /** The help lists the flag only on a swarm manager. */
  readonly onManagers?: true;
  /** The deprecation advice, if the flag is deprecated but still accepted. */
  readonly deprecated?: string;
}

/** The ways in which a CLI command differs from its form in the oldest supported Docker release. */
export interface CommandChange {
  /**
   * The command's description in its group's command list. Also the first sentence of the command's own help
   * if there is no `long`.
   */
  readonly summary?: string;
  readonly long?: string;
  /** The command's help no longer shows examples. */
  readonly dropsExamples?: true;
  /**
   * `isHidden`: the command is hidden from the help. `isMissing`: the command doesn't exist in this release.
   */
  readonly isHidden?: true;
  readonly isMissing?: boolean;
  /** The width of the names in a group's help, if a hidden command that isn't simulated is the longest. */
  readonly nameWidth?: number;
  readonly aliases?: readonly string[];
  /** The aliases shown in the command's help. Set only if the help doesn't show all of them. */
  readonly listedAliases?: readonly string[];
  /** Help text for flags, by name. */
  readonly help?: Readonly<Record<string, string>>;
  /** The value type that the help text shows for each flag, keyed by flag name. */
  readonly takes?: Readonly<Record<string, string>>;
  /** Flags that still work but are no longer shown. */
  readonly hidden?: readonly string[];
  /** Hidden flags that also print deprecation advice each time they are used. */
  readonly deprecated?: Readonly<Record<string, string>>;
  readonly gone?: readonly string[];
  readonly added?: readonly AddedFlag[];
}

type Changes = Readonly<Record<string, CommandChange>>;

function combined(earlier: CommandChange, later: CommandChange): CommandChange {
  const kept = (earlier.added ?? []).filter(({ name }) => !later.gone?.includes(name));
  return {
    ...earlier,
    ...later,
    help: { ...earlier.help, ...later.help },
    takes: { ...earlier.takes, ...later.takes },
    deprecated: { ...earlier.deprecated, ...later.deprecated },
    hidden: [...(earlier.hidden ?? []), ...(later.hidden ?? [])],
    gone: [...(earlier.gone ?? []), ...(later.gone ?? [])],
    added: [...kept, ...(later.added ?? [])],
  };
}

/**
 * Adds a release's changes to those of the previous release. To change a flag that the previous release added,
 * list it in both `gone` and `added`.
 */
export function amended(earlier: Changes, later: Changes): Changes {
  const all = { ...earlier };
  for (const [words, change] of Object.entries(later))
    all[words] = combined(earlier[words] ?? {}, change);
  return wordTable(all);
}
