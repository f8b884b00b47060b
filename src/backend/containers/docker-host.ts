/**
 * The Docker host named by `DOCKER_HOST`, accessed through the docker client. The client supports every
 * transport (TCP, TLS, ssh), and whoever runs the backend knows how to configure it.
 */
import type { Duplex } from 'node:stream';
import { attempt, bothEnds, run, type CommandOptions } from '../cluster/command.ts';

const KNOWN = [
  'DOCKER_HOST',
  'DOCKER_CERT_PATH',
  'DOCKER_TLS_VERIFY',
  'DOCKER_CONTEXT',
  'HOME',
  'SSH_AUTH_SOCK',
];

/** The label that names a container's cluster. */
export const SESSION = 'drydock.session';

export interface FoundContainer {
  readonly name: string;
  readonly state: string;
  /** The session that the container belongs to; '' for a container that serves all clusters. */
  readonly session: string;
}

export function labelFilters(labels: readonly string[]): string[] {
  return labels.flatMap((label) => ['--filter', `label=${label}`]);
}

export class DockerHost {
  private readonly environment: Readonly<Record<string, string | undefined>>;

  constructor(environment: Readonly<Record<string, string | undefined>>) {
    this.environment = environment;
  }

  /** Builds the command line that runs `docker` with these arguments against this Docker host. */
  command(...words: readonly string[]): string[] {
    const settings = KNOWN.flatMap((name) => {
      const value = this.environment[name];
      return value === undefined || value === '' ? [] : [`${name}=${value}`];
    });
    return ['env', ...settings, 'docker', ...words];
  }

  async run(words: readonly string[], options?: CommandOptions): Promise<string> {
    return (await run(this.command(...words), options)).trim();
  }

  /** Containers that have all these labels. */
  async find(labels: readonly string[]): Promise<FoundContainer[]> {
    const format = `{{.Names}} {{.State}} {{.Label "${SESSION}"}}`;
    const output = await this.run(['ps', '--all', '--format', format, ...labelFilters(labels)]);
    return output
      .split('\n')
      .filter(Boolean)
      .map((line) => {
        const [name = '', state = '', session = ''] = line.split(' ');
        return { name, state, session };
      });
  }

  async remove(containers: readonly FoundContainer[]): Promise<void> {
    const names = containers.map(({ name }) => name);
    if (names.length > 0) await this.run(['rm', '--force', '--volumes', ...names]);
  }

  async removeAll(labels: readonly string[]): Promise<void> {
    await this.remove(await this.find(labels));
  }

  /** Stops the containers. Their disks are kept. */
  async halt(containers: readonly FoundContainer[]): Promise<void> {
    const named = (...states: string[]) =>
      containers.flatMap(({ name, state }) => (states.includes(state) ? [name] : []));
    const paused = named('paused');
    const running = named('paused', 'running');
    // A paused container can't be killed.
    if (paused.length > 0) await this.run(['unpause', ...paused]);
    if (running.length === 0) return;
    // Ignore errors: a container may have just exited on its own.
    await attempt(this.command('kill', ...running));
    await this.run(['wait', ...running]);
  }

  /** Finds a container by name. Returns undefined if there is none. */
  async named(name: string): Promise<FoundContainer | undefined> {
    const state = await this.run(['ps', '--all', '--format', '{{.State}}', '-f', `name=^${name}$`]);
    return state === '' ? undefined : { name, state, session: '' };
  }

  /** Looks up the host PID of the container's init process. */
  async processOf(container: string): Promise<number> {
    return Number(await this.run(['inspect', '--format', '{{.State.Pid}}', container]));
  }

  /**
   * Resolves an image name to its ID, for use in a Swarm service. Given a name, the service's tasks would
   * start late, because their node first contacts a registry that may be unreachable.
   */
  idOf(image: string): Promise<string> {
    return this.run(['image', 'inspect', '--format', '{{.Id}}', image]);
  }

  /** The command that runs a program in a container. */
  inside(container: string, program: readonly string[], terminal = false): string[] {
    return this.command('exec', terminal ? '-it' : '-i', container, ...program);
  }

  /** Starts a program in a container and returns its stdin and stdout as one duplex stream. */
  dial(container: string, program: readonly string[]): Duplex {
    return bothEnds(this.inside(container, program));
  }
}
