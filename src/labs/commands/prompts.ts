/** Detection of tutorial commands that enter or exit a container's shell or an interpreter prompt. */
import { isShell } from '../../lib/base/index.ts';
import { hasPipeOrInput } from '../../linux/shell/syntax/script-commands.ts';
import { isDockerLine, lessonCommands, withoutBlanks } from './lesson-words.ts';
import { afterFlags } from './started-image.ts';

const INTERPRETERS = /^(python[\d.]*|node|irb|mongo(sh)?)$/;
/** Clients that open a prompt unless their arguments include a command. */
const CLIENTS = /^(mysql|mariadb|psql|sqlite3|redis-cli)$/;
const ONE_LINE = /^(-[ce]|--command|--execute)\b/;
const SYSTEMS = /^(ubuntu|debian|alpine|busybox|centos|fedora|rockylinux|almalinux|bash)(:|$)/;

export type Prompt = 'shell' | 'interpreter';

/** The kind of prompt that a command line opens; undefined if it returns to the prompt that it was typed at. */
export function promptAfter(line: string): Prompt | undefined {
  const prompt = lessonCommands(line).map(promptOf).find(Boolean);
  return prompt && !hasPipeOrInput(withoutBlanks(line)) ? prompt : undefined;
}

/** `maybe`: the prompt depends on an image or a container that the command doesn't describe. */
export type Opened = Prompt | 'maybe';

/** Like `promptAfter`, but also for clients outside of `docker` commands. `isNested`: typed in a container. */
export function promptOpenedBy(line: string, isNested = false): Opened | undefined {
  const words = lessonCommands(line).at(-1) ?? [];
  const known = promptAfter(line);
  if (known || words.length === 0 || hasPipeOrInput(withoutBlanks(line))) return known;
  if (words.some((word) => /^(--version|--help|-V)$/.test(word))) return undefined;
  if (CLIENTS.test(words[0]!)) return promptOfProgram(words);
  const call = words.join(' ').replace('docker container ', 'docker ');
  if (isNested) return isShell(call) || /^su( -)?( \w+)?$/.test(call) ? 'shell' : undefined;
  if (/^docker (attach |start .*(-a?i|--interactive))/.test(call)) return 'maybe';
  const verb = /^docker (run|exec) /.exec(call)?.[1];
  const rest = verb ? words.slice(words.indexOf(verb) + 1) : [];
  const flags = rest.splice(0, afterFlags(rest));
  const isInteractive = flags.some((flag) => /^(-t?it?|--interactive)$/.test(flag));
  const isDetached = flags.some((flag) => /^(-[it]*d|--detach$)/.test(flag));
  // A flag that isn't known here may have swallowed the image's name.
  const hasShell = rest.some((word) => isShell(word) || /^(su|fish)$/.test(word));
  const mayOpen = rest.length <= 1 || (hasShell && !rest.some((word) => ONE_LINE.test(word)));
  return isInteractive && !isDetached && mayOpen ? 'maybe' : undefined;
}

function promptOf(words: readonly string[]): Prompt | undefined {
  if (words.length === 1) return INTERPRETERS.test(words[0]!) ? 'interpreter' : undefined;
  const verbAt = words.findIndex((word) => word === 'run' || word === 'exec');
  const head = words.slice(0, verbAt + 1);
  if (!head.includes('docker')) return undefined;
  const rest = words.slice(verbAt + 1);
  const flags = rest.splice(0, afterFlags(rest)).flatMap((flag) => flag.split('='));
  const has = (pattern: RegExp) => flags.some((flag) => pattern.test(flag));
  const isCompose = head.includes('compose');
  if (!(isCompose || has(/^(-t?i|--interactive$)/)) || has(/^(-[it]*[dT]|--detach$)/))
    return undefined;
  const [target = '', ...args] = rest;
  const entrypoint = flags.filter((_, i) => flags[i - 1] === '--entrypoint');
  const command = [...entrypoint, ...args];
  if (command.length > 0) return promptOfProgram(command);
  if (isCompose || head.includes('exec')) return undefined;
  if (SYSTEMS.test(target)) return 'shell';
  return INTERPRETERS.test(target.replace(/:.*/, '')) ? 'interpreter' : undefined;
}

