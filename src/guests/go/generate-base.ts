/** Writing instructions: registers, constants, jumps. */
import { OP_NUMBERS, WIDTH, type Code, type Func, type OpName } from './code.ts';
import { floatOf, isNumber, wholeOf, type Constant } from './constants.ts';
import type { Entity } from './entities.ts';
import { isFloat, isInteger, type Type } from './type.ts';

/** Constants get their registers when all others are known. */
const CONSTANTS = 2 ** 28;

/** Finds the functions that code calls. */
export interface Linker {
  func(entity: Entity, types: readonly Type[] | undefined): Func;
  /** A function that the compiler made up. */
  inner(name: string, params: number, code: Code): Func;
}

/** A constant as the machine holds it. */
export function held(value: Constant, type: Type): unknown {
  if (!isNumber(value)) return value;
  if (isInteger(type)) {
    const whole = wholeOf(value)!;
    const number = Number(whole);
    return Number.isSafeInteger(number) ? number : whole;
  }
  const number = floatOf(value);
  return isFloat(type) && (type as { kind?: string }).kind === 'float32'
    ? Math.fround(number)
    : number;
}

export abstract class CodeWriter {
  private readonly ops: number[] = [];
  private readonly places: number[] = [];
  protected readonly data: unknown[] = [];
  private readonly constants: unknown[] = [];
  private readonly known = new Map<string, number>();
  /** The next free register. */
  protected next = 0;
  private most = 0;
  protected at = 0;

  protected get here(): number {
    return this.ops.length;
  }

  protected emit(name: OpName, a = 0, b = 0, c = 0, d = 0): number {
    this.ops.push(OP_NUMBERS.get(name)!, a, b, c, d);
    this.places.push(this.at);
    return this.ops.length - WIDTH;
  }
  /** Takes back the last instruction if it gave its result to `from`, and gives it to `to`. */
  protected redirect(from: number, to: number): void {
    this.emit('MOVE', to, from);
  }

  /** Lets a jump that was written before lead here; its target is the operand `which`. */
  protected patch(jump: number, which: number, target = this.here): void {
    this.ops[jump + which] = target;
  }

  protected take(count = 1): number {
    const first = this.next;
    this.next += count;
    if (this.next > this.most) this.most = this.next;
    return first;
  }

  protected datum(value: unknown): number {
    this.data.push(value);
    return this.data.length - 1;
  }

  protected constant(value: unknown): number {
    const key =
      typeof value === 'object' && value !== null
        ? undefined
        : `${typeof value} ${Object.is(value, -0) ? '-0' : String(value)}`;
    const before = key === undefined ? undefined : this.known.get(key);
    if (before !== undefined) return before;
    this.constants.push(value);
    const register = CONSTANTS + this.constants.length - 1;
    if (key !== undefined) this.known.set(key, register);
    return register;
  }

  protected finished(results: number, exit: number): Code {
    const ops = Int32Array.from(this.ops, (each) =>
      each >= CONSTANTS ? each - CONSTANTS + this.most : each,
    );
    const registers = [...new Array<unknown>(this.most).fill(undefined), ...this.constants];
    return Object.freeze({
      ops,
      data: Object.freeze(this.data),
      registers: Object.freeze(registers),
      places: Object.freeze(this.places),
      results,
      exit,
    });
  }
}
