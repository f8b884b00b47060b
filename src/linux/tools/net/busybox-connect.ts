/**
 * BusyBox nc and telnet. Its nc has two variants: the one in Alpine and the official image (`nc_bloaty.c`),
 * and a small one without -z and -v in Debian's build (`nc.c`). UDP is not simulated.
 */
import { errnoText, sys, SysError, within, type Sys } from '../../kernel/index.ts';
import { statusOf } from '../../shell/index.ts';
import { busyboxAddress } from './loopback.ts';
import { relay, type RelayRules } from './relay.ts';
import { findProgram } from '../system/running.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

function* die(tool: Context, text: string): Sys<never> {
  yield* tool.say(`${tool.name}: ${text}\n`);
  throw new ToolExit(1);
}

function* addressOf(tool: Context, host: string): Sys<string> {
  const found = yield* sys.attempt(busyboxAddress(tool, host), 'ENOTFOUND', 'EAI_AGAIN');
  if (found instanceof SysError) return yield* die(tool, `bad address '${host}'`);
  return found;
}

/** Connects to a server, or exits with the error message of BusyBox's `xconnect` function. */
function* connectOrDie(tool: Context, address: string, port: number, us?: number): Sys<number> {
  const result = yield* sys.attemptExcept(sys.connect(address, port, us), 'EINTR');
  if (!(result instanceof SysError)) return result;
  if (us !== undefined && result.errno === 'ETIMEDOUT') return yield* die(tool, 'timed out');
  const why = errnoText(result.errno);
  return yield* die(tool, `can't connect to remote host (${address}): ${why}`);
}

/** Attaches the connection to the -e program, or to the standard streams. */
function* useConnection(tool: Context, fd: number, program: readonly string[], rules: RelayRules) {
  if (program.length === 0) {
    yield* relay(fd, rules);
    return 0;
  }
  const path = yield* findProgram(tool.env, program[0]!);
  if (path === undefined)
    return yield* die(tool, `can't execute '${program[0]!}': No such file or directory`);
  const fds = [[0, fd] as const, [1, fd] as const, [2, 2] as const];
  const pid = yield* sys.spawn({ path, argv: program, env: tool.env, fds });
  yield* sys.close(fd);
  return statusOf(yield* sys.waitpid(pid));
}

function* runNetcat(tool: Context): Sys<number> {
  const small = tool.debianBuild;
  const cut = tool.args.findIndex((arg) => /^-[nuvlkz]*e$/.test(arg));
  const program = cut < 0 ? [] : tool.args.slice(cut + 1);
  const before = cut < 0 ? tool.args : [...tool.args.slice(0, cut), tool.args[cut]!.slice(0, -1)];
  const { flags, values, all, operands } = yield* tool.options(
    { short: small ? 'lp:w:i:f:' : 'np:s:uvw:lki:o:z', refused: 'ufos' },
    before.filter((arg) => arg !== '-'),
  );
  const us = Number(values.get('w')) * 1e6 || undefined;
  // The large variant gives up after two silent periods of -w.
  const rules = { shuts: true, waitsForInput: !small, idleUs: small ? undefined : us && 2 * us };
  const [host, port = '0'] = operands;
  if (flags.has('l')) {
    const listener = yield* sys.listen('::', Number(values.get('p') ?? 0));
    const persists = flags.has('k') || all.filter(([name]) => name === 'l').length > 1;
    for (;;) {
      const got = yield* sys.attempt(within(us ?? Infinity, sys.accept(listener)), 'ETIMEDOUT');
      if (got instanceof SysError) return yield* die(tool, small ? 'timed out' : 'timeout');
      const status = yield* useConnection(tool, got.fd, program, rules);
      if (!persists || program.length === 0) return status;
    }
  }
  if (host === undefined) return yield* tool.usage();
  const address = yield* addressOf(tool, host);
  if (small) {
    const fd = yield* connectOrDie(tool, address, Number(port), us);
    return yield* useConnection(tool, fd, program, rules);
  }
  const verbose = all.filter(([name]) => name === 'v').length;
  const shown = `${host} (${address.includes(':') ? `[${address}]` : address}:${port})`;
  const fd = yield* sys.attemptExcept(sys.connect(address, Number(port), us), 'EINTR');
  if (fd instanceof SysError) {
    // A closed port is reported only if -v is given twice.
    if (verbose > (fd.errno === 'ECONNREFUSED' ? 1 : 0))
      yield* die(tool, `${shown}: ${errnoText(fd.errno)}`);
    return 1;
  }
  if (verbose > 0) yield* tool.say(`${shown} open\n`);
  return flags.has('z') ? 0 : yield* useConnection(tool, fd, program, rules);
}

function* runTelnet(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: 'al:' });
  const [host, port = '23'] = operands;
  if (host === undefined) return yield* tool.usage();
  const fd = yield* connectOrDie(tool, yield* addressOf(tool, host), Number(port));
  yield* sys.write(1, `Connected to ${host}\n`);
  // BusyBox telnet exits at EOF on stdin, without waiting for a reply.
  if (!(yield* relay(fd, { shuts: false, quitUs: 0 }))) return 0;
  yield* tool.say('Connection closed by foreign host\r\n');
  return 1;
}

export const BUSYBOX_CONNECT_TOOLS: readonly Tool[] = [
  {
    name: 'nc',
    onlyLetters: true,
    usage: `nc [OPTIONS] HOST PORT  - connect
nc [OPTIONS] -l -p PORT [HOST] [PORT]  - listen`,
    run: runNetcat,
    only: 'busybox',
    debianUsage: 'nc [-iN] [-wN] [-l] [-p PORT] [-f FILE|IPADDR PORT] [-e PROG]',
  },
  {
    name: 'telnet',
    usage: 'telnet [-a] [-l USER] HOST [PORT]',
    run: runTelnet,
    only: 'busybox',
  },
];
