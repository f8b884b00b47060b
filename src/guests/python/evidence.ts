/** An exception as evidence. */
import { rejection, type FatalReason } from '../../api/index.ts';
import { ERRNO_NUMBERS } from '../interpreter/errno-numbers.ts';
import { PyObject, PyTuple } from './values.ts';

const PLAIN =
  /^(Exception|(Value|Type|Key|Index|Name|Attribute|Assertion|ZeroDivision|Syntax|Indentation|Import|Runtime|EOF|UnboundLocal)Error)$/;

/** `source` has the lines of code that raised it. */
export function reasonOf({ type, names }: PyObject, source: string): FatalReason {
  const [name, path, args] = ['name', 'filename', 'args'].map((key) => names.get(key));
  if (type.name === 'ModuleNotFoundError' && typeof name === 'string')
    return { kind: 'module-missing', language: 'python', name };
  const errno = Object.entries(ERRNO_NUMBERS).find(([, number]) => number === names.get('errno'));
  if (errno && typeof path === 'string') return { kind: 'file-failed', path, errno: errno[0] };
  // Libraries such as sqlite3 wrap the error of a file.
  const context = names.get('__context__');
  if (
    !PLAIN.test(type.name) &&
    context instanceof PyObject &&
    typeof context.names.get('errno') === 'number' &&
    typeof context.names.get('filename') === 'string' &&
    !(context.names.get('__context__') instanceof PyObject)
  )
    return reasonOf(context, '');
  const text = args instanceof PyTuple ? args.items.find((item) => typeof item === 'string') : '';
  const message = typeof text === 'string' ? text.split('\n')[0]!.slice(0, 200) : '';
  if (type.name === 'KeyError' && source.replaceAll('"', "'").includes(`environ['${message}']`))
    return rejection('no-variable', message);
  const isChained = ['__context__', '__cause__'].some((key) => names.get(key) instanceof PyObject);
  return {
    kind: 'exception',
    type: type.name,
    message,
    isPlain: PLAIN.test(type.name) && !isChained,
  };
}
