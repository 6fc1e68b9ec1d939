/** The words that are recognized in a teacher's text, whichever language the page is in. */

/** Matches a word about the homework, which marks a title or a remark, because no name has it. */
export const HOMEWORK_WORD =
  /\b(?:my (?:run|work|attempt)|mine|here|links?|solutions?|homework|hw\d*|submissions?|assignments?|exercises?|answer|thanks|thank you|week|lab|class|course|raft|etcd)\b|我的|这是|老师|谢谢|作业|链接|答案|提交|实验|练习|名单|第.{1,4}[周次]/i

export const NAME_HEADING =
  /^(?:(?:student|full|first|last|given|family|your) )?(?:name|surname)$|^(?:student|who|姓名|名字|学生|学生姓名)$/i

export const LINK_HEADING =
  /^(?:(?:your|submission|solution|homework|assignment|etcdscope) )*(?:link|url|submission)s?$|^(?:作业|提交)?链接$/i

/** Captures the value of a form's name field, as in `Name: Ada, link:`. */
export const NAME_FIELD =
  /(?:\bname|姓名) ?[:：](.{1,80}?)(?:[ ,;，；](?:[^ ,;，；]*[:：]|(?:link|url|(?:作业)?链接)$)|$)/i

/** Captures the sender in a mail's header. */
export const MAIL_SENDER = /^[> ]*(?:From|发件人)[:：](.*)/

/** Matches each date or time of day, as chat programs and forms write them. */
export const TIMESTAMP =
  /(?<!\d)(?:\d{4}[./年-]\d\d?[./月-]\d\d?日?|\d\d?[./-]\d\d?[./-](?:\d\d){1,2})(?!\d)|\b(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]{0,6},? )?(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6} \d\d?,(?: \d{4},?)?|\(\d+ ?(?:[a-z]+ ago|(?:分钟|小时|天)前)\)|\d\d?月\d\d?日|\(?周[一二三四五六日]\)?(?= \d)|(?:(?:today|yesterday) at |(?:[今昨]天 ?)?(?:[上中下]午|[早晚]上)|[今昨]天 ?)?\d{1,2}:\d\d(?::\d\d)?(?:\s?[ap]m\b)?(?: (?:GMT|UTC)\S{0,6})?/gi

/** Matches a line that begins with a date or `[10:32]`, as a chat's lines do and a mail's do not. */
export const CHAT_LINE_START = /^(?:\[\d|\d+[./年-]\d)/

/** Matches a time that is part of a sentence. */
export const TIME_IN_SENTENCE = /(?<!(?:today|yesterday|\d,?) )\b(?:at|by|until|before|after|around|due) \d/i

/** Matches the words with which a heading or a paragraph's label announces an assignment's solution. */
export const SOLUTION_HEADING =
  /^(?:(?:the|a|my|model|sample|reference) )*(?:solution|answer)s?\b|^(?:参考|标准)?(?:解答|答案|解法|题解)/i

/** Matches what follows those words in a label, unlike in a rule such as "Solutions are due on Friday". */
export const AFTER_SOLUTION_LABEL =
  /^(?: key| \d+| \([^()]*\))? ?(?:[:.：。–—]|- |$)|^ (?:[A-Z]|is (?!due))|^(?:[是为]|如下)/
