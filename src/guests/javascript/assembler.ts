/** The code of one function while it is being written: instructions, labels, names, ways out. */
import type { AnyNode, Expression } from 'acorn';
import {
  OP_NUMBERS,
  type Code,
  type FunctionKind,
  type OpName,
  type Source,
  type Template,
} from './code.ts';
import { Names, Variables, type Declared, type Variable } from './scopes.ts';

/**
 * V8 reads frozen arrays slowly, so the list of arguments and the arguments of these frequent instructions aren't
 * frozen. Clones share them anyway, because only the frozen `Code` refers to them.
 */
const UNFROZEN = new Set(['OUTER', 'SET_OUTER', 'CALL'].map((name) => OP_NUMBERS.get(name)));

export class Label {
  at = -1;
}
/** What lies between a place in the text and the ways out of it. */
export interface Control {
  readonly kind:
    | 'break'
    | 'continue'
    | 'finally'
    | 'handler'
    | 'within'
    | 'iterator'
    | 'keys'
    | 'scope';
  readonly labels?: readonly string[];
  readonly target?: Label;
  /** Of `break`: a labelled block is left only by its name. */
  readonly named?: boolean;
}
/** What becomes of a name that the object of a `with` has; a method is called on that object. */
export type WithUse = 'value' | 'method' | 'store';
/** The parts of the compiler that need each other. */
export interface Parts {
  expression(unit: Unit, node: Expression | AnyNode, name?: string): void;
  statement(unit: Unit, node: AnyNode): void;
  functionCode(unit: Unit, node: AnyNode, name: string, kind?: FunctionKind): Code;
  classValue(unit: Unit, node: AnyNode, name: string): void;
}
export interface Text {
  readonly source: Source;
  readonly declared: ReadonlyMap<AnyNode, Declared>;
  readonly parts: Parts;
}

export class Unit {
  readonly text: Text;
  readonly kind: FunctionKind;
  readonly isAsync: boolean;
  readonly generates: boolean;
  readonly strict: boolean;
  private readonly ops: number[] = [];
  private readonly args: unknown[] = [];
  private readonly places: number[] = [];
  private readonly labels: number[] = [];
  readonly controls: Control[] = [];
  place = 0;
  /** The value of each statement is what the text answers, as at the prompt. */
  keepsResults = false;
  /** What is being taken apart, as V8 quotes it. */
  private bound = '';
  names: Names;
  readonly variables: Variables;

  constructor(
    text: Text,
    outer: Names | undefined,
    kind: FunctionKind,
    isAsync: boolean,
    generates: boolean,
    strict: boolean,
  ) {
    this.text = text;
    this.kind = kind;
    this.isAsync = isAsync;
    this.generates = generates;
    this.strict = strict;
    this.variables = new Variables(outer?.variables);
    this.names = new Names(this.variables, outer);
  }

  emit(op: OpName, arg?: unknown): void {
    const first: unknown = Array.isArray(arg) ? arg[0] : arg;
    if (first instanceof Label) this.labels.push(this.ops.length);
    this.ops.push(OP_NUMBERS.get(op)!);
    this.args.push(arg);
    this.places.push(this.place);
  }

  mark(label: Label): void {
    label.at = this.ops.length;
  }

  at(node: AnyNode): void {
    this.place = node.start;
  }

  /** At an operator, which stands somewhere behind its left side. */
  atSign(sign: string, left: AnyNode): void {
    const found = this.text.source.text.indexOf(sign, left.end);
    this.place = found < 0 ? left.start : found;
  }

  binding(text: string): void {
    this.bound = text;
  }

  takeBound(): string {
    const text = this.bound;
    this.bound = '';
    return text;
  }

  load(name: string): void {
    const end = new Label();
    this.askObjects(name, end, 'value');
    const found = this.names.find(name);
    if (!found) this.emit('GLOBAL', name);
    else if (found.from !== undefined) {
      this.access('LOCAL', 'OUTER', found);
      this.emit('IMPORTED', [found.from, name]);
    } else this.access('LOCAL', 'OUTER', found);
    this.mark(end);
  }

