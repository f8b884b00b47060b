/** Types and names for the placeholder server, which runs in place of an app that Drydock can't run. */
import { withoutDigest } from './reference.ts';
import { english } from '../lib/base/index.ts';
import type { AppBehavior } from './apps.ts';

/** The `chaos` command that allows placeholders for missing packages, images and downloads. */
export const ALLOW_PLACEHOLDERS = 'placeholder on';

export const withOffer = (reason: string): string =>
  english`${reason} To continue with a placeholder, run "chaos ${ALLOW_PLACEHOLDERS}" and try again.`;

/** The last sentence of a notice that offers a placeholder. The page adds a button to such a notice. */
export const PLACEHOLDER_OFFER = withOffer('').trim();

export interface PlaceholderFault {
  /** The name of an image, service or container, or '' for all placeholders. */
  readonly target: string;
  readonly delayUs: number;
  readonly fails: boolean;
}

/** The app that a placeholder replaces. */
export interface ReplacedApp {
  readonly name: string;
  /** Why the app can't run. */
  readonly reason: string;
  /**
   * The kind of app: the server of a public `image`, a `compiled` program, or a `script` whose sources are in the
   * container.
   */
  readonly kind: 'image' | 'compiled' | 'script';
  /** Where the app listens by default, each as `PORT` or `ADDRESS:PORT`. */
  readonly ports: readonly string[];
  /** The configuration files that were packaged with the app, by name. */
  readonly files?: Readonly<Record<string, string>>;
  /** Set if the placeholder acts as an app. `unavailable` means that it just failed its health check's request. */
  readonly state?: 'starting' | 'ready' | 'unavailable';
}

/** The engine's description of the container that a placeholder runs in. */
export interface PlaceholderContainer {
  readonly node: string;
  readonly name: string;
  readonly task: string | undefined;
  /** Whether the task belongs to a job, which is expected to exit. */
  readonly isJob: boolean;
  readonly image: string;
  readonly mounts: readonly {
    readonly type: string;
    readonly source: string;
    readonly target: string;
  }[];
  /** The TCP ports of the image's `EXPOSE` instructions. */
  readonly exposed: readonly string[];
  /** The TCP ports that the container publishes, or that its health check connects to. */
  readonly expected: readonly string[];
  readonly fault: PlaceholderFault | undefined;
  /** Set after `chaos placeholder apps`. */
  readonly behavior: AppBehavior | undefined;
}

/** A node's copy of the settings that `chaos placeholder` changes. */
export interface PlaceholderSettings {
  readonly allowed: boolean;
  readonly faults: readonly PlaceholderFault[];
  /** The settings of `chaos app`. Undefined unless `chaos placeholder apps` is in effect. */
  readonly apps?: readonly (AppBehavior & { readonly service: string })[] | undefined;
}

/** The entrypoint of an image that contains only the placeholder. */
export const PLACEHOLDER_PATH = '/usr/local/bin/placeholder';

/** The label that marks a container with a running placeholder. Only the page sees it, not the Engine API. */
export const PLACEHOLDER_LABEL = 'drydock.placeholder';

/** Marks the containers that a lab's check runs on real nodes. The page doesn't show them. */
export const CHECK_LABEL = 'drydock.check';

/** A query parameter that makes a pull fail instead of getting a placeholder, so Compose builds the image. */
export const BUILDABLE = 'drydock-buildable';

/** The names by which `chaos app` and `chaos placeholder` can refer to a container. '' means every container. */
export function placeholderNames(
  name: string,
  reference: string,
  labels: Readonly<Record<string, string>> | null | undefined,
): string[] {
  const image = withoutDigest(reference);
  return [
    '',
    name.replace(/^\//, ''),
    image,
    /:[^/]+$/.test(image) ? image.replace(/:[^/:]+$/, '') : `${image}:latest`,
    labels?.['com.docker.swarm.service.name'] ?? '',
    labels?.['com.docker.compose.service'] ?? '',
  ];
}
