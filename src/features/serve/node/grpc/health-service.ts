import type { MemberCall, RpcMethod } from './member-call.ts'
import { RpcError } from './rpc-error.ts'

/** gRPC's health checks. As in etcd, only the server as a whole has a status, which does not depend on a quorum. */
export const HEALTH_SERVICE: Readonly<Record<string, RpcMethod>> = {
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

async function asksForServer(call: MemberCall): Promise<boolean> {
  return (await call.message<{ name: string }>()).name === ''
}
