const show = (run) => {
  try {
    console.log(run());
  } catch (error) {
    console.log(error.name, error.message);
  }
};
const a = new Set([3, 1, 2]);
const b = new Set([2, 3]);
for (const name of ['union', 'intersection', 'difference', 'symmetricDifference'])
  show(() => [a[name](b), b[name](a), a[name](new Map([[1, 0]]))]);
show(() => [b.isSubsetOf(a), a.isSubsetOf(b), a.isSupersetOf(b), a.isDisjointFrom(b)]);
show(() => a.union([1]));
show(() => a.union(1));

show(() => Object.groupBy([1, 2, 3], (n, i) => (i === 1 ? '1' : n % 2)));
show(() => Map.groupBy('abc', (letter) => letter > 'a'));
show(() => Object.groupBy([], 1));
show(() => Object.groupBy(null, String));

function* numbers() {
  try {
    for (let n = 0; ; n++) yield n;
  } finally {
    console.log('closed');
  }
}
show(() => numbers().drop(1).take(3).toArray());
show(() => Array.from(a.values().flatMap((n, i) => [n, i])));
show(() => numbers().find((n) => n > 2));
show(() => [numbers().some((n) => n > 2), numbers().every((n) => n < 2)]);
show(() => a.keys().reduce((sum, n) => sum + n));
show(() => [].values().reduce((sum, n) => sum + n));
show(() => [].values().take(-1));
show(() => [a.values().map(String), numbers()]);
const squares = a.values().map((n) => n * n);
show(() => [squares.next(), squares.filter((n) => n > 1).toArray(), squares.next()]);
let left = 2;
show(() => Iterator.from({ next: () => ({ value: left, done: left-- === 0 }) }).toArray());
class Once extends Iterator {
  next() {
    return { value: 1, done: false };
  }
}
show(() => [new Once().take(2).toArray(), numbers() instanceof Iterator]);
show(() => new Iterator());
show(() => [URL.parse('nothing'), URL.parse('/a', 'http://web').href]);

const { promise, resolve } = Promise.withResolvers();
resolve(Array.fromAsync([Promise.resolve(1), 2], (n, i) => n + i));
void promise.then(console.log).then(() => Promise.try(console.log, 'tried'));
