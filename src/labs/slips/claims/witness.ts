/**
 * The evidence against which the guide's claims are tested: the commands' traces, and what `docker` prints on a
 * copy of the cluster. Nothing in this folder calls the code that chooses a message, or it would share its faults.
 * Untranslated: the strings are commands.
 */
import { SECOND_US, singleQuote, type Message } from '../../../lib/base/index.ts';
import type { CommandFacts } from '../../../model/index.ts';
import { leaderOf, type LabView } from '../../../sim/conditions/index.ts';
import type { LabCluster } from '../../authoring/verify.ts';
import { scriptCommand } from '../../checks/script.ts';
import type { LabObject } from '../../effects/object-id.ts';
import type { Check, LabStep } from '../../lab/lab.ts';

export class Inspector {
  private readonly cluster: LabCluster;
  readonly view: LabView;

  constructor(cluster: LabCluster, view: LabView) {
    this.cluster = cluster;
    this.view = view;
  }

  get manager(): string | undefined {
    return leaderOf(this.view.screens)?.name;
  }

  /** A command's output, or undefined if it fails. Without a node, it runs on the leader. */
  async ask(node: string, command: string): Promise<string | undefined> {
    const place = node || this.manager;
    if (!place || this.view.screens[place]?.power !== 'on') return undefined;
    const answer = await this.cluster.attempt(place, scriptCommand(command), 20 * SECOND_US);
    return answer.exitCode === 0 ? answer.stdout.trim() : undefined;
  }

  /** An object's whole description, or undefined if it doesn't exist. */
  async describe({ kind, name, node }: LabObject): Promise<string | undefined> {
    const word = singleQuote(name);
    if (kind === 'file')
      return this.ask(node, name.startsWith('/') ? `cat ${word}` : `docker cp ${word} - | tar xO`);
    if (kind === 'image')
      return this.ask(node, `docker image inspect ${word} && docker history --no-trunc ${word}`);
    if (kind === 'swarm') return this.ask('', 'docker info');
    if (kind === 'traffic') return this.view.requests?.rate ? '' : undefined;
    if (kind === 'host') return '';
    const target = name.startsWith(':') ? `$(docker ps -qf publish=${name.slice(1)})` : word;
    return this.ask(node, `docker ${kind} inspect ${target}`);
  }

  /** A container's status, a host's power, a node's membership, or else `exists` or `gone`. */
  async stateOf(object: LabObject): Promise<string> {
    const { kind, name } = object;
    if (kind === 'host') return this.view.screens[name]!.power;
    if (kind === 'node') {
      const id = await this.ask(name, "docker info -f '{{.Swarm.NodeID}}'");
      if (!id) return 'no';
      return (await this.ask('', 'docker node ls -q'))?.includes(id) ? 'yes' : 'elsewhere';
    }
    const text = await this.describe(object);
    if (text === undefined) return 'gone';
    return kind === 'container' ? /"Status": "(\w+)"/.exec(text)![1]! : 'exists';
  }

  async holds(check: Check): Promise<boolean> {
    const { script } = check;
    return script
      ? (await this.ask(script.node, script.text)) !== undefined
      : check.evaluate(this.view).done;
  }
}

export interface Witness {
  readonly now: Inspector;
  /** The lab's own run, just before the line that the learner got wrong. */
  readonly before: Inspector;
  readonly step: LabStep;
  /** The step's commands and goals. */
  readonly asked: string;
  /** The learner's commands in this step. */
  readonly commands: readonly CommandFacts[];
  readonly latest: CommandFacts;
  readonly goalsMet: number;
}

/** Marks a kind of message that states no fact. */
export const NO_CLAIM = 'claims nothing';

export type Claim<M> = (message: M, witness: Witness) => boolean | Promise<boolean>;

export type Claims<M extends Message> = {
  readonly [Kind in M['kind']]: Claim<M & { readonly kind: Kind }> | typeof NO_CLAIM;
};

export const textOfCommand = ({ lines }: CommandFacts): string =>
  lines.map(({ text }) => text).join('\n');

/** A pipe hides the status of a `docker` command before it. */
export const hasFailed = ({ status, docker }: CommandFacts): boolean =>
  Boolean(status) || docker.some((call) => call.status);

export const hasWorked = (command: CommandFacts): boolean =>
  command.status === 0 && !hasFailed(command);

/** Whether a word stands by itself in a text, and isn't part of a longer name. */
export const mentions = (text: string, word: string): boolean =>
  new RegExp(`(?<![\\w-])${word.replace(/\W/g, '\\$&')}(?![\\w-])`).test(text);

export const wrote = ({ writes }: CommandFacts, object: string, action: RegExp): boolean =>
  writes.some((write) => write.object === object && action.test(write.action));
