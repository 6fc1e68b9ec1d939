/** A story with a slider. It has two steps for one member, and three for the other values. */
export const SLIDER_STORY = `# Cluster size

~~~lab
slider members 1 [3] 5: Members: $members
set members=$members
wait until everybody is up
~~~

The cluster has $members.

~~~lab if 3 5
crash n2
wait 100ms
~~~

n2 is down.

~~~lab
wait 100ms
check $members are voters
~~~

A majority is {quorum}.
`
