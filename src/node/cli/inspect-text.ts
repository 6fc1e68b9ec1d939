import { closeSync, readFileSync, statSync } from 'node:fs'

import { type ByteSource, byteSourceFromArray } from '../../base/byte-source.ts'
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
import { readTextFiles, selectTextFiles, type SourceFile } from '../../worker/inspect/read-text-files.ts'
import { openFileByteSource } from './file-source.ts'
import { formatLogDiagnosis, logReportToJson } from './log-diagnosis.ts'
import { usageError, type CommandIo } from './io.ts'

/**
 * Runs `inspect --text FILE…` (`-` for stdin), which diagnoses server logs, etcdctl output, an error message or an alert
 * name. Files may be gzipped, and are read in slices.
 */
export function inspectTextCommand(paths: readonly string[], json: boolean, io: CommandIo): number {
  const fail = (problem: string): number => {
    if (json) io.out(`${JSON.stringify({ problem })}\n`)
    io.err(`etcdscope: ${problem}\n`)
    return 1
  }
  const open: number[] = []
  try {
    const files: SourceFile[] = []
    for (const path of paths) {
      const source = openText(path, open)
      if (typeof source === 'string') return usageError(io, `${path}: it cannot be read (${source})`)
      // The content decides, whatever the file is called.
      if (selectTextFiles([{ path: 'text', source }]).length === 0) return fail(`${path} is not a text file.`)
      files.push({ path, source })
    }
    for (const progress of readTextFiles(files)) {
      if (!progress.ok) return fail(progress.error)
      if (progress.value.state !== 'done') continue
      const { report, text } = progress.value
      const pasted = diagnosePastedText(text, report)
      if (!pasted.ok && report === null) return fail(t(pasted.error))
      const found = pasted.ok ? pasted.value : { members: [], knownErrors: [], loggedVersions: [] }
      if (json) {
        const diagnosis = report === null ? undefined : logReportToJson(report)
        io.out(`${JSON.stringify({ diagnosis, ...diagnosisToJson(found) }, null, 2)}\n`)
      } else {
        const parts = [
          report === null ? '' : formatLogDiagnosis(report),
          pasted.ok ? formatDiagnosis(found) : '',
        ]
        io.out(parts.filter((part) => part !== '').join('\n'))
      }
    }
    return 0
  } finally {
    for (const file of open) closeSync(file)
  }
}

/** Opens a file, or reads a pipe to its end. Returns the error code if that fails. */
function openText(path: string, open: number[]): ByteSource | string {
  try {
    if (path !== '-' && statSync(path).isFile()) return openFileByteSource(path, open)
    return byteSourceFromArray(readFileSync(path === '-' ? 0 : path))
  } catch (error) {
    return error instanceof Error && 'code' in error ? String(error.code) : 'it failed'
  }
}

function diagnosisToJson(diagnosis: PastedTextDiagnosis): object {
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
