import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { main } from '../../node/cli/main.ts'
import { readGuide } from '../../node/cli/read-guide.ts'
import { LANGS, detectLang } from '../../base/lang.ts'
import { texts as en } from '../i18n/en/reference.ts'
import { texts as zh } from '../i18n/zh/reference.ts'
import { pageNameToStoryRef, storyKey } from '../../model/story/source.ts'
import { ETCD_MESSAGES } from './etcd-messages.ts'
import { RULE_KEYWORDS } from './keywords.ts'
import { matchMessages } from './match-messages.ts'
import { searchGuide } from './search-guide.ts'
import { SEARCH_SYNONYMS } from './synonyms.ts'
import { toSearchTokens } from './tokenize.ts'

const PACKS = { en, zh }

/** Searches, and lists the hits by kind. `shown` has them all, named as in `questions.txt`. */
function search(query: string) {
  const lang = detectLang(query)
  const { hits, ...rest } = searchGuide(query, readGuide(lang), PACKS[lang])
  const idsOf = (kind: string): readonly string[] =>
    hits.filter((hit) => hit.kind === kind).map(({ id }) => id)
  const shown = hits.map(({ kind, id }) => (kind === 'story' ? id : `${kind}:${id}`))
  return {
    ...rest,
    messages: rest.messages.map(({ id }) => id),
    shown,
    stories: idsOf('story'),
    terms: idsOf('term'),
  }
}
const linesOf = (fixture: string): readonly string[] =>
  readFileSync(new URL(`../../../tests/fixtures/${fixture}`, import.meta.url), 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'))

const QUESTIONS = linesOf('questions.txt')
const THREADS_START = QUESTIONS.indexOf('[threads]')

function parseQuestion(line: string): { readonly query: string; readonly answers: readonly string[] } {
  const [query = '', answers = ''] = line.split(' => ')
  return { query, answers: answers.split(' ') }
}

test('95% of short questions rank their story first, and all rank it in the top five', () => {
  const places = QUESTIONS.slice(0, THREADS_START)
    .map(parseQuestion)
    .map(({ query, answers }) => {
      const { stories } = search(query)
      return { query, stories, rank: stories.findIndex((name) => answers.includes(name)) }
    })
  expect(places.length).toBeGreaterThanOrEqual(200)
  expect(places.filter(({ rank }) => rank < 0 || rank > 4)).toEqual([])
  const later = places.filter(({ rank }) => rank > 0).map(({ query }) => query)
  expect(later.length, later.join('\n')).toBeLessThanOrEqual(places.length / 20)
})

test.each([
  ['have a right answer in the top three', true],
  ['that the guide cannot answer find nothing', false],
])('90%% of questions from threads %s', (_, isAnswerable) => {
  const questions = QUESTIONS.slice(THREADS_START + 1)
    .map(parseQuestion)
    .filter(({ answers }) => answers.includes('nothing') !== isAnswerable)
  const missed = questions.flatMap(({ query, answers }) => {
    const { shown } = search(query)
    const top = shown.length === 0 ? ['nothing'] : shown.slice(0, 3)
    return top.some((name) => answers.includes(name)) ? [] : `${query} => ${top.join(' ')}`
  })
  expect(questions.length).toBeGreaterThanOrEqual(50)
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(questions.length / 10)
})

test.each([
  ['What happens when Raft starts?', 'leader-election'],
  ['rotation', 'wal-rotation'],
  ['rotation', 'view:wal-rotation'],
  ['nextIndex', 'term:next-index'],
  ['nextindex', 'log-truncation'],
  ['Figure 7', 'figure-7'],
  ['切分', 'wal-rotation'],
  ['预写式日志', 'term:write-ahead-log'],
  ['revision history', 'view:revision-history'],
  ['compare two runs', 'view:compare'],
  ['WAL record format', 'view:disk'],
  ['does the leader use pipelining?', 'why:replicate'],
])('“%s” shows %s among at most five results', (query, name) => {
  const { shown } = search(query)
  expect(shown).toContain(name)
  expect(shown.length).toBeLessThanOrEqual(5)
})

test('every story that a rule links to exists', () => {
  const stories = Object.values(RULE_KEYWORDS).flatMap(([story]) => story ?? [])
  expect(stories.filter((name) => !readGuide('en').cards.has(name))).toEqual([])
})

test.each([
  ['Error: etcdserver: mvcc: database space exceeded', 'space-quota'],
  ['Error: etcdserver: unhealthy cluster', 'replace-member'],
  ['Error: context deadline exceeded', 'write-timeout'],
  ['member 9b35f1c2d4e6a807 has already been bootstrapped', 'stale-data-dir'],
  ['two clients hold the same lock', 'lock-fencing'],
  ['isolated node returns stale value', 'stale-reads'],
  ['network heals', 'log-truncation'],
  ['my lease does not expire on time since the leader changed', 'lease-failover'],
  ['distribted lock', 'lock-fencing'],
  ['connection refused on the learner', 'learner'],
  [
    '各位大佬好，小弟刚接手公司祖传系统，昨天半夜发现租约到期了键还在，求指点迷津，万分感谢',
    'lease-failover',
  ],
  ['fenc', 'lock-fencing'],
  ['n3 the leader', 'exercise-n3-leads'],
  ['raft', 'raft-lecture'],
  ['竞选', 'leader-election'],
  ['删除节点', 'replace-member'],
  ['先删除再创建', 'replace-member'],
  ['领导者挂了，写入会不会丢？', 'leader-failover'],
])('“%s” ranks %s first', (query, first) => {
  expect(search(query).stories[0]).toBe(first)
})

test.each(LANGS)('%s: every page is found by its title', (lang) => {
  const cards = [...readGuide(lang).cards.values()]
  const lost = cards.filter(({ name, title }) => !search(title).stories.slice(0, 2).includes(name))
  expect(lost.map(({ title }) => title)).toEqual([])
})

test('recognizes every etcd client error, however it is wrapped', () => {
  const errors = linesOf('client-errors.txt')
  expect(errors).toHaveLength(63)
  for (const error of errors) {
    const id = matchMessages([error])[0]?.id
    if (id === undefined) throw new Error(`"${error}" is not known`)
    const wrapped = `rpc error: code = Unknown desc = ${error}`
    const logged = { ts: '2026-01-02T03:04:05.1Z', msg: 'retrying of unary invoker failed', error: wrapped }
    for (const text of [
      `Error: ${error}`,
      `E0102 03:04:05.1 1 status.go:71] ${wrapped}`,
      JSON.stringify(logged),
    ]) {
      const { messages, stories } = search(text)
      expect([messages[0], stories[0] ?? null], text).toEqual([id, ETCD_MESSAGES[id].story])
    }
  }
})

test('matches an error case-insensitively, and by most of its words', () => {
  expect(search('Database Space Exceeded').messages).toEqual(['no-space'])
  expect(search('too many operations').messages).toEqual(['too-many-operations'])
  expect(search('new leader').messages).toEqual([])
})

test('tokenizing drops IDs, times, addresses and stop words, and normalizes synonyms', () => {
  const line =
    '2026-01-02T03:04:05.1Z raft.go:12 why has the 8e9e05c52164694d at https://10.0.0.1:2380 crashed in 1.5s?'
  expect(toSearchTokens(line)).toEqual(['crash'])
  expect(toSearchTokens('为什么主节点挂了')).toEqual(toSearchTokens('the master died'))
})

test('no word in the synonym table has two meanings', () => {
  const lines = SEARCH_SYNONYMS.trim()
    .split('\n')
    .map((line) => line.split(': '))
  const twice = lines.flatMap(([, others = '']) => {
    const words = others.split(', ').map((word) => ({ word, read: toSearchTokens(word).join(' ') }))
    const { read } = words.find((one) => one.read !== '') ?? {}
    return words.filter((one) => one.read !== '' && one.read !== read).map(({ word }) => word)
  })
  expect(twice).toEqual([])
})

test('finds a term by its name or alias in either language, but not by a sentence that uses it', () => {
  for (const terms of [en.glossary, zh.glossary])
    for (const [id, { forms }] of Object.entries(terms))
      expect(
        forms.flatMap((form) => search(form).terms),
        id,
      ).toContain(id)
  const queries = ['从节点', '仲裁', 'What is a lease?', '任期是什么意思', 'tombs']
  expect(queries.map((query) => search(query).terms[0])).toEqual([
    'follower',
    'quorum',
    'lease',
    'term',
    'tombstone',
  ])
  expect(search('a member was away too long').terms).toEqual([])
})

test('common Chinese queries each find a story', () => {
  const query = `选举流程 节点竞选 仲裁 强一致 一致性 从节点 主从 崩溃 容灾 数据同步 广播 状态机 逻辑删除 生命周期 不可变 数据模型 读写流程 命名规则 新增节点 缩容 网络延迟 k8s MVCC`
  expect(query.split(' ').filter((word) => search(word).stories.length === 0)).toEqual([])
})

test("suggests Inspect only for queries about a real etcd's files", () => {
  const finds = (query: string): boolean => search(query).mentionsFiles
  const queries = [
    'data dir',
    'backup',
    'upgrade',
    'corrupt',
    'panic',
    'does not start',
    'restore',
    'disk full',
  ]
  const queriesZh = ['数据目录', '备份', '升级', '起不来', '恢复', '磁盘满了', '断电']
  expect([...queries, ...queriesZh].filter((query) => !finds(query))).toEqual([])
  expect(['quorum', 'leader election', 'pre-vote', '法定人数', '选举过程', '墓碑'].filter(finds)).toEqual([])
})

/**
 * Queries that someone might type after reading a typical etcd introduction, with the guide pages that should match.
 */
const INTRO_QUERIES: readonly (readonly [en: string, zh: string, ...places: string[]])[] = [
  ['leader election', '选举过程', 'scene:leader-election', 'lesson:votes'],
  ['old leader comes back', '旧领导者', 'lesson:heartbeats', 'scene:two-leaders', 'scene:leader-failover'],
  ['stale log', '日志新旧', 'scene:up-to-date-log', 'lesson:votes'],
  ['n/2+1', '法定人数', 'scene:majority-overlap', 'term:quorum'],
  ['remove first', '先删', 'scene:replace-member', 'lesson:membership'],
  ['unhealthy cluster', '集群不健康', 'scene:replace-member', 'scene:second-member'],
  ['which member', '问哪', 'scene:linearizable-reads', 'lesson:client-guarantees'],
  ['when is a write committed', '写入流程', 'scene:write-path'],
  ['time travel', '昨天是什么值', 'scene:time-travel'],
  ['nothing is overwritten', '旧值还在', 'lesson:revisions'],
  ['compaction', '压缩历史', 'scene:defragmentation', 'term:compaction'],
  ['revision', '修订号', 'term:revision', 'scene:index-revision-version'],
  ['tombstone', '墓碑', 'term:tombstone', 'lesson:revisions'],
  ['has been compacted', '被取消', 'scene:watch-compacted'],
  ['delta', '增量', 'term:delta'],
  ['treeIndex', 'treeIndex', 'term:tree-index', 'scene:key-index-and-btree'],
  ['write-ahead log', '预写日志', 'term:write-ahead-log'],
  ['data dir', '数据目录', 'term:data-dir', 'scene:stale-data-dir'],
  ['--snapshot-count', '快照', 'term:snapshot', 'scene:snapshot-transfer', 'scene:wal-rotation'],
  ['.wal', '.wal', 'scene:wal-rotation'],
  ['read without quorum', '只剩一台还能读吗', 'scene:stale-reads', 'scene:majority-down'],
  ['minority read', '少数派', 'scene:stale-reads', 'scene:majority-down'],
  ['serializable', '还能读吗', 'scene:stale-reads'],
  ['.snap', '.snap', 'scene:wal-rotation'],
]

test.each(LANGS)('%s: topics from a typical introduction rank in the top three', (lang) => {
  const lost = INTRO_QUERIES.flatMap(([en, zh, ...places]) => {
    const query = lang === 'zh' ? zh : en
    const shown = search(query)
      .shown.slice(0, 3)
      .map((name) => (name.includes(':') ? name : storyKey(pageNameToStoryRef(name))))
    return shown.some((rank) => places.includes(rank)) ? [] : [{ typed: query, shown }]
  })
  expect(lost).toEqual([])
})

test.each(['qwertyuiop', 'how do I bake sourdough bread', '今天天气怎么样', '((', 'constructor'])(
  'finds nothing for “%s”',
  (query) => expect(search(query)).toMatchObject({ messages: [], shown: [], mentionsFiles: false }),
)

test('questions about other systems and tasks find nothing', () => {
  expect(linesOf('unanswerable-questions.txt').filter((query) => search(query).shown.length > 0)).toEqual([])
})

test.each([
  ['only common words', 'Does etcd compress values?', undefined],
  ['a comparison', 'Can raft logs have holes like in multi-paxos?', 'faq-unreliable-network'],
  ['a language', 'Using the Java client, my key loses its TTL when I update it', 'faq-detached-keys'],
  ['a platform', 'k3s etcd defrag', 'defragmentation'],
])('decides whether a question with %s is about the guide', (_, query, first) => {
  expect(search(query).shown[0]).toBe(first)
})

test("the find command returns the page's results, accepts a flag as the query, and fails if nothing matches", async () => {
  const run = async (...argv: readonly string[]) => {
    let out = ''
    const code = await main(['find', ...argv, '--json'], {
      out: (text) => (out += text),
      err: () => undefined,
    })
    return [code, (JSON.parse(out) as readonly unknown[])[0]]
  }
  const title = readGuide('zh').cards.get('wal-rotation')?.title
  expect(await run('--max-wals', '--lang', 'zh')).toEqual([0, { id: 'wal-rotation', kind: 'scene', title }])
  const { title: question, about: answer } = readGuide('en').cards.get('faq-lease-reads')!
  expect(await run('lease read')).toEqual([
    0,
    { id: 'faq-lease-reads', kind: 'scene', title: question, answer },
  ])
  expect(await run('qwertyuiop')).toEqual([1, undefined])
})
