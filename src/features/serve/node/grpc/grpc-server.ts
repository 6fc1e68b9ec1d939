import { Server, type Metadata, type ServerDuplexStream } from '@grpc/grpc-js'

import { ID_NONE } from '../../../../base/id64.ts'
import { RPC_ERRORS } from '../../../../etcd/server/rpc/errors.ts'
import { MAX_NO_LEADER_COUNT } from '../../../../etcd/server/rpc/watch-notifications.ts'
import { MAX_REQUEST_MESSAGE_BYTES, MAX_TOKEN_LENGTH } from '../../../../model/input/request-parse.ts'
import type { Name } from '../../../../model/name.ts'
import { isInVersionRange, type VersionRange } from '../../../../model/releases/releases.ts'
import type { LiveCluster } from '../live-cluster.ts'
import { CLUSTER_SERVICE, MAINTENANCE_SERVICE, LEASE_SERVICE } from './admin-services.ts'
import { AUTH_SERVICE } from './auth-service.ts'
import { ELECTION_SERVICE, LOCK_SERVICE } from './concurrency-services.ts'
import { KV_SERVICE } from './kv-service.ts'
import { MemberCall, type Caller, type RpcMethod } from './member-call.ts'
import { RpcError } from './rpc-error.ts'
import { ResponseBacklog, RpcStream } from './rpc-stream.ts'
import { WATCH_SERVICE } from './watch-service.ts'
import { wireCodec } from './wire-codec.ts'

/** gRPC's health checks. As in etcd, only the server as a whole has a status, which does not depend on a quorum. */
const HEALTH_SERVICE: Readonly<Record<string, RpcMethod>> = {
  Check: {
    messages: ['Name', 'HealthResponse'],
    async serve(call) {
      if (!(await asksForServer(call))) throw new RpcError('NotFound', 'unknown service')
      call.stream.send({ status: 'SERVING' })
    },
  },
  Watch: {
    messages: ['Name', 'HealthResponse'],
    stream: 'other',
    async serve(call) {
      call.stream.send({ status: (await asksForServer(call)) ? 'SERVING' : 'SERVICE_UNKNOWN' })
      await call.stream.closed
    },
  },
}

/** The methods of each service, by its full name. */
export const GRPC_SERVICES = {
  'etcdserverpb.KV': KV_SERVICE,
  'etcdserverpb.Watch': WATCH_SERVICE,
  'etcdserverpb.Lease': LEASE_SERVICE,
  'etcdserverpb.Cluster': CLUSTER_SERVICE,
  'etcdserverpb.Maintenance': MAINTENANCE_SERVICE,
  'etcdserverpb.Auth': AUTH_SERVICE,
  'v3lockpb.Lock': LOCK_SERVICE,
  'v3electionpb.Election': ELECTION_SERVICE,
  'grpc.health.v1.Health': HEALTH_SERVICE,
}

/** The releases that have each method that 3.4 lacks. */
const METHOD_RELEASES: Readonly<Record<string, VersionRange>> = {
  AuthStatus: { since: '3.5' },
  Downgrade: { since: '3.5' },
  RangeStream: { since: '3.7' },
}

const SERVER_OPTIONS = {
  'grpc.enable_channelz': 0,
  'grpc.max_concurrent_streams': 1000,
  // `RpcStream` enforces etcd's limit with etcd's text. Beyond this one, the library fails the call without reading it.
  'grpc.max_receive_message_length': 2 * MAX_REQUEST_MESSAGE_BYTES,
  // In MB. A connection with more unsent data gets no new streams.
  'grpc-node.max_session_memory': 256,
}

const passBytes = (bytes: Buffer): Buffer => bytes

/** Creates the gRPC servers of one session, which share its client names and its limits. */
export class GrpcServerFactory {
  private readonly cluster: LiveCluster
  private readonly ports: Caller['ports']
  private readonly names = new RemoteClientNames()
  private readonly backlog = new ResponseBacklog()
  private callCount = 0

  constructor(cluster: LiveCluster, ports: Caller['ports']) {
    this.cluster = cluster
    this.ports = ports
  }

  /** Returns a server, without a port, for the process that `member` runs now. */
  create(member: Name, hasMemberExited: () => boolean): Server {
    const server = new Server(SERVER_OPTIONS)
    for (const [service, methods] of Object.entries(GRPC_SERVICES)) {
      for (const [name, method] of Object.entries(methods)) {
        const codecs = { request: wireCodec(method.messages[0]), response: wireCodec(method.messages[1]) }
        const handle = (grpc: ServerDuplexStream<Buffer, Buffer>): void => {
          const caller = { member, hasMemberExited, ports: this.ports, ...this.identify(grpc.metadata) }
          const call = new MemberCall(this.cluster, caller, new RpcStream(grpc, codecs, this.backlog))
          serveCall(call, service, name, method).catch((error: unknown) =>
            call.stream.fail(error instanceof RpcError ? error : new RpcError('Internal', String(error))),
          )
        }
        server.register(`/${service}/${name}`, handle, passBytes, passBytes, 'bidi')
      }
    }
    return server
  }

  private identify(metadata: Metadata): Omit<Caller, 'member' | 'hasMemberExited' | 'ports'> {
    const read = (key: string): string | undefined => metadata.get(key)[0]?.toString()
    return {
      client: this.names.nameFor(read('user-agent') ?? ''),
      // The engine's tokens are shorter than the limit, so a longer one stays invalid when it is cut.
      token: (read('token') ?? read('authorization'))?.slice(0, MAX_TOKEN_LENGTH) ?? null,
      requiresLeader: read('hasleader') === 'true',
      number: ++this.callCount,
    }
  }
}

async function serveCall(call: MemberCall, service: string, name: string, method: RpcMethod): Promise<void> {
  const { cluster, caller } = call
  const releases = METHOD_RELEASES[name]
  const release = cluster.sim.member(caller.member).server?.options.etcd.release
  if (releases !== undefined && release !== undefined && !isInVersionRange(releases, release))
    throw new RpcError('Unimplemented', `unknown method ${name} for service ${service}`)
  const rejection = cluster.admit(caller.member, {
    requiresLeader: caller.requiresLeader,
    stream: method.stream ?? null,
  })
  if (rejection !== null) throw RpcError.fromEngine(rejection)
  if (method.stream !== undefined && caller.requiresLeader) monitorLeader(call)
  await method.serve(call)
  await call.stream.end()
}

/**
 * Fails a stream once its member has had no leader for a while, as etcd's stream interceptor does. The engine does this
 * for watches, but cannot for a stream with no open request, such as a keep-alive stream between two renewals.
 */
function monitorLeader({ cluster, caller, stream }: MemberCall): void {
  let leaderlessCount = 0
  const timer = setInterval(() => {
    if (cluster.portState(caller.member) !== 'open') return
    leaderlessCount = cluster.sim.member(caller.member).server?.lead === ID_NONE ? leaderlessCount + 1 : 0
    if (leaderlessCount >= MAX_NO_LEADER_COUNT) stream.fail(RpcError.fromEngine(RPC_ERRORS.noLeader))
  }, cluster.sim.config.electionMs).unref()
  void stream.closed.then(() => clearInterval(timer))
}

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

async function asksForServer(call: MemberCall): Promise<boolean> {
  return (await call.message<{ name: string }>()).name === ''
}
