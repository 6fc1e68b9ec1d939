import { err, ok, type Result } from '../../base/result.ts'
import { defaultClusterConfig, type ClusterConfig } from '../recording/config.ts'
import { initialMemberUrls } from '../recording/default-members.ts'
import { memberNamesOf, formatLogTable, formatLogTableError, parseLogTable, type LogTable } from './table.ts'

/** Turns the preset "as in the paper" on or off (guide/en/raft-paper.md). Turning it off also drops any given logs. */
export function configWithPaper(config: ClusterConfig, isOn: boolean): ClusterConfig {
  if (isOn === (config.paper === true)) return config
  if (isOn) return { ...config, preVote: false, checkQuorum: false, paper: true }
  const { paper: _paper, logs: _logs, ...rest } = config
  return { ...rest, preVote: defaultClusterConfig(1, config.release).preVote, checkQuorum: true }
}

/** Makes a cluster start from a table, with one member per row and no background writes. Fails with a sentence that names the row. */
export function configWithLogs(config: ClusterConfig, text: string): Result<ClusterConfig> {
  const table = parseLogTable(text.replace(/^(["'])(.*)\1$/s, '$2'))
  if (!table.ok) return err(`logs: ${formatLogTableError(table.error).slice(0, -1)}`)
  const initialCluster = memberNamesOf(table.value).map((name, i) => ({ name, ...initialMemberUrls(i + 1) }))
  return ok({
    ...configWithPaper(config, true),
    initialCluster,
    workload: 0,
    logs: formatLogTable(table.value, ';'),
  })
}

/** Returns the table that a valid config starts from, or null. Its rows are in the order of `initialCluster`. */
export function getGivenLogs({ logs }: ClusterConfig): LogTable | null {
  const table = logs === undefined ? null : parseLogTable(logs)
  return table?.ok === true ? table.value : null
}

/** Returns why a config's `logs` or `paper` do not fit its other settings, or null. */
export function validateGivenLogs(config: ClusterConfig): string | null {
  if (config.paper === true && config.dataDirs !== undefined)
    return 'a cluster from data directories cannot be as in the paper'
  if (config.logs === undefined) return null
  const given = configWithLogs(config, config.logs)
  if (!given.ok) return given.error
  const namesOf = ({ initialCluster }: ClusterConfig): string =>
    JSON.stringify(initialCluster.map(({ name }) => name))
  return config.paper === true && getGivenLogs(config) !== null && namesOf(given.value) === namesOf(config)
    ? null
    : 'logs decides the members and implies paper=true, so neither can be changed'
}
