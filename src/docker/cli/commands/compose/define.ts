/**
 * Helpers for declaring `docker compose` commands (docker/compose: cmd/compose). Their help shows flag
 * defaults as pflag does, and they all take `--dry-run`.
 */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { ArgsRule, Command, Flag } from '../../command.ts';
import { anyArgs } from '../../command.ts';
import { runCompose, type Session } from '../../compose/converge/session.ts';

const SHOWN_BARE: readonly string[] = ['bool', 'int'];

/** Adds the flag's default value to its help. */
export function withPreset(flag: Flag): Flag {
  const { preset, type, help } = flag;
  if (preset === undefined || /\(default[^)]*\)$/.test(help)) return flag;
  const shown = SHOWN_BARE.includes(type) ? preset : JSON.stringify(preset);
  return { ...flag, help: `${help} (default ${shown})` };
}

export const DRY_RUN: Flag = {
  name: 'dry-run',
  type: 'bool',
  help: 'Execute command in dry run mode',
};

interface ComposeCommand extends Omit<Command, 'kind' | 'args' | 'flags' | 'run'> {
  readonly args?: ArgsRule;
  readonly flags?: readonly Flag[];
  readonly run: (session: Session) => Sys<number | void>;
}

export function composeCommand({ args, flags = [], run, ...rest }: ComposeCommand): Command {
  return {
    ...rest,
    kind: 'command',
    args: args ?? anyArgs,
    flags: [...flags.map(withPreset), DRY_RUN],
    run: (c) => runCompose(c, run),
  };
}
