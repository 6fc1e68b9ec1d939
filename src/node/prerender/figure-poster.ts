import { range, sum } from 'd3'

import { formatSeconds } from '../../base/format-seconds.ts'
import type { StillFrame } from '../../model/protocol/view/guide.ts'
import { clusterVoterSets } from '../../model/protocol/view/voter-sets.ts'
import type { MemberView } from '../../model/protocol/view/world.ts'
import type { PlayedStory, StoryStep } from '../../model/story/story.ts'
import { createCatalogTranslator } from '../../web/i18n/translator.ts'
import { boxPath } from '../../web/renderer/geometry.ts'
import { shapeMark, termFillColor, textMark, type Mark, type TextMark } from '../../web/renderer/mark.ts'
import { estimateTextWidth, truncateText, wrapText } from '../../web/renderer/text-width.ts'
import { formatKeyForDisplay } from '../../web/ui/panels/key-text.ts'
import {
  formatMemberValue,
  formatRequest,
  isVoterOrLearner,
  listLatestRequests,
  listRecentRequests,
  storyCommandsUpTo,
  type NamedRequest,
} from '../../web/ui/panels/subject/figure-data.ts'
import { storyFigureTexts } from '../../web/i18n/story-figure-texts.ts'

/** The figure that a story's `show` line asks for, as text: a table, followed by requests and their results. */
export interface PosterFigure {
  readonly title: string
  /** Rows of cells. The first cell names the row. */
  readonly table: readonly (readonly string[])[]
  readonly results: readonly { readonly about: string; readonly is: string }[]
}

/** Width in px of a figure, including its padding. */
export const FIGURE_WIDTH = 320
const [PAD, FONT_SIZE, MIN_FONT_SIZE, LINE_HEIGHT, ROW_HEIGHT, GAP] = [14, 14, 12, 19, 28, 8]
const INNER_WIDTH = FIGURE_WIDTH - 2 * PAD
const MAX_COMMANDS = 3

/** Returns the figure of a story's step, or null if it shows none, or a panel that has no static form. */
export function buildPosterFigure(
  story: PlayedStory,
  step: StoryStep,
  still: StillFrame,
): PosterFigure | null {
  const t = createCatalogTranslator(storyFigureTexts, story.lang)
  const { world, keySpaces = {} } = still
  const members = world.members.filter(isVoterOrLearner)
  const names = ['', ...members.map(({ name }) => name)]
  const watchers = Object.values(keySpaces)[0]?.watchers ?? []
  const resultsOf = (requests: readonly NamedRequest[]): PosterFigure['results'] =>
    requests.map((one) => {
      const { command, output, status } = formatRequest(one, watchers, t)
      return { about: `${one.client} ${command}`, is: `${output} ${status}`.trim() }
    })
  const previous = story.steps[story.steps.indexOf(step) - 1]
  const results = resultsOf(listRecentRequests(world, previous?.run === step.run ? previous.pos.at : 0))
  switch (step.sideView.view) {
    case 'keys': {
      const up = members.filter(({ status }) => status !== 'down')
      const keys = [...new Set(up.flatMap(({ list }) => list.items.map(({ key }) => key)))].sort()
      const rows = keys.map((key) => [key, ...members.map((one) => formatMemberValue(one, key))])
      const revisions = members.map((one) => (up.includes(one) ? String(one.revision) : t('down')))
      return { title: t('keys'), table: [names, ...rows, [t('revision'), ...revisions]], results }
    }
    case 'leases': {
      const table = members.flatMap(({ name }) => {
        const leases = keySpaces[name]?.leases.slice(0, 2)
        if (leases === undefined || leases.length === 0) return [[name, t(leases ? 'noLease' : 'down')]]
        return leases.flatMap(({ ttl, expiry, keys }) => [
          [name, t('leaseOf', { ttl, keys: keys.map(formatKeyForDisplay).join(', ') || '–' })],
          [
            '',
            expiry === null
              ? t('notCounting')
              : `${t('secondsLeft')}: ${formatSeconds(Math.max(0, expiry - still.at))}`,
          ],
        ])
      })
      return { title: t('leases'), table, results }
    }
    case 'members': {
      const stateOf = (one: MemberView): string => {
        if (one.unstarted) return t('unstarted')
        if (!one.isVoter) return t(one.isLearner ? 'learner' : 'removed')
        return t(one.status === 'down' ? 'down' : one.role === 'leader' ? 'leader' : 'up')
      }
      const quorums = clusterVoterSets(world).map(({ names: voters, quorum }, i, all) => ({
        about: voters.join(' '),
        is: t(all.length === 1 ? 'needs' : i === 0 ? 'newNeeds' : 'oldNeeds', {
          n: quorum,
          of: voters.length,
        }),
      }))
      const table = world.members.map((one) => [one.name, stateOf(one)])
      return { title: t('listOfAll'), table, results: [...quorums, ...results] }
    }
    case 'releases': {
      const { memberships, version } = world.cluster
      const table = members.map(({ name }) => [
        name,
        memberships.find((one) => one.name === name)?.release ?? '',
      ])
      const aside = version === null ? [] : [t('clusterVersion', { version })]
      return { title: [t('releases'), ...aside].join(' · '), table, results }
    }
    case 'clients':
    case 'only clients':
      return { title: t('clients'), table: [], results: resultsOf(listLatestRequests(world)) }
    case 'console': {
      const typed = storyCommandsUpTo(story.runs[step.run]?.lines ?? [], step.line, step.pos).slice(
        -MAX_COMMANDS,
      )
      const commands = typed.map(({ text, printed }) => ({ about: `$ ${text}`, is: printed.trimEnd() }))
      return { title: t('terminal'), table: [], results: commands }
    }
    default:
      return null
  }
}

