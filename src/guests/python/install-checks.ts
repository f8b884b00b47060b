/** Reasons for pip to refuse an installation: a Python that the distribution manages, or missing build tools. */
import { rejection } from '../../api/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { compileError } from '../builders/native-dependencies.ts';
import { defaultsOf } from './index-settings.ts';
import { NotInstallable } from './wheels.ts';

/** PEP 668. The Python of the official images, in /usr/local, is not managed. */
export function* checkUnmanaged(args: readonly string[], env: ProcessStart['env']): Sys<void> {
  if (args.some((arg) => /^(--break-s|(-t|--target|--prefix|--root)(=|$))/.test(arg))) return;
  if (yield* sys.exists('/usr/local/bin/python3')) return;
  const setting =
    env['PIP_BREAK_SYSTEM_PACKAGES'] ?? (yield* defaultsOf(env)).get('break-system-packages');
  if (/^(1|true|yes|on)$/i.test(setting ?? '')) return;
  const entries = yield* sys.attempt(sys.readdir('/usr/lib'));
  for (const { name } of entries instanceof SysError ? [] : entries) {
    const marker = yield* sys.attempt(sys.readText(`/usr/lib/${name}/EXTERNALLY-MANAGED`));
    if (marker instanceof SysError) continue;
    yield* sys.evidence(rejection('managed-python'));
    throw new NotInstallable(`error: externally-managed-environment

× This environment is externally managed
╰─> ${marker.replace(/^.*?Error=/s, '').replaceAll('\n ', '\n    ')}
note: If you believe this is a mistake, please contact your Python installation or \
OS distribution provider. You can override this, at the risk of breaking \
your Python installation or OS, by passing --break-system-packages.
hint: See PEP 668 for the detailed specification.`);
  }
}

export function* checkBuildable(name: string): Sys<void> {
  const error = yield* compileError('pip', name);
  if (error === undefined) return;
  throw new NotInstallable(`  error: subprocess-exited-with-error

  × Building wheel for ${name} did not run successfully.
  │ exit code: 1
  ╰─> ${error}

  note: This error originates from a subprocess, and is likely not a problem with pip.`);
}
