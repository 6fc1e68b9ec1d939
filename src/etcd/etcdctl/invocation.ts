import type { ClientRequest } from '../../model/input/client-request.ts'
import type { SimMicros } from '../../model/position.ts'
import type { ApiResponse } from '../pb/rpcpb.ts'
import { valueForRelease, type ByRelease } from '../../model/releases/releases.ts'
import { parseGoDuration } from '../../base/go-format.ts'
import { parseGoInt, type GoJsonText } from './go-values.ts'
import { isFlagTrue, type FlagValues } from './pflag.ts'
import { formatResponseFields } from './print-fields.ts'
import { formatResponseJson } from './print-json.ts'
import {
  type EtcdctlPrintSettings,
  DEFAULT_PRINT_OPTIONS,
  formatResponseSimple,
  type SimplePrintOptions,
} from './print-simple.ts'
import { formatAsciiTable } from './table.ts'
import {
  callRpc,
  EXIT_BAD_ARGS,
  EXIT_BAD_CONNECTION,
  EXIT_BAD_FEATURE,
  EXIT_ERROR,
  ExitError,
  UNLIMITED_COMMAND_TIMEOUT,
  type RpcCall,
  type CommandIoRequest,
  type RpcReply,
  type CommandIoResult,
  type CommandShell,
} from './program.ts'

export type OutputFormat = 'simple' | 'json' | 'fields' | 'table'

/** A parsed etcdctl command line with its shell, and helpers to read flags, send requests and print responses. */
export class EtcdctlInvocation {
  readonly args: readonly string[]
  /** Number of `args` before `--`, or -1 if there is no `--`. */
  readonly argsLenAtDash: number
  readonly flags: FlagValues
  readonly shell: CommandShell

  constructor(args: readonly string[], argsLenAtDash: number, flags: FlagValues, shell: CommandShell) {
    this.args = args
    this.argsLenAtDash = argsLenAtDash
    this.flags = flags
    this.shell = shell
  }

  stringFlag(name: string): string {
    return this.flags.get(name) ?? ''
  }

  boolFlag(name: string): boolean {
    return isFlagTrue(this.flags, name)
  }

  /** Reads an int64 flag, clamped to JavaScript's safe integer range. */
  intFlag(name: string): number {
    const value = parseGoInt(this.stringFlag(name), 0)
    return typeof value === 'bigint' ? clampToSafeInteger(value) : 0
  }

  get endpoints(): readonly string[] {
    const given = this.flags.get('endpoints')
    return given === undefined ? this.shell.endpoints : given.split(',').filter((one) => one !== '')
  }

  get timeoutMicros(): SimMicros {
    return this.durationFlag('command-timeout', '5s')
  }

  /** Reads a duration flag in simulated microseconds. Negative values become 0. */
  durationFlag(name: string, defaultValue: string): SimMicros {
    const durationFlag = parseGoDuration(this.flags.get(name) ?? defaultValue)
    return typeof durationFlag === 'number' ? Math.max(0, durationFlag) : 0
  }

  get hex(): boolean {
    return this.boolFlag('hex')
  }

  get printContext(): EtcdctlPrintSettings {
    return { release: this.shell.release, hex: this.hex }
  }

  /** The `--write-out` format. Throws if it is unsupported, so read it when etcdctl would: on the first connection. */
  get format(): OutputFormat {
    const format = this.flags.get('write-out') ?? 'simple'
    if (format === 'simple' || format === 'json' || format === 'fields' || format === 'table') return format
    throw new ExitError(
      EXIT_BAD_FEATURE,
      format === 'protobuf' ? 'protobuf output is not simulated' : 'unsupported output format',
    )
  }

  /**
   * Exits with an error if the output format is invalid or there are no endpoints, as etcdctl does before any request.
   */
  checkClientConfig(): void {
    for (const [flag, reason] of Object.entries(UNSUPPORTED_CLIENT_FLAGS)) {
      if (!['', '0'].includes(this.flags.get(flag) ?? ''))
        throw new ExitError(EXIT_ERROR, `--${flag} is not simulated: ${reason}`)
    }
    if (this.format !== 'simple' && this.endpoints.length > 0) return
    if (this.endpoints.length === 0) {
      throw new ExitError(EXIT_BAD_CONNECTION, 'etcdclient: no available endpoints')
    }
  }

  /** Creates the client before the first request. etcdctl detects some usage errors only after this point. */
  *connect(): Generator<CommandIoRequest, void, CommandIoResult> {
    this.checkClientConfig()
    yield { kind: 'connect', endpoints: this.endpoints }
  }

