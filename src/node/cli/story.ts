import { existsSync, readFileSync } from 'node:fs'

import type { Lang } from '../../base/lang.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { checkStory, type StoryCheck } from '../../sim/story/check-story.ts'
import { plain } from '../../web/i18n/part.ts'
import { proseParts } from '../../web/i18n/prose-parts.ts'
import { findPage } from '../../model/story/guide.ts'
import { faultText } from '../../model/story/page.ts'
import { sourceOf } from '../../model/story/source.ts'
import type { PlayedSaid } from '../../model/story/story.ts'
import { flagOf, type Args, releaseFlag, wholeFlag } from './args.ts'
import { badUsage, type Io } from './io.ts'
import { readGuide } from './our-pages.ts'

/** `etcdscope story`: plays Markdown pages, and holds everything that they say against their runs. Without a file or a name, all of ours. */
export function storyCommand(args: Args, io: Io): number {
  const shift = wholeFlag(args, 'seed-shift', 0, Number.MAX_SAFE_INTEGER - 1000)
  if (!shift.ok) return badUsage(io, shift.error)
  const release = releaseFlag(args)
  if (!release.ok) return badUsage(io, release.error)
  const { positional, flags } = args
  const lang = flagOf(args, 'lang') ?? 'en'
  if (lang !== 'en' && lang !== 'zh') return badUsage(io, '--lang is en or zh')
  const files = positional.length > 0 ? positional : [...readGuide(lang).cards.keys()]
  const texts = files.map((file) => readText(file, lang))
  const unread = texts.find((text) => !text.ok)
  if (unread?.ok === false) return badUsage(io, unread.error)
  const how = {
    seed: 1 + (shift.value ?? 0),
    proves: !flags.has('quick'),
    ...(release.value !== null && { release: release.value }),
  }
  const rows = files.map((file, i) => {
    const text = texts[i]
    const check = checkStory(text?.ok === true ? text.value : '', how)
    if (!flags.has('json')) io.out(human(file, check, how.proves))
    return { file, check }
  })
  if (flags.has('json'))
    io.out(`${JSON.stringify({ stories: rows.map(({ file, check }) => json(file, check, how.proves)) })}\n`)
  return rows.every(({ check }) => check.fault === null) ? 0 : 1
}

/** A file, or one of our pages by its name. */
function readText(file: string, lang: Lang): Result<string> {
  if (/^[\w-]+$/.test(file) && !existsSync(file)) {
    const guide = readGuide(lang)
    const card =
      guide.cards.get(file) ?? guide.cards.get(`lesson-${file}`) ?? guide.cards.get(`exercise-${file}`)
    const found = card === undefined ? findPage(guide, sourceOf(file)) : ok(card)
    return found.ok ? ok(found.value.text) : found
  }
  try {
    return ok(readFileSync(file, 'utf8'))
  } catch {
    return refuse(`${file} cannot be read`)
  }
}

function human(file: string, { title, lang, fault, told, has }: StoryCheck, proves: boolean): string {
  const lines = told.map((one) => {
    const { say, note } = words(one, lang)
    const checks = one.checks.map((check) => `\n              ✓ ${check}`).join('')
    return `  line ${String(one.line).padStart(3)}  ${seconds(one).toFixed(2).padStart(7)} s  ${'answers' in one || fault !== null ? '' : '↳ '}${say}${note === '' ? '' : `\n              ${note}`}${checks}\n`
  })
  const state = fault === null ? 'ok' : 'BROKEN'
  const wrong = fault === null ? '' : `  ${faultText(fault)}\n`
  return `${state.padEnd(6)} ${file}  ${title}\n${lines.join('')}${wrong}${proves && fault === null && has.decidingLine ? '  ✓ it breaks without each line that decides\n' : ''}`
}

function json(
  file: string,
  { title, lang, fault, told, seedsSkipped, has }: StoryCheck,
  proves: boolean,
): object {
  const isProved = proves && fault === null
  return {
    file,
    title,
    passed: fault === null,
    ...(fault === null ? {} : { error: { line: fault.line, text: fault.text } }),
    seedsSkipped,
    ...(isProved && has.decidingLine && { needsItsLine: true }),
    ...(isProved && has.nearMiss && { nearMissStaysFalse: true }),
    ...(isProved && has.remedy && { endsWithItsRemedy: true }),
    stops: told.map((one) => ({
      line: one.line,
      at: seconds(one),
      ...words(one, lang),
      checks: one.checks.map((text) => ({ text, ok: true })),
    })),
  }
}

function words(
  { say, note, facts }: PlayedSaid,
  lang: StoryCheck['lang'],
): { readonly say: string; readonly note: string } {
  return { say: plain(proseParts(say, facts, lang)), note: plain(proseParts(note ?? [], facts, lang)) }
}

function seconds({ pos }: PlayedSaid): number {
  return pos.at / 1_000_000
}
