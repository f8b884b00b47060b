/** TextDecoder, for UTF-8, UTF-16LE and Latin-1. */
'use strict';
const { StringDecoder } = require('string_decoder');
const ENCODINGS = [
  [/^utf-?8$/i, 'utf-8', 'utf8'],
  [/^utf-16(le)?$/i, 'utf-16le', 'utf16le'],
  [/^(latin1|(us-)?ascii|iso-8859-1|windows-1252)$/i, 'windows-1252', 'latin1'],
];
exports.TextDecoder = class TextDecoder {
  #decoder;
  #isStreaming = false;
  constructor(label = 'utf-8', { fatal = false, ignoreBOM = false } = {}) {
    const [, encoding, name] =
      ENCODINGS.find(([pattern]) => pattern.test(label)) ??
      $.notSimulated('TextDecoder for the encoding ' + label);
    Object.assign(this, { encoding, fatal, ignoreBOM });
    this.#decoder = new StringDecoder(name);
  }
  decode(input = new ArrayBuffer(0), { stream = false } = {}) {
    const bytes = input.buffer
      ? Buffer.from(input.buffer, input.byteOffset, input.byteLength)
      : Buffer.from(input);
    const text = this.#decoder.write(bytes) + (stream ? '' : this.#decoder.end());
    if (this.fatal && text.includes('\ufffd') && !bytes.includes('\ufffd'))
      throw $.coded(
        TypeError,
        'ERR_ENCODING_INVALID_ENCODED_DATA',
        'The encoded data was not valid for encoding ' + this.encoding,
        true,
      );
    const hasMark = text[0] === '\ufeff' && !this.ignoreBOM && !this.#isStreaming;
    this.#isStreaming = stream;
    return hasMark ? text.slice(1) : text;
  }
};
