/** The placeholders that name a replica and its peers in its variables and arguments. */
import { nodeAddress, nodeName } from '../../sim/loop/scenario.ts';

export const PLACEHOLDERS = ['node', 'number', 'index', 'address', 'port', 'peers', 'nodes'];

/** `{peers:FORMAT}` or `{nodes:FORMAT}`, or a plain placeholder. `${NAME}` belongs to a shell in the container. */
const PLACEHOLDER = /(?<!\$)\{(?:(peers|nodes):((?:[^{}]|\{\w+\})*)|(\w+))\}/g;

export function unknownPlaceholder(text: string): string | undefined {
  const known = PLACEHOLDERS.map((name) => `{${name}}`);
  const found = text.match(/(?<!\$)\{\w+\}|\{\{\s*\.[^{}]*\}\}/g) ?? [];
  return found.find((each) => !known.includes(each));
}

interface Replica {
  /** From 1. */
  readonly number: number;
  readonly count: number;
  readonly port: number;
}

export function expanded(text: string, replica: Replica): string {
  const { number, count, port } = replica;
  const values = { node: nodeName(number), number, index: number - 1, port };
  return text.replace(PLACEHOLDER, (_, list?: string, format?: string, plain?: string) => {
    const name = list ?? plain;
    if (name === 'address') return nodeAddress(number);
    if (name !== 'peers' && name !== 'nodes') return String(values[name as keyof typeof values]);
    return Array.from({ length: count }, (_each, i) => i + 1)
      .filter((other) => name === 'nodes' || other !== number)
      .map((other) => expanded(format ?? '{node}', { ...replica, number: other }))
      .join(',');
  });
}
