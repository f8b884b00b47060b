/**
 * Faults of a lesson that Why? alone can't blame on it, and errors that it shows on purpose.
 * Untranslated: it has only patterns and commands.
 */
import { imageProblem, withoutDigest } from '../../api/index.ts';
import { failureOf, type ClusterModel } from '../../model/index.ts';
import type { Link } from '../../model/why/index.ts';
import { stripControls } from '../../sim/script/index.ts';
import { fencesIn } from '../format/fences.ts';
import type { LabCommand, LabPart } from '../lab/lab.ts';
import { placeholdersIn } from './lacks.ts';
import type { Typed } from './typist.ts';
import type { Reason } from './verdict.ts';

/** The lesson's text around a command. */
export interface Context {
  /** The first printed block right below it. */
  readonly output: string;
  /** Every printed block from there to the end of its step. */
  readonly laterOutput: string;
  /** The prose of its step. */
  readonly prose: string;
  /** Everything that the lesson has shown so far. */
  readonly earlier: () => string;
}

export const NO_CONTEXT: Context = { output: '', laterOutput: '', prose: '', earlier: () => '' };

const blocksIn = (markdown: string) => fencesIn(markdown).map(({ lines }) => lines.join('\n'));
const proseOf = (part: LabPart | undefined) => (part?.kind === 'prose' ? part.markdown : '');

export function contextOf(
  command: LabCommand,
  parts: readonly LabPart[],
  earlier: () => string,
): Context {
  const at = parts.findIndex((part) => part.kind === 'command' && part.command === command);
  return {
    output: blocksIn(proseOf(parts[at + 1]))[0] ?? '',
    laterOutput: parts
      .slice(at + 1)
      .flatMap((part) => blocksIn(proseOf(part)))
      .join('\n'),
    prose: parts.map(proseOf).join('\n'),
    earlier,
  };
}

/** A shorter line could be the error of another command. */
const TELLING_LENGTH = 30;

/**
 * Whether the lesson prints the error that a command got. Right below it, the last phrase is enough, as IDs and
 * prefixes vary. Further down, it takes a whole line. `logs` is from a container that the command started.
 */
export function showsError({ output, laterOutput }: Context, { facts }: Typed, logs: string) {
  const linesOf = (text: string) =>
    stripControls(text)
      .toLowerCase()
      .split(/[\r\n]+/)
      .map((line) => line.trim())
      .filter(Boolean);
  const lines = linesOf((facts && failureOf(facts)?.error) ?? '');
  const phrase = lines[0]?.split(': ').findLast((clause) => /^(?!error).* /.test(clause));
  if (phrase !== undefined && output.toLowerCase().includes(phrase)) return true;
  const later = laterOutput.toLowerCase();
  return [...lines, ...linesOf(logs)].some(
    (line) => line.length >= TELLING_LENGTH && ERROR.test(line) && later.includes(line),
  );
}

const ERROR = /error|fatal|fail|not found|no such|denied|cannot|unknown|invalid/;

/** Tools that slim images are known to leave out, each with the packages that have it. */
const TOOLS = [
  [/^(ping|traceroute|telnet|nano|tree|htop|vim?)$/, /ping|traceroute|telnet|nano|tree|htop|vim/],
  [/^(ifconfig|netstat|ip|ss)$/, /net-tools|iproute/],
  [/^(dig|nslookup)$/, /dnsutils|bind-(tools|utils)/],
] as const;
const EXPECTS_TROUBLE = /instal|fail|error|not found|missing|\bno \W?\w+\W? in/i;

/** A slip of the author that no step in prose could repair. */
export function plainMistake(
  { command, facts }: Typed,
  links: readonly Link[],
  { output, prose, earlier }: Context,
  model: ClusterModel,
): Reason | undefined {
  const isShort = facts?.docker.some(({ usage }) => usage?.kind === 'argument-count');
  const [line = ''] = output.split('\n');
  if (isShort && command.text.includes('\\\n') && /^\s+\S|^--?\w/.test(line))
    return { kind: 'backslash', line: line.trim() };
  const fact = links.find((link) => link.fact.kind === 'not-installed')?.fact;
  const program = fact && 'program' in fact ? String(fact.program) : '';
  const packages = TOOLS.find(([name]) => name.test(program))?.[1];
  if (!fact || !packages || EXPECTS_TROUBLE.test(prose) || placeholdersIn(model).length > 0)
    return undefined;
  const installs =
    earlier()
      .replaceAll('\\\n', ' ')
      .match(/\b(?:install|apk add)\b.*/g) ?? [];
  return installs.some((each) => packages.test(each)) ? undefined : { kind: 'fact', fact };
}

interface RefusedProxy {
  readonly id: string;
  readonly reason: Reason;
  /** The folder of its Compose project. */
  readonly project: string | undefined;
}

/** The running proxies that the engine refuses to talk to, although they started without an error. */
export function refusedProxies({ detailed }: ClusterModel): RefusedProxy[] {
  return detailed.flatMap(({ engine }) =>
    (engine?.containers ?? []).flatMap(({ id, state, record }): RefusedProxy[] => {
      const image = withoutDigest(record.Image);
      const problem = imageProblem(image, engine!.info.ServerVersion);
      const hasSocket = record.Mounts.some(({ Source }) => Source.endsWith('docker.sock'));
      if (problem?.kind !== 'api-too-old' || problem.variable || !hasSocket) return [];
      const { api, replacement } = problem;
      const reason = { kind: 'old-api', image, api, replacement } as const;
      const project = record.Labels['com.docker.compose.project.working_dir'];
      return state === 'running' ? [{ id, reason, project }] : [];
    }),
  );
}

/** The container that has the name or port that a command needed. */
export function blockerIn(fact: Link['fact']): string | undefined {
  if (fact.kind === 'port-held-by-container' && 'holder' in fact) return String(fact.holder);
  return fact.kind === 'name-taken' && 'name' in fact ? String(fact.name) : undefined;
}
