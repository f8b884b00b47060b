/** Detection of tutorial commands that enter or exit a container's shell or an interpreter prompt. */
import { startedImages } from './started-image';

const SHELLS = /^(\S*\/)?(a|ba|z)?sh$/;
const INTERPRETERS = /^(python[\d.]*|node|irb|mongo(sh)?)$/;
/** Clients that open a prompt unless their arguments include a command. */
const CLIENTS = /^(mysql|mariadb|psql|sqlite3|redis-cli)$/;
const ONE_LINE = /\s(-[ce]|--command|--execute)\b|[<|]/;
const SYSTEMS = /^(ubuntu|debian|alpine|busybox|centos|fedora|rockylinux|almalinux|bash)(:|$)/;

export type Prompt = 'shell' | 'interpreter';

/** The kind of prompt that a command line opens; undefined if it returns to the prompt that it was typed at. */
export function promptAfter(typed: string): Prompt | undefined {
  const line = typed.replace(/\$\([^()]*\)/g, 'word');
  const words = line.trim().split(/\s+/);
  if (words.length === 1) return INTERPRETERS.test(words[0]!) ? 'interpreter' : undefined;
  const flags = words.filter((word) => /^-[dit]+$|^--(interactive|detach)$/.test(word));
  const isAttached = flags.some((flag) => flag.includes('i')) && !flags.some(isDetach);
  const isCompose = /\bdocker[ -]compose\b.* (exec|run) /.test(line) && !/ -[dT] /.test(line);
  if (
    !/\bdocker\b/.test(line) ||
    !(isAttached || isCompose) ||
    ONE_LINE.test(line.replace(ENV, ''))
  )
    return undefined;
  const last = words.at(-1)!;
  const entrypoint = /--entrypoint[ =](\S+)/.exec(line)?.[1] ?? '';
  if (SHELLS.test(entrypoint) && startedImages(line)[0] === last) return 'shell';
  if (SHELLS.test(last) || (SYSTEMS.test(last) && startedImages(line)[0] === last)) return 'shell';
  if (INTERPRETERS.test(last.replace(/:.*/, ''))) return 'interpreter';
  const [image] = startedImages(line);
  const at = words.findLastIndex((word) => CLIENTS.test(word));
  // A word such as `mysql` may name a container or an image rather than the database's client program.
  const isProgram =
    at >= 0 &&
    (words[at] !== image || (words[at - 1] === image && !words[at - 2]!.startsWith('--name')));
  if (!isProgram || /^(exec|-\w+)$/.test(words[at - 1]!)) return undefined;
  const hasCommand =
    words[at] === 'redis-cli' && !/^(-\w+ \S+ ?)*$/.test(words.slice(at + 1).join(' '));
  return hasCommand ? undefined : 'interpreter';
}

/**
 * Matches the `-e` in `docker run -e NAME=value`, so that it isn't mistaken for an interpreter's `-e CODE`
 * option.
 */
const ENV = /\s-e\s+\w+=/g;
const isDetach = (flag: string): boolean => flag === '--detach' || /^-[it]*d/.test(flag);

export const leavesPrompt = (line: string): boolean =>
  /^\s*((exit|quit)(\(\)|;| \d+)?|\\q|\.exit|\.quit)\s*$/i.test(line);