function promptOfProgram(command: readonly string[]): Prompt | undefined {
  if (command.some((word) => ONE_LINE.test(word))) return undefined;
  // The last word, since a program such as `chroot` or `env` may start it.
  if (isShell(command.at(-1))) return 'shell';
  if (INTERPRETERS.test(command.at(-1)!)) return 'interpreter';
  const [program = '', ...args] = command;
  const hasCommand = program === 'redis-cli' && afterFlags(args) < args.length;
  return CLIENTS.test(program) && !hasCommand ? 'interpreter' : undefined;
}

/** The image and the container that a command's prompt belongs to, or else its program. */
function ownersOf(line: string): string[] {
  const calls = lessonCommands(line);
  const words = calls.findLast(([program]) => program === 'docker') ?? calls.at(-1) ?? [];
  const verbAt = words.findIndex((word) => /^(run|exec|attach|start)$/.test(word));
  if (words[0] !== 'docker' || verbAt < 0) return words.slice(0, 1);
  if (/^(attach|start)$/.test(words[verbAt]!)) return words.slice(-1);
  const rest = words.slice(verbAt + 1);
  const flags = rest.splice(0, afterFlags(rest)).flatMap((flag) => flag.split('='));
  const names = flags.filter((_, i) => flags[i - 1] === '--name');
  return [(rest[0] ?? '').replace(/:latest$/, ''), ...names];
}

/** Whether a line opens a lesson's prompt, maybe with other flags. The reader chooses a template's target. */
export function opensPromptOf(
  opener: { text: string; isTemplate?: boolean },
  line: string,
): boolean {
  if (opener.isTemplate) return isDockerLine(line) === isDockerLine(opener.text);
  const own = ownersOf(line);
  return ownersOf(opener.text).some((name) => own.includes(name));
}

/** Whether a line starts a container with a shell, which `docker attach` or `docker start -ai` can enter later. */
export const startsShell = (line: string): boolean =>
  promptAfter(
    line
      .replace(/ (-d|--detach)(?= )/, '')
      .replace(/ (-[it]*)d([it]*)(?= )/, ' $1$2')
      .replace(' create ', ' run '),
  ) === 'shell';

const ENDS = /^(stop|kill|restart|rm|down)$/;
/** An ID, a blank or an expansion, which may stand for any container. */
const ANY_CONTAINER = /[<[{$`]|\b[\da-f]{4,}$|\b[A-Z_]{2,}$/;

/** Whether a line ends the container whose prompt `opener` opened. `maybe`: its target isn't plain to see. */
export function endsPromptOf(opener: string, line: string): boolean | 'maybe' {
  for (const words of lessonCommands(line)) {
    const verbAt = words.findIndex((word) => ENDS.test(word));
    const noun = words.slice(0, Math.max(0, verbAt)).join(' ');
    const isCompose = /^docker[ -]compose\b/.test(noun);
    if (!isCompose && !/^docker( container)?$/.test(noun)) continue;
    const rest = words.slice(verbAt + 1);
    if (words[verbAt] === 'rm' && !rest.some((word) => /^(-\w*f|--force)/.test(word))) continue;
    const targets = rest.filter((word) => !/^(-|\d{1,3}$)/.test(word));
    if (targets.some((name) => ownersOf(opener).includes(name))) return true;
    const isOwnProject = /\bcompose\b.* exec /.test(opener);
    if (isCompose && targets.length === 0) return isOwnProject || 'maybe';
    // Docker or Compose chose the container's name.
    const isUnnamed = isOwnProject || !/ (--name|exec|attach|start)\b/.test(opener);
    if (ANY_CONTAINER.test(line) || (isUnnamed && /[_-]/.test(targets.join('')))) return 'maybe';
  }
  return false;
}

/** What ends an interpreter or a database client, which have their own syntax. */
const QUIT = /^\s*((exit|quit)(\(\)|;| \d+)?|\\q|\.exit|\.quit)\s*$/i;

export function leavesPrompt(line: string): boolean {
  const [first, ...more] = lessonCommands(line);
  return QUIT.test(line) || (first?.[0] === 'exit' && more.length === 0);
}
