/**
 * Generates random etcdctl and etcdutl command lines, both valid and invalid. Each generator builds a session case
 * (`tests/support/etcdctl-transcript/etcdctl-case.ts`) from an RNG and the session state
 * `{ endpoints, peers, leases, members, isAuthEnabled }`.
 */
const KEYS = ['a', 'ab', 'b', 'c', 'app/x', 'app/y', 'ключ', 'l1\nl2', 'q"q']
const VALUES = ['1', '2', 'red', '', 'значение', 'l1\nl2\n', 'two words', '\\x', '<&>', 'x'.repeat(300)]
const FORMATS = ['json', 'fields', 'table']

/** Output formats that print the id of a new lease, which later commands need. */
const GRANT_FORMATS = [[], ['--write-out=simple'], ['-w', 'json'], ['-w', 'fields']]

const format = (rng) => {
  if (rng.chance(1, 2)) return rng.pick([[], [], ['--write-out=simple']])
  const name = rng.chance(1, 30) ? 'yaml' : rng.pick(FORMATS)
  return rng.pick([['-w', name], [`--write-out=${name}`], [`-w${name}`]])
}
const hex = (rng) => (rng.chance(1, 8) ? ['--hex'] : [])
/** Includes each flag independently with a probability of 1 in `of`. */
const maybeFlags = (rng, of, ...flags) => flags.flatMap((flag) => (rng.chance(1, of) ? [flag].flat() : []))
const key = (rng) => (rng.chance(1, 25) ? '' : rng.pick(KEYS))
const span = (rng) =>
  rng.pick([[key(rng)], [key(rng)], [rng.pick(['a', 'app/', '']), '--prefix'], [key(rng), '--from-key']])
const revision = (rng) => String(rng.between(-1, 40))
const lease = (rng, { leases }) => (leases.length === 0 || rng.chance(1, 12) ? '123' : rng.pick(leases))

const CREDENTIALS = ['root:rt', 'alice:pw', 'bob:pw']
const user = (rng) => rng.pick(CREDENTIALS).split(':')[0]
const role = (rng) => rng.pick(['r1', 'r1', 'r2', 'root'])

