/** Mistakes in the way that a container's command is written. */
import { parseRunFlags } from '../../../docker/cli/commands/container/run-flags.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import { follow } from '../finding.ts';
import { worksProbe } from '../net/fixes.ts';
import { commandLine, projectOf, type RunChange } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { replaceIn, serviceKey } from '../settings.ts';
import { argvFix, changeFix, dockerfileFix, optionFix } from './fixes.ts';
import { carriageReturn } from './missing-files.ts';
import { causeAt, excerpt, imagePaths, inspect, type Site } from './site.ts';

/** The command as it was configured, without an entrypoint that only passes it on. */
export function configuredCommand({ container, role }: Site): readonly string[] {
  const { Cmd, Entrypoint, Healthcheck } = container?.Config ?? {};
  const [form, ...test] = Healthcheck?.Test ?? [];
  if (role === 'probe') return form === 'CMD' ? test : ['sh', '-c', ...test];
  return role === 'main' ? ((Cmd?.length ? Cmd : Entrypoint) ?? []) : [];
}

export const isOperator = (text: string) => /^(&&|\|\|?|>>?|<)$/.test(text);

/** Whether a program took text that was meant for a shell as a host, as `curl` does with `|| exit 1`. */
export function isShellText(argv: readonly string[], host: string): boolean {
  const operator = argv.findIndex(isOperator);
  return host.includes('$') || (operator >= 0 && argv.indexOf(host) >= operator);
}

const commandShown = ({ container, role, shows }: Site) =>
  container && role !== 'other'
    ? inspect(container, role === 'probe' ? 'Config.Healthcheck' : 'Config.Cmd')
    : shows;

export const inShell = async (site: Site, word: string, argv: readonly string[]) =>
  causeAt(
    site,
    { kind: 'needs-shell', word },
    commandShown(site),
    await argvFix(site, ['sh', '-c', argv.join(' ')]),
  );

/** Programs have flags such as `-p`, `-e` and `--name` too, but not with these meanings and values. */
const ONLY_DOCKERS =
  /^(publish=[\d.]+:\d|env=[A-Z_]+=|volume=\S+:\/|(net|network|env-file|restart|mount|entrypoint|rm)=)/;

/** The command starts with flags of `docker run` that only Docker has, or on which it failed (`isFatal`). */
export const explainLateFlag = rule(
  'run flag after the image',
  async (site: Site, isFatal: boolean = false): Answer => {
    const { container } = site;
    const words = container?.Config.Cmd ?? [];
    const [flag = ''] = words;
    const parsed = parseRunFlags(words);
    const isDockers = parsed?.flags.texts.some(
      (given) => isFatal || flag === '-it' || ONLY_DOCKERS.test(given.join('=')),
    );
    if (!container || !parsed || !isDockers || site.role !== 'main' || projectOf(container))
      return undefined;
    const run: RunChange = {
      drop: (own) => own === '--name' && parsed.flags.changed('name'),
      add: words.slice(0, words.length - parsed.args.length).map((text) => [text]),
      command: parsed.args,
    };
    // The new container may have another name.
    const name = parsed.flags.text('name') || container.name;
    const probe = `${worksProbe({ ...container, name }).command} && docker inspect -f '{{.Id}}' ${name} | grep -qv ${container.Id}`;
    return causeAt(
      site,
      { kind: 'flag-after-image', flag },
      commandShown(site),
      await changeFix({ ...site, probe }, { run }),
    );
  },
);

/** The service's `command` is a string with an unquoted shell operator. */
export const explainDroppedWords = rule(
  'operator in a Compose command',
  async (site: Site): Answer => {
    const { q, container, role } = site;
    const text =
      container &&
      role === 'main' &&
      (await serviceKey(q, container, 'command'))?.value.value.trim();
    const word = text && /&&|[;|>&]/.exec(text.replace(/"(\\.|[^"\\])*"|'[^']*'|\\./gs, ''))?.[0];
    if (!word) return undefined;
    return causeAt(
      site,
      { kind: 'compose-no-shell', word },
      commandShown(site),
      await optionFix(site, {}, 'command', ['sh', '-c', text]),
    );
  },
);

