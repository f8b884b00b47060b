/**
 * Notices about options that Drydock's own Python modules accept but don't implement. They are found without a
 * list: an optional parameter that a function never reads can't have an effect.
 */
import { english } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { nameSet } from '../interpreter/heap.ts';
import { reportIgnored } from '../interpreter/ignored.ts';
import { minorFor } from './library-names.ts';
import type { Parameter } from './tree.ts';
import type { Keywords, PyFunction, Value } from './values.ts';
import type { Vm } from './vm.ts';

/** Options that only tune performance or document something, so that ignoring them changes no result. */
const HARMLESS = nameSet(`
  bufsize buffering blocksize chunksize page_size batch_size poll_interval cached_statements count
  usedforsecurity deterministic target_is_directory future doc help_text option_string max_size
  auto_created serialize preserve_default chunk_size sizehint generation loop deep authenticate.request`);
/** Hooks whose keyword arguments are data, and are ignored by the real ones too. */
const HOOKS = /^(__new__|__call__|_(de)?serialize|handle|get|post|dispatch|options|fresh)$/;
/** Options that a constructor stores in an attribute that nothing reads. A test keeps this table complete. */
const ONLY_STORED: Readonly<Record<string, string>> = {
  CancelScope: 'shield',
  Context: 'resilient_parsing',
  Depends: 'use_cache',
  FastAPI: 'debug root_path extra',
  JSONEncoder: 'skipkeys allow_nan',
  Message: 'policy',
  ReferenceType: 'callback',
  Starlette: 'debug',
  hybrid_property: 'fdel',
};
const MAX_REPORTED = 200;

/** The optional parameters that `body` never reads. "**" stands for all undeclared keywords. */
export function unreadParameters(
  qualifiedName: string,
  params: readonly Parameter[],
  body: unknown,
): readonly string[] {
  const unread = new Map(
    params.filter((p) => p.fallback ?? p.kind === 'kwargs').map((p) => [p.name, p]),
  );
  for (const pending = [body]; pending.length > 0 && unread.size > 0;) {
    const node = pending.pop() as { t?: string; id?: string } | null;
    if (typeof node !== 'object' || node === null || node.t === 'const') continue;
    if (node.t === 'name') unread.delete(node.id!);
    else pending.push(...Object.values(node));
    // `locals()` reads every declared parameter.
    if (node.id === 'locals') for (const [name, p] of unread) if (p.fallback) unread.delete(name);
  }
  const stored = qualifiedName.endsWith('.__init__') && ONLY_STORED[qualifiedName.slice(0, -9)];
  for (const p of stored ? params : [])
    if (` ${stored} `.includes(` ${p.name} `)) unread.set(p.name, p);
  return [...unread.values()].map(({ name, kind }) => (kind === 'kwargs' ? '**' : name));
}

export function firstUnread(params: readonly Parameter[], unread: readonly string[] = []): number {
  const at = params.findIndex(({ name, kind }) => kind === 'plain' && unread.includes(name));
  return at < 0 ? 2 ** 20 : at;
}

export class IgnoredOptions {
  readonly pending: (readonly [subject: string, text: string])[] = [];
  private readonly reported = new Set<string>();
  /** The program's latest call into a module, which may pass its keywords on to other functions. */
  private call:
    | { readonly name: string; readonly keywords: Keywords; readonly depth: number }
    | undefined;

  add(subject: string, option: string): void {
    const key = `${subject} ${option}`;
    if (this.reported.has(key) || this.reported.size >= MAX_REPORTED) return;
    this.reported.add(key);
    this.pending.push([subject, english`the option ${option}`]);
  }

  /** Looks at a call before the function starts. */
  check(vm: Vm, fn: PyFunction, args: readonly Value[], named: Keywords): void {
    const { code, fallbacks, globals } = fn;
    const { unread, params } = code;
    if (!unread || (named.size === 0 && args.length <= code.firstUnread)) return;
    const isDirect = minorFor(vm.frame.code.file, 0) === 0;
    const keywords = new Map(named);
    // The interpreter itself passes arguments to special methods.
    if (isDirect && !/^__(?!init__|new__)/.test(code.name))
      for (const [i, { name, kind }] of params.slice(0, args.length).entries())
        if (kind === 'plain' && unread.includes(name)) keywords.set(name, args[i]!);
    if (isDirect) {
      // Keep no objects, whose finalizers would otherwise run late.
      const plain = [...keywords].map(
        ([name, value]) => [name, typeof value === 'object' ? null : value] as const,
      );
      this.call = {
        name: code.qualifiedName.replace('.__init__', ''),
        keywords: new Map(plain),
        depth: vm.frames.length,
      };
    } else if (
      !this.call ||
      vm.frames[this.call.depth]?.code.qualifiedName.startsWith(this.call.name) !== true
    )
      return;
    if (unread.length === 0) return;
    for (const [name, value] of keywords) {
      const at = params.findIndex((param) => param.name === name);
      if (!unread.includes(at < 0 ? '**' : name) || (at < 0 && HOOKS.test(code.name))) continue;
      const isUtf8 = typeof value === 'string' && /^utf-?8(mb4)?$/i.test(value);
      if (value === null || value === fallbacks[at] || isUtf8 || HARMLESS.has(name)) continue;
      if (HARMLESS.has(`${code.name}.${name}`)) continue;
      if (this.call.keywords.get(name) !== (typeof value === 'object' ? null : value)) continue;
      const [module = ''] = (globals.get('__name__') as string)
        .replace(/^_(more\.)?/, '')
        .split('.');
      this.add(module, `${name} of ${this.call.name}()`);
    }
  }

  *print(): Sys<void> {
    for (const [subject, text] of this.pending.splice(0)) yield* reportIgnored(subject, text);
  }
}
