/** Whether a Go program links to the C library. With cgo enabled, the net and os/user packages do. */
import { sys, type Linkage, type ProcessStart, type Sys } from '../../../linux/kernel';
import { readIfThere } from '../../builders/stand-in';
import { which } from '../../servers/which';
import { versionNumber } from './project';
import { releaseOf } from './release';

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

export function* linkageFor(sources: readonly string[], { argv, env }: ProcessStart): Sys<Linkage> {
  const flags = `${argv.join(' ')} ${env['GOFLAGS'] ?? ''}`;
  const imports = sources
    .flatMap((text) => text.match(/^import\s*(\([^)]*|.*)/gm) ?? [])
    .join('\n');
  const needsLibc =
    (NETWORK_IMPORT.test(imports) && !/\bnetgo\b/.test(flags)) ||
    (imports.includes('"os/user"') && !/\bosusergo\b/.test(flags));
  if (!needsLibc || /extldflags.*-static/.test(flags) || !(yield* isCgoEnabled(env)))
    return 'static';
  return (yield* sys.exists('/etc/alpine-release')) ? 'musl' : 'glibc';
}
