/** Programs and modules that can't be loaded. */
import type { EvidenceOf, ExecFailure, PathFacts } from '../../../api/index.ts';
import { isShell } from '../../../lib/base/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import { because, type Finding } from '../finding.ts';
import { explainLeftInMount } from '../history/builds.ts';
import { explainImport, explainSavedArchive } from '../history/copies.ts';
import { commandLine } from '../recreate.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { builtInName, explainBuiltIn, type Origin } from '../server/built-in.ts';
import { instructionOf, linesOf, resolvePath, rewrite } from '../settings.ts';
import { configuredCommand, explainName } from './arguments.ts';
import { explainLostData } from './data.ts';
import {
  explainNotInImage,
  explainOtherStage,
  explainScope,
  installLine,
  stageAt,
} from './dockerfile.ts';
import { wrongType } from './files.ts';
import { argvFix, changeFix, dockerfileFix, originOf } from './fixes.ts';
import { explainStaleImage } from './images.ts';
import { explainMissing } from './missing-files.ts';
import { explainHidden, explainSource } from './mounts.ts';
import { octal, isSystemPath } from './ownership.ts';
import { removedFeature } from './retired.ts';
import { causeAt, imagePaths, inside, mountAt, observed, type Site } from './site.ts';

/** The kernel or the shell found a carriage return at the end of one of the script's lines. */
export const explainCrlf = rule(
  'script with CRLF endings',
  async (site: Site, path: string): Promise<Finding> => {
    const origin = await originOf(
      site,
      resolvePath(site.container?.Config.WorkingDir || '/', path),
    );
    const fixes =
      origin &&
      (await changeFix(site, {
        first: [commandLine(['sed', '-i', 's/\\r$//', origin.path])],
        rebuilds: origin.rebuilds,
      }));
    return causeAt(
      site,
      { kind: 'crlf', path },
      origin ? commandLine(['cat', '-v', origin.path]) : inside(site, 'cat', '-v', path),
      fixes,
    );
  },
);

export async function explainExec(site: Site, failure: ExecFailure): Answer {
  const { argv, file, needs, format } = failure;
  if (!file || file.reached.path !== file.path) {
    const misread = (await explainSavedArchive(site)) ?? (await explainName(site, argv));
    if (misread) return misread;
    return file && !isShell(argv[0]) ? explainMissing(site, file) : explainNotFound(site, argv);
  }
  const { path } = file;
  // The kernel checks in this order.
  if (file.reached.type === 'dir')
    return because(
      wrongType(site, 'is-directory', path, inside(site, 'ls', '-ld', path)),
      await explainSource(site, mountAt(site.container, path)),
    );
  const denied = await notExecutable(site, file);
  if (denied) return denied;
  if (format === 'foreign') return foreignBinary(site, path);
  if (needs?.endsWith('\r')) return explainCrlf(site, path);
  if (format === 'binary') return needs ? missingLoader(site, path, needs) : undefined;
  return needs || format === 'text' ? badShebang(site, path, needs) : undefined;
}

/** The file's mode has no execute bit for the process's user. A mounted file has its mode from the host. */
const notExecutable = rule(
  'file not executable',
  async (site: Site, { path, reached, uid }: PathFacts) => {
    if (reached.mode & (uid === 0 ? 0o111 : uid === reached.uid ? 0o100 : 0o001)) return undefined;
    const origin = await originOf(site, path);
    const fixes =
      origin && !isSystemPath(origin.path)
        ? await changeFix(site, {
            first: [commandLine(['chmod', '+x', origin.path])],
            rebuilds: origin.rebuilds,
          })
        : [];
    const found = causeAt(
      site,
      { kind: 'not-executable', path, mode: octal(reached.mode) },
      inside(site, 'ls', '-l', path),
      fixes,
    );
    if (!origin || !mountAt(site.container, path)) return found;
    return because(
      found,
      causeAt(
        site,
        { kind: 'mode-from-host', source: origin.path },
        commandLine(['ls', '-l', origin.path]),
      ),
    );
  },
);

/** The kernel found a binary for another architecture. */
const foreignBinary = rule('binary for another platform', (site: Site, path: string) =>
  causeAt(
    site,
    { kind: 'wrong-platform', path },
    site.container && `docker image inspect -f '{{.Architecture}}' ${site.container.Config.Image}`,
  ),
);

/** The kernel didn't find the dynamic loader that the binary names. */
const missingLoader = rule('binary without its loader', (site: Site, path: string, needs: string) =>
  causeAt(site, { kind: 'no-loader', path, needs }),
);

