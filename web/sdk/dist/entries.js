/** Functions on the entries of a conversation's history. */
/** Names the conversation of a message. */
export function withOf(entry) {
    if ('change' in entry)
        return { group: entry.group };
    return entry.group === undefined ? { with: entry.to ?? entry.from } : { group: entry.group };
}
/** The event for a message or a change of a group. */
export function entryEvent(entry) {
    return 'change' in entry ? { name: 'member', value: entry } : { name: 'message', value: entry };
}
