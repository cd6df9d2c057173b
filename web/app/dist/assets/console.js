var ge=class{constructor(e){this.value=e}valueOf(){return this.value}},N=class extends ge{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},ee=class extends ge{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},ye=class t extends ge{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof ge)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof ge&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Dr=100,Oi="⁨",Ti="⁩";function Mi(t,e,n){if(n===e||n instanceof ee&&e instanceof ee&&n.value===e.value)return!0;if(e instanceof ee&&typeof n=="string"){let o=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===o)return!0}return!1}function Lr(t,e,n){return e[n]?Ge(t,e[n].value):(t.reportError(new RangeError("No default")),new N)}function Sn(t,e){let n=[],o=Object.create(null);for(let i of e)i.type==="narg"?o[i.name]=st(t,i.value):n.push(st(t,i));return{positional:n,named:o}}function st(t,e){switch(e.type){case"str":return e.value;case"num":return new ee(e.value,{minimumFractionDigits:e.precision});case"var":return Ci(t,e);case"mesg":return Ii(t,e);case"term":return Ri(t,e);case"func":return Ni(t,e);case"select":return Di(t,e);default:return new N}}function Ci(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new N(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new N(`$${e}`);if(n instanceof ge)return n;switch(typeof n){case"string":return n;case"number":return new ee(n);case"object":if(ye.supportsValue(n))return new ye(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new N(`$${e}`)}}function Ii(t,{name:e,attr:n}){let o=t.bundle._messages.get(e);if(!o)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new N(e);if(n){let i=o.attributes[n];return i?Ge(t,i):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new N(`${e}.${n}`))}return o.value?Ge(t,o.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new N(e))}function Ri(t,{name:e,attr:n,args:o}){let i=`-${e}`,a=t.bundle._terms.get(i);if(!a)return t.reportError(new ReferenceError(`Unknown term: ${i}`)),new N(i);if(n){let l=a.attributes[n];if(l){t.params=Sn(t,o).named;let u=Ge(t,l);return t.params=null,u}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new N(`${i}.${n}`)}t.params=Sn(t,o).named;let c=Ge(t,a.value);return t.params=null,c}function Ni(t,{name:e,args:n}){let o=t.bundle._functions[e];if(!o)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new N(`${e}()`);if(typeof o!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new N(`${e}()`);try{let i=Sn(t,n);return o(i.positional,i.named)}catch(i){return t.reportError(i),new N(`${e}()`)}}function Di(t,{selector:e,variants:n,star:o}){let i=st(t,e);if(i instanceof N)return Lr(t,n,o);for(let a of n){let c=st(t,a.key);if(Mi(t,i,c))return Ge(t,a.value)}return Lr(t,n,o)}function xn(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new N;t.dirty.add(e);let n=[],o=t.bundle._useIsolating&&e.length>1;for(let i of e){if(typeof i=="string"){n.push(t.bundle._transform(i));continue}if(t.placeables++,t.placeables>Dr)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${Dr}`);o&&n.push(Oi),n.push(st(t,i).toString(t)),o&&n.push(Ti)}return t.dirty.delete(e),n.join("")}function Ge(t,e){return typeof e=="string"?t.bundle._transform(e):xn(t,e)}var Lt=class{constructor(e,n,o){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=o}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let o=this.bundle._intls.get(e);o||(o={},this.bundle._intls.set(e,o));let i=JSON.stringify(n);return o[i]||(o[i]=new e(this.bundle.locales,n)),o[i]}};function En(t,e){let n=Object.create(null);for(let[o,i]of Object.entries(t))e.includes(o)&&(n[o]=i.valueOf());return n}var jr=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Fr(t,e){let n=t[0];if(n instanceof N)return new N(`NUMBER(${n.valueOf()})`);if(n instanceof ee)return new ee(n.valueOf(),{...n.opts,...En(e,jr)});if(n instanceof ye)return new ee(n.toNumber(),{...En(e,jr)});throw new TypeError("Invalid argument to NUMBER")}var Li=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function Ur(t,e){let n=t[0];if(n instanceof N)return new N(`DATETIME(${n.valueOf()})`);if(n instanceof ye||n instanceof ee)return new ye(n,En(e,Li));throw new TypeError("Invalid argument to DATETIME")}var Br=new Map;function Wr(t){let e=Array.isArray(t)?t.join(" "):t,n=Br.get(e);return n===void 0&&(n=new Map,Br.set(e,n)),n}var it=class{constructor(e,{functions:n,useIsolating:o=!0,transform:i=a=>a}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:Fr,DATETIME:Ur,...n},this._useIsolating=o,this._transform=i,this._intls=Wr(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let o=[];for(let i=0;i<e.body.length;i++){let a=e.body[i];if(a.id.startsWith("-")){if(n===!1&&this._terms.has(a.id)){o.push(new Error(`Attempt to override an existing term: "${a.id}"`));continue}this._terms.set(a.id,a)}else{if(n===!1&&this._messages.has(a.id)){o.push(new Error(`Attempt to override an existing message: "${a.id}"`));continue}this._messages.set(a.id,a)}}return o}formatPattern(e,n=null,o=null){if(typeof e=="string")return this._transform(e);let i=new Lt(this,o,n);try{return xn(i,e).toString(i)}catch(a){if(i.errors&&a instanceof Error)return i.errors.push(a),new N().toString(i);throw a}}};var Pn=/^(-?[a-zA-Z][\w-]*) *= */gm,$r=/\.([a-zA-Z][\w-]*) *= */y,ji=/\*?\[/y,An=/(-?[0-9]+(?:\.([0-9]+))?)/y,Fi=/([a-zA-Z][\w-]*)/y,Hr=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,Ui=/^[A-Z][A-Z0-9_-]*$/,jt=/([^{}\n\r]+)/y,Bi=/([^\\"\n\r]*)/y,Kr=/\\([\\"])/y,qr=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,Wi=/^\n+/,Gr=/ +$/,$i=/ *\r?\n/g,Hi=/( *)$/,Ki=/{\s*/y,zr=/\s*}/y,qi=/\[\s*/y,Gi=/\s*] */y,zi=/\s*\(\s*/y,Xi=/\s*->\s*/y,Vi=/\s*:\s*/y,Yi=/\s*,?\s*/y,Ji=/\s+/y,at=class{constructor(e){this.body=[],Pn.lastIndex=0;let n=0;for(;;){let y=Pn.exec(e);if(y===null)break;n=Pn.lastIndex;try{this.body.push(u(y[1]))}catch(v){if(v instanceof SyntaxError)continue;throw v}}function o(y){return y.lastIndex=n,y.test(e)}function i(y,v){if(e[n]===y)return n++,!0;if(v)throw new v(`Expected ${y}`);return!1}function a(y,v){if(o(y))return n=y.lastIndex,!0;if(v)throw new v(`Expected ${y.toString()}`);return!1}function c(y){y.lastIndex=n;let v=y.exec(e);if(v===null)throw new SyntaxError(`Expected ${y.toString()}`);return n=y.lastIndex,v}function l(y){return c(y)[1]}function u(y){let v=d(),A=f();if(v===null&&Object.keys(A).length===0)throw new SyntaxError("Expected message value or attributes");return{id:y,value:v,attributes:A}}function f(){let y=Object.create(null);for(;o($r);){let v=l($r),A=d();if(A===null)throw new SyntaxError("Expected attribute value");y[v]=A}return y}function d(){let y;if(o(jt)&&(y=l(jt)),e[n]==="{"||e[n]==="}")return h(y?[y]:[],1/0);let v=ot();return v?y?h([y,v],v.length):(v.value=qe(v.value,Wi),h([v],v.length)):y?qe(y,Gr):null}function h(y=[],v){for(;;){if(o(jt)){y.push(l(jt));continue}if(e[n]==="{"){y.push(g());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let re=ot();if(re){y.push(re),v=Math.min(v,re.length);continue}break}let A=y.length-1,V=y[A];typeof V=="string"&&(y[A]=qe(V,Gr));let X=[];for(let re of y)re instanceof Ft&&(re=re.value.slice(0,re.value.length-v)),re&&X.push(re);return X}function g(){a(Ki,SyntaxError);let y=m();if(a(zr))return y;if(a(Xi)){let v=_();return a(zr,SyntaxError),{type:"select",selector:y,...v}}throw new SyntaxError("Unclosed placeable")}function m(){if(e[n]==="{")return g();if(o(Hr)){let[,y,v,A=null]=c(Hr);if(y==="$")return{type:"var",name:v};if(a(zi)){let V=b();if(y==="-")return{type:"term",name:v,attr:A,args:V};if(Ui.test(v))return{type:"func",name:v,args:V};throw new SyntaxError("Function names must be all upper-case")}return y==="-"?{type:"term",name:v,attr:A,args:[]}:{type:"mesg",name:v,attr:A}}return E()}function b(){let y=[];for(;;){switch(e[n]){case")":return n++,y;case void 0:throw new SyntaxError("Unclosed argument list")}y.push(S()),a(Yi)}}function S(){let y=m();return y.type!=="mesg"?y:a(Vi)?{type:"narg",name:y.name,value:E()}:y}function _(){let y=[],v=0,A;for(;o(ji);){i("*")&&(A=v);let V=T(),X=d();if(X===null)throw new SyntaxError("Expected variant value");y[v++]={key:V,value:X}}if(v===0)return null;if(A===void 0)throw new SyntaxError("Expected default variant");return{variants:y,star:A}}function T(){a(qi,SyntaxError);let y;return o(An)?y=F():y={type:"str",value:l(Fi)},a(Gi,SyntaxError),y}function E(){if(o(An))return F();if(e[n]==='"')return L();throw new SyntaxError("Invalid expression")}function F(){let[,y,v=""]=c(An),A=v.length;return{type:"num",value:parseFloat(y),precision:A}}function L(){i('"',SyntaxError);let y="";for(;;){if(y+=l(Bi),e[n]==="\\"){y+=rt();continue}if(i('"'))return{type:"str",value:y};throw new SyntaxError("Unclosed string literal")}}function rt(){if(o(Kr))return l(Kr);if(o(qr)){let[,y,v]=c(qr),A=parseInt(y||v,16);return A<=55295||57344<=A?String.fromCodePoint(A):"�"}throw new SyntaxError("Unknown escape sequence")}function ot(){let y=n;switch(a(Ji),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return he(e.slice(y,n))}return e[n-1]===" "?he(e.slice(y,n)):!1}function qe(y,v){return y.replace(v,"")}function he(y){let v=y.replace($i,`
`),A=Hi.exec(y)[1].length;return new Ft(v,A)}}},Ft=class{constructor(e,n){this.value=e,this.length=n}};var Zi={en:"English",de:"Deutsch"},ze=On("en",`blocks-verb = Block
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
deletion-yours-of = Your deletion of { $time }
deletion-lost = Lost when the server was restored from a backup. Others may still see the message.
deletion-lost-with-agreement = { deletion-lost } You can delete it only if somebody gives you the earlier messages.
deletion-again = Delete it again
deletion-leave = Leave it there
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
export-chat = Export chat
export-all = Export my data
export-chat-text = Saves the messages and files of { $name } as a ZIP file that you can read without Iris. Deleted and disappearing messages are left out.
export-all-text = Saves all your chats with their files as a ZIP file that you can read without Iris. It also lists your account, devices, settings and blocked people, but no password or key. Deleted and disappearing messages are left out.
export-warning = The file is not encrypted. Whoever gets it can read everything in it.
export-start = Export
export-close = Done
export-progress = Progress of the export
export-preparing = Preparing…
export-fetching = Fetching older messages…
export-offline = Waiting for a connection…
export-done = The export is complete.
export-how = Unpack the file, and open index.html in it.
export-messages = { $count ->
    [one] 1 message
   *[other] { $count } messages
}
export-files = { $count ->
    [one] 1 file
   *[other] { $count } files
}
export-timed = { $count ->
    [one] 1 disappearing message is left out.
   *[other] { $count } disappearing messages are left out.
}
export-unreadable = { $count ->
    [one] This device cannot open 1 message.
   *[other] This device cannot open { $count } messages.
}
export-missing-files = { $count ->
    [one] 1 file is gone or damaged.
   *[other] { $count } files are gone or damaged.
}
export-gaps = The server has not given everything. The export names the gaps.
error-no_room = There is no room for the export. Make room on this device, or export single chats. Your messages are not affected.
error-file_unwritable = The file cannot be written. Choose another place.
error-restored = The server was restored from a backup meanwhile. Export again.
face-picture = Picture
face-add = Add a picture
face-change = Change the picture
face-own = Your picture
face-of-group = Picture of the group
face-choose = Choose a picture
face-preview = The new picture
face-remove = Remove the picture
face-saved = The picture is saved
face-removed = The picture is removed
face-own-note = Everybody on this server can see it. Like your name, it is not encrypted. Its location and other camera data are removed.
face-group-note = Whoever sees the name of the group sees it. Like that name, it is not encrypted. Its location and other camera data are removed.
face-unreadable = This browser cannot read that file as a picture. Choose a JPEG or a PNG. The present picture stays.
api-no_right_in_group = Only those who may change the name of this group may change its picture.
console-remove-picture = Remove the picture of { $name }?
console-picture-text = Everybody sees it beside the name. After a removal, { $name } can choose another one.
console-audit-remove-picture = Removal of a picture
pins-title = Pinned messages
pins-all = All { $count }
pins-pin = Pin for everybody
pins-unpin = Unpin
pins-pinned = The message is pinned
pins-unpinned = The message is no longer pinned
pins-full = Replace the oldest pin?
pins-full-text = A chat has at most { $count } pinned messages. The one that was pinned first is unpinned, and stays in the chat.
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
gallery-title = Pictures and files
gallery-pictures = Pictures
gallery-files = Files
gallery-no-pictures = This chat has no pictures or videos.
gallery-no-files = This chat has no files.
gallery-none-recent = There are none among the latest messages.
gallery-older = Show older ones
gallery-show-in-chat = Show { $name } in the chat
gallery-folded = { $count ->
    [one] 1 item from somebody you blocked is hidden.
   *[other] { $count } items from people you blocked are hidden.
}
gallery-unfold = Show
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
open-groups-browse = Browse groups
open-groups-search = Search groups
open-groups-none = No group is open yet. You can create one, or open one that you lead.
open-groups-no-match = No open group matches this.
open-groups-incomplete = A part of the server has not answered, so groups may be missing.
open-groups-join = Join
open-groups-join-named = Join “{ $title }”
open-groups-show = Show
open-groups-show-named = Show “{ $title }”
open-groups-removed = Only an admin can bring you back
open-groups-full = Full
open-groups-asking = Waiting to be let in
open-groups-asks = waits to be let in
open-groups-let-in = Let in
open-groups-refuse = Refuse
open-groups-wait = You are let in as soon as a member is online.
open-groups-wait-closed = This group was closed meanwhile. One of its admins can still add you.
open-groups-wait-empty = All members have left this group, so nobody can let you in.
open-groups-withdraw = Do not join
open-groups-not-sent = Not sent yet. It goes out when you are let in.
open-groups-open-group = Open group
open-groups-members = Open group · { $count ->
        [one] 1 member
       *[other] { $count } members
    }
open-groups-readers = Everybody in the organisation can join and read everything here. So can whoever can make accounts: administrators, the sign-in provider and whoever runs the server.
open-groups-readers-named = Everybody in { $organisation } can join and read everything here. So can whoever can make accounts: administrators, the sign-in provider and whoever runs the server.
open-groups-whole-history = This includes all earlier messages. If they should stay private, create a new group instead.
open-groups-switch = Open to all colleagues
open-groups-switch-on = They join by themselves, and read everything.
open-groups-switch-off = Off: only those who are added or invited get in.
open-groups-question = Open “{ $title }” to all colleagues?
open-groups-open = Open the group
open-groups-closed = The group is closed. Its members stay.
open-groups-announcement = I have opened this group. Every colleague can join it and read all its messages.
open-groups-leave = You get no further messages from “{ $name }”. While it is open, you can join again.{ $successor }
open-groups-earlier-hidden = Earlier messages are not shown to you.
open-groups-share = Also for present members
open-groups-share-question = Show older messages to all members?
open-groups-share-text = Those who have joined later can then read all that you can read here. This cannot be taken back. Whoever has started over with new keys is left out.
open-groups-share-verb = Show older messages
change-asked = { $by ->
        [me] You
       *[other] { $who }
    } asked to join
change-policy-open = { $by ->
        [me] You
       *[other] { $who }
    } changed the settings: the group is open to all colleagues
change-policy-history = { $by ->
        [me] You
       *[other] { $who }
    } changed the settings: new members see older messages
change-policy-shared = { $by ->
        [me] You
       *[other] { $who }
    } shared the older messages with the group
change-policy-closed = { $by ->
        [me] You
       *[other] { $who }
    } changed the settings: the group is no longer open to all colleagues
default-group-title = A group for everybody
default-group-offer = With a group for everybody, no new colleague starts with an empty list.
default-group-create = Create it
default-group-decline = No, thanks
default-group-text = All colleagues join it, now and in the future, and see its earlier messages. Whoever leaves stays out.
default-group-left-out = The group is full. { $count ->
        [one] 1 colleague is
       *[other] { $count } colleagues are
    } left out.
console-groups-about = The console sees titles and sizes, but no message of any group.
console-open-groups = Open groups
console-default-group = Default
console-no-default-group = No default group yet
console-create-default-group = Create one in the chats
console-make-default = Make default
console-make-default-question = Make “{ $title }” a default group?
console-make-default-text = Each new colleague joins it. The present ones stay as they are.
console-end-default = End default
console-end-default-question = End “{ $title }” as a default group?
console-end-default-text = New colleagues no longer join it by default. It stays open, and its members stay.
console-add-colleagues = Add all colleagues
console-add-colleagues-question = Add all present colleagues to “{ $title }”?
console-add-colleagues-text = They are let in as soon as a member is online. Whoever has left the group, or was removed, stays out.
console-colleagues-added = They are let in as soon as a member is online
console-group-room = { $count ->
        [0] This group is full. Further colleagues are left out.
        [one] This group has room for only 1 more.
       *[other] This group has room for only { $count } more.
    }
console-provider-makes-no-colleagues = People who sign in with { $provider } cannot join open groups, because anybody may have an account there. Limit the provider to a domain or a group, or set \`colleagues = true\` for it.
console-is-colleague = { $name } is a colleague, and can join and read every open group.
console-is-guest = { $name } is a guest, and gets into a group only when somebody adds or invites them.
console-make-guest = Make a guest
console-make-guest-question = Make { $name } a guest?
console-make-guest-text = { $name } no longer sees or joins open groups, but stays in those already joined.
console-make-colleague = Make a colleague
console-make-colleague-question = Make { $name } a colleague?
console-make-colleague-text = { $name } can then join every open group and read all its messages, and joins the default groups at the next visit.
console-audit-default-group = New default group
console-audit-no-default-group = End of a default group
console-audit-add-colleagues = Addition of all colleagues
console-audit-colleague = Change to colleague
console-audit-guest = Change to guest
api-not_open = This group is not open. One of its admins has to open it first.
api-too_many_defaults = There are at most 16 default groups. End one first.
api-no_colleague = Only colleagues see the open groups. An administrator can make you one.
console-invite-as-guests = Invite as guests
console-invite-as-guests-hint = Guests join no default group, and cannot join open groups by themselves.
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
poll-new = New poll
poll-question = Question
poll-options = Options
poll-option = Option { $number }
poll-twins = Two options are the same.
poll-multiple = Allow several answers
poll-hint = Everybody in this chat sees who has voted for what. A poll cannot be edited.
poll-send = Send poll
poll-label = Poll: { $question }
poll-choose-one = Choose one
poll-choose-several = Choose one or more
poll-votes = { $count ->
    [one] 1 vote
   *[other] { $count } votes
}
poll-no-votes = No votes yet
poll-people = { $count ->
    [one] 1 person has voted
   *[other] { $count } people have voted
}
poll-voters = Votes
poll-vote-added = You have voted
poll-vote-removed = Your vote is taken back
error-invalid_poll = A poll needs a question and 2 to 8 different options, each in one line.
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
`);function On(t,e){let n=new it(t,{useIsolating:!1});return n.addResource(new at(e)),n}function s(t,e={}){let n=ze.getMessage(t)?.value;return n?ze.formatPattern(n,e,[]):t}function Pe(t){return ze.hasMessage(t)}function ct(){return ze.locales[0]}function Ut(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(Zi,n))??"en"}function Z(){let t=globalThis.navigator?.language??"en";return Ut([t])===ct()&&Qi(t)?t:ct()}function Qi(t){try{return Intl.getCanonicalLocales(t).length>0}catch{return!1}}async function Xr(t,e=fetch){if(t!==ct()){if(t==="en"){ze=On("en",`blocks-verb = Block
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
deletion-yours-of = Your deletion of { $time }
deletion-lost = Lost when the server was restored from a backup. Others may still see the message.
deletion-lost-with-agreement = { deletion-lost } You can delete it only if somebody gives you the earlier messages.
deletion-again = Delete it again
deletion-leave = Leave it there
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
export-chat = Export chat
export-all = Export my data
export-chat-text = Saves the messages and files of { $name } as a ZIP file that you can read without Iris. Deleted and disappearing messages are left out.
export-all-text = Saves all your chats with their files as a ZIP file that you can read without Iris. It also lists your account, devices, settings and blocked people, but no password or key. Deleted and disappearing messages are left out.
export-warning = The file is not encrypted. Whoever gets it can read everything in it.
export-start = Export
export-close = Done
export-progress = Progress of the export
export-preparing = Preparing…
export-fetching = Fetching older messages…
export-offline = Waiting for a connection…
export-done = The export is complete.
export-how = Unpack the file, and open index.html in it.
export-messages = { $count ->
    [one] 1 message
   *[other] { $count } messages
}
export-files = { $count ->
    [one] 1 file
   *[other] { $count } files
}
export-timed = { $count ->
    [one] 1 disappearing message is left out.
   *[other] { $count } disappearing messages are left out.
}
export-unreadable = { $count ->
    [one] This device cannot open 1 message.
   *[other] This device cannot open { $count } messages.
}
export-missing-files = { $count ->
    [one] 1 file is gone or damaged.
   *[other] { $count } files are gone or damaged.
}
export-gaps = The server has not given everything. The export names the gaps.
error-no_room = There is no room for the export. Make room on this device, or export single chats. Your messages are not affected.
error-file_unwritable = The file cannot be written. Choose another place.
error-restored = The server was restored from a backup meanwhile. Export again.
face-picture = Picture
face-add = Add a picture
face-change = Change the picture
face-own = Your picture
face-of-group = Picture of the group
face-choose = Choose a picture
face-preview = The new picture
face-remove = Remove the picture
face-saved = The picture is saved
face-removed = The picture is removed
face-own-note = Everybody on this server can see it. Like your name, it is not encrypted. Its location and other camera data are removed.
face-group-note = Whoever sees the name of the group sees it. Like that name, it is not encrypted. Its location and other camera data are removed.
face-unreadable = This browser cannot read that file as a picture. Choose a JPEG or a PNG. The present picture stays.
api-no_right_in_group = Only those who may change the name of this group may change its picture.
console-remove-picture = Remove the picture of { $name }?
console-picture-text = Everybody sees it beside the name. After a removal, { $name } can choose another one.
console-audit-remove-picture = Removal of a picture
pins-title = Pinned messages
pins-all = All { $count }
pins-pin = Pin for everybody
pins-unpin = Unpin
pins-pinned = The message is pinned
pins-unpinned = The message is no longer pinned
pins-full = Replace the oldest pin?
pins-full-text = A chat has at most { $count } pinned messages. The one that was pinned first is unpinned, and stays in the chat.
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
gallery-title = Pictures and files
gallery-pictures = Pictures
gallery-files = Files
gallery-no-pictures = This chat has no pictures or videos.
gallery-no-files = This chat has no files.
gallery-none-recent = There are none among the latest messages.
gallery-older = Show older ones
gallery-show-in-chat = Show { $name } in the chat
gallery-folded = { $count ->
    [one] 1 item from somebody you blocked is hidden.
   *[other] { $count } items from people you blocked are hidden.
}
gallery-unfold = Show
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
open-groups-browse = Browse groups
open-groups-search = Search groups
open-groups-none = No group is open yet. You can create one, or open one that you lead.
open-groups-no-match = No open group matches this.
open-groups-incomplete = A part of the server has not answered, so groups may be missing.
open-groups-join = Join
open-groups-join-named = Join “{ $title }”
open-groups-show = Show
open-groups-show-named = Show “{ $title }”
open-groups-removed = Only an admin can bring you back
open-groups-full = Full
open-groups-asking = Waiting to be let in
open-groups-asks = waits to be let in
open-groups-let-in = Let in
open-groups-refuse = Refuse
open-groups-wait = You are let in as soon as a member is online.
open-groups-wait-closed = This group was closed meanwhile. One of its admins can still add you.
open-groups-wait-empty = All members have left this group, so nobody can let you in.
open-groups-withdraw = Do not join
open-groups-not-sent = Not sent yet. It goes out when you are let in.
open-groups-open-group = Open group
open-groups-members = Open group · { $count ->
        [one] 1 member
       *[other] { $count } members
    }
open-groups-readers = Everybody in the organisation can join and read everything here. So can whoever can make accounts: administrators, the sign-in provider and whoever runs the server.
open-groups-readers-named = Everybody in { $organisation } can join and read everything here. So can whoever can make accounts: administrators, the sign-in provider and whoever runs the server.
open-groups-whole-history = This includes all earlier messages. If they should stay private, create a new group instead.
open-groups-switch = Open to all colleagues
open-groups-switch-on = They join by themselves, and read everything.
open-groups-switch-off = Off: only those who are added or invited get in.
open-groups-question = Open “{ $title }” to all colleagues?
open-groups-open = Open the group
open-groups-closed = The group is closed. Its members stay.
open-groups-announcement = I have opened this group. Every colleague can join it and read all its messages.
open-groups-leave = You get no further messages from “{ $name }”. While it is open, you can join again.{ $successor }
open-groups-earlier-hidden = Earlier messages are not shown to you.
open-groups-share = Also for present members
open-groups-share-question = Show older messages to all members?
open-groups-share-text = Those who have joined later can then read all that you can read here. This cannot be taken back. Whoever has started over with new keys is left out.
open-groups-share-verb = Show older messages
change-asked = { $by ->
        [me] You
       *[other] { $who }
    } asked to join
change-policy-open = { $by ->
        [me] You
       *[other] { $who }
    } changed the settings: the group is open to all colleagues
change-policy-history = { $by ->
        [me] You
       *[other] { $who }
    } changed the settings: new members see older messages
change-policy-shared = { $by ->
        [me] You
       *[other] { $who }
    } shared the older messages with the group
change-policy-closed = { $by ->
        [me] You
       *[other] { $who }
    } changed the settings: the group is no longer open to all colleagues
default-group-title = A group for everybody
default-group-offer = With a group for everybody, no new colleague starts with an empty list.
default-group-create = Create it
default-group-decline = No, thanks
default-group-text = All colleagues join it, now and in the future, and see its earlier messages. Whoever leaves stays out.
default-group-left-out = The group is full. { $count ->
        [one] 1 colleague is
       *[other] { $count } colleagues are
    } left out.
console-groups-about = The console sees titles and sizes, but no message of any group.
console-open-groups = Open groups
console-default-group = Default
console-no-default-group = No default group yet
console-create-default-group = Create one in the chats
console-make-default = Make default
console-make-default-question = Make “{ $title }” a default group?
console-make-default-text = Each new colleague joins it. The present ones stay as they are.
console-end-default = End default
console-end-default-question = End “{ $title }” as a default group?
console-end-default-text = New colleagues no longer join it by default. It stays open, and its members stay.
console-add-colleagues = Add all colleagues
console-add-colleagues-question = Add all present colleagues to “{ $title }”?
console-add-colleagues-text = They are let in as soon as a member is online. Whoever has left the group, or was removed, stays out.
console-colleagues-added = They are let in as soon as a member is online
console-group-room = { $count ->
        [0] This group is full. Further colleagues are left out.
        [one] This group has room for only 1 more.
       *[other] This group has room for only { $count } more.
    }
console-provider-makes-no-colleagues = People who sign in with { $provider } cannot join open groups, because anybody may have an account there. Limit the provider to a domain or a group, or set \`colleagues = true\` for it.
console-is-colleague = { $name } is a colleague, and can join and read every open group.
console-is-guest = { $name } is a guest, and gets into a group only when somebody adds or invites them.
console-make-guest = Make a guest
console-make-guest-question = Make { $name } a guest?
console-make-guest-text = { $name } no longer sees or joins open groups, but stays in those already joined.
console-make-colleague = Make a colleague
console-make-colleague-question = Make { $name } a colleague?
console-make-colleague-text = { $name } can then join every open group and read all its messages, and joins the default groups at the next visit.
console-audit-default-group = New default group
console-audit-no-default-group = End of a default group
console-audit-add-colleagues = Addition of all colleagues
console-audit-colleague = Change to colleague
console-audit-guest = Change to guest
api-not_open = This group is not open. One of its admins has to open it first.
api-too_many_defaults = There are at most 16 default groups. End one first.
api-no_colleague = Only colleagues see the open groups. An administrator can make you one.
console-invite-as-guests = Invite as guests
console-invite-as-guests-hint = Guests join no default group, and cannot join open groups by themselves.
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
poll-new = New poll
poll-question = Question
poll-options = Options
poll-option = Option { $number }
poll-twins = Two options are the same.
poll-multiple = Allow several answers
poll-hint = Everybody in this chat sees who has voted for what. A poll cannot be edited.
poll-send = Send poll
poll-label = Poll: { $question }
poll-choose-one = Choose one
poll-choose-several = Choose one or more
poll-votes = { $count ->
    [one] 1 vote
   *[other] { $count } votes
}
poll-no-votes = No votes yet
poll-people = { $count ->
    [one] 1 person has voted
   *[other] { $count } people have voted
}
poll-voters = Votes
poll-vote-added = You have voted
poll-vote-removed = Your vote is taken back
error-invalid_poll = A poll needs a question and 2 to 8 different options, each in one line.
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&(ze=On(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var ea="iris.language";function ta(){try{let t=localStorage.getItem(ea);return t===null||t==="system"?"system":Ut([t])}catch{return"system"}}function Vr(){let t=ta();return t==="system"?Ut(navigator.languages):t}await Xr(Vr());document.documentElement.lang=ct();var P,Zr,Cn,Ae,Tn,Ht,Qr,Wt,eo,In,Mn,na,ut=Symbol.for("pv"),Kt={},qt=[],ra=/^m(i|n|o|s|text|space)$/,to=Array.isArray,Rn=qt.slice,Ce=Object.assign;function Me(t){t&&t.parentNode&&t.remove()}function no(t,e,n){var o,i,a,c={},l=arguments.length;for(a in e)a=="key"?o=e[a]:a=="ref"&&typeof t!="function"?i=e[a]:c[a]=e[a];return l>2&&(c.children=l>3?Rn.call(arguments,2):n),lt(t,c,o,i,null)}function lt(t,e,n,o,i){var a={type:t,props:e,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:ut,__v:i||++Zr,__i:-1,__u:0};return!i&&P.vnode&&P.vnode(a),a}function w(t){return t.children}function Xe(t,e){this.props=t,this.context=e,this.__g=0}function Ie(t,e){if(e!=null){for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;if(typeof t.type!="function"||t.props.__P)return null}return t.__&&Ie(t.__,t.__i+1)}function Yr(t){(8&t.__g||(t.__g|=8,Ae.push(t),Ht++))&&Tn==P.debounceRendering||((Tn=P.debounceRendering)||queueMicrotask)(ro)}function ro(){try{for(var t,e,n,o,i,a,c,l=1;Ae.length;)if(P.__k&&P.__k(),Ae.length>l&&Ae.sort(Qr),t=Ae.shift(),l=Ae.length,t&&8&t.__g&&(i=t.__P)&&(o=(e=t.__v).__e,a=[],c=[],(n=Ce({constructor:ut},e)).__v=e.__v+1,P.vnode&&P.vnode(n),Nn(i,n,e,t.__n,i.namespaceURI,32&e.__u?[o]:null,a,o||Ie(e),32&e.__u,c),n.__v=e.__v,n.__.__k[n.__i]=n,ao(a,n,c),e.__=e.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e=u.__e)})}finally{(Ht=Ae.length)&&(Tn||queueMicrotask)(ro)}}function oo(t,e,n,o,i,a,c,l,u,f,d){var h,g,m,b,S,_,T,E=o.__k||qt;for(to(e)||(e=[e]),u=oa(n,e,E,u,_=e.length),h=0;h<_;h++)(m=n.__k[h])!=null&&(g=~m.__i&&E[m.__i]||Kt,m.__i=h,T=Nn(t,m,g,i,a,c,l,u,f,d),b=m.__e,(g.ref!=m.ref||8&g.__u)&&(g.ref&&Dn(g.ref,null,m,g),m.ref&&d.push(m.ref,m.__c||b,m)),S=S||b,!(4&m.__u)||m.__v&&u&&u==g.__e&&typeof m.type=="function"?typeof m.type=="function"&&T!==void 0?u=T:b&&(u=b.nextSibling):u=so(m,u,t,!g.__v),g.__&&(g.__=g.__e=null),m.__u&=-21);return n.__e=S,u}function oa(t,e,n,o,i){var a,c,l,u,f,d,h,g,m,b=n.length,S=b,_=0,T=0,E=t.__k=Array(i);for(a=0;a<i;a++)(c=e[a])!=null&&typeof c!="boolean"&&typeof c!="function"?(typeof c!="object"||c.constructor===String?c=E[a]=lt(null,c):to(c)?c=E[a]=lt(w,{children:c}):c.constructor===ut&&c.__b?c=E[a]=lt(c.type,c.props,c.key,c.ref,c.__v):E[a]=c,u=a+_,c.__=t,c.__b=t.__b+1,l=null,~(f=c.__i=sa(c,n,u,S))&&(S--,(l=n[f])&&(l.__u|=2)),l&&l.__v?(c.__u|=16,f==u-1?_--:f==u+1?_++:f!=u&&(f>u?_--:_++,T=1)):(~f||(i>b?_--:i<b&&_++),typeof c.type!="function"&&(c.__u|=4))):E[a]=null;if(T){for(d=[],h=[],a=0;a<i;a++)if((c=E[a])&&16&c.__u){for(_=0,g=d.length;_<g;)d[m=_+g>>1]<c.__i?_=m+1:g=m;d[_]=c.__i,h[a]=_+1}for(_=d.length;a--;)h[a]&&(h[a]==_?_--:E[a].__u|=4)}if(S)for(a=0;a<b;a++)!(l=n[a])||2&l.__u||(l.__e==o&&(o=Ie(l)),Ln(l,l));return o}function so(t,e,n,o){var i,a,c,l,u;if(typeof t.type=="function"){if(t.props.__P)return e;if(i=t.__k)for(a=0;a<i.length;a++)(c=i[a])&&(c.__=t,e=so(c,e,n,!1));return e}for(e&&!e.parentNode&&(e=Ie(t))&&!e.parentNode&&(e=null),l=t.__e,u=e;u&&u.nodeType==8;)u=u.nextSibling;for(l!=u&&(!o&&n.moveBefore&&l.parentNode?n.moveBefore(l,e):n.insertBefore(l,e||null)),e=l;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function sa(t,e,n,o){var i,a=t.key,c=t.type,l=e[n],u=l&&!(2&l.__u);if(l===null&&a==null||u&&a==l.key&&c==l.type)return n;if(o>(u?1:0)){for(i=n-1;i>=0;i--)if((l=e[i])&&!(2&l.__u)&&a==l.key&&c==l.type)return i;for(i=n+1;i<e.length;i++)if((l=e[i])&&!(2&l.__u)&&a==l.key&&c==l.type)return i}return-1}function Jr(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function Bt(t,e,n,o,i){var a,c;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof o=="string"&&(t.style.cssText=o=""),o)for(e in o)n&&e in n||Jr(t.style,e);if(n)for(e in n)o&&n[e]===o[e]||Jr(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),(t.__e||(t.__e={}))[e]=n,n&&typeof o=="function"||(c=Mn[e]||(Mn[e]=ia(e)),(t.__a||(t.__a={}))[e]=In,a=e!=(e=e.replace(eo,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,c,a):t.removeEventListener(e,c,a));else{if(i=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function ia(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[Wt]==null)e[Wt]=In++;else if(e[Wt]<this.__a[t])return;return n(P.event?P.event(e):e)}}}function Nn(t,e,n,o,i,a,c,l,u,f){var d,h,g,m,b,S,_,T,E,F,L,rt,ot,qe,he,y,v,A,V=e.type;if(e.constructor!==ut)return null;128&n.__u&&(u=32&n.__u,d=n.__c.__z)&&(e.__u|=u,h=a=[],d.nodeType==8?l=$t(d,a):a.push(d),l=a[0]||l),(d=P.__b)&&d(e);e:if(typeof V=="function"){g=c.length;try{if(T=e.props,E=(d=V.prototype)&&d.render,F=(d=V.contextType)&&o[d.__c],L=d?F?F.props.value:d.__:o,(m=n.__c)?(e.__c=m,2&m.__g&&(m.__g|=1)):(E?e.__c=m=new V(T,L):(e.__c=m=new Xe(T,L),m.constructor=V,m.render=ca),F&&F.sub(m),m.state||(m.state={}),m.__n=o,m.__g|=8,m.__h=[],m.__k=[]),E&&(m.__s||(m.__s=m.state),V.getDerivedStateFromProps&&(m.__s==m.state&&(m.__s=Ce({},m.__s)),Ce(m.__s,V.getDerivedStateFromProps(T,m.__s)))),b=m.props,S=m.state,m.__v=e,n.__c){if(T!==b&&E&&!V.getDerivedStateFromProps&&m.componentWillReceiveProps&&m.componentWillReceiveProps(T,L),e.__v==n.__v&&!(8&m.__g)||!(4&m.__g)&&m.shouldComponentUpdate&&m.shouldComponentUpdate(T,m.__s,L)===!1){e.__v!=n.__v&&(m.props=T,m.state=m.__s,m.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(X){X&&(X.__=e)}),qt.push.apply(m.__h,m.__k),m.__k=[],m.__h.length&&c.push(m),l=Ie(n);break e}m.componentWillUpdate&&m.componentWillUpdate(T,m.__s,L),E&&m.componentDidUpdate&&m.__h.push(function(){m.componentDidUpdate(b,S,_)})}else E&&!V.getDerivedStateFromProps&&m.componentWillMount&&m.componentWillMount(),E&&m.componentDidMount&&m.__h.push(m.componentDidMount);m.context=L,m.props=T,m.__P=t,m.__g&=-5,rt=P.__r,ot=E?1:25;do m.__g&=-9,rt&&rt(e),d=m.render(m.props,m.state=m.__s,m.context);while(8&m.__g&&--ot);E&&(qt.push.apply(m.__h,m.__k),m.__k=[]),m.state=m.__s,m.getChildContext&&(o=Ce({},o,m.getChildContext())),E&&n.__c&&m.getSnapshotBeforeUpdate&&(_=m.getSnapshotBeforeUpdate(b,S)),qe=d&&d.type===w&&d.key==null?d.props.children:d,T.__P&&(d=l,i=(t=T.__P).namespaceURI,u=a=null,n.props&&n.props.__P!=t&&(n.__k.some(function(X){X&&Ln(X,X)}),n.__k=null),l=n.__k&&Ie(n,0)),l=oo(t,qe,e,n,o,i,a,c,l,u,f),T.__P&&(e.__e=null,l=d),e.__u&=-161,h&&h.some(Me),m.__h.length&&c.push(m),1&m.__g&&(m.__g&=-4)}catch(X){if(c.length=g,e.__v=null,u||a)if(X&&X.then){if(e.__u|=128|u,a){for(~(v=a.indexOf(l||void 0))||(v=a.length);(A=a[v-1])&&A.nodeType==8;)v--;for(;v<a.length;v++)if(A=a[v])if(a[v]=null,he){if(A==y)break}else{if(A.nodeType!=8)break;A.data.startsWith("$s")&&(y=$t(he=A))}}if(!he){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;he=l}(d=$t(he=e.__c.__z||(e.__c.__z=he)))?(e.__e=he,l=d):e.__e=l,l=l&&l.nextSibling}else a&&a.some(Me);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),e.__k.some(function(re){re&&(re.__=e)}),X&&X.then||io(e),(d=n.__c)&&d.__v!=e&&((e.__c=d).__v=e),P.__e(X,e,n)}}else l=e.__e=aa(n.__e,e,n,o,i,a,c,u,f,t);return(d=P.diffed)&&d(e),l}function $t(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function io(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(io))}function ao(t,e,n){for(var o=0;o<n.length;)Dn(n[o++],n[o++],n[o++]);P.__c&&P.__c(e,t),t.some(function(i){try{t=i.__h,i.__h=[],t.some(function(a){a.call(i)})}catch(a){P.__e(a,i.__v)}})}function aa(t,e,n,o,i,a,c,l,u,f){var d,h,g,m,b,S,_,T,E=n.props||Kt,F=e.props,L=e.type;if(L=="svg"?i="http://www.w3.org/2000/svg":L=="math"?i="http://www.w3.org/1998/Math/MathML":i||(i="http://www.w3.org/1999/xhtml"),a){for(d=0;d<a.length;d++)if((b=a[d])&&(L?b.localName==L:b.nodeType==3)){t=b,a[d]=null;break}}if(!t){if(T=f.ownerDocument||document,!L)return T.createTextNode(F);t=T.createElementNS(i,L,F.is?F:f),l&&(P.__m&&P.__m(e,a),l=!1),a=null}if(L){if(f=L=="template"&&t.content||t,a=L=="textarea"&&F.defaultValue!=null?null:a&&Rn.call(f.childNodes),!l&&a)for(E={},d=0;d<t.attributes.length;d++)E[(b=t.attributes[d]).name]=b.value;for(d in E)b=E[d],d=="dangerouslySetInnerHTML"?g=b:d=="children"||d in F||d=="value"&&"defaultValue"in F||d=="checked"&&"defaultChecked"in F||Bt(t,d,null,b,i);for(d in F)b=F[d],d=="children"?m=b:d=="dangerouslySetInnerHTML"?h=b:d=="value"?S=b:d=="checked"?_=b:l&&typeof b!="function"||E[d]===b||Bt(t,d,b,E[d],i);h?(l||g&&(h.__html==g.__html||h.__html==t.innerHTML)||(t.innerHTML=h.__html),e.__k=[]):(g&&(t.textContent=""),(L=="foreignObject"||i=="http://www.w3.org/1998/Math/MathML"&&ra.test(L))&&(i="http://www.w3.org/1999/xhtml"),oo(f,m,e,n,o,i,a,c,a?a[0]:n.__k&&Ie(n,0),l,u),a&&a.some(Me)),l&&L!="textarea"||(d="value",L=="progress"&&S==null?t.removeAttribute(d):S==null||S===t[d]&&(L!="progress"||S)||Bt(t,d,S,E[d],i),d="checked",_!=null&&_!=t[d]&&Bt(t,d,_,E[d],i))}else E===F||l&&t.data==F||(t.data=F);return t}function Dn(t,e,n,o){try{typeof t=="function"?e?e.__x=t(e)||1:o&&(o=o.__c||o.__e)&&(e=o.__x)&&(o.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(i){P.__e(i,n)}}function Ln(t,e,n){var o,i,a,c;if(P.unmount&&P.unmount(t),!(o=t.ref)||o.current&&o.current!=t.__e||Dn(o,null,e,t),o=t.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(l){P.__e(l,e)}o.__P=o.__n=null}if(o=t.__k)for(c=0;c<o.length;c++)o[c]&&Ln(o[c],e,typeof t.type!="function"||n&&!t.props.__P);n||((o=t.__c)&&(o=o.__z)&&(i=$t(o,a=[]))&&(o==t.__e&&a.some(Me),Me(i),Me(o)),Me(t.__e)),t.__e=t.__c=t.__=null}function ca(t,e,n){return this.constructor(t,n)}function co(t,e){var n,o,i,a;P.__&&P.__(t,e),e.nodeType==9&&(e=e.documentElement),o=(n=t&&32&t.__u)?null:e.__k,e.__k=lt(w,{children:[t]}),i=[],a=[],Nn(e,e.__k,o||Kt,Kt,e.namespaceURI,o?null:e.firstChild?Rn.call(e.childNodes):null,i,o?o.__e:e.firstChild,n,a),ao(i,e.__k,a),e.__k.props.children=null}P={__e:function(t,e,n,o){for(var i,a,c;e=e.__;)if((i=e.__c)&&(e=i.__v)&&!(1&i.__g)){i.__g|=4;try{if((c=(a=i.constructor)&&a.getDerivedStateFromError)&&i.setState(a.getDerivedStateFromError(t)),i.componentDidCatch&&(i.componentDidCatch(t,o||{}),c=1),c&&8&i.__g)return void(i.__g|=2)}catch(l){t=l}}throw Ht=0,t}},Zr=0,Cn=function(t){return t!=null&&t.constructor===ut},Xe.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=Ce({},this.state)),typeof t=="function"&&(t=t(Ce({},n),this.props)),t&&(Ce(n,t),this.__v&&(e&&this.__k.push(e),Yr(this)))},Xe.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),Yr(this))},Xe.prototype.render=w,Ae=[],Ht=0,Qr=function(t,e){return t.__v.__b-e.__v.__b},Wt=Symbol(),eo=/(PointerCapture)$|Capture$/i,In=0,Mn={},na=0;var yo,se,lo,jn=Object.is,Gt=0,bo=[],zt=[],Y=P,uo=Y.__r,fo=Y.diffed,mo=Y.__c,po=Y.unmount;function Un(t){var e=yo++;Y.__h&&Y.__h(se,e,Gt||t),Gt=0;var n=se.__H||(se.__H={__:[],__h:[]});return n.__[e]||(n.__[e]={})}function k(t){return Gt=1,la(_o,t)}function la(t,e,n){var o,i=Un(2);return i.t=t,i.__c||(i.__=[n?n(e):_o(void 0,e),function(a){var c=(i.__N||i.__)[0],l=i.t(c,a);jn(c,l)||(i.__N=[l,i.__[1]],i.__c.setState({}))}],i.__c=se,se.__f||(se.__f=!0,se.shouldComponentUpdate=(o=se.shouldComponentUpdate,function(a,c,l){var u=this.__H;if(!u)return!0;var f=!1,d=this.props!=a;if(u.__.some(function(g){g.__N&&(f=!0,jn(g.__[0],g.__N[0])||(d=!0))}),o){var h=o.call(this,a,c,l);return f?h||d:h}return!f||d}))),i.__}function W(t,e){var n=Un(3);!Y.__s&&wo(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,se.__H.__h.push(n))}function ve(t){return Gt=5,Xt(function(){return{current:t}},[])}function Xt(t,e){var n=Un(7);return wo(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function vo(t){for(var e,n=[],o=function(){try{dt(e)}catch(i){t?Y.__e(i,{__:(e=e.__P)&&e.__v}):(e.__c=function(){throw i},n.push(e))}};e=zt.shift();)o();zt=n}function ua(){var t;do for(vo(1);t=bo.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(dt),e.__h.some(Fn),e.__h=[]}catch(n){e.__h=[],Y.__e(n,t.__v)}}while(zt.length)}Y.__k=vo,Y.__r=function(t){uo&&uo(t);var e=t.__c,n=e.__H;n&&(se==e?e.__h=[]:(n.__h.some(dt),n.__h.some(Fn)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),se=e,yo=0},Y.diffed=function(t){fo&&fo(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&go(bo.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),se=null},Y.__c=function(t,e){e.some(function(n){try{n.__h.some(dt),n.__h=n.__h.filter(function(o){return!o.__||Fn(o)})}catch(o){n.__h=[function(){throw o}]}}),mo&&mo(t,e)},Y.unmount=function(t){po&&po(t);var e,n,o=t.__c;o&&o.__H&&(o.__H.__.some(function(i){try{if(i.__P&&i.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}i.__P=n,go(zt.push(i))}else dt(i)}catch(a){e=a}}),o.__H=void 0,e&&Y.__e(e,o.__v))};var ho=typeof requestAnimationFrame=="function";function da(t){var e=function(){clearTimeout(n),ho&&cancelAnimationFrame(o),setTimeout(t)},n=setTimeout(e,35),o=ho&&requestAnimationFrame(e)}function go(t){t!=1&&lo==Y.requestAnimationFrame||((lo=Y.requestAnimationFrame)||da)(ua)}function dt(t){var e=t.__c;typeof e=="function"&&(t.__c=void 0,e())}function Fn(t){t.__c=t.__()}function wo(t,e){return!t||t.length!=e.length||e.some(function(n,o){return!jn(n,t[o])})}function _o(t,e){return typeof e=="function"?e(t):e}var fa=Symbol.for("preact-signals");function Zt(){if(we>1)we--;else{var t,e=!1;for((function(){var i=Yt;for(Yt=void 0;i!==void 0;){var a=i.S;if(a.v===i.v)for(var c=a.t;c!==void 0;c=c.x)c.i===i.i&&(c.i=a.i);i=i.o}})();mt!==void 0;){var n=mt;for(mt=void 0,Vt++;n!==void 0;){var o=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&So(n))try{n.c()}catch(i){e||(t=i,e=!0)}n=o}}if(Vt=0,we--,e)throw t}}function Wn(t){if(we>0)return t();Bn=++ma,we++;try{return t()}finally{Zt()}}var ft,j=void 0;function Re(t){var e=j,n=ft;j=void 0,ft=void 0;try{return t()}finally{j=e,ft=n}}var mt=void 0,we=0,Vt=0,ma=0,Bn=0,Yt=void 0,Jt=0;function ko(t){if(j!==void 0){var e=t.n;if(e===void 0||e.t!==j)return e={i:0,S:t,p:j.s,n:void 0,t:j,e:void 0,x:void 0,r:e},j.s!==void 0&&(j.s.n=e),j.s=e,t.n=e,32&j.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=j.s,e.n=void 0,j.s.n=e,j.s=e),e}}function z(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}z.prototype.brand=fa;z.prototype.h=function(){return!0};z.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:Re(function(){var o;(o=e.W)==null||o.call(e)}))};z.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,o=t.x;n!==void 0&&(n.x=o,t.e=void 0),o!==void 0&&(o.e=n,t.x=void 0),t===this.t&&(this.t=o,o===void 0&&Re(function(){var i;(i=e.Z)==null||i.call(e)}))}};z.prototype.subscribe=function(t){var e=this;return _e(function(){var n=e.value;Re(function(){return t(n)})},{name:"sub"})};z.prototype.valueOf=function(){return this.value};z.prototype.toString=function(){return this.value+""};z.prototype.toJSON=function(){return this.value};z.prototype.peek=function(){var t=this;return Re(function(){return t.value})};Object.defineProperty(z.prototype,"value",{get:function(){var t=ko(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(Vt>100)throw new Error("Cycle detected");(function(n){we!==0&&Vt===0&&n.l!==Bn&&(n.l=Bn,Yt={S:n,v:n.v,i:n.i,o:Yt})})(this),this.v=t,this.i++,Jt++,we++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Zt()}}}});function O(t,e){return new z(t,e)}function So(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function xo(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function Eo(t){for(var e=t.s,n=void 0;e!==void 0;){var o=e.p;e.i===-1?(e.S.U(e),o!==void 0&&(o.n=e.n),e.n!==void 0&&(e.n.p=o)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=o}t.s=n}function Ne(t,e){z.call(this,void 0,e),this.x=t,this.s=void 0,this.g=Jt-1,this.f=4}Ne.prototype=new z;Ne.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Jt))return!0;if(this.g=Jt,this.f|=1,this.i>0&&!So(this))return this.f&=-2,!0;var t=j;try{xo(this),j=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return j=t,Eo(this),this.f&=-2,!0};Ne.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}z.prototype.S.call(this,t)};Ne.prototype.U=function(t){if(this.t!==void 0&&(z.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};Ne.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Ne.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=ko(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function Qt(t,e){return new Ne(t,e)}function Po(t){var e=t.j;if(t.j=void 0,typeof e=="function"){we++;var n=j;j=void 0;try{e()}catch(o){throw t.x=void 0,t.f&=-2,t.f|=8,$n(t),o}finally{j=n,Zt()}}}function $n(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.s=void 0,Po(t)}function pa(t){if(j!==this)throw new Error("Out-of-order effect");Eo(this),j=t,this.f&=-2;try{8&this.f&&$n(this)}finally{Zt()}}function Ve(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,ft&&ft.push(this)}Ve.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};Ve.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,Po(this),xo(this),we++;var t=j;return j=this,pa.bind(this,t)};Ve.prototype.N=function(){2&this.f||(this.f|=2,this.u=mt,mt=this)};Ve.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||$n(this)};Ve.prototype.dispose=function(){this.d()};function _e(t,e){var n=new Ve(t,e);try{n.c()}catch(i){throw n.d(),i}var o=n.d.bind(n);return o[Symbol.dispose]=o,o}var Ao,tn,en,ga=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var Oo=[];_e(function(){Ao=this.N})();function De(t,e){P[t]=e.bind(null,P[t]||function(){})}function pt(t){if(en){var e=en;en=void 0,e()}en=t&&t.S()}function To(t){var e=this,n=t.data,o=ba(n);o.name="ReactiveDom",o.value=n;var i=Xt(function(){for(var l=e,u=e.__v;u=u.__;)if(u.__c){u.__c.__$f|=4;break}var f=Qt(function(){var m=o.value.value;return m===0?0:m===!0?"":m||""}),d=Qt(function(){return!Array.isArray(f.value)&&!Cn(f.value)}),h=_e(function(){if(this.N=Mo,d.value){var m=f.value;l.__v&&l.__v.__e&&l.__v.__e.nodeType===3&&(l.__v.__e.data=m)}}),g=e.__$u.d;return e.__$u.d=function(){h(),g.call(this)},[d,f]},[]),a=i[0],c=i[1];return a.value?c.peek():c.value}To.displayName="ReactiveTextNode";Object.defineProperties(z.prototype,{constructor:{configurable:!0,value:no(w,null).constructor},type:{configurable:!0,value:To},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});De("__b",function(t,e){if(pt(),tn=void 0,typeof e.type=="string"){var n,o=e.props;for(var i in o)if(i!=="children"){var a=o[i];a instanceof z&&(n||(e.__np=n={}),n[i]=a,o[i]=a.peek())}}t(e)});De("__r",function(t,e){if(t(e),e.type!==w){pt();var n,o=e.__c;o&&(o.__$f&=-2,(n=o.__$u)===void 0&&(o.__$u=n=(function(i,a){var c;return _e(function(){c=this},{name:a}),c.c=i,c})((function(i){return function(){var a;ga&&((a=this.y)==null||a.call(this)),i.__$f|=1,i.setState({})}})(o),typeof e.type=="function"?e.type.displayName||e.type.name:""))),tn=o,pt(n)}});De("__e",function(t,e,n,o){pt(),tn=void 0,t(e,n,o)});De("diffed",function(t,e){pt(),tn=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var o=e.__np,i=e.props,a=n.U;if(a)for(var c in a){var l=a[c];l===void 0||o&&c in o||(l.d(),a[c]=void 0)}if(o){a||(a={},n.U=a);for(var u in o){var f=a[u],d=o[u];f===void 0?(f=ya(n,u,d,i),a[u]=f):f.o(d,i)}}}t(e)});function ya(t,e,n,o){var i=e in t&&t.ownerSVGElement===void 0,a=O(n);return{o:function(c,l){a.value=c,o=l},d:_e(function(){this.N=Mo;var c=a.value.value;o[e]!==c&&(o[e]=c,i?t[e]=c:c!=null&&(c!==!1||e[4]==="-")?t.setAttribute(e,c):t.removeAttribute(e))})}}De("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var o=n.U;if(o){n.U=void 0;for(var i in o){var a=o[i];a&&a.d()}}}var c=e.__np;if(c){var l=e.props;for(var u in c)l[u]=c[u]}e.__np=void 0}else{var f=e.__c;if(f){f.__$f|=8;var d=f.__$u;d&&(f.__$u=void 0,d.d());var h=f.__$m;if(h){f.__$m=void 0;for(var g;g=h.pop();)g[Symbol.dispose]&&g[Symbol.dispose]()}}}t(e)});De("__k",function(t){return Re(t)});De("__h",function(t,e,n,o){o<3&&(e.__$f|=2),t(e,n,o)});Xe.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,o=n&&n.s!==void 0;for(var i in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var a=2&this.__$f;if(!(o||a||4&this.__$f)||1&this.__$f)return!0}else if(!(o||4&this.__$f)||3&this.__$f)return!0;for(var c in t)if(c!=="__source"&&t[c]!==this.props[c])return!0;for(var l in this.props)if(!(l in t))return!0;return!1};function ba(t,e){return Xt(function(){return O(t,e)},[])}var va=function(t){queueMicrotask(function(){queueMicrotask(t)})};function wa(){Wn(function(){for(var t;t=Oo.shift();)Ao.call(t)})}function Mo(){Oo.push(this)===1&&(P.requestAnimationFrame||va)(wa)}function Hn(t){return Pe(`error-${t}`)?s(`error-${t}`):s("error-unknown")}function _a(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function Co(t){let e=_a(t);return Pe(`error-${e}`)||console.error("iris:",t),Hn(e)}function Le(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var M=class extends Error{constructor(n,o,i={}){super(o);this.code=n;this.fields=i}code;fields};function Ye(t){return t instanceof M?t.message:Co(t)}var ka=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],Sa=["name","title","label","taken_by"],Io;async function $(t,e){let n="user"in e&&e.user===Io?.user?Io:void 0,o=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json",...n&&{Authorization:`Bearer ${await n.token()}`}},body:JSON.stringify({device:n?.device,...e}),referrerPolicy:"same-origin"}).catch(()=>{}),i=await o?.text().then(Ea).catch(()=>{});if(o?.ok&&i)return i;let a=i?.code??"unavailable";throw new M(a,xa(a,i?.detail),{...i})}function xa(t,e){return Pe(`api-${t}`)?s(`api-${t}`):ka.includes(t)||e===void 0?Hn(t):e}function Ea(t){return JSON.parse(t,(e,n)=>Sa.includes(e)&&typeof n=="string"?Le(n):n)}var Ro=6e4,No=O(0),md=O(0);function ht(){return No.value,Date.now()}function Do(){let t=()=>{No.value+=1},e=()=>{t(),setTimeout(e,Ro-Date.now()%Ro)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var Pa=50,Aa="iris-faces",Oa=1e3,Kn=new Map,nn=new Set,rn,qn=!1;function Lo(t){rn=t}function on(t){return Fo(t).address.value}function jo(t){for(let e of t?[Fo(t)]:Kn.values())Uo(e)}function Fo(t){let e=JSON.stringify(t),n=Kn.get(e);if(n)return n;let o={of:t,hash:null,address:O(void 0)};return Kn.set(e,o),Uo(o),o}function Uo(t){rn!==void 0&&(nn.add(t),qn||setTimeout(()=>{Ta()}),qn=!0)}async function Ta(){for(;nn.size>0;){let t=[...nn].slice(0,Pa);for(let e of t)nn.delete(e);try{let{hashes:e}=await $("pictures/list",{user:rn,of:t.map(({of:n})=>n)});for(let[n,o]of t.entries())await Ma(o,e[n]??null)}catch{}}qn=!1}async function Ma(t,e){if(e===""||e===t.hash)return;let n=e===null?void 0:await Ca(t.of,e),o=t.address.peek();t.hash=e,t.address.value=n&&URL.createObjectURL(n),o!==void 0&&URL.revokeObjectURL(o)}async function Ca(t,e){let n=await globalThis.caches?.open(Aa).catch(()=>{}),o=await n?.match(`/faces/${e}`);if(o)return o.blob();let i=await $("pictures/read",{user:rn,of:t});if(i.jpeg===null)return;let a=new Blob([Uint8Array.from(atob(i.jpeg),c=>c.charCodeAt(0))],{type:"image/jpeg"});return n&&Ia(n,`/faces/${i.hash}`,a).catch(()=>{}),a}async function Ia(t,e,n){await t.put(e,new Response(n));for(let o of(await t.keys()).slice(0,-Oa))await t.delete(o)}var Ra=50,Na=1e4,sn=new Map,gt=O(new Map),yt=new Set,Bo=O(new Set),Gn=O(new Set),zn=O(new Set),Vn,Da=!1,Xn=!1;function Wo(t,e=new Map,n=!0){Vn=t,Lo(t),Da=n,gt.value=e}function $o(t){let e=sn.get(t);if(e)return e;let n=O(gt.peek().get(t)??t);return sn.set(t,n),La(t),n}function La(t){Vn===void 0||yt.has(t)||(yt.add(t),setTimeout(()=>{Ho()}))}function de(t){return $o(t).value}async function Ho(){if(!Xn){Xn=!0;try{for(;yt.size>0;){let t=[...yt].slice(0,Ra),e=await $("users/profiles",{user:Vn,users:t});ja(e),Bo.value=new Set([...Bo.value,...t.filter(n=>!e.users.some(o=>o.user===n))]);for(let n of t)yt.delete(n)}}catch{setTimeout(()=>{Ho()},Na)}finally{Xn=!1}}}function ja({users:t}){let e=t.filter(({user:a,bot:c})=>c&&!zn.peek().has(a)).map(({user:a})=>a);e.length>0&&(zn.value=new Set([...zn.peek(),...e]));for(let{user:a,name:c}of t)sn.has(a)||sn.set(a,O(c)),$o(a).value=c;let n=t.filter(({user:a,name:c})=>gt.peek().get(a)!==c);n.length>0&&(gt.value=new Map([...gt.peek(),...n.map(({user:a,name:c})=>[a,c])]));let o=t.filter(a=>a.suspended!==Gn.peek().has(a.user));if(o.length===0)return;let i=[...Gn.peek()].filter(a=>!o.some(c=>c.user===a));Gn.value=new Set([...i,...o.filter(a=>a.suspended).map(({user:a})=>a)])}var bt=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return(je(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return je(n=>n.getItem(this.#e+e))??void 0}set(e,n){je(o=>o.setItem(this.#e+e,n))}delete(e){je(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function je(t){try{return t(localStorage)}catch{return}}function Ko(t){return`iris.converted:${t.toLowerCase()}`}function an(t){je(e=>e.setItem(Ko(t),"true"))}function qo(t){return je(e=>e.getItem(Ko(t)))==="true"}var Fa;function Go(t){Fa?.(t)}var zo="reauthentication_required",be=O(void 0),Yn;async function cn(t){let e=await $("account",{user:t});return e.password&&e.password_is_derived&&an(t),e}async function Je(t,e,n={}){let o=()=>$(e,{...n,user:t});try{return await o()}catch(i){if(!(i instanceof M)||i.code!==zo)throw i;return await Ua(t),o()}}function Ua(t){return Yn??=Wa(t).finally(()=>Yn=void 0),Yn}async function Ba(t,e,n){let o=n??await cn(t);be.value?.answer("closed");let i=await new Promise(a=>{let c=l=>{be.value?.answer===c&&(be.value=void 0),a(l)};be.value={...e,user:t,account:o,answer:c}});if(i==="closed")throw new M(zo,s("reauthentication-needs-password-or-passkey"));return typeof i=="string"?void 0:i}async function Wa(t){let e=await cn(t),n=e.fresh_for_s>0?void 0:await Ba(t,{},e);n&&Go(n)}var $a=Symbol.for("pv"),Ha=0;function r(t,e,n,o,i,a){e||(e={});var c,l,u=e;if("ref"in u&&typeof t!="function")for(l in u={},e)l=="ref"?c=e[l]:u[l]=e[l];var f={type:t,props:u,key:n,ref:c,__k:null,__:null,__b:0,__e:null,__c:null,constructor:$a,__v:--Ha,__i:-1,__u:0};return(i||a)&&(f.__source=i,f.__self=a),P.vnode&&P.vnode(f),f}var Ka={attach:r("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:r("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),poll:r("path",{d:"M5 20v-8m7 8V4m7 16V9"}),picture:r("path",{d:"M5 4h14a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1H5a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1Zm-1 12 4.500-4.500L17 20m-3.500-3.500L16 14l4 4M15 9h.01"}),bubble:r("path",{d:"M20 12a8 8 0 0 1-11.700 7.100L4 20l.9-4.300A8 8 0 1 1 20 12Z"}),microphone:r("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:r("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:r("path",{d:"M9 6v12m6-12v12"}),globe:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM3 12h18M12 3c2.4 2.5 3.6 5.5 3.6 9s-1.2 6.5-3.6 9c-2.4-2.5-3.6-5.5-3.6-9S9.6 5.5 12 3Z"}),search:r("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:r("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:r("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:r("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:r("path",{d:"M18 6 6 18M6 6l12 12"}),down:r("path",{d:"m6 9 6 6 6-6"}),info:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:r("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:r("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:r("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:r("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),note:r("path",{d:"M7 4h10v16l-5-3.500L7 20z"}),unread:r("path",{d:"M20 12a8 8 0 0 1-11.700 7.100L4 20l.9-4.300A8 8 0 0 1 12 4M18.500 3a2.500 2.500 0 1 0 0 5 2.500 2.500 0 0 0 0-5z"}),at:r("path",{d:"M15.500 12a3.500 3.500 0 1 1-7 0 3.500 3.500 0 0 1 7 0v1.500a2.500 2.500 0 0 0 5 0V12a8.500 8.500 0 1 0-3.400 6.800"}),mute:r("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:r("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:r("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:r("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:r("path",{d:"M12 5v14M5 12h14"}),minus:r("path",{d:"M5 12h14"}),check:r("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:r("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:r("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:r("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:r("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:r("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:r("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:r("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:r("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:r("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:r("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:r("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:r("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:r("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:r("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:r("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:r("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:r("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:r("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:r("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:r("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function C({name:t,size:e=20}){return r("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:Ka[t]})}function Jn({size:t=28}){return r("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[r("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),r("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),r("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),r("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function ln(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function Ze(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var Bd=s("names-names-1-64-letters");var Ga={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function Xo(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function Vo(t=[]){let e={challenge:await Va(),allowCredentials:t.map(Ya),userVerification:"required",extensions:Ga},{id:n,response:o,prf:i}=await za(navigator.credentials.get({publicKey:e})),a={id:n,client_data:Ze(o.clientDataJSON),authenticator_data:Ze(o.authenticatorData),signature:Ze(o.signature)},c=new Uint8Array(i?.results?.first??new ArrayBuffer(0)),l={credential:n,wrappingKey:c.length===32?Ze(c):void 0};return{handle:Ze(o.userHandle),passkey:a,proof:l}}async function za(t){let e=await t.catch(()=>null);if(!e)throw new M("no_passkey",s("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:Xa(e)}}function Xa(t){try{return t.getClientExtensionResults().prf}catch{return}}async function Va(){return ln((await $("passkey-challenge",{})).challenge)}function Ya(t){return{type:"public-key",id:ln(t)}}function Zn(t,e){let n=new Worker(t,{type:"module"});return new Promise((o,i)=>{n.onmessage=({data:a})=>o(a),n.onerror=a=>{a.preventDefault(),i(new M("no_derivation",s("password-browser-could-not-check")))},n.postMessage(e)}).finally(()=>n.terminate())}async function Yo(t,e,n,o){let{salt:i,name_salt:a}=await $("password-salt",{user:t}),c=await Za({user:t,typed:e,nameSalt:a,isUnsaltedWanted:!0,oldSalt:n&&!qo(t)?i:void 0}),{oldHashProofs:l}=c,u=g=>(an(t),g),f={sign_in_secret:c.unsalted?.signInSecret,salted_secret:c.salted?.signInSecret,old_hash_proof:l?.client},{wrap:d,salted:h}=await o(f).then(u,g=>{if(!(g instanceof M)||g.code!=="old_password")throw g;if(!l||g.fields.old_hash_proof!==l.server)throw new M("wrong_password",s("password-user-name-or-password"));return o({password:e})});return{...Ja(c,h?a:void 0),wrap:d}}function Ja({salted:t,unsalted:e},n){let o=n===void 0?e:t;if(!o)throw new M("no_derivation",s("password-browser-could-not-check"));let{signInSecret:i,wrappingKey:a}=o;return{credential:"",wrappingKey:a,fields:n===void 0?{sign_in_secret:i}:{salted_secret:i,name_salt:n}}}function Za(t){return Zn(new URL("password.js",import.meta.url),t)}var ff=new TextEncoder().encode("0123456789abcdef");var St=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Zo.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_exporter_free(e,0)}constructor(e){let n=Q(e,p.__wbindgen_malloc,p.__wbindgen_realloc),o=I,i=p.exporter_new(n,o);if(i[2])throw te(i[1]);return this.__wbg_ptr=i[0],Zo.register(this,this.__wbg_ptr,this),this}step(e,n){let o,i;try{let l,u,f,d;try{l=Q(e,p.__wbindgen_malloc,p.__wbindgen_realloc),u=I,f=ke(n,p.__wbindgen_malloc),d=I}catch(g){throw f&&p.__wbindgen_free(f,d*1,1),l&&p.__wbindgen_free(l,u*1,1),g}let h=p.exporter_step(this.__wbg_ptr,l,u,f,d);var a=h[0],c=h[1];if(h[3])throw a=0,c=0,te(h[2]);return o=a,i=c,fe(a,c)}finally{p.__wbindgen_free(o,i,1)}}takeBytes(){let e=p.exporter_takeBytes(this.__wbg_ptr);var n=dn(e[0],e[1]).slice();return p.__wbindgen_free(e[0],e[1]*1,1),n}};Symbol.dispose&&(St.prototype[Symbol.dispose]=St.prototype.free);var xt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Qo.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_machine_free(e,0)}addEntropy(e){let n=ke(e,p.__wbindgen_malloc),o=I,i=p.machine_addEntropy(this.__wbg_ptr,n,o);if(i[1])throw te(i[0])}command(e,n,o){let i,a;try{let c=+n,l=+o,u=Q(e,p.__wbindgen_malloc,p.__wbindgen_realloc),f=I,d=p.machine_command(this.__wbg_ptr,u,f,c,l);return i=d[0],a=d[1],fe(d[0],d[1])}finally{p.__wbindgen_free(i,a,1)}}connected(e,n,o){let i=+n,a=+o,c=Q(e,p.__wbindgen_malloc,p.__wbindgen_realloc),l=I;p.machine_connected(this.__wbg_ptr,c,l,i,a)}deadline(){let e=p.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){p.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){p.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=Q(e,p.__wbindgen_malloc,p.__wbindgen_realloc),o=I,i=p.machine_handled(this.__wbg_ptr,n,o);if(i[1])throw te(i[0])}isIdle(){return p.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return p.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return p.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let o=p.machine_losses(this.__wbg_ptr);return e=o[0],n=o[1],fe(o[0],o[1])}finally{p.__wbindgen_free(e,n,1)}}constructor(e,n,o,i,a,c){let l=BigInt.asIntN(64,i),u,f,d,h,g,m,b,S,_,T;try{u=Q(e,p.__wbindgen_malloc,p.__wbindgen_realloc),f=I,d=Q(n,p.__wbindgen_malloc,p.__wbindgen_realloc),h=I,g=Q(o,p.__wbindgen_malloc,p.__wbindgen_realloc),m=I,b=tc(a)?0:Q(a,p.__wbindgen_malloc,p.__wbindgen_realloc),S=I,_=ke(c,p.__wbindgen_malloc),T=I}catch(F){throw _&&p.__wbindgen_free(_,T*1,1),b&&p.__wbindgen_free(b,S*1,1),g&&p.__wbindgen_free(g,m*1,1),d&&p.__wbindgen_free(d,h*1,1),u&&p.__wbindgen_free(u,f*1,1),F}let E=p.machine_new(u,f,d,h,g,m,l,b,S,_,T);if(E[2])throw te(E[1]);return this.__wbg_ptr=E[0],Qo.register(this,this.__wbg_ptr,this),this}probe(e,n){p.machine_probe(this.__wbg_ptr,e,n)}received(e,n,o){let i=+n,a=+o,c=ke(e,p.__wbindgen_malloc),l=I;p.machine_received(this.__wbg_ptr,c,l,i,a)}stored(e,n,o,i,a){let c=+e,l,u,f,d,h,g,m,b;try{l=nc(n,p.__wbindgen_malloc),u=I,f=Q(o,p.__wbindgen_malloc,p.__wbindgen_realloc),d=I,h=ke(i,p.__wbindgen_malloc),g=I,m=Q(a,p.__wbindgen_malloc,p.__wbindgen_realloc),b=I}catch(_){throw m&&p.__wbindgen_free(m,b*1,1),h&&p.__wbindgen_free(h,g*1,1),f&&p.__wbindgen_free(f,d*1,1),l&&p.__wbindgen_free(l,u*8,8),_}let S=p.machine_stored(this.__wbg_ptr,c,l,u,f,d,h,g,m,b);if(S[1])throw te(S[0])}transmit(){let e=p.machine_transmit(this.__wbg_ptr);var n=dn(e[0],e[1]).slice();return p.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let o,i;try{let a=p.machine_turn(this.__wbg_ptr,e,n);return o=a[0],i=a[1],fe(a[0],a[1])}finally{p.__wbindgen_free(o,i,1)}}unsettled(){return p.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(xt.prototype[Symbol.dispose]=xt.prototype.free);var Et=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,es.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_opener_free(e,0)}finish(){let e=p.opener_finish(this.__wbg_ptr);if(e[1])throw te(e[0])}constructor(e){let n=Q(e,p.__wbindgen_malloc,p.__wbindgen_realloc),o=I,i=p.opener_new(n,o);if(i[2])throw te(i[1]);return this.__wbg_ptr=i[0],es.register(this,this.__wbg_ptr,this),this}open(e){let n=ke(e,p.__wbindgen_malloc),o=I,i=p.opener_open(this.__wbg_ptr,n,o);if(i[3])throw te(i[2]);var a=dn(i[0],i[1]).slice();return p.__wbindgen_free(i[0],i[1]*1,1),a}parts(){return p.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(Et.prototype[Symbol.dispose]=Et.prototype.free);var Pt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,ts.unregister(this),e}free(){let e=this.__destroy_into_raw();p.__wbg_sealer_free(e,0)}finish(e,n){let o,i;try{let l,u,f,d;try{l=Q(e,p.__wbindgen_malloc,p.__wbindgen_realloc),u=I,f=Q(n,p.__wbindgen_malloc,p.__wbindgen_realloc),d=I}catch(g){throw f&&p.__wbindgen_free(f,d*1,1),l&&p.__wbindgen_free(l,u*1,1),g}let h=p.sealer_finish(this.__wbg_ptr,l,u,f,d);var a=h[0],c=h[1];if(h[3])throw a=0,c=0,te(h[2]);return o=a,i=c,fe(a,c)}finally{p.__wbindgen_free(o,i,1)}}id(){let e,n;try{let a=p.sealer_id(this.__wbg_ptr);var o=a[0],i=a[1];if(a[3])throw o=0,i=0,te(a[2]);return e=o,n=i,fe(o,i)}finally{p.__wbindgen_free(e,n,1)}}constructor(e,n){let o=+n,i=ke(e,p.__wbindgen_malloc),a=I,c=p.sealer_new(i,a,o);if(c[2])throw te(c[1]);return this.__wbg_ptr=c[0],ts.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=p.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=ke(e,p.__wbindgen_malloc),o=I,i=p.sealer_seal(this.__wbg_ptr,n,o);if(i[3])throw te(i[2]);var a=dn(i[0],i[1]).slice();return p.__wbindgen_free(i[0],i[1]*1,1),a}};Symbol.dispose&&(Pt.prototype[Symbol.dispose]=Pt.prototype.free);function rs(t){let e,n;try{let a=ke(t,p.__wbindgen_malloc),c=I,l=p.createInvitation(a,c);var o=l[0],i=l[1];if(l[3])throw o=0,i=0,te(l[2]);return e=o,n=i,fe(o,i)}finally{p.__wbindgen_free(e,n,1)}}function Qa(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_5fdf39e2e70b75b3:function(e,n){throw new Error(fe(e,n))},__wbg_call_c84ca2ed0cdfeda3:function(e,n,o,i,a){let c=String.prototype.normalize.call(fe(n,o),fe(i,a)),l=Q(c,p.__wbindgen_malloc,p.__wbindgen_realloc),u=I;ns().setInt32((e>>>0)+4,u,!0),ns().setInt32((e>>>0)+0,l,!0)},__wbindgen_generic_0000000000000001:function(e,n){return fe(e,n)},__wbindgen_init_externref_table:function(){let e=p.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var Zo=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_exporter_free(t,1)),Qo=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_machine_free(t,1)),es=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_opener_free(t,1)),ts=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>p.__wbg_sealer_free(t,1));function dn(t,e){return t=t>>>0,Be().subarray(t/1,t/1+e)}var Ue=null;function ns(){return(Ue===null||Ue.buffer.detached===!0||Ue.buffer.detached===void 0&&Ue.buffer!==p.memory.buffer)&&(Ue=new DataView(p.memory.buffer)),Ue}var wt=null;function ec(){return(wt===null||wt.byteLength===0)&&(wt=new Float64Array(p.memory.buffer)),wt}function fe(t,e){if(t=t>>>0,e<=12){let n=Be(),o=t+e,i="",a=t;for(;a+4<=o;a+=4){let c=n[a],l=n[a+1],u=n[a+2],f=n[a+3];if((c|l|u|f)>127)break;i+=String.fromCharCode(c,l,u,f)}for(;a<o&&!(n[a]>127);a++)i+=String.fromCharCode(n[a]);if(a===o)return i}return oc(Be().subarray(t,t+e))}var _t=null;function Be(){return(_t===null||_t.byteLength===0)&&(_t=new Uint8Array(p.memory.buffer)),_t}function tc(t){return t==null}function ke(t,e){let n=e(t.length*1,1)>>>0;return Be().set(t,n/1),I=t.length,n}function nc(t,e){let n=e(t.length*8,8)>>>0;return ec().set(t,n/8),I=t.length,n}function Q(t,e,n){if(n===void 0){let l=kt.encode(t),u=e(l.length,1)>>>0;return Be().subarray(u,u+l.length).set(l),I=l.length,u}let o=t.length,i=e(o,1)>>>0,a=Be(),c=0;for(;c<o;c++){let l=t.charCodeAt(c);if(l>127)break;a[i+c]=l}if(c!==o){c!==0&&(t=t.slice(c)),i=n(i,o,o=c+t.length*3,1)>>>0;let l=Be().subarray(i+c,i+o),u=kt.encodeInto(t,l);c+=u.written,i=n(i,o,c,1)>>>0}return I=c,i}function te(t){let e=p.__wbindgen_externrefs.get(t);return p.__externref_table_dealloc(t),e}var un=new TextDecoder("utf-8",{ignoreBOM:!0});un.decode();var rc=2146435072,er=0;function oc(t){return er+=t.length,er>=rc&&(un=new TextDecoder("utf-8",{ignoreBOM:!0}),un.decode(),er=t.length),un.decode(t)}var kt=new TextEncoder;"encodeInto"in kt||(kt.encodeInto=function(t,e){let n=kt.encode(t);return e.set(n),{read:t.length,written:n.length}});var I=0,sc,ic,p;function ac(t,e){return ic=t,p=t.exports,sc=e,Ue=null,wt=null,_t=null,p.__wbindgen_start(),p}async function cc(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(i){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",i);else throw i}let o=await t.arrayBuffer();return await WebAssembly.instantiate(o,e)}else{let o=await WebAssembly.instantiate(t,e);return o instanceof WebAssembly.Instance?{instance:o,module:t}:o}function n(o){switch(o){case"basic":case"cors":case"default":return!0}return!1}}var vt;async function os(t){return p!==void 0?p:(vt===void 0&&(vt=lc(t),vt.catch(()=>{vt=void 0})),vt)}async function lc(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=Qa();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:o}=await cc(await t,e);return ac(n,o)}var uc=32,tr;function fn(t){return tr??=dc(t).catch(e=>{throw tr=void 0,e}),tr}async function dc(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:o}=await import(n);e=await o(e)}return os({module_or_path:e})}function nr(t,e=uc){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}async function or(t){await fn(t);let{key:e,invitation:n}=JSON.parse(nr(rs));return{key:e,invitation:btoa(String.fromCharCode(...n))}}var is=!1,as=new Set,ss=[];globalThis.document?.addEventListener("freeze",()=>{is=!0;for(let t of as)t.freeze()});globalThis.document?.addEventListener("resume",()=>{is=!1;for(let e of as)e.resume();let t=ss;ss=[];for(let e of t)e()});var bp=2*1048576;var Dp=new Uint8Array;var hs=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","pin","notice","webhook_added","webhook_removed"];var jh=[...hs,"transfer"];var cg=new TextEncoder;if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var ev=29*864e5;var gs=()=>document.visibilityState==="visible"&&document.hasFocus(),ys=O(gs()),bs=()=>{ys.value=gs()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,bs);document.addEventListener("visibilitychange",bs);var Lv=O(!1),jv=O(!1);var Fv=Promise.resolve();var vs="iris.user";function ws(){return sessionStorage.getItem(vs)}function ir(t){sessionStorage.setItem(vs,t)}var Mc="iris-reauthenticated";async function _s(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new M("no_window",s("provider-allow-window"));try{e.location.replace((await $("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function ks(t,e){let n=new BroadcastChannel(Mc);return n.onmessage=({data:o})=>{o===t&&e()},()=>n.close()}var Cc=O(new Set);function Ss(t){return Cc.value.has(t)}var fw=new Intl.DateTimeFormat(Z(),{hour:"numeric",minute:"2-digit"}),mw=new Intl.DateTimeFormat(Z(),{weekday:"long"}),pw=new Intl.DateTimeFormat(Z(),{weekday:"short"}),hw=new Intl.DateTimeFormat(Z(),{day:"numeric",month:"short"}),gw=new Intl.DateTimeFormat(Z(),{day:"numeric",month:"short",year:"numeric"}),yw=new Intl.DateTimeFormat(Z(),{weekday:"long",day:"numeric",month:"long"}),bw=new Intl.DateTimeFormat(Z(),{dateStyle:"full",timeStyle:"short"}),vw=24*36e5;function xs(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(i=>i!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(i=>[...i??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function Es(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var As=O([]),pn=O(void 0),Ps=0;function H(t){Ps+=1,pn.value={number:Ps,text:t}}function Os(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var Ic=5e3;function hn(){let t=pn.value;return W(()=>{if(!t)return;let e=setTimeout(()=>pn.value=void 0,Ic);return()=>clearTimeout(e)},[t]),r(w,{children:[r("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":s("voice-news"),children:As.value.map(({number:e,text:n})=>r("p",{children:n},e))}),r("div",{role:"status",children:t&&r("div",{class:"toast",children:t.text},t.number)})]})}function ie({name:t,of:e,size:n="m",group:o=!1,online:i=!1}){let a=e&&!("user"in e&&Ss(e.user))?on(e):void 0,[c,l]=k();return r("span",{class:`avatar avatar-${n} colour-${Es(t)}${o?" avatar-group":""}`,"data-initials":xs(t),"aria-hidden":"true",children:[a!==void 0&&a!==c&&r("img",{src:a,alt:"",onError:()=>l(a)}),i&&r("span",{class:"avatar-online"})]})}function Qe({icon:t,label:e,onClick:n,class:o="",pressed:i,disabled:a=!1}){return r("button",{type:"button",class:`icon-button ${o}`,title:e,"aria-label":e,"aria-pressed":i,disabled:a,onClick:n,children:r(C,{name:t})})}function Ts(t){let e=ve(null);return W(()=>e.current?.showModal(),[]),r("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[r("div",{class:"dialog-body",children:[r("header",{class:"dialog-head",children:[r("h2",{children:t.title}),r(Qe,{icon:"close",label:s("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),r(hn,{})]})}function gn(t){return r("label",{class:"setting",children:[r("span",{class:"setting-text",children:[r("span",{children:t.label}),t.hint&&r("small",{children:t.hint})]}),r("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var ar="";function et(t,e){let n=Object.entries(e).map(([i,a])=>[i,typeof a=="number"?a:ar+i+ar]);return s(t,Object.fromEntries(n)).split(ar).map((i,a)=>a%2===0?i:e[i])}function B(){let[t,e]=k(!1),[n,o]=k("");return{isBusy:t,problem:n,attempt:a=>{t||(e(!0),o(""),a().catch(c=>o(Ye(c))).finally(()=>e(!1)))}}}function K({attempts:t,submit:e,class:n="form",children:o}){return r("form",{class:n,"aria-busy":t.isBusy,onSubmit:i=>{i.preventDefault();let a=new FormData(i.currentTarget);t.attempt(()=>e(c=>String(a.get(c)??"")))},children:[o,r(cr,{text:t.problem})]})}function cr({text:t}){return r("p",{class:"hint is-wrong",role:"alert",children:t})}function ne(t){let[e]=k(document.activeElement);return W(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&Nc(e)),[]),r(Ts,{...t})}function Rc({attempts:t,close:e}){return r("button",{type:"button",class:"button button-quiet",disabled:t.isBusy,onClick:e,children:s("cancel")})}function ae({title:t,text:e,verb:n,isHarmless:o,word:i,work:a,close:c}){let l=B();return r(ne,{title:t,close:c,children:r(K,{attempts:l,submit:()=>a().then(c),children:[r("p",{children:e}),i!==void 0&&r("label",{children:[r("span",{children:et("forms-type-to-confirm",{word:r("strong",{children:i})})}),r("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:i.replace(/[.+]/g,"\\$&")})]}),r("div",{class:"dialog-buttons",children:[r(Rc,{attempts:l,close:c}),r("button",{type:"submit",class:o?"button":"button button-danger",children:n})]})]})})}function Nc(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var Dc=s("reauthentication-somebody-else-may-be");function Ms(){return be.value?r(Lc,{...be.value},be.value.credentials?.join()):null}function Lc({user:t,account:e,credentials:n,reason:o=Dc,skip:i,answer:a}){let c=B(),l=S=>n?.includes(S)??!0,u=e.passkeys.filter(l),f=S=>$("reauthenticate",{user:t,...S}),d=async S=>a(await Yo(t,S,!e.password_is_derived,f)),h=async()=>{let{passkey:S,proof:_}=await Vo(u);a({..._,wrap:(await f({passkey:S})).wrap})},g=Xo()&&u.length>0,m=e.password&&l(""),b=n===void 0?e.provider:void 0;return W(()=>b&&ks(t,()=>a("confirmed_by_provider")),[b,t,a]),r(ne,{title:s("reauthentication-confirm-that-it-is"),close:()=>a("closed"),children:r(K,{attempts:c,submit:S=>d(S("password")),children:[r("p",{class:"form-note",children:o}),b&&r("button",{type:"button",class:"button",autofocus:!g&&!m,onClick:()=>c.attempt(()=>_s(t)),children:s("provider-confirm-with",{provider:b.name})}),g&&r("button",{type:"button",class:"button",autofocus:!0,onClick:()=>c.attempt(h),children:[r(C,{name:"key",size:18})," ",s("reauthentication-confirm-with-passkey")]}),m&&r(w,{children:[r("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),r("label",{children:[s("reauthentication-password-of",{user:t}),r("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!g,autocomplete:"current-password"})]}),r("button",{type:"submit",class:g?"button button-quiet":"button",children:s("reauthentication-confirm-with-password")})]}),!m&&!g&&!b&&r("p",{children:et("reauthentication-needs-passkey-does-not",{advice:i===void 0&&s("reauthentication-use-another-browser-or")})}),i!==void 0&&r("button",{type:"button",class:"link",onClick:()=>a("skipped"),children:i})]})})}var Cs="iris.theme",Is=matchMedia("(prefers-color-scheme: dark)");function lr(){try{let t=localStorage.getItem(Cs);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function ur(t){let e=t==="dark"||t==="system"&&Is.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function Rs(){ur(lr()),Is.addEventListener("change",()=>ur(lr())),addEventListener("storage",({key:t})=>t===Cs&&ur(lr()))}function jc(t){return t.map(e=>`${e.map(Fc).join(",")}\r
`).join("")}function dr(t){return t.replace(/^[=+\-@\t\r]/,"'$&")}function Fc(t){return`"${dr(t).replaceAll('"','""')}"`}function yn(t,e){let n=`\uFEFF${jc(e)}`,o=URL.createObjectURL(new Blob([n],{type:"text/csv"}));Object.assign(document.createElement("a"),{href:o,download:t}).click()}var Uc=20;function me(t,e=""){let[n,o]=k({problem:""}),i=ve(0),a=async()=>{let c=i.current+=1,l=await t().then(u=>({value:u,problem:""}),u=>({problem:Ye(u)}));c===i.current&&o(l)};return W(()=>{a()},[e]),{value:n.value,problem:n.problem,reload:a,set:c=>o({value:c,problem:""})}}function oe(t,e=""){let n=async c=>{let l=await t(c);for(let u=1;u<Uc&&l.items.length===0&&l.next!==null;u+=1)l=await t(l.next);return l},o=me(()=>n(void 0),e),i=ve(o.value);return i.current=o.value,{...o,more:async()=>{let{value:c}=o;if(!c||c.next===null)return;let{items:l,next:u,gap:f}=await n(c.next);i.current===c&&o.set({items:[...c.items,...l],next:u,gap:f??c.gap})}}}function bn(t){return t&&s("console-no-answer-from-cells",{cells:t.join(", ")})}function pe({text:t,reload:e}){return t===void 0?null:r("div",{class:"card callout is-problem",role:"alert",children:[r(C,{name:"alert"}),r("p",{children:t}),r("button",{type:"button",class:"button button-quiet",onClick:()=>{e()},children:s("try-again")})]})}function U({answer:t,children:e}){return t.problem!==""?r(pe,{text:t.problem,reload:t.reload}):t.value===void 0?r("span",{class:"skeleton skeleton-block",role:"status","aria-label":s("console-loading")}):r(w,{children:e(t.value)})}function q(t){let e=ve(null);return W(()=>e.current?.focus(),[]),W(()=>{document.title=`${t.title} · Iris`},[t.title]),r("header",{class:"heading",children:[r("div",{children:[r("h1",{ref:e,tabIndex:-1,children:t.title}),t.about&&r("p",{children:t.about})]}),t.children]})}function vn({children:t,isQuiet:e}){let n=ve(null);return W(()=>{e||n.current?.focus()},[]),r("h2",{ref:n,tabIndex:-1,children:t})}function G({work:t,children:e}){let{isBusy:n,problem:o,attempt:i}=B();return r("div",{class:"work",children:[r("button",{type:"button",class:"button button-quiet","aria-busy":n,onClick:()=>i(t),children:[n&&r("span",{class:"spinner","aria-hidden":"true"}),e]}),r(cr,{text:o})]})}function tt({label:t,address:e}){return r("input",{class:"field field-link",readOnly:!0,"aria-label":t,value:e,onFocus:n=>n.currentTarget.select()})}function We(t){navigator.clipboard.writeText(t).then(()=>H(s("copied")),()=>H(s("console-browser-refuses-copy-select")))}function Ot({text:t}){return r(w,{children:t.split("`").map((e,n)=>n%2===1?r("code",{children:e},n):e)})}var R={user:"",role:"standard"};async function Ns(){let t=ws(),e=t===null?(await $("sessions",{})).users:[t];for(let n of e){let o=await cn(n).catch(i=>{if(!(i instanceof M)||i.code!=="no_session")throw i});o&&R.role==="standard"&&Object.assign(R,{user:n,role:o.role})}return R.role!=="standard"&&ir(R.user),R.user!==""}function x(t,e={}){return Je(R.user,`admin/${t}`,e)}function Tt(t){return`${location.origin}/#link=${t}`}var Bc=[["day",86400],["hour",3600],["minute",60]],Wc=new Intl.DateTimeFormat(Z(),{dateStyle:"long"}),$c=new Intl.DateTimeFormat(Z(),{dateStyle:"medium",timeStyle:"short"}),nt={standard:s("console-standard-user"),administrator:s("console-administrator"),owner:s("owner")};function $e(t){let[e,n]=Bc.find(([,o])=>t>=o)??["second",1];return s(`console-duration-${e}`,{count:Math.floor(t/n)})}function Se(t,e=ht()){return e-t<6e4?s("console-just-now"):s("console-ago",{duration:$e((e-t)/1e3)})}function xe(t){return Wc.format(t)}function He(t){return $c.format(t)}function Mt(t){let[e,n]=t>=1099511627776?["TiB",1099511627776]:t>=1073741824?["GiB",1073741824]:["MiB",1048576];return`${(t/n).toLocaleString(Z(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var Hc=400,Ds={invite:s("console-invitation"),recover:s("console-recovery-link"),rename:s("console-change-of-name"),connect:s("provider-connection"),role:s("console-change-of-role"),suspend:s("console-suspension"),resume:s("console-resumption"),erase:s("console-erasure"),"revoke-device":s("console-lost-or-stolen-device"),"retire-device":s("console-sign-out-of-device"),"sign-out":s("console-sign-out-everywhere"),"create-bot":s("console-bot-new"),"add-key":s("console-audit-add-key"),"revoke-key":s("console-audit-revoke-key"),"keep-key":s("console-audit-keep-key"),"remove-webhook":s("console-audit-remove-webhook"),"keep-webhook":s("console-audit-keep-webhook"),"put-user":s("console-audit-put-user"),adopt:s("console-audit-adopt"),release:s("console-audit-release"),"group-owner":s("console-new-owner-of-group"),"default-group":s("console-audit-default-group"),"no-default-group":s("console-audit-no-default-group"),"add-colleagues":s("console-audit-add-colleagues"),colleague:s("console-audit-colleague"),guest:s("console-audit-guest"),"remove-picture":s("console-audit-remove-picture"),"remove-files":s("console-files-removal"),settings:s("console-change-of-limits"),"back-up":s("console-backup"),"revoke-token":s("console-revocation-of-token"),"take-over":s("console-take-over"),"confirm-clock":s("console-confirm-clock"),"rotate-key":s("console-rotation-of-key"),plan:s("console-change-of-cluster"),lift:s("console-end-of-isolation"),home:s("console-move-to-another-region"),cells:s("console-change-of-cells"),salvage:s("console-salvage-from-lost-region"),upgrade:s("console-end-of-upgrade"),overload:s("console-drill-of-overload")},Kc={done:"",refused:s("console-refused"),unknown:s("console-result-unknown")};function Ls({target:t}){let[e,n]=k({target:t||void 0}),o=oe(i=>js(e,i),JSON.stringify(e));return r(w,{children:[r(q,{title:s("console-audit-log"),about:s("console-every-change-by-administrator"),children:r(zc,{filter:e})}),r(qc,{target:t,apply:n}),r(U,{answer:o,children:({items:i,next:a,gap:c})=>r(w,{children:[r(pe,{text:c,reload:o.reload}),i.length===0&&r("p",{class:"card empty",role:"status",children:a===null?s("console-no-entry-matches"):s("console-no-recent-entry-matches")}),i.length>0&&r(Gc,{entries:i}),a!==null&&r(G,{work:o.more,children:s("console-show-older-entries")})]})})]})}function qc({target:t,apply:e}){let n=async o=>e(Object.fromEntries(["actor","target","action"].map(i=>[i,o(i).trim()||void 0])));return r(K,{class:"filters",attempts:B(),submit:n,children:[r("label",{children:[s("console-by"),r("input",{class:"field",name:"actor",placeholder:s("user-name"),autocapitalize:"off",autocomplete:"off"})]}),r("label",{children:[s("console-about"),r("input",{class:"field",name:"target",placeholder:s("user-name"),autocapitalize:"off",autocomplete:"off",defaultValue:t})]}),r("label",{children:[s("console-action"),r("select",{class:"field",name:"action",children:[r("option",{value:"",children:s("console-all")}),Object.entries(Ds).map(([o,i])=>r("option",{value:o,children:i},o))]})]}),r("button",{type:"submit",class:"button",children:s("console-filter")})]})}function Gc({entries:t}){return r("table",{class:"card table entries",children:[r("thead",{children:r("tr",{children:[s("console-action"),s("console-about"),s("console-by"),s("console-time")].map(e=>r("th",{scope:"col",children:e},e))})}),r("tbody",{children:t.map(({id:e,at:n,actor:o,from:i,action:a,target:c,detail:l,outcome:u})=>r("tr",{children:[r("th",{scope:"row",children:[Ds[a]??a," ",u!=="done"&&r("span",{class:"tag tag-suspended",children:Kc[u]}),r("small",{children:l})]}),r("td",{children:c}),r("td",{children:[o??s("console-a-command")," ",r("small",{children:i})]}),r("td",{children:r("time",{dateTime:new Date(n).toISOString(),children:He(n)})})]},e))})]})}function zc({filter:t}){let[e,n]=k(),o=e?.filter===t?e.before:void 0;return r(G,{work:async()=>{let a=[["time","actor","from","action","target","detail","outcome"]],c=new Set,l=o;for(let u=0;l!==null&&u<Hc;u+=1){let f=await js(t,l);a.push(...f.items.map(d=>[new Date(d.at).toISOString(),d.actor??"",d.from,d.action,d.target??"",d.detail,d.outcome])),f.gap!==void 0&&c.add(f.gap),l=f.next}a.push(...[...c].map(u=>["","","","incomplete","",u,""])),yn("iris-audit-log.csv",a),n(l?{filter:t,before:l}:void 0)},children:[r(C,{name:"download",size:18})," ",o===void 0?s("console-save-as-csv"):s("console-there-older-entries-save")]})}async function js(t,e){let{entries:n,next:o,unanswered:i}=await x("audit",{...t,before:e});return{items:n,next:o,gap:bn(i)}}var Xc=3650,Vc={chat:s("console-scope-chat"),"users:read":s("console-scope-users-read"),"users:write":s("console-scope-users-write"),"users:sign-in":s("console-scope-users-sign-in"),"users:erase":s("console-scope-users-erase")},Yc={expired:s("console-key-expired"),revoked:s("console-key-revoked")};function Fs({bot:t}){let e=me(()=>x("bot",{target:t})),[n,o]=k(!1),[i,a]=k(),c=async({id:l})=>{await Zc(t,l).finally(e.reload),H(s("console-key-is-revoked"))};return r(w,{children:[r("h2",{class:"section-title",children:s("console-keys")}),r(U,{answer:e,children:({keys:l})=>r("ul",{class:"card rows",children:[l.map(u=>r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:[u.id," · ",u.scopes.join(", ")]}),r("p",{children:Jc(u)})]}),u.state!=="valid"&&r("span",{class:"tag tag-invited",children:Yc[u.state]}),u.state==="revoked"&&u.scopes.includes("users:sign-in")&&r(G,{work:()=>c(u),children:s("console-key-revoke-again")}),u.state==="valid"&&r("button",{type:"button",class:"button button-quiet is-danger","aria-label":s("console-key-revoke-id",{id:u.id}),onClick:()=>a(u),children:s("console-key-revoke")})]},u.id)),r("li",{class:"row",children:[r("div",{class:"row-text",children:r("p",{children:s("console-keys-about")})}),r("button",{type:"button",class:"button button-quiet",onClick:()=>o(!0),children:s("console-key-add")})]})]})}),n&&r(fr,{bot:t,made:e.reload,close:()=>o(!1)}),i&&r(ae,{title:s("console-key-revoke-id",{id:i.id}),text:s("console-key-revoke-text"),verb:s("console-key-revoke-verb"),work:()=>c(i),close:()=>a(void 0)})]})}function Jc({created_at:t,used_at:e,expires_at:n}){let o=[s("console-key-made",{date:xe(t)}),e===null?s("console-key-unused"):s("console-key-used",{ago:Se(e)})];return n!==null&&o.push(s("console-key-expiry",{date:xe(n)})),o.join(" · ")}async function Zc(t,e){let n,o=!1;for(;n!==null;){let i=await x("bots/revoke-key",{target:t,id:e,after:n});o||=i.incomplete,n=i.next}if(o)throw new M("unavailable",s("console-key-revoke-incomplete"))}function fr({bot:t,made:e,close:n}){let o=B(),[i,a]=k(["chat"]),[c,l]=k(),u=async d=>{if(i.length===0)throw new M("bad_request",s("console-key-needs-scope"));let h={target:t??d("target"),name:d("name"),scopes:i,days:Number(d("days"))||void 0};l((await x(t===void 0?"bots/create":"bots/add-key",h)).key),await e()},f=t===void 0?s("console-bot-new"):s("console-key-add");return r(ne,{title:c===void 0?f:s("console-key-is-made"),close:n,isKept:!0,children:c===void 0?r(K,{attempts:o,submit:u,children:[t===void 0&&r(Qc,{}),r("div",{children:Object.entries(Vc).map(([d,h])=>r(gn,{label:d,hint:h,on:i.includes(d),disabled:d!=="chat"&&R.role!=="owner",set:g=>a(g?[...i,d]:i.filter(m=>m!==d))},d))}),R.role!=="owner"&&r("p",{class:"form-note",children:s("console-scopes-for-owners")}),r("label",{children:[s("console-key-days"),r("input",{class:"field",name:"days",type:"number",min:1,max:Xc,placeholder:s("console-key-days-never")})]}),r("button",{type:"submit",class:"button",children:s("console-key-make")})]}):r("div",{class:"form",children:[r("p",{children:s("console-key-shown-once")}),r(tt,{label:s("console-key"),address:c}),r("button",{type:"button",class:"button",ref:d=>d?.focus(),onClick:()=>We(c),children:[r(C,{name:"copy",size:18})," ",s("console-key-copy")]})]})})}function Qc(){return r(w,{children:[r("label",{children:[s("console-bot-name"),r("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off"})]}),r("label",{children:[s("console-bot-user"),r("input",{class:"field",name:"target",required:!0,autocomplete:"off",autocapitalize:"off",pattern:"[a-z0-9._@+\\-]{1,64}"})]})]})}function Us(){let[t,e]=k(!1),n=oe(async o=>{let{bots:i,next:a,incomplete:c}=await x("bots",{after:o});return{items:i,next:a,gap:c?s("console-bots-incomplete"):void 0}});return r(w,{children:[r(q,{title:s("console-bots"),about:s("console-bots-about"),children:r("button",{type:"button",class:"button",onClick:()=>e(!0),children:[r(C,{name:"plus",size:18})," ",s("console-bot-new")]})}),r(U,{answer:n,children:({items:o,next:i,gap:a})=>r(w,{children:[r(pe,{text:a,reload:n.reload}),o.length===0&&a===void 0&&r("p",{class:"card empty",children:s("console-bots-none")}),o.length>0&&r("ul",{class:"card rows",children:o.map(c=>r(el,{bot:c},c.user))}),i!==null&&r(G,{work:n.more,children:s("show-more")})]})}),t&&r(fr,{made:n.reload,close:()=>e(!1)})]})}function el({bot:t}){let e=t.keys.filter(({state:n})=>n==="valid").length;return r("li",{children:r("a",{class:"row",href:`#users/${t.user}`,children:[r(ie,{name:t.name,size:"s"}),r("span",{class:"row-text",children:[r("strong",{children:t.name}),r("small",{children:[t.user," · ",s("console-key-count",{count:e})]})]}),t.suspended&&r("span",{class:"tag tag-suspended",children:s("console-suspended")})]})})}var Bs=50,tl=[30,90,365],nl=864e5;function Hs(){let[t,e]=k(0);return r(w,{children:[r(q,{title:s("console-files"),about:s("console-files-about"),children:r("div",{class:"filters",children:r("select",{class:"field","aria-label":s("console-files-age"),onChange:n=>e(Number(n.currentTarget.value)),children:[r("option",{value:0,children:s("console-files-all")}),tl.map(n=>r("option",{value:n,children:s("console-files-older",{days:n})},n))]})})}),r(rl,{days:t},t)]})}function rl({days:t}){let[e,n]=k(Bs),[o,i]=k(),a=me(()=>Ws("files",{before:Date.now()-t*nl})),c=async(l,u)=>{let{total:f}=await Ws("files/remove",{target:l,before:u});await a.reload(),H(s("console-files-removed",{room:wn(f)}))};return r(U,{answer:a,children:({total:l,users:u,before:f})=>r(w,{children:[r("p",{class:u.length===0?"card empty":"section-title",role:"status",children:u.length===0?s("console-files-none"):s("console-files-total",{room:wn(l)})}),u.length>0&&r("ul",{class:"card rows",children:u.slice(0,e).map(([d,h])=>r(ol,{user:d,room:h,choose:()=>i([d,h])},d))}),u.length>e&&r("button",{type:"button",class:"button button-quiet",onClick:()=>n(e+Bs),children:s("show-more")}),o&&r(ae,{title:s("console-files-question",{name:de(o[0])}),text:s("console-files-warning",{room:wn(o[1]),date:He(f)}),verb:s("console-files-for-ever"),word:o[0],work:()=>c(o[0],f),close:()=>i(void 0)})]})})}function ol({user:t,room:e,choose:n}){return r("li",{class:"row file-sender",children:[r(ie,{name:de(t),of:{user:t},size:"s"}),r("div",{class:"row-text",children:[r("strong",{children:de(t)}),r("p",{children:[t," · ",wn(e)]})]}),r("button",{type:"button",class:"button button-quiet","aria-label":s("console-files-remove-of",{user:t}),onClick:n,children:s("console-files-remove")})]})}async function Ws(t,e){let n=new Map,o={files:0,bytes:0},i=null;do{let a=await x(t,{...e,after:i});for(let[c,l]of Object.entries(a.users))n.set(c,$s(l,n.get(c)));o=$s(a.total,o),i=a.next}while(i!==null);return{total:o,users:[...n].sort(([,a],[,c])=>c.bytes-a.bytes),before:e.before}}function $s(t,e){return{files:t.files+(e?.files??0),bytes:t.bytes+(e?.bytes??0)}}function wn({files:t,bytes:e}){return s("console-files-room",{count:t,size:e<2**20?`${Math.ceil(e/2**10)} KiB`:Mt(e)})}var Ks="iris-default-group-declined";function qs(t,e,n){return Je(t,"admin/groups/default",{group:e,default:n})}async function Gs(t,e){let n=[],o;for(;o!==null;){let i=await Je(t,"admin/groups/add-colleagues",{group:e,after:o});n.push(...i.left_out),o=i.next}return n}function zs(t){try{t?localStorage.setItem(Ks,""):localStorage.removeItem(Ks)}catch{}}var sl=.9;function Xs(){let[t,e]=k([]),[n,o]=k(),i=oe(async a=>{let c=await x("groups/open",{after:a});return e(c.unlimited_providers),{items:c.groups,next:c.next,gap:c.incomplete?s("open-groups-incomplete"):void 0}});return r(w,{children:[r("h2",{class:"section-title",children:s("console-open-groups")}),t.map(a=>r("div",{class:"card callout",children:[r(C,{name:"alert"}),r("p",{children:r(Ot,{text:s("console-provider-makes-no-colleagues",{provider:a})})})]},a)),r(U,{answer:i,children:({items:a,next:c,gap:l})=>r(w,{children:[r(pe,{text:l,reload:i.reload}),r("ul",{class:"card rows",children:[c===null&&!a.some(u=>u.default)&&r(il,{}),a.toSorted((u,f)=>u.title.localeCompare(f.title)).map(u=>r(al,{group:u,confirm:o,reload:i.reload},u.group))]}),c!==null&&r(G,{work:i.more,children:s("console-look-at-more-groups")})]})}),n&&r(ae,{...n,close:()=>o(void 0)})]})}function il(){return r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:s("console-no-default-group")}),r("p",{children:s("default-group-offer")})]}),r("a",{class:"button",href:"/",onClick:()=>zs(!1),children:s("console-create-default-group")})]})}function al({group:{group:t,title:e,members:n,room:o,default:i},confirm:a,reload:c}){let l=n>=sl*(n+o),u=()=>a({title:s(i?"console-end-default-question":"console-make-default-question",{title:e}),text:s(i?"console-end-default-text":"console-make-default-text"),verb:s(i?"console-end-default":"console-make-default"),isHarmless:!0,work:()=>qs(R.user,t,!i).then(c)}),f=()=>a({title:s("console-add-colleagues-question",{title:e}),text:s("console-add-colleagues-text"),verb:s("console-add-colleagues"),isHarmless:!0,work:async()=>{let d=await Gs(R.user,t);await c(),H(d.length>0?s("default-group-left-out",{count:d.length}):s("console-colleagues-added"))}});return r("li",{class:"row",children:[r(ie,{name:e,size:"s",group:!0,of:{group:t}}),r("div",{class:"row-text",children:[r("strong",{children:[e," ",i&&r("span",{class:"tag tag-role",children:s("console-default-group")})]}),r("p",{children:s("console-member-count",{count:n})}),l&&r("p",{class:"is-danger",children:s("console-group-room",{count:o})})]}),r("div",{class:"row-actions",children:[r("button",{type:"button",class:"button button-quiet",onClick:u,children:[s(i?"console-end-default":"console-make-default"),r("span",{class:"unseen",children:[": ",e]})]}),r("button",{type:"button",class:"button button-quiet",onClick:f,children:[s("console-add-colleagues"),r("span",{class:"unseen",children:[": ",e]})]})]})]})}function Vs(){let[t,e]=k(),n=oe(async o=>{let{groups:i,next:a}=await x("groups/ownerless",{after:o});return{items:i,next:a}});return r(w,{children:[r(q,{title:s("console-groups"),about:s("console-groups-about")}),r(Xs,{}),r("h2",{class:"section-title",children:s("console-groups-without-owner")}),r("p",{class:"section-note",children:s("console-when-owner-suspended-member")}),r(U,{answer:n,children:({items:o,next:i})=>r(w,{children:[o.length===0&&r("p",{class:"card empty",children:i===null?s("console-every-group-has-owner"):s("console-all-groups-so-far")}),o.length>0&&r("ul",{class:"card rows",children:o.map(a=>r("li",{class:"row",children:[r(ie,{name:a.title,size:"s",group:!0}),r("div",{class:"row-text",children:[r("strong",{children:a.title}),r("p",{children:[s("console-member-count",{count:a.members}),". ",a.owner===null?s("console-it-has-no-owner"):s("console-its-owner-cannot-sign",{owner:a.owner})]})]}),r("button",{type:"button",class:"button button-quiet",onClick:()=>e(a),children:et("console-choose-owner",{group:r("span",{class:"unseen",children:[" ",s("console-for",{title:a.title})]})})})]},a.group))}),i!==null&&r(G,{work:n.more,children:s("console-look-at-more-groups")})]})}),t&&r(cl,{...t,changed:n.reload,close:()=>e(void 0)})]})}function cl({group:t,title:e,owner:n,changed:o,close:i}){let a=B(),c=oe(async u=>{let{members:f,next:d}=await x("groups/members",{group:t,after:u});return{items:f.map(({user:h})=>h).filter(h=>h!==n),next:d}}),l=async u=>{await x("groups/set-owner",{group:t,target:u}),await o(),i(),H(s("console-owns",{name:de(u),title:e}))};return r(ne,{title:s("console-new-owner-of",{title:e}),close:i,children:r(U,{answer:c,children:({items:u,next:f})=>r(K,{attempts:a,submit:d=>l(d("target")),children:[r("p",{children:s("console-owner-can-remove-members")}),r("label",{children:[s("member"),r("select",{class:"field",name:"target",required:!0,children:u.map(d=>r("option",{value:d,children:[de(d)," (",d,")"]},d))})]}),f!==null&&r(G,{work:c.more,children:s("console-list-more-members")}),r("button",{type:"submit",class:"button",children:s("console-make-owner")})]})})})}function mr(){return or(new URL("iris_client_web_bg.wasm",import.meta.url))}function pr(t,e,{key:n}){let o=`${e}&key=${n}`;return Ct().set(t,o),o}function hr(t){return Ct().get(t)}function Ys(t){return hr(t)!==void 0}async function Js(t){let e=Ct().get(t)??"";try{let{expires_in_s:n}=await x("invite/extend",{link:e.split("&")[0]});return{link:e,expires_in_s:n}}catch(n){throw!(n instanceof M)||!["invalid_link","exists"].includes(n.code)?n:(Ct().delete(t),new M(n.code,s("console-link-browser-kept-used")))}}async function Zs(t){let e=await mr(),{link:n,expires_in_s:o}=await x("invite/replace",{target:t,invitation:e.invitation});return{link:pr(t,n,e),expires_in_s:o}}async function Qs(){let t=Ct(),e=new Set(t.users()),n;for(;e.size>0&&n!==null;){let o=await x("users",{after:n});for(let{user:i,state:a}of o.users)a==="invited"&&e.delete(i);n=o.next}for(let o of e)t.delete(o)}function Ct(){return new bt(R.user)}var _n=/ {0,8}"((?:[^"]|""){0,1000})" {0,8}/y;function gr(t,e){let n=a=>a>=t.length||t[a]===e||t[a]===`
`,o=[],i=[];for(let a=0;a<=t.length;a+=1){let c=a;_n.lastIndex=c;let l=_n.exec(t)?.[1];if(l!==void 0&&n(_n.lastIndex))a=_n.lastIndex,i.push(l.replaceAll('""','"').trim());else{for(;!n(a);)a+=1;i.push(t.slice(c,a).trim())}t[a]!==e&&(o.push(i),i=[])}return o}function Ke(t,e){return gr(t,e).flat()}var ll=/=\?([\w-]{1,40})\?([bq])\?([!->@-~]{0,300})\?=(?:\s{1,8}(?==\?))?/gi;function ei(t){return t.replace(ll,(e,n,o,i)=>{try{let a=o.toLowerCase()==="b"?atob(i):ul(i);return new TextDecoder(n,{fatal:!0}).decode(Uint8Array.from(a,c=>c.charCodeAt(0)))}catch{return e}})}function ul(t){return t.replaceAll("_"," ").replace(/=([\da-f]{2})/gi,(e,n)=>String.fromCharCode(Number.parseInt(n,16)))}var Oe=/(?<=<)[^\s<>@:,;"']{1,64}@[^\s<>@:,;"']{1,255}(?=>)|[\w\u00c0-\u052f][\w\u00c0-\u052f.%+'-]{0,63}@[\w\u00c0-\u052f-]{1,63}(?:\.[\w\u00c0-\u052f-]{1,63}){1,8}/g,It=/^[\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}ー]+$/u,ti=/^[a-z0-9._@+-]{1,64}$/,ni=/^[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+|[\s,;\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]+$/g,dl=/^["'“”„‘’«]+([^"]*?)["'“”‘’»]+$/,fl=/^(?:jr|sr|ii|iii|iv|ph\.?d|m\.?d|mba|m\.?sc|b\.?sc|esq)\.?$/i,ml=/[^\P{L}\p{sc=Latin}]/u;function Te(t){return t.includes("@")?t.match(Oe)?.[0]:void 0}function Rt(t){return fl.test(t)}function ce(t,e,n){let o=t.replace(/\s+/g," ");if(o.length>120)return[];let i=o.replace(ni,"").replace(/\\(["\\])/g,"$1").replace(dl,"$1").replace(ni,""),[,a,c=""]=/^(.*\S) ?\((.*)\)$/.exec(i)??[],l=a!==void 0&&ti.test(c),u=pl(l?a:i),f=e?.split("@")[0]??"",d=new RegExp("\\p{L}","u").test(u)&&Te(u)===void 0?u:hl(f);if(d==="")return[];let h=ml.test(d)&&ti.test(f.toLowerCase())?f:void 0,g=l?c:(n?.slice(0,120)||h)?.toLowerCase();return[{name:d,...g&&{user:g},...e&&{address:e}}]}function pl(t){let[,e,n,o=""]=/^([^,()]+), ?([^,()]*[^,() ])( \(.*\))?$/.exec(t)??[];return e===void 0||n===void 0||Rt(n)?t:Nt(n,e.trim())+o}function Nt(t,e){return It.test(t)&&It.test(e)?e+t:`${t} ${e}`.trim()}function hl(t){return t.replace(/\+.*/,"").replace(/[._]+/g," ").trim().replace(/(?:^|[ -])[a-z]/g,n=>n.toUpperCase())}var gl=["	",";",",","|"],yl=8,oi=new Set("employee employees person people colleague colleagues member members staff contact participant participants attendee attendees student students recipient recipients mitarbeiter mitarbeiterin teilnehmer".split(" ")),bl={name:"name names fullname displayname namen anzeigename vollstandigername nom noms nomcomplet nombre nombres nombrecompleto nome nomecompleto naam navn namn nimi imieinazwisko jmeno adsoyad adısoyadı hoten hovaten nama имя фио імя піб ονομα ονοματεπωνυμο الاسم اسم الاسمالكامل نام שם שםמלא नाम ชื่อ 姓名 名字 氏名 名前 이름 성명",given:"first firstname givenname forename vorname prenom voornaam fornavn fornamn etunimi imie ad adı الاسمالاول שםפרטי 名",family:"last lastname surname familyname nachname familienname nomdefamille apellido apellidos cognome sobrenome apelido achternaam etternavn efternavn efternamn sukunimi nazwisko prijmeni soyad soyadı фамилия прізвище επωνυμο اسمالعائلة نامخانوادگی שםמשפחה นามสกุล 姓 성",address:"email emails mail emailaddress emailaddresses mailaddress emailadresse emailvalue primaryemail workemail courriel adresseemail correo correoelectronico epost почта электроннаяпочта البريدالالكتروني 邮箱 电子邮件 電子郵件 メール メールアドレス 이메일",user:"user users username usernames login benutzername логин 用户名"},vl=new Map(Object.entries(bl).flatMap(([t,e])=>e.split(" ").map(n=>[br(n),t])));function si(t){let e=[...t.split(`
`).entries()].filter(([,o])=>new RegExp("\\p{L}","u").test(o)),n;for(let[o,i]of e.slice(0,yl)){if(Te(i)!==void 0)break;let a=gl.map(l=>({line:o,separator:l,columns:Ke(i,l).map(ai)})),[c]=a.sort((l,u)=>yr(u)-yr(l));if(!(!c||!wl(c,Ke(i,c.separator)))){if(c.columns.length>1&&(yr(c)>1||!n))return c;n??=c}}return n}function wl({columns:t},e){let[n,o]=t.flatMap((a,c)=>a===void 0||a==="user"&&t.length>1?[]:[c]);return n===void 0?!1:o!==void 0||!oi.has(br(e[n]??""))?!0:(e.slice(0,n).join(" ").match(new RegExp("\\p{L}{3,}","gu"))??[]).length<2}function ii({columns:t},e){if(t.every((a,c)=>a===void 0||a===ai(e[c]??"")))return[];let n=a=>e.find((c,l)=>t[l]===a&&c!=="")??"",o=Te(n("address"))??Te(e.join(" ")),i=n("user");return i.includes(" ")?ce(ri(t,n)||i,o):ce(ri(t,n),o,i)}function ri(t,e){let n=t.includes("given"),o=t.includes("family");if(n===o)return e("name")||Nt(e("given"),e("family"));let i=e(n?"given":"family"),a=e("name");return a!==i&&` ${a} `.includes(` ${i} `)?a:n?Nt(i,a):Nt(a,i)}function yr({columns:t}){return t.filter(e=>e!==void 0).length}function ai(t){let e=br(t.replace(/[([][^()[\]]{0,40}[)\]]/g,"")),n=oi.has(e.replace(/^nameof(?:the)?|(?:full)?names?$/,"")),o=n?"name":vl.get(e);return(n||o==="user")&&/\d/.test(t)?void 0:o}function br(t){return t.normalize("NFKD").toLowerCase().replace(new RegExp("\\P{L}","gu"),"")}var _l=/^(?:(?:to|cc|bcc|from|an|von|kopie|à|de|para|aan|кому|копия|收件人|抄送|宛先) ?[:：]|[-*•·–>] |\d{1,4}[.)] )/i,kl=/^(?:subject|date|sent|importance|attachments|betreff|datum|gesendet|objet|envoyé|asunto|fecha|тема|дата|主题|日期|件名) ?[:：]/i,Sl=[new RegExp(`(^|[,;] ?)(${Oe.source}) ?\\(([^()@]{1,120})\\)`,"g"),new RegExp(`^()(${Oe.source})(?: {1,8}[-–—]|:)? {1,8}(\\p{L}[^@,;|\\t]{0,120})$`,"u")],xl=/(?:[<[(](?:mailto:)?|mailto:| [-–—] |:) ?$/i,El=/^["']? ?[<[(][^\s<>@]{1,72}@/,Pl=/(@[^\s<>@]{1,255})<mailto:[^<>]{1,320}>/g,Al=/[，、،]/g,Ol=/[；؛]/g;function wr(t){let n=Ml(t.filter(l=>l.trim()!=="")).map(l=>{let u=Tl(l.trim());return{line:l,text:u,cells:Cl(u)}}),o=n.map(({cells:l})=>l.filter(_r)).filter(l=>l.length>1),i=2*o.filter(([l=""])=>vr(l)).length>o.length,a=o.some(([,l=""])=>!vr(l)&&!Rt(l)),c={hasWholeNames:i,hasNotes:a,isOnlyLine:n.length===1};return n.map(({line:l,text:u,cells:f})=>({line:l,people:Il(u,f)?Rl(u):Nl(u,f,c)}))}function Tl(t){if(kl.test(t))return"";let e=t.replace(_l,"").trim().replace(Pl,"$1").replace(Al,", ").replace(Ol,";");return e.search(Oe)!==0?e:Sl.reduce((n,o)=>n.replace(o,"$1$3 <$2>"),e)}function Ml(t){let e=[];for(let[n,o]of t.entries()){let i=t[n-1]?.trimEnd()??">",c=(/^\s/.test(o)&&o.includes("<")&&/>[,;] /.test(i)||o.trimStart().startsWith("<"))&&!/[>,;]$/.test(i);e.push(c?`${e.pop()} ${o}`:o)}return e}function Cl(t){let e=["	",";","|",","].map(n=>Ke(t,n));return(e.find(n=>n.length>1)??e.flat().slice(0,1)).filter(n=>n!=="")}function Il(t,e){let[n,o]=t.match(Oe)??[],i=t.includes("	")&&e.some(_r);return n!==void 0&&(!e.includes(n)||o!==void 0&&!i)}function Rl(t){let e=[],n=0;for(let{0:a,index:c}of t.matchAll(Oe)){let l=t.slice(n,c).replace(/^[>\])]/,"").replace(xl,"");if(El.test(t.slice(c+a.length)))continue;n=c+a.length;let u=Ke(l.replace(/^[\s,;]+/,""),";"),f=u.pop()??"";e.push(...u.flatMap(d=>ce(d)),...ce(f,a))}let[,...o]=Ke(t.slice(n),";"),i=t.match(Oe)?.at(-1);return e.length===0?ce("",i):[...e,...o.flatMap(a=>ce(a))]}function Nl(t,e,{hasWholeNames:n,hasNotes:o,isOnlyLine:i}){let a=Te(t);if(e.length===1)return ce(e[0]??"",a);let c=e.filter(_r),[l="",u=""]=c,f=t.includes("	"),d=!f&&c.length===2&&t.includes(`${l}, ${u}`);if(a===void 0&&!Rt(u)&&c.length===e.length){let h=c.every(b=>vr(b)||i&&It.test(b)&&!f);if(i&&!f&&c.length>2&&/[,;] /.test(t)||h&&(i||!(f||d&&(!n||o))))return c.flatMap(b=>ce(b))}return d&&(!n||Rt(u))?ce(`${l}, ${u}`,a):ce(n?l:`${l} ${u}`,a)}function _r(t){return new RegExp("\\p{L}","u").test(t)&&!/^\S*\d/.test(t)&&Te(t)===void 0}function vr(t){return/[ ,]/.test(t)||It.test(t)&&t.length>2}var kr=2e5,Sr=1e3;function ci(t){if(t.length>kr)return;let e={people:[],leftOut:[]},n=new Set;for(let{line:o,people:i}of Ll(Dl(ei(t)))){i.length===0&&/[\p{L}\p{N}]/u.test(o)&&e.leftOut.push(o.trim());for(let a of i){let c=`${a.name} ${a.address?.toLowerCase()}`;(a.address===void 0||!n.has(c))&&e.people.push(a),n.add(c)}}return e.people.length>Sr?void 0:e}function Dl(t){return t.normalize("NFC").replace(/[＜＞＠]/g,e=>e.normalize("NFKC")).replace(/\r\n?|[\v\f\u0085\u2028\u2029]/g,`
`).replace(/[\u00ad\ufeff]|[^\P{Cc}\t\n]/gu,"").replace(new RegExp("\\p{Cs}","gu"),"�").replace(new RegExp("\\p{Zs}","gu")," ")}function Ll(t){let e=si(t);if(!e)return wr(t.split(`
`));let n=t.split(`
`),o=n.slice(0,e.line+1).map(c=>({line:c,people:[]})),i=n.slice(e.line+1);if(e.columns.length===1)return[...o,...wr(i.filter(c=>c.trim()!==n[e.line]?.trim()))];let a=gr(i.join(`
`),e.separator);return[...o,...a.map(c=>({line:c.join(" "),people:ii(e,c)}))]}var li=20,ui=7,J=O(history.state?.invitations??{text:"",guests:[],leftOut:[],invited:[],lifeS:0}),di=new Map;function fi(t){return hr(t)??di.get(t)}function Ee(t){J.value={...J.value,...t}}function mi(){return _e(()=>{try{history.replaceState({invitations:J.value},"")}catch{}})}async function pi(){let t=ci(J.value.text);if(!t){let n=s("console-people-and-characters",{people:Sr,characters:kr});throw new M("bad_request",s("console-list-at-most-paste",{limits:n}))}if(t.people.length===0)throw new M("bad_request",s("console-no-name-or-address"));let e=[];for(let n=0;n<t.people.length;n+=li)e.push(...await bi(t.people.slice(n,n+li)));Ee({guests:e,leftOut:t.leftOut})}async function hi(t,e,n){let[o]=await bi([{name:e,...n&&{user:n},...t.address&&{address:t.address}}]);if(!o||o.problem!==void 0)throw new M("bad_request",o?.problem??"");kn(t,[o])}function gi(t){kn(t,[])}function xr(t){let e=new Set;return t.map(({user:n,problem:o})=>{if(o!==void 0)return o;if(e.has(n))return s("console-somebody-above-gets-user");e.add(n)})}async function yi(){let{guests:t,invited:e}=J.value,n=xr(t),o=t.filter((c,l)=>n[l]===void 0);for(let c=0;c<o.length;c+=ui)await jl(o.slice(c,c+ui));let i=new Set(J.value.invited.map(({user:c})=>c)),a=c=>i.has(c.user??"")?{...c,problem:Er({user:c.user??"",code:"exists"})}:c;return Ee({text:"",leftOut:[],guests:J.value.guests.map(a)}),J.value.invited.length-e.length}async function jl(t){let e=await Promise.all(t.map(mr)),n=t.map(({name:i,user:a},c)=>({name:i,user:a,invitation:e[c]?.invitation})),o=await x("invite",{people:n,colleague:!J.value.areOutsiders});for(let[i,a]of t.entries()){let c=o.people[i],l=e[i];c?.link&&c.user&&l?(di.set(c.user,pr(c.user,c.link,l)),kn(a,[]),Ee({invited:[...J.value.invited,{...a,user:c.user}],lifeS:o.expires_in_s})):c&&kn(a,[{...a,problem:Er(c)}])}}async function bi(t){let e=await x("invite/preview",{people:t.map(({name:n,user:o})=>({name:n,user:o}))});return t.map((n,o)=>{let i=e.people[o];return{...n,...i?.user&&{user:i.user},...i?.code&&{problem:Er(i)}}})}function Er({user:t,code:e,detail:n="",taken_by:o}){return e!=="exists"?n:s("console-user-name-taken-if",{user:t??"",by:o===void 0?"":s("console-by-name",{name:o})})}function kn(t,e){Ee({guests:J.value.guests.flatMap(n=>n===t?e:[n])})}var Ul=20,Bl=120;function vi(){let{guests:t,leftOut:e,text:n,areOutsiders:o=!1}=J.value,i=B(),[a,c]=k(),l=xr(t),u=l.filter(h=>h===void 0).length,f=t.length-u,d=async()=>H(s("console-link-is-links-are",{count:await yi()}));return r("section",{"aria-label":s("console-preview"),class:"stack",children:[r("div",{class:"heading",children:r("div",{children:[r(vn,{children:u===0?s("console-person-people-no-link",{count:f}):s("console-account-accounts-will-be",{count:u})}),r("p",{children:s("console-look-at-user-names",{more:f>0?s("console-correct-marked",{count:f}):""})})]})}),r(K,{attempts:i,submit:d,children:r("div",{class:"row-actions",children:[r("button",{type:"submit",class:"button",disabled:u===0,children:[i.isBusy&&r("span",{class:"spinner","aria-hidden":"true"})," ",s("console-make-links")]}),r("button",{type:"button",class:"button button-quiet",disabled:i.isBusy,onClick:()=>Ee({guests:[]}),children:n===""?s("console-leave-them-out"):s("console-back-to-list")})]})}),r("div",{class:"card form",children:r(gn,{label:s("console-invite-as-guests"),hint:s("console-invite-as-guests-hint"),on:o,disabled:i.isBusy,set:h=>Ee({areOutsiders:h})})}),r("ul",{class:"card rows",children:t.map((h,g)=>r("li",{class:"row guest",children:[r("div",{class:"row-text",children:[r("strong",{dir:"auto",children:h.name}),r("p",{children:[h.user,h.address].filter(Boolean).join(" · ")}),l[g]!==void 0&&r("p",{class:"is-danger",children:l[g]})]}),r(Qe,{icon:"compose",label:s("console-correct",{name:h.name}),disabled:i.isBusy,onClick:()=>c(h)}),r(Qe,{icon:"close",label:s("leave-out",{name:h.name}),disabled:i.isBusy,onClick:()=>gi(h)})]},h))}),e.length>0&&r(Wl,{lines:e}),a&&r($l,{guest:a,close:()=>c(void 0)})]})}function Wl({lines:t}){let e=t.slice(0,Ul).map(n=>Os(n,Bl));return r("div",{class:"card row",children:r("div",{class:"row-text",children:[r("strong",{children:s("console-line-lines-not-taken",{count:t.length})}),r("p",{class:"left-out",children:[...e,...t.length>e.length?["…"]:[]].join(`
`)})]})})}function $l({guest:t,close:e}){let n=o=>hi(t,o("name").trim(),o("user").trim().toLowerCase()).then(e);return r(ne,{title:s("console-correct-names"),close:e,children:r(K,{attempts:B(),submit:n,children:[r("label",{children:[s("console-name"),r("input",{class:"field",name:"name",required:!0,dir:"auto",autocomplete:"off",maxLength:120,defaultValue:t.name})]}),r("label",{children:[s("user-name"),r("input",{class:"field",name:"user",autocomplete:"off",autocapitalize:"off",spellcheck:!1,"aria-describedby":"user-hint",defaultValue:t.user??""})]}),r("p",{id:"user-hint",class:"hint",children:s("console-small-letters-z-digits")}),r("button",{type:"submit",class:"button",children:s("console-use-these-names")})]})})}function wi(){return W(mi,[]),r(w,{children:[r(q,{title:s("invite-people"),about:s("console-each-person-gets-link")}),J.value.guests.length>0?r(vi,{}):r(Hl,{}),r(Kl,{})]})}function Hl(){let t=B(),{text:e,invited:n}=J.value;return r(K,{class:"card form",attempts:t,submit:pi,children:[r("label",{children:[s("console-names-one-on-each"),r("textarea",{class:"field",name:"names",rows:n.length>0?3:8,required:!0,spellcheck:!1,placeholder:`Anna Schmidt
Ben Weber`,"aria-describedby":"names-hint",value:e,onInput:o=>Ee({text:o.currentTarget.value})})]}),r("p",{id:"names-hint",class:"hint",children:s("console-can-also-paste-recipients")}),r("button",{type:"submit",class:"button",children:[t.isBusy&&r("span",{class:"spinner","aria-hidden":"true"})," ",s("console-check-list")]})]})}function Kl(){let{invited:t,lifeS:e,guests:n}=J.value,o=t.flatMap(l=>{let u=fi(l.user);return u===void 0?[]:[{...l,link:Tt(u)}]});if(o.length===0)return null;let a=["name","user","link",...o.some(({address:l})=>l!==void 0)?["email"]:[]],c=o.map(({name:l,user:u,link:f,address:d=""})=>[l,u,f,d].slice(0,a.length));return r("section",{"aria-label":s("console-links"),class:"stack",children:[r("div",{class:"heading",children:[r("div",{children:[r(vn,{isQuiet:n.length>0,children:s("console-link-count",{count:c.length})},n.length===0),r("p",{children:s("console-send-each-one-in",{duration:$e(e)})})]}),r("div",{class:"row-actions",children:[r("button",{type:"button",class:"button button-quiet",onClick:()=>We(c.map(l=>l.map(dr).join("	")).join(`
`)),children:[r(C,{name:"copy",size:18})," ",s("console-copy-all")]}),r("button",{type:"button",class:"button button-quiet",onClick:()=>yn("iris-invitations.csv",[a,...c]),children:[r(C,{name:"download",size:18})," ",s("console-save-as-csv")]})]})]}),r("table",{class:"card table links",children:[r("thead",{children:r("tr",{children:[r("th",{scope:"col",children:s("console-person")}),r("th",{scope:"col",children:s("console-link")})]})}),r("tbody",{children:o.map(({name:l,user:u,link:f,address:d})=>r("tr",{children:[r("th",{scope:"row",children:[r("bdi",{children:l})," ",r("small",{children:u})," ",d&&r("small",{children:d})]}),r("td",{children:r("div",{class:"with-button",children:[r(tt,{label:s("console-link-for",{name:l}),address:f}),r(Qe,{icon:"copy",label:s("console-copy-link-for",{name:l}),onClick:()=>We(f)})]})})]},u))})]})]})}var ql=864e5;function _i(){let t=me(()=>x("settings")),e=B(),[n,o]=k(),i=async(a,c)=>{let l=a.limits.filter(_=>c(_.key)!==Pr(_)),u=Object.fromEntries(l.map(({key:_})=>[_,c(_)===""?null:Number(c(_))])),f=c("name").trim()||null,d=c("password_recovery")!=="",h=d===a.password_recovery?{}:{password_recovery:d},g=c("retention_days")===""?null:Number(c("retention_days")),m=g===a.retention_days?{}:{retention_days:g};if(l.length===0&&f===a.name&&d===a.password_recovery&&g===a.retention_days)return H(s("console-nothing-has-changed"));let b=async()=>{t.set(await x("settings/change",{limits:u,...h,...m,...f===a.name?{}:{name:f}})),H(s("console-saved"))};if(g===null||g>=(a.retention_days??1/0))return b();let S=s("console-retention-confirm",{date:xe(ht()-g*ql),days:g});o({title:s("console-retention-confirm-title",{days:g}),text:S,verb:s("console-retention-confirm-verb"),work:b})};return r(w,{children:[r(q,{title:s("console-limits"),about:s("console-changes-apply-everybody-within")}),r(U,{answer:t,children:a=>r(K,{class:"stack",attempts:e,submit:c=>i(a,c),children:[r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"name",children:s("console-name-of-organisation")}),r("p",{children:s("console-people-see-when-they")})]}),r("input",{id:"name",name:"name",class:"field field-name",maxLength:100,defaultValue:a.name??""},a.name)]}),r("div",{class:"card rows",children:a.limits.map(c=>r(Gl,{limit:c},`${c.key} ${Pr(c)}`))}),r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"password_recovery",children:s("console-passwords-bring-messages-back")}),r("p",{children:s("console-people-who-lose-all")})]}),r("input",{id:"password_recovery",name:"password_recovery",type:"checkbox",class:"switch",defaultChecked:a.password_recovery},a.password_recovery)]}),r(zl,{days:a.retention_days},a.retention_days),r("button",{type:"submit",class:"button",children:s("save")})]})}),n&&r(ae,{...n,close:()=>o(void 0)})]})}function Gl({limit:t}){let{key:e,min:n,max:o}=t,i=Pe(`limit-${e}`)?s(`limit-${e}`):t.title,a=Pe(`limit-${e}-reason`)?s(`limit-${e}-reason`):t.reason;return r("div",{class:"row",children:[r("div",{class:"row-text",children:[r("label",{for:e,children:i}),r("p",{id:`${e}-reason`,children:s("console-default-is",{reason:a,value:t.default})})]}),r("input",{id:e,name:e,class:"field field-number",type:"number",inputMode:"numeric",min:n,max:o,placeholder:String(t.default),"aria-describedby":`${e}-reason`,defaultValue:Pr(t)})]})}function zl({days:t}){return r("div",{class:"card row",children:[r("div",{class:"row-text",children:[r("label",{for:"retention_days",children:s("console-retention")}),r("p",{id:"retention_days-reason",children:s("console-retention-reason")})]}),r("input",{id:"retention_days",name:"retention_days",class:"field field-number",type:"number",inputMode:"numeric",min:30,max:3650,placeholder:s("console-retention-none"),"aria-describedby":"retention_days-reason",defaultValue:t===null?"":String(t)})]})}function Pr({is_set:t,value:e}){return t?String(e):""}var[Xl,Vl]=[5e3,500],Yl={starting:s("console-iris-is-starting"),serving:s("console-iris-is-running"),read_only:s("console-iris-refuses-new-messages"),waiting:s("console-iris-waits-for-its"),draining:s("console-iris-is-stopping")};function ki(){let t=me(()=>x("overview")),{value:e,reload:n}=t;return W(()=>{if(!e)return;let o=setTimeout(()=>{n()},e.backups?.requested?Vl:Xl);return()=>clearTimeout(o)},[e]),r(w,{children:[r(q,{title:s("console-overview"),children:r("a",{class:"button",href:"#invite",children:[r(C,{name:"plus",size:18})," ",s("invite-people")]})}),r(U,{answer:t,children:o=>r(w,{children:[r(Jl,{state:o}),r(Zl,{state:o}),r(Ql,{state:o,backUp:()=>x("back-up").then(n)})]})})]})}function Jl({state:{phase:t,problems:e,cluster:n}}){let o=e.length===0,i=n?s("console-node-cores-see-no",{node:n.node}):s("console-nothing-needs-your-attention");return r("section",{class:"card","aria-label":s("console-state"),children:[r("div",{class:"summary",children:[r("span",{class:`summary-mark ${o?"is-well":"is-unwell"}`,children:r(C,{name:o?"check":"alert",size:24})}),r("div",{role:"status",children:[r("h2",{children:Yl[t]??t}),r("p",{children:o?i:s("console-thing-needs-things-need",{count:e.length})})]})]}),e.map(({text:a,remedy:c})=>r("div",{class:"problem",children:[r("strong",{children:r(Ot,{text:a})}),r("p",{children:r(Ot,{text:c})})]},a))]})}function Zl({state:{users_online:t,devices_online:e,messages_last_minute:n,cluster:o}}){let i=o?s("console-at",{node:o.node}):"",a=(c,l)=>r("li",{class:"card",children:[r("strong",{children:c.toLocaleString(Z())})," ",s(l,{count:c}),i]});return r("ul",{class:"figures",children:[t!==null&&a(t,"console-people-online"),a(e,"console-devices-connected"),a(n,"console-messages-last-minute")]})}function Ql({state:t,backUp:e}){let{disk:n,certificate:o,backups:i,cluster:a,now:c}=t;return r("div",{class:"card rows",children:[a&&r(Dt,{icon:"server",title:s("console-cluster"),children:s("console-figures-those-node-which",{node:a.node,count:a.links})}),r(Dt,{icon:"disk",title:s("console-disk"),children:n?s("console-free-below-new-messages",{free:Mt(n.free_bytes),reserve:Mt(n.reserve_bytes)}):s(t.has_files?"console-disk-unreadable":"console-disk-elsewhere")}),o&&r(Dt,{icon:"lock",title:s("console-certificate"),children:[o.ends_at>c?s("console-it-is-valid-until"):s("console-it-ended-on")," ",xe(o.ends_at),"."," ",o.renews?s("console-server-renews-it-by"):s("console-renew-yourself")]}),r(Dt,{icon:"archive",title:s("console-backups"),action:i&&r(G,{work:e,children:i.requested?s("console-backing-up"):s("console-back-up-now")}),children:eu(t)}),r(Dt,{icon:"info",title:s("console-version"),children:s("console-this-is-iris",{version:t.version})})]})}function Dt(t){return r("section",{class:"row","aria-label":t.title,children:[r("span",{class:"avatar avatar-s avatar-icon",children:r(C,{name:t.icon,size:18})}),r("div",{class:"row-text",children:[r("h2",{children:t.title}),r("p",{children:t.children})]}),t.action]})}function eu({backups:t,has_files:e,now:n}){if(!t)return e?s("console-none-are-scheduled"):s("console-node-does-not-keep");let{every_s:o,newest_at:i,check:a}=t,c=i===null?s("console-there-is-none-yet"):s("console-last-one-was-made",{ago:Se(i,n)}),l=a?s("console-last-check-succeeded-failed",{result:a.good?"good":"bad",ago:Se(a.at,n)}):s("console-none-has-been-checked");return s("console-one-is-due-every",{every:$e(o),made:c,checked:l})}function Si(){return r(w,{children:[r(q,{title:s("console-secrets"),about:s("console-secrets-about")}),r(Or,{})]})}function Or({maker:t}){let[e,n]=k(),o=oe(async l=>{let{secrets:u,next:f,gap:d}=await x("secrets",{target:t,after:l});return{items:u,next:f,gap:d===null?void 0:s(`console-secrets-gap-${d}`)}}),i=(l,u,f)=>async()=>{await x(l,"group"in u?{group:u.group,webhook:u.webhook}:{bot:u.bot,key:u.key}),await o.reload(),H(f)},a=l=>n({title:s("console-secret-end-title",{secret:Ar(l)}),text:"group"in l?s("console-secret-end-webhook"):s("console-secret-end-key"),verb:s("console-secret-end"),work:i("secrets/end",l,s("console-secret-ended"))}),c=l=>n({title:s("console-secret-take-over-title",{secret:Ar(l)}),text:s("console-secret-take-over-text"),verb:s("console-secret-take-over"),isHarmless:!0,work:i("secrets/take-over",l,s("console-secret-taken-over"))});return r(w,{children:[r(U,{answer:o,children:({items:l,next:u,gap:f})=>r(w,{children:[r(pe,{text:f,reload:o.reload}),l.length===0&&f===void 0&&r("p",{class:"card empty",children:u===null?s("console-secrets-none"):s("console-secrets-none-so-far")}),l.length>0&&r("ul",{class:"card rows",children:[...l].sort((d,h)=>Number(h.left_behind)-Number(d.left_behind)).map(d=>r(tu,{secret:d,end:a,keep:c},"group"in d?d.group+d.webhook:d.key))}),u!==null&&r(G,{work:o.more,children:s("console-look-at-more-groups")})]})}),e&&r(ae,{...e,close:()=>n(void 0)})]})}function tu({secret:t,end:e,keep:n}){let o=Ar(t),i=s(`console-secret-maker-${t.maker_state}`,{name:t.maker===null?"":nu(t.maker),date:xe(t.made_at)});return r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:o}),r("p",{class:t.left_behind?"hint is-wrong":void 0,children:[i," ",t.taken_over&&s("console-secret-is-taken-over")]})]}),r("div",{class:"row-actions",children:[t.left_behind&&r("button",{type:"button",class:"button button-quiet","aria-label":`${s("console-secret-take-over")}: ${o}`,onClick:()=>n(t),children:s("console-secret-take-over")}),r("button",{type:"button",class:"button button-quiet is-danger","aria-label":`${s("console-secret-end")}: ${o}`,onClick:()=>e(t),children:s("console-secret-end")})]})]})}function Ar(t){let{title:e}=t;return"group"in t?s("console-secret-webhook",{webhook:Le(t.webhook),title:e}):s("console-secret-key",{key:t.key,title:e})}function nu(t){let e=de(t);return e===t?t:`${e} (${t})`}function xi({title:t,user:e,name:n,save:o,close:i}){return r(ne,{title:t,close:i,children:r(K,{attempts:B(),submit:a=>o(a("name")).then(i),children:[r("label",{children:[s("rename-display-name"),r("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),r("p",{class:"form-note",children:s("rename-everybody-sees-also-on",{user:e})}),r("button",{type:"submit",class:"button",children:s("save")})]})})}var ru={password:s("console-password"),passkey:s("console-a-passkey"),written_key:s("console-recovery-key")};function Tr({state:t,ways_back:e,password:n,passkeys:o}){return t==="active"&&(n||o>0)&&e?.length===0}function Mr(t){return Tr(t)?s("console-if-loses-all-devices",{name:t.name}):t.ways_back?.length?s("console-after-loss-all-devices",{ways:t.ways_back.map(e=>ru[e]).join(s("or"))}):""}function Ei({name:t,ways_back:e}){let n=e?.includes("written_key")?s("console-or-recovery-key"):"",o=e?.some(i=>i!=="written_key")?s("console-if-can-still-sign",{name:t}):"";return s("console-whoever-link-gets-account")+s("console-link-does-not-bring",{name:t,key:n,instead:o})}var ou=200,su={invited:s("invited"),active:s("console-active"),suspended:s("console-suspended")};function Pi(){let[t,e]=k(""),[n,o]=k("");W(()=>{let a=setTimeout(()=>o(t.trim()),ou);return()=>clearTimeout(a)},[t]);let i=oe(async a=>{let{users:c,next:l,incomplete:u,unanswered:f}=await x("users",{text:n||void 0,after:a});return{items:c,next:l,gap:bn(f)??(u?s("console-list-is-incomplete"):void 0)}},n);return r(w,{children:[r(q,{title:s("console-users"),children:r("a",{class:"button",href:"#invite",children:[r(C,{name:"plus",size:18})," ",s("invite-people")]})}),r("label",{class:"search",children:[r(C,{name:"search",size:17}),r("input",{type:"search",placeholder:s("console-search"),"aria-label":s("console-search-users"),autocomplete:"off",onInput:a=>e(a.currentTarget.value)})]}),r(U,{answer:i,children:({items:a,next:c,gap:l})=>r(w,{children:[r(pe,{text:l,reload:i.reload}),a.length>0&&r("ul",{class:"card rows",children:a.map(u=>r(iu,{user:u},u.user))}),a.length===0&&l===void 0&&r("p",{class:"card empty",role:"status",children:s("nobody-here-has-such")}),c!==null&&r(G,{work:i.more,children:s("show-more")})]})})]})}function iu({user:t}){return r("li",{children:r("a",{class:"row",href:`#users/${t.user}`,children:[r(ie,{name:t.name,of:{user:t.user},size:"s",online:t.online}),r("span",{class:"row-text",children:[r("strong",{children:t.name}),r("small",{children:[t.user," · ",Ir(t)]})]}),r(Cr,{user:t})]})})}function Cr({user:t}){let{role:e,state:n}=t;return r("span",{class:"tags",children:[e!=="standard"&&r("span",{class:"tag tag-role",children:nt[e]}),t.bot&&r("span",{class:"tag tag-role",children:s("bot-mark")}),Tr(t)&&r("span",{class:"tag is-unwell",children:s("console-no-recovery")}),r("span",{class:`tag tag-${n}`,children:su[n]})]})}function Ir({online:t,last_seen_at:e}){return t?"online":e===null?s("console-never-seen"):s("console-last-seen",{ago:Se(e)})}var au={standard:s("console-standard-user-chats-cannot"),administrator:s("console-administrator-uses-console-can"),owner:s("console-owner-can-do-everything")};function Ai({target:t}){let e=me(()=>x("user",{target:t})),[n,o]=k(),[i,a]=k(),[c,l]=k(!1),u=(d,h,g)=>async()=>{await x(d,{target:t,...g}),await e.reload(),H(h)},f=async d=>{a(await d()),await e.reload()};return r(w,{children:[r("a",{class:"link",href:"#users",children:[r(C,{name:"back",size:16})," ",s("console-users")]}),r(q,{title:e.value?.name??t,children:e.value&&(e.value.role!=="owner"||R.role==="owner")&&r(ue,{label:s("console-change-name"),onClick:()=>l(!0)})}),r(U,{answer:e,children:d=>{let h={account:d,confirm:o,change:u},g=d.role==="owner"&&R.role!=="owner";return r(w,{children:[r(cu,{account:d}),d.bot&&r(Fs,{bot:t}),r(lu,{...h,isProtected:g}),r("h2",{class:"section-title",children:s("console-access")}),g&&r("p",{class:"card empty",children:s("console-only-owner-can-change")}),t===R.user&&r("p",{class:"card empty",children:s("console-nobody-changes-their-own")}),!g&&t!==R.user&&r(du,{...h,makeLink:f}),d.state==="suspended"&&r(w,{children:[r("h2",{class:"section-title",children:s("console-secrets-may-know",{name:d.name})}),r(Or,{maker:t})]})]})}}),n&&r(ae,{...n,close:()=>o(void 0)}),c&&r(xi,{title:s("console-change-name"),user:t,name:e.value?.name??"",save:d=>u("rename",s("console-name-is-changed"),{name:d})(),close:()=>l(!1)}),i&&!n&&r(bu,{...i,close:()=>a(void 0)})]})}function cu({account:t}){let{user:e,name:n,online:o,password:i,passkeys:a,link_expires_at:c}=t,l=[...t.provider===void 0?[]:[t.provider],...i?[s("console-with-password")]:[],...a>0?[s("console-with-passkeys",{count:a})]:[]];return r("div",{class:"card row",children:[r(ie,{name:n,of:{user:e},size:"l",online:o}),r("div",{class:"row-text",children:[r("strong",{children:[e," · ",Ir(t)]}),r("p",{children:[l.length>0?s("console-signs-in-with",{methods:l.join(s("or"))}):t.bot?s("console-bot-signs-in"):s("console-not-chosen-password-or"),c!==null&&s("console-link-is-open-until",{time:He(c)})]}),Mr(t)!==""&&r("p",{children:Mr(t)}),r("a",{class:"link",href:`#audit/${e}`,children:s("console-changes-of-this-account")})]}),r(Cr,{user:t})]})}function lu({account:{name:t,devices:e,bot:n},confirm:o,change:i,isProtected:a}){let c=({device:f,label:d})=>o({title:s("console-sign-out",{device:d??f}),text:s("console-for-device-no-longer",{name:t})+s("console-if-somebody-else-may"),verb:s("console-sign-out-this-device"),work:i("revoke-device",s("console-device-is-signed-out"),{device:f,lost:!1})}),l=({device:f,label:d})=>o({title:s("console-is-lost-or-stolen",{device:d??f}),text:n?s("console-bot-device-lost"):s("console-device-locked-out-at",{name:t})+s("console-cannot-be-undone-if",{name:t}),verb:s("revoke-as-lost-or"),work:i("revoke-device",s("console-device-is-locked-out"),{device:f,lost:!0})}),u=()=>o({title:s("console-sign-out-everywhere-question",{name:t}),text:s("console-every-device-sign-in",{name:t}),verb:s("console-sign-out-everywhere-text"),work:i("sign-out",s("console-all-devices-are-signed"))});return r(w,{children:[r("h2",{class:"section-title",children:s("devices")}),e.length===0&&r("p",{class:"card empty",children:s("console-has-no-device",{name:t})}),e.length>0&&r("ul",{class:"card rows",children:[e.map(f=>r(le,{title:f.label??f.device,text:uu(f),children:!a&&r(w,{children:[r("button",{type:"button",class:"button button-quiet","aria-label":s("console-sign-out-device",{device:f.label??f.device}),onClick:()=>c(f),children:s("sign-out")}),r("button",{type:"button",class:"button button-quiet is-danger","aria-label":s("console-lost-or-stolen",{device:f.label??f.device}),onClick:()=>l(f),children:s("console-lost-or-stolen-text")})]})},f.device)),!a&&!n&&r(le,{title:s("console-all-devices"),text:s("console-for-when-do-not"),children:r(ue,{label:s("console-sign-out-everywhere-text"),onClick:u})})]})]})}function uu({online:t,last_login_at:e,session:n}){return`${t?s("console-connected"):e?s("console-last-connected",{ago:Se(e)}):s("console-never-connected")} ${n?s("console-signed-in-since",{time:He(n.created_at)}):s("console-signed-out-or-uses")}`}function du(t){let{account:e,confirm:n,change:o,makeLink:i}=t,{name:a,state:c}=e;if(c==="suspended")return r(yu,{...t});let l=()=>n({title:s("console-make-link-for",{name:a}),text:Ei(e),verb:s("console-make-link"),isHarmless:!0,work:()=>i(()=>x("recover",{target:e.user}))}),u=()=>n({title:s("console-suspend",{name:a}),text:e.bot?s("console-bot-suspend-text"):`${s("console-signed-out-everywhere-at",{name:a})} ${s("console-secrets-after-suspension")}`,verb:s("console-suspend-text"),work:o("suspend",s("console-is-suspended",{name:a}))}),f=r(le,{title:s("console-suspension"),text:e.bot?s("console-bot-suspension"):s("console-for-somebody-who-leaves"),children:r(ue,{label:s("console-suspend-text"),isDanger:!0,onClick:u})});return e.bot?r("ul",{class:"card rows",children:f}):r("ul",{class:"card rows",children:[r(gu,{...t}),r(mu,{...t}),c==="invited"?r(hu,{...t}):r(le,{title:s("recovery"),text:s("console-for-somebody-who-cannot"),children:r(ue,{label:s("console-make-recovery-link"),onClick:l})}),r(fu,{...t}),f,r(pu,{...t})]})}function fu({account:{user:t,name:e},confirm:n,change:o}){if(on({user:t})===void 0)return null;let i=()=>o("remove-picture",s("face-removed"))().then(()=>jo({user:t}));return r(le,{title:s("face-picture"),text:s("console-picture-text",{name:e}),children:r(ue,{label:s("face-remove"),onClick:()=>n({title:s("console-remove-picture",{name:e}),text:s("console-picture-text",{name:e}),verb:s("face-remove"),work:i})})})}function mu({account:{name:t,colleague:e},confirm:n,change:o}){let i=s(e?"console-make-guest":"console-make-colleague"),a=()=>n({title:s(e?"console-make-guest-question":"console-make-colleague-question",{name:t}),text:s(e?"console-make-guest-text":"console-make-colleague-text",{name:t}),verb:i,isHarmless:!0,work:o("colleague",s("group-changed"),{colleague:!e})});return r(le,{title:s("console-open-groups"),text:s(e?"console-is-colleague":"console-is-guest",{name:t}),children:r(ue,{label:i,onClick:a})})}function pu({account:{name:t,role:e,managed_by:n,opened_by_bot:o},confirm:i,change:a}){let[c,l]=k(!1),u=B(),f=()=>l(!1),d=o?s("console-bot-may-know-password",{name:t}):"",h=()=>i({title:s("console-release-title",{name:t}),text:`${s("console-release-text",{name:t})} ${d}`.trim(),verb:s("console-release"),isHarmless:!0,work:a("bots/release",s("console-released",{name:t}))});if(n!==void 0)return r(le,{title:s("console-management"),text:s("console-managed-by",{bot:n,name:t}),children:r(ue,{label:s("console-release"),onClick:h})});if(e!=="standard"||R.role!=="owner")return null;let g=m=>a("bots/adopt",s("console-managed-by",{bot:m,name:t}),{bot:m})().then(f);return r(le,{title:s("console-management"),text:s("console-not-managed",{name:t}),children:[r(ue,{label:s("console-adopt"),onClick:()=>l(!0)}),c&&r(ne,{title:s("console-adopt"),close:f,children:r(K,{attempts:u,submit:m=>g(m("bot").trim()),children:[r("p",{children:s("console-adopt-text",{name:t})}),d&&r("p",{children:d}),r("label",{children:[s("console-adopt-bot"),r("input",{class:"field",name:"bot",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off"})]}),r("button",{type:"submit",class:"button",children:s("console-adopt")})]})})]})}function hu({account:{user:t,name:e},confirm:n,makeLink:o}){let i=Ys(t),a=()=>n({title:s("console-replace-link-for",{name:e}),text:s("console-former-link-ends-can",{name:e}),verb:s("console-replace-link"),isHarmless:!0,work:()=>o(()=>Zs(t))}),c=i?s("console-send-link-again-if"):s("console-only-browser-made-link");return r(le,{title:s("console-invitation"),text:c,children:[i&&r(G,{work:()=>o(()=>Js(t)),children:s("console-send-again")}),r(ue,{label:s("console-replace"),onClick:a})]})}function gu({account:{name:t,role:e,managed_by:n,opened_by_bot:o},confirm:i,change:a}){let c=o?s("console-promotion-ends-password",{name:t}):n?s("console-promotion-ends-management",{name:t}):"",l=["standard","administrator","owner"].filter(f=>f!==e&&(f!=="owner"||R.role==="owner")),u=f=>i({title:s("console-make-owner-administrator-standard",{name:t,role:f}),text:`${s("console-change-applies-at-once",{rights:au[f]})} ${c}`.trim(),verb:s("console-change-role"),isHarmless:!0,work:a("role",s("console-role-is-changed"),{role:f})});return r(le,{title:s("console-role"),text:`${nt[e]}.`,children:l.map(f=>r(ue,{label:s("console-make-owner-administrator-standard-user",{role:f}),onClick:()=>u(f)},f))})}function yu({account:{user:t,name:e,bot:n},confirm:o,change:i}){let a=()=>o({title:s("console-let-in-again",{name:e}),text:n?s("console-bot-resume-text"):s("console-password-passkeys-work-again",{name:e}),verb:s("console-resume"),isHarmless:!0,work:i("resume",s("console-can-sign-in-again",{name:e}))}),c=()=>o({title:s("console-erase",{name:e}),text:`${s("console-cannot-be-undone-name")} ${s("console-secrets-after-erasure")}`,verb:s("console-erase-for-ever"),word:t,work:async()=>{await x("users/erase",{target:t}),location.replace("#users"),H(s("console-is-erased",{name:e}))}});return r("ul",{class:"card rows",children:[r(le,{title:s("console-suspension"),text:s("console-cannot-sign-in",{name:e}),children:r(ue,{label:s("console-resume"),onClick:a})}),r(le,{title:s("console-erasure"),text:s("console-owner-can-erase-account"),children:R.role==="owner"&&r(ue,{label:s("console-erase-text"),isDanger:!0,onClick:c})})]})}function bu({link:t,expires_in_s:e,close:n}){let o=t.includes("&key=");return r(ne,{title:o?s("console-link-is-ready"):s("console-link-is-made"),close:n,children:r("div",{class:"form",children:[r("p",{children:s("console-works-once-within-send",{duration:$e(e),once:o?"":s("console-and-is-not-shown")})}),r(tt,{label:s("console-link"),address:Tt(t)}),r("button",{type:"button",class:"button",autofocus:!0,onClick:()=>We(Tt(t)),children:[r(C,{name:"copy",size:18})," ",s("console-copy-link")]})]})})}function le({title:t,text:e,children:n}){return r("li",{class:"row",children:[r("div",{class:"row-text",children:[r("strong",{children:t}),r("p",{children:e})]}),r("div",{class:"row-actions",children:n})]})}function ue({label:t,isDanger:e,onClick:n}){return r("button",{type:"button",class:`button button-quiet${e?" is-danger":""}`,onClick:n,children:t})}var vu=[{name:"overview",title:s("console-overview"),icon:"pulse"},{name:"users",title:s("console-users"),icon:"person"},{name:"bots",title:s("console-bots"),icon:"bot"},{name:"secrets",title:s("console-secrets"),icon:"key"},{name:"groups",title:s("console-groups"),icon:"people"},{name:"files",title:s("console-files"),icon:"disk"},{name:"limits",title:s("console-limits"),icon:"settings"},{name:"audit",title:s("console-audit-log"),icon:"list"}],Rr=O(location.hash);function wu(){let[t="",e=""]=Rr.value.slice(1).split("/"),n=t==="invite"?"users":t||"overview";return r("div",{class:"console",children:[r("header",{class:"console-head",children:[r(Jn,{}),r("strong",{children:s("console")}),r("a",{class:"link",href:"/",children:[r(C,{name:"back",size:16})," ",s("console-chats")]})]}),r("nav",{"aria-label":s("console"),children:[vu.map(o=>r("a",{href:`#${o.name}`,"aria-current":o.name===n?"page":void 0,children:[r(C,{name:o.icon})," ",o.title]},o.name)),r("small",{children:[R.user," · ",nt[R.role]]})]}),r("main",{children:[r("div",{class:"stack",children:r(_u,{name:t,user:e})},Rr.value),r(Ms,{}),r(hn,{})]})]})}function _u({name:t,user:e}){switch(t){case"users":return e===""?r(Pi,{}):r(Ai,{target:e});case"invite":return r(wi,{});case"bots":return r(Us,{});case"secrets":return r(Si,{});case"groups":return r(Vs,{});case"files":return r(Hs,{});case"limits":return r(_i,{});case"audit":return r(Ls,{target:e});default:return r(ki,{})}}function Nr({title:t,text:e}){return r("main",{class:"screen",children:[r(Jn,{size:64}),r("h1",{children:t}),r("p",{children:e}),r("a",{class:"button",href:"/",children:s("console-go-to-chats")})]})}async function ku(){return await Ns()?R.role==="standard"?r(Nr,{title:s("console-this-page-is-for"),text:s("console-owner-can-give-that",{user:R.user})}):(Wo(R.user),Qs().catch(()=>{}),r(wu,{})):r(Nr,{title:s("console-sign-in-first"),text:s("console-console-needs-account-owner")})}Rs();Do();addEventListener("hashchange",()=>{be.value?.answer("closed"),Rr.value=location.hash,document.querySelector("main")?.scrollTo(0,0)});ku().catch(t=>r(Nr,{title:s("console-console-cannot-start"),text:Ye(t)})).then(t=>co(t,document.getElementById("app")??document.body));
