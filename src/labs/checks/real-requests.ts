/**
 * The requests on real nodes, inferred from the arguments and exit status of clients. Whatever the arguments
 * don't say is left undefined, and matches any goal.
 */
import { SHELLS } from '../../lib/base/index.ts';
import { lessonCommands } from '../commands/lesson-words.ts';
import { baseName } from '../commands/synonyms.ts';
import { commandFacts, failureOf, isFromRealShell } from '../../model/commands/facts.ts';
import type { LabView } from '../../sim/conditions/index.ts';

export interface RealRequest {
  /** The sender's node, or '' for a container. */
  readonly from: string;
  readonly host?: string | undefined;
  readonly port?: number | undefined;
  readonly ending: 'answered' | 'refused' | 'unanswered' | 'pending';
  /** A script may have sent any number of requests. */
  readonly isScript?: true;
}

const CLIENTS = ['curl', 'wget', 'nc', 'redis-cli'];
/** Programs that can name a client without running it. */
const MENTIONS = ['echo', 'printf', 'which', 'type', 'man'];
const URL_WORD =
  /^(?:https?:\/\/)?(localhost|node\d+|(?:\d+\.){3}\d+|\$[\w{}]+)(?::(\d+))?(?:\/|$)/;
const REFUSED = /refused|curl: \(7\)/i;
/** curl's exit status when it can't connect. */
const NOT_CONNECTED = 7;

function targetsIn(argv: readonly string[]): Pick<RealRequest, 'host' | 'port' | 'isScript'>[] {
  const [program = '', file = ''] = argv;
  const script = SHELLS.includes(program) ? file : program.includes('/') ? program : '';
  if (script.endsWith('.sh')) return [{ isScript: true }];
  if (MENTIONS.includes(program)) return [];
  const names = argv.map(baseName);
  const at = names.findIndex((name) => CLIENTS.includes(name));
  if (at < 0) {
    const shell = names.findIndex((name) => [...SHELLS, 'ssh', 'watch'].includes(name));
    const scripts = shell < 0 ? [] : argv.slice(shell + 1).filter((word) => word.includes(' '));
    return scripts.flatMap(lessonCommands).flatMap(targetsIn);
  }
  const client = names[at];
  const args = argv.slice(at + 1);
  if (client === 'redis-cli' && !args.includes('-h') && !args.includes('-u'))
    return [{ host: 'localhost' }];
  if (client !== 'curl' && client !== 'wget') return [{}];
  return args.flatMap((word) => {
    const [, host, port = 80] = URL_WORD.exec(word) ?? [];
    // Bash reports a command before it expands its variables.
    return host ? { host: host.startsWith('$') ? undefined : host, port: Number(port) } : [];
  });
}

export function realRequests({ commands, printed }: LabView): RealRequest[] {
  // Earlier simulator builds and attached swarms report no commands, so only the terminal shows the clients.
  if (!commands)
    return Object.entries(printed).flatMap(([from, text]) =>
      text
        .split(/[\r\n]+/)
        .flatMap((line) => targetsIn(line.replace(/^.*?[#$>] /, '').split(/\s+/)))
        .map((target): RealRequest => {
          const ending = REFUSED.test(text) ? 'refused' : 'answered';
          return { ...target, from, ending, isScript: true };
        }),
    );
  return commands
    .map(commandFacts)
    .filter(isFromRealShell)
    .flatMap((facts) => {
      const failure = failureOf(facts);
      const isRefused = failure?.status === NOT_CONNECTED || REFUSED.test(failure?.error ?? '');
      const failed = isRefused ? 'refused' : 'unanswered';
      const ending = facts.status === undefined ? 'pending' : failure ? failed : 'answered';
      return facts.programs.flatMap((argv) => {
        const from = argv[0] === 'docker' ? '' : argv[0] === 'ssh' ? argv[1]! : facts.node;
        return targetsIn(argv).map((target): RealRequest => ({
          ...target,
          from,
          ending,
        }));
      });
    });
}
