var Le=class{constructor(e){this.value=e}valueOf(){return this.value}},ee=class extends Le{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},Pe=class extends Le{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},je=class t extends Le{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof Le)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof Le&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Ul=100,rg="⁨",og="⁩";function sg(t,e,n){if(n===e||n instanceof Pe&&e instanceof Pe&&n.value===e.value)return!0;if(e instanceof Pe&&typeof n=="string"){let r=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===r)return!0}return!1}function Kl(t,e,n){return e[n]?Ht(t,e[n].value):(t.reportError(new RangeError("No default")),new ee)}function ei(t,e){let n=[],r=Object.create(null);for(let o of e)o.type==="narg"?r[o.name]=On(t,o.value):n.push(On(t,o));return{positional:n,named:r}}function On(t,e){switch(e.type){case"str":return e.value;case"num":return new Pe(e.value,{minimumFractionDigits:e.precision});case"var":return ig(t,e);case"mesg":return ag(t,e);case"term":return lg(t,e);case"func":return cg(t,e);case"select":return ug(t,e);default:return new ee}}function ig(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new ee(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new ee(`$${e}`);if(n instanceof Le)return n;switch(typeof n){case"string":return n;case"number":return new Pe(n);case"object":if(je.supportsValue(n))return new je(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new ee(`$${e}`)}}function ag(t,{name:e,attr:n}){let r=t.bundle._messages.get(e);if(!r)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new ee(e);if(n){let o=r.attributes[n];return o?Ht(t,o):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new ee(`${e}.${n}`))}return r.value?Ht(t,r.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new ee(e))}function lg(t,{name:e,attr:n,args:r}){let o=`-${e}`,i=t.bundle._terms.get(o);if(!i)return t.reportError(new ReferenceError(`Unknown term: ${o}`)),new ee(o);if(n){let c=i.attributes[n];if(c){t.params=ei(t,r).named;let u=Ht(t,c);return t.params=null,u}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new ee(`${o}.${n}`)}t.params=ei(t,r).named;let l=Ht(t,i.value);return t.params=null,l}function cg(t,{name:e,args:n}){let r=t.bundle._functions[e];if(!r)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new ee(`${e}()`);if(typeof r!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new ee(`${e}()`);try{let o=ei(t,n);return r(o.positional,o.named)}catch(o){return t.reportError(o),new ee(`${e}()`)}}function ug(t,{selector:e,variants:n,star:r}){let o=On(t,e);if(o instanceof ee)return Kl(t,n,r);for(let i of n){let l=On(t,i.key);if(sg(t,o,l))return Ht(t,i.value)}return Kl(t,n,r)}function ti(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new ee;t.dirty.add(e);let n=[],r=t.bundle._useIsolating&&e.length>1;for(let o of e){if(typeof o=="string"){n.push(t.bundle._transform(o));continue}if(t.placeables++,t.placeables>Ul)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${Ul}`);r&&n.push(rg),n.push(On(t,o).toString(t)),r&&n.push(og)}return t.dirty.delete(e),n.join("")}function Ht(t,e){return typeof e=="string"?t.bundle._transform(e):ti(t,e)}var Ir=class{constructor(e,n,r){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=r}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let r=this.bundle._intls.get(e);r||(r={},this.bundle._intls.set(e,r));let o=JSON.stringify(n);return r[o]||(r[o]=new e(this.bundle.locales,n)),r[o]}};function ni(t,e){let n=Object.create(null);for(let[r,o]of Object.entries(t))e.includes(r)&&(n[r]=o.valueOf());return n}var Wl=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function $l(t,e){let n=t[0];if(n instanceof ee)return new ee(`NUMBER(${n.valueOf()})`);if(n instanceof Pe)return new Pe(n.valueOf(),{...n.opts,...ni(e,Wl)});if(n instanceof je)return new Pe(n.toNumber(),{...ni(e,Wl)});throw new TypeError("Invalid argument to NUMBER")}var dg=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function ql(t,e){let n=t[0];if(n instanceof ee)return new ee(`DATETIME(${n.valueOf()})`);if(n instanceof je||n instanceof Pe)return new je(n,ni(e,dg));throw new TypeError("Invalid argument to DATETIME")}var Hl=new Map;function Xl(t){let e=Array.isArray(t)?t.join(" "):t,n=Hl.get(e);return n===void 0&&(n=new Map,Hl.set(e,n)),n}var Tn=class{constructor(e,{functions:n,useIsolating:r=!0,transform:o=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:$l,DATETIME:ql,...n},this._useIsolating=r,this._transform=o,this._intls=Xl(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let r=[];for(let o=0;o<e.body.length;o++){let i=e.body[o];if(i.id.startsWith("-")){if(n===!1&&this._terms.has(i.id)){r.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(n===!1&&this._messages.has(i.id)){r.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return r}formatPattern(e,n=null,r=null){if(typeof e=="string")return this._transform(e);let o=new Ir(this,r,n);try{return ti(o,e).toString(o)}catch(i){if(o.errors&&i instanceof Error)return o.errors.push(i),new ee().toString(o);throw i}}};var ri=/^(-?[a-zA-Z][\w-]*) *= */gm,zl=/\.([a-zA-Z][\w-]*) *= */y,fg=/\*?\[/y,oi=/(-?[0-9]+(?:\.([0-9]+))?)/y,mg=/([a-zA-Z][\w-]*)/y,Gl=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,pg=/^[A-Z][A-Z0-9_-]*$/,Rr=/([^{}\n\r]+)/y,hg=/([^\\"\n\r]*)/y,Jl=/\\([\\"])/y,Vl=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,gg=/^\n+/,Yl=/ +$/,yg=/ *\r?\n/g,vg=/( *)$/,bg=/{\s*/y,Zl=/\s*}/y,wg=/\[\s*/y,_g=/\s*] */y,kg=/\s*\(\s*/y,Sg=/\s*->\s*/y,Pg=/\s*:\s*/y,xg=/\s*,?\s*/y,Eg=/\s+/y,Mn=class{constructor(e){this.body=[],ri.lastIndex=0;let n=0;for(;;){let S=ri.exec(e);if(S===null)break;n=ri.lastIndex;try{this.body.push(u(S[1]))}catch(y){if(y instanceof SyntaxError)continue;throw y}}function r(S){return S.lastIndex=n,S.test(e)}function o(S,y){if(e[n]===S)return n++,!0;if(y)throw new y(`Expected ${S}`);return!1}function i(S,y){if(r(S))return n=S.lastIndex,!0;if(y)throw new y(`Expected ${S.toString()}`);return!1}function l(S){S.lastIndex=n;let y=S.exec(e);if(y===null)throw new SyntaxError(`Expected ${S.toString()}`);return n=S.lastIndex,y}function c(S){return l(S)[1]}function u(S){let y=f(),I=d();if(y===null&&Object.keys(I).length===0)throw new SyntaxError("Expected message value or attributes");return{id:S,value:y,attributes:I}}function d(){let S=Object.create(null);for(;r(zl);){let y=c(zl),I=f();if(I===null)throw new SyntaxError("Expected attribute value");S[y]=I}return S}function f(){let S;if(r(Rr)&&(S=c(Rr)),e[n]==="{"||e[n]==="}")return m(S?[S]:[],1/0);let y=B();return y?S?m([S,y],y.length):(y.value=E(y.value,gg),m([y],y.length)):S?E(S,Yl):null}function m(S=[],y){for(;;){if(r(Rr)){S.push(c(Rr));continue}if(e[n]==="{"){S.push(h());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let be=B();if(be){S.push(be),y=Math.min(y,be.length);continue}break}let I=S.length-1,X=S[I];typeof X=="string"&&(S[I]=E(X,Yl));let te=[];for(let be of S)be instanceof Nr&&(be=be.value.slice(0,be.value.length-y)),be&&te.push(be);return te}function h(){i(bg,SyntaxError);let S=p();if(i(Zl))return S;if(i(Sg)){let y=_();return i(Zl,SyntaxError),{type:"select",selector:S,...y}}throw new SyntaxError("Unclosed placeable")}function p(){if(e[n]==="{")return h();if(r(Gl)){let[,S,y,I=null]=l(Gl);if(S==="$")return{type:"var",name:y};if(i(kg)){let X=v();if(S==="-")return{type:"term",name:y,attr:I,args:X};if(pg.test(y))return{type:"func",name:y,args:X};throw new SyntaxError("Function names must be all upper-case")}return S==="-"?{type:"term",name:y,attr:I,args:[]}:{type:"mesg",name:y,attr:I}}return C()}function v(){let S=[];for(;;){switch(e[n]){case")":return n++,S;case void 0:throw new SyntaxError("Unclosed argument list")}S.push(k()),i(xg)}}function k(){let S=p();return S.type!=="mesg"?S:i(Pg)?{type:"narg",name:S.name,value:C()}:S}function _(){let S=[],y=0,I;for(;r(fg);){o("*")&&(I=y);let X=M(),te=f();if(te===null)throw new SyntaxError("Expected variant value");S[y++]={key:X,value:te}}if(y===0)return null;if(I===void 0)throw new SyntaxError("Expected default variant");return{variants:S,star:I}}function M(){i(wg,SyntaxError);let S;return r(oi)?S=L():S={type:"str",value:c(mg)},i(_g,SyntaxError),S}function C(){if(r(oi))return L();if(e[n]==='"')return F();throw new SyntaxError("Invalid expression")}function L(){let[,S,y=""]=l(oi),I=y.length;return{type:"num",value:parseFloat(S),precision:I}}function F(){o('"',SyntaxError);let S="";for(;;){if(S+=c(hg),e[n]==="\\"){S+=R();continue}if(o('"'))return{type:"str",value:S};throw new SyntaxError("Unclosed string literal")}}function R(){if(r(Jl))return c(Jl);if(r(Vl)){let[,S,y]=l(Vl),I=parseInt(S||y,16);return I<=55295||57344<=I?String.fromCodePoint(I):"�"}throw new SyntaxError("Unknown escape sequence")}function B(){let S=n;switch(i(Eg),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return W(e.slice(S,n))}return e[n-1]===" "?W(e.slice(S,n)):!1}function E(S,y){return S.replace(y,"")}function W(S){let y=S.replace(yg,`
`),I=vg.exec(S)[1].length;return new Nr(y,I)}}},Nr=class{constructor(e,n){this.value=e,this.length=n}};var ii={en:"English",de:"Deutsch"},Xt=si("en",`blocks-verb = Block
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
forward-search = Find a chat
forward-no-chat = No chat has such a name.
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
files-as-file = Send as file
files-as-file-hint = Keeps the original, with what the camera has stored in it, such as the location.
files-no-canvas = This browser’s protection against fingerprinting would spoil a picture, so it arrives as a file to save.
files-keeps-location = This file may contain the location at which it was taken, and Iris cannot remove that.
files-with-location = The location may stay in: { $names }
files-too-many = Iris sends at most { $count } files at once. Add the others afterwards.
files-picture-undecodable = { $name } cannot be read as a picture. “Send as file” sends it with its location.
files-uploads = Files that are being sent
files-progress = { $done } of { $size }
files-upload-waits = Waiting for the server. This goes on by itself.
files-cancel-upload = Do not send { $name }
files-kind-picture = Picture
files-kind-voice = Voice message
files-open-picture = Open the picture { $name }
files-load-picture = Load the picture { $name }
files-cancel-download = Stop loading { $name }
files-save = Save { $name }
files-cannot-show = This is no picture that Iris can show. You can save it.
files-cannot-play = This browser cannot play this. You can save it.
files-record = Record a voice message
files-recording = Recording
files-recording-stopped = Stopped
files-discard-recording = Discard the recording
files-send-recording = Send the voice message
files-no-microphone = Iris cannot use a microphone. Connect one, and allow it in the browser’s settings for this page.
files-play = Play the voice message
files-pause = Pause
files-position = Position in the voice message
error-file_too_large = This file is too large. Iris sends files of up to 100 MiB.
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
`);function si(t,e){let n=new Tn(t,{useIsolating:!1});return n.addResource(new Mn(e)),n}function a(t,e={}){let n=Xt.getMessage(t)?.value;return n?Xt.formatPattern(n,e,[]):t}function kt(t){return Xt.hasMessage(t)}function we(){return Xt.locales[0]}function Dr(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(ii,n))??"en"}function pe(){let t=globalThis.navigator?.language??"en";return Dr([t])===we()?t:we()}async function Ql(t,e=fetch){if(t!==we()){if(t==="en"){Xt=si("en",`blocks-verb = Block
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
forward-search = Find a chat
forward-no-chat = No chat has such a name.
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
files-as-file = Send as file
files-as-file-hint = Keeps the original, with what the camera has stored in it, such as the location.
files-no-canvas = This browser’s protection against fingerprinting would spoil a picture, so it arrives as a file to save.
files-keeps-location = This file may contain the location at which it was taken, and Iris cannot remove that.
files-with-location = The location may stay in: { $names }
files-too-many = Iris sends at most { $count } files at once. Add the others afterwards.
files-picture-undecodable = { $name } cannot be read as a picture. “Send as file” sends it with its location.
files-uploads = Files that are being sent
files-progress = { $done } of { $size }
files-upload-waits = Waiting for the server. This goes on by itself.
files-cancel-upload = Do not send { $name }
files-kind-picture = Picture
files-kind-voice = Voice message
files-open-picture = Open the picture { $name }
files-load-picture = Load the picture { $name }
files-cancel-download = Stop loading { $name }
files-save = Save { $name }
files-cannot-show = This is no picture that Iris can show. You can save it.
files-cannot-play = This browser cannot play this. You can save it.
files-record = Record a voice message
files-recording = Recording
files-recording-stopped = Stopped
files-discard-recording = Discard the recording
files-send-recording = Send the voice message
files-no-microphone = Iris cannot use a microphone. Connect one, and allow it in the browser’s settings for this page.
files-play = Play the voice message
files-pause = Pause
files-position = Position in the voice message
error-file_too_large = This file is too large. Iris sends files of up to 100 MiB.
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&(Xt=si(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var ec="iris.language";function ai(){try{let t=localStorage.getItem(ec);return t===null||t==="system"?"system":Dr([t])}catch{return"system"}}function tc(){let t=ai();return t==="system"?Dr(navigator.languages):t}function nc(t){localStorage.setItem(ec,t),location.reload()}await Ql(tc());document.documentElement.lang=we();var G,sc,ui,ot,li,Fr,ic,jr,ac,di,ci,Ag,Rn=Symbol.for("pv"),Ur={},Kr=[],Cg=/^m(i|n|o|s|text|space)$/,fi=Array.isArray,mi=Kr.slice,Pt=Object.assign;function St(t){t&&t.parentNode&&t.remove()}function Wr(t,e,n){var r,o,i,l={},c=arguments.length;for(i in e)i=="key"?r=e[i]:i=="ref"&&typeof t!="function"?o=e[i]:l[i]=e[i];return c>2&&(l.children=c>3?mi.call(arguments,2):n),In(t,l,r,o,null)}function In(t,e,n,r,o){var i={type:t,props:e,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Rn,__v:o||++sc,__i:-1,__u:0};return!o&&G.vnode&&G.vnode(i),i}function O(t){return t.children}function st(t,e){this.props=t,this.context=e,this.__g=0}function it(t,e){if(e==null)return t.__&&it(t.__,t.__i+1);for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;return typeof t.type!="function"||t.props.__P?null:it(t)}function Og(t){var e,n=t.__v,r=n.__e,o=[],i=[],l=t.__P;l&&((e=Pt({constructor:Rn},n)).__v=n.__v+1,G.vnode&&G.vnode(e),pi(l,e,n,t.__n,l.namespaceURI,32&n.__u?[r]:null,o,r||it(n),32&n.__u,i),e.__v=n.__v,e.__.__k[e.__i]=e,mc(o,e,i),n.__=n.__e=null,e.__e!=r&&lc(e))}function lc(t){if((t=t.__)&&t.__c&&!t.props.__P)return t.__e=null,t.__k.some(function(e){return e&&(t.__e=e.__e)}),lc(t)}function rc(t){(8&t.__g||(t.__g|=8,ot.push(t),Fr++))&&li==G.debounceRendering||((li=G.debounceRendering)||queueMicrotask)(cc)}function cc(){try{for(var t,e=1;ot.length;)ot.length>e&&ot.sort(ic),t=ot.shift(),e=ot.length,8&t.__g&&Og(t)}finally{(Fr=ot.length)&&(li||queueMicrotask)(cc)}}function uc(t,e,n,r,o,i,l,c,u,d,f){var m,h,p,v,k,_,M=r.__k||Kr,C=e.length;for(u=Tg(n,e,M,u,C),m=0;m<C;m++)(p=n.__k[m])!=null&&(h=~p.__i&&M[p.__i]||Ur,p.__i=m,_=pi(t,p,h,o,i,l,c,u,d,f),v=p.__e,(h.ref!=p.ref||8&h.__u)&&(h.ref&&hi(h.ref,null,p,h),p.ref&&f.push(p.ref,p.__c||v,p)),k=k||v,4&p.__u?(u=dc(p,u,t,!h.__v),h.__e&&(h.__e=null)):typeof p.type=="function"&&_!==void 0?u=_:v&&(u=v.nextSibling),p.__u&=-21);return n.__e=k,u}function Tg(t,e,n,r,o){var i,l,c,u,d,f,m,h,p,v=n.length,k=v,_=0,M=0,C=t.__k=Array(o);for(i=0;i<o;i++)(l=e[i])!=null&&typeof l!="boolean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=C[i]=In(null,l):fi(l)?l=C[i]=In(O,{children:l}):l.constructor===Rn&&l.__b?l=C[i]=In(l.type,l.props,l.key,l.ref,l.__v):C[i]=l,u=i+_,l.__=t,l.__b=t.__b+1,c=null,~(d=l.__i=Mg(l,n,u,k))&&(k--,(c=n[d])&&(c.__u|=2)),c&&c.__v?(l.__u|=16,d==u-1?_--:d==u+1?_++:d!=u&&(d>u?_--:_++,M=1)):(~d||(o>v?_--:o<v&&_++),typeof l.type!="function"&&(l.__u|=4))):C[i]=null;if(M){for(f=[],m=[],i=0;i<o;i++)if((l=C[i])&&16&l.__u){for(_=0,h=f.length;_<h;)f[p=_+h>>1]<l.__i?_=p+1:h=p;f[_]=l.__i,m[i]=_+1}for(_=f.length;i--;)m[i]&&(m[i]==_?_--:C[i].__u|=4)}if(k)for(i=0;i<v;i++)!(c=n[i])||2&c.__u||(c.__e==r&&(r=it(c)),gi(c,c));return r}function dc(t,e,n,r){var o,i,l,c;if(typeof t.type=="function"){if(t.props.__P)return e;if(o=t.__k)for(i=0;i<o.length;i++)o[i]&&(o[i].__=t,e=dc(o[i],e,n,!1));return e}for(e&&!e.parentNode&&(e=it(t))&&!e.parentNode&&(e=null),l=t.__e,c=e;c&&c.nodeType==8;)c=c.nextSibling;for(l!=c&&(!r&&n.moveBefore&&l.parentNode?n.moveBefore(l,e):n.insertBefore(l,e||null)),e=l;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function Mg(t,e,n,r){var o,i=t.key,l=t.type,c=e[n],u=c&&!(2&c.__u);if(c===null&&i==null||u&&i==c.key&&l==c.type)return n;if(r>(u?1:0)){for(o=n-1;o>=0;o--)if((c=e[o])&&!(2&c.__u)&&i==c.key&&l==c.type)return o;for(o=n+1;o<e.length;o++)if((c=e[o])&&!(2&c.__u)&&i==c.key&&l==c.type)return o}return-1}function oc(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function Lr(t,e,n,r,o){var i,l;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof r=="string"&&(t.style.cssText=r=""),r)for(e in r)n&&e in n||oc(t.style,e);if(n)for(e in n)r&&n[e]==r[e]||oc(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),typeof r!="function"&&(r=null),(t.__e||(t.__e={}))[e]=n,n&&r||(l=ci[e]||(ci[e]=Ig(e)),(t.__a||(t.__a={}))[e]=di,i=e!=(e=e.replace(ac,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,l,i):t.removeEventListener(e,l,i));else{if(o=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function Ig(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[jr]==null)e[jr]=di++;else if(e[jr]<this.__a[t])return;return n(G.event?G.event(e):e)}}}function pi(t,e,n,r,o,i,l,c,u,d){var f,m,h,p,v,k,_,M,C,L,F,R,B,E,W,S,y,I,X=e.type;if(e.constructor!==Rn)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(e.__u|=u,m=i=[],f.nodeType==8?c=Br(f,i):i.push(f),c=i[0]||c),(f=G.__b)&&f(e);e:if(typeof X=="function"){h=l.length;try{if(M=e.props,C=(f=X.prototype)&&f.render,L=(f=X.contextType)&&r[f.__c],F=f?L?L.props.value:f.__:r,(p=n.__c)?(e.__c=p,2&p.__g&&(p.__g|=1)):(C?e.__c=p=new X(M,F):(e.__c=p=new st(M,F),p.constructor=X,p.render=Ng),L&&L.sub(p),p.state||(p.state={}),p.__n=r,p.__g|=8,p.__h=[],p.__k=[]),C&&(p.__s||(p.__s=p.state),X.getDerivedStateFromProps&&(p.__s==p.state&&(p.__s=Pt({},p.__s)),Pt(p.__s,X.getDerivedStateFromProps(M,p.__s)))),v=p.props,k=p.state,p.__v=e,n.__c){if(M!==v&&C&&!X.getDerivedStateFromProps&&p.componentWillReceiveProps&&p.componentWillReceiveProps(M,F),e.__v==n.__v&&!(8&p.__g)||!(4&p.__g)&&p.shouldComponentUpdate&&p.shouldComponentUpdate(M,p.__s,F)===!1){e.__v!=n.__v&&(p.props=M,p.state=p.__s,p.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(te){te&&(te.__=e)}),Kr.push.apply(p.__h,p.__k),p.__k=[],p.__h.length&&l.push(p),c=it(n);break e}p.componentWillUpdate&&p.componentWillUpdate(M,p.__s,F),C&&p.componentDidUpdate&&p.__h.push(function(){p.componentDidUpdate(v,k,_)})}else C&&!X.getDerivedStateFromProps&&p.componentWillMount&&p.componentWillMount(),C&&p.componentDidMount&&p.__h.push(p.componentDidMount);p.context=F,p.props=M,p.__P=t,p.__g&=-5,R=G.__r,B=C?25:0;do p.__g&=-9,R&&R(e),f=p.render(p.props,p.state=p.__s,p.context);while(8&p.__g&&++B<25);C&&(Kr.push.apply(p.__h,p.__k),p.__k=[]),p.state=p.__s,p.getChildContext&&(r=Pt({},r,p.getChildContext())),C&&n.__c&&p.getSnapshotBeforeUpdate&&(_=p.getSnapshotBeforeUpdate(v,k)),E=f&&f.type===O&&f.key==null?f.props.children:f,M.__P&&(f=c,o=(t=M.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=t&&(n.__k.some(function(te){te&&gi(te,te)}),n.__k=null),c=n.__k?it(n,0):null),c=uc(t,fi(E)?E:[E],e,n,r,o,i,l,c,u,d),M.__P&&(e.__e=null,c=f),e.__u&=-161,m&&m.some(St),p.__h.length&&l.push(p),1&p.__g&&(p.__g&=-4)}catch(te){if(l.length=h,e.__v=null,u||i)if(te&&te.then){if(e.__u|=128|u,i){for(~(y=i.indexOf(c||void 0))||(y=i.length);(I=i[y-1])&&I.nodeType==8;)y--;for(;y<i.length;y++)if(I=i[y])if(i[y]=null,W){if(I==S)break}else{if(I.nodeType!=8)break;I.data.startsWith("$s")&&(S=Br(W=I))}}if(!W){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;W=c}(f=Br(W=e.__c.__z||(e.__c.__z=W)))?(e.__e=W,c=f):e.__e=c,c=c&&c.nextSibling}else i&&i.some(St);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),te&&te.then||fc(e),G.__e(te,e,n)}}else c=e.__e=Rg(n.__e,e,n,r,o,i,l,u,d,t);return(f=G.diffed)&&f(e),c}function Br(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function fc(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(fc))}function mc(t,e,n){for(var r=0;r<n.length;)hi(n[r++],n[r++],n[r++]);G.__c&&G.__c(e,t),t.some(function(o){try{t=o.__h,o.__h=[],t.some(function(i){i.call(o)})}catch(i){G.__e(i,o.__v)}})}function Rg(t,e,n,r,o,i,l,c,u,d){var f,m,h,p,v,k,_,M,C=n.props||Ur,L=e.props,F=e.type;if(F=="svg"?o="http://www.w3.org/2000/svg":F=="math"?o="http://www.w3.org/1998/Math/MathML":o||(o="http://www.w3.org/1999/xhtml"),i){for(f=0;f<i.length;f++)if((v=i[f])&&(F?v.localName==F:v.nodeType==3)){t=v,i[f]=null;break}}if(!t){if(M=d.ownerDocument||document,!F)return M.createTextNode(L);t=M.createElementNS(o,F,L.is?L:d),c&&(G.__m&&G.__m(e,i),c=!1),i=null}if(F){if(d=F=="template"&&t.content||t,i=F=="textarea"&&L.defaultValue!=null?null:i&&mi.call(d.childNodes),!c&&i)for(C={},f=0;f<t.attributes.length;f++)C[(v=t.attributes[f]).name]=v.value;for(f in C)v=C[f],f=="dangerouslySetInnerHTML"?h=v:f=="children"||f in L||f=="value"&&"defaultValue"in L||f=="checked"&&"defaultChecked"in L||Lr(t,f,null,v,o);for(f in L)v=L[f],f=="children"?p=v:f=="dangerouslySetInnerHTML"?m=v:f=="value"?k=v:f=="checked"?_=v:c&&typeof v!="function"||C[f]===v||Lr(t,f,v,C[f],o);m?(c||h&&(m.__html==h.__html||m.__html==t.innerHTML)||(t.innerHTML=m.__html),e.__k=[]):(h&&(t.textContent=""),(F=="foreignObject"||o=="http://www.w3.org/1998/Math/MathML"&&Cg.test(F))&&(o="http://www.w3.org/1999/xhtml"),uc(d,fi(p)?p:[p],e,n,r,o,i,l,i?i[0]:n.__k&&it(n,0),c,u),i&&i.some(St)),c&&F!="textarea"||(f="value",F=="progress"&&k==null?t.removeAttribute(f):k==null||k===t[f]&&(F!="progress"||k)||Lr(t,f,k,C[f],o),f="checked",_!=null&&_!=t[f]&&Lr(t,f,_,C[f],o))}else C===L||c&&t.data==L||(t.data=L);return t}function hi(t,e,n,r){try{typeof t=="function"?e?e.__x=t(e)||1:r&&(r=r.__c||r.__e)&&(e=r.__x)&&(r.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(o){G.__e(o,n)}}function gi(t,e,n){var r,o,i,l;if(G.unmount&&G.unmount(t),!(r=t.ref)||r.current&&r.current!=t.__e||hi(r,null,e,t),r=t.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(c){G.__e(c,e)}r.__P=r.__n=null}if(r=t.__k)for(l=0;l<r.length;l++)r[l]&&gi(r[l],e,typeof t.type!="function"||n&&!t.props.__P);!n&&(r=t.__c)&&(r=r.__z)&&(o=Br(r,i=[]))&&(r==t.__e&&i.some(St),St(o),St(r)),n||St(t.__e),t.__e=t.__c=t.__=null}function Ng(t,e,n){return this.constructor(t,n)}function pc(t,e){var n,r,o,i;G.__&&G.__(t,e),e.nodeType==9&&(e=e.documentElement),r=(n=t&&32&t.__u)?null:e.__k,e.__k=In(O,{children:[t]}),o=[],i=[],pi(e,e.__k,r||Ur,Ur,e.namespaceURI,r?null:e.firstChild?mi.call(e.childNodes):null,o,r?r.__e:e.firstChild,n,i),mc(o,e.__k,i),e.__k.props.children=null}G={__e:function(t,e,n,r){for(var o,i,l;e=e.__;)if((o=e.__c)&&!(1&o.__g)){o.__g|=4;try{if((l=(i=o.constructor)&&i.getDerivedStateFromError)&&o.setState(i.getDerivedStateFromError(t)),o.componentDidCatch&&(o.componentDidCatch(t,r||{}),l=1),l&&8&o.__g)return void(o.__g|=2)}catch(c){t=c}}throw Fr=0,t}},sc=0,ui=function(t){return t!=null&&t.constructor===Rn},st.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=Pt({},this.state)),typeof t=="function"&&(t=t(Pt({},n),this.props)),t&&(Pt(n,t),this.__v&&(e&&this.__k.push(e),rc(this)))},st.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),rc(this))},st.prototype.render=O,ot=[],Fr=0,ic=function(t,e){return t.__v.__b-e.__v.__b},jr=Symbol(),ac=/(PointerCapture)$|Capture$/i,di=0,ci={},Ag=0;var xt,ie,yi,hc,vi=Object.is,$r=0,Pc=[],bi=[],se=G,gc=se.__b,yc=se.__r,vc=se.diffed,bc=se.__c,wc=se.unmount,_c=se.__;function Dn(t,e){se.__h&&se.__h(ie,t,$r||e),$r=0;var n=ie.__H||(ie.__H={__:[],__h:[]});return t>=n.__.length&&n.__.push({}),n.__[t]}function g(t){return $r=1,Dg(xc,t)}function Dg(t,e,n){var r=Dn(xt++,2);if(r.t=t,!r.__c&&(r.__=[n?n(e):xc(void 0,e),function(i){var l=(r.__N||r.__)[0],c=r.t(l,i);vi(l,c)||(r.__N=[c,r.__[1]],r.__c.setState({}))}],r.__c=ie,!ie.__f)){ie.__f=!0;var o=ie.shouldComponentUpdate;ie.shouldComponentUpdate=function(i,l,c){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(function(h){h.__N&&(d=!0,vi(h.__[0],h.__N[0])||(f=!0))}),o){var m=o.call(this,i,l,c);return d?m||f:m}return!d||f}}return r.__}function T(t,e){var n=Dn(xt++,3);!se.__s&&_i(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,ie.__H.__h.push(n))}function ue(t,e){var n=Dn(xt++,4);!se.__s&&_i(n.__H,e)&&(n.__P=!1,n.__=t,n.u=e,ie.__h.push(n))}function $(t){return $r=5,zt(function(){return{current:t}},[])}function zt(t,e){var n=Dn(xt++,7);return _i(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function qr(){var t=Dn(xt++,11);if(!t.__){for(var e=ie.__v;!e.__m&&e.__;)e=e.__;var n=e.__m||(e.__m=[0,0]);t.__="P"+n[0]+"-"+n[1]++}return t.__}function Lg(){var t;do{for(;t=bi.shift();)try{Nn(t)}catch(n){se.__e(n,{__:(t=t.__P)&&t.__v})}for(;t=Pc.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(Nn),e.__h.some(wi),e.__h=[]}catch(n){e.__h=[],se.__e(n,t.__v)}}}while(bi.length)}se.__b=function(t){ie=null,gc&&gc(t)},se.__=function(t,e){t&&e.__k&&e.__k.__m&&(t.__m=e.__k.__m),_c&&_c(t,e)},se.__r=function(t){yc&&yc(t),xt=0;var e=(ie=t.__c).__H;e&&(yi==ie?ie.__h=[]:(e.__h.some(Nn),e.__h.some(wi),xt=0),e.__h=[],e.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})),yi=ie},se.diffed=function(t){vc&&vc(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&Sc(Pc.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),yi=ie=null},se.__c=function(t,e){e.some(function(n){try{n.__h.some(Nn),n.__h=n.__h.filter(function(r){return!r.__||wi(r)})}catch(r){n.__h=[function(){throw r}]}}),bc&&bc(t,e)},se.unmount=function(t){wc&&wc(t);var e,n,r=t.__c;r&&r.__H&&(r.__H.__.some(function(o){try{if(o.__P&&o.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}o.__P=n,Sc(bi.push(o))}else Nn(o)}catch(i){e=i}}),r.__H=void 0,e&&se.__e(e,r.__v))};var kc=typeof requestAnimationFrame=="function";function jg(t){var e,n=function(){clearTimeout(r),kc&&cancelAnimationFrame(e),setTimeout(t)},r=setTimeout(n,35);kc&&(e=requestAnimationFrame(n))}function Sc(t){t!=1&&hc==se.requestAnimationFrame||((hc=se.requestAnimationFrame)||jg)(Lg)}function Nn(t){var e=ie,n=t.__c;typeof n=="function"&&(t.__c=void 0,n()),ie=e}function wi(t){var e=ie;t.__c=t.__(),ie=e}function _i(t,e){return!t||t.length!=e.length||e.some(function(n,r){return!vi(n,t[r])})}function xc(t,e){return typeof e=="function"?e(t):e}var Bg=Symbol.for("preact-signals");function Gr(){if(Je>1)Je--;else{var t,e=!1;for((function(){var o=Xr;for(Xr=void 0;o!==void 0;){var i=o.S;if(i.v===o.v)for(var l=i.t;l!==void 0;l=l.x)l.i===o.i&&(l.i=i.i);o=o.o}})();jn!==void 0;){var n=jn;for(jn=void 0,Hr++;n!==void 0;){var r=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&Ac(n))try{n.c()}catch(o){e||(t=o,e=!0)}n=r}}if(Hr=0,Je--,e)throw t}}function me(t){if(Je>0)return t();ki=++Fg,Je++;try{return t()}finally{Gr()}}var Ln,ne=void 0;function at(t){var e=ne,n=Ln;ne=void 0,Ln=void 0;try{return t()}finally{ne=e,Ln=n}}var jn=void 0,Je=0,Hr=0,Fg=0,ki=0,Xr=void 0,zr=0;function Ec(t){if(ne!==void 0){var e=t.n;if(e===void 0||e.t!==ne)return e={i:0,S:t,p:ne.s,n:void 0,t:ne,e:void 0,x:void 0,r:e},ne.s!==void 0&&(ne.s.n=e),ne.s=e,t.n=e,32&ne.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=ne.s,e.n=void 0,ne.s.n=e,ne.s=e),e}}function de(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}de.prototype.brand=Bg;de.prototype.h=function(){return!0};de.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:at(function(){var r;(r=e.W)==null||r.call(e)}))};de.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,r=t.x;n!==void 0&&(n.x=r,t.e=void 0),r!==void 0&&(r.e=n,t.x=void 0),t===this.t&&(this.t=r,r===void 0&&at(function(){var o;(o=e.Z)==null||o.call(e)}))}};de.prototype.subscribe=function(t){var e=this;return ae(function(){var n=e.value;at(function(){return t(n)})},{name:"sub"})};de.prototype.valueOf=function(){return this.value};de.prototype.toString=function(){return this.value+""};de.prototype.toJSON=function(){return this.value};de.prototype.peek=function(){var t=this;return at(function(){return t.value})};Object.defineProperty(de.prototype,"value",{get:function(){var t=Ec(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(Hr>100)throw new Error("Cycle detected");(function(n){Je!==0&&Hr===0&&n.l!==ki&&(n.l=ki,Xr={S:n,v:n.v,i:n.i,o:Xr})})(this),this.v=t,this.i++,zr++,Je++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Gr()}}}});function w(t,e){return new de(t,e)}function Ac(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function Cc(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function Oc(t){for(var e=t.s,n=void 0;e!==void 0;){var r=e.p;e.i===-1?(e.S.U(e),r!==void 0&&(r.n=e.n),e.n!==void 0&&(e.n.p=r)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=r}t.s=n}function Et(t,e){de.call(this,void 0,e),this.x=t,this.s=void 0,this.g=zr-1,this.f=4}Et.prototype=new de;Et.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===zr))return!0;if(this.g=zr,this.f|=1,this.i>0&&!Ac(this))return this.f&=-2,!0;var t=ne;try{Cc(this),ne=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return ne=t,Oc(this),this.f&=-2,!0};Et.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}de.prototype.S.call(this,t)};Et.prototype.U=function(t){if(this.t!==void 0&&(de.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};Et.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Et.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=Ec(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function q(t,e){return new Et(t,e)}function Tc(t){var e=t.j;if(t.j=void 0,typeof e=="function"){Je++;var n=ne;ne=void 0;try{e()}catch(r){throw t.f&=-2,t.f|=8,Si(t),r}finally{ne=n,Gr()}}}function Si(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.x=void 0,t.s=void 0,Tc(t)}function Ug(t){if(ne!==this)throw new Error("Out-of-order effect");Oc(this),ne=t,this.f&=-2;try{8&this.f&&Si(this)}finally{Gr()}}function Gt(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,Ln&&Ln.push(this)}Gt.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};Gt.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,Tc(this),Cc(this),Je++;var t=ne;return ne=this,Ug.bind(this,t)};Gt.prototype.N=function(){2&this.f||(this.f|=2,this.u=jn,jn=this)};Gt.prototype.d=function(){this.f|=8,1&this.f||Si(this)};Gt.prototype.dispose=function(){this.d()};function ae(t,e){var n=new Gt(t,e);try{n.c()}catch(o){throw n.d(),o}var r=n.d.bind(n);return r[Symbol.dispose]=r,r}var Mc,Vr,Jr,Kg=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var Ic=[];ae(function(){Mc=this.N})();function Jt(t,e){G[t]=e.bind(null,G[t]||function(){})}function Bn(t){if(Jr){var e=Jr;Jr=void 0,e()}Jr=t&&t.S()}function Rc(t){var e=this,n=t.data,r=$g(n);r.name="ReactiveDom",r.value=n;var o=zt(function(){for(var c=e,u=e.__v;u=u.__;)if(u.__c){u.__c.__$f|=4;break}var d=q(function(){var p=r.value.value;return p===0?0:p===!0?"":p||""}),f=q(function(){return!Array.isArray(d.value)&&!ui(d.value)}),m=ae(function(){if(this.N=Nc,f.value){var p=d.value;c.__v&&c.__v.__e&&c.__v.__e.nodeType===3&&(c.__v.__e.data=p)}}),h=e.__$u.d;return e.__$u.d=function(){m(),h.call(this)},[f,d]},[]),i=o[0],l=o[1];return i.value?l.peek():l.value}Rc.displayName="ReactiveTextNode";Object.defineProperties(de.prototype,{constructor:{configurable:!0,value:Wr(O,null).constructor},type:{configurable:!0,value:Rc},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});Jt("__b",function(t,e){if(Bn(),Vr=void 0,typeof e.type=="string"){var n,r=e.props;for(var o in r)if(o!=="children"){var i=r[o];i instanceof de&&(n||(e.__np=n={}),n[o]=i,r[o]=i.peek())}}t(e)});Jt("__r",function(t,e){if(t(e),e.type!==O){Bn();var n,r=e.__c;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=(function(o,i){var l;return ae(function(){l=this},{name:i}),l.c=o,l})((function(o){return function(){var i;Kg&&((i=this.y)==null||i.call(this)),o.__$f|=1,o.setState({})}})(r),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Vr=r,Bn(n)}});Jt("__e",function(t,e,n,r){Bn(),Vr=void 0,t(e,n,r)});Jt("diffed",function(t,e){Bn(),Vr=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var r=e.__np,o=e.props,i=n.U;if(i)for(var l in i){var c=i[l];c===void 0||r&&l in r||(c.d(),i[l]=void 0)}if(r){i||(i={},n.U=i);for(var u in r){var d=i[u],f=r[u];d===void 0?(d=Wg(n,u,f,o),i[u]=d):d.o(f,o)}}}t(e)});function Wg(t,e,n,r){var o=e in t&&t.ownerSVGElement===void 0,i=w(n);return{o:function(l,c){i.value=l,r=c},d:ae(function(){this.N=Nc;var l=i.value.value;r[e]!==l&&(r[e]=l,o?t[e]=l:l!=null&&(l!==!1||e[4]==="-")?t.setAttribute(e,l):t.removeAttribute(e))})}}Jt("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var r=n.U;if(r){n.U=void 0;for(var o in r){var i=r[o];i&&i.d()}}}var l=e.__np;if(l){var c=e.props;for(var u in l)c[u]=l[u]}e.__np=void 0}else{var d=e.__c;if(d){d.__$f|=8;var f=d.__$u;f&&(d.__$u=void 0,f.d())}}t(e)});Jt("__h",function(t,e,n,r){r<3&&(e.__$f|=2),t(e,n,r)});st.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,r=n&&n.s!==void 0;for(var o in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(r||i||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var l in t)if(l!=="__source"&&t[l]!==this.props[l])return!0;for(var c in this.props)if(!(c in t))return!0;return!1};function $g(t,e){return zt(function(){return w(t,e)},[])}var qg=function(t){queueMicrotask(function(){queueMicrotask(t)})};function Hg(){me(function(){for(var t;t=Ic.shift();)Mc.call(t)})}function Nc(){Ic.push(this)===1&&(G.requestAnimationFrame||qg)(Hg)}function ge(t){return kt(`error-${t}`)?a(`error-${t}`):a("error-unknown")}function Be(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function re(t){let e=Be(t);return kt(`error-${e}`)||console.error("iris:",t),ge(e)}function V(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var U=class extends Error{constructor(n,r,o={}){super(r);this.code=n;this.fields=o}code;fields};function lt(t){return t instanceof U?t.message:re(t)}var Xg=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],zg=["name","title","label","taken_by"],Pi;function Dc(t){Pi=t}async function j(t,e){let n="user"in e&&e.user===Pi?.user?Pi:void 0,r=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json",...n&&{Authorization:`Bearer ${await n.token()}`}},body:JSON.stringify({device:n?.device,...e}),referrerPolicy:"same-origin"}).catch(()=>{}),o=await r?.text().then(Jg).catch(()=>{});if(r?.ok&&o)return o;let i=o?.code??"unavailable";throw new U(i,Gg(i,o?.detail),{...o})}function Gg(t,e){return kt(`api-${t}`)?a(`api-${t}`):Xg.includes(t)||e===void 0?ge(t):e}function Jg(t){return JSON.parse(t,(e,n)=>zg.includes(e)&&typeof n=="string"?V(n):n)}var Yr=w({address:null,former_addresses:[]}),Oe=q(()=>{let{address:t,former_addresses:e}=Yr.value;if(!(t===null||Lc(t)))return e.some(Lc)?t:void 0}),xi=q(()=>Oe.value===void 0?Yr.value.former_addresses.filter(t=>t!==location.host):[]);async function jc(){if(location.protocol!=="https:")return;let t=await j("organisation",{}).catch(()=>({}));Yr.value={...Yr.value,...t}}function Vt(){return Oe.value===void 0?location.origin:`https://${Oe.value}`}function Lc(t){return t.split(":")[0]===location.hostname}var Vg=new TextEncoder().encode("0123456789abcdef");function Zr(t){return Array.from(atob(t),e=>e.charCodeAt(0).toString(16).padStart(2,"0")).join("")}function Bc(t){return btoa(t.replace(/../g,e=>String.fromCharCode(Number.parseInt(e,16))))}function Yt(t){let e=n=>{let r=t.charCodeAt(n);return(r&15)+9*(r>>6)};return new Uint8Array(t.length/2).map((n,r)=>16*e(2*r)+e(2*r+1))}function Zt(t){let e=n=>(t[n>>1]??0)>>(n%2===0?4:0)&15;return new TextDecoder().decode(new Uint8Array(2*t.length).map((n,r)=>Vg[e(r)]??0))}var A=class t extends Error{constructor(n,r,o=!1,i=0){super(r);this.code=n;this.retryable=o;this.retryAfterMs=i;this.name="IrisError"}code;retryable;retryAfterMs;static refused(n){let{name:r,reason:o=r.replaceAll("_"," "),retryable:i,retry_after_ms:l}=n;return new t(r,o,i,l)}static from(n){return new t(n.code,n.message,n.retryable,n.retryAfterMs)}plain(){let{code:n,message:r,retryable:o,retryAfterMs:i}=this;return{code:n,message:r,retryable:o,retryAfterMs:i}}},Fn=class extends A{constructor(e){super("token_revoked",`the server refuses the API key: ${e}`)}};function xe(t){return t instanceof A?t:new A("bad_command",t instanceof Error?t.message:String(t))}function D(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(new A("database_failed",t.error?.message??"failed"))})}function Fe(t){return new Promise((e,n)=>{t.oncomplete=()=>e(),t.onabort=()=>n(new A("database_failed",t.error?.message??"aborted"))})}function Qr(t){try{t.abort()}catch{}}function Fc(t,e){e.type==="put_row"?t.put(Yt(e.row),e.key):e.type==="delete_row"?t.delete(e.key):e.start<e.end&&t.delete(IDBKeyRange.bound(e.start,e.end,!1,!0))}async function Uc(t,{start:e,end:n,limit:r,is_descending:o}){let i=u=>IDBKeyRange.bound(u,n,!1,!0);if(!o)return D(t.getAll(i(e),r));let l=t.openKeyCursor(i(e),"prev"),c=await D(l);return c?(r>1&&(c.advance(r-1),c=await D(l)),(await D(t.getAll(i(c?.key??e)))).reverse()):[]}function Kc(t){let e=new Uint8Array(t.flat().reduce((r,o)=>r+o.length,4*t.length)),n=0;for(let r of t){new DataView(e.buffer).setUint32(n,r.length),n+=4;for(let o of r)e.set(o,n),n+=o.length}return e}var en=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Wc.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_machine_free(e,0)}addEntropy(e){let n=Ue(e,b.__wbindgen_malloc),r=Y,o=b.machine_addEntropy(this.__wbg_ptr,n,r);if(o[1])throw Me(o[0])}command(e,n,r){let o,i;try{let l=+n,c=+r,u=_e(e,b.__wbindgen_malloc,b.__wbindgen_realloc),d=Y,f=b.machine_command(this.__wbg_ptr,u,d,l,c);return o=f[0],i=f[1],Te(f[0],f[1])}finally{b.__wbindgen_free(o,i,1)}}connected(e,n,r){let o=+n,i=+r,l=_e(e,b.__wbindgen_malloc,b.__wbindgen_realloc),c=Y;b.machine_connected(this.__wbg_ptr,l,c,o,i)}deadline(){let e=b.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){b.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){b.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=_e(e,b.__wbindgen_malloc,b.__wbindgen_realloc),r=Y,o=b.machine_handled(this.__wbg_ptr,n,r);if(o[1])throw Me(o[0])}isIdle(){return b.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return b.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return b.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let r=b.machine_losses(this.__wbg_ptr);return e=r[0],n=r[1],Te(r[0],r[1])}finally{b.__wbindgen_free(e,n,1)}}constructor(e,n,r,o,i,l){let c=BigInt.asIntN(64,o),u,d,f,m,h,p,v,k,_,M;try{u=_e(e,b.__wbindgen_malloc,b.__wbindgen_realloc),d=Y,f=_e(n,b.__wbindgen_malloc,b.__wbindgen_realloc),m=Y,h=_e(r,b.__wbindgen_malloc,b.__wbindgen_realloc),p=Y,v=ey(i)?0:_e(i,b.__wbindgen_malloc,b.__wbindgen_realloc),k=Y,_=Ue(l,b.__wbindgen_malloc),M=Y}catch(L){throw _&&b.__wbindgen_free(_,M*1,1),v&&b.__wbindgen_free(v,k*1,1),h&&b.__wbindgen_free(h,p*1,1),f&&b.__wbindgen_free(f,m*1,1),u&&b.__wbindgen_free(u,d*1,1),L}let C=b.machine_new(u,d,f,m,h,p,c,v,k,_,M);if(C[2])throw Me(C[1]);return this.__wbg_ptr=C[0],Wc.register(this,this.__wbg_ptr,this),this}probe(e,n){b.machine_probe(this.__wbg_ptr,e,n)}received(e,n,r){let o=+n,i=+r,l=Ue(e,b.__wbindgen_malloc),c=Y;b.machine_received(this.__wbg_ptr,l,c,o,i)}stored(e,n,r,o,i){let l=+e,c,u,d,f,m,h,p,v;try{c=ty(n,b.__wbindgen_malloc),u=Y,d=_e(r,b.__wbindgen_malloc,b.__wbindgen_realloc),f=Y,m=Ue(o,b.__wbindgen_malloc),h=Y,p=_e(i,b.__wbindgen_malloc,b.__wbindgen_realloc),v=Y}catch(_){throw p&&b.__wbindgen_free(p,v*1,1),m&&b.__wbindgen_free(m,h*1,1),d&&b.__wbindgen_free(d,f*1,1),c&&b.__wbindgen_free(c,u*8,8),_}let k=b.machine_stored(this.__wbg_ptr,l,c,u,d,f,m,h,p,v);if(k[1])throw Me(k[0])}transmit(){let e=b.machine_transmit(this.__wbg_ptr);var n=to(e[0],e[1]).slice();return b.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let r,o;try{let i=b.machine_turn(this.__wbg_ptr,e,n);return r=i[0],o=i[1],Te(i[0],i[1])}finally{b.__wbindgen_free(r,o,1)}}unsettled(){return b.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(en.prototype[Symbol.dispose]=en.prototype.free);var Ct=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,$c.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_opener_free(e,0)}finish(){let e=b.opener_finish(this.__wbg_ptr);if(e[1])throw Me(e[0])}constructor(e){let n=_e(e,b.__wbindgen_malloc,b.__wbindgen_realloc),r=Y,o=b.opener_new(n,r);if(o[2])throw Me(o[1]);return this.__wbg_ptr=o[0],$c.register(this,this.__wbg_ptr,this),this}open(e){let n=Ue(e,b.__wbindgen_malloc),r=Y,o=b.opener_open(this.__wbg_ptr,n,r);if(o[3])throw Me(o[2]);var i=to(o[0],o[1]).slice();return b.__wbindgen_free(o[0],o[1]*1,1),i}parts(){return b.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(Ct.prototype[Symbol.dispose]=Ct.prototype.free);var tn=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,qc.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_sealer_free(e,0)}finish(e,n){let r,o;try{let c,u,d,f;try{c=_e(e,b.__wbindgen_malloc,b.__wbindgen_realloc),u=Y,d=_e(n,b.__wbindgen_malloc,b.__wbindgen_realloc),f=Y}catch(h){throw d&&b.__wbindgen_free(d,f*1,1),c&&b.__wbindgen_free(c,u*1,1),h}let m=b.sealer_finish(this.__wbg_ptr,c,u,d,f);var i=m[0],l=m[1];if(m[3])throw i=0,l=0,Me(m[2]);return r=i,o=l,Te(i,l)}finally{b.__wbindgen_free(r,o,1)}}id(){let e,n;try{let i=b.sealer_id(this.__wbg_ptr);var r=i[0],o=i[1];if(i[3])throw r=0,o=0,Me(i[2]);return e=r,n=o,Te(r,o)}finally{b.__wbindgen_free(e,n,1)}}constructor(e,n){let r=+n,o=Ue(e,b.__wbindgen_malloc),i=Y,l=b.sealer_new(o,i,r);if(l[2])throw Me(l[1]);return this.__wbg_ptr=l[0],qc.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=b.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=Ue(e,b.__wbindgen_malloc),r=Y,o=b.sealer_seal(this.__wbg_ptr,n,r);if(o[3])throw Me(o[2]);var i=to(o[0],o[1]).slice();return b.__wbindgen_free(o[0],o[1]*1,1),i}};Symbol.dispose&&(tn.prototype[Symbol.dispose]=tn.prototype.free);function Hc(t){let e=_e(t,b.__wbindgen_malloc,b.__wbindgen_realloc),n=Y,r=b.check(e,n),o;return r[0]!==0&&(o=Te(r[0],r[1]),b.__wbindgen_free(r[0],r[1]*1,1)),o}function Xc(){let t=b.commands();var e=Zg(t[0],t[1]);return b.__wbindgen_free(t[0],t[1]*4,4),e}function Ci(){return b.fileBytesMax()}function zc(t){let e=Ue(t,b.__wbindgen_malloc),n=Y;return b.isMedia(e,n)!==0}function Oi(t,e){let n,r;try{let o,i,l,c;try{o=Ue(t,b.__wbindgen_malloc),i=Y,l=_e(e,b.__wbindgen_malloc,b.__wbindgen_realloc),c=Y}catch(d){throw l&&b.__wbindgen_free(l,c*1,1),o&&b.__wbindgen_free(o,i*1,1),d}let u=b.safeMediaType(o,i,l,c);return n=u[0],r=u[1],Te(u[0],u[1])}finally{b.__wbindgen_free(n,r,1)}}function Gc(){return b.signatureBytes()>>>0}function Jc(t){let e=Ue(t,b.__wbindgen_malloc),n=Y,r=b.withoutMetadata(e,n),o;return r[0]!==0&&(o=to(r[0],r[1]).slice(),b.__wbindgen_free(r[0],r[1]*1,1)),o}function Yg(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_4c88d8bf264fd984:function(e,n){throw new Error(Te(e,n))},__wbg_call_c84ca2ed0cdfeda3:function(e,n,r,o,i){let l=String.prototype.normalize.call(Te(n,r),Te(o,i)),c=_e(l,b.__wbindgen_malloc,b.__wbindgen_realloc),u=Y;Ai().setInt32((e>>>0)+4,u,!0),Ai().setInt32((e>>>0)+0,c,!0)},__wbindgen_generic_0000000000000001:function(e,n){return Te(e,n)},__wbindgen_init_externref_table:function(){let e=b.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var Wc=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_machine_free(t,1)),$c=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_opener_free(t,1)),qc=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_sealer_free(t,1));function Zg(t,e){t=t>>>0;let n=Ai(),r=[];for(let o=t;o<t+4*e;o+=4)r.push(b.__wbindgen_externrefs.get(n.getUint32(o,!0)));return b.__externref_drop_slice(t,e),r}function to(t,e){return t=t>>>0,Qt().subarray(t/1,t/1+e)}var At=null;function Ai(){return(At===null||At.buffer.detached===!0||At.buffer.detached===void 0&&At.buffer!==b.memory.buffer)&&(At=new DataView(b.memory.buffer)),At}var Kn=null;function Qg(){return(Kn===null||Kn.byteLength===0)&&(Kn=new Float64Array(b.memory.buffer)),Kn}function Te(t,e){return t=t>>>0,ry(Qt().subarray(t,t+e))}var Wn=null;function Qt(){return(Wn===null||Wn.byteLength===0)&&(Wn=new Uint8Array(b.memory.buffer)),Wn}function ey(t){return t==null}function Ue(t,e){let n=e(t.length*1,1)>>>0;return Qt().set(t,n/1),Y=t.length,n}function ty(t,e){let n=e(t.length*8,8)>>>0;return Qg().set(t,n/8),Y=t.length,n}function _e(t,e,n){if(n===void 0){let c=$n.encode(t),u=e(c.length,1)>>>0;return Qt().subarray(u,u+c.length).set(c),Y=c.length,u}let r=t.length,o=e(r,1)>>>0,i=Qt(),l=0;for(;l<r;l++){let c=t.charCodeAt(l);if(c>127)break;i[o+l]=c}if(l!==r){l!==0&&(t=t.slice(l)),o=n(o,r,r=l+t.length*3,1)>>>0;let c=Qt().subarray(o+l,o+r),u=$n.encodeInto(t,c);l+=u.written,o=n(o,r,l,1)>>>0}return Y=l,o}function Me(t){let e=b.__wbindgen_externrefs.get(t);return b.__externref_table_dealloc(t),e}var eo=new TextDecoder("utf-8",{ignoreBOM:!0});eo.decode();var ny=2146435072,Ei=0;function ry(t){return Ei+=t.length,Ei>=ny&&(eo=new TextDecoder("utf-8",{ignoreBOM:!0}),eo.decode(),Ei=t.length),eo.decode(t)}var $n=new TextEncoder;"encodeInto"in $n||($n.encodeInto=function(t,e){let n=$n.encode(t);return e.set(n),{read:t.length,written:n.length}});var Y=0,oy,sy,b;function iy(t,e){return sy=t,b=t.exports,oy=e,At=null,Kn=null,Wn=null,b.__wbindgen_start(),b}async function ay(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(o){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",o);else throw o}let r=await t.arrayBuffer();return await WebAssembly.instantiate(r,e)}else{let r=await WebAssembly.instantiate(t,e);return r instanceof WebAssembly.Instance?{instance:r,module:t}:r}function n(r){switch(r){case"basic":case"cors":case"default":return!0}return!1}}var Un;async function Vc(t){return b!==void 0?b:(Un===void 0&&(Un=ly(t),Un.catch(()=>{Un=void 0})),Un)}async function ly(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=Yg();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:r}=await ay(await t,e);return iy(n,r)}var cy=32,Ti;function ro(t){return Ti??=uy(t).catch(e=>{throw Ti=void 0,e}),Ti}async function uy(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:r}=await import(n);e=await r(e)}return Vc({module_or_path:e})}function Yc(){return new Set(Xc())}function Zc({ref:t,...e}){let n=Hc(JSON.stringify({send:e,ref:t}));if(n!==void 0)throw A.refused(JSON.parse(n))}function qn(t,e=cy){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}var no=class{#e;constructor(e,n,r,o){let i=crypto.getRandomValues(new BigUint64Array(1))[0]??0n,l=o===!1?void 0:JSON.stringify(o);this.#e=qn(c=>new en(e,n,JSON.stringify(r),i,l,c))}addEntropy(){qn(e=>this.#e.addEntropy(e))}connected(e,n){this.#e.connected(e,n.wall,n.monotonic)}received(e,n){this.#e.received(e,n.wall,n.monotonic)}disconnected(e){this.#e.disconnected(e.wall,e.monotonic)}stored(e,{repeated:n,kept:r,scans:o,messages:i}){let l=i.map(c=>c.map(u=>JSON.stringify(u)));this.#e.stored(e,Float64Array.from(n),JSON.stringify(r),Kc(o),JSON.stringify(l))}fetchHistory(){this.#e.fetchHistory()}probe(e){this.#e.probe(e.wall,e.monotonic)}command(e,n){return JSON.parse(this.#e.command(JSON.stringify(e),n.wall,n.monotonic))}handled(e){this.#e.handled(JSON.stringify(e))}turn(e){return JSON.parse(this.#e.turn(e.wall,e.monotonic))}transmit(){return this.#e.transmit()}deadline(){return this.#e.deadline()}losses(){return JSON.parse(this.#e.losses()).losses}unsettled(){return this.#e.unsettled()}isIdle(){return this.#e.isIdle()}isStopped(){return this.#e.isStopped()}free(){this.#e.free()}};var dy=0,Mi=1,fy=["created","invited","added","joined","removed","left","renamed","described","role","policy"],my=["member","admin","owner"],py=["admins_add","members_add","members_invite","members_describe","only_admins_write","open_history","critical"],hy=["deviceRename","deviceRevoke","groupCreate","groupInvite","groupAdd","groupRemove","groupAccept","groupLeave","groupRename","groupDescribe","groupRole","groupPolicy"],Qc=Symbol("settings as handed out");function Ii(){return new Set([...Yc(),...hy])}function eu({body:t,reference:e,...n}){let r=n.text!==void 0||n.bytes!==void 0,o=n.ref===void 0&&typeof e=="string";return{...n,...t&&!r&&gy(t),...o&&{ref:e}}}function tu(t){let{readReceipts:e,lastSeen:n,at:r,[Qc]:o,...i}=t;return e!==void 0&&i.read_receipts===o?.read_receipts&&(i.read_receipts=e),n!==void 0&&i.last_seen===o?.last_seen&&(i.last_seen=n),i}function nu(t){switch(t.name){case"message":case"decrypted":return[{name:t.name,value:Hn(t.value)}];case"member":return[{name:t.name,value:Hn(t.value)}];case"stored":return[{name:t.name,value:Ri(t.value)}];case"sent":return[{name:t.name,value:{...t.value,reference:au(t.value.ref),outcome:Ni({sent:t.value})}}];case"error":return[{name:t.name,value:ji(t.value)}];case"group_receipt":return[t,{name:"groupReceipt",value:t.value}];case"conversation":return[{name:t.name,value:{...t.value,flags:lu(t.value)}}];case"settings":return[{name:t.name,value:Di(t.value)}];case"presence":return[{name:t.name,value:Li(t.value)}];default:return[t]}}function Hn(t){let e=t,n={sentAt:e.sent_at,title:e.group_name??null,origin:e.origin??null};return"change"in e?{...t,...n,from:e.by,with:null,body:cu(e)}:{...t,...n,with:e.group===void 0?e.to??e.from:null,body:Bi(e)}}function ru(t){return{...t,entries:t.entries.map(Hn),conversation:t.entries[0]?.conversation??null}}function Ri(t){return{...t,body:Bi(t),reference:au(t.ref),failed:t.failed&&ji(t.failed)}}function Ni(t){if("error"in t)return{...t,type:"failed",refusal:ji(t.error)};if("accepted"in t)return t;let{conversation:e,seq:n,sent_at:r}=t.sent;return{...t,type:"sent",conversation:e,seq:n,sentAt:r}}function ou(t){let{last:e}=t,n="change"in e?cu(e):Bi(e.text===null?{kind:e.kind}:e),r="group"in t?t.name:null;return{...t,title:r,lastSeq:t.seq,flags:lu(t),last:{...e,sentAt:e.sent_at,body:n}}}function su(t){return{...t,title:t.name,createdAt:t.created_at,lastSeq:t.seq}}function Di(t){return{...t,readReceipts:t.read_receipts,lastSeen:t.last_seen,[Qc]:t}}function Li(t){return{...t,lastSeen:t.last_seen}}function iu(t){return{...t,registeredAt:t.registered_at,lastLogin:t.last_login}}function ji(t){return{...t,retryAfterMs:t.retry_after_ms}}function au(t){return typeof t=="string"?t:null}function lu({muted:t,pinned:e,archived:n,blocked:r}){return{muted:t,pinned:e,archived:n,blocked:r}}function gy({kind:t,text:e,base64:n}){if(t===Mi&&e!==void 0)return{text:e};try{return{kind:t,bytes:Zr(n??"")}}catch{throw new A("bad_command","body: base64 is not valid")}}function Bi({text:t,kind:e=Mi,bytes:n=""}){return t===void 0?{kind:e,base64:Bc(n)}:{kind:Mi,text:t}}function cu(t){let{fields:e,numbers:n=[],text:r=""}=yy(t),o=[fy.indexOf(t.change)+1,...n,...new TextEncoder().encode(r)],i={change:t.change,type:t.change,user:t.user,...e};return{kind:dy,base64:btoa(String.fromCharCode(...o)),change:i}}function yy(t){switch(t.change){case"created":case"renamed":return{fields:{name:t.name,title:t.name},text:t.name};case"joined":return{};case"left":return{fields:{...t.owner&&{owner:t.owner},heir:t.owner??null},text:t.owner??""};case"described":return{fields:{description:t.description},text:t.description};case"role":return{fields:{role:t.role},numbers:[my.indexOf(t.role)+1],text:t.user};case"policy":return{fields:{policy:t.policy},numbers:[t.policy.reduce((e,n)=>e|1<<py.indexOf(n),0)]};default:return{text:t.user}}}var Xn=["parts","copies","uploads"],oo=class{#e;constructor(e){this.#e=e}async part(e,n){return D(this.#e("readonly").objectStore("parts").get([e,n]))}async whole(e,n){let r=this.#e("readonly"),[o,i]=await Promise.all([D(r.objectStore("parts").count(du(e.id))),D(r.objectStore("copies").get(e.id))]);return i&&o===n?{file:e,parts:n,sealedSize:i.bytes}:void 0}async putPart(e,n,r,o){let i=this.#e("readwrite",o),l=i.objectStore("copies"),c=l.get(e),u=i.objectStore("parts").getKey([e,n]);u.onsuccess=()=>{u.result===void 0&&(i.objectStore("parts").put(r,[e,n]),l.put({id:e,bytes:(c.result?.bytes??0)+r.length,usedAt:Date.now()},e))},await Fe(i)}async use(e){let n=this.#e("readwrite","relaxed"),r=Fe(n),o=n.objectStore("uploads").getAllKeys(),i=n.objectStore("copies").getAll();i.onsuccess=()=>{let l=i.result.find(c=>c.id===e);l&&n.objectStore("copies").put({...l,usedAt:Date.now()},e);for(let c of wy(i.result,e,o.result))so(n,c)},await r}async drop(e){let n=this.#e("readwrite");so(n,e),n.objectStore("uploads").delete(e),await Fe(n)}async uploads(){return(await D(this.#e("readonly").objectStore("uploads").getAll())).sort((n,r)=>n.order-r.order)}async nextOrder(){return _y(await this.uploads())}async putUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").put(e,e.file.id),await Fe(n)}async finishUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").delete(e),await Fe(n),await this.use(e)}};function wy(t,e,n){let r=t.filter(({id:l})=>l!==e&&!n.includes(l)).sort((l,c)=>c.usedAt-l.usedAt),o=[],i=t.find(({id:l})=>l===e)?.bytes??0;for(let[l,c]of r.entries())i+=c.bytes,(i>536870912||l+1>=2048)&&o.push(c.id);return o}function _y(t){if(t.length>=32)throw new A("busy",`${32} files wait to be sent: wait for them, or cancel some`,!0);return(t.at(-1)?.order??0)+1}function so(t,e){t.objectStore("parts").delete(du(e)),t.objectStore("copies").delete(e)}function du(t){return IDBKeyRange.bound([t],[t,[]])}var ky=12;function fu(){return crypto.subtle.generateKey({name:"AES-GCM",length:256},!1,["encrypt","decrypt"])}async function mu(t,e,n){let r=crypto.getRandomValues(new Uint8Array(ky));return{nonce:r,ciphertext:await crypto.subtle.encrypt(hu(e,r),t,Yt(n))}}async function pu(t,e,{nonce:n,ciphertext:r}){try{return Zt(new Uint8Array(await crypto.subtle.decrypt(hu(e,n),t,r)))}catch{throw new A("database_failed","a stored key is damaged")}}function hu(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(t)}}var Py={code:300,name:"invalid_body",retryable:!1,retry_after_ms:0};async function gu(t,e){let n=r=>t.objectStore(r);await Ot(n("messages"),r=>Ay(r,e)),await Ot(n("unsent"),_u),await Ot(n("settled"),r=>({number:r.number,event:Ty(r)})),await Ot(n("failed"),Oy),await Ot(n("sends"),r=>My(r,t)),await Ot(n("waiting"),Iy),await Ot(n("targets"),r=>"user"in r?{with:r.user}:r),await xy(t),t.db.deleteObjectStore("marks"),t.db.createObjectStore("former")}async function yu(t,e){let{held:n=[]}=await t.query();if(!n.some(l=>l.name===e))return;let r=new BroadcastChannel(e),o=setTimeout(()=>r.close(),1e4);r.onmessage=({data:l})=>{if(l.event?.value.reason?.code!=="database_failed")return;let c={code:"replaced",message:"a newer version has taken over this device",retryable:!1,retryAfterMs:0};r.postMessage({...l,event:{name:"state",value:{...l.event.value,reason:c}}}),clearTimeout(o),r.close()};let i={name:"read",command:{group:"0".repeat(32),seq:1}};r.postMessage({kind:"call",tab:"conversion",id:0,name:"say",given:i})}async function Ot(t,e){let n=null;for(;;){let r=await D(t.getAllKeys(n,512)),o=await D(t.getAll(n,512));for(let[i,l]of o.entries())t.put(await e(l),t.keyPath===null?r[i]:void 0);if(r.length<512)return;n=IDBKeyRange.lowerBound(r.at(-1),!0)}}async function xy(t){for(let e of await D(t.objectStore("unsent").getAll())){if(!vu(e.kind))continue;let{number:n,ref:r}=e,i={..."to"in e?{to:e.to}:{group:e.group},...Py};t.objectStore("unsent").delete(n),t.objectStore("failed").put({unsent:e,refusal:i});let l={error:{...i,...r&&{ref:r}}};t.objectStore("settled").put({number:n,event:l}),r?.key!==void 0&&t.objectStore("sends").put({number:n,key:r.key,outcome:l})}}function vu(t){return t!==void 0&&(t===2||t>=240)}function Ey(t){return vu(t)?t===2?223:t-16:t}function Ay(t,e){let{conversation:n,seq:r,id:o,from:i,title:l,origin:c,body:u,offset:d}=t,f={conversation:n,seq:r,id:o,sent_at:t.sentAt,...l!==null&&{group_name:l},...c!==null&&{origin:c},...d!==void 0&&{offset:d}};if(u.change&&t.with===null)return{...f,group:n,by:i,...Cy(u.change,i)};let m=t.with===null?{group:n}:i===e&&{to:t.with};return{...f,from:i,...m,...bu({...u,kind:Ey(u.kind)})}}function Cy(t,e){switch(t.type){case"created":case"renamed":return{change:t.type,user:e,name:t.title};case"invited":case"added":case"removed":return{change:t.type,user:t.user};case"joined":return{change:t.type,user:e};case"left":return{change:t.type,user:e,...t.heir!==null&&{owner:t.heir}};case"described":return{change:t.type,user:e,description:t.description};case"role":return{change:t.type,user:t.user,role:t.role};case"policy":return{change:t.type,user:e,policy:t.policy}}}function bu({kind:t,text:e,base64:n=""}){return e===void 0?{kind:t,bytes:Zr(n)}:{text:e}}function Ki(t){return"user"in t?{to:t.user}:t}function wu(t){if(t===null)return{};let{key:e,reference:n}=JSON.parse(t);return{ref:n===void 0?{key:e}:{key:e,ref:n}}}function _u({number:t,to:e,body:n,id:r,idGiven:o,reference:i}){return{number:t,...Ki(e),...bu(n),id:r,id_given:o,...wu(i)}}function Wi({code:t,name:e,retryable:n,retryAfterMs:r}){return{code:t,name:e,retryable:n,retry_after_ms:r}}function Oy({unsent:t,refusal:e}){return{unsent:_u(t),refusal:{...Ki(t.to),...Wi(e)}}}function Ty({to:t,id:e,reference:n,outcome:r}){let o={...Ki(t),...wu(n)};return r.type==="failed"?{error:{...o,...e!==null&&{id:e},...Wi(r.refusal)}}:{sent:{...o,id:e??"",conversation:r.conversation,seq:r.seq,sent_at:r.sentAt}}}async function My({number:t,key:e,outcome:n},r){if(!n)return{number:t,key:e,outcome:n};if(n.type==="failed"){let d=await D(r.objectStore("failed").get(t));return{number:t,key:e,outcome:{error:d?.refusal??{to:"",...Wi(n.refusal)}}}}let{conversation:o,seq:i,sentAt:l}=n,c=await D(r.objectStore("messages").get([o,i])),u=c&&"to"in c?{to:c.to}:{group:o};return{number:t,key:e,outcome:{sent:{...u,id:c?.id??"",conversation:o,seq:i,sent_at:l}}}}function Iy(t){let{offset:e}=t;return"first"in t?{offset:e,event:{gap:{first:t.first,last:e}}}:"item"in t?{offset:e,event:Ry(t.item)}:t}function Ry(t){let{at:e}=t;switch(t.type){case"receipt":return{receipt:{conversation:t.conversation,user:t.user,...t.marks,at:e}};case"groupReceipt":{let{type:n,...r}=t;return{group_receipt:{...r,conversation:t.group}}}case"state":return{conversation:{conversation:t.conversation,read:t.read,unread:t.unread,...t.flags,at:e}};case"settings":{let{readReceipts:n,lastSeen:r,typing:o}=t.settings;return{settings:{read_receipts:n,last_seen:r,typing:o,at:e}}}}}var $i=5;async function ku(t,e,n,r,o){if(!o)return Ny(t,e);let i=t.open(e,$i),l=$i,c;i.onupgradeneeded=({oldVersion:d})=>{let f=i.transaction;l=d,Dy(f,d,n).catch(m=>{c=m instanceof A?m:new A("database_failed",`layout ${d}: ${xe(m).message}`),Qr(f)})};let u=await D(i).catch(d=>{throw i.error?.name==="VersionError"?Pu("a newer version of Iris"):c??d});return u.onversionchange=()=>u.close(),l===1&&r&&await yu(r,e),u}async function Ny(t,e){let n=t.open(e);n.onupgradeneeded=()=>n.transaction?.abort();let r=await D(n).catch(()=>{});if(r?.version!==$i)throw r?.close(),new A("unsupported","the local database is missing or has another layout: open the application first");return r.onversionchange=()=>r.close(),r}async function Su(t){return await D(t.transaction("counters").objectStore("counters").get("heritage"))??{isPlain:!1,tabs:t.name}}async function Dy(t,e,n){let r=t.db;if(e===0)Ly(r);else if(e===1)await gu(t,n),t.objectStore("counters").put({isPlain:!0,tabs:`${r.name}/converted`},"heritage");else if(e!==3&&e!==4)throw Pu(`a version of Iris that was not released (layout ${e})`);e<4&&r.createObjectStore("keys");for(let o of["timeline",...Xn])r.createObjectStore(o)}function Ly(t){t.createObjectStore("counters"),t.createObjectStore("unsent",{keyPath:"number"}),t.createObjectStore("settled",{keyPath:"number"}),t.createObjectStore("messages",{keyPath:["conversation","seq"]}).createIndex("offset","offset"),t.createObjectStore("former"),t.createObjectStore("targets"),t.createObjectStore("readMarks"),t.createObjectStore("waiting",{keyPath:"offset"}),t.createObjectStore("failed",{keyPath:"unsent.number"}),t.createObjectStore("sends",{keyPath:"number"}).createIndex("key","key")}function Pu(t){return new A("unsupported",`the local database was written by ${t}, and is left as it is: use that version, or delete it with Iris.forget`)}function io(t){return"change"in t?{group:t.group}:t.group===void 0?{with:t.to??t.from}:{group:t.group}}function ao(t){return"change"in t?{name:"member",value:t}:{name:"message",value:t}}var jy=0,Hi=["counters","unsent","settled","messages","targets","readMarks","waiting","failed","sends","former","keys","timeline"];function Xi(t){return t.type==="find_kept"||t.type==="scan"||t.type==="read_messages"}function Au(t,e){let n=r=>t.objectStore(r);switch(e.type){case"put_unsent":{let{unsent:r}=e;zy(n("counters"),"lastNumber",r.number),n("unsent").put(r);let o=r.ref?.key;o!==void 0&&n("sends").put({number:r.number,key:o,outcome:null});break}case"settle":return qy(t,e.settled);case"drop_settled":n("settled").delete(e.number);break;case"put_sent":qi(t,e.event);break;case"put_received":{let{offset:r,event:o}=e,i=qi(t,o,r),l=i?{offset:r,conversation:i.conversation,seq:i.seq}:{offset:r,event:o};n("waiting").put(l);break}case"put_decrypted":return By(t,e.event);case"put_read_mark":n("readMarks").put(e.up_to,Eu(e.target));break;case"drop_read_mark":n("readMarks").delete(Eu(e.target));break;case"set_shown":n("waiting").delete(IDBKeyRange.upperBound(e.offset));break;case"set_cursor":n("counters").put(e.offset,"cursor"),n("counters").put(e.fingerprint,"fingerprint");break;case"start_over":return Ky(t,e.at);case"erase":return Fy(t,e.messages);default:Fc(n("timeline"),e)}}function qi(t,e,n){let r=Gi(e);if(!r)return;let o=n===void 0?r:{...r,offset:n};return t.objectStore("messages").put(o),t.objectStore("targets").put(io(r),r.conversation),r}async function By(t,e){let n=Gi(e);if(!n)return;let r=await D(t.objectStore("messages").get([n.conversation,n.seq]));qi(t,e,r?.offset)}async function Fy(t,e){let n=t.objectStore("messages"),r=t.objectStore("waiting"),o=t.objectStore("former"),i=await Promise.all(e.map(({conversation:u,seq:d})=>D(n.get([u,d])))),l=new Set(e.map(({conversation:u,id:d,from:f})=>`${u} ${d} ${f}`)),c=i.filter(u=>u!==void 0).filter(u=>l.has(zn(u)));for(let u of c)n.delete([u.conversation,u.seq]),o.put(!0,zn(u));for(let u of e)o.delete(lo(u)),u.file!==null&&so(t,u.file);for(let{offset:u}of(await D(r.getAll())).filter(Uy(l,c)))r.delete(u)}function Uy(t,e){let n=new Set(e.map(({conversation:r,seq:o})=>`${r} ${o}`));return r=>"event"in r?"message"in r.event&&t.has(zn(r.event.message)):n.has(`${r.conversation} ${r.seq}`)}async function Ky(t,e){let[n,r]=[t.objectStore("messages"),t.objectStore("waiting")];t.objectStore("counters").put(e,"base"),t.objectStore("readMarks").clear();for(let o of await D(r.getAll())){if("event"in o)continue;let i=await D(n.get([o.conversation,o.seq]));i&&r.put({offset:o.offset,event:Gn(i)})}r.put({offset:e,event:{restored:{}}}),await Wy(t)}async function Wy(t){let[e,n]=[t.objectStore("messages"),t.objectStore("former")],r=e.openCursor();for(let o=await D(r);o;o=await D(r)){let{offset:i,...l}=o.value;n.put(!0,zn(l)),$y(l)&&n.put(l,lo(l)),o.continue()}e.clear()}function $y(t){return!("change"in t)&&!t.unreadable&&t.kind!==jy&&(t.encrypted===!0||t.text===void 0)}function lo({conversation:t,id:e,from:n}){return[t,e,n]}function zn(t){return`${t.conversation} ${t.id} ${"change"in t?t.by:t.from}`}async function Cu(t,{offset:e,event:n},r){let o=Gi(n);if(!o)return;let i=t.objectStore("former");(await Promise.all([o.id,zn(o)].map(c=>D(i.getKey(c))))).every(c=>c===void 0)||(r.push(e),t.objectStore("waiting").delete(e),t.objectStore("messages").put(o))}function qy(t,e){let{number:n,event:r}=e,o=t.objectStore("unsent");if("error"in r){let c=o.get(n);c.onsuccess=()=>{if(c.result){let u={unsent:c.result,refusal:r.error};t.objectStore("failed").put(u)}o.delete(n)}}else o.delete(n);t.objectStore("settled").put(e);let i=Hy(e),l=t.objectStore("sends");return i!==void 0&&l.put({number:n,key:i,outcome:r}),n>1024?Xy(l,n-1024):void 0}function Hy({event:t}){return("error"in t?t.error:"sent"in t?t.sent:t.accepted).ref?.key}async function Xy(t,e){for(let{number:n,outcome:r}of await D(t.getAll(IDBKeyRange.upperBound(e))))r&&t.delete(n)}function zy(t,e,n){let r=t.get(e);r.onsuccess=()=>{n>(r.result??0)&&t.put(n,e)}}function Eu(t){return"with"in t?`u:${t.with}`:`g:${t.group}`}function Ou(t){let e=t.slice(2);return t.startsWith("u:")?{with:e}:{group:e}}function nn(t){let{offset:e,raw:n,...r}=t;return r}function zi(t){return!t.hidden&&("change"in t||t.expires_at===void 0||t.expires_at>Date.now())}function Gi(t){return"message"in t?t.message:"member"in t?t.member:void 0}function Gn(t){let{offset:e,...n}=t;return"change"in n?{member:n}:{message:n}}var rn=class t{constructor(e,n){this.heritage=n;this.#e=e}heritage;files=new oo((e,n)=>this.#a(Xn,e,n));#e;#t=!0;#n;static async open(e,n,r,o,i=!0){let l=await ku(e,Yi(n,r),n,o,i);return new t(l,await Su(l))}async endPlain(){if(!this.heritage.isPlain)return;this.heritage.isPlain=!1;let e=this.#a(["counters"],"readwrite");e.objectStore("counters").put(this.heritage,"heritage"),await Fe(e)}async restore(){let{storageKey:e}=await this.#r(),n=this.#a(Hi,"readonly"),r=_=>n.objectStore(_),[o,i,l,c,u,d,f,m,h,p,v]=await Promise.all([D(r("counters").get("cursor")),D(r("counters").get("fingerprint")),D(r("counters").get("base")),D(r("counters").get("lastNumber")),D(r("unsent").getAll()),D(r("settled").getAll()),D(r("waiting").getAll()),Ji(r("targets")),Ji(r("readMarks")),Ji(r("keys")),D(r("former").getAllKeys(null,1))]);this.#t=v.length>0;let k=await Promise.all(f.map(async _=>{if("event"in _)return _;let M=await D(r("messages").get([_.conversation,_.seq]));if(!M)throw new A("database_failed","an undelivered message is missing");return{offset:_.offset,event:Gn(M)}}));return{cursor:o??0,fingerprint:i??null,base:l??0,last_number:c??0,unsent:u,settled:d,undelivered:k,targets:m,read_marks:h.map(([_,M])=>[Ou(_),M]),keys:await Promise.all(p.map(async([_,M])=>[_,await pu(e,_,M)]))}}async#r(){let e={number:0,storageKey:await fu()},n=this.#a(["counters"],"readwrite"),r=n.objectStore("counters"),o=r.get("leader"),i=r.get("storageKey");return i.onsuccess=()=>{e.number=(o.result??0)+1,r.put(e.number,"leader"),i.result===void 0?r.put(e.storageKey,"storageKey"):e.storageKey=i.result},await Fe(n),this.#n=e,e}async apply(e){let n={repeated:[],kept:[],scans:[],messages:[]};if(e.every(Xi)){let i=this.#a(["former","messages","timeline"],"readonly");return await Promise.all(e.map(l=>Tu(i,l,n))),n}let r=await this.#s(e),o=e.some(i=>i.type==="erase"&&i.messages.some(({file:l})=>l!==null));return await this.#l(i=>this.#o(i,r,e,n),o?Xn:[]),{...n,repeated:n.repeated.sort((i,l)=>i-l)}}async#o(e,n,r,o){for(let[i,l]of n)l?e.objectStore("keys").put(l,i):e.objectStore("keys").delete(i);for(let i of r)i.type!=="put_keys"&&(await(Xi(i)?Tu(e,i,o):Au(e,i)),(i.type==="start_over"||i.type==="erase")&&(this.#t=!0),i.type==="put_received"&&this.#t&&await Cu(e,i,o.repeated))}async#s(e){let n=this.#n?.storageKey;if(!n)throw Mu();let r=new Map(e.flatMap(o=>o.type==="put_keys"?[[o.name,o.bytes]]:[]));return Promise.all([...r].map(async([o,i])=>[o,i===null?null:await mu(n,o,i)]))}async restoredAt(){return await D(this.#i("counters").get("base"))??0}async messages(e,n,r){let o=IDBKeyRange.bound([e,0],[e,n],!1,!0),i=this.#i("messages"),l=[];return await Gy(i.openCursor(o,"prev"),c=>(zi(c)&&l.push(nn(c)),l.length<r)),l.reverse()}async receivedBetween(e,n){if(n<=e)return[];let r=this.#i("messages").index("offset");return(await D(r.getAll(IDBKeyRange.bound(e,n,!0,!1)))).filter(zi)}async unsent(){return D(this.#i("unsent").getAll())}async failed(){return D(this.#i("failed").getAll())}async failedSend(e){return D(this.#i("failed").get(e))}async takeFailed(e){let n;return await this.#l(r=>{let o=r.objectStore("failed"),i=o.get(e);i.onsuccess=()=>{n=i.result,o.delete(e)}}),n}async sendOf(e){let n=this.#i("sends");return D(n.index("key").get(e))}async keepUnseen(e){await this.#l(n=>{let r=n.objectStore("counters"),o=r.get("unseen");o.onsuccess=()=>r.put([...o.result??[],e].slice(-256),"unseen")})}async takeUnseen(){let e=await D(this.#i("counters").get("unseen"));return e&&await this.#l(n=>n.objectStore("counters").delete("unseen")),e??[]}close(){this.#e.close()}#i(e){return this.#a([e],"readonly").objectStore(e)}#a(e,n,r="strict"){try{return this.#e.transaction(e,n,{durability:r})}catch(o){throw new A("database_failed",o instanceof Error?o.message:String(o))}}async#l(e,n=[]){let r=this.#a([...Hi,...n],"readwrite"),o=r.objectStore("counters").get("leader"),i=!1;o.onsuccess=()=>{i=o.result!==this.#n?.number,i&&r.abort()};try{await Promise.all([Fe(r),(async()=>e(r))()])}catch(l){throw Qr(r),i?Mu():l}}};async function Tu(t,e,n){if(e.type==="find_kept"){let r=await D(t.objectStore("former").get(lo(e)));r&&n.kept.push({offset:0,event:Gn(r)})}else if(e.type==="scan"){let r=n.scans.push([])-1;n.scans[r]=await Uc(t.objectStore("timeline"),e)}else{let r=n.messages.push([])-1,o=e.after&&IDBKeyRange.lowerBound(e.after,!0);n.messages[r]=(await D(t.objectStore("messages").getAll(o,e.limit))).map(Gn)}}function Mu(){return new A("replaced","another tab has taken over this device")}function Yi(t,e){return`iris:${t}:${e}`}async function co(t,e){let n=Yi(e,"");return(await t.databases?.().catch(()=>{})??[]).flatMap(({name:o})=>o?.startsWith(n)?o.slice(n.length):[])}function uo(t,e,n){let r=t.deleteDatabase(Yi(e,n));return new Promise((o,i)=>{r.onsuccess=()=>o(),r.onblocked=()=>o(),r.onerror=()=>i(new A("database_failed",r.error?.message??"failed"))})}async function Ji(t){let[e,n]=await Promise.all([D(t.getAllKeys()),D(t.getAll())]);return n.map((r,o)=>[String(e[o]),r])}function Gy(t,e){return new Promise((n,r)=>{t.onerror=()=>r(new A("database_failed",t.error?.message??"failed")),t.onsuccess=()=>{let o=t.result;!o||!e(o.value)?n():o.continue()}})}var Zi="name",Iu="device",Jy=8;async function Ru(t,e){let n=t.open(Du(e));n.onupgradeneeded=()=>{n.result.createObjectStore(Zi).add(Vy(),Iu)};let r=await D(n);try{return await D(r.transaction(Zi).objectStore(Zi).get(Iu))}finally{r.close()}}async function Nu(t,e){await D(t.deleteDatabase(Du(e)))}function Du(t){return`iris-device:${t}`}function Vy(){let t=crypto.getRandomValues(new Uint8Array(Jy));return`app-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}var Lu;function Qi({state:t,indexedDB:e,locks:n}){if(t===void 0)return Yy(e??globalThis.indexedDB,n===void 0?globalThis.navigator?.locks:n??void 0);if(!Lu)throw new A("unsupported","the option `state` needs Node: leave it out in a browser, or bundle with the condition `node`");if(e)throw new A("bad_command","give either the option `state` or `indexedDB`");return Lu(t)}function Yy(t,e){if(!t)throw new A("unsupported","there is no IndexedDB here: under Node, name a directory for the keys in the option `state`");return{locks:e,factory:t,deviceName:n=>Ru(t,n),open:(n,r,o)=>rn.open(t,n,r,e,o)}}var fo=class{#e;#t=Ii();constructor(e){this.#e=e}has(e){return this.#t.has(e)}async ask(e,n,r){return Jn(e,await this.events(n,r))}events(e,n){if(!this.has(e))throw new A("unsupported",`this client does not know ${e}`);return this.#e("ask",{command:e,fields:n})}};function Jn(t,e){let n=e.map(r=>r[t]).find(r=>r!==void 0);if(n===void 0)throw new A("bad_frame",`no ${t} among the answers`);return n}function mo(t){return"with"in t?{with:t.with}:{group:t.group}}function Vn(t){return"to"in t?{with:t.to}:t}var po=class{#e=new Map;#t=new Set;on(e,n){let r=this.#e.get(e)??new Set;return this.#e.set(e,r),r.add(n),()=>r.delete(n)}iterate(){let e=new ea(()=>this.#t.delete(e));return this.#t.add(e),e}async emit(e){let o=[...this.#e.get(e.name)??[]].map(l=>({value:c})=>l(c)).map(l=>Zy(l,e));for(let l of this.#t)o.push(l.give(e));let i=o.filter(l=>l!==void 0);i.length>0&&await Promise.all(i)}end(){for(let e of this.#t)e.return()}};function Zy(t,e){let n=r=>console.error("iris: a handler failed",r);try{let r=t(e);return r instanceof Promise?r.catch(n):void 0}catch(r){n(r);return}}var ea=class{#e;#t=[];#n;#r;#o=!1;constructor(e){this.#e=e}[Symbol.asyncIterator](){return this}give(e){if(!this.#o)return new Promise(n=>{this.#t.push({event:e,taken:n}),this.#s()})}next(){return this.#n?.(),this.#n=void 0,this.#o?Promise.resolve({done:!0,value:void 0}):new Promise(e=>{this.#r=e,this.#s()})}return(){this.#o=!0,this.#e(),this.#n?.();for(let{taken:e}of this.#t)e();return this.#t=[],this.#r?.({done:!0,value:void 0}),Promise.resolve({done:!0,value:void 0})}#s(){let e=this.#r&&this.#t.shift();!e||!this.#r||(this.#n=e.taken,this.#r({done:!1,value:e.event}),this.#r=void 0)}};var ho=class{#e;#t;isOn;constructor(e,n,r=!0){this.isOn=r,this.#e=e,this.#t=n}async summary(){return await this.#e("encryption","encryption",{})}waits(){return this.#t()}async devices(){return(await this.#e("device_keys","device_keys",{})).items}approve(e){return this.#n("device_approve",{code:e})}refuse(e){return this.#n("device_refuse",{device:e})}remove(e,{lost:n=!1}={}){return this.#n("device_remove",{device:e,lost:n})}removeLost(e,n){return this.#n("device_remove",{device:e,lost:!0,since:n})}async createRecoveryKey(e){return(await this.#e("recovery_key","recovery_create",{current:e})).key}async installRecoveryKey(e,n){return(await this.#e("recovery_key","recovery_create",{key:e,current:n})).key}recover(e){return this.#n("recover",{key:e})}requestApproval(){return this.#n("approval_request",{})}resetIdentity(){return this.#n("identity_reset",{})}contact(e){return this.#e("contact","contact",{user:e})}setCompared({user:e,safety_number:n},r){return this.#n("contact_compared",{user:e,safety_number:n,on:r})}accept(e){return this.#n("contact_accept",{user:e})}setStrict(e){return this.#n("strict",{on:e})}async isStrict(){return(await this.#e("strict","strict",{})).on}conversation(e){return this.#e("conversation_encryption","conversation_encryption",{...e})}allowPlain(e,n){return this.#n("allow_plain",{...e,on:n})}admit(e,n){return this.#n("group_admit",{group:e,user:n})}agree(e,n){return this.#n("agree",{...e,user:n})}async#n(e,n){await this.#e("done",e,n)}};var go=class{#e;constructor(e){this.#e=e}async create(e){return(await this.#e("group","group_create",{...e})).group}invite(e,n){return this.#t("group_invite",{group:e,user:n})}add(e,n){return this.#t("group_add",{group:e,user:n})}remove(e,n){return this.#t("group_remove",{group:e,user:n})}accept(e){return this.#t("group_accept",{group:e})}leave(e){return this.#t("group_leave",{group:e})}rename(e,n){return this.#t("group_rename",{group:e,name:n})}describe(e,n){return this.#t("group_describe",{group:e,description:n})}role(e,n,r){return this.#t("group_role",{group:e,user:n,role:r})}policy(e,n){return this.#t("group_policy",{group:e,policy:n})}async get(e){return su(await this.#e("group","group",{group:e}))}async roster(e,n,r){let o=await this.#e("roster","roster",{group:e,limit:n,after:r});return{...o,members:o.items}}async#t(e,n){await this.#e("done",e,n)}},yo=class{#e;#t;constructor(e,n){this.#e=e,this.#t=n}async watch(e,n){await this.#e("done","presence",{users:e,group:n,watch:!0})}look(e,n){return this.#t(e,n)}};var Qy=48;async function ju(t,e,n){let r=Tt("file_too_large",()=>qn(o=>new tn(o,t.size),Qy));try{let o={sealedSize:0,parts:0},i=0;for(let l=r.nextBytes();l!==void 0;l=r.nextBytes()){let c=await on(t.slice(i,i+l)),u=Tt("file_unreadable",()=>r.seal(c));await n(r.id(),o.parts,u),i+=l,o.sealedSize+=u.length,o.parts+=1}return{...o,file:JSON.parse(Tt("bad_command",()=>r.finish(e,t.type)))}}finally{r.free()}}async function Bu(t,e){let n=Tt("file_damaged",()=>new Ct(t.key));try{let r=n.parts(),o=[],i;for(let l=0;l<r;l+=1){let c=await e(l,r),u=Tt("file_damaged",()=>n.open(c));i??=Oi(u,t.type),o.push(new Blob([u]))}return Tt("file_damaged",()=>n.finish()),new Blob(o,{type:i??""})}finally{n.free()}}function Fu(t){let e=Tt("file_damaged",()=>new Ct(t.key));try{return e.parts()}finally{e.free()}}function Uu(t){let e=Oi(t,"image/png");return e.startsWith("image/")?new Blob([t],{type:e}):void 0}async function on(t){try{return new Uint8Array(await t.arrayBuffer())}catch{throw new A("file_unreadable","the file cannot be read: it is a folder, or was changed or moved since it was chosen")}}function Tt(t,e){try{return e()}catch(n){throw new A(t,String(n))}}async function Ku(t){if(!zc(await on(t.slice(0,Gc()))))return t;if(t.size>Ci())throw new A("file_too_large",`a file has at most ${Ci()} bytes`);let e=Jc(await on(t));if(!e)throw new A("metadata_unremovable","the picture or video may have a location that cannot be removed: ask before sending it as it is");let{name:n,type:r}=t;return n===void 0?new Blob([e],{type:r}):new File([e],n,{type:r})}var bo=class{#e;#t;#n=0;#r=[];constructor(e,n){this.#e=e,this.#t=n}async parts(e){let n=await this.#o(e,"",{method:"GET"});return JSON.parse(new TextDecoder().decode(n)).parts}async put(e,n,r){await this.#o(e,`/${n}`,{method:"PUT",body:r})}get(e,n){return this.#o(e,`/${n}`,{method:"GET"})}async#o(e,n,r){for(let o=500;;o=Math.min(2*o,15e3))try{return await vo(e.signal,()=>this.#i(()=>this.#s(e,n,r)))}catch(i){if(e.signal.aborted)throw ct();if(i instanceof A&&!i.retryable)throw i;e.ticket=void 0,e.waits(),await ov(Math.max(o,i instanceof A?i.retryAfterMs:0),e.signal)}}async#s(e,n,r){e.ticket??=await vo(e.signal,()=>e.askTicket());let o=new URL(`/files/${e.id}${n}`,new URL(this.#e,globalThis.location?.href)).href.replace(/^ws/,"http"),i=new AbortController,l=setTimeout(()=>i.abort(),12e4),c={Authorization:`Bearer ${e.ticket}`},u=async()=>{let d=await this.#t(o,{...r,headers:c,signal:i.signal,credentials:"omit",redirect:"error"});if(!d.ok)throw await rv(d);return new Uint8Array(await d.arrayBuffer())};try{return await vo(e.signal,u)}finally{clearTimeout(l),i.abort()}}async#i(e){this.#n<2?this.#n+=1:await new Promise(n=>this.#r.push(n));try{return await e()}finally{let n=this.#r.shift();n?n():this.#n-=1}}};async function rv(t){let{status:e,headers:n}=t,{error:r,message:o}=await t.json().catch(()=>({}));if(r==="no_part")return new A("file_gone","the server lacks a part of the file: ask its sender to send it again");let i=[401,408,429,502,503,504].includes(e),l=Math.min(1e3*Number(n.get("Retry-After"))||0,15e3);return new A(r??"unavailable",o??`a request for a file was answered with the status ${e}`,i,l)}function ct(){return new A("cancelled","the transfer was cancelled")}function vo(t,e){return t.aborted?Promise.reject(ct()):new Promise((n,r)=>{let o=()=>r(ct());t.addEventListener("abort",o),e().then(n,r).finally(()=>t.removeEventListener("abort",o))})}async function ov(t,e){let n;await vo(e,()=>new Promise(o=>n=setTimeout(o,t))).finally(()=>clearTimeout(n))}var wo=class{#e;#t=new Map;#n=Promise.resolve();#r=!1;constructor(e){this.#e=e}load(){return this.#o(async()=>{for(let e of await this.#e.store.uploads()){if(this.#t.has(e.file.id))continue;let n={upload:e,transfer:_o(e),run:void 0};this.#t.set(e.file.id,n),this.#e.tell(n.transfer)}return this.#s(),[...this.#t.values()].map(({transfer:e})=>e)})}resume(e){return this.#o(async()=>{let n=this.#t.get(e);if(n?.transfer.state!=="failed")return;let{error:r,...o}=n.upload;await this.#e.store.putUpload(o),n.upload=o,n.transfer=_o(o),this.#e.tell(n.transfer),this.#s()})}cancel(e){return this.#o(async()=>{let n=this.#t.get(e);n&&(n.run?.controller.abort(),await n.run?.ended,n.transfer.state!=="done"&&(this.#t.delete(e),await this.#e.store.drop(e),this.#l(n,{state:"cancelled"}),this.#s()))})}stop(){this.#r=!0;for(let{run:e}of this.#t.values())e?.controller.abort()}#o(e){let n=this.#n.then(e);return this.#n=n.catch(()=>{}),n}#s(){let e=new Set;for(let n of this.#t.values()){let r=iv(n.upload.target);if(this.#r||e.has(r)||["failed","done"].includes(n.transfer.state)||(e.add(r),n.run))continue;let o=new AbortController;n.run={controller:o,ended:this.#i(n,o.signal)}}}async#i(e,n){let{store:r,send:o,isSent:i}=this.#e,{id:l}=e.upload.file,c;try{if(await i(e.upload)||await this.#a(e,n),n.aborted)return;let u=await o(e.upload);this.#l(e,{state:"done",done:e.transfer.size,number:u}),c=async()=>{await r.finishUpload(l),this.#t.delete(l)}}catch(u){if(n.aborted)return;let d=xe(u).plain();e.upload={...e.upload,error:d},this.#l(e,{state:"failed",error:d}),c=async()=>{this.#t.has(l)&&await r.putUpload(e.upload)}}e.run=void 0,this.#o(c).catch(()=>{}),this.#s()}async#a(e,n){let{store:r,remote:o,askTicket:i}=this.#e,{file:l,parts:c}=e.upload,u={id:l.id,signal:n,askTicket:()=>i(e.upload),waits:()=>this.#l(e,{state:"waiting"})};for(let d=0;d<3;d+=1){u.ticket=void 0;let f=new Set(await o.parts(u)),m=Array.from({length:c},(h,p)=>p).filter(h=>!f.has(h));if(m.length===0)return;for(let[h,p]of m.entries()){this.#l(e,{state:"running",done:Math.floor(l.size*(c-m.length+h)/c)});let v=await r.part(l.id,p);if(!v)throw new A("file_damaged","the browser has lost a part of the file: cancel it, and send it again");await o.put(u,p,v)}}throw new A("unavailable","the server does not keep the parts of the file: resume the upload later")}#l(e,n){e.transfer={...e.transfer,...n},this.#e.tell(e.transfer)}};function _o({target:t,file:e,message:{text:n},error:r}){let{id:o,name:i,type:l,size:c}=e;return{...t,id:o,name:i,type:l,size:c,done:0,...n&&{text:n},...r?{state:"failed",error:r}:{state:"waiting"}}}function iv(t){return"to"in t?`u:${t.to}`:`g:${t.group}`}function ut({from:t,id:e,outbox_number:n,sending:r}){if(n!==void 0&&(r!==void 0||e===void 0))return{outbox_number:n};if(t!==void 0&&e!==void 0)return{from:t,id:e};throw new A("bad_command","a message is named by from and id, or by outbox_number")}var av=/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g;function Ke(t){return t.replace(av,"�")}var ko=class{#e;#t;#n;#r;#o=Promise.resolve();constructor(e,n,r,o){this.#e=e,this.#t=n,this.#n=r,this.#r=o}async upload(e,{signal:n}={}){let r=this.#o.then(()=>this.#i(e,n));this.#o=r.catch(()=>{});let o=await r;return await this.#n("uploads",{}),n?.aborted&&await this.cancel(o.file.id),_o(o)}withoutMetadata(e){return Ku(e)}uploads(){return this.#n("uploads",{})}async cancel(e){await this.#n("cancelUpload",{id:e})}async resume(e){await this.#n("resumeUpload",{id:e})}async download(e,{file:n},r={}){if(!n)throw new A("bad_command","the message has no file");let{id:o,size:i}=n,l=new AbortController,c=()=>l.abort(),u=r.signal?[r.signal,this.#r]:[this.#r];if(u.some(({aborted:f})=>f))throw ct();for(let f of u)f.addEventListener("abort",c);let d={id:o,signal:l.signal,askTicket:()=>this.#n("ticket",{place:e,id:o}),waits:()=>{}};try{return await Bu(n,async(f,m)=>{let h=await this.#s(d,f);return r.onProgress?.(Math.floor(i*(f+1)/m),i),h})}catch(f){throw f instanceof A&&["file_damaged","file_gone"].includes(f.code)&&await this.#e.drop(o),f}finally{for(let f of u)f.removeEventListener("abort",c);await this.#e.use(o).catch(()=>{})}}thumbnail({thumbnail:e}){return e===void 0?void 0:Uu(Yt(e))}async#s(e,n){if(e.signal.aborted)throw ct();let r=await this.#e.part(e.id,n);if(r)return r;let o=await this.#t.get(e,n);return await this.#e.putPart(e.id,n,o,"relaxed").catch(()=>{}),o}async#i(e,n){let{blob:r,text:o,reply_to:i,ref:l}=e,c="to"in e?{to:e.to}:{group:e.group},u={...o&&{text:Ke(o)},...i&&{reply_to:ut(i)},ref:l},d=await lv(e),f=await this.#e.nextOrder(),m;try{let h=await ju(r,Ke(e.name??r.name??""),(v,k,_)=>{if(m=v,n?.aborted)throw ct();return this.#e.putPart(v,k,_,"strict")}),p={...h,file:{...h.file,...d},target:c,message:u,order:f};if(Zc({...c,...u,file:p.file}),n?.aborted)throw ct();return await this.#e.putUpload(p),p}catch(h){throw m!==void 0&&await this.#e.drop(m).catch(()=>{}),h}}};async function lv({width:t,height:e,duration_ms:n,thumbnail:r}){if(r&&r.size>16384)throw new A("bad_command",`thumbnail: at most ${16384} bytes`);return{...t&&{width:Math.round(t)},...e&&{height:Math.round(e)},...n&&{duration_ms:Math.round(n)},...r&&{thumbnail:Zt(await on(r))}}}function qu(t){return t.name==="sent"||t.name==="accepted"||t.name==="error"}function Mt({number:t,id:e,id_given:n,queued:r,raw:o,ref:i,given:l,...c}){if(!l)return{...c,ref:i?.ref};let{kind:u,bytes:d,...f}=c;return{...f,...l,ref:i?.ref}}function So(t,e){if("sent"in e){let{ref:o,...i}=e.sent;return{name:"sent",value:{...i,number:t,ref:o?.ref}}}if("accepted"in e){let{ref:o,...i}=e.accepted;return{name:"accepted",value:{...i,number:t,ref:o?.ref}}}let{ref:n,...r}=e.error;return{name:"error",value:{...r,number:t,ref:n?.ref}}}async function Hu({factory:t,locks:e,user:n,device:r,send:o}){if(!t||!e)return;let i=(await co(t,n)).filter(l=>l!==r);for(let l of i){let c=await rn.open(t,n,l,e);await e.request(c.heritage.tabs,{ifAvailable:!0},async d=>{if(!d)return;let f=(await c.failed()).map(({unsent:m})=>({...m,id:null}));for(let m of[...await c.unsent(),...f])await o(cv(m,l));c.close(),await uo(t,n,l)}).finally(()=>c.close())}}function cv(t,e){let{number:n,id:r,ref:o}=t;return{key:o?.key??`${e}:${n}`,message:Mt(t),id:r}}var dv=2;async function Xu({conversation:t,seq:e,last:n},r){if(!("kind"in n)||n.kind!==dv)return;let[o]=await r.messages(t,e+1,1);return o?.sent_at===n.sent_at&&!("change"in o)&&o.from===n.from&&o.encrypted?o:void 0}function zu(t,e){if(!e||"change"in e||e.text===void 0)return t;let{read:n}=new TextEncoder().encodeInto(e.text,new Uint8Array(160)),r=e.text.slice(0,n);return{...t,last:{from:e.from,sent_at:e.sent_at,text:r,...e.doubtful&&{doubtful:!0}}}}var Po=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async page(e,n){let r=Math.min(n.limit??256,256),o=n.after===void 0,i={...n,limit:r};for(;;){let l=await this.#e.events("history",{...e,...i}),c=l.flatMap(fv),{more:u}=Jn("history_end",l),d=c.length===0&&u?l.flatMap(mv):[];if(d.length===0){let m=await this.#r(o?c.slice(-r):c.slice(0,r));return ru({entries:m,more:u||c.length>r})}let f=o?{before:Math.min(...d)}:{after:Math.max(...d)};i={...n,...f,limit:256}}}async*pages(e,n){let r=n.limit??Number.POSITIVE_INFINITY,o={...n};for(;r>0;){let i=await this.page(e,{...o,limit:Math.min(r,256)}),[l,c]=[i.entries[0],i.entries.at(-1)];if(!l||!c||(yield i,r-=i.entries.length,!i.more))return;o=n.after===void 0?{before:l.seq}:{after:c.seq}}}async stored(e,n,r){let o=await this.#t.messages(e,n,r),i=await this.#o(o),[l]=o;return!l||i.length===o.length?i:[...await this.stored(e,l.seq,r-i.length),...i]}async conversations(){let{items:e}=await this.#e.ask("conversations","conversations",{}),n=await Promise.all(e.map(l=>Xu(l,this.#t))),r=n.some(Boolean)?(await this.#e.ask("chats","chats",{})).items:[],o=new Map(r.map(({conversation:l,last:c})=>[l,c])),i=[];for(let[l,c]of e.entries()){let u=n[l],d=o.get(c.conversation),[f]=u?d?.seq===u.seq?Gu(u,d):await this.#o([u]):[];i.push(ou(zu(c,f)))}return i}async#r(e){let n=async({conversation:i,seq:l,id:c})=>(await this.#t.messages(i,l+1,1)).filter(u=>u.seq===l&&u.id===c&&!Ju(u)),r=await this.#o((await Promise.all(e.filter(Ju).map(n))).flat()),o=new Map(r.map(i=>[i.seq,{...i,history:!0}]));return e.map(i=>o.get(i.seq)??i)}async#o(e){if(this.#n())return e;let n=[],r=new Map,o=0;for(let[i,l]of e.entries()){if(l.seq>o){let c={after:`s${l.seq-1}`,limit:Math.min(e.length-i,256)},u=await this.#e.ask("timeline","timeline",{...io(l),...c});r=new Map(u.items.map(d=>[d.seq,d])),o=Math.max(...u.items.map(({seq:d})=>d??0))}n.push(...Gu(l,r.get(l.seq)))}return n}};function Gu(t,e){if(e?.type==="deleted")return[];if("change"in t||t.text===void 0)return[t];if(e?.type!=="message"||e.id!==t.id)return t.encrypted?[]:[t];let n=e.doubtful?{...t,doubtful:e.doubtful}:t;if(!e.edited)return[n];let{mentions:r,...o}=n;return[{...o,text:e.text,edited:!0,...e.mentions.length>0&&{mentions:e.mentions}}]}function Ju(t){return!("change"in t)&&(t.unreadable==="waiting"||t.unreadable==="no_key")}function fv(t){return"message"in t?[t.message]:"member"in t?[t.member]:[]}function mv(t){return"notice"in t?[t.notice.seq]:"webhook_added"in t?[t.webhook_added.seq]:"webhook_removed"in t?[t.webhook_removed.seq]:[]}var Vu=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","notice","webhook_added","webhook_removed"];var pv=[...Vu,"transfer"],xo=class{#e=Object.fromEntries(pv.map(e=>[e,new Set]));on(e,n){return this.#e[e].add(n),()=>{this.#e[e].delete(n)}}deliver({name:e,value:n}){if(!Object.hasOwn(this.#e,e))return!1;for(let r of[...this.#e[e]])try{r(n)}catch(o){console.error("iris: a handler failed",o)}return!0}};var Yu=["online","focus","pageshow"];function Zu(t){if(typeof document>"u")return()=>{};let e=()=>{document.visibilityState==="visible"&&t()};for(let n of Yu)addEventListener(n,t);return document.addEventListener("visibilitychange",e),()=>{for(let n of Yu)removeEventListener(n,t);document.removeEventListener("visibilitychange",e)}}async function*Qu(t,e,n,r){let o=crypto.randomUUID(),i={...n&&mo(n),text:Ke(e),limit:Math.min(r,256)},l=new Set,c=({conversation:u,item:d})=>l.size<l.add(`${u} ${d.key}`).size;try{for(let u=!0;u;)for(let d of await t("search",{id:o,fields:i}))u=d.more,yield{...d,hits:d.hits.filter(c)}}finally{t("endSearch",{id:o}).catch(()=>{})}}var hv=8,ed=2e3;function na({heading:t,origin:e,text:n,comment:r}){let i=`${ta(e)}

${ta(n)}`.replaceAll("```","'''");return[t,"```",i,"```",ta(r)].join(`
`).trimEnd()}function ta(t){let e=[...t];return e.length>ed?`${e.slice(0,ed).join("")}…`:t}async function td(t,e,n,r){let o=new URL("/api/v2/administrators",new URL(e,globalThis.location?.href).href.replace(/^ws/,"http")).href,i=await t(o,{headers:{Authorization:`Bearer ${n}`},redirect:"error"}).catch(()=>{}),l=await i?.json().catch(()=>null)??{};if(!i?.ok||!Array.isArray(l.administrators))throw new A("unavailable",l.detail??"the server has not listed its administrators: is it reachable, and new enough?",!0);return l.administrators.filter(c=>!r.includes(c)).slice(0,hv)}async function nd({conversation:t,from:e,id:n,sent_at:r},o){let i=new TextEncoder().encode(`answer ${o} to ${t} ${e} ${n}`),l=new Uint8Array(await crypto.subtle.digest("SHA-256",i)),c=new DataView(l.buffer);return c.setUint8(0,112|c.getUint8(0)&15),c.setUint8(2,128|c.getUint8(2)&63),(r.toString(16).padStart(12,"0")+Zt(l.subarray(0,10))).replace(/^(.{8})(.{4})(.{4})(.{4})/,"$1-$2-$3-$4-")}var gv=new TextEncoder,Eo=class{#e;#t;#n=new Map;#r;constructor(e,n,r,o){this.#e=e,this.#t=n,this.#r=o,r.on("sent",i=>this.#i(i.number,{sent:i})),r.on("accepted",i=>this.#i(i.number,{accepted:i})),r.on("error",i=>this.#i(i.number,{error:i}))}async message(e){let n=eu(e),{text:r,ref:o,reply_to:i}=n,l=crypto.randomUUID();if(o!==void 0&&gv.encode(JSON.stringify(o)).length>900)throw new A("bad_command",`ref: at most ${900} bytes of JSON`);this.#o();let c={...n,...r!==void 0&&{text:Ke(r)},...i&&{reply_to:ut(i)}},u=await this.#e("send",{key:l,message:c});return{number:u,done:this.#s(u,l)}}async answer(e,n,r){let o=await nd(e,r),i=`answer:${o}`,l=e.group===void 0?{to:e.to??e.from}:{group:e.group};this.#o();let c=await this.#e("send",{key:i,message:{...l,text:Ke(n)},id:o});return{number:c,done:this.#s(c,i)}}async outbox(){let[e,n]=await Promise.all([this.#t.unsent(),this.#t.failed()]);return[...e.map(o=>({...Mt(o),number:o.number,queued:o.queued??!1,failed:null})),...n.map(({unsent:o,refusal:i})=>({...Mt(o),number:o.number,queued:!1,failed:i}))].sort((o,i)=>o.number-i.number).map(Ri)}async change(e,n){let r=crypto.randomUUID(),o="with"in e?{to:e.with}:{group:e.group},i=await this.#e("send",{key:r,message:{...o,...n}});return{number:i,done:this.#s(i,r)}}#o(){this.#r&&(this.#r=!1,globalThis.navigator?.storage?.persist?.().catch(()=>{}))}#s(e,n){return new Promise(r=>{let o=this.#n.get(e),i=l=>{o?.resolve(l),r(l)};this.#n.set(e,{key:n,resolve:i}),this.#a(e,n)})}#i(e,n){this.#n.get(e)?.resolve(Ni(n)),this.#n.delete(e)}async lookUp(){for(let[e,{key:n}]of[...this.#n])await this.#a(e,n)}async#a(e,n){let r=await this.#t.sendOf(n).catch(()=>{});if(!r?.outcome)return;let o=So(r.number,r.outcome);this.#i(e,{[o.name]:o.value})}};function od(t){if(typeof Worker>"u"||t===void 0)return new Yn;try{return new ra(new Worker(t,{type:"module",name:"iris-ticker"}))}catch{return new Yn}}var Yn=class{#e;after(e,n){clearTimeout(this.#e),this.#e=setTimeout(n,e)}cancel(){clearTimeout(this.#e)}end(){this.cancel()}},ra=class{#e;#t=new Yn;#n=0;#r;constructor(e){this.#e=e,e.onmessage=({data:n})=>{n===this.#n&&this.#o()}}after(e,n){this.#n+=1,this.#r=n,this.#e.postMessage({id:this.#n,ms:e}),this.#t.after(e,()=>this.#o())}cancel(){this.#r=void 0,this.#t.cancel()}end(){this.cancel(),this.#e.terminate()}#o(){let e=this.#r;this.cancel(),e?.()}};if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var Ao=class{#e;#t;#n;#r="opening";constructor(e,n,r){this.#t=r,this.#e=e(n),this.#e.binaryType="arraybuffer",this.#e.onopen=()=>this.#o(),this.#e.onmessage=o=>this.#s(o.data),this.#e.onclose=()=>this.#i(),this.#e.onerror=()=>this.#i(),this.#n=setTimeout(()=>this.#i(),15e3)}get isOpen(){return this.#r==="open"}get hasRoom(){return this.#r==="open"&&this.#e.bufferedAmount<262144}send(e){if(this.#r==="open")for(let n of bv(e))this.#e.send(n)}close(){this.#r!=="closed"&&(this.#r="closed",this.#a())}#o(){this.#r==="opening"&&(this.#r="open",clearTimeout(this.#n),this.#t.opened())}#s(e){this.#r==="open"&&(e instanceof ArrayBuffer?this.#t.received(new Uint8Array(e)):this.#i())}#i(){this.#r!=="closed"&&(this.#r="closed",this.#a(),this.#t.closed())}#a(){clearTimeout(this.#n);let e=this.#e;e.onopen=e.onmessage=e.onclose=null,e.onerror=()=>{},e.close()}};function*bv(t){let e=0,n=0;for(;n<t.length;){let r=3+((t[n+1]??0)<<8|(t[n+2]??0));n>e&&n+r-e>131072&&(yield t.subarray(e,n),e=n),n+=r}n>e&&(yield t.subarray(e,n))}var Co=class{#e;#t;#n;#r;#o=[];#s=0;#i;#a;#l=!1;#u=!1;#c=!1;#d=!1;#m=Number.NEGATIVE_INFINITY;#g=Ee().monotonic;constructor(e){this.#e=e,this.#t=e.machine,this.#a=od(e.ticker)}start(){this.#p()}command(e){if(this.#c)throw new A("closed","the client was closed");let n=this.#t.command(e,Ee());if(queueMicrotask(()=>this.#p()),"error"in n)throw A.refused(n.error);return n.number}handled(e){this.#c||(this.#t.handled(e),this.#p())}nudge(){let e=Ee().monotonic;if(this.#c||e<this.#m+1e3)return;this.#m=e;let n=this.#r;if(!n){this.#t.probe(Ee()),this.#p();return}!n.timer&&e<n.at+3e3||this.#S(e)}losses(){if(this.#c)throw new A("closed","the client was closed");return this.#t.losses()}unsettled(){return this.#c?0:this.#t.unsettled()}isIdle(){return this.#c||this.#d||this.#t.isStopped()||this.#t.isIdle()}async stop(){if(this.#c)return;this.#c=!0,this.#_(),this.#a.end(),(await this.#i??!0)&&this.#o.length>0&&await this.#e.database.apply(this.#o).catch(console.error),this.#t.free()}#p(){if(!this.#c){if(this.#l){this.#u=!0;return}this.#l=!0,Ee().monotonic>=this.#g+6e4&&this.#y();try{do{this.#u=!1;for(let e of this.#t.turn(Ee()))this.#h(e)}while(this.#u)}finally{this.#l=!1}this.#c||(this.#f(),this.#x(),this.#E(),this.#e.turned())}}#y(){this.#g=Ee().monotonic,this.#t.addEntropy()}#h(e){switch(e.type){case"connect":(!this.#r||e.at<this.#r.at)&&this.#S(e.at);break;case"disconnect":this.#_();break;case"store":for(let n of e.operations)this.#o.push(n);this.#s=e.token;break;default:this.#e.report(e)}}#f(){if(this.#i||this.#o.length===0)return;let[e,n]=[this.#o,this.#s];this.#o=[],this.#i=this.#e.database.apply(e).then(r=>{if(this.#i=void 0,this.#c)return!0;try{this.#t.stored(n,r)}catch(o){return this.#P(o),!1}return this.#p(),!0},r=>(this.#i=void 0,this.#P(r),!1))}#P(e){if(this.#c)return;this.#c=!0,this.#_(),this.#a.end();let{code:n,message:r}=xe(e);this.#e.databaseFailed(new A(n==="replaced"?n:"database_failed",r))}#x(){if(!this.#n?.hasRoom)return;let e=this.#t.transmit();e.length>0&&this.#n.send(e)}#E(){let e=this.#n?.isOpen&&!this.#n.hasRoom,n=this.#t.deadline(),r=n===void 0?6e4:Math.max(0,n-Ee().monotonic),o=Math.min(r,e?20:6e4);if(n===void 0&&!e){this.#a.cancel();return}let i=Date.now()+o;this.#a.after(o,()=>{Date.now()>i+5e3&&this.#t.probe(Ee()),this.#p()})}#S(e){this.#_();let n={at:e,timer:void 0};this.#r=n;let r=Math.max(0,e-Ee().monotonic);n.timer=setTimeout(()=>{n.timer=void 0,this.#v(n)},r)}async#v(e){let n=()=>this.#r===e&&!this.#c;try{let r=await Ev(15e3,Promise.resolve(this.#e.token()));if(!n())return;this.#n=new Ao(this.#e.openSocket,this.#e.url,{opened:()=>{this.#r=void 0,this.#y(),this.#t.connected(r,Ee()),this.#p()},received:o=>{this.#t.received(o,Ee()),this.#p()},closed:()=>{this.#n=void 0,this.#r===e?this.#A(xv(this.#e.url)):this.#C()}})}catch(r){if(!n())return;r instanceof Fn?this.#T(r):this.#A(xe(r).message)}}#T(e){this.#r=void 0,this.#d=!0,this.#e.refused(e)}#A(e){this.#r=void 0,this.#e.connectFailed(new A("unavailable",e,!0)),this.#C()}#C(){this.#t.disconnected(Ee()),this.#p()}#_(){clearTimeout(this.#r?.timer),this.#r=void 0,this.#n?.close(),this.#n=void 0}};function xv(t){let e=globalThis.location;return e===void 0||new URL(t,e.href).host===e.host?"the server cannot be reached":`the server cannot be reached, or refuses this page's origin: ${e.origin} has to be in \`origins\` of its section [web]`}function Ee(){return{wall:Date.now(),monotonic:Math.floor(performance.now())}}async function Ev(t,e){let n,r=new Promise((o,i)=>{n=setTimeout(()=>i(new A("timed_out","no token in time",!0)),t)});try{return await Promise.race([e,r])}finally{clearTimeout(n)}}var Oo=class{#e;#t=new Map;constructor(e){this.#e=e}next(e,n){let r=this.#t.get(e)??this.#n(e,n);return r.batches.length>0?Promise.resolve(r.batches.splice(0)):new Promise((o,i)=>{r.waiting={resolve:o,reject:i}})}found(e,n){let r=[...this.#t.values()].find(o=>o.query===e);r&&(r.waiting?r.waiting.resolve([n]):r.batches.push(n),r.waiting=void 0)}end(e){let n=this.#t.get(e);n&&(this.#t.delete(e),n.waiting?.reject(new A("busy",`at most ${4} searches run at a time`,!0)),this.#e({end_search:n.query}))}rejectAll(e){for(let{waiting:n}of this.#t.values())n?.reject(e);this.#t.clear()}#n(e,n){let[r]=this.#t.keys();r!==void 0&&this.#t.size>=4&&this.end(r);let o={query:this.#e({search:n}),batches:[]};return this.#t.set(e,o),o}};var Cv=["alarm","identity_changed","keys_changed","members_confirmed","approval_requested","send_waits","cannot_read"],Ov=["alarm","identity_changed","contact_changed","members_confirmed","encrypted"],Tv=["timeline_changed","timeline_stale","fetching","transfer"],Mo=class t{#e;#t;#n;#r=new Oo(e=>this.#t.command(e));#o=new Map;#s=new Map;#i=new Map;#a=[];#l=[];#u=0;#c=!1;#d={status:"connecting",reason:null,leads:!0,encryption:null};constructor(e,n){this.#e=e,this.#t=new Co({...e,machine:n,report:o=>this.#v(o),turned:()=>this.#E(),connectFailed:o=>this.#k({reason:o.plain()}),refused:o=>this.#b(o),databaseFailed:o=>this.#b(o)});let r=({key:o,file:i})=>o??`file:${i.id}`;this.#n=new wo({store:e.database.files,remote:e.remote,askTicket:({target:o,file:i,sealedSize:l})=>this.#p({place:"to"in o?{with:o.to}:o,id:i.id,size:l}),isSent:async o=>await e.database.sendOf(r(o))!==void 0,send:o=>this.#m({key:r(o),message:{...o.target,...o.message,file:o.file}}),tell:o=>this.#w({name:"transfer",value:o},void 0,null)})}static async start(e){let{database:n,told:r}=e,o=await n.restore(),i=new no(e.user,e.device,o,e.encryption);e.fetchHistory&&i.fetchHistory();let l=new t(e,i);l.#w({name:"state",value:l.#d},void 0,null);let c=o.undelivered[0],u=c?c.offset-1:o.cursor;r.offset??=e.isBackground?o.cursor:u,r.offset<o.base&&o.base<=u&&l.#O(o.base,null);let d=await n.receivedBetween(r.offset,u);for(let f of d)l.#_(ao(nn(f)),f.offset,null);if(!e.isBackground){for(let f of await n.takeUnseen())l.#w(f,void 0,null);await l.#n.load()}return l.#t.start(),l}get state(){return this.#d}get offset(){return this.#e.told.offset??0}async call(e,n){switch(e){case"send":return this.#m(n);case"search":{let{id:r,fields:o}=n;return this.#r.next(r,o)}case"endSearch":return this.#r.end(n.id),null;case"uploads":return this.#n.load();case"cancelUpload":return await this.#n.cancel(n.id),null;case"resumeUpload":return await this.#n.resume(n.id),null;case"ticket":return this.#p(n);case"ask":return this.#y(n);case"say":{let{command:r,fields:o}=n;return this.#t.command({[r]:o}),null}case"resend":return this.#h(n.number);case"discard":return await this.#x(n.number),null;case"losses":return this.#t.losses();case"sendAgain":return this.#P(n.number);case"waits":return[...this.#i.values()];case"nudge":return this.#t.nudge(),null;default:throw new A("unsupported","no such call")}}idle(){return this.#S()?Promise.resolve():new Promise(e=>this.#l.push(e))}unsettled(){return this.#t.unsettled()}async stop(){this.#n.stop(),this.#M(new A("closed","the client was closed",!0)),await this.#t.stop()}async#m({key:e,message:n,id:r}){let o=await this.#e.database.sendOf(e);if(o)return o.number;let{ref:i,command:l,...c}=n,u=l?{[l]:{...c,to:void 0,with:"to"in c?c.to:void 0}}:{send:{...c,id:r}},d=await this.#g({...u,ref:{key:e,ref:i}});return this.#w({name:"stored",value:{...n,number:d,queued:!1,failed:null}},void 0,null),d}#g(e){let n=this.#t.command(e);return new Promise((r,o)=>this.#s.set(n,{resolve:r,reject:o}))}async#p({place:e,id:n,size:r}){if(this.#d.status==="connecting")throw new A("unavailable","there is no connection",!0);let[o]=await this.#y({command:"file_ticket",fields:{place:e,id:n,size:r}}).catch(i=>{throw i instanceof A&&i.code==="unknown_opcode"?new A("not_supported","the server carries only texts: ask its operator to upgrade it"):i});if(!o||!("file_ticket"in o))throw new A("bad_frame","no ticket among the answers");return o.file_ticket.ticket}#y({command:e,fields:n}){if(this.#d.status==="stopped")return Promise.reject(this.#R());let r=this.#t.command({[e]:n});return new Promise((o,i)=>this.#o.set(r,{resolve:o,reject:i,events:[]}))}async#h(e){let n=await this.#e.database.failedSend(e),r=`resend:${e}`;if(!n)return(await this.#e.database.sendOf(r))?.number??null;let o=Mt(n.unsent),i=await this.#f(r,o)?null:await this.#m({key:r,message:o});return await this.#x(e),i}async#f(e,n){let{files:r}=this.#e.database,{file:o,text:i,reply_to:l,ref:c}=n,u=o&&await r.whole(o,Fu(o));if(!u)return!1;let d="to"in n?{to:n.to}:{group:n.group},f={...i&&{text:i},...l&&{reply_to:l},ref:c};return await r.putUpload({...u,target:d,message:f,key:e,order:await r.nextOrder()}),await this.#n.load(),!0}async#P(e){let n=`again:${e}`,r=this.#t.losses().lost.find(({outbox_number:f})=>f===e),o=this.#t.command({send_again:{outbox_number:e},ref:{key:n}});if(!r||o===0)return(await this.#e.database.sendOf(n))?.number??null;await new Promise((f,m)=>this.#s.set(o,{resolve:f,reject:m}));let i="with"in r?{to:r.with}:{group:r.group},{text:l,kind:c=0,bytes:u=""}=r,d=l===void 0?{kind:c,bytes:u}:{text:l};return this.#w({name:"stored",value:{...i,...d,number:o,queued:!1,failed:null}},void 0,null),o}async#x(e){let n=await this.#e.database.takeFailed(e);return n&&this.#w({name:"discarded",value:{number:e}},void 0,null),n}#E(){if(!(this.#l.length===0||!this.#S()))for(let e of this.#l.splice(0))e()}#S(){return!this.#c&&this.#t.isIdle()}#v(e){switch(e.type){case"stored":this.#s.get(e.number)?.resolve(e.number),this.#s.delete(e.number);break;case"queued":this.#w({name:"queued",value:{number:e.number}},void 0,null);break;case"ticket":this.#o.get(e.query)?.resolve([{file_ticket:{ticket:e.ticket}}]),this.#o.delete(e.query);break;case"refused":this.#k({reason:A.refused(e.error).plain()});break;case"stopped":this.#b(A.refused(e.error));break;case"events":if(e.answer)this.#T(e.answer,e);else for(let n of e.events)this.#A(n,e.mark);break}}#T({query:e,is_complete:n},{events:r,mark:o}){for(let c of r)"found"in c&&this.#r.found(e,c.found);let i=this.#o.get(e);if(i?.events.push(...r),o&&this.#t.handled(o),!n)return;this.#o.delete(e);let l=r.find(c=>"error"in c);l?i?.reject(A.refused(l.error)):i?.resolve(i.events)}#A(e,n){"send_waits"in e?this.#C(e.send_waits,n):"ready"in e?this.#k({status:"syncing",reason:null}):"synced"in e?this.#k({status:"live"}):"disconnected"in e?this.#k({status:"connecting"}):"encryption"in e?this.#k({encryption:e.encryption}):n?.type==="send"?this.#I(n.number,e,n):this.#_(Mv(e),n?.type==="entries"?n.offset:void 0,n)}#C(e,n){let r=e.name==="old_server"?{...e,name:"no_keys",old_server:!0}:e;this.#i.set(r.outbox_number,r),this.#w({name:"send_waits",value:r},void 0,n)}#_(e,n,r){let{told:o}=this.#e,i=n!==void 0&&o.offset!==void 0&&n<=o.offset;n!==void 0&&!i&&(o.offset=n),this.#w(i?void 0:e,n,r)}#O(e,n){this.#_({name:"restored",value:{}},e,n)}#I(e,n,r){let{outcomes:o}=this.#e.told,i=o.has(e);this.#i.delete(e),sa(o,e),this.#w(i?void 0:So(e,n),void 0,r)}#k(e){this.#d.status!=="stopped"&&(this.#d={...this.#d,...e},this.#w({name:"state",value:this.#d},void 0,null))}#b(e){this.#n.stop(),this.#k({status:"stopped",reason:e.plain()}),this.#M(e)}#R(){let{reason:e}=this.#d;return e?A.from(e):new A("closed","the client has stopped")}#M(e){for(let{reject:n}of[...this.#o.values(),...this.#s.values()])n(e);this.#r.rejectAll(e),this.#o.clear(),this.#s.clear()}#w(e,n,r){if(e&&Tv.includes(e.name)){this.#e.tell(e,void 0);return}if(e&&this.#e.isBackground&&Ov.includes(e.name)&&this.#e.database.keepUnseen(e).catch(console.error),To({offset:n,mark:r})&&++this.#u>256){let o=this.#a.findIndex(l=>To(l)&&!Cv.includes(l.event?.name)),i=o>=0?o:this.#a.findIndex(To);i>=0&&this.#a.splice(i,1),this.#u-=1}this.#a.push({event:e,offset:n,mark:r}),this.#c||this.#N()}async#N(){this.#c=!0;for(let e=this.#a.shift();e;e=this.#a.shift())To(e)&&(this.#u-=1),e.event&&await this.#e.tell(e.event,e.offset),e.mark&&!this.#e.isBackground&&this.#t.handled(e.mark);this.#c=!1,this.#E()}};function Mv(t){let[[e,n]=[]]=Object.entries(t);return{name:e,value:n}}function To({offset:t,mark:e}){return t===void 0&&!e}function sa(t,e){t.add(e);for(let n of t){if(t.size<=4096)break;t.delete(n)}}var ia={level:0,busy:!1},Io=class{#e;#t=crypto.randomUUID();#n={offset:void 0,outcomes:new Set};#r=new Map;#o=new AbortController;#s=0;#i=!1;#a=!1;#l;#u;#c={status:"connecting",reason:null,leads:!1,encryption:null};#d=ia;#m=[];#g;#p;#y=Promise.resolve();constructor(e){this.#e=e;let{channel:n,locks:r}=e;if(n&&(n.onmessage=({data:o})=>this.#T(o)),this.#v({kind:"join"}),!r){this.#y=this.#f();return}this.#y=this.#h(r).catch(o=>{this.#o.signal.aborted||this.#x(xe(o))})}get state(){return this.#c}get load(){return this.#d}call(e,n){if(this.#o.signal.aborted)return Promise.reject(new A("closed","the client was closed"));if(this.#u)return this.#P(this.#u,e,n);if(this.#c.status==="stopped"&&this.#c.leads)return Promise.reject(this.#E());if(this.#r.size>=1024)return Promise.reject(new A("busy","too many calls wait for the tab that leads",!0));let r=++this.#s;return new Promise((o,i)=>{this.#r.set(r,{name:e,given:n,resolve:o,reject:i}),this.#l!==void 0&&this.#v({kind:"call",tab:this.#t,id:r,name:e,given:n})})}async close(e){if(this.#u){let r,o=new Promise(i=>{r=setTimeout(i,e)});await Promise.race([this.#u.idle(),o]),clearTimeout(r)}let n=this.#u?.unsettled()??0;this.#o.abort(),await this.#u?.stop();for(let{reject:r}of this.#r.values())r(new A("closed","the client was closed"));return this.#r.clear(),this.#p?.(),await this.#y,this.#e.channel?.close(),this.#c={...this.#c,status:"closed"},await this.#e.emit({name:"state",value:this.#c}),n}async#h(e){let n=this.#e.database.heritage.tabs;await e.request(n,{signal:this.#o.signal},()=>this.#f())&&await this.#h(e)}async#f(){if(this.#o.signal.aborted)return!1;this.#l=this.#t,this.#a=!0,this.#e.isBackground&&this.#v({kind:"background"}),await this.#g,await this.#b(ad(ia));try{let n=(r,o)=>(this.#e.isBackground||this.#v({kind:"event",leader:this.#t,event:r,offset:o}),this.#b(r));this.#u=await Mo.start({...this.#e,told:this.#n,tell:n})}catch(n){return await this.#x(xe(n)),this.#l=void 0,!1}if(this.#o.signal.aborted)return await this.#u.stop(),!1;this.#S();let e=this.#u;for(let n of this.#r.values())this.#P(e,n.name,n.given).then(n.resolve,r=>n.reject(xe(r)));return this.#r.clear(),this.#e.leaderChanged(),await new Promise(n=>{this.#p=n,this.#i&&n()}),!this.#i||this.#o.signal.aborted?!1:(this.#i=!1,this.#u=void 0,this.#l=void 0,await e.stop(),!0)}#P(e,n,r){let o=e.call(n,r);return this.#e.isBackground?o.catch(i=>{if(this.#u===e)throw i;return this.call(n,r)}):o}async#x(e){let n={status:"stopped",reason:e.plain(),leads:!0,encryption:null};await this.#b({name:"state",value:n});for(let{reject:r}of this.#r.values())r(e);this.#r.clear()}#E(){let{reason:e}=this.#c;return e?A.from(e):new A("closed","the client has stopped")}#S(){!this.#u||this.#e.isBackground||this.#v({kind:"leader",leader:this.#t,state:this.#u.state,offset:this.#u.offset,load:this.#d})}#v(e){if(!(this.#o.signal.aborted&&e.kind!=="reply"))try{this.#e.channel?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}#T(e){if(!this.#o.signal.aborted)switch(e.kind){case"join":this.#S(),this.#A();break;case"background":!this.#e.isBackground&&!this.#a&&this.#v({kind:"join"});break;case"leader":this.#C(e);break;case"event":e.leader===this.#l&&this.#_(e);break;case"call":this.#R(e);break;case"reply":e.tab===this.#t&&this.#M(e);break}}#A(){!this.#e.isBackground||this.#l!==this.#t||(this.#i=!0,this.#p?.())}#C({leader:e,state:n,offset:r,load:o=ia}){if(!(this.#l===e||this.#l===this.#t)){this.#l=e,this.#n.offset??=r,this.#O({upTo:r}),this.#O({event:{name:"state",value:n},offset:void 0}),this.#O({event:ad(o),offset:void 0});for(let[i,{name:l,given:c}]of this.#r)this.#v({kind:"call",tab:this.#t,id:i,name:l,given:c});this.#e.leaderChanged()}}#_({event:e,offset:n}){this.#m.length<4096?this.#O({event:e,offset:n}):n!==void 0&&(this.#m[this.#m.length-1]={upTo:n})}#O(e){this.#m.push(e),this.#g??=Promise.resolve().then(()=>this.#I())}async#I(){for(let e=this.#m.shift();e;e=this.#m.shift())"upTo"in e?await this.#k(e.upTo):e.offset===void 0?await this.#b(e.event):e.offset>(this.#n.offset??0)&&(this.#n.offset=e.offset,await this.#b(e.event));this.#g=void 0}async#k(e){let n=this.#n.offset??e,r=await this.#e.database.restoredAt().catch(()=>0);n<r&&r<=e&&(this.#n.offset=n=r,await this.#b({name:"restored",value:{}}));let o=await this.#e.database.receivedBetween(n,e).catch(()=>[]);for(let i of o)this.#n.offset=i.offset??n,await this.#b(ao(nn(i)));this.#n.offset=Math.max(this.#n.offset??0,e)}async#b(e){qu(e)&&sa(this.#n.outcomes,e.value.number);let n=Nv(e);if(n?.level!==this.#d.level){if(this.#d=n??this.#d,e.name==="state"){let r=this.#l===this.#t;this.#c={...e.value,leads:r},await this.#e.emit({name:"state",value:this.#c});return}await this.#e.emit(e)}}#R({tab:e,id:n,name:r,given:o}){!this.#u||this.#e.isBackground||this.#u.call(r,o).then(i=>this.#v({kind:"reply",tab:e,id:n,result:i}),i=>{let l=xe(i);l.code!=="closed"&&this.#v({kind:"reply",tab:e,id:n,error:l.plain()})})}#M({id:e,result:n,error:r}){let o=this.#r.get(e);this.#r.delete(e),r?o?.reject(A.from(r)):o?.resolve(n)}};function ad(t){return{name:"load",value:t}}function Nv({name:t,value:e}){return t==="load"?e:void 0}var Dv={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Ro=class{#e;#t;#n=new Set;#r;#o=Dv;#s;#i=Promise.resolve();#a;constructor(e,n){this.#e=e,this.#t=n,this.#r=e.watch(()=>{this.#u()}),this.#u()}get state(){return this.#o}subscribe(e){return this.#n.add(e),e(this.#o),()=>{this.#n.delete(e)}}older(){return this.#l(this.#o.items[0]?.key)}async newer(){await this.#l(this.#o.items.at(-1)?.key),this.#o.has_newer||await this.latest()}latest(){return this.#l(void 0)}async jump(e){let n=typeof e=="object"&&"id"in e?{from:e.from,id:e.id}:e;return await this.#l(n),this.#o.anchor}close(){this.#r(),this.#n.clear()}#l(e){return this.#s=e,this.#u()}#u(){return this.#a??=this.#i.then(()=>(this.#a=void 0,this.#i=this.#c(),this.#i)),this.#a}async#c(){let e=this.#s;try{let n=await this.#e.read({limit:this.#t,...e!==void 0&&{around:e}});if(e!==this.#s)return;let{anchor:r,has_older:o,has_newer:i,timer:l,last_seq:c,fetching:u}=n,d=Lv(n.items,this.#o.items);this.#d({items:d,...r!==void 0&&{anchor:r},has_older:o,has_newer:i,timer:l,last_seq:c,fetching:u,loading:!1,error:null})}catch(n){this.#d({...this.#o,loading:!1,error:xe(n).plain()})}}#d(e){this.#o=e;for(let n of[...this.#n])try{n(e)}catch(r){console.error("iris: a handler failed",r)}}};function ld(t,e){return"with"in t?"with"in e&&t.with===e.with:"group"in e&&t.group===e.group}function Lv(t,e){let n=new Map(e.map(r=>[r.key,r]));return t.map(r=>{let o=n.get(r.key);return o&&JSON.stringify(o)===JSON.stringify(r)?o:r})}var jv=32,No=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async list(e){return(await this.#e.ask("webhooks","webhooks",{group:e})).items}async add(e,n){let r=[...crypto.getRandomValues(new Uint8Array(jv))],o=await this.#t("ask",{command:"webhook_with_secret",fields:{command:JSON.stringify({webhook_add:{group:e,name:n}}),random:r}});return new URL(Jn("webhooks",o).url??"",new URL(this.#n,globalThis.location?.href)).href.replace(/^ws/,"http")}async remove(e,n){await this.#e.ask("webhooks","webhook_remove",{group:e,name:n})}};var It=class t{constructor(e,n,r,o,i){this.user=e;this.device=n;this.#e=i,this.groups=new go((f,m,h)=>this.#s.ask(f,m,h)),this.webhooks=new No(this.#s,this.#o,r.url),this.presence=new yo((f,m,h)=>this.#s.ask(f,m,h),(f,m)=>this.#g(f,m));let l=r.encryption??(i.heritage.isPlain?!1:{});this.encryption=new ho((f,m,h)=>this.#s.ask(f,m,h),()=>this.#r.call("waits",{}),l!==!1),this.#i=new Eo(this.#o,i,this.#t,l!==!1),this.#a=new Po(this.#s,i,()=>this.state.status==="stopped"),this.#c=o;let{locks:c}=o,u=r.fetch??((f,m)=>fetch(f,m)),d=new bo(r.url,u);this.#d=async f=>td(u,r.url,await r.token(),f),this.#r=new Io({...r,isBackground:r.background===!0,fetchHistory:r.fetchHistory===!0,database:i,remote:d,encryption:l&&{...l,waitForOldClients:r.waitForOldClients===!0,invitationKey:r.invitationKey},locks:c,channel:c?new BroadcastChannel(i.heritage.tabs):void 0,openSocket:r.openSocket??(f=>new WebSocket(f)),ticker:r.ticker??new URL("./ticker.js",import.meta.url),emit:f=>this.#m(f),leaderChanged:()=>{this.#i.lookUp()}}),this.files=new ko(i.files,d,this.#o,this.#l.signal),this.#u=Zu(()=>{this.#r.call("nudge",{}).catch(()=>{})})}user;device;groups;presence;encryption;files;webhooks;notices={on:(e,n)=>this.#n.on(e,n)};devices={list:async()=>(await this.#s.ask("devices","devices",{})).items.map(iu),rename:async(e,n)=>{await this.#s.ask("done","device_rename",{device:e,name:n})},revoke:async e=>{await this.#s.ask("done","device_revoke",{device:e})}};#e;#t=new po;#n=new xo;#r;#o=(e,n)=>this.#r.call(e,n);#s=new fo(this.#o);#i;#a;#l=new AbortController;#u;#c;#d;static async connect(e){if(e.device===void 0)return t.connectUnnamed(e);let n=Qi(e);await ro(e.wasm);let r=await n.open(e.user,e.device,e.background!==!0);return e.encryption&&await r.endPlain(),new t(e.user,e.device,e,n,r)}static async connectUnnamed(e){let n=await Qi(e).deviceName(e.user);return t.connect({...e,device:n,token:()=>e.token(n)})}static async forget(e,n,r=indexedDB){let o=new Set([n,...await co(r,e)]);await Promise.all([...o].map(i=>uo(r,e,i))),await Nu(r,e)}async replaceFormerDevices(){await new Promise(o=>{let i=({status:c,encryption:u})=>{c!=="live"&&u?.status!=="ready"||(l(),o())},l=this.on("state",i);i(this.state)});let{user:e,device:n}=this,r=o=>this.#r.call("send",o);await Hu({factory:this.#c.factory,locks:this.#c.locks,user:e,device:n,send:r})}can(e){return this.#s.has(e)}get state(){return this.#r.state}get load(){return this.#r.load}on(e,n){return this.#t.on(e,n)}onNotice(e,n){return this.#n.on(e,n)}events(){return this.#t.iterate()}async send(e){return this.#i.message(e)}async answer(e,n,r=0){return this.#i.answer(e,n,r)}async reportRecipients(e){return this.#d([this.user,e])}async edit(e,n,r){return this.#i.change(e,{command:"edit",message:ut(n),text:Ke(r)})}async react(e,n,r){return this.#i.change(e,{command:"react",message:ut(n),emoji:[...r]})}async delete(e,n){return this.#i.change(e,{command:"delete",message:ut(n)})}async setTimer(e,n){return this.#i.change(e,{command:"timer",seconds:n})}timeline(e,{limit:n=120}={}){let r=o=>{let i=[this.onNotice("timeline_changed",l=>ld(l,e)&&o()),this.onNotice("timeline_stale",o),this.on("state",o)];return()=>{for(let l of i)l()}};return new Ro({read:o=>this.items(e,o),watch:r},n)}async items(e,n={}){return this.#s.ask("timeline","timeline",{...mo(e),...n})}async chats(){return(await this.#s.ask("chats","chats",{})).items}async*search(e,{place:n,limit:r=256}={}){yield*Qu(this.#o,e,n,r)}async outbox(){return this.#i.outbox()}resend(e){return this.#r.call("resend",{number:e})}async discard(e){await this.#r.call("discard",{number:e})}losses(){return this.#r.call("losses",{})}sendAgain(e){return this.#r.call("sendAgain",{number:e})}async discardLost(e){await this.#r.call("say",{command:"discard_lost",fields:{outbox_number:e}})}async page(e,n={}){return this.#a.page(e,n)}async*history(e,n={}){yield*this.#a.pages(e,n)}async stored(e,n=Number.MAX_SAFE_INTEGER,r=256){return(await this.#a.stored(e,n,r)).map(Hn)}async conversations(){return this.#a.conversations()}async read(e,n){await this.#s.ask("done","read",{...Vn(e),seq:n})}async receipts(e,n){return this.#s.ask("receipts","receipts",{...Vn(e),seq:n})}async flag(e,n){await this.#s.ask("done","flag",{...Vn(e),...n})}async typing(e,n){await this.#r.call("say",{command:"typing",fields:{...Vn(e),on:n}})}async blocked(){let{items:e}=await this.#s.ask("conversations","blocked",{});return e.flatMap(n=>"with"in n?n.with:[])}async block(e){await this.#s.ask("done","block",{user:e})}async unblock(e){await this.#s.ask("done","unblock",{user:e})}async settings(){return Di(await this.#s.ask("settings","settings",{}))}async changeSettings(e){await this.#s.ask("done","settings",tu(e))}async close(e=1e3){this.#u(),this.#l.abort();let n=await this.#r.close(e);return this.#t.end(),this.#e.close(),n}async#m(e){if(!this.#n.deliver(e))for(let n of nu(e))await this.#t.emit(n)}async#g(e,n){return(await this.#s.events("presence",{users:e,group:n})).flatMap(o=>"presence"in o?Li(o.presence):[])}};var Do=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return($e(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return $e(n=>n.getItem(this.#e+e))??void 0}set(e,n){$e(r=>r.setItem(this.#e+e,n))}delete(e){$e(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function $e(t){try{return t(localStorage)}catch{return}}function ud(t){let e=t.objectStore("preferences");cd(t.objectStore("chats"),n=>{let{draft:r,read:o,delivered:i=0,readByOthers:l=0}=n.value;r!==""&&t.objectStore("drafts").put(r,n.key),n.update({read:o,delivered:i,readByOthers:l})}),cd(t.objectStore("sessions"),({key:n})=>{let r=e.get(n);r.onsuccess=()=>{e.put({...r.result,encrypts:!1},n)}})}function cd(t,e){let n=t.openCursor();n.onsuccess=()=>{n.result&&(e(n.result),n.result.continue())}}function Ie(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function qe(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var fd=["text","sender","nothing"],md="Iris",Zn="invitation key",Fv="/assets/icon-192.png",dd=300,Uv=29*864e5;function Qn({hideNames:t,hideText:e}){return t?"nothing":e?"sender":"text"}function pd(t,e,n){let{mentions:r=[]}=e;return!t.muted||!t.mentions_muted&&r.includes(n)}function hd({item:t,timer:e}){return t.type!=="message"||t.doubtful||t.expires_at!==void 0&&(e!==null||t.expires_at-t.sent_at<Uv)?void 0:t}async function ca(t,{place:e,message:n}){if(!e||!n)return;let{items:r,anchor:o,timer:i}=await t.items(e,{around:n,limit:1}),l=r.find(({key:c})=>c===o);return l&&{item:l,timer:i}}async function gd(t,e){for(let n of await t.getNotifications()){let r=n.data;r.user===e.user&&(await ca(e,r))?.item.type==="deleted"&&n.close()}}function aa({user:t,conversation:e}){return`${t} ${e??"test"}`}async function Kv(t,e){return(await t.getNotifications().catch(()=>[])).filter(({data:r})=>r&&aa(r)===aa(e))}async function yd(t,{title:e,body:n,about:r,isSilent:o},i=!1){let l=!1;if(!Wv()){let m=await Kv(t,r);for(let h of m)h.close();l=m.length>0}let c=[...V(n)],u=c.length>dd?`${c.slice(0,dd).join("")}…`:c.join(""),d=o||i&&l,f={body:u,tag:aa(r),data:r,icon:Fv,renotify:!i&&!d,...d&&{silent:d}};await t.showNotification(V(e),f)}function Wv(){return"renotify"in(globalThis.Notification?.prototype??{})}function vd({user:t,conversation:e=""}){return`/#${new URLSearchParams({open:e,as:t}).toString()}`}async function bd({pushManager:t},e,n){let{key:r}=await j("notifications/key",{});if(r===null)return!1;let o=await t.getSubscription();if(o&&await $v(o,e,r))return await la(o,r,e,n),!0;await o?.unsubscribe();let i=await t.subscribe({userVisibleOnly:!0,applicationServerKey:Ie(r)});return await la(i,r,e,n),await qv(i,r,e),!0}async function $v({options:t,endpoint:e},n,r){if(new Uint8Array(t.applicationServerKey??new ArrayBuffer(0)).join()!==Ie(r).join())return!1;try{return(await j("notifications/find",{user:n,endpoint:e})).found}catch(o){if(o instanceof U&&["upgrading","not_found"].includes(o.code))return!0;throw o}}async function la(t,e,n,r){let{endpoint:o,keys:i}=t.toJSON();await j("notifications/subscribe",{user:n,endpoint:o,keys:i,key:e,hide_names:r})}async function qv(t,e,n){for(let{user:r,detail:o}of await Hv())r!==n&&await la(t,e,r,o==="nothing").catch(()=>{})}async function Hv(){let t=r=>new Promise((o,i)=>{r.onsuccess=()=>o(r.result),r.onerror=()=>i(r.error)}),e=indexedDB.open("iris-app");e.onupgradeneeded=()=>e.transaction?.abort();let n=await t(e);try{let r=n.transaction(["sessions","preferences"]),o=r.objectStore("preferences"),i=[];for(let{user:l,device:c}of await t(r.objectStore("sessions").getAll())){let u=await t(o.get(l));if(!u?.notifications)continue;let d=await t(o.get([l,Zn]));i.push({user:l,device:c,detail:Qn(u),encrypts:u.encrypts,language:u.language,invitationKey:d})}return i}finally{n.close()}}var wd=()=>document.visibilityState==="visible"&&document.hasFocus(),dt=w(wd()),_d=()=>{dt.value=wd()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,_d);document.addEventListener("visibilitychange",_d);function sn(){return matchMedia("(hover: hover)").matches}var Xv=50,zv=1e4,tr=new Map,Ve=w(new Map),er=new Set,da=w(new Set),Lo=w(new Set),jo=w(new Set),Rt,fa=!1,ua=!1;function kd(t,e=new Map,n=!0){Rt=t,fa=n,Ve.value=e}function ft(){return fa}function an(t){let e=tr.get(t);if(e)return e;let n=w(Ve.peek().get(t)??t);return tr.set(t,n),Bo(t),n}function Bo(t){Rt===void 0||er.has(t)||(er.add(t),setTimeout(()=>{Ad()}))}function Sd(){for(let t of tr.keys())Bo(t)}async function Pd(t){let{name:e}=await j("account/name",{user:Rt,name:t});an(Rt??"").value=e}function Fo(t){return Lo.value.has(t)}function ma(t){return an(t),jo.value.has(t)}function P(t){return an(t).value}function xd(t){return!fa||da.value.has(t)}async function Ed(t){let e=await j("users/search",{user:Rt,text:t});return ha(e),e.users.map(({user:n})=>n)}async function pa(t){let e=[],n;for(;n!==null&&e.length<t;){let r=await j("users/list",{user:Rt,after:n});ha(r),e.push(...r.users.map(({user:o})=>o)),n=r.next}return e}async function Ad(){if(!ua){ua=!0;try{for(;er.size>0;){let t=[...er].slice(0,Xv),e=await j("users/profiles",{user:Rt,users:t});ha(e),da.value=new Set([...da.value,...t.filter(n=>!e.users.some(r=>r.user===n))]);for(let n of t)er.delete(n)}}catch{setTimeout(()=>{Ad()},zv)}finally{ua=!1}}}function ha({users:t}){let e=t.filter(({user:i,bot:l})=>l&&!jo.peek().has(i)).map(({user:i})=>i);e.length>0&&(jo.value=new Set([...jo.peek(),...e]));for(let{user:i,name:l}of t)tr.has(i)||tr.set(i,w(l)),an(i).value=l;let n=t.filter(({user:i,name:l})=>Ve.peek().get(i)!==l);n.length>0&&(Ve.value=new Map([...Ve.peek(),...n.map(({user:i,name:l})=>[i,l])]));let r=t.filter(i=>i.suspended!==Lo.peek().has(i.user));if(r.length===0)return;let o=[...Lo.peek()].filter(i=>!r.some(l=>l.user===i));Lo.value=new Set([...o,...r.filter(i=>i.suspended).map(({user:i})=>i)])}function ln(t,e,n){let r={who:P(e),by:e===n?"me":"other"},o=i=>({...r,whom:P(i),to:i===n?"me":"other"});switch(t.change){case"created":return a("change-created",{...r,title:V(t.name)});case"invited":return a("change-invited",o(t.user));case"added":return a("change-added",o(t.user));case"joined":return a("change-joined",r);case"removed":return a("change-removed",o(t.user));case"left":return t.owner===void 0?a("change-left",r):a("change-left-with-successor",o(t.owner));case"renamed":return a("change-renamed",{...r,title:V(t.name)});case"described":return a(t.description===""?"change-description-removed":"change-described",r);case"role":return a("change-role",{...o(t.user),role:a("group-role",{role:t.role})});case"policy":return a("change-policy",r);default:return a("change-other",r)}}function ga({type:t,width:e,height:n,duration_ms:r}){return t.startsWith("image/")&&e&&n?"picture":t.startsWith("audio/")&&r?"voice":"file"}function ya(t){let e=ga(t);return e==="file"?t.name:a(`files-kind-${e}`)}function va({file:t,pieces:e},n){let r=e.map(({text:o,mention:i,block:l})=>i!==void 0?`@${n(i)}`:l?` ${o} `:o);return[t&&ya(t),r.join("").trim()].filter(Boolean).join(" · ")}var nr="+webhook",Gv=[["week",604800],["day",86400],["hour",3600],["minute",60]];function ba(t,e){return t.keyChanges.value.filter(({after:r,undelivered_after:o=r})=>o<e&&e<=r).map(({user:r})=>r)}function Uo(t,{seq:e=0,from:n,sending:r}){return r||(ba(t,e).some(o=>o!==n)?"undelivered":e<=t.readByOthers.value?"read":e<=t.delivered.value?"delivered":"sent")}function mt({type:t,from:e}){return e===nr||["change","timer","removed","lost","notice","webhook_added","webhook_removed"].includes(t)}function le(t,e){switch(t.type){case"message":return Td(t);case"deleted":return t.from===nr?t.by===e?a("webhook-deleted-line-by-you"):a("webhook-deleted-line",{name:P(t.by)}):t.by===e?a("message-deleted-by-you"):t.by===t.from?a("message-deleted"):a("message-deleted-by",{name:P(t.by)});case"removed":return a("message-removed");case"lost":return a("message-lost");case"unreadable":return t.unreadable==="no_key"&&t.from===e?a("message-own-no-key"):a(`unreadable-${t.unreadable}`);case"change":return ln(t,t.from,e);case"timer":return Vv(t.seconds,t.from,e);case"notice":return wa(t);case"webhook_added":case"webhook_removed":return Jv(t.type==="webhook_added",V(t.webhook),t.from,e);case"custom":return a("message-other-kind",{kind:t.kind})}}function Cd(t){return va(t,P)}function Od(t){return t.state==="shown"?Td(t):a(`quote-${t.state}`)}function Td(t){let e=va(t,P);return t.doubtful?a("message-unverified",{text:e}):e}function rr(t){let[e,n]=Gv.find(([,r])=>t%r===0)??["second",1];return new Intl.NumberFormat(pe(),{style:"unit",unit:e,unitDisplay:"long"}).format(t/n)}function wa({webhook:t,text:e}){return a("webhook-line",{webhook:V(t),text:e})}function Jv(t,e,n,r){if(n===r)return t?a("webhook-added-line-by-you",{webhook:e}):a("webhook-removed-line-by-you",{webhook:e});if(n===nr)return a("webhook-removed-line-by-administrator",{webhook:e});let o=P(n);return t?a("webhook-added-line",{name:o,webhook:e}):a("webhook-removed-line",{name:o,webhook:e})}function Vv(t,e,n){let r=P(e);if(t===null)return e===n?a("timer-off-by-you"):a("timer-off-by",{name:r});let o=rr(t);return e===n?a("timer-set-by-you",{duration:o}):a("timer-set-by",{name:r,duration:o})}var Sa=w(!1),Ko=w(!1),_a,ka=Promise.resolve();function He(){return typeof Notification<"u"&&"serviceWorker"in navigator&&!Sa.value?Notification.permission:"unsupported"}function cn(){return typeof Notification>"u"&&navigator.standalone===!1}async function Md(){return He()==="default"&&await Notification.requestPermission(),He()}function or(){return _a??=navigator.serviceWorker.register("/service-worker.js").then(()=>navigator.serviceWorker.ready,t=>{throw Sa.value=!(t instanceof TypeError),_a=void 0,t}),_a}function Id(t,{chat:e,entry:n,title:r,text:o}){let i=t.preferences.value,l=t.open.value===e&&dt.value;if(!i.notifications||!t.state.value.leads||l||He()!=="granted")return;let c=Qn(i),u="change"in n||"webhook"in n?void 0:n,d="webhook"in n&&n.expires_at!==void 0,f={user:t.user,conversation:n.conversation,...u&&{place:e.with,message:{from:u.from,id:u.id}}},m=a("notify-count",{count:Math.max(e.unread,1)}),h=dt.value;Pa(async()=>{let p=await ca(t.iris,f).catch(()=>{});if(p?.item.type==="deleted")return;let v=p&&hd(p),k=u?v&&Cd(v):!d&&o,_={title:c==="nothing"?md:r,body:c==="text"&&k||m,about:f};await yd(await or(),_,h).catch(()=>Sa.value=!0)})}function Rd(t){t.onNotice("deleted",()=>{He()==="granted"&&Pa(async()=>gd(await or(),t))})}async function sr(t,e){if(He()!=="granted")return;await Pa(async()=>{let r=await navigator.serviceWorker.getRegistration();for(let o of await r?.getNotifications()??[]){let i=o.data;i.user===t&&(!e||i.conversation===e.conversation)&&o.close()}})}function Pa(t){return ka=ka.then(t).catch(()=>{}),ka}var Dd="iris-app",Yv=3,xa="display names",Zv=["chats","drafts","preferences","warnings"],ir=class extends Error{},Nt=class extends Error{},$o=class t{#e;#t=typeof BroadcastChannel>"u"?void 0:new BroadcastChannel(Dd);constructor(e){this.#e=e}static async open(e){try{return new t(await Nd(e))}catch(n){throw n instanceof DOMException&&n.name==="VersionError"?new Nt(n.message):new ir("IndexedDB cannot be opened",{cause:n})}}listen(e){this.#t?.addEventListener("message",({data:n})=>e(n))}async session(e){return Ye((await this.#o("sessions")).get(e))}async users(){return(await Ye((await this.#o("sessions")).getAllKeys())).map(String)}async signIn(e,n,r){let o=await this.session(e),i={user:e,token:n,device:r??o?.device??pt()};return await this.keep(i),this.#r({kind:"signedIn",user:e,device:i.device}),i}async signInToAccount(e,n){let r={user:e,token:"",device:n,isAccount:!0};return await this.keep(r),this.#r({kind:"signedIn",user:e,device:n}),r}async keep(e){await this.#s("sessions",n=>n.put(e))}async signOut({user:e,device:n}){sr(e),new Do(e).clear(),await this.#s("sessions",r=>r.delete(e)),this.#r({kind:"signedOut",user:e}),await this.#s("chats",r=>r.delete(Wo(e))),await this.#s("drafts",r=>r.delete(Wo(e))),await this.#s("preferences",r=>r.delete(e)),await this.#s("preferences",r=>r.delete([e,xa])),await this.#s("warnings",r=>r.delete(e)),await It.forget(e,n)}marks(e){return this.#n("chats",e)}async mark(e,n,r){await this.#s("chats",o=>{let i=o.get([e,n]);i.onsuccess=()=>{let l=i.result,c=d=>Math.max(r[d]??0,l?.[d]??0),u={read:c("read"),delivered:c("delivered"),readByOthers:c("readByOthers"),mentionedAt:c("mentionedAt")};o.put(u,[e,n])}})}async forgetMarks(e){await this.#s("chats",n=>n.delete(IDBKeyRange.bound([e],[e,[]])))}drafts(e){return this.#n("drafts",e)}shareDraft(e,n,r){this.#r({kind:"draft",user:e,chat:n,text:r})}async keepDraft(e,n,r){await this.#s("drafts",o=>{r===""?o.delete([e,n]):o.put(r,[e,n]),o.transaction.commit()})}async preferences(e){return{notifications:!1,sendWithEnter:!0,...await Ye((await this.#o("preferences")).get(e))}}async prefer(e,n){this.#r({kind:"preferences",user:e,preferences:n}),await this.#s("preferences",r=>r.put(n,e))}async chooseEncryption(e,n){await this.#s("preferences",r=>r.put(n,e)),this.#r({kind:"encryption",user:e})}async invitationKey(e){return Ye((await this.#o("preferences")).get([e,Zn]))}async keepInvitationKey(e,n){await this.#s("preferences",r=>r.put(n,[e,Zn]))}async dropInvitationKey(e){await this.#s("preferences",n=>n.delete([e,Zn]))}async names(e){return await Ye((await this.#o("preferences")).get([e,xa]))??new Map}async keepNames(e,n){await this.#s("preferences",r=>r.put(n,[e,xa]))}async warnings(e){return await Ye((await this.#o("warnings")).get(e))??[]}async keepWarnings(e,n){await this.#s("warnings",r=>r.put(n,e))}async#n(e,n){let r=await this.#o(e),[o,i]=await Promise.all([Ye(r.getAllKeys(Wo(n))),Ye(r.getAll(Wo(n)))]);return new Map(i.map((l,c)=>[String(o[c][1]),l]))}#r(e){try{this.#t?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}async#o(e){return(await this.#i(e,"readonly")).objectStore(e)}async#s(e,n){let r=await this.#i(e,"readwrite");return new Promise((o,i)=>{r.oncomplete=()=>o(),r.onabort=()=>i(r.error),n(r.objectStore(e))})}async#i(e,n){try{return this.#e.transaction(e,n)}catch{return this.#e=await Nd(),this.#e.transaction(e,n)}}};async function Nd(t){let e=indexedDB.open(Dd,Yv);e.onblocked=()=>t?.(),e.onupgradeneeded=({oldVersion:r})=>{let o=e.result;o.objectStoreNames.contains("sessions")||o.createObjectStore("sessions",{keyPath:"user"});for(let i of Zv)o.objectStoreNames.contains(i)||o.createObjectStore(i);r===1&&ud(e.transaction)};let n=await Ye(e);return n.onversionchange=()=>n.close(),n}function Wo(t){return IDBKeyRange.bound([t],[t,[]])}function pt(){let t=crypto.getRandomValues(new Uint8Array(8));return`web-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}function Ye(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(t.error)})}var Ea="#link=",Qv=/[\s>\u00ad\u200b]/g,eb=/&(?:amp;)?key=/,tb=/^[0-9A-TV-Z]{51}[0G]$/i;function Aa(){return Kd().startsWith(Ea)}function Ld(){return Aa()&&history.replaceState({link:Kd().slice(Ea.length)},"",location.pathname+location.search),Oa()?.split("&")[0]}function jd(t){let e=t.indexOf(Ea);return e>=0&&(location.hash=t.slice(e).trim()),e>=0}function Ca(){history.replaceState(null,"")}function Bd(){return Oa()?.includes("&")===!0&&Ud()===void 0}async function Fd(t,e){let n=await j("link",{link:e}),r=Ud();return r!==void 0&&await t.keepInvitationKey(n.user,r),n}function Ud(){let t=Oa()?.split(eb)[1]?.replace(/[^0-9A-Z]/gi,"");return t!==void 0&&tb.test(t)?t:void 0}function Oa(){let{link:t}=history.state??{};return typeof t=="string"?t:void 0}function Kd(){let t=location.hash.replaceAll("+","%2B").replaceAll("&","%26");return(new URLSearchParams(`fragment=${t}`).get("fragment")??"").replace(Qv,"")}var nb=/^[A-Za-z0-9._@+-]{1,64}$/,rb=a("names-names-1-64-letters");function un(t){return typeof t=="string"&&nb.test(t)}var ob=/[\p{Cf}\p{Cc}\p{Z}]/gu;function Dt(t){return t.normalize("NFKC").toLowerCase()}function he(t){return t.normalize("NFKD").replace(new RegExp("\\p{M}","gu"),"").toLowerCase()}function Ta(t,e){let n=t.normalize("NFKC").replace(ob,"");if(n==="")return{is:"nothing"};if(e.includes(n))return{is:"known",user:n};let r=e.filter(i=>Dt(i)===Dt(n)),[o]=r;if(r.length>1)return{is:"ambiguous",users:r};if(o!==void 0)return{is:"known",user:o};if(n.startsWith("@")&&n.length>1){let i=Ta(n.slice(1),e);if(i.is!=="unknown")return i}return un(n)?{is:"unknown",user:n}:{is:"invalid"}}function qo(t){switch(t.is){case"ambiguous":return a("names-there-more-than-one",{users:t.users.join(", ")});case"searching":return a("names-searching");case"nobody":return a("nobody-here-has-such");case"unknown":return a("names-do-not-know-anybody",{user:t.user});default:return rb}}var Ia="iris.user",Ma="iris.ended";async function Wd(t){let e=ib();if(e){let{subject:o,device:i}=Ra(e.token),l=o??e.user;Re(l);let c=await t.session(l);if(c?.isAccount)return{session:c};let u=await t.signIn(l,e.token,i);return e.key?{session:u,recovery:{key:e.key,isFirstSignIn:!c}}:{session:u}}let n=sb(),r=n===null?void 0:await t.session(n);return r&&{session:r}}function sb(){return sessionStorage.getItem(Ia)}function Re(t){sessionStorage.setItem(Ia,t)}function Ho(){sessionStorage.removeItem(Ia)}function $d(t){sessionStorage.setItem(Ma,t),location.reload()}function qd(){let t=sessionStorage.getItem(Ma);return sessionStorage.removeItem(Ma),t}function Hd(){let t=new URLSearchParams(location.hash.slice(1));return Aa()||t.has("user")&&t.has("token")}function ib(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("user"),t.get("token")],r=t.get("recovery");return(r!==null||e&&n)&&history.replaceState(null,"",location.pathname+location.search),e&&n?{user:e,token:n,key:r}:void 0}function Ra(t){try{let e=(t.split(".")[1]??"").replaceAll("-","+").replaceAll("_","/"),{sub:n,dev:r}=JSON.parse(atob(e));return{...un(n)?{subject:n}:{},...un(r)?{device:r}:{}}}catch{return{}}}async function ar(t,e,n,r,o={}){let i=await t.session(e)??await t.session(e.toLowerCase()),l=u=>j(`sign-in/${n}`,{user:e,device:u,...r}),c=await l(i?.isAccount?i.device:pt()).catch(async u=>{if(!i||!(u instanceof U)||u.code!=="device_revoked")throw u;return await t.signOut(i),l(pt())});return o.wrap=c.wrap,o.salted=c.salted,Re(c.user),t.signInToAccount(c.user,c.device)}var Xo=class{constructor(e,n){this.session=e;this.profile=n}session;profile;ended=w("");#e;async get(){if(this.session.isAccount)return this.#t();let e=await this.profile.session(this.session.user).catch(()=>{});return e?.device===this.session.device?e.token:this.session.token}async#t(){if(this.#e&&Math.abs(Date.now()-this.#e.at)<this.#e.lifeMs/2)return this.#e.token;if(this.ended.value!=="")throw new U(this.ended.value,a("account-session-has-ended"));let{user:e,device:n}=this.session;try{let{token:r,expires_in_s:o,device:i}=await j("token",{user:e,device:n});if(i!==n)throw new U("no_session",a("account-cookie-belongs-to-another"));return this.#e={token:r,at:Date.now(),lifeMs:o*1e3},r}catch(r){throw r instanceof U&&["no_session","device_revoked"].includes(r.code)&&(this.ended.value=r.code),r}}forget(){this.#e=void 0}};var ht=w(new Set);function Ne(t){return ht.value.has(t)}function lr(t,e){let n=new Set(ht.peek());n.has(t)!==e&&(e?n.add(t):n.delete(t),ht.value=n)}async function Xd(t){let e=await t.blocked();for(let n of new Set([...ht.peek(),...e]))lr(n,e.includes(n))}var ab=255,zd=2,lb={[zd]:"waiting",250:"no_key",251:"unsupported",252:"rejected"};function cb(t=0){let e=lb[t];return e?a(`unreadable-${e}`):a("message-other-kind",{kind:t})}function Gd(t){return"kind"in t&&t.kind===zd}function zo(t){return typeof t.text!="string"?cb("kind"in t?t.kind:void 0):t.doubtful?a("message-unverified",{text:t.text.trimStart()}):t.text.trimStart()}function Jd(t){return"change"in t?t.by:t.from}function Vd(t){return"kind"in t&&t.kind===ab}var Na=40,ub=200,dn=w([]),Go=w(void 0),cr=0;function ke(t){cr+=1,dn.value=[...dn.value,{number:cr,text:db(t,ub)}].slice(-Na)}function Yd(t){ke(t);let e=cr;return()=>{dn.value=dn.value.filter(n=>n.number!==e)}}function N(t){cr+=1,Go.value={number:cr,text:t}}function db(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var fb=64,Jo=class{#e;#t=new Set;#n=new Set;#r=!1;constructor(e){this.#e=e,e.iris.onNotice("timeline_changed",n=>this.#o([e.chatAt(n)])),e.iris.onNotice("timeline_stale",()=>this.#o(e.chats.value.values()))}add(e){for(let{chat:n,entry:r,title:o}of e)this.#t.add({chat:n,seq:r.seq,title:o});for(let n of[...this.#t].slice(0,-Na))this.#a(n);this.#o(e.map(({chat:n})=>n))}#o(e){for(let n of e)this.#n.add(n);this.#r||this.#s()}async#s(){this.#r=!0;try{for(;this.#n.size>0;){let e=[...this.#t].filter(({chat:r})=>this.#n.has(r));this.#n.clear();let n=new Map;for(let r of new Set(e.map(o=>o.chat))){let o=await this.#e.iris.items(r.with,{limit:fb}).catch(()=>{});n.set(r,o?.items??[])}for(let r of e)this.#i(r,n.get(r.chat)?.find(({seq:o})=>o===r.seq))}}finally{this.#r=!1}}#i(e,n){if(!this.#t.has(e))return;let r=n&&(n.type==="notice"?n.text:le(n,this.#e.user)),o=n&&"text"in n?n.text:void 0;e.said?(!n||o!==e.said.text)&&this.#a(e):e.said={text:o,revoke:Yd(`${e.title}: ${r??a("chat-new-message")}`)}}#a(e){e.said?.revoke(),this.#t.delete(e)}};var mb=30,pb=20,Vo=class{#e;#t=[];#n;#r;constructor(e){this.#e=e,this.#n=new Jo(e)}take(e){this.#t.push(e),this.#r??=setTimeout(()=>{this.#r=void 0;let n=[];me(()=>{for(let r of this.#t.splice(0))Zd(()=>{let o="webhook"in r?this.#i(r):this.#s(r);o&&n.push(o)})}),Zd(()=>this.#a(n))},mb)}#o(e){return"change"in e?this.#e.chatIn(e.group):e.group===void 0?this.#e.chatWith(e.to??e.from):this.#e.chatIn(e.group)}forget(){this.#t.length=0}#s(e){let n=this.#e,r="change"in e,o=Jd(e),i=this.#o(e),l=i.conversation===void 0;i.conversation=e.conversation,e.group_name!==void 0&&(i.name.value=V(e.group_name)),i.isGroup&&(l||r&&e.change!=="renamed")&&n.refresh();let c=o===n.user,u=i.isNews(e.seq);i.add(e,c),i.typing.value=new Set([...i.typing.value].filter(p=>p!==o));let d=!r&&e.mentions?.includes(n.user)===!0&&!Ne(o);d&&i.mention(e.seq),(c||d)&&n.remember(i),!c&&!i.isGroup&&!i.online.value&&i.lastSeen.value===null&&n.watchAnew();let f={muted:i.muted.value,mentions_muted:i.mentionsMuted.value};if(c||!u||Ne(o)||!pd(f,e,n.user))return;let m=i.isGroup?`${i.name.value}, ${P(o)}`:P(o),h=r?ln(e,o,n.user):zo(e);return{chat:i,entry:e,title:m,text:h}}#i(e){let n=this.#e,r=n.chatIn(e.group);r.conversation===void 0&&n.refresh(),r.conversation=e.conversation,e.group_name!==void 0&&(r.name.value=V(e.group_name));let o=r.isNews(e.seq);if(r.count(e.seq,"by"in e&&e.by===n.user),"by"in e&&(r.lastChange.value=e.seq),"by"in e||!o||r.muted.value)return;let i=a("webhook-author",{webhook:V(e.webhook)});return{chat:r,entry:e,title:`${r.name.value}, ${i}`,text:e.text}}#a(e){let n=this.#e;e.length<=pb?this.#n.add(e):ke(a("chat-new-messages",{count:e.length})),e.length>0&&(Ko.value=!0);let r=new Map(e.map(o=>[o.chat,o]));for(let o of r.values())Id(n,o)}};function Zd(t){try{t()}catch(e){console.error("iris: a message was not dealt with",e)}}var Qd=160,ef={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Yo=class{state=w(ef);move=w(void 0);#e;#t;get items(){return this.state.value.items}get followsEnd(){return this.#t===void 0}open(e,n,r){this.#e=e.timeline(n,{limit:Qd}),this.#e.subscribe(o=>{this.state.value=o}),this.go(r>0?{to:"unread",seq:r}:{to:"end"})}close(){this.#e?.close(),this.#e=void 0,this.state.value=ef,this.move.value=void 0}go(e){let n=this.#e;if(!n)return;let r={...e,isRead:!1};this.move.value=r,e.to==="end"?this.#t=void 0:this.#t=e.to==="item"?e.item:{seq:e.seq},(this.#t===void 0?n.latest():n.jump(this.#t)).then(()=>{this.move.value===r&&(this.move.value={...r,isRead:!0})})}arrived(){this.move.value=void 0}holdAt(e){e===void 0||e===this.#t||(this.#t=e,this.#e?.jump(e))}isFarFromMiddle(e){let n=this.items.findIndex(o=>o.key===e),r=this.items.findIndex(o=>o.key===this.#t);return n>=0&&r>=0&&Math.abs(n-r)>Qd/4}followEnd(){this.followsEnd||(this.#t=void 0,this.#e?.latest())}firstUnread(e,n){let{items:r,has_older:o}=this.state.value;if(!(e===0||o&&(r[0]?.seq??0)>e))return r.find(i=>(i.seq??0)>=e&&i.from!==n)}find(e){return this.items.find(({key:n,from:r,id:o})=>typeof e=="string"?n===e:r===e.from&&o===e.id)}};var fn=t=>`u:${t}`,Da=t=>`g:${t}`,ur=class{constructor(e,n){this.user=e;this.group=n;this.name=e===void 0?w(a("chat-unnamed-group")):an(e)}user;group;timeline=new Yo;last=w(void 0);newest=w(void 0);lastSeq=w(0);read=w(0);unreadTold=w(void 0);draft=w("");replyTo=w(void 0);edit=w(void 0);mentionedAt=w(0);unfetched=w(0);waiting=w([]);lost=w([]);broughtBack=w([]);name;muted=w(!1);mentionsMuted=w(!1);pinned=w(!1);archived=w(!1);blocked=q(()=>this.user!==void 0&&Ne(this.user));unfolded=w(new Set);standing=w("member");delivered=w(0);readByOthers=w(0);typing=w(new Set);members=w(void 0);about=w(void 0);lastChange=w(0);online=w(!1);lastSeen=w(null);encryption=w(void 0);cannotRead=w([]);keyChanges=w([]);awaitsKeyChanges=w(!0);conversation;openedAt=0;get key(){return this.user===void 0?Da(this.group??""):fn(this.user)}get target(){return this.user===void 0?{group:this.group??""}:{to:this.user}}get with(){return this.user===void 0?{group:this.group??""}:{with:this.user}}get isGroup(){return this.user===void 0}get unread(){return this.unreadTold.value??Math.max(0,this.lastSeq.value-this.read.value)}get isEncrypted(){return typeof this.encryption.value?.encrypted_from=="number"}get isMentioned(){return this.unread>0&&this.mentionedAt.value>this.read.value}get isAdmin(){let e=this.about.value?.role;return e==="owner"||e==="admin"}get isWritable(){let e=this.about.value,n=e?.role==="member"&&e.policy.includes("only_admins_write");return this.standing.value==="member"&&!this.blocked.value&&!n}folds(e){return this.isGroup&&Ne(e)&&!this.unfolded.value.has(e)}isPlain({type:e,seq:n,encrypted:r}){return e==="message"&&n!==void 0&&!r}get awaited(){return this.encryption.value?.first_keys?.map(({user:e})=>e)??[]}get shutOut(){return this.cannotRead.value.filter(e=>this.encryption.value?.without_keys.includes(e))}get activeAt(){let e=this.newest.value?.item;return e?.sending?Number.POSITIVE_INFINITY:Math.max(e?.sent_at??0,this.last.value?.sent_at??0,this.openedAt)}recall(e){this.conversation=e.conversation,e.name!==void 0&&(this.name.value=V(e.name)),this.standing.value=e.standing,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),this.readOnServer(e.read,e.unread),this.flag(e),this.newest.value??={item:e.last,upTo:e.last?.seq??0}}dropWaiting(e){let n=this.waiting.value.filter(r=>r.number!==e);n.length<this.waiting.value.length&&(this.waiting.value=n)}beginReply(e){this.edit.value=void 0,this.replyTo.value=e}takeReply(){let e=this.replyTo.value;return this.replyTo.value=void 0,e}beginEdit(e){this.edit.value={item:e,text:e.text}}takeNewest({items:e,last_seq:n},r){let o=e.at(-1);this.newest.value={item:o,upTo:n},o?.type==="message"&&o.mentions.includes(r)&&!Ne(o.from)&&this.mention(o.seq??0)}mention(e){this.mentionedAt.value=Math.max(this.mentionedAt.value,e)}updateSubject(e,n){let r=n?.type==="message"?n:void 0,o=this.edit.value;this.replyTo.value?.key===e&&(this.replyTo.value=r),o?.item.key===e&&(this.edit.value=r&&{...o,item:r})}take(e){this.conversation=e.conversation,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),"group"in e&&(this.name.value=V(e.name)),this.standing.value=e.standing,this.readOnServer(e.read,e.unread),this.flag(e);let{last:n,seq:r}=e;r>(this.last.value?.seq??0)&&(this.last.value={seq:r,...n})}startOver(){this.last.value=void 0,this.unreadTold.value=void 0,this.members.value=void 0,this.encryption.value=void 0,this.about.value=void 0;for(let e of[this.lastSeq,this.read,this.delivered,this.readByOthers,this.mentionedAt])e.value=0}lose(){this.online.value=!1,this.lastSeen.value=null,this.typing.value=new Set}flag({muted:e,mentions_muted:n,pinned:r,archived:o,blocked:i}){this.muted.value=e,this.mentionsMuted.value=n===!0,this.pinned.value=r,this.archived.value=o,this.user!==void 0&&lr(this.user,i)}marks(e,n){let[r,o]=[this.delivered.value,this.readByOthers.value];return this.delivered.value=Math.max(r,e,n),this.readByOthers.value=Math.max(o,n),this.delivered.value>r||this.readByOthers.value>o}isNews(e){return e>Math.min(this.lastSeq.value,this.read.value)}add(e,n){"change"in e&&(e.seq>this.lastSeq.value&&(e.change==="renamed"||e.change==="created")&&(this.name.value=V(e.name)),this.lastChange.value=e.seq),this.count(e.seq,n)}count(e,n){e>this.lastSeq.value&&(this.lastSeq.value=e,n||(this.unreadTold.value=(this.unreadTold.value??0)+1)),n&&this.readUpTo(e)}readOnServer(e,n){let r=e<this.read.value;this.read.value=Math.max(this.read.value,e),this.unreadTold.value=r?Math.min(n,Math.max(0,this.lastSeq.value-this.read.value)):n}readUpTo(e){return e<=this.read.value?!1:(this.read.value=e,this.unreadTold.value=Math.min(this.unread,Math.max(0,this.lastSeq.value-e)),!0)}};var Zo=class{#e;#t=w([]);list=q(()=>{let e=this.#e.preferences.value.knownDevices;return this.#r().filter(({device:n})=>e?.includes(n)===!1&&!this.#t.value.includes(n))});constructor(e){this.#e=e}async begin(){this.#e.preferences.value.knownDevices===void 0&&this.#e.keys.devices.value?.some(({current:n,state:r})=>n&&r==="approved")&&await this.know(this.#o())}know(e){return this.#e.prefer({knownDevices:this.#n(e)})}async confirm(e){let{profile:n,user:r,preferences:o}=this.#e;await this.#e.run(()=>n.prefer(r,{...o.value,knownDevices:this.#n([e])})),await this.know([e])}async approve(e){let{iris:n,keys:r}=this.#e;await r.readDevices(),this.#t.value=r.asking.value.map(({device:o})=>o);try{await n.encryption.approve(e);let o=(await n.encryption.devices().catch(()=>[])).filter(({state:i})=>i==="approved");await this.know(o.map(({device:i})=>i).filter(i=>this.#t.value.includes(i))),await r.readDevices()}finally{this.#t.value=[]}}#n(e){let n=this.#e.preferences.value.knownDevices??[];return[...this.#o().filter(r=>n.includes(r)),...e]}#r(){return this.#e.keys.devices.value?.filter(({state:e,current:n})=>e==="approved"&&!n)??[]}#o(){return this.#r().map(({device:e})=>e)}};var hb=500,gb=36e5,tf=3;function dr({name:t}){return t!=="identity_changed"&&t!=="new_device"}function nf(t,e){let n=({name:i,user:l,conversation:c,seq:u,key_event:d})=>[i,l,c,u,d].join(),r=e.seq!==void 0||e.key_event!==void 0,o=i=>n(i)===n(e)&&(r||e.at-i.at<gb);return dr(e)&&t.some(o)?t:[...t,e].slice(-hb)}function gt({name:t,user:e},n){let r=e===n,o=P(e),i=r?"me":"other";switch(t){case"identity_changed":return r?a("warnings-keys-changed-happens-when"):a("warnings-keys-changed-happens-after",{name:o});case"new_device":return a("warnings-has-added-device",{name:o});case"device_list_forked":return a("warnings-server-gives-conflicting-information",{person:i,name:o});case"device_list_cut":return a("warnings-server-gives-outdated-information",{person:i,name:o});case"invalid_key_event":return a("warnings-iris-blocked-attempt-in",{person:i,name:o});case"forged_message":return a("warnings-message-in-name-forged",{person:i,name:o});case"plain_text":return a("warnings-message-in-name-came",{person:i,name:o});case"transcript_mismatch":return r?a("warnings-devices-were-not-shown"):a("warnings-were-not-shown-same",{name:o});case"not_admitted":return a("warnings-server-listed-as-member",{person:i,name:o})}}function mn(t){return a("warnings-cannot-read-encrypted-messages",{names:fr(t)})}function Qo(t){return a("warnings-not-signed-in-yet",{names:fr(t),count:t.length})}function es(t){return a("warnings-not-set-up-for",{names:fr(t),count:t.length})}function fr(t){let e=t.length>tf+1?t.slice(0,tf):t,n=e.map(P);return e.length<t.length&&n.push(a("warnings-others",{count:t.length-e.length})),new Intl.ListFormat(we()==="en"?"en-GB":we()).format(n)}var yb=1e4,ts=class{status=w(void 0);devices=w(void 0);waits=w(new Map);warnings=w([]);changed=w(0);postponed=w([]);isReady=q(()=>this.status.value?.status==="ready");hasRecoveryKey=q(()=>{let e=this.status.value;return e!==void 0&&"has_recovery_key"in e&&e.has_recovery_key});asking=q(()=>this.devices.value?.filter(({state:e,current:n})=>e==="asks_for_approval"&&!n)??[]);newDevices;#e;#t;#n=0;#r;constructor(e,n){this.#e=e,this.#t=n,this.newDevices=new Zo(e);let{iris:r}=e,o=()=>{this.changed.value+=1};this.#r=e.profile.warnings(e.user).then(i=>{this.warnings.value=i},console.error),r.on("approval_requested",()=>{this.readDevices()}),r.on("devices_changed",()=>{this.readDevices()}),r.on("contact_changed",({user:i,added:l,trust:c})=>(o(),c==="compared"&&l.length>0?this.#l({name:"new_device",user:i}):void 0)),r.on("identity_changed",o),r.onNotice("keys_changed",i=>{let l="with"in i?e.chatWith(i.with):e.chatIn(i.group);l.keyChanges.value=i.changes}),r.on("alarm",({reason:i,...l})=>(o(),this.#l(l))),r.onNotice("cannot_read",i=>{let l="with"in i?e.chatWith(i.with):e.chatIn(i.group);l.cannotRead.value=i.users,o()}),r.on("encrypted",({seq:i,...l})=>{let{encryption:c}="with"in l?e.chatWith(l.with):e.chatIn(l.group);c.value&&(c.value={...c.value,encrypted_from:i}),o()}),r.on("members_confirmed",o),r.on("member",o),r.on("send_waits",i=>{this.waits.value=new Map(this.waits.value).set(i.outbox_number,i),o()});for(let i of["sent","error"])r.on(i,({number:l})=>this.#i(l))}get isOn(){return this.#e.iris.encryption.isOn}get isServerOld(){return this.#e.state.value.reason?.code==="unknown_opcode"}take({encryption:e,status:n},r){let o=this.status.value?.status;return e?(this.status.value=e,n==="live"&&(r.status!=="live"||this.devices.value===void 0)&&this.readDevices(),o===void 0&&this.#s(),e.status==="waiting_for_approval"&&this.#a(),e.status==="ready"&&(o==="waiting_for_approval"||o==="removed")):!1}async leave(){let{iris:e,state:n,session:r}=this.#e;if(!r.isAccount&&Ra(r.token).device===void 0||n.value.status!=="live"&&n.value.status!=="syncing")return;let o=new Promise(i=>setTimeout(i,yb));await Promise.race([this.revoke(e.device).catch(()=>{}),o])}revoke(e){let{iris:n}=this.#e;return this.isOn?n.encryption.remove(e):n.devices.revoke(e)}async readDevices(){let e=++this.#n,n=await(this.isOn?this.#e.iris.encryption.devices():this.#o()).catch(()=>{});!n||e!==this.#n||(this.devices.value=n,await this.newDevices.begin())}async readConversation(e){this.isOn&&(e.encryption.value=await this.#e.iris.encryption.conversation(e.with).catch(()=>e.encryption.value)),e.awaitsKeyChanges.value=!1}offersPlainText(e){let n=e.encryption.value;return n?.encrypted_from===null&&(n.allows_plain||this.isServerOld||e.shutOut.length>0)}async accept(e){await this.change(()=>this.#e.iris.encryption.accept(e))}async change(e,n=""){await this.#e.run(e,n),this.changed.value+=1}async#o(){return(await this.#e.iris.devices.list()).map(n=>({device:n.device,state:"without_keys",current:n.current,session:n}))}async#s(){let e=await this.#e.iris.encryption.waits().catch(()=>[]);this.waits.value=new Map([...e.map(n=>[n.outbox_number,n]),...this.waits.value])}#i(e){this.waits.value.has(e)&&(this.waits.value=new Map([...this.waits.value].filter(([n])=>n!==e)))}#a(){let e=this.#t;this.#t=void 0,e!==void 0&&this.#e.iris.encryption.recover(e).catch(()=>{})}async#l(e){let n=this.#e;await this.#r;let r={...e,at:Date.now()},o=nf(this.warnings.value,r);if(o===this.warnings.value)return;this.warnings.value=o;let i=n.open.value?.key===fn(r.user);(dr(r)&&!i?N:ke)(gt(r,n.user)),n.state.value.leads&&await n.profile.keepWarnings(n.user,o)}};function Xe({device:t,session:e}){return V(e?.label??t)}function La({open:t,tool:e,panel:n,dialog:r}){return[["chat",t.value?.key??"none"],["tool",e.value],["panel",n.value],["dialog",r.value]].filter(([,i])=>i!=="none").map(i=>i.join(" "))}function ja(t,e){let n=o=>e.find(i=>i.startsWith(`${o} `))?.slice(o.length+1),r=n("chat");t.openChat(r===void 0?void 0:t.chatOf(r)),me(()=>{t.tool.value=n("tool")??"none",t.panel.value=n("panel")??"none",t.dialog.value=n("dialog")??"none"})}function ns(t,{filter:e,archived:n}){let r=he(e.trim()),o=[...t].filter(l=>r?he(l.name.value).includes(r):l.archived.value===n&&vb(l)),i=l=>Number(l.pinned.value);return o.sort((l,c)=>i(c)-i(l)||c.activeAt-l.activeAt)}function vb(t){let e=t.waiting.value.length>0||t.lost.value.length>0||t.draft.value!==""||t.newest.value?.item!==void 0;return t.lastSeq.value>0||t.standing.value==="invited"||t.openedAt>0||e}function mr(t){let e=new Set;for(let n of t){n.user!==void 0&&bb(n,n.user)&&e.add(n.user);for(let{user:o}of n.members.value??[])e.add(o);let r=n.newest.value?.item?.from??n.last.value?.from;r!==void 0&&r!==nr&&n.isGroup&&e.add(r)}return[...e].sort((n,r)=>n.localeCompare(r))}function bb(t,e){return Ba(t)||e===e.toLowerCase()&&t.lastSeq.value>0}function Ba(t){let{user:e,delivered:n,online:r,lastSeen:o,last:i,newest:l,timeline:c}=t;return n.value>0||r.value||o.value!==null||[i.value,l.value?.item,...c.items].some(d=>d!==void 0&&d.from===e)}function of(t){let e=0,n=async()=>{let o=++e,{lost:i,brought_back:l}=await t.iris.losses();o===e&&me(()=>{for(let c of i){let u="with"in c?t.chatWith(c.with):t.chatIn(c.group);u.conversation??=c.conversation}for(let c of t.chats.value.values())c.lost.value=i.filter(u=>rf(c,u)),c.broughtBack.value=l.filter(u=>rf(c,u))})},r=()=>{t.run(n)};for(let o of["lost","brought_back","loss_ended"])t.iris.onNotice(o,r);r()}function rf(t,e){return"with"in e?e.with===t.user:e.group===t.group}var wb=400,os=class{#e;#t;#n=new Set;#r;#o=!1;constructor(e,n){this.#e=e,this.#t=n,addEventListener("pagehide",()=>this.write()),document.addEventListener("visibilitychange",()=>document.visibilityState==="hidden"&&this.write()),ae(()=>{let r=Ve.value;r.size>0&&!this.#o&&e.keepNames(n,r).catch(rs)})}draft(e,n){e.draft.value=n,!this.#o&&(this.#e.shareDraft(this.#t,e.key,n),this.#e.keepDraft(this.#t,e.key,n).catch(rs))}clear(e){e.draft.value="",this.#e.shareDraft(this.#t,e.key,"")}heard(e,n){e.draft.value=n}marks(e){this.#o||(this.#n.add(e),this.#r??=setTimeout(()=>this.write(),wb))}forgetMarks(){this.#n.clear(),this.#o||this.#e.forgetMarks(this.#t).catch(rs)}write(){clearTimeout(this.#r),this.#r=void 0;for(let{key:e,read:n,delivered:r,readByOthers:o,mentionedAt:i}of this.#n){let l={read:n.value,delivered:r.value,readByOthers:o.value,mentionedAt:i.value};this.#e.mark(this.#t,e,l).catch(rs)}this.#n.clear()}close(){this.#o=!0,clearTimeout(this.#r),this.#n.clear()}};function rs(t){console.error("iris: the browser did not keep something",t)}function sf({user:t,read:e,show:n}){let r=()=>_b(history.state,t),o=d=>({user:t,layers:d}),i=r().length,l=!1,c=!1;n(r());let u=()=>{if(c=!1,l)return;let d=e();if(d.length<i){l=!0,history.go(d.length-i);return}let f=d.slice(0,i);for(f.join()!==r().join()&&history.replaceState(o(f),"");i<d.length;)i+=1,history.pushState(o(d.slice(0,i)),"")};addEventListener("popstate",()=>{i=r().length,l?(l=!1,u()):n(r())}),ae(()=>{e(),c||queueMicrotask(u),c=!0})}function _b(t,e){let n=t;return n?.user===e&&Array.isArray(n.layers)?n.layers:[]}async function af(t){let{iris:e}=t,n=({number:o})=>{for(let i of t.chats.value.values())i.dropWaiting(o)};e.on("stored",o=>Fa(t,o)),e.on("accepted",n),e.on("sent",o=>kb(t,o)),e.on("error",o=>Sb(t,o)),e.on("discarded",n);let r=await e.outbox();me(()=>{for(let o of r)Fa(t,o)})}function Ua(t,e){return"to"in e?t.chatWith(e.to):t.chatIn(e.group)}function Fa(t,e){let n=Ua(t,e),r=n.waiting.value.filter(({number:o})=>o!==e.number);n.waiting.value=[...r,e].sort((o,i)=>o.number-i.number),!(!e.failed||Lt(e))&&(N(a("chat-change-failed",{name:n.name.value,reason:ge(e.failed.name)})),t.discard(e.number))}function Lt(t){return t.command===void 0}function kb(t,e){let n=Ua(t,e),r=n.waiting.value.find(({number:o})=>o===e.number);me(()=>{n.dropWaiting(e.number),n.conversation=e.conversation,!(!r||!Lt(r))&&(n.count(e.seq,!0),t.remember(n))})}function Sb(t,e){let n=Ua(t,e),r=n.waiting.value.find(({number:o})=>o===e.number);r&&Fa(t,{...r,failed:e}),(!r||Lt(r))&&ke(a("chat-send-failed",{name:n.name.value}))}var ss=class{#e;#t=new Set;#n=new Set;constructor(e){this.#e=e}update(e){this.#t.add(e),this.#r()}#r(){for(let e of this.#t){if(this.#n.size===4)return;this.#n.has(e)||(this.#t.delete(e),this.#n.add(e),this.#o(e).catch(()=>{}).finally(()=>{this.#n.delete(e),this.#r()}))}}async#o(e){e.takeNewest(await this.#e.items(e.with,{limit:1}),this.#e.user);for(let n of[e.replyTo.value?.key,e.edit.value?.item.key]){if(n===void 0)continue;let{items:r}=await this.#e.items(e.with,{around:n,limit:1});e.updateSubject(n,r.find(o=>o.key===n))}}};var Pb=[["Edg","Edge"],["Firefox","Firefox"],["FxiOS","Firefox"],["Chrome","Chrome"],["CriOS","Chrome"],["Safari","Safari"]],xb=[["iPhone","iPhone"],["iPad","iPad"],["Android","Android"],["CrOS","ChromeOS"],["Windows","Windows"],["Mac OS","Mac"],["Linux","Linux"]];function Ka(){let t=r=>r.find(([o=""])=>navigator.userAgent.includes(o))?.[1],[e,n]=[t(Pb)??a("device-browser"),t(xb)];return n===void 0?e:a("device-on",{browser:e,system:n})}async function lf(t){let e=(await t.devices.list()).find(({current:n})=>n);e&&!e.label&&await t.devices.rename(e.device,Ka())}var Wa,cf;function pr(t,e){Wa={user:t,proof:e}}function uf(t,e){let n=Wa;return Wa=void 0,cf=e,n?.user===t?n.proof:void 0}function df(t){cf?.(t)}function ff(t){return`iris.converted:${t.toLowerCase()}`}function is(t){$e(e=>e.setItem(ff(t),"true"))}function mf(t){return $e(e=>e.getItem(ff(t)))==="true"}var pf="reauthentication_required",yt=w(void 0),$a;async function vt(t){let e=await j("account",{user:t});return e.password&&e.password_is_derived&&is(t),e}async function Ze(t,e,n={}){let r=()=>j(e,{...n,user:t});try{return await r()}catch(o){if(!(o instanceof U)||o.code!==pf)throw o;return await hr(t),r()}}function hr(t){return $a??=Eb(t).finally(()=>$a=void 0),$a}async function qa(t,e,n){let r=n??await vt(t);yt.value?.answer("closed");let o=await new Promise(i=>{let l=c=>{yt.value?.answer===l&&(yt.value=void 0),i(c)};yt.value={...e,user:t,account:r,answer:l}});if(o==="closed")throw new U(pf,a("reauthentication-needs-password-or-passkey"));return typeof o=="string"?void 0:o}async function Eb(t){let e=await vt(t),n=e.fresh_for_s>0?void 0:await qa(t,{},e);n&&df(n)}var Ha=12,Ab="0123456789ABCDEFGHJKMNPQRSTVWXYZ",hf=52,Xa="N0PW-";function za(t=!1){let e=crypto.getRandomValues(new Uint8Array(hf)),n=Ja(Array.from(e,(r,o)=>Ab[r&(o===hf-1?16:31)]).join(""));return t?Xa+n.slice(Xa.length):Ga(n)?za():n}function Ga(t){return t.startsWith(Xa)}function Ja(t){return t.toUpperCase().replace(/[\s\p{Dash}\p{Cf}]/gu,"").replace(/[IL]/g,"1").replaceAll("O","0").replace(/.{4}(?=.)/g,"$&-")}async function as(t,e,n){let r=crypto.getRandomValues(new Uint8Array(Ha)),o=await crypto.subtle.encrypt(yf(t,r),await vf(e),new TextEncoder().encode(n.join(" ")));return qe(Uint8Array.of(...r,...new Uint8Array(o)))}async function gf(t,e,n){let r=Ie(n),o=await vf(e),i=await crypto.subtle.decrypt(yf(t,r.slice(0,Ha)),o,r.slice(Ha)).catch(()=>{});return i?new TextDecoder().decode(i).split(" "):[]}function yf(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(`iris recovery wrap ${t}`)}}function vf(t){return crypto.subtle.importKey("raw",Ie(t),"AES-GCM",!1,["encrypt","decrypt"])}var bf=30*6e4,ls=class{account=w(void 0);state=q(()=>{let e=this.account.value?.recovery;return e?{...e,refuses_password:e.refuses_password||this.#e.preferences.value.refusesPasswordWrap===!0}:void 0});isOutdated=w(!1);isKeyLost=q(()=>{let e=this.state.value;return e?.wrapped.length===0&&(e.written===!1||e.written===null&&this.#e.preferences.value.hasUnwrittenKey===!0)});#e;#t=new Map;#n=[];#r;#o=0;#s;constructor(e){this.#e=e}get key(){return this.#u(),this.#r}get proved(){this.#u();let e=({credential:n,wrappingKey:r})=>r!==void 0&&this.takesWrap(n);return[...this.#t.values()].filter(e).map(({credential:n})=>n)}takesWrap(e){let{value:n}=this.account,{value:r}=this.state;if(!n||!r)return!1;if(e!=="")return n.passkeys.includes(e);let{refuses_password:o,allows_password:i,wrapped:l}=r;return n.password&&!o&&(i||l.includes(""))}async refresh(e=!1){let n=await vt(this.#e.user);!e&&n.recovery?.version!==this.state.value?.version&&this.#t.clear(),await this.#i(n)}async take(e){this.#u(),this.#l();let{user:n}=this.#e,r=e.wrap&&e.wrappingKey?await gf(n,e.wrappingKey,e.wrap):[];r.length>0&&(this.#n=r,this.isOutdated.value=!await this.tryKeys(),e.credential===""&&this.#r!==void 0&&r.includes(this.#r)&&await this.rememberRefusal(!1)),await this.refresh(),this.#t.set(e.credential,e)}async tryKeys(){for(let e of new Set([...this.key===void 0?[]:[this.key],...this.#n]))try{return await this.use(e),!0}catch(n){if(!["wrong_recovery_key","no_recovery_key"].includes(Be(n)))throw n}return this.#r=void 0,!1}async use(e){this.#e.keys.isOn&&await this.#e.iris.encryption.recover(e),this.#o<=Date.now()&&this.#l(),e!==this.#r&&Ga(e)&&await this.rememberRefusal(!0),this.#r=e}async rememberRefusal(e){e!==(this.#e.preferences.value.refusesPasswordWrap??!1)&&await this.#e.prefer({refusesPasswordWrap:e})}async wrapKey(){let{key:e}=this,n=this.proved.filter(r=>this.isOutdated.value||!this.state.value?.wrapped.includes(r));e===void 0||n.length===0||(await this.store({wraps:await this.#a(n,[e])}),this.isOutdated.value=!1)}async install({isShown:e=!1,endsPassword:n=!1}={}){let r=this.key;n&&await this.rememberRefusal(!0);let o=za(this.state.value?.refuses_password),i=this.proved,l=r??this.#n[0];if(i.length>0){let m=await this.#a(i,l===void 0?[o]:[o,l]);await this.store(r===void 0?{wraps:m,written:!1}:{wraps:m})}let c=await this.#e.iris.encryption.installRecoveryKey(o,r);this.#n=[],this.#r=this.state.value?c:void 0,this.isOutdated.value=!1;let d=[...l===void 0&&c===o?[]:await this.#a(i,[c]),...this.removals(i)];if(d.length===0&&this.state.value?.written===e)return c;let f=n&&this.state.value?.allows_password?{refuses_password:!0}:{};return await this.store({wraps:d,written:e,...f}).catch(m=>console.error("iris: the wraps were not tidied",m)),c}async reset(){await this.#e.iris.encryption.resetIdentity(),this.#r=void 0,this.#n=[]}removals(e=[]){return(this.state.value?.wrapped.filter(r=>!e.includes(r))??[]).map(r=>({credential:r,wrap:null}))}async store(e){let{value:n}=this.account;if(!n?.recovery||!(this.#e.session.isAccount||n.password))return;let r={user:this.#e.user,version:n.recovery.version,...e},{recovery:o}=await j("account/recovery",r);await this.#i({...n,recovery:o})}async#i(e){this.account.value=e,e.recovery?.refuses_password&&await this.rememberRefusal(!0);let n=e.recovery?.written??null,{hasUnwrittenKey:r=!1}=this.#e.preferences.value;n!==null&&n===r&&await this.#e.prefer({hasUnwrittenKey:!n})}async#a(e,n){let r=[];for(let o of e){let i=this.#t.get(o)?.wrappingKey;i!==void 0&&r.push({credential:o,wrap:await as(this.#e.user,i,n)})}return r}#l(){this.#o=Date.now()+bf,clearTimeout(this.#s),this.#s=setTimeout(()=>this.#c(),bf)}#u(){Date.now()>=this.#o&&this.#c()}#c(){this.#t.clear(),this.#n=[],this.#r=void 0}};var Cb=[-7,-8,-257],Ob={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function ze(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function cs(t,e,{link:n,existing:r=[]}){let[o,{user_handle:i}]=await Promise.all([kf(),j("passkey-handle",{user:t,link:n})]),l={challenge:o,rp:{name:"Iris"},user:{id:Ie(i),name:t,displayName:e},pubKeyCredParams:Cb.map(m=>({type:"public-key",alg:m})),excludeCredentials:r.map(Sf),authenticatorSelection:{residentKey:"required",requireResidentKey:!0,userVerification:"required"},extensions:{prf:{}}},{id:c,response:u,prf:d}=await _f(navigator.credentials.create({publicKey:l})),f={id:c,client_data:qe(u.clientDataJSON),attestation_object:qe(u.attestationObject)};return{id:c,passkey:f,hasPrf:d?.enabled===!0}}async function us({id:t,hasPrf:e}){return e?gr([t]).then(({proof:n})=>n,()=>{}):{credential:t,wrappingKey:void 0}}async function gr(t=[]){let e={challenge:await kf(),allowCredentials:t.map(Sf),userVerification:"required",extensions:Ob},{id:n,response:r,prf:o}=await _f(navigator.credentials.get({publicKey:e})),i={id:n,client_data:qe(r.clientDataJSON),authenticator_data:qe(r.authenticatorData),signature:qe(r.signature)},l=new Uint8Array(o?.results?.first??new ArrayBuffer(0)),c={credential:n,wrappingKey:l.length===32?qe(l):void 0};return{handle:qe(r.userHandle),passkey:i,proof:c}}async function wf(t,e){let n=new TextDecoder().decode(Ie(t));return un(n)?n:(await j("passkey-user",{user_handle:t,passkey:e})).user}async function _f(t){let e=await t.catch(()=>null);if(!e)throw new U("no_passkey",a("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:Tb(e)}}function Tb(t){try{return t.getClientExtensionResults().prf}catch{return}}async function kf(){return Ie((await j("passkey-challenge",{})).challenge)}function Sf(t){return{type:"public-key",id:Ie(t)}}var Va;function ds(){return Va??=j("organisation",{}).finally(()=>{Va=void 0}),Va}function fs(t,e){let n=new Worker(t,{type:"module"});return new Promise((r,o)=>{n.onmessage=({data:i})=>r(i),n.onerror=i=>{i.preventDefault(),o(new U("no_derivation",a("password-browser-could-not-check")))},n.postMessage(e)}).finally(()=>n.terminate())}var Mb=12,Ib=256,Rb=1e10;async function ms(t,e){let n=t.normalize("NFKC"),{length:r}=[...n];if(r<Mb||r>Ib)return a("password-rules-password-12-256-characters");let{name:o}=await ds(),i=[...e,o??"",location.hostname,"Iris"].flatMap(Nb),l={password:n,words:i};return await fs(new URL("strength.js",import.meta.url),l)<Rb?a("password-rules-password-too-easy-guess"):void 0}function Nb(t){let e=t.normalize("NFKC").split(/[^\p{L}\p{N}]+/u);return[t,e.join(""),...e].filter(n=>n!=="")}async function ps(t,e,n){let r=await ms(n,[t,e]);if(r!==void 0)throw new U("weak_password",r);let{name_salt:o}=await j("password-salt",{user:t}),i=await xf({user:t,typed:n,nameSalt:o,isUnsaltedWanted:o===void 0});return Pf(i,o)}async function hs(t,e,n,r){let{salt:o,name_salt:i}=await j("password-salt",{user:t}),l=await xf({user:t,typed:e,nameSalt:i,isUnsaltedWanted:!0,oldSalt:n&&!mf(t)?o:void 0}),{oldHashProofs:c}=l,u=h=>(is(t),h),d={sign_in_secret:l.unsalted?.signInSecret,salted_secret:l.salted?.signInSecret,old_hash_proof:c?.client},{wrap:f,salted:m}=await r(d).then(u,h=>{if(!(h instanceof U)||h.code!=="old_password")throw h;if(!c||h.fields.old_hash_proof!==c.server)throw new U("wrong_password",a("password-user-name-or-password"));return r({password:e})});return{...Pf(l,m?i:void 0),wrap:f}}function Pf({salted:t,unsalted:e},n){let r=n===void 0?e:t;if(!r)throw new U("no_derivation",a("password-browser-could-not-check"));let{signInSecret:o,wrappingKey:i}=r;return{credential:"",wrappingKey:i,fields:n===void 0?{sign_in_secret:o}:{salted_secret:o,name_salt:n}}}function xf(t){return fs(new URL("password.js",import.meta.url),t)}var Db=3e3,Lb=30*6e4,gs=class{#e;#t;pending=w("none");isOpening=q(()=>this.pending.value==="sign_in"||this.pending.value==="reset_without_history"&&this.#e.keys.isReady.value);account=q(()=>this.#t.account.value);state=q(()=>this.#t.state.value);wrapped=q(()=>this.#e.keys.hasRecoveryKey.value&&!this.#t.isOutdated.value?this.state.value?.wrapped??[]:[]);isKeyLost=q(()=>this.#e.keys.hasRecoveryKey.value&&this.#t.isKeyLost.value);isWritten=q(()=>this.#e.keys.hasRecoveryKey.value&&!this.isKeyLost.value&&this.state.value?.written!==!1);way=q(()=>this.wrapped.value.length>0?"sign_in":this.isWritten.value?"written_key":"none");isUnlockOnly=q(()=>!this.#e.session.isAccount||this.account.value?.only_provider===!0);canChoosePassword=q(()=>{let e=this.account.value,n=this.state.value;return(this.#e.session.isAccount||(e?.fresh_for_s??0)>0)&&e?.password===!1&&n?.allows_password===!0&&!n.refuses_password});wrappable=q(()=>{let e=this.#e.preferences.value.plainPasskeys??[];return["",...this.account.value?.passkeys??[]].filter(n=>this.#t.takesWrap(n)&&!e.includes(n))});#n=Promise.resolve();#r=0;#o;#s=!1;constructor(e){this.#e=e,this.#t=new ls(e)}start(){let{keys:e,user:n}=this.#e,r=uf(n,l=>{this.#f(()=>this.#l(l))});r&&(e.isOn&&(this.pending.value="sign_in"),this.#f(()=>this.#l(r)).then(()=>this.pending.value="none"));let o=q(()=>e.status.value?.status),i=q(()=>this.#e.state.value.status==="live");ae(()=>{if(o.value==="waiting_for_approval"||o.value==="removed")return at(()=>this.#g());let l=e.hasRecoveryKey.value;i.value&&(o.value==="ready"||!e.isOn)&&at(()=>{this.#f(()=>this.#m(l))})})}refresh(){return this.#h(()=>this.#t.refresh())}async mayHaveLastKeys(){let{keys:e,state:n}=this.#e;return e.isReady.value?n.value.status!=="live"&&n.value.status!=="syncing"?!0:this.refresh().then(()=>this.way.value==="none",()=>!0):!1}async approve(){if(await this.#a({credentials:this.state.value?.wrapped??[],reason:a("recovery-opens-messages-in-browser")}),this.#o)throw new U("not_opened",a("recovery-not-opened-messages-try"))}useWrittenKey(e){return this.#h(async()=>{await this.#t.use(Ja(e)),await this.#t.store({written:!0}).catch(console.error)})}setUp(){return this.#a({credentials:this.wrappable.value,reason:a("recovery-after-signing-in-on")})}async unlock(e){await this.#h(()=>this.#t.refresh().then(()=>this.#t.tryKeys()));let n=this.#e.keys.isOn?this.wrapped.value:this.state.value?.wrapped??[];if(this.#t.key===void 0&&n.length>0){let r=this.account.value,o=r?.provider!==void 0||!this.#e.session.isAccount||(r?.passkeys.length??0)+Number(r?.password)>n.length;await this.#a({credentials:n,skip:o?e:void 0})}return this.#t.key!==void 0}async showKey({typed:e,isReplacing:n,endsPassword:r}){let o=this.#t;e!==void 0?await this.useWrittenKey(e):!await this.unlock()&&this.wrappable.value.length>0&&o.proved.length===0&&await this.setUp();let i=n||o.key===void 0;return i&&await this.#i(r),i&&this.state.value?.wrapped.length&&await hr(this.#e.user),this.#h(async()=>{let{key:l}=o;return l===void 0||n?this.#d({isShown:!0,endsPassword:r}):(await o.store({written:!0}),l)})}async protect(e,n){if(n!==void 0?await this.useWrittenKey(n):await this.unlock(),e===""&&this.state.value?.refuses_password&&(await hr(this.#e.user),await this.#h(()=>this.#t.store({refuses_password:!1}).then(()=>this.#t.rememberRefusal(!1)))),this.#t.proved.includes(e)?await this.#h(()=>this.#c()):await this.#a({credentials:[e]}),!this.state.value?.wrapped.includes(e))throw new U("not_wrapped",a("recovery-signs-in-but-cannot"))}async startOver(){let e=this.#t,n=this.#e.keys.isReady.value;n&&this.wrappable.value.length>0&&e.proved.length===0&&await this.#a({credentials:this.wrappable.value}),this.pending.value=n?"reset":"reset_without_history";try{await this.#h(()=>e.reset()),await this.#f(()=>e.proved.length>0?this.#c():e.store({wraps:e.removals(),written:!1}))}finally{this.pending.value="none"}}async setPassword(e,n){let{user:r}=this.#e,o=await ps(r,P(r),e);n!==void 0&&await this.useWrittenKey(n),this.state.value?.wrapped.includes("")&&!this.#s&&await this.unlock();let{key:i}=this.#t,l=i!==void 0&&this.state.value?.wrapped.includes("")&&this.#t.takesWrap("");await Ze(r,"account/password",{...o.fields,wrap:l?await as(r,o.wrappingKey,[i]):void 0}),await this.#f(()=>this.#t.refresh(!0).then(()=>this.#l(o))),n!==void 0&&this.state.value?.written!==!0&&await this.#f(()=>this.#t.store({written:!0}))}async prepareChange(){let e=await this.unlock(a("recovery-i-do-not-any"));return this.#s=!e,await hr(this.#e.user),e}async addPasskey(){let{user:e}=this.#e;await this.prepareChange();let n=await cs(e,P(e),{existing:this.account.value?.passkeys});await Ze(e,"account/add-passkey",{passkey:n.passkey});let r=await us(n);await this.#f(()=>r?this.#l(r):this.#t.refresh())}async labelPasskey(e,n){await Ze(this.#e.user,"account/label-passkey",{id:e,label:n}),await this.refresh()}async removePasskey(e){await Ze(this.#e.user,"account/remove-passkey",{id:e}),await this.#h(()=>this.#t.refresh(!0).then(()=>this.#c()))}async replaceExposedKey(){await this.#i(!1),this.#t.proved.length===0&&this.wrappable.value.length>0&&await this.setUp().catch(()=>{}),this.#t.proved.length===0||this.#t.key===void 0?this.#e.dialog.value="replaceRecoveryKey":await this.#h(()=>this.#d({}))}async#i(e){for(let n of this.wrapped.value){if(this.#t.proved.includes(n)||e&&n==="")continue;let r=a("recovery-give-password-passkey-once",{kind:n===""?"password":"passkey"});await this.#a({credentials:[n],reason:r,skip:a("not-now")}).catch(()=>{})}}async#a(e){let n=await qa(this.#e.user,e);n&&await this.#h(()=>this.#l(n))}async#l(e){let{plainPasskeys:n=[]}=this.#e.preferences.value,r=n.filter(l=>l!==e.credential),o=e.wrappingKey===void 0?[...r,e.credential]:r;if(o.length!==n.length&&await this.#e.prefer({plainPasskeys:o}),await this.#t.take(e),await this.#u(e.credential).catch(()=>{}),!this.#e.keys.isOn)return;let i=await this.#y();this.#o=i.status==="ready"?void 0:{proof:e,at:Date.now()},await this.#c(i)}async#u(e){let n=this.account.value;!n?.passkeys.includes(e)||n.passkey_labels?.[e]!==void 0||(await j("account/label-passkey",{user:this.#e.user,id:e,label:a("credentials-passkey-used-in",{browser:Ka()})}),await this.#t.refresh())}async#c(e){let n=this.#t;if(!this.#e.keys.isOn||n.proved.length===0)return;let r=e??await this.#y();if(r.status==="ready"){if(r.has_recovery_key&&await n.tryKeys())return n.wrapKey();(!r.has_recovery_key||n.isKeyLost.value)&&await this.#d({},r)}}async#d(e,n){let r=this.#t,o=n??await this.#y(),i="has_recovery_key"in o&&o.has_recovery_key;!await r.tryKeys()&&i&&r.isKeyLost.value&&await r.reset();let l=await r.install(e);return e.isShown||await this.#y(),l}async#m(e){let n=this.#t;await n.refresh(),this.#o&&(this.#o=void 0,await this.#c()),e&&this.state.value?.written===null&&!n.isKeyLost.value&&await n.store({written:!0})}#g(){let e=()=>{this.#r===0&&this.#f(()=>this.#p())},n=setInterval(e,Db);return e(),()=>clearInterval(n)}async#p(){let e=this.state.value?.version;if(await this.#t.refresh(),this.#o&&Date.now()-this.#o.at>Lb&&(this.#o=void 0),!this.#o)return;let{proof:n}=this.#o;if(n.fields!==void 0&&this.state.value?.version!==e&&this.state.value?.wrapped.includes("")){let{wrap:r}=await j("reauthenticate",{user:this.#e.user,...n.fields});await this.#l({...n,wrap:r})}else await this.#t.tryKeys()&&(this.#t.isOutdated.value=!1)}async#y(){return await this.#e.iris.encryption.devices(),this.#e.iris.encryption.summary()}#h(e){this.#r+=1;let n=this.#n.then(e).finally(()=>this.#r-=1);return this.#n=n.catch(()=>{}),n}async#f(e){await this.#h(e).catch(n=>console.warn("iris: a step of recovery has failed",n))}};var jb=64,ys=class t{constructor(e,n,r,o,i){this.iris=e;this.session=n;this.profile=r;this.tokens=o;this.keys=new ts(this,i),this.recovery=new gs(this),this.#e=new ss(e),this.#t=new os(r,n.user)}iris;session;profile;tokens;state=w({status:"connecting",reason:null,leads:!1,encryption:null});chats=w(new Map);open=w(void 0);panel=w("none");dialog=w("none");tool=w("none");filter=w("");showArchived=w(!1);isListed=w(!1);hasNoStorage=w(!1);isServerBusy=w(!1);isSigningOut=w(!1);preferences=w({notifications:!1,sendWithEnter:!0});list=q(()=>ns(this.chats.value.values(),{filter:this.filter.value,archived:this.showArchived.value}));hasArchived=q(()=>[...this.chats.value.values()].some(e=>e.archived.value));unread=q(()=>[...this.chats.value.values()].filter(n=>(!n.muted.value||n.isMentioned&&!n.mentionsMuted.value)&&!n.archived.value).reduce((n,r)=>n+(r.unread>0?1:0),0));keys;recovery;#e;#t;#n;#r;#o;unreadLine=w(0);static async start(e,n,r){let{user:o,device:i}=e,l=`${location.protocol==="https:"?"wss:":"ws:"}//${location.host}/ws`,c=new Xo(e,n);e.isAccount||Dc({user:o,device:i,token:()=>c.get()}),kd(o,await n.names(o),e.isAccount===!0);let[u,d,f]=await Promise.all([n.preferences(o),n.marks(o),n.drafts(o)]),m=await It.connect({url:l,user:o,device:i,token:()=>c.get(),...Bb(u,r),waitForOldClients:!0,fetchHistory:!0,invitationKey:await n.invitationKey(o),wasm:new URL("iris_client_web_bg.wasm",import.meta.url),ticker:new URL("ticker.js",import.meta.url)}).catch(p=>{throw p instanceof A&&p.code==="unsupported"?new Nt(p.message):p});m.replaceFormerDevices().catch(p=>console.error("iris: a former device was not replaced",p));let h=new t(m,e,n,c,r?.isFirstSignIn?void 0:r?.key);return n.listen(p=>h.#l(p)),h.preferences.value=u,h.recovery.start(),h.#s(d,f),await h.#i(),sf({user:o,read:()=>La(h),show:p=>ja(h,p)}),h}get user(){return this.session.user}can(e){return this.iris.can(e)}#s(e,n){for(let[r,{read:o,delivered:i,readByOthers:l,mentionedAt:c=0}]of e){let u=this.chatOf(r);u.read.value=o,u.marks(i,l),u.mention(c)}for(let[r,o]of n)this.chatOf(r).draft.value=o}async#i(){let{iris:e}=this;e.on("state",r=>this.#c(r));let n=new Vo(this);e.on("message",r=>n.take(r)),e.on("member",r=>n.take(r));for(let r of["notice","webhook_added","webhook_removed"])e.onNotice(r,o=>n.take(o));e.onNotice("timeline_changed",r=>this.#e.update(this.chatAt(r))),e.onNotice("timeline_stale",()=>{for(let r of this.chats.value.values())this.#e.update(r)}),e.onNotice("fetching",r=>{this.chatAt(r).unfetched.value=r.left}),e.on("receipt",({conversation:r,delivered:o,read:i})=>this.#p(r,o,i)),e.on("group_receipt",({group:r,everybody:o})=>this.#p(r,o.delivered,o.read)),e.on("conversation",({conversation:r,read:o,unread:i,...l})=>{let c=this.#g(r);!c&&(l.blocked||ht.value.size>0)&&this.#d(),c&&(c.readOnServer(o,i),c.flag(l),c.unread===0&&sr(this.user,c),this.remember(c))}),e.on("gap",()=>{this.refresh()}),e.on("restored",()=>{n.forget(),this.#u()}),e.on("presence",({user:r,online:o,last_seen:i})=>{let l=this.chats.value.get(fn(r));l&&(l.online.value=o,l.lastSeen.value=i)}),e.on("typing",({conversation:r,user:o,on:i})=>{let l=this.#g(r);if(!l||o===this.user)return;let c=new Set(l.typing.value);i?c.add(o):c.delete(o),l.typing.value=c}),this.isServerBusy.value=e.load.busy,e.onNotice("load",({busy:r})=>{this.isServerBusy.value=r}),of(this),await af(this),this.#c(e.state),this.#a().catch(r=>this.#f(r))}async#a(){let e=await this.iris.chats();this.isListed.value||me(()=>{for(let n of e)this.chatAt(n).recall(n);this.isListed.value=e.length>0})}#l(e){if(e.user===this.user)switch(e.kind){case"draft":this.#t.heard(this.chatOf(e.chat),e.text);break;case"preferences":this.preferences.value=e.preferences;break;case"encryption":location.reload();break;case"signedIn":{let{status:n,reason:r}=this.state.value;(n==="stopped"||r?.code==="token_expired"||this.session.isAccount||e.device!==this.session.device)&&location.reload();break}case"signedOut":this.isSigningOut.value||this.#h();break}}#u(){this.#t.forgetMarks(),me(()=>{this.unreadLine.value=0;for(let e of this.chats.value.values())e.startOver()}),N(a("chat-restored")),this.refresh()}#c(e){let n=this.state.value;this.state.value=e,this.keys.take(e,n)&&this.refresh(),e.reason?.code==="token_expired"&&this.tokens.forget(),e.status==="stopped"&&e.reason?.code==="database_failed"&&(this.hasNoStorage.value=!0),e.status!=="live"&&e.status!=="syncing"&&(this.#n=void 0,me(()=>this.chats.value.forEach(r=>r.lose()))),e.status==="syncing"&&n.status!=="syncing"&&this.refresh(),e.status!==n.status&&(e.status==="syncing"||e.status==="live")&&this.#d(),e.status==="live"&&n.status!=="live"&&(this.refresh().then(()=>this.watch()),n.status==="connecting"&&n.reason&&ke(a("chat-connected-again")))}#d(){Xd(this.iris).catch(e=>this.#f(e))}refresh(){let e=this.#r;return e===void 0?(this.#r=this.#m().finally(()=>{this.#r=void 0}),this.#r):(this.#o??=e.then(()=>(this.#o=void 0,this.refresh())),this.#o)}async#m(){try{let e=await this.iris.conversations();me(()=>{for(let n of e){let r=this.chatAt(n);r.take(n),(r.newest.value?.upTo??-1)<n.seq&&this.#e.update(r)}this.isListed.value=!0})}catch(e){this.#f(e)}}chatWith(e){return this.chatOf(fn(e))}chatIn(e){return this.chatOf(Da(e))}chatAt(e){return"with"in e?this.chatWith(e.with):this.chatIn(e.group)}chatOf(e){let n=this.chats.value.get(e);if(n)return n;let r=e.slice(2),o=e.startsWith("u:")?new ur(r,void 0):new ur(void 0,r);return this.chats.value=new Map(this.chats.value).set(e,o),o}#g(e){return[...this.chats.value.values()].find(n=>n.conversation===e)}#p(e,n,r){let o=this.#g(e);o?.marks(n,r)&&this.remember(o)}remember(e){this.#t.marks(e)}async watch(){let e=this.list.value.flatMap(i=>i.user===void 0||i.blocked.value?[]:i.user),n=this.open.value?.user,r=[...new Set([...n===void 0?[]:[n],...e])].slice(0,jb),o=r.join(" ");o===this.#n||this.state.value.status!=="live"||(this.#n=o,await this.iris.presence.watch(r).catch(()=>{this.#n=void 0}))}watchAnew(){this.#n=void 0,this.watch()}openChat(e){e!==this.open.value&&(me(()=>{this.panel.value="none",this.tool.value="none",this.unreadLine.value=e&&e.unread>0?e.read.value+1:0,e&&e.lastSeq.value===0&&(e.openedAt||=this.#y()+1),this.open.value?.timeline.close(),this.open.value&&(this.open.value.unfolded.value=new Set),e?.timeline.open(this.iris,e.with,this.unreadLine.value),this.open.value=e}),e&&this.watch())}#y(){return Math.max(0,...[...this.chats.value.values()].map(({activeAt:e})=>e).filter(Number.isFinite))}async send(e,n){this.#t.clear(e);let r=e.takeReply();try{await this.iris.send({...e.target,text:n,...r&&{reply_to:r}}),this.toEnd(e),this.#t.draft(e,e.draft.value)}catch(o){let i=e.draft.value;this.setDraft(e,i===""?n:`${n}
${i}`),e.replyTo.value??=r,this.#f(o)}}toEnd(e){e===this.open.value&&(this.unreadLine.value=0),e.timeline.go({to:"end"})}async resend(e){await this.iris.resend(e).catch(n=>this.#f(n))}async discard(e){await this.iris.discard(e).catch(n=>this.#f(n))}readUpTo(e,n){e.readUpTo(n)&&(this.remember(e),e.unread===0&&sr(this.user,e),e.conversation!==void 0&&this.iris.read(e.target,n).catch(()=>{}))}setDraft(e,n){this.#t.draft(e,n)}async prefer(e){this.preferences.value={...this.preferences.value,...e},await this.run(()=>this.profile.prefer(this.user,this.preferences.value))}async turnOnEncryption(){let e={...this.preferences.value,encrypts:!0};await this.run(()=>this.profile.chooseEncryption(this.user,e))&&(history.replaceState(null,""),location.reload())}async run(e,n=""){try{return await e(),n&&N(n),!0}catch(r){return this.#f(r),!1}}async signOut(e=!1){if(!e&&(this.unsent>0||await this.recovery.mayHaveLastKeys())){this.dialog.value="signOut";return}if(this.isSigningOut.value=!0,await this.keys.leave(),this.session.isAccount&&!await this.run(()=>j("sign-out",{user:this.user}))){this.isSigningOut.value=!1;return}this.#t.close(),await this.iris.close(0),await this.run(()=>this.profile.signOut(this.session))&&this.#h()}async startAgain(){await this.run(async()=>{this.session.isAccount||await this.profile.keep(this.session);let e=[...this.chats.value.values()].filter(({draft:n})=>n.value!=="");await Promise.all(e.map(({key:n,draft:r})=>this.profile.keepDraft(this.user,n,r.value)))}),location.reload()}get unsent(){return[...this.chats.value.values()].reduce((e,n)=>e+n.waiting.value.length,0)}#h(){this.#t.close(),Ho(),history.replaceState(null,""),location.reload()}closeTop(){ja(this,La(this).slice(0,-1))}#f(e){e instanceof A&&(e.code==="closed"||this.state.value.status==="stopped")||(e instanceof A&&e.code==="database_failed"?this.hasNoStorage.value=!0:N(re(e)))}};function Bb({encrypts:t},e){return t===!1?{encryption:!1}:e?.isFirstSignIn?{encryption:{recoveryKey:e.key}}:t?{encryption:{}}:{}}var Ef=6e4,Af=w(0);function Qe(){return Af.value,Date.now()}function Cf(){let t=()=>{Af.value+=1},e=()=>{t(),setTimeout(e,Ef-Date.now()%Ef)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var Of="#code=";function Tf({user:t,code:e}){return`${Vt()}/${Of}${encodeURIComponent(t)}:${e}`}function Ya(){return location.hash.startsWith(Of)}function Mf(){if(Ya()){let[t,e]=(new URLSearchParams(location.hash.slice(1)).get("code")??"").split(":");history.replaceState(t&&e?{scanned:{user:t,code:e}}:null,"",location.pathname+location.search)}return history.state?.scanned}function Za(){history.replaceState(null,"")}async function vs(t,{user:e,code:n}){let r=await t.session(e),i=r?.isAccount&&await Fb(r)?r.device:(await j("sign-in/code",{user:e,device:pt(),code:n})).device;return Re(e),t.signInToAccount(e,i)}async function If(t,{user:e,code:n}){try{return await vs(t,{user:e,code:n})}catch(r){if(!Rf(r,["invalid_code"])||e===e.toLowerCase())throw r;return vs(t,{user:e.toLowerCase(),code:n})}}async function Fb({user:t,device:e}){try{return(await j("token",{user:t,device:e})).device===e}catch(n){if(Rf(n,["no_session","device_revoked"]))return!1;throw n}}function Rf(t,e){return t instanceof U&&e.includes(t.code)}var jt=w(new Map);function Qa({id:t,key:e}){return`${t} ${e}`}function pn(t){return jt.value.get(Qa(t))?.done}function bs(t){return["file_damaged","file_gone"].includes(Be(t))}function hn(t){jt.value.get(Qa(t))?.controller.abort()}function Bt(t,e,n){let r=Qa(n),o=jt.peek().get(r);if(o)return o.result;let i=new AbortController,l=u=>{jt.value=new Map(jt.peek()).set(r,{done:u,controller:i,result:c})},c=t.iris.files.download(e.with,{file:n},{signal:i.signal,onProgress:l}).catch(u=>{if(Be(u)!=="cancelled")throw u}).finally(()=>{jt.value=new Map([...jt.peek()].filter(([u])=>u!==r))});return l(0),c}var gn=100*2**20,ws=w([]);function Nf(t){let e=n=>{let r=ws.value,o=r.some(({id:i})=>i===n.id)?r.map(i=>i.id===n.id?n:i):[...r,n];ws.value=o.filter(({state:i})=>i!=="done"&&i!=="cancelled")};t.iris.onNotice("transfer",e),t.iris.files.uploads().then(n=>n.forEach(e),()=>{})}async function yr({iris:t},e,n){let{id:r}=await t.files.upload(e,{signal:n});n.addEventListener("abort",()=>{t.files.cancel(r).catch(o=>N(re(o)))})}async function Df(t,e,n,r,o){let{file:i,text:l}=e,c=i&&await Bt(t,n,i);if(!c)return;let{name:u,width:d=0,height:f=0,duration_ms:m=0}=i,h=t.iris.files.thumbnail(i);await yr(t,{...r.target,blob:c,name:u,text:l,width:d,height:f,duration_ms:m,...h&&{thumbnail:h}},o)}async function _s(t,e,{file:n}){let r=n&&await Bt(t,e,n).catch(i=>N(re(i)));if(!r)return;let o=document.createElement("a");o.href=URL.createObjectURL(r),o.download=n.name,o.click(),setTimeout(()=>URL.revokeObjectURL(o.href),6e4)}function De(t){let[e,n]=t>=1048576?["MiB",1048576]:t>=1024?["KiB",1024]:["B",1];return`${(t/n).toLocaleString(pe(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var Ub=5*6e4;function Lf(){let t=Date.now();ae(()=>{Math.abs(Qe()-t)<Ub||!dt.value||(t=Date.now(),Sd())})}var jf="#sign-on&",Bf="iris-reauthenticated",el="iris.without-invitation",Ff="iris.issuer";async function Uf({issuer:t},e){sessionStorage.setItem(Ff,t),sessionStorage.removeItem(el),location.assign((await j("provider/sign-in",{issuer:t,link:e})).url)}async function Kf(){sessionStorage.setItem(el,"true"),location.assign((await j("provider/sign-in",{issuer:sessionStorage.getItem(Ff)})).url)}async function Wf(t,{issuer:e}){location.assign((await Ze(t,"provider/connect",{issuer:e})).url)}async function $f(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new U("no_window",a("provider-allow-window"));try{e.location.replace((await j("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function qf(t,e){let n=new BroadcastChannel(Bf);return n.onmessage=({data:r})=>{r===t&&e()},()=>n.close()}function Hf(){if(!location.hash.startsWith(jf))return;let t=Object.fromEntries(new URLSearchParams(location.hash.slice(jf.length)));return history.replaceState(null,"",location.pathname+location.search),t}async function Xf(t,e){let r=(await Promise.all((await t.users()).map(u=>t.session(u)))).filter(u=>u?.isAccount===!0),o=Object.fromEntries(r.map(({user:u,device:d})=>[u,d])),i=sessionStorage.getItem(el)===null,l=await j("provider/finish",{state:"",...e,device:pt(),devices:o,asks_for_invitation:i});if(l.done==="reauthenticated")return new BroadcastChannel(Bf).postMessage(l.user),{done:l.done};Re(l.user);let c=r.find(({user:u})=>u===l.user);if(l.done==="signed_in")return c&&c.device!==l.device&&await t.signOut(c),{done:l.done,session:await t.signInToAccount(l.user,l.device)};if(!c)throw new U("no_session",a("account-session-has-ended"));return{done:l.done,session:c}}var vn=w("unknown"),vr=w(void 0),tl=Promise.resolve();function zf(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("open"),t.get("as")];e===null||n===null||(history.replaceState(null,"",location.pathname+location.search),Re(n),vr.value=e)}function Gf(t){ae(()=>{if(vr.value===void 0||!t.isListed.value)return;let n=[...t.chats.value.values()].find(({conversation:r})=>r===vr.value);n&&(vr.value=void 0,queueMicrotask(()=>t.openChat(n)))});let e=!1;t.state.subscribe(({status:n})=>{let r=n==="live"&&!e&&["unknown","noAnswer","on"].includes(vn.peek());e=n==="live",r&&(t.preferences.peek().notifications||t.preferences.peek().wasAsked)&&yn(t)}),"serviceWorker"in navigator&&(Rd(t.iris),or().catch(()=>{}),navigator.serviceWorker.addEventListener("message",({data:n,ports:r})=>{n.kind==="who"?r[0]?.postMessage(t.user):n.user===t.user?vr.value=n.conversation:Kb(n)}))}async function nl(t,e){let n=e&&await Md()==="granted";await t.prefer({notifications:n,wasAsked:!0}),await yn(t)}async function Jf(t,e){await t.prefer({hideNames:e==="nothing",hideText:e!=="text"}),await yn(t)}function Vf(t){vn.peek()==="on"&&yn(t)}async function Yf(t){await yn(t);let{devices:e}=await j("notifications/test",{user:t.user});return e.some(({device:n,result:r})=>n===t.session.device&&r==="gone")&&await yn(t),e}function yn(t){let e=async()=>{let{notifications:n,hideNames:r=!1}=t.preferences.peek();return!n||He()!=="granted"?j("notifications/unsubscribe",{user:t.user}).then(()=>"off"):(t.preferences.peek().language!==we()&&await t.prefer({language:we()}),await bd(await or(),t.user,r)?"on":"notOnServer")};return tl=tl.then(async()=>{vn.value=await e().catch(n=>n instanceof U?"noAnswer":"notInBrowser")}),tl}function Kb(t){history.replaceState(null,"",vd(t)),location.reload()}var ks=w(void 0);function Zf(t,e){let n=`iris.password-judged:${t}`;if($e(o=>o.getItem(n))==="true")return;let r=o=>{$e(i=>i.setItem(n,"true")),o!==void 0&&(ks.value=t)};ms(e,[t]).then(r,()=>{})}async function Qf(t,e,n){let r,o=await hs(e,n,!0,async i=>{let l={};return r=await ar(t,e,"password",i,l),l});return pr(r.user,o),Zf(r.user,n),r}async function rl(t,e){let{handle:n,passkey:r,proof:o}=await gr(),i=await wf(n,r).catch(c=>{if(e==="")throw c;return e}),l=await ar(t,i,"passkey",{passkey:r},o);return pr(l.user,o),l}async function em(t,e,n,r,o){let i=await ps(e,n,o),l=await ar(t,e,"link",{link:r,...i.fields});return pr(l.user,i),l}async function tm(t,e,n,r){let o=await cs(e,n,{link:r}),i=await ar(t,e,"link",{link:r,passkey:o.passkey}),l=await us(o);return l&&pr(i.user,l),i}var nm=new Intl.DateTimeFormat(pe(),{hour:"numeric",minute:"2-digit"}),rm=new Intl.DateTimeFormat(pe(),{weekday:"long"}),Wb=new Intl.DateTimeFormat(pe(),{day:"numeric",month:"short"}),om=new Intl.DateTimeFormat(pe(),{day:"numeric",month:"short",year:"numeric"}),$b=new Intl.DateTimeFormat(pe(),{weekday:"long",day:"numeric",month:"long"}),qb=new Intl.DateTimeFormat(pe(),{dateStyle:"full",timeStyle:"short"}),Hb=24*36e5;function Ft(t){return new Date(t).setHours(0,0,0,0)}function ol(t){return Math.round((Ft(Qe())-Ft(t))/Hb)}function bn(t){return nm.format(t)}function et(t){let e=ol(t);return e<=0?nm.format(t):e===1?a("format-yesterday"):e<7?rm.format(t):e<300?Wb.format(t):om.format(t)}function sm(t){let e=ol(t);return e<=0?a("format-today"):e===1?a("format-yesterday"):e<7?rm.format(t):e<300?$b.format(t):om.format(t)}function ye(t){return qb.format(t)}function im(t){let e=Math.floor((Qe()-t)/6e4);return e<1?a("format-last-seen-just-now"):e<60?a("format-last-seen-min-ago",{minutes:e}):a("format-last-seen",{when:ol(t)===0?a("format-at",{time:bn(t)}):et(t)})}function am(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(o=>o!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(o=>[...o??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function Ut(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var Xb=Symbol.for("pv"),zb=0;function s(t,e,n,r,o,i){e||(e={});var l,c,u=e;if("ref"in u&&typeof t!="function")for(c in u={},e)c=="ref"?l=e[c]:u[c]=e[c];var d={type:t,props:u,key:n,ref:l,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Xb,__v:--zb,__i:-1,__u:0};return(o||i)&&(d.__source=o,d.__self=i),G.vnode&&G.vnode(d),d}var Gb={attach:s("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:s("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),microphone:s("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:s("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:s("path",{d:"M9 6v12m6-12v12"}),search:s("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:s("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:s("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:s("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:s("path",{d:"M18 6 6 18M6 6l12 12"}),down:s("path",{d:"m6 9 6 6 6-6"}),info:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:s("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:s("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:s("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:s("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),mute:s("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:s("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:s("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:s("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:s("path",{d:"M12 5v14M5 12h14"}),check:s("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:s("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:s("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:s("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:s("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:s("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:s("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:s("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:s("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:s("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:s("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:s("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:s("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:s("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:s("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:s("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:s("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:s("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function x({name:t,size:e=20}){return s("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:Gb[t]})}function ve({size:t=28}){return s("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[s("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),s("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),s("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),s("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function bt({state:t}){return s("span",{class:`ticks ticks-${t}`,role:"img","aria-label":a(`ticks-${t}`),children:s("svg",{width:"17",height:"12",viewBox:"0 0 17 12","aria-hidden":"true",focusable:"false",children:[t==="waiting"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.500V6l1.700 1"}),t==="queued"&&s("path",{d:"M5.500 1.500h6L5.500 10.500h6Z"}),(t==="sent"||t==="undelivered")&&s("path",{d:"m3.500 6.500 3 3 6-7"}),t==="failed"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.700v3M8.500 8.500v.01"}),(t==="delivered"||t==="read")&&s("path",{d:"m1 6.500 3 3 6-7M7.300 9.300l.2.2 6-7"})]})})}var Jb=5e3;function wn(){let t=Go.value;return T(()=>{if(!t)return;let e=setTimeout(()=>Go.value=void 0,Jb);return()=>clearTimeout(e)},[t]),s(O,{children:[s("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":a("voice-news"),children:dn.value.map(({number:e,text:n})=>s("p",{children:n},e))}),s("div",{role:"status",children:t&&s("div",{class:"toast",children:t.text},t.number)})]})}function Z(t){let{name:e,size:n="m",group:r=!1,online:o=!1}=t;return s("span",{class:`avatar avatar-${n} colour-${Ut(e)}${r?" avatar-group":""}`,"aria-hidden":"true",children:[am(e),o&&s("span",{class:"avatar-online"})]})}function H({icon:t,label:e,onClick:n,class:r="",pressed:o,disabled:i=!1}){return s("button",{type:"button",class:`icon-button ${r}`,title:e,"aria-label":e,"aria-pressed":o,disabled:i,onClick:n,children:s(x,{name:t})})}function tt(t){let e=$(null);return T(()=>e.current?.showModal(),[]),s("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[s("div",{class:"dialog-body",children:[s("header",{class:"dialog-head",children:[s("h2",{children:t.title}),s(H,{icon:"close",label:a("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),s(wn,{})]})}function Kt(t){let e=$(null);return T(()=>e.current?.focus(),[]),s("aside",{ref:e,class:"panel",tabIndex:-1,"aria-label":t.title,onKeyDown:n=>{n.key!=="Escape"||e.current?.querySelector("dialog[open]")||(n.stopPropagation(),t.close())},children:[s("header",{class:"bar",children:[s(H,{icon:"close",label:a("parts-close"),onClick:t.close}),s("h2",{children:t.title})]}),s("div",{class:"panel-body",children:t.children})]})}function Q(t){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:t.label}),t.hint&&s("small",{children:t.hint})]}),s("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var sl="";function ce(t,e){let n=Object.entries(e).map(([o,i])=>[o,typeof i=="number"?i:sl+o+sl]);return a(t,Object.fromEntries(n)).split(sl).map((o,i)=>i%2===0?o:e[o])}function K(){let[t,e]=g(!1),[n,r]=g("");return{isBusy:t,problem:n,attempt:i=>{t||(e(!0),r(""),i().catch(l=>r(lt(l))).finally(()=>e(!1)))}}}function z({attempts:t,submit:e,class:n="form",children:r}){return s("form",{class:n,"aria-busy":t.isBusy,onSubmit:o=>{o.preventDefault();let i=new FormData(o.currentTarget);t.attempt(()=>e(l=>String(i.get(l)??"")))},children:[r,s(fe,{text:t.problem})]})}function fe({text:t}){return s("p",{class:"hint is-wrong",role:"alert",children:t})}function J(t){let[e]=g(document.activeElement);return T(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&Vb(e)),[]),s(tt,{...t})}function br({attempts:t,close:e}){return s("button",{type:"button",class:"button button-quiet",disabled:t.isBusy,onClick:e,children:a("cancel")})}function Ce({title:t,text:e,verb:n,isHarmless:r,word:o,work:i,close:l}){let c=K();return s(J,{title:t,close:l,children:s(z,{attempts:c,submit:()=>i().then(l),children:[s("p",{children:e}),o!==void 0&&s("label",{children:[s("span",{children:ce("forms-type-to-confirm",{word:s("strong",{children:o})})}),s("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:o.replace(/[.+]/g,"\\$&")})]}),s("div",{class:"dialog-buttons",children:[s(br,{attempts:c,close:l}),s("button",{type:"submit",class:r?"button":"button button-danger",children:n})]})]})})}function Vb(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var lm=["may_be_invited","not_connected","name_taken","no_user_name"];function cm({canSkip:t}){let e=K(),n=async r=>{if(!jd(r))throw new U("no_link",a("provider-not-an-invitation"))};return s(z,{class:"screen-form",attempts:e,submit:r=>n(r("link")),children:[s("label",{children:[a("provider-your-invitation-link"),s("input",{class:"field",name:"link",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:a("provider-open-invitation")}),t&&s("button",{type:"button",class:"button button-quiet",onClick:()=>e.attempt(Kf),children:a("provider-have-no-invitation")})]})}function _n(){let[t,e]=g({name:null});return T(()=>{ds().then(e,()=>{})},[]),t}function il({organisation:t,link:e}){let{attempt:n,problem:r,isBusy:o}=K();return t.providers?s("div",{class:"screen-form providers","aria-busy":o,children:[t.providers.map(i=>s("button",{type:"button",class:"button",onClick:()=>n(()=>Uf(i,e)),children:a("provider-sign-in-with",{provider:i.name})},i.issuer)),s(fe,{text:r})]}):null}function um({user:t,account:e}){let{providers:n=[]}=_n(),{attempt:r,problem:o}=K();return e.provider?s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:e.provider.name}),s("small",{children:a("provider-you-sign-in-there")})]}),s(x,{name:"check"})]}):s(O,{children:[n.map(i=>s("button",{type:"button",class:"row-button",onClick:()=>r(()=>Wf(t,i)),children:[s(x,{name:"plus"})," ",a("provider-connect",{provider:i.name})]},i.issuer)),n.length>0&&s(fe,{text:o})]})}function dm({answer:t,profile:e,signedIn:n}){let[r,o]=g();T(()=>{(async()=>{let c=await Xf(e,t);if(c.done==="reauthenticated"){o({title:a("provider-confirmed"),text:a("provider-close-window")}),window.close();return}await n(c.session),c.done==="connected"&&N(a("provider-is-connected"))})().catch(c=>{let u=c instanceof U?c.code:"";o({title:u==="may_be_invited"?a("provider-were-you-invited"):a("provider-has-not-worked"),text:lt(c),code:u})})},[t,e,n]);let i=lm.includes(r?.code??"");return s("main",{class:"screen","aria-label":a("credentials-signing-in"),"aria-live":"assertive","aria-busy":!r,children:[s(ve,{size:64}),r&&s(O,{children:[s("h1",{children:r.title}),s("p",{children:r.text}),i&&s(cm,{canSkip:r.code==="may_be_invited"}),s("a",{class:i?"link":"button",href:"/",children:a("provider-back-to-iris")})]})]})}function al(t){let e=_n(),[n,r]=g(!1),o=e.only_provider===!0&&!n;return s(O,{children:[s(il,{organisation:e}),o?s("button",{type:"button",class:"link other-way",onClick:()=>r(!0),children:a("provider-sign-in-as-owner")}):s(O,{children:[e.providers&&s("p",{class:"hint or",children:a("provider-or")}),s(Yb,{...t})]})]})}function Yb({profile:t,signedIn:e,user:n=""}){let r=K(),o=$(null),i=()=>rl(t,o.current?.value.trim()??"").then(e);return s(z,{class:"screen-form",attempts:r,submit:l=>Qf(t,l("user").trim(),l("password")).then(e),children:[ze()&&s("button",{type:"button",class:"button",onClick:()=>r.attempt(i),children:a("account-sign-in-with-passkey")}),s("label",{children:[a("user-name"),s("input",{ref:o,class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[a("account-password"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"current-password"})]}),s("button",{type:"submit",class:"button",children:a("account-sign-in-with-password")})]})}function fm({link:t,profile:e,signedIn:n}){let[r,o]=g(),[i,l]=g(Bd),c=f=>{let m=f instanceof U?f:new U("database_failed",lt(f));m.code==="invalid_link"&&Ca(),o(m)},u=()=>{Fd(e,t).then(o,c)};T(u,[t]);let d=(...f)=>(Ca(),n(...f));return s("main",{class:"screen","aria-label":a("account-welcome"),"aria-busy":!r,children:[s(ve,{size:64}),r instanceof U?s(Qb,{error:r,again:u}):r&&(i?s(Zb,{goOn:()=>l(!1)}):s(tw,{link:t,owner:r,profile:e,signedIn:d}))]})}function Zb({goOn:t}){return s(O,{children:[s("h1",{children:a("account-end-link-missing")}),s("p",{children:a("account-copy-whole-link-from")}),s("button",{type:"button",class:"button button-quiet",onClick:t,children:a("account-go-on-without-it")})]})}function Qb({error:t,again:e}){let n=t.code==="invalid_link";return s(O,{children:[s("h1",{children:n?a("account-link-does-not-work"):a("account-link-cannot-be-checked")}),s("p",{children:n?a("account-link-works-once-not"):t.message}),s("button",{type:"button",class:"button",onClick:n?()=>location.reload():e,children:n?a("account-go-on"):a("try-again")})]})}function ew({owner:t,profile:e,signedIn:n}){let{attempt:r,problem:o}=K(),i=t.ways_back??[];return s(O,{children:[s("p",{children:ce("account-if-still-device-on",{warning:s("strong",{children:a("account-link-does-not-bring")}),key:i.includes("written_key")&&a("account-recovery-key-brings-them")})}),i.includes("passkey")&&ze()&&s(O,{children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>r(()=>rl(e,t.user).then(n)),children:a("account-i-still-my-passkey")}),s(fe,{text:o})]})]})}function tw({link:t,owner:e,profile:n,signedIn:r}){let{name:o,recovery:i}=e,l=_n();return s(O,{children:[s("h1",{children:i?a("account-welcome-back",{name:o}):a("account-welcome-name",{name:o})}),s("p",{children:i?a("account-choose-how-sign-in"):a("account-choose-how-sign-in-then",{where:l.name===null?"":a("account-to",{organisation:l.name})})}),i&&s(ew,{owner:e,profile:n,signedIn:r}),s(il,{organisation:l,link:t}),!e.only_provider&&l.providers&&s("p",{class:"hint or",children:a("provider-or")}),!e.only_provider&&s(nw,{link:t,owner:e,profile:n,signedIn:r})]})}function nw({link:t,owner:{user:e,name:n},profile:r,signedIn:o}){let i=K();return s(z,{class:"screen-form",attempts:i,submit:l=>em(r,e,n,t,l("password")).then(o),children:[ze()&&s(O,{children:[s("button",{type:"button",class:"button",onClick:()=>i.attempt(()=>tm(r,e,n,t).then(o)),children:a("account-use-passkey")}),s("p",{class:"hint",children:a("account-fingerprint-face-or-screen")})]}),s("label",{children:[a("account-your-user-name"),s("input",{class:"field",name:"user",readOnly:!0,autocomplete:"username",value:e})]}),s("label",{children:[a("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"new-password"})]}),s("button",{type:"submit",class:"button",children:a("use-this-password")})]})}var mm="/console.html",ll=w(!1);function Ss({app:t}){let e=["syncing","live"].includes(t.state.value.status);return T(()=>{!e||!t.session.isAccount||vt(t.user).then(({role:n})=>ll.value=n!=="standard",()=>{})},[e]),ll.value?s("a",{class:"archive-link",href:mm,children:[s(x,{name:"shield",size:18})," ",a("console")]}):null}function pm(){return ll.value?s("a",{class:"button",href:`${mm}#invite`,children:[s(x,{name:"people",size:18})," ",a("invite-people")]}):null}function hm({app:t}){if(Oe.value===void 0)return null;let e=()=>{t.dialog.value="addDevice"};return s("section",{class:"banner offer","aria-label":a("moved-new-address"),children:[s("p",{children:a("moved-iris-moved-address-will",{address:Oe.value,advice:t.session.isAccount?a("moved-take-your-messages-along"):a("moved-open-new-sign-in")})}),t.session.isAccount&&s("button",{type:"button",class:"button",onClick:e,children:a("moved-move-to-new-address")})]})}function gm(){return Oe.value===void 0?s(Ps,{children:a("moved-if-passkey-does-not")}):s("p",{class:"moved",children:ce("moved-iris-has-moved-to",{address:s("a",{href:Vt(),children:Oe.value})})})}function Ps({children:t}){if(xi.value.length===0)return null;let e=xi.value.map((n,r)=>s(O,{children:[r>0&&a("or"),s("a",{href:`https://${n}`,target:"_blank",rel:"noreferrer",children:n})]},n));return s("p",{class:"moved",children:ce("moved-iris-new-address-open",{condition:t,addresses:e})})}function ym({app:t}){let{recovery:e}=t,n=e.account.value,[r,o]=g(),[i,l]=g(),{problem:c,attempt:u}=K();T(()=>u(()=>e.refresh()),[]);let d=async f=>o({id:f,canReplaceKey:await vm(t)});return s("section",{"aria-label":a("credentials-signing-in"),children:[s("h3",{children:a("credentials-signing-in")}),n&&s(um,{user:t.user,account:n}),n?.only_provider&&s("p",{class:"hint",children:a("credentials-only-open-messages")}),n?.passkeys.map((f,m)=>s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("credentials-passkey",{number:m+1})}),s("small",{children:V(n.passkey_labels?.[f]??f.slice(0,8))})]}),s(H,{icon:"compose",label:a("credentials-label-passkey",{number:m+1}),onClick:()=>l(f)}),s(H,{icon:"trash",label:a("credentials-remove-passkey",{number:m+1}),onClick:()=>u(()=>d(f))})]},f)),n&&ze()&&s("button",{type:"button",class:"row-button",onClick:()=>u(()=>e.addPasskey().then(()=>N(a("credentials-passkey-is-added")))),children:[s(x,{name:"plus"})," ",a("credentials-add-passkey")]}),s(ul,{app:t}),s(fe,{text:c}),i!==void 0&&s(rw,{app:t,id:i,close:()=>l(void 0)}),r&&s(ow,{app:t,...r,close:()=>o(void 0)})]})}async function vm({recovery:t,keys:e}){return await t.prepareChange()&&e.isOn&&t.wrapped.value.length>0}function cl({recovery:t}){let e=t.account.value?.password===!0;return t.isUnlockOnly.value?e?a("credentials-change-recovery-password"):a("credentials-choose-recovery-password"):e?a("credentials-change-password"):a("choose-password")}function ul({app:t}){let{recovery:e}=t,n=e.account.value,[r,o]=g(),{problem:i,attempt:l}=K(),c=n?.password===!0&&(t.session.isAccount||n.fresh_for_s>0);if(!n||e.isUnlockOnly.value&&!c&&!e.canChoosePassword.value)return null;let u=async()=>o({canReplaceKey:await vm(t)&&n.password});return s(O,{children:[s("button",{type:"button",class:"row-button",onClick:()=>l(u),children:[s(x,{name:"key"})," ",cl(t)]}),i!==""&&s(fe,{text:i}),r&&s(wr,{app:t,...r,close:()=>o(void 0)})]})}function wr({app:t,canReplaceKey:e,close:n}){let{recovery:r}=t,[o,i]=g(!1),l=r.isUnlockOnly.value,[c]=g(l&&r.way.value==="written_key"),[u]=g(t.session.isAccount&&(!l||r.account.value?.password)),d=async(f,m)=>{await r.setPassword(f,c?m:void 0),await wm(t,o,a("credentials-password-is-set")),n()};return s(J,{title:l?a("credentials-recovery-password"):a("credentials-new-password"),close:n,children:s(z,{attempts:K(),submit:f=>d(f("password"),f("current")),children:[l&&s("p",{class:"form-note",children:a("credentials-recovery-password-opens")}),u&&s("p",{class:"form-note",children:a("credentials-other-devices-signed-out")}),s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t.user}),s("label",{children:[a("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!0,autocomplete:"new-password"})]}),c&&s(wt,{label:a("recovery-your-recovery-key"),name:"current"}),e&&s(bm,{app:t,label:a("credentials-somebody-else-may-know"),on:o,set:i}),s("button",{type:"submit",class:"button",children:a("use-this-password")})]})})}function rw({app:t,id:e,close:n}){let r=o=>t.recovery.labelPasskey(e,o).then(n);return s(J,{title:a("credentials-passkey-label"),close:n,children:s(z,{attempts:K(),submit:o=>r(o("label")),children:[s("label",{children:[a("credentials-passkey-label-hint"),s("input",{class:"field",name:"label",required:!0,autofocus:!0,autocomplete:"off",maxLength:64,defaultValue:t.recovery.account.value?.passkey_labels?.[e]})]}),s("button",{type:"submit",class:"button",children:a("save")})]})})}function ow({app:t,canReplaceKey:e,id:n,close:r}){let[o,i]=g(!1),l=async()=>{await t.recovery.removePasskey(n),await wm(t,o,a("credentials-passkey-is-removed")),r()};return s(J,{title:a("credentials-remove-this-passkey"),close:r,children:s(z,{attempts:K(),submit:l,children:[s("p",{children:a("credentials-cannot-sign-in-any")}),e&&s(bm,{app:t,label:a("credentials-somebody-else-may-used"),on:o,set:i}),s("button",{type:"submit",class:"button button-danger",children:a("credentials-remove-passkey-text")})]})})}function bm({app:t,...e}){let n=t.recovery.isWritten.value?a("credentials-recovery-key-written-down"):"";return s(Q,{...e,hint:a("credentials-they-could-then-read",{written:n})})}async function wm(t,e,n){if(!e)return N(n);await t.run(()=>t.recovery.replaceExposedKey())||(t.dialog.value="replaceRecoveryKey"),t.panel.value="devices",N(a("credentials-if-do-not-know",{done:n}))}var sw=a("reauthentication-somebody-else-may-be");function xs(){return yt.value?s(iw,{...yt.value},yt.value.credentials?.join()):null}function iw({user:t,account:e,credentials:n,reason:r=sw,skip:o,answer:i}){let l=K(),c=k=>n?.includes(k)??!0,u=e.passkeys.filter(c),d=k=>j("reauthenticate",{user:t,...k}),f=async k=>i(await hs(t,k,!e.password_is_derived,d)),m=async()=>{let{passkey:k,proof:_}=await gr(u);i({..._,wrap:(await d({passkey:k})).wrap})},h=ze()&&u.length>0,p=e.password&&c(""),v=n===void 0?e.provider:void 0;return T(()=>v&&qf(t,()=>i("confirmed_by_provider")),[v,t,i]),s(J,{title:a("reauthentication-confirm-that-it-is"),close:()=>i("closed"),children:s(z,{attempts:l,submit:k=>f(k("password")),children:[s("p",{class:"form-note",children:r}),v&&s("button",{type:"button",class:"button",autofocus:!h&&!p,onClick:()=>l.attempt(()=>$f(t)),children:a("provider-confirm-with",{provider:v.name})}),h&&s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>l.attempt(m),children:[s(x,{name:"key",size:18})," ",a("reauthentication-confirm-with-passkey")]}),p&&s(O,{children:[s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),s("label",{children:[a("reauthentication-password-of",{user:t}),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!h,autocomplete:"current-password"})]}),s("button",{type:"submit",class:h?"button button-quiet":"button",children:a("reauthentication-confirm-with-password")})]}),!p&&!h&&!v&&s("p",{children:ce("reauthentication-needs-passkey-does-not",{advice:o===void 0&&a("reauthentication-use-another-browser-or")})}),o!==void 0&&s("button",{type:"button",class:"link",onClick:()=>i("skipped"),children:o})]})})}function Es({recovery:t}){return t.isWritten.value?t.wrapped.value.length>0?a("recovery-key-show-recovery-key"):a("replace-recovery-key"):a("make-recovery-key")}function _r(t){let{app:e,close:n}=t,r=K(),[o,i]=g(),[{needsPresentKey:l,isReplacing:c,endsPassword:u,isKeyLost:d,isNew:f}]=g(()=>aw(t)),m=async h=>i(await e.recovery.showKey({typed:l?h:void 0,isReplacing:c,endsPassword:u}));return s(J,{title:a("recovery-key-recovery-key"),close:n,isKept:o!==void 0||r.isBusy,children:o===void 0?s(z,{attempts:r,submit:h=>m(h("current")),children:[s("p",{class:"form-note",children:a("recovery-key-recovery-key-long-code")}),u&&s("p",{children:a("recovery-key-takes-place-password-for")}),c&&e.recovery.isWritten.value&&s("p",{children:a("recovery-key-key-now-stops-working")}),d&&s("p",{children:a("recovery-key-messages-stay-contacts-see")}),l&&s(wt,{label:a("recovery-key-your-present-recovery-key"),name:"current",autofocus:!0}),s("div",{class:"dialog-buttons",children:[l&&s("button",{type:"button",class:"link",onClick:()=>e.dialog.value="resetIdentity",children:a("recovery-key-i-have-lost-it")}),s("button",{type:"submit",class:"button",children:f?a("recovery-key-show-new-key"):a("recovery-key-show-key")})]})]}):s(lw,{text:o,close:n})})}function aw({app:{keys:t,recovery:e},isReplacing:n=!1,endsPassword:r=!1}){let o=e.wrapped.value,i=e.isKeyLost.value,l=t.hasRecoveryKey.value&&o.length===0&&!i,c=r||o.includes("")&&e.state.value?.allows_password===!1,u=n||l||c;return{needsPresentKey:l,isReplacing:u,endsPassword:c,isKeyLost:i,isNew:u||!e.isWritten.value}}function lw({text:t,close:e}){let n=()=>navigator.clipboard.writeText(t).then(()=>N(a("copied")),()=>N(a("recovery-key-browser-refuses-copy-select")));return s("div",{class:"form",children:[s("p",{class:"form-note",role:"alert",children:a("recovery-key-write-down-keep-apart")}),s("p",{class:"digits recovery-key",tabIndex:-1,ref:r=>r?.focus(),children:t}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>{n()},children:[s(x,{name:"copy",size:18})," ",a("recovery-key-copy")]}),s("button",{type:"button",class:"button",onClick:e,children:a("recovery-key-i-have-written-it")})]})]})}var cw=7*864e5;function wt({label:t,name:e,autofocus:n=!1}){return s("label",{children:[t,s("input",{class:"field",name:e,required:!0,autofocus:n,autocomplete:"off",autocapitalize:"characters",spellcheck:!1})]})}function As(t,e){return t.includes("")?t.length>1?a("recovery-your-password-or-passkey"):e.recovery.isUnlockOnly.value?a("recovery-your-recovery-password"):a("recovery-your-password"):a("recovery-your-passkey")}function km({app:t}){let{recovery:e}=t,[n,r]=g(!1),{attempt:o,problem:i}=K(),l=e.state.value;if(n)return s(wr,{app:t,canReplaceKey:!1,close:()=>r(!1)});let c=Date.now()-(t.preferences.value.recoveryPostponedAt??0)<cw;if(!l||!t.session.isAccount||!t.keys.isReady.value||e.pending.value!=="none"||c)return null;let u={label:a("make-recovery-key"),run:()=>t.dialog.value="recoveryKey"},d=(v,{label:k,run:_})=>s(_m,{app:t,text:v,children:[s("button",{type:"button",class:"button",onClick:()=>o(async()=>_()),children:k}),s(fe,{text:i})]});if(e.wrapped.value.includes("")&&!l.allows_password)return d(a("recovery-organisation-wants-recovery-key"),u);if(e.way.value!=="none")return null;let f=a("recovery-if-lose-devices-messages"),m=!t.keys.hasRecoveryKey.value||e.isKeyLost.value;if(m&&e.wrappable.value.length>0){let v=()=>e.setUp().then(()=>e.way.value==="sign_in"&&N(a("recovery-done-signing-in-now")));return d(a("recovery-give-once-signing-in",{danger:f,credential:As(e.wrappable.value,t)}),{label:a("recovery-protect-my-messages"),run:v})}let h=e.account.value,p=()=>e.prepareChange().then(()=>r(!0));if(h?.provider&&(h.only_provider||h.passkeys.length===0)){let v=(M,C)=>s("button",{type:"button",class:"button",onClick:()=>o(async()=>C()),children:M}),k=m&&h.passkeys.length===0&&ze(),_=m&&e.canChoosePassword.value;return s(_m,{app:t,text:a("provider-does-not-bring-back",{danger:f,provider:h.provider.name}),children:[k&&v(a("credentials-add-passkey"),()=>e.addPasskey()),_&&v(cl(t),p),!(k&&_)&&v(u.label,u.run),s(fe,{text:i})]})}return m&&e.canChoosePassword.value?d(a("recovery-passkey-cannot-bring-them",{danger:f}),{label:a("choose-password"),run:p}):d(a("recovery-recovery-key-brings-them",{danger:f}),u)}function _m({app:t,text:e,children:n}){let r=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({recoveryPostponedAt:Date.now()})};return s("section",{class:"banner offer","aria-label":a("recovery-protection-of-your-messages"),children:[s("p",{children:e}),n,s("button",{type:"button",class:"link",onClick:r,children:a("not-now")})]})}function Sm({app:t}){let{attempt:e,problem:n}=K(),r=t.recovery.state.value?.wrapped??[];return s(O,{children:[r.length>0&&s("button",{type:"button",class:"button",onClick:()=>e(()=>t.recovery.approve()),children:a("recovery-use",{credential:As(r,t)})}),s(fe,{text:n}),s(xs,{})]})}function Pm({app:t}){let{recovery:e}=t,[n,r]=g(),o=()=>r(void 0),i=e.wrapped.value,l=e.account.value,c=i.includes(""),u={sign_in:a(e.isUnlockOnly.value?"recovery-give-it-on-new":"recovery-sign-in-on-new",{credential:As(i,t)}),written_key:a("recovery-recovery-key-brings-messages"),none:a("recovery-messages-would-be-lost")};return s("section",{"aria-label":a("recovery"),children:[s("h3",{children:a("recovery-if-lose-all-devices")}),s("p",{class:"hint",children:u[e.way.value]}),l?.password&&(l.recovery?.allows_password||c)&&s(Q,{label:a("recovery-my-password-brings-my"),hint:a("recovery-whoever-learns-or-guesses"),on:c,set:d=>r(d?{protects:""}:"endsPassword")}),e.isUnlockOnly.value&&s(ul,{app:t}),e.wrappable.value.filter(d=>d!==""&&!i.includes(d)).map(d=>s("button",{type:"button",class:"row-button",onClick:()=>r({protects:d}),children:[s(x,{name:"plus"})," ",a("recovery-let-passkey-bring-my",{number:(l?.passkeys.indexOf(d)??0)+1})]},d)),s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(x,{name:"key"})," ",Es(t)]}),e.isWritten.value&&i.length>0&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="replaceRecoveryKey",children:[s(x,{name:"retry"})," ",a("replace-recovery-key")]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>t.dialog.value="resetIdentity",children:[s(x,{name:"retry"})," ",a("start-over-with-new")]}),n==="endsPassword"?s(_r,{app:t,close:o,endsPassword:!0}):n&&s(uw,{app:t,close:o,credential:n.protects})]})}function uw({app:t,close:e,credential:n}){let[r]=g(t.recovery.way.value==="written_key"),o=As([n],t),i=async l=>{await t.recovery.protect(n,r?l:void 0),N(a("recovery-done")),e()};return s(J,{title:a("recovery-let-bring-your-messages",{credential:o}),close:e,children:s(z,{attempts:K(),submit:l=>i(l("current")),children:[s("p",{class:"form-note",children:a(t.recovery.isUnlockOnly.value?"recovery-giving-it-then":"recovery-signing-in-with-then",{credential:o})}),r&&s(wt,{label:a("recovery-your-recovery-key"),name:"current",autofocus:!0}),s("button",{type:"submit",class:"button",children:a("recovery-turn-this-on")})]})})}function Cs({app:t,close:e}){let n=K(),[r]=g(t.keys.isReady.value);return s(J,{title:a("recovery-start-over-with-new"),close:e,children:s(z,{attempts:n,submit:()=>t.recovery.startOver().finally(()=>{t.keys.readDevices()}).then(e),children:[r?s("p",{children:a("recovery-messages-stay-other-devices")}):s("p",{children:ce("recovery-if-still-device-with",{warning:s("strong",{children:a("recovery-will-not-be-able")})})}),s("p",{class:"form-note",children:a("recovery-chats-groups-stay-contacts")}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button",autofocus:!0,disabled:n.isBusy,onClick:e,children:a("cancel")}),s("button",{type:"submit",class:"button button-danger",children:a("recovery-start-over")})]})]})})}function Os({app:t,close:e}){let{unsent:n,keys:r}=t,o=t.recovery.way.value,i=r.isReady.value&&o==="none";return s(tt,{title:a("signout-sign-out"),close:e,children:[s("div",{class:"form",children:[r.isReady.value&&s("p",{children:ce("signout-deletes-messages-here",{outlook:i?s("strong",{children:a("signout-without-recovery-key-will")}):a(o==="sign_in"?"signout-they-come-back-when":"signout-get-them-back-will")})}),n>0&&s("p",{children:a("signout-one-message-messages-not",{count:n,user:t.user})})]}),s("div",{class:"dialog-buttons",children:[i&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="recoveryKey",children:a("make-recovery-key")}),s("button",{type:"button",class:"button",onClick:e,children:a("signout-stay-signed-in")}),s("button",{type:"button",class:"button button-danger",onClick:()=>{t.signOut(!0)},children:a("signout-delete-and-sign-out")})]})]})}var dl=a("approval-new-device-can-read");function xm({app:t,status:e}){let n=()=>t.dialog.value="none";return s("main",{class:"screen approval","aria-label":a("approval-approval-of-this-browser"),children:[s("span",{class:"screen-icon",children:s(x,{name:"lock",size:36})}),e.status==="removed"?s(mw,{app:t,isReset:e.identity_reset}):s(dw,{app:t,status:e}),t.state.value.status==="connecting"&&s("p",{role:"status",children:a("approval-no-connection-server-trying")}),s(Sm,{app:t}),s(fw,{app:t,hasRecoveryKey:e.status==="removed"||e.has_recovery_key}),s("button",{type:"button",class:"link",onClick:()=>{t.signOut()},children:a("sign-out-of-this")}),s(Ss,{app:t}),t.dialog.value==="resetIdentity"?s(Cs,{app:t,close:n}):t.dialog.value==="signOut"?s(Os,{app:t,close:n}):s(wn,{})]})}function dw({app:t,status:e}){let{approvers:n,code:r}=e,[o,i]=g([]);T(()=>{t.iris.devices.list().then(c=>i(c.filter(({online:u})=>u)),()=>{})},[n.join()]);let l=o.filter(({device:c})=>n.includes(c)).map(({device:c,label:u})=>u??c);return n.length===0?s(O,{children:[s("h1",{children:a("approval-your-messages-are-locked")}),s("p",{children:a("approval-only-own-devices-can")}),s(Ps,{children:a("approval-to-get-your-messages")})]}):s(O,{children:[s("h1",{children:a("approval-approve-this-browser")}),s("p",{children:a("approval-only-devices-approved-can")}),s("p",{class:"digits approval-code",children:r}),s("p",{class:"hint",children:l.length>0?a("approval-iris-is-open-on",{devices:l.join(", ")}):a("approval-if-device-signed-out")}),s(Ps,{children:a("approval-to-type-code")})]})}function fw({app:t,hasRecoveryKey:e}){let n=K();return s("section",{class:"other-ways","aria-label":a("approval-without-another-device"),children:[s("h2",{children:a("approval-lost-your-other-devices")}),e&&s(z,{class:"screen-form",attempts:n,submit:r=>t.recovery.useWrittenKey(r("key")),children:[s(wt,{label:a("approval-recovery-key-if-written"),name:"key"}),s("button",{type:"submit",class:"button button-quiet",children:a("approval-use-recovery-key")})]}),s("p",{class:"hint",children:a("approval-otherwise-can-go-on",{key:e?"yes":"no"})}),s("button",{type:"button",class:"link",onClick:()=>t.dialog.value="resetIdentity",children:a("start-over-with-new")})]})}function mw({app:t,isReset:e}){let{attempt:n,problem:r}=K();return s(O,{children:[s("h1",{children:a("approval-browser-not-approved-any")}),s("p",{children:e?a("approval-somebody-chosen-start-over"):a("approval-removed-from-devices-so")}),s("button",{type:"button",class:"button",onClick:()=>n(()=>t.iris.encryption.requestApproval()),children:e?a("approval-me-ask-for-approval"):a("approval-ask-for-approval")}),s(fe,{text:r})]})}function Em({app:t}){let{asking:e,postponed:n}=t.keys,r=e.value.find(i=>!n.value.includes(i.device));if(!r||!t.keys.isReady.value||t.panel.value==="devices"||t.dialog.value==="addDevice")return null;let o=()=>t.run(()=>t.iris.encryption.refuse(r.device),a("approval-device-signed-out-if")).then(()=>t.keys.readDevices());return s("div",{class:"notice notice-approval",role:"alert",children:[s("div",{children:[s("strong",{children:a("approval-has-signed-in-as",{device:Xe(r)})}),s("p",{children:a("approval-if-type-code-shows")})]}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:a("approval-type-its-code")}),s("button",{type:"button",class:"link",onClick:()=>{o()},children:a("approval-refuse")}),s("button",{type:"button",class:"link",onClick:()=>n.value=[...n.value,r.device],children:a("approval-later")})]})}function Ts({app:t,close:e}){let n=K(),r=async o=>{await t.keys.newDevices.approve(o),e(),N(dl)};return s(J,{title:a("approval-approve-device"),close:e,children:s(z,{attempts:n,submit:o=>r(o("code")),children:[s("p",{class:"form-note",children:a("approval-new-device-shows-code")}),s(wt,{label:a("approval-code-on-new-device"),name:"code",autofocus:!0}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",children:a("approve")})})]})})}function Am({scanned:t,profile:e,signedIn:n}){let r=K(),o=async()=>{let i=await vs(e,t);Za(),await n(i)};return s("main",{class:"screen","aria-label":a("code-sign-in-with-code"),children:[s(ve,{size:64}),s("h1",{children:a("code-sign-in-as",{user:t.user})}),s("p",{children:a("code-go-on-only-if",{user:t.user})}),s(z,{class:"screen-form",attempts:r,submit:o,children:s("button",{type:"submit",class:"button",children:a("code-sign-in-on-this")})}),s("a",{class:"link",href:"/",onClick:Za,children:a("cancel")})]})}function fl({children:t,...e}){let[n,r]=g(!1);return s(O,{children:[n?s(pw,{...e}):t,s("button",{type:"button",class:"link other-way",onClick:()=>r(!n),children:n?a("code-use-passkey-or-password"):a("code-use-code-from-another")})]})}function pw({profile:t,signedIn:e,user:n=""}){let r=K();return s(z,{class:"screen-form",attempts:r,submit:i=>If(t,{user:i("user").trim(),code:i("code")}).then(e),children:[s("p",{children:a("code-on-device-on-which")}),s("label",{children:[a("user-name"),s("input",{class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[a("code-code-from-other-device"),s("input",{class:"field",name:"code",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:a("code-sign-in-with-code-text")})]})}var hw=8,gw=1e3,yw=100,vw=4,bw=/(?<![\p{L}\p{N}._@+-])@([\p{L}\p{M}\p{N}._@+-]{0,64})$/u;function Cm(t,e){let n=t.slice(0,e),r=bw.exec(n),o=n.split("`").length%2===0;return r&&!o?{start:r.index,typed:r[1]??""}:void 0}function Om(t,e){let n=he(e),r=o=>[o,...P(o).split(/[\s-]+/)].some(i=>he(i).startsWith(n));return t.filter(r).slice(0,hw)}function Tm(t){let e=he(t).replace(/^@/,""),n=o=>` ${he(o).replace(/[\s-]+/g," ")} `;return[...Ve.peek()].filter(([o,i])=>n(i).includes(n(e))&&!he(`@${o}`).includes(he(t))).slice(0,vw).map(([o])=>o)}async function Ms(t,e){let n=[],r;do{let{items:o,next:i}=await t.groups.roster(e,yw,r);n.push(...o.filter(({role:l})=>l!=="invited").map(({user:l})=>l)),r=i??void 0}while(r!==void 0&&n.length<gw);return n}function Is({user:t}){return ma(t)?s(O,{children:[" ",s("small",{class:"bot-mark",title:a("bot-mark-meaning"),children:a("bot-mark")})]}):null}function Mm({app:t,chat:e}){let n=ww(t,e),o=(e.user===void 0?n:[e.user]).map(i=>({user:i,name:P(i)})).filter(({user:i})=>i!==t.user&&ma(i)).map(({name:i})=>i);return o.length===0?null:s("p",{class:"bot-note",role:"note",children:[s(x,{name:"bot",size:16})," ",a("bot-reads-this-chat",{names:new Intl.ListFormat(pe()).format(o),count:o.length})]})}function ww(t,e){let[n,r]=g(),o=t.state.value.status==="live",i=e.standing.value==="gone";return T(()=>{if(!o||i||e.group===void 0)return;let l=!0;return Ms(t.iris,e.group).then(c=>l&&r({chat:e,users:c}),()=>{}),()=>{l=!1}},[e,o,i,e.lastChange.value]),n?.chat===e&&!i?n.users:[]}function Rs({app:t}){return t.isServerBusy.value?s("p",{class:"banner",role:"status",children:a("busy-server-busy-messages-will")}):null}function Im({user:t,can_agree:e,added:n=[],agreed_by:r},o){let i=P(t),l=[gt({name:"identity_changed",user:t},o)];return r===o?l.push(a("past-given-by-you",{name:i})):r!==void 0&&l.push(a("past-given",{by:P(r),person:t===o?"me":"other",name:i})),e&&l.push(a("past-make-sure",{name:i})),e&&n.length>0&&l.push(a("past-added",{name:i,names:fr(n),count:n.length})),l.join(" ")}function kn({at:t,after:e},n){let r=n.findIndex(({seq:o,sent_at:i})=>o===void 0||o>e&&i>t);return r<0?n.length:r}function Sn(t){return t.type==="unreadable"&&t.unreadable==="no_key"}function Rm(t,e,n){return Sn(e)&&t.keyChanges.value.some(r=>r.user===n&&kn(r,[e])>0)}function Ns(t,e){let n=t.keyChanges.value.findLast(({user:l})=>l===e);if(!n||!n.past_closed&&n.agreed_by===void 0)return 0;let{items:r}=t.timeline,o=r.slice(0,kn(n,r)),i=o.findIndex(l=>l.type==="message");return o.slice(0,i<0?void 0:i).findLastIndex(Sn)+1}var Nm=8;function kr(t,e){return t.keys.isOn&&e.isWritable&&(e.isEncrypted||!e.encryption.value?.allows_plain)}function _t(t,e,n){let r=e.isEncrypted||n.encrypted===!0||n.sending!==void 0;return n.type==="message"&&r&&kr(t,e)}function Pn(t,e,n){let r=e.keyChanges.value.some(o=>o.user===t.user&&kn(o,[n])>0);return _t(t,e,n)&&n.from===t.user&&!e.isPlain(n)&&!r}function Dm(t,e,n){let r=n.type==="message"&&n.from===t.user;return r&&t.keys.isOn&&n.encrypted===!0?!0:_t(t,e,n)&&(r||e.isAdmin)}async function Wt(t,e,n){await(n?t.iris.block(e):t.iris.unblock(e)),lr(e,n)}async function Ds(t,e,n,r){let o=ml(n,t.user),i=o.includes(r)?o.filter(l=>l!==r):[...o,r];if(i.length>Nm)return N(a("reaction-too-many",{count:Nm}));await t.run(()=>t.iris.react(e.with,n,i))&&ke(i.includes(r)?a("reaction-added",{emoji:r}):a("reaction-removed",{emoji:r}))}function ml({reactions:t},e){return t.filter(({users:n})=>n.includes(e)).map(({emoji:n})=>n)}async function Lm(t,e){let n=e.edit.value;n&&(e.edit.value=void 0,n.text!==n.item.text&&(await t.run(()=>t.iris.edit(e.with,n.item,n.text))||(e.edit.value??=n)))}async function jm(t,e,n,r,o){for(let i of r)await(n.file?Df(t,n,e,i,o):t.iris.send({...i.target,text:n.text})),o.throwIfAborted()}function xn(t){navigator.clipboard.writeText(t).then(()=>N(a("copied")),()=>N(a("message-not-copied")))}var _w=[320,200,100];function Bm({type:t}){return/^image\/(jpeg|png|webp|gif|avif|heic|heif|bmp)$/.test(t)}function Sr(t){return new Promise(e=>{let n=new Image,r=URL.createObjectURL(t),o=()=>{URL.revokeObjectURL(r);let i=n.naturalWidth*n.naturalHeight;e(i>0&&i<=5e7?{width:n.naturalWidth,height:n.naturalHeight}:void 0)};n.onload=o,n.onerror=o,n.src=r})}function Fm(){let t=new OffscreenCanvas(16,16).getContext("2d");if(!t)return!1;let e=new ImageData(16,16);return e.data.set(e.data.map((n,r)=>r%4===3?255:r*37%256)),t.putImageData(e,0,0),t.getImageData(0,0,16,16).data.every((n,r)=>Math.abs(n-(e.data[r]??0))<=2)}async function Um(t,e){let n=await createImageBitmap(t);try{let r=await kw(n),o=r?{thumbnail:r}:{};if(await pl(t))return{blob:t,name:e,width:n.width,height:n.height,...o};let i=t.type==="image/png"||t.type==="image/webp",l=Km(n,4096),c=await Wm(n,l,i?"image/png":"image/jpeg",.85),u=`${e.replace(/\.[^.]*$/,"")}.${i?"png":"jpg"}`;return{blob:c,name:u,...l,...o}}finally{n.close()}}async function pl(t){return await t.slice(0,4).text()==="GIF8"}async function kw(t){for(let e of _w){let n=await Wm(t,Km(t,e),"image/jpeg",.6);if(n.size<=16384)return n}}function Km({width:t,height:e},n){let r=Math.min(1,n/Math.max(t,e));return{width:Math.max(1,Math.round(t*r)),height:Math.max(1,Math.round(e*r))}}function Wm(t,{width:e,height:n},r,o){let i=new OffscreenCanvas(e,n),l=i.getContext("2d");if(!l)throw new Error("the browser gives no canvas");return r==="image/jpeg"&&(l.fillStyle="white",l.fillRect(0,0,e,n)),l.imageSmoothingQuality="high",l.drawImage(t,0,0,e,n),i.convertToBlob({type:r,quality:o})}var Ls=32,$m=/^(image|video)\/(?!svg|bmp|mp2t|.*icon)/,Ae=w(void 0),js=[],hl=0;async function $t(t,e,n){let r=hl,o=[];for(let l of n.slice(0,Ls))o.push(await Sw(t,l));if(hl!==r)return;let i=Ae.value?.chat===e?Ae.value.files:[];i.length+n.length>Ls&&N(a("files-too-many",{count:Ls})),o.length>0&&(Ae.value={chat:e,files:[...i,...o].slice(0,Ls)})}async function Sw(t,e){let n=Bm(e)&&await Sr(e)!==void 0,r={file:e,isPicture:n,isDrawn:n&&Fm(),cancellation:new AbortController};try{if(r.isDrawn&&!await pl(e))return r;let o=await t.iris.files.withoutMetadata(e);return o===e?{...r,keepsLocation:$m.test(e.type)}:{...r,cleaned:o}}catch(o){return{...r,keepsLocation:Be(o)!=="file_unreadable"||$m.test(e.type)}}}function qm(t){t.cancellation.abort(),Xm(t)}function gl(t){if(Ae.value?.chat===t){Ae.value=void 0,hl+=1;for(let{cancellation:e}of[...js].reverse())e.abort()}}async function Hm(t,e,n,r,o){let i=e.replyTo.value,l={text:r,...i&&{reply_to:i}},c=Ae.value?.files.filter(({file:u})=>u.size<=gn)??[];js=c;try{for(let u of c)await Pw(t,e,u,n,l)&&(Xm(u),l={text:""},e.takeReply(),t.toEnd(e),o())}finally{js===c&&(js=[])}}async function Pw(t,e,n,r,o){let i=n.cancellation.signal;if(i.aborted)return!1;try{let l=r?{blob:n.file}:await xw(n);await yr(t,{...e.target,...l,...o},i)}catch(l){if(!i.aborted)throw l}return!i.aborted}async function xw({file:t,isDrawn:e,cleaned:n=t}){return e?Um(n,t.name).catch(()=>{throw new U("file_undecodable",a("files-picture-undecodable",{name:t.name}))}):{blob:n}}function Xm(t){let e=Ae.value?.files.filter(n=>n!==t)??[];Ae.value=Ae.value&&e.length>0?{chat:Ae.value.chat,files:e}:void 0}function En(t){let e=zt(()=>t&&URL.createObjectURL(t),[t]);return T(()=>e===void 0?void 0:()=>URL.revokeObjectURL(e),[e]),e}function zm({app:t,chat:e}){let n=$(null),r=({currentTarget:o})=>{sn()&&o.form?.querySelector("textarea")?.focus(),$t(t,e,[...o.files??[]]),o.value=""};return s(O,{children:[s(H,{icon:"attach",label:a("files-attach"),onClick:()=>n.current?.click()}),s("input",{ref:n,type:"file",multiple:!0,hidden:!0,onChange:r})]})}function Gm({app:t,chat:e}){let n=ws.value.filter(r=>"to"in r?r.to===e.user:r.group===e.group);return s(O,{children:[n.length>0&&s("ul",{class:"uploads","aria-label":a("files-uploads"),children:n.map(r=>s(Ew,{app:t,upload:r},r.id))}),Ae.value?.chat===e&&s(Aw,{app:t,chat:e,files:Ae.value.files})]})}function Ew({app:t,upload:e}){let{id:n,name:r,done:o,size:i,state:l,error:c}=e,u=l==="waiting"?a("files-upload-waits"):a("files-progress",{done:De(o),size:De(i)});return s("li",{class:"upload",children:[s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:r}),l==="failed"?s("small",{role:"alert",class:"is-wrong",children:ge(c?.code??"")}):s("small",{children:u}),l!=="failed"&&s("progress",{value:o,max:Math.max(i,1),"aria-label":r})]}),l==="failed"&&s(H,{icon:"retry",label:a("try-again"),onClick:()=>{t.run(()=>t.iris.files.resume(n))}}),s(H,{icon:"close",label:a("files-cancel-upload",{name:r}),onClick:()=>{t.run(()=>t.iris.files.cancel(n))}})]})}function Aw({app:t,chat:e,files:n}){let[r,o]=g(!1),[i,l]=g(""),c=K(),u=n.some(({isDrawn:h,cleaned:p})=>h||p!==void 0),d=n.filter(({file:h,keepsLocation:p})=>p&&h.size<=gn).map(({file:h})=>V(h.name)),f=()=>gl(e);ue(()=>()=>gl(e),[e]);let m=()=>Hm(t,e,r,i.trim(),()=>l(""));return s(J,{title:a("files-send-to",{name:e.name.value}),close:f,isKept:!0,children:s(z,{attempts:c,submit:m,children:[s("ul",{class:`offered${n.length===1?" is-single":""}`,children:n.map(h=>s(Cw,{offered:h},h))}),n.length>1&&d.length>0&&s("p",{class:"hint is-wrong offered-warning",children:a("files-with-location",{names:d.join(", ")})}),s("input",{class:"field",dir:"auto",autofocus:!0,autocomplete:"off",maxLength:4e3,placeholder:a("files-caption"),"aria-label":a("files-caption"),value:i,onInput:h=>l(h.currentTarget.value),onPaste:h=>{$t(t,e,[...h.clipboardData?.files??[]])}}),n.some(({isPicture:h,isDrawn:p})=>h&&!p)&&s("p",{class:"hint",children:a("files-no-canvas")}),u&&s(Q,{label:a("files-as-file"),hint:a("files-as-file-hint"),on:r,set:o,disabled:c.isBusy}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:f,children:a("cancel")}),s("button",{type:"submit",class:"button",disabled:n.every(({file:h})=>h.size>gn),children:[c.isBusy&&s("span",{class:"spinner","aria-hidden":"true"})," ",a("files-send")]})]})]})})}function Cw({offered:t}){let{file:e,isPicture:n,keepsLocation:r}=t,o=e.size>gn,i=En(n?e:void 0),l=V(e.name);return s("li",{children:[i===void 0?s("span",{class:"file-icon",children:s(x,{name:"file"})}):s("img",{src:i,alt:""}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:l}),s("small",{children:De(e.size)}),(o||r)&&s("small",{role:"alert",class:"is-wrong",children:o?ge("file_too_large"):a("files-keeps-location")})]}),s(H,{icon:"close",label:a("files-leave-out",{name:l}),onClick:()=>qm(t)})]})}var Bs="mention-list";function Jm(t,e,n,r,o){let[i,l]=g(),[c,u]=g(),[d,f]=g(),m=Cm(n,r),h=m!==void 0;if(T(()=>{if(!h)return f(void 0);e.group!==void 0&&Ms(t.iris,e.group).then(l,()=>{})},[t,e,h]),!m||m.start===d)return{list:null,attributes:{},takeKey:()=>!1};let p=e.timeline.items.flatMap(({type:R,from:B})=>R==="message"?B:[]).reverse(),v=e.user===void 0?[...p.filter(R=>i?.includes(R)??!0),...i??[]]:[e.user],k=Om([...new Set(v)].filter(R=>R!==t.user),m.typed),_=Math.max(0,k.indexOf(c??"")),M=k[_];if(M===void 0)return{list:null,attributes:{},takeKey:()=>!1};let C=R=>o(m.start,`@${R} `),L=({key:R,shiftKey:B})=>{if(R==="ArrowDown"||R==="ArrowUp")u(k.at((_+(R==="ArrowDown"?1:-1))%k.length));else if((R==="Enter"||R==="Tab")&&!B)C(M);else if(R==="Escape")f(m.start);else return!1;return!0};return{list:s("div",{class:"completions",id:Bs,role:"listbox","aria-label":a("composer-mention"),children:k.map(R=>s("button",{type:"button",id:`${Bs}-${R}`,role:"option",tabIndex:-1,"aria-selected":R===M,onMouseDown:B=>B.preventDefault(),onClick:()=>C(R),children:[s(Z,{name:P(R),size:"s"}),s("span",{children:P(R)}),s("small",{children:["@",R]})]},R))}),takeKey:L,attributes:{"aria-autocomplete":"list","aria-controls":Bs,"aria-activedescendant":`${Bs}-${M}`}}}var Ow=160,Tw=.1,Vm=["👍","❤️","😂","😮","😢","🙏"],Fs;async function Ym(){if(Fs)return Fs;let t=await fetch(new URL(`emoji-${we()}.json`,import.meta.url)),{groups:e}=await t.json(),n=Iw(e.flatMap(({emoji:r})=>r));return Fs=e.map(({name:r,emoji:o})=>({name:r,emoji:o.filter(i=>!n.has(i[3])).map(Mw)})),Fs}function Zm(t,e){let n=he(e).split(/\s+/),r=t.flatMap(({emoji:i})=>i).filter(({character:i,words:l})=>i===e||n.every(c=>l.includes(c))),o=({name:i,words:l})=>` ${he(i)} `.includes(` ${n.join(" ")} `)?0:n.every(c=>` ${l}`.includes(` ${c}`))?1:2;return[0,1,2].flatMap(i=>r.filter(l=>o(l)===i)).slice(0,Ow)}function yl({character:t,tones:e},n){return e[n-1]??t}function Mw([t,e,n,r,...o]){return{character:t,name:e,tones:o,words:he(`${e} ${n}`)}}function Iw(t){let e=document.createElement("canvas").getContext("2d");if(!e)return new Set;e.font=`24px ${getComputedStyle(document.body).getPropertyValue("--font-emoji")}`;let n=e.measureText("😀").width,o=[...new Map(t.toReversed().map(([i,,,l])=>[l,i]))].filter(([,i])=>Math.abs(e.measureText(i).width-n)>n*Tw);return new Set(o.map(([i])=>i))}var Qm=8,Rw={ArrowLeft:-1,ArrowRight:1,ArrowUp:-Qm,ArrowDown:Qm},Nw=["✋","✋🏻","✋🏼","✋🏽","✋🏾","✋🏿"];function Us({app:t,pick:e}){let[n,r]=g(),[o,i]=g(""),[l,c]=g(0),u=$(null),d=$(null),f=$(!1);T(()=>{Ym().then(r,()=>r("failed"))},[]),ue(()=>{sn()&&d.current?.focus()},[]);let m=Array.isArray(n)?n:[],h=o.trim(),p=h===""?m[l]?.emoji??[]:Zm(m,h),v=t.preferences.value.skinTone??0,k=()=>[...u.current?.querySelectorAll(".emoji")??[]],_=R=>{R.key!=="Enter"&&R.key!=="ArrowDown"||(R.preventDefault(),f.current=n===void 0,k()[0]?.focus())};ue(()=>{n===void 0||!f.current||(f.current=!1,document.activeElement===d.current&&k()[0]?.focus())});let M=R=>{f.current=!1,i(R)},C=(R,B)=>{let E=Rw[R.key];E!==void 0&&(R.preventDefault(),(B+E<0?d.current:k()[Math.min(B+E,p.length-1)])?.focus())},L=R=>{i(""),c(R)},F=h===""?m[l]?.name:a("emoji-found",{count:p.length});return Array.isArray(n)||(F=n==="failed"?a("emoji-failed"):a("emoji-loading")),s("div",{class:"emoji-picker",children:[s("div",{class:"emoji-head",children:[s("input",{ref:d,type:"search",placeholder:a("emoji-search"),"aria-label":a("emoji-search"),value:o,onInput:R=>M(R.currentTarget.value),onKeyDown:_}),s("select",{"aria-label":a("emoji-tone"),title:a("emoji-tone"),value:v,onChange:R=>{t.prefer({skinTone:Number(R.currentTarget.value)})},children:Nw.map((R,B)=>s("option",{value:B,children:R},R))})]}),s("p",{class:"emoji-title",role:"status",children:F}),s("div",{class:"emoji-grid",ref:u,children:p.map((R,B)=>s("button",{type:"button",class:"emoji",tabIndex:B===0?0:-1,"aria-label":R.name,title:R.name,onClick:()=>e(yl(R,v)),onKeyDown:E=>C(E,B),children:yl(R,v)},R.character))},`${l} ${h}`),s("div",{class:"emoji-groups",children:m.map(({name:R,emoji:B},E)=>s("button",{type:"button","aria-label":R,title:R,"aria-pressed":h===""&&E===l,onClick:()=>L(E),children:B[0]?.character},R))})]})}var Dw=30*6e4,Lw=["audio/mp4;codecs=mp4a.40.2","audio/webm;codecs=opus","audio/mp4","audio/ogg;codecs=opus"];function ep(){return typeof MediaRecorder<"u"&&navigator.mediaDevices!==void 0}var Ks=class t{durationMs=w(0);isStopped=w(!1);#e;#t;static async start(){return new t(await navigator.mediaDevices.getUserMedia({audio:!0}))}constructor(e){let n=Lw.find(u=>MediaRecorder.isTypeSupported(u))??"",r=new MediaRecorder(e,{mimeType:n,audioBitsPerSecond:48e3}),o=[],i=performance.now(),l=()=>{this.durationMs.value=performance.now()-i,this.durationMs.value>=Dw&&r.state!=="inactive"&&r.stop()},c=setInterval(l,200);r.ondataavailable=({data:u})=>o.push(u),this.#e=r,this.#t=new Promise(u=>{r.onstop=()=>{clearInterval(c),l();for(let m of e.getTracks())m.stop();this.isStopped.value=!0;let[d=""]=(o[0]?.type||n).split(";"),f=`voice.${d==="audio/mp4"?"m4a":d.replace("audio/","")}`;u({blob:new Blob(o,{type:d}),name:f,duration_ms:Math.max(1,this.durationMs.value)})}}),r.start()}stop(){return this.#e.state!=="inactive"&&this.#e.stop(),this.#t}};function Ws(t){let e=Math.round(t/1e3);return`${Math.floor(e/60)}:${String(e%60).padStart(2,"0")}`}var bl=w(new Map);function tp(t,e){let n=[...bl.value].filter(([r])=>r!==t);bl.value=new Map(e?[...n,[t,e]]:n)}function np({app:t,chat:e}){let n=$(null),r=$(!1),o=bl.value.get(e),i=async()=>{if(r.current)return;r.current=!0;let u=await Ks.start().catch(()=>N(a("files-no-microphone")));r.current=!1,u&&(t.open.value!==e||!n.current)?await u.stop():u&&tp(e,u)},l=()=>tp(e,void 0),c=$(!1);return ue(()=>{c.current&&!o&&n.current?.form?.querySelector("textarea")?.focus(),c.current=o!==void 0},[o]),s(O,{children:[s("button",{ref:n,type:"button",class:"send","aria-label":a("files-record"),title:a("files-record"),disabled:!ep()||o!==void 0,onClick:()=>{i()},children:s(x,{name:"microphone"})}),o&&s(jw,{app:t,chat:e,recording:o,end:l})]})}function jw({app:t,chat:e,recording:n,end:r}){let o=$(null),[i,l]=g(!1),[c]=g(()=>new AbortController);T(()=>(o.current?.focus(),()=>{n.stop()}),[n]);let u=async()=>{if(i)return;l(!0);let m=e.replyTo.value;try{if(await yr(t,{...e.target,...await n.stop(),...m&&{reply_to:m}},c.signal),c.signal.aborted)return;e.takeReply(),t.toEnd(e),r()}catch(h){c.signal.aborted||N(re(h)),l(!1)}},d=()=>{c.abort(),r()},f=m=>{m.key==="Escape"&&(m.stopPropagation(),d())};return s("div",{class:"recording",role:"toolbar","aria-label":a("files-kind-voice"),onKeyDown:f,children:[s(H,{icon:"trash",label:a("files-discard-recording"),onClick:d}),s("span",{class:`recording-light${n.isStopped.value?"":" is-on"}`}),s("span",{role:"timer",children:Ws(n.durationMs.value)}),s("span",{class:"recording-state",children:a(n.isStopped.value?"files-recording-stopped":"files-recording")}),s("button",{ref:o,type:"button",class:"send","aria-label":a("files-send-recording"),title:a("files-send-recording"),onClick:()=>{u()},children:s(x,{name:"send"})})]})}var vl;function rp({app:t,chat:e,file:n,failed:r}){let o=$(null),[i,l]=g(void 0),[c,u]=g(!1),[d,f]=g(0),m=En(i),h=pn(n)!==void 0,p=n.duration_ms??0,v=()=>{h?hn(n):o.current?c?o.current.pause():o.current.play().catch(()=>{}):Bt(t,e,n).then(l,M=>(bs(M)?r:N)(re(M)))},k=({currentTarget:M})=>{vl!==M&&vl?.pause(),vl=M,u(!0)},_=({currentTarget:M})=>{o.current&&(o.current.currentTime=M.valueAsNumber)};return s("div",{class:"voice-note",children:[s("button",{type:"button",class:"file-icon","aria-label":a(h?"cancel":c?"files-pause":"files-play"),onClick:v,children:h?s("span",{class:"spinner","aria-hidden":"true"}):s(x,{name:c?"pause":"play"})}),s("input",{type:"range",step:p/2e4,max:p/1e3,value:d/1e3,disabled:m===void 0,"aria-label":a("files-position"),"aria-valuetext":Ws(d),onInput:_}),s("small",{children:Ws(d>0?d:p)}),m!==void 0&&s("audio",{ref:o,src:m,autoplay:!0,onPlay:k,onPause:()=>u(!1),onTimeUpdate:({currentTarget:M})=>f(M.ended?0:M.currentTime*1e3),onError:()=>r(a("files-cannot-play"))})]})}var wl=32768,Bw=4e3,Fw=168,op="composer-subject",Uw=new TextEncoder;function _l(){let t=document.querySelector(".composer textarea");return t?.focus(),t!==null}function sp({app:t,chat:e}){let n=$(null),r=$(void 0),[o,i]=g(0),l=t.tool.value==="emoji",c=y=>{y!==l&&(t.tool.value=y?"emoji":"none")},u=e.edit.value,d=u?.item??e.replyTo.value,f=u?.text??e.draft.value,m=f.length>wl/4?Uw.encode(f).length:0,h=m>wl,p=!u&&kr(t,e),v=f.trim()==="",k=!h&&(!v||u?.item.file!==void 0);ue(()=>{(d||sn())&&n.current?.focus(),u&&n.current?.setSelectionRange(f.length,f.length)},[d?.key,u===void 0]),ue(()=>{let y=n.current;y&&(y.style.height="auto",y.style.height=`${Math.min(y.scrollHeight,Fw)}px`)},[f]),T(()=>{let y=({target:I})=>{I.closest(".composer")||c(!1)};return document.addEventListener("pointerdown",y),()=>document.removeEventListener("pointerdown",y)},[l]);let _=y=>{clearTimeout(r.current),y&&(r.current=setTimeout(()=>_(!1),Bw)),t.iris.typing(e.target,y).catch(()=>{})},M=y=>{i(y.selectionStart),u?e.edit.value={...u,text:y.value}:t.setDraft(e,y.value)},C=(y,I)=>{let X=n.current;X&&(X.setRangeText(y,I??X.selectionStart,X.selectionEnd,"end"),X.focus(),M(X))},L=Jm(t,e,f,o,(y,I)=>C(I,y)),F=()=>{k&&(_(!1),c(!1),u?Lm(t,e):t.send(e,f),n.current?.focus())},R=()=>{(u?e.edit:e.replyTo).value=void 0},B=()=>{let y=e.timeline.items.findLast(I=>Pn(t,e,I));return y?.type!=="message"||e.timeline.state.value.has_newer?!1:(e.beginEdit(y),!0)},E=y=>{if(L.takeKey(y))return!0;let{key:I,shiftKey:X,ctrlKey:te,metaKey:be,altKey:ng}=y;if(I==="ArrowUp"&&ng)return Kw();if(I==="ArrowUp"&&f===""&&!d)return B();let Fl=I==="Enter"&&(t.preferences.value.sendWithEnter?!X:te||be);return Fl&&F(),Fl},W=y=>{y.key!=="Escape"||!(l||d)||y.target.closest("dialog")||(y.stopPropagation(),l?c(!1):R(),n.current?.focus())},S=y=>{let I=[...y.clipboardData?.files??[]];I.length===0||!p||y.clipboardData?.types.includes("text/rtf")||(y.preventDefault(),$t(t,e,I))};return s("div",{class:"composer",onKeyDown:W,children:[s(Gm,{app:t,chat:e}),l&&s("div",{class:"composer-popup",role:"dialog","aria-label":a("composer-emoji"),children:s(Us,{app:t,pick:C})}),L.list,s("form",{class:"composer-box",onSubmit:y=>{y.preventDefault(),F()},children:[d&&s("div",{class:"composer-subject",children:[s("div",{id:op,class:`quote ink-${u?0:Ut(d.from)}`,children:[s("span",{class:"quote-name",children:[s(x,{name:u?"compose":"reply",size:14})," ",u?a("composer-editing"):d.from===t.user?a("composer-replying-to-self"):a("composer-replying",{name:P(d.from)})]}),s("span",{class:"quote-text",dir:"auto",children:le(d,t.user)})]}),s(H,{icon:"close",label:u?a("composer-cancel-edit"):a("composer-cancel-reply"),onClick:R})]}),p&&s(zm,{app:t,chat:e}),s("button",{type:"button",class:"icon-button","aria-label":a("composer-emoji"),title:a("composer-emoji"),"aria-expanded":l,onClick:()=>c(!l),children:s(x,{name:"smile"})}),s("textarea",{ref:n,rows:1,dir:"auto",placeholder:a("composer-placeholder"),"aria-label":a("composer-label",{name:e.name.value}),"aria-describedby":d&&op,...L.attributes,value:f,onKeyDown:y=>{E(y)&&(y.preventDefault(),y.stopPropagation())},onKeyUp:y=>i(y.currentTarget.selectionStart),onClick:y=>i(y.currentTarget.selectionStart),onPaste:S,onInput:({currentTarget:y})=>{M(y),u||_(y.value!=="")}}),m>0&&s("span",{class:`composer-count${h?" is-over":""}`,children:(wl-m).toLocaleString(pe())}),v&&p?s(np,{app:t,chat:e}):s("button",{type:"submit",class:"send","aria-label":u?a("save"):a("composer-send"),title:u?a("save"):a("composer-send"),disabled:!k,children:s(x,{name:u?"check":"send"})})]})]})}function Kw(){let t=[...document.querySelectorAll(".timeline article")].at(-1);return t?.focus(),t!==void 0}function ip({app:t,chat:e}){let[n,r]=g(0);return T(()=>{let o=l=>{l.dataTransfer?.types.includes("Files")&&(l.preventDefault(),l.type==="dragenter"&&r(c=>c+1),l.type==="dragleave"&&r(c=>Math.max(0,c-1)),l.type==="drop"&&(r(0),$t(t,e,[...l.dataTransfer.files])))},i=new AbortController;for(let l of["dragenter","dragover","dragleave","drop"])addEventListener(l,o,{signal:i.signal});return()=>i.abort()},[t,e]),n===0?null:s("div",{class:"drop-zone",children:[s(x,{name:"download",size:36}),s("p",{children:a("chat-drop",{name:e.name.value})})]})}function ap(){return s("details",{class:"limits-of-encryption",children:[s("summary",{children:a("limits-what-encryption-does-not")}),s("section",{"aria-label":a("limits-what-server-still-sees"),children:[s("h3",{children:a("limits-what-server-still-sees")}),s("ul",{class:"facts",children:[s("li",{children:a("limits-who-talks-whom-when")}),s("li",{children:a("limits-roughly-how-long-each")}),s("li",{children:a("limits-names-descriptions-groups-their")}),s("li",{children:a("limits-name-names-devices")}),s("li",{children:a("limits-what-received-read")}),s("li",{children:a("limits-when-online-or-typing")}),s("li",{children:a("limits-your-network-addresses")})]}),s("p",{class:"hint",children:a("limits-does-not-see-what")})]}),s("section",{"aria-label":a("limits-your-devices-and-your"),children:[s("h3",{children:a("limits-your-devices-and-your")}),s("p",{class:"hint",children:a("limits-anybody-who-one-devices")})]}),s("section",{"aria-label":a("limits-administrator"),children:[s("h3",{children:a("limits-administrator")}),s("p",{class:"hint",children:a("limits-administrator-takes-over")})]}),s("section",{"aria-label":a("limits-dishonest-server"),children:[s("h3",{children:a("limits-dishonest-server")}),s("ul",{class:"facts",children:[s("li",{children:a("limits-could-pretend-be-somebody")}),s("li",{children:a("limits-could-hold-back-messages")}),s("li",{children:a("limits-could-hide-member-or")}),s("li",{children:a("limits-could-deliver-changed-version")})]})]}),s("section",{"aria-label":a("limits-also-good-to-know"),children:[s("h3",{children:a("limits-also-good-to-know")}),s("ul",{class:"facts",children:[s("li",{children:a("limits-reader-can-prove-others")}),s("li",{children:a("limits-protection-from-future-quantum")}),s("li",{children:a("limits-no-independent-experts-reviewed")})]})]})]})}var Ww=150;function Pr(t,e){let n=t.trim(),[r,o]=g();T(()=>{if(!ft()||n==="")return;let h=!0,p=k=>h&&o({wanted:n,users:k}),v=setTimeout(()=>{Ed(n).then(p,()=>p(void 0))},Ww);return()=>{h=!1,clearTimeout(v)}},[n]);let i=r?.wanted===n,l=i?r.users:void 0,c=h=>[h,P(h)].some(p=>Dt(p).includes(Dt(n))),u=[...new Set([...e.filter(c),...l??[]])],d=Ta(t,[...new Set([...e,...u])]);if(!ft()||d.is!=="unknown"&&d.is!=="invalid")return{typed:d,matches:u};if(!i)return{typed:{is:"searching"},matches:u};if(!l)return{typed:d,matches:u};let[f,m]=u;return f===void 0?{typed:{is:"nobody"},matches:u}:{typed:m===void 0?{is:"known",user:f}:{is:"ambiguous",users:u},matches:u}}function xr(t,e,n){let[r,o]=g(),i=Ar(e);return T(()=>{r===void 0||r===t&&e.is==="searching"||(o(void 0),!(r!==t||i===void 0)&&[i,P(i)].some(l=>Dt(l)===Dt(t.trim()))&&n(i))}),()=>{e.is==="searching"?o(t):i!==void 0&&n(i)}}function Se({user:t}){let e=P(t);return s("span",{children:[s("bdi",{children:e}),e!==t&&s("small",{class:"hint",children:[" ",t]}),s(Is,{user:t})]})}function Er({id:t,typed:e}){let n=e.is==="invalid"||e.is==="nobody"||e.is==="ambiguous"&&!ft(),r=e.is==="known"?a("names-found",{name:P(e.user)}):a("names-type-first-letters-of");return s("p",{id:t,class:`hint${n?" is-wrong":""}`,role:"status",children:ft()&&(e.is==="known"||e.is==="nothing")?r:qo(e)})}function Ar(t){return t.is==="known"||t.is==="unknown"?t.user:void 0}function $s({app:t}){return s("button",{type:"button",class:"button",onClick:()=>{t.dialog.value="turnOnEncryption"},children:a("turn-on-encryption")})}function lp({app:t}){if(t.keys.isOn||t.preferences.value.wasOfferedEncryption)return null;let e=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({wasOfferedEncryption:!0})};return s("section",{class:"banner offer","aria-label":a("plain-offer-of-encryption"),children:[s("p",{children:a("plain-iris-can-now-encrypt")}),s($s,{app:t}),s("button",{type:"button",class:"link",onClick:e,children:a("not-now")})]})}function cp({app:t,chat:e}){if(t.keys.isOn)return null;let n=e.newest.value?.item;return!e.waiting.value.some(({failed:o})=>o?.name==="encryption_required")&&n?.type!=="unreadable"?null:s("div",{class:"composer-note",role:"status",children:[s("p",{children:a("plain-chat-encrypted-read-write")}),s($s,{app:t})]})}function up({app:t,close:e}){return s(tt,{title:a("plain-turn-on-encryption"),close:e,children:[s("div",{class:"form",children:[s("p",{children:a("plain-only-people-in-chat")}),s("p",{children:a("plain-colleagues-who-not-turned")}),s("p",{children:a("plain-then-do-same-on")})]}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:e,children:a("not-now")}),s("button",{type:"button",class:"button",onClick:()=>{t.turnOnEncryption()},children:a("plain-turn-on")})]})]})}var $w=100;function dp(t,e){let n=e.encryption.value,r=i=>({icon:"unlocked",title:a("lock-not-encrypted"),text:i});if(!t.keys.isOn)return r(a("lock-encryption-off-in-browser"));if(!n)return{icon:"shield",title:a("encryption"),text:a("lock-iris-cannot-look-up")};if(e.isEncrypted)return{icon:"lock",title:a("lock-encrypted-end-to-end"),text:a("lock-messages-locked-on-sender")};if(n.allows_plain)return r(a("lock-chose-write-without-encryption"));let o=qw(t,e);return e.timeline.items.some(i=>e.isPlain(i))?r(a("lock-whoever-runs-server-can",{next:o??a("lock-next-one-turns-encryption")})):o?{icon:"shield",title:a("lock-waiting-to-encrypt"),text:o}:{icon:"lock",title:a("lock-encrypted-from-first-message"),text:a("lock-what-write-locked-on")}}function qw(t,e){return t.keys.isServerOld?a("lock-server-too-old-encrypt"):e.shutOut.length>0?a("lock-your-messages-wait-until",{reason:mn(e.shutOut)}):void 0}function fp({app:t,chat:e}){let n=e.encryption.value,r=n!==void 0&&n.encrypted_from!==null&&n.without_keys.length===0&&e.awaited.length===0,o=[e,t.keys.changed.value,t.state.value.status==="live",r?0:e.lastSeq.value];T(()=>{t.keys.readConversation(e)},o);let{icon:i,title:l}=dp(t,e),c=()=>t.panel.value=t.panel.value==="encryption"?"none":"encryption";return i!=="unlocked"||!t.keys.isOn?s(H,{icon:i,label:l,class:"lock",onClick:c}):s("button",{type:"button",class:"lock lock-open",onClick:c,children:[s(x,{name:i,size:16})," ",l]})}function mp({app:t,chat:e,close:n}){let{icon:r,title:o,text:i}=dp(t,e);return T(()=>{t.keys.readConversation(e)},[e,e.timeline.items,e.waiting.value]),s(Kt,{title:a("encryption"),close:n,children:[s("div",{class:"person-big",children:[s("span",{class:"screen-icon",children:s(x,{name:r,size:36})}),s("h3",{children:o}),s("p",{class:"hint",children:i}),!t.keys.isOn&&s($s,{app:t})]}),t.keys.isOn&&s(Hw,{app:t,chat:e})]})}function Hw({app:t,chat:e}){let n=e.encryption.value;return s(O,{children:[n&&s(Xw,{app:t,chat:e,state:n}),n?.confirmed_by&&s("section",{"aria-label":a("members"),children:[s("h3",{children:a("lock-members-first-seen-from",{name:P(n.confirmed_by)})}),s("p",{class:"hint",children:a("lock-browser-learned-from-them")})]}),s("section",{"aria-label":a("lock-safety-numbers"),children:[s("h3",{children:a("lock-safety-numbers")}),s("p",{class:"hint",children:a("lock-do-not-do-be")}),e.user===void 0?s(Vw,{app:t,chat:e}):e.user!==t.user&&s(kl,{app:t,user:e.user})]}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(x,{name:"devices"})," ",a("lock-your-devices-and-recovery")]}),s(ap,{})]})}function Xw({app:t,chat:e,state:n}){let{undecrypted:r,without_keys:o,not_admitted:i,unconfirmed:l}=n,{encryption:c}=t.iris,u=o.filter(d=>!e.awaited.includes(d));return s(O,{children:[t.keys.offersPlainText(e)&&s(Q,{label:a("lock-write-without-encryption"),hint:a("lock-whoever-runs-server-can-read"),on:n.allows_plain,set:d=>{t.keys.change(()=>c.allowPlain(e.with,d))}}),s(Gw,{app:t,chat:e,users:l}),e.isGroup&&zw(t,e).map(d=>s("section",{"aria-label":a("lock-is-this-still",{name:P(d)}),children:[s("h3",{children:a("lock-is-this-still",{name:P(d)})}),s(kl,{app:t,user:d})]},d)),r>0&&s("p",{class:"hint",children:a("lock-one-message-messages-not",{count:r})}),e.awaited.length>0&&s("section",{"aria-label":a("invited-not-here-yet"),children:[s("h3",{children:a("invited-not-here-yet")}),s("p",{class:"hint",children:Qo(e.awaited)})]}),u.length>0&&s("section",{"aria-label":a("cannot-read-yet"),children:[s("h3",{children:a("cannot-read-yet")}),s("p",{class:"hint",children:es(u)})]}),s(Jw,{app:t,chat:e,users:i})]})}function zw(t,e){let n=e.waiting.value.map(({number:r})=>t.keys.waits.value.get(r));return[...new Set(n.flatMap(r=>r?.name==="identity_changed"&&r.user?[r.user]:[]))]}function Gw({app:t,chat:e,users:n}){let[r]=n;return r===void 0?null:s("section",{"aria-label":a("lock-who-will-read-your"),children:[s("h3",{children:a("lock-who-will-read-your")}),s("p",{class:"hint",children:a("lock-messages-here-wait-until")}),s("ul",{children:n.map(o=>s("li",{class:"member",children:s("span",{class:"member-name",children:s(Se,{user:o})})},o))}),s("button",{type:"button",class:"button",onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),a("lock-admitted"))},children:n.length===1?a("lock-admit",{name:P(r)}):a("lock-admit-all",{count:n.length})})]})}function Jw({app:t,chat:e,users:n}){return n.length===0?null:s("section",{"aria-label":a("lock-not-admitted"),children:[s("h3",{children:a("lock-not-admitted")}),s("p",{class:"hint",children:a("lock-server-lists-these-people")}),s("ul",{children:n.map(r=>s("li",{class:"member",children:[s("span",{class:"member-name",children:s(Se,{user:r})}),s("button",{type:"button",class:"button button-quiet","aria-label":a("lock-admit",{name:P(r)}),onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),a("lock-admitted"))},children:a("lock-admit-text")})]},r))})]})}function Vw({app:t,chat:e}){let[n,r]=g([]),[o,i]=g(null),[l,c]=g(),u=d=>t.run(async()=>{let f=await t.iris.groups.roster(e.group??"",$w,d),m=f.items.map(({user:h})=>h).filter(h=>h!==t.user);r(d===void 0?m:[...n,...m]),i(f.next)});return T(()=>{e.standing.value==="member"&&u()},[e]),s(O,{children:[s("ul",{children:n.map(d=>s("li",{children:[s("button",{type:"button",class:"row-button disclosure","aria-expanded":l===d,onClick:()=>c(l===d?void 0:d),children:[s("span",{class:"member-name",children:s(Se,{user:d})}),s(x,{name:"down",size:18})]}),l===d&&s(kl,{app:t,user:d})]},d))}),o!==null&&s("button",{type:"button",class:"link",onClick:()=>{u(o)},children:a("show-more")})]})}function kl({app:t,user:e}){let[n,r]=g(),{encryption:o}=t.iris;return T(()=>{o.contact(e).catch(re).then(r)},[e,t.keys.changed.value]),n===void 0?s("span",{class:"skeleton skeleton-block",role:"status","aria-label":a("lock-loading-safety-number")}):typeof n=="string"?s("p",{class:"hint safety-missing",children:n}):s("div",{children:[s("p",{class:"digits safety-number",children:n.safety_number}),n.trust==="changed"&&s("p",{class:"hint",children:ce("lock-number-new-because-keys",{name:P(e),advice:n.blocks_sending&&a("lock-ask-them-in-person")})}),n.blocks_sending&&s("button",{type:"button",class:"button",onClick:()=>{t.keys.accept(e)},children:a("lock-accept")}),s(Q,{label:a("lock-mark-as-compared"),hint:a("lock-if-number-ever-changes"),on:n.trust==="compared",set:i=>{t.keys.change(()=>o.setCompared(n,i))}}),s("p",{class:"hint devices-of",children:a("lock-devices-of",{name:P(e),devices:n.devices.join(", ")||a("lock-no-devices")})})]})}var pp=24,hp=120;function Sl(t,e){let n=t.map(he),r=he(e.replace(/\s+/g," ")),o=n.join("").indexOf(r);if(o<0)return;let i=n.flatMap((u,d)=>Array.from({length:u.length},()=>d)),l=i[o]??0,c=Math.max((i[o+r.length-1]??0)+1,i[o+r.length]??t.length);return[l,c]}function gp(t,e){let n=[...t.replace(/\s+/g," ")],r=Sl(n,e);if(!r)return{before:"",match:"",after:n.slice(0,hp).join("")};let[o,i]=r,l=n.slice(Math.max(0,o-pp),o).join("");return{before:o>pp?`…${l.replace(/^\S* /,"")}`:l,match:n.slice(o,i).join(""),after:n.slice(i,i+hp).join("")}}var An=200,Yw=150,Zw=3e3,qs=class{results=w({hits:[],isRunning:!0,since:null});#e;#t;#n;#r;#o;#s=!1;#i=new Set;#a=!1;#l=!1;constructor(e,n,r,o){this.#e=e,this.#t=()=>Qw(e,n,r),this.#n=o,this.#r=[e.onNotice("fetching",()=>this.results.value.hits.length<An&&this.#d()),e.onNotice("timeline_changed",({conversation:i,keys:l,gone:c})=>{let u=new Set([...l,...c]);this.#i.add(i),this.#u(({item:d})=>d.conversation===i&&u.has(d.key))}),e.onNotice("timeline_stale",()=>{this.#a=!0,this.#u(()=>!0)})],this.#o=setTimeout(()=>{this.#m()},Yw)}close(){this.#l=!0,clearTimeout(this.#o);for(let e of this.#r)e()}#u(e){let n=this.results.value.hits.filter(e);(async()=>{for(let o of n)this.#l||await this.#c(o)})().catch(this.#n)}async#c(e){let{key:n}=e.item,{items:r}=await this.#e.items("with"in e?{with:e.with}:{group:e.group},{around:n,limit:1}),o=r.find(l=>l.key===n&&l.type===e.item.type),i=this.results.value.hits.flatMap(l=>yp(l,e)?o?{...l,item:o}:[]:l);this.results.value={...this.results.value,hits:i}}#d(){this.#s=!0,this.#o??=setTimeout(()=>{this.#m()},Zw)}async#m(){let{isRunning:e}=this.results.value,n={hits:[],isRunning:e,since:null};this.#s=!1,this.#a=!1,this.#i.clear();try{for await(let{hits:r,since:o}of this.#t()){if(this.#l)return;n={hits:e_((e?this.results.value:n).hits,r),isRunning:e,since:o},e&&(this.results.value=n)}}catch(r){this.#n(r)}this.results.value={...n,isRunning:!1},this.#u(({item:r})=>this.#a||this.#i.has(r.conversation)),this.#o=void 0,this.#s&&!this.#l&&this.#d()}};async function*Qw(t,e,n){let r={limit:An,...n&&{place:n}};yield*t.search(e,r);for(let o of Tm(e))for await(let{hits:i,since:l}of t.search(`@${o}`,r))yield{hits:i.filter(({item:c})=>c.type==="message"&&c.mentions.includes(o)),since:l}}function e_(t,e){let n=e.filter(r=>!t.some(o=>yp(o,r)));return[...t,...n].sort((r,o)=>o.item.sent_at-r.item.sent_at).slice(0,An)}function yp({item:t},{item:e}){return t.conversation===e.conversation&&t.key===e.key}var vp="match";function bp(t){T(()=>{let e=document.querySelector(".is-found .bubble-text"),n=e&&t!==""&&"highlights"in CSS?t_(e,t):void 0;if(n)return CSS.highlights.set(vp,new Highlight(n)),()=>{CSS.highlights.delete(vp)}})}function t_(t,e){let n=[],r=document.createTreeWalker(t,NodeFilter.SHOW_TEXT);for(let d=r.nextNode();d;d=r.nextNode()){let f=0;for(let m of d.textContent??"")n.push({character:m,node:d,offset:f}),f+=m.length}let[o,i]=Sl(n.map(({character:d})=>d),e)??[0,0],l=n[o],c=n[i-1];if(!l||!c)return;let u=new Range;return u.setStart(l.node,l.offset),u.setEnd(c.node,c.offset+c.character.length),u}function Pl(t,e,n){let[r,o]=g();if(T(()=>{if(e==="")return o(void 0);let i=n?.with,l=new qs(t.iris,e,i,c=>N(re(c)));return o({text:e,search:l}),()=>l.close()},[t,n,e]),e!=="")return r?.text===e?r.search.results.value:{hits:[],isRunning:!0,since:null}}function wp({hits:t,isRunning:e,since:n}){return t.length>=An?a("search-newest-only",{count:An}):e||n===null?"":a("search-since",{time:ye(n)})}function _p({app:t,chat:e,close:n}){let r=$(null),[o,i]=g(""),[l,c]=g(),u=Pl(t,o.trim(),e),d=u?.hits??[],f=Math.max(0,d.findIndex(({item:_})=>_.key===l)),m=d[f]?.item.key;ue(()=>r.current?.focus(),[]),T(()=>{m!==void 0&&e.timeline.go({to:"item",item:m,takesFocus:!1})},[e,m]),bp(e.timeline.move.value?"":o.trim());let h=_=>c(d.at((f+_)%d.length)?.item.key),p=_=>{_.key==="Enter"&&h(_.shiftKey?-1:1),_.key==="Escape"&&(_.stopPropagation(),n(),m!==void 0&&e.timeline.go({to:"item",item:m,takesFocus:!0}))},v=_=>{i(_),c(void 0)},k=u?wp(u):"";return s("search",{class:"find",children:[s(x,{name:"search",size:17}),s("input",{ref:r,type:"search",placeholder:a("search-in-chat"),"aria-label":a("search-text"),value:o,onInput:_=>v(_.currentTarget.value),onKeyDown:p}),u?.isRunning&&s("span",{class:"spinner","aria-hidden":"true"}),s("span",{class:"find-count",role:"status",children:d.length>0?a("search-position",{at:f+1,count:d.length}):u&&!u.isRunning&&a("search-none")}),s(H,{icon:"down",label:a("search-older"),class:"turned",disabled:d.length===0,onClick:()=>h(1)}),s(H,{icon:"down",label:a("search-newer"),disabled:d.length===0,onClick:()=>h(-1)}),s(H,{icon:"close",label:a("search-end"),onClick:n}),k&&s("p",{class:"find-reach",children:k})]})}function kp({app:t,text:e,results:n,hasChats:r}){let{hits:o,isRunning:i}=n,l=!i&&o.length===0&&!r;return s(O,{children:[o.length>0&&s("section",{class:"hits","aria-label":a("search-messages"),children:[s("h3",{children:a("search-messages")}),s("ul",{children:o.map(c=>s(n_,{app:t,hit:c,text:e},`${c.item.conversation} ${c.item.key}`))})]}),s("div",{class:"hits-note",role:"status",children:[i&&s("p",{children:a("search-running")}),l&&s("p",{children:a("search-nothing",{text:e})}),!i&&o.length>0&&s("p",{class:"only-heard",children:a("search-count",{count:o.length})}),s("p",{children:wp(n)})]})]})}function n_({app:t,hit:e,text:n}){let{item:r}=e,o=t.chatAt(e),{before:i,match:l,after:c}=gp(le(r,t.user),n);return s("li",{children:s("button",{type:"button",class:"hit",onClick:({detail:d})=>{t.openChat(o),o.timeline.go({to:"item",item:r.key,takesFocus:d===0})},children:[s(Z,{name:o.name.value,size:"s",group:o.isGroup}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:o.name.value}),s("time",{class:"chat-row-time",children:et(r.sent_at)})]}),s("span",{class:"hit-text",children:[(o.isGroup||r.from===t.user)&&`${r.from===t.user?a("message-you"):P(r.from)}: `,s("bdi",{children:[i,l&&s("mark",{children:l}),c]})]})]})]})})}function Pp(t,e,n){let r=new Map;for(let{at:o,...i}of[...r_(t),...s_(t,n),...o_(t,n),...i_(t,e,n),...a_(t)])r.set(o,[...r.get(o)??[],i]);return r}function r_(t){if(!t.isEncrypted)return[];let{items:e}=t.timeline,n=[],r=e.findLastIndex(o=>t.isPlain(o));return r>=0&&n.push({at:r+1,text:a("chat-plain-text-ends"),isAlarm:!1}),t.shutOut.length>0&&n.push({at:e.length,text:mn(t.shutOut),isAlarm:!1}),n}function o_(t,e){let{items:n,has_older:r}=t.timeline.state.value;return t.keyChanges.value.flatMap(o=>{let i={at:kn(o,n),text:Im(o,e),isAlarm:!1};return i.at===0&&n.length>0&&r?[]:[o.can_agree?{...i,button:a("past-give",{name:P(o.user)}),agreesTo:o.user}:i]})}function s_(t,e){let{awaited:n,isEncrypted:r,shutOut:o}=t,l=(r?t.encryption.value?.without_keys??[]:[]).filter(c=>!n.includes(c)&&!o.includes(c));return[...Sp(t,e,n,Qo),...Sp(t,e,l,es)]}function Sp(t,e,n,r){if(n.length===0)return[];let{items:o}=t.timeline,i=o.findLastIndex(c=>c.type==="change"&&n.includes(c.user)),l=o.findIndex((c,u)=>u>i&&c.type==="message"&&c.from===e);return l<0&&t.isGroup?[]:[{at:l<0?o.length:l,text:r(n),isAlarm:!1}]}function i_(t,e,n){let{items:r,has_older:o}=t.timeline.state.value;return e.filter(i=>l_(i,t)).flatMap(i=>{let l=r.findIndex(({seq:d,sent_at:f})=>d===void 0||(i.seq===void 0?f>i.at:d>i.seq));if(l===0&&o)return[];let c={at:l<0?r.length:l,text:gt(i,n),isAlarm:dr(i)};return[i.name==="not_admitted"&&t.encryption.value?.not_admitted.includes(i.user)?{...c,button:a("chat-review")}:c]})}function a_(t){return t.broughtBack.value.map(({user:e,encrypted:n})=>{let r=P(e),o=n?a("chat-brought-back-encrypted",{name:r}):a("chat-brought-back",{name:r});return{at:t.timeline.items.length,text:o,isAlarm:!1}})}function l_({name:t,conversation:e,user:n},r){return t==="identity_changed"&&r.keyChanges.value.some(o=>o.user===n)?!1:e!==void 0?e===r.conversation:r.isGroup?r.members.value?.some(o=>o.user===n)||r.timeline.items.some(({from:o})=>o===n):r.user===n}async function xp(t,e){let n=e.timeline.items.findLast(({type:r,from:o,sending:i})=>r==="message"&&o===t.user&&!i)?.seq;if(!(n===void 0||n<=e.readByOthers.value||e.standing.value!=="member"))try{let{by:r,delivered:o,read:i,members:l}=await t.iris.receipts(e.target,n),[c]=r;(e.isGroup?e.marks(o>=l?n:0,i>=l?n:0):c!==void 0&&e.marks(c.delivered,c.read))&&t.remember(e)}catch{}}function Ep({app:t,user:e,close:n}){let r=P(e),o=()=>Wt(t,e,!0).then(()=>N(a("chat-blocked",{name:r})));return s(Ce,{title:a("panels-block",{name:r}),text:a("blocks-effect",{name:r}),verb:a("blocks-verb"),work:o,close:n})}function Ap({app:t}){let e=[...ht.value].sort((n,r)=>P(n).localeCompare(P(r)));return e.length===0?null:s("section",{"aria-label":a("blocks-list"),children:[s("h3",{children:a("blocks-list")}),s("ul",{class:"member-list",children:e.map(n=>s("li",{class:"member",children:[s(Z,{name:P(n),size:"s"}),s("span",{class:"member-name",children:s(Se,{user:n})}),s("button",{type:"button",class:"link","aria-label":a("panels-unblock",{name:P(n)}),onClick:()=>{t.run(()=>Wt(t,n,!1))},children:a("chat-unblock")})]},n))})]})}function Cp({chat:t,item:e,opens:n}){if(!n)return s("div",{"data-key":e.key,"data-seq":e.seq});let r=()=>{t.unfolded.value=new Set(t.unfolded.value).add(e.from)};return s("details",{class:"change folded","data-key":e.key,"data-seq":e.seq,children:[s("summary",{children:[s(x,{name:"block",size:14})," ",a("blocks-folded")]}),a("chat-blocked",{name:P(e.from)})," ",s("button",{type:"button",class:"link",onClick:r,children:a("blocks-unfold")})]})}var c_=50;function Op({app:t,from:e,item:n,close:r}){let[o,i]=g(""),[l,c]=g([]),u=K(),d=ns(t.chats.value.values(),{filter:o,archived:!1}).filter(p=>p.isWritable),f=[...new Set([...d.slice(0,c_),...l])],m=$(void 0);ue(()=>()=>m.current?.abort(),[]);let h=async()=>{m.current=new AbortController;let{signal:p}=m.current;try{await jm(t,e,n,l,p)}catch(v){if(p.aborted)return;throw v}finally{m.current=void 0}r(),N(a("forward-done",{names:l.map(({name:v})=>v.value).join(", ")}))};return s(J,{title:a("forward-title"),close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:le(n,t.user)}),s("input",{class:"field",type:"search",autofocus:!0,placeholder:a("forward-search"),"aria-label":a("forward-search"),value:o,onInput:p=>i(p.currentTarget.value)}),s(z,{attempts:u,submit:h,class:"forward",children:[s("div",{class:"pick-list",children:[f.map(p=>s("label",{class:"pick",children:[s(Z,{name:p.name.value,size:"s",group:p.isGroup}),s("span",{children:p.name.value}),s("input",{type:"checkbox",checked:l.includes(p),onChange:v=>c(v.currentTarget.checked?[...l,p]:l.filter(k=>k!==p))})]},p.key)),f.length===0&&s("p",{class:"hint",children:a("forward-no-chat")})]}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",disabled:l.length===0,children:a("menu-forward")})})]})]})}var u_=200;function Tp({app:t,chat:e,item:n,close:r}){let o=[...new Set(n.reactions.flatMap(({users:l})=>l))],i=l=>n.reactions.flatMap(({emoji:c,users:u})=>u.includes(l)?c:[]).join(" ");return s(J,{title:a("info-title"),close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:le(n,t.user)}),s(Hs,{title:a("menu-reactions"),users:o,note:i}),e.isGroup&&n.from===t.user&&n.seq!==void 0&&s(d_,{app:t,chat:e,seq:n.seq})]})}function d_({app:t,chat:e,seq:n}){let[r,o]=g(),i=t.state.value.status==="connecting";if(T(()=>{i||t.iris.receipts(e.target,n).then(o,m=>o(re(m)))},[t,e,n,i]),typeof r!="object")return s("p",{class:"hint",role:"status",children:r??(i?a("info-offline"):a("info-loading"))});let l=ba(e,n).filter(m=>m!==t.user),c=r.by.filter(({user:m})=>!l.includes(m)),u=r.by.filter(m=>m.read>=n&&l.includes(m.user)),d=c.filter(m=>m.read>=n).map(({user:m})=>m),f=c.filter(m=>m.read<n&&m.delivered>=n).map(({user:m})=>m);return s(O,{children:[s(Hs,{title:a("info-read-by"),users:d}),s(Hs,{title:a("info-delivered-to"),users:f}),s(Hs,{title:a("ticks-undelivered"),users:l}),s("p",{class:"hint",role:"status",children:a("info-counts",{read:r.read-u.length,members:r.members})})]})}function Hs({title:t,users:e,note:n}){return e.length===0?null:s("section",{class:"people","aria-label":t,children:[s("h3",{children:t}),s("ul",{children:e.slice(0,u_).map(r=>s("li",{class:"member",children:[s(Z,{name:P(r),size:"s"}),s("span",{class:"member-name",children:P(r)}),n&&s("bdi",{class:"people-note",children:n(r)})]},r))})]})}var f_=2e3;function Mp(t){return P(t)===t?t:`${P(t)} (${t})`}async function m_(t,e){return t.keys.isOn?(await Promise.all(e.map(r=>t.iris.encryption.conversation({with:r})))).every(r=>r.encrypted_from!==null||!r.allows_plain):!1}function Ip({app:t,chat:e,item:n,close:r}){let o=K(),[i,l]=g(void 0),[c,u]=g(!0),[d,f]=g(""),[m,h]=g(!1),[p]=g(n.file?`[${n.file.name}] ${n.text}`:n.text),v=async()=>{let C=await t.iris.reportRecipients(n.from);u(await m_(t,C)),l(C)};T(()=>{v().catch(C=>f(re(C)))},[]);let k=C=>a(c?"report-goes-to":"report-goes-to-plain",{names:C.map(Mp).join(", ")}),_=[Mp(n.from),e.isGroup?e.name.value:a("report-direct"),ye(n.sent_at)].join(`
`),M=async C=>{m&&await Wt(t,n.from,!0);let L=na({heading:a("report-heading"),origin:_,text:p,comment:C});for(let F of i??[])await t.iris.send({to:F,text:L});r(),N(a("report-sent"))};return s(J,{title:a("report-title"),close:r,children:s(z,{attempts:o,submit:C=>M(C("comment")),children:[s("p",{class:"report-copy",dir:"auto",tabIndex:0,children:[s("small",{children:_}),p]}),s("p",{role:"status",children:i&&(i.length>0?k(i):a("report-nobody"))}),d!==""&&s(fe,{text:d}),s("label",{children:[a("report-comment"),s("textarea",{class:"field",name:"comment",rows:2,maxLength:f_,dir:"auto"})]}),!Ne(n.from)&&s(Q,{label:a("panels-block",{name:P(n.from)}),on:m,set:h}),s("div",{class:"dialog-buttons",children:[s(br,{attempts:o,close:r}),s("button",{type:"submit",class:"button",disabled:!i?.length,children:a("report-send")})]})]})})}var Cr=8,p_={ArrowDown:1,ArrowRight:1,ArrowUp:-1,ArrowLeft:-1};function Rp({app:t,chat:e,item:n,request:r,close:o}){let[i,l]=g(r.view),c=$(null),u=m=>{if(m!=="emoji"&&c.current?.close(),typeof m=="string"){l(m);return}o(),m()},d=m=>u(()=>{Ds(t,e,n,m)});if(i==="forward")return s(Op,{app:t,from:e,item:n,close:o});if(i==="info")return s(Tp,{app:t,chat:e,item:n,close:o});if(i==="block")return s(Ep,{app:t,user:n.from,close:o});if(i==="report")return s(Ip,{app:t,chat:e,item:n,close:o});if(i==="delete"){let m=n.from===t.user?a("delete-own"):a("delete-as-admin",{name:P(n.from)}),h=()=>t.iris.delete(e.with,n).then(()=>ke(a("message-deleted-by-you")));return s(Ce,{title:a("delete-title"),text:m,verb:a("menu-delete"),work:h,close:o})}let f=ml(n,t.user);return s(y_,{dialog:c,at:r,view:i,close:o,children:[s("p",{class:"dialog-subject",dir:"auto",children:le(n,t.user)}),i==="emoji"?s(Us,{app:t,pick:d}):s("div",{role:"menu","aria-label":a("menu-open"),onKeyDown:g_,children:[_t(t,e,n)&&s("div",{class:"menu-quick",children:[Vm.map(m=>s("button",{type:"button",role:"menuitemcheckbox","aria-checked":f.includes(m),onClick:()=>d(m),children:m},m)),s("button",{type:"button",role:"menuitem","aria-label":a("menu-all-emoji"),title:a("menu-all-emoji"),onClick:()=>u("emoji"),children:s(x,{name:"plus"})})]}),i==="menu"&&h_(t,e,n).map(({icon:m,label:h,leadsTo:p})=>s("button",{type:"button",role:"menuitem",class:`menu-entry${p==="delete"?" is-danger":""}`,onClick:()=>u(p),children:[s(x,{name:m,size:18})," ",h]},m))]})]})}function h_(t,e,n){let r=e.isGroup&&n.from===t.user&&n.seq!==void 0;return[_t(t,e,n)&&{icon:"reply",label:a("menu-reply"),leadsTo:()=>e.beginReply(n)},Pn(t,e,n)&&{icon:"compose",label:a("menu-edit"),leadsTo:()=>e.beginEdit(n)},n.text!==""&&{icon:"copy",label:a("menu-copy"),leadsTo:()=>xn(n.text)},n.file!==void 0&&{icon:"download",label:a("menu-save"),leadsTo:()=>{_s(t,e,n)}},{icon:"forward",label:a("menu-forward"),leadsTo:"forward"},(r||n.reactions.length>0)&&{icon:"info",label:r?a("menu-readers"):a("menu-reactions"),leadsTo:"info"},e.isGroup&&n.from!==t.user&&!Ne(n.from)&&{icon:"block",label:a("panels-block",{name:P(n.from)}),leadsTo:"block"},t.keys.isOn&&n.from!==t.user&&{icon:"alert",label:a("report-menu"),leadsTo:"report"},Dm(t,e,n)&&{icon:"trash",label:a("menu-delete"),leadsTo:"delete"}].filter(i=>i!==!1)}function g_(t){let e=[...t.currentTarget.querySelectorAll("button")],n=p_[t.key],r={Home:0,End:-1}[t.key],o=n===void 0?r:(e.indexOf(t.target)+n)%e.length;o!==void 0&&(t.preventDefault(),e.at(o)?.focus())}function y_({dialog:t,at:e,view:n,close:r,children:o}){ue(()=>{let l=t.current;if(!l)return;l.open||l.showModal(),l.querySelector(".menu-entry")?.focus();let c=e.y+l.offsetHeight+Cr>innerHeight?e.y-l.offsetHeight:e.y;l.style.setProperty("--left",`${Math.max(Cr,Math.min(e.x,innerWidth-l.offsetWidth-Cr))}px`),l.style.setProperty("--top",`${Math.max(Cr,Math.min(c,innerHeight-l.offsetHeight-Cr))}px`)},[t,e,n]);let i=l=>{l.preventDefault(),t.current?.close(),r()};return s("dialog",{ref:t,class:"menu","aria-label":a("menu-open"),onCancel:i,onKeyDown:l=>l.key==="Escape"&&l.stopPropagation(),onClick:l=>l.target===t.current&&i(l),onContextMenu:l=>l.preventDefault(),children:s("div",{class:"menu-body",children:o})})}var v_=8*2**20,b_=340,w_=120;function Np({app:t,chat:e,file:n,save:r,failed:o}){let i=$(null),[l,c]=g(void 0),[u,d]=g(void 0),[f,m]=g(!1),h=En(u??l),p=pn(n),v=async M=>{let C=await Bt(t,e,n).catch(L=>{bs(L)?o(re(L)):M&&N(re(L))});C&&(C.type.startsWith("image/")&&await Sr(C)?d(C):o(a("files-cannot-show")))};T(()=>{let M=t.iris.files.thumbnail(n);if(M&&Sr(M).then(L=>L&&c(M)),n.size>v_||!i.current)return;let C=new IntersectionObserver(L=>{L.some(({isIntersecting:F})=>F)&&(C.disconnect(),v(!1))});return C.observe(i.current),()=>C.disconnect()},[]);let k=()=>{u?m(!0):p===void 0?v(!0):hn(n)},_=u?"files-open-picture":p===void 0?"files-load-picture":"files-cancel-download";return s(O,{children:[s("button",{ref:i,type:"button",class:`picture${u?"":" is-preview"}`,style:__(n),"aria-label":a(_,{name:n.name}),onClick:k,children:[h!==void 0&&s("img",{src:h,alt:"",draggable:!1}),!u&&s("span",{class:"picture-state",children:[p===void 0?s(x,{name:"download",size:16}):s("span",{class:"spinner","aria-hidden":"true"}),p?a("files-progress",{done:De(p),size:De(n.size)}):De(n.size)]})]}),f&&s(J,{title:n.name,close:()=>m(!1),children:[s("img",{class:"picture-large",src:h,alt:a("files-kind-picture")}),s("div",{class:"dialog-buttons",children:s("button",{type:"button",class:"button button-quiet",onClick:r,children:[s(x,{name:"download"})," ",a("save")]})})]})]})}function __({width:t=1,height:e=1}){let n=Math.min(1,b_/Math.max(t,e)),[r,o]=[t,e].map(i=>Math.max(w_,Math.round(i*n)));return{width:`${r}px`,aspectRatio:`${r} / ${o}`}}function Dp({app:t,chat:e,item:n}){let[r,o]=g(""),{file:i}=n;if(!i)return null;let l=()=>{_s(t,e,n)},c=r===""?ga(i):"file";return c==="picture"?s(Np,{app:t,chat:e,file:i,save:l,failed:o},i.id):c==="voice"?s(rp,{app:t,chat:e,file:i,failed:o},i.id):s(k_,{file:i,problem:r,save:l})}function k_({file:t,problem:e,save:n}){let r=pn(t),o=De(t.size),i=r!==void 0;return s("div",{class:"file-card",children:[s("button",{type:"button",class:"file-icon","aria-label":a(i?"files-cancel-download":"files-save",{name:t.name}),onClick:i?()=>hn(t):n,children:s(x,{name:i?"close":"download"})}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:t.name}),s("small",{children:i?a("files-progress",{done:De(r),size:o}):o}),i&&s("progress",{value:r,max:Math.max(t.size,1),"aria-label":t.name}),e!==""&&s("small",{children:e})]})]})}function Lp({item:t,own:e,tabIndex:n}){let{mark:r,why:o}=S_(t,e),i=t.type==="message"?t.earlier_text:void 0;return s("details",{class:"bubble-doubt",children:[s("summary",{tabIndex:n,children:r}),s("p",{children:o}),i!==void 0&&i!==""&&s(O,{children:[s("p",{children:a("doubt-earlier")}),s("blockquote",{dir:"auto",children:i})]})]})}function S_(t,e){if(t.type==="deleted")return{mark:a("doubt-deletion"),why:a("doubt-why-deleted")};let n=e?a("doubt-why-own"):a("doubt-why",{name:P(t.from)});switch(t.type==="message"?t.doubt:void 0){case"edit":return{mark:a("doubt-edit"),why:n};case"deletion":return{mark:a("doubt-deletion"),why:a("doubt-why-deletion")};case"reaction":return{mark:a("doubt-reaction"),why:a("doubt-why-reaction")};default:return{mark:a("doubt-message"),why:n}}}var P_=450,x_=10,jp=56,E_=72;function Bp({press:t,swipe:e}){let n=$(void 0),r=$(void 0),o=$(!1);T(()=>()=>clearTimeout(r.current),[]);let i=l=>{clearTimeout(r.current),n.current=void 0,l.style.removeProperty("--swipe")};return{onPointerDown:({pointerType:l,target:c,currentTarget:u,clientX:d,clientY:f})=>{l==="mouse"||c.closest("dialog, input")||(i(u),o.current=!1,n.current={x:d,y:f,isSwipe:!1},r.current=setTimeout(()=>{i(u),o.current=!0,t(d,f)},P_))},onPointerMove:({currentTarget:l,clientX:c,clientY:u})=>{let d=n.current;if(!d)return;let f=c-d.x,m=u-d.y;!d.isSwipe&&Math.hypot(f,m)<x_||(clearTimeout(r.current),d.isSwipe||=e!==void 0&&f>Math.abs(m),d.isSwipe?l.style.setProperty("--swipe",String(Math.max(0,Math.min(f,E_))/jp)):i(l))},onPointerUp:({currentTarget:l,clientX:c})=>{let u=n.current;i(l),u?.isSwipe&&c-u.x>=jp&&e?.()},onPointerCancel:({currentTarget:l})=>i(l),onTouchMove:l=>n.current?.isSwipe&&l.cancelable&&l.preventDefault(),onTouchEnd:l=>o.current&&l.cancelable&&l.preventDefault()}}var A_=/https?:\/\/[^\s<>"\p{Cc}\u200B\u200E\u200F\u202A-\u202E\u2066-\u2069]+/giu,C_=/[.,:;!?'’”»…*。，、：；！？」』】]$/u,O_={")":"(","]":"[","}":"{","）":"（"};function Up(t){let e=[],n=0;for(let{0:r,index:o}of t.matchAll(A_)){let i=T_(r);M_(i)&&(o>n&&e.push({text:t.slice(n,o),isLink:!1}),e.push({text:i,isLink:!0}),n=o+i.length)}return n<t.length&&e.push({text:t.slice(n),isLink:!1}),e}function T_(t){let e=new Map(Object.entries(O_).map(([r,o])=>[r,Fp(t,r)-Fp(t,o)])),n=t.length;for(;n>0;n-=1){let r=t.charAt(n-1),o=e.get(r)??0;if(o>0)e.set(r,o-1);else if(!C_.test(r))break}return t.slice(0,n)}function Fp(t,e){return t.split(e).length-1}function M_(t){try{return new URL(t).hostname!==""}catch{return!1}}var I_=400,R_=200,N_=new RegExp("^(?:\\p{Extended_Pictographic}(?:\\p{Emoji_Modifier}|\\uFE0F|\\u200D\\p{Extended_Pictographic})*){1,3}$","u");function Kp({item:t,me:e,tabIndex:n}){let{text:r,pieces:o}=t;if(N_.test(r.trim())&&!t.reply_to&&!t.file)return s("span",{class:"bubble-emoji",children:r.trim()});if(o.length>I_)return s(Cn,{text:r});let i=l=>l.block?s(B_,{code:l.text,tabIndex:n}):j_(l,e);return s("div",{class:"bubble-text",dir:"auto",children:L_(o.map(D_)).map(l=>l[0]?.quote?s("blockquote",{children:l.map(i)}):l.map(i))})}function Cn({text:t}){return s("div",{class:"bubble-text",dir:"auto",children:Wp(t)})}function D_(t,e,n){let r=n[e-1];return(r?.block||r?.quote&&!t.quote)&&!t.block?{...t,text:t.text.replace(/^\r?\n/,"")}:t}function L_(t){let e=[];for(let n of t){let r=e.at(-1);r&&r[0]?.quote===n.quote?r.push(n):e.push([n])}return e}function j_({text:t,bold:e,italic:n,strike:r,code:o,mention:i},l){let c=o?s("code",{children:t}):Wp(t);return i!==void 0&&(c=s("bdi",{class:`mention${i===l?" is-me":""}`,title:`@${i}`,children:["@",P(i)]})),r&&(c=s("s",{children:c})),n&&(c=s("em",{children:c})),e?s("strong",{children:c}):c}function Wp(t){return Up(t).map((e,n)=>e.isLink&&n<R_?s("a",{href:e.text,target:"_blank",rel:"noopener noreferrer",children:e.text}):e.text)}function B_({code:t,tabIndex:e}){return s("div",{class:"code-block",children:[s("pre",{dir:"ltr",children:t}),s("button",{type:"button","aria-label":a("message-copy-code"),title:a("message-copy-code"),tabIndex:e,onClick:()=>xn(t),children:s(x,{name:"copy",size:16})})]})}var $p=12,xl=10;function qp({app:t,chat:e,item:n,opens:r,closes:o,isFound:i,hasMenu:l,isTabStop:c,openMenu:u}){let[d,f]=g(!1),m=n.from===t.user,h=m?a("message-you"):P(n.from),p=c?0:-1,v=_t(t,e,n)?()=>e.beginReply(n):void 0,k=(B,E)=>u({key:n.key,x:B,y:E,view:"menu"}),_=(B,E="menu")=>{let{left:W,bottom:S}=B.getBoundingClientRect();u({key:n.key,x:W,y:S,view:E})},M=Bp({press:k,swipe:v}),C=B=>{let{key:E,target:W,currentTarget:S,ctrlKey:y,metaKey:I,altKey:X,shiftKey:te}=B;if(W!==S||y||I||X)return;let be=S.querySelector(".bubble")??S;if(E==="Enter"||E==="ContextMenu"||E==="F10"&&te)_(be);else if(E==="r"&&v)v();else if(E==="+"&&v)_(be,"emoji");else if(E==="e"&&Pn(t,e,n))e.beginEdit(n);else return;B.preventDefault()},L=B=>{let E=getSelection();E?.isCollapsed===!1&&E.containsNode(B.currentTarget,!0)||B.target.closest("a, dialog")||(B.preventDefault(),k(B.clientX,B.clientY))},F={"is-own":m,opens:r,closes:o,"is-found":i,"has-menu":l,"is-waiting":n.sending,"is-deleted":n.type==="deleted"},R=Object.entries(F).flatMap(([B,E])=>E?B:[]);return s("article",{class:["message",...R].join(" "),"data-key":n.key,"data-seq":n.seq,tabIndex:p,"aria-label":a("message-label",{author:h,text:le(n,t.user),time:bn(n.sent_at)}),onKeyDown:C,onContextMenu:L,onPointerEnter:({pointerType:B})=>f(B==="mouse"),onPointerLeave:()=>f(!1),...M,children:[s("div",{class:"bubble",children:[e.isGroup&&!m&&r&&s("span",{class:`bubble-name ink-${Ut(n.from)}`,children:[h,s(Is,{user:n.from})]}),n.doubtful&&s(Lp,{item:n,own:m,tabIndex:p}),s(F_,{app:t,chat:e,item:n,tabIndex:p}),s(U_,{chat:e,item:n,own:m}),n.type==="message"&&s("span",{class:"message-actions",children:[d&&v&&s(El,{icon:"smile",label:a("menu-react"),act:B=>_(B,"reactions")}),d&&v&&s(El,{icon:"reply",label:a("menu-reply"),act:v}),s(El,{icon:"more",label:a("menu-open"),act:_})]})]}),n.type==="message"&&n.reactions.length>0&&s(W_,{app:t,chat:e,item:n,tabIndex:p})]})}function F_({app:t,chat:e,item:n,tabIndex:r}){return n.type==="deleted"?s("span",{class:"bubble-deleted",children:[s(x,{name:"block",size:15})," ",le(n,t.user)]}):n.type!=="message"?s("span",{class:"bubble-other",children:le(n,t.user)}):s(O,{children:[n.reply_to&&s(K_,{quote:n.reply_to,chat:e,me:t.user,tabIndex:r}),n.file&&s(Dp,{app:t,chat:e,item:n}),(n.text!==""||!n.file)&&s(Kp,{item:n,me:t.user,tabIndex:r})]})}function U_({chat:t,item:e,own:n}){let r=e.expires_at===void 0?void 0:a("message-expires",{time:ye(e.expires_at)}),o=n&&e.type!=="deleted"?Uo(t,e):void 0;return s("span",{class:"bubble-meta",children:[e.type==="message"&&e.edited&&s("span",{class:"bubble-edited",children:a("message-edited")}),r&&s("span",{class:"bubble-timer",role:"img","aria-label":r,title:r,children:s(x,{name:"timer",size:13})}),e.sending==="queued"&&s("span",{"aria-hidden":"true",children:a("ticks-queued")}),o==="undelivered"&&!t.isGroup&&s("span",{"aria-hidden":"true",children:a("ticks-undelivered")}),s("time",{title:ye(e.sent_at),children:bn(e.sent_at)}),o&&s(bt,{state:o})]})}function El({icon:t,label:e,act:n}){return s("button",{type:"button",tabIndex:-1,"aria-label":e,title:e,onClick:r=>n(r.currentTarget),children:s(x,{name:t,size:18})})}function K_({quote:t,chat:e,me:n,tabIndex:r}){let{from:o,id:i,key:l,state:c,edited:u}=t,d=l??(i===void 0?void 0:{from:o,id:i}),f=({detail:m})=>{d!==void 0&&e.timeline.go({to:"item",item:d,takesFocus:m===0})};return s("button",{type:"button",class:`quote ink-${Ut(o)}${c==="shown"?"":" is-gone"}`,tabIndex:r,title:a("quote-jump"),onClick:f,children:[s("span",{class:"quote-name",children:[o===n?a("message-you"):P(o),u&&s("small",{children:[" · ",a("message-edited")]})]}),s("span",{class:"quote-text",dir:"auto",children:e.folds(o)?a("blocks-folded"):Od(t)})]})}function W_({app:t,chat:e,item:n,tabIndex:r}){let o=_t(t,e,n),i=n.reactions.map(({emoji:c,users:u})=>({emoji:c,users:u.filter(d=>!e.folds(d))})).filter(({users:c})=>c.length>0),l=i.length-$p;return s("div",{class:"reactions",children:[i.slice(0,$p).map(({emoji:c,users:u})=>{let d=a("reaction-by",{emoji:c,names:$_(u,t.user)});return s("button",{type:"button",class:"reaction",tabIndex:r,"aria-pressed":u.includes(t.user),"aria-disabled":!o,"aria-label":d,title:d,onClick:()=>o&&void Ds(t,e,n,c),children:[s("bdi",{children:c}),u.length>1&&u.length]},c)}),l>0&&s("span",{class:"reaction",children:["+",l]})]})}function $_(t,e){let n=t.slice(0,xl).map(r=>r===e?a("message-you"):P(r));return t.length>xl&&n.push(a("reaction-others",{count:t.length-xl})),new Intl.ListFormat(pe()).format(n)}function Hp(t,e){let n=(o,i)=>i.split(".").reduce((l,c)=>l[c],o);class r extends st{shouldComponentUpdate(i){return e.some(l=>n(this.props,l)!==n(i,l))}render(){return Wr(t,this.props)}}return r}function Xp({app:t,chat:e,item:n}){let[r,o]=g(!1),i=()=>t.iris.delete(e.with,n).then(()=>ke(a("message-deleted-by-you")));return s("div",{class:"webhook-notice","data-key":n.key,"data-seq":n.seq,children:[s("span",{class:"webhook-label",children:[s(x,{name:"unlocked",size:13})," ",s("bdi",{children:V(n.webhook)})," · ",a("webhook-label")]}),s(Cn,{text:n.text}),s("span",{class:"bubble-meta",title:ye(n.sent_at),children:bn(n.sent_at)}),e.isAdmin&&kr(t,e)&&s(H,{icon:"trash",label:a("webhook-delete-notice"),onClick:()=>o(!0)}),r&&s(Ce,{title:a("delete-title"),text:a("delete-as-admin",{name:V(n.webhook)}),verb:a("menu-delete"),work:i,close:()=>o(!1)})]})}function zp({app:t,group:e,isAdmin:n,lastChange:r}){let[o,i]=g([]),[l,c]=g(!1),[u,d]=g();return T(()=>{let f=!0;return t.iris.webhooks.list(e).catch(()=>[]).then(h=>f&&i(h)),()=>{f=!1}},[t,e,r]),o.length===0&&!n?null:s(O,{children:[o.length>0&&s("section",{"aria-label":a("webhooks"),children:[s("h3",{children:a("webhooks")}),s("ul",{class:"webhook-list",children:o.map(({name:f,added_by:m})=>s("li",{children:[s("span",{class:"member-name",children:[s("bdi",{children:V(f)}),s("small",{class:"member-note",children:a("webhook-added-by",{name:P(m)})})]}),n&&s("button",{type:"button",class:"link","aria-label":a("webhook-remove-title",{webhook:V(f)}),onClick:()=>d(f),children:a("webhook-remove")})]},f))})]}),n&&s("button",{type:"button",class:"row-button",onClick:()=>c(!0),children:[s(x,{name:"plus"})," ",a("webhook-add")]}),l&&s(q_,{app:t,group:e,close:()=>c(!1)}),u!==void 0&&s(Ce,{title:a("webhook-remove-title",{webhook:V(u)}),text:a("webhook-remove-text"),verb:a("webhook-remove"),work:()=>t.iris.webhooks.remove(e,u).then(()=>N(a("webhook-removed"))),close:()=>d(void 0)})]})}function q_({app:t,group:e,close:n}){let[r,o]=g(),i=K();return r!==void 0?s(J,{title:a("webhook-url"),close:n,isKept:!0,children:s("div",{class:"form",children:[s("p",{children:a("webhook-url-text")}),s("code",{class:"webhook-url",children:r}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:n,children:a("webhook-done")}),s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>xn(r),children:a("webhook-copy")})]})]})},"url"):s(J,{title:a("webhook-add"),close:n,children:s(z,{attempts:i,submit:l=>t.iris.webhooks.add(e,l("name").trim()).then(o),children:[s("p",{children:a("webhook-add-text")}),s("label",{children:[s("span",{children:a("webhook-name")}),s("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off",maxLength:64})]}),s("div",{class:"dialog-buttons",children:[s(br,{attempts:i,close:n}),s("button",{type:"submit",class:"button",children:a("webhook-add-verb")})]})]})},"name")}var H_=5*6e4;function Jp(t,e,n){let r=t[e],o=t[e+1],i=t.slice(0,e).findLast(({type:u})=>u!=="lost"),l=r!==void 0&&r.type!=="lost"&&(!i||Ft(i.sent_at)!==Ft(r.sent_at)),c=r===n;return{day:l,unread:c,opens:c||!Gp(t[e-1],r),closes:o===n||!Gp(r,o)}}function Gp(t,e){return!t||!e||mt(t)||mt(e)?!1:t.from===e.from&&e.sent_at-t.sent_at<H_&&Ft(t.sent_at)===Ft(e.sent_at)}function Al({app:t,chat:e,lines:n=[]}){let[r,o]=g(!1),i=async l=>{o(!0),await t.run(()=>t.iris.encryption.agree(e.with,l)),o(!1)};return s(O,{children:n.map(({text:l,isAlarm:c,button:u,agreesTo:d})=>s("div",{class:`change about-keys${c?" is-alarm":""}`,children:[l," ",u&&s("button",{type:"button",class:"link",disabled:r,onClick:()=>{d===void 0?t.panel.value="encryption":i(d)},children:u})]}))})}var Vp=Hp(function({day:e,unread:n,lines:r,...o}){let{app:i,chat:l,item:c}=o;return s(O,{children:[e&&s("div",{class:"day",role:"separator",children:s("span",{children:sm(c.sent_at)})}),r&&s(Al,{app:i,chat:l,lines:r}),n&&s("div",{class:"unread-line",role:"separator",children:s("span",{children:a("chat-unread-line")})}),c.type==="notice"?s(Xp,{app:i,chat:l,item:c}):mt(c)?s("div",{class:"change","data-key":c.key,"data-seq":c.seq,title:c.type==="lost"?void 0:ye(c.sent_at),children:[c.type==="timer"&&s(x,{name:"timer",size:14}),le(c,i.user)]}):l.folds(c.from)&&!o.isFound?s(Cp,{chat:l,item:c,opens:o.opens}):s(qp,{...o})]})},["item","opens","closes","day","unread","lines","isFound","hasMenu","isTabStop"]);function Yp({app:t,outgoing:e,refusal:n}){let{number:r,file:o}=e,i=[o&&ya(o),e.text].filter(Boolean).join(" · ");return s("div",{class:"message is-own is-waiting is-failed opens closes",children:[s("div",{class:"bubble",children:[s(Cn,{text:i}),s("span",{class:"bubble-meta",children:s(bt,{state:"failed"})})]}),s("div",{class:"failure",role:"alert",children:[s("span",{children:a("message-not-sent",{reason:ge(n.name)})}),s("button",{type:"button",class:"link",onClick:()=>{t.resend(r)},children:[s(x,{name:"retry",size:14})," ",a("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.discard(r)},children:[s(x,{name:"trash",size:14})," ",a("message-discard")]})]})]})}function Zp({app:t,message:e}){let{outbox_number:n,text:r,sent_at:o}=e;return s("div",{class:"message is-own is-failed opens closes",children:[s("div",{class:"bubble",children:[r?s(Cn,{text:r}):s("span",{class:"bubble-other",children:a("message-yours-of",{time:ye(o)})}),s("span",{class:"bubble-meta",children:[s("time",{title:ye(o),children:et(o)}),s(bt,{state:"failed"})]})]}),s("div",{class:"failure",role:"status",children:[s("span",{children:a("message-lost-by-restore")}),r!==void 0&&s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.sendAgain(n))},children:[s(x,{name:"retry",size:14})," ",a("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.discardLost(n))},children:[s(x,{name:"trash",size:14})," ",a("message-discard")]})]})]})}var Qp=900,eh=40;function rh(t,e,n){let r=$(null),[o,i]=g(!0),[l,c]=g(),u=$(0),{timeline:d}=e,{has_older:f,has_newer:m,fetching:h,loading:p}=d.state.value,v=d.move.value,k=h&&t.state.value.status!=="connecting",_=dt.value&&!G_(t),M=r.current?X_(r.current):[],C=r.current!==null&&r.current.scrollTop<u.current&&nh(r.current)>=eh,L=(E,W)=>{if(W.to==="item"){let y=sh(E,d.find(W.item)?.key);return!y&&k?!1:(y||N(h?a("chat-jump-offline"):a("chat-jump-gone")),y?.scrollIntoView({block:"center"}),W.takesFocus&&y?.focus({preventScroll:!0}),c(y?.dataset.key),!0)}if(W.to==="unread"&&!n&&k)return!1;let S=W.to==="unread"?E.querySelector(".unread-line"):null;return E.scrollTop=S?E.scrollTop+Cl(E,S)-E.clientHeight/4:E.scrollHeight,c(void 0),!0},F=()=>{let E=r.current;if(!E||p||d.move.peek())return;_&&J_(t,e,E);let W=nh(E),S=!m&&W<eh;i(S);let y=f&&E.scrollTop<Qp&&Ns(e,t.user)===0||m&&W<Qp;if(S){d.followEnd();return}let I=th(E);(y||d.followsEnd||d.isFarFromMiddle(I))&&d.holdAt(I)};ue(()=>{let E=r.current;!E||p||(v?.isRead&&L(E,v)?d.arrived():o&&!m&&!C?E.scrollTop=E.scrollHeight:z_(E,M),u.current=E.scrollTop,F())});let R=$(o);return R.current=o,ue(()=>{let E=r.current;if(!E)return;let W=new ResizeObserver(()=>{R.current&&E.scrollTop>=u.current&&(E.scrollTop=E.scrollHeight)});for(let S of[E,...E.children])W.observe(S);return()=>W.disconnect()},[]),{scroller:r,isAtEnd:o,found:v?void 0:l,onScroll:F,onGesture:()=>{!v?.isRead||!r.current||(d.arrived(),d.holdAt(th(r.current)))}}}function oh(t){let e=t.getBoundingClientRect();return[...t.querySelectorAll("[data-key]")].filter(n=>{let{top:r,bottom:o}=n.getBoundingClientRect();return o>=e.top&&r<=e.bottom})}function X_(t){return oh(t).map(e=>({key:e.dataset.key??"",top:Cl(t,e)}))}function z_(t,e){for(let{key:n,top:r}of e){let o=sh(t,n);if(!o)continue;let i=Cl(t,o)-r;Math.abs(i)>=1&&(t.scrollTop+=i);return}}function th(t){let e=oh(t);return e[e.length>>1]?.dataset.key}function sh(t,e){return e===void 0?null:t.querySelector(`[data-key="${CSS.escape(e)}"]`)}function Cl(t,e){return e.getBoundingClientRect().top-t.getBoundingClientRect().top}function nh(t){return t.scrollHeight-t.scrollTop-t.clientHeight}function G_(t){return t.dialog.value!=="none"||t.panel.value!=="none"&&matchMedia("(max-width: 720px)").matches}function J_(t,e,n){let{items:r,has_newer:o,last_seq:i}=e.timeline.state.value,l=r.findLast(({seq:h})=>h!==void 0)?.seq??0;if(e.unread===0&&l<=e.read.value)return;let c=n.getBoundingClientRect().bottom,u=[...n.querySelectorAll("[data-seq]")].findLast(h=>h.getBoundingClientRect().bottom<=c+8),d=Number(u?.dataset.seq??0),f=!o&&d===l?Math.max(d,i):d,m=r.find(h=>h.type==="unreadable"&&h.unreadable==="waiting"&&(h.seq??0)>e.read.value);t.readUpTo(e,Math.min(f,(m?.seq??1/0)-1))}function ih({app:t,chat:e,wait:n}){let r=l=>{t.keys.change(()=>t.iris.encryption.allowPlain(e.with,l))},o=()=>{t.panel.value="encryption"},i=n.name==="no_keys"&&t.keys.offersPlainText(e)&&!e.encryption.value?.allows_plain;return s("div",{class:"failure is-wait",role:"status",children:[s("span",{children:V_(e,n)}),(n.name==="identity_changed"||n.name==="unconfirmed")&&s("button",{type:"button",class:"link",onClick:o,children:a("wait-review")}),i&&s("button",{type:"button",class:"link",onClick:()=>r(!0),children:a("wait-send-without-encryption")}),i&&e.isGroup&&!n.old_server&&s("button",{type:"button",class:"link",onClick:()=>r(!1),children:a("wait-encrypt-without-them")})]})}function V_(t,{name:e,user:n="",old_server:r}){if(r)return a("wait-not-sent-yet-server");switch(e){case"no_keys":return t.shutOut.includes(n)?a("wait-not-sent-yet",{reason:mn(t.shutOut)}):a("wait-not-sent-yet-not",{name:P(n)});case"identity_changed":return a("wait-not-sent-yet-keys",{name:P(n)});case"not_approved":return a("wait-not-sent-yet-iris");case"not_admitted":return a("wait-not-sent-yet-member");case"unconfirmed":return a("wait-not-sent-yet-first")}}function ah({app:t,chat:e}){let{timeline:n}=e,{items:r,has_newer:o,loading:i,fetching:l}=n.state.value,c=n.firstUnread(t.unreadLine.value,t.user),{scroller:u,isAtEnd:d,found:f,onScroll:m,onGesture:h}=rh(t,e,c),[p,v]=g(),[k,_]=g(),M=t.state.value.status==="live",C=r.length>0;T(()=>{M&&C&&xp(t,e)},[t,e,M,C]);let L=n.move.value?.to==="unread"&&!c&&l&&t.state.value.status!=="connecting",F=Pp(e,t.keys.warnings.value,t.user),R=r.find(({key:I})=>I===k)??r.findLast(I=>!mt(I)),B=Ns(e,t.user),E=r[B-1],W=I=>Sn(I)&&e.awaitsKeyChanges.value,S=r.map((I,X)=>X>=B&&!W(I)&&s(Vp,{app:t,chat:e,item:I,...Jp(r,X,c),lines:F.get(X),isFound:I.key===f,hasMenu:I.key===p?.key,isTabStop:I===R,openMenu:v},I.key)),y=p&&n.find(p.key);return s("div",{class:"timeline-frame",children:[s("div",{class:"timeline",ref:u,role:"log",tabIndex:R?-1:0,"aria-label":a("chat-messages-with",{name:e.name.value}),"aria-live":"off",onScroll:m,onWheel:h,onTouchMove:h,onKeyDown:Y_,onFocusIn:({target:I})=>_(I.closest("[data-key]")?.dataset.key),children:s("div",{class:"timeline-column",children:[L?s(lh,{}):E?s(Q_,{last:E}):s(Z_,{app:t,chat:e}),!L&&S,!o&&!i&&s(Al,{app:t,chat:e,lines:F.get(r.length)}),!o&&!i&&s(ek,{app:t,chat:e})]})}),n.move.value?.isRead&&s(tk,{app:t,chat:e}),!d&&s("div",{class:"to-end",children:[e.unread>0&&s("span",{class:"badge",children:e.unread>99?"99+":e.unread}),s(H,{icon:"down",label:a("chat-to-newest"),onClick:()=>t.toEnd(e)})]}),p&&y?.type==="message"&&s(Rp,{app:t,chat:e,item:y,request:p,close:()=>v(void 0)},p.key)]})}function Y_(t){let e=t.target;if(e.closest("dialog"))return;t.key==="Escape"&&_l()&&t.stopPropagation();let n={ArrowUp:-1,ArrowDown:1}[t.key],r=[...t.currentTarget.querySelectorAll("article")],o=r.indexOf(e);if(n===void 0||o<0)return;let i=e.getBoundingClientRect(),l=t.currentTarget.getBoundingClientRect();if(i.height>l.height&&(n<0?i.top<l.top-1:i.bottom>l.bottom+1))return;t.preventDefault();let c=r[o+n];c?.focus({preventScroll:!0}),c?.scrollIntoView({block:"nearest"}),!c&&n>0&&_l()}function Z_({app:t,chat:e}){let{items:n,has_older:r,fetching:o,loading:i,error:l}=e.timeline.state.value;if(l&&n.length===0)return s("p",{class:"change",children:ge(l.code)});let c=r||n.length===0&&o&&e.lastSeq.value>0;if(c&&o&&t.state.value.status==="connecting")return s("p",{class:"change",children:a("chat-older-offline")});if(i||c&&n.length===0)return s(lh,{});if(c)return s("span",{class:"spinner spinner-line","aria-hidden":"true"});let u=e.user!==void 0&&e.user!==t.user&&xd(e.user)&&!Ba(e),d=e.isGroup?"chat-beginning-of-group":"chat-beginning";return s("div",{class:"beginning",children:[s("p",{children:ce(e.lastSeq.value===0?"chat-say-hello":d,{name:s("strong",{children:e.name.value})})}),u&&s("p",{children:qo({is:"unknown",user:e.user??""})})]})}function Q_({last:t}){return s("div",{class:"change","data-key":t.key,"data-seq":t.seq,children:a("past-closed")})}function ek({app:t,chat:e}){let n=e.waiting.value,r=n.map(({number:o,failed:i})=>i?void 0:t.keys.waits.value.get(o)).findLast(Boolean);return s(O,{children:[r&&s(ih,{app:t,chat:e,wait:r}),e.lost.value.map(o=>s(Zp,{app:t,message:o},o.outbox_number)),n.filter(Lt).map(o=>o.failed&&s(Yp,{app:t,outgoing:o,refusal:o.failed},o.number)),e.typing.value.size>0&&s("div",{class:"message opens closes",children:s("div",{class:"bubble bubble-typing",role:"status","aria-label":a("chat-typing-names",{names:[...e.typing.value].map(P).join(", "),count:e.typing.value.size}),children:[s("span",{}),s("span",{}),s("span",{})]})})]})}function tk({app:t,chat:e}){if(!e.timeline.state.value.fetching)return null;let n=e.unfetched.value;return s("div",{class:"fetching",children:[s("span",{class:"spinner","aria-hidden":"true"}),s("span",{role:"status",children:a("chat-fetching")}),n>0&&s("small",{children:a("chat-fetching-left",{count:n})}),s("button",{type:"button",class:"link",onClick:()=>t.toEnd(e),children:a("chat-to-newest")})]})}function lh(){return s("div",{class:"timeline-skeleton",role:"status","aria-label":a("chat-loading-messages"),children:[62,38,70,30,52,44].map((t,e)=>s("span",{class:`skeleton skeleton-bubble w-${t}${e%3===1?" is-own":""}`},t))})}var zs=3600,Xs=24*zs,nk=[zs,8*zs,Xs,7*Xs,28*Xs,90*Xs];function ch({app:t,chat:e}){let{timer:n,items:r}=e.timeline.state.value;if(!t.keys.isOn||n===null&&e.encryption.value?.allows_plain)return null;let o=r.findLast(({type:u,sending:d})=>u==="timer"&&d),i=o?.type==="timer"?o.seconds:n,l=e.isWritable&&(!e.isGroup||e.isAdmin),c=[...new Set([...nk,i??zs])].sort((u,d)=>u-d);return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("timer-setting")}),s("small",{children:l||!e.isGroup?a("timer-hint"):a("timer-admins-only")})]}),s("select",{class:"field field-small",disabled:!l,value:i??0,onChange:({currentTarget:{value:u}})=>{t.run(()=>t.iris.setTimer(e.with,Number(u)||null))},children:[s("option",{value:0,children:a("timer-off")}),c.map(u=>s("option",{value:u,children:rr(u)},u))]})]})}function uh({chat:t}){let{timer:e}=t.timeline.state.value;if(e===null)return null;let n=a("timer-mark",{duration:rr(e)});return s("span",{class:"timer-mark",role:"img","aria-label":n,title:n,children:[s(x,{name:"timer",size:13}),s("span",{children:rr(e)})]})}function dh({app:t,chat:e}){let n=t.tool.value==="find",r=o=>{t.tool.value=o?"find":"none"};return rk(t,e),s("section",{class:"conversation","aria-label":a("chat-with",{name:e.name.value}),children:[s("header",{class:"bar",children:[s(H,{icon:"back",label:a("list-all-chats"),class:"only-phone",onClick:()=>t.openChat(void 0)}),s("button",{type:"button",class:"bar-person",onClick:()=>t.panel.value="info",title:a("chat-about",{name:e.name.value}),children:[s(Z,{name:e.name.value,size:"s",group:e.isGroup,online:e.online.value}),s("span",{class:"bar-text",children:[s("h2",{children:e.name.value}),s("span",{class:"bar-facts",children:[s(sk,{app:t,chat:e}),s(uh,{chat:e})]})]})]}),s(fp,{app:t,chat:e}),s(H,{icon:"search",label:a("search-in-chat"),pressed:n,onClick:()=>r(!n)}),s(H,{icon:"info",label:a("chat-info"),onClick:()=>t.panel.value=t.panel.value==="info"?"none":"info"})]}),s(Mm,{app:t,chat:e}),n&&s(_p,{app:t,chat:e,close:()=>r(!1)}),s(ah,{app:t,chat:e},e.key),s(cp,{app:t,chat:e}),s(Rs,{app:t}),s(ok,{app:t,chat:e})]})}function rk(t,e){let n=t.state.value.status==="live";T(()=>{!n||e.group===void 0||e.standing.value==="gone"||t.iris.groups.get(e.group).then(r=>e.about.value=r,()=>{})},[e,n,e.standing.value,e.lastChange.value]),T(()=>{e.user!==void 0&&Bo(e.user)},[e,e.online.value])}function ok({app:t,chat:e}){let n=e.group??"",r=l=>{t.run(l).then(()=>t.refresh())},[o,i]=g(!1);return e.standing.value==="invited"?s("div",{class:"composer-note",children:[s("p",{children:a("chat-invited")}),s("button",{type:"button",class:"button",onClick:()=>r(()=>t.iris.groups.accept(n)),children:a("chat-join")}),s("button",{type:"button",class:"link",onClick:()=>i(!0),children:a("chat-decline")}),o&&s(Ce,{title:a("chat-decline-title"),text:a("chat-decline-text",{name:e.name.value}),verb:a("chat-decline-verb"),work:()=>t.iris.groups.leave(n).then(()=>t.refresh()),close:()=>i(!1)})]}):e.standing.value==="gone"?s("p",{class:"composer-note",children:a("chat-gone")}):e.blocked.value?s("p",{class:"composer-note",children:[a("chat-blocked",{name:e.name.value}),s("button",{type:"button",class:"link",onClick:()=>r(()=>t.iris.unblock(e.user??"")),children:a("chat-unblock")})]}):e.isWritable?s(O,{children:[s(sp,{app:t,chat:e},e.key),s(ip,{app:t,chat:e})]}):s("p",{class:"composer-note",children:a("chat-only-admins")})}function sk({app:t,chat:e}){let{status:n,reason:r}=t.state.value;if(n==="connecting"&&r)return s("span",{class:"bar-status",children:a("chat-no-connection")});if(e.typing.value.size>0){let o=[...e.typing.value].map(P);return s("span",{class:"bar-status is-typing",children:e.isGroup?a("chat-typing-names",{names:o.join(", "),count:o.length}):a("chat-typing")})}if(e.isGroup){let o=e.standing.value==="gone"?void 0:e.about.value?.members;return o===void 0?null:s("span",{class:"bar-status",children:a("chat-members",{count:o})})}return e.online.value?s("span",{class:"bar-status is-online",children:a("chat-online")}):Fo(e.user??"")?s("span",{class:"bar-status",children:a("chat-suspended")}):e.lastSeen.value!==null?s("span",{class:"bar-status",children:im(e.lastSeen.value)}):null}function fh({app:t}){let e=t.list.value.length>0;return s("section",{class:"conversation nothing-open","aria-label":a("chat-none-open"),children:[s(ve,{size:72}),s("h2",{children:e?a("chat-pick"):a("chat-hello",{name:P(t.user)})}),s("p",{children:e?a("chat-pick-hint"):a("chat-hello-hint")}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:[s(x,{name:"compose",size:18})," ",a("list-new-chat")]})]})}var qt=(t=>(t[t.Border=-1]="Border",t[t.Data=0]="Data",t[t.Function=1]="Function",t[t.Position=2]="Position",t[t.Timing=3]="Timing",t[t.Alignment=4]="Alignment",t))(qt||{}),ik=[0,1],ph=[1,0],hh=[2,3],gh=[3,2],ak={L:ik,M:ph,Q:hh,H:gh},lk=/^\d*$/,ck=/^[A-Z0-9 $%*+./:-]*$/,Ol="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:",Rl=1,Nl=40,mh=3,uk=3,Gs=40,dk=10,yh=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]],vh=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]],Tl=class{constructor(e,n,r,o){if(this.version=e,this.ecc=n,e<Rl||e>Nl)throw new RangeError("Version value out of range");if(o<-1||o>7)throw new RangeError("Mask value out of range");this.size=e*4+17;let i=Array.from({length:this.size}).fill(!1);for(let c=0;c<this.size;c++)this.modules.push(i.slice()),this.types.push(i.map(()=>0));this.drawFunctionPatterns();let l=this.addEccAndInterleave(r);if(this.drawCodewords(l),o===-1){let c=1e9;for(let u=0;u<8;u++){this.applyMask(u),this.drawFormatBits(u);let d=this.getPenaltyScore();d<c&&(o=u,c=d),this.applyMask(u)}}this.mask=o,this.applyMask(o),this.drawFormatBits(o)}size;mask;modules=[];types=[];getModule(e,n){return e>=0&&e<this.size&&n>=0&&n<this.size&&this.modules[n][e]}drawFunctionPatterns(){for(let r=0;r<this.size;r++)this.setFunctionModule(6,r,r%2===0,qt.Timing),this.setFunctionModule(r,6,r%2===0,qt.Timing);this.drawFinderPattern(3,3),this.drawFinderPattern(this.size-4,3),this.drawFinderPattern(3,this.size-4);let e=this.getAlignmentPatternPositions(),n=e.length;for(let r=0;r<n;r++)for(let o=0;o<n;o++)r===0&&o===0||r===0&&o===n-1||r===n-1&&o===0||this.drawAlignmentPattern(e[r],e[o]);this.drawFormatBits(0),this.drawVersion()}drawFormatBits(e){let n=this.ecc[1]<<3|e,r=n;for(let i=0;i<10;i++)r=r<<1^(r>>>9)*1335;let o=(n<<10|r)^21522;for(let i=0;i<=5;i++)this.setFunctionModule(8,i,nt(o,i));this.setFunctionModule(8,7,nt(o,6)),this.setFunctionModule(8,8,nt(o,7)),this.setFunctionModule(7,8,nt(o,8));for(let i=9;i<15;i++)this.setFunctionModule(14-i,8,nt(o,i));for(let i=0;i<8;i++)this.setFunctionModule(this.size-1-i,8,nt(o,i));for(let i=8;i<15;i++)this.setFunctionModule(8,this.size-15+i,nt(o,i));this.setFunctionModule(8,this.size-8,!0)}drawVersion(){if(this.version<7)return;let e=this.version;for(let r=0;r<12;r++)e=e<<1^(e>>>11)*7973;let n=this.version<<12|e;for(let r=0;r<18;r++){let o=nt(n,r),i=this.size-11+r%3,l=Math.floor(r/3);this.setFunctionModule(i,l,o),this.setFunctionModule(l,i,o)}}drawFinderPattern(e,n){for(let r=-4;r<=4;r++)for(let o=-4;o<=4;o++){let i=Math.max(Math.abs(o),Math.abs(r)),l=e+o,c=n+r;l>=0&&l<this.size&&c>=0&&c<this.size&&this.setFunctionModule(l,c,i!==2&&i!==4,qt.Position)}}drawAlignmentPattern(e,n){for(let r=-2;r<=2;r++)for(let o=-2;o<=2;o++)this.setFunctionModule(e+o,n+r,Math.max(Math.abs(o),Math.abs(r))!==1,qt.Alignment)}setFunctionModule(e,n,r,o=qt.Function){this.modules[n][e]=r,this.types[n][e]=o}addEccAndInterleave(e){let n=this.version,r=this.ecc;if(e.length!==Js(n,r))throw new RangeError("Invalid argument");let o=vh[r[0]][n],i=yh[r[0]][n],l=Math.floor(Ml(n)/8),c=o-l%o,u=Math.floor(l/o),d=[],f=wk(i);for(let h=0,p=0;h<o;h++){let v=e.slice(p,p+u-i+(h<c?0:1));p+=v.length;let k=_k(v,f);h<c&&v.push(0),d.push(v.concat(k))}let m=[];for(let h=0;h<d[0].length;h++)d.forEach((p,v)=>{(h!==u-i||v>=c)&&m.push(p[h])});return m}drawCodewords(e){if(e.length!==Math.floor(Ml(this.version)/8))throw new RangeError("Invalid argument");let n=0;for(let r=this.size-1;r>=1;r-=2){r===6&&(r=5);for(let o=0;o<this.size;o++)for(let i=0;i<2;i++){let l=r-i,u=(r+1&2)===0?this.size-1-o:o;!this.types[u][l]&&n<e.length*8&&(this.modules[u][l]=nt(e[n>>>3],7-(n&7)),n++)}}}applyMask(e){if(e<0||e>7)throw new RangeError("Mask value out of range");for(let n=0;n<this.size;n++)for(let r=0;r<this.size;r++){let o;switch(e){case 0:o=(r+n)%2===0;break;case 1:o=n%2===0;break;case 2:o=r%3===0;break;case 3:o=(r+n)%3===0;break;case 4:o=(Math.floor(r/3)+Math.floor(n/2))%2===0;break;case 5:o=r*n%2+r*n%3===0;break;case 6:o=(r*n%2+r*n%3)%2===0;break;case 7:o=((r+n)%2+r*n%3)%2===0;break;default:throw new Error("Unreachable")}!this.types[n][r]&&o&&(this.modules[n][r]=!this.modules[n][r])}}getPenaltyScore(){let e=0;for(let i=0;i<this.size;i++){let l=!1,c=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[i][d]===l?(c++,c===5?e+=mh:c>5&&e++):(this.finderPenaltyAddHistory(c,u),l||(e+=this.finderPenaltyCountPatterns(u)*Gs),l=this.modules[i][d],c=1);e+=this.finderPenaltyTerminateAndCount(l,c,u)*Gs}for(let i=0;i<this.size;i++){let l=!1,c=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[d][i]===l?(c++,c===5?e+=mh:c>5&&e++):(this.finderPenaltyAddHistory(c,u),l||(e+=this.finderPenaltyCountPatterns(u)*Gs),l=this.modules[d][i],c=1);e+=this.finderPenaltyTerminateAndCount(l,c,u)*Gs}for(let i=0;i<this.size-1;i++)for(let l=0;l<this.size-1;l++){let c=this.modules[i][l];c===this.modules[i][l+1]&&c===this.modules[i+1][l]&&c===this.modules[i+1][l+1]&&(e+=uk)}let n=0;for(let i of this.modules)n=i.reduce((l,c)=>l+(c?1:0),n);let r=this.size*this.size,o=Math.ceil(Math.abs(n*20-r*10)/r)-1;return e+=o*dk,e}getAlignmentPatternPositions(){if(this.version===1)return[];{let e=Math.floor(this.version/7)+2,n=this.version===32?26:Math.ceil((this.version*4+4)/(e*2-2))*2,r=[6];for(let o=this.size-7;r.length<e;o-=n)r.splice(1,0,o);return r}}finderPenaltyCountPatterns(e){let n=e[1],r=n>0&&e[2]===n&&e[3]===n*3&&e[4]===n&&e[5]===n;return(r&&e[0]>=n*4&&e[6]>=n?1:0)+(r&&e[6]>=n*4&&e[0]>=n?1:0)}finderPenaltyTerminateAndCount(e,n,r){return e&&(this.finderPenaltyAddHistory(n,r),n=0),n+=this.size,this.finderPenaltyAddHistory(n,r),this.finderPenaltyCountPatterns(r)}finderPenaltyAddHistory(e,n){n[0]===0&&(e+=this.size),n.pop(),n.unshift(e)}};function rt(t,e,n){if(e<0||e>31||t>>>e)throw new RangeError("Value out of range");for(let r=e-1;r>=0;r--)n.push(t>>>r&1)}function nt(t,e){return(t>>>e&1)!==0}var Or=class{constructor(e,n,r){if(this.mode=e,this.numChars=n,this.bitData=r,n<0)throw new RangeError("Invalid argument");this.bitData=r.slice()}getData(){return this.bitData.slice()}},fk=[1,10,12,14],mk=[2,9,11,13],pk=[4,8,16,16];function bh(t,e){return t[Math.floor((e+7)/17)+1]}function wh(t){let e=[];for(let n of t)rt(n,8,e);return new Or(pk,t.length,e)}function hk(t){if(!_h(t))throw new RangeError("String contains non-numeric characters");let e=[];for(let n=0;n<t.length;){let r=Math.min(t.length-n,3);rt(Number.parseInt(t.substring(n,n+r),10),r*3+1,e),n+=r}return new Or(fk,t.length,e)}function gk(t){if(!kh(t))throw new RangeError("String contains unencodable characters in alphanumeric mode");let e=[],n;for(n=0;n+2<=t.length;n+=2){let r=Ol.indexOf(t.charAt(n))*45;r+=Ol.indexOf(t.charAt(n+1)),rt(r,11,e)}return n<t.length&&rt(Ol.indexOf(t.charAt(n)),6,e),new Or(mk,t.length,e)}function yk(t){return t===""?[]:_h(t)?[hk(t)]:kh(t)?[gk(t)]:[wh(bk(t))]}function _h(t){return lk.test(t)}function kh(t){return ck.test(t)}function vk(t,e){let n=0;for(let r of t){let o=bh(r.mode,e);if(r.numChars>=1<<o)return Number.POSITIVE_INFINITY;n+=4+o+r.bitData.length}return n}function bk(t){t=encodeURI(t);let e=[];for(let n=0;n<t.length;n++)t.charAt(n)!=="%"?e.push(t.charCodeAt(n)):(e.push(Number.parseInt(t.substring(n+1,n+3),16)),n+=2);return e}function Ml(t){if(t<Rl||t>Nl)throw new RangeError("Version number out of range");let e=(16*t+128)*t+64;if(t>=2){let n=Math.floor(t/7)+2;e-=(25*n-10)*n-55,t>=7&&(e-=36)}return e}function Js(t,e){return Math.floor(Ml(t)/8)-yh[e[0]][t]*vh[e[0]][t]}function wk(t){if(t<1||t>255)throw new RangeError("Degree out of range");let e=[];for(let r=0;r<t-1;r++)e.push(0);e.push(1);let n=1;for(let r=0;r<t;r++){for(let o=0;o<e.length;o++)e[o]=Il(e[o],n),o+1<e.length&&(e[o]^=e[o+1]);n=Il(n,2)}return e}function _k(t,e){let n=e.map(r=>0);for(let r of t){let o=r^n.shift();n.push(0),e.forEach((i,l)=>n[l]^=Il(i,o))}return n}function Il(t,e){if(t>>>8||e>>>8)throw new RangeError("Byte out of range");let n=0;for(let r=7;r>=0;r--)n=n<<1^(n>>>7)*285,n^=(e>>>r&1)*t;return n}function kk(t,e,n=1,r=40,o=-1,i=!0){if(!(Rl<=n&&n<=r&&r<=Nl)||o<-1||o>7)throw new RangeError("Invalid value");let l,c;for(l=n;;l++){let m=Js(l,e)*8,h=vk(t,l);if(h<=m){c=h;break}if(l>=r)throw new RangeError("Data too long")}for(let m of[ph,hh,gh])i&&c<=Js(l,m)*8&&(e=m);let u=[];for(let m of t){rt(m.mode[0],4,u),rt(m.numChars,bh(m.mode,l),u);for(let h of m.getData())u.push(h)}let d=Js(l,e)*8;rt(0,Math.min(4,d-u.length),u),rt(0,(8-u.length%8)%8,u);for(let m=236;u.length<d;m^=253)rt(m,8,u);let f=Array.from({length:Math.ceil(u.length/8)},()=>0);return u.forEach((m,h)=>f[h>>>3]|=m<<7-(h&7)),new Tl(l,e,f,o)}function Sh(t,e){let{ecc:n="L",boostEcc:r=!1,minVersion:o=1,maxVersion:i=40,maskPattern:l=-1,border:c=1}=e||{},u=typeof t=="string"?yk(t):Array.isArray(t)?[wh(t)]:void 0;if(!u)throw new Error(`uqr only supports encoding string and binary data, but got: ${typeof t}`);let d=kk(u,ak[n],o,i,l,r),f=Sk({version:d.version,maskPattern:d.mask,size:d.size,data:d.modules,types:d.types},c);return e?.invert&&(f.data=f.data.map(m=>m.map(h=>!h))),e?.onEncoded?.(f),f}function Sk(t,e=1){if(!e)return t;let{size:n}=t,r=n+e*2;t.size=r,t.data.forEach(i=>{for(let l=0;l<e;l++)i.unshift(!1),i.push(!1)});for(let i=0;i<e;i++)t.data.unshift(Array.from({length:r},l=>!1)),t.data.push(Array.from({length:r},l=>!1));let o=qt.Border;t.types.forEach(i=>{for(let l=0;l<e;l++)i.unshift(o),i.push(o)});for(let i=0;i<e;i++)t.types.unshift(Array.from({length:r},l=>o)),t.types.push(Array.from({length:r},l=>o));return t}var Pk=4;function Ph({text:t,label:e}){let{size:n,data:r}=Sh(t,{ecc:"M",border:Pk}),o=r.flatMap((i,l)=>i.map((c,u)=>c?`M${u} ${l}h1v1h-1z`:""));return s("svg",{class:"qr",role:"img","aria-label":e,viewBox:`0 0 ${n} ${n}`,"shape-rendering":"crispEdges",children:[s("rect",{width:n,height:n,fill:"#fff"}),s("path",{d:o.join(""),fill:"#000"})]})}function xh(t){return t.app.keys.devices.value?s(xk,{...t}):null}function xk({app:t,close:e}){let n=t.keys.devices.value??[],[r]=g(()=>new Set(n.map(({device:i})=>i))),o=n.find(i=>!r.has(i.device)&&i.state!=="without_keys")?.state;return T(()=>{o==="approved"&&(e(),N(dl))},[o,e]),o===void 0?s(Ek,{app:t,close:e}):s(Ts,{app:t,close:e})}function Ek({app:t,close:e}){let[n,r]=g(),o=()=>Ze(t.user,"device-code").then(r,l=>{e(),N(lt(l))});T(()=>{o()},[]),T(()=>{if(typeof n!="object")return;let l=setTimeout(()=>r("expired"),n.expires_in_s*1e3);return()=>clearTimeout(l)},[n]);let i=()=>{t.dialog.value="approve"};return n===void 0?null:s(J,{title:a("add-device"),close:e,children:s("div",{class:"form adding",children:[n==="expired"?s(Ak,{ask:o}):s(Ck,{user:t.user,code:n.code,minutes:Math.round(n.expires_in_s/60)}),t.keys.asking.value.length>0&&s("button",{type:"button",class:"link",onClick:i,children:a("adding-device-shows-code-already")})]})})}function Ak({ask:t}){return s(O,{children:[s("p",{role:"status",children:a("adding-code-has-run-out")}),s("button",{type:"button",class:"button",onClick:()=>{t()},children:a("adding-show-new-code")})]})}function Ck({user:t,code:e,minutes:n}){let r=Tf({user:t,code:e});return s(O,{children:[Oe.value!==void 0&&s(Ok,{user:t,link:r}),s("p",{children:a("adding-scan-with-camera-phone")}),s(Ph,{text:r,label:a("adding-qr-code-signs-phone")}),s("p",{class:"form-note",children:a("adding-or-open-on-new",{address:Vt(),user:t})}),s("p",{class:"digits sign-in-code",children:e}),s("p",{class:"hint",children:ce("adding-works-once-within-minutes",{minutes:n,command:s("code",{children:"iris sign-in"})})})]})}function Ok({user:t,link:e}){let[n,r]=g(!0);return T(()=>{vt(t).then(({password:o})=>r(o),console.error)},[t]),s(O,{children:[s("p",{children:a("adding-open-new-address-sign")}),!n&&s("p",{class:"form-note",children:a("adding-passkey-works-only-at")}),s("a",{class:"button",href:e,target:"_blank",rel:"noreferrer",children:a("adding-open",{address:Oe.value??""})}),s("h3",{children:a("adding-another-device")})]})}var Eh=100,Tk=2e3;function Tr(t,e){let[n,r]=g([]);T(()=>{ft()&&pa(Eh).then(r,()=>{})},[]);let o=i=>[...new Set(i)].filter(l=>l!==t&&!Fo(l)).sort((l,c)=>P(l).localeCompare(P(c)));return{users:o([...e,...n]),hasMore:n.length>=Eh,everybody:async()=>o(ft()?await pa(Tk+1):e)}}function Vs({add:t}){return s("button",{type:"button",class:"pick",onClick:t,children:[s("span",{class:"avatar avatar-s avatar-icon",children:s(x,{name:"people"})}),a("colleagues-everybody"),s(x,{name:"plus",size:18})]})}function Ys({users:t,add:e}){let n=(r,o)=>{let i=r.nextElementSibling??r.previousElementSibling;i instanceof HTMLElement&&i.focus(),e(o)};return s(O,{children:t.map(r=>s("button",{type:"button",class:"pick",onClick:o=>n(o.currentTarget,r),children:[s(Z,{name:P(r),size:"s"}),s(Se,{user:r}),s(x,{name:"plus",size:18})]},r))})}function Ah({app:t}){let e=()=>t.dialog.value="none";switch(t.dialog.value){case"newChat":return s(Mk,{app:t,close:e});case"newGroup":return s(Rk,{app:t,close:e});case"signOut":return s(Os,{app:t,close:e});case"addDevice":return s(xh,{app:t,close:e});case"approve":return s(Ts,{app:t,close:e});case"recoveryKey":return s(_r,{app:t,close:e});case"replaceRecoveryKey":return s(_r,{app:t,close:e,isReplacing:!0});case"resetIdentity":return s(Cs,{app:t,close:e});case"turnOnEncryption":return s(up,{app:t,close:e});default:return null}}function Mk({app:t,close:e}){let[n,r]=g(""),o=Tr(t.user,mr(t.chats.value.values())).users,{typed:i,matches:l}=Pr(n,[...o,t.user]),c=l.filter(m=>m!==t.user),u=Ar(i),d=m=>{e(),t.openChat(t.chatWith(m))},f=xr(n,i,d);return s(tt,{title:a("dialogs-new-chat"),close:e,children:s("form",{onSubmit:m=>{m.preventDefault(),f()},children:[s("input",{class:"field",autofocus:!0,placeholder:a("name-of-person"),"aria-label":a("name-of-person"),"aria-describedby":"name-hint",autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:n,onInput:m=>r(m.currentTarget.value)}),s(Er,{id:"name-hint",typed:i}),s("div",{class:"pick-list",children:[t.can("group_create")&&i.is==="nothing"&&s("button",{type:"button",class:"pick",onClick:()=>t.dialog.value="newGroup",children:[s("span",{class:"avatar avatar-m avatar-icon",children:s(x,{name:"people"})}),a("dialogs-new-group")]}),u!==void 0&&!c.includes(u)&&!o.includes(u)&&s("button",{type:"submit",class:"pick",children:[s(Z,{name:u}),s("span",{children:ce("dialogs-chat-with",{name:s("strong",{children:u})})})]}),c.map(m=>s("button",{type:"button",class:"pick",onClick:()=>d(m),children:[s(Z,{name:P(m)}),s(Se,{user:m})]},m))]})]})})}function Ik(t,e){return[...t?["admins_add"]:[],...e?["open_history"]:[]]}function Rk({app:t,close:e}){let[n,r]=g(""),[o,i]=g(""),[l,c]=g([]),[u,d]=g(!1),[f,m]=g(!0),[h,p]=g(!1),{users:v,everybody:k}=Tr(t.user,mr(t.chats.value.values())),{typed:_,matches:M}=Pr(o,v),C=E=>{E!==t.user&&!l.includes(E)&&c([...l,E]),i("")},L=xr(o,_,C),F=()=>{t.run(async()=>{let E=await k();c(W=>[...new Set([...W,...E])])})},R=M.filter(E=>E!==t.user&&!l.includes(E)),B=async()=>{d(!0);let E="",W=await t.run(async()=>{E=await t.iris.groups.create({name:n.trim(),members:l,policy:Ik(f,h)})});d(!1),W&&(e(),await t.refresh(),t.openChat(t.chatIn(E)))};return s(tt,{title:a("dialogs-new-group-text"),close:e,children:s("form",{onSubmit:E=>{E.preventDefault(),n.trim()!==""&&!u&&B()},children:[s("input",{class:"field",autofocus:!0,placeholder:a("name-of-group"),"aria-label":a("name-of-group"),dir:"auto",maxLength:100,value:n,onInput:E=>r(E.currentTarget.value)}),l.length>1&&s("p",{class:"hint chips-count",children:[a("dialogs-members-with-you",{count:l.length+1}),s("button",{type:"button",class:"link",onClick:()=>c([]),children:a("dialogs-clear")})]}),s("div",{class:"chips",children:l.map(E=>s("span",{class:"chip",children:[P(E),s(H,{icon:"close",label:a("leave-out-user",{user:E}),onClick:()=>c(l.filter(W=>W!==E))})]},E))}),s("input",{class:"field",placeholder:a("dialogs-add-people"),"aria-label":a("dialogs-add-people"),autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:o,onInput:E=>i(E.currentTarget.value),onKeyDown:E=>{E.key==="Enter"&&(E.preventDefault(),L())}}),s(Er,{typed:_}),s("div",{class:"pick-list pick-list-short",children:[_.is==="nothing"&&R.length>1&&s(Vs,{add:F}),s(Ys,{users:R,add:C})]}),s(Q,{label:a("dialogs-add-people-without-asking"),hint:a("dialogs-off-they-are-invited"),on:f,set:m}),s(Q,{label:a("new-members-see-older"),on:h,set:p}),s("button",{type:"submit",class:"button button-wide",disabled:n.trim()===""||u,children:a("dialogs-create-group")})]})})}function Ch(){let t=e=>{(e.isComposing||e.keyCode===229)&&e.stopImmediatePropagation()};addEventListener("keydown",t,{capture:!0})}function Oh(){addEventListener("keydown",t=>{let{target:e,key:n,altKey:r}=t;!(e instanceof HTMLSelectElement)||!n.startsWith("Arrow")||r||!("showPicker"in e)||(t.preventDefault(),e.showPicker())})}var Th=864e5;function Mh({app:t,device:e}){let[n,r]=g("week"),[o,i]=g(""),[l,c]=g([]),u=qr(),d=Nk(n,o),f=p=>(p.session?.registered_at??0)>=Math.max(d??0,e.session?.registered_at??0),m=(t.keys.devices.value??[]).filter(p=>p.device!==e.device&&!p.current&&p.state==="approved"&&f(p)),h=async p=>{p.preventDefault();let{encryption:v}=t.iris,k=m.filter(M=>l.includes(M.device)),_=()=>[v.removeLost(e.device,d),...k.map(M=>v.removeLost(M.device))];await t.run(()=>Promise.all(_()),a("devices-device-is-removed")),await t.keys.readDevices()};return s("form",{class:"device-choice",onSubmit:p=>{h(p)},children:[s("p",{id:u,children:a("loss-effect")}),s("label",{class:"loss-question",children:[a("loss-question"),s("select",{class:"field field-small",value:n,onChange:p=>r(p.currentTarget.value),children:[s("option",{value:"day",children:a("loss-day")}),s("option",{value:"week",children:a("loss-week")}),s("option",{value:"date",children:a("loss-date")}),s("option",{value:"never",children:a("loss-everything")})]})]}),n==="date"&&s("input",{type:"date",class:"field field-small",required:!0,max:Dk(),"aria-label":a("loss-date"),value:o,onInput:p=>i(p.currentTarget.value)}),m.length>0&&s("p",{children:a("loss-later-devices",{count:m.length})}),m.map(p=>s("label",{class:"loss-other",children:[s("input",{type:"checkbox",checked:l.includes(p.device),onChange:({currentTarget:{checked:v}})=>c(v?[...l,p.device]:l.filter(k=>k!==p.device))}),a("loss-also",{device:Xe(p)})]},p.device)),s("button",{type:"submit",class:"button button-danger","aria-describedby":u,children:a("revoke-as-lost-or")})]})}function Nk(t,e){let n={day:Qe()-Th,week:Qe()-7*Th,date:new Date(`${e}T00:00`).getTime(),never:0}[t];return n>0?n:void 0}function Dk(){return new Date(Qe()-new Date().getTimezoneOffset()*6e4).toISOString().slice(0,10)}var Lk={approved:"",asks_for_approval:a("devices-waits-for-your-approval"),without_keys:a("devices-cannot-read-your-messages")};function Ih({app:t,close:e}){let n=t.keys.devices.value,r=t.keys.warnings.value.findLast(({user:i,conversation:l})=>i===t.user&&l===void 0),o=jk(t,n);return T(()=>{t.keys.readDevices()},[]),s(Kt,{title:a("devices"),close:e,children:[s("p",{class:"hint",children:a("devices-use-iris-on-these")}),r&&s("p",{class:"hint is-wrong",children:[ye(r.at),": ",gt(r,t.user)]}),!n&&s("span",{class:"skeleton skeleton-block",role:"status","aria-label":a("devices-loading-devices")}),s("ul",{class:"device-list",children:n?.map(i=>s(Bk,{app:t,device:i,isSignedOut:o?.includes(i.device)===!1},i.device))}),t.session.isAccount&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="addDevice",children:[s(x,{name:"devices"})," ",a("add-device")]}),t.keys.isReady.value&&s(Pm,{app:t})]})}function jk(t,e){let[n,r]=g();return T(()=>{t.session.isAccount&&j("account/signed-in",{user:t.user}).then(o=>r(o.devices),()=>r(void 0))},[t,e]),n}function Bk({app:t,device:e,isSignedOut:n}){let[r,o]=g(!1),{session:i,current:l,state:c}=e;return s("li",{class:"device",children:[s(x,{name:"devices"}),s("div",{class:"device-text",children:[s(Uk,{app:t,device:e}),s("small",{title:i?a("devices-first-seen",{time:ye(i.registered_at)}):void 0,children:[l&&s("em",{children:[a("devices-this-browser")," "]}),n&&i?.online===!1&&s("em",{children:[a("devices-signed-out")," "]}),t.keys.isOn&&Lk[c],i?i.online?s("span",{class:"is-online",children:a("devices-connected")}):a("devices-last-here",{time:et(i.last_login)}):a("devices-will-leave-list-by")]})]}),c==="asks_for_approval"&&!l&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:a("approve")}),s(H,{icon:"trash",label:a("devices-revoke",{device:Xe(e)}),pressed:r,onClick:()=>o(!r)}),r&&s(Fk,{app:t,device:e})]})}function Fk({app:t,device:e}){let{current:n,state:r}=e,o=async()=>{let{encryption:i}=t.iris;await t.run(()=>r==="asks_for_approval"?i.refuse(e.device):t.keys.revoke(e.device),a("devices-device-is-removed")),await t.keys.readDevices()};return n?s(Dl,{label:a("sign-out"),text:a("devices-deletes-copy-messages-in"),act:()=>t.signOut()}):r!=="approved"?s(Dl,{label:a("devices-revoke-for-ever"),text:a("devices-device-is-signed-out"),act:o}):s(O,{children:[s(Dl,{label:a("devices-revoke-for-ever"),text:a("devices-if-no-longer-use"),act:o}),s(Mh,{app:t,device:e})]})}function Dl({label:t,text:e,act:n}){let r=qr();return s("div",{class:"device-choice",children:[s("p",{id:r,children:e}),s("button",{type:"button",class:"button button-quiet is-danger","aria-describedby":r,onClick:()=>{n()},children:t})]})}function Uk({app:t,device:e}){let[n,r]=g(),o=async()=>{let i=(n??"").trim();r(void 0),!(i===""||i===e.session?.label)&&(await t.run(()=>t.iris.devices.rename(e.device,i),a("renamed")),await t.keys.readDevices())};return e.session?n===void 0?s("button",{type:"button",class:"device-name",title:a("rename"),onClick:()=>r(e.session?.label??""),children:Xe(e)}):s("input",{class:"field field-small",autofocus:!0,"aria-label":a("devices-name-of-device"),maxLength:64,value:n,onInput:i=>r(i.currentTarget.value),onBlur:()=>{o()},onKeyDown:i=>{i.key==="Enter"&&i.currentTarget.blur()}}):s("span",{class:"device-name",children:a("devices-device-that-was-signed")})}var Rh=512,Kk=[{policy:"open_history",label:a("new-members-see-older"),hint:a("group-settings-turning-off-takes-nothing")},{policy:"only_admins_write",label:a("group-settings-only-admins-write")},{policy:"members_describe",label:a("group-settings-all-members-change-name")},{policy:"members_invite",label:a("group-settings-all-members-invite-people")},{policy:"admins_add",label:a("group-settings-admins-add-people-without")},{policy:"members_add",label:a("group-settings-all-members-add-people")}];function Nh(t){let{role:e,policy:n,description:r,name:o}=t.about,[i,l]=g(!1),c=e==="owner"||e==="admin",u=c||e==="member"&&n.includes("members_describe");return s(O,{children:[u&&s(Wk,{...t},o),s("div",{class:"group-description",children:[r!==""&&s("p",{dir:"auto",children:r}),u&&s("button",{type:"button",class:"link",onClick:()=>l(!0),children:r===""?a("group-settings-add-description"):a("group-settings-change-description")})]}),s(qk,{...t,isFixed:!c}),i&&s($k,{...t,close:()=>l(!1)})]})}function Wk({app:t,about:e,reload:n}){let[r,o]=g(e.name);return s("form",{class:"inline-form",onSubmit:i=>{i.preventDefault(),t.run(()=>t.iris.groups.rename(e.group,r.trim()),a("renamed")).then(n)},children:[s("input",{class:"field","aria-label":a("name-of-group"),dir:"auto",maxLength:100,value:r,onInput:i=>o(i.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:r.trim()===""||r.trim()===e.name,children:a("rename")})]})}function $k({app:t,about:e,reload:n,close:r}){let o=async i=>{let l=i.replace(/\r\n?/g,`
`).replaceAll("	"," ").trim(),c=new TextEncoder().encode(l).length-Rh;if(c>0)throw new U("invalid_group",a("group-settings-too-long-description-up",{max:String(Rh),excess:String(c)}));await t.iris.groups.describe(e.group,l),await n(),r(),N(a("group-settings-description-is-saved"))};return s(J,{title:a("group-settings-description-of-group"),close:r,isKept:!0,children:s(z,{attempts:K(),submit:i=>o(i("description")),children:[s("label",{children:[a("group-settings-description"),s("textarea",{class:"field",name:"description",rows:5,autofocus:!0,dir:"auto",defaultValue:e.description})]}),s("p",{class:"form-note",children:a("group-settings-members-invited-people-see")}),s("button",{type:"submit",class:"button",children:a("save")})]})})}function qk({app:t,about:e,reload:n,isFixed:r}){let[o,i]=g(),l=o??e.policy,c=async(u,d)=>{let f=[...l.filter(m=>m!==u),...d?[u]:[]];i(f),await t.run(()=>t.iris.groups.policy(e.group,f)),await n(),i(m=>m===f?void 0:m)};return s("details",{class:"group-policies",children:[s("summary",{children:a("group-settings-permissions")}),r&&s("p",{class:"hint",children:a("group-settings-only-admins-change-these")}),Kk.map(({policy:u,...d})=>s(Q,{...d,on:l.includes(u),disabled:r,set:f=>{c(u,f)}},u))]})}var Dh=100;function Lh({app:t,chat:e}){let[n,r]=g(null),[o,i]=g(),[l,c]=g(),u=e.about.value,d=e.group??"",f=e.members.value,m=y=>t.run(async()=>{let I=await t.iris.groups.roster(d,Dh,y);e.members.value=y===void 0?I.items:[...e.members.value??[],...I.items],r(I.next),e.about.value=await t.iris.groups.get(d),await t.keys.readConversation(e)}),h=e.standing.value==="gone";T(()=>{h||l||m()},[d,e.lastSeq.value,l]);let p=u?.role,v=p==="owner"||p==="admin",k=y=>u?.policy.includes(y)??!1,_=v&&k("admins_add")||k("members_add"),M=p!=="invited"&&(v||k("members_invite")||_),C=y=>f?.some(I=>I.user===y),L=f&&n===null?e.encryption.value?.unconfirmed.filter(y=>!C(y))??[]:[];if(h)return null;let F=(y,I)=>{t.run(y,I).then(()=>m())},R=y=>_?t.iris.groups.add(d,y):t.iris.groups.invite(d,y),B=y=>F(()=>R(y),`${_?a("group-added"):a("invited")} ${P(y)}`),E=_?a("group-add"):a("group-invite"),W=async y=>{let I=await Hk(t,d),X=y.filter(te=>!I.has(te));X.length===0?N(a("group-everybody-in-group-already")):c(X)},S=()=>i({title:a("group-leave-this-group"),text:a("group-get-no-further-messages",{name:e.name.value,successor:Gk(p,u?.members)}),verb:a("group-leave"),work:()=>t.iris.groups.leave(d).then(()=>N(a("group-you-left-group")))});return s(O,{children:[u&&s(Nh,{app:t,about:u,reload:m}),M&&s(Jk,{app:t,verb:E,isListed:C,bring:B,offerAll:W}),s("section",{"aria-label":a("members"),children:[s("h3",{children:f&&u?zk(n===null?f.length+L.length:u.members+u.invited):a("members")}),s("ul",{class:"member-list",children:[f?.map(y=>s(Yk,{app:t,group:d,member:y,note:Vk(e,y.user),mine:p,act:F,confirm:i},y.user)),L.map(y=>s("li",{class:"member",children:[s(Z,{name:P(y),size:"s"}),s("span",{class:"member-name",children:[s(Se,{user:y}),s("small",{class:"member-note is-wrong",children:a("group-can-read-along-but")})]})]},y))]}),n!==null&&s("button",{type:"button",class:"link",onClick:()=>{m(n)},children:a("show-more")})]}),u&&p!=="invited"&&s(zp,{app:t,group:d,isAdmin:v,lastChange:e.lastChange.value},d),s("button",{type:"button",class:"row-button is-danger",onClick:S,children:[s(x,{name:"leave"})," ",a("group-leave-group")]}),o&&s(Ce,{...o,close:()=>i(void 0)}),l&&s(Xk,{users:l,isAdding:_,admit:R,close:()=>c(void 0)})]})}async function Hk(t,e){let n=new Set,r;do{let o=await t.iris.groups.roster(e,Dh,r);for(let{user:i}of o.items)n.add(i);r=o.next??void 0}while(r!==void 0);return n}function Xk({users:t,isAdding:e,admit:n,close:r}){let[o]=g(()=>new Set(t)),[i,l]=g(0);T(()=>()=>o.clear(),[]);let c=async()=>{let f=[];for(let m of o)await n(m).catch(h=>Be(h)==="not_accepted"?f.push(m):Promise.reject(h)),o.delete(m),l(h=>h+1);f.length>0&&N(a("blocks-left-out",{count:f.length}))},u=t.length===1?a("group-1-person-not-in"):a("group-people-not-in-group",{count:t.length}),d=i===0?a("group-includes-anybody-who-left",{question:u}):a("group-of-done",{done:i,count:t.length});return s(Ce,{title:a(e?"group-add-everybody-question":"group-invite-everybody-question"),text:d,verb:a(e?"group-add-everybody":"group-invite-everybody"),isHarmless:!0,work:c,close:r})}function zk(t){return a("group-member-members",{count:t})}function Gk(t,e=0){return e===1&&t!=="invited"?a("group-last-one-so-nobody"):t==="owner"?a("group-another-member-becomes-owner"):""}function Jk({app:t,verb:e,isListed:n,bring:r,offerAll:o}){let[i,l]=g(""),[c,u]=g(!1),{users:d,hasMore:f,everybody:m}=Tr(t.user,mr(t.chats.value.values())),{typed:h,matches:p}=Pr(i,d),v=p.filter(C=>!n(C)),k=Ar(h),_=C=>{l(""),r(C)},M=xr(i,h,_);return s(O,{children:[s("form",{class:"inline-form",onSubmit:C=>{C.preventDefault(),M()},children:[s("input",{class:"field",placeholder:a("name-of-person"),"aria-label":a("group-name-person-bring-in"),autocapitalize:"off",spellcheck:!1,value:i,onFocus:()=>u(!0),onInput:C=>l(C.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:k===void 0&&h.is!=="searching",children:e})]}),h.is!=="nothing"&&s(Er,{typed:h}),c&&s("div",{class:"pick-list pick-list-short",children:[h.is==="nothing"&&(v.length>1||f)&&s(Vs,{add:()=>{t.run(()=>m().then(o))}}),s(Ys,{users:v,add:_})]})]})}function Vk(t,e){let n=t.encryption.value;if(!n?.allows_plain)return n?.not_admitted.includes(e)?a("group-not-admitted-so-cannot"):t.awaited.includes(e)?a("invited-not-here-yet"):n?.without_keys.includes(e)?a("cannot-read-yet"):void 0}function Yk({app:t,group:e,member:n,note:r,mine:o,act:i,confirm:l}){let{user:c,role:u}=n,d=c!==t.user&&(o==="owner"||o==="admin"&&(u==="member"||u==="invited")),f=P(c),m=()=>t.iris.groups.remove(e,c),h=v=>t.iris.groups.role(e,c,v),p=v=>{let k=v.value;if(k==="member"||k==="admin")return i(()=>h(k),a("group-changed"));v.value=u??"",l(k==="remove"?{title:a("group-remove",{name:f}),text:a("group-gets-no-further-messages",{name:f}),verb:a("group-remove-text"),work:m}:{title:a("group-make-owner",{name:f}),text:a("group-become-admin-only-can",{name:f}),verb:a("group-hand-over"),work:()=>h("owner")})};return s("li",{class:"member",children:[s(Z,{name:P(c),size:"s"}),s("span",{class:"member-name",children:[s(Se,{user:c}),c===t.user&&s("small",{children:[" ",a("group-you")]}),u==="invited"&&s("small",{children:[" ",a("group-invited")]}),r&&s("small",{class:"member-note",children:r})]}),d&&u==="invited"?s("button",{type:"button",class:"link",onClick:()=>i(m,a("group-removed",{name:f})),children:a("group-withdraw")}):d?s("select",{class:"field field-small","aria-label":a("group-role-of",{user:c}),value:u,onChange:v=>p(v.currentTarget),children:[s("option",{value:"member",children:a("member")}),(o==="owner"||u==="admin")&&s("option",{value:"admin",children:a("group-admin")}),(o==="owner"||u==="owner")&&s("option",{value:"owner",children:a("owner")}),s("option",{value:"remove",children:a("group-remove-from-group")})]}):u!=="member"&&u!==null&&s("span",{class:"member-role",children:a("group-role",{role:u})})]})}function jh(){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("panels-language")}),we()!=="en"&&s("small",{children:a("panels-translation-note")})]}),s("select",{class:"field field-small",value:ai(),onChange:t=>nc(t.currentTarget.value),children:[s("option",{value:"system",children:a("panels-language-of-browser")}),Object.entries(ii).map(([t,e])=>s("option",{value:t,lang:t,children:e},t))]})]})}var Zk={unknown:"notify-not-in-front",off:"notify-not-in-front",on:"notify-reach-on",notInBrowser:"notify-reach-not-in-browser",notOnServer:"notify-reach-not-on-server",noAnswer:"notify-reach-no-answer"};function Bh({app:t}){let{notifications:e,wasAsked:n}=t.preferences.value,r=cn()||["default","granted"].includes(He());if(!Ko.value||!t.session.isAccount||e||n||!r)return null;let o=i=>{document.querySelector(".chat-row")?.focus(),nl(t,i)};return s("section",{class:"banner offer","aria-label":a("notify-offer-label"),children:[s("p",{children:cn()?a("notify-offer-home-screen"):a("notify-offer")}),!cn()&&s("button",{type:"button",class:"button",onClick:()=>o(!0),children:a("notify-offer-yes")}),s("button",{type:"button",class:"link",onClick:()=>o(!1),children:cn()?a("notify-offer-close"):a("notify-offer-no")})]})}function Fh({app:t}){let[e,n]=[t.preferences.value,He()],r=e.notifications&&n==="granted";T(()=>Vf(t),[t]);let o=cn()?a("notify-home-screen"):a("notify-unsupported"),i=a(Zk[r||vn.value==="noAnswer"?vn.value:"unknown"]);return s(O,{children:[s(Q,{label:a("notify-switch"),hint:n==="unsupported"?o:n==="denied"?a("notify-denied"):i,on:r,disabled:n==="unsupported"||n==="denied",set:l=>{nl(t,l)}}),r&&s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("notify-shows")}),s("small",{children:a("notify-shows-hint")})]}),s("select",{class:"field field-small",value:Qn(e),onChange:l=>{Jf(t,l.currentTarget.value)},children:fd.map(l=>s("option",{value:l,children:a(`notify-detail-${l}`)},l))})]}),s(Qk,{app:t})]})}function Uh({app:t,chat:e}){if(!e.muted.value)return null;let n=r=>{let o=()=>{e.mentionsMuted.value=!r};t.iris.flag(e.target,{mute_mentions:!r}).then(o,i=>N(re(i)))};return s(Q,{label:a("notify-mentions"),hint:a("notify-mentions-hint"),on:!e.mentionsMuted.value,set:n})}function Qk({app:t}){let[e,n]=g([]),[r,o]=g(!1),i=async()=>{if(!r){o(!0),n([[a("notify-sending"),""]]);try{let[l,c]=await Promise.all([Yf(t),t.iris.devices.list()]),u=d=>d===t.session.device?a("notify-this-browser"):c.find(f=>f.device===d)?.label??d;n(l.map(({device:d,result:f})=>[u(d),kt(`notify-result-${f}`)?a(`notify-result-${f}`):f]))}catch(l){n([[a("notify-test-failed"),l instanceof U?l.message:re(l)]])}o(!1)}};return s("div",{class:"notification-test",children:[s("button",{type:"button",class:"link","aria-disabled":r,onClick:()=>{i()},children:a("notify-send-test")}),s("div",{role:"status",children:e.map(([l,c],u)=>s("p",{class:"setting-text",children:[s("span",{children:l})," ",s("small",{children:c})]},u))})]})}function Kh({title:t,user:e,name:n,save:r,close:o}){return s(J,{title:t,close:o,children:s(z,{attempts:K(),submit:i=>r(i("name")).then(o),children:[s("label",{children:[a("rename-display-name"),s("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),s("p",{class:"form-note",children:a("rename-everybody-sees-also-on",{user:e})}),s("button",{type:"submit",class:"button",children:a("save")})]})})}var Ll="iris.theme",Wh=matchMedia("(prefers-color-scheme: dark)");function Mr(){try{let t=localStorage.getItem(Ll);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function $h(t){try{localStorage.setItem(Ll,t)}catch{}Zs(t)}function Zs(t){let e=t==="dark"||t==="system"&&Wh.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function qh(){Zs(Mr()),Wh.addEventListener("change",()=>Zs(Mr())),addEventListener("storage",({key:t})=>t===Ll&&Zs(Mr()))}function Hh({app:t}){let e=()=>t.panel.value="none";switch(t.panel.value){case"settings":return s(e0,{app:t,close:e});case"devices":return s(Ih,{app:t,close:e});case"encryption":return t.open.value?s(mp,{app:t,chat:t.open.value,close:e}):null;case"info":return t.open.value?s(r0,{app:t,close:e}):null;default:return null}}function e0({app:t,close:e}){let[n,r]=g(Mr()),[o,i]=g(),l=t.preferences.value;T(()=>{t.run(async()=>i(await t.iris.settings()))},[]);let c=u=>{t.run(async()=>{await t.iris.changeSettings(u),i(await t.iris.settings())})};return s(Kt,{title:a("panels-settings"),close:e,children:[s("div",{class:"person-card",children:[s(Z,{name:P(t.user),size:"l"}),s("div",{children:[s("strong",{children:s(Se,{user:t.user})}),s("small",{children:t.session.device}),t.session.isAccount&&s(t0,{user:t.user})]})]}),s("section",{"aria-label":a("panels-appearance"),children:[s("h3",{children:a("panels-appearance")}),s("div",{class:"segments",role:"radiogroup","aria-label":a("panels-theme"),children:["system","light","dark"].map(u=>s("label",{class:"segment",children:[s("input",{type:"radio",name:"theme",checked:n===u,onChange:()=>{$h(u),r(u)}}),s("span",{children:u==="system"?a("panels-as-system"):u==="light"?a("panels-light"):a("panels-dark")})]},u))}),s(jh,{})]}),s("section",{"aria-label":a("panels-messages"),children:[s("h3",{children:a("panels-messages")}),s(Fh,{app:t}),s(Q,{label:a("panels-enter-sends"),hint:l.sendWithEnter?a("panels-shift-enter-make-new"):a("panels-ctrl-and-enter-send"),on:l.sendWithEnter,set:u=>{t.prefer({sendWithEnter:u})}})]}),o&&s("section",{"aria-label":a("panels-privacy"),children:[s("h3",{children:a("panels-privacy")}),s(Q,{label:a("panels-read-receipts"),hint:a("panels-off-neither-give-nor"),on:o.read_receipts,set:u=>c({read_receipts:u})}),s(Q,{label:a("panels-typing"),hint:a("panels-off-neither-show-nor"),on:o.typing,set:u=>c({typing:u})}),s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("panels-last-seen")}),s("small",{children:a("panels-who-sees-when-were")})]}),s("select",{class:"field field-small",value:o.last_seen,onChange:u=>c({last_seen:u.currentTarget.value}),children:[s("option",{value:"everybody",children:a("panels-everybody")}),s("option",{value:"contacts",children:a("panels-contacts")}),s("option",{value:"nobody",children:a("panels-nobody")})]})]})]}),s(Ap,{app:t}),t.keys.isReady.value&&s(n0,{app:t}),t.session.isAccount&&s(ym,{app:t}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(x,{name:"devices"})," ",a("devices")]}),!t.keys.isOn&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="turnOnEncryption",children:[s(x,{name:"lock"})," ",a("turn-on-encryption")]}),t.keys.isReady.value&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(x,{name:"key"})," ",Es(t)]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>{t.signOut()},children:[s(x,{name:"leave"})," ",a("sign-out-of-this")]})]})}function t0({user:t}){let[e,n]=g(!1),r=o=>Pd(o).then(()=>N(a("panels-your-name-is-changed")));return s(O,{children:[s("button",{type:"button",class:"link",onClick:()=>n(!0),children:a("panels-change-your-name")}),e&&s(Kh,{title:a("panels-change-your-name"),user:t,name:P(t),save:r,close:()=>n(!1)})]})}function n0({app:t}){let[e,n]=g(),{encryption:r}=t.iris,o=async()=>n(await r.isStrict());return T(()=>{t.run(o)},[]),s("section",{"aria-label":a("encryption"),children:[s("h3",{children:a("encryption")}),s(Q,{label:a("panels-strict-checks"),hint:a("panels-for-those-who-do"),on:e??!1,disabled:e===void 0,set:i=>{t.keys.change(()=>r.setStrict(i).then(o))}})]})}function r0({app:t,close:e}){let n=t.open.value;if(!n)return null;let r=i=>{t.run(async()=>{await t.iris.flag(n.target,i),n.muted.value=i.mute??n.muted.value,n.pinned.value=i.pin??n.pinned.value,n.archived.value=i.archive??n.archived.value})},o=i=>{t.run(()=>Wt(t,n.user??"",i))};return s(Kt,{title:n.isGroup?a("panels-group"):a("panels-contact"),close:e,children:[s("div",{class:"person-big",children:[s(Z,{name:n.name.value,size:"xl",group:n.isGroup,online:n.online.value}),s("h3",{children:n.name.value})]}),n.conversation!==void 0&&s("section",{"aria-label":a("panels-this-chat"),children:[s(Q,{label:a("panels-mute"),on:n.muted.value,set:i=>r({mute:i})}),s(Uh,{app:t,chat:n}),s(Q,{label:a("panels-pin-to-top"),on:n.pinned.value,set:i=>r({pin:i})}),s(Q,{label:a("panels-archive"),on:n.archived.value,set:i=>r({archive:i})}),s(ch,{app:t,chat:n})]}),n.isGroup&&s(Lh,{app:t,chat:n},n.key),!n.isGroup&&n.user!==t.user&&s("button",{type:"button",class:"row-button is-danger",onClick:()=>o(!n.blocked.value),children:[s(x,{name:"block"})," ",a(n.blocked.value?"panels-unblock":"panels-block",{name:n.name.value})]})]})}function Xh({users:t,profile:e,choose:n,signedIn:r}){let{name:o,only_provider:i}=_n();return s("main",{class:"screen",children:[s(ve,{size:64}),s("h1",{children:a("screens-welcome-to-iris")}),o!==null&&s("p",{children:a("screens-sign-in-to",{organisation:o})}),t.length>0&&s(O,{children:[s("p",{children:a("screens-go-on-as")}),s("div",{class:"screen-users",children:t.map(l=>s("button",{type:"button",class:"pick",onClick:()=>n(l),children:[s(Z,{name:l}),l]},l))})]}),s(fl,{profile:e,signedIn:r,children:s(al,{profile:e,signedIn:r})}),s(gm,{}),!i&&s("p",{class:"hint",children:a("screens-new-here-or-lost")})]})}function zh({session:t,profile:e,signedIn:n}){let r=()=>e.signOut(t).then(()=>location.reload(),console.error),{user:o,device:i}=t,[l,c]=g();return T(()=>{j("suspension",{user:o,device:i}).then(({suspended:u})=>c(u),()=>c(!1))},[]),s("main",{class:"screen","aria-live":"assertive",children:[s(ve,{size:64}),s("h1",{children:l?a("screens-your-account-is-suspended"):a("screens-you-were-signed-out")}),l&&s("p",{children:a("screens-signing-in-works-again")}),l===!1&&s("p",{children:a("screens-sign-in-again-go")}),s(fl,{profile:e,user:t.user,signedIn:n,children:s(al,{profile:e,user:t.user,signedIn:n})}),s("button",{type:"button",class:"link",onClick:()=>{r()},children:a("screens-delete-messages-from-browser",{user:t.user})})]})}function Gh(t){let{session:e,code:n,profile:r}=t,{title:o,text:i,again:l}=o0(n,e);return T(()=>{n==="device_revoked"&&r.signOut(e).then(Ho,console.error)},[n]),s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(x,{name:l===void 0?"key":"alert",size:36})}),s("h1",{children:o}),s("p",{children:i}),l!==void 0&&s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:l})]})}function o0(t,{user:e,isAccount:n}){if(n&&t==="device_revoked")return{title:a("screens-this-browser-was-signed"),text:a("screens-or-administrator-removed-from"),again:a("screens-sign-in-again")};if(n&&t==="bad_token")return{title:a("screens-iris-had-to-stop"),text:a("screens-you-are-still-signed"),again:a("screens-load-again")};let r=a("screens-whoever-runs-server-makes",{user:e});switch(t){case"token_expired":return{title:a("screens-sign-in-link-run"),text:a("screens-links-last-at-most",{ask:r})};case"bad_token":case"token_revoked":return{title:a("screens-sign-in-link-not"),text:a("screens-your-messages-are-kept",{ask:r})};case"wrong_device":return{title:a("screens-link-for-another-device"),text:a("screens-each-sign-in-link")};case"device_revoked":return{title:a("screens-this-browser-was-signed"),text:a("screens-removed-from-devices-so",{user:e})};case"too_many_devices":return{title:a("screens-too-many-devices"),text:a("screens-as-many-devices-as",{user:e}),again:a("try-again")};case"replaced":return{title:a("screens-open-elsewhere"),text:a("screens-device-connected-from-another"),again:a("screens-use-it-here")};case"invalid_name":return{title:a("screens-this-link-does-not"),text:a("screens-name-in-not-possible",{ask:r})};default:return{title:a("screens-iris-had-to-stop"),text:ge(t),again:a("screens-load-again")}}}function Jh({app:t}){return s("div",{class:"notice",role:"alert",children:[s("div",{children:[s("strong",{children:a("screens-browser-could-not-keep")}),s("p",{children:a("screens-storage-full-switched-off")})]}),s("button",{type:"button",class:"button",onClick:()=>{t.startAgain()},children:a("screens-load-again")})]})}function Vh({hasStorage:t}){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(x,{name:"alert",size:36})}),s("h1",{children:t?a("screens-iris-could-not-start"):a("screens-browser-keeps-nothing-for")}),s("p",{children:t?a("screens-part-page-did-not"):a("screens-storage-switched-off-for")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:a("screens-load-again")})]})}function Yh(){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(x,{name:"alert",size:36})}),s("h1",{children:a("screens-browser-used-another-version")}),s("p",{children:a("screens-version-cannot-read-what")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:a("screens-load-again")})]})}function Zh(){return s("main",{class:"screen","aria-live":"assertive",children:[s(ve,{size:64}),s("h1",{children:a("screens-iris-was-updated")}),s("p",{children:a("screens-close-other-tabs-windows")})]})}function Qh({app:t}){let{newDevices:e}=t.keys,[n]=e.list.value;if(!n)return null;let r=()=>{document.querySelector(".chat-row")?.focus(),e.confirm(n.device)},o=()=>{t.panel.value="devices",N(a("new-device-advice",{device:Xe(n)}))};return s("section",{class:"banner offer new-device","aria-label":a("new-device-label"),children:[s("p",{role:"status",children:a("new-device-can-read",{device:Xe(n)})}),s("button",{type:"button",class:"button",onClick:r,children:a("new-device-mine")}),s("button",{type:"button",class:"link",onClick:o,children:a("new-device-not-mine")})]})}function eg({app:t}){let[e,n]=g(!1),{attempt:r,problem:o}=K();if(ks.value!==t.user)return null;let i=()=>{document.querySelector(".chat-row")?.focus(),ks.value=void 0};return e?s(wr,{app:t,canReplaceKey:t.recovery.wrapped.value.length>0,close:i}):s("section",{class:"banner offer","aria-label":a("password-weak-label"),children:[s("p",{children:a("password-weak")}),s("button",{type:"button",class:"button",onClick:()=>r(()=>t.recovery.prepareChange().then(()=>n(!0))),children:a("credentials-change-password")}),s("button",{type:"button",class:"link",onClick:i,children:a("password-weak-keep")}),s(fe,{text:o})]})}function tg({app:t}){let e=$(null),n=t.list.value,r=t.filter.value.trim(),o=Pl(t,r),i=l=>{let c={ArrowDown:1,ArrowUp:-1}[l.key];if(c===void 0)return;let u=[...e.current?.querySelectorAll(".chat-row, .hit")??[]],d=u.indexOf(document.activeElement);u[d<0?0:d+c]?.focus(),l.preventDefault()};return s("nav",{class:"sidebar","aria-label":a("list-chats"),onKeyDown:i,children:[s("header",{class:"bar sidebar-head",children:[s(ve,{}),s("h2",{children:t.showArchived.value?a("list-archived"):a("list-chats")}),s(H,{icon:"devices",label:a("devices"),onClick:()=>t.panel.value="devices"}),s(H,{icon:"settings",label:a("list-settings"),onClick:()=>t.panel.value="settings"}),s(H,{icon:"compose",label:a("list-new-chat"),class:"accent",onClick:()=>t.dialog.value="newChat"})]}),s("label",{class:"search",children:[s(x,{name:"search",size:17}),s("input",{type:"search",placeholder:a("list-search"),"aria-label":a("list-search-label"),autocomplete:"off",spellcheck:!1,value:t.filter.value,onInput:l=>t.filter.value=l.currentTarget.value})]}),s(s0,{app:t}),!t.open.value&&s(Rs,{app:t}),s(Qh,{app:t}),s(hm,{app:t}),s(Bh,{app:t}),s(lp,{app:t}),s(km,{app:t}),s(eg,{app:t}),s("div",{class:"chat-list",ref:e,children:[n.length>0&&s("div",{role:"list",children:n.map(l=>s(i0,{app:t,chat:l},l.key))}),o?s(kp,{app:t,text:r,results:o,hasChats:n.length>0}):n.length===0&&s(c0,{app:t})]}),(t.hasArchived.value||t.showArchived.value)&&s("button",{type:"button",class:"archive-link",onClick:()=>t.showArchived.value=!t.showArchived.value,children:[s(x,{name:t.showArchived.value?"back":"archive",size:18}),t.showArchived.value?a("list-all-chats"):a("list-archived")]}),s(Ss,{app:t})]})}function s0({app:t}){let{status:e,reason:n}=t.state.value;if(e!=="connecting"&&t.keys.isServerOld)return s("p",{class:"banner",role:"status",children:a("list-server-too-old")});if(e!=="connecting"&&t.keys.status.value?.status!=="setting_up")return null;let o=n?.code==="unavailable"||!navigator.onLine?a("list-offline"):n?ge(n.code):a("list-connecting");return s("p",{class:"banner",role:"status",children:[s("span",{class:"spinner","aria-hidden":"true"}),o]})}function i0({app:t,chat:e}){let{unread:n}=e,r=e.name.value,o=t.open.value===e,i=(e.newest.value?.item??e.last.value)?.sent_at;return s("div",{role:"listitem",children:s("button",{type:"button",class:`chat-row${o?" is-open":""}${n>0?" has-unread":""}`,"aria-current":o?"true":void 0,onClick:()=>t.openChat(e),children:[s(Z,{name:r,group:e.isGroup,online:e.online.value}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:r}),e.muted.value&&s(x,{name:"mute",size:14}),e.pinned.value&&s(x,{name:"pin",size:14}),i?s("time",{class:"chat-row-time",children:et(i)}):null]}),s("span",{class:"chat-row-line",children:[s(a0,{app:t,chat:e}),e.isMentioned&&s("span",{class:"badge badge-mention",role:"img","aria-label":a("list-mentioned"),title:a("list-mentioned"),children:"@"}),n>0&&s("span",{class:`badge${e.muted.value?" badge-quiet":""}`,"aria-label":a("list-unread",{count:n}),children:n>99?"99+":n})]})]})]})})}function a0({app:t,chat:e}){if(e.typing.value.size>0)return s("span",{class:"chat-row-preview is-typing",children:a("chat-typing")});if(e.draft.value!==""&&t.open.value!==e)return s("span",{class:"chat-row-preview",children:[s("em",{children:a("list-draft")})," ",e.draft.value]});let n=!!e.waiting.value.findLast(Lt)?.failed;return n||e.lost.value.length>0&&e.unread===0?s("span",{class:"chat-row-preview is-failed",children:[s(bt,{state:"failed"}),n?a("ticks-failed"):a("list-lost")]}):s("span",{class:"chat-row-preview",children:e.standing.value==="invited"?a("list-invited"):s(l0,{app:t,chat:e})})}function l0({app:t,chat:e}){let n=e.last.value,{item:r,upTo:o=0}=e.newest.value??{},i=n!==void 0&&n.seq>o&&!r?.sending,l=r!==void 0&&Sn(r)&&e.awaitsKeyChanges.value;T(()=>{l&&t.keys.readConversation(e)},[e,l]);let c=(u,d)=>e.folds(u.from)?a("blocks-folded"):s(O,{children:[u.from===t.user&&s(bt,{state:Uo(e,u)}),u.from!==t.user&&e.isGroup&&s("span",{class:"chat-row-from",children:[P(u.from),": "]}),d]});return i&&Vd(n)?a("list-unreadable"):i&&"change"in n?ln(n,n.from,t.user):i&&n.notice?wa(n.notice):i&&!Gd(n)&&!("kind"in n&&n.kind===0)?c(n,zo(n)):r?r.type==="lost"?a("list-unreadable"):Rm(e,r,t.user)?a("past-closed-preview"):l?s("span",{class:"skeleton"}):mt(r)||r.type==="deleted"?le(r,t.user):c(r,le(r,t.user)):i||!e.newest.value?s("span",{class:"skeleton"}):a("list-no-messages")}function c0({app:t}){return t.isListed.value?s("div",{class:"list-empty",children:[s("p",{children:t.showArchived.value?a("list-no-archived"):a("list-no-chats")}),!t.showArchived.value&&s(pm,{}),!t.showArchived.value&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:a("list-start")})]}):s("div",{class:"list-skeleton","aria-label":a("list-loading"),role:"status",children:[0,1,2,3,4].map(e=>s("span",{class:"row-skeleton",children:[s("span",{class:"skeleton skeleton-round"}),s("span",{class:"row-skeleton-text",children:[s("span",{class:"skeleton"}),s("span",{class:"skeleton"})]})]},e))})}var Ge=w(s(Qs,{}));function u0(){return Ge.value}function Qs(){return s("main",{class:"screen","aria-label":a("main-starting"),"aria-busy":"true",children:s(ve,{size:64})})}function d0({user:t}){return T(()=>$d(t),[t]),s(Qs,{})}function f0({app:t}){let{status:e,reason:n}=t.state.value,r=t.open.value,o=t.panel.value,i=t.tokens.ended.value,l=i||(n?.code??"");if(e==="closed"||t.isSigningOut.value)return s(Qs,{});let c=t.hasNoStorage.value,{isAccount:u}=t.session;if(u&&(l==="no_session"||l==="token_revoked"))return s(d0,{user:t.user});if(!c&&(e==="stopped"||i!==""||l==="token_expired"&&!u))return s(Gh,{session:t.session,code:l,profile:t.profile});if(t.recovery.isOpening.value&&!n&&!c)return s(Qs,{});let d=t.keys.status.value;return!c&&(d?.status==="waiting_for_approval"||d?.status==="removed")?s(xm,{app:t,status:d}):s("main",{class:`page${r?" has-open":""}${o==="none"?"":" has-panel"}`,"aria-label":`Iris: ${t.user}`,children:[s("h1",{class:"unseen",children:"Iris"}),s(tg,{app:t}),r?s(dh,{app:t,chat:r}):s(fh,{app:t}),s(Hh,{app:t}),s(Ah,{app:t}),s(xs,{}),c?s(Jh,{app:t}):s(Em,{app:t}),t.dialog.value==="none"&&s(wn,{})]})}async function jl(t,e,n){let r=await ys.start(t,e,n);Ge.value=s(f0,{app:r}),Gf(r),Lf(),Nf(r),ae(()=>{r.keys.isReady.value&&e.dropInvitationKey(t.user).catch(()=>{})}),ae(()=>{let{unread:i}=r,l=r.open.value?.name.value;document.title=`${i.value>0?`(${i.value}) `:""}${l===void 0?"Iris":`${l} · Iris`}`});let o=q(()=>["syncing","live"].includes(r.state.value.status));t.isAccount&&ae(()=>{o.value&&lf(r.iris).catch(()=>{})}),addEventListener("keydown",i=>{i.key==="Escape"&&!document.querySelector("dialog[open]")&&r.closeTop(),i.key==="k"&&(i.ctrlKey||i.metaKey)&&(i.preventDefault(),document.querySelector(".search input")?.focus())})}function m0(t,e,n){let r=s(zh,{session:t,profile:e,signedIn:n});Ge.value=r,e.listen(({kind:o,user:i})=>{Ge.value===r&&i===t.user&&(o==="signedIn"||o==="signedOut")&&location.reload()})}async function p0(){qh(),Cf(),Ch(),Oh(),zf();let t=document.getElementById("app");t&&pc(s(u0,{}),t),addEventListener("hashchange",()=>(Hd()||Ya())&&location.reload()),jc();let e=await $o.open(()=>Ge.value=s(Zh,{})),n=m=>jl(m,e).catch(Bl),r=qd(),o=Hf();if(o){Ge.value=s(dm,{answer:o,profile:e,signedIn:n});return}let i=Ld();if(i!==void 0){Ge.value=s(fm,{link:i,profile:e,signedIn:n});return}let l=Mf();if(l){Ge.value=s(Am,{scanned:l,profile:e,signedIn:n});return}let c=await Wd(e);if(c?.session.user===r)return m0(c.session,e,n);if(c)return jl(c.session,e,c.recovery);let u=async m=>{Re(m);let h=await e.session(m);h&&await jl(h,e)},d=await e.users(),[f]=d;if(f!==void 0&&d.length===1&&(await e.session(f))?.isAccount)return u(f);Ge.value=s(Xh,{users:d,profile:e,signedIn:n,choose:m=>{u(m).catch(Bl)}})}function Bl(t){console.error("iris: the page cannot start",t),Ge.value=t instanceof Nt?s(Yh,{}):s(Vh,{hasStorage:!(t instanceof ir)})}p0().catch(Bl);
