/**
 * scp: copies files between nodes. Each side runs scp, connected by ssh and speaking the rcp protocol. Models
 * OpenSSH 9.2 `scp.c -O`.
 */
import { concatBytes, decodeUtf8, singleQuote } from '../../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { joinPath, statOrNone } from '../../files/paths.ts';
import { eachChunk, SCANNING } from '../../stream.ts';
import { findProgram } from '../../system/running.ts';
import type { Context, Tool } from '../../tool.ts';

const USAGE = `usage: scp [-346ABCOpqRrsTv] [-c cipher] [-D sftp_server_path] [-F ssh_config]
           [-i identity_file] [-J destination] [-l limit] [-o ssh_option]
           [-P port] [-S program] [-X sftp_option] source ... target
`;

/** The pair of descriptors connected to the remote scp. */
interface Line {
  readonly input: number;
  readonly output: number;
}

function* readLine(line: Line): Sys<string> {
  const parts: Uint8Array[] = [];
  for (;;) {
    const part = yield* sys.readTo(line.input, 10);
    if (part.length === 0) return '';
    parts.push(part);
    if (part.at(-1) === 10) return decodeUtf8(concatBytes(parts)).slice(0, -1);
  }
}

/** Reads the remote side's acknowledgment or error message. */
function* isAccepted(tool: Context, line: Line): Sys<boolean> {
  const [answer] = yield* sys.read(line.input, 1);
  if (answer === 0) return true;
  if (answer !== undefined) yield* tool.say(`${yield* readLine(line)}\n`);
  tool.status = 1;
  return false;
}

const accept = (line: Line) => sys.write(line.output, new Uint8Array(1));

function* refuse(line: Line, text: string): Sys<void> {
  yield* sys.write(line.output, `\x01scp: ${text}\n`);
}

interface CopyOptions {
  readonly isDeep: boolean;
  /** Called for each transferred file. */
  readonly tell: (name: string, size: number) => Sys<void>;
}

