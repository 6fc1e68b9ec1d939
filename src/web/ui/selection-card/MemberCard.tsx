import type { Name } from '../../../model/name.ts'
import { useT } from '../kit/use-t.ts'
import { useApp } from '../../session/session-context.tsx'
import styles from './Card.module.css'
import { Card, FieldTable, WhyButton } from './Card.tsx'
import { useSelectionCardTexts } from './selection-card-texts.ts'
import { explainMemberKnowledge } from './member-knowledge.ts'

/** Shows a member's variables from Figure 2 of the Raft paper, as the member itself knows them. */
export function MemberCard({ name }: { readonly name: Name }) {
  const t = useT('stage')
  const texts = useSelectionCardTexts()
  const world = useApp(({ moment }) => moment?.world ?? null)
  const member = world?.members.find((one) => one.name === name)
  if (world === null || member === undefined) return null
  const { role, progress, last } = member
  const isDown = member.status === 'down'
  return (
    <Card
      label={texts.memberCard({ name })}
      title={name}
      subtitle={t(
        isDown ? 'down' : member.isLearner ? 'learner' : role === 'pre-candidate' ? 'preCandidate' : role,
      )}
    >
      <div>
        <FieldTable
          fields={[
            ['currentTerm', 'Term', member.term],
            ['votedFor', 'Vote', member.vote ?? texts.none],
            ['lastLogIndex', 'lastIndex', last.index],
            ['lastLogTerm', 'lastTerm', last.term],
            ['commitIndex', 'committed', member.commit],
            ['lastApplied', 'applied', isDown ? '–' : member.applied],
            ['leaderId', 'lead', isDown ? '–' : (member.lead ?? texts.none)],
          ]}
        />
      </div>
      <div className={styles.outcome}>
        {progress !== null && progress.length > 0 && (
          <table className={`${styles.fields} ${styles.progress}`}>
            <thead>
              <tr>
                <th scope="col">{texts.follower}</th>
                <th scope="col">nextIndex</th>
                <th scope="col">matchIndex</th>
                <td rowSpan={2} />
              </tr>
              <tr>
                <td />
                <td>Next</td>
                <td>Match</td>
              </tr>
            </thead>
            <tbody>
              {progress.map(({ peer, next, match }) => (
                <tr key={peer}>
                  <th scope="row">{peer}</th>
                  <td className={styles.value}>{next}</td>
                  <td className={styles.value}>{match}</td>
                  <td className={styles.why}>
                    <WhyButton
                      subject={{ kind: 'progress', member: name, peer }}
                      label={texts.whyProgress({ peer })}
                    />
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
        {progress !== null && progress.length > 0 && <p>{texts.nextAdvances}</p>}
        {explainMemberKnowledge(member, world, texts).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </div>
    </Card>
  )
}
