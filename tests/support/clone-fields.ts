import { readdirSync, readFileSync } from 'node:fs'

type Cloneable = Record<string, unknown> & { clone(of?: unknown): Cloneable }

/**
 * A sentinel that returns itself for every property and call, so that it survives any way of copying and can be found
 * in the copy.
 */
const SENTINEL: unknown = new Proxy(() => SENTINEL, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => 1 : SENTINEL),
})

/** Returns one instance of each class with a `clone` method that is reachable from `roots`, by class name. */
export function findCloneables(roots: readonly object[]): Map<string, Cloneable> {
  return new Map([...reachable(roots)].filter(isCloneable).map((object) => [object.constructor.name, object]))
}

/** Returns the fields of an object that its `clone` method fails to copy. */
export function findUncopiedFields(object: Cloneable): readonly string[] {
  return Object.keys(object)
    .filter((name) => {
      const was = object[name]
      const survives = (mark: unknown): boolean => {
        object[name] = mark
        try {
          return isMarked(object.clone(SENTINEL)[name], mark)
        } catch {
          return false
        } finally {
          object[name] = was
        }
      }
      return typeof was === 'boolean' ? ![true, false].every(survives) : !marksLike(was).some(survives)
    })
    .map((name) => `${object.constructor.name}.${name}`)
}

function marksLike(value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [4321]
  if (typeof value === 'bigint') return [4321n]
  if (typeof value === 'string') return ['marked']
  if (Array.isArray(value)) return [[SENTINEL]]
  if (value instanceof Map) return [new Map([[SENTINEL, SENTINEL]])]
  if (value instanceof Set) return [new Set([SENTINEL])]
  if (typeof value !== 'object' || value === null) return [SENTINEL]
  return [SENTINEL, { ...value }, Object.fromEntries(Object.keys(value).map((name) => [name, SENTINEL]))]
}

/** Returns whether `value` is the sentinel, or a copy that contains only the sentinel. */
function isMarked(value: unknown, mark: unknown): boolean {
  if (value === mark || value === SENTINEL) return true
  if (typeof value !== 'object' || value === null) return false
  const parts = value instanceof Map || value instanceof Set ? [...value.keys()] : Object.values(value)
  return parts.length > 0 && parts.every((part) => part === SENTINEL)
}

function isCloneable(object: object): object is Cloneable {
  return 'clone' in object && Object.getPrototypeOf(object) !== Object.prototype
}

function reachable(roots: readonly object[]): ReadonlySet<object> {
  const found = new Set<object>()
  const next: unknown[] = [...roots]
  while (next.length > 0) {
    const object = next.pop()
    if (typeof object !== 'object' || object === null || found.has(object)) continue
    found.add(object)
    if (object instanceof Map) next.push(...object.keys(), ...object.values())
    else if (object instanceof Set) next.push(...object)
    else if (!ArrayBuffer.isView(object)) next.push(...(Object.values(object) as unknown[]))
  }
  return found
}

/** Returns the sorted names of the classes under `folder` that have a `clone` method. Skips a `features` subfolder. */
export function classesWithClone(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts') && !path.startsWith('features'))
    .flatMap((path) => readFileSync(`${folder}/${path}`, 'utf8').split(/^(?=(?:export )?class )/m))
    .filter((text) => /^ {2}clone\(/m.test(text))
    .flatMap((text) => /^(?:export )?class (\w+)/.exec(text)?.[1] ?? [])
    .sort()
}
