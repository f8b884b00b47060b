/** Code that calls a function of any type, and puts what it returns into interfaces. */
import type { Func } from './code.ts';
import { CodeWriter, type Linker } from './generate-base.ts';
import { Interface, under, type Signature } from './type.ts';

export class CallWriter extends CodeWriter {
  private readonly linker: Linker;

  constructor(linker: Linker) {
    super();
    this.linker = linker;
  }

  /** Its first parameter is the function; it returns the first result and an error. */
  caller(type: Signature): Func {
    const { params, results } = type;
    const fn = this.take();
    const base = this.take(Math.max(params.length, results.length, 2));
    this.emit('CALLC', fn, base, params.length);
    const [first, second] = results;
    if (!first) this.emit('MOVE', base, this.constant(null));
    else if (!(under(first) instanceof Interface))
      this.emit('IFACE', base, base, this.datum(first));
    if (!second) this.emit('MOVE', base + 1, this.constant(null));
    this.emit('RET', base, 2);
    return this.linker.inner('reflect.Value.Call', params.length + 1, this.finished(2, -1));
  }
}