/** A first word that was never meant as a program's name. */
export async function explainName(site: Site, argv: readonly string[]): Answer {
  const [program = ''] = argv;
  const ended = carriageReturn(site, program);
  if (ended || (!site.container && site.role !== 'build')) return ended;
  const misread = await firstOf([pastedProgram, bashBuiltin], site, program);
  if (misread) return misread;
  if (program.startsWith('[')) return explainJsonForm(site);
  if (program.startsWith('-')) return flagAsProgram(site, program);
  return program.includes(' ') ? explainOneWord(site, argv) : shellWord(site, argv);
}

/** The program's name has a typographic dash or quote. */
const pastedProgram = rule('pasted character in a program', (site: Site, word: string) =>
  /[“”‘’–—]/.test(word)
    ? causeAt(site, { kind: 'typographic-character', word }, commandShown(site))
    : undefined,
);

/** The name is a built-in of Bash that `sh` lacks. */
const bashBuiltin = rule('Bash built-in under sh', async (site: Site, program: string) => {
  if (!/^(source|\[\[|pushd|shopt|declare)$/.test(program)) return undefined;
  const [step] = site.step ?? [];
  return causeAt(
    site,
    { kind: 'bash-builtin', program },
    commandShown(site),
    await dockerfileFix(site, step && replaceIn(step, /\bsource\b/, '.')),
  );
});

/** A flag came after the container's name in `docker exec`, or is the first word of a container's command. */
const flagAsProgram = rule('flag taken for a program', async (site: Site, flag: string): Answer => {
  if (site.role === 'other') return causeAt(site, { kind: 'flag-after-container', flag });
  if (configuredCommand(site)[0] !== flag) return undefined;
  return (
    (await explainLateFlag(site, true)) ??
    causeAt(site, { kind: 'argument-as-command', flag }, commandShown(site))
  );
});

/** The name is a shell's built-in, an assignment or a variable. */
const shellWord = rule('shell word as a program', async (site: Site, argv: readonly string[]) => {
  const [program = ''] = argv;
  return /^(cd|export|exec|exit|eval|set|unset|trap|umask|ulimit)$|[$=]/.test(program)
    ? inShell(site, program, argv)
    : undefined;
});

/** The program's name has a space. Later items may be its arguments, or further commands. */
const explainOneWord = rule(
  'whole command in one word',
  async (site: Site, argv: readonly string[]): Answer => {
    const given = configuredCommand(site);
    // Node.js reports only the first item, as a module.
    const [program = '', ...rest] = baseOf(given[0] ?? '') === baseOf(argv[0] ?? '') ? given : argv;
    let script = program;
    let count = 1;
    for (const item of rest) {
      // Any flag may take a word, but only a few take a script.
      const isCommand = item.includes(' ')
        ? !item.startsWith('-') && !/\s(-\w*[ceg]|--eval|--command)$/.test(script)
        : !/\s-\S+$/.test(script) && (await imagePaths(site, `bin/${item}`)).length > 0;
      if (isCommand) count++;
      script += isCommand ? ` && ${item}` : ` ${item.startsWith('-') ? item : commandLine([item])}`;
    }
    const words = /[$&|;<>'"*]/.test(script) ? ['sh', '-c', script] : script.split(/ +/);
    const shows = commandShown(site);
    const fixes = await argvFix(site, words);
    const fact = { kind: 'one-word-command', program: excerpt(program) } as const;
    if (count === 1) return causeAt(site, fact, shows, fixes);
    return follow(
      causeAt(site, fact, shows).links,
      'and',
      causeAt(site, { kind: 'list-of-commands' }, shows, fixes),
    );
  },
);

/** The shell got a command that looks like a list. */
export const explainJsonForm = rule('exec form that is not JSON', async (site: Site): Answer => {
  const text = configuredCommand(site)[2] ?? site.step?.[0]?.text.replace(/^\s*\w+\s+/, '') ?? '';
  if (!/^\[(\S|\s*(["'])[^$]*?\2\s*[,"'\]]).*$/.test(text)) return undefined;
  const words = Array.from(
    text.matchAll(/"([^"]*)"|'([^']*)'|[^\s,[\]]+/g),
    (match) => match[1] ?? match[2] ?? match[0],
  );
  return causeAt(
    site,
    { kind: 'invalid-json-form' },
    commandShown(site),
    await argvFix(site, words),
  );
});
