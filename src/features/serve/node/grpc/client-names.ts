import type { Name } from '../../../../model/name.ts'

/** The most programs that get a client of their own on the stage. */
const MAX_NAMED_CLIENTS = 6
const MAX_PRODUCT_LENGTH = 31
const OTHER_CLIENTS: Name = '@others'

/** Groups the connections of a session into remote clients. */
export class RemoteClientNames {
  private readonly names = new Set<Name>()

  /** Returns the name for a user agent's first product, such as `@grpc-go` for `grpc-go/1.71.1`. */
  nameFor(userAgent: string): Name {
    const product = /[\w.-]+/.exec(userAgent)?.[0]
    if (product === undefined) return OTHER_CLIENTS
    const name = `@${product.slice(0, MAX_PRODUCT_LENGTH)}`
    if (this.names.size < MAX_NAMED_CLIENTS) this.names.add(name)
    return this.names.has(name) ? name : OTHER_CLIENTS
  }
}
