/** Random tokens, and the places in an env file that may have one. */
import * as fc from 'fast-check';

const LOWER = 'abcdefghijklmnopqrstuvwxyz';
const UPPER = LOWER.toUpperCase();
const DIGITS = '0123456789';
const ALPHABETS = [
  LOWER,
  UPPER,
  DIGITS,
  `${DIGITS}abcdef`,
  LOWER + UPPER,
  LOWER + DIGITS,
  LOWER + UPPER + DIGITS,
  `${LOWER + UPPER + DIGITS}+/`,
  `${LOWER + UPPER + DIGITS}-_`,
];

/** Without fast-check's bias for repeated and extreme characters, which no real token has. */
const textOf = (alphabet: string, length: number) =>
  fc.noShrink(
    fc.noBias(
      fc.string({
        unit: fc.constantFrom(...alphabet.split('')),
        minLength: length,
        maxLength: length,
      }),
    ),
  );

export const token = fc.oneof(
  { weight: 1, arbitrary: fc.noShrink(fc.noBias(fc.uuid())) },
  {
    weight: 9,
    arbitrary: fc
      .tuple(fc.constantFrom(...ALPHABETS), fc.constantFrom(12, 12, 13, 16, 20, 32, 64))
      .chain(([alphabet, length]) => textOf(alphabet, length)),
  },
);

const name = fc.oneof(
  textOf(UPPER, 5),
  fc.stringMatching(/^[A-Z]{2,8}_[A-Z\d]{1,8}$/),
  fc.constantFrom(
    'DEBUG',
    'PORT',
    'TZ',
    'IMAGE',
    'VERSION',
    'TOKEN_MAX_AGE',
    'KEY_FILE',
    'TLS_KEY',
  ),
);

/** In each, N stands for a name, and § for a token. */
const LINES = String.raw`N=§|export N="§"|N: '§'|N = § # old|N=1 # §|# N=§|#N: §|# was §.|§|N="a
§"|N="§|N=a,§,b|N=["§"]|N=-§|N=--id=§|N=--id §|N=§s|N=1.2.3-§|N=v1+§|N=web:§|N=ghcr.io/§/web:1|N=/srv/§/a|N=./§|
N=/run/secrets/§|N=§.pem|N=Europe/§|N=§.local:80|N=§@localhost|N=http://§/|N=http://§@web|N=db://me:§@db/a|
N=db://§:a@db|N=http://localhost/§|N=http://web:80/a?b=§|N=http://web/#§|N=https://example.com/§|N=${'$'}{B:-§}|
N=${'$'}{B:?§}|N=${'$'}{B}§|N=${'$'}{§}|N=a=§;b=1|N=drydock-stand-in-§|# https://example.com/a/§`.split(
  /\|\n?/,
);

export const envLine = fc
  .record({ name, token, line: fc.constantFrom(...LINES) })
  .map(({ name, token, line }) => ({ token, text: line.replace('N', name).replace('§', token) }));
