/**
 * Command traces of a real terminal. Bash reports each simple command and each exit status in an escape sequence
 * (see disk/root/.bashrc), which is removed from the output. Scripts, subshells, remote shells and API writes
 * aren't visible.
 */
import { isDockerQuery, type CommandEvent, type DockerLine } from '../../api/index.ts';
import { readDockerLine } from '../../docker/cli/index.ts';
import { logFault } from '../faults.ts';
import { apiErrorIn } from './api-errors.ts';
import { errorIn } from './command-error.ts';

const MAX_MARK_LENGTH = 5000;
/** The end of a command's output that is searched for its error. */
const MAX_OUTPUT_LENGTH = 4000;
/** The characters that are read for one input, and the number that each command adds to its own. */
const MAX_REPORTED = 5000;
const MARK_COST = 100;
const NOT_FOUND = 127;
const REQUESTS = /^(curl|wget|ping|nslookup|dig|nc)$/;
/** Programs and scripts that may change something that bash doesn't see. */
const OPAQUE = /^(docker(-compose)?|ssh|xargs|sudo|(ba)?sh|p?kill|iptables|DOCKER_\w+=.*|\.?\/.*)$/;
const WORD = /(?:\$\([^()]*\)|`[^`]*`|[^\s'"]|'[^']*'|"[^"]*")+/g;
/** A join token expands to one word, and only the daemon can tell whether it is right. */
const JOIN_TOKEN = new RegExp(`--token[ =]${WORD.source}`);

/** The words of a simple command as bash prints it, with its redirections last. */
function wordsOf(command: string): string[] {
  const words: string[] = command.match(WORD) ?? [];
  const end = words.findIndex((word) => /^[\d&]?[<>]/.test(word));
  return words
    .slice(0, end < 0 ? undefined : end)
    .map((word) => word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'));
}

interface Running {
  readonly id: number;
  readonly argv: readonly string[];
  output: string;
  line?: DockerLine;
}

export class ShellMarks {
  private readonly record: (id: number, pid: number, event: CommandEvent) => void;
  /** The ID of the latest input that ended a line. */
  input = 0;
  private readonly opening: string;
  /** The start of a mark whose end hasn't arrived yet. */
  private held = '';
  private running: Running | undefined;
  /** A made-up PID, which pairs the start of a `docker` command with its end. */
  private count = 0;
  private reported: { readonly input: number; length: number } | undefined;

  /** Only the shell knows `key`, so printed text can't pass for a mark. */
  constructor(key: string, record: (id: number, pid: number, event: CommandEvent) => void) {
    this.record = record;
    this.opening = `\x1b]7717;${key};`;
  }

  /** Takes terminal output, and returns it without the marks. */
  take(data: string): string {
    let rest = this.held + data;
    let shown = '';
    for (;;) {
      const start = this.startIn(rest);
      const end = rest.indexOf('\x07', start);
      const text = rest.slice(0, start);
      shown += text;
      if (this.running && text !== '') {
        this.running.output = (this.running.output + text).slice(-MAX_OUTPUT_LENGTH);
        this.record(this.running.id, 0, { kind: 'output', text });
      }
      if (end < 0 || end - start > MAX_MARK_LENGTH) {
        this.held = rest.length - start < MAX_MARK_LENGTH ? rest.slice(start) : '';
        return shown;
      }
      const [kind, value = '', ...command] = rest
        .slice(start + this.opening.length, end)
        .split(';');
      try {
        if (kind === 'end') this.end(Number(value));
        else this.start(command.join(';'), value !== '');
      } catch (error) {
        logFault('terminal', error);
      }
      rest = rest.slice(end + 1);
    }
  }

  /** The index of the first mark, which may be cut off by the end of the text. */
  private startIn(text: string): number {
    const start = text.indexOf(this.opening);
    if (start >= 0) return start;
    const last = text.lastIndexOf('\x1b');
    return last >= 0 && this.opening.startsWith(text.slice(last)) ? last : text.length;
  }

  private start(command: string, isRemote: boolean): void {
    // A loop must not keep the backend busy, or fill its memory.
    if (this.reported?.input !== this.input) this.reported = { input: this.input, length: 0 };
    this.reported.length += command.length + MARK_COST;
    if (this.reported.length > MAX_REPORTED) {
      this.running &&= { id: this.running.id, argv: [], output: '' };
      return;
    }
    const id = this.running?.id ?? this.input;
    if (!this.running) this.record(id, 0, { kind: 'line', text: '' });
    const argv = wordsOf(command);
    this.running = { id, argv, output: '' };
    const report = (event: CommandEvent) => this.record(id, this.count, event);
    this.count++;
    report({ kind: 'program', argv });
    if (REQUESTS.test(argv[0] ?? '')) report({ kind: 'probe' });
    const line = argv[0] === 'docker' ? readDockerLine(argv.slice(1)) : undefined;
    // Bash reports a command before it expands it, so the arguments of such a command are unknown.
    const isLiteral = !/[$`*~\\]/.test(command.replace(JOIN_TOKEN, '').replace(/'[^']*'/g, ''));
    if (line && isLiteral) {
      this.running.line = { ...line, isRemote: isRemote || line.isRemote };
      report({ kind: 'docker', line: this.running.line });
    }
    const mayWrite = line
      ? !(line.usage && isLiteral) && !isDockerQuery(line.command)
      : OPAQUE.test(argv[0] ?? '');
    if (mayWrite) report({ kind: 'attempt' });
  }

  private end(status: number): void {
    if (!this.running || !Number.isInteger(status)) return;
    const { id, argv, output, line } = this.running;
    this.running = undefined;
    const error = status === 0 ? '' : errorIn(output);
    const refusal = line && apiErrorIn(error, line);
    if (refusal) this.record(id, 0, refusal);
    if (argv[0] === 'docker') this.record(id, this.count, { kind: 'docker-end', status, error });
    else if (status === NOT_FOUND && error.includes(`bash: ${argv[0]}: `))
      this.record(id, 0, { kind: 'not-found', argv });
    this.record(id, 0, { kind: 'line-end', status, error });
  }
}