/** Sends files, and directories recursively. */
function* sendAll(
  tool: Context,
  line: Line,
  paths: readonly string[],
  way: CopyOptions,
): Sys<void> {
  if (!(yield* isAccepted(tool, line))) return;
  const open: (string | undefined)[] = [...paths].reverse();
  while (open.length > 0) {
    const path = open.pop();
    if (path === undefined) {
      yield* sys.write(line.output, 'E\n');
      yield* isAccepted(tool, line);
      continue;
    }
    const stat = yield* statOrNone(path);
    const name = path.replace(/\/+$/, '').replace(/^.*\//, '');
    const mode = ((stat?.mode ?? 0) & 0o7777).toString(8).padStart(4, '0');
    if (!stat) yield* tool.warn(`${path}: No such file or directory`);
    else if (stat.type !== 'dir') {
      const fd = yield* sys.open(path, { read: true });
      yield* sys.write(line.output, `C${mode} ${stat.size} ${name}\n`);
      const isWanted = yield* isAccepted(tool, line);
      // Zeros make up for a file that has shrunk, and one more ends it.
      const missing = isWanted ? yield* copy(tool, fd, line.output, stat.size) : 0;
      yield* sys.close(fd);
      if (!isWanted) continue;
      yield* sys.write(line.output, new Uint8Array(missing + 1));
      if (yield* isAccepted(tool, line)) yield* way.tell(name, stat.size);
    } else if (!way.isDeep) yield* tool.warn(`${path}: not a regular file`);
    else {
      yield* sys.write(line.output, `D${mode} 0 ${name}\n`);
      if (!(yield* isAccepted(tool, line))) continue;
      const entries = yield* sys.readdir(path);
      open.push(undefined, ...entries.map((entry) => joinPath(path, entry.name)).reverse());
    }
  }
}

/** Copies `size` bytes, and returns how many were missing. */
function* copy(tool: Context, from: number, to: number, size: number): Sys<number> {
  const state = { left: size };
  const take = function* (bytes: Uint8Array): Sys<void> {
    state.left -= yield* sys.write(to, bytes);
  };
  yield* eachChunk(tool, from, { states: [state], cost: SCANNING, take, wanted: () => state.left });
  return state.left;
}

/** Receives files into a target: a directory or a single filename. */
function* takeAll(tool: Context, line: Line, place: string, way: CopyOptions): Sys<void> {
  yield* accept(line);
  const folders = [place];
  for (let text = yield* readLine(line); text !== ''; text = yield* readLine(line)) {
    if (text.startsWith('\x01') || text.startsWith('\x02')) {
      yield* tool.say(`${text.slice(1)}\n`);
      tool.status = 1;
      continue;
    }
    if (text === 'E') {
      folders.pop();
      yield* accept(line);
      continue;
    }
    const [, kind, mode = '', size = '', name = ''] = /^([CD])(\d+) (\d+) (.*)$/.exec(text) ?? [];
    const folder = folders.at(-1)!;
    const isFolder = (yield* statOrNone(folder))?.type === 'dir';
    const path = isFolder ? joinPath(folder, name) : folder;
    if (kind === 'D') {
      yield* sys.attempt(sys.mkdir(path, parseInt(mode, 8) | 0o700), 'EEXIST');
      folders.push(path);
      yield* accept(line);
      continue;
    }
    const fd = yield* sys.attempt(
      sys.open(path, { write: true, create: true, truncate: true }, parseInt(mode, 8)),
    );
    if (fd instanceof SysError) {
      yield* refuse(line, `${path}: ${errnoText(fd.errno)}`);
      continue;
    }
    yield* accept(line);
    if ((yield* copy(tool, line.input, fd, Number(size))) > 0) return;
    yield* sys.close(fd);
    yield* sys.read(line.input, 1);
    yield* accept(line);
    yield* way.tell(name, Number(size));
  }
}

/** Starts the remote scp and connects to it with two pipes. */
function* callOther(
  tool: Context,
  host: string,
  words: readonly string[],
  options: readonly string[],
) {
  const [itsInput, output] = yield* sys.pipe();
  const [input, itsOutput] = yield* sys.pipe();
  const path = (yield* findProgram(tool.env, 'ssh')) ?? '/usr/bin/ssh';
  const pid = yield* sys.spawn({
    path,
    argv: ['ssh', '-T', ...options, host, ['scp', ...words].join(' ')],
    env: tool.env,
    fds: [
      [0, itsInput],
      [1, itsOutput],
      [2, 2],
    ],
  });
  yield* sys.close(itsInput);
  yield* sys.close(itsOutput);
  return { line: { input, output }, pid };
}

/** Parses `host:path`. A name with a slash before the colon is a local file. */
const remoteOf = (text: string) => /^((?:[^@/:]+@)?[^/:]+):(.*)$/.exec(text) ?? undefined;

function* runScp(tool: Context): Sys<number> {
  const { flags, all, operands } = yield* tool.options({
    short: '346ABCOpqRrsTvtfdc:D:F:i:J:l:o:P:S:X:',
  });
  const isDeep = flags.has('r') || flags.has('R');
  const isTerminal = (yield* sys.isatty(1)) && !flags.has('q');
  const tell = function* (name: string, size: number): Sys<void> {
    if (!isTerminal) return;
    const rate = size < 10_000 ? `${size}` : `${(size / 1024).toFixed(0)}KB`;
    yield* sys.write(
      1,
      `${name.padEnd(45)} 100% ${rate.padStart(4)}   ${(size / 1024).toFixed(1).padStart(5)}KB/s   00:00    \n`,
    );
  };
  const silent = { isDeep, tell: function* (): Sys<void> {} };
  const own: Line = { input: 0, output: 1 };
  if (flags.has('f')) {
    yield* sendAll(tool, own, operands, silent);
    return tool.status;
  }
  if (flags.has('t')) {
    yield* takeAll(tool, own, operands[0] ?? '.', silent);
    return tool.status;
  }
  if (operands.length < 2) {
    yield* tool.say(USAGE);
    return 1;
  }
  const target = operands.at(-1)!;
  const [, toHost, toPath] = remoteOf(target) ?? [];
  const options = isDeep ? ['-r'] : [];
  const forSsh = all.flatMap(([flag, value]) =>
    'Pio'.includes(flag) ? [`-${flag.toLowerCase()}`, value!] : [],
  );
  for (const source of operands.slice(0, -1)) {
    const [, fromHost, fromPath] = remoteOf(source) ?? [];
    if (fromHost !== undefined && toHost !== undefined)
      return yield* tool.notSimulated('between two remote hosts');
    if (fromHost === undefined && toHost === undefined) {
      const cp = (yield* findProgram(tool.env, 'cp')) ?? '/bin/cp';
      const fds: [number, number][] = [0, 1, 2].map((fd) => [fd, fd]);
      const pid = yield* sys.spawn({
        path: cp,
        argv: ['cp', ...options, source, target],
        env: tool.env,
        fds,
      });
      tool.status ||= (yield* sys.waitpid(pid)).exitCode ?? 1;
      continue;
    }
    const isUp = toHost !== undefined;
    const words = [isUp ? '-t' : '-f', ...options, singleQuote((isUp ? toPath : fromPath) || '.')];
    const { line, pid } = yield* callOther(tool, (toHost ?? fromHost)!, words, forSsh);
    if (isUp) yield* sendAll(tool, line, [source], { isDeep, tell });
    else yield* takeAll(tool, line, target, { isDeep, tell });
    yield* sys.close(line.output);
    yield* sys.close(line.input);
    tool.status ||= (yield* sys.waitpid(pid)).exitCode ?? 1;
  }
  return tool.status;
}

export const scp: Tool = { name: 'scp', run: runScp };
