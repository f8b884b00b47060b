/**
 * V8 drops the machine's code when a program first comes to an instruction that none has used before, or to a kind
 * of value that it has not met there. So all that steps.ts does itself is used once when a program starts.
 */
import type { Code } from './code.ts';
import { compilePython } from './compiler.ts';
import { parsePython } from './parser.ts';

const TEXT = `
class A:
    size = 3
    def __init__(self, v):
        self.v = v
    def add(self, x=1):
        self.v += x
        return self
    @property
    def w(self):
        return self.v
def use(o, values, text, items):
    total = 0
    def held(by):
        nonlocal total
        total += by
        return total
    for i in range(len(values)):
        a = values[i]
        for b in values:
            last = a + b - a * b, a < b, a > b, a <= b, a >= b
            last = a == b, a != b, not a, a is b, a is not b
            if a < b or a > b and a != b:
                last = (a / b, a % b, a // b)
            while a == 2 and b == 2:
                break
        items[i] = a
        held(1)
        x, y = i & 3, i | 4
        if i < 3 and x == 0 and not y > 5 or i >= 2 or i <= 1:
            o.add(i).add().v
        if i % 2 == 1 or i // 2 == 1 or i * 2 + 1 - 3 != 2:
            o.v
        o.w
        o.size
    for c in text:
        if c == 'a' or c != 'b' and c + text:
            text += c
    return text[1:] if text else items
for j in range(3):
    use(A(1), [1, 2.5, 2147483647, -3, 5, 4503599627370496, 2, 7], 'ab', [0] * 8)
    use(A(1.5), (1, 2, 3), '', [0, 0, 0])
`;

export const WARM_UP: Code = compilePython(parsePython(TEXT), '<start>');
