/** dockerd's command line, converted to the keys and values of daemon.json. Errors use pflag's wording. */
import { recordOf } from '../../../lib/base/index.ts';
import { parseListenHost } from '../socket/daemon-config.ts';
import { DAEMON_OPTIONS, type DaemonOption } from './options.ts';

const NO_ARGUMENTS =
  '"dockerd" accepts no argument(s).\nSee \'dockerd --help\'.\n\n' +
  'Usage:  dockerd [OPTIONS]\n\nA self-sufficient runtime for containers.';
const TRUE = /^(1|t|true)$/i;

function cut(text: string): [string, string] {
  const [name = '', ...rest] = text.split('=');
  return [name, rest.join('=')];
}

/** Adds one use of a flag to the value of its earlier uses. */
function addValue(type: DaemonOption['type'], before: unknown, text: string): unknown {
  const [name, rest] = cut(text);
  const append = (...items: unknown[]) => [...((before ?? []) as unknown[]), ...items];
  const put = (value: unknown) => ({ ...recordOf(before), [name]: value });
  switch (type) {
    case 'bool':
      return TRUE.test(text);
    case 'int':
      return Number(text);
    case 'list':
      return append(text);
    case 'ips':
      return append(...text.split(','));
    case 'pools': {
      const { base, size } = Object.fromEntries(text.split(',').map(cut));
      return append({ base, size: Number(size) });
    }
    case 'map':
      return put(rest);
    case 'maps':
      return put(addValue('map', recordOf(before)[name], rest));
    case 'switches':
      return put(rest === '' || TRUE.test(rest));
    case 'ulimits': {
      const [Soft, Hard = Soft] = rest.split(':').map(Number);
      return put({ Soft, Hard });
    }
    case 'object':
      return put({ path: rest });
    default:
      return text;
  }
}

function valueError(key: string, text: string): string | undefined {
  const { type } = DAEMON_OPTIONS[key]!;
  const syntax = `parsing ${JSON.stringify(text)}: invalid syntax`;
  if (type === 'int' && !/^-?\d+$/.test(text)) return `strconv.ParseInt: ${syntax}`;
  if (type === 'bool' && !/^([01tf]|true|false)$/i.test(text))
    return `strconv.ParseBool: ${syntax}`;
  const host = key === 'hosts' && parseListenHost(text, false);
  return typeof host === 'string' ? host : undefined;
}

/** Returns the settings, or an error message. */
export function parseDaemonFlags(args: readonly string[]): Record<string, unknown> | string {
  const bad = (why: string) => `Status: ${why}\nSee 'dockerd --help'., Code: 125`;
  const given: Record<string, unknown> = {};
  const words = [...args];
  while (words.length > 0) {
    const word = words.shift()!;
    const [, long, short, joined] = /^(?:--([\w-]+)|-(\w))(?:=?([\s\S]+))?$/.exec(word) ?? [];
    if (!long && !short) return NO_ARGUMENTS;
    const found = Object.entries(DAEMON_OPTIONS).find(([key, option]) =>
      long ? (option.flag ?? key) === long : option.short === short,
    );
    if (!found)
      return bad(
        long ? `unknown flag: --${long}` : `unknown shorthand flag: '${short}' in ${word}`,
      );
    const [key, option] = found;
    const text = joined ?? (option.type === 'bool' ? 'true' : words.shift());
    if (text === undefined)
      return bad(`flag needs an argument: ${short ? `'${short}' in ${word}` : word}`);
    const error = valueError(key, text);
    const names = `${option.short ? `-${option.short}, ` : ''}--${option.flag ?? key}`;
    if (error) return bad(`invalid argument ${JSON.stringify(text)} for "${names}" flag: ${error}`);
    given[key] = addValue(option.type, given[key], text);
  }
  return given;
}