/** The kernel found a script without a `#!` line, or didn't find the interpreter that it `needs`. */
const badShebang = rule(
  'script without its interpreter',
  async (site: Site, path: string, needs: string | undefined) => {
    const origin = await originOf(site, path);
    const [head] = origin ? await linesOf(site.q, site.node, origin.path) : [];
    const line = !needs || isShell(needs) ? '#!/bin/sh' : `#!/usr/bin/env ${baseOf(needs)}`;
    const edit = head && (needs ? rewrite(head, line) : rewrite(head, line, head.text));
    return causeAt(
      site,
      needs ? { kind: 'no-interpreter', path, needs } : { kind: 'no-shebang', path },
      inside(site, 'head', '-1', path),
      edit && (await changeFix(site, { edits: [edit], rebuilds: origin?.rebuilds ?? false })),
    );
  },
);

/** Replaces a program's name where a word or a script runs it, but not where it is a host or a user. */
export const renameProgram = (text: string, from: string, to: string): string =>
  text.replace(new RegExp(`(?<=(^|[|;&(]|\\bexec)\\s*(\\S*/)?)${from}(?=\\s|$)`, 'g'), to);

/** A program that wasn't found, with the name under which it was started. */
interface Wanted {
  readonly name: string;
  readonly program: string;
  readonly args: readonly string[];
}

export async function explainNotFound(site: Site, [name = '', ...args]: readonly string[]): Answer {
  if (name === '') return undefined;
  // Known reasons come before a search of the image, and "not installed" is what remains.
  return firstOf(
    [notOnHost, otherPackageManager, removedProgram, notInPath, noBash, notInstalled],
    site,
    { name, program: baseOf(name), args },
  );
}

/** The program was started on the host. */
const notOnHost = rule('program missing on the host', (site: Site, { program }: Wanted) =>
  site.container || site.role === 'build'
    ? undefined
    : causeAt(
        site,
        { kind: 'not-on-host', node: site.node, program },
        inside(site, 'which', program),
      ),
);

/** The missing program is a distribution's package manager. */
export const otherPackageManager = rule(
  'package manager of another Linux',
  async (
    site: Site,
    { program }: Pick<Wanted, 'program'>,
    config: Origin = site.container?.Config,
  ): Answer => {
    if (!/^(apt(-get)?|apk|yum|dnf)$/.test(program)) return undefined;
    const base = builtInName(config);
    if (config && base) return explainBuiltIn(site.q, site.node, config.Image, base);
    const shows = inside(site, 'cat', '/etc/os-release');
    return causeAt(site, { kind: 'other-package-manager', program }, shows);
  },
);

/** The program is listed as removed in the container's version. */
const removedProgram = rule(
  'program removed from an image',
  async (site: Site, { program }: Wanted): Answer => {
    const fact = removedFeature(site, 'program', program);
    if (!fact) return undefined;
    const argv = configuredCommand(site).map((text) =>
      renameProgram(text, program, fact.successor),
    );
    return because(
      observed(site, { kind: 'not-installed', program }, inside(site, 'which', program)),
      causeAt(site, fact, inside(site, 'which', fact.successor), await argvFix(site, argv)),
    );
  },
);

const replacing = (site: Site, name: string, other: string) =>
  argvFix(
    site,
    configuredCommand(site).map((text) => (text === name ? other : text)),
  );

/** The working directory's mount or the image has the program, outside PATH. */
const notInPath = rule(
  'program outside PATH',
  async (site: Site, { name, program }: Wanted): Answer => {
    const { q, node, container } = site;
    const local = resolvePath(container?.Config.WorkingDir || '/', program);
    const origin = mountAt(container, local) && (await originOf(site, local));
    const isMounted = origin && (await q.file(node, origin.path)) !== undefined;
    const isProgram = (path: string) =>
      /bin\/[^/]+$/.test(path) || !/^\/(etc|var|lib|usr\/(share|lib|local))\b/.test(path);
    const path = isMounted
      ? local
      : (await imagePaths(site, program)).find((each) => each.endsWith(program) && isProgram(each));
    if (!path) return undefined;
    const found = causeAt(
      site,
      { kind: 'not-in-path', program, path },
      inside(site, 'printenv', 'PATH'),
      await replacing(site, name, path),
    );
    return (
      (await explainHidden(site, path)) ??
      because(found, (await explainImport(site)) ?? (await explainScope(site, 'PATH')))
    );
  },
);

/** The missing program is Bash, and the image has `sh`. */
const noBash = rule('image without Bash', async (site: Site, { name, program }: Wanted) => {
  if (program !== 'bash' || (await imagePaths(site, 'bin/sh')).length === 0) return undefined;
  return causeAt(
    site,
    { kind: 'no-bash' },
    inside(site, 'which', program),
    await replacing(site, name, 'sh'),
  );
});

