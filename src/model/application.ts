/**
 * An **application** is a real program that keeps its objects in etcd. A feature teaches the core to read its store with a
 * codec, and to draw it with an `ApplicationPicture`. See `src/features/README.md`.
 */
import type { TraceEvent } from './events/trace.ts'
import type { ClientRequest } from './input/client-request.ts'
import type { SimMicros } from './position.ts'

/** Decodes an application's keys, values and requests. It only affects how a run is shown, never the run. */
export interface ApplicationCodec {
  /** The name by which the page finds the application's picture. */
  readonly name: string
  /** A prefix of background keys that may outnumber all others, and that a search for foreground keys skips. */
  readonly bulkPrefix: string
  /** Returns whether the application uses a store. `read` returns the current value of a key. */
  usesStore(read: (key: string) => Uint8Array | undefined): boolean
  /** Returns null for a key of another program. Background keys are counted instead of listed, and get no lane. */
  classifyKey(key: string): 'foreground' | 'background' | null
  /** Returns whether lists of requests and watches fold a request into their background. */
  isBackgroundRequest(request: ClientRequest): boolean
  /** Returns the state of a request after an event, or null if the event does not start or end an `ObjectRequest`. */
  decodeRequest(event: TraceEvent): ObjectRequest | null
  /** Returns null for a key of another program. The result goes to the page, so it must not contain a secret. */
  describeWrite(write: KeyWrite): ObjectChange | null
}

/** A revision of a key. */
export interface KeyWrite {
  readonly key: string
  /** Null for a delete. */
  readonly value: Uint8Array | null
  /** The key's version, which is 1 for a create. */
  readonly version: number
  /** The value that it replaced, or null if there was none or it is not known. */
  readonly previous: Uint8Array | null
}

/** A write to an object, in a few facts. */
export interface ObjectChange {
  /** The object's type, such as `Pod`, or null if it is unknown. */
  readonly type: string | null
  /** The part of the application that wrote it, or null if it is unknown. */
  readonly writer: string | null
  /** Plain data about what changed. Only the application's picture reads it. */
  readonly change: unknown
}

/** One revision of an object. */
export interface ObjectRevision extends ObjectChange {
  /** The name of the codec that described it. */
  readonly application: string
  /** The object's revision before this one, or 0. */
  readonly previous: number
}

/** An application's read or guarded write of a foreground key. */
export interface ObjectRequest {
  /** The request's number in the run. */
  readonly request: number
  readonly verb: 'txn' | 'get'
  readonly key: string
  /** The `mod_revision` that a transaction expects, which is 0 for a new key, or the revision to read at, or 0. */
  readonly revision: number
  /** The time at which it was sent while it waits, and then the time at which it ended. */
  readonly at: SimMicros
  /** `conflict` is a transaction whose compare failed, and `abandoned` a request that the application gave up. */
  readonly state: 'waiting' | 'ok' | 'conflict' | 'error' | 'abandoned'
  /** The store's revision in the response, or 0. */
  readonly storeRevision: number
  /** etcd's message, if the state is `error`. */
  readonly error: string | null
}

let codecs: readonly ApplicationCodec[] = []

/** Installs the codecs that a registry exports. An entry point calls it before it plays a run. */
export function installCodecs(registry: Readonly<Record<string, ApplicationCodec>>): void {
  codecs = Object.values(registry)
}

export function listCodecs(): readonly ApplicationCodec[] {
  return codecs
}

export function isForegroundKey(key: string): boolean {
  return codecs.some((codec) => codec.classifyKey(key) === 'foreground')
}

export function isBackgroundKey(key: string): boolean {
  return codecs.some((codec) => codec.classifyKey(key) === 'background')
}

export function isBackgroundRequest(request: ClientRequest): boolean {
  return codecs.some((codec) => codec.isBackgroundRequest(request))
}

/** Returns the result of the first codec whose `decodeRequest` recognizes an event, or null. */
export function toObjectRequest(event: TraceEvent): ObjectRequest | null {
  for (const codec of codecs) {
    const request = codec.decodeRequest(event)
    if (request !== null) return request
  }
  return null
}

/** Returns whether a request has ended in a way that the picture shows by itself. A write is shown with its revision instead. */
export function isResponseShown({ verb, state }: ObjectRequest): boolean {
  return state === 'ok' ? verb === 'get' : state !== 'waiting'
}

/** Returns whether an event is a write to an object, or a response, that an application's picture animates. */
export function isObjectEvent(event: TraceEvent): boolean {
  if (event.kind === 'applied') return isForegroundKey(event.change?.key ?? '')
  const request = event.kind === 'client-done' ? toObjectRequest(event) : null
  return request !== null && isResponseShown(request)
}
