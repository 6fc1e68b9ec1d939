import { expect, it } from 'vitest'
import type { ReleaseName } from '../../model/releases/releases.ts'
import { parseServerFlags } from './server-command.ts'

const NONE: Readonly<Record<string, string>> = {}

// The expected errors were recorded from etcd 3.4.23 and 3.7.1.
it.each<[ReleaseName, string, Readonly<Record<string, string>>, string, number]>([
  ['3.7', '--foo=1', NONE, 'flag provided but not defined: -foo', 2],
  ['3.7', '--name', NONE, 'flag needs an argument: -name', 2],
  [
    '3.4',
    '--initial-cluster-state later',
    NONE,
    'invalid value "later" for flag -initial-cluster-state: invalid value',
    2,
  ],
  [
    '3.7',
    '--initial-advertise-peer-urls 127.0.0.1:2380',
    NONE,
    'invalid value "127.0.0.1:2380" for flag -initial-advertise-peer-urls: parse "127.0.0.1:2380": first path segment in URL cannot contain colon',
    2,
  ],
  [
    '3.7',
    '--force-new-cluster=maybe',
    NONE,
    'invalid boolean value "maybe" for -force-new-cluster: parse error',
    2,
  ],
  ['3.4', 'now', NONE, "error verifying flags, 'now' is not a valid flag. See 'etcd --help'.", 1],
  ['3.7', 'now', NONE, 'failed to verify flags: "now" is not a valid flag', 1],
  [
    '3.4',
    '',
    { FORCE_NEW_CLUSTER: 'maybe' },
    'error verifying flags, invalid value "maybe" for ETCD_FORCE_NEW_CLUSTER: parse error. See \'etcd --help\'.',
    1,
  ],
  [
    '3.7',
    '',
    { INITIAL_CLUSTER_STATE: 'later' },
    'failed to verify flags: invalid value "later" for ETCD_INITIAL_CLUSTER_STATE: invalid value',
    1,
  ],
  // A command line that worked for years fails after an upgrade.
  [
    '3.7',
    '--experimental-initial-corrupt-check=true',
    NONE,
    'flag provided but not defined: -experimental-initial-corrupt-check',
    2,
  ],
])('etcd %s rejects "%s" with its real error message', (release, line, variables, text, exit) => {
  const argv = line.split(' ').filter((word) => word !== '')
  expect(parseServerFlags(argv, new Map(Object.entries(variables)), release)).toEqual({
    ok: false,
    text,
    exit,
  })
})

it('reads an ETCD_ variable as its flag, and accepts a flag that only older releases have', () => {
  const variables = new Map([
    ['INITIAL_CLUSTER_TOKEN', 'blue'],
    ['FOO', 'passed over'],
  ])
  const argv = ['-name=n2', '--experimental-initial-corrupt-check', '--force-new-cluster']
  const line = parseServerFlags(argv, variables, '3.6')
  expect(line.ok && Object.fromEntries(line.flags)).toEqual({
    name: 'n2',
    'experimental-initial-corrupt-check': 'true',
    'force-new-cluster': 'true',
    'initial-cluster-token': 'blue',
  })
})

it('prints the version and exits for --version', () => {
  expect(parseServerFlags(['--version'], new Map(), '3.6.8')).toEqual({
    ok: false,
    text: 'etcd Version: 3.6.8',
    exit: 0,
  })
})
