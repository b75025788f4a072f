/** Undoes an imitation of reflect-metadata. The real package installs itself once, for all files that share a worker. */

/** Returns a function that gives `Reflect` the properties that it has now. */
export function saveReflect(): () => void {
  const saved = Object.getOwnPropertyDescriptors(Reflect);
  return () => {
    for (const key of Reflect.ownKeys(Reflect)) if (!Object.hasOwn(saved, key)) Reflect.deleteProperty(Reflect, key);
    Object.defineProperties(Reflect, saved);
  };
}
