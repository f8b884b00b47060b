/** Tests of finding a program's error in what its interpreter printed. */
import { expect, test } from 'vitest';
import { errorIn } from './program-error.ts';

test.each([
  [
    'store.py',
    `  File "/store.py", line 8\r\n    if x\r\n        ^\r\nSyntaxError: expected ':'\r\n`,
    { line: 8, text: "SyntaxError: expected ':'" },
  ],
  [
    'store.py',
    'Traceback:\n  File "/store.py", line 61, in do_PUT\n  File "/store.py", line 12, in write\n' +
      '  File "/lib/json.py", line 3, in loads\njson.JSONDecodeError: Expecting value\n',
    { line: 12, text: 'json.JSONDecodeError: Expecting value' },
  ],
  [
    'store.js',
    '/store.js:44\n}}\n ^\n\nSyntaxError: Unexpected token\n    at wrapSafe (node:internal:1:2)\n',
    { line: 44, text: 'SyntaxError: Unexpected token' },
  ],
  [
    'store.js',
    'ReferenceError: x is not defined\n    at write (/store.js:41:3)\n    at /store.js:60:5\n',
    { line: 41, text: 'ReferenceError: x is not defined' },
  ],
  ['store.go', './store.go:12:5: undefined: x\n', { line: 12, text: 'undefined: x' }],
  ['store.py', '  File "/my-store.py", line 8\nNameError: x\n', undefined],
  ['store.py', 'Error response from daemon: port is in use\n', undefined],
])('%s: %j', (name, output, error) => {
  expect(errorIn(output, name)).toEqual(error);
});
