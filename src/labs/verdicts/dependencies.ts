/**
 * Failures that follow from an earlier command. A command that failed or wasn't run leaves no record of what it
 * would have made, so that is read from its text.
 */
import { joinLines } from '../../lib/base';
import type { Link } from '../../model/why';
import { shellName, type LabCommand } from '../lab/lab';
import { leavesPrompt, promptAfter } from '../commands/prompts';
import { isDockerLine, type Typed } from './typist';

/** The first group of each pattern has the names of containers, images, ports, files or programs. */
const NAMES = [
  /\s--name[ =](\S+)/g,
  /\bbuild\b.*?\s(?:-t|--tag)[ =](\S+)/g,
  /\s(?:-[dit]*p|--publish)[ =](?:published=|[\d.]{7,}:)?(\d+)[:,]/g,
  /\bdocker (?:(?:network|volume) create|stack deploy|(?:\w+ )?(?:tag|commit|pull))\b.* (\S+)$/g,
  /\bdocker (?:secret|config) create (\S+)/g,
  /\bgit clone [^&;]*[ /]([\w.-]+?)(?:\.git)?\/? *(?:$|[&;])/g,
  /\b(?:curl\b.* -[a-zA-Z]*o|wget\b.* -O) (?:\S*\/)?(\S+)/g,
  /\b(?:mkdir|apk add|(?:apt|apt-get|yum|dnf) install) ([^&;|]+)/g,
];
/** Facts of Why? that follow if a command of this form is missing. */
const CONSEQUENCES = [
  [/\bswarm (init|join) ?(?!-token)/, ['not-in-swarm']],
  [/\bdocker (container )?(stop|rm|kill) /, ['port-held-by-container', 'name-taken']],
  [/\bdocker login\b/, ['registry-no-login']],
  [/\bcompose\b.* (up|watch)\b/, ['service-down']],
  [
    /(^|[;&] *)cd /,
    [
      'no-dockerfile',
      'dockerfile-missing',
      'no-compose-file',
      'stack-file-missing',
      'file-missing',
    ],
  ],
] as const;
/** Longer commands contain data, on which the patterns would be slow. */
const MAX_LENGTH = 1000;

const wordsOf = (text: string) => ` ${text.match(/[\w-]+(\.[\w-]+)*/g)?.join(' ') ?? ''} `;
export const mentions = (text: string, name: string): boolean =>
  /\w/.test(name) && wordsOf(text).includes(wordsOf(name));

const lineOf = ({ text }: LabCommand) => joinLines(text.slice(0, MAX_LENGTH)).trim();
const namesMadeBy = (command: LabCommand): string[] =>
  NAMES.flatMap((pattern) => [...lineOf(command).matchAll(pattern)]).flatMap(
    ([, names]) => names!.match(/(?<!\S)[^-\s]\S*/g) ?? [],
  );

export class Dependencies {
  /** The command that should have made each name, set each variable, or prevented each fact. */
  private readonly names = new Map<string, LabCommand>();
  private readonly variables = new Map<string, LabCommand>();
  private readonly facts = new Map<string, LabCommand>();
  /** For each shell, the command that should have opened a container's prompt there. */
  private readonly prompts = new Map<string, LabCommand>();

  /** `culprit` is the command itself or an earlier one. It is undefined if the command did its work. */
  note(command: LabCommand, culprit: LabCommand | undefined): void {
    const text = lineOf(command);
    const mark = (map: Map<string, LabCommand>, keys: readonly string[]) => {
      for (const key of keys) {
        if (culprit) map.set(key, culprit);
        else map.delete(key);
      }
    };
    mark(this.names, namesMadeBy(command));
    mark(this.variables, text.match(/(?<=^(export )?)\w+(?==)/g) ?? []);
    for (const [pattern, kinds] of CONSEQUENCES) if (pattern.test(text)) mark(this.facts, kinds);
    if (promptAfter(text.replace(/<[\w -]+>/g, 'value'))) mark(this.prompts, [shellName(command)]);
  }

  /** The command that failed to open the prompt for which this one is meant. */
  missingPrompt(command: LabCommand): LabCommand | undefined {
    const shell = shellName(command);
    if (isDockerLine(command.text)) this.prompts.delete(shell);
    const culprit = this.prompts.get(shell);
    if (leavesPrompt(command.text)) this.prompts.delete(shell);
    return culprit;
  }

  missingVariable({ text }: LabCommand): LabCommand | undefined {
    const used = text.match(/(?<=\$\{?)\w+/g) ?? [];
    return used.map((name) => this.variables.get(name)).find(Boolean);
  }

  /** The command that should have made something that this one names. */
  missingName(command: LabCommand): LabCommand | undefined {
    return this.makerOf(lineOf(command), command);
  }

  private makerOf(text: string, command: LabCommand): LabCommand | undefined {
    const own = namesMadeBy(command);
    return [...this.names].findLast(([name]) => !own.includes(name) && mentions(text, name))?.[1];
  }

  culpritOf({ command, facts }: Typed, links: readonly Link[]): LabCommand | undefined {
    const missing = [
      ...(facts?.apiErrors.flatMap(({ status, message }) => (status === 404 ? message : [])) ?? []),
      ...(facts?.requests.flatMap(({ outcome, port }) => (outcome === 'accept' ? [] : port)) ?? []),
      ...(facts?.docker.some(({ usage }) => usage) ? [] : [facts?.error]),
    ].join('\n');
    return (
      links.map(({ fact }) => this.facts.get(fact.kind)).find(Boolean) ??
      this.makerOf(missing, command)
    );
  }
}
