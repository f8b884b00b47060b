/** The go command (`cmd/go`). */
import type { ProcessStart, Sys } from '../../../linux/kernel/index.ts';
import { err, errNotSimulated, out, refuse } from '../../builders/stand-in.ts';
import { build, run } from './build.ts';
import { EmbedError } from './embedding.ts';
import { getIntoGopath } from './gopath.ts';
import { cacheFlaw, environment, modules } from './modules.ts';
import { test } from './test.ts';
import { moduleFlaw, moduleOf } from './project.ts';
import { needsModule, releaseOf } from './release.ts';
import { get } from './requirements.ts';

const USAGE = 'Go is a tool for managing Go source code.\n\nUsage:\n\n\tgo <command> [arguments]\n';

const READS_MODULE = new Set(['build', 'install', 'vet', 'test', 'run', 'get']);

export { air } from './air.ts';

export function* goCommand(start: ProcessStart): Sys<number> {
  try {
    return yield* command(start);
  } catch (error) {
    if (!(error instanceof EmbedError)) throw error;
    yield* err(error.message);
    return 1;
  }
}

function* command(start: ProcessStart): Sys<number> {
  const isFormatter = /(?:^|\/)gofmt$/.test(start.argv[0] ?? '');
  const [verb = '', ...args] = isFormatter ? ['fmt'] : start.argv.slice(1);
  const version = releaseOf(start.env);
  const flaw =
    (READS_MODULE.has(verb) ? yield* moduleFlaw() : undefined) ??
    (/^(build|install|vet|test|run)$/.test(verb) ? yield* cacheFlaw(start.env) : undefined);
  if (flaw !== undefined) {
    yield* err(flaw);
    return 1;
  }
  switch (verb) {
    case 'version':
      yield* out(`go version go${version} linux/amd64`);
      return 0;
    case 'env':
      return yield* environment(start, args);
    case 'build':
    case 'install':
    case 'vet':
      return yield* build(verb, args, start);
    case 'test':
      return yield* test(args, start);
    case 'run':
      return yield* run(args, start);
    case 'mod':
      return yield* modules(args, start.env);
    case 'get':
      if (needsModule(start.env) || (yield* moduleOf('.'))) return yield* get(args);
      return yield* getIntoGopath(args, start);
    case 'fmt':
      yield* errNotSimulated('gofmt: not simulated: formatting. No files were changed');
      return 0;
    case 'generate':
    case 'clean':
      return 0;
    case '':
      yield* err(USAGE);
      return 2;
    default:
      if (/^(tool|list|doc|work|bug|fix|telemetry)$/.test(verb))
        return yield* refuse('go', `go ${verb}`);
      yield* err(`go ${verb}: unknown command\nRun 'go help' for usage.`);
      return 2;
  }
}
