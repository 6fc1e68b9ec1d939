/**
 * Files that the cluster behind `etcd-run.js` loads only when a block needs them. `scripts/docs-run.ts` sorts them into topics, and gives
 * those who import one a stand-in for each of its exports. A step of the simulation cannot wait for a script: so a stand-in whose topic has
 * not come throws, and `withLateFiles` loads the topic and begins again. The run is the same each time, so no answer depends on this.
 */

type Exports = Readonly<Record<string, object | undefined>>

const LOADED = new Map<string, Exports>()
/** The topics that this attempt has missed. Whoever catches the error on its way cannot hide that. */
const MISSED = new Map<string, () => Promise<Exports>>()

/** For the function or the object that a topic exports as `name`. It must not be touched while a file is being imported. */
export function standIn(topic: string, load: () => Promise<Exports>, name: string): unknown {
  const real = (): object => {
    const found = LOADED.get(topic)?.[name]
    if (found !== undefined) return found
    if (!LOADED.has(topic)) MISSED.set(topic, load)
    throw new Error(`${name} has not come with ${topic}.`)
  }
  // What is bound can be called, also with `new`, and has no field that a proxy must tell the truth about.
  return new Proxy(Object.bind(null), {
    apply: (_, self, args: unknown[]): unknown => Reflect.apply(real() as () => unknown, self, args),
    construct: (_, args: unknown[]) => Reflect.construct(real() as new () => object, args) as object,
    get: (_, key): unknown => Reflect.get(real(), key),
    has: (_, key) => Reflect.has(real(), key),
    ownKeys: () => Reflect.ownKeys(real()),
    getOwnPropertyDescriptor: (_, key) => Reflect.getOwnPropertyDescriptor(real(), key),
  })
}

/** What the first attempt gives that missed nothing. After one that did, `attempt` is told to make all its state anew. */
export async function withLateFiles<T>(attempt: (anew: boolean) => T): Promise<T> {
  for (let anew = false; ; anew = true) {
    MISSED.clear()
    try {
      const result = attempt(anew)
      if (MISSED.size === 0) return result
    } catch (error) {
      if (MISSED.size === 0) throw error
    }
    for (const [topic, load] of MISSED) LOADED.set(topic, await load())
  }
}
