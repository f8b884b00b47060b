/**
 * Manual steps that a lesson's prose leaves to the reader: exiting a shell, answering a prompt, or
 * substituting an ID for a placeholder. They become part of the solution, so that later blocks run in the
 * state their author had.
 * Untranslated: its messages are for lab authors.
 */

import { outputsOfScript } from '../../linux/shell/syntax/script-commands.ts';
import {
  changesDirectory,
  dockerCallsIn,
  isDockerLine,
  lessonCommands,
  lessonWords,
} from '../commands/lesson-words.ts';
import { leavesPrompt, promptAfter, type Opened, type Prompt } from '../commands/prompts.ts';
import type { LabCommand } from '../lab/lab.ts';
import { fencesOf } from './markdown.ts';

/** The Docker Hub username that imported labs log in with. The simulated Hub accepts any name and password. */
export const READER = 'sailor';
const DETACHES = /\b(Control|Ctrl)\W{1,3}P\b.{0,8}\b(Control|Ctrl)\W{1,3}Q\b/i;
/**
 * The input that exits each kind of prompt. `exit` is guarded by a test for /.dockerenv: if the container failed
 * to start, a plain `exit` would close the node's own shell.
 */
const LEAVE: Readonly<Record<Prompt, string>> = {
  shell: '> test ! -e /.dockerenv || exit',
  interpreter: '^ ^D',
};
const IDS: readonly (readonly [RegExp, string])[] = [
  [/<?CONTAINER_ID>?/g, '$(docker ps -lq)'],
  [/yourcontainerid\b/g, '$(docker ps -q | head -1)'],
  [/<?IMAGE_ID>?/g, '$(docker images -qf dangling=true | head -1)'],
];

/** The place of a Markdown lesson's command, which needs no guessing here. */
export interface KnownPlace extends Pick<LabCommand, 'place'> {
  readonly opens?: Opened | undefined;
}

/**
 * Simulates a student who follows the instructions of an imported lesson, and produces the lines of the lab's
 * solution.
 */
export class Hands {
  private node = 'node1';
  /** The last command, which may be prompting for input. */
  private last = '';
  /** The terminals that are currently inside a container, each with the kind of prompt that it shows. */
  private readonly inside = new Map<string, Prompt>();
  /** The database admin password that the lesson set. */
  private password: string | undefined;

  /** Directory of the most recently written Dockerfile, until the lesson or the student changes directory. */
  private project: string | undefined;
  private hasMoved = false;
  /**
   * The last Dockerfile that the lesson showed without telling the reader, in a form that the importer
   * recognizes, to create it.
   */
  private shown: string | undefined;
  /** The registry username and password that the lesson set up. */
  private account: readonly string[] = [READER, 'harbour'];

  /** Undefined unless places are known. True once the text has named the keys that detach from a container. */
  private detaches: boolean | undefined;

  isInside(node: string): boolean {
    return this.inside.has(node);
  }

  wrote(path: string): void {
    if (path.endsWith('Dockerfile')) this.shown = undefined;
    this.project = /^(\/(?!root\/Dockerfile).+)\/Dockerfile$/.exec(path)?.[1];
  }

