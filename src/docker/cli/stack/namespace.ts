/** Names and labels of a stack's objects (docker/cli: cli/compose/convert/compose.go). */
import { isDict, type Dict } from './document.ts';

const NAMESPACE = 'com.docker.stack.namespace';

export class Namespace {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }

  scope(name: string): string {
    return `${this.name}_${name}`;
  }

  /** The object's name in the swarm. */
  nameOf(name: string, entry: Dict | undefined): string {
    const external = entry?.['external'];
    const given = entry?.['name'];
    if (typeof given === 'string' && given !== '') return given;
    if (isDict(external) && typeof external['name'] === 'string') return external['name'];
    return external ? name : this.scope(name);
  }

  labels(own: Readonly<Record<string, string>>): Record<string, string> {
    return { ...own, [NAMESPACE]: this.name };
  }
}
