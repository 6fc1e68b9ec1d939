import {
  diagnosedMemberName,
  summarizeDiagnosedCluster,
  type PastedTextDiagnosis,
} from '../../model/diagnose/diagnosis.ts'
import type { CatalogTranslator } from './catalog.ts'

export type DiagnosisTranslator = CatalogTranslator<'diagnosis'>

/** Fraction of the quota at which a db is reported as nearly full. */
const NEARLY_FULL = 0.8

/**
 * Describes a diagnosed cluster, most important sentence first: its leader, how many more members can fail, and any
 * problems.
 */
export function describeDiagnosedCluster(
  diagnosis: PastedTextDiagnosis,
  t: DiagnosisTranslator,
): readonly string[] {
  const { members } = diagnosis
  if (members.length === 0) return []
  const { voters, quorum, up, leader, deposed, knowsLeader, isSingleMemberReport, releases } =
    summarizeDiagnosedCluster(diagnosis)
  const spare = up - quorum
  const hasResponses = members.some(({ responds }) => responds === true)
  const [only] = isSingleMemberReport ? members : []
  const first =
    only !== undefined && only.responds !== false
      ? t('one', { name: diagnosedMemberName(only), leads: only.leads })
      : spare < 0
        ? t('noMajority', { up, voters, quorum })
        : !hasResponses
          ? t('listed', { voters, spare })
          : knowsLeader && leader === null
            ? t('noLeader', { up, voters })
            : t('lives', { spare, leader: leader === null ? null : diagnosedMemberName(leader) })
  const full = members.flatMap((member) => {
    const share = (member.dbSize ?? 0) / (member.quota ?? Infinity)
    return share < NEARLY_FULL
      ? []
      : [t('nearlyFull', { name: diagnosedMemberName(member), percent: Math.round(100 * share) })]
  })
  const noSpace = diagnosis.knownErrors.some(({ id }) => id === 'no-space') ? [t('full')] : []
  const stuck = deposed.map((member) => t('deposed', { name: diagnosedMemberName(member) }))
  // The leader of the newer term is missing from the pasted text, so the member count would be wrong.
  const isIncomplete =
    leader === null && deposed.length > 0 && members.every(({ responds }) => responds !== false)
  return [
    ...noSpace,
    ...(isIncomplete ? [] : [first]),
    ...stuck,
    ...(releases.length > 1 ? [t('mixed', { releases })] : []),
    ...full,
  ]
}