/** The image has no file with the program's name. */
const notInstalled = rule(
  'program not in the image',
  async (site: Site, { program, args }: Wanted): Answer => {
    const fixes = await installFixes(site, program, args);
    const deeper =
      (await explainOtherStage(site, program)) ??
      (await explainLostData(site, `/usr/bin/${program}`)) ??
      (site.container ? undefined : await explainScope(site, 'PATH'));
    return because(
      causeAt(site, { kind: 'not-installed', program }, inside(site, 'which', program), fixes),
      deeper,
    );
  },
);

/** The directories that packages are installed into. */
const PACKAGES = { node: /\/node_modules\/?$/, python: /(-packages|venv|\/\.local)\/?$/ };

type Module = EvidenceOf<'module-missing'>['fact'];

const cwdOf = ({ container }: Site) => container?.Config.WorkingDir || '/';

export async function explainModule(site: Site, module: Module): Promise<Finding> {
  const { name } = module;
  if (name.startsWith('/'))
    return (
      (await explainName(site, [baseOf(name)])) ??
      explainMissing(site, { path: name, cwd: cwdOf(site) })
    );
  return because(
    missingModule(site, name),
    await firstOf([moduleFile, moduleNotInstalled], site, module),
  );
}

/** The interpreter recorded that it didn't find the module. */
const missingModule = rule('module not found', (site: Site, name: string) =>
  causeAt(site, { kind: 'module-missing', name }),
);

function filesOf({ language, name }: Module): string[] {
  if (language === 'python') return [`${name.replaceAll('.', '/')}.py`, name.replaceAll('.', '/')];
  const stem = name.replace(/^[./]+|\.js$/g, '');
  return name.startsWith('.') ? [`${stem}.js`, stem] : [`node_modules/${stem}`];
}

function moduleFile(site: Site, module: Module): Answer {
  const cwd = cwdOf(site);
  return firstFor(filesOf(module), async (file) => {
    const [path] = await imagePaths(site, file);
    if (path) return firstOf([explainHidden, moduleElsewhere], site, path);
    if (file.startsWith('node_modules') || mountAt(site.container, cwd)) return undefined;
    return explainNotInImage(site, { path: resolvePath(cwd, file), cwd });
  });
}

/** The image has the module's file, in a place where the interpreter doesn't look. */
const moduleElsewhere = rule('module in another directory', (site: Site, path: string) =>
  causeAt(site, { kind: 'module-elsewhere', path }, inside(site, 'ls', '-d', path)),
);

/** The module isn't a relative one, and the container's image has no file for it. */
const moduleNotInstalled = rule(
  'package not in the image',
  async (site: Site, { language, name }: Module): Answer => {
    if (name.startsWith('.') || !site.container || !(await site.q.isUp(site.node)))
      return undefined;
    const shows = language === 'python' ? inside(site, 'pip', 'list') : inside(site, 'npm', 'ls');
    const deeper =
      (await explainStaleImage(
        site,
        language === 'python' ? 'requirements.txt' : 'package.json',
      )) ??
      (await explainLeftInMount(site, (target) => PACKAGES[language].test(target))) ??
      (await explainOtherStage(site, name));
    return because(causeAt(site, { kind: 'module-not-installed', name }, shows), deeper);
  },
);

/** A health check can use BusyBox's `wget` instead of installing `curl`. */
async function installFixes(site: Site, program: string, args: readonly string[]) {
  const url =
    program === 'curl' &&
    site.role === 'probe' &&
    args.find((text) => /^http|localhost/.test(text));
  const fixes = url
    ? await argvFix(site, ['wget', '-q', '--spider', url.replace('localhost', '127.0.0.1')])
    : [];
  const { from, outside } = await stageAt(site);
  const stages = outside.filter((place) => instructionOf(place) === 'FROM');
  if (from && stages.length > 0) {
    // pip and npm put a package's programs here, apart from its modules.
    const path = `/usr/local/bin/${program}`;
    const stage = /\sAS\s+(\S+)/i.exec(stages.at(-1)?.text ?? '')?.[1] ?? stages.length - 1;
    fixes.push(
      ...(await dockerfileFix(
        site,
        rewrite(from, from.text, `COPY --from=${stage} ${path} ${path}`),
      )),
    );
  }
  fixes.push(
    ...(await dockerfileFix(site, from && rewrite(from, from.text, installLine(from, program)))),
  );
  return fixes;
}
