/** What npm says when it fails, and where it claims to have written more about it. */
import { type FatalReason, rejection } from '../../api/index.ts';
import { SysError, errnoText, sys, type Identity, type Sys } from '../../linux/kernel/index.ts';
import { unwritable, type Unwritable } from '../interpreter/cache-folder.ts';
import { ERRNO_NUMBERS } from '../interpreter/errno-numbers.ts';
import { pathErrorText } from './system/failures.ts';

export class NpmError extends Error {
  readonly lines: readonly string[];
  readonly exitCode: number;
  readonly reason: FatalReason | undefined;

  constructor(lines: readonly string[], exitCode = 1, reason?: FatalReason) {
    super(lines[0]);
    this.lines = lines;
    this.exitCode = exitCode;
    this.reason = reason;
  }
}

export function* report({ lines, reason }: NpmError, home = '/root'): Sys<void> {
  if (reason) yield* sys.evidence(reason);
  const { unixUs } = yield* sys.clock();
  const stamp = new Date(Math.floor(unixUs / 1000))
    .toISOString()
    .replace(/[-:.]/g, '_')
    .replace(/(\d{4})_(\d\d)_/, '$1-$2-');
  const logs = `${home.replace(/\/$/, '')}/.npm/_logs`;
  const last = (yield* unwritable(logs))
    ? `Log files were not written due to an error writing to the directory: ${logs}`
    : `A complete log of this run can be found in: ${logs}/${stamp}-debug-0.log`;
  const text = lines.map((line) => `npm ERR! ${line}\n`).join('');
  yield* sys.write(2, `${text}\nnpm ERR! ${last}\n`);
}

const REJECTED = [
  '',
  'The operation was rejected by your operating system.',
  'It is likely you do not have the permissions to access this file as the current user',
];

/** Converts a failed file operation to npm's report. Rethrows what npm doesn't report. */
export function asNpmError(error: unknown): NpmError {
  if (error instanceof NpmError) return error;
  if (!(error instanceof SysError) || !error.failed) throw error;
  const { errno, failed } = error;
  const number = ERRNO_NUMBERS[errno] ?? 1;
  const lines = [
    `code ${errno}`,
    `syscall ${failed.call}`,
    `path ${failed.path}`,
    `errno -${number}`,
    `Error: ${pathErrorText(error)}`,
    ...(errno === 'EACCES' || errno === 'EPERM' ? REJECTED : []),
  ];
  return new NpmError(lines, 256 - number, { kind: 'file-failed', errno, ...failed });
}

export function noCache(folder: string, { path, errno }: Unwritable, { uid, gid }: Identity) {
  const advice = [
    '',
    'Your cache folder contains root-owned files, due to a bug in',
    'previous versions of npm which has since been addressed.',
    '',
    'To permanently fix this problem, please run:',
    `  sudo chown -R ${uid}:${gid} "${folder}"`,
  ];
  const why = `${errno}: ${errnoText(errno).toLowerCase()}, mkdir '${path}'`;
  const head = [`code ${errno}`, 'syscall mkdir', `path ${path}`, `errno ${errno}`];
  const lines = [...head, ...(errno === 'EACCES' ? advice : [why])];
  return new NpmError(lines, 1, { kind: 'file-failed', errno, call: 'mkdir', path });
}

export const notFound = (name: string, range: string, registry = ''): NpmError =>
  new NpmError([
    'code E404',
    `404 Not Found - GET ${registry}/${name.replace('/', '%2f')}`,
    '404 ',
    `404  '${name}@${range}' is not in this registry.`,
    '404 ',
    '404 Note that you can also install from a',
    '404 tarball, folder, http url, or git url.',
    '404 ',
    '404 Drydock does not include this package. To install it from a file, run',
    `404 "npm pack ${name}" on another computer, then "npm install ./FILE.tgz" here.`,
  ]);

export const noVersion = (name: string, range: string): NpmError =>
  new NpmError([
    'code ETARGET',
    `notarget No matching version found for ${name}@${range}.`,
    'notarget In most cases you or one of your dependencies are requesting',
    "notarget a package version that doesn't exist.",
  ]);

/** package.json asks for more than the lock knows. */
export const outOfStep = (wrong: readonly string[]): NpmError =>
  new NpmError(
    [
      'code EUSAGE',
      '',
      '`npm ci` can only install packages when your package.json and package-lock.json or npm-shrinkwrap.json are in sync. Please update your lock file with `npm install` before continuing.',
      '',
      ...wrong,
      '',
    ],
    1,
    rejection('stale-lockfile'),
  );

export const noProject = (path: string): NpmError =>
  new NpmError(
    [
      'code ENOENT',
      'syscall open',
      `path ${path}`,
      'errno -2',
      `enoent ENOENT: no such file or directory, open '${path}'`,
      'enoent This is related to npm not being able to find a file.',
      'enoent ',
    ],
    254,
    { kind: 'file-failed', path, errno: 'ENOENT' },
  );

/** npm names a project without a `name` after its folder. `/` has no name, which breaks the progress tracker. */
export const IN_ROOT = new NpmError(
  ['Tracker "idealTree" already exists'],
  1,
  rejection('npm-in-root'),
);

export const NO_LOCK = new NpmError(
  [
    'code EUSAGE',
    '',
    'The `npm ci` command can only install with an existing package-lock.json or',
    'npm-shrinkwrap.json with lockfileVersion >= 1. Run an install with npm@5 or',
    'later to generate a package-lock.json file, then try again.',
    '',
    'Clean install a project',
    '',
    'Usage:',
    'npm ci',
    '',
    'Options:',
    '[--install-strategy <hoisted|nested|shallow|linked>] [--legacy-bundling]',
    '[--global-style] [--omit <dev|optional|peer> [--omit <dev|optional|peer> ...]]',
    '[--strict-peer-deps] [--foreground-scripts] [--ignore-scripts] [--no-audit]',
    '[--no-bin-links] [--no-fund] [--dry-run]',
    '[-w|--workspace <workspace-name> [-w|--workspace <workspace-name> ...]]',
    '[-ws|--workspaces] [--include-workspace-root] [--install-links]',
    '',
    'aliases: clean-install, ic, install-clean, isntall-clean',
    '',
    'Run "npm help ci" for more info',
  ],
  1,
  rejection('no-lockfile'),
);
