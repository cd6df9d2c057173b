var ue=class{constructor(t){this.value=t}valueOf(){return this.value}},I=class extends ue{constructor(t="???"){super(t)}toString(t){return`{${this.value}}`}},Q=class extends ue{constructor(t,n={}){super(t),this.opts=n}toString(t){if(t)try{return t.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){t.reportError(n)}return this.value.toString(10)}},de=class e extends ue{static supportsValue(t){if(typeof t=="number"||t instanceof Date)return!0;if(t instanceof ue)return e.supportsValue(t.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(t instanceof n.Instant||t instanceof n.PlainDateTime||t instanceof n.PlainDate||t instanceof n.PlainMonthDay||t instanceof n.PlainTime||t instanceof n.PlainYearMonth)return!0}return!1}constructor(t,n={}){t instanceof e?(n={...t.opts,...n},t=t.value):t instanceof ue&&(t=t.valueOf()),typeof t=="object"&&"calendarId"in t&&n.calendar===void 0&&(n={...n,calendar:t.calendarId}),super(t),this.opts=n}[Symbol.toPrimitive](t){return t==="string"?this.toString():this.toNumber()}toNumber(){let t=this.value;if(typeof t=="number")return t;if(t instanceof Date)return t.getTime();if("epochMilliseconds"in t)return t.epochMilliseconds;if("toZonedDateTime"in t)return t.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(t){if(t)try{return t.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){t.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Rr=100,fi="⁨",mi="⁩";function pi(e,t,n){if(n===t||n instanceof Q&&t instanceof Q&&n.value===t.value)return!0;if(t instanceof Q&&typeof n=="string"){let o=e.memoizeIntlObject(Intl.PluralRules,t.opts).select(t.value);if(n===o)return!0}return!1}function Ir(e,t,n){return t[n]?Ke(e,t[n].value):(e.reportError(new RangeError("No default")),new I)}function pn(e,t){let n=[],o=Object.create(null);for(let a of t)a.type==="narg"?o[a.name]=rt(e,a.value):n.push(rt(e,a));return{positional:n,named:o}}function rt(e,t){switch(t.type){case"str":return t.value;case"num":return new Q(t.value,{minimumFractionDigits:t.precision});case"var":return hi(e,t);case"mesg":return gi(e,t);case"term":return yi(e,t);case"func":return bi(e,t);case"select":return vi(e,t);default:return new I}}function hi(e,{name:t}){let n;if(e.params)if(Object.prototype.hasOwnProperty.call(e.params,t))n=e.params[t];else return new I(`$${t}`);else if(e.args&&Object.prototype.hasOwnProperty.call(e.args,t))n=e.args[t];else return e.reportError(new ReferenceError(`Unknown variable: $${t}`)),new I(`$${t}`);if(n instanceof ue)return n;switch(typeof n){case"string":return n;case"number":return new Q(n);case"object":if(de.supportsValue(n))return new de(n);default:return e.reportError(new TypeError(`Variable type not supported: $${t}, ${typeof n}`)),new I(`$${t}`)}}function gi(e,{name:t,attr:n}){let o=e.bundle._messages.get(t);if(!o)return e.reportError(new ReferenceError(`Unknown message: ${t}`)),new I(t);if(n){let a=o.attributes[n];return a?Ke(e,a):(e.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new I(`${t}.${n}`))}return o.value?Ke(e,o.value):(e.reportError(new ReferenceError(`No value: ${t}`)),new I(t))}function yi(e,{name:t,attr:n,args:o}){let a=`-${t}`,i=e.bundle._terms.get(a);if(!i)return e.reportError(new ReferenceError(`Unknown term: ${a}`)),new I(a);if(n){let l=i.attributes[n];if(l){e.params=pn(e,o).named;let d=Ke(e,l);return e.params=null,d}return e.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new I(`${a}.${n}`)}e.params=pn(e,o).named;let c=Ke(e,i.value);return e.params=null,c}function bi(e,{name:t,args:n}){let o=e.bundle._functions[t];if(!o)return e.reportError(new ReferenceError(`Unknown function: ${t}()`)),new I(`${t}()`);if(typeof o!="function")return e.reportError(new TypeError(`Function ${t}() is not callable`)),new I(`${t}()`);try{let a=pn(e,n);return o(a.positional,a.named)}catch(a){return e.reportError(a),new I(`${t}()`)}}function vi(e,{selector:t,variants:n,star:o}){let a=rt(e,t);if(a instanceof I)return Ir(e,n,o);for(let i of n){let c=rt(e,i.key);if(pi(e,a,c))return Ke(e,i.value)}return Ir(e,n,o)}function hn(e,t){if(e.dirty.has(t))return e.reportError(new RangeError("Cyclic reference")),new I;e.dirty.add(t);let n=[],o=e.bundle._useIsolating&&t.length>1;for(let a of t){if(typeof a=="string"){n.push(e.bundle._transform(a));continue}if(e.placeables++,e.placeables>Rr)throw e.dirty.delete(t),new RangeError(`Too many placeables expanded: ${e.placeables}, max allowed is ${Rr}`);o&&n.push(fi),n.push(rt(e,a).toString(e)),o&&n.push(mi)}return e.dirty.delete(t),n.join("")}function Ke(e,t){return typeof t=="string"?e.bundle._transform(t):hn(e,t)}var Ct=class{constructor(t,n,o){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=t,this.errors=n,this.args=o}reportError(t){if(!this.errors||!(t instanceof Error))throw t;this.errors.push(t)}memoizeIntlObject(t,n){let o=this.bundle._intls.get(t);o||(o={},this.bundle._intls.set(t,o));let a=JSON.stringify(n);return o[a]||(o[a]=new t(this.bundle.locales,n)),o[a]}};function gn(e,t){let n=Object.create(null);for(let[o,a]of Object.entries(e))t.includes(o)&&(n[o]=a.valueOf());return n}var Cr=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Nr(e,t){let n=e[0];if(n instanceof I)return new I(`NUMBER(${n.valueOf()})`);if(n instanceof Q)return new Q(n.valueOf(),{...n.opts,...gn(t,Cr)});if(n instanceof de)return new Q(n.toNumber(),{...gn(t,Cr)});throw new TypeError("Invalid argument to NUMBER")}var wi=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function Lr(e,t){let n=e[0];if(n instanceof I)return new I(`DATETIME(${n.valueOf()})`);if(n instanceof de||n instanceof Q)return new de(n,gn(t,wi));throw new TypeError("Invalid argument to DATETIME")}var Dr=new Map;function jr(e){let t=Array.isArray(e)?e.join(" "):e,n=Dr.get(t);return n===void 0&&(n=new Map,Dr.set(t,n)),n}var ot=class{constructor(t,{functions:n,useIsolating:o=!0,transform:a=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(t)?t:[t],this._functions={NUMBER:Nr,DATETIME:Lr,...n},this._useIsolating=o,this._transform=a,this._intls=jr(t)}hasMessage(t){return this._messages.has(t)}getMessage(t){return this._messages.get(t)}addResource(t,{allowOverrides:n=!1}={}){let o=[];for(let a=0;a<t.body.length;a++){let i=t.body[a];if(i.id.startsWith("-")){if(n===!1&&this._terms.has(i.id)){o.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(n===!1&&this._messages.has(i.id)){o.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return o}formatPattern(t,n=null,o=null){if(typeof t=="string")return this._transform(t);let a=new Ct(this,o,n);try{return hn(a,t).toString(a)}catch(i){if(a.errors&&i instanceof Error)return a.errors.push(i),new I().toString(a);throw i}}};var yn=/^(-?[a-zA-Z][\w-]*) *= */gm,Fr=/\.([a-zA-Z][\w-]*) *= */y,_i=/\*?\[/y,bn=/(-?[0-9]+(?:\.([0-9]+))?)/y,ki=/([a-zA-Z][\w-]*)/y,Ur=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,Si=/^[A-Z][A-Z0-9_-]*$/,Nt=/([^{}\n\r]+)/y,xi=/([^\\"\n\r]*)/y,Br=/\\([\\"])/y,Wr=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,Ei=/^\n+/,$r=/ +$/,Pi=/ *\r?\n/g,Ai=/( *)$/,Oi=/{\s*/y,Kr=/\s*}/y,Ti=/\[\s*/y,Mi=/\s*] */y,Ri=/\s*\(\s*/y,Ii=/\s*->\s*/y,Ci=/\s*:\s*/y,Ni=/\s*,?\s*/y,Li=/\s+/y,st=class{constructor(t){this.body=[],yn.lastIndex=0;let n=0;for(;;){let h=yn.exec(t);if(h===null)break;n=yn.lastIndex;try{this.body.push(d(h[1]))}catch(v){if(v instanceof SyntaxError)continue;throw v}}function o(h){return h.lastIndex=n,h.test(t)}function a(h,v){if(t[n]===h)return n++,!0;if(v)throw new v(`Expected ${h}`);return!1}function i(h,v){if(o(h))return n=h.lastIndex,!0;if(v)throw new v(`Expected ${h.toString()}`);return!1}function c(h){h.lastIndex=n;let v=h.exec(t);if(v===null)throw new SyntaxError(`Expected ${h.toString()}`);return n=h.lastIndex,v}function l(h){return c(h)[1]}function d(h){let v=u(),A=f();if(v===null&&Object.keys(A).length===0)throw new SyntaxError("Expected message value or attributes");return{id:h,value:v,attributes:A}}function f(){let h=Object.create(null);for(;o(Fr);){let v=l(Fr),A=u();if(A===null)throw new SyntaxError("Expected attribute value");h[v]=A}return h}function u(){let h;if(o(Nt)&&(h=l(Nt)),t[n]==="{"||t[n]==="}")return y(h?[h]:[],1/0);let v=nt();return v?h?y([h,v],v.length):(v.value=xe(v.value,Ei),y([v],v.length)):h?xe(h,$r):null}function y(h=[],v){for(;;){if(o(Nt)){h.push(l(Nt));continue}if(t[n]==="{"){h.push(g());continue}if(t[n]==="}")throw new SyntaxError("Unbalanced closing brace");let le=nt();if(le){h.push(le),v=Math.min(v,le.length);continue}break}let A=h.length-1,Y=h[A];typeof Y=="string"&&(h[A]=xe(Y,$r));let G=[];for(let le of h)le instanceof Lt&&(le=le.value.slice(0,le.value.length-v)),le&&G.push(le);return G}function g(){i(Oi,SyntaxError);let h=m();if(i(Kr))return h;if(i(Ii)){let v=_();return i(Kr,SyntaxError),{type:"select",selector:h,...v}}throw new SyntaxError("Unclosed placeable")}function m(){if(t[n]==="{")return g();if(o(Ur)){let[,h,v,A=null]=c(Ur);if(h==="$")return{type:"var",name:v};if(i(Ri)){let Y=b();if(h==="-")return{type:"term",name:v,attr:A,args:Y};if(Si.test(v))return{type:"func",name:v,args:Y};throw new SyntaxError("Function names must be all upper-case")}return h==="-"?{type:"term",name:v,attr:A,args:[]}:{type:"mesg",name:v,attr:A}}return S()}function b(){let h=[];for(;;){switch(t[n]){case")":return n++,h;case void 0:throw new SyntaxError("Unclosed argument list")}h.push(k()),i(Ni)}}function k(){let h=m();return h.type!=="mesg"?h:i(Ci)?{type:"narg",name:h.name,value:S()}:h}function _(){let h=[],v=0,A;for(;o(_i);){a("*")&&(A=v);let Y=T(),G=u();if(G===null)throw new SyntaxError("Expected variant value");h[v++]={key:Y,value:G}}if(v===0)return null;if(A===void 0)throw new SyntaxError("Expected default variant");return{variants:h,star:A}}function T(){i(Ti,SyntaxError);let h;return o(bn)?h=j():h={type:"str",value:l(ki)},i(Mi,SyntaxError),h}function S(){if(o(bn))return j();if(t[n]==='"')return L();throw new SyntaxError("Invalid expression")}function j(){let[,h,v=""]=c(bn),A=v.length;return{type:"num",value:parseFloat(h),precision:A}}function L(){a('"',SyntaxError);let h="";for(;;){if(h+=l(xi),t[n]==="\\"){h+=tt();continue}if(a('"'))return{type:"str",value:h};throw new SyntaxError("Unclosed string literal")}}function tt(){if(o(Br))return l(Br);if(o(Wr)){let[,h,v]=c(Wr),A=parseInt(h||v,16);return A<=55295||57344<=A?String.fromCodePoint(A):"�"}throw new SyntaxError("Unknown escape sequence")}function nt(){let h=n;switch(i(Li),t[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return ce(t.slice(h,n))}return t[n-1]===" "?ce(t.slice(h,n)):!1}function xe(h,v){return h.replace(v,"")}function ce(h){let v=h.replace(Pi,`
`),A=Ai.exec(h)[1].length;return new Lt(v,A)}}},Lt=class{constructor(t,n){this.value=t,this.length=n}};var Di={en:"English",de:"Deutsch"},He=vn("en",`blocks-verb = Block
blocks-effect = { $name } can no longer write to you or put you into a group. In groups that you share, their messages are hidden and do not notify you. Iris does not tell them, but they can notice.
blocks-list = Blocked people
blocks-folded = Hidden: you blocked the sender
blocks-unfold = Show their messages
blocks-left-out = { $count ->
    [one] One person does not take your messages, and is left out.
   *[other] { $count } people do not take your messages, and are left out.
  }
report-menu = Report
report-title = Report this message
report-goes-to = This copy and your comment go to { $names }, as an encrypted message from you. The rest of the chat and any file do not. The author is not told.
report-goes-to-plain = This copy and your comment go to { $names }, as a message from you that is not end-to-end encrypted. The rest of the chat and any file do not. The author is not told.
report-nobody = There is no other administrator who could get a report.
report-comment = Comment, if you like
report-send = Send the report
report-sent = Your report is on its way
report-heading = Report. This copy is my word; Iris cannot confirm it.
report-direct = direct chat
list-chats = Chats
list-all-chats = All chats
list-archived = Archived
list-settings = Settings
list-new-chat = New chat
list-search = Search
list-search-label = Search chats
list-server-too-old = The server is too old to encrypt. Your messages wait, unless you choose to send them without encryption.
list-offline = Offline. Messages are sent when you are back.
list-connecting = Connecting…
list-catching-up = Getting new messages…
list-caught-up = { $count } so far
list-mentioned = You were mentioned
list-unread = { $count } unread
list-draft = Draft:
list-lost = Lost by the server
list-invited = You are invited
list-unreadable = A message that the server cannot read
list-no-messages = No messages yet
list-loading = Loading chats
list-no-archived = No archived chats.
list-no-chats = No chats yet.
list-start = Start a chat
search-in-chat = Search in this chat
search-text = Text to find
search-position = { $at } of { $count }
search-none = None
search-older = Older
search-newer = Newer
search-end = End search
search-from = Author
search-from-anybody = From anybody
search-from-you = From you
search-in = Chat
search-in-all = In all chats
search-colleagues = Colleagues
search-messages = Messages
search-running = Searching…
search-nothing = Nothing found for “{ $text }”.
search-count =
    { $count ->
        [one] 1 message found
       *[other] { $count } messages found
    }
search-newest-only = These are the newest { $count } matches. Type more to find older ones.
search-since = Searched back to { $time }. Older messages are not on this device yet.
chat-with = Chat with { $name }
chat-about = About { $name }
chat-info = Info
chat-unnamed-group = Group
chat-members =
    { $count ->
        [one] 1 member
       *[other] { $count } members
    }
chat-online = online
chat-no-connection = Waiting for a connection…
chat-suspended = account suspended
chat-typing = typing…
chat-typing-names =
    { $count ->
        [one] { $names } is typing…
       *[other] { $names } are typing…
    }
chat-invited = You are invited to this group.
chat-join = Join
chat-decline = Decline
chat-decline-title = Decline the invitation?
chat-decline-text = To join “{ $name }” later, you need a new invitation.
chat-decline-verb = Decline it
chat-gone = You are not in this group any more.
chat-blocked = You blocked { $name }.
chat-unblock = Unblock
chat-only-admins = Only admins write in this group.
chat-none-open = No chat is open
chat-pick = Pick a chat
chat-pick-hint = Your conversations are on the left.
chat-hello = Hello, { $name }
chat-hello-hint = Write to anybody on this server by their name.
chat-messages-with = Messages with { $name }
chat-loading-messages = Loading messages
chat-say-hello = Say hello to { $name }
chat-beginning = The beginning of your chat with { $name }
chat-beginning-of-group = The beginning of { $name }
chat-unread-line = New messages
chat-new-message = New message
chat-new-messages = { $count } new messages
chat-to-newest = To the newest message
chat-fetching = Fetching older messages…
chat-fetching-left = { $count } left
chat-older-offline = Older messages come when you are online again.
chat-jump-offline = That message is not on this device. Try again when you are online.
chat-jump-gone = That message is not available.
chat-drop = Drop files to send them to { $name }
chat-plain-text-ends = Older messages are not encrypted. From here on, they are.
chat-review = Review
chat-brought-back = { $name } was no longer in this group, but the server was restored from a backup that still lists them. They read along until they are removed again.
chat-brought-back-encrypted = { $name } was no longer in this group, but the server was restored from a backup that still lists them. They cannot read what you write.
chat-restored = The server was restored from a backup. Missing messages come back as their senders connect.
chat-connected-again = Connected again
chat-send-failed = A message to { $name } could not be sent
chat-change-failed = Your change in the chat with { $name } was not made. { $reason }
message-label = { $author }: { $text }, { $time }
message-you = You
message-forwarded = Forwarded
message-edited = edited
message-expires = Disappears on { $time }
message-deleted = This message was deleted
message-deleted-by-you = You deleted this message
message-deleted-by = { $name } deleted this message as an admin
message-removed = Messages removed on the server
message-lost = Messages are missing here: the server cannot read them any more
message-unverified = Sender not verified: { $text }
doubt-message = Sent from a lost or unverified device
doubt-edit = Edited on a lost or unverified device
doubt-deletion = Deleted on a lost or unverified device
doubt-reaction = A reaction from a lost or unverified device
doubt-why = This may not be from { $name }: the device was reported lost, or could not be verified. Ask before you rely on it.
doubt-why-own = This may not be from you: the device was reported lost, or could not be verified.
doubt-why-deletion = Somebody else may have had that device, so Iris has kept the message here.
doubt-why-deleted = Somebody else may have had that device. The message cannot be brought back.
doubt-why-reaction = Somebody else may have had that device. The message itself is not in doubt.
doubt-earlier = Before that, the message said:
message-own-no-key = This device cannot open this message.
message-other-kind = Message of kind { $kind }; this client cannot show it.
unreadable-waiting = Waiting for this message. It appears when its sender is next online.
unreadable-no_key = This device cannot open this message. If you need it, ask the sender to send it again.
unreadable-unsupported = This version of Iris cannot show this message.
unreadable-rejected = Not shown: this message may be forged.
message-not-sent = Not sent. { $reason }
message-send-again = Send again
message-discard = Delete
message-yours-of = Your message of { $time }
message-lost-by-restore = Lost by the server, which was restored from a backup.
message-copy-code = Copy the code
message-not-copied = This browser does not let Iris copy. Select the text, and copy it yourself.
ticks-waiting = Sending
ticks-queued = Queued
ticks-sent = Sent
ticks-undelivered = Not delivered
ticks-delivered = Delivered
ticks-read = Read
ticks-failed = Not sent
quote-jump = Go to this message
quote-missing = Message not available
quote-deleted = Deleted message
reaction-by = { $emoji }: { $names }
reaction-others = { $count } more
reaction-added = You reacted with { $emoji }
reaction-removed = You took back { $emoji }
reaction-too-many = You can give a message { $count } reactions. Take one back first.
menu-open = Message menu
menu-react = React
menu-all-emoji = All emoji
menu-reply = Reply
menu-edit = Edit
menu-copy = Copy text
menu-save = Save file
menu-forward = Forward
menu-readers = Who has read it
menu-reactions = Reactions
menu-delete = Delete for everybody
delete-title = Delete this message?
delete-own = It is removed from the server and from the devices of everybody who is in this chat now, and a note takes its place. Somebody may have read or copied it already.
delete-as-admin = This message of { $name } is removed from the server and from the devices of everybody who is in this chat now. All members see that you deleted it.
forward-title = Forward to
forward-search = Find a chat or a colleague
forward-no-chat = No chat and nobody has such a name.
forward-done = Forwarded to { $names }
info-title = About this message
info-read-by = Read by
info-delivered-to = Delivered to
info-counts = Read by { $read } of { $members }. People who have turned off read receipts do not count as readers.
info-loading = Asking the server…
info-offline = You see who has read it when you are online again.
composer-placeholder = Message
composer-label = Message to { $name }
composer-send = Send
composer-emoji = Emoji
composer-mention = People to mention
composer-replying = Reply to { $name }
composer-replying-to-self = Reply to yourself
composer-editing = Edit message
composer-cancel-reply = Cancel the reply
composer-cancel-edit = Cancel the edit
emoji-search = Search emoji
emoji-tone = Skin tone
emoji-loading = Loading emoji…
emoji-failed = The emoji did not arrive. Check your connection, and open this again.
emoji-found =
    { $count ->
        [one] 1 emoji found
       *[other] { $count } emoji found
    }
timer-setting = Disappearing messages
timer-hint = New messages are deleted for everybody, this long after they are sent.
timer-admins-only = Only admins change this.
timer-off = Off
timer-mark = Disappearing messages: { $duration }
timer-set-by = { $name } set disappearing messages to { $duration }
timer-set-by-you = You set disappearing messages to { $duration }
timer-off-by = { $name } turned off disappearing messages
timer-off-by-you = You turned off disappearing messages
error-not_supported = This needs an encrypted chat, and a server that is up to date.
error-unknown_message = That message is not in the chat any more.
error-too_many_edits = A message can be edited 30 times. Write a new one.
error-invalid_reaction = A message takes up to 8 reactions of yours.
error-invalid_timer = A timer lasts from 1 hour to 90 days.
bot-mark = bot
bot-mark-meaning = bot: whoever runs it reads this chat
bot-reads-this-chat = { $count ->
    [one] { $names } is a bot: whoever runs it reads this chat
   *[other] { $names } are bots: whoever runs them reads this chat
}
console-invitation = Invitation
console-recovery-link = Recovery link
console-change-of-name = Change of name
console-change-of-role = Change of role
console-suspension = Suspension
console-resumption = Resumption
console-erasure = Erasure
console-lost-or-stolen-device = Lost or stolen device
console-sign-out-of-device = Sign-out of a device
console-sign-out-everywhere = Sign-out everywhere
console-new-owner-of-group = New owner of a group
console-change-of-limits = Change of limits
console-backup = Backup
console-confirm-clock = Confirmation of the clock
console-take-over = Take-over of files and backups
console-revocation-of-token = Revocation of a token
console-rotation-of-key = Rotation of a key
console-change-of-cluster = Change of the cluster
console-end-of-isolation = End of an isolation
console-move-to-another-region = Move to another region
console-change-of-cells = Weight or rebalancing of cells
console-salvage-from-lost-region = Salvage from a lost region
console-end-of-upgrade = End of an upgrade
console-drill-of-overload = Drill of overload
console-refused = Refused
console-result-unknown = Result unknown
console-audit-log = Audit log
console-every-change-by-administrator = Every change by an administrator, in the console or on the server. Nobody can edit it.
console-no-answer-from-cells = This list lacks what is stored in regions that do not answer: { $cells }.
console-list-is-incomplete = This list may be incomplete. Search for more letters, or try again.
console-no-entry-matches = No entry matches.
console-no-recent-entry-matches = No recent entry matches.
console-show-older-entries = Show older entries
console-by = By
console-about = About
console-action = Action
console-all = All
console-filter = Filter
console-time = Time
console-save-as-csv = Save as CSV
console-there-older-entries-save = There are older entries: save them, too
console-groups-without-owner = Groups without an owner
console-when-owner-suspended-member = When an owner is suspended, a member normally takes over. Here you choose one if that has not happened.
console-every-group-has-owner = Every group has an owner.
console-all-groups-so-far = All groups so far have an owner.
console-it-has-no-owner = It has no owner.
console-its-owner-cannot-sign = Its owner, { $owner }, cannot sign in.
console-for = for { $title }
console-choose-owner = Choose an owner{ $group }
console-look-at-more-groups = Look at more groups
console-owns = { $name } owns { $title }
console-new-owner-of = New owner of { $title }
console-owner-can-remove-members = The owner can remove members and change the group. All members see your choice.
console-list-more-members = List more members
console-make-owner = Make owner
console-people-and-characters = { $people } people and { $characters } characters
console-list-at-most-paste = A list has at most { $limits }. Paste it in parts.
console-no-name-or-address = No name or address was found. Write one person on each line.
console-somebody-above-gets-user = Somebody above gets this user name. If this is another person, choose another one.
console-by-name = {" "}by { $name }
console-user-name-taken-if = The user name { $user } is taken{ $by }. If this is another person, choose another one.
console-link-browser-kept-used = The link that this browser has kept was used or replaced meanwhile.
console-each-person-gets-link = Each person gets a link, chooses a passkey or a password with it, and stays signed in.
console-names-one-on-each = Names, one on each line
console-can-also-paste-recipients = You can also paste the recipients of a mail, or rows of a spreadsheet with or without their header. You see the accounts before they are made.
console-check-list = Check the list
console-links = Links
console-send-each-one-in = Send each one in a way that only its person reads: it also opens the messages written before their first sign-in. It works once, within { $duration }. Until then, this browser can show it again under Users.
console-copy-all = Copy all
console-person = Person
console-link = Link
console-link-for = Link for { $name }
console-copy-link-for = Copy the link for { $name }
console-nothing-has-changed = Nothing has changed
console-saved = Saved
console-limits = Limits
console-changes-apply-everybody-within = Changes apply to everybody within seconds. An empty field means the default.
console-name-of-organisation = Name of the organisation
console-people-see-when-they = People see it when they sign in.
console-passwords-bring-messages-back = Passwords bring messages back
console-people-who-lose-all = People who lose all devices sign in, and have their messages. But so does whoever steals a password, or guesses one with a copy of the server’s data. Without this, everybody is asked to write down a recovery key, unless a passkey does the job.
console-retention = Days to keep messages
console-retention-reason = The server removes older messages and their files, in all chats. After an hour, that cannot be undone. Messages that are sent from now on also disappear from devices. From 30 to 3,650 days.
console-retention-none = For ever
console-retention-confirm-title = Remove messages after { $days } days?
console-retention-confirm = The server removes all messages and files from before { $date }, in all chats, and from then on each one when it is { $days } days old. You can undo that only within an hour.
console-retention-confirm-verb = Remove them
console-default-is = { $reason } The default is { $value }.
console-loading = Loading
console-overview = Overview
console-users = Users
console-groups = Groups
console-files = Files
console-files-about = The room that pictures and other files take on the server, by sender.
console-files-age = Age of the files
console-files-all = All files
console-files-older = Older than { $days } days
console-files-none = There are no such files.
console-files-room =
    { $count ->
        [one] { $size } in { $count } file
       *[other] { $size } in { $count } files
    }
console-files-total = Together: { $room }
console-files-remove = Remove
console-files-remove-of = Remove the files of { $user }
console-files-question = Remove the files of { $name }?
console-files-warning = This removes { $room }, sent before { $date }, from all chats. The messages stay, but nobody can download these files any more. You cannot undo this.
console-files-for-ever = Remove for ever
console-files-removed = Removed: { $room }
console-files-removal = Removal of files
console-chats = Chats
console-go-to-chats = Go to the chats
console-sign-in-first = Sign in first
console-console-needs-account-owner = The console needs the account of an owner or administrator.
console-this-page-is-for = This page is for administrators
console-owner-can-give-that = An owner can give { $user } that role.
console-console-cannot-start = The console cannot start
console-iris-is-starting = Iris is starting
console-iris-is-running = Iris is running
console-iris-refuses-new-messages = Iris refuses new messages
console-iris-waits-for-its = Iris waits for its database
console-iris-is-stopping = Iris is stopping
console-node-cores-see-no = The node { $node } and its cores see no problem.
console-nothing-needs-your-attention = Nothing needs your attention.
console-state = State
console-thing-needs-things-need = { $count } { $count ->
        [one] thing needs
       *[other] things need
    } your attention.
console-at = {" "}at { $node }
console-cluster = Cluster
console-figures-those-node-which = The figures are those of the node { $node }, which has { $count } { $count ->
        [one] link
       *[other] links
    } to cores. The problems include those that the cores report.
console-disk = Disk
console-free-below-new-messages = { $free } are free. Below { $reserve }, new messages are refused.
console-certificate = Certificate
console-it-is-valid-until = It is valid until
console-it-ended-on = It ended on
console-server-renews-it-by = The server renews it by itself.
console-renew-yourself = You have to renew it yourself.
console-backups = Backups
console-backing-up = Backing up…
console-back-up-now = Back up now
console-version = Version
console-this-is-iris = This is Iris { $version }.
console-none-are-scheduled = None are scheduled.
console-node-does-not-keep = This node does not keep the data, so it does not know about their backups.
console-there-is-none-yet = There is none yet.
console-last-one-was-made = The last one was made { $ago }.
console-last-check-succeeded-failed = The last check { $result ->
        [good] succeeded
       *[other] failed
    } { $ago }.
console-none-has-been-checked = None has been checked yet.
console-one-is-due-every = One is due at intervals of { $every }. { $made } { $checked }
console-browser-refuses-copy-select = This browser refuses to copy. Select the link, and copy it yourself.
console-link-is-links-are = { $count } { $count ->
        [one] link is
       *[other] links are
    } made
console-preview = Preview
console-person-people-no-link = { $count } { $count ->
        [one] person has
       *[other] people have
    } no link
console-account-accounts-will-be = { $count } { $count ->
        [one] account
       *[other] accounts
    } will be made
console-look-at-user-names = Look at the user names: they never change. { $more }
console-make-links = Make the links
console-leave-them-out = Leave them out
console-back-to-list = Back to the list
console-correct = Correct { $name }
console-line-lines-not-taken = { $count } { $count ->
        [one] line is
       *[other] lines are
    } not taken for a person
console-correct-names = Correct the names
console-name = Name
console-small-letters-z-digits = Small letters a to z, digits and . _ @ + -. If this is empty, it follows from the name.
console-use-these-names = Use these names
console-password = the password
console-recovery-key = a recovery key
console-if-loses-all-devices = If { $name } loses all devices, the messages are lost too. Iris tells { $name } how to change that.
console-after-loss-all-devices = After the loss of all devices, { $ways } brings the messages back.
console-or-recovery-key = , or the recovery key
console-if-can-still-sign = {" "}If { $name } can still sign in, that brings them back, and no link is needed.
console-whoever-link-gets-account = Whoever has the link gets this account. Using it replaces the password and the passkeys, and signs out all devices.{" "}
console-link-does-not-bring = The link does not bring back earlier messages: that takes a device on which { $name } has read them{ $key }. Otherwise they are gone for good.{ $instead }
console-standard-user-chats-cannot = A standard user chats, and cannot open the console.
console-administrator-uses-console-can = An administrator uses the console, and can take over every account but those of owners with a recovery link.
console-owner-can-do-everything = An owner can do everything in the console, also erase accounts and take your own role away. An open link of this account ends.
console-change-name = Change the name
console-access = Access
console-only-owner-can-change = Only an owner can change the account of an owner.
console-nobody-changes-their-own = Nobody changes their own role or suspends themselves, so an owner always remains.
console-name-is-changed = The name is changed
console-signs-in-with = Signs in with { $methods }.
console-not-chosen-password-or = Has not chosen a password or passkey yet.
console-link-is-open-until = {" "}A link is open until { $time }.
console-changes-of-this-account = Changes of this account
console-sign-out = Sign out { $device }?
console-for-device-no-longer = This is for a device that { $name } no longer uses. It gets no new messages, and a browser deletes its copy when it next connects. The messages written on it stay as they are.{" "}
console-if-somebody-else-may = If somebody else may have it, choose “Lost or stolen” instead: you cannot choose that later.
console-sign-out-this-device = Sign out this device
console-device-is-signed-out = The device is signed out
console-is-lost-or-stolen = Is { $device } lost or stolen?
console-device-locked-out-at = The device is locked out at once. When { $name } next opens Iris on another device, everybody also sees a warning on all messages written on this one, even those that { $name } wrote.{" "}
console-cannot-be-undone-if = This cannot be undone. If { $name } merely no longer uses it, choose “Sign out” instead.
console-device-is-locked-out = The device is locked out
console-sign-out-everywhere-question = Sign { $name } out everywhere?
console-every-device-sign-in = Every device has to sign in again, and keeps its messages. { $name } can then revoke a lost one as lost or stolen. The password and the passkeys still work: if a stranger may know them, make a recovery link instead.
console-sign-out-everywhere-text = Sign out everywhere
console-all-devices-are-signed = All devices are signed out
console-has-no-device = { $name } has no device.
console-sign-out-device = Sign out { $device }
console-lost-or-stolen = Lost or stolen: { $device }
console-lost-or-stolen-text = Lost or stolen
console-all-devices = All devices
console-for-when-do-not = For when you do not know which one is lost.
console-connected = Connected.
console-last-connected = Last connected { $ago }.
console-never-connected = Never connected.
console-signed-in-since = Signed in since { $time }.
console-signed-out-or-uses = Signed out, or uses a token.
console-make-link-for = Make a link for { $name }?
console-make-link = Make the link
console-suspend = Suspend { $name }?
console-signed-out-everywhere-at = { $name } is signed out everywhere at once, cannot sign in, leaves all groups and is no longer found. The messages stay. You can undo this, but groups have to add { $name } anew.
console-suspend-text = Suspend
console-is-suspended = { $name } is suspended
console-for-somebody-who-cannot = For somebody who cannot sign in any more.
console-make-recovery-link = Make a recovery link
console-for-somebody-who-leaves = For somebody who leaves.
console-replace-link-for = Replace the link for { $name }?
console-former-link-ends-can = The former link ends. { $name } can then read the messages written so far only once their author or another member is online. Whoever has the new link gets this account.
console-replace-link = Replace the link
console-send-link-again-if = Send the link again if it has expired or was mislaid. Replace it if somebody else may have it.
console-only-browser-made-link = Only the browser that has made the link can send it again. Here you can replace it.
console-send-again = Send again
console-replace = Replace
console-make-owner-administrator-standard = Make { $name } { $role ->
        [owner] owner
        [administrator] administrator
       *[other] standard user
    }?
console-change-applies-at-once = { $rights } The change applies at once.
console-change-role = Change the role
console-role-is-changed = The role is changed
console-role = Role
console-make-owner-administrator-standard-user = Make { $role ->
        [owner] owner
        [administrator] administrator
       *[other] standard user
    }
console-let-in-again = Let { $name } in again?
console-password-passkeys-work-again = The password and the passkeys work again, and the direct chats are there. Groups have to add { $name } anew.
console-resume = Resume
console-can-sign-in-again = { $name } can sign in again
console-erase = Erase { $name }?
console-cannot-be-undone-name = This cannot be undone. Name, password, passkeys, devices and inbox are deleted. Others keep the messages, from “Former colleague”. The user name is never given out again.
console-erase-for-ever = Erase for ever
console-is-erased = { $name } is erased
console-cannot-sign-in = { $name } cannot sign in.
console-owner-can-erase-account = An owner can erase an account 30 days after its suspension.
console-erase-text = Erase
console-link-is-ready = The link is ready
console-link-is-made = The link is made
console-and-is-not-shown = , and is not shown again
console-works-once-within-send = It works once, within { $duration }{ $once }. Send it in a way that only its person reads.
console-copy-link = Copy the link
console-active = Active
console-suspended = Suspended
console-search = Search
console-search-users = Search users
console-no-recovery = No recovery
console-never-seen = never seen
console-last-seen = last seen { $ago }
console-standard-user = Standard user
console-administrator = Administrator
console-just-now = just now
console-ago = { $duration } ago
console-disk-unreadable = This node cannot read how much room is left.
console-disk-elsewhere = This node does not keep the data, so it does not know how much room is left.
console-correct-marked = Correct or leave out the { $count ->
        [one] one
       *[other] { $count }
    } marked in red.
console-a-command = A command
console-a-passkey = a passkey
console-with-password = a password
console-with-passkeys = { $count } { $count ->
        [one] passkey
       *[other] passkeys
    }
console-link-count = { $count } { $count ->
        [one] link
       *[other] links
    }
console-member-count = { $count } { $count ->
        [one] member
       *[other] members
    }
console-people-online = { $count ->
        [one] person is
       *[other] people are
    } online
console-devices-connected = { $count ->
        [one] device is
       *[other] devices are
    } connected
console-messages-last-minute = { $count ->
        [one] message
       *[other] messages
    } in the last minute
console-duration-day = { $count } { $count ->
        [one] day
       *[other] days
    }
console-duration-hour = { $count } { $count ->
        [one] hour
       *[other] hours
    }
console-duration-minute = { $count } { $count ->
        [one] minute
       *[other] minutes
    }
console-duration-second = { $count } { $count ->
        [one] second
       *[other] seconds
    }
console-bots = Bots
console-bots-about = A bot is an account for a program. Its API keys let it chat, or manage users.
console-bots-none = There are no bots yet.
console-bots-incomplete = Some bots may be missing, because a part of the server does not answer.
console-bot-new = New bot
console-bot-name = Display name
console-bot-user = User name, in small letters. It never changes
console-bot-signs-in = A bot. It signs in with its API keys.
console-bot-device-lost = The device is locked out at once, and its messages get a warning. This cannot be undone. Also revoke the API key that it had.
console-bot-suspension = Stops the bot and all its keys.
console-bot-suspend-text = All keys of the bot are refused at once, and it leaves all groups. The users whom it manages keep their tokens for up to an hour.
console-bot-resume-text = The keys of the bot work again. Groups have to add it anew.
console-key = API key
console-keys = API keys
console-keys-about = A bot has up to 10 keys, so it can change to a new one without a pause.
console-key-count = { $count ->
    [one] 1 valid key
   *[other] { $count } valid keys
}
console-key-add = Add a key
console-key-make = Make the key
console-key-is-made = The key is made
console-key-shown-once = Copy the key now: it is not shown again. Whoever has it acts as this bot.
console-key-copy = Copy the key
console-key-days = Days until the key expires
console-key-days-never = Never
console-key-needs-scope = Choose what the key may do.
console-key-made = Made on { $date }
console-key-unused = never used
console-key-used = last used { $ago }
console-key-expiry = valid until { $date }
console-key-expired = Expired
console-key-revoked = Revoked
console-key-revoke = Revoke
console-key-revoke-again = Revoke again
console-key-revoke-id = Revoke the key { $id }
console-key-revoke-text = The key is refused at once, and so are its links and all tokens that it has got. Their connections end. This cannot be undone.
console-key-revoke-verb = Revoke the key
console-key-revoke-incomplete = The key is refused, but some users of the bot may keep their tokens for up to an hour, because a part of the server does not answer. Revoke it again.
console-key-is-revoked = The key is revoked
console-scope-chat = Write and read as this bot
console-scope-users-read = See all users and their devices
console-scope-users-write = Create users, and change or suspend its own
console-scope-users-sign-in = Sign in as any of its own users
console-scopes-for-owners = Only an owner can give a key rights over users.
console-management = Management by a bot
console-managed-by = The bot { $bot } manages { $name }.
console-not-managed = No bot manages { $name }.
console-adopt = Hand over
console-adopt-bot = User name of the bot
console-adopt-text = The keys of the bot can then change and suspend { $name }, and sign in under that name.
console-release = Take back
console-release-title = Take { $name } from the bot?
console-release-text = The bot loses its rights over { $name }, who is signed out everywhere. Password and passkeys stay.
console-bot-may-know-password = The password or passkey came from a link of a bot, so that bot may still be able to sign in. To end that, have { $name } open a recovery link.
console-released = No bot manages { $name } any more
console-promotion-ends-management = The bot loses its rights over { $name }, who is signed out everywhere.
console-promotion-ends-password = Password and passkeys end, because they came from a link of a bot. So { $name } is signed out everywhere, and needs a new link.
console-audit-add-key = New API key
console-audit-revoke-key = Revocation of an API key
console-audit-put-user = User from a bot
console-audit-adopt = Handover to a bot
console-audit-release = End of the management by a bot
limit-messages_per_minute = Messages a minute
limit-messages_per_minute-reason = Messages and changes of groups of one user, from all devices. It keeps a faulty program from flooding others.
limit-messages_burst = Messages at once
limit-messages_burst-reason = Messages that a user may send at once after a pause, such as those written while offline.
limit-group_members = Members of a group
limit-group_members-reason = Each message is stored for every member. A group that is larger already keeps its members, but gets no new ones.
limit-logins_per_minute = Connections of a device a minute
limit-logins_per_minute-reason = It slows down a device that reconnects again and again. Each reload of the page counts as one.
limit-failed_logins_per_hour = Wrong passwords an hour
limit-failed_logins_per_hour-reason = Attempts for one account from one address. It slows down guessing. Passkeys and signed-in devices are not affected.
limit-file_mib_per_user_day = Uploads a day, in MiB
limit-file_mib_per_user_day-reason = Files and pictures that one user may send in a day. With 0, nobody can send any.
limit-file_mib_per_conversation = Files of a chat, in MiB
limit-file_mib_per_conversation-reason = All files and pictures in one chat. Deleted ones stop counting after a while, usually within an hour.
limit-bot_messages_per_minute = Messages of a bot a minute
limit-bot_messages_per_minute-reason = Messages and changes of groups of one bot. Bots have their own limit, because one bot writes to many people.
recovery-opens-messages-in-browser = This opens your messages in this browser.
recovery-not-opened-messages-try = That has not opened your messages. Try one of the other ways.
recovery-after-signing-in-on = After this, signing in on a new device brings your messages back.
recovery-signs-in-but-cannot = It signs you in, but cannot bring your messages back in this browser.
recovery-i-do-not-any = I do not have it any more
recovery-give-password-passkey-once = Give this { $kind ->
        [password] password
       *[other] passkey
    } once, so that it still brings your messages back afterwards.
warnings-keys-changed-happens-when = Your keys have changed. That happens when you get a new password by a link, or start over. If that was you, you do not have to do anything.
warnings-keys-changed-happens-after = { $name }’s keys have changed. That happens after a forgotten password, a new invitation or a fresh start. You do not have to do anything.
warnings-has-added-device = { $name } has added a device.
warnings-server-gives-conflicting-information = The server gives conflicting information about { $person ->
        [me] your
       *[other] { $name }’s
    } devices. Iris ignores it. Write nothing confidential until whoever runs the server has explained this.
warnings-server-gives-outdated-information = The server gives outdated information about { $person ->
        [me] your
       *[other] { $name }’s
    } devices. Iris ignores it. Ask whoever runs the server whether it was restored from a backup.
warnings-iris-blocked-attempt-in = Iris has blocked an attempt in { $person ->
        [me] your
       *[other] { $name }’s
    } name to change who can read this chat. Tell whoever runs the server.
warnings-message-in-name-forged = A message in { $person ->
        [me] your
       *[other] { $name }’s
    } name is forged, so Iris does not show it. Tell whoever runs the server.
warnings-message-in-name-came = A message in { $person ->
        [me] your
       *[other] { $name }’s
    } name came without encryption. Anybody could have written it, so Iris does not show it. Tell whoever runs the server.
warnings-devices-were-not-shown = Your devices were not shown the same messages in this chat. Compare them to see what is missing.
warnings-were-not-shown-same = You and { $name } were not shown the same messages in this chat. Ask them in person or on a call what is missing.
warnings-server-listed-as-member = The server has listed { $person ->
        [me] you
       *[other] { $name }
    } as a member, although no member had let them in. They cannot read this chat until a member admits them.
warnings-cannot-read-encrypted-messages = { $names } cannot read encrypted messages until they update Iris or turn encryption on.
warnings-not-signed-in-yet = { $names } { $count ->
        [one] has
       *[other] have
    } not signed in yet, and will find your messages here. Until their first sign-in, whoever has invited them or runs the server may be able to read this.
warnings-not-set-up-for = { $names } { $count ->
        [one] is
       *[other] are
    } not set up for encrypted messages. They get yours once they have signed in or updated Iris, and you are online.
warnings-others = { $count } others
approval-new-device-can-read = The new device can read your messages now
approval-approval-of-this-browser = Approval of this browser
approval-no-connection-server-trying = No connection to the server. Trying again.
approval-your-messages-are-locked = Your messages are locked
approval-only-own-devices-can = Only your own devices can read them, and you have none left that could let this browser in.
approval-to-get-your-messages = To get your messages
approval-approve-this-browser = Approve this browser
approval-only-devices-approved-can = Only devices that you have approved can read your messages. Type this code into Iris on a device that has them:
approval-iris-is-open-on = Iris is open on: { $devices }
approval-if-device-signed-out = If that device was signed out, sign in there first.
approval-to-type-code = To type the code
approval-without-another-device = Without another device
approval-lost-your-other-devices = Lost your other devices?
approval-recovery-key-if-written = Your recovery key, if you have written it down
approval-use-recovery-key = Use the recovery key
approval-otherwise-can-go-on = { $key ->
        [yes] Otherwise you
       *[other] You
    } can go on without your earlier messages. Your chats and groups stay.
approval-browser-not-approved-any = This browser is not approved any more
approval-somebody-chosen-start-over = Somebody has chosen “Start over” on another device that is signed in as you. If that was not you, tell whoever runs this server, change your password, and start over here.
approval-removed-from-devices-so = It was removed from your devices, so it cannot read new messages. Another of your devices can approve it again.
approval-me-ask-for-approval = That was me: ask for approval
approval-ask-for-approval = Ask for approval
approval-device-signed-out-if = The device is signed out. If it was not yours, change your password.
approval-has-signed-in-as = “{ $device }” has signed in as you
new-device-label = New device
new-device-can-read = “{ $device }” has signed in as you, and can read all your messages.
new-device-mine = That was me
new-device-not-mine = That was not me
new-device-advice = Revoke “{ $device }” as lost or stolen. Then change your password or passkey, and say that somebody else may have it.
approval-if-type-code-shows = If that was you, type the code that it shows, and it gets your messages. If not, refuse it.
approval-type-its-code = Type its code
approval-refuse = Refuse
approval-later = Later
approval-approve-device = Approve a device
approval-new-device-shows-code = Your new device shows a code. Type it here, and that device can read all your messages, also the old ones. Never type a code that somebody has sent or told you.
approval-code-on-new-device = Code on the new device
limits-what-encryption-does-not = What encryption does not protect
limits-what-server-still-sees = What the server still sees
limits-who-talks-whom-when = Who talks to whom, and when
limits-roughly-how-long-each = Roughly how long each message and file is
limits-names-descriptions-groups-their = Names and descriptions of groups, their members and roles
limits-name-names-devices = Your name, and the names of your devices
limits-what-received-read = What you have received and read
limits-when-online-or-typing = When you are online or typing
limits-your-network-addresses = Your network addresses
limits-does-not-see-what = It does not see what you write. That is why Iris searches on your device. It learns whom a message mentions, and when it is deleted or disappears.
limits-your-devices-and-your = Your devices and your password
limits-anybody-who-one-devices = Anybody who has one of your devices or your recovery key can read all your messages. So can anybody who has your password or passkey, unless recovery with it is turned off. If you lose a device, remove it as lost under Devices.
limits-administrator = A dishonest administrator
limits-administrator-takes-over = An administrator can take over an account, and so can whoever runs your organisation's single sign-on. They can then write in that person's name and read new messages, but no earlier ones, unless somebody gives those back. You would see a line which says that the person's keys have changed.
limits-dishonest-server = A dishonest server
limits-could-pretend-be-somebody = It could pretend to be somebody you have not written to before. Comparing safety numbers shows that.
limits-could-hold-back-messages = It could hold back messages, or leave some out of the history.
limits-could-hide-member-or = It could hide that a member or a device was removed. They could then still read what you write.
limits-could-deliver-changed-version = It could deliver a changed version of this page that gives your messages away. If you fear that, use the terminal client from a source that you trust.
limits-also-good-to-know = Also good to know
limits-reader-can-prove-others = A reader can prove to others that you wrote a message.
limits-protection-from-future-quantum = Protection from future quantum computers is not complete.
limits-no-independent-experts-reviewed = No independent experts have reviewed this encryption yet.
lock-not-encrypted = Not encrypted
lock-encryption-off-in-browser = Encryption is off in this browser. Whoever runs the server can read what you write.
lock-iris-cannot-look-up = Iris cannot look up the encryption of this chat at the moment.
lock-encrypted-end-to-end = Encrypted end to end
lock-messages-locked-on-sender = Messages are locked on the sender’s device, and opened only on the devices of the people in this chat.
lock-chose-write-without-encryption = You chose to write without encryption here. Whoever runs the server can read these messages.
lock-next-one-turns-encryption = Your next one turns encryption on, for good.
lock-whoever-runs-server-can = Whoever runs the server can read the messages so far. { $next }
lock-waiting-to-encrypt = Waiting to encrypt
lock-encrypted-from-first-message = Encrypted from the first message
lock-what-write-locked-on = What you write is locked on your device, and opened only on the devices of the people in this chat.
lock-server-too-old-encrypt = The server is too old to encrypt. Your messages wait until it is updated.
lock-your-messages-wait-until = { $reason } Your messages wait until then.
lock-members-first-seen-from = Members first seen from { $name }
lock-browser-learned-from-them = This browser learned from them who is in this group, and has checked every change since. Everybody who can read along is in the member list.
lock-safety-numbers = Safety numbers
lock-do-not-do-be = You do not have to do this. To be sure that nobody poses as somebody here, compare this number with them in person or on a call: you should both see the same.
lock-your-devices-and-recovery = Your devices and recovery key
lock-write-without-encryption = Write without encryption
lock-whoever-runs-server-can-read = Whoever runs the server can read such messages.
lock-is-this-still = Is this still { $name }?
lock-one-message-messages-not = { $count ->
        [one] One message is
       *[other] { $count } messages are
    } not shown yet. That changes by itself when the sender is next online.
lock-who-will-read-your = Who will read your messages
lock-messages-here-wait-until = Your messages here wait until you admit these people. If somebody does not belong here, do not write, and ask whoever leads the group.
lock-admitted = Admitted
lock-admit = Admit { $name }
lock-admit-all = Admit all { $count }
lock-not-admitted = Not admitted
lock-server-lists-these-people = The server lists these people as members, but no member has let them in, so they cannot read this chat. Admit only those who belong here.
lock-admit-text = Admit
lock-loading-safety-number = Loading the safety number
lock-ask-them-in-person = Ask them in person or on a call whether they have started over. Your messages wait until you accept the change.
lock-number-new-because-keys = This number is new, because { $name }’s keys have changed. { $advice }
lock-accept = Accept
lock-mark-as-compared = Mark as compared
lock-if-number-ever-changes = If the number ever changes, Iris asks you before it sends more.
lock-devices-of = Devices of { $name }: { $devices }
plain-offer-of-encryption = Offer of encryption
plain-iris-can-now-encrypt = Iris can now encrypt your messages, so that only the people in a chat can read them. Until you turn that on, whoever runs the server can, too.
plain-chat-encrypted-read-write = This chat is encrypted. To read and write here, turn encryption on in this browser.
plain-turn-on-encryption = Turn on encryption?
plain-only-people-in-chat = Only the people in a chat can then read what you write, and the server cannot. Your earlier messages stay as they are.
plain-colleagues-who-not-turned = Colleagues who have not turned it on cannot read encrypted messages. A message to them waits, and you can send it without encryption.
plain-then-do-same-on = Then do the same on your other devices. Encryption cannot be turned off again.
plain-turn-on = Turn on
recovery-key-show-recovery-key = Show the recovery key
recovery-key-recovery-key = Recovery key
recovery-key-recovery-key-long-code = A recovery key is a long code that brings your messages back when you have lost all your devices. Have paper or a password manager ready.
recovery-key-takes-place-password-for = It takes the place of your password for this. A new device then needs this key, a passkey, or another of your devices.
recovery-key-key-now-stops-working = The key that you have now stops working.
recovery-key-messages-stay-contacts-see = Your messages stay. Your contacts see a line that says that your keys have changed.
recovery-key-your-present-recovery-key = Your present recovery key
recovery-key-i-have-lost-it = I have lost it
recovery-key-show-new-key = Show the new key
recovery-key-show-key = Show the key
recovery-key-browser-refuses-copy-select = This browser refuses to copy. Select the key, and copy it yourself.
recovery-key-write-down-keep-apart = Write it down, and keep it apart from this device. Give it to nobody, also not to whoever runs this server.
recovery-key-copy = Copy
recovery-key-i-have-written-it = I have written it down
recovery-your-passkey = your passkey
recovery-your-password-or-passkey = your password or passkey
recovery-your-password = your password
recovery-your-recovery-password = your recovery password
recovery-organisation-wants-recovery-key = Your organisation wants a recovery key, and not your password, to bring your messages back if you lose your devices.
recovery-if-lose-devices-messages = If you lose your devices, your messages are lost too.
recovery-done-signing-in-now = Done. Signing in now brings your messages back.
recovery-give-once-signing-in = { $danger } Give { $credential } once, and signing in brings them back.
recovery-protect-my-messages = Protect my messages
recovery-passkey-cannot-bring-them = { $danger } Your passkey cannot bring them back. A password can, or a recovery key from Settings.
recovery-recovery-key-brings-them = { $danger } A recovery key brings them back.
recovery-protection-of-your-messages = Protection of your messages
recovery-use = Use { $credential }
recovery-sign-in-on-new = Sign in on a new device with { $credential }, and your messages are back. A recovery key on paper does the same if you lose that too.
recovery-give-it-on-new = Give { $credential } on a new device, and your messages are back. A recovery key on paper does the same if you lose that too.
recovery-giving-it-then = With { $credential } you then open all your messages on a new device, without any other device.
recovery-recovery-key-brings-messages = Your recovery key brings your messages back.
recovery-messages-would-be-lost = Your messages would be lost too.
recovery-if-lose-all-devices = If you lose all your devices
recovery-my-password-brings-my = My password brings my messages back
recovery-whoever-learns-or-guesses = Whoever learns or guesses it can read them too.
recovery-let-passkey-bring-my = Let passkey { $number } bring my messages back
recovery-done = Done
recovery-let-bring-your-messages = Let { $credential } bring your messages back?
recovery-signing-in-with-then = Signing in with { $credential } then opens all your messages on a new device, without any other device.
recovery-your-recovery-key = Your recovery key
recovery-turn-this-on = Turn this on
recovery-start-over-with-new = Start over with new keys?
recovery-messages-stay-other-devices = Your messages stay. Your other devices have to be let in again, and a recovery key that you have written down stops working.
recovery-will-not-be-able = You will not be able to read your earlier messages here, and you cannot undo that yourself.
recovery-if-still-device-with = { $warning } If you still have a device with them, sign in there instead.
recovery-chats-groups-stay-contacts = Your chats and groups stay. Your contacts see a line that says that your keys have changed. They can give you the earlier messages of each chat back.
recovery-start-over = Start over
wait-review = Review
wait-send-without-encryption = Send without encryption
wait-encrypt-without-them = Encrypt without them
wait-not-sent-yet-server = Not sent yet: the server is too old to encrypt. Ask whoever runs it to update it.
wait-not-sent-yet = Not sent yet. { $reason }
wait-not-sent-yet-not = Not sent yet: { $name } is not set up for encrypted messages. Once they are, Iris sends this by itself while it is open here.
wait-not-sent-yet-keys = Not sent yet: { $name }’s keys have changed. Make sure that it is still them.
wait-not-sent-yet-iris = Not sent yet. Iris sends this by itself once this browser is approved.
wait-not-sent-yet-member = Not sent yet: a member of this group has to admit you. Ask one to open the lock at the top of this chat.
wait-not-sent-yet-first = Not sent yet: first check who will read it.
lock-no-devices = none
error-bad_frame = The server could not read that. Load the page again.
error-unknown_opcode = This server cannot do that yet.
error-unsupported_version = Iris was updated. Load the page again.
error-wrong_state = That came at the wrong moment. Try again.
error-timed_out = The server did not answer in time. Try again.
error-bad_token = Your sign-in link is not valid any more.
error-token_expired = Your sign-in link has run out.
error-token_revoked = Your sign-in link is not valid any more.
error-wrong_device = Your sign-in link was made for another device.
error-stale_timestamp = The clock of this device is wrong. Trying again with the time of the server.
error-nonce_replayed = Signing in did not work. Trying again.
error-replaced = This device is connected from another place.
error-invalid_name = This name is not possible. Names have 1 to 64 letters, digits or . _ @ + -
error-too_many_devices = You have as many devices as allowed. Revoke one that you no longer use.
error-device_revoked = This browser was signed out from another device.
error-unknown_device = This device is gone already.
error-invalid_body = This message is empty or too long.
error-id_conflict = This message was sent before with another text.
error-id_too_old = This message waited too long to be sent. Send it again.
error-id_in_future = The clock of this device is wrong. Try again.
error-out_of_order = An earlier message has to go first. Try again.
error-invalid_id = This message could not be sent. Send it again.
error-expired = This message waited too long to be sent. Send it again.
error-cursor_ahead = The server was restored from a backup. Load the page again.
error-cursor_invalid = The server was restored from a backup. Load the page again.
error-not_member = You are not in this group.
error-group_full = This group is full.
error-not_allowed = Only those who lead this group may do that.
error-unknown_member = This person is not in the group.
error-not_accepted = They do not take your messages.
error-unknown_conversation = There is no such chat.
error-invalid_group = This name or description is too long for a group, or has characters that cannot be used.
error-unknown_user = Nobody on this server has this name, or that account is closed.
error-busy = Too much is waiting at the moment. Try again soon.
error-storage_full = The server has no room for new messages. Tell whoever runs it. Your message is kept.
error-data_corrupt = The server cannot read a part of its data. Tell whoever runs it.
error-draining = The server is restarting. Try again soon.
error-unavailable = The server cannot be reached. Try again soon.
error-rate_limited = That was too often in a short time. Try again in a minute.
error-not_replicated = The message is stored, but not on every machine yet. Trying again.
error-keys_changed = The people or devices in this chat have just changed. Try again.
error-device_list_changed = Your devices have just changed. Try again.
error-parts_missing = The connection was interrupted. Try again.
error-encryption_required = Only encrypted messages are accepted here.
error-too_many_keys = The server has no room for more of your keys.
error-wrong_code = That is not the code of your new device. Look at its screen again.
error-wrong_recovery_key = This is not your recovery key. Look again at what you typed.
error-no_recovery_key = You have no recovery key. Approve this browser on another device, or start over.
error-has_recovery_key = You have a recovery key, and only that key can replace it.
error-not_approved = This browser is not approved yet.
error-no_such_device = This device does not wait for approval any more.
error-device_list_unusable = Your list of devices is full, or the server shows another one. Start over with new keys.
error-no_keys = They are not set up for encrypted messages yet.
error-safety_number_changed = The safety number has just changed. Compare the new one.
error-already_encrypted = This chat is encrypted, and stays so.
error-unconfirmed = First check who is in this group: open the lock at the top of the chat.
error-keys_unavailable = This browser cannot write in this chat yet. Try again when another member has been online.
error-bad_command = Iris cannot take this. Look again at what you typed: it may be too long or too short, or have an invisible character that hides or reverses text.
error-closed = Iris was closed in this tab. Load the page again.
error-database_failed = This browser cannot keep your messages: its storage is full, switched off or was deleted.
error-unsupported = This server cannot do that yet.
error-unknown = Something went wrong. Load the page again.
api-wrong_password = The user name or the password is wrong.
api-upgrading = This server is being upgraded. Try again when that is finished.
api-recovery_changed = Another of your devices has changed this at the same moment. Try again.
api-password_recovery_off = Your organisation does not let passwords bring messages back.
api-wrong_passkey = This passkey is not accepted. Try again, or ask for a recovery link.
api-invalid_link = This link is wrong, used or expired. Ask for a new one.
api-invalid_code = This code is wrong, used or expired. Make a new one.
api-no_session = The session has ended. Sign in again.
api-suspended = This account is suspended.
api-reauthentication_required = Give your password or a passkey again.
api-not_allowed = Only administrators and owners may do this.
api-owners_only = Only an owner may do this.
api-own_account = You cannot do this to your own account. Ask another owner or administrator.
api-no_account = There is no such account.
api-exists = This user name is taken. Give another one.
api-target_suspended = This user is suspended. Resume the account first.
api-conflict = This owner's account has changed at the same moment. Look at it again.
api-groups_not_left = The user is suspended, but has not left all groups. Suspend the user again.
api-device_exists = You have a device of this name already. Sign in as a new device.
api-too_many_passkeys = An account has at most 10 passkeys. Remove one first.
api-last_credential = This is your only way to sign in. Add a password or another passkey first.
api-backup_too_soon = A backup was made on request less than 15 minutes ago.
api-no_group = There is no such group.
api-has_owner = This group has an owner, who decides about it.
api-not_member = The new owner has to be a member of the group who is not suspended.
api-erased = This user was erased. The name cannot be used again.
api-not_suspended = Only a suspended account can be erased. Suspend it first.
api-too_early = An account can be erased 30 days after its suspension.
api-no_bot = This user is no bot.
api-too_many_keys = A bot has at most 10 keys. Revoke one first.
api-has_keys = A bot cannot be erased while it has a valid key. Revoke its keys first.
files-attach = Attach a picture or file
files-send-to = Send to { $name }
files-send = Send
files-caption = Caption
files-leave-out = Leave out { $name }
files-full-quality = Full quality
files-full-quality-hint = Keeps all pixels of photos. They take longer to send.
files-as-file = Send as file
files-as-file-hint = Keeps the original, with what the camera has stored in it, such as the location.
files-no-canvas = This browser’s protection against fingerprinting would spoil a picture, so it arrives as a file to save.
files-keeps-location = This file may contain the location at which it was taken, and Iris cannot remove that.
files-with-location = The location may stay in: { $names }
files-too-many = Iris sends at most { $count } files at once. Add the others afterwards.
files-picture-undecodable = { $name } cannot be read as a picture. “Send as file” sends it with its location.
files-put-aside =
    { $count ->
        [one] One file is not sent yet.
       *[other] { $count } files are not sent yet.
    }
files-continue = Continue
files-discard = Discard the files
files-uploads = Files that are being sent
files-progress = { $done } of { $size }
files-upload-waits = Waiting for the server. This goes on by itself.
files-cancel-upload = Do not send { $name }
files-kind-picture = Picture
files-kind-video = Video
files-kind-voice = Voice message
files-open-picture = Open the picture { $name }
files-load-picture = Load the picture { $name }
files-cancel-download = Stop loading { $name }
files-save = Save { $name }
files-cannot-show = This is no picture that Iris can show. You can save it.
files-cannot-play = This browser cannot play this. You can save it.
files-cannot-play-video = This browser cannot play the format of this video. You can save it, and open it in another app.
files-format-not-shown = Iris cannot show this format. You can save the file, and open it in another app.
files-play-video = Play the video { $name }
viewer-zoom-in = Zoom in
viewer-zoom-out = Zoom out
viewer-previous = Previous picture
viewer-next = Next picture
share-title = Share with
share-lost = What you shared has not arrived. Please share it again.
share-no-files = Files can be sent only in an encrypted chat.
files-record = Record a voice message
files-recording = Recording
files-recording-stopped = Stopped
files-discard-recording = Discard the recording
files-send-recording = Send the voice message
files-no-microphone = Iris cannot use a microphone. Connect one, and allow it in the browser’s settings for this page.
files-play = Play the voice message
files-pause = Pause
files-position = Position in the voice message
error-file_too_large = This file is too large. Iris sends files of up to 104 MB.
error-file_unreadable = This file cannot be read. If it is a folder, pack it into a ZIP file first.
error-file_damaged = This file is damaged, so Iris does not open it. Ask for it again.
error-file_gone = This file is no longer on the server.
error-upload_gone = The server no longer has this upload. Send it again, and if that fails, attach the file again.
error-files_off = This server stores no files. Ask whoever runs it.
error-user_quota = This file is more than you may still send today. Try again later, or ask whoever runs the server.
error-conversation_quota = This chat has no room for more files. Delete some, or ask whoever runs the server.
error-disk_full = The server has no room for files. Tell whoever runs it. You can still send texts.
error-too_many_uploads = Too many uploads are unfinished. Try again later.
user-name = User name
member = Member
invite-people = Invite people
save = Save
try-again = Try again
console = Console
copied = Copied
leave-out = Leave out { $name }
or = {" "}or{" "}
revoke-as-lost-or = Revoke as lost or stolen
devices = Devices
sign-out = Sign out
recovery = Recovery
invited = Invited
nobody-here-has-such = Nobody here has such a name.
show-more = Show more
owner = Owner
main-starting = Starting
format-yesterday = Yesterday
format-today = Today
format-last-seen-just-now = last seen just now
format-last-seen-min-ago = last seen { $minutes } min ago
format-at = at { $time }
format-last-seen = last seen { $when }
not-now = Not now
new-password-at-least = New password, at least 12 characters
use-this-password = Use this password
add-device = Add a device
sign-out-of-this = Sign out of this browser
start-over-with-new = Start over with new keys
approve = Approve
busy-server-busy-messages-will = The server is busy. Your messages will be sent.
cancel = Cancel
choose-password = Choose a password
renamed = Renamed
rename = Rename
name-of-person = Name of a person
name-of-group = Name of the group
leave-out-user = Leave out { $user }
new-members-see-older = New members see older messages
forms-type-to-confirm = Type { $word } to confirm
members = Members
invited-not-here-yet = Invited, not here yet
cannot-read-yet = Cannot read yet
encryption = Encryption
turn-on-encryption = Turn on encryption
parts-close = Close
make-recovery-key = Make a recovery key
replace-recovery-key = Replace the recovery key
voice-news = News
names-names-1-64-letters = Names have 1 to 64 letters, digits or . _ @ + -
names-there-more-than-one = There is more than one: { $users }. Choose one.
names-found = Found: { $name }
names-searching = Searching…
names-do-not-know-anybody = You do not know anybody called { $user } yet. Check each letter, also capitals: Iris cannot tell whether there is such a person.
colleagues-everybody = Everybody
dialogs-new-chat = New chat
dialogs-new-group = New group
dialogs-chat-with = Chat with { $name }
dialogs-new-group-text = New group
dialogs-clear = Clear
dialogs-members-with-you = { $count } members, with you
dialogs-add-people = Add people
dialogs-add-people-without-asking = Add people without asking them
dialogs-off-they-are-invited = Off: they are invited.
dialogs-create-group = Create group
group-settings-turning-off-takes-nothing = Turning this off takes nothing from those who are here.
group-settings-only-admins-write = Only admins write
group-settings-all-members-change-name = All members change name and description
group-settings-all-members-invite-people = All members invite people
group-settings-admins-add-people-without = Admins add people without asking them
group-settings-all-members-add-people = All members add people without asking them
group-settings-add-description = Add a description
group-settings-change-description = Change the description
group-settings-too-long-description-up = This is too long: a description has up to { $max } bytes, and this one has { $excess } more.
group-settings-description-is-saved = The description is saved
group-settings-description-of-group = Description of the group
group-settings-description = Description
group-settings-members-invited-people-see = Members and invited people see it. Like the name of the group, it is not encrypted.
group-settings-permissions = Permissions
group-settings-only-admins-change-these = Only admins change these.
group-added = Added
group-add = Add
group-invite = Invite
group-everybody-in-group-already = Everybody is in this group already
group-leave-this-group = Leave this group?
group-get-no-further-messages = You get no further messages from “{ $name }”, and only a member can bring you back.{ $successor }
group-leave = Leave
group-you-left-group = You left the group
group-can-read-along-but = Can read along, but the server does not list them
group-leave-group = Leave group
group-1-person-not-in = 1 person is not in this group yet.
group-people-not-in-group = { $count } people are not in this group yet.
group-includes-anybody-who-left = { $question } That includes anybody who has left it or was removed. They can only be removed one by one.
group-of-done = { $done } of { $count } done.
group-member-members = { $count } { $count ->
        [one] member
       *[other] members
    }
group-last-one-so-nobody = {" "}You are the last one, so nobody can.
group-another-member-becomes-owner = {" "}Another member becomes the owner. To choose who, make that person the owner first.
group-name-person-bring-in = Name of a person to bring in
group-not-admitted-so-cannot = Not admitted, so cannot read
group-changed = Changed
group-remove = Remove { $name }?
group-gets-no-further-messages = { $name } gets no further messages from this group.
group-remove-text = Remove
group-make-owner = Make { $name } the owner?
group-become-admin-only-can = You become an admin, and only { $name } can undo that.
group-hand-over = Hand over
group-you = (you)
group-invited = invited
group-removed = Removed { $name }
group-withdraw = Withdraw
group-role-of = Role of { $user }
group-admin = Admin
group-remove-from-group = Remove from group
names-type-first-letters-of = Type the first letters of a name.
group-add-everybody-question = Add everybody?
group-invite-everybody-question = Invite everybody?
group-add-everybody = Add everybody
group-invite-everybody = Invite everybody
group-role = { $role ->
        [owner] owner
        [admin] admin
       *[other] member
    }
change-created = { $by ->
        [me] You
       *[other] { $who }
    } created the group “{ $title }”
change-invited = { $by ->
        [me] You
       *[other] { $who }
    } invited { $to ->
        [me] you
       *[other] { $whom }
    }
change-added = { $by ->
        [me] You
       *[other] { $who }
    } added { $to ->
        [me] you
       *[other] { $whom }
    }
change-joined = { $by ->
        [me] You
       *[other] { $who }
    } joined
change-removed = { $by ->
        [me] You
       *[other] { $who }
    } removed { $to ->
        [me] you
       *[other] { $whom }
    }
change-left = { $by ->
        [me] You
       *[other] { $who }
    } left
change-left-with-successor = { $by ->
        [me] You
       *[other] { $who }
    } left; { $to ->
        [me] you are
       *[other] { $whom } is
    } the owner now
change-renamed = { $by ->
        [me] You
       *[other] { $who }
    } renamed the group to “{ $title }”
change-description-removed = { $by ->
        [me] You
       *[other] { $who }
    } removed the description
change-described = { $by ->
        [me] You
       *[other] { $who }
    } changed the description
change-role = { $by ->
        [me] You
       *[other] { $who }
    } made { $to ->
        [me] you
       *[other] { $whom }
    } { $role }
change-policy = { $by ->
        [me] You
       *[other] { $who }
    } changed what members may do
change-other = { $by ->
        [me] You
       *[other] { $who }
    } changed the group
notify-count =
    { $count ->
        [one] New message
       *[other] { $count } new messages
    }
notify-count-from =
    { $count ->
        [one] New message from { $name }
       *[other] { $count } new messages, the last from { $name }
    }
notify-deleted = A message was deleted
notify-test = This is a test. Notifications work on this device.
notify-offer-label = Offer of notifications
notify-offer = Do you want to hear of messages when this page is closed?
notify-offer-home-screen = Do you want to hear of messages when Iris is closed? { notify-home-screen }
notify-offer-yes = Notify me
notify-offer-no = No, thanks
notify-offer-close = Close
notify-home-screen = Tap Share, then “Add to Home Screen”. Open Iris from there, sign in, and switch notifications on.
notify-switch = Notifications
notify-unsupported = Not supported by this browser.
notify-denied = Your browser blocks them for this page.
notify-not-in-front = When this page is not in front.
notify-reach-on = Also when this page is closed.
notify-reach-not-in-browser = Only while this page is open: this browser has no push service, or cannot reach it.
notify-reach-not-on-server = Only while this page is open: this server sends none.
notify-reach-no-answer = The server does not have this setting yet. It gets it when this page connects again.
notify-shows = Notifications show
notify-shows-hint = On this device. Disappearing messages never show their text.
notify-detail-text = Sender and text
notify-detail-sender = Sender
notify-detail-nothing = Nothing
notify-mentions = Notify me of mentions
notify-mentions-hint = Although this chat is muted.
notify-send-test = Send a test to my devices
notify-sending = Sending…
notify-this-browser = This browser
notify-test-failed = The test has failed
notify-result-sent = Sent. If nothing appears, look at the notification settings of that device.
notify-result-not_subscribed = Not sent. Notifications are not set up there.
notify-result-gone = Its push service has ended the subscription. That device renews it when Iris is open there.
notify-result-refused = Its push service has refused the notification.
notify-result-unreachable = The server cannot reach its push service. Tell whoever runs this server.
notify-result-not_allowed = The server may not contact its push service. Tell whoever runs this server.
notify-result-dropped = The server is too busy. Try again later.
past-make-sure = If { $name } asks for the earlier messages, first make sure that it really is { $name }.
past-added = { $name } has added { $names }, who { $count ->
    [one] gets
   *[other] get
  } them, too.
past-give = Give { $name } the earlier messages
past-given-by-you = You have given { $name } the earlier messages.
past-given = { $person ->
    [me] { $by } has given you the earlier messages.
   *[other] { $by } has given { $name } the earlier messages.
  }
past-closed-preview = From before your new keys
past-closed = Your new keys do not open the earlier messages. Ask somebody who has them to give them back: they have a button for that in this chat.
error-no_earlier_keys = You do not have the messages that this person lacks. Ask somebody who has been in this chat longer.
error-before_new_keys = This message is from before new keys. Nobody can edit it. To delete it or react, somebody in this chat first has to give the earlier messages back.
loss-effect = If somebody else may have it: the same, and everybody sees a mark on what was written on it since you last had it. You cannot choose this later.
loss-question = When did you last have it for sure?
loss-day = A day ago
loss-week = A week ago
loss-date = On a date
loss-everything = Mark everything
loss-later-devices = { $count ->
    [one] This device has come since then. If you do not know it, a thief may have let it in.
   *[other] These devices have come since then. If you do not know one, a thief may have let it in.
  }
loss-also = Also revoke { $device }
provider-sign-in-with = Sign in with { $provider }
provider-or = or
provider-connection = Connection to single sign-on
provider-sign-in-as-owner = Sign in as an owner, with a password or passkey
provider-confirm-with = Confirm with { $provider }
provider-allow-window = This browser has blocked the window. Allow pop-ups for this page, and try again.
provider-confirmed = You are confirmed
provider-close-window = You can close this window, and go on in the other one.
provider-has-not-worked = This has not worked
provider-back-to-iris = Back to Iris
provider-connect = Connect { $provider }
provider-is-connected = Your account is connected
provider-you-sign-in-there = You can sign in there. Your access here ends with your account there.
provider-does-not-bring-back = { $danger } Signing in with { $provider } does not bring them back.
provider-were-you-invited = Were you invited?
provider-your-invitation-link = Your invitation link
provider-open-invitation = Open the invitation
provider-have-no-invitation = I have no invitation
provider-not-an-invitation = That is no invitation link. Copy the whole link from your invitation.
api-may_be_invited = An invitation may be waiting for you. Only its link brings you the chats and messages that are there already.
api-provider_unavailable = Your organisation’s sign-in cannot be reached. Try again later, or tell whoever runs this server.
api-provider_refused = Your organisation’s sign-in has not confirmed you. Try again, or tell whoever runs this server.
api-provider_required = Use your organisation’s sign-in.
api-visit_ended = This sign-in has taken too long, or was begun in another browser or tab. Begin it again.
api-not_connected = You have no account here that is connected to this sign-in. Ask for an invitation, or sign in in another way and connect it in Settings.
api-name_taken = Your user name is taken here. If that account is yours, sign in in another way and connect it in Settings. Otherwise ask for an invitation.
api-no_user_name = Your organisation’s sign-in gives you no user name that works here. Ask for an invitation.
api-connected_elsewhere = This sign-in is connected to another account here. If that was a mistake, ask an administrator to suspend that account.
api-other_person = This account is connected to another sign-in than the one that you have used.
api-not_reauthenticated = Your organisation’s sign-in has not asked you to confirm. Use a password or passkey, or tell whoever runs this server.
console-secrets = Secrets
console-secrets-about = Whoever has made a webhook or an API key may still know it after leaving.
console-secrets-may-know = Webhooks and API keys that { $name } may know
console-secrets-none = There is no webhook and no API key.
console-secrets-none-so-far = The groups so far have no webhook.
console-secrets-gap-upgrading = Webhooks can be listed only when the server’s upgrade is finished.
console-secrets-gap-unread = Some groups or bots cannot be read, so this list may be incomplete.
console-secrets-after-suspension = Their links stop working. Their webhooks and API keys go on working, and this page then lists them.
console-secrets-after-erasure = Their webhooks and API keys end, unless they are taken over or from before Iris 0.4.
console-secret-webhook = Webhook “{ $webhook }” in { $title }
console-secret-key = API key { $key } of { $title }
console-secret-maker-active = Made by { $name } on { $date }.
console-secret-maker-suspended = Made on { $date } by { $name }, who is suspended.
console-secret-maker-erased = Made on { $date } by { $name }, who is erased.
console-secret-maker-left = Made on { $date } by { $name }, whom your single sign-on no longer confirms.
console-secret-maker-server = Made on the server on { $date }.
console-secret-maker-unknown = Made on { $date }. Maker unknown.
console-secret-is-taken-over = It is taken over.
console-secret-end = End
console-secret-end-title = { $secret }: end it?
console-secret-end-webhook = Programs that post to it are refused from now on. The group is told, and its admins can add a new one.
console-secret-end-key = Programs that use this key are refused from now on, and so are its tokens and links.
console-secret-ended = It has ended
console-secret-take-over = Take over
console-secret-take-over-title = { $secret }: take it over?
console-secret-take-over-text = It goes on working, also after an erasure. Its maker may still know it, so replace it when you can.
console-secret-taken-over = It is taken over
console-audit-keep-key = Take-over of an API key
console-audit-remove-webhook = Removal of a webhook
console-audit-keep-webhook = Take-over of a webhook
device-browser = Browser
device-on = { $browser } on { $system }
devices-waits-for-your-approval = Waits for your approval.{" "}
devices-cannot-read-your-messages = Cannot read your messages.{" "}
devices-use-iris-on-these = You use Iris on these devices. Remove any that you have lost, no longer use or do not know.
devices-loading-devices = Loading devices
devices-first-seen = First seen { $time }
devices-this-browser = This browser.
devices-signed-out = Signed out.
devices-will-leave-list-by = It will leave this list by itself.
devices-connected = Connected
devices-last-here = Last here { $time }
devices-revoke = Revoke { $device }
devices-device-is-removed = The device is removed
devices-deletes-copy-messages-in = This deletes the copy of your messages in this browser.
devices-revoke-for-ever = Revoke for ever
devices-device-is-signed-out = The device is signed out.
devices-if-no-longer-use = If you no longer use it: the device is signed out and gets no new messages. Nobody else notices.
devices-device-that-was-signed = A device that was signed out
devices-name-of-device = Name of the device
panels-settings = Settings
panels-appearance = Appearance
panels-theme = Theme
panels-as-system = As system
panels-light = Light
panels-dark = Dark
panels-messages = Messages
panels-enter-sends = Enter sends
panels-shift-enter-make-new = Shift and Enter make a new line.
panels-otherwise-new-line = Otherwise it makes a new line.
panels-ctrl-and-enter-send = Ctrl and Enter send.
panels-privacy = Privacy
panels-read-receipts = Read receipts
panels-off-neither-give-nor = Off: you neither give nor see them.
panels-typing = Typing
panels-off-neither-show-nor = Off: you neither show nor see it.
panels-last-seen = Last seen
panels-who-sees-when-were = Who sees when you were here; you see theirs alike.
panels-everybody = Everybody
panels-contacts = Contacts
panels-nobody = Nobody
panels-your-name-is-changed = Your name is changed
panels-change-your-name = Change your name
panels-strict-checks = Strict checks
panels-for-those-who-do = For those who do not trust the server. This browser then asks before your first message in each group and when somebody’s keys change, and writes to invited people only once they have signed in.
panels-group = Group
panels-contact = Contact
panels-this-chat = This chat
panels-mute = Mute
panels-pin-to-top = Pin to the top
panels-archive = Archive
panels-unblock = Unblock { $name }
panels-block = Block { $name }
rename-display-name = Display name
rename-everybody-sees-also-on = Everybody sees it, also on earlier messages. The user name { $user } stays.
panels-language = Language
panels-language-of-browser = As browser
panels-translation-note = The German translation is machine-made.
account-session-has-ended = The session has ended.
account-cookie-belongs-to-another = The cookie belongs to another device.
passkeys-browser-gave-no-passkey = The browser gave no passkey. Try again, or use a password.
password-rules-password-12-256-characters = A password has 12 to 256 characters. A few words are easy to remember.
password-rules-password-too-easy-guess = This password is too easy to guess. Choose four words that do not belong together, and no names.
password-weak-label = Your password
password-weak = Your password is easy to guess, and it protects your messages.
password-weak-keep = Keep it
password-user-name-or-password = The user name or the password is wrong.
password-browser-could-not-check = This browser could not check the password. Check your connection, close other tabs, and try again.
reauthentication-needs-password-or-passkey = This needs your password or passkey.
account-sign-in-with-passkey = Sign in with a passkey
account-password = Password
account-sign-in-with-password = Sign in with the password
account-welcome = Welcome
account-end-link-missing = The end of this link is missing
account-copy-whole-link-from = Copy the whole link from your invitation, and open it again. Without its end, messages that were written to you so far show only once their authors are online.
account-go-on-without-it = Go on without it
account-link-does-not-work = This link does not work any more
account-link-cannot-be-checked = This link cannot be checked now
account-link-works-once-not = A link works once, and not for long. If you have used it, sign in. Otherwise ask for a new one.
account-go-on = Go on
account-link-does-not-bring = This link does not bring back your earlier messages.
account-recovery-key-brings-them = Your recovery key brings them back too.{" "}
account-if-still-device-on = { $warning } If you still have a device on which you have read them, open the link there, or sign in there next. { $key }Otherwise they are gone for good.
account-i-still-my-passkey = I still have my passkey: keep my messages
account-welcome-name = Welcome, { $name }
account-welcome-back = Welcome back, { $name }
account-choose-how-sign-in = Choose how you sign in from now on. Your former password or passkey ends, and your other devices are signed out.
account-to = {" "}to { $organisation }
account-choose-how-sign-in-then = Choose how you sign in{ $where }. You then stay signed in on this device.
account-use-passkey = Use a passkey
account-fingerprint-face-or-screen = Your fingerprint, face or screen lock, with nothing to remember. Your device may ask twice. Or choose a password:
account-your-user-name = Your user name
adding-device-shows-code-already = The device shows a code already
adding-code-has-run-out = The code has run out.
adding-show-new-code = Show a new code
adding-scan-with-camera-phone = Scan this with the camera of your phone.
adding-qr-code-signs-phone = QR code that signs your phone in
adding-or-open-on-new = Or open { $address } on the new device, choose “Use a code from another device”, and type your user name, { $user }, and:
adding-works-once-within-minutes = It works once, within { $minutes } minutes, also for { $command } in a terminal. Show it to nobody: it signs in as you.
adding-open-new-address-sign = Open the new address and sign in. Then come back to this tab, and type the code that you see there.
adding-passkey-works-only-at = Your passkey works only at this old address. Choose a password in Settings before you go.
adding-open = Open { $address }
adding-another-device = Another device
code-sign-in-with-code = Sign in with a code
code-sign-in-as = Sign in as { $user }?
code-go-on-only-if = Go on only if you are { $user }, and this code comes from a device of your own.
code-sign-in-on-this = Sign in on this device
code-use-passkey-or-password = Use a passkey or password instead
code-use-code-from-another = Use a code from another device
code-on-device-on-which = On a device on which you use Iris, choose Devices, then “Add a device”.
code-code-from-other-device = Code from the other device
code-sign-in-with-code-text = Sign in with the code
credentials-signing-in = Signing in
credentials-passkey = Passkey { $number }
credentials-passkey-used-in = Used in { $browser }
credentials-label-passkey = Describe passkey { $number }
credentials-passkey-label = Describe the passkey
credentials-passkey-label-hint = Where is it kept?
credentials-remove-passkey = Remove passkey { $number }
credentials-passkey-is-added = The passkey is added
credentials-add-passkey = Add a passkey
credentials-change-password = Change the password
credentials-choose-recovery-password = Choose a recovery password
credentials-change-recovery-password = Change the recovery password
credentials-recovery-password = Recovery password
credentials-recovery-password-opens = It opens your messages on a new device, after you have signed in as usual. It does not sign you in.
credentials-only-open-messages = A password or passkey does not sign you in here. It brings your messages back on a new device.
credentials-password-is-set = The password is set
credentials-new-password = New password
credentials-other-devices-signed-out = Your other devices are signed out. Your passkeys keep working.
credentials-somebody-else-may-know = Somebody else may know the old one
credentials-passkey-is-removed = The passkey is removed
credentials-remove-this-passkey = Remove this passkey?
credentials-cannot-sign-in-any = It cannot sign in any more. To sign out a device that is lost, revoke it under Devices.
credentials-somebody-else-may-used = Somebody else may have used it
credentials-remove-passkey-text = Remove the passkey
credentials-recovery-key-written-down = {" "}The recovery key that you have written down stops working.
credentials-they-could-then-read = They could then read your messages. Iris keeps them out from now on, and shows you your devices.{ $written }
credentials-if-do-not-know = { $done }. If you do not know one of these devices, revoke it as lost.
moved-new-address = New address
moved-take-your-messages-along = Take your messages along now.
moved-open-new-sign-in = Open a new sign-in link, and keep this page open to approve it.
moved-iris-moved-address-will = Iris has moved to { $address }, and this address will stop working. { $advice }
moved-move-to-new-address = Move to the new address
moved-if-passkey-does-not = If your passkey does not work here
moved-iris-has-moved-to = Iris has moved to { $address }.
moved-iris-new-address-open = Iris has a new address. { $condition }, open { $addresses } in the browser that you have used so far, and follow the steps there.
reauthentication-somebody-else-may-be = Somebody else may be at this browser. After this, you are not asked for 30 minutes.
reauthentication-confirm-that-it-is = Confirm that it is you
reauthentication-confirm-with-passkey = Confirm with a passkey
reauthentication-password-of = Password of { $user }
reauthentication-confirm-with-password = Confirm with the password
reauthentication-use-another-browser-or = {" "}Use another browser, or ask for a recovery link.
reauthentication-needs-passkey-does-not = This needs a passkey that does not work here.{ $advice }
screens-welcome-to-iris = Welcome to Iris
screens-sign-in-to = Sign in to { $organisation }.
screens-go-on-as = Go on as
screens-new-here-or-lost = New here, or lost your password or passkey? Whoever runs this server makes you a link.
screens-your-account-is-suspended = Your account is suspended
screens-you-were-signed-out = You were signed out
screens-signing-in-works-again = Signing in works again only when an administrator has lifted that. Ask whoever runs this server.
screens-sign-in-again-go = Sign in again to go on. Your messages are kept.
screens-delete-messages-from-browser = Delete the messages of { $user } from this browser
screens-this-browser-was-signed = This browser was signed out
screens-or-administrator-removed-from = You or an administrator removed it from your devices, so its copy of your messages was deleted.
screens-sign-in-again = Sign in again
screens-iris-had-to-stop = Iris had to stop
screens-you-are-still-signed = You are still signed in.
screens-load-again = Load again
screens-whoever-runs-server-makes = Whoever runs this server makes a new one for { $user }.
screens-sign-in-link-run = Your sign-in link has run out
screens-links-last-at-most = Links last at most a day. { $ask } Your messages are kept.
screens-sign-in-link-not = Your sign-in link is not valid any more
screens-your-messages-are-kept = { $ask } Your messages are kept.
screens-link-for-another-device = This link is for another device
screens-each-sign-in-link = Each sign-in link is made for one device. Ask whoever runs this server for one for this browser. Your messages are kept.
screens-removed-from-devices-so = It was removed from the devices of { $user }, so its copy of the messages was deleted. To use it again, ask whoever runs this server for a new sign-in link.
screens-too-many-devices = Too many devices
screens-as-many-devices-as = { $user } has as many devices as allowed. Open Iris on one of them, go to Devices, and revoke one that is not used any more.
screens-open-elsewhere = Open elsewhere
screens-device-connected-from-another = This device is connected from another place.
screens-use-it-here = Use it here
screens-this-link-does-not = This link does not work
screens-name-in-not-possible = The name in it is not possible. { $ask }
screens-browser-could-not-keep = This browser could not keep your messages
screens-storage-full-switched-off = Its storage is full, switched off or was deleted. Make room, then load the page again. Nothing that was sent is lost.
screens-iris-could-not-start = Iris could not start
screens-browser-keeps-nothing-for = This browser keeps nothing for Iris
screens-part-page-did-not = A part of the page did not arrive, or this browser is too old. Check your connection, then load the page again.
screens-storage-switched-off-for = Storage is switched off for this page. Allow it to keep data (in the settings for cookies and site data), or use another window or browser.
screens-browser-used-another-version = This browser has used another version of Iris
screens-version-cannot-read-what = This version cannot read what that one has stored. Nothing was deleted. Your messages are back when whoever runs the server updates it. Until then, use another browser or a private window.
screens-iris-was-updated = Iris was updated
screens-close-other-tabs-windows = Close its other tabs and windows to go on. Your messages are kept.
signout-sign-out = Sign out?
signout-without-recovery-key-will = Unless another of your devices still works, you will never be able to read your messages again.
signout-they-come-back-when = They come back when you sign in again with your password or passkey.
signout-get-them-back-will = To get them back, you will need the recovery key that you have written down.
signout-deletes-messages-here = Signing out deletes your messages and their keys in this browser. { $outlook }
signout-one-message-messages-not = { $count ->
        [one] One message has
       *[other] { $count } messages have
    } not been sent yet. Signing out deletes everything that this browser keeps for { $user }, also what was not sent.
signout-drafts = Signing out deletes what you have begun to write in these chats: { $names }
signout-stay-signed-in = Stay signed in
signout-delete-and-sign-out = Delete and sign out
webhooks = Webhooks
webhook-label = webhook · not end-to-end encrypted
webhook-delete-notice = Delete this notice
webhook-author = Webhook { $webhook }
webhook-line = Webhook { $webhook }: { $text }
webhook-deleted-line = { $name } deleted a notice of a webhook
webhook-deleted-line-by-you = You deleted a notice of a webhook
webhook-added-line = { $name } added the webhook “{ $webhook }”
webhook-added-line-by-you = You added the webhook “{ $webhook }”
webhook-removed-line = { $name } removed the webhook “{ $webhook }”
webhook-removed-line-by-you = You removed the webhook “{ $webhook }”
webhook-removed-line-by-administrator = An administrator removed the webhook “{ $webhook }”
webhook-added-by = Added by { $name }
webhook-add = Add a webhook
webhook-add-text = A webhook is a URL with which another program posts notices to this group. It cannot read anything. Its notices are not end-to-end encrypted.
webhook-name = Name
webhook-add-verb = Add
webhook-url = The URL of the webhook
webhook-url-text = Copy it now, because it is not shown again. Whoever has it can post to this group. It takes the format of Slack’s incoming webhooks.
webhook-copy = Copy URL
webhook-done = Done
webhook-remove = Remove
webhook-remove-title = Remove the webhook “{ $webhook }”
webhook-remove-text = Its URL stops working. Its notices stay.
webhook-removed = The webhook is removed.
error-webhooks_off = This server does not allow webhooks. Ask its operator.
error-too_many_webhooks = A group has at most 10 webhooks. Remove one first.
error-webhook_exists = This group has a webhook of this name. Choose another name.
`);function vn(e,t){let n=new ot(e,{useIsolating:!1});return n.addResource(new st(t)),n}function s(e,t={}){let n=He.getMessage(e)?.value;return n?He.formatPattern(n,t,[]):e}function Ee(e){return He.hasMessage(e)}function it(){return He.locales[0]}function Dt(e){return e.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(Di,n))??"en"}function ee(){let e=globalThis.navigator?.language??"en";return Dt([e])===it()&&ji(e)?e:it()}function ji(e){try{return Intl.getCanonicalLocales(e).length>0}catch{return!1}}async function Hr(e,t=fetch){if(e!==it()){if(e==="en"){He=vn("en",`blocks-verb = Block
blocks-effect = { $name } can no longer write to you or put you into a group. In groups that you share, their messages are hidden and do not notify you. Iris does not tell them, but they can notice.
blocks-list = Blocked people
blocks-folded = Hidden: you blocked the sender
blocks-unfold = Show their messages
blocks-left-out = { $count ->
    [one] One person does not take your messages, and is left out.
   *[other] { $count } people do not take your messages, and are left out.
  }
report-menu = Report
report-title = Report this message
report-goes-to = This copy and your comment go to { $names }, as an encrypted message from you. The rest of the chat and any file do not. The author is not told.
report-goes-to-plain = This copy and your comment go to { $names }, as a message from you that is not end-to-end encrypted. The rest of the chat and any file do not. The author is not told.
report-nobody = There is no other administrator who could get a report.
report-comment = Comment, if you like
report-send = Send the report
report-sent = Your report is on its way
report-heading = Report. This copy is my word; Iris cannot confirm it.
report-direct = direct chat
list-chats = Chats
list-all-chats = All chats
list-archived = Archived
list-settings = Settings
list-new-chat = New chat
list-search = Search
list-search-label = Search chats
list-server-too-old = The server is too old to encrypt. Your messages wait, unless you choose to send them without encryption.
list-offline = Offline. Messages are sent when you are back.
list-connecting = Connecting…
list-catching-up = Getting new messages…
list-caught-up = { $count } so far
list-mentioned = You were mentioned
list-unread = { $count } unread
list-draft = Draft:
list-lost = Lost by the server
list-invited = You are invited
list-unreadable = A message that the server cannot read
list-no-messages = No messages yet
list-loading = Loading chats
list-no-archived = No archived chats.
list-no-chats = No chats yet.
list-start = Start a chat
search-in-chat = Search in this chat
search-text = Text to find
search-position = { $at } of { $count }
search-none = None
search-older = Older
search-newer = Newer
search-end = End search
search-from = Author
search-from-anybody = From anybody
search-from-you = From you
search-in = Chat
search-in-all = In all chats
search-colleagues = Colleagues
search-messages = Messages
search-running = Searching…
search-nothing = Nothing found for “{ $text }”.
search-count =
    { $count ->
        [one] 1 message found
       *[other] { $count } messages found
    }
search-newest-only = These are the newest { $count } matches. Type more to find older ones.
search-since = Searched back to { $time }. Older messages are not on this device yet.
chat-with = Chat with { $name }
chat-about = About { $name }
chat-info = Info
chat-unnamed-group = Group
chat-members =
    { $count ->
        [one] 1 member
       *[other] { $count } members
    }
chat-online = online
chat-no-connection = Waiting for a connection…
chat-suspended = account suspended
chat-typing = typing…
chat-typing-names =
    { $count ->
        [one] { $names } is typing…
       *[other] { $names } are typing…
    }
chat-invited = You are invited to this group.
chat-join = Join
chat-decline = Decline
chat-decline-title = Decline the invitation?
chat-decline-text = To join “{ $name }” later, you need a new invitation.
chat-decline-verb = Decline it
chat-gone = You are not in this group any more.
chat-blocked = You blocked { $name }.
chat-unblock = Unblock
chat-only-admins = Only admins write in this group.
chat-none-open = No chat is open
chat-pick = Pick a chat
chat-pick-hint = Your conversations are on the left.
chat-hello = Hello, { $name }
chat-hello-hint = Write to anybody on this server by their name.
chat-messages-with = Messages with { $name }
chat-loading-messages = Loading messages
chat-say-hello = Say hello to { $name }
chat-beginning = The beginning of your chat with { $name }
chat-beginning-of-group = The beginning of { $name }
chat-unread-line = New messages
chat-new-message = New message
chat-new-messages = { $count } new messages
chat-to-newest = To the newest message
chat-fetching = Fetching older messages…
chat-fetching-left = { $count } left
chat-older-offline = Older messages come when you are online again.
chat-jump-offline = That message is not on this device. Try again when you are online.
chat-jump-gone = That message is not available.
chat-drop = Drop files to send them to { $name }
chat-plain-text-ends = Older messages are not encrypted. From here on, they are.
chat-review = Review
chat-brought-back = { $name } was no longer in this group, but the server was restored from a backup that still lists them. They read along until they are removed again.
chat-brought-back-encrypted = { $name } was no longer in this group, but the server was restored from a backup that still lists them. They cannot read what you write.
chat-restored = The server was restored from a backup. Missing messages come back as their senders connect.
chat-connected-again = Connected again
chat-send-failed = A message to { $name } could not be sent
chat-change-failed = Your change in the chat with { $name } was not made. { $reason }
message-label = { $author }: { $text }, { $time }
message-you = You
message-forwarded = Forwarded
message-edited = edited
message-expires = Disappears on { $time }
message-deleted = This message was deleted
message-deleted-by-you = You deleted this message
message-deleted-by = { $name } deleted this message as an admin
message-removed = Messages removed on the server
message-lost = Messages are missing here: the server cannot read them any more
message-unverified = Sender not verified: { $text }
doubt-message = Sent from a lost or unverified device
doubt-edit = Edited on a lost or unverified device
doubt-deletion = Deleted on a lost or unverified device
doubt-reaction = A reaction from a lost or unverified device
doubt-why = This may not be from { $name }: the device was reported lost, or could not be verified. Ask before you rely on it.
doubt-why-own = This may not be from you: the device was reported lost, or could not be verified.
doubt-why-deletion = Somebody else may have had that device, so Iris has kept the message here.
doubt-why-deleted = Somebody else may have had that device. The message cannot be brought back.
doubt-why-reaction = Somebody else may have had that device. The message itself is not in doubt.
doubt-earlier = Before that, the message said:
message-own-no-key = This device cannot open this message.
message-other-kind = Message of kind { $kind }; this client cannot show it.
unreadable-waiting = Waiting for this message. It appears when its sender is next online.
unreadable-no_key = This device cannot open this message. If you need it, ask the sender to send it again.
unreadable-unsupported = This version of Iris cannot show this message.
unreadable-rejected = Not shown: this message may be forged.
message-not-sent = Not sent. { $reason }
message-send-again = Send again
message-discard = Delete
message-yours-of = Your message of { $time }
message-lost-by-restore = Lost by the server, which was restored from a backup.
message-copy-code = Copy the code
message-not-copied = This browser does not let Iris copy. Select the text, and copy it yourself.
ticks-waiting = Sending
ticks-queued = Queued
ticks-sent = Sent
ticks-undelivered = Not delivered
ticks-delivered = Delivered
ticks-read = Read
ticks-failed = Not sent
quote-jump = Go to this message
quote-missing = Message not available
quote-deleted = Deleted message
reaction-by = { $emoji }: { $names }
reaction-others = { $count } more
reaction-added = You reacted with { $emoji }
reaction-removed = You took back { $emoji }
reaction-too-many = You can give a message { $count } reactions. Take one back first.
menu-open = Message menu
menu-react = React
menu-all-emoji = All emoji
menu-reply = Reply
menu-edit = Edit
menu-copy = Copy text
menu-save = Save file
menu-forward = Forward
menu-readers = Who has read it
menu-reactions = Reactions
menu-delete = Delete for everybody
delete-title = Delete this message?
delete-own = It is removed from the server and from the devices of everybody who is in this chat now, and a note takes its place. Somebody may have read or copied it already.
delete-as-admin = This message of { $name } is removed from the server and from the devices of everybody who is in this chat now. All members see that you deleted it.
forward-title = Forward to
forward-search = Find a chat or a colleague
forward-no-chat = No chat and nobody has such a name.
forward-done = Forwarded to { $names }
info-title = About this message
info-read-by = Read by
info-delivered-to = Delivered to
info-counts = Read by { $read } of { $members }. People who have turned off read receipts do not count as readers.
info-loading = Asking the server…
info-offline = You see who has read it when you are online again.
composer-placeholder = Message
composer-label = Message to { $name }
composer-send = Send
composer-emoji = Emoji
composer-mention = People to mention
composer-replying = Reply to { $name }
composer-replying-to-self = Reply to yourself
composer-editing = Edit message
composer-cancel-reply = Cancel the reply
composer-cancel-edit = Cancel the edit
emoji-search = Search emoji
emoji-tone = Skin tone
emoji-loading = Loading emoji…
emoji-failed = The emoji did not arrive. Check your connection, and open this again.
emoji-found =
    { $count ->
        [one] 1 emoji found
       *[other] { $count } emoji found
    }
timer-setting = Disappearing messages
timer-hint = New messages are deleted for everybody, this long after they are sent.
timer-admins-only = Only admins change this.
timer-off = Off
timer-mark = Disappearing messages: { $duration }
timer-set-by = { $name } set disappearing messages to { $duration }
timer-set-by-you = You set disappearing messages to { $duration }
timer-off-by = { $name } turned off disappearing messages
timer-off-by-you = You turned off disappearing messages
error-not_supported = This needs an encrypted chat, and a server that is up to date.
error-unknown_message = That message is not in the chat any more.
error-too_many_edits = A message can be edited 30 times. Write a new one.
error-invalid_reaction = A message takes up to 8 reactions of yours.
error-invalid_timer = A timer lasts from 1 hour to 90 days.
bot-mark = bot
bot-mark-meaning = bot: whoever runs it reads this chat
bot-reads-this-chat = { $count ->
    [one] { $names } is a bot: whoever runs it reads this chat
   *[other] { $names } are bots: whoever runs them reads this chat
}
console-invitation = Invitation
console-recovery-link = Recovery link
console-change-of-name = Change of name
console-change-of-role = Change of role
console-suspension = Suspension
console-resumption = Resumption
console-erasure = Erasure
console-lost-or-stolen-device = Lost or stolen device
console-sign-out-of-device = Sign-out of a device
console-sign-out-everywhere = Sign-out everywhere
console-new-owner-of-group = New owner of a group
console-change-of-limits = Change of limits
console-backup = Backup
console-confirm-clock = Confirmation of the clock
console-take-over = Take-over of files and backups
console-revocation-of-token = Revocation of a token
console-rotation-of-key = Rotation of a key
console-change-of-cluster = Change of the cluster
console-end-of-isolation = End of an isolation
console-move-to-another-region = Move to another region
console-change-of-cells = Weight or rebalancing of cells
console-salvage-from-lost-region = Salvage from a lost region
console-end-of-upgrade = End of an upgrade
console-drill-of-overload = Drill of overload
console-refused = Refused
console-result-unknown = Result unknown
console-audit-log = Audit log
console-every-change-by-administrator = Every change by an administrator, in the console or on the server. Nobody can edit it.
console-no-answer-from-cells = This list lacks what is stored in regions that do not answer: { $cells }.
console-list-is-incomplete = This list may be incomplete. Search for more letters, or try again.
console-no-entry-matches = No entry matches.
console-no-recent-entry-matches = No recent entry matches.
console-show-older-entries = Show older entries
console-by = By
console-about = About
console-action = Action
console-all = All
console-filter = Filter
console-time = Time
console-save-as-csv = Save as CSV
console-there-older-entries-save = There are older entries: save them, too
console-groups-without-owner = Groups without an owner
console-when-owner-suspended-member = When an owner is suspended, a member normally takes over. Here you choose one if that has not happened.
console-every-group-has-owner = Every group has an owner.
console-all-groups-so-far = All groups so far have an owner.
console-it-has-no-owner = It has no owner.
console-its-owner-cannot-sign = Its owner, { $owner }, cannot sign in.
console-for = for { $title }
console-choose-owner = Choose an owner{ $group }
console-look-at-more-groups = Look at more groups
console-owns = { $name } owns { $title }
console-new-owner-of = New owner of { $title }
console-owner-can-remove-members = The owner can remove members and change the group. All members see your choice.
console-list-more-members = List more members
console-make-owner = Make owner
console-people-and-characters = { $people } people and { $characters } characters
console-list-at-most-paste = A list has at most { $limits }. Paste it in parts.
console-no-name-or-address = No name or address was found. Write one person on each line.
console-somebody-above-gets-user = Somebody above gets this user name. If this is another person, choose another one.
console-by-name = {" "}by { $name }
console-user-name-taken-if = The user name { $user } is taken{ $by }. If this is another person, choose another one.
console-link-browser-kept-used = The link that this browser has kept was used or replaced meanwhile.
console-each-person-gets-link = Each person gets a link, chooses a passkey or a password with it, and stays signed in.
console-names-one-on-each = Names, one on each line
console-can-also-paste-recipients = You can also paste the recipients of a mail, or rows of a spreadsheet with or without their header. You see the accounts before they are made.
console-check-list = Check the list
console-links = Links
console-send-each-one-in = Send each one in a way that only its person reads: it also opens the messages written before their first sign-in. It works once, within { $duration }. Until then, this browser can show it again under Users.
console-copy-all = Copy all
console-person = Person
console-link = Link
console-link-for = Link for { $name }
console-copy-link-for = Copy the link for { $name }
console-nothing-has-changed = Nothing has changed
console-saved = Saved
console-limits = Limits
console-changes-apply-everybody-within = Changes apply to everybody within seconds. An empty field means the default.
console-name-of-organisation = Name of the organisation
console-people-see-when-they = People see it when they sign in.
console-passwords-bring-messages-back = Passwords bring messages back
console-people-who-lose-all = People who lose all devices sign in, and have their messages. But so does whoever steals a password, or guesses one with a copy of the server’s data. Without this, everybody is asked to write down a recovery key, unless a passkey does the job.
console-retention = Days to keep messages
console-retention-reason = The server removes older messages and their files, in all chats. After an hour, that cannot be undone. Messages that are sent from now on also disappear from devices. From 30 to 3,650 days.
console-retention-none = For ever
console-retention-confirm-title = Remove messages after { $days } days?
console-retention-confirm = The server removes all messages and files from before { $date }, in all chats, and from then on each one when it is { $days } days old. You can undo that only within an hour.
console-retention-confirm-verb = Remove them
console-default-is = { $reason } The default is { $value }.
console-loading = Loading
console-overview = Overview
console-users = Users
console-groups = Groups
console-files = Files
console-files-about = The room that pictures and other files take on the server, by sender.
console-files-age = Age of the files
console-files-all = All files
console-files-older = Older than { $days } days
console-files-none = There are no such files.
console-files-room =
    { $count ->
        [one] { $size } in { $count } file
       *[other] { $size } in { $count } files
    }
console-files-total = Together: { $room }
console-files-remove = Remove
console-files-remove-of = Remove the files of { $user }
console-files-question = Remove the files of { $name }?
console-files-warning = This removes { $room }, sent before { $date }, from all chats. The messages stay, but nobody can download these files any more. You cannot undo this.
console-files-for-ever = Remove for ever
console-files-removed = Removed: { $room }
console-files-removal = Removal of files
console-chats = Chats
console-go-to-chats = Go to the chats
console-sign-in-first = Sign in first
console-console-needs-account-owner = The console needs the account of an owner or administrator.
console-this-page-is-for = This page is for administrators
console-owner-can-give-that = An owner can give { $user } that role.
console-console-cannot-start = The console cannot start
console-iris-is-starting = Iris is starting
console-iris-is-running = Iris is running
console-iris-refuses-new-messages = Iris refuses new messages
console-iris-waits-for-its = Iris waits for its database
console-iris-is-stopping = Iris is stopping
console-node-cores-see-no = The node { $node } and its cores see no problem.
console-nothing-needs-your-attention = Nothing needs your attention.
console-state = State
console-thing-needs-things-need = { $count } { $count ->
        [one] thing needs
       *[other] things need
    } your attention.
console-at = {" "}at { $node }
console-cluster = Cluster
console-figures-those-node-which = The figures are those of the node { $node }, which has { $count } { $count ->
        [one] link
       *[other] links
    } to cores. The problems include those that the cores report.
console-disk = Disk
console-free-below-new-messages = { $free } are free. Below { $reserve }, new messages are refused.
console-certificate = Certificate
console-it-is-valid-until = It is valid until
console-it-ended-on = It ended on
console-server-renews-it-by = The server renews it by itself.
console-renew-yourself = You have to renew it yourself.
console-backups = Backups
console-backing-up = Backing up…
console-back-up-now = Back up now
console-version = Version
console-this-is-iris = This is Iris { $version }.
console-none-are-scheduled = None are scheduled.
console-node-does-not-keep = This node does not keep the data, so it does not know about their backups.
console-there-is-none-yet = There is none yet.
console-last-one-was-made = The last one was made { $ago }.
console-last-check-succeeded-failed = The last check { $result ->
        [good] succeeded
       *[other] failed
    } { $ago }.
console-none-has-been-checked = None has been checked yet.
console-one-is-due-every = One is due at intervals of { $every }. { $made } { $checked }
console-browser-refuses-copy-select = This browser refuses to copy. Select the link, and copy it yourself.
console-link-is-links-are = { $count } { $count ->
        [one] link is
       *[other] links are
    } made
console-preview = Preview
console-person-people-no-link = { $count } { $count ->
        [one] person has
       *[other] people have
    } no link
console-account-accounts-will-be = { $count } { $count ->
        [one] account
       *[other] accounts
    } will be made
console-look-at-user-names = Look at the user names: they never change. { $more }
console-make-links = Make the links
console-leave-them-out = Leave them out
console-back-to-list = Back to the list
console-correct = Correct { $name }
console-line-lines-not-taken = { $count } { $count ->
        [one] line is
       *[other] lines are
    } not taken for a person
console-correct-names = Correct the names
console-name = Name
console-small-letters-z-digits = Small letters a to z, digits and . _ @ + -. If this is empty, it follows from the name.
console-use-these-names = Use these names
console-password = the password
console-recovery-key = a recovery key
console-if-loses-all-devices = If { $name } loses all devices, the messages are lost too. Iris tells { $name } how to change that.
console-after-loss-all-devices = After the loss of all devices, { $ways } brings the messages back.
console-or-recovery-key = , or the recovery key
console-if-can-still-sign = {" "}If { $name } can still sign in, that brings them back, and no link is needed.
console-whoever-link-gets-account = Whoever has the link gets this account. Using it replaces the password and the passkeys, and signs out all devices.{" "}
console-link-does-not-bring = The link does not bring back earlier messages: that takes a device on which { $name } has read them{ $key }. Otherwise they are gone for good.{ $instead }
console-standard-user-chats-cannot = A standard user chats, and cannot open the console.
console-administrator-uses-console-can = An administrator uses the console, and can take over every account but those of owners with a recovery link.
console-owner-can-do-everything = An owner can do everything in the console, also erase accounts and take your own role away. An open link of this account ends.
console-change-name = Change the name
console-access = Access
console-only-owner-can-change = Only an owner can change the account of an owner.
console-nobody-changes-their-own = Nobody changes their own role or suspends themselves, so an owner always remains.
console-name-is-changed = The name is changed
console-signs-in-with = Signs in with { $methods }.
console-not-chosen-password-or = Has not chosen a password or passkey yet.
console-link-is-open-until = {" "}A link is open until { $time }.
console-changes-of-this-account = Changes of this account
console-sign-out = Sign out { $device }?
console-for-device-no-longer = This is for a device that { $name } no longer uses. It gets no new messages, and a browser deletes its copy when it next connects. The messages written on it stay as they are.{" "}
console-if-somebody-else-may = If somebody else may have it, choose “Lost or stolen” instead: you cannot choose that later.
console-sign-out-this-device = Sign out this device
console-device-is-signed-out = The device is signed out
console-is-lost-or-stolen = Is { $device } lost or stolen?
console-device-locked-out-at = The device is locked out at once. When { $name } next opens Iris on another device, everybody also sees a warning on all messages written on this one, even those that { $name } wrote.{" "}
console-cannot-be-undone-if = This cannot be undone. If { $name } merely no longer uses it, choose “Sign out” instead.
console-device-is-locked-out = The device is locked out
console-sign-out-everywhere-question = Sign { $name } out everywhere?
console-every-device-sign-in = Every device has to sign in again, and keeps its messages. { $name } can then revoke a lost one as lost or stolen. The password and the passkeys still work: if a stranger may know them, make a recovery link instead.
console-sign-out-everywhere-text = Sign out everywhere
console-all-devices-are-signed = All devices are signed out
console-has-no-device = { $name } has no device.
console-sign-out-device = Sign out { $device }
console-lost-or-stolen = Lost or stolen: { $device }
console-lost-or-stolen-text = Lost or stolen
console-all-devices = All devices
console-for-when-do-not = For when you do not know which one is lost.
console-connected = Connected.
console-last-connected = Last connected { $ago }.
console-never-connected = Never connected.
console-signed-in-since = Signed in since { $time }.
console-signed-out-or-uses = Signed out, or uses a token.
console-make-link-for = Make a link for { $name }?
console-make-link = Make the link
console-suspend = Suspend { $name }?
console-signed-out-everywhere-at = { $name } is signed out everywhere at once, cannot sign in, leaves all groups and is no longer found. The messages stay. You can undo this, but groups have to add { $name } anew.
console-suspend-text = Suspend
console-is-suspended = { $name } is suspended
console-for-somebody-who-cannot = For somebody who cannot sign in any more.
console-make-recovery-link = Make a recovery link
console-for-somebody-who-leaves = For somebody who leaves.
console-replace-link-for = Replace the link for { $name }?
console-former-link-ends-can = The former link ends. { $name } can then read the messages written so far only once their author or another member is online. Whoever has the new link gets this account.
console-replace-link = Replace the link
console-send-link-again-if = Send the link again if it has expired or was mislaid. Replace it if somebody else may have it.
console-only-browser-made-link = Only the browser that has made the link can send it again. Here you can replace it.
console-send-again = Send again
console-replace = Replace
console-make-owner-administrator-standard = Make { $name } { $role ->
        [owner] owner
        [administrator] administrator
       *[other] standard user
    }?
console-change-applies-at-once = { $rights } The change applies at once.
console-change-role = Change the role
console-role-is-changed = The role is changed
console-role = Role
console-make-owner-administrator-standard-user = Make { $role ->
        [owner] owner
        [administrator] administrator
       *[other] standard user
    }
console-let-in-again = Let { $name } in again?
console-password-passkeys-work-again = The password and the passkeys work again, and the direct chats are there. Groups have to add { $name } anew.
console-resume = Resume
console-can-sign-in-again = { $name } can sign in again
console-erase = Erase { $name }?
console-cannot-be-undone-name = This cannot be undone. Name, password, passkeys, devices and inbox are deleted. Others keep the messages, from “Former colleague”. The user name is never given out again.
console-erase-for-ever = Erase for ever
console-is-erased = { $name } is erased
console-cannot-sign-in = { $name } cannot sign in.
console-owner-can-erase-account = An owner can erase an account 30 days after its suspension.
console-erase-text = Erase
console-link-is-ready = The link is ready
console-link-is-made = The link is made
console-and-is-not-shown = , and is not shown again
console-works-once-within-send = It works once, within { $duration }{ $once }. Send it in a way that only its person reads.
console-copy-link = Copy the link
console-active = Active
console-suspended = Suspended
console-search = Search
console-search-users = Search users
console-no-recovery = No recovery
console-never-seen = never seen
console-last-seen = last seen { $ago }
console-standard-user = Standard user
console-administrator = Administrator
console-just-now = just now
console-ago = { $duration } ago
console-disk-unreadable = This node cannot read how much room is left.
console-disk-elsewhere = This node does not keep the data, so it does not know how much room is left.
console-correct-marked = Correct or leave out the { $count ->
        [one] one
       *[other] { $count }
    } marked in red.
console-a-command = A command
console-a-passkey = a passkey
console-with-password = a password
console-with-passkeys = { $count } { $count ->
        [one] passkey
       *[other] passkeys
    }
console-link-count = { $count } { $count ->
        [one] link
       *[other] links
    }
console-member-count = { $count } { $count ->
        [one] member
       *[other] members
    }
console-people-online = { $count ->
        [one] person is
       *[other] people are
    } online
console-devices-connected = { $count ->
        [one] device is
       *[other] devices are
    } connected
console-messages-last-minute = { $count ->
        [one] message
       *[other] messages
    } in the last minute
console-duration-day = { $count } { $count ->
        [one] day
       *[other] days
    }
console-duration-hour = { $count } { $count ->
        [one] hour
       *[other] hours
    }
console-duration-minute = { $count } { $count ->
        [one] minute
       *[other] minutes
    }
console-duration-second = { $count } { $count ->
        [one] second
       *[other] seconds
    }
console-bots = Bots
console-bots-about = A bot is an account for a program. Its API keys let it chat, or manage users.
console-bots-none = There are no bots yet.
console-bots-incomplete = Some bots may be missing, because a part of the server does not answer.
console-bot-new = New bot
console-bot-name = Display name
console-bot-user = User name, in small letters. It never changes
console-bot-signs-in = A bot. It signs in with its API keys.
console-bot-device-lost = The device is locked out at once, and its messages get a warning. This cannot be undone. Also revoke the API key that it had.
console-bot-suspension = Stops the bot and all its keys.
console-bot-suspend-text = All keys of the bot are refused at once, and it leaves all groups. The users whom it manages keep their tokens for up to an hour.
console-bot-resume-text = The keys of the bot work again. Groups have to add it anew.
console-key = API key
console-keys = API keys
console-keys-about = A bot has up to 10 keys, so it can change to a new one without a pause.
console-key-count = { $count ->
    [one] 1 valid key
   *[other] { $count } valid keys
}
console-key-add = Add a key
console-key-make = Make the key
console-key-is-made = The key is made
console-key-shown-once = Copy the key now: it is not shown again. Whoever has it acts as this bot.
console-key-copy = Copy the key
console-key-days = Days until the key expires
console-key-days-never = Never
console-key-needs-scope = Choose what the key may do.
console-key-made = Made on { $date }
console-key-unused = never used
console-key-used = last used { $ago }
console-key-expiry = valid until { $date }
console-key-expired = Expired
console-key-revoked = Revoked
console-key-revoke = Revoke
console-key-revoke-again = Revoke again
console-key-revoke-id = Revoke the key { $id }
console-key-revoke-text = The key is refused at once, and so are its links and all tokens that it has got. Their connections end. This cannot be undone.
console-key-revoke-verb = Revoke the key
console-key-revoke-incomplete = The key is refused, but some users of the bot may keep their tokens for up to an hour, because a part of the server does not answer. Revoke it again.
console-key-is-revoked = The key is revoked
console-scope-chat = Write and read as this bot
console-scope-users-read = See all users and their devices
console-scope-users-write = Create users, and change or suspend its own
console-scope-users-sign-in = Sign in as any of its own users
console-scopes-for-owners = Only an owner can give a key rights over users.
console-management = Management by a bot
console-managed-by = The bot { $bot } manages { $name }.
console-not-managed = No bot manages { $name }.
console-adopt = Hand over
console-adopt-bot = User name of the bot
console-adopt-text = The keys of the bot can then change and suspend { $name }, and sign in under that name.
console-release = Take back
console-release-title = Take { $name } from the bot?
console-release-text = The bot loses its rights over { $name }, who is signed out everywhere. Password and passkeys stay.
console-bot-may-know-password = The password or passkey came from a link of a bot, so that bot may still be able to sign in. To end that, have { $name } open a recovery link.
console-released = No bot manages { $name } any more
console-promotion-ends-management = The bot loses its rights over { $name }, who is signed out everywhere.
console-promotion-ends-password = Password and passkeys end, because they came from a link of a bot. So { $name } is signed out everywhere, and needs a new link.
console-audit-add-key = New API key
console-audit-revoke-key = Revocation of an API key
console-audit-put-user = User from a bot
console-audit-adopt = Handover to a bot
console-audit-release = End of the management by a bot
limit-messages_per_minute = Messages a minute
limit-messages_per_minute-reason = Messages and changes of groups of one user, from all devices. It keeps a faulty program from flooding others.
limit-messages_burst = Messages at once
limit-messages_burst-reason = Messages that a user may send at once after a pause, such as those written while offline.
limit-group_members = Members of a group
limit-group_members-reason = Each message is stored for every member. A group that is larger already keeps its members, but gets no new ones.
limit-logins_per_minute = Connections of a device a minute
limit-logins_per_minute-reason = It slows down a device that reconnects again and again. Each reload of the page counts as one.
limit-failed_logins_per_hour = Wrong passwords an hour
limit-failed_logins_per_hour-reason = Attempts for one account from one address. It slows down guessing. Passkeys and signed-in devices are not affected.
limit-file_mib_per_user_day = Uploads a day, in MiB
limit-file_mib_per_user_day-reason = Files and pictures that one user may send in a day. With 0, nobody can send any.
limit-file_mib_per_conversation = Files of a chat, in MiB
limit-file_mib_per_conversation-reason = All files and pictures in one chat. Deleted ones stop counting after a while, usually within an hour.
limit-bot_messages_per_minute = Messages of a bot a minute
limit-bot_messages_per_minute-reason = Messages and changes of groups of one bot. Bots have their own limit, because one bot writes to many people.
recovery-opens-messages-in-browser = This opens your messages in this browser.
recovery-not-opened-messages-try = That has not opened your messages. Try one of the other ways.
recovery-after-signing-in-on = After this, signing in on a new device brings your messages back.
recovery-signs-in-but-cannot = It signs you in, but cannot bring your messages back in this browser.
recovery-i-do-not-any = I do not have it any more
recovery-give-password-passkey-once = Give this { $kind ->
        [password] password
       *[other] passkey
    } once, so that it still brings your messages back afterwards.
warnings-keys-changed-happens-when = Your keys have changed. That happens when you get a new password by a link, or start over. If that was you, you do not have to do anything.
warnings-keys-changed-happens-after = { $name }’s keys have changed. That happens after a forgotten password, a new invitation or a fresh start. You do not have to do anything.
warnings-has-added-device = { $name } has added a device.
warnings-server-gives-conflicting-information = The server gives conflicting information about { $person ->
        [me] your
       *[other] { $name }’s
    } devices. Iris ignores it. Write nothing confidential until whoever runs the server has explained this.
warnings-server-gives-outdated-information = The server gives outdated information about { $person ->
        [me] your
       *[other] { $name }’s
    } devices. Iris ignores it. Ask whoever runs the server whether it was restored from a backup.
warnings-iris-blocked-attempt-in = Iris has blocked an attempt in { $person ->
        [me] your
       *[other] { $name }’s
    } name to change who can read this chat. Tell whoever runs the server.
warnings-message-in-name-forged = A message in { $person ->
        [me] your
       *[other] { $name }’s
    } name is forged, so Iris does not show it. Tell whoever runs the server.
warnings-message-in-name-came = A message in { $person ->
        [me] your
       *[other] { $name }’s
    } name came without encryption. Anybody could have written it, so Iris does not show it. Tell whoever runs the server.
warnings-devices-were-not-shown = Your devices were not shown the same messages in this chat. Compare them to see what is missing.
warnings-were-not-shown-same = You and { $name } were not shown the same messages in this chat. Ask them in person or on a call what is missing.
warnings-server-listed-as-member = The server has listed { $person ->
        [me] you
       *[other] { $name }
    } as a member, although no member had let them in. They cannot read this chat until a member admits them.
warnings-cannot-read-encrypted-messages = { $names } cannot read encrypted messages until they update Iris or turn encryption on.
warnings-not-signed-in-yet = { $names } { $count ->
        [one] has
       *[other] have
    } not signed in yet, and will find your messages here. Until their first sign-in, whoever has invited them or runs the server may be able to read this.
warnings-not-set-up-for = { $names } { $count ->
        [one] is
       *[other] are
    } not set up for encrypted messages. They get yours once they have signed in or updated Iris, and you are online.
warnings-others = { $count } others
approval-new-device-can-read = The new device can read your messages now
approval-approval-of-this-browser = Approval of this browser
approval-no-connection-server-trying = No connection to the server. Trying again.
approval-your-messages-are-locked = Your messages are locked
approval-only-own-devices-can = Only your own devices can read them, and you have none left that could let this browser in.
approval-to-get-your-messages = To get your messages
approval-approve-this-browser = Approve this browser
approval-only-devices-approved-can = Only devices that you have approved can read your messages. Type this code into Iris on a device that has them:
approval-iris-is-open-on = Iris is open on: { $devices }
approval-if-device-signed-out = If that device was signed out, sign in there first.
approval-to-type-code = To type the code
approval-without-another-device = Without another device
approval-lost-your-other-devices = Lost your other devices?
approval-recovery-key-if-written = Your recovery key, if you have written it down
approval-use-recovery-key = Use the recovery key
approval-otherwise-can-go-on = { $key ->
        [yes] Otherwise you
       *[other] You
    } can go on without your earlier messages. Your chats and groups stay.
approval-browser-not-approved-any = This browser is not approved any more
approval-somebody-chosen-start-over = Somebody has chosen “Start over” on another device that is signed in as you. If that was not you, tell whoever runs this server, change your password, and start over here.
approval-removed-from-devices-so = It was removed from your devices, so it cannot read new messages. Another of your devices can approve it again.
approval-me-ask-for-approval = That was me: ask for approval
approval-ask-for-approval = Ask for approval
approval-device-signed-out-if = The device is signed out. If it was not yours, change your password.
approval-has-signed-in-as = “{ $device }” has signed in as you
new-device-label = New device
new-device-can-read = “{ $device }” has signed in as you, and can read all your messages.
new-device-mine = That was me
new-device-not-mine = That was not me
new-device-advice = Revoke “{ $device }” as lost or stolen. Then change your password or passkey, and say that somebody else may have it.
approval-if-type-code-shows = If that was you, type the code that it shows, and it gets your messages. If not, refuse it.
approval-type-its-code = Type its code
approval-refuse = Refuse
approval-later = Later
approval-approve-device = Approve a device
approval-new-device-shows-code = Your new device shows a code. Type it here, and that device can read all your messages, also the old ones. Never type a code that somebody has sent or told you.
approval-code-on-new-device = Code on the new device
limits-what-encryption-does-not = What encryption does not protect
limits-what-server-still-sees = What the server still sees
limits-who-talks-whom-when = Who talks to whom, and when
limits-roughly-how-long-each = Roughly how long each message and file is
limits-names-descriptions-groups-their = Names and descriptions of groups, their members and roles
limits-name-names-devices = Your name, and the names of your devices
limits-what-received-read = What you have received and read
limits-when-online-or-typing = When you are online or typing
limits-your-network-addresses = Your network addresses
limits-does-not-see-what = It does not see what you write. That is why Iris searches on your device. It learns whom a message mentions, and when it is deleted or disappears.
limits-your-devices-and-your = Your devices and your password
limits-anybody-who-one-devices = Anybody who has one of your devices or your recovery key can read all your messages. So can anybody who has your password or passkey, unless recovery with it is turned off. If you lose a device, remove it as lost under Devices.
limits-administrator = A dishonest administrator
limits-administrator-takes-over = An administrator can take over an account, and so can whoever runs your organisation's single sign-on. They can then write in that person's name and read new messages, but no earlier ones, unless somebody gives those back. You would see a line which says that the person's keys have changed.
limits-dishonest-server = A dishonest server
limits-could-pretend-be-somebody = It could pretend to be somebody you have not written to before. Comparing safety numbers shows that.
limits-could-hold-back-messages = It could hold back messages, or leave some out of the history.
limits-could-hide-member-or = It could hide that a member or a device was removed. They could then still read what you write.
limits-could-deliver-changed-version = It could deliver a changed version of this page that gives your messages away. If you fear that, use the terminal client from a source that you trust.
limits-also-good-to-know = Also good to know
limits-reader-can-prove-others = A reader can prove to others that you wrote a message.
limits-protection-from-future-quantum = Protection from future quantum computers is not complete.
limits-no-independent-experts-reviewed = No independent experts have reviewed this encryption yet.
lock-not-encrypted = Not encrypted
lock-encryption-off-in-browser = Encryption is off in this browser. Whoever runs the server can read what you write.
lock-iris-cannot-look-up = Iris cannot look up the encryption of this chat at the moment.
lock-encrypted-end-to-end = Encrypted end to end
lock-messages-locked-on-sender = Messages are locked on the sender’s device, and opened only on the devices of the people in this chat.
lock-chose-write-without-encryption = You chose to write without encryption here. Whoever runs the server can read these messages.
lock-next-one-turns-encryption = Your next one turns encryption on, for good.
lock-whoever-runs-server-can = Whoever runs the server can read the messages so far. { $next }
lock-waiting-to-encrypt = Waiting to encrypt
lock-encrypted-from-first-message = Encrypted from the first message
lock-what-write-locked-on = What you write is locked on your device, and opened only on the devices of the people in this chat.
lock-server-too-old-encrypt = The server is too old to encrypt. Your messages wait until it is updated.
lock-your-messages-wait-until = { $reason } Your messages wait until then.
lock-members-first-seen-from = Members first seen from { $name }
lock-browser-learned-from-them = This browser learned from them who is in this group, and has checked every change since. Everybody who can read along is in the member list.
lock-safety-numbers = Safety numbers
lock-do-not-do-be = You do not have to do this. To be sure that nobody poses as somebody here, compare this number with them in person or on a call: you should both see the same.
lock-your-devices-and-recovery = Your devices and recovery key
lock-write-without-encryption = Write without encryption
lock-whoever-runs-server-can-read = Whoever runs the server can read such messages.
lock-is-this-still = Is this still { $name }?
lock-one-message-messages-not = { $count ->
        [one] One message is
       *[other] { $count } messages are
    } not shown yet. That changes by itself when the sender is next online.
lock-who-will-read-your = Who will read your messages
lock-messages-here-wait-until = Your messages here wait until you admit these people. If somebody does not belong here, do not write, and ask whoever leads the group.
lock-admitted = Admitted
lock-admit = Admit { $name }
lock-admit-all = Admit all { $count }
lock-not-admitted = Not admitted
lock-server-lists-these-people = The server lists these people as members, but no member has let them in, so they cannot read this chat. Admit only those who belong here.
lock-admit-text = Admit
lock-loading-safety-number = Loading the safety number
lock-ask-them-in-person = Ask them in person or on a call whether they have started over. Your messages wait until you accept the change.
lock-number-new-because-keys = This number is new, because { $name }’s keys have changed. { $advice }
lock-accept = Accept
lock-mark-as-compared = Mark as compared
lock-if-number-ever-changes = If the number ever changes, Iris asks you before it sends more.
lock-devices-of = Devices of { $name }: { $devices }
plain-offer-of-encryption = Offer of encryption
plain-iris-can-now-encrypt = Iris can now encrypt your messages, so that only the people in a chat can read them. Until you turn that on, whoever runs the server can, too.
plain-chat-encrypted-read-write = This chat is encrypted. To read and write here, turn encryption on in this browser.
plain-turn-on-encryption = Turn on encryption?
plain-only-people-in-chat = Only the people in a chat can then read what you write, and the server cannot. Your earlier messages stay as they are.
plain-colleagues-who-not-turned = Colleagues who have not turned it on cannot read encrypted messages. A message to them waits, and you can send it without encryption.
plain-then-do-same-on = Then do the same on your other devices. Encryption cannot be turned off again.
plain-turn-on = Turn on
recovery-key-show-recovery-key = Show the recovery key
recovery-key-recovery-key = Recovery key
recovery-key-recovery-key-long-code = A recovery key is a long code that brings your messages back when you have lost all your devices. Have paper or a password manager ready.
recovery-key-takes-place-password-for = It takes the place of your password for this. A new device then needs this key, a passkey, or another of your devices.
recovery-key-key-now-stops-working = The key that you have now stops working.
recovery-key-messages-stay-contacts-see = Your messages stay. Your contacts see a line that says that your keys have changed.
recovery-key-your-present-recovery-key = Your present recovery key
recovery-key-i-have-lost-it = I have lost it
recovery-key-show-new-key = Show the new key
recovery-key-show-key = Show the key
recovery-key-browser-refuses-copy-select = This browser refuses to copy. Select the key, and copy it yourself.
recovery-key-write-down-keep-apart = Write it down, and keep it apart from this device. Give it to nobody, also not to whoever runs this server.
recovery-key-copy = Copy
recovery-key-i-have-written-it = I have written it down
recovery-your-passkey = your passkey
recovery-your-password-or-passkey = your password or passkey
recovery-your-password = your password
recovery-your-recovery-password = your recovery password
recovery-organisation-wants-recovery-key = Your organisation wants a recovery key, and not your password, to bring your messages back if you lose your devices.
recovery-if-lose-devices-messages = If you lose your devices, your messages are lost too.
recovery-done-signing-in-now = Done. Signing in now brings your messages back.
recovery-give-once-signing-in = { $danger } Give { $credential } once, and signing in brings them back.
recovery-protect-my-messages = Protect my messages
recovery-passkey-cannot-bring-them = { $danger } Your passkey cannot bring them back. A password can, or a recovery key from Settings.
recovery-recovery-key-brings-them = { $danger } A recovery key brings them back.
recovery-protection-of-your-messages = Protection of your messages
recovery-use = Use { $credential }
recovery-sign-in-on-new = Sign in on a new device with { $credential }, and your messages are back. A recovery key on paper does the same if you lose that too.
recovery-give-it-on-new = Give { $credential } on a new device, and your messages are back. A recovery key on paper does the same if you lose that too.
recovery-giving-it-then = With { $credential } you then open all your messages on a new device, without any other device.
recovery-recovery-key-brings-messages = Your recovery key brings your messages back.
recovery-messages-would-be-lost = Your messages would be lost too.
recovery-if-lose-all-devices = If you lose all your devices
recovery-my-password-brings-my = My password brings my messages back
recovery-whoever-learns-or-guesses = Whoever learns or guesses it can read them too.
recovery-let-passkey-bring-my = Let passkey { $number } bring my messages back
recovery-done = Done
recovery-let-bring-your-messages = Let { $credential } bring your messages back?
recovery-signing-in-with-then = Signing in with { $credential } then opens all your messages on a new device, without any other device.
recovery-your-recovery-key = Your recovery key
recovery-turn-this-on = Turn this on
recovery-start-over-with-new = Start over with new keys?
recovery-messages-stay-other-devices = Your messages stay. Your other devices have to be let in again, and a recovery key that you have written down stops working.
recovery-will-not-be-able = You will not be able to read your earlier messages here, and you cannot undo that yourself.
recovery-if-still-device-with = { $warning } If you still have a device with them, sign in there instead.
recovery-chats-groups-stay-contacts = Your chats and groups stay. Your contacts see a line that says that your keys have changed. They can give you the earlier messages of each chat back.
recovery-start-over = Start over
wait-review = Review
wait-send-without-encryption = Send without encryption
wait-encrypt-without-them = Encrypt without them
wait-not-sent-yet-server = Not sent yet: the server is too old to encrypt. Ask whoever runs it to update it.
wait-not-sent-yet = Not sent yet. { $reason }
wait-not-sent-yet-not = Not sent yet: { $name } is not set up for encrypted messages. Once they are, Iris sends this by itself while it is open here.
wait-not-sent-yet-keys = Not sent yet: { $name }’s keys have changed. Make sure that it is still them.
wait-not-sent-yet-iris = Not sent yet. Iris sends this by itself once this browser is approved.
wait-not-sent-yet-member = Not sent yet: a member of this group has to admit you. Ask one to open the lock at the top of this chat.
wait-not-sent-yet-first = Not sent yet: first check who will read it.
lock-no-devices = none
error-bad_frame = The server could not read that. Load the page again.
error-unknown_opcode = This server cannot do that yet.
error-unsupported_version = Iris was updated. Load the page again.
error-wrong_state = That came at the wrong moment. Try again.
error-timed_out = The server did not answer in time. Try again.
error-bad_token = Your sign-in link is not valid any more.
error-token_expired = Your sign-in link has run out.
error-token_revoked = Your sign-in link is not valid any more.
error-wrong_device = Your sign-in link was made for another device.
error-stale_timestamp = The clock of this device is wrong. Trying again with the time of the server.
error-nonce_replayed = Signing in did not work. Trying again.
error-replaced = This device is connected from another place.
error-invalid_name = This name is not possible. Names have 1 to 64 letters, digits or . _ @ + -
error-too_many_devices = You have as many devices as allowed. Revoke one that you no longer use.
error-device_revoked = This browser was signed out from another device.
error-unknown_device = This device is gone already.
error-invalid_body = This message is empty or too long.
error-id_conflict = This message was sent before with another text.
error-id_too_old = This message waited too long to be sent. Send it again.
error-id_in_future = The clock of this device is wrong. Try again.
error-out_of_order = An earlier message has to go first. Try again.
error-invalid_id = This message could not be sent. Send it again.
error-expired = This message waited too long to be sent. Send it again.
error-cursor_ahead = The server was restored from a backup. Load the page again.
error-cursor_invalid = The server was restored from a backup. Load the page again.
error-not_member = You are not in this group.
error-group_full = This group is full.
error-not_allowed = Only those who lead this group may do that.
error-unknown_member = This person is not in the group.
error-not_accepted = They do not take your messages.
error-unknown_conversation = There is no such chat.
error-invalid_group = This name or description is too long for a group, or has characters that cannot be used.
error-unknown_user = Nobody on this server has this name, or that account is closed.
error-busy = Too much is waiting at the moment. Try again soon.
error-storage_full = The server has no room for new messages. Tell whoever runs it. Your message is kept.
error-data_corrupt = The server cannot read a part of its data. Tell whoever runs it.
error-draining = The server is restarting. Try again soon.
error-unavailable = The server cannot be reached. Try again soon.
error-rate_limited = That was too often in a short time. Try again in a minute.
error-not_replicated = The message is stored, but not on every machine yet. Trying again.
error-keys_changed = The people or devices in this chat have just changed. Try again.
error-device_list_changed = Your devices have just changed. Try again.
error-parts_missing = The connection was interrupted. Try again.
error-encryption_required = Only encrypted messages are accepted here.
error-too_many_keys = The server has no room for more of your keys.
error-wrong_code = That is not the code of your new device. Look at its screen again.
error-wrong_recovery_key = This is not your recovery key. Look again at what you typed.
error-no_recovery_key = You have no recovery key. Approve this browser on another device, or start over.
error-has_recovery_key = You have a recovery key, and only that key can replace it.
error-not_approved = This browser is not approved yet.
error-no_such_device = This device does not wait for approval any more.
error-device_list_unusable = Your list of devices is full, or the server shows another one. Start over with new keys.
error-no_keys = They are not set up for encrypted messages yet.
error-safety_number_changed = The safety number has just changed. Compare the new one.
error-already_encrypted = This chat is encrypted, and stays so.
error-unconfirmed = First check who is in this group: open the lock at the top of the chat.
error-keys_unavailable = This browser cannot write in this chat yet. Try again when another member has been online.
error-bad_command = Iris cannot take this. Look again at what you typed: it may be too long or too short, or have an invisible character that hides or reverses text.
error-closed = Iris was closed in this tab. Load the page again.
error-database_failed = This browser cannot keep your messages: its storage is full, switched off or was deleted.
error-unsupported = This server cannot do that yet.
error-unknown = Something went wrong. Load the page again.
api-wrong_password = The user name or the password is wrong.
api-upgrading = This server is being upgraded. Try again when that is finished.
api-recovery_changed = Another of your devices has changed this at the same moment. Try again.
api-password_recovery_off = Your organisation does not let passwords bring messages back.
api-wrong_passkey = This passkey is not accepted. Try again, or ask for a recovery link.
api-invalid_link = This link is wrong, used or expired. Ask for a new one.
api-invalid_code = This code is wrong, used or expired. Make a new one.
api-no_session = The session has ended. Sign in again.
api-suspended = This account is suspended.
api-reauthentication_required = Give your password or a passkey again.
api-not_allowed = Only administrators and owners may do this.
api-owners_only = Only an owner may do this.
api-own_account = You cannot do this to your own account. Ask another owner or administrator.
api-no_account = There is no such account.
api-exists = This user name is taken. Give another one.
api-target_suspended = This user is suspended. Resume the account first.
api-conflict = This owner's account has changed at the same moment. Look at it again.
api-groups_not_left = The user is suspended, but has not left all groups. Suspend the user again.
api-device_exists = You have a device of this name already. Sign in as a new device.
api-too_many_passkeys = An account has at most 10 passkeys. Remove one first.
api-last_credential = This is your only way to sign in. Add a password or another passkey first.
api-backup_too_soon = A backup was made on request less than 15 minutes ago.
api-no_group = There is no such group.
api-has_owner = This group has an owner, who decides about it.
api-not_member = The new owner has to be a member of the group who is not suspended.
api-erased = This user was erased. The name cannot be used again.
api-not_suspended = Only a suspended account can be erased. Suspend it first.
api-too_early = An account can be erased 30 days after its suspension.
api-no_bot = This user is no bot.
api-too_many_keys = A bot has at most 10 keys. Revoke one first.
api-has_keys = A bot cannot be erased while it has a valid key. Revoke its keys first.
files-attach = Attach a picture or file
files-send-to = Send to { $name }
files-send = Send
files-caption = Caption
files-leave-out = Leave out { $name }
files-full-quality = Full quality
files-full-quality-hint = Keeps all pixels of photos. They take longer to send.
files-as-file = Send as file
files-as-file-hint = Keeps the original, with what the camera has stored in it, such as the location.
files-no-canvas = This browser’s protection against fingerprinting would spoil a picture, so it arrives as a file to save.
files-keeps-location = This file may contain the location at which it was taken, and Iris cannot remove that.
files-with-location = The location may stay in: { $names }
files-too-many = Iris sends at most { $count } files at once. Add the others afterwards.
files-picture-undecodable = { $name } cannot be read as a picture. “Send as file” sends it with its location.
files-put-aside =
    { $count ->
        [one] One file is not sent yet.
       *[other] { $count } files are not sent yet.
    }
files-continue = Continue
files-discard = Discard the files
files-uploads = Files that are being sent
files-progress = { $done } of { $size }
files-upload-waits = Waiting for the server. This goes on by itself.
files-cancel-upload = Do not send { $name }
files-kind-picture = Picture
files-kind-video = Video
files-kind-voice = Voice message
files-open-picture = Open the picture { $name }
files-load-picture = Load the picture { $name }
files-cancel-download = Stop loading { $name }
files-save = Save { $name }
files-cannot-show = This is no picture that Iris can show. You can save it.
files-cannot-play = This browser cannot play this. You can save it.
files-cannot-play-video = This browser cannot play the format of this video. You can save it, and open it in another app.
files-format-not-shown = Iris cannot show this format. You can save the file, and open it in another app.
files-play-video = Play the video { $name }
viewer-zoom-in = Zoom in
viewer-zoom-out = Zoom out
viewer-previous = Previous picture
viewer-next = Next picture
share-title = Share with
share-lost = What you shared has not arrived. Please share it again.
share-no-files = Files can be sent only in an encrypted chat.
files-record = Record a voice message
files-recording = Recording
files-recording-stopped = Stopped
files-discard-recording = Discard the recording
files-send-recording = Send the voice message
files-no-microphone = Iris cannot use a microphone. Connect one, and allow it in the browser’s settings for this page.
files-play = Play the voice message
files-pause = Pause
files-position = Position in the voice message
error-file_too_large = This file is too large. Iris sends files of up to 104 MB.
error-file_unreadable = This file cannot be read. If it is a folder, pack it into a ZIP file first.
error-file_damaged = This file is damaged, so Iris does not open it. Ask for it again.
error-file_gone = This file is no longer on the server.
error-upload_gone = The server no longer has this upload. Send it again, and if that fails, attach the file again.
error-files_off = This server stores no files. Ask whoever runs it.
error-user_quota = This file is more than you may still send today. Try again later, or ask whoever runs the server.
error-conversation_quota = This chat has no room for more files. Delete some, or ask whoever runs the server.
error-disk_full = The server has no room for files. Tell whoever runs it. You can still send texts.
error-too_many_uploads = Too many uploads are unfinished. Try again later.
user-name = User name
member = Member
invite-people = Invite people
save = Save
try-again = Try again
console = Console
copied = Copied
leave-out = Leave out { $name }
or = {" "}or{" "}
revoke-as-lost-or = Revoke as lost or stolen
devices = Devices
sign-out = Sign out
recovery = Recovery
invited = Invited
nobody-here-has-such = Nobody here has such a name.
show-more = Show more
owner = Owner
main-starting = Starting
format-yesterday = Yesterday
format-today = Today
format-last-seen-just-now = last seen just now
format-last-seen-min-ago = last seen { $minutes } min ago
format-at = at { $time }
format-last-seen = last seen { $when }
not-now = Not now
new-password-at-least = New password, at least 12 characters
use-this-password = Use this password
add-device = Add a device
sign-out-of-this = Sign out of this browser
start-over-with-new = Start over with new keys
approve = Approve
busy-server-busy-messages-will = The server is busy. Your messages will be sent.
cancel = Cancel
choose-password = Choose a password
renamed = Renamed
rename = Rename
name-of-person = Name of a person
name-of-group = Name of the group
leave-out-user = Leave out { $user }
new-members-see-older = New members see older messages
forms-type-to-confirm = Type { $word } to confirm
members = Members
invited-not-here-yet = Invited, not here yet
cannot-read-yet = Cannot read yet
encryption = Encryption
turn-on-encryption = Turn on encryption
parts-close = Close
make-recovery-key = Make a recovery key
replace-recovery-key = Replace the recovery key
voice-news = News
names-names-1-64-letters = Names have 1 to 64 letters, digits or . _ @ + -
names-there-more-than-one = There is more than one: { $users }. Choose one.
names-found = Found: { $name }
names-searching = Searching…
names-do-not-know-anybody = You do not know anybody called { $user } yet. Check each letter, also capitals: Iris cannot tell whether there is such a person.
colleagues-everybody = Everybody
dialogs-new-chat = New chat
dialogs-new-group = New group
dialogs-chat-with = Chat with { $name }
dialogs-new-group-text = New group
dialogs-clear = Clear
dialogs-members-with-you = { $count } members, with you
dialogs-add-people = Add people
dialogs-add-people-without-asking = Add people without asking them
dialogs-off-they-are-invited = Off: they are invited.
dialogs-create-group = Create group
group-settings-turning-off-takes-nothing = Turning this off takes nothing from those who are here.
group-settings-only-admins-write = Only admins write
group-settings-all-members-change-name = All members change name and description
group-settings-all-members-invite-people = All members invite people
group-settings-admins-add-people-without = Admins add people without asking them
group-settings-all-members-add-people = All members add people without asking them
group-settings-add-description = Add a description
group-settings-change-description = Change the description
group-settings-too-long-description-up = This is too long: a description has up to { $max } bytes, and this one has { $excess } more.
group-settings-description-is-saved = The description is saved
group-settings-description-of-group = Description of the group
group-settings-description = Description
group-settings-members-invited-people-see = Members and invited people see it. Like the name of the group, it is not encrypted.
group-settings-permissions = Permissions
group-settings-only-admins-change-these = Only admins change these.
group-added = Added
group-add = Add
group-invite = Invite
group-everybody-in-group-already = Everybody is in this group already
group-leave-this-group = Leave this group?
group-get-no-further-messages = You get no further messages from “{ $name }”, and only a member can bring you back.{ $successor }
group-leave = Leave
group-you-left-group = You left the group
group-can-read-along-but = Can read along, but the server does not list them
group-leave-group = Leave group
group-1-person-not-in = 1 person is not in this group yet.
group-people-not-in-group = { $count } people are not in this group yet.
group-includes-anybody-who-left = { $question } That includes anybody who has left it or was removed. They can only be removed one by one.
group-of-done = { $done } of { $count } done.
group-member-members = { $count } { $count ->
        [one] member
       *[other] members
    }
group-last-one-so-nobody = {" "}You are the last one, so nobody can.
group-another-member-becomes-owner = {" "}Another member becomes the owner. To choose who, make that person the owner first.
group-name-person-bring-in = Name of a person to bring in
group-not-admitted-so-cannot = Not admitted, so cannot read
group-changed = Changed
group-remove = Remove { $name }?
group-gets-no-further-messages = { $name } gets no further messages from this group.
group-remove-text = Remove
group-make-owner = Make { $name } the owner?
group-become-admin-only-can = You become an admin, and only { $name } can undo that.
group-hand-over = Hand over
group-you = (you)
group-invited = invited
group-removed = Removed { $name }
group-withdraw = Withdraw
group-role-of = Role of { $user }
group-admin = Admin
group-remove-from-group = Remove from group
names-type-first-letters-of = Type the first letters of a name.
group-add-everybody-question = Add everybody?
group-invite-everybody-question = Invite everybody?
group-add-everybody = Add everybody
group-invite-everybody = Invite everybody
group-role = { $role ->
        [owner] owner
        [admin] admin
       *[other] member
    }
change-created = { $by ->
        [me] You
       *[other] { $who }
    } created the group “{ $title }”
change-invited = { $by ->
        [me] You
       *[other] { $who }
    } invited { $to ->
        [me] you
       *[other] { $whom }
    }
change-added = { $by ->
        [me] You
       *[other] { $who }
    } added { $to ->
        [me] you
       *[other] { $whom }
    }
change-joined = { $by ->
        [me] You
       *[other] { $who }
    } joined
change-removed = { $by ->
        [me] You
       *[other] { $who }
    } removed { $to ->
        [me] you
       *[other] { $whom }
    }
change-left = { $by ->
        [me] You
       *[other] { $who }
    } left
change-left-with-successor = { $by ->
        [me] You
       *[other] { $who }
    } left; { $to ->
        [me] you are
       *[other] { $whom } is
    } the owner now
change-renamed = { $by ->
        [me] You
       *[other] { $who }
    } renamed the group to “{ $title }”
change-description-removed = { $by ->
        [me] You
       *[other] { $who }
    } removed the description
change-described = { $by ->
        [me] You
       *[other] { $who }
    } changed the description
change-role = { $by ->
        [me] You
       *[other] { $who }
    } made { $to ->
        [me] you
       *[other] { $whom }
    } { $role }
change-policy = { $by ->
        [me] You
       *[other] { $who }
    } changed what members may do
change-other = { $by ->
        [me] You
       *[other] { $who }
    } changed the group
notify-count =
    { $count ->
        [one] New message
       *[other] { $count } new messages
    }
notify-count-from =
    { $count ->
        [one] New message from { $name }
       *[other] { $count } new messages, the last from { $name }
    }
notify-deleted = A message was deleted
notify-test = This is a test. Notifications work on this device.
notify-offer-label = Offer of notifications
notify-offer = Do you want to hear of messages when this page is closed?
notify-offer-home-screen = Do you want to hear of messages when Iris is closed? { notify-home-screen }
notify-offer-yes = Notify me
notify-offer-no = No, thanks
notify-offer-close = Close
notify-home-screen = Tap Share, then “Add to Home Screen”. Open Iris from there, sign in, and switch notifications on.
notify-switch = Notifications
notify-unsupported = Not supported by this browser.
notify-denied = Your browser blocks them for this page.
notify-not-in-front = When this page is not in front.
notify-reach-on = Also when this page is closed.
notify-reach-not-in-browser = Only while this page is open: this browser has no push service, or cannot reach it.
notify-reach-not-on-server = Only while this page is open: this server sends none.
notify-reach-no-answer = The server does not have this setting yet. It gets it when this page connects again.
notify-shows = Notifications show
notify-shows-hint = On this device. Disappearing messages never show their text.
notify-detail-text = Sender and text
notify-detail-sender = Sender
notify-detail-nothing = Nothing
notify-mentions = Notify me of mentions
notify-mentions-hint = Although this chat is muted.
notify-send-test = Send a test to my devices
notify-sending = Sending…
notify-this-browser = This browser
notify-test-failed = The test has failed
notify-result-sent = Sent. If nothing appears, look at the notification settings of that device.
notify-result-not_subscribed = Not sent. Notifications are not set up there.
notify-result-gone = Its push service has ended the subscription. That device renews it when Iris is open there.
notify-result-refused = Its push service has refused the notification.
notify-result-unreachable = The server cannot reach its push service. Tell whoever runs this server.
notify-result-not_allowed = The server may not contact its push service. Tell whoever runs this server.
notify-result-dropped = The server is too busy. Try again later.
past-make-sure = If { $name } asks for the earlier messages, first make sure that it really is { $name }.
past-added = { $name } has added { $names }, who { $count ->
    [one] gets
   *[other] get
  } them, too.
past-give = Give { $name } the earlier messages
past-given-by-you = You have given { $name } the earlier messages.
past-given = { $person ->
    [me] { $by } has given you the earlier messages.
   *[other] { $by } has given { $name } the earlier messages.
  }
past-closed-preview = From before your new keys
past-closed = Your new keys do not open the earlier messages. Ask somebody who has them to give them back: they have a button for that in this chat.
error-no_earlier_keys = You do not have the messages that this person lacks. Ask somebody who has been in this chat longer.
error-before_new_keys = This message is from before new keys. Nobody can edit it. To delete it or react, somebody in this chat first has to give the earlier messages back.
loss-effect = If somebody else may have it: the same, and everybody sees a mark on what was written on it since you last had it. You cannot choose this later.
loss-question = When did you last have it for sure?
loss-day = A day ago
loss-week = A week ago
loss-date = On a date
loss-everything = Mark everything
loss-later-devices = { $count ->
    [one] This device has come since then. If you do not know it, a thief may have let it in.
   *[other] These devices have come since then. If you do not know one, a thief may have let it in.
  }
loss-also = Also revoke { $device }
provider-sign-in-with = Sign in with { $provider }
provider-or = or
provider-connection = Connection to single sign-on
provider-sign-in-as-owner = Sign in as an owner, with a password or passkey
provider-confirm-with = Confirm with { $provider }
provider-allow-window = This browser has blocked the window. Allow pop-ups for this page, and try again.
provider-confirmed = You are confirmed
provider-close-window = You can close this window, and go on in the other one.
provider-has-not-worked = This has not worked
provider-back-to-iris = Back to Iris
provider-connect = Connect { $provider }
provider-is-connected = Your account is connected
provider-you-sign-in-there = You can sign in there. Your access here ends with your account there.
provider-does-not-bring-back = { $danger } Signing in with { $provider } does not bring them back.
provider-were-you-invited = Were you invited?
provider-your-invitation-link = Your invitation link
provider-open-invitation = Open the invitation
provider-have-no-invitation = I have no invitation
provider-not-an-invitation = That is no invitation link. Copy the whole link from your invitation.
api-may_be_invited = An invitation may be waiting for you. Only its link brings you the chats and messages that are there already.
api-provider_unavailable = Your organisation’s sign-in cannot be reached. Try again later, or tell whoever runs this server.
api-provider_refused = Your organisation’s sign-in has not confirmed you. Try again, or tell whoever runs this server.
api-provider_required = Use your organisation’s sign-in.
api-visit_ended = This sign-in has taken too long, or was begun in another browser or tab. Begin it again.
api-not_connected = You have no account here that is connected to this sign-in. Ask for an invitation, or sign in in another way and connect it in Settings.
api-name_taken = Your user name is taken here. If that account is yours, sign in in another way and connect it in Settings. Otherwise ask for an invitation.
api-no_user_name = Your organisation’s sign-in gives you no user name that works here. Ask for an invitation.
api-connected_elsewhere = This sign-in is connected to another account here. If that was a mistake, ask an administrator to suspend that account.
api-other_person = This account is connected to another sign-in than the one that you have used.
api-not_reauthenticated = Your organisation’s sign-in has not asked you to confirm. Use a password or passkey, or tell whoever runs this server.
console-secrets = Secrets
console-secrets-about = Whoever has made a webhook or an API key may still know it after leaving.
console-secrets-may-know = Webhooks and API keys that { $name } may know
console-secrets-none = There is no webhook and no API key.
console-secrets-none-so-far = The groups so far have no webhook.
console-secrets-gap-upgrading = Webhooks can be listed only when the server’s upgrade is finished.
console-secrets-gap-unread = Some groups or bots cannot be read, so this list may be incomplete.
console-secrets-after-suspension = Their links stop working. Their webhooks and API keys go on working, and this page then lists them.
console-secrets-after-erasure = Their webhooks and API keys end, unless they are taken over or from before Iris 0.4.
console-secret-webhook = Webhook “{ $webhook }” in { $title }
console-secret-key = API key { $key } of { $title }
console-secret-maker-active = Made by { $name } on { $date }.
console-secret-maker-suspended = Made on { $date } by { $name }, who is suspended.
console-secret-maker-erased = Made on { $date } by { $name }, who is erased.
console-secret-maker-left = Made on { $date } by { $name }, whom your single sign-on no longer confirms.
console-secret-maker-server = Made on the server on { $date }.
console-secret-maker-unknown = Made on { $date }. Maker unknown.
console-secret-is-taken-over = It is taken over.
console-secret-end = End
console-secret-end-title = { $secret }: end it?
console-secret-end-webhook = Programs that post to it are refused from now on. The group is told, and its admins can add a new one.
console-secret-end-key = Programs that use this key are refused from now on, and so are its tokens and links.
console-secret-ended = It has ended
console-secret-take-over = Take over
console-secret-take-over-title = { $secret }: take it over?
console-secret-take-over-text = It goes on working, also after an erasure. Its maker may still know it, so replace it when you can.
console-secret-taken-over = It is taken over
console-audit-keep-key = Take-over of an API key
console-audit-remove-webhook = Removal of a webhook
console-audit-keep-webhook = Take-over of a webhook
device-browser = Browser
device-on = { $browser } on { $system }
devices-waits-for-your-approval = Waits for your approval.{" "}
devices-cannot-read-your-messages = Cannot read your messages.{" "}
devices-use-iris-on-these = You use Iris on these devices. Remove any that you have lost, no longer use or do not know.
devices-loading-devices = Loading devices
devices-first-seen = First seen { $time }
devices-this-browser = This browser.
devices-signed-out = Signed out.
devices-will-leave-list-by = It will leave this list by itself.
devices-connected = Connected
devices-last-here = Last here { $time }
devices-revoke = Revoke { $device }
devices-device-is-removed = The device is removed
devices-deletes-copy-messages-in = This deletes the copy of your messages in this browser.
devices-revoke-for-ever = Revoke for ever
devices-device-is-signed-out = The device is signed out.
devices-if-no-longer-use = If you no longer use it: the device is signed out and gets no new messages. Nobody else notices.
devices-device-that-was-signed = A device that was signed out
devices-name-of-device = Name of the device
panels-settings = Settings
panels-appearance = Appearance
panels-theme = Theme
panels-as-system = As system
panels-light = Light
panels-dark = Dark
panels-messages = Messages
panels-enter-sends = Enter sends
panels-shift-enter-make-new = Shift and Enter make a new line.
panels-otherwise-new-line = Otherwise it makes a new line.
panels-ctrl-and-enter-send = Ctrl and Enter send.
panels-privacy = Privacy
panels-read-receipts = Read receipts
panels-off-neither-give-nor = Off: you neither give nor see them.
panels-typing = Typing
panels-off-neither-show-nor = Off: you neither show nor see it.
panels-last-seen = Last seen
panels-who-sees-when-were = Who sees when you were here; you see theirs alike.
panels-everybody = Everybody
panels-contacts = Contacts
panels-nobody = Nobody
panels-your-name-is-changed = Your name is changed
panels-change-your-name = Change your name
panels-strict-checks = Strict checks
panels-for-those-who-do = For those who do not trust the server. This browser then asks before your first message in each group and when somebody’s keys change, and writes to invited people only once they have signed in.
panels-group = Group
panels-contact = Contact
panels-this-chat = This chat
panels-mute = Mute
panels-pin-to-top = Pin to the top
panels-archive = Archive
panels-unblock = Unblock { $name }
panels-block = Block { $name }
rename-display-name = Display name
rename-everybody-sees-also-on = Everybody sees it, also on earlier messages. The user name { $user } stays.
panels-language = Language
panels-language-of-browser = As browser
panels-translation-note = The German translation is machine-made.
account-session-has-ended = The session has ended.
account-cookie-belongs-to-another = The cookie belongs to another device.
passkeys-browser-gave-no-passkey = The browser gave no passkey. Try again, or use a password.
password-rules-password-12-256-characters = A password has 12 to 256 characters. A few words are easy to remember.
password-rules-password-too-easy-guess = This password is too easy to guess. Choose four words that do not belong together, and no names.
password-weak-label = Your password
password-weak = Your password is easy to guess, and it protects your messages.
password-weak-keep = Keep it
password-user-name-or-password = The user name or the password is wrong.
password-browser-could-not-check = This browser could not check the password. Check your connection, close other tabs, and try again.
reauthentication-needs-password-or-passkey = This needs your password or passkey.
account-sign-in-with-passkey = Sign in with a passkey
account-password = Password
account-sign-in-with-password = Sign in with the password
account-welcome = Welcome
account-end-link-missing = The end of this link is missing
account-copy-whole-link-from = Copy the whole link from your invitation, and open it again. Without its end, messages that were written to you so far show only once their authors are online.
account-go-on-without-it = Go on without it
account-link-does-not-work = This link does not work any more
account-link-cannot-be-checked = This link cannot be checked now
account-link-works-once-not = A link works once, and not for long. If you have used it, sign in. Otherwise ask for a new one.
account-go-on = Go on
account-link-does-not-bring = This link does not bring back your earlier messages.
account-recovery-key-brings-them = Your recovery key brings them back too.{" "}
account-if-still-device-on = { $warning } If you still have a device on which you have read them, open the link there, or sign in there next. { $key }Otherwise they are gone for good.
account-i-still-my-passkey = I still have my passkey: keep my messages
account-welcome-name = Welcome, { $name }
account-welcome-back = Welcome back, { $name }
account-choose-how-sign-in = Choose how you sign in from now on. Your former password or passkey ends, and your other devices are signed out.
account-to = {" "}to { $organisation }
account-choose-how-sign-in-then = Choose how you sign in{ $where }. You then stay signed in on this device.
account-use-passkey = Use a passkey
account-fingerprint-face-or-screen = Your fingerprint, face or screen lock, with nothing to remember. Your device may ask twice. Or choose a password:
account-your-user-name = Your user name
adding-device-shows-code-already = The device shows a code already
adding-code-has-run-out = The code has run out.
adding-show-new-code = Show a new code
adding-scan-with-camera-phone = Scan this with the camera of your phone.
adding-qr-code-signs-phone = QR code that signs your phone in
adding-or-open-on-new = Or open { $address } on the new device, choose “Use a code from another device”, and type your user name, { $user }, and:
adding-works-once-within-minutes = It works once, within { $minutes } minutes, also for { $command } in a terminal. Show it to nobody: it signs in as you.
adding-open-new-address-sign = Open the new address and sign in. Then come back to this tab, and type the code that you see there.
adding-passkey-works-only-at = Your passkey works only at this old address. Choose a password in Settings before you go.
adding-open = Open { $address }
adding-another-device = Another device
code-sign-in-with-code = Sign in with a code
code-sign-in-as = Sign in as { $user }?
code-go-on-only-if = Go on only if you are { $user }, and this code comes from a device of your own.
code-sign-in-on-this = Sign in on this device
code-use-passkey-or-password = Use a passkey or password instead
code-use-code-from-another = Use a code from another device
code-on-device-on-which = On a device on which you use Iris, choose Devices, then “Add a device”.
code-code-from-other-device = Code from the other device
code-sign-in-with-code-text = Sign in with the code
credentials-signing-in = Signing in
credentials-passkey = Passkey { $number }
credentials-passkey-used-in = Used in { $browser }
credentials-label-passkey = Describe passkey { $number }
credentials-passkey-label = Describe the passkey
credentials-passkey-label-hint = Where is it kept?
credentials-remove-passkey = Remove passkey { $number }
credentials-passkey-is-added = The passkey is added
credentials-add-passkey = Add a passkey
credentials-change-password = Change the password
credentials-choose-recovery-password = Choose a recovery password
credentials-change-recovery-password = Change the recovery password
credentials-recovery-password = Recovery password
credentials-recovery-password-opens = It opens your messages on a new device, after you have signed in as usual. It does not sign you in.
credentials-only-open-messages = A password or passkey does not sign you in here. It brings your messages back on a new device.
credentials-password-is-set = The password is set
credentials-new-password = New password
credentials-other-devices-signed-out = Your other devices are signed out. Your passkeys keep working.
credentials-somebody-else-may-know = Somebody else may know the old one
credentials-passkey-is-removed = The passkey is removed
credentials-remove-this-passkey = Remove this passkey?
credentials-cannot-sign-in-any = It cannot sign in any more. To sign out a device that is lost, revoke it under Devices.
credentials-somebody-else-may-used = Somebody else may have used it
credentials-remove-passkey-text = Remove the passkey
credentials-recovery-key-written-down = {" "}The recovery key that you have written down stops working.
credentials-they-could-then-read = They could then read your messages. Iris keeps them out from now on, and shows you your devices.{ $written }
credentials-if-do-not-know = { $done }. If you do not know one of these devices, revoke it as lost.
moved-new-address = New address
moved-take-your-messages-along = Take your messages along now.
moved-open-new-sign-in = Open a new sign-in link, and keep this page open to approve it.
moved-iris-moved-address-will = Iris has moved to { $address }, and this address will stop working. { $advice }
moved-move-to-new-address = Move to the new address
moved-if-passkey-does-not = If your passkey does not work here
moved-iris-has-moved-to = Iris has moved to { $address }.
moved-iris-new-address-open = Iris has a new address. { $condition }, open { $addresses } in the browser that you have used so far, and follow the steps there.
reauthentication-somebody-else-may-be = Somebody else may be at this browser. After this, you are not asked for 30 minutes.
reauthentication-confirm-that-it-is = Confirm that it is you
reauthentication-confirm-with-passkey = Confirm with a passkey
reauthentication-password-of = Password of { $user }
reauthentication-confirm-with-password = Confirm with the password
reauthentication-use-another-browser-or = {" "}Use another browser, or ask for a recovery link.
reauthentication-needs-passkey-does-not = This needs a passkey that does not work here.{ $advice }
screens-welcome-to-iris = Welcome to Iris
screens-sign-in-to = Sign in to { $organisation }.
screens-go-on-as = Go on as
screens-new-here-or-lost = New here, or lost your password or passkey? Whoever runs this server makes you a link.
screens-your-account-is-suspended = Your account is suspended
screens-you-were-signed-out = You were signed out
screens-signing-in-works-again = Signing in works again only when an administrator has lifted that. Ask whoever runs this server.
screens-sign-in-again-go = Sign in again to go on. Your messages are kept.
screens-delete-messages-from-browser = Delete the messages of { $user } from this browser
screens-this-browser-was-signed = This browser was signed out
screens-or-administrator-removed-from = You or an administrator removed it from your devices, so its copy of your messages was deleted.
screens-sign-in-again = Sign in again
screens-iris-had-to-stop = Iris had to stop
screens-you-are-still-signed = You are still signed in.
screens-load-again = Load again
screens-whoever-runs-server-makes = Whoever runs this server makes a new one for { $user }.
screens-sign-in-link-run = Your sign-in link has run out
screens-links-last-at-most = Links last at most a day. { $ask } Your messages are kept.
screens-sign-in-link-not = Your sign-in link is not valid any more
screens-your-messages-are-kept = { $ask } Your messages are kept.
screens-link-for-another-device = This link is for another device
screens-each-sign-in-link = Each sign-in link is made for one device. Ask whoever runs this server for one for this browser. Your messages are kept.
screens-removed-from-devices-so = It was removed from the devices of { $user }, so its copy of the messages was deleted. To use it again, ask whoever runs this server for a new sign-in link.
screens-too-many-devices = Too many devices
screens-as-many-devices-as = { $user } has as many devices as allowed. Open Iris on one of them, go to Devices, and revoke one that is not used any more.
screens-open-elsewhere = Open elsewhere
screens-device-connected-from-another = This device is connected from another place.
screens-use-it-here = Use it here
screens-this-link-does-not = This link does not work
screens-name-in-not-possible = The name in it is not possible. { $ask }
screens-browser-could-not-keep = This browser could not keep your messages
screens-storage-full-switched-off = Its storage is full, switched off or was deleted. Make room, then load the page again. Nothing that was sent is lost.
screens-iris-could-not-start = Iris could not start
screens-browser-keeps-nothing-for = This browser keeps nothing for Iris
screens-part-page-did-not = A part of the page did not arrive, or this browser is too old. Check your connection, then load the page again.
screens-storage-switched-off-for = Storage is switched off for this page. Allow it to keep data (in the settings for cookies and site data), or use another window or browser.
screens-browser-used-another-version = This browser has used another version of Iris
screens-version-cannot-read-what = This version cannot read what that one has stored. Nothing was deleted. Your messages are back when whoever runs the server updates it. Until then, use another browser or a private window.
screens-iris-was-updated = Iris was updated
screens-close-other-tabs-windows = Close its other tabs and windows to go on. Your messages are kept.
signout-sign-out = Sign out?
signout-without-recovery-key-will = Unless another of your devices still works, you will never be able to read your messages again.
signout-they-come-back-when = They come back when you sign in again with your password or passkey.
signout-get-them-back-will = To get them back, you will need the recovery key that you have written down.
signout-deletes-messages-here = Signing out deletes your messages and their keys in this browser. { $outlook }
signout-one-message-messages-not = { $count ->
        [one] One message has
       *[other] { $count } messages have
    } not been sent yet. Signing out deletes everything that this browser keeps for { $user }, also what was not sent.
signout-drafts = Signing out deletes what you have begun to write in these chats: { $names }
signout-stay-signed-in = Stay signed in
signout-delete-and-sign-out = Delete and sign out
webhooks = Webhooks
webhook-label = webhook · not end-to-end encrypted
webhook-delete-notice = Delete this notice
webhook-author = Webhook { $webhook }
webhook-line = Webhook { $webhook }: { $text }
webhook-deleted-line = { $name } deleted a notice of a webhook
webhook-deleted-line-by-you = You deleted a notice of a webhook
webhook-added-line = { $name } added the webhook “{ $webhook }”
webhook-added-line-by-you = You added the webhook “{ $webhook }”
webhook-removed-line = { $name } removed the webhook “{ $webhook }”
webhook-removed-line-by-you = You removed the webhook “{ $webhook }”
webhook-removed-line-by-administrator = An administrator removed the webhook “{ $webhook }”
webhook-added-by = Added by { $name }
webhook-add = Add a webhook
webhook-add-text = A webhook is a URL with which another program posts notices to this group. It cannot read anything. Its notices are not end-to-end encrypted.
webhook-name = Name
webhook-add-verb = Add
webhook-url = The URL of the webhook
webhook-url-text = Copy it now, because it is not shown again. Whoever has it can post to this group. It takes the format of Slack’s incoming webhooks.
webhook-copy = Copy URL
webhook-done = Done
webhook-remove = Remove
webhook-remove-title = Remove the webhook “{ $webhook }”
webhook-remove-text = Its URL stops working. Its notices stay.
webhook-removed = The webhook is removed.
error-webhooks_off = This server does not allow webhooks. Ask its operator.
error-too_many_webhooks = A group has at most 10 webhooks. Remove one first.
error-webhook_exists = This group has a webhook of this name. Choose another name.
`);return}try{let n=await t(`/assets/words-${e}.txt`);n.ok&&(He=vn(e,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var Fi="iris.language";function Ui(){try{let e=localStorage.getItem(Fi);return e===null||e==="system"?"system":Dt([e])}catch{return"system"}}function qr(){let e=Ui();return e==="system"?Dt(navigator.languages):e}await Hr(qr());document.documentElement.lang=it();var P,Gr,kn,Pe,wn,Bt,Vr,Ft,Jr,Sn,_n,Bi,ct=Symbol.for("pv"),Wt={},$t=[],Wi=/^m(i|n|o|s|text|space)$/,xn=Array.isArray,En=$t.slice,Ce=Object.assign;function Ie(e){e&&e.parentNode&&e.remove()}function Yr(e,t,n){var o,a,i,c={},l=arguments.length;for(i in t)i=="key"?o=t[i]:i=="ref"&&typeof e!="function"?a=t[i]:c[i]=t[i];return l>2&&(c.children=l>3?En.call(arguments,2):n),at(e,c,o,a,null)}function at(e,t,n,o,a){var i={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:ct,__v:a||++Gr,__i:-1,__u:0};return!a&&P.vnode&&P.vnode(i),i}function w(e){return e.children}function qe(e,t){this.props=e,this.context=t,this.__g=0}function Ae(e,t){if(t==null)return e.__&&Ae(e.__,e.__i+1);for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;return typeof e.type!="function"||e.props.__P?null:Ae(e)}function $i(e){var t,n=e.__v,o=n.__e,a=[],i=[],c=e.__P;c&&((t=Ce({constructor:ct},n)).__v=n.__v+1,P.vnode&&P.vnode(t),Pn(c,t,n,e.__n,c.namespaceURI,32&n.__u?[o]:null,a,o||Ae(n),32&n.__u,i),t.__v=n.__v,t.__.__k[t.__i]=t,ro(a,t,i),n.__=n.__e=null,t.__e!=o&&Zr(t))}function Zr(e){if((e=e.__)&&e.__c&&!e.props.__P)return e.__e=null,e.__k.some(function(t){return t&&(e.__e=t.__e)}),Zr(e)}function zr(e){(8&e.__g||(e.__g|=8,Pe.push(e),Bt++))&&wn==P.debounceRendering||((wn=P.debounceRendering)||queueMicrotask)(Qr)}function Qr(){try{for(var e,t=1;Pe.length;)Pe.length>t&&Pe.sort(Vr),e=Pe.shift(),t=Pe.length,8&e.__g&&$i(e)}finally{(Bt=Pe.length)&&(wn||queueMicrotask)(Qr)}}function eo(e,t,n,o,a,i,c,l,d,f,u){var y,g,m,b,k,_,T=o.__k||$t,S=t.length;for(d=Ki(n,t,T,d,S),y=0;y<S;y++)(m=n.__k[y])!=null&&(g=~m.__i&&T[m.__i]||Wt,m.__i=y,_=Pn(e,m,g,a,i,c,l,d,f,u),b=m.__e,(g.ref!=m.ref||8&g.__u)&&(g.ref&&An(g.ref,null,m,g),m.ref&&u.push(m.ref,m.__c||b,m)),k=k||b,4&m.__u?(d=to(m,d,e,!g.__v),g.__e&&(g.__e=null)):typeof m.type=="function"&&_!==void 0?d=_:b&&(d=b.nextSibling),m.__u&=-21);return n.__e=k,d}function Ki(e,t,n,o,a){var i,c,l,d,f,u,y,g,m,b=n.length,k=b,_=0,T=0,S=e.__k=Array(a);for(i=0;i<a;i++)(c=t[i])!=null&&typeof c!="boolean"&&typeof c!="function"?(typeof c!="object"||c.constructor===String?c=S[i]=at(null,c):xn(c)?c=S[i]=at(w,{children:c}):c.constructor===ct&&c.__b?c=S[i]=at(c.type,c.props,c.key,c.ref,c.__v):S[i]=c,d=i+_,c.__=e,c.__b=e.__b+1,l=null,~(f=c.__i=Hi(c,n,d,k))&&(k--,(l=n[f])&&(l.__u|=2)),l&&l.__v?(c.__u|=16,f==d-1?_--:f==d+1?_++:f!=d&&(f>d?_--:_++,T=1)):(~f||(a>b?_--:a<b&&_++),typeof c.type!="function"&&(c.__u|=4))):S[i]=null;if(T){for(u=[],y=[],i=0;i<a;i++)if((c=S[i])&&16&c.__u){for(_=0,g=u.length;_<g;)u[m=_+g>>1]<c.__i?_=m+1:g=m;u[_]=c.__i,y[i]=_+1}for(_=u.length;i--;)y[i]&&(y[i]==_?_--:S[i].__u|=4)}if(k)for(i=0;i<b;i++)!(l=n[i])||2&l.__u||(l.__e==o&&(o=Ae(l)),On(l,l));return o}function to(e,t,n,o){var a,i,c,l;if(typeof e.type=="function"){if(e.props.__P)return t;if(a=e.__k)for(i=0;i<a.length;i++)a[i]&&(a[i].__=e,t=to(a[i],t,n,!1));return t}for(t&&!t.parentNode&&(t=Ae(e))&&!t.parentNode&&(t=null),c=e.__e,l=t;l&&l.nodeType==8;)l=l.nextSibling;for(c!=l&&(!o&&n.moveBefore&&c.parentNode?n.moveBefore(c,t):n.insertBefore(c,t||null)),t=c;(t=t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s"););return t}function Hi(e,t,n,o){var a,i=e.key,c=e.type,l=t[n],d=l&&!(2&l.__u);if(l===null&&i==null||d&&i==l.key&&c==l.type)return n;if(o>(d?1:0)){for(a=n-1;a>=0;a--)if((l=t[a])&&!(2&l.__u)&&i==l.key&&c==l.type)return a;for(a=n+1;a<t.length;a++)if((l=t[a])&&!(2&l.__u)&&i==l.key&&c==l.type)return a}return-1}function Xr(e,t,n){n==null&&(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function jt(e,t,n,o,a){var i,c;if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Xr(e.style,t);if(n)for(t in n)o&&n[t]==o[t]||Xr(e.style,t,n[t])}else if(t[0]=="o"&&t[1]=="n")typeof n!="function"&&(n=null),typeof o!="function"&&(o=null),(e.__e||(e.__e={}))[t]=n,n&&o||(c=_n[t]||(_n[t]=qi(t)),(e.__a||(e.__a={}))[t]=Sn,i=t!=(t=t.replace(Jr,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),n?e.addEventListener(t,c,i):e.removeEventListener(t,c,i));else{if(a=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function qi(e){return function(t){var n=this.__e;if(n){if(n=n[e],t[Ft]==null)t[Ft]=Sn++;else if(t[Ft]<this.__a[e])return;return n(P.event?P.event(t):t)}}}function Pn(e,t,n,o,a,i,c,l,d,f){var u,y,g,m,b,k,_,T,S,j,L,tt,nt,xe,ce,h,v,A,Y=t.type;if(t.constructor!==ct)return null;128&n.__u&&(d=32&n.__u,u=n.__c.__z)&&(t.__u|=d,y=i=[],u.nodeType==8?l=Ut(u,i):i.push(u),l=i[0]||l),(u=P.__b)&&u(t);e:if(typeof Y=="function"){g=c.length;try{if(T=t.props,S=(u=Y.prototype)&&u.render,j=(u=Y.contextType)&&o[u.__c],L=u?j?j.props.value:u.__:o,(m=n.__c)?(t.__c=m,2&m.__g&&(m.__g|=1)):(S?t.__c=m=new Y(T,L):(t.__c=m=new qe(T,L),m.constructor=Y,m.render=Xi),j&&j.sub(m),m.state||(m.state={}),m.__n=o,m.__g|=8,m.__h=[],m.__k=[]),S&&(m.__s||(m.__s=m.state),Y.getDerivedStateFromProps&&(m.__s==m.state&&(m.__s=Ce({},m.__s)),Ce(m.__s,Y.getDerivedStateFromProps(T,m.__s)))),b=m.props,k=m.state,m.__v=t,n.__c){if(T!==b&&S&&!Y.getDerivedStateFromProps&&m.componentWillReceiveProps&&m.componentWillReceiveProps(T,L),t.__v==n.__v&&!(8&m.__g)||!(4&m.__g)&&m.shouldComponentUpdate&&m.shouldComponentUpdate(T,m.__s,L)===!1){t.__v!=n.__v&&(m.props=T,m.state=m.__s,m.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(G){G&&(G.__=t)}),$t.push.apply(m.__h,m.__k),m.__k=[],m.__h.length&&c.push(m),l=Ae(n);break e}m.componentWillUpdate&&m.componentWillUpdate(T,m.__s,L),S&&m.componentDidUpdate&&m.__h.push(function(){m.componentDidUpdate(b,k,_)})}else S&&!Y.getDerivedStateFromProps&&m.componentWillMount&&m.componentWillMount(),S&&m.componentDidMount&&m.__h.push(m.componentDidMount);m.context=L,m.props=T,m.__P=e,m.__g&=-5,tt=P.__r,nt=S?25:0;do m.__g&=-9,tt&&tt(t),u=m.render(m.props,m.state=m.__s,m.context);while(8&m.__g&&++nt<25);S&&($t.push.apply(m.__h,m.__k),m.__k=[]),m.state=m.__s,m.getChildContext&&(o=Ce({},o,m.getChildContext())),S&&n.__c&&m.getSnapshotBeforeUpdate&&(_=m.getSnapshotBeforeUpdate(b,k)),xe=u&&u.type===w&&u.key==null?u.props.children:u,T.__P&&(u=l,a=(e=T.__P).namespaceURI,d=i=null,n.props&&n.props.__P!=e&&(n.__k.some(function(G){G&&On(G,G)}),n.__k=null),l=n.__k?Ae(n,0):null),l=eo(e,xn(xe)?xe:[xe],t,n,o,a,i,c,l,d,f),T.__P&&(t.__e=null,l=u),t.__u&=-161,y&&y.some(Ie),m.__h.length&&c.push(m),1&m.__g&&(m.__g&=-4)}catch(G){if(c.length=g,t.__v=null,d||i)if(G&&G.then){if(t.__u|=128|d,i){for(~(v=i.indexOf(l||void 0))||(v=i.length);(A=i[v-1])&&A.nodeType==8;)v--;for(;v<i.length;v++)if(A=i[v])if(i[v]=null,ce){if(A==h)break}else{if(A.nodeType!=8)break;A.data.startsWith("$s")&&(h=Ut(ce=A))}}if(!ce){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;ce=l}(u=Ut(ce=t.__c.__z||(t.__c.__z=ce)))?(t.__e=ce,l=u):t.__e=l,l=l&&l.nextSibling}else i&&i.some(Ie);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),G&&G.then||no(t),P.__e(G,t,n)}}else l=t.__e=zi(n.__e,t,n,o,a,i,c,d,f,e);return(u=P.diffed)&&u(t),l}function Ut(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function no(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(no))}function ro(e,t,n){for(var o=0;o<n.length;)An(n[o++],n[o++],n[o++]);P.__c&&P.__c(t,e),e.some(function(a){try{e=a.__h,a.__h=[],e.some(function(i){i.call(a)})}catch(i){P.__e(i,a.__v)}})}function zi(e,t,n,o,a,i,c,l,d,f){var u,y,g,m,b,k,_,T,S=n.props||Wt,j=t.props,L=t.type;if(L=="svg"?a="http://www.w3.org/2000/svg":L=="math"?a="http://www.w3.org/1998/Math/MathML":a||(a="http://www.w3.org/1999/xhtml"),i){for(u=0;u<i.length;u++)if((b=i[u])&&(L?b.localName==L:b.nodeType==3)){e=b,i[u]=null;break}}if(!e){if(T=f.ownerDocument||document,!L)return T.createTextNode(j);e=T.createElementNS(a,L,j.is?j:f),l&&(P.__m&&P.__m(t,i),l=!1),i=null}if(L){if(f=L=="template"&&e.content||e,i=L=="textarea"&&j.defaultValue!=null?null:i&&En.call(f.childNodes),!l&&i)for(S={},u=0;u<e.attributes.length;u++)S[(b=e.attributes[u]).name]=b.value;for(u in S)b=S[u],u=="dangerouslySetInnerHTML"?g=b:u=="children"||u in j||u=="value"&&"defaultValue"in j||u=="checked"&&"defaultChecked"in j||jt(e,u,null,b,a);for(u in j)b=j[u],u=="children"?m=b:u=="dangerouslySetInnerHTML"?y=b:u=="value"?k=b:u=="checked"?_=b:l&&typeof b!="function"||S[u]===b||jt(e,u,b,S[u],a);y?(l||g&&(y.__html==g.__html||y.__html==e.innerHTML)||(e.innerHTML=y.__html),t.__k=[]):(g&&(e.textContent=""),(L=="foreignObject"||a=="http://www.w3.org/1998/Math/MathML"&&Wi.test(L))&&(a="http://www.w3.org/1999/xhtml"),eo(f,xn(m)?m:[m],t,n,o,a,i,c,i?i[0]:n.__k&&Ae(n,0),l,d),i&&i.some(Ie)),l&&L!="textarea"||(u="value",L=="progress"&&k==null?e.removeAttribute(u):k==null||k===e[u]&&(L!="progress"||k)||jt(e,u,k,S[u],a),u="checked",_!=null&&_!=e[u]&&jt(e,u,_,S[u],a))}else S===j||l&&e.data==j||(e.data=j);return e}function An(e,t,n,o){try{typeof e=="function"?t?t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(a){P.__e(a,n)}}function On(e,t,n){var o,a,i,c;if(P.unmount&&P.unmount(e),!(o=e.ref)||o.current&&o.current!=e.__e||An(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){P.__e(l,t)}o.__P=o.__n=null}if(o=e.__k)for(c=0;c<o.length;c++)o[c]&&On(o[c],t,typeof e.type!="function"||n&&!e.props.__P);!n&&(o=e.__c)&&(o=o.__z)&&(a=Ut(o,i=[]))&&(o==e.__e&&i.some(Ie),Ie(a),Ie(o)),n||Ie(e.__e),e.__e=e.__c=e.__=null}function Xi(e,t,n){return this.constructor(e,n)}function oo(e,t){var n,o,a,i;P.__&&P.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=at(w,{children:[e]}),a=[],i=[],Pn(t,t.__k,o||Wt,Wt,t.namespaceURI,o?null:t.firstChild?En.call(t.childNodes):null,a,o?o.__e:t.firstChild,n,i),ro(a,t.__k,i),t.__k.props.children=null}P={__e:function(e,t,n,o){for(var a,i,c;t=t.__;)if((a=t.__c)&&!(1&a.__g)){a.__g|=4;try{if((c=(i=a.constructor)&&i.getDerivedStateFromError)&&a.setState(i.getDerivedStateFromError(e)),a.componentDidCatch&&(a.componentDidCatch(e,o||{}),c=1),c&&8&a.__g)return void(a.__g|=2)}catch(l){e=l}}throw Bt=0,e}},Gr=0,kn=function(e){return e!=null&&e.constructor===ct},qe.prototype.setState=function(e,t){var n=this.__s;n&&n!=this.state||(n=this.__s=Ce({},this.state)),typeof e=="function"&&(e=e(Ce({},n),this.props)),e&&(Ce(n,e),this.__v&&(t&&this.__k.push(t),zr(this)))},qe.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),zr(this))},qe.prototype.render=w,Pe=[],Bt=0,Vr=function(e,t){return e.__v.__b-t.__v.__b},Ft=Symbol(),Jr=/(PointerCapture)$|Capture$/i,Sn=0,_n={},Bi=0;var ut,q,Tn,so,Mn=Object.is,Kt=0,ho=[],Rn=[],$=P,io=$.__b,ao=$.__r,co=$.diffed,lo=$.__c,uo=$.unmount,fo=$.__;function Cn(e,t){$.__h&&$.__h(q,e,Kt||t),Kt=0;var n=q.__H||(q.__H={__:[],__h:[]});return e>=n.__.length&&n.__.push({}),n.__[e]}function E(e){return Kt=1,Gi(yo,e)}function Gi(e,t,n){var o=Cn(ut++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):yo(void 0,t),function(i){var c=(o.__N||o.__)[0],l=o.t(c,i);Mn(c,l)||(o.__N=[l,o.__[1]],o.__c.setState({}))}],o.__c=q,!q.__f)){q.__f=!0;var a=q.shouldComponentUpdate;q.shouldComponentUpdate=function(i,c,l){var d=this.__H;if(!d)return!0;var f=!1,u=this.props!=i;if(d.__.some(function(g){g.__N&&(f=!0,Mn(g.__[0],g.__N[0])||(u=!0))}),a){var y=a.call(this,i,c,l);return f?y||u:y}return!f||u}}return o.__}function B(e,t){var n=Cn(ut++,3);!$.__s&&go(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,q.__H.__h.push(n))}function be(e){return Kt=5,Ht(function(){return{current:e}},[])}function Ht(e,t){var n=Cn(ut++,7);return go(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function Vi(){var e;do{for(;e=Rn.shift();)try{lt(e)}catch(n){$.__e(n,{__:(e=e.__P)&&e.__v})}for(;e=ho.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(lt),t.__h.some(In),t.__h=[]}catch(n){t.__h=[],$.__e(n,e.__v)}}}while(Rn.length)}$.__b=function(e){q=null,io&&io(e)},$.__=function(e,t){e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),fo&&fo(e,t)},$.__r=function(e){ao&&ao(e),ut=0;var t=(q=e.__c).__H;t&&(Tn==q?q.__h=[]:(t.__h.some(lt),t.__h.some(In),ut=0),t.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})),Tn=q},$.diffed=function(e){co&&co(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&po(ho.push(t)),t.__H.__.some(function(n){n.u&&(n.__H=n.u)})),Tn=q=null},$.__c=function(e,t){t.some(function(n){try{n.__h.some(lt),n.__h=n.__h.filter(function(o){return!o.__||In(o)})}catch(o){n.__h=[function(){throw o}]}}),lo&&lo(e,t)},$.unmount=function(e){uo&&uo(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(a){try{if(a.__P&&a.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}a.__P=n,po(Rn.push(a))}else lt(a)}catch(i){t=i}}),o.__H=void 0,t&&$.__e(t,o.__v))};var mo=typeof requestAnimationFrame=="function";function Ji(e){var t,n=function(){clearTimeout(o),mo&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);mo&&(t=requestAnimationFrame(n))}function po(e){e!=1&&so==$.requestAnimationFrame||((so=$.requestAnimationFrame)||Ji)(Vi)}function lt(e){var t=q,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),q=t}function In(e){var t=q;e.__c=e.__(),q=t}function go(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!Mn(n,e[o])})}function yo(e,t){return typeof t=="function"?t(e):t}var Yi=Symbol.for("preact-signals");function Gt(){if(ve>1)ve--;else{var e,t=!1;for((function(){var a=zt;for(zt=void 0;a!==void 0;){var i=a.S;if(i.v===a.v)for(var c=i.t;c!==void 0;c=c.x)c.i===a.i&&(c.i=i.i);a=a.o}})();ft!==void 0;){var n=ft;for(ft=void 0,qt++;n!==void 0;){var o=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&vo(n))try{n.c()}catch(a){t||(e=a,t=!0)}n=o}}if(qt=0,ve--,t)throw e}}function Ln(e){if(ve>0)return e();Nn=++Zi,ve++;try{return e()}finally{Gt()}}var dt,D=void 0;function mt(e){var t=D,n=dt;D=void 0,dt=void 0;try{return e()}finally{D=t,dt=n}}var ft=void 0,ve=0,qt=0,Zi=0,Nn=0,zt=void 0,Xt=0;function bo(e){if(D!==void 0){var t=e.n;if(t===void 0||t.t!==D)return t={i:0,S:e,p:D.s,n:void 0,t:D,e:void 0,x:void 0,r:t},D.s!==void 0&&(D.s.n=t),D.s=t,e.n=t,32&D.f&&e.S(t),t;if(t.i===-1)return t.i=0,t.n!==void 0&&(t.n.p=t.p,t.p!==void 0&&(t.p.n=t.n),t.p=D.s,t.n=void 0,D.s.n=t,D.s=t),t}}function z(e,t){this.v=e,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=t?.watched,this.Z=t?.unwatched,this.name=t?.name}z.prototype.brand=Yi;z.prototype.h=function(){return!0};z.prototype.S=function(e){var t=this,n=this.t;n!==e&&e.e===void 0&&(e.x=n,this.t=e,n!==void 0?n.e=e:mt(function(){var o;(o=t.W)==null||o.call(t)}))};z.prototype.U=function(e){var t=this;if(this.t!==void 0){var n=e.e,o=e.x;n!==void 0&&(n.x=o,e.e=void 0),o!==void 0&&(o.e=n,e.x=void 0),e===this.t&&(this.t=o,o===void 0&&mt(function(){var a;(a=t.Z)==null||a.call(t)}))}};z.prototype.subscribe=function(e){var t=this;return we(function(){var n=t.value;mt(function(){return e(n)})},{name:"sub"})};z.prototype.valueOf=function(){return this.value};z.prototype.toString=function(){return this.value+""};z.prototype.toJSON=function(){return this.value};z.prototype.peek=function(){var e=this;return mt(function(){return e.value})};Object.defineProperty(z.prototype,"value",{get:function(){var e=bo(this);return e!==void 0&&(e.i=this.i),this.v},set:function(e){if(e!==this.v){if(qt>100)throw new Error("Cycle detected");(function(n){ve!==0&&qt===0&&n.l!==Nn&&(n.l=Nn,zt={S:n,v:n.v,i:n.i,o:zt})})(this),this.v=e,this.i++,Xt++,ve++;try{for(var t=this.t;t!==void 0;t=t.x)t.t.N()}finally{Gt()}}}});function R(e,t){return new z(e,t)}function vo(e){for(var t=e.s;t!==void 0;t=t.n)if(t.S.i!==t.i||!t.S.h()||t.S.i!==t.i)return!0;return!1}function wo(e){for(var t=e.s;t!==void 0;t=t.n){var n=t.S.n;if(n!==void 0&&(t.r=n),t.S.n=t,t.i=-1,t.n===void 0){e.s=t;break}}}function _o(e){for(var t=e.s,n=void 0;t!==void 0;){var o=t.p;t.i===-1?(t.S.U(t),o!==void 0&&(o.n=t.n),t.n!==void 0&&(t.n.p=o)):n=t,t.S.n=t.r,t.r!==void 0&&(t.r=void 0),t=o}e.s=n}function Ne(e,t){z.call(this,void 0,t),this.x=e,this.s=void 0,this.g=Xt-1,this.f=4}Ne.prototype=new z;Ne.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Xt))return!0;if(this.g=Xt,this.f|=1,this.i>0&&!vo(this))return this.f&=-2,!0;var e=D;try{wo(this),D=this;var t=this.x();(16&this.f||this.v!==t||this.i===0)&&(this.v=t,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return D=e,_o(this),this.f&=-2,!0};Ne.prototype.S=function(e){if(this.t===void 0){this.f|=36;for(var t=this.s;t!==void 0;t=t.n)t.S.S(t)}z.prototype.S.call(this,e)};Ne.prototype.U=function(e){if(this.t!==void 0&&(z.prototype.U.call(this,e),this.t===void 0)){this.f&=-33;for(var t=this.s;t!==void 0;t=t.n)t.S.U(t)}};Ne.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var e=this.t;e!==void 0;e=e.x)e.t.N()}};Object.defineProperty(Ne.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var e=bo(this);if(this.h(),e!==void 0&&(e.i=this.i),16&this.f)throw this.v;return this.v}});function Vt(e,t){return new Ne(e,t)}function ko(e){var t=e.j;if(e.j=void 0,typeof t=="function"){ve++;var n=D;D=void 0;try{t()}catch(o){throw e.f&=-2,e.f|=8,Dn(e),o}finally{D=n,Gt()}}}function Dn(e){for(var t=e.s;t!==void 0;t=t.n)t.S.U(t);e.x=void 0,e.s=void 0,ko(e)}function Qi(e){if(D!==this)throw new Error("Out-of-order effect");_o(this),D=e,this.f&=-2;try{8&this.f&&Dn(this)}finally{Gt()}}function ze(e,t){this.x=e,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=t?.name,dt&&dt.push(this)}ze.prototype.c=function(){var e=this.S();try{if(8&this.f||this.x===void 0)return;var t=this.x();typeof t=="function"&&(this.j=t)}finally{e()}};ze.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,ko(this),wo(this),ve++;var e=D;return D=this,Qi.bind(this,e)};ze.prototype.N=function(){2&this.f||(this.f|=2,this.u=ft,ft=this)};ze.prototype.d=function(){this.f|=8,1&this.f||Dn(this)};ze.prototype.dispose=function(){this.d()};function we(e,t){var n=new ze(e,t);try{n.c()}catch(a){throw n.d(),a}var o=n.d.bind(n);return o[Symbol.dispose]=o,o}var So,Yt,Jt,ea=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var xo=[];we(function(){So=this.N})();function Xe(e,t){P[e]=t.bind(null,P[e]||function(){})}function pt(e){if(Jt){var t=Jt;Jt=void 0,t()}Jt=e&&e.S()}function Eo(e){var t=this,n=e.data,o=na(n);o.name="ReactiveDom",o.value=n;var a=Ht(function(){for(var l=t,d=t.__v;d=d.__;)if(d.__c){d.__c.__$f|=4;break}var f=Vt(function(){var m=o.value.value;return m===0?0:m===!0?"":m||""}),u=Vt(function(){return!Array.isArray(f.value)&&!kn(f.value)}),y=we(function(){if(this.N=Po,u.value){var m=f.value;l.__v&&l.__v.__e&&l.__v.__e.nodeType===3&&(l.__v.__e.data=m)}}),g=t.__$u.d;return t.__$u.d=function(){y(),g.call(this)},[u,f]},[]),i=a[0],c=a[1];return i.value?c.peek():c.value}Eo.displayName="ReactiveTextNode";Object.defineProperties(z.prototype,{constructor:{configurable:!0,value:Yr(w,null).constructor},type:{configurable:!0,value:Eo},props:{configurable:!0,get:function(){var e=this;return{data:{get value(){return e.value}}}}},__b:{configurable:!0,value:1}});Xe("__b",function(e,t){if(pt(),Yt=void 0,typeof t.type=="string"){var n,o=t.props;for(var a in o)if(a!=="children"){var i=o[a];i instanceof z&&(n||(t.__np=n={}),n[a]=i,o[a]=i.peek())}}e(t)});Xe("__r",function(e,t){if(e(t),t.type!==w){pt();var n,o=t.__c;o&&(o.__$f&=-2,(n=o.__$u)===void 0&&(o.__$u=n=(function(a,i){var c;return we(function(){c=this},{name:i}),c.c=a,c})((function(a){return function(){var i;ea&&((i=this.y)==null||i.call(this)),a.__$f|=1,a.setState({})}})(o),typeof t.type=="function"?t.type.displayName||t.type.name:""))),Yt=o,pt(n)}});Xe("__e",function(e,t,n,o){pt(),Yt=void 0,e(t,n,o)});Xe("diffed",function(e,t){pt(),Yt=void 0;var n;if(typeof t.type=="string"&&(n=t.__e)){var o=t.__np,a=t.props,i=n.U;if(i)for(var c in i){var l=i[c];l===void 0||o&&c in o||(l.d(),i[c]=void 0)}if(o){i||(i={},n.U=i);for(var d in o){var f=i[d],u=o[d];f===void 0?(f=ta(n,d,u,a),i[d]=f):f.o(u,a)}}}e(t)});function ta(e,t,n,o){var a=t in e&&e.ownerSVGElement===void 0,i=R(n);return{o:function(c,l){i.value=c,o=l},d:we(function(){this.N=Po;var c=i.value.value;o[t]!==c&&(o[t]=c,a?e[t]=c:c!=null&&(c!==!1||t[4]==="-")?e.setAttribute(t,c):e.removeAttribute(t))})}}Xe("unmount",function(e,t){if(typeof t.type=="string"){var n=t.__e;if(n){var o=n.U;if(o){n.U=void 0;for(var a in o){var i=o[a];i&&i.d()}}}var c=t.__np;if(c){var l=t.props;for(var d in c)l[d]=c[d]}t.__np=void 0}else{var f=t.__c;if(f){f.__$f|=8;var u=f.__$u;u&&(f.__$u=void 0,u.d())}}e(t)});Xe("__h",function(e,t,n,o){o<3&&(t.__$f|=2),e(t,n,o)});qe.prototype.shouldComponentUpdate=function(e,t){if(this.__R)return!0;var n=this.__$u,o=n&&n.s!==void 0;for(var a in t)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(o||i||4&this.__$f)||1&this.__$f)return!0}else if(!(o||4&this.__$f)||3&this.__$f)return!0;for(var c in e)if(c!=="__source"&&e[c]!==this.props[c])return!0;for(var l in this.props)if(!(l in e))return!0;return!1};function na(e,t){return Ht(function(){return R(e,t)},[])}var ra=function(e){queueMicrotask(function(){queueMicrotask(e)})};function oa(){Ln(function(){for(var e;e=xo.shift();)So.call(e)})}function Po(){xo.push(this)===1&&(P.requestAnimationFrame||ra)(oa)}function jn(e){return Ee(`error-${e}`)?s(`error-${e}`):s("error-unknown")}function sa(e){return e instanceof Error&&"code"in e&&typeof e.code=="string"?e.code:""}function Ao(e){let t=sa(e);return Ee(`error-${t}`)||console.error("iris:",e),jn(t)}function Le(e){return e.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var O=class extends Error{constructor(n,o,a={}){super(o);this.code=n;this.fields=a}code;fields};function Ge(e){return e instanceof O?e.message:Ao(e)}var ia=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],aa=["name","title","label","taken_by"],Oo;async function V(e,t){let n="user"in t&&t.user===Oo?.user?Oo:void 0,o=await fetch(`/api/v1/${e}`,{method:"POST",headers:{"Content-Type":"application/json",...n&&{Authorization:`Bearer ${await n.token()}`}},body:JSON.stringify({device:n?.device,...t}),referrerPolicy:"same-origin"}).catch(()=>{}),a=await o?.text().then(la).catch(()=>{});if(o?.ok&&a)return a;let i=a?.code??"unavailable";throw new O(i,ca(i,a?.detail),{...a})}function ca(e,t){return Ee(`api-${e}`)?s(`api-${e}`):ia.includes(e)||t===void 0?jn(e):t}function la(e){return JSON.parse(e,(t,n)=>aa.includes(t)&&typeof n=="string"?Le(n):n)}var To=6e4,Mo=R(0);function ht(){return Mo.value,Date.now()}function Ro(){let e=()=>{Mo.value+=1},t=()=>{e(),setTimeout(t,To-Date.now()%To)};t(),addEventListener("focus",e),document.addEventListener("visibilitychange",e)}var ua=50,da=1e4,Zt=new Map,gt=R(new Map),yt=new Set,Io=R(new Set),Fn=R(new Set),Un=R(new Set),Wn,fa=!1,Bn=!1;function Co(e,t=new Map,n=!0){Wn=e,fa=n,gt.value=t}function No(e){let t=Zt.get(e);if(t)return t;let n=R(gt.peek().get(e)??e);return Zt.set(e,n),ma(e),n}function ma(e){Wn===void 0||yt.has(e)||(yt.add(e),setTimeout(()=>{Lo()}))}function se(e){return No(e).value}async function Lo(){if(!Bn){Bn=!0;try{for(;yt.size>0;){let e=[...yt].slice(0,ua),t=await V("users/profiles",{user:Wn,users:e});pa(t),Io.value=new Set([...Io.value,...e.filter(n=>!t.users.some(o=>o.user===n))]);for(let n of e)yt.delete(n)}}catch{setTimeout(()=>{Lo()},da)}finally{Bn=!1}}}function pa({users:e}){let t=e.filter(({user:i,bot:c})=>c&&!Un.peek().has(i)).map(({user:i})=>i);t.length>0&&(Un.value=new Set([...Un.peek(),...t]));for(let{user:i,name:c}of e)Zt.has(i)||Zt.set(i,R(c)),No(i).value=c;let n=e.filter(({user:i,name:c})=>gt.peek().get(i)!==c);n.length>0&&(gt.value=new Map([...gt.peek(),...n.map(({user:i,name:c})=>[i,c])]));let o=e.filter(i=>i.suspended!==Fn.peek().has(i.user));if(o.length===0)return;let a=[...Fn.peek()].filter(i=>!o.some(c=>c.user===i));Fn.value=new Set([...a,...o.filter(i=>i.suspended).map(({user:i})=>i)])}var bt=class{#e;constructor(t){this.#e=`iris.link:${t}:`}users(){return(De(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(t){return De(n=>n.getItem(this.#e+t))??void 0}set(t,n){De(o=>o.setItem(this.#e+t,n))}delete(t){De(n=>n.removeItem(this.#e+t))}clear(){for(let t of this.users())this.delete(t)}};function De(e){try{return e(localStorage)}catch{return}}function Do(e){return`iris.converted:${e.toLowerCase()}`}function Qt(e){De(t=>t.setItem(Do(e),"true"))}function jo(e){return De(t=>t.getItem(Do(e)))==="true"}var ha;function Fo(e){ha?.(e)}var Uo="reauthentication_required",fe=R(void 0),$n;async function en(e){let t=await V("account",{user:e});return t.password&&t.password_is_derived&&Qt(e),t}async function Kn(e,t,n={}){let o=()=>V(t,{...n,user:e});try{return await o()}catch(a){if(!(a instanceof O)||a.code!==Uo)throw a;return await ga(e),o()}}function ga(e){return $n??=ba(e).finally(()=>$n=void 0),$n}async function ya(e,t,n){let o=n??await en(e);fe.value?.answer("closed");let a=await new Promise(i=>{let c=l=>{fe.value?.answer===c&&(fe.value=void 0),i(l)};fe.value={...t,user:e,account:o,answer:c}});if(a==="closed")throw new O(Uo,s("reauthentication-needs-password-or-passkey"));return typeof a=="string"?void 0:a}async function ba(e){let t=await en(e),n=t.fresh_for_s>0?void 0:await ya(e,{},t);n&&Fo(n)}var va=Symbol.for("pv"),wa=0;function r(e,t,n,o,a,i){t||(t={});var c,l,d=t;if("ref"in d&&typeof e!="function")for(l in d={},t)l=="ref"?c=t[l]:d[l]=t[l];var f={type:e,props:d,key:n,ref:c,__k:null,__:null,__b:0,__e:null,__c:null,constructor:va,__v:--wa,__i:-1,__u:0};return(a||i)&&(f.__source=a,f.__self=i),P.vnode&&P.vnode(f),f}var _a={attach:r("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:r("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),microphone:r("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:r("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:r("path",{d:"M9 6v12m6-12v12"}),search:r("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:r("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:r("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:r("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:r("path",{d:"M18 6 6 18M6 6l12 12"}),down:r("path",{d:"m6 9 6 6 6-6"}),info:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:r("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:r("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:r("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:r("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),mute:r("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:r("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:r("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:r("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:r("path",{d:"M12 5v14M5 12h14"}),minus:r("path",{d:"M5 12h14"}),check:r("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:r("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:r("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:r("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:r("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:r("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:r("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:r("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:r("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:r("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:r("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:r("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:r("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:r("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:r("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:r("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:r("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:r("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:r("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:r("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function M({name:e,size:t=20}){return r("svg",{class:"icon",width:t,height:t,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:_a[e]})}function Hn({size:e=28}){return r("svg",{class:"logo",width:e,height:e,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[r("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),r("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),r("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),r("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function tn(e){return Uint8Array.from(atob(e.replaceAll("-","+").replaceAll("_","/")),t=>t.charCodeAt(0))}function Ve(e){return btoa(String.fromCharCode(...new Uint8Array(e??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var id=s("names-names-1-64-letters");var Sa={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function Bo(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function Wo(e=[]){let t={challenge:await Pa(),allowCredentials:e.map(Aa),userVerification:"required",extensions:Sa},{id:n,response:o,prf:a}=await xa(navigator.credentials.get({publicKey:t})),i={id:n,client_data:Ve(o.clientDataJSON),authenticator_data:Ve(o.authenticatorData),signature:Ve(o.signature)},c=new Uint8Array(a?.results?.first??new ArrayBuffer(0)),l={credential:n,wrappingKey:c.length===32?Ve(c):void 0};return{handle:Ve(o.userHandle),passkey:i,proof:l}}async function xa(e){let t=await e.catch(()=>null);if(!t)throw new O("no_passkey",s("passkeys-browser-gave-no-passkey"));return{id:t.id,response:t.response,prf:Ea(t)}}function Ea(e){try{return e.getClientExtensionResults().prf}catch{return}}async function Pa(){return tn((await V("passkey-challenge",{})).challenge)}function Aa(e){return{type:"public-key",id:tn(e)}}function qn(e,t){let n=new Worker(e,{type:"module"});return new Promise((o,a)=>{n.onmessage=({data:i})=>o(i),n.onerror=i=>{i.preventDefault(),a(new O("no_derivation",s("password-browser-could-not-check")))},n.postMessage(t)}).finally(()=>n.terminate())}async function $o(e,t,n,o){let{salt:a,name_salt:i}=await V("password-salt",{user:e}),c=await Ta({user:e,typed:t,nameSalt:i,isUnsaltedWanted:!0,oldSalt:n&&!jo(e)?a:void 0}),{oldHashProofs:l}=c,d=g=>(Qt(e),g),f={sign_in_secret:c.unsalted?.signInSecret,salted_secret:c.salted?.signInSecret,old_hash_proof:l?.client},{wrap:u,salted:y}=await o(f).then(d,g=>{if(!(g instanceof O)||g.code!=="old_password")throw g;if(!l||g.fields.old_hash_proof!==l.server)throw new O("wrong_password",s("password-user-name-or-password"));return o({password:t})});return{...Oa(c,y?i:void 0),wrap:u}}function Oa({salted:e,unsalted:t},n){let o=n===void 0?t:e;if(!o)throw new O("no_derivation",s("password-browser-could-not-check"));let{signInSecret:a,wrappingKey:i}=o;return{credential:"",wrappingKey:i,fields:n===void 0?{sign_in_secret:a}:{salted_secret:a,name_salt:n}}}function Ta(e){return qn(new URL("password.js",import.meta.url),e)}var Rd=new TextEncoder().encode("0123456789abcdef");var St=class{__destroy_into_raw(){let t=this.__wbg_ptr;return this.__wbg_ptr=0,Ho.unregister(this),t}free(){let t=this.__destroy_into_raw();p.__wbg_machine_free(t,0)}addEntropy(t){let n=Oe(t,p.__wbindgen_malloc),o=C,a=p.machine_addEntropy(this.__wbg_ptr,n,o);if(a[1])throw re(a[0])}command(t,n,o){let a,i;try{let c=+n,l=+o,d=ne(t,p.__wbindgen_malloc,p.__wbindgen_realloc),f=C,u=p.machine_command(this.__wbg_ptr,d,f,c,l);return a=u[0],i=u[1],me(u[0],u[1])}finally{p.__wbindgen_free(a,i,1)}}connected(t,n,o){let a=+n,i=+o,c=ne(t,p.__wbindgen_malloc,p.__wbindgen_realloc),l=C;p.machine_connected(this.__wbg_ptr,c,l,a,i)}deadline(){let t=p.machine_deadline(this.__wbg_ptr);return t[0]===0?void 0:t[1]}disconnected(t,n){p.machine_disconnected(this.__wbg_ptr,t,n)}fetchHistory(){p.machine_fetchHistory(this.__wbg_ptr)}handled(t){let n=ne(t,p.__wbindgen_malloc,p.__wbindgen_realloc),o=C,a=p.machine_handled(this.__wbg_ptr,n,o);if(a[1])throw re(a[0])}isIdle(){return p.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return p.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return p.machine_isStopped(this.__wbg_ptr)!==0}losses(){let t,n;try{let o=p.machine_losses(this.__wbg_ptr);return t=o[0],n=o[1],me(o[0],o[1])}finally{p.__wbindgen_free(t,n,1)}}constructor(t,n,o,a,i,c){let l=BigInt.asIntN(64,a),d,f,u,y,g,m,b,k,_,T;try{d=ne(t,p.__wbindgen_malloc,p.__wbindgen_realloc),f=C,u=ne(n,p.__wbindgen_malloc,p.__wbindgen_realloc),y=C,g=ne(o,p.__wbindgen_malloc,p.__wbindgen_realloc),m=C,b=Ia(i)?0:ne(i,p.__wbindgen_malloc,p.__wbindgen_realloc),k=C,_=Oe(c,p.__wbindgen_malloc),T=C}catch(j){throw _&&p.__wbindgen_free(_,T*1,1),b&&p.__wbindgen_free(b,k*1,1),g&&p.__wbindgen_free(g,m*1,1),u&&p.__wbindgen_free(u,y*1,1),d&&p.__wbindgen_free(d,f*1,1),j}let S=p.machine_new(d,f,u,y,g,m,l,b,k,_,T);if(S[2])throw re(S[1]);return this.__wbg_ptr=S[0],Ho.register(this,this.__wbg_ptr,this),this}probe(t,n){p.machine_probe(this.__wbg_ptr,t,n)}received(t,n,o){let a=+n,i=+o,c=Oe(t,p.__wbindgen_malloc),l=C;p.machine_received(this.__wbg_ptr,c,l,a,i)}stored(t,n,o,a,i){let c=+t,l,d,f,u,y,g,m,b;try{l=Ca(n,p.__wbindgen_malloc),d=C,f=ne(o,p.__wbindgen_malloc,p.__wbindgen_realloc),u=C,y=Oe(a,p.__wbindgen_malloc),g=C,m=ne(i,p.__wbindgen_malloc,p.__wbindgen_realloc),b=C}catch(_){throw m&&p.__wbindgen_free(m,b*1,1),y&&p.__wbindgen_free(y,g*1,1),f&&p.__wbindgen_free(f,u*1,1),l&&p.__wbindgen_free(l,d*8,8),_}let k=p.machine_stored(this.__wbg_ptr,c,l,d,f,u,y,g,m,b);if(k[1])throw re(k[0])}transmit(){let t=p.machine_transmit(this.__wbg_ptr);var n=Gn(t[0],t[1]).slice();return p.__wbindgen_free(t[0],t[1]*1,1),n}turn(t,n){let o,a;try{let i=p.machine_turn(this.__wbg_ptr,t,n);return o=i[0],a=i[1],me(i[0],i[1])}finally{p.__wbindgen_free(o,a,1)}}unsettled(){return p.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(St.prototype[Symbol.dispose]=St.prototype.free);var xt=class{__destroy_into_raw(){let t=this.__wbg_ptr;return this.__wbg_ptr=0,qo.unregister(this),t}free(){let t=this.__destroy_into_raw();p.__wbg_opener_free(t,0)}finish(){let t=p.opener_finish(this.__wbg_ptr);if(t[1])throw re(t[0])}constructor(t){let n=ne(t,p.__wbindgen_malloc,p.__wbindgen_realloc),o=C,a=p.opener_new(n,o);if(a[2])throw re(a[1]);return this.__wbg_ptr=a[0],qo.register(this,this.__wbg_ptr,this),this}open(t){let n=Oe(t,p.__wbindgen_malloc),o=C,a=p.opener_open(this.__wbg_ptr,n,o);if(a[3])throw re(a[2]);var i=Gn(a[0],a[1]).slice();return p.__wbindgen_free(a[0],a[1]*1,1),i}parts(){return p.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(xt.prototype[Symbol.dispose]=xt.prototype.free);var Et=class{__destroy_into_raw(){let t=this.__wbg_ptr;return this.__wbg_ptr=0,zo.unregister(this),t}free(){let t=this.__destroy_into_raw();p.__wbg_sealer_free(t,0)}finish(t,n){let o,a;try{let l,d,f,u;try{l=ne(t,p.__wbindgen_malloc,p.__wbindgen_realloc),d=C,f=ne(n,p.__wbindgen_malloc,p.__wbindgen_realloc),u=C}catch(g){throw f&&p.__wbindgen_free(f,u*1,1),l&&p.__wbindgen_free(l,d*1,1),g}let y=p.sealer_finish(this.__wbg_ptr,l,d,f,u);var i=y[0],c=y[1];if(y[3])throw i=0,c=0,re(y[2]);return o=i,a=c,me(i,c)}finally{p.__wbindgen_free(o,a,1)}}id(){let t,n;try{let i=p.sealer_id(this.__wbg_ptr);var o=i[0],a=i[1];if(i[3])throw o=0,a=0,re(i[2]);return t=o,n=a,me(o,a)}finally{p.__wbindgen_free(t,n,1)}}constructor(t,n){let o=+n,a=Oe(t,p.__wbindgen_malloc),i=C,c=p.sealer_new(a,i,o);if(c[2])throw re(c[1]);return this.__wbg_ptr=c[0],zo.register(this,this.__wbg_ptr,this),this}nextBytes(){let t=p.sealer_nextBytes(this.__wbg_ptr);return t===Number.MAX_SAFE_INTEGER?void 0:t}seal(t){let n=Oe(t,p.__wbindgen_malloc),o=C,a=p.sealer_seal(this.__wbg_ptr,n,o);if(a[3])throw re(a[2]);var i=Gn(a[0],a[1]).slice();return p.__wbindgen_free(a[0],a[1]*1,1),i}};Symbol.dispose&&(Et.prototype[Symbol.dispose]=Et.prototype.free);function Go(e){let t,n;try{let i=Oe(e,p.__wbindgen_malloc),c=C,l=p.createInvitation(i,c);var o=l[0],a=l[1];if(l[3])throw o=0,a=0,re(l[2]);return t=o,n=a,me(o,a)}finally{p.__wbindgen_free(t,n,1)}}function Ma(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_4c88d8bf264fd984:function(t,n){throw new Error(me(t,n))},__wbg_call_c84ca2ed0cdfeda3:function(t,n,o,a,i){let c=String.prototype.normalize.call(me(n,o),me(a,i)),l=ne(c,p.__wbindgen_malloc,p.__wbindgen_realloc),d=C;Xo().setInt32((t>>>0)+4,d,!0),Xo().setInt32((t>>>0)+0,l,!0)},__wbindgen_generic_0000000000000001:function(t,n){return me(t,n)},__wbindgen_init_externref_table:function(){let t=p.__wbindgen_externrefs;t.set(0,void 0),t.set(1024,void 0),t.set(1025,null),t.set(1026,!0),t.set(1027,!1)}}}}var Ho=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(e=>p.__wbg_machine_free(e,1)),qo=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(e=>p.__wbg_opener_free(e,1)),zo=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(e=>p.__wbg_sealer_free(e,1));function Gn(e,t){return e=e>>>0,Je().subarray(e/1,e/1+t)}var Fe=null;function Xo(){return(Fe===null||Fe.buffer.detached===!0||Fe.buffer.detached===void 0&&Fe.buffer!==p.memory.buffer)&&(Fe=new DataView(p.memory.buffer)),Fe}var wt=null;function Ra(){return(wt===null||wt.byteLength===0)&&(wt=new Float64Array(p.memory.buffer)),wt}function me(e,t){return e=e>>>0,La(Je().subarray(e,e+t))}var _t=null;function Je(){return(_t===null||_t.byteLength===0)&&(_t=new Uint8Array(p.memory.buffer)),_t}function Ia(e){return e==null}function Oe(e,t){let n=t(e.length*1,1)>>>0;return Je().set(e,n/1),C=e.length,n}function Ca(e,t){let n=t(e.length*8,8)>>>0;return Ra().set(e,n/8),C=e.length,n}function ne(e,t,n){if(n===void 0){let l=kt.encode(e),d=t(l.length,1)>>>0;return Je().subarray(d,d+l.length).set(l),C=l.length,d}let o=e.length,a=t(o,1)>>>0,i=Je(),c=0;for(;c<o;c++){let l=e.charCodeAt(c);if(l>127)break;i[a+c]=l}if(c!==o){c!==0&&(e=e.slice(c)),a=n(a,o,o=c+e.length*3,1)>>>0;let l=Je().subarray(a+c,a+o),d=kt.encodeInto(e,l);c+=d.written,a=n(a,o,c,1)>>>0}return C=c,a}function re(e){let t=p.__wbindgen_externrefs.get(e);return p.__externref_table_dealloc(e),t}var nn=new TextDecoder("utf-8",{ignoreBOM:!0});nn.decode();var Na=2146435072,Xn=0;function La(e){return Xn+=e.length,Xn>=Na&&(nn=new TextDecoder("utf-8",{ignoreBOM:!0}),nn.decode(),Xn=e.length),nn.decode(e)}var kt=new TextEncoder;"encodeInto"in kt||(kt.encodeInto=function(e,t){let n=kt.encode(e);return t.set(n),{read:e.length,written:n.length}});var C=0,Da,ja,p;function Fa(e,t){return ja=e,p=e.exports,Da=t,Fe=null,wt=null,_t=null,p.__wbindgen_start(),p}async function Ua(e,t){if(typeof Response=="function"&&e instanceof Response){if(!e.ok)throw new Error(`failed to fetch Wasm: ${e.status} ${e.statusText} fetching '${e.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(e,t)}catch(a){if(n(e.type)&&e.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",a);else throw a}let o=await e.arrayBuffer();return await WebAssembly.instantiate(o,t)}else{let o=await WebAssembly.instantiate(e,t);return o instanceof WebAssembly.Instance?{instance:o,module:e}:o}function n(o){switch(o){case"basic":case"cors":case"default":return!0}return!1}}var vt;async function Vo(e){return p!==void 0?p:(vt===void 0&&(vt=Ba(e),vt.catch(()=>{vt=void 0})),vt)}async function Ba(e){e!==void 0&&(Object.getPrototypeOf(e)===Object.prototype?{module_or_path:e}=e:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let t=Ma();(typeof e=="string"||typeof Request=="function"&&e instanceof Request||typeof URL=="function"&&e instanceof URL)&&(e=fetch(e));let{instance:n,module:o}=await Ua(await e,t);return Fa(n,o)}var Wa=32,Vn;function rn(e){return Vn??=$a(e).catch(t=>{throw Vn=void 0,t}),Vn}async function $a(e){let t=e??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(t instanceof URL&&t.protocol==="file:"){let n="node:fs/promises",{readFile:o}=await import(n);t=await o(t)}return Vo({module_or_path:t})}function Jn(e,t=Wa){let n=crypto.getRandomValues(new Uint8Array(t));try{return e(n)}finally{n.fill(0)}}async function Zn(e){await rn(e);let{key:t,invitation:n}=JSON.parse(Jn(Go));return{key:t,invitation:btoa(String.fromCharCode(...n))}}var Yo=!1,Zo=new Set,Jo=[];globalThis.document?.addEventListener("freeze",()=>{Yo=!0;for(let e of Zo)e.freeze()});globalThis.document?.addEventListener("resume",()=>{Yo=!1;for(let t of Zo)t.resume();let e=Jo;Jo=[];for(let t of e)t()});var Vm=2*1048576;var os=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","notice","webhook_added","webhook_removed"];var Jp=[...os,"transfer"];var bh=new TextEncoder;if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let e;self.onmessage=({data:{id:t,ms:n}})=>{clearTimeout(e),e=setTimeout(()=>self.postMessage(t),n)}}var Gy=29*864e5;var ss=()=>document.visibilityState==="visible"&&document.hasFocus(),is=R(ss()),as=()=>{is.value=ss()};for(let e of["focus","blur","pageshow","pagehide"])addEventListener(e,as);document.addEventListener("visibilitychange",as);var Pb=R(!1),Ab=R(!1);var Ob=Promise.resolve();var cs="iris.user";function ls(){return sessionStorage.getItem(cs)}function tr(e){sessionStorage.setItem(cs,e)}var cc="iris-reauthenticated";async function us(e){let t=window.open("","_blank","popup,width=520,height=720");if(!t)throw new O("no_window",s("provider-allow-window"));try{t.location.replace((await V("provider/reauthenticate",{user:e})).url)}catch(n){throw t.close(),n}}function ds(e,t){let n=new BroadcastChannel(cc);return n.onmessage=({data:o})=>{o===e&&t()},()=>n.close()}var ev=new Intl.DateTimeFormat(ee(),{hour:"numeric",minute:"2-digit"}),tv=new Intl.DateTimeFormat(ee(),{weekday:"long"}),nv=new Intl.DateTimeFormat(ee(),{day:"numeric",month:"short"}),rv=new Intl.DateTimeFormat(ee(),{day:"numeric",month:"short",year:"numeric"}),ov=new Intl.DateTimeFormat(ee(),{weekday:"long",day:"numeric",month:"long"}),sv=new Intl.DateTimeFormat(ee(),{dateStyle:"full",timeStyle:"short"}),iv=24*36e5;function fs(e){let t=e.split(/[^\p{L}\p{N}]+/u).filter(a=>a!=="");return((t.length>1?[t[0],t.at(-1)]:t).map(a=>[...a??""][0]??"").join("")||[...e][0]||"?").toLocaleUpperCase()}function ms(e){let t=2166136261;for(let n of e)t=Math.imul(t^(n.codePointAt(0)??0),16777619);return(t>>>0)%12}var hs=R([]),sn=R(void 0),ps=0;function X(e){ps+=1,sn.value={number:ps,text:e}}function gs(e,t){return e.length<=t?e:`${[...e.slice(0,t)].slice(0,-1).join("")}…`}var lc=5e3;function an(){let e=sn.value;return B(()=>{if(!e)return;let t=setTimeout(()=>sn.value=void 0,lc);return()=>clearTimeout(t)},[e]),r(w,{children:[r("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":s("voice-news"),children:hs.value.map(({number:t,text:n})=>r("p",{children:n},t))}),r("div",{role:"status",children:e&&r("div",{class:"toast",children:e.text},e.number)})]})}function pe(e){let{name:t,size:n="m",group:o=!1,online:a=!1}=e;return r("span",{class:`avatar avatar-${n} colour-${ms(t)}${o?" avatar-group":""}`,"aria-hidden":"true",children:[fs(t),a&&r("span",{class:"avatar-online"})]})}function Ye({icon:e,label:t,onClick:n,class:o="",pressed:a,disabled:i=!1}){return r("button",{type:"button",class:`icon-button ${o}`,title:t,"aria-label":t,"aria-pressed":a,disabled:i,onClick:n,children:r(M,{name:e})})}function ys(e){let t=be(null);return B(()=>t.current?.showModal(),[]),r("dialog",{ref:t,class:"dialog","aria-label":e.title,onClose:e.close,onClick:n=>n.target===t.current&&!e.isKept&&t.current?.close(),children:[r("div",{class:"dialog-body",children:[r("header",{class:"dialog-head",children:[r("h2",{children:e.title}),r(Ye,{icon:"close",label:s("parts-close"),onClick:()=>t.current?.close()})]}),e.children]}),r(an,{})]})}function bs(e){return r("label",{class:"setting",children:[r("span",{class:"setting-text",children:[r("span",{children:e.label}),e.hint&&r("small",{children:e.hint})]}),r("input",{type:"checkbox",role:"switch",class:"switch",checked:e.on,disabled:e.disabled??!1,onChange:t=>e.set(t.currentTarget.checked)})]})}var nr="";function Ze(e,t){let n=Object.entries(t).map(([a,i])=>[a,typeof i=="number"?i:nr+a+nr]);return s(e,Object.fromEntries(n)).split(nr).map((a,i)=>i%2===0?a:t[a])}function U(){let[e,t]=E(!1),[n,o]=E("");return{isBusy:e,problem:n,attempt:i=>{e||(t(!0),o(""),i().catch(c=>o(Ge(c))).finally(()=>t(!1)))}}}function K({attempts:e,submit:t,class:n="form",children:o}){return r("form",{class:n,"aria-busy":e.isBusy,onSubmit:a=>{a.preventDefault();let i=new FormData(a.currentTarget);e.attempt(()=>t(c=>String(i.get(c)??"")))},children:[o,r(rr,{text:e.problem})]})}function rr({text:e}){return r("p",{class:"hint is-wrong",role:"alert",children:e})}function te(e){let[t]=E(document.activeElement);return B(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&dc(t)),[]),r(ys,{...e})}function uc({attempts:e,close:t}){return r("button",{type:"button",class:"button button-quiet",disabled:e.isBusy,onClick:t,children:s("cancel")})}function he({title:e,text:t,verb:n,isHarmless:o,word:a,work:i,close:c}){let l=U();return r(te,{title:e,close:c,children:r(K,{attempts:l,submit:()=>i().then(c),children:[r("p",{children:t}),a!==void 0&&r("label",{children:[r("span",{children:Ze("forms-type-to-confirm",{word:r("strong",{children:a})})}),r("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:a.replace(/[.+]/g,"\\$&")})]}),r("div",{class:"dialog-buttons",children:[r(uc,{attempts:l,close:c}),r("button",{type:"submit",class:o?"button":"button button-danger",children:n})]})]})})}function dc(e){let t=e?.isConnected&&e!==document.body?e:document.querySelector("h1");t instanceof HTMLElement&&t.focus()}var fc=s("reauthentication-somebody-else-may-be");function vs(){return fe.value?r(mc,{...fe.value},fe.value.credentials?.join()):null}function mc({user:e,account:t,credentials:n,reason:o=fc,skip:a,answer:i}){let c=U(),l=k=>n?.includes(k)??!0,d=t.passkeys.filter(l),f=k=>V("reauthenticate",{user:e,...k}),u=async k=>i(await $o(e,k,!t.password_is_derived,f)),y=async()=>{let{passkey:k,proof:_}=await Wo(d);i({..._,wrap:(await f({passkey:k})).wrap})},g=Bo()&&d.length>0,m=t.password&&l(""),b=n===void 0?t.provider:void 0;return B(()=>b&&ds(e,()=>i("confirmed_by_provider")),[b,e,i]),r(te,{title:s("reauthentication-confirm-that-it-is"),close:()=>i("closed"),children:r(K,{attempts:c,submit:k=>u(k("password")),children:[r("p",{class:"form-note",children:o}),b&&r("button",{type:"button",class:"button",autofocus:!g&&!m,onClick:()=>c.attempt(()=>us(e)),children:s("provider-confirm-with",{provider:b.name})}),g&&r("button",{type:"button",class:"button",autofocus:!0,onClick:()=>c.attempt(y),children:[r(M,{name:"key",size:18})," ",s("reauthentication-confirm-with-passkey")]}),m&&r(w,{children:[r("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:e}),r("label",{children:[s("reauthentication-password-of",{user:e}),r("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!g,autocomplete:"current-password"})]}),r("button",{type:"submit",class:g?"button button-quiet":"button",children:s("reauthentication-confirm-with-password")})]}),!m&&!g&&!b&&r("p",{children:Ze("reauthentication-needs-passkey-does-not",{advice:a===void 0&&s("reauthentication-use-another-browser-or")})}),a!==void 0&&r("button",{type:"button",class:"link",onClick:()=>i("skipped"),children:a})]})})}var ws="iris.theme",_s=matchMedia("(prefers-color-scheme: dark)");function or(){try{let e=localStorage.getItem(ws);return e==="light"||e==="dark"?e:"system"}catch{return"system"}}function sr(e){let t=e==="dark"||e==="system"&&_s.matches;document.documentElement.dataset.theme=t?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",t?"#17171b":"#f7f7fa")}function ks(){sr(or()),_s.addEventListener("change",()=>sr(or())),addEventListener("storage",({key:e})=>e===ws&&sr(or()))}function pc(e){return e.map(t=>`${t.map(hc).join(",")}\r
`).join("")}function ir(e){return e.replace(/^[=+\-@\t\r]/,"'$&")}function hc(e){return`"${ir(e).replaceAll('"','""')}"`}function cn(e,t){let n=`\uFEFF${pc(t)}`,o=URL.createObjectURL(new Blob([n],{type:"text/csv"}));Object.assign(document.createElement("a"),{href:o,download:e}).click()}var gc=20;function ie(e,t=""){let[n,o]=E({problem:""}),a=be(0),i=async()=>{let c=a.current+=1,l=await e().then(d=>({value:d,problem:""}),d=>({problem:Ge(d)}));c===a.current&&o(l)};return B(()=>{i()},[t]),{value:n.value,problem:n.problem,reload:i,set:c=>o({value:c,problem:""})}}function ae(e,t=""){let n=async c=>{let l=await e(c);for(let d=1;d<gc&&l.items.length===0&&l.next!==null;d+=1)l=await e(l.next);return l},o=ie(()=>n(void 0),t),a=be(o.value);return a.current=o.value,{...o,more:async()=>{let{value:c}=o;if(!c||c.next===null)return;let{items:l,next:d,gap:f}=await n(c.next);a.current===c&&o.set({items:[...c.items,...l],next:d,gap:f??c.gap})}}}function ln(e){return e&&s("console-no-answer-from-cells",{cells:e.join(", ")})}function _e({text:e,reload:t}){return e===void 0?null:r("div",{class:"card callout is-problem",role:"alert",children:[r(M,{name:"alert"}),r("p",{children:e}),r("button",{type:"button",class:"button button-quiet",onClick:()=>{t()},children:s("try-again")})]})}function W({answer:e,children:t}){return e.problem!==""?r(_e,{text:e.problem,reload:e.reload}):e.value===void 0?r("span",{class:"skeleton skeleton-block",role:"status","aria-label":s("console-loading")}):r(w,{children:t(e.value)})}function H(e){let t=be(null);return B(()=>t.current?.focus(),[]),B(()=>{document.title=`${e.title} · Iris`},[e.title]),r("header",{class:"heading",children:[r("div",{children:[r("h1",{ref:t,tabIndex:-1,children:e.title}),e.about&&r("p",{children:e.about})]}),e.children]})}function un({children:e,isQuiet:t}){let n=be(null);return B(()=>{t||n.current?.focus()},[]),r("h2",{ref:n,tabIndex:-1,children:e})}function J({work:e,children:t}){let{isBusy:n,problem:o,attempt:a}=U();return r("div",{class:"work",children:[r("button",{type:"button",class:"button button-quiet","aria-busy":n,onClick:()=>a(e),children:[n&&r("span",{class:"spinner","aria-hidden":"true"}),t]}),r(rr,{text:o})]})}function Qe({label:e,address:t}){return r("input",{class:"field field-link",readOnly:!0,"aria-label":e,value:t,onFocus:n=>n.currentTarget.select()})}function Ue(e){navigator.clipboard.writeText(e).then(()=>X(s("copied")),()=>X(s("console-browser-refuses-copy-select")))}function ar({text:e}){return r(w,{children:e.split("`").map((t,n)=>n%2===1?r("code",{children:t},n):t)})}var N={user:"",role:"standard"};async function Ss(){let e=ls(),t=e===null?(await V("sessions",{})).users:[e];for(let n of t){let o=await en(n).catch(a=>{if(!(a instanceof O)||a.code!=="no_session")throw a});o&&N.role==="standard"&&Object.assign(N,{user:n,role:o.role})}return N.role!=="standard"&&tr(N.user),N.user!==""}function x(e,t={}){return Kn(N.user,`admin/${e}`,t)}function Pt(e){return`${location.origin}/#link=${e}`}var yc=[["day",86400],["hour",3600],["minute",60]],bc=new Intl.DateTimeFormat(ee(),{dateStyle:"long"}),vc=new Intl.DateTimeFormat(ee(),{dateStyle:"medium",timeStyle:"short"}),et={standard:s("console-standard-user"),administrator:s("console-administrator"),owner:s("owner")};function Be(e){let[t,n]=yc.find(([,o])=>e>=o)??["second",1];return s(`console-duration-${t}`,{count:Math.floor(e/n)})}function ke(e,t=ht()){return t-e<6e4?s("console-just-now"):s("console-ago",{duration:Be((t-e)/1e3)})}function Se(e){return bc.format(e)}function We(e){return vc.format(e)}function At(e){let[t,n]=e>=1099511627776?["TiB",1099511627776]:e>=1073741824?["GiB",1073741824]:["MiB",1048576];return`${(e/n).toLocaleString(ee(),{maximumFractionDigits:e/n<10?1:0})} ${t}`}var wc=400,xs={invite:s("console-invitation"),recover:s("console-recovery-link"),rename:s("console-change-of-name"),connect:s("provider-connection"),role:s("console-change-of-role"),suspend:s("console-suspension"),resume:s("console-resumption"),erase:s("console-erasure"),"revoke-device":s("console-lost-or-stolen-device"),"retire-device":s("console-sign-out-of-device"),"sign-out":s("console-sign-out-everywhere"),"create-bot":s("console-bot-new"),"add-key":s("console-audit-add-key"),"revoke-key":s("console-audit-revoke-key"),"keep-key":s("console-audit-keep-key"),"remove-webhook":s("console-audit-remove-webhook"),"keep-webhook":s("console-audit-keep-webhook"),"put-user":s("console-audit-put-user"),adopt:s("console-audit-adopt"),release:s("console-audit-release"),"group-owner":s("console-new-owner-of-group"),"remove-files":s("console-files-removal"),settings:s("console-change-of-limits"),"back-up":s("console-backup"),"revoke-token":s("console-revocation-of-token"),"take-over":s("console-take-over"),"confirm-clock":s("console-confirm-clock"),"rotate-key":s("console-rotation-of-key"),plan:s("console-change-of-cluster"),lift:s("console-end-of-isolation"),home:s("console-move-to-another-region"),cells:s("console-change-of-cells"),salvage:s("console-salvage-from-lost-region"),upgrade:s("console-end-of-upgrade"),overload:s("console-drill-of-overload")},_c={done:"",refused:s("console-refused"),unknown:s("console-result-unknown")};function Es({target:e}){let[t,n]=E({target:e||void 0}),o=ae(a=>Ps(t,a),JSON.stringify(t));return r(w,{children:[r(H,{title:s("console-audit-log"),about:s("console-every-change-by-administrator"),children:r(xc,{filter:t})}),r(kc,{target:e,apply:n}),r(W,{answer:o,children:({items:a,next:i,gap:c})=>r(w,{children:[r(_e,{text:c,reload:o.reload}),a.length===0&&r("p",{class:"card empty",role:"status",children:i===null?s("console-no-entry-matches"):s("console-no-recent-entry-matches")}),a.length>0&&r(Sc,{entries:a}),i!==null&&r(J,{work:o.more,children:s("console-show-older-entries")})]})})]})}function kc({target:e,apply:t}){let n=async o=>t(Object.fromEntries(["actor","target","action"].map(a=>[a,o(a).trim()||void 0])));return r(K,{class:"filters",attempts:U(),submit:n,children:[r("label",{children:[s("console-by"),r("input",{class:"field",name:"actor",placeholder:s("user-name"),autocapitalize:"off",autocomplete:"off"})]}),r("label",{children:[s("console-about"),r("input",{class:"field",name:"target",placeholder:s("user-name"),autocapitalize:"off",autocomplete:"off",defaultValue:e})]}),r("label",{children:[s("console-action"),r("select",{class:"field",name:"action",children:[r("option",{value:"",children:s("console-all")}),Object.entries(xs).map(([o,a])=>r("option",{value:o,children:a},o))]})]}),r("button",{type:"submit",class:"button",children:s("console-filter")})]})}function Sc({entries:e}){return r("table",{class:"card table entries",children:[r("thead",{children:r("tr",{children:[s("console-action"),s("console-about"),s("console-by"),s("console-time")].map(t=>r("th",{scope:"col",children:t},t))})}),r("tbody",{children:e.map(({id:t,at:n,actor:o,from:a,action:i,target:c,detail:l,outcome:d})=>r("tr",{children:[r("th",{scope:"row",children:[xs[i]??i," ",d!=="done"&&r("span",{class:"tag tag-suspended",children:_c[d]}),r("small",{children:l})]}),r("td",{children:c}),r("td",{children:[o??s("console-a-command")," ",r("small",{children:a})]}),r("td",{children:r("time",{dateTime:new Date(n).toISOString(),children:We(n)})})]},t))})]})}function xc({filter:e}){let[t,n]=E(),o=t?.filter===e?t.before:void 0;return r(J,{work:async()=>{let i=[["time","actor","from","action","target","detail","outcome"]],c=new Set,l=o;for(let d=0;l!==null&&d<wc;d+=1){let f=await Ps(e,l);i.push(...f.items.map(u=>[new Date(u.at).toISOString(),u.actor??"",u.from,u.action,u.target??"",u.detail,u.outcome])),f.gap!==void 0&&c.add(f.gap),l=f.next}i.push(...[...c].map(d=>["","","","incomplete","",d,""])),cn("iris-audit-log.csv",i),n(l?{filter:e,before:l}:void 0)},children:[r(M,{name:"download",size:18})," ",o===void 0?s("console-save-as-csv"):s("console-there-older-entries-save")]})}async function Ps(e,t){let{entries:n,next:o,unanswered:a}=await x("audit",{...e,before:t});return{items:n,next:o,gap:ln(a)}}var Ec=3650,Pc={chat:s("console-scope-chat"),"users:read":s("console-scope-users-read"),"users:write":s("console-scope-users-write"),"users:sign-in":s("console-scope-users-sign-in")},Ac={expired:s("console-key-expired"),revoked:s("console-key-revoked")};function As({bot:e}){let t=ie(()=>x("bot",{target:e})),[n,o]=E(!1),[a,i]=E(),c=async({id:l})=>{await Tc(e,l).finally(t.reload),X(s("console-key-is-revoked"))};return r(w,{children:[r("h2",{class:"section-title",children:s("console-keys")}),r(W,{answer:t,children:({keys:l})=>r("ul",{class:"card rows",children:[l.map(d=>r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:[d.id," · ",d.scopes.join(", ")]}),r("p",{children:Oc(d)})]}),d.state!=="valid"&&r("span",{class:"tag tag-invited",children:Ac[d.state]}),d.state==="revoked"&&d.scopes.includes("users:sign-in")&&r(J,{work:()=>c(d),children:s("console-key-revoke-again")}),d.state==="valid"&&r("button",{type:"button",class:"button button-quiet is-danger","aria-label":s("console-key-revoke-id",{id:d.id}),onClick:()=>i(d),children:s("console-key-revoke")})]},d.id)),r("li",{class:"row",children:[r("div",{class:"row-text",children:r("p",{children:s("console-keys-about")})}),r("button",{type:"button",class:"button button-quiet",onClick:()=>o(!0),children:s("console-key-add")})]})]})}),n&&r(cr,{bot:e,made:t.reload,close:()=>o(!1)}),a&&r(he,{title:s("console-key-revoke-id",{id:a.id}),text:s("console-key-revoke-text"),verb:s("console-key-revoke-verb"),work:()=>c(a),close:()=>i(void 0)})]})}function Oc({created_at:e,used_at:t,expires_at:n}){let o=[s("console-key-made",{date:Se(e)}),t===null?s("console-key-unused"):s("console-key-used",{ago:ke(t)})];return n!==null&&o.push(s("console-key-expiry",{date:Se(n)})),o.join(" · ")}async function Tc(e,t){let n,o=!1;for(;n!==null;){let a=await x("bots/revoke-key",{target:e,id:t,after:n});o||=a.incomplete,n=a.next}if(o)throw new O("unavailable",s("console-key-revoke-incomplete"))}function cr({bot:e,made:t,close:n}){let o=U(),[a,i]=E(["chat"]),[c,l]=E(),d=async u=>{if(a.length===0)throw new O("bad_request",s("console-key-needs-scope"));let y={target:e??u("target"),name:u("name"),scopes:a,days:Number(u("days"))||void 0};l((await x(e===void 0?"bots/create":"bots/add-key",y)).key),await t()},f=e===void 0?s("console-bot-new"):s("console-key-add");return r(te,{title:c===void 0?f:s("console-key-is-made"),close:n,isKept:!0,children:c===void 0?r(K,{attempts:o,submit:d,children:[e===void 0&&r(Mc,{}),r("div",{children:Object.entries(Pc).map(([u,y])=>r(bs,{label:u,hint:y,on:a.includes(u),disabled:u!=="chat"&&N.role!=="owner",set:g=>i(g?[...a,u]:a.filter(m=>m!==u))},u))}),N.role!=="owner"&&r("p",{class:"form-note",children:s("console-scopes-for-owners")}),r("label",{children:[s("console-key-days"),r("input",{class:"field",name:"days",type:"number",min:1,max:Ec,placeholder:s("console-key-days-never")})]}),r("button",{type:"submit",class:"button",children:s("console-key-make")})]}):r("div",{class:"form",children:[r("p",{children:s("console-key-shown-once")}),r(Qe,{label:s("console-key"),address:c}),r("button",{type:"button",class:"button",ref:u=>u?.focus(),onClick:()=>Ue(c),children:[r(M,{name:"copy",size:18})," ",s("console-key-copy")]})]})})}function Mc(){return r(w,{children:[r("label",{children:[s("console-bot-name"),r("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off"})]}),r("label",{children:[s("console-bot-user"),r("input",{class:"field",name:"target",required:!0,autocomplete:"off",autocapitalize:"off",pattern:"[a-z0-9._@+\\-]{1,64}"})]})]})}function Os(){let[e,t]=E(!1),n=ae(async o=>{let{bots:a,next:i,incomplete:c}=await x("bots",{after:o});return{items:a,next:i,gap:c?s("console-bots-incomplete"):void 0}});return r(w,{children:[r(H,{title:s("console-bots"),about:s("console-bots-about"),children:r("button",{type:"button",class:"button",onClick:()=>t(!0),children:[r(M,{name:"plus",size:18})," ",s("console-bot-new")]})}),r(W,{answer:n,children:({items:o,next:a,gap:i})=>r(w,{children:[r(_e,{text:i,reload:n.reload}),o.length===0&&i===void 0&&r("p",{class:"card empty",children:s("console-bots-none")}),o.length>0&&r("ul",{class:"card rows",children:o.map(c=>r(Rc,{bot:c},c.user))}),a!==null&&r(J,{work:n.more,children:s("show-more")})]})}),e&&r(cr,{made:n.reload,close:()=>t(!1)})]})}function Rc({bot:e}){let t=e.keys.filter(({state:n})=>n==="valid").length;return r("li",{children:r("a",{class:"row",href:`#users/${e.user}`,children:[r(pe,{name:e.name,size:"s"}),r("span",{class:"row-text",children:[r("strong",{children:e.name}),r("small",{children:[e.user," · ",s("console-key-count",{count:t})]})]}),e.suspended&&r("span",{class:"tag tag-suspended",children:s("console-suspended")})]})})}var Ts=50,Ic=[30,90,365],Cc=864e5;function Is(){let[e,t]=E(0);return r(w,{children:[r(H,{title:s("console-files"),about:s("console-files-about"),children:r("div",{class:"filters",children:r("select",{class:"field","aria-label":s("console-files-age"),onChange:n=>t(Number(n.currentTarget.value)),children:[r("option",{value:0,children:s("console-files-all")}),Ic.map(n=>r("option",{value:n,children:s("console-files-older",{days:n})},n))]})})}),r(Nc,{days:e},e)]})}function Nc({days:e}){let[t,n]=E(Ts),[o,a]=E(),i=ie(()=>Ms("files",{before:Date.now()-e*Cc})),c=async(l,d)=>{let{total:f}=await Ms("files/remove",{target:l,before:d});await i.reload(),X(s("console-files-removed",{room:dn(f)}))};return r(W,{answer:i,children:({total:l,users:d,before:f})=>r(w,{children:[r("p",{class:d.length===0?"card empty":"section-title",role:"status",children:d.length===0?s("console-files-none"):s("console-files-total",{room:dn(l)})}),d.length>0&&r("ul",{class:"card rows",children:d.slice(0,t).map(([u,y])=>r(Lc,{user:u,room:y,choose:()=>a([u,y])},u))}),d.length>t&&r("button",{type:"button",class:"button button-quiet",onClick:()=>n(t+Ts),children:s("show-more")}),o&&r(he,{title:s("console-files-question",{name:se(o[0])}),text:s("console-files-warning",{room:dn(o[1]),date:We(f)}),verb:s("console-files-for-ever"),word:o[0],work:()=>c(o[0],f),close:()=>a(void 0)})]})})}function Lc({user:e,room:t,choose:n}){return r("li",{class:"row file-sender",children:[r(pe,{name:se(e),size:"s"}),r("div",{class:"row-text",children:[r("strong",{children:se(e)}),r("p",{children:[e," · ",dn(t)]})]}),r("button",{type:"button",class:"button button-quiet","aria-label":s("console-files-remove-of",{user:e}),onClick:n,children:s("console-files-remove")})]})}async function Ms(e,t){let n=new Map,o={files:0,bytes:0},a=null;do{let i=await x(e,{...t,after:a});for(let[c,l]of Object.entries(i.users))n.set(c,Rs(l,n.get(c)));o=Rs(i.total,o),a=i.next}while(a!==null);return{total:o,users:[...n].sort(([,i],[,c])=>c.bytes-i.bytes),before:t.before}}function Rs(e,t){return{files:e.files+(t?.files??0),bytes:e.bytes+(t?.bytes??0)}}function dn({files:e,bytes:t}){return s("console-files-room",{count:e,size:t<2**20?`${Math.ceil(t/2**10)} KiB`:At(t)})}function Cs(){let[e,t]=E(),n=ae(async o=>{let{groups:a,next:i}=await x("groups/ownerless",{after:o});return{items:a,next:i}});return r(w,{children:[r(H,{title:s("console-groups-without-owner"),about:s("console-when-owner-suspended-member")}),r(W,{answer:n,children:({items:o,next:a})=>r(w,{children:[o.length===0&&r("p",{class:"card empty",children:a===null?s("console-every-group-has-owner"):s("console-all-groups-so-far")}),o.length>0&&r("ul",{class:"card rows",children:o.map(i=>r("li",{class:"row",children:[r(pe,{name:i.title,size:"s",group:!0}),r("div",{class:"row-text",children:[r("strong",{children:i.title}),r("p",{children:[s("console-member-count",{count:i.members}),". ",i.owner===null?s("console-it-has-no-owner"):s("console-its-owner-cannot-sign",{owner:i.owner})]})]}),r("button",{type:"button",class:"button button-quiet",onClick:()=>t(i),children:Ze("console-choose-owner",{group:r("span",{class:"unseen",children:[" ",s("console-for",{title:i.title})]})})})]},i.group))}),a!==null&&r(J,{work:n.more,children:s("console-look-at-more-groups")})]})}),e&&r(Dc,{...e,changed:n.reload,close:()=>t(void 0)})]})}function Dc({group:e,title:t,owner:n,changed:o,close:a}){let i=U(),c=ae(async d=>{let{members:f,next:u}=await x("groups/members",{group:e,after:d});return{items:f.map(({user:y})=>y).filter(y=>y!==n),next:u}}),l=async d=>{await x("groups/set-owner",{group:e,target:d}),await o(),a(),X(s("console-owns",{name:se(d),title:t}))};return r(te,{title:s("console-new-owner-of",{title:t}),close:a,children:r(W,{answer:c,children:({items:d,next:f})=>r(K,{attempts:i,submit:u=>l(u("target")),children:[r("p",{children:s("console-owner-can-remove-members")}),r("label",{children:[s("member"),r("select",{class:"field",name:"target",required:!0,children:d.map(u=>r("option",{value:u,children:[se(u)," (",u,")"]},u))})]}),f!==null&&r(J,{work:c.more,children:s("console-list-more-members")}),r("button",{type:"submit",class:"button",children:s("console-make-owner")})]})})})}function lr(){return Zn(new URL("iris_client_web_bg.wasm",import.meta.url))}function ur(e,t,{key:n}){let o=`${t}&key=${n}`;return Ot().set(e,o),o}function dr(e){return Ot().get(e)}function Ns(e){return dr(e)!==void 0}async function Ls(e){let t=Ot().get(e)??"";try{let{expires_in_s:n}=await x("invite/extend",{link:t.split("&")[0]});return{link:t,expires_in_s:n}}catch(n){throw!(n instanceof O)||!["invalid_link","exists"].includes(n.code)?n:(Ot().delete(e),new O(n.code,s("console-link-browser-kept-used")))}}async function Ds(e){let t=await lr(),{link:n,expires_in_s:o}=await x("invite/replace",{target:e,invitation:t.invitation});return{link:ur(e,n,t),expires_in_s:o}}async function js(){let e=Ot(),t=new Set(e.users()),n;for(;t.size>0&&n!==null;){let o=await x("users",{after:n});for(let{user:a,state:i}of o.users)i==="invited"&&t.delete(a);n=o.next}for(let o of t)e.delete(o)}function Ot(){return new bt(N.user)}var fn=/ {0,8}"((?:[^"]|""){0,1000})" {0,8}/y;function fr(e,t){let n=i=>i>=e.length||e[i]===t||e[i]===`
`,o=[],a=[];for(let i=0;i<=e.length;i+=1){let c=i;fn.lastIndex=c;let l=fn.exec(e)?.[1];if(l!==void 0&&n(fn.lastIndex))i=fn.lastIndex,a.push(l.replaceAll('""','"').trim());else{for(;!n(i);)i+=1;a.push(e.slice(c,i).trim())}e[i]!==t&&(o.push(a),a=[])}return o}function $e(e,t){return fr(e,t).flat()}var jc=/=\?([\w-]{1,40})\?([bq])\?([!->@-~]{0,300})\?=(?:\s{1,8}(?==\?))?/gi;function Fs(e){return e.replace(jc,(t,n,o,a)=>{try{let i=o.toLowerCase()==="b"?atob(a):Fc(a);return new TextDecoder(n,{fatal:!0}).decode(Uint8Array.from(i,c=>c.charCodeAt(0)))}catch{return t}})}function Fc(e){return e.replaceAll("_"," ").replace(/=([\da-f]{2})/gi,(t,n)=>String.fromCharCode(Number.parseInt(n,16)))}var Te=/(?<=<)[^\s<>@:,;"']{1,64}@[^\s<>@:,;"']{1,255}(?=>)|[\w\u00c0-\u052f][\w\u00c0-\u052f.%+'-]{0,63}@[\w\u00c0-\u052f-]{1,63}(?:\.[\w\u00c0-\u052f-]{1,63}){1,8}/g,Tt=/^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}ー]+$/u,Us=/^[a-z0-9._@+-]{1,64}$/,Bs=/^[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+|[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+$/g,Uc=/^["'“”„‘’«]+([^"]*?)["'“”‘’»]+$/,Bc=/^(?:jr|sr|ii|iii|iv|ph\.?d|m\.?d|mba|m\.?sc|b\.?sc|esq)\.?$/i,Wc=/[^\P{L}\p{sc=Latin}]/u;function Me(e){return e.includes("@")?e.match(Te)?.[0]:void 0}function Mt(e){return Bc.test(e)}function oe(e,t,n){let o=e.replace(/\s+/g," ");if(o.length>120)return[];let a=o.replace(Bs,"").replace(/\\(["\\])/g,"$1").replace(Uc,"$1").replace(Bs,""),[,i,c=""]=/^(.*\S) ?\((.*)\)$/.exec(a)??[],l=i!==void 0&&Us.test(c),d=$c(l?i:a),f=t?.split("@")[0]??"",u=new RegExp("\\p{L}","u").test(d)&&Me(d)===void 0?d:Kc(f);if(u==="")return[];let y=Wc.test(u)&&Us.test(f.toLowerCase())?f:void 0,g=l?c:(n?.slice(0,120)||y)?.toLowerCase();return[{name:u,...g&&{user:g},...t&&{address:t}}]}function $c(e){let[,t,n,o=""]=/^([^,()]+), ?([^,()]*[^,() ])( \(.*\))?$/.exec(e)??[];return t===void 0||n===void 0||Mt(n)?e:Rt(n,t.trim())+o}function Rt(e,t){return Tt.test(e)&&Tt.test(t)?t+e:`${e} ${t}`.trim()}function Kc(e){return e.replace(/\+.*/,"").replace(/[._]+/g," ").trim().replace(/(?:^|[ -])[a-z]/g,n=>n.toUpperCase())}var Hc=["	",";",",","|"],qc=8,$s=new Set("employee employees person people colleague colleagues member members staff contact participant participants attendee attendees student students recipient recipients mitarbeiter mitarbeiterin teilnehmer".split(" ")),zc={name:"name names fullname displayname namen anzeigename vollstandigername nom noms nomcomplet nombre nombres nombrecompleto nome nomecompleto naam navn namn nimi imieinazwisko jmeno adsoyad adısoyadı hoten hovaten nama имя фио імя піб ονομα ονοματεπωνυμο الاسم اسم الاسمالكامل نام שם שםמלא नाम ชื่อ 姓名 名字 氏名 名前 이름 성명",given:"first firstname givenname forename vorname prenom voornaam fornavn fornamn etunimi imie ad adı الاسمالاول שםפרטי 名",family:"last lastname surname familyname nachname familienname nomdefamille apellido apellidos cognome sobrenome apelido achternaam etternavn efternavn efternamn sukunimi nazwisko prijmeni soyad soyadı фамилия прізвище επωνυμο اسمالعائلة نامخانوادگی שםמשפחה นามสกุล 姓 성",address:"email emails mail emailaddress emailaddresses mailaddress emailadresse emailvalue primaryemail workemail courriel adresseemail correo correoelectronico epost почта электроннаяпочта البريدالالكتروني 邮箱 电子邮件 電子郵件 メール メールアドレス 이메일",user:"user users username usernames login benutzername логин 用户名"},Xc=new Map(Object.entries(zc).flatMap(([e,t])=>t.split(" ").map(n=>[pr(n),e])));function Ks(e){let t=[...e.split(`
`).entries()].filter(([,o])=>new RegExp("\\p{L}","u").test(o)),n;for(let[o,a]of t.slice(0,qc)){if(Me(a)!==void 0)break;let i=Hc.map(l=>({line:o,separator:l,columns:$e(a,l).map(qs)})),[c]=i.sort((l,d)=>mr(d)-mr(l));if(!(!c||!Gc(c,$e(a,c.separator)))){if(c.columns.length>1&&(mr(c)>1||!n))return c;n??=c}}return n}function Gc({columns:e},t){let[n,o]=e.flatMap((i,c)=>i===void 0||i==="user"&&e.length>1?[]:[c]);return n===void 0?!1:o!==void 0||!$s.has(pr(t[n]??""))?!0:(t.slice(0,n).join(" ").match(new RegExp("\\p{L}{3,}","gu"))??[]).length<2}function Hs({columns:e},t){if(e.every((i,c)=>i===void 0||i===qs(t[c]??"")))return[];let n=i=>t.find((c,l)=>e[l]===i&&c!=="")??"",o=Me(n("address"))??Me(t.join(" ")),a=n("user");return a.includes(" ")?oe(Ws(e,n)||a,o):oe(Ws(e,n),o,a)}function Ws(e,t){let n=e.includes("given"),o=e.includes("family");if(n===o)return t("name")||Rt(t("given"),t("family"));let a=t(n?"given":"family"),i=t("name");return i!==a&&` ${i} `.includes(` ${a} `)?i:n?Rt(a,i):Rt(i,a)}function mr({columns:e}){return e.filter(t=>t!==void 0).length}function qs(e){let t=pr(e.replace(/[([][^()[\]]{0,40}[)\]]/g,"")),n=$s.has(t.replace(/^nameof(?:the)?|(?:full)?names?$/,"")),o=n?"name":Xc.get(t);return(n||o==="user")&&/\d/.test(e)?void 0:o}function pr(e){return e.normalize("NFKD").toLowerCase().replace(new RegExp("\\P{L}","gu"),"")}var Vc=/^(?:(?:to|cc|bcc|from|an|von|kopie|à|de|para|aan|кому|копия|收件人|抄送|宛先) ?[:：]|[-*•·–>] |\d{1,4}[.)] )/i,Jc=/^(?:subject|date|sent|importance|attachments|betreff|datum|gesendet|objet|envoyé|asunto|fecha|тема|дата|主题|日期|件名) ?[:：]/i,Yc=[new RegExp(`(^|[,;] ?)(${Te.source}) ?\\(([^()@]{1,120})\\)`,"g"),new RegExp(`^()(${Te.source})(?: {1,8}[-–—]|:)? {1,8}(\\p{L}[^@,;|\\t]{0,120})$`,"u")],Zc=/(?:[<[(](?:mailto:)?|mailto:| [-–—] |:) ?$/i,Qc=/^["']? ?[<[(][^\s<>@]{1,72}@/,el=/(@[^\s<>@]{1,255})<mailto:[^<>]{1,320}>/g,tl=/[，、،]/g,nl=/[；؛]/g;function gr(e){let n=ol(e.filter(l=>l.trim()!=="")).map(l=>{let d=rl(l.trim());return{line:l,text:d,cells:sl(d)}}),o=n.map(({cells:l})=>l.filter(yr)).filter(l=>l.length>1),a=2*o.filter(([l=""])=>hr(l)).length>o.length,i=o.some(([,l=""])=>!hr(l)&&!Mt(l)),c={hasWholeNames:a,hasNotes:i,isOnlyLine:n.length===1};return n.map(({line:l,text:d,cells:f})=>({line:l,people:il(d,f)?al(d):cl(d,f,c)}))}function rl(e){if(Jc.test(e))return"";let t=e.replace(Vc,"").trim().replace(el,"$1").replace(tl,", ").replace(nl,";");return t.search(Te)!==0?t:Yc.reduce((n,o)=>n.replace(o,"$1$3 <$2>"),t)}function ol(e){let t=[];for(let[n,o]of e.entries()){let a=e[n-1]?.trimEnd()??">",c=(/^\s/.test(o)&&o.includes("<")&&/>[,;] /.test(a)||o.trimStart().startsWith("<"))&&!/[>,;]$/.test(a);t.push(c?`${t.pop()} ${o}`:o)}return t}function sl(e){let t=["	",";","|",","].map(n=>$e(e,n));return(t.find(n=>n.length>1)??t.flat().slice(0,1)).filter(n=>n!=="")}function il(e,t){let[n,o]=e.match(Te)??[],a=e.includes("	")&&t.some(yr);return n!==void 0&&(!t.includes(n)||o!==void 0&&!a)}function al(e){let t=[],n=0;for(let{0:i,index:c}of e.matchAll(Te)){let l=e.slice(n,c).replace(/^[>\])]/,"").replace(Zc,"");if(Qc.test(e.slice(c+i.length)))continue;n=c+i.length;let d=$e(l.replace(/^[\s,;]+/,""),";"),f=d.pop()??"";t.push(...d.flatMap(u=>oe(u)),...oe(f,i))}let[,...o]=$e(e.slice(n),";"),a=e.match(Te)?.at(-1);return t.length===0?oe("",a):[...t,...o.flatMap(i=>oe(i))]}function cl(e,t,{hasWholeNames:n,hasNotes:o,isOnlyLine:a}){let i=Me(e);if(t.length===1)return oe(t[0]??"",i);let c=t.filter(yr),[l="",d=""]=c,f=e.includes("	"),u=!f&&c.length===2&&e.includes(`${l}, ${d}`);if(i===void 0&&!Mt(d)&&c.length===t.length){let y=c.every(b=>hr(b)||a&&Tt.test(b)&&!f);if(a&&!f&&c.length>2&&/[,;] /.test(e)||y&&(a||!(f||u&&(!n||o))))return c.flatMap(b=>oe(b))}return u&&(!n||Mt(d))?oe(`${l}, ${d}`,i):oe(n?l:`${l} ${d}`,i)}function yr(e){return new RegExp("\\p{L}","u").test(e)&&!/^\S*\d/.test(e)&&Me(e)===void 0}function hr(e){return/[ ,]/.test(e)||Tt.test(e)&&e.length>2}var br=2e5,vr=1e3;function zs(e){if(e.length>br)return;let t={people:[],leftOut:[]},n=new Set;for(let{line:o,people:a}of ul(ll(Fs(e)))){a.length===0&&/[\p{L}\p{N}]/u.test(o)&&t.leftOut.push(o.trim());for(let i of a){let c=`${i.name} ${i.address?.toLowerCase()}`;(i.address===void 0||!n.has(c))&&t.people.push(i),n.add(c)}}return t.people.length>vr?void 0:t}function ll(e){return e.normalize("NFC").replace(/[＜＞＠]/g,t=>t.normalize("NFKC")).replace(/\r\n?|[\v\f\u0085\u2028\u2029]/g,`
`).replace(/[\u00ad\ufeff]|[^\P{Cc}\t\n]/gu,"").replace(new RegExp("\\p{Cs}","gu"),"�").replace(new RegExp("\\p{Zs}","gu")," ")}function ul(e){let t=Ks(e);if(!t)return gr(e.split(`
`));let n=e.split(`
`),o=n.slice(0,t.line+1).map(c=>({line:c,people:[]})),a=n.slice(t.line+1);if(t.columns.length===1)return[...o,...gr(a.filter(c=>c.trim()!==n[t.line]?.trim()))];let i=fr(a.join(`
`),t.separator);return[...o,...i.map(c=>({line:c.join(" "),people:Hs(t,c)}))]}var Xs=20,Gs=7,Z=R(history.state?.invitations??{text:"",guests:[],leftOut:[],invited:[],lifeS:0}),Vs=new Map;function Js(e){return dr(e)??Vs.get(e)}function Re(e){Z.value={...Z.value,...e}}function Ys(){return we(()=>{try{history.replaceState({invitations:Z.value},"")}catch{}})}async function Zs(){let e=zs(Z.value.text);if(!e){let n=s("console-people-and-characters",{people:vr,characters:br});throw new O("bad_request",s("console-list-at-most-paste",{limits:n}))}if(e.people.length===0)throw new O("bad_request",s("console-no-name-or-address"));let t=[];for(let n=0;n<e.people.length;n+=Xs)t.push(...await ni(e.people.slice(n,n+Xs)));Re({guests:t,leftOut:e.leftOut})}async function Qs(e,t,n){let[o]=await ni([{name:t,...n&&{user:n},...e.address&&{address:e.address}}]);if(!o||o.problem!==void 0)throw new O("bad_request",o?.problem??"");mn(e,[o])}function ei(e){mn(e,[])}function wr(e){let t=new Set;return e.map(({user:n,problem:o})=>{if(o!==void 0)return o;if(t.has(n))return s("console-somebody-above-gets-user");t.add(n)})}async function ti(){let{guests:e,invited:t}=Z.value,n=wr(e),o=e.filter((c,l)=>n[l]===void 0);for(let c=0;c<o.length;c+=Gs)await dl(o.slice(c,c+Gs));let a=new Set(Z.value.invited.map(({user:c})=>c)),i=c=>a.has(c.user??"")?{...c,problem:_r({user:c.user??"",code:"exists"})}:c;return Re({text:"",leftOut:[],guests:Z.value.guests.map(i)}),Z.value.invited.length-t.length}async function dl(e){let t=await Promise.all(e.map(lr)),n=e.map(({name:a,user:i},c)=>({name:a,user:i,invitation:t[c]?.invitation})),o=await x("invite",{people:n});for(let[a,i]of e.entries()){let c=o.people[a],l=t[a];c?.link&&c.user&&l?(Vs.set(c.user,ur(c.user,c.link,l)),mn(i,[]),Re({invited:[...Z.value.invited,{...i,user:c.user}],lifeS:o.expires_in_s})):c&&mn(i,[{...i,problem:_r(c)}])}}async function ni(e){let t=await x("invite/preview",{people:e.map(({name:n,user:o})=>({name:n,user:o}))});return e.map((n,o)=>{let a=t.people[o];return{...n,...a?.user&&{user:a.user},...a?.code&&{problem:_r(a)}}})}function _r({user:e,code:t,detail:n="",taken_by:o}){return t!=="exists"?n:s("console-user-name-taken-if",{user:e??"",by:o===void 0?"":s("console-by-name",{name:o})})}function mn(e,t){Re({guests:Z.value.guests.flatMap(n=>n===e?t:[n])})}var ml=20,pl=120;function ri(){let{guests:e,leftOut:t,text:n}=Z.value,o=U(),[a,i]=E(),c=wr(e),l=c.filter(u=>u===void 0).length,d=e.length-l,f=async()=>X(s("console-link-is-links-are",{count:await ti()}));return r("section",{"aria-label":s("console-preview"),class:"stack",children:[r("div",{class:"heading",children:r("div",{children:[r(un,{children:l===0?s("console-person-people-no-link",{count:d}):s("console-account-accounts-will-be",{count:l})}),r("p",{children:s("console-look-at-user-names",{more:d>0?s("console-correct-marked",{count:d}):""})})]})}),r(K,{attempts:o,submit:f,children:r("div",{class:"row-actions",children:[r("button",{type:"submit",class:"button",disabled:l===0,children:[o.isBusy&&r("span",{class:"spinner","aria-hidden":"true"})," ",s("console-make-links")]}),r("button",{type:"button",class:"button button-quiet",disabled:o.isBusy,onClick:()=>Re({guests:[]}),children:n===""?s("console-leave-them-out"):s("console-back-to-list")})]})}),r("ul",{class:"card rows",children:e.map((u,y)=>r("li",{class:"row guest",children:[r("div",{class:"row-text",children:[r("strong",{dir:"auto",children:u.name}),r("p",{children:[u.user,u.address].filter(Boolean).join(" · ")}),c[y]!==void 0&&r("p",{class:"is-danger",children:c[y]})]}),r(Ye,{icon:"compose",label:s("console-correct",{name:u.name}),disabled:o.isBusy,onClick:()=>i(u)}),r(Ye,{icon:"close",label:s("leave-out",{name:u.name}),disabled:o.isBusy,onClick:()=>ei(u)})]},u))}),t.length>0&&r(hl,{lines:t}),a&&r(gl,{guest:a,close:()=>i(void 0)})]})}function hl({lines:e}){let t=e.slice(0,ml).map(n=>gs(n,pl));return r("div",{class:"card row",children:r("div",{class:"row-text",children:[r("strong",{children:s("console-line-lines-not-taken",{count:e.length})}),r("p",{class:"left-out",children:[...t,...e.length>t.length?["…"]:[]].join(`
`)})]})})}function gl({guest:e,close:t}){let n=o=>Qs(e,o("name").trim(),o("user").trim().toLowerCase()).then(t);return r(te,{title:s("console-correct-names"),close:t,children:r(K,{attempts:U(),submit:n,children:[r("label",{children:[s("console-name"),r("input",{class:"field",name:"name",required:!0,dir:"auto",autocomplete:"off",maxLength:120,defaultValue:e.name})]}),r("label",{children:[s("user-name"),r("input",{class:"field",name:"user",autocomplete:"off",autocapitalize:"off",spellcheck:!1,"aria-describedby":"user-hint",defaultValue:e.user??""})]}),r("p",{id:"user-hint",class:"hint",children:s("console-small-letters-z-digits")}),r("button",{type:"submit",class:"button",children:s("console-use-these-names")})]})})}function oi(){return B(Ys,[]),r(w,{children:[r(H,{title:s("invite-people"),about:s("console-each-person-gets-link")}),Z.value.guests.length>0?r(ri,{}):r(yl,{}),r(bl,{})]})}function yl(){let e=U(),{text:t,invited:n}=Z.value;return r(K,{class:"card form",attempts:e,submit:Zs,children:[r("label",{children:[s("console-names-one-on-each"),r("textarea",{class:"field",name:"names",rows:n.length>0?3:8,required:!0,spellcheck:!1,placeholder:`Anna Schmidt
Ben Weber`,"aria-describedby":"names-hint",value:t,onInput:o=>Re({text:o.currentTarget.value})})]}),r("p",{id:"names-hint",class:"hint",children:s("console-can-also-paste-recipients")}),r("button",{type:"submit",class:"button",children:[e.isBusy&&r("span",{class:"spinner","aria-hidden":"true"})," ",s("console-check-list")]})]})}function bl(){let{invited:e,lifeS:t,guests:n}=Z.value,o=e.flatMap(l=>{let d=Js(l.user);return d===void 0?[]:[{...l,link:Pt(d)}]});if(o.length===0)return null;let i=["name","user","link",...o.some(({address:l})=>l!==void 0)?["email"]:[]],c=o.map(({name:l,user:d,link:f,address:u=""})=>[l,d,f,u].slice(0,i.length));return r("section",{"aria-label":s("console-links"),class:"stack",children:[r("div",{class:"heading",children:[r("div",{children:[r(un,{isQuiet:n.length>0,children:s("console-link-count",{count:c.length})},n.length===0),r("p",{children:s("console-send-each-one-in",{duration:Be(t)})})]}),r("div",{class:"row-actions",children:[r("button",{type:"button",class:"button button-quiet",onClick:()=>Ue(c.map(l=>l.map(ir).join("	")).join(`
`)),children:[r(M,{name:"copy",size:18})," ",s("console-copy-all")]}),r("button",{type:"button",class:"button button-quiet",onClick:()=>cn("iris-invitations.csv",[i,...c]),children:[r(M,{name:"download",size:18})," ",s("console-save-as-csv")]})]})]}),r("table",{class:"card table links",children:[r("thead",{children:r("tr",{children:[r("th",{scope:"col",children:s("console-person")}),r("th",{scope:"col",children:s("console-link")})]})}),r("tbody",{children:o.map(({name:l,user:d,link:f,address:u})=>r("tr",{children:[r("th",{scope:"row",children:[r("bdi",{children:l})," ",r("small",{children:d})," ",u&&r("small",{children:u})]}),r("td",{children:r("div",{class:"with-button",children:[r(Qe,{label:s("console-link-for",{name:l}),address:f}),r(Ye,{icon:"copy",label:s("console-copy-link-for",{name:l}),onClick:()=>Ue(f)})]})})]},d))})]})]})}var vl=864e5;function si(){let e=ie(()=>x("settings")),t=U(),[n,o]=E(),a=async(i,c)=>{let l=i.limits.filter(_=>c(_.key)!==kr(_)),d=Object.fromEntries(l.map(({key:_})=>[_,c(_)===""?null:Number(c(_))])),f=c("name").trim()||null,u=c("password_recovery")!=="",y=u===i.password_recovery?{}:{password_recovery:u},g=c("retention_days")===""?null:Number(c("retention_days")),m=g===i.retention_days?{}:{retention_days:g};if(l.length===0&&f===i.name&&u===i.password_recovery&&g===i.retention_days)return X(s("console-nothing-has-changed"));let b=async()=>{e.set(await x("settings/change",{limits:d,...y,...m,...f===i.name?{}:{name:f}})),X(s("console-saved"))};if(g===null||g>=(i.retention_days??1/0))return b();let k=s("console-retention-confirm",{date:Se(ht()-g*vl),days:g});o({title:s("console-retention-confirm-title",{days:g}),text:k,verb:s("console-retention-confirm-verb"),work:b})};return r(w,{children:[r(H,{title:s("console-limits"),about:s("console-changes-apply-everybody-within")}),r(W,{answer:e,children:i=>r(K,{class:"stack",attempts:t,submit:c=>a(i,c),children:[r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"name",children:s("console-name-of-organisation")}),r("p",{children:s("console-people-see-when-they")})]}),r("input",{id:"name",name:"name",class:"field field-name",maxLength:100,defaultValue:i.name??""},i.name)]}),r("div",{class:"card rows",children:i.limits.map(c=>r(wl,{limit:c},`${c.key} ${kr(c)}`))}),r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"password_recovery",children:s("console-passwords-bring-messages-back")}),r("p",{children:s("console-people-who-lose-all")})]}),r("input",{id:"password_recovery",name:"password_recovery",type:"checkbox",class:"switch",defaultChecked:i.password_recovery},i.password_recovery)]}),r(_l,{days:i.retention_days},i.retention_days),r("button",{type:"submit",class:"button",children:s("save")})]})}),n&&r(he,{...n,close:()=>o(void 0)})]})}function wl({limit:e}){let{key:t,min:n,max:o}=e,a=Ee(`limit-${t}`)?s(`limit-${t}`):e.title,i=Ee(`limit-${t}-reason`)?s(`limit-${t}-reason`):e.reason;return r("div",{class:"row",children:[r("div",{class:"row-text",children:[r("label",{for:t,children:a}),r("p",{id:`${t}-reason`,children:s("console-default-is",{reason:i,value:e.default})})]}),r("input",{id:t,name:t,class:"field field-number",type:"number",inputMode:"numeric",min:n,max:o,placeholder:String(e.default),"aria-describedby":`${t}-reason`,defaultValue:kr(e)})]})}function _l({days:e}){return r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"retention_days",children:s("console-retention")}),r("p",{id:"retention_days-reason",children:s("console-retention-reason")})]}),r("input",{id:"retention_days",name:"retention_days",class:"field field-number",type:"number",inputMode:"numeric",min:30,max:3650,placeholder:s("console-retention-none"),"aria-describedby":"retention_days-reason",defaultValue:e===null?"":String(e)})]})}function kr({is_set:e,value:t}){return e?String(t):""}var[kl,Sl]=[5e3,500],xl={starting:s("console-iris-is-starting"),serving:s("console-iris-is-running"),read_only:s("console-iris-refuses-new-messages"),waiting:s("console-iris-waits-for-its"),draining:s("console-iris-is-stopping")};function ii(){let e=ie(()=>x("overview")),{value:t,reload:n}=e;return B(()=>{if(!t)return;let o=setTimeout(()=>{n()},t.backups?.requested?Sl:kl);return()=>clearTimeout(o)},[t]),r(w,{children:[r(H,{title:s("console-overview"),children:r("a",{class:"button",href:"#invite",children:[r(M,{name:"plus",size:18})," ",s("invite-people")]})}),r(W,{answer:e,children:o=>r(w,{children:[r(El,{state:o}),r(Pl,{state:o}),r(Al,{state:o,backUp:()=>x("back-up").then(n)})]})})]})}function El({state:{phase:e,problems:t,cluster:n}}){let o=t.length===0,a=n?s("console-node-cores-see-no",{node:n.node}):s("console-nothing-needs-your-attention");return r("section",{class:"card","aria-label":s("console-state"),children:[r("div",{class:"summary",children:[r("span",{class:`summary-mark ${o?"is-well":"is-unwell"}`,children:r(M,{name:o?"check":"alert",size:24})}),r("div",{role:"status",children:[r("h2",{children:xl[e]??e}),r("p",{children:o?a:s("console-thing-needs-things-need",{count:t.length})})]})]}),t.map(({text:i,remedy:c})=>r("div",{class:"problem",children:[r("strong",{children:r(ar,{text:i})}),r("p",{children:r(ar,{text:c})})]},i))]})}function Pl({state:{users_online:e,devices_online:t,messages_last_minute:n,cluster:o}}){let a=o?s("console-at",{node:o.node}):"",i=(c,l)=>r("li",{class:"card",children:[r("strong",{children:c.toLocaleString(ee())})," ",s(l,{count:c}),a]});return r("ul",{class:"figures",children:[e!==null&&i(e,"console-people-online"),i(t,"console-devices-connected"),i(n,"console-messages-last-minute")]})}function Al({state:e,backUp:t}){let{disk:n,certificate:o,backups:a,cluster:i,now:c}=e;return r("div",{class:"card rows",children:[i&&r(It,{icon:"server",title:s("console-cluster"),children:s("console-figures-those-node-which",{node:i.node,count:i.links})}),r(It,{icon:"disk",title:s("console-disk"),children:n?s("console-free-below-new-messages",{free:At(n.free_bytes),reserve:At(n.reserve_bytes)}):s(e.has_files?"console-disk-unreadable":"console-disk-elsewhere")}),o&&r(It,{icon:"lock",title:s("console-certificate"),children:[o.ends_at>c?s("console-it-is-valid-until"):s("console-it-ended-on")," ",Se(o.ends_at),"."," ",o.renews?s("console-server-renews-it-by"):s("console-renew-yourself")]}),r(It,{icon:"archive",title:s("console-backups"),action:a&&r(J,{work:t,children:a.requested?s("console-backing-up"):s("console-back-up-now")}),children:Ol(e)}),r(It,{icon:"info",title:s("console-version"),children:s("console-this-is-iris",{version:e.version})})]})}function It(e){return r("section",{class:"row","aria-label":e.title,children:[r("span",{class:"avatar avatar-s avatar-icon",children:r(M,{name:e.icon,size:18})}),r("div",{class:"row-text",children:[r("h2",{children:e.title}),r("p",{children:e.children})]}),e.action]})}function Ol({backups:e,has_files:t,now:n}){if(!e)return t?s("console-none-are-scheduled"):s("console-node-does-not-keep");let{every_s:o,newest_at:a,check:i}=e,c=a===null?s("console-there-is-none-yet"):s("console-last-one-was-made",{ago:ke(a,n)}),l=i?s("console-last-check-succeeded-failed",{result:i.good?"good":"bad",ago:ke(i.at,n)}):s("console-none-has-been-checked");return s("console-one-is-due-every",{every:Be(o),made:c,checked:l})}function ai(){return r(w,{children:[r(H,{title:s("console-secrets"),about:s("console-secrets-about")}),r(xr,{})]})}function xr({maker:e}){let[t,n]=E(),o=ae(async l=>{let{secrets:d,next:f,gap:u}=await x("secrets",{target:e,after:l});return{items:d,next:f,gap:u===null?void 0:s(`console-secrets-gap-${u}`)}}),a=(l,d,f)=>async()=>{await x(l,"group"in d?{group:d.group,webhook:d.webhook}:{bot:d.bot,key:d.key}),await o.reload(),X(f)},i=l=>n({title:s("console-secret-end-title",{secret:Sr(l)}),text:"group"in l?s("console-secret-end-webhook"):s("console-secret-end-key"),verb:s("console-secret-end"),work:a("secrets/end",l,s("console-secret-ended"))}),c=l=>n({title:s("console-secret-take-over-title",{secret:Sr(l)}),text:s("console-secret-take-over-text"),verb:s("console-secret-take-over"),isHarmless:!0,work:a("secrets/take-over",l,s("console-secret-taken-over"))});return r(w,{children:[r(W,{answer:o,children:({items:l,next:d,gap:f})=>r(w,{children:[r(_e,{text:f,reload:o.reload}),l.length===0&&f===void 0&&r("p",{class:"card empty",children:d===null?s("console-secrets-none"):s("console-secrets-none-so-far")}),l.length>0&&r("ul",{class:"card rows",children:[...l].sort((u,y)=>Number(y.left_behind)-Number(u.left_behind)).map(u=>r(Tl,{secret:u,end:i,keep:c},"group"in u?u.group+u.webhook:u.key))}),d!==null&&r(J,{work:o.more,children:s("console-look-at-more-groups")})]})}),t&&r(he,{...t,close:()=>n(void 0)})]})}function Tl({secret:e,end:t,keep:n}){let o=Sr(e),a=s(`console-secret-maker-${e.maker_state}`,{name:e.maker===null?"":Ml(e.maker),date:Se(e.made_at)});return r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:o}),r("p",{class:e.left_behind?"hint is-wrong":void 0,children:[a," ",e.taken_over&&s("console-secret-is-taken-over")]})]}),r("div",{class:"row-actions",children:[e.left_behind&&r("button",{type:"button",class:"button button-quiet","aria-label":`${s("console-secret-take-over")}: ${o}`,onClick:()=>n(e),children:s("console-secret-take-over")}),r("button",{type:"button",class:"button button-quiet is-danger","aria-label":`${s("console-secret-end")}: ${o}`,onClick:()=>t(e),children:s("console-secret-end")})]})]})}function Sr(e){let{title:t}=e;return"group"in e?s("console-secret-webhook",{webhook:Le(e.webhook),title:t}):s("console-secret-key",{key:e.key,title:t})}function Ml(e){let t=se(e);return t===e?e:`${t} (${e})`}function ci({title:e,user:t,name:n,save:o,close:a}){return r(te,{title:e,close:a,children:r(K,{attempts:U(),submit:i=>o(i("name")).then(a),children:[r("label",{children:[s("rename-display-name"),r("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),r("p",{class:"form-note",children:s("rename-everybody-sees-also-on",{user:t})}),r("button",{type:"submit",class:"button",children:s("save")})]})})}var Rl={password:s("console-password"),passkey:s("console-a-passkey"),written_key:s("console-recovery-key")};function Er({state:e,ways_back:t,password:n,passkeys:o}){return e==="active"&&(n||o>0)&&t?.length===0}function Pr(e){return Er(e)?s("console-if-loses-all-devices",{name:e.name}):e.ways_back?.length?s("console-after-loss-all-devices",{ways:e.ways_back.map(t=>Rl[t]).join(s("or"))}):""}function li({name:e,ways_back:t}){let n=t?.includes("written_key")?s("console-or-recovery-key"):"",o=t?.some(a=>a!=="written_key")?s("console-if-can-still-sign",{name:e}):"";return s("console-whoever-link-gets-account")+s("console-link-does-not-bring",{name:e,key:n,instead:o})}var Il=200,Cl={invited:s("invited"),active:s("console-active"),suspended:s("console-suspended")};function ui(){let[e,t]=E(""),[n,o]=E("");B(()=>{let i=setTimeout(()=>o(e.trim()),Il);return()=>clearTimeout(i)},[e]);let a=ae(async i=>{let{users:c,next:l,incomplete:d,unanswered:f}=await x("users",{text:n||void 0,after:i});return{items:c,next:l,gap:ln(f)??(d?s("console-list-is-incomplete"):void 0)}},n);return r(w,{children:[r(H,{title:s("console-users"),children:r("a",{class:"button",href:"#invite",children:[r(M,{name:"plus",size:18})," ",s("invite-people")]})}),r("label",{class:"search",children:[r(M,{name:"search",size:17}),r("input",{type:"search",placeholder:s("console-search"),"aria-label":s("console-search-users"),autocomplete:"off",onInput:i=>t(i.currentTarget.value)})]}),r(W,{answer:a,children:({items:i,next:c,gap:l})=>r(w,{children:[r(_e,{text:l,reload:a.reload}),i.length>0&&r("ul",{class:"card rows",children:i.map(d=>r(Nl,{user:d},d.user))}),i.length===0&&l===void 0&&r("p",{class:"card empty",role:"status",children:s("nobody-here-has-such")}),c!==null&&r(J,{work:a.more,children:s("show-more")})]})})]})}function Nl({user:e}){return r("li",{children:r("a",{class:"row",href:`#users/${e.user}`,children:[r(pe,{name:e.name,size:"s",online:e.online}),r("span",{class:"row-text",children:[r("strong",{children:e.name}),r("small",{children:[e.user," · ",Or(e)]})]}),r(Ar,{user:e})]})})}function Ar({user:e}){let{role:t,state:n}=e;return r("span",{class:"tags",children:[t!=="standard"&&r("span",{class:"tag tag-role",children:et[t]}),e.bot&&r("span",{class:"tag tag-role",children:s("bot-mark")}),Er(e)&&r("span",{class:"tag is-unwell",children:s("console-no-recovery")}),r("span",{class:`tag tag-${n}`,children:Cl[n]})]})}function Or({online:e,last_seen_at:t}){return e?"online":t===null?s("console-never-seen"):s("console-last-seen",{ago:ke(t)})}var Ll={standard:s("console-standard-user-chats-cannot"),administrator:s("console-administrator-uses-console-can"),owner:s("console-owner-can-do-everything")};function di({target:e}){let t=ie(()=>x("user",{target:e})),[n,o]=E(),[a,i]=E(),[c,l]=E(!1),d=(u,y,g)=>async()=>{await x(u,{target:e,...g}),await t.reload(),X(y)},f=async u=>{i(await u()),await t.reload()};return r(w,{children:[r("a",{class:"link",href:"#users",children:[r(M,{name:"back",size:16})," ",s("console-users")]}),r(H,{title:t.value?.name??e,children:t.value&&(t.value.role!=="owner"||N.role==="owner")&&r(ye,{label:s("console-change-name"),onClick:()=>l(!0)})}),r(W,{answer:t,children:u=>{let y={account:u,confirm:o,change:d},g=u.role==="owner"&&N.role!=="owner";return r(w,{children:[r(Dl,{account:u}),u.bot&&r(As,{bot:e}),r(jl,{...y,isProtected:g}),r("h2",{class:"section-title",children:s("console-access")}),g&&r("p",{class:"card empty",children:s("console-only-owner-can-change")}),e===N.user&&r("p",{class:"card empty",children:s("console-nobody-changes-their-own")}),!g&&e!==N.user&&r(Ul,{...y,makeLink:f}),u.state==="suspended"&&r(w,{children:[r("h2",{class:"section-title",children:s("console-secrets-may-know",{name:u.name})}),r(xr,{maker:e})]})]})}}),n&&r(he,{...n,close:()=>o(void 0)}),c&&r(ci,{title:s("console-change-name"),user:e,name:t.value?.name??"",save:u=>d("rename",s("console-name-is-changed"),{name:u})(),close:()=>l(!1)}),a&&!n&&r(Hl,{...a,close:()=>i(void 0)})]})}function Dl({account:e}){let{user:t,name:n,online:o,password:a,passkeys:i,link_expires_at:c}=e,l=[...e.provider===void 0?[]:[e.provider],...a?[s("console-with-password")]:[],...i>0?[s("console-with-passkeys",{count:i})]:[]];return r("div",{class:"card row",children:[r(pe,{name:n,size:"l",online:o}),r("div",{class:"row-text",children:[r("strong",{children:[t," · ",Or(e)]}),r("p",{children:[l.length>0?s("console-signs-in-with",{methods:l.join(s("or"))}):e.bot?s("console-bot-signs-in"):s("console-not-chosen-password-or"),c!==null&&s("console-link-is-open-until",{time:We(c)})]}),Pr(e)!==""&&r("p",{children:Pr(e)}),r("a",{class:"link",href:`#audit/${t}`,children:s("console-changes-of-this-account")})]}),r(Ar,{user:e})]})}function jl({account:{name:e,devices:t,bot:n},confirm:o,change:a,isProtected:i}){let c=({device:f,label:u})=>o({title:s("console-sign-out",{device:u??f}),text:s("console-for-device-no-longer",{name:e})+s("console-if-somebody-else-may"),verb:s("console-sign-out-this-device"),work:a("revoke-device",s("console-device-is-signed-out"),{device:f,lost:!1})}),l=({device:f,label:u})=>o({title:s("console-is-lost-or-stolen",{device:u??f}),text:n?s("console-bot-device-lost"):s("console-device-locked-out-at",{name:e})+s("console-cannot-be-undone-if",{name:e}),verb:s("revoke-as-lost-or"),work:a("revoke-device",s("console-device-is-locked-out"),{device:f,lost:!0})}),d=()=>o({title:s("console-sign-out-everywhere-question",{name:e}),text:s("console-every-device-sign-in",{name:e}),verb:s("console-sign-out-everywhere-text"),work:a("sign-out",s("console-all-devices-are-signed"))});return r(w,{children:[r("h2",{class:"section-title",children:s("devices")}),t.length===0&&r("p",{class:"card empty",children:s("console-has-no-device",{name:e})}),t.length>0&&r("ul",{class:"card rows",children:[t.map(f=>r(ge,{title:f.label??f.device,text:Fl(f),children:!i&&r(w,{children:[r("button",{type:"button",class:"button button-quiet","aria-label":s("console-sign-out-device",{device:f.label??f.device}),onClick:()=>c(f),children:s("sign-out")}),r("button",{type:"button",class:"button button-quiet is-danger","aria-label":s("console-lost-or-stolen",{device:f.label??f.device}),onClick:()=>l(f),children:s("console-lost-or-stolen-text")})]})},f.device)),!i&&!n&&r(ge,{title:s("console-all-devices"),text:s("console-for-when-do-not"),children:r(ye,{label:s("console-sign-out-everywhere-text"),onClick:d})})]})]})}function Fl({online:e,last_login_at:t,session:n}){return`${e?s("console-connected"):t?s("console-last-connected",{ago:ke(t)}):s("console-never-connected")} ${n?s("console-signed-in-since",{time:We(n.created_at)}):s("console-signed-out-or-uses")}`}function Ul(e){let{account:t,confirm:n,change:o,makeLink:a}=e,{name:i,state:c}=t;if(c==="suspended")return r(Kl,{...e});let l=()=>n({title:s("console-make-link-for",{name:i}),text:li(t),verb:s("console-make-link"),isHarmless:!0,work:()=>a(()=>x("recover",{target:t.user}))}),d=()=>n({title:s("console-suspend",{name:i}),text:t.bot?s("console-bot-suspend-text"):`${s("console-signed-out-everywhere-at",{name:i})} ${s("console-secrets-after-suspension")}`,verb:s("console-suspend-text"),work:o("suspend",s("console-is-suspended",{name:i}))}),f=r(ge,{title:s("console-suspension"),text:t.bot?s("console-bot-suspension"):s("console-for-somebody-who-leaves"),children:r(ye,{label:s("console-suspend-text"),isDanger:!0,onClick:d})});return t.bot?r("ul",{class:"card rows",children:f}):r("ul",{class:"card rows",children:[r($l,{...e}),c==="invited"?r(Wl,{...e}):r(ge,{title:s("recovery"),text:s("console-for-somebody-who-cannot"),children:r(ye,{label:s("console-make-recovery-link"),onClick:l})}),f,r(Bl,{...e})]})}function Bl({account:{name:e,role:t,managed_by:n,opened_by_bot:o},confirm:a,change:i}){let[c,l]=E(!1),d=U(),f=()=>l(!1),u=o?s("console-bot-may-know-password",{name:e}):"",y=()=>a({title:s("console-release-title",{name:e}),text:`${s("console-release-text",{name:e})} ${u}`.trim(),verb:s("console-release"),isHarmless:!0,work:i("bots/release",s("console-released",{name:e}))});if(n!==void 0)return r(ge,{title:s("console-management"),text:s("console-managed-by",{bot:n,name:e}),children:r(ye,{label:s("console-release"),onClick:y})});if(t!=="standard"||N.role!=="owner")return null;let g=m=>i("bots/adopt",s("console-managed-by",{bot:m,name:e}),{bot:m})().then(f);return r(ge,{title:s("console-management"),text:s("console-not-managed",{name:e}),children:[r(ye,{label:s("console-adopt"),onClick:()=>l(!0)}),c&&r(te,{title:s("console-adopt"),close:f,children:r(K,{attempts:d,submit:m=>g(m("bot").trim()),children:[r("p",{children:s("console-adopt-text",{name:e})}),u&&r("p",{children:u}),r("label",{children:[s("console-adopt-bot"),r("input",{class:"field",name:"bot",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off"})]}),r("button",{type:"submit",class:"button",children:s("console-adopt")})]})})]})}function Wl({account:{user:e,name:t},confirm:n,makeLink:o}){let a=Ns(e),i=()=>n({title:s("console-replace-link-for",{name:t}),text:s("console-former-link-ends-can",{name:t}),verb:s("console-replace-link"),isHarmless:!0,work:()=>o(()=>Ds(e))}),c=a?s("console-send-link-again-if"):s("console-only-browser-made-link");return r(ge,{title:s("console-invitation"),text:c,children:[a&&r(J,{work:()=>o(()=>Ls(e)),children:s("console-send-again")}),r(ye,{label:s("console-replace"),onClick:i})]})}function $l({account:{name:e,role:t,managed_by:n,opened_by_bot:o},confirm:a,change:i}){let c=o?s("console-promotion-ends-password",{name:e}):n?s("console-promotion-ends-management",{name:e}):"",l=["standard","administrator","owner"].filter(f=>f!==t&&(f!=="owner"||N.role==="owner")),d=f=>a({title:s("console-make-owner-administrator-standard",{name:e,role:f}),text:`${s("console-change-applies-at-once",{rights:Ll[f]})} ${c}`.trim(),verb:s("console-change-role"),isHarmless:!0,work:i("role",s("console-role-is-changed"),{role:f})});return r(ge,{title:s("console-role"),text:`${et[t]}.`,children:l.map(f=>r(ye,{label:s("console-make-owner-administrator-standard-user",{role:f}),onClick:()=>d(f)},f))})}function Kl({account:{user:e,name:t,bot:n},confirm:o,change:a}){let i=()=>o({title:s("console-let-in-again",{name:t}),text:n?s("console-bot-resume-text"):s("console-password-passkeys-work-again",{name:t}),verb:s("console-resume"),isHarmless:!0,work:a("resume",s("console-can-sign-in-again",{name:t}))}),c=()=>o({title:s("console-erase",{name:t}),text:`${s("console-cannot-be-undone-name")} ${s("console-secrets-after-erasure")}`,verb:s("console-erase-for-ever"),word:e,work:async()=>{await x("users/erase",{target:e}),location.replace("#users"),X(s("console-is-erased",{name:t}))}});return r("ul",{class:"card rows",children:[r(ge,{title:s("console-suspension"),text:s("console-cannot-sign-in",{name:t}),children:r(ye,{label:s("console-resume"),onClick:i})}),r(ge,{title:s("console-erasure"),text:s("console-owner-can-erase-account"),children:N.role==="owner"&&r(ye,{label:s("console-erase-text"),isDanger:!0,onClick:c})})]})}function Hl({link:e,expires_in_s:t,close:n}){let o=e.includes("&key=");return r(te,{title:o?s("console-link-is-ready"):s("console-link-is-made"),close:n,children:r("div",{class:"form",children:[r("p",{children:s("console-works-once-within-send",{duration:Be(t),once:o?"":s("console-and-is-not-shown")})}),r(Qe,{label:s("console-link"),address:Pt(e)}),r("button",{type:"button",class:"button",autofocus:!0,onClick:()=>Ue(Pt(e)),children:[r(M,{name:"copy",size:18})," ",s("console-copy-link")]})]})})}function ge({title:e,text:t,children:n}){return r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:e}),r("p",{children:t})]}),r("div",{class:"row-actions",children:n})]})}function ye({label:e,isDanger:t,onClick:n}){return r("button",{type:"button",class:`button button-quiet${t?" is-danger":""}`,onClick:n,children:e})}var ql=[{name:"overview",title:s("console-overview"),icon:"pulse"},{name:"users",title:s("console-users"),icon:"person"},{name:"bots",title:s("console-bots"),icon:"bot"},{name:"secrets",title:s("console-secrets"),icon:"key"},{name:"groups",title:s("console-groups"),icon:"people"},{name:"files",title:s("console-files"),icon:"disk"},{name:"limits",title:s("console-limits"),icon:"settings"},{name:"audit",title:s("console-audit-log"),icon:"list"}],Tr=R(location.hash);function zl(){let[e="",t=""]=Tr.value.slice(1).split("/"),n=e==="invite"?"users":e||"overview";return r("div",{class:"console",children:[r("header",{class:"console-head",children:[r(Hn,{}),r("strong",{children:s("console")}),r("a",{class:"link",href:"/",children:[r(M,{name:"back",size:16})," ",s("console-chats")]})]}),r("nav",{"aria-label":s("console"),children:[ql.map(o=>r("a",{href:`#${o.name}`,"aria-current":o.name===n?"page":void 0,children:[r(M,{name:o.icon})," ",o.title]},o.name)),r("small",{children:[N.user," · ",et[N.role]]})]}),r("main",{children:[r("div",{class:"stack",children:r(Xl,{name:e,user:t})},Tr.value),r(vs,{}),r(an,{})]})]})}function Xl({name:e,user:t}){switch(e){case"users":return t===""?r(ui,{}):r(di,{target:t});case"invite":return r(oi,{});case"bots":return r(Os,{});case"secrets":return r(ai,{});case"groups":return r(Cs,{});case"files":return r(Is,{});case"limits":return r(si,{});case"audit":return r(Es,{target:t});default:return r(ii,{})}}function Mr({title:e,text:t}){return r("main",{class:"screen",children:[r(Hn,{size:64}),r("h1",{children:e}),r("p",{children:t}),r("a",{class:"button",href:"/",children:s("console-go-to-chats")})]})}async function Gl(){return await Ss()?N.role==="standard"?r(Mr,{title:s("console-this-page-is-for"),text:s("console-owner-can-give-that",{user:N.user})}):(Co(N.user),js().catch(()=>{}),r(zl,{})):r(Mr,{title:s("console-sign-in-first"),text:s("console-console-needs-account-owner")})}ks();Ro();addEventListener("hashchange",()=>{fe.value?.answer("closed"),Tr.value=location.hash,document.querySelector("main")?.scrollTo(0,0)});Gl().catch(e=>r(Mr,{title:s("console-console-cannot-start"),text:Ge(e)})).then(e=>oo(e,document.getElementById("app")??document.body));
