/** `__get__` and `__set__` of functions and properties, where a program names them or derives from them. */
import type { Sys } from '../../linux/kernel/index.ts';
import { bind, fromClass } from './attributes.ts';
import * as T from './classes.ts';
import { PyClass, PyMethod, type Native, type PyWrapper, type Value } from './values.ts';

const wrapperOf = (self: Value | undefined) => T.plain(self!) as PyWrapper;

const changing = (part: 'setter' | 'deleter'): Native =>
  function* (vm, [self, ...args]): Sys<Value> {
    const fn = wrapperOf(self)[part];
    if (fn === null) throw T.raised('AttributeError', `property has no ${part}`);
    yield* vm.call(fn, args);
    return null;
  };

export function defineDescriptors(): void {
  T.define(T.FUNCTION, {
    __get__: (_vm, [self, of = null]) => (of === null ? self! : new PyMethod(self!, of)),
  });
  for (const type of [T.STATICMETHOD, T.CLASSMETHOD])
    T.define(type, {
      __get__: (_vm, [self, of = null, owner]) =>
        bind(wrapperOf(self), of, owner instanceof PyClass ? owner : T.typeOf(of)),
    });
  T.define(
    T.PROPERTY,
    {},
    {
      __get__: (vm, [self, of = null]) =>
        of === null ? self! : fromClass(vm, wrapperOf(self), of, T.typeOf(of)),
      __set__: changing('setter'),
      __delete__: changing('deleter'),
    },
  );
}
