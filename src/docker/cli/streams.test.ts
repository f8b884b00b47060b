import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { show, type Frame } from './streams.ts';

const frame = (stream: number, text: string): Frame => ({ stream, data: encodeUtf8(text) });

test('log lines that arrive together take one write per run of the same stream', () => {
  const lines = Array.from({ length: 1000 }, (_, i) => frame(1, `${i}\n`));
  const calls = [...show([...lines, frame(2, 'oops\n'), frame(1, 'end\n')])];
  const written = calls.map((call) =>
    call.call === 'write' ? [call.fd, decodeUtf8(call.data), call.parts?.length] : call.call,
  );
  expect(written).toEqual([
    [1, lines.map(({ data }) => decodeUtf8(data)).join(''), 1000],
    [2, 'oops\n', 1],
    [1, 'end\n', 1],
  ]);
});
