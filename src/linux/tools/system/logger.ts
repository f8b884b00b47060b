/** logger, with nothing listening on /dev/log. Models util-linux `misc-utils/logger.c` and BusyBox. */
import { sys, type Sys } from '../../kernel/index.ts';
import { readNames } from '../files/owners.ts';
import { eachLine } from '../text/lines.ts';
import type { Context, Tool } from '../tool.ts';

const FACILITIES =
  /^(auth|authpriv|cron|daemon|ftp|kern|lpr|mail|news|security|syslog|user|uucp|local[0-7])$/;
const LEVELS = /^(alert|crit|debug|emerg|err|error|info|notice|panic|warn|warning)$/;

function* runLogger(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: tool.busybox ? 'st:p:' : 'sit:p:',
    long: { stderr: 's', tag: '=t', priority: '=p' },
  });
  const priority = values.get('p') ?? 'user.notice';
  const [level = '', facility] = priority.split('.').toReversed();
  const wrong =
    facility !== undefined && !FACILITIES.test(facility)
      ? 'facility'
      : (tool.busybox ? /^\d+$/ : /^[0-7]$/).test(level) || LEVELS.test(level)
        ? undefined
        : 'priority';
  if (wrong !== undefined)
    yield* tool.fail(
      `unknown ${wrong} name: ${wrong === 'facility' ? facility! : tool.busybox ? priority : level}`,
    );
  if (!tool.busybox) {
    if (flags.has('s')) yield* tool.say('logger: socket /dev/log: No such file or directory\n');
    return 0;
  }
  const { uid } = yield* sys.getuid();
  const tag = values.get('t') ?? (yield* readNames()).users.get(uid) ?? String(uid);
  const log = function* (line: string): Sys<void> {
    if (flags.has('s')) yield* tool.say(`${tag}: ${line}\n`);
  };
  yield* operands.length > 0 ? log(operands.join(' ')) : eachLine(tool, [], {}, log);
  return 0;
}

export const logger: Tool = {
  name: 'logger',
  usage: 'logger [-s] [-t TAG] [-p PRIO] [MESSAGE]',
  gnuUsage: '\nUsage:\n logger [options] [<message>]',
  run: runLogger,
};
