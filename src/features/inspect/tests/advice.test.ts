import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { LANGS } from '../../../base/lang.ts'
import { byteSourceFromArray } from '../../../base/byte-source.ts'
import { extractIfArchive } from '../../../etcd/datadir/archive.ts'
import { openDataDirs } from '../worker/analysis/inspect.ts'
import { buildRecoveryPlan } from '../worker/analysis/recovery-plan.ts'
import { adviceForWarning } from '../i18n/inspect-report.ts'
import { buildInspectOverview } from '../worker/opened-view.ts'
import { type AdviceContext, type AdviceStep, buildAdvice } from '../model/advice.ts'
import { REMEDIES, type RemedyId, RISKS } from '../model/remedies.ts'
import { describeAdviceStep } from '../i18n/advice.ts'
import { inspectTexts } from '../i18n/inspect.ts'
import { createCatalogTranslator } from '../../../web/i18n/translator.ts'
import { loadTranslations } from '../../../web/i18n/texts.ts'

const REMEDY_IDS = Object.keys(REMEDIES) as RemedyId[]
const CONTEXTS = ([null, '3.4', '3.5.5', '3.7.4'] as const).flatMap((release) =>
  [null, 1, 3].map((voters): AdviceContext => ({ release, voters })),
)
const DESTRUCTIVE_COMMAND =
  /member remove|force-new-cluster|snapshot restore|etcdctl (compact|defrag|del|check perf)|auth (dis|en)able|\b(rm|mv) /

const riskOf = ({ id }: Pick<AdviceStep, 'id'>): number => RISKS.indexOf(REMEDIES[id].risk)
const BACKUP = RISKS.indexOf('backup')
const idsOf = (steps: readonly AdviceStep[]): readonly RemedyId[] => steps.map(({ id }) => id)

test('all advice is ordered by risk, backs up first, and covers a single-member cluster', () => {
  for (const context of CONTEXTS) {
    // Advice for data dirs is some choice of remedies, so try every pair.
    const all = REMEDY_IDS.flatMap((a) => REMEDY_IDS.map((b) => buildAdvice([a, b], context)))
    const unsafe = all.filter((steps) => {
      const risks = steps.map(riskOf)
      const text = steps.map((step) => describeAdviceStep(step)).join(' ')
      const needsOthers = steps.some(({ commands }) => /member (remove|add)|force-new/.test(commands.join()))
      return (
        risks.some((risk, i) => risk < (risks[i - 1] ?? 0)) ||
        (Math.max(...risks) > BACKUP && !text.includes('copy its data directory')) ||
        (needsOthers && context.voters === 1) ||
        (needsOthers && context.voters === null && !/only (one )?member/.test(text))
      )
    })
    expect(unsafe.map(idsOf)).toEqual([])
  }
})

test('destructive advice occurs only in remedies that declare their risk', () => {
  const harmless = REMEDY_IDS.filter((id) => riskOf({ id }) <= BACKUP).flatMap((id) => REMEDIES[id].commands)
  expect(harmless.filter((command) => DESTRUCTIVE_COMMAND.test(command))).toEqual([])
})

test('advice mentions a known bug only to releases that may have it', () => {
  const bugsAt = (release: AdviceContext['release']) =>
    buildAdvice(['defragment'], { release, voters: 3 }).at(-1)?.bugs
  expect(bugsAt('3.5.5')).toEqual({
    issues: [14685, 18842],
    affected: [['3.5.0', '3.5.16']],
    fixed: ['3.5.17'],
  })
  expect(bugsAt('3.5.10')?.issues).toEqual([18842])
  expect(bugsAt(null)?.fixed).toEqual(['3.4.35', '3.5.17'])
  expect(bugsAt('3.5.17')).toBeNull()
})

test.each([
  ['log-zeroed-35', ['copy-data-dir', 'restore-db', 'restore-backup']],
  ['one-of-three-37', ['start-others', 'copy-data-dir', 'force-new-cluster']],
  ['one-db-of-three-damaged-36', ['copy-data-dir', 'replace-member']],
])('the advice for %s fits its cluster, and its recovery plan starts with a copy', (name, expected) => {
  const bytes = readFileSync(new URL(`../../../../tests/fixtures/started/${name}.tar.gz`, import.meta.url))
  const files = extractIfArchive(name, byteSourceFromArray(bytes))
  const opened = openDataDirs(files.ok ? files.value : [])
  if (!opened.ok) throw new Error(opened.error)
  const report = buildInspectOverview(opened.value)
  const t = createCatalogTranslator(inspectTexts, 'en')
  const [first] = (report.verdict?.warnings ?? []).map((warning) => adviceForWarning(warning, report, t))
  expect(idsOf(first?.steps ?? [])).toEqual(expected)
  expect(buildRecoveryPlan(opened.value)?.steps[0]?.action).toBe('keep')
})

test('3.4 restores with etcdctl, because it has no etcdutl', () => {
  const steps = buildAdvice(['replace-member', 'force-new-cluster', 'restore-db'], {
    release: '3.4.23',
    voters: 1,
  })
  expect(idsOf(steps)).toEqual(['copy-data-dir', 'restore-db', 'restore-backup'])
  expect(steps[1]?.commands[0]).toMatch(/^etcdctl snapshot restore/)
})

test('a two-member cluster resyncs its damaged member before anything that needs a majority or loses writes', () => {
  const stepsFor = (voters: number | null) =>
    idsOf(buildAdvice(['replace-member', 'force-new-cluster'], { release: null, voters }))
  expect(stepsFor(2)).toEqual(['copy-data-dir', 'resync-member', 'replace-member', 'force-new-cluster'])
  expect([null, 1, 3].map((voters) => stepsFor(voters).includes('resync-member'))).toEqual([
    true,
    false,
    false,
  ])
})

test('each step has its own text in every language', async () => {
  await Promise.all(LANGS.map(loadTranslations))
  const texts = LANGS.flatMap((language) =>
    REMEDY_IDS.map((id) => describeAdviceStep({ id, commands: [], bugs: null }, language)),
  )
  expect(new Set(texts).size).toBe(texts.length)
})
