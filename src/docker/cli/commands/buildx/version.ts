/** `docker buildx version` and `dial-stdio`. */
import { BUILDX_VERSION } from '../../../../api/versions/index.ts';
import { exactly, noArgs } from '../../command.ts';
import { notSimulated } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { inRelease } from '../../release.ts';
import { buildxCommand } from './flags.ts';

export const buildxVersion = buildxCommand(
  {
    name: 'version',
    usage: '',
    summary: 'Show buildx version information',
    flags: [],
    args: exactly(0),
    *run() {
      const { version, revision } = inRelease(BUILDX_VERSION);
      yield* line(`github.com/docker/buildx ${version} ${revision}`);
    },
  },
  'without builder',
);

export const buildxDialStdio = buildxCommand({
  name: 'dial-stdio',
  usage: '',
  summary: 'Proxy current stdio streams to builder instance',
  flags: [
    {
      name: 'platform',
      type: 'string',
      help: 'Target platform: this is used for node selection',
    },
    {
      name: 'progress',
      type: 'string',
      help: 'Set type of progress output ("auto", "plain", "rawjson", "tty"). Use plain to show container output (default "none")',
    },
  ],
  args: noArgs,
  // eslint-disable-next-line require-yield
  *run({ path }) {
    throw notSimulated(path);
  },
});
