/**
 * Deterministic elementary functions built from basic arithmetic, for awk, jq and Python. JavaScript's `Math`
 * functions can differ in the last digit between browsers, but a simulation must give the same results in
 * all.
 */
const LN2 = 0.6931471805599453;
const HALF_PI = 1.5707963267948966;

export function squareRoot(x: number): number {
  if (!(x > 0) || x === Infinity) return x === 0 || x === Infinity ? x : NaN;
  // Scale the argument by powers of four until it is near 1, where Newton's method converges quickly.
  let scale = 1;
  let y = x;
  while (y >= 4) {
    y /= 4;
    scale *= 2;
  }
  while (y < 0.25) {
    y *= 4;
    scale /= 2;
  }
  let root = (1 + y) / 2;
  for (let i = 0; i < 6; i++) root = (root + y / root) / 2;
  // Do one more Newton iteration, using the exact square of the estimate, so that the last digit is correct.
  const split = 134_217_729 * root;
  const high = split - (split - root);
  const low = root - high;
  const square = root * root;
  const rest = high * high - square + 2 * high * low + low * low;
  root += (y - square - rest) / (2 * root);
  const result = root * scale;
  const whole = Math.round(result);
  return whole * whole === x ? whole : result;
}

export function exponential(x: number): number {
  if (x > 709.8) return Infinity;
  if (x < -745.2) return 0;
  const k = Math.round(x / LN2);
  const r = x - k * LN2;
  let term = 1;
  let sum = 1;
  for (let n = 1; n < 20; n++) {
    term *= r / n;
    sum += term;
  }
  return sum * 2 ** k;
}

export function logarithm(x: number): number {
  if (!(x > 0)) return x === 0 ? -Infinity : NaN;
  if (x === Infinity) return x;
  let k = 0;
  let y = x;
  for (; y > 1.5; k++) y /= 2;
  for (; y < 0.75; k--) y *= 2;
  const z = (y - 1) / (y + 1);
  let term = z;
  let sum = 0;
  for (let n = 1; n < 60; n += 2) {
    sum += term / n;
    term *= z * z;
  }
  return 2 * sum + k * LN2;
}

/** The double nearest to `10 ** n`, for an integer `n`. */
export const powerOfTen = (n: number): number => Number(`1e${n}`);

export function power(x: number, y: number): number {
  if (Number.isInteger(y) && Math.abs(y) <= 4096) {
    let result = 1;
    let factor = x;
    for (let n = Math.abs(y); n > 0; n = Math.floor(n / 2)) {
      if (n % 2 === 1) result *= factor;
      factor *= factor;
    }
    if (y >= 0) return result;
    // If the positive power overflows, its reciprocal may still be a subnormal number, so invert the base
    // first.
    return Number.isFinite(result) || Number.isNaN(x) ? 1 / result : power(1 / x, -y);
  }
  if (Number.isNaN(x) || Number.isNaN(y)) return NaN;
  if (x < 0 && Number.isFinite(x) && Number.isFinite(y) && !Number.isInteger(y)) return NaN;
  const isNegative = x < 0 || Object.is(x, -0);
  const size = powerOfSize(Math.abs(x), y);
  return isNegative && Number.isInteger(y) && y % 2 !== 0 ? -size : size;
}

function powerOfSize(x: number, y: number): number {
  if (x !== 0 && Number.isFinite(x) && Number.isFinite(y)) return exponential(y * logarithm(x));
  if (x === 1) return NaN;
  return x > 1 === y > 0 ? Infinity : 0;
}

export function sine(x: number): number {
  if (!Number.isFinite(x)) return NaN;
  const quarter = Math.round(x / HALF_PI);
  const r = x - quarter * HALF_PI;
  switch (((quarter % 4) + 4) % 4) {
    case 0:
      return series(r, 1);
    case 1:
      return series(r, 0);
    case 2:
      return -series(r, 1);
    default:
      return -series(r, 0);
  }
}

export const cosine = (x: number): number => sine(x + HALF_PI);

/** Taylor series near zero: of sine if `from` is 1, and of cosine if it is 0. */
function series(r: number, from: 0 | 1): number {
  let term = from === 1 ? r : 1;
  let sum = term;
  for (let n = from; n < 24; n += 2) {
    term *= (-r * r) / ((n + 1) * (n + 2));
    sum += term;
  }
  return sum;
}

export function arcTangent(y: number, x: number): number {
  if (y === 0) return x < 0 || Object.is(x, -0) ? 2 * HALF_PI : y;
  if (x === 0) return y > 0 ? HALF_PI : -HALF_PI;
  const steep = Math.abs(y) > Math.abs(x);
  const ratio = steep ? Math.abs(x / y) : Math.abs(y / x);
  // Halve the angle twice, so that the series needs few terms.
  let t = ratio;
  for (let i = 0; i < 2; i++) t /= 1 + squareRoot(1 + t * t);
  let term = t;
  let sum = 0;
  for (let n = 1; n < 50; n += 2) {
    sum += term / n;
    term *= -t * t;
  }
  let angle = 4 * sum;
  if (steep) angle = HALF_PI - angle;
  if (x < 0) angle = 2 * HALF_PI - angle;
  return y < 0 ? -angle : angle;
}
