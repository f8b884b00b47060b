/** CPython's own library files, which a process requests as one pack when it first needs one. */
import type { PacksAnswer, PacksJob } from '../../api';
import { plainArchive, readTar } from '../../docker/content';
import { decodeUtf8 } from '../../lib/base';
import { sys, type Sys } from '../../linux/kernel';
import { exceptionType, makeException } from './classes';
import PACKED from './packages/packed.json';
import { Raised } from './values';
import type { Vm } from './vm';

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
