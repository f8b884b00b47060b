/** Fixtures for the client tests: the node's initial state, and the client's local files. */
import { encodeUtf8 } from '../../src/lib/base/index.ts';
import { joinPath } from '../../src/lib/go-compat/index.ts';
import type { SimulatedHost } from '../../src/host/index.ts';
import { modeOf } from './real-client.ts';

export const NODE = 'node1';

export const FILES: Readonly<Record<string, string>> = {
  's.txt': 'secret\n',
  'app.env': 'A=1\n# a comment\nB=two words\nHOME\n',
  'bad.env': 'a b=1\n',
  'labels.txt': 'tier=front\nowner\n',
  // This stack has only one service and one network, because the real client would create several in random
  // order.
  'stack.yml':
    'services:\n  web:\n    image: busybox\n    command: sleep 100000\n    deploy:\n      replicas: 2\n',
  'bad.yml': 'services:\n  web:\n    imag: busybox\n',
  'ctx/Dockerfile':
    'FROM busybox\nARG who=world\nLABEL a=b\nCOPY a.txt /\nRUN echo "hi $who" > /hi.txt\nCMD ["cat", "/hi.txt"]\n',
  'ctx/Bad': 'FROM busybox\nCOPPY a.txt /\n',
  'ctx/a.txt': 'one\n',
};

const ENGINE: readonly string[] = [
  'docker pull -q busybox',
  'docker volume create data',
  'docker network create net1',
  'docker run -d --name c1 -l a=b -p 8080:80 busybox sleep 100000',
  'docker create --name c2 busybox true',
  `docker run --name done busybox sh -c 'echo out; echo err >&2; exit 3'`,
];

export const SCENES = {
  swarm: [
    'docker swarm init --advertise-addr eth0',
    ...ENGINE,
    'docker service create -d -q --name web --replicas 2 busybox sleep 100000',
    'docker secret create s1 s.txt; docker config create cfg1 s.txt',
  ],
  alone: ENGINE,
  /** The initial state for Compose sessions: all images but one are pulled. */
  images: ['busybox', 'nginx:alpine', 'redis:alpine'].map((image) => `docker pull -q ${image}`),
} as const;
export type SceneName = keyof typeof SCENES;

/** A folder that has the same path for both clients, for cases where the path is sent to the engine. */
export interface SharedFolder {
  readonly home: string;
  readonly folder: string;
  /** File contents by path relative to `folder`. */
  readonly files: Readonly<Record<string, string>>;
}

export const typedIn = (place: SharedFolder | undefined, line: string) =>
  place ? `export HOME=${place.home}; cd ${place.folder}; ${line}` : line;

export async function setUp(
  host: SimulatedHost,
  scene: SceneName,
  place?: SharedFolder,
): Promise<void> {
  const { folder, files } = place ?? { folder: '/root', files: FILES };
  for (const [path, text] of Object.entries(files))
    await host.writeFile(NODE, joinPath(folder, path), encodeUtf8(text), modeOf(text));
  for (const command of SCENES[scene]) await host.exec({ node: NODE, command });
}

/** The containers, images and networks whose IDs a test command can refer to with a placeholder. */
export const IDENTIFIED = ['c1', 'c2', 'done', 'busybox', 'net1'] as const;

/**
 * `@c1/4@` in a command means the first four characters of that container's ID, which each engine generates
 * randomly. A recorded command therefore keeps its meaning when the IDs change.
 */
export class Ids {
  private readonly ids: ReadonlyMap<string, string>;

  private constructor(ids: ReadonlyMap<string, string>) {
    this.ids = ids;
  }

  static async of(host: SimulatedHost): Promise<Ids> {
    const command = `docker inspect --format '{{.Id}}' ${IDENTIFIED.join(' ')}`;
    const { stdout } = await host.exec({ node: NODE, command });
    const found = stdout.replaceAll('sha256:', '').split('\n');
    return new Ids(new Map(IDENTIFIED.map((name, i) => [name, found[i] ?? name])));
  }

  /** Replaces the placeholders in a command with this engine's IDs. */
  fill(line: string): string {
    return line.replace(/@(\w+)\/(\d+)@/g, (mark, name: string, length: string) =>
      (this.ids.get(name) ?? mark).slice(0, Number(length)),
    );
  }

  /**
   * Replaces the IDs in a command's output with the placeholders that the command line used for them, so that
   * outputs can be compared.
   */
  blank(line: string, answer: string): string {
    let text = answer;
    for (const [mark] of line.matchAll(/@\w+\/\d+@/g))
      text = text.replace(new RegExp(`(?<![0-9a-f])${this.fill(mark)}(?![0-9a-f])`, 'g'), mark);
    return text;
  }
}
