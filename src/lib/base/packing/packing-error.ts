/** Error for invalid compressed data, with a short message. */

/** `format` means that the data doesn't start as this format does. */
export type Damage = 'format' | 'truncated' | 'checksum' | 'corrupt';

export class PackingError extends Error {
  readonly kind: Damage;

  constructor(message: string, kind: Damage = 'corrupt') {
    super(message);
    this.kind = kind;
  }
}
