/**
 * Format selection for lists: `--format`, else the setting in `~/.docker/config.json`, else the command's
 * default table (docker/cli: `NewContainerFormat` and similar).
 */
import { inRelease } from '../release.ts';
import { JSON_IS_A_FORMAT } from '../../../api/versions/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { readConfig } from '../config-file.ts';
import type { Invocation } from '../invocation.ts';

export interface ListFormats {
  /** The template for `--format table`. */
  readonly table: string;
  /** The template for `--quiet`. */
  readonly quiet?: string;
  /** The templates for `--format raw`, without and with `--quiet`. */
  readonly raw?: string;
  readonly rawQuiet?: string;
  /** The config file key, such as "psFormat". */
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

/** Expands a `--format` value to its template. */
export function templateOf(format: string): string {
  return format === 'json' && inRelease(JSON_IS_A_FORMAT) ? '{{json .}}' : format;
}
