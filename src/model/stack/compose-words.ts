/** The differences between Compose and Swarm that a conversion dealt with, and their sentences. */
import { formatList, t } from '../../i18n/index.ts';

const SENTENCES = {
  build: (names: string) =>
    t`Swarm doesn't build images. For ${names}, push an image to a registry, and name it under "image". Where a name was missing, the copy has an example.`,
  'depends-on': (names: string) =>
    t`Swarm starts all services at once, and depends_on can only be a list. Make ${names} retry until the other services are ready.`,
  job: (names: string) => t`A service that runs once and exits is a job in Swarm: ${names}.`,
  restart: () =>
    t`Swarm ignores "restart". It restarts every task, unless deploy.restart_policy says otherwise.`,
  condition: (names: string) =>
    t`A restart condition is any, on-failure or none. The copy changes that of ${names}.`,
  moved: (names: string) => t`These settings belong under "deploy": ${names}.`,
  dropped: (names: string) =>
    t`Swarm doesn't support these settings, so the copy lacks them: ${names}.`,
  respelled: (names: string) => t`Swarm is stricter about the form of these settings: ${names}.`,
  'env-file': (names: string) =>
    t`Swarm reads each line of an env_file as NAME=VALUE, so it refuses "export". The copy has the variables of ${names} under "environment". For those that look secret, it has only the name: export them before you deploy, and check the rest before you commit the copy.`,
  labels: (names: string) =>
    t`In a swarm, Traefik needs its Swarm provider and a port label, and reads deploy.labels. The copy moves the labels of ${names} there.`,
  'host-address': (names: string) =>
    t`Swarm publishes a port on every address of every node, even if the file says 127.0.0.1. Check the ports of ${names}.`,
  profiles: (names: string) => t`Swarm has no profiles, so the copy leaves out ${names}.`,
  bridge: (names: string) => t`A network that spans nodes needs the overlay driver: ${names}.`,
  inline: (names: string) =>
    t`Secrets and configs come from files, or exist before the deploy. Create these first: ${names}.`,
  header: (names: string) => t`The copy doesn't need these top-level keys: ${names}.`,
  merge: () =>
    t`Swarm supports neither "extends" nor "include". Merge the files with docker compose config, and test its output.`,
};

export interface ComposeChange {
  readonly kind: keyof typeof SENTENCES;
  /** The services, settings or other objects that it applies to. */
  readonly names: readonly string[];
}

export const composeIntro = (): string =>
  t`This looks like a file for docker compose. Swarm reads an older, stricter format:`;

export const composeText = ({ kind, names }: ComposeChange): string =>
  SENTENCES[kind](formatList(names));
