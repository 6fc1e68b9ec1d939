import type { CitedRule } from '../../../../model/claims/why-card.ts'
import type { RuleText } from '../../explain/explanation-template.ts'

export const CITED_RULE_TEXTS: Readonly<Record<CitedRule, RuleText>> = {
  'one-vote': {
    rule: 'One vote a term, first come first served, and only for a log that is not behind the voter’s own. It is on disk before the answer leaves, so a restart cannot make anybody vote twice.',
  },
  'pre-vote': {
    rule: 'A pre-vote binds nobody: a new term begins only once a majority has said that it would vote.',
  },
  'up-to-date': {
    rule: 'A voter says no to a candidate whose log is behind its own: first the last terms are compared, then the last indexes. So no leader lacks what was committed.',
  },
  'known-leader': {
    rule: 'Who knows the leader of a term votes for nobody else in it.',
    etcdDifference: 'The paper looks only at the vote that was given; etcd also at the leader that is known.',
  },
  'old-term': { rule: 'What is asked in an older term has no effect.' },
  'leaders-lease': {
    rule: 'Who leads, or heard a leader lately, disregards requests for a vote. So a member that was cut off cannot unseat a leader that works.',
    etcdDifference: 'etcd does this only with check-quorum on, as here.',
  },
  'majority-wins': {
    rule: 'Whoever has the votes of a majority leads the term. Any two majorities share a member, and that one votes only once a term: nobody else can win it.',
    etcdDifference: 'The candidate’s own vote counts only once it is on its own disk.',
  },
  'cannot-win': {
    rule: 'Who cannot reach a majority any more has lost, and follows again.',
    etcdDifference: 'The paper’s candidate counts no refusals: it waits until its timer fires again.',
  },
  'log-matching': {
    rule: 'Entries are taken only right behind an entry that both logs have, with the same index and term. Then everything before it is the same too.',
    etcdDifference:
      'The paper goes back one entry at a time; etcd’s refusal carries an index and a term, so that whole terms are skipped.',
  },
  'leaders-log': {
    rule: 'Where two logs differ the leader’s wins. What is committed is never struck, since no leader lacks it.',
  },
  commit: {
    rule: 'A leader commits an entry of its own term once it knows that a majority has stored it, and with it all before. From then on nobody who lacks it is elected.',
    etcdDifference:
      'A leader sends entries before they are on its own disk, and counts its own copy only after its fsync (thesis §10.2.1).',
  },
  'own-term': {
    rule: 'Only entries of the leader’s own term are committed by counting copies; older ones come along with them.',
    etcdDifference: 'This is why etcd’s leader appends an empty entry first.',
  },
  'check-quorum': {
    rule: 'A leader that no majority answers stops leading: behind its back the others may have elected another.',
    etcdDifference:
      'The paper’s leader leads on, alone, until it hears of a later term; etcd turns check-quorum on.',
  },
  'later-term': {
    rule: 'Whoever hears of a later term lives in it, as a follower. So two members may lead at once for a while, but never in one term.',
  },
  'fsync-first': { rule: 'Save, fsync, and only then answer: nobody counts on what a crash can take.' },
  'no-answer': {
    rule: 'An answer says that the write is committed. No answer says neither that it was done nor that it was not: read the key to find out.',
    etcdDifference:
      'The paper numbers a client’s requests, so that a repeated one is done once. etcd does not: a put that is repeated is done again; a txn that compares is not.',
  },
  'an-error': {
    rule: 'An error says that nothing was written, except when the database was full or the request timed out: then the write may be done.',
  },
  'leader-appends': { rule: 'Only a leader appends: every write goes through its log.' },
  'read-index': {
    rule: 'A read sees at least everything that was committed when it arrived. It costs a round trip, and neither an entry nor an fsync.',
    etcdDifference:
      'A serializable read (etcdctl --consistency=s) skips all of this and may be old. So may, right after a crash, one by a member that is alone in its cluster: it has nobody to ask.',
  },
  lease: {
    rule: 'A clock only proposes; the log decides. All members delete the lease’s keys when they apply that entry, in one revision.',
  },
  'leases-refreshed': { rule: 'A lease may live longer than was asked for, never shorter.' },
  defragmentation: {
    rule: 'It forgets nothing, and takes the free room out of one file, that of the member that is asked: so one member after the other.',
  },
  quota: {
    rule: 'A full quota stops every member from taking new values. To end it, make room first: compact, defragment each member, and only then etcdctl alarm disarm.',
  },
  'snapshot-replaces-log': { rule: 'A snapshot stands for every entry up to its own.' },
  compaction: {
    rule: 'The newest value of every living key is kept. The file db does not shrink: its pages become free, and a defragmentation gives them back.',
  },
  'through-the-log': {
    rule: 'A change of the members is an entry of the log, and counts once that is applied, whether the member’s process runs or not.',
    etcdDifference:
      'In the thesis a server uses a configuration as soon as it is in its log; in etcd only when the entry is applied.',
  },
  learner: {
    rule: 'A learner gets every entry and counts in no majority, so it may start empty and be slow without harm.',
    etcdDifference:
      'The thesis counts rounds of replication before a newcomer may vote; etcd compares the two logs: 90 %.',
  },
  removed: {
    rule: 'An id that was removed never comes back: a machine that returns is added as a new member, with an empty data directory.',
    etcdDifference:
      'In the thesis a leader that is removed steps down when that is committed; etcd’s goes on without a vote of its own until it stops itself.',
  },
  'strict-check': {
    rule: 'Strict reconfiguration check: after the change the voters that have started must be a majority, and so must those connected for 5 s. Older releases wait for every voter before they add anybody.',
  },
  'ready-learner': {
    rule: 'A learner can be promoted once it has 90 % of the leader’s log: a voter that lags would raise the quorum and could not yet help to reach it.',
  },
  'valid-change': {
    rule: 'A change is checked once more when it is applied: ids, addresses, the number of learners.',
  },
  joint: {
    rule: 'In a joint configuration a decision needs a majority of the incoming voters and one of the outgoing ones.',
    etcdDifference:
      'The raft library can do this; etcd’s API offers only one member at a time, and its server stops at such an entry.',
  },
  handover: {
    rule: 'Only a member with the leader’s whole log is told to campaign. If that takes longer than an election timeout, the leader gives it up and leads on.',
  },
  'told-to-campaign': {
    rule: 'A campaign that the leader asked for is marked as such: voters answer it although they hear a leader, and there is no pre-vote.',
  },
  probe: {
    rule: 'Until a follower has accepted an append, it gets one at a time.',
    etcdDifference:
      'The paper steps nextIndex back one by one; a refusal in etcd carries a hint and skips whole terms.',
  },
  replicate: {
    rule: 'Entries are sent ahead of their answers, as far as the window of unanswered appends goes. A refusal or a lost connection brings the leader back to probing.',
    etcdDifference:
      'The paper’s leader has no such states; pipelining is in the thesis, the window is etcd’s.',
  },
  snapshot: {
    rule: 'A follower whose next entry is no longer in the leader’s log gets the leader’s state instead. Nothing else is sent until it has arrived or failed, or the follower turns out to have caught up.',
  },
  'acked-entries-kept': {
    rule: 'What a member has acknowledged stays on its disk. A data dir that was lost or is old must not be used again: remove the member, and add it as a new one.',
  },
  'empty-dir': {
    rule: 'A member that forgot its vote could vote twice in one term. So an empty dir is for a new member with an id of its own: remove the old one, then add it again.',
  },
  'no-room': {
    rule: 'What cannot be written down must not be promised. Make room, and start the member again.',
  },
  'only-copy': {
    rule: 'After a snapshot, db is the only copy of the key space that a member has: the log no longer reaches back to the start.',
  },
  'hard-state': { rule: 'The commit index never exceeds the last entry on the disk.' },
  'torn-end': {
    rule: 'Every record carries a checksum over all records up to it. Only a torn end of the last segment is cut off and repaired; a bad record anywhere else ends the start.',
  },
}
