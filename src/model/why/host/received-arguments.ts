/** Arguments that a running program failed on. */
import { parseRunFlags } from '../../../docker/cli/commands/container/run-flags.ts';
import { isShell } from '../../../lib/base/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import { commandLine } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import { configuredCommand, isOperator, inShell, explainLateFlag } from './arguments.ts';
import { variablesIn } from './dockerfile.ts';
import { optionFix } from './fixes.ts';
import { explainNotFound } from './programs.ts';
import {
  buildAt,
  causeAt,
  excerpt,
  hasContainer,
  imagePaths,
  inside,
  inspect,
  variableOf,
  type ContainerSite,
  type Site,
} from './site.ts';

/** A command with the process that it became. With `path`, only arguments that name it count. */
interface Started {
  readonly site: ContainerSite;
  readonly argv: readonly string[];
  readonly path: string | undefined;
}

const counts = ({ argv, path }: Started, text: string) =>
  argv.includes(text) && (path === undefined || path.endsWith(baseOf(text)));

/** Arguments that reached a program in another form than the user meant. */
export async function explainArguments(site: Site, argv: readonly string[], path?: string): Answer {
  if (!hasContainer(site)) return undefined;
  const started = { site, argv, path };
  const unexpanded = await shellSyntax(started);
  if (unexpanded) return unexpanded;
  const { Entrypoint: entrypoint, Cmd: command } = site.container.Config;
  const first = command?.[0];
  if (site.role !== 'main' || !first || !counts(started, first)) return undefined;
  // The program may have failed for another reason, so a flag with a value could well be its own.
  if (first.startsWith('-'))
    return explainLateFlag(
      site,
      first.startsWith('--name') || parseRunFlags([first])?.flags.bool('detach'),
    );
  // The entrypoint of the Node.js images runs anything that isn't a program as JavaScript.
  if (argv[0] !== 'node' || argv[1] !== first || entrypoint?.[0] !== 'docker-entrypoint.sh')
    return appendedCommand(started, command);
  if (path === undefined) return runAsJavaScript(site, first);
  return /^[\w-]+$/.test(first) ? explainNotFound(site, command) : undefined;
}

/** The program got an operator, a variable or a pattern as it was written. */
const shellSyntax = rule('shell syntax without a shell', async (started: Started) => {
  const { site, argv, path } = started;
  const given = site.role === 'other' ? argv : configuredCommand(site);
  const script = given.findIndex((text) => /^-\w*[ce]$/.test(text));
  const plain = script < 0 ? given : given.slice(0, script);
  const isExpandable = (text: string) =>
    /\$\{?[A-Z_]{2}/.test(text) ||
    variablesIn(text).some((name) => variableOf(site.container, name)) ||
    (path !== undefined && /^~|\*/.test(text));
  const word =
    plain.find((text) => isOperator(text) && argv.includes(text)) ??
    plain.find((text) => counts(started, text) && isExpandable(text));
  return word ? inShell(site, word, given) : undefined;
});

/** Node.js was given a shell script. */
const runAsJavaScript = rule('shell script run by Node.js', (site: Site, program: string) =>
  program.endsWith('.sh')
    ? causeAt(site, { kind: 'run-as-javascript', program }, inside(site, 'ls', '-l', program))
    : undefined,
);

/** The user's command starts with a program, and reached the entrypoint's program as its arguments. */
const appendedCommand = rule(
  'command appended to an entrypoint',
  async ({ site, argv }: Started, command: readonly string[]) => {
    const { container } = site;
    const entrypoint = container.Config.Entrypoint;
    if (!entrypoint?.length || isShell(argv[0]) || (await hasStockCommand(site))) return undefined;
    const tail = [...entrypoint.slice(-1), ...command].map(baseOf);
    if (String(argv.slice(-tail.length).map(baseOf)) !== String(tail)) return undefined;
    if (!isShell(command[0]) && (await imagePaths(site, `bin/${command[0]}`)).length === 0)
      return undefined;
    const fixes = await optionFix(site, { add: [['--entrypoint', '']], command }, 'entrypoint', []);
    const values = {
      command: excerpt(commandLine(command)),
      entrypoint: excerpt(commandLine(entrypoint)),
    };
    return causeAt(
      site,
      { kind: 'entrypoint-plus-command', ...values },
      inspect(container, 'Config.Entrypoint'),
      fixes,
    );
  },
);

/** A published image's own CMD is meant for its ENTRYPOINT. */
async function hasStockCommand(site: ContainerSite): Promise<boolean> {
  const { Image, Config } = site.container;
  const own = (await site.q.image(site.node, Image))?.Config;
  const isSame = String([own?.Entrypoint, own?.Cmd]) === String([Config.Entrypoint, Config.Cmd]);
  return isSame && !(await buildAt(site));
}
