# Six small workloads for comparing interpreters, as in loads.js. `at(name)` is called before and after each.
def calls():
    def fib(n):
        return n if n < 2 else fib(n - 1) + fib(n - 2)
    return fib(25)

def loop():
    s = 0
    for i in range(1000000):
        s = (s + i * 3) % 1000003
    return s

def strings():
    s = ''
    for i in range(100000):
        s += 'x' + str(i)
        if len(s) > 5000:
            s = s[2500:]
    return len(s)

def objects():
    o = {}
    for i in range(100000):
        k = 'k' + str(i % 1000)
        o[k] = o.get(k, 0) + 1
    n = 0
    for k in o:
        n += o[k]
    m = {}
    for i in range(50000):
        m[i % 500] = {'i': i}
    return n + len(m)

def methods():
    class A:
        def __init__(self):
            self.v = 0
        def add(self, x):
            self.v += x
            return self
        @property
        def w(self):
            return self.v
    a = A()
    t = 0
    for i in range(200000):
        t += a.add(1).w & 3
    return t

def sorting():
    h = 1
    a = []
    for i in range(100000):
        h = (h * 16807) % 2147483647
        a.append(h)
    a.sort(key=lambda x: x)
    return a[50000]

for load in (calls, loop, strings, objects, methods, sorting):
    at('+' + load.__name__)
    answer = load()
    at('=' + load.__name__ + ' ' + str(answer))
