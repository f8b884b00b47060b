/**
 * Engine API errors, recovered from the daemon's message as the `docker` client prints it. The backend doesn't see
 * a student's API calls, and the client doesn't print their status.
 */
import type { CommandEvent, DockerLine } from '../../api/index.ts';

/** The first group is the object's name. Without an action, it is that of the command. */
type Known = readonly [message: RegExp, status: number, object: string, action?: string];

const START =
  /failed to create (?:shim|task)|OCI runtime create|container networking|driver failed/;

const KNOWN: readonly Known[] = [
  [/container name "\/?([^"]+)" is already in use/, 409, 'container', 'create'],
  [/cannot remove a running container (\w+)/, 409, 'container', 'remove'],
  [/cannot remove container "\/?([^"]+)": container is running/, 409, 'container', 'remove'],
  [/[Cc]ontainer (\w+) is not running/, 409, 'container'],
  [/No such (?:container|object): ([\w.-]+)/i, 404, 'container'],
  [/No such image: (\S+?)(?::latest)?$/, 404, 'image'],
  [/unable to (?:remove repository reference "([^"]+)"|delete )/, 409, 'image', 'remove'],
  [/remove (\S+): volume is in use/, 409, 'volume', 'remove'],
  [/(?:(\S+): )?no such volume/i, 404, 'volume'],
  [/pull access denied|manifest unknown|resolve reference .*not found/, 404, 'image', 'pull'],
  [/exec: ".*": (?:executable file not found|stat |permission denied)/, 400, 'container', 'start'],
  [START, 500, 'container', 'start'],
  [/not a swarm manager|(?:already|not) part of a swarm|Swarm is encrypted/, 503, 'swarm'],
  [/rpc error: code = InvalidArgument|invalid join token/, 400, 'swarm'],
  [/rpc error: code = AlreadyExists/, 409, 'swarm'],
  [/rpc error: code = (?:Unknown|DeadlineExceeded|Unavailable|Canceled)/, 500, 'swarm'],
];

/** `docker service scale` puts the service's name first. */
export const ERROR_LINE = /^(?:[\w.-]+: )?Error(?: response from daemon)?: (.*)$/m;

export function apiErrorIn(error: string, line: DockerLine): CommandEvent | undefined {
  const message = ERROR_LINE.exec(error)?.[1];
  if (message === undefined || line.isRemote) return undefined;
  const { command, args } = line;
  for (const [pattern, status, object, action = command.split(' ').at(-1)!] of KNOWN) {
    const found = pattern.exec(message);
    if (!found) continue;
    // The daemon may name by its ID what the user named otherwise.
    const isAsGiven = found[1] !== undefined && !/^[0-9a-f]{64}$/.test(found[1]);
    const hasOneTarget = args.length === 1 || /^(run|exec|create)$/.test(command.split(' ')[1]!);
    const name = (isAsGiven || !hasOneTarget ? found[1] : args[0]) ?? '';
    return { kind: 'api-error', status, object, action, name, message };
  }
  return undefined;
}
