import { readFileSync } from 'node:fs'

import { describeDiagnosedCluster } from '../../web/i18n/diagnosis-summary.ts'
import { createCatalogTranslator } from '../../web/i18n/translator.ts'
import { diagnosePastedText } from '../../model/diagnose/diagnose-text.ts'
import {
  diagnosedMemberName,
  summarizeDiagnosedCluster,
  type PastedTextDiagnosis,
} from '../../model/diagnose/diagnosis.ts'
import { adviceContextOf, adviceForKnownError } from '../../model/advice/known-error-advice.ts'
import { describeAdviceStep, formatAdviceSteps } from '../../web/i18n/advice.ts'
import { KNOWN_ERRORS } from '../../model/diagnose/known-errors.ts'
import { usageError, type CommandIo } from './io.ts'

/**
 * Runs `inspect --text FILE` (`-` for stdin), which diagnoses etcdctl output, a log, an error message or an alert name.
 */
export function inspectTextCommand(path: string, json: boolean, io: CommandIo): number {
  let text: string
  try {
    text = readFileSync(path === '-' ? 0 : path, 'utf8')
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'it failed'
    return usageError(io, `${path}: it cannot be read (${code})`)
  }
  const diagnosis = diagnosePastedText(text)
  if (!diagnosis.ok) {
    const problem = t(diagnosis.error)
    if (json) io.out(`${JSON.stringify({ problem })}\n`)
    io.err(`etcdscope: ${problem}\n`)
    return 1
  }
  io.out(
    json
      ? `${JSON.stringify(diagnosisToJson(diagnosis.value), null, 2)}\n`
      : formatDiagnosis(diagnosis.value),
  )
  return 0
}

function diagnosisToJson(diagnosis: PastedTextDiagnosis): unknown {
  const { voters, quorum, up, leader, behind, releases } = summarizeDiagnosedCluster(diagnosis)
  const spare = Math.max(0, up - quorum)
  return {
    cluster: {
      voters,
      quorum,
      up,
      may_fail: spare,
      leader: leader === null ? null : diagnosedMemberName(leader),
      releases,
    },
    members: diagnosis.members.map((member, i) => ({ ...member, behind: behind[i] ?? null })),
    sayings: diagnosis.knownErrors.map(({ id, line, times }) => ({
      id,
      line,
      times,
      means: t(`says-${id}`),
      scene: KNOWN_ERRORS[id].scene,
      next: KNOWN_ERRORS[id].nextCommands,
      steps: adviceForKnownError(id, adviceContextOf(diagnosis)).map((step) => ({
        ...step,
        text: describeAdviceStep(step),
      })),
    })),
  }
}

const t = createCatalogTranslator('diagnosis', 'en')

function formatDiagnosis(diagnosis: PastedTextDiagnosis): string {
  const { behind, leader } = summarizeDiagnosedCluster(diagnosis)
  const members = diagnosis.members.map((member, i) => {
    const lag = behind[i] ?? null
    const state = [
      member.version ?? '',
      member === leader ? t('leader') : '',
      member.learner ? t('learner') : '',
      member.responds === false ? t('silent') : lag === null ? '' : t('behind', { n: lag }),
    ]
    return `  ${diagnosedMemberName(member)}  ${state.filter((word) => word !== '').join(', ')}`.trimEnd()
  })
  const parts = [
    [...describeDiagnosedCluster(diagnosis, t), ...members],
    ...diagnosis.knownErrors.map(({ id, line, times }) => [
      t(`says-${id}`),
      `  ${line}${times > 1 ? ` (${t('times', { n: times })})` : ''}`,
      ...KNOWN_ERRORS[id].nextCommands.map((command) => `  $ ${command}`),
      ...formatAdviceSteps(adviceForKnownError(id, adviceContextOf(diagnosis))),
    ]),
  ]
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n')
}
