/** The client's parser on its own, for command lines that a real client runs. */
import type { DockerLine } from '../../api/index.ts';
import { RELEASES } from '../../api/versions/index.ts';
import { SysError } from '../../linux/kernel/index.ts';
import { dockerOf } from './program.ts';

/** Runs the client without files until it reports its line. Undefined if it needs a file before then. */
export function readDockerLine(words: readonly string[]): DockerLine | undefined {
  const start = { argv: ['docker', ...words], env: {}, resume: undefined, image: undefined };
  const program = dockerOf(RELEASES.at(-1)!)(start);
  try {
    for (let step = program.next(); !step.done;) {
      const request = step.value;
      if (request.call === 'record')
        return request.event.kind === 'docker' ? request.event.line : undefined;
      if (request.call === 'write') step = program.next(request.data.length);
      else
        step =
          request.call === 'getcwd' ? program.next('/') : program.throw(new SysError('ENOENT'));
    }
  } catch (error) {
    if (!(error instanceof SysError)) throw error;
  }
  return undefined;
}
