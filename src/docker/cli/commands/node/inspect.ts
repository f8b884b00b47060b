/** `docker node inspect`. */
import { NOT_INSPECTED, KEEPS_ALL_RAW } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { inspectAll, wantsPretty } from '../../inspect.ts';
import { out } from '../../invocation.ts';
import { swarmObject } from '../../swarm-shapes.ts';
import { prettyNode } from './format.ts';
import { inspectNode, nodeReference } from './reference.ts';

export const nodeInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] self|NODE [NODE...]',
  summary: 'Display detailed information on one or more nodes',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
    { name: 'pretty', type: 'bool', help: 'Print the information in a human friendly format' },
  ],
  args: atLeast(1),
  completes: ['node'],
  *run({ flags, args }) {
    if (wantsPretty('node', flags)) {
      let text = '';
      for (const name of args) text += prettyNode(yield* inspectNode(yield* nodeReference(name)));
      yield* out(text);
      return;
    }
    try {
      yield* inspectAll(args, flags.text('format'), function* (name) {
        const node = yield* inspectNode(yield* nodeReference(name));
        return { raw: node, typed: swarmObject('Node', node), keepsRaw: inRelease(KEEPS_ALL_RAW) };
      });
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      throw new CliError(inRelease(NOT_INSPECTED)(error.message, error.exitCode));
    }
  },
};
