/** The settings for testing a folder's store. The command's options and the page's fields have the same names. */
import { DEFAULT_STORE_API, SINGLE_METHODS, TRIAL_LIMITS } from '../../api/index.ts';
import type { RequestTemplate, StoreApi } from '../../api/index.ts';
import { formatList, t } from '../../i18n/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { StorePromise } from '../search/goal.ts';
import { PLACEHOLDERS, unknownPlaceholder } from './placeholders.ts';

export const PROMISE_NAMES = {
  durable: 'no-lost-write',
  convergent: 'agreement',
  fresh: 'no-outdated-value',
} as const;

export const SETTING_NAMES = [
  'promise',
  'within',
  'replicas',
  'port',
  'write',
  'read',
  'content-type',
  'field',
  'absent',
  'not-leader',
] as const;

/** Settings as the user typed them. */
export type TypedSettings = {
  readonly [Name in (typeof SETTING_NAMES)[number]]?: string | undefined;
} & { readonly env?: readonly string[]; readonly args?: readonly string[] };

export interface StoreSettings {
  readonly promise: StorePromise;
  readonly replicas: number;
  /** By default, the one that the image exposes. */
  readonly port: number | undefined;
  /** `NAME=VALUE`. Like `args`, with placeholders. */
  readonly env: readonly string[];
  readonly args: readonly string[];
  readonly api: StoreApi;
}

/** The message says what is expected. */
export class BadSetting extends Error {
  readonly setting: string;
  readonly text: string;

  constructor(setting: string, text: string, expected: string) {
    super(expected);
    this.setting = setting;
    this.text = text;
  }
}

const MAX_WITHIN_S = 60;
const MAX_PORT = 65535;

export function numberIn(name: string, text: string | undefined, least: number, most: number) {
  if (text === undefined) return undefined;
  const number = /^\d+$/.test(text) ? Number(text) : NaN;
  if (number >= least && number <= most) return number;
  throw new BadSetting(name, text, t`Use a whole number from ${least} to ${most}.`);
}

function promiseOf({ promise: name = PROMISE_NAMES.durable, within }: TypedSettings): StorePromise {
  const kind = (['durable', 'convergent', 'fresh'] as const).find((k) => PROMISE_NAMES[k] === name);
  const names = formatList(Object.values(PROMISE_NAMES), 'or');
  if (!kind) throw new BadSetting('promise', name, t`Use ${names}.`);
  const seconds = numberIn('within', within, 1, MAX_WITHIN_S);
  if (kind === 'convergent')
    return { kind, withinUs: seconds ? seconds * SECOND_US : TRIAL_LIMITS.settleUs };
  if (within === undefined) return { kind };
  throw new BadSetting('within', within, t`Only the promise of agreement has a time limit.`);
}

function templateOf(name: 'write' | 'read', text: string | undefined): RequestTemplate {
  if (text === undefined) return DEFAULT_STORE_API[name];
  const [, word = '', path, body = ''] = /^\s*(\w+)\s+(\/[!-~]*)(?:\s+([^]*))?$/.exec(text) ?? [];
  const method = word.toUpperCase();
  const example = templateText(DEFAULT_STORE_API[name]);
  if (!path || !SINGLE_METHODS.includes(method))
    throw new BadSetting(name, text, t`Give a method, a path and any body, as in “${example}”.`);
  const needed = name === 'write' ? ['{key}', '{value}'] : ['{key}'];
  const found = new Set(text.match(/\{\w+\}/g));
  const names = formatList(needed);
  if (found.size !== needed.length || !needed.every((each) => found.has(each)))
    throw new BadSetting(name, text, t`Use ${names}, and no other placeholder.`);
  // Windows PowerShell strips the double quotes from a program's arguments.
  if (/^\{[\w{} ]+:/.test(body))
    throw new BadSetting(
      name,
      text,
      t`JSON needs double quotes, which your shell may have removed.`,
    );
  return { method, path, body: body.trim() };
}

export const templateText = ({ method, path, body }: RequestTemplate): string =>
  `${method} ${path} ${body}`.trim();

function checked(name: 'env' | 'args', texts: readonly string[] = []): readonly string[] {
  const names = formatList(
    PLACEHOLDERS.map((each) => `{${each}}`),
    'or',
  );
  for (const text of texts) {
    if (name === 'env' && !/^[^\s=]+=/.test(text))
      throw new BadSetting(name, text, t`Use the form NAME=VALUE.`);
    const unknown = unknownPlaceholder(text);
    if (unknown) throw new BadSetting(name, text, t`${unknown} isn't a placeholder. Use ${names}.`);
  }
  return texts;
}

/** Throws `BadSetting`. */
export function readSettings(typed: TypedSettings): StoreSettings {
  const { minReplicas, maxReplicas } = TRIAL_LIMITS;
  for (const name of SETTING_NAMES)
    if (typed[name]?.trim() === '') throw new BadSetting(name, '', t`It can't be empty.`);
  const { field, absent = DEFAULT_STORE_API.absent, 'content-type': contentType } = typed;
  if (contentType !== undefined && !/^[\w.+-]+\/[ -{]+$/.test(contentType))
    throw new BadSetting('content-type', contentType, t`Use a type such as application/json.`);
  // Every answer would count as one without a value, or as a refusal.
  for (const name of ['absent', 'not-leader'] as const)
    if (typed[name] === '200')
      throw new BadSetting(name, '200', t`Use a text from the answer's body instead.`);
  const write = templateOf('write', typed.write);
  const read = templateOf('read', typed.read);
  return {
    promise: promiseOf(typed),
    replicas: numberIn('replicas', typed.replicas, minReplicas, maxReplicas) ?? minReplicas,
    port: numberIn('port', typed.port, 1, MAX_PORT),
    env: checked('env', typed.env),
    args: checked('args', typed.args),
    api: { write, read, contentType, field, absent, notLeader: typed['not-leader'] },
  };
}