const GENERATORS = {
  put: [
    14,
    (rng, now) => ({
      args: [
        'put',
        key(rng),
        ...(rng.chance(1, 12) ? [] : [rng.pick(VALUES)]),
        ...maybeFlags(rng, 6, '--prev-kv', `--lease=${lease(rng, now)}`, '--ignore-lease'),
        ...maybeFlags(rng, 15, '--ignore-value', 'one more', '--lease=xyz'),
        ...format(rng),
        ...hex(rng),
      ],
      stdin: rng.pick(VALUES),
    }),
  ],
  get: [
    22,
    (rng) => ({
      args: [
        'get',
        ...(rng.chance(1, 6) ? [key(rng), key(rng)] : span(rng)),
        ...maybeFlags(
          rng,
          7,
          '--keys-only',
          ['--limit', String(rng.between(0, 4))],
          `--rev=${revision(rng)}`,
        ),
        ...maybeFlags(rng, 7, ['--order', rng.pick(['ASCEND', 'descend', 'x'])]),
        ...maybeFlags(rng, 7, ['--sort-by', rng.pick(['CREATE', 'KEY', 'MODIFY', 'VALUE', 'VERSION', 'y'])]),
        ...maybeFlags(
          rng,
          12,
          '--count-only',
          '--print-value-only',
          `--consistency=${rng.pick(['l', 's', 'x'])}`,
        ),
        ...maybeFlags(rng, 14, `--min-mod-rev=${revision(rng)}`, `--max-mod-rev=${revision(rng)}`),
        ...maybeFlags(rng, 14, `--min-create-rev=${revision(rng)}`, `--max-create-rev=${revision(rng)}`),
        ...maybeFlags(rng, 25, '--prefix', '--from-key', '--stream'),
        ...format(rng),
        ...hex(rng),
      ],
    }),
  ],
  del: [
    7,
    (rng) => ({
      args: [
        'del',
        ...(rng.chance(1, 5) ? [key(rng), key(rng), ...maybeFlags(rng, 2, '--range')] : span(rng)),
        ...maybeFlags(rng, 4, '--prev-kv'),
        ...maybeFlags(rng, 20, 'one more', '--range'),
        ...format(rng),
      ],
    }),
  ],
  txn: [8, (rng) => ({ args: ['txn', ...maybeFlags(rng, 4, '-i'), ...format(rng)], stdin: txn(rng) })],
  compaction: [
    2,
    (rng) => ({
      args: [
        rng.pick(['compaction', 'compact']),
        rng.chance(1, 8) ? 'x' : String(rng.between(0, 30)),
        ...maybeFlags(rng, 4, '--physical'),
        ...format(rng),
      ],
    }),
  ],
  watch: [2, watch],
  'lease grant': [
    4,
    (rng) => ({
      args: ['lease', 'grant', rng.chance(1, 8) ? rng.pick(['-1', 'x']) : '600', ...rng.pick(GRANT_FORMATS)],
      grants: true,
    }),
  ],
  lease: [
    9,
    (rng, now) => ({
      args: [
        'lease',
        ...rng.pick([
          ['revoke', lease(rng, now)],
          ['timetolive', lease(rng, now), ...maybeFlags(rng, 2, '--keys')],
          ['timetolive', lease(rng, now), ...maybeFlags(rng, 2, '--keys')],
          ['keep-alive', '--once', lease(rng, now)],
          ['list'],
          ['list'],
          ['revoke'],
        ]),
        ...format(rng),
        ...hex(rng),
      ],
    }),
  ],
  'member list': [
    4,
    (rng) => ({
      args: [
        'member',
        'list',
        ...maybeFlags(rng, 8, `--consistency=${rng.pick(['l', 's', 'x'])}`),
        ...format(rng),
        ...hex(rng),
      ],
    }),
  ],
  member: [
    5,
    (rng, now) => ({
      args: [
        'member',
        ...rng.pick([
          [
            'add',
            'new',
            `--peer-urls=${rng.pick([...now.peers, '127.0.0.1:7', 'http://x', 'ftp://a:1', ''])}`,
          ],
          ['add', ...maybeFlags(rng, 2, 'one', 'two')],
          ['remove', rng.pick(['1234', 'xyz'])],
          ['promote', rng.pick(['1234', now.members[0]])],
          ['update', rng.pick(['1234', now.members[1]]), `--peer-urls=${now.peers[1]}`],
          ['update', '1234'],
        ]),
        ...format(rng),
      ],
    }),
  ],
  endpoint: [
    12,
    (rng, now) => ({
      args: [
        'endpoint',
        rng.pick(['status', 'status', 'health', 'hashkv']),
        ...maybeFlags(rng, 4, '--cluster'),
        ...format(rng),
        ...hex(rng),
      ],
      endpoints: rng.pick([now.endpoints, now.endpoints, now.endpoints.slice(0, 1)]),
    }),
  ],
  'endpoint hashkv': [
    2,
    (rng) => ({ args: ['endpoint', 'hashkv', `--rev=${revision(rng)}`, ...format(rng)] }),
  ],
  maintenance: [
    5,
    (rng) => ({
      args: [
        ...rng.pick([
          ['alarm', 'list'],
          ['alarm', 'disarm'],
          ['defrag'],
          ['defrag', '--cluster'],
          ['version'],
        ]),
        ...format(rng),
        ...maybeFlags(rng, 15, 'one'),
      ],
    }),
  ],
  'move-leader': [
    1,
    (rng, now) => ({
      args: ['move-leader', ...maybeFlags(rng, 1, rng.pick([...now.members, '1234', 'x'])), ...format(rng)],
      endpoints: now.endpoints,
    }),
  ],
  auth: [
    2,
    (rng) => ({
      args: [
        'auth',
        rng.pick(['status', 'enable', 'enable', 'disable']),
        ...format(rng),
        ...maybeFlags(rng, 10, 'one'),
      ],
    }),
  ],
  'user add': [3, (rng) => ({ args: ['user', 'add', rng.pick(CREDENTIALS), ...format(rng)] })],
  user: [
    6,
    (rng) => ({
      args: [
        'user',
        ...rng.pick([
          ['add', 'cn', '--no-password'],
          ['get', user(rng), ...maybeFlags(rng, 2, '--detail')],
          ['list'],
          ['grant-role', user(rng), role(rng)],
          ['grant-role', user(rng), role(rng)],
          ['revoke-role', user(rng), role(rng)],
          ['passwd', user(rng), '--interactive=false'],
          ['delete', user(rng)],
          ['get'],
        ]),
        ...format(rng),
      ],
      stdin: 'pw\n',
    }),
  ],
  role: [
    6,
    (rng) => ({
      args: [
        'role',
        ...rng.pick([
          ['add', role(rng)],
          ['add', role(rng)],
          ['get', role(rng)],
          ['list'],
          ['grant-permission', role(rng), rng.pick(['read', 'write', 'readwrite', 'x']), ...span(rng)],
          ['grant-permission', role(rng), rng.pick(['read', 'write', 'readwrite']), key(rng), key(rng)],
          ['revoke-permission', role(rng), ...span(rng)],
          ['delete', role(rng)],
          ['get'],
        ]),
        ...format(rng),
      ],
    }),
  ],
  'snapshot save': [
    2,
    (rng) => ({ args: ['snapshot', 'save', ...maybeFlags(rng, 1, rng.pick(['one.db', 'two.db']))] }),
  ],
  files: [
    6,
    (rng) => ({
      tool: rng.chance(1, 4) ? 'etcdctl' : 'etcdutl',
      args: [
        ...rng.pick([
          ['snapshot', 'status', rng.pick(['one.db', 'two.db', 'none.db', 'back/member/snap/db'])],
          ['snapshot', 'status', 'one.db'],
          restore(rng),
          ['hashkv', 'two.db', ...maybeFlags(rng, 3, `--rev=${revision(rng)}`)],
          ['defrag', ...maybeFlags(rng, 1, ['--data-dir', 'back'])],
          ['version'],
        ]),
        ...format(rng),
      ],
    }),
  ],
  odd: [
    5,
    (rng) => ({
      args: rng.pick([
        ['frob'],
        ['ge', 'a'],
        ['comp', '3'],
        ['gett', 'a'],
        ['get'],
        ['get', 'a', '--frob'],
        ['get', 'a', '-x'],
        ['get', 'a', '--limit=x'],
        ['get', 'a', '-w'],
        ['put', '--help'],
        ['del', '-h'],
        ['alarm'],
        ['member', 'frob'],
        ['lease', '--help'],
        ['endpoint', 'health', '--help'],
        ['snapshot', 'status', '--help'],
        ['help', 'txn'],
        ['help', 'frob'],
        ['--help'],
        ['--command-timeout=x', 'get', 'a'],
        [],
      ]),
    }),
  ],
}

