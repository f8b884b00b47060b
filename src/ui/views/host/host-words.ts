/** The labels and sentences of the host scene. */
import { countOf, stateWord } from '../words/terms.ts';
import { form, inContext, localized, plural, t } from '../../../i18n/index.ts';
import { word, type Wording } from '../../../lib/base/index.ts';
import type {
  ContainerStatus,
  Effect,
  HostImage,
  HostMount,
  HostRequest,
} from '../../../model/host/index.ts';

const STATES: Wording<ContainerStatus> = {
  running: () => t`running`,
  placeholder: () => t`placeholder`,
  healthy: () => t`healthy`,
  unhealthy: () => t`unhealthy`,
  starting: () => t`starting`,
  paused: () => t`paused`,
  absent: () => t`not created`,
  created: () => t`created`,
  restarting: () => t`restarting`,
  removing: () => t`removing`,
  'start-failed': () => t`failed to start`,
  oom: () => t`out of memory`,
  dead: () => t`dead`,
  exited: ({ code }) => t`exited (${code})`,
  waiting: ({ on }) => t`waiting for ${on}`,
  blocked: ({ on }) => t`blocked by ${on}`,
  task: ({ state }) => stateWord(state),
};

export const stateText = (state: ContainerStatus): string => word(STATES, state);

const EFFECTS: Wording<Effect> = {
  new: () => inContext('a badge on any object')`new`,
  removed: () => t`removed`,
  ran: () => t`ran, removed`,
  'ran-and-failed': ({ value }) => t`exited (${value}), removed`,
  'never-ran': () => t`didn't start, removed`,
  replaced: () => t`replaced`,
  recreated: () => t`recreated`,
  started: () => t`started`,
  restarted: () => t`restarted`,
  stopped: () => t`stopped`,
  killed: () => t`killed`,
  'killed-on-stop': () => t`killed on stop`,
  ended: () => t`was running`,
  paused: () => t`paused`,
  unpaused: () => t`unpaused`,
  renamed: ({ value }) => t`renamed from ${value}`,
  connected: ({ value }) => t`connected to ${value}`,
  disconnected: ({ value }) => t`disconnected from ${value}`,
  exec: ({ value }) => t`exec ${value}`,
  signaled: ({ value }) => t`got signal ${value}`,
  copied: () => t`files copied in`,
  updated: () => t`updated`,
  built: () => t`built`,
  pulled: () => t`pulled`,
  pushed: () => t`pushed`,
  tagged: () => t`tagged`,
  untagged: () => t`untagged`,
};

export const effectText = (effect: Effect | undefined): string =>
  effect ? word(EFFECTS, effect) : '';

const OUTCOMES: Readonly<Record<Exclude<HostRequest['outcome'], 'http'>, string>> = localized(
  () => ({
    connected: t`connected`,
    connecting: t`connecting`,
    refused: t`connection refused`,
    reset: t`connection reset`,
    timeout: t`timed out`,
    dropped: t`dropped`,
    'unknown-name': t`name not found`,
    'no-dns': t`no DNS response`,
    unreachable: t`no route to host`,
    closed: t`connection closed`,
    silent: t`no response`,
    'no-socket': t`socket not found`,
    'not-tls': t`TLS error`,
  }),
);

export const outcomeText = ({ outcome, status }: HostRequest): string =>
  outcome === 'http' ? `HTTP ${status}` : OUTCOMES[outcome];

// untranslated: a product name
export const DOCKER_HUB = 'Docker Hub';

export const sourceText = ({ source }: HostRequest): string => source ?? t`You`;

export const requestText = (request: HostRequest): string =>
  `${sourceText(request)} → ${request.target}: ${outcomeText(request)}`;

export const needsText = (services: readonly string[]): string => t`needs ${services.join(', ')}`;

export const TAGS_SHOWN = 3;

export function imageFacts({ layers, shared, tags }: HostImage): string {
  return [
    layers.length > 0 ? countOf(layers.length, 'layer') : t`image`,
    ...(shared > 0 ? [plural(shared, form`${shared} shared`, form`${shared} shared`)] : []),
    ...(tags.length > TAGS_SHOWN ? [countOf(tags.length, 'tag')] : []),
  ].join(' · ');
}

const MOUNT_KINDS = localized(() => ({
  volume: t`volume`,
  bind: t`bind mount`,
  secret: t`secret`,
  config: t`config`,
}));

/** The words before a mount's name. */
export function mountText({ kind, owner }: HostMount): string {
  if (owner === undefined) return MOUNT_KINDS[kind];
  // untranslated: a user's name
  return t`bind mount, owner ${owner === 0 ? 'root' : String(owner)}`;
}

export const GROUP_KINDS = localized(() => ({ project: t`Compose project`, stack: t`stack` }));