  buildCall(request: ClientRequest, endpoints = this.endpoints): RpcCall {
    return { request, endpoints, timeoutMicros: this.timeoutMicros }
  }

  /** Builds an RPC call with no client-side deadline. */
  buildCallWithoutDeadline(request: ClientRequest, endpoints = this.endpoints): RpcCall {
    return { request, endpoints, timeoutMicros: UNLIMITED_COMMAND_TIMEOUT }
  }

  /** Sends a request and returns its response. Throws `ExitError` if it fails. */
  *send(request: ClientRequest): Generator<CommandIoRequest, ApiResponse, CommandIoResult> {
    this.checkClientConfig()
    return unwrapRpcReply(yield* callRpc(this.buildCall(request)))
  }

  /** Prints a response in the `--write-out` format. Most responses do not support `table`. */
  print(response: ApiResponse, options: Partial<SimplePrintOptions> = {}): void {
    switch (this.format) {
      case 'simple':
        return this.shell.out(
          formatResponseSimple(response, { ...DEFAULT_PRINT_OPTIONS, ...this.printContext, ...options }),
        )
      case 'json':
        return this.shell.out(`${this.json(response)}\n`)
      case 'fields':
        return this.shell.out(formatResponseFields(response, this.printContext) ?? this.unsupported('fields'))
      case 'table':
        this.unsupported('table')
    }
  }

  json(response: ApiResponse): GoJsonText {
    return formatResponseJson(response, this.printContext)
  }

  printTable(headers: readonly string[], rows: readonly (readonly string[])[]): void {
    this.shell.out(formatAsciiTable(headers, rows, this.shell.release))
  }

  /** Prints a single row of values in the given output format. */
  printRow(
    format: OutputFormat,
    columns: readonly string[],
    cells: readonly string[],
    json: () => GoJsonText,
    fields: () => string,
  ): void {
    switch (format) {
      case 'simple':
        return this.shell.out(`${cells.join(', ')}\n`)
      case 'table':
        return this.printTable(columns, [cells])
      case 'json':
        return this.shell.out(`${json()}\n`)
      case 'fields':
        return this.shell.out(fields())
    }
  }

  unsupported(format: OutputFormat): never {
    throw new ExitError(EXIT_BAD_FEATURE, `${format} not supported as output format`)
  }

  badArgs(message: string): never {
    throw new ExitError(EXIT_BAD_ARGS, message)
  }
}

/** etcdctl's global flags that would change the outcome of a request, with the reason that each is rejected. */
const UNSUPPORTED_CLIENT_FLAGS = {
  'auth-jwt-token': 'members issue only simple tokens',
  'discovery-srv': 'there is no DNS, so use --endpoints',
  'max-recv-bytes': 'clients accept responses of any size',
}

export function unwrapRpcReply(reply: RpcReply): ApiResponse {
  if (!reply.ok) throw new ExitError(1, reply.error)
  return reply.response
}

export function clampToSafeInteger(value: bigint): number {
  const max = BigInt(Number.MAX_SAFE_INTEGER)
  return Number(value > max ? max : value < -max ? -max : value)
}

/** Whether the member list request is linearizable by default, as it is since 3.5. */
const LINEARIZABLE_MEMBER_LIST: ByRelease<boolean> = { '3.4': false, '3.5': true }

export function buildMemberListRequest({ shell }: EtcdctlInvocation, serializable = false): ClientRequest {
  const linearizable = !serializable && valueForRelease(LINEARIZABLE_MEMBER_LIST, shell.release)
  return { verb: 'member-list', ...(linearizable ? { linearizable: true } : {}) }
}

/**
 * Simulates the command that `etcdctl lock` executes, and returns its output.
 * DIFF(etcd): no other programs exist here. `echo` and `sh -c 'echo …'` print their arguments; any other command prints
 * the environment variables it would get.
 */
export function simulateLockExecCommand(
  command: readonly string[],
  variables: ReadonlyMap<string, string>,
): string {
  const [program, option, script = ''] = command
  if (program === 'echo') return `${command.slice(1).join(' ')}\n`
  const words =
    program === 'sh' && option === '-c' ? /^\s*echo\s([^|;&><`()]*)$/.exec(script)?.[1] : undefined
  if (words !== undefined) {
    const output = words
      .replace(/["']/g, '')
      .trim()
      .replace(/\$\{?(\w+)\}?/g, (_, name: string) => variables.get(name) ?? '')
    return `${output}\n`
  }
  return [...variables].map(([name, value]) => `${name}=${value}\n`).join('')
}
