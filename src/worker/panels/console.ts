import type { TerminalLine } from '../../sim/script/terminal.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { normalizeHostPort } from '../../etcd/etcdctl/host-port.ts'
import type { ConsoleLine, ConsoleView } from '../../model/panels/console.ts'
import type { Name } from '../../model/name.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import { ConsoleTranscript } from '../console/console-timeline.ts'
import type { RunWithPosition } from './run-at-moment.ts'

const MAX_LINES = 300

/** Builds the terminal's contents as of a position, excluding later output and other branches of the run. */
export function buildConsoleView({ run, at }: RunWithPosition, { members }: Simulation): ConsoleView {
  const known = ConsoleTranscript.of(run).linesUpTo(at)
  const isPast = (pos: Pos | null): boolean => pos !== null && comparePos(pos, at) <= 0
  const shown = known.flatMap((line, number) =>
    isPast(line.typedAt) && !isPast(line.readAt) ? [{ line, view: lineAt(line, number, isPast) }] : [],
  )
  const front = shown.find(
    ({ line, view }) =>
      !line.apart && !isPast(line.backgroundSince) && view.startedAt !== null && view.endedAt === null,
  )
  const next = front === undefined ? 'command' : front.view.state === 'reads' ? 'input' : 'waits'
  return {
    lines: shown.slice(-MAX_LINES).map(({ view }) => view),
    next,
    foreground: front?.view.number ?? null,
    endpoints: members.flatMap(({ name, identity }) =>
      identity.clientURLs.map((url) => ({ member: name, address: normalizeHostPort(url) })),
    ),
  }
}

function lineAt(line: TerminalLine, number: number, isPast: (pos: Pos | null) => boolean): ConsoleLine {
  const { text, typedAt, requests } = line
  const startedAt = isPast(line.startedAt) ? line.startedAt : null
  const endedAt = isPast(line.endedAt) ? line.endedAt : null
  const phase = line.phases.findLast(({ pos }) => isPast(pos))
  const state = startedAt === null ? 'queues' : endedAt !== null ? 'ended' : (phase?.does ?? 'waits')
  const pieces: { to: 'out' | 'err' | 'in'; text: string }[] = []
  for (const piece of line.pieces) {
    if (!isPast(piece.pos)) break
    const last = pieces.at(-1)
    if (last?.to === piece.to) last.text += piece.text
    else pieces.push({ to: piece.to, text: piece.text })
  }
  const exit = endedAt === null ? null : line.exit
  return {
    number,
    text,
    typedAt,
    startedAt,
    endedAt,
    state,
    exit,
    pieces,
    sendsRequest: startedAt !== null && requests.length > 0,
    target: contactedMember(line, isPast),
  }
}

function contactedMember({ asked }: TerminalLine, isPast: (pos: Pos | null) => boolean): Name | null {
  const now = new Map(asked.filter(({ pos }) => isPast(pos)).map(({ request, to }) => [request, to]))
  const names = [...new Set(now.values())]
  return names.length === 1 ? (names[0] ?? null) : null
}
