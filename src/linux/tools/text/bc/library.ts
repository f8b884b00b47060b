/** The `bc -l` math library: series computed with extra decimal places, then truncated. */
import { wordTable } from '../../../../lib/base/index.ts';
import {
  add,
  compare,
  divide,
  multiply,
  negate,
  ofInteger,
  squareRoot,
  subtract,
  withScale,
  ZERO,
  type Decimal,
} from './number.ts';

/** Extra decimal places used in calculations, so that truncation errors don't affect the printed digits. */
const SPARE = 12;
const ONE = ofInteger(1);
const TWO = ofInteger(2);

/** Sums terms until they reach zero. `next` computes each term from the previous one. */
function series(first: Decimal, next: (term: Decimal, n: number) => Decimal): Decimal {
  let sum = first;
  let term = first;
  for (let n = 1; term.units !== 0n; n++) {
    term = next(term, n);
    sum = add(sum, term);
  }
  return sum;
}

function exponential(x: Decimal, places: number): Decimal {
  // The series converges quickly only for small x. Halve x k times, then square the result k times: e^x =
  // (e^(x/2^k))^(2^k).
  let halvings = 0;
  let small = x;
  while (compare(small.units < 0n ? negate(small) : small, ONE) > 0) {
    small = divide(small, TWO, places);
    halvings++;
  }
  const start = withScale(ONE, places);
  let result = series(start, (term, n) =>
    divide(multiply(term, small, places), ofInteger(n), places),
  );
  for (; halvings > 0; halvings--) result = withScale(multiply(result, result, places), places);
  return result;
}

function logarithm(x: Decimal, places: number): Decimal {
  if (x.units <= 0n) return negate({ units: 10n ** BigInt(places), scale: 0 });
  let scaled = x;
  let factor = 2;
  // Take square roots to bring the value near 1, where the series for the logarithm converges quickly.
  while (compare(scaled, TWO) >= 0 || compare(scaled, divide(ONE, TWO, 1)) <= 0) {
    scaled = squareRoot(withScale(scaled, places), places);
    factor *= 2;
  }
  const ratio = divide(subtract(scaled, ONE), add(scaled, ONE), places);
  const square = multiply(ratio, ratio, places);
  let power = ratio;
  let sum = ratio;
  for (let n = 3; power.units !== 0n; n += 2) {
    power = withScale(multiply(power, square, places), places);
    sum = add(sum, divide(power, ofInteger(n), places));
  }
  return multiply(sum, ofInteger(factor), places);
}

function sine(x: Decimal, places: number): Decimal {
  const circle = multiply(arcTangent(ONE, places), ofInteger(8), places);
  const turns = withScale(divide(x, circle, places), 0);
  const small = withScale(subtract(x, multiply(turns, circle, places)), places);
  const square = multiply(small, small, places);
  return series(small, (term, n) =>
    negate(divide(multiply(term, square, places), ofInteger(2 * n * (2 * n + 1)), places)),
  );
}

function arcTangent(x: Decimal, places: number): Decimal {
  if (x.units < 0n) return negate(arcTangent(negate(x), places));
  // Shrink x until the series converges quickly, using atan x = 2 atan(x / (1 + sqrt(1 + x^2))).
  let small = withScale(x, places);
  let factor = 1;
  while (compare(small, divide(ONE, ofInteger(5), 1)) > 0) {
    const root = squareRoot(add(ONE, multiply(small, small, places)), places);
    small = divide(small, add(ONE, root), places);
    factor *= 2;
  }
  const square = multiply(small, small, places);
  let power = small;
  let sum = small;
  for (let n = 3, sign = -1; power.units !== 0n; n += 2, sign = -sign) {
    power = withScale(multiply(power, square, places), places);
    const term = divide(power, ofInteger(n), places);
    sum = add(sum, sign < 0 ? negate(term) : term);
  }
  return multiply(sum, ofInteger(factor), places);
}

/** Bessel function of integer order. */
function bessel(order: number, x: Decimal, places: number): Decimal {
  const half = divide(x, TWO, places);
  const square = multiply(half, half, places);
  let first = withScale(ONE, places);
  for (let n = 1; n <= order; n++)
    first = divide(multiply(first, half, places), ofInteger(n), places);
  return series(first, (term, n) =>
    negate(divide(multiply(term, square, places), ofInteger(n * (n + order)), places)),
  );
}

const FUNCTIONS: Readonly<Record<string, (args: readonly Decimal[], places: number) => Decimal>> =
  wordTable({
    e: ([x = ZERO], places) => exponential(x, places),
    l: ([x = ZERO], places) => logarithm(x, places),
    s: ([x = ZERO], places) => sine(x, places),
    c: ([x = ZERO], places) => {
      const quarter = multiply(arcTangent(ONE, places), TWO, places);
      return sine(add(x, quarter), places);
    },
    a: ([x = ZERO], places) => arcTangent(x, places),
    j: ([order = ZERO, x = ZERO], places) => bessel(Number(withScale(order, 0).units), x, places),
  });

export function callLibrary(
  name: string,
  args: readonly Decimal[],
  scale: number,
): Decimal | undefined {
  const found = FUNCTIONS[name];
  return found && withScale(found(args, scale + SPARE), scale);
}
