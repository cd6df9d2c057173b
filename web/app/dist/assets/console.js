var ue=class{constructor(e){this.value=e}valueOf(){return this.value}},R=class extends ue{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},Q=class extends ue{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},de=class t extends ue{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof ue)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof ue&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Or=100,li="⁨",ui="⁩";function di(t,e,n){if(n===e||n instanceof Q&&e instanceof Q&&n.value===e.value)return!0;if(e instanceof Q&&typeof n=="string"){let o=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===o)return!0}return!1}function Tr(t,e,n){return e[n]?ze(t,e[n].value):(t.reportError(new RangeError("No default")),new R)}function pn(t,e){let n=[],o=Object.create(null);for(let a of e)a.type==="narg"?o[a.name]=ot(t,a.value):n.push(ot(t,a));return{positional:n,named:o}}function ot(t,e){switch(e.type){case"str":return e.value;case"num":return new Q(e.value,{minimumFractionDigits:e.precision});case"var":return fi(t,e);case"mesg":return mi(t,e);case"term":return pi(t,e);case"func":return hi(t,e);case"select":return gi(t,e);default:return new R}}function fi(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new R(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new R(`$${e}`);if(n instanceof ue)return n;switch(typeof n){case"string":return n;case"number":return new Q(n);case"object":if(de.supportsValue(n))return new de(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new R(`$${e}`)}}function mi(t,{name:e,attr:n}){let o=t.bundle._messages.get(e);if(!o)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new R(e);if(n){let a=o.attributes[n];return a?ze(t,a):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new R(`${e}.${n}`))}return o.value?ze(t,o.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new R(e))}function pi(t,{name:e,attr:n,args:o}){let a=`-${e}`,s=t.bundle._terms.get(a);if(!s)return t.reportError(new ReferenceError(`Unknown term: ${a}`)),new R(a);if(n){let l=s.attributes[n];if(l){t.params=pn(t,o).named;let u=ze(t,l);return t.params=null,u}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new R(`${a}.${n}`)}t.params=pn(t,o).named;let c=ze(t,s.value);return t.params=null,c}function hi(t,{name:e,args:n}){let o=t.bundle._functions[e];if(!o)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new R(`${e}()`);if(typeof o!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new R(`${e}()`);try{let a=pn(t,n);return o(a.positional,a.named)}catch(a){return t.reportError(a),new R(`${e}()`)}}function gi(t,{selector:e,variants:n,star:o}){let a=ot(t,e);if(a instanceof R)return Tr(t,n,o);for(let s of n){let c=ot(t,s.key);if(di(t,a,c))return ze(t,s.value)}return Tr(t,n,o)}function hn(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new R;t.dirty.add(e);let n=[],o=t.bundle._useIsolating&&e.length>1;for(let a of e){if(typeof a=="string"){n.push(t.bundle._transform(a));continue}if(t.placeables++,t.placeables>Or)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${Or}`);o&&n.push(li),n.push(ot(t,a).toString(t)),o&&n.push(ui)}return t.dirty.delete(e),n.join("")}function ze(t,e){return typeof e=="string"?t.bundle._transform(e):hn(t,e)}var Rt=class{constructor(e,n,o){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=o}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let o=this.bundle._intls.get(e);o||(o={},this.bundle._intls.set(e,o));let a=JSON.stringify(n);return o[a]||(o[a]=new e(this.bundle.locales,n)),o[a]}};function gn(t,e){let n=Object.create(null);for(let[o,a]of Object.entries(t))e.includes(o)&&(n[o]=a.valueOf());return n}var Mr=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Ir(t,e){let n=t[0];if(n instanceof R)return new R(`NUMBER(${n.valueOf()})`);if(n instanceof Q)return new Q(n.valueOf(),{...n.opts,...gn(e,Mr)});if(n instanceof de)return new Q(n.toNumber(),{...gn(e,Mr)});throw new TypeError("Invalid argument to NUMBER")}var yi=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function Rr(t,e){let n=t[0];if(n instanceof R)return new R(`DATETIME(${n.valueOf()})`);if(n instanceof de||n instanceof Q)return new de(n,gn(e,yi));throw new TypeError("Invalid argument to DATETIME")}var Cr=new Map;function Nr(t){let e=Array.isArray(t)?t.join(" "):t,n=Cr.get(e);return n===void 0&&(n=new Map,Cr.set(e,n)),n}var st=class{constructor(e,{functions:n,useIsolating:o=!0,transform:a=s=>s}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:Ir,DATETIME:Rr,...n},this._useIsolating=o,this._transform=a,this._intls=Nr(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let o=[];for(let a=0;a<e.body.length;a++){let s=e.body[a];if(s.id.startsWith("-")){if(n===!1&&this._terms.has(s.id)){o.push(new Error(`Attempt to override an existing term: "${s.id}"`));continue}this._terms.set(s.id,s)}else{if(n===!1&&this._messages.has(s.id)){o.push(new Error(`Attempt to override an existing message: "${s.id}"`));continue}this._messages.set(s.id,s)}}return o}formatPattern(e,n=null,o=null){if(typeof e=="string")return this._transform(e);let a=new Rt(this,o,n);try{return hn(a,e).toString(a)}catch(s){if(a.errors&&s instanceof Error)return a.errors.push(s),new R().toString(a);throw s}}};var yn=/^(-?[a-zA-Z][\w-]*) *= */gm,Dr=/\.([a-zA-Z][\w-]*) *= */y,vi=/\*?\[/y,vn=/(-?[0-9]+(?:\.([0-9]+))?)/y,bi=/([a-zA-Z][\w-]*)/y,Lr=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,wi=/^[A-Z][A-Z0-9_-]*$/,Ct=/([^{}\n\r]+)/y,_i=/([^\\"\n\r]*)/y,jr=/\\([\\"])/y,Fr=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,ki=/^\n+/,Ur=/ +$/,Si=/ *\r?\n/g,xi=/( *)$/,Ei=/{\s*/y,Br=/\s*}/y,Pi=/\[\s*/y,Ai=/\s*] */y,Oi=/\s*\(\s*/y,Ti=/\s*->\s*/y,Mi=/\s*:\s*/y,Ii=/\s*,?\s*/y,Ri=/\s+/y,it=class{constructor(e){this.body=[],yn.lastIndex=0;let n=0;for(;;){let g=yn.exec(e);if(g===null)break;n=yn.lastIndex;try{this.body.push(u(g[1]))}catch(b){if(b instanceof SyntaxError)continue;throw b}}function o(g){return g.lastIndex=n,g.test(e)}function a(g,b){if(e[n]===g)return n++,!0;if(b)throw new b(`Expected ${g}`);return!1}function s(g,b){if(o(g))return n=g.lastIndex,!0;if(b)throw new b(`Expected ${g.toString()}`);return!1}function c(g){g.lastIndex=n;let b=g.exec(e);if(b===null)throw new SyntaxError(`Expected ${g.toString()}`);return n=g.lastIndex,b}function l(g){return c(g)[1]}function u(g){let b=d(),A=f();if(b===null&&Object.keys(A).length===0)throw new SyntaxError("Expected message value or attributes");return{id:g,value:b,attributes:A}}function f(){let g=Object.create(null);for(;o(Dr);){let b=l(Dr),A=d();if(A===null)throw new SyntaxError("Expected attribute value");g[b]=A}return g}function d(){let g;if(o(Ct)&&(g=l(Ct)),e[n]==="{"||e[n]==="}")return y(g?[g]:[],1/0);let b=rt();return b?g?y([g,b],b.length):(b.value=qe(b.value,ki),y([b],b.length)):g?qe(g,Ur):null}function y(g=[],b){for(;;){if(o(Ct)){g.push(l(Ct));continue}if(e[n]==="{"){g.push(h());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let te=rt();if(te){g.push(te),b=Math.min(b,te.length);continue}break}let A=g.length-1,V=g[A];typeof V=="string"&&(g[A]=qe(V,Ur));let z=[];for(let te of g)te instanceof Nt&&(te=te.value.slice(0,te.value.length-b)),te&&z.push(te);return z}function h(){s(Ei,SyntaxError);let g=m();if(s(Br))return g;if(s(Ti)){let b=_();return s(Br,SyntaxError),{type:"select",selector:g,...b}}throw new SyntaxError("Unclosed placeable")}function m(){if(e[n]==="{")return h();if(o(Lr)){let[,g,b,A=null]=c(Lr);if(g==="$")return{type:"var",name:b};if(s(Oi)){let V=v();if(g==="-")return{type:"term",name:b,attr:A,args:V};if(wi.test(b))return{type:"func",name:b,args:V};throw new SyntaxError("Function names must be all upper-case")}return g==="-"?{type:"term",name:b,attr:A,args:[]}:{type:"mesg",name:b,attr:A}}return S()}function v(){let g=[];for(;;){switch(e[n]){case")":return n++,g;case void 0:throw new SyntaxError("Unclosed argument list")}g.push(k()),s(Ii)}}function k(){let g=m();return g.type!=="mesg"?g:s(Mi)?{type:"narg",name:g.name,value:S()}:g}function _(){let g=[],b=0,A;for(;o(vi);){a("*")&&(A=b);let V=O(),z=d();if(z===null)throw new SyntaxError("Expected variant value");g[b++]={key:V,value:z}}if(b===0)return null;if(A===void 0)throw new SyntaxError("Expected default variant");return{variants:g,star:A}}function O(){s(Pi,SyntaxError);let g;return o(vn)?g=j():g={type:"str",value:l(bi)},s(Ai,SyntaxError),g}function S(){if(o(vn))return j();if(e[n]==='"')return D();throw new SyntaxError("Invalid expression")}function j(){let[,g,b=""]=c(vn),A=b.length;return{type:"num",value:parseFloat(g),precision:A}}function D(){a('"',SyntaxError);let g="";for(;;){if(g+=l(_i),e[n]==="\\"){g+=nt();continue}if(a('"'))return{type:"str",value:g};throw new SyntaxError("Unclosed string literal")}}function nt(){if(o(jr))return l(jr);if(o(Fr)){let[,g,b]=c(Fr),A=parseInt(g||b,16);return A<=55295||57344<=A?String.fromCodePoint(A):"�"}throw new SyntaxError("Unknown escape sequence")}function rt(){let g=n;switch(s(Ri),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return le(e.slice(g,n))}return e[n-1]===" "?le(e.slice(g,n)):!1}function qe(g,b){return g.replace(b,"")}function le(g){let b=g.replace(Si,`
`),A=xi.exec(g)[1].length;return new Nt(b,A)}}},Nt=class{constructor(e,n){this.value=e,this.length=n}};var Ci={en:"English",de:"Deutsch"},Xe=bn("en",`blocks-verb = Block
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
list-marked-unread = Marked as unread
list-only-unread = Unread
list-unread-chats = { $count ->
    [0] Nothing is unread.
    [one] 1 unread chat
   *[other] { $count } unread chats
}
list-mark-all-read = Mark all read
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
chat-notes = Notes to self
chat-notes-beginning = Nobody else sees what you write here. It is on all your devices.
chat-to-mention = To the next mention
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
composer-mention-all = Everybody in this group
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
console-scope-users-erase = Erase its own users for ever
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
quiet-how-long = For how long
quiet-always = Always
quiet-until = Until { $time }
quiet-pause = Pause notifications
quiet-off = Off
quiet-hours = Quiet hours
quiet-daily = { $from } to { $until }
quiet-by-program = Set by a program
quiet-change = Change
quiet-change-label = Change quiet hours
quiet-text = At these times none of your devices notifies you, not even of a mention. Messages still arrive.
quiet-each-day = Each day
quiet-from = From
quiet-to = Until
quiet-whole-days = The whole day on
quiet-zone = The times are those of { $zone }.
quiet-other-zone = Until now the times are those of { $before }. After saving they are those of { $zone }.
quiet-save = Save
quiet-paused = Notifications are paused until { $time }
quiet-now = Quiet hours: no notifications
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
provider-were-you-here = Do you have an account already?
provider-new-here = I am new here
provider-not-an-invitation = That is no invitation link. Copy the whole link from your invitation.
api-may_be_invited = An invitation may be waiting for you. Only its link brings you the chats and messages that are there already.
api-provider_unavailable = Your organisation’s sign-in cannot be reached. Try again later, or tell whoever runs this server.
api-provider_refused = Your organisation’s sign-in has not confirmed you. Try again, or tell whoever runs this server.
api-provider_required = Use your organisation’s sign-in.
api-visit_ended = This sign-in has taken too long, or was begun in another browser or tab. Begin it again.
api-not_connected = You have no account here that is connected to this sign-in. Ask for an invitation, or sign in in another way and connect it in Settings.
api-name_taken = An account here may be yours. If it is, sign in as you did before and connect it in Settings, so that you keep your chats. If you were invited, give your link.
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
panels-mark-unread = Mark as unread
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
webhook-show-all = Show all
webhook-show-less = Show less
webhook-cut =
    { $lines ->
        [one] This post was too long. One more line was cut.
       *[other] This post was too long. { $lines } more lines were cut.
    }
webhook-cut-attachments =
    { $attachments ->
        [one] This post was too long. One more entry was cut (lines: { $lines }).
       *[other] This post was too long. { $attachments } more entries were cut, with { $lines } lines.
    }
webhook-storm =
    { $count ->
        [one] Too many posts at once: one was refused.
       *[other] Too many posts at once: { $count } were refused.
    }
webhook-refused-too-large = Refused a post on { $time }: it was larger than 4 MiB.
webhook-refused-too-many = Refused a post on { $time }: there were too many at once.
webhook-refused-no-text = Refused a post on { $time }: it had no text.
webhook-refused-unreadable = Refused a post on { $time }: it was not in Slack’s format.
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
`);function bn(t,e){let n=new st(t,{useIsolating:!1});return n.addResource(new it(e)),n}function i(t,e={}){let n=Xe.getMessage(t)?.value;return n?Xe.formatPattern(n,e,[]):t}function xe(t){return Xe.hasMessage(t)}function at(){return Xe.locales[0]}function Dt(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(Ci,n))??"en"}function Z(){let t=globalThis.navigator?.language??"en";return Dt([t])===at()&&Ni(t)?t:at()}function Ni(t){try{return Intl.getCanonicalLocales(t).length>0}catch{return!1}}async function Wr(t,e=fetch){if(t!==at()){if(t==="en"){Xe=bn("en",`blocks-verb = Block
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
list-marked-unread = Marked as unread
list-only-unread = Unread
list-unread-chats = { $count ->
    [0] Nothing is unread.
    [one] 1 unread chat
   *[other] { $count } unread chats
}
list-mark-all-read = Mark all read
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
chat-notes = Notes to self
chat-notes-beginning = Nobody else sees what you write here. It is on all your devices.
chat-to-mention = To the next mention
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
composer-mention-all = Everybody in this group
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
console-scope-users-erase = Erase its own users for ever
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
quiet-how-long = For how long
quiet-always = Always
quiet-until = Until { $time }
quiet-pause = Pause notifications
quiet-off = Off
quiet-hours = Quiet hours
quiet-daily = { $from } to { $until }
quiet-by-program = Set by a program
quiet-change = Change
quiet-change-label = Change quiet hours
quiet-text = At these times none of your devices notifies you, not even of a mention. Messages still arrive.
quiet-each-day = Each day
quiet-from = From
quiet-to = Until
quiet-whole-days = The whole day on
quiet-zone = The times are those of { $zone }.
quiet-other-zone = Until now the times are those of { $before }. After saving they are those of { $zone }.
quiet-save = Save
quiet-paused = Notifications are paused until { $time }
quiet-now = Quiet hours: no notifications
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
provider-were-you-here = Do you have an account already?
provider-new-here = I am new here
provider-not-an-invitation = That is no invitation link. Copy the whole link from your invitation.
api-may_be_invited = An invitation may be waiting for you. Only its link brings you the chats and messages that are there already.
api-provider_unavailable = Your organisation’s sign-in cannot be reached. Try again later, or tell whoever runs this server.
api-provider_refused = Your organisation’s sign-in has not confirmed you. Try again, or tell whoever runs this server.
api-provider_required = Use your organisation’s sign-in.
api-visit_ended = This sign-in has taken too long, or was begun in another browser or tab. Begin it again.
api-not_connected = You have no account here that is connected to this sign-in. Ask for an invitation, or sign in in another way and connect it in Settings.
api-name_taken = An account here may be yours. If it is, sign in as you did before and connect it in Settings, so that you keep your chats. If you were invited, give your link.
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
panels-mark-unread = Mark as unread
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
webhook-show-all = Show all
webhook-show-less = Show less
webhook-cut =
    { $lines ->
        [one] This post was too long. One more line was cut.
       *[other] This post was too long. { $lines } more lines were cut.
    }
webhook-cut-attachments =
    { $attachments ->
        [one] This post was too long. One more entry was cut (lines: { $lines }).
       *[other] This post was too long. { $attachments } more entries were cut, with { $lines } lines.
    }
webhook-storm =
    { $count ->
        [one] Too many posts at once: one was refused.
       *[other] Too many posts at once: { $count } were refused.
    }
webhook-refused-too-large = Refused a post on { $time }: it was larger than 4 MiB.
webhook-refused-too-many = Refused a post on { $time }: there were too many at once.
webhook-refused-no-text = Refused a post on { $time }: it had no text.
webhook-refused-unreadable = Refused a post on { $time }: it was not in Slack’s format.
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&(Xe=bn(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var Di="iris.language";function Li(){try{let t=localStorage.getItem(Di);return t===null||t==="system"?"system":Dt([t])}catch{return"system"}}function $r(){let t=Li();return t==="system"?Dt(navigator.languages):t}await Wr($r());document.documentElement.lang=at();var P,qr,kn,Ee,wn,Ut,zr,jt,Xr,Sn,_n,ji,lt=Symbol.for("pv"),Bt={},Wt=[],Fi=/^m(i|n|o|s|text|space)$/,Gr=Array.isArray,xn=Wt.slice,Ie=Object.assign;function Me(t){t&&t.parentNode&&t.remove()}function Vr(t,e,n){var o,a,s,c={},l=arguments.length;for(s in e)s=="key"?o=e[s]:s=="ref"&&typeof t!="function"?a=e[s]:c[s]=e[s];return l>2&&(c.children=l>3?xn.call(arguments,2):n),ct(t,c,o,a,null)}function ct(t,e,n,o,a){var s={type:t,props:e,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:lt,__v:a||++qr,__i:-1,__u:0};return!a&&P.vnode&&P.vnode(s),s}function w(t){return t.children}function Ge(t,e){this.props=t,this.context=e,this.__g=0}function Re(t,e){if(e!=null){for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;if(typeof t.type!="function"||t.props.__P)return null}return t.__&&Re(t.__,t.__i+1)}function Kr(t){(8&t.__g||(t.__g|=8,Ee.push(t),Ut++))&&wn==P.debounceRendering||((wn=P.debounceRendering)||queueMicrotask)(Yr)}function Yr(){try{for(var t,e,n,o,a,s,c,l=1;Ee.length;)if(P.__k&&P.__k(),Ee.length>l&&Ee.sort(zr),t=Ee.shift(),l=Ee.length,t&&8&t.__g&&(a=t.__P)&&(o=(e=t.__v).__e,s=[],c=[],(n=Ie({constructor:lt},e)).__v=e.__v+1,P.vnode&&P.vnode(n),En(a,n,e,t.__n,a.namespaceURI,32&e.__u?[o]:null,s,o||Re(e),32&e.__u,c),n.__v=e.__v,n.__.__k[n.__i]=n,eo(s,n,c),e.__=e.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e=u.__e)})}finally{(Ut=Ee.length)&&(wn||queueMicrotask)(Yr)}}function Jr(t,e,n,o,a,s,c,l,u,f,d){var y,h,m,v,k,_,O,S=o.__k||Wt;for(Gr(e)||(e=[e]),u=Ui(n,e,S,u,_=e.length),y=0;y<_;y++)(m=n.__k[y])!=null&&(h=~m.__i&&S[m.__i]||Bt,m.__i=y,O=En(t,m,h,a,s,c,l,u,f,d),v=m.__e,(h.ref!=m.ref||8&h.__u)&&(h.ref&&Pn(h.ref,null,m,h),m.ref&&d.push(m.ref,m.__c||v,m)),k=k||v,!(4&m.__u)||m.__v&&u&&u==h.__e&&typeof m.type=="function"?typeof m.type=="function"&&O!==void 0?u=O:v&&(u=v.nextSibling):u=Zr(m,u,t,!h.__v),h.__&&(h.__=h.__e=null),m.__u&=-21);return n.__e=k,u}function Ui(t,e,n,o,a){var s,c,l,u,f,d,y,h,m,v=n.length,k=v,_=0,O=0,S=t.__k=Array(a);for(s=0;s<a;s++)(c=e[s])!=null&&typeof c!="boolean"&&typeof c!="function"?(typeof c!="object"||c.constructor===String?c=S[s]=ct(null,c):Gr(c)?c=S[s]=ct(w,{children:c}):c.constructor===lt&&c.__b?c=S[s]=ct(c.type,c.props,c.key,c.ref,c.__v):S[s]=c,u=s+_,c.__=t,c.__b=t.__b+1,l=null,~(f=c.__i=Bi(c,n,u,k))&&(k--,(l=n[f])&&(l.__u|=2)),l&&l.__v?(c.__u|=16,f==u-1?_--:f==u+1?_++:f!=u&&(f>u?_--:_++,O=1)):(~f||(a>v?_--:a<v&&_++),typeof c.type!="function"&&(c.__u|=4))):S[s]=null;if(O){for(d=[],y=[],s=0;s<a;s++)if((c=S[s])&&16&c.__u){for(_=0,h=d.length;_<h;)d[m=_+h>>1]<c.__i?_=m+1:h=m;d[_]=c.__i,y[s]=_+1}for(_=d.length;s--;)y[s]&&(y[s]==_?_--:S[s].__u|=4)}if(k)for(s=0;s<v;s++)!(l=n[s])||2&l.__u||(l.__e==o&&(o=Re(l)),An(l,l));return o}function Zr(t,e,n,o){var a,s,c,l,u;if(typeof t.type=="function"){if(t.props.__P)return e;if(a=t.__k)for(s=0;s<a.length;s++)(c=a[s])&&(c.__=t,e=Zr(c,e,n,!1));return e}for(e&&!e.parentNode&&(e=Re(t))&&!e.parentNode&&(e=null),l=t.__e,u=e;u&&u.nodeType==8;)u=u.nextSibling;for(l!=u&&(!o&&n.moveBefore&&l.parentNode?n.moveBefore(l,e):n.insertBefore(l,e||null)),e=l;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function Bi(t,e,n,o){var a,s=t.key,c=t.type,l=e[n],u=l&&!(2&l.__u);if(l===null&&s==null||u&&s==l.key&&c==l.type)return n;if(o>(u?1:0)){for(a=n-1;a>=0;a--)if((l=e[a])&&!(2&l.__u)&&s==l.key&&c==l.type)return a;for(a=n+1;a<e.length;a++)if((l=e[a])&&!(2&l.__u)&&s==l.key&&c==l.type)return a}return-1}function Hr(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function Lt(t,e,n,o,a){var s,c;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof o=="string"&&(t.style.cssText=o=""),o)for(e in o)n&&e in n||Hr(t.style,e);if(n)for(e in n)o&&n[e]===o[e]||Hr(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),(t.__e||(t.__e={}))[e]=n,n&&typeof o=="function"||(c=_n[e]||(_n[e]=Wi(e)),(t.__a||(t.__a={}))[e]=Sn,s=e!=(e=e.replace(Xr,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,c,s):t.removeEventListener(e,c,s));else{if(a=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function Wi(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[jt]==null)e[jt]=Sn++;else if(e[jt]<this.__a[t])return;return n(P.event?P.event(e):e)}}}function En(t,e,n,o,a,s,c,l,u,f){var d,y,h,m,v,k,_,O,S,j,D,nt,rt,qe,le,g,b,A,V=e.type;if(e.constructor!==lt)return null;128&n.__u&&(u=32&n.__u,d=n.__c.__z)&&(e.__u|=u,y=s=[],d.nodeType==8?l=Ft(d,s):s.push(d),l=s[0]||l),(d=P.__b)&&d(e);e:if(typeof V=="function"){h=c.length;try{if(O=e.props,S=(d=V.prototype)&&d.render,j=(d=V.contextType)&&o[d.__c],D=d?j?j.props.value:d.__:o,(m=n.__c)?(e.__c=m,2&m.__g&&(m.__g|=1)):(S?e.__c=m=new V(O,D):(e.__c=m=new Ge(O,D),m.constructor=V,m.render=Ki),j&&j.sub(m),m.state||(m.state={}),m.__n=o,m.__g|=8,m.__h=[],m.__k=[]),S&&(m.__s||(m.__s=m.state),V.getDerivedStateFromProps&&(m.__s==m.state&&(m.__s=Ie({},m.__s)),Ie(m.__s,V.getDerivedStateFromProps(O,m.__s)))),v=m.props,k=m.state,m.__v=e,n.__c){if(O!==v&&S&&!V.getDerivedStateFromProps&&m.componentWillReceiveProps&&m.componentWillReceiveProps(O,D),e.__v==n.__v&&!(8&m.__g)||!(4&m.__g)&&m.shouldComponentUpdate&&m.shouldComponentUpdate(O,m.__s,D)===!1){e.__v!=n.__v&&(m.props=O,m.state=m.__s,m.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(z){z&&(z.__=e)}),Wt.push.apply(m.__h,m.__k),m.__k=[],m.__h.length&&c.push(m),l=Re(n);break e}m.componentWillUpdate&&m.componentWillUpdate(O,m.__s,D),S&&m.componentDidUpdate&&m.__h.push(function(){m.componentDidUpdate(v,k,_)})}else S&&!V.getDerivedStateFromProps&&m.componentWillMount&&m.componentWillMount(),S&&m.componentDidMount&&m.__h.push(m.componentDidMount);m.context=D,m.props=O,m.__P=t,m.__g&=-5,nt=P.__r,rt=S?1:25;do m.__g&=-9,nt&&nt(e),d=m.render(m.props,m.state=m.__s,m.context);while(8&m.__g&&--rt);S&&(Wt.push.apply(m.__h,m.__k),m.__k=[]),m.state=m.__s,m.getChildContext&&(o=Ie({},o,m.getChildContext())),S&&n.__c&&m.getSnapshotBeforeUpdate&&(_=m.getSnapshotBeforeUpdate(v,k)),qe=d&&d.type===w&&d.key==null?d.props.children:d,O.__P&&(d=l,a=(t=O.__P).namespaceURI,u=s=null,n.props&&n.props.__P!=t&&(n.__k.some(function(z){z&&An(z,z)}),n.__k=null),l=n.__k&&Re(n,0)),l=Jr(t,qe,e,n,o,a,s,c,l,u,f),O.__P&&(e.__e=null,l=d),e.__u&=-161,y&&y.some(Me),m.__h.length&&c.push(m),1&m.__g&&(m.__g&=-4)}catch(z){if(c.length=h,e.__v=null,u||s)if(z&&z.then){if(e.__u|=128|u,s){for(~(b=s.indexOf(l||void 0))||(b=s.length);(A=s[b-1])&&A.nodeType==8;)b--;for(;b<s.length;b++)if(A=s[b])if(s[b]=null,le){if(A==g)break}else{if(A.nodeType!=8)break;A.data.startsWith("$s")&&(g=Ft(le=A))}}if(!le){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;le=l}(d=Ft(le=e.__c.__z||(e.__c.__z=le)))?(e.__e=le,l=d):e.__e=l,l=l&&l.nextSibling}else s&&s.some(Me);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),e.__k.some(function(te){te&&(te.__=e)}),z&&z.then||Qr(e),(d=n.__c)&&d.__v!=e&&((e.__c=d).__v=e),P.__e(z,e,n)}}else l=e.__e=$i(n.__e,e,n,o,a,s,c,u,f,t);return(d=P.diffed)&&d(e),l}function Ft(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function Qr(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(Qr))}function eo(t,e,n){for(var o=0;o<n.length;)Pn(n[o++],n[o++],n[o++]);P.__c&&P.__c(e,t),t.some(function(a){try{t=a.__h,a.__h=[],t.some(function(s){s.call(a)})}catch(s){P.__e(s,a.__v)}})}function $i(t,e,n,o,a,s,c,l,u,f){var d,y,h,m,v,k,_,O,S=n.props||Bt,j=e.props,D=e.type;if(D=="svg"?a="http://www.w3.org/2000/svg":D=="math"?a="http://www.w3.org/1998/Math/MathML":a||(a="http://www.w3.org/1999/xhtml"),s){for(d=0;d<s.length;d++)if((v=s[d])&&(D?v.localName==D:v.nodeType==3)){t=v,s[d]=null;break}}if(!t){if(O=f.ownerDocument||document,!D)return O.createTextNode(j);t=O.createElementNS(a,D,j.is?j:f),l&&(P.__m&&P.__m(e,s),l=!1),s=null}if(D){if(f=D=="template"&&t.content||t,s=D=="textarea"&&j.defaultValue!=null?null:s&&xn.call(f.childNodes),!l&&s)for(S={},d=0;d<t.attributes.length;d++)S[(v=t.attributes[d]).name]=v.value;for(d in S)v=S[d],d=="dangerouslySetInnerHTML"?h=v:d=="children"||d in j||d=="value"&&"defaultValue"in j||d=="checked"&&"defaultChecked"in j||Lt(t,d,null,v,a);for(d in j)v=j[d],d=="children"?m=v:d=="dangerouslySetInnerHTML"?y=v:d=="value"?k=v:d=="checked"?_=v:l&&typeof v!="function"||S[d]===v||Lt(t,d,v,S[d],a);y?(l||h&&(y.__html==h.__html||y.__html==t.innerHTML)||(t.innerHTML=y.__html),e.__k=[]):(h&&(t.textContent=""),(D=="foreignObject"||a=="http://www.w3.org/1998/Math/MathML"&&Fi.test(D))&&(a="http://www.w3.org/1999/xhtml"),Jr(f,m,e,n,o,a,s,c,s?s[0]:n.__k&&Re(n,0),l,u),s&&s.some(Me)),l&&D!="textarea"||(d="value",D=="progress"&&k==null?t.removeAttribute(d):k==null||k===t[d]&&(D!="progress"||k)||Lt(t,d,k,S[d],a),d="checked",_!=null&&_!=t[d]&&Lt(t,d,_,S[d],a))}else S===j||l&&t.data==j||(t.data=j);return t}function Pn(t,e,n,o){try{typeof t=="function"?e?e.__x=t(e)||1:o&&(o=o.__c||o.__e)&&(e=o.__x)&&(o.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(a){P.__e(a,n)}}function An(t,e,n){var o,a,s,c;if(P.unmount&&P.unmount(t),!(o=t.ref)||o.current&&o.current!=t.__e||Pn(o,null,e,t),o=t.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){P.__e(l,e)}o.__P=o.__n=null}if(o=t.__k)for(c=0;c<o.length;c++)o[c]&&An(o[c],e,typeof t.type!="function"||n&&!t.props.__P);n||((o=t.__c)&&(o=o.__z)&&(a=Ft(o,s=[]))&&(o==t.__e&&s.some(Me),Me(a),Me(o)),Me(t.__e)),t.__e=t.__c=t.__=null}function Ki(t,e,n){return this.constructor(t,n)}function to(t,e){var n,o,a,s;P.__&&P.__(t,e),e.nodeType==9&&(e=e.documentElement),o=(n=t&&32&t.__u)?null:e.__k,e.__k=ct(w,{children:[t]}),a=[],s=[],En(e,e.__k,o||Bt,Bt,e.namespaceURI,o?null:e.firstChild?xn.call(e.childNodes):null,a,o?o.__e:e.firstChild,n,s),eo(a,e.__k,s),e.__k.props.children=null}P={__e:function(t,e,n,o){for(var a,s,c;e=e.__;)if((a=e.__c)&&(e=a.__v)&&!(1&a.__g)){a.__g|=4;try{if((c=(s=a.constructor)&&s.getDerivedStateFromError)&&a.setState(s.getDerivedStateFromError(t)),a.componentDidCatch&&(a.componentDidCatch(t,o||{}),c=1),c&&8&a.__g)return void(a.__g|=2)}catch(l){t=l}}throw Ut=0,t}},qr=0,kn=function(t){return t!=null&&t.constructor===lt},Ge.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=Ie({},this.state)),typeof t=="function"&&(t=t(Ie({},n),this.props)),t&&(Ie(n,t),this.__v&&(e&&this.__k.push(e),Kr(this)))},Ge.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),Kr(this))},Ge.prototype.render=w,Ee=[],Ut=0,zr=function(t,e){return t.__v.__b-e.__v.__b},jt=Symbol(),Xr=/(PointerCapture)$|Capture$/i,Sn=0,_n={},ji=0;var lo,re,no,On=Object.is,$t=0,uo=[],Kt=[],Y=P,ro=Y.__r,oo=Y.diffed,so=Y.__c,io=Y.unmount;function Mn(t){var e=lo++;Y.__h&&Y.__h(re,e,$t||t),$t=0;var n=re.__H||(re.__H={__:[],__h:[]});return n.__[e]||(n.__[e]={})}function E(t){return $t=1,Hi(po,t)}function Hi(t,e,n){var o,a=Mn(2);return a.t=t,a.__c||(a.__=[n?n(e):po(void 0,e),function(s){var c=(a.__N||a.__)[0],l=a.t(c,s);On(c,l)||(a.__N=[l,a.__[1]],a.__c.setState({}))}],a.__c=re,re.__f||(re.__f=!0,re.shouldComponentUpdate=(o=re.shouldComponentUpdate,function(s,c,l){var u=this.__H;if(!u)return!0;var f=!1,d=this.props!=s;if(u.__.some(function(h){h.__N&&(f=!0,On(h.__[0],h.__N[0])||(d=!0))}),o){var y=o.call(this,s,c,l);return f?y||d:y}return!f||d}))),a.__}function B(t,e){var n=Mn(3);!Y.__s&&mo(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,re.__H.__h.push(n))}function ve(t){return $t=5,Ht(function(){return{current:t}},[])}function Ht(t,e){var n=Mn(7);return mo(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function fo(t){for(var e,n=[],o=function(){try{ut(e)}catch(a){t?Y.__e(a,{__:(e=e.__P)&&e.__v}):(e.__c=function(){throw a},n.push(e))}};e=Kt.shift();)o();Kt=n}function qi(){var t;do for(fo(1);t=uo.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(ut),e.__h.some(Tn),e.__h=[]}catch(n){e.__h=[],Y.__e(n,t.__v)}}while(Kt.length)}Y.__k=fo,Y.__r=function(t){ro&&ro(t);var e=t.__c,n=e.__H;n&&(re==e?e.__h=[]:(n.__h.some(ut),n.__h.some(Tn)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),re=e,lo=0},Y.diffed=function(t){oo&&oo(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&co(uo.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),re=null},Y.__c=function(t,e){e.some(function(n){try{n.__h.some(ut),n.__h=n.__h.filter(function(o){return!o.__||Tn(o)})}catch(o){n.__h=[function(){throw o}]}}),so&&so(t,e)},Y.unmount=function(t){io&&io(t);var e,n,o=t.__c;o&&o.__H&&(o.__H.__.some(function(a){try{if(a.__P&&a.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}a.__P=n,co(Kt.push(a))}else ut(a)}catch(s){e=s}}),o.__H=void 0,e&&Y.__e(e,o.__v))};var ao=typeof requestAnimationFrame=="function";function zi(t){var e=function(){clearTimeout(n),ao&&cancelAnimationFrame(o),setTimeout(t)},n=setTimeout(e,35),o=ao&&requestAnimationFrame(e)}function co(t){t!=1&&no==Y.requestAnimationFrame||((no=Y.requestAnimationFrame)||zi)(qi)}function ut(t){var e=t.__c;typeof e=="function"&&(t.__c=void 0,e())}function Tn(t){t.__c=t.__()}function mo(t,e){return!t||t.length!=e.length||e.some(function(n,o){return!On(n,t[o])})}function po(t,e){return typeof e=="function"?e(t):e}var Xi=Symbol.for("preact-signals");function Gt(){if(be>1)be--;else{var t,e=!1;for((function(){var a=zt;for(zt=void 0;a!==void 0;){var s=a.S;if(s.v===a.v)for(var c=s.t;c!==void 0;c=c.x)c.i===a.i&&(c.i=s.i);a=a.o}})();ft!==void 0;){var n=ft;for(ft=void 0,qt++;n!==void 0;){var o=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&go(n))try{n.c()}catch(a){e||(t=a,e=!0)}n=o}}if(qt=0,be--,e)throw t}}function Rn(t){if(be>0)return t();In=++Gi,be++;try{return t()}finally{Gt()}}var dt,L=void 0;function Ce(t){var e=L,n=dt;L=void 0,dt=void 0;try{return t()}finally{L=e,dt=n}}var ft=void 0,be=0,qt=0,Gi=0,In=0,zt=void 0,Xt=0;function ho(t){if(L!==void 0){var e=t.n;if(e===void 0||e.t!==L)return e={i:0,S:t,p:L.s,n:void 0,t:L,e:void 0,x:void 0,r:e},L.s!==void 0&&(L.s.n=e),L.s=e,t.n=e,32&L.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=L.s,e.n=void 0,L.s.n=e,L.s=e),e}}function H(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}H.prototype.brand=Xi;H.prototype.h=function(){return!0};H.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:Ce(function(){var o;(o=e.W)==null||o.call(e)}))};H.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,o=t.x;n!==void 0&&(n.x=o,t.e=void 0),o!==void 0&&(o.e=n,t.x=void 0),t===this.t&&(this.t=o,o===void 0&&Ce(function(){var a;(a=e.Z)==null||a.call(e)}))}};H.prototype.subscribe=function(t){var e=this;return we(function(){var n=e.value;Ce(function(){return t(n)})},{name:"sub"})};H.prototype.valueOf=function(){return this.value};H.prototype.toString=function(){return this.value+""};H.prototype.toJSON=function(){return this.value};H.prototype.peek=function(){var t=this;return Ce(function(){return t.value})};Object.defineProperty(H.prototype,"value",{get:function(){var t=ho(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(qt>100)throw new Error("Cycle detected");(function(n){be!==0&&qt===0&&n.l!==In&&(n.l=In,zt={S:n,v:n.v,i:n.i,o:zt})})(this),this.v=t,this.i++,Xt++,be++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Gt()}}}});function M(t,e){return new H(t,e)}function go(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function yo(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function vo(t){for(var e=t.s,n=void 0;e!==void 0;){var o=e.p;e.i===-1?(e.S.U(e),o!==void 0&&(o.n=e.n),e.n!==void 0&&(e.n.p=o)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=o}t.s=n}function Ne(t,e){H.call(this,void 0,e),this.x=t,this.s=void 0,this.g=Xt-1,this.f=4}Ne.prototype=new H;Ne.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Xt))return!0;if(this.g=Xt,this.f|=1,this.i>0&&!go(this))return this.f&=-2,!0;var t=L;try{yo(this),L=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return L=t,vo(this),this.f&=-2,!0};Ne.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}H.prototype.S.call(this,t)};Ne.prototype.U=function(t){if(this.t!==void 0&&(H.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};Ne.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Ne.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=ho(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function Vt(t,e){return new Ne(t,e)}function bo(t){var e=t.j;if(t.j=void 0,typeof e=="function"){be++;var n=L;L=void 0;try{e()}catch(o){throw t.x=void 0,t.f&=-2,t.f|=8,Cn(t),o}finally{L=n,Gt()}}}function Cn(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.s=void 0,bo(t)}function Vi(t){if(L!==this)throw new Error("Out-of-order effect");vo(this),L=t,this.f&=-2;try{8&this.f&&Cn(this)}finally{Gt()}}function Ve(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,dt&&dt.push(this)}Ve.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};Ve.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,bo(this),yo(this),be++;var t=L;return L=this,Vi.bind(this,t)};Ve.prototype.N=function(){2&this.f||(this.f|=2,this.u=ft,ft=this)};Ve.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||Cn(this)};Ve.prototype.dispose=function(){this.d()};function we(t,e){var n=new Ve(t,e);try{n.c()}catch(a){throw n.d(),a}var o=n.d.bind(n);return o[Symbol.dispose]=o,o}var wo,Jt,Yt,Ji=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var _o=[];we(function(){wo=this.N})();function De(t,e){P[t]=e.bind(null,P[t]||function(){})}function mt(t){if(Yt){var e=Yt;Yt=void 0,e()}Yt=t&&t.S()}function ko(t){var e=this,n=t.data,o=Qi(n);o.name="ReactiveDom",o.value=n;var a=Ht(function(){for(var l=e,u=e.__v;u=u.__;)if(u.__c){u.__c.__$f|=4;break}var f=Vt(function(){var m=o.value.value;return m===0?0:m===!0?"":m||""}),d=Vt(function(){return!Array.isArray(f.value)&&!kn(f.value)}),y=we(function(){if(this.N=So,d.value){var m=f.value;l.__v&&l.__v.__e&&l.__v.__e.nodeType===3&&(l.__v.__e.data=m)}}),h=e.__$u.d;return e.__$u.d=function(){y(),h.call(this)},[d,f]},[]),s=a[0],c=a[1];return s.value?c.peek():c.value}ko.displayName="ReactiveTextNode";Object.defineProperties(H.prototype,{constructor:{configurable:!0,value:Vr(w,null).constructor},type:{configurable:!0,value:ko},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});De("__b",function(t,e){if(mt(),Jt=void 0,typeof e.type=="string"){var n,o=e.props;for(var a in o)if(a!=="children"){var s=o[a];s instanceof H&&(n||(e.__np=n={}),n[a]=s,o[a]=s.peek())}}t(e)});De("__r",function(t,e){if(t(e),e.type!==w){mt();var n,o=e.__c;o&&(o.__$f&=-2,(n=o.__$u)===void 0&&(o.__$u=n=(function(a,s){var c;return we(function(){c=this},{name:s}),c.c=a,c})((function(a){return function(){var s;Ji&&((s=this.y)==null||s.call(this)),a.__$f|=1,a.setState({})}})(o),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Jt=o,mt(n)}});De("__e",function(t,e,n,o){mt(),Jt=void 0,t(e,n,o)});De("diffed",function(t,e){mt(),Jt=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var o=e.__np,a=e.props,s=n.U;if(s)for(var c in s){var l=s[c];l===void 0||o&&c in o||(l.d(),s[c]=void 0)}if(o){s||(s={},n.U=s);for(var u in o){var f=s[u],d=o[u];f===void 0?(f=Zi(n,u,d,a),s[u]=f):f.o(d,a)}}}t(e)});function Zi(t,e,n,o){var a=e in t&&t.ownerSVGElement===void 0,s=M(n);return{o:function(c,l){s.value=c,o=l},d:we(function(){this.N=So;var c=s.value.value;o[e]!==c&&(o[e]=c,a?t[e]=c:c!=null&&(c!==!1||e[4]==="-")?t.setAttribute(e,c):t.removeAttribute(e))})}}De("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var o=n.U;if(o){n.U=void 0;for(var a in o){var s=o[a];s&&s.d()}}}var c=e.__np;if(c){var l=e.props;for(var u in c)l[u]=c[u]}e.__np=void 0}else{var f=e.__c;if(f){f.__$f|=8;var d=f.__$u;d&&(f.__$u=void 0,d.d());var y=f.__$m;if(y){f.__$m=void 0;for(var h;h=y.pop();)h[Symbol.dispose]&&h[Symbol.dispose]()}}}t(e)});De("__k",function(t){return Ce(t)});De("__h",function(t,e,n,o){o<3&&(e.__$f|=2),t(e,n,o)});Ge.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,o=n&&n.s!==void 0;for(var a in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var s=2&this.__$f;if(!(o||s||4&this.__$f)||1&this.__$f)return!0}else if(!(o||4&this.__$f)||3&this.__$f)return!0;for(var c in t)if(c!=="__source"&&t[c]!==this.props[c])return!0;for(var l in this.props)if(!(l in t))return!0;return!1};function Qi(t,e){return Ht(function(){return M(t,e)},[])}var ea=function(t){queueMicrotask(function(){queueMicrotask(t)})};function ta(){Rn(function(){for(var t;t=_o.shift();)wo.call(t)})}function So(){_o.push(this)===1&&(P.requestAnimationFrame||ea)(ta)}function Nn(t){return xe(`error-${t}`)?i(`error-${t}`):i("error-unknown")}function na(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function xo(t){let e=na(t);return xe(`error-${e}`)||console.error("iris:",t),Nn(e)}function Le(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var T=class extends Error{constructor(n,o,a={}){super(o);this.code=n;this.fields=a}code;fields};function Ye(t){return t instanceof T?t.message:xo(t)}var ra=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],oa=["name","title","label","taken_by"],Eo;async function X(t,e){let n="user"in e&&e.user===Eo?.user?Eo:void 0,o=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json",...n&&{Authorization:`Bearer ${await n.token()}`}},body:JSON.stringify({device:n?.device,...e}),referrerPolicy:"same-origin"}).catch(()=>{}),a=await o?.text().then(ia).catch(()=>{});if(o?.ok&&a)return a;let s=a?.code??"unavailable";throw new T(s,sa(s,a?.detail),{...a})}function sa(t,e){return xe(`api-${t}`)?i(`api-${t}`):ra.includes(t)||e===void 0?Nn(t):e}function ia(t){return JSON.parse(t,(e,n)=>oa.includes(e)&&typeof n=="string"?Le(n):n)}var Po=6e4,Ao=M(0),Lu=M(0);function pt(){return Ao.value,Date.now()}function Oo(){let t=()=>{Ao.value+=1},e=()=>{t(),setTimeout(e,Po-Date.now()%Po)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var aa=50,ca=1e4,Zt=new Map,ht=M(new Map),gt=new Set,To=M(new Set),Dn=M(new Set),Ln=M(new Set),Fn,la=!1,jn=!1;function Mo(t,e=new Map,n=!0){Fn=t,la=n,ht.value=e}function Io(t){let e=Zt.get(t);if(e)return e;let n=M(ht.peek().get(t)??t);return Zt.set(t,n),ua(t),n}function ua(t){Fn===void 0||gt.has(t)||(gt.add(t),setTimeout(()=>{Ro()}))}function ie(t){return Io(t).value}async function Ro(){if(!jn){jn=!0;try{for(;gt.size>0;){let t=[...gt].slice(0,aa),e=await X("users/profiles",{user:Fn,users:t});da(e),To.value=new Set([...To.value,...t.filter(n=>!e.users.some(o=>o.user===n))]);for(let n of t)gt.delete(n)}}catch{setTimeout(()=>{Ro()},ca)}finally{jn=!1}}}function da({users:t}){let e=t.filter(({user:s,bot:c})=>c&&!Ln.peek().has(s)).map(({user:s})=>s);e.length>0&&(Ln.value=new Set([...Ln.peek(),...e]));for(let{user:s,name:c}of t)Zt.has(s)||Zt.set(s,M(c)),Io(s).value=c;let n=t.filter(({user:s,name:c})=>ht.peek().get(s)!==c);n.length>0&&(ht.value=new Map([...ht.peek(),...n.map(({user:s,name:c})=>[s,c])]));let o=t.filter(s=>s.suspended!==Dn.peek().has(s.user));if(o.length===0)return;let a=[...Dn.peek()].filter(s=>!o.some(c=>c.user===s));Dn.value=new Set([...a,...o.filter(s=>s.suspended).map(({user:s})=>s)])}var yt=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return(je(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return je(n=>n.getItem(this.#e+e))??void 0}set(e,n){je(o=>o.setItem(this.#e+e,n))}delete(e){je(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function je(t){try{return t(localStorage)}catch{return}}function Co(t){return`iris.converted:${t.toLowerCase()}`}function Qt(t){je(e=>e.setItem(Co(t),"true"))}function No(t){return je(e=>e.getItem(Co(t)))==="true"}var fa;function Do(t){fa?.(t)}var Lo="reauthentication_required",fe=M(void 0),Un;async function en(t){let e=await X("account",{user:t});return e.password&&e.password_is_derived&&Qt(t),e}async function Bn(t,e,n={}){let o=()=>X(e,{...n,user:t});try{return await o()}catch(a){if(!(a instanceof T)||a.code!==Lo)throw a;return await ma(t),o()}}function ma(t){return Un??=ha(t).finally(()=>Un=void 0),Un}async function pa(t,e,n){let o=n??await en(t);fe.value?.answer("closed");let a=await new Promise(s=>{let c=l=>{fe.value?.answer===c&&(fe.value=void 0),s(l)};fe.value={...e,user:t,account:o,answer:c}});if(a==="closed")throw new T(Lo,i("reauthentication-needs-password-or-passkey"));return typeof a=="string"?void 0:a}async function ha(t){let e=await en(t),n=e.fresh_for_s>0?void 0:await pa(t,{},e);n&&Do(n)}var ga=Symbol.for("pv"),ya=0;function r(t,e,n,o,a,s){e||(e={});var c,l,u=e;if("ref"in u&&typeof t!="function")for(l in u={},e)l=="ref"?c=e[l]:u[l]=e[l];var f={type:t,props:u,key:n,ref:c,__k:null,__:null,__b:0,__e:null,__c:null,constructor:ga,__v:--ya,__i:-1,__u:0};return(a||s)&&(f.__source=a,f.__self=s),P.vnode&&P.vnode(f),f}var va={attach:r("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:r("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),microphone:r("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:r("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:r("path",{d:"M9 6v12m6-12v12"}),search:r("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:r("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:r("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:r("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:r("path",{d:"M18 6 6 18M6 6l12 12"}),down:r("path",{d:"m6 9 6 6 6-6"}),info:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:r("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:r("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:r("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:r("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),note:r("path",{d:"M7 4h10v16l-5-3.500L7 20z"}),unread:r("path",{d:"M20 12a8 8 0 0 1-11.700 7.100L4 20l.9-4.300A8 8 0 0 1 12 4M18.500 3a2.500 2.500 0 1 0 0 5 2.500 2.500 0 0 0 0-5z"}),at:r("path",{d:"M15.500 12a3.500 3.500 0 1 1-7 0 3.500 3.500 0 0 1 7 0v1.500a2.500 2.500 0 0 0 5 0V12a8.500 8.500 0 1 0-3.400 6.800"}),mute:r("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:r("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:r("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:r("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:r("path",{d:"M12 5v14M5 12h14"}),minus:r("path",{d:"M5 12h14"}),check:r("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:r("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:r("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:r("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:r("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:r("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:r("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:r("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:r("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:r("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:r("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:r("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:r("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:r("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:r("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:r("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:r("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:r("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:r("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:r("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function I({name:t,size:e=20}){return r("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:va[t]})}function Wn({size:t=28}){return r("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[r("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),r("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),r("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),r("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function tn(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function Je(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var sd=i("names-names-1-64-letters");var wa={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function jo(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function Fo(t=[]){let e={challenge:await Sa(),allowCredentials:t.map(xa),userVerification:"required",extensions:wa},{id:n,response:o,prf:a}=await _a(navigator.credentials.get({publicKey:e})),s={id:n,client_data:Je(o.clientDataJSON),authenticator_data:Je(o.authenticatorData),signature:Je(o.signature)},c=new Uint8Array(a?.results?.first??new ArrayBuffer(0)),l={credential:n,wrappingKey:c.length===32?Je(c):void 0};return{handle:Je(o.userHandle),passkey:s,proof:l}}async function _a(t){let e=await t.catch(()=>null);if(!e)throw new T("no_passkey",i("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:ka(e)}}function ka(t){try{return t.getClientExtensionResults().prf}catch{return}}async function Sa(){return tn((await X("passkey-challenge",{})).challenge)}function xa(t){return{type:"public-key",id:tn(t)}}function $n(t,e){let n=new Worker(t,{type:"module"});return new Promise((o,a)=>{n.onmessage=({data:s})=>o(s),n.onerror=s=>{s.preventDefault(),a(new T("no_derivation",i("password-browser-could-not-check")))},n.postMessage(e)}).finally(()=>n.terminate())}async function Uo(t,e,n,o){let{salt:a,name_salt:s}=await X("password-salt",{user:t}),c=await Pa({user:t,typed:e,nameSalt:s,isUnsaltedWanted:!0,oldSalt:n&&!No(t)?a:void 0}),{oldHashProofs:l}=c,u=h=>(Qt(t),h),f={sign_in_secret:c.unsalted?.signInSecret,salted_secret:c.salted?.signInSecret,old_hash_proof:l?.client},{wrap:d,salted:y}=await o(f).then(u,h=>{if(!(h instanceof T)||h.code!=="old_password")throw h;if(!l||h.fields.old_hash_proof!==l.server)throw new T("wrong_password",i("password-user-name-or-password"));return o({password:e})});return{...Ea(c,y?s:void 0),wrap:d}}function Ea({salted:t,unsalted:e},n){let o=n===void 0?e:t;if(!o)throw new T("no_derivation",i("password-browser-could-not-check"));let{signInSecret:a,wrappingKey:s}=o;return{credential:"",wrappingKey:s,fields:n===void 0?{sign_in_secret:a}:{salted_secret:a,name_salt:n}}}function Pa(t){return $n(new URL("password.js",import.meta.url),t)}var Md=new TextEncoder().encode("0123456789abcdef");var kt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Wo.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_machine_free(e,0)}addEntropy(e){let n=Pe(e,p.__wbindgen_malloc),o=C,a=p.machine_addEntropy(this.__wbg_ptr,n,o);if(a[1])throw oe(a[0])}command(e,n,o){let a,s;try{let c=+n,l=+o,u=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),f=C,d=p.machine_command(this.__wbg_ptr,u,f,c,l);return a=d[0],s=d[1],me(d[0],d[1])}finally{p.__wbindgen_free(a,s,1)}}connected(e,n,o){let a=+n,s=+o,c=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),l=C;p.machine_connected(this.__wbg_ptr,c,l,a,s)}deadline(){let e=p.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){p.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){p.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),o=C,a=p.machine_handled(this.__wbg_ptr,n,o);if(a[1])throw oe(a[0])}isIdle(){return p.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return p.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return p.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let o=p.machine_losses(this.__wbg_ptr);return e=o[0],n=o[1],me(o[0],o[1])}finally{p.__wbindgen_free(e,n,1)}}constructor(e,n,o,a,s,c){let l=BigInt.asIntN(64,a),u,f,d,y,h,m,v,k,_,O;try{u=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),f=C,d=ne(n,p.__wbindgen_malloc,p.__wbindgen_realloc),y=C,h=ne(o,p.__wbindgen_malloc,p.__wbindgen_realloc),m=C,v=Ta(s)?0:ne(s,p.__wbindgen_malloc,p.__wbindgen_realloc),k=C,_=Pe(c,p.__wbindgen_malloc),O=C}catch(j){throw _&&p.__wbindgen_free(_,O*1,1),v&&p.__wbindgen_free(v,k*1,1),h&&p.__wbindgen_free(h,m*1,1),d&&p.__wbindgen_free(d,y*1,1),u&&p.__wbindgen_free(u,f*1,1),j}let S=p.machine_new(u,f,d,y,h,m,l,v,k,_,O);if(S[2])throw oe(S[1]);return this.__wbg_ptr=S[0],Wo.register(this,this.__wbg_ptr,this),this}probe(e,n){p.machine_probe(this.__wbg_ptr,e,n)}received(e,n,o){let a=+n,s=+o,c=Pe(e,p.__wbindgen_malloc),l=C;p.machine_received(this.__wbg_ptr,c,l,a,s)}stored(e,n,o,a,s){let c=+e,l,u,f,d,y,h,m,v;try{l=Ma(n,p.__wbindgen_malloc),u=C,f=ne(o,p.__wbindgen_malloc,p.__wbindgen_realloc),d=C,y=Pe(a,p.__wbindgen_malloc),h=C,m=ne(s,p.__wbindgen_malloc,p.__wbindgen_realloc),v=C}catch(_){throw m&&p.__wbindgen_free(m,v*1,1),y&&p.__wbindgen_free(y,h*1,1),f&&p.__wbindgen_free(f,d*1,1),l&&p.__wbindgen_free(l,u*8,8),_}let k=p.machine_stored(this.__wbg_ptr,c,l,u,f,d,y,h,m,v);if(k[1])throw oe(k[0])}transmit(){let e=p.machine_transmit(this.__wbg_ptr);var n=qn(e[0],e[1]).slice();return p.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let o,a;try{let s=p.machine_turn(this.__wbg_ptr,e,n);return o=s[0],a=s[1],me(s[0],s[1])}finally{p.__wbindgen_free(o,a,1)}}unsettled(){return p.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(kt.prototype[Symbol.dispose]=kt.prototype.free);var St=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,$o.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_opener_free(e,0)}finish(){let e=p.opener_finish(this.__wbg_ptr);if(e[1])throw oe(e[0])}constructor(e){let n=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),o=C,a=p.opener_new(n,o);if(a[2])throw oe(a[1]);return this.__wbg_ptr=a[0],$o.register(this,this.__wbg_ptr,this),this}open(e){let n=Pe(e,p.__wbindgen_malloc),o=C,a=p.opener_open(this.__wbg_ptr,n,o);if(a[3])throw oe(a[2]);var s=qn(a[0],a[1]).slice();return p.__wbindgen_free(a[0],a[1]*1,1),s}parts(){return p.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(St.prototype[Symbol.dispose]=St.prototype.free);var xt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Ko.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_sealer_free(e,0)}finish(e,n){let o,a;try{let l,u,f,d;try{l=ne(e,p.__wbindgen_malloc,p.__wbindgen_realloc),u=C,f=ne(n,p.__wbindgen_malloc,p.__wbindgen_realloc),d=C}catch(h){throw f&&p.__wbindgen_free(f,d*1,1),l&&p.__wbindgen_free(l,u*1,1),h}let y=p.sealer_finish(this.__wbg_ptr,l,u,f,d);var s=y[0],c=y[1];if(y[3])throw s=0,c=0,oe(y[2]);return o=s,a=c,me(s,c)}finally{p.__wbindgen_free(o,a,1)}}id(){let e,n;try{let s=p.sealer_id(this.__wbg_ptr);var o=s[0],a=s[1];if(s[3])throw o=0,a=0,oe(s[2]);return e=o,n=a,me(o,a)}finally{p.__wbindgen_free(e,n,1)}}constructor(e,n){let o=+n,a=Pe(e,p.__wbindgen_malloc),s=C,c=p.sealer_new(a,s,o);if(c[2])throw oe(c[1]);return this.__wbg_ptr=c[0],Ko.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=p.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=Pe(e,p.__wbindgen_malloc),o=C,a=p.sealer_seal(this.__wbg_ptr,n,o);if(a[3])throw oe(a[2]);var s=qn(a[0],a[1]).slice();return p.__wbindgen_free(a[0],a[1]*1,1),s}};Symbol.dispose&&(xt.prototype[Symbol.dispose]=xt.prototype.free);function qo(t){let e,n;try{let s=Pe(t,p.__wbindgen_malloc),c=C,l=p.createInvitation(s,c);var o=l[0],a=l[1];if(l[3])throw o=0,a=0,oe(l[2]);return e=o,n=a,me(o,a)}finally{p.__wbindgen_free(e,n,1)}}function Aa(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_5fdf39e2e70b75b3:function(e,n){throw new Error(me(e,n))},__wbg_call_c84ca2ed0cdfeda3:function(e,n,o,a,s){let c=String.prototype.normalize.call(me(n,o),me(a,s)),l=ne(c,p.__wbindgen_malloc,p.__wbindgen_realloc),u=C;Ho().setInt32((e>>>0)+4,u,!0),Ho().setInt32((e>>>0)+0,l,!0)},__wbindgen_generic_0000000000000001:function(e,n){return me(e,n)},__wbindgen_init_externref_table:function(){let e=p.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var Wo=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_machine_free(t,1)),$o=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_opener_free(t,1)),Ko=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_sealer_free(t,1));function qn(t,e){return t=t>>>0,Be().subarray(t/1,t/1+e)}var Ue=null;function Ho(){return(Ue===null||Ue.buffer.detached===!0||Ue.buffer.detached===void 0&&Ue.buffer!==p.memory.buffer)&&(Ue=new DataView(p.memory.buffer)),Ue}var bt=null;function Oa(){return(bt===null||bt.byteLength===0)&&(bt=new Float64Array(p.memory.buffer)),bt}function me(t,e){if(t=t>>>0,e<=12){let n=Be(),o=t+e,a="",s=t;for(;s+4<=o;s+=4){let c=n[s],l=n[s+1],u=n[s+2],f=n[s+3];if((c|l|u|f)>127)break;a+=String.fromCharCode(c,l,u,f)}for(;s<o&&!(n[s]>127);s++)a+=String.fromCharCode(n[s]);if(s===o)return a}return Ra(Be().subarray(t,t+e))}var wt=null;function Be(){return(wt===null||wt.byteLength===0)&&(wt=new Uint8Array(p.memory.buffer)),wt}function Ta(t){return t==null}function Pe(t,e){let n=e(t.length*1,1)>>>0;return Be().set(t,n/1),C=t.length,n}function Ma(t,e){let n=e(t.length*8,8)>>>0;return Oa().set(t,n/8),C=t.length,n}function ne(t,e,n){if(n===void 0){let l=_t.encode(t),u=e(l.length,1)>>>0;return Be().subarray(u,u+l.length).set(l),C=l.length,u}let o=t.length,a=e(o,1)>>>0,s=Be(),c=0;for(;c<o;c++){let l=t.charCodeAt(c);if(l>127)break;s[a+c]=l}if(c!==o){c!==0&&(t=t.slice(c)),a=n(a,o,o=c+t.length*3,1)>>>0;let l=Be().subarray(a+c,a+o),u=_t.encodeInto(t,l);c+=u.written,a=n(a,o,c,1)>>>0}return C=c,a}function oe(t){let e=p.__wbindgen_externrefs.get(t);return p.__externref_table_dealloc(t),e}var nn=new TextDecoder("utf-8",{ignoreBOM:!0});nn.decode();var Ia=2146435072,Hn=0;function Ra(t){return Hn+=t.length,Hn>=Ia&&(nn=new TextDecoder("utf-8",{ignoreBOM:!0}),nn.decode(),Hn=t.length),nn.decode(t)}var _t=new TextEncoder;"encodeInto"in _t||(_t.encodeInto=function(t,e){let n=_t.encode(t);return e.set(n),{read:t.length,written:n.length}});var C=0,Ca,Na,p;function Da(t,e){return Na=t,p=t.exports,Ca=e,Ue=null,bt=null,wt=null,p.__wbindgen_start(),p}async function La(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(a){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",a);else throw a}let o=await t.arrayBuffer();return await WebAssembly.instantiate(o,e)}else{let o=await WebAssembly.instantiate(t,e);return o instanceof WebAssembly.Instance?{instance:o,module:t}:o}function n(o){switch(o){case"basic":case"cors":case"default":return!0}return!1}}var vt;async function zo(t){return p!==void 0?p:(vt===void 0&&(vt=ja(t),vt.catch(()=>{vt=void 0})),vt)}async function ja(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=Aa();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:o}=await La(await t,e);return Da(n,o)}var Fa=32,zn;function rn(t){return zn??=Ua(t).catch(e=>{throw zn=void 0,e}),zn}async function Ua(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:o}=await import(n);e=await o(e)}return zo({module_or_path:e})}function Xn(t,e=Fa){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}async function Vn(t){await rn(t);let{key:e,invitation:n}=JSON.parse(Xn(qo));return{key:e,invitation:btoa(String.fromCharCode(...n))}}var Go=!1,Vo=new Set,Xo=[];globalThis.document?.addEventListener("freeze",()=>{Go=!0;for(let t of Vo)t.freeze()});globalThis.document?.addEventListener("resume",()=>{Go=!1;for(let e of Vo)e.resume();let t=Xo;Xo=[];for(let e of t)e()});var Gm=2*1048576;var ts=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","notice","webhook_added","webhook_removed"];var Vp=[...ts,"transfer"];var vh=new TextEncoder;if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var Qy=29*864e5;var ns=()=>document.visibilityState==="visible"&&document.hasFocus(),rs=M(ns()),os=()=>{rs.value=ns()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,os);document.addEventListener("visibilitychange",os);var Dv=M(!1),Lv=M(!1);var jv=Promise.resolve();var ss="iris.user";function is(){return sessionStorage.getItem(ss)}function Zn(t){sessionStorage.setItem(ss,t)}var sc="iris-reauthenticated";async function as(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new T("no_window",i("provider-allow-window"));try{e.location.replace((await X("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function cs(t,e){let n=new BroadcastChannel(sc);return n.onmessage=({data:o})=>{o===t&&e()},()=>n.close()}var lb=new Intl.DateTimeFormat(Z(),{hour:"numeric",minute:"2-digit"}),ub=new Intl.DateTimeFormat(Z(),{weekday:"long"}),db=new Intl.DateTimeFormat(Z(),{weekday:"short"}),fb=new Intl.DateTimeFormat(Z(),{day:"numeric",month:"short"}),mb=new Intl.DateTimeFormat(Z(),{day:"numeric",month:"short",year:"numeric"}),pb=new Intl.DateTimeFormat(Z(),{weekday:"long",day:"numeric",month:"long"}),hb=new Intl.DateTimeFormat(Z(),{dateStyle:"full",timeStyle:"short"}),gb=24*36e5;function ls(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(a=>a!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(a=>[...a??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function us(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var fs=M([]),sn=M(void 0),ds=0;function q(t){ds+=1,sn.value={number:ds,text:t}}function ms(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var ic=5e3;function an(){let t=sn.value;return B(()=>{if(!t)return;let e=setTimeout(()=>sn.value=void 0,ic);return()=>clearTimeout(e)},[t]),r(w,{children:[r("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":i("voice-news"),children:fs.value.map(({number:e,text:n})=>r("p",{children:n},e))}),r("div",{role:"status",children:t&&r("div",{class:"toast",children:t.text},t.number)})]})}function pe(t){let{name:e,size:n="m",group:o=!1,online:a=!1}=t;return r("span",{class:`avatar avatar-${n} colour-${us(e)}${o?" avatar-group":""}`,"aria-hidden":"true",children:[ls(e),a&&r("span",{class:"avatar-online"})]})}function Ze({icon:t,label:e,onClick:n,class:o="",pressed:a,disabled:s=!1}){return r("button",{type:"button",class:`icon-button ${o}`,title:e,"aria-label":e,"aria-pressed":a,disabled:s,onClick:n,children:r(I,{name:t})})}function ps(t){let e=ve(null);return B(()=>e.current?.showModal(),[]),r("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[r("div",{class:"dialog-body",children:[r("header",{class:"dialog-head",children:[r("h2",{children:t.title}),r(Ze,{icon:"close",label:i("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),r(an,{})]})}function hs(t){return r("label",{class:"setting",children:[r("span",{class:"setting-text",children:[r("span",{children:t.label}),t.hint&&r("small",{children:t.hint})]}),r("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var Qn="";function Qe(t,e){let n=Object.entries(e).map(([a,s])=>[a,typeof s=="number"?s:Qn+a+Qn]);return i(t,Object.fromEntries(n)).split(Qn).map((a,s)=>s%2===0?a:e[a])}function U(){let[t,e]=E(!1),[n,o]=E("");return{isBusy:t,problem:n,attempt:s=>{t||(e(!0),o(""),s().catch(c=>o(Ye(c))).finally(()=>e(!1)))}}}function $({attempts:t,submit:e,class:n="form",children:o}){return r("form",{class:n,"aria-busy":t.isBusy,onSubmit:a=>{a.preventDefault();let s=new FormData(a.currentTarget);t.attempt(()=>e(c=>String(s.get(c)??"")))},children:[o,r(er,{text:t.problem})]})}function er({text:t}){return r("p",{class:"hint is-wrong",role:"alert",children:t})}function ee(t){let[e]=E(document.activeElement);return B(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&cc(e)),[]),r(ps,{...t})}function ac({attempts:t,close:e}){return r("button",{type:"button",class:"button button-quiet",disabled:t.isBusy,onClick:e,children:i("cancel")})}function he({title:t,text:e,verb:n,isHarmless:o,word:a,work:s,close:c}){let l=U();return r(ee,{title:t,close:c,children:r($,{attempts:l,submit:()=>s().then(c),children:[r("p",{children:e}),a!==void 0&&r("label",{children:[r("span",{children:Qe("forms-type-to-confirm",{word:r("strong",{children:a})})}),r("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:a.replace(/[.+]/g,"\\$&")})]}),r("div",{class:"dialog-buttons",children:[r(ac,{attempts:l,close:c}),r("button",{type:"submit",class:o?"button":"button button-danger",children:n})]})]})})}function cc(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var lc=i("reauthentication-somebody-else-may-be");function gs(){return fe.value?r(uc,{...fe.value},fe.value.credentials?.join()):null}function uc({user:t,account:e,credentials:n,reason:o=lc,skip:a,answer:s}){let c=U(),l=k=>n?.includes(k)??!0,u=e.passkeys.filter(l),f=k=>X("reauthenticate",{user:t,...k}),d=async k=>s(await Uo(t,k,!e.password_is_derived,f)),y=async()=>{let{passkey:k,proof:_}=await Fo(u);s({..._,wrap:(await f({passkey:k})).wrap})},h=jo()&&u.length>0,m=e.password&&l(""),v=n===void 0?e.provider:void 0;return B(()=>v&&cs(t,()=>s("confirmed_by_provider")),[v,t,s]),r(ee,{title:i("reauthentication-confirm-that-it-is"),close:()=>s("closed"),children:r($,{attempts:c,submit:k=>d(k("password")),children:[r("p",{class:"form-note",children:o}),v&&r("button",{type:"button",class:"button",autofocus:!h&&!m,onClick:()=>c.attempt(()=>as(t)),children:i("provider-confirm-with",{provider:v.name})}),h&&r("button",{type:"button",class:"button",autofocus:!0,onClick:()=>c.attempt(y),children:[r(I,{name:"key",size:18})," ",i("reauthentication-confirm-with-passkey")]}),m&&r(w,{children:[r("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),r("label",{children:[i("reauthentication-password-of",{user:t}),r("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!h,autocomplete:"current-password"})]}),r("button",{type:"submit",class:h?"button button-quiet":"button",children:i("reauthentication-confirm-with-password")})]}),!m&&!h&&!v&&r("p",{children:Qe("reauthentication-needs-passkey-does-not",{advice:a===void 0&&i("reauthentication-use-another-browser-or")})}),a!==void 0&&r("button",{type:"button",class:"link",onClick:()=>s("skipped"),children:a})]})})}var ys="iris.theme",vs=matchMedia("(prefers-color-scheme: dark)");function tr(){try{let t=localStorage.getItem(ys);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function nr(t){let e=t==="dark"||t==="system"&&vs.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function bs(){nr(tr()),vs.addEventListener("change",()=>nr(tr())),addEventListener("storage",({key:t})=>t===ys&&nr(tr()))}function dc(t){return t.map(e=>`${e.map(fc).join(",")}\r
`).join("")}function rr(t){return t.replace(/^[=+\-@\t\r]/,"'$&")}function fc(t){return`"${rr(t).replaceAll('"','""')}"`}function cn(t,e){let n=`\uFEFF${dc(e)}`,o=URL.createObjectURL(new Blob([n],{type:"text/csv"}));Object.assign(document.createElement("a"),{href:o,download:t}).click()}var mc=20;function ae(t,e=""){let[n,o]=E({problem:""}),a=ve(0),s=async()=>{let c=a.current+=1,l=await t().then(u=>({value:u,problem:""}),u=>({problem:Ye(u)}));c===a.current&&o(l)};return B(()=>{s()},[e]),{value:n.value,problem:n.problem,reload:s,set:c=>o({value:c,problem:""})}}function ce(t,e=""){let n=async c=>{let l=await t(c);for(let u=1;u<mc&&l.items.length===0&&l.next!==null;u+=1)l=await t(l.next);return l},o=ae(()=>n(void 0),e),a=ve(o.value);return a.current=o.value,{...o,more:async()=>{let{value:c}=o;if(!c||c.next===null)return;let{items:l,next:u,gap:f}=await n(c.next);a.current===c&&o.set({items:[...c.items,...l],next:u,gap:f??c.gap})}}}function ln(t){return t&&i("console-no-answer-from-cells",{cells:t.join(", ")})}function _e({text:t,reload:e}){return t===void 0?null:r("div",{class:"card callout is-problem",role:"alert",children:[r(I,{name:"alert"}),r("p",{children:t}),r("button",{type:"button",class:"button button-quiet",onClick:()=>{e()},children:i("try-again")})]})}function W({answer:t,children:e}){return t.problem!==""?r(_e,{text:t.problem,reload:t.reload}):t.value===void 0?r("span",{class:"skeleton skeleton-block",role:"status","aria-label":i("console-loading")}):r(w,{children:e(t.value)})}function K(t){let e=ve(null);return B(()=>e.current?.focus(),[]),B(()=>{document.title=`${t.title} · Iris`},[t.title]),r("header",{class:"heading",children:[r("div",{children:[r("h1",{ref:e,tabIndex:-1,children:t.title}),t.about&&r("p",{children:t.about})]}),t.children]})}function un({children:t,isQuiet:e}){let n=ve(null);return B(()=>{e||n.current?.focus()},[]),r("h2",{ref:n,tabIndex:-1,children:t})}function G({work:t,children:e}){let{isBusy:n,problem:o,attempt:a}=U();return r("div",{class:"work",children:[r("button",{type:"button",class:"button button-quiet","aria-busy":n,onClick:()=>a(t),children:[n&&r("span",{class:"spinner","aria-hidden":"true"}),e]}),r(er,{text:o})]})}function et({label:t,address:e}){return r("input",{class:"field field-link",readOnly:!0,"aria-label":t,value:e,onFocus:n=>n.currentTarget.select()})}function We(t){navigator.clipboard.writeText(t).then(()=>q(i("copied")),()=>q(i("console-browser-refuses-copy-select")))}function or({text:t}){return r(w,{children:t.split("`").map((e,n)=>n%2===1?r("code",{children:e},n):e)})}var N={user:"",role:"standard"};async function ws(){let t=is(),e=t===null?(await X("sessions",{})).users:[t];for(let n of e){let o=await en(n).catch(a=>{if(!(a instanceof T)||a.code!=="no_session")throw a});o&&N.role==="standard"&&Object.assign(N,{user:n,role:o.role})}return N.role!=="standard"&&Zn(N.user),N.user!==""}function x(t,e={}){return Bn(N.user,`admin/${t}`,e)}function Et(t){return`${location.origin}/#link=${t}`}var pc=[["day",86400],["hour",3600],["minute",60]],hc=new Intl.DateTimeFormat(Z(),{dateStyle:"long"}),gc=new Intl.DateTimeFormat(Z(),{dateStyle:"medium",timeStyle:"short"}),tt={standard:i("console-standard-user"),administrator:i("console-administrator"),owner:i("owner")};function $e(t){let[e,n]=pc.find(([,o])=>t>=o)??["second",1];return i(`console-duration-${e}`,{count:Math.floor(t/n)})}function ke(t,e=pt()){return e-t<6e4?i("console-just-now"):i("console-ago",{duration:$e((e-t)/1e3)})}function Se(t){return hc.format(t)}function Ke(t){return gc.format(t)}function Pt(t){let[e,n]=t>=1099511627776?["TiB",1099511627776]:t>=1073741824?["GiB",1073741824]:["MiB",1048576];return`${(t/n).toLocaleString(Z(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var yc=400,_s={invite:i("console-invitation"),recover:i("console-recovery-link"),rename:i("console-change-of-name"),connect:i("provider-connection"),role:i("console-change-of-role"),suspend:i("console-suspension"),resume:i("console-resumption"),erase:i("console-erasure"),"revoke-device":i("console-lost-or-stolen-device"),"retire-device":i("console-sign-out-of-device"),"sign-out":i("console-sign-out-everywhere"),"create-bot":i("console-bot-new"),"add-key":i("console-audit-add-key"),"revoke-key":i("console-audit-revoke-key"),"keep-key":i("console-audit-keep-key"),"remove-webhook":i("console-audit-remove-webhook"),"keep-webhook":i("console-audit-keep-webhook"),"put-user":i("console-audit-put-user"),adopt:i("console-audit-adopt"),release:i("console-audit-release"),"group-owner":i("console-new-owner-of-group"),"remove-files":i("console-files-removal"),settings:i("console-change-of-limits"),"back-up":i("console-backup"),"revoke-token":i("console-revocation-of-token"),"take-over":i("console-take-over"),"confirm-clock":i("console-confirm-clock"),"rotate-key":i("console-rotation-of-key"),plan:i("console-change-of-cluster"),lift:i("console-end-of-isolation"),home:i("console-move-to-another-region"),cells:i("console-change-of-cells"),salvage:i("console-salvage-from-lost-region"),upgrade:i("console-end-of-upgrade"),overload:i("console-drill-of-overload")},vc={done:"",refused:i("console-refused"),unknown:i("console-result-unknown")};function ks({target:t}){let[e,n]=E({target:t||void 0}),o=ce(a=>Ss(e,a),JSON.stringify(e));return r(w,{children:[r(K,{title:i("console-audit-log"),about:i("console-every-change-by-administrator"),children:r(_c,{filter:e})}),r(bc,{target:t,apply:n}),r(W,{answer:o,children:({items:a,next:s,gap:c})=>r(w,{children:[r(_e,{text:c,reload:o.reload}),a.length===0&&r("p",{class:"card empty",role:"status",children:s===null?i("console-no-entry-matches"):i("console-no-recent-entry-matches")}),a.length>0&&r(wc,{entries:a}),s!==null&&r(G,{work:o.more,children:i("console-show-older-entries")})]})})]})}function bc({target:t,apply:e}){let n=async o=>e(Object.fromEntries(["actor","target","action"].map(a=>[a,o(a).trim()||void 0])));return r($,{class:"filters",attempts:U(),submit:n,children:[r("label",{children:[i("console-by"),r("input",{class:"field",name:"actor",placeholder:i("user-name"),autocapitalize:"off",autocomplete:"off"})]}),r("label",{children:[i("console-about"),r("input",{class:"field",name:"target",placeholder:i("user-name"),autocapitalize:"off",autocomplete:"off",defaultValue:t})]}),r("label",{children:[i("console-action"),r("select",{class:"field",name:"action",children:[r("option",{value:"",children:i("console-all")}),Object.entries(_s).map(([o,a])=>r("option",{value:o,children:a},o))]})]}),r("button",{type:"submit",class:"button",children:i("console-filter")})]})}function wc({entries:t}){return r("table",{class:"card table entries",children:[r("thead",{children:r("tr",{children:[i("console-action"),i("console-about"),i("console-by"),i("console-time")].map(e=>r("th",{scope:"col",children:e},e))})}),r("tbody",{children:t.map(({id:e,at:n,actor:o,from:a,action:s,target:c,detail:l,outcome:u})=>r("tr",{children:[r("th",{scope:"row",children:[_s[s]??s," ",u!=="done"&&r("span",{class:"tag tag-suspended",children:vc[u]}),r("small",{children:l})]}),r("td",{children:c}),r("td",{children:[o??i("console-a-command")," ",r("small",{children:a})]}),r("td",{children:r("time",{dateTime:new Date(n).toISOString(),children:Ke(n)})})]},e))})]})}function _c({filter:t}){let[e,n]=E(),o=e?.filter===t?e.before:void 0;return r(G,{work:async()=>{let s=[["time","actor","from","action","target","detail","outcome"]],c=new Set,l=o;for(let u=0;l!==null&&u<yc;u+=1){let f=await Ss(t,l);s.push(...f.items.map(d=>[new Date(d.at).toISOString(),d.actor??"",d.from,d.action,d.target??"",d.detail,d.outcome])),f.gap!==void 0&&c.add(f.gap),l=f.next}s.push(...[...c].map(u=>["","","","incomplete","",u,""])),cn("iris-audit-log.csv",s),n(l?{filter:t,before:l}:void 0)},children:[r(I,{name:"download",size:18})," ",o===void 0?i("console-save-as-csv"):i("console-there-older-entries-save")]})}async function Ss(t,e){let{entries:n,next:o,unanswered:a}=await x("audit",{...t,before:e});return{items:n,next:o,gap:ln(a)}}var kc=3650,Sc={chat:i("console-scope-chat"),"users:read":i("console-scope-users-read"),"users:write":i("console-scope-users-write"),"users:sign-in":i("console-scope-users-sign-in"),"users:erase":i("console-scope-users-erase")},xc={expired:i("console-key-expired"),revoked:i("console-key-revoked")};function xs({bot:t}){let e=ae(()=>x("bot",{target:t})),[n,o]=E(!1),[a,s]=E(),c=async({id:l})=>{await Pc(t,l).finally(e.reload),q(i("console-key-is-revoked"))};return r(w,{children:[r("h2",{class:"section-title",children:i("console-keys")}),r(W,{answer:e,children:({keys:l})=>r("ul",{class:"card rows",children:[l.map(u=>r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:[u.id," · ",u.scopes.join(", ")]}),r("p",{children:Ec(u)})]}),u.state!=="valid"&&r("span",{class:"tag tag-invited",children:xc[u.state]}),u.state==="revoked"&&u.scopes.includes("users:sign-in")&&r(G,{work:()=>c(u),children:i("console-key-revoke-again")}),u.state==="valid"&&r("button",{type:"button",class:"button button-quiet is-danger","aria-label":i("console-key-revoke-id",{id:u.id}),onClick:()=>s(u),children:i("console-key-revoke")})]},u.id)),r("li",{class:"row",children:[r("div",{class:"row-text",children:r("p",{children:i("console-keys-about")})}),r("button",{type:"button",class:"button button-quiet",onClick:()=>o(!0),children:i("console-key-add")})]})]})}),n&&r(sr,{bot:t,made:e.reload,close:()=>o(!1)}),a&&r(he,{title:i("console-key-revoke-id",{id:a.id}),text:i("console-key-revoke-text"),verb:i("console-key-revoke-verb"),work:()=>c(a),close:()=>s(void 0)})]})}function Ec({created_at:t,used_at:e,expires_at:n}){let o=[i("console-key-made",{date:Se(t)}),e===null?i("console-key-unused"):i("console-key-used",{ago:ke(e)})];return n!==null&&o.push(i("console-key-expiry",{date:Se(n)})),o.join(" · ")}async function Pc(t,e){let n,o=!1;for(;n!==null;){let a=await x("bots/revoke-key",{target:t,id:e,after:n});o||=a.incomplete,n=a.next}if(o)throw new T("unavailable",i("console-key-revoke-incomplete"))}function sr({bot:t,made:e,close:n}){let o=U(),[a,s]=E(["chat"]),[c,l]=E(),u=async d=>{if(a.length===0)throw new T("bad_request",i("console-key-needs-scope"));let y={target:t??d("target"),name:d("name"),scopes:a,days:Number(d("days"))||void 0};l((await x(t===void 0?"bots/create":"bots/add-key",y)).key),await e()},f=t===void 0?i("console-bot-new"):i("console-key-add");return r(ee,{title:c===void 0?f:i("console-key-is-made"),close:n,isKept:!0,children:c===void 0?r($,{attempts:o,submit:u,children:[t===void 0&&r(Ac,{}),r("div",{children:Object.entries(Sc).map(([d,y])=>r(hs,{label:d,hint:y,on:a.includes(d),disabled:d!=="chat"&&N.role!=="owner",set:h=>s(h?[...a,d]:a.filter(m=>m!==d))},d))}),N.role!=="owner"&&r("p",{class:"form-note",children:i("console-scopes-for-owners")}),r("label",{children:[i("console-key-days"),r("input",{class:"field",name:"days",type:"number",min:1,max:kc,placeholder:i("console-key-days-never")})]}),r("button",{type:"submit",class:"button",children:i("console-key-make")})]}):r("div",{class:"form",children:[r("p",{children:i("console-key-shown-once")}),r(et,{label:i("console-key"),address:c}),r("button",{type:"button",class:"button",ref:d=>d?.focus(),onClick:()=>We(c),children:[r(I,{name:"copy",size:18})," ",i("console-key-copy")]})]})})}function Ac(){return r(w,{children:[r("label",{children:[i("console-bot-name"),r("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off"})]}),r("label",{children:[i("console-bot-user"),r("input",{class:"field",name:"target",required:!0,autocomplete:"off",autocapitalize:"off",pattern:"[a-z0-9._@+\\-]{1,64}"})]})]})}function Es(){let[t,e]=E(!1),n=ce(async o=>{let{bots:a,next:s,incomplete:c}=await x("bots",{after:o});return{items:a,next:s,gap:c?i("console-bots-incomplete"):void 0}});return r(w,{children:[r(K,{title:i("console-bots"),about:i("console-bots-about"),children:r("button",{type:"button",class:"button",onClick:()=>e(!0),children:[r(I,{name:"plus",size:18})," ",i("console-bot-new")]})}),r(W,{answer:n,children:({items:o,next:a,gap:s})=>r(w,{children:[r(_e,{text:s,reload:n.reload}),o.length===0&&s===void 0&&r("p",{class:"card empty",children:i("console-bots-none")}),o.length>0&&r("ul",{class:"card rows",children:o.map(c=>r(Oc,{bot:c},c.user))}),a!==null&&r(G,{work:n.more,children:i("show-more")})]})}),t&&r(sr,{made:n.reload,close:()=>e(!1)})]})}function Oc({bot:t}){let e=t.keys.filter(({state:n})=>n==="valid").length;return r("li",{children:r("a",{class:"row",href:`#users/${t.user}`,children:[r(pe,{name:t.name,size:"s"}),r("span",{class:"row-text",children:[r("strong",{children:t.name}),r("small",{children:[t.user," · ",i("console-key-count",{count:e})]})]}),t.suspended&&r("span",{class:"tag tag-suspended",children:i("console-suspended")})]})})}var Ps=50,Tc=[30,90,365],Mc=864e5;function Ts(){let[t,e]=E(0);return r(w,{children:[r(K,{title:i("console-files"),about:i("console-files-about"),children:r("div",{class:"filters",children:r("select",{class:"field","aria-label":i("console-files-age"),onChange:n=>e(Number(n.currentTarget.value)),children:[r("option",{value:0,children:i("console-files-all")}),Tc.map(n=>r("option",{value:n,children:i("console-files-older",{days:n})},n))]})})}),r(Ic,{days:t},t)]})}function Ic({days:t}){let[e,n]=E(Ps),[o,a]=E(),s=ae(()=>As("files",{before:Date.now()-t*Mc})),c=async(l,u)=>{let{total:f}=await As("files/remove",{target:l,before:u});await s.reload(),q(i("console-files-removed",{room:dn(f)}))};return r(W,{answer:s,children:({total:l,users:u,before:f})=>r(w,{children:[r("p",{class:u.length===0?"card empty":"section-title",role:"status",children:u.length===0?i("console-files-none"):i("console-files-total",{room:dn(l)})}),u.length>0&&r("ul",{class:"card rows",children:u.slice(0,e).map(([d,y])=>r(Rc,{user:d,room:y,choose:()=>a([d,y])},d))}),u.length>e&&r("button",{type:"button",class:"button button-quiet",onClick:()=>n(e+Ps),children:i("show-more")}),o&&r(he,{title:i("console-files-question",{name:ie(o[0])}),text:i("console-files-warning",{room:dn(o[1]),date:Ke(f)}),verb:i("console-files-for-ever"),word:o[0],work:()=>c(o[0],f),close:()=>a(void 0)})]})})}function Rc({user:t,room:e,choose:n}){return r("li",{class:"row file-sender",children:[r(pe,{name:ie(t),size:"s"}),r("div",{class:"row-text",children:[r("strong",{children:ie(t)}),r("p",{children:[t," · ",dn(e)]})]}),r("button",{type:"button",class:"button button-quiet","aria-label":i("console-files-remove-of",{user:t}),onClick:n,children:i("console-files-remove")})]})}async function As(t,e){let n=new Map,o={files:0,bytes:0},a=null;do{let s=await x(t,{...e,after:a});for(let[c,l]of Object.entries(s.users))n.set(c,Os(l,n.get(c)));o=Os(s.total,o),a=s.next}while(a!==null);return{total:o,users:[...n].sort(([,s],[,c])=>c.bytes-s.bytes),before:e.before}}function Os(t,e){return{files:t.files+(e?.files??0),bytes:t.bytes+(e?.bytes??0)}}function dn({files:t,bytes:e}){return i("console-files-room",{count:t,size:e<2**20?`${Math.ceil(e/2**10)} KiB`:Pt(e)})}function Ms(){let[t,e]=E(),n=ce(async o=>{let{groups:a,next:s}=await x("groups/ownerless",{after:o});return{items:a,next:s}});return r(w,{children:[r(K,{title:i("console-groups-without-owner"),about:i("console-when-owner-suspended-member")}),r(W,{answer:n,children:({items:o,next:a})=>r(w,{children:[o.length===0&&r("p",{class:"card empty",children:a===null?i("console-every-group-has-owner"):i("console-all-groups-so-far")}),o.length>0&&r("ul",{class:"card rows",children:o.map(s=>r("li",{class:"row",children:[r(pe,{name:s.title,size:"s",group:!0}),r("div",{class:"row-text",children:[r("strong",{children:s.title}),r("p",{children:[i("console-member-count",{count:s.members}),". ",s.owner===null?i("console-it-has-no-owner"):i("console-its-owner-cannot-sign",{owner:s.owner})]})]}),r("button",{type:"button",class:"button button-quiet",onClick:()=>e(s),children:Qe("console-choose-owner",{group:r("span",{class:"unseen",children:[" ",i("console-for",{title:s.title})]})})})]},s.group))}),a!==null&&r(G,{work:n.more,children:i("console-look-at-more-groups")})]})}),t&&r(Cc,{...t,changed:n.reload,close:()=>e(void 0)})]})}function Cc({group:t,title:e,owner:n,changed:o,close:a}){let s=U(),c=ce(async u=>{let{members:f,next:d}=await x("groups/members",{group:t,after:u});return{items:f.map(({user:y})=>y).filter(y=>y!==n),next:d}}),l=async u=>{await x("groups/set-owner",{group:t,target:u}),await o(),a(),q(i("console-owns",{name:ie(u),title:e}))};return r(ee,{title:i("console-new-owner-of",{title:e}),close:a,children:r(W,{answer:c,children:({items:u,next:f})=>r($,{attempts:s,submit:d=>l(d("target")),children:[r("p",{children:i("console-owner-can-remove-members")}),r("label",{children:[i("member"),r("select",{class:"field",name:"target",required:!0,children:u.map(d=>r("option",{value:d,children:[ie(d)," (",d,")"]},d))})]}),f!==null&&r(G,{work:c.more,children:i("console-list-more-members")}),r("button",{type:"submit",class:"button",children:i("console-make-owner")})]})})})}function ir(){return Vn(new URL("iris_client_web_bg.wasm",import.meta.url))}function ar(t,e,{key:n}){let o=`${e}&key=${n}`;return At().set(t,o),o}function cr(t){return At().get(t)}function Is(t){return cr(t)!==void 0}async function Rs(t){let e=At().get(t)??"";try{let{expires_in_s:n}=await x("invite/extend",{link:e.split("&")[0]});return{link:e,expires_in_s:n}}catch(n){throw!(n instanceof T)||!["invalid_link","exists"].includes(n.code)?n:(At().delete(t),new T(n.code,i("console-link-browser-kept-used")))}}async function Cs(t){let e=await ir(),{link:n,expires_in_s:o}=await x("invite/replace",{target:t,invitation:e.invitation});return{link:ar(t,n,e),expires_in_s:o}}async function Ns(){let t=At(),e=new Set(t.users()),n;for(;e.size>0&&n!==null;){let o=await x("users",{after:n});for(let{user:a,state:s}of o.users)s==="invited"&&e.delete(a);n=o.next}for(let o of e)t.delete(o)}function At(){return new yt(N.user)}var fn=/ {0,8}"((?:[^"]|""){0,1000})" {0,8}/y;function lr(t,e){let n=s=>s>=t.length||t[s]===e||t[s]===`
`,o=[],a=[];for(let s=0;s<=t.length;s+=1){let c=s;fn.lastIndex=c;let l=fn.exec(t)?.[1];if(l!==void 0&&n(fn.lastIndex))s=fn.lastIndex,a.push(l.replaceAll('""','"').trim());else{for(;!n(s);)s+=1;a.push(t.slice(c,s).trim())}t[s]!==e&&(o.push(a),a=[])}return o}function He(t,e){return lr(t,e).flat()}var Nc=/=\?([\w-]{1,40})\?([bq])\?([!->@-~]{0,300})\?=(?:\s{1,8}(?==\?))?/gi;function Ds(t){return t.replace(Nc,(e,n,o,a)=>{try{let s=o.toLowerCase()==="b"?atob(a):Dc(a);return new TextDecoder(n,{fatal:!0}).decode(Uint8Array.from(s,c=>c.charCodeAt(0)))}catch{return e}})}function Dc(t){return t.replaceAll("_"," ").replace(/=([\da-f]{2})/gi,(e,n)=>String.fromCharCode(Number.parseInt(n,16)))}var Ae=/(?<=<)[^\s<>@:,;"']{1,64}@[^\s<>@:,;"']{1,255}(?=>)|[\w\u00c0-\u052f][\w\u00c0-\u052f.%+'-]{0,63}@[\w\u00c0-\u052f-]{1,63}(?:\.[\w\u00c0-\u052f-]{1,63}){1,8}/g,Ot=/^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}ー]+$/u,Ls=/^[a-z0-9._@+-]{1,64}$/,js=/^[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+|[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+$/g,Lc=/^["'“”„‘’«]+([^"]*?)["'“”‘’»]+$/,jc=/^(?:jr|sr|ii|iii|iv|ph\.?d|m\.?d|mba|m\.?sc|b\.?sc|esq)\.?$/i,Fc=/[^\P{L}\p{sc=Latin}]/u;function Oe(t){return t.includes("@")?t.match(Ae)?.[0]:void 0}function Tt(t){return jc.test(t)}function se(t,e,n){let o=t.replace(/\s+/g," ");if(o.length>120)return[];let a=o.replace(js,"").replace(/\\(["\\])/g,"$1").replace(Lc,"$1").replace(js,""),[,s,c=""]=/^(.*\S) ?\((.*)\)$/.exec(a)??[],l=s!==void 0&&Ls.test(c),u=Uc(l?s:a),f=e?.split("@")[0]??"",d=new RegExp("\\p{L}","u").test(u)&&Oe(u)===void 0?u:Bc(f);if(d==="")return[];let y=Fc.test(d)&&Ls.test(f.toLowerCase())?f:void 0,h=l?c:(n?.slice(0,120)||y)?.toLowerCase();return[{name:d,...h&&{user:h},...e&&{address:e}}]}function Uc(t){let[,e,n,o=""]=/^([^,()]+), ?([^,()]*[^,() ])( \(.*\))?$/.exec(t)??[];return e===void 0||n===void 0||Tt(n)?t:Mt(n,e.trim())+o}function Mt(t,e){return Ot.test(t)&&Ot.test(e)?e+t:`${t} ${e}`.trim()}function Bc(t){return t.replace(/\+.*/,"").replace(/[._]+/g," ").trim().replace(/(?:^|[ -])[a-z]/g,n=>n.toUpperCase())}var Wc=["	",";",",","|"],$c=8,Us=new Set("employee employees person people colleague colleagues member members staff contact participant participants attendee attendees student students recipient recipients mitarbeiter mitarbeiterin teilnehmer".split(" ")),Kc={name:"name names fullname displayname namen anzeigename vollstandigername nom noms nomcomplet nombre nombres nombrecompleto nome nomecompleto naam navn namn nimi imieinazwisko jmeno adsoyad adısoyadı hoten hovaten nama имя фио імя піб ονομα ονοματεπωνυμο الاسم اسم الاسمالكامل نام שם שםמלא नाम ชื่อ 姓名 名字 氏名 名前 이름 성명",given:"first firstname givenname forename vorname prenom voornaam fornavn fornamn etunimi imie ad adı الاسمالاول שםפרטי 名",family:"last lastname surname familyname nachname familienname nomdefamille apellido apellidos cognome sobrenome apelido achternaam etternavn efternavn efternamn sukunimi nazwisko prijmeni soyad soyadı фамилия прізвище επωνυμο اسمالعائلة نامخانوادگی שםמשפחה นามสกุล 姓 성",address:"email emails mail emailaddress emailaddresses mailaddress emailadresse emailvalue primaryemail workemail courriel adresseemail correo correoelectronico epost почта электроннаяпочта البريدالالكتروني 邮箱 电子邮件 電子郵件 メール メールアドレス 이메일",user:"user users username usernames login benutzername логин 用户名"},Hc=new Map(Object.entries(Kc).flatMap(([t,e])=>e.split(" ").map(n=>[dr(n),t])));function Bs(t){let e=[...t.split(`
`).entries()].filter(([,o])=>new RegExp("\\p{L}","u").test(o)),n;for(let[o,a]of e.slice(0,$c)){if(Oe(a)!==void 0)break;let s=Wc.map(l=>({line:o,separator:l,columns:He(a,l).map($s)})),[c]=s.sort((l,u)=>ur(u)-ur(l));if(!(!c||!qc(c,He(a,c.separator)))){if(c.columns.length>1&&(ur(c)>1||!n))return c;n??=c}}return n}function qc({columns:t},e){let[n,o]=t.flatMap((s,c)=>s===void 0||s==="user"&&t.length>1?[]:[c]);return n===void 0?!1:o!==void 0||!Us.has(dr(e[n]??""))?!0:(e.slice(0,n).join(" ").match(new RegExp("\\p{L}{3,}","gu"))??[]).length<2}function Ws({columns:t},e){if(t.every((s,c)=>s===void 0||s===$s(e[c]??"")))return[];let n=s=>e.find((c,l)=>t[l]===s&&c!=="")??"",o=Oe(n("address"))??Oe(e.join(" ")),a=n("user");return a.includes(" ")?se(Fs(t,n)||a,o):se(Fs(t,n),o,a)}function Fs(t,e){let n=t.includes("given"),o=t.includes("family");if(n===o)return e("name")||Mt(e("given"),e("family"));let a=e(n?"given":"family"),s=e("name");return s!==a&&` ${s} `.includes(` ${a} `)?s:n?Mt(a,s):Mt(s,a)}function ur({columns:t}){return t.filter(e=>e!==void 0).length}function $s(t){let e=dr(t.replace(/[([][^()[\]]{0,40}[)\]]/g,"")),n=Us.has(e.replace(/^nameof(?:the)?|(?:full)?names?$/,"")),o=n?"name":Hc.get(e);return(n||o==="user")&&/\d/.test(t)?void 0:o}function dr(t){return t.normalize("NFKD").toLowerCase().replace(new RegExp("\\P{L}","gu"),"")}var zc=/^(?:(?:to|cc|bcc|from|an|von|kopie|à|de|para|aan|кому|копия|收件人|抄送|宛先) ?[:：]|[-*•·–>] |\d{1,4}[.)] )/i,Xc=/^(?:subject|date|sent|importance|attachments|betreff|datum|gesendet|objet|envoyé|asunto|fecha|тема|дата|主题|日期|件名) ?[:：]/i,Gc=[new RegExp(`(^|[,;] ?)(${Ae.source}) ?\\(([^()@]{1,120})\\)`,"g"),new RegExp(`^()(${Ae.source})(?: {1,8}[-–—]|:)? {1,8}(\\p{L}[^@,;|\\t]{0,120})$`,"u")],Vc=/(?:[<[(](?:mailto:)?|mailto:| [-–—] |:) ?$/i,Yc=/^["']? ?[<[(][^\s<>@]{1,72}@/,Jc=/(@[^\s<>@]{1,255})<mailto:[^<>]{1,320}>/g,Zc=/[，、،]/g,Qc=/[；؛]/g;function mr(t){let n=tl(t.filter(l=>l.trim()!=="")).map(l=>{let u=el(l.trim());return{line:l,text:u,cells:nl(u)}}),o=n.map(({cells:l})=>l.filter(pr)).filter(l=>l.length>1),a=2*o.filter(([l=""])=>fr(l)).length>o.length,s=o.some(([,l=""])=>!fr(l)&&!Tt(l)),c={hasWholeNames:a,hasNotes:s,isOnlyLine:n.length===1};return n.map(({line:l,text:u,cells:f})=>({line:l,people:rl(u,f)?ol(u):sl(u,f,c)}))}function el(t){if(Xc.test(t))return"";let e=t.replace(zc,"").trim().replace(Jc,"$1").replace(Zc,", ").replace(Qc,";");return e.search(Ae)!==0?e:Gc.reduce((n,o)=>n.replace(o,"$1$3 <$2>"),e)}function tl(t){let e=[];for(let[n,o]of t.entries()){let a=t[n-1]?.trimEnd()??">",c=(/^\s/.test(o)&&o.includes("<")&&/>[,;] /.test(a)||o.trimStart().startsWith("<"))&&!/[>,;]$/.test(a);e.push(c?`${e.pop()} ${o}`:o)}return e}function nl(t){let e=["	",";","|",","].map(n=>He(t,n));return(e.find(n=>n.length>1)??e.flat().slice(0,1)).filter(n=>n!=="")}function rl(t,e){let[n,o]=t.match(Ae)??[],a=t.includes("	")&&e.some(pr);return n!==void 0&&(!e.includes(n)||o!==void 0&&!a)}function ol(t){let e=[],n=0;for(let{0:s,index:c}of t.matchAll(Ae)){let l=t.slice(n,c).replace(/^[>\])]/,"").replace(Vc,"");if(Yc.test(t.slice(c+s.length)))continue;n=c+s.length;let u=He(l.replace(/^[\s,;]+/,""),";"),f=u.pop()??"";e.push(...u.flatMap(d=>se(d)),...se(f,s))}let[,...o]=He(t.slice(n),";"),a=t.match(Ae)?.at(-1);return e.length===0?se("",a):[...e,...o.flatMap(s=>se(s))]}function sl(t,e,{hasWholeNames:n,hasNotes:o,isOnlyLine:a}){let s=Oe(t);if(e.length===1)return se(e[0]??"",s);let c=e.filter(pr),[l="",u=""]=c,f=t.includes("	"),d=!f&&c.length===2&&t.includes(`${l}, ${u}`);if(s===void 0&&!Tt(u)&&c.length===e.length){let y=c.every(v=>fr(v)||a&&Ot.test(v)&&!f);if(a&&!f&&c.length>2&&/[,;] /.test(t)||y&&(a||!(f||d&&(!n||o))))return c.flatMap(v=>se(v))}return d&&(!n||Tt(u))?se(`${l}, ${u}`,s):se(n?l:`${l} ${u}`,s)}function pr(t){return new RegExp("\\p{L}","u").test(t)&&!/^\S*\d/.test(t)&&Oe(t)===void 0}function fr(t){return/[ ,]/.test(t)||Ot.test(t)&&t.length>2}var hr=2e5,gr=1e3;function Ks(t){if(t.length>hr)return;let e={people:[],leftOut:[]},n=new Set;for(let{line:o,people:a}of al(il(Ds(t)))){a.length===0&&/[\p{L}\p{N}]/u.test(o)&&e.leftOut.push(o.trim());for(let s of a){let c=`${s.name} ${s.address?.toLowerCase()}`;(s.address===void 0||!n.has(c))&&e.people.push(s),n.add(c)}}return e.people.length>gr?void 0:e}function il(t){return t.normalize("NFC").replace(/[＜＞＠]/g,e=>e.normalize("NFKC")).replace(/\r\n?|[\v\f\u0085\u2028\u2029]/g,`
`).replace(/[\u00ad\ufeff]|[^\P{Cc}\t\n]/gu,"").replace(new RegExp("\\p{Cs}","gu"),"�").replace(new RegExp("\\p{Zs}","gu")," ")}function al(t){let e=Bs(t);if(!e)return mr(t.split(`
`));let n=t.split(`
`),o=n.slice(0,e.line+1).map(c=>({line:c,people:[]})),a=n.slice(e.line+1);if(e.columns.length===1)return[...o,...mr(a.filter(c=>c.trim()!==n[e.line]?.trim()))];let s=lr(a.join(`
`),e.separator);return[...o,...s.map(c=>({line:c.join(" "),people:Ws(e,c)}))]}var Hs=20,qs=7,J=M(history.state?.invitations??{text:"",guests:[],leftOut:[],invited:[],lifeS:0}),zs=new Map;function Xs(t){return cr(t)??zs.get(t)}function Te(t){J.value={...J.value,...t}}function Gs(){return we(()=>{try{history.replaceState({invitations:J.value},"")}catch{}})}async function Vs(){let t=Ks(J.value.text);if(!t){let n=i("console-people-and-characters",{people:gr,characters:hr});throw new T("bad_request",i("console-list-at-most-paste",{limits:n}))}if(t.people.length===0)throw new T("bad_request",i("console-no-name-or-address"));let e=[];for(let n=0;n<t.people.length;n+=Hs)e.push(...await Qs(t.people.slice(n,n+Hs)));Te({guests:e,leftOut:t.leftOut})}async function Ys(t,e,n){let[o]=await Qs([{name:e,...n&&{user:n},...t.address&&{address:t.address}}]);if(!o||o.problem!==void 0)throw new T("bad_request",o?.problem??"");mn(t,[o])}function Js(t){mn(t,[])}function yr(t){let e=new Set;return t.map(({user:n,problem:o})=>{if(o!==void 0)return o;if(e.has(n))return i("console-somebody-above-gets-user");e.add(n)})}async function Zs(){let{guests:t,invited:e}=J.value,n=yr(t),o=t.filter((c,l)=>n[l]===void 0);for(let c=0;c<o.length;c+=qs)await cl(o.slice(c,c+qs));let a=new Set(J.value.invited.map(({user:c})=>c)),s=c=>a.has(c.user??"")?{...c,problem:vr({user:c.user??"",code:"exists"})}:c;return Te({text:"",leftOut:[],guests:J.value.guests.map(s)}),J.value.invited.length-e.length}async function cl(t){let e=await Promise.all(t.map(ir)),n=t.map(({name:a,user:s},c)=>({name:a,user:s,invitation:e[c]?.invitation})),o=await x("invite",{people:n});for(let[a,s]of t.entries()){let c=o.people[a],l=e[a];c?.link&&c.user&&l?(zs.set(c.user,ar(c.user,c.link,l)),mn(s,[]),Te({invited:[...J.value.invited,{...s,user:c.user}],lifeS:o.expires_in_s})):c&&mn(s,[{...s,problem:vr(c)}])}}async function Qs(t){let e=await x("invite/preview",{people:t.map(({name:n,user:o})=>({name:n,user:o}))});return t.map((n,o)=>{let a=e.people[o];return{...n,...a?.user&&{user:a.user},...a?.code&&{problem:vr(a)}}})}function vr({user:t,code:e,detail:n="",taken_by:o}){return e!=="exists"?n:i("console-user-name-taken-if",{user:t??"",by:o===void 0?"":i("console-by-name",{name:o})})}function mn(t,e){Te({guests:J.value.guests.flatMap(n=>n===t?e:[n])})}var ul=20,dl=120;function ei(){let{guests:t,leftOut:e,text:n}=J.value,o=U(),[a,s]=E(),c=yr(t),l=c.filter(d=>d===void 0).length,u=t.length-l,f=async()=>q(i("console-link-is-links-are",{count:await Zs()}));return r("section",{"aria-label":i("console-preview"),class:"stack",children:[r("div",{class:"heading",children:r("div",{children:[r(un,{children:l===0?i("console-person-people-no-link",{count:u}):i("console-account-accounts-will-be",{count:l})}),r("p",{children:i("console-look-at-user-names",{more:u>0?i("console-correct-marked",{count:u}):""})})]})}),r($,{attempts:o,submit:f,children:r("div",{class:"row-actions",children:[r("button",{type:"submit",class:"button",disabled:l===0,children:[o.isBusy&&r("span",{class:"spinner","aria-hidden":"true"})," ",i("console-make-links")]}),r("button",{type:"button",class:"button button-quiet",disabled:o.isBusy,onClick:()=>Te({guests:[]}),children:n===""?i("console-leave-them-out"):i("console-back-to-list")})]})}),r("ul",{class:"card rows",children:t.map((d,y)=>r("li",{class:"row guest",children:[r("div",{class:"row-text",children:[r("strong",{dir:"auto",children:d.name}),r("p",{children:[d.user,d.address].filter(Boolean).join(" · ")}),c[y]!==void 0&&r("p",{class:"is-danger",children:c[y]})]}),r(Ze,{icon:"compose",label:i("console-correct",{name:d.name}),disabled:o.isBusy,onClick:()=>s(d)}),r(Ze,{icon:"close",label:i("leave-out",{name:d.name}),disabled:o.isBusy,onClick:()=>Js(d)})]},d))}),e.length>0&&r(fl,{lines:e}),a&&r(ml,{guest:a,close:()=>s(void 0)})]})}function fl({lines:t}){let e=t.slice(0,ul).map(n=>ms(n,dl));return r("div",{class:"card row",children:r("div",{class:"row-text",children:[r("strong",{children:i("console-line-lines-not-taken",{count:t.length})}),r("p",{class:"left-out",children:[...e,...t.length>e.length?["…"]:[]].join(`
`)})]})})}function ml({guest:t,close:e}){let n=o=>Ys(t,o("name").trim(),o("user").trim().toLowerCase()).then(e);return r(ee,{title:i("console-correct-names"),close:e,children:r($,{attempts:U(),submit:n,children:[r("label",{children:[i("console-name"),r("input",{class:"field",name:"name",required:!0,dir:"auto",autocomplete:"off",maxLength:120,defaultValue:t.name})]}),r("label",{children:[i("user-name"),r("input",{class:"field",name:"user",autocomplete:"off",autocapitalize:"off",spellcheck:!1,"aria-describedby":"user-hint",defaultValue:t.user??""})]}),r("p",{id:"user-hint",class:"hint",children:i("console-small-letters-z-digits")}),r("button",{type:"submit",class:"button",children:i("console-use-these-names")})]})})}function ti(){return B(Gs,[]),r(w,{children:[r(K,{title:i("invite-people"),about:i("console-each-person-gets-link")}),J.value.guests.length>0?r(ei,{}):r(pl,{}),r(hl,{})]})}function pl(){let t=U(),{text:e,invited:n}=J.value;return r($,{class:"card form",attempts:t,submit:Vs,children:[r("label",{children:[i("console-names-one-on-each"),r("textarea",{class:"field",name:"names",rows:n.length>0?3:8,required:!0,spellcheck:!1,placeholder:`Anna Schmidt
Ben Weber`,"aria-describedby":"names-hint",value:e,onInput:o=>Te({text:o.currentTarget.value})})]}),r("p",{id:"names-hint",class:"hint",children:i("console-can-also-paste-recipients")}),r("button",{type:"submit",class:"button",children:[t.isBusy&&r("span",{class:"spinner","aria-hidden":"true"})," ",i("console-check-list")]})]})}function hl(){let{invited:t,lifeS:e,guests:n}=J.value,o=t.flatMap(l=>{let u=Xs(l.user);return u===void 0?[]:[{...l,link:Et(u)}]});if(o.length===0)return null;let s=["name","user","link",...o.some(({address:l})=>l!==void 0)?["email"]:[]],c=o.map(({name:l,user:u,link:f,address:d=""})=>[l,u,f,d].slice(0,s.length));return r("section",{"aria-label":i("console-links"),class:"stack",children:[r("div",{class:"heading",children:[r("div",{children:[r(un,{isQuiet:n.length>0,children:i("console-link-count",{count:c.length})},n.length===0),r("p",{children:i("console-send-each-one-in",{duration:$e(e)})})]}),r("div",{class:"row-actions",children:[r("button",{type:"button",class:"button button-quiet",onClick:()=>We(c.map(l=>l.map(rr).join("	")).join(`
`)),children:[r(I,{name:"copy",size:18})," ",i("console-copy-all")]}),r("button",{type:"button",class:"button button-quiet",onClick:()=>cn("iris-invitations.csv",[s,...c]),children:[r(I,{name:"download",size:18})," ",i("console-save-as-csv")]})]})]}),r("table",{class:"card table links",children:[r("thead",{children:r("tr",{children:[r("th",{scope:"col",children:i("console-person")}),r("th",{scope:"col",children:i("console-link")})]})}),r("tbody",{children:o.map(({name:l,user:u,link:f,address:d})=>r("tr",{children:[r("th",{scope:"row",children:[r("bdi",{children:l})," ",r("small",{children:u})," ",d&&r("small",{children:d})]}),r("td",{children:r("div",{class:"with-button",children:[r(et,{label:i("console-link-for",{name:l}),address:f}),r(Ze,{icon:"copy",label:i("console-copy-link-for",{name:l}),onClick:()=>We(f)})]})})]},u))})]})]})}var gl=864e5;function ni(){let t=ae(()=>x("settings")),e=U(),[n,o]=E(),a=async(s,c)=>{let l=s.limits.filter(_=>c(_.key)!==br(_)),u=Object.fromEntries(l.map(({key:_})=>[_,c(_)===""?null:Number(c(_))])),f=c("name").trim()||null,d=c("password_recovery")!=="",y=d===s.password_recovery?{}:{password_recovery:d},h=c("retention_days")===""?null:Number(c("retention_days")),m=h===s.retention_days?{}:{retention_days:h};if(l.length===0&&f===s.name&&d===s.password_recovery&&h===s.retention_days)return q(i("console-nothing-has-changed"));let v=async()=>{t.set(await x("settings/change",{limits:u,...y,...m,...f===s.name?{}:{name:f}})),q(i("console-saved"))};if(h===null||h>=(s.retention_days??1/0))return v();let k=i("console-retention-confirm",{date:Se(pt()-h*gl),days:h});o({title:i("console-retention-confirm-title",{days:h}),text:k,verb:i("console-retention-confirm-verb"),work:v})};return r(w,{children:[r(K,{title:i("console-limits"),about:i("console-changes-apply-everybody-within")}),r(W,{answer:t,children:s=>r($,{class:"stack",attempts:e,submit:c=>a(s,c),children:[r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"name",children:i("console-name-of-organisation")}),r("p",{children:i("console-people-see-when-they")})]}),r("input",{id:"name",name:"name",class:"field field-name",maxLength:100,defaultValue:s.name??""},s.name)]}),r("div",{class:"card rows",children:s.limits.map(c=>r(yl,{limit:c},`${c.key} ${br(c)}`))}),r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"password_recovery",children:i("console-passwords-bring-messages-back")}),r("p",{children:i("console-people-who-lose-all")})]}),r("input",{id:"password_recovery",name:"password_recovery",type:"checkbox",class:"switch",defaultChecked:s.password_recovery},s.password_recovery)]}),r(vl,{days:s.retention_days},s.retention_days),r("button",{type:"submit",class:"button",children:i("save")})]})}),n&&r(he,{...n,close:()=>o(void 0)})]})}function yl({limit:t}){let{key:e,min:n,max:o}=t,a=xe(`limit-${e}`)?i(`limit-${e}`):t.title,s=xe(`limit-${e}-reason`)?i(`limit-${e}-reason`):t.reason;return r("div",{class:"row",children:[r("div",{class:"row-text",children:[r("label",{for:e,children:a}),r("p",{id:`${e}-reason`,children:i("console-default-is",{reason:s,value:t.default})})]}),r("input",{id:e,name:e,class:"field field-number",type:"number",inputMode:"numeric",min:n,max:o,placeholder:String(t.default),"aria-describedby":`${e}-reason`,defaultValue:br(t)})]})}function vl({days:t}){return r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"retention_days",children:i("console-retention")}),r("p",{id:"retention_days-reason",children:i("console-retention-reason")})]}),r("input",{id:"retention_days",name:"retention_days",class:"field field-number",type:"number",inputMode:"numeric",min:30,max:3650,placeholder:i("console-retention-none"),"aria-describedby":"retention_days-reason",defaultValue:t===null?"":String(t)})]})}function br({is_set:t,value:e}){return t?String(e):""}var[bl,wl]=[5e3,500],_l={starting:i("console-iris-is-starting"),serving:i("console-iris-is-running"),read_only:i("console-iris-refuses-new-messages"),waiting:i("console-iris-waits-for-its"),draining:i("console-iris-is-stopping")};function ri(){let t=ae(()=>x("overview")),{value:e,reload:n}=t;return B(()=>{if(!e)return;let o=setTimeout(()=>{n()},e.backups?.requested?wl:bl);return()=>clearTimeout(o)},[e]),r(w,{children:[r(K,{title:i("console-overview"),children:r("a",{class:"button",href:"#invite",children:[r(I,{name:"plus",size:18})," ",i("invite-people")]})}),r(W,{answer:t,children:o=>r(w,{children:[r(kl,{state:o}),r(Sl,{state:o}),r(xl,{state:o,backUp:()=>x("back-up").then(n)})]})})]})}function kl({state:{phase:t,problems:e,cluster:n}}){let o=e.length===0,a=n?i("console-node-cores-see-no",{node:n.node}):i("console-nothing-needs-your-attention");return r("section",{class:"card","aria-label":i("console-state"),children:[r("div",{class:"summary",children:[r("span",{class:`summary-mark ${o?"is-well":"is-unwell"}`,children:r(I,{name:o?"check":"alert",size:24})}),r("div",{role:"status",children:[r("h2",{children:_l[t]??t}),r("p",{children:o?a:i("console-thing-needs-things-need",{count:e.length})})]})]}),e.map(({text:s,remedy:c})=>r("div",{class:"problem",children:[r("strong",{children:r(or,{text:s})}),r("p",{children:r(or,{text:c})})]},s))]})}function Sl({state:{users_online:t,devices_online:e,messages_last_minute:n,cluster:o}}){let a=o?i("console-at",{node:o.node}):"",s=(c,l)=>r("li",{class:"card",children:[r("strong",{children:c.toLocaleString(Z())})," ",i(l,{count:c}),a]});return r("ul",{class:"figures",children:[t!==null&&s(t,"console-people-online"),s(e,"console-devices-connected"),s(n,"console-messages-last-minute")]})}function xl({state:t,backUp:e}){let{disk:n,certificate:o,backups:a,cluster:s,now:c}=t;return r("div",{class:"card rows",children:[s&&r(It,{icon:"server",title:i("console-cluster"),children:i("console-figures-those-node-which",{node:s.node,count:s.links})}),r(It,{icon:"disk",title:i("console-disk"),children:n?i("console-free-below-new-messages",{free:Pt(n.free_bytes),reserve:Pt(n.reserve_bytes)}):i(t.has_files?"console-disk-unreadable":"console-disk-elsewhere")}),o&&r(It,{icon:"lock",title:i("console-certificate"),children:[o.ends_at>c?i("console-it-is-valid-until"):i("console-it-ended-on")," ",Se(o.ends_at),"."," ",o.renews?i("console-server-renews-it-by"):i("console-renew-yourself")]}),r(It,{icon:"archive",title:i("console-backups"),action:a&&r(G,{work:e,children:a.requested?i("console-backing-up"):i("console-back-up-now")}),children:El(t)}),r(It,{icon:"info",title:i("console-version"),children:i("console-this-is-iris",{version:t.version})})]})}function It(t){return r("section",{class:"row","aria-label":t.title,children:[r("span",{class:"avatar avatar-s avatar-icon",children:r(I,{name:t.icon,size:18})}),r("div",{class:"row-text",children:[r("h2",{children:t.title}),r("p",{children:t.children})]}),t.action]})}function El({backups:t,has_files:e,now:n}){if(!t)return e?i("console-none-are-scheduled"):i("console-node-does-not-keep");let{every_s:o,newest_at:a,check:s}=t,c=a===null?i("console-there-is-none-yet"):i("console-last-one-was-made",{ago:ke(a,n)}),l=s?i("console-last-check-succeeded-failed",{result:s.good?"good":"bad",ago:ke(s.at,n)}):i("console-none-has-been-checked");return i("console-one-is-due-every",{every:$e(o),made:c,checked:l})}function oi(){return r(w,{children:[r(K,{title:i("console-secrets"),about:i("console-secrets-about")}),r(_r,{})]})}function _r({maker:t}){let[e,n]=E(),o=ce(async l=>{let{secrets:u,next:f,gap:d}=await x("secrets",{target:t,after:l});return{items:u,next:f,gap:d===null?void 0:i(`console-secrets-gap-${d}`)}}),a=(l,u,f)=>async()=>{await x(l,"group"in u?{group:u.group,webhook:u.webhook}:{bot:u.bot,key:u.key}),await o.reload(),q(f)},s=l=>n({title:i("console-secret-end-title",{secret:wr(l)}),text:"group"in l?i("console-secret-end-webhook"):i("console-secret-end-key"),verb:i("console-secret-end"),work:a("secrets/end",l,i("console-secret-ended"))}),c=l=>n({title:i("console-secret-take-over-title",{secret:wr(l)}),text:i("console-secret-take-over-text"),verb:i("console-secret-take-over"),isHarmless:!0,work:a("secrets/take-over",l,i("console-secret-taken-over"))});return r(w,{children:[r(W,{answer:o,children:({items:l,next:u,gap:f})=>r(w,{children:[r(_e,{text:f,reload:o.reload}),l.length===0&&f===void 0&&r("p",{class:"card empty",children:u===null?i("console-secrets-none"):i("console-secrets-none-so-far")}),l.length>0&&r("ul",{class:"card rows",children:[...l].sort((d,y)=>Number(y.left_behind)-Number(d.left_behind)).map(d=>r(Pl,{secret:d,end:s,keep:c},"group"in d?d.group+d.webhook:d.key))}),u!==null&&r(G,{work:o.more,children:i("console-look-at-more-groups")})]})}),e&&r(he,{...e,close:()=>n(void 0)})]})}function Pl({secret:t,end:e,keep:n}){let o=wr(t),a=i(`console-secret-maker-${t.maker_state}`,{name:t.maker===null?"":Al(t.maker),date:Se(t.made_at)});return r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:o}),r("p",{class:t.left_behind?"hint is-wrong":void 0,children:[a," ",t.taken_over&&i("console-secret-is-taken-over")]})]}),r("div",{class:"row-actions",children:[t.left_behind&&r("button",{type:"button",class:"button button-quiet","aria-label":`${i("console-secret-take-over")}: ${o}`,onClick:()=>n(t),children:i("console-secret-take-over")}),r("button",{type:"button",class:"button button-quiet is-danger","aria-label":`${i("console-secret-end")}: ${o}`,onClick:()=>e(t),children:i("console-secret-end")})]})]})}function wr(t){let{title:e}=t;return"group"in t?i("console-secret-webhook",{webhook:Le(t.webhook),title:e}):i("console-secret-key",{key:t.key,title:e})}function Al(t){let e=ie(t);return e===t?t:`${e} (${t})`}function si({title:t,user:e,name:n,save:o,close:a}){return r(ee,{title:t,close:a,children:r($,{attempts:U(),submit:s=>o(s("name")).then(a),children:[r("label",{children:[i("rename-display-name"),r("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),r("p",{class:"form-note",children:i("rename-everybody-sees-also-on",{user:e})}),r("button",{type:"submit",class:"button",children:i("save")})]})})}var Ol={password:i("console-password"),passkey:i("console-a-passkey"),written_key:i("console-recovery-key")};function kr({state:t,ways_back:e,password:n,passkeys:o}){return t==="active"&&(n||o>0)&&e?.length===0}function Sr(t){return kr(t)?i("console-if-loses-all-devices",{name:t.name}):t.ways_back?.length?i("console-after-loss-all-devices",{ways:t.ways_back.map(e=>Ol[e]).join(i("or"))}):""}function ii({name:t,ways_back:e}){let n=e?.includes("written_key")?i("console-or-recovery-key"):"",o=e?.some(a=>a!=="written_key")?i("console-if-can-still-sign",{name:t}):"";return i("console-whoever-link-gets-account")+i("console-link-does-not-bring",{name:t,key:n,instead:o})}var Tl=200,Ml={invited:i("invited"),active:i("console-active"),suspended:i("console-suspended")};function ai(){let[t,e]=E(""),[n,o]=E("");B(()=>{let s=setTimeout(()=>o(t.trim()),Tl);return()=>clearTimeout(s)},[t]);let a=ce(async s=>{let{users:c,next:l,incomplete:u,unanswered:f}=await x("users",{text:n||void 0,after:s});return{items:c,next:l,gap:ln(f)??(u?i("console-list-is-incomplete"):void 0)}},n);return r(w,{children:[r(K,{title:i("console-users"),children:r("a",{class:"button",href:"#invite",children:[r(I,{name:"plus",size:18})," ",i("invite-people")]})}),r("label",{class:"search",children:[r(I,{name:"search",size:17}),r("input",{type:"search",placeholder:i("console-search"),"aria-label":i("console-search-users"),autocomplete:"off",onInput:s=>e(s.currentTarget.value)})]}),r(W,{answer:a,children:({items:s,next:c,gap:l})=>r(w,{children:[r(_e,{text:l,reload:a.reload}),s.length>0&&r("ul",{class:"card rows",children:s.map(u=>r(Il,{user:u},u.user))}),s.length===0&&l===void 0&&r("p",{class:"card empty",role:"status",children:i("nobody-here-has-such")}),c!==null&&r(G,{work:a.more,children:i("show-more")})]})})]})}function Il({user:t}){return r("li",{children:r("a",{class:"row",href:`#users/${t.user}`,children:[r(pe,{name:t.name,size:"s",online:t.online}),r("span",{class:"row-text",children:[r("strong",{children:t.name}),r("small",{children:[t.user," · ",Er(t)]})]}),r(xr,{user:t})]})})}function xr({user:t}){let{role:e,state:n}=t;return r("span",{class:"tags",children:[e!=="standard"&&r("span",{class:"tag tag-role",children:tt[e]}),t.bot&&r("span",{class:"tag tag-role",children:i("bot-mark")}),kr(t)&&r("span",{class:"tag is-unwell",children:i("console-no-recovery")}),r("span",{class:`tag tag-${n}`,children:Ml[n]})]})}function Er({online:t,last_seen_at:e}){return t?"online":e===null?i("console-never-seen"):i("console-last-seen",{ago:ke(e)})}var Rl={standard:i("console-standard-user-chats-cannot"),administrator:i("console-administrator-uses-console-can"),owner:i("console-owner-can-do-everything")};function ci({target:t}){let e=ae(()=>x("user",{target:t})),[n,o]=E(),[a,s]=E(),[c,l]=E(!1),u=(d,y,h)=>async()=>{await x(d,{target:t,...h}),await e.reload(),q(y)},f=async d=>{s(await d()),await e.reload()};return r(w,{children:[r("a",{class:"link",href:"#users",children:[r(I,{name:"back",size:16})," ",i("console-users")]}),r(K,{title:e.value?.name??t,children:e.value&&(e.value.role!=="owner"||N.role==="owner")&&r(ye,{label:i("console-change-name"),onClick:()=>l(!0)})}),r(W,{answer:e,children:d=>{let y={account:d,confirm:o,change:u},h=d.role==="owner"&&N.role!=="owner";return r(w,{children:[r(Cl,{account:d}),d.bot&&r(xs,{bot:t}),r(Nl,{...y,isProtected:h}),r("h2",{class:"section-title",children:i("console-access")}),h&&r("p",{class:"card empty",children:i("console-only-owner-can-change")}),t===N.user&&r("p",{class:"card empty",children:i("console-nobody-changes-their-own")}),!h&&t!==N.user&&r(Ll,{...y,makeLink:f}),d.state==="suspended"&&r(w,{children:[r("h2",{class:"section-title",children:i("console-secrets-may-know",{name:d.name})}),r(_r,{maker:t})]})]})}}),n&&r(he,{...n,close:()=>o(void 0)}),c&&r(si,{title:i("console-change-name"),user:t,name:e.value?.name??"",save:d=>u("rename",i("console-name-is-changed"),{name:d})(),close:()=>l(!1)}),a&&!n&&r(Wl,{...a,close:()=>s(void 0)})]})}function Cl({account:t}){let{user:e,name:n,online:o,password:a,passkeys:s,link_expires_at:c}=t,l=[...t.provider===void 0?[]:[t.provider],...a?[i("console-with-password")]:[],...s>0?[i("console-with-passkeys",{count:s})]:[]];return r("div",{class:"card row",children:[r(pe,{name:n,size:"l",online:o}),r("div",{class:"row-text",children:[r("strong",{children:[e," · ",Er(t)]}),r("p",{children:[l.length>0?i("console-signs-in-with",{methods:l.join(i("or"))}):t.bot?i("console-bot-signs-in"):i("console-not-chosen-password-or"),c!==null&&i("console-link-is-open-until",{time:Ke(c)})]}),Sr(t)!==""&&r("p",{children:Sr(t)}),r("a",{class:"link",href:`#audit/${e}`,children:i("console-changes-of-this-account")})]}),r(xr,{user:t})]})}function Nl({account:{name:t,devices:e,bot:n},confirm:o,change:a,isProtected:s}){let c=({device:f,label:d})=>o({title:i("console-sign-out",{device:d??f}),text:i("console-for-device-no-longer",{name:t})+i("console-if-somebody-else-may"),verb:i("console-sign-out-this-device"),work:a("revoke-device",i("console-device-is-signed-out"),{device:f,lost:!1})}),l=({device:f,label:d})=>o({title:i("console-is-lost-or-stolen",{device:d??f}),text:n?i("console-bot-device-lost"):i("console-device-locked-out-at",{name:t})+i("console-cannot-be-undone-if",{name:t}),verb:i("revoke-as-lost-or"),work:a("revoke-device",i("console-device-is-locked-out"),{device:f,lost:!0})}),u=()=>o({title:i("console-sign-out-everywhere-question",{name:t}),text:i("console-every-device-sign-in",{name:t}),verb:i("console-sign-out-everywhere-text"),work:a("sign-out",i("console-all-devices-are-signed"))});return r(w,{children:[r("h2",{class:"section-title",children:i("devices")}),e.length===0&&r("p",{class:"card empty",children:i("console-has-no-device",{name:t})}),e.length>0&&r("ul",{class:"card rows",children:[e.map(f=>r(ge,{title:f.label??f.device,text:Dl(f),children:!s&&r(w,{children:[r("button",{type:"button",class:"button button-quiet","aria-label":i("console-sign-out-device",{device:f.label??f.device}),onClick:()=>c(f),children:i("sign-out")}),r("button",{type:"button",class:"button button-quiet is-danger","aria-label":i("console-lost-or-stolen",{device:f.label??f.device}),onClick:()=>l(f),children:i("console-lost-or-stolen-text")})]})},f.device)),!s&&!n&&r(ge,{title:i("console-all-devices"),text:i("console-for-when-do-not"),children:r(ye,{label:i("console-sign-out-everywhere-text"),onClick:u})})]})]})}function Dl({online:t,last_login_at:e,session:n}){return`${t?i("console-connected"):e?i("console-last-connected",{ago:ke(e)}):i("console-never-connected")} ${n?i("console-signed-in-since",{time:Ke(n.created_at)}):i("console-signed-out-or-uses")}`}function Ll(t){let{account:e,confirm:n,change:o,makeLink:a}=t,{name:s,state:c}=e;if(c==="suspended")return r(Bl,{...t});let l=()=>n({title:i("console-make-link-for",{name:s}),text:ii(e),verb:i("console-make-link"),isHarmless:!0,work:()=>a(()=>x("recover",{target:e.user}))}),u=()=>n({title:i("console-suspend",{name:s}),text:e.bot?i("console-bot-suspend-text"):`${i("console-signed-out-everywhere-at",{name:s})} ${i("console-secrets-after-suspension")}`,verb:i("console-suspend-text"),work:o("suspend",i("console-is-suspended",{name:s}))}),f=r(ge,{title:i("console-suspension"),text:e.bot?i("console-bot-suspension"):i("console-for-somebody-who-leaves"),children:r(ye,{label:i("console-suspend-text"),isDanger:!0,onClick:u})});return e.bot?r("ul",{class:"card rows",children:f}):r("ul",{class:"card rows",children:[r(Ul,{...t}),c==="invited"?r(Fl,{...t}):r(ge,{title:i("recovery"),text:i("console-for-somebody-who-cannot"),children:r(ye,{label:i("console-make-recovery-link"),onClick:l})}),f,r(jl,{...t})]})}function jl({account:{name:t,role:e,managed_by:n,opened_by_bot:o},confirm:a,change:s}){let[c,l]=E(!1),u=U(),f=()=>l(!1),d=o?i("console-bot-may-know-password",{name:t}):"",y=()=>a({title:i("console-release-title",{name:t}),text:`${i("console-release-text",{name:t})} ${d}`.trim(),verb:i("console-release"),isHarmless:!0,work:s("bots/release",i("console-released",{name:t}))});if(n!==void 0)return r(ge,{title:i("console-management"),text:i("console-managed-by",{bot:n,name:t}),children:r(ye,{label:i("console-release"),onClick:y})});if(e!=="standard"||N.role!=="owner")return null;let h=m=>s("bots/adopt",i("console-managed-by",{bot:m,name:t}),{bot:m})().then(f);return r(ge,{title:i("console-management"),text:i("console-not-managed",{name:t}),children:[r(ye,{label:i("console-adopt"),onClick:()=>l(!0)}),c&&r(ee,{title:i("console-adopt"),close:f,children:r($,{attempts:u,submit:m=>h(m("bot").trim()),children:[r("p",{children:i("console-adopt-text",{name:t})}),d&&r("p",{children:d}),r("label",{children:[i("console-adopt-bot"),r("input",{class:"field",name:"bot",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off"})]}),r("button",{type:"submit",class:"button",children:i("console-adopt")})]})})]})}function Fl({account:{user:t,name:e},confirm:n,makeLink:o}){let a=Is(t),s=()=>n({title:i("console-replace-link-for",{name:e}),text:i("console-former-link-ends-can",{name:e}),verb:i("console-replace-link"),isHarmless:!0,work:()=>o(()=>Cs(t))}),c=a?i("console-send-link-again-if"):i("console-only-browser-made-link");return r(ge,{title:i("console-invitation"),text:c,children:[a&&r(G,{work:()=>o(()=>Rs(t)),children:i("console-send-again")}),r(ye,{label:i("console-replace"),onClick:s})]})}function Ul({account:{name:t,role:e,managed_by:n,opened_by_bot:o},confirm:a,change:s}){let c=o?i("console-promotion-ends-password",{name:t}):n?i("console-promotion-ends-management",{name:t}):"",l=["standard","administrator","owner"].filter(f=>f!==e&&(f!=="owner"||N.role==="owner")),u=f=>a({title:i("console-make-owner-administrator-standard",{name:t,role:f}),text:`${i("console-change-applies-at-once",{rights:Rl[f]})} ${c}`.trim(),verb:i("console-change-role"),isHarmless:!0,work:s("role",i("console-role-is-changed"),{role:f})});return r(ge,{title:i("console-role"),text:`${tt[e]}.`,children:l.map(f=>r(ye,{label:i("console-make-owner-administrator-standard-user",{role:f}),onClick:()=>u(f)},f))})}function Bl({account:{user:t,name:e,bot:n},confirm:o,change:a}){let s=()=>o({title:i("console-let-in-again",{name:e}),text:n?i("console-bot-resume-text"):i("console-password-passkeys-work-again",{name:e}),verb:i("console-resume"),isHarmless:!0,work:a("resume",i("console-can-sign-in-again",{name:e}))}),c=()=>o({title:i("console-erase",{name:e}),text:`${i("console-cannot-be-undone-name")} ${i("console-secrets-after-erasure")}`,verb:i("console-erase-for-ever"),word:t,work:async()=>{await x("users/erase",{target:t}),location.replace("#users"),q(i("console-is-erased",{name:e}))}});return r("ul",{class:"card rows",children:[r(ge,{title:i("console-suspension"),text:i("console-cannot-sign-in",{name:e}),children:r(ye,{label:i("console-resume"),onClick:s})}),r(ge,{title:i("console-erasure"),text:i("console-owner-can-erase-account"),children:N.role==="owner"&&r(ye,{label:i("console-erase-text"),isDanger:!0,onClick:c})})]})}function Wl({link:t,expires_in_s:e,close:n}){let o=t.includes("&key=");return r(ee,{title:o?i("console-link-is-ready"):i("console-link-is-made"),close:n,children:r("div",{class:"form",children:[r("p",{children:i("console-works-once-within-send",{duration:$e(e),once:o?"":i("console-and-is-not-shown")})}),r(et,{label:i("console-link"),address:Et(t)}),r("button",{type:"button",class:"button",autofocus:!0,onClick:()=>We(Et(t)),children:[r(I,{name:"copy",size:18})," ",i("console-copy-link")]})]})})}function ge({title:t,text:e,children:n}){return r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:t}),r("p",{children:e})]}),r("div",{class:"row-actions",children:n})]})}function ye({label:t,isDanger:e,onClick:n}){return r("button",{type:"button",class:`button button-quiet${e?" is-danger":""}`,onClick:n,children:t})}var $l=[{name:"overview",title:i("console-overview"),icon:"pulse"},{name:"users",title:i("console-users"),icon:"person"},{name:"bots",title:i("console-bots"),icon:"bot"},{name:"secrets",title:i("console-secrets"),icon:"key"},{name:"groups",title:i("console-groups"),icon:"people"},{name:"files",title:i("console-files"),icon:"disk"},{name:"limits",title:i("console-limits"),icon:"settings"},{name:"audit",title:i("console-audit-log"),icon:"list"}],Pr=M(location.hash);function Kl(){let[t="",e=""]=Pr.value.slice(1).split("/"),n=t==="invite"?"users":t||"overview";return r("div",{class:"console",children:[r("header",{class:"console-head",children:[r(Wn,{}),r("strong",{children:i("console")}),r("a",{class:"link",href:"/",children:[r(I,{name:"back",size:16})," ",i("console-chats")]})]}),r("nav",{"aria-label":i("console"),children:[$l.map(o=>r("a",{href:`#${o.name}`,"aria-current":o.name===n?"page":void 0,children:[r(I,{name:o.icon})," ",o.title]},o.name)),r("small",{children:[N.user," · ",tt[N.role]]})]}),r("main",{children:[r("div",{class:"stack",children:r(Hl,{name:t,user:e})},Pr.value),r(gs,{}),r(an,{})]})]})}function Hl({name:t,user:e}){switch(t){case"users":return e===""?r(ai,{}):r(ci,{target:e});case"invite":return r(ti,{});case"bots":return r(Es,{});case"secrets":return r(oi,{});case"groups":return r(Ms,{});case"files":return r(Ts,{});case"limits":return r(ni,{});case"audit":return r(ks,{target:e});default:return r(ri,{})}}function Ar({title:t,text:e}){return r("main",{class:"screen",children:[r(Wn,{size:64}),r("h1",{children:t}),r("p",{children:e}),r("a",{class:"button",href:"/",children:i("console-go-to-chats")})]})}async function ql(){return await ws()?N.role==="standard"?r(Ar,{title:i("console-this-page-is-for"),text:i("console-owner-can-give-that",{user:N.user})}):(Mo(N.user),Ns().catch(()=>{}),r(Kl,{})):r(Ar,{title:i("console-sign-in-first"),text:i("console-console-needs-account-owner")})}bs();Oo();addEventListener("hashchange",()=>{fe.value?.answer("closed"),Pr.value=location.hash,document.querySelector("main")?.scrollTo(0,0)});ql().catch(t=>r(Ar,{title:i("console-console-cannot-start"),text:Ye(t)})).then(t=>to(t,document.getElementById("app")??document.body));
