/** Containers whose main process finished with status 0. */
import type { EvidenceOf } from '../../../api/index.ts';
import { isShell } from '../../../lib/base/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import { because, follow } from '../finding.ts';
import { commandLine } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { instructionOf, linesOf, resolvePath, rewrite } from '../settings.ts';
import { configuredCommand, explainDroppedWords, explainJsonForm } from './arguments.ts';
import { showLines, stageAt } from './dockerfile.ts';
import { argvFix, changeFix, optionFix, originOf } from './fixes.ts';
import { causeAt, evidenceAt, excerpt, inspect, type ContainerSite } from './site.ts';
import { explainOddRun } from './surprises.ts';

export const isInteractive = (argv: readonly string[]): boolean =>
  argv.length === 1 &&
  (isShell(argv[0]) || /^(python[\d.]*|node|irb|cat)$/.test(baseOf(argv[0] ?? '')));

type Finished = EvidenceOf<'process-finished'>['fact'];

export async function explainFinish(site: ContainerSite): Answer {
  const finished = (await evidenceAt(site, 'process-finished')).at(-1)?.fact;
  // A `sh -c` with a misplaced script also reads no input, and every one of these has finished.
  return finished && firstOf([daemonized, oneWordScript, noStdin, mainFinished], site, finished);
}

const showCommand = ({ container }: ContainerSite) =>
  `docker inspect -f '{{.Path}} {{.Args}}' ${container.name}`;

/** The main process left another one behind. */
const daemonized = rule(
  'server went to the background',
  async (site: ContainerSite, { left: [program] }: Finished) => {
    if (!program) return undefined;
    const given = configuredCommand(site);
    const foreground =
      program === 'nginx'
        ? ['nginx', '-g', 'daemon off;']
        : given.map((text, i) =>
            given[i - 1] === '--daemonize' ? 'no' : text.replace(/\s*&\s*$/, ''),
          );
    return causeAt(
      site,
      { kind: 'daemonized', program },
      showCommand(site),
      await argvFix(site, foreground),
    );
  },
);

/** `sh -c` has a script of one word, and further words after it. */
const oneWordScript = rule('script of sh -c not quoted', async (site: ContainerSite) => {
  const [shell = '', flag, script = '', ...rest] = configuredCommand(site);
  if (!isShell(shell) || flag !== '-c' || rest.length === 0 || /[ $]/.test(script))
    return undefined;
  const fixes = await argvFix(site, [shell, '-c', [script, ...rest].join(' ')]);
  return causeAt(site, { kind: 'shell-takes-one-word', script }, showCommand(site), fixes);
});

/** The main process was a shell or a REPL without arguments, and stdin isn't open. */
const noStdin = rule('shell without input', async (site: ContainerSite, { argv }: Finished) => {
  const { container } = site;
  if (!isInteractive(argv) || container.Config.OpenStdin) return undefined;
  const fixes = await optionFix(site, { add: [['-it']] }, 'stdin_open', true);
  return causeAt(
    site,
    { kind: 'no-stdin', program: argv[0] ?? '' },
    inspect(container, 'Config.OpenStdin'),
    fixes,
  );
});

/** The main process ended by itself. */
const mainFinished = rule(
  'main process is done',
  async (site: ContainerSite, { argv }: Finished): Answer => {
    const finished = causeAt(
      site,
      { kind: 'main-finished', command: excerpt(commandLine(argv)) },
      showCommand(site),
    );
    const dropped = await firstOf(
      [secondCmd, unusedCommand, explainDroppedWords, explainJsonForm],
      site,
      argv,
    );
    if (dropped) return because(finished, dropped);
    const odd = await explainOddRun(site, argv);
    // Replacing an image's command is often intended, so that is last.
    return odd
      ? follow(finished.links, 'after', odd)
      : because(finished, await replacedCommand(site));
  },
);

/** The image's settings, if the container has another command. */
async function replacedIn({ q, node, container }: ContainerSite) {
  const image = (await q.image(node, container.Image))?.Config;
  return image?.Cmd && String(image.Cmd) !== String(container.Config.Cmd) ? image : undefined;
}

/** The stage has two CMDs, and the container runs the image's own. */
const secondCmd = rule('two CMD instructions', async (site: ContainerSite) => {
  const [first, second] = (await stageAt(site)).before.filter(
    (place) => instructionOf(place) === 'CMD' && !/^\s/.test(place.text),
  );
  if (!first || !second || (await replacedIn(site))) return undefined;
  return causeAt(site, { kind: 'last-cmd-wins' }, showLines(first.path));
});

/** The container has another command than its image, which exposes a port. */
const replacedCommand = rule('command of a server replaced', async (site: ContainerSite) => {
  const image = await replacedIn(site);
  if (!image?.Cmd || !image.ExposedPorts) return undefined;
  const fixes = await optionFix(site, { command: [] }, 'command', undefined);
  return causeAt(
    site,
    { kind: 'command-replaced', command: excerpt(commandLine(image.Cmd)) },
    showCommand(site),
    fixes,
  );
});

/** The entrypoint script never uses its arguments, or ends in `exec "$@"` and got none. */
const unusedCommand = rule(
  'entrypoint never runs a command',
  async (site: ContainerSite, argv: readonly string[]): Answer => {
    const { q, node, container } = site;
    const { Entrypoint, Cmd } = container.Config;
    const script =
      isShell(argv[0]) &&
      argv[1] &&
      baseOf(argv[1]) === baseOf(Entrypoint?.at(-1) ?? '') &&
      (await originOf(site, resolvePath(container.Config.WorkingDir || '/', argv[1])));
    const lines = script ? await linesOf(q, node, script.path) : [];
    const last = lines.findLast(({ text }) => text);
    if (!Cmd?.length)
      return argv.length === 2 && /^exec "?\$\{?@\}?"?\s*$/.test(last?.text ?? '')
        ? causeAt(site, { kind: 'no-command-to-exec' }, inspect(container, 'Config.Cmd'))
        : undefined;
    if (script && last && !lines.some(({ text }) => /\$\{?[@*1]/.test(text)))
      return causeAt(
        site,
        { kind: 'command-not-run', command: excerpt(commandLine(Cmd)) },
        showLines(script.path),
        await changeFix(site, {
          edits: [rewrite(last, last.text, 'exec "$@"')],
          rebuilds: script.rebuilds,
        }),
      );
    return undefined;
  },
);
