/**
 * The loop that runs instructions of Go until a slice is over, a goroutine waits or something has to be asked of
 * the kernel. What it does not do itself, and whatever goes wrong, is done by the handlers in operations.ts.
 */
import { ownBytes } from './heap-size.ts';
import { LONG_TEXT } from '../interpreter/pace.ts';
import { HUGE_LENGTH, checkHugeArgument, nameSet } from '../interpreter/heap.ts';
import type { Func, OpName, OpNumber } from './code.ts';
import type { Frame } from './goroutine.ts';
import { arithmetic, wrap } from './integers.ts';
import { HANDLERS, outOfRange } from './operations.ts';
import { OVER, type Outcome, type Vm } from './vm.ts';
import { nilDereference, type Closure, type GoSlice, type Ref } from './values.ts';

type Is<N extends OpName> = OpNumber<N>;

/** Functions that return a part of their argument. */
const VIEWS = /^strings\.(?:[tT]rim|Cut)/;
const TAKE_HUGE_STRINGS = nameSet(
  'strings.Index strings.LastIndex strings.Contains strings.HasPrefix strings.HasSuffix strings.repeat',
);

const BIG = Number.MAX_SAFE_INTEGER;
/** Numbers for ARITH: an operator times 16, and `int`. */
const PLUS = 0;
const MINUS = 16;
const TIMES = 32;

