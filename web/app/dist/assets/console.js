var ce=class{constructor(e){this.value=e}valueOf(){return this.value}},I=class extends ce{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},Q=class extends ce{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},le=class t extends ce{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof ce)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof ce&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Ar=100,oi="⁨",si="⁩";function ii(t,e,n){if(n===e||n instanceof Q&&e instanceof Q&&n.value===e.value)return!0;if(e instanceof Q&&typeof n=="string"){let o=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===o)return!0}return!1}function Or(t,e,n){return e[n]?We(t,e[n].value):(t.reportError(new RangeError("No default")),new I)}function pn(t,e){let n=[],o=Object.create(null);for(let s of e)s.type==="narg"?o[s.name]=nt(t,s.value):n.push(nt(t,s));return{positional:n,named:o}}function nt(t,e){switch(e.type){case"str":return e.value;case"num":return new Q(e.value,{minimumFractionDigits:e.precision});case"var":return ai(t,e);case"mesg":return ci(t,e);case"term":return li(t,e);case"func":return ui(t,e);case"select":return di(t,e);default:return new I}}function ai(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new I(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new I(`$${e}`);if(n instanceof ce)return n;switch(typeof n){case"string":return n;case"number":return new Q(n);case"object":if(le.supportsValue(n))return new le(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new I(`$${e}`)}}function ci(t,{name:e,attr:n}){let o=t.bundle._messages.get(e);if(!o)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new I(e);if(n){let s=o.attributes[n];return s?We(t,s):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new I(`${e}.${n}`))}return o.value?We(t,o.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new I(e))}function li(t,{name:e,attr:n,args:o}){let s=`-${e}`,i=t.bundle._terms.get(s);if(!i)return t.reportError(new ReferenceError(`Unknown term: ${s}`)),new I(s);if(n){let l=i.attributes[n];if(l){t.params=pn(t,o).named;let d=We(t,l);return t.params=null,d}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new I(`${s}.${n}`)}t.params=pn(t,o).named;let c=We(t,i.value);return t.params=null,c}function ui(t,{name:e,args:n}){let o=t.bundle._functions[e];if(!o)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new I(`${e}()`);if(typeof o!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new I(`${e}()`);try{let s=pn(t,n);return o(s.positional,s.named)}catch(s){return t.reportError(s),new I(`${e}()`)}}function di(t,{selector:e,variants:n,star:o}){let s=nt(t,e);if(s instanceof I)return Or(t,n,o);for(let i of n){let c=nt(t,i.key);if(ii(t,s,c))return We(t,i.value)}return Or(t,n,o)}function hn(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new I;t.dirty.add(e);let n=[],o=t.bundle._useIsolating&&e.length>1;for(let s of e){if(typeof s=="string"){n.push(t.bundle._transform(s));continue}if(t.placeables++,t.placeables>Ar)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${Ar}`);o&&n.push(oi),n.push(nt(t,s).toString(t)),o&&n.push(si)}return t.dirty.delete(e),n.join("")}function We(t,e){return typeof e=="string"?t.bundle._transform(e):hn(t,e)}var Rt=class{constructor(e,n,o){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=o}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let o=this.bundle._intls.get(e);o||(o={},this.bundle._intls.set(e,o));let s=JSON.stringify(n);return o[s]||(o[s]=new e(this.bundle.locales,n)),o[s]}};function gn(t,e){let n=Object.create(null);for(let[o,s]of Object.entries(t))e.includes(o)&&(n[o]=s.valueOf());return n}var Tr=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Mr(t,e){let n=t[0];if(n instanceof I)return new I(`NUMBER(${n.valueOf()})`);if(n instanceof Q)return new Q(n.valueOf(),{...n.opts,...gn(e,Tr)});if(n instanceof le)return new Q(n.toNumber(),{...gn(e,Tr)});throw new TypeError("Invalid argument to NUMBER")}var fi=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function Cr(t,e){let n=t[0];if(n instanceof I)return new I(`DATETIME(${n.valueOf()})`);if(n instanceof le||n instanceof Q)return new le(n,gn(e,fi));throw new TypeError("Invalid argument to DATETIME")}var Ir=new Map;function Rr(t){let e=Array.isArray(t)?t.join(" "):t,n=Ir.get(e);return n===void 0&&(n=new Map,Ir.set(e,n)),n}var rt=class{constructor(e,{functions:n,useIsolating:o=!0,transform:s=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:Mr,DATETIME:Cr,...n},this._useIsolating=o,this._transform=s,this._intls=Rr(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let o=[];for(let s=0;s<e.body.length;s++){let i=e.body[s];if(i.id.startsWith("-")){if(n===!1&&this._terms.has(i.id)){o.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(n===!1&&this._messages.has(i.id)){o.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return o}formatPattern(e,n=null,o=null){if(typeof e=="string")return this._transform(e);let s=new Rt(this,o,n);try{return hn(s,e).toString(s)}catch(i){if(s.errors&&i instanceof Error)return s.errors.push(i),new I().toString(s);throw i}}};var yn=/^(-?[a-zA-Z][\w-]*) *= */gm,Nr=/\.([a-zA-Z][\w-]*) *= */y,mi=/\*?\[/y,bn=/(-?[0-9]+(?:\.([0-9]+))?)/y,pi=/([a-zA-Z][\w-]*)/y,Dr=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,hi=/^[A-Z][A-Z0-9_-]*$/,Nt=/([^{}\n\r]+)/y,gi=/([^\\"\n\r]*)/y,jr=/\\([\\"])/y,Lr=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,yi=/^\n+/,Ur=/ +$/,bi=/ *\r?\n/g,vi=/( *)$/,_i=/{\s*/y,Br=/\s*}/y,wi=/\[\s*/y,ki=/\s*] */y,Si=/\s*\(\s*/y,xi=/\s*->\s*/y,Ei=/\s*:\s*/y,Pi=/\s*,?\s*/y,Ai=/\s+/y,ot=class{constructor(e){this.body=[],yn.lastIndex=0;let n=0;for(;;){let h=yn.exec(e);if(h===null)break;n=yn.lastIndex;try{this.body.push(d(h[1]))}catch(v){if(v instanceof SyntaxError)continue;throw v}}function o(h){return h.lastIndex=n,h.test(e)}function s(h,v){if(e[n]===h)return n++,!0;if(v)throw new v(`Expected ${h}`);return!1}function i(h,v){if(o(h))return n=h.lastIndex,!0;if(v)throw new v(`Expected ${h.toString()}`);return!1}function c(h){h.lastIndex=n;let v=h.exec(e);if(v===null)throw new SyntaxError(`Expected ${h.toString()}`);return n=h.lastIndex,v}function l(h){return c(h)[1]}function d(h){let v=u(),A=f();if(v===null&&Object.keys(A).length===0)throw new SyntaxError("Expected message value or attributes");return{id:h,value:v,attributes:A}}function f(){let h=Object.create(null);for(;o(Nr);){let v=l(Nr),A=u();if(A===null)throw new SyntaxError("Expected attribute value");h[v]=A}return h}function u(){let h;if(o(Nt)&&(h=l(Nt)),e[n]==="{"||e[n]==="}")return g(h?[h]:[],1/0);let v=tt();return v?h?g([h,v],v.length):(v.value=we(v.value,yi),g([v],v.length)):h?we(h,Ur):null}function g(h=[],v){for(;;){if(o(Nt)){h.push(l(Nt));continue}if(e[n]==="{"){h.push(y());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let ae=tt();if(ae){h.push(ae),v=Math.min(v,ae.length);continue}break}let A=h.length-1,X=h[A];typeof X=="string"&&(h[A]=we(X,Ur));let G=[];for(let ae of h)ae instanceof Dt&&(ae=ae.value.slice(0,ae.value.length-v)),ae&&G.push(ae);return G}function y(){i(_i,SyntaxError);let h=m();if(i(Br))return h;if(i(xi)){let v=w();return i(Br,SyntaxError),{type:"select",selector:h,...v}}throw new SyntaxError("Unclosed placeable")}function m(){if(e[n]==="{")return y();if(o(Dr)){let[,h,v,A=null]=c(Dr);if(h==="$")return{type:"var",name:v};if(i(Si)){let X=b();if(h==="-")return{type:"term",name:v,attr:A,args:X};if(hi.test(v))return{type:"func",name:v,args:X};throw new SyntaxError("Function names must be all upper-case")}return h==="-"?{type:"term",name:v,attr:A,args:[]}:{type:"mesg",name:v,attr:A}}return S()}function b(){let h=[];for(;;){switch(e[n]){case")":return n++,h;case void 0:throw new SyntaxError("Unclosed argument list")}h.push(k()),i(Pi)}}function k(){let h=m();return h.type!=="mesg"?h:i(Ei)?{type:"narg",name:h.name,value:S()}:h}function w(){let h=[],v=0,A;for(;o(mi);){s("*")&&(A=v);let X=O(),G=u();if(G===null)throw new SyntaxError("Expected variant value");h[v++]={key:X,value:G}}if(v===0)return null;if(A===void 0)throw new SyntaxError("Expected default variant");return{variants:h,star:A}}function O(){i(wi,SyntaxError);let h;return o(bn)?h=L():h={type:"str",value:l(pi)},i(ki,SyntaxError),h}function S(){if(o(bn))return L();if(e[n]==='"')return D();throw new SyntaxError("Invalid expression")}function L(){let[,h,v=""]=c(bn),A=v.length;return{type:"num",value:parseFloat(h),precision:A}}function D(){s('"',SyntaxError);let h="";for(;;){if(h+=l(gi),e[n]==="\\"){h+=et();continue}if(s('"'))return{type:"str",value:h};throw new SyntaxError("Unclosed string literal")}}function et(){if(o(jr))return l(jr);if(o(Lr)){let[,h,v]=c(Lr),A=parseInt(h||v,16);return A<=55295||57344<=A?String.fromCodePoint(A):"�"}throw new SyntaxError("Unknown escape sequence")}function tt(){let h=n;switch(i(Ai),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return ie(e.slice(h,n))}return e[n-1]===" "?ie(e.slice(h,n)):!1}function we(h,v){return h.replace(v,"")}function ie(h){let v=h.replace(bi,`
`),A=vi.exec(h)[1].length;return new Dt(v,A)}}},Dt=class{constructor(e,n){this.value=e,this.length=n}};var Oi={en:"English",de:"Deutsch"},$e=vn("en",`list-chats = Chats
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
delete-own = It is removed from the server and from everybody’s devices, and a note takes its place. Somebody may have read or copied it already.
delete-as-admin = This message of { $name } is removed from the server and from everybody’s devices. All members see that you deleted it.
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
recovery-will-not-be-able = You will not be able to read your earlier messages here, and that cannot be undone.
recovery-if-still-device-with = { $warning } If you still have a device with them, sign in there instead.
recovery-chats-groups-stay-contacts = Your chats and groups stay. Your contacts see a line that says that your keys have changed.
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
notify-reach-no-account = Only while this page is open, because you have no account.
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
api-provider_unavailable = Your organisation’s sign-in cannot be reached. Try again later, or tell whoever runs this server.
api-provider_refused = Your organisation’s sign-in has not confirmed you. Try again, or tell whoever runs this server.
api-provider_required = Use your organisation’s sign-in.
api-visit_ended = This sign-in has taken too long, or was begun in another browser or tab. Begin it again.
api-not_connected = You have no account here that is connected to this sign-in. Ask for an invitation, or sign in in another way and connect it in Settings.
api-name_taken = Your user name is taken here. If that account is yours, sign in in another way and connect it in Settings. Otherwise ask for an invitation.
api-no_user_name = Your organisation’s sign-in gives you no user name that works here. Ask for an invitation.
api-connected_elsewhere = This sign-in is connected to another account here.
api-other_person = This account is connected to another sign-in than the one that you have used.
api-not_reauthenticated = Your organisation’s sign-in has not asked you to confirm. Use a password or passkey, or tell whoever runs this server.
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
devices-if-somebody-else-may = If somebody else may have it: the same, and everybody sees a warning on all messages written on it, also your own. You cannot choose this later.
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
password-rules-password-too-easy-guess = This password is too easy to guess. Choose a few words that do not belong together.
password-rules-password-little-more-than = This password is little more than your user name. Choose another.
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
credentials-remove-passkey = Remove passkey { $number }
credentials-passkey-is-added = The passkey is added
credentials-add-passkey = Add a passkey
credentials-change-password = Change the password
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
signout-without-recovery-key-will = Without a recovery key you will never be able to read your messages again.
signout-they-come-back-when = They come back when you sign in again with your password or passkey.
signout-get-them-back-will = To get them back, you will need the recovery key that you have written down.
signout-only-device-messages-signing = This is the only device that has your messages, and signing out deletes them here. { $outlook }
signout-one-message-messages-not = { $count ->
        [one] One message has
       *[other] { $count } messages have
    } not been sent yet. Signing out deletes everything that this browser keeps for { $user }, also what was not sent.
signout-stay-signed-in = Stay signed in
signout-delete-and-sign-out = Delete and sign out
webhooks = Webhooks
webhook-label = webhook · not end-to-end encrypted
webhook-author = Webhook { $webhook }
webhook-line = Webhook { $webhook }: { $text }
webhook-added-line = { $name } added the webhook “{ $webhook }”
webhook-added-line-by-you = You added the webhook “{ $webhook }”
webhook-removed-line = { $name } removed the webhook “{ $webhook }”
webhook-removed-line-by-you = You removed the webhook “{ $webhook }”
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
`);function vn(t,e){let n=new rt(t,{useIsolating:!1});return n.addResource(new ot(e)),n}function a(t,e={}){let n=$e.getMessage(t)?.value;return n?$e.formatPattern(n,e,[]):t}function ke(t){return $e.hasMessage(t)}function st(){return $e.locales[0]}function jt(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(Oi,n))??"en"}function ee(){let t=globalThis.navigator?.language??"en";return jt([t])===st()?t:st()}async function Fr(t,e=fetch){if(t!==st()){if(t==="en"){$e=vn("en",`list-chats = Chats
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
delete-own = It is removed from the server and from everybody’s devices, and a note takes its place. Somebody may have read or copied it already.
delete-as-admin = This message of { $name } is removed from the server and from everybody’s devices. All members see that you deleted it.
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
recovery-will-not-be-able = You will not be able to read your earlier messages here, and that cannot be undone.
recovery-if-still-device-with = { $warning } If you still have a device with them, sign in there instead.
recovery-chats-groups-stay-contacts = Your chats and groups stay. Your contacts see a line that says that your keys have changed.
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
notify-reach-no-account = Only while this page is open, because you have no account.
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
api-provider_unavailable = Your organisation’s sign-in cannot be reached. Try again later, or tell whoever runs this server.
api-provider_refused = Your organisation’s sign-in has not confirmed you. Try again, or tell whoever runs this server.
api-provider_required = Use your organisation’s sign-in.
api-visit_ended = This sign-in has taken too long, or was begun in another browser or tab. Begin it again.
api-not_connected = You have no account here that is connected to this sign-in. Ask for an invitation, or sign in in another way and connect it in Settings.
api-name_taken = Your user name is taken here. If that account is yours, sign in in another way and connect it in Settings. Otherwise ask for an invitation.
api-no_user_name = Your organisation’s sign-in gives you no user name that works here. Ask for an invitation.
api-connected_elsewhere = This sign-in is connected to another account here.
api-other_person = This account is connected to another sign-in than the one that you have used.
api-not_reauthenticated = Your organisation’s sign-in has not asked you to confirm. Use a password or passkey, or tell whoever runs this server.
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
devices-if-somebody-else-may = If somebody else may have it: the same, and everybody sees a warning on all messages written on it, also your own. You cannot choose this later.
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
password-rules-password-too-easy-guess = This password is too easy to guess. Choose a few words that do not belong together.
password-rules-password-little-more-than = This password is little more than your user name. Choose another.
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
credentials-remove-passkey = Remove passkey { $number }
credentials-passkey-is-added = The passkey is added
credentials-add-passkey = Add a passkey
credentials-change-password = Change the password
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
signout-without-recovery-key-will = Without a recovery key you will never be able to read your messages again.
signout-they-come-back-when = They come back when you sign in again with your password or passkey.
signout-get-them-back-will = To get them back, you will need the recovery key that you have written down.
signout-only-device-messages-signing = This is the only device that has your messages, and signing out deletes them here. { $outlook }
signout-one-message-messages-not = { $count ->
        [one] One message has
       *[other] { $count } messages have
    } not been sent yet. Signing out deletes everything that this browser keeps for { $user }, also what was not sent.
signout-stay-signed-in = Stay signed in
signout-delete-and-sign-out = Delete and sign out
webhooks = Webhooks
webhook-label = webhook · not end-to-end encrypted
webhook-author = Webhook { $webhook }
webhook-line = Webhook { $webhook }: { $text }
webhook-added-line = { $name } added the webhook “{ $webhook }”
webhook-added-line-by-you = You added the webhook “{ $webhook }”
webhook-removed-line = { $name } removed the webhook “{ $webhook }”
webhook-removed-line-by-you = You removed the webhook “{ $webhook }”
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&($e=vn(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var Ti="iris.language";function Mi(){try{let t=localStorage.getItem(Ti);return t===null||t==="system"?"system":jt([t])}catch{return"system"}}function Wr(){let t=Mi();return t==="system"?jt(navigator.languages):t}await Fr(Wr());document.documentElement.lang=st();var P,Hr,kn,Se,_n,Ft,qr,Ut,Gr,Sn,wn,Ci,at=Symbol.for("pv"),Wt={},$t=[],Ii=/^m(i|n|o|s|text|space)$/,xn=Array.isArray,En=$t.slice,Ce=Object.assign;function Me(t){t&&t.parentNode&&t.remove()}function zr(t,e,n){var o,s,i,c={},l=arguments.length;for(i in e)i=="key"?o=e[i]:i=="ref"&&typeof t!="function"?s=e[i]:c[i]=e[i];return l>2&&(c.children=l>3?En.call(arguments,2):n),it(t,c,o,s,null)}function it(t,e,n,o,s){var i={type:t,props:e,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:at,__v:s||++Hr,__i:-1,__u:0};return!s&&P.vnode&&P.vnode(i),i}function _(t){return t.children}function Ke(t,e){this.props=t,this.context=e,this.__g=0}function xe(t,e){if(e==null)return t.__&&xe(t.__,t.__i+1);for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;return typeof t.type!="function"||t.props.__P?null:xe(t)}function Ri(t){var e,n=t.__v,o=n.__e,s=[],i=[],c=t.__P;c&&((e=Ce({constructor:at},n)).__v=n.__v+1,P.vnode&&P.vnode(e),Pn(c,e,n,t.__n,c.namespaceURI,32&n.__u?[o]:null,s,o||xe(n),32&n.__u,i),e.__v=n.__v,e.__.__k[e.__i]=e,Qr(s,e,i),n.__=n.__e=null,e.__e!=o&&Xr(e))}function Xr(t){if((t=t.__)&&t.__c&&!t.props.__P)return t.__e=null,t.__k.some(function(e){return e&&(t.__e=e.__e)}),Xr(t)}function $r(t){(8&t.__g||(t.__g|=8,Se.push(t),Ft++))&&_n==P.debounceRendering||((_n=P.debounceRendering)||queueMicrotask)(Vr)}function Vr(){try{for(var t,e=1;Se.length;)Se.length>e&&Se.sort(qr),t=Se.shift(),e=Se.length,8&t.__g&&Ri(t)}finally{(Ft=Se.length)&&(_n||queueMicrotask)(Vr)}}function Jr(t,e,n,o,s,i,c,l,d,f,u){var g,y,m,b,k,w,O=o.__k||$t,S=e.length;for(d=Ni(n,e,O,d,S),g=0;g<S;g++)(m=n.__k[g])!=null&&(y=~m.__i&&O[m.__i]||Wt,m.__i=g,w=Pn(t,m,y,s,i,c,l,d,f,u),b=m.__e,(y.ref!=m.ref||8&y.__u)&&(y.ref&&An(y.ref,null,m,y),m.ref&&u.push(m.ref,m.__c||b,m)),k=k||b,4&m.__u?(d=Zr(m,d,t,!y.__v),y.__e&&(y.__e=null)):typeof m.type=="function"&&w!==void 0?d=w:b&&(d=b.nextSibling),m.__u&=-21);return n.__e=k,d}function Ni(t,e,n,o,s){var i,c,l,d,f,u,g,y,m,b=n.length,k=b,w=0,O=0,S=t.__k=Array(s);for(i=0;i<s;i++)(c=e[i])!=null&&typeof c!="boolean"&&typeof c!="function"?(typeof c!="object"||c.constructor===String?c=S[i]=it(null,c):xn(c)?c=S[i]=it(_,{children:c}):c.constructor===at&&c.__b?c=S[i]=it(c.type,c.props,c.key,c.ref,c.__v):S[i]=c,d=i+w,c.__=t,c.__b=t.__b+1,l=null,~(f=c.__i=Di(c,n,d,k))&&(k--,(l=n[f])&&(l.__u|=2)),l&&l.__v?(c.__u|=16,f==d-1?w--:f==d+1?w++:f!=d&&(f>d?w--:w++,O=1)):(~f||(s>b?w--:s<b&&w++),typeof c.type!="function"&&(c.__u|=4))):S[i]=null;if(O){for(u=[],g=[],i=0;i<s;i++)if((c=S[i])&&16&c.__u){for(w=0,y=u.length;w<y;)u[m=w+y>>1]<c.__i?w=m+1:y=m;u[w]=c.__i,g[i]=w+1}for(w=u.length;i--;)g[i]&&(g[i]==w?w--:S[i].__u|=4)}if(k)for(i=0;i<b;i++)!(l=n[i])||2&l.__u||(l.__e==o&&(o=xe(l)),On(l,l));return o}function Zr(t,e,n,o){var s,i,c,l;if(typeof t.type=="function"){if(t.props.__P)return e;if(s=t.__k)for(i=0;i<s.length;i++)s[i]&&(s[i].__=t,e=Zr(s[i],e,n,!1));return e}for(e&&!e.parentNode&&(e=xe(t))&&!e.parentNode&&(e=null),c=t.__e,l=e;l&&l.nodeType==8;)l=l.nextSibling;for(c!=l&&(!o&&n.moveBefore&&c.parentNode?n.moveBefore(c,e):n.insertBefore(c,e||null)),e=c;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function Di(t,e,n,o){var s,i=t.key,c=t.type,l=e[n],d=l&&!(2&l.__u);if(l===null&&i==null||d&&i==l.key&&c==l.type)return n;if(o>(d?1:0)){for(s=n-1;s>=0;s--)if((l=e[s])&&!(2&l.__u)&&i==l.key&&c==l.type)return s;for(s=n+1;s<e.length;s++)if((l=e[s])&&!(2&l.__u)&&i==l.key&&c==l.type)return s}return-1}function Kr(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function Lt(t,e,n,o,s){var i,c;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof o=="string"&&(t.style.cssText=o=""),o)for(e in o)n&&e in n||Kr(t.style,e);if(n)for(e in n)o&&n[e]==o[e]||Kr(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),typeof o!="function"&&(o=null),(t.__e||(t.__e={}))[e]=n,n&&o||(c=wn[e]||(wn[e]=ji(e)),(t.__a||(t.__a={}))[e]=Sn,i=e!=(e=e.replace(Gr,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,c,i):t.removeEventListener(e,c,i));else{if(s=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function ji(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[Ut]==null)e[Ut]=Sn++;else if(e[Ut]<this.__a[t])return;return n(P.event?P.event(e):e)}}}function Pn(t,e,n,o,s,i,c,l,d,f){var u,g,y,m,b,k,w,O,S,L,D,et,tt,we,ie,h,v,A,X=e.type;if(e.constructor!==at)return null;128&n.__u&&(d=32&n.__u,u=n.__c.__z)&&(e.__u|=d,g=i=[],u.nodeType==8?l=Bt(u,i):i.push(u),l=i[0]||l),(u=P.__b)&&u(e);e:if(typeof X=="function"){y=c.length;try{if(O=e.props,S=(u=X.prototype)&&u.render,L=(u=X.contextType)&&o[u.__c],D=u?L?L.props.value:u.__:o,(m=n.__c)?(e.__c=m,2&m.__g&&(m.__g|=1)):(S?e.__c=m=new X(O,D):(e.__c=m=new Ke(O,D),m.constructor=X,m.render=Ui),L&&L.sub(m),m.state||(m.state={}),m.__n=o,m.__g|=8,m.__h=[],m.__k=[]),S&&(m.__s||(m.__s=m.state),X.getDerivedStateFromProps&&(m.__s==m.state&&(m.__s=Ce({},m.__s)),Ce(m.__s,X.getDerivedStateFromProps(O,m.__s)))),b=m.props,k=m.state,m.__v=e,n.__c){if(O!==b&&S&&!X.getDerivedStateFromProps&&m.componentWillReceiveProps&&m.componentWillReceiveProps(O,D),e.__v==n.__v&&!(8&m.__g)||!(4&m.__g)&&m.shouldComponentUpdate&&m.shouldComponentUpdate(O,m.__s,D)===!1){e.__v!=n.__v&&(m.props=O,m.state=m.__s,m.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(G){G&&(G.__=e)}),$t.push.apply(m.__h,m.__k),m.__k=[],m.__h.length&&c.push(m),l=xe(n);break e}m.componentWillUpdate&&m.componentWillUpdate(O,m.__s,D),S&&m.componentDidUpdate&&m.__h.push(function(){m.componentDidUpdate(b,k,w)})}else S&&!X.getDerivedStateFromProps&&m.componentWillMount&&m.componentWillMount(),S&&m.componentDidMount&&m.__h.push(m.componentDidMount);m.context=D,m.props=O,m.__P=t,m.__g&=-5,et=P.__r,tt=S?25:0;do m.__g&=-9,et&&et(e),u=m.render(m.props,m.state=m.__s,m.context);while(8&m.__g&&++tt<25);S&&($t.push.apply(m.__h,m.__k),m.__k=[]),m.state=m.__s,m.getChildContext&&(o=Ce({},o,m.getChildContext())),S&&n.__c&&m.getSnapshotBeforeUpdate&&(w=m.getSnapshotBeforeUpdate(b,k)),we=u&&u.type===_&&u.key==null?u.props.children:u,O.__P&&(u=l,s=(t=O.__P).namespaceURI,d=i=null,n.props&&n.props.__P!=t&&(n.__k.some(function(G){G&&On(G,G)}),n.__k=null),l=n.__k?xe(n,0):null),l=Jr(t,xn(we)?we:[we],e,n,o,s,i,c,l,d,f),O.__P&&(e.__e=null,l=u),e.__u&=-161,g&&g.some(Me),m.__h.length&&c.push(m),1&m.__g&&(m.__g&=-4)}catch(G){if(c.length=y,e.__v=null,d||i)if(G&&G.then){if(e.__u|=128|d,i){for(~(v=i.indexOf(l||void 0))||(v=i.length);(A=i[v-1])&&A.nodeType==8;)v--;for(;v<i.length;v++)if(A=i[v])if(i[v]=null,ie){if(A==h)break}else{if(A.nodeType!=8)break;A.data.startsWith("$s")&&(h=Bt(ie=A))}}if(!ie){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;ie=l}(u=Bt(ie=e.__c.__z||(e.__c.__z=ie)))?(e.__e=ie,l=u):e.__e=l,l=l&&l.nextSibling}else i&&i.some(Me);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),G&&G.then||Yr(e),P.__e(G,e,n)}}else l=e.__e=Li(n.__e,e,n,o,s,i,c,d,f,t);return(u=P.diffed)&&u(e),l}function Bt(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function Yr(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(Yr))}function Qr(t,e,n){for(var o=0;o<n.length;)An(n[o++],n[o++],n[o++]);P.__c&&P.__c(e,t),t.some(function(s){try{t=s.__h,s.__h=[],t.some(function(i){i.call(s)})}catch(i){P.__e(i,s.__v)}})}function Li(t,e,n,o,s,i,c,l,d,f){var u,g,y,m,b,k,w,O,S=n.props||Wt,L=e.props,D=e.type;if(D=="svg"?s="http://www.w3.org/2000/svg":D=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),i){for(u=0;u<i.length;u++)if((b=i[u])&&(D?b.localName==D:b.nodeType==3)){t=b,i[u]=null;break}}if(!t){if(O=f.ownerDocument||document,!D)return O.createTextNode(L);t=O.createElementNS(s,D,L.is?L:f),l&&(P.__m&&P.__m(e,i),l=!1),i=null}if(D){if(f=D=="template"&&t.content||t,i=D=="textarea"&&L.defaultValue!=null?null:i&&En.call(f.childNodes),!l&&i)for(S={},u=0;u<t.attributes.length;u++)S[(b=t.attributes[u]).name]=b.value;for(u in S)b=S[u],u=="dangerouslySetInnerHTML"?y=b:u=="children"||u in L||u=="value"&&"defaultValue"in L||u=="checked"&&"defaultChecked"in L||Lt(t,u,null,b,s);for(u in L)b=L[u],u=="children"?m=b:u=="dangerouslySetInnerHTML"?g=b:u=="value"?k=b:u=="checked"?w=b:l&&typeof b!="function"||S[u]===b||Lt(t,u,b,S[u],s);g?(l||y&&(g.__html==y.__html||g.__html==t.innerHTML)||(t.innerHTML=g.__html),e.__k=[]):(y&&(t.textContent=""),(D=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&Ii.test(D))&&(s="http://www.w3.org/1999/xhtml"),Jr(f,xn(m)?m:[m],e,n,o,s,i,c,i?i[0]:n.__k&&xe(n,0),l,d),i&&i.some(Me)),l&&D!="textarea"||(u="value",D=="progress"&&k==null?t.removeAttribute(u):k==null||k===t[u]&&(D!="progress"||k)||Lt(t,u,k,S[u],s),u="checked",w!=null&&w!=t[u]&&Lt(t,u,w,S[u],s))}else S===L||l&&t.data==L||(t.data=L);return t}function An(t,e,n,o){try{typeof t=="function"?e?e.__x=t(e)||1:o&&(o=o.__c||o.__e)&&(e=o.__x)&&(o.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(s){P.__e(s,n)}}function On(t,e,n){var o,s,i,c;if(P.unmount&&P.unmount(t),!(o=t.ref)||o.current&&o.current!=t.__e||An(o,null,e,t),o=t.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){P.__e(l,e)}o.__P=o.__n=null}if(o=t.__k)for(c=0;c<o.length;c++)o[c]&&On(o[c],e,typeof t.type!="function"||n&&!t.props.__P);!n&&(o=t.__c)&&(o=o.__z)&&(s=Bt(o,i=[]))&&(o==t.__e&&i.some(Me),Me(s),Me(o)),n||Me(t.__e),t.__e=t.__c=t.__=null}function Ui(t,e,n){return this.constructor(t,n)}function eo(t,e){var n,o,s,i;P.__&&P.__(t,e),e.nodeType==9&&(e=e.documentElement),o=(n=t&&32&t.__u)?null:e.__k,e.__k=it(_,{children:[t]}),s=[],i=[],Pn(e,e.__k,o||Wt,Wt,e.namespaceURI,o?null:e.firstChild?En.call(e.childNodes):null,s,o?o.__e:e.firstChild,n,i),Qr(s,e.__k,i),e.__k.props.children=null}P={__e:function(t,e,n,o){for(var s,i,c;e=e.__;)if((s=e.__c)&&!(1&s.__g)){s.__g|=4;try{if((c=(i=s.constructor)&&i.getDerivedStateFromError)&&s.setState(i.getDerivedStateFromError(t)),s.componentDidCatch&&(s.componentDidCatch(t,o||{}),c=1),c&&8&s.__g)return void(s.__g|=2)}catch(l){t=l}}throw Ft=0,t}},Hr=0,kn=function(t){return t!=null&&t.constructor===at},Ke.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=Ce({},this.state)),typeof t=="function"&&(t=t(Ce({},n),this.props)),t&&(Ce(n,t),this.__v&&(e&&this.__k.push(e),$r(this)))},Ke.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),$r(this))},Ke.prototype.render=_,Se=[],Ft=0,qr=function(t,e){return t.__v.__b-e.__v.__b},Ut=Symbol(),Gr=/(PointerCapture)$|Capture$/i,Sn=0,wn={},Ci=0;var lt,K,Tn,to,Mn=Object.is,Kt=0,uo=[],Cn=[],W=P,no=W.__b,ro=W.__r,oo=W.diffed,so=W.__c,io=W.unmount,ao=W.__;function Rn(t,e){W.__h&&W.__h(K,t,Kt||e),Kt=0;var n=K.__H||(K.__H={__:[],__h:[]});return t>=n.__.length&&n.__.push({}),n.__[t]}function x(t){return Kt=1,Bi(mo,t)}function Bi(t,e,n){var o=Rn(lt++,2);if(o.t=t,!o.__c&&(o.__=[n?n(e):mo(void 0,e),function(i){var c=(o.__N||o.__)[0],l=o.t(c,i);Mn(c,l)||(o.__N=[l,o.__[1]],o.__c.setState({}))}],o.__c=K,!K.__f)){K.__f=!0;var s=K.shouldComponentUpdate;K.shouldComponentUpdate=function(i,c,l){var d=this.__H;if(!d)return!0;var f=!1,u=this.props!=i;if(d.__.some(function(y){y.__N&&(f=!0,Mn(y.__[0],y.__N[0])||(u=!0))}),s){var g=s.call(this,i,c,l);return f?g||u:g}return!f||u}}return o.__}function B(t,e){var n=Rn(lt++,3);!W.__s&&fo(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,K.__H.__h.push(n))}function he(t){return Kt=5,Ht(function(){return{current:t}},[])}function Ht(t,e){var n=Rn(lt++,7);return fo(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function Fi(){var t;do{for(;t=Cn.shift();)try{ct(t)}catch(n){W.__e(n,{__:(t=t.__P)&&t.__v})}for(;t=uo.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(ct),e.__h.some(In),e.__h=[]}catch(n){e.__h=[],W.__e(n,t.__v)}}}while(Cn.length)}W.__b=function(t){K=null,no&&no(t)},W.__=function(t,e){t&&e.__k&&e.__k.__m&&(t.__m=e.__k.__m),ao&&ao(t,e)},W.__r=function(t){ro&&ro(t),lt=0;var e=(K=t.__c).__H;e&&(Tn==K?K.__h=[]:(e.__h.some(ct),e.__h.some(In),lt=0),e.__h=[],e.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})),Tn=K},W.diffed=function(t){oo&&oo(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&lo(uo.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),Tn=K=null},W.__c=function(t,e){e.some(function(n){try{n.__h.some(ct),n.__h=n.__h.filter(function(o){return!o.__||In(o)})}catch(o){n.__h=[function(){throw o}]}}),so&&so(t,e)},W.unmount=function(t){io&&io(t);var e,n,o=t.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,lo(Cn.push(s))}else ct(s)}catch(i){e=i}}),o.__H=void 0,e&&W.__e(e,o.__v))};var co=typeof requestAnimationFrame=="function";function Wi(t){var e,n=function(){clearTimeout(o),co&&cancelAnimationFrame(e),setTimeout(t)},o=setTimeout(n,35);co&&(e=requestAnimationFrame(n))}function lo(t){t!=1&&to==W.requestAnimationFrame||((to=W.requestAnimationFrame)||Wi)(Fi)}function ct(t){var e=K,n=t.__c;typeof n=="function"&&(t.__c=void 0,n()),K=e}function In(t){var e=K;t.__c=t.__(),K=e}function fo(t,e){return!t||t.length!=e.length||e.some(function(n,o){return!Mn(n,t[o])})}function mo(t,e){return typeof e=="function"?e(t):e}var $i=Symbol.for("preact-signals");function Xt(){if(ge>1)ge--;else{var t,e=!1;for((function(){var s=Gt;for(Gt=void 0;s!==void 0;){var i=s.S;if(i.v===s.v)for(var c=i.t;c!==void 0;c=c.x)c.i===s.i&&(c.i=i.i);s=s.o}})();dt!==void 0;){var n=dt;for(dt=void 0,qt++;n!==void 0;){var o=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&ho(n))try{n.c()}catch(s){e||(t=s,e=!0)}n=o}}if(qt=0,ge--,e)throw t}}function Dn(t){if(ge>0)return t();Nn=++Ki,ge++;try{return t()}finally{Xt()}}var ut,j=void 0;function ft(t){var e=j,n=ut;j=void 0,ut=void 0;try{return t()}finally{j=e,ut=n}}var dt=void 0,ge=0,qt=0,Ki=0,Nn=0,Gt=void 0,zt=0;function po(t){if(j!==void 0){var e=t.n;if(e===void 0||e.t!==j)return e={i:0,S:t,p:j.s,n:void 0,t:j,e:void 0,x:void 0,r:e},j.s!==void 0&&(j.s.n=e),j.s=e,t.n=e,32&j.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=j.s,e.n=void 0,j.s.n=e,j.s=e),e}}function H(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}H.prototype.brand=$i;H.prototype.h=function(){return!0};H.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:ft(function(){var o;(o=e.W)==null||o.call(e)}))};H.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,o=t.x;n!==void 0&&(n.x=o,t.e=void 0),o!==void 0&&(o.e=n,t.x=void 0),t===this.t&&(this.t=o,o===void 0&&ft(function(){var s;(s=e.Z)==null||s.call(e)}))}};H.prototype.subscribe=function(t){var e=this;return ye(function(){var n=e.value;ft(function(){return t(n)})},{name:"sub"})};H.prototype.valueOf=function(){return this.value};H.prototype.toString=function(){return this.value+""};H.prototype.toJSON=function(){return this.value};H.prototype.peek=function(){var t=this;return ft(function(){return t.value})};Object.defineProperty(H.prototype,"value",{get:function(){var t=po(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(qt>100)throw new Error("Cycle detected");(function(n){ge!==0&&qt===0&&n.l!==Nn&&(n.l=Nn,Gt={S:n,v:n.v,i:n.i,o:Gt})})(this),this.v=t,this.i++,zt++,ge++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Xt()}}}});function M(t,e){return new H(t,e)}function ho(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function go(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function yo(t){for(var e=t.s,n=void 0;e!==void 0;){var o=e.p;e.i===-1?(e.S.U(e),o!==void 0&&(o.n=e.n),e.n!==void 0&&(e.n.p=o)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=o}t.s=n}function Ie(t,e){H.call(this,void 0,e),this.x=t,this.s=void 0,this.g=zt-1,this.f=4}Ie.prototype=new H;Ie.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===zt))return!0;if(this.g=zt,this.f|=1,this.i>0&&!ho(this))return this.f&=-2,!0;var t=j;try{go(this),j=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return j=t,yo(this),this.f&=-2,!0};Ie.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}H.prototype.S.call(this,t)};Ie.prototype.U=function(t){if(this.t!==void 0&&(H.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};Ie.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Ie.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=po(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function Vt(t,e){return new Ie(t,e)}function bo(t){var e=t.j;if(t.j=void 0,typeof e=="function"){ge++;var n=j;j=void 0;try{e()}catch(o){throw t.f&=-2,t.f|=8,jn(t),o}finally{j=n,Xt()}}}function jn(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.x=void 0,t.s=void 0,bo(t)}function Hi(t){if(j!==this)throw new Error("Out-of-order effect");yo(this),j=t,this.f&=-2;try{8&this.f&&jn(this)}finally{Xt()}}function He(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,ut&&ut.push(this)}He.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};He.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,bo(this),go(this),ge++;var t=j;return j=this,Hi.bind(this,t)};He.prototype.N=function(){2&this.f||(this.f|=2,this.u=dt,dt=this)};He.prototype.d=function(){this.f|=8,1&this.f||jn(this)};He.prototype.dispose=function(){this.d()};function ye(t,e){var n=new He(t,e);try{n.c()}catch(s){throw n.d(),s}var o=n.d.bind(n);return o[Symbol.dispose]=o,o}var vo,Zt,Jt,qi=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var _o=[];ye(function(){vo=this.N})();function qe(t,e){P[t]=e.bind(null,P[t]||function(){})}function mt(t){if(Jt){var e=Jt;Jt=void 0,e()}Jt=t&&t.S()}function wo(t){var e=this,n=t.data,o=zi(n);o.name="ReactiveDom",o.value=n;var s=Ht(function(){for(var l=e,d=e.__v;d=d.__;)if(d.__c){d.__c.__$f|=4;break}var f=Vt(function(){var m=o.value.value;return m===0?0:m===!0?"":m||""}),u=Vt(function(){return!Array.isArray(f.value)&&!kn(f.value)}),g=ye(function(){if(this.N=ko,u.value){var m=f.value;l.__v&&l.__v.__e&&l.__v.__e.nodeType===3&&(l.__v.__e.data=m)}}),y=e.__$u.d;return e.__$u.d=function(){g(),y.call(this)},[u,f]},[]),i=s[0],c=s[1];return i.value?c.peek():c.value}wo.displayName="ReactiveTextNode";Object.defineProperties(H.prototype,{constructor:{configurable:!0,value:zr(_,null).constructor},type:{configurable:!0,value:wo},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});qe("__b",function(t,e){if(mt(),Zt=void 0,typeof e.type=="string"){var n,o=e.props;for(var s in o)if(s!=="children"){var i=o[s];i instanceof H&&(n||(e.__np=n={}),n[s]=i,o[s]=i.peek())}}t(e)});qe("__r",function(t,e){if(t(e),e.type!==_){mt();var n,o=e.__c;o&&(o.__$f&=-2,(n=o.__$u)===void 0&&(o.__$u=n=(function(s,i){var c;return ye(function(){c=this},{name:i}),c.c=s,c})((function(s){return function(){var i;qi&&((i=this.y)==null||i.call(this)),s.__$f|=1,s.setState({})}})(o),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Zt=o,mt(n)}});qe("__e",function(t,e,n,o){mt(),Zt=void 0,t(e,n,o)});qe("diffed",function(t,e){mt(),Zt=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var o=e.__np,s=e.props,i=n.U;if(i)for(var c in i){var l=i[c];l===void 0||o&&c in o||(l.d(),i[c]=void 0)}if(o){i||(i={},n.U=i);for(var d in o){var f=i[d],u=o[d];f===void 0?(f=Gi(n,d,u,s),i[d]=f):f.o(u,s)}}}t(e)});function Gi(t,e,n,o){var s=e in t&&t.ownerSVGElement===void 0,i=M(n);return{o:function(c,l){i.value=c,o=l},d:ye(function(){this.N=ko;var c=i.value.value;o[e]!==c&&(o[e]=c,s?t[e]=c:c!=null&&(c!==!1||e[4]==="-")?t.setAttribute(e,c):t.removeAttribute(e))})}}qe("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var o=n.U;if(o){n.U=void 0;for(var s in o){var i=o[s];i&&i.d()}}}var c=e.__np;if(c){var l=e.props;for(var d in c)l[d]=c[d]}e.__np=void 0}else{var f=e.__c;if(f){f.__$f|=8;var u=f.__$u;u&&(f.__$u=void 0,u.d())}}t(e)});qe("__h",function(t,e,n,o){o<3&&(e.__$f|=2),t(e,n,o)});Ke.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,o=n&&n.s!==void 0;for(var s in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(o||i||4&this.__$f)||1&this.__$f)return!0}else if(!(o||4&this.__$f)||3&this.__$f)return!0;for(var c in t)if(c!=="__source"&&t[c]!==this.props[c])return!0;for(var l in this.props)if(!(l in t))return!0;return!1};function zi(t,e){return Ht(function(){return M(t,e)},[])}var Xi=function(t){queueMicrotask(function(){queueMicrotask(t)})};function Vi(){Dn(function(){for(var t;t=_o.shift();)vo.call(t)})}function ko(){_o.push(this)===1&&(P.requestAnimationFrame||Xi)(Vi)}function Ln(t){return ke(`error-${t}`)?a(`error-${t}`):a("error-unknown")}function Ji(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function So(t){let e=Ji(t);return ke(`error-${e}`)||console.error("iris:",t),Ln(e)}function pt(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var T=class extends Error{constructor(n,o,s={}){super(o);this.code=n;this.fields=s}code;fields};function Ge(t){return t instanceof T?t.message:So(t)}var Zi=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],Yi=["name","title","label","taken_by"];async function V(t,e){let n=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e),referrerPolicy:"same-origin"}).catch(()=>{}),o=await n?.text().then(ea).catch(()=>{});if(n?.ok&&o)return o;let s=o?.code??"unavailable";throw new T(s,Qi(s,o?.detail),{...o})}function Qi(t,e){return ke(`api-${t}`)?a(`api-${t}`):Zi.includes(t)||e===void 0?Ln(t):e}function ea(t){return JSON.parse(t,(e,n)=>Yi.includes(e)&&typeof n=="string"?pt(n):n)}var xo=6e4,Eo=M(0);function ht(){return Eo.value,Date.now()}function Po(){let t=()=>{Eo.value+=1},e=()=>{t(),setTimeout(e,xo-Date.now()%xo)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var Un=M(new Set);function Ao(t){t.some(e=>!Un.peek().has(e))&&(Un.value=new Set([...Un.peek(),...t]))}var ta=50,na=1e4,Yt=new Map,gt=M(new Map),yt=new Set,Oo=M(new Set),Bn=M(new Set),Wn,Fn=!1;function To(t,e=new Map){Wn=t,gt.value=e}function Mo(t){let e=Yt.get(t);if(e)return e;let n=M(gt.peek().get(t)??t);return Yt.set(t,n),ra(t),n}function ra(t){Wn===void 0||yt.has(t)||(yt.add(t),setTimeout(()=>{Co()}))}function be(t){return Mo(t).value}async function Co(){if(!Fn){Fn=!0;try{for(;yt.size>0;){let t=[...yt].slice(0,ta),e=await V("users/profiles",{user:Wn,users:t});oa(e),Oo.value=new Set([...Oo.value,...t.filter(n=>!e.users.some(o=>o.user===n))]);for(let n of t)yt.delete(n)}}catch{setTimeout(()=>{Co()},na)}finally{Fn=!1}}}function oa({users:t}){Ao(t.filter(({bot:s})=>s).map(({user:s})=>s));for(let{user:s,name:i}of t)Yt.has(s)||Yt.set(s,M(i)),Mo(s).value=i;let e=t.filter(({user:s,name:i})=>gt.peek().get(s)!==i);e.length>0&&(gt.value=new Map([...gt.peek(),...e.map(({user:s,name:i})=>[s,i])]));let n=t.filter(s=>s.suspended!==Bn.peek().has(s.user));if(n.length===0)return;let o=[...Bn.peek()].filter(s=>!n.some(i=>i.user===s));Bn.value=new Set([...o,...n.filter(s=>s.suspended).map(({user:s})=>s)])}var bt=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return(Re(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return Re(n=>n.getItem(this.#e+e))??void 0}set(e,n){Re(o=>o.setItem(this.#e+e,n))}delete(e){Re(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function Re(t){try{return t(localStorage)}catch{return}}function Io(t){return`iris.converted:${t.toLowerCase()}`}function Qt(t){Re(e=>e.setItem(Io(t),"true"))}function Ro(t){return Re(e=>e.getItem(Io(t)))==="true"}var sa;function No(t){sa?.(t)}var Do="reauthentication_required",ue=M(void 0),$n;async function en(t){let e=await V("account",{user:t});return e.password&&e.password_is_derived&&Qt(t),e}async function Kn(t,e,n={}){let o=()=>V(e,{...n,user:t});try{return await o()}catch(s){if(!(s instanceof T)||s.code!==Do)throw s;return await ia(t),o()}}function ia(t){return $n??=ca(t).finally(()=>$n=void 0),$n}async function aa(t,e,n){let o=n??await en(t);ue.value?.answer("closed");let s=await new Promise(i=>{let c=l=>{ue.value?.answer===c&&(ue.value=void 0),i(l)};ue.value={...e,user:t,account:o,answer:c}});if(s==="closed")throw new T(Do,a("reauthentication-needs-password-or-passkey"));return typeof s=="string"?void 0:s}async function ca(t){let e=await en(t),n=e.fresh_for_s>0?void 0:await aa(t,{},e);n&&No(n)}var la=Symbol.for("pv"),ua=0;function r(t,e,n,o,s,i){e||(e={});var c,l,d=e;if("ref"in d&&typeof t!="function")for(l in d={},e)l=="ref"?c=e[l]:d[l]=e[l];var f={type:t,props:d,key:n,ref:c,__k:null,__:null,__b:0,__e:null,__c:null,constructor:la,__v:--ua,__i:-1,__u:0};return(s||i)&&(f.__source=s,f.__self=i),P.vnode&&P.vnode(f),f}var da={attach:r("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:r("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),microphone:r("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:r("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:r("path",{d:"M9 6v12m6-12v12"}),search:r("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:r("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:r("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:r("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:r("path",{d:"M18 6 6 18M6 6l12 12"}),down:r("path",{d:"m6 9 6 6 6-6"}),info:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:r("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:r("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:r("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:r("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),mute:r("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:r("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:r("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:r("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:r("path",{d:"M12 5v14M5 12h14"}),check:r("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:r("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:r("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:r("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:r("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:r("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:r("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:r("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:r("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:r("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:r("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:r("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:r("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:r("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:r("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:r("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:r("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:r("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:r("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:r("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function C({name:t,size:e=20}){return r("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:da[t]})}function Hn({size:t=28}){return r("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[r("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),r("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),r("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),r("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function tn(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function ze(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var Vu=a("names-names-1-64-letters");var ma={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function jo(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function Lo(t=[]){let e={challenge:await ga(),allowCredentials:t.map(ya),userVerification:"required",extensions:ma},{id:n,response:o,prf:s}=await pa(navigator.credentials.get({publicKey:e})),i={id:n,client_data:ze(o.clientDataJSON),authenticator_data:ze(o.authenticatorData),signature:ze(o.signature)},c=new Uint8Array(s?.results?.first??new ArrayBuffer(0)),l={credential:n,wrappingKey:c.length===32?ze(c):void 0};return{handle:ze(o.userHandle),passkey:i,proof:l}}async function pa(t){let e=await t.catch(()=>null);if(!e)throw new T("no_passkey",a("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:ha(e)}}function ha(t){try{return t.getClientExtensionResults().prf}catch{return}}async function ga(){return tn((await V("passkey-challenge",{})).challenge)}function ya(t){return{type:"public-key",id:tn(t)}}async function Uo(t,e,n,o){let s=n&&!Ro(t)?(await V("password-salt",{user:t})).salt:void 0,{signInSecret:i,wrappingKey:c,oldHashProofs:l}=await ba({user:t,typed:e,oldSalt:s}),d=u=>(Qt(t),u),{wrap:f}=await o({sign_in_secret:i,old_hash_proof:l?.client}).then(d,u=>{if(!(u instanceof T)||u.code!=="old_password")throw u;if(!l||u.fields.old_hash_proof!==l.server)throw new T("wrong_password",a("password-user-name-or-password"));return o({password:e})});return{credential:"",wrappingKey:c,signInSecret:i,wrap:f}}async function ba(t){let e=new Worker(new URL("password.js",import.meta.url),{type:"module"}),n=await new Promise((o,s)=>{e.onmessage=({data:i})=>o(i),e.onerror=i=>{i.preventDefault(),s(new T("no_derivation",a("password-browser-could-not-check")))},e.postMessage(t)}).finally(()=>e.terminate());if("weakness"in n)throw new T("weak_password",n.weakness);return n}var ad=new TextEncoder().encode("0123456789abcdef");var St=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Fo.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_machine_free(e,0)}addEntropy(e){let n=Ee(e,p.__wbindgen_malloc),o=R,s=p.machine_addEntropy(this.__wbg_ptr,n,o);if(s[1])throw re(s[0])}command(e,n,o){let s,i;try{let c=+n,l=+o,d=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),f=R,u=p.machine_command(this.__wbg_ptr,d,f,c,l);return s=u[0],i=u[1],de(u[0],u[1])}finally{p.__wbindgen_free(s,i,1)}}connected(e,n,o){let s=+n,i=+o,c=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),l=R;p.machine_connected(this.__wbg_ptr,c,l,s,i)}deadline(){let e=p.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){p.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){p.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),o=R,s=p.machine_handled(this.__wbg_ptr,n,o);if(s[1])throw re(s[0])}isIdle(){return p.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return p.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return p.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let o=p.machine_losses(this.__wbg_ptr);return e=o[0],n=o[1],de(o[0],o[1])}finally{p.__wbindgen_free(e,n,1)}}constructor(e,n,o,s,i,c){let l=BigInt.asIntN(64,s),d,f,u,g,y,m,b,k,w,O;try{d=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),f=R,u=ne(n,p.__wbindgen_malloc,p.__wbindgen_realloc),g=R,y=ne(o,p.__wbindgen_malloc,p.__wbindgen_realloc),m=R,b=wa(i)?0:ne(i,p.__wbindgen_malloc,p.__wbindgen_realloc),k=R,w=Ee(c,p.__wbindgen_malloc),O=R}catch(L){throw w&&p.__wbindgen_free(w,O*1,1),b&&p.__wbindgen_free(b,k*1,1),y&&p.__wbindgen_free(y,m*1,1),u&&p.__wbindgen_free(u,g*1,1),d&&p.__wbindgen_free(d,f*1,1),L}let S=p.machine_new(d,f,u,g,y,m,l,b,k,w,O);if(S[2])throw re(S[1]);return this.__wbg_ptr=S[0],Fo.register(this,this.__wbg_ptr,this),this}probe(e,n){p.machine_probe(this.__wbg_ptr,e,n)}received(e,n,o){let s=+n,i=+o,c=Ee(e,p.__wbindgen_malloc),l=R;p.machine_received(this.__wbg_ptr,c,l,s,i)}stored(e,n,o,s,i){let c=+e,l,d,f,u,g,y,m,b;try{l=ka(n,p.__wbindgen_malloc),d=R,f=ne(o,p.__wbindgen_malloc,p.__wbindgen_realloc),u=R,g=Ee(s,p.__wbindgen_malloc),y=R,m=ne(i,p.__wbindgen_malloc,p.__wbindgen_realloc),b=R}catch(w){throw m&&p.__wbindgen_free(m,b*1,1),g&&p.__wbindgen_free(g,y*1,1),f&&p.__wbindgen_free(f,u*1,1),l&&p.__wbindgen_free(l,d*8,8),w}let k=p.machine_stored(this.__wbg_ptr,c,l,d,f,u,g,y,m,b);if(k[1])throw re(k[0])}transmit(){let e=p.machine_transmit(this.__wbg_ptr);var n=zn(e[0],e[1]).slice();return p.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let o,s;try{let i=p.machine_turn(this.__wbg_ptr,e,n);return o=i[0],s=i[1],de(i[0],i[1])}finally{p.__wbindgen_free(o,s,1)}}unsettled(){return p.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(St.prototype[Symbol.dispose]=St.prototype.free);var xt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Wo.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_opener_free(e,0)}finish(){let e=p.opener_finish(this.__wbg_ptr);if(e[1])throw re(e[0])}constructor(e){let n=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),o=R,s=p.opener_new(n,o);if(s[2])throw re(s[1]);return this.__wbg_ptr=s[0],Wo.register(this,this.__wbg_ptr,this),this}open(e){let n=Ee(e,p.__wbindgen_malloc),o=R,s=p.opener_open(this.__wbg_ptr,n,o);if(s[3])throw re(s[2]);var i=zn(s[0],s[1]).slice();return p.__wbindgen_free(s[0],s[1]*1,1),i}parts(){return p.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(xt.prototype[Symbol.dispose]=xt.prototype.free);var Et=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,$o.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_sealer_free(e,0)}finish(e,n){let o,s;try{let l,d,f,u;try{l=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),d=R,f=ne(n,p.__wbindgen_malloc,p.__wbindgen_realloc),u=R}catch(y){throw f&&p.__wbindgen_free(f,u*1,1),l&&p.__wbindgen_free(l,d*1,1),y}let g=p.sealer_finish(this.__wbg_ptr,l,d,f,u);var i=g[0],c=g[1];if(g[3])throw i=0,c=0,re(g[2]);return o=i,s=c,de(i,c)}finally{p.__wbindgen_free(o,s,1)}}id(){let e,n;try{let i=p.sealer_id(this.__wbg_ptr);var o=i[0],s=i[1];if(i[3])throw o=0,s=0,re(i[2]);return e=o,n=s,de(o,s)}finally{p.__wbindgen_free(e,n,1)}}constructor(e,n){let o=+n,s=Ee(e,p.__wbindgen_malloc),i=R,c=p.sealer_new(s,i,o);if(c[2])throw re(c[1]);return this.__wbg_ptr=c[0],$o.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=p.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=Ee(e,p.__wbindgen_malloc),o=R,s=p.sealer_seal(this.__wbg_ptr,n,o);if(s[3])throw re(s[2]);var i=zn(s[0],s[1]).slice();return p.__wbindgen_free(s[0],s[1]*1,1),i}};Symbol.dispose&&(Et.prototype[Symbol.dispose]=Et.prototype.free);function Ho(t){let e,n;try{let i=Ee(t,p.__wbindgen_malloc),c=R,l=p.createInvitation(i,c);var o=l[0],s=l[1];if(l[3])throw o=0,s=0,re(l[2]);return e=o,n=s,de(o,s)}finally{p.__wbindgen_free(e,n,1)}}function va(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_4c88d8bf264fd984:function(e,n){throw new Error(de(e,n))},__wbg_call_c84ca2ed0cdfeda3:function(e,n,o,s,i){let c=String.prototype.normalize.call(de(n,o),de(s,i)),l=ne(c,p.__wbindgen_malloc,p.__wbindgen_realloc),d=R;Ko().setInt32((e>>>0)+4,d,!0),Ko().setInt32((e>>>0)+0,l,!0)},__wbindgen_generic_0000000000000001:function(e,n){return de(e,n)},__wbindgen_init_externref_table:function(){let e=p.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var Fo=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_machine_free(t,1)),Wo=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_opener_free(t,1)),$o=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_sealer_free(t,1));function zn(t,e){return t=t>>>0,Ve().subarray(t/1,t/1+e)}var Ne=null;function Ko(){return(Ne===null||Ne.buffer.detached===!0||Ne.buffer.detached===void 0&&Ne.buffer!==p.memory.buffer)&&(Ne=new DataView(p.memory.buffer)),Ne}var _t=null;function _a(){return(_t===null||_t.byteLength===0)&&(_t=new Float64Array(p.memory.buffer)),_t}function de(t,e){return t=t>>>0,xa(Ve().subarray(t,t+e))}var wt=null;function Ve(){return(wt===null||wt.byteLength===0)&&(wt=new Uint8Array(p.memory.buffer)),wt}function wa(t){return t==null}function Ee(t,e){let n=e(t.length*1,1)>>>0;return Ve().set(t,n/1),R=t.length,n}function ka(t,e){let n=e(t.length*8,8)>>>0;return _a().set(t,n/8),R=t.length,n}function ne(t,e,n){if(n===void 0){let l=kt.encode(t),d=e(l.length,1)>>>0;return Ve().subarray(d,d+l.length).set(l),R=l.length,d}let o=t.length,s=e(o,1)>>>0,i=Ve(),c=0;for(;c<o;c++){let l=t.charCodeAt(c);if(l>127)break;i[s+c]=l}if(c!==o){c!==0&&(t=t.slice(c)),s=n(s,o,o=c+t.length*3,1)>>>0;let l=Ve().subarray(s+c,s+o),d=kt.encodeInto(t,l);c+=d.written,s=n(s,o,c,1)>>>0}return R=c,s}function re(t){let e=p.__wbindgen_externrefs.get(t);return p.__externref_table_dealloc(t),e}var nn=new TextDecoder("utf-8",{ignoreBOM:!0});nn.decode();var Sa=2146435072,Gn=0;function xa(t){return Gn+=t.length,Gn>=Sa&&(nn=new TextDecoder("utf-8",{ignoreBOM:!0}),nn.decode(),Gn=t.length),nn.decode(t)}var kt=new TextEncoder;"encodeInto"in kt||(kt.encodeInto=function(t,e){let n=kt.encode(t);return e.set(n),{read:t.length,written:n.length}});var R=0,Ea,Pa,p;function Aa(t,e){return Pa=t,p=t.exports,Ea=e,Ne=null,_t=null,wt=null,p.__wbindgen_start(),p}async function Oa(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(s){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",s);else throw s}let o=await t.arrayBuffer();return await WebAssembly.instantiate(o,e)}else{let o=await WebAssembly.instantiate(t,e);return o instanceof WebAssembly.Instance?{instance:o,module:t}:o}function n(o){switch(o){case"basic":case"cors":case"default":return!0}return!1}}var vt;async function qo(t){return p!==void 0?p:(vt===void 0&&(vt=Ta(t),vt.catch(()=>{vt=void 0})),vt)}async function Ta(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=va();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:o}=await Oa(await t,e);return Aa(n,o)}var Ma=32,Xn;function rn(t){return Xn??=Ca(t).catch(e=>{throw Xn=void 0,e}),Xn}async function Ca(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:o}=await import(n);e=await o(e)}return qo({module_or_path:e})}function Vn(t,e=Ma){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}async function Zn(t){await rn(t);let{key:e,invitation:n}=JSON.parse(Vn(Ho));return{key:e,invitation:btoa(String.fromCharCode(...n))}}var Zo=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","notice","webhook_added","webhook_removed"];var ap=[...Zo,"transfer"];var Ap=new TextEncoder;if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var Hg=29*864e5;var Yo=()=>document.visibilityState==="visible"&&document.hasFocus(),Qo=M(Yo()),es=()=>{Qo.value=Yo()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,es);document.addEventListener("visibilitychange",es);var _y=M(!1),wy=M(!1);var ky=Promise.resolve();var ts="iris.user";function ns(){return sessionStorage.getItem(ts)}function Qn(t){sessionStorage.setItem(ts,t)}var Ja="iris-reauthenticated";async function rs(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new T("no_window",a("provider-allow-window"));try{e.location.replace((await V("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function os(t,e){let n=new BroadcastChannel(Ja);return n.onmessage=({data:o})=>{o===t&&e()},()=>n.close()}var Xy=new Intl.DateTimeFormat(ee(),{hour:"numeric",minute:"2-digit"}),Vy=new Intl.DateTimeFormat(ee(),{weekday:"long"}),Jy=new Intl.DateTimeFormat(ee(),{day:"numeric",month:"short"}),Zy=new Intl.DateTimeFormat(ee(),{day:"numeric",month:"short",year:"numeric"}),Yy=new Intl.DateTimeFormat(ee(),{weekday:"long",day:"numeric",month:"long"}),Qy=new Intl.DateTimeFormat(ee(),{dateStyle:"full",timeStyle:"short"}),eb=24*36e5;function ss(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(s=>s!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(s=>[...s??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function is(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var cs=M([]),sn=M(void 0),as=0;function J(t){as+=1,sn.value={number:as,text:t}}function ls(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var Za=5e3;function an(){let t=sn.value;return B(()=>{if(!t)return;let e=setTimeout(()=>sn.value=void 0,Za);return()=>clearTimeout(e)},[t]),r(_,{children:[r("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":a("voice-news"),children:cs.value.map(({number:e,text:n})=>r("p",{children:n},e))}),r("div",{role:"status",children:t&&r("div",{class:"toast",children:t.text},t.number)})]})}function fe(t){let{name:e,size:n="m",group:o=!1,online:s=!1}=t;return r("span",{class:`avatar avatar-${n} colour-${is(e)}${o?" avatar-group":""}`,"aria-hidden":"true",children:[ss(e),s&&r("span",{class:"avatar-online"})]})}function Je({icon:t,label:e,onClick:n,class:o="",pressed:s,disabled:i=!1}){return r("button",{type:"button",class:`icon-button ${o}`,title:e,"aria-label":e,"aria-pressed":s,disabled:i,onClick:n,children:r(C,{name:t})})}function us(t){let e=he(null);return B(()=>e.current?.showModal(),[]),r("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[r("div",{class:"dialog-body",children:[r("header",{class:"dialog-head",children:[r("h2",{children:t.title}),r(Je,{icon:"close",label:a("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),r(an,{})]})}function ds(t){return r("label",{class:"setting",children:[r("span",{class:"setting-text",children:[r("span",{children:t.label}),t.hint&&r("small",{children:t.hint})]}),r("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var er="";function Ze(t,e){let n=Object.entries(e).map(([s,i])=>[s,typeof i=="number"?i:er+s+er]);return a(t,Object.fromEntries(n)).split(er).map((s,i)=>i%2===0?s:e[s])}function U(){let[t,e]=x(!1),[n,o]=x("");return{isBusy:t,problem:n,attempt:i=>{t||(e(!0),o(""),i().catch(c=>o(Ge(c))).finally(()=>e(!1)))}}}function $({attempts:t,submit:e,class:n="form",children:o}){return r("form",{class:n,"aria-busy":t.isBusy,onSubmit:s=>{s.preventDefault();let i=new FormData(s.currentTarget);t.attempt(()=>e(c=>String(i.get(c)??"")))},children:[o,r(tr,{text:t.problem})]})}function tr({text:t}){return r("p",{class:"hint is-wrong",role:"alert",children:t})}function te(t){let[e]=x(document.activeElement);return B(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&Qa(e)),[]),r(us,{...t})}function Ya({attempts:t,close:e}){return r("button",{type:"button",class:"button button-quiet",disabled:t.isBusy,onClick:e,children:a("cancel")})}function Pe({title:t,text:e,verb:n,isHarmless:o,word:s,work:i,close:c}){let l=U();return r(te,{title:t,close:c,children:r($,{attempts:l,submit:()=>i().then(c),children:[r("p",{children:e}),s!==void 0&&r("label",{children:[r("span",{children:Ze("forms-type-to-confirm",{word:r("strong",{children:s})})}),r("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:s.replace(/[.+]/g,"\\$&")})]}),r("div",{class:"dialog-buttons",children:[r(Ya,{attempts:l,close:c}),r("button",{type:"submit",class:o?"button":"button button-danger",children:n})]})]})})}function Qa(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var ec=a("reauthentication-somebody-else-may-be");function fs(){return ue.value?r(tc,{...ue.value},ue.value.credentials?.join()):null}function tc({user:t,account:e,credentials:n,reason:o=ec,skip:s,answer:i}){let c=U(),l=k=>n?.includes(k)??!0,d=e.passkeys.filter(l),f=k=>V("reauthenticate",{user:t,...k}),u=async k=>i(await Uo(t,k,!e.password_is_derived,f)),g=async()=>{let{passkey:k,proof:w}=await Lo(d);i({...w,wrap:(await f({passkey:k})).wrap})},y=jo()&&d.length>0,m=e.password&&l(""),b=n===void 0?e.provider:void 0;return B(()=>b&&os(t,()=>i("confirmed_by_provider")),[b,t,i]),r(te,{title:a("reauthentication-confirm-that-it-is"),close:()=>i("closed"),children:r($,{attempts:c,submit:k=>u(k("password")),children:[r("p",{class:"form-note",children:o}),b&&r("button",{type:"button",class:"button",autofocus:!y&&!m,onClick:()=>c.attempt(()=>rs(t)),children:a("provider-confirm-with",{provider:b.name})}),y&&r("button",{type:"button",class:"button",autofocus:!0,onClick:()=>c.attempt(g),children:[r(C,{name:"key",size:18})," ",a("reauthentication-confirm-with-passkey")]}),m&&r(_,{children:[r("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),r("label",{children:[a("reauthentication-password-of",{user:t}),r("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!y,autocomplete:"current-password"})]}),r("button",{type:"submit",class:y?"button button-quiet":"button",children:a("reauthentication-confirm-with-password")})]}),!m&&!y&&!b&&r("p",{children:Ze("reauthentication-needs-passkey-does-not",{advice:s===void 0&&a("reauthentication-use-another-browser-or")})}),s!==void 0&&r("button",{type:"button",class:"link",onClick:()=>i("skipped"),children:s})]})})}var ms="iris.theme",ps=matchMedia("(prefers-color-scheme: dark)");function nr(){try{let t=localStorage.getItem(ms);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function rr(t){let e=t==="dark"||t==="system"&&ps.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function hs(){rr(nr()),ps.addEventListener("change",()=>rr(nr())),addEventListener("storage",({key:t})=>t===ms&&rr(nr()))}function nc(t){return t.map(e=>`${e.map(rc).join(",")}\r
`).join("")}function or(t){return t.replace(/^[=+\-@\t\r]/,"'$&")}function rc(t){return`"${or(t).replaceAll('"','""')}"`}function cn(t,e){let n=`\uFEFF${nc(e)}`,o=URL.createObjectURL(new Blob([n],{type:"text/csv"}));Object.assign(document.createElement("a"),{href:o,download:t}).click()}var oc=20;function se(t,e=""){let[n,o]=x({problem:""}),s=he(0),i=async()=>{let c=s.current+=1,l=await t().then(d=>({value:d,problem:""}),d=>({problem:Ge(d)}));c===s.current&&o(l)};return B(()=>{i()},[e]),{value:n.value,problem:n.problem,reload:i,set:c=>o({value:c,problem:""})}}function ve(t,e=""){let n=async c=>{let l=await t(c);for(let d=1;d<oc&&l.items.length===0&&l.next!==null;d+=1)l=await t(l.next);return l},o=se(()=>n(void 0),e),s=he(o.value);return s.current=o.value,{...o,more:async()=>{let{value:c}=o;if(!c||c.next===null)return;let{items:l,next:d,gap:f}=await n(c.next);s.current===c&&o.set({items:[...c.items,...l],next:d,gap:f??c.gap})}}}function ln(t){return t&&a("console-no-answer-from-cells",{cells:t.join(", ")})}function De({text:t,reload:e}){return t===void 0?null:r("div",{class:"card callout is-problem",role:"alert",children:[r(C,{name:"alert"}),r("p",{children:t}),r("button",{type:"button",class:"button button-quiet",onClick:()=>{e()},children:a("try-again")})]})}function q({answer:t,children:e}){return t.problem!==""?r(De,{text:t.problem,reload:t.reload}):t.value===void 0?r("span",{class:"skeleton skeleton-block",role:"status","aria-label":a("console-loading")}):r(_,{children:e(t.value)})}function z(t){let e=he(null);return B(()=>e.current?.focus(),[]),B(()=>{document.title=`${t.title} · Iris`},[t.title]),r("header",{class:"heading",children:[r("div",{children:[r("h1",{ref:e,tabIndex:-1,children:t.title}),t.about&&r("p",{children:t.about})]}),t.children]})}function un({children:t,isQuiet:e}){let n=he(null);return B(()=>{e||n.current?.focus()},[]),r("h2",{ref:n,tabIndex:-1,children:t})}function Z({work:t,children:e}){let{isBusy:n,problem:o,attempt:s}=U();return r("div",{class:"work",children:[r("button",{type:"button",class:"button button-quiet","aria-busy":n,onClick:()=>s(t),children:[n&&r("span",{class:"spinner","aria-hidden":"true"}),e]}),r(tr,{text:o})]})}function Ye({label:t,address:e}){return r("input",{class:"field field-link",readOnly:!0,"aria-label":t,value:e,onFocus:n=>n.currentTarget.select()})}function je(t){navigator.clipboard.writeText(t).then(()=>J(a("copied")),()=>J(a("console-browser-refuses-copy-select")))}function sr({text:t}){return r(_,{children:t.split("`").map((e,n)=>n%2===1?r("code",{children:e},n):e)})}var N={user:"",role:"standard"};async function gs(){let t=ns(),e=t===null?(await V("sessions",{})).users:[t];for(let n of e){let o=await en(n).catch(s=>{if(!(s instanceof T)||s.code!=="no_session")throw s});o&&N.role==="standard"&&Object.assign(N,{user:n,role:o.role})}return N.role!=="standard"&&Qn(N.user),N.user!==""}function E(t,e={}){return Kn(N.user,`admin/${t}`,e)}function Pt(t){return`${location.origin}/#link=${t}`}var sc=[["day",86400],["hour",3600],["minute",60]],ic=new Intl.DateTimeFormat(ee(),{dateStyle:"long"}),ac=new Intl.DateTimeFormat(ee(),{dateStyle:"medium",timeStyle:"short"}),Qe={standard:a("console-standard-user"),administrator:a("console-administrator"),owner:a("owner")};function Le(t){let[e,n]=sc.find(([,o])=>t>=o)??["second",1];return a(`console-duration-${e}`,{count:Math.floor(t/n)})}function _e(t,e=ht()){return e-t<6e4?a("console-just-now"):a("console-ago",{duration:Le((e-t)/1e3)})}function Ue(t){return ic.format(t)}function Be(t){return ac.format(t)}function At(t){let[e,n]=t>=1099511627776?["TiB",1099511627776]:t>=1073741824?["GiB",1073741824]:["MiB",1048576];return`${(t/n).toLocaleString(ee(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var cc=400,ys={invite:a("console-invitation"),recover:a("console-recovery-link"),rename:a("console-change-of-name"),connect:a("provider-connection"),role:a("console-change-of-role"),suspend:a("console-suspension"),resume:a("console-resumption"),erase:a("console-erasure"),"revoke-device":a("console-lost-or-stolen-device"),"retire-device":a("console-sign-out-of-device"),"sign-out":a("console-sign-out-everywhere"),"create-bot":a("console-bot-new"),"add-key":a("console-audit-add-key"),"revoke-key":a("console-audit-revoke-key"),"put-user":a("console-audit-put-user"),adopt:a("console-audit-adopt"),release:a("console-audit-release"),"group-owner":a("console-new-owner-of-group"),"remove-files":a("console-files-removal"),settings:a("console-change-of-limits"),"back-up":a("console-backup"),"revoke-token":a("console-revocation-of-token"),"take-over":a("console-take-over"),"confirm-clock":a("console-confirm-clock"),"rotate-key":a("console-rotation-of-key"),plan:a("console-change-of-cluster"),lift:a("console-end-of-isolation"),home:a("console-move-to-another-region"),cells:a("console-change-of-cells"),salvage:a("console-salvage-from-lost-region"),upgrade:a("console-end-of-upgrade"),overload:a("console-drill-of-overload")},lc={done:"",refused:a("console-refused"),unknown:a("console-result-unknown")};function bs({target:t}){let[e,n]=x({target:t||void 0}),o=ve(s=>vs(e,s),JSON.stringify(e));return r(_,{children:[r(z,{title:a("console-audit-log"),about:a("console-every-change-by-administrator"),children:r(fc,{filter:e})}),r(uc,{target:t,apply:n}),r(q,{answer:o,children:({items:s,next:i,gap:c})=>r(_,{children:[r(De,{text:c,reload:o.reload}),s.length===0&&r("p",{class:"card empty",role:"status",children:i===null?a("console-no-entry-matches"):a("console-no-recent-entry-matches")}),s.length>0&&r(dc,{entries:s}),i!==null&&r(Z,{work:o.more,children:a("console-show-older-entries")})]})})]})}function uc({target:t,apply:e}){let n=async o=>e(Object.fromEntries(["actor","target","action"].map(s=>[s,o(s).trim()||void 0])));return r($,{class:"filters",attempts:U(),submit:n,children:[r("label",{children:[a("console-by"),r("input",{class:"field",name:"actor",placeholder:a("user-name"),autocapitalize:"off",autocomplete:"off"})]}),r("label",{children:[a("console-about"),r("input",{class:"field",name:"target",placeholder:a("user-name"),autocapitalize:"off",autocomplete:"off",defaultValue:t})]}),r("label",{children:[a("console-action"),r("select",{class:"field",name:"action",children:[r("option",{value:"",children:a("console-all")}),Object.entries(ys).map(([o,s])=>r("option",{value:o,children:s},o))]})]}),r("button",{type:"submit",class:"button",children:a("console-filter")})]})}function dc({entries:t}){return r("table",{class:"card table entries",children:[r("thead",{children:r("tr",{children:[a("console-action"),a("console-about"),a("console-by"),a("console-time")].map(e=>r("th",{scope:"col",children:e},e))})}),r("tbody",{children:t.map(({id:e,at:n,actor:o,from:s,action:i,target:c,detail:l,outcome:d})=>r("tr",{children:[r("th",{scope:"row",children:[ys[i]??i," ",d!=="done"&&r("span",{class:"tag tag-suspended",children:lc[d]}),r("small",{children:l})]}),r("td",{children:c}),r("td",{children:[o??a("console-a-command")," ",r("small",{children:s})]}),r("td",{children:r("time",{dateTime:new Date(n).toISOString(),children:Be(n)})})]},e))})]})}function fc({filter:t}){let[e,n]=x(),o=e?.filter===t?e.before:void 0;return r(Z,{work:async()=>{let i=[["time","actor","from","action","target","detail","outcome"]],c=new Set,l=o;for(let d=0;l!==null&&d<cc;d+=1){let f=await vs(t,l);i.push(...f.items.map(u=>[new Date(u.at).toISOString(),u.actor??"",u.from,u.action,u.target??"",u.detail,u.outcome])),f.gap!==void 0&&c.add(f.gap),l=f.next}i.push(...[...c].map(d=>["","","","incomplete","",d,""])),cn("iris-audit-log.csv",i),n(l?{filter:t,before:l}:void 0)},children:[r(C,{name:"download",size:18})," ",o===void 0?a("console-save-as-csv"):a("console-there-older-entries-save")]})}async function vs(t,e){let{entries:n,next:o,unanswered:s}=await E("audit",{...t,before:e});return{items:n,next:o,gap:ln(s)}}var mc=3650,pc={chat:a("console-scope-chat"),"users:read":a("console-scope-users-read"),"users:write":a("console-scope-users-write"),"users:sign-in":a("console-scope-users-sign-in")},hc={expired:a("console-key-expired"),revoked:a("console-key-revoked")};function _s({bot:t}){let e=se(()=>E("bot",{target:t})),[n,o]=x(!1),[s,i]=x(),c=async({id:l})=>{await yc(t,l).finally(e.reload),J(a("console-key-is-revoked"))};return r(_,{children:[r("h2",{class:"section-title",children:a("console-keys")}),r(q,{answer:e,children:({keys:l})=>r("ul",{class:"card rows",children:[l.map(d=>r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:[d.id," · ",d.scopes.join(", ")]}),r("p",{children:gc(d)})]}),d.state!=="valid"&&r("span",{class:"tag tag-invited",children:hc[d.state]}),d.state==="revoked"&&d.scopes.includes("users:sign-in")&&r(Z,{work:()=>c(d),children:a("console-key-revoke-again")}),d.state==="valid"&&r("button",{type:"button",class:"button button-quiet is-danger","aria-label":a("console-key-revoke-id",{id:d.id}),onClick:()=>i(d),children:a("console-key-revoke")})]},d.id)),r("li",{class:"row",children:[r("div",{class:"row-text",children:r("p",{children:a("console-keys-about")})}),r("button",{type:"button",class:"button button-quiet",onClick:()=>o(!0),children:a("console-key-add")})]})]})}),n&&r(ir,{bot:t,made:e.reload,close:()=>o(!1)}),s&&r(Pe,{title:a("console-key-revoke-id",{id:s.id}),text:a("console-key-revoke-text"),verb:a("console-key-revoke-verb"),work:()=>c(s),close:()=>i(void 0)})]})}function gc({created_at:t,used_at:e,expires_at:n}){let o=[a("console-key-made",{date:Ue(t)}),e===null?a("console-key-unused"):a("console-key-used",{ago:_e(e)})];return n!==null&&o.push(a("console-key-expiry",{date:Ue(n)})),o.join(" · ")}async function yc(t,e){let n,o=!1;for(;n!==null;){let s=await E("bots/revoke-key",{target:t,id:e,after:n});o||=s.incomplete,n=s.next}if(o)throw new T("unavailable",a("console-key-revoke-incomplete"))}function ir({bot:t,made:e,close:n}){let o=U(),[s,i]=x(["chat"]),[c,l]=x(),d=async u=>{if(s.length===0)throw new T("bad_request",a("console-key-needs-scope"));let g={target:t??u("target"),name:u("name"),scopes:s,days:Number(u("days"))||void 0};l((await E(t===void 0?"bots/create":"bots/add-key",g)).key),await e()},f=t===void 0?a("console-bot-new"):a("console-key-add");return r(te,{title:c===void 0?f:a("console-key-is-made"),close:n,isKept:!0,children:c===void 0?r($,{attempts:o,submit:d,children:[t===void 0&&r(bc,{}),r("div",{children:Object.entries(pc).map(([u,g])=>r(ds,{label:u,hint:g,on:s.includes(u),disabled:u!=="chat"&&N.role!=="owner",set:y=>i(y?[...s,u]:s.filter(m=>m!==u))},u))}),N.role!=="owner"&&r("p",{class:"form-note",children:a("console-scopes-for-owners")}),r("label",{children:[a("console-key-days"),r("input",{class:"field",name:"days",type:"number",min:1,max:mc,placeholder:a("console-key-days-never")})]}),r("button",{type:"submit",class:"button",children:a("console-key-make")})]}):r("div",{class:"form",children:[r("p",{children:a("console-key-shown-once")}),r(Ye,{label:a("console-key"),address:c}),r("button",{type:"button",class:"button",ref:u=>u?.focus(),onClick:()=>je(c),children:[r(C,{name:"copy",size:18})," ",a("console-key-copy")]})]})})}function bc(){return r(_,{children:[r("label",{children:[a("console-bot-name"),r("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off"})]}),r("label",{children:[a("console-bot-user"),r("input",{class:"field",name:"target",required:!0,autocomplete:"off",autocapitalize:"off",pattern:"[a-z0-9._@+\\-]{1,64}"})]})]})}function ws(){let[t,e]=x(!1),n=ve(async o=>{let{bots:s,next:i,incomplete:c}=await E("bots",{after:o});return{items:s,next:i,gap:c?a("console-bots-incomplete"):void 0}});return r(_,{children:[r(z,{title:a("console-bots"),about:a("console-bots-about"),children:r("button",{type:"button",class:"button",onClick:()=>e(!0),children:[r(C,{name:"plus",size:18})," ",a("console-bot-new")]})}),r(q,{answer:n,children:({items:o,next:s,gap:i})=>r(_,{children:[r(De,{text:i,reload:n.reload}),o.length===0&&i===void 0&&r("p",{class:"card empty",children:a("console-bots-none")}),o.length>0&&r("ul",{class:"card rows",children:o.map(c=>r(vc,{bot:c},c.user))}),s!==null&&r(Z,{work:n.more,children:a("show-more")})]})}),t&&r(ir,{made:n.reload,close:()=>e(!1)})]})}function vc({bot:t}){let e=t.keys.filter(({state:n})=>n==="valid").length;return r("li",{children:r("a",{class:"row",href:`#users/${t.user}`,children:[r(fe,{name:t.name,size:"s"}),r("span",{class:"row-text",children:[r("strong",{children:t.name}),r("small",{children:[t.user," · ",a("console-key-count",{count:e})]})]}),t.suspended&&r("span",{class:"tag tag-suspended",children:a("console-suspended")})]})})}var ks=50,_c=[30,90,365],wc=864e5;function Es(){let[t,e]=x(0);return r(_,{children:[r(z,{title:a("console-files"),about:a("console-files-about"),children:r("div",{class:"filters",children:r("select",{class:"field","aria-label":a("console-files-age"),onChange:n=>e(Number(n.currentTarget.value)),children:[r("option",{value:0,children:a("console-files-all")}),_c.map(n=>r("option",{value:n,children:a("console-files-older",{days:n})},n))]})})}),r(kc,{days:t},t)]})}function kc({days:t}){let[e,n]=x(ks),[o,s]=x(),i=se(()=>Ss("files",{before:Date.now()-t*wc})),c=async(l,d)=>{let{total:f}=await Ss("files/remove",{target:l,before:d});await i.reload(),J(a("console-files-removed",{room:dn(f)}))};return r(q,{answer:i,children:({total:l,users:d,before:f})=>r(_,{children:[r("p",{class:d.length===0?"card empty":"section-title",role:"status",children:d.length===0?a("console-files-none"):a("console-files-total",{room:dn(l)})}),d.length>0&&r("ul",{class:"card rows",children:d.slice(0,e).map(([u,g])=>r(Sc,{user:u,room:g,choose:()=>s([u,g])},u))}),d.length>e&&r("button",{type:"button",class:"button button-quiet",onClick:()=>n(e+ks),children:a("show-more")}),o&&r(Pe,{title:a("console-files-question",{name:be(o[0])}),text:a("console-files-warning",{room:dn(o[1]),date:Be(f)}),verb:a("console-files-for-ever"),word:o[0],work:()=>c(o[0],f),close:()=>s(void 0)})]})})}function Sc({user:t,room:e,choose:n}){return r("li",{class:"row file-sender",children:[r(fe,{name:be(t),size:"s"}),r("div",{class:"row-text",children:[r("strong",{children:be(t)}),r("p",{children:[t," · ",dn(e)]})]}),r("button",{type:"button",class:"button button-quiet","aria-label":a("console-files-remove-of",{user:t}),onClick:n,children:a("console-files-remove")})]})}async function Ss(t,e){let n=new Map,o={files:0,bytes:0},s=null;do{let i=await E(t,{...e,after:s});for(let[c,l]of Object.entries(i.users))n.set(c,xs(l,n.get(c)));o=xs(i.total,o),s=i.next}while(s!==null);return{total:o,users:[...n].sort(([,i],[,c])=>c.bytes-i.bytes),before:e.before}}function xs(t,e){return{files:t.files+(e?.files??0),bytes:t.bytes+(e?.bytes??0)}}function dn({files:t,bytes:e}){return a("console-files-room",{count:t,size:e<2**20?`${Math.ceil(e/2**10)} KiB`:At(e)})}function Ps(){let[t,e]=x(),n=ve(async o=>{let{groups:s,next:i}=await E("groups/ownerless",{after:o});return{items:s,next:i}});return r(_,{children:[r(z,{title:a("console-groups-without-owner"),about:a("console-when-owner-suspended-member")}),r(q,{answer:n,children:({items:o,next:s})=>r(_,{children:[o.length===0&&r("p",{class:"card empty",children:s===null?a("console-every-group-has-owner"):a("console-all-groups-so-far")}),o.length>0&&r("ul",{class:"card rows",children:o.map(i=>r("li",{class:"row",children:[r(fe,{name:i.title,size:"s",group:!0}),r("div",{class:"row-text",children:[r("strong",{children:i.title}),r("p",{children:[a("console-member-count",{count:i.members}),". ",i.owner===null?a("console-it-has-no-owner"):a("console-its-owner-cannot-sign",{owner:i.owner})]})]}),r("button",{type:"button",class:"button button-quiet",onClick:()=>e(i),children:Ze("console-choose-owner",{group:r("span",{class:"unseen",children:[" ",a("console-for",{title:i.title})]})})})]},i.group))}),s!==null&&r(Z,{work:n.more,children:a("console-look-at-more-groups")})]})}),t&&r(xc,{...t,changed:n.reload,close:()=>e(void 0)})]})}function xc({group:t,title:e,owner:n,changed:o,close:s}){let i=U(),c=ve(async d=>{let{members:f,next:u}=await E("groups/members",{group:t,after:d});return{items:f.map(({user:g})=>g).filter(g=>g!==n),next:u}}),l=async d=>{await E("groups/set-owner",{group:t,target:d}),await o(),s(),J(a("console-owns",{name:be(d),title:e}))};return r(te,{title:a("console-new-owner-of",{title:e}),close:s,children:r(q,{answer:c,children:({items:d,next:f})=>r($,{attempts:i,submit:u=>l(u("target")),children:[r("p",{children:a("console-owner-can-remove-members")}),r("label",{children:[a("member"),r("select",{class:"field",name:"target",required:!0,children:d.map(u=>r("option",{value:u,children:[be(u)," (",u,")"]},u))})]}),f!==null&&r(Z,{work:c.more,children:a("console-list-more-members")}),r("button",{type:"submit",class:"button",children:a("console-make-owner")})]})})})}function ar(){return Zn(new URL("iris_client_web_bg.wasm",import.meta.url))}function cr(t,e,{key:n}){let o=`${e}&key=${n}`;return Ot().set(t,o),o}function lr(t){return Ot().get(t)}function As(t){return lr(t)!==void 0}async function Os(t){let e=Ot().get(t)??"";try{let{expires_in_s:n}=await E("invite/extend",{link:e.split("&")[0]});return{link:e,expires_in_s:n}}catch(n){throw!(n instanceof T)||!["invalid_link","exists"].includes(n.code)?n:(Ot().delete(t),new T(n.code,a("console-link-browser-kept-used")))}}async function Ts(t){let e=await ar(),{link:n,expires_in_s:o}=await E("invite/replace",{target:t,invitation:e.invitation});return{link:cr(t,n,e),expires_in_s:o}}async function Ms(){let t=Ot(),e=new Set(t.users()),n;for(;e.size>0&&n!==null;){let o=await E("users",{after:n});for(let{user:s,state:i}of o.users)i==="invited"&&e.delete(s);n=o.next}for(let o of e)t.delete(o)}function Ot(){return new bt(N.user)}var fn=/ {0,8}"((?:[^"]|""){0,1000})" {0,8}/y;function ur(t,e){let n=i=>i>=t.length||t[i]===e||t[i]===`
`,o=[],s=[];for(let i=0;i<=t.length;i+=1){let c=i;fn.lastIndex=c;let l=fn.exec(t)?.[1];if(l!==void 0&&n(fn.lastIndex))i=fn.lastIndex,s.push(l.replaceAll('""','"').trim());else{for(;!n(i);)i+=1;s.push(t.slice(c,i).trim())}t[i]!==e&&(o.push(s),s=[])}return o}function Fe(t,e){return ur(t,e).flat()}var Ec=/=\?([\w-]{1,40})\?([bq])\?([!->@-~]{0,300})\?=(?:\s{1,8}(?==\?))?/gi;function Cs(t){return t.replace(Ec,(e,n,o,s)=>{try{let i=o.toLowerCase()==="b"?atob(s):Pc(s);return new TextDecoder(n,{fatal:!0}).decode(Uint8Array.from(i,c=>c.charCodeAt(0)))}catch{return e}})}function Pc(t){return t.replaceAll("_"," ").replace(/=([\da-f]{2})/gi,(e,n)=>String.fromCharCode(Number.parseInt(n,16)))}var Ae=/(?<=<)[^\s<>@:,;"']{1,64}@[^\s<>@:,;"']{1,255}(?=>)|[\w\u00c0-\u052f][\w\u00c0-\u052f.%+'-]{0,63}@[\w\u00c0-\u052f-]{1,63}(?:\.[\w\u00c0-\u052f-]{1,63}){1,8}/g,Tt=/^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}ー]+$/u,Is=/^[a-z0-9._@+-]{1,64}$/,Rs=/^[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+|[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+$/g,Ac=/^["'“”„‘’«]+([^"]*?)["'“”‘’»]+$/,Oc=/^(?:jr|sr|ii|iii|iv|ph\.?d|m\.?d|mba|m\.?sc|b\.?sc|esq)\.?$/i,Tc=/[^\P{L}\p{sc=Latin}]/u;function Oe(t){return t.includes("@")?t.match(Ae)?.[0]:void 0}function Mt(t){return Oc.test(t)}function oe(t,e,n){let o=t.replace(/\s+/g," ");if(o.length>120)return[];let s=o.replace(Rs,"").replace(/\\(["\\])/g,"$1").replace(Ac,"$1").replace(Rs,""),[,i,c=""]=/^(.*\S) ?\((.*)\)$/.exec(s)??[],l=i!==void 0&&Is.test(c),d=Mc(l?i:s),f=e?.split("@")[0]??"",u=new RegExp("\\p{L}","u").test(d)&&Oe(d)===void 0?d:Cc(f);if(u==="")return[];let g=Tc.test(u)&&Is.test(f.toLowerCase())?f:void 0,y=l?c:(n?.slice(0,120)||g)?.toLowerCase();return[{name:u,...y&&{user:y},...e&&{address:e}}]}function Mc(t){let[,e,n,o=""]=/^([^,()]+), ?([^,()]*[^,() ])( \(.*\))?$/.exec(t)??[];return e===void 0||n===void 0||Mt(n)?t:Ct(n,e.trim())+o}function Ct(t,e){return Tt.test(t)&&Tt.test(e)?e+t:`${t} ${e}`.trim()}function Cc(t){return t.replace(/\+.*/,"").replace(/[._]+/g," ").trim().replace(/(?:^|[ -])[a-z]/g,n=>n.toUpperCase())}var Ic=["	",";",",","|"],Rc=8,Ds=new Set("employee employees person people colleague colleagues member members staff contact participant participants attendee attendees student students recipient recipients mitarbeiter mitarbeiterin teilnehmer".split(" ")),Nc={name:"name names fullname displayname namen anzeigename vollstandigername nom noms nomcomplet nombre nombres nombrecompleto nome nomecompleto naam navn namn nimi imieinazwisko jmeno adsoyad adısoyadı hoten hovaten nama имя фио імя піб ονομα ονοματεπωνυμο الاسم اسم الاسمالكامل نام שם שםמלא नाम ชื่อ 姓名 名字 氏名 名前 이름 성명",given:"first firstname givenname forename vorname prenom voornaam fornavn fornamn etunimi imie ad adı الاسمالاول שםפרטי 名",family:"last lastname surname familyname nachname familienname nomdefamille apellido apellidos cognome sobrenome apelido achternaam etternavn efternavn efternamn sukunimi nazwisko prijmeni soyad soyadı фамилия прізвище επωνυμο اسمالعائلة نامخانوادگی שםמשפחה นามสกุล 姓 성",address:"email emails mail emailaddress emailaddresses mailaddress emailadresse emailvalue primaryemail workemail courriel adresseemail correo correoelectronico epost почта электроннаяпочта البريدالالكتروني 邮箱 电子邮件 電子郵件 メール メールアドレス 이메일",user:"user users username usernames login benutzername логин 用户名"},Dc=new Map(Object.entries(Nc).flatMap(([t,e])=>e.split(" ").map(n=>[fr(n),t])));function js(t){let e=[...t.split(`
`).entries()].filter(([,o])=>new RegExp("\\p{L}","u").test(o)),n;for(let[o,s]of e.slice(0,Rc)){if(Oe(s)!==void 0)break;let i=Ic.map(l=>({line:o,separator:l,columns:Fe(s,l).map(Us)})),[c]=i.sort((l,d)=>dr(d)-dr(l));if(!(!c||!jc(c,Fe(s,c.separator)))){if(c.columns.length>1&&(dr(c)>1||!n))return c;n??=c}}return n}function jc({columns:t},e){let[n,o]=t.flatMap((i,c)=>i===void 0||i==="user"&&t.length>1?[]:[c]);return n===void 0?!1:o!==void 0||!Ds.has(fr(e[n]??""))?!0:(e.slice(0,n).join(" ").match(new RegExp("\\p{L}{3,}","gu"))??[]).length<2}function Ls({columns:t},e){if(t.every((i,c)=>i===void 0||i===Us(e[c]??"")))return[];let n=i=>e.find((c,l)=>t[l]===i&&c!=="")??"",o=Oe(n("address"))??Oe(e.join(" ")),s=n("user");return s.includes(" ")?oe(Ns(t,n)||s,o):oe(Ns(t,n),o,s)}function Ns(t,e){let n=t.includes("given"),o=t.includes("family");if(n===o)return e("name")||Ct(e("given"),e("family"));let s=e(n?"given":"family"),i=e("name");return i!==s&&` ${i} `.includes(` ${s} `)?i:n?Ct(s,i):Ct(i,s)}function dr({columns:t}){return t.filter(e=>e!==void 0).length}function Us(t){let e=fr(t.replace(/[([][^()[\]]{0,40}[)\]]/g,"")),n=Ds.has(e.replace(/^nameof(?:the)?|(?:full)?names?$/,"")),o=n?"name":Dc.get(e);return(n||o==="user")&&/\d/.test(t)?void 0:o}function fr(t){return t.normalize("NFKD").toLowerCase().replace(new RegExp("\\P{L}","gu"),"")}var Lc=/^(?:(?:to|cc|bcc|from|an|von|kopie|à|de|para|aan|кому|копия|收件人|抄送|宛先) ?[:：]|[-*•·–>] |\d{1,4}[.)] )/i,Uc=/^(?:subject|date|sent|importance|attachments|betreff|datum|gesendet|objet|envoyé|asunto|fecha|тема|дата|主题|日期|件名) ?[:：]/i,Bc=[new RegExp(`(^|[,;] ?)(${Ae.source}) ?\\(([^()@]{1,120})\\)`,"g"),new RegExp(`^()(${Ae.source})(?: {1,8}[-–—]|:)? {1,8}(\\p{L}[^@,;|\\t]{0,120})$`,"u")],Fc=/(?:[<[(](?:mailto:)?|mailto:| [-–—] |:) ?$/i,Wc=/^["']? ?[<[(][^\s<>@]{1,72}@/,$c=/(@[^\s<>@]{1,255})<mailto:[^<>]{1,320}>/g,Kc=/[，、،]/g,Hc=/[；؛]/g;function pr(t){let n=Gc(t.filter(l=>l.trim()!=="")).map(l=>{let d=qc(l.trim());return{line:l,text:d,cells:zc(d)}}),o=n.map(({cells:l})=>l.filter(hr)).filter(l=>l.length>1),s=2*o.filter(([l=""])=>mr(l)).length>o.length,i=o.some(([,l=""])=>!mr(l)&&!Mt(l)),c={hasWholeNames:s,hasNotes:i,isOnlyLine:n.length===1};return n.map(({line:l,text:d,cells:f})=>({line:l,people:Xc(d,f)?Vc(d):Jc(d,f,c)}))}function qc(t){if(Uc.test(t))return"";let e=t.replace(Lc,"").trim().replace($c,"$1").replace(Kc,", ").replace(Hc,";");return e.search(Ae)!==0?e:Bc.reduce((n,o)=>n.replace(o,"$1$3 <$2>"),e)}function Gc(t){let e=[];for(let[n,o]of t.entries()){let s=t[n-1]?.trimEnd()??">",c=(/^\s/.test(o)&&o.includes("<")&&/>[,;] /.test(s)||o.trimStart().startsWith("<"))&&!/[>,;]$/.test(s);e.push(c?`${e.pop()} ${o}`:o)}return e}function zc(t){let e=["	",";","|",","].map(n=>Fe(t,n));return(e.find(n=>n.length>1)??e.flat().slice(0,1)).filter(n=>n!=="")}function Xc(t,e){let[n,o]=t.match(Ae)??[],s=t.includes("	")&&e.some(hr);return n!==void 0&&(!e.includes(n)||o!==void 0&&!s)}function Vc(t){let e=[],n=0;for(let{0:i,index:c}of t.matchAll(Ae)){let l=t.slice(n,c).replace(/^[>\])]/,"").replace(Fc,"");if(Wc.test(t.slice(c+i.length)))continue;n=c+i.length;let d=Fe(l.replace(/^[\s,;]+/,""),";"),f=d.pop()??"";e.push(...d.flatMap(u=>oe(u)),...oe(f,i))}let[,...o]=Fe(t.slice(n),";"),s=t.match(Ae)?.at(-1);return e.length===0?oe("",s):[...e,...o.flatMap(i=>oe(i))]}function Jc(t,e,{hasWholeNames:n,hasNotes:o,isOnlyLine:s}){let i=Oe(t);if(e.length===1)return oe(e[0]??"",i);let c=e.filter(hr),[l="",d=""]=c,f=t.includes("	"),u=!f&&c.length===2&&t.includes(`${l}, ${d}`);if(i===void 0&&!Mt(d)&&c.length===e.length){let g=c.every(b=>mr(b)||s&&Tt.test(b)&&!f);if(s&&!f&&c.length>2&&/[,;] /.test(t)||g&&(s||!(f||u&&(!n||o))))return c.flatMap(b=>oe(b))}return u&&(!n||Mt(d))?oe(`${l}, ${d}`,i):oe(n?l:`${l} ${d}`,i)}function hr(t){return new RegExp("\\p{L}","u").test(t)&&!/^\S*\d/.test(t)&&Oe(t)===void 0}function mr(t){return/[ ,]/.test(t)||Tt.test(t)&&t.length>2}var gr=2e5,yr=1e3;function Bs(t){if(t.length>gr)return;let e={people:[],leftOut:[]},n=new Set;for(let{line:o,people:s}of Yc(Zc(Cs(t)))){s.length===0&&/[\p{L}\p{N}]/u.test(o)&&e.leftOut.push(o.trim());for(let i of s){let c=`${i.name} ${i.address?.toLowerCase()}`;(i.address===void 0||!n.has(c))&&e.people.push(i),n.add(c)}}return e.people.length>yr?void 0:e}function Zc(t){return t.normalize("NFC").replace(/[＜＞＠]/g,e=>e.normalize("NFKC")).replace(/\r\n?|[\v\f\u0085\u2028\u2029]/g,`
`).replace(/[\u00ad\ufeff]|[^\P{Cc}\t\n]/gu,"").replace(new RegExp("\\p{Cs}","gu"),"�").replace(new RegExp("\\p{Zs}","gu")," ")}function Yc(t){let e=js(t);if(!e)return pr(t.split(`
`));let n=t.split(`
`),o=n.slice(0,e.line+1).map(c=>({line:c,people:[]})),s=n.slice(e.line+1);if(e.columns.length===1)return[...o,...pr(s.filter(c=>c.trim()!==n[e.line]?.trim()))];let i=ur(s.join(`
`),e.separator);return[...o,...i.map(c=>({line:c.join(" "),people:Ls(e,c)}))]}var Fs=20,Ws=7,Y=M(history.state?.invitations??{text:"",guests:[],leftOut:[],invited:[],lifeS:0}),$s=new Map;function Ks(t){return lr(t)??$s.get(t)}function Te(t){Y.value={...Y.value,...t}}function Hs(){return ye(()=>{try{history.replaceState({invitations:Y.value},"")}catch{}})}async function qs(){let t=Bs(Y.value.text);if(!t){let n=a("console-people-and-characters",{people:yr,characters:gr});throw new T("bad_request",a("console-list-at-most-paste",{limits:n}))}if(t.people.length===0)throw new T("bad_request",a("console-no-name-or-address"));let e=[];for(let n=0;n<t.people.length;n+=Fs)e.push(...await Vs(t.people.slice(n,n+Fs)));Te({guests:e,leftOut:t.leftOut})}async function Gs(t,e,n){let[o]=await Vs([{name:e,...n&&{user:n},...t.address&&{address:t.address}}]);if(!o||o.problem!==void 0)throw new T("bad_request",o?.problem??"");mn(t,[o])}function zs(t){mn(t,[])}function br(t){let e=new Set;return t.map(({user:n,problem:o})=>{if(o!==void 0)return o;if(e.has(n))return a("console-somebody-above-gets-user");e.add(n)})}async function Xs(){let{guests:t,invited:e}=Y.value,n=br(t),o=t.filter((c,l)=>n[l]===void 0);for(let c=0;c<o.length;c+=Ws)await Qc(o.slice(c,c+Ws));let s=new Set(Y.value.invited.map(({user:c})=>c)),i=c=>s.has(c.user??"")?{...c,problem:vr({user:c.user??"",code:"exists"})}:c;return Te({text:"",leftOut:[],guests:Y.value.guests.map(i)}),Y.value.invited.length-e.length}async function Qc(t){let e=await Promise.all(t.map(ar)),n=t.map(({name:s,user:i},c)=>({name:s,user:i,invitation:e[c]?.invitation})),o=await E("invite",{people:n});for(let[s,i]of t.entries()){let c=o.people[s],l=e[s];c?.link&&c.user&&l?($s.set(c.user,cr(c.user,c.link,l)),mn(i,[]),Te({invited:[...Y.value.invited,{...i,user:c.user}],lifeS:o.expires_in_s})):c&&mn(i,[{...i,problem:vr(c)}])}}async function Vs(t){let e=await E("invite/preview",{people:t.map(({name:n,user:o})=>({name:n,user:o}))});return t.map((n,o)=>{let s=e.people[o];return{...n,...s?.user&&{user:s.user},...s?.code&&{problem:vr(s)}}})}function vr({user:t,code:e,detail:n="",taken_by:o}){return e!=="exists"?n:a("console-user-name-taken-if",{user:t??"",by:o===void 0?"":a("console-by-name",{name:o})})}function mn(t,e){Te({guests:Y.value.guests.flatMap(n=>n===t?e:[n])})}var tl=20,nl=120;function Js(){let{guests:t,leftOut:e,text:n}=Y.value,o=U(),[s,i]=x(),c=br(t),l=c.filter(u=>u===void 0).length,d=t.length-l,f=async()=>J(a("console-link-is-links-are",{count:await Xs()}));return r("section",{"aria-label":a("console-preview"),class:"stack",children:[r("div",{class:"heading",children:r("div",{children:[r(un,{children:l===0?a("console-person-people-no-link",{count:d}):a("console-account-accounts-will-be",{count:l})}),r("p",{children:a("console-look-at-user-names",{more:d>0?a("console-correct-marked",{count:d}):""})})]})}),r($,{attempts:o,submit:f,children:r("div",{class:"row-actions",children:[r("button",{type:"submit",class:"button",disabled:l===0,children:[o.isBusy&&r("span",{class:"spinner","aria-hidden":"true"})," ",a("console-make-links")]}),r("button",{type:"button",class:"button button-quiet",disabled:o.isBusy,onClick:()=>Te({guests:[]}),children:n===""?a("console-leave-them-out"):a("console-back-to-list")})]})}),r("ul",{class:"card rows",children:t.map((u,g)=>r("li",{class:"row guest",children:[r("div",{class:"row-text",children:[r("strong",{dir:"auto",children:u.name}),r("p",{children:[u.user,u.address].filter(Boolean).join(" · ")}),c[g]!==void 0&&r("p",{class:"is-danger",children:c[g]})]}),r(Je,{icon:"compose",label:a("console-correct",{name:u.name}),disabled:o.isBusy,onClick:()=>i(u)}),r(Je,{icon:"close",label:a("leave-out",{name:u.name}),disabled:o.isBusy,onClick:()=>zs(u)})]},u))}),e.length>0&&r(rl,{lines:e}),s&&r(ol,{guest:s,close:()=>i(void 0)})]})}function rl({lines:t}){let e=t.slice(0,tl).map(n=>ls(n,nl));return r("div",{class:"card row",children:r("div",{class:"row-text",children:[r("strong",{children:a("console-line-lines-not-taken",{count:t.length})}),r("p",{class:"left-out",children:[...e,...t.length>e.length?["…"]:[]].join(`
`)})]})})}function ol({guest:t,close:e}){let n=o=>Gs(t,o("name").trim(),o("user").trim().toLowerCase()).then(e);return r(te,{title:a("console-correct-names"),close:e,children:r($,{attempts:U(),submit:n,children:[r("label",{children:[a("console-name"),r("input",{class:"field",name:"name",required:!0,dir:"auto",autocomplete:"off",maxLength:120,defaultValue:t.name})]}),r("label",{children:[a("user-name"),r("input",{class:"field",name:"user",autocomplete:"off",autocapitalize:"off",spellcheck:!1,"aria-describedby":"user-hint",defaultValue:t.user??""})]}),r("p",{id:"user-hint",class:"hint",children:a("console-small-letters-z-digits")}),r("button",{type:"submit",class:"button",children:a("console-use-these-names")})]})})}function Zs(){return B(Hs,[]),r(_,{children:[r(z,{title:a("invite-people"),about:a("console-each-person-gets-link")}),Y.value.guests.length>0?r(Js,{}):r(sl,{}),r(il,{})]})}function sl(){let t=U(),{text:e,invited:n}=Y.value;return r($,{class:"card form",attempts:t,submit:qs,children:[r("label",{children:[a("console-names-one-on-each"),r("textarea",{class:"field",name:"names",rows:n.length>0?3:8,required:!0,spellcheck:!1,placeholder:`Anna Schmidt
Ben Weber`,"aria-describedby":"names-hint",value:e,onInput:o=>Te({text:o.currentTarget.value})})]}),r("p",{id:"names-hint",class:"hint",children:a("console-can-also-paste-recipients")}),r("button",{type:"submit",class:"button",children:[t.isBusy&&r("span",{class:"spinner","aria-hidden":"true"})," ",a("console-check-list")]})]})}function il(){let{invited:t,lifeS:e,guests:n}=Y.value,o=t.flatMap(l=>{let d=Ks(l.user);return d===void 0?[]:[{...l,link:Pt(d)}]});if(o.length===0)return null;let i=["name","user","link",...o.some(({address:l})=>l!==void 0)?["email"]:[]],c=o.map(({name:l,user:d,link:f,address:u=""})=>[l,d,f,u].slice(0,i.length));return r("section",{"aria-label":a("console-links"),class:"stack",children:[r("div",{class:"heading",children:[r("div",{children:[r(un,{isQuiet:n.length>0,children:a("console-link-count",{count:c.length})},n.length===0),r("p",{children:a("console-send-each-one-in",{duration:Le(e)})})]}),r("div",{class:"row-actions",children:[r("button",{type:"button",class:"button button-quiet",onClick:()=>je(c.map(l=>l.map(or).join("	")).join(`
`)),children:[r(C,{name:"copy",size:18})," ",a("console-copy-all")]}),r("button",{type:"button",class:"button button-quiet",onClick:()=>cn("iris-invitations.csv",[i,...c]),children:[r(C,{name:"download",size:18})," ",a("console-save-as-csv")]})]})]}),r("table",{class:"card table links",children:[r("thead",{children:r("tr",{children:[r("th",{scope:"col",children:a("console-person")}),r("th",{scope:"col",children:a("console-link")})]})}),r("tbody",{children:o.map(({name:l,user:d,link:f,address:u})=>r("tr",{children:[r("th",{scope:"row",children:[r("bdi",{children:l})," ",r("small",{children:d})," ",u&&r("small",{children:u})]}),r("td",{children:r("div",{class:"with-button",children:[r(Ye,{label:a("console-link-for",{name:l}),address:f}),r(Je,{icon:"copy",label:a("console-copy-link-for",{name:l}),onClick:()=>je(f)})]})})]},d))})]})]})}var al=864e5;function Ys(){let t=se(()=>E("settings")),e=U(),[n,o]=x(),s=async(i,c)=>{let l=i.limits.filter(w=>c(w.key)!==_r(w)),d=Object.fromEntries(l.map(({key:w})=>[w,c(w)===""?null:Number(c(w))])),f=c("name").trim()||null,u=c("password_recovery")!=="",g=u===i.password_recovery?{}:{password_recovery:u},y=c("retention_days")===""?null:Number(c("retention_days")),m=y===i.retention_days?{}:{retention_days:y};if(l.length===0&&f===i.name&&u===i.password_recovery&&y===i.retention_days)return J(a("console-nothing-has-changed"));let b=async()=>{t.set(await E("settings/change",{limits:d,...g,...m,...f===i.name?{}:{name:f}})),J(a("console-saved"))};if(y===null||y>=(i.retention_days??1/0))return b();let k=a("console-retention-confirm",{date:Ue(ht()-y*al),days:y});o({title:a("console-retention-confirm-title",{days:y}),text:k,verb:a("console-retention-confirm-verb"),work:b})};return r(_,{children:[r(z,{title:a("console-limits"),about:a("console-changes-apply-everybody-within")}),r(q,{answer:t,children:i=>r($,{class:"stack",attempts:e,submit:c=>s(i,c),children:[r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"name",children:a("console-name-of-organisation")}),r("p",{children:a("console-people-see-when-they")})]}),r("input",{id:"name",name:"name",class:"field field-name",maxLength:100,defaultValue:i.name??""},i.name)]}),r("div",{class:"card rows",children:i.limits.map(c=>r(cl,{limit:c},`${c.key} ${_r(c)}`))}),r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"password_recovery",children:a("console-passwords-bring-messages-back")}),r("p",{children:a("console-people-who-lose-all")})]}),r("input",{id:"password_recovery",name:"password_recovery",type:"checkbox",class:"switch",defaultChecked:i.password_recovery},i.password_recovery)]}),r(ll,{days:i.retention_days},i.retention_days),r("button",{type:"submit",class:"button",children:a("save")})]})}),n&&r(Pe,{...n,close:()=>o(void 0)})]})}function cl({limit:t}){let{key:e,min:n,max:o}=t,s=ke(`limit-${e}`)?a(`limit-${e}`):t.title,i=ke(`limit-${e}-reason`)?a(`limit-${e}-reason`):t.reason;return r("div",{class:"row",children:[r("div",{class:"row-text",children:[r("label",{for:e,children:s}),r("p",{id:`${e}-reason`,children:a("console-default-is",{reason:i,value:t.default})})]}),r("input",{id:e,name:e,class:"field field-number",type:"number",inputMode:"numeric",min:n,max:o,placeholder:String(t.default),"aria-describedby":`${e}-reason`,defaultValue:_r(t)})]})}function ll({days:t}){return r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"retention_days",children:a("console-retention")}),r("p",{id:"retention_days-reason",children:a("console-retention-reason")})]}),r("input",{id:"retention_days",name:"retention_days",class:"field field-number",type:"number",inputMode:"numeric",min:30,max:3650,placeholder:a("console-retention-none"),"aria-describedby":"retention_days-reason",defaultValue:t===null?"":String(t)})]})}function _r({is_set:t,value:e}){return t?String(e):""}var[ul,dl]=[5e3,500],fl={starting:a("console-iris-is-starting"),serving:a("console-iris-is-running"),read_only:a("console-iris-refuses-new-messages"),waiting:a("console-iris-waits-for-its"),draining:a("console-iris-is-stopping")};function Qs(){let t=se(()=>E("overview")),{value:e,reload:n}=t;return B(()=>{if(!e)return;let o=setTimeout(()=>{n()},e.backups?.requested?dl:ul);return()=>clearTimeout(o)},[e]),r(_,{children:[r(z,{title:a("console-overview"),children:r("a",{class:"button",href:"#invite",children:[r(C,{name:"plus",size:18})," ",a("invite-people")]})}),r(q,{answer:t,children:o=>r(_,{children:[r(ml,{state:o}),r(pl,{state:o}),r(hl,{state:o,backUp:()=>E("back-up").then(n)})]})})]})}function ml({state:{phase:t,problems:e,cluster:n}}){let o=e.length===0,s=n?a("console-node-cores-see-no",{node:n.node}):a("console-nothing-needs-your-attention");return r("section",{class:"card","aria-label":a("console-state"),children:[r("div",{class:"summary",children:[r("span",{class:`summary-mark ${o?"is-well":"is-unwell"}`,children:r(C,{name:o?"check":"alert",size:24})}),r("div",{role:"status",children:[r("h2",{children:fl[t]??t}),r("p",{children:o?s:a("console-thing-needs-things-need",{count:e.length})})]})]}),e.map(({text:i,remedy:c})=>r("div",{class:"problem",children:[r("strong",{children:r(sr,{text:i})}),r("p",{children:r(sr,{text:c})})]},i))]})}function pl({state:{users_online:t,devices_online:e,messages_last_minute:n,cluster:o}}){let s=o?a("console-at",{node:o.node}):"",i=(c,l)=>r("li",{class:"card",children:[r("strong",{children:c.toLocaleString(ee())})," ",a(l,{count:c}),s]});return r("ul",{class:"figures",children:[t!==null&&i(t,"console-people-online"),i(e,"console-devices-connected"),i(n,"console-messages-last-minute")]})}function hl({state:t,backUp:e}){let{disk:n,certificate:o,backups:s,cluster:i,now:c}=t;return r("div",{class:"card rows",children:[i&&r(It,{icon:"server",title:a("console-cluster"),children:a("console-figures-those-node-which",{node:i.node,count:i.links})}),r(It,{icon:"disk",title:a("console-disk"),children:n?a("console-free-below-new-messages",{free:At(n.free_bytes),reserve:At(n.reserve_bytes)}):a(t.has_files?"console-disk-unreadable":"console-disk-elsewhere")}),o&&r(It,{icon:"lock",title:a("console-certificate"),children:[o.ends_at>c?a("console-it-is-valid-until"):a("console-it-ended-on")," ",Ue(o.ends_at),"."," ",o.renews?a("console-server-renews-it-by"):a("console-renew-yourself")]}),r(It,{icon:"archive",title:a("console-backups"),action:s&&r(Z,{work:e,children:s.requested?a("console-backing-up"):a("console-back-up-now")}),children:gl(t)}),r(It,{icon:"info",title:a("console-version"),children:a("console-this-is-iris",{version:t.version})})]})}function It(t){return r("section",{class:"row","aria-label":t.title,children:[r("span",{class:"avatar avatar-s avatar-icon",children:r(C,{name:t.icon,size:18})}),r("div",{class:"row-text",children:[r("h2",{children:t.title}),r("p",{children:t.children})]}),t.action]})}function gl({backups:t,has_files:e,now:n}){if(!t)return e?a("console-none-are-scheduled"):a("console-node-does-not-keep");let{every_s:o,newest_at:s,check:i}=t,c=s===null?a("console-there-is-none-yet"):a("console-last-one-was-made",{ago:_e(s,n)}),l=i?a("console-last-check-succeeded-failed",{result:i.good?"good":"bad",ago:_e(i.at,n)}):a("console-none-has-been-checked");return a("console-one-is-due-every",{every:Le(o),made:c,checked:l})}function ei({title:t,user:e,name:n,save:o,close:s}){return r(te,{title:t,close:s,children:r($,{attempts:U(),submit:i=>o(i("name")).then(s),children:[r("label",{children:[a("rename-display-name"),r("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),r("p",{class:"form-note",children:a("rename-everybody-sees-also-on",{user:e})}),r("button",{type:"submit",class:"button",children:a("save")})]})})}var yl={password:a("console-password"),passkey:a("console-a-passkey"),written_key:a("console-recovery-key")};function wr({state:t,ways_back:e,password:n,passkeys:o}){return t==="active"&&(n||o>0)&&e?.length===0}function kr(t){return wr(t)?a("console-if-loses-all-devices",{name:t.name}):t.ways_back?.length?a("console-after-loss-all-devices",{ways:t.ways_back.map(e=>yl[e]).join(a("or"))}):""}function ti({name:t,ways_back:e}){let n=e?.includes("written_key")?a("console-or-recovery-key"):"",o=e?.some(s=>s!=="written_key")?a("console-if-can-still-sign",{name:t}):"";return a("console-whoever-link-gets-account")+a("console-link-does-not-bring",{name:t,key:n,instead:o})}var bl=200,vl={invited:a("invited"),active:a("console-active"),suspended:a("console-suspended")};function ni(){let[t,e]=x(""),[n,o]=x("");B(()=>{let i=setTimeout(()=>o(t.trim()),bl);return()=>clearTimeout(i)},[t]);let s=ve(async i=>{let{users:c,next:l,incomplete:d,unanswered:f}=await E("users",{text:n||void 0,after:i});return{items:c,next:l,gap:ln(f)??(d?a("console-list-is-incomplete"):void 0)}},n);return r(_,{children:[r(z,{title:a("console-users"),children:r("a",{class:"button",href:"#invite",children:[r(C,{name:"plus",size:18})," ",a("invite-people")]})}),r("label",{class:"search",children:[r(C,{name:"search",size:17}),r("input",{type:"search",placeholder:a("console-search"),"aria-label":a("console-search-users"),autocomplete:"off",onInput:i=>e(i.currentTarget.value)})]}),r(q,{answer:s,children:({items:i,next:c,gap:l})=>r(_,{children:[r(De,{text:l,reload:s.reload}),i.length>0&&r("ul",{class:"card rows",children:i.map(d=>r(_l,{user:d},d.user))}),i.length===0&&l===void 0&&r("p",{class:"card empty",role:"status",children:a("nobody-here-has-such")}),c!==null&&r(Z,{work:s.more,children:a("show-more")})]})})]})}function _l({user:t}){return r("li",{children:r("a",{class:"row",href:`#users/${t.user}`,children:[r(fe,{name:t.name,size:"s",online:t.online}),r("span",{class:"row-text",children:[r("strong",{children:t.name}),r("small",{children:[t.user," · ",xr(t)]})]}),r(Sr,{user:t})]})})}function Sr({user:t}){let{role:e,state:n}=t;return r("span",{class:"tags",children:[e!=="standard"&&r("span",{class:"tag tag-role",children:Qe[e]}),t.bot&&r("span",{class:"tag tag-role",children:a("bot-mark")}),wr(t)&&r("span",{class:"tag is-unwell",children:a("console-no-recovery")}),r("span",{class:`tag tag-${n}`,children:vl[n]})]})}function xr({online:t,last_seen_at:e}){return t?"online":e===null?a("console-never-seen"):a("console-last-seen",{ago:_e(e)})}var wl={standard:a("console-standard-user-chats-cannot"),administrator:a("console-administrator-uses-console-can"),owner:a("console-owner-can-do-everything")};function ri({target:t}){let e=se(()=>E("user",{target:t})),[n,o]=x(),[s,i]=x(),[c,l]=x(!1),d=(u,g,y)=>async()=>{await E(u,{target:t,...y}),await e.reload(),J(g)},f=async u=>{i(await u()),await e.reload()};return r(_,{children:[r("a",{class:"link",href:"#users",children:[r(C,{name:"back",size:16})," ",a("console-users")]}),r(z,{title:e.value?.name??t,children:e.value&&(e.value.role!=="owner"||N.role==="owner")&&r(pe,{label:a("console-change-name"),onClick:()=>l(!0)})}),r(q,{answer:e,children:u=>{let g={account:u,confirm:o,change:d},y=u.role==="owner"&&N.role!=="owner";return r(_,{children:[r(kl,{account:u}),u.bot&&r(_s,{bot:t}),r(Sl,{...g,isProtected:y}),r("h2",{class:"section-title",children:a("console-access")}),y&&r("p",{class:"card empty",children:a("console-only-owner-can-change")}),t===N.user&&r("p",{class:"card empty",children:a("console-nobody-changes-their-own")}),!y&&t!==N.user&&r(El,{...g,makeLink:f})]})}}),n&&r(Pe,{...n,close:()=>o(void 0)}),c&&r(ei,{title:a("console-change-name"),user:t,name:e.value?.name??"",save:u=>d("rename",a("console-name-is-changed"),{name:u})(),close:()=>l(!1)}),s&&!n&&r(Ml,{...s,close:()=>i(void 0)})]})}function kl({account:t}){let{user:e,name:n,online:o,password:s,passkeys:i,link_expires_at:c}=t,l=[...t.provider===void 0?[]:[t.provider],...s?[a("console-with-password")]:[],...i>0?[a("console-with-passkeys",{count:i})]:[]];return r("div",{class:"card row",children:[r(fe,{name:n,size:"l",online:o}),r("div",{class:"row-text",children:[r("strong",{children:[e," · ",xr(t)]}),r("p",{children:[l.length>0?a("console-signs-in-with",{methods:l.join(a("or"))}):t.bot?a("console-bot-signs-in"):a("console-not-chosen-password-or"),c!==null&&a("console-link-is-open-until",{time:Be(c)})]}),kr(t)!==""&&r("p",{children:kr(t)}),r("a",{class:"link",href:`#audit/${e}`,children:a("console-changes-of-this-account")})]}),r(Sr,{user:t})]})}function Sl({account:{name:t,devices:e,bot:n},confirm:o,change:s,isProtected:i}){let c=({device:f,label:u})=>o({title:a("console-sign-out",{device:u??f}),text:a("console-for-device-no-longer",{name:t})+a("console-if-somebody-else-may"),verb:a("console-sign-out-this-device"),work:s("revoke-device",a("console-device-is-signed-out"),{device:f,lost:!1})}),l=({device:f,label:u})=>o({title:a("console-is-lost-or-stolen",{device:u??f}),text:n?a("console-bot-device-lost"):a("console-device-locked-out-at",{name:t})+a("console-cannot-be-undone-if",{name:t}),verb:a("revoke-as-lost-or"),work:s("revoke-device",a("console-device-is-locked-out"),{device:f,lost:!0})}),d=()=>o({title:a("console-sign-out-everywhere-question",{name:t}),text:a("console-every-device-sign-in",{name:t}),verb:a("console-sign-out-everywhere-text"),work:s("sign-out",a("console-all-devices-are-signed"))});return r(_,{children:[r("h2",{class:"section-title",children:a("devices")}),e.length===0&&r("p",{class:"card empty",children:a("console-has-no-device",{name:t})}),e.length>0&&r("ul",{class:"card rows",children:[e.map(f=>r(me,{title:f.label??f.device,text:xl(f),children:!i&&r(_,{children:[r("button",{type:"button",class:"button button-quiet","aria-label":a("console-sign-out-device",{device:f.label??f.device}),onClick:()=>c(f),children:a("sign-out")}),r("button",{type:"button",class:"button button-quiet is-danger","aria-label":a("console-lost-or-stolen",{device:f.label??f.device}),onClick:()=>l(f),children:a("console-lost-or-stolen-text")})]})},f.device)),!i&&!n&&r(me,{title:a("console-all-devices"),text:a("console-for-when-do-not"),children:r(pe,{label:a("console-sign-out-everywhere-text"),onClick:d})})]})]})}function xl({online:t,last_login_at:e,session:n}){return`${t?a("console-connected"):e?a("console-last-connected",{ago:_e(e)}):a("console-never-connected")} ${n?a("console-signed-in-since",{time:Be(n.created_at)}):a("console-signed-out-or-uses")}`}function El(t){let{account:e,confirm:n,change:o,makeLink:s}=t,{name:i,state:c}=e;if(c==="suspended")return r(Tl,{...t});let l=()=>n({title:a("console-make-link-for",{name:i}),text:ti(e),verb:a("console-make-link"),isHarmless:!0,work:()=>s(()=>E("recover",{target:e.user}))}),d=()=>n({title:a("console-suspend",{name:i}),text:e.bot?a("console-bot-suspend-text"):a("console-signed-out-everywhere-at",{name:i}),verb:a("console-suspend-text"),work:o("suspend",a("console-is-suspended",{name:i}))}),f=r(me,{title:a("console-suspension"),text:e.bot?a("console-bot-suspension"):a("console-for-somebody-who-leaves"),children:r(pe,{label:a("console-suspend-text"),isDanger:!0,onClick:d})});return e.bot?r("ul",{class:"card rows",children:f}):r("ul",{class:"card rows",children:[r(Ol,{...t}),c==="invited"?r(Al,{...t}):r(me,{title:a("recovery"),text:a("console-for-somebody-who-cannot"),children:r(pe,{label:a("console-make-recovery-link"),onClick:l})}),f,r(Pl,{...t})]})}function Pl({account:{name:t,role:e,managed_by:n,opened_by_bot:o},confirm:s,change:i}){let[c,l]=x(!1),d=U(),f=()=>l(!1),u=o?a("console-bot-may-know-password",{name:t}):"",g=()=>s({title:a("console-release-title",{name:t}),text:`${a("console-release-text",{name:t})} ${u}`.trim(),verb:a("console-release"),isHarmless:!0,work:i("bots/release",a("console-released",{name:t}))});if(n!==void 0)return r(me,{title:a("console-management"),text:a("console-managed-by",{bot:n,name:t}),children:r(pe,{label:a("console-release"),onClick:g})});if(e!=="standard"||N.role!=="owner")return null;let y=m=>i("bots/adopt",a("console-managed-by",{bot:m,name:t}),{bot:m})().then(f);return r(me,{title:a("console-management"),text:a("console-not-managed",{name:t}),children:[r(pe,{label:a("console-adopt"),onClick:()=>l(!0)}),c&&r(te,{title:a("console-adopt"),close:f,children:r($,{attempts:d,submit:m=>y(m("bot").trim()),children:[r("p",{children:a("console-adopt-text",{name:t})}),u&&r("p",{children:u}),r("label",{children:[a("console-adopt-bot"),r("input",{class:"field",name:"bot",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off"})]}),r("button",{type:"submit",class:"button",children:a("console-adopt")})]})})]})}function Al({account:{user:t,name:e},confirm:n,makeLink:o}){let s=As(t),i=()=>n({title:a("console-replace-link-for",{name:e}),text:a("console-former-link-ends-can",{name:e}),verb:a("console-replace-link"),isHarmless:!0,work:()=>o(()=>Ts(t))}),c=s?a("console-send-link-again-if"):a("console-only-browser-made-link");return r(me,{title:a("console-invitation"),text:c,children:[s&&r(Z,{work:()=>o(()=>Os(t)),children:a("console-send-again")}),r(pe,{label:a("console-replace"),onClick:i})]})}function Ol({account:{name:t,role:e,managed_by:n,opened_by_bot:o},confirm:s,change:i}){let c=o?a("console-promotion-ends-password",{name:t}):n?a("console-promotion-ends-management",{name:t}):"",l=["standard","administrator","owner"].filter(f=>f!==e&&(f!=="owner"||N.role==="owner")),d=f=>s({title:a("console-make-owner-administrator-standard",{name:t,role:f}),text:`${a("console-change-applies-at-once",{rights:wl[f]})} ${c}`.trim(),verb:a("console-change-role"),isHarmless:!0,work:i("role",a("console-role-is-changed"),{role:f})});return r(me,{title:a("console-role"),text:`${Qe[e]}.`,children:l.map(f=>r(pe,{label:a("console-make-owner-administrator-standard-user",{role:f}),onClick:()=>d(f)},f))})}function Tl({account:{user:t,name:e,bot:n},confirm:o,change:s}){let i=()=>o({title:a("console-let-in-again",{name:e}),text:n?a("console-bot-resume-text"):a("console-password-passkeys-work-again",{name:e}),verb:a("console-resume"),isHarmless:!0,work:s("resume",a("console-can-sign-in-again",{name:e}))}),c=()=>o({title:a("console-erase",{name:e}),text:a("console-cannot-be-undone-name"),verb:a("console-erase-for-ever"),word:t,work:async()=>{await E("users/erase",{target:t}),location.replace("#users"),J(a("console-is-erased",{name:e}))}});return r("ul",{class:"card rows",children:[r(me,{title:a("console-suspension"),text:a("console-cannot-sign-in",{name:e}),children:r(pe,{label:a("console-resume"),onClick:i})}),r(me,{title:a("console-erasure"),text:a("console-owner-can-erase-account"),children:N.role==="owner"&&r(pe,{label:a("console-erase-text"),isDanger:!0,onClick:c})})]})}function Ml({link:t,expires_in_s:e,close:n}){let o=t.includes("&key=");return r(te,{title:o?a("console-link-is-ready"):a("console-link-is-made"),close:n,children:r("div",{class:"form",children:[r("p",{children:a("console-works-once-within-send",{duration:Le(e),once:o?"":a("console-and-is-not-shown")})}),r(Ye,{label:a("console-link"),address:Pt(t)}),r("button",{type:"button",class:"button",autofocus:!0,onClick:()=>je(Pt(t)),children:[r(C,{name:"copy",size:18})," ",a("console-copy-link")]})]})})}function me({title:t,text:e,children:n}){return r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:t}),r("p",{children:e})]}),r("div",{class:"row-actions",children:n})]})}function pe({label:t,isDanger:e,onClick:n}){return r("button",{type:"button",class:`button button-quiet${e?" is-danger":""}`,onClick:n,children:t})}var Cl=[{name:"overview",title:a("console-overview"),icon:"pulse"},{name:"users",title:a("console-users"),icon:"person"},{name:"bots",title:a("console-bots"),icon:"bot"},{name:"groups",title:a("console-groups"),icon:"people"},{name:"files",title:a("console-files"),icon:"disk"},{name:"limits",title:a("console-limits"),icon:"settings"},{name:"audit",title:a("console-audit-log"),icon:"list"}],Er=M(location.hash);function Il(){let[t="",e=""]=Er.value.slice(1).split("/"),n=t==="invite"?"users":t||"overview";return r("div",{class:"console",children:[r("header",{class:"console-head",children:[r(Hn,{}),r("strong",{children:a("console")}),r("a",{class:"link",href:"/",children:[r(C,{name:"back",size:16})," ",a("console-chats")]})]}),r("nav",{"aria-label":a("console"),children:[Cl.map(o=>r("a",{href:`#${o.name}`,"aria-current":o.name===n?"page":void 0,children:[r(C,{name:o.icon})," ",o.title]},o.name)),r("small",{children:[N.user," · ",Qe[N.role]]})]}),r("main",{children:[r("div",{class:"stack",children:r(Rl,{name:t,user:e})},Er.value),r(fs,{}),r(an,{})]})]})}function Rl({name:t,user:e}){switch(t){case"users":return e===""?r(ni,{}):r(ri,{target:e});case"invite":return r(Zs,{});case"bots":return r(ws,{});case"groups":return r(Ps,{});case"files":return r(Es,{});case"limits":return r(Ys,{});case"audit":return r(bs,{target:e});default:return r(Qs,{})}}function Pr({title:t,text:e}){return r("main",{class:"screen",children:[r(Hn,{size:64}),r("h1",{children:t}),r("p",{children:e}),r("a",{class:"button",href:"/",children:a("console-go-to-chats")})]})}async function Nl(){return await gs()?N.role==="standard"?r(Pr,{title:a("console-this-page-is-for"),text:a("console-owner-can-give-that",{user:N.user})}):(To(N.user),Ms().catch(()=>{}),r(Il,{})):r(Pr,{title:a("console-sign-in-first"),text:a("console-console-needs-account-owner")})}hs();Po();addEventListener("hashchange",()=>{ue.value?.answer("closed"),Er.value=location.hash,document.querySelector("main")?.scrollTo(0,0)});Nl().catch(t=>r(Pr,{title:a("console-console-cannot-start"),text:Ge(t)})).then(t=>eo(t,document.getElementById("app")??document.body));
