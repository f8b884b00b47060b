/** The `KEY=VALUE` arguments of `chaos app` and `chaos traffic`. */
import { MAX_BACKOFF_US, SIGTERM_BEHAVIORS, parseCall } from '../../../api/index.ts';
import type { AppBehavior, TrafficTarget } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { ChaosError, parseDelay, type Words } from './words.ts';

type Parser<Value> = (word: string) => Value | undefined;
type Keys<Settings> = {
  readonly [Field in keyof Settings]-?: readonly [
    key: string,
    example: string,
    parse: Parser<Settings[Field]>,
  ];
};

const MAX_ITEMS = 64;
const MAX_DURATION_US = 900 * SECOND_US;
/** `chaos traffic PORT RATE` keeps a connection open for each request that waits. */
const MAX_TIMEOUT_US = 60 * SECOND_US;
const MAX_RETRIES = 10;

const oneOf =
  <Word extends string>(words: readonly Word[]): Parser<Word> =>
  (word) =>
    words.find((each) => each === word);
const matching =
  (pattern: RegExp): Parser<string> =>
  (word) =>
    pattern.exec(word)?.[0];
const upTo =
  (max: number): Parser<number> =>
  (word) =>
    /^[1-9]\d*$/.test(word) && Number(word) <= max ? Number(word) : undefined;
const flag: Parser<boolean> = (word) => (/^(true|false)$/.test(word) ? word === 'true' : undefined);
const port = upTo(65535);
const name = matching(/^\w[\w.:-]{0,252}$/);

function duration(word: string, maxUs = MAX_DURATION_US): number | undefined {
  const us = parseDelay(word) ?? -1;
  return us >= 0 && us <= maxUs ? us : undefined;
}

const listOf =
  <Item>(parse: Parser<Item>): Parser<Item[]> =>
  (word) => {
    const items = word === '' ? [] : word.split(',').map(parse);
    return items.length > MAX_ITEMS || items.includes(undefined) ? undefined : (items as Item[]);
  };

function statuses(word: string): [number, number] | undefined {
  const [, low, high = low] = /^([2-5]\d\d)(?:-([2-5]\d\d))?$/.exec(word) ?? [];
  return Number(low) <= Number(high) ? [Number(low), Number(high)] : undefined;
}

const RETRY_KEYS: Keys<Pick<TrafficTarget, 'retries' | 'backoffUs'>> = {
  retries: [
    'retries',
    `3 (at most ${MAX_RETRIES})`,
    (word) => (word === '0' ? 0 : upTo(MAX_RETRIES)(word)),
  ],
  backoffUs: ['backoff', '500ms (at most 1m)', (word) => duration(word, MAX_BACKOFF_US)],
};

function readSettings<Settings>(words: Words, keys: Keys<Settings>): Partial<Settings> {
  const settings: Partial<Settings> = {};
  const fields = Object.keys(keys) as (keyof Settings)[];
  while (words.peek() !== undefined) {
    const [, key, text = 'true'] = /^([^=]*)(?:=(.*))?$/.exec(words.take('a setting'))!;
    const field = fields.find((each) => keys[each][0] === key);
    if (!field)
      throw new ChaosError(
        `unknown setting "${key}"; use ${fields.map((each) => keys[each][0]).join(', ')}`,
      );
    const [, example, parse] = keys[field];
    const value = parse(text);
    if (value === undefined)
      throw new ChaosError(`invalid ${key} "${text}"; use a value such as ${example}`);
    settings[field] = value;
  }
  return settings;
}

export function readApp(words: Words): { service: string; change: Partial<AppBehavior> } {
  const service = words.value('service name', 'shop_api', name);
  if (words.peek() === undefined) words.take('a setting, such as start=20s');
  const change = readSettings<AppBehavior>(words, {
    startUs: ['start', '20s (at most 15m)', duration],
    sigterm: ['sigterm', SIGTERM_BEHAVIORS.join(', '), oneOf(SIGTERM_BEHAVIORS)],
    ports: ['ports', '80,9090', listOf(port)],
    calls: ['calls', 'http://api:80,tcp://db:5432', listOf(parseCall)],
    isJob: ['job', 'true', flag],
    isReplaced: ['replace', 'true', flag],
  });
  return { service, change };
}

export const readClientSettings = (words: Words) =>
  readSettings<Pick<TrafficTarget, 'timeoutUs' | 'retries' | 'backoffUs'>>(words, {
    timeoutUs: [
      'timeout',
      '5s (at most 1m)',
      (word) => duration(word, MAX_TIMEOUT_US) || undefined,
    ],
    ...RETRY_KEYS,
  });

export function readTarget(words: Words, maxRate: number): TrafficTarget {
  const given = words.value('name', 'shop', matching(/^[^=]{1,300}$/));
  const settings = readSettings<Omit<TrafficTarget, 'name'>>(words, {
    port: ['port', '80', port],
    service: ['service', 'shop_db', name],
    rate: ['rate', `2 (at most ${maxRate})`, upTo(maxRate)],
    protocol: ['protocol', 'http, https, tcp', oneOf(['http', 'https', 'tcp'] as const)],
    host: ['host', 'shop.example.com', name],
    path: ['path', '/api', matching(/^\/[!-~]{0,2000}$/)],
    expect: ['expect', '200-399', statuses],
    timeoutUs: ['timeout', '5s (at most 15m)', (word) => duration(word) || undefined],
    slowUs: ['slow', '3s (at most 15m)', duration],
    keepAlive: ['keep-alive', 'true', flag],
    ...RETRY_KEYS,
  });
  const { protocol, host, path = '/', expect, slowUs, keepAlive } = settings;
  if (!settings.port) throw new ChaosError('missing port, such as port=80');
  if (protocol === 'tcp' && (host || path !== '/' || expect || slowUs || keepAlive))
    throw new ChaosError('host, path, expect, slow and keep-alive need an HTTP target');
  return { ...settings, name: given, port: settings.port };
}
