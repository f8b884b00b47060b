/** base64 and base32, a chunk at a time. Models coreutils and BusyBox. */
import { NO_BYTES, concatBytes, encodeUtf8, toBase64 } from '../../../lib/base/index.ts';
import { errnoText, SysError, type Sys } from '../../kernel/index.ts';
import { wholeNumber } from '../numbers.ts';
import { DECODING, eachChunk, openInput, REWRITING, type Cost } from '../stream.ts';
import type { Context } from '../tool.ts';

interface Encoding {
  readonly alphabet: string;
  readonly digitBits: number;
  /** The digits and bytes in a complete group. */
  readonly digits: number;
  readonly bytes: number;
  readonly encode: (bytes: Uint8Array) => string;
  readonly cost: Cost;
}

export const BASE64: Encoding = {
  alphabet: 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/',
  digitBits: 6,
  digits: 4,
  bytes: 3,
  encode: toBase64,
  cost: REWRITING,
};

export const BASE32: Encoding = {
  alphabet: 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567',
  digitBits: 5,
  digits: 8,
  bytes: 5,
  encode(bytes) {
    const bits = Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join('');
    const text = (bits.match(/.{1,5}/g) ?? [])
      .map((five) => BASE32.alphabet[parseInt(five.padEnd(5, '0'), 2)])
      .join('');
    return text.padEnd(Math.ceil(text.length / 8) * 8, '=');
  },
  cost: { byte: 0.5 },
};

/** Where the result goes. `states` has everything that `write` changes. */
export interface Destination {
  readonly states: readonly object[];
  write(bytes: Uint8Array): Sys<void>;
}

/** Encodes an input in lines of `wrap` digits, or in one without an end for 0. */
export function* encode(
  tool: Context,
  encoding: Encoding,
  fd: number,
  wrap: number,
  to: Destination,
): Sys<void> {
  const state = { held: NO_BYTES, line: '' };
  const take = function* (bytes: Uint8Array): Sys<void> {
    const all = concatBytes([state.held, bytes]);
    const isLast = bytes.length === 0;
    const whole = isLast ? all.length : all.length - (all.length % encoding.bytes);
    const text = state.line + encoding.encode(all.subarray(0, whole));
    const full = wrap === 0 ? text.length : text.length - (text.length % wrap);
    let out = wrap === 0 ? text : '';
    if (wrap > 0) for (let i = 0; i < full; i += wrap) out += `${text.slice(i, i + wrap)}\n`;
    state.held = all.slice(whole);
    state.line = text.slice(full);
    if (isLast && state.line !== '') out += `${state.line}\n`;
    yield* to.write(encodeUtf8(out));
  };
  const states = [state, ...to.states];
  const error = yield* eachChunk(tool, fd, { states, cost: encoding.cost, take });
  if (error) yield* tool.fail(`read error: ${errnoText(error.errno)}`);
  yield* take(NO_BYTES);
}

/** Decodes an input up to its first error. Returns false if there is one. */
export function* decode(
  tool: Context,
  { alphabet, digitBits, digits }: Encoding,
  fd: number,
  skipsGarbage: boolean,
  to: Destination,
): Sys<boolean> {
  /** The current group: its digits with padding, its bytes so far, and the bits after those. */
  const group = { digits: 0, bytes: [] as number[], bits: 0, count: 0, isBad: false };
  const take = function* (bytes: Uint8Array): Sys<boolean> {
    const out: number[] = [];
    for (const byte of bytes) {
      const character = String.fromCharCode(byte);
      const value = alphabet.indexOf(character);
      if (value >= 0) {
        group.bits = ((group.bits << digitBits) | value) & 0xffff;
        if ((group.count += digitBits) >= 8)
          group.bytes.push((group.bits >> (group.count -= 8)) & 255);
      } else if (character !== '=') {
        if (character === '\n' || skipsGarbage) continue;
        group.isBad = true;
        break;
      }
      if (++group.digits < digits) continue;
      out.push(...group.bytes.splice(0));
      group.digits = group.count = 0;
    }
    yield* to.write(Uint8Array.from(out));
    return !group.isBad;
  };
  const error = yield* eachChunk(tool, fd, { states: [group, ...to.states], cost: DECODING, take });
  if (error) yield* tool.fail(`read error: ${errnoText(error.errno)}`);
  // Only GNU's base64 prints the bytes of an incomplete group.
  if (!tool.busybox && digitBits === 6) yield* to.write(Uint8Array.from(group.bytes));
  return !group.isBad && group.digits === 0;
}

export const runEncoding = (encoding: Encoding) =>
  function* (tool: Context): Sys<number> {
    const { flags, values, operands } = yield* tool.options({
      short: tool.busybox ? 'dw:' : 'diw:',
      long: { decode: 'd', wrap: '=w', 'ignore-garbage': 'i' },
    });
    const wrap = yield* wholeNumber(tool, values.get('w') ?? '76', 'wrap size');
    const [path = '-'] = operands;
    const fd = yield* openInput(path);
    if (fd instanceof SysError)
      return yield* tool.fail(
        `${fd.errno === 'EISDIR' ? 'read error' : path}: ${errnoText(fd.errno)}`,
      );
    const stdout: Destination = {
      states: [],
      *write(bytes) {
        yield* tool.print(bytes);
        yield* tool.flush();
      },
    };
    if (!flags.has('d')) yield* encode(tool, encoding, fd, wrap, stdout);
    else if (!(yield* decode(tool, encoding, fd, flags.has('i') || tool.busybox, stdout)))
      yield* tool.fail(tool.busybox ? 'truncated input' : 'invalid input');
    return 0;
  };
