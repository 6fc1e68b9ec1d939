import { Client, credentials, Metadata, status, type ChannelOptions, type StatusObject } from '@grpc/grpc-js'

import { GRPC_SERVICES } from '../node/grpc/grpc-server.ts'
import { wireCodec } from '../node/grpc/wire-codec.ts'

/** A decoded response, with the field names of `WIRE_FORMAT`. */
export type TestMessage = Readonly<Record<string, unknown>>

/** One open gRPC call. */
export interface TestStream {
  /** Sends a message, or raw bytes. */
  send(message: object): void
  /** Returns the next response. After the last, returns `{ status }` with a text such as `NOT_FOUND: why`. */
  next(): Promise<TestMessage>
  end(): void
  cancel(): void
}

/** A gRPC client that never retries, for a simulated or real member. It reads a response only when asked to. */
export class GrpcTestClient {
  private readonly client: Client

  constructor(endpoint: string, options: ChannelOptions = {}) {
    this.client = new Client(endpoint, credentials.createInsecure(), {
      'grpc.enable_http_proxy': 0,
      'grpc.enable_retries': 0,
      'grpc.use_local_subchannel_pool': 1,
      'grpc.max_receive_message_length': -1,
      ...options,
    })
  }

  /** @param name The end of the method's path, such as `KV/Put`. */
  open(name: string, headers: Readonly<Record<string, string>> = {}): TestStream {
    const [service = '', method = ''] = name.split('/')
    const [fullName = service, methods] =
      Object.entries(GRPC_SERVICES).find(([one]) => one.endsWith(`.${service}`)) ?? []
    const [request, response] = methods?.[method]?.messages ?? ['Empty', 'Empty']
    const call = this.client.makeBidiStreamRequest(
      `/${fullName}/${method}`,
      (message: object) => (Buffer.isBuffer(message) ? message : wireCodec(request).encode(message)),
      (bytes) => wireCodec(response).decode(bytes) as TestMessage,
      Metadata.fromHttp2Headers(headers),
    )
    let ended: StatusObject | undefined
    let wake = (): void => undefined
    call.on('error', () => undefined).on('readable', () => wake())
    call.on('status', (result: StatusObject) => {
      ended = result
      wake()
    })
    return {
      send: (message) => void call.write(message),
      async next() {
        for (;;) {
          const message = call.read() as TestMessage | null
          if (message !== null) return message
          if (ended !== undefined)
            return { status: ended.code === status.OK ? 'OK' : `${status[ended.code]}: ${ended.details}` }
          await new Promise<void>((resolve) => (wake = resolve))
        }
      },
      end: () => void call.end(),
      cancel: () => call.cancel(),
    }
  }

  /** Sends one message, and returns the first result of `TestStream.next`. */
  call(
    name: string,
    message: object = {},
    headers: Readonly<Record<string, string>> = {},
  ): Promise<TestMessage> {
    const stream = this.open(name, headers)
    stream.send(message)
    stream.end()
    return stream.next()
  }

  close(): void {
    this.client.close()
  }
}
