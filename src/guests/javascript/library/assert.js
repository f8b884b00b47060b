/** The module `assert`. */
'use strict';
const util = require('util');
class AssertionError extends Error {
  constructor(options) {
    super(options.message);
    this.generatedMessage = !options.given;
    this.code = 'ERR_ASSERTION';
    this.actual = options.actual;
    this.expected = options.expected;
    this.operator = options.operator;
    Object.defineProperty(this, 'name', {
      value: 'AssertionError [ERR_ASSERTION]',
      enumerable: false,
      configurable: true,
      writable: true,
    });
    Error.captureStackTrace(this, options.below);
    this.stack;
    this.name = 'AssertionError';
    Object.defineProperty(this, 'name', { enumerable: false });
  }
}
const shown = (value) =>
  util.inspect(value, { depth: 1000, compact: false, sorted: true, breakLength: Infinity });
function fail(given, message, actual, expected, operator, below) {
  if (given instanceof Error) throw given;
  throw $.arrow(
    new AssertionError({
      message: given === undefined ? message : given,
      given,
      actual,
      expected,
      operator,
      below,
    }),
    'node:assert:125\n  throw new AssertionError(obj);\n  ^\n',
  );
}
function assert(value, message) {
  if (!value)
    fail(
      message,
      'The expression evaluated to a falsy value:\n\n  ' + $.callText('assert') + '\n',
      value,
      true,
      '==',
      assert,
    );
}
const differ = (title, a, b) => {
  const x = shown(a),
    y = shown(b);
  if (
    !x.includes('\n') &&
    !y.includes('\n') &&
    (typeof a !== 'object' || a === null) &&
    (typeof b !== 'object' || b === null)
  )
    return title + '\n\n' + x + ' !== ' + y + '\n';
  const lines = [],
    left = x.split('\n'),
    right = y.split('\n');
  for (let i = 0, j = 0; i < left.length || j < right.length;) {
    if (left[i] === right[j]) {
      lines.push('  ' + left[i]);
      i++;
      j++;
    } else if (right.indexOf(left[i], j) < 0 && i < left.length) lines.push('+ ' + left[i++]);
    else if (j < right.length) lines.push('- ' + right[j++]);
    else lines.push('+ ' + left[i++]);
  }
  return title + '\n+ actual - expected\n\n' + lines.join('\n');
};
const equal = 'Expected values to be strictly equal:',
  deep = 'Expected values to be strictly deep-equal:';
Object.assign(assert, {
  AssertionError,
  ok: function ok(value, message) {
    if (!value)
      fail(
        message,
        'The expression evaluated to a falsy value:\n\n  ' + $.callText('assert.ok') + '\n',
        value,
        true,
        '==',
        ok,
      );
  },
  equal: function equal(a, b, message) {
    if (!(a == b || (a !== a && b !== b)))
      fail(message, shown(a) + ' == ' + shown(b), a, b, '==', equal);
  },
  notEqual: function notEqual(a, b, message) {
    if (a == b) fail(message, shown(a) + ' != ' + shown(b), a, b, '!=', notEqual);
  },
  strictEqual: function strictEqual(a, b, message) {
    if (!Object.is(a, b)) fail(message, differ(equal, a, b), a, b, 'strictEqual', strictEqual);
  },
  notStrictEqual: function notStrictEqual(a, b, message) {
    if (Object.is(a, b))
      fail(
        message,
        'Expected "actual" to be strictly unequal to: ' + shown(b),
        a,
        b,
        'notStrictEqual',
        notStrictEqual,
      );
  },
  deepStrictEqual: function deepStrictEqual(a, b, message) {
    if (!util.isDeepStrictEqual(a, b))
      fail(message, differ(deep, a, b), a, b, 'deepStrictEqual', deepStrictEqual);
  },
  deepEqual: function deepEqual(a, b, message) {
    if (!util.looseEqual(a, b))
      fail(
        message,
        'Expected values to be loosely deep-equal:\n\n' +
          shown(a) +
          '\n\nshould loosely deep-equal\n\n' +
          shown(b),
        a,
        b,
        'deepEqual',
        deepEqual,
      );
  },
  notDeepStrictEqual: function notDeepStrictEqual(a, b, message) {
    if (util.isDeepStrictEqual(a, b))
      fail(
        message,
        'Expected "actual" not to be strictly deep-equal to: ' + shown(b),
        a,
        b,
        'notDeepStrictEqual',
        notDeepStrictEqual,
      );
  },
  fail: function fail_(message = 'Failed') {
    fail(message, '', undefined, undefined, 'fail', fail_);
  },
  throws: function throws(fn, wanted, message) {
    let error,
      threw = false;
    try {
      fn();
    } catch (e) {
      error = e;
      threw = true;
    }
    if (!threw)
      fail(
        typeof wanted === 'string' ? wanted : message,
        'Missing expected exception.',
        undefined,
        wanted,
        'throws',
        throws,
      );
    matches(error, wanted);
  },
  async rejects(promise, wanted, message) {
    let error,
      threw = false;
    try {
      await (typeof promise === 'function' ? promise() : promise);
    } catch (e) {
      error = e;
      threw = true;
    }
    if (!threw)
      fail(message, 'Missing expected rejection.', undefined, wanted, 'rejects', assert.rejects);
    matches(error, wanted);
  },
  doesNotThrow(fn) {
    fn();
  },
  async doesNotReject(promise) {
    await (typeof promise === 'function' ? promise() : promise);
  },
  notDeepEqual: function notDeepEqual(a, b, message) {
    try {
      assert.deepEqual(a, b);
    } catch {
      return;
    }
    const text = 'Expected "actual" not to be loosely deep-equal to:\n\n' + shown(b);
    fail(message, text, a, b, 'notDeepEqual', notDeepEqual);
  },
  doesNotMatch: function doesNotMatch(text, pattern, message) {
    if (!pattern.test(text)) return;
    const told = `The input was expected to not match the regular expression ${pattern}. Input:\n\n${shown(text)}\n`;
    fail(message, told, text, pattern, 'doesNotMatch', doesNotMatch);
  },
  match: function match(text, pattern, message) {
    if (!pattern.test(text))
      fail(
        message,
        'The input did not match the regular expression ' +
          pattern +
          '. Input:\n\n' +
          shown(text) +
          '\n',
        text,
        pattern,
        'match',
        match,
      );
  },
  ifError(value) {
    if (value !== null && value !== undefined) throw value;
  },
});
function matches(error, wanted) {
  if (wanted === undefined || typeof wanted === 'string') return;
  if (wanted instanceof RegExp) {
    if (!wanted.test(String(error))) throw error;
    return;
  }
  if (typeof wanted === 'function') {
    if (wanted.prototype !== undefined && error instanceof wanted) return;
    if (Error.isPrototypeOf(wanted) || wanted === Error || wanted.call({}, error) !== true)
      throw error;
    return;
  }
  for (const key of Object.keys(wanted))
    if (
      !(wanted[key] instanceof RegExp
        ? wanted[key].test(error[key])
        : util.isDeepStrictEqual(error[key], wanted[key]))
    )
      throw error;
}
assert.strict = assert;
module.exports = assert;
