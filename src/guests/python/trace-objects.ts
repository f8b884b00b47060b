/** `e.__traceback__` (`Objects/tracebackobject.c`): where an exception passed, as objects. */
import { type Code } from './code.ts';
import { namesDict } from './keys.ts';
import { OBJECT } from './classes.ts';
import { PyClass, PyObject, type TraceLine, type Value, tuple } from './values.ts';

const TRACEBACK = Object.freeze(new PyClass('traceback', [OBJECT]));
const FRAME = Object.freeze(new PyClass('frame', [OBJECT]));
/** Nothing can be set on its objects. */
export const CODE = Object.freeze(
  Object.assign(new PyClass('code', [OBJECT]), { isPlain: false, slots: [] }),
);
// AsyncMock only sets attributes that `dir()` lists for this class.
for (const name of ['flags', 'argcount', 'varnames', 'posonlyargcount', 'kwonlyargcount'])
  CODE.names.set(`co_${name}`, null);

/** Programs tell by `is` whether a method is overridden. Like the code itself, they are shared by all machines. */
const CODE_OBJECTS = new WeakMap<Code, PyObject>();
export function codeObject(code: Code): PyObject {
  const known = CODE_OBJECTS.get(code);
  if (known) return known;
  const made = Object.freeze(new PyObject(CODE));
  CODE_OBJECTS.set(code, made);
  // As CPython lays them out: what takes the rest comes last.
  const namesOf = (wanted: string) =>
    code.params.filter(({ kind }) => kind === wanted).map(({ name }) => name);
  const rest = namesOf('args');
  const others = namesOf('kwargs');
  const params = [...namesOf('plain'), ...namesOf('named'), ...rest, ...others];
  const locals = code.vars.filter((name) => !name.startsWith('.') && !params.includes(name));
  const plains = namesOf('plain').length;
  const fields: readonly [string, Value][] = [
    ['co_name', code.name],
    ['co_qualname', code.qualifiedName],
    ['co_filename', code.file],
    ['co_firstlineno', code.line],
    ['co_argcount', plains],
    ['co_kwonlyargcount', code.params.filter(({ kind }) => kind === 'named').length],
    ['co_posonlyargcount', code.params.filter(({ isPlaced }) => isPlaced).length],
    ['co_varnames', tuple(...params, ...locals)],
    ['co_freevars', tuple(...code.free)],
    ['co_nlocals', code.vars.length],
    [
      'co_flags',
      (code.isAsync ? 0 : code.generates ? 32 : 0) |
        (code.isAsync ? 128 : 0) |
        3 |
        (rest.length * 4) |
        (others.length * 8),
    ],
  ];
  for (const [key, value] of fields) made.names.set(key, value);
  return made;
}

function object(type: PyClass, fields: Readonly<Record<string, Value>>): PyObject {
  const made = new PyObject(type);
  for (const [name, value] of Object.entries(fields)) made.names.set(name, value);
  return made;
}

export function frameOf({ file, line, name, qualifiedName = name, frame }: TraceLine): PyObject {
  const code = frame
    ? codeObject(frame.code)
    : object(CODE, {
        co_filename: file,
        co_name: name,
        co_qualname: qualifiedName,
        co_firstlineno: line,
      });
  return object(FRAME, {
    f_code: code,
    f_lineno: line,
    f_back: null,
    f_globals: namesDict(frame?.globals ?? new Map()),
    f_locals: namesDict(frame?.visible() ?? new Map()),
  });
}

/** The chain from the frame that caught it to the one that raised it; None where it was not raised. */
export function traceObjects(trace: readonly TraceLine[] | undefined): PyObject | null {
  return (trace ?? []).reduceRight<PyObject | null>((next, at, i, all) => {
    const fields = { tb_lineno: at.line, tb_frame: frameOf(at), tb_next: next, tb_lasti: -1 };
    const made = object(TRACEBACK, fields);
    made.trace = all.slice(i);
    return made;
  }, null);
}
/** What such an object stands for. */
export const traceOf = (v: Value): TraceLine[] =>
  v instanceof PyObject && v.type === TRACEBACK ? [...(v.trace ?? [])] : [];
