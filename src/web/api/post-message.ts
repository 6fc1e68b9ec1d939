import * as v from 'valibot'

import type { Call, Etcdscope } from '../../embed/element/api.d.ts'
import type { API_EVENTS } from './js-api.ts'

/** Calls that any origin may make: reading, and moving the eye. */
const FREE_CALLS = [
  'ready',
  'state',
  'play',
  'pause',
  'step',
  'seek',
  'recording',
  'traceHash',
  'link',
] as const
/** Calls that change the run or the page; from another origin only when the address allows it. */
const TRUSTED_CALLS = ['act', 'undo', 'show', 'load'] as const

/** Calls that have not ended: further ones are refused, so that a flood keeps neither page nor worker busy. */
const MOST_WAITING = 100
/** Characters of an id and of an error. What somebody sends is not sent back at any length. */
const LONGEST_ID = 100
const LONGEST_ERROR = 300

const ID = v.union([v.number(), v.pipe(v.string(), v.maxLength(LONGEST_ID))])
const REQUEST = v.object(
  {
    etcdscope: v.literal(1, 'This page supports only version 1.'),
    id: v.custom((id) => v.is(ID, id), 'The id must be a number or a short string.'),
    call: v.pipe(
      v.string('The call must be a string.'),
      v.picklist(
        [...FREE_CALLS, ...TRUSTED_CALLS],
        ({ input }) => `There is no call "${String(input).slice(0, 40)}".`,
      ),
    ),
    args: v.nullish(
      v.pipe(
        v.array(v.unknown(), 'args must be a list.'),
        v.maxLength(3, 'args may have at most three values.'),
      ),
      [],
    ),
  },
  ({ expected }) => `The request has no ${expected}.`,
)

export interface PostMessageOptions {
  /** Origins that may make every call, from `allow=`. */
  readonly allow: readonly string[]
  /** The page's own origin, which may too. */
  readonly ownOrigin: string
  /** What is answered instead while Inspect holds files of the reader's, and nothing is told; else null. */
  readonly closed: () => string | null
  /** What the page around is told. */
  readonly events: typeof API_EVENTS
}

export type FrameReply =
  | { readonly etcdscope: 1; readonly id: string | number | null; readonly result: unknown }
  | { readonly etcdscope: 1; readonly id: string | number | null; readonly error: string }

/** The API over `postMessage`: answers who asks, tells events to the page around this one. Returns how to stop. */
export function listenToMessages(api: Etcdscope, page: Window, options: PostMessageOptions): () => void {
  let waiting = 0
  const closed = (): string | null =>
    waiting > MOST_WAITING ? `${MOST_WAITING} calls wait already.` : options.closed()
  const onMessage = (event: MessageEvent<unknown>): void => {
    if (event.source === page || !isForUs(event.data)) return
    const source = event.source as Window | null
    const target = event.origin === 'null' || event.origin === '' ? '*' : event.origin
    waiting++
    void answer(api, event.data, event.origin, { ...options, closed }).then((reply) => {
      waiting--
      source?.postMessage(reply, { targetOrigin: target })
    })
  }
  page.addEventListener('message', onMessage)
  const stops =
    page.parent === page
      ? []
      : options.events.map((name) => api.on(name, (data) => tell(page.parent, options, name, data)))
  return () => {
    page.removeEventListener('message', onMessage)
    for (const stop of stops) stop()
  }
}

function tell(parent: Window, { allow, closed }: PostMessageOptions, event: string, data: unknown): void {
  if (closed() !== null) return
  for (const targetOrigin of allow.length > 0 ? allow : ['*'])
    parent.postMessage({ etcdscope: 1, event, data }, { targetOrigin })
}

/** Another library's message is nobody's business; one that says `etcdscope` is answered, whatever else it says. */
function isForUs(data: unknown): data is Readonly<Record<string, unknown>> {
  return (
    typeof data === 'object' &&
    data !== null &&
    'etcdscope' in data &&
    !('result' in data || 'error' in data || 'event' in data)
  )
}

/** One request's reply. Anything malformed, unknown or not allowed is an error and changes nothing. */
export async function answer(
  api: Etcdscope,
  data: Readonly<Record<string, unknown>>,
  origin: string,
  options: PostMessageOptions,
): Promise<FrameReply> {
  const id = v.is(ID, data.id) ? data.id : null
  const fail = (error: string): FrameReply => ({ etcdscope: 1, id, error: error.slice(0, LONGEST_ERROR) })
  const closed = options.closed()
  if (closed !== null) return fail(closed)
  const request = v.safeParse(REQUEST, data, { abortEarly: true })
  if (!request.success) return fail(request.issues[0].message)
  const { call, args } = request.output
  const trusted = origin === options.ownOrigin || options.allow.includes(origin)
  if (!trusted && !FREE_CALLS.some((free) => free === call)) {
    return fail(`"${call}" is not taken from ${origin}: the address of the frame does not allow it.`)
  }
  try {
    return { etcdscope: 1, id, result: (await invoke(api, call, args)) ?? null }
  } catch (error) {
    return fail(error instanceof Error ? error.message : 'The call failed.')
  }
}

/** The API checks what it is given: here everything is still anybody's data. */
function invoke(api: Etcdscope, call: Call, args: readonly unknown[]): unknown {
  const method = Reflect.get(api, call) as (...given: readonly unknown[]) => unknown
  return method(...args)
}
