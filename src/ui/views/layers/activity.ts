/** The commands that the Layers view follows. Untranslated: its strings are Docker's commands. */
import {
  familiarImage,
  taggedImage,
  type CommandTrace,
  type ImageSummary,
  type PushedLayers,
} from '../../../api/index.ts';
import { oncePer } from '../../../lib/base/index.ts';
import { commandsOfScript, scriptsIn } from '../../../linux/shell/syntax/script-commands.ts';
import { commandFacts, type CommandFacts } from '../../../model/index.ts';
import type { LayerInfo } from './image-model.ts';

export type Transfer = 'sent' | 'present' | 'downloading' | 'downloaded';

export interface Activity extends Pick<
  CommandFacts['docker'][number],
  'at' | 'node' | 'status' | 'error'
> {
  readonly verb: string;
  /** The image, or the container of an `exec`. */
  readonly name: string;
  /** The absolute paths that an `exec` mentions. */
  readonly paths: readonly string[];
  readonly pushed: PushedLayers | undefined;
  /** The layers that a pull downloads, by short ID, lowest first. Undefined if there are none. */
  readonly pulled: ReadonlyMap<string, Transfer> | undefined;
  /** The Dockerfile of a build, if its path is certain. */
  readonly dockerfile: string | undefined;
}

const FOLLOWED = /^(?:image|container|buildx|builder) (build|push|pull|run|create|exec|commit)$/;

/** Whether a line may run its commands outside the shell's working directory. */
const movesAway = (line: string) =>
  scriptsIn(line)
    .flatMap(commandsOfScript)
    .some(({ words: [name = ''] }) => ['cd', 'pushd', 'popd', 'ssh'].includes(name));

export const activitiesOf = oncePer((trace: CommandTrace): readonly Activity[] => {
  const facts = commandFacts(trace);
  return facts.docker.flatMap((call) => {
    const { at, node, status, args, flags } = call;
    const verb = FOLLOWED.exec(call.command)?.[1];
    if (!verb || call.usage || call.isRemote) return [];
    const flag = (wanted: string) => flags.find(([name]) => name === wanted)?.[1];
    const name = (verb === 'build' ? flag('tag') : args[verb === 'commit' ? 1 : 0]) ?? '';
    const line = facts.lines.findLast((each) => each.at <= at);
    const file = flag('file') ?? `${args[0]}/Dockerfile`;
    const isLocal =
      verb === 'build' &&
      line?.directory &&
      line.node === node &&
      !movesAway(line.text) &&
      !/^-|:|\.\./.test(file);
    const path = (file[0] === '/' ? file : `${line?.directory}/${file}`).replace(
      /(\/\.?)+\//g,
      '/',
    );
    const words = verb === 'exec' ? args.slice(2).flatMap((arg) => arg.split(/[\s;<>|&'"=]+/)) : [];
    return {
      at,
      node,
      status,
      verb,
      name,
      error: call.error || facts.error,
      paths: words.filter((word) => /^\/(?!dev\/|proc\/|sys\/)./.test(word)),
      pushed: verb === 'push' && status === 0 ? facts.pushes.find((p) => p.at >= at) : undefined,
      pulled: /pull|run|create/.test(verb) ? pulledLayers(trace, node, name) : undefined,
      dockerfile: isLocal ? path : undefined,
    };
  });
});

/** A reference as `docker images` lists it. */
export const withTag = (name: string): string => taggedImage(familiarImage(name));

export const imageNamed = (images: readonly ImageSummary[], name: string) =>
  images.find(({ RepoTags }) => RepoTags?.includes(withTag(name)));

function pulledLayers({ events }: CommandTrace, node: string, name: string): Activity['pulled'] {
  const layers = events.flatMap(({ event, node: where }) =>
    event.kind === 'pulled' && where === node && event.image === withTag(name)
      ? [[event.layer, event.isDone ? 'downloaded' : 'downloading'] as const]
      : [],
  );
  return layers.length > 0 ? new Map(layers) : undefined;
}

/** The outcome of a finished push or pull for each layer, lowest first. */
export function transfersOf(
  { pushed, pulled }: Activity,
  layers: readonly LayerInfo[],
): Transfer[] {
  // A node can only have a layer together with those below it, so a pull downloads the top ones.
  if (pulled)
    return layers.map((_, i) => (i < layers.length - pulled.size ? 'present' : 'downloaded'));
  return pushed?.wasSent.map((isSent) => (isSent ? 'sent' : 'present')) ?? [];
}
