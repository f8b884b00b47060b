/**
 * Runs awk's rules and statements. Loops make a system call periodically, so an infinite loop uses virtual
 * time and can be interrupted.
 */
import { errnoText, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { readableText } from '../byte-text.ts';
import { awkRegex } from './record.ts';
import { RecordReader } from './streams.ts';
import { AwkStop, type Expr, type Redirect, type Statement } from './syntax.ts';
import { fromInput, isTrue, toNumber, toText } from './values.ts';
import { AwkEvaluator, type Flow } from './evaluate.ts';

const BYTES_PER_STEP = 20;
const SAVED_EVERY_BYTES = 32_768;

export class AwkMachine extends AwkEvaluator {
  private readonly ranges = new Set<number>();
  private reader: RecordReader | undefined;
  private nextFile = 1;
  private usedFile = false;

  // --- running a program

  *run(): Sys<number> {
    const { regexes, rules } = this.program;
    for (const { source, line } of regexes) awkRegex(source, this.wide, '', line);
    let flow: Flow;
    for (const rule of rules) {
      if (rule.kind !== 'begin' || flow === 'exit') continue;
      flow = yield* this.execute(rule.body!);
    }
    const reads = rules.some((r) => r.kind !== 'begin');
    if (flow !== 'exit' && reads) flow = yield* this.mainLoop();
    yield* this.endRules();
    yield* this.streams.closeAll();
    return this.exitCode;
  }

  private *mainLoop(): Sys<Flow> {
    const key = this.tool.newLoop();
    let unsavedBytes = 0;
    for (;;) {
      let line = yield* this.nextRecord();
      if (line === undefined) return undefined;
      yield* this.turn(1 + line.length / BYTES_PER_STEP);
      // Saving copies the variables, so it waits for at least as much input as they hold.
      if (
        (unsavedBytes += line.length + 1) >=
        Math.max(SAVED_EVERY_BYTES, this.effort.progress.heldBytes)
      ) {
        line = yield* this.save(key, line);
        unsavedBytes = 0;
      }
      this.record.set(line);
      const flow = yield* this.applyRules();
      if (flow === 'exit') return flow;
      if (flow === 'nextfile') yield* this.leaveFile();
    }
  }

  /** Saves the state before a record's rules, so that a clone needn't replay the input so far. */
  private *save(key: string, line: string): Sys<string> {
    const { globals, ranges, reader, nextFile, usedFile, exitCode, seed, state } = this;
    const own = { globals, ranges, reader, nextFile, usedFile, exitCode, seed, state };
    const next = { line };
    yield* this.tool.turn(key, [own, next, this.streams.open, this.effort.progress]);
    Object.assign(this, own);
    return next.line;
  }

  private *applyRules(): Sys<Flow> {
    for (const [index, rule] of this.program.rules.entries()) {
      if (rule.kind === 'begin' || rule.kind === 'end') continue;
      if (rule.kind === 'range') {
        if (!this.ranges.has(index)) {
          if (!isTrue(yield* this.evaluate(rule.from!))) continue;
          this.ranges.add(index);
        }
        if (isTrue(yield* this.evaluate(rule.to!))) this.ranges.delete(index);
      } else if (rule.from && !isTrue(yield* this.evaluate(rule.from))) continue;
      const flow = rule.body ? yield* this.execute(rule.body) : yield* this.print([], undefined);
      if (flow === 'next') return undefined;
      if (flow === 'nextfile' || flow === 'exit') return flow;
    }
    return undefined;
  }

  private *endRules(): Sys<void> {
    for (const rule of this.program.rules) {
      if (rule.kind !== 'end') continue;
      if ((yield* this.execute(rule.body!)) === 'exit') return;
    }
  }

  // --- statements

  protected *execute(node: Statement): Sys<Flow> {
    switch (node.kind) {
      case 'block':
        for (const statement of node.body) {
          const flow = yield* this.execute(statement);
          if (flow) return flow;
        }
        return undefined;
      case 'expression':
        yield* this.evaluate(node.value);
        return undefined;
      case 'print':
        return yield* this.print(node.items, node.redirect);
      case 'printf': {
        const values = yield* this.values(node.items);
        const text = this.format('printf', values);
        yield* this.send(typeof text === 'string' ? text : text.written, node.redirect);
        if (typeof text !== 'string') throw this.broken(text.message);
        return undefined;
      }
      case 'if':
        if (isTrue(yield* this.evaluate(node.test))) return yield* this.execute(node.yes);
        return node.no ? yield* this.execute(node.no) : undefined;
      case 'while':
      case 'do':
      case 'for':
        return yield* this.loop(node);
      case 'each':
        return yield* this.each(node);
      case 'delete':
        yield* this.remove(node.name, node.subscripts);
        return undefined;
      case 'exit':
        if (node.value) this.exitCode = toNumber(yield* this.evaluate(node.value)) & 255;
        return 'exit';
      case 'return':
        this.result = node.value ? yield* this.evaluate(node.value) : undefined;
        return 'return';
      default:
        return node.kind;
    }
  }

  private *loop(node: Extract<Statement, { kind: 'while' | 'do' | 'for' }>): Sys<Flow> {
    if (node.kind === 'for' && node.first) yield* this.execute(node.first);
    let first = node.kind === 'do';
    for (;;) {
      yield* this.turn();
      if (!first && node.test && !isTrue(yield* this.evaluate(node.test))) return undefined;
      first = false;
      const flow = yield* this.execute(node.body);
      if (flow === 'break') return undefined;
      if (flow && flow !== 'continue') return flow;
      if (node.kind === 'for' && node.step) yield* this.execute(node.step);
    }
  }

  private *each(node: Extract<Statement, { kind: 'each' }>): Sys<Flow> {
    for (const key of Array.from(this.cell(node.array).elements().keys())) {
      yield* this.turn();
      this.assignVariable(node.variable, fromInput(key, this.wide));
      const flow = yield* this.execute(node.body);
      if (flow === 'break') return undefined;
      if (flow && flow !== 'continue') return flow;
    }
    return undefined;
  }

  private *remove(name: string, subscripts: readonly Expr[]): Sys<void> {
    const elements = this.cell(name).elements();
    if (subscripts.length === 0) elements.clear();
    else elements.delete(yield* this.subscript(subscripts));
  }

  private *print(items: readonly Expr[], redirect: Redirect | undefined): Sys<undefined> {
    const end = this.text(this.global('ORS').value);
    if (items.length === 0) {
      yield* this.send(this.record.value + end, redirect);
      return undefined;
    }
    const format = this.text(this.global('OFMT').value);
    const values = yield* this.values(items);
    const texts = values.map((v) => toText(v, format, this.wide));
    yield* this.send(texts.join(this.text(this.global('OFS').value)) + end, redirect);
    return undefined;
  }

  private *send(text: string, redirect: Redirect | undefined): Sys<void> {
    if (!redirect) return yield* this.streams.write(1, text);
    const name = this.text(yield* this.evaluate(redirect.to));
    const { streams } = this;
    const failed = yield* sys.attemptExcept(function* () {
      yield* streams.write(yield* streams.output(redirect.kind, name), text);
    }, 'EPIPE');
    if (failed instanceof SysError) {
      const path = readableText(name);
      const reason = errnoText(failed.errno);
      if (this.wide) throw new AwkStop(`can't open '${path}': ${reason}`, 1);
      throw new AwkStop(`cannot open "${path}" for output (${reason})`);
    }
  }

  // --- the main input

  /** Reads the next record of the main input, opening the files in ARGV one after another. */
  protected *nextRecord(): Sys<string | undefined> {
    for (;;) {
      if (!this.reader && !(yield* this.openNext())) return undefined;
      const line = yield* this.reader!.next(this.text(this.global('RS').value), this.wide);
      if (line !== undefined) {
        for (const name of ['NR', 'FNR']) {
          const cell = this.global(name);
          cell.value = toNumber(cell.value) + 1;
        }
        return line;
      }
      yield* this.leaveFile();
    }
  }

  private *leaveFile(): Sys<void> {
    if (this.reader && this.reader.fd !== 0) yield* sys.close(this.reader.fd);
    this.reader = undefined;
  }

  private *openNext(): Sys<boolean> {
    const files = this.global('ARGV').elements();
    const count = toNumber(this.global('ARGC').value);
    while (this.nextFile < count) {
      const name = this.text(files.get(String(this.nextFile++)));
      if (name === '') continue;
      const set = /^([A-Za-z_]\w*)=([\s\S]*)$/.exec(name);
      if (set) {
        this.assignVariable(set[1]!, fromInput(set[2]!, this.wide));
        continue;
      }
      this.usedFile = true;
      if (yield* this.openFile(name)) return true;
    }
    if (this.usedFile) return false;
    this.usedFile = true;
    return yield* this.openFile('-');
  }

  private *openFile(name: string): Sys<boolean> {
    this.global('FNR').value = 0;
    this.global('FILENAME').value = name === '-' ? '' : name;
    if (name === '-') {
      this.reader = new RecordReader(0);
      return true;
    }
    const path = readableText(name);
    const fd = yield* sys.attempt(sys.open(path, { read: true }));
    if (fd instanceof SysError) {
      const reason = errnoText(fd.errno);
      if (!this.wide) throw new AwkStop(`cannot open ${path} (${reason})`);
      yield* this.tool.warn(`${path}: ${reason}`);
      this.exitCode = 1;
      return false;
    }
    this.reader = new RecordReader(fd);
    return true;
  }
}
