/** CPython's own library files, which a process requests as one pack when it first needs one. */
import type { PacksAnswer, PacksJob } from '../../api/index.ts';
import { plainArchive, readTar } from '../../docker/content/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { exceptionType, makeException } from './classes.ts';
import PACKED from './packages/packed.json' with { type: 'json' };
import { Raised } from './values.ts';
import type { Vm } from './vm.ts';

const JOB: PacksJob = { packs: Object.values(PACKED.cpython).map(({ pack }) => pack) };
/** The pack's files by path, shared by all processes. */
let unpacked: ReadonlyMap<string, string> | undefined;

export function* cpythonSource(vm: Vm, module: string): Sys<string> {
  if (!vm.cpythonFiles) {
    // The request is made even on a cache hit, to keep runs deterministic.
    const answer = yield* sys.compute<PacksAnswer>(JOB);
    if ('missing' in answer) {
      const message = `cannot load the module ${module}: ${answer.why}`;
      throw new Raised(makeException(exceptionType('ImportError'), message));
    }
    vm.cpythonFiles = unpacked ??= new Map(
      [...readTar(plainArchive(answer[0]!))].map(({ name, data }) => [name, decodeUtf8(data)]),
    );
  }
  return vm.cpythonFiles.get(`${module.replaceAll('.', '/')}.py`)!;
}
