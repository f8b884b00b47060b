/** A function's code, and that of the functions within it. */
import { StatementWriter } from './generate-statements.ts';
import { CodeWriter, type Linker } from './generate-base.ts';
import type { Code, Func } from './code.ts';
import { Entity } from './entities.ts';
import type { Block, Call, Expr, Field, FunctionLiteral, FunctionType, Name } from './tree.ts';
import { defaultType, type Signature, type Type } from './type.ts';

/** A name that stands for a variable the compiler made up. */
function madeName(entity: Entity): Name {
  return {
    k: 'name',
    at: entity.at,
    name: entity.name,
    entity,
    type: entity.type,
    mode: 'variable',
  };
}

/** Numbers the functions within one function. */
export interface Naming {
  readonly name: string;
  count: number;
  /** Of the language: 21 of 1.21. */
  readonly version: number;
}

export class FunctionWriter extends StatementWriter {
  private readonly naming: Naming;

  constructor(linker: Linker, naming: Naming) {
    super(linker);
    this.naming = naming;
    this.sharesLoops = naming.version < 22;
  }

  /** Parameters come first, then the variables of functions around it. */
  write(
    block: Block,
    type: Signature,
    written: FunctionType,
    receiver: Field | undefined,
    free: readonly Entity[],
  ): Code {
    const params = [...(receiver ? [receiver] : []), ...written.params];
    this.at = block.at;
    const first = this.take(params.length + free.length);
    for (const [i, entity] of free.entries()) this.registers.set(entity, first + params.length + i);
    for (const [i, { name }] of params.entries())
      if (name?.entity && name.name !== '_') this.begin(name.entity, first + i);
    this.resultTypes = type.results;
    this.defers = block.defers === true;
    const named = written.results.some(({ name }) => name);
    if (named) {
      this.results = written.results.map(({ name }) => name!.entity!);
      for (const entity of this.results) {
        const register = this.take();
        this.zero(entity.type!, register);
        this.begin(entity, register);
      }
    } else if (this.defers) this.reserveResults();
    this.statements(block.list);
    this.at = block.end;
    const exit = this.defers || named ? this.epilogue() : -1;
    if (exit < 0) this.emit('RET', 0, 0);
    this.landLabels();
    return this.finished(type.results.length, this.defers ? exit : -1);
  }

  protected override functionLiteral(x: FunctionLiteral, into: number): void {
    const free = x.free ?? [];
    const name = `${this.naming.name}.func${++this.naming.count}`;
    const inner = new FunctionWriter(this.linker, {
      name,
      count: 0,
      version: this.naming.version,
    });
    const code = inner.write(x.body, x.type as Signature, x.signature, undefined, free);
    const fn = this.linker.inner(name, x.signature.params.length, code);
    const list = this.take(free.length);
    for (const [i, entity] of free.entries())
      this.emit('MOVE', list + i, this.registers.get(entity)!);
    this.emit('CLOSURE', into, list, free.length, this.datum(fn));
  }

  /** `defer close(c)` is `defer func(c chan int) { close(c) }(c)`. */
  protected override wrapperOf(x: Call): FunctionLiteral {
    const args = x.args.map((arg, i): Expr => {
      const entity = new Entity('var', `a${i}`, x.at, undefined);
      entity.type = arg.type && defaultType(arg.type);
      entity.depth = 1;
      return madeName(entity);
    });
    const call: Call = { ...x, args };
    const { at } = x;
    const body: Block = { k: 'block', at, end: at, list: [{ k: 'expression', at, x: call }] };
    const params = args.map((name): Field => ({
      name: name as Field['name'],
      type: { k: 'bad', at },
    }));
    const signature: FunctionType = { k: 'signature', at, params, results: [] };
    const types = args.map((arg): Type => arg.type!);
    const type = { params: types, results: [] } as unknown as Signature;
    return { k: 'function', at, signature, body, type, free: [] };
  }
}

/** Stands for a function of the library where a plain one is wanted. */
export class NativeWriter extends CodeWriter {
  write(fn: Func): Code {
    this.take(Math.max(fn.params, fn.results, 1));
    this.emit(fn.native!.plain ? 'NATIVE' : 'WAITS', 0, fn.params, this.datum(fn));
    this.emit('RET', 0, fn.results);
    return this.finished(fn.results, -1);
  }
}

/** `runtime.main`: all that comes before a program's own `main`, and that. */
export class StartWriter extends CodeWriter {
  private readonly linker: Linker;

  constructor(linker: Linker) {
    super();
    this.linker = linker;
  }
  write(functions: readonly Func[]): Func {
    this.take();
    for (const fn of functions) this.emit('CALL', 0, 0, this.datum(fn));
    this.emit('RET', 0, 0);
    return this.linker.inner('runtime.main', 0, this.finished(0, -1));
  }
}