/** Returns a figure's text on one line, for an alt text. */
export function describePosterFigure({ title, table, results }: PosterFigure): string {
  const rows = table.map((row) => row.filter((cell) => cell !== '').join(' '))
  const all = [...rows, ...results.map(({ about, is }) => `${about} → ${is}`)]
  return `${title}: ${all.join('; ').replaceAll(/\s+/g, ' ')}.`
}

/** Draws a figure `FIGURE_WIDTH` px wide, from the origin down. Returns its marks and its height in px. */
export function drawPosterFigure({ title, table, results }: PosterFigure): {
  readonly marks: readonly Mark[]
  readonly height: number
} {
  const marks: Mark[] = []
  let y = 26
  const write = (text: string, paint: Partial<TextMark>): void => {
    if (text !== '') marks.push(textMark('figure', text, { x: PAD, y, anchor: 'start', ...paint }))
  }
  write(title, { weight: 660, size: 15 })
  y += 8

  const columns = range(Math.max(0, ...table.map((row) => row.length))).map((i) =>
    Math.max(...table.map((row) => estimateTextWidth(row[i] ?? '', 1))),
  )
  const room = INNER_WIDTH - GAP * columns.length
  const size = Math.max(MIN_FONT_SIZE, Math.min(FONT_SIZE, Math.floor(room / sum(columns))))
  // Spare room is shared by the columns after the first. If there is none, they shrink alike.
  const spare = (room - size * sum(columns)) / Math.max(1, columns.length - 1)
  const widths = columns.map((ems, i) => ems * size + (i === 0 ? 0 : spare))
  for (const row of table) {
    const continues = row[0] === '' && row !== table[0]
    if (!continues && row !== table[0]) marks.push(rule(y))
    y += continues ? LINE_HEIGHT - 9 : ROW_HEIGHT - 9
    for (const [i, cell] of row.entries()) {
      const isHeading = i === 0 || (row[0] === '' && !continues)
      const x = Math.round(PAD + sum(widths.slice(0, i)) + GAP * i)
      write(truncateText(cell, (widths[i] ?? 0) + 1, size), { x, size, weight: isHeading ? 660 : 420 })
    }
    y += 9
  }
  for (const { about, is } of results) {
    marks.push(rule(y))
    y += 2
    for (const line of wrapText(about, INNER_WIDTH, 13, 3, true)) {
      y += LINE_HEIGHT
      write(line, { size: 13, mono: true, fill: 'i2' })
    }
    for (const line of is.split('\n').flatMap((one) => wrapText(one, INNER_WIDTH / 1.05, FONT_SIZE, 3))) {
      y += LINE_HEIGHT
      write(line, { weight: 660 })
    }
    y += 9
  }
  return { marks, height: y + 4 }
}

function rule(y: number): Mark {
  return shapeMark('figure', `M0 0H${INNER_WIDTH}`, { x: PAD, y, stroke: 'l1' })
}

/** Height in px of the row of members that replaces the stage in a narrow poster with a figure. */
export const MEMBER_ROW_HEIGHT = 52

/** Draws the members as a row of chips. The leader is filled with its term's color, and a stopped member is struck out. */
export function drawMemberRow(members: readonly MemberView[]): readonly Mark[] {
  const pitch = Math.min(52, INNER_WIDTH / members.length)
  return members.flatMap(({ name, role, status, term }, i) => {
    const [x, y, width] = [Math.round(PAD + (i + 0.5) * pitch - 3), 28, Math.round(pitch - 6)]
    const isDown = status === 'down'
    const fill = role === 'leader' && !isDown ? termFillColor(term) : null
    return [
      shapeMark('member', boxPath({ x: -width / 2, y: -15, width, height: 30 }, 15), {
        x,
        y,
        fill,
        stroke: fill === null ? 'l3' : 'i1',
        dash: isDown ? [3, 3] : [],
      }),
      textMark('member', name, {
        x,
        y: y + 5,
        weight: 660,
        fill: isDown ? 'i3' : fill === null ? 'i1' : 'on-fill',
      }),
      ...(isDown ? [shapeMark('member', 'M-12 9L12 -9', { x, y, stroke: 'i3' })] : []),
    ]
  })
}
