/** Whether a Go program links to the C library. With cgo enabled, the net and os/user packages do. */
import { sys, type Linkage, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { err, readIfThere } from '../../builders/stand-in.ts';
import { which } from '../../servers/which.ts';
import { versionNumber } from './project.ts';
import { releaseOf } from './release.ts';

type Env = ProcessStart['env'];

/** The file that `go env -w` writes. */
export const settingsFile = (env: Env): string => `${env['HOME'] ?? '/root'}/.config/go/env`;

export function* isCgoEnabled(env: Env): Sys<boolean> {
  const saved = /^CGO_ENABLED=(\d)/m.exec((yield* readIfThere(settingsFile(env))) ?? '')?.[1];
  const given = env['CGO_ENABLED'] || saved;
  if (given !== undefined) return given === '1';
  if ((env['GOARCH'] || 'amd64') !== 'amd64' || (env['GOOS'] || 'linux') !== 'linux') return false;
  // Since Go 1.20, cgo is off by default if there is no C compiler.
  return (
    versionNumber(releaseOf(env), 21) < 20 || (yield* which('gcc', env['PATH'] ?? '')) !== undefined
  );
}

const NETWORK_IMPORT =
  /"(net(\/(http|rpc|smtp)[\w/]*)?|crypto\/tls|github\.com\/(gin-gonic|labstack|gofiber|redis|go-redis|lib|jackc|go-sql-driver)\/.+)"/;

const flagsIn = ({ argv, env }: ProcessStart) => `${argv.join(' ')} ${env['GOFLAGS'] ?? ''}`;

function* usesCgo(sources: readonly string[], start: ProcessStart): Sys<boolean> {
  const flags = flagsIn(start);
  const imports = sources
    .flatMap((text) => text.match(/^import\s*(\([^)]*|.*)/gm) ?? [])
    .join('\n');
  const needsLibc =
    (NETWORK_IMPORT.test(imports) && !/\bnetgo\b/.test(flags)) ||
    (imports.includes('"os/user"') && !/\bosusergo\b/.test(flags));
  return needsLibc && (yield* isCgoEnabled(start.env));
}

/** Prints an error if the build needs a missing C compiler. Before 1.20, Go shipped its packages precompiled. */
export function* lacksCompiler(sources: readonly string[], start: ProcessStart): Sys<boolean> {
  const { env } = start;
  if (versionNumber(releaseOf(env), 21) < 20 || !(yield* usesCgo(sources, start))) return false;
  const [name = ''] = (env['CC'] || 'gcc').split(' ');
  if ((yield* which(name, env['PATH'] ?? '')) !== undefined) return false;
  yield* err(
    `# runtime/cgo\ncgo: C compiler "${name}" not found: exec: "${name}": executable file not found in $PATH`,
  );
  return true;
}

export function* linkageFor(sources: readonly string[], start: ProcessStart): Sys<Linkage> {
  if (/extldflags.*-static/.test(flagsIn(start)) || !(yield* usesCgo(sources, start)))
    return 'static';
  return (yield* sys.exists('/etc/alpine-release')) ? 'musl' : 'glibc';
}
