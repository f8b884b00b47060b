/** Tells what the real Ruby has and this one lacks, which is not simulated, from what is a mistake in both. */
import { NotSimulated } from './errors.ts';
import REAL from './real-names.json' with { type: 'json' };
import { RubyClass, type Value } from './values.ts';
import type { World } from './world.ts';

/** Methods by `Class` and `Class.`, constants by `Class::`, and the standard `libraries` (testdata/names.rb). */
const NAMES: ReadonlyMap<string, string> = new Map(Object.entries(REAL));

export const isReal = (owner: string, name: string): boolean =>
  ` ${NAMES.get(owner) ?? ''} `.includes(` ${name} `);

/** Whether the object is from a gem or a library whose real methods aren't listed. */
export function isPartial(world: World, self: Value): boolean {
  const { isLibrary, name = '' } = world.classOf(self);
  return isLibrary && !NAMES.has(name);
}

/** `hasOwnWay`: it has a `method_missing`. */
export function refuseIfReal(world: World, self: Value, name: string, hasOwnWay: boolean): void {
  const first = self instanceof RubyClass ? self : world.classOf(self);
  const mark = self instanceof RubyClass ? '.' : '';
  const isInRuby = world
    .firstClassOf(self)
    .ancestors.some(({ name: own = '', attached }) =>
      isReal(attached instanceof RubyClass ? `${attached.name}.` : own, name),
    );
  const isUnknown = first.isLibrary && !hasOwnWay && !NAMES.has(first.name + mark);
  if (isInRuby || isUnknown) throw new NotSimulated(`${first.name}${mark || '#'}${name}`);
}

export function refuseRealConstant(owner: RubyClass, name: string): void {
  if (owner.isLibrary || isReal(`${owner.name}::`, name))
    throw new NotSimulated(owner.name === 'Object' ? name : `${owner.name}::${name}`);
}
