/** Differences between the CLI commands of Docker 29 and 28. */
import { amended, type AddedFlag } from './command-change.ts';
import { CHANGES_28 } from './commands-28.ts';
import { PLUGIN_CHANGES_29 } from './plugins-29.ts';

const NO_TRUST = { 'disable-content-trust': 'support for docker content trust was removed' };
const NO_KERNEL_MEMORY = { 'kernel-memory': 'and no longer supported by the kernel' };

/** Replaces flags of the same names. */
const redefined = (...added: AddedFlag[]) => ({ gone: added.map(({ name }) => name), added });

const addresses = (quote: string): AddedFlag[] => [
  { name: 'ip', type: 'ip', help: `IPv4 address (e.g., ${quote}172.30.100.104${quote})` },
  { name: 'ip6', type: 'ip', help: `IPv6 address (e.g., ${quote}2001:db8::33${quote})` },
];

const SWAP_FLAGS: readonly AddedFlag[] = [
  // Despite its help text, the real flag rejects -1.
  { name: 'memory-swap', type: 'bytes', check: 'size', help: 'Swap Bytes (-1 for unlimited)' },
  {
    name: 'memory-swappiness',
    type: 'int',
    help: 'Tune memory swappiness (0-100), -1 to reset to default (default -1)',
  },
];

const RUN = {
  deprecated: { ...NO_TRUST, ...NO_KERNEL_MEMORY },
  ...redefined(...addresses('')),
};

const platforms = (verb: string, end: string): AddedFlag => ({
  name: 'platform',
  type: 'strings',
  help:
    `${verb} only the given platform(s). Formatted as a comma-separated list of "os[/arch[/variant]]" ` +
    `(e.g., "linux/amd64,linux/arm64/v8")${end}`,
});

/** Drops the notice from a command's `--platform` flag, whose effect is simulated in this release. */
const withPlatform = (words: string) =>
  redefined(...CHANGES_28[words]!.added!.map(({ notice: _notice, ...flag }) => flag));

export const CHANGES_29 = amended(CHANGES_28, {
  'container commit': redefined(
    { name: 'no-pause', type: 'bool', help: 'Disable pausing container during commit' },
    {
      name: 'pause',
      short: 'p',
      type: 'bool',
      preset: 'true',
      help: 'Pause container during commit',
      deprecated: 'and enabled by default. Use --no-pause to disable pausing during commit.',
    },
  ),
  ...PLUGIN_CHANGES_29,
  'container cp': { help: { 'follow-link': 'Always follow symlinks in SRC_PATH' } },
  'container create': {
    ...RUN,
    help: { pull: 'Pull image before creating ("always", "missing", "never") (default "missing")' },
  },
  'container run': RUN,
  'container update': { deprecated: NO_KERNEL_MEMORY },
  'context use': { summary: 'Set the default docker context' },
  'image build': { deprecated: NO_TRUST },
  'image history': withPlatform('image history'),
  'image inspect': withPlatform('image inspect'),
  'image load': redefined(platforms('Load', '.')),
  'image ls': { help: { all: 'Show all images (default hides intermediate and dangling images)' } },
  'image pull': { deprecated: NO_TRUST },
  'image push': {
    ...redefined({
      name: 'platform',
      type: 'string',
      help: `Push a platform-specific manifest as a single-platform image to the registry.
Image index won't be pushed, meaning that other manifests, including attestations won't be preserved.
'os[/arch[/variant]]': Explicit platform (eg. linux/amd64)`,
    }),
    deprecated: NO_TRUST,
  },
  'image rm': withPlatform('image rm'),
  'image save': redefined(platforms('Save', '')),
  login: {
    help: { password: 'Password or Personal Access Token (PAT), or "-" to read from stdin' },
  },
  'network connect': redefined(...addresses('"'), {
    name: 'link-local-ip',
    type: 'ipSlice',
    help: 'Add a link-local address for the container (default [])',
  }),
  'network create': redefined(
    {
      name: 'gateway',
      type: 'ipSlice',
      help: 'IPv4 or IPv6 Gateway for the master subnet (default [])',
    },
    {
      name: 'ip-range',
      type: 'ipNetSlice',
      help: 'Allocate container ip from a sub-range (default [])',
    },
  ),
  'plugin install': { deprecated: NO_TRUST },
  'plugin push': { deprecated: NO_TRUST },
  'plugin upgrade': { deprecated: NO_TRUST },
  'service create': { added: SWAP_FLAGS },
  'service update': { added: SWAP_FLAGS },
  trust: { isMissing: true },
});