  /** Returns the solution lines that a piece of prose implies, including its display-only code blocks. */
  read(text: string): string[] {
    const { node } = this;
    const lines = answersTo(this.last, text, this.account).map((answer) => `${node}> ${answer}`);
    if (this.password !== undefined && asksPassword(this.last))
      lines.push(`${node}> ${this.password}`);
    this.last = '';
    for (const { inside } of fencesOf(text))
      if (/^\s*FROM .*\n\s*\S/.test(inside)) this.shown = inside.trim();
    if (this.detaches !== undefined) this.detaches ||= DETACHES.test(text);
    else if (DETACHES.test(text)) {
      this.inside.delete(node);
      lines.push(`${node}^ ^P ^Q`);
    }
    const name = /\bexport (\w+)=['<]?your.docker.id/i.exec(text)?.[1];
    if (name !== undefined) lines.push(`${node}$ export ${name}=${READER}`);
    for (const [line] of text.matchAll(
      /^docker (container |image )?(commit|tag|exec) .*(_ID|yourcontainerid)\b.*/gm,
    )) {
      const command = IDS.reduce((own, [word, id]) => own.replace(word, () => id), line);
      lines.push(...this.meet(node, command), `${node}$ ${command}`);
    }
    // Replace the lesson's `yournodeid` placeholder with the last node name mentioned, since a name works in
    // place of an ID.
    for (const found of text.matchAll(/^docker node .*\byournodeid\b.*/gm)) {
      const meant = text
        .slice(0, found.index)
        .match(/\bnode\d\b/g)
        ?.at(-1);
      if (meant !== undefined) lines.push(`${node}$ ${found[0].replace('yournodeid', meant)}`);
    }
    return lines;
  }

  /**
   * Returns the lines that the lab's solution must type before a command, such as leaving a container's shell
   * before running `docker`.
   */
  meet(node: string, command: string, known?: KnownPlace): string[] {
    [this.node, this.last] = [node, command];
    const lines = known ? this.goTo(node, command, known) : this.guessPlace(node, command);
    this.password = rootPasswordIn(command) ?? this.password;
    this.account = accountIn(command) ?? this.account;
    if (known && known.place !== 'outside') return lines;
    return [...lines, ...this.goToProject(node, command), ...this.writeShown(node, command)];
  }

  private goTo(node: string, command: string, { place, opens }: KnownPlace): string[] {
    const left = place === 'outside' ? this.inside.get(node) : undefined;
    const keys = left && (this.detaches ? '^ ^P ^Q' : LEAVE[left]);
    if (place === 'outside' || leavesPrompt(command)) this.inside.delete(node);
    if (place === 'outside' || this.detaches === undefined) this.detaches = false;
    if (place === 'inside' && !leavesPrompt(command)) this.inside.set(node, 'shell');
    if (opens && opens !== 'maybe' && !this.inside.has(node)) this.inside.set(node, opens);
    return keys ? [node + keys] : [];
  }

  private guessPlace(node: string, command: string): string[] {
    const left = isDockerLine(command) ? this.inside.get(node) : undefined;
    if (left !== undefined) this.inside.delete(node);
    for (const line of command.replaceAll('\\\n', ' ').split('\n')) {
      const prompt = this.inside.has(node) ? undefined : promptAfter(line);
      if (prompt !== undefined) this.inside.set(node, prompt);
      else if (leavesPrompt(line)) this.inside.delete(node);
    }
    return left === undefined ? [] : [node + LEAVE[left]];
  }

  private writeShown(node: string, command: string): string[] {
    const { shown } = this;
    const paths = [...lessonWords(command), ...outputsOfScript(command)];
    const hasOwn = paths.some((path) => path.includes('Dockerfile'));
    if (shown === undefined || !buildsHere(command) || changesDirectory(command) || hasOwn)
      return [];
    this.shown = undefined;
    return [typed(node, `test -s Dockerfile || ${heredoc('Dockerfile', shown)}`)];
  }

  /**
   * Returns a `cd` to the Dockerfile's directory if needed. A lesson that says "Change /root/app/Dockerfile,
   * and build `.`" implies building there.
   */
  private goToProject(node: string, command: string): string[] {
    this.hasMoved ||= changesDirectory(command);
    if (this.hasMoved || this.project === undefined || !buildsHere(command)) return [];
    this.hasMoved = true;
    return [`${node}$ cd ${this.project}`];
  }
}

const buildsHere = (command: string) =>
  dockerCallsIn(command).some(
    ({ name, args }) =>
      name === 'image build' &&
      args.at(-1) === '.' &&
      !args.some((arg) => /^(-f|--file)/.test(arg)),
  );

export const rootPasswordIn = (command: string): string | undefined =>
  lessonWords(command).flatMap((word) => /_ROOT_PASSWORD=["']?([^\s"']+)/.exec(word)?.[1] ?? [])[0];

/** Whether a MySQL client gets `-p` without a value. Docker's own `-p` is followed by ports. */
export function asksPassword(command: string): boolean {
  const words = lessonCommands(command).at(-1) ?? [];
  const at = words.findLastIndex((word) => word === '-p' || word === '--password');
  const hasClient = words.some((word, i) => i < at && /\b(mysql|mariadb)\b/.test(word));
  return hasClient && words.slice(at).every((word) => /^[\w-]+$/.test(word));
}

/** The user name and password that `htpasswd -b` gets as its last arguments. */
function accountIn(command: string): string[] | undefined {
  return lessonCommands(command)
    .find((words) => words.includes('htpasswd') && words.some((word) => /^-\w*b/.test(word)))
    ?.slice(-2);
}

/** Answers to a command's prompts, taken from the lesson's sample output if it shows them. */
function answersTo(command: string, shown: string, account: readonly string[]): readonly string[] {
  const commands = lessonCommands(command);
  const [program, verb, ...args] = commands.at(-1) ?? [];
  if (program === 'docker' && verb === 'login')
    return args.some((arg) => arg.startsWith('-')) ? [] : account;
  if (!commands.some((words) => words.includes('openssl') && words.includes('req'))) return [];
  return [...shown.matchAll(/^[A-Z].*\[[^\]\n]*\]:(.*)$/gm)].map(([, answer]) => answer!.trim());
}

/**
 * Lesson authors refer to containers and tasks by IDs from their own hosts, which don't exist here. The
 * command output shown earlier in the lesson reveals which container or task an ID means.
 */
export function withOwnIds(command: string, shownBefore: string): string {
  const named = command.replace(
    /(?<=\s)(([\w-]+)\.\d+)\.[a-z0-9]{25}\b/g,
    `$(docker service ps $2 -f name=$1 --no-trunc --format '{{.Name}}.{{.ID}}' | head -1)`,
  );
  return named.replace(
    /(?<=\bdocker (?:container )?(?:exec|logs|inspect|stop|rm)(?: -\w+)* )[0-9a-f]{3,12}\b(?![\w.-])/g,
    (id) => {
      const row = new RegExp(
        `^${id}[0-9a-f]{${12 - id.length}} .*(?:\\n(?![0-9a-f]{12} |\`\`\`).+)?`,
        'm',
      ).exec(shownBefore)?.[0];
      const task = row && /(\S+\.\d+)\.[a-z0-9]{25}\s*$/.exec(row)?.[1];
      return task ? `$(docker ps -qf name=${task})` : id;
    },
  );
}

/** Formats a solution command. */
export const typed = (shell: string, command: string): string =>
  `${shell}$ ${command.replaceAll('\n', '\n> ')}`;

/**
 * Builds a command that writes a file through a here-document. Tabs become spaces, because typing a tab would
 * trigger shell completion.
 */
export const heredoc = (path: string, text: string): string =>
  `cat > ${path} <<'END_OF_FILE'\n${text.replaceAll('\t', '    ')}\nEND_OF_FILE`;