function restore(rng) {
  const peer = 'http://127.0.0.1:2380'
  return [
    'snapshot',
    'restore',
    'one.db',
    ...maybeFlags(rng, 1, ['--data-dir', rng.pick(['back', 'back', 'b2', 'b3'])]),
    ...maybeFlags(rng, 2, [
      '--name',
      'm1',
      '--initial-cluster',
      `m1=${peer}`,
      '--initial-advertise-peer-urls',
      peer,
    ]),
    ...maybeFlags(rng, 6, '--skip-hash-check', ['--bump-revision', '100'], '--mark-compacted'),
  ]
}

/**
 * Returns random stdin for `etcdctl txn`: comparisons, success operations and failure operations, occasionally
 * malformed.
 */
function txn(rng) {
  const compare = () =>
    `${rng.pick(['ver', 'version', 'create', 'c', 'mod', 'm'])}("${rng.pick(['a', 'b'])}") ${rng.pick(['=', '<', '>', '!='])} "${rng.below(9)}"`
  const value = () => `${rng.pick(['val', 'value'])}("a") ${rng.pick(['=', '>'])} "${rng.pick(['1', 'red'])}"`
  const ops = () =>
    rng.pick([
      'put a 1',
      'put b "two words"',
      "put c 'x'",
      'get a',
      'get app/ --prefix --keys-only',
      'del b',
      'del app/x --prev-kv',
      'del a c --range',
    ])
  const wrong = () =>
    rng.pick(['put', 'frob a', 'get a --frob', 'ver("a" = "1"', 'ver("a") ~ "1"', 'del a c'])
  const part = (draw) =>
    Array.from({ length: rng.below(3) }, () => `${rng.chance(1, 25) ? wrong() : draw()}\n`).join('')
  return `${part(rng.chance(1, 3) ? value : compare)}\n${part(ops)}\n${part(ops)}\n`
}

/** Returns a random watch command, with writes to run while it is open. */
function watch(rng) {
  return {
    args: [
      'watch',
      ...rng.pick([['a'], ['a', 'c'], ['app/', '--prefix'], ['']]),
      ...maybeFlags(rng, 3, '--prev-kv', `--rev=${rng.between(1, 12)}`),
      ...format(rng),
    ],
    during: ['put a 1', 'put app/x 2', 'del a'],
    exit: 'interrupted',
  }
}

const WEIGHTED_KINDS = Object.entries(GENERATORS).flatMap(([kind, [weight]]) =>
  Array(Number(weight)).fill(kind),
)

/** Returns a random command as `{ tool, args, endpoints, stdin, during, exit, grants }`. The last four are optional. */
export function randomEtcdctlCommand(rng, now) {
  const [, draw] = GENERATORS[rng.pick(WEIGHTED_KINDS)]
  const line = { tool: 'etcdctl', endpoints: now.endpoints.slice(0, 1), ...draw(rng, now) }
  // With authentication enabled, most commands pass credentials.
  const hasCredentials = now.isAuthEnabled ? rng.chance(7, 8) : rng.chance(1, 20)
  if (line.tool !== 'etcdctl' || !hasCredentials) return line
  return { ...line, args: [`--user=${rng.pick(['root:rt', ...CREDENTIALS])}`, ...line.args] }
}
