import { describe, expect, it } from 'vitest';
import { decodeUtf8, deepClone, encodeUtf8 } from '../../../lib/base/index.ts';
import { ContainerLog, logQuota, type LogEntry } from './log.ts';
import { JsonLines } from './log-json.ts';

const AT = 1_700_000_000_000_000;
const textOf = (entries: readonly LogEntry[]) => entries.map(({ line }) => decodeUtf8(line));

describe("a container's log", () => {
  it('stays within its size limit and reports missing lines', () => {
    const log = new ContainerLog('json-file');
    const block = encodeUtf8('y\n'.repeat(32_768));
    for (let i = 0; i < 20; i++) log.append('stdout', block, AT + i, logQuota(50));
    const [first, ...rest] = log.all;
    expect(decodeUtf8(first!.line)).toContain('not simulated');
    // Each line takes 16 bytes: 2 for "y\n", and 14 for its time, offset and size.
    expect(rest.length * 16).toBeLessThanOrEqual(logQuota(50));
    expect(rest.length).toBeGreaterThan(15_000);
    expect(textOf(log.last(2))).toEqual(['y\n', 'y\n']);
  });

  it('continues independently in a clone made between two lines', () => {
    const log = new ContainerLog('json-file');
    log.append('stdout', encodeUtf8('one\ntw'), AT);
    const copy = deepClone(log);
    log.append('stdout', encodeUtf8('o\n'), AT + 500);
    copy.append('stdout', encodeUtf8('ice\n'), AT + 500);
    expect([textOf(log.all), textOf(copy.all)]).toEqual([
      ['one\n', 'two\n'],
      ['one\n', 'twice\n'],
    ]);
  });

  it('puts a stderr line before stdout lines that are waiting for their copier', () => {
    const log = new ContainerLog('json-file');
    log.append('stdout', encodeUtf8('1\n2\n3\n'), AT);
    log.append('stderr', encodeUtf8('error\n'), AT);
    expect(textOf(log.all)).toEqual(['1\n', 'error\n', '2\n', '3\n']);
  });

  it('drops the lines of files that were rotated out', () => {
    const log = new ContainerLog('json-file');
    log.append('stdout', encodeUtf8('1\n2\n3\n'), AT);
    log.countLines(3);
    log.rotate(2);
    log.append('stdout', encodeUtf8('4\n'), AT + 500);
    log.countLines(1);
    log.rotate(2);
    expect(textOf(log.all)).toEqual(['4\n']);
  });

  it("is written as JSON with Go's escaping", () => {
    const json = new JsonLines({ tag: 'x' });
    for (const text of ['plain\n', 'a<b "c"\n', 'no end'])
      json.line('stdout', AT, encodeUtf8(text), 0, text.length);
    const end = '"stream":"stdout","attrs":{"tag":"x"},"time":"2023-11-14T22:13:20.000000000Z"}';
    expect(decodeUtf8(json.take())).toBe(
      [`{"log":"plain\\n",${end}`, `{"log":"a\\u003cb \\"c\\"\\n",${end}`, `{"log":"no end",${end}`]
        .map((line) => `${line}\n`)
        .join(''),
    );
  });
});
