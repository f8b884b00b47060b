// Six small workloads for comparing interpreters. `at(name)` is called before and after each one.
const loads = {
  calls() {
    const fib = (n) => (n < 2 ? n : fib(n - 1) + fib(n - 2));
    return fib(25);
  },
  loop() {
    let s = 0;
    for (let i = 0; i < 1e6; i++) s = (s + i * 3) % 1000003;
    return s;
  },
  strings() {
    let s = '';
    for (let i = 0; i < 100000; i++) {
      s += 'x' + i;
      if (s.length > 5000) s = s.slice(2500);
    }
    return s.length;
  },
  objects() {
    const o = {};
    for (let i = 0; i < 100000; i++) {
      const k = 'k' + (i % 1000);
      o[k] = (o[k] || 0) + 1;
    }
    let n = 0;
    for (const k in o) n += o[k];
    const m = new Map();
    for (let i = 0; i < 50000; i++) m.set(i % 500, { i });
    return n + m.size;
  },
  methods() {
    class A {
      constructor() {
        this.v = 0;
      }
      add(x) {
        this.v += x;
        return this;
      }
      get w() {
        return this.v;
      }
    }
    const a = new A();
    let t = 0;
    for (let i = 0; i < 200000; i++) t += a.add(1).w & 3;
    return t;
  },
  sorting() {
    let h = 1;
    const a = [];
    for (let i = 0; i < 100000; i++) {
      h = (h * 16807) % 2147483647;
      a.push(h);
    }
    a.sort((x, y) => x - y);
    return a[50000];
  },
};
for (const name of Object.keys(loads)) {
  at('+' + name);
  const answer = loads[name]();
  at('=' + name + ' ' + answer);
}
