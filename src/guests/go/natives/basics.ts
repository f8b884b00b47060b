/** Of `runtime`, `errors` and `fmt`: what cannot be written in Go. */
import { print, printf, Printer } from './format.ts';
import type { Native } from '../native.ts';
import { isComparable } from '../type-sets.ts';
import { isOf } from '../operations-values.ts';
import { Pointer, STRING, under } from '../type.ts';
import { copyInto } from '../layout.ts';
import { isAggregate } from '../type.ts';
import { GoPanic, Iface, itemsOf, NIL_SLICE, Ref, sliceOf, type GoSlice } from '../values.ts';
import type { Vm } from '../vm.ts';

const faces = (slice: GoSlice) => itemsOf(slice) as (Iface | null)[];

/** The text, or what has to be asked before. */
function formatted(
  vm: Vm,
  answers: GoSlice,
  write: (printer: Printer) => string,
): readonly [string, GoSlice] {
  const printer = new Printer(
    vm,
    answers === NIL_SLICE ? undefined : (itemsOf(answers) as string[]),
  );
  const text = write(printer);
  vm.pace.charge(30 + text.length / 4);
  return [text, printer.asks.length > 0 ? sliceOf(printer.asks) : NIL_SLICE];
}

const isNilFace = ({ type, value }: Iface): boolean => value === null && !(type === STRING);

export const BASICS: Readonly<Record<string, Native>> = {
  'runtime.version': {
    plain: (vm: Vm) => `go${vm.environment['GOLANG_VERSION'] ?? vm.program.release}`,
  },
  'runtime.Gosched': {
    parks: (vm: Vm) => {
      vm.yieldNow(vm.current);
      return false;
    },
  },
  'runtime.Goexit': {
    plain: () => {
      throw new GoPanic(null, false, true);
    },
  },
  'runtime.NumGoroutine': { plain: (vm: Vm) => vm.goroutinesNow().length },
  'runtime.heap': { plain: (vm: Vm) => vm.pace.memoryBytes },
  'errors.comparable_': {
    plain: (_vm: Vm, face: Iface | null) => face === null || isComparable(face.type),
  },
  'errors.fits': {
    plain: (vm: Vm, error: Iface, target: Iface) => {
      const t = under(target.type);
      if (!(t instanceof Pointer)) return false;
      if (!isOf(vm.program, error, t.of)) return false;
      const isFace = 'methods' in under(t.of) && 'terms' in under(t.of);
      const value = isFace ? error : error.value;
      if (isAggregate(t.of)) copyInto(t.of, target.value as unknown[], value as unknown[]);
      else {
        const { list, at } = target.value as Ref;
        list[at] = value;
      }
      return true;
    },
  },
  'fmt.format': {
    plain: (vm: Vm, format: string, args: GoSlice, answers: GoSlice) =>
      formatted(vm, answers, (printer) => printf(printer, format, faces(args))),
  },
  'fmt.join': {
    plain: (vm: Vm, args: GoSlice, answers: GoSlice, line: boolean) =>
      formatted(vm, answers, (printer) => print(printer, faces(args), line)),
  },
  'fmt.isNil': { plain: (_vm: Vm, face: Iface | null) => face === null || isNilFace(face) },
  'fmt.wrapped': {
    plain: (_vm: Vm, format: string) => {
      const places: number[] = [];
      let next = 0;
      const text = format.replace(
        /%([-+# 0]*(?:\d+|\*)?(?:\.(?:\d+|\*))?)(.)/gs,
        (all, flags: string, verb: string) => {
          if (verb === '%') return all;
          next += flags.split('*').length - 1;
          if (verb === 'w') places.push(next);
          next++;
          return verb === 'w' ? `%${flags}v` : all;
        },
      );
      return [text, sliceOf(places)];
    },
  },
};
