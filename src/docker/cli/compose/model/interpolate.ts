/**
 * Variable interpolation over a whole file, with strings cast to the type their key expects (compose-go:
 * interpolation, loader).
 */
import {
  GoFloat,
  goQuote,
  newDict,
  parseAtoi,
  parseFloat64,
  parseInteger,
} from '../../../../lib/go-compat/index.ts';
import { CliError } from '../../errors.ts';
import { ValueError } from '../../value-error.ts';
import { InvalidTemplate, substitute, type Variables } from './template.ts';
import { isDict, placesOf, type TreePath, type Tree, type TreeDict } from './tree.ts';

type Warn = (text: string) => void;
type Cast = (text: string, warn: Warn) => Tree;

function number(parse: (text: string) => number | { readonly message: string }): Cast {
  return (text) => {
    const value = parse(text);
    if (typeof value !== 'number') throw new ValueError(value.message);
    return value;
  };
}
const toInt = number(parseAtoi);
const toInt64 = number((text) => parseInteger(text, 10));
const toFloat =
  (bits: 32 | 64): Cast =>
  (text) => {
    const value = parseFloat64(text);
    if (typeof value !== 'number') throw new ValueError(value.message);
    return new GoFloat(bits === 32 ? Math.fround(value) : value, bits);
  };

/** YAML 1.1 boolean words are still accepted in variables, with a warning. */
export function toBoolean(text: string, warn: Warn): boolean {
  const word = text.toLowerCase();
  if (word === 'true' || word === 'false') return word === 'true';
  const isYes = ['y', 'yes', 'on'].includes(word);
  if (!isYes && !['n', 'no', 'off'].includes(word))
    throw new ValueError(`invalid boolean: ${text}`);
  const instead = isYes ? 'true' : 'false';
  warn(`${goQuote(text)} for boolean is not supported by YAML 1.2, please use \`${instead}\``);
  return isYes;
}

const SERVICE_CASTS: readonly (readonly [Cast, readonly string[]])[] = [
  [
    toInt64,
    [
      'cpu_count',
      'cpu_period',
      'cpu_quota',
      'cpu_rt_period',
      'cpu_rt_runtime',
      'cpu_shares',
      'oom_score_adj',
      'pids_limit',
    ],
  ],
  [toFloat(32), ['cpus']],
  [
    toFloat(64),
    [
      'cpu_percent',
      'deploy.update_config.max_failure_ratio',
      'deploy.rollback_config.max_failure_ratio',
    ],
  ],
  [
    toBoolean,
    [
      'init',
      'healthcheck.disable',
      'oom_kill_disable',
      'privileged',
      'read_only',
      'stdin_open',
      'tty',
      'volumes.[].read_only',
      'volumes.[].volume.nocopy',
    ],
  ],
  [
    toInt,
    [
      'deploy.replicas',
      'deploy.update_config.parallelism',
      'deploy.rollback_config.parallelism',
      'deploy.restart_policy.max_attempts',
      'deploy.placement.max_replicas_per_node',
      'healthcheck.retries',
      'ports.[].target',
      'scale',
      'ulimits.*',
      'ulimits.*.hard',
      'ulimits.*.soft',
    ],
  ],
];
const BOOLEANS = [
  'networks.*.external',
  'networks.*.internal',
  'networks.*.attachable',
  'networks.*.enable_ipv4',
  'networks.*.enable_ipv6',
  'volumes.*.external',
  'secrets.*.external',
  'configs.*.external',
];
const CASTS = placesOf<Cast>(
  Object.fromEntries([
    ...SERVICE_CASTS.flatMap(([cast, keys]) => keys.map((key) => [`services.*.${key}`, cast])),
    ...BOOLEANS.map((key) => [key, toBoolean]),
  ]) as Record<string, Cast>,
);

function text(value: string, path: TreePath<Cast>, variables: Variables): Tree {
  let filled: string;
  try {
    filled = substitute(value, variables);
  } catch (error) {
    if (!(error instanceof ValueError)) throw error;
    const place = path.text;
    if (error instanceof InvalidTemplate)
      throw new CliError(
        `invalid interpolation format for ${place}.\nYou may need to escape any $ with another $.\n` +
          error.template,
      );
    throw new CliError(`error while interpolating ${place}: ${error.message}`);
  }
  const cast = path.item;
  if (!cast) return filled;
  try {
    return cast(filled, (words) => variables.warn(words));
  } catch (error) {
    if (!(error instanceof ValueError)) throw error;
    throw new CliError(
      `error while interpolating ${path.text}: failed to cast to expected type: ` + error.message,
    );
  }
}

function walk(value: Tree, path: TreePath<Cast>, variables: Variables): Tree {
  if (typeof value === 'string') return text(value, path, variables);
  if (Array.isArray(value)) return value.map((item) => walk(item, path.at('[]'), variables));
  return isDict(value) ? interpolate(value, variables, path) : value;
}

export function interpolate(
  dict: TreeDict,
  variables: Variables,
  path: TreePath<Cast> = CASTS,
): TreeDict {
  const out = newDict();
  for (const [key, item] of Object.entries(dict)) out[key] = walk(item, path.at(key), variables);
  return out;
}
