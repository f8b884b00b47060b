/** `docker push`. */
import { sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { open } from '../../client.ts';
import { isTrustAsked, notaryFailure } from '../../content-trust.ts';
import { CliError } from '../../errors.ts';
import { line, out } from '../../invocation.ts';
import { MessageDisplay, showMessages } from '../../message-display.ts';
import { registryAuth } from '../../registry-auth.ts';
import { checkReference, hasTag } from './names.ts';
import { noteText, style } from '../../format/tui.ts';
import { platformQuery } from '../../values/platform.ts';

const PLATFORM_NOTE = [
  'Using --platform pushes only the specified platform manifest of a multi-platform image index.',
  'Other components, like attestations, will not be included.',
  'To push the complete multi-platform image, remove the --platform flag.',
  '',
];

/** The engine's report that it pushed one platform's manifest instead of the image's index. */
interface PushAux {
  readonly originalIndex?: { readonly digest: string };
  readonly selectedManifest?: { readonly digest: string };
}

function noteOn({ originalIndex, selectedManifest }: PushAux, hasColor: boolean): string {
  if (!originalIndex || !selectedManifest) return '';
  const paint = (code: number, text: string) => (hasColor ? style(code)(text) : text);
  const lines = [
    'Not all multiplatform-content is present and only the available single-platform image was pushed',
    `${paint(31, originalIndex.digest)} -> ${paint(32, selectedManifest.digest)}`,
  ];
  return noteText(lines, hasColor);
}

export const imagePush: Command = {
  kind: 'command',
  name: 'push',
  usage: '[OPTIONS] NAME[:TAG]',
  summary: 'Push an image or a repository to a registry',
  flags: [
    {
      name: 'all-tags',
      short: 'a',
      type: 'bool',
      help: 'Push all tagged images in the repository',
    },
    {
      name: 'disable-content-trust',
      type: 'bool',
      help: 'Skip image signing (default true)',
      preset: 'true',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Suppress verbose output' },
  ],
  args: exactly(1),
  completes: ['image', 'none'],
  *run({ flags, name, env }) {
    const platform = platformQuery(flags, `Invalid platform ${flags.text('platform')}`);
    const hasColor = !env['NO_COLOR'] && (yield* sys.isatty(1));
    if (platform.length > 0) yield* out(noteText(PLATFORM_NOTE, hasColor));
    checkReference(name);
    const all = flags.bool('all-tags');
    const quiet = flags.bool('quiet');
    if (all && hasTag(name)) throw new CliError("tag can't be used with --all-tags/-a");
    let image = name;
    if (!all && !hasTag(name)) {
      image = `${name}:latest`;
      if (!quiet) yield* line('Using default tag: latest');
    }
    const headers = yield* registryAuth(env, image);
    const colon = image.search(/:[^/:]*$/);
    const opened = yield* open(
      'POST',
      `/images/${colon < 0 ? image : image.slice(0, colon)}/push`,
      {
        query: { tag: colon < 0 ? undefined : image.slice(colon + 1), platform },
        headers,
      },
    );
    const display = quiet ? undefined : yield* MessageDisplay.onStdout();
    const notes: string[] = [];
    yield* showMessages(opened.fd, display, (aux) => notes.push(noteOn(aux as PushAux, hasColor)));
    yield* sys.close(opened.fd);
    if (quiet) yield* line(image);
    yield* out(notes.join(''));
    if (!isTrustAsked(env, flags)) return;
    yield* line('Signing and pushing trust metadata');
    throw yield* notaryFailure(image);
  },
};
