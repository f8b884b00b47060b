/**
 * `ip link set`, `ip address add` and similar commands. Links can go up and down; for the rest, only the
 * permission error is simulated.
 */
import { errnoText, sys, SysError, type Sys } from '../../kernel';
import type { Context } from '../tool';

function* refuse(tool: Context, error: SysError, call: string): Sys<number> {
  const reason = errnoText(error.errno);
  const what = tool.busybox ? `ip: ${call}` : 'RTNETLINK answers';
  yield* tool.say(`${what}: ${reason}\n`);
  return 2;
}

export function* changeNetwork(
  tool: Context,
  object: string,
  words: readonly string[],
): Sys<number> {
  const isLink = object !== '' && 'link'.startsWith(object);
  const [verb, ...rest] = words;
  const named = rest[0] === 'dev' ? rest.slice(1) : rest;
  const [device = '', state = ''] = named;
  const upDown = isLink && verb === 'set' && (state === 'up' || state === 'down');
  const failed = yield* sys.attempt(sys.setLink(device, upDown ? state === 'up' : undefined));
  if (failed instanceof SysError) {
    if (failed.errno === 'ENXIO' && upDown) {
      yield* tool.say(
        tool.busybox ? `ip: can't find device '${device}'\n` : `Cannot find device "${device}"\n`,
      );
      return 1;
    }
    if (failed.errno !== 'ENXIO')
      return yield* refuse(tool, failed, upDown ? 'SIOCSIFFLAGS' : 'RTNETLINK answers');
  } else {
    if (upDown) return 0;
  }
  return yield* tool.notSimulated(tool.args.join(' '));
}
