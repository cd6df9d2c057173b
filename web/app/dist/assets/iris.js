var Ke=class{constructor(e){this.value=e}valueOf(){return this.value}},re=class extends Ke{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},xe=class extends Ke{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},qe=class t extends Ke{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof Ke)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof Ke&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Zc=100,Zy="⁨",ev="⁩";function tv(t,e,n){if(n===e||n instanceof xe&&e instanceof xe&&n.value===e.value)return!0;if(e instanceof xe&&typeof n=="string"){let r=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===r)return!0}return!1}function eu(t,e,n){return e[n]?fn(t,e[n].value):(t.reportError(new RangeError("No default")),new re)}function Gi(t,e){let n=[],r=Object.create(null);for(let o of e)o.type==="narg"?r[o.name]=Qn(t,o.value):n.push(Qn(t,o));return{positional:n,named:r}}function Qn(t,e){switch(e.type){case"str":return e.value;case"num":return new xe(e.value,{minimumFractionDigits:e.precision});case"var":return nv(t,e);case"mesg":return rv(t,e);case"term":return ov(t,e);case"func":return sv(t,e);case"select":return iv(t,e);default:return new re}}function nv(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new re(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new re(`$${e}`);if(n instanceof Ke)return n;switch(typeof n){case"string":return n;case"number":return new xe(n);case"object":if(qe.supportsValue(n))return new qe(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new re(`$${e}`)}}function rv(t,{name:e,attr:n}){let r=t.bundle._messages.get(e);if(!r)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new re(e);if(n){let o=r.attributes[n];return o?fn(t,o):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new re(`${e}.${n}`))}return r.value?fn(t,r.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new re(e))}function ov(t,{name:e,attr:n,args:r}){let o=`-${e}`,i=t.bundle._terms.get(o);if(!i)return t.reportError(new ReferenceError(`Unknown term: ${o}`)),new re(o);if(n){let c=i.attributes[n];if(c){t.params=Gi(t,r).named;let u=fn(t,c);return t.params=null,u}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new re(`${o}.${n}`)}t.params=Gi(t,r).named;let a=fn(t,i.value);return t.params=null,a}function sv(t,{name:e,args:n}){let r=t.bundle._functions[e];if(!r)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new re(`${e}()`);if(typeof r!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new re(`${e}()`);try{let o=Gi(t,n);return r(o.positional,o.named)}catch(o){return t.reportError(o),new re(`${e}()`)}}function iv(t,{selector:e,variants:n,star:r}){let o=Qn(t,e);if(o instanceof re)return eu(t,n,r);for(let i of n){let a=Qn(t,i.key);if(tv(t,o,a))return fn(t,i.value)}return eu(t,n,r)}function Vi(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new re;t.dirty.add(e);let n=[],r=t.bundle._useIsolating&&e.length>1;for(let o of e){if(typeof o=="string"){n.push(t.bundle._transform(o));continue}if(t.placeables++,t.placeables>Zc)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${Zc}`);r&&n.push(Zy),n.push(Qn(t,o).toString(t)),r&&n.push(ev)}return t.dirty.delete(e),n.join("")}function fn(t,e){return typeof e=="string"?t.bundle._transform(e):Vi(t,e)}var ao=class{constructor(e,n,r){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=r}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let r=this.bundle._intls.get(e);r||(r={},this.bundle._intls.set(e,r));let o=JSON.stringify(n);return r[o]||(r[o]=new e(this.bundle.locales,n)),r[o]}};function Yi(t,e){let n=Object.create(null);for(let[r,o]of Object.entries(t))e.includes(r)&&(n[r]=o.valueOf());return n}var tu=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function nu(t,e){let n=t[0];if(n instanceof re)return new re(`NUMBER(${n.valueOf()})`);if(n instanceof xe)return new xe(n.valueOf(),{...n.opts,...Yi(e,tu)});if(n instanceof qe)return new xe(n.toNumber(),{...Yi(e,tu)});throw new TypeError("Invalid argument to NUMBER")}var av=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function ru(t,e){let n=t[0];if(n instanceof re)return new re(`DATETIME(${n.valueOf()})`);if(n instanceof qe||n instanceof xe)return new qe(n,Yi(e,av));throw new TypeError("Invalid argument to DATETIME")}var ou=new Map;function su(t){let e=Array.isArray(t)?t.join(" "):t,n=ou.get(e);return n===void 0&&(n=new Map,ou.set(e,n)),n}var Zn=class{constructor(e,{functions:n,useIsolating:r=!0,transform:o=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:nu,DATETIME:ru,...n},this._useIsolating=r,this._transform=o,this._intls=su(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let r=[];for(let o=0;o<e.body.length;o++){let i=e.body[o];if(i.id.startsWith("-")){if(n===!1&&this._terms.has(i.id)){r.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(n===!1&&this._messages.has(i.id)){r.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return r}formatPattern(e,n=null,r=null){if(typeof e=="string")return this._transform(e);let o=new ao(this,r,n);try{return Vi(o,e).toString(o)}catch(i){if(o.errors&&i instanceof Error)return o.errors.push(i),new re().toString(o);throw i}}};var Qi=/^(-?[a-zA-Z][\w-]*) *= */gm,iu=/\.([a-zA-Z][\w-]*) *= */y,lv=/\*?\[/y,Zi=/(-?[0-9]+(?:\.([0-9]+))?)/y,cv=/([a-zA-Z][\w-]*)/y,au=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,uv=/^[A-Z][A-Z0-9_-]*$/,lo=/([^{}\n\r]+)/y,dv=/([^\\"\n\r]*)/y,lu=/\\([\\"])/y,cu=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,fv=/^\n+/,uu=/ +$/,mv=/ *\r?\n/g,pv=/( *)$/,hv=/{\s*/y,du=/\s*}/y,gv=/\[\s*/y,yv=/\s*] */y,vv=/\s*\(\s*/y,bv=/\s*->\s*/y,wv=/\s*:\s*/y,_v=/\s*,?\s*/y,kv=/\s+/y,er=class{constructor(e){this.body=[],Qi.lastIndex=0;let n=0;for(;;){let S=Qi.exec(e);if(S===null)break;n=Qi.lastIndex;try{this.body.push(u(S[1]))}catch(y){if(y instanceof SyntaxError)continue;throw y}}function r(S){return S.lastIndex=n,S.test(e)}function o(S,y){if(e[n]===S)return n++,!0;if(y)throw new y(`Expected ${S}`);return!1}function i(S,y){if(r(S))return n=S.lastIndex,!0;if(y)throw new y(`Expected ${S.toString()}`);return!1}function a(S){S.lastIndex=n;let y=S.exec(e);if(y===null)throw new SyntaxError(`Expected ${S.toString()}`);return n=S.lastIndex,y}function c(S){return a(S)[1]}function u(S){let y=f(),I=d();if(y===null&&Object.keys(I).length===0)throw new SyntaxError("Expected message value or attributes");return{id:S,value:y,attributes:I}}function d(){let S=Object.create(null);for(;r(iu);){let y=c(iu),I=f();if(I===null)throw new SyntaxError("Expected attribute value");S[y]=I}return S}function f(){let S;if(r(lo)&&(S=c(lo)),e[n]==="{"||e[n]==="}")return m(S?[S]:[],1/0);let y=F();return y?S?m([S,y],y.length):(y.value=T(y.value,fv),m([y],y.length)):S?T(S,uu):null}function m(S=[],y){for(;;){if(r(lo)){S.push(c(lo));continue}if(e[n]==="{"){S.push(h());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let $=F();if($){S.push($),y=Math.min(y,$.length);continue}break}let I=S.length-1,J=S[I];typeof J=="string"&&(S[I]=T(J,uu));let te=[];for(let $ of S)$ instanceof co&&($=$.value.slice(0,$.value.length-y)),$&&te.push($);return te}function h(){i(hv,SyntaxError);let S=p();if(i(du))return S;if(i(bv)){let y=_();return i(du,SyntaxError),{type:"select",selector:S,...y}}throw new SyntaxError("Unclosed placeable")}function p(){if(e[n]==="{")return h();if(r(au)){let[,S,y,I=null]=a(au);if(S==="$")return{type:"var",name:y};if(i(vv)){let J=v();if(S==="-")return{type:"term",name:y,attr:I,args:J};if(uv.test(y))return{type:"func",name:y,args:J};throw new SyntaxError("Function names must be all upper-case")}return S==="-"?{type:"term",name:y,attr:I,args:[]}:{type:"mesg",name:y,attr:I}}return A()}function v(){let S=[];for(;;){switch(e[n]){case")":return n++,S;case void 0:throw new SyntaxError("Unclosed argument list")}S.push(b()),i(_v)}}function b(){let S=p();return S.type!=="mesg"?S:i(wv)?{type:"narg",name:S.name,value:A()}:S}function _(){let S=[],y=0,I;for(;r(lv);){o("*")&&(I=y);let J=E(),te=f();if(te===null)throw new SyntaxError("Expected variant value");S[y++]={key:J,value:te}}if(y===0)return null;if(I===void 0)throw new SyntaxError("Expected default variant");return{variants:S,star:I}}function E(){i(gv,SyntaxError);let S;return r(Zi)?S=N():S={type:"str",value:c(cv)},i(yv,SyntaxError),S}function A(){if(r(Zi))return N();if(e[n]==='"')return D();throw new SyntaxError("Invalid expression")}function N(){let[,S,y=""]=a(Zi),I=y.length;return{type:"num",value:parseFloat(S),precision:I}}function D(){o('"',SyntaxError);let S="";for(;;){if(S+=c(dv),e[n]==="\\"){S+=B();continue}if(o('"'))return{type:"str",value:S};throw new SyntaxError("Unclosed string literal")}}function B(){if(r(lu))return c(lu);if(r(cu)){let[,S,y]=a(cu),I=parseInt(S||y,16);return I<=55295||57344<=I?String.fromCodePoint(I):"�"}throw new SyntaxError("Unknown escape sequence")}function F(){let S=n;switch(i(kv),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return j(e.slice(S,n))}return e[n-1]===" "?j(e.slice(S,n)):!1}function T(S,y){return S.replace(y,"")}function j(S){let y=S.replace(mv,`
`),I=pv.exec(S)[1].length;return new co(y,I)}}},co=class{constructor(e,n){this.value=e,this.length=n}};var ta={en:"English",de:"Deutsch"},mn=ea("en",`blocks-verb = Block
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
`);function ea(t,e){let n=new Zn(t,{useIsolating:!1});return n.addResource(new er(e)),n}function l(t,e={}){let n=mn.getMessage(t)?.value;return n?mn.formatPattern(n,e,[]):t}function Dt(t){return mn.hasMessage(t)}function _e(){return mn.locales[0]}function uo(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(ta,n))??"en"}function pe(){let t=globalThis.navigator?.language??"en";return uo([t])===_e()&&Sv(t)?t:_e()}function Sv(t){try{return Intl.getCanonicalLocales(t).length>0}catch{return!1}}async function fu(t,e=fetch){if(t!==_e()){if(t==="en"){mn=ea("en",`blocks-verb = Block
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&(mn=ea(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var mu="iris.language";function na(){try{let t=localStorage.getItem(mu);return t===null||t==="system"?"system":uo([t])}catch{return"system"}}function pu(){let t=na();return t==="system"?uo(navigator.languages):t}function hu(t){localStorage.setItem(mu,t),location.reload()}await fu(pu());document.documentElement.lang=_e();var V,vu,sa,ft,ra,ho,bu,mo,wu,ia,oa,Pv,nr=Symbol.for("pv"),go={},yo=[],xv=/^m(i|n|o|s|text|space)$/,_u=Array.isArray,aa=yo.slice,jt=Object.assign;function Lt(t){t&&t.parentNode&&t.remove()}function vo(t,e,n){var r,o,i,a={},c=arguments.length;for(i in e)i=="key"?r=e[i]:i=="ref"&&typeof t!="function"?o=e[i]:a[i]=e[i];return c>2&&(a.children=c>3?aa.call(arguments,2):n),tr(t,a,r,o,null)}function tr(t,e,n,r,o){var i={type:t,props:e,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:nr,__v:o||++vu,__i:-1,__u:0};return!o&&V.vnode&&V.vnode(i),i}function C(t){return t.children}function mt(t,e){this.props=t,this.context=e,this.__g=0}function Ft(t,e){if(e!=null){for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;if(typeof t.type!="function"||t.props.__P)return null}return t.__&&Ft(t.__,t.__i+1)}function gu(t){(8&t.__g||(t.__g|=8,ft.push(t),ho++))&&ra==V.debounceRendering||((ra=V.debounceRendering)||queueMicrotask)(ku)}function ku(){try{for(var t,e,n,r,o,i,a,c=1;ft.length;)if(V.__k&&V.__k(),ft.length>c&&ft.sort(bu),t=ft.shift(),c=ft.length,t&&8&t.__g&&(o=t.__P)&&(r=(e=t.__v).__e,i=[],a=[],(n=jt({constructor:nr},e)).__v=e.__v+1,V.vnode&&V.vnode(n),la(o,n,e,t.__n,o.namespaceURI,32&e.__u?[r]:null,i,r||Ft(e),32&e.__u,a),n.__v=e.__v,n.__.__k[n.__i]=n,Eu(i,n,a),e.__=e.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e=u.__e)})}finally{(ho=ft.length)&&(ra||queueMicrotask)(ku)}}function Su(t,e,n,r,o,i,a,c,u,d,f){var m,h,p,v,b,_,E,A=r.__k||yo;for(_u(e)||(e=[e]),u=Ev(n,e,A,u,_=e.length),m=0;m<_;m++)(p=n.__k[m])!=null&&(h=~p.__i&&A[p.__i]||go,p.__i=m,E=la(t,p,h,o,i,a,c,u,d,f),v=p.__e,(h.ref!=p.ref||8&h.__u)&&(h.ref&&ca(h.ref,null,p,h),p.ref&&f.push(p.ref,p.__c||v,p)),b=b||v,!(4&p.__u)||p.__v&&u&&u==h.__e&&typeof p.type=="function"?typeof p.type=="function"&&E!==void 0?u=E:v&&(u=v.nextSibling):u=Pu(p,u,t,!h.__v),h.__&&(h.__=h.__e=null),p.__u&=-21);return n.__e=b,u}function Ev(t,e,n,r,o){var i,a,c,u,d,f,m,h,p,v=n.length,b=v,_=0,E=0,A=t.__k=Array(o);for(i=0;i<o;i++)(a=e[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=A[i]=tr(null,a):_u(a)?a=A[i]=tr(C,{children:a}):a.constructor===nr&&a.__b?a=A[i]=tr(a.type,a.props,a.key,a.ref,a.__v):A[i]=a,u=i+_,a.__=t,a.__b=t.__b+1,c=null,~(d=a.__i=Av(a,n,u,b))&&(b--,(c=n[d])&&(c.__u|=2)),c&&c.__v?(a.__u|=16,d==u-1?_--:d==u+1?_++:d!=u&&(d>u?_--:_++,E=1)):(~d||(o>v?_--:o<v&&_++),typeof a.type!="function"&&(a.__u|=4))):A[i]=null;if(E){for(f=[],m=[],i=0;i<o;i++)if((a=A[i])&&16&a.__u){for(_=0,h=f.length;_<h;)f[p=_+h>>1]<a.__i?_=p+1:h=p;f[_]=a.__i,m[i]=_+1}for(_=f.length;i--;)m[i]&&(m[i]==_?_--:A[i].__u|=4)}if(b)for(i=0;i<v;i++)!(c=n[i])||2&c.__u||(c.__e==r&&(r=Ft(c)),ua(c,c));return r}function Pu(t,e,n,r){var o,i,a,c,u;if(typeof t.type=="function"){if(t.props.__P)return e;if(o=t.__k)for(i=0;i<o.length;i++)(a=o[i])&&(a.__=t,e=Pu(a,e,n,!1));return e}for(e&&!e.parentNode&&(e=Ft(t))&&!e.parentNode&&(e=null),c=t.__e,u=e;u&&u.nodeType==8;)u=u.nextSibling;for(c!=u&&(!r&&n.moveBefore&&c.parentNode?n.moveBefore(c,e):n.insertBefore(c,e||null)),e=c;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function Av(t,e,n,r){var o,i=t.key,a=t.type,c=e[n],u=c&&!(2&c.__u);if(c===null&&i==null||u&&i==c.key&&a==c.type)return n;if(r>(u?1:0)){for(o=n-1;o>=0;o--)if((c=e[o])&&!(2&c.__u)&&i==c.key&&a==c.type)return o;for(o=n+1;o<e.length;o++)if((c=e[o])&&!(2&c.__u)&&i==c.key&&a==c.type)return o}return-1}function yu(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function fo(t,e,n,r,o){var i,a;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof r=="string"&&(t.style.cssText=r=""),r)for(e in r)n&&e in n||yu(t.style,e);if(n)for(e in n)r&&n[e]===r[e]||yu(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),(t.__e||(t.__e={}))[e]=n,n&&typeof r=="function"||(a=oa[e]||(oa[e]=Cv(e)),(t.__a||(t.__a={}))[e]=ia,i=e!=(e=e.replace(wu,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,a,i):t.removeEventListener(e,a,i));else{if(o=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function Cv(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[mo]==null)e[mo]=ia++;else if(e[mo]<this.__a[t])return;return n(V.event?V.event(e):e)}}}function la(t,e,n,r,o,i,a,c,u,d){var f,m,h,p,v,b,_,E,A,N,D,B,F,T,j,S,y,I,J=e.type;if(e.constructor!==nr)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(e.__u|=u,m=i=[],f.nodeType==8?c=po(f,i):i.push(f),c=i[0]||c),(f=V.__b)&&f(e);e:if(typeof J=="function"){h=a.length;try{if(E=e.props,A=(f=J.prototype)&&f.render,N=(f=J.contextType)&&r[f.__c],D=f?N?N.props.value:f.__:r,(p=n.__c)?(e.__c=p,2&p.__g&&(p.__g|=1)):(A?e.__c=p=new J(E,D):(e.__c=p=new mt(E,D),p.constructor=J,p.render=Mv),N&&N.sub(p),p.state||(p.state={}),p.__n=r,p.__g|=8,p.__h=[],p.__k=[]),A&&(p.__s||(p.__s=p.state),J.getDerivedStateFromProps&&(p.__s==p.state&&(p.__s=jt({},p.__s)),jt(p.__s,J.getDerivedStateFromProps(E,p.__s)))),v=p.props,b=p.state,p.__v=e,n.__c){if(E!==v&&A&&!J.getDerivedStateFromProps&&p.componentWillReceiveProps&&p.componentWillReceiveProps(E,D),e.__v==n.__v&&!(8&p.__g)||!(4&p.__g)&&p.shouldComponentUpdate&&p.shouldComponentUpdate(E,p.__s,D)===!1){e.__v!=n.__v&&(p.props=E,p.state=p.__s,p.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(te){te&&(te.__=e)}),yo.push.apply(p.__h,p.__k),p.__k=[],p.__h.length&&a.push(p),c=Ft(n);break e}p.componentWillUpdate&&p.componentWillUpdate(E,p.__s,D),A&&p.componentDidUpdate&&p.__h.push(function(){p.componentDidUpdate(v,b,_)})}else A&&!J.getDerivedStateFromProps&&p.componentWillMount&&p.componentWillMount(),A&&p.componentDidMount&&p.__h.push(p.componentDidMount);p.context=D,p.props=E,p.__P=t,p.__g&=-5,B=V.__r,F=A?1:25;do p.__g&=-9,B&&B(e),f=p.render(p.props,p.state=p.__s,p.context);while(8&p.__g&&--F);A&&(yo.push.apply(p.__h,p.__k),p.__k=[]),p.state=p.__s,p.getChildContext&&(r=jt({},r,p.getChildContext())),A&&n.__c&&p.getSnapshotBeforeUpdate&&(_=p.getSnapshotBeforeUpdate(v,b)),T=f&&f.type===C&&f.key==null?f.props.children:f,E.__P&&(f=c,o=(t=E.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=t&&(n.__k.some(function(te){te&&ua(te,te)}),n.__k=null),c=n.__k&&Ft(n,0)),c=Su(t,T,e,n,r,o,i,a,c,u,d),E.__P&&(e.__e=null,c=f),e.__u&=-161,m&&m.some(Lt),p.__h.length&&a.push(p),1&p.__g&&(p.__g&=-4)}catch(te){if(a.length=h,e.__v=null,u||i)if(te&&te.then){if(e.__u|=128|u,i){for(~(y=i.indexOf(c||void 0))||(y=i.length);(I=i[y-1])&&I.nodeType==8;)y--;for(;y<i.length;y++)if(I=i[y])if(i[y]=null,j){if(I==S)break}else{if(I.nodeType!=8)break;I.data.startsWith("$s")&&(S=po(j=I))}}if(!j){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;j=c}(f=po(j=e.__c.__z||(e.__c.__z=j)))?(e.__e=j,c=f):e.__e=c,c=c&&c.nextSibling}else i&&i.some(Lt);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),e.__k.some(function($){$&&($.__=e)}),te&&te.then||xu(e),(f=n.__c)&&f.__v!=e&&((e.__c=f).__v=e),V.__e(te,e,n)}}else c=e.__e=Ov(n.__e,e,n,r,o,i,a,u,d,t);return(f=V.diffed)&&f(e),c}function po(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function xu(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(xu))}function Eu(t,e,n){for(var r=0;r<n.length;)ca(n[r++],n[r++],n[r++]);V.__c&&V.__c(e,t),t.some(function(o){try{t=o.__h,o.__h=[],t.some(function(i){i.call(o)})}catch(i){V.__e(i,o.__v)}})}function Ov(t,e,n,r,o,i,a,c,u,d){var f,m,h,p,v,b,_,E,A=n.props||go,N=e.props,D=e.type;if(D=="svg"?o="http://www.w3.org/2000/svg":D=="math"?o="http://www.w3.org/1998/Math/MathML":o||(o="http://www.w3.org/1999/xhtml"),i){for(f=0;f<i.length;f++)if((v=i[f])&&(D?v.localName==D:v.nodeType==3)){t=v,i[f]=null;break}}if(!t){if(E=d.ownerDocument||document,!D)return E.createTextNode(N);t=E.createElementNS(o,D,N.is?N:d),c&&(V.__m&&V.__m(e,i),c=!1),i=null}if(D){if(d=D=="template"&&t.content||t,i=D=="textarea"&&N.defaultValue!=null?null:i&&aa.call(d.childNodes),!c&&i)for(A={},f=0;f<t.attributes.length;f++)A[(v=t.attributes[f]).name]=v.value;for(f in A)v=A[f],f=="dangerouslySetInnerHTML"?h=v:f=="children"||f in N||f=="value"&&"defaultValue"in N||f=="checked"&&"defaultChecked"in N||fo(t,f,null,v,o);for(f in N)v=N[f],f=="children"?p=v:f=="dangerouslySetInnerHTML"?m=v:f=="value"?b=v:f=="checked"?_=v:c&&typeof v!="function"||A[f]===v||fo(t,f,v,A[f],o);m?(c||h&&(m.__html==h.__html||m.__html==t.innerHTML)||(t.innerHTML=m.__html),e.__k=[]):(h&&(t.textContent=""),(D=="foreignObject"||o=="http://www.w3.org/1998/Math/MathML"&&xv.test(D))&&(o="http://www.w3.org/1999/xhtml"),Su(d,p,e,n,r,o,i,a,i?i[0]:n.__k&&Ft(n,0),c,u),i&&i.some(Lt)),c&&D!="textarea"||(f="value",D=="progress"&&b==null?t.removeAttribute(f):b==null||b===t[f]&&(D!="progress"||b)||fo(t,f,b,A[f],o),f="checked",_!=null&&_!=t[f]&&fo(t,f,_,A[f],o))}else A===N||c&&t.data==N||(t.data=N);return t}function ca(t,e,n,r){try{typeof t=="function"?e?e.__x=t(e)||1:r&&(r=r.__c||r.__e)&&(e=r.__x)&&(r.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(o){V.__e(o,n)}}function ua(t,e,n){var r,o,i,a;if(V.unmount&&V.unmount(t),!(r=t.ref)||r.current&&r.current!=t.__e||ca(r,null,e,t),r=t.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(c){V.__e(c,e)}r.__P=r.__n=null}if(r=t.__k)for(a=0;a<r.length;a++)r[a]&&ua(r[a],e,typeof t.type!="function"||n&&!t.props.__P);n||((r=t.__c)&&(r=r.__z)&&(o=po(r,i=[]))&&(r==t.__e&&i.some(Lt),Lt(o),Lt(r)),Lt(t.__e)),t.__e=t.__c=t.__=null}function Mv(t,e,n){return this.constructor(t,n)}function Au(t,e){var n,r,o,i;V.__&&V.__(t,e),e.nodeType==9&&(e=e.documentElement),r=(n=t&&32&t.__u)?null:e.__k,e.__k=tr(C,{children:[t]}),o=[],i=[],la(e,e.__k,r||go,go,e.namespaceURI,r?null:e.firstChild?aa.call(e.childNodes):null,o,r?r.__e:e.firstChild,n,i),Eu(o,e.__k,i),e.__k.props.children=null}V={__e:function(t,e,n,r){for(var o,i,a;e=e.__;)if((o=e.__c)&&(e=o.__v)&&!(1&o.__g)){o.__g|=4;try{if((a=(i=o.constructor)&&i.getDerivedStateFromError)&&o.setState(i.getDerivedStateFromError(t)),o.componentDidCatch&&(o.componentDidCatch(t,r||{}),a=1),a&&8&o.__g)return void(o.__g|=2)}catch(c){t=c}}throw ho=0,t}},vu=0,sa=function(t){return t!=null&&t.constructor===nr},mt.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=jt({},this.state)),typeof t=="function"&&(t=t(jt({},n),this.props)),t&&(jt(n,t),this.__v&&(e&&this.__k.push(e),gu(this)))},mt.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),gu(this))},mt.prototype.render=C,ft=[],ho=0,bu=function(t,e){return t.__v.__b-e.__v.__b},mo=Symbol(),wu=/(PointerCapture)$|Capture$/i,ia=0,oa={},Pv=0;var Du,Ee,Cu,da=Object.is,bo=0,Lu=[],wo=[],he=V,Ou=he.__r,Mu=he.diffed,Tu=he.__c,Iu=he.unmount;function or(t){var e=Du++;he.__h&&he.__h(Ee,e,bo||t),bo=0;var n=Ee.__H||(Ee.__H={__:[],__h:[]});return n.__[e]||(n.__[e]={})}function g(t){return bo=1,Tv(Fu,t)}function Tv(t,e,n){var r,o=or(2);return o.t=t,o.__c||(o.__=[n?n(e):Fu(void 0,e),function(i){var a=(o.__N||o.__)[0],c=o.t(a,i);da(a,c)||(o.__N=[c,o.__[1]],o.__c.setState({}))}],o.__c=Ee,Ee.__f||(Ee.__f=!0,Ee.shouldComponentUpdate=(r=Ee.shouldComponentUpdate,function(i,a,c){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(function(h){h.__N&&(d=!0,da(h.__[0],h.__N[0])||(f=!0))}),r){var m=r.call(this,i,a,c);return d?m||f:m}return!d||f}))),o.__}function O(t,e){var n=or(3);!he.__s&&ma(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,Ee.__H.__h.push(n))}function oe(t,e){var n=or(4);!he.__s&&ma(n.__H,e)&&(n.__P=!1,n.__=t,n.u=e,Ee.__h.push(n))}function W(t){return bo=5,pn(function(){return{current:t}},[])}function pn(t,e){var n=or(7);return ma(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function _o(){for(var t=or(11),e=Ee.__v;!t.__;){var n=e.__c||e,r=n.__m||!e.__&&(n.__m=["P0",0]);r&&(t.__=r[0]+"-"+r[1]++),e=e.__}return t.__}function ju(t){for(var e,n=[],r=function(){try{rr(e)}catch(o){t?he.__e(o,{__:(e=e.__P)&&e.__v}):(e.__c=function(){throw o},n.push(e))}};e=wo.shift();)r();wo=n}function Iv(){var t;do for(ju(1);t=Lu.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(rr),e.__h.some(fa),e.__h=[]}catch(n){e.__h=[],he.__e(n,t.__v)}}while(wo.length)}he.__k=ju,he.__r=function(t){Ou&&Ou(t);var e=t.__c,n=e.__H;n&&(Ee==e?e.__h=[]:(n.__h.some(rr),n.__h.some(fa)),n.__h=[],n.__.some(function(r){r.__N&&(r.__=r.__N),r.u=r.__N=void 0})),Ee=e,Du=0},he.diffed=function(t){Mu&&Mu(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&Nu(Lu.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),Ee=null},he.__c=function(t,e){e.some(function(n){try{n.__h.some(rr),n.__h=n.__h.filter(function(r){return!r.__||fa(r)})}catch(r){n.__h=[function(){throw r}]}}),Tu&&Tu(t,e)},he.unmount=function(t){Iu&&Iu(t);var e,n,r=t.__c;r&&r.__H&&(r.__H.__.some(function(o){try{if(o.__P&&o.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}o.__P=n,Nu(wo.push(o))}else rr(o)}catch(i){e=i}}),r.__H=void 0,e&&he.__e(e,r.__v))};var Ru=typeof requestAnimationFrame=="function";function Rv(t){var e=function(){clearTimeout(n),Ru&&cancelAnimationFrame(r),setTimeout(t)},n=setTimeout(e,35),r=Ru&&requestAnimationFrame(e)}function Nu(t){t!=1&&Cu==he.requestAnimationFrame||((Cu=he.requestAnimationFrame)||Rv)(Iv)}function rr(t){var e=t.__c;typeof e=="function"&&(t.__c=void 0,e())}function fa(t){t.__c=t.__()}function ma(t,e){return!t||t.length!=e.length||e.some(function(n,r){return!da(n,t[r])})}function Fu(t,e){return typeof e=="function"?e(t):e}var Nv=Symbol.for("preact-signals");function xo(){if(st>1)st--;else{var t,e=!1;for((function(){var o=So;for(So=void 0;o!==void 0;){var i=o.S;if(i.v===o.v)for(var a=i.t;a!==void 0;a=a.x)a.i===o.i&&(a.i=i.i);o=o.o}})();ir!==void 0;){var n=ir;for(ir=void 0,ko++;n!==void 0;){var r=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&Uu(n))try{n.c()}catch(o){e||(t=o,e=!0)}n=r}}if(ko=0,st--,e)throw t}}function ue(t){if(st>0)return t();pa=++Dv,st++;try{return t()}finally{xo()}}var sr,se=void 0;function He(t){var e=se,n=sr;se=void 0,sr=void 0;try{return t()}finally{se=e,sr=n}}var ir=void 0,st=0,ko=0,Dv=0,pa=0,So=void 0,Po=0;function Bu(t){if(se!==void 0){var e=t.n;if(e===void 0||e.t!==se)return e={i:0,S:t,p:se.s,n:void 0,t:se,e:void 0,x:void 0,r:e},se.s!==void 0&&(se.s.n=e),se.s=e,t.n=e,32&se.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=se.s,e.n=void 0,se.s.n=e,se.s=e),e}}function de(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}de.prototype.brand=Nv;de.prototype.h=function(){return!0};de.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:He(function(){var r;(r=e.W)==null||r.call(e)}))};de.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,r=t.x;n!==void 0&&(n.x=r,t.e=void 0),r!==void 0&&(r.e=n,t.x=void 0),t===this.t&&(this.t=r,r===void 0&&He(function(){var o;(o=e.Z)==null||o.call(e)}))}};de.prototype.subscribe=function(t){var e=this;return ae(function(){var n=e.value;He(function(){return t(n)})},{name:"sub"})};de.prototype.valueOf=function(){return this.value};de.prototype.toString=function(){return this.value+""};de.prototype.toJSON=function(){return this.value};de.prototype.peek=function(){var t=this;return He(function(){return t.value})};Object.defineProperty(de.prototype,"value",{get:function(){var t=Bu(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(ko>100)throw new Error("Cycle detected");(function(n){st!==0&&ko===0&&n.l!==pa&&(n.l=pa,So={S:n,v:n.v,i:n.i,o:So})})(this),this.v=t,this.i++,Po++,st++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{xo()}}}});function w(t,e){return new de(t,e)}function Uu(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function Wu(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function Ku(t){for(var e=t.s,n=void 0;e!==void 0;){var r=e.p;e.i===-1?(e.S.U(e),r!==void 0&&(r.n=e.n),e.n!==void 0&&(e.n.p=r)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=r}t.s=n}function Bt(t,e){de.call(this,void 0,e),this.x=t,this.s=void 0,this.g=Po-1,this.f=4}Bt.prototype=new de;Bt.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Po))return!0;if(this.g=Po,this.f|=1,this.i>0&&!Uu(this))return this.f&=-2,!0;var t=se;try{Wu(this),se=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return se=t,Ku(this),this.f&=-2,!0};Bt.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}de.prototype.S.call(this,t)};Bt.prototype.U=function(t){if(this.t!==void 0&&(de.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};Bt.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Bt.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=Bu(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function X(t,e){return new Bt(t,e)}function qu(t){var e=t.j;if(t.j=void 0,typeof e=="function"){st++;var n=se;se=void 0;try{e()}catch(r){throw t.x=void 0,t.f&=-2,t.f|=8,ha(t),r}finally{se=n,xo()}}}function ha(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.s=void 0,qu(t)}function Lv(t){if(se!==this)throw new Error("Out-of-order effect");Ku(this),se=t,this.f&=-2;try{8&this.f&&ha(this)}finally{xo()}}function hn(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,sr&&sr.push(this)}hn.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};hn.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,qu(this),Wu(this),st++;var t=se;return se=this,Lv.bind(this,t)};hn.prototype.N=function(){2&this.f||(this.f|=2,this.u=ir,ir=this)};hn.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||ha(this)};hn.prototype.dispose=function(){this.d()};function ae(t,e){var n=new hn(t,e);try{n.c()}catch(o){throw n.d(),o}var r=n.d.bind(n);return r[Symbol.dispose]=r,r}var Hu,Ao,Eo,Fv=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var $u=[];ae(function(){Hu=this.N})();function Ut(t,e){V[t]=e.bind(null,V[t]||function(){})}function ar(t){if(Eo){var e=Eo;Eo=void 0,e()}Eo=t&&t.S()}function Xu(t){var e=this,n=t.data,r=Uv(n);r.name="ReactiveDom",r.value=n;var o=pn(function(){for(var c=e,u=e.__v;u=u.__;)if(u.__c){u.__c.__$f|=4;break}var d=X(function(){var p=r.value.value;return p===0?0:p===!0?"":p||""}),f=X(function(){return!Array.isArray(d.value)&&!sa(d.value)}),m=ae(function(){if(this.N=zu,f.value){var p=d.value;c.__v&&c.__v.__e&&c.__v.__e.nodeType===3&&(c.__v.__e.data=p)}}),h=e.__$u.d;return e.__$u.d=function(){m(),h.call(this)},[f,d]},[]),i=o[0],a=o[1];return i.value?a.peek():a.value}Xu.displayName="ReactiveTextNode";Object.defineProperties(de.prototype,{constructor:{configurable:!0,value:vo(C,null).constructor},type:{configurable:!0,value:Xu},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});Ut("__b",function(t,e){if(ar(),Ao=void 0,typeof e.type=="string"){var n,r=e.props;for(var o in r)if(o!=="children"){var i=r[o];i instanceof de&&(n||(e.__np=n={}),n[o]=i,r[o]=i.peek())}}t(e)});Ut("__r",function(t,e){if(t(e),e.type!==C){ar();var n,r=e.__c;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=(function(o,i){var a;return ae(function(){a=this},{name:i}),a.c=o,a})((function(o){return function(){var i;Fv&&((i=this.y)==null||i.call(this)),o.__$f|=1,o.setState({})}})(r),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Ao=r,ar(n)}});Ut("__e",function(t,e,n,r){ar(),Ao=void 0,t(e,n,r)});Ut("diffed",function(t,e){ar(),Ao=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var r=e.__np,o=e.props,i=n.U;if(i)for(var a in i){var c=i[a];c===void 0||r&&a in r||(c.d(),i[a]=void 0)}if(r){i||(i={},n.U=i);for(var u in r){var d=i[u],f=r[u];d===void 0?(d=Bv(n,u,f,o),i[u]=d):d.o(f,o)}}}t(e)});function Bv(t,e,n,r){var o=e in t&&t.ownerSVGElement===void 0,i=w(n);return{o:function(a,c){i.value=a,r=c},d:ae(function(){this.N=zu;var a=i.value.value;r[e]!==a&&(r[e]=a,o?t[e]=a:a!=null&&(a!==!1||e[4]==="-")?t.setAttribute(e,a):t.removeAttribute(e))})}}Ut("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var r=n.U;if(r){n.U=void 0;for(var o in r){var i=r[o];i&&i.d()}}}var a=e.__np;if(a){var c=e.props;for(var u in a)c[u]=a[u]}e.__np=void 0}else{var d=e.__c;if(d){d.__$f|=8;var f=d.__$u;f&&(d.__$u=void 0,f.d());var m=d.__$m;if(m){d.__$m=void 0;for(var h;h=m.pop();)h[Symbol.dispose]&&h[Symbol.dispose]()}}}t(e)});Ut("__k",function(t){return He(t)});Ut("__h",function(t,e,n,r){r<3&&(e.__$f|=2),t(e,n,r)});mt.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,r=n&&n.s!==void 0;for(var o in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(r||i||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var a in t)if(a!=="__source"&&t[a]!==this.props[a])return!0;for(var c in this.props)if(!(c in t))return!0;return!1};function Uv(t,e){return pn(function(){return w(t,e)},[])}var Wv=function(t){queueMicrotask(function(){queueMicrotask(t)})};function Kv(){ue(function(){for(var t;t=$u.shift();)Hu.call(t)})}function zu(){$u.push(this)===1&&(V.requestAnimationFrame||Wv)(Kv)}function be(t){return Dt(`error-${t}`)?l(`error-${t}`):l("error-unknown")}function $e(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function ee(t){let e=$e(t);return Dt(`error-${e}`)||console.error("iris:",t),be(e)}var qv=/([\p{M}\p{Join_Control}]{30})[\p{M}\p{Join_Control}]+/gu;function it(t){return t.replace(qv,"$1")}function G(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var K=class extends Error{constructor(n,r,o={}){super(r);this.code=n;this.fields=o}code;fields};function pt(t){return t instanceof K?t.message:ee(t)}var Hv=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],$v=["name","title","label","taken_by"],ga;function Ju(t){ga=t}async function U(t,e){let n="user"in e&&e.user===ga?.user?ga:void 0,r=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json",...n&&{Authorization:`Bearer ${await n.token()}`}},body:JSON.stringify({device:n?.device,...e}),referrerPolicy:"same-origin"}).catch(()=>{}),o=await r?.text().then(zv).catch(()=>{});if(r?.ok&&o)return o;let i=o?.code??"unavailable";throw new K(i,Xv(i,o?.detail),{...o})}function Xv(t,e){return Dt(`api-${t}`)?l(`api-${t}`):Hv.includes(t)||e===void 0?be(t):e}function zv(t){return JSON.parse(t,(e,n)=>$v.includes(e)&&typeof n=="string"?G(n):n)}var Co=w({address:null,former_addresses:[]}),Oe=X(()=>{let{address:t,former_addresses:e}=Co.value;if(!(t===null||Gu(t)))return e.some(Gu)?t:void 0}),ya=X(()=>Oe.value===void 0?Co.value.former_addresses.filter(t=>t!==location.host):[]);async function Vu(){if(location.protocol!=="https:")return;let t=await U("organisation",{}).catch(()=>({}));Co.value={...Co.value,...t}}function gn(){return Oe.value===void 0?location.origin:`https://${Oe.value}`}function Gu(t){return t.split(":")[0]===location.hostname}var Jv=new TextEncoder().encode("0123456789abcdef");function Oo(t){return Array.from(atob(t),e=>e.charCodeAt(0).toString(16).padStart(2,"0")).join("")}function Yu(t){return btoa(t.replace(/../g,e=>String.fromCharCode(Number.parseInt(e,16))))}function yn(t){let e=n=>{let r=t.charCodeAt(n);return(r&15)+9*(r>>6)};return new Uint8Array(t.length/2).map((n,r)=>16*e(2*r)+e(2*r+1))}function vn(t){let e=n=>(t[n>>1]??0)>>(n%2===0?4:0)&15;return new TextDecoder().decode(new Uint8Array(2*t.length).map((n,r)=>Jv[e(r)]??0))}var M=class t extends Error{constructor(n,r,o=!1,i=0){super(r);this.code=n;this.retryable=o;this.retryAfterMs=i;this.name="IrisError"}code;retryable;retryAfterMs;static refused(n){let{name:r,reason:o=r.replaceAll("_"," "),retryable:i,retry_after_ms:a}=n;return new t(r,o,i,a)}static from(n){return new t(n.code,n.message,n.retryable,n.retryAfterMs)}plain(){let{code:n,message:r,retryable:o,retryAfterMs:i}=this;return{code:n,message:r,retryable:o,retryAfterMs:i}}},lr=class extends M{constructor(e){super("token_revoked",`the server refuses the API key: ${e}`)}};function ke(t){return t instanceof M?t:new M("bad_command",t instanceof Error?t.message:String(t))}function L(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(new M("database_failed",t.error?.message??"failed"))})}function Xe(t){return new Promise((e,n)=>{t.oncomplete=()=>e(),t.onabort=()=>n(new M("database_failed",t.error?.message??"aborted"))})}function cr(t){try{t.abort()}catch{}}function Qu(t,e){e.type==="put_row"?t.put(yn(e.row),e.key):e.type==="delete_row"?t.delete(e.key):e.start<e.end&&t.delete(IDBKeyRange.bound(e.start,e.end,!1,!0))}async function Zu(t,{start:e,end:n,limit:r,is_descending:o}){let i=u=>IDBKeyRange.bound(u,n,!1,!0);if(!o)return L(t.getAll(i(e),r));let a=t.openKeyCursor(i(e),"prev"),c=await L(a);return c?(r>1&&(c.advance(r-1),c=await L(a)),(await L(t.getAll(i(c?.key??e)))).reverse()):[]}function ed(t){let e=new Uint8Array(t.flat().reduce((r,o)=>r+o.length,4*t.length)),n=0;for(let r of t){new DataView(e.buffer).setUint32(n,r.length),n+=4;for(let o of r)e.set(o,n),n+=o.length}return e}var bn=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,td.unregister(this),e}free(){let e=this.__destroy_into_raw();k.__wbg_machine_free(e,0)}addEntropy(e){let n=ze(e,k.__wbindgen_malloc),r=Q,o=k.machine_addEntropy(this.__wbg_ptr,n,r);if(o[1])throw Te(o[0])}command(e,n,r){let o,i;try{let a=+n,c=+r,u=Se(e,k.__wbindgen_malloc,k.__wbindgen_realloc),d=Q,f=k.machine_command(this.__wbg_ptr,u,d,a,c);return o=f[0],i=f[1],Me(f[0],f[1])}finally{k.__wbindgen_free(o,i,1)}}connected(e,n,r){let o=+n,i=+r,a=Se(e,k.__wbindgen_malloc,k.__wbindgen_realloc),c=Q;k.machine_connected(this.__wbg_ptr,a,c,o,i)}deadline(){let e=k.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){k.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){k.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=Se(e,k.__wbindgen_malloc,k.__wbindgen_realloc),r=Q,o=k.machine_handled(this.__wbg_ptr,n,r);if(o[1])throw Te(o[0])}isIdle(){return k.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return k.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return k.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let r=k.machine_losses(this.__wbg_ptr);return e=r[0],n=r[1],Me(r[0],r[1])}finally{k.__wbindgen_free(e,n,1)}}constructor(e,n,r,o,i,a){let c=BigInt.asIntN(64,o),u,d,f,m,h,p,v,b,_,E;try{u=Se(e,k.__wbindgen_malloc,k.__wbindgen_realloc),d=Q,f=Se(n,k.__wbindgen_malloc,k.__wbindgen_realloc),m=Q,h=Se(r,k.__wbindgen_malloc,k.__wbindgen_realloc),p=Q,v=Qv(i)?0:Se(i,k.__wbindgen_malloc,k.__wbindgen_realloc),b=Q,_=ze(a,k.__wbindgen_malloc),E=Q}catch(N){throw _&&k.__wbindgen_free(_,E*1,1),v&&k.__wbindgen_free(v,b*1,1),h&&k.__wbindgen_free(h,p*1,1),f&&k.__wbindgen_free(f,m*1,1),u&&k.__wbindgen_free(u,d*1,1),N}let A=k.machine_new(u,d,f,m,h,p,c,v,b,_,E);if(A[2])throw Te(A[1]);return this.__wbg_ptr=A[0],td.register(this,this.__wbg_ptr,this),this}probe(e,n){k.machine_probe(this.__wbg_ptr,e,n)}received(e,n,r){let o=+n,i=+r,a=ze(e,k.__wbindgen_malloc),c=Q;k.machine_received(this.__wbg_ptr,a,c,o,i)}stored(e,n,r,o,i){let a=+e,c,u,d,f,m,h,p,v;try{c=Zv(n,k.__wbindgen_malloc),u=Q,d=Se(r,k.__wbindgen_malloc,k.__wbindgen_realloc),f=Q,m=ze(o,k.__wbindgen_malloc),h=Q,p=Se(i,k.__wbindgen_malloc,k.__wbindgen_realloc),v=Q}catch(_){throw p&&k.__wbindgen_free(p,v*1,1),m&&k.__wbindgen_free(m,h*1,1),d&&k.__wbindgen_free(d,f*1,1),c&&k.__wbindgen_free(c,u*8,8),_}let b=k.machine_stored(this.__wbg_ptr,a,c,u,d,f,m,h,p,v);if(b[1])throw Te(b[0])}transmit(){let e=k.machine_transmit(this.__wbg_ptr);var n=To(e[0],e[1]).slice();return k.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let r,o;try{let i=k.machine_turn(this.__wbg_ptr,e,n);return r=i[0],o=i[1],Me(i[0],i[1])}finally{k.__wbindgen_free(r,o,1)}}unsettled(){return k.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(bn.prototype[Symbol.dispose]=bn.prototype.free);var qt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,nd.unregister(this),e}free(){let e=this.__destroy_into_raw();k.__wbg_opener_free(e,0)}finish(){let e=k.opener_finish(this.__wbg_ptr);if(e[1])throw Te(e[0])}constructor(e){let n=Se(e,k.__wbindgen_malloc,k.__wbindgen_realloc),r=Q,o=k.opener_new(n,r);if(o[2])throw Te(o[1]);return this.__wbg_ptr=o[0],nd.register(this,this.__wbg_ptr,this),this}open(e){let n=ze(e,k.__wbindgen_malloc),r=Q,o=k.opener_open(this.__wbg_ptr,n,r);if(o[3])throw Te(o[2]);var i=To(o[0],o[1]).slice();return k.__wbindgen_free(o[0],o[1]*1,1),i}parts(){return k.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(qt.prototype[Symbol.dispose]=qt.prototype.free);var wn=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,rd.unregister(this),e}free(){let e=this.__destroy_into_raw();k.__wbg_sealer_free(e,0)}finish(e,n){let r,o;try{let c,u,d,f;try{c=Se(e,k.__wbindgen_malloc,k.__wbindgen_realloc),u=Q,d=Se(n,k.__wbindgen_malloc,k.__wbindgen_realloc),f=Q}catch(h){throw d&&k.__wbindgen_free(d,f*1,1),c&&k.__wbindgen_free(c,u*1,1),h}let m=k.sealer_finish(this.__wbg_ptr,c,u,d,f);var i=m[0],a=m[1];if(m[3])throw i=0,a=0,Te(m[2]);return r=i,o=a,Me(i,a)}finally{k.__wbindgen_free(r,o,1)}}id(){let e,n;try{let i=k.sealer_id(this.__wbg_ptr);var r=i[0],o=i[1];if(i[3])throw r=0,o=0,Te(i[2]);return e=r,n=o,Me(r,o)}finally{k.__wbindgen_free(e,n,1)}}constructor(e,n){let r=+n,o=ze(e,k.__wbindgen_malloc),i=Q,a=k.sealer_new(o,i,r);if(a[2])throw Te(a[1]);return this.__wbg_ptr=a[0],rd.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=k.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=ze(e,k.__wbindgen_malloc),r=Q,o=k.sealer_seal(this.__wbg_ptr,n,r);if(o[3])throw Te(o[2]);var i=To(o[0],o[1]).slice();return k.__wbindgen_free(o[0],o[1]*1,1),i}};Symbol.dispose&&(wn.prototype[Symbol.dispose]=wn.prototype.free);function od(t){let e=Se(t,k.__wbindgen_malloc,k.__wbindgen_realloc),n=Q,r=k.check(e,n),o;return r[0]!==0&&(o=Me(r[0],r[1]),k.__wbindgen_free(r[0],r[1]*1,1)),o}function sd(){let t=k.commands();var e=Vv(t[0],t[1]);return k.__wbindgen_free(t[0],t[1]*4,4),e}function wa(){return k.fileBytesMax()}function id(t){let e=ze(t,k.__wbindgen_malloc),n=Q;return k.isMedia(e,n)!==0}function _a(t,e){let n,r;try{let o,i,a,c;try{o=ze(t,k.__wbindgen_malloc),i=Q,a=Se(e,k.__wbindgen_malloc,k.__wbindgen_realloc),c=Q}catch(d){throw a&&k.__wbindgen_free(a,c*1,1),o&&k.__wbindgen_free(o,i*1,1),d}let u=k.safeMediaType(o,i,a,c);return n=u[0],r=u[1],Me(u[0],u[1])}finally{k.__wbindgen_free(n,r,1)}}function ad(){return k.signatureBytes()>>>0}function ld(t){let e=ze(t,k.__wbindgen_malloc),n=Q,r=k.withoutMetadata(e,n),o;return r[0]!==0&&(o=To(r[0],r[1]).slice(),k.__wbindgen_free(r[0],r[1]*1,1)),o}function Gv(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_5fdf39e2e70b75b3:function(e,n){throw new Error(Me(e,n))},__wbg_call_c84ca2ed0cdfeda3:function(e,n,r,o,i){let a=String.prototype.normalize.call(Me(n,r),Me(o,i)),c=Se(a,k.__wbindgen_malloc,k.__wbindgen_realloc),u=Q;ba().setInt32((e>>>0)+4,u,!0),ba().setInt32((e>>>0)+0,c,!0)},__wbindgen_generic_0000000000000001:function(e,n){return Me(e,n)},__wbindgen_init_externref_table:function(){let e=k.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var td=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>k.__wbg_machine_free(t,1)),nd=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>k.__wbg_opener_free(t,1)),rd=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>k.__wbg_sealer_free(t,1));function Vv(t,e){t=t>>>0;let n=ba(),r=[];for(let o=t;o<t+4*e;o+=4)r.push(k.__wbindgen_externrefs.get(n.getUint32(o,!0)));return k.__externref_drop_slice(t,e),r}function To(t,e){return t=t>>>0,Kt().subarray(t/1,t/1+e)}var Wt=null;function ba(){return(Wt===null||Wt.buffer.detached===!0||Wt.buffer.detached===void 0&&Wt.buffer!==k.memory.buffer)&&(Wt=new DataView(k.memory.buffer)),Wt}var dr=null;function Yv(){return(dr===null||dr.byteLength===0)&&(dr=new Float64Array(k.memory.buffer)),dr}function Me(t,e){if(t=t>>>0,e<=12){let n=Kt(),r=t+e,o="",i=t;for(;i+4<=r;i+=4){let a=n[i],c=n[i+1],u=n[i+2],d=n[i+3];if((a|c|u|d)>127)break;o+=String.fromCharCode(a,c,u,d)}for(;i<r&&!(n[i]>127);i++)o+=String.fromCharCode(n[i]);if(i===r)return o}return tb(Kt().subarray(t,t+e))}var fr=null;function Kt(){return(fr===null||fr.byteLength===0)&&(fr=new Uint8Array(k.memory.buffer)),fr}function Qv(t){return t==null}function ze(t,e){let n=e(t.length*1,1)>>>0;return Kt().set(t,n/1),Q=t.length,n}function Zv(t,e){let n=e(t.length*8,8)>>>0;return Yv().set(t,n/8),Q=t.length,n}function Se(t,e,n){if(n===void 0){let c=mr.encode(t),u=e(c.length,1)>>>0;return Kt().subarray(u,u+c.length).set(c),Q=c.length,u}let r=t.length,o=e(r,1)>>>0,i=Kt(),a=0;for(;a<r;a++){let c=t.charCodeAt(a);if(c>127)break;i[o+a]=c}if(a!==r){a!==0&&(t=t.slice(a)),o=n(o,r,r=a+t.length*3,1)>>>0;let c=Kt().subarray(o+a,o+r),u=mr.encodeInto(t,c);a+=u.written,o=n(o,r,a,1)>>>0}return Q=a,o}function Te(t){let e=k.__wbindgen_externrefs.get(t);return k.__externref_table_dealloc(t),e}var Mo=new TextDecoder("utf-8",{ignoreBOM:!0});Mo.decode();var eb=2146435072,va=0;function tb(t){return va+=t.length,va>=eb&&(Mo=new TextDecoder("utf-8",{ignoreBOM:!0}),Mo.decode(),va=t.length),Mo.decode(t)}var mr=new TextEncoder;"encodeInto"in mr||(mr.encodeInto=function(t,e){let n=mr.encode(t);return e.set(n),{read:t.length,written:n.length}});var Q=0,nb,rb,k;function ob(t,e){return rb=t,k=t.exports,nb=e,Wt=null,dr=null,fr=null,k.__wbindgen_start(),k}async function sb(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(o){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",o);else throw o}let r=await t.arrayBuffer();return await WebAssembly.instantiate(r,e)}else{let r=await WebAssembly.instantiate(t,e);return r instanceof WebAssembly.Instance?{instance:r,module:t}:r}function n(r){switch(r){case"basic":case"cors":case"default":return!0}return!1}}var ur;async function cd(t){return k!==void 0?k:(ur===void 0&&(ur=ib(t),ur.catch(()=>{ur=void 0})),ur)}async function ib(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=Gv();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:r}=await sb(await t,e);return ob(n,r)}var ab=32,ka;function Ro(t){return ka??=lb(t).catch(e=>{throw ka=void 0,e}),ka}async function lb(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:r}=await import(n);e=await r(e)}return cd({module_or_path:e})}function ud(){return new Set(sd())}function dd({ref:t,...e}){let n=od(JSON.stringify({send:e,ref:t}));if(n!==void 0)throw M.refused(JSON.parse(n))}function pr(t,e=ab){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}var Io=class{#e;constructor(e,n,r,o){let i=crypto.getRandomValues(new BigUint64Array(1))[0]??0n,a=o===!1?void 0:JSON.stringify(o);this.#e=pr(c=>new bn(e,n,JSON.stringify(r),i,a,c))}addEntropy(){pr(e=>this.#e.addEntropy(e))}connected(e,n){this.#e.connected(e,n.wall,n.monotonic)}received(e,n){this.#e.received(e,n.wall,n.monotonic)}disconnected(e){this.#e.disconnected(e.wall,e.monotonic)}stored(e,{repeated:n,kept:r,scans:o,messages:i}){let a=i.map(c=>c.map(u=>JSON.stringify(u)));this.#e.stored(e,Float64Array.from(n),JSON.stringify(r),ed(o),JSON.stringify(a))}fetchHistory(){this.#e.fetchHistory()}probe(e){this.#e.probe(e.wall,e.monotonic)}command(e,n){return JSON.parse(this.#e.command(JSON.stringify(e),n.wall,n.monotonic))}handled(e){this.#e.handled(JSON.stringify(e))}turn(e){return JSON.parse(this.#e.turn(e.wall,e.monotonic))}transmit(){return this.#e.transmit()}deadline(){return this.#e.deadline()}losses(){return JSON.parse(this.#e.losses()).losses}unsettled(){return this.#e.unsettled()}isIdle(){return this.#e.isIdle()}isStopped(){return this.#e.isStopped()}free(){this.#e.free()}};var cb=0,Sa=1,ub=["created","invited","added","joined","removed","left","renamed","described","role","policy"],db=["member","admin","owner"],fb=["admins_add","members_add","members_invite","members_describe","only_admins_write","open_history","critical"],mb=["deviceRename","deviceRevoke","groupCreate","groupInvite","groupAdd","groupRemove","groupAccept","groupLeave","groupRename","groupDescribe","groupRole","groupPolicy"],fd=Symbol("settings as handed out");function Pa(){return new Set([...ud(),...mb])}function md({body:t,reference:e,...n}){let r=n.text!==void 0||n.bytes!==void 0,o=n.ref===void 0&&typeof e=="string";return{...n,...t&&!r&&pb(t),...o&&{ref:e}}}function pd(t){let{readReceipts:e,lastSeen:n,at:r,[fd]:o,...i}=t;return e!==void 0&&i.read_receipts===o?.read_receipts&&(i.read_receipts=e),n!==void 0&&i.last_seen===o?.last_seen&&(i.last_seen=n),i}function hd(t){switch(t.name){case"message":case"decrypted":return[{name:t.name,value:hr(t.value)}];case"member":return[{name:t.name,value:hr(t.value)}];case"stored":return[{name:t.name,value:xa(t.value)}];case"sent":return[{name:t.name,value:{...t.value,reference:wd(t.value.ref),outcome:Ea({sent:t.value})}}];case"error":return[{name:t.name,value:Oa(t.value)}];case"group_receipt":return[t,{name:"groupReceipt",value:t.value}];case"conversation":return[{name:t.name,value:{...t.value,flags:_d(t.value)}}];case"settings":return[{name:t.name,value:Aa(t.value)}];case"presence":return[{name:t.name,value:Ca(t.value)}];default:return[t]}}function hr(t){let e=t,n={sentAt:e.sent_at,title:e.group_name??null,origin:e.origin??null};return"change"in e?{...t,...n,from:e.by,with:null,body:kd(e)}:{...t,...n,with:e.group===void 0?e.to??e.from:null,body:Ma(e)}}function gd(t){return{...t,entries:t.entries.map(hr),conversation:t.entries[0]?.conversation??null}}function xa(t){return{...t,body:Ma(t),reference:wd(t.ref),failed:t.failed&&Oa(t.failed)}}function Ea(t){if("error"in t)return{...t,type:"failed",refusal:Oa(t.error)};if("accepted"in t)return t;let{conversation:e,seq:n,sent_at:r}=t.sent;return{...t,type:"sent",conversation:e,seq:n,sentAt:r}}function yd(t){let{last:e}=t,n="change"in e?kd(e):Ma(e.text===null?{kind:e.kind}:e),r="group"in t?t.name:null;return{...t,title:r,lastSeq:t.seq,flags:_d(t),last:{...e,sentAt:e.sent_at,body:n}}}function vd(t){return{...t,title:t.name,createdAt:t.created_at,lastSeq:t.seq}}function Aa(t){return{...t,readReceipts:t.read_receipts,lastSeen:t.last_seen,[fd]:t}}function Ca(t){return{...t,lastSeen:t.last_seen}}function bd(t){return{...t,registeredAt:t.registered_at,lastLogin:t.last_login}}function Oa(t){return{...t,retryAfterMs:t.retry_after_ms}}function wd(t){return typeof t=="string"?t:null}function _d({muted:t,pinned:e,archived:n,blocked:r}){return{muted:t,pinned:e,archived:n,blocked:r}}function pb({kind:t,text:e,base64:n}){if(t===Sa&&e!==void 0)return{text:e};try{return{kind:t,bytes:Oo(n??"")}}catch{throw new M("bad_command","body: base64 is not valid")}}function Ma({text:t,kind:e=Sa,bytes:n=""}){return t===void 0?{kind:e,base64:Yu(n)}:{kind:Sa,text:t}}function kd(t){let{fields:e,numbers:n=[],text:r=""}=hb(t),o=[ub.indexOf(t.change)+1,...n,...new TextEncoder().encode(r)],i={change:t.change,type:t.change,user:t.user,...e};return{kind:cb,base64:btoa(String.fromCharCode(...o)),change:i}}function hb(t){switch(t.change){case"created":case"renamed":return{fields:{name:t.name,title:t.name},text:t.name};case"joined":return{};case"left":return{fields:{...t.owner&&{owner:t.owner},heir:t.owner??null},text:t.owner??""};case"described":return{fields:{description:t.description},text:t.description};case"role":return{fields:{role:t.role},numbers:[db.indexOf(t.role)+1],text:t.user};case"policy":return{fields:{policy:t.policy},numbers:[t.policy.reduce((e,n)=>e|1<<fb.indexOf(n),0)]};default:return{text:t.user}}}var gr=["parts","copies","uploads"],No=class{#e;constructor(e){this.#e=e}async part(e,n){return L(this.#e("readonly").objectStore("parts").get([e,n]))}async whole(e,n){let r=this.#e("readonly"),[o,i]=await Promise.all([L(r.objectStore("parts").count(Pd(e.id))),L(r.objectStore("copies").get(e.id))]);return i&&o===n?{file:e,parts:n,sealedSize:i.bytes}:void 0}async putPart(e,n,r,o){let i=this.#e("readwrite",o),a=i.objectStore("copies"),c=a.get(e),u=i.objectStore("parts").getKey([e,n]);u.onsuccess=()=>{u.result===void 0&&(i.objectStore("parts").put(r,[e,n]),a.put({id:e,bytes:(c.result?.bytes??0)+r.length,usedAt:Date.now()},e))},await Xe(i)}async use(e){let n=this.#e("readwrite","relaxed"),r=Xe(n),o=n.objectStore("uploads").getAllKeys(),i=n.objectStore("copies").getAll();i.onsuccess=()=>{let a=i.result.find(c=>c.id===e);a&&n.objectStore("copies").put({...a,usedAt:Date.now()},e);for(let c of vb(i.result,e,o.result))Do(n,c)},await r}async drop(e){let n=this.#e("readwrite");Do(n,e),n.objectStore("uploads").delete(e),await Xe(n)}async uploads(){return(await L(this.#e("readonly").objectStore("uploads").getAll())).sort((n,r)=>n.order-r.order)}async nextOrder(){return bb(await this.uploads())}async putUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").put(e,e.file.id),await Xe(n)}async finishUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").delete(e),await Xe(n),await this.use(e)}};function vb(t,e,n){let r=t.filter(({id:a})=>a!==e&&!n.includes(a)).sort((a,c)=>c.usedAt-a.usedAt),o=[],i=t.find(({id:a})=>a===e)?.bytes??0;for(let[a,c]of r.entries())i+=c.bytes,(i>536870912||a+1>=2048)&&o.push(c.id);return o}function bb(t){if(t.length>=32)throw new M("busy",`${32} files wait to be sent: wait for them, or cancel some`,!0);return(t.at(-1)?.order??0)+1}function Do(t,e){t.objectStore("parts").delete(Pd(e)),t.objectStore("copies").delete(e)}function Pd(t){return IDBKeyRange.bound([t],[t,[]])}var jo=!1,Lo=new Set,Ia=[];globalThis.document?.addEventListener("freeze",()=>{jo=!0;for(let t of Lo)t.freeze()});globalThis.document?.addEventListener("resume",()=>{jo=!1;for(let e of Lo)e.resume();let t=Ia;Ia=[];for(let e of t)e()});function xd(){return jo}function Ra(t){jo?Ia.push(t):t()}function Ed(t){return Lo.add(t),()=>{Lo.delete(t)}}var wb=12;function Ad(){return crypto.subtle.generateKey({name:"AES-GCM",length:256},!1,["encrypt","decrypt"])}async function Cd(t,e,n){let r=crypto.getRandomValues(new Uint8Array(wb));return{nonce:r,ciphertext:await crypto.subtle.encrypt(Md(e,r),t,yn(n))}}async function Od(t,e,{nonce:n,ciphertext:r}){try{return vn(new Uint8Array(await crypto.subtle.decrypt(Md(e,n),t,r)))}catch{throw new M("database_failed","a stored key is damaged")}}function Md(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(t)}}var kb={code:300,name:"invalid_body",retryable:!1,retry_after_ms:0};async function Td(t,e){let n=r=>t.objectStore(r);await Ht(n("messages"),r=>xb(r,e)),await Ht(n("unsent"),Ld),await Ht(n("settled"),r=>({number:r.number,event:Cb(r)})),await Ht(n("failed"),Ab),await Ht(n("sends"),r=>Ob(r,t)),await Ht(n("waiting"),Mb),await Ht(n("targets"),r=>"user"in r?{with:r.user}:r),await Sb(t),t.db.deleteObjectStore("marks"),t.db.createObjectStore("former")}async function Id(t,e){let{held:n=[]}=await t.query();if(!n.some(a=>a.name===e))return;let r=new BroadcastChannel(e),o=setTimeout(()=>r.close(),1e4);r.onmessage=({data:a})=>{if(a.event?.value.reason?.code!=="database_failed")return;let c={code:"replaced",message:"a newer version has taken over this device",retryable:!1,retryAfterMs:0};r.postMessage({...a,event:{name:"state",value:{...a.event.value,reason:c}}}),clearTimeout(o),r.close()};let i={name:"read",command:{group:"0".repeat(32),seq:1}};r.postMessage({kind:"call",tab:"conversion",id:0,name:"say",given:i})}async function Ht(t,e){let n=null;for(;;){let r=await L(t.getAllKeys(n,512)),o=await L(t.getAll(n,512));for(let[i,a]of o.entries())t.put(await e(a),t.keyPath===null?r[i]:void 0);if(r.length<512)return;n=IDBKeyRange.lowerBound(r.at(-1),!0)}}async function Sb(t){for(let e of await L(t.objectStore("unsent").getAll())){if(!Rd(e.kind))continue;let{number:n,ref:r}=e,i={..."to"in e?{to:e.to}:{group:e.group},...kb};t.objectStore("unsent").delete(n),t.objectStore("failed").put({unsent:e,refusal:i});let a={error:{...i,...r&&{ref:r}}};t.objectStore("settled").put({number:n,event:a}),r?.key!==void 0&&t.objectStore("sends").put({number:n,key:r.key,outcome:a})}}function Rd(t){return t!==void 0&&(t===2||t>=240)}function Pb(t){return Rd(t)?t===2?223:t-16:t}function xb(t,e){let{conversation:n,seq:r,id:o,from:i,title:a,origin:c,body:u,offset:d}=t,f={conversation:n,seq:r,id:o,sent_at:t.sentAt,...a!==null&&{group_name:a},...c!==null&&{origin:c},...d!==void 0&&{offset:d}};if(u.change&&t.with===null)return{...f,group:n,by:i,...Eb(u.change,i)};let m=t.with===null?{group:n}:i===e&&{to:t.with};return{...f,from:i,...m,...Nd({...u,kind:Pb(u.kind)})}}function Eb(t,e){switch(t.type){case"created":case"renamed":return{change:t.type,user:e,name:t.title};case"invited":case"added":case"removed":return{change:t.type,user:t.user};case"joined":return{change:t.type,user:e};case"left":return{change:t.type,user:e,...t.heir!==null&&{owner:t.heir}};case"described":return{change:t.type,user:e,description:t.description};case"role":return{change:t.type,user:t.user,role:t.role};case"policy":return{change:t.type,user:e,policy:t.policy}}}function Nd({kind:t,text:e,base64:n=""}){return e===void 0?{kind:t,bytes:Oo(n)}:{text:e}}function Da(t){return"user"in t?{to:t.user}:t}function Dd(t){if(t===null)return{};let{key:e,reference:n}=JSON.parse(t);return{ref:n===void 0?{key:e}:{key:e,ref:n}}}function Ld({number:t,to:e,body:n,id:r,idGiven:o,reference:i}){return{number:t,...Da(e),...Nd(n),id:r,id_given:o,...Dd(i)}}function La({code:t,name:e,retryable:n,retryAfterMs:r}){return{code:t,name:e,retryable:n,retry_after_ms:r}}function Ab({unsent:t,refusal:e}){return{unsent:Ld(t),refusal:{...Da(t.to),...La(e)}}}function Cb({to:t,id:e,reference:n,outcome:r}){let o={...Da(t),...Dd(n)};return r.type==="failed"?{error:{...o,...e!==null&&{id:e},...La(r.refusal)}}:{sent:{...o,id:e??"",conversation:r.conversation,seq:r.seq,sent_at:r.sentAt}}}async function Ob({number:t,key:e,outcome:n},r){if(!n)return{number:t,key:e,outcome:n};if(n.type==="failed"){let d=await L(r.objectStore("failed").get(t));return{number:t,key:e,outcome:{error:d?.refusal??{to:"",...La(n.refusal)}}}}let{conversation:o,seq:i,sentAt:a}=n,c=await L(r.objectStore("messages").get([o,i])),u=c&&"to"in c?{to:c.to}:{group:o};return{number:t,key:e,outcome:{sent:{...u,id:c?.id??"",conversation:o,seq:i,sent_at:a}}}}function Mb(t){let{offset:e}=t;return"first"in t?{offset:e,event:{gap:{first:t.first,last:e}}}:"item"in t?{offset:e,event:Tb(t.item)}:t}function Tb(t){let{at:e}=t;switch(t.type){case"receipt":return{receipt:{conversation:t.conversation,user:t.user,...t.marks,at:e}};case"groupReceipt":{let{type:n,...r}=t;return{group_receipt:{...r,conversation:t.group}}}case"state":return{conversation:{conversation:t.conversation,read:t.read,unread:t.unread,...t.flags,at:e}};case"settings":{let{readReceipts:n,lastSeen:r,typing:o}=t.settings;return{settings:{read_receipts:n,last_seen:r,typing:o,at:e}}}}}var ja=5;async function jd(t,e,n,r,o){if(!o)return Fa(t,e);let i=t.open(e,ja),a=ja,c;i.onupgradeneeded=({oldVersion:d})=>{let f=i.transaction;a=d,Ib(f,d,n).catch(m=>{c=m instanceof M?m:new M("database_failed",`layout ${d}: ${ke(m).message}`),cr(f)})};let u=await L(i).catch(d=>{throw i.error?.name==="VersionError"?Bd("a newer version of Iris"):c??d});return u.onversionchange=()=>u.close(),a===1&&r&&await Id(r,e),u}async function Fa(t,e){let n=t.open(e);n.onupgradeneeded=()=>n.transaction?.abort();let r=await L(n).catch(()=>{});if(r?.version!==ja)throw r?.close(),new M("unsupported","the local database is missing or has another layout: open the application first");return r.onversionchange=()=>r.close(),r}async function Fd(t){return await L(t.transaction("counters").objectStore("counters").get("heritage"))??{isPlain:!1,tabs:t.name}}async function Ib(t,e,n){let r=t.db;if(e===0)Rb(r);else if(e===1)await Td(t,n),t.objectStore("counters").put({isPlain:!0,tabs:`${r.name}/converted`},"heritage");else if(e!==3&&e!==4)throw Bd(`a version of Iris that was not released (layout ${e})`);e<4&&r.createObjectStore("keys");for(let o of["timeline",...gr])r.createObjectStore(o)}function Rb(t){t.createObjectStore("counters"),t.createObjectStore("unsent",{keyPath:"number"}),t.createObjectStore("settled",{keyPath:"number"}),t.createObjectStore("messages",{keyPath:["conversation","seq"]}).createIndex("offset","offset"),t.createObjectStore("former"),t.createObjectStore("targets"),t.createObjectStore("readMarks"),t.createObjectStore("waiting",{keyPath:"offset"}),t.createObjectStore("failed",{keyPath:"unsent.number"}),t.createObjectStore("sends",{keyPath:"number"}).createIndex("key","key")}function Bd(t){return new M("unsupported",`the local database was written by ${t}, and is left as it is: use that version, or delete it with Iris.forget`)}function Fo(t){return"change"in t?{group:t.group}:t.group===void 0?{with:t.to??t.from}:{group:t.group}}function Bo(t){return"change"in t?{name:"member",value:t}:{name:"message",value:t}}var Nb=0,Ua=["counters","unsent","settled","messages","targets","readMarks","waiting","failed","sends","former","keys","timeline"];function Wa(t){return t.type==="find_kept"||t.type==="scan"||t.type==="read_messages"}function Kd(t){let e=new Map(t.map(n=>[n.type,n]));return t.filter(n=>{if(n.type!=="set_shown"&&n.type!=="set_cursor")return!0;let r=e.get(n.type);return n===r||n.offset>r.offset})}function qd(t,e){let n=e.flatMap(r=>"event"in r?Wo(r.event)??[]:[]);for(let[r,o]of new Map(n.map(i=>[i.conversation,i])))t.objectStore("targets").put(Fo(o),r)}function Hd(t,e,n){let r=o=>t.objectStore(o);switch(n.type){case"put_unsent":{let{unsent:o}=n;Hb(r("counters"),"lastNumber",o.number),r("unsent").put(o);let i=o.ref?.key;i!==void 0&&r("sends").put({number:o.number,key:i,outcome:null});break}case"settle":return Wb(t,n.settled);case"drop_settled":r("settled").delete(n.number);break;case"put_sent":Ba(t,n.event);break;case"put_received":{let{offset:o,event:i}=n,a=Ba(t,i,o);e.add(a?{offset:o,conversation:a.conversation,seq:a.seq}:{offset:o,event:i});break}case"put_decrypted":return Db(t,n.event);case"put_read_mark":r("readMarks").put(n.up_to,Wd(n.target));break;case"drop_read_mark":r("readMarks").delete(Wd(n.target));break;case"set_shown":return e.dropUpTo(n.offset);case"set_cursor":r("counters").put(n.offset,"cursor"),r("counters").put(n.fingerprint,"fingerprint");break;case"start_over":return Fb(t,e,n.at);case"erase":return Lb(t,e,n.messages);default:Qu(r("timeline"),n)}}function Ba(t,e,n){let r=Wo(e);if(!r)return;let o=n===void 0?r:{...r,offset:n};return t.objectStore("messages").put(o),r}async function Db(t,e){let n=Wo(e);if(!n)return;let r=await L(t.objectStore("messages").get([n.conversation,n.seq]));Ba(t,e,r?.offset)}async function Lb(t,e,n){let r=t.objectStore("messages"),o=t.objectStore("former"),i=await Promise.all(n.map(({conversation:u,seq:d})=>L(r.get([u,d])))),a=new Set(n.map(({conversation:u,id:d,from:f})=>`${u} ${d} ${f}`)),c=i.filter(u=>u!==void 0).filter(u=>a.has(yr(u)));for(let u of c)r.delete([u.conversation,u.seq]),o.put(!0,yr(u));for(let u of n)o.delete(Uo(u)),u.file!==null&&Do(t,u.file);for(let{offset:u}of(await e.unpack()).filter(jb(a,c)))t.objectStore("waiting").delete(u)}function jb(t,e){let n=new Set(e.map(({conversation:r,seq:o})=>`${r} ${o}`));return r=>"event"in r?"message"in r.event&&t.has(yr(r.event.message)):n.has(`${r.conversation} ${r.seq}`)}async function Fb(t,e,n){let r=t.objectStore("messages");t.objectStore("counters").put(n,"base"),t.objectStore("readMarks").clear();for(let o of await e.unpack()){if("event"in o)continue;let i=await L(r.get([o.conversation,o.seq]));i&&t.objectStore("waiting").put({offset:o.offset,event:vr(i)})}e.add({offset:n,event:{restored:{}}}),await Bb(t)}async function Bb(t){let[e,n]=[t.objectStore("messages"),t.objectStore("former")],r=e.openCursor();for(let o=await L(r);o;o=await L(r)){let{offset:i,...a}=o.value;n.put(!0,yr(a)),Ub(a)&&n.put(a,Uo(a)),o.continue()}e.clear()}function Ub(t){return!("change"in t)&&!t.unreadable&&t.kind!==Nb&&(t.encrypted===!0||t.text===void 0)}function Uo({conversation:t,id:e,from:n}){return[t,e,n]}function yr(t){return`${t.conversation} ${t.id} ${"change"in t?t.by:t.from}`}async function $d(t,e,{offset:n,event:r},o){let i=Wo(r);if(!i)return;let a=t.objectStore("former");(await Promise.all([i.id,yr(i)].map(u=>L(a.getKey(u))))).every(u=>u===void 0)||(o.push(n),e.dropLastMessage(),t.objectStore("messages").put(i))}function Wb(t,e){let{number:n,event:r}=e,o=t.objectStore("unsent");if("error"in r){let c=o.get(n);c.onsuccess=()=>{if(c.result){let u={unsent:c.result,refusal:r.error};t.objectStore("failed").put(u)}o.delete(n)}}else o.delete(n);t.objectStore("settled").put(e);let i=Kb(e),a=t.objectStore("sends");return i!==void 0&&a.put({number:n,key:i,outcome:r}),n>1024?qb(a,n-1024):void 0}function Kb({event:t}){return("error"in t?t.error:"sent"in t?t.sent:t.accepted).ref?.key}async function qb(t,e){for(let{number:n,outcome:r}of await L(t.getAll(IDBKeyRange.upperBound(e))))r&&t.delete(n)}function Hb(t,e,n){let r=t.get(e);r.onsuccess=()=>{n>(r.result??0)&&t.put(n,e)}}function Wd(t){return"with"in t?`u:${t.with}`:`g:${t.group}`}function Xd(t){let e=t.slice(2);return t.startsWith("u:")?{with:e}:{group:e}}function _n(t){let{offset:e,raw:n,...r}=t;return r}function Ka(t){return!t.hidden&&("change"in t||t.expires_at===void 0||t.expires_at>Date.now())}function Wo(t){return"message"in t?t.message:"member"in t?t.member:void 0}function vr(t){let{offset:e,...n}=t;return"change"in n?{member:n}:{message:n}}function qa(t){if("event"in t)return[t];let{earlier:e=[],...n}=t;return[...e,n]}var Ko=class{#e;#t=[];constructor(e){this.#e=e.objectStore("waiting")}add(e){"event"in e?(this.flush(),this.#e.put(e)):this.#t.push(e)}dropLastMessage(){this.#t.pop()}async dropUpTo(e){this.flush(),this.#e.delete(IDBKeyRange.upperBound(e));let n=await L(this.#e.get(IDBKeyRange.lowerBound(e,!0)));n&&"earlier"in n&&n.earlier.some(r=>r.offset<=e)&&this.#e.put({...n,earlier:n.earlier.filter(r=>r.offset>e)})}async unpack(){this.flush();let e=(await L(this.#e.getAll())).map(qa);for(let n of e.filter(({length:r})=>r>1).flat())this.#e.put(n);return e.flat()}flush(){let e=this.#t.pop();e&&this.#e.put(this.#t.length>0?{...e,earlier:this.#t}:e),this.#t=[]}};var kn=class t{constructor(e,n,r){this.heritage=r;this.#e=e,this.#t=this.#h(n)}heritage;files=new No((e,n)=>this.#m(gr,e,n));#e;#t;#n;#r=!1;#o=!1;#s=new Set;#a=Ed({freeze:()=>this.#s.size>0&&this.#g(),resume:()=>{this.reopen()}});#i=!0;#l;static async open(e,n,r,o,i=!0){let a=await jd(e,Xa(n,r),n,o,i);return new t(e,a,await Fd(a))}async endPlain(){if(!this.heritage.isPlain)return;this.heritage.isPlain=!1;let e=this.#m(["counters"],"readwrite");e.objectStore("counters").put(this.heritage,"heritage"),await Xe(e)}async restore(){let{storageKey:e}=await this.#f(),n=this.#m(Ua,"readonly"),r=E=>n.objectStore(E),[o,i,a,c,u,d,f,m,h,p,v]=await Promise.all([L(r("counters").get("cursor")),L(r("counters").get("fingerprint")),L(r("counters").get("base")),L(r("counters").get("lastNumber")),L(r("unsent").getAll()),L(r("settled").getAll()),L(r("waiting").getAll()),Ha(r("targets")),Ha(r("readMarks")),Ha(r("keys")),L(r("former").getAllKeys(null,1))]);this.#i=v.length>0;let b=async(E,A)=>{if("event"in E)return[E];let N=await L(r("messages").get([E.conversation,E.seq]));if(!N&&E.offset===A.offset)throw new M("database_failed","an undelivered message is missing");return N?[{offset:E.offset,event:vr(N)}]:[]},_=(await Promise.all(f.flatMap(E=>qa(E).map(A=>b(A,E))))).flat();return{cursor:o??0,fingerprint:i??null,base:a??0,last_number:c??0,unsent:u,settled:d,undelivered:_,targets:m,read_marks:h.map(([E,A])=>[Xd(E),A]),keys:await Promise.all(p.map(async([E,A])=>[E,await Od(e,E,A)]))}}async#f(){let e={number:0,storageKey:await Ad()},n=this.#m(["counters"],"readwrite"),r=n.objectStore("counters"),o=r.get("leader"),i=r.get("storageKey");return i.onsuccess=()=>{e.number=(o.result??0)+1,r.put(e.number,"leader"),i.result===void 0?r.put(e.storageKey,"storageKey"):e.storageKey=i.result},await Xe(n),this.#n=void 0,this.#l=e,e}async apply(e){let n={repeated:[],kept:[],scans:[],messages:[]};if(e.every(Wa)){let i=this.#m(["former","messages","timeline"],"readonly");return await Promise.all(e.map(a=>zd(i,a,n))),n}let r=await this.#c(e),o=e.some(i=>i.type==="erase"&&i.messages.some(({file:a})=>a!==null));return await this.#w(i=>this.#d(i,r,e,n),o?gr:[]),{...n,repeated:n.repeated.sort((i,a)=>i-a)}}async#d(e,n,r,o){for(let[a,c]of n)c?e.objectStore("keys").put(c,a):e.objectStore("keys").delete(a);qd(e,r);let i=new Ko(e);for(let a of Kd(r))a.type!=="put_keys"&&(await(Wa(a)?zd(e,a,o):Hd(e,i,a)),(a.type==="start_over"||a.type==="erase")&&(this.#i=!0),a.type==="put_received"&&this.#i&&await $d(e,i,a,o.repeated));i.flush()}async#c(e){let n=this.#l?.storageKey;if(!n)throw Jd();let r=new Map(e.flatMap(o=>o.type==="put_keys"?[[o.name,o.bytes]]:[]));return Promise.all([...r].map(async([o,i])=>[o,i===null?null:await Cd(n,o,i)]))}async restoredAt(){return await L(this.#u("counters").get("base"))??0}async messages(e,n,r){let o=IDBKeyRange.bound([e,0],[e,n],!1,!0),i=this.#u("messages"),a=[];return await $b(i.openCursor(o,"prev"),c=>(Ka(c)&&a.push(_n(c)),a.length<r)),a.reverse()}async receivedBetween(e,n){if(n<=e)return[];let r=this.#u("messages").index("offset");return(await L(r.getAll(IDBKeyRange.bound(e,n,!0,!1)))).filter(Ka)}async unsent(){return L(this.#u("unsent").getAll())}async failed(){return L(this.#u("failed").getAll())}async failedSend(e){return L(this.#u("failed").get(e))}async takeFailed(e){let n;return await this.#w(r=>{let o=r.objectStore("failed"),i=o.get(e);i.onsuccess=()=>{n=i.result,o.delete(e)}}),n}async sendOf(e){let n=this.#u("sends");return L(n.index("key").get(e))}async keepUnseen(e){await this.#w(n=>{let r=n.objectStore("counters"),o=r.get("unseen");o.onsuccess=()=>r.put([...o.result??[],e].slice(-256),"unseen")})}async takeUnseen(){let e=await L(this.#u("counters").get("unseen"));return e&&await this.#w(n=>n.objectStore("counters").delete("unseen")),e??[]}reopen(){return this.#o||this.#y()?this.#n??Promise.resolve(!1):(this.#r||(this.#n=this.#p()),this.#n??Promise.resolve(!1))}close(){this.#o=!0,this.#a(),this.#t.close()}async#p(){this.#r=!0;let e=await Fa(this.#e,this.#t.name).catch(()=>{});return this.#r=!1,e&&(this.#t=this.#h(e)),this.#o&&e?.close(),e!==void 0&&!this.#o}#h(e){return e.onclose=()=>{this.reopen()},e}#g(){for(let e of this.#s)cr(e);this.#t.close()}#y(){try{return this.#t.transaction("counters").abort(),!0}catch{return!1}}#u(e){return this.#m([e],"readonly").objectStore(e)}#m(e,n,r="strict"){xd()&&this.#g();try{let o=this.#t.transaction(e,n,{durability:r});this.#s.add(o);for(let i of["complete","abort"])o.addEventListener(i,()=>this.#s.delete(o));return o}catch(o){throw new M("database_failed",o instanceof Error?o.message:String(o))}}async#w(e,n=[]){let r=this.#m([...Ua,...n],"readwrite"),o=r.objectStore("counters").get("leader"),i=!1;o.onsuccess=()=>{i=o.result!==this.#l?.number,i&&r.abort()};try{await Promise.all([Xe(r),(async()=>e(r))()])}catch(a){throw cr(r),i?Jd():a}}};async function zd(t,e,n){if(e.type==="find_kept"){let r=await L(t.objectStore("former").get(Uo(e)));r&&n.kept.push({offset:0,event:vr(r)})}else if(e.type==="scan"){let r=n.scans.push([])-1;n.scans[r]=await Zu(t.objectStore("timeline"),e)}else{let r=n.messages.push([])-1,o=e.after&&IDBKeyRange.lowerBound(e.after,!0);n.messages[r]=(await L(t.objectStore("messages").getAll(o,e.limit))).map(vr)}}function Jd(){return new M("replaced","another tab has taken over this device")}function Xa(t,e){return`iris:${t}:${e}`}async function qo(t,e){let n=Xa(e,"");return(await t.databases?.().catch(()=>{})??[]).flatMap(({name:o})=>o?.startsWith(n)?o.slice(n.length):[])}function Ho(t,e,n){let r=t.deleteDatabase(Xa(e,n));return new Promise((o,i)=>{r.onsuccess=()=>o(),r.onblocked=()=>o(),r.onerror=()=>i(new M("database_failed",r.error?.message??"failed"))})}async function Ha(t){let[e,n]=await Promise.all([L(t.getAllKeys()),L(t.getAll())]);return n.map((r,o)=>[String(e[o]),r])}function $b(t,e){return new Promise((n,r)=>{t.onerror=()=>r(new M("database_failed",t.error?.message??"failed")),t.onsuccess=()=>{let o=t.result;!o||!e(o.value)?n():o.continue()}})}var za="name",Gd="device",Xb=8;async function Vd(t,e){let n=t.open(Qd(e));n.onupgradeneeded=()=>{n.result.createObjectStore(za).add(zb(),Gd)};let r=await L(n);try{return await L(r.transaction(za).objectStore(za).get(Gd))}finally{r.close()}}async function Yd(t,e){await L(t.deleteDatabase(Qd(e)))}function Qd(t){return`iris-device:${t}`}function zb(){let t=crypto.getRandomValues(new Uint8Array(Xb));return`app-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}var Zd;function Ja({state:t,indexedDB:e,locks:n}){if(t===void 0)return Jb(e??globalThis.indexedDB,n===void 0?globalThis.navigator?.locks:n??void 0);if(!Zd)throw new M("unsupported","the option `state` needs Node: leave it out in a browser, or bundle with the condition `node`");if(e)throw new M("bad_command","give either the option `state` or `indexedDB`");return Zd(t)}function Jb(t,e){if(!t)throw new M("unsupported","there is no IndexedDB here: under Node, name a directory for the keys in the option `state`");return{locks:e,factory:t,deviceName:n=>Vd(t,n),open:(n,r,o)=>kn.open(t,n,r,e,o)}}var $o=class{#e;#t=Pa();constructor(e){this.#e=e}has(e){return this.#t.has(e)}async ask(e,n,r){return br(e,await this.events(n,r))}events(e,n){if(!this.has(e))throw new M("unsupported",`this client does not know ${e}`);return this.#e("ask",{command:e,fields:n})}};function br(t,e){let n=e.map(r=>r[t]).find(r=>r!==void 0);if(n===void 0)throw new M("bad_frame",`no ${t} among the answers`);return n}function wr(t){return"with"in t?{with:t.with}:{group:t.group}}function _r(t){return"to"in t?{with:t.to}:t}var Xo=class{#e=new Map;#t=new Set;#n;constructor(e=n=>console.error("iris: a handler failed",n)){this.#n=e}on(e,n){let r=this.#e.get(e)??new Set;return this.#e.set(e,r),r.add(n),()=>r.delete(n)}iterate(){let e=new Ga(()=>this.#t.delete(e));return this.#t.add(e),e}async emit(e){let o=[...this.#e.get(e.name)??[]].map(a=>({value:c})=>a(c)).map(a=>Gb(a,e,this.#n));for(let a of this.#t)o.push(a.give(e));let i=o.filter(a=>a!==void 0);i.length>0&&await Promise.all(i)}end(){for(let e of this.#t)e.return()}};function Gb(t,e,n){try{let r=t(e);return r instanceof Promise?r.catch(n):void 0}catch(r){n(r);return}}var Ga=class{#e;#t=[];#n;#r;#o=!1;constructor(e){this.#e=e}[Symbol.asyncIterator](){return this}give(e){if(!this.#o)return new Promise(n=>{this.#t.push({event:e,taken:n}),this.#s()})}next(){return this.#n?.(),this.#n=void 0,this.#o?Promise.resolve({done:!0,value:void 0}):new Promise(e=>{this.#r=e,this.#s()})}return(){this.#o=!0,this.#e(),this.#n?.();for(let{taken:e}of this.#t)e();return this.#t=[],this.#r?.({done:!0,value:void 0}),Promise.resolve({done:!0,value:void 0})}#s(){let e=this.#r&&this.#t.shift();!e||!this.#r||(this.#n=e.taken,this.#r({done:!1,value:e.event}),this.#r=void 0)}};var zo=class{#e;#t;isOn;constructor(e,n,r=!0){this.isOn=r,this.#e=e,this.#t=n}async summary(){return await this.#e("encryption","encryption",{})}waits(){return this.#t()}async devices(){return(await this.#e("device_keys","device_keys",{})).items}approve(e){return this.#n("device_approve",{code:e})}refuse(e){return this.#n("device_refuse",{device:e})}remove(e,{lost:n=!1}={}){return this.#n("device_remove",{device:e,lost:n})}removeLost(e,n){return this.#n("device_remove",{device:e,lost:!0,since:n})}async createRecoveryKey(e){return(await this.#e("recovery_key","recovery_create",{current:e})).key}async installRecoveryKey(e,n){return(await this.#e("recovery_key","recovery_create",{key:e,current:n})).key}recover(e){return this.#n("recover",{key:e})}requestApproval(){return this.#n("approval_request",{})}resetIdentity(){return this.#n("identity_reset",{})}contact(e){return this.#e("contact","contact",{user:e})}setCompared({user:e,safety_number:n},r){return this.#n("contact_compared",{user:e,safety_number:n,on:r})}accept(e){return this.#n("contact_accept",{user:e})}setStrict(e){return this.#n("strict",{on:e})}async isStrict(){return(await this.#e("strict","strict",{})).on}conversation(e){return this.#e("conversation_encryption","conversation_encryption",{...e})}allowPlain(e,n){return this.#n("allow_plain",{...e,on:n})}admit(e,n){return this.#n("group_admit",{group:e,user:n})}agree(e,n){return this.#n("agree",{...e,user:n})}async#n(e,n){await this.#e("done",e,n)}};var Jo=class{#e;constructor(e){this.#e=e}async create(e){return(await this.#e("group","group_create",{...e})).group}invite(e,n){return this.#t("group_invite",{group:e,user:n})}add(e,n){return this.#t("group_add",{group:e,user:n})}remove(e,n){return this.#t("group_remove",{group:e,user:n})}accept(e){return this.#t("group_accept",{group:e})}leave(e){return this.#t("group_leave",{group:e})}rename(e,n){return this.#t("group_rename",{group:e,name:n})}describe(e,n){return this.#t("group_describe",{group:e,description:n})}role(e,n,r){return this.#t("group_role",{group:e,user:n,role:r})}policy(e,n){return this.#t("group_policy",{group:e,policy:n})}async get(e){return vd(await this.#e("group","group",{group:e}))}async roster(e,n,r){let o=await this.#e("roster","roster",{group:e,limit:n,after:r});return{...o,members:o.items}}async#t(e,n){await this.#e("done",e,n)}},Go=class{#e;#t;constructor(e,n){this.#e=e,this.#t=n}async watch(e,n){await this.#e("done","presence",{users:e,group:n,watch:!0})}look(e,n){return this.#t(e,n)}};var Vb=48;async function ef(t,e,n){let r=$t("file_too_large",()=>pr(o=>new wn(o,t.size),Vb));try{let o={sealedSize:0,parts:0},i=0;for(let a=r.nextBytes();a!==void 0;a=r.nextBytes()){let c=await Sn(t.slice(i,i+a)),u=$t("file_unreadable",()=>r.seal(c));await n(r.id(),o.parts,u),i+=a,o.sealedSize+=u.length,o.parts+=1}return{...o,file:JSON.parse($t("bad_command",()=>r.finish(e,t.type)))}}finally{r.free()}}async function tf(t,e){let n=$t("file_damaged",()=>new qt(t.key));try{let r=n.parts(),o=[],i;for(let a=0;a<r;a+=1){let c=await e(a),u=$t("file_damaged",()=>n.open(c));i??=_a(u,t.type),o.push(new Blob([u]))}return $t("file_damaged",()=>n.finish()),new Blob(o,{type:i??""})}finally{n.free()}}function nf(t){let e=$t("file_damaged",()=>new qt(t.key));try{return e.parts()}finally{e.free()}}function rf(t){let e=_a(t,"image/png");return e.startsWith("image/")?new Blob([t],{type:e}):void 0}async function Sn(t){try{return new Uint8Array(await t.arrayBuffer())}catch{throw new M("file_unreadable","the file cannot be read: it is a folder, or was changed or moved since it was chosen")}}function $t(t,e){try{return e()}catch(n){throw new M(t,String(n))}}async function of(t){if(!id(await Sn(t.slice(0,ad()))))return t;if(t.size>wa())throw new M("file_too_large",`a file has at most ${wa()} bytes`);let e=ld(await Sn(t));if(!e)throw new M("metadata_unremovable","the picture or video may have a location that cannot be removed: ask before sending it as it is");let{name:n,type:r}=t;return n===void 0?new Blob([e],{type:r}):new File([e],n,{type:r})}var Zb=2*1048576;async function sf(t,e){let{url:n,ticket:r,body:o,progress:i}=t,a=new AbortController,c=performance.now(),u,d=()=>{clearTimeout(u),a.abort()},f=h=>{let p=c+1e3*h/3e3;clearTimeout(u),u=setTimeout(d,6e4+Math.max(0,p-performance.now()))},m=h=>{f(o?h:0),i(h)};t.signal.addEventListener("abort",d);try{if(o&&!e&&typeof XMLHttpRequest<"u")return f(0),await ew({...t,signal:a.signal,progress:m});f(o?.length??0);let h={headers:{Authorization:`Bearer ${r}`},signal:a.signal,credentials:"omit",redirect:"error"},p=await(e??fetch)(n,o?{...h,method:"PUT",body:o}:{...h,method:"GET"});return await tw(p,p.ok&&!o?m:()=>f(0))}finally{clearTimeout(u),t.signal.removeEventListener("abort",d)}}function ew({url:t,ticket:e,body:n,signal:r,progress:o}){return new Promise((i,a)=>{let c=new XMLHttpRequest;c.open("PUT",t),c.setRequestHeader("Authorization",`Bearer ${e}`),c.upload.onprogress=({loaded:u})=>o(u),c.onloadend=()=>{let{status:u,responseText:d}=c;u<200||u>599?a(new TypeError("the request for a file has no answer")):i(new Response(d||null,{status:u,headers:{"Retry-After":c.getResponseHeader("Retry-After")??""}}))},r.addEventListener("abort",()=>c.abort()),c.send(n)})}async function tw(t,e){let n=t.body?.getReader();if(!n)return t;let r=[],o=0;for(let i=await n.read();!i.done;i=await n.read()){if(r.push(i.value),o+=i.value.length,o>Zb)throw await n.cancel(),new TypeError("the answer is longer than a part of a file");e(o)}return new Response(o>0?new Blob(r):null,t)}var Yo=class{#e;#t;#n=0;#r=[];constructor(e,n){this.#e=e,this.#t=n}async parts(e){let n=await this.#o(e,"",{body:void 0,progress:()=>{}});return JSON.parse(new TextDecoder().decode(n)).parts}async put(e,n,r,o){await this.#o(e,`/${n}`,{body:r,progress:af(o)})}get(e,n,r){return this.#o(e,`/${n}`,{body:void 0,progress:af(r)})}async#o(e,n,r){for(let o=500;;o=Math.min(2*o,15e3))try{return await Vo(e.signal,()=>this.#a(()=>this.#s(e,n,r)))}catch(i){if(e.signal.aborted)throw ht();if(i instanceof M&&!i.retryable)throw i;e.ticket=void 0,e.waits(),await iw(Math.max(o,i instanceof M?i.retryAfterMs:0),e.signal)}}async#s(e,n,r){let{id:o,signal:i}=e;e.ticket??=await Vo(i,()=>e.askTicket());let{ticket:a}=e,c=new URL(`/files/${o}${n}`,new URL(this.#e,globalThis.location?.href)).href.replace(/^ws/,"http"),u=await Vo(i,()=>sf({...r,url:c,ticket:a,signal:i},this.#t));if(!u.ok)throw await sw(u);return new Uint8Array(await u.arrayBuffer())}async#a(e){this.#n<2?this.#n+=1:await new Promise(n=>this.#r.push(n));try{return await e()}finally{let n=this.#r.shift();n?n():this.#n-=1}}};function af(t){let e=performance.now();return n=>{performance.now()<e+250||(e=performance.now(),t(n))}}async function sw(t){let{status:e,headers:n}=t,{error:r,message:o}=await t.json().catch(()=>({}));if(r==="no_part")return new M("file_gone","the server lacks a part of the file: ask its sender to send it again");let i=[401,408,429,502,503,504].includes(e),a=Math.min(1e3*Number(n.get("Retry-After"))||0,15e3);return new M(r??"unavailable",o??`a request for a file was answered with the status ${e}`,i,a)}function ht(){return new M("cancelled","the transfer was cancelled")}function Vo(t,e){return t.aborted?Promise.reject(ht()):new Promise((n,r)=>{let o=()=>r(ht());t.addEventListener("abort",o),e().then(n,r).finally(()=>t.removeEventListener("abort",o))})}async function iw(t,e){let n;await Vo(e,()=>new Promise(o=>n=setTimeout(o,t))).finally(()=>clearTimeout(n))}var Qo=class{#e;#t=new Map;#n=Promise.resolve();#r=!1;constructor(e){this.#e=e}load(){return this.#o(async()=>{for(let e of await this.#e.store.uploads()){if(this.#t.has(e.file.id))continue;let n={upload:e,transfer:Zo(e),run:void 0};this.#t.set(e.file.id,n),this.#e.tell(n.transfer)}return this.#s(),[...this.#t.values()].map(({transfer:e})=>e)})}resume(e){return this.#o(async()=>{let n=this.#t.get(e);if(n?.transfer.state!=="failed")return;let{error:r,...o}=n.upload;await this.#e.store.putUpload(o),n.upload=o,n.transfer=Zo(o),this.#e.tell(n.transfer),this.#s()})}cancel(e){return this.#o(async()=>{let n=this.#t.get(e);n&&(n.run?.controller.abort(),await n.run?.ended,n.transfer.state!=="done"&&(this.#t.delete(e),await this.#e.store.drop(e),this.#l(n,{state:"cancelled"}),this.#s()))})}stop(){this.#r=!0;for(let{run:e}of this.#t.values())e?.controller.abort()}#o(e){let n=this.#n.then(e);return this.#n=n.catch(()=>{}),n}#s(){let e=new Set;for(let n of this.#t.values()){let r=lw(n.upload.target);if(this.#r||e.has(r)||["failed","done"].includes(n.transfer.state)||(e.add(r),n.run))continue;let o=new AbortController;n.run={controller:o,ended:this.#a(n,o.signal)}}}async#a(e,n){let{store:r,send:o,isSent:i}=this.#e,{id:a}=e.upload.file,c;try{if(await i(e.upload)||await this.#i(e,n),n.aborted)return;let u=await o(e.upload);this.#l(e,{state:"done",done:e.transfer.size,number:u}),c=async()=>{await r.finishUpload(a),this.#t.delete(a)}}catch(u){if(n.aborted)return;let d=ke(u).plain();e.upload={...e.upload,error:d},this.#l(e,{state:"failed",error:d}),c=async()=>{this.#t.has(a)&&await r.putUpload(e.upload)}}e.run=void 0,this.#o(c).catch(()=>{}),this.#s()}async#i(e,n){let{store:r,remote:o,askTicket:i}=this.#e,{file:a,parts:c,sealedSize:u}=e.upload,d={id:a.id,signal:n,askTicket:()=>i(e.upload),waits:()=>this.#l(e,{state:"waiting"})};for(let f=0;f<3;f+=1){d.ticket=void 0;let m=new Set(await o.parts(d)),h=Array.from({length:c},(p,v)=>v).filter(p=>!m.has(p));if(h.length===0)return;for(let[p,v]of h.entries()){let b=(c-h.length+p)*1048576,_=A=>this.#l(e,{state:"running",done:Math.floor(a.size*Math.min(1,(b+A)/u))});_(0);let E=await r.part(a.id,v);if(!E)throw new M("file_damaged","the browser has lost a part of the file: cancel it, and send it again");await o.put(d,v,E,_)}}throw new M("unavailable","the server does not keep the parts of the file: resume the upload later")}#l(e,n){e.transfer={...e.transfer,...n},this.#e.tell(e.transfer)}};function Zo({target:t,file:e,message:{text:n},error:r}){let{id:o,name:i,type:a,size:c}=e;return{...t,id:o,name:i,type:a,size:c,done:0,...n&&{text:n},...r?{state:"failed",error:r}:{state:"waiting"}}}function lw(t){return"to"in t?`u:${t.to}`:`g:${t.group}`}function gt({from:t,id:e,outbox_number:n,sending:r}){if(n!==void 0&&(r!==void 0||e===void 0))return{outbox_number:n};if(t!==void 0&&e!==void 0)return{from:t,id:e};throw new M("bad_command","a message is named by from and id, or by outbox_number")}var cw=/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g;function Je(t){return t.replace(cw,"�")}var es=class{#e;#t;#n;#r;#o=Promise.resolve();constructor(e,n,r,o){this.#e=e,this.#t=n,this.#n=r,this.#r=o}async upload(e,{signal:n}={}){let r=this.#o.then(()=>this.#a(e,n));this.#o=r.catch(()=>{});let o=await r;return await this.#n("uploads",{}),n?.aborted&&await this.cancel(o.file.id),Zo(o)}withoutMetadata(e){return of(e)}uploads(){return this.#n("uploads",{})}async cancel(e){await this.#n("cancelUpload",{id:e})}async resume(e){await this.#n("resumeUpload",{id:e})}async download(e,{file:n},r={}){if(!n)throw new M("bad_command","the message has no file");let{id:o,size:i}=n,a=new AbortController,c=()=>a.abort(),u=r.signal?[r.signal,this.#r]:[this.#r];if(u.some(({aborted:f})=>f))throw ht();for(let f of u)f.addEventListener("abort",c);let d={id:o,signal:a.signal,askTicket:()=>this.#n("ticket",{place:e,id:o}),waits:()=>{}};try{return await tf(n,async f=>{let m=p=>r.onProgress?.(Math.min(i,f*1048576+p),i),h=await this.#s(d,f,m);return m(h.length),h})}catch(f){throw f instanceof M&&["file_damaged","file_gone"].includes(f.code)&&await this.#e.drop(o),f}finally{for(let f of u)f.removeEventListener("abort",c);await this.#e.use(o).catch(()=>{})}}thumbnail({thumbnail:e}){return e===void 0?void 0:rf(yn(e))}async#s(e,n,r){if(e.signal.aborted)throw ht();let o=await this.#e.part(e.id,n);if(o)return o;let i=await this.#t.get(e,n,r);return await this.#e.putPart(e.id,n,i,"relaxed").catch(()=>{}),i}async#a(e,n){let{blob:r,text:o,reply_to:i,forwarded:a,ref:c}=e,u="to"in e?{to:e.to}:{group:e.group},d={...o&&{text:Je(o)},...i&&{reply_to:gt(i)},...a&&{forwarded:a},ref:c},f=await uw(e),m=await this.#e.nextOrder(),h;try{let p=await ef(r,Je(e.name??r.name??""),(b,_,E)=>{if(h=b,n?.aborted)throw ht();return this.#e.putPart(b,_,E,"strict")}),v={...p,file:{...p.file,...f},target:u,message:d,order:m};if(dd({...u,...d,file:v.file}),n?.aborted)throw ht();return await this.#e.putUpload(v),v}catch(p){throw h!==void 0&&await this.#e.drop(h).catch(()=>{}),p}}};async function uw({width:t,height:e,duration_ms:n,thumbnail:r}){if(r&&r.size>16384)throw new M("bad_command",`thumbnail: at most ${16384} bytes`);return{...t&&{width:Math.round(t)},...e&&{height:Math.round(e)},...n&&{duration_ms:Math.round(n)},...r&&{thumbnail:vn(await Sn(r))}}}function uf(t){return t.name==="sent"||t.name==="accepted"||t.name==="error"}function Xt({number:t,id:e,id_given:n,queued:r,raw:o,ref:i,given:a,...c}){if(!a)return{...c,ref:i?.ref};let{kind:u,bytes:d,...f}=c;return{...f,...a,ref:i?.ref}}function ts(t,e){if("sent"in e){let{ref:o,...i}=e.sent;return{name:"sent",value:{...i,number:t,ref:o?.ref}}}if("accepted"in e){let{ref:o,...i}=e.accepted;return{name:"accepted",value:{...i,number:t,ref:o?.ref}}}let{ref:n,...r}=e.error;return{name:"error",value:{...r,number:t,ref:n?.ref}}}async function df({factory:t,locks:e,user:n,device:r,send:o}){if(!t||!e)return;let i=(await qo(t,n)).filter(a=>a!==r);for(let a of i){let c=await kn.open(t,n,a,e);await e.request(c.heritage.tabs,{ifAvailable:!0},async d=>{if(!d)return;let f=(await c.failed()).map(({unsent:m})=>({...m,id:null}));for(let m of[...await c.unsent(),...f])await o(dw(m,a));c.close(),await Ho(t,n,a)}).finally(()=>c.close())}}function dw(t,e){let{number:n,id:r,ref:o}=t;return{key:o?.key??`${e}:${n}`,message:Xt(t),id:r}}var mw=2;async function ff({conversation:t,seq:e,last:n},r){if(!("kind"in n)||n.kind!==mw)return;let[o]=await r.messages(t,e+1,1);return o?.sent_at===n.sent_at&&!("change"in o)&&o.from===n.from&&o.encrypted?o:void 0}function mf(t,e){if(!e||"change"in e||e.text===void 0)return t;let{read:n}=new TextEncoder().encodeInto(e.text,new Uint8Array(160)),r=e.text.slice(0,n);return{...t,last:{from:e.from,sent_at:e.sent_at,text:r,...e.doubtful&&{doubtful:!0}}}}var ns=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async page(e,n){let r=Math.min(n.limit??256,256),o=n.after===void 0,i={...n,limit:r};for(;;){let a=await this.#e.events("history",{...e,...i}),c=a.flatMap(pw),{more:u}=br("history_end",a),d=c.length===0&&u?a.flatMap(hw):[];if(d.length===0){let m=await this.#r(o?c.slice(-r):c.slice(0,r));return gd({entries:m,more:u||c.length>r})}let f=o?{before:Math.min(...d)}:{after:Math.max(...d)};i={...n,...f,limit:256}}}async*pages(e,n){let r=n.limit??Number.POSITIVE_INFINITY,o={...n};for(;r>0;){let i=await this.page(e,{...o,limit:Math.min(r,256)}),[a,c]=[i.entries[0],i.entries.at(-1)];if(!a||!c||(yield i,r-=i.entries.length,!i.more))return;o=n.after===void 0?{before:a.seq}:{after:c.seq}}}async stored(e,n,r){let o=await this.#t.messages(e,n,r),i=await this.#o(o),[a]=o;return!a||i.length===o.length?i:[...await this.stored(e,a.seq,r-i.length),...i]}async conversations(){let{items:e}=await this.#e.ask("conversations","conversations",{}),n=await Promise.all(e.map(a=>ff(a,this.#t))),r=n.some(Boolean)?(await this.#e.ask("chats","chats",{})).items:[],o=new Map(r.map(({conversation:a,last:c})=>[a,c])),i=[];for(let[a,c]of e.entries()){let u=n[a],d=o.get(c.conversation),[f]=u?d?.seq===u.seq?pf(u,d):await this.#o([u]):[];i.push(yd(mf(c,f)))}return i}async#r(e){let n=async({conversation:i,seq:a,id:c})=>(await this.#t.messages(i,a+1,1)).filter(u=>u.seq===a&&u.id===c&&!hf(u)),r=await this.#o((await Promise.all(e.filter(hf).map(n))).flat()),o=new Map(r.map(i=>[i.seq,{...i,history:!0}]));return e.map(i=>o.get(i.seq)??i)}async#o(e){if(this.#n())return e;let n=[],r=new Map,o=0;for(let[i,a]of e.entries()){if(a.seq>o){let c={after:`s${a.seq-1}`,limit:Math.min(e.length-i,256)},u=await this.#e.ask("timeline","timeline",{...Fo(a),...c});r=new Map(u.items.map(d=>[d.seq,d])),o=Math.max(...u.items.map(({seq:d})=>d??0))}n.push(...pf(a,r.get(a.seq)))}return n}};function pf(t,e){if(e?.type==="deleted")return[];if("change"in t||t.text===void 0)return[t];if(e?.type!=="message"||e.id!==t.id)return t.encrypted?[]:[t];let n=e.doubtful?{...t,doubtful:e.doubtful}:t;if(!e.edited)return[n];let{mentions:r,...o}=n;return[{...o,text:e.text,edited:!0,...e.mentions.length>0&&{mentions:e.mentions}}]}function hf(t){return!("change"in t)&&(t.unreadable==="waiting"||t.unreadable==="no_key")}function pw(t){return"message"in t?[t.message]:"member"in t?[t.member]:[]}function hw(t){return"notice"in t?[t.notice.seq]:"webhook_added"in t?[t.webhook_added.seq]:"webhook_removed"in t?[t.webhook_removed.seq]:[]}var gf=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","notice","webhook_added","webhook_removed"];var gw=[...gf,"transfer"],rs=class{#e=Object.fromEntries(gw.map(e=>[e,new Set]));on(e,n){return this.#e[e].add(n),()=>{this.#e[e].delete(n)}}deliver({name:e,value:n}){if(!Object.hasOwn(this.#e,e))return!1;for(let r of[...this.#e[e]])try{r(n)}catch(o){console.error("iris: a handler failed",o)}return!0}};var yf=["online","focus","pageshow"];function vf(t){if(typeof document>"u")return()=>{};let e=()=>{document.visibilityState==="visible"&&t()};for(let n of yf)addEventListener(n,t);return document.addEventListener("visibilitychange",e),()=>{for(let n of yf)removeEventListener(n,t);document.removeEventListener("visibilitychange",e)}}var yw=["thursday","friday","saturday","sunday","monday","tuesday","wednesday"],os=class{#e;constructor(e){this.#e=e}read(){return this.#e.ask("quiet_hours","quiet_hours",{})}async schedule(e,n=new Intl.DateTimeFormat().resolvedOptions().timeZone){let r=e.length===0?[]:vw(n,(await this.read()).at);return this.#e.ask("quiet_hours","quiet_hours",{spans:e,zone:n,offsets:r})}pause(e){return this.#e.ask("quiet_hours","quiet_hours",{paused_until:e})}};function Va({spans:t,offsets:e,paused_until:n},r){let o=e.findLast(({since:c})=>c<=r)??e[0],i=Math.floor(r/6e4)+(o?.minutes??0),a=({day:c,from:u,until:d})=>{let f=(Sr(d)-Sr(u)+1440)%1440||1440;return(i-yw.indexOf(c)*1440-Sr(u)+10080)%10080<f};return r<n||t.some(a)}function Sr(t){let[e=0,n=0]=t.split(":").map(Number);return e*60+n}function vw(t,e){let n=new Intl.DateTimeFormat("en",{timeZone:t,timeZoneName:"longOffset"}),r=a=>{let[,c,u="0:00"]=/GMT([+-])(\d+:\d+)/.exec(n.format(a))??[];return c==="-"?-Sr(u):Sr(u)},o=e-e%864e5,i=[{since:o,minutes:r(o)}];for(let a=o;a<o+732*864e5;a+=864e5){let c=r(a+864e5);if(c===i.at(-1)?.minutes)continue;let u=a;for(;r(u)!==c;)u+=15*6e4;i.push({since:u,minutes:c})}return i}function bf(t,e,n,r){return _f(t,{...n&&wr(n),text:Je(e),limit:Math.min(r,256)})}async function wf(t,e){let n=[];for await(let r of _f(t,{...e&&wr(e),limit:256}))n.push(...r.hits);return n.reverse()}async function*_f(t,e){let n=crypto.randomUUID(),r=new Set,o=({conversation:i,item:a})=>r.size<r.add(`${i} ${a.key}`).size;try{for(let i=!0;i;)for(let a of await t("search",{id:n,fields:e}))i=a.more,yield{...a,hits:a.hits.filter(o)}}finally{t("endSearch",{id:n}).catch(()=>{})}}var bw=8,kf=2e3;function Qa({heading:t,origin:e,text:n,comment:r}){let i=`${Ya(e)}

${Ya(n)}`.replaceAll("```","'''");return[t,"```",i,"```",Ya(r)].join(`
`).trimEnd()}function Ya(t){let e=[...t];return e.length>kf?`${e.slice(0,kf).join("")}…`:t}async function Sf(t,e,n,r){let o=new URL("/api/v2/administrators",new URL(e,globalThis.location?.href).href.replace(/^ws/,"http")).href,i=await t(o,{headers:{Authorization:`Bearer ${n}`},redirect:"error"}).catch(()=>{}),a=await i?.json().catch(()=>null)??{};if(!i?.ok||!Array.isArray(a.administrators))throw new M("unavailable",a.detail??"the server has not listed its administrators: is it reachable, and new enough?",!0);return a.administrators.filter(c=>!r.includes(c)).slice(0,bw)}async function Pf({conversation:t,from:e,id:n,sent_at:r},o){let i=new TextEncoder().encode(`answer ${o} to ${t} ${e} ${n}`),a=new Uint8Array(await crypto.subtle.digest("SHA-256",i)),c=new DataView(a.buffer);return c.setUint8(0,112|c.getUint8(0)&15),c.setUint8(2,128|c.getUint8(2)&63),(r.toString(16).padStart(12,"0")+vn(a.subarray(0,10))).replace(/^(.{8})(.{4})(.{4})(.{4})/,"$1-$2-$3-$4-")}var ww=new TextEncoder,ss=class{#e;#t;#n=new Map;#r;constructor(e,n,r,o){this.#e=e,this.#t=n,this.#r=o,r.on("sent",i=>this.#a(i.number,{sent:i})),r.on("accepted",i=>this.#a(i.number,{accepted:i})),r.on("error",i=>this.#a(i.number,{error:i}))}async message(e){let n=md(e),{text:r,ref:o,reply_to:i}=n,a=crypto.randomUUID();if(o!==void 0&&ww.encode(JSON.stringify(o)).length>900)throw new M("bad_command",`ref: at most ${900} bytes of JSON`);this.#o();let c={...n,...r!==void 0&&{text:Je(r)},...i&&{reply_to:gt(i)}},u=await this.#e("send",{key:a,message:c});return{number:u,done:this.#s(u,a)}}async answer(e,n,r){let o=await Pf(e,r),i=`answer:${o}`,a=e.group===void 0?{to:e.to??e.from}:{group:e.group};this.#o();let c=await this.#e("send",{key:i,message:{...a,text:Je(n)},id:o});return{number:c,done:this.#s(c,i)}}async outbox(){let[e,n]=await Promise.all([this.#t.unsent(),this.#t.failed()]);return[...e.map(o=>({...Xt(o),number:o.number,queued:o.queued??!1,failed:null})),...n.map(({unsent:o,refusal:i})=>({...Xt(o),number:o.number,queued:!1,failed:i}))].sort((o,i)=>o.number-i.number).map(xa)}async change(e,n){let r=crypto.randomUUID(),o="with"in e?{to:e.with}:{group:e.group},i=await this.#e("send",{key:r,message:{...o,...n}});return{number:i,done:this.#s(i,r)}}#o(){this.#r&&(this.#r=!1,globalThis.navigator?.storage?.persist?.().catch(()=>{}))}#s(e,n){return new Promise(r=>{let o=this.#n.get(e),i=a=>{o?.resolve(a),r(a)};this.#n.set(e,{key:n,resolve:i}),this.#i(e,n)})}#a(e,n){this.#n.get(e)?.resolve(Ea(n)),this.#n.delete(e)}async lookUp(){for(let[e,{key:n}]of[...this.#n])await this.#i(e,n)}async#i(e,n){let r=await this.#t.sendOf(n).catch(()=>{});if(!r?.outcome)return;let o=ts(r.number,r.outcome);this.#a(e,{[o.name]:o.value})}};function Ef(t){if(typeof Worker>"u"||t===void 0)return new Pr;try{return new Za(new Worker(t,{type:"module",name:"iris-ticker"}))}catch{return new Pr}}var Pr=class{#e;after(e,n){clearTimeout(this.#e),this.#e=setTimeout(n,e)}cancel(){clearTimeout(this.#e)}end(){this.cancel()}},Za=class{#e;#t=new Pr;#n=0;#r;constructor(e){this.#e=e,e.onmessage=({data:n})=>{n===this.#n&&this.#o()}}after(e,n){this.#n+=1,this.#r=n,this.#e.postMessage({id:this.#n,ms:e}),this.#t.after(e,()=>this.#o())}cancel(){this.#r=void 0,this.#t.cancel()}end(){this.cancel(),this.#e.terminate()}#o(){let e=this.#r;this.cancel(),e?.()}};if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var is=class{#e;#t;#n;#r="opening";constructor(e,n,r){this.#t=r,this.#e=e(n),this.#e.binaryType="arraybuffer",this.#e.onopen=()=>this.#o(),this.#e.onmessage=o=>this.#s(o.data),this.#e.onclose=()=>this.#a(),this.#e.onerror=()=>this.#a(),this.#n=setTimeout(()=>this.#a(),15e3)}get isOpen(){return this.#r==="open"}get hasRoom(){return this.#r==="open"&&this.#e.bufferedAmount<262144}send(e){if(this.#r==="open")for(let n of Sw(e))this.#e.send(n)}close(){this.#r!=="closed"&&(this.#r="closed",this.#i())}#o(){this.#r==="opening"&&(this.#r="open",clearTimeout(this.#n),this.#t.opened())}#s(e){this.#r==="open"&&(e instanceof ArrayBuffer?this.#t.received(new Uint8Array(e)):this.#a())}#a(){this.#r!=="closed"&&(this.#r="closed",this.#i(),this.#t.closed())}#i(){clearTimeout(this.#n);let e=this.#e;e.onopen=e.onmessage=e.onclose=null,e.onerror=()=>{},e.close()}};function*Sw(t){let e=0,n=0;for(;n<t.length;){let r=3+((t[n+1]??0)<<8|(t[n+2]??0));n>e&&n+r-e>131072&&(yield t.subarray(e,n),e=n),n+=r}n>e&&(yield t.subarray(e,n))}var as=class{#e;#t;#n;#r;#o=[];#s=0;#a;#i;#l=Number.POSITIVE_INFINITY;#f=!1;#d=!1;#c=!1;#p=!1;#h=!1;#g=Number.NEGATIVE_INFINITY;#y=Ae().monotonic;constructor(e){this.#e=e,this.#t=e.machine,this.#i=Ef(e.ticker)}start(){this.#u()}command(e){if(this.#c)throw new M("closed","the client was closed");let n=this.#t.command(e,Ae());if(queueMicrotask(()=>this.#u()),"error"in n)throw M.refused(n.error);return n.number}handled(e){this.#c||(this.#t.handled(e),this.#u())}nudge(){let e=Ae().monotonic;if(this.#c||e<this.#g+1e3)return;this.#g=e;let n=this.#r;if(!n){this.#t.probe(Ae()),this.#u();return}!n.timer&&e<n.at+3e3||this.#S(e)}losses(){if(this.#c)throw new M("closed","the client was closed");return this.#t.losses()}unsettled(){return this.#c?0:this.#t.unsettled()}isIdle(){return this.#c||this.#h||this.#t.isStopped()||this.#t.isIdle()}async stop(){if(this.#p)return;let e=this.#c;this.#c=!0,this.#p=!0,this.#k(),this.#i.end(),(await this.#a??!e)&&this.#o.length>0&&await this.#e.database.apply(this.#o).catch(console.error),this.#t.free()}#u(){if(!this.#c){if(this.#f){this.#d=!0;return}this.#f=!0,Ae().monotonic>=this.#y+6e4&&this.#m();try{do{this.#d=!1;for(let e of this.#t.turn(Ae()))this.#w(e)}while(this.#d)}finally{this.#f=!1}this.#c||(this.#P(),this.#E(),this.#A(),this.#e.turned())}}#m(){this.#y=Ae().monotonic,this.#t.addEntropy()}#w(e){switch(e.type){case"connect":(!this.#r||e.at<this.#r.at)&&this.#S(e.at);break;case"disconnect":this.#k();break;case"store":for(let n of e.operations)this.#o.push(n);this.#s=e.token;break;default:this.#e.report(e)}}#P(){if(this.#a||this.#o.length===0)return;let[e,n]=[this.#o,this.#s];this.#o=[],this.#a=this.#e.database.apply(e).then(r=>{if(this.#a=void 0,this.#c)return!0;try{this.#t.stored(n,r)}catch(o){return this.#x(o),!1}return this.#u(),!0},r=>(this.#a=void 0,this.#x(r),!1))}#x(e){if(this.#c)return;this.#c=!0,this.#k(),this.#i.end();let{code:n,message:r}=ke(e);this.#e.databaseFailed(new M(n==="replaced"?n:"database_failed",r))}#E(){if(!this.#n?.hasRoom)return;let e=this.#t.transmit();e.length>0&&this.#n.send(e)}#A(){let e=this.#n?.isOpen&&!this.#n.hasRoom,n=this.#t.deadline();if(n===void 0&&!e){this.#l=Number.POSITIVE_INFINITY,this.#i.cancel();return}let{monotonic:r}=Ae(),o=Math.min(n??Number.POSITIVE_INFINITY,r+(e?20:6e4));if(r<this.#l&&this.#l<=o)return;this.#l=o;let i=Math.max(0,o-r),a=Date.now()+i;this.#i.after(i,()=>{this.#l=Number.POSITIVE_INFINITY,Date.now()>a+5e3&&this.#t.probe(Ae()),this.#u()})}#S(e){this.#k();let n={at:e,timer:void 0};this.#r=n;let r=Math.max(0,e-Ae().monotonic);n.timer=setTimeout(()=>{n.timer=void 0,this.#O(n)},r)}async#O(e){let n=()=>this.#r===e&&!this.#c;try{let r=await Tw(15e3,Promise.resolve(this.#e.token()));if(!n())return;this.#n=new is(this.#e.openSocket,this.#e.url,{opened:()=>{this.#r=void 0,this.#m(),this.#t.connected(r,Ae()),this.#u()},received:o=>{this.#t.received(o,Ae()),this.#u()},closed:()=>{this.#n=void 0,this.#r===e?this.#_(Mw(this.#e.url)):this.#T()}})}catch(r){if(!n())return;r instanceof lr?this.#M(r):this.#_(ke(r).message)}}#M(e){this.#r=void 0,this.#h=!0,this.#e.refused(e)}#_(e){this.#r=void 0,this.#e.connectFailed(new M("unavailable",e,!0)),this.#T()}#T(){this.#t.disconnected(Ae()),this.#u()}#k(){clearTimeout(this.#r?.timer),this.#r=void 0,this.#n?.close(),this.#n=void 0}};function Mw(t){let e=globalThis.location;return e===void 0||new URL(t,e.href).host===e.host?"the server cannot be reached":`the server cannot be reached, or refuses this page's origin: ${e.origin} has to be in \`origins\` of its section [web]`}function Ae(){return{wall:Date.now(),monotonic:Math.floor(performance.now())}}async function Tw(t,e){let n,r=new Promise((o,i)=>{n=setTimeout(()=>i(new M("timed_out","no token in time",!0)),t)});try{return await Promise.race([e,r])}finally{clearTimeout(n)}}var ls=class{#e;#t=new Map;constructor(e){this.#e=e}next(e,n){let r=this.#t.get(e)??this.#n(e,n);return r.batches.length>0?Promise.resolve(r.batches.splice(0)):new Promise((o,i)=>{r.waiting={resolve:o,reject:i}})}found(e,n){let r=[...this.#t.values()].find(o=>o.query===e);r&&(r.waiting?r.waiting.resolve([n]):r.batches.push(n),r.waiting=void 0)}end(e){let n=this.#t.get(e);n&&(this.#t.delete(e),n.waiting?.reject(new M("busy",`at most ${4} searches run at a time`,!0)),this.#e({end_search:n.query}))}rejectAll(e){for(let{waiting:n}of this.#t.values())n?.reject(e);this.#t.clear()}#n(e,n){let[r]=this.#t.keys();r!==void 0&&this.#t.size>=4&&this.end(r);let o={query:this.#e("text"in n?{search:n}:{mentions:n}),batches:[]};return this.#t.set(e,o),o}};var Rw=["alarm","identity_changed","keys_changed","members_confirmed","approval_requested","send_waits","cannot_read"],Nw=["alarm","identity_changed","contact_changed","members_confirmed","encrypted"],Dw=["timeline_changed","timeline_stale","fetching","transfer"],us=class t{#e;#t;#n;#r=new ls(e=>this.#t.command(e));#o=new Map;#s=new Map;#a=new Map;#i=[];#l=[];#f=0;#d=!1;#c={status:"connecting",reason:null,leads:!0,encryption:null};constructor(e,n){this.#e=e,this.#t=new as({...e,machine:n,report:o=>this.#A(o),turned:()=>this.#x(),connectFailed:o=>this.#v({reason:o.plain()}),refused:o=>this.#I(o),databaseFailed:o=>{e.recover(o).then(i=>i||this.#I(o))}});let r=({key:o,file:i})=>o??`file:${i.id}`;this.#n=new Qo({store:e.database.files,remote:e.remote,askTicket:({target:o,file:i,sealedSize:a})=>this.#g({place:"to"in o?{with:o.to}:o,id:i.id,size:a}),isSent:async o=>await e.database.sendOf(r(o))!==void 0,send:o=>this.#p({key:r(o),message:{...o.target,...o.message,file:o.file}}),tell:o=>this.#b({name:"transfer",value:o},void 0,null)})}static async start(e){let{database:n,told:r}=e,o=await n.restore(),i=new Io(e.user,e.device,o,e.encryption);e.fetchHistory&&i.fetchHistory();let a=new t(e,i);a.#b({name:"state",value:a.#c},void 0,null);let c=o.undelivered[0],u=c?c.offset-1:o.cursor;r.offset??=e.isBackground?o.cursor:u,r.offset<o.base&&o.base<=u&&a.#T(o.base,null);let d=await n.receivedBetween(r.offset,u);for(let f of d)a.#_(Bo(_n(f)),f.offset,null);if(!e.isBackground){for(let f of await n.takeUnseen())a.#b(f,void 0,null);await a.#n.load()}return a.#t.start(),a}get state(){return this.#c}get offset(){return this.#e.told.offset??0}async call(e,n){switch(e){case"send":return this.#p(n);case"search":{let{id:r,fields:o}=n;return this.#r.next(r,o)}case"endSearch":return this.#r.end(n.id),null;case"uploads":return this.#n.load();case"cancelUpload":return await this.#n.cancel(n.id),null;case"resumeUpload":return await this.#n.resume(n.id),null;case"ticket":return this.#g(n);case"ask":return this.#y(n);case"say":{let{command:r,fields:o}=n;return this.#t.command({[r]:o}),null}case"resend":return this.#u(n.number);case"discard":return await this.#P(n.number),null;case"losses":return this.#t.losses();case"sendAgain":return this.#w(n.number);case"waits":return[...this.#a.values()];case"nudge":return this.#t.nudge(),null;default:throw new M("unsupported","no such call")}}idle(){return this.#E()?Promise.resolve():new Promise(e=>this.#l.push(e))}unsettled(){return this.#t.unsettled()}async stop(){this.#n.stop(),this.#R(new M("closed","the client was closed",!0)),await this.#t.stop()}async#p({key:e,message:n,id:r}){let o=await this.#e.database.sendOf(e);if(o)return o.number;let{ref:i,command:a,...c}=n,u=a?{[a]:{...c,to:void 0,with:"to"in c?c.to:void 0}}:{send:{...c,id:r}},d=await this.#h({...u,ref:{key:e,ref:i}});return this.#b({name:"stored",value:{...n,number:d,queued:!1,failed:null}},void 0,null),d}#h(e){let n=this.#t.command(e);return new Promise((r,o)=>this.#s.set(n,{resolve:r,reject:o}))}async#g({place:e,id:n,size:r}){if(this.#c.status==="connecting")throw new M("unavailable","there is no connection",!0);let[o]=await this.#y({command:"file_ticket",fields:{place:e,id:n,size:r}}).catch(i=>{throw i instanceof M&&i.code==="unknown_opcode"?new M("not_supported","the server carries only texts: ask its operator to upgrade it"):i});if(!o||!("file_ticket"in o))throw new M("bad_frame","no ticket among the answers");return o.file_ticket.ticket}#y({command:e,fields:n}){if(this.#c.status==="stopped")return Promise.reject(this.#N());let r=this.#t.command({[e]:n});return new Promise((o,i)=>this.#o.set(r,{resolve:o,reject:i,events:[]}))}async#u(e){let n=await this.#e.database.failedSend(e),r=`resend:${e}`;if(!n)return(await this.#e.database.sendOf(r))?.number??null;let o=Xt(n.unsent),i=await this.#m(r,o)?null:await this.#p({key:r,message:o});return await this.#P(e),i}async#m(e,n){let{files:r}=this.#e.database,{file:o,text:i,reply_to:a,forwarded:c,ref:u}=n,d=o&&await r.whole(o,nf(o));if(!d)return!1;let f="to"in n?{to:n.to}:{group:n.group},m={...i&&{text:i},...a&&{reply_to:a},...c&&{forwarded:c},ref:u};return await r.putUpload({...d,target:f,message:m,key:e,order:await r.nextOrder()}),await this.#n.load(),!0}async#w(e){let n=`again:${e}`,r=this.#t.losses().lost.find(({outbox_number:f})=>f===e),o=this.#t.command({send_again:{outbox_number:e},ref:{key:n}});if(!r||o===0)return(await this.#e.database.sendOf(n))?.number??null;await new Promise((f,m)=>this.#s.set(o,{resolve:f,reject:m}));let i="with"in r?{to:r.with}:{group:r.group},{text:a,kind:c=0,bytes:u=""}=r,d=a===void 0?{kind:c,bytes:u}:{text:a};return this.#b({name:"stored",value:{...i,...d,number:o,queued:!1,failed:null}},void 0,null),o}async#P(e){let n=await this.#e.database.takeFailed(e);return n&&this.#b({name:"discarded",value:{number:e}},void 0,null),n}#x(){if(!(this.#l.length===0||!this.#E()))for(let e of this.#l.splice(0))e()}#E(){return!this.#d&&this.#t.isIdle()}#A(e){switch(e.type){case"stored":this.#s.get(e.number)?.resolve(e.number),this.#s.delete(e.number);break;case"queued":this.#b({name:"queued",value:{number:e.number}},void 0,null);break;case"ticket":this.#o.get(e.query)?.resolve([{file_ticket:{ticket:e.ticket}}]),this.#o.delete(e.query);break;case"refused":this.#v({reason:M.refused(e.error).plain()});break;case"stopped":this.#I(M.refused(e.error));break;case"events":if(e.answer)this.#S(e.answer,e);else for(let n of e.events)this.#O(n,e.mark);break}}#S({query:e,is_complete:n},{events:r,mark:o}){for(let c of r)"found"in c&&this.#r.found(e,c.found);let i=this.#o.get(e);if(i?.events.push(...r),o&&this.#t.handled(o),!n)return;this.#o.delete(e);let a=r.find(c=>"error"in c);a?i?.reject(M.refused(a.error)):i?.resolve(i.events)}#O(e,n){"send_waits"in e?this.#M(e.send_waits,n):"ready"in e?this.#v({status:"syncing",reason:null}):"synced"in e?this.#v({status:"live"}):"disconnected"in e?this.#v({status:"connecting"}):"encryption"in e?this.#v({encryption:e.encryption}):n?.type==="send"?this.#k(n.number,e,n):this.#_(Lw(e),n?.type==="entries"?n.offset:void 0,n)}#M(e,n){let r=e.name==="old_server"?{...e,name:"no_keys",old_server:!0}:e;this.#a.set(r.outbox_number,r),this.#b({name:"send_waits",value:r},void 0,n)}#_(e,n,r){let{told:o}=this.#e,i=n!==void 0&&o.offset!==void 0&&n<=o.offset;n!==void 0&&!i&&(o.offset=n),this.#b(i?void 0:e,n,r)}#T(e,n){this.#_({name:"restored",value:{}},e,n)}#k(e,n,r){let{outcomes:o}=this.#e.told,i=o.has(e);this.#a.delete(e),tl(o,e),this.#b(i?void 0:ts(e,n),void 0,r)}#v(e){this.#c.status!=="stopped"&&(this.#c={...this.#c,...e},this.#b({name:"state",value:this.#c},void 0,null))}#I(e){this.#n.stop(),this.#v({status:"stopped",reason:e.plain()}),this.#R(e)}#N(){let{reason:e}=this.#c;return e?M.from(e):new M("closed","the client has stopped")}#R(e){for(let{reject:n}of[...this.#o.values(),...this.#s.values()])n(e);this.#r.rejectAll(e),this.#o.clear(),this.#s.clear()}#b(e,n,r){if(e&&Dw.includes(e.name)){this.#e.tell(e,void 0);return}if(e&&this.#e.isBackground&&Nw.includes(e.name)&&this.#e.database.keepUnseen(e).catch(console.error),cs({offset:n,mark:r})&&++this.#f>256){let o=this.#i.findIndex(a=>cs(a)&&!Rw.includes(a.event?.name)),i=o>=0?o:this.#i.findIndex(cs);i>=0&&this.#i.splice(i,1),this.#f-=1}this.#i.push({event:e,offset:n,mark:r}),this.#d||this.#D()}async#D(){this.#d=!0;for(let e=this.#i.shift();e;e=this.#i.shift())cs(e)&&(this.#f-=1),e.event&&await this.#e.tell(e.event,e.offset),e.mark&&!this.#e.isBackground&&this.#t.handled(e.mark);this.#d=!1,this.#x()}};function Lw(t){let[[e,n]=[]]=Object.entries(t);return{name:e,value:n}}function cs({offset:t,mark:e}){return t===void 0&&!e}function tl(t,e){t.add(e);for(let n of t){if(t.size<=4096)break;t.delete(n)}}var ds=class{#e;#t=0;constructor(e){this.#e=e}heard(){this.#t=0}async isAwaited(){let{pending:e=[]}=await this.#e.locks.query();return e.some(({name:n})=>n===this.#e.name)}async hold(e){let{locks:n,name:r,leaving:o,lost:i}=this.#e,a=new AbortController,c=()=>a.abort(),u=globalThis.document&&setInterval(()=>this.#n()&&c(),1e3);o.addEventListener("abort",c);let d,f=()=>(clearInterval(u),d=e(),d),m=h=>{if(d||o.aborted||!a.signal.aborted)throw h;return n.request(r,{steal:!0},f)};this.heard();try{return await n.request(r,{signal:a.signal},f).catch(m)}catch(h){if(!d)throw h;return i(),await d}finally{clearInterval(u),o.removeEventListener("abort",c)}}#n(){return this.#t=document.visibilityState==="visible"?this.#t+1:0,this.#t>0&&this.#e.ask(),this.#t>3}};var Cf={status:"connecting",reason:null,leads:!1,encryption:null},nl={level:0,busy:!1},fs=class{#e;#t;#n=crypto.randomUUID();#r={offset:void 0,outcomes:new Set};#o=new Map;#s=new AbortController;#a=0;#i=!1;#l=0;#f=Promise.resolve();#d=!1;#c=!0;#p;#h;#g=Cf;#y=nl;#u=[];#m;#w;#P=Promise.resolve();constructor(e){this.#e=e;let{channel:n,locks:r}=e;n&&(n.onmessage=({data:i})=>Ra(()=>this.#I(i)));let o=()=>this.#v({kind:"join"});this.#t=r&&new ds({locks:r,name:e.database.heritage.tabs,leaving:this.#s.signal,ask:o,lost:()=>this.#A()}),o(),this.#P=this.#x().catch(i=>{this.#s.signal.aborted||this.#_(ke(i))})}get state(){return this.#g}get load(){return this.#y}call(e,n){if(this.#s.signal.aborted)return Promise.reject(new M("closed","the client was closed"));if(this.#h)return this.#M(this.#h,e,n);if(this.#g.status==="stopped"&&this.#g.leads)return Promise.reject(this.#T());if(this.#o.size>=1024)return Promise.reject(new M("busy","too many calls wait for the tab that leads",!0));let r=++this.#a;return new Promise((o,i)=>{this.#o.set(r,{name:e,given:n,resolve:o,reject:i}),this.#p!==void 0&&this.#v({kind:"call",tab:this.#n,id:r,name:e,given:n})})}async close(e){if(this.#h){let r,o=new Promise(i=>{r=setTimeout(i,e)});await Promise.race([this.#h.idle(),o]),clearTimeout(r)}let n=this.#h?.unsettled()??0;this.#s.abort(),await this.#h?.stop();for(let{reject:r}of this.#o.values())r(new M("closed","the client was closed"));return this.#o.clear(),this.#w?.(),await this.#P,this.#e.channel?.close(),this.#g={...this.#g,status:"closed"},await this.#e.emit({name:"state",value:this.#g}),n}async#x(){for(;await(this.#t?.hold(()=>this.#E())??this.#E());)this.#e.isBackground||this.#v({kind:"join"})}async#E(){if(this.#s.signal.aborted)return!1;if(this.#p=this.#n,this.#d=!0,this.#e.isBackground&&this.#v({kind:"background"}),await this.#m,await this.#C(Of(nl)),await this.#e.database.reopen?.(),this.#c&&await this.#t?.isAwaited()!==!1&&(this.#c=!1),this.#i)return this.#S();try{let n=this.#n,r=async(o,i)=>{o.name==="state"&&n!==this.#n||(!this.#e.isBackground&&!this.#c&&this.#v({kind:"event",leader:n,event:o,offset:i}),await this.#C(o))};this.#h=await us.start({...this.#e,told:this.#r,tell:r,recover:o=>this.#O(o)})}catch(n){return this.#l+=1,this.#l<3&&await this.#O(ke(n)),this.#i?this.#S():(await this.#_(ke(n)),this.#p=void 0,!1)}if(this.#l=0,this.#s.signal.aborted)return await this.#h.stop(),!1;this.#k();let e=this.#h;for(let n of this.#o.values())this.#M(e,n.name,n.given).then(n.resolve,r=>n.reject(ke(r)));return this.#o.clear(),this.#e.leaderChanged(),await new Promise(n=>{this.#w=n,this.#i&&n()}),this.#i&&!this.#s.signal.aborted&&this.#S()}#A(){this.#p===this.#n&&(this.#i=!0,this.#w?.())}async#S(){let e=this.#h;return this.#n=crypto.randomUUID(),this.#i=!1,this.#d=!1,this.#h=void 0,this.#p=void 0,this.#e.isBackground||this.#b({event:{name:"state",value:{...Cf,encryption:this.#g.encryption}},offset:void 0}),await e?.stop(),!0}#O({code:e}){let r=(async()=>{await new Promise(Ra);let o=e==="replaced"?this.#t!==void 0:await this.#e.database.reopen?.();return o&&this.#A(),o===!0})();return this.#f=r,r}#M(e,n,r){return e.call(n,r).catch(async o=>{if(await this.#f,this.#h===e)throw o;return this.call(n,r)})}async#_(e){let n={status:"stopped",reason:e.plain(),leads:!0,encryption:null};await this.#C({name:"state",value:n});for(let{reject:r}of this.#o.values())r(e);this.#o.clear()}#T(){let{reason:e}=this.#g;return e?M.from(e):new M("closed","the client has stopped")}#k(){if(this.#p!==this.#n||this.#e.isBackground||this.#c)return;let e=this.#h;this.#v(e?{kind:"leader",leader:this.#n,state:e.state,offset:e.offset,load:this.#y}:{kind:"starting"})}#v(e){if(!(this.#s.signal.aborted&&e.kind!=="reply"))try{this.#e.channel?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}#I(e){if(!this.#s.signal.aborted)switch(this.#c=!1,e.kind!=="join"&&e.kind!=="call"&&this.#t?.heard(),e.kind){case"join":this.#k(),this.#e.isBackground&&this.#A();break;case"background":!this.#e.isBackground&&!this.#d&&this.#v({kind:"join"});break;case"leader":this.#N(e);break;case"event":e.leader===this.#p&&this.#R(e);break;case"call":this.#j(e);break;case"reply":e.tab===this.#n&&this.#F(e);break}}#N({leader:e,state:n,offset:r,load:o=nl}){if(!(this.#p===e||this.#p===this.#n)){this.#p=e,this.#r.offset??=r,this.#b({upTo:r}),this.#b({event:{name:"state",value:n},offset:void 0}),this.#b({event:Of(o),offset:void 0});for(let[i,{name:a,given:c}]of this.#o)this.#v({kind:"call",tab:this.#n,id:i,name:a,given:c});this.#e.leaderChanged()}}#R({event:e,offset:n}){this.#u.length<4096?this.#b({event:e,offset:n}):n!==void 0&&(this.#u[this.#u.length-1]={upTo:n})}#b(e){this.#u.push(e),this.#m??=Promise.resolve().then(()=>this.#D())}async#D(){for(let e=this.#u.shift();e;e=this.#u.shift())"upTo"in e?await this.#L(e.upTo):e.offset===void 0?await this.#C(e.event):e.offset>(this.#r.offset??0)&&(this.#r.offset=e.offset,await this.#C(e.event));this.#m=void 0}async#L(e){await this.#e.database.reopen?.();let n=this.#r.offset??e,r=await this.#e.database.restoredAt().catch(()=>0);n<r&&r<=e&&(this.#r.offset=n=r,await this.#C({name:"restored",value:{}}));let o=await this.#e.database.receivedBetween(n,e).catch(()=>[]);for(let i of o)this.#r.offset=i.offset??n,await this.#C(Bo(_n(i)));this.#r.offset=Math.max(this.#r.offset??0,e)}async#C(e){uf(e)&&tl(this.#r.outcomes,e.value.number);let n=Kw(e);if(n?.level!==this.#y.level){if(this.#y=n??this.#y,e.name==="state"){let r=this.#p===this.#n;this.#g={...e.value,leads:r},await this.#e.emit({name:"state",value:this.#g});return}await this.#e.emit(e)}}#j({tab:e,id:n,name:r,given:o}){!this.#h||this.#e.isBackground||this.#h.call(r,o).then(i=>this.#v({kind:"reply",tab:e,id:n,result:i}),i=>{let a=ke(i);a.code!=="closed"&&this.#v({kind:"reply",tab:e,id:n,error:a.plain()})})}#F({id:e,result:n,error:r}){let o=this.#o.get(e);this.#o.delete(e),r?o?.reject(M.from(r)):o?.resolve(n)}};function Of(t){return{name:"load",value:t}}function Kw({name:t,value:e}){return t==="load"?e:void 0}var qw={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},ms=class{#e;#t;#n=new Set;#r;#o=qw;#s;#a=Promise.resolve();#i;constructor(e,n){this.#e=e,this.#t=n,this.#r=e.watch(()=>{this.#f()}),this.#f()}get state(){return this.#o}subscribe(e){return this.#n.add(e),e(this.#o),()=>{this.#n.delete(e)}}older(){return this.#l(this.#o.items[0]?.key)}async newer(){await this.#l(this.#o.items.at(-1)?.key),this.#o.has_newer||await this.latest()}latest(){return this.#l(void 0)}async jump(e){let n=typeof e=="object"&&"id"in e?{from:e.from,id:e.id}:e;return await this.#l(n),this.#o.anchor}close(){this.#r(),this.#n.clear()}#l(e){return this.#s=e,this.#f()}#f(){return this.#i??=this.#a.then(()=>(this.#i=void 0,this.#a=this.#d(),this.#a)),this.#i}async#d(){let e=this.#s;try{let n=await this.#e.read({limit:this.#t,...e!==void 0&&{around:e}});if(e!==this.#s)return;let{anchor:r,has_older:o,has_newer:i,timer:a,last_seq:c,fetching:u}=n,d=Hw(n.items,this.#o.items);this.#c({items:d,...r!==void 0&&{anchor:r},has_older:o,has_newer:i,timer:a,last_seq:c,fetching:u,loading:!1,error:null})}catch(n){this.#c({...this.#o,loading:!1,error:ke(n).plain()})}}#c(e){this.#o=e;for(let n of[...this.#n])try{n(e)}catch(r){console.error("iris: a handler failed",r)}}};function Mf(t,e){return"with"in t?"with"in e&&t.with===e.with:"group"in e&&t.group===e.group}function Hw(t,e){let n=new Map(e.map(r=>[r.key,r]));return t.map(r=>{let o=n.get(r.key);return o&&JSON.stringify(o)===JSON.stringify(r)?o:r})}var $w=32,ps=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async list(e){return(await this.#e.ask("webhooks","webhooks",{group:e})).items}async add(e,n){let r=[...crypto.getRandomValues(new Uint8Array($w))],o=await this.#t("ask",{command:"webhook_with_secret",fields:{command:JSON.stringify({webhook_add:{group:e,name:n}}),random:r}});return new URL(br("webhooks",o).url??"",new URL(this.#n,globalThis.location?.href)).href.replace(/^ws/,"http")}async remove(e,n){await this.#e.ask("webhooks","webhook_remove",{group:e,name:n})}};var zt=class t{constructor(e,n,r,o,i){this.user=e;this.device=n;this.#e=i,this.#t=new Xo(r.stopOnError?f=>this.#g(f):void 0),this.groups=new Jo((f,m,h)=>this.#s.ask(f,m,h)),this.webhooks=new ps(this.#s,this.#o,r.url),this.quietHours=new os(this.#s),this.presence=new Go((f,m,h)=>this.#s.ask(f,m,h),(f,m)=>this.#y(f,m));let a=r.encryption??(i.heritage.isPlain?!1:{});this.encryption=new zo((f,m,h)=>this.#s.ask(f,m,h),()=>this.#r.call("waits",{}),a!==!1),this.#a=new ss(this.#o,i,this.#t,a!==!1),this.#i=new ns(this.#s,i,()=>this.state.status==="stopped"),this.#d=o;let{locks:c}=o,u=r.fetch??((f,m)=>fetch(f,m)),d=new Yo(r.url,r.fetch);this.#c=async f=>Sf(u,r.url,await r.token(),f),this.#r=new fs({...r,isBackground:r.background===!0,fetchHistory:r.fetchHistory===!0,database:i,remote:d,encryption:a&&{...a,waitForOldClients:r.waitForOldClients===!0,invitationKey:r.invitationKey},locks:c,channel:c?new BroadcastChannel(i.heritage.tabs):void 0,openSocket:r.openSocket??(f=>new WebSocket(f)),ticker:r.ticker??new URL("./ticker.js",import.meta.url),emit:f=>this.#h(f),leaderChanged:()=>{this.#a.lookUp()}}),this.files=new es(i.files,d,this.#o,this.#l.signal),this.#f=vf(()=>{this.#r.call("nudge",{}).catch(()=>{})})}user;device;groups;presence;encryption;files;webhooks;quietHours;notices={on:(e,n)=>this.#n.on(e,n)};devices={list:async()=>(await this.#s.ask("devices","devices",{})).items.map(bd),rename:async(e,n)=>{await this.#s.ask("done","device_rename",{device:e,name:n})},revoke:async e=>{await this.#s.ask("done","device_revoke",{device:e})}};#e;#t;#n=new rs;#r;#o=(e,n)=>this.#r.call(e,n);#s=new $o(this.#o);#a;#i;#l=new AbortController;#f;#d;#c;#p=!1;static async connect(e){if(e.device===void 0)return t.connectUnnamed(e);let n=Ja(e);await Ro(e.wasm);let r=await n.open(e.user,e.device,e.background!==!0);return e.encryption&&await r.endPlain(),new t(e.user,e.device,e,n,r)}static async connectUnnamed(e){let n=await Ja(e).deviceName(e.user);return t.connect({...e,device:n,token:()=>e.token(n)})}static async forget(e,n,r=indexedDB){let o=new Set([n,...await qo(r,e)]);await Promise.all([...o].map(i=>Ho(r,e,i))),await Yd(r,e)}async replaceFormerDevices(){await new Promise(o=>{let i=({status:c,encryption:u})=>{c!=="live"&&u?.status!=="ready"||(a(),o())},a=this.on("state",i);i(this.state)});let{user:e,device:n}=this,r=o=>this.#r.call("send",o);await df({factory:this.#d.factory,locks:this.#d.locks,user:e,device:n,send:r})}can(e){return this.#s.has(e)}get state(){return this.#r.state}get load(){return this.#r.load}on(e,n){return this.#t.on(e,n)}onNotice(e,n){return this.#n.on(e,n)}events(){return this.#t.iterate()}async send(e){return this.#a.message(e)}async answer(e,n,r=0){return this.#a.answer(e,n,r)}async reportRecipients(e){return this.#c([this.user,e])}async edit(e,n,r){return this.#a.change(e,{command:"edit",message:gt(n),text:Je(r)})}async react(e,n,r){return this.#a.change(e,{command:"react",message:gt(n),emoji:[...r]})}async delete(e,n){return this.#a.change(e,{command:"delete",message:gt(n)})}async setTimer(e,n){return this.#a.change(e,{command:"timer",seconds:n})}timeline(e,{limit:n=120}={}){let r=o=>{let i=[this.onNotice("timeline_changed",a=>Mf(a,e)&&o()),this.onNotice("timeline_stale",o),this.on("state",o)];return()=>{for(let a of i)a()}};return new ms({read:o=>this.items(e,o),watch:r},n)}async items(e,n={}){return this.#s.ask("timeline","timeline",{...wr(e),...n})}async chats(){return(await this.#s.ask("chats","chats",{})).items}async*search(e,{place:n,limit:r=256}={}){yield*bf(this.#o,e,n,r)}mentions(e){return wf(this.#o,e)}async outbox(){return this.#a.outbox()}resend(e){return this.#r.call("resend",{number:e})}async discard(e){await this.#r.call("discard",{number:e})}losses(){return this.#r.call("losses",{})}sendAgain(e){return this.#r.call("sendAgain",{number:e})}async discardLost(e){await this.#r.call("say",{command:"discard_lost",fields:{outbox_number:e}})}async page(e,n={}){return this.#i.page(e,n)}async*history(e,n={}){yield*this.#i.pages(e,n)}async stored(e,n=Number.MAX_SAFE_INTEGER,r=256){return(await this.#i.stored(e,n,r)).map(hr)}async conversations(){return this.#i.conversations()}async read(e,n){await this.#s.ask("done","read",{..._r(e),seq:n})}async receipts(e,n){return this.#s.ask("receipts","receipts",{..._r(e),seq:n})}async flag(e,n){await this.#s.ask("done","flag",{..._r(e),...n})}async typing(e,n){await this.#r.call("say",{command:"typing",fields:{..._r(e),on:n}})}async blocked(){let{items:e}=await this.#s.ask("conversations","blocked",{});return e.flatMap(n=>"with"in n?n.with:[])}async block(e){await this.#s.ask("done","block",{user:e})}async unblock(e){await this.#s.ask("done","unblock",{user:e})}async settings(){return Aa(await this.#s.ask("settings","settings",{}))}async changeSettings(e){await this.#s.ask("done","settings",pd(e))}async close(e=1e3){this.#f(),this.#l.abort();let n=await this.#r.close(e);return this.#t.end(),this.#e.close(),n}async#h(e){let n=e.name==="state"&&e.value.status==="closed",r=()=>this.#p&&!n;if(!(!r()&&this.#n.deliver(e))){for(let o of hd(e))r()||await this.#t.emit(o);r()&&await new Promise(()=>{})}}#g(e){if(this.#p){console.error("iris: a further handler failed",e);return}this.#p=!0,(this.#l.signal.aborted?Promise.resolve(0):this.close(0)).then(()=>Promise.reject(e))}async#y(e,n){return(await this.#s.events("presence",{users:e,group:n})).flatMap(o=>"presence"in o?Ca(o.presence):[])}};var hs=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return(Ge(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return Ge(n=>n.getItem(this.#e+e))??void 0}set(e,n){Ge(r=>r.setItem(this.#e+e,n))}delete(e){Ge(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function Ge(t){try{return t(localStorage)}catch{return}}function If(t){let e=t.objectStore("preferences");Tf(t.objectStore("chats"),n=>{let{draft:r,read:o,delivered:i=0,readByOthers:a=0}=n.value;r!==""&&t.objectStore("drafts").put(r,n.key),n.update({read:o,delivered:i,readByOthers:a})}),Tf(t.objectStore("sessions"),({key:n})=>{let r=e.get(n);r.onsuccess=()=>{e.put({...r.result,encrypts:!1},n)}})}function Tf(t,e){let n=t.openCursor();n.onsuccess=()=>{n.result&&(e(n.result),n.result.continue())}}function Re(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function Ve(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var Nf=["text","sender","nothing"],Df="Iris",xr="invitation key",zw="/assets/icon-192.png",Rf=300,Jw=29*864e5;function Pn({hideNames:t,hideText:e}){return t?"nothing":e?"sender":"text"}function Lf(t,e,n){return!t.muted||!t.mentions_muted&&Er(n,e)}function Er(t,e){let{mentions:n=[],mentions_all:r}=e;return r===!0||n.includes(t)}function sl({item:t,timer:e}){return t.type!=="message"||t.doubtful||t.expires_at!==void 0&&(e!==null||t.expires_at-t.sent_at<Jw)?void 0:t}async function gs(t,{place:e,message:n}){if(!e||!n)return;let{items:r,anchor:o,timer:i}=await t.items(e,{around:n,limit:1}),a=r.find(({key:c})=>c===o);return a&&{item:a,timer:i}}async function jf(t,e){for(let n of await t.getNotifications()){let r=n.data;r.user===e.user&&(await gs(e,r))?.item.type==="deleted"&&n.close()}}function rl({user:t,conversation:e}){return`${t} ${e??"test"}`}async function il(t,e){return(await t.getNotifications().catch(()=>[])).filter(({data:r})=>r&&rl(r)===rl(e))}async function al(t,{title:e,body:n,about:r,isSilent:o},i=!1){let a=!1;if(!Gw()){let m=await il(t,r);for(let h of m)h.close();a=m.length>0}let c=[...G(n)],u=c.length>Rf?`${c.slice(0,Rf).join("")}…`:c.join(""),d=o||i&&a,f={body:u,tag:rl(r),data:r,icon:zw,renotify:!i&&!d,...d&&{silent:d}};await t.showNotification(G(e),f)}function Gw(){return"renotify"in(globalThis.Notification?.prototype??{})}function Ff({user:t,conversation:e=""}){return`/#${new URLSearchParams({open:e,as:t}).toString()}`}async function Bf({pushManager:t},e,n){let{key:r}=await U("notifications/key",{});if(r===null)return!1;let o=await t.getSubscription();if(o&&await Vw(o,e,r))return await ol(o,r,e,n),!0;await o?.unsubscribe();let i=await t.subscribe({userVisibleOnly:!0,applicationServerKey:Re(r)});return await ol(i,r,e,n),await Yw(i,r,e),!0}async function Vw({options:t,endpoint:e},n,r){if(new Uint8Array(t.applicationServerKey??new ArrayBuffer(0)).join()!==Re(r).join())return!1;try{return(await U("notifications/find",{user:n,endpoint:e})).found}catch(o){if(o instanceof K&&["upgrading","not_found"].includes(o.code))return!0;throw o}}async function ol(t,e,n,r){let{endpoint:o,keys:i}=t.toJSON();await U("notifications/subscribe",{user:n,endpoint:o,keys:i,key:e,hide_names:r})}async function Yw(t,e,n){for(let{user:r,detail:o}of await Qw())r!==n&&await ol(t,e,r,o==="nothing").catch(()=>{})}async function Qw(){let t=r=>new Promise((o,i)=>{r.onsuccess=()=>o(r.result),r.onerror=()=>i(r.error)}),e=indexedDB.open("iris-app");e.onupgradeneeded=()=>e.transaction?.abort();let n=await t(e);try{let r=n.transaction(["sessions","preferences"]),o=r.objectStore("preferences"),i=[];for(let{user:a,device:c}of await t(r.objectStore("sessions").getAll())){let u=await t(o.get(a));if(!u?.notifications)continue;let d=await t(o.get([a,xr]));i.push({user:a,device:c,detail:Pn(u),encrypts:u.encrypts,language:u.language,invitationKey:d})}return i}finally{n.close()}}var Uf=()=>document.visibilityState==="visible"&&document.hasFocus(),yt=w(Uf()),Wf=()=>{yt.value=Uf()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,Wf);document.addEventListener("visibilitychange",Wf);function vt(){return matchMedia("(hover: hover)").matches}var Zw=50,e_=1e4,Cr=new Map,at=w(new Map),Ar=new Set,cl=w(new Set),ys=w(new Set),vs=w(new Set),Jt,ul=!1,ll=!1;function Kf(t,e=new Map,n=!0){Jt=t,ul=n,at.value=e}function bt(){return ul}function xn(t){let e=Cr.get(t);if(e)return e;let n=w(at.peek().get(t)??t);return Cr.set(t,n),bs(t),n}function bs(t){Jt===void 0||Ar.has(t)||(Ar.add(t),setTimeout(()=>{zf()}))}function qf(){for(let t of Cr.keys())bs(t)}async function Hf(t){let{name:e}=await U("account/name",{user:Jt,name:t});xn(Jt??"").value=e}function En(t){return ys.value.has(t)}function dl(t){return xn(t),vs.value.has(t)}function P(t){return xn(t).value}function $f(t){return!ul||cl.value.has(t)}async function Xf(t){let e=await U("users/search",{user:Jt,text:t});return ml(e),e.users.map(({user:n})=>n)}async function fl(t){let e=[],n;for(;n!==null&&e.length<t;){let r=await U("users/list",{user:Jt,after:n});ml(r),e.push(...r.users.map(({user:o})=>o)),n=r.next}return e}async function zf(){if(!ll){ll=!0;try{for(;Ar.size>0;){let t=[...Ar].slice(0,Zw),e=await U("users/profiles",{user:Jt,users:t});ml(e),cl.value=new Set([...cl.value,...t.filter(n=>!e.users.some(r=>r.user===n))]);for(let n of t)Ar.delete(n)}}catch{setTimeout(()=>{zf()},e_)}finally{ll=!1}}}function ml({users:t}){let e=t.filter(({user:i,bot:a})=>a&&!vs.peek().has(i)).map(({user:i})=>i);e.length>0&&(vs.value=new Set([...vs.peek(),...e]));for(let{user:i,name:a}of t)Cr.has(i)||Cr.set(i,w(a)),xn(i).value=a;let n=t.filter(({user:i,name:a})=>at.peek().get(i)!==a);n.length>0&&(at.value=new Map([...at.peek(),...n.map(({user:i,name:a})=>[i,a])]));let r=t.filter(i=>i.suspended!==ys.peek().has(i.user));if(r.length===0)return;let o=[...ys.peek()].filter(i=>!r.some(a=>a.user===i));ys.value=new Set([...o,...r.filter(i=>i.suspended).map(({user:i})=>i)])}function An(t,e,n){let r={who:P(e),by:e===n?"me":"other"},o=i=>({...r,whom:P(i),to:i===n?"me":"other"});switch(t.change){case"created":return l("change-created",{...r,title:G(t.name)});case"invited":return l("change-invited",o(t.user));case"added":return l("change-added",o(t.user));case"joined":return l("change-joined",r);case"removed":return l("change-removed",o(t.user));case"left":return t.owner===void 0?l("change-left",r):l("change-left-with-successor",o(t.owner));case"renamed":return l("change-renamed",{...r,title:G(t.name)});case"described":return l(t.description===""?"change-description-removed":"change-described",r);case"role":return l("change-role",{...o(t.user),role:l("group-role",{role:t.role})});case"policy":return l("change-policy",r);default:return l("change-other",r)}}function Or({type:t}){return/^video\/(mp4|webm|quicktime)(;|$)/.test(t)}function wt({type:t,width:e,height:n,duration_ms:r}){return Or({type:t})&&e&&n?"video":t.startsWith("image/")&&e&&n?"picture":t.startsWith("audio/")&&r?"voice":"file"}function pl(t){let e=wt(t);return e==="file"?t.name:l(`files-kind-${e}`)}function hl({file:t,pieces:e},n){let r=e.map(({text:o,mention:i,block:a})=>i!==void 0?`@${n(i)}`:a?` ${o} `:o);return[t&&pl(t),it(r.join("").trim())].filter(Boolean).join(" · ")}function On({text:t,structure:e}){if(!e)return t;let n=e.sections.flatMap(r=>r.blocks).filter(({type:r})=>r!=="buttons"&&r!=="divider");return[gl(e),...n.map(t_),yl(e)].filter(Boolean).join(`
`)||t}function gl({refused_posts:t}){return t===void 0?void 0:l("webhook-storm",{count:t})}function yl({cut_lines:t,cut_attachments:e}){if(t!==void 0)return e===void 0?l("webhook-cut",{lines:t}):l("webhook-cut-attachments",{lines:t,attachments:e})}function Cn(t){return t.map(({text:e})=>e).join("")}function t_({name:t,pieces:e}){return t?`${Cn(t)}: ${Cn(e)}`:Cn(e)}var Mr="+webhook",n_=[["week",604800],["day",86400],["hour",3600],["minute",60]];function vl(t,e){return t.keyChanges.value.filter(({after:r,undelivered_after:o=r})=>o<e&&e<=r).map(({user:r})=>r)}function ws(t,{seq:e=0,from:n,sending:r}){return r||(vl(t,e).some(o=>o!==n)?"undelivered":e<=t.readByOthers.value?"read":e<=t.delivered.value?"delivered":"sent")}function _t({type:t,from:e}){return e===Mr||["change","timer","removed","lost","notice","webhook_added","webhook_removed"].includes(t)}function le(t,e){switch(t.type){case"message":return Gf(t);case"deleted":return t.from===Mr?t.by===e?l("webhook-deleted-line-by-you"):l("webhook-deleted-line",{name:P(t.by)}):t.by===e?l("message-deleted-by-you"):t.by===t.from?l("message-deleted"):l("message-deleted-by",{name:P(t.by)});case"removed":return l("message-removed");case"lost":return l("message-lost");case"unreadable":return t.unreadable==="no_key"&&t.from===e?l("message-own-no-key"):l(`unreadable-${t.unreadable}`);case"change":return An(t,t.from,e);case"timer":return o_(t.seconds,t.from,e);case"notice":return wl(t);case"webhook_added":case"webhook_removed":return r_(t.type==="webhook_added",G(t.webhook),t.from,e);case"custom":return l("message-other-kind",{kind:t.kind})}}function bl(t){return hl(t,P)}function Jf(t){return t.state==="shown"?Gf(t):l(`quote-${t.state}`)}function Gf(t){let e=hl(t,P);return t.doubtful?l("message-unverified",{text:e}):e}function Gt(t){let[e,n]=n_.find(([,r])=>t%r===0)??["second",1];return new Intl.NumberFormat(pe(),{style:"unit",unit:e,unitDisplay:"long"}).format(t/n)}function wl(t){return l("webhook-line",{webhook:G(t.webhook),text:it(On(t))})}function r_(t,e,n,r){if(n===r)return t?l("webhook-added-line-by-you",{webhook:e}):l("webhook-removed-line-by-you",{webhook:e});if(n===Mr)return l("webhook-removed-line-by-administrator",{webhook:e});let o=P(n);return t?l("webhook-added-line",{name:o,webhook:e}):l("webhook-removed-line",{name:o,webhook:e})}function o_(t,e,n){let r=P(e);if(t===null)return e===n?l("timer-off-by-you"):l("timer-off-by",{name:r});let o=Gt(t);return e===n?l("timer-set-by-you",{duration:o}):l("timer-set-by",{name:r,duration:o})}var Sl=w(!1),ks=w(!1),_l,kl=Promise.resolve();function Ne(){return typeof Notification<"u"&&"serviceWorker"in navigator&&!Sl.value?Notification.permission:"unsupported"}function Mn(){return typeof Notification>"u"&&navigator.standalone===!1}async function Vf(){return Ne()==="default"&&await Notification.requestPermission(),Ne()}function Tn(){return _l??=navigator.serviceWorker.register("/service-worker.js").then(()=>navigator.serviceWorker.ready,t=>{throw Sl.value=!(t instanceof TypeError),_l=void 0,t}),_l}function Yf(t,{chat:e,entry:n,title:r,text:o}){let i=t.preferences.value,a=t.open.value===e&&yt.value;if(!i.notifications||!t.state.value.leads||a||Ne()!=="granted")return;let c=Pn(i),u="change"in n||"webhook"in n?void 0:n,d="webhook"in n&&n.expires_at!==void 0,f={user:t.user,conversation:n.conversation,...u&&{place:e.with,message:{from:u.from,id:u.id}}},m=l("notify-count",{count:Math.max(e.unread,1)}),h=yt.value;_s(async()=>{if(await t.quiet.isOnWhenKnown())return;let p=await gs(t.iris,f).catch(()=>{});if(p?.item.type==="deleted")return;let v=p&&sl(p),b=u?v&&bl(v):!d&&o,_={title:c==="nothing"?Df:r,body:c==="text"&&b||m,about:f};await al(await Tn(),_,h).catch(()=>Sl.value=!0)})}function Qf(t){let{iris:e}=t;e.onNotice("deleted",()=>{Ne()==="granted"&&_s(async()=>jf(await Tn(),e))}),e.onNotice("edited",({conversation:n})=>{Ne()==="granted"&&Pn(t.preferences.value)==="text"&&t.state.value.leads&&_s(()=>s_(e,n))})}async function s_(t,e){let n=await Tn();for(let{title:r,body:o,data:i}of await il(n,{user:t.user,conversation:e})){let a=i,c=await gs(t,a);if(c?.item.type!=="message"||!c.item.edited)continue;let u=sl(c),d=u?bl(u):l("notify-count",{count:1});d!==o&&await al(n,{title:r,body:d,about:a,isSilent:!0})}}async function Tr(t,e){if(Ne()!=="granted")return;await _s(async()=>{let r=await navigator.serviceWorker.getRegistration();for(let o of await r?.getNotifications()??[]){let i=o.data;i.user===t&&(!e||i.conversation===e.conversation)&&o.close()}})}function _s(t){return kl=kl.then(t).catch(()=>{}),kl}var em="iris-app",i_=3,Pl="display names",Ir="parts of drafts",a_=["chats","drafts","preferences","warnings"],Rr=class extends Error{},Vt=class extends Error{},Ps=class t{#e;#t=typeof BroadcastChannel>"u"?void 0:new BroadcastChannel(em);constructor(e){this.#e=e}static async open(e){try{return new t(await Zf(e))}catch(n){throw n instanceof DOMException&&n.name==="VersionError"?new Vt(n.message):new Rr("IndexedDB cannot be opened",{cause:n})}}listen(e){this.#t?.addEventListener("message",({data:n})=>e(n))}async session(e){return De((await this.#o("sessions")).get(e))}async users(){return(await De((await this.#o("sessions")).getAllKeys())).map(String)}async signIn(e,n,r){let o=await this.session(e),i={user:e,token:n,device:r??o?.device??kt()};return await this.keep(i),this.#r({kind:"signedIn",user:e,device:i.device}),i}async signInToAccount(e,n){let r={user:e,token:"",device:n,isAccount:!0};return await this.keep(r),this.#r({kind:"signedIn",user:e,device:n}),r}async keep(e){await this.#s("sessions",n=>n.put(e))}async signOut({user:e,device:n}){Tr(e),new hs(e).clear(),await this.#s("sessions",r=>r.delete(e)),this.#r({kind:"signedOut",user:e}),await this.#s("chats",r=>r.delete(Ss(e))),await this.#s("drafts",r=>r.delete(Ss(e))),await this.#s("preferences",r=>r.delete(e)),await this.#s("preferences",r=>r.delete([e,Pl])),await this.#s("preferences",r=>r.delete(xl(e))),await this.#s("warnings",r=>r.delete(e)),await zt.forget(e,n)}marks(e){return this.#n("chats",e)}async mark(e,n,r){await this.#s("chats",o=>{let i=o.get([e,n]);i.onsuccess=()=>{let a=i.result,c=d=>Math.max(r[d]??0,a?.[d]??0),u={read:c("read"),delivered:c("delivered"),readByOthers:c("readByOthers"),mentionedAt:c("mentionedAt")};o.put(u,[e,n])}})}async forgetMarks(e){await this.#s("chats",n=>n.delete(IDBKeyRange.bound([e],[e,[]])))}drafts(e){return this.#n("drafts",e)}shareDraft(e,n,r){this.#r({kind:"draft",user:e,chat:n,text:r})}async keepDraft(e,n,r){await this.#s("drafts",o=>{r===""?o.delete([e,n]):o.put(r,[e,n]),o.transaction.commit()})}async draftParts(e){return De((await this.#o("preferences")).getAll(xl(e)))}async dropOrphanedDraftParts(){let e=await De((await this.#o("preferences")).getAllKeys()),n=new Set(e.flatMap(r=>Array.isArray(r)&&r[1]===Ir?[String(r[0])]:[]));for(let r of n)await this.session(r)||await this.#s("preferences",o=>o.delete(xl(r)))}async keepDraftPart(e,n,r,o){o instanceof File||this.#r({kind:"draftPart",user:e,chat:n,name:r,part:o}),await this.#s("preferences",i=>{o?i.put({chat:n,name:r,part:o},[e,Ir,n,r]):i.delete([e,Ir,n,r]),i.transaction.commit()})}async preferences(e){return{notifications:!1,sendWithEnter:!0,...await De((await this.#o("preferences")).get(e))}}async prefer(e,n){this.#r({kind:"preferences",user:e,preferences:n}),await this.#s("preferences",r=>r.put(n,e))}async chooseEncryption(e,n){await this.#s("preferences",r=>r.put(n,e)),this.#r({kind:"encryption",user:e})}async invitationKey(e){return De((await this.#o("preferences")).get([e,xr]))}async keepInvitationKey(e,n){await this.#s("preferences",r=>r.put(n,[e,xr]))}async dropInvitationKey(e){await this.#s("preferences",n=>n.delete([e,xr]))}async names(e){return await De((await this.#o("preferences")).get([e,Pl]))??new Map}async keepNames(e,n){await this.#s("preferences",r=>r.put(n,[e,Pl]))}async warnings(e){return await De((await this.#o("warnings")).get(e))??[]}async keepWarnings(e,n){await this.#s("warnings",r=>r.put(n,e))}async#n(e,n){let r=await this.#o(e),[o,i]=await Promise.all([De(r.getAllKeys(Ss(n))),De(r.getAll(Ss(n)))]);return new Map(i.map((a,c)=>[String(o[c][1]),a]))}#r(e){try{this.#t?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}async#o(e){return(await this.#a(e,"readonly")).objectStore(e)}async#s(e,n){let r=await this.#a(e,"readwrite");return new Promise((o,i)=>{r.oncomplete=()=>o(),r.onabort=()=>i(r.error),n(r.objectStore(e))})}async#a(e,n){try{return this.#e.transaction(e,n)}catch{return this.#e=await Zf(),this.#e.transaction(e,n)}}};async function Zf(t){let e=indexedDB.open(em,i_);e.onblocked=()=>t?.(),e.onupgradeneeded=({oldVersion:r})=>{let o=e.result;o.objectStoreNames.contains("sessions")||o.createObjectStore("sessions",{keyPath:"user"});for(let i of a_)o.objectStoreNames.contains(i)||o.createObjectStore(i);r===1&&If(e.transaction)};let n=await De(e);return n.onversionchange=()=>n.close(),n}function Ss(t){return IDBKeyRange.bound([t],[t,[]])}function xl(t){return IDBKeyRange.bound([t,Ir],[t,Ir,[]])}function kt(){let t=crypto.getRandomValues(new Uint8Array(8));return`web-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}function De(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(t.error)})}var El="#link=",l_=/[\s>\u00ad\u200b]/g,c_=/&(?:amp;)?key=/,u_=/^[0-9A-TV-Z]{51}[0G]$/i;function Al(){return im().startsWith(El)}function tm(){return Al()&&history.replaceState({link:im().slice(El.length)},"",location.pathname+location.search),Ol()?.split("&")[0]}function nm(t){let e=t.indexOf(El);return e>=0&&(location.hash=t.slice(e).trim()),e>=0}function Cl(){history.replaceState(null,"")}function rm(){return Ol()?.includes("&")===!0&&sm()===void 0}async function om(t,e){let n=await U("link",{link:e}),r=sm();return r!==void 0&&await t.keepInvitationKey(n.user,r),n}function sm(){let t=Ol()?.split(c_)[1]?.replace(/[^0-9A-Z]/gi,"");return t!==void 0&&u_.test(t)?t:void 0}function Ol(){let{link:t}=history.state??{};return typeof t=="string"?t:void 0}function im(){let t=location.hash.replaceAll("+","%2B").replaceAll("&","%26");return(new URLSearchParams(`fragment=${t}`).get("fragment")??"").replace(l_,"")}var d_=/^[A-Za-z0-9._@+-]{1,64}$/,f_=l("names-names-1-64-letters");function In(t){return typeof t=="string"&&d_.test(t)}var m_=/[\p{Cf}\p{Cc}\p{Z}]/gu;function Yt(t){return t.normalize("NFKC").toLowerCase()}var p_={ß:"ss",æ:"ae",œ:"oe",þ:"th",ð:"d",đ:"d",ı:"i",ł:"l",ø:"o",ς:"σ","’":"'","„":'"',"“":'"',"”":'"',"–":"-"};function ye(t){return t.normalize("NFKD").replace(new RegExp("\\p{M}","gu"),"").toLowerCase().replace(/[^ -~]/g,e=>p_[e]??e)}function Ml(t,e){let n=t.normalize("NFKC").replace(m_,"");if(n==="")return{is:"nothing"};if(e.includes(n))return{is:"known",user:n};let r=e.filter(i=>Yt(i)===Yt(n)),[o]=r;if(r.length>1)return{is:"ambiguous",users:r};if(o!==void 0)return{is:"known",user:o};if(n.startsWith("@")&&n.length>1){let i=Ml(n.slice(1),e);if(i.is!=="unknown")return i}return In(n)?{is:"unknown",user:n}:{is:"invalid"}}function xs(t){switch(t.is){case"ambiguous":return l("names-there-more-than-one",{users:t.users.join(", ")});case"searching":return l("names-searching");case"nobody":return l("nobody-here-has-such");case"unknown":return l("names-do-not-know-anybody",{user:t.user});default:return f_}}var Il="iris.user",Tl="iris.ended";async function am(t){let e=g_();if(e){let{subject:o,device:i}=Rl(e.token),a=o??e.user;Le(a);let c=await t.session(a);if(c?.isAccount)return{session:c};let u=await t.signIn(a,e.token,i);return e.key?{session:u,recovery:{key:e.key,isFirstSignIn:!c}}:{session:u}}let n=h_(),r=n===null?void 0:await t.session(n);return r&&{session:r}}function h_(){return sessionStorage.getItem(Il)}function Le(t){sessionStorage.setItem(Il,t)}function Es(){sessionStorage.removeItem(Il)}function lm(t){sessionStorage.setItem(Tl,t),location.reload()}function cm(){let t=sessionStorage.getItem(Tl);return sessionStorage.removeItem(Tl),t}function um(){let t=new URLSearchParams(location.hash.slice(1));return Al()||t.has("user")&&t.has("token")}function g_(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("user"),t.get("token")],r=t.get("recovery");return(r!==null||e&&n)&&history.replaceState(null,"",location.pathname+location.search),e&&n?{user:e,token:n,key:r}:void 0}function Rl(t){try{let e=(t.split(".")[1]??"").replaceAll("-","+").replaceAll("_","/"),{sub:n,dev:r}=JSON.parse(atob(e));return{...In(n)?{subject:n}:{},...In(r)?{device:r}:{}}}catch{return{}}}async function Nr(t,e,n,r,o={}){let i=await t.session(e)??await t.session(e.toLowerCase()),a=u=>U(`sign-in/${n}`,{user:e,device:u,...r}),c=await a(i?.isAccount?i.device:kt()).catch(async u=>{if(!i||!(u instanceof K)||u.code!=="device_revoked")throw u;return await t.signOut(i),a(kt())});return o.wrap=c.wrap,o.salted=c.salted,Le(c.user),t.signInToAccount(c.user,c.device)}var As=class{constructor(e,n){this.session=e;this.profile=n}session;profile;ended=w("");#e;async get(){if(this.session.isAccount)return this.#t();let e=await this.profile.session(this.session.user).catch(()=>{});return e?.device===this.session.device?e.token:this.session.token}async#t(){if(this.#e&&Math.abs(Date.now()-this.#e.at)<this.#e.lifeMs/2)return this.#e.token;if(this.ended.value!=="")throw new K(this.ended.value,l("account-session-has-ended"));let{user:e,device:n}=this.session;try{let{token:r,expires_in_s:o,device:i}=await U("token",{user:e,device:n});if(i!==n)throw new K("no_session",l("account-cookie-belongs-to-another"));return this.#e={token:r,at:Date.now(),lifeMs:o*1e3},r}catch(r){throw r instanceof K&&["no_session","device_revoked"].includes(r.code)&&(this.ended.value=r.code),r}}forget(){this.#e=void 0}};var St=w(new Set);function je(t){return St.value.has(t)}function Dr(t,e){let n=new Set(St.peek());n.has(t)!==e&&(e?n.add(t):n.delete(t),St.value=n)}async function dm(t){let e=await t.blocked();for(let n of new Set([...St.peek(),...e]))Dr(n,e.includes(n))}var y_=255,fm=2,v_={[fm]:"waiting",250:"no_key",251:"unsupported",252:"rejected"};function b_(t=0){let e=v_[t];return e?l(`unreadable-${e}`):l("message-other-kind",{kind:t})}function mm(t){return"kind"in t&&t.kind===fm}function Cs(t){return typeof t.text!="string"?b_("kind"in t?t.kind:void 0):t.doubtful?l("message-unverified",{text:t.text.trimStart()}):t.text.trimStart()}function pm(t){return"change"in t?t.by:t.from}function hm(t){return"kind"in t&&t.kind===y_}var Nl=40,w_=200,Rn=w([]),Os=w(void 0),Lr=0;function Pe(t){Lr+=1,Rn.value=[...Rn.value,{number:Lr,text:__(t,w_)}].slice(-Nl)}function gm(t){Pe(t);let e=Lr;return()=>{Rn.value=Rn.value.filter(n=>n.number!==e)}}function R(t){Lr+=1,Os.value={number:Lr,text:t}}function __(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var k_=64,Ms=class{#e;#t=new Set;#n=new Set;#r=!1;constructor(e){this.#e=e,e.iris.onNotice("timeline_changed",n=>this.#o([e.chatAt(n)])),e.iris.onNotice("timeline_stale",()=>this.#o(e.chats.value.values()))}add(e){for(let{chat:n,entry:r,title:o}of e)this.#t.add({chat:n,seq:r.seq,title:o});for(let n of[...this.#t].slice(0,-Nl))this.#i(n);this.#o(e.map(({chat:n})=>n))}#o(e){for(let n of e)this.#n.add(n);this.#r||this.#s()}async#s(){this.#r=!0;try{for(;this.#n.size>0;){let e=[...this.#t].filter(({chat:r})=>this.#n.has(r));this.#n.clear();let n=new Map;for(let r of new Set(e.map(o=>o.chat))){let o=await this.#e.iris.items(r.with,{limit:k_}).catch(()=>{});n.set(r,o?.items??[])}for(let r of e)this.#a(r,n.get(r.chat)?.find(({seq:o})=>o===r.seq))}}finally{this.#r=!1}}#a(e,n){if(!this.#t.has(e))return;let r=n&&(n.type==="notice"?On(n):le(n,this.#e.user)),o=n&&"text"in n?n.text:void 0;e.said?(!n||o!==e.said.text)&&this.#i(e):e.said={text:o,revoke:gm(`${e.title}: ${r??l("chat-new-message")}`)}}#i(e){e.said?.revoke(),this.#t.delete(e)}};var S_=30,P_=20,Ts=class{#e;#t=[];#n;#r;constructor(e){this.#e=e,this.#n=new Ms(e)}take(e){this.#t.push(e),this.#r??=setTimeout(()=>{this.#r=void 0;let n=[];ue(()=>{this.#e.caughtUp.value+=this.#t.length;for(let r of this.#t.splice(0))ym(()=>{let o="webhook"in r?this.#a(r):this.#s(r);o&&n.push(o)})}),ym(()=>this.#i(n))},S_)}#o(e){return"change"in e?this.#e.chatIn(e.group):e.group===void 0?this.#e.chatWith(e.to??e.from):this.#e.chatIn(e.group)}forget(){this.#t.length=0}#s(e){let n=this.#e,r="change"in e,o=pm(e),i=this.#o(e),a=i.conversation===void 0;i.conversation=e.conversation,e.group_name!==void 0&&(i.name.value=G(e.group_name)),i.isGroup&&(a||r&&e.change!=="renamed")&&n.refresh();let c=o===n.user,u=i.isNews(e.seq);i.add(e,c),i.typing.value=new Set([...i.typing.value].filter(p=>p!==o));let d=!c&&Er(n.user,e)&&!je(o);d&&i.mention(e.seq),(c||d)&&n.remember(i),!c&&!i.isGroup&&!i.online.value&&i.lastSeen.value===null&&n.watchAnew();let f={muted:i.muted.value,mentions_muted:i.mentionsMuted.value};if(c||!u||je(o)||!Lf(f,e,n.user))return;let m=i.isGroup?`${i.name.value}, ${P(o)}`:P(o),h=r?An(e,o,n.user):Cs(e);return{chat:i,entry:e,title:m,text:h}}#a(e){let n=this.#e,r=n.chatIn(e.group);r.conversation===void 0&&n.refresh(),r.conversation=e.conversation,e.group_name!==void 0&&(r.name.value=G(e.group_name));let o=r.isNews(e.seq);if(r.count(e.seq,"by"in e&&e.by===n.user),"by"in e&&(r.lastChange.value=e.seq),"by"in e||!o||r.muted.value)return;let i=l("webhook-author",{webhook:G(e.webhook)});return{chat:r,entry:e,title:`${r.name.value}, ${i}`,text:On(e)}}#i(e){let n=this.#e;e.length<=P_?this.#n.add(e):Pe(l("chat-new-messages",{count:e.length})),e.length>0&&(ks.value=!0);let r=new Map(e.map(o=>[o.chat,o]));for(let o of r.values())Yf(n,o)}};function ym(t){try{t()}catch(e){console.error("iris: a message was not dealt with",e)}}var vm=6e4,bm=w(0),wm=w(0);function Ye(){return bm.value,Date.now()}function Pt(){return Ye()+wm.value}function _m(t){wm.value=t-Date.now()}function km(){let t=()=>{bm.value+=1},e=()=>{t(),setTimeout(e,vm-Date.now()%vm)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var Qt=w(new Map);function Dl({id:t,key:e}){return`${t} ${e}`}function Qe(t){return Qt.value.get(Dl(t))?.done}function Nn(t){return["file_damaged","file_gone"].includes($e(t))}function xt(t){Qt.value.get(Dl(t))?.controller.abort()}function Fe(t,e,n){let r=Dl(n),o=Qt.peek().get(r);if(o)return o.result;let i=new AbortController,a=u=>{Qt.value=new Map(Qt.peek()).set(r,{done:u,controller:i,result:c})},c=t.iris.files.download(e.with,{file:n},{signal:i.signal,onProgress:a}).catch(u=>{if($e(u)!=="cancelled")throw u}).finally(()=>{Qt.value=new Map([...Qt.peek()].filter(([u])=>u!==r))});return a(0),c}var Et=100*2**20,Dn=w([]);function Sm(t){let e=n=>{let r=Dn.value,o=r.some(({id:i})=>i===n.id)?r.map(i=>i.id===n.id?n:i):[...r,n];Dn.value=o.filter(({state:i})=>i!=="done"&&i!=="cancelled")};t.iris.onNotice("transfer",e),t.iris.files.uploads().then(n=>n.forEach(e),()=>{})}async function jr({iris:t},e,n){let{id:r}=await t.files.upload(e,{signal:n});n.addEventListener("abort",()=>{t.files.cancel(r).catch(o=>R(ee(o)))})}async function Pm(t,e,n,r,o){let{file:i,text:a}=e,c=i&&await Fe(t,n,i);if(!c)return;let{name:u,width:d=0,height:f=0,duration_ms:m=0}=i,h=t.iris.files.thumbnail(i);await jr(t,{...r.target,blob:c,name:u,text:a,forwarded:!0,width:d,height:f,duration_ms:m,...h&&{thumbnail:h}},o)}async function Ln(t,e,{file:n}){let r=n&&await Fe(t,e,n).catch(i=>R(ee(i)));if(!r)return;let o=document.createElement("a");o.href=URL.createObjectURL(r),o.download=n.name,o.click(),setTimeout(()=>URL.revokeObjectURL(o.href),6e4)}function Ze(t){let[e,n]=t>=999500?["MB",1e6]:t>=1e3?["kB",1e3]:["B",1];return`${(t/n).toLocaleString(pe(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var x_=[320,200,100];function xm({type:t}){return/^image\/(jpeg|png|webp|gif|avif|heic|heif|bmp)$/.test(t)}function Zt(t){return new Promise(e=>{let n=new Image,r=URL.createObjectURL(t),o=()=>{URL.revokeObjectURL(r);let i=n.naturalWidth*n.naturalHeight;e(i>0&&i<=5e7?{width:n.naturalWidth,height:n.naturalHeight}:void 0)};n.onload=o,n.onerror=o,n.src=r})}function Is(){let t=new OffscreenCanvas(16,16).getContext("2d");if(!t)return!1;let e=new ImageData(16,16);return e.data.set(e.data.map((n,r)=>r%4===3?255:r*37%256)),t.putImageData(e,0,0),t.getImageData(0,0,16,16).data.every((n,r)=>Math.abs(n-(e.data[r]??0))<=2)}async function Em(t,e,n){let r=await Ll(t),o=await createImageBitmap(t);try{let{width:i,height:a}=o,c=await jl(o),u=c?{thumbnail:c}:{},d=r!==void 0&&r!=="jpeg",f=d||n&&r?await e().catch(()=>{}):void 0;if(f)return{blob:f,name:t.name,width:i,height:a,...u};let m=n||d?1:1536/Math.min(i,a),h=Math.min(m,Math.sqrt(16e6/(i*a))),p=Am(o,Math.min(16384,h*Math.max(i,a))),v=await Cm(o,p,d?"image/png":"image/jpeg",n?.92:.8),b=`${t.name.replace(/\.[^.]*$/,"")}.${d?"png":"jpg"}`;return{blob:v,name:b,...p,...u}}finally{o.close()}}async function Ll(t){let e=String.fromCharCode(...new Uint8Array(await t.slice(0,12).arrayBuffer()));return e.startsWith("ÿØÿ")?"jpeg":e.startsWith("PNG")?"png":e.startsWith("RIFF")&&e.endsWith("WEBP")?"webp":e.startsWith("GIF8")?"gif":void 0}async function jl(t){for(let e of x_){let n=await Cm(t,Am(t,e),"image/jpeg",.6);if(n.size<=16384)return n}}function Am({width:t,height:e},n){let r=Math.min(1,n/Math.max(t,e));return{width:Math.max(1,Math.round(t*r)),height:Math.max(1,Math.round(e*r))}}function Cm(t,{width:e,height:n},r,o){let i=new OffscreenCanvas(e,n),a=i.getContext("2d");if(!a)throw new Error("the browser gives no canvas");return r==="image/jpeg"&&(a.fillStyle="white",a.fillRect(0,0,e,n)),a.imageSmoothingQuality="high",a.drawImage(t,0,0,e,n),i.convertToBlob({type:r,quality:o})}var E_=5e3,A_=.5;async function Om(t){if(!Or(t))return{};let e=document.createElement("video"),n=URL.createObjectURL(t);try{await C_(e,n);let{videoWidth:r,videoHeight:o,duration:i}=e;if(r===0)return{};let a=Is()?await O_(e).catch(()=>{}):void 0;return{width:r,height:o,...Number.isFinite(i)&&{duration_ms:i*1e3},...a&&{thumbnail:a}}}finally{e.removeAttribute("src"),e.load(),URL.revokeObjectURL(n)}}function C_(t,e){return new Promise(n=>{setTimeout(n,E_),t.onloadedmetadata=()=>{t.currentTime=Math.min(A_,t.duration/2)},t.onseeked=n,t.onerror=n,t.muted=!0,t.preload="auto",t.src=e})}async function O_(t){let e=await createImageBitmap(t);return jl(e).finally(()=>e.close())}var Rs=32,Mm=/^(image|video)\/(?!svg|bmp|mp2t|.*icon)/,Ns=class{files=w([]);caption=w("");isOpen=w(!1);#e=[];#t=0;async add(e,n){await this.take(e,n)&&(this.isOpen.value=!0)}async take(e,n){let r=this.#t,o=[];for(let i of n.slice(0,Rs))o.push(await M_(e,i));return this.#t!==r||o.length===0?!1:(this.files.value.length+n.length>Rs&&R(l("files-too-many",{count:Rs})),this.files.value=[...this.files.value,...o].slice(0,Rs),!0)}leaveOut(e){e.cancellation.abort(),this.#n(e)}withdraw(e){e.cancellation.abort(),this.files.value=this.files.value.filter(n=>n!==e),this.files.value.length===0&&(this.isOpen.value=!1)}putAside(){this.#e.length>0&&this.isOpen.value&&this.discard(),this.isOpen.value=!1}discard(){this.#t+=1,this.#r();for(let{cancellation:e}of[...this.#e].reverse())e.abort()}async send(e,n,r){let o=n.replyTo.value,i={text:this.caption.value.trim(),...o&&{reply_to:o}},a=this.files.value.filter(({file:c})=>c.size<=Et);this.#e=a;try{for(let c of a)await T_(e,n,c,r,i)&&(this.#n(c),this.caption.value="",i={text:""},n.takeReply(),e.toEnd(n))}finally{this.#e===a&&(this.#e=[])}}#n(e){this.files.value=this.files.value.filter(n=>n!==e),this.files.value.length===0&&this.#r()}#r(){this.isOpen.value=!1,this.files.value=[],this.caption.value=""}};async function M_(t,e){let n=xm(e)&&await Zt(e)!==void 0,r={file:e,isPicture:n,isDrawn:n&&Is(),cancellation:new AbortController};try{if(r.isDrawn&&await Ll(e)!=="gif")return r;let o=await t.iris.files.withoutMetadata(e);return o===e?{...r,keepsLocation:Mm.test(e.type)}:{...r,cleaned:o}}catch(o){return{...r,keepsLocation:$e(o)!=="file_unreadable"||Mm.test(e.type)}}}async function T_(t,e,n,r,o){let i=n.cancellation.signal;if(i.aborted)return!1;try{let a=r==="original"?{blob:n.file}:await I_(t,n,r==="full");await jr(t,{...e.target,...a,...o},i)}catch(a){if(!i.aborted)throw a}return!i.aborted}async function I_(t,{file:e,isDrawn:n,cleaned:r,keepsLocation:o},i){let a=r??e;return n?Em(e,async()=>r||o?a:t.iris.files.withoutMetadata(e),i).catch(()=>{throw new K("file_undecodable",l("files-picture-undecodable",{name:e.name}))}):{blob:a,...await Om(a)}}var Tm=160,Im={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Ds=class{state=w(Im);move=w(void 0);#e;#t;get items(){return this.state.value.items}get followsEnd(){return this.#t===void 0}open(e,n,r){this.#e=e.timeline(n,{limit:Tm}),this.#e.subscribe(o=>{this.state.value=o}),this.go(r>0?{to:"unread",seq:r}:{to:"end"})}close(){this.#e?.close(),this.#e=void 0,this.state.value=Im,this.move.value=void 0}go(e){let n=this.#e;if(!n)return;let r={...e,isRead:!1};this.move.value=r,e.to==="end"?this.#t=void 0:this.#t=e.to==="item"?e.item:{seq:e.seq},(this.#t===void 0?n.latest():n.jump(this.#t)).then(()=>{this.move.value===r&&(this.move.value={...r,isRead:!0})})}arrived(){this.move.value=void 0}holdAt(e){e===void 0||e===this.#t||(this.#t=e,this.#e?.jump(e))}isFarFromMiddle(e){let n=this.items.findIndex(o=>o.key===e),r=this.items.findIndex(o=>o.key===this.#t);return n>=0&&r>=0&&Math.abs(n-r)>Tm/4}followEnd(){this.followsEnd||(this.#t=void 0,this.#e?.latest())}firstUnread(e,n){let{items:r,has_older:o}=this.state.value;if(!(e===0||o&&(r[0]?.seq??0)>e))return r.find(i=>(i.seq??0)>=e&&i.from!==n)}find(e){return this.items.find(({key:n,from:r,id:o})=>typeof e=="string"?n===e:r===e.from&&o===e.id)}};var et=t=>`u:${t}`,Fl=t=>`g:${t}`,Fr=class{constructor(e,n,r=!1){this.user=e;this.group=n;this.isNotes=r;r?this.name=w(l("chat-notes")):this.name=e===void 0?w(l("chat-unnamed-group")):xn(e)}user;group;isNotes;timeline=new Ds;last=w(void 0);newest=w(void 0);lastSeq=w(0);read=w(0);unreadTold=w(void 0);draft=w("");replyTo=w(void 0);edit=w(void 0);offer=new Ns;recording=w(void 0);viewed=w(void 0);mentionedAt=w(0);unfetched=w(0);waiting=w([]);lost=w([]);broughtBack=w([]);name;muteEnd=w(0);muted=X(()=>this.muteEnd.value>0&&this.muteEnd.value>Pt());markedUnread=w(!1);mentionsMuted=w(!1);pinned=w(!1);archived=w(!1);blocked=X(()=>this.user!==void 0&&je(this.user));unfolded=w(new Set);standing=w("member");delivered=w(0);readByOthers=w(0);typing=w(new Set);members=w(void 0);about=w(void 0);lastChange=w(0);online=w(!1);lastSeen=w(null);encryption=w(void 0);cannotRead=w([]);keyChanges=w([]);awaitsKeyChanges=w(!0);conversation;openedAt=0;get key(){return this.user===void 0?Fl(this.group??""):et(this.user)}get target(){return this.user===void 0?{group:this.group??""}:{to:this.user}}get with(){return this.user===void 0?{group:this.group??""}:{with:this.user}}get isGroup(){return this.user===void 0}get unread(){return this.unreadTold.value??Math.max(0,this.lastSeq.value-this.read.value)}get isUnread(){return this.unread>0||this.markedUnread.value}get hasDraft(){return this.draft.value!==""||this.edit.value!==void 0||this.offer.files.value.length>0}get isEncrypted(){return typeof this.encryption.value?.encrypted_from=="number"}get isMentioned(){return this.unread>0&&this.mentionedAt.value>this.read.value}get isAdmin(){let e=this.about.value?.role;return e==="owner"||e==="admin"}get isWritable(){let e=this.about.value,n=e?.role==="member"&&e.policy.includes("only_admins_write");return this.standing.value==="member"&&!this.blocked.value&&!n}folds(e){return this.isGroup&&je(e)&&!this.unfolded.value.has(e)}isPlain({type:e,seq:n,encrypted:r}){return e==="message"&&n!==void 0&&!r}get awaited(){return this.encryption.value?.first_keys?.map(({user:e})=>e)??[]}get shutOut(){return this.cannotRead.value.filter(e=>this.encryption.value?.without_keys.includes(e))}get activeAt(){let e=this.newest.value?.item;return e?.sending?Number.POSITIVE_INFINITY:Math.max(e?.sent_at??0,this.last.value?.sent_at??0,this.openedAt)}recall(e){this.conversation=e.conversation,e.name!==void 0&&(this.name.value=G(e.name)),this.standing.value=e.standing,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),this.readOnServer(e.read,e.unread),this.flag(e),this.newest.value??={item:e.last,upTo:e.last?.seq??0}}dropWaiting(e){let n=this.waiting.value.filter(r=>r.number!==e);n.length<this.waiting.value.length&&(this.waiting.value=n)}beginReply(e){this.edit.value=void 0,this.replyTo.value=e}takeReply(){let e=this.replyTo.value;return this.replyTo.value=void 0,e}beginEdit(e){this.edit.value={item:e,text:e.text}}takeNewest({items:e,last_seq:n},r){let o=e.at(-1);this.newest.value={item:o,upTo:n},o?.type==="message"&&o.from!==r&&Er(r,o)&&!je(o.from)&&this.mention(o.seq??0)}mention(e){this.mentionedAt.value=Math.max(this.mentionedAt.value,e)}updateSubject(e,n){let r=n?.type==="message"?n:void 0,o=this.edit.value;this.replyTo.value?.key===e&&(this.replyTo.value=r),o?.item.key===e&&(this.edit.value=r&&{...o,item:r})}take(e){this.conversation=e.conversation,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),"group"in e&&(this.name.value=G(e.name)),this.standing.value=e.standing,this.readOnServer(e.read,e.unread),this.flag(e);let{last:n,seq:r}=e;r>(this.last.value?.seq??0)&&(this.last.value={seq:r,...n})}startOver(){this.last.value=void 0,this.unreadTold.value=void 0,this.members.value=void 0,this.encryption.value=void 0,this.about.value=void 0;for(let e of[this.lastSeq,this.read,this.delivered,this.readByOthers,this.mentionedAt])e.value=0}lose(){this.online.value=!1,this.lastSeen.value=null,this.typing.value=new Set}flag({muted:e,muted_until:n=Number.POSITIVE_INFINITY,mentions_muted:r,marked_unread:o,pinned:i,archived:a,blocked:c}){this.muteEnd.value=e?n:0,this.markedUnread.value=o===!0,this.mentionsMuted.value=r===!0,this.pinned.value=i,this.archived.value=a,this.user!==void 0&&Dr(this.user,c)}marks(e,n){let[r,o]=[this.delivered.value,this.readByOthers.value];return this.delivered.value=Math.max(r,e,n),this.readByOthers.value=Math.max(o,n),this.delivered.value>r||this.readByOthers.value>o}isNews(e){return e>Math.min(this.lastSeq.value,this.read.value)}add(e,n){"change"in e&&(e.seq>this.lastSeq.value&&(e.change==="renamed"||e.change==="created")&&(this.name.value=G(e.name)),this.lastChange.value=e.seq),this.count(e.seq,n)}count(e,n){e>this.lastSeq.value&&(this.lastSeq.value=e,n||(this.unreadTold.value=(this.unreadTold.value??0)+1)),n&&this.readUpTo(e)}readOnServer(e,n){let r=e<this.read.value;this.read.value=Math.max(this.read.value,e),this.unreadTold.value=r?Math.min(n,Math.max(0,this.lastSeq.value-this.read.value)):n}readUpTo(e){return e<=this.read.value?!1:(this.read.value=e,this.unreadTold.value=Math.min(this.unread,Math.max(0,this.lastSeq.value-e)),!0)}};var Bl="subject",Ls=class{#e;#t=new Map;#n=new Set;#r;#o=0;#s=!1;constructor(e){this.#e=e,ae(()=>{for(let n of e.chats.value.values())this.#l(n)}),addEventListener("beforeunload",n=>{!this.#s&&[...e.chats.value.values()].some(r=>r.recording.value)&&n.preventDefault()})}async recall(){let e=this.#e,n=new Set;this.#r=n;for(let{chat:r,name:o,part:i}of await e.profile.draftParts(e.user)){if(n.has(`${r} ${o}`))continue;let a=e.chatOf(r);i instanceof File?(this.#d(a).files.set(i,o),this.#n.add(i),await a.offer.take(e,[i]),this.#n.delete(i),n.has(`${r} ${o}`)&&this.heard(a,o,void 0)):await this.#a(a,i)}this.#r=void 0}async keepAll(){let{profile:e,user:n}=this.#e;for(let[{key:r},{subject:o,files:i}]of this.#t){o!=="{}"&&await e.keepDraftPart(n,r,Bl,JSON.parse(o));for(let[a,c]of i)await e.keepDraftPart(n,r,c,a)}}heard(e,n,r){if(this.#r?.add(`${e.key} ${n}`),n===Bl){this.#a(e,r??{}).catch(Nm);return}let o=e.offer.files.value.find(({file:i})=>this.#d(e).files.get(i)===n);o&&e.offer.withdraw(o)}close(){this.#s=!0}async#a(e,{reply:n,edit:r,caption:o=""}){let i=this.#d(e);i.changes+=1;let{changes:a}=i,[c,u]=await Promise.all([this.#i(e,n),this.#i(e,r?.key)]);i.changes===a&&(i.subject=JSON.stringify(Rm(n,r,o)),ue(()=>{e.replyTo.value=c,e.edit.value=r&&u&&{item:u,text:r.text},e.offer.caption.value=o}),this.#l(e))}async#i(e,n){if(n===void 0)return;let{items:r}=await this.#e.iris.items(e.with,{around:n,limit:1});return r.find(o=>o.key===n&&o.type==="message")}#l(e){let n=this.#d(e),r=e.edit.value,o=Rm(e.replyTo.value?.key,r&&{key:r.item.key,text:r.text},e.offer.caption.value);JSON.stringify(o)!==n.subject&&(n.subject=JSON.stringify(o),n.changes+=1,this.#f(e,Bl,Object.keys(o).length>0?o:void 0));let i=e.offer.files.value.map(({file:a})=>a).filter(({size:a})=>a<=Et);for(let[a,c]of n.files)i.includes(a)||this.#n.has(a)||(n.files.delete(a),this.#f(e,c,void 0));for(let a of i.filter(c=>!n.files.has(c))){this.#o=Math.max(this.#o+1,Date.now());let c=`file ${this.#o}`;n.files.set(a,c),this.#f(e,c,a)}}#f(e,n,r){this.#s||this.#e.profile.keepDraftPart(this.#e.user,e.key,n,r).catch(Nm)}#d(e){let n=this.#t.get(e)??{subject:"{}",files:new Map,changes:0};return this.#t.set(e,n),n}};function Rm(t,e,n){return{...t!==void 0&&{reply:t},...e&&{edit:e},...n!==""&&{caption:n}}}function Nm(t){console.error("iris: the browser did not keep a part of a draft",t)}var js=class{#e;#t=w([]);list=X(()=>{let e=this.#e.preferences.value.knownDevices;return this.#r().filter(({device:n})=>e?.includes(n)===!1&&!this.#t.value.includes(n))});constructor(e){this.#e=e}async begin(){this.#e.preferences.value.knownDevices===void 0&&this.#e.keys.devices.value?.some(({current:n,state:r})=>n&&r==="approved")&&await this.know(this.#o())}know(e){return this.#e.prefer({knownDevices:this.#n(e)})}async confirm(e){let{profile:n,user:r,preferences:o}=this.#e;await this.#e.run(()=>n.prefer(r,{...o.value,knownDevices:this.#n([e])})),await this.know([e])}async approve(e){let{iris:n,keys:r}=this.#e;await r.readDevices(),this.#t.value=r.asking.value.map(({device:o})=>o);try{await n.encryption.approve(e);let o=(await n.encryption.devices().catch(()=>[])).filter(({state:i})=>i==="approved");await this.know(o.map(({device:i})=>i).filter(i=>this.#t.value.includes(i))),await r.readDevices()}finally{this.#t.value=[]}}#n(e){let n=this.#e.preferences.value.knownDevices??[];return[...this.#o().filter(r=>n.includes(r)),...e]}#r(){return this.#e.keys.devices.value?.filter(({state:e,current:n})=>e==="approved"&&!n)??[]}#o(){return this.#r().map(({device:e})=>e)}};var R_=500,N_=36e5,Dm=3;function Br({name:t}){return t!=="identity_changed"&&t!=="new_device"}function Lm(t,e){let n=({name:i,user:a,conversation:c,seq:u,key_event:d})=>[i,a,c,u,d].join(),r=e.seq!==void 0||e.key_event!==void 0,o=i=>n(i)===n(e)&&(r||e.at-i.at<N_);return Br(e)&&t.some(o)?t:[...t,e].slice(-R_)}function At({name:t,user:e},n){let r=e===n,o=P(e),i=r?"me":"other";switch(t){case"identity_changed":return r?l("warnings-keys-changed-happens-when"):l("warnings-keys-changed-happens-after",{name:o});case"new_device":return l("warnings-has-added-device",{name:o});case"device_list_forked":return l("warnings-server-gives-conflicting-information",{person:i,name:o});case"device_list_cut":return l("warnings-server-gives-outdated-information",{person:i,name:o});case"invalid_key_event":return l("warnings-iris-blocked-attempt-in",{person:i,name:o});case"forged_message":return l("warnings-message-in-name-forged",{person:i,name:o});case"plain_text":return l("warnings-message-in-name-came",{person:i,name:o});case"transcript_mismatch":return r?l("warnings-devices-were-not-shown"):l("warnings-were-not-shown-same",{name:o});case"not_admitted":return l("warnings-server-listed-as-member",{person:i,name:o})}}function jn(t){return l("warnings-cannot-read-encrypted-messages",{names:Ur(t)})}function Fs(t){return l("warnings-not-signed-in-yet",{names:Ur(t),count:t.length})}function Bs(t){return l("warnings-not-set-up-for",{names:Ur(t),count:t.length})}function Ur(t){let e=t.length>Dm+1?t.slice(0,Dm):t,n=e.map(P);return e.length<t.length&&n.push(l("warnings-others",{count:t.length-e.length})),new Intl.ListFormat(_e()==="en"?"en-GB":_e()).format(n)}var D_=1e4,Us=class{status=w(void 0);devices=w(void 0);waits=w(new Map);warnings=w([]);changed=w(0);postponed=w([]);isReady=X(()=>this.status.value?.status==="ready");hasRecoveryKey=X(()=>{let e=this.status.value;return e!==void 0&&"has_recovery_key"in e&&e.has_recovery_key});asking=X(()=>this.devices.value?.filter(({state:e,current:n})=>e==="asks_for_approval"&&!n)??[]);newDevices;#e;#t;#n=0;#r;constructor(e,n){this.#e=e,this.#t=n,this.newDevices=new js(e);let{iris:r}=e,o=()=>{this.changed.value+=1};this.#r=e.profile.warnings(e.user).then(i=>{this.warnings.value=i},console.error),r.on("approval_requested",()=>{this.readDevices()}),r.on("devices_changed",()=>{this.readDevices()}),r.on("contact_changed",({user:i,added:a,trust:c})=>(o(),c==="compared"&&a.length>0?this.#l({name:"new_device",user:i}):void 0)),r.on("identity_changed",o),r.onNotice("keys_changed",i=>{let a="with"in i?e.chatWith(i.with):e.chatIn(i.group);a.keyChanges.value=i.changes}),r.on("alarm",({reason:i,...a})=>(o(),this.#l(a))),r.onNotice("cannot_read",i=>{let a="with"in i?e.chatWith(i.with):e.chatIn(i.group);a.cannotRead.value=i.users,o()}),r.on("encrypted",({seq:i,...a})=>{let{encryption:c}="with"in a?e.chatWith(a.with):e.chatIn(a.group);c.value&&(c.value={...c.value,encrypted_from:i}),o()}),r.on("members_confirmed",o),r.on("member",o),r.on("send_waits",i=>{this.waits.value=new Map(this.waits.value).set(i.outbox_number,i),o()});for(let i of["sent","error"])r.on(i,({number:a})=>this.#a(a))}get isOn(){return this.#e.iris.encryption.isOn}get isServerOld(){return this.#e.state.value.reason?.code==="unknown_opcode"}take({encryption:e,status:n},r){let o=this.status.value?.status;return e?(this.status.value=e,n==="live"&&(r.status!=="live"||this.devices.value===void 0)&&this.readDevices(),o===void 0&&this.#s(),e.status==="waiting_for_approval"&&this.#i(),e.status==="ready"&&(o==="waiting_for_approval"||o==="removed")):!1}async leave(){let{iris:e,state:n,session:r}=this.#e;if(!r.isAccount&&Rl(r.token).device===void 0||n.value.status!=="live"&&n.value.status!=="syncing")return;let o=new Promise(i=>setTimeout(i,D_));await Promise.race([this.revoke(e.device).catch(()=>{}),o])}revoke(e){let{iris:n}=this.#e;return this.isOn?n.encryption.remove(e):n.devices.revoke(e)}async readDevices(){let e=++this.#n,n=await(this.isOn?this.#e.iris.encryption.devices():this.#o()).catch(()=>{});!n||e!==this.#n||(this.devices.value=n,await this.newDevices.begin())}async readConversation(e){this.isOn&&(e.encryption.value=await this.#e.iris.encryption.conversation(e.with).catch(()=>e.encryption.value)),e.awaitsKeyChanges.value=!1}offersPlainText(e){let n=e.encryption.value;return n?.encrypted_from===null&&(n.allows_plain||this.isServerOld||e.shutOut.length>0)}async accept(e){await this.change(()=>this.#e.iris.encryption.accept(e))}async change(e,n=""){await this.#e.run(e,n),this.changed.value+=1}async#o(){return(await this.#e.iris.devices.list()).map(n=>({device:n.device,state:"without_keys",current:n.current,session:n}))}async#s(){let e=await this.#e.iris.encryption.waits().catch(()=>[]);this.waits.value=new Map([...e.map(n=>[n.outbox_number,n]),...this.waits.value])}#a(e){this.waits.value.has(e)&&(this.waits.value=new Map([...this.waits.value].filter(([n])=>n!==e)))}#i(){let e=this.#t;this.#t=void 0,e!==void 0&&this.#e.iris.encryption.recover(e).catch(()=>{})}async#l(e){let n=this.#e;await this.#r;let r={...e,at:Date.now()},o=Lm(this.warnings.value,r);if(o===this.warnings.value)return;this.warnings.value=o;let i=n.open.value?.key===et(r.user);(Br(r)&&!i?R:Pe)(At(r,n.user)),n.state.value.leads&&await n.profile.keepWarnings(n.user,o)}};function tt({device:t,session:e}){return G(e?.label??t)}var nt=w([]);function Ul({open:t,tool:e,panel:n,dialog:r}){return[["chat",t.value?.key??"none"],["tool",e.value],["panel",n.value],["dialog",r.value],...nt.value.map((i,a)=>["overlay",String(a)])].filter(([,i])=>i!=="none").map(i=>i.join(" "))}function Wl(t,e){let n=i=>e.find(a=>a.startsWith(`${i} `))?.slice(i.length+1),r=nt.value.slice(0,e.filter(i=>i.startsWith("overlay ")).length);for(let i of nt.value.slice(r.length))i.close();nt.value=r;let o=n("chat");t.openChat(o===void 0?void 0:t.chatOf(o)),ue(()=>{t.tool.value=n("tool")??"none",t.panel.value=n("panel")??"none",t.dialog.value=n("dialog")??"none"})}var Ws=class{isSigningOut=w(!1);#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}get unsent(){return this.#r.reduce((e,n)=>e+n.waiting.value.length,Dn.value.length)}get unfinished(){return this.#r.filter(e=>e.hasDraft||e.recording.value)}async signOut(e=!1){let n=this.#e;if(!e&&(this.unsent>0||this.unfinished.length>0||await n.recovery.mayHaveLastKeys())){n.dialog.value="signOut";return}if(this.isSigningOut.value=!0,await n.keys.leave(),n.session.isAccount&&!await n.run(()=>U("sign-out",{user:n.user}))){this.isSigningOut.value=!1;return}this.#o(),await n.iris.close(0),await n.run(()=>n.profile.signOut(n.session))&&this.#s()}signedOutElsewhere(){this.isSigningOut.value||this.#s()}async startAgain(){let{profile:e,session:n}=this.#e;await this.#e.run(async()=>{n.isAccount||await e.keep(n);let r=this.#r.filter(({draft:o})=>o.value!=="");await Promise.all(r.map(({key:o,draft:i})=>e.keepDraft(n.user,o,i.value))),await this.#n.keepAll()}),location.reload()}get#r(){return[...this.#e.chats.value.values()]}#o(){this.#t.close(),this.#n.close()}#s(){this.#o(),Es(),history.replaceState(null,""),location.reload()}};function Fn(t,{filter:e,archived:n,unread:r}){let o=ye(e).match(/\S+/g),i=[...t].filter(c=>o?o.every(u=>ye(c.name.value).includes(u)):c.archived.value===n&&L_(c)&&(!r||c.isUnread||c===r.open)),a=c=>Number(c.pinned.value);return i.sort((c,u)=>a(u)-a(c)||u.activeAt-c.activeAt)}function L_(t){let e=t.waiting.value.length>0||t.lost.value.length>0||t.hasDraft||t.newest.value?.item!==void 0;return t.lastSeq.value>0||t.standing.value==="invited"||t.openedAt>0||e}function en(t){let e=new Set;for(let n of t){n.user!==void 0&&j_(n,n.user)&&e.add(n.user);for(let{user:o}of n.members.value??[])e.add(o);let r=n.newest.value?.item?.from??n.last.value?.from;r!==void 0&&r!==Mr&&n.isGroup&&e.add(r)}return[...e].sort((n,r)=>n.localeCompare(r))}function j_(t,e){return Kl(t)||e===e.toLowerCase()&&t.lastSeq.value>0}function Kl(t){let{user:e,delivered:n,online:r,lastSeen:o,last:i,newest:a,timeline:c}=t;return n.value>0||r.value||o.value!==null||[i.value,a.value?.item,...c.items].some(d=>d!==void 0&&d.from===e)}function Fm(t){let e=0,n=async()=>{let o=++e,{lost:i,brought_back:a}=await t.iris.losses();o===e&&ue(()=>{for(let c of i){let u="with"in c?t.chatWith(c.with):t.chatIn(c.group);u.conversation??=c.conversation}for(let c of t.chats.value.values())c.lost.value=i.filter(u=>jm(c,u)),c.broughtBack.value=a.filter(u=>jm(c,u))})},r=()=>{t.run(n)};for(let o of["lost","brought_back","loss_ended"])t.iris.onNotice(o,r);r()}function jm(t,e){return"with"in e?e.with===t.user:e.group===t.group}var F_=400,qs=class{#e;#t;#n=new Set;#r;#o=!1;constructor(e,n){this.#e=e,this.#t=n,addEventListener("pagehide",()=>this.write()),document.addEventListener("visibilitychange",()=>document.visibilityState==="hidden"&&this.write()),ae(()=>{let r=at.value;r.size>0&&!this.#o&&e.keepNames(n,r).catch(Ks)})}draft(e,n){e.draft.value=n,!this.#o&&(this.#e.shareDraft(this.#t,e.key,n),this.#e.keepDraft(this.#t,e.key,n).catch(Ks))}clear(e){e.draft.value="",this.#e.shareDraft(this.#t,e.key,"")}heard(e,n){e.draft.value=n}marks(e){this.#o||(this.#n.add(e),this.#r??=setTimeout(()=>this.write(),F_))}forgetMarks(){this.#n.clear(),this.#o||this.#e.forgetMarks(this.#t).catch(Ks)}write(){clearTimeout(this.#r),this.#r=void 0;for(let{key:e,read:n,delivered:r,readByOthers:o,mentionedAt:i}of this.#n){let a={read:n.value,delivered:r.value,readByOthers:o.value,mentionedAt:i.value};this.#e.mark(this.#t,e,a).catch(Ks)}this.#n.clear()}close(){this.#o=!0,clearTimeout(this.#r),this.#n.clear()}};function Ks(t){console.error("iris: the browser did not keep something",t)}function Bm({user:t,read:e,show:n}){let r=()=>B_(history.state,t),o=d=>({user:t,layers:d}),i=r().length,a=!1,c=!1;n(r());let u=()=>{if(c=!1,a)return;let d=e();if(d.length<i){a=!0,history.go(d.length-i);return}let f=d.slice(0,i);for(f.join()!==r().join()&&history.replaceState(o(f),"");i<d.length;)i+=1,history.pushState(o(d.slice(0,i)),"")};addEventListener("popstate",()=>{i=r().length,a||n(r()),a=!1,u()}),ae(()=>{e(),c||queueMicrotask(u),c=!0})}function B_(t,e){let n=t;return n?.user===e&&Array.isArray(n.layers)?n.layers:[]}async function Um(t){let{iris:e}=t,n=({number:o})=>{for(let i of t.chats.value.values())i.dropWaiting(o)};e.on("stored",o=>ql(t,o)),e.on("accepted",n),e.on("sent",o=>U_(t,o)),e.on("error",o=>W_(t,o)),e.on("discarded",n);let r=await e.outbox();ue(()=>{for(let o of r)ql(t,o)})}function Hl(t,e){return"to"in e?t.chatWith(e.to):t.chatIn(e.group)}function ql(t,e){let n=Hl(t,e),r=n.waiting.value.filter(({number:o})=>o!==e.number);n.waiting.value=[...r,e].sort((o,i)=>o.number-i.number),!(!e.failed||tn(e))&&(R(l("chat-change-failed",{name:n.name.value,reason:be(e.failed.name)})),t.discard(e.number))}function tn(t){return t.command===void 0}function U_(t,e){let n=Hl(t,e),r=n.waiting.value.find(({number:o})=>o===e.number);ue(()=>{n.dropWaiting(e.number),n.conversation=e.conversation,!(!r||!tn(r))&&(n.read.value<e.seq-1&&n===t.open.value&&t.readUpTo(n,e.seq),n.count(e.seq,!0),t.remember(n))})}function W_(t,e){let n=Hl(t,e),r=n.waiting.value.find(({number:o})=>o===e.number);r&&ql(t,{...r,failed:e}),(!r||tn(r))&&Pe(l("chat-send-failed",{name:n.name.value}))}var Wm=Promise.resolve();async function Km(t,e){await t.run(()=>t.iris.flag(e.target,{mark_unread:!0}))&&(t.open.value===e&&t.openChat(void 0),e.markedUnread.value=!0)}async function $l(t,e){e.markedUnread.value&&(e.markedUnread.value=!1,await t.flag(e.target,{mark_unread:!1}).catch(()=>{}))}async function qm(t,e){let n=e.filter(r=>r.standing.value!=="invited").map(r=>({chat:r,seq:r.lastSeq.value}));for(;n.length>0;)await Promise.all(n.splice(0,16).flatMap(({chat:r,seq:o})=>[t.readUpTo(r,o),$l(t.iris,r)]))}async function Bn(t,e){let n=e.mentionedAt.value,r=Wm.then(()=>t.mentions(e.with));Wm=r.catch(()=>{});let o=(await r).map(({item:i})=>i);return e.mentionedAt.value===n&&(e.mentionedAt.value=o.at(-1)?.seq??0),o}var K_=4,Hs=class{#e;#t=new Set;#n=new Set;constructor(e){this.#e=e}update(e){this.#t.add(e),this.#r()}#r(){for(let e of this.#t){if(this.#n.size===K_)return;this.#n.has(e)||(this.#t.delete(e),this.#n.add(e),this.#o(e).catch(()=>{}).finally(()=>{this.#n.delete(e),this.#r()}))}}async#o(e){e.takeNewest(await this.#e.items(e.with,{limit:1}),this.#e.user);let n=e.mentionedAt.value;if(e.isMentioned){let{items:r}=await this.#e.items(e.with,{around:{seq:n},limit:1});r.some(o=>o.seq===n&&o.type==="deleted")&&await Bn(this.#e,e)}for(let r of[e.replyTo.value?.key,e.edit.value?.item.key]){if(r===void 0)continue;let{items:o}=await this.#e.items(e.with,{around:r,limit:1});e.updateSubject(r,o.find(i=>i.key===r))}}};var Wr=["monday","tuesday","wednesday","thursday","friday","saturday","sunday"],q_=180*864e5,$s="00:00",Xs=class{hours=w(void 0);#e;#t;constructor(e){this.#e=e}get isOn(){let e=this.hours.value;return e!==void 0&&Va(e,Pt())}async isOnWhenKnown(){return await this.#t,this.isOn}read(){this.#t=this.#n().catch(()=>{})}async schedule(e,n){this.#r(await this.#e.quietHours.schedule(Hm(e),n))}async pause(e){this.#r(await this.#e.quietHours.pause(e))}async#n(){let e=await this.#e.quietHours.read();this.#r(e);let[n]=e.offsets;n!==void 0&&(e.at<n.since||e.at-n.since>q_)&&e.zone!==""&&this.#r(await this.#e.quietHours.schedule(e.spans,e.zone))}#r(e){_m(e.at),this.hours.value=e}};function Xl(t){let e=({from:i,until:a})=>i===$s&&a===$s,n=t.find(i=>!e(i)),r={daily:n&&{from:n.from,until:n.until},wholeDays:t.filter(e).map(({day:i})=>i)},o=i=>i.map(({day:a,from:c,until:u})=>`${a} ${c} ${u}`).toSorted().join();return{...r,isExact:o(Hm(r))===o(t)}}function Hm({daily:t,wholeDays:e}){return[...t?Wr.map(n=>({day:n,...t})):[],...e.map(n=>({day:n,from:$s,until:$s}))]}var H_=[["Edg","Edge"],["Firefox","Firefox"],["FxiOS","Firefox"],["Chrome","Chrome"],["CriOS","Chrome"],["Safari","Safari"]],$_=[["iPhone","iPhone"],["iPad","iPad"],["Android","Android"],["CrOS","ChromeOS"],["Windows","Windows"],["Mac OS","Mac"],["Linux","Linux"]];function zl(){let t=r=>r.find(([o=""])=>navigator.userAgent.includes(o))?.[1],[e,n]=[t(H_)??l("device-browser"),t($_)];return n===void 0?e:l("device-on",{browser:e,system:n})}async function $m(t){let e=(await t.devices.list()).find(({current:n})=>n);e&&!e.label&&await t.devices.rename(e.device,zl())}var Jl,Xm;function Kr(t,e){Jl={user:t,proof:e}}function zm(t,e){let n=Jl;return Jl=void 0,Xm=e,n?.user===t?n.proof:void 0}function Jm(t){Xm?.(t)}function Gm(t){return`iris.converted:${t.toLowerCase()}`}function zs(t){Ge(e=>e.setItem(Gm(t),"true"))}function Vm(t){return Ge(e=>e.getItem(Gm(t)))==="true"}var Ym="reauthentication_required",Ct=w(void 0),Gl;async function Ot(t){let e=await U("account",{user:t});return e.password&&e.password_is_derived&&zs(t),e}async function lt(t,e,n={}){let r=()=>U(e,{...n,user:t});try{return await r()}catch(o){if(!(o instanceof K)||o.code!==Ym)throw o;return await qr(t),r()}}function qr(t){return Gl??=X_(t).finally(()=>Gl=void 0),Gl}async function Vl(t,e,n){let r=n??await Ot(t);Ct.value?.answer("closed");let o=await new Promise(i=>{let a=c=>{Ct.value?.answer===a&&(Ct.value=void 0),i(c)};Ct.value={...e,user:t,account:r,answer:a}});if(o==="closed")throw new K(Ym,l("reauthentication-needs-password-or-passkey"));return typeof o=="string"?void 0:o}async function X_(t){let e=await Ot(t),n=e.fresh_for_s>0?void 0:await Vl(t,{},e);n&&Jm(n)}var Yl=12,z_="0123456789ABCDEFGHJKMNPQRSTVWXYZ",Qm=52,Ql="N0PW-";function Zl(t=!1){let e=crypto.getRandomValues(new Uint8Array(Qm)),n=tc(Array.from(e,(r,o)=>z_[r&(o===Qm-1?16:31)]).join(""));return t?Ql+n.slice(Ql.length):ec(n)?Zl():n}function ec(t){return t.startsWith(Ql)}function tc(t){return t.toUpperCase().replace(/[\s\p{Dash}\p{Cf}]/gu,"").replace(/[IL]/g,"1").replaceAll("O","0").replace(/.{4}(?=.)/g,"$&-")}async function Js(t,e,n){let r=crypto.getRandomValues(new Uint8Array(Yl)),o=await crypto.subtle.encrypt(ep(t,r),await tp(e),new TextEncoder().encode(n.join(" ")));return Ve(Uint8Array.of(...r,...new Uint8Array(o)))}async function Zm(t,e,n){let r=Re(n),o=await tp(e),i=await crypto.subtle.decrypt(ep(t,r.slice(0,Yl)),o,r.slice(Yl)).catch(()=>{});return i?new TextDecoder().decode(i).split(" "):[]}function ep(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(`iris recovery wrap ${t}`)}}function tp(t){return crypto.subtle.importKey("raw",Re(t),"AES-GCM",!1,["encrypt","decrypt"])}var np=30*6e4,Gs=class{account=w(void 0);state=X(()=>{let e=this.account.value?.recovery;return e?{...e,refuses_password:e.refuses_password||this.#e.preferences.value.refusesPasswordWrap===!0}:void 0});isOutdated=w(!1);isKeyLost=X(()=>{let e=this.state.value;return e?.wrapped.length===0&&(e.written===!1||e.written===null&&this.#e.preferences.value.hasUnwrittenKey===!0)});#e;#t=new Map;#n=[];#r;#o=0;#s;constructor(e){this.#e=e}get key(){return this.#f(),this.#r}get proved(){this.#f();let e=({credential:n,wrappingKey:r})=>r!==void 0&&this.takesWrap(n);return[...this.#t.values()].filter(e).map(({credential:n})=>n)}takesWrap(e){let{value:n}=this.account,{value:r}=this.state;if(!n||!r)return!1;if(e!=="")return n.passkeys.includes(e);let{refuses_password:o,allows_password:i,wrapped:a}=r;return n.password&&!o&&(i||a.includes(""))}async refresh(e=!1){let n=await Ot(this.#e.user);!e&&n.recovery?.version!==this.state.value?.version&&this.#t.clear(),await this.#a(n)}async take(e){this.#f(),this.#l();let{user:n}=this.#e,r=e.wrap&&e.wrappingKey?await Zm(n,e.wrappingKey,e.wrap):[];r.length>0&&(this.#n=r,this.isOutdated.value=!await this.tryKeys(),e.credential===""&&this.#r!==void 0&&r.includes(this.#r)&&await this.rememberRefusal(!1)),await this.refresh(),this.#t.set(e.credential,e)}async tryKeys(){for(let e of new Set([...this.key===void 0?[]:[this.key],...this.#n]))try{return await this.use(e),!0}catch(n){if(!["wrong_recovery_key","no_recovery_key"].includes($e(n)))throw n}return this.#r=void 0,!1}async use(e){this.#e.keys.isOn&&await this.#e.iris.encryption.recover(e),this.#o<=Date.now()&&this.#l(),e!==this.#r&&ec(e)&&await this.rememberRefusal(!0),this.#r=e}async rememberRefusal(e){e!==(this.#e.preferences.value.refusesPasswordWrap??!1)&&await this.#e.prefer({refusesPasswordWrap:e})}async wrapKey(){let{key:e}=this,n=this.proved.filter(r=>this.isOutdated.value||!this.state.value?.wrapped.includes(r));e===void 0||n.length===0||(await this.store({wraps:await this.#i(n,[e])}),this.isOutdated.value=!1)}async install({isShown:e=!1,endsPassword:n=!1}={}){let r=this.key;n&&await this.rememberRefusal(!0);let o=Zl(this.state.value?.refuses_password),i=this.proved,a=r??this.#n[0];if(i.length>0){let m=await this.#i(i,a===void 0?[o]:[o,a]);await this.store(r===void 0?{wraps:m,written:!1}:{wraps:m})}let c=await this.#e.iris.encryption.installRecoveryKey(o,r);this.#n=[],this.#r=this.state.value?c:void 0,this.isOutdated.value=!1;let d=[...a===void 0&&c===o?[]:await this.#i(i,[c]),...this.removals(i)];if(d.length===0&&this.state.value?.written===e)return c;let f=n&&this.state.value?.allows_password?{refuses_password:!0}:{};return await this.store({wraps:d,written:e,...f}).catch(m=>console.error("iris: the wraps were not tidied",m)),c}async reset(){await this.#e.iris.encryption.resetIdentity(),this.#r=void 0,this.#n=[]}removals(e=[]){return(this.state.value?.wrapped.filter(r=>!e.includes(r))??[]).map(r=>({credential:r,wrap:null}))}async store(e){let{value:n}=this.account;if(!n?.recovery||!(this.#e.session.isAccount||n.password))return;let r={user:this.#e.user,version:n.recovery.version,...e},{recovery:o}=await U("account/recovery",r);await this.#a({...n,recovery:o})}async#a(e){this.account.value=e,e.recovery?.refuses_password&&await this.rememberRefusal(!0);let n=e.recovery?.written??null,{hasUnwrittenKey:r=!1}=this.#e.preferences.value;n!==null&&n===r&&await this.#e.prefer({hasUnwrittenKey:!n})}async#i(e,n){let r=[];for(let o of e){let i=this.#t.get(o)?.wrappingKey;i!==void 0&&r.push({credential:o,wrap:await Js(this.#e.user,i,n)})}return r}#l(){this.#o=Date.now()+np,clearTimeout(this.#s),this.#s=setTimeout(()=>this.#d(),np)}#f(){Date.now()>=this.#o&&this.#d()}#d(){this.#t.clear(),this.#n=[],this.#r=void 0}};var J_=[-7,-8,-257],G_={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function rt(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function Vs(t,e,{link:n,existing:r=[]}){let[o,{user_handle:i}]=await Promise.all([sp(),U("passkey-handle",{user:t,link:n})]),a={challenge:o,rp:{name:"Iris"},user:{id:Re(i),name:t,displayName:e},pubKeyCredParams:J_.map(m=>({type:"public-key",alg:m})),excludeCredentials:r.map(ip),authenticatorSelection:{residentKey:"required",requireResidentKey:!0,userVerification:"required"},extensions:{prf:{}}},{id:c,response:u,prf:d}=await op(navigator.credentials.create({publicKey:a})),f={id:c,client_data:Ve(u.clientDataJSON),attestation_object:Ve(u.attestationObject)};return{id:c,passkey:f,hasPrf:d?.enabled===!0}}async function Ys({id:t,hasPrf:e}){return e?Hr([t]).then(({proof:n})=>n,()=>{}):{credential:t,wrappingKey:void 0}}async function Hr(t=[]){let e={challenge:await sp(),allowCredentials:t.map(ip),userVerification:"required",extensions:G_},{id:n,response:r,prf:o}=await op(navigator.credentials.get({publicKey:e})),i={id:n,client_data:Ve(r.clientDataJSON),authenticator_data:Ve(r.authenticatorData),signature:Ve(r.signature)},a=new Uint8Array(o?.results?.first??new ArrayBuffer(0)),c={credential:n,wrappingKey:a.length===32?Ve(a):void 0};return{handle:Ve(r.userHandle),passkey:i,proof:c}}async function rp(t,e){let n=new TextDecoder().decode(Re(t));return In(n)?n:(await U("passkey-user",{user_handle:t,passkey:e})).user}async function op(t){let e=await t.catch(()=>null);if(!e)throw new K("no_passkey",l("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:V_(e)}}function V_(t){try{return t.getClientExtensionResults().prf}catch{return}}async function sp(){return Re((await U("passkey-challenge",{})).challenge)}function ip(t){return{type:"public-key",id:Re(t)}}var nc;function Qs(){return nc??=U("organisation",{}).finally(()=>{nc=void 0}),nc}function Zs(t,e){let n=new Worker(t,{type:"module"});return new Promise((r,o)=>{n.onmessage=({data:i})=>r(i),n.onerror=i=>{i.preventDefault(),o(new K("no_derivation",l("password-browser-could-not-check")))},n.postMessage(e)}).finally(()=>n.terminate())}var Y_=12,Q_=256,Z_=1e10;async function ei(t,e){let n=t.normalize("NFKC"),{length:r}=[...n];if(r<Y_||r>Q_)return l("password-rules-password-12-256-characters");let{name:o}=await Qs(),i=[...e,o??"",location.hostname,"Iris"].flatMap(ek),a={password:n,words:i};return await Zs(new URL("strength.js",import.meta.url),a)<Z_?l("password-rules-password-too-easy-guess"):void 0}function ek(t){let e=t.normalize("NFKC").split(/[^\p{L}\p{N}]+/u);return[t,e.join(""),...e].filter(n=>n!=="")}async function ti(t,e,n){let r=await ei(n,[t,e]);if(r!==void 0)throw new K("weak_password",r);let{name_salt:o}=await U("password-salt",{user:t}),i=await lp({user:t,typed:n,nameSalt:o,isUnsaltedWanted:o===void 0});return ap(i,o)}async function ni(t,e,n,r){let{salt:o,name_salt:i}=await U("password-salt",{user:t}),a=await lp({user:t,typed:e,nameSalt:i,isUnsaltedWanted:!0,oldSalt:n&&!Vm(t)?o:void 0}),{oldHashProofs:c}=a,u=h=>(zs(t),h),d={sign_in_secret:a.unsalted?.signInSecret,salted_secret:a.salted?.signInSecret,old_hash_proof:c?.client},{wrap:f,salted:m}=await r(d).then(u,h=>{if(!(h instanceof K)||h.code!=="old_password")throw h;if(!c||h.fields.old_hash_proof!==c.server)throw new K("wrong_password",l("password-user-name-or-password"));return r({password:e})});return{...ap(a,m?i:void 0),wrap:f}}function ap({salted:t,unsalted:e},n){let r=n===void 0?e:t;if(!r)throw new K("no_derivation",l("password-browser-could-not-check"));let{signInSecret:o,wrappingKey:i}=r;return{credential:"",wrappingKey:i,fields:n===void 0?{sign_in_secret:o}:{salted_secret:o,name_salt:n}}}function lp(t){return Zs(new URL("password.js",import.meta.url),t)}var tk=3e3,nk=30*6e4,ri=class{#e;#t;pending=w("none");isOpening=X(()=>this.pending.value==="sign_in"||this.pending.value==="reset_without_history"&&this.#e.keys.isReady.value);account=X(()=>this.#t.account.value);state=X(()=>this.#t.state.value);wrapped=X(()=>this.#e.keys.hasRecoveryKey.value&&!this.#t.isOutdated.value?this.state.value?.wrapped??[]:[]);isKeyLost=X(()=>this.#e.keys.hasRecoveryKey.value&&this.#t.isKeyLost.value);isWritten=X(()=>this.#e.keys.hasRecoveryKey.value&&!this.isKeyLost.value&&this.state.value?.written!==!1);way=X(()=>this.wrapped.value.length>0?"sign_in":this.isWritten.value?"written_key":"none");isUnlockOnly=X(()=>!this.#e.session.isAccount||this.account.value?.only_provider===!0);canChoosePassword=X(()=>{let e=this.account.value,n=this.state.value;return(this.#e.session.isAccount||(e?.fresh_for_s??0)>0)&&e?.password===!1&&n?.allows_password===!0&&!n.refuses_password});wrappable=X(()=>{let e=this.#e.preferences.value.plainPasskeys??[];return["",...this.account.value?.passkeys??[]].filter(n=>this.#t.takesWrap(n)&&!e.includes(n))});#n=Promise.resolve();#r=0;#o;#s=!1;constructor(e){this.#e=e,this.#t=new Gs(e)}start(){let{keys:e,user:n}=this.#e,r=zm(n,a=>{this.#m(()=>this.#l(a))});r&&(e.isOn&&(this.pending.value="sign_in"),this.#m(()=>this.#l(r)).then(()=>this.pending.value="none"));let o=X(()=>e.status.value?.status),i=X(()=>this.#e.state.value.status==="live");ae(()=>{if(o.value==="waiting_for_approval"||o.value==="removed")return He(()=>this.#h());let a=e.hasRecoveryKey.value;i.value&&(o.value==="ready"||!e.isOn)&&He(()=>{this.#m(()=>this.#p(a))})})}refresh(){return this.#u(()=>this.#t.refresh())}async mayHaveLastKeys(){let{keys:e,state:n}=this.#e;return e.isReady.value?n.value.status!=="live"&&n.value.status!=="syncing"?!0:this.refresh().then(()=>this.way.value==="none",()=>!0):!1}async approve(){if(await this.#i({credentials:this.state.value?.wrapped??[],reason:l("recovery-opens-messages-in-browser")}),this.#o)throw new K("not_opened",l("recovery-not-opened-messages-try"))}useWrittenKey(e){return this.#u(async()=>{await this.#t.use(tc(e)),await this.#t.store({written:!0}).catch(console.error)})}setUp(){return this.#i({credentials:this.wrappable.value,reason:l("recovery-after-signing-in-on")})}async unlock(e){await this.#u(()=>this.#t.refresh().then(()=>this.#t.tryKeys()));let n=this.#e.keys.isOn?this.wrapped.value:this.state.value?.wrapped??[];if(this.#t.key===void 0&&n.length>0){let r=this.account.value,o=r?.provider!==void 0||!this.#e.session.isAccount||(r?.passkeys.length??0)+Number(r?.password)>n.length;await this.#i({credentials:n,skip:o?e:void 0})}return this.#t.key!==void 0}async showKey({typed:e,isReplacing:n,endsPassword:r}){let o=this.#t;e!==void 0?await this.useWrittenKey(e):!await this.unlock()&&this.wrappable.value.length>0&&o.proved.length===0&&await this.setUp();let i=n||o.key===void 0;return i&&await this.#a(r),i&&this.state.value?.wrapped.length&&await qr(this.#e.user),this.#u(async()=>{let{key:a}=o;return a===void 0||n?this.#c({isShown:!0,endsPassword:r}):(await o.store({written:!0}),a)})}async protect(e,n){if(n!==void 0?await this.useWrittenKey(n):await this.unlock(),e===""&&this.state.value?.refuses_password&&(await qr(this.#e.user),await this.#u(()=>this.#t.store({refuses_password:!1}).then(()=>this.#t.rememberRefusal(!1)))),this.#t.proved.includes(e)?await this.#u(()=>this.#d()):await this.#i({credentials:[e]}),!this.state.value?.wrapped.includes(e))throw new K("not_wrapped",l("recovery-signs-in-but-cannot"))}async startOver(){let e=this.#t,n=this.#e.keys.isReady.value;n&&this.wrappable.value.length>0&&e.proved.length===0&&await this.#i({credentials:this.wrappable.value}),this.pending.value=n?"reset":"reset_without_history";try{await this.#u(()=>e.reset()),await this.#m(()=>e.proved.length>0?this.#d():e.store({wraps:e.removals(),written:!1}))}finally{this.pending.value="none"}}async setPassword(e,n){let{user:r}=this.#e,o=await ti(r,P(r),e);n!==void 0&&await this.useWrittenKey(n),this.state.value?.wrapped.includes("")&&!this.#s&&await this.unlock();let{key:i}=this.#t,a=i!==void 0&&this.state.value?.wrapped.includes("")&&this.#t.takesWrap("");await lt(r,"account/password",{...o.fields,wrap:a?await Js(r,o.wrappingKey,[i]):void 0}),await this.#m(()=>this.#t.refresh(!0).then(()=>this.#l(o))),n!==void 0&&this.state.value?.written!==!0&&await this.#m(()=>this.#t.store({written:!0}))}async prepareChange(){let e=await this.unlock(l("recovery-i-do-not-any"));return this.#s=!e,await qr(this.#e.user),e}async addPasskey(){let{user:e}=this.#e;await this.prepareChange();let n=await Vs(e,P(e),{existing:this.account.value?.passkeys});await lt(e,"account/add-passkey",{passkey:n.passkey});let r=await Ys(n);await this.#m(()=>r?this.#l(r):this.#t.refresh())}async labelPasskey(e,n){await lt(this.#e.user,"account/label-passkey",{id:e,label:n}),await this.refresh()}async removePasskey(e){await lt(this.#e.user,"account/remove-passkey",{id:e}),await this.#u(()=>this.#t.refresh(!0).then(()=>this.#d()))}async replaceExposedKey(){await this.#a(!1),this.#t.proved.length===0&&this.wrappable.value.length>0&&await this.setUp().catch(()=>{}),this.#t.proved.length===0||this.#t.key===void 0?this.#e.dialog.value="replaceRecoveryKey":await this.#u(()=>this.#c({}))}async#a(e){for(let n of this.wrapped.value){if(this.#t.proved.includes(n)||e&&n==="")continue;let r=l("recovery-give-password-passkey-once",{kind:n===""?"password":"passkey"});await this.#i({credentials:[n],reason:r,skip:l("not-now")}).catch(()=>{})}}async#i(e){let n=await Vl(this.#e.user,e);n&&await this.#u(()=>this.#l(n))}async#l(e){let{plainPasskeys:n=[]}=this.#e.preferences.value,r=n.filter(a=>a!==e.credential),o=e.wrappingKey===void 0?[...r,e.credential]:r;if(o.length!==n.length&&await this.#e.prefer({plainPasskeys:o}),await this.#t.take(e),await this.#f(e.credential).catch(()=>{}),!this.#e.keys.isOn)return;let i=await this.#y();this.#o=i.status==="ready"?void 0:{proof:e,at:Date.now()},await this.#d(i)}async#f(e){let n=this.account.value;!n?.passkeys.includes(e)||n.passkey_labels?.[e]!==void 0||(await U("account/label-passkey",{user:this.#e.user,id:e,label:l("credentials-passkey-used-in",{browser:zl()})}),await this.#t.refresh())}async#d(e){let n=this.#t;if(!this.#e.keys.isOn||n.proved.length===0)return;let r=e??await this.#y();if(r.status==="ready"){if(r.has_recovery_key&&await n.tryKeys())return n.wrapKey();(!r.has_recovery_key||n.isKeyLost.value)&&await this.#c({},r)}}async#c(e,n){let r=this.#t,o=n??await this.#y(),i="has_recovery_key"in o&&o.has_recovery_key;!await r.tryKeys()&&i&&r.isKeyLost.value&&await r.reset();let a=await r.install(e);return e.isShown||await this.#y(),a}async#p(e){let n=this.#t;await n.refresh(),this.#o&&(this.#o=void 0,await this.#d()),e&&this.state.value?.written===null&&!n.isKeyLost.value&&await n.store({written:!0})}#h(){let e=()=>{this.#r===0&&this.#m(()=>this.#g())},n=setInterval(e,tk);return e(),()=>clearInterval(n)}async#g(){let e=this.state.value?.version;if(await this.#t.refresh(),this.#o&&Date.now()-this.#o.at>nk&&(this.#o=void 0),!this.#o)return;let{proof:n}=this.#o;if(n.fields!==void 0&&this.state.value?.version!==e&&this.state.value?.wrapped.includes("")){let{wrap:r}=await U("reauthenticate",{user:this.#e.user,...n.fields});await this.#l({...n,wrap:r})}else await this.#t.tryKeys()&&(this.#t.isOutdated.value=!1)}async#y(){return await this.#e.iris.encryption.devices(),this.#e.iris.encryption.summary()}#u(e){this.#r+=1;let n=this.#n.then(e).finally(()=>this.#r-=1);return this.#n=n.catch(()=>{}),n}async#m(e){await this.#u(e).catch(n=>console.warn("iris: a step of recovery has failed",n))}};var rk=64,oi=class t{constructor(e,n,r,o,i){this.iris=e;this.session=n;this.profile=r;this.tokens=o;this.keys=new Us(this,i),this.recovery=new ri(this),this.quiet=new Xs(e),this.#e=new Hs(e),this.#t=new qs(r,n.user),this.#n=new Ls(this),this.leaving=new Ws(this,this.#t,this.#n)}iris;session;profile;tokens;state=w({status:"connecting",reason:null,leads:!1,encryption:null});chats=w(new Map);open=w(void 0);panel=w("none");dialog=w("none");tool=w("none");filter=w("");showArchived=w(!1);onlyUnread=w(!1);isListed=w(!1);hasNoStorage=w(!1);isServerBusy=w(!1);caughtUp=w(0);preferences=w({notifications:!1,sendWithEnter:!0});list=X(()=>{let e=this.onlyUnread.value?{open:this.open.value}:void 0;return Fn(this.chats.value.values(),{filter:this.filter.value,archived:this.showArchived.value,unread:e})});hasArchived=X(()=>[...this.chats.value.values()].some(e=>e.archived.value));unread=X(()=>[...this.chats.value.values()].filter(n=>(!n.muted.value||n.isMentioned&&!n.mentionsMuted.value)&&!n.archived.value).reduce((n,r)=>n+(r.isUnread?1:0),0));keys;recovery;leaving;quiet;#e;#t;#n;#r;#o;#s;unreadLine=w(0);static async start(e,n,r){let{user:o,device:i}=e,a=`${location.protocol==="https:"?"wss:":"ws:"}//${location.host}/ws`,c=new As(e,n);e.isAccount||Ju({user:o,device:i,token:()=>c.get()}),Kf(o,await n.names(o),e.isAccount===!0);let[u,d,f]=await Promise.all([n.preferences(o),n.marks(o),n.drafts(o)]),m=await zt.connect({url:a,user:o,device:i,token:()=>c.get(),...ok(u,r),waitForOldClients:!0,fetchHistory:!0,invitationKey:await n.invitationKey(o),wasm:new URL("iris_client_web_bg.wasm",import.meta.url),ticker:new URL("ticker.js",import.meta.url)}).catch(p=>{throw p instanceof M&&p.code==="unsupported"?new Vt(p.message):p});m.replaceFormerDevices().catch(p=>console.error("iris: a former device was not replaced",p));let h=new t(m,e,n,c,r?.isFirstSignIn?void 0:r?.key);return n.listen(p=>h.#f(p)),h.preferences.value=u,h.recovery.start(),h.#a(d,f),await h.#i(),h.#n.recall().catch(p=>h.#m(p)),Bm({user:o,read:()=>Ul(h),show:p=>Wl(h,p)}),h}get user(){return this.session.user}can(e){return this.iris.can(e)}#a(e,n){for(let[r,{read:o,delivered:i,readByOthers:a,mentionedAt:c=0}]of e){let u=this.chatOf(r);u.read.value=o,u.marks(i,a),u.mention(c)}for(let[r,o]of n)this.chatOf(r).draft.value=o}async#i(){let{iris:e}=this;e.on("state",r=>this.#c(r));let n=new Ts(this);e.on("message",r=>n.take(r)),e.on("member",r=>n.take(r));for(let r of["notice","webhook_added","webhook_removed"])e.onNotice(r,o=>n.take(o));e.onNotice("timeline_changed",r=>this.#e.update(this.chatAt(r))),e.onNotice("timeline_stale",()=>{for(let r of this.chats.value.values())this.#e.update(r)}),e.onNotice("fetching",r=>{let o=this.chatAt(r);o.unfetched.value=r.left,r.left===0&&o.unread>0&&Bn(e,o).catch(()=>{})}),e.on("settings",()=>this.quiet.read()),e.on("receipt",({conversation:r,delivered:o,read:i})=>this.#y(r,o,i)),e.on("group_receipt",({group:r,everybody:o})=>this.#y(r,o.delivered,o.read)),e.on("conversation",({conversation:r,read:o,unread:i,...a})=>{let c=this.#g(r);!c&&(a.blocked||St.value.size>0)&&this.#p(),c&&(c.readOnServer(o,i),c.flag(a),c.unread===0&&Tr(this.user,c),this.remember(c))}),e.on("gap",()=>{this.refresh()}),e.on("restored",()=>{n.forget(),this.#d()}),e.on("presence",({user:r,online:o,last_seen:i})=>{let a=this.chats.value.get(et(r));a&&(a.online.value=o,a.lastSeen.value=i)}),e.on("typing",({conversation:r,user:o,on:i})=>{let a=this.#g(r);if(!a||o===this.user)return;let c=new Set(a.typing.value);i?c.add(o):c.delete(o),a.typing.value=c}),this.isServerBusy.value=e.load.busy,e.onNotice("load",({busy:r})=>{this.isServerBusy.value=r}),Fm(this),await Um(this),this.#c(e.state),this.#l().catch(r=>this.#m(r))}async#l(){let e=await this.iris.chats();this.isListed.value||ue(()=>{for(let n of e)this.chatAt(n).recall(n);this.isListed.value=e.length>0})}#f(e){if(e.user===this.user)switch(e.kind){case"draft":this.#t.heard(this.chatOf(e.chat),e.text);break;case"draftPart":this.#n.heard(this.chatOf(e.chat),e.name,e.part);break;case"preferences":this.preferences.value=e.preferences;break;case"encryption":location.reload();break;case"signedIn":{let{status:n,reason:r}=this.state.value;(n==="stopped"||r?.code==="token_expired"||this.session.isAccount||e.device!==this.session.device)&&location.reload();break}case"signedOut":this.leaving.signedOutElsewhere();break}}#d(){this.#t.forgetMarks(),ue(()=>{this.unreadLine.value=0;for(let e of this.chats.value.values())e.startOver()}),R(l("chat-restored")),this.refresh()}#c(e){let n=this.state.value;this.state.value=e,this.keys.take(e,n)&&this.refresh(),e.reason?.code==="token_expired"&&this.tokens.forget(),e.status==="stopped"&&e.reason?.code==="database_failed"&&(this.hasNoStorage.value=!0),e.status==="live"&&n.status!=="live"&&(this.hasNoStorage.value=!1),e.status!=="live"&&e.status!=="syncing"&&(this.#r=void 0,ue(()=>this.chats.value.forEach(r=>r.lose()))),e.status==="syncing"&&n.status!=="syncing"&&(this.caughtUp.value=0,this.refresh()),e.status!==n.status&&(e.status==="syncing"||e.status==="live")&&(this.#p(),this.quiet.read()),e.status==="live"&&n.status!=="live"&&(this.refresh().then(()=>this.watch()),n.status==="connecting"&&n.reason&&Pe(l("chat-connected-again")))}#p(){dm(this.iris).catch(e=>this.#m(e))}refresh(){let e=this.#o;return e===void 0?(this.#o=this.#h().finally(()=>{this.#o=void 0}),this.#o):(this.#s??=e.then(()=>(this.#s=void 0,this.refresh())),this.#s)}async#h(){try{let e=await this.iris.conversations();ue(()=>{for(let n of e){let r=this.chatAt(n);r.take(n),((r.newest.value?.upTo??-1)<n.seq||r.isMentioned)&&this.#e.update(r)}this.isListed.value=!0})}catch(e){this.#m(e)}}chatWith(e){return this.chatOf(et(e))}chatIn(e){return this.chatOf(Fl(e))}chatAt(e){return"with"in e?this.chatWith(e.with):this.chatIn(e.group)}chatOf(e){let n=this.chats.value.get(e);if(n)return n;let r=e.slice(2),o=e.startsWith("u:")?new Fr(r,void 0,r===this.user):new Fr(void 0,r);return this.chats.value=new Map(this.chats.value).set(e,o),o}#g(e){return[...this.chats.value.values()].find(n=>n.conversation===e)}#y(e,n,r){let o=this.#g(e);o?.marks(n,r)&&this.remember(o)}remember(e){this.#t.marks(e)}async watch(){let e=this.list.value.flatMap(i=>i.user===void 0||i.blocked.value?[]:i.user),n=this.open.value?.user,r=[...new Set([...n===void 0?[]:[n],...e])].slice(0,rk),o=r.join(" ");o===this.#r||this.state.value.status!=="live"||(this.#r=o,await this.iris.presence.watch(r).catch(()=>{this.#r=void 0}))}watchAnew(){this.#r=void 0,this.watch()}openChat(e){e!==this.open.value&&(ue(()=>{this.panel.value="none",this.tool.value="none",this.unreadLine.value=e&&e.unread>0?e.read.value+1:0,e&&e.lastSeq.value===0&&(e.openedAt||=this.#u()+1),this.open.value?.timeline.close(),this.open.value&&(this.open.value.unfolded.value=new Set),e&&(e.viewed.value=void 0),e?.timeline.open(this.iris,e.with,this.unreadLine.value),this.open.value=e}),e&&($l(this.iris,e),this.watch()))}#u(){return Math.max(0,...[...this.chats.value.values()].map(({activeAt:e})=>e).filter(Number.isFinite))}async send(e,n){this.#t.clear(e);let r=e.takeReply();try{await this.iris.send({...e.target,text:n,...r&&{reply_to:r}}),this.toEnd(e),this.#t.draft(e,e.draft.value)}catch(o){let i=e.draft.value;this.setDraft(e,i===""?n:`${n}
${i}`),e.replyTo.value??=r,this.#m(o)}}toEnd(e){e===this.open.value&&(this.unreadLine.value=0),e.timeline.go({to:"end"})}async resend(e){await this.iris.resend(e).catch(n=>this.#m(n))}async discard(e){await this.iris.discard(e).catch(n=>this.#m(n))}async readUpTo(e,n){e.readUpTo(n)&&(this.remember(e),e.unread===0&&Tr(this.user,e),e.conversation!==void 0&&await this.iris.read(e.target,n).catch(()=>{}))}setDraft(e,n){this.#t.draft(e,n)}async prefer(e){this.preferences.value={...this.preferences.value,...e},await this.run(()=>this.profile.prefer(this.user,this.preferences.value))}async turnOnEncryption(){let e={...this.preferences.value,encrypts:!0};await this.run(()=>this.profile.chooseEncryption(this.user,e))&&(history.replaceState(null,""),location.reload())}async run(e,n=""){try{return await e(),n&&R(n),!0}catch(r){return this.#m(r),!1}}closeTop(){Wl(this,Ul(this).slice(0,-1))}#m(e){e instanceof M&&(e.code==="closed"||this.state.value.status==="stopped")||(e instanceof M&&e.code==="database_failed"?this.hasNoStorage.value=!0:R(ee(e)))}};function ok({encrypts:t},e){return t===!1?{encryption:!1}:e?.isFirstSignIn?{encryption:{recoveryKey:e.key}}:t?{encryption:{}}:{}}var cp="#code=";function up({user:t,code:e}){return`${gn()}/${cp}${encodeURIComponent(t)}:${e}`}function rc(){return location.hash.startsWith(cp)}function dp(){if(rc()){let[t,e]=(new URLSearchParams(location.hash.slice(1)).get("code")??"").split(":");history.replaceState(t&&e?{scanned:{user:t,code:e}}:null,"",location.pathname+location.search)}return history.state?.scanned}function oc(){history.replaceState(null,"")}async function si(t,{user:e,code:n}){let r=await t.session(e),i=r?.isAccount&&await sk(r)?r.device:(await U("sign-in/code",{user:e,device:kt(),code:n})).device;return Le(e),t.signInToAccount(e,i)}async function fp(t,{user:e,code:n}){try{return await si(t,{user:e,code:n})}catch(r){if(!mp(r,["invalid_code"])||e===e.toLowerCase())throw r;return si(t,{user:e.toLowerCase(),code:n})}}async function sk({user:t,device:e}){try{return(await U("token",{user:t,device:e})).device===e}catch(n){if(mp(n,["no_session","device_revoked"]))return!1;throw n}}function mp(t,e){return t instanceof K&&e.includes(t.code)}var ik=5*6e4;function pp(){let t=Date.now();ae(()=>{Math.abs(Ye()-t)<ik||!yt.value||(t=Date.now(),qf())})}var hp="#sign-on&",gp="iris-reauthenticated",sc="iris.disowned",yp="iris.issuer";async function vp({issuer:t},e){sessionStorage.setItem(yp,t),sessionStorage.removeItem(sc),location.assign((await U("provider/sign-in",{issuer:t,link:e})).url)}async function ic(t){sessionStorage.setItem(sc,t),location.assign((await U("provider/sign-in",{issuer:sessionStorage.getItem(yp)})).url)}async function bp(t,{issuer:e}){location.assign((await lt(t,"provider/connect",{issuer:e})).url)}async function wp(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new K("no_window",l("provider-allow-window"));try{e.location.replace((await U("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function _p(t,e){let n=new BroadcastChannel(gp);return n.onmessage=({data:r})=>{r===t&&e()},()=>n.close()}function kp(){if(!location.hash.startsWith(hp))return;let t=Object.fromEntries(new URLSearchParams(location.hash.slice(hp.length)));return history.replaceState(null,"",location.pathname+location.search),t}async function Sp(t,e){let r=(await Promise.all((await t.users()).map(d=>t.session(d)))).filter(d=>d?.isAccount===!0),o=Object.fromEntries(r.map(({user:d,device:f})=>[d,f])),i=sessionStorage.getItem(sc),a={asks_for_invitation:i!=="account",has_no_invitation:i==="invitation",is_new_person:i==="account"},c=await U("provider/finish",{state:"",...e,device:kt(),devices:o,...a});if(c.done==="reauthenticated")return new BroadcastChannel(gp).postMessage(c.user),{done:c.done};Le(c.user);let u=r.find(({user:d})=>d===c.user);if(c.done==="signed_in")return u&&u.device!==c.device&&await t.signOut(u),{done:c.done,session:await t.signInToAccount(c.user,c.device)};if(!u)throw new K("no_session",l("account-session-has-ended"));return{done:c.done,session:u}}var Wn=w("unknown"),$r=w(void 0),ac=Promise.resolve();function Pp(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("open"),t.get("as")];e===null||n===null||(history.replaceState(null,"",location.pathname+location.search),Le(n),$r.value=e)}function xp(t){ae(()=>{if($r.value===void 0||!t.isListed.value)return;let n=[...t.chats.value.values()].find(({conversation:r})=>r===$r.value);n&&($r.value=void 0,queueMicrotask(()=>t.openChat(n)))});let e=!1;t.state.subscribe(({status:n})=>{let r=n==="live"&&!e&&["unknown","noAnswer","on"].includes(Wn.peek());e=n==="live",r&&(t.preferences.peek().notifications||t.preferences.peek().wasAsked)&&Un(t)}),"serviceWorker"in navigator&&(Qf(t),Tn().catch(()=>{}),navigator.serviceWorker.addEventListener("message",({data:n,ports:r})=>{n.kind==="who"?r[0]?.postMessage(t.user):n.user===t.user?$r.value=n.conversation:ak(n)}))}async function lc(t,e){let n=e&&await Vf()==="granted";await t.prefer({notifications:n,wasAsked:!0}),await Un(t)}async function Ep(t,e){await t.prefer({hideNames:e==="nothing",hideText:e!=="text"}),await Un(t)}function Ap(t){Wn.peek()==="on"&&Un(t)}async function Cp(t){await Un(t);let{devices:e}=await U("notifications/test",{user:t.user});return e.some(({device:n,result:r})=>n===t.session.device&&r==="gone")&&await Un(t),e}function Un(t){let e=async()=>{let{notifications:n,hideNames:r=!1}=t.preferences.peek();return!n||Ne()!=="granted"?U("notifications/unsubscribe",{user:t.user}).then(()=>"off"):(t.preferences.peek().language!==_e()&&await t.prefer({language:_e()}),await Bf(await Tn(),t.user,r)?"on":"notOnServer")};return ac=ac.then(async()=>{Wn.value=await e().catch(n=>n instanceof K?"noAnswer":"notInBrowser")}),ac}function ak(t){history.replaceState(null,"",Ff(t)),location.reload()}var ii=w(void 0);function Op(t,e){let n=`iris.password-judged:${t}`;if(Ge(o=>o.getItem(n))==="true")return;let r=o=>{Ge(i=>i.setItem(n,"true")),o!==void 0&&(ii.value=t)};ei(e,[t]).then(r,()=>{})}async function Mp(t,e,n){let r,o=await ni(e,n,!0,async i=>{let a={};return r=await Nr(t,e,"password",i,a),a});return Kr(r.user,o),Op(r.user,n),r}async function cc(t,e){let{handle:n,passkey:r,proof:o}=await Hr(),i=await rp(n,r).catch(c=>{if(e==="")throw c;return e}),a=await Nr(t,i,"passkey",{passkey:r},o);return Kr(a.user,o),a}async function Tp(t,e,n,r,o){let i=await ti(e,n,o),a=await Nr(t,e,"link",{link:r,...i.fields});return Kr(a.user,i),a}async function Ip(t,e,n,r){let o=await Vs(e,n,{link:r}),i=await Nr(t,e,"link",{link:r,passkey:o.passkey}),a=await Ys(o);return a&&Kr(i.user,a),i}var ai=new Intl.DateTimeFormat(pe(),{hour:"numeric",minute:"2-digit"}),uc=new Intl.DateTimeFormat(pe(),{weekday:"long"}),Rp=new Intl.DateTimeFormat(pe(),{weekday:"short"}),Np=new Intl.DateTimeFormat(pe(),{day:"numeric",month:"short"}),Dp=new Intl.DateTimeFormat(pe(),{day:"numeric",month:"short",year:"numeric"}),lk=new Intl.DateTimeFormat(pe(),{weekday:"long",day:"numeric",month:"long"}),ck=new Intl.DateTimeFormat(pe(),{dateStyle:"full",timeStyle:"short"}),uk=24*36e5;function nn(t){return new Date(t).setHours(0,0,0,0)}function li(t){return Math.round((nn(Ye())-nn(t))/uk)}function Kn(t){return ai.format(t)}function Be(t){let e=li(t);return e<=0?ai.format(t):e===1?l("format-yesterday"):e<7?uc.format(t):e<300?Np.format(t):Dp.format(t)}function Lp(t){let e=li(t);return e<=0?l("format-today"):e===1?l("format-yesterday"):e<7?uc.format(t):e<300?lk.format(t):Dp.format(t)}function dc(t){let e=-li(t);return e<=0?ai.format(t):`${(e<7?Rp:Np).format(t)}, ${ai.format(t)}`}function ci(t,e){return(e==="short"?Rp:uc).format(new Date(2024,0,1+t))}function ge(t){return ck.format(t)}function jp(t){let e=Math.floor((Ye()-t)/6e4);return e<1?l("format-last-seen-just-now"):e<60?l("format-last-seen-min-ago",{minutes:e}):l("format-last-seen",{when:li(t)===0?l("format-at",{time:Kn(t)}):Be(t)})}function Fp(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(o=>o!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(o=>[...o??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function rn(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var dk=Symbol.for("pv"),fk=0;function s(t,e,n,r,o,i){e||(e={});var a,c,u=e;if("ref"in u&&typeof t!="function")for(c in u={},e)c=="ref"?a=e[c]:u[c]=e[c];var d={type:t,props:u,key:n,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:dk,__v:--fk,__i:-1,__u:0};return(o||i)&&(d.__source=o,d.__self=i),V.vnode&&V.vnode(d),d}var mk={attach:s("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:s("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),microphone:s("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:s("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:s("path",{d:"M9 6v12m6-12v12"}),search:s("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:s("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:s("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:s("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:s("path",{d:"M18 6 6 18M6 6l12 12"}),down:s("path",{d:"m6 9 6 6 6-6"}),info:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:s("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:s("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:s("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:s("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),note:s("path",{d:"M7 4h10v16l-5-3.500L7 20z"}),unread:s("path",{d:"M20 12a8 8 0 0 1-11.700 7.100L4 20l.9-4.300A8 8 0 0 1 12 4M18.500 3a2.500 2.500 0 1 0 0 5 2.500 2.500 0 0 0 0-5z"}),at:s("path",{d:"M15.500 12a3.500 3.500 0 1 1-7 0 3.500 3.500 0 0 1 7 0v1.500a2.500 2.500 0 0 0 5 0V12a8.500 8.500 0 1 0-3.400 6.800"}),mute:s("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:s("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:s("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:s("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:s("path",{d:"M12 5v14M5 12h14"}),minus:s("path",{d:"M5 12h14"}),check:s("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:s("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:s("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:s("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:s("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:s("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:s("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:s("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:s("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:s("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:s("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:s("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:s("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:s("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:s("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:s("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:s("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:s("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function x({name:t,size:e=20}){return s("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:mk[t]})}function we({size:t=28}){return s("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[s("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),s("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),s("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),s("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function Mt({state:t}){return s("span",{class:`ticks ticks-${t}`,role:"img","aria-label":l(`ticks-${t}`),children:s("svg",{width:"17",height:"12",viewBox:"0 0 17 12","aria-hidden":"true",focusable:"false",children:[t==="waiting"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.500V6l1.700 1"}),t==="queued"&&s("path",{d:"M5.500 1.500h6L5.500 10.500h6Z"}),(t==="sent"||t==="undelivered")&&s("path",{d:"m3.500 6.500 3 3 6-7"}),t==="failed"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.700v3M8.500 8.500v.01"}),(t==="delivered"||t==="read")&&s("path",{d:"m1 6.500 3 3 6-7M7.300 9.300l.2.2 6-7"})]})})}var pk=5e3;function Tt(){let t=Os.value;return O(()=>{if(!t)return;let e=setTimeout(()=>Os.value=void 0,pk);return()=>clearTimeout(e)},[t]),s(C,{children:[s("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":l("voice-news"),children:Rn.value.map(({number:e,text:n})=>s("p",{children:n},e))}),s("div",{role:"status",children:t&&s("div",{class:"toast",children:t.text},t.number)})]})}function ne(t){let{name:e,size:n="m",group:r=!1,online:o=!1}=t;return s("span",{class:`avatar avatar-${n} colour-${rn(e)}${r?" avatar-group":""}`,"aria-hidden":"true",children:[Fp(e),o&&s("span",{class:"avatar-online"})]})}function qn({chat:t,size:e="m"}){return t.isNotes?s(fc,{size:e}):s(ne,{name:t.name.value,size:e,group:t.isGroup,online:t.online.value})}function fc({size:t="m"}){return s("span",{class:`avatar avatar-${t} avatar-icon`,children:s(x,{name:"note",size:{s:18,m:22,xl:40}[t]})})}function H({icon:t,label:e,onClick:n,class:r="",pressed:o,disabled:i=!1}){return s("button",{type:"button",class:`icon-button ${r}`,title:e,"aria-label":e,"aria-pressed":o,disabled:i,onClick:n,children:s(x,{name:t})})}function ct(t){let e=W(null);return O(()=>e.current?.showModal(),[]),s("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[s("div",{class:"dialog-body",children:[s("header",{class:"dialog-head",children:[s("h2",{children:t.title}),s(H,{icon:"close",label:l("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),s(Tt,{})]})}function on(t){let e=W(null);return O(()=>e.current?.focus(),[]),s("aside",{ref:e,class:"panel",tabIndex:-1,"aria-label":t.title,onKeyDown:n=>{n.key!=="Escape"||e.current?.querySelector("dialog[open]")||(n.stopPropagation(),t.close())},children:[s("header",{class:"bar",children:[s(H,{icon:"close",label:l("parts-close"),onClick:t.close}),s("h2",{children:t.title})]}),s("div",{class:"panel-body",children:t.children})]})}function Z(t){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:t.label}),t.hint&&s("small",{children:t.hint})]}),s("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var mc="";function ce(t,e){let n=Object.entries(e).map(([o,i])=>[o,typeof i=="number"?i:mc+o+mc]);return l(t,Object.fromEntries(n)).split(mc).map((o,i)=>i%2===0?o:e[o])}function q(){let[t,e]=g(!1),[n,r]=g("");return{isBusy:t,problem:n,attempt:i=>{t||(e(!0),r(""),i().catch(a=>r(pt(a))).finally(()=>e(!1)))}}}function z({attempts:t,submit:e,class:n="form",children:r}){return s("form",{class:n,"aria-busy":t.isBusy,onSubmit:o=>{o.preventDefault();let i=new FormData(o.currentTarget);t.attempt(()=>e(a=>String(i.get(a)??"")))},children:[r,s(fe,{text:t.problem})]})}function fe({text:t}){return s("p",{class:"hint is-wrong",role:"alert",children:t})}function Y(t){let[e]=g(document.activeElement);return O(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&hk(e)),[]),s(ct,{...t})}function sn({attempts:t,close:e}){return s("button",{type:"button",class:"button button-quiet",disabled:t.isBusy,onClick:e,children:l("cancel")})}function Ce({title:t,text:e,verb:n,isHarmless:r,word:o,work:i,close:a}){let c=q();return s(Y,{title:t,close:a,children:s(z,{attempts:c,submit:()=>i().then(a),children:[s("p",{children:e}),o!==void 0&&s("label",{children:[s("span",{children:ce("forms-type-to-confirm",{word:s("strong",{children:o})})}),s("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:o.replace(/[.+]/g,"\\$&")})]}),s("div",{class:"dialog-buttons",children:[s(sn,{attempts:c,close:a}),s("button",{type:"submit",class:r?"button":"button button-danger",children:n})]})]})})}function hk(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var Bp=["may_be_invited","not_connected","name_taken","no_user_name"];function Up({code:t}){let e=q(),n=async r=>{if(!nm(r))throw new K("no_link",l("provider-not-an-invitation"))};return s(z,{class:"screen-form",attempts:e,submit:r=>n(r("link")),children:[s("label",{children:[l("provider-your-invitation-link"),s("input",{class:"field",name:"link",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:l("provider-open-invitation")}),t==="may_be_invited"&&s("button",{type:"button",class:"button button-quiet",onClick:()=>e.attempt(()=>ic("invitation")),children:l("provider-have-no-invitation")}),t==="name_taken"&&s("button",{type:"button",class:"button button-quiet",onClick:()=>e.attempt(()=>ic("account")),children:l("provider-new-here")})]})}function Hn(){let[t,e]=g({name:null});return O(()=>{Qs().then(e,()=>{})},[]),t}function pc({organisation:t,link:e}){let{attempt:n,problem:r,isBusy:o}=q();return t.providers?s("div",{class:"screen-form providers","aria-busy":o,children:[t.providers.map(i=>s("button",{type:"button",class:"button",onClick:()=>n(()=>vp(i,e)),children:l("provider-sign-in-with",{provider:i.name})},i.issuer)),s(fe,{text:r})]}):null}function Wp({user:t,account:e}){let{providers:n=[]}=Hn(),{attempt:r,problem:o}=q();return e.provider?s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:e.provider.name}),s("small",{children:l("provider-you-sign-in-there")})]}),s(x,{name:"check"})]}):s(C,{children:[n.map(i=>s("button",{type:"button",class:"row-button",onClick:()=>r(()=>bp(t,i)),children:[s(x,{name:"plus"})," ",l("provider-connect",{provider:i.name})]},i.issuer)),n.length>0&&s(fe,{text:o})]})}function gk(t){return t==="may_be_invited"?l("provider-were-you-invited"):t==="name_taken"?l("provider-were-you-here"):l("provider-has-not-worked")}function Kp({answer:t,profile:e,signedIn:n}){let[r,o]=g();O(()=>{(async()=>{let c=await Sp(e,t);if(c.done==="reauthenticated"){o({title:l("provider-confirmed"),text:l("provider-close-window")}),window.close();return}await n(c.session),c.done==="connected"&&R(l("provider-is-connected"))})().catch(c=>{let u=c instanceof K?c.code:"";if(c instanceof K&&u==="visit_again"){location.replace(String(c.fields.url));return}o({title:gk(u),text:pt(c),code:u})})},[t,e,n]);let i=Bp.includes(r?.code??"");return s("main",{class:"screen","aria-label":l("credentials-signing-in"),"aria-live":"assertive","aria-busy":!r,children:[s(we,{size:64}),r&&s(C,{children:[s("h1",{children:r.title}),s("p",{children:r.text}),i&&s(Up,{code:r.code}),s("a",{class:i?"link":"button",href:"/",children:l("provider-back-to-iris")})]})]})}function hc(t){let e=Hn(),[n,r]=g(!1),o=e.only_provider===!0&&!n;return s(C,{children:[s(pc,{organisation:e}),o?s("button",{type:"button",class:"link other-way",onClick:()=>r(!0),children:l("provider-sign-in-as-owner")}):s(C,{children:[e.providers&&s("p",{class:"hint or",children:l("provider-or")}),s(yk,{...t})]})]})}function yk({profile:t,signedIn:e,user:n=""}){let r=q(),o=W(null),i=()=>cc(t,o.current?.value.trim()??"").then(e);return s(z,{class:"screen-form",attempts:r,submit:a=>Mp(t,a("user").trim(),a("password")).then(e),children:[rt()&&s("button",{type:"button",class:"button",onClick:()=>r.attempt(i),children:l("account-sign-in-with-passkey")}),s("label",{children:[l("user-name"),s("input",{ref:o,class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[l("account-password"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"current-password"})]}),s("button",{type:"submit",class:"button",children:l("account-sign-in-with-password")})]})}function qp({link:t,profile:e,signedIn:n}){let[r,o]=g(),[i,a]=g(rm),c=f=>{let m=f instanceof K?f:new K("database_failed",pt(f));m.code==="invalid_link"&&Cl(),o(m)},u=()=>{om(e,t).then(o,c)};O(u,[t]);let d=(...f)=>(Cl(),n(...f));return s("main",{class:"screen","aria-label":l("account-welcome"),"aria-busy":!r,children:[s(we,{size:64}),r instanceof K?s(bk,{error:r,again:u}):r&&(i?s(vk,{goOn:()=>a(!1)}):s(_k,{link:t,owner:r,profile:e,signedIn:d}))]})}function vk({goOn:t}){return s(C,{children:[s("h1",{children:l("account-end-link-missing")}),s("p",{children:l("account-copy-whole-link-from")}),s("button",{type:"button",class:"button button-quiet",onClick:t,children:l("account-go-on-without-it")})]})}function bk({error:t,again:e}){let n=t.code==="invalid_link";return s(C,{children:[s("h1",{children:n?l("account-link-does-not-work"):l("account-link-cannot-be-checked")}),s("p",{children:n?l("account-link-works-once-not"):t.message}),s("button",{type:"button",class:"button",onClick:n?()=>location.reload():e,children:n?l("account-go-on"):l("try-again")})]})}function wk({owner:t,profile:e,signedIn:n}){let{attempt:r,problem:o}=q(),i=t.ways_back??[];return s(C,{children:[s("p",{children:ce("account-if-still-device-on",{warning:s("strong",{children:l("account-link-does-not-bring")}),key:i.includes("written_key")&&l("account-recovery-key-brings-them")})}),i.includes("passkey")&&rt()&&s(C,{children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>r(()=>cc(e,t.user).then(n)),children:l("account-i-still-my-passkey")}),s(fe,{text:o})]})]})}function _k({link:t,owner:e,profile:n,signedIn:r}){let{name:o,recovery:i}=e,a=Hn();return s(C,{children:[s("h1",{children:i?l("account-welcome-back",{name:o}):l("account-welcome-name",{name:o})}),s("p",{children:i?l("account-choose-how-sign-in"):l("account-choose-how-sign-in-then",{where:a.name===null?"":l("account-to",{organisation:a.name})})}),i&&s(wk,{owner:e,profile:n,signedIn:r}),s(pc,{organisation:a,link:t}),!e.only_provider&&a.providers&&s("p",{class:"hint or",children:l("provider-or")}),!e.only_provider&&s(kk,{link:t,owner:e,profile:n,signedIn:r})]})}function kk({link:t,owner:{user:e,name:n},profile:r,signedIn:o}){let i=q();return s(z,{class:"screen-form",attempts:i,submit:a=>Tp(r,e,n,t,a("password")).then(o),children:[rt()&&s(C,{children:[s("button",{type:"button",class:"button",onClick:()=>i.attempt(()=>Ip(r,e,n,t).then(o)),children:l("account-use-passkey")}),s("p",{class:"hint",children:l("account-fingerprint-face-or-screen")})]}),s("label",{children:[l("account-your-user-name"),s("input",{class:"field",name:"user",readOnly:!0,autocomplete:"username",value:e})]}),s("label",{children:[l("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"new-password"})]}),s("button",{type:"submit",class:"button",children:l("use-this-password")})]})}var Hp="/console.html",gc=w(!1);function ui({app:t}){let e=["syncing","live"].includes(t.state.value.status);return O(()=>{!e||!t.session.isAccount||Ot(t.user).then(({role:n})=>gc.value=n!=="standard",()=>{})},[e]),gc.value?s("a",{class:"archive-link",href:Hp,children:[s(x,{name:"shield",size:18})," ",l("console")]}):null}function $p(){return gc.value?s("a",{class:"button",href:`${Hp}#invite`,children:[s(x,{name:"people",size:18})," ",l("invite-people")]}):null}function Xp({app:t}){if(Oe.value===void 0)return null;let e=()=>{t.dialog.value="addDevice"};return s("section",{class:"banner offer","aria-label":l("moved-new-address"),children:[s("p",{children:l("moved-iris-moved-address-will",{address:Oe.value,advice:t.session.isAccount?l("moved-take-your-messages-along"):l("moved-open-new-sign-in")})}),t.session.isAccount&&s("button",{type:"button",class:"button",onClick:e,children:l("moved-move-to-new-address")})]})}function zp(){return Oe.value===void 0?s(di,{children:l("moved-if-passkey-does-not")}):s("p",{class:"moved",children:ce("moved-iris-has-moved-to",{address:s("a",{href:gn(),children:Oe.value})})})}function di({children:t}){if(ya.value.length===0)return null;let e=ya.value.map((n,r)=>s(C,{children:[r>0&&l("or"),s("a",{href:`https://${n}`,target:"_blank",rel:"noreferrer",children:n})]},n));return s("p",{class:"moved",children:ce("moved-iris-new-address-open",{condition:t,addresses:e})})}function Jp({app:t}){let{recovery:e}=t,n=e.account.value,[r,o]=g(),[i,a]=g(),{problem:c,attempt:u}=q();O(()=>u(()=>e.refresh()),[]);let d=async f=>o({id:f,canReplaceKey:await Gp(t)});return s("section",{"aria-label":l("credentials-signing-in"),children:[s("h3",{children:l("credentials-signing-in")}),n&&s(Wp,{user:t.user,account:n}),n?.only_provider&&s("p",{class:"hint",children:l("credentials-only-open-messages")}),n?.passkeys.map((f,m)=>s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:l("credentials-passkey",{number:m+1})}),s("small",{children:G(n.passkey_labels?.[f]??f.slice(0,8))})]}),s(H,{icon:"compose",label:l("credentials-label-passkey",{number:m+1}),onClick:()=>a(f)}),s(H,{icon:"trash",label:l("credentials-remove-passkey",{number:m+1}),onClick:()=>u(()=>d(f))})]},f)),n&&rt()&&s("button",{type:"button",class:"row-button",onClick:()=>u(()=>e.addPasskey().then(()=>R(l("credentials-passkey-is-added")))),children:[s(x,{name:"plus"})," ",l("credentials-add-passkey")]}),s(vc,{app:t}),s(fe,{text:c}),i!==void 0&&s(Sk,{app:t,id:i,close:()=>a(void 0)}),r&&s(Pk,{app:t,...r,close:()=>o(void 0)})]})}async function Gp({recovery:t,keys:e}){return await t.prepareChange()&&e.isOn&&t.wrapped.value.length>0}function yc({recovery:t}){let e=t.account.value?.password===!0;return t.isUnlockOnly.value?e?l("credentials-change-recovery-password"):l("credentials-choose-recovery-password"):e?l("credentials-change-password"):l("choose-password")}function vc({app:t}){let{recovery:e}=t,n=e.account.value,[r,o]=g(),{problem:i,attempt:a}=q(),c=n?.password===!0&&(t.session.isAccount||n.fresh_for_s>0);if(!n||e.isUnlockOnly.value&&!c&&!e.canChoosePassword.value)return null;let u=async()=>o({canReplaceKey:await Gp(t)&&n.password});return s(C,{children:[s("button",{type:"button",class:"row-button",onClick:()=>a(u),children:[s(x,{name:"key"})," ",yc(t)]}),i!==""&&s(fe,{text:i}),r&&s(Xr,{app:t,...r,close:()=>o(void 0)})]})}function Xr({app:t,canReplaceKey:e,close:n}){let{recovery:r}=t,[o,i]=g(!1),a=r.isUnlockOnly.value,[c]=g(a&&r.way.value==="written_key"),[u]=g(t.session.isAccount&&(!a||r.account.value?.password)),d=async(f,m)=>{await r.setPassword(f,c?m:void 0),await Yp(t,o,l("credentials-password-is-set")),n()};return s(Y,{title:a?l("credentials-recovery-password"):l("credentials-new-password"),close:n,children:s(z,{attempts:q(),submit:f=>d(f("password"),f("current")),children:[a&&s("p",{class:"form-note",children:l("credentials-recovery-password-opens")}),u&&s("p",{class:"form-note",children:l("credentials-other-devices-signed-out")}),s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t.user}),s("label",{children:[l("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!0,autocomplete:"new-password"})]}),c&&s(It,{label:l("recovery-your-recovery-key"),name:"current"}),e&&s(Vp,{app:t,label:l("credentials-somebody-else-may-know"),on:o,set:i}),s("button",{type:"submit",class:"button",children:l("use-this-password")})]})})}function Sk({app:t,id:e,close:n}){let r=o=>t.recovery.labelPasskey(e,o).then(n);return s(Y,{title:l("credentials-passkey-label"),close:n,children:s(z,{attempts:q(),submit:o=>r(o("label")),children:[s("label",{children:[l("credentials-passkey-label-hint"),s("input",{class:"field",name:"label",required:!0,autofocus:!0,autocomplete:"off",maxLength:64,defaultValue:t.recovery.account.value?.passkey_labels?.[e]})]}),s("button",{type:"submit",class:"button",children:l("save")})]})})}function Pk({app:t,canReplaceKey:e,id:n,close:r}){let[o,i]=g(!1),a=async()=>{await t.recovery.removePasskey(n),await Yp(t,o,l("credentials-passkey-is-removed")),r()};return s(Y,{title:l("credentials-remove-this-passkey"),close:r,children:s(z,{attempts:q(),submit:a,children:[s("p",{children:l("credentials-cannot-sign-in-any")}),e&&s(Vp,{app:t,label:l("credentials-somebody-else-may-used"),on:o,set:i}),s("button",{type:"submit",class:"button button-danger",children:l("credentials-remove-passkey-text")})]})})}function Vp({app:t,...e}){let n=t.recovery.isWritten.value?l("credentials-recovery-key-written-down"):"";return s(Z,{...e,hint:l("credentials-they-could-then-read",{written:n})})}async function Yp(t,e,n){if(!e)return R(n);await t.run(()=>t.recovery.replaceExposedKey())||(t.dialog.value="replaceRecoveryKey"),t.panel.value="devices",R(l("credentials-if-do-not-know",{done:n}))}var xk=l("reauthentication-somebody-else-may-be");function fi(){return Ct.value?s(Ek,{...Ct.value},Ct.value.credentials?.join()):null}function Ek({user:t,account:e,credentials:n,reason:r=xk,skip:o,answer:i}){let a=q(),c=b=>n?.includes(b)??!0,u=e.passkeys.filter(c),d=b=>U("reauthenticate",{user:t,...b}),f=async b=>i(await ni(t,b,!e.password_is_derived,d)),m=async()=>{let{passkey:b,proof:_}=await Hr(u);i({..._,wrap:(await d({passkey:b})).wrap})},h=rt()&&u.length>0,p=e.password&&c(""),v=n===void 0?e.provider:void 0;return O(()=>v&&_p(t,()=>i("confirmed_by_provider")),[v,t,i]),s(Y,{title:l("reauthentication-confirm-that-it-is"),close:()=>i("closed"),children:s(z,{attempts:a,submit:b=>f(b("password")),children:[s("p",{class:"form-note",children:r}),v&&s("button",{type:"button",class:"button",autofocus:!h&&!p,onClick:()=>a.attempt(()=>wp(t)),children:l("provider-confirm-with",{provider:v.name})}),h&&s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>a.attempt(m),children:[s(x,{name:"key",size:18})," ",l("reauthentication-confirm-with-passkey")]}),p&&s(C,{children:[s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),s("label",{children:[l("reauthentication-password-of",{user:t}),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!h,autocomplete:"current-password"})]}),s("button",{type:"submit",class:h?"button button-quiet":"button",children:l("reauthentication-confirm-with-password")})]}),!p&&!h&&!v&&s("p",{children:ce("reauthentication-needs-passkey-does-not",{advice:o===void 0&&l("reauthentication-use-another-browser-or")})}),o!==void 0&&s("button",{type:"button",class:"link",onClick:()=>i("skipped"),children:o})]})})}function mi({recovery:t}){return t.isWritten.value?t.wrapped.value.length>0?l("recovery-key-show-recovery-key"):l("replace-recovery-key"):l("make-recovery-key")}function zr(t){let{app:e,close:n}=t,r=q(),[o,i]=g(),[{needsPresentKey:a,isReplacing:c,endsPassword:u,isKeyLost:d,isNew:f}]=g(()=>Ak(t)),m=async h=>i(await e.recovery.showKey({typed:a?h:void 0,isReplacing:c,endsPassword:u}));return s(Y,{title:l("recovery-key-recovery-key"),close:n,isKept:o!==void 0||r.isBusy,children:o===void 0?s(z,{attempts:r,submit:h=>m(h("current")),children:[s("p",{class:"form-note",children:l("recovery-key-recovery-key-long-code")}),u&&s("p",{children:l("recovery-key-takes-place-password-for")}),c&&e.recovery.isWritten.value&&s("p",{children:l("recovery-key-key-now-stops-working")}),d&&s("p",{children:l("recovery-key-messages-stay-contacts-see")}),a&&s(It,{label:l("recovery-key-your-present-recovery-key"),name:"current",autofocus:!0}),s("div",{class:"dialog-buttons",children:[a&&s("button",{type:"button",class:"link",onClick:()=>e.dialog.value="resetIdentity",children:l("recovery-key-i-have-lost-it")}),s("button",{type:"submit",class:"button",children:f?l("recovery-key-show-new-key"):l("recovery-key-show-key")})]})]}):s(Ck,{text:o,close:n})})}function Ak({app:{keys:t,recovery:e},isReplacing:n=!1,endsPassword:r=!1}){let o=e.wrapped.value,i=e.isKeyLost.value,a=t.hasRecoveryKey.value&&o.length===0&&!i,c=r||o.includes("")&&e.state.value?.allows_password===!1,u=n||a||c;return{needsPresentKey:a,isReplacing:u,endsPassword:c,isKeyLost:i,isNew:u||!e.isWritten.value}}function Ck({text:t,close:e}){let n=()=>navigator.clipboard.writeText(t).then(()=>R(l("copied")),()=>R(l("recovery-key-browser-refuses-copy-select")));return s("div",{class:"form",children:[s("p",{class:"form-note",role:"alert",children:l("recovery-key-write-down-keep-apart")}),s("p",{class:"digits recovery-key",tabIndex:-1,ref:r=>r?.focus(),children:t}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>{n()},children:[s(x,{name:"copy",size:18})," ",l("recovery-key-copy")]}),s("button",{type:"button",class:"button",onClick:e,children:l("recovery-key-i-have-written-it")})]})]})}var Ok=7*864e5;function It({label:t,name:e,autofocus:n=!1}){return s("label",{children:[t,s("input",{class:"field",name:e,required:!0,autofocus:n,autocomplete:"off",autocapitalize:"characters",spellcheck:!1})]})}function pi(t,e){return t.includes("")?t.length>1?l("recovery-your-password-or-passkey"):e.recovery.isUnlockOnly.value?l("recovery-your-recovery-password"):l("recovery-your-password"):l("recovery-your-passkey")}function Zp({app:t}){let{recovery:e}=t,[n,r]=g(!1),{attempt:o,problem:i}=q(),a=e.state.value;if(n)return s(Xr,{app:t,canReplaceKey:!1,close:()=>r(!1)});let c=Date.now()-(t.preferences.value.recoveryPostponedAt??0)<Ok;if(!a||!t.session.isAccount||!t.keys.isReady.value||e.pending.value!=="none"||c)return null;let u={label:l("make-recovery-key"),run:()=>t.dialog.value="recoveryKey"},d=(v,{label:b,run:_})=>s(Qp,{app:t,text:v,children:[s("button",{type:"button",class:"button",onClick:()=>o(async()=>_()),children:b}),s(fe,{text:i})]});if(e.wrapped.value.includes("")&&!a.allows_password)return d(l("recovery-organisation-wants-recovery-key"),u);if(e.way.value!=="none")return null;let f=l("recovery-if-lose-devices-messages"),m=!t.keys.hasRecoveryKey.value||e.isKeyLost.value;if(m&&e.wrappable.value.length>0){let v=()=>e.setUp().then(()=>e.way.value==="sign_in"&&R(l("recovery-done-signing-in-now")));return d(l("recovery-give-once-signing-in",{danger:f,credential:pi(e.wrappable.value,t)}),{label:l("recovery-protect-my-messages"),run:v})}let h=e.account.value,p=()=>e.prepareChange().then(()=>r(!0));if(h?.provider&&(h.only_provider||h.passkeys.length===0)){let v=(E,A)=>s("button",{type:"button",class:"button",onClick:()=>o(async()=>A()),children:E}),b=m&&h.passkeys.length===0&&rt(),_=m&&e.canChoosePassword.value;return s(Qp,{app:t,text:l("provider-does-not-bring-back",{danger:f,provider:h.provider.name}),children:[b&&v(l("credentials-add-passkey"),()=>e.addPasskey()),_&&v(yc(t),p),!(b&&_)&&v(u.label,u.run),s(fe,{text:i})]})}return m&&e.canChoosePassword.value?d(l("recovery-passkey-cannot-bring-them",{danger:f}),{label:l("choose-password"),run:p}):d(l("recovery-recovery-key-brings-them",{danger:f}),u)}function Qp({app:t,text:e,children:n}){let r=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({recoveryPostponedAt:Date.now()})};return s("section",{class:"banner offer","aria-label":l("recovery-protection-of-your-messages"),children:[s("p",{children:e}),n,s("button",{type:"button",class:"link",onClick:r,children:l("not-now")})]})}function eh({app:t}){let{attempt:e,problem:n}=q(),r=t.recovery.state.value?.wrapped??[];return s(C,{children:[r.length>0&&s("button",{type:"button",class:"button",onClick:()=>e(()=>t.recovery.approve()),children:l("recovery-use",{credential:pi(r,t)})}),s(fe,{text:n}),s(fi,{})]})}function th({app:t}){let{recovery:e}=t,[n,r]=g(),o=()=>r(void 0),i=e.wrapped.value,a=e.account.value,c=i.includes(""),u={sign_in:l(e.isUnlockOnly.value?"recovery-give-it-on-new":"recovery-sign-in-on-new",{credential:pi(i,t)}),written_key:l("recovery-recovery-key-brings-messages"),none:l("recovery-messages-would-be-lost")};return s("section",{"aria-label":l("recovery"),children:[s("h3",{children:l("recovery-if-lose-all-devices")}),s("p",{class:"hint",children:u[e.way.value]}),a?.password&&(a.recovery?.allows_password||c)&&s(Z,{label:l("recovery-my-password-brings-my"),hint:l("recovery-whoever-learns-or-guesses"),on:c,set:d=>r(d?{protects:""}:"endsPassword")}),e.isUnlockOnly.value&&s(vc,{app:t}),e.wrappable.value.filter(d=>d!==""&&!i.includes(d)).map(d=>s("button",{type:"button",class:"row-button",onClick:()=>r({protects:d}),children:[s(x,{name:"plus"})," ",l("recovery-let-passkey-bring-my",{number:(a?.passkeys.indexOf(d)??0)+1})]},d)),s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(x,{name:"key"})," ",mi(t)]}),e.isWritten.value&&i.length>0&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="replaceRecoveryKey",children:[s(x,{name:"retry"})," ",l("replace-recovery-key")]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>t.dialog.value="resetIdentity",children:[s(x,{name:"retry"})," ",l("start-over-with-new")]}),n==="endsPassword"?s(zr,{app:t,close:o,endsPassword:!0}):n&&s(Mk,{app:t,close:o,credential:n.protects})]})}function Mk({app:t,close:e,credential:n}){let[r]=g(t.recovery.way.value==="written_key"),o=pi([n],t),i=async a=>{await t.recovery.protect(n,r?a:void 0),R(l("recovery-done")),e()};return s(Y,{title:l("recovery-let-bring-your-messages",{credential:o}),close:e,children:s(z,{attempts:q(),submit:a=>i(a("current")),children:[s("p",{class:"form-note",children:l(t.recovery.isUnlockOnly.value?"recovery-giving-it-then":"recovery-signing-in-with-then",{credential:o})}),r&&s(It,{label:l("recovery-your-recovery-key"),name:"current",autofocus:!0}),s("button",{type:"submit",class:"button",children:l("recovery-turn-this-on")})]})})}function hi({app:t,close:e}){let n=q(),[r]=g(t.keys.isReady.value);return s(Y,{title:l("recovery-start-over-with-new"),close:e,children:s(z,{attempts:n,submit:()=>t.recovery.startOver().finally(()=>{t.keys.readDevices()}).then(e),children:[r?s("p",{children:l("recovery-messages-stay-other-devices")}):s("p",{children:ce("recovery-if-still-device-with",{warning:s("strong",{children:l("recovery-will-not-be-able")})})}),s("p",{class:"form-note",children:l("recovery-chats-groups-stay-contacts")}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button",autofocus:!0,disabled:n.isBusy,onClick:e,children:l("cancel")}),s("button",{type:"submit",class:"button button-danger",children:l("recovery-start-over")})]})]})})}function gi({app:t,close:e}){let{keys:n}=t,{unsent:r,unfinished:o}=t.leaving,i=t.recovery.way.value,a=n.isReady.value&&i==="none";return s(ct,{title:l("signout-sign-out"),close:e,children:[s("div",{class:"form",children:[n.isReady.value&&s("p",{children:ce("signout-deletes-messages-here",{outlook:a?s("strong",{children:l("signout-without-recovery-key-will")}):l(i==="sign_in"?"signout-they-come-back-when":"signout-get-them-back-will")})}),r>0&&s("p",{children:l("signout-one-message-messages-not",{count:r,user:t.user})}),o.length>0&&s("p",{children:l("signout-drafts",{names:o.map(({name:c})=>c.value).join(", ")})})]}),s("div",{class:"dialog-buttons",children:[a&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="recoveryKey",children:l("make-recovery-key")}),s("button",{type:"button",class:"button",onClick:e,children:l("signout-stay-signed-in")}),s("button",{type:"button",class:"button button-danger",onClick:()=>{t.leaving.signOut(!0)},children:l("signout-delete-and-sign-out")})]})]})}var bc=l("approval-new-device-can-read");function nh({app:t,status:e}){let n=()=>t.dialog.value="none";return s("main",{class:"screen approval","aria-label":l("approval-approval-of-this-browser"),children:[s("span",{class:"screen-icon",children:s(x,{name:"lock",size:36})}),e.status==="removed"?s(Rk,{app:t,isReset:e.identity_reset}):s(Tk,{app:t,status:e}),t.state.value.status==="connecting"&&s("p",{role:"status",children:l("approval-no-connection-server-trying")}),s(eh,{app:t}),s(Ik,{app:t,hasRecoveryKey:e.status==="removed"||e.has_recovery_key}),s("button",{type:"button",class:"link",onClick:()=>{t.leaving.signOut()},children:l("sign-out-of-this")}),s(ui,{app:t}),t.dialog.value==="resetIdentity"?s(hi,{app:t,close:n}):t.dialog.value==="signOut"?s(gi,{app:t,close:n}):s(Tt,{})]})}function Tk({app:t,status:e}){let{approvers:n,code:r}=e,[o,i]=g([]);O(()=>{t.iris.devices.list().then(c=>i(c.filter(({online:u})=>u)),()=>{})},[n.join()]);let a=o.filter(({device:c})=>n.includes(c)).map(({device:c,label:u})=>u??c);return n.length===0?s(C,{children:[s("h1",{children:l("approval-your-messages-are-locked")}),s("p",{children:l("approval-only-own-devices-can")}),s(di,{children:l("approval-to-get-your-messages")})]}):s(C,{children:[s("h1",{children:l("approval-approve-this-browser")}),s("p",{children:l("approval-only-devices-approved-can")}),s("p",{class:"digits approval-code",children:r}),s("p",{class:"hint",children:a.length>0?l("approval-iris-is-open-on",{devices:a.join(", ")}):l("approval-if-device-signed-out")}),s(di,{children:l("approval-to-type-code")})]})}function Ik({app:t,hasRecoveryKey:e}){let n=q();return s("section",{class:"other-ways","aria-label":l("approval-without-another-device"),children:[s("h2",{children:l("approval-lost-your-other-devices")}),e&&s(z,{class:"screen-form",attempts:n,submit:r=>t.recovery.useWrittenKey(r("key")),children:[s(It,{label:l("approval-recovery-key-if-written"),name:"key"}),s("button",{type:"submit",class:"button button-quiet",children:l("approval-use-recovery-key")})]}),s("p",{class:"hint",children:l("approval-otherwise-can-go-on",{key:e?"yes":"no"})}),s("button",{type:"button",class:"link",onClick:()=>t.dialog.value="resetIdentity",children:l("start-over-with-new")})]})}function Rk({app:t,isReset:e}){let{attempt:n,problem:r}=q();return s(C,{children:[s("h1",{children:l("approval-browser-not-approved-any")}),s("p",{children:e?l("approval-somebody-chosen-start-over"):l("approval-removed-from-devices-so")}),s("button",{type:"button",class:"button",onClick:()=>n(()=>t.iris.encryption.requestApproval()),children:e?l("approval-me-ask-for-approval"):l("approval-ask-for-approval")}),s(fe,{text:r})]})}function rh({app:t}){let{asking:e,postponed:n}=t.keys,r=e.value.find(i=>!n.value.includes(i.device));if(!r||!t.keys.isReady.value||t.panel.value==="devices"||t.dialog.value==="addDevice")return null;let o=()=>t.run(()=>t.iris.encryption.refuse(r.device),l("approval-device-signed-out-if")).then(()=>t.keys.readDevices());return s("div",{class:"notice notice-approval",role:"alert",children:[s("div",{children:[s("strong",{children:l("approval-has-signed-in-as",{device:tt(r)})}),s("p",{children:l("approval-if-type-code-shows")})]}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:l("approval-type-its-code")}),s("button",{type:"button",class:"link",onClick:()=>{o()},children:l("approval-refuse")}),s("button",{type:"button",class:"link",onClick:()=>n.value=[...n.value,r.device],children:l("approval-later")})]})}function yi({app:t,close:e}){let n=q(),r=async o=>{await t.keys.newDevices.approve(o),e(),R(bc)};return s(Y,{title:l("approval-approve-device"),close:e,children:s(z,{attempts:n,submit:o=>r(o("code")),children:[s("p",{class:"form-note",children:l("approval-new-device-shows-code")}),s(It,{label:l("approval-code-on-new-device"),name:"code",autofocus:!0}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",children:l("approve")})})]})})}function oh({scanned:t,profile:e,signedIn:n}){let r=q(),o=async()=>{let i=await si(e,t);oc(),await n(i)};return s("main",{class:"screen","aria-label":l("code-sign-in-with-code"),children:[s(we,{size:64}),s("h1",{children:l("code-sign-in-as",{user:t.user})}),s("p",{children:l("code-go-on-only-if",{user:t.user})}),s(z,{class:"screen-form",attempts:r,submit:o,children:s("button",{type:"submit",class:"button",children:l("code-sign-in-on-this")})}),s("a",{class:"link",href:"/",onClick:oc,children:l("cancel")})]})}function wc({children:t,...e}){let[n,r]=g(!1);return s(C,{children:[n?s(Nk,{...e}):t,s("button",{type:"button",class:"link other-way",onClick:()=>r(!n),children:n?l("code-use-passkey-or-password"):l("code-use-code-from-another")})]})}function Nk({profile:t,signedIn:e,user:n=""}){let r=q();return s(z,{class:"screen-form",attempts:r,submit:i=>fp(t,{user:i("user").trim(),code:i("code")}).then(e),children:[s("p",{children:l("code-on-device-on-which")}),s("label",{children:[l("user-name"),s("input",{class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[l("code-code-from-other-device"),s("input",{class:"field",name:"code",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:l("code-sign-in-with-code-text")})]})}function Ue(t){let e=pn(()=>t&&URL.createObjectURL(t),[t]);return O(()=>e===void 0?void 0:()=>URL.revokeObjectURL(e),[e]),e}function Rt(t){let e=W({close:t}).current;e.close=t,oe(()=>(nt.value=[...nt.peek(),e],()=>{nt.value=nt.peek().filter(n=>n!==e)}),[e])}function sh({app:t,chat:e}){let n=W(null),r=({currentTarget:o})=>{vt()&&o.form?.querySelector("textarea")?.focus(),e.offer.add(t,[...o.files??[]]),o.value=""};return s(C,{children:[s(H,{icon:"attach",label:l("files-attach"),onClick:()=>n.current?.click()}),s("input",{ref:n,type:"file",multiple:!0,hidden:!0,onChange:r})]})}function ih({app:t,chat:e}){let n=Dn.value.filter(r=>"to"in r?r.to===e.user:r.group===e.group);return s(C,{children:[n.length>0&&s("ul",{class:"uploads","aria-label":l("files-uploads"),children:n.map(r=>s(Dk,{app:t,upload:r},r.id))}),e.offer.files.value.length>0&&(e.offer.isOpen.value?s(Lk,{app:t,chat:e}):s(_c,{chat:e}))]})}function Dk({app:t,upload:e}){let{id:n,name:r,done:o,size:i,state:a,error:c}=e,u=a==="waiting"?l("files-upload-waits"):l("files-progress",{done:Ze(o),size:Ze(i)});return s("li",{class:"upload",children:[s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:r}),a==="failed"?s("small",{role:"alert",class:"is-wrong",children:be(c?.code??"")}):s("small",{children:u}),a!=="failed"&&s("progress",{value:o,max:Math.max(i,1),"aria-label":r})]}),a==="failed"&&s(H,{icon:"retry",label:l("try-again"),onClick:()=>{t.run(()=>t.iris.files.resume(n))}}),s(H,{icon:"close",label:l("files-cancel-upload",{name:r}),onClick:()=>{t.run(()=>t.iris.files.cancel(n))}})]})}function _c({chat:{offer:t},isWritable:e=!0}){if(t.files.value.length===0)return null;let n=t.files.value.map(({file:o})=>G(o.name)),r=()=>{t.isOpen.value=!0};return s("div",{class:"upload put-aside",children:[s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:n.join(", ")}),s("small",{children:l("files-put-aside",{count:n.length})})]}),e&&s("button",{type:"button",class:"link",onClick:r,children:l("files-continue")}),s(H,{icon:"trash",label:l("files-discard"),onClick:()=>t.discard()})]})}function Lk({app:t,chat:e}){let{offer:n}=e,r=n.files.value,[o,i]=g(!1),[a,c]=g(!1),u=q(),d=r.some(({isDrawn:b,cleaned:_})=>b||_!==void 0),f=r.filter(({file:b,keepsLocation:_})=>_&&b.size<=Et).map(({file:b})=>G(b.name)),m=r.some(({file:b,isDrawn:_})=>_&&!/png|webp|gif/.test(b.type)),h=()=>n.putAside();Rt(h),oe(()=>()=>n.putAside(),[n]);let p=b=>{n.caption.value=b},v=()=>n.send(t,e,a?"original":o?"full":"standard");return s(Y,{title:l("files-send-to",{name:e.name.value}),close:h,isKept:!0,children:s(z,{attempts:u,submit:v,children:[s("ul",{class:`offered${r.length===1?" is-single":""}`,children:r.map(b=>s(jk,{offered:b,leaveOut:()=>n.leaveOut(b)},b))}),r.length>1&&f.length>0&&s("p",{class:"hint is-wrong offered-warning",children:l("files-with-location",{names:f.join(", ")})}),s("input",{class:"field",dir:"auto",autofocus:!0,autocomplete:"off",maxLength:4e3,placeholder:l("files-caption"),"aria-label":l("files-caption"),value:n.caption.value,onInput:b=>p(b.currentTarget.value),onPaste:b=>{e.offer.add(t,[...b.clipboardData?.files??[]])}}),r.some(({isPicture:b,isDrawn:_})=>b&&!_)&&s("p",{class:"hint",children:l("files-no-canvas")}),m&&s(Z,{label:l("files-full-quality"),hint:l("files-full-quality-hint"),on:o||a,set:i,disabled:u.isBusy||a}),d&&s(Z,{label:l("files-as-file"),hint:l("files-as-file-hint"),on:a,set:c,disabled:u.isBusy}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>n.discard(),children:l("cancel")}),s("button",{type:"submit",class:"button",disabled:r.every(({file:b})=>b.size>Et),children:[u.isBusy&&s("span",{class:"spinner","aria-hidden":"true"})," ",l("files-send")]})]})]})})}function jk({offered:t,leaveOut:e}){let{file:n,isPicture:r,keepsLocation:o}=t,i=n.size>Et,a=Ue(r?n:void 0),c=G(n.name);return s("li",{children:[a===void 0?s("span",{class:"file-icon",children:s(x,{name:"file"})}):s("img",{src:a,alt:""}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:c}),s("small",{children:Ze(n.size)}),(i||o)&&s("small",{role:"alert",class:"is-wrong",children:i?be("file_too_large"):l("files-keeps-location")})]}),s(H,{icon:"close",label:l("files-leave-out",{name:c}),onClick:e})]})}var Fk=8,Bk=1e3,Uk=100,Wk=4,Jr="all",Kk=32,qk=/(?<![\p{L}\p{N}._@+-])@([\p{L}\p{M}\p{N}._@+-]{0,64})$/u;function ah(t,e){let n=t.slice(0,e),r=qk.exec(n),o=n.split("`").length%2===0;return r&&!o?{start:r.index,typed:r[1]??""}:void 0}function lh(t,e){let n=ye(e),r=o=>[o,...P(o).split(/[\s-]+/)].some(i=>ye(i).startsWith(n));return t.filter(r).slice(0,Fk)}function ch(t,e){return(e||t.length<=Kk)&&!t.some(n=>n.toLowerCase()===Jr)}function uh(t){let e=ye(t).replace(/^@/,""),n=o=>` ${ye(o).replace(/[\s-]+/g," ")} `;return[...at.peek()].filter(([o,i])=>n(i).includes(n(e))&&!ye(`@${o}`).includes(ye(t))).slice(0,Wk).map(([o])=>o)}async function vi(t,e){let n=[],r;do{let{items:o,next:i}=await t.groups.roster(e,Uk,r);n.push(...o.filter(({role:a})=>a!=="invited").map(({user:a})=>a)),r=i??void 0}while(r!==void 0&&n.length<Bk);return n}function bi({user:t}){return dl(t)?s(C,{children:[" ",s("small",{class:"bot-mark",title:l("bot-mark-meaning"),children:l("bot-mark")})]}):null}function dh({app:t,chat:e}){let n=Hk(t,e),o=(e.user===void 0?n:[e.user]).map(i=>({user:i,name:P(i)})).filter(({user:i})=>i!==t.user&&dl(i)).map(({name:i})=>i);return o.length===0?null:s("p",{class:"bot-note",role:"note",children:[s(x,{name:"bot",size:16})," ",l("bot-reads-this-chat",{names:new Intl.ListFormat(pe()).format(o),count:o.length})]})}function Hk(t,e){let[n,r]=g(),o=t.state.value.status==="live",i=e.standing.value==="gone";return O(()=>{if(!o||i||e.group===void 0)return;let a=!0;return vi(t.iris,e.group).then(c=>a&&r({chat:e,users:c}),()=>{}),()=>{a=!1}},[e,o,i,e.lastChange.value]),n?.chat===e&&!i?n.users:[]}function wi({app:t}){return t.isServerBusy.value?s("p",{class:"banner",role:"status",children:l("busy-server-busy-messages-will")}):null}function fh({user:t,can_agree:e,added:n=[],agreed_by:r},o){let i=P(t),a=[At({name:"identity_changed",user:t},o)];return r===o?a.push(l("past-given-by-you",{name:i})):r!==void 0&&a.push(l("past-given",{by:P(r),person:t===o?"me":"other",name:i})),e&&a.push(l("past-make-sure",{name:i})),e&&n.length>0&&a.push(l("past-added",{name:i,names:Ur(n),count:n.length})),a.join(" ")}function $n({at:t,after:e},n){let r=n.findIndex(({seq:o,sent_at:i})=>o===void 0||o>e&&i>t);return r<0?n.length:r}function Xn(t){return t.type==="unreadable"&&t.unreadable==="no_key"}function mh(t,e,n){return Xn(e)&&t.keyChanges.value.some(r=>r.user===n&&$n(r,[e])>0)}function _i(t,e){let n=t.keyChanges.value.findLast(({user:a})=>a===e);if(!n||!n.past_closed&&n.agreed_by===void 0)return 0;let{items:r}=t.timeline,o=r.slice(0,$n(n,r)),i=o.findIndex(a=>a.type==="message");return o.slice(0,i<0?void 0:i).findLastIndex(Xn)+1}var ph=8;function an(t,e){return t.keys.isOn&&e.isWritable&&(e.isEncrypted||!e.encryption.value?.allows_plain)}function Nt(t,e,n){let r=e.isEncrypted||n.encrypted===!0||n.sending!==void 0;return n.type==="message"&&r&&an(t,e)}function zn(t,e,n){let r=e.keyChanges.value.some(o=>o.user===t.user&&$n(o,[n])>0);return Nt(t,e,n)&&n.from===t.user&&!e.isPlain(n)&&!r}function hh(t,e,n){let r=n.type==="message"&&n.from===t.user;return r&&t.keys.isOn&&n.encrypted===!0?!0:Nt(t,e,n)&&(r||e.isAdmin)}async function ln(t,e,n){await(n?t.iris.block(e):t.iris.unblock(e)),Dr(e,n)}async function ki(t,e,n,r){let o=kc(n,t.user),i=o.filter(c=>c.replaceAll("️","")!==r.replaceAll("️","")),a=i.length<o.length?i:[...o,r];if(a.length>ph)return R(l("reaction-too-many",{count:ph}));await t.run(()=>t.iris.react(e.with,n,a))&&Pe(a.includes(r)?l("reaction-added",{emoji:r}):l("reaction-removed",{emoji:r}))}function kc({reactions:t},e){return t.filter(({users:n})=>n.includes(e)).map(({emoji:n})=>n)}async function gh(t,e){let n=e.edit.value;n&&(e.edit.value=void 0,n.text!==n.item.text&&(await t.run(()=>t.iris.edit(e.with,n.item,n.text.trim()===""?"":n.text))||(e.edit.value??=n)))}async function yh(t,e,n,r,o){for(let i of r)await(n.file?Pm(t,n,e,i,o):t.iris.send({...i.target,text:n.text,forwarded:!0})),o.throwIfAborted()}function Jn(t){navigator.clipboard.writeText(t).then(()=>R(l("copied")),()=>R(l("message-not-copied")))}function vh(){return matchMedia("(hover: none) and (pointer: coarse)").matches}function Gn(t){let{sendWithEnter:e,sendWithReturn:n=!1}=t.preferences.value;return vh()?n:e}function bh(t,e){return t.prefer(vh()?{sendWithReturn:e}:{sendWithEnter:e})}var Si="mention-list";function wh(t,e,n,r,o){let[i,a]=g(),[c,u]=g(),[d,f]=g(),m=ah(n,r),h=m!==void 0;if(O(()=>{if(!h)return f(void 0);e.group!==void 0&&vi(t.iris,e.group).then(a,()=>{})},[t,e,h]),!m||m.start===d)return{list:null,attributes:{},takeKey:()=>!1};let p=e.timeline.items.flatMap(({type:F,from:T})=>F==="message"?T:[]).reverse(),v=e.user===void 0?[...p.filter(F=>i?.includes(F)??!0),...i??[]]:[e.user],b=lh([...new Set(v)].filter(F=>F!==t.user),m.typed),_=e.isGroup&&i!==void 0&&ch(i,e.isAdmin)&&Jr.startsWith(m.typed.toLowerCase());_&&b.push(Jr);let E=Math.max(0,b.indexOf(c??"")),A=b[E];if(A===void 0)return{list:null,attributes:{},takeKey:()=>!1};let N=F=>o(m.start,`@${F} `),D=({key:F,shiftKey:T})=>{if(F==="ArrowDown"||F==="ArrowUp")u(b.at((E+(F==="ArrowDown"?1:-1))%b.length));else if((F==="Enter"||F==="Tab")&&!T)N(A);else if(F==="Escape")f(m.start);else return!1;return!0};return{list:s("div",{class:"completions",id:Si,role:"listbox","aria-label":l("composer-mention"),children:b.map(F=>s("button",{type:"button",id:`${Si}-${F}`,role:"option",tabIndex:-1,"aria-selected":F===A,onMouseDown:T=>T.preventDefault(),onClick:()=>N(F),children:[_&&F===Jr?s(C,{children:[s("span",{class:"avatar avatar-s avatar-icon",children:s(x,{name:"people",size:18})}),s("span",{children:l("composer-mention-all")})]}):s(C,{children:[s(ne,{name:P(F),size:"s"}),s("span",{children:P(F)})]}),s("small",{children:["@",F]})]},F))}),takeKey:D,attributes:{"aria-autocomplete":"list","aria-controls":Si,"aria-activedescendant":`${Si}-${A}`}}}var $k=160,Xk=.1,_h=["👍","❤️","😂","😮","😢","🙏"],Pi;async function kh(){if(Pi)return Pi;let t=await fetch(new URL(`emoji-${_e()}.json`,import.meta.url)),{groups:e}=await t.json(),n=Jk(e.flatMap(({emoji:r})=>r));return Pi=e.map(({name:r,emoji:o})=>({name:r,emoji:o.filter(i=>!n.has(i[3])).map(zk)})),Pi}function Sh(t,e){let n=ye(e).split(/\s+/),r=t.flatMap(({emoji:i})=>i).filter(({character:i,words:a})=>i===e||n.every(c=>a.includes(c))),o=({name:i,words:a})=>` ${ye(i)} `.includes(` ${n.join(" ")} `)?0:n.every(c=>` ${a}`.includes(` ${c}`))?1:2;return[0,1,2].flatMap(i=>r.filter(a=>o(a)===i)).slice(0,$k)}function Sc({character:t,tones:e},n){return e[n-1]??t}function zk([t,e,n,r,...o]){return{character:t,name:e,tones:o,words:ye(`${e} ${n}`)}}function Jk(t){let e=document.createElement("canvas").getContext("2d");if(!e)return new Set;e.font=`24px ${getComputedStyle(document.body).getPropertyValue("--font-emoji")}`;let n=e.measureText("😀").width,o=[...new Map(t.toReversed().map(([i,,,a])=>[a,i]))].filter(([,i])=>Math.abs(e.measureText(i).width-n)>n*Xk);return new Set(o.map(([i])=>i))}var Ph=8,Gk={ArrowLeft:-1,ArrowRight:1,ArrowUp:-Ph,ArrowDown:Ph},Vk=["✋","✋🏻","✋🏼","✋🏽","✋🏾","✋🏿"];function xi({app:t,pick:e}){let[n,r]=g(),[o,i]=g(""),[a,c]=g(0),u=W(null),d=W(null),f=W(!1);O(()=>{kh().then(r,()=>r("failed"))},[]),oe(()=>{vt()&&d.current?.focus()},[]);let m=Array.isArray(n)?n:[],h=o.trim(),p=h===""?m[a]?.emoji??[]:Sh(m,h),v=t.preferences.value.skinTone??0,b=()=>[...u.current?.querySelectorAll(".emoji")??[]],_=B=>{B.key!=="Enter"&&B.key!=="ArrowDown"||(B.preventDefault(),f.current=n===void 0,b()[0]?.focus())};oe(()=>{n===void 0||!f.current||(f.current=!1,document.activeElement===d.current&&b()[0]?.focus())});let E=B=>{f.current=!1,i(B)},A=(B,F)=>{let T=Gk[B.key];T!==void 0&&(B.preventDefault(),(F+T<0?d.current:b()[Math.min(F+T,p.length-1)])?.focus())},N=B=>{i(""),c(B)},D=h===""?m[a]?.name:l("emoji-found",{count:p.length});return Array.isArray(n)||(D=n==="failed"?l("emoji-failed"):l("emoji-loading")),s("div",{class:"emoji-picker",children:[s("div",{class:"emoji-head",children:[s("input",{ref:d,type:"search",placeholder:l("emoji-search"),"aria-label":l("emoji-search"),value:o,onInput:B=>E(B.currentTarget.value),onKeyDown:_}),s("select",{"aria-label":l("emoji-tone"),title:l("emoji-tone"),value:v,onChange:B=>{t.prefer({skinTone:Number(B.currentTarget.value)})},children:Vk.map((B,F)=>s("option",{value:F,children:B},B))})]}),s("p",{class:"emoji-title",role:"status",children:D}),s("div",{class:"emoji-grid",ref:u,children:p.map((B,F)=>s("button",{type:"button",class:"emoji",tabIndex:F===0?0:-1,"aria-label":B.name,title:B.name,onClick:()=>e(Sc(B,v)),onKeyDown:T=>A(T,F),children:Sc(B,v)},B.character))},`${a} ${h}`),s("div",{class:"emoji-groups",children:m.map(({name:B,emoji:F},T)=>s("button",{type:"button","aria-label":B,title:B,"aria-pressed":h===""&&T===a,onClick:()=>N(T),children:F[0]?.character},B))})]})}var Yk=30*6e4,Qk=["audio/mp4;codecs=mp4a.40.2","audio/webm;codecs=opus","audio/mp4","audio/ogg;codecs=opus"];function xh(){return typeof MediaRecorder<"u"&&navigator.mediaDevices!==void 0}var Ei=class t{durationMs=w(0);isStopped=w(!1);#e;#t;static async start(){return new t(await navigator.mediaDevices.getUserMedia({audio:!0}))}constructor(e){let n=Qk.find(u=>MediaRecorder.isTypeSupported(u))??"",r=new MediaRecorder(e,{mimeType:n,audioBitsPerSecond:48e3}),o=[],i=performance.now(),a=()=>{this.durationMs.value=performance.now()-i,this.durationMs.value>=Yk&&r.state!=="inactive"&&r.stop()},c=setInterval(a,200);r.ondataavailable=({data:u})=>o.push(u),this.#e=r,this.#t=new Promise(u=>{r.onstop=()=>{clearInterval(c),a();for(let m of e.getTracks())m.stop();this.isStopped.value=!0;let[d=""]=(o[0]?.type||n).split(";"),f=`voice.${d==="audio/mp4"?"m4a":d.replace("audio/","")}`;u({blob:new Blob(o,{type:d}),name:f,duration_ms:Math.max(1,this.durationMs.value)})}}),r.start()}stop(){return this.#e.state!=="inactive"&&this.#e.stop(),this.#t}};function Vn(t){let e=Math.round(t/1e3);return`${Math.floor(e/60)}:${String(e%60).padStart(2,"0")}`}function Ai(t){for(let e of document.querySelectorAll("audio, video"))e!==t&&e.pause()}function Eh({app:t,chat:e}){let n=W(null),r=W(!1),o=e.recording.value,i=async()=>{if(r.current)return;r.current=!0;let u=await Ei.start().catch(()=>R(l("files-no-microphone")));r.current=!1,u&&(t.open.value!==e||!n.current)?await u.stop():u&&(e.recording.value=u)},a=()=>{e.recording.value=void 0},c=W(!1);return oe(()=>{c.current&&!o&&n.current?.form?.querySelector("textarea")?.focus(),c.current=o!==void 0},[o]),s(C,{children:[s("button",{ref:n,type:"button",class:"send","aria-label":l("files-record"),title:l("files-record"),disabled:!xh()||o!==void 0,onClick:()=>{i()},children:s(x,{name:"microphone"})}),o&&s(Zk,{app:t,chat:e,recording:o,end:a})]})}function Zk({app:t,chat:e,recording:n,end:r}){let o=W(null),[i,a]=g(!1),[c]=g(()=>new AbortController);O(()=>(o.current?.focus(),()=>{n.stop()}),[n]);let u=async()=>{if(i)return;a(!0);let m=e.replyTo.value;try{if(await jr(t,{...e.target,...await n.stop(),...m&&{reply_to:m}},c.signal),c.signal.aborted)return;e.takeReply(),t.toEnd(e),r()}catch(h){c.signal.aborted||R(ee(h)),a(!1)}},d=()=>{c.abort(),r()},f=m=>{m.key==="Escape"&&(m.stopPropagation(),d())};return s("div",{class:"recording",role:"toolbar","aria-label":l("files-kind-voice"),onKeyDown:f,children:[s(H,{icon:"trash",label:l("files-discard-recording"),onClick:d}),s("span",{class:`recording-light${n.isStopped.value?"":" is-on"}`}),s("span",{role:"timer",children:Vn(n.durationMs.value)}),s("span",{class:"recording-state",children:l(n.isStopped.value?"files-recording-stopped":"files-recording")}),s("button",{ref:o,type:"button",class:"send","aria-label":l("files-send-recording"),title:l("files-send-recording"),onClick:()=>{u()},children:s(x,{name:"send"})})]})}function Ah({app:t,chat:e,file:n,failed:r}){let o=W(null),[i,a]=g(void 0),[c,u]=g(!1),[d,f]=g(0),m=Ue(i),h=Qe(n)!==void 0,p=n.duration_ms??0,v=()=>{h?xt(n):o.current?c?o.current.pause():o.current.play().catch(()=>{}):Fe(t,e,n).then(a,E=>(Nn(E)?r:R)(ee(E)))},b=({currentTarget:E})=>{Ai(E),u(!0)},_=({currentTarget:E})=>{o.current&&(o.current.currentTime=E.valueAsNumber)};return s("div",{class:"voice-note",children:[s("button",{type:"button",class:"file-icon","aria-label":l(h?"cancel":c?"files-pause":"files-play"),onClick:v,children:h?s("span",{class:"spinner","aria-hidden":"true"}):s(x,{name:c?"pause":"play"})}),s("input",{type:"range",step:p/2e4,max:p/1e3,value:d/1e3,disabled:m===void 0,"aria-label":l("files-position"),"aria-valuetext":Vn(d),onInput:_}),s("small",{children:Vn(d>0?d:p)}),m!==void 0&&s("audio",{ref:o,src:m,autoplay:!0,onPlay:b,onPause:()=>u(!1),onTimeUpdate:({currentTarget:E})=>f(E.ended?0:E.currentTime*1e3),onError:()=>r(l("files-cannot-play"))})]})}var Pc=32768,e0=4e3,t0=168,Ch="composer-subject",n0=new TextEncoder;function xc(){let t=document.querySelector(".composer textarea");return t?.focus(),t!==null}function Oh({app:t,chat:e}){let n=W(null),r=W(void 0),[o,i]=g(0),a=t.tool.value==="emoji",c=y=>{y!==a&&(t.tool.value=y?"emoji":"none")},u=e.edit.value,d=u?.item??e.replyTo.value,f=u?.text??e.draft.value,m=f.length>Pc/4?n0.encode(f).length:0,h=m>Pc,p=!u&&an(t,e),v=f.trim()==="",b=!h&&(!v||u?.item.file!==void 0);oe(()=>{(d||vt())&&n.current?.focus(),u&&n.current?.setSelectionRange(f.length,f.length)},[d?.key,u===void 0]),oe(()=>{let y=n.current;y&&(y.style.height="auto",y.style.height=`${Math.min(y.scrollHeight,t0)}px`)},[f]),O(()=>{let y=({target:I})=>{I.closest(".composer")||c(!1)};return document.addEventListener("pointerdown",y),()=>document.removeEventListener("pointerdown",y)},[a]);let _=y=>{clearTimeout(r.current),y&&(r.current=setTimeout(()=>_(!1),e0)),t.iris.typing(e.target,y).catch(()=>{})},E=y=>{i(y.selectionStart),u?e.edit.value={...u,text:y.value}:t.setDraft(e,y.value)},A=(y,I)=>{let J=n.current;J&&(J.focus(),J.setSelectionRange(I??J.selectionStart,J.selectionEnd),document.execCommand("insertText",!1,y)||J.setRangeText(y,J.selectionStart,J.selectionEnd,"end"),E(J))},N=wh(t,e,f,o,(y,I)=>A(I,y)),D=()=>{b&&(_(!1),c(!1),u?gh(t,e):t.send(e,f),n.current?.focus())},B=()=>{(u?e.edit:e.replyTo).value=void 0},F=()=>{let y=e.timeline.items.findLast(I=>zn(t,e,I));return y?.type!=="message"||e.timeline.state.value.has_newer?!1:(e.beginEdit(y),!0)},T=y=>{if(N.takeKey(y))return!0;let{key:I,shiftKey:J,ctrlKey:te,metaKey:$,altKey:We}=y;if(I==="ArrowUp"&&We)return o0();if(I==="ArrowUp"&&f===""&&!d)return F();let me=I==="Enter"&&(Gn(t)?!J:te||$);return me&&D(),me},j=y=>{y.key!=="Escape"||!(a||d)||y.target.closest("dialog")||(y.stopPropagation(),a?c(!1):B(),n.current?.focus())},S=y=>{let I=[...y.clipboardData?.files??[]];I.length===0||!p||r0(y.clipboardData)||(y.preventDefault(),e.offer.add(t,I))};return s("div",{class:"composer",onKeyDown:j,children:[s(ih,{app:t,chat:e}),a&&s("div",{class:"composer-popup",role:"dialog","aria-label":l("composer-emoji"),children:s(xi,{app:t,pick:A})}),N.list,s("form",{class:"composer-box",onSubmit:y=>{y.preventDefault(),D()},children:[d&&s("div",{class:"composer-subject",children:[s("div",{id:Ch,class:`quote ink-${u?0:rn(d.from)}`,children:[s("span",{class:"quote-name",children:[s(x,{name:u?"compose":"reply",size:14})," ",u?l("composer-editing"):d.from===t.user?l("composer-replying-to-self"):l("composer-replying",{name:P(d.from)})]}),s("span",{class:"quote-text",dir:"auto",children:le(d,t.user)})]}),s(H,{icon:"close",label:u?l("composer-cancel-edit"):l("composer-cancel-reply"),onClick:B})]}),p&&s(sh,{app:t,chat:e}),s("button",{type:"button",class:"icon-button","aria-label":l("composer-emoji"),title:l("composer-emoji"),"aria-expanded":a,onClick:()=>c(!a),children:s(x,{name:"smile"})}),s("textarea",{ref:n,rows:1,dir:"auto",enterkeyhint:Gn(t)?"send":"enter",placeholder:l("composer-placeholder"),"aria-label":l("composer-label",{name:e.name.value}),"aria-describedby":d&&Ch,...N.attributes,value:f,onKeyDown:y=>{T(y)&&(y.preventDefault(),y.stopPropagation())},onKeyUp:y=>i(y.currentTarget.selectionStart),onClick:y=>i(y.currentTarget.selectionStart),onPaste:S,onInput:({currentTarget:y})=>{E(y),u||_(y.value!=="")}}),m>0&&s("span",{class:`composer-count${h?" is-over":""}`,children:(Pc-m).toLocaleString(pe())}),v&&p?s(Eh,{app:t,chat:e}):s("button",{type:"submit",class:"send","aria-label":u?l("save"):l("composer-send"),title:u?l("save"):l("composer-send"),disabled:!b,children:s(x,{name:u?"check":"send"})})]})]})}function r0(t){return t?/\S/.test(t.getData("text/html").replace(/<[^<>]*>/g,""))&&/\S/.test(t.getData("text/plain"))||t.types.includes("text/rtf"):!1}function o0(){let t=[...document.querySelectorAll(".timeline article")].at(-1);return t?.focus(),t!==void 0}function Mh({app:t,chat:e}){let[n,r]=g(0);return O(()=>{let o=a=>{a.dataTransfer?.types.includes("Files")&&(a.preventDefault(),a.type==="dragenter"&&r(c=>c+1),a.type==="dragleave"&&r(c=>Math.max(0,c-1)),a.type==="drop"&&(r(0),e.offer.add(t,[...a.dataTransfer.files])))},i=new AbortController;for(let a of["dragenter","dragover","dragleave","drop"])addEventListener(a,o,{signal:i.signal});return()=>i.abort()},[t,e]),n===0?null:s("div",{class:"drop-zone",children:[s(x,{name:"download",size:36}),s("p",{children:l("chat-drop",{name:e.name.value})})]})}function Th(){return s("details",{class:"limits-of-encryption",children:[s("summary",{children:l("limits-what-encryption-does-not")}),s("section",{"aria-label":l("limits-what-server-still-sees"),children:[s("h3",{children:l("limits-what-server-still-sees")}),s("ul",{class:"facts",children:[s("li",{children:l("limits-who-talks-whom-when")}),s("li",{children:l("limits-roughly-how-long-each")}),s("li",{children:l("limits-names-descriptions-groups-their")}),s("li",{children:l("limits-name-names-devices")}),s("li",{children:l("limits-what-received-read")}),s("li",{children:l("limits-when-online-or-typing")}),s("li",{children:l("limits-your-network-addresses")})]}),s("p",{class:"hint",children:l("limits-does-not-see-what")})]}),s("section",{"aria-label":l("limits-your-devices-and-your"),children:[s("h3",{children:l("limits-your-devices-and-your")}),s("p",{class:"hint",children:l("limits-anybody-who-one-devices")})]}),s("section",{"aria-label":l("limits-administrator"),children:[s("h3",{children:l("limits-administrator")}),s("p",{class:"hint",children:l("limits-administrator-takes-over")})]}),s("section",{"aria-label":l("limits-dishonest-server"),children:[s("h3",{children:l("limits-dishonest-server")}),s("ul",{class:"facts",children:[s("li",{children:l("limits-could-pretend-be-somebody")}),s("li",{children:l("limits-could-hold-back-messages")}),s("li",{children:l("limits-could-hide-member-or")}),s("li",{children:l("limits-could-deliver-changed-version")})]})]}),s("section",{"aria-label":l("limits-also-good-to-know"),children:[s("h3",{children:l("limits-also-good-to-know")}),s("ul",{class:"facts",children:[s("li",{children:l("limits-reader-can-prove-others")}),s("li",{children:l("limits-protection-from-future-quantum")}),s("li",{children:l("limits-no-independent-experts-reviewed")})]})]})]})}var s0=150;function cn(t,e){let n=t.trim(),[r,o]=g();O(()=>{if(!bt()||n==="")return;let h=!0,p=b=>h&&o({wanted:n,users:b}),v=setTimeout(()=>{Xf(n).then(p,()=>p(void 0))},s0);return()=>{h=!1,clearTimeout(v)}},[n]);let i=r?.wanted===n,a=i?r.users:void 0,c=h=>[h,P(h)].some(p=>Yt(p).includes(Yt(n))),u=[...new Set([...e.filter(c),...a??[]])],d=Ml(t,[...new Set([...e,...u])]);if(!bt()||d.is!=="unknown"&&d.is!=="invalid")return{typed:d,matches:u};if(!i)return{typed:{is:"searching"},matches:u};if(!a)return{typed:d,matches:u};let[f,m]=u;return f===void 0?{typed:{is:"nobody"},matches:u}:{typed:m===void 0?{is:"known",user:f}:{is:"ambiguous",users:u},matches:u}}function Gr(t,e,n){let[r,o]=g(),i=Yr(e);return O(()=>{r===void 0||r===t&&e.is==="searching"||(o(void 0),!(r!==t||i===void 0)&&[i,P(i)].some(a=>Yt(a)===Yt(t.trim()))&&n(i))}),()=>{e.is==="searching"?o(t):i!==void 0&&n(i)}}function ve({user:t}){let e=P(t);return s("span",{children:[s("bdi",{children:e}),e!==t&&s("small",{class:"hint",children:[" ",t]}),s(bi,{user:t})]})}function Vr({id:t,typed:e}){let n=e.is==="invalid"||e.is==="nobody"||e.is==="ambiguous"&&!bt(),r=e.is==="known"?l("names-found",{name:P(e.user)}):l("names-type-first-letters-of");return s("p",{id:t,class:`hint${n?" is-wrong":""}`,role:"status",children:bt()&&(e.is==="known"||e.is==="nothing")?r:xs(e)})}function Yr(t){return t.is==="known"||t.is==="unknown"?t.user:void 0}function Ci({app:t}){return s("button",{type:"button",class:"button",onClick:()=>{t.dialog.value="turnOnEncryption"},children:l("turn-on-encryption")})}function Ih({app:t}){if(t.keys.isOn||t.preferences.value.wasOfferedEncryption)return null;let e=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({wasOfferedEncryption:!0})};return s("section",{class:"banner offer","aria-label":l("plain-offer-of-encryption"),children:[s("p",{children:l("plain-iris-can-now-encrypt")}),s(Ci,{app:t}),s("button",{type:"button",class:"link",onClick:e,children:l("not-now")})]})}function Rh({app:t,chat:e}){if(t.keys.isOn)return null;let n=e.newest.value?.item;return!e.waiting.value.some(({failed:o})=>o?.name==="encryption_required")&&n?.type!=="unreadable"?null:s("div",{class:"composer-note",role:"status",children:[s("p",{children:l("plain-chat-encrypted-read-write")}),s(Ci,{app:t})]})}function Nh({app:t,close:e}){return s(ct,{title:l("plain-turn-on-encryption"),close:e,children:[s("div",{class:"form",children:[s("p",{children:l("plain-only-people-in-chat")}),s("p",{children:l("plain-colleagues-who-not-turned")}),s("p",{children:l("plain-then-do-same-on")})]}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:e,children:l("not-now")}),s("button",{type:"button",class:"button",onClick:()=>{t.turnOnEncryption()},children:l("plain-turn-on")})]})]})}var i0=100;function Dh(t,e){let n=e.encryption.value,r=i=>({icon:"unlocked",title:l("lock-not-encrypted"),text:i});if(!t.keys.isOn)return r(l("lock-encryption-off-in-browser"));if(!n)return{icon:"shield",title:l("encryption"),text:l("lock-iris-cannot-look-up")};if(e.isEncrypted)return{icon:"lock",title:l("lock-encrypted-end-to-end"),text:l("lock-messages-locked-on-sender")};if(n.allows_plain)return r(l("lock-chose-write-without-encryption"));let o=a0(t,e);return e.timeline.items.some(i=>e.isPlain(i))?r(l("lock-whoever-runs-server-can",{next:o??l("lock-next-one-turns-encryption")})):o?{icon:"shield",title:l("lock-waiting-to-encrypt"),text:o}:{icon:"lock",title:l("lock-encrypted-from-first-message"),text:l("lock-what-write-locked-on")}}function a0(t,e){return t.keys.isServerOld?l("lock-server-too-old-encrypt"):e.shutOut.length>0?l("lock-your-messages-wait-until",{reason:jn(e.shutOut)}):void 0}function Lh({app:t,chat:e}){let n=e.encryption.value,r=n!==void 0&&n.encrypted_from!==null&&n.without_keys.length===0&&e.awaited.length===0,o=[e,t.keys.changed.value,t.state.value.status==="live",r?0:e.lastSeq.value];O(()=>{t.keys.readConversation(e)},o);let{icon:i,title:a}=Dh(t,e),c=()=>t.panel.value=t.panel.value==="encryption"?"none":"encryption";return i!=="unlocked"||!t.keys.isOn?s(H,{icon:i,label:a,class:"lock",onClick:c}):s("button",{type:"button",class:"lock lock-open",onClick:c,children:[s(x,{name:i,size:16})," ",a]})}function jh({app:t,chat:e,close:n}){let{icon:r,title:o,text:i}=Dh(t,e);return O(()=>{t.keys.readConversation(e)},[e,e.timeline.items,e.waiting.value]),s(on,{title:l("encryption"),close:n,children:[s("div",{class:"person-big",children:[s("span",{class:"screen-icon",children:s(x,{name:r,size:36})}),s("h3",{children:o}),s("p",{class:"hint",children:i}),!t.keys.isOn&&s(Ci,{app:t})]}),t.keys.isOn&&s(l0,{app:t,chat:e})]})}function l0({app:t,chat:e}){let n=e.encryption.value;return s(C,{children:[n&&s(c0,{app:t,chat:e,state:n}),n?.confirmed_by&&s("section",{"aria-label":l("members"),children:[s("h3",{children:l("lock-members-first-seen-from",{name:P(n.confirmed_by)})}),s("p",{class:"hint",children:l("lock-browser-learned-from-them")})]}),s("section",{"aria-label":l("lock-safety-numbers"),children:[s("h3",{children:l("lock-safety-numbers")}),s("p",{class:"hint",children:l("lock-do-not-do-be")}),e.user===void 0?s(m0,{app:t,chat:e}):e.user!==t.user&&s(Ec,{app:t,user:e.user})]}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(x,{name:"devices"})," ",l("lock-your-devices-and-recovery")]}),s(Th,{})]})}function c0({app:t,chat:e,state:n}){let{undecrypted:r,without_keys:o,not_admitted:i,unconfirmed:a}=n,{encryption:c}=t.iris,u=o.filter(d=>!e.awaited.includes(d));return s(C,{children:[t.keys.offersPlainText(e)&&s(Z,{label:l("lock-write-without-encryption"),hint:l("lock-whoever-runs-server-can-read"),on:n.allows_plain,set:d=>{t.keys.change(()=>c.allowPlain(e.with,d))}}),s(d0,{app:t,chat:e,users:a}),e.isGroup&&u0(t,e).map(d=>s("section",{"aria-label":l("lock-is-this-still",{name:P(d)}),children:[s("h3",{children:l("lock-is-this-still",{name:P(d)})}),s(Ec,{app:t,user:d})]},d)),r>0&&s("p",{class:"hint",children:l("lock-one-message-messages-not",{count:r})}),e.awaited.length>0&&s("section",{"aria-label":l("invited-not-here-yet"),children:[s("h3",{children:l("invited-not-here-yet")}),s("p",{class:"hint",children:Fs(e.awaited)})]}),u.length>0&&s("section",{"aria-label":l("cannot-read-yet"),children:[s("h3",{children:l("cannot-read-yet")}),s("p",{class:"hint",children:Bs(u)})]}),s(f0,{app:t,chat:e,users:i})]})}function u0(t,e){let n=e.waiting.value.map(({number:r})=>t.keys.waits.value.get(r));return[...new Set(n.flatMap(r=>r?.name==="identity_changed"&&r.user?[r.user]:[]))]}function d0({app:t,chat:e,users:n}){let[r]=n;return r===void 0?null:s("section",{"aria-label":l("lock-who-will-read-your"),children:[s("h3",{children:l("lock-who-will-read-your")}),s("p",{class:"hint",children:l("lock-messages-here-wait-until")}),s("ul",{children:n.map(o=>s("li",{class:"member",children:s("span",{class:"member-name",children:s(ve,{user:o})})},o))}),s("button",{type:"button",class:"button",onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),l("lock-admitted"))},children:n.length===1?l("lock-admit",{name:P(r)}):l("lock-admit-all",{count:n.length})})]})}function f0({app:t,chat:e,users:n}){return n.length===0?null:s("section",{"aria-label":l("lock-not-admitted"),children:[s("h3",{children:l("lock-not-admitted")}),s("p",{class:"hint",children:l("lock-server-lists-these-people")}),s("ul",{children:n.map(r=>s("li",{class:"member",children:[s("span",{class:"member-name",children:s(ve,{user:r})}),s("button",{type:"button",class:"button button-quiet","aria-label":l("lock-admit",{name:P(r)}),onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),l("lock-admitted"))},children:l("lock-admit-text")})]},r))})]})}function m0({app:t,chat:e}){let[n,r]=g([]),[o,i]=g(null),[a,c]=g(),u=d=>t.run(async()=>{let f=await t.iris.groups.roster(e.group??"",i0,d),m=f.items.map(({user:h})=>h).filter(h=>h!==t.user);r(d===void 0?m:[...n,...m]),i(f.next)});return O(()=>{e.standing.value==="member"&&u()},[e]),s(C,{children:[s("ul",{children:n.map(d=>s("li",{children:[s("button",{type:"button",class:"row-button disclosure","aria-expanded":a===d,onClick:()=>c(a===d?void 0:d),children:[s("span",{class:"member-name",children:s(ve,{user:d})}),s(x,{name:"down",size:18})]}),a===d&&s(Ec,{app:t,user:d})]},d))}),o!==null&&s("button",{type:"button",class:"link",onClick:()=>{u(o)},children:l("show-more")})]})}function Ec({app:t,user:e}){let[n,r]=g(),{encryption:o}=t.iris;return O(()=>{o.contact(e).catch(ee).then(r)},[e,t.keys.changed.value]),n===void 0?s("span",{class:"skeleton skeleton-block",role:"status","aria-label":l("lock-loading-safety-number")}):typeof n=="string"?s("p",{class:"hint safety-missing",children:n}):s("div",{children:[s("p",{class:"digits safety-number",children:n.safety_number}),n.trust==="changed"&&s("p",{class:"hint",children:ce("lock-number-new-because-keys",{name:P(e),advice:n.blocks_sending&&l("lock-ask-them-in-person")})}),n.blocks_sending&&s("button",{type:"button",class:"button",onClick:()=>{t.keys.accept(e)},children:l("lock-accept")}),s(Z,{label:l("lock-mark-as-compared"),hint:l("lock-if-number-ever-changes"),on:n.trust==="compared",set:i=>{t.keys.change(()=>o.setCompared(n,i))}}),s("p",{class:"hint devices-of",children:l("lock-devices-of",{name:P(e),devices:n.devices.join(", ")||l("lock-no-devices")})})]})}var Fh=24,p0=140;function Ac(t,e){let n=t.map(c=>ye(c).replace(/\s/," ")),r=n.join(""),o=n.flatMap((c,u)=>Array.from({length:c.length},()=>u)),i=h0(e).flatMap(c=>{let u=r.indexOf(c);if(u<0)return[];let d=Math.max((o[u+c.length-1]??0)+1,o[u+c.length]??t.length);return[[o[u]??0,d]]}),a=[];for(let[c,u]of i.sort(([d],[f])=>d-f)){let d=a.at(-1);d&&t.slice(d[1],c).every(f=>f.trim()==="")?d[1]=Math.max(d[1],u):a.push([c,u])}return a}function Bh(t,e){let n=[...t.replace(/\s+/g," ")],r=Ac(n,e),o=r[0]?.[0]??0,i=o+p0,a=(f,m)=>n.slice(f,Math.min(m,i)).join(""),c=a(Math.max(0,o-Fh),o),u=[{text:o>Fh?`…${c.replace(/^\S* /,"")}`:c,isMatch:!1}],d=o;for(let[f,m]of r)u.push({text:a(d,f),isMatch:!1},{text:a(f,m),isMatch:!0}),d=m;return[...u,{text:a(d,i),isMatch:!1}].filter(f=>f.text!=="")}function h0(t){return(ye(t).replace(/\s+/g," ").match(/"[^"]*"|[^" ]+/g)??[]).map(n=>n.replaceAll('"',"").trim()).filter(n=>n!=="")}var Yn=200,g0=150,y0=3e3,Oi=class{results=w({hits:[],isRunning:!0,since:null});#e;#t;#n;#r;#o;#s=!1;#a=new Set;#i=!1;#l=!1;constructor(e,n,r,o){this.#e=e,this.#t=()=>v0(e,n,r),this.#n=o,this.#r=[e.onNotice("fetching",()=>this.results.value.hits.length<Yn&&this.#c()),e.onNotice("timeline_changed",({conversation:i,keys:a,gone:c})=>{let u=new Set([...a,...c]);this.#a.add(i),this.#f(({item:d})=>d.conversation===i&&u.has(d.key))}),e.onNotice("timeline_stale",()=>{this.#i=!0,this.#f(()=>!0)})],this.#o=setTimeout(()=>{this.#p()},g0)}close(){this.#l=!0,clearTimeout(this.#o);for(let e of this.#r)e()}#f(e){let n=this.results.value.hits.filter(e);(async()=>{for(let o of n)this.#l||await this.#d(o)})().catch(this.#n)}async#d(e){let{key:n}=e.item,{items:r}=await this.#e.items("with"in e?{with:e.with}:{group:e.group},{around:n,limit:1}),o=r.find(a=>a.key===n&&a.type===e.item.type),i=this.results.value.hits.flatMap(a=>Uh(a,e)?o?{...a,item:o}:[]:a);this.results.value={...this.results.value,hits:i}}#c(){this.#s=!0,this.#o??=setTimeout(()=>{this.#p()},y0)}async#p(){let{isRunning:e}=this.results.value,n={hits:[],isRunning:e,since:null};this.#s=!1,this.#i=!1,this.#a.clear();try{for await(let{hits:r,since:o}of this.#t()){if(this.#l)return;n={hits:b0((e?this.results.value:n).hits,r),isRunning:e,since:o},e&&(this.results.value=n)}}catch(r){this.#n(r)}this.results.value={...n,isRunning:!1},this.#f(({item:r})=>this.#i||this.#a.has(r.conversation)),this.#o=void 0,this.#s&&!this.#l&&this.#c()}};async function*v0(t,e,{place:n,from:r}){let o={limit:Yn,...n&&{place:n}},i=r===void 0?"":`from:${r} `;yield*t.search(`${i}${e}`,o);for(let a of uh(e))for await(let{hits:c,since:u}of t.search(`${i}@${a}`,o))yield{hits:c.filter(({item:d})=>d.type==="message"&&d.mentions.includes(a)),since:u}}function b0(t,e){let n=e.filter(r=>!t.some(o=>Uh(o,r)));return[...t,...n].sort((r,o)=>o.item.sent_at-r.item.sent_at).slice(0,Yn)}function Uh({item:t},{item:e}){return t.conversation===e.conversation&&t.key===e.key}var Wh="match";function Kh(t){O(()=>{let e=document.querySelector(".is-found .bubble-text");if(!(!e||t===""||!("highlights"in CSS)))return CSS.highlights.set(Wh,new Highlight(...w0(e,t))),()=>{CSS.highlights.delete(Wh)}})}function w0(t,e){let n=[],r=document.createTreeWalker(t,NodeFilter.SHOW_TEXT);for(let o=r.nextNode();o;o=r.nextNode()){let i=0;for(let a of o.textContent??"")n.push({character:a,node:o,offset:i}),i+=a.length}return Ac(n.map(({character:o})=>o),e).flatMap(([o,i])=>{let a=n[o],c=n[i-1];if(!a||!c)return[];let u=new Range;return u.setStart(a.node,a.offset),u.setEnd(c.node,c.offset+c.character.length),u})}function Cc(t,e,n,r){let[o,i]=g();if(O(()=>{if(e==="")return i(void 0);let a=new Oi(t.iris,e,{place:n?.with,from:r},c=>R(ee(c)));return i({text:e,chat:n,from:r,search:a}),()=>a.close()},[t,n,r,e]),e!=="")return o?.text===e&&o.chat===n&&o.from===r?o.search.results.value:{hits:[],isRunning:!0,since:null}}function qh({hits:t,isRunning:e,since:n}){return t.length>=Yn?l("search-newest-only",{count:Yn}):e||n===null?"":l("search-since",{time:ge(n)})}function Hh({app:t,chat:e,close:n}){let r=W(null),[o,i]=g(""),[a,c]=g(),u=Cc(t,o.trim(),e),d=u?.hits??[],f=Math.max(0,d.findIndex(({item:_})=>_.key===a)),m=d[f]?.item.key;oe(()=>r.current?.focus(),[]),O(()=>{m!==void 0&&e.timeline.go({to:"item",item:m,takesFocus:!1})},[e,m]),Kh(e.timeline.move.value?"":o.trim());let h=_=>c(d.at((f+_)%d.length)?.item.key),p=_=>{_.key==="Enter"&&h(_.shiftKey?-1:1),_.key==="Escape"&&(_.stopPropagation(),n(),m!==void 0&&e.timeline.go({to:"item",item:m,takesFocus:!0}))},v=_=>{i(_),c(void 0)},b=u?qh(u):"";return s("search",{class:"find",children:[s(x,{name:"search",size:17}),s("input",{ref:r,type:"search",placeholder:l("search-in-chat"),"aria-label":l("search-text"),value:o,onInput:_=>v(_.currentTarget.value),onKeyDown:p}),u?.isRunning&&s("span",{class:"spinner","aria-hidden":"true"}),s("span",{class:"find-count",role:"status",children:d.length>0?l("search-position",{at:f+1,count:d.length}):u&&!u.isRunning&&l("search-none")}),s(H,{icon:"down",label:l("search-older"),class:"turned",disabled:d.length===0,onClick:()=>h(1)}),s(H,{icon:"down",label:l("search-newer"),disabled:d.length===0,onClick:()=>h(-1)}),s(H,{icon:"close",label:l("search-end"),onClick:n}),b&&s("p",{class:"find-reach",children:b})]})}function $h({app:t,text:e,results:n,hasChats:r}){let{hits:o,isRunning:i}=n,a=!i&&o.length===0&&!r;return s(C,{children:[o.length>0&&s("section",{class:"hits","aria-label":l("search-messages"),children:[s("h3",{children:l("search-messages")}),s("ul",{children:o.map(c=>s(_0,{app:t,hit:c,text:e},`${c.item.conversation} ${c.item.key}`))})]}),s("div",{class:"hits-note",role:"status",children:[i&&s("p",{children:l("search-running")}),a&&s("p",{children:l("search-nothing",{text:e})}),!i&&o.length>0&&s("p",{class:"only-heard",children:l("search-count",{count:o.length})}),s("p",{children:qh(n)})]})]})}function _0({app:t,hit:e,text:n}){let{item:r}=e,o=t.chatAt(e),i=Bh(le(r,t.user),n);return s("li",{children:s("button",{type:"button",class:"hit",onClick:({detail:c})=>{t.openChat(o),o.timeline.go({to:"item",item:r.key,takesFocus:c===0})},children:[s(ne,{name:o.name.value,size:"s",group:o.isGroup}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:o.name.value}),s("time",{class:"chat-row-time",children:Be(r.sent_at)})]}),s("span",{class:"hit-text",children:[(o.isGroup||r.from===t.user)&&`${r.from===t.user?l("message-you"):P(r.from)}: `,s("bdi",{children:i.map(c=>c.isMatch?s("mark",{children:c.text},c):c.text)})]})]})]})})}function Qr(t){return t?.type==="message"&&t.file!==void 0&&wt(t.file)==="picture"}function zh(t,e){let n=[];for(let[r,o]of t.entries())Xh(o)&&o.text===""&&Xh(t[r-1])&&!e(r)?n.at(-1)?.push(r):n.push([r]);return n}function Xh(t){return Qr(t)&&!t.reply_to&&!t.forwarded&&!t.doubtful}function Gh(t,e,n){let r=new Map;for(let{at:o,...i}of[...k0(t),...P0(t,n),...S0(t,n),...x0(t,e,n),...E0(t)])r.set(o,[...r.get(o)??[],i]);return r}function k0(t){if(!t.isEncrypted)return[];let{items:e}=t.timeline,n=[],r=e.findLastIndex(o=>t.isPlain(o));return r>=0&&n.push({at:r+1,text:l("chat-plain-text-ends"),isAlarm:!1}),t.shutOut.length>0&&n.push({at:e.length,text:jn(t.shutOut),isAlarm:!1}),n}function S0(t,e){let{items:n,has_older:r}=t.timeline.state.value;return t.keyChanges.value.flatMap(o=>{let i={at:$n(o,n),text:fh(o,e),isAlarm:!1};return i.at===0&&n.length>0&&r?[]:[o.can_agree?{...i,button:l("past-give",{name:P(o.user)}),agreesTo:o.user}:i]})}function P0(t,e){let{awaited:n,isEncrypted:r,shutOut:o}=t,a=(r?t.encryption.value?.without_keys??[]:[]).filter(c=>!n.includes(c)&&!o.includes(c));return[...Jh(t,e,n,Fs),...Jh(t,e,a,Bs)]}function Jh(t,e,n,r){if(n.length===0)return[];let{items:o}=t.timeline,i=o.findLastIndex(c=>c.type==="change"&&n.includes(c.user)),a=o.findIndex((c,u)=>u>i&&c.type==="message"&&c.from===e);return a<0&&t.isGroup?[]:[{at:a<0?o.length:a,text:r(n),isAlarm:!1}]}function x0(t,e,n){let{items:r,has_older:o}=t.timeline.state.value;return e.filter(i=>A0(i,t)).flatMap(i=>{let a=r.findIndex(({seq:d,sent_at:f})=>d===void 0||(i.seq===void 0?f>i.at:d>i.seq));if(a===0&&o)return[];let c={at:a<0?r.length:a,text:At(i,n),isAlarm:Br(i)};return[i.name==="not_admitted"&&t.encryption.value?.not_admitted.includes(i.user)?{...c,button:l("chat-review")}:c]})}function E0(t){return t.broughtBack.value.map(({user:e,encrypted:n})=>{let r=P(e),o=n?l("chat-brought-back-encrypted",{name:r}):l("chat-brought-back",{name:r});return{at:t.timeline.items.length,text:o,isAlarm:!1}})}function A0({name:t,conversation:e,user:n},r){return t==="identity_changed"&&r.keyChanges.value.some(o=>o.user===n)?!1:e!==void 0?e===r.conversation:r.isGroup?r.members.value?.some(o=>o.user===n)||r.timeline.items.some(({from:o})=>o===n):r.user===n}async function Vh(t,e){let n=e.timeline.items.findLast(({type:r,from:o,sending:i})=>r==="message"&&o===t.user&&!i)?.seq;if(!(n===void 0||n<=e.readByOthers.value||e.standing.value!=="member"))try{let{by:r,delivered:o,read:i,members:a}=await t.iris.receipts(e.target,n),[c]=r;(e.isGroup?e.marks(o>=a?n:0,i>=a?n:0):c!==void 0&&e.marks(c.delivered,c.read))&&t.remember(e)}catch{}}function Zr({file:t,problem:e="",save:n,play:r}){let o=Qe(t),i=Ze(t.size),a=o!==void 0;return s("div",{class:"file-card",children:[s("button",{type:"button",class:"file-icon","aria-label":l(a?"files-cancel-download":"files-save",{name:t.name}),onClick:a?()=>xt(t):n,children:s(x,{name:a?"close":"download"})}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:t.name}),s("small",{children:a?l("files-progress",{done:Ze(o),size:i}):i}),a&&s("progress",{value:o,max:Math.max(t.size,1),"aria-label":t.name}),e!==""&&s("small",{children:e})]}),r&&s("button",{type:"button",class:"file-icon","aria-label":l("files-play-video",{name:t.name}),onClick:r,children:s(x,{name:"play"})})]})}var C0=8*2**20,Yh=340,O0=120,M0=100;function Qh({app:t,chat:e,file:n,open:r,failed:o}){let i=W(null),a=to(t,n),[c,u]=g(void 0),d=Ue(c??a),f=Qe(n),m=async E=>{let A=await Fe(t,e,n).catch(N=>{Nn(N)?o(ee(N)):E&&R(ee(N))});A&&(A.type.startsWith("image/")&&await Zt(A)?u(A):o(l("files-cannot-show")))};O(()=>{if(n.size>C0||!i.current)return;let E=new IntersectionObserver(A=>{A.some(({isIntersecting:N})=>N)&&(E.disconnect(),m(!1))});return E.observe(i.current),()=>E.disconnect()},[]);let h=()=>{c?r():f===void 0?m(!0):xt(n)},p=l(c?"files-open-picture":f===void 0?"files-load-picture":"files-cancel-download",{name:n.name}),v=c?p:`${p}, ${Zh(n)}`,{style:b,isFlat:_}=Oc(n);return s("button",{ref:i,type:"button",class:`picture${c?"":" is-preview"}${_?" is-flat":""}`,style:b,"aria-label":v,onClick:h,children:[d!==void 0&&s("img",{src:d,alt:"",draggable:!1}),!c&&s(eo,{file:n,icon:"download"})]})}function Zh(t,e){let n=Qe(t),r=Ze(t.size);return n?l("files-progress",{done:Ze(n),size:r}):[e,r].filter(Boolean).join(" · ")}function eo({file:t,icon:e,note:n}){return s("span",{class:"picture-state",children:[Qe(t)===void 0?s(x,{name:e,size:16}):s("span",{class:"spinner","aria-hidden":"true"}),Zh(t,n)]})}function to(t,e){let[n,r]=g(void 0);return O(()=>{let o=t.iris.files.thumbnail(e);o&&Zt(o).then(i=>i&&r(o))},[]),n}function Oc({width:t=1,height:e=1}){let n=Math.max(O0,Math.round(t*Math.min(1,Yh/Math.max(t,e)))),r=Math.min(Yh,Math.ceil(n*e/t));return{style:{"--width":`${n}px`,"--ratio":`${n} / ${r}`},isFlat:r<M0}}var T0={width:640,height:360};function eg({app:t,chat:e,file:n,save:r,failed:o}){let i=W(null),[a,c]=g(void 0),u=Ue(a),d=Ue(to(t,n)),f=Qe(n)!==void 0,{style:m}=Oc({...T0,...n}),h=()=>{Fe(t,e,n).then(c,p=>(Nn(p)?o:R)(ee(p)))};if(oe(()=>{u!==void 0&&document.activeElement===document.body&&i.current?.focus({preventScroll:!0})},[u]),u!==void 0){let p=()=>o(l("files-cannot-play-video")),v=({currentTarget:b})=>{b.videoWidth===0&&p()};return s("video",{ref:i,class:"picture is-flat",style:m,src:u,poster:d,"aria-label":n.name,controls:!0,autoplay:!0,playsInline:!0,onPlay:({currentTarget:b})=>Ai(b),onLoadedData:v,onError:p})}return wt(n)!=="video"?s(Zr,{file:n,save:r,play:h}):s("button",{type:"button",class:"picture is-poster",style:m,onClick:f?()=>xt(n):h,children:[s("span",{class:"only-heard",children:l(f?"files-cancel-download":"files-play-video",{name:n.name})}),d!==void 0&&s("img",{src:d,alt:"",draggable:!1}),s("span",{class:"poster-sign",children:s(x,{name:f?"close":"play",size:26})}),s(eo,{file:n,icon:"download",note:n.duration_ms?Vn(n.duration_ms):void 0})]})}var I0=/\.(heic|heif|avif|jxl|tiff?|mkv|avi|3gp|wmv)$/i;function Mc({app:t,chat:e,item:n}){let[r,o]=g(""),{file:i}=n;if(!i)return null;let a=()=>{Ln(t,e,n)},c=()=>{e.viewed.value=n.key};return r!==""?s(Zr,{file:i,problem:r,save:a}):Or(i)?s(eg,{app:t,chat:e,file:i,save:a,failed:o},i.id):wt(i)==="picture"?s(Qh,{app:t,chat:e,file:i,open:c,failed:o},i.id):wt(i)==="voice"?s(Ah,{app:t,chat:e,file:i,failed:o},i.id):s(Zr,{file:i,problem:I0.test(i.name)?l("files-format-not-shown"):"",save:a})}function tg({item:t,own:e,tabIndex:n}){let{mark:r,why:o}=R0(t,e),i=t.type==="message"?t.earlier_text:void 0;return s("details",{class:"bubble-doubt",children:[s("summary",{tabIndex:n,children:r}),s("p",{children:o}),i!==void 0&&i!==""&&s(C,{children:[s("p",{children:l("doubt-earlier")}),s("blockquote",{dir:"auto",children:i})]})]})}function R0(t,e){if(t.type==="deleted")return{mark:l("doubt-deletion"),why:l("doubt-why-deleted")};let n=e?l("doubt-why-own"):l("doubt-why",{name:P(t.from)});switch(t.type==="message"?t.doubt:void 0){case"edit":return{mark:l("doubt-edit"),why:n};case"deletion":return{mark:l("doubt-deletion"),why:l("doubt-why-deletion")};case"reaction":return{mark:l("doubt-reaction"),why:l("doubt-why-reaction")};default:return{mark:l("doubt-message"),why:n}}}var N0=450,D0=10,ng=56,L0=72;function rg({press:t,swipe:e}){let n=W(void 0),r=W(void 0),o=W(!1);O(()=>()=>clearTimeout(r.current),[]);let i=a=>{clearTimeout(r.current),n.current=void 0,a.style.removeProperty("--swipe")};return{onPointerDown:({pointerType:a,target:c,currentTarget:u,clientX:d,clientY:f})=>{a==="mouse"||c.closest("dialog, input, video")||(i(u),o.current=!1,n.current={x:d,y:f,isSwipe:!1},r.current=setTimeout(()=>{i(u),o.current=!0,t(d,f)},N0))},onPointerMove:({currentTarget:a,clientX:c,clientY:u})=>{let d=n.current;if(!d)return;let f=c-d.x,m=u-d.y;!d.isSwipe&&Math.hypot(f,m)<D0||(clearTimeout(r.current),d.isSwipe||=e!==void 0&&f>Math.abs(m),d.isSwipe?a.style.setProperty("--swipe",String(Math.max(0,Math.min(f,L0))/ng)):i(a))},onPointerUp:({currentTarget:a,clientX:c})=>{let u=n.current;i(a),u?.isSwipe&&c-u.x>=ng&&e?.()},onPointerCancel:({currentTarget:a})=>i(a),onTouchMove:a=>n.current?.isSwipe&&a.cancelable&&a.preventDefault(),onTouchEnd:a=>o.current&&a.cancelable&&a.preventDefault()}}var j0=/[\u05d0-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/,F0=new RegExp("^(?:\\p{Extended_Pictographic}(?:\\p{Emoji_Modifier}|\\uFE0F|\\u200D\\p{Extended_Pictographic})*){1,3}$","u");function Mi({item:t,me:e,tabIndex:n}){let{text:r,pieces:o}=t;if(F0.test(r.trim())&&!t.reply_to&&!t.file)return s("span",{class:"bubble-emoji",children:r.trim()});let i=a=>a.block?s(Nc,{code:a.text,tabIndex:n}):Rc(a,e);return s("div",{class:og(r),dir:"auto",children:Ic(o,a=>a.map(i))})}function Tc({text:t}){return s("div",{class:og(t),dir:"auto",children:it(t)})}function Ic(t,e){return U0(t.map(B0)).map(n=>n[0]?.quote?s("blockquote",{children:e(n)}):e(n))}function og(t){return j0.test(t)?"bubble-text is-block":"bubble-text"}function B0(t,e,n){let r=n[e-1];return(r?.block||r?.quote&&!t.quote)&&!t.block?{...t,text:t.text.replace(/^\r?\n/,"")}:t}function U0(t){let e=[];for(let n of t){let r=e.at(-1);r&&r[0]?.quote===n.quote?r.push(n):e.push([n])}return e}function Rc(t,e){let{bold:n,italic:r,strike:o,code:i,mention:a,link:c}=t,u=it(t.text),d=i?s("code",{children:u}):u;return c!==void 0&&(d=s("a",{href:c,target:"_blank",rel:"noopener noreferrer",dir:"ltr",children:u})),a!==void 0&&(d=s("bdi",{class:`mention${a===e?" is-me":""}`,title:`@${a}`,children:["@",P(a)]})),t.mentions_all&&(d=s("bdi",{class:"mention is-me",children:u})),o&&(d=s("s",{children:d})),r&&(d=s("em",{children:d})),n?s("strong",{children:d}):d}function Nc({code:t,tabIndex:e}){return s("div",{class:"code-block",children:[s("pre",{dir:"ltr",children:it(t)}),s("button",{type:"button","aria-label":l("message-copy-code"),title:l("message-copy-code"),tabIndex:e,onClick:()=>Jn(t),children:s(x,{name:"copy",size:16})})]})}var sg=12,Dc=10;function ig({app:t,chat:e,item:n,opens:r,closes:o,isFound:i,hasMenu:a,isTabStop:c,isTile:u,openMenu:d}){let[f,m]=g(!1),h=n.from===t.user,p=h?l("message-you"):P(n.from),v=n.type==="message"&&n.forwarded?`${p}, ${l("message-forwarded")}`:p,b=c?0:-1,_=Nt(t,e,n)?()=>e.beginReply(n):void 0,E=(j,S)=>d({key:n.key,x:j,y:S,view:"menu"}),A=(j,S="menu")=>{let{left:y,bottom:I}=j.getBoundingClientRect();d({key:n.key,x:y,y:I,view:S})},N=rg({press:E,swipe:_}),D=j=>{let{key:S,target:y,currentTarget:I,ctrlKey:J,metaKey:te,altKey:$,shiftKey:We}=j;if(y!==I||J||te||$)return;let me=I.querySelector(".bubble")??I;if(S==="Enter"||S==="ContextMenu"||S==="F10"&&We)A(me);else if(S==="r"&&_)_();else if(S==="+"&&_)A(me,"emoji");else if(S==="e"&&zn(t,e,n))e.beginEdit(n);else return;j.preventDefault()},B=j=>{let S=getSelection();S?.isCollapsed===!1&&S.containsNode(j.currentTarget,!0)||j.target.closest("a, dialog, video")||(j.preventDefault(),E(j.clientX,j.clientY))},F={"is-own":h,opens:r,closes:o,"is-found":i,"has-menu":a,"is-waiting":n.sending,"is-deleted":n.type==="deleted"},T=Object.entries(F).flatMap(([j,S])=>S?j:[]);return s("article",{class:["message",...T].join(" "),"data-key":n.key,"data-seq":n.seq,tabIndex:b,"aria-label":l("message-label",{author:v,text:le(n,t.user),time:Kn(n.sent_at)}),onKeyDown:D,onContextMenu:B,onPointerEnter:({pointerType:j})=>m(j==="mouse"),onPointerLeave:()=>m(!1),...N,children:[s("div",{class:"bubble",children:[e.isGroup&&!h&&r&&!u&&s(jc,{user:n.from}),n.doubtful&&s(tg,{item:n,own:h,tabIndex:b}),u&&n.type==="message"?s(Mc,{app:t,chat:e,item:n}):s(W0,{app:t,chat:e,item:n,tabIndex:b}),s(K0,{chat:e,item:n,own:h}),n.type==="message"&&s("span",{class:"message-actions",children:[f&&_&&s(Lc,{icon:"smile",label:l("menu-react"),act:j=>A(j,"reactions")}),f&&_&&s(Lc,{icon:"reply",label:l("menu-reply"),act:_}),s(Lc,{icon:"more",label:l("menu-open"),act:A})]})]}),n.type==="message"&&n.reactions.length>0&&s(H0,{app:t,chat:e,item:n,tabIndex:b})]})}function jc({user:t}){return s("span",{class:`bubble-name ink-${rn(t)}`,children:[P(t),s(bi,{user:t})]})}function W0({app:t,chat:e,item:n,tabIndex:r}){return n.type==="deleted"?s("span",{class:"bubble-deleted",children:[s(x,{name:"block",size:15})," ",le(n,t.user)]}):n.type!=="message"?s("span",{class:"bubble-other",children:le(n,t.user)}):s(C,{children:[n.forwarded&&s("span",{class:"bubble-forwarded",children:[s(x,{name:"forward",size:13})," ",l("message-forwarded")]}),n.reply_to&&s(q0,{quote:n.reply_to,chat:e,me:t.user,tabIndex:r}),n.file&&s(Mc,{app:t,chat:e,item:n}),(n.text!==""||!n.file)&&s(Mi,{item:n,me:t.user,tabIndex:r})]})}function K0({chat:t,item:e,own:n}){let r=e.expires_at===void 0?void 0:l("message-expires",{time:ge(e.expires_at)}),o=n&&e.type!=="deleted"?ws(t,e):void 0;return s("span",{class:"bubble-meta",children:[e.type==="message"&&e.edited&&s("span",{class:"bubble-edited",children:l("message-edited")}),r&&s("span",{class:"bubble-timer",role:"img","aria-label":r,title:r,children:s(x,{name:"timer",size:13})}),e.sending==="queued"&&s("span",{"aria-hidden":"true",children:l("ticks-queued")}),o==="undelivered"&&!t.isGroup&&s("span",{"aria-hidden":"true",children:l("ticks-undelivered")}),s("time",{title:ge(e.sent_at),children:Kn(e.sent_at)}),o&&s(Mt,{state:o})]})}function Lc({icon:t,label:e,act:n}){return s("button",{type:"button",tabIndex:-1,"aria-label":e,title:e,onClick:r=>n(r.currentTarget),children:s(x,{name:t,size:18})})}function q0({quote:t,chat:e,me:n,tabIndex:r}){let{from:o,id:i,key:a,state:c,edited:u}=t,d=a??(i===void 0?void 0:{from:o,id:i}),f=({detail:m})=>{d!==void 0&&e.timeline.go({to:"item",item:d,takesFocus:m===0})};return s("button",{type:"button",class:`quote ink-${rn(o)}${c==="shown"?"":" is-gone"}`,tabIndex:r,title:l("quote-jump"),onClick:f,children:[s("span",{class:"quote-name",children:[o===n?l("message-you"):P(o),u&&s("small",{children:[" · ",l("message-edited")]})]}),s("span",{class:"quote-text",dir:"auto",children:e.folds(o)?l("blocks-folded"):Jf(t)})]})}function H0({app:t,chat:e,item:n,tabIndex:r}){let o=Nt(t,e,n),i=n.reactions.map(({emoji:c,users:u})=>({emoji:c,users:u.filter(d=>!e.folds(d))})).filter(({users:c})=>c.length>0),a=i.length-sg;return s("div",{class:"reactions",children:[i.slice(0,sg).map(({emoji:c,users:u})=>{let d=l("reaction-by",{emoji:c,names:$0(u,t.user)});return s("button",{type:"button",class:"reaction",tabIndex:r,"aria-pressed":u.includes(t.user),"aria-disabled":!o,"aria-label":d,title:d,onClick:()=>o&&void ki(t,e,n,c),children:[s("bdi",{children:c}),u.length>1&&u.length]},c)}),a>0&&s("span",{class:"reaction",children:["+",a]})]})}function $0(t,e){let n=t.slice(0,Dc).map(r=>r===e?l("message-you"):P(r));return t.length>Dc&&n.push(l("reaction-others",{count:t.length-Dc})),new Intl.ListFormat(pe()).format(n)}function ag({app:t,chat:e,first:n,opens:r,children:o}){let i=n.from===t.user;return s("div",{class:`album${i?" is-own":""}${r?" opens":""}`,children:[e.isGroup&&!i&&r&&s(jc,{user:n.from}),s("div",{class:"album-tiles",children:o}),n.text!==""&&s("div",{class:"album-caption",children:s(Mi,{item:n,me:t.user,tabIndex:-1})})]})}function lg({app:t,user:e,close:n}){let r=P(e),o=()=>ln(t,e,!0).then(()=>R(l("chat-blocked",{name:r})));return s(Ce,{title:l("panels-block",{name:r}),text:l("blocks-effect",{name:r}),verb:l("blocks-verb"),work:o,close:n})}function cg({app:t}){let e=[...St.value].sort((n,r)=>P(n).localeCompare(P(r)));return e.length===0?null:s("section",{"aria-label":l("blocks-list"),children:[s("h3",{children:l("blocks-list")}),s("ul",{class:"member-list",children:e.map(n=>s("li",{class:"member",children:[s(ne,{name:P(n),size:"s"}),s("span",{class:"member-name",children:s(ve,{user:n})}),s("button",{type:"button",class:"link","aria-label":l("panels-unblock",{name:P(n)}),onClick:()=>{t.run(()=>ln(t,n,!1))},children:l("chat-unblock")})]},n))})]})}function ug({chat:t,item:e,opens:n}){if(!n)return s("div",{"data-key":e.key,"data-seq":e.seq});let r=()=>{t.unfolded.value=new Set(t.unfolded.value).add(e.from)};return s("details",{class:"change folded","data-key":e.key,"data-seq":e.seq,children:[s("summary",{children:[s(x,{name:"block",size:14})," ",l("blocks-folded")]}),l("chat-blocked",{name:P(e.from)})," ",s("button",{type:"button",class:"link",onClick:r,children:l("blocks-unfold")})]})}function dg({app:t,openFirst:e}){let n=o=>{t.filter.value=o},r=o=>{o.key!=="Enter"||t.filter.value.trim()===""||(o.preventDefault(),e())};return s("label",{class:"search",children:[s(x,{name:"search",size:17}),s("input",{type:"search",placeholder:l("list-search"),"aria-label":l("list-search-label"),autocomplete:"off",spellcheck:!1,value:t.filter.value,onInput:o=>n(o.currentTarget.value),onKeyDown:r})]})}function fg({app:t,narrowing:e,narrow:n}){let r=[...t.chats.value.values()],o=[!1,!0].flatMap(a=>Fn(r,{filter:"",archived:a})),i=en(r).filter(a=>a!==t.user).sort((a,c)=>P(a).localeCompare(P(c)));return s("div",{class:"search-filters",children:[s("select",{class:"field field-small","aria-label":l("search-from"),value:e.from??"",onChange:({currentTarget:a})=>n({...e,from:a.value||void 0}),children:[s("option",{value:"",children:l("search-from-anybody")}),s("option",{value:t.user,children:l("search-from-you")}),i.map(a=>s("option",{value:a,children:P(a)},a))]}),s("select",{class:"field field-small","aria-label":l("search-in"),value:e.chat?.key??"",onChange:({currentTarget:a})=>n({...e,chat:t.chats.value.get(a.value)}),children:[s("option",{value:"",children:l("search-in-all")}),o.map(a=>s("option",{value:a.key,children:a.name.value},a.key))]})]})}function Ti(t,e){let{matches:n}=cn(t,[]);return n.filter(r=>!En(r)&&!e.some(({key:o})=>o===et(r)))}function mg({users:t,open:e}){return t.length===0?null:s("section",{class:"hits","aria-label":l("search-colleagues"),children:[s("h3",{children:l("search-colleagues")}),s("ul",{children:t.map(n=>s("li",{children:s("button",{type:"button",class:"hit is-person",onClick:()=>e(n),children:[s(ne,{name:P(n),size:"s"}),s(ve,{user:n})]})},n))})]})}var X0=50;function Ii(t){let[e,n]=g(""),r=Fn(t.chats.value.values(),{filter:e,archived:!1}),o=Ti(e,r),i=[...r.filter(c=>c.isWritable).map(({key:c,name:u,isGroup:d})=>({key:c,name:u.value,isGroup:d})),...o.map(c=>({key:et(c),name:P(c),isGroup:!1}))];return{field:s("input",{class:"field",type:"search",autofocus:!0,placeholder:l("forward-search"),"aria-label":l("forward-search"),value:e,onInput:c=>n(c.currentTarget.value)}),matching:i.slice(0,X0)}}function pg({app:t,from:e,item:n,close:r}){let{field:o,matching:i}=Ii(t),[a,c]=g([]),u=q(),d=[...new Map([...i,...a].map(h=>[h.key,h])).values()],f=W(void 0);oe(()=>()=>f.current?.abort(),[]);let m=async()=>{f.current=new AbortController;let{signal:h}=f.current;try{await yh(t,e,n,a.map(({key:p})=>t.chatOf(p)),h)}catch(p){if(h.aborted)return;throw p}finally{f.current=void 0}r(),R(l("forward-done",{names:a.map(({name:p})=>p).join(", ")}))};return s(Y,{title:l("forward-title"),close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:le(n,t.user)}),o,s(z,{attempts:u,submit:m,class:"forward",children:[s("div",{class:"pick-list",children:[d.map(h=>s("label",{class:"pick",children:[s(ne,{name:h.name,size:"s",group:h.isGroup}),s("span",{children:h.name}),s("input",{type:"checkbox",checked:a.some(({key:p})=>p===h.key),onChange:p=>c(p.currentTarget.checked?[...a,h]:a.filter(({key:v})=>v!==h.key))})]},h.key)),d.length===0&&s("p",{class:"hint",children:l("forward-no-chat")})]}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",disabled:a.length===0,children:l("menu-forward")})})]})]})}var z0=200;function hg({app:t,chat:e,item:n,close:r}){let o=[...new Set(n.reactions.flatMap(({users:a})=>a))],i=a=>n.reactions.flatMap(({emoji:c,users:u})=>u.includes(a)?c:[]).join(" ");return s(Y,{title:l("info-title"),close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:le(n,t.user)}),s(Ri,{title:l("menu-reactions"),users:o,note:i}),e.isGroup&&n.from===t.user&&n.seq!==void 0&&s(J0,{app:t,chat:e,seq:n.seq})]})}function J0({app:t,chat:e,seq:n}){let[r,o]=g(),i=t.state.value.status==="connecting";if(O(()=>{i||t.iris.receipts(e.target,n).then(o,m=>o(ee(m)))},[t,e,n,i]),typeof r!="object")return s("p",{class:"hint",role:"status",children:r??(i?l("info-offline"):l("info-loading"))});let a=vl(e,n).filter(m=>m!==t.user),c=r.by.filter(({user:m})=>!a.includes(m)),u=r.by.filter(m=>m.read>=n&&a.includes(m.user)),d=c.filter(m=>m.read>=n).map(({user:m})=>m),f=c.filter(m=>m.read<n&&m.delivered>=n).map(({user:m})=>m);return s(C,{children:[s(Ri,{title:l("info-read-by"),users:d}),s(Ri,{title:l("info-delivered-to"),users:f}),s(Ri,{title:l("ticks-undelivered"),users:a}),s("p",{class:"hint",role:"status",children:l("info-counts",{read:r.read-u.length,members:r.members})})]})}function Ri({title:t,users:e,note:n}){return e.length===0?null:s("section",{class:"people","aria-label":t,children:[s("h3",{children:t}),s("ul",{children:e.slice(0,z0).map(r=>s("li",{class:"member",children:[s(ne,{name:P(r),size:"s"}),s("span",{class:"member-name",children:P(r)}),n&&s("bdi",{class:"people-note",children:n(r)})]},r))})]})}var G0=2e3;function gg(t){return P(t)===t?t:`${P(t)} (${t})`}async function V0(t,e){return t.keys.isOn?(await Promise.all(e.map(r=>t.iris.encryption.conversation({with:r})))).every(r=>r.encrypted_from!==null||!r.allows_plain):!1}function yg({app:t,chat:e,item:n,close:r}){let o=q(),[i,a]=g(void 0),[c,u]=g(!0),[d,f]=g(""),[m,h]=g(!1),[p]=g(n.file?`[${n.file.name}] ${n.text}`:n.text),v=async()=>{let A=await t.iris.reportRecipients(n.from);u(await V0(t,A)),a(A)};O(()=>{v().catch(A=>f(ee(A)))},[]);let b=A=>l(c?"report-goes-to":"report-goes-to-plain",{names:A.map(gg).join(", ")}),_=[gg(n.from),e.isGroup?e.name.value:l("report-direct"),ge(n.sent_at)].join(`
`),E=async A=>{m&&await ln(t,n.from,!0);let N=Qa({heading:l("report-heading"),origin:_,text:p,comment:A});for(let D of i??[])await t.iris.send({to:D,text:N});r(),R(l("report-sent"))};return s(Y,{title:l("report-title"),close:r,children:s(z,{attempts:o,submit:A=>E(A("comment")),children:[s("p",{class:"report-copy",dir:"auto",tabIndex:0,children:[s("small",{children:_}),p]}),s("p",{role:"status",children:i&&(i.length>0?b(i):l("report-nobody"))}),d!==""&&s(fe,{text:d}),s("label",{children:[l("report-comment"),s("textarea",{class:"field",name:"comment",rows:2,maxLength:G0,dir:"auto"})]}),!je(n.from)&&s(Z,{label:l("panels-block",{name:P(n.from)}),on:m,set:h}),s("div",{class:"dialog-buttons",children:[s(sn,{attempts:o,close:r}),s("button",{type:"submit",class:"button",disabled:!i?.length,children:l("report-send")})]})]})})}var no=8,Y0={ArrowDown:1,ArrowRight:1,ArrowUp:-1,ArrowLeft:-1};function vg({app:t,chat:e,item:n,request:r,close:o}){let[i,a]=g(r.view),c=W(null);Rt(o);let u=m=>{if(m!=="emoji"&&c.current?.close(),typeof m=="string"){a(m);return}o(),m()},d=m=>u(()=>{ki(t,e,n,m)});if(i==="forward")return s(pg,{app:t,from:e,item:n,close:o});if(i==="info")return s(hg,{app:t,chat:e,item:n,close:o});if(i==="block")return s(lg,{app:t,user:n.from,close:o});if(i==="report")return s(yg,{app:t,chat:e,item:n,close:o});if(i==="delete"){let m=n.from===t.user?l("delete-own"):l("delete-as-admin",{name:P(n.from)}),h=()=>t.iris.delete(e.with,n).then(()=>Pe(l("message-deleted-by-you")));return s(Ce,{title:l("delete-title"),text:m,verb:l("menu-delete"),work:h,close:o})}let f=kc(n,t.user);return s(eS,{dialog:c,at:r,view:i,close:o,children:[s("p",{class:"dialog-subject",dir:"auto",children:le(n,t.user)}),i==="emoji"?s(xi,{app:t,pick:d}):s("div",{role:"menu","aria-label":l("menu-open"),onKeyDown:Z0,children:[Nt(t,e,n)&&s("div",{class:"menu-quick",children:[_h.map(m=>s("button",{type:"button",role:"menuitemcheckbox","aria-checked":f.includes(m),onClick:()=>d(m),children:m},m)),s("button",{type:"button",role:"menuitem","aria-label":l("menu-all-emoji"),title:l("menu-all-emoji"),onClick:()=>u("emoji"),children:s(x,{name:"plus"})})]}),i==="menu"&&Q0(t,e,n).map(({icon:m,label:h,leadsTo:p})=>s("button",{type:"button",role:"menuitem",class:`menu-entry${p==="delete"?" is-danger":""}`,onClick:()=>u(p),children:[s(x,{name:m,size:18})," ",h]},m))]})]})}function Q0(t,e,n){let r=e.isGroup&&n.from===t.user&&n.seq!==void 0;return[Nt(t,e,n)&&{icon:"reply",label:l("menu-reply"),leadsTo:()=>e.beginReply(n)},zn(t,e,n)&&{icon:"compose",label:l("menu-edit"),leadsTo:()=>e.beginEdit(n)},n.text!==""&&{icon:"copy",label:l("menu-copy"),leadsTo:()=>Jn(n.text)},n.file!==void 0&&{icon:"download",label:l("menu-save"),leadsTo:()=>{Ln(t,e,n)}},{icon:"forward",label:l("menu-forward"),leadsTo:"forward"},(r||n.reactions.length>0)&&{icon:"info",label:r?l("menu-readers"):l("menu-reactions"),leadsTo:"info"},e.isGroup&&n.from!==t.user&&!je(n.from)&&{icon:"block",label:l("panels-block",{name:P(n.from)}),leadsTo:"block"},t.keys.isOn&&n.from!==t.user&&{icon:"alert",label:l("report-menu"),leadsTo:"report"},hh(t,e,n)&&{icon:"trash",label:l("menu-delete"),leadsTo:"delete"}].filter(i=>i!==!1)}function Z0(t){let e=[...t.currentTarget.querySelectorAll("button")],n=Y0[t.key],r={Home:0,End:-1}[t.key],o=n===void 0?r:(e.indexOf(t.target)+n)%e.length;o!==void 0&&(t.preventDefault(),e.at(o)?.focus())}function eS({dialog:t,at:e,view:n,close:r,children:o}){oe(()=>{let a=t.current;if(!a)return;a.open||a.showModal(),a.querySelector(".menu-entry")?.focus();let c=e.y+a.offsetHeight+no>innerHeight?e.y-a.offsetHeight:e.y;a.style.setProperty("--left",`${Math.max(no,Math.min(e.x,innerWidth-a.offsetWidth-no))}px`),a.style.setProperty("--top",`${Math.max(no,Math.min(c,innerHeight-a.offsetHeight-no))}px`)},[t,e,n]);let i=a=>{a.preventDefault(),t.current?.close(),r()};return s("dialog",{ref:t,class:"menu","aria-label":l("menu-open"),onCancel:i,onKeyDown:a=>a.key==="Escape"&&a.stopPropagation(),onClick:a=>a.target===t.current&&i(a),onContextMenu:a=>a.preventDefault(),children:s("div",{class:"menu-body",children:o})})}function bg(t,e){let n=(o,i)=>i.split(".").reduce((a,c)=>a[c],o);class r extends mt{shouldComponentUpdate(i){return e.some(a=>n(this.props,a)!==n(i,a))}render(){return vo(t,this.props)}}return r}var tS=14,nS=20,Ni=80,rS=/:\/\/|[.\u2024\u3002\uff0e\uff61]/u;function wg(t){if(t.flatMap(({blocks:o})=>o).reduce((o,i)=>o+Fc(i),0)<=nS)return;let n=tS,r=o=>{if(n<=0)return[];let i=Fc(o)<=n?o:{...o,pieces:sS(o.pieces,Math.ceil(n))};return n-=Fc(o),[i]};return t.map(o=>({...o,blocks:o.blocks.flatMap(r)})).filter(({blocks:o})=>o.length>0)}function _g(t){let e=[];for(let{link:n,...r}of t){let o=e.at(-1);n!==void 0&&o?.link===n?o.pieces.push(r):e.push({pieces:[r],...n!==void 0&&{link:n}})}return e}function kg(){let t;return(e,n)=>{let r=oS(e),o=Cn(n),i=[o,`https://${o}`,`mailto:${o}`].includes(e)&&o.toLowerCase().replace(/^https?:\/\//,"").split(/[/?#]/)[0]===r,a=r===t&&!rS.test(o);return t=r,i||a||e.startsWith("tel:")&&o.replace(/[^\d+]/g,"")===r?void 0:r}}function oS(t){try{let{host:e,pathname:n}=new URL(t);return e||n}catch{return t}}function Fc({type:t,name:e,pieces:n}){let r=Cn(n).split(`
`).reduce((o,i)=>o+Math.max(1,Math.ceil(i.length/Ni)),e?1:0);return t==="field"?r/2:r}function sS(t,e){let n=[],r=e*Ni,o=0;for(let i of t){let a="";for(let c of i.text){let u=c===`
`?Ni-o%Ni:1;if(o+=u,r-=u,r<=0)return[...n,{...i,text:c===`
`?a:`${a}…`}];a+=c}n.push(i)}return n}function Pg({app:t,chat:e,item:n}){let[r,o]=g(!1),i=()=>t.iris.delete(e.with,n).then(()=>Pe(l("message-deleted-by-you")));return s("div",{class:"webhook-notice","data-key":n.key,"data-seq":n.seq,children:[s("span",{class:"webhook-label",children:[s(x,{name:"unlocked",size:13})," ",s("bdi",{children:G(n.webhook)})," · ",l("webhook-label")]}),s(aS,{structure:n.structure??iS(n)}),s("span",{class:"bubble-meta",title:ge(n.sent_at),children:Kn(n.sent_at)}),e.isAdmin&&an(t,e)&&s(H,{icon:"trash",label:l("webhook-delete-notice"),onClick:()=>o(!0)}),r&&s(Ce,{title:l("delete-title"),text:l("delete-as-admin",{name:G(n.webhook)}),verb:l("menu-delete"),work:i,close:()=>o(!1)})]})}function iS({text:t,linked_text:e}){return{sections:[{blocks:[{type:"text",pieces:e??[{text:t}]}]}]}}function aS({structure:t}){let[e,n]=g(!1),r=wg(t.sections),o=kg(),i=gl(t),a=yl(t);return s("div",{class:"notice-content",children:[i&&s("p",{class:"notice-heading",children:i}),(e||!r?t.sections:r).map(c=>lS(c,o)),r&&s("button",{type:"button",class:"link notice-more","aria-expanded":e,onClick:()=>n(!e),children:e?l("webhook-show-less"):l("webhook-show-all")}),a&&s("p",{class:"notice-cut",children:a})]})}function lS({attachment:t,colour:e,blocks:n},r){return s("div",{class:`notice-section${t?" is-attachment":""}`,style:e===void 0?void 0:{borderColor:e},children:n.map(o=>cS(o,r))})}function cS({type:t,name:e,pieces:n},r){return t==="divider"?s("hr",{}):s("div",{class:`bubble-text is-block notice-${t.replace("_","-")}`,dir:"auto",children:[e&&s("div",{class:"notice-field-name",children:Sg(e,r)}),Ic(n,o=>Sg(o,r))]})}function Sg(t,e){return _g(t).map(({pieces:n,link:r})=>{let o=n.map(a=>a.block?s(Nc,{code:a.text,tabIndex:0}):Rc(a,""));if(r===void 0)return o;let i=e(r,n);return s("a",{href:r,title:r,target:"_blank",rel:"noopener noreferrer",children:[s("bdi",{children:o}),i!==void 0&&s(C,{children:[" ",s("bdi",{class:"notice-host",dir:"ltr",children:i})]})]})})}var uS=5*6e4;function Eg(t,e,n){let r=t[e],o=t[e+1],i=t.slice(0,e).findLast(({type:u})=>u!=="lost"),a=r!==void 0&&r.type!=="lost"&&(!i||nn(i.sent_at)!==nn(r.sent_at)),c=r===n;return{day:a,unread:c,opens:c||!xg(t[e-1],r),closes:o===n||!xg(r,o)}}function xg(t,e){return!t||!e||_t(t)||_t(e)?!1:t.from===e.from&&e.sent_at-t.sent_at<uS&&nn(t.sent_at)===nn(e.sent_at)}function Bc({app:t,chat:e,lines:n=[]}){let[r,o]=g(!1),i=async a=>{o(!0),await t.run(()=>t.iris.encryption.agree(e.with,a)),o(!1)};return s(C,{children:n.map(({text:a,isAlarm:c,button:u,agreesTo:d})=>s("div",{class:`change about-keys${c?" is-alarm":""}`,children:[a," ",u&&s("button",{type:"button",class:"link",disabled:r,onClick:()=>{d===void 0?t.panel.value="encryption":i(d)},children:u})]}))})}function Uc({app:t,chat:e,item:n,day:r,unread:o,lines:i}){return s(C,{children:[r&&s("div",{class:"day",role:"separator",children:s("span",{children:Lp(n.sent_at)})}),i&&s(Bc,{app:t,chat:e,lines:i}),o&&s("div",{class:"unread-line",role:"separator",children:s("span",{children:l("chat-unread-line")})})]})}var Ag=bg(function({day:e,unread:n,lines:r,...o}){let{app:i,chat:a,item:c}=o;return s(C,{children:[!o.isTile&&s(Uc,{app:i,chat:a,item:c,day:e,unread:n,lines:r}),c.type==="notice"?s(Pg,{app:i,chat:a,item:c}):_t(c)?s("div",{class:"change","data-key":c.key,"data-seq":c.seq,title:c.type==="lost"?void 0:ge(c.sent_at),children:[c.type==="timer"&&s(x,{name:"timer",size:14}),le(c,i.user)]}):a.folds(c.from)&&!o.isFound?s(ug,{chat:a,item:c,opens:o.opens}):s(ig,{...o})]})},["item","opens","closes","day","unread","lines","isFound","hasMenu","isTabStop","isTile"]);function Cg({app:t,outgoing:e,refusal:n}){let{number:r,file:o}=e,i=[o&&pl(o),e.text].filter(Boolean).join(" · ");return s("div",{class:"message is-own is-waiting is-failed opens closes",children:[s("div",{class:"bubble",children:[s(Tc,{text:i}),s("span",{class:"bubble-meta",children:s(Mt,{state:"failed"})})]}),s("div",{class:"failure",role:"alert",children:[s("span",{children:l("message-not-sent",{reason:be(n.name)})}),s("button",{type:"button",class:"link",onClick:()=>{t.resend(r)},children:[s(x,{name:"retry",size:14})," ",l("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.discard(r)},children:[s(x,{name:"trash",size:14})," ",l("message-discard")]})]})]})}function Og({app:t,message:e}){let{outbox_number:n,text:r,sent_at:o}=e;return s("div",{class:"message is-own is-failed opens closes",children:[s("div",{class:"bubble",children:[r?s(Tc,{text:r}):s("span",{class:"bubble-other",children:l("message-yours-of",{time:ge(o)})}),s("span",{class:"bubble-meta",children:[s("time",{title:ge(o),children:Be(o)}),s(Mt,{state:"failed"})]})]}),s("div",{class:"failure",role:"status",children:[s("span",{children:l("message-lost-by-restore")}),r!==void 0&&s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.sendAgain(n))},children:[s(x,{name:"retry",size:14})," ",l("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.discardLost(n))},children:[s(x,{name:"trash",size:14})," ",l("message-discard")]})]})]})}var Mg=900,Tg=40;function Ng(t,e,n){let r=W(null),[o,i]=g(!0),[a,c]=g(),u=W(0),{timeline:d}=e,{has_older:f,has_newer:m,fetching:h,loading:p}=d.state.value,v=d.move.value,b=h&&t.state.value.status!=="connecting",_=yt.value&&!mS(t),E=r.current?dS(r.current):[],A=r.current!==null&&r.current.scrollTop<u.current&&Rg(r.current)>=Tg,N=(T,j)=>{if(j.to==="item"){let y=Lg(T,d.find(j.item)?.key);return!y&&b?!1:(y||R(h?l("chat-jump-offline"):l("chat-jump-gone")),y?.scrollIntoView({block:"center"}),j.takesFocus&&y?.focus({preventScroll:!0}),c(y?.dataset.key),!0)}if(j.to==="unread"&&!n&&b)return!1;let S=j.to==="unread"?T.querySelector(".unread-line"):null;return T.scrollTop=S?T.scrollTop+Wc(T,S)-T.clientHeight/4:T.scrollHeight,c(void 0),!0},D=()=>{let T=r.current;if(!T||p||d.move.peek())return;_&&pS(t,e,T);let j=Rg(T),S=!m&&j<Tg;i(S);let y=f&&T.scrollTop<Mg&&_i(e,t.user)===0||m&&j<Mg;if(S){d.followEnd();return}let I=Ig(T);(y||d.followsEnd||d.isFarFromMiddle(I))&&d.holdAt(I)};oe(()=>{let T=r.current;!T||p||(v?.isRead&&N(T,v)?d.arrived():o&&!m&&!A?T.scrollTop=T.scrollHeight:fS(T,E),u.current=T.scrollTop,D())});let B=W(o);return B.current=o,oe(()=>{let T=r.current;if(!T)return;let j=new ResizeObserver(()=>{B.current&&T.scrollTop>=u.current&&(T.scrollTop=T.scrollHeight)});for(let S of[T,...T.children])j.observe(S);return()=>j.disconnect()},[]),{scroller:r,isAtEnd:o,found:v?void 0:a,onScroll:D,onGesture:()=>{!v?.isRead||!r.current||(d.arrived(),d.holdAt(Ig(r.current)))}}}function Dg(t){let e=t.getBoundingClientRect();return[...t.querySelectorAll("[data-key]")].filter(n=>{let{top:r,bottom:o}=n.getBoundingClientRect();return o>=e.top&&r<=e.bottom})}function dS(t){return Dg(t).map(e=>({key:e.dataset.key??"",top:Wc(t,e)}))}function fS(t,e){for(let{key:n,top:r}of e){let o=Lg(t,n);if(!o)continue;let i=Wc(t,o)-r;Math.abs(i)>=1&&(t.scrollTop+=i);return}}function Ig(t){let e=Dg(t);return e[e.length>>1]?.dataset.key}function Lg(t,e){return e===void 0?null:t.querySelector(`[data-key="${CSS.escape(e)}"]`)}function Wc(t,e){return e.getBoundingClientRect().top-t.getBoundingClientRect().top}function Rg(t){return t.scrollHeight-t.scrollTop-t.clientHeight}function mS(t){return t.dialog.value!=="none"||t.panel.value!=="none"&&matchMedia("(max-width: 720px)").matches}function pS(t,e,n){let{items:r,has_newer:o,last_seq:i}=e.timeline.state.value,a=r.findLast(({seq:h})=>h!==void 0)?.seq??0;if(e.unread===0&&a<=e.read.value)return;let c=n.getBoundingClientRect().bottom,u=[...n.querySelectorAll("[data-seq]")].findLast(h=>h.getBoundingClientRect().bottom<=c+8),d=Number(u?.dataset.seq??0),f=!o&&d===a?Math.max(d,i):d,m=r.find(h=>h.type==="unreadable"&&h.unreadable==="waiting"&&(h.seq??0)>e.read.value);t.readUpTo(e,Math.min(f,(m?.seq??1/0)-1))}function jg({app:t}){let e=t.onlyUnread.value;return s("button",{type:"button",class:"unread-filter","aria-pressed":e,onClick:()=>{t.onlyUnread.value=!e},children:l("list-only-unread")})}function Fg({app:t}){let e=t.list.value.filter(n=>n.isUnread);return s("p",{class:"unread-summary",children:[s("span",{role:"status",children:l("list-unread-chats",{count:e.length})}),s("button",{type:"button",class:"link","aria-disabled":e.length===0,onClick:()=>{qm(t,e)},children:l("list-mark-all-read")})]})}function Bg({app:t,chat:e}){let[n,r]=g([]),{fetching:o}=e.timeline.state.value,i=e.mentionedAt.value;O(()=>{e.unread>0&&!o&&Bn(t.iris,e).then(r,()=>{})},[t,e,o,i]);let a=n.filter(({seq:d=0})=>d>e.read.value),[c]=a;if(!c)return null;let u=()=>e.timeline.go({to:"item",item:c.key,takesFocus:a.length===1});return s(C,{children:[s("span",{class:"badge",children:a.length>99?"99+":a.length}),s(H,{icon:"at",class:"to-mention",label:l("chat-to-mention"),onClick:u})]})}var Di=class{#e;#t;constructor(e,n){this.#e=e,this.#t=n}get whole(){return this.within({x:0,y:0,scale:0})}get first(){let{width:e,height:n}=this.#e;return n>=3*e?this.within({x:0,y:0,scale:this.#n}):this.whole}get middle(){return{x:this.#t.width/2,y:this.#t.height/2}}isWhole({scale:e}){return e<=this.whole.scale}isNarrow({scale:e}){return e*this.#e.width<=this.#t.width+1}scaled(e,n,r){let{scale:o}=this.within({...e,scale:e.scale*n}),i=o/e.scale;return this.within({scale:o,x:r.x-(r.x-e.x)*i,y:r.y-(r.y-e.y)*i})}toggled(e,n){return this.isWhole(e)?this.scaled(e,Math.max(2.5,this.#n/e.scale),n):this.whole}moved(e,{x:n,y:r}){return this.within({...e,x:e.x+n,y:e.y+r})}within({x:e,y:n,scale:r}){let{width:o,height:i}=this.#e,a=Math.min(4,Math.max(r,Math.min(this.#n,this.#t.height/i))),c=(u,d)=>d>=0?d/2:Math.min(0,Math.max(d,u));return{scale:a,x:c(e,this.#t.width-a*o),y:c(n,this.#t.height-a*i)}}get#n(){return Math.min(1,this.#t.width/this.#e.width)}};var hS=8,Ug=60,gS=350,yS=300,vS=70;function qg({zoom:t,view:e,change:n,step:r,close:o}){let i=W(new Map).current,a=W(void 0),c=W(Number.NEGATIVE_INFINITY),u=(d,f,m)=>{let{x:h,y:p}=Wg(d,f);Math.hypot(h,p)<hS?(m-c.current>gS&&n(v=>t.toggled(v,d)),c.current=m):Math.abs(h)>Math.max(Ug,Math.abs(p))&&t.isNarrow(e)?r(-Math.sign(h)):p>2*Ug&&t.isWhole(e)&&o()};return{onPointerDown:d=>{d.button===0&&(d.currentTarget.setPointerCapture(d.pointerId),i.set(d.pointerId,ro(d)),a.current=i.size===1?ro(d):void 0)},onPointerMove:d=>{let f=i.get(d.pointerId);if(!f)return;let m=ro(d),h=[...i.values()].find(p=>p!==f);i.set(d.pointerId,m),n(h?p=>t.scaled(p,Kg(m,h)/Kg(f,h),h):p=>t.moved(p,Wg(m,f)))},onPointerUp:d=>{i.delete(d.pointerId)&&a.current&&u(ro(d),a.current,d.timeStamp)},onPointerCancel:({pointerId:d})=>{i.delete(d)},onWheel:d=>{let{deltaX:f,deltaY:m,ctrlKey:h}=d,p=ro(d);d.preventDefault(),!h&&!t.isWhole(e)?n(v=>t.moved(v,{x:-f,y:-m})):n(v=>t.scaled(v,2**Math.max(-1,Math.min(1,-m/(h?vS:yS))),p))}}}function ro({clientX:t,clientY:e,currentTarget:n}){let{left:r,top:o}=n.getBoundingClientRect();return{x:t-r,y:e-o}}function Wg(t,e){return{x:t.x-e.x,y:t.y-e.y}}function Kg(t,e){return Math.max(1,Math.hypot(t.x-e.x,t.y-e.y))}var Li=1.5,Hg=120;function $g({app:t,chat:e}){let n=e.viewed.value,r=e.timeline.items.filter(Qr).filter(i=>i.key===n||!e.folds(i.from)),o=r.find(i=>i.key===n);return o?s(bS,{app:t,chat:e,item:o,pictures:r}):null}function bS({app:t,chat:e,item:n,pictures:r}){let o=W(null),i=W(null),[a,c]=g({width:1,height:1}),[u,d]=g(),[f,m]=g(),h=()=>{e.viewed.value=void 0},p=()=>o.current?.close();Rt(p),oe(()=>{o.current?.showModal();let y=new ResizeObserver(([I])=>I&&c({width:I.contentRect.width,height:I.contentRect.height}));return i.current&&y.observe(i.current),()=>y.disconnect()},[]);let{key:v,file:b}=n,_=f?.key===v?f.size:{width:b.width??1,height:b.height??1},E=new Di(_,a),A=y=>y?.key===v?E.within(y.view):E.first,N=r.indexOf(n),D={zoom:E,view:A(u),change:y=>d(I=>({key:v,view:y(A(I))})),step:y=>{e.viewed.value=r[N+y]?.key??v},close:p},{x:B,y:F,scale:T}=D.view,j={width:`${_.width*T}px`,height:`${_.height*T}px`,transform:`translate(${B}px, ${F}px)`},S=qg(D);return s("dialog",{ref:o,class:"viewer","aria-label":b.name,onClose:h,onKeyDown:y=>SS(y,D),children:[s("header",{class:"viewer-bar",children:[s(H,{icon:"close",label:l("parts-close"),onClick:p}),s(_S,{item:n,me:t.user,position:l("search-position",{at:N+1,count:r.length})}),s(H,{icon:"minus",label:l("viewer-zoom-out"),onClick:()=>ji(D,1/Li)}),s(H,{icon:"plus",label:l("viewer-zoom-in"),onClick:()=>ji(D,Li)}),s(H,{icon:"download",label:l("save"),onClick:()=>{Ln(t,e,n)}})]}),s("div",{class:"viewer-middle",children:[s("div",{ref:i,class:`viewer-stage${E.isWhole(D.view)?"":" is-zoomed"}`,...S,children:s(kS,{app:t,chat:e,file:b,place:j,measured:y=>m({key:v,size:y})},v)}),s(H,{icon:"down",label:l("viewer-previous"),class:`viewer-previous${N>0?"":" is-end"}`,onClick:()=>D.step(-1)}),s(H,{icon:"down",label:l("viewer-next"),class:`viewer-next${N+1<r.length?"":" is-end"}`,onClick:()=>D.step(1)})]}),(n.text!==""||n.doubtful)&&s("p",{class:"viewer-caption",dir:"auto",children:le(wS(n),t.user)}),s(Tt,{})]})}function wS({file:t,...e}){return e}function _S({item:t,me:e,position:n}){return s("div",{class:"viewer-title",role:"status",children:[s("h2",{children:t.from===e?l("message-you"):P(t.from)}),s("small",{children:[Be(t.sent_at)," · ",n]})]})}function kS({app:t,chat:e,file:n,place:r,measured:o}){let i=to(t,n),[a,c]=g(void 0),[u,d]=g(""),f=Ue(a??i);return O(()=>{let m=!0;return(async()=>{let p=await Fe(t,e,n),v=p?.type.startsWith("image/")?await Zt(p):void 0;if(m){if(!v)return d(l("files-cannot-show"));o(v),c(p)}})().catch(p=>d(ee(p))),()=>{m=!1}},[]),s(C,{children:[f!==void 0&&s("img",{src:f,alt:l("files-kind-picture"),style:r,draggable:!1}),u!==""&&s("span",{class:"picture-state",role:"alert",children:u}),u===""&&!a&&s(eo,{file:n,icon:"download"})]})}function ji({zoom:t,change:e},n){e(r=>t.scaled(r,n,t.middle))}function SS(t,e){let{zoom:n,view:r,change:o,step:i}=e,{key:a,ctrlKey:c,metaKey:u,altKey:d}=t;if(t.stopPropagation(),c||u||d)return;let f={ArrowLeft:-1,ArrowRight:1}[a]??0,m={ArrowUp:-1,ArrowDown:1,PageUp:-4,PageDown:4}[a]??0;if(a==="+"||a==="=")ji(e,Li);else if(a==="-")ji(e,1/Li);else if(a==="0")o(()=>n.whole);else if(f!==0&&n.isNarrow(r))i(f);else if(f!==0||m!==0)o(h=>n.moved(h,{x:-f*Hg,y:-m*Hg}));else return;t.preventDefault()}function Xg({app:t,chat:e,wait:n}){let r=a=>{t.keys.change(()=>t.iris.encryption.allowPlain(e.with,a))},o=()=>{t.panel.value="encryption"},i=n.name==="no_keys"&&t.keys.offersPlainText(e)&&!e.encryption.value?.allows_plain;return s("div",{class:"failure is-wait",role:"status",children:[s("span",{children:PS(e,n)}),(n.name==="identity_changed"||n.name==="unconfirmed")&&s("button",{type:"button",class:"link",onClick:o,children:l("wait-review")}),i&&s("button",{type:"button",class:"link",onClick:()=>r(!0),children:l("wait-send-without-encryption")}),i&&e.isGroup&&!n.old_server&&s("button",{type:"button",class:"link",onClick:()=>r(!1),children:l("wait-encrypt-without-them")})]})}function PS(t,{name:e,user:n="",old_server:r}){if(r)return l("wait-not-sent-yet-server");switch(e){case"no_keys":return t.shutOut.includes(n)?l("wait-not-sent-yet",{reason:jn(t.shutOut)}):l("wait-not-sent-yet-not",{name:P(n)});case"identity_changed":return l("wait-not-sent-yet-keys",{name:P(n)});case"not_approved":return l("wait-not-sent-yet-iris");case"not_admitted":return l("wait-not-sent-yet-member");case"unconfirmed":return l("wait-not-sent-yet-first")}}function zg({app:t,chat:e}){let{timeline:n}=e,{items:r,has_newer:o,loading:i,fetching:a}=n.state.value,c=n.firstUnread(t.unreadLine.value,t.user),{scroller:u,isAtEnd:d,found:f,onScroll:m,onGesture:h}=Ng(t,e,c),[p,v]=g(),[b,_]=g(),E=t.state.value.status==="live",A=r.length>0;O(()=>{E&&A&&Vh(t,e)},[t,e,E,A]);let N=n.move.value?.to==="unread"&&!c&&a&&t.state.value.status!=="connecting",D=Gh(e,t.keys.warnings.value,t.user),B=r.find(({key:$})=>$===b)??r.findLast($=>!_t($)),F=_i(e,t.user),T=r[F-1],j=$=>Xn($)&&e.awaitsKeyChanges.value,S=r.map(($,We)=>Eg(r,We,c)),y=($,We)=>{let me=r[$],dn=S[$];if(!me||!dn||$<F||j(me))return!1;let Ji={isFound:me.key===f,hasMenu:me.key===p?.key,isTabStop:me===B,isTile:We};return s(Ag,{app:t,chat:e,item:me,...dn,lines:D.get($),...Ji,openMenu:v},me.key)},J=zh(r,$=>$<=F||S[$]?.opens!==!1||D.has($)||e.folds(r[$]?.from??"")).map(([$=0,...We])=>{let me=r[$],dn=S[$];return We.length===0||!dn||!Qr(me)?y($,!1):s(C,{children:[s(Uc,{app:t,chat:e,item:me,...dn,lines:D.get($)}),s(ag,{app:t,chat:e,first:me,opens:dn.opens,children:[$,...We].map(Ji=>y(Ji,!0))})]},`album ${me.key}`)}),te=p&&n.find(p.key);return s("div",{class:"timeline-frame",children:[s("div",{class:"timeline",ref:u,role:"log",tabIndex:B?-1:0,"aria-label":l("chat-messages-with",{name:e.name.value}),"aria-live":"off",onScroll:m,onWheel:h,onTouchMove:h,onKeyDown:xS,onFocusIn:({target:$})=>_($.closest("[data-key]")?.dataset.key),children:s("div",{class:"timeline-column",children:[N?s(Jg,{}):T?s(AS,{last:T}):s(ES,{app:t,chat:e}),!N&&J,!o&&!i&&s(Bc,{app:t,chat:e,lines:D.get(r.length)}),!o&&!i&&s(CS,{app:t,chat:e})]})}),n.move.value?.isRead&&s(OS,{app:t,chat:e}),!d&&s("div",{class:"to-end",children:[s(Bg,{app:t,chat:e}),e.unread>0&&s("span",{class:"badge",children:e.unread>99?"99+":e.unread}),s(H,{icon:"down",label:l("chat-to-newest"),onClick:()=>t.toEnd(e)})]}),s($g,{app:t,chat:e}),p&&te?.type==="message"&&s(vg,{app:t,chat:e,item:te,request:p,close:()=>v(void 0)},p.key)]})}function xS(t){let e=t.target;if(e.closest("dialog"))return;t.key==="Escape"&&xc()&&t.stopPropagation();let n={ArrowUp:-1,ArrowDown:1}[t.key],r=[...t.currentTarget.querySelectorAll("article")],o=r.indexOf(e);if(n===void 0||o<0)return;let i=e.getBoundingClientRect(),a=t.currentTarget.getBoundingClientRect();if(i.height>a.height&&(n<0?i.top<a.top-1:i.bottom>a.bottom+1))return;t.preventDefault();let c=r[o+n];c?.focus({preventScroll:!0}),c?.scrollIntoView({block:"nearest"}),!c&&n>0&&xc()}function ES({app:t,chat:e}){let{items:n,has_older:r,fetching:o,loading:i,error:a}=e.timeline.state.value;if(a&&n.length===0)return s("p",{class:"change",children:be(a.code)});let c=r||n.length===0&&o&&e.lastSeq.value>0;if(c&&o&&t.state.value.status==="connecting")return s("p",{class:"change",children:l("chat-older-offline")});if(i||c&&n.length===0)return s(Jg,{});if(c)return s("span",{class:"spinner spinner-line","aria-hidden":"true"});if(e.isNotes)return s("p",{class:"beginning",children:l("chat-notes-beginning")});let u=e.user!==void 0&&e.user!==t.user&&$f(e.user)&&!Kl(e),d=e.isGroup?"chat-beginning-of-group":"chat-beginning";return s("div",{class:"beginning",children:[s("p",{children:ce(e.lastSeq.value===0?"chat-say-hello":d,{name:s("strong",{children:e.name.value})})}),u&&s("p",{children:xs({is:"unknown",user:e.user??""})})]})}function AS({last:t}){return s("div",{class:"change","data-key":t.key,"data-seq":t.seq,children:l("past-closed")})}function CS({app:t,chat:e}){let n=e.waiting.value,r=n.map(({number:o,failed:i})=>i?void 0:t.keys.waits.value.get(o)).findLast(Boolean);return s(C,{children:[r&&s(Xg,{app:t,chat:e,wait:r}),e.lost.value.map(o=>s(Og,{app:t,message:o},o.outbox_number)),n.filter(tn).map(o=>o.failed&&s(Cg,{app:t,outgoing:o,refusal:o.failed},o.number)),e.typing.value.size>0&&s("div",{class:"message opens closes",children:s("div",{class:"bubble bubble-typing",role:"status","aria-label":l("chat-typing-names",{names:[...e.typing.value].map(P).join(", "),count:e.typing.value.size}),children:[s("span",{}),s("span",{}),s("span",{})]})})]})}function OS({app:t,chat:e}){if(!e.timeline.state.value.fetching)return null;let n=e.unfetched.value;return s("div",{class:"fetching",children:[s("span",{class:"spinner","aria-hidden":"true"}),s("span",{role:"status",children:l("chat-fetching")}),n>0&&s("small",{children:l("chat-fetching-left",{count:n})}),s("button",{type:"button",class:"link",onClick:()=>t.toEnd(e),children:l("chat-to-newest")})]})}function Jg(){return s("div",{class:"timeline-skeleton",role:"status","aria-label":l("chat-loading-messages"),children:[62,38,70,30,52,44].map((t,e)=>s("span",{class:`skeleton skeleton-bubble w-${t}${e%3===1?" is-own":""}`},t))})}var Bi=3600,Fi=24*Bi,MS=[Bi,8*Bi,Fi,7*Fi,28*Fi,90*Fi];function Gg({app:t,chat:e}){let{timer:n,items:r}=e.timeline.state.value;if(!t.keys.isOn||n===null&&e.encryption.value?.allows_plain)return null;let o=r.findLast(({type:u,sending:d})=>u==="timer"&&d),i=o?.type==="timer"?o.seconds:n,a=e.isWritable&&(!e.isGroup||e.isAdmin),c=[...new Set([...MS,i??Bi])].sort((u,d)=>u-d);return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:l("timer-setting")}),s("small",{children:a||!e.isGroup?l("timer-hint"):l("timer-admins-only")})]}),s("select",{class:"field field-small",disabled:!a,value:i??0,onChange:({currentTarget:{value:u}})=>{t.run(()=>t.iris.setTimer(e.with,Number(u)||null))},children:[s("option",{value:0,children:l("timer-off")}),c.map(u=>s("option",{value:u,children:Gt(u)},u))]})]})}function Vg({chat:t}){let{timer:e}=t.timeline.state.value;if(e===null)return null;let n=l("timer-mark",{duration:Gt(e)});return s("span",{class:"timer-mark",role:"img","aria-label":n,title:n,children:[s(x,{name:"timer",size:13}),s("span",{children:Gt(e)})]})}function Yg({app:t,chat:e}){let n=t.tool.value==="find",r=o=>{t.tool.value=o?"find":"none"};return TS(t,e),s("section",{class:"conversation","aria-label":l("chat-with",{name:e.name.value}),children:[s("header",{class:"bar",children:[s(H,{icon:"back",label:l("list-all-chats"),class:"only-phone",onClick:()=>t.openChat(void 0)}),s("button",{type:"button",class:"bar-person",onClick:()=>t.panel.value="info",title:l("chat-about",{name:e.name.value}),children:[s(qn,{chat:e,size:"s"}),s("span",{class:"bar-text",children:[s("h2",{children:e.name.value}),s("span",{class:"bar-facts",children:[!e.isNotes&&s(RS,{app:t,chat:e}),s(Vg,{chat:e})]})]})]}),s(Lh,{app:t,chat:e}),s(H,{icon:"search",label:l("search-in-chat"),pressed:n,onClick:()=>r(!n)}),s(H,{icon:"info",label:l("chat-info"),onClick:()=>t.panel.value=t.panel.value==="info"?"none":"info"})]}),s(dh,{app:t,chat:e}),n&&s(Hh,{app:t,chat:e,close:()=>r(!1)}),s(zg,{app:t,chat:e},e.key),s(Rh,{app:t,chat:e}),s(wi,{app:t}),s(IS,{app:t,chat:e})]})}function TS(t,e){let n=t.state.value.status==="live";O(()=>{!n||e.group===void 0||e.standing.value==="gone"||t.iris.groups.get(e.group).then(r=>e.about.value=r,()=>{})},[e,n,e.standing.value,e.lastChange.value]),O(()=>{e.user!==void 0&&bs(e.user)},[e,e.online.value])}function IS({app:t,chat:e}){let n=e.group??"",r=a=>{t.run(a).then(()=>t.refresh())},[o,i]=g(!1);return e.standing.value==="invited"?s("div",{class:"composer-note",children:[s("p",{children:l("chat-invited")}),s("button",{type:"button",class:"button",onClick:()=>r(()=>t.iris.groups.accept(n)),children:l("chat-join")}),s("button",{type:"button",class:"link",onClick:()=>i(!0),children:l("chat-decline")}),o&&s(Ce,{title:l("chat-decline-title"),text:l("chat-decline-text",{name:e.name.value}),verb:l("chat-decline-verb"),work:()=>t.iris.groups.leave(n).then(()=>t.refresh()),close:()=>i(!1)})]}):e.standing.value==="gone"?s(Kc,{chat:e,children:l("chat-gone")}):e.blocked.value?s(Kc,{chat:e,children:[l("chat-blocked",{name:e.name.value}),s("button",{type:"button",class:"link",onClick:()=>r(()=>t.iris.unblock(e.user??"")),children:l("chat-unblock")})]}):e.isWritable?s(C,{children:[s(Oh,{app:t,chat:e},e.key),s(Mh,{app:t,chat:e})]}):s(Kc,{chat:e,children:l("chat-only-admins")})}function Kc({chat:t,children:e}){return s(C,{children:[s(_c,{chat:t,isWritable:!1}),s("p",{class:"composer-note",children:e})]})}function RS({app:t,chat:e}){let{status:n,reason:r}=t.state.value;if(n==="connecting"&&r)return s("span",{class:"bar-status",children:l("chat-no-connection")});if(e.typing.value.size>0){let o=[...e.typing.value].map(P);return s("span",{class:"bar-status is-typing",children:e.isGroup?l("chat-typing-names",{names:o.join(", "),count:o.length}):l("chat-typing")})}if(e.isGroup){let o=e.standing.value==="gone"?void 0:e.about.value?.members;return o===void 0?null:s("span",{class:"bar-status",children:l("chat-members",{count:o})})}return e.online.value?s("span",{class:"bar-status is-online",children:l("chat-online")}):En(e.user??"")?s("span",{class:"bar-status",children:l("chat-suspended")}):e.lastSeen.value!==null?s("span",{class:"bar-status",children:jp(e.lastSeen.value)}):null}function Qg({app:t}){let e=t.list.value.length>0;return s("section",{class:"conversation nothing-open","aria-label":l("chat-none-open"),children:[s(we,{size:72}),s("h2",{children:e?l("chat-pick"):l("chat-hello",{name:P(t.user)})}),s("p",{children:e?l("chat-pick-hint"):l("chat-hello-hint")}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:[s(x,{name:"compose",size:18})," ",l("list-new-chat")]})]})}var un=(t=>(t[t.Border=-1]="Border",t[t.Data=0]="Data",t[t.Function=1]="Function",t[t.Position=2]="Position",t[t.Timing=3]="Timing",t[t.Alignment=4]="Alignment",t))(un||{}),NS=[0,1],ey=[1,0],ty=[2,3],ny=[3,2],DS={L:NS,M:ey,Q:ty,H:ny},LS=/^\d*$/,jS=/^[A-Z0-9 $%*+./:-]*$/,qc="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:",zc=1,Jc=40,Zg=3,FS=3,Ui=40,BS=10,ry=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]],oy=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]],Hc=class{constructor(e,n,r,o){if(this.version=e,this.ecc=n,e<zc||e>Jc)throw new RangeError("Version value out of range");if(o<-1||o>7)throw new RangeError("Mask value out of range");this.size=e*4+17;let i=Array.from({length:this.size}).fill(!1);for(let c=0;c<this.size;c++)this.modules.push(i.slice()),this.types.push(i.map(()=>0));this.drawFunctionPatterns();let a=this.addEccAndInterleave(r);if(this.drawCodewords(a),o===-1){let c=1e9;for(let u=0;u<8;u++){this.applyMask(u),this.drawFormatBits(u);let d=this.getPenaltyScore();d<c&&(o=u,c=d),this.applyMask(u)}}this.mask=o,this.applyMask(o),this.drawFormatBits(o)}size;mask;modules=[];types=[];getModule(e,n){return e>=0&&e<this.size&&n>=0&&n<this.size&&this.modules[n][e]}drawFunctionPatterns(){for(let r=0;r<this.size;r++)this.setFunctionModule(6,r,r%2===0,un.Timing),this.setFunctionModule(r,6,r%2===0,un.Timing);this.drawFinderPattern(3,3),this.drawFinderPattern(this.size-4,3),this.drawFinderPattern(3,this.size-4);let e=this.getAlignmentPatternPositions(),n=e.length;for(let r=0;r<n;r++)for(let o=0;o<n;o++)r===0&&o===0||r===0&&o===n-1||r===n-1&&o===0||this.drawAlignmentPattern(e[r],e[o]);this.drawFormatBits(0),this.drawVersion()}drawFormatBits(e){let n=this.ecc[1]<<3|e,r=n;for(let i=0;i<10;i++)r=r<<1^(r>>>9)*1335;let o=(n<<10|r)^21522;for(let i=0;i<=5;i++)this.setFunctionModule(8,i,ut(o,i));this.setFunctionModule(8,7,ut(o,6)),this.setFunctionModule(8,8,ut(o,7)),this.setFunctionModule(7,8,ut(o,8));for(let i=9;i<15;i++)this.setFunctionModule(14-i,8,ut(o,i));for(let i=0;i<8;i++)this.setFunctionModule(this.size-1-i,8,ut(o,i));for(let i=8;i<15;i++)this.setFunctionModule(8,this.size-15+i,ut(o,i));this.setFunctionModule(8,this.size-8,!0)}drawVersion(){if(this.version<7)return;let e=this.version;for(let r=0;r<12;r++)e=e<<1^(e>>>11)*7973;let n=this.version<<12|e;for(let r=0;r<18;r++){let o=ut(n,r),i=this.size-11+r%3,a=Math.floor(r/3);this.setFunctionModule(i,a,o),this.setFunctionModule(a,i,o)}}drawFinderPattern(e,n){for(let r=-4;r<=4;r++)for(let o=-4;o<=4;o++){let i=Math.max(Math.abs(o),Math.abs(r)),a=e+o,c=n+r;a>=0&&a<this.size&&c>=0&&c<this.size&&this.setFunctionModule(a,c,i!==2&&i!==4,un.Position)}}drawAlignmentPattern(e,n){for(let r=-2;r<=2;r++)for(let o=-2;o<=2;o++)this.setFunctionModule(e+o,n+r,Math.max(Math.abs(o),Math.abs(r))!==1,un.Alignment)}setFunctionModule(e,n,r,o=un.Function){this.modules[n][e]=r,this.types[n][e]=o}addEccAndInterleave(e){let n=this.version,r=this.ecc;if(e.length!==Wi(n,r))throw new RangeError("Invalid argument");let o=oy[r[0]][n],i=ry[r[0]][n],a=Math.floor($c(n)/8),c=o-a%o,u=Math.floor(a/o),d=[],f=JS(i);for(let h=0,p=0;h<o;h++){let v=e.slice(p,p+u-i+(h<c?0:1));p+=v.length;let b=GS(v,f);h<c&&v.push(0),d.push(v.concat(b))}let m=[];for(let h=0;h<d[0].length;h++)d.forEach((p,v)=>{(h!==u-i||v>=c)&&m.push(p[h])});return m}drawCodewords(e){if(e.length!==Math.floor($c(this.version)/8))throw new RangeError("Invalid argument");let n=0;for(let r=this.size-1;r>=1;r-=2){r===6&&(r=5);for(let o=0;o<this.size;o++)for(let i=0;i<2;i++){let a=r-i,u=(r+1&2)===0?this.size-1-o:o;!this.types[u][a]&&n<e.length*8&&(this.modules[u][a]=ut(e[n>>>3],7-(n&7)),n++)}}}applyMask(e){if(e<0||e>7)throw new RangeError("Mask value out of range");for(let n=0;n<this.size;n++)for(let r=0;r<this.size;r++){let o;switch(e){case 0:o=(r+n)%2===0;break;case 1:o=n%2===0;break;case 2:o=r%3===0;break;case 3:o=(r+n)%3===0;break;case 4:o=(Math.floor(r/3)+Math.floor(n/2))%2===0;break;case 5:o=r*n%2+r*n%3===0;break;case 6:o=(r*n%2+r*n%3)%2===0;break;case 7:o=((r+n)%2+r*n%3)%2===0;break;default:throw new Error("Unreachable")}!this.types[n][r]&&o&&(this.modules[n][r]=!this.modules[n][r])}}getPenaltyScore(){let e=0;for(let i=0;i<this.size;i++){let a=!1,c=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[i][d]===a?(c++,c===5?e+=Zg:c>5&&e++):(this.finderPenaltyAddHistory(c,u),a||(e+=this.finderPenaltyCountPatterns(u)*Ui),a=this.modules[i][d],c=1);e+=this.finderPenaltyTerminateAndCount(a,c,u)*Ui}for(let i=0;i<this.size;i++){let a=!1,c=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[d][i]===a?(c++,c===5?e+=Zg:c>5&&e++):(this.finderPenaltyAddHistory(c,u),a||(e+=this.finderPenaltyCountPatterns(u)*Ui),a=this.modules[d][i],c=1);e+=this.finderPenaltyTerminateAndCount(a,c,u)*Ui}for(let i=0;i<this.size-1;i++)for(let a=0;a<this.size-1;a++){let c=this.modules[i][a];c===this.modules[i][a+1]&&c===this.modules[i+1][a]&&c===this.modules[i+1][a+1]&&(e+=FS)}let n=0;for(let i of this.modules)n=i.reduce((a,c)=>a+(c?1:0),n);let r=this.size*this.size,o=Math.ceil(Math.abs(n*20-r*10)/r)-1;return e+=o*BS,e}getAlignmentPatternPositions(){if(this.version===1)return[];{let e=Math.floor(this.version/7)+2,n=this.version===32?26:Math.ceil((this.version*4+4)/(e*2-2))*2,r=[6];for(let o=this.size-7;r.length<e;o-=n)r.splice(1,0,o);return r}}finderPenaltyCountPatterns(e){let n=e[1],r=n>0&&e[2]===n&&e[3]===n*3&&e[4]===n&&e[5]===n;return(r&&e[0]>=n*4&&e[6]>=n?1:0)+(r&&e[6]>=n*4&&e[0]>=n?1:0)}finderPenaltyTerminateAndCount(e,n,r){return e&&(this.finderPenaltyAddHistory(n,r),n=0),n+=this.size,this.finderPenaltyAddHistory(n,r),this.finderPenaltyCountPatterns(r)}finderPenaltyAddHistory(e,n){n[0]===0&&(e+=this.size),n.pop(),n.unshift(e)}};function dt(t,e,n){if(e<0||e>31||t>>>e)throw new RangeError("Value out of range");for(let r=e-1;r>=0;r--)n.push(t>>>r&1)}function ut(t,e){return(t>>>e&1)!==0}var oo=class{constructor(e,n,r){if(this.mode=e,this.numChars=n,this.bitData=r,n<0)throw new RangeError("Invalid argument");this.bitData=r.slice()}getData(){return this.bitData.slice()}},US=[1,10,12,14],WS=[2,9,11,13],KS=[4,8,16,16];function sy(t,e){return t[Math.floor((e+7)/17)+1]}function iy(t){let e=[];for(let n of t)dt(n,8,e);return new oo(KS,t.length,e)}function qS(t){if(!ay(t))throw new RangeError("String contains non-numeric characters");let e=[];for(let n=0;n<t.length;){let r=Math.min(t.length-n,3);dt(Number.parseInt(t.substring(n,n+r),10),r*3+1,e),n+=r}return new oo(US,t.length,e)}function HS(t){if(!ly(t))throw new RangeError("String contains unencodable characters in alphanumeric mode");let e=[],n;for(n=0;n+2<=t.length;n+=2){let r=qc.indexOf(t.charAt(n))*45;r+=qc.indexOf(t.charAt(n+1)),dt(r,11,e)}return n<t.length&&dt(qc.indexOf(t.charAt(n)),6,e),new oo(WS,t.length,e)}function $S(t){return t===""?[]:ay(t)?[qS(t)]:ly(t)?[HS(t)]:[iy(zS(t))]}function ay(t){return LS.test(t)}function ly(t){return jS.test(t)}function XS(t,e){let n=0;for(let r of t){let o=sy(r.mode,e);if(r.numChars>=1<<o)return Number.POSITIVE_INFINITY;n+=4+o+r.bitData.length}return n}function zS(t){t=encodeURI(t);let e=[];for(let n=0;n<t.length;n++)t.charAt(n)!=="%"?e.push(t.charCodeAt(n)):(e.push(Number.parseInt(t.substring(n+1,n+3),16)),n+=2);return e}function $c(t){if(t<zc||t>Jc)throw new RangeError("Version number out of range");let e=(16*t+128)*t+64;if(t>=2){let n=Math.floor(t/7)+2;e-=(25*n-10)*n-55,t>=7&&(e-=36)}return e}function Wi(t,e){return Math.floor($c(t)/8)-ry[e[0]][t]*oy[e[0]][t]}function JS(t){if(t<1||t>255)throw new RangeError("Degree out of range");let e=[];for(let r=0;r<t-1;r++)e.push(0);e.push(1);let n=1;for(let r=0;r<t;r++){for(let o=0;o<e.length;o++)e[o]=Xc(e[o],n),o+1<e.length&&(e[o]^=e[o+1]);n=Xc(n,2)}return e}function GS(t,e){let n=e.map(r=>0);for(let r of t){let o=r^n.shift();n.push(0),e.forEach((i,a)=>n[a]^=Xc(i,o))}return n}function Xc(t,e){if(t>>>8||e>>>8)throw new RangeError("Byte out of range");let n=0;for(let r=7;r>=0;r--)n=n<<1^(n>>>7)*285,n^=(e>>>r&1)*t;return n}function VS(t,e,n=1,r=40,o=-1,i=!0){if(!(zc<=n&&n<=r&&r<=Jc)||o<-1||o>7)throw new RangeError("Invalid value");let a,c;for(a=n;;a++){let m=Wi(a,e)*8,h=XS(t,a);if(h<=m){c=h;break}if(a>=r)throw new RangeError("Data too long")}for(let m of[ey,ty,ny])i&&c<=Wi(a,m)*8&&(e=m);let u=[];for(let m of t){dt(m.mode[0],4,u),dt(m.numChars,sy(m.mode,a),u);for(let h of m.getData())u.push(h)}let d=Wi(a,e)*8;dt(0,Math.min(4,d-u.length),u),dt(0,(8-u.length%8)%8,u);for(let m=236;u.length<d;m^=253)dt(m,8,u);let f=Array.from({length:Math.ceil(u.length/8)},()=>0);return u.forEach((m,h)=>f[h>>>3]|=m<<7-(h&7)),new Hc(a,e,f,o)}function cy(t,e){let{ecc:n="L",boostEcc:r=!1,minVersion:o=1,maxVersion:i=40,maskPattern:a=-1,border:c=1}=e||{},u=typeof t=="string"?$S(t):Array.isArray(t)?[iy(t)]:void 0;if(!u)throw new Error(`uqr only supports encoding string and binary data, but got: ${typeof t}`);let d=VS(u,DS[n],o,i,a,r),f=YS({version:d.version,maskPattern:d.mask,size:d.size,data:d.modules,types:d.types},c);return e?.invert&&(f.data=f.data.map(m=>m.map(h=>!h))),e?.onEncoded?.(f),f}function YS(t,e=1){if(!e)return t;let{size:n}=t,r=n+e*2;t.size=r,t.data.forEach(i=>{for(let a=0;a<e;a++)i.unshift(!1),i.push(!1)});for(let i=0;i<e;i++)t.data.unshift(Array.from({length:r},a=>!1)),t.data.push(Array.from({length:r},a=>!1));let o=un.Border;t.types.forEach(i=>{for(let a=0;a<e;a++)i.unshift(o),i.push(o)});for(let i=0;i<e;i++)t.types.unshift(Array.from({length:r},a=>o)),t.types.push(Array.from({length:r},a=>o));return t}var QS=4;function uy({text:t,label:e}){let{size:n,data:r}=cy(t,{ecc:"M",border:QS}),o=r.flatMap((i,a)=>i.map((c,u)=>c?`M${u} ${a}h1v1h-1z`:""));return s("svg",{class:"qr",role:"img","aria-label":e,viewBox:`0 0 ${n} ${n}`,"shape-rendering":"crispEdges",children:[s("rect",{width:n,height:n,fill:"#fff"}),s("path",{d:o.join(""),fill:"#000"})]})}function dy(t){return t.app.keys.devices.value?s(ZS,{...t}):null}function ZS({app:t,close:e}){let n=t.keys.devices.value??[],[r]=g(()=>new Set(n.map(({device:i})=>i))),o=n.find(i=>!r.has(i.device)&&i.state!=="without_keys")?.state;return O(()=>{o==="approved"&&(e(),R(bc))},[o,e]),o===void 0?s(eP,{app:t,close:e}):s(yi,{app:t,close:e})}function eP({app:t,close:e}){let[n,r]=g(),o=()=>lt(t.user,"device-code").then(r,a=>{e(),R(pt(a))});O(()=>{o()},[]),O(()=>{if(typeof n!="object")return;let a=setTimeout(()=>r("expired"),n.expires_in_s*1e3);return()=>clearTimeout(a)},[n]);let i=()=>{t.dialog.value="approve"};return n===void 0?null:s(Y,{title:l("add-device"),close:e,children:s("div",{class:"form adding",children:[n==="expired"?s(tP,{ask:o}):s(nP,{user:t.user,code:n.code,minutes:Math.round(n.expires_in_s/60)}),t.keys.asking.value.length>0&&s("button",{type:"button",class:"link",onClick:i,children:l("adding-device-shows-code-already")})]})})}function tP({ask:t}){return s(C,{children:[s("p",{role:"status",children:l("adding-code-has-run-out")}),s("button",{type:"button",class:"button",onClick:()=>{t()},children:l("adding-show-new-code")})]})}function nP({user:t,code:e,minutes:n}){let r=up({user:t,code:e});return s(C,{children:[Oe.value!==void 0&&s(rP,{user:t,link:r}),s("p",{children:l("adding-scan-with-camera-phone")}),s(uy,{text:r,label:l("adding-qr-code-signs-phone")}),s("p",{class:"form-note",children:l("adding-or-open-on-new",{address:gn(),user:t})}),s("p",{class:"digits sign-in-code",children:e}),s("p",{class:"hint",children:ce("adding-works-once-within-minutes",{minutes:n,command:s("code",{children:"iris sign-in"})})})]})}function rP({user:t,link:e}){let[n,r]=g(!0);return O(()=>{Ot(t).then(({password:o})=>r(o),console.error)},[t]),s(C,{children:[s("p",{children:l("adding-open-new-address-sign")}),!n&&s("p",{class:"form-note",children:l("adding-passkey-works-only-at")}),s("a",{class:"button",href:e,target:"_blank",rel:"noreferrer",children:l("adding-open",{address:Oe.value??""})}),s("h3",{children:l("adding-another-device")})]})}var fy=100,oP=2e3;function so(t,e){let[n,r]=g([]);O(()=>{bt()&&fl(fy).then(r,()=>{})},[]);let o=i=>[...new Set(i)].filter(a=>a!==t&&!En(a)).sort((a,c)=>P(a).localeCompare(P(c)));return{users:o([...e,...n]),hasMore:n.length>=fy,everybody:async()=>o(bt()?await fl(oP+1):e)}}function Ki({add:t}){return s("button",{type:"button",class:"pick",onClick:t,children:[s("span",{class:"avatar avatar-s avatar-icon",children:s(x,{name:"people"})}),l("colleagues-everybody"),s(x,{name:"plus",size:18})]})}function qi({users:t,add:e}){let n=(r,o)=>{let i=r.nextElementSibling??r.previousElementSibling;i instanceof HTMLElement&&i.focus(),e(o)};return s(C,{children:t.map(r=>s("button",{type:"button",class:"pick",onClick:o=>n(o.currentTarget,r),children:[s(ne,{name:P(r),size:"s"}),s(ve,{user:r}),s(x,{name:"plus",size:18})]},r))})}function my({app:t}){let e=()=>t.dialog.value="none";switch(t.dialog.value){case"newChat":return s(sP,{app:t,close:e});case"newGroup":return s(aP,{app:t,close:e});case"signOut":return s(gi,{app:t,close:e});case"addDevice":return s(dy,{app:t,close:e});case"approve":return s(yi,{app:t,close:e});case"recoveryKey":return s(zr,{app:t,close:e});case"replaceRecoveryKey":return s(zr,{app:t,close:e,isReplacing:!0});case"resetIdentity":return s(hi,{app:t,close:e});case"turnOnEncryption":return s(Nh,{app:t,close:e});default:return null}}function sP({app:t,close:e}){let[n,r]=g(""),o=so(t.user,en(t.chats.value.values())).users,{typed:i,matches:a}=cn(n,[...o,t.user]),c=a.filter(m=>m!==t.user),u=Yr(i),d=m=>{e(),t.openChat(t.chatWith(m))},f=Gr(n,i,d);return s(ct,{title:l("dialogs-new-chat"),close:e,children:s("form",{onSubmit:m=>{m.preventDefault(),f()},children:[s("input",{class:"field",autofocus:!0,placeholder:l("name-of-person"),"aria-label":l("name-of-person"),"aria-describedby":"name-hint",autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:n,onInput:m=>r(m.currentTarget.value)}),s(Vr,{id:"name-hint",typed:i}),s("div",{class:"pick-list",children:[t.can("group_create")&&i.is==="nothing"&&s("button",{type:"button",class:"pick",onClick:()=>t.dialog.value="newGroup",children:[s("span",{class:"avatar avatar-m avatar-icon",children:s(x,{name:"people"})}),l("dialogs-new-group")]}),(i.is==="nothing"||u===t.user||a.includes(t.user))&&s("button",{type:"button",class:"pick",onClick:()=>d(t.user),children:[s(fc,{}),l("chat-notes")]}),u!==void 0&&u!==t.user&&!c.includes(u)&&!o.includes(u)&&s("button",{type:"submit",class:"pick",children:[s(ne,{name:u}),s("span",{children:ce("dialogs-chat-with",{name:s("strong",{children:u})})})]}),c.map(m=>s("button",{type:"button",class:"pick",onClick:()=>d(m),children:[s(ne,{name:P(m)}),s(ve,{user:m})]},m))]})]})})}function iP(t,e){return[...t?["admins_add"]:[],...e?["open_history"]:[]]}function aP({app:t,close:e}){let[n,r]=g(""),[o,i]=g(""),[a,c]=g([]),[u,d]=g(!1),[f,m]=g(!0),[h,p]=g(!1),{users:v,everybody:b}=so(t.user,en(t.chats.value.values())),{typed:_,matches:E}=cn(o,v),A=T=>{T!==t.user&&!a.includes(T)&&c([...a,T]),i("")},N=Gr(o,_,A),D=()=>{t.run(async()=>{let T=await b();c(j=>[...new Set([...j,...T])])})},B=E.filter(T=>T!==t.user&&!a.includes(T)),F=async()=>{d(!0);let T="",j=await t.run(async()=>{T=await t.iris.groups.create({name:n.trim(),members:a,policy:iP(f,h)})});d(!1),j&&(e(),await t.refresh(),t.openChat(t.chatIn(T)))};return s(ct,{title:l("dialogs-new-group-text"),close:e,children:s("form",{onSubmit:T=>{T.preventDefault(),n.trim()!==""&&!u&&F()},children:[s("input",{class:"field",autofocus:!0,placeholder:l("name-of-group"),"aria-label":l("name-of-group"),dir:"auto",maxLength:100,value:n,onInput:T=>r(T.currentTarget.value)}),a.length>1&&s("p",{class:"hint chips-count",children:[l("dialogs-members-with-you",{count:a.length+1}),s("button",{type:"button",class:"link",onClick:()=>c([]),children:l("dialogs-clear")})]}),s("div",{class:"chips",children:a.map(T=>s("span",{class:"chip",children:[P(T),s(H,{icon:"close",label:l("leave-out-user",{user:T}),onClick:()=>c(a.filter(j=>j!==T))})]},T))}),s("input",{class:"field",placeholder:l("dialogs-add-people"),"aria-label":l("dialogs-add-people"),autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:o,onInput:T=>i(T.currentTarget.value),onKeyDown:T=>{T.key==="Enter"&&(T.preventDefault(),N())}}),s(Vr,{typed:_}),s("div",{class:"pick-list pick-list-short",children:[_.is==="nothing"&&B.length>1&&s(Ki,{add:D}),s(qi,{users:B,add:A})]}),s(Z,{label:l("dialogs-add-people-without-asking"),hint:l("dialogs-off-they-are-invited"),on:f,set:m}),s(Z,{label:l("new-members-see-older"),on:h,set:p}),s("button",{type:"submit",class:"button button-wide",disabled:n.trim()===""||u,children:l("dialogs-create-group")})]})})}function py(){let t=e=>{(e.isComposing||e.keyCode===229)&&e.stopImmediatePropagation()};addEventListener("keydown",t,{capture:!0})}function hy(){addEventListener("keydown",t=>{let{target:e,key:n,altKey:r}=t;!(e instanceof HTMLSelectElement)||!n.startsWith("Arrow")||r||!("showPicker"in e)||(t.preventDefault(),e.showPicker())})}var gy=864e5;function yy({app:t,device:e}){let[n,r]=g("week"),[o,i]=g(""),[a,c]=g([]),u=_o(),d=lP(n,o),f=p=>(p.session?.registered_at??0)>=Math.max(d??0,e.session?.registered_at??0),m=(t.keys.devices.value??[]).filter(p=>p.device!==e.device&&!p.current&&p.state==="approved"&&f(p)),h=async p=>{p.preventDefault();let{encryption:v}=t.iris,b=m.filter(E=>a.includes(E.device)),_=()=>[v.removeLost(e.device,d),...b.map(E=>v.removeLost(E.device))];await t.run(()=>Promise.all(_()),l("devices-device-is-removed")),await t.keys.readDevices()};return s("form",{class:"device-choice",onSubmit:p=>{h(p)},children:[s("p",{id:u,children:l("loss-effect")}),s("label",{class:"loss-question",children:[l("loss-question"),s("select",{class:"field field-small",value:n,onChange:p=>r(p.currentTarget.value),children:[s("option",{value:"day",children:l("loss-day")}),s("option",{value:"week",children:l("loss-week")}),s("option",{value:"date",children:l("loss-date")}),s("option",{value:"never",children:l("loss-everything")})]})]}),n==="date"&&s("input",{type:"date",class:"field field-small",required:!0,max:cP(),"aria-label":l("loss-date"),value:o,onInput:p=>i(p.currentTarget.value)}),m.length>0&&s("p",{children:l("loss-later-devices",{count:m.length})}),m.map(p=>s("label",{class:"loss-other",children:[s("input",{type:"checkbox",checked:a.includes(p.device),onChange:({currentTarget:{checked:v}})=>c(v?[...a,p.device]:a.filter(b=>b!==p.device))}),l("loss-also",{device:tt(p)})]},p.device)),s("button",{type:"submit",class:"button button-danger","aria-describedby":u,children:l("revoke-as-lost-or")})]})}function lP(t,e){let n={day:Ye()-gy,week:Ye()-7*gy,date:new Date(`${e}T00:00`).getTime(),never:0}[t];return n>0?n:void 0}function cP(){return new Date(Ye()-new Date().getTimezoneOffset()*6e4).toISOString().slice(0,10)}var uP={approved:"",asks_for_approval:l("devices-waits-for-your-approval"),without_keys:l("devices-cannot-read-your-messages")};function vy({app:t,close:e}){let n=t.keys.devices.value,r=t.keys.warnings.value.findLast(({user:i,conversation:a})=>i===t.user&&a===void 0),o=dP(t,n);return O(()=>{t.keys.readDevices()},[]),s(on,{title:l("devices"),close:e,children:[s("p",{class:"hint",children:l("devices-use-iris-on-these")}),r&&s("p",{class:"hint is-wrong",children:[ge(r.at),": ",At(r,t.user)]}),!n&&s("span",{class:"skeleton skeleton-block",role:"status","aria-label":l("devices-loading-devices")}),s("ul",{class:"device-list",children:n?.map(i=>s(fP,{app:t,device:i,isSignedOut:o?.includes(i.device)===!1},i.device))}),t.session.isAccount&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="addDevice",children:[s(x,{name:"devices"})," ",l("add-device")]}),t.keys.isReady.value&&s(th,{app:t})]})}function dP(t,e){let[n,r]=g();return O(()=>{t.session.isAccount&&U("account/signed-in",{user:t.user}).then(o=>r(o.devices),()=>r(void 0))},[t,e]),n}function fP({app:t,device:e,isSignedOut:n}){let[r,o]=g(!1),{session:i,current:a,state:c}=e;return s("li",{class:"device",children:[s(x,{name:"devices"}),s("div",{class:"device-text",children:[s(pP,{app:t,device:e}),s("small",{title:i?l("devices-first-seen",{time:ge(i.registered_at)}):void 0,children:[a&&s("em",{children:[l("devices-this-browser")," "]}),n&&i?.online===!1&&s("em",{children:[l("devices-signed-out")," "]}),t.keys.isOn&&uP[c],i?i.online?s("span",{class:"is-online",children:l("devices-connected")}):l("devices-last-here",{time:Be(i.last_login)}):l("devices-will-leave-list-by")]})]}),c==="asks_for_approval"&&!a&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:l("approve")}),s(H,{icon:"trash",label:l("devices-revoke",{device:tt(e)}),pressed:r,onClick:()=>o(!r)}),r&&s(mP,{app:t,device:e})]})}function mP({app:t,device:e}){let{current:n,state:r}=e,o=async()=>{let{encryption:i}=t.iris;await t.run(()=>r==="asks_for_approval"?i.refuse(e.device):t.keys.revoke(e.device),l("devices-device-is-removed")),await t.keys.readDevices()};return n?s(Gc,{label:l("sign-out"),text:l("devices-deletes-copy-messages-in"),act:()=>t.leaving.signOut()}):r!=="approved"?s(Gc,{label:l("devices-revoke-for-ever"),text:l("devices-device-is-signed-out"),act:o}):s(C,{children:[s(Gc,{label:l("devices-revoke-for-ever"),text:l("devices-if-no-longer-use"),act:o}),s(yy,{app:t,device:e})]})}function Gc({label:t,text:e,act:n}){let r=_o();return s("div",{class:"device-choice",children:[s("p",{id:r,children:e}),s("button",{type:"button",class:"button button-quiet is-danger","aria-describedby":r,onClick:()=>{n()},children:t})]})}function pP({app:t,device:e}){let[n,r]=g(),o=async()=>{let i=(n??"").trim();r(void 0),!(i===""||i===e.session?.label)&&(await t.run(()=>t.iris.devices.rename(e.device,i),l("renamed")),await t.keys.readDevices())};return e.session?n===void 0?s("button",{type:"button",class:"device-name",title:l("rename"),onClick:()=>r(e.session?.label??""),children:tt(e)}):s("input",{class:"field field-small",autofocus:!0,"aria-label":l("devices-name-of-device"),maxLength:64,value:n,onInput:i=>r(i.currentTarget.value),onBlur:()=>{o()},onKeyDown:i=>{i.key==="Enter"&&i.currentTarget.blur()}}):s("span",{class:"device-name",children:l("devices-device-that-was-signed")})}var by=512,hP=[{policy:"open_history",label:l("new-members-see-older"),hint:l("group-settings-turning-off-takes-nothing")},{policy:"only_admins_write",label:l("group-settings-only-admins-write")},{policy:"members_describe",label:l("group-settings-all-members-change-name")},{policy:"members_invite",label:l("group-settings-all-members-invite-people")},{policy:"admins_add",label:l("group-settings-admins-add-people-without")},{policy:"members_add",label:l("group-settings-all-members-add-people")}];function wy(t){let{role:e,policy:n,description:r,name:o}=t.about,[i,a]=g(!1),c=e==="owner"||e==="admin",u=c||e==="member"&&n.includes("members_describe");return s(C,{children:[u&&s(gP,{...t},o),s("div",{class:"group-description",children:[r!==""&&s("p",{dir:"auto",children:r}),u&&s("button",{type:"button",class:"link",onClick:()=>a(!0),children:r===""?l("group-settings-add-description"):l("group-settings-change-description")})]}),s(vP,{...t,isFixed:!c}),i&&s(yP,{...t,close:()=>a(!1)})]})}function gP({app:t,about:e,reload:n}){let[r,o]=g(e.name);return s("form",{class:"inline-form",onSubmit:i=>{i.preventDefault(),t.run(()=>t.iris.groups.rename(e.group,r.trim()),l("renamed")).then(n)},children:[s("input",{class:"field","aria-label":l("name-of-group"),dir:"auto",maxLength:100,value:r,onInput:i=>o(i.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:r.trim()===""||r.trim()===e.name,children:l("rename")})]})}function yP({app:t,about:e,reload:n,close:r}){let o=async i=>{let a=i.replace(/\r\n?/g,`
`).replaceAll("	"," ").trim(),c=new TextEncoder().encode(a).length-by;if(c>0)throw new K("invalid_group",l("group-settings-too-long-description-up",{max:String(by),excess:String(c)}));await t.iris.groups.describe(e.group,a),await n(),r(),R(l("group-settings-description-is-saved"))};return s(Y,{title:l("group-settings-description-of-group"),close:r,isKept:!0,children:s(z,{attempts:q(),submit:i=>o(i("description")),children:[s("label",{children:[l("group-settings-description"),s("textarea",{class:"field",name:"description",rows:5,autofocus:!0,dir:"auto",defaultValue:e.description})]}),s("p",{class:"form-note",children:l("group-settings-members-invited-people-see")}),s("button",{type:"submit",class:"button",children:l("save")})]})})}function vP({app:t,about:e,reload:n,isFixed:r}){let[o,i]=g(),a=o??e.policy,c=async(u,d)=>{let f=[...a.filter(m=>m!==u),...d?[u]:[]];i(f),await t.run(()=>t.iris.groups.policy(e.group,f)),await n(),i(m=>m===f?void 0:m)};return s("details",{class:"group-policies",children:[s("summary",{children:l("group-settings-permissions")}),r&&s("p",{class:"hint",children:l("group-settings-only-admins-change-these")}),hP.map(({policy:u,...d})=>s(Z,{...d,on:a.includes(u),disabled:r,set:f=>{c(u,f)}},u))]})}function _y({app:t,group:e,isAdmin:n,lastChange:r}){let[o,i]=g([]),[a,c]=g(!1),[u,d]=g();return O(()=>{let f=!0;return t.iris.webhooks.list(e).catch(()=>[]).then(h=>f&&i(h)),()=>{f=!1}},[t,e,r]),o.length===0&&!n?null:s(C,{children:[o.length>0&&s("section",{"aria-label":l("webhooks"),children:[s("h3",{children:l("webhooks")}),s("ul",{class:"webhook-list",children:o.map(({name:f,added_by:m,last_refusal:h})=>s("li",{children:[s("span",{class:"member-name",children:[s("bdi",{children:G(f)}),s("small",{class:"member-note",children:l("webhook-added-by",{name:P(m)})}),h&&s("small",{class:"webhook-refusal",children:bP(h)})]}),n&&s("button",{type:"button",class:"link","aria-label":l("webhook-remove-title",{webhook:G(f)}),onClick:()=>d(f),children:l("webhook-remove")})]},f))})]}),n&&s("button",{type:"button",class:"row-button",onClick:()=>c(!0),children:[s(x,{name:"plus"})," ",l("webhook-add")]}),a&&s(wP,{app:t,group:e,close:()=>c(!1)}),u!==void 0&&s(Ce,{title:l("webhook-remove-title",{webhook:G(u)}),text:l("webhook-remove-text"),verb:l("webhook-remove"),work:()=>t.iris.webhooks.remove(e,u).then(()=>R(l("webhook-removed"))),close:()=>d(void 0)})]})}function bP({at:t,reason:e}){let n=ge(t);switch(e){case"too_large":return l("webhook-refused-too-large",{time:n});case"too_many":return l("webhook-refused-too-many",{time:n});case"no_text":return l("webhook-refused-no-text",{time:n});default:return l("webhook-refused-unreadable",{time:n})}}function wP({app:t,group:e,close:n}){let[r,o]=g(),i=q();return r!==void 0?s(Y,{title:l("webhook-url"),close:n,isKept:!0,children:s("div",{class:"form",children:[s("p",{children:l("webhook-url-text")}),s("code",{class:"webhook-url",children:r}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:n,children:l("webhook-done")}),s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>Jn(r),children:l("webhook-copy")})]})]})},"url"):s(Y,{title:l("webhook-add"),close:n,children:s(z,{attempts:i,submit:a=>t.iris.webhooks.add(e,a("name").trim()).then(o),children:[s("p",{children:l("webhook-add-text")}),s("label",{children:[s("span",{children:l("webhook-name")}),s("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off",maxLength:64})]}),s("div",{class:"dialog-buttons",children:[s(sn,{attempts:i,close:n}),s("button",{type:"submit",class:"button",children:l("webhook-add-verb")})]})]})},"name")}var ky=100;function Sy({app:t,chat:e}){let[n,r]=g(null),[o,i]=g(),[a,c]=g(),u=e.about.value,d=e.group??"",f=e.members.value,m=y=>t.run(async()=>{let I=await t.iris.groups.roster(d,ky,y);e.members.value=y===void 0?I.items:[...e.members.value??[],...I.items],r(I.next),e.about.value=await t.iris.groups.get(d),await t.keys.readConversation(e)}),h=e.standing.value==="gone";O(()=>{h||a||m()},[d,e.lastSeq.value,a]);let p=u?.role,v=p==="owner"||p==="admin",b=y=>u?.policy.includes(y)??!1,_=v&&b("admins_add")||b("members_add"),E=p!=="invited"&&(v||b("members_invite")||_),A=y=>f?.some(I=>I.user===y),N=f&&n===null?e.encryption.value?.unconfirmed.filter(y=>!A(y))??[]:[];if(h)return null;let D=(y,I)=>{t.run(y,I).then(()=>m())},B=y=>_?t.iris.groups.add(d,y):t.iris.groups.invite(d,y),F=y=>D(()=>B(y),`${_?l("group-added"):l("invited")} ${P(y)}`),T=_?l("group-add"):l("group-invite"),j=async y=>{let I=await _P(t,d),J=y.filter(te=>!I.has(te));J.length===0?R(l("group-everybody-in-group-already")):c(J)},S=()=>i({title:l("group-leave-this-group"),text:l("group-get-no-further-messages",{name:e.name.value,successor:PP(p,u?.members)}),verb:l("group-leave"),work:()=>t.iris.groups.leave(d).then(()=>R(l("group-you-left-group")))});return s(C,{children:[u&&s(wy,{app:t,about:u,reload:m}),E&&s(xP,{app:t,verb:T,isListed:A,bring:F,offerAll:j}),s("section",{"aria-label":l("members"),children:[s("h3",{children:f&&u?SP(n===null?f.length+N.length:u.members+u.invited):l("members")}),s("ul",{class:"member-list",children:[f?.map(y=>s(AP,{app:t,group:d,member:y,note:EP(e,y.user),mine:p,act:D,confirm:i},y.user)),N.map(y=>s("li",{class:"member",children:[s(ne,{name:P(y),size:"s"}),s("span",{class:"member-name",children:[s(ve,{user:y}),s("small",{class:"member-note is-wrong",children:l("group-can-read-along-but")})]})]},y))]}),n!==null&&s("button",{type:"button",class:"link",onClick:()=>{m(n)},children:l("show-more")})]}),u&&p!=="invited"&&s(_y,{app:t,group:d,isAdmin:v,lastChange:e.lastChange.value},d),s("button",{type:"button",class:"row-button is-danger",onClick:S,children:[s(x,{name:"leave"})," ",l("group-leave-group")]}),o&&s(Ce,{...o,close:()=>i(void 0)}),a&&s(kP,{users:a,isAdding:_,admit:B,close:()=>c(void 0)})]})}async function _P(t,e){let n=new Set,r;do{let o=await t.iris.groups.roster(e,ky,r);for(let{user:i}of o.items)n.add(i);r=o.next??void 0}while(r!==void 0);return n}function kP({users:t,isAdding:e,admit:n,close:r}){let[o]=g(()=>new Set(t)),[i,a]=g(0);O(()=>()=>o.clear(),[]);let c=async()=>{let f=[];for(let m of o)await n(m).catch(h=>$e(h)==="not_accepted"?f.push(m):Promise.reject(h)),o.delete(m),a(h=>h+1);f.length>0&&R(l("blocks-left-out",{count:f.length}))},u=t.length===1?l("group-1-person-not-in"):l("group-people-not-in-group",{count:t.length}),d=i===0?l("group-includes-anybody-who-left",{question:u}):l("group-of-done",{done:i,count:t.length});return s(Ce,{title:l(e?"group-add-everybody-question":"group-invite-everybody-question"),text:d,verb:l(e?"group-add-everybody":"group-invite-everybody"),isHarmless:!0,work:c,close:r})}function SP(t){return l("group-member-members",{count:t})}function PP(t,e=0){return e===1&&t!=="invited"?l("group-last-one-so-nobody"):t==="owner"?l("group-another-member-becomes-owner"):""}function xP({app:t,verb:e,isListed:n,bring:r,offerAll:o}){let[i,a]=g(""),[c,u]=g(!1),{users:d,hasMore:f,everybody:m}=so(t.user,en(t.chats.value.values())),{typed:h,matches:p}=cn(i,d),v=p.filter(A=>!n(A)),b=Yr(h),_=A=>{a(""),r(A)},E=Gr(i,h,_);return s(C,{children:[s("form",{class:"inline-form",onSubmit:A=>{A.preventDefault(),E()},children:[s("input",{class:"field",placeholder:l("name-of-person"),"aria-label":l("group-name-person-bring-in"),autocapitalize:"off",spellcheck:!1,value:i,onFocus:()=>u(!0),onInput:A=>a(A.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:b===void 0&&h.is!=="searching",children:e})]}),h.is!=="nothing"&&s(Vr,{typed:h}),c&&s("div",{class:"pick-list pick-list-short",children:[h.is==="nothing"&&(v.length>1||f)&&s(Ki,{add:()=>{t.run(()=>m().then(o))}}),s(qi,{users:v,add:_})]})]})}function EP(t,e){let n=t.encryption.value;if(!n?.allows_plain)return n?.not_admitted.includes(e)?l("group-not-admitted-so-cannot"):t.awaited.includes(e)?l("invited-not-here-yet"):n?.without_keys.includes(e)?l("cannot-read-yet"):void 0}function AP({app:t,group:e,member:n,note:r,mine:o,act:i,confirm:a}){let{user:c,role:u}=n,d=c!==t.user&&(o==="owner"||o==="admin"&&(u==="member"||u==="invited")),f=P(c),m=()=>t.iris.groups.remove(e,c),h=v=>t.iris.groups.role(e,c,v),p=v=>{let b=v.value;if(b==="member"||b==="admin")return i(()=>h(b),l("group-changed"));v.value=u??"",a(b==="remove"?{title:l("group-remove",{name:f}),text:l("group-gets-no-further-messages",{name:f}),verb:l("group-remove-text"),work:m}:{title:l("group-make-owner",{name:f}),text:l("group-become-admin-only-can",{name:f}),verb:l("group-hand-over"),work:()=>h("owner")})};return s("li",{class:"member",children:[s(ne,{name:P(c),size:"s"}),s("span",{class:"member-name",children:[s(ve,{user:c}),c===t.user&&s("small",{children:[" ",l("group-you")]}),u==="invited"&&s("small",{children:[" ",l("group-invited")]}),r&&s("small",{class:"member-note",children:r})]}),d&&u==="invited"?s("button",{type:"button",class:"link",onClick:()=>i(m,l("group-removed",{name:f})),children:l("group-withdraw")}):d?s("select",{class:"field field-small","aria-label":l("group-role-of",{user:c}),value:u,onChange:v=>p(v.currentTarget),children:[s("option",{value:"member",children:l("member")}),(o==="owner"||u==="admin")&&s("option",{value:"admin",children:l("group-admin")}),(o==="owner"||u==="owner")&&s("option",{value:"owner",children:l("owner")}),s("option",{value:"remove",children:l("group-remove-from-group")})]}):u!=="member"&&u!==null&&s("span",{class:"member-role",children:l("group-role",{role:u})})]})}function Py(){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:l("panels-language")}),_e()!=="en"&&s("small",{children:l("panels-translation-note")})]}),s("select",{class:"field field-small",value:na(),onChange:t=>hu(t.currentTarget.value),children:[s("option",{value:"system",children:l("panels-language-of-browser")}),Object.entries(ta).map(([t,e])=>s("option",{value:t,lang:t,children:e},t))]})]})}var CP={unknown:"notify-not-in-front",off:"notify-not-in-front",on:"notify-reach-on",notInBrowser:"notify-reach-not-in-browser",notOnServer:"notify-reach-not-on-server",noAnswer:"notify-reach-no-answer"};function xy({app:t}){let{notifications:e,wasAsked:n}=t.preferences.value,r=Mn()||["default","granted"].includes(Ne());if(!ks.value||!t.session.isAccount||e||n||!r)return null;let o=i=>{document.querySelector(".chat-row")?.focus(),lc(t,i)};return s("section",{class:"banner offer","aria-label":l("notify-offer-label"),children:[s("p",{children:Mn()?l("notify-offer-home-screen"):l("notify-offer")}),!Mn()&&s("button",{type:"button",class:"button",onClick:()=>o(!0),children:l("notify-offer-yes")}),s("button",{type:"button",class:"link",onClick:()=>o(!1),children:Mn()?l("notify-offer-close"):l("notify-offer-no")})]})}function Ey({app:t}){let[e,n]=[t.preferences.value,Ne()],r=e.notifications&&n==="granted";O(()=>Ap(t),[t]);let o=Mn()?l("notify-home-screen"):l("notify-unsupported"),i=l(CP[r||Wn.value==="noAnswer"?Wn.value:"unknown"]);return s(C,{children:[s(Z,{label:l("notify-switch"),hint:n==="unsupported"?o:n==="denied"?l("notify-denied"):i,on:r,disabled:n==="unsupported"||n==="denied",set:a=>{lc(t,a)}}),r&&s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:l("notify-shows")}),s("small",{children:l("notify-shows-hint")})]}),s("select",{class:"field field-small",value:Pn(e),onChange:a=>{Ep(t,a.currentTarget.value)},children:Nf.map(a=>s("option",{value:a,children:l(`notify-detail-${a}`)},a))})]}),s(OP,{app:t})]})}function Ay({app:t,chat:e}){if(!e.muted.value)return null;let n=r=>{let o=()=>{e.mentionsMuted.value=!r};t.iris.flag(e.target,{mute_mentions:!r}).then(o,i=>R(ee(i)))};return s(Z,{label:l("notify-mentions"),hint:l("notify-mentions-hint"),on:!e.mentionsMuted.value,set:n})}function OP({app:t}){let[e,n]=g([]),[r,o]=g(!1),i=async()=>{if(!r){o(!0),n([[l("notify-sending"),""]]);try{let[a,c]=await Promise.all([Cp(t),t.iris.devices.list()]),u=d=>d===t.session.device?l("notify-this-browser"):c.find(f=>f.device===d)?.label??d;n(a.map(({device:d,result:f})=>[u(d),Dt(`notify-result-${f}`)?l(`notify-result-${f}`):f]))}catch(a){n([[l("notify-test-failed"),a instanceof K?a.message:ee(a)]])}o(!1)}};return s("div",{class:"notification-test",children:[s("button",{type:"button",class:"link","aria-disabled":r,onClick:()=>{i()},children:l("notify-send-test")}),s("div",{role:"status",children:e.map(([a,c],u)=>s("p",{class:"setting-text",children:[s("span",{children:a})," ",s("small",{children:c})]},u))})]})}var Hi=3600,MP=[Hi,8*Hi,24*Hi,168*Hi],TP={from:"22:00",until:"07:00"};function Cy({label:t,none:e,end:n,set:r}){let o=i=>r(i===0?void 0:Pt()+i*1e3);return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:s("span",{children:t})}),s("select",{class:"field field-small",value:n===void 0?0:"end",onChange:i=>o(Number(i.currentTarget.value)),children:[s("option",{value:0,children:e}),n!==void 0&&s("option",{value:"end",children:l("quiet-until",{time:dc(n)})}),MP.map(i=>s("option",{value:i,children:Gt(i)},i))]})]})}function Oy({app:t,chat:e}){let n=i=>{t.run(async()=>{await t.iris.flag(e.target,i>0&&Number.isFinite(i)?{mute_until:i}:{mute:i>0}),e.muteEnd.value=i})},r=e.muteEnd.value,o=t.quiet.hours.value!==void 0;return s(C,{children:[s(Z,{label:l("panels-mute"),on:e.muted.value,set:i=>n(i?Number.POSITIVE_INFINITY:0)}),e.muted.value&&o&&s(Cy,{label:l("quiet-how-long"),none:l("quiet-always"),end:Number.isFinite(r)?r:void 0,set:i=>n(i??Number.POSITIVE_INFINITY)})]})}function My({app:t}){let[e,n]=g(!1),r=t.quiet.hours.value;if(!r)return null;let{daily:o,wholeDays:i,isExact:a}=Xl(r.spans),c=[o&&l("quiet-daily",o),...i.map(u=>ci(Wr.indexOf(u),"long"))].filter(Boolean);return s(C,{children:[s(Cy,{label:l("quiet-pause"),none:l("quiet-off"),end:r.paused_until>Pt()?r.paused_until:void 0,set:u=>{t.run(()=>t.quiet.pause(u??0))}}),s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:l("quiet-hours")}),s("small",{children:a?c.join(", ")||l("quiet-off"):l("quiet-by-program")})]}),s("button",{type:"button",class:"link","aria-label":l("quiet-change-label"),onClick:()=>n(!0),children:l("quiet-change")})]}),e&&s(IP,{app:t,close:()=>n(!1)})]})}function IP({app:t,close:e}){let{spans:n=[],zone:r=""}=t.quiet.hours.value??{},o=Xl(n),[i,a]=g(o.daily!==void 0||n.length===0),[c,u]=g(o.daily??TP),[d,f]=g(o.wholeDays),m=q(),h=new Intl.DateTimeFormat().resolvedOptions().timeZone,p=(b,_)=>f(Wr.filter(E=>E===b?_:d.includes(E))),v=(b,_)=>s("label",{children:[s("span",{children:_}),s("input",{class:"field",type:"time",required:!0,value:c[b],onInput:E=>u({...c,[b]:E.currentTarget.value})})]});return s(Y,{title:l("quiet-hours"),close:e,children:s(z,{attempts:m,submit:()=>t.quiet.schedule({daily:i?c:void 0,wholeDays:d}).then(e),children:[s("p",{children:l("quiet-text")}),s(Z,{label:l("quiet-each-day"),on:i,set:a}),i&&s("div",{class:"quiet-times",children:[v("from",l("quiet-from")),v("until",l("quiet-to"))]}),s("fieldset",{class:"quiet-days",children:[s("legend",{children:l("quiet-whole-days")}),Wr.map((b,_)=>s("button",{type:"button",title:ci(_,"long"),"aria-pressed":d.includes(b),onClick:()=>p(b,!d.includes(b)),children:ci(_,"short")},b))]}),s("p",{class:"hint",children:n.length>0&&r!==""&&r!==h?l("quiet-other-zone",{zone:h,before:r}):l("quiet-zone",{zone:h})}),s("div",{class:"dialog-buttons",children:[s(sn,{attempts:m,close:e}),s("button",{type:"submit",class:"button",children:l("quiet-save")})]})]})})}function Ty({app:t}){if(!t.quiet.isOn)return null;let e=t.quiet.hours.value?.paused_until??0;return s("p",{class:"banner quiet-banner",children:[s(x,{name:"moon",size:16}),e>Pt()?l("quiet-paused",{time:dc(e)}):l("quiet-now")]})}function Iy({title:t,user:e,name:n,save:r,close:o}){return s(Y,{title:t,close:o,children:s(z,{attempts:q(),submit:i=>r(i("name")).then(o),children:[s("label",{children:[l("rename-display-name"),s("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),s("p",{class:"form-note",children:l("rename-everybody-sees-also-on",{user:e})}),s("button",{type:"submit",class:"button",children:l("save")})]})})}var Vc="iris.theme",Ry=matchMedia("(prefers-color-scheme: dark)");function io(){try{let t=localStorage.getItem(Vc);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function Ny(t){try{localStorage.setItem(Vc,t)}catch{}$i(t)}function $i(t){let e=t==="dark"||t==="system"&&Ry.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function Dy(){$i(io()),Ry.addEventListener("change",()=>$i(io())),addEventListener("storage",({key:t})=>t===Vc&&$i(io()))}function Ly({app:t}){let e=()=>t.panel.value="none";switch(t.panel.value){case"settings":return s(RP,{app:t,close:e});case"devices":return s(vy,{app:t,close:e});case"encryption":return t.open.value?s(jh,{app:t,chat:t.open.value,close:e}):null;case"info":return t.open.value?s(LP,{app:t,close:e}):null;default:return null}}function RP({app:t,close:e}){let[n,r]=g(io()),[o,i]=g();O(()=>{t.run(async()=>i(await t.iris.settings()))},[]);let a=c=>{t.run(async()=>{await t.iris.changeSettings(c),i(await t.iris.settings())})};return s(on,{title:l("panels-settings"),close:e,children:[s("div",{class:"person-card",children:[s(ne,{name:P(t.user),size:"l"}),s("div",{children:[s("strong",{children:s(ve,{user:t.user})}),t.session.isAccount&&s(NP,{user:t.user})]})]}),s("section",{"aria-label":l("panels-appearance"),children:[s("h3",{children:l("panels-appearance")}),s("div",{class:"segments",role:"radiogroup","aria-label":l("panels-theme"),children:["system","light","dark"].map(c=>s("label",{class:"segment",children:[s("input",{type:"radio",name:"theme",checked:n===c,onChange:()=>{Ny(c),r(c)}}),s("span",{children:c==="system"?l("panels-as-system"):c==="light"?l("panels-light"):l("panels-dark")})]},c))}),s(Py,{})]}),s("section",{"aria-label":l("panels-messages"),children:[s("h3",{children:l("panels-messages")}),s(Ey,{app:t}),s(My,{app:t}),s(Z,{label:l("panels-enter-sends"),hint:vt()?Gn(t)?l("panels-shift-enter-make-new"):l("panels-ctrl-and-enter-send"):l("panels-otherwise-new-line"),on:Gn(t),set:c=>{bh(t,c)}})]}),o&&s("section",{"aria-label":l("panels-privacy"),children:[s("h3",{children:l("panels-privacy")}),s(Z,{label:l("panels-read-receipts"),hint:l("panels-off-neither-give-nor"),on:o.read_receipts,set:c=>a({read_receipts:c})}),s(Z,{label:l("panels-typing"),hint:l("panels-off-neither-show-nor"),on:o.typing,set:c=>a({typing:c})}),s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:l("panels-last-seen")}),s("small",{children:l("panels-who-sees-when-were")})]}),s("select",{class:"field field-small",value:o.last_seen,onChange:c=>a({last_seen:c.currentTarget.value}),children:[s("option",{value:"everybody",children:l("panels-everybody")}),s("option",{value:"contacts",children:l("panels-contacts")}),s("option",{value:"nobody",children:l("panels-nobody")})]})]})]}),s(cg,{app:t}),t.keys.isReady.value&&s(DP,{app:t}),t.session.isAccount&&s(Jp,{app:t}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(x,{name:"devices"})," ",l("devices")]}),!t.keys.isOn&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="turnOnEncryption",children:[s(x,{name:"lock"})," ",l("turn-on-encryption")]}),t.keys.isReady.value&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(x,{name:"key"})," ",mi(t)]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>{t.leaving.signOut()},children:[s(x,{name:"leave"})," ",l("sign-out-of-this")]})]})}function NP({user:t}){let[e,n]=g(!1),r=o=>Hf(o).then(()=>R(l("panels-your-name-is-changed")));return s(C,{children:[s("button",{type:"button",class:"link",onClick:()=>n(!0),children:l("panels-change-your-name")}),e&&s(Iy,{title:l("panels-change-your-name"),user:t,name:P(t),save:r,close:()=>n(!1)})]})}function DP({app:t}){let[e,n]=g(),{encryption:r}=t.iris,o=async()=>n(await r.isStrict());return O(()=>{t.run(o)},[]),s("section",{"aria-label":l("encryption"),children:[s("h3",{children:l("encryption")}),s(Z,{label:l("panels-strict-checks"),hint:l("panels-for-those-who-do"),on:e??!1,disabled:e===void 0,set:i=>{t.keys.change(()=>r.setStrict(i).then(o))}})]})}function LP({app:t,close:e}){let n=t.open.value;if(!n)return null;let r=i=>{t.run(async()=>{await t.iris.flag(n.target,i),n.pinned.value=i.pin??n.pinned.value,n.archived.value=i.archive??n.archived.value})},o=i=>{t.run(()=>ln(t,n.user??"",i))};return s(on,{title:n.isGroup?l("panels-group"):l("panels-contact"),close:e,children:[s("div",{class:"person-big",children:[s(qn,{chat:n,size:"xl"}),s("h3",{children:n.name.value})]}),n.conversation!==void 0&&s("section",{"aria-label":l("panels-this-chat"),children:[!n.isNotes&&s(Oy,{app:t,chat:n}),s(Ay,{app:t,chat:n}),s(Z,{label:l("panels-pin-to-top"),on:n.pinned.value,set:i=>r({pin:i})}),s(Z,{label:l("panels-archive"),on:n.archived.value,set:i=>r({archive:i})}),s(Gg,{app:t,chat:n}),s("button",{type:"button",class:"row-button",onClick:()=>{Km(t,n)},children:[s(x,{name:"unread"})," ",l("panels-mark-unread")]})]}),n.isGroup&&s(Sy,{app:t,chat:n},n.key),!n.isGroup&&n.user!==t.user&&s("button",{type:"button",class:"row-button is-danger",onClick:()=>o(!n.blocked.value),children:[s(x,{name:"block"})," ",l(n.blocked.value?"panels-unblock":"panels-block",{name:n.name.value})]})]})}function jy({users:t,profile:e,choose:n,signedIn:r}){let{name:o,only_provider:i}=Hn();return s("main",{class:"screen",children:[s(we,{size:64}),s("h1",{children:l("screens-welcome-to-iris")}),o!==null&&s("p",{children:l("screens-sign-in-to",{organisation:o})}),t.length>0&&s(C,{children:[s("p",{children:l("screens-go-on-as")}),s("div",{class:"screen-users",children:t.map(a=>s("button",{type:"button",class:"pick",onClick:()=>n(a),children:[s(ne,{name:a}),a]},a))})]}),s(wc,{profile:e,signedIn:r,children:s(hc,{profile:e,signedIn:r})}),s(zp,{}),!i&&s("p",{class:"hint",children:l("screens-new-here-or-lost")})]})}function Fy({session:t,profile:e,signedIn:n}){let r=()=>e.signOut(t).then(()=>location.reload(),console.error),{user:o,device:i}=t,[a,c]=g();return O(()=>{U("suspension",{user:o,device:i}).then(({suspended:u})=>c(u),()=>c(!1))},[]),s("main",{class:"screen","aria-live":"assertive",children:[s(we,{size:64}),s("h1",{children:a?l("screens-your-account-is-suspended"):l("screens-you-were-signed-out")}),a&&s("p",{children:l("screens-signing-in-works-again")}),a===!1&&s("p",{children:l("screens-sign-in-again-go")}),s(wc,{profile:e,user:t.user,signedIn:n,children:s(hc,{profile:e,user:t.user,signedIn:n})}),s("button",{type:"button",class:"link",onClick:()=>{r()},children:l("screens-delete-messages-from-browser",{user:t.user})})]})}function By(t){let{session:e,code:n,profile:r}=t,{title:o,text:i,again:a}=jP(n,e);return O(()=>{n==="device_revoked"&&r.signOut(e).then(Es,console.error)},[n]),s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(x,{name:a===void 0?"key":"alert",size:36})}),s("h1",{children:o}),s("p",{children:i}),a!==void 0&&s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:a})]})}function jP(t,{user:e,isAccount:n}){if(n&&t==="device_revoked")return{title:l("screens-this-browser-was-signed"),text:l("screens-or-administrator-removed-from"),again:l("screens-sign-in-again")};if(n&&t==="bad_token")return{title:l("screens-iris-had-to-stop"),text:l("screens-you-are-still-signed"),again:l("screens-load-again")};let r=l("screens-whoever-runs-server-makes",{user:e});switch(t){case"token_expired":return{title:l("screens-sign-in-link-run"),text:l("screens-links-last-at-most",{ask:r})};case"bad_token":case"token_revoked":return{title:l("screens-sign-in-link-not"),text:l("screens-your-messages-are-kept",{ask:r})};case"wrong_device":return{title:l("screens-link-for-another-device"),text:l("screens-each-sign-in-link")};case"device_revoked":return{title:l("screens-this-browser-was-signed"),text:l("screens-removed-from-devices-so",{user:e})};case"too_many_devices":return{title:l("screens-too-many-devices"),text:l("screens-as-many-devices-as",{user:e}),again:l("try-again")};case"replaced":return{title:l("screens-open-elsewhere"),text:l("screens-device-connected-from-another"),again:l("screens-use-it-here")};case"invalid_name":return{title:l("screens-this-link-does-not"),text:l("screens-name-in-not-possible",{ask:r})};default:return{title:l("screens-iris-had-to-stop"),text:be(t),again:l("screens-load-again")}}}function Uy({app:t}){return s("div",{class:"notice",role:"alert",children:[s("div",{children:[s("strong",{children:l("screens-browser-could-not-keep")}),s("p",{children:l("screens-storage-full-switched-off")})]}),s("button",{type:"button",class:"button",onClick:()=>{t.leaving.startAgain()},children:l("screens-load-again")})]})}function Wy({hasStorage:t}){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(x,{name:"alert",size:36})}),s("h1",{children:t?l("screens-iris-could-not-start"):l("screens-browser-keeps-nothing-for")}),s("p",{children:t?l("screens-part-page-did-not"):l("screens-storage-switched-off-for")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:l("screens-load-again")})]})}function Ky(){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(x,{name:"alert",size:36})}),s("h1",{children:l("screens-browser-used-another-version")}),s("p",{children:l("screens-version-cannot-read-what")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:l("screens-load-again")})]})}function qy(){return s("main",{class:"screen","aria-live":"assertive",children:[s(we,{size:64}),s("h1",{children:l("screens-iris-was-updated")}),s("p",{children:l("screens-close-other-tabs-windows")})]})}var Hy="#shared",$y="take shared";var Xi=w(void 0);function Xy(){if(location.hash!==Hy)return;history.replaceState(null,"",location.pathname+location.search);let{port1:t,port2:e}=new MessageChannel;t.onmessage=({data:n})=>{Xi.value=n??void 0,n||R(l("share-lost"))},navigator.serviceWorker?.controller?.postMessage($y,[e])}function zy({app:t}){return Xi.value?s(FP,{app:t,...Xi.value}):null}function FP({app:t,text:e,files:n}){let{field:r,matching:o}=Ii(t),i=()=>{Xi.value=void 0};Rt(i);let a=c=>{let u=t.chatOf(c);if(n.length>0&&!an(t,u)){R(l("share-no-files"));return}i(),t.openChat(u),e!==""&&t.setDraft(u,[u.draft.value,e].filter(Boolean).join(`
`)),u.offer.add(t,n)};return s(Y,{title:l("share-title"),close:i,isKept:!0,children:[s("p",{class:"dialog-subject",dir:"auto",children:[...n.map(({name:c})=>G(c)),e].filter(Boolean).join(", ")}),r,s("div",{class:"pick-list",children:[o.map(({key:c,name:u,isGroup:d})=>s("button",{type:"button",class:"pick",onClick:()=>a(c),children:[s(ne,{name:u,size:"s",group:d}),s("span",{children:u})]},c)),o.length===0&&s("p",{class:"hint",children:l("forward-no-chat")})]})]})}var BP=1e3;function Jy({app:t}){let e=t.state.value.status==="syncing"&&t.keys.status.value?.status!=="setting_up",[n,r]=g(!1);if(O(()=>{r(!1);let i=setTimeout(()=>r(e),BP);return()=>clearTimeout(i)},[e]),!e||!n)return null;let o=t.caughtUp.value;return s("p",{class:"banner",role:"status",children:[s("span",{class:"spinner","aria-hidden":"true"}),l("list-catching-up"),o>0&&s("small",{"aria-hidden":"true",children:l("list-caught-up",{count:o})})]})}function Gy({app:t}){let{newDevices:e}=t.keys,[n]=e.list.value;if(!n)return null;let r=()=>{document.querySelector(".chat-row")?.focus(),e.confirm(n.device)},o=()=>{t.panel.value="devices",R(l("new-device-advice",{device:tt(n)}))};return s("section",{class:"banner offer new-device","aria-label":l("new-device-label"),children:[s("p",{role:"status",children:l("new-device-can-read",{device:tt(n)})}),s("button",{type:"button",class:"button",onClick:r,children:l("new-device-mine")}),s("button",{type:"button",class:"link",onClick:o,children:l("new-device-not-mine")})]})}function Vy({app:t}){let[e,n]=g(!1),{attempt:r,problem:o}=q();if(ii.value!==t.user)return null;let i=()=>{document.querySelector(".chat-row")?.focus(),ii.value=void 0};return e?s(Xr,{app:t,canReplaceKey:t.recovery.wrapped.value.length>0,close:i}):s("section",{class:"banner offer","aria-label":l("password-weak-label"),children:[s("p",{children:l("password-weak")}),s("button",{type:"button",class:"button",onClick:()=>r(()=>t.recovery.prepareChange().then(()=>n(!0))),children:l("credentials-change-password")}),s("button",{type:"button",class:"link",onClick:i,children:l("password-weak-keep")}),s(fe,{text:o})]})}function Yy({app:t}){let e=W(null),n=t.list.value,r=t.filter.value.trim(),[o,i]=g({});O(()=>i({}),[r===""]);let a=Cc(t,r,o.chat,o.from),c=Ti(r,n),u=d=>{let f={ArrowDown:1,ArrowUp:-1}[d.key];if(f===void 0||d.target instanceof HTMLSelectElement)return;let m=[...e.current?.querySelectorAll(".chat-row, .hit")??[]],h=m.indexOf(document.activeElement);m[h<0?0:h+f]?.focus(),d.preventDefault()};return s("nav",{class:"sidebar","aria-label":l("list-chats"),onKeyDown:u,children:[s("header",{class:"bar sidebar-head",children:[s(we,{}),s("h2",{children:t.showArchived.value?l("list-archived"):l("list-chats")}),s(H,{icon:"devices",label:l("devices"),onClick:()=>t.panel.value="devices"}),s(H,{icon:"settings",label:l("list-settings"),onClick:()=>t.panel.value="settings"}),s(H,{icon:"compose",label:l("list-new-chat"),class:"accent",onClick:()=>t.dialog.value="newChat"})]}),s("div",{class:"list-tools",children:[s(dg,{app:t,openFirst:()=>e.current?.querySelector(".chat-row, .hit")?.click()}),r===""&&s(jg,{app:t})]}),r===""&&t.onlyUnread.value&&s(Fg,{app:t}),a&&s(fg,{app:t,narrowing:o,narrow:i}),s(UP,{app:t}),s(Jy,{app:t}),!t.open.value&&s(wi,{app:t}),s(Ty,{app:t}),s(Gy,{app:t}),s(Xp,{app:t}),s(xy,{app:t}),s(Ih,{app:t}),s(Zp,{app:t}),s(Vy,{app:t}),s("div",{class:"chat-list",ref:e,children:[n.length>0&&s("div",{role:"list",children:n.map(d=>s(WP,{app:t,chat:d},d.key))}),s(mg,{users:c,open:d=>Qy(t,t.chatWith(d))}),a?s($h,{app:t,text:r,results:a,hasChats:n.length+c.length>0}):n.length===0&&!t.onlyUnread.value&&s(HP,{app:t})]}),(t.hasArchived.value||t.showArchived.value)&&s("button",{type:"button",class:"archive-link",onClick:()=>t.showArchived.value=!t.showArchived.value,children:[s(x,{name:t.showArchived.value?"back":"archive",size:18}),t.showArchived.value?l("list-all-chats"):l("list-archived")]}),s(ui,{app:t})]})}function Qy(t,e){t.openChat(e),t.filter.value=""}function UP({app:t}){let{status:e,reason:n}=t.state.value;if(e!=="connecting"&&t.keys.isServerOld)return s("p",{class:"banner",role:"status",children:l("list-server-too-old")});if(e!=="connecting"&&t.keys.status.value?.status!=="setting_up")return null;let o=n?.code==="unavailable"||!navigator.onLine?l("list-offline"):n?be(n.code):l("list-connecting");return s("p",{class:"banner",role:"status",children:[s("span",{class:"spinner","aria-hidden":"true"}),o]})}function WP({app:t,chat:e}){let{unread:n}=e,r=e.name.value,o=t.open.value===e,i=(e.newest.value?.item??e.last.value)?.sent_at;return s("div",{role:"listitem",children:s("button",{type:"button",class:`chat-row${o?" is-open":""}${e.isUnread?" has-unread":""}`,"aria-current":o?"true":void 0,onClick:()=>Qy(t,e),children:[s(qn,{chat:e}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:r}),e.muted.value&&s(x,{name:"mute",size:14}),e.pinned.value&&s(x,{name:"pin",size:14}),i?s("time",{class:"chat-row-time",children:Be(i)}):null]}),s("span",{class:"chat-row-line",children:[s(KP,{app:t,chat:e}),e.isMentioned&&s("span",{class:"badge badge-mention",role:"img","aria-label":l("list-mentioned"),title:l("list-mentioned"),children:"@"}),n===0&&e.markedUnread.value&&s("span",{class:"badge badge-mark",role:"img","aria-label":l("list-marked-unread")}),n>0&&s("span",{class:`badge${e.muted.value?" badge-quiet":""}`,"aria-label":l("list-unread",{count:n}),children:n>99?"99+":n})]})]})]})})}function KP({app:t,chat:e}){if(e.typing.value.size>0)return s("span",{class:"chat-row-preview is-typing",children:l("chat-typing")});if(e.hasDraft&&t.open.value!==e)return s("span",{class:"chat-row-preview",children:[s("em",{children:l("list-draft")})," ",e.edit.value?.text??(e.draft.value||e.offer.files.value[0]?.file.name)]});let n=!!e.waiting.value.findLast(tn)?.failed;return n||e.lost.value.length>0&&e.unread===0?s("span",{class:"chat-row-preview is-failed",children:[s(Mt,{state:"failed"}),n?l("ticks-failed"):l("list-lost")]}):s("span",{class:"chat-row-preview",children:e.standing.value==="invited"?l("list-invited"):s(qP,{app:t,chat:e})})}function qP({app:t,chat:e}){let n=e.last.value,{item:r,upTo:o=0}=e.newest.value??{},i=n!==void 0&&n.seq>o&&!r?.sending,a=r!==void 0&&Xn(r)&&e.awaitsKeyChanges.value;O(()=>{a&&t.keys.readConversation(e)},[e,a]);let c=(d,f)=>e.folds(d.from)?l("blocks-folded"):s(C,{children:[d.from===t.user&&s(Mt,{state:ws(e,d)}),d.from!==t.user&&e.isGroup&&s("span",{class:"chat-row-from",children:[P(d.from),": "]}),f]});if(i&&hm(n))return l("list-unreadable");if(i&&"change"in n)return An(n,n.from,t.user);if(i&&n.notice)return wl(n.notice);if(i&&!mm(n)&&!("kind"in n&&n.kind===0))return c(n,Cs(n));let u=e.unread>0&&t.state.value.status==="syncing";return r?r.type==="lost"?l("list-unreadable"):mh(e,r,t.user)?l("past-closed-preview"):a?s("span",{class:"skeleton"}):_t(r)||r.type==="deleted"?le(r,t.user):c(r,le(r,t.user)):i||u||!e.newest.value?s("span",{class:"skeleton"}):l("list-no-messages")}function HP({app:t}){return t.isListed.value?s("div",{class:"list-empty",children:[s("p",{children:t.showArchived.value?l("list-no-archived"):l("list-no-chats")}),!t.showArchived.value&&s($p,{}),!t.showArchived.value&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:l("list-start")})]}):s("div",{class:"list-skeleton","aria-label":l("list-loading"),role:"status",children:[0,1,2,3,4].map(e=>s("span",{class:"row-skeleton",children:[s("span",{class:"skeleton skeleton-round"}),s("span",{class:"row-skeleton-text",children:[s("span",{class:"skeleton"}),s("span",{class:"skeleton"})]})]},e))})}var ot=w(s(zi,{}));function $P(){return ot.value}function zi(){return s("main",{class:"screen","aria-label":l("main-starting"),"aria-busy":"true",children:s(we,{size:64})})}function XP({user:t}){return O(()=>lm(t),[t]),s(zi,{})}function zP({app:t}){let{status:e,reason:n}=t.state.value,r=t.open.value,o=t.panel.value,i=t.tokens.ended.value,a=i||(n?.code??"");if(e==="closed"||t.leaving.isSigningOut.value)return s(zi,{});let c=t.hasNoStorage.value,{isAccount:u}=t.session;if(u&&(a==="no_session"||a==="token_revoked"))return s(XP,{user:t.user});if(!c&&(e==="stopped"||i!==""||a==="token_expired"&&!u))return s(By,{session:t.session,code:a,profile:t.profile});if(t.recovery.isOpening.value&&!n&&!c)return s(zi,{});let d=t.keys.status.value;return!c&&(d?.status==="waiting_for_approval"||d?.status==="removed")?s(nh,{app:t,status:d}):s("main",{class:`page${r?" has-open":""}${o==="none"?"":" has-panel"}`,"aria-label":`Iris: ${t.user}`,children:[s("h1",{class:"unseen",children:"Iris"}),s(Yy,{app:t}),r?s(Yg,{app:t,chat:r}):s(Qg,{app:t}),s(Ly,{app:t}),s(my,{app:t}),s(zy,{app:t}),s(fi,{}),c?s(Uy,{app:t}):s(rh,{app:t}),t.dialog.value==="none"&&s(Tt,{})]})}async function Yc(t,e,n){let r=await oi.start(t,e,n);ot.value=s(zP,{app:r}),xp(r),pp(),Sm(r),ae(()=>{r.keys.isReady.value&&e.dropInvitationKey(t.user).catch(()=>{})}),ae(()=>{let{unread:i}=r,a=r.open.value?.name.value;document.title=`${i.value>0?`(${i.value}) `:""}${a===void 0?"Iris":`${a} · Iris`}`});let o=X(()=>["syncing","live"].includes(r.state.value.status));t.isAccount&&ae(()=>{o.value&&$m(r.iris).catch(()=>{})}),addEventListener("keydown",i=>{if(i.key==="Escape"&&!document.querySelector("dialog[open]")&&r.closeTop(),i.key==="k"&&(i.ctrlKey||i.metaKey)){i.preventDefault();let a=document.querySelector(".search input");a?.focus(),a?.select()}})}function JP(t,e,n){let r=s(Fy,{session:t,profile:e,signedIn:n});ot.value=r,e.listen(({kind:o,user:i})=>{ot.value===r&&i===t.user&&(o==="signedIn"||o==="signedOut")&&location.reload()})}async function GP(){Dy(),km(),py(),hy(),Pp(),Xy();let t=document.getElementById("app");t&&Au(s($P,{}),t),addEventListener("hashchange",()=>(um()||rc())&&location.reload()),Vu();let e=await Ps.open(()=>ot.value=s(qy,{}));e.dropOrphanedDraftParts().catch(m=>console.error("iris: old drafts were not deleted",m));let n=m=>Yc(m,e).catch(Qc),r=cm(),o=kp();if(o){ot.value=s(Kp,{answer:o,profile:e,signedIn:n});return}let i=tm();if(i!==void 0){ot.value=s(qp,{link:i,profile:e,signedIn:n});return}let a=dp();if(a){ot.value=s(oh,{scanned:a,profile:e,signedIn:n});return}let c=await am(e);if(c?.session.user===r)return JP(c.session,e,n);if(c)return Yc(c.session,e,c.recovery);let u=async m=>{Le(m);let h=await e.session(m);h&&await Yc(h,e)},d=await e.users(),[f]=d;if(f!==void 0&&d.length===1&&(await e.session(f))?.isAccount)return u(f);ot.value=s(jy,{users:d,profile:e,signedIn:n,choose:m=>{u(m).catch(Qc)}})}function Qc(t){console.error("iris: the page cannot start",t),ot.value=t instanceof Vt?s(Ky,{}):s(Wy,{hasStorage:!(t instanceof Rr)})}GP().catch(Qc);
