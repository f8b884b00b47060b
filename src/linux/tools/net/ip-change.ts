/**
 * `ip link set`, `ip address add` and similar commands. Links can go up and down, change their MTU and get
 * further IPv4 addresses. For the rest, only the permission error is simulated.
 */
import { errnoText, parseCidr, sys, SysError, type Sys } from '../../kernel/index.ts';
import { ToolExit, type Context } from '../tool.ts';

function* refuse(tool: Context, error: SysError, call: string): Sys<number> {
  const reason = errnoText(error.errno);
  const what = tool.busybox ? `ip: ${call}` : 'RTNETLINK answers';
  yield* tool.say(`${what}: ${reason}\n`);
  return 2;
}

function* noDevice(tool: Context, link: string): Sys<number> {
  yield* tool.say(
    tool.busybox ? `ip: can't find device '${link}'\n` : `Cannot find device "${link}"\n`,
  );
  return 1;
}

function* changeAddress(tool: Context, isAdded: boolean, text: string, link: string): Sys<number> {
  const address = text.includes('/') ? text : `${text}/32`;
  if (!parseCidr(address)) {
    yield* tool.say(`Error: any valid prefix is expected rather than "${text}".\n`);
    return 1;
  }
  const failed = yield* sys.attempt(sys.netconfig({ link, address, isAdded }));
  if (!(failed instanceof SysError)) return 0;
  if (failed.errno === 'ENXIO') return yield* noDevice(tool, link);
  if (failed.errno === 'ENOTSUP') return yield* tool.notSimulated(tool.args.join(' '));
  return yield* refuse(tool, failed, 'RTNETLINK answers');
}

export function* changeNetwork(
  tool: Context,
  object: string,
  words: readonly string[],
): Sys<number> {
  const isLink = object !== '' && 'link'.startsWith(object);
  const [verb, ...rest] = words;
  const hasDevice = rest.includes('dev');
  const [link = '', ...settings] = hasDevice
    ? [...rest.splice(rest.indexOf('dev'), 2).slice(1), ...rest]
    : rest;
  const isAddress = 'address'.startsWith(object) && /^(add|del|delete)$/.test(verb ?? '');
  if (isAddress && hasDevice && settings.length === 1 && !settings[0]!.includes(':'))
    return yield* changeAddress(tool, verb === 'add', settings[0]!, link);
  const mtu = settings.includes('mtu')
    ? (settings.splice(settings.indexOf('mtu'), 2)[1] ?? '')
    : undefined;
  const state = settings.join(' ');
  const isSimulated = isLink && verb === 'set' && /^(up|down|)$/.test(state);
  if (isSimulated && mtu !== undefined) yield* checkMtu(tool, mtu, link);
  const change = isSimulated && {
    ...(state && { up: state === 'up' }),
    ...(mtu && { mtu: Number(mtu) }),
  };
  const failed = yield* sys.attempt(sys.netconfig({ link, ...change }));
  if (failed instanceof SysError && failed.errno !== 'ENXIO')
    return yield* refuse(
      tool,
      failed,
      isSimulated ? `SIOCSIF${mtu ? 'MTU' : 'FLAGS'}` : 'RTNETLINK answers',
    );
  if (!isSimulated) return yield* tool.notSimulated(tool.args.join(' '));
  return failed instanceof SysError ? yield* noDevice(tool, link) : 0;
}

function* checkMtu(tool: Context, text: string, link: string): Sys<void> {
  if (!/^\d+$/.test(text)) {
    yield* tool.say(`Error: argument "${text}" is wrong: Invalid "mtu" value\n\n`);
    throw new ToolExit(255);
  }
  const isSmall = Number(text) < 68;
  if (!isSmall && (Number(text) <= 65535 || link === 'lo')) return;
  yield* tool.say(
    `Error: mtu ${isSmall ? 'less than device minimum' : 'greater than device maximum'}.\n`,
  );
  throw new ToolExit(2);
}
