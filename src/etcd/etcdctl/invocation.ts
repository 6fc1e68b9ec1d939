import type { ClientRequest } from '../../model/input/client-request.ts'
import type { SimMicros } from '../../model/position.ts'
import type { ApiResponse } from '../../model/pb/rpcpb.ts'
import { ofRelease, type ByRelease } from '../../model/releases/releases.ts'
import { parseGoDuration } from '../../base/go-duration.ts'
import { parseGoInt } from './go-int.ts'
import type { GoJson } from './go-json.ts'
import { isTrue, type Flags } from './pflag.ts'
import { responseFields } from './print-fields.ts'
import { responseJson } from './print-json.ts'
import type { PrintForm } from './print-form.ts'
import { PLAIN, responseSimple, type SimpleOptions } from './print-simple.ts'
import { tableOf } from './table.ts'
import {
  callOne,
  EXIT_BAD_ARGS,
  EXIT_BAD_CONNECTION,
  EXIT_BAD_FEATURE,
  ExitError,
  NO_DEADLINE,
  type RpcCall,
  type Effect,
  type Reply,
  type Resumed,
  type CommandShell,
} from './program.ts'

export type Format = 'simple' | 'json' | 'fields' | 'table'

/** A command line that was understood, and what surrounds it. */
export class Invocation {
  constructor(
    readonly args: readonly string[],
    /** How many of `args` came before `--`; -1 without one. */
    readonly dash: number,
    readonly flags: Flags,
    readonly shell: CommandShell,
  ) {}

  text(name: string): string {
    return this.flags.get(name) ?? ''
  }

  on(name: string): boolean {
    return isTrue(this.flags, name)
  }

  /** An int64 flag; beyond 2^53 it is its nearest safe neighbour. */
  int(name: string): number {
    const value = parseGoInt(this.text(name), 0)
    return typeof value === 'bigint' ? safe(value) : 0
  }

  get endpoints(): readonly string[] {
    const given = this.flags.get('endpoints')
    return given === undefined ? this.shell.endpoints : given.split(',').filter((one) => one !== '')
  }

  get timeoutMicros(): SimMicros {
    return this.micros('command-timeout', '5s')
  }

  /** A duration flag; below zero is none. */
  micros(name: string, zero: string): SimMicros {
    const micros = parseGoDuration(this.flags.get(name) ?? zero)
    return typeof micros === 'number' ? Math.max(0, micros) : 0
  }

  get hex(): boolean {
    return this.on('hex')
  }

  get form(): PrintForm {
    return { release: this.shell.release, hex: this.hex }
  }

  /** Asked when the first connection is made, as etcdctl does. */
  get format(): Format {
    const text = this.flags.get('write-out') ?? 'simple'
    if (text === 'simple' || text === 'json' || text === 'fields' || text === 'table') return text
    throw new ExitError(
      EXIT_BAD_FEATURE,
      text === 'protobuf' ? 'protobuf is not there yet' : 'unsupported output format',
    )
  }

  /** Ends the command when the format is none, or when there is nobody to ask, as etcdctl does before it asks anybody. */
  checkFormat(): void {
    if (this.format !== 'simple' && this.endpoints.length > 0) return
    if (this.endpoints.length === 0) {
      throw new ExitError(EXIT_BAD_CONNECTION, 'etcdclient: no available endpoints')
    }
  }

  /** Makes the client before there is something to ask: some mistakes in a line are only found then. */
  *connect(): Generator<Effect, void, Resumed> {
    this.checkFormat()
    yield { kind: 'connect', endpoints: this.endpoints }
  }

  callOf(request: ClientRequest, endpoints = this.endpoints): RpcCall {
    return { request, endpoints, timeoutMicros: this.timeoutMicros }
  }

  /** Without a deadline of the client's. */
  patientCallOf(request: ClientRequest, endpoints = this.endpoints): RpcCall {
    return { request, endpoints, timeoutMicros: NO_DEADLINE }
  }

  /** Asks, and ends the command with what went wrong. */
  *ask(request: ClientRequest): Generator<Effect, ApiResponse, Resumed> {
    this.checkFormat()
    return answered(yield* callOne(this.callOf(request)))
  }

  /** Prints one answer in the wanted format; most have no table. */
  print(response: ApiResponse, options: Partial<SimpleOptions> = {}): void {
    switch (this.format) {
      case 'simple':
        return this.shell.out(responseSimple(response, { ...PLAIN, ...this.form, ...options }))
      case 'json':
        return this.shell.out(`${this.json(response)}\n`)
      case 'fields':
        return this.shell.out(responseFields(response, this.form) ?? this.unsupported('fields'))
      case 'table':
        this.unsupported('table')
    }
  }

  json(response: ApiResponse): GoJson {
    return responseJson(response, this.form)
  }

  table(heads: readonly string[], rows: readonly (readonly string[])[]): void {
    this.shell.out(tableOf(heads, rows, this.shell.release))
  }

  /** One row of values, in the wanted format. */
  row(
    format: Format,
    columns: readonly string[],
    cells: readonly string[],
    json: () => GoJson,
    fields: () => string,
  ): void {
    switch (format) {
      case 'simple':
        return this.shell.out(`${cells.join(', ')}\n`)
      case 'table':
        return this.table(columns, [cells])
      case 'json':
        return this.shell.out(`${json()}\n`)
      case 'fields':
        return this.shell.out(fields())
    }
  }

  unsupported(format: Format): never {
    throw new ExitError(EXIT_BAD_FEATURE, `${format} not supported as output format`)
  }

  badArgs(message: string): never {
    throw new ExitError(EXIT_BAD_ARGS, message)
  }
}

export function answered(reply: Reply): ApiResponse {
  if (!reply.ok) throw new ExitError(1, reply.error)
  return reply.response
}

export function safe(value: bigint): number {
  const most = BigInt(Number.MAX_SAFE_INTEGER)
  return Number(value > most ? most : value < -most ? -most : value)
}

/** From 3.5 on the client wants the list that a quorum has, unless it is told otherwise. */
const WANTS_QUORUM: ByRelease<boolean> = { '3.4': false, '3.5': true }

export function memberListOf({ shell }: Invocation, serializable = false): ClientRequest {
  const linearizable = !serializable && ofRelease(WANTS_QUORUM, shell.release)
  return { verb: 'member-list', ...(linearizable ? { linearizable: true } : {}) }
}
