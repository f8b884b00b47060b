// The console of the simulated browser's frame. It sends messages and uncaught errors to the parent page.
(() => {
  const MAX_BATCH = 100;
  const MAX_ITEMS = 20;
  let batch = [];
  let isCut = false;

  function describe(value, depth = 0) {
    if (typeof value === 'string') return depth > 0 ? `'${value}'` : value;
    if (typeof value === 'function') return `ƒ ${value.name}()`;
    if (Object(value) !== value || value instanceof Error || value instanceof Date)
      return String(value);
    if (value instanceof Element) return `<${value.localName}>`;
    const isList = Array.isArray(value);
    if (depth > 2) return isList ? '[…]' : '{…}';
    const isResponse = value instanceof Response;
    const keys = isResponse ? ['url', 'status', 'ok'] : Object.keys(value);
    const items = keys
      .slice(0, MAX_ITEMS)
      .map((key) => (isList ? '' : `${key}: `) + describe(value[key], depth + 1));
    if (keys.length > MAX_ITEMS) items.push('…');
    return isList
      ? `[${items.join(', ')}]`
      : `${isResponse ? 'Response ' : ''}{${items.join(', ')}}`;
  }

  function format([first, ...rest]) {
    const fill = (mark) =>
      rest.length === 0 ? mark : describe(rest.shift()).repeat(mark !== '%c');
    const head = typeof first === 'string' ? first.replace(/%[sdifoOc]/g, fill) : describe(first);
    return [head, ...rest.map((value) => describe(value))].join(' ');
  }

  /** A loop's messages go together, so that it can't flood the parent. */
  function report(level, values, stack) {
    let text = '[object]';
    try {
      text = values.length > 0 ? format(values) : '';
    } catch {
      // A getter or a proxy threw, which a console never passes on.
    }
    if (batch.length === 0)
      queueMicrotask(() => {
        parent.postMessage({ console: batch, isCut }, '*');
        batch = [];
        isCut = false;
      });
    // The first messages of a flood stay, and so does the last.
    isCut ||= batch.length > MAX_BATCH;
    batch[Math.min(batch.length, MAX_BATCH)] = { level, text, stack: String(stack) };
  }

  const levels = {
    log: 'log',
    info: 'log',
    dir: 'log',
    table: 'log',
    warn: 'warn',
    error: 'error',
  };
  for (const [name, level] of Object.entries(levels))
    console[name] = (...values) => report(level, values, new Error().stack);
  console.assert = (isTrue, ...values) =>
    void (isTrue || report('error', ['Assertion failed:', ...values], new Error().stack));
  addEventListener('error', ({ error, message, filename, lineno }) => {
    const stack = `${error?.stack}\n${filename}:${lineno}`;
    report('error', error ? ['Uncaught', error] : [message], stack);
  });
  addEventListener('unhandledrejection', ({ reason }) =>
    report('error', ['Uncaught (in promise)', reason], reason?.stack),
  );
  addEventListener('securitypolicyviolation', ({ effectiveDirective }) =>
    parent.postMessage({ blocked: effectiveDirective }, '*'),
  );
})();
