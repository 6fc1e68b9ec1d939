import type { TimeStretch } from '../../../model/protocol/view/sequence.ts'
import { clientDisplayName, formatLocalizedDuration } from '../../i18n/format.ts'
import type { SequenceModel } from './sequence-model.ts'
import type { SequenceTexts } from './sequence-text.ts'
import { isReply } from './space-time.ts'

/** Writes the messages sent during a stretch, and its events, as a Mermaid `sequenceDiagram` in the order of sending. */
export function formatSequenceAsMermaid(
  model: SequenceModel,
  { from, to }: TimeStretch,
  t: SequenceTexts,
): string {
  const isInside = (at: number): boolean => at >= from && at <= to
  const flights = model.data.flights.filter(({ sent }) => isInside(sent.at))
  const lanes = model.lanes.filter(({ name, since, isClient }) =>
    isClient ? flights.some((one) => one.from === name || one.to === name) : since <= to,
  )
  // Names may be Mermaid keywords, such as `end`, so participants get IDs.
  const id = (name: string): string => `p${lanes.findIndex((lane) => lane.name === name) + 1}`
  const noteOverAll = (at: number, text: string) => ({
    at,
    line: `Note over p1,p${lanes.length}: ${escapeText(text)}`,
  })
  const lines = [
    ...model.axis.runs.flatMap((run, i) => {
      const idle = (model.axis.runs[i + 1]?.from ?? Infinity) - run.to
      if (!isInside(run.to) || !isInside(run.to + idle) || idle < model.axis.hopMicros) return []
      return [noteOverAll(run.to, t.folded({ duration: formatLocalizedDuration(idle, t.lang) }))]
    }),
    ...model.partitions.flatMap((partition) => [
      noteOverAll(
        partition.from,
        `${t.partition}: ${partition.groups.map((group) => group.join(', ')).join(' / ')}`,
      ),
      noteOverAll(partition.to, t.healed),
    ]),
    ...model.notes.map(({ at, member, text }) => ({
      at,
      line: `Note over ${id(member)}: ${escapeText(text)}`,
    })),
    ...flights.map((flight) => {
      const arrow = (isReply(flight) ? '--' : '-') + (flight.dropped === null ? '>>' : 'x')
      return {
        at: flight.sent.at,
        line: `${id(flight.from)}${arrow}${id(flight.to)}: ${escapeText(model.nameMessage(flight))}`,
      }
    }),
  ]
  return (
    [
      'sequenceDiagram',
      ...lanes.map(({ name, isClient }) =>
        isClient
          ? `actor ${id(name)} as ${escapeText(clientDisplayName(name, t.lang))}`
          : `participant ${id(name)} as ${escapeText(name)}`,
      ),
      ...lines
        .filter(({ at }) => isInside(at))
        .sort((a, b) => a.at - b.at)
        .map(({ line }) => line),
    ].join('\n    ') + '\n'
  )
}

/** Replaces every character that Mermaid, HTML or KaTeX could interpret with Mermaid's entity code. */
function escapeText(text: string): string {
  return text.replace(
    /[^\p{L}\p{N} ,.:/[\]–…，：-]|(?<=wrap):/giu,
    (letter) => `#${letter.codePointAt(0) ?? 0};`,
  )
}