  /** In a `with`, its object may have the name; then the code goes on at `end`. True if there are any. */
  askObjects(name: string, end: Label, use: WithUse): boolean {
    const objects = this.names.objectsBefore(name);
    for (const each of objects) {
      this.access('LOCAL', 'OUTER', each);
      this.emit('IN_WITH', [end, name, use]);
    }
    return objects.length > 0;
  }

  private access(near: OpName, far: OpName, { home, at }: Variable): void {
    const hops = this.names.hops(home);
    if (hops === 0) this.emit(near, at);
    else this.emit(far, [hops, at]);
  }

  storeIn(variable: Variable): void {
    this.access('INIT_LOCAL', 'INIT_OUTER', variable);
  }

  /** Takes the top. `init`: its declaration, which a `const` allows. */
  store(name: string, init: boolean): void {
    const end = new Label();
    this.askObjects(name, end, 'store');
    const found = this.names.find(name);
    if (!found) this.emit('SET_GLOBAL', Object.freeze([name, this.strict]));
    else if (init) this.access('INIT_LOCAL', 'INIT_OUTER', found);
    else if (found.kind === 'const' || found.kind === 'import')
      this.emit('FAIL', ['TypeError', 'Assignment to constant variable.']);
    else this.access('SET_LOCAL', 'SET_OUTER', found);
    this.mark(end);
  }

  /** Opens a block; answers what closes it. */
  enter(declared: Declared | undefined): () => void {
    if (!declared || declared.names.size === 0) return () => {};
    const before = this.names;
    const { isolated } = declared;
    const variables = isolated ? new Variables(before.variables) : before.variables;
    this.names = new Names(variables, before);
    const template: Template = { values: variables.values, names: variables.names };
    if (isolated) {
      this.emit('ENTER', template);
      this.controls.push({ kind: 'scope' });
    }
    for (const [name, kind] of declared.names) this.names.declare(name, kind);
    return () => {
      this.names = before;
      if (!isolated) return;
      this.emit('LEAVE');
      this.controls.pop();
    };
  }

  /**
   * Code that leaves everything down to the control `until`, which stays. The top of the stack is kept:
   * what is returned, or anything.
   */
  exit(until: number): void {
    for (let i = this.controls.length - 1; i > until; i--) {
      switch (this.controls[i]!.kind) {
        case 'finally': {
          const next = new Label();
          this.emit('POP_BLOCK');
          this.emit('CONST', next);
          this.emit('JUMP', this.controls[i]!.target);
          this.mark(next);
          break;
        }
        case 'handler':
          this.emit('POP_BLOCK');
          break;
        case 'within':
          this.emit('ROT3');
          this.emit('POP');
          this.emit('POP');
          break;
        case 'iterator':
          this.emit('POP_BLOCK');
          this.emit('SWAP');
          this.emit('CLOSE');
          break;
        case 'keys':
          this.emit('SWAP');
          this.emit('POP');
          break;
        case 'scope':
          this.emit('LEAVE');
          break;
        default:
      }
    }
  }

  /** `name` begins with a NUL where it is only for traces. */
  finish(name: string, length: number, params: number, node: AnyNode): Code {
    for (const at of this.labels) {
      const arg = this.args[at];
      this.args[at] = Array.isArray(arg)
        ? [(arg[0] as Label).at, ...(arg.slice(1) as unknown[])]
        : (arg as Label).at;
    }
    for (const [at, arg] of this.args.entries())
      if (Array.isArray(arg) && !UNFROZEN.has(this.ops[at]!)) Object.freeze(arg);
    const { values, names } = this.variables;
    const isClass = this.kind === 'constructor' || this.kind === 'derived';
    return Object.freeze({
      name: name.startsWith('\0') ? '' : name,
      shown: name.startsWith('\0') ? name.slice(1) : '',
      source: this.text.source,
      kind: this.kind,
      isAsync: this.isAsync,
      generates: this.generates,
      strict: this.strict,
      length,
      template: Object.freeze({ values: Object.freeze(values), names: Object.freeze(names) }),
      params,
      isSimple:
        !isClass &&
        !this.isAsync &&
        !this.generates &&
        !this.ops.includes(OP_NUMBERS.get('ARGUMENTS')!),
      ops: Uint8Array.from(this.ops),
      args: this.args,
      places: Object.freeze(this.places),
      start: node.start,
      end: node.end,
    });
  }
}
