// Flags that several commands share, in the format of `CliCommandSpec.options`.
import { LANGS } from '../../base/lang.ts'

export const JSON_FLAG = { '--json': 'print the result as JSON' }
export const LANG_FLAG = { '--lang <code>': `language: ${LANGS.join(', ')}` }

/** Flags that describe a new run. */
export const RUN_FLAGS = {
  '--script <file>': 'lab script to play',
  '--seed <n>': 'random seed (default: 1)',
  '--members <n>': 'cluster size, 1 to 9 (default: 3)',
  '--release <version>': 'etcd release, such as 3.6 or 3.5.12 (default: the newest)',
  '--set <key=value>': 'change a cluster setting; repeatable',
}

/** Flags that start a run from real data directories. */
export const DATA_DIR_FLAGS = {
  '--data-dir <path>': 'start from a real data directory, archive or snapshot; repeatable',
  '--force-new-cluster <name>': 'with --data-dir: start this member as a new one-member cluster',
}
