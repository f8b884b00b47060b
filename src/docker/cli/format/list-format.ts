/**
 * Which format a list is printed in: `--format`, else the one of `~/.docker/config.json`, else the
 * command's own table (docker/cli: `NewContainerFormat` and its like).
 */
import { inRelease } from '../release';
import { JSON_IS_A_FORMAT } from '../../../api/versions';
import type { Sys } from '../../../linux/kernel';
import { readConfig } from '../config-file';
import type { Invocation } from '../invocation';

export interface ListFormats {
  /** What `table` stands for. */
  readonly table: string;
  /** What `--quiet` makes of it. */
  readonly quiet?: string;
  /** What `raw` stands for, and what `--quiet` makes of that. */
  readonly raw?: string;
  readonly rawQuiet?: string;
  /** Key of the configuration file, "psFormat". */
  readonly setting?: string;
}

export function* listFormat({ flags, env }: Invocation, formats: ListFormats): Sys<string> {
  const quiet = formats.quiet !== undefined && flags.bool('quiet');
  let given = flags.text('format');
  if (given === '' && !quiet && formats.setting !== undefined) {
    const configured = (yield* readConfig(env))[formats.setting];
    if (typeof configured === 'string') given = configured;
  }
  if (given === 'json') return templateOf(given);
  if (given === '' || given === 'table') return quiet ? formats.quiet : formats.table;
  if (given !== 'raw' || formats.raw === undefined) return given;
  return quiet ? (formats.rawQuiet ?? formats.raw) : formats.raw;
}

/** The template that `--format` means. */
export function templateOf(format: string): string {
  return format === 'json' && inRelease(JSON_IS_A_FORMAT) ? '{{json .}}' : format;
}
