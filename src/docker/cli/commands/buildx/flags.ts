/** Flags shared by several buildx commands. */
import { wordTable } from '../../../../lib/base/index.ts';
import type { Command, Flag } from '../../command.ts';

/** Available on every buildx command. */
const DEBUG: Flag = { name: 'debug', short: 'D', type: 'bool', help: 'Enable debug logging' };
const BUILDER: Flag = {
  name: 'builder',
  type: 'string',
  help: 'Override the configured builder instance',
};
export const GROUP_FLAGS: readonly Flag[] = [BUILDER, DEBUG];

/**
 * Declares a buildx command with the common flags. With 'without builder', `--builder` is hidden from the help.
 */
export function buildxCommand(
  command: Omit<Command, 'kind'>,
  hasBuilder: 'with builder' | 'without builder' = 'with builder',
): Command {
  const shared =
    hasBuilder === 'with builder' ? GROUP_FLAGS : [DEBUG, { ...BUILDER, hidden: true } as const];
  return { ...command, kind: 'command', flags: [...command.flags, ...shared] };
}

/** Flags of the commands that build. */
export const BUILD_COMMON: readonly Flag[] = [
  {
    name: 'call',
    type: 'string',
    help: 'Set method for evaluating build ("check", "outline", "targets") (default "build")',
    preset: 'build',
  },
  { name: 'check', type: 'bool', help: 'Shorthand for "--call=check"' },
  { name: 'metadata-file', type: 'string', help: 'Write build result metadata to a file' },
  { name: 'no-cache', type: 'bool', help: 'Do not use cache when building the image' },
  {
    name: 'progress',
    type: 'string',
    help: 'Set type of progress output ("auto", "none",  "plain", "quiet", "rawjson", "tty"). Use plain to show container output (default "auto")',
    preset: 'auto',
  },
];

/** Legacy builder flags. As in buildx, they have no effect except a warning. */
export const IGNORED: readonly Flag[] = [
  { name: 'print', type: 'string', help: 'Print result of information request' },
  { name: 'compress', type: 'bool', help: 'Compress the build context using gzip' },
  { name: 'isolation', type: 'string', help: 'Container isolation technology' },
  { name: 'security-opt', type: 'strings', help: 'Security options' },
  { name: 'squash', type: 'bool', help: 'Squash newly built layers into a single new layer' },
  { name: 'memory', short: 'm', type: 'string', help: 'Memory limit' },
  { name: 'memory-swap', type: 'string', help: 'Swap limit' },
  { name: 'cpu-shares', short: 'c', type: 'int', help: 'CPU shares (relative weight)' },
  { name: 'cpu-period', type: 'int', help: 'Limit the CPU CFS period' },
  { name: 'cpu-quota', type: 'int', help: 'Limit the CPU CFS quota' },
  { name: 'cpuset-cpus', type: 'string', help: 'CPUs in which to allow execution' },
  { name: 'cpuset-mems', type: 'string', help: 'MEMs in which to allow execution' },
  { name: 'rm', type: 'bool', help: 'Remove intermediate containers', preset: 'true' },
  { name: 'force-rm', type: 'bool', help: 'Always remove intermediate containers' },
].map((flag) => ({ ...flag, hidden: true }) as Flag);

export const FLAG_WARNINGS: Readonly<Record<string, string>> = wordTable({
  isolation: 'isolation flag is deprecated with BuildKit.',
  'security-opt':
    'security-opt flag is deprecated. "RUN --security=insecure" should be used with BuildKit.',
  squash:
    'experimental flag squash is removed with BuildKit. You should squash inside build using a multi-stage Dockerfile for efficiency.',
});
