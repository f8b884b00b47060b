/** tty and stty. Models coreutils and BusyBox. */
import { type Sys, SysError, sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';

function* runTty(tool: Context): Sys<number> {
  if (!(yield* sys.isatty(0))) {
    yield* tool.print('not a tty\n');
    return 1;
  }
  const target = yield* sys.attempt(sys.readlink('/proc/self/fd/0'));
  yield* tool.print(`${target instanceof SysError ? '/dev/tty' : target}\n`);
  return 0;
}

function* runStty(tool: Context): Sys<number> {
  if (!(yield* sys.isatty(0))) {
    return yield* tool.fail(
      tool.busybox
        ? 'standard input: Not a tty'
        : "'standard input': Inappropriate ioctl for device",
    );
  }
  const { cols, rows } = yield* sys.winsize(0);
  const termios = yield* sys.tcgetattr(0);
  const { args } = tool;
  if (args[0] === 'size') {
    yield* tool.print(`${rows} ${cols}\n`);
    return 0;
  }
  if (args.length === 0 || args[0] === '-a') {
    const size = args[0] === '-a' ? ` rows ${rows}; columns ${cols};` : '';
    yield* tool.print(`speed 38400 baud;${size} line = 0;\n`);
    if (args[0] === '-a') {
      const flag = (name: string, on: boolean) => (on ? name : `-${name}`);
      yield* tool.print(
        'intr = ^C; quit = ^\\; erase = ^?; kill = ^U; eof = ^D; eol = <undef>;\neol2 = <undef>; swtch = <undef>; start = ^Q; stop = ^S; susp = ^Z; rprnt = ^R;\nwerase = ^W; lnext = ^V; discard = ^O; min = 1; time = 0;\n-parenb -parodd -cmspar cs8 -hupcl -cstopb cread -clocal -crtscts\n',
      );
      yield* tool.print(
        `-ignbrk -brkint -ignpar -parmrk -inpck -istrip -inlcr -igncr ${flag('icrnl', termios.icrnl)} ixon\n-ixoff -iuclc -ixany -imaxbel -iutf8\n${flag('opost', termios.opost)} -olcuc -ocrnl onlcr -onocr -onlret -ofill -ofdel nl0 cr0 tab0 bs0 vt0 ff0\n${flag('isig', termios.isig)} ${flag('icanon', termios.icanon)} iexten ${flag('echo', termios.echo)} echoe echok -echonl -noflsh -xcase -tostop -echoprt\nechoctl echoke -flusho -extproc\n`,
      );
    } else if (!termios.echo || !termios.icanon)
      yield* tool.print(`${termios.icanon ? '' : '-icanon '}${termios.echo ? '' : '-echo'}\n`);
    return 0;
  }
  let next = { ...termios };
  const size = { cols, rows };
  for (const [at, arg] of args.entries()) {
    const on = !arg.startsWith('-');
    const name = arg.replace(/^-/, '');
    if (name === 'sane') next = { icanon: true, echo: true, isig: true, icrnl: true, opost: true };
    else if (/^(rows|cols|columns)$/.test(arg) && /^\d+$/.test(args[at + 1] ?? ''))
      size[arg === 'rows' ? 'rows' : 'cols'] = Number(args[at + 1]) & 0xffff;
    else if (name === 'raw') next = { ...next, icanon: !on, isig: !on, icrnl: !on, opost: !on };
    else if (name === 'cbreak') next = { ...next, icanon: !on };
    else if (['icanon', 'echo', 'isig', 'icrnl', 'opost'].includes(name))
      next = { ...next, [name]: on };
    else if (!/^(echo\w+|ixon|ixoff|iexten|tostop|onlcr|iutf8|rows|cols|columns|\d+)$/.test(name)) {
      yield* tool.usage(tool.busybox ? undefined : `invalid argument '${arg}'`);
    }
  }
  yield* sys.tcsetattr(0, next);
  if (size.cols !== cols || size.rows !== rows) yield* sys.setWinsize(0, size.cols, size.rows);
  return 0;
}

export const TERMINAL_TOOLS: readonly Tool[] = [
  {
    name: 'tty',
    usage: 'tty [-s]',
    gnuUsage: 'Usage: tty [OPTION]...',
    readsOwnWords: true,
    run: runTty,
  },
  {
    name: 'stty',
    usage: 'stty [-a|g] [-F DEVICE] [SETTING]...',
    gnuUsage: `Usage: stty [-F DEVICE | --file=DEVICE] [SETTING]...
  or:  stty [-F DEVICE | --file=DEVICE] [-a|--all]
  or:  stty [-F DEVICE | --file=DEVICE] [-g|--save]`,
    readsOwnWords: true,
    run: runStty,
  },
];
