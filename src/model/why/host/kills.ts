/** Signals that didn't go through Docker. A trace lacks shell built-ins such as `kill`, so the line is parsed. */
import { baseOf } from '../../../lib/go-compat/index.ts';
import { commandsOfScript, scriptsIn } from '../../../linux/shell/syntax/script-commands.ts';
import type { Inspected } from '../inquiry.ts';

const KILLERS = ['kill', 'pkill', 'killall'];
/** Words after which a program's name starts that program. */
const CARRIERS = ['sudo', 'xargs', 'exec', 'nsenter', 'busybox'];

/** Whether a line signals a process by its number, or one that it finds by the container's name, ID or program. */
export function killsContainer(
  line: string,
  { name, Id, Path }: Pick<Inspected, 'name' | 'Id' | 'Path'>,
): boolean {
  const commands = scriptsIn(line)
    .flatMap(commandsOfScript)
    .map(({ words }) => words.map((word) => word ?? ''));
  const isNamed = commands
    .flat()
    .flatMap((word) => word.match(/[\w.-]{3,}/g) ?? [])
    .some((word) => word === baseOf(Path) || word.includes(name) || Id.startsWith(word));
  return commands.some((words) => {
    const at = words.findIndex((word) => KILLERS.includes(baseOf(word)));
    const carrier = words.slice(0, at).findLast((word) => [...CARRIERS, 'docker'].includes(word));
    const isRun = at === 0 || (at > 0 && CARRIERS.includes(carrier ?? ''));
    return (
      isRun && (isNamed || (baseOf(words[at] ?? '') === 'kill' && /^\d+$/.test(words.at(-1) ?? '')))
    );
  });
}