// oxlint-disable-next-line max-lines-per-function -- one loop, and its table of jumps
export function steps(vm: Vm): Outcome {
  const { pace, current, globals } = vm;
  const { frames } = current;
  let { left } = pace;
  frame: for (;;) {
    const frame: Frame = frames[frames.length - 1]!;
    const { code, registers: r } = frame;
    const { ops, data } = code;
    let { pc } = frame;
    while (--left > 0) {
      const op = ops[pc]!;
      const a = ops[pc + 1]!;
      const b = ops[pc + 2]!;
      const c = ops[pc + 3]!;
      pc += 5;
      switch (op) {
        case 0 satisfies Is<'MOVE'>:
          r[a] = r[b];
          continue;
        case 1 satisfies Is<'JUMP'>:
          pc = a;
          continue;
        case 2 satisfies Is<'JF'>:
          if (r[a] !== true) pc = b;
          continue;
        case 3 satisfies Is<'JT'>:
          if (r[a] === true) pc = b;
          continue;
        case 4 satisfies Is<'ADD'>: {
          const x = r[b];
          const y = r[c];
          if (typeof x === 'number' && typeof y === 'number') {
            const sum = x + y;
            if (sum <= BIG && sum >= -BIG) {
              r[a] = sum;
              continue;
            }
          }
          r[a] = arithmetic(PLUS, x as number, y as number);
          continue;
        }
        case 5 satisfies Is<'SUB'>: {
          const x = r[b];
          const y = r[c];
          if (typeof x === 'number' && typeof y === 'number') {
            const sum = x - y;
            if (sum <= BIG && sum >= -BIG) {
              r[a] = sum;
              continue;
            }
          }
          r[a] = arithmetic(MINUS, x as number, y as number);
          continue;
        }
        case 6 satisfies Is<'MUL'>: {
          const x = r[b];
          const y = r[c];
          if (typeof x === 'number' && typeof y === 'number') {
            const product = x * y;
            if (product <= BIG && product >= -BIG) {
              r[a] = product;
              continue;
            }
          }
          r[a] = arithmetic(TIMES, x as number, y as number);
          continue;
        }
        case 7 satisfies Is<'ADDK'>: {
          const x = r[b];
          if (typeof x === 'number' && x < 4e15 && x > -4e15) r[a] = x + c;
          else r[a] = arithmetic(PLUS, x as number, c);
          continue;
        }
        case 8 satisfies Is<'LT'>:
          r[a] = (r[b] as number) < (r[c] as number);
          continue;
        case 9 satisfies Is<'LE'>:
          r[a] = (r[b] as number) <= (r[c] as number);
          continue;
        case 10 satisfies Is<'EQ'>:
          r[a] = r[b] === r[c];
          continue;
        case 11 satisfies Is<'NE'>:
          r[a] = r[b] !== r[c];
          continue;
        case 12 satisfies Is<'JNLT'>:
          if (!((r[a] as number) < (r[b] as number))) pc = c;
          continue;
        case 13 satisfies Is<'JNLE'>:
          if (!((r[a] as number) <= (r[b] as number))) pc = c;
          continue;
        case 14 satisfies Is<'JEQ'>:
          if (r[a] === r[b]) pc = c;
          continue;
        case 15 satisfies Is<'JNE'>:
          if (r[a] !== r[b]) pc = c;
          continue;
        case 16 satisfies Is<'PLUS'>:
          r[a] = (r[b] as number) + (r[c] as number);
          continue;
        case 17 satisfies Is<'MINUS'>:
          r[a] = (r[b] as number) - (r[c] as number);
          continue;
        case 18 satisfies Is<'TIMES'>:
          r[a] = (r[b] as number) * (r[c] as number);
          continue;
        case 19 satisfies Is<'OVER'>:
          r[a] = (r[b] as number) / (r[c] as number);
          continue;
        case 20 satisfies Is<'WRAP'>:
          r[a] = wrap(c, r[b] as number);
          continue;
        case 21 satisfies Is<'ARITH'>:
          frame.pc = pc;
          r[a] = arithmetic(ops[pc - 1]!, r[b] as number, r[c] as number);
          continue;
        case 22 satisfies Is<'FIELD'>: {
          const from = r[b] as unknown[] | null;
          if (from === null) {
            frame.pc = pc;
            throw nilDereference();
          }
          r[a] = from[c];
          continue;
        }
        case 23 satisfies Is<'SETFIELD'>: {
          const to = r[a] as unknown[] | null;
          if (to === null) {
            frame.pc = pc;
            throw nilDereference();
          }
          to[b] = r[c];
          continue;
        }
        case 24 satisfies Is<'AT'>: {
          const slice = r[b] as GoSlice;
          const at = r[c] as number;
          if (at >= 0 && at < slice.length) {
            r[a] = slice.list[slice.from + at];
            continue;
          }
          frame.pc = pc;
          throw outOfRange(at, slice.length);
        }
        case 25 satisfies Is<'SETAT'>: {
          const slice = r[a] as GoSlice;
          const at = r[b] as number;
          if (at >= 0 && at < slice.length) {
            slice.list[slice.from + at] = r[c];
            continue;
          }
          frame.pc = pc;
          throw outOfRange(at, slice.length);
        }
        case 26 satisfies Is<'ATARRAY'>: {
          const list = r[b] as unknown[] | null;
          const at = r[c] as number;
          if (list !== null && at >= 0 && at < list.length) {
            r[a] = list[at];
            continue;
          }
          frame.pc = pc;
          throw list ? outOfRange(at, list.length) : nilDereference();
        }
        case 27 satisfies Is<'SETATARRAY'>: {
          const list = r[a] as unknown[] | null;
          const at = r[b] as number;
          if (list !== null && at >= 0 && at < list.length) {
            list[at] = r[c];
            continue;
          }
          frame.pc = pc;
          throw list ? outOfRange(at, list.length) : nilDereference();
        }
        case 28 satisfies Is<'ATSTRING'>: {
          const text = r[b] as string;
          const at = r[c] as number;
          if (at >= 0 && at < text.length) {
            r[a] = text.charCodeAt(at);
            continue;
          }
          frame.pc = pc;
          throw outOfRange(at, text.length);
        }
        case 29 satisfies Is<'LOAD'>: {
          const ref = r[b] as Ref | null;
          if (ref !== null) {
            r[a] = ref.list[ref.at];
            continue;
          }
          frame.pc = pc;
          throw nilDereference();
        }
        case 30 satisfies Is<'STORE'>: {
          const ref = r[a] as Ref | null;
          if (ref !== null) {
            ref.list[ref.at] = r[b];
            continue;
          }
          frame.pc = pc;
          throw nilDereference();
        }
        case 31 satisfies Is<'BOXGET'>:
          r[a] = (r[b] as unknown[])[0];
          continue;
        case 32 satisfies Is<'BOXSET'>:
          (r[a] as unknown[])[0] = r[b];
          continue;
        case 33 satisfies Is<'BOX'>:
          r[a] = [r[b]];
          continue;
        case 34 satisfies Is<'GLOBAL'>:
          r[a] = globals[b];
          continue;
        case 35 satisfies Is<'SETGLOBAL'>:
          globals[a] = r[b];
          continue;
        case 36 satisfies Is<'CALL'>: {
          frame.pc = pc;
          const called = vm.frameOf(data[c] as Func);
          const to = called.registers;
          for (let i = 0; i < b; i++) to[i] = r[a + i];
          called.into = a;
          vm.push(current, called);
          continue frame;
        }
        case 37 satisfies Is<'CALLC'>: {
          frame.pc = pc;
          const closure = r[a] as Closure | null;
          if (closure === null) throw nilDereference();
          const { fn, free, self } = closure;
          if (fn.native || self || closure.body) break;
          const called = vm.frameOf(fn);
          const to = called.registers;
          for (let i = 0; i < c; i++) to[i] = r[b + i];
          for (let i = 0; i < free.length; i++) to[c + i] = free[i];
          called.into = b;
          vm.push(current, called);
          continue frame;
        }
        case 39 satisfies Is<'RET'>: {
          frames.pop();
          const below = frames[frames.length - 1];
          if (below === undefined) {
            pace.left = left;
            return OVER;
          }
          const { into } = frame;
          if (into >= 0) {
            const to = below.registers;
            for (let i = 0; i < b; i++) to[into + i] = r[a + i];
          }
          continue frame;
        }
        case 40 satisfies Is<'NATIVE'>: {
          frame.pc = pc;
          const fn = data[c] as Func;
          const plain = fn.native!.plain as (...args: unknown[]) => unknown;
          const first = r[a];
          if (typeof first === 'string' && first.length > HUGE_LENGTH)
            checkHugeArgument(fn.name, TAKE_HUGE_STRINGS);
          const result =
            b === 1
              ? plain(vm, first)
              : b === 2
                ? plain(vm, first, r[a + 1])
                : plain(vm, ...r.slice(a, a + b));
          if (fn.results < 2) r[a] = result;
          else for (let i = 0; i < fn.results; i++) r[a + i] = (result as unknown[])[i];
          if (typeof result !== 'number' && ownBytes(result) > LONG_TEXT && !VIEWS.test(fn.name)) {
            pace.allocate(ownBytes(result));
            if (pace.isOverdrawn) left = 0;
          }
          continue;
        }
        case 41 satisfies Is<'LEN'>:
          r[a] = (r[b] as GoSlice).length;
          continue;
        case 43 satisfies Is<'NOT'>:
          r[a] = r[b] !== true;
          continue;
        default:
      }
      frame.pc = pc;
      pace.left = left;
      const outcome = HANDLERS[op]!(vm, frame, a, b, c, ops[pc - 1]!);
      ({ left } = pace);
      if (outcome !== undefined) return outcome;
      if (frames[frames.length - 1] !== frame) continue frame;
      ({ pc } = frame);
    }
    frame.pc = pc;
    pace.left = left;
    return undefined;
  }
}
