/** dmesg, from util-linux and BusyBox. */
import { english } from '../../../lib/base/index.ts';
import { sys, SysError, type KernelMessage, type Sys } from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import type { Context, Tool } from '../tool.ts';

const FOLLOW_US = 500_000;
const LEVELS = ['emerg', 'alert', 'crit', 'err', 'warn', 'notice', 'info', 'debug'];

function* runDmesg(tool: Context): Sys<number> {
  const { flags, values } = yield* tool.options({
    short: tool.busybox ? 'cn:rs:' : 'cCHkL::l:n:Prs:tTwW',
    long: {
      'read-clear': 'c',
      clear: 'C',
      human: 'H',
      kernel: 'k',
      color: '?L',
      level: '=l',
      nopager: 'P',
      raw: 'r',
      notime: 't',
      ctime: 'T',
      follow: 'w',
      'follow-new': 'W',
    },
  });
  const levels = values.get('l')?.split(',') ?? LEVELS;
  const unknown = levels.find((level) => !LEVELS.includes(level));
  if (unknown !== undefined) yield* tool.fail(`unknown level '${unknown}'`);
  const messages = yield* sys.attempt(sys.syslog(0, flags.has('c') || flags.has('C')), 'EPERM');
  if (messages instanceof SysError)
    return yield* tool.fail(
      `${tool.busybox ? 'klogctl' : 'read kernel buffer failed'}: Operation not permitted`,
    );
  // `-n` only chooses what a console shows.
  if (flags.has('C') || flags.has('n')) return 0;
  yield* sys.notice('dmesg', english`The kernel logs only firewall messages and OOM kills.`);
  const clock = yield* sys.clock();
  const lineOf = ({ monotonicUs, priority, text }: KernelMessage) => {
    if (!levels.includes(LEVELS[priority]!)) return '';
    if (flags.has('t')) return `${text}\n`;
    const unixUs = clock.unixUs - clock.monotonicUs + monotonicUs;
    const format = flags.has('T') ? '%a %b %e %H:%M:%S %Y' : flags.has('H') && '%b%e %H:%M';
    const time = format ? formatTime(format, unixUs) : (monotonicUs / 1e6).toFixed(6).padStart(12);
    return `${flags.has('r') ? `<${priority}>` : ''}[${time}] ${text}\n`;
  };
  if (!flags.has('W')) yield* tool.print(messages.map(lineOf).join(''));
  for (let seen = messages.at(-1)?.seq ?? 0; flags.has('w') || flags.has('W');) {
    yield* tool.flush();
    seen = yield* sys.turn('follow', seen);
    yield* sys.sleep(FOLLOW_US);
    const added = yield* sys.syslog(seen);
    seen = added.at(-1)?.seq ?? seen;
    yield* tool.print(added.map(lineOf).join(''));
  }
  return 0;
}

export const dmesg: Tool = {
  name: 'dmesg',
  usage: 'dmesg [-cr] [-n LEVEL] [-s SIZE]',
  gnuUsage: '\nUsage:\n dmesg [options]',
  run: runDmesg,
};
