/**
 * Classification of command lines. The caption explains a line that changes something or sends a request. A
 * read-only line (`docker ps`, `watch`, `clear`) leaves the previous caption in place.
 */

/** The `docker` subcommands that change something. */
const DOCKER_VERBS = new Set(
  (
    'create update scale rm remove rollback promote demote init join leave ca unlock start stop kill ' +
    'restart run exec deploy connect disconnect prune pull push build tag load import commit pause ' +
    'unpause rename cp set up down rmi login logout'
  ).split(' '),
);
const DOCKER_GROUPS = new Set(
  (
    'service node swarm stack network volume config secret container image system builder plugin ' +
    'context trust'
  ).split(' '),
);
const REQUESTS = new Set(['curl', 'wget', 'ping', 'nslookup', 'dig', 'nc', 'telnet', 'ab']);
const MACHINE = new Set(['reboot', 'poweroff', 'halt', 'shutdown', 'kill', 'killall', 'pkill']);
/** Read-only `chaos` subcommands. */
const CHAOS_READS = new Set(['', 'help', '--help', '-h', 'ls', 'list', 'status', 'show', 'links']);
/** Words that can precede a command. */
const BEFORE = new Set(['do', 'then', 'else', 'if', 'while', 'until', '!', 'sudo', 'time', 'exec']);

/** The `chaos` subcommands that can make a node reachable or unreachable, or start an election. */
const CHAOS_AVAILABILITY = new Set(
  (
    'crash restart stop start freeze thaw cut heal partition delay loss bandwidth drop campaign ' +
    'block unblock mtu power-cut undo mend'
  ).split(' '),
);

/** Splits a line into its commands, and each command into words. */
function commandsOf(line: string): string[][] {
  return line.split(/&&|\|\||[;|&(){}]|\$\(/).map((part) => {
    const words = part.trim().split(/\s+/);
    while (words.length > 0 && (BEFORE.has(words[0]!) || /^\w+=/.test(words[0]!))) words.shift();
    return words;
  });
}

export const changesSomething = (line: string): boolean => commandsOf(line).some(isChange);

/** Whether a line can take nodes or links down, or bring them back. */
export function changesAvailability(line: string): boolean {
  return commandsOf(line).some(([program = '', first = '', second]) => {
    if (program === 'chaos') return CHAOS_AVAILABILITY.has(first);
    if (program === 'docker') return first === 'swarm' && second === 'leave';
    return ['poweroff', 'reboot', 'halt', 'shutdown'].includes(program);
  });
}

function isChange([program = '', ...rest]: readonly string[]): boolean {
  if (program === 'watch') return REQUESTS.has(rest.find((word) => !/^[-\d]/.test(word)) ?? '');
  if (program === 'chaos') return !CHAOS_READS.has(rest[0] ?? '');
  const isCompose =
    program === 'docker-compose' || (program === 'docker' && rest.includes('compose'));
  // Compose's global flags, which may have values, come before the subcommand.
  if (isCompose && !rest.includes('--help')) return rest.some((word) => DOCKER_VERBS.has(word));
  if (program !== 'docker') return REQUESTS.has(program) || MACHINE.has(program);
  if (rest.includes('--help')) return false;
  const [first = '', second = ''] = rest.filter((word) => !word.startsWith('-'));
  return DOCKER_VERBS.has(DOCKER_GROUPS.has(first) ? second : first);
}
