/**
 * timedatectl, ntpdate and chronyc. All three control one NTP client, which always reaches a server that has the
 * true time.
 */
import { sys, SysError, type ClockRequest, type Sys } from '../../kernel/index.ts';
import { formatTime, isTime } from '../../shell/index.ts';
import type { Context, Tool } from '../tool.ts';
import { parseDate } from './date-text.ts';
import { showProperties } from './systemd-properties.ts';

const SLEW_MAX_US = 500_000;

const yesNo = (value: boolean) => (value ? 'yes' : 'no');

function* refuse(tool: Context, message: string): Sys<number> {
  yield* tool.say(`${message}\n`);
  return 1;
}

/** Changes the clock, or prints `denied` if the user isn't root. */
export function* changeClock(tool: Context, request: ClockRequest, denied: string): Sys<number> {
  const result = yield* sys.attempt(sys.adjustClock(request));
  return result instanceof SysError ? yield* refuse(tool, denied) : 0;
}

function* runTimedatectl(tool: Context): Sys<number> {
  const { flags, all, operands } = yield* tool.options({
    short: 'p:',
    long: { property: '=p', value: 'value', 'no-pager': 'no-pager' },
  });
  const [verb = 'status', value = ''] = operands;
  const { skewUs, ntp } = yield* sys.adjustClock({});
  const { unixUs } = yield* sys.clock();
  const time = formatTime('%a %Y-%m-%d %H:%M:%S', unixUs);
  const synchronized = yesNo(ntp && skewUs === 0);
  switch (verb) {
    case 'status':
      for (const [name, text] of Object.entries({
        'Local time': `${time} UTC`,
        'Universal time': `${time} UTC`,
        'RTC time': time,
        'Time zone': 'Etc/UTC (UTC, +0000)',
        'System clock synchronized': synchronized,
        'NTP service': ntp ? 'active' : 'inactive',
        'RTC in local TZ': 'no',
      }))
        yield* tool.print(`${name.padStart(25)}: ${text}\n`);
      return 0;
    case 'show':
      return yield* showProperties(
        tool,
        { flags, all },
        {
          Timezone: 'Etc/UTC',
          LocalRTC: 'no',
          CanNTP: 'yes',
          NTP: yesNo(ntp),
          NTPSynchronized: synchronized,
          TimeUSec: `${time} UTC`,
        },
      );
    case 'set-ntp': {
      const on = /^(1|y|yes|t|true|on)$/i.test(value);
      if (!on && !/^(0|n|no|f|false|off)$/i.test(value))
        return yield* refuse(tool, `Failed to parse NTP setting '${value}': Invalid argument`);
      return yield* changeClock(tool, { ntp: on }, 'Failed to set ntp: Access denied');
    }
    case 'set-time': {
      const us = parseDate(value, unixUs);
      if (us === undefined || !isTime(us))
        return yield* refuse(
          tool,
          `Failed to parse time specification '${value}': Invalid argument`,
        );
      if (ntp)
        return yield* refuse(tool, 'Failed to set time: Automatic time synchronization is enabled');
      return yield* changeClock(tool, { stepUs: us - unixUs }, 'Failed to set time: Access denied');
    }
    default:
      return yield* tool.notSimulated(verb);
  }
}

/**
 * Runs ntpdate. Its messages are those of NTPsec's ntpdig, because Debian 12's ntpdate is a wrapper around ntpdig.
 */
function* runNtpdate(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: '46bqsuvt:' });
  const { skewUs } = yield* sys.adjustClock({});
  const [server] = operands;
  if (server === undefined) return yield* refuse(tool, 'ntpdig: no eligible servers');
  const { unixUs } = yield* sys.clock();
  const trueUs = unixUs - skewUs;
  const [from, to] = [unixUs, trueUs].map((us) => formatTime('%Y-%m-%d', us));
  const time = `${to} ${formatTime('%H:%M:%S', trueUs)}.${trueUs % 1e6} (+0000)`;
  const offset = (-skewUs / 1e6).toFixed(6);
  if (!flags.has('s'))
    yield* sys.write(
      1,
      `${time} ${skewUs > 0 ? '' : '+'}${offset} +/- 0.000000 ${server} s1 no-leap\n`,
    );
  if (flags.has('q')) return 0;
  const isStep = flags.has('b') || Math.abs(skewUs) > SLEW_MAX_US;
  const denied = `CLOCK: ${isStep ? 'step' : 'adj'}_systime: Operation not permitted`;
  if (yield* changeClock(tool, { stepUs: -skewUs }, denied)) return 1;
  if (!isStep || flags.has('s')) return 0;
  yield* tool.say(`CLOCK: time stepped by ${offset}\n`);
  if (from !== to) yield* tool.say(`CLOCK: time changed from ${from} to ${to}\n`);
  return 0;
}

function* runChronyc(tool: Context): Sys<number> {
  const [verb] = (yield* tool.options({ short: 'anv' })).operands;
  const { skewUs } = yield* sys.adjustClock({});
  if (verb === 'tracking') {
    const offset = `${Math.abs(skewUs / 1e6).toFixed(9)} seconds ${skewUs < 0 ? 'slow' : 'fast'}`;
    yield* tool.print(`System time     : ${offset} of NTP time\nLeap status     : Normal\n`);
    return 0;
  }
  if (verb !== 'makestep')
    return yield* tool.notSimulated('commands other than tracking and makestep');
  if (yield* changeClock(tool, { stepUs: -skewUs }, '501 Not authorised')) return 1;
  yield* tool.print('200 OK\n');
  return 0;
}

export const TIME_TOOLS: readonly Tool[] = [
  { name: 'chronyc', run: runChronyc },
  { name: 'timedatectl', run: runTimedatectl },
  { name: 'ntpdate', folder: 'sbin', run: runNtpdate },
];
