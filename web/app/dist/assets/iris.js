var Ye=class{constructor(e){this.value=e}valueOf(){return this.value}},oe=class extends Ye{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},Oe=class extends Ye{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},Qe=class t extends Ye{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof Ye)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof Ye&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Mu=100,mb="⁨",hb="⁩";function gb(t,e,n){if(n===e||n instanceof Oe&&e instanceof Oe&&n.value===e.value)return!0;if(e instanceof Oe&&typeof n=="string"){let o=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===o)return!0}return!1}function Tu(t,e,n){return e[n]?xn(t,e[n].value):(t.reportError(new RangeError("No default")),new oe)}function ga(t,e){let n=[],o=Object.create(null);for(let r of e)r.type==="narg"?o[r.name]=po(t,r.value):n.push(po(t,r));return{positional:n,named:o}}function po(t,e){switch(e.type){case"str":return e.value;case"num":return new Oe(e.value,{minimumFractionDigits:e.precision});case"var":return yb(t,e);case"mesg":return vb(t,e);case"term":return bb(t,e);case"func":return wb(t,e);case"select":return kb(t,e);default:return new oe}}function yb(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new oe(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new oe(`$${e}`);if(n instanceof Ye)return n;switch(typeof n){case"string":return n;case"number":return new Oe(n);case"object":if(Qe.supportsValue(n))return new Qe(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new oe(`$${e}`)}}function vb(t,{name:e,attr:n}){let o=t.bundle._messages.get(e);if(!o)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new oe(e);if(n){let r=o.attributes[n];return r?xn(t,r):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new oe(`${e}.${n}`))}return o.value?xn(t,o.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new oe(e))}function bb(t,{name:e,attr:n,args:o}){let r=`-${e}`,i=t.bundle._terms.get(r);if(!i)return t.reportError(new ReferenceError(`Unknown term: ${r}`)),new oe(r);if(n){let c=i.attributes[n];if(c){t.params=ga(t,o).named;let u=xn(t,c);return t.params=null,u}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new oe(`${r}.${n}`)}t.params=ga(t,o).named;let l=xn(t,i.value);return t.params=null,l}function wb(t,{name:e,args:n}){let o=t.bundle._functions[e];if(!o)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new oe(`${e}()`);if(typeof o!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new oe(`${e}()`);try{let r=ga(t,n);return o(r.positional,r.named)}catch(r){return t.reportError(r),new oe(`${e}()`)}}function kb(t,{selector:e,variants:n,star:o}){let r=po(t,e);if(r instanceof oe)return Tu(t,n,o);for(let i of n){let l=po(t,i.key);if(gb(t,r,l))return xn(t,i.value)}return Tu(t,n,o)}function ya(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new oe;t.dirty.add(e);let n=[],o=t.bundle._useIsolating&&e.length>1;for(let r of e){if(typeof r=="string"){n.push(t.bundle._transform(r));continue}if(t.placeables++,t.placeables>Mu)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${Mu}`);o&&n.push(mb),n.push(po(t,r).toString(t)),o&&n.push(hb)}return t.dirty.delete(e),n.join("")}function xn(t,e){return typeof e=="string"?t.bundle._transform(e):ya(t,e)}var Sr=class{constructor(e,n,o){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=o}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let o=this.bundle._intls.get(e);o||(o={},this.bundle._intls.set(e,o));let r=JSON.stringify(n);return o[r]||(o[r]=new e(this.bundle.locales,n)),o[r]}};function va(t,e){let n=Object.create(null);for(let[o,r]of Object.entries(t))e.includes(o)&&(n[o]=r.valueOf());return n}var Iu=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Ru(t,e){let n=t[0];if(n instanceof oe)return new oe(`NUMBER(${n.valueOf()})`);if(n instanceof Oe)return new Oe(n.valueOf(),{...n.opts,...va(e,Iu)});if(n instanceof Qe)return new Oe(n.toNumber(),{...va(e,Iu)});throw new TypeError("Invalid argument to NUMBER")}var _b=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function Nu(t,e){let n=t[0];if(n instanceof oe)return new oe(`DATETIME(${n.valueOf()})`);if(n instanceof Qe||n instanceof Oe)return new Qe(n,va(e,_b));throw new TypeError("Invalid argument to DATETIME")}var Du=new Map;function Lu(t){let e=Array.isArray(t)?t.join(" "):t,n=Du.get(e);return n===void 0&&(n=new Map,Du.set(e,n)),n}var mo=class{constructor(e,{functions:n,useIsolating:o=!0,transform:r=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:Ru,DATETIME:Nu,...n},this._useIsolating=o,this._transform=r,this._intls=Lu(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let o=[];for(let r=0;r<e.body.length;r++){let i=e.body[r];if(i.id.startsWith("-")){if(n===!1&&this._terms.has(i.id)){o.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(n===!1&&this._messages.has(i.id)){o.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return o}formatPattern(e,n=null,o=null){if(typeof e=="string")return this._transform(e);let r=new Sr(this,o,n);try{return ya(r,e).toString(r)}catch(i){if(r.errors&&i instanceof Error)return r.errors.push(i),new oe().toString(r);throw i}}};var ba=/^(-?[a-zA-Z][\w-]*) *= */gm,Fu=/\.([a-zA-Z][\w-]*) *= */y,Sb=/\*?\[/y,wa=/(-?[0-9]+(?:\.([0-9]+))?)/y,Pb=/([a-zA-Z][\w-]*)/y,ju=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,xb=/^[A-Z][A-Z0-9_-]*$/,Pr=/([^{}\n\r]+)/y,Eb=/([^\\"\n\r]*)/y,Bu=/\\([\\"])/y,Uu=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,Ab=/^\n+/,Wu=/ +$/,Cb=/ *\r?\n/g,Ob=/( *)$/,Mb=/{\s*/y,Ku=/\s*}/y,Tb=/\[\s*/y,Ib=/\s*] */y,Rb=/\s*\(\s*/y,Nb=/\s*->\s*/y,Db=/\s*:\s*/y,Lb=/\s*,?\s*/y,Fb=/\s+/y,ho=class{constructor(e){this.body=[],ba.lastIndex=0;let n=0;for(;;){let b=ba.exec(e);if(b===null)break;n=ba.lastIndex;try{this.body.push(u(b[1]))}catch(T){if(T instanceof SyntaxError)continue;throw T}}function o(b){return b.lastIndex=n,b.test(e)}function r(b,T){if(e[n]===b)return n++,!0;if(T)throw new T(`Expected ${b}`);return!1}function i(b,T){if(o(b))return n=b.lastIndex,!0;if(T)throw new T(`Expected ${b.toString()}`);return!1}function l(b){b.lastIndex=n;let T=b.exec(e);if(T===null)throw new SyntaxError(`Expected ${b.toString()}`);return n=b.lastIndex,T}function c(b){return l(b)[1]}function u(b){let T=f(),D=d();if(T===null&&Object.keys(D).length===0)throw new SyntaxError("Expected message value or attributes");return{id:b,value:T,attributes:D}}function d(){let b=Object.create(null);for(;o(Fu);){let T=c(Fu),D=f();if(D===null)throw new SyntaxError("Expected attribute value");b[T]=D}return b}function f(){let b;if(o(Pr)&&(b=c(Pr)),e[n]==="{"||e[n]==="}")return p(b?[b]:[],1/0);let T=B();return T?b?p([b,T],T.length):(T.value=R(T.value,Ab),p([T],T.length)):b?R(b,Wu):null}function p(b=[],T){for(;;){if(o(Pr)){b.push(c(Pr));continue}if(e[n]==="{"){b.push(m());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let K=B();if(K){b.push(K),T=Math.min(T,K.length);continue}break}let D=b.length-1,O=b[D];typeof O=="string"&&(b[D]=R(O,Wu));let J=[];for(let K of b)K instanceof xr&&(K=K.value.slice(0,K.value.length-T)),K&&J.push(K);return J}function m(){i(Mb,SyntaxError);let b=h();if(i(Ku))return b;if(i(Nb)){let T=k();return i(Ku,SyntaxError),{type:"select",selector:b,...T}}throw new SyntaxError("Unclosed placeable")}function h(){if(e[n]==="{")return m();if(o(ju)){let[,b,T,D=null]=l(ju);if(b==="$")return{type:"var",name:T};if(i(Rb)){let O=y();if(b==="-")return{type:"term",name:T,attr:D,args:O};if(xb.test(T))return{type:"func",name:T,args:O};throw new SyntaxError("Function names must be all upper-case")}return b==="-"?{type:"term",name:T,attr:D,args:[]}:{type:"mesg",name:T,attr:D}}return E()}function y(){let b=[];for(;;){switch(e[n]){case")":return n++,b;case void 0:throw new SyntaxError("Unclosed argument list")}b.push(v()),i(Lb)}}function v(){let b=h();return b.type!=="mesg"?b:i(Db)?{type:"narg",name:b.name,value:E()}:b}function k(){let b=[],T=0,D;for(;o(Sb);){r("*")&&(D=T);let O=C(),J=f();if(J===null)throw new SyntaxError("Expected variant value");b[T++]={key:O,value:J}}if(T===0)return null;if(D===void 0)throw new SyntaxError("Expected default variant");return{variants:b,star:D}}function C(){i(Tb,SyntaxError);let b;return o(wa)?b=j():b={type:"str",value:c(Pb)},i(Ib,SyntaxError),b}function E(){if(o(wa))return j();if(e[n]==='"')return W();throw new SyntaxError("Invalid expression")}function j(){let[,b,T=""]=l(wa),D=T.length;return{type:"num",value:parseFloat(b),precision:D}}function W(){r('"',SyntaxError);let b="";for(;;){if(b+=c(Eb),e[n]==="\\"){b+=N();continue}if(r('"'))return{type:"str",value:b};throw new SyntaxError("Unclosed string literal")}}function N(){if(o(Bu))return c(Bu);if(o(Uu)){let[,b,T]=l(Uu),D=parseInt(b||T,16);return D<=55295||57344<=D?String.fromCodePoint(D):"�"}throw new SyntaxError("Unknown escape sequence")}function B(){let b=n;switch(i(Fb),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return q(e.slice(b,n))}return e[n-1]===" "?q(e.slice(b,n)):!1}function R(b,T){return b.replace(T,"")}function q(b){let T=b.replace(Cb,`
`),D=Ob.exec(b)[1].length;return new xr(T,D)}}},xr=class{constructor(e,n){this.value=e,this.length=n}};var _a={en:"English",de:"Deutsch"},En=ka("en",`blocks-verb = Block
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
`);function ka(t,e){let n=new mo(t,{useIsolating:!1});return n.addResource(new ho(e)),n}function a(t,e={}){let n=En.getMessage(t)?.value;return n?En.formatPattern(n,e,[]):t}function $t(t){return En.hasMessage(t)}function Ee(){return En.locales[0]}function Er(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(_a,n))??"en"}function ae(){let t=globalThis.navigator?.language??"en";return Er([t])===Ee()&&jb(t)?t:Ee()}function jb(t){try{return Intl.getCanonicalLocales(t).length>0}catch{return!1}}async function qu(t,e=fetch){if(t!==Ee()){if(t==="en"){En=ka("en",`blocks-verb = Block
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&(En=ka(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var Hu="iris.language";function Sa(){try{let t=localStorage.getItem(Hu);return t===null||t==="system"?"system":Er([t])}catch{return"system"}}function Xu(){let t=Sa();return t==="system"?Er(navigator.languages):t}function $u(t){localStorage.setItem(Hu,t),location.reload()}await qu(Xu());document.documentElement.lang=Ee();var Q,Gu,Ea,Pt,Pa,Mr,Vu,Cr,Yu,Aa,xa,Bb,yo=Symbol.for("pv"),Tr={},Ir=[],Ub=/^m(i|n|o|s|text|space)$/,Qu=Array.isArray,Ca=Ir.slice,zt=Object.assign;function Jt(t){t&&t.parentNode&&t.remove()}function Rr(t,e,n){var o,r,i,l={},c=arguments.length;for(i in e)i=="key"?o=e[i]:i=="ref"&&typeof t!="function"?r=e[i]:l[i]=e[i];return c>2&&(l.children=c>3?Ca.call(arguments,2):n),go(t,l,o,r,null)}function go(t,e,n,o,r){var i={type:t,props:e,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:yo,__v:r||++Gu,__i:-1,__u:0};return!r&&Q.vnode&&Q.vnode(i),i}function x(t){return t.children}function xt(t,e){this.props=t,this.context=e,this.__g=0}function Gt(t,e){if(e!=null){for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;if(typeof t.type!="function"||t.props.__P)return null}return t.__&&Gt(t.__,t.__i+1)}function Ju(t){(8&t.__g||(t.__g|=8,Pt.push(t),Mr++))&&Pa==Q.debounceRendering||((Pa=Q.debounceRendering)||queueMicrotask)(Zu)}function Zu(){try{for(var t,e,n,o,r,i,l,c=1;Pt.length;)if(Q.__k&&Q.__k(),Pt.length>c&&Pt.sort(Vu),t=Pt.shift(),c=Pt.length,t&&8&t.__g&&(r=t.__P)&&(o=(e=t.__v).__e,i=[],l=[],(n=zt({constructor:yo},e)).__v=e.__v+1,Q.vnode&&Q.vnode(n),Oa(r,n,e,t.__n,r.namespaceURI,32&e.__u?[o]:null,i,o||Gt(e),32&e.__u,l),n.__v=e.__v,n.__.__k[n.__i]=n,od(i,n,l),e.__=e.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(u){return u&&(n.__e=u.__e)})}finally{(Mr=Pt.length)&&(Pa||queueMicrotask)(Zu)}}function ed(t,e,n,o,r,i,l,c,u,d,f){var p,m,h,y,v,k,C,E=o.__k||Ir;for(Qu(e)||(e=[e]),u=Wb(n,e,E,u,k=e.length),p=0;p<k;p++)(h=n.__k[p])!=null&&(m=~h.__i&&E[h.__i]||Tr,h.__i=p,C=Oa(t,h,m,r,i,l,c,u,d,f),y=h.__e,(m.ref!=h.ref||8&m.__u)&&(m.ref&&Ma(m.ref,null,h,m),h.ref&&f.push(h.ref,h.__c||y,h)),v=v||y,!(4&h.__u)||h.__v&&u&&u==m.__e&&typeof h.type=="function"?typeof h.type=="function"&&C!==void 0?u=C:y&&(u=y.nextSibling):u=td(h,u,t,!m.__v),m.__&&(m.__=m.__e=null),h.__u&=-21);return n.__e=v,u}function Wb(t,e,n,o,r){var i,l,c,u,d,f,p,m,h,y=n.length,v=y,k=0,C=0,E=t.__k=Array(r);for(i=0;i<r;i++)(l=e[i])!=null&&typeof l!="boolean"&&typeof l!="function"?(typeof l!="object"||l.constructor===String?l=E[i]=go(null,l):Qu(l)?l=E[i]=go(x,{children:l}):l.constructor===yo&&l.__b?l=E[i]=go(l.type,l.props,l.key,l.ref,l.__v):E[i]=l,u=i+k,l.__=t,l.__b=t.__b+1,c=null,~(d=l.__i=Kb(l,n,u,v))&&(v--,(c=n[d])&&(c.__u|=2)),c&&c.__v?(l.__u|=16,d==u-1?k--:d==u+1?k++:d!=u&&(d>u?k--:k++,C=1)):(~d||(r>y?k--:r<y&&k++),typeof l.type!="function"&&(l.__u|=4))):E[i]=null;if(C){for(f=[],p=[],i=0;i<r;i++)if((l=E[i])&&16&l.__u){for(k=0,m=f.length;k<m;)f[h=k+m>>1]<l.__i?k=h+1:m=h;f[k]=l.__i,p[i]=k+1}for(k=f.length;i--;)p[i]&&(p[i]==k?k--:E[i].__u|=4)}if(v)for(i=0;i<y;i++)!(c=n[i])||2&c.__u||(c.__e==o&&(o=Gt(c)),Ta(c,c));return o}function td(t,e,n,o){var r,i,l,c,u;if(typeof t.type=="function"){if(t.props.__P)return e;if(r=t.__k)for(i=0;i<r.length;i++)(l=r[i])&&(l.__=t,e=td(l,e,n,!1));return e}for(e&&!e.parentNode&&(e=Gt(t))&&!e.parentNode&&(e=null),c=t.__e,u=e;u&&u.nodeType==8;)u=u.nextSibling;for(c!=u&&(!o&&n.moveBefore&&c.parentNode?n.moveBefore(c,e):n.insertBefore(c,e||null)),e=c;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function Kb(t,e,n,o){var r,i=t.key,l=t.type,c=e[n],u=c&&!(2&c.__u);if(c===null&&i==null||u&&i==c.key&&l==c.type)return n;if(o>(u?1:0)){for(r=n-1;r>=0;r--)if((c=e[r])&&!(2&c.__u)&&i==c.key&&l==c.type)return r;for(r=n+1;r<e.length;r++)if((c=e[r])&&!(2&c.__u)&&i==c.key&&l==c.type)return r}return-1}function zu(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function Ar(t,e,n,o,r){var i,l;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof o=="string"&&(t.style.cssText=o=""),o)for(e in o)n&&e in n||zu(t.style,e);if(n)for(e in n)o&&n[e]===o[e]||zu(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),(t.__e||(t.__e={}))[e]=n,n&&typeof o=="function"||(l=xa[e]||(xa[e]=qb(e)),(t.__a||(t.__a={}))[e]=Aa,i=e!=(e=e.replace(Yu,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,l,i):t.removeEventListener(e,l,i));else{if(r=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function qb(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[Cr]==null)e[Cr]=Aa++;else if(e[Cr]<this.__a[t])return;return n(Q.event?Q.event(e):e)}}}function Oa(t,e,n,o,r,i,l,c,u,d){var f,p,m,h,y,v,k,C,E,j,W,N,B,R,q,b,T,D,O=e.type;if(e.constructor!==yo)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(e.__u|=u,p=i=[],f.nodeType==8?c=Or(f,i):i.push(f),c=i[0]||c),(f=Q.__b)&&f(e);e:if(typeof O=="function"){m=l.length;try{if(C=e.props,E=(f=O.prototype)&&f.render,j=(f=O.contextType)&&o[f.__c],W=f?j?j.props.value:f.__:o,(h=n.__c)?(e.__c=h,2&h.__g&&(h.__g|=1)):(E?e.__c=h=new O(C,W):(e.__c=h=new xt(C,W),h.constructor=O,h.render=Xb),j&&j.sub(h),h.state||(h.state={}),h.__n=o,h.__g|=8,h.__h=[],h.__k=[]),E&&(h.__s||(h.__s=h.state),O.getDerivedStateFromProps&&(h.__s==h.state&&(h.__s=zt({},h.__s)),zt(h.__s,O.getDerivedStateFromProps(C,h.__s)))),y=h.props,v=h.state,h.__v=e,n.__c){if(C!==y&&E&&!O.getDerivedStateFromProps&&h.componentWillReceiveProps&&h.componentWillReceiveProps(C,W),e.__v==n.__v&&!(8&h.__g)||!(4&h.__g)&&h.shouldComponentUpdate&&h.shouldComponentUpdate(C,h.__s,W)===!1){e.__v!=n.__v&&(h.props=C,h.state=h.__s,h.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(J){J&&(J.__=e)}),Ir.push.apply(h.__h,h.__k),h.__k=[],h.__h.length&&l.push(h),c=Gt(n);break e}h.componentWillUpdate&&h.componentWillUpdate(C,h.__s,W),E&&h.componentDidUpdate&&h.__h.push(function(){h.componentDidUpdate(y,v,k)})}else E&&!O.getDerivedStateFromProps&&h.componentWillMount&&h.componentWillMount(),E&&h.componentDidMount&&h.__h.push(h.componentDidMount);h.context=W,h.props=C,h.__P=t,h.__g&=-5,N=Q.__r,B=E?1:25;do h.__g&=-9,N&&N(e),f=h.render(h.props,h.state=h.__s,h.context);while(8&h.__g&&--B);E&&(Ir.push.apply(h.__h,h.__k),h.__k=[]),h.state=h.__s,h.getChildContext&&(o=zt({},o,h.getChildContext())),E&&n.__c&&h.getSnapshotBeforeUpdate&&(k=h.getSnapshotBeforeUpdate(y,v)),R=f&&f.type===x&&f.key==null?f.props.children:f,C.__P&&(f=c,r=(t=C.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=t&&(n.__k.some(function(J){J&&Ta(J,J)}),n.__k=null),c=n.__k&&Gt(n,0)),c=ed(t,R,e,n,o,r,i,l,c,u,d),C.__P&&(e.__e=null,c=f),e.__u&=-161,p&&p.some(Jt),h.__h.length&&l.push(h),1&h.__g&&(h.__g&=-4)}catch(J){if(l.length=m,e.__v=null,u||i)if(J&&J.then){if(e.__u|=128|u,i){for(~(T=i.indexOf(c||void 0))||(T=i.length);(D=i[T-1])&&D.nodeType==8;)T--;for(;T<i.length;T++)if(D=i[T])if(i[T]=null,q){if(D==b)break}else{if(D.nodeType!=8)break;D.data.startsWith("$s")&&(b=Or(q=D))}}if(!q){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;q=c}(f=Or(q=e.__c.__z||(e.__c.__z=q)))?(e.__e=q,c=f):e.__e=c,c=c&&c.nextSibling}else i&&i.some(Jt);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),e.__k.some(function(K){K&&(K.__=e)}),J&&J.then||nd(e),(f=n.__c)&&f.__v!=e&&((e.__c=f).__v=e),Q.__e(J,e,n)}}else c=e.__e=Hb(n.__e,e,n,o,r,i,l,u,d,t);return(f=Q.diffed)&&f(e),c}function Or(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function nd(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(nd))}function od(t,e,n){for(var o=0;o<n.length;)Ma(n[o++],n[o++],n[o++]);Q.__c&&Q.__c(e,t),t.some(function(r){try{t=r.__h,r.__h=[],t.some(function(i){i.call(r)})}catch(i){Q.__e(i,r.__v)}})}function Hb(t,e,n,o,r,i,l,c,u,d){var f,p,m,h,y,v,k,C,E=n.props||Tr,j=e.props,W=e.type;if(W=="svg"?r="http://www.w3.org/2000/svg":W=="math"?r="http://www.w3.org/1998/Math/MathML":r||(r="http://www.w3.org/1999/xhtml"),i){for(f=0;f<i.length;f++)if((y=i[f])&&(W?y.localName==W:y.nodeType==3)){t=y,i[f]=null;break}}if(!t){if(C=d.ownerDocument||document,!W)return C.createTextNode(j);t=C.createElementNS(r,W,j.is?j:d),c&&(Q.__m&&Q.__m(e,i),c=!1),i=null}if(W){if(d=W=="template"&&t.content||t,i=W=="textarea"&&j.defaultValue!=null?null:i&&Ca.call(d.childNodes),!c&&i)for(E={},f=0;f<t.attributes.length;f++)E[(y=t.attributes[f]).name]=y.value;for(f in E)y=E[f],f=="dangerouslySetInnerHTML"?m=y:f=="children"||f in j||f=="value"&&"defaultValue"in j||f=="checked"&&"defaultChecked"in j||Ar(t,f,null,y,r);for(f in j)y=j[f],f=="children"?h=y:f=="dangerouslySetInnerHTML"?p=y:f=="value"?v=y:f=="checked"?k=y:c&&typeof y!="function"||E[f]===y||Ar(t,f,y,E[f],r);p?(c||m&&(p.__html==m.__html||p.__html==t.innerHTML)||(t.innerHTML=p.__html),e.__k=[]):(m&&(t.textContent=""),(W=="foreignObject"||r=="http://www.w3.org/1998/Math/MathML"&&Ub.test(W))&&(r="http://www.w3.org/1999/xhtml"),ed(d,h,e,n,o,r,i,l,i?i[0]:n.__k&&Gt(n,0),c,u),i&&i.some(Jt)),c&&W!="textarea"||(f="value",W=="progress"&&v==null?t.removeAttribute(f):v==null||v===t[f]&&(W!="progress"||v)||Ar(t,f,v,E[f],r),f="checked",k!=null&&k!=t[f]&&Ar(t,f,k,E[f],r))}else E===j||c&&t.data==j||(t.data=j);return t}function Ma(t,e,n,o){try{typeof t=="function"?e?e.__x=t(e)||1:o&&(o=o.__c||o.__e)&&(e=o.__x)&&(o.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(r){Q.__e(r,n)}}function Ta(t,e,n){var o,r,i,l;if(Q.unmount&&Q.unmount(t),!(o=t.ref)||o.current&&o.current!=t.__e||Ma(o,null,e,t),o=t.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(c){Q.__e(c,e)}o.__P=o.__n=null}if(o=t.__k)for(l=0;l<o.length;l++)o[l]&&Ta(o[l],e,typeof t.type!="function"||n&&!t.props.__P);n||((o=t.__c)&&(o=o.__z)&&(r=Or(o,i=[]))&&(o==t.__e&&i.some(Jt),Jt(r),Jt(o)),Jt(t.__e)),t.__e=t.__c=t.__=null}function Xb(t,e,n){return this.constructor(t,n)}function rd(t,e){var n,o,r,i;Q.__&&Q.__(t,e),e.nodeType==9&&(e=e.documentElement),o=(n=t&&32&t.__u)?null:e.__k,e.__k=go(x,{children:[t]}),r=[],i=[],Oa(e,e.__k,o||Tr,Tr,e.namespaceURI,o?null:e.firstChild?Ca.call(e.childNodes):null,r,o?o.__e:e.firstChild,n,i),od(r,e.__k,i),e.__k.props.children=null}Q={__e:function(t,e,n,o){for(var r,i,l;e=e.__;)if((r=e.__c)&&(e=r.__v)&&!(1&r.__g)){r.__g|=4;try{if((l=(i=r.constructor)&&i.getDerivedStateFromError)&&r.setState(i.getDerivedStateFromError(t)),r.componentDidCatch&&(r.componentDidCatch(t,o||{}),l=1),l&&8&r.__g)return void(r.__g|=2)}catch(c){t=c}}throw Mr=0,t}},Gu=0,Ea=function(t){return t!=null&&t.constructor===yo},xt.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=zt({},this.state)),typeof t=="function"&&(t=t(zt({},n),this.props)),t&&(zt(n,t),this.__v&&(e&&this.__k.push(e),Ju(this)))},xt.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),Ju(this))},xt.prototype.render=x,Pt=[],Mr=0,Vu=function(t,e){return t.__v.__b-e.__v.__b},Cr=Symbol(),Yu=/(PointerCapture)$|Capture$/i,Aa=0,xa={},Bb=0;var fd,Me,sd,Ia=Object.is,Nr=0,pd=[],Dr=[],ge=Q,id=ge.__r,ad=ge.diffed,ld=ge.__c,cd=ge.unmount;function bo(t){var e=fd++;ge.__h&&ge.__h(Me,e,Nr||t),Nr=0;var n=Me.__H||(Me.__H={__:[],__h:[]});return n.__[e]||(n.__[e]={})}function g(t){return Nr=1,$b(hd,t)}function $b(t,e,n){var o,r=bo(2);return r.t=t,r.__c||(r.__=[n?n(e):hd(void 0,e),function(i){var l=(r.__N||r.__)[0],c=r.t(l,i);Ia(l,c)||(r.__N=[c,r.__[1]],r.__c.setState({}))}],r.__c=Me,Me.__f||(Me.__f=!0,Me.shouldComponentUpdate=(o=Me.shouldComponentUpdate,function(i,l,c){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(function(m){m.__N&&(d=!0,Ia(m.__[0],m.__N[0])||(f=!0))}),o){var p=o.call(this,i,l,c);return d?p||f:p}return!d||f}))),r.__}function A(t,e){var n=bo(3);!ge.__s&&Na(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,Me.__H.__h.push(n))}function re(t,e){var n=bo(4);!ge.__s&&Na(n.__H,e)&&(n.__P=!1,n.__=t,n.u=e,Me.__h.push(n))}function H(t){return Nr=5,Et(function(){return{current:t}},[])}function Et(t,e){var n=bo(7);return Na(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function Lr(){for(var t=bo(11),e=Me.__v;!t.__;){var n=e.__c||e,o=n.__m||!e.__&&(n.__m=["P0",0]);o&&(t.__=o[0]+"-"+o[1]++),e=e.__}return t.__}function md(t){for(var e,n=[],o=function(){try{vo(e)}catch(r){t?ge.__e(r,{__:(e=e.__P)&&e.__v}):(e.__c=function(){throw r},n.push(e))}};e=Dr.shift();)o();Dr=n}function Jb(){var t;do for(md(1);t=pd.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(vo),e.__h.some(Ra),e.__h=[]}catch(n){e.__h=[],ge.__e(n,t.__v)}}while(Dr.length)}ge.__k=md,ge.__r=function(t){id&&id(t);var e=t.__c,n=e.__H;n&&(Me==e?e.__h=[]:(n.__h.some(vo),n.__h.some(Ra)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),Me=e,fd=0},ge.diffed=function(t){ad&&ad(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&dd(pd.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),Me=null},ge.__c=function(t,e){e.some(function(n){try{n.__h.some(vo),n.__h=n.__h.filter(function(o){return!o.__||Ra(o)})}catch(o){n.__h=[function(){throw o}]}}),ld&&ld(t,e)},ge.unmount=function(t){cd&&cd(t);var e,n,o=t.__c;o&&o.__H&&(o.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}r.__P=n,dd(Dr.push(r))}else vo(r)}catch(i){e=i}}),o.__H=void 0,e&&ge.__e(e,o.__v))};var ud=typeof requestAnimationFrame=="function";function zb(t){var e=function(){clearTimeout(n),ud&&cancelAnimationFrame(o),setTimeout(t)},n=setTimeout(e,35),o=ud&&requestAnimationFrame(e)}function dd(t){t!=1&&sd==ge.requestAnimationFrame||((sd=ge.requestAnimationFrame)||zb)(Jb)}function vo(t){var e=t.__c;typeof e=="function"&&(t.__c=void 0,e())}function Ra(t){t.__c=t.__()}function Na(t,e){return!t||t.length!=e.length||e.some(function(n,o){return!Ia(n,t[o])})}function hd(t,e){return typeof e=="function"?e(t):e}var Gb=Symbol.for("preact-signals");function Ur(){if(gt>1)gt--;else{var t,e=!1;for((function(){var r=jr;for(jr=void 0;r!==void 0;){var i=r.S;if(i.v===r.v)for(var l=i.t;l!==void 0;l=l.x)l.i===r.i&&(l.i=i.i);r=r.o}})();ko!==void 0;){var n=ko;for(ko=void 0,Fr++;n!==void 0;){var o=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&yd(n))try{n.c()}catch(r){e||(t=r,e=!0)}n=o}}if(Fr=0,gt--,e)throw t}}function fe(t){if(gt>0)return t();Da=++Vb,gt++;try{return t()}finally{Ur()}}var wo,le=void 0;function Ze(t){var e=le,n=wo;le=void 0,wo=void 0;try{return t()}finally{le=e,wo=n}}var ko=void 0,gt=0,Fr=0,Vb=0,Da=0,jr=void 0,Br=0;function gd(t){if(le!==void 0){var e=t.n;if(e===void 0||e.t!==le)return e={i:0,S:t,p:le.s,n:void 0,t:le,e:void 0,x:void 0,r:e},le.s!==void 0&&(le.s.n=e),le.s=e,t.n=e,32&le.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=le.s,e.n=void 0,le.s.n=e,le.s=e),e}}function pe(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}pe.prototype.brand=Gb;pe.prototype.h=function(){return!0};pe.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:Ze(function(){var o;(o=e.W)==null||o.call(e)}))};pe.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,o=t.x;n!==void 0&&(n.x=o,t.e=void 0),o!==void 0&&(o.e=n,t.x=void 0),t===this.t&&(this.t=o,o===void 0&&Ze(function(){var r;(r=e.Z)==null||r.call(e)}))}};pe.prototype.subscribe=function(t){var e=this;return se(function(){var n=e.value;Ze(function(){return t(n)})},{name:"sub"})};pe.prototype.valueOf=function(){return this.value};pe.prototype.toString=function(){return this.value+""};pe.prototype.toJSON=function(){return this.value};pe.prototype.peek=function(){var t=this;return Ze(function(){return t.value})};Object.defineProperty(pe.prototype,"value",{get:function(){var t=gd(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(Fr>100)throw new Error("Cycle detected");(function(n){gt!==0&&Fr===0&&n.l!==Da&&(n.l=Da,jr={S:n,v:n.v,i:n.i,o:jr})})(this),this.v=t,this.i++,Br++,gt++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Ur()}}}});function w(t,e){return new pe(t,e)}function yd(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function vd(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function bd(t){for(var e=t.s,n=void 0;e!==void 0;){var o=e.p;e.i===-1?(e.S.U(e),o!==void 0&&(o.n=e.n),e.n!==void 0&&(e.n.p=o)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=o}t.s=n}function Vt(t,e){pe.call(this,void 0,e),this.x=t,this.s=void 0,this.g=Br-1,this.f=4}Vt.prototype=new pe;Vt.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Br))return!0;if(this.g=Br,this.f|=1,this.i>0&&!yd(this))return this.f&=-2,!0;var t=le;try{vd(this),le=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return le=t,bd(this),this.f&=-2,!0};Vt.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}pe.prototype.S.call(this,t)};Vt.prototype.U=function(t){if(this.t!==void 0&&(pe.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};Vt.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Vt.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=gd(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function Y(t,e){return new Vt(t,e)}function wd(t){var e=t.j;if(t.j=void 0,typeof e=="function"){gt++;var n=le;le=void 0;try{e()}catch(o){throw t.x=void 0,t.f&=-2,t.f|=8,La(t),o}finally{le=n,Ur()}}}function La(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.s=void 0,wd(t)}function Yb(t){if(le!==this)throw new Error("Out-of-order effect");bd(this),le=t,this.f&=-2;try{8&this.f&&La(this)}finally{Ur()}}function An(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,wo&&wo.push(this)}An.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};An.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,wd(this),vd(this),gt++;var t=le;return le=this,Yb.bind(this,t)};An.prototype.N=function(){2&this.f||(this.f|=2,this.u=ko,ko=this)};An.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||La(this)};An.prototype.dispose=function(){this.d()};function se(t,e){var n=new An(t,e);try{n.c()}catch(r){throw n.d(),r}var o=n.d.bind(n);return o[Symbol.dispose]=o,o}var kd,Kr,Wr,Zb=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var _d=[];se(function(){kd=this.N})();function Yt(t,e){Q[t]=e.bind(null,Q[t]||function(){})}function _o(t){if(Wr){var e=Wr;Wr=void 0,e()}Wr=t&&t.S()}function Sd(t){var e=this,n=t.data,o=tw(n);o.name="ReactiveDom",o.value=n;var r=Et(function(){for(var c=e,u=e.__v;u=u.__;)if(u.__c){u.__c.__$f|=4;break}var d=Y(function(){var h=o.value.value;return h===0?0:h===!0?"":h||""}),f=Y(function(){return!Array.isArray(d.value)&&!Ea(d.value)}),p=se(function(){if(this.N=Pd,f.value){var h=d.value;c.__v&&c.__v.__e&&c.__v.__e.nodeType===3&&(c.__v.__e.data=h)}}),m=e.__$u.d;return e.__$u.d=function(){p(),m.call(this)},[f,d]},[]),i=r[0],l=r[1];return i.value?l.peek():l.value}Sd.displayName="ReactiveTextNode";Object.defineProperties(pe.prototype,{constructor:{configurable:!0,value:Rr(x,null).constructor},type:{configurable:!0,value:Sd},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});Yt("__b",function(t,e){if(_o(),Kr=void 0,typeof e.type=="string"){var n,o=e.props;for(var r in o)if(r!=="children"){var i=o[r];i instanceof pe&&(n||(e.__np=n={}),n[r]=i,o[r]=i.peek())}}t(e)});Yt("__r",function(t,e){if(t(e),e.type!==x){_o();var n,o=e.__c;o&&(o.__$f&=-2,(n=o.__$u)===void 0&&(o.__$u=n=(function(r,i){var l;return se(function(){l=this},{name:i}),l.c=r,l})((function(r){return function(){var i;Zb&&((i=this.y)==null||i.call(this)),r.__$f|=1,r.setState({})}})(o),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Kr=o,_o(n)}});Yt("__e",function(t,e,n,o){_o(),Kr=void 0,t(e,n,o)});Yt("diffed",function(t,e){_o(),Kr=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var o=e.__np,r=e.props,i=n.U;if(i)for(var l in i){var c=i[l];c===void 0||o&&l in o||(c.d(),i[l]=void 0)}if(o){i||(i={},n.U=i);for(var u in o){var d=i[u],f=o[u];d===void 0?(d=ew(n,u,f,r),i[u]=d):d.o(f,r)}}}t(e)});function ew(t,e,n,o){var r=e in t&&t.ownerSVGElement===void 0,i=w(n);return{o:function(l,c){i.value=l,o=c},d:se(function(){this.N=Pd;var l=i.value.value;o[e]!==l&&(o[e]=l,r?t[e]=l:l!=null&&(l!==!1||e[4]==="-")?t.setAttribute(e,l):t.removeAttribute(e))})}}Yt("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var o=n.U;if(o){n.U=void 0;for(var r in o){var i=o[r];i&&i.d()}}}var l=e.__np;if(l){var c=e.props;for(var u in l)c[u]=l[u]}e.__np=void 0}else{var d=e.__c;if(d){d.__$f|=8;var f=d.__$u;f&&(d.__$u=void 0,f.d());var p=d.__$m;if(p){d.__$m=void 0;for(var m;m=p.pop();)m[Symbol.dispose]&&m[Symbol.dispose]()}}}t(e)});Yt("__k",function(t){return Ze(t)});Yt("__h",function(t,e,n,o){o<3&&(e.__$f|=2),t(e,n,o)});xt.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,o=n&&n.s!==void 0;for(var r in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(o||i||4&this.__$f)||1&this.__$f)return!0}else if(!(o||4&this.__$f)||3&this.__$f)return!0;for(var l in t)if(l!=="__source"&&t[l]!==this.props[l])return!0;for(var c in this.props)if(!(c in t))return!0;return!1};function tw(t,e){return Et(function(){return w(t,e)},[])}var nw=function(t){queueMicrotask(function(){queueMicrotask(t)})};function ow(){fe(function(){for(var t;t=_d.shift();)kd.call(t)})}function Pd(){_d.push(this)===1&&(Q.requestAnimationFrame||nw)(ow)}function Se(t){return $t(`error-${t}`)?a(`error-${t}`):a("error-unknown")}function et(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function ne(t){let e=et(t);return $t(`error-${e}`)||console.error("iris:",t),Se(e)}var rw=/([\p{M}\p{Join_Control}]{30})[\p{M}\p{Join_Control}]+/gu;function Pe(t){return t.replace(rw,"$1")}function V(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var X=class extends Error{constructor(n,o,r={}){super(o);this.code=n;this.fields=r}code;fields};function At(t){return t instanceof X?t.message:ne(t)}var sw=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],iw=["name","title","label","taken_by"],Fa;function xd(t){Fa=t}async function F(t,e){let n="user"in e&&e.user===Fa?.user?Fa:void 0,o=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json",...n&&{Authorization:`Bearer ${await n.token()}`}},body:JSON.stringify({device:n?.device,...e}),referrerPolicy:"same-origin"}).catch(()=>{}),r=await o?.text().then(lw).catch(()=>{});if(o?.ok&&r)return r;let i=r?.code??"unavailable";throw new X(i,aw(i,r?.detail),{...r})}function aw(t,e){return $t(`api-${t}`)?a(`api-${t}`):sw.includes(t)||e===void 0?Se(t):e}function lw(t){return JSON.parse(t,(e,n)=>iw.includes(e)&&typeof n=="string"?V(n):n)}var qr=w({address:null,former_addresses:[]}),Ke=Y(()=>{let{address:t,former_addresses:e}=qr.value;if(!(t===null||Ed(t)))return e.some(Ed)?t:void 0}),ja=Y(()=>Ke.value===void 0?qr.value.former_addresses.filter(t=>t!==location.host):[]);async function Ad(){if(location.protocol!=="https:")return;let t=await F("organisation",{}).catch(()=>({}));qr.value={...qr.value,...t}}function Cn(){return Ke.value===void 0?location.origin:`https://${Ke.value}`}function Ed(t){return t.split(":")[0]===location.hostname}var cw=new TextEncoder().encode("0123456789abcdef");function Hr(t){return Array.from(atob(t),e=>e.charCodeAt(0).toString(16).padStart(2,"0")).join("")}function Cd(t){return btoa(t.replace(/../g,e=>String.fromCharCode(Number.parseInt(e,16))))}function On(t){let e=n=>{let o=t.charCodeAt(n);return(o&15)+9*(o>>6)};return new Uint8Array(t.length/2).map((n,o)=>16*e(2*o)+e(2*o+1))}function Mn(t){let e=n=>(t[n>>1]??0)>>(n%2===0?4:0)&15;return new TextDecoder().decode(new Uint8Array(2*t.length).map((n,o)=>cw[e(o)]??0))}var M=class t extends Error{constructor(n,o,r=!1,i=0){super(o);this.code=n;this.retryable=r;this.retryAfterMs=i;this.name="IrisError"}code;retryable;retryAfterMs;static refused(n){let{name:o,reason:r=o.replaceAll("_"," "),retryable:i,retry_after_ms:l}=n;return new t(o,r,i,l)}static from(n){return new t(n.code,n.message,n.retryable,n.retryAfterMs)}plain(){let{code:n,message:o,retryable:r,retryAfterMs:i}=this;return{code:n,message:o,retryable:r,retryAfterMs:i}}},So=class extends M{constructor(e){super("token_revoked",`the server refuses the API key: ${e}`)}};function ye(t){return t instanceof M?t:new M("bad_command",t instanceof Error?t.message:String(t))}function U(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(new M("database_failed",t.error?.message??"failed"))})}function tt(t){return new Promise((e,n)=>{t.oncomplete=()=>e(),t.onabort=()=>n(new M("database_failed",t.error?.message??"aborted"))})}function Po(t){try{t.abort()}catch{}}function Od(t,e){e.type==="put_row"?t.put(On(e.row),e.key):e.type==="delete_row"?t.delete(e.key):e.start<e.end&&t.delete(IDBKeyRange.bound(e.start,e.end,!1,!0))}async function Md(t,{start:e,end:n,limit:o,is_descending:r}){let i=u=>IDBKeyRange.bound(u,n,!1,!0);if(!r)return U(t.getAll(i(e),o));let l=t.openKeyCursor(i(e),"prev"),c=await U(l);return c?(o>1&&(c.advance(o-1),c=await U(l)),(await U(t.getAll(i(c?.key??e)))).reverse()):[]}function Td(t){let e=new Uint8Array(t.flat().reduce((o,r)=>o+r.length,4*t.length)),n=0;for(let o of t){new DataView(e.buffer).setUint32(n,o.length),n+=4;for(let r of o)e.set(r,n),n+=r.length}return e}var Tn=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Id.unregister(this),e}free(){let e=this.__destroy_into_raw();_.__wbg_exporter_free(e,0)}constructor(e){let n=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),o=ee,r=_.exporter_new(n,o);if(r[2])throw Ie(r[1]);return this.__wbg_ptr=r[0],Id.register(this,this.__wbg_ptr,this),this}step(e,n){let o,r;try{let c,u,d,f;try{c=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),u=ee,d=qe(n,_.__wbindgen_malloc),f=ee}catch(m){throw d&&_.__wbindgen_free(d,f*1,1),c&&_.__wbindgen_free(c,u*1,1),m}let p=_.exporter_step(this.__wbg_ptr,c,u,d,f);var i=p[0],l=p[1];if(p[3])throw i=0,l=0,Ie(p[2]);return o=i,r=l,Fe(i,l)}finally{_.__wbindgen_free(o,r,1)}}takeBytes(){let e=_.exporter_takeBytes(this.__wbg_ptr);var n=Oo(e[0],e[1]).slice();return _.__wbindgen_free(e[0],e[1]*1,1),n}};Symbol.dispose&&(Tn.prototype[Symbol.dispose]=Tn.prototype.free);var In=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Rd.unregister(this),e}free(){let e=this.__destroy_into_raw();_.__wbg_machine_free(e,0)}addEntropy(e){let n=qe(e,_.__wbindgen_malloc),o=ee,r=_.machine_addEntropy(this.__wbg_ptr,n,o);if(r[1])throw Ie(r[0])}command(e,n,o){let r,i;try{let l=+n,c=+o,u=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),d=ee,f=_.machine_command(this.__wbg_ptr,u,d,l,c);return r=f[0],i=f[1],Fe(f[0],f[1])}finally{_.__wbindgen_free(r,i,1)}}connected(e,n,o){let r=+n,i=+o,l=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),c=ee;_.machine_connected(this.__wbg_ptr,l,c,r,i)}deadline(){let e=_.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){_.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){_.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),o=ee,r=_.machine_handled(this.__wbg_ptr,n,o);if(r[1])throw Ie(r[0])}isIdle(){return _.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return _.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return _.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let o=_.machine_losses(this.__wbg_ptr);return e=o[0],n=o[1],Fe(o[0],o[1])}finally{_.__wbindgen_free(e,n,1)}}constructor(e,n,o,r,i,l){let c=BigInt.asIntN(64,r),u,d,f,p,m,h,y,v,k,C;try{u=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),d=ee,f=be(n,_.__wbindgen_malloc,_.__wbindgen_realloc),p=ee,m=be(o,_.__wbindgen_malloc,_.__wbindgen_realloc),h=ee,y=pw(i)?0:be(i,_.__wbindgen_malloc,_.__wbindgen_realloc),v=ee,k=qe(l,_.__wbindgen_malloc),C=ee}catch(j){throw k&&_.__wbindgen_free(k,C*1,1),y&&_.__wbindgen_free(y,v*1,1),m&&_.__wbindgen_free(m,h*1,1),f&&_.__wbindgen_free(f,p*1,1),u&&_.__wbindgen_free(u,d*1,1),j}let E=_.machine_new(u,d,f,p,m,h,c,y,v,k,C);if(E[2])throw Ie(E[1]);return this.__wbg_ptr=E[0],Rd.register(this,this.__wbg_ptr,this),this}probe(e,n){_.machine_probe(this.__wbg_ptr,e,n)}received(e,n,o){let r=+n,i=+o,l=qe(e,_.__wbindgen_malloc),c=ee;_.machine_received(this.__wbg_ptr,l,c,r,i)}stored(e,n,o,r,i){let l=+e,c,u,d,f,p,m,h,y;try{c=mw(n,_.__wbindgen_malloc),u=ee,d=be(o,_.__wbindgen_malloc,_.__wbindgen_realloc),f=ee,p=qe(r,_.__wbindgen_malloc),m=ee,h=be(i,_.__wbindgen_malloc,_.__wbindgen_realloc),y=ee}catch(k){throw h&&_.__wbindgen_free(h,y*1,1),p&&_.__wbindgen_free(p,m*1,1),d&&_.__wbindgen_free(d,f*1,1),c&&_.__wbindgen_free(c,u*8,8),k}let v=_.machine_stored(this.__wbg_ptr,l,c,u,d,f,p,m,h,y);if(v[1])throw Ie(v[0])}transmit(){let e=_.machine_transmit(this.__wbg_ptr);var n=Oo(e[0],e[1]).slice();return _.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let o,r;try{let i=_.machine_turn(this.__wbg_ptr,e,n);return o=i[0],r=i[1],Fe(i[0],i[1])}finally{_.__wbindgen_free(o,r,1)}}unsettled(){return _.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(In.prototype[Symbol.dispose]=In.prototype.free);var en=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Nd.unregister(this),e}free(){let e=this.__destroy_into_raw();_.__wbg_opener_free(e,0)}finish(){let e=_.opener_finish(this.__wbg_ptr);if(e[1])throw Ie(e[0])}constructor(e){let n=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),o=ee,r=_.opener_new(n,o);if(r[2])throw Ie(r[1]);return this.__wbg_ptr=r[0],Nd.register(this,this.__wbg_ptr,this),this}open(e){let n=qe(e,_.__wbindgen_malloc),o=ee,r=_.opener_open(this.__wbg_ptr,n,o);if(r[3])throw Ie(r[2]);var i=Oo(r[0],r[1]).slice();return _.__wbindgen_free(r[0],r[1]*1,1),i}parts(){return _.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(en.prototype[Symbol.dispose]=en.prototype.free);var Rn=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Dd.unregister(this),e}free(){let e=this.__destroy_into_raw();_.__wbg_sealer_free(e,0)}finish(e,n){let o,r;try{let c,u,d,f;try{c=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),u=ee,d=be(n,_.__wbindgen_malloc,_.__wbindgen_realloc),f=ee}catch(m){throw d&&_.__wbindgen_free(d,f*1,1),c&&_.__wbindgen_free(c,u*1,1),m}let p=_.sealer_finish(this.__wbg_ptr,c,u,d,f);var i=p[0],l=p[1];if(p[3])throw i=0,l=0,Ie(p[2]);return o=i,r=l,Fe(i,l)}finally{_.__wbindgen_free(o,r,1)}}id(){let e,n;try{let i=_.sealer_id(this.__wbg_ptr);var o=i[0],r=i[1];if(i[3])throw o=0,r=0,Ie(i[2]);return e=o,n=r,Fe(o,r)}finally{_.__wbindgen_free(e,n,1)}}constructor(e,n){let o=+n,r=qe(e,_.__wbindgen_malloc),i=ee,l=_.sealer_new(r,i,o);if(l[2])throw Ie(l[1]);return this.__wbg_ptr=l[0],Dd.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=_.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=qe(e,_.__wbindgen_malloc),o=ee,r=_.sealer_seal(this.__wbg_ptr,n,o);if(r[3])throw Ie(r[2]);var i=Oo(r[0],r[1]).slice();return _.__wbindgen_free(r[0],r[1]*1,1),i}};Symbol.dispose&&(Rn.prototype[Symbol.dispose]=Rn.prototype.free);function Ld(t){let e=be(t,_.__wbindgen_malloc,_.__wbindgen_realloc),n=ee,o=_.check(e,n),r;return o[0]!==0&&(r=Fe(o[0],o[1]),_.__wbindgen_free(o[0],o[1]*1,1)),r}function Fd(){let t=_.commands();var e=dw(t[0],t[1]);return _.__wbindgen_free(t[0],t[1]*4,4),e}function Wa(){return _.fileBytesMax()}function jd(t){let e=qe(t,_.__wbindgen_malloc),n=ee;return _.isMedia(e,n)!==0}function Ka(t,e){let n,o;try{let r,i,l,c;try{r=qe(t,_.__wbindgen_malloc),i=ee,l=be(e,_.__wbindgen_malloc,_.__wbindgen_realloc),c=ee}catch(d){throw l&&_.__wbindgen_free(l,c*1,1),r&&_.__wbindgen_free(r,i*1,1),d}let u=_.safeMediaType(r,i,l,c);return n=u[0],o=u[1],Fe(u[0],u[1])}finally{_.__wbindgen_free(n,o,1)}}function Bd(){return _.signatureBytes()>>>0}function Ud(t){let e=qe(t,_.__wbindgen_malloc),n=ee,o=_.withoutMetadata(e,n),r;return o[0]!==0&&(r=Oo(o[0],o[1]).slice(),_.__wbindgen_free(o[0],o[1]*1,1)),r}function uw(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_5fdf39e2e70b75b3:function(e,n){throw new Error(Fe(e,n))},__wbg_call_c84ca2ed0cdfeda3:function(e,n,o,r,i){let l=String.prototype.normalize.call(Fe(n,o),Fe(r,i)),c=be(l,_.__wbindgen_malloc,_.__wbindgen_realloc),u=ee;Ua().setInt32((e>>>0)+4,u,!0),Ua().setInt32((e>>>0)+0,c,!0)},__wbindgen_generic_0000000000000001:function(e,n){return Fe(e,n)},__wbindgen_init_externref_table:function(){let e=_.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var Id=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>_.__wbg_exporter_free(t,1)),Rd=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>_.__wbg_machine_free(t,1)),Nd=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>_.__wbg_opener_free(t,1)),Dd=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>_.__wbg_sealer_free(t,1));function dw(t,e){t=t>>>0;let n=Ua(),o=[];for(let r=t;r<t+4*e;r+=4)o.push(_.__wbindgen_externrefs.get(n.getUint32(r,!0)));return _.__externref_drop_slice(t,e),o}function Oo(t,e){return t=t>>>0,Zt().subarray(t/1,t/1+e)}var Qt=null;function Ua(){return(Qt===null||Qt.buffer.detached===!0||Qt.buffer.detached===void 0&&Qt.buffer!==_.memory.buffer)&&(Qt=new DataView(_.memory.buffer)),Qt}var Eo=null;function fw(){return(Eo===null||Eo.byteLength===0)&&(Eo=new Float64Array(_.memory.buffer)),Eo}function Fe(t,e){if(t=t>>>0,e<=12){let n=Zt(),o=t+e,r="",i=t;for(;i+4<=o;i+=4){let l=n[i],c=n[i+1],u=n[i+2],d=n[i+3];if((l|c|u|d)>127)break;r+=String.fromCharCode(l,c,u,d)}for(;i<o&&!(n[i]>127);i++)r+=String.fromCharCode(n[i]);if(i===o)return r}return gw(Zt().subarray(t,t+e))}var Ao=null;function Zt(){return(Ao===null||Ao.byteLength===0)&&(Ao=new Uint8Array(_.memory.buffer)),Ao}function pw(t){return t==null}function qe(t,e){let n=e(t.length*1,1)>>>0;return Zt().set(t,n/1),ee=t.length,n}function mw(t,e){let n=e(t.length*8,8)>>>0;return fw().set(t,n/8),ee=t.length,n}function be(t,e,n){if(n===void 0){let c=Co.encode(t),u=e(c.length,1)>>>0;return Zt().subarray(u,u+c.length).set(c),ee=c.length,u}let o=t.length,r=e(o,1)>>>0,i=Zt(),l=0;for(;l<o;l++){let c=t.charCodeAt(l);if(c>127)break;i[r+l]=c}if(l!==o){l!==0&&(t=t.slice(l)),r=n(r,o,o=l+t.length*3,1)>>>0;let c=Zt().subarray(r+l,r+o),u=Co.encodeInto(t,c);l+=u.written,r=n(r,o,l,1)>>>0}return ee=l,r}function Ie(t){let e=_.__wbindgen_externrefs.get(t);return _.__externref_table_dealloc(t),e}var Xr=new TextDecoder("utf-8",{ignoreBOM:!0});Xr.decode();var hw=2146435072,Ba=0;function gw(t){return Ba+=t.length,Ba>=hw&&(Xr=new TextDecoder("utf-8",{ignoreBOM:!0}),Xr.decode(),Ba=t.length),Xr.decode(t)}var Co=new TextEncoder;"encodeInto"in Co||(Co.encodeInto=function(t,e){let n=Co.encode(t);return e.set(n),{read:t.length,written:n.length}});var ee=0,yw,vw,_;function bw(t,e){return vw=t,_=t.exports,yw=e,Qt=null,Eo=null,Ao=null,_.__wbindgen_start(),_}async function ww(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(r){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",r);else throw r}let o=await t.arrayBuffer();return await WebAssembly.instantiate(o,e)}else{let o=await WebAssembly.instantiate(t,e);return o instanceof WebAssembly.Instance?{instance:o,module:t}:o}function n(o){switch(o){case"basic":case"cors":case"default":return!0}return!1}}var xo;async function Wd(t){return _!==void 0?_:(xo===void 0&&(xo=kw(t),xo.catch(()=>{xo=void 0})),xo)}async function kw(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=uw();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:o}=await ww(await t,e);return bw(n,o)}var _w=32,qa;function Jr(t){return qa??=Sw(t).catch(e=>{throw qa=void 0,e}),qa}async function Sw(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:o}=await import(n);e=await o(e)}return Wd({module_or_path:e})}function Kd(){return new Set(Fd())}function qd({ref:t,...e}){let n=Ld(JSON.stringify({send:e,ref:t}));if(n!==void 0)throw M.refused(JSON.parse(n))}function Mo(t,e=_w){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}var $r=class{#e;constructor(e,n,o,r){let i=crypto.getRandomValues(new BigUint64Array(1))[0]??0n,l=r===!1?void 0:JSON.stringify(r);this.#e=Mo(c=>new In(e,n,JSON.stringify(o),i,l,c))}addEntropy(){Mo(e=>this.#e.addEntropy(e))}connected(e,n){this.#e.connected(e,n.wall,n.monotonic)}received(e,n){this.#e.received(e,n.wall,n.monotonic)}disconnected(e){this.#e.disconnected(e.wall,e.monotonic)}stored(e,{repeated:n,kept:o,scans:r,messages:i}){let l=i.map(c=>c.map(u=>JSON.stringify(u)));this.#e.stored(e,Float64Array.from(n),JSON.stringify(o),Td(r),JSON.stringify(l))}fetchHistory(){this.#e.fetchHistory()}probe(e){this.#e.probe(e.wall,e.monotonic)}command(e,n){return JSON.parse(this.#e.command(JSON.stringify(e),n.wall,n.monotonic))}handled(e){this.#e.handled(JSON.stringify(e))}turn(e){return JSON.parse(this.#e.turn(e.wall,e.monotonic))}transmit(){return this.#e.transmit()}deadline(){return this.#e.deadline()}losses(){return JSON.parse(this.#e.losses()).losses}unsettled(){return this.#e.unsettled()}isIdle(){return this.#e.isIdle()}isStopped(){return this.#e.isStopped()}free(){this.#e.free()}};var Pw=0,Ha=1,xw=["created","invited","added","joined","removed","left","renamed","described","role","policy"],Ew=["member","admin","owner"],Aw=["admins_add","members_add","members_invite","members_describe","only_admins_write","open_history","critical"],Cw=["deviceRename","deviceRevoke","groupCreate","groupInvite","groupAdd","groupRemove","groupAccept","groupLeave","groupRename","groupDescribe","groupRole","groupPolicy"],Hd=Symbol("settings as handed out");function Xa(){return new Set([...Kd(),...Cw])}function Xd({body:t,reference:e,...n}){let o=n.text!==void 0||n.bytes!==void 0,r=n.ref===void 0&&typeof e=="string";return{...n,...t&&!o&&Ow(t),...r&&{ref:e}}}function $d(t){let{readReceipts:e,lastSeen:n,at:o,[Hd]:r,...i}=t;return e!==void 0&&i.read_receipts===r?.read_receipts&&(i.read_receipts=e),n!==void 0&&i.last_seen===r?.last_seen&&(i.last_seen=n),i}function Jd(t){switch(t.name){case"message":case"decrypted":return[{name:t.name,value:To(t.value)}];case"member":return[{name:t.name,value:To(t.value)}];case"stored":return[{name:t.name,value:$a(t.value)}];case"sent":return[{name:t.name,value:{...t.value,reference:Qd(t.value.ref),outcome:Ja({sent:t.value})}}];case"error":return[{name:t.name,value:Va(t.value)}];case"group_receipt":return[t,{name:"groupReceipt",value:t.value}];case"conversation":return[{name:t.name,value:{...t.value,flags:Zd(t.value)}}];case"settings":return[{name:t.name,value:za(t.value)}];case"presence":return[{name:t.name,value:Ga(t.value)}];default:return[t]}}function To(t){let e=t,n={sentAt:e.sent_at,title:e.group_name??null,origin:e.origin??null};return"change"in e?{...t,...n,from:e.by,with:null,body:ef(e)}:{...t,...n,with:e.group===void 0?e.to??e.from:null,body:Ya(e)}}function zd(t){return{...t,entries:t.entries.map(To),conversation:t.entries[0]?.conversation??null}}function $a(t){return{...t,body:Ya(t),reference:Qd(t.ref),failed:t.failed&&Va(t.failed)}}function Ja(t){if("error"in t)return{...t,type:"failed",refusal:Va(t.error)};if("accepted"in t)return t;let{conversation:e,seq:n,sent_at:o}=t.sent;return{...t,type:"sent",conversation:e,seq:n,sentAt:o}}function Gd(t){let{last:e}=t,n="change"in e?ef(e):Ya(e.text===null?{kind:e.kind}:e),o="group"in t?t.name:null;return{...t,title:o,lastSeq:t.seq,flags:Zd(t),last:{...e,sentAt:e.sent_at,body:n}}}function Vd(t){return{...t,title:t.name,createdAt:t.created_at,lastSeq:t.seq}}function za(t){return{...t,readReceipts:t.read_receipts,lastSeen:t.last_seen,[Hd]:t}}function Ga(t){return{...t,lastSeen:t.last_seen}}function Yd(t){return{...t,registeredAt:t.registered_at,lastLogin:t.last_login}}function Va(t){return{...t,retryAfterMs:t.retry_after_ms}}function Qd(t){return typeof t=="string"?t:null}function Zd({muted:t,pinned:e,archived:n,blocked:o}){return{muted:t,pinned:e,archived:n,blocked:o}}function Ow({kind:t,text:e,base64:n}){if(t===Ha&&e!==void 0)return{text:e};try{return{kind:t,bytes:Hr(n??"")}}catch{throw new M("bad_command","body: base64 is not valid")}}function Ya({text:t,kind:e=Ha,bytes:n=""}){return t===void 0?{kind:e,base64:Cd(n)}:{kind:Ha,text:t}}function ef(t){let{fields:e,numbers:n=[],text:o=""}=Mw(t),r=[xw.indexOf(t.change)+1,...n,...new TextEncoder().encode(o)],i={change:t.change,type:t.change,user:t.user,...e};return{kind:Pw,base64:btoa(String.fromCharCode(...r)),change:i}}function Mw(t){switch(t.change){case"created":case"renamed":return{fields:{name:t.name,title:t.name},text:t.name};case"joined":return{};case"left":return{fields:{...t.owner&&{owner:t.owner},heir:t.owner??null},text:t.owner??""};case"described":return{fields:{description:t.description},text:t.description};case"role":return{fields:{role:t.role},numbers:[Ew.indexOf(t.role)+1],text:t.user};case"policy":return{fields:{policy:t.policy},numbers:[t.policy.reduce((e,n)=>e|1<<Aw.indexOf(n),0)]};default:return{text:t.user}}}var Io=["parts","copies","uploads"],zr=class{#e;constructor(e){this.#e=e}async part(e,n){return U(this.#e("readonly").objectStore("parts").get([e,n]))}async whole(e,n){let o=this.#e("readonly"),[r,i]=await Promise.all([U(o.objectStore("parts").count(nf(e.id))),U(o.objectStore("copies").get(e.id))]);return i&&r===n?{file:e,parts:n,sealedSize:i.bytes}:void 0}async putPart(e,n,o,r){let i=this.#e("readwrite",r),l=i.objectStore("copies"),c=l.get(e),u=i.objectStore("parts").getKey([e,n]);u.onsuccess=()=>{u.result===void 0&&(i.objectStore("parts").put(o,[e,n]),l.put({id:e,bytes:(c.result?.bytes??0)+o.length,usedAt:Date.now()},e))},await tt(i)}async use(e){let n=this.#e("readwrite","relaxed"),o=tt(n),r=n.objectStore("uploads").getAllKeys(),i=n.objectStore("copies").getAll();i.onsuccess=()=>{let l=i.result.find(c=>c.id===e);l&&n.objectStore("copies").put({...l,usedAt:Date.now()},e);for(let c of Rw(i.result,e,r.result))Gr(n,c)},await o}async drop(e){let n=this.#e("readwrite");Gr(n,e),n.objectStore("uploads").delete(e),await tt(n)}async uploads(){return(await U(this.#e("readonly").objectStore("uploads").getAll())).sort((n,o)=>n.order-o.order)}async nextOrder(){return Nw(await this.uploads())}async putUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").put(e,e.file.id),await tt(n)}async finishUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").delete(e),await tt(n),await this.use(e)}};function Rw(t,e,n){let o=t.filter(({id:l})=>l!==e&&!n.includes(l)).sort((l,c)=>c.usedAt-l.usedAt),r=[],i=t.find(({id:l})=>l===e)?.bytes??0;for(let[l,c]of o.entries())i+=c.bytes,(i>536870912||l+1>=2048)&&r.push(c.id);return r}function Nw(t){if(t.length>=32)throw new M("busy",`${32} files wait to be sent: wait for them, or cancel some`,!0);return(t.at(-1)?.order??0)+1}function Gr(t,e){t.objectStore("parts").delete(nf(e)),t.objectStore("copies").delete(e)}function nf(t){return IDBKeyRange.bound([t],[t,[]])}var Yr=!1,Vr=new Set,Za=[];globalThis.document?.addEventListener("freeze",()=>{Yr=!0;for(let t of Vr)t.freeze()});globalThis.document?.addEventListener("resume",()=>{Yr=!1;for(let e of Vr)e.resume();let t=Za;Za=[];for(let e of t)e()});function of(){return Yr}function el(t){Yr?Za.push(t):t()}function rf(t){return Vr.add(t),()=>{Vr.delete(t)}}var Dw=12;function sf(){return crypto.subtle.generateKey({name:"AES-GCM",length:256},!1,["encrypt","decrypt"])}async function af(t,e,n){let o=crypto.getRandomValues(new Uint8Array(Dw));return{nonce:o,ciphertext:await crypto.subtle.encrypt(cf(e,o),t,On(n))}}async function lf(t,e,{nonce:n,ciphertext:o}){try{return Mn(new Uint8Array(await crypto.subtle.decrypt(cf(e,n),t,o)))}catch{throw new M("database_failed","a stored key is damaged")}}function cf(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(t)}}var Fw={code:300,name:"invalid_body",retryable:!1,retry_after_ms:0};async function uf(t,e){let n=o=>t.objectStore(o);await tn(n("messages"),o=>Uw(o,e)),await tn(n("unsent"),hf),await tn(n("settled"),o=>({number:o.number,event:qw(o)})),await tn(n("failed"),Kw),await tn(n("sends"),o=>Hw(o,t)),await tn(n("waiting"),Xw),await tn(n("targets"),o=>"user"in o?{with:o.user}:o),await jw(t),t.db.deleteObjectStore("marks"),t.db.createObjectStore("former")}async function df(t,e){let{held:n=[]}=await t.query();if(!n.some(l=>l.name===e))return;let o=new BroadcastChannel(e),r=setTimeout(()=>o.close(),1e4);o.onmessage=({data:l})=>{if(l.event?.value.reason?.code!=="database_failed")return;let c={code:"replaced",message:"a newer version has taken over this device",retryable:!1,retryAfterMs:0};o.postMessage({...l,event:{name:"state",value:{...l.event.value,reason:c}}}),clearTimeout(r),o.close()};let i={name:"read",command:{group:"0".repeat(32),seq:1}};o.postMessage({kind:"call",tab:"conversion",id:0,name:"say",given:i})}async function tn(t,e){let n=null;for(;;){let o=await U(t.getAllKeys(n,512)),r=await U(t.getAll(n,512));for(let[i,l]of r.entries())t.put(await e(l),t.keyPath===null?o[i]:void 0);if(o.length<512)return;n=IDBKeyRange.lowerBound(o.at(-1),!0)}}async function jw(t){for(let e of await U(t.objectStore("unsent").getAll())){if(!ff(e.kind))continue;let{number:n,ref:o}=e,i={..."to"in e?{to:e.to}:{group:e.group},...Fw};t.objectStore("unsent").delete(n),t.objectStore("failed").put({unsent:e,refusal:i});let l={error:{...i,...o&&{ref:o}}};t.objectStore("settled").put({number:n,event:l}),o?.key!==void 0&&t.objectStore("sends").put({number:n,key:o.key,outcome:l})}}function ff(t){return t!==void 0&&(t===2||t>=240)}function Bw(t){return ff(t)?t===2?223:t-16:t}function Uw(t,e){let{conversation:n,seq:o,id:r,from:i,title:l,origin:c,body:u,offset:d}=t,f={conversation:n,seq:o,id:r,sent_at:t.sentAt,...l!==null&&{group_name:l},...c!==null&&{origin:c},...d!==void 0&&{offset:d}};if(u.change&&t.with===null)return{...f,group:n,by:i,...Ww(u.change,i)};let p=t.with===null?{group:n}:i===e&&{to:t.with};return{...f,from:i,...p,...pf({...u,kind:Bw(u.kind)})}}function Ww(t,e){switch(t.type){case"created":case"renamed":return{change:t.type,user:e,name:t.title};case"invited":case"added":case"removed":return{change:t.type,user:t.user};case"joined":return{change:t.type,user:e};case"left":return{change:t.type,user:e,...t.heir!==null&&{owner:t.heir}};case"described":return{change:t.type,user:e,description:t.description};case"role":return{change:t.type,user:t.user,role:t.role};case"policy":return{change:t.type,user:e,policy:t.policy}}}function pf({kind:t,text:e,base64:n=""}){return e===void 0?{kind:t,bytes:Hr(n)}:{text:e}}function nl(t){return"user"in t?{to:t.user}:t}function mf(t){if(t===null)return{};let{key:e,reference:n}=JSON.parse(t);return{ref:n===void 0?{key:e}:{key:e,ref:n}}}function hf({number:t,to:e,body:n,id:o,idGiven:r,reference:i}){return{number:t,...nl(e),...pf(n),id:o,id_given:r,...mf(i)}}function ol({code:t,name:e,retryable:n,retryAfterMs:o}){return{code:t,name:e,retryable:n,retry_after_ms:o}}function Kw({unsent:t,refusal:e}){return{unsent:hf(t),refusal:{...nl(t.to),...ol(e)}}}function qw({to:t,id:e,reference:n,outcome:o}){let r={...nl(t),...mf(n)};return o.type==="failed"?{error:{...r,...e!==null&&{id:e},...ol(o.refusal)}}:{sent:{...r,id:e??"",conversation:o.conversation,seq:o.seq,sent_at:o.sentAt}}}async function Hw({number:t,key:e,outcome:n},o){if(!n)return{number:t,key:e,outcome:n};if(n.type==="failed"){let d=await U(o.objectStore("failed").get(t));return{number:t,key:e,outcome:{error:d?.refusal??{to:"",...ol(n.refusal)}}}}let{conversation:r,seq:i,sentAt:l}=n,c=await U(o.objectStore("messages").get([r,i])),u=c&&"to"in c?{to:c.to}:{group:r};return{number:t,key:e,outcome:{sent:{...u,id:c?.id??"",conversation:r,seq:i,sent_at:l}}}}function Xw(t){let{offset:e}=t;return"first"in t?{offset:e,event:{gap:{first:t.first,last:e}}}:"item"in t?{offset:e,event:$w(t.item)}:t}function $w(t){let{at:e}=t;switch(t.type){case"receipt":return{receipt:{conversation:t.conversation,user:t.user,...t.marks,at:e}};case"groupReceipt":{let{type:n,...o}=t;return{group_receipt:{...o,conversation:t.group}}}case"state":return{conversation:{conversation:t.conversation,read:t.read,unread:t.unread,...t.flags,at:e}};case"settings":{let{readReceipts:n,lastSeen:o,typing:r}=t.settings;return{settings:{read_receipts:n,last_seen:o,typing:r,at:e}}}}}var rl=5;async function gf(t,e,n,o,r){if(!r)return sl(t,e);let i=t.open(e,rl),l=rl,c;i.onupgradeneeded=({oldVersion:d})=>{let f=i.transaction;l=d,Jw(f,d,n).catch(p=>{c=p instanceof M?p:new M("database_failed",`layout ${d}: ${ye(p).message}`),Po(f)})};let u=await U(i).catch(d=>{throw i.error?.name==="VersionError"?vf("a newer version of Iris"):c??d});return u.onversionchange=()=>u.close(),l===1&&o&&await df(o,e),u}async function sl(t,e){let n=t.open(e);n.onupgradeneeded=()=>n.transaction?.abort();let o=await U(n).catch(()=>{});if(o?.version!==rl)throw o?.close(),new M("unsupported","the local database is missing or has another layout: open the application first");return o.onversionchange=()=>o.close(),o}async function yf(t){return await U(t.transaction("counters").objectStore("counters").get("heritage"))??{isPlain:!1,tabs:t.name}}async function Jw(t,e,n){let o=t.db;if(e===0)zw(o);else if(e===1)await uf(t,n),t.objectStore("counters").put({isPlain:!0,tabs:`${o.name}/converted`},"heritage");else if(e!==3&&e!==4)throw vf(`a version of Iris that was not released (layout ${e})`);e<4&&o.createObjectStore("keys");for(let r of["timeline",...Io])o.createObjectStore(r)}function zw(t){t.createObjectStore("counters"),t.createObjectStore("unsent",{keyPath:"number"}),t.createObjectStore("settled",{keyPath:"number"}),t.createObjectStore("messages",{keyPath:["conversation","seq"]}).createIndex("offset","offset"),t.createObjectStore("former"),t.createObjectStore("targets"),t.createObjectStore("readMarks"),t.createObjectStore("waiting",{keyPath:"offset"}),t.createObjectStore("failed",{keyPath:"unsent.number"}),t.createObjectStore("sends",{keyPath:"number"}).createIndex("key","key")}function vf(t){return new M("unsupported",`the local database was written by ${t}, and is left as it is: use that version, or delete it with Iris.forget`)}function Qr(t){return"change"in t?{group:t.group}:t.group===void 0?{with:t.to??t.from}:{group:t.group}}function Zr(t){return"change"in t?{name:"member",value:t}:{name:"message",value:t}}var Gw=0,al=["counters","unsent","settled","messages","targets","readMarks","waiting","failed","sends","former","keys","timeline"];function ll(t){return t.type==="find_kept"||t.type==="scan"||t.type==="read_messages"}function kf(t){let e=new Map(t.map(n=>[n.type,n]));return t.filter(n=>{if(n.type!=="set_shown"&&n.type!=="set_cursor")return!0;let o=e.get(n.type);return n===o||n.offset>o.offset})}function _f(t,e){let n=e.flatMap(o=>"event"in o?ts(o.event)??[]:[]);for(let[o,r]of new Map(n.map(i=>[i.conversation,i])))t.objectStore("targets").put(Qr(r),o)}function Sf(t,e,n){let o=r=>t.objectStore(r);switch(n.type){case"put_unsent":{let{unsent:r}=n;sk(o("counters"),"lastNumber",r.number),o("unsent").put(r);let i=r.ref?.key;i!==void 0&&o("sends").put({number:r.number,key:i,outcome:null});break}case"settle":return nk(t,n.settled);case"drop_settled":o("settled").delete(n.number);break;case"put_sent":il(t,n.event);break;case"put_received":{let{offset:r,event:i}=n,l=il(t,i,r);e.add(l?{offset:r,conversation:l.conversation,seq:l.seq}:{offset:r,event:i});break}case"put_decrypted":return Vw(t,n.event);case"put_read_mark":o("readMarks").put(n.up_to,wf(n.target));break;case"drop_read_mark":o("readMarks").delete(wf(n.target));break;case"set_shown":return e.dropUpTo(n.offset);case"set_cursor":o("counters").put(n.offset,"cursor"),o("counters").put(n.fingerprint,"fingerprint");break;case"start_over":return Zw(t,e,n.at);case"erase":return Yw(t,e,n.messages);default:Od(o("timeline"),n)}}function il(t,e,n){let o=ts(e);if(!o)return;let r=n===void 0?o:{...o,offset:n};return t.objectStore("messages").put(r),o}async function Vw(t,e){let n=ts(e);if(!n)return;let o=await U(t.objectStore("messages").get([n.conversation,n.seq]));il(t,e,o?.offset)}async function Yw(t,e,n){let o=t.objectStore("messages"),r=t.objectStore("former"),i=await Promise.all(n.map(({conversation:u,seq:d})=>U(o.get([u,d])))),l=new Set(n.map(({conversation:u,id:d,from:f})=>`${u} ${d} ${f}`)),c=i.filter(u=>u!==void 0).filter(u=>l.has(Ro(u)));for(let u of c)o.delete([u.conversation,u.seq]),r.put(!0,Ro(u));for(let u of n)r.delete(es(u)),u.file!==null&&Gr(t,u.file);for(let{offset:u}of(await e.unpack()).filter(Qw(l,c)))t.objectStore("waiting").delete(u)}function Qw(t,e){let n=new Set(e.map(({conversation:o,seq:r})=>`${o} ${r}`));return o=>"event"in o?"message"in o.event&&t.has(Ro(o.event.message)):n.has(`${o.conversation} ${o.seq}`)}async function Zw(t,e,n){let o=t.objectStore("messages");t.objectStore("counters").put(n,"base"),t.objectStore("readMarks").clear();for(let r of await e.unpack()){if("event"in r)continue;let i=await U(o.get([r.conversation,r.seq]));i&&t.objectStore("waiting").put({offset:r.offset,event:No(i)})}e.add({offset:n,event:{restored:{}}}),await ek(t)}async function ek(t){let[e,n]=[t.objectStore("messages"),t.objectStore("former")],o=e.openCursor();for(let r=await U(o);r;r=await U(o)){let{offset:i,...l}=r.value;n.put(!0,Ro(l)),tk(l)&&n.put(l,es(l)),r.continue()}e.clear()}function tk(t){return!("change"in t)&&!t.unreadable&&t.kind!==Gw&&(t.encrypted===!0||t.text===void 0)}function es({conversation:t,id:e,from:n}){return[t,e,n]}function Ro(t){return`${t.conversation} ${t.id} ${"change"in t?t.by:t.from}`}async function Pf(t,e,{offset:n,event:o},r){let i=ts(o);if(!i)return;let l=t.objectStore("former");(await Promise.all([i.id,Ro(i)].map(u=>U(l.getKey(u))))).every(u=>u===void 0)||(r.push(n),e.dropLastMessage(),t.objectStore("messages").put(i))}function nk(t,e){let{number:n,event:o}=e,r=t.objectStore("unsent");if("error"in o){let c=r.get(n);c.onsuccess=()=>{if(c.result){let u={unsent:c.result,refusal:o.error};t.objectStore("failed").put(u)}r.delete(n)}}else r.delete(n);t.objectStore("settled").put(e);let i=ok(e),l=t.objectStore("sends");return i!==void 0&&l.put({number:n,key:i,outcome:o}),n>1024?rk(l,n-1024):void 0}function ok({event:t}){return("error"in t?t.error:"sent"in t?t.sent:t.accepted).ref?.key}async function rk(t,e){for(let{number:n,outcome:o}of await U(t.getAll(IDBKeyRange.upperBound(e))))o&&t.delete(n)}function sk(t,e,n){let o=t.get(e);o.onsuccess=()=>{n>(o.result??0)&&t.put(n,e)}}function wf(t){return"with"in t?`u:${t.with}`:`g:${t.group}`}function xf(t){let e=t.slice(2);return t.startsWith("u:")?{with:e}:{group:e}}function Nn(t){let{offset:e,raw:n,...o}=t;return o}function cl(t){return!t.hidden&&("change"in t||t.expires_at===void 0||t.expires_at>Date.now())}function ts(t){return"message"in t?t.message:"member"in t?t.member:void 0}function No(t){let{offset:e,...n}=t;return"change"in n?{member:n}:{message:n}}function ul(t){if("event"in t)return[t];let{earlier:e=[],...n}=t;return[...e,n]}var ns=class{#e;#t=[];constructor(e){this.#e=e.objectStore("waiting")}add(e){"event"in e?(this.flush(),this.#e.put(e)):this.#t.push(e)}dropLastMessage(){this.#t.pop()}async dropUpTo(e){this.flush(),this.#e.delete(IDBKeyRange.upperBound(e));let n=await U(this.#e.get(IDBKeyRange.lowerBound(e,!0)));n&&"earlier"in n&&n.earlier.some(o=>o.offset<=e)&&this.#e.put({...n,earlier:n.earlier.filter(o=>o.offset>e)})}async unpack(){this.flush();let e=(await U(this.#e.getAll())).map(ul);for(let n of e.filter(({length:o})=>o>1).flat())this.#e.put(n);return e.flat()}flush(){let e=this.#t.pop();e&&this.#e.put(this.#t.length>0?{...e,earlier:this.#t}:e),this.#t=[]}};var Dn=class t{constructor(e,n,o){this.heritage=o;this.#e=e,this.#t=this.#h(n)}heritage;files=new zr((e,n)=>this.#p(Io,e,n));#e;#t;#n;#o=!1;#r=!1;#s=new Set;#i=rf({freeze:()=>this.#s.size>0&&this.#g(),resume:()=>{this.reopen()}});#a=!0;#l;static async open(e,n,o,r,i=!0){let l=await gf(e,pl(n,o),n,r,i);return new t(e,l,await yf(l))}async endPlain(){if(!this.heritage.isPlain)return;this.heritage.isPlain=!1;let e=this.#p(["counters"],"readwrite");e.objectStore("counters").put(this.heritage,"heritage"),await tt(e)}async restore(){let{storageKey:e}=await this.#f(),n=this.#p(al,"readonly"),o=C=>n.objectStore(C),[r,i,l,c,u,d,f,p,m,h,y]=await Promise.all([U(o("counters").get("cursor")),U(o("counters").get("fingerprint")),U(o("counters").get("base")),U(o("counters").get("lastNumber")),U(o("unsent").getAll()),U(o("settled").getAll()),U(o("waiting").getAll()),dl(o("targets")),dl(o("readMarks")),dl(o("keys")),U(o("former").getAllKeys(null,1))]);this.#a=y.length>0;let v=async(C,E)=>{if("event"in C)return[C];let j=await U(o("messages").get([C.conversation,C.seq]));if(!j&&C.offset===E.offset)throw new M("database_failed","an undelivered message is missing");return j?[{offset:C.offset,event:No(j)}]:[]},k=(await Promise.all(f.flatMap(C=>ul(C).map(E=>v(E,C))))).flat();return{cursor:r??0,fingerprint:i??null,base:l??0,last_number:c??0,unsent:u,settled:d,undelivered:k,targets:p,read_marks:m.map(([C,E])=>[xf(C),E]),keys:await Promise.all(h.map(async([C,E])=>[C,await lf(e,C,E)]))}}async#f(){let e={number:0,storageKey:await sf()},n=this.#p(["counters"],"readwrite"),o=n.objectStore("counters"),r=o.get("leader"),i=o.get("storageKey");return i.onsuccess=()=>{e.number=(r.result??0)+1,o.put(e.number,"leader"),i.result===void 0?o.put(e.storageKey,"storageKey"):e.storageKey=i.result},await tt(n),this.#n=void 0,this.#l=e,e}async apply(e){let n={repeated:[],kept:[],scans:[],messages:[]};if(e.every(ll)){let i=this.#p(["former","messages","timeline"],"readonly");return await Promise.all(e.map(l=>Ef(i,l,n))),n}let o=await this.#c(e),r=e.some(i=>i.type==="erase"&&i.messages.some(({file:l})=>l!==null));return await this.#w(i=>this.#d(i,o,e,n),r?Io:[]),{...n,repeated:n.repeated.sort((i,l)=>i-l)}}async#d(e,n,o,r){for(let[l,c]of n)c?e.objectStore("keys").put(c,l):e.objectStore("keys").delete(l);_f(e,o);let i=new ns(e);for(let l of kf(o))l.type!=="put_keys"&&(await(ll(l)?Ef(e,l,r):Sf(e,i,l)),(l.type==="start_over"||l.type==="erase")&&(this.#a=!0),l.type==="put_received"&&this.#a&&await Pf(e,i,l,r.repeated));i.flush()}async#c(e){let n=this.#l?.storageKey;if(!n)throw Af();let o=new Map(e.flatMap(r=>r.type==="put_keys"?[[r.name,r.bytes]]:[]));return Promise.all([...o].map(async([r,i])=>[r,i===null?null:await af(n,r,i)]))}async restoredAt(){return await U(this.#u("counters").get("base"))??0}async messages(e,n,o){let r=IDBKeyRange.bound([e,0],[e,n],!1,!0),i=this.#u("messages"),l=[];return await ik(i.openCursor(r,"prev"),c=>(cl(c)&&l.push(Nn(c)),l.length<o)),l.reverse()}async receivedBetween(e,n){if(n<=e)return[];let o=this.#u("messages").index("offset");return(await U(o.getAll(IDBKeyRange.bound(e,n,!0,!1)))).filter(cl)}async unsent(){return U(this.#u("unsent").getAll())}async failed(){return U(this.#u("failed").getAll())}async failedSend(e){return U(this.#u("failed").get(e))}async takeFailed(e){let n;return await this.#w(o=>{let r=o.objectStore("failed"),i=r.get(e);i.onsuccess=()=>{n=i.result,r.delete(e)}}),n}async sendOf(e){let n=this.#u("sends");return U(n.index("key").get(e))}async keepUnseen(e){await this.#w(n=>{let o=n.objectStore("counters"),r=o.get("unseen");r.onsuccess=()=>o.put([...r.result??[],e].slice(-256),"unseen")})}async takeUnseen(){let e=await U(this.#u("counters").get("unseen"));return e&&await this.#w(n=>n.objectStore("counters").delete("unseen")),e??[]}reopen(){return this.#r||this.#y()?this.#n??Promise.resolve(!1):(this.#o||(this.#n=this.#m()),this.#n??Promise.resolve(!1))}close(){this.#r=!0,this.#i(),this.#t.close()}async#m(){this.#o=!0;let e=await sl(this.#e,this.#t.name).catch(()=>{});return this.#o=!1,e&&(this.#t=this.#h(e)),this.#r&&e?.close(),e!==void 0&&!this.#r}#h(e){return e.onclose=()=>{this.reopen()},e}#g(){for(let e of this.#s)Po(e);this.#t.close()}#y(){try{return this.#t.transaction("counters").abort(),!0}catch{return!1}}#u(e){return this.#p([e],"readonly").objectStore(e)}#p(e,n,o="strict"){of()&&this.#g();try{let r=this.#t.transaction(e,n,{durability:o});this.#s.add(r);for(let i of["complete","abort"])r.addEventListener(i,()=>this.#s.delete(r));return r}catch(r){throw new M("database_failed",r instanceof Error?r.message:String(r))}}async#w(e,n=[]){let o=this.#p([...al,...n],"readwrite"),r=o.objectStore("counters").get("leader"),i=!1;r.onsuccess=()=>{i=r.result!==this.#l?.number,i&&o.abort()};try{await Promise.all([tt(o),(async()=>e(o))()])}catch(l){throw Po(o),i?Af():l}}};async function Ef(t,e,n){if(e.type==="find_kept"){let o=await U(t.objectStore("former").get(es(e)));o&&n.kept.push({offset:0,event:No(o)})}else if(e.type==="scan"){let o=n.scans.push([])-1;n.scans[o]=await Md(t.objectStore("timeline"),e)}else{let o=n.messages.push([])-1,r=e.after&&IDBKeyRange.lowerBound(e.after,!0);n.messages[o]=(await U(t.objectStore("messages").getAll(r,e.limit))).map(No)}}function Af(){return new M("replaced","another tab has taken over this device")}function pl(t,e){return`iris:${t}:${e}`}async function os(t,e){let n=pl(e,"");return(await t.databases?.().catch(()=>{})??[]).flatMap(({name:r})=>r?.startsWith(n)?r.slice(n.length):[])}function rs(t,e,n){let o=t.deleteDatabase(pl(e,n));return new Promise((r,i)=>{o.onsuccess=()=>r(),o.onblocked=()=>r(),o.onerror=()=>i(new M("database_failed",o.error?.message??"failed"))})}async function dl(t){let[e,n]=await Promise.all([U(t.getAllKeys()),U(t.getAll())]);return n.map((o,r)=>[String(e[r]),o])}function ik(t,e){return new Promise((n,o)=>{t.onerror=()=>o(new M("database_failed",t.error?.message??"failed")),t.onsuccess=()=>{let r=t.result;!r||!e(r.value)?n():r.continue()}})}var ml="name",Cf="device",ak=8;async function Of(t,e){let n=t.open(Tf(e));n.onupgradeneeded=()=>{n.result.createObjectStore(ml).add(lk(),Cf)};let o=await U(n);try{return await U(o.transaction(ml).objectStore(ml).get(Cf))}finally{o.close()}}async function Mf(t,e){await U(t.deleteDatabase(Tf(e)))}function Tf(t){return`iris-device:${t}`}function lk(){let t=crypto.getRandomValues(new Uint8Array(ak));return`app-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}var If;function hl({state:t,indexedDB:e,locks:n}){if(t===void 0)return ck(e??globalThis.indexedDB,n===void 0?globalThis.navigator?.locks:n??void 0);if(!If)throw new M("unsupported","the option `state` needs Node: leave it out in a browser, or bundle with the condition `node`");if(e)throw new M("bad_command","give either the option `state` or `indexedDB`");return If(t)}function ck(t,e){if(!t)throw new M("unsupported","there is no IndexedDB here: under Node, name a directory for the keys in the option `state`");return{locks:e,factory:t,deviceName:n=>Of(t,n),open:(n,o,r)=>Dn.open(t,n,o,e,r)}}var ss=class{#e;#t=Xa();constructor(e){this.#e=e}has(e){return this.#t.has(e)}async ask(e,n,o){return Do(e,await this.events(n,o))}events(e,n){if(!this.has(e))throw new M("unsupported",`this client does not know ${e}`);return this.#e("ask",{command:e,fields:n})}};function Do(t,e){let n=e.map(o=>o[t]).find(o=>o!==void 0);if(n===void 0)throw new M("bad_frame",`no ${t} among the answers`);return n}function nt(t){return"with"in t?{with:t.with}:{group:t.group}}function Lo(t){return"to"in t?{with:t.to}:t}var is=class{#e=new Map;#t=new Set;#n;constructor(e=n=>console.error("iris: a handler failed",n)){this.#n=e}on(e,n){let o=this.#e.get(e)??new Set;return this.#e.set(e,o),o.add(n),()=>o.delete(n)}iterate(){let e=new gl(()=>this.#t.delete(e));return this.#t.add(e),e}async emit(e){let r=[...this.#e.get(e.name)??[]].map(l=>({value:c})=>l(c)).map(l=>uk(l,e,this.#n));for(let l of this.#t)r.push(l.give(e));let i=r.filter(l=>l!==void 0);i.length>0&&await Promise.all(i)}end(){for(let e of this.#t)e.return()}};function uk(t,e,n){try{let o=t(e);return o instanceof Promise?o.catch(n):void 0}catch(o){n(o);return}}var gl=class{#e;#t=[];#n;#o;#r=!1;constructor(e){this.#e=e}[Symbol.asyncIterator](){return this}give(e){if(!this.#r)return new Promise(n=>{this.#t.push({event:e,taken:n}),this.#s()})}next(){return this.#n?.(),this.#n=void 0,this.#r?Promise.resolve({done:!0,value:void 0}):new Promise(e=>{this.#o=e,this.#s()})}return(){this.#r=!0,this.#e(),this.#n?.();for(let{taken:e}of this.#t)e();return this.#t=[],this.#o?.({done:!0,value:void 0}),Promise.resolve({done:!0,value:void 0})}#s(){let e=this.#o&&this.#t.shift();!e||!this.#o||(this.#n=e.taken,this.#o({done:!1,value:e.event}),this.#o=void 0)}};var as=class{#e;#t;isOn;constructor(e,n,o=!0){this.isOn=o,this.#e=e,this.#t=n}async summary(){return await this.#e("encryption","encryption",{})}waits(){return this.#t()}async devices(){return(await this.#e("device_keys","device_keys",{})).items}approve(e){return this.#n("device_approve",{code:e})}refuse(e){return this.#n("device_refuse",{device:e})}remove(e,{lost:n=!1}={}){return this.#n("device_remove",{device:e,lost:n})}removeLost(e,n){return this.#n("device_remove",{device:e,lost:!0,since:n})}async createRecoveryKey(e){return(await this.#e("recovery_key","recovery_create",{current:e})).key}async installRecoveryKey(e,n){return(await this.#e("recovery_key","recovery_create",{key:e,current:n})).key}recover(e){return this.#n("recover",{key:e})}requestApproval(){return this.#n("approval_request",{})}resetIdentity(){return this.#n("identity_reset",{})}contact(e){return this.#e("contact","contact",{user:e})}setCompared({user:e,safety_number:n},o){return this.#n("contact_compared",{user:e,safety_number:n,on:o})}accept(e){return this.#n("contact_accept",{user:e})}setStrict(e){return this.#n("strict",{on:e})}async isStrict(){return(await this.#e("strict","strict",{})).on}conversation(e){return this.#e("conversation_encryption","conversation_encryption",{...e})}allowPlain(e,n){return this.#n("allow_plain",{...e,on:n})}admit(e,n){return this.#n("group_admit",{group:e,user:n})}agree(e,n){return this.#n("agree",{...e,user:n})}async#n(e,n){await this.#e("done",e,n)}};var dk=48;async function Rf(t,e,n){let o=nn("file_too_large",()=>Mo(r=>new Rn(r,t.size),dk));try{let r={sealedSize:0,parts:0},i=0;for(let l=o.nextBytes();l!==void 0;l=o.nextBytes()){let c=await Ct(t.slice(i,i+l)),u=nn("file_unreadable",()=>o.seal(c));await n(o.id(),r.parts,u),i+=l,r.sealedSize+=u.length,r.parts+=1}return{...r,file:JSON.parse(nn("bad_command",()=>o.finish(e,t.type)))}}finally{o.free()}}async function Nf(t,e){let n=nn("file_damaged",()=>new en(t.key));try{let o=n.parts(),r=[],i;for(let l=0;l<o;l+=1){let c=await e(l),u=nn("file_damaged",()=>n.open(c));i??=Ka(u,t.type),r.push(new Blob([u]))}return nn("file_damaged",()=>n.finish()),new Blob(r,{type:i??""})}finally{n.free()}}function Df(t){let e=nn("file_damaged",()=>new en(t.key));try{return e.parts()}finally{e.free()}}function Lf(t){let e=Ka(t,"image/png");return e.startsWith("image/")?new Blob([t],{type:e}):void 0}async function Ct(t){try{return new Uint8Array(await t.arrayBuffer())}catch{throw new M("file_unreadable","the file cannot be read: it is a folder, or was changed or moved since it was chosen")}}function nn(t,e){try{return e()}catch(n){throw new M(t,String(n))}}var mk=2*1048576;async function Ff(t,e){let{url:n,ticket:o,body:r,progress:i}=t,l=new AbortController,c=performance.now(),u,d=()=>{clearTimeout(u),l.abort()},f=m=>{let h=c+1e3*m/3e3;clearTimeout(u),u=setTimeout(d,6e4+Math.max(0,h-performance.now()))},p=m=>{f(r?m:0),i(m)};t.signal.addEventListener("abort",d);try{if(r&&!e&&typeof XMLHttpRequest<"u")return f(0),await hk({...t,signal:l.signal,progress:p});f(r?.length??0);let m={headers:{Authorization:`Bearer ${o}`},signal:l.signal,credentials:"omit",redirect:"error"},h=await(e??fetch)(n,r?{...m,method:"PUT",body:r}:{...m,method:"GET"});return await gk(h,h.ok&&!r?p:()=>f(0))}finally{clearTimeout(u),t.signal.removeEventListener("abort",d)}}function hk({url:t,ticket:e,body:n,signal:o,progress:r}){return new Promise((i,l)=>{let c=new XMLHttpRequest;c.open("PUT",t),c.setRequestHeader("Authorization",`Bearer ${e}`),c.upload.onprogress=({loaded:u})=>r(u),c.onloadend=()=>{let{status:u,responseText:d}=c;u<200||u>599?l(new TypeError("the request for a file has no answer")):i(new Response(d||null,{status:u,headers:{"Retry-After":c.getResponseHeader("Retry-After")??""}}))},o.addEventListener("abort",()=>c.abort()),c.send(n)})}async function gk(t,e){let n=t.body?.getReader();if(!n)return t;let o=[],r=0;for(let i=await n.read();!i.done;i=await n.read()){if(o.push(i.value),r+=i.value.length,r>mk)throw await n.cancel(),new TypeError("the answer is longer than a part of a file");e(r)}return new Response(r>0?new Blob(o):null,t)}var cs=class{#e;#t;#n=0;#o=[];constructor(e,n){this.#e=e,this.#t=n}async parts(e){let n=await this.#r(e,"",{body:void 0,progress:()=>{}});return JSON.parse(new TextDecoder().decode(n)).parts}async put(e,n,o,r){await this.#r(e,`/${n}`,{body:o,progress:jf(r)})}get(e,n,o){return this.#r(e,`/${n}`,{body:void 0,progress:jf(o)})}async#r(e,n,o){for(let r=500;;r=Math.min(2*r,15e3))try{return await ls(e.signal,()=>this.#i(()=>this.#s(e,n,o)))}catch(i){if(e.signal.aborted)throw He();if(i instanceof M&&!i.retryable)throw i;e.ticket=void 0,e.waits(),await kk(Math.max(r,i instanceof M?i.retryAfterMs:0),e.signal)}}async#s(e,n,o){let{id:r,signal:i}=e;e.ticket??=await ls(i,()=>e.askTicket());let{ticket:l}=e,c=new URL(`/files/${r}${n}`,new URL(this.#e,globalThis.location?.href)).href.replace(/^ws/,"http"),u=await ls(i,()=>Ff({...o,url:c,ticket:l,signal:i},this.#t));if(!u.ok)throw await wk(u);return new Uint8Array(await u.arrayBuffer())}async#i(e){this.#n<2?this.#n+=1:await new Promise(n=>this.#o.push(n));try{return await e()}finally{let n=this.#o.shift();n?n():this.#n-=1}}};function jf(t){let e=performance.now();return n=>{performance.now()<e+250||(e=performance.now(),t(n))}}async function wk(t){let{status:e,headers:n}=t,{error:o,message:r}=await t.json().catch(()=>({}));if(o==="no_part")return new M("file_gone","the server lacks a part of the file: ask its sender to send it again");let i=[401,408,429,502,503,504].includes(e),l=Math.min(1e3*Number(n.get("Retry-After"))||0,15e3);return new M(o??"unavailable",r??`a request for a file was answered with the status ${e}`,i,l)}function He(){return new M("cancelled","the transfer was cancelled")}function ls(t,e){return t.aborted?Promise.reject(He()):new Promise((n,o)=>{let r=()=>o(He());t.addEventListener("abort",r),e().then(n,o).finally(()=>t.removeEventListener("abort",r))})}async function kk(t,e){let n;await ls(e,()=>new Promise(r=>n=setTimeout(r,t))).finally(()=>clearTimeout(n))}var _k=["cancelled","closed","database_failed"],Uf=new Uint8Array;async function Kf(t,e,n){let{place:o,language:r="en",account:i}=n,l=new Tn(JSON.stringify({user:t.user,now:Date.now(),language:r,place:o&&nt(o),account:i})),c=e.getWriter(),u=AbortSignal.any(n.signal?[n.signal,t.closed]:[t.closed]);try{let d=await Sk(l,t,c,{...n,signal:u});return await c.close().catch(Xf),d}catch(d){throw await c.abort(d).catch(()=>{}),d}finally{l.free(),c.releaseLock()}}async function Sk(t,e,n,o){let{signal:r}=o,i=new Blob,l,c=Uf;for(;;){if(r.aborted)throw He();let u=JSON.parse(t.step(JSON.stringify(l??null),c));if(l=void 0,c=Uf,"done"in u)return u.done;if("failed"in u)throw new M(u.failed.code,u.failed.message);if("ask"in u)l=await Wf(Pk(e.call,u.ask),r);else if("names"in u)l=await Wf(Promise.resolve(o.names?.(u.names)),r);else if("open"in u){let d=await e.files.download(u.open.place,u.open,{signal:r}).catch(qf);typeof d=="string"?l=d:i=d}else if("read"in u)c=await Ct(i.slice(0,1048576)).catch(()=>Promise.reject(Hf())),i=i.slice(c.length);else{let d=t.takeBytes();d.length>0&&await n.write(d).catch(Xf),o.onProgress?.(u.write)}}}async function Pk(t,e){let[n="",o={}]=Object.entries(e)[0]??[];try{return n==="losses"?{losses:await t("losses",{})}:(await t("ask",{command:n,fields:o}))[0]}catch(r){return{error:{name:qf(r)}}}}function qf(t){let{code:e}=ye(t);if(_k.includes(e))throw t;return e}function Wf(t,e){return new Promise((n,o)=>{let r=()=>o(He());e.addEventListener("abort",r),t.then(n,o).finally(()=>e.removeEventListener("abort",r))})}function Hf(){return new M("no_room","there is no room for the export: make room, or choose another place; no message is lost")}function Xf(t){let{name:e,code:n}=Object(t);throw e==="QuotaExceededError"||["ENOSPC","EDQUOT","EFBIG"].includes(n??"")?Hf():new M("file_unwritable",`the export cannot be written: ${ye(t).message}`)}var us=class{#e;constructor(e){this.#e=e}async create(e){return(await this.#e("group","group_create",{...e})).group}invite(e,n){return this.#t("group_invite",{group:e,user:n})}add(e,n){return this.#t("group_add",{group:e,user:n})}remove(e,n){return this.#t("group_remove",{group:e,user:n})}accept(e){return this.#t("group_accept",{group:e})}leave(e){return this.#t("group_leave",{group:e})}rename(e,n){return this.#t("group_rename",{group:e,name:n})}describe(e,n){return this.#t("group_describe",{group:e,description:n})}role(e,n,o){return this.#t("group_role",{group:e,user:n,role:o})}policy(e,n){return this.#t("group_policy",{group:e,policy:n})}open(e){return this.#t("group_open",{group:e})}close(e){return this.#t("group_close",{group:e})}shareHistory(e){return this.#t("group_share_history",{group:e})}join(e){return this.#t("group_join",{group:e})}async askers(e){return(await this.#e("roster","group_askers",{group:e})).items.map(({user:n})=>n)}async get(e){return Vd(await this.#e("group","group",{group:e}))}async roster(e,n,o){let r=await this.#e("roster","roster",{group:e,limit:n,after:o});return{...r,members:r.items}}async#t(e,n){await this.#e("done",e,n)}},ds=class{#e;#t;constructor(e,n){this.#e=e,this.#t=n}async watch(e,n){await this.#e("done","presence",{users:e,group:n,watch:!0})}look(e,n){return this.#t(e,n)}};async function $f(t){if(!jd(await Ct(t.slice(0,Bd()))))return t;if(t.size>Wa())throw new M("file_too_large",`a file has at most ${Wa()} bytes`);let e=Ud(await Ct(t));if(!e)throw new M("metadata_unremovable","the picture or video may have a location that cannot be removed: ask before sending it as it is");let{name:n,type:o}=t;return n===void 0?new Blob([e],{type:o}):new File([e],n,{type:o})}var fs=class{#e;#t=new Map;#n=Promise.resolve();#o=!1;constructor(e){this.#e=e}load(){return this.#r(async()=>{for(let e of await this.#e.store.uploads()){if(this.#t.has(e.file.id))continue;let n={upload:e,transfer:ps(e),run:void 0};this.#t.set(e.file.id,n),this.#e.tell(n.transfer)}return this.#s(),[...this.#t.values()].map(({transfer:e})=>e)})}resume(e){return this.#r(async()=>{let n=this.#t.get(e);if(n?.transfer.state!=="failed")return;let{error:o,...r}=n.upload;await this.#e.store.putUpload(r),n.upload=r,n.transfer=ps(r),this.#e.tell(n.transfer),this.#s()})}cancel(e){return this.#r(async()=>{let n=this.#t.get(e);n&&(n.run?.controller.abort(),await n.run?.ended,n.transfer.state!=="done"&&(this.#t.delete(e),await this.#e.store.drop(e),this.#l(n,{state:"cancelled"}),this.#s()))})}stop(){this.#o=!0;for(let{run:e}of this.#t.values())e?.controller.abort()}#r(e){let n=this.#n.then(e);return this.#n=n.catch(()=>{}),n}#s(){let e=new Set;for(let n of this.#t.values()){let o=Ek(n.upload.target);if(this.#o||e.has(o)||["failed","done"].includes(n.transfer.state)||(e.add(o),n.run))continue;let r=new AbortController;n.run={controller:r,ended:this.#i(n,r.signal)}}}async#i(e,n){let{store:o,send:r,isSent:i}=this.#e,{id:l}=e.upload.file,c;try{if(await i(e.upload)||await this.#a(e,n),n.aborted)return;let u=await r(e.upload);this.#l(e,{state:"done",done:e.transfer.size,number:u}),c=async()=>{await o.finishUpload(l),this.#t.delete(l)}}catch(u){if(n.aborted)return;let d=ye(u).plain();e.upload={...e.upload,error:d},this.#l(e,{state:"failed",error:d}),c=async()=>{this.#t.has(l)&&await o.putUpload(e.upload)}}e.run=void 0,this.#r(c).catch(()=>{}),this.#s()}async#a(e,n){let{store:o,remote:r,askTicket:i}=this.#e,{file:l,parts:c,sealedSize:u}=e.upload,d={id:l.id,signal:n,askTicket:()=>i(e.upload),waits:()=>this.#l(e,{state:"waiting"})};for(let f=0;f<3;f+=1){d.ticket=void 0;let p=new Set(await r.parts(d)),m=Array.from({length:c},(h,y)=>y).filter(h=>!p.has(h));if(m.length===0)return;for(let[h,y]of m.entries()){let v=(c-m.length+h)*1048576,k=E=>this.#l(e,{state:"running",done:Math.floor(l.size*Math.min(1,(v+E)/u))});k(0);let C=await o.part(l.id,y);if(!C)throw new M("file_damaged","the browser has lost a part of the file: cancel it, and send it again");await r.put(d,y,C,k)}}throw new M("unavailable","the server does not keep the parts of the file: resume the upload later")}#l(e,n){e.transfer={...e.transfer,...n},this.#e.tell(e.transfer)}};function ps({target:t,file:e,message:{text:n},error:o}){let{id:r,name:i,type:l,size:c}=e;return{...t,id:r,name:i,type:l,size:c,done:0,...n&&{text:n},...o?{state:"failed",error:o}:{state:"waiting"}}}function Ek(t){return"to"in t?`u:${t.to}`:`g:${t.group}`}function yt({from:t,id:e,outbox_number:n,sending:o}){if(n!==void 0&&(o!==void 0||e===void 0))return{outbox_number:n};if(t!==void 0&&e!==void 0)return{from:t,id:e};throw new M("bad_command","a message is named by from and id, or by outbox_number")}var Ak=/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g;function ot(t){return t.replace(Ak,"�")}var ms=class{#e;#t;#n;#o;#r=Promise.resolve();constructor(e,n,o,r){this.#e=e,this.#t=n,this.#n=o,this.#o=r}async upload(e,{signal:n}={}){let o=this.#r.then(()=>this.#i(e,n));this.#r=o.catch(()=>{});let r=await o;return await this.#n("uploads",{}),n?.aborted&&await this.cancel(r.file.id),ps(r)}withoutMetadata(e){return $f(e)}uploads(){return this.#n("uploads",{})}async cancel(e){await this.#n("cancelUpload",{id:e})}async resume(e){await this.#n("resumeUpload",{id:e})}async download(e,{file:n},o={}){if(!n)throw new M("bad_command","the message has no file");let{id:r,size:i}=n,l=new AbortController,c=()=>l.abort(),u=o.signal?[o.signal,this.#o]:[this.#o];if(u.some(({aborted:f})=>f))throw He();for(let f of u)f.addEventListener("abort",c);let d={id:r,signal:l.signal,askTicket:()=>this.#n("ticket",{place:e,id:r}),waits:()=>{}};try{return await Nf(n,async f=>{let p=h=>o.onProgress?.(Math.min(i,f*1048576+h),i),m=await this.#s(d,f,p);return p(m.length),m})}catch(f){throw f instanceof M&&["file_damaged","file_gone"].includes(f.code)&&await this.#e.drop(r),f}finally{for(let f of u)f.removeEventListener("abort",c);await this.#e.use(r).catch(()=>{})}}thumbnail({thumbnail:e}){return e===void 0?void 0:Lf(On(e))}async#s(e,n,o){if(e.signal.aborted)throw He();let r=await this.#e.part(e.id,n);if(r)return r;let i=await this.#t.get(e,n,o);return await this.#e.putPart(e.id,n,i,"relaxed").catch(()=>{}),i}async#i(e,n){let{blob:o,text:r,reply_to:i,forwarded:l,ref:c}=e,u="to"in e?{to:e.to}:{group:e.group},d={...r&&{text:ot(r)},...i&&{reply_to:yt(i)},...l&&{forwarded:l},ref:c},f=await Ck(e),p=await this.#e.nextOrder(),m;try{let h=await Rf(o,ot(e.name??o.name??""),(v,k,C)=>{if(m=v,n?.aborted)throw He();return this.#e.putPart(v,k,C,"strict")}),y={...h,file:{...h.file,...f},target:u,message:d,order:p};if(qd({...u,...d,file:y.file}),n?.aborted)throw He();return await this.#e.putUpload(y),y}catch(h){throw m!==void 0&&await this.#e.drop(m).catch(()=>{}),h}}};async function Ck({width:t,height:e,duration_ms:n,thumbnail:o}){if(o&&o.size>16384)throw new M("bad_command",`thumbnail: at most ${16384} bytes`);return{...t&&{width:Math.round(t)},...e&&{height:Math.round(e)},...n&&{duration_ms:Math.round(n)},...o&&{thumbnail:Mn(await Ct(o))}}}function zf(t){return t.name==="sent"||t.name==="accepted"||t.name==="error"}function rn({number:t,id:e,id_given:n,queued:o,raw:r,ref:i,given:l,...c}){if(!l)return{...c,ref:i?.ref};let{kind:u,bytes:d,...f}=c;return{...f,...l,ref:i?.ref}}function hs(t,e){if("sent"in e){let{ref:r,...i}=e.sent;return{name:"sent",value:{...i,number:t,ref:r?.ref}}}if("accepted"in e){let{ref:r,...i}=e.accepted;return{name:"accepted",value:{...i,number:t,ref:r?.ref}}}let{ref:n,...o}=e.error;return{name:"error",value:{...o,number:t,ref:n?.ref}}}async function Gf({factory:t,locks:e,user:n,device:o,send:r}){if(!t||!e)return;let i=(await os(t,n)).filter(l=>l!==o);for(let l of i){let c=await Dn.open(t,n,l,e);await e.request(c.heritage.tabs,{ifAvailable:!0},async d=>{if(!d)return;let f=(await c.failed()).map(({unsent:p})=>({...p,id:null}));for(let p of[...await c.unsent(),...f])await r(Ok(p,l));c.close(),await rs(t,n,l)}).finally(()=>c.close())}}function Ok(t,e){let{number:n,id:o,ref:r}=t;return{key:r?.key??`${e}:${n}`,message:rn(t),id:o}}var Tk=2;async function Vf({conversation:t,seq:e,last:n},o){if(!("kind"in n)||n.kind!==Tk)return;let[r]=await o.messages(t,e+1,1);return r?.sent_at===n.sent_at&&!("change"in r)&&r.from===n.from&&r.encrypted?r:void 0}function Yf(t,e){if(!e||"change"in e||e.text===void 0)return t;let{read:n}=new TextEncoder().encodeInto(e.text,new Uint8Array(160)),o=e.text.slice(0,n);return{...t,last:{from:e.from,sent_at:e.sent_at,text:o,...e.doubtful&&{doubtful:!0}}}}var gs=class{#e;#t;#n;constructor(e,n,o){this.#e=e,this.#t=n,this.#n=o}async page(e,n){let o=Math.min(n.limit??256,256),r=n.after===void 0,i={...n,limit:o};for(;;){let l=await this.#e.events("history",{...e,...i}),c=l.flatMap(Ik),{more:u}=Do("history_end",l),d=c.length===0&&u?l.flatMap(Rk):[];if(d.length===0){let p=await this.#o(r?c.slice(-o):c.slice(0,o));return zd({entries:p,more:u||c.length>o})}let f=r?{before:Math.min(...d)}:{after:Math.max(...d)};i={...n,...f,limit:256}}}async*pages(e,n){let o=n.limit??Number.POSITIVE_INFINITY,r={...n};for(;o>0;){let i=await this.page(e,{...r,limit:Math.min(o,256)}),[l,c]=[i.entries[0],i.entries.at(-1)];if(!l||!c||(yield i,o-=i.entries.length,!i.more))return;r=n.after===void 0?{before:l.seq}:{after:c.seq}}}async stored(e,n,o){let r=await this.#t.messages(e,n,o),i=await this.#r(r),[l]=r;return!l||i.length===r.length?i:[...await this.stored(e,l.seq,o-i.length),...i]}async conversations(){let{items:e}=await this.#e.ask("conversations","conversations",{}),n=await Promise.all(e.map(l=>Vf(l,this.#t))),o=n.some(Boolean)?(await this.#e.ask("chats","chats",{})).items:[],r=new Map(o.map(({conversation:l,last:c})=>[l,c])),i=[];for(let[l,c]of e.entries()){let u=n[l],d=r.get(c.conversation),[f]=u?d?.seq===u.seq?Qf(u,d):await this.#r([u]):[];i.push(Gd(Yf(c,f)))}return i}async#o(e){let n=async({conversation:i,seq:l,id:c})=>(await this.#t.messages(i,l+1,1)).filter(u=>u.seq===l&&u.id===c&&!Zf(u)),o=await this.#r((await Promise.all(e.filter(Zf).map(n))).flat()),r=new Map(o.map(i=>[i.seq,{...i,history:!0}]));return e.map(i=>r.get(i.seq)??i)}async#r(e){if(this.#n())return e;let n=[],o=new Map,r=0;for(let[i,l]of e.entries()){if(l.seq>r){let c={after:`s${l.seq-1}`,limit:Math.min(e.length-i,256)},u=await this.#e.ask("timeline","timeline",{...Qr(l),...c});o=new Map(u.items.map(d=>[d.seq,d])),r=Math.max(...u.items.map(({seq:d})=>d??0))}n.push(...Qf(l,o.get(l.seq)))}return n}};function Qf(t,e){if(e?.type==="deleted")return[];if("change"in t||t.text===void 0)return[t];if(e?.type!=="message"||e.id!==t.id)return t.encrypted?[]:[t];let n=e.doubtful?{...t,doubtful:e.doubtful}:t;if(!e.edited)return[n];let{mentions:o,...r}=n;return[{...r,text:e.text,edited:!0,...e.mentions.length>0&&{mentions:e.mentions}}]}function Zf(t){return!("change"in t)&&(t.unreadable==="waiting"||t.unreadable==="no_key")}function Ik(t){return"message"in t?[t.message]:"member"in t?[t.member]:[]}function Rk(t){return"notice"in t?[t.notice.seq]:"webhook_added"in t?[t.webhook_added.seq]:"webhook_removed"in t?[t.webhook_removed.seq]:[]}var ep=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","pin","notice","webhook_added","webhook_removed"];var Nk=[...ep,"transfer"],ys=class{#e=Object.fromEntries(Nk.map(e=>[e,new Set]));on(e,n){return this.#e[e].add(n),()=>{this.#e[e].delete(n)}}deliver({name:e,value:n}){if(!Object.hasOwn(this.#e,e))return!1;for(let o of[...this.#e[e]])try{o(n)}catch(r){console.error("iris: a handler failed",r)}return!0}};function Fo(t,e){let n=o=>o.replaceAll("️","");return t?.options.some(o=>n(o.emoji)===n(e))??!1}function tp({poll:t,reactions:e},n,o){if(!t)throw new M("bad_command","the message is no poll");let r=[...new Set(o)].map(l=>{let c=t.options[l];if(!c)throw new M("bad_command","the poll has no such option");return c.emoji});if(r.length>1&&!t.multiple)throw new M("bad_command","the poll takes only one option");return[...e.filter(({emoji:l,users:c})=>c.includes(n)&&!Fo(t,l)).map(({emoji:l})=>l),...r]}var np=["online","focus","pageshow"];function op(t){if(typeof document>"u")return()=>{};let e=()=>{document.visibilityState==="visible"&&t()};for(let n of np)addEventListener(n,t);return document.addEventListener("visibilitychange",e),()=>{for(let n of np)removeEventListener(n,t);document.removeEventListener("visibilitychange",e)}}var Dk=["thursday","friday","saturday","sunday","monday","tuesday","wednesday"],vs=class{#e;constructor(e){this.#e=e}read(){return this.#e.ask("quiet_hours","quiet_hours",{})}async schedule(e,n=new Intl.DateTimeFormat().resolvedOptions().timeZone){let o=e.length===0?[]:Lk(n,(await this.read()).at);return this.#e.ask("quiet_hours","quiet_hours",{spans:e,zone:n,offsets:o})}pause(e){return this.#e.ask("quiet_hours","quiet_hours",{paused_until:e})}};function yl({spans:t,offsets:e,paused_until:n},o){let r=e.findLast(({since:c})=>c<=o)??e[0],i=Math.floor(o/6e4)+(r?.minutes??0),l=({day:c,from:u,until:d})=>{let f=(jo(d)-jo(u)+1440)%1440||1440;return(i-Dk.indexOf(c)*1440-jo(u)+10080)%10080<f};return o<n||t.some(l)}function jo(t){let[e=0,n=0]=t.split(":").map(Number);return e*60+n}function Lk(t,e){let n=new Intl.DateTimeFormat("en",{timeZone:t,timeZoneName:"longOffset"}),o=l=>{let[,c,u="0:00"]=/GMT([+-])(\d+:\d+)/.exec(n.format(l))??[];return c==="-"?-jo(u):jo(u)},r=e-e%864e5,i=[{since:r,minutes:o(r)}];for(let l=r;l<r+732*864e5;l+=864e5){let c=o(l+864e5);if(c===i.at(-1)?.minutes)continue;let u=l;for(;o(u)!==c;)u+=15*6e4;i.push({since:u,minutes:c})}return i}function rp(t,e,n,o){return vl(t,"search",{...n&&nt(n),text:ot(e),limit:Math.min(o,256)})}async function sp(t,e){let n=[];for await(let o of vl(t,"mentions",{...e&&nt(e),limit:256}))n.push(...o.hits);return n.reverse()}async function ip(t,e,n,o){let r={items:[],since:null};for await(let{hits:i,since:l}of vl(t,"gallery",{...nt(e),before:n,limit:o}))r.items.push(...i.map(({item:c})=>c)),r.since=l;return r}async function*vl(t,e,n){let o=crypto.randomUUID(),r=new Set,i=({conversation:l,item:c})=>r.size<r.add(`${l} ${c.key}`).size;try{for(let l=!0;l;)for(let c of await t("search",{id:o,command:e,fields:n}))l=c.more,yield{...c,hits:c.hits.filter(i)}}finally{t("endSearch",{id:o}).catch(()=>{})}}var Fk=8,ap=2e3;function wl({heading:t,origin:e,text:n,comment:o}){let i=`${bl(e)}

${bl(n)}`.replaceAll("```","'''");return[t,"```",i,"```",bl(o)].join(`
`).trimEnd()}function bl(t){let e=[...t];return e.length>ap?`${e.slice(0,ap).join("")}…`:t}async function lp(t,e,n,o){let r=new URL("/api/v2/administrators",new URL(e,globalThis.location?.href).href.replace(/^ws/,"http")).href,i=await t(r,{headers:{Authorization:`Bearer ${n}`},redirect:"error"}).catch(()=>{}),l=await i?.json().catch(()=>null)??{};if(!i?.ok||!Array.isArray(l.administrators))throw new M("unavailable",l.detail??"the server has not listed its administrators: is it reachable, and new enough?",!0);return l.administrators.filter(c=>!o.includes(c)).slice(0,Fk)}async function cp({conversation:t,from:e,id:n,sent_at:o},r){let i=new TextEncoder().encode(`answer ${r} to ${t} ${e} ${n}`),l=new Uint8Array(await crypto.subtle.digest("SHA-256",i)),c=new DataView(l.buffer);return c.setUint8(0,112|c.getUint8(0)&15),c.setUint8(2,128|c.getUint8(2)&63),(o.toString(16).padStart(12,"0")+Mn(l.subarray(0,10))).replace(/^(.{8})(.{4})(.{4})(.{4})/,"$1-$2-$3-$4-")}var jk=new TextEncoder,bs=class{#e;#t;#n=new Map;#o;constructor(e,n,o,r){this.#e=e,this.#t=n,this.#o=r,o.on("sent",i=>this.#i(i.number,{sent:i})),o.on("accepted",i=>this.#i(i.number,{accepted:i})),o.on("error",i=>this.#i(i.number,{error:i}))}async message(e){let n=Xd(e),{text:o,ref:r,reply_to:i}=n,l=crypto.randomUUID();if(r!==void 0&&jk.encode(JSON.stringify(r)).length>900)throw new M("bad_command",`ref: at most ${900} bytes of JSON`);this.#r();let c={...n,...o!==void 0&&{text:ot(o)},...i&&{reply_to:yt(i)}},u=await this.#e("send",{key:l,message:c});return{number:u,done:this.#s(u,l)}}async answer(e,n,o){let r=await cp(e,o),i=`answer:${r}`,l=e.group===void 0?{to:e.to??e.from}:{group:e.group};this.#r();let c=await this.#e("send",{key:i,message:{...l,text:ot(n)},id:r});return{number:c,done:this.#s(c,i)}}async outbox(){let[e,n]=await Promise.all([this.#t.unsent(),this.#t.failed()]);return[...e.map(r=>({...rn(r),number:r.number,queued:r.queued??!1,failed:null})),...n.map(({unsent:r,refusal:i})=>({...rn(r),number:r.number,queued:!1,failed:i}))].sort((r,i)=>r.number-i.number).map($a)}async change(e,n){let o=crypto.randomUUID(),r="with"in e?{to:e.with}:{group:e.group},i=await this.#e("send",{key:o,message:{...r,...n}});return{number:i,done:this.#s(i,o)}}#r(){this.#o&&(this.#o=!1,globalThis.navigator?.storage?.persist?.().catch(()=>{}))}#s(e,n){return new Promise(o=>{let r=this.#n.get(e),i=l=>{r?.resolve(l),o(l)};this.#n.set(e,{key:n,resolve:i}),this.#a(e,n)})}#i(e,n){this.#n.get(e)?.resolve(Ja(n)),this.#n.delete(e)}async lookUp(){for(let[e,{key:n}]of[...this.#n])await this.#a(e,n)}async#a(e,n){let o=await this.#t.sendOf(n).catch(()=>{});if(!o?.outcome)return;let r=hs(o.number,o.outcome);this.#i(e,{[r.name]:r.value})}};function dp(t){if(typeof Worker>"u"||t===void 0)return new Bo;try{return new kl(new Worker(t,{type:"module",name:"iris-ticker"}))}catch{return new Bo}}var Bo=class{#e;after(e,n){clearTimeout(this.#e),this.#e=setTimeout(n,e)}cancel(){clearTimeout(this.#e)}end(){this.cancel()}},kl=class{#e;#t=new Bo;#n=0;#o;constructor(e){this.#e=e,e.onmessage=({data:n})=>{n===this.#n&&this.#r()}}after(e,n){this.#n+=1,this.#o=n,this.#e.postMessage({id:this.#n,ms:e}),this.#t.after(e,()=>this.#r())}cancel(){this.#o=void 0,this.#t.cancel()}end(){this.cancel(),this.#e.terminate()}#r(){let e=this.#o;this.cancel(),e?.()}};if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var ws=class{#e;#t;#n;#o="opening";constructor(e,n,o){this.#t=o,this.#e=e(n),this.#e.binaryType="arraybuffer",this.#e.onopen=()=>this.#r(),this.#e.onmessage=r=>this.#s(r.data),this.#e.onclose=()=>this.#i(),this.#e.onerror=()=>this.#i(),this.#n=setTimeout(()=>this.#i(),15e3)}get isOpen(){return this.#o==="open"}get hasRoom(){return this.#o==="open"&&this.#e.bufferedAmount<262144}send(e){if(this.#o==="open")for(let n of Wk(e))this.#e.send(n)}close(){this.#o!=="closed"&&(this.#o="closed",this.#a())}#r(){this.#o==="opening"&&(this.#o="open",clearTimeout(this.#n),this.#t.opened())}#s(e){this.#o==="open"&&(e instanceof ArrayBuffer?this.#t.received(new Uint8Array(e)):this.#i())}#i(){this.#o!=="closed"&&(this.#o="closed",this.#a(),this.#t.closed())}#a(){clearTimeout(this.#n);let e=this.#e;e.onopen=e.onmessage=e.onclose=null,e.onerror=()=>{},e.close()}};function*Wk(t){let e=0,n=0;for(;n<t.length;){let o=3+((t[n+1]??0)<<8|(t[n+2]??0));n>e&&n+o-e>131072&&(yield t.subarray(e,n),e=n),n+=o}n>e&&(yield t.subarray(e,n))}var ks=class{#e;#t;#n;#o;#r=[];#s=0;#i;#a;#l=Number.POSITIVE_INFINITY;#f=!1;#d=!1;#c=!1;#m=!1;#h=!1;#g=Number.NEGATIVE_INFINITY;#y=Re().monotonic;constructor(e){this.#e=e,this.#t=e.machine,this.#a=dp(e.ticker)}start(){this.#u()}command(e){if(this.#c)throw new M("closed","the client was closed");let n=this.#t.command(e,Re());if(queueMicrotask(()=>this.#u()),"error"in n)throw M.refused(n.error);return n.number}handled(e){this.#c||(this.#t.handled(e),this.#u())}nudge(){let e=Re().monotonic;if(this.#c||e<this.#g+1e3)return;this.#g=e;let n=this.#o;if(!n){this.#t.probe(Re()),this.#u();return}!n.timer&&e<n.at+3e3||this.#S(e)}losses(){if(this.#c)throw new M("closed","the client was closed");return this.#t.losses()}unsettled(){return this.#c?0:this.#t.unsettled()}isIdle(){return this.#c||this.#h||this.#t.isStopped()||this.#t.isIdle()}async stop(){if(this.#m)return;let e=this.#c;this.#c=!0,this.#m=!0,this.#_(),this.#a.end(),(await this.#i??!e)&&this.#r.length>0&&await this.#e.database.apply(this.#r).catch(console.error),this.#t.free()}#u(){if(!this.#c){if(this.#f){this.#d=!0;return}this.#f=!0,Re().monotonic>=this.#y+6e4&&this.#p();try{do{this.#d=!1;for(let e of this.#t.turn(Re()))this.#w(e)}while(this.#d)}finally{this.#f=!1}this.#c||(this.#P(),this.#E(),this.#A(),this.#e.turned())}}#p(){this.#y=Re().monotonic,this.#t.addEntropy()}#w(e){switch(e.type){case"connect":(!this.#o||e.at<this.#o.at)&&this.#S(e.at);break;case"disconnect":this.#_();break;case"store":for(let n of e.operations)this.#r.push(n);this.#s=e.token;break;default:this.#e.report(e)}}#P(){if(this.#i||this.#r.length===0)return;let[e,n]=[this.#r,this.#s];this.#r=[],this.#i=this.#e.database.apply(e).then(o=>{if(this.#i=void 0,this.#c)return!0;try{this.#t.stored(n,o)}catch(r){return this.#x(r),!1}return this.#u(),!0},o=>(this.#i=void 0,this.#x(o),!1))}#x(e){if(this.#c)return;this.#c=!0,this.#_(),this.#a.end();let{code:n,message:o}=ye(e);this.#e.databaseFailed(new M(n==="replaced"?n:"database_failed",o))}#E(){if(!this.#n?.hasRoom)return;let e=this.#t.transmit();e.length>0&&this.#n.send(e)}#A(){let e=this.#n?.isOpen&&!this.#n.hasRoom,n=this.#t.deadline();if(n===void 0&&!e){this.#l=Number.POSITIVE_INFINITY,this.#a.cancel();return}let{monotonic:o}=Re(),r=Math.min(n??Number.POSITIVE_INFINITY,o+(e?20:6e4));if(o<this.#l&&this.#l<=r)return;this.#l=r;let i=Math.max(0,r-o),l=Date.now()+i;this.#a.after(i,()=>{this.#l=Number.POSITIVE_INFINITY,Date.now()>l+5e3&&this.#t.probe(Re()),this.#u()})}#S(e){this.#_();let n={at:e,timer:void 0};this.#o=n;let o=Math.max(0,e-Re().monotonic);n.timer=setTimeout(()=>{n.timer=void 0,this.#O(n)},o)}async#O(e){let n=()=>this.#o===e&&!this.#c;try{let o=await Gk(15e3,Promise.resolve(this.#e.token()));if(!n())return;this.#n=new ws(this.#e.openSocket,this.#e.url,{opened:()=>{this.#o=void 0,this.#p(),this.#t.connected(o,Re()),this.#u()},received:r=>{this.#t.received(r,Re()),this.#u()},closed:()=>{this.#n=void 0,this.#o===e?this.#k(zk(this.#e.url)):this.#T()}})}catch(o){if(!n())return;o instanceof So?this.#M(o):this.#k(ye(o).message)}}#M(e){this.#o=void 0,this.#h=!0,this.#e.refused(e)}#k(e){this.#o=void 0,this.#e.connectFailed(new M("unavailable",e,!0)),this.#T()}#T(){this.#t.disconnected(Re()),this.#u()}#_(){clearTimeout(this.#o?.timer),this.#o=void 0,this.#n?.close(),this.#n=void 0}};function zk(t){let e=globalThis.location;return e===void 0||new URL(t,e.href).host===e.host?"the server cannot be reached":`the server cannot be reached, or refuses this page's origin: ${e.origin} has to be in \`origins\` of its section [web]`}function Re(){return{wall:Date.now(),monotonic:Math.floor(performance.now())}}async function Gk(t,e){let n,o=new Promise((r,i)=>{n=setTimeout(()=>i(new M("timed_out","no token in time",!0)),t)});try{return await Promise.race([e,o])}finally{clearTimeout(n)}}var _s=class{#e;#t=new Map;constructor(e){this.#e=e}next(e,n,o){let r=this.#t.get(e)??this.#n(e,n,o);return r.batches.length>0?Promise.resolve(r.batches.splice(0)):new Promise((i,l)=>{r.waiting={resolve:i,reject:l}})}found(e,n){let o=[...this.#t.values()].find(r=>r.query===e);o&&(o.waiting?o.waiting.resolve([n]):o.batches.push(n),o.waiting=void 0)}end(e){let n=this.#t.get(e);n&&(this.#t.delete(e),n.waiting?.reject(new M("busy",`at most ${4} searches run at a time`,!0)),this.#e({end_search:n.query}))}rejectAll(e){for(let{waiting:n}of this.#t.values())n?.reject(e);this.#t.clear()}#n(e,n,o){let[r]=this.#t.keys();r!==void 0&&this.#t.size>=4&&this.end(r);let i={query:this.#e({[n]:o}),batches:[]};return this.#t.set(e,i),i}};var Yk=["alarm","identity_changed","keys_changed","members_confirmed","approval_requested","send_waits","cannot_read"],Qk=["alarm","identity_changed","contact_changed","members_confirmed","encrypted"],Zk=["timeline_changed","timeline_stale","fetching","transfer"],Ps=class t{#e;#t;#n;#o=new _s(e=>this.#t.command(e));#r=new Map;#s=new Map;#i=new Map;#a=[];#l=[];#f=0;#d=!1;#c={status:"connecting",reason:null,leads:!0,encryption:null};constructor(e,n){this.#e=e,this.#t=new ks({...e,machine:n,report:r=>this.#A(r),turned:()=>this.#x(),connectFailed:r=>this.#v({reason:r.plain()}),refused:r=>this.#I(r),databaseFailed:r=>{e.recover(r).then(i=>i||this.#I(r))}});let o=({key:r,file:i})=>r??`file:${i.id}`;this.#n=new fs({store:e.database.files,remote:e.remote,askTicket:({target:r,file:i,sealedSize:l})=>this.#g({place:"to"in r?{with:r.to}:r,id:i.id,size:l}),isSent:async r=>await e.database.sendOf(o(r))!==void 0,send:r=>this.#m({key:o(r),message:{...r.target,...r.message,file:r.file}}),tell:r=>this.#b({name:"transfer",value:r},void 0,null)})}static async start(e){let{database:n,told:o}=e,r=await n.restore(),i=new $r(e.user,e.device,r,e.encryption);e.fetchHistory&&i.fetchHistory();let l=new t(e,i);l.#b({name:"state",value:l.#c},void 0,null);let c=r.undelivered[0],u=c?c.offset-1:r.cursor;o.offset??=e.isBackground?r.cursor:u,o.offset<r.base&&r.base<=u&&l.#T(r.base,null);let d=await n.receivedBetween(o.offset,u);for(let f of d)l.#k(Zr(Nn(f)),f.offset,null);if(!e.isBackground){for(let f of await n.takeUnseen())l.#b(f,void 0,null);await l.#n.load()}return l.#t.start(),l}get state(){return this.#c}get offset(){return this.#e.told.offset??0}async call(e,n){switch(e){case"send":return this.#m(n);case"search":{let{id:o,command:r="search",fields:i}=n;return this.#o.next(o,r,i)}case"endSearch":return this.#o.end(n.id),null;case"uploads":return this.#n.load();case"cancelUpload":return await this.#n.cancel(n.id),null;case"resumeUpload":return await this.#n.resume(n.id),null;case"ticket":return this.#g(n);case"ask":return this.#y(n);case"say":{let{command:o,fields:r}=n;return this.#t.command({[o]:r}),null}case"resend":return this.#u(n.number);case"discard":return await this.#P(n.number),null;case"losses":return this.#t.losses();case"sendAgain":return this.#w(n.number);case"waits":return[...this.#i.values()];case"nudge":return this.#t.nudge(),null;default:throw new M("unsupported","no such call")}}idle(){return this.#E()?Promise.resolve():new Promise(e=>this.#l.push(e))}unsettled(){return this.#t.unsettled()}async stop(){this.#n.stop(),this.#R(new M("closed","the client was closed",!0)),await this.#t.stop()}async#m({key:e,message:n,id:o}){let r=await this.#e.database.sendOf(e);if(r)return r.number;let{ref:i,command:l,...c}=n,u=l?{[l]:{...c,to:void 0,with:"to"in c?c.to:void 0}}:{send:{...c,id:o}},d=await this.#h({...u,ref:{key:e,ref:i}});return this.#b({name:"stored",value:{...n,number:d,queued:!1,failed:null}},void 0,null),d}#h(e){let n=this.#t.command(e);return new Promise((o,r)=>this.#s.set(n,{resolve:o,reject:r}))}async#g({place:e,id:n,size:o}){if(this.#c.status==="connecting")throw new M("unavailable","there is no connection",!0);let[r]=await this.#y({command:"file_ticket",fields:{place:e,id:n,size:o}}).catch(i=>{throw i instanceof M&&i.code==="unknown_opcode"?new M("not_supported","the server carries only texts: ask its operator to upgrade it"):i});if(!r||!("file_ticket"in r))throw new M("bad_frame","no ticket among the answers");return r.file_ticket.ticket}#y({command:e,fields:n}){if(this.#c.status==="stopped")return Promise.reject(this.#N());let o=this.#t.command({[e]:n});return new Promise((r,i)=>this.#r.set(o,{resolve:r,reject:i,events:[]}))}async#u(e){let n=await this.#e.database.failedSend(e),o=`resend:${e}`;if(!n)return(await this.#e.database.sendOf(o))?.number??null;let r=rn(n.unsent),i=await this.#p(o,r)?null:await this.#m({key:o,message:r});return await this.#P(e),i}async#p(e,n){let{files:o}=this.#e.database,{file:r,text:i,reply_to:l,forwarded:c,ref:u}=n,d=r&&await o.whole(r,Df(r));if(!d)return!1;let f="to"in n?{to:n.to}:{group:n.group},p={...i&&{text:i},...l&&{reply_to:l},...c&&{forwarded:c},ref:u};return await o.putUpload({...d,target:f,message:p,key:e,order:await o.nextOrder()}),await this.#n.load(),!0}async#w(e){let n=`again:${e}`,o=this.#t.losses().lost.find(({outbox_number:p})=>p===e),r=this.#t.command({send_again:{outbox_number:e},ref:{key:n}});if(!o||r===0)return(await this.#e.database.sendOf(n))?.number??null;await new Promise((p,m)=>this.#s.set(r,{resolve:p,reject:m}));let i="with"in o?{to:o.with}:{group:o.group},{text:l,kind:c=0,bytes:u=""}=o,d=l===void 0?{kind:c,bytes:u}:{text:l},f=o.deletion?{command:"delete"}:{};return this.#b({name:"stored",value:{...i,...d,...f,number:r,queued:!1,failed:null}},void 0,null),r}async#P(e){let n=await this.#e.database.takeFailed(e);return n&&this.#b({name:"discarded",value:{number:e}},void 0,null),n}#x(){if(!(this.#l.length===0||!this.#E()))for(let e of this.#l.splice(0))e()}#E(){return!this.#d&&this.#t.isIdle()}#A(e){switch(e.type){case"stored":this.#s.get(e.number)?.resolve(e.number),this.#s.delete(e.number);break;case"queued":this.#b({name:"queued",value:{number:e.number}},void 0,null);break;case"ticket":this.#r.get(e.query)?.resolve([{file_ticket:{ticket:e.ticket}}]),this.#r.delete(e.query);break;case"refused":this.#v({reason:M.refused(e.error).plain()});break;case"stopped":this.#I(M.refused(e.error));break;case"events":if(e.answer)this.#S(e.answer,e);else for(let n of e.events)this.#O(n,e.mark);break}}#S({query:e,is_complete:n},{events:o,mark:r}){for(let c of o)"found"in c&&this.#o.found(e,c.found);let i=this.#r.get(e);if(i?.events.push(...o),r&&this.#t.handled(r),!n)return;this.#r.delete(e);let l=o.find(c=>"error"in c);l?i?.reject(M.refused(l.error)):i?.resolve(i.events)}#O(e,n){"send_waits"in e?this.#M(e.send_waits,n):"ready"in e?this.#v({status:"syncing",reason:null}):"synced"in e?this.#v({status:"live"}):"disconnected"in e?this.#v({status:"connecting"}):"encryption"in e?this.#v({encryption:e.encryption}):n?.type==="send"?this.#_(n.number,e,n):this.#k(e_(e),n?.type==="entries"?n.offset:void 0,n)}#M(e,n){let o=e.name==="old_server"?{...e,name:"no_keys",old_server:!0}:e;this.#i.set(o.outbox_number,o),this.#b({name:"send_waits",value:o},void 0,n)}#k(e,n,o){let{told:r}=this.#e,i=n!==void 0&&r.offset!==void 0&&n<=r.offset;n!==void 0&&!i&&(r.offset=n),this.#b(i?void 0:e,n,o)}#T(e,n){this.#k({name:"restored",value:{}},e,n)}#_(e,n,o){let{outcomes:r}=this.#e.told,i=r.has(e);this.#i.delete(e),Sl(r,e),this.#b(i?void 0:hs(e,n),void 0,o)}#v(e){this.#c.status!=="stopped"&&(this.#c={...this.#c,...e},this.#b({name:"state",value:this.#c},void 0,null))}#I(e){this.#n.stop(),this.#v({status:"stopped",reason:e.plain()}),this.#R(e)}#N(){let{reason:e}=this.#c;return e?M.from(e):new M("closed","the client has stopped")}#R(e){for(let{reject:n}of[...this.#r.values(),...this.#s.values()])n(e);this.#o.rejectAll(e),this.#r.clear(),this.#s.clear()}#b(e,n,o){if(e&&Zk.includes(e.name)){this.#e.tell(e,void 0);return}if(e&&this.#e.isBackground&&Qk.includes(e.name)&&this.#e.database.keepUnseen(e).catch(console.error),Ss({offset:n,mark:o})&&++this.#f>256){let r=this.#a.findIndex(l=>Ss(l)&&!Yk.includes(l.event?.name)),i=r>=0?r:this.#a.findIndex(Ss);i>=0&&this.#a.splice(i,1),this.#f-=1}this.#a.push({event:e,offset:n,mark:o}),this.#d||this.#D()}async#D(){this.#d=!0;for(let e=this.#a.shift();e;e=this.#a.shift())Ss(e)&&(this.#f-=1),e.event&&await this.#e.tell(e.event,e.offset),e.mark&&!this.#e.isBackground&&this.#t.handled(e.mark);this.#d=!1,this.#x()}};function e_(t){let[[e,n]=[]]=Object.entries(t);return{name:e,value:n}}function Ss({offset:t,mark:e}){return t===void 0&&!e}function Sl(t,e){t.add(e);for(let n of t){if(t.size<=4096)break;t.delete(n)}}var xs=class{#e;#t=0;constructor(e){this.#e=e}heard(){this.#t=0}async isAwaited(){let{pending:e=[]}=await this.#e.locks.query();return e.some(({name:n})=>n===this.#e.name)}async hold(e){let{locks:n,name:o,leaving:r,lost:i}=this.#e,l=new AbortController,c=()=>l.abort(),u=globalThis.document&&setInterval(()=>this.#n()&&c(),1e3);r.addEventListener("abort",c);let d,f=()=>(clearInterval(u),d=e(),d),p=m=>{if(d||r.aborted||!l.signal.aborted)throw m;return n.request(o,{steal:!0},f)};this.heard();try{return await n.request(o,{signal:l.signal},f).catch(p)}catch(m){if(!d)throw m;return i(),await d}finally{clearInterval(u),r.removeEventListener("abort",c)}}#n(){return this.#t=document.visibilityState==="visible"?this.#t+1:0,this.#t>0&&this.#e.ask(),this.#t>3}};var pp={status:"connecting",reason:null,leads:!1,encryption:null},Pl={level:0,busy:!1},Es=class{#e;#t;#n=crypto.randomUUID();#o={offset:void 0,outcomes:new Set};#r=new Map;#s=new AbortController;#i=0;#a=!1;#l=0;#f=Promise.resolve();#d=!1;#c=!0;#m;#h;#g=pp;#y=Pl;#u=[];#p;#w;#P=Promise.resolve();constructor(e){this.#e=e;let{channel:n,locks:o}=e;n&&(n.onmessage=({data:i})=>el(()=>this.#I(i)));let r=()=>this.#v({kind:"join"});this.#t=o&&new xs({locks:o,name:e.database.heritage.tabs,leaving:this.#s.signal,ask:r,lost:()=>this.#A()}),r(),this.#P=this.#x().catch(i=>{this.#s.signal.aborted||this.#k(ye(i))})}get state(){return this.#g}get load(){return this.#y}call(e,n){if(this.#s.signal.aborted)return Promise.reject(new M("closed","the client was closed"));if(this.#h)return this.#M(this.#h,e,n);if(this.#g.status==="stopped"&&this.#g.leads)return Promise.reject(this.#T());if(this.#r.size>=1024)return Promise.reject(new M("busy","too many calls wait for the tab that leads",!0));let o=++this.#i;return new Promise((r,i)=>{this.#r.set(o,{name:e,given:n,resolve:r,reject:i}),this.#m!==void 0&&this.#v({kind:"call",tab:this.#n,id:o,name:e,given:n})})}async close(e){if(this.#h){let o,r=new Promise(i=>{o=setTimeout(i,e)});await Promise.race([this.#h.idle(),r]),clearTimeout(o)}let n=this.#h?.unsettled()??0;this.#s.abort(),await this.#h?.stop();for(let{reject:o}of this.#r.values())o(new M("closed","the client was closed"));return this.#r.clear(),this.#w?.(),await this.#P,this.#e.channel?.close(),this.#g={...this.#g,status:"closed"},await this.#e.emit({name:"state",value:this.#g}),n}async#x(){for(;await(this.#t?.hold(()=>this.#E())??this.#E());)this.#e.isBackground||this.#v({kind:"join"})}async#E(){if(this.#s.signal.aborted)return!1;if(this.#m=this.#n,this.#d=!0,this.#e.isBackground&&this.#v({kind:"background"}),await this.#p,await this.#C(mp(Pl)),await this.#e.database.reopen?.(),this.#c&&await this.#t?.isAwaited()!==!1&&(this.#c=!1),this.#a)return this.#S();try{let n=this.#n,o=async(r,i)=>{r.name==="state"&&n!==this.#n||(!this.#e.isBackground&&!this.#c&&this.#v({kind:"event",leader:n,event:r,offset:i}),await this.#C(r))};this.#h=await Ps.start({...this.#e,told:this.#o,tell:o,recover:r=>this.#O(r)})}catch(n){return this.#l+=1,this.#l<3&&await this.#O(ye(n)),this.#a?this.#S():(await this.#k(ye(n)),this.#m=void 0,!1)}if(this.#l=0,this.#s.signal.aborted)return await this.#h.stop(),!1;this.#_();let e=this.#h;for(let n of this.#r.values())this.#M(e,n.name,n.given).then(n.resolve,o=>n.reject(ye(o)));return this.#r.clear(),this.#e.leaderChanged(),await new Promise(n=>{this.#w=n,this.#a&&n()}),this.#a&&!this.#s.signal.aborted&&this.#S()}#A(){this.#m===this.#n&&(this.#a=!0,this.#w?.())}async#S(){let e=this.#h;return this.#n=crypto.randomUUID(),this.#a=!1,this.#d=!1,this.#h=void 0,this.#m=void 0,this.#e.isBackground||this.#b({event:{name:"state",value:{...pp,encryption:this.#g.encryption}},offset:void 0}),await e?.stop(),!0}#O({code:e}){let o=(async()=>{await new Promise(el);let r=e==="replaced"?this.#t!==void 0:await this.#e.database.reopen?.();return r&&this.#A(),r===!0})();return this.#f=o,o}#M(e,n,o){return e.call(n,o).catch(async r=>{if(await this.#f,this.#h===e)throw r;return this.call(n,o)})}async#k(e){let n={status:"stopped",reason:e.plain(),leads:!0,encryption:null};await this.#C({name:"state",value:n});for(let{reject:o}of this.#r.values())o(e);this.#r.clear()}#T(){let{reason:e}=this.#g;return e?M.from(e):new M("closed","the client has stopped")}#_(){if(this.#m!==this.#n||this.#e.isBackground||this.#c)return;let e=this.#h;this.#v(e?{kind:"leader",leader:this.#n,state:e.state,offset:e.offset,load:this.#y}:{kind:"starting"})}#v(e){if(!(this.#s.signal.aborted&&e.kind!=="reply"))try{this.#e.channel?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}#I(e){if(!this.#s.signal.aborted)switch(this.#c=!1,e.kind!=="join"&&e.kind!=="call"&&this.#t?.heard(),e.kind){case"join":this.#_(),this.#e.isBackground&&this.#A();break;case"background":!this.#e.isBackground&&!this.#d&&this.#v({kind:"join"});break;case"leader":this.#N(e);break;case"event":e.leader===this.#m&&this.#R(e);break;case"call":this.#F(e);break;case"reply":e.tab===this.#n&&this.#j(e);break}}#N({leader:e,state:n,offset:o,load:r=Pl}){if(!(this.#m===e||this.#m===this.#n)){this.#m=e,this.#o.offset??=o,this.#b({upTo:o}),this.#b({event:{name:"state",value:n},offset:void 0}),this.#b({event:mp(r),offset:void 0});for(let[i,{name:l,given:c}]of this.#r)this.#v({kind:"call",tab:this.#n,id:i,name:l,given:c});this.#e.leaderChanged()}}#R({event:e,offset:n}){this.#u.length<4096?this.#b({event:e,offset:n}):n!==void 0&&(this.#u[this.#u.length-1]={upTo:n})}#b(e){this.#u.push(e),this.#p??=Promise.resolve().then(()=>this.#D())}async#D(){for(let e=this.#u.shift();e;e=this.#u.shift())"upTo"in e?await this.#L(e.upTo):e.offset===void 0?await this.#C(e.event):e.offset>(this.#o.offset??0)&&(this.#o.offset=e.offset,await this.#C(e.event));this.#p=void 0}async#L(e){await this.#e.database.reopen?.();let n=this.#o.offset??e,o=await this.#e.database.restoredAt().catch(()=>0);n<o&&o<=e&&(this.#o.offset=n=o,await this.#C({name:"restored",value:{}}));let r=await this.#e.database.receivedBetween(n,e).catch(()=>[]);for(let i of r)this.#o.offset=i.offset??n,await this.#C(Zr(Nn(i)));this.#o.offset=Math.max(this.#o.offset??0,e)}async#C(e){zf(e)&&Sl(this.#o.outcomes,e.value.number);let n=i_(e);if(n?.level!==this.#y.level){if(this.#y=n??this.#y,e.name==="state"){let o=this.#m===this.#n;this.#g={...e.value,leads:o},await this.#e.emit({name:"state",value:this.#g});return}await this.#e.emit(e)}}#F({tab:e,id:n,name:o,given:r}){!this.#h||this.#e.isBackground||this.#h.call(o,r).then(i=>this.#v({kind:"reply",tab:e,id:n,result:i}),i=>{let l=ye(i);l.code!=="closed"&&this.#v({kind:"reply",tab:e,id:n,error:l.plain()})})}#j({id:e,result:n,error:o}){let r=this.#r.get(e);this.#r.delete(e),o?r?.reject(M.from(o)):r?.resolve(n)}};function mp(t){return{name:"load",value:t}}function i_({name:t,value:e}){return t==="load"?e:void 0}var a_={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},As=class{#e;#t;#n=new Set;#o;#r=a_;#s;#i=Promise.resolve();#a;constructor(e,n){this.#e=e,this.#t=n,this.#o=e.watch(()=>{this.#f()}),this.#f()}get state(){return this.#r}subscribe(e){return this.#n.add(e),e(this.#r),()=>{this.#n.delete(e)}}older(){return this.#l(this.#r.items[0]?.key)}async newer(){await this.#l(this.#r.items.at(-1)?.key),this.#r.has_newer||await this.latest()}latest(){return this.#l(void 0)}async jump(e){let n=typeof e=="object"&&"id"in e?{from:e.from,id:e.id}:e;return await this.#l(n),this.#r.anchor}close(){this.#o(),this.#n.clear()}#l(e){return this.#s=e,this.#f()}#f(){return this.#a??=this.#i.then(()=>(this.#a=void 0,this.#i=this.#d(),this.#i)),this.#a}async#d(){let e=this.#s;try{let n=await this.#e.read({limit:this.#t,...e!==void 0&&{around:e}});if(e!==this.#s)return;let{anchor:o,has_older:r,has_newer:i,timer:l,last_seq:c,fetching:u}=n,d=l_(n.items,this.#r.items);this.#c({items:d,...o!==void 0&&{anchor:o},has_older:r,has_newer:i,timer:l,last_seq:c,fetching:u,loading:!1,error:null})}catch(n){this.#c({...this.#r,loading:!1,error:ye(n).plain()})}}#c(e){this.#r=e;for(let n of[...this.#n])try{n(e)}catch(o){console.error("iris: a handler failed",o)}}};function hp(t,e){return"with"in t?"with"in e&&t.with===e.with:"group"in e&&t.group===e.group}function l_(t,e){let n=new Map(e.map(o=>[o.key,o]));return t.map(o=>{let r=n.get(o.key);return r&&JSON.stringify(r)===JSON.stringify(o)?r:o})}var Cs=class{#e;constructor(e,n,o,r){this.#e=async(i,l)=>{let c=new URL(`/api/v1/${i}`,new URL(n,globalThis.location?.href).href.replace(/^ws/,"http")).href,u={Authorization:`Bearer ${await r()}`,"Content-Type":"application/json"},d=await e(c,{method:"POST",headers:u,body:JSON.stringify({user:o,...l}),redirect:"error"}).catch(()=>{}),f=await d?.json().catch(()=>{});if(d?.ok&&f)return f;let p=f?.detail??"the server has not answered: is it reachable, and new enough?";throw d?.status===403?new M("not_allowed",p,!1):d?.status===400?new M("invalid_body",p,!1):new M("unavailable",p,!0)}}async openGroups(){let e={groups:[],incomplete:!1},n;for(;n!==null;){let o=await this.#e("groups/open",{after:n});e.groups.push(...o.groups),e.incomplete||=o.incomplete,n=o.next}return e}async arrive(){return(await this.#e("groups/arrive",{})).colleague}async picture(e){let{jpeg:n}=await this.#e("pictures/read",{of:e});return n===null?void 0:new Blob([Uint8Array.from(atob(n),o=>o.charCodeAt(0))],{type:"image/jpeg"})}async setPicture(e,n){let o=e&&new Uint8Array(await e.arrayBuffer());await this.#e("pictures/set",{group:n,jpeg:o&&btoa(Array.from(o,r=>String.fromCharCode(r)).join(""))})}};var c_=32,Os=class{#e;#t;#n;constructor(e,n,o){this.#e=e,this.#t=n,this.#n=o}async list(e){return(await this.#e.ask("webhooks","webhooks",{group:e})).items}async add(e,n){let o=[...crypto.getRandomValues(new Uint8Array(c_))],r=await this.#t("ask",{command:"webhook_with_secret",fields:{command:JSON.stringify({webhook_add:{group:e,name:n}}),random:o}});return new URL(Do("webhooks",r).url??"",new URL(this.#n,globalThis.location?.href)).href.replace(/^ws/,"http")}async remove(e,n){await this.#e.ask("webhooks","webhook_remove",{group:e,name:n})}};var sn=class t{constructor(e,n,o,r,i){this.user=e;this.device=n;this.#e=i,this.#t=new is(o.stopOnError?f=>this.#g(f):void 0),this.groups=new us((f,p,m)=>this.#s.ask(f,p,m)),this.webhooks=new Os(this.#s,this.#r,o.url),this.quietHours=new vs(this.#s),this.presence=new ds((f,p,m)=>this.#s.ask(f,p,m),(f,p)=>this.#y(f,p));let l=o.encryption??(i.heritage.isPlain?!1:{});this.encryption=new as((f,p,m)=>this.#s.ask(f,p,m),()=>this.#o.call("waits",{}),l!==!1),this.#i=new bs(this.#r,i,this.#t,l!==!1),this.#a=new gs(this.#s,i,()=>this.state.status==="stopped"),this.#d=r;let{locks:c}=r,u=o.fetch??((f,p)=>fetch(f,p)),d=new cs(o.url,o.fetch);this.#c=async f=>lp(u,o.url,await o.token(),f),this.organisation=new Cs(u,o.url,e,()=>o.token()),this.#o=new Es({...o,isBackground:o.background===!0,fetchHistory:o.fetchHistory===!0,database:i,remote:d,encryption:l&&{...l,waitForOldClients:o.waitForOldClients===!0,invitationKey:o.invitationKey},locks:c,channel:c?new BroadcastChannel(i.heritage.tabs):void 0,openSocket:o.openSocket??(f=>new WebSocket(f)),ticker:o.ticker??new URL("./ticker.js",import.meta.url),emit:f=>this.#h(f),leaderChanged:()=>{this.#i.lookUp()}}),this.files=new ms(i.files,d,this.#r,this.#l.signal),this.#f=op(()=>{this.#o.call("nudge",{}).catch(()=>{})})}user;device;groups;presence;encryption;files;webhooks;quietHours;organisation;notices={on:(e,n)=>this.#n.on(e,n)};devices={list:async()=>(await this.#s.ask("devices","devices",{})).items.map(Yd),rename:async(e,n)=>{await this.#s.ask("done","device_rename",{device:e,name:n})},revoke:async e=>{await this.#s.ask("done","device_revoke",{device:e})}};#e;#t;#n=new ys;#o;#r=(e,n)=>this.#o.call(e,n);#s=new ss(this.#r);#i;#a;#l=new AbortController;#f;#d;#c;#m=!1;static async connect(e){if(e.device===void 0)return t.connectUnnamed(e);let n=hl(e);await Jr(e.wasm);let o=await n.open(e.user,e.device,e.background!==!0);return e.encryption&&await o.endPlain(),new t(e.user,e.device,e,n,o)}static async connectUnnamed(e){let n=await hl(e).deviceName(e.user);return t.connect({...e,device:n,token:()=>e.token(n)})}static async forget(e,n,o=indexedDB){let r=new Set([n,...await os(o,e)]);await Promise.all([...r].map(i=>rs(o,e,i))),await Mf(o,e)}async replaceFormerDevices(){await new Promise(r=>{let i=({status:c,encryption:u})=>{c!=="live"&&u?.status!=="ready"||(l(),r())},l=this.on("state",i);i(this.state)});let{user:e,device:n}=this,o=r=>this.#o.call("send",r);await Gf({factory:this.#d.factory,locks:this.#d.locks,user:e,device:n,send:o})}can(e){return this.#s.has(e)}get state(){return this.#o.state}get load(){return this.#o.load}on(e,n){return this.#t.on(e,n)}onNotice(e,n){return this.#n.on(e,n)}events(){return this.#t.iterate()}async send(e){return this.#i.message(e)}async answer(e,n,o=0){return this.#i.answer(e,n,o)}async reportRecipients(e){return this.#c([this.user,e])}async edit(e,n,o){return this.#i.change(e,{command:"edit",message:yt(n),text:ot(o)})}async react(e,n,o){return this.#i.change(e,{command:"react",message:yt(n),emoji:[...o]})}async vote(e,n,o){return this.react(e,n,tp(n,this.user,o))}async delete(e,n){return this.#i.change(e,{command:"delete",message:yt(n)})}async pin(e,n,o=!0){return this.#i.change(e,{command:"pin",message:yt(n),on:o})}async pins(e){return(await this.#s.ask("pins","pins",nt(e))).items}async setTimer(e,n){return this.#i.change(e,{command:"timer",seconds:n})}timeline(e,{limit:n=120}={}){let o=r=>{let i=[this.onNotice("timeline_changed",l=>hp(l,e)&&r()),this.onNotice("timeline_stale",r),this.on("state",r)];return()=>{for(let l of i)l()}};return new As({read:r=>this.items(e,r),watch:o},n)}async items(e,n={}){return this.#s.ask("timeline","timeline",{...nt(e),...n})}async chats(){return(await this.#s.ask("chats","chats",{})).items}async*search(e,{place:n,limit:o=256}={}){yield*rp(this.#r,e,n,o)}mentions(e){return sp(this.#r,e)}gallery(e,{before:n,limit:o=256}={}){return ip(this.#r,e,n,o)}async fetchOlder(e){await this.#s.ask("done","fetch_history",nt(e))}export(e,n={}){return Kf({user:this.user,call:this.#r,files:this.files,closed:this.#l.signal},e,n)}async outbox(){return this.#i.outbox()}resend(e){return this.#o.call("resend",{number:e})}async discard(e){await this.#o.call("discard",{number:e})}losses(){return this.#o.call("losses",{})}sendAgain(e){return this.#o.call("sendAgain",{number:e})}async discardLost(e){await this.#o.call("say",{command:"discard_lost",fields:{outbox_number:e}})}async page(e,n={}){return this.#a.page(e,n)}async*history(e,n={}){yield*this.#a.pages(e,n)}async stored(e,n=Number.MAX_SAFE_INTEGER,o=256){return(await this.#a.stored(e,n,o)).map(To)}async conversations(){return this.#a.conversations()}async read(e,n){await this.#s.ask("done","read",{...Lo(e),seq:n})}async receipts(e,n){return this.#s.ask("receipts","receipts",{...Lo(e),seq:n})}async flag(e,n){await this.#s.ask("done","flag",{...Lo(e),...n})}async typing(e,n){await this.#o.call("say",{command:"typing",fields:{...Lo(e),on:n}})}async blocked(){let{items:e}=await this.#s.ask("conversations","blocked",{});return e.flatMap(n=>"with"in n?n.with:[])}async block(e){await this.#s.ask("done","block",{user:e})}async unblock(e){await this.#s.ask("done","unblock",{user:e})}async settings(){return za(await this.#s.ask("settings","settings",{}))}async changeSettings(e){await this.#s.ask("done","settings",$d(e))}async close(e=1e3){this.#f(),this.#l.abort();let n=await this.#o.close(e);return this.#t.end(),this.#e.close(),n}async#h(e){let n=e.name==="state"&&e.value.status==="closed",o=()=>this.#m&&!n;if(!(!o()&&this.#n.deliver(e))){for(let r of Jd(e))o()||await this.#t.emit(r);o()&&await new Promise(()=>{})}}#g(e){if(this.#m){console.error("iris: a further handler failed",e);return}this.#m=!0,(this.#l.signal.aborted?Promise.resolve(0):this.close(0)).then(()=>Promise.reject(e))}async#y(e,n){return(await this.#s.events("presence",{users:e,group:n})).flatMap(r=>"presence"in r?Ga(r.presence):[])}};var Ms=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return(rt(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return rt(n=>n.getItem(this.#e+e))??void 0}set(e,n){rt(o=>o.setItem(this.#e+e,n))}delete(e){rt(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function rt(t){try{return t(localStorage)}catch{return}}function yp(t){let e=t.objectStore("preferences");gp(t.objectStore("chats"),n=>{let{draft:o,read:r,delivered:i=0,readByOthers:l=0}=n.value;o!==""&&t.objectStore("drafts").put(o,n.key),n.update({read:r,delivered:i,readByOthers:l})}),gp(t.objectStore("sessions"),({key:n})=>{let o=e.get(n);o.onsuccess=()=>{e.put({...o.result,encrypts:!1},n)}})}function gp(t,e){let n=t.openCursor();n.onsuccess=()=>{n.result&&(e(n.result),n.result.continue())}}function Xe(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function st(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var bp=["text","sender","nothing"],wp="Iris",Uo="invitation key",d_="/assets/icon-192.png",vp=300,f_=29*864e5;function Ln({hideNames:t,hideText:e}){return t?"nothing":e?"sender":"text"}function kp(t,e,n){return!t.muted||!t.mentions_muted&&Wo(n,e)}function Wo(t,e){let{mentions:n=[],mentions_all:o}=e;return o===!0||n.includes(t)}function Al({item:t,timer:e}){return t.type!=="message"||t.doubtful||t.expires_at!==void 0&&(e!==null||t.expires_at-t.sent_at<f_)?void 0:t}async function Ts(t,{place:e,message:n}){if(!e||!n)return;let{items:o,anchor:r,timer:i}=await t.items(e,{around:n,limit:1}),l=o.find(({key:c})=>c===r);return l&&{item:l,timer:i}}async function _p(t,e){for(let n of await t.getNotifications()){let o=n.data;o.user===e.user&&(await Ts(e,o))?.item.type==="deleted"&&n.close()}}function xl({user:t,conversation:e}){return`${t} ${e??"test"}`}async function Cl(t,e){return(await t.getNotifications().catch(()=>[])).filter(({data:o})=>o&&xl(o)===xl(e))}async function Ol(t,{title:e,body:n,about:o,isSilent:r},i=!1){let l=!1;if(!p_()){let p=await Cl(t,o);for(let m of p)m.close();l=p.length>0}let c=[...V(n)],u=c.length>vp?`${c.slice(0,vp).join("")}…`:c.join(""),d=r||i&&l,f={body:u,tag:xl(o),data:o,icon:d_,renotify:!i&&!d,...d&&{silent:d}};await t.showNotification(V(e),f)}function p_(){return"renotify"in(globalThis.Notification?.prototype??{})}function Sp({user:t,conversation:e=""}){return`/#${new URLSearchParams({open:e,as:t}).toString()}`}async function Pp({pushManager:t},e,n){let{key:o}=await F("notifications/key",{});if(o===null)return!1;let r=await t.getSubscription();if(r&&await m_(r,e,o))return await El(r,o,e,n),!0;await r?.unsubscribe();let i=await t.subscribe({userVisibleOnly:!0,applicationServerKey:Xe(o)});return await El(i,o,e,n),await h_(i,o,e),!0}async function m_({options:t,endpoint:e},n,o){if(new Uint8Array(t.applicationServerKey??new ArrayBuffer(0)).join()!==Xe(o).join())return!1;try{return(await F("notifications/find",{user:n,endpoint:e})).found}catch(r){if(r instanceof X&&["upgrading","not_found"].includes(r.code))return!0;throw r}}async function El(t,e,n,o){let{endpoint:r,keys:i}=t.toJSON();await F("notifications/subscribe",{user:n,endpoint:r,keys:i,key:e,hide_names:o})}async function h_(t,e,n){for(let{user:o,detail:r}of await g_())o!==n&&await El(t,e,o,r==="nothing").catch(()=>{})}async function g_(){let t=o=>new Promise((r,i)=>{o.onsuccess=()=>r(o.result),o.onerror=()=>i(o.error)}),e=indexedDB.open("iris-app");e.onupgradeneeded=()=>e.transaction?.abort();let n=await t(e);try{let o=n.transaction(["sessions","preferences"]),r=o.objectStore("preferences"),i=[];for(let{user:l,device:c}of await t(o.objectStore("sessions").getAll())){let u=await t(r.get(l));if(!u?.notifications)continue;let d=await t(r.get([l,Uo]));i.push({user:l,device:c,detail:Ln(u),encrypts:u.encrypts,language:u.language,invitationKey:d})}return i}finally{n.close()}}var xp=()=>document.visibilityState==="visible"&&document.hasFocus(),Ot=w(xp()),Ep=()=>{Ot.value=xp()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,Ep);document.addEventListener("visibilitychange",Ep);function Mt(){return matchMedia("(hover: hover)").matches}var y_=50,Ap="iris-faces",v_=1e3,Ml=new Map,Is=new Set,Ko,Tl=!1;function Cp(t){Ko=t}function qo(t){return Tp(t).address.value}function an(t){for(let e of t?[Tp(t)]:Ml.values())Ip(e)}async function Op(t,e){let n=e&&new Uint8Array(await e.arrayBuffer());await F("pictures/set",{user:Ko,group:"group"in t?t.group:void 0,jpeg:n&&btoa(String.fromCharCode(...n))}),an(t)}async function Mp(){await globalThis.caches?.delete(Ap).catch(()=>{})}function Tp(t){let e=JSON.stringify(t),n=Ml.get(e);if(n)return n;let o={of:t,hash:null,address:w(void 0)};return Ml.set(e,o),Ip(o),o}function Ip(t){Ko!==void 0&&(Is.add(t),Tl||setTimeout(()=>{b_()}),Tl=!0)}async function b_(){for(;Is.size>0;){let t=[...Is].slice(0,y_);for(let e of t)Is.delete(e);try{let{hashes:e}=await F("pictures/list",{user:Ko,of:t.map(({of:n})=>n)});for(let[n,o]of t.entries())await w_(o,e[n]??null)}catch{}}Tl=!1}async function w_(t,e){if(e===""||e===t.hash)return;let n=e===null?void 0:await k_(t.of,e),o=t.address.peek();t.hash=e,t.address.value=n&&URL.createObjectURL(n),o!==void 0&&URL.revokeObjectURL(o)}async function k_(t,e){let n=await globalThis.caches?.open(Ap).catch(()=>{}),o=await n?.match(`/faces/${e}`);if(o)return o.blob();let r=await F("pictures/read",{user:Ko,of:t});if(r.jpeg===null)return;let i=new Blob([Uint8Array.from(atob(r.jpeg),l=>l.charCodeAt(0))],{type:"image/jpeg"});return n&&__(n,`/faces/${r.hash}`,i).catch(()=>{}),i}async function __(t,e,n){await t.put(e,new Response(n));for(let o of(await t.keys()).slice(0,-v_))await t.delete(o)}var Rl=50,S_=1e4,Fn=new Map,it=w(new Map),Ho=new Set,Nl=w(new Set),Rs=w(new Set),Ns=w(new Set),vt,Dl=!1,Il=!1;function Rp(t,e=new Map,n=!0){vt=t,Cp(t),Dl=n,it.value=e}function Tt(){return Dl}function jn(t){let e=Fn.get(t);if(e)return e;let n=w(it.peek().get(t)??t);return Fn.set(t,n),Ds(t),n}function Ds(t){vt===void 0||Ho.has(t)||(Ho.add(t),setTimeout(()=>{jp()}))}function Np(){for(let t of Fn.keys())Ds(t)}async function Dp(t){let{name:e}=await F("account/name",{user:vt,name:t});jn(vt??"").value=e}function Bn(t){return Rs.value.has(t)}function Ll(t){return jn(t),Ns.value.has(t)}function P(t){return jn(t).value}function Lp(t){return!Dl||Nl.value.has(t)}async function Fp(t){let e=await F("users/search",{user:vt,text:t});return Ls(e),e.users.map(({user:n})=>n)}async function Fl(t){let e=[],n;for(;n!==null&&e.length<t;){let o=await F("users/list",{user:vt,after:n});Ls(o),e.push(...o.users.map(({user:r})=>r)),n=o.next}return e}async function jl(t){for(let e=0;vt!==void 0&&e<t.length;e+=Rl)await F("users/profiles",{user:vt,users:t.slice(e,e+Rl)}).then(Ls,()=>{});return Object.fromEntries(t.map(e=>[e,Fn.get(e)?.peek()??it.peek().get(e)??e]))}async function jp(){if(!Il){Il=!0;try{for(;Ho.size>0;){let t=[...Ho].slice(0,Rl),e=await F("users/profiles",{user:vt,users:t});Ls(e),Nl.value=new Set([...Nl.value,...t.filter(n=>!e.users.some(o=>o.user===n))]);for(let n of t)Ho.delete(n)}}catch{setTimeout(()=>{jp()},S_)}finally{Il=!1}}}function Ls({users:t}){let e=t.filter(({user:i,bot:l})=>l&&!Ns.peek().has(i)).map(({user:i})=>i);e.length>0&&(Ns.value=new Set([...Ns.peek(),...e]));for(let{user:i,name:l}of t)Fn.has(i)||Fn.set(i,w(l)),jn(i).value=l;let n=t.filter(({user:i,name:l})=>it.peek().get(i)!==l);n.length>0&&(it.value=new Map([...it.peek(),...n.map(({user:i,name:l})=>[i,l])]));let o=t.filter(i=>i.suspended!==Rs.peek().has(i.user));if(o.length===0)return;let r=[...Rs.peek()].filter(i=>!o.some(l=>l.user===i));Rs.value=new Set([...r,...o.filter(i=>i.suspended).map(({user:i})=>i)])}function Bp(t,e){for(let n of t.toReversed()){if(n.type==="lost"||n.type==="removed")return;if(n.type==="change"){if(n.change==="policy")return n;if(n.change==="added"&&n.user===e||n.change==="joined"&&n.from===e)return}}}function It(t,e,n,o){let r={who:P(e),by:e===n?"me":"other"},i=l=>({...r,whom:P(l),to:l===n?"me":"other"});switch(t.change){case"created":return a("change-created",{...r,title:V(t.name)});case"invited":return t.user===e?a("change-asked",r):a("change-invited",i(t.user));case"added":return a("change-added",i(t.user));case"joined":return a("change-joined",r);case"removed":return a("change-removed",i(t.user));case"left":return t.owner===void 0?a("change-left",r):a("change-left-with-successor",i(t.owner));case"renamed":return a("change-renamed",{...r,title:V(t.name)});case"described":return a(t.description===""?"change-description-removed":"change-described",r);case"role":return a("change-role",{...i(t.user),role:a("group-role",{role:t.role})});case"policy":return P_(t,o,r);default:return a("change-other",r)}}function P_({policy:t,open:e},n,o){return e&&!n?.open?a("change-policy-open",o):!e&&n?.open?a("change-policy-closed",o):t.includes("open_history")?n?.policy.includes("open_history")?t.join()===n.policy.join()?a("change-policy-shared",o):a("change-policy",o):a("change-policy-history",o):a("change-policy",o)}function Xo({type:t}){return/^video\/(mp4|webm|quicktime)(;|$)/.test(t)}function Be({type:t,width:e,height:n,duration_ms:o}){return Xo({type:t})&&e&&n?"video":t.startsWith("image/")&&e&&n?"picture":t.startsWith("audio/")&&o?"voice":"file"}function Bl(t){let e=Be(t);return e==="file"?t.name:a(`files-kind-${e}`)}function Ul({file:t,pieces:e,poll:n},o){if(n)return a("poll-label",{question:Pe(n.question)});let r=e.map(({text:i,mention:l,block:c})=>l!==void 0?`@${o(l)}`:c?` ${i} `:i);return[t&&Bl(t),Pe(r.join("").trim())].filter(Boolean).join(" · ")}function Wn({text:t,structure:e}){if(!e)return t;let n=e.sections.flatMap(o=>o.blocks).filter(({type:o})=>o!=="buttons"&&o!=="divider");return[Wl(e),...n.map(x_),Kl(e)].filter(Boolean).join(`
`)||t}function Wl({refused_posts:t}){return t===void 0?void 0:a("webhook-storm",{count:t})}function Kl({cut_lines:t,cut_attachments:e}){if(t!==void 0)return e===void 0?a("webhook-cut",{lines:t}):a("webhook-cut-attachments",{lines:t,attachments:e})}function Un(t){return t.map(({text:e})=>e).join("")}function x_({name:t,pieces:e}){return t?`${Un(t)}: ${Un(e)}`:Un(e)}var $o="+webhook",E_=[["week",604800],["day",86400],["hour",3600],["minute",60]];function ql(t,e){return t.keyChanges.value.filter(({after:o,undelivered_after:r=o})=>r<e&&e<=o).map(({user:o})=>o)}function Fs(t,{seq:e=0,from:n,sending:o}){return o||(ql(t,e).some(r=>r!==n)?"undelivered":e<=t.readByOthers.value?"read":e<=t.delivered.value?"delivered":"sent")}function Rt({type:t,from:e}){return e===$o||["change","timer","removed","lost","notice","webhook_added","webhook_removed"].includes(t)}function ie(t,e){switch(t.type){case"message":return Wp(t);case"deleted":return t.from===$o?t.by===e?a("webhook-deleted-line-by-you"):a("webhook-deleted-line",{name:P(t.by)}):t.by===e?a("message-deleted-by-you"):t.by===t.from?a("message-deleted"):a("message-deleted-by",{name:P(t.by)});case"removed":return a("message-removed");case"lost":return a("message-lost");case"unreadable":return t.unreadable==="no_key"&&t.from===e?a("message-own-no-key"):a(`unreadable-${t.unreadable}`);case"change":return It(t,t.from,e);case"timer":return C_(t.seconds,t.from,e);case"notice":return Xl(t);case"webhook_added":case"webhook_removed":return A_(t.type==="webhook_added",V(t.webhook),t.from,e);case"custom":return a("message-other-kind",{kind:t.kind})}}function Hl(t){return Ul(t,P)}function Up(t){return t.state==="shown"?Wp(t):a(`quote-${t.state}`)}function Wp(t){let e=Ul(t,P);return t.doubtful?a("message-unverified",{text:e}):e}function ln(t){let[e,n]=E_.find(([,o])=>t%o===0)??["second",1];return new Intl.NumberFormat(ae(),{style:"unit",unit:e,unitDisplay:"long"}).format(t/n)}function Xl(t){return a("webhook-line",{webhook:V(t.webhook),text:Pe(Wn(t))})}function A_(t,e,n,o){if(n===o)return t?a("webhook-added-line-by-you",{webhook:e}):a("webhook-removed-line-by-you",{webhook:e});if(n===$o)return a("webhook-removed-line-by-administrator",{webhook:e});let r=P(n);return t?a("webhook-added-line",{name:r,webhook:e}):a("webhook-removed-line",{name:r,webhook:e})}function C_(t,e,n){let o=P(e);if(t===null)return e===n?a("timer-off-by-you"):a("timer-off-by",{name:o});let r=ln(t);return e===n?a("timer-set-by-you",{duration:r}):a("timer-set-by",{name:o,duration:r})}var zl=w(!1),Bs=w(!1),$l,Jl=Promise.resolve();function $e(){return typeof Notification<"u"&&"serviceWorker"in navigator&&!zl.value?Notification.permission:"unsupported"}function Kn(){return typeof Notification>"u"&&navigator.standalone===!1}async function Kp(){return $e()==="default"&&await Notification.requestPermission(),$e()}function qn(){return $l??=navigator.serviceWorker.register("/service-worker.js").then(()=>navigator.serviceWorker.ready,t=>{throw zl.value=!(t instanceof TypeError),$l=void 0,t}),$l}function qp(t,{chat:e,entry:n,title:o,text:r}){let i=t.preferences.value,l=t.open.value===e&&Ot.value;if(!i.notifications||!t.state.value.leads||l||$e()!=="granted")return;let c=Ln(i),u="change"in n||"webhook"in n?void 0:n,d="webhook"in n&&n.expires_at!==void 0,f={user:t.user,conversation:n.conversation,...u&&{place:e.with,message:{from:u.from,id:u.id}}},p=a("notify-count",{count:Math.max(e.unread,1)}),m=Ot.value;js(async()=>{if(await t.quiet.isOnWhenKnown())return;let h=await Ts(t.iris,f).catch(()=>{});if(h?.item.type==="deleted")return;let y=h&&Al(h),v=u?y&&Hl(y):!d&&r,k={title:c==="nothing"?wp:o,body:c==="text"&&v||p,about:f};await Ol(await qn(),k,m).catch(()=>zl.value=!0)})}function Hp(t){let{iris:e}=t;e.onNotice("deleted",()=>{$e()==="granted"&&js(async()=>_p(await qn(),e))}),e.onNotice("edited",({conversation:n})=>{$e()==="granted"&&Ln(t.preferences.value)==="text"&&t.state.value.leads&&js(()=>O_(e,n))})}async function O_(t,e){let n=await qn();for(let{title:o,body:r,data:i}of await Cl(n,{user:t.user,conversation:e})){let l=i,c=await Ts(t,l);if(c?.item.type!=="message"||!c.item.edited)continue;let u=Al(c),d=u?Hl(u):a("notify-count",{count:1});d!==r&&await Ol(n,{title:o,body:d,about:l,isSilent:!0})}}async function Jo(t,e){if($e()!=="granted")return;await js(async()=>{let o=await navigator.serviceWorker.getRegistration();for(let r of await o?.getNotifications()??[]){let i=r.data;i.user===t&&(!e||i.conversation===e.conversation)&&r.close()}})}function js(t){return Jl=Jl.then(t).catch(()=>{}),Jl}var $p="iris-app",M_=3,Gl="display names",zo="parts of drafts",T_=["chats","drafts","preferences","warnings"],Go=class extends Error{},cn=class extends Error{},Ws=class t{#e;#t=typeof BroadcastChannel>"u"?void 0:new BroadcastChannel($p);constructor(e){this.#e=e}static async open(e){try{return new t(await Xp(e))}catch(n){throw n instanceof DOMException&&n.name==="VersionError"?new cn(n.message):new Go("IndexedDB cannot be opened",{cause:n})}}listen(e){this.#t?.addEventListener("message",({data:n})=>e(n))}async session(e){return Je((await this.#r("sessions")).get(e))}async users(){return(await Je((await this.#r("sessions")).getAllKeys())).map(String)}async signIn(e,n,o){let r=await this.session(e),i={user:e,token:n,device:o??r?.device??Nt()};return await this.keep(i),this.#o({kind:"signedIn",user:e,device:i.device}),i}async signInToAccount(e,n){let o={user:e,token:"",device:n,isAccount:!0};return await this.keep(o),this.#o({kind:"signedIn",user:e,device:n}),o}async keep(e){await this.#s("sessions",n=>n.put(e))}async signOut({user:e,device:n}){Jo(e),new Ms(e).clear(),await this.#s("sessions",o=>o.delete(e)),this.#o({kind:"signedOut",user:e}),await this.#s("chats",o=>o.delete(Us(e))),await this.#s("drafts",o=>o.delete(Us(e))),await this.#s("preferences",o=>o.delete(e)),await this.#s("preferences",o=>o.delete([e,Gl])),await this.#s("preferences",o=>o.delete(Vl(e))),await this.#s("warnings",o=>o.delete(e)),await sn.forget(e,n)}marks(e){return this.#n("chats",e)}async mark(e,n,o){await this.#s("chats",r=>{let i=r.get([e,n]);i.onsuccess=()=>{let l=i.result,c=d=>Math.max(o[d]??0,l?.[d]??0),u={read:c("read"),delivered:c("delivered"),readByOthers:c("readByOthers"),mentionedAt:c("mentionedAt")};r.put(u,[e,n])}})}async forgetMarks(e){await this.#s("chats",n=>n.delete(IDBKeyRange.bound([e],[e,[]])))}drafts(e){return this.#n("drafts",e)}shareDraft(e,n,o){this.#o({kind:"draft",user:e,chat:n,text:o})}async keepDraft(e,n,o){await this.#s("drafts",r=>{o===""?r.delete([e,n]):r.put(o,[e,n]),r.transaction.commit()})}async draftParts(e){return Je((await this.#r("preferences")).getAll(Vl(e)))}async dropOrphanedDraftParts(){let e=await Je((await this.#r("preferences")).getAllKeys()),n=new Set(e.flatMap(o=>Array.isArray(o)&&o[1]===zo?[String(o[0])]:[]));for(let o of n)await this.session(o)||await this.#s("preferences",r=>r.delete(Vl(o)))}async keepDraftPart(e,n,o,r){r instanceof File||this.#o({kind:"draftPart",user:e,chat:n,name:o,part:r}),await this.#s("preferences",i=>{r?i.put({chat:n,name:o,part:r},[e,zo,n,o]):i.delete([e,zo,n,o]),i.transaction.commit()})}async preferences(e){return{notifications:!1,sendWithEnter:!0,...await Je((await this.#r("preferences")).get(e))}}async prefer(e,n){this.#o({kind:"preferences",user:e,preferences:n}),await this.#s("preferences",o=>o.put(n,e))}async chooseEncryption(e,n){await this.#s("preferences",o=>o.put(n,e)),this.#o({kind:"encryption",user:e})}async invitationKey(e){return Je((await this.#r("preferences")).get([e,Uo]))}async keepInvitationKey(e,n){await this.#s("preferences",o=>o.put(n,[e,Uo]))}async dropInvitationKey(e){await this.#s("preferences",n=>n.delete([e,Uo]))}async names(e){return await Je((await this.#r("preferences")).get([e,Gl]))??new Map}async keepNames(e,n){await this.#s("preferences",o=>o.put(n,[e,Gl]))}async warnings(e){return await Je((await this.#r("warnings")).get(e))??[]}async keepWarnings(e,n){await this.#s("warnings",o=>o.put(n,e))}async#n(e,n){let o=await this.#r(e),[r,i]=await Promise.all([Je(o.getAllKeys(Us(n))),Je(o.getAll(Us(n)))]);return new Map(i.map((l,c)=>[String(r[c][1]),l]))}#o(e){try{this.#t?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}async#r(e){return(await this.#i(e,"readonly")).objectStore(e)}async#s(e,n){let o=await this.#i(e,"readwrite");return new Promise((r,i)=>{o.oncomplete=()=>r(),o.onabort=()=>i(o.error),n(o.objectStore(e))})}async#i(e,n){try{return this.#e.transaction(e,n)}catch{return this.#e=await Xp(),this.#e.transaction(e,n)}}};async function Xp(t){let e=indexedDB.open($p,M_);e.onblocked=()=>t?.(),e.onupgradeneeded=({oldVersion:o})=>{let r=e.result;r.objectStoreNames.contains("sessions")||r.createObjectStore("sessions",{keyPath:"user"});for(let i of T_)r.objectStoreNames.contains(i)||r.createObjectStore(i);o===1&&yp(e.transaction)};let n=await Je(e);return n.onversionchange=()=>n.close(),n}function Us(t){return IDBKeyRange.bound([t],[t,[]])}function Vl(t){return IDBKeyRange.bound([t,zo],[t,zo,[]])}function Nt(){let t=crypto.getRandomValues(new Uint8Array(8));return`web-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}function Je(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(t.error)})}var Yl="#link=",I_=/[\s>\u00ad\u200b]/g,R_=/&(?:amp;)?key=/,N_=/^[0-9A-TV-Z]{51}[0G]$/i;function Ql(){return Qp().startsWith(Yl)}function Jp(){return Ql()&&history.replaceState({link:Qp().slice(Yl.length)},"",location.pathname+location.search),ec()?.split("&")[0]}function zp(t){let e=t.indexOf(Yl);return e>=0&&(location.hash=t.slice(e).trim()),e>=0}function Zl(){history.replaceState(null,"")}function Gp(){return ec()?.includes("&")===!0&&Yp()===void 0}async function Vp(t,e){let n=await F("link",{link:e}),o=Yp();return o!==void 0&&await t.keepInvitationKey(n.user,o),n}function Yp(){let t=ec()?.split(R_)[1]?.replace(/[^0-9A-Z]/gi,"");return t!==void 0&&N_.test(t)?t:void 0}function ec(){let{link:t}=history.state??{};return typeof t=="string"?t:void 0}function Qp(){let t=location.hash.replaceAll("+","%2B").replaceAll("&","%26");return(new URLSearchParams(`fragment=${t}`).get("fragment")??"").replace(I_,"")}var D_=/^[A-Za-z0-9._@+-]{1,64}$/,L_=a("names-names-1-64-letters");function Hn(t){return typeof t=="string"&&D_.test(t)}var F_=/[\p{Cf}\p{Cc}\p{Z}]/gu;function un(t){return t.normalize("NFKC").toLowerCase()}var j_={ß:"ss",æ:"ae",œ:"oe",þ:"th",ð:"d",đ:"d",ı:"i",ł:"l",ø:"o",ς:"σ","’":"'","„":'"',"“":'"',"”":'"',"–":"-"};function we(t){return t.normalize("NFKD").replace(new RegExp("\\p{M}","gu"),"").toLowerCase().replace(/[^ -~]/g,e=>j_[e]??e)}function tc(t,e){let n=t.normalize("NFKC").replace(F_,"");if(n==="")return{is:"nothing"};if(e.includes(n))return{is:"known",user:n};let o=e.filter(i=>un(i)===un(n)),[r]=o;if(o.length>1)return{is:"ambiguous",users:o};if(r!==void 0)return{is:"known",user:r};if(n.startsWith("@")&&n.length>1){let i=tc(n.slice(1),e);if(i.is!=="unknown")return i}return Hn(n)?{is:"unknown",user:n}:{is:"invalid"}}function Ks(t){switch(t.is){case"ambiguous":return a("names-there-more-than-one",{users:t.users.join(", ")});case"searching":return a("names-searching");case"nobody":return a("nobody-here-has-such");case"unknown":return a("names-do-not-know-anybody",{user:t.user});default:return L_}}var oc="iris.user",nc="iris.ended";async function Zp(t){let e=U_();if(e){let{subject:r,device:i}=rc(e.token),l=r??e.user;ze(l);let c=await t.session(l);if(c?.isAccount)return{session:c};let u=await t.signIn(l,e.token,i);return e.key?{session:u,recovery:{key:e.key,isFirstSignIn:!c}}:{session:u}}let n=B_(),o=n===null?void 0:await t.session(n);return o&&{session:o}}function B_(){return sessionStorage.getItem(oc)}function ze(t){sessionStorage.setItem(oc,t)}function qs(){sessionStorage.removeItem(oc)}function em(t){sessionStorage.setItem(nc,t),location.reload()}function tm(){let t=sessionStorage.getItem(nc);return sessionStorage.removeItem(nc),t}function nm(){let t=new URLSearchParams(location.hash.slice(1));return Ql()||t.has("user")&&t.has("token")}function U_(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("user"),t.get("token")],o=t.get("recovery");return(o!==null||e&&n)&&history.replaceState(null,"",location.pathname+location.search),e&&n?{user:e,token:n,key:o}:void 0}function rc(t){try{let e=(t.split(".")[1]??"").replaceAll("-","+").replaceAll("_","/"),{sub:n,dev:o}=JSON.parse(atob(e));return{...Hn(n)?{subject:n}:{},...Hn(o)?{device:o}:{}}}catch{return{}}}async function Vo(t,e,n,o,r={}){let i=await t.session(e)??await t.session(e.toLowerCase()),l=u=>F(`sign-in/${n}`,{user:e,device:u,...o}),c=await l(i?.isAccount?i.device:Nt()).catch(async u=>{if(!i||!(u instanceof X)||u.code!=="device_revoked")throw u;return await t.signOut(i),l(Nt())});return r.wrap=c.wrap,r.salted=c.salted,ze(c.user),t.signInToAccount(c.user,c.device)}var Hs=class{constructor(e,n){this.session=e;this.profile=n}session;profile;ended=w("");#e;async get(){if(this.session.isAccount)return this.#t();let e=await this.profile.session(this.session.user).catch(()=>{});return e?.device===this.session.device?e.token:this.session.token}async#t(){if(this.#e&&Math.abs(Date.now()-this.#e.at)<this.#e.lifeMs/2)return this.#e.token;if(this.ended.value!=="")throw new X(this.ended.value,a("account-session-has-ended"));let{user:e,device:n}=this.session;try{let{token:o,expires_in_s:r,device:i}=await F("token",{user:e,device:n});if(i!==n)throw new X("no_session",a("account-cookie-belongs-to-another"));return this.#e={token:o,at:Date.now(),lifeMs:r*1e3},o}catch(o){throw o instanceof X&&["no_session","device_revoked"].includes(o.code)&&(this.ended.value=o.code),o}}forget(){this.#e=void 0}};var Dt=w(new Set);function Ne(t){return Dt.value.has(t)}function Yo(t,e){let n=new Set(Dt.peek());n.has(t)!==e&&(e?n.add(t):n.delete(t),Dt.value=n)}async function om(t){let e=await t.blocked();for(let n of new Set([...Dt.peek(),...e]))Yo(n,e.includes(n))}var W_=255,rm=2,K_={[rm]:"waiting",250:"no_key",251:"unsupported",252:"rejected"};function q_(t=0){let e=K_[t];return e?a(`unreadable-${e}`):a("message-other-kind",{kind:t})}function sm(t){return"kind"in t&&t.kind===rm}function Xs(t){return typeof t.text!="string"?q_("kind"in t?t.kind:void 0):t.doubtful?a("message-unverified",{text:t.text.trimStart()}):t.text.trimStart()}function im(t){return"change"in t?t.by:t.from}function am(t){return"kind"in t&&t.kind===W_}function dn(t){let{change:e,user:n,from:o,by:r}=t;return e==="invited"&&n===(o??r)}function $s(t){let e=new Map,n=new Set;return t.map(r=>{if(r.type!=="change")return r;let i="user"in r&&r.user!==void 0?r.user:r.from,l=e.get(i);return e.delete(i),dn(r)&&e.set(i,r),r.change!=="added"||!l?r:(n.add(l),{...r,change:"joined",from:i})}).filter(r=>!n.has(r))}var sc=40,H_=200,Xn=w([]),Js=w(void 0),Qo=0;function me(t){Qo+=1,Xn.value=[...Xn.value,{number:Qo,text:X_(t,H_)}].slice(-sc)}function lm(t){me(t);let e=Qo;return()=>{Xn.value=Xn.value.filter(n=>n.number!==e)}}function I(t){Qo+=1,Js.value={number:Qo,text:t}}function X_(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var $_=64,zs=class{#e;#t=new Set;#n=new Set;#o=!1;constructor(e){this.#e=e,e.iris.onNotice("timeline_changed",n=>this.#r([e.chatAt(n)])),e.iris.onNotice("timeline_stale",()=>this.#r(e.chats.value.values()))}add(e){for(let{chat:n,entry:o,title:r}of e)this.#t.add({chat:n,seq:o.seq,title:r});for(let n of[...this.#t].slice(0,-sc))this.#a(n);this.#r(e.map(({chat:n})=>n))}#r(e){for(let n of e)this.#n.add(n);this.#o||this.#s()}async#s(){this.#o=!0;try{for(;this.#n.size>0;){let e=[...this.#t].filter(({chat:o})=>this.#n.has(o));this.#n.clear();let n=new Map;for(let o of new Set(e.map(r=>r.chat))){let r=await this.#e.iris.items(o.with,{limit:$_}).catch(()=>{});n.set(o,r?.items??[])}for(let o of e)this.#i(o,n.get(o.chat)?.find(({seq:r})=>r===o.seq))}}finally{this.#o=!1}}#i(e,n){if(!this.#t.has(e))return;let o=n&&(n.type==="notice"?Wn(n):ie(n,this.#e.user)),r=n&&"text"in n?n.text:void 0;e.said?(!n||r!==e.said.text)&&this.#a(e):e.said={text:r,revoke:lm(`${e.title}: ${o??a("chat-new-message")}`)}}#a(e){e.said?.revoke(),this.#t.delete(e)}};var J_=30,z_=20,Gs=class{#e;#t=[];#n;#o;constructor(e){this.#e=e,this.#n=new zs(e)}take(e){this.#t.push(e),this.#o??=setTimeout(()=>{this.#o=void 0;let n=[];fe(()=>{this.#e.caughtUp.value+=this.#t.length;for(let o of this.#t.splice(0))cm(()=>{let r="webhook"in o?this.#i(o):this.#s(o);r&&n.push(r)})}),cm(()=>this.#a(n))},J_)}#r(e){return"change"in e?this.#e.chatIn(e.group):e.group===void 0?this.#e.chatWith(e.to??e.from):this.#e.chatIn(e.group)}forget(){this.#t.length=0}#s(e){let n=this.#e,o="change"in e,r=im(e),i=this.#r(e),l=i.conversation===void 0;i.conversation=e.conversation,e.group_name!==void 0&&(i.name.value=V(e.group_name)),i.isGroup&&(l||o&&e.change!=="renamed")&&n.refresh();let c=r===n.user,u=i.isNews(e.seq);i.add(e,c),i.typing.value=new Set([...i.typing.value].filter(y=>y!==r));let d=!c&&Wo(n.user,e)&&!Ne(r);d&&i.mention(e.seq),(c||d)&&n.remember(i),!c&&!i.isGroup&&!i.online.value&&i.lastSeen.value===null&&n.watchAnew();let f={muted:i.muted.value,mentions_muted:i.mentionsMuted.value},p=dn(e)||o&&e.change==="added"&&i.askers.delete(e.user);if(dn(e)&&i.askers.add(r),c||p||!u||Ne(r)||!kp(f,e,n.user))return;let m=i.isGroup?`${i.name.value}, ${P(r)}`:P(r),h=o?It(e,r,n.user):Xs(e);return{chat:i,entry:e,title:m,text:h}}#i(e){let n=this.#e,o=n.chatIn(e.group);o.conversation===void 0&&n.refresh(),o.conversation=e.conversation,e.group_name!==void 0&&(o.name.value=V(e.group_name));let r=o.isNews(e.seq);if(o.count(e.seq,"by"in e&&e.by===n.user),"by"in e&&(o.lastChange.value=e.seq),"by"in e||!r||o.muted.value)return;let i=a("webhook-author",{webhook:V(e.webhook)});return{chat:o,entry:e,title:`${o.name.value}, ${i}`,text:Wn(e)}}#a(e){let n=this.#e;e.length<=z_?this.#n.add(e):me(a("chat-new-messages",{count:e.length})),e.length>0&&(Bs.value=!0);let o=new Map(e.map(r=>[r.chat,r]));for(let r of o.values())qp(n,r)}};function cm(t){try{t()}catch(e){console.error("iris: a message was not dealt with",e)}}var um=6e4,dm=w(0),fm=w(0);function at(){return dm.value,Date.now()}function Lt(){return at()+fm.value}function pm(t){fm.value=t-Date.now()}function mm(){let t=()=>{dm.value+=1},e=()=>{t(),setTimeout(e,um-Date.now()%um)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var fn=w(new Map);function ic({id:t,key:e}){return`${t} ${e}`}function lt(t){return fn.value.get(ic(t))?.done}function $n(t){return["file_damaged","file_gone"].includes(et(t))}function Ft(t){fn.value.get(ic(t))?.controller.abort()}function Ge(t,e,n){let o=ic(n),r=fn.peek().get(o);if(r)return r.result;let i=new AbortController,l=u=>{fn.value=new Map(fn.peek()).set(o,{done:u,controller:i,result:c})},c=t.iris.files.download(e.with,{file:n},{signal:i.signal,onProgress:l}).catch(u=>{if(et(u)!=="cancelled")throw u}).finally(()=>{fn.value=new Map([...fn.peek()].filter(([u])=>u!==o))});return l(0),c}var jt=100*2**20,Jn=w([]);function hm(t){let e=n=>{let o=Jn.value,r=o.some(({id:i})=>i===n.id)?o.map(i=>i.id===n.id?n:i):[...o,n];Jn.value=r.filter(({state:i})=>i!=="done"&&i!=="cancelled")};t.iris.onNotice("transfer",e),t.iris.files.uploads().then(n=>n.forEach(e),()=>{})}async function Zo({iris:t},e,n){let{id:o}=await t.files.upload(e,{signal:n});n.addEventListener("abort",()=>{t.files.cancel(o).catch(r=>I(ne(r)))})}async function gm(t,e,n,o,r){let{file:i,text:l}=e,c=i&&await Ge(t,n,i);if(!c)return;let{name:u,width:d=0,height:f=0,duration_ms:p=0}=i,m=t.iris.files.thumbnail(i);await Zo(t,{...o.target,blob:c,name:u,text:l,forwarded:!0,width:d,height:f,duration_ms:p,...m&&{thumbnail:m}},r)}async function Bt(t,e,{file:n}){let o=n&&await Ge(t,e,n).catch(r=>I(ne(r)));o&&ac(o,n.name)}function ac(t,e){let n=document.createElement("a");n.href=URL.createObjectURL(t),n.download=e,n.click(),setTimeout(()=>URL.revokeObjectURL(n.href),6e4)}function Ue(t){let[e,n]=t>=999500?["MB",1e6]:t>=1e3?["kB",1e3]:["B",1];return`${(t/n).toLocaleString(ae(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var G_=[320,200,100],ym=256,V_=32768,Y_=[.85,.6,.3];function lc({type:t}){return/^image\/(jpeg|png|webp|gif|avif|heic|heif|bmp)$/.test(t)}function Ut(t){return new Promise(e=>{let n=new Image,o=URL.createObjectURL(t),r=()=>{URL.revokeObjectURL(o);let i=n.naturalWidth*n.naturalHeight;e(i>0&&i<=5e7?{width:n.naturalWidth,height:n.naturalHeight}:void 0)};n.onload=r,n.onerror=r,n.src=o})}function er(){let t=new OffscreenCanvas(16,16).getContext("2d");if(!t)return!1;let e=new ImageData(16,16);return e.data.set(e.data.map((n,o)=>o%4===3?255:o*37%256)),t.putImageData(e,0,0),t.getImageData(0,0,16,16).data.every((n,o)=>Math.abs(n-(e.data[o]??0))<=2)}async function vm(t,e,n){let o=await Vs(t),r=await createImageBitmap(t);try{let{width:i,height:l}=r,c=await cc(r),u=c?{thumbnail:c}:{},d=o!==void 0&&o!=="jpeg",f=d||n&&o?await e().catch(()=>{}):void 0;if(f)return{blob:f,name:t.name,width:i,height:l,...u};let p=n||d?1:1536/Math.min(i,l),m=Math.min(p,Math.sqrt(16e6/(i*l))),h=wm(r,Math.min(16384,m*Math.max(i,l))),y=await uc(r,h,d?"image/png":"image/jpeg",n?.92:.8),v=`${t.name.replace(/\.[^.]*$/,"")}.${d?"png":"jpg"}`;return{blob:y,name:v,...h,...u}}finally{r.close()}}async function bm(t){let n=(await Vs(t)!==void 0||lc(t))&&await Ut(t)!==void 0&&er()?await createImageBitmap(t).catch(()=>{}):void 0;if(!n)return;let o=Math.min(n.width,n.height),r=await createImageBitmap(n,(n.width-o)/2,(n.height-o)/2,o,o).finally(()=>n.close());try{for(let i of Y_){let l=await uc(r,{width:ym,height:ym},"image/jpeg",i);if(l.size<=V_)return l}return}finally{r.close()}}async function Vs(t){let e=String.fromCharCode(...new Uint8Array(await t.slice(0,12).arrayBuffer()));return e.startsWith("ÿØÿ")?"jpeg":e.startsWith("PNG")?"png":e.startsWith("RIFF")&&e.endsWith("WEBP")?"webp":e.startsWith("GIF8")?"gif":void 0}async function cc(t){for(let e of G_){let n=await uc(t,wm(t,e),"image/jpeg",.6);if(n.size<=16384)return n}}function wm({width:t,height:e},n){let o=Math.min(1,n/Math.max(t,e));return{width:Math.max(1,Math.round(t*o)),height:Math.max(1,Math.round(e*o))}}function uc(t,{width:e,height:n},o,r){let i=new OffscreenCanvas(e,n),l=i.getContext("2d");if(!l)throw new Error("the browser gives no canvas");return o==="image/jpeg"&&(l.fillStyle="white",l.fillRect(0,0,e,n)),l.imageSmoothingQuality="high",l.drawImage(t,0,0,e,n),i.convertToBlob({type:o,quality:r})}var Q_=5e3,Z_=.5;async function km(t){if(!Xo(t))return{};let e=document.createElement("video"),n=URL.createObjectURL(t);try{await e0(e,n);let{videoWidth:o,videoHeight:r,duration:i}=e;if(o===0)return{};let l=er()?await t0(e).catch(()=>{}):void 0;return{width:o,height:r,...Number.isFinite(i)&&{duration_ms:i*1e3},...l&&{thumbnail:l}}}finally{e.removeAttribute("src"),e.load(),URL.revokeObjectURL(n)}}function e0(t,e){return new Promise(n=>{setTimeout(n,Q_),t.onloadedmetadata=()=>{t.currentTime=Math.min(Z_,t.duration/2)},t.onseeked=n,t.onerror=n,t.muted=!0,t.preload="auto",t.src=e})}async function t0(t){let e=await createImageBitmap(t);return cc(e).finally(()=>e.close())}var Ys=32,_m=/^(image|video)\/(?!svg|bmp|mp2t|.*icon)/,Qs=class{files=w([]);caption=w("");isOpen=w(!1);#e=[];#t=0;async add(e,n){await this.take(e,n)&&(this.isOpen.value=!0)}async take(e,n){let o=this.#t,r=[];for(let i of n.slice(0,Ys))r.push(await n0(e,i));return this.#t!==o||r.length===0?!1:(this.files.value.length+n.length>Ys&&I(a("files-too-many",{count:Ys})),this.files.value=[...this.files.value,...r].slice(0,Ys),!0)}leaveOut(e){e.cancellation.abort(),this.#n(e)}withdraw(e){e.cancellation.abort(),this.files.value=this.files.value.filter(n=>n!==e),this.files.value.length===0&&(this.isOpen.value=!1)}putAside(){this.#e.length>0&&this.isOpen.value&&this.discard(),this.isOpen.value=!1}discard(){this.#t+=1,this.#o();for(let{cancellation:e}of[...this.#e].reverse())e.abort()}async send(e,n,o){let r=n.replyTo.value,i={text:this.caption.value.trim(),...r&&{reply_to:r}},l=this.files.value.filter(({file:c})=>c.size<=jt);this.#e=l;try{for(let c of l)await o0(e,n,c,o,i)&&(this.#n(c),this.caption.value="",i={text:""},n.takeReply(),e.toEnd(n))}finally{this.#e===l&&(this.#e=[])}}#n(e){this.files.value=this.files.value.filter(n=>n!==e),this.files.value.length===0&&this.#o()}#o(){this.isOpen.value=!1,this.files.value=[],this.caption.value=""}};async function n0(t,e){let n=lc(e)&&await Ut(e)!==void 0,o={file:e,isPicture:n,isDrawn:n&&er(),cancellation:new AbortController};try{if(o.isDrawn&&await Vs(e)!=="gif")return o;let r=await t.iris.files.withoutMetadata(e);return r===e?{...o,keepsLocation:_m.test(e.type)}:{...o,cleaned:r}}catch(r){return{...o,keepsLocation:et(r)!=="file_unreadable"||_m.test(e.type)}}}async function o0(t,e,n,o,r){let i=n.cancellation.signal;if(i.aborted)return!1;try{let l=o==="original"?{blob:n.file}:await r0(t,n,o==="full");await Zo(t,{...e.target,...l,...r},i)}catch(l){if(!i.aborted)throw l}return!i.aborted}async function r0(t,{file:e,isDrawn:n,cleaned:o,keepsLocation:r},i){let l=o??e;return n?vm(e,async()=>o||r?l:t.iris.files.withoutMetadata(e),i).catch(()=>{throw new X("file_undecodable",a("files-picture-undecodable",{name:e.name}))}):{blob:l,...await km(l)}}var Sm=160,Pm={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Zs=class{state=w(Pm);move=w(void 0);#e;#t;get items(){return this.state.value.items}get followsEnd(){return this.#t===void 0}open(e,n,o){this.#e=e.timeline(n,{limit:Sm}),this.#e.subscribe(r=>{this.state.value={...r,items:$s(r.items)}}),this.go(o>0?{to:"unread",seq:o}:{to:"end"})}close(){this.#e?.close(),this.#e=void 0,this.state.value=Pm,this.move.value=void 0}go(e){let n=this.#e;if(!n)return;let o={...e,isRead:!1};this.move.value=o,e.to==="end"?this.#t=void 0:this.#t=e.to==="item"?e.item:{seq:e.seq},(this.#t===void 0?n.latest():n.jump(this.#t)).then(()=>{this.move.value===o&&(this.move.value={...o,isRead:!0})})}arrived(){this.move.value=void 0}holdAt(e){e===void 0||e===this.#t||(this.#t=e,this.#e?.jump(e))}isFarFromMiddle(e){let n=this.items.findIndex(r=>r.key===e),o=this.items.findIndex(r=>r.key===this.#t);return n>=0&&o>=0&&Math.abs(n-o)>Sm/4}followEnd(){this.followsEnd||(this.#t=void 0,this.#e?.latest())}firstUnread(e,n){let{items:o,has_older:r}=this.state.value;if(!(e===0||r&&(o[0]?.seq??0)>e))return o.find(i=>(i.seq??0)>=e&&i.from!==n)}find(e){return this.items.find(({key:n,from:o,id:r})=>typeof e=="string"?n===e:o===e.from&&r===e.id)}};var ct=t=>`u:${t}`,dc=t=>`g:${t}`,tr=class{constructor(e,n,o=!1){this.user=e;this.group=n;this.isNotes=o;o?this.name=w(a("chat-notes")):this.name=e===void 0?w(a("chat-unnamed-group")):jn(e)}user;group;isNotes;timeline=new Zs;last=w(void 0);newest=w(void 0);lastSeq=w(0);read=w(0);unreadTold=w(void 0);draft=w("");replyTo=w(void 0);edit=w(void 0);offer=new Qs;recording=w(void 0);viewed=w(void 0);mentionedAt=w(0);unfetched=w(0);waiting=w([]);lost=w([]);broughtBack=w([]);name;muteEnd=w(0);muted=Y(()=>this.muteEnd.value>0&&this.muteEnd.value>Lt());markedUnread=w(!1);mentionsMuted=w(!1);pinned=w(!1);archived=w(!1);newerFlags=new Set;blocked=Y(()=>this.user!==void 0&&Ne(this.user));unfolded=w(new Set);standing=w("member");delivered=w(0);readByOthers=w(0);typing=w(new Set);members=w(void 0);about=w(void 0);pins=w([]);pinList=[];ownPinChanges=w(0);lastChange=w(0);online=w(!1);lastSeen=w(null);encryption=w(void 0);cannotRead=w([]);keyChanges=w([]);awaitsKeyChanges=w(!0);askers=new Set;conversation;openedAt=0;get key(){return this.user===void 0?dc(this.group??""):ct(this.user)}get target(){return this.user===void 0?{group:this.group??""}:{to:this.user}}get with(){return this.user===void 0?{group:this.group??""}:{with:this.user}}get owner(){return this.user===void 0?{group:this.group??""}:{user:this.user}}get isGroup(){return this.user===void 0}get unread(){return this.unreadTold.value??Math.max(0,this.lastSeq.value-this.read.value)}get isUnread(){return this.unread>0||this.markedUnread.value}get hasDraft(){return this.draft.value!==""||this.edit.value!==void 0||this.offer.files.value.length>0}get isEncrypted(){return typeof this.encryption.value?.encrypted_from=="number"}get isMentioned(){return this.unread>0&&this.mentionedAt.value>this.read.value}get isAdmin(){let e=this.about.value?.role;return e==="owner"||e==="admin"}get mayDescribe(){let e=this.about.value;return!this.isGroup||this.standing.value==="member"&&(this.isAdmin||e?.policy.includes("members_describe")===!0)}get isAsking(){if(this.standing.value!=="invited")return!1;let o=[this.last.value,this.newest.value?.item,...this.timeline.items].flatMap(r=>r&&"change"in r&&r.change==="invited"?[r]:[]).sort((r,i)=>(r.seq??0)-(i.seq??0)).at(-1);return o!==void 0&&dn(o)}get isWritable(){let e=this.about.value,n=e!==void 0&&!this.isAdmin&&e.policy.includes("only_admins_write");return(this.standing.value==="member"||this.isAsking)&&!this.blocked.value&&!n}folds(e){return this.isGroup&&Ne(e)&&!this.unfolded.value.has(e)}isPlain({type:e,seq:n,encrypted:o}){return e==="message"&&n!==void 0&&!o}get awaited(){return this.encryption.value?.first_keys?.map(({user:e})=>e)??[]}get shutOut(){return this.cannotRead.value.filter(e=>this.encryption.value?.without_keys.includes(e))}get activeAt(){let e=this.newest.value?.item;return e?.sending?Number.POSITIVE_INFINITY:Math.max(e?.sent_at??0,this.last.value?.sent_at??0,this.openedAt)}recall(e){this.conversation=e.conversation,e.name!==void 0&&(this.name.value=V(e.name)),this.standing.value=e.standing,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),this.readOnServer(e.read,e.unread),this.#e(e),this.newest.value??={item:e.last,upTo:e.last?.seq??0}}dropWaiting(e){let n=this.waiting.value.filter(o=>o.number!==e);n.length<this.waiting.value.length&&(this.waiting.value=n)}beginReply(e){this.edit.value=void 0,this.replyTo.value=e}takeReply(){let e=this.replyTo.value;return this.replyTo.value=void 0,e}beginEdit(e){this.edit.value={item:e,text:e.text}}takeNewest({items:e,last_seq:n},o){let r=e.at(-1);this.newest.value={item:r,upTo:n},r?.type==="message"&&r.from!==o&&Wo(o,r)&&!Ne(r.from)&&this.mention(r.seq??0)}mention(e){this.mentionedAt.value=Math.max(this.mentionedAt.value,e)}updateSubject(e,n){let o=n?.type==="message"?n:void 0,r=this.edit.value;this.replyTo.value?.key===e&&(this.replyTo.value=o),r?.item.key===e&&(this.edit.value=o&&{...r,item:o})}take(e){this.conversation=e.conversation,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),"group"in e&&(this.name.value=V(e.name)),this.standing.value=e.standing,this.readOnServer(e.read,e.unread),this.#e(e);let{last:n,seq:o}=e;o>(this.last.value?.seq??0)&&(this.last.value={seq:o,...n})}startOver(){this.last.value=void 0,this.unreadTold.value=void 0,this.members.value=void 0,this.encryption.value=void 0,this.about.value=void 0;for(let e of[this.lastSeq,this.read,this.delivered,this.readByOthers,this.mentionedAt])e.value=0}lose(){this.online.value=!1,this.lastSeen.value=null,this.typing.value=new Set}flag(e){this.newerFlags.clear(),this.#e(e);for(let n of[this.muteEnd,this.markedUnread,this.mentionsMuted,this.pinned,this.archived,this.blocked])this.newerFlags.add(n)}changeFlag(e,n){this.newerFlags.add(e),e.value=n}#e({muted:e,muted_until:n=Number.POSITIVE_INFINITY,mentions_muted:o,marked_unread:r,pinned:i,archived:l,blocked:c}){let u=(d,f)=>{this.newerFlags.has(d)||(d.value=f)};u(this.muteEnd,e?n:0),u(this.markedUnread,r===!0),u(this.mentionsMuted,o===!0),u(this.pinned,i),u(this.archived,l),this.user!==void 0&&!this.newerFlags.has(this.blocked)&&Yo(this.user,c)}marks(e,n){let[o,r]=[this.delivered.value,this.readByOthers.value];return this.delivered.value=Math.max(o,e,n),this.readByOthers.value=Math.max(r,n),this.delivered.value>o||this.readByOthers.value>r}isNews(e){return e>Math.min(this.lastSeq.value,this.read.value)}add(e,n){"change"in e&&(e.seq>this.lastSeq.value&&(e.change==="renamed"||e.change==="created")&&(this.name.value=V(e.name)),this.lastChange.value=e.seq),n||!dn(e)?this.count(e.seq,n):(this.unreadTold.value=this.unread,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq))}count(e,n){e>this.lastSeq.value&&(this.lastSeq.value=e,n||(this.unreadTold.value=(this.unreadTold.value??0)+1)),n&&this.readUpTo(e)}readOnServer(e,n){let o=e<this.read.value;this.read.value=Math.max(this.read.value,e),this.unreadTold.value=o?Math.min(n,Math.max(0,this.lastSeq.value-this.read.value)):n}readUpTo(e){return e<=this.read.value?!1:(this.read.value=e,this.unreadTold.value=Math.min(this.unread,Math.max(0,this.lastSeq.value-e)),!0)}};var fc="subject",ei=class{#e;#t=new Map;#n=new Set;#o;#r=0;#s=!1;constructor(e){this.#e=e,se(()=>{for(let n of e.chats.value.values())this.#l(n)}),addEventListener("beforeunload",n=>{!this.#s&&[...e.chats.value.values()].some(o=>o.recording.value)&&n.preventDefault()})}async recall(){let e=this.#e,n=new Set;this.#o=n;for(let{chat:o,name:r,part:i}of await e.profile.draftParts(e.user)){if(n.has(`${o} ${r}`))continue;let l=e.chatOf(o);i instanceof File?(this.#d(l).files.set(i,r),this.#n.add(i),await l.offer.take(e,[i]),this.#n.delete(i),n.has(`${o} ${r}`)&&this.heard(l,r,void 0)):await this.#i(l,i)}this.#o=void 0}async keepAll(){let{profile:e,user:n}=this.#e;for(let[{key:o},{subject:r,files:i}]of this.#t){r!=="{}"&&await e.keepDraftPart(n,o,fc,JSON.parse(r));for(let[l,c]of i)await e.keepDraftPart(n,o,c,l)}}heard(e,n,o){if(this.#o?.add(`${e.key} ${n}`),n===fc){this.#i(e,o??{}).catch(Em);return}let r=e.offer.files.value.find(({file:i})=>this.#d(e).files.get(i)===n);r&&e.offer.withdraw(r)}close(){this.#s=!0}async#i(e,{reply:n,edit:o,caption:r=""}){let i=this.#d(e);i.changes+=1;let{changes:l}=i,[c,u]=await Promise.all([this.#a(e,n),this.#a(e,o?.key)]);i.changes===l&&(i.subject=JSON.stringify(xm(n,o,r)),fe(()=>{e.replyTo.value=c,e.edit.value=o&&u&&{item:u,text:o.text},e.offer.caption.value=r}),this.#l(e))}async#a(e,n){if(n===void 0)return;let{items:o}=await this.#e.iris.items(e.with,{around:n,limit:1});return o.find(r=>r.key===n&&r.type==="message")}#l(e){let n=this.#d(e),o=e.edit.value,r=xm(e.replyTo.value?.key,o&&{key:o.item.key,text:o.text},e.offer.caption.value);JSON.stringify(r)!==n.subject&&(n.subject=JSON.stringify(r),n.changes+=1,this.#f(e,fc,Object.keys(r).length>0?r:void 0));let i=e.offer.files.value.map(({file:l})=>l).filter(({size:l})=>l<=jt);for(let[l,c]of n.files)i.includes(l)||this.#n.has(l)||(n.files.delete(l),this.#f(e,c,void 0));for(let l of i.filter(c=>!n.files.has(c))){this.#r=Math.max(this.#r+1,Date.now());let c=`file ${this.#r}`;n.files.set(l,c),this.#f(e,c,l)}}#f(e,n,o){this.#s||this.#e.profile.keepDraftPart(this.#e.user,e.key,n,o).catch(Em)}#d(e){let n=this.#t.get(e)??{subject:"{}",files:new Map,changes:0};return this.#t.set(e,n),n}};function xm(t,e,n){return{...t!==void 0&&{reply:t},...e&&{edit:e},...n!==""&&{caption:n}}}function Em(t){console.error("iris: the browser did not keep a part of a draft",t)}var ti=class{#e;#t=w([]);list=Y(()=>{let e=this.#e.preferences.value.knownDevices;return this.#o().filter(({device:n})=>e?.includes(n)===!1&&!this.#t.value.includes(n))});constructor(e){this.#e=e}async begin(){this.#e.preferences.value.knownDevices===void 0&&this.#e.keys.devices.value?.some(({current:n,state:o})=>n&&o==="approved")&&await this.know(this.#r())}know(e){return this.#e.prefer({knownDevices:this.#n(e)})}async confirm(e){let{profile:n,user:o,preferences:r}=this.#e;await this.#e.run(()=>n.prefer(o,{...r.value,knownDevices:this.#n([e])})),await this.know([e])}async approve(e){let{iris:n,keys:o}=this.#e;await o.readDevices(),this.#t.value=o.asking.value.map(({device:r})=>r);try{await n.encryption.approve(e);let r=(await n.encryption.devices().catch(()=>[])).filter(({state:i})=>i==="approved");await this.know(r.map(({device:i})=>i).filter(i=>this.#t.value.includes(i))),await o.readDevices()}finally{this.#t.value=[]}}#n(e){let n=this.#e.preferences.value.knownDevices??[];return[...this.#r().filter(o=>n.includes(o)),...e]}#o(){return this.#e.keys.devices.value?.filter(({state:e,current:n})=>e==="approved"&&!n)??[]}#r(){return this.#o().map(({device:e})=>e)}};var s0=500,i0=36e5,Am=3;function nr({name:t}){return t!=="identity_changed"&&t!=="new_device"}function Cm(t,e){let n=({name:i,user:l,conversation:c,seq:u,key_event:d})=>[i,l,c,u,d].join(),o=e.seq!==void 0||e.key_event!==void 0,r=i=>n(i)===n(e)&&(o||e.at-i.at<i0);return nr(e)&&t.some(r)?t:[...t,e].slice(-s0)}function Wt({name:t,user:e},n){let o=e===n,r=P(e),i=o?"me":"other";switch(t){case"identity_changed":return o?a("warnings-keys-changed-happens-when"):a("warnings-keys-changed-happens-after",{name:r});case"new_device":return a("warnings-has-added-device",{name:r});case"device_list_forked":return a("warnings-server-gives-conflicting-information",{person:i,name:r});case"device_list_cut":return a("warnings-server-gives-outdated-information",{person:i,name:r});case"invalid_key_event":return a("warnings-iris-blocked-attempt-in",{person:i,name:r});case"forged_message":return a("warnings-message-in-name-forged",{person:i,name:r});case"plain_text":return a("warnings-message-in-name-came",{person:i,name:r});case"transcript_mismatch":return o?a("warnings-devices-were-not-shown"):a("warnings-were-not-shown-same",{name:r});case"not_admitted":return a("warnings-server-listed-as-member",{person:i,name:r})}}function zn(t){return a("warnings-cannot-read-encrypted-messages",{names:or(t)})}function ni(t){return a("warnings-not-signed-in-yet",{names:or(t),count:t.length})}function oi(t){return a("warnings-not-set-up-for",{names:or(t),count:t.length})}function or(t){let e=t.length>Am+1?t.slice(0,Am):t,n=e.map(P);return e.length<t.length&&n.push(a("warnings-others",{count:t.length-e.length})),new Intl.ListFormat(Ee()==="en"?"en-GB":Ee()).format(n)}var a0=1e4,ri=class{status=w(void 0);devices=w(void 0);waits=w(new Map);warnings=w([]);changed=w(0);postponed=w([]);isReady=Y(()=>this.status.value?.status==="ready");hasRecoveryKey=Y(()=>{let e=this.status.value;return e!==void 0&&"has_recovery_key"in e&&e.has_recovery_key});asking=Y(()=>this.devices.value?.filter(({state:e,current:n})=>e==="asks_for_approval"&&!n)??[]);newDevices;#e;#t;#n=0;#o;constructor(e,n){this.#e=e,this.#t=n,this.newDevices=new ti(e);let{iris:o}=e,r=()=>{this.changed.value+=1};this.#o=e.profile.warnings(e.user).then(i=>{this.warnings.value=i},console.error),o.on("approval_requested",()=>{this.readDevices()}),o.on("devices_changed",()=>{this.readDevices()}),o.on("contact_changed",({user:i,added:l,trust:c})=>(r(),c==="compared"&&l.length>0?this.#l({name:"new_device",user:i}):void 0)),o.on("identity_changed",r),o.onNotice("keys_changed",i=>{let l="with"in i?e.chatWith(i.with):e.chatIn(i.group);l.keyChanges.value=i.changes}),o.on("alarm",({reason:i,...l})=>(r(),this.#l(l))),o.onNotice("cannot_read",i=>{let l="with"in i?e.chatWith(i.with):e.chatIn(i.group);l.cannotRead.value=i.users,r()}),o.on("encrypted",({seq:i,...l})=>{let{encryption:c}="with"in l?e.chatWith(l.with):e.chatIn(l.group);c.value&&(c.value={...c.value,encrypted_from:i}),r()}),o.on("members_confirmed",r),o.on("member",r),o.on("send_waits",i=>{this.waits.value=new Map(this.waits.value).set(i.outbox_number,i),r()});for(let i of["sent","error"])o.on(i,({number:l})=>this.#i(l))}get isOn(){return this.#e.iris.encryption.isOn}get isServerOld(){return this.#e.state.value.reason?.code==="unknown_opcode"}take({encryption:e,status:n},o){let r=this.status.value?.status;return e?(this.status.value=e,n==="live"&&(o.status!=="live"||this.devices.value===void 0)&&this.readDevices(),r===void 0&&this.#s(),e.status==="waiting_for_approval"&&this.#a(),e.status==="ready"&&(r==="waiting_for_approval"||r==="removed")):!1}async leave(){let{iris:e,state:n,session:o}=this.#e;if(!o.isAccount&&rc(o.token).device===void 0||n.value.status!=="live"&&n.value.status!=="syncing")return;let r=new Promise(i=>setTimeout(i,a0));await Promise.race([this.revoke(e.device).catch(()=>{}),r])}revoke(e){let{iris:n}=this.#e;return this.isOn?n.encryption.remove(e):n.devices.revoke(e)}async readDevices(){let e=++this.#n,n=await(this.isOn?this.#e.iris.encryption.devices():this.#r()).catch(()=>{});!n||e!==this.#n||(this.devices.value=n,await this.newDevices.begin())}async readConversation(e){this.isOn&&(e.encryption.value=await this.#e.iris.encryption.conversation(e.with).catch(()=>e.encryption.value)),e.awaitsKeyChanges.value=!1}offersPlainText(e){let n=e.encryption.value;return n?.encrypted_from===null&&(n.allows_plain||this.isServerOld||e.shutOut.length>0)}async accept(e){await this.change(()=>this.#e.iris.encryption.accept(e))}async change(e,n=""){await this.#e.run(e,n),this.changed.value+=1}async#r(){return(await this.#e.iris.devices.list()).map(n=>({device:n.device,state:"without_keys",current:n.current,session:n}))}async#s(){let e=await this.#e.iris.encryption.waits().catch(()=>[]);this.waits.value=new Map([...e.map(n=>[n.outbox_number,n]),...this.waits.value])}#i(e){this.waits.value.has(e)&&(this.waits.value=new Map([...this.waits.value].filter(([n])=>n!==e)))}#a(){let e=this.#t;this.#t=void 0,e!==void 0&&this.#e.iris.encryption.recover(e).catch(()=>{})}async#l(e){let n=this.#e;await this.#o;let o={...e,at:Date.now()},r=Cm(this.warnings.value,o);if(r===this.warnings.value)return;this.warnings.value=r;let i=n.open.value?.key===ct(o.user);(nr(o)&&!i?I:me)(Wt(o,n.user)),n.state.value.leads&&await n.profile.keepWarnings(n.user,r)}};function ut({device:t,session:e}){return V(e?.label??t)}var dt=w([]);function pc({open:t,tool:e,panel:n,dialog:o}){return[["chat",t.value?.key??"none"],["tool",e.value],["panel",n.value],["dialog",o.value],...dt.value.map((i,l)=>["overlay",String(l)])].filter(([,i])=>i!=="none").map(i=>i.join(" "))}function mc(t,e){let n=i=>e.find(l=>l.startsWith(`${i} `))?.slice(i.length+1),o=dt.value.slice(0,e.filter(i=>i.startsWith("overlay ")).length);for(let i of dt.value.slice(o.length))i.close();dt.value=o;let r=n("chat");t.openChat(r===void 0?void 0:t.chatOf(r)),fe(()=>{t.tool.value=n("tool")??"none",t.panel.value=n("panel")??"none",t.dialog.value=n("dialog")??"none"})}var si=class{isSigningOut=w(!1);#e;#t;#n;constructor(e,n,o){this.#e=e,this.#t=n,this.#n=o}get unsent(){return this.#o.reduce((e,n)=>e+n.waiting.value.length,Jn.value.length)}get unfinished(){return this.#o.filter(e=>e.hasDraft||e.recording.value)}async signOut(e=!1){let n=this.#e;if(!e&&(this.unsent>0||this.unfinished.length>0||await n.recovery.mayHaveLastKeys())){n.dialog.value="signOut";return}if(this.isSigningOut.value=!0,await n.keys.leave(),n.session.isAccount&&!await n.run(()=>F("sign-out",{user:n.user}))){this.isSigningOut.value=!1;return}this.#r(),await n.iris.close(0),await n.run(()=>n.profile.signOut(n.session))&&this.#s()}signedOutElsewhere(){this.isSigningOut.value||this.#s()}async startAgain(){let{profile:e,session:n}=this.#e;await this.#e.run(async()=>{n.isAccount||await e.keep(n);let o=this.#o.filter(({draft:r})=>r.value!=="");await Promise.all(o.map(({key:r,draft:i})=>e.keepDraft(n.user,r,i.value))),await this.#n.keepAll()}),location.reload()}get#o(){return[...this.#e.chats.value.values()]}#r(){this.#t.close(),this.#n.close()}#s(){this.#r(),qs(),history.replaceState(null,""),Mp().then(()=>location.reload())}};function Gn(t,{filter:e,archived:n,unread:o}){let r=we(e).match(/\S+/g),i=[...t].filter(c=>r?r.every(u=>we(c.name.value).includes(u)):c.archived.value===n&&l0(c)&&(!o||c.isUnread||c===o.open)),l=c=>Number(c.pinned.value);return i.sort((c,u)=>l(u)-l(c)||u.activeAt-c.activeAt)}function l0(t){let e=t.waiting.value.length>0||t.lost.value.length>0||t.hasDraft||t.newest.value?.item!==void 0;return t.lastSeq.value>0||t.standing.value==="invited"||t.openedAt>0||e}function pn(t){let e=new Set;for(let n of t){n.user!==void 0&&c0(n,n.user)&&e.add(n.user);for(let{user:r}of n.members.value??[])e.add(r);let o=n.newest.value?.item?.from??n.last.value?.from;o!==void 0&&o!==$o&&n.isGroup&&e.add(o)}return[...e].sort((n,o)=>n.localeCompare(o))}function c0(t,e){return hc(t)||e===e.toLowerCase()&&t.lastSeq.value>0}function hc(t){let{user:e,delivered:n,online:o,lastSeen:r,last:i,newest:l,timeline:c}=t;return n.value>0||o.value||r.value!==null||[i.value,l.value?.item,...c.items].some(d=>d!==void 0&&d.from===e)}function Mm(t){let e=0,n=async()=>{let r=++e,{lost:i,brought_back:l}=await t.iris.losses();r===e&&fe(()=>{for(let c of i){let u="with"in c?t.chatWith(c.with):t.chatIn(c.group);u.conversation??=c.conversation}for(let c of t.chats.value.values())c.lost.value=i.filter(u=>Om(c,u)),c.broughtBack.value=l.filter(u=>Om(c,u))})},o=()=>{t.run(n)};for(let r of["lost","brought_back","loss_ended"])t.iris.onNotice(r,o);o()}function Om(t,e){return"with"in e?e.with===t.user:e.group===t.group}var u0=400,ai=class{#e;#t;#n=new Set;#o;#r=!1;constructor(e,n){this.#e=e,this.#t=n,addEventListener("pagehide",()=>this.write()),document.addEventListener("visibilitychange",()=>document.visibilityState==="hidden"&&this.write()),se(()=>{let o=it.value;o.size>0&&!this.#r&&e.keepNames(n,o).catch(ii)})}draft(e,n){e.draft.value=n,!this.#r&&(this.#e.shareDraft(this.#t,e.key,n),this.#e.keepDraft(this.#t,e.key,n).catch(ii))}clear(e){e.draft.value="",this.#e.shareDraft(this.#t,e.key,"")}heard(e,n){e.draft.value=n}marks(e){this.#r||(this.#n.add(e),this.#o??=setTimeout(()=>this.write(),u0))}forgetMarks(){this.#n.clear(),this.#r||this.#e.forgetMarks(this.#t).catch(ii)}write(){clearTimeout(this.#o),this.#o=void 0;for(let{key:e,read:n,delivered:o,readByOthers:r,mentionedAt:i}of this.#n){let l={read:n.value,delivered:o.value,readByOthers:r.value,mentionedAt:i.value};this.#e.mark(this.#t,e,l).catch(ii)}this.#n.clear()}close(){this.#r=!0,clearTimeout(this.#o),this.#n.clear()}};function ii(t){console.error("iris: the browser did not keep something",t)}function Tm({user:t,read:e,show:n}){let o=()=>d0(history.state,t),r=d=>({user:t,layers:d}),i=o().length,l=!1,c=!1;n(o());let u=()=>{if(c=!1,l)return;let d=e();if(d.length<i){l=!0,history.go(d.length-i);return}let f=d.slice(0,i);for(f.join()!==o().join()&&history.replaceState(r(f),"");i<d.length;)i+=1,history.pushState(r(d.slice(0,i)),"")};addEventListener("popstate",()=>{i=o().length,l||n(o()),l=!1,u()}),se(()=>{e(),c||queueMicrotask(u),c=!0})}function d0(t,e){let n=t;return n?.user===e&&Array.isArray(n.layers)?n.layers:[]}var ft=w(!1);function Im(t){let e=!1;se(()=>{let n=t.keys.isReady.value||!t.keys.isOn;t.state.value.status!=="live"||!n||e||(e=!0,F("groups/arrive",{user:t.user}).then(({colleague:o})=>ft.value=o,()=>e=!1))})}async function li(t){let e=await t.iris.organisation.openGroups();return e.groups.sort((n,o)=>Number(o.default)-Number(n.default)||n.title.localeCompare(o.title)),e}async function Vn(t,e){await t.iris.groups.open(e),await t.iris.send({group:e,text:a("open-groups-announcement")})}async function Rm(t){let{iris:e}=t,n=({number:r})=>{for(let i of t.chats.value.values())i.dropWaiting(r)};e.on("stored",r=>gc(t,r)),e.on("accepted",n),e.on("sent",r=>f0(t,r)),e.on("error",r=>p0(t,r)),e.on("discarded",n);let o=await e.outbox();fe(()=>{for(let r of o)gc(t,r)})}function yc(t,e){return"to"in e?t.chatWith(e.to):t.chatIn(e.group)}function gc(t,e){let n=yc(t,e),o=n.waiting.value.filter(({number:r})=>r!==e.number);n.waiting.value=[...o,e].sort((r,i)=>r.number-i.number),!(!e.failed||mn(e))&&(I(a("chat-change-failed",{name:n.name.value,reason:Se(e.failed.name)})),t.discard(e.number))}function mn(t){return t.command===void 0}function f0(t,e){let n=yc(t,e),o=n.waiting.value.find(({number:r})=>r===e.number);fe(()=>{n.dropWaiting(e.number),n.conversation=e.conversation,!(!o||!mn(o))&&(n.read.value<e.seq-1&&n===t.open.value&&t.readUpTo(n,e.seq),n.count(e.seq,!0),t.remember(n))})}function p0(t,e){let n=yc(t,e),o=n.waiting.value.find(({number:r})=>r===e.number);o&&gc(t,{...o,failed:e}),(!o||mn(o))&&me(a("chat-send-failed",{name:n.name.value}))}var Nm=Promise.resolve();async function Dm(t,e){await t.run(()=>t.iris.flag(e.target,{mark_unread:!0}))&&(t.open.value===e&&t.openChat(void 0),e.changeFlag(e.markedUnread,!0))}async function vc(t,e){e.markedUnread.value&&(e.changeFlag(e.markedUnread,!1),await t.flag(e.target,{mark_unread:!1}).catch(()=>{}))}async function Lm(t,e){let n=e.filter(o=>o.standing.value!=="invited").map(o=>({chat:o,seq:o.lastSeq.value}));for(;n.length>0;)await Promise.all(n.splice(0,16).flatMap(({chat:o,seq:r})=>[t.readUpTo(o,r),vc(t.iris,o)]))}async function Yn(t,e){let n=e.mentionedAt.value,o=Nm.then(()=>t.mentions(e.with));Nm=o.catch(()=>{});let r=(await o).map(({item:i})=>i);return e.mentionedAt.value===n&&(e.mentionedAt.value=r.at(-1)?.seq??0),r}var m0=4,h0=100,ci=class{#e;#t=new Set;#n=new Set;constructor(e){this.#e=e}update(e){this.#t.add(e),this.#o()}#o(){for(let e of this.#t){if(this.#n.size===m0)return;this.#n.has(e)||(this.#t.delete(e),this.#n.add(e),this.#r(e).catch(()=>{}).finally(()=>{this.#n.delete(e),this.#o()}))}}async#r(e){let n=await this.#e.items(e.with,{limit:1});n.items.some(r=>r.type==="change"&&r.change==="added")&&(n=await this.#e.items(e.with,{limit:h0})),e.takeNewest({...n,items:$s(n.items)},this.#e.user);let o=e.mentionedAt.value;if(e.isMentioned){let{items:r}=await this.#e.items(e.with,{around:{seq:o},limit:1});r.some(i=>i.seq===o&&i.type==="deleted")&&await Yn(this.#e,e)}for(let r of[e.replyTo.value?.key,e.edit.value?.item.key]){if(r===void 0)continue;let{items:i}=await this.#e.items(e.with,{around:r,limit:1});e.updateSubject(r,i.find(l=>l.key===r))}}};var rr=["monday","tuesday","wednesday","thursday","friday","saturday","sunday"],g0=180*864e5,ui="00:00",di=class{hours=w(void 0);#e;#t;constructor(e){this.#e=e}get isOn(){let e=this.hours.value;return e!==void 0&&yl(e,Lt())}async isOnWhenKnown(){return await this.#t,this.isOn}read(){this.#t=this.#n().catch(()=>{})}async schedule(e,n){this.#o(await this.#e.quietHours.schedule(Fm(e),n))}async pause(e){this.#o(await this.#e.quietHours.pause(e))}async#n(){let e=await this.#e.quietHours.read();this.#o(e);let[n]=e.offsets;n!==void 0&&(e.at<n.since||e.at-n.since>g0)&&e.zone!==""&&this.#o(await this.#e.quietHours.schedule(e.spans,e.zone))}#o(e){pm(e.at),this.hours.value=e}};function bc(t){let e=({from:i,until:l})=>i===ui&&l===ui,n=t.find(i=>!e(i)),o={daily:n&&{from:n.from,until:n.until},wholeDays:t.filter(e).map(({day:i})=>i)},r=i=>i.map(({day:l,from:c,until:u})=>`${l} ${c} ${u}`).toSorted().join();return{...o,isExact:r(Fm(o))===r(t)}}function Fm({daily:t,wholeDays:e}){return[...t?rr.map(n=>({day:n,...t})):[],...e.map(n=>({day:n,from:ui,until:ui}))]}var y0=[["Edg","Edge"],["Firefox","Firefox"],["FxiOS","Firefox"],["Chrome","Chrome"],["CriOS","Chrome"],["Safari","Safari"]],v0=[["iPhone","iPhone"],["iPad","iPad"],["Android","Android"],["CrOS","ChromeOS"],["Windows","Windows"],["Mac OS","Mac"],["Linux","Linux"]];function wc(){let t=o=>o.find(([r=""])=>navigator.userAgent.includes(r))?.[1],[e,n]=[t(y0)??a("device-browser"),t(v0)];return n===void 0?e:a("device-on",{browser:e,system:n})}async function jm(t){let e=(await t.devices.list()).find(({current:n})=>n);e&&!e.label&&await t.devices.rename(e.device,wc())}var kc,Bm;function sr(t,e){kc={user:t,proof:e}}function Um(t,e){let n=kc;return kc=void 0,Bm=e,n?.user===t?n.proof:void 0}function Wm(t){Bm?.(t)}function Km(t){return`iris.converted:${t.toLowerCase()}`}function fi(t){rt(e=>e.setItem(Km(t),"true"))}function qm(t){return rt(e=>e.getItem(Km(t)))==="true"}var Hm="reauthentication_required",Kt=w(void 0),_c;async function pt(t){let e=await F("account",{user:t});return e.password&&e.password_is_derived&&fi(t),e}async function We(t,e,n={}){let o=()=>F(e,{...n,user:t});try{return await o()}catch(r){if(!(r instanceof X)||r.code!==Hm)throw r;return await hn(t),o()}}function hn(t){return _c??=b0(t).finally(()=>_c=void 0),_c}async function Sc(t,e,n){let o=n??await pt(t);Kt.value?.answer("closed");let r=await new Promise(i=>{let l=c=>{Kt.value?.answer===l&&(Kt.value=void 0),i(c)};Kt.value={...e,user:t,account:o,answer:l}});if(r==="closed")throw new X(Hm,a("reauthentication-needs-password-or-passkey"));return typeof r=="string"?void 0:r}async function b0(t){let e=await pt(t),n=e.fresh_for_s>0?void 0:await Sc(t,{},e);n&&Wm(n)}var Pc=12,w0="0123456789ABCDEFGHJKMNPQRSTVWXYZ",Xm=52,xc="N0PW-";function Ec(t=!1){let e=crypto.getRandomValues(new Uint8Array(Xm)),n=Cc(Array.from(e,(o,r)=>w0[o&(r===Xm-1?16:31)]).join(""));return t?xc+n.slice(xc.length):Ac(n)?Ec():n}function Ac(t){return t.startsWith(xc)}function Cc(t){return t.toUpperCase().replace(/[\s\p{Dash}\p{Cf}]/gu,"").replace(/[IL]/g,"1").replaceAll("O","0").replace(/.{4}(?=.)/g,"$&-")}async function pi(t,e,n){let o=crypto.getRandomValues(new Uint8Array(Pc)),r=await crypto.subtle.encrypt(Jm(t,o),await zm(e),new TextEncoder().encode(n.join(" ")));return st(Uint8Array.of(...o,...new Uint8Array(r)))}async function $m(t,e,n){let o=Xe(n),r=await zm(e),i=await crypto.subtle.decrypt(Jm(t,o.slice(0,Pc)),r,o.slice(Pc)).catch(()=>{});return i?new TextDecoder().decode(i).split(" "):[]}function Jm(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(`iris recovery wrap ${t}`)}}function zm(t){return crypto.subtle.importKey("raw",Xe(t),"AES-GCM",!1,["encrypt","decrypt"])}var Gm=30*6e4,mi=class{account=w(void 0);state=Y(()=>{let e=this.account.value?.recovery;return e?{...e,refuses_password:e.refuses_password||this.#e.preferences.value.refusesPasswordWrap===!0}:void 0});isOutdated=w(!1);isKeyLost=Y(()=>{let e=this.state.value;return e?.wrapped.length===0&&(e.written===!1||e.written===null&&this.#e.preferences.value.hasUnwrittenKey===!0)});#e;#t=new Map;#n=[];#o;#r=0;#s;constructor(e){this.#e=e}get key(){return this.#f(),this.#o}get proved(){this.#f();let e=({credential:n,wrappingKey:o})=>o!==void 0&&this.takesWrap(n);return[...this.#t.values()].filter(e).map(({credential:n})=>n)}takesWrap(e){let{value:n}=this.account,{value:o}=this.state;if(!n||!o)return!1;if(e!=="")return n.passkeys.includes(e);let{refuses_password:r,allows_password:i,wrapped:l}=o;return n.password&&!r&&(i||l.includes(""))}async refresh(e=!1){let n=await pt(this.#e.user);!e&&n.recovery?.version!==this.state.value?.version&&this.#t.clear(),await this.#i(n)}async take(e){this.#f(),this.#l();let{user:n}=this.#e,o=e.wrap&&e.wrappingKey?await $m(n,e.wrappingKey,e.wrap):[];o.length>0&&(this.#n=o,this.isOutdated.value=!await this.tryKeys(),e.credential===""&&this.#o!==void 0&&o.includes(this.#o)&&await this.rememberRefusal(!1)),await this.refresh(),this.#t.set(e.credential,e)}async tryKeys(){for(let e of new Set([...this.key===void 0?[]:[this.key],...this.#n]))try{return await this.use(e),!0}catch(n){if(!["wrong_recovery_key","no_recovery_key"].includes(et(n)))throw n}return this.#o=void 0,!1}async use(e){this.#e.keys.isOn&&await this.#e.iris.encryption.recover(e),this.#r<=Date.now()&&this.#l(),e!==this.#o&&Ac(e)&&await this.rememberRefusal(!0),this.#o=e}async rememberRefusal(e){e!==(this.#e.preferences.value.refusesPasswordWrap??!1)&&await this.#e.prefer({refusesPasswordWrap:e})}async wrapKey(){let{key:e}=this,n=this.proved.filter(o=>this.isOutdated.value||!this.state.value?.wrapped.includes(o));e===void 0||n.length===0||(await this.store({wraps:await this.#a(n,[e])}),this.isOutdated.value=!1)}async install({isShown:e=!1,endsPassword:n=!1}={}){let o=this.key;n&&await this.rememberRefusal(!0);let r=Ec(this.state.value?.refuses_password),i=this.proved,l=o??this.#n[0];if(i.length>0){let p=await this.#a(i,l===void 0?[r]:[r,l]);await this.store(o===void 0?{wraps:p,written:!1}:{wraps:p})}let c=await this.#e.iris.encryption.installRecoveryKey(r,o);this.#n=[],this.#o=this.state.value?c:void 0,this.isOutdated.value=!1;let d=[...l===void 0&&c===r?[]:await this.#a(i,[c]),...this.removals(i)];if(d.length===0&&this.state.value?.written===e)return c;let f=n&&this.state.value?.allows_password?{refuses_password:!0}:{};return await this.store({wraps:d,written:e,...f}).catch(p=>console.error("iris: the wraps were not tidied",p)),c}async reset(){await this.#e.iris.encryption.resetIdentity(),this.#o=void 0,this.#n=[]}removals(e=[]){return(this.state.value?.wrapped.filter(o=>!e.includes(o))??[]).map(o=>({credential:o,wrap:null}))}async store(e){let{value:n}=this.account;if(!n?.recovery||!(this.#e.session.isAccount||n.password))return;let o={user:this.#e.user,version:n.recovery.version,...e},{recovery:r}=await F("account/recovery",o);await this.#i({...n,recovery:r})}async#i(e){this.account.value=e,e.recovery?.refuses_password&&await this.rememberRefusal(!0);let n=e.recovery?.written??null,{hasUnwrittenKey:o=!1}=this.#e.preferences.value;n!==null&&n===o&&await this.#e.prefer({hasUnwrittenKey:!n})}async#a(e,n){let o=[];for(let r of e){let i=this.#t.get(r)?.wrappingKey;i!==void 0&&o.push({credential:r,wrap:await pi(this.#e.user,i,n)})}return o}#l(){this.#r=Date.now()+Gm,clearTimeout(this.#s),this.#s=setTimeout(()=>this.#d(),Gm)}#f(){Date.now()>=this.#r&&this.#d()}#d(){this.#t.clear(),this.#n=[],this.#o=void 0}};var k0=[-7,-8,-257],_0={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function mt(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function hi(t,e,{link:n,existing:o=[]}){let[r,{user_handle:i}]=await Promise.all([Qm(),F("passkey-handle",{user:t,link:n})]),l={challenge:r,rp:{name:"Iris"},user:{id:Xe(i),name:t,displayName:e},pubKeyCredParams:k0.map(p=>({type:"public-key",alg:p})),excludeCredentials:o.map(Zm),authenticatorSelection:{residentKey:"required",requireResidentKey:!0,userVerification:"required"},extensions:{prf:{}}},{id:c,response:u,prf:d}=await Ym(navigator.credentials.create({publicKey:l})),f={id:c,client_data:st(u.clientDataJSON),attestation_object:st(u.attestationObject)};return{id:c,passkey:f,hasPrf:d?.enabled===!0}}async function gi({id:t,hasPrf:e}){return e?ir([t]).then(({proof:n})=>n,()=>{}):{credential:t,wrappingKey:void 0}}async function ir(t=[]){let e={challenge:await Qm(),allowCredentials:t.map(Zm),userVerification:"required",extensions:_0},{id:n,response:o,prf:r}=await Ym(navigator.credentials.get({publicKey:e})),i={id:n,client_data:st(o.clientDataJSON),authenticator_data:st(o.authenticatorData),signature:st(o.signature)},l=new Uint8Array(r?.results?.first??new ArrayBuffer(0)),c={credential:n,wrappingKey:l.length===32?st(l):void 0};return{handle:st(o.userHandle),passkey:i,proof:c}}async function Vm(t,e){let n=new TextDecoder().decode(Xe(t));return Hn(n)?n:(await F("passkey-user",{user_handle:t,passkey:e})).user}async function Ym(t){let e=await t.catch(()=>null);if(!e)throw new X("no_passkey",a("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:S0(e)}}function S0(t){try{return t.getClientExtensionResults().prf}catch{return}}async function Qm(){return Xe((await F("passkey-challenge",{})).challenge)}function Zm(t){return{type:"public-key",id:Xe(t)}}var Oc;function Qn(){return Oc??=F("organisation",{}).finally(()=>{Oc=void 0}),Oc}function yi(t,e){let n=new Worker(t,{type:"module"});return new Promise((o,r)=>{n.onmessage=({data:i})=>o(i),n.onerror=i=>{i.preventDefault(),r(new X("no_derivation",a("password-browser-could-not-check")))},n.postMessage(e)}).finally(()=>n.terminate())}var P0=12,x0=256,E0=1e10;async function vi(t,e){let n=t.normalize("NFKC"),{length:o}=[...n];if(o<P0||o>x0)return a("password-rules-password-12-256-characters");let{name:r}=await Qn(),i=[...e,r??"",location.hostname,"Iris"].flatMap(A0),l={password:n,words:i};return await yi(new URL("strength.js",import.meta.url),l)<E0?a("password-rules-password-too-easy-guess"):void 0}function A0(t){let e=t.normalize("NFKC").split(/[^\p{L}\p{N}]+/u);return[t,e.join(""),...e].filter(n=>n!=="")}async function bi(t,e,n){let o=await vi(n,[t,e]);if(o!==void 0)throw new X("weak_password",o);let{name_salt:r}=await F("password-salt",{user:t}),i=await th({user:t,typed:n,nameSalt:r,isUnsaltedWanted:r===void 0});return eh(i,r)}async function wi(t,e,n,o){let{salt:r,name_salt:i}=await F("password-salt",{user:t}),l=await th({user:t,typed:e,nameSalt:i,isUnsaltedWanted:!0,oldSalt:n&&!qm(t)?r:void 0}),{oldHashProofs:c}=l,u=m=>(fi(t),m),d={sign_in_secret:l.unsalted?.signInSecret,salted_secret:l.salted?.signInSecret,old_hash_proof:c?.client},{wrap:f,salted:p}=await o(d).then(u,m=>{if(!(m instanceof X)||m.code!=="old_password")throw m;if(!c||m.fields.old_hash_proof!==c.server)throw new X("wrong_password",a("password-user-name-or-password"));return o({password:e})});return{...eh(l,p?i:void 0),wrap:f}}function eh({salted:t,unsalted:e},n){let o=n===void 0?e:t;if(!o)throw new X("no_derivation",a("password-browser-could-not-check"));let{signInSecret:r,wrappingKey:i}=o;return{credential:"",wrappingKey:i,fields:n===void 0?{sign_in_secret:r}:{salted_secret:r,name_salt:n}}}function th(t){return yi(new URL("password.js",import.meta.url),t)}var C0=3e3,O0=30*6e4,ki=class{#e;#t;pending=w("none");isOpening=Y(()=>this.pending.value==="sign_in"||this.pending.value==="reset_without_history"&&this.#e.keys.isReady.value);account=Y(()=>this.#t.account.value);state=Y(()=>this.#t.state.value);wrapped=Y(()=>this.#e.keys.hasRecoveryKey.value&&!this.#t.isOutdated.value?this.state.value?.wrapped??[]:[]);isKeyLost=Y(()=>this.#e.keys.hasRecoveryKey.value&&this.#t.isKeyLost.value);isWritten=Y(()=>this.#e.keys.hasRecoveryKey.value&&!this.isKeyLost.value&&this.state.value?.written!==!1);way=Y(()=>this.wrapped.value.length>0?"sign_in":this.isWritten.value?"written_key":"none");isUnlockOnly=Y(()=>!this.#e.session.isAccount||this.account.value?.only_provider===!0);canChoosePassword=Y(()=>{let e=this.account.value,n=this.state.value;return(this.#e.session.isAccount||(e?.fresh_for_s??0)>0)&&e?.password===!1&&n?.allows_password===!0&&!n.refuses_password});wrappable=Y(()=>{let e=this.#e.preferences.value.plainPasskeys??[];return["",...this.account.value?.passkeys??[]].filter(n=>this.#t.takesWrap(n)&&!e.includes(n))});#n=Promise.resolve();#o=0;#r;#s=!1;constructor(e){this.#e=e,this.#t=new mi(e)}start(){let{keys:e,user:n}=this.#e,o=Um(n,l=>{this.#p(()=>this.#l(l))});o&&(e.isOn&&(this.pending.value="sign_in"),this.#p(()=>this.#l(o)).then(()=>this.pending.value="none"));let r=Y(()=>e.status.value?.status),i=Y(()=>this.#e.state.value.status==="live");se(()=>{if(r.value==="waiting_for_approval"||r.value==="removed")return Ze(()=>this.#h());let l=e.hasRecoveryKey.value;i.value&&(r.value==="ready"||!e.isOn)&&Ze(()=>{this.#p(()=>this.#m(l))})})}refresh(){return this.#u(()=>this.#t.refresh())}async mayHaveLastKeys(){let{keys:e,state:n}=this.#e;return e.isReady.value?n.value.status!=="live"&&n.value.status!=="syncing"?!0:this.refresh().then(()=>this.way.value==="none",()=>!0):!1}async approve(){if(await this.#a({credentials:this.state.value?.wrapped??[],reason:a("recovery-opens-messages-in-browser")}),this.#r)throw new X("not_opened",a("recovery-not-opened-messages-try"))}useWrittenKey(e){return this.#u(async()=>{await this.#t.use(Cc(e)),await this.#t.store({written:!0}).catch(console.error)})}setUp(){return this.#a({credentials:this.wrappable.value,reason:a("recovery-after-signing-in-on")})}async unlock(e){await this.#u(()=>this.#t.refresh().then(()=>this.#t.tryKeys()));let n=this.#e.keys.isOn?this.wrapped.value:this.state.value?.wrapped??[];if(this.#t.key===void 0&&n.length>0){let o=this.account.value,r=o?.provider!==void 0||!this.#e.session.isAccount||(o?.passkeys.length??0)+Number(o?.password)>n.length;await this.#a({credentials:n,skip:r?e:void 0})}return this.#t.key!==void 0}async showKey({typed:e,isReplacing:n,endsPassword:o}){let r=this.#t;e!==void 0?await this.useWrittenKey(e):!await this.unlock()&&this.wrappable.value.length>0&&r.proved.length===0&&await this.setUp();let i=n||r.key===void 0;return i&&await this.#i(o),i&&this.state.value?.wrapped.length&&await hn(this.#e.user),this.#u(async()=>{let{key:l}=r;return l===void 0||n?this.#c({isShown:!0,endsPassword:o}):(await r.store({written:!0}),l)})}async protect(e,n){if(n!==void 0?await this.useWrittenKey(n):await this.unlock(),e===""&&this.state.value?.refuses_password&&(await hn(this.#e.user),await this.#u(()=>this.#t.store({refuses_password:!1}).then(()=>this.#t.rememberRefusal(!1)))),this.#t.proved.includes(e)?await this.#u(()=>this.#d()):await this.#a({credentials:[e]}),!this.state.value?.wrapped.includes(e))throw new X("not_wrapped",a("recovery-signs-in-but-cannot"))}async startOver(){let e=this.#t,n=this.#e.keys.isReady.value;n&&this.wrappable.value.length>0&&e.proved.length===0&&await this.#a({credentials:this.wrappable.value}),this.pending.value=n?"reset":"reset_without_history";try{await this.#u(()=>e.reset()),await this.#p(()=>e.proved.length>0?this.#d():e.store({wraps:e.removals(),written:!1}))}finally{this.pending.value="none"}}async setPassword(e,n){let{user:o}=this.#e,r=await bi(o,P(o),e);n!==void 0&&await this.useWrittenKey(n),this.state.value?.wrapped.includes("")&&!this.#s&&await this.unlock();let{key:i}=this.#t,l=i!==void 0&&this.state.value?.wrapped.includes("")&&this.#t.takesWrap("");await We(o,"account/password",{...r.fields,wrap:l?await pi(o,r.wrappingKey,[i]):void 0}),await this.#p(()=>this.#t.refresh(!0).then(()=>this.#l(r))),n!==void 0&&this.state.value?.written!==!0&&await this.#p(()=>this.#t.store({written:!0}))}async prepareChange(){let e=await this.unlock(a("recovery-i-do-not-any"));return this.#s=!e,await hn(this.#e.user),e}async addPasskey(){let{user:e}=this.#e;await this.prepareChange();let n=await hi(e,P(e),{existing:this.account.value?.passkeys});await We(e,"account/add-passkey",{passkey:n.passkey});let o=await gi(n);await this.#p(()=>o?this.#l(o):this.#t.refresh())}async labelPasskey(e,n){await We(this.#e.user,"account/label-passkey",{id:e,label:n}),await this.refresh()}async removePasskey(e){await We(this.#e.user,"account/remove-passkey",{id:e}),await this.#u(()=>this.#t.refresh(!0).then(()=>this.#d()))}async replaceExposedKey(){await this.#i(!1),this.#t.proved.length===0&&this.wrappable.value.length>0&&await this.setUp().catch(()=>{}),this.#t.proved.length===0||this.#t.key===void 0?this.#e.dialog.value="replaceRecoveryKey":await this.#u(()=>this.#c({}))}async#i(e){for(let n of this.wrapped.value){if(this.#t.proved.includes(n)||e&&n==="")continue;let o=a("recovery-give-password-passkey-once",{kind:n===""?"password":"passkey"});await this.#a({credentials:[n],reason:o,skip:a("not-now")}).catch(()=>{})}}async#a(e){let n=await Sc(this.#e.user,e);n&&await this.#u(()=>this.#l(n))}async#l(e){let{plainPasskeys:n=[]}=this.#e.preferences.value,o=n.filter(l=>l!==e.credential),r=e.wrappingKey===void 0?[...o,e.credential]:o;if(r.length!==n.length&&await this.#e.prefer({plainPasskeys:r}),await this.#t.take(e),await this.#f(e.credential).catch(()=>{}),!this.#e.keys.isOn)return;let i=await this.#y();this.#r=i.status==="ready"?void 0:{proof:e,at:Date.now()},await this.#d(i)}async#f(e){let n=this.account.value;!n?.passkeys.includes(e)||n.passkey_labels?.[e]!==void 0||(await F("account/label-passkey",{user:this.#e.user,id:e,label:a("credentials-passkey-used-in",{browser:wc()})}),await this.#t.refresh())}async#d(e){let n=this.#t;if(!this.#e.keys.isOn||n.proved.length===0)return;let o=e??await this.#y();if(o.status==="ready"){if(o.has_recovery_key&&await n.tryKeys())return n.wrapKey();(!o.has_recovery_key||n.isKeyLost.value)&&await this.#c({},o)}}async#c(e,n){let o=this.#t,r=n??await this.#y(),i="has_recovery_key"in r&&r.has_recovery_key;!await o.tryKeys()&&i&&o.isKeyLost.value&&await o.reset();let l=await o.install(e);return e.isShown||await this.#y(),l}async#m(e){let n=this.#t;await n.refresh(),this.#r&&(this.#r=void 0,await this.#d()),e&&this.state.value?.written===null&&!n.isKeyLost.value&&await n.store({written:!0})}#h(){let e=()=>{this.#o===0&&this.#p(()=>this.#g())},n=setInterval(e,C0);return e(),()=>clearInterval(n)}async#g(){let e=this.state.value?.version;if(await this.#t.refresh(),this.#r&&Date.now()-this.#r.at>O0&&(this.#r=void 0),!this.#r)return;let{proof:n}=this.#r;if(n.fields!==void 0&&this.state.value?.version!==e&&this.state.value?.wrapped.includes("")){let{wrap:o}=await F("reauthenticate",{user:this.#e.user,...n.fields});await this.#l({...n,wrap:o})}else await this.#t.tryKeys()&&(this.#t.isOutdated.value=!1)}async#y(){return await this.#e.iris.encryption.devices(),this.#e.iris.encryption.summary()}#u(e){this.#o+=1;let n=this.#n.then(e).finally(()=>this.#o-=1);return this.#n=n.catch(()=>{}),n}async#p(e){await this.#u(e).catch(n=>console.warn("iris: a step of recovery has failed",n))}};var M0=64,_i=class t{constructor(e,n,o,r,i){this.iris=e;this.session=n;this.profile=o;this.tokens=r;this.keys=new ri(this,i),this.recovery=new ki(this),this.quiet=new di(e),this.#e=new ci(e),this.#t=new ai(o,n.user),this.#n=new ei(this),this.leaving=new si(this,this.#t,this.#n)}iris;session;profile;tokens;state=w({status:"connecting",reason:null,leads:!1,encryption:null});chats=w(new Map);open=w(void 0);panel=w("none");dialog=w("none");tool=w("none");filter=w("");showArchived=w(!1);onlyUnread=w(!1);isListed=w(!1);hasNoStorage=w(!1);isServerBusy=w(!1);caughtUp=w(0);preferences=w({notifications:!1,sendWithEnter:!0});list=Y(()=>{let e=this.onlyUnread.value?{open:this.open.value}:void 0;return Gn(this.chats.value.values(),{filter:this.filter.value,archived:this.showArchived.value,unread:e})});hasArchived=Y(()=>[...this.chats.value.values()].some(e=>e.archived.value));unread=Y(()=>[...this.chats.value.values()].filter(n=>(!n.muted.value||n.isMentioned&&!n.mentionsMuted.value)&&!n.archived.value).reduce((n,o)=>n+(o.isUnread?1:0),0));keys;recovery;leaving;quiet;#e;#t;#n;#o;#r;#s;unreadLine=w(0);static async start(e,n,o){let{user:r,device:i}=e,l=`${location.protocol==="https:"?"wss:":"ws:"}//${location.host}/ws`,c=new Hs(e,n);e.isAccount||xd({user:r,device:i,token:()=>c.get()}),Rp(r,await n.names(r),e.isAccount===!0);let[u,d,f]=await Promise.all([n.preferences(r),n.marks(r),n.drafts(r)]),p=await sn.connect({url:l,user:r,device:i,token:()=>c.get(),...T0(u,o),waitForOldClients:!0,fetchHistory:!0,invitationKey:await n.invitationKey(r),wasm:new URL("iris_client_web_bg.wasm",import.meta.url),ticker:new URL("ticker.js",import.meta.url)}).catch(h=>{throw h instanceof M&&h.code==="unsupported"?new cn(h.message):h});p.replaceFormerDevices().catch(h=>console.error("iris: a former device was not replaced",h));let m=new t(p,e,n,c,o?.isFirstSignIn?void 0:o?.key);return n.listen(h=>m.#f(h)),m.preferences.value=u,m.recovery.start(),m.#i(d,f),await m.#a(),Im(m),m.#n.recall().catch(h=>m.#p(h)),Tm({user:r,read:()=>pc(m),show:h=>mc(m,h)}),m}get user(){return this.session.user}can(e){return this.iris.can(e)}#i(e,n){for(let[o,{read:r,delivered:i,readByOthers:l,mentionedAt:c=0}]of e){let u=this.chatOf(o);u.read.value=r,u.marks(i,l),u.mention(c)}for(let[o,r]of n)this.chatOf(o).draft.value=r}async#a(){let{iris:e}=this;e.on("state",o=>this.#c(o));let n=new Gs(this);e.on("message",o=>n.take(o)),e.on("member",o=>n.take(o));for(let o of["notice","webhook_added","webhook_removed"])e.onNotice(o,r=>n.take(r));e.onNotice("timeline_changed",o=>this.#e.update(this.chatAt(o))),e.onNotice("timeline_stale",()=>{for(let o of this.chats.value.values())this.#e.update(o)}),e.onNotice("fetching",o=>{let r=this.chatAt(o);r.unfetched.value=o.left,o.left===0&&r.unread>0&&Yn(e,r).catch(()=>{})}),e.on("settings",()=>this.quiet.read()),e.on("receipt",({conversation:o,delivered:r,read:i})=>this.#y(o,r,i)),e.on("group_receipt",({group:o,everybody:r})=>this.#y(o,r.delivered,r.read)),e.on("conversation",({conversation:o,read:r,unread:i,...l})=>{let c=this.#g(o);!c&&(l.blocked||Dt.value.size>0)&&this.#m(),c&&(c.readOnServer(r,i),c.flag(l),c.unread===0&&Jo(this.user,c),this.remember(c))}),e.on("gap",()=>{this.refresh()}),e.on("restored",()=>{n.forget(),this.#d()}),e.on("presence",({user:o,online:r,last_seen:i})=>{let l=this.chats.value.get(ct(o));l&&(l.online.value=r,l.lastSeen.value=i)}),e.on("typing",({conversation:o,user:r,on:i})=>{let l=this.#g(o);if(!l||r===this.user)return;let c=new Set(l.typing.value);i?c.add(r):c.delete(r),l.typing.value=c}),this.isServerBusy.value=e.load.busy,e.onNotice("load",({busy:o})=>{this.isServerBusy.value=o}),Mm(this),await Rm(this),this.#c(e.state),this.#l().catch(o=>this.#p(o))}async#l(){let e=await this.iris.chats();this.isListed.value||fe(()=>{for(let n of e)this.chatAt(n).recall(n);this.isListed.value=e.length>0})}#f(e){if(e.user===this.user)switch(e.kind){case"draft":this.#t.heard(this.chatOf(e.chat),e.text);break;case"draftPart":this.#n.heard(this.chatOf(e.chat),e.name,e.part);break;case"preferences":this.preferences.value=e.preferences;break;case"encryption":location.reload();break;case"signedIn":{let{status:n,reason:o}=this.state.value;(n==="stopped"||o?.code==="token_expired"||this.session.isAccount||e.device!==this.session.device)&&location.reload();break}case"signedOut":this.leaving.signedOutElsewhere();break}}#d(){this.#t.forgetMarks(),fe(()=>{this.unreadLine.value=0;for(let e of this.chats.value.values())e.startOver()}),I(a("chat-restored")),this.refresh()}#c(e){let n=this.state.value;this.state.value=e,this.keys.take(e,n)&&this.refresh(),e.reason?.code==="token_expired"&&this.tokens.forget(),e.status==="stopped"&&e.reason?.code==="database_failed"&&(this.hasNoStorage.value=!0),e.status==="live"&&n.status!=="live"&&(this.hasNoStorage.value=!1),e.status!=="live"&&e.status!=="syncing"&&(this.#o=void 0,fe(()=>this.chats.value.forEach(o=>o.lose()))),e.status==="syncing"&&n.status!=="syncing"&&(this.caughtUp.value=0,this.refresh()),n.status==="connecting"&&n.reason&&e.status!=="connecting"&&an(),e.status!==n.status&&(e.status==="syncing"||e.status==="live")&&(this.#m(),this.quiet.read()),e.status==="live"&&n.status!=="live"&&(this.refresh().then(()=>this.watch()),n.status==="connecting"&&n.reason&&me(a("chat-connected-again")))}#m(){om(this.iris).catch(e=>this.#p(e))}refresh(){let e=this.#r;return e===void 0?(this.#r=this.#h().finally(()=>{this.#r=void 0}),this.#r):(this.#s??=e.then(()=>(this.#s=void 0,this.refresh())),this.#s)}async#h(){for(let e of this.chats.value.values())e.newerFlags.clear();try{let e=await this.iris.conversations();fe(()=>{for(let n of e){let o=this.chatAt(n);o.take(n),((o.newest.value?.upTo??-1)<n.seq||o.isMentioned)&&this.#e.update(o)}this.isListed.value=!0})}catch(e){this.#p(e)}}chatWith(e){return this.chatOf(ct(e))}chatIn(e){return this.chatOf(dc(e))}chatAt(e){return"with"in e?this.chatWith(e.with):this.chatIn(e.group)}chatOf(e){let n=this.chats.value.get(e);if(n)return n;let o=e.slice(2),r=e.startsWith("u:")?new tr(o,void 0,o===this.user):new tr(void 0,o);return this.chats.value=new Map(this.chats.value).set(e,r),r}#g(e){return[...this.chats.value.values()].find(n=>n.conversation===e)}#y(e,n,o){let r=this.#g(e);r?.marks(n,o)&&this.remember(r)}remember(e){this.#t.marks(e)}async watch(){let e=this.list.value.flatMap(i=>i.user===void 0||i.blocked.value?[]:i.user),n=this.open.value?.user,o=[...new Set([...n===void 0?[]:[n],...e])].slice(0,M0),r=o.join(" ");r===this.#o||this.state.value.status!=="live"||(this.#o=r,await this.iris.presence.watch(o).catch(()=>{this.#o=void 0}))}watchAnew(){this.#o=void 0,this.watch()}openChat(e){e!==this.open.value&&(fe(()=>{this.panel.value="none",this.tool.value="none",this.unreadLine.value=e&&e.unread>0?e.read.value+1:0,e&&e.lastSeq.value===0&&(e.openedAt||=this.#u()+1),this.open.value?.timeline.close(),this.open.value&&(this.open.value.unfolded.value=new Set),e&&(e.viewed.value=void 0),e?.timeline.open(this.iris,e.with,this.unreadLine.value),this.open.value=e}),e&&(vc(this.iris,e),this.watch()))}#u(){return Math.max(0,...[...this.chats.value.values()].map(({activeAt:e})=>e).filter(Number.isFinite))}async send(e,n){this.#t.clear(e);let o=e.takeReply();try{await this.iris.send({...e.target,text:n,...o&&{reply_to:o}}),this.toEnd(e),this.#t.draft(e,e.draft.value)}catch(r){let i=e.draft.value;this.setDraft(e,i===""?n:`${n}
${i}`),e.replyTo.value??=o,this.#p(r)}}toEnd(e){e===this.open.value&&(this.unreadLine.value=0),e.timeline.go({to:"end"})}async resend(e){await this.iris.resend(e).catch(n=>this.#p(n))}async discard(e){await this.iris.discard(e).catch(n=>this.#p(n))}async readUpTo(e,n){e.readUpTo(n)&&(this.remember(e),e.unread===0&&Jo(this.user,e),e.conversation!==void 0&&await this.iris.read(e.target,n).catch(()=>{}))}setDraft(e,n){this.#t.draft(e,n)}async prefer(e){this.preferences.value={...this.preferences.value,...e},await this.run(()=>this.profile.prefer(this.user,this.preferences.value))}async turnOnEncryption(){let e={...this.preferences.value,encrypts:!0};await this.run(()=>this.profile.chooseEncryption(this.user,e))&&(history.replaceState(null,""),location.reload())}async run(e,n=""){try{return await e(),n&&I(n),!0}catch(o){return this.#p(o),!1}}closeTop(){mc(this,pc(this).slice(0,-1))}#p(e){e instanceof M&&(e.code==="closed"||this.state.value.status==="stopped")||(e instanceof M&&e.code==="database_failed"?this.hasNoStorage.value=!0:I(ne(e)))}};function T0({encrypts:t},e){return t===!1?{encryption:!1}:e?.isFirstSignIn?{encryption:{recoveryKey:e.key}}:t?{encryption:{}}:{}}var nh="#code=";function oh({user:t,code:e}){return`${Cn()}/${nh}${encodeURIComponent(t)}:${e}`}function Mc(){return location.hash.startsWith(nh)}function rh(){if(Mc()){let[t,e]=(new URLSearchParams(location.hash.slice(1)).get("code")??"").split(":");history.replaceState(t&&e?{scanned:{user:t,code:e}}:null,"",location.pathname+location.search)}return history.state?.scanned}function Tc(){history.replaceState(null,"")}async function Si(t,{user:e,code:n}){let o=await t.session(e),i=o?.isAccount&&await I0(o)?o.device:(await F("sign-in/code",{user:e,device:Nt(),code:n})).device;return ze(e),t.signInToAccount(e,i)}async function sh(t,{user:e,code:n}){try{return await Si(t,{user:e,code:n})}catch(o){if(!ih(o,["invalid_code"])||e===e.toLowerCase())throw o;return Si(t,{user:e.toLowerCase(),code:n})}}async function I0({user:t,device:e}){try{return(await F("token",{user:t,device:e})).device===e}catch(n){if(ih(n,["no_session","device_revoked"]))return!1;throw n}}function ih(t,e){return t instanceof X&&e.includes(t.code)}var R0=5*6e4;function ah(){let t=Date.now();se(()=>{Math.abs(at()-t)<R0||!Ot.value||(t=Date.now(),Np(),an())})}var lh="#sign-on&",ch="iris-reauthenticated",Ic="iris.disowned",uh="iris.issuer";async function dh({issuer:t},e){sessionStorage.setItem(uh,t),sessionStorage.removeItem(Ic),location.assign((await F("provider/sign-in",{issuer:t,link:e})).url)}async function Rc(t){sessionStorage.setItem(Ic,t),location.assign((await F("provider/sign-in",{issuer:sessionStorage.getItem(uh)})).url)}async function fh(t,{issuer:e}){location.assign((await We(t,"provider/connect",{issuer:e})).url)}async function ph(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new X("no_window",a("provider-allow-window"));try{e.location.replace((await F("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function mh(t,e){let n=new BroadcastChannel(ch);return n.onmessage=({data:o})=>{o===t&&e()},()=>n.close()}function hh(){if(!location.hash.startsWith(lh))return;let t=Object.fromEntries(new URLSearchParams(location.hash.slice(lh.length)));return history.replaceState(null,"",location.pathname+location.search),t}async function gh(t,e){let o=(await Promise.all((await t.users()).map(d=>t.session(d)))).filter(d=>d?.isAccount===!0),r=Object.fromEntries(o.map(({user:d,device:f})=>[d,f])),i=sessionStorage.getItem(Ic),l={asks_for_invitation:i!=="account",has_no_invitation:i==="invitation",is_new_person:i==="account"},c=await F("provider/finish",{state:"",...e,device:Nt(),devices:r,...l});if(c.done==="reauthenticated")return new BroadcastChannel(ch).postMessage(c.user),{done:c.done};ze(c.user);let u=o.find(({user:d})=>d===c.user);if(c.done==="signed_in")return u&&u.device!==c.device&&await t.signOut(u),{done:c.done,session:await t.signInToAccount(c.user,c.device)};if(!u)throw new X("no_session",a("account-session-has-ended"));return{done:c.done,session:u}}var eo=w("unknown"),ar=w(void 0),Nc=Promise.resolve();function yh(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("open"),t.get("as")];e===null||n===null||(history.replaceState(null,"",location.pathname+location.search),ze(n),ar.value=e)}function vh(t){se(()=>{if(ar.value===void 0||!t.isListed.value)return;let n=[...t.chats.value.values()].find(({conversation:o})=>o===ar.value);n&&(ar.value=void 0,queueMicrotask(()=>t.openChat(n)))});let e=!1;t.state.subscribe(({status:n})=>{let o=n==="live"&&!e&&["unknown","noAnswer","on"].includes(eo.peek());e=n==="live",o&&(t.preferences.peek().notifications||t.preferences.peek().wasAsked)&&Zn(t)}),"serviceWorker"in navigator&&(Hp(t),qn().catch(()=>{}),navigator.serviceWorker.addEventListener("message",({data:n,ports:o})=>{n.kind==="who"?o[0]?.postMessage(t.user):n.user===t.user?ar.value=n.conversation:N0(n)}))}async function Dc(t,e){let n=e&&await Kp()==="granted";await t.prefer({notifications:n,wasAsked:!0}),await Zn(t)}async function bh(t,e){await t.prefer({hideNames:e==="nothing",hideText:e!=="text"}),await Zn(t)}function wh(t){eo.peek()==="on"&&Zn(t)}async function kh(t){await Zn(t);let{devices:e}=await F("notifications/test",{user:t.user});return e.some(({device:n,result:o})=>n===t.session.device&&o==="gone")&&await Zn(t),e}function Zn(t){let e=async()=>{let{notifications:n,hideNames:o=!1}=t.preferences.peek();return!n||$e()!=="granted"?F("notifications/unsubscribe",{user:t.user}).then(()=>"off"):(t.preferences.peek().language!==Ee()&&await t.prefer({language:Ee()}),await Pp(await qn(),t.user,o)?"on":"notOnServer")};return Nc=Nc.then(async()=>{eo.value=await e().catch(n=>n instanceof X?"noAnswer":"notInBrowser")}),Nc}function N0(t){history.replaceState(null,"",Sp(t)),location.reload()}var Pi=w(void 0);function _h(t,e){let n=`iris.password-judged:${t}`;if(rt(r=>r.getItem(n))==="true")return;let o=r=>{rt(i=>i.setItem(n,"true")),r!==void 0&&(Pi.value=t)};vi(e,[t]).then(o,()=>{})}async function Sh(t,e,n){let o,r=await wi(e,n,!0,async i=>{let l={};return o=await Vo(t,e,"password",i,l),l});return sr(o.user,r),_h(o.user,n),o}async function Lc(t,e){let{handle:n,passkey:o,proof:r}=await ir(),i=await Vm(n,o).catch(c=>{if(e==="")throw c;return e}),l=await Vo(t,i,"passkey",{passkey:o},r);return sr(l.user,r),l}async function Ph(t,e,n,o,r){let i=await bi(e,n,r),l=await Vo(t,e,"link",{link:o,...i.fields});return sr(l.user,i),l}async function xh(t,e,n,o){let r=await hi(e,n,{link:o}),i=await Vo(t,e,"link",{link:o,passkey:r.passkey}),l=await gi(r);return l&&sr(i.user,l),i}var xi=new Intl.DateTimeFormat(ae(),{hour:"numeric",minute:"2-digit"}),Fc=new Intl.DateTimeFormat(ae(),{weekday:"long"}),Eh=new Intl.DateTimeFormat(ae(),{weekday:"short"}),Ah=new Intl.DateTimeFormat(ae(),{day:"numeric",month:"short"}),Ch=new Intl.DateTimeFormat(ae(),{day:"numeric",month:"short",year:"numeric"}),D0=new Intl.DateTimeFormat(ae(),{weekday:"long",day:"numeric",month:"long"}),L0=new Intl.DateTimeFormat(ae(),{dateStyle:"full",timeStyle:"short"}),F0=24*36e5;function gn(t){return new Date(t).setHours(0,0,0,0)}function Ei(t){return Math.round((gn(at())-gn(t))/F0)}function to(t){return xi.format(t)}function Ae(t){let e=Ei(t);return e<=0?xi.format(t):e===1?a("format-yesterday"):e<7?Fc.format(t):e<300?Ah.format(t):Ch.format(t)}function Oh(t){let e=Ei(t);return e<=0?a("format-today"):e===1?a("format-yesterday"):e<7?Fc.format(t):e<300?D0.format(t):Ch.format(t)}function jc(t){let e=-Ei(t);return e<=0?xi.format(t):`${(e<7?Eh:Ah).format(t)}, ${xi.format(t)}`}function Ai(t,e){return(e==="short"?Eh:Fc).format(new Date(2024,0,1+t))}function he(t){return L0.format(t)}function Mh(t){let e=Math.floor((at()-t)/6e4);return e<1?a("format-last-seen-just-now"):e<60?a("format-last-seen-min-ago",{minutes:e}):a("format-last-seen",{when:Ei(t)===0?a("format-at",{time:to(t)}):Ae(t)})}function Th(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(r=>r!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(r=>[...r??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function yn(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var j0=Symbol.for("pv"),B0=0;function s(t,e,n,o,r,i){e||(e={});var l,c,u=e;if("ref"in u&&typeof t!="function")for(c in u={},e)c=="ref"?l=e[c]:u[c]=e[c];var d={type:t,props:u,key:n,ref:l,__k:null,__:null,__b:0,__e:null,__c:null,constructor:j0,__v:--B0,__i:-1,__u:0};return(r||i)&&(d.__source=r,d.__self=i),Q.vnode&&Q.vnode(d),d}var U0={attach:s("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:s("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),poll:s("path",{d:"M5 20v-8m7 8V4m7 16V9"}),picture:s("path",{d:"M5 4h14a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1H5a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1Zm-1 12 4.500-4.500L17 20m-3.500-3.500L16 14l4 4M15 9h.01"}),bubble:s("path",{d:"M20 12a8 8 0 0 1-11.700 7.100L4 20l.9-4.300A8 8 0 1 1 20 12Z"}),microphone:s("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:s("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:s("path",{d:"M9 6v12m6-12v12"}),globe:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM3 12h18M12 3c2.4 2.5 3.6 5.5 3.6 9s-1.2 6.5-3.6 9c-2.4-2.5-3.6-5.5-3.6-9S9.6 5.5 12 3Z"}),search:s("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:s("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:s("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:s("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:s("path",{d:"M18 6 6 18M6 6l12 12"}),down:s("path",{d:"m6 9 6 6 6-6"}),info:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:s("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:s("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:s("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:s("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),note:s("path",{d:"M7 4h10v16l-5-3.500L7 20z"}),unread:s("path",{d:"M20 12a8 8 0 0 1-11.700 7.100L4 20l.9-4.300A8 8 0 0 1 12 4M18.500 3a2.500 2.500 0 1 0 0 5 2.500 2.500 0 0 0 0-5z"}),at:s("path",{d:"M15.500 12a3.500 3.500 0 1 1-7 0 3.500 3.500 0 0 1 7 0v1.500a2.500 2.500 0 0 0 5 0V12a8.500 8.500 0 1 0-3.400 6.800"}),mute:s("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:s("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:s("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:s("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:s("path",{d:"M12 5v14M5 12h14"}),minus:s("path",{d:"M5 12h14"}),check:s("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:s("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:s("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:s("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:s("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:s("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:s("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:s("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:s("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:s("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:s("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:s("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:s("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:s("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:s("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:s("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:s("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:s("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function S({name:t,size:e=20}){return s("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:U0[t]})}function xe({size:t=28}){return s("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[s("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),s("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),s("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),s("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function qt({state:t}){return s("span",{class:`ticks ticks-${t}`,role:"img","aria-label":a(`ticks-${t}`),children:s("svg",{width:"17",height:"12",viewBox:"0 0 17 12","aria-hidden":"true",focusable:"false",children:[t==="waiting"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.500V6l1.700 1"}),t==="queued"&&s("path",{d:"M5.500 1.500h6L5.500 10.500h6Z"}),(t==="sent"||t==="undelivered")&&s("path",{d:"m3.500 6.500 3 3 6-7"}),t==="failed"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.700v3M8.500 8.500v.01"}),(t==="delivered"||t==="read")&&s("path",{d:"m1 6.500 3 3 6-7M7.300 9.300l.2.2 6-7"})]})})}var W0=5e3;function Ht(){let t=Js.value;return A(()=>{if(!t)return;let e=setTimeout(()=>Js.value=void 0,W0);return()=>clearTimeout(e)},[t]),s(x,{children:[s("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":a("voice-news"),children:Xn.value.map(({number:e,text:n})=>s("p",{children:n},e))}),s("div",{role:"status",children:t&&s("div",{class:"toast",children:t.text},t.number)})]})}function te({name:t,of:e,size:n="m",group:o=!1,online:r=!1}){let i=e&&!("user"in e&&Ne(e.user))?qo(e):void 0,[l,c]=g();return s("span",{class:`avatar avatar-${n} colour-${yn(t)}${o?" avatar-group":""}`,"data-initials":Th(t),"aria-hidden":"true",children:[i!==void 0&&i!==l&&s("img",{src:i,alt:"",onError:()=>c(i)}),r&&s("span",{class:"avatar-online"})]})}function no({chat:t,size:e="m"}){return t.isNotes?s(Bc,{size:e}):s(te,{name:t.name.value,of:t.owner,size:e,group:t.isGroup,online:t.online.value})}function Bc({size:t="m"}){return s("span",{class:`avatar avatar-${t} avatar-icon`,children:s(S,{name:"note",size:{s:18,m:22,xl:40}[t]})})}function $({icon:t,label:e,onClick:n,class:o="",pressed:r,disabled:i=!1}){return s("button",{type:"button",class:`icon-button ${o}`,title:e,"aria-label":e,"aria-pressed":r,disabled:i,onClick:n,children:s(S,{name:t})})}function De(t){let e=H(null);return A(()=>e.current?.showModal(),[]),s("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[s("div",{class:"dialog-body",children:[s("header",{class:"dialog-head",children:[s("h2",{children:t.title}),s($,{icon:"close",label:a("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),s(Ht,{})]})}function bt(t){let e=H(null);return A(()=>e.current?.focus(),[]),s("aside",{ref:e,class:"panel",tabIndex:-1,"aria-label":t.title,onKeyDown:n=>{n.key!=="Escape"||e.current?.querySelector("dialog[open]")||(n.stopPropagation(),t.close())},children:[s("header",{class:"bar",children:[s($,{icon:"close",label:a("parts-close"),onClick:t.close}),s("h2",{children:t.title})]}),s("div",{class:"panel-body",children:t.children})]})}function Z(t){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:t.label}),t.hint&&s("small",{children:t.hint})]}),s("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var Uc="";function de(t,e){let n=Object.entries(e).map(([r,i])=>[r,typeof i=="number"?i:Uc+r+Uc]);return a(t,Object.fromEntries(n)).split(Uc).map((r,i)=>i%2===0?r:e[r])}function L(){let[t,e]=g(!1),[n,o]=g("");return{isBusy:t,problem:n,attempt:i=>{t||(e(!0),o(""),i().catch(l=>o(At(l))).finally(()=>e(!1)))}}}function z({attempts:t,submit:e,class:n="form",children:o}){return s("form",{class:n,"aria-busy":t.isBusy,onSubmit:r=>{r.preventDefault();let i=new FormData(r.currentTarget);t.attempt(()=>e(l=>String(i.get(l)??"")))},children:[o,s(ue,{text:t.problem})]})}function ue({text:t}){return s("p",{class:"hint is-wrong",role:"alert",children:t})}function G(t){let[e]=g(document.activeElement);return A(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&K0(e)),[]),s(De,{...t})}function wt({attempts:t,close:e}){return s("button",{type:"button",class:"button button-quiet",disabled:t.isBusy,onClick:e,children:a("cancel")})}function ke({title:t,text:e,verb:n,isHarmless:o,word:r,work:i,close:l}){let c=L();return s(G,{title:t,close:l,children:s(z,{attempts:c,submit:()=>i().then(l),children:[s("p",{children:e}),r!==void 0&&s("label",{children:[s("span",{children:de("forms-type-to-confirm",{word:s("strong",{children:r})})}),s("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:r.replace(/[.+]/g,"\\$&")})]}),s("div",{class:"dialog-buttons",children:[s(wt,{attempts:c,close:l}),s("button",{type:"submit",class:o?"button":"button button-danger",children:n})]})]})})}function K0(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var Ih=["may_be_invited","not_connected","name_taken","no_user_name"];function Rh({code:t}){let e=L(),n=async o=>{if(!zp(o))throw new X("no_link",a("provider-not-an-invitation"))};return s(z,{class:"screen-form",attempts:e,submit:o=>n(o("link")),children:[s("label",{children:[a("provider-your-invitation-link"),s("input",{class:"field",name:"link",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:a("provider-open-invitation")}),t==="may_be_invited"&&s("button",{type:"button",class:"button button-quiet",onClick:()=>e.attempt(()=>Rc("invitation")),children:a("provider-have-no-invitation")}),t==="name_taken"&&s("button",{type:"button",class:"button button-quiet",onClick:()=>e.attempt(()=>Rc("account")),children:a("provider-new-here")})]})}function oo(){let[t,e]=g({name:null});return A(()=>{Qn().then(e,()=>{})},[]),t}function Wc({organisation:t,link:e}){let{attempt:n,problem:o,isBusy:r}=L();return t.providers?s("div",{class:"screen-form providers","aria-busy":r,children:[t.providers.map(i=>s("button",{type:"button",class:"button",onClick:()=>n(()=>dh(i,e)),children:a("provider-sign-in-with",{provider:i.name})},i.issuer)),s(ue,{text:o})]}):null}function Nh({user:t,account:e}){let{providers:n=[]}=oo(),{attempt:o,problem:r}=L();return e.provider?s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:e.provider.name}),s("small",{children:a("provider-you-sign-in-there")})]}),s(S,{name:"check"})]}):s(x,{children:[n.map(i=>s("button",{type:"button",class:"row-button",onClick:()=>o(()=>fh(t,i)),children:[s(S,{name:"plus"})," ",a("provider-connect",{provider:i.name})]},i.issuer)),n.length>0&&s(ue,{text:r})]})}function q0(t){return t==="may_be_invited"?a("provider-were-you-invited"):t==="name_taken"?a("provider-were-you-here"):a("provider-has-not-worked")}function Dh({answer:t,profile:e,signedIn:n}){let[o,r]=g();A(()=>{(async()=>{let c=await gh(e,t);if(c.done==="reauthenticated"){r({title:a("provider-confirmed"),text:a("provider-close-window")}),window.close();return}await n(c.session),c.done==="connected"&&I(a("provider-is-connected"))})().catch(c=>{let u=c instanceof X?c.code:"";if(c instanceof X&&u==="visit_again"){location.replace(String(c.fields.url));return}r({title:q0(u),text:At(c),code:u})})},[t,e,n]);let i=Ih.includes(o?.code??"");return s("main",{class:"screen","aria-label":a("credentials-signing-in"),"aria-live":"assertive","aria-busy":!o,children:[s(xe,{size:64}),o&&s(x,{children:[s("h1",{children:o.title}),s("p",{children:o.text}),i&&s(Rh,{code:o.code}),s("a",{class:i?"link":"button",href:"/",children:a("provider-back-to-iris")})]})]})}function Kc(t){let e=oo(),[n,o]=g(!1),r=e.only_provider===!0&&!n;return s(x,{children:[s(Wc,{organisation:e}),r?s("button",{type:"button",class:"link other-way",onClick:()=>o(!0),children:a("provider-sign-in-as-owner")}):s(x,{children:[e.providers&&s("p",{class:"hint or",children:a("provider-or")}),s(H0,{...t})]})]})}function H0({profile:t,signedIn:e,user:n=""}){let o=L(),r=H(null),i=()=>Lc(t,r.current?.value.trim()??"").then(e);return s(z,{class:"screen-form",attempts:o,submit:l=>Sh(t,l("user").trim(),l("password")).then(e),children:[mt()&&s("button",{type:"button",class:"button",onClick:()=>o.attempt(i),children:a("account-sign-in-with-passkey")}),s("label",{children:[a("user-name"),s("input",{ref:r,class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[a("account-password"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"current-password"})]}),s("button",{type:"submit",class:"button",children:a("account-sign-in-with-password")})]})}function Lh({link:t,profile:e,signedIn:n}){let[o,r]=g(),[i,l]=g(Gp),c=f=>{let p=f instanceof X?f:new X("database_failed",At(f));p.code==="invalid_link"&&Zl(),r(p)},u=()=>{Vp(e,t).then(r,c)};A(u,[t]);let d=(...f)=>(Zl(),n(...f));return s("main",{class:"screen","aria-label":a("account-welcome"),"aria-busy":!o,children:[s(xe,{size:64}),o instanceof X?s($0,{error:o,again:u}):o&&(i?s(X0,{goOn:()=>l(!1)}):s(z0,{link:t,owner:o,profile:e,signedIn:d}))]})}function X0({goOn:t}){return s(x,{children:[s("h1",{children:a("account-end-link-missing")}),s("p",{children:a("account-copy-whole-link-from")}),s("button",{type:"button",class:"button button-quiet",onClick:t,children:a("account-go-on-without-it")})]})}function $0({error:t,again:e}){let n=t.code==="invalid_link";return s(x,{children:[s("h1",{children:n?a("account-link-does-not-work"):a("account-link-cannot-be-checked")}),s("p",{children:n?a("account-link-works-once-not"):t.message}),s("button",{type:"button",class:"button",onClick:n?()=>location.reload():e,children:n?a("account-go-on"):a("try-again")})]})}function J0({owner:t,profile:e,signedIn:n}){let{attempt:o,problem:r}=L(),i=t.ways_back??[];return s(x,{children:[s("p",{children:de("account-if-still-device-on",{warning:s("strong",{children:a("account-link-does-not-bring")}),key:i.includes("written_key")&&a("account-recovery-key-brings-them")})}),i.includes("passkey")&&mt()&&s(x,{children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>o(()=>Lc(e,t.user).then(n)),children:a("account-i-still-my-passkey")}),s(ue,{text:r})]})]})}function z0({link:t,owner:e,profile:n,signedIn:o}){let{name:r,recovery:i}=e,l=oo();return s(x,{children:[s("h1",{children:i?a("account-welcome-back",{name:r}):a("account-welcome-name",{name:r})}),s("p",{children:i?a("account-choose-how-sign-in"):a("account-choose-how-sign-in-then",{where:l.name===null?"":a("account-to",{organisation:l.name})})}),i&&s(J0,{owner:e,profile:n,signedIn:o}),s(Wc,{organisation:l,link:t}),!e.only_provider&&l.providers&&s("p",{class:"hint or",children:a("provider-or")}),!e.only_provider&&s(G0,{link:t,owner:e,profile:n,signedIn:o})]})}function G0({link:t,owner:{user:e,name:n},profile:o,signedIn:r}){let i=L();return s(z,{class:"screen-form",attempts:i,submit:l=>Ph(o,e,n,t,l("password")).then(r),children:[mt()&&s(x,{children:[s("button",{type:"button",class:"button",onClick:()=>i.attempt(()=>xh(o,e,n,t).then(r)),children:a("account-use-passkey")}),s("p",{class:"hint",children:a("account-fingerprint-face-or-screen")})]}),s("label",{children:[a("account-your-user-name"),s("input",{class:"field",name:"user",readOnly:!0,autocomplete:"username",value:e})]}),s("label",{children:[a("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"new-password"})]}),s("button",{type:"submit",class:"button",children:a("use-this-password")})]})}var Fh="/console.html",lr=w(!1);function Ci({app:t}){let e=["syncing","live"].includes(t.state.value.status);return A(()=>{!e||!t.session.isAccount||pt(t.user).then(({role:n})=>lr.value=n!=="standard",()=>{})},[e]),lr.value?s("a",{class:"archive-link",href:Fh,children:[s(S,{name:"shield",size:18})," ",a("console")]}):null}function jh(){return lr.value?s("a",{class:"button",href:`${Fh}#invite`,children:[s(S,{name:"people",size:18})," ",a("invite-people")]}):null}function Bh({app:t}){if(Ke.value===void 0)return null;let e=()=>{t.dialog.value="addDevice"};return s("section",{class:"banner offer","aria-label":a("moved-new-address"),children:[s("p",{children:a("moved-iris-moved-address-will",{address:Ke.value,advice:t.session.isAccount?a("moved-take-your-messages-along"):a("moved-open-new-sign-in")})}),t.session.isAccount&&s("button",{type:"button",class:"button",onClick:e,children:a("moved-move-to-new-address")})]})}function Uh(){return Ke.value===void 0?s(Oi,{children:a("moved-if-passkey-does-not")}):s("p",{class:"moved",children:de("moved-iris-has-moved-to",{address:s("a",{href:Cn(),children:Ke.value})})})}function Oi({children:t}){if(ja.value.length===0)return null;let e=ja.value.map((n,o)=>s(x,{children:[o>0&&a("or"),s("a",{href:`https://${n}`,target:"_blank",rel:"noreferrer",children:n})]},n));return s("p",{class:"moved",children:de("moved-iris-new-address-open",{condition:t,addresses:e})})}function Wh({app:t}){let{recovery:e}=t,n=e.account.value,[o,r]=g(),[i,l]=g(),{problem:c,attempt:u}=L();A(()=>u(()=>e.refresh()),[]);let d=async f=>r({id:f,canReplaceKey:await Kh(t)});return s("section",{"aria-label":a("credentials-signing-in"),children:[s("h3",{children:a("credentials-signing-in")}),n&&s(Nh,{user:t.user,account:n}),n?.only_provider&&s("p",{class:"hint",children:a("credentials-only-open-messages")}),n?.passkeys.map((f,p)=>s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("credentials-passkey",{number:p+1})}),s("small",{children:V(n.passkey_labels?.[f]??f.slice(0,8))})]}),s($,{icon:"compose",label:a("credentials-label-passkey",{number:p+1}),onClick:()=>l(f)}),s($,{icon:"trash",label:a("credentials-remove-passkey",{number:p+1}),onClick:()=>u(()=>d(f))})]},f)),n&&mt()&&s("button",{type:"button",class:"row-button",onClick:()=>u(()=>e.addPasskey().then(()=>I(a("credentials-passkey-is-added")))),children:[s(S,{name:"plus"})," ",a("credentials-add-passkey")]}),s(Hc,{app:t}),s(ue,{text:c}),i!==void 0&&s(V0,{app:t,id:i,close:()=>l(void 0)}),o&&s(Y0,{app:t,...o,close:()=>r(void 0)})]})}async function Kh({recovery:t,keys:e}){return await t.prepareChange()&&e.isOn&&t.wrapped.value.length>0}function qc({recovery:t}){let e=t.account.value?.password===!0;return t.isUnlockOnly.value?e?a("credentials-change-recovery-password"):a("credentials-choose-recovery-password"):e?a("credentials-change-password"):a("choose-password")}function Hc({app:t}){let{recovery:e}=t,n=e.account.value,[o,r]=g(),{problem:i,attempt:l}=L(),c=n?.password===!0&&(t.session.isAccount||n.fresh_for_s>0);if(!n||e.isUnlockOnly.value&&!c&&!e.canChoosePassword.value)return null;let u=async()=>r({canReplaceKey:await Kh(t)&&n.password});return s(x,{children:[s("button",{type:"button",class:"row-button",onClick:()=>l(u),children:[s(S,{name:"key"})," ",qc(t)]}),i!==""&&s(ue,{text:i}),o&&s(cr,{app:t,...o,close:()=>r(void 0)})]})}function cr({app:t,canReplaceKey:e,close:n}){let{recovery:o}=t,[r,i]=g(!1),l=o.isUnlockOnly.value,[c]=g(l&&o.way.value==="written_key"),[u]=g(t.session.isAccount&&(!l||o.account.value?.password)),d=async(f,p)=>{await o.setPassword(f,c?p:void 0),await Hh(t,r,a("credentials-password-is-set")),n()};return s(G,{title:l?a("credentials-recovery-password"):a("credentials-new-password"),close:n,children:s(z,{attempts:L(),submit:f=>d(f("password"),f("current")),children:[l&&s("p",{class:"form-note",children:a("credentials-recovery-password-opens")}),u&&s("p",{class:"form-note",children:a("credentials-other-devices-signed-out")}),s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t.user}),s("label",{children:[a("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!0,autocomplete:"new-password"})]}),c&&s(Xt,{label:a("recovery-your-recovery-key"),name:"current"}),e&&s(qh,{app:t,label:a("credentials-somebody-else-may-know"),on:r,set:i}),s("button",{type:"submit",class:"button",children:a("use-this-password")})]})})}function V0({app:t,id:e,close:n}){let o=r=>t.recovery.labelPasskey(e,r).then(n);return s(G,{title:a("credentials-passkey-label"),close:n,children:s(z,{attempts:L(),submit:r=>o(r("label")),children:[s("label",{children:[a("credentials-passkey-label-hint"),s("input",{class:"field",name:"label",required:!0,autofocus:!0,autocomplete:"off",maxLength:64,defaultValue:t.recovery.account.value?.passkey_labels?.[e]})]}),s("button",{type:"submit",class:"button",children:a("save")})]})})}function Y0({app:t,canReplaceKey:e,id:n,close:o}){let[r,i]=g(!1),l=async()=>{await t.recovery.removePasskey(n),await Hh(t,r,a("credentials-passkey-is-removed")),o()};return s(G,{title:a("credentials-remove-this-passkey"),close:o,children:s(z,{attempts:L(),submit:l,children:[s("p",{children:a("credentials-cannot-sign-in-any")}),e&&s(qh,{app:t,label:a("credentials-somebody-else-may-used"),on:r,set:i}),s("button",{type:"submit",class:"button button-danger",children:a("credentials-remove-passkey-text")})]})})}function qh({app:t,...e}){let n=t.recovery.isWritten.value?a("credentials-recovery-key-written-down"):"";return s(Z,{...e,hint:a("credentials-they-could-then-read",{written:n})})}async function Hh(t,e,n){if(!e)return I(n);await t.run(()=>t.recovery.replaceExposedKey())||(t.dialog.value="replaceRecoveryKey"),t.panel.value="devices",I(a("credentials-if-do-not-know",{done:n}))}var Q0=a("reauthentication-somebody-else-may-be");function Mi(){return Kt.value?s(Z0,{...Kt.value},Kt.value.credentials?.join()):null}function Z0({user:t,account:e,credentials:n,reason:o=Q0,skip:r,answer:i}){let l=L(),c=v=>n?.includes(v)??!0,u=e.passkeys.filter(c),d=v=>F("reauthenticate",{user:t,...v}),f=async v=>i(await wi(t,v,!e.password_is_derived,d)),p=async()=>{let{passkey:v,proof:k}=await ir(u);i({...k,wrap:(await d({passkey:v})).wrap})},m=mt()&&u.length>0,h=e.password&&c(""),y=n===void 0?e.provider:void 0;return A(()=>y&&mh(t,()=>i("confirmed_by_provider")),[y,t,i]),s(G,{title:a("reauthentication-confirm-that-it-is"),close:()=>i("closed"),children:s(z,{attempts:l,submit:v=>f(v("password")),children:[s("p",{class:"form-note",children:o}),y&&s("button",{type:"button",class:"button",autofocus:!m&&!h,onClick:()=>l.attempt(()=>ph(t)),children:a("provider-confirm-with",{provider:y.name})}),m&&s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>l.attempt(p),children:[s(S,{name:"key",size:18})," ",a("reauthentication-confirm-with-passkey")]}),h&&s(x,{children:[s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),s("label",{children:[a("reauthentication-password-of",{user:t}),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!m,autocomplete:"current-password"})]}),s("button",{type:"submit",class:m?"button button-quiet":"button",children:a("reauthentication-confirm-with-password")})]}),!h&&!m&&!y&&s("p",{children:de("reauthentication-needs-passkey-does-not",{advice:r===void 0&&a("reauthentication-use-another-browser-or")})}),r!==void 0&&s("button",{type:"button",class:"link",onClick:()=>i("skipped"),children:r})]})})}function Ti({recovery:t}){return t.isWritten.value?t.wrapped.value.length>0?a("recovery-key-show-recovery-key"):a("replace-recovery-key"):a("make-recovery-key")}function ur(t){let{app:e,close:n}=t,o=L(),[r,i]=g(),[{needsPresentKey:l,isReplacing:c,endsPassword:u,isKeyLost:d,isNew:f}]=g(()=>eS(t)),p=async m=>i(await e.recovery.showKey({typed:l?m:void 0,isReplacing:c,endsPassword:u}));return s(G,{title:a("recovery-key-recovery-key"),close:n,isKept:r!==void 0||o.isBusy,children:r===void 0?s(z,{attempts:o,submit:m=>p(m("current")),children:[s("p",{class:"form-note",children:a("recovery-key-recovery-key-long-code")}),u&&s("p",{children:a("recovery-key-takes-place-password-for")}),c&&e.recovery.isWritten.value&&s("p",{children:a("recovery-key-key-now-stops-working")}),d&&s("p",{children:a("recovery-key-messages-stay-contacts-see")}),l&&s(Xt,{label:a("recovery-key-your-present-recovery-key"),name:"current",autofocus:!0}),s("div",{class:"dialog-buttons",children:[l&&s("button",{type:"button",class:"link",onClick:()=>e.dialog.value="resetIdentity",children:a("recovery-key-i-have-lost-it")}),s("button",{type:"submit",class:"button",children:f?a("recovery-key-show-new-key"):a("recovery-key-show-key")})]})]}):s(tS,{text:r,close:n})})}function eS({app:{keys:t,recovery:e},isReplacing:n=!1,endsPassword:o=!1}){let r=e.wrapped.value,i=e.isKeyLost.value,l=t.hasRecoveryKey.value&&r.length===0&&!i,c=o||r.includes("")&&e.state.value?.allows_password===!1,u=n||l||c;return{needsPresentKey:l,isReplacing:u,endsPassword:c,isKeyLost:i,isNew:u||!e.isWritten.value}}function tS({text:t,close:e}){let n=()=>navigator.clipboard.writeText(t).then(()=>I(a("copied")),()=>I(a("recovery-key-browser-refuses-copy-select")));return s("div",{class:"form",children:[s("p",{class:"form-note",role:"alert",children:a("recovery-key-write-down-keep-apart")}),s("p",{class:"digits recovery-key",tabIndex:-1,ref:o=>o?.focus(),children:t}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>{n()},children:[s(S,{name:"copy",size:18})," ",a("recovery-key-copy")]}),s("button",{type:"button",class:"button",onClick:e,children:a("recovery-key-i-have-written-it")})]})]})}var nS=7*864e5;function Xt({label:t,name:e,autofocus:n=!1}){return s("label",{children:[t,s("input",{class:"field",name:e,required:!0,autofocus:n,autocomplete:"off",autocapitalize:"characters",spellcheck:!1})]})}function Ii(t,e){return t.includes("")?t.length>1?a("recovery-your-password-or-passkey"):e.recovery.isUnlockOnly.value?a("recovery-your-recovery-password"):a("recovery-your-password"):a("recovery-your-passkey")}function $h({app:t}){let{recovery:e}=t,[n,o]=g(!1),{attempt:r,problem:i}=L(),l=e.state.value;if(n)return s(cr,{app:t,canReplaceKey:!1,close:()=>o(!1)});let c=Date.now()-(t.preferences.value.recoveryPostponedAt??0)<nS;if(!l||!t.session.isAccount||!t.keys.isReady.value||e.pending.value!=="none"||c)return null;let u={label:a("make-recovery-key"),run:()=>t.dialog.value="recoveryKey"},d=(y,{label:v,run:k})=>s(Xh,{app:t,text:y,children:[s("button",{type:"button",class:"button",onClick:()=>r(async()=>k()),children:v}),s(ue,{text:i})]});if(e.wrapped.value.includes("")&&!l.allows_password)return d(a("recovery-organisation-wants-recovery-key"),u);if(e.way.value!=="none")return null;let f=a("recovery-if-lose-devices-messages"),p=!t.keys.hasRecoveryKey.value||e.isKeyLost.value;if(p&&e.wrappable.value.length>0){let y=()=>e.setUp().then(()=>e.way.value==="sign_in"&&I(a("recovery-done-signing-in-now")));return d(a("recovery-give-once-signing-in",{danger:f,credential:Ii(e.wrappable.value,t)}),{label:a("recovery-protect-my-messages"),run:y})}let m=e.account.value,h=()=>e.prepareChange().then(()=>o(!0));if(m?.provider&&(m.only_provider||m.passkeys.length===0)){let y=(C,E)=>s("button",{type:"button",class:"button",onClick:()=>r(async()=>E()),children:C}),v=p&&m.passkeys.length===0&&mt(),k=p&&e.canChoosePassword.value;return s(Xh,{app:t,text:a("provider-does-not-bring-back",{danger:f,provider:m.provider.name}),children:[v&&y(a("credentials-add-passkey"),()=>e.addPasskey()),k&&y(qc(t),h),!(v&&k)&&y(u.label,u.run),s(ue,{text:i})]})}return p&&e.canChoosePassword.value?d(a("recovery-passkey-cannot-bring-them",{danger:f}),{label:a("choose-password"),run:h}):d(a("recovery-recovery-key-brings-them",{danger:f}),u)}function Xh({app:t,text:e,children:n}){let o=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({recoveryPostponedAt:Date.now()})};return s("section",{class:"banner offer","aria-label":a("recovery-protection-of-your-messages"),children:[s("p",{children:e}),n,s("button",{type:"button",class:"link",onClick:o,children:a("not-now")})]})}function Jh({app:t}){let{attempt:e,problem:n}=L(),o=t.recovery.state.value?.wrapped??[];return s(x,{children:[o.length>0&&s("button",{type:"button",class:"button",onClick:()=>e(()=>t.recovery.approve()),children:a("recovery-use",{credential:Ii(o,t)})}),s(ue,{text:n}),s(Mi,{})]})}function zh({app:t}){let{recovery:e}=t,[n,o]=g(),r=()=>o(void 0),i=e.wrapped.value,l=e.account.value,c=i.includes(""),u={sign_in:a(e.isUnlockOnly.value?"recovery-give-it-on-new":"recovery-sign-in-on-new",{credential:Ii(i,t)}),written_key:a("recovery-recovery-key-brings-messages"),none:a("recovery-messages-would-be-lost")};return s("section",{"aria-label":a("recovery"),children:[s("h3",{children:a("recovery-if-lose-all-devices")}),s("p",{class:"hint",children:u[e.way.value]}),l?.password&&(l.recovery?.allows_password||c)&&s(Z,{label:a("recovery-my-password-brings-my"),hint:a("recovery-whoever-learns-or-guesses"),on:c,set:d=>o(d?{protects:""}:"endsPassword")}),e.isUnlockOnly.value&&s(Hc,{app:t}),e.wrappable.value.filter(d=>d!==""&&!i.includes(d)).map(d=>s("button",{type:"button",class:"row-button",onClick:()=>o({protects:d}),children:[s(S,{name:"plus"})," ",a("recovery-let-passkey-bring-my",{number:(l?.passkeys.indexOf(d)??0)+1})]},d)),s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(S,{name:"key"})," ",Ti(t)]}),e.isWritten.value&&i.length>0&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="replaceRecoveryKey",children:[s(S,{name:"retry"})," ",a("replace-recovery-key")]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>t.dialog.value="resetIdentity",children:[s(S,{name:"retry"})," ",a("start-over-with-new")]}),n==="endsPassword"?s(ur,{app:t,close:r,endsPassword:!0}):n&&s(oS,{app:t,close:r,credential:n.protects})]})}function oS({app:t,close:e,credential:n}){let[o]=g(t.recovery.way.value==="written_key"),r=Ii([n],t),i=async l=>{await t.recovery.protect(n,o?l:void 0),I(a("recovery-done")),e()};return s(G,{title:a("recovery-let-bring-your-messages",{credential:r}),close:e,children:s(z,{attempts:L(),submit:l=>i(l("current")),children:[s("p",{class:"form-note",children:a(t.recovery.isUnlockOnly.value?"recovery-giving-it-then":"recovery-signing-in-with-then",{credential:r})}),o&&s(Xt,{label:a("recovery-your-recovery-key"),name:"current",autofocus:!0}),s("button",{type:"submit",class:"button",children:a("recovery-turn-this-on")})]})})}function Ri({app:t,close:e}){let n=L(),[o]=g(t.keys.isReady.value);return s(G,{title:a("recovery-start-over-with-new"),close:e,children:s(z,{attempts:n,submit:()=>t.recovery.startOver().finally(()=>{t.keys.readDevices()}).then(e),children:[o?s("p",{children:a("recovery-messages-stay-other-devices")}):s("p",{children:de("recovery-if-still-device-with",{warning:s("strong",{children:a("recovery-will-not-be-able")})})}),s("p",{class:"form-note",children:a("recovery-chats-groups-stay-contacts")}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button",autofocus:!0,disabled:n.isBusy,onClick:e,children:a("cancel")}),s("button",{type:"submit",class:"button button-danger",children:a("recovery-start-over")})]})]})})}function Ni({app:t,close:e}){let{keys:n}=t,{unsent:o,unfinished:r}=t.leaving,i=t.recovery.way.value,l=n.isReady.value&&i==="none";return s(De,{title:a("signout-sign-out"),close:e,children:[s("div",{class:"form",children:[n.isReady.value&&s("p",{children:de("signout-deletes-messages-here",{outlook:l?s("strong",{children:a("signout-without-recovery-key-will")}):a(i==="sign_in"?"signout-they-come-back-when":"signout-get-them-back-will")})}),o>0&&s("p",{children:a("signout-one-message-messages-not",{count:o,user:t.user})}),r.length>0&&s("p",{children:a("signout-drafts",{names:r.map(({name:c})=>c.value).join(", ")})})]}),s("div",{class:"dialog-buttons",children:[l&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="recoveryKey",children:a("make-recovery-key")}),s("button",{type:"button",class:"button",onClick:e,children:a("signout-stay-signed-in")}),s("button",{type:"button",class:"button button-danger",onClick:()=>{t.leaving.signOut(!0)},children:a("signout-delete-and-sign-out")})]})]})}var Xc=a("approval-new-device-can-read");function Gh({app:t,status:e}){let n=()=>t.dialog.value="none";return s("main",{class:"screen approval","aria-label":a("approval-approval-of-this-browser"),children:[s("span",{class:"screen-icon",children:s(S,{name:"lock",size:36})}),e.status==="removed"?s(iS,{app:t,isReset:e.identity_reset}):s(rS,{app:t,status:e}),t.state.value.status==="connecting"&&s("p",{role:"status",children:a("approval-no-connection-server-trying")}),s(Jh,{app:t}),s(sS,{app:t,hasRecoveryKey:e.status==="removed"||e.has_recovery_key}),s("button",{type:"button",class:"link",onClick:()=>{t.leaving.signOut()},children:a("sign-out-of-this")}),s(Ci,{app:t}),t.dialog.value==="resetIdentity"?s(Ri,{app:t,close:n}):t.dialog.value==="signOut"?s(Ni,{app:t,close:n}):s(Ht,{})]})}function rS({app:t,status:e}){let{approvers:n,code:o}=e,[r,i]=g([]);A(()=>{t.iris.devices.list().then(c=>i(c.filter(({online:u})=>u)),()=>{})},[n.join()]);let l=r.filter(({device:c})=>n.includes(c)).map(({device:c,label:u})=>u??c);return n.length===0?s(x,{children:[s("h1",{children:a("approval-your-messages-are-locked")}),s("p",{children:a("approval-only-own-devices-can")}),s(Oi,{children:a("approval-to-get-your-messages")})]}):s(x,{children:[s("h1",{children:a("approval-approve-this-browser")}),s("p",{children:a("approval-only-devices-approved-can")}),s("p",{class:"digits approval-code",children:o}),s("p",{class:"hint",children:l.length>0?a("approval-iris-is-open-on",{devices:l.join(", ")}):a("approval-if-device-signed-out")}),s(Oi,{children:a("approval-to-type-code")})]})}function sS({app:t,hasRecoveryKey:e}){let n=L();return s("section",{class:"other-ways","aria-label":a("approval-without-another-device"),children:[s("h2",{children:a("approval-lost-your-other-devices")}),e&&s(z,{class:"screen-form",attempts:n,submit:o=>t.recovery.useWrittenKey(o("key")),children:[s(Xt,{label:a("approval-recovery-key-if-written"),name:"key"}),s("button",{type:"submit",class:"button button-quiet",children:a("approval-use-recovery-key")})]}),s("p",{class:"hint",children:a("approval-otherwise-can-go-on",{key:e?"yes":"no"})}),s("button",{type:"button",class:"link",onClick:()=>t.dialog.value="resetIdentity",children:a("start-over-with-new")})]})}function iS({app:t,isReset:e}){let{attempt:n,problem:o}=L();return s(x,{children:[s("h1",{children:a("approval-browser-not-approved-any")}),s("p",{children:e?a("approval-somebody-chosen-start-over"):a("approval-removed-from-devices-so")}),s("button",{type:"button",class:"button",onClick:()=>n(()=>t.iris.encryption.requestApproval()),children:e?a("approval-me-ask-for-approval"):a("approval-ask-for-approval")}),s(ue,{text:o})]})}function Vh({app:t}){let{asking:e,postponed:n}=t.keys,o=e.value.find(i=>!n.value.includes(i.device));if(!o||!t.keys.isReady.value||t.panel.value==="devices"||t.dialog.value==="addDevice")return null;let r=()=>t.run(()=>t.iris.encryption.refuse(o.device),a("approval-device-signed-out-if")).then(()=>t.keys.readDevices());return s("div",{class:"notice notice-approval",role:"alert",children:[s("div",{children:[s("strong",{children:a("approval-has-signed-in-as",{device:ut(o)})}),s("p",{children:a("approval-if-type-code-shows")})]}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:a("approval-type-its-code")}),s("button",{type:"button",class:"link",onClick:()=>{r()},children:a("approval-refuse")}),s("button",{type:"button",class:"link",onClick:()=>n.value=[...n.value,o.device],children:a("approval-later")})]})}function Di({app:t,close:e}){let n=L(),o=async r=>{await t.keys.newDevices.approve(r),e(),I(Xc)};return s(G,{title:a("approval-approve-device"),close:e,children:s(z,{attempts:n,submit:r=>o(r("code")),children:[s("p",{class:"form-note",children:a("approval-new-device-shows-code")}),s(Xt,{label:a("approval-code-on-new-device"),name:"code",autofocus:!0}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",children:a("approve")})})]})})}function Yh({scanned:t,profile:e,signedIn:n}){let o=L(),r=async()=>{let i=await Si(e,t);Tc(),await n(i)};return s("main",{class:"screen","aria-label":a("code-sign-in-with-code"),children:[s(xe,{size:64}),s("h1",{children:a("code-sign-in-as",{user:t.user})}),s("p",{children:a("code-go-on-only-if",{user:t.user})}),s(z,{class:"screen-form",attempts:o,submit:r,children:s("button",{type:"submit",class:"button",children:a("code-sign-in-on-this")})}),s("a",{class:"link",href:"/",onClick:Tc,children:a("cancel")})]})}function $c({children:t,...e}){let[n,o]=g(!1);return s(x,{children:[n?s(aS,{...e}):t,s("button",{type:"button",class:"link other-way",onClick:()=>o(!n),children:n?a("code-use-passkey-or-password"):a("code-use-code-from-another")})]})}function aS({profile:t,signedIn:e,user:n=""}){let o=L();return s(z,{class:"screen-form",attempts:o,submit:i=>sh(t,{user:i("user").trim(),code:i("code")}).then(e),children:[s("p",{children:a("code-on-device-on-which")}),s("label",{children:[a("user-name"),s("input",{class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[a("code-code-from-other-device"),s("input",{class:"field",name:"code",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:a("code-sign-in-with-code-text")})]})}function Ce(t){let e=Et(()=>t&&URL.createObjectURL(t),[t]);return A(()=>e===void 0?void 0:()=>URL.revokeObjectURL(e),[e]),e}function Te(t){let e=H({close:t}).current;e.close=t,re(()=>(dt.value=[...dt.peek(),e],()=>{dt.value=dt.peek().filter(n=>n!==e)}),[e])}function Qh({app:t,chat:e}){let n=H(null),o=({currentTarget:r})=>{Mt()&&r.form?.querySelector("textarea")?.focus(),e.offer.add(t,[...r.files??[]]),r.value=""};return s(x,{children:[s($,{icon:"attach",label:a("files-attach"),onClick:()=>n.current?.click()}),s("input",{ref:n,type:"file",multiple:!0,hidden:!0,onChange:o})]})}function Zh({app:t,chat:e}){let n=Jn.value.filter(o=>"to"in o?o.to===e.user:o.group===e.group);return s(x,{children:[n.length>0&&s("ul",{class:"uploads","aria-label":a("files-uploads"),children:n.map(o=>s(lS,{app:t,upload:o},o.id))}),e.offer.files.value.length>0&&(e.offer.isOpen.value?s(cS,{app:t,chat:e}):s(Jc,{chat:e}))]})}function lS({app:t,upload:e}){let{id:n,name:o,done:r,size:i,state:l,error:c}=e,u=l==="waiting"?a("files-upload-waits"):a("files-progress",{done:Ue(r),size:Ue(i)});return s("li",{class:"upload",children:[s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:o}),l==="failed"?s("small",{role:"alert",class:"is-wrong",children:Se(c?.code??"")}):s("small",{children:u}),l!=="failed"&&s("progress",{value:r,max:Math.max(i,1),"aria-label":o})]}),l==="failed"&&s($,{icon:"retry",label:a("try-again"),onClick:()=>{t.run(()=>t.iris.files.resume(n))}}),s($,{icon:"close",label:a("files-cancel-upload",{name:o}),onClick:()=>{t.run(()=>t.iris.files.cancel(n))}})]})}function Jc({chat:{offer:t},isWritable:e=!0}){if(t.files.value.length===0)return null;let n=t.files.value.map(({file:r})=>V(r.name)),o=()=>{t.isOpen.value=!0};return s("div",{class:"upload put-aside",children:[s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:n.join(", ")}),s("small",{children:a("files-put-aside",{count:n.length})})]}),e&&s("button",{type:"button",class:"link",onClick:o,children:a("files-continue")}),s($,{icon:"trash",label:a("files-discard"),onClick:()=>t.discard()})]})}function cS({app:t,chat:e}){let{offer:n}=e,o=n.files.value,[r,i]=g(!1),[l,c]=g(!1),u=L(),d=o.some(({isDrawn:v,cleaned:k})=>v||k!==void 0),f=o.filter(({file:v,keepsLocation:k})=>k&&v.size<=jt).map(({file:v})=>V(v.name)),p=o.some(({file:v,isDrawn:k})=>k&&!/png|webp|gif/.test(v.type)),m=()=>n.putAside();Te(m),re(()=>()=>n.putAside(),[n]);let h=v=>{n.caption.value=v},y=()=>n.send(t,e,l?"original":r?"full":"standard");return s(G,{title:a("files-send-to",{name:e.name.value}),close:m,isKept:!0,children:s(z,{attempts:u,submit:y,children:[s("ul",{class:`offered${o.length===1?" is-single":""}`,children:o.map(v=>s(uS,{offered:v,leaveOut:()=>n.leaveOut(v)},v))}),o.length>1&&f.length>0&&s("p",{class:"hint is-wrong offered-warning",children:a("files-with-location",{names:f.join(", ")})}),s("input",{class:"field",dir:"auto",autofocus:!0,autocomplete:"off",maxLength:4e3,placeholder:a("files-caption"),"aria-label":a("files-caption"),value:n.caption.value,onInput:v=>h(v.currentTarget.value),onPaste:v=>{e.offer.add(t,[...v.clipboardData?.files??[]])}}),o.some(({isPicture:v,isDrawn:k})=>v&&!k)&&s("p",{class:"hint",children:a("files-no-canvas")}),p&&s(Z,{label:a("files-full-quality"),hint:a("files-full-quality-hint"),on:r||l,set:i,disabled:u.isBusy||l}),d&&s(Z,{label:a("files-as-file"),hint:a("files-as-file-hint"),on:l,set:c,disabled:u.isBusy}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>n.discard(),children:a("cancel")}),s("button",{type:"submit",class:"button",disabled:o.every(({file:v})=>v.size>jt),children:[u.isBusy&&s("span",{class:"spinner","aria-hidden":"true"})," ",a("files-send")]})]})]})})}function uS({offered:t,leaveOut:e}){let{file:n,isPicture:o,keepsLocation:r}=t,i=n.size>jt,l=Ce(o?n:void 0),c=V(n.name);return s("li",{children:[l===void 0?s("span",{class:"file-icon",children:s(S,{name:"file"})}):s("img",{src:l,alt:""}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:c}),s("small",{children:Ue(n.size)}),(i||r)&&s("small",{role:"alert",class:"is-wrong",children:i?Se("file_too_large"):a("files-keeps-location")})]}),s($,{icon:"close",label:a("files-leave-out",{name:c}),onClick:e})]})}var dS=8,fS=1e3,pS=100,mS=4,dr="all",hS=32,gS=/(?<![\p{L}\p{N}._@+-])@([\p{L}\p{M}\p{N}._@+-]{0,64})$/u;function eg(t,e){let n=t.slice(0,e),o=gS.exec(n),r=n.split("`").length%2===0;return o&&!r?{start:o.index,typed:o[1]??""}:void 0}function tg(t,e){let n=we(e),o=r=>[r,...P(r).split(/[\s-]+/)].some(i=>we(i).startsWith(n));return t.filter(o).slice(0,dS)}function ng(t,e){return(e||t.length<=hS)&&!t.some(n=>n.toLowerCase()===dr)}function og(t){let e=we(t).replace(/^@/,""),n=r=>` ${we(r).replace(/[\s-]+/g," ")} `;return[...it.peek()].filter(([r,i])=>n(i).includes(n(e))&&!we(`@${r}`).includes(we(t))).slice(0,mS).map(([r])=>r)}async function Li(t,e){let n=[],o;do{let{items:r,next:i}=await t.groups.roster(e,pS,o);n.push(...r.filter(({role:l})=>l!=="invited").map(({user:l})=>l)),o=i??void 0}while(o!==void 0&&n.length<fS);return n}function Fi({user:t}){return Ll(t)?s(x,{children:[" ",s("small",{class:"bot-mark",title:a("bot-mark-meaning"),children:a("bot-mark")})]}):null}function rg({app:t,chat:e}){let n=yS(t,e),r=(e.user===void 0?n:[e.user]).map(i=>({user:i,name:P(i)})).filter(({user:i})=>i!==t.user&&Ll(i)).map(({name:i})=>i);return r.length===0?null:s("p",{class:"bot-note",role:"note",children:[s(S,{name:"bot",size:16})," ",a("bot-reads-this-chat",{names:new Intl.ListFormat(ae()).format(r),count:r.length})]})}function yS(t,e){let[n,o]=g(),r=t.state.value.status==="live",i=e.standing.value==="gone";return A(()=>{if(!r||i||e.group===void 0)return;let l=!0;return Li(t.iris,e.group).then(c=>l&&o({chat:e,users:c}),()=>{}),()=>{l=!1}},[e,r,i,e.lastChange.value]),n?.chat===e&&!i?n.users:[]}var vS=7;function ji({app:t}){return ft.value?s("button",{type:"button",class:"button button-quiet",onClick:()=>t.dialog.value="browseGroups",children:[s(S,{name:"globe",size:18})," ",a("open-groups-browse")]}):null}function sg({app:t,close:e}){let[n,o]=g(),[r,i]=g(""),{attempt:l,problem:c}=L(),u=()=>l(()=>li(t).then(o));A(u,[]);let d=async({group:m,relation:h})=>{(h==="outside"||h==="invited")&&await t.iris.groups.join(m),await t.refresh(),e(),t.openChat(t.chatIn(m))},f=r.trim().toLocaleLowerCase(),p=n?.groups.filter(({title:m,description:h})=>`${m}
${h}`.toLocaleLowerCase().includes(f));return s(De,{title:a("open-groups-browse"),close:e,children:[n&&n.groups.length>=vS&&s("input",{class:"field",type:"search",dir:"auto",placeholder:a("open-groups-search"),"aria-label":a("open-groups-search"),value:r,onInput:m=>i(m.currentTarget.value)}),!n&&c===""&&s("span",{class:"spinner spinner-line",role:"status","aria-label":a("list-loading")}),p?.length===0&&s("p",{class:"open-groups-empty",children:a(f===""?"open-groups-none":"open-groups-no-match")}),p&&p.length>0&&s("ul",{class:"open-groups",children:p.map(m=>s(bS,{group:m,enter:()=>l(()=>d(m))},m.group))}),n?.incomplete&&s("p",{class:"hint",children:a("open-groups-incomplete")}),s(ue,{text:c}),!n&&c!==""&&s("button",{type:"button",class:"button button-quiet",onClick:u,children:a("try-again")})]})}function bS({group:t,enter:e}){let{members:n,room:o,relation:r,description:i}=t,l=V(t.title),c=r==="member"||r==="asking",u=r==="removed"?a("open-groups-removed"):r==="outside"&&o===0?a("open-groups-full"):void 0,d=u??(r==="asking"?a("open-groups-asking"):void 0);return s("li",{children:[s(te,{name:l,group:!0,of:{group:t.group}}),s("div",{children:[s("strong",{dir:"auto",children:l}),i!==""&&s("p",{dir:"auto",children:V(i.replaceAll(`
`," "))}),s("small",{children:[a("chat-members",{count:n}),d].filter(Boolean).join(" · ")})]}),u===void 0&&s("button",{type:"button",class:c?"button button-quiet":"button","aria-label":a(c?"open-groups-show-named":"open-groups-join-named",{title:l}),onClick:e,children:a(c?"open-groups-show":"open-groups-join")})]})}function Bi({app:t}){return t.isServerBusy.value?s("p",{class:"banner",role:"status",children:a("busy-server-busy-messages-will")}):null}function ig({user:t,can_agree:e,added:n=[],agreed_by:o},r){let i=P(t),l=[Wt({name:"identity_changed",user:t},r)];return o===r?l.push(a("past-given-by-you",{name:i})):o!==void 0&&l.push(a("past-given",{by:P(o),person:t===r?"me":"other",name:i})),e&&l.push(a("past-make-sure",{name:i})),e&&n.length>0&&l.push(a("past-added",{name:i,names:or(n),count:n.length})),l.join(" ")}function ro({at:t,after:e},n){let o=n.findIndex(({seq:r,sent_at:i})=>r===void 0||r>e&&i>t);return o<0?n.length:o}function so(t){return t.type==="unreadable"&&t.unreadable==="no_key"}function ag(t,e,n){return so(e)&&t.keyChanges.value.some(o=>o.user===n&&ro(o,[e])>0)}function lg(t,e){return t.keyChanges.value.findLast(({user:n})=>n===e)?.past_closed===!0}function Ui(t,e){let n=t.keyChanges.value.findLast(({user:l})=>l===e);if(!n||!n.past_closed&&n.agreed_by===void 0)return 0;let{items:o}=t.timeline,r=o.slice(0,ro(n,o)),i=r.findIndex(l=>l.type==="message");return r.slice(0,i<0?void 0:i).findLastIndex(so)+1}var cg=8;function vn(t,e){return t.keys.isOn&&e.isWritable&&(e.isEncrypted||!e.encryption.value?.allows_plain)}function Ve(t,e,n){let o=e.isEncrypted||n.encrypted===!0||n.sending!==void 0;return n.type==="message"&&o&&vn(t,e)}function io(t,e,n){let o=e.keyChanges.value.some(r=>r.user===t.user&&ro(r,[n])>0);return Ve(t,e,n)&&n.from===t.user&&!n.poll&&!e.isPlain(n)&&!o}function ug(t,e,n){let o=n.type==="message"&&n.from===t.user;return o&&t.keys.isOn&&n.encrypted===!0?!0:Ve(t,e,n)&&(o||e.isAdmin)}async function bn(t,e,n){await(n?t.iris.block(e):t.iris.unblock(e)),Yo(e,n);let o=[...t.chats.value.values()].find(r=>r.user===e);o?.newerFlags.add(o.blocked)}async function Wi(t,e,n,o){let r=zc(n,t.user),i=r.filter(c=>c.replaceAll("️","")!==o.replaceAll("️","")),l=i.length<r.length?i:[...r,o];if(l.length>cg)return I(a("reaction-too-many",{count:cg}));await t.run(()=>t.iris.react(e.with,n,l))&&me(l.includes(o)?a("reaction-added",{emoji:o}):a("reaction-removed",{emoji:o}))}function zc({reactions:t},e){return t.filter(({users:n})=>n.includes(e)).map(({emoji:n})=>n)}async function dg(t,e){let n=e.edit.value;n&&(e.edit.value=void 0,n.text!==n.item.text&&(await t.run(()=>t.iris.edit(e.with,n.item,n.text.trim()===""?"":n.text))||(e.edit.value??=n)))}async function fg(t,e,n,o,r){for(let i of o)await(n.file?gm(t,n,e,i,r):t.iris.send({...i.target,text:n.text,forwarded:!0})),r.throwIfAborted()}function ao(t){navigator.clipboard.writeText(t).then(()=>I(a("copied")),()=>I(a("message-not-copied")))}function pg(){return matchMedia("(hover: none) and (pointer: coarse)").matches}function lo(t){let{sendWithEnter:e,sendWithReturn:n=!1}=t.preferences.value;return pg()?n:e}function mg(t,e){return t.prefer(pg()?{sendWithReturn:e}:{sendWithEnter:e})}var Ki="mention-list";function hg(t,e,n,o,r){let[i,l]=g(),[c,u]=g(),[d,f]=g(),p=eg(n,o),m=p!==void 0;if(A(()=>{if(!m)return f(void 0);e.group!==void 0&&Li(t.iris,e.group).then(l,()=>{})},[t,e,m]),!p||p.start===d)return{list:null,attributes:{},takeKey:()=>!1};let h=e.timeline.items.flatMap(({type:B,from:R})=>B==="message"?R:[]).reverse(),y=e.user===void 0?[...h.filter(B=>i?.includes(B)??!0),...i??[]]:[e.user],v=tg([...new Set(y)].filter(B=>B!==t.user),p.typed),k=e.isGroup&&i!==void 0&&ng(i,e.isAdmin)&&dr.startsWith(p.typed.toLowerCase());k&&v.push(dr);let C=Math.max(0,v.indexOf(c??"")),E=v[C];if(E===void 0)return{list:null,attributes:{},takeKey:()=>!1};let j=B=>r(p.start,`@${B} `),W=({key:B,shiftKey:R})=>{if(B==="ArrowDown"||B==="ArrowUp")u(v.at((C+(B==="ArrowDown"?1:-1))%v.length));else if((B==="Enter"||B==="Tab")&&!R)j(E);else if(B==="Escape")f(p.start);else return!1;return!0};return{list:s("div",{class:"completions",id:Ki,role:"listbox","aria-label":a("composer-mention"),children:v.map(B=>s("button",{type:"button",id:`${Ki}-${B}`,role:"option",tabIndex:-1,"aria-selected":B===E,onMouseDown:R=>R.preventDefault(),onClick:()=>j(B),children:[k&&B===dr?s(x,{children:[s("span",{class:"avatar avatar-s avatar-icon",children:s(S,{name:"people",size:18})}),s("span",{children:a("composer-mention-all")})]}):s(x,{children:[s(te,{name:P(B),of:{user:B},size:"s"}),s("span",{children:P(B)})]}),s("small",{children:["@",B]})]},B))}),takeKey:W,attributes:{"aria-autocomplete":"list","aria-controls":Ki,"aria-activedescendant":`${Ki}-${E}`}}}var wS=160,kS=.1,gg=["👍","❤️","😂","😮","😢","🙏"],qi;async function yg(){if(qi)return qi;let t=await fetch(new URL(`emoji-${Ee()}.json`,import.meta.url)),{groups:e}=await t.json(),n=SS(e.flatMap(({emoji:o})=>o));return qi=e.map(({name:o,emoji:r})=>({name:o,emoji:r.filter(i=>!n.has(i[3])).map(_S)})),qi}function vg(t,e){let n=we(e).split(/\s+/),o=t.flatMap(({emoji:i})=>i).filter(({character:i,words:l})=>i===e||n.every(c=>l.includes(c))),r=({name:i,words:l})=>` ${we(i)} `.includes(` ${n.join(" ")} `)?0:n.every(c=>` ${l}`.includes(` ${c}`))?1:2;return[0,1,2].flatMap(i=>o.filter(l=>r(l)===i)).slice(0,wS)}function Gc({character:t,tones:e},n){return e[n-1]??t}function _S([t,e,n,o,...r]){return{character:t,name:e,tones:r,words:we(`${e} ${n}`)}}function SS(t){let e=document.createElement("canvas").getContext("2d");if(!e)return new Set;e.font=`24px ${getComputedStyle(document.body).getPropertyValue("--font-emoji")}`;let n=e.measureText("😀").width,r=[...new Map(t.toReversed().map(([i,,,l])=>[l,i]))].filter(([,i])=>Math.abs(e.measureText(i).width-n)>n*kS);return new Set(r.map(([i])=>i))}var bg=8,PS={ArrowLeft:-1,ArrowRight:1,ArrowUp:-bg,ArrowDown:bg},xS=["✋","✋🏻","✋🏼","✋🏽","✋🏾","✋🏿"];function Hi({app:t,pick:e}){let[n,o]=g(),[r,i]=g(""),[l,c]=g(0),u=H(null),d=H(null),f=H(!1);A(()=>{yg().then(o,()=>o("failed"))},[]),re(()=>{Mt()&&d.current?.focus()},[]);let p=Array.isArray(n)?n:[],m=r.trim(),h=m===""?p[l]?.emoji??[]:vg(p,m),y=t.preferences.value.skinTone??0,v=()=>[...u.current?.querySelectorAll(".emoji")??[]],k=N=>{N.key!=="Enter"&&N.key!=="ArrowDown"||(N.preventDefault(),f.current=n===void 0,v()[0]?.focus())};re(()=>{n===void 0||!f.current||(f.current=!1,document.activeElement===d.current&&v()[0]?.focus())});let C=N=>{f.current=!1,i(N)},E=(N,B)=>{let R=PS[N.key];R!==void 0&&(N.preventDefault(),(B+R<0?d.current:v()[Math.min(B+R,h.length-1)])?.focus())},j=N=>{i(""),c(N)},W=m===""?p[l]?.name:a("emoji-found",{count:h.length});return Array.isArray(n)||(W=n==="failed"?a("emoji-failed"):a("emoji-loading")),s("div",{class:"emoji-picker",children:[s("div",{class:"emoji-head",children:[s("input",{ref:d,type:"search",placeholder:a("emoji-search"),"aria-label":a("emoji-search"),value:r,onInput:N=>C(N.currentTarget.value),onKeyDown:k}),s("select",{"aria-label":a("emoji-tone"),title:a("emoji-tone"),value:y,onChange:N=>{t.prefer({skinTone:Number(N.currentTarget.value)})},children:xS.map((N,B)=>s("option",{value:B,children:N},N))})]}),s("p",{class:"emoji-title",role:"status",children:W}),s("div",{class:"emoji-grid",ref:u,children:h.map((N,B)=>s("button",{type:"button",class:"emoji",tabIndex:B===0?0:-1,"aria-label":N.name,title:N.name,onClick:()=>e(Gc(N,y)),onKeyDown:R=>E(R,B),children:Gc(N,y)},N.character))},`${l} ${m}`),s("div",{class:"emoji-groups",children:p.map(({name:N,emoji:B},R)=>s("button",{type:"button","aria-label":N,title:N,"aria-pressed":m===""&&R===l,onClick:()=>j(R),children:B[0]?.character},N))})]})}var ES=8,AS=300,CS=100;function wg({chat:t,open:e}){return(t.isGroup?t.about.value?.policy.includes("only_admins_write")!==!0:!t.isNotes)?s($,{icon:"poll",label:a("poll-new"),onClick:e}):null}function kg({app:t,chat:e,close:n}){let o=L(),[r,i]=g(""),[l,c]=g(["",""]),[u,d]=g(!1);Te(n);let f=l.at(-1)===""||l.length>=ES?l:[...l,""],p=l.map(y=>y.trim()).filter(y=>y!==""),m=new Set(p).size<p.length,h=async()=>{await t.iris.send({...e.target,poll:{question:r,options:p,multiple:u}}),e.timeline.go({to:"end"}),n()};return s(G,{title:a("poll-new"),close:n,isKept:!0,children:s(z,{class:"form new-poll",attempts:o,submit:h,children:[s("label",{children:[a("poll-question"),s("input",{class:"field",dir:"auto",autofocus:!0,autocomplete:"off",maxLength:AS,value:r,onInput:y=>i(y.currentTarget.value)})]}),s("fieldset",{children:[s("legend",{children:a("poll-options")}),f.map((y,v)=>s("input",{class:"field",dir:"auto",autocomplete:"off",maxLength:CS,"aria-label":a("poll-option",{number:v+1}),placeholder:a("poll-option",{number:v+1}),value:y,onInput:k=>c(f.with(v,k.currentTarget.value))},v))]}),m&&s("p",{class:"hint is-wrong",role:"alert",children:a("poll-twins")}),s(Z,{label:a("poll-multiple"),on:u,set:d}),s("p",{class:"hint",children:a("poll-hint")}),s("div",{class:"dialog-buttons",children:[s(wt,{attempts:o,close:n}),s("button",{type:"submit",class:"button",disabled:r.trim()===""||p.length<2||m,children:a("poll-send")})]})]})})}var OS=30*6e4,MS=["audio/mp4;codecs=mp4a.40.2","audio/webm;codecs=opus","audio/mp4","audio/ogg;codecs=opus"];function _g(){return typeof MediaRecorder<"u"&&navigator.mediaDevices!==void 0}var Xi=class t{durationMs=w(0);isStopped=w(!1);#e;#t;static async start(){return new t(await navigator.mediaDevices.getUserMedia({audio:!0}))}constructor(e){let n=MS.find(u=>MediaRecorder.isTypeSupported(u))??"",o=new MediaRecorder(e,{mimeType:n,audioBitsPerSecond:48e3}),r=[],i=performance.now(),l=()=>{this.durationMs.value=performance.now()-i,this.durationMs.value>=OS&&o.state!=="inactive"&&o.stop()},c=setInterval(l,200);o.ondataavailable=({data:u})=>r.push(u),this.#e=o,this.#t=new Promise(u=>{o.onstop=()=>{clearInterval(c),l();for(let p of e.getTracks())p.stop();this.isStopped.value=!0;let[d=""]=(r[0]?.type||n).split(";"),f=`voice.${d==="audio/mp4"?"m4a":d.replace("audio/","")}`;u({blob:new Blob(r,{type:d}),name:f,duration_ms:Math.max(1,this.durationMs.value)})}}),o.start()}stop(){return this.#e.state!=="inactive"&&this.#e.stop(),this.#t}};function co(t){let e=Math.round(t/1e3);return`${Math.floor(e/60)}:${String(e%60).padStart(2,"0")}`}function $i(t){for(let e of document.querySelectorAll("audio, video"))e!==t&&e.pause()}function Sg({app:t,chat:e}){let n=H(null),o=H(!1),r=e.recording.value,i=async()=>{if(o.current)return;o.current=!0;let u=await Xi.start().catch(()=>I(a("files-no-microphone")));o.current=!1,u&&(t.open.value!==e||!n.current)?await u.stop():u&&(e.recording.value=u)},l=()=>{e.recording.value=void 0},c=H(!1);return re(()=>{c.current&&!r&&n.current?.form?.querySelector("textarea")?.focus(),c.current=r!==void 0},[r]),s(x,{children:[s("button",{ref:n,type:"button",class:"send","aria-label":a("files-record"),title:a("files-record"),disabled:!_g()||r!==void 0,onClick:()=>{i()},children:s(S,{name:"microphone"})}),r&&s(TS,{app:t,chat:e,recording:r,end:l})]})}function TS({app:t,chat:e,recording:n,end:o}){let r=H(null),[i,l]=g(!1),[c]=g(()=>new AbortController);A(()=>(r.current?.focus(),()=>{n.stop()}),[n]);let u=async()=>{if(i)return;l(!0);let p=e.replyTo.value;try{if(await Zo(t,{...e.target,...await n.stop(),...p&&{reply_to:p}},c.signal),c.signal.aborted)return;e.takeReply(),t.toEnd(e),o()}catch(m){c.signal.aborted||I(ne(m)),l(!1)}},d=()=>{c.abort(),o()},f=p=>{p.key==="Escape"&&(p.stopPropagation(),d())};return s("div",{class:"recording",role:"toolbar","aria-label":a("files-kind-voice"),onKeyDown:f,children:[s($,{icon:"trash",label:a("files-discard-recording"),onClick:d}),s("span",{class:`recording-light${n.isStopped.value?"":" is-on"}`}),s("span",{role:"timer",children:co(n.durationMs.value)}),s("span",{class:"recording-state",children:a(n.isStopped.value?"files-recording-stopped":"files-recording")}),s("button",{ref:r,type:"button",class:"send","aria-label":a("files-send-recording"),title:a("files-send-recording"),onClick:()=>{u()},children:s(S,{name:"send"})})]})}function Pg({app:t,chat:e,file:n,failed:o}){let r=H(null),[i,l]=g(void 0),[c,u]=g(!1),[d,f]=g(0),p=Ce(i),m=lt(n)!==void 0,h=n.duration_ms??0,y=()=>{m?Ft(n):r.current?c?r.current.pause():r.current.play().catch(()=>{}):Ge(t,e,n).then(l,C=>($n(C)?o:I)(ne(C)))},v=({currentTarget:C})=>{$i(C),u(!0)},k=({currentTarget:C})=>{r.current&&(r.current.currentTime=C.valueAsNumber)};return s("div",{class:"voice-note",children:[s("button",{type:"button",class:"file-icon","aria-label":a(m?"cancel":c?"files-pause":"files-play"),onClick:y,children:m?s("span",{class:"spinner","aria-hidden":"true"}):s(S,{name:c?"pause":"play"})}),s("input",{type:"range",step:h/2e4,max:h/1e3,value:d/1e3,disabled:p===void 0,"aria-label":a("files-position"),"aria-valuetext":co(d),onInput:k}),s("small",{children:co(d>0?d:h)}),p!==void 0&&s("audio",{ref:r,src:p,autoplay:!0,onPlay:v,onPause:()=>u(!1),onTimeUpdate:({currentTarget:C})=>f(C.ended?0:C.currentTime*1e3),onError:()=>o(a("files-cannot-play"))})]})}var Vc=32768,IS=4e3,RS=168,xg="composer-subject",NS=new TextEncoder;function Yc(){let t=document.querySelector(".composer textarea");return t?.focus(),t!==null}function Eg({app:t,chat:e}){let n=H(null),o=H(void 0),[r,i]=g(0),[l,c]=g(!1),u=t.tool.value==="emoji",d=O=>{O!==u&&(t.tool.value=O?"emoji":"none")},f=e.edit.value,p=f?.item??e.replyTo.value,m=f?.text??e.draft.value,h=m.length>Vc/4?NS.encode(m).length:0,y=h>Vc,v=!f&&vn(t,e),k=m.trim()==="",C=!y&&(!k||f?.item.file!==void 0);re(()=>{(p||Mt())&&n.current?.focus(),f&&n.current?.setSelectionRange(m.length,m.length)},[p?.key,f===void 0]),re(()=>{let O=n.current;O&&(O.style.height="auto",O.style.height=`${Math.min(O.scrollHeight,RS)}px`)},[m]),A(()=>{let O=({target:J})=>{J.closest(".composer")||d(!1)};return document.addEventListener("pointerdown",O),()=>document.removeEventListener("pointerdown",O)},[u]);let E=O=>{clearTimeout(o.current),O&&(o.current=setTimeout(()=>E(!1),IS)),t.iris.typing(e.target,O).catch(()=>{})},j=O=>{i(O.selectionStart),f?e.edit.value={...f,text:O.value}:t.setDraft(e,O.value)},W=(O,J)=>{let K=n.current;K&&(K.focus(),K.setSelectionRange(J??K.selectionStart,K.selectionEnd),document.execCommand("insertText",!1,O)||K.setRangeText(O,K.selectionStart,K.selectionEnd,"end"),j(K))},N=hg(t,e,m,r,(O,J)=>W(J,O)),B=()=>{C&&(E(!1),d(!1),f?dg(t,e):t.send(e,m),n.current?.focus())},R=()=>{(f?e.edit:e.replyTo).value=void 0},q=()=>{let O=e.timeline.items.findLast(J=>io(t,e,J));return O?.type!=="message"||e.timeline.state.value.has_newer?!1:(e.beginEdit(O),!0)},b=O=>{if(N.takeKey(O))return!0;let{key:J,shiftKey:K,ctrlKey:Le,metaKey:ve,altKey:St}=O;if(J==="ArrowUp"&&St)return LS();if(J==="ArrowUp"&&m===""&&!p)return q();let Pn=J==="Enter"&&(lo(t)?!K:Le||ve);return Pn&&B(),Pn},T=O=>{O.key!=="Escape"||!(u||p)||O.target.closest("dialog")||(O.stopPropagation(),u?d(!1):R(),n.current?.focus())},D=O=>{let J=[...O.clipboardData?.files??[]];J.length===0||!v||DS(O.clipboardData)||(O.preventDefault(),e.offer.add(t,J))};return s("div",{class:"composer",onKeyDown:T,children:[s(Zh,{app:t,chat:e}),u&&s("div",{class:"composer-popup",role:"dialog","aria-label":a("composer-emoji"),children:s(Hi,{app:t,pick:W})}),N.list,l&&s(kg,{app:t,chat:e,close:()=>c(!1)}),s("form",{class:"composer-box",onSubmit:O=>{O.preventDefault(),B()},children:[p&&s("div",{class:"composer-subject",children:[s("div",{id:xg,class:`quote ink-${f?0:yn(p.from)}`,children:[s("span",{class:"quote-name",children:[s(S,{name:f?"compose":"reply",size:14})," ",f?a("composer-editing"):p.from===t.user?a("composer-replying-to-self"):a("composer-replying",{name:P(p.from)})]}),s("span",{class:"quote-text",dir:"auto",children:ie(p,t.user)})]}),s($,{icon:"close",label:f?a("composer-cancel-edit"):a("composer-cancel-reply"),onClick:R})]}),v&&s(Qh,{app:t,chat:e}),s("button",{type:"button",class:"icon-button","aria-label":a("composer-emoji"),title:a("composer-emoji"),"aria-expanded":u,onClick:()=>d(!u),children:s(S,{name:"smile"})}),s("textarea",{ref:n,rows:1,dir:"auto",enterkeyhint:lo(t)?"send":"enter",placeholder:a("composer-placeholder"),"aria-label":a("composer-label",{name:e.name.value}),"aria-describedby":p&&xg,...N.attributes,value:m,onKeyDown:O=>{b(O)&&(O.preventDefault(),O.stopPropagation())},onKeyUp:O=>i(O.currentTarget.selectionStart),onClick:O=>i(O.currentTarget.selectionStart),onPaste:D,onInput:({currentTarget:O})=>{j(O),f||E(O.value!=="")}}),h>0&&s("span",{class:`composer-count${y?" is-over":""}`,children:(Vc-h).toLocaleString(ae())}),k&&v&&!p&&s(wg,{chat:e,open:()=>c(!0)}),k&&v?s(Sg,{app:t,chat:e}):s("button",{type:"submit",class:"send","aria-label":f?a("save"):a("composer-send"),title:f?a("save"):a("composer-send"),disabled:!C,children:s(S,{name:f?"check":"send"})})]})]})}function DS(t){return t?/\S/.test(t.getData("text/html").replace(/<[^<>]*>/g,""))&&/\S/.test(t.getData("text/plain"))||t.types.includes("text/rtf"):!1}function LS(){let t=[...document.querySelectorAll(".timeline article")].at(-1);return t?.focus(),t!==void 0}function Ag({app:t,chat:e}){let[n,o]=g(0);return A(()=>{let r=l=>{l.dataTransfer?.types.includes("Files")&&(l.preventDefault(),l.type==="dragenter"&&o(c=>c+1),l.type==="dragleave"&&o(c=>Math.max(0,c-1)),l.type==="drop"&&(o(0),e.offer.add(t,[...l.dataTransfer.files])))},i=new AbortController;for(let l of["dragenter","dragover","dragleave","drop"])addEventListener(l,r,{signal:i.signal});return()=>i.abort()},[t,e]),n===0?null:s("div",{class:"drop-zone",children:[s(S,{name:"download",size:36}),s("p",{children:a("chat-drop",{name:e.name.value})})]})}function Cg(){return s("details",{class:"limits-of-encryption",children:[s("summary",{children:a("limits-what-encryption-does-not")}),s("section",{"aria-label":a("limits-what-server-still-sees"),children:[s("h3",{children:a("limits-what-server-still-sees")}),s("ul",{class:"facts",children:[s("li",{children:a("limits-who-talks-whom-when")}),s("li",{children:a("limits-roughly-how-long-each")}),s("li",{children:a("limits-names-descriptions-groups-their")}),s("li",{children:a("limits-name-names-devices")}),s("li",{children:a("limits-what-received-read")}),s("li",{children:a("limits-when-online-or-typing")}),s("li",{children:a("limits-your-network-addresses")})]}),s("p",{class:"hint",children:a("limits-does-not-see-what")})]}),s("section",{"aria-label":a("limits-your-devices-and-your"),children:[s("h3",{children:a("limits-your-devices-and-your")}),s("p",{class:"hint",children:a("limits-anybody-who-one-devices")})]}),s("section",{"aria-label":a("limits-administrator"),children:[s("h3",{children:a("limits-administrator")}),s("p",{class:"hint",children:a("limits-administrator-takes-over")})]}),s("section",{"aria-label":a("limits-dishonest-server"),children:[s("h3",{children:a("limits-dishonest-server")}),s("ul",{class:"facts",children:[s("li",{children:a("limits-could-pretend-be-somebody")}),s("li",{children:a("limits-could-hold-back-messages")}),s("li",{children:a("limits-could-hide-member-or")}),s("li",{children:a("limits-could-deliver-changed-version")})]})]}),s("section",{"aria-label":a("limits-also-good-to-know"),children:[s("h3",{children:a("limits-also-good-to-know")}),s("ul",{class:"facts",children:[s("li",{children:a("limits-reader-can-prove-others")}),s("li",{children:a("limits-protection-from-future-quantum")}),s("li",{children:a("limits-no-independent-experts-reviewed")})]})]})]})}var FS=150;function wn(t,e){let n=t.trim(),[o,r]=g();A(()=>{if(!Tt()||n==="")return;let m=!0,h=v=>m&&r({wanted:n,users:v}),y=setTimeout(()=>{Fp(n).then(h,()=>h(void 0))},FS);return()=>{m=!1,clearTimeout(y)}},[n]);let i=o?.wanted===n,l=i?o.users:void 0,c=m=>[m,P(m)].some(h=>un(h).includes(un(n))),u=[...new Set([...e.filter(c),...l??[]])],d=tc(t,[...new Set([...e,...u])]);if(!Tt()||d.is!=="unknown"&&d.is!=="invalid")return{typed:d,matches:u};if(!i)return{typed:{is:"searching"},matches:u};if(!l)return{typed:d,matches:u};let[f,p]=u;return f===void 0?{typed:{is:"nobody"},matches:u}:{typed:p===void 0?{is:"known",user:f}:{is:"ambiguous",users:u},matches:u}}function fr(t,e,n){let[o,r]=g(),i=mr(e);return A(()=>{o===void 0||o===t&&e.is==="searching"||(r(void 0),!(o!==t||i===void 0)&&[i,P(i)].some(l=>un(l)===un(t.trim()))&&n(i))}),()=>{e.is==="searching"?r(t):i!==void 0&&n(i)}}function _e({user:t,mark:e}){let n=P(t);return s("span",{children:[s("bdi",{children:n}),e&&s("small",{children:[" ",e]}),n!==t&&s("small",{class:"hint",children:[" ",t]}),s(Fi,{user:t})]})}function pr({id:t,typed:e}){let n=e.is==="invalid"||e.is==="nobody"||e.is==="ambiguous"&&!Tt(),o=e.is==="known"?a("names-found",{name:P(e.user)}):a("names-type-first-letters-of");return s("p",{id:t,class:`hint${n?" is-wrong":""}`,role:"status",children:Tt()&&(e.is==="known"||e.is==="nothing")?o:Ks(e)})}function mr(t){return t.is==="known"||t.is==="unknown"?t.user:void 0}function Og(){let[t,e]=g(null);return A(()=>{Qn().then(n=>e(n.name),()=>{})},[]),t===null?a("open-groups-readers"):a("open-groups-readers-named",{organisation:t})}function uo({class:t="hint"}){return s("p",{class:t,children:Og()})}function Mg({app:t,about:e,reload:n}){let[o,r]=g(!1),i=e.open===!0,l=e.role==="owner"||e.role==="admin";if(!i&&!(l&&ft.value))return null;let c=u=>u?r(!0):void t.run(()=>t.iris.groups.close(e.group),a("open-groups-closed")).then(n);return s(x,{children:[s(Z,{label:a("open-groups-switch"),hint:a(i?"open-groups-switch-on":"open-groups-switch-off"),on:i||o,disabled:!l,set:c}),o&&s(jS,{app:t,about:e,reload:n,close:()=>r(!1)})]})}function jS({app:t,about:e,reload:n,close:o}){let r=`${Og()} ${a("open-groups-whole-history")}`,i=()=>Vn(t,e.group).then(n);return s(ke,{title:a("open-groups-question",{title:e.name}),text:r,verb:a("open-groups-open"),isHarmless:!0,work:i,close:o})}function Tg({app:t,about:e}){let[n,o]=g(!1);return s(x,{children:[s("button",{type:"button",class:"link",onClick:()=>o(!0),children:a("open-groups-share")}),n&&s(ke,{title:a("open-groups-share-question"),text:a("open-groups-share-text"),verb:a("open-groups-share-verb"),isHarmless:!0,work:()=>t.iris.groups.shareHistory(e.group),close:()=>o(!1)})]})}function Ji({app:t}){return s("button",{type:"button",class:"button",onClick:()=>{t.dialog.value="turnOnEncryption"},children:a("turn-on-encryption")})}function Ig({app:t}){if(t.keys.isOn||t.preferences.value.wasOfferedEncryption)return null;let e=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({wasOfferedEncryption:!0})};return s("section",{class:"banner offer","aria-label":a("plain-offer-of-encryption"),children:[s("p",{children:a("plain-iris-can-now-encrypt")}),s(Ji,{app:t}),s("button",{type:"button",class:"link",onClick:e,children:a("not-now")})]})}function Rg({app:t,chat:e}){if(t.keys.isOn)return null;let n=e.newest.value?.item;return!e.waiting.value.some(({failed:r})=>r?.name==="encryption_required")&&n?.type!=="unreadable"?null:s("div",{class:"composer-note",role:"status",children:[s("p",{children:a("plain-chat-encrypted-read-write")}),s(Ji,{app:t})]})}function Ng({app:t,close:e}){return s(De,{title:a("plain-turn-on-encryption"),close:e,children:[s("div",{class:"form",children:[s("p",{children:a("plain-only-people-in-chat")}),s("p",{children:a("plain-colleagues-who-not-turned")}),s("p",{children:a("plain-then-do-same-on")})]}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:e,children:a("not-now")}),s("button",{type:"button",class:"button",onClick:()=>{t.turnOnEncryption()},children:a("plain-turn-on")})]})]})}var BS=100;function Dg(t,e){let n=e.encryption.value,o=i=>({icon:"unlocked",title:a("lock-not-encrypted"),text:i});if(!t.keys.isOn)return o(a("lock-encryption-off-in-browser"));if(!n)return{icon:"shield",title:a("encryption"),text:a("lock-iris-cannot-look-up")};if(e.isEncrypted)return{icon:"lock",title:a("lock-encrypted-end-to-end"),text:a("lock-messages-locked-on-sender")};if(n.allows_plain)return o(a("lock-chose-write-without-encryption"));let r=US(t,e);return e.timeline.items.some(i=>e.isPlain(i))?o(a("lock-whoever-runs-server-can",{next:r??a("lock-next-one-turns-encryption")})):r?{icon:"shield",title:a("lock-waiting-to-encrypt"),text:r}:{icon:"lock",title:a("lock-encrypted-from-first-message"),text:a("lock-what-write-locked-on")}}function US(t,e){return t.keys.isServerOld?a("lock-server-too-old-encrypt"):e.shutOut.length>0?a("lock-your-messages-wait-until",{reason:zn(e.shutOut)}):void 0}function Lg({app:t,chat:e}){let n=e.encryption.value,o=n!==void 0&&n.encrypted_from!==null&&n.without_keys.length===0&&e.awaited.length===0,r=[e,t.keys.changed.value,t.state.value.status==="live",o?0:e.lastSeq.value];A(()=>{t.keys.readConversation(e)},r);let{icon:i,title:l}=Dg(t,e),c=()=>t.panel.value=t.panel.value==="encryption"?"none":"encryption";return i!=="unlocked"||!t.keys.isOn?s($,{icon:i,label:l,class:"lock",onClick:c}):s("button",{type:"button",class:"lock lock-open",onClick:c,children:[s(S,{name:i,size:16})," ",l]})}function Fg({app:t,chat:e,close:n}){let{icon:o,title:r,text:i}=Dg(t,e);return A(()=>{t.keys.readConversation(e)},[e,e.timeline.items,e.waiting.value]),s(bt,{title:a("encryption"),close:n,children:[s("div",{class:"person-big",children:[s("span",{class:"screen-icon",children:s(S,{name:o,size:36})}),s("h3",{children:r}),s("p",{class:"hint",children:i}),!t.keys.isOn&&s(Ji,{app:t})]}),e.about.value?.open&&s("section",{"aria-label":a("open-groups-open-group"),children:[s("h3",{children:a("open-groups-open-group")}),s(uo,{})]}),t.keys.isOn&&s(WS,{app:t,chat:e})]})}function WS({app:t,chat:e}){let n=e.encryption.value;return s(x,{children:[n&&s(KS,{app:t,chat:e,state:n}),n?.confirmed_by&&s("section",{"aria-label":a("members"),children:[s("h3",{children:a("lock-members-first-seen-from",{name:P(n.confirmed_by)})}),s("p",{class:"hint",children:a("lock-browser-learned-from-them")})]}),s("section",{"aria-label":a("lock-safety-numbers"),children:[s("h3",{children:a("lock-safety-numbers")}),s("p",{class:"hint",children:a("lock-do-not-do-be")}),e.user===void 0?s($S,{app:t,chat:e}):e.user!==t.user&&s(Qc,{app:t,user:e.user})]}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(S,{name:"devices"})," ",a("lock-your-devices-and-recovery")]}),s(Cg,{})]})}function KS({app:t,chat:e,state:n}){let{undecrypted:o,without_keys:r,not_admitted:i,unconfirmed:l}=n,{encryption:c}=t.iris,u=r.filter(d=>!e.awaited.includes(d));return s(x,{children:[t.keys.offersPlainText(e)&&s(Z,{label:a("lock-write-without-encryption"),hint:a("lock-whoever-runs-server-can-read"),on:n.allows_plain,set:d=>{t.keys.change(()=>c.allowPlain(e.with,d))}}),s(HS,{app:t,chat:e,users:l}),e.isGroup&&qS(t,e).map(d=>s("section",{"aria-label":a("lock-is-this-still",{name:P(d)}),children:[s("h3",{children:a("lock-is-this-still",{name:P(d)})}),s(Qc,{app:t,user:d})]},d)),o>0&&s("p",{class:"hint",children:a("lock-one-message-messages-not",{count:o})}),e.awaited.length>0&&s("section",{"aria-label":a("invited-not-here-yet"),children:[s("h3",{children:a("invited-not-here-yet")}),s("p",{class:"hint",children:ni(e.awaited)})]}),u.length>0&&s("section",{"aria-label":a("cannot-read-yet"),children:[s("h3",{children:a("cannot-read-yet")}),s("p",{class:"hint",children:oi(u)})]}),s(XS,{app:t,chat:e,users:i})]})}function qS(t,e){let n=e.waiting.value.map(({number:o})=>t.keys.waits.value.get(o));return[...new Set(n.flatMap(o=>o?.name==="identity_changed"&&o.user?[o.user]:[]))]}function HS({app:t,chat:e,users:n}){let[o]=n;return o===void 0?null:s("section",{"aria-label":a("lock-who-will-read-your"),children:[s("h3",{children:a("lock-who-will-read-your")}),s("p",{class:"hint",children:a("lock-messages-here-wait-until")}),s("ul",{children:n.map(r=>s("li",{class:"member",children:s("span",{class:"member-name",children:s(_e,{user:r})})},r))}),s("button",{type:"button",class:"button",onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",o),a("lock-admitted"))},children:n.length===1?a("lock-admit",{name:P(o)}):a("lock-admit-all",{count:n.length})})]})}function XS({app:t,chat:e,users:n}){return n.length===0?null:s("section",{"aria-label":a("lock-not-admitted"),children:[s("h3",{children:a("lock-not-admitted")}),s("p",{class:"hint",children:a("lock-server-lists-these-people")}),s("ul",{children:n.map(o=>s("li",{class:"member",children:[s("span",{class:"member-name",children:s(_e,{user:o})}),s("button",{type:"button",class:"button button-quiet","aria-label":a("lock-admit",{name:P(o)}),onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",o),a("lock-admitted"))},children:a("lock-admit-text")})]},o))})]})}function $S({app:t,chat:e}){let[n,o]=g([]),[r,i]=g(null),[l,c]=g(),u=d=>t.run(async()=>{let f=await t.iris.groups.roster(e.group??"",BS,d),p=f.items.map(({user:m})=>m).filter(m=>m!==t.user);o(d===void 0?p:[...n,...p]),i(f.next)});return A(()=>{e.standing.value==="member"&&u()},[e]),s(x,{children:[s("ul",{children:n.map(d=>s("li",{children:[s("button",{type:"button",class:"row-button disclosure","aria-expanded":l===d,onClick:()=>c(l===d?void 0:d),children:[s("span",{class:"member-name",children:s(_e,{user:d})}),s(S,{name:"down",size:18})]}),l===d&&s(Qc,{app:t,user:d})]},d))}),r!==null&&s("button",{type:"button",class:"link",onClick:()=>{u(r)},children:a("show-more")})]})}function Qc({app:t,user:e}){let[n,o]=g(),{encryption:r}=t.iris;return A(()=>{r.contact(e).catch(ne).then(o)},[e,t.keys.changed.value]),n===void 0?s("span",{class:"skeleton skeleton-block",role:"status","aria-label":a("lock-loading-safety-number")}):typeof n=="string"?s("p",{class:"hint safety-missing",children:n}):s("div",{children:[s("p",{class:"digits safety-number",children:n.safety_number}),n.trust==="changed"&&s("p",{class:"hint",children:de("lock-number-new-because-keys",{name:P(e),advice:n.blocks_sending&&a("lock-ask-them-in-person")})}),n.blocks_sending&&s("button",{type:"button",class:"button",onClick:()=>{t.keys.accept(e)},children:a("lock-accept")}),s(Z,{label:a("lock-mark-as-compared"),hint:a("lock-if-number-ever-changes"),on:n.trust==="compared",set:i=>{t.keys.change(()=>r.setCompared(n,i))}}),s("p",{class:"hint devices-of",children:a("lock-devices-of",{name:P(e),devices:n.devices.join(", ")||a("lock-no-devices")})})]})}var Zc=16;function jg(t,e,n){let{iris:o}=t,r=0,i=async()=>{let d=++r,f=await Promise.all(e.pinList.map(p=>JS(o,e,p)));d===r&&(e.pins.value=f.filter(p=>p!==void 0))},l=async()=>{n&&(e.pinList=await o.pins(e.with)),await i()},c=d=>{d().catch(()=>{})},u=[o.notices.on("pin",d=>t.chatAt(d)===e&&c(l)),o.on("gap",()=>c(l)),o.onNotice("timeline_stale",()=>c(l)),o.onNotice("timeline_changed",d=>e.pinList.length>0&&t.chatAt(d)===e&&c(i))];return c(i),c(l),()=>{r+=1;for(let d of u)d()}}async function JS(t,e,{seq:n,id:o}){let{items:r}=await t.items(e.with,{around:{seq:n},limit:1});return r.find(i=>i.type==="message"&&i.id===o)}async function hr(t,e,n,o){let{done:r}=await t.iris.pin(e.with,n,o);r.then(()=>{e.ownPinChanges.value+=1,me(a(o?"pins-pinned":"pins-unpinned"))},()=>{})}function Bg({app:t,chat:e}){let[n,o]=g(!1),r=t.state.value.status==="live",i=e.standing.value==="member",l=e.lastSeq.value>0;A(()=>i&&l?jg(t,e,r):void 0,[r,i,l,e.lastChange.value,e.ownPinChanges.value]);let c=()=>{e.pins.value=[]};A(()=>c,[e]);let u=i?e.pins.value:[],[d]=u;return d?s("section",{class:"pin-bar","aria-label":a("pins-title"),children:[s("button",{type:"button",class:"pin-line",onClick:()=>Wg(e,d),children:[s(S,{name:"pin",size:16}),s("span",{dir:"auto",children:Ug(t,e,d)})]}),u.length>1&&s("button",{type:"button",class:"link",onClick:()=>o(!0),children:a("pins-all",{count:u.length})}),n&&s(zS,{app:t,chat:e,close:()=>o(!1)})]}):null}function zS({app:t,chat:e,close:n}){let o=r=>{n(),Wg(e,r)};return s(De,{title:a("pins-title"),close:n,children:s("ul",{class:"pin-list",children:e.pins.value.map(r=>s("li",{children:[s("button",{type:"button",class:"pick",onClick:()=>o(r),children:[s("small",{children:[P(r.from)," · ",Ae(r.sent_at)]}),s("span",{dir:"auto",children:Ug(t,e,r)})]}),e.mayDescribe&&e.isWritable&&s($,{icon:"close",label:a("pins-unpin"),onClick:()=>{t.run(()=>hr(t,e,r,!1))}})]},r.key))})})}function Ug(t,e,n){return e.folds(n.from)?a("blocks-folded"):ie(n,t.user)}function Wg(t,{key:e}){t.timeline.go({to:"item",item:e,takesFocus:!0})}var Kg=24,GS=140;function eu(t,e){let n=t.map(c=>we(c).replace(/\s/," ")),o=n.join(""),r=n.flatMap((c,u)=>Array.from({length:c.length},()=>u)),i=VS(e).flatMap(c=>{let u=o.indexOf(c);if(u<0)return[];let d=Math.max((r[u+c.length-1]??0)+1,r[u+c.length]??t.length);return[[r[u]??0,d]]}),l=[];for(let[c,u]of i.sort(([d],[f])=>d-f)){let d=l.at(-1);d&&t.slice(d[1],c).every(f=>f.trim()==="")?d[1]=Math.max(d[1],u):l.push([c,u])}return l}function qg(t,e){let n=[...t.replace(/\s+/g," ")],o=eu(n,e),r=o[0]?.[0]??0,i=r+GS,l=(f,p)=>n.slice(f,Math.min(p,i)).join(""),c=l(Math.max(0,r-Kg),r),u=[{text:r>Kg?`…${c.replace(/^\S* /,"")}`:c,isMatch:!1}],d=r;for(let[f,p]of o)u.push({text:l(d,f),isMatch:!1},{text:l(f,p),isMatch:!0}),d=p;return[...u,{text:l(d,i),isMatch:!1}].filter(f=>f.text!=="")}function VS(t){return(we(t).replace(/\s+/g," ").match(/"[^"]*"|[^" ]+/g)??[]).map(n=>n.replaceAll('"',"").trim()).filter(n=>n!=="")}var fo=200,YS=150,QS=3e3,zi=class{results=w({hits:[],isRunning:!0,since:null});#e;#t;#n;#o;#r;#s=!1;#i=new Set;#a=!1;#l=!1;constructor(e,n,o,r){this.#e=e,this.#t=()=>ZS(e,n,o),this.#n=r,this.#o=[e.onNotice("fetching",()=>this.results.value.hits.length<fo&&this.#c()),e.onNotice("timeline_changed",({conversation:i,keys:l,gone:c})=>{let u=new Set([...l,...c]);this.#i.add(i),this.#f(({item:d})=>d.conversation===i&&u.has(d.key))}),e.onNotice("timeline_stale",()=>{this.#a=!0,this.#f(()=>!0)})],this.#r=setTimeout(()=>{this.#m()},YS)}close(){this.#l=!0,clearTimeout(this.#r);for(let e of this.#o)e()}#f(e){let n=this.results.value.hits.filter(e);(async()=>{for(let r of n)this.#l||await this.#d(r)})().catch(this.#n)}async#d(e){let{key:n}=e.item,{items:o}=await this.#e.items("with"in e?{with:e.with}:{group:e.group},{around:n,limit:1}),r=o.find(l=>l.key===n&&l.type===e.item.type),i=this.results.value.hits.flatMap(l=>Hg(l,e)?r?{...l,item:r}:[]:l);this.results.value={...this.results.value,hits:i}}#c(){this.#s=!0,this.#r??=setTimeout(()=>{this.#m()},QS)}async#m(){let{isRunning:e}=this.results.value,n={hits:[],isRunning:e,since:null};this.#s=!1,this.#a=!1,this.#i.clear();try{for await(let{hits:o,since:r}of this.#t()){if(this.#l)return;n={hits:eP((e?this.results.value:n).hits,o),isRunning:e,since:r},e&&(this.results.value=n)}}catch(o){this.#n(o)}this.results.value={...n,isRunning:!1},this.#f(({item:o})=>this.#a||this.#i.has(o.conversation)),this.#r=void 0,this.#s&&!this.#l&&this.#c()}};async function*ZS(t,e,{place:n,from:o}){let r={limit:fo,...n&&{place:n}},i=o===void 0?"":`from:${o} `;yield*t.search(`${i}${e}`,r);for(let l of og(e))for await(let{hits:c,since:u}of t.search(`${i}@${l}`,r))yield{hits:c.filter(({item:d})=>d.type==="message"&&d.mentions.includes(l)),since:u}}function eP(t,e){let n=e.filter(o=>!t.some(r=>Hg(r,o)));return[...t,...n].sort((o,r)=>r.item.sent_at-o.item.sent_at).slice(0,fo)}function Hg({item:t},{item:e}){return t.conversation===e.conversation&&t.key===e.key}var Xg="match";function $g(t){A(()=>{let e=document.querySelector(".is-found .bubble-text");if(!(!e||t===""||!("highlights"in CSS)))return CSS.highlights.set(Xg,new Highlight(...tP(e,t))),()=>{CSS.highlights.delete(Xg)}})}function tP(t,e){let n=[],o=document.createTreeWalker(t,NodeFilter.SHOW_TEXT);for(let r=o.nextNode();r;r=o.nextNode()){let i=0;for(let l of r.textContent??"")n.push({character:l,node:r,offset:i}),i+=l.length}return eu(n.map(({character:r})=>r),e).flatMap(([r,i])=>{let l=n[r],c=n[i-1];if(!l||!c)return[];let u=new Range;return u.setStart(l.node,l.offset),u.setEnd(c.node,c.offset+c.character.length),u})}function tu(t,e,n,o){let[r,i]=g();if(A(()=>{if(e==="")return i(void 0);let l=new zi(t.iris,e,{place:n?.with,from:o},c=>I(ne(c)));return i({text:e,chat:n,from:o,search:l}),()=>l.close()},[t,n,o,e]),e!=="")return r?.text===e&&r.chat===n&&r.from===o?r.search.results.value:{hits:[],isRunning:!0,since:null}}function Jg({hits:t,isRunning:e,since:n}){return t.length>=fo?a("search-newest-only",{count:fo}):e||n===null?"":a("search-since",{time:he(n)})}function zg({app:t,chat:e,close:n}){let o=H(null),[r,i]=g(""),[l,c]=g(),u=tu(t,r.trim(),e),d=u?.hits??[],f=Math.max(0,d.findIndex(({item:k})=>k.key===l)),p=d[f]?.item.key;re(()=>o.current?.focus(),[]),A(()=>{p!==void 0&&e.timeline.go({to:"item",item:p,takesFocus:!1})},[e,p]),$g(e.timeline.move.value?"":r.trim());let m=k=>c(d.at((f+k)%d.length)?.item.key),h=k=>{k.key==="Enter"&&m(k.shiftKey?-1:1),k.key==="Escape"&&(k.stopPropagation(),n(),p!==void 0&&e.timeline.go({to:"item",item:p,takesFocus:!0}))},y=k=>{i(k),c(void 0)},v=u?Jg(u):"";return s("search",{class:"find",children:[s(S,{name:"search",size:17}),s("input",{ref:o,type:"search",placeholder:a("search-in-chat"),"aria-label":a("search-text"),value:r,onInput:k=>y(k.currentTarget.value),onKeyDown:h}),u?.isRunning&&s("span",{class:"spinner","aria-hidden":"true"}),s("span",{class:"find-count",role:"status",children:d.length>0?a("search-position",{at:f+1,count:d.length}):u&&!u.isRunning&&a("search-none")}),s($,{icon:"down",label:a("search-older"),class:"turned",disabled:d.length===0,onClick:()=>m(1)}),s($,{icon:"down",label:a("search-newer"),disabled:d.length===0,onClick:()=>m(-1)}),s($,{icon:"close",label:a("search-end"),onClick:n}),v&&s("p",{class:"find-reach",children:v})]})}function Gg({app:t,text:e,results:n,hasChats:o}){let{hits:r,isRunning:i}=n,l=!i&&r.length===0&&!o;return s(x,{children:[r.length>0&&s("section",{class:"hits","aria-label":a("search-messages"),children:[s("h3",{children:a("search-messages")}),s("ul",{children:r.map(c=>s(nP,{app:t,hit:c,text:e},`${c.item.conversation} ${c.item.key}`))})]}),s("div",{class:"hits-note",role:"status",children:[i&&s("p",{children:a("search-running")}),l&&s("p",{children:a("search-nothing",{text:e})}),!i&&r.length>0&&s("p",{class:"only-heard",children:a("search-count",{count:r.length})}),s("p",{children:Jg(n)})]})]})}function nP({app:t,hit:e,text:n}){let{item:o}=e,r=t.chatAt(e),i=qg(ie(o,t.user),n);return s("li",{children:s("button",{type:"button",class:"hit",onClick:({detail:c})=>{t.openChat(r),r.timeline.go({to:"item",item:o.key,takesFocus:c===0})},children:[s(te,{name:r.name.value,of:r.owner,size:"s",group:r.isGroup}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:r.name.value}),s("time",{class:"chat-row-time",children:Ae(o.sent_at)})]}),s("span",{class:"hit-text",children:[(r.isGroup||o.from===t.user)&&`${o.from===t.user?a("message-you"):P(o.from)}: `,s("bdi",{children:i.map(c=>c.isMatch?s("mark",{children:c.text},c):c.text)})]})]})]})})}function gr(t){return t?.type==="message"&&t.file!==void 0&&Be(t.file)==="picture"}function Yg(t,e){let n=[];for(let[o,r]of t.entries())Vg(r)&&r.text===""&&Vg(t[o-1])&&!e(o)?n.at(-1)?.push(o):n.push([o]);return n}function Vg(t){return gr(t)&&!t.reply_to&&!t.forwarded&&!t.doubtful}function Zg(t,e,n){let o=new Map;for(let{at:r,...i}of[...oP(t),...sP(t,n),...rP(t,n),...iP(t,e,n),...aP(t)])o.set(r,[...o.get(r)??[],i]);return o}function oP(t){if(!t.isEncrypted)return[];let{items:e}=t.timeline,n=[],o=e.findLastIndex(r=>t.isPlain(r));return o>=0&&n.push({at:o+1,text:a("chat-plain-text-ends"),isAlarm:!1}),t.shutOut.length>0&&n.push({at:e.length,text:zn(t.shutOut),isAlarm:!1}),n}function rP(t,e){let{items:n,has_older:o}=t.timeline.state.value;return t.keyChanges.value.flatMap(r=>{let i={at:ro(r,n),text:ig(r,e),isAlarm:!1};return i.at===0&&n.length>0&&o?[]:[r.can_agree?{...i,button:a("past-give",{name:P(r.user)}),agreesTo:r.user}:i]})}function sP(t,e){let{awaited:n,isEncrypted:o,shutOut:r}=t,l=(o?t.encryption.value?.without_keys??[]:[]).filter(c=>!n.includes(c)&&!r.includes(c));return[...Qg(t,e,n,ni),...Qg(t,e,l,oi)]}function Qg(t,e,n,o){if(n.length===0)return[];let{items:r}=t.timeline,i=r.findLastIndex(c=>c.type==="change"&&n.includes(c.user)),l=r.findIndex((c,u)=>u>i&&c.type==="message"&&c.from===e);return l<0&&t.isGroup?[]:[{at:l<0?r.length:l,text:o(n),isAlarm:!1}]}function iP(t,e,n){let{items:o,has_older:r}=t.timeline.state.value;return e.filter(i=>lP(i,t)).flatMap(i=>{let l=o.findIndex(({seq:d,sent_at:f})=>d===void 0||(i.seq===void 0?f>i.at:d>i.seq));if(l===0&&r)return[];let c={at:l<0?o.length:l,text:Wt(i,n),isAlarm:nr(i)};return[i.name==="not_admitted"&&t.encryption.value?.not_admitted.includes(i.user)?{...c,button:a("chat-review")}:c]})}function aP(t){return t.broughtBack.value.map(({user:e,encrypted:n})=>{let o=P(e),r=n?a("chat-brought-back-encrypted",{name:o}):a("chat-brought-back",{name:o});return{at:t.timeline.items.length,text:r,isAlarm:!1}})}function lP({name:t,conversation:e,user:n},o){return t==="identity_changed"&&o.keyChanges.value.some(r=>r.user===n)?!1:e!==void 0?e===o.conversation:o.isGroup?o.members.value?.some(r=>r.user===n)||o.timeline.items.some(({from:r})=>r===n):o.user===n}async function ey(t,e){let n=e.timeline.items.findLast(({type:o,from:r,sending:i})=>o==="message"&&r===t.user&&!i)?.seq;if(!(n===void 0||n<=e.readByOthers.value||e.standing.value!=="member"))try{let{by:o,delivered:r,read:i,members:l}=await t.iris.receipts(e.target,n),[c]=o;(e.isGroup?e.marks(r>=l?n:0,i>=l?n:0):c!==void 0&&e.marks(c.delivered,c.read))&&t.remember(e)}catch{}}function kn({file:t,problem:e="",origin:n,save:o,play:r}){let i=lt(t),l=Ue(t.size),c=i!==void 0;return s("div",{class:"file-card",children:[s("button",{type:"button",class:"file-icon","aria-label":a(c?"files-cancel-download":"files-save",{name:t.name}),onClick:c?()=>Ft(t):o,children:s(S,{name:c?"close":"download"})}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:t.name}),s("small",{children:c?a("files-progress",{done:Ue(i),size:l}):[l,n].filter(Boolean).join(" · ")}),c&&s("progress",{value:i,max:Math.max(t.size,1),"aria-label":t.name}),e!==""&&s("small",{children:e})]}),r&&s("button",{type:"button",class:"file-icon","aria-label":a("files-play-video",{name:t.name}),onClick:r,children:s(S,{name:"play"})})]})}var cP=8*2**20,ty=340,uP=120,dP=100;function ny({app:t,chat:e,file:n,open:o,failed:r}){let i=H(null),l=_n(t,n),[c,u]=g(void 0),d=Ce(c??l),f=lt(n),p=async C=>{let E=await Ge(t,e,n).catch(j=>{$n(j)?r(ne(j)):C&&I(ne(j))});E&&(E.type.startsWith("image/")&&await Ut(E)?u(E):r(a("files-cannot-show")))};A(()=>{if(n.size>cP||!i.current)return;let C=new IntersectionObserver(E=>{E.some(({isIntersecting:j})=>j)&&(C.disconnect(),p(!1))});return C.observe(i.current),()=>C.disconnect()},[]);let m=()=>{c?o():f===void 0?p(!0):Ft(n)},h=a(c?"files-open-picture":f===void 0?"files-load-picture":"files-cancel-download",{name:n.name}),y=c?h:`${h}, ${oy(n)}`,{style:v,isFlat:k}=nu(n);return s("button",{ref:i,type:"button",class:`picture${c?"":" is-preview"}${k?" is-flat":""}`,style:v,"aria-label":y,onClick:m,children:[d!==void 0&&s("img",{src:d,alt:"",draggable:!1}),!c&&s(yr,{file:n,icon:"download"})]})}function oy(t,e){let n=lt(t),o=Ue(t.size);return n?a("files-progress",{done:Ue(n),size:o}):[e,o].filter(Boolean).join(" · ")}function yr({file:t,icon:e,note:n}){return s("span",{class:"picture-state",children:[lt(t)===void 0?s(S,{name:e,size:16}):s("span",{class:"spinner","aria-hidden":"true"}),oy(t,n)]})}function _n(t,e){let[n,o]=g(void 0);return A(()=>{let r=t.iris.files.thumbnail(e);r&&Ut(r).then(i=>i&&o(r))},[]),n}function nu({width:t=1,height:e=1}){let n=Math.max(uP,Math.round(t*Math.min(1,ty/Math.max(t,e)))),o=Math.min(ty,Math.ceil(n*e/t));return{style:{"--width":`${n}px`,"--ratio":`${n} / ${o}`},isFlat:o<dP}}var fP={width:640,height:360};function ry({app:t,chat:e,file:n,save:o,failed:r}){let i=H(null),[l,c]=g(void 0),u=Ce(l),d=Ce(_n(t,n)),f=lt(n)!==void 0,{style:p}=nu({...fP,...n}),m=()=>{Ge(t,e,n).then(c,h=>($n(h)?r:I)(ne(h)))};if(re(()=>{u!==void 0&&document.activeElement===document.body&&i.current?.focus({preventScroll:!0})},[u]),u!==void 0){let h=()=>r(a("files-cannot-play-video")),y=({currentTarget:v})=>{v.videoWidth===0&&h()};return s("video",{ref:i,class:"picture is-flat",style:p,src:u,poster:d,"aria-label":n.name,controls:!0,autoplay:!0,playsInline:!0,onPlay:({currentTarget:v})=>$i(v),onLoadedData:y,onError:h})}return Be(n)!=="video"?s(kn,{file:n,save:o,play:m}):s("button",{type:"button",class:"picture is-poster",style:p,onClick:f?()=>Ft(n):m,children:[s("span",{class:"only-heard",children:a(f?"files-cancel-download":"files-play-video",{name:n.name})}),d!==void 0&&s("img",{src:d,alt:"",draggable:!1}),s("span",{class:"poster-sign",children:s(S,{name:f?"close":"play",size:26})}),s(yr,{file:n,icon:"download",note:n.duration_ms?co(n.duration_ms):void 0})]})}var pP=/\.(heic|heif|avif|jxl|tiff?|mkv|avi|3gp|wmv)$/i;function ou({app:t,chat:e,item:n}){let[o,r]=g(""),{file:i}=n;if(!i)return null;let l=()=>{Bt(t,e,n)},c=()=>{e.viewed.value=n.key};return o!==""?s(kn,{file:i,problem:o,save:l}):Xo(i)?s(ry,{app:t,chat:e,file:i,save:l,failed:r},i.id):Be(i)==="picture"?s(ny,{app:t,chat:e,file:i,open:c,failed:r},i.id):Be(i)==="voice"?s(Pg,{app:t,chat:e,file:i,failed:r},i.id):s(kn,{file:i,problem:pP.test(i.name)?a("files-format-not-shown"):"",save:l})}function sy({item:t,own:e,tabIndex:n}){let{mark:o,why:r}=mP(t,e),i=t.type==="message"?t.earlier_text:void 0;return s("details",{class:"bubble-doubt",children:[s("summary",{tabIndex:n,children:o}),s("p",{children:r}),i!==void 0&&i!==""&&s(x,{children:[s("p",{children:a("doubt-earlier")}),s("blockquote",{dir:"auto",children:i})]})]})}function mP(t,e){if(t.type==="deleted")return{mark:a("doubt-deletion"),why:a("doubt-why-deleted")};let n=e?a("doubt-why-own"):a("doubt-why",{name:P(t.from)});switch(t.type==="message"?t.doubt:void 0){case"edit":return{mark:a("doubt-edit"),why:n};case"deletion":return{mark:a("doubt-deletion"),why:a("doubt-why-deletion")};case"reaction":return{mark:a("doubt-reaction"),why:a("doubt-why-reaction")};default:return{mark:a("doubt-message"),why:n}}}var hP=450,gP=10,iy=56,yP=72;function ay({press:t,swipe:e}){let n=H(void 0),o=H(void 0),r=H(!1);A(()=>()=>clearTimeout(o.current),[]);let i=l=>{clearTimeout(o.current),n.current=void 0,l.style.removeProperty("--swipe")};return{onPointerDown:({pointerType:l,target:c,currentTarget:u,clientX:d,clientY:f})=>{l==="mouse"||c.closest("dialog, input, video")||(i(u),r.current=!1,n.current={x:d,y:f,isSwipe:!1},o.current=setTimeout(()=>{i(u),r.current=!0,t(d,f)},hP))},onPointerMove:({currentTarget:l,clientX:c,clientY:u})=>{let d=n.current;if(!d)return;let f=c-d.x,p=u-d.y;!d.isSwipe&&Math.hypot(f,p)<gP||(clearTimeout(o.current),d.isSwipe||=e!==void 0&&f>Math.abs(p),d.isSwipe?l.style.setProperty("--swipe",String(Math.max(0,Math.min(f,yP))/iy)):i(l))},onPointerUp:({currentTarget:l,clientX:c})=>{let u=n.current;i(l),u?.isSwipe&&c-u.x>=iy&&e?.()},onPointerCancel:({currentTarget:l})=>i(l),onTouchMove:l=>n.current?.isSwipe&&l.cancelable&&l.preventDefault(),onTouchEnd:l=>r.current&&l.cancelable&&l.preventDefault()}}function ly({app:t,chat:e,item:n,poll:o,tabIndex:r}){let[i,l]=g(!1),c=Ve(t,e,n),u=o.options.flatMap(({voters:p},m)=>p.includes(t.user)?m:[]),d=new Set(o.options.flatMap(({voters:p})=>p)).size,f=async p=>{let m=u.filter(v=>v!==p&&o.multiple),h=u.includes(p);await t.run(()=>t.iris.vote(e.with,n,h?m:[...m,p]))&&me(h?a("poll-vote-removed"):a("poll-vote-added"))};return s("fieldset",{class:`poll${o.multiple?" is-multiple":""}`,"aria-label":a("poll-label",{question:Pe(o.question)}),children:[s("strong",{dir:"auto",children:Pe(o.question)}),s("small",{children:o.multiple?a("poll-choose-several"):a("poll-choose-one")}),o.options.map(({text:p,voters:m},h)=>s("button",{type:"button",class:"poll-option",tabIndex:r,"aria-pressed":u.includes(h),"aria-disabled":!c,onClick:()=>c&&void f(h),children:[s("span",{class:"poll-mark",children:u.includes(h)&&s(S,{name:"check",size:14})}),s("span",{class:"poll-text",dir:"auto",children:Pe(p)}),s("span",{class:"poll-count",role:"img","aria-label":a("poll-votes",{count:m.length}),children:m.length}),s("span",{class:"poll-bar",style:{"--share":`${100*m.length/Math.max(d,1)}%`}})]},h)),d===0?s("small",{class:"poll-foot",children:a("poll-no-votes")}):s("button",{type:"button",class:"poll-foot",tabIndex:r,onClick:()=>l(!0),children:a("poll-people",{count:d})}),i&&s(vP,{poll:o,me:t.user,close:()=>l(!1)})]})}function vP({poll:t,me:e,close:n}){Te(n);let o=r=>new Intl.ListFormat(ae()).format(r.map(i=>i===e?a("message-you"):P(i)));return s(G,{title:a("poll-voters"),close:n,children:[s("p",{class:"dialog-subject",dir:"auto",children:Pe(t.question)}),s("dl",{class:"poll-voters",children:t.options.map(({text:r,voters:i},l)=>s("div",{children:[s("dt",{children:[s("bdi",{children:Pe(r)})," ",s("span",{children:a("poll-votes",{count:i.length})})]}),s("dd",{children:o(i)})]},l))})]})}var bP=/[\u05d0-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/,wP=new RegExp("^(?:\\p{Extended_Pictographic}(?:\\p{Emoji_Modifier}|\\uFE0F|\\u200D\\p{Extended_Pictographic})*){1,3}$","u");function Gi({item:t,me:e,tabIndex:n}){let{text:o,pieces:r}=t;if(wP.test(o.trim())&&!t.reply_to&&!t.file)return s("span",{class:"bubble-emoji",children:o.trim()});let i=l=>l.block?s(au,{code:l.text,tabIndex:n}):iu(l,e);return s("div",{class:cy(o),dir:"auto",children:su(r,l=>l.map(i))})}function ru({text:t}){return s("div",{class:cy(t),dir:"auto",children:Pe(t)})}function su(t,e){return _P(t.map(kP)).map(n=>n[0]?.quote?s("blockquote",{children:e(n)}):e(n))}function cy(t){return bP.test(t)?"bubble-text is-block":"bubble-text"}function kP(t,e,n){let o=n[e-1];return(o?.block||o?.quote&&!t.quote)&&!t.block?{...t,text:t.text.replace(/^\r?\n/,"")}:t}function _P(t){let e=[];for(let n of t){let o=e.at(-1);o&&o[0]?.quote===n.quote?o.push(n):e.push([n])}return e}function iu(t,e){let{bold:n,italic:o,strike:r,code:i,mention:l,link:c}=t,u=Pe(t.text),d=i?s("code",{children:u}):u;return c!==void 0&&(d=s("a",{href:c,target:"_blank",rel:"noopener noreferrer",dir:"ltr",children:u})),l!==void 0&&(d=s("bdi",{class:`mention${l===e?" is-me":""}`,title:`@${l}`,children:["@",P(l)]})),t.mentions_all&&(d=s("bdi",{class:"mention is-me",children:u})),r&&(d=s("s",{children:d})),o&&(d=s("em",{children:d})),n?s("strong",{children:d}):d}function au({code:t,tabIndex:e}){return s("div",{class:"code-block",children:[s("pre",{dir:"ltr",children:Pe(t)}),s("button",{type:"button","aria-label":a("message-copy-code"),title:a("message-copy-code"),tabIndex:e,onClick:()=>ao(t),children:s(S,{name:"copy",size:16})})]})}var uy=12,lu=10;function dy({app:t,chat:e,item:n,opens:o,closes:r,isFound:i,hasMenu:l,isTabStop:c,isTile:u,openMenu:d}){let[f,p]=g(!1),m=n.from===t.user,h=m?a("message-you"):P(n.from),y=n.type==="message"&&n.forwarded?`${h}, ${a("message-forwarded")}`:h,v=c?0:-1,k=Ve(t,e,n)?()=>e.beginReply(n):void 0,C=(q,b)=>d({key:n.key,x:q,y:b,view:"menu"}),E=(q,b="menu")=>{let{left:T,bottom:D}=q.getBoundingClientRect();d({key:n.key,x:T,y:D,view:b})},j=ay({press:C,swipe:k}),W=q=>{let{key:b,target:T,currentTarget:D,ctrlKey:O,metaKey:J,altKey:K,shiftKey:Le}=q;if(T!==D||O||J||K)return;let ve=D.querySelector(".bubble")??D;if(b==="Enter"||b==="ContextMenu"||b==="F10"&&Le)E(ve);else if(b==="r"&&k)k();else if(b==="+"&&k)E(ve,"emoji");else if(b==="e"&&io(t,e,n))e.beginEdit(n);else return;q.preventDefault()},N=q=>{let b=getSelection();b?.isCollapsed===!1&&b.containsNode(q.currentTarget,!0)||q.target.closest("a, dialog, video")||(q.preventDefault(),C(q.clientX,q.clientY))},B={"is-own":m,opens:o,closes:r,"is-found":i,"has-menu":l,"is-waiting":n.sending,"is-deleted":n.type==="deleted"},R=Object.entries(B).flatMap(([q,b])=>b?q:[]);return s("article",{class:["message",...R].join(" "),"data-key":n.key,"data-seq":n.seq,tabIndex:v,"aria-label":a("message-label",{author:y,text:ie(n,t.user),time:to(n.sent_at)}),onKeyDown:W,onContextMenu:N,onPointerEnter:({pointerType:q})=>p(q==="mouse"),onPointerLeave:()=>p(!1),...j,children:[e.isGroup&&!m&&o&&!u&&s(uu,{user:n.from}),s("div",{class:"bubble",children:[e.isGroup&&!m&&o&&!u&&s(du,{user:n.from}),n.doubtful&&s(sy,{item:n,own:m,tabIndex:v}),u&&n.type==="message"?s(ou,{app:t,chat:e,item:n}):s(SP,{app:t,chat:e,item:n,tabIndex:v}),s(PP,{chat:e,item:n,own:m}),n.type==="message"&&s("span",{class:"message-actions",children:[f&&k&&s(cu,{icon:"smile",label:a("menu-react"),act:q=>E(q,"reactions")}),f&&k&&s(cu,{icon:"reply",label:a("menu-reply"),act:k}),s(cu,{icon:"more",label:a("menu-open"),act:E})]})]}),n.type==="message"&&n.reactions.some(({emoji:q})=>!Fo(n.poll,q))&&s(EP,{app:t,chat:e,item:n,tabIndex:v})]})}function uu({user:t}){return s(te,{name:P(t),of:{user:t},size:"xs"})}function du({user:t}){return s("span",{class:`bubble-name ink-${yn(t)}`,children:[P(t),s(Fi,{user:t})]})}function SP({app:t,chat:e,item:n,tabIndex:o}){return n.type==="deleted"?s("span",{class:"bubble-deleted",children:[s(S,{name:"block",size:15})," ",ie(n,t.user)]}):n.type!=="message"?s("span",{class:"bubble-other",children:ie(n,t.user)}):s(x,{children:[n.forwarded&&s("span",{class:"bubble-forwarded",children:[s(S,{name:"forward",size:13})," ",a("message-forwarded")]}),n.reply_to&&s(xP,{quote:n.reply_to,chat:e,me:t.user,tabIndex:o}),n.file&&s(ou,{app:t,chat:e,item:n}),n.poll&&s(ly,{app:t,chat:e,item:n,poll:n.poll,tabIndex:o}),!n.poll&&(n.text!==""||!n.file)&&s(Gi,{item:n,me:t.user,tabIndex:o})]})}function PP({chat:t,item:e,own:n}){let o=e.expires_at===void 0?void 0:a("message-expires",{time:he(e.expires_at)}),r=n&&e.type!=="deleted"?Fs(t,e):void 0;return s("span",{class:"bubble-meta",children:[e.type==="message"&&e.edited&&s("span",{class:"bubble-edited",children:a("message-edited")}),o&&s("span",{class:"bubble-timer",role:"img","aria-label":o,title:o,children:s(S,{name:"timer",size:13})}),e.sending==="queued"&&s("span",{"aria-hidden":"true",children:a("ticks-queued")}),r==="undelivered"&&!t.isGroup&&s("span",{"aria-hidden":"true",children:a("ticks-undelivered")}),s("time",{title:he(e.sent_at),children:to(e.sent_at)}),r&&s(qt,{state:r})]})}function cu({icon:t,label:e,act:n}){return s("button",{type:"button",tabIndex:-1,"aria-label":e,title:e,onClick:o=>n(o.currentTarget),children:s(S,{name:t,size:18})})}function xP({quote:t,chat:e,me:n,tabIndex:o}){let{from:r,id:i,key:l,state:c,edited:u}=t,d=l??(i===void 0?void 0:{from:r,id:i}),f=({detail:p})=>{d!==void 0&&e.timeline.go({to:"item",item:d,takesFocus:p===0})};return s("button",{type:"button",class:`quote ink-${yn(r)}${c==="shown"?"":" is-gone"}`,tabIndex:o,title:a("quote-jump"),onClick:f,children:[s("span",{class:"quote-name",children:[r===n?a("message-you"):P(r),u&&s("small",{children:[" · ",a("message-edited")]})]}),s("span",{class:"quote-text",dir:"auto",children:e.folds(r)?a("blocks-folded"):Up(t)})]})}function EP({app:t,chat:e,item:n,tabIndex:o}){let r=Ve(t,e,n),i=n.reactions.map(({emoji:c,users:u})=>({emoji:c,users:u.filter(d=>!e.folds(d))})).filter(({emoji:c,users:u})=>u.length>0&&!Fo(n.poll,c)),l=i.length-uy;return s("div",{class:"reactions",children:[i.slice(0,uy).map(({emoji:c,users:u})=>{let d=a("reaction-by",{emoji:c,names:AP(u,t.user)});return s("button",{type:"button",class:"reaction",tabIndex:o,"aria-pressed":u.includes(t.user),"aria-disabled":!r,"aria-label":d,title:d,onClick:()=>r&&void Wi(t,e,n,c),children:[s("bdi",{children:c}),u.length>1&&u.length]},c)}),l>0&&s("span",{class:"reaction",children:["+",l]})]})}function AP(t,e){let n=t.slice(0,lu).map(o=>o===e?a("message-you"):P(o));return t.length>lu&&n.push(a("reaction-others",{count:t.length-lu})),new Intl.ListFormat(ae()).format(n)}function fy({app:t,chat:e,first:n,opens:o,children:r}){let i=n.from===t.user;return s("div",{class:`album${i?" is-own":""}${o?" opens":""}`,children:[e.isGroup&&!i&&o&&s(uu,{user:n.from}),e.isGroup&&!i&&o&&s(du,{user:n.from}),s("div",{class:"album-tiles",children:r}),n.text!==""&&s("div",{class:"album-caption",children:s(Gi,{item:n,me:t.user,tabIndex:-1})})]})}function py({app:t,user:e,close:n}){let o=P(e),r=()=>bn(t,e,!0).then(()=>I(a("chat-blocked",{name:o})));return s(ke,{title:a("panels-block",{name:o}),text:a("blocks-effect",{name:o}),verb:a("blocks-verb"),work:r,close:n})}function my({app:t}){let e=[...Dt.value].sort((n,o)=>P(n).localeCompare(P(o)));return e.length===0?null:s("section",{"aria-label":a("blocks-list"),children:[s("h3",{children:a("blocks-list")}),s("ul",{class:"member-list",children:e.map(n=>s("li",{class:"member",children:[s(te,{name:P(n),of:{user:n},size:"s"}),s("span",{class:"member-name",children:s(_e,{user:n})}),s("button",{type:"button",class:"link","aria-label":a("panels-unblock",{name:P(n)}),onClick:()=>{t.run(()=>bn(t,n,!1))},children:a("chat-unblock")})]},n))})]})}function hy({chat:t,item:e,opens:n}){if(!n)return s("div",{"data-key":e.key,"data-seq":e.seq});let o=()=>{t.unfolded.value=new Set(t.unfolded.value).add(e.from)};return s("details",{class:"change folded","data-key":e.key,"data-seq":e.seq,children:[s("summary",{children:[s(S,{name:"block",size:14})," ",a("blocks-folded")]}),a("chat-blocked",{name:P(e.from)})," ",s("button",{type:"button",class:"link",onClick:o,children:a("blocks-unfold")})]})}function gy({app:t,openFirst:e}){let n=r=>{t.filter.value=r},o=r=>{r.key!=="Enter"||t.filter.value.trim()===""||(r.preventDefault(),e())};return s("label",{class:"search",children:[s(S,{name:"search",size:17}),s("input",{type:"search",placeholder:a("list-search"),"aria-label":a("list-search-label"),autocomplete:"off",spellcheck:!1,value:t.filter.value,onInput:r=>n(r.currentTarget.value),onKeyDown:o})]})}function yy({app:t,narrowing:e,narrow:n}){let o=[...t.chats.value.values()],r=[!1,!0].flatMap(l=>Gn(o,{filter:"",archived:l})),i=pn(o).filter(l=>l!==t.user).sort((l,c)=>P(l).localeCompare(P(c)));return s("div",{class:"search-filters",children:[s("select",{class:"field field-small","aria-label":a("search-from"),value:e.from??"",onChange:({currentTarget:l})=>n({...e,from:l.value||void 0}),children:[s("option",{value:"",children:a("search-from-anybody")}),s("option",{value:t.user,children:a("search-from-you")}),i.map(l=>s("option",{value:l,children:P(l)},l))]}),s("select",{class:"field field-small","aria-label":a("search-in"),value:e.chat?.key??"",onChange:({currentTarget:l})=>n({...e,chat:t.chats.value.get(l.value)}),children:[s("option",{value:"",children:a("search-in-all")}),r.map(l=>s("option",{value:l.key,children:l.name.value},l.key))]})]})}function Vi(t,e){let{matches:n}=wn(t,[]);return n.filter(o=>!Bn(o)&&!e.some(({key:r})=>r===ct(o)))}function vy({users:t,open:e}){return t.length===0?null:s("section",{class:"hits","aria-label":a("search-colleagues"),children:[s("h3",{children:a("search-colleagues")}),s("ul",{children:t.map(n=>s("li",{children:s("button",{type:"button",class:"hit is-person",onClick:()=>e(n),children:[s(te,{name:P(n),of:{user:n},size:"s"}),s(_e,{user:n})]})},n))})]})}var CP=50;function Yi(t){let[e,n]=g(""),o=Gn(t.chats.value.values(),{filter:e,archived:!1}),r=Vi(e,o),i=[...o.filter(c=>c.isWritable).map(({key:c,name:u,isGroup:d,owner:f})=>({key:c,name:u.value,isGroup:d,owner:f})),...r.map(c=>({key:ct(c),name:P(c),isGroup:!1,owner:{user:c}}))];return{field:s("input",{class:"field",type:"search",autofocus:!0,placeholder:a("forward-search"),"aria-label":a("forward-search"),value:e,onInput:c=>n(c.currentTarget.value)}),matching:i.slice(0,CP)}}function by({app:t,from:e,item:n,close:o}){let{field:r,matching:i}=Yi(t),[l,c]=g([]),u=L(),d=[...new Map([...i,...l].map(m=>[m.key,m])).values()],f=H(void 0);re(()=>()=>f.current?.abort(),[]);let p=async()=>{f.current=new AbortController;let{signal:m}=f.current;try{await fg(t,e,n,l.map(({key:h})=>t.chatOf(h)),m)}catch(h){if(m.aborted)return;throw h}finally{f.current=void 0}o(),I(a("forward-done",{names:l.map(({name:h})=>h).join(", ")}))};return s(G,{title:a("forward-title"),close:o,children:[s("p",{class:"dialog-subject",dir:"auto",children:ie(n,t.user)}),r,s(z,{attempts:u,submit:p,class:"forward",children:[s("div",{class:"pick-list",children:[d.map(m=>s("label",{class:"pick",children:[s(te,{name:m.name,of:m.owner,size:"s",group:m.isGroup}),s("span",{children:m.name}),s("input",{type:"checkbox",checked:l.some(({key:h})=>h===m.key),onChange:h=>c(h.currentTarget.checked?[...l,m]:l.filter(({key:y})=>y!==m.key))})]},m.key)),d.length===0&&s("p",{class:"hint",children:a("forward-no-chat")})]}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",disabled:l.length===0,children:a("menu-forward")})})]})]})}var OP=200;function wy({app:t,chat:e,item:n,close:o}){let r=[...new Set(n.reactions.flatMap(({users:l})=>l))],i=l=>n.reactions.flatMap(({emoji:c,users:u})=>u.includes(l)?c:[]).join(" ");return s(G,{title:a("info-title"),close:o,children:[s("p",{class:"dialog-subject",dir:"auto",children:ie(n,t.user)}),s(Qi,{title:a("menu-reactions"),users:r,note:i}),e.isGroup&&n.from===t.user&&n.seq!==void 0&&s(MP,{app:t,chat:e,seq:n.seq})]})}function MP({app:t,chat:e,seq:n}){let[o,r]=g(),i=t.state.value.status==="connecting";if(A(()=>{i||t.iris.receipts(e.target,n).then(r,p=>r(ne(p)))},[t,e,n,i]),typeof o!="object")return s("p",{class:"hint",role:"status",children:o??(i?a("info-offline"):a("info-loading"))});let l=ql(e,n).filter(p=>p!==t.user),c=o.by.filter(({user:p})=>!l.includes(p)),u=o.by.filter(p=>p.read>=n&&l.includes(p.user)),d=c.filter(p=>p.read>=n).map(({user:p})=>p),f=c.filter(p=>p.read<n&&p.delivered>=n).map(({user:p})=>p);return s(x,{children:[s(Qi,{title:a("info-read-by"),users:d}),s(Qi,{title:a("info-delivered-to"),users:f}),s(Qi,{title:a("ticks-undelivered"),users:l}),s("p",{class:"hint",role:"status",children:a("info-counts",{read:o.read-u.length,members:o.members})})]})}function Qi({title:t,users:e,note:n}){return e.length===0?null:s("section",{class:"people","aria-label":t,children:[s("h3",{children:t}),s("ul",{children:e.slice(0,OP).map(o=>s("li",{class:"member",children:[s(te,{name:P(o),of:{user:o},size:"s"}),s("span",{class:"member-name",children:P(o)}),n&&s("bdi",{class:"people-note",children:n(o)})]},o))})]})}var TP=2e3;function ky(t){return P(t)===t?t:`${P(t)} (${t})`}async function IP(t,e){return t.keys.isOn?(await Promise.all(e.map(o=>t.iris.encryption.conversation({with:o})))).every(o=>o.encrypted_from!==null||!o.allows_plain):!1}function _y({app:t,chat:e,item:n,close:o}){let r=L(),[i,l]=g(void 0),[c,u]=g(!0),[d,f]=g(""),[p,m]=g(!1),[h]=g(n.file?`[${n.file.name}] ${n.text}`:n.text),y=async()=>{let E=await t.iris.reportRecipients(n.from);u(await IP(t,E)),l(E)};A(()=>{y().catch(E=>f(ne(E)))},[]);let v=E=>a(c?"report-goes-to":"report-goes-to-plain",{names:E.map(ky).join(", ")}),k=[ky(n.from),e.isGroup?e.name.value:a("report-direct"),he(n.sent_at)].join(`
`),C=async E=>{p&&await bn(t,n.from,!0);let j=wl({heading:a("report-heading"),origin:k,text:h,comment:E});for(let W of i??[])await t.iris.send({to:W,text:j});o(),I(a("report-sent"))};return s(G,{title:a("report-title"),close:o,children:s(z,{attempts:r,submit:E=>C(E("comment")),children:[s("p",{class:"report-copy",dir:"auto",tabIndex:0,children:[s("small",{children:k}),h]}),s("p",{role:"status",children:i&&(i.length>0?v(i):a("report-nobody"))}),d!==""&&s(ue,{text:d}),s("label",{children:[a("report-comment"),s("textarea",{class:"field",name:"comment",rows:2,maxLength:TP,dir:"auto"})]}),!Ne(n.from)&&s(Z,{label:a("panels-block",{name:P(n.from)}),on:p,set:m}),s("div",{class:"dialog-buttons",children:[s(wt,{attempts:r,close:o}),s("button",{type:"submit",class:"button",disabled:!i?.length,children:a("report-send")})]})]})})}var vr=8,RP={ArrowDown:1,ArrowRight:1,ArrowUp:-1,ArrowLeft:-1};function Sy({app:t,chat:e,item:n,request:o,close:r}){let[i,l]=g(o.view),c=H(null);Te(r);let u=p=>{if(p!=="emoji"&&c.current?.close(),typeof p=="string"){l(p);return}r(),p()},d=p=>u(()=>{Wi(t,e,n,p)});if(i==="forward")return s(by,{app:t,from:e,item:n,close:r});if(i==="info")return s(wy,{app:t,chat:e,item:n,close:r});if(i==="block")return s(py,{app:t,user:n.from,close:r});if(i==="report")return s(_y,{app:t,chat:e,item:n,close:r});if(i==="pin")return s(ke,{title:a("pins-full"),text:a("pins-full-text",{count:Zc}),verb:a("pins-pin"),isHarmless:!0,work:()=>hr(t,e,n,!0),close:r});if(i==="delete"){let p=n.from===t.user?a("delete-own"):a("delete-as-admin",{name:P(n.from)}),m=()=>t.iris.delete(e.with,n).then(()=>me(a("message-deleted-by-you")));return s(ke,{title:a("delete-title"),text:p,verb:a("menu-delete"),work:m,close:r})}let f=zc(n,t.user);return s(LP,{dialog:c,at:o,view:i,close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:ie(n,t.user)}),i==="emoji"?s(Hi,{app:t,pick:d}):s("div",{role:"menu","aria-label":a("menu-open"),onKeyDown:DP,children:[Ve(t,e,n)&&s("div",{class:"menu-quick",children:[gg.map(p=>s("button",{type:"button",role:"menuitemcheckbox","aria-checked":f.includes(p),onClick:()=>d(p),children:p},p)),s("button",{type:"button",role:"menuitem","aria-label":a("menu-all-emoji"),title:a("menu-all-emoji"),onClick:()=>u("emoji"),children:s(S,{name:"plus"})})]}),i==="menu"&&NP(t,e,n).map(({icon:p,label:m,leadsTo:h})=>s("button",{type:"button",role:"menuitem",class:`menu-entry${h==="delete"?" is-danger":""}`,onClick:()=>u(h),children:[s(S,{name:p,size:18})," ",m]},p))]})]})}function NP(t,e,n){let o=e.isGroup&&n.from===t.user&&n.seq!==void 0,r=e.pins.value.some(({key:c})=>c===n.key),i=!r&&e.pins.value.length>=Zc?"pin":()=>{t.run(()=>hr(t,e,n,!r))};return[Ve(t,e,n)&&{icon:"reply",label:a("menu-reply"),leadsTo:()=>e.beginReply(n)},io(t,e,n)&&{icon:"compose",label:a("menu-edit"),leadsTo:()=>e.beginEdit(n)},n.text!==""&&{icon:"copy",label:a("menu-copy"),leadsTo:()=>ao(n.text)},n.file!==void 0&&{icon:"download",label:a("menu-save"),leadsTo:()=>{Bt(t,e,n)}},{icon:"forward",label:a("menu-forward"),leadsTo:"forward"},Ve(t,e,n)&&e.mayDescribe&&!e.isAsking&&{icon:"pin",label:a(r?"pins-unpin":"pins-pin"),leadsTo:i},(o||n.reactions.length>0)&&{icon:"info",label:o?a("menu-readers"):a("menu-reactions"),leadsTo:"info"},e.isGroup&&n.from!==t.user&&!Ne(n.from)&&{icon:"block",label:a("panels-block",{name:P(n.from)}),leadsTo:"block"},t.keys.isOn&&n.from!==t.user&&{icon:"alert",label:a("report-menu"),leadsTo:"report"},ug(t,e,n)&&{icon:"trash",label:a("menu-delete"),leadsTo:"delete"}].filter(c=>c!==!1)}function DP(t){let e=[...t.currentTarget.querySelectorAll("button")],n=RP[t.key],o={Home:0,End:-1}[t.key],r=n===void 0?o:(e.indexOf(t.target)+n)%e.length;r!==void 0&&(t.preventDefault(),e.at(r)?.focus())}function LP({dialog:t,at:e,view:n,close:o,children:r}){re(()=>{let l=t.current;if(!l)return;l.open||l.showModal(),l.querySelector(".menu-entry")?.focus();let c=e.y+l.offsetHeight+vr>innerHeight?e.y-l.offsetHeight:e.y;l.style.setProperty("--left",`${Math.max(vr,Math.min(e.x,innerWidth-l.offsetWidth-vr))}px`),l.style.setProperty("--top",`${Math.max(vr,Math.min(c,innerHeight-l.offsetHeight-vr))}px`)},[t,e,n]);let i=l=>{l.preventDefault(),t.current?.close(),o()};return s("dialog",{ref:t,class:"menu","aria-label":a("menu-open"),onCancel:i,onKeyDown:l=>l.key==="Escape"&&l.stopPropagation(),onClick:l=>l.target===t.current&&i(l),onContextMenu:l=>l.preventDefault(),children:s("div",{class:"menu-body",children:r})})}function Py(t,e){let n=(r,i)=>i.split(".").reduce((l,c)=>l[c],r);class o extends xt{shouldComponentUpdate(i){return e.some(l=>n(this.props,l)!==n(i,l))}render(){return Rr(t,this.props)}}return o}var FP=14,jP=20,Zi=80,BP=/:\/\/|[.\u2024\u3002\uff0e\uff61]/u;function xy(t){if(t.flatMap(({blocks:r})=>r).reduce((r,i)=>r+fu(i),0)<=jP)return;let n=FP,o=r=>{if(n<=0)return[];let i=fu(r)<=n?r:{...r,pieces:WP(r.pieces,Math.ceil(n))};return n-=fu(r),[i]};return t.map(r=>({...r,blocks:r.blocks.flatMap(o)})).filter(({blocks:r})=>r.length>0)}function Ey(t){let e=[];for(let{link:n,...o}of t){let r=e.at(-1);n!==void 0&&r?.link===n?r.pieces.push(o):e.push({pieces:[o],...n!==void 0&&{link:n}})}return e}function Ay(){let t;return(e,n)=>{let o=UP(e),r=Un(n),i=[r,`https://${r}`,`mailto:${r}`].includes(e)&&r.toLowerCase().replace(/^https?:\/\//,"").split(/[/?#]/)[0]===o,l=o===t&&!BP.test(r);return t=o,i||l||e.startsWith("tel:")&&r.replace(/[^\d+]/g,"")===o?void 0:o}}function UP(t){try{let{host:e,pathname:n}=new URL(t);return e||n}catch{return t}}function fu({type:t,name:e,pieces:n}){let o=Un(n).split(`
`).reduce((r,i)=>r+Math.max(1,Math.ceil(i.length/Zi)),e?1:0);return t==="field"?o/2:o}function WP(t,e){let n=[],o=e*Zi,r=0;for(let i of t){let l="";for(let c of i.text){let u=c===`
`?Zi-r%Zi:1;if(r+=u,o-=u,o<=0)return[...n,{...i,text:c===`
`?l:`${l}…`}];l+=c}n.push(i)}return n}function Oy({app:t,chat:e,item:n}){let[o,r]=g(!1),i=()=>t.iris.delete(e.with,n).then(()=>me(a("message-deleted-by-you")));return s("div",{class:"webhook-notice","data-key":n.key,"data-seq":n.seq,children:[s("span",{class:"webhook-label",children:[s(S,{name:"unlocked",size:13})," ",s("bdi",{children:V(n.webhook)})," · ",a("webhook-label")]}),s(qP,{structure:n.structure??KP(n)}),s("span",{class:"bubble-meta",title:he(n.sent_at),children:to(n.sent_at)}),e.isAdmin&&vn(t,e)&&s($,{icon:"trash",label:a("webhook-delete-notice"),onClick:()=>r(!0)}),o&&s(ke,{title:a("delete-title"),text:a("delete-as-admin",{name:V(n.webhook)}),verb:a("menu-delete"),work:i,close:()=>r(!1)})]})}function KP({text:t,linked_text:e}){return{sections:[{blocks:[{type:"text",pieces:e??[{text:t}]}]}]}}function qP({structure:t}){let[e,n]=g(!1),o=xy(t.sections),r=Ay(),i=Wl(t),l=Kl(t);return s("div",{class:"notice-content",children:[i&&s("p",{class:"notice-heading",children:i}),(e||!o?t.sections:o).map(c=>HP(c,r)),o&&s("button",{type:"button",class:"link notice-more","aria-expanded":e,onClick:()=>n(!e),children:e?a("webhook-show-less"):a("webhook-show-all")}),l&&s("p",{class:"notice-cut",children:l})]})}function HP({attachment:t,colour:e,blocks:n},o){return s("div",{class:`notice-section${t?" is-attachment":""}`,style:e===void 0?void 0:{borderColor:e},children:n.map(r=>XP(r,o))})}function XP({type:t,name:e,pieces:n},o){return t==="divider"?s("hr",{}):s("div",{class:`bubble-text is-block notice-${t.replace("_","-")}`,dir:"auto",children:[e&&s("div",{class:"notice-field-name",children:Cy(e,o)}),su(n,r=>Cy(r,o))]})}function Cy(t,e){return Ey(t).map(({pieces:n,link:o})=>{let r=n.map(l=>l.block?s(au,{code:l.text,tabIndex:0}):iu(l,""));if(o===void 0)return r;let i=e(o,n);return s("a",{href:o,title:o,target:"_blank",rel:"noopener noreferrer",children:[s("bdi",{children:r}),i!==void 0&&s(x,{children:[" ",s("bdi",{class:"notice-host",dir:"ltr",children:i})]})]})})}var $P=5*6e4;function Ty(t,e,n,o){let r=t[e],i=t[e+1],l=t.slice(0,e).findLast(({type:f})=>f!=="lost"),c=r!==void 0&&r.type!=="lost"&&(!l||gn(l.sent_at)!==gn(r.sent_at)),u=r===n,d=r?.type==="change"&&r.change==="policy"?Bp(t.slice(0,e),o):void 0;return{day:c,unread:u,replaces:d,opens:u||!My(t[e-1],r),closes:i===n||!My(r,i)}}function My(t,e){return!t||!e||Rt(t)||Rt(e)?!1:t.from===e.from&&e.sent_at-t.sent_at<$P&&gn(t.sent_at)===gn(e.sent_at)}function pu({app:t,chat:e,lines:n=[]}){let[o,r]=g(!1),i=async l=>{r(!0),await t.run(()=>t.iris.encryption.agree(e.with,l)),r(!1)};return s(x,{children:n.map(({text:l,isAlarm:c,button:u,agreesTo:d})=>s("div",{class:`change about-keys${c?" is-alarm":""}`,children:[l," ",u&&s("button",{type:"button",class:"link",disabled:o,onClick:()=>{d===void 0?t.panel.value="encryption":i(d)},children:u})]}))})}function mu({app:t,chat:e,item:n,day:o,unread:r,lines:i}){return s(x,{children:[o&&s("div",{class:"day",role:"separator",children:s("span",{children:Oh(n.sent_at)})}),i&&s(pu,{app:t,chat:e,lines:i}),r&&s("div",{class:"unread-line",role:"separator",children:s("span",{children:a("chat-unread-line")})})]})}var Iy=Py(function({day:e,unread:n,lines:o,replaces:r,...i}){let{app:l,chat:c,item:u}=i;return s(x,{children:[!i.isTile&&s(mu,{app:l,chat:c,item:u,day:e,unread:n,lines:o}),u.type==="notice"?s(Oy,{app:l,chat:c,item:u}):Rt(u)?s("div",{class:"change","data-key":u.key,"data-seq":u.seq,title:u.type==="lost"?void 0:he(u.sent_at),children:[u.type==="timer"&&s(S,{name:"timer",size:14}),u.type==="change"?It(u,u.from,l.user,r):ie(u,l.user)]}):c.folds(u.from)&&!i.isFound?s(hy,{chat:c,item:u,opens:i.opens}):s(dy,{...i})]})},["item","opens","closes","day","unread","lines","replaces","isFound","hasMenu","isTabStop","isTile"]);function Ry({app:t,outgoing:e,refusal:n}){let{number:o,file:r}=e,i=[r&&Bl(r),e.text,e.poll?.question].filter(Boolean).join(" · ");return s("div",{class:"message is-own is-waiting is-failed opens closes",children:[s("div",{class:"bubble",children:[s(ru,{text:i}),s("span",{class:"bubble-meta",children:s(qt,{state:"failed"})})]}),s("div",{class:"failure",role:"alert",children:[s("span",{children:a("message-not-sent",{reason:Se(n.name)})}),s("button",{type:"button",class:"link",onClick:()=>{t.resend(o)},children:[s(S,{name:"retry",size:14})," ",a("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.discard(o)},children:[s(S,{name:"trash",size:14})," ",a("message-discard")]})]})]})}function Ny({app:t,message:e}){let{outbox_number:n,text:o,sent_at:r}=e;return s("div",{class:"message is-own is-failed opens closes",children:[s("div",{class:"bubble",children:[o?s(ru,{text:o}):s("span",{class:"bubble-other",children:a("message-yours-of",{time:he(r)})}),s("span",{class:"bubble-meta",children:[s("time",{title:he(r),children:Ae(r)}),s(qt,{state:"failed"})]})]}),s("div",{class:"failure",role:"status",children:[s("span",{children:a("message-lost-by-restore")}),o!==void 0&&s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.sendAgain(n))},children:[s(S,{name:"retry",size:14})," ",a("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.discardLost(n))},children:[s(S,{name:"trash",size:14})," ",a("message-discard")]})]})]})}function Dy({app:t,chat:e,message:n}){let{outbox_number:o,sent_at:r}=n,i=lg(e,t.user);return s("div",{class:"message is-own is-failed opens closes",children:[s("div",{class:"bubble",children:s("span",{class:"bubble-other",children:a("deletion-yours-of",{time:he(r)})})}),s("div",{class:"failure",role:"status",children:[s("span",{children:i?a("deletion-lost-with-agreement"):a("deletion-lost")}),!i&&s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.sendAgain(o))},children:[s(S,{name:"retry",size:14})," ",a("deletion-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.discardLost(o))},children:a("deletion-leave")})]})]})}var Ly=900,Fy=40;function Uy(t,e,n){let o=H(null),[r,i]=g(!0),[l,c]=g(),u=H(0),{timeline:d}=e,{has_older:f,has_newer:p,fetching:m,loading:h}=d.state.value,y=d.move.value,v=m&&t.state.value.status!=="connecting",k=Ot.value&&!GP(t),C=o.current?JP(o.current):[],E=o.current!==null&&o.current.scrollTop<u.current&&By(o.current)>=Fy,j=(R,q)=>{if(q.to==="item"){let T=Ky(R,d.find(q.item)?.key);return!T&&v?!1:(T||I(m?a("chat-jump-offline"):a("chat-jump-gone")),T?.scrollIntoView({block:"center"}),q.takesFocus&&T?.focus({preventScroll:!0}),c(T?.dataset.key),!0)}if(q.to==="unread"&&!n&&v)return!1;let b=q.to==="unread"?R.querySelector(".unread-line"):null;return R.scrollTop=b?R.scrollTop+hu(R,b)-R.clientHeight/4:R.scrollHeight,c(void 0),!0},W=()=>{let R=o.current;if(!R||h||d.move.peek())return;k&&VP(t,e,R);let q=By(R),b=!p&&q<Fy;i(b);let T=f&&R.scrollTop<Ly&&Ui(e,t.user)===0||p&&q<Ly;if(b){d.followEnd();return}let D=jy(R);(T||d.followsEnd||d.isFarFromMiddle(D))&&d.holdAt(D)};re(()=>{let R=o.current;!R||h||(y?.isRead&&j(R,y)?d.arrived():r&&!p&&!E?R.scrollTop=R.scrollHeight:zP(R,C),u.current=R.scrollTop,W())});let N=H(r);return N.current=r,re(()=>{let R=o.current;if(!R)return;let q=new ResizeObserver(()=>{N.current&&R.scrollTop>=u.current&&(R.scrollTop=R.scrollHeight)});for(let b of[R,...R.children])q.observe(b);return()=>q.disconnect()},[]),{scroller:o,isAtEnd:r,found:y?void 0:l,onScroll:W,onGesture:()=>{!y?.isRead||!o.current||(d.arrived(),d.holdAt(jy(o.current)))}}}function Wy(t){let e=t.getBoundingClientRect();return[...t.querySelectorAll("[data-key]")].filter(n=>{let{top:o,bottom:r}=n.getBoundingClientRect();return r>=e.top&&o<=e.bottom})}function JP(t){return Wy(t).map(e=>({key:e.dataset.key??"",top:hu(t,e)}))}function zP(t,e){for(let{key:n,top:o}of e){let r=Ky(t,n);if(!r)continue;let i=hu(t,r)-o;Math.abs(i)>=1&&(t.scrollTop+=i);return}}function jy(t){let e=Wy(t);return e[e.length>>1]?.dataset.key}function Ky(t,e){return e===void 0?null:t.querySelector(`[data-key="${CSS.escape(e)}"]`)}function hu(t,e){return e.getBoundingClientRect().top-t.getBoundingClientRect().top}function By(t){return t.scrollHeight-t.scrollTop-t.clientHeight}function GP(t){return t.dialog.value!=="none"||t.panel.value!=="none"&&matchMedia("(max-width: 720px)").matches}function VP(t,e,n){let{items:o,has_newer:r,last_seq:i}=e.timeline.state.value,l=o.findLast(({seq:m})=>m!==void 0)?.seq??0;if(e.unread===0&&l<=e.read.value)return;let c=n.getBoundingClientRect().bottom,u=[...n.querySelectorAll("[data-seq]")].findLast(m=>m.getBoundingClientRect().bottom<=c+8),d=Number(u?.dataset.seq??0),f=!r&&d===l?Math.max(d,i):d,p=o.find(m=>m.type==="unreadable"&&m.unreadable==="waiting"&&(m.seq??0)>e.read.value);t.readUpTo(e,Math.min(f,(p?.seq??1/0)-1))}function qy({app:t}){let e=t.onlyUnread.value;return s("button",{type:"button",class:"unread-filter","aria-pressed":e,onClick:()=>{t.onlyUnread.value=!e},children:a("list-only-unread")})}function Hy({app:t}){let e=t.list.value.filter(n=>n.isUnread);return s("p",{class:"unread-summary",children:[s("span",{role:"status",children:a("list-unread-chats",{count:e.length})}),s("button",{type:"button",class:"link","aria-disabled":e.length===0,onClick:()=>{Lm(t,e)},children:a("list-mark-all-read")})]})}function Xy({app:t,chat:e}){let[n,o]=g([]),{fetching:r}=e.timeline.state.value,i=e.mentionedAt.value;A(()=>{e.unread>0&&!r&&Yn(t.iris,e).then(o,()=>{})},[t,e,r,i]);let l=n.filter(({seq:d=0})=>d>e.read.value),[c]=l;if(!c)return null;let u=()=>e.timeline.go({to:"item",item:c.key,takesFocus:l.length===1});return s(x,{children:[s("span",{class:"badge",children:l.length>99?"99+":l.length}),s($,{icon:"at",class:"to-mention",label:a("chat-to-mention"),onClick:u})]})}var ea=class{#e;#t;constructor(e,n){this.#e=e,this.#t=n}get whole(){return this.within({x:0,y:0,scale:0})}get first(){let{width:e,height:n}=this.#e;return n>=3*e?this.within({x:0,y:0,scale:this.#n}):this.whole}get middle(){return{x:this.#t.width/2,y:this.#t.height/2}}isWhole({scale:e}){return e<=this.whole.scale}isNarrow({scale:e}){return e*this.#e.width<=this.#t.width+1}scaled(e,n,o){let{scale:r}=this.within({...e,scale:e.scale*n}),i=r/e.scale;return this.within({scale:r,x:o.x-(o.x-e.x)*i,y:o.y-(o.y-e.y)*i})}toggled(e,n){return this.isWhole(e)?this.scaled(e,Math.max(2.5,this.#n/e.scale),n):this.whole}moved(e,{x:n,y:o}){return this.within({...e,x:e.x+n,y:e.y+o})}within({x:e,y:n,scale:o}){let{width:r,height:i}=this.#e,l=Math.min(4,Math.max(o,Math.min(this.#n,this.#t.height/i))),c=(u,d)=>d>=0?d/2:Math.min(0,Math.max(d,u));return{scale:l,x:c(e,this.#t.width-l*r),y:c(n,this.#t.height-l*i)}}get#n(){return Math.min(1,this.#t.width/this.#e.width)}};var YP=8,$y=60,QP=350,ZP=300,ex=70;function Gy({zoom:t,view:e,change:n,step:o,close:r}){let i=H(new Map).current,l=H(void 0),c=H(Number.NEGATIVE_INFINITY),u=(d,f,p)=>{let{x:m,y:h}=Jy(d,f);Math.hypot(m,h)<YP?(p-c.current>QP&&n(y=>t.toggled(y,d)),c.current=p):Math.abs(m)>Math.max($y,Math.abs(h))&&t.isNarrow(e)?o(-Math.sign(m)):h>2*$y&&t.isWhole(e)&&r()};return{onPointerDown:d=>{d.button===0&&(d.currentTarget.setPointerCapture(d.pointerId),i.set(d.pointerId,br(d)),l.current=i.size===1?br(d):void 0)},onPointerMove:d=>{let f=i.get(d.pointerId);if(!f)return;let p=br(d),m=[...i.values()].find(h=>h!==f);i.set(d.pointerId,p),n(m?h=>t.scaled(h,zy(p,m)/zy(f,m),m):h=>t.moved(h,Jy(p,f)))},onPointerUp:d=>{i.delete(d.pointerId)&&l.current&&u(br(d),l.current,d.timeStamp)},onPointerCancel:({pointerId:d})=>{i.delete(d)},onWheel:d=>{let{deltaX:f,deltaY:p,ctrlKey:m}=d,h=br(d);d.preventDefault(),!m&&!t.isWhole(e)?n(y=>t.moved(y,{x:-f,y:-p})):n(y=>t.scaled(y,2**Math.max(-1,Math.min(1,-p/(m?ex:ZP))),h))}}}function br({clientX:t,clientY:e,currentTarget:n}){let{left:o,top:r}=n.getBoundingClientRect();return{x:t-o,y:e-r}}function Jy(t,e){return{x:t.x-e.x,y:t.y-e.y}}function zy(t,e){return Math.max(1,Math.hypot(t.x-e.x,t.y-e.y))}var ta=1.5,Vy=120;function oa({app:t,chat:e,viewed:n,items:o}){let r=n.value,i=o.filter(gr).filter(c=>c.key===r||!e.folds(c.from)),l=i.find(c=>c.key===r);return l?s(tx,{app:t,chat:e,viewed:n,item:l,pictures:i}):null}function tx({app:t,chat:e,viewed:n,item:o,pictures:r}){let i=H(null),l=H(null),[c,u]=g({width:1,height:1}),[d,f]=g(),[p,m]=g(),h=()=>{n.value=void 0},y=()=>i.current?.close();Te(y),re(()=>{i.current?.showModal();let D=new ResizeObserver(([O])=>O&&u({width:O.contentRect.width,height:O.contentRect.height}));return l.current&&D.observe(l.current),()=>D.disconnect()},[]);let{key:v,file:k}=o,C=p?.key===v?p.size:{width:k.width??1,height:k.height??1},E=new ea(C,c),j=D=>D?.key===v?E.within(D.view):E.first,W=r.indexOf(o),N={zoom:E,view:j(d),change:D=>f(O=>({key:v,view:D(j(O))})),step:D=>{n.value=r[W+D]?.key??v},close:y},{x:B,y:R,scale:q}=N.view,b={width:`${C.width*q}px`,height:`${C.height*q}px`,transform:`translate(${B}px, ${R}px)`},T=Gy(N);return s("dialog",{ref:i,class:"viewer","aria-label":k.name,onClose:h,onKeyDown:D=>sx(D,N),children:[s("header",{class:"viewer-bar",children:[s($,{icon:"close",label:a("parts-close"),onClick:y}),s(ox,{item:o,me:t.user,position:a("search-position",{at:W+1,count:r.length})}),s($,{icon:"minus",label:a("viewer-zoom-out"),onClick:()=>na(N,1/ta)}),s($,{icon:"plus",label:a("viewer-zoom-in"),onClick:()=>na(N,ta)}),s($,{icon:"download",label:a("save"),onClick:()=>{Bt(t,e,o)}})]}),s("div",{class:"viewer-middle",children:[s("div",{ref:l,class:`viewer-stage${E.isWhole(N.view)?"":" is-zoomed"}`,...T,children:s(rx,{app:t,chat:e,file:k,place:b,measured:D=>m({key:v,size:D})},v)}),s($,{icon:"down",label:a("viewer-previous"),class:`viewer-previous${W>0?"":" is-end"}`,onClick:()=>N.step(-1)}),s($,{icon:"down",label:a("viewer-next"),class:`viewer-next${W+1<r.length?"":" is-end"}`,onClick:()=>N.step(1)})]}),(o.text!==""||o.doubtful)&&s("p",{class:"viewer-caption",dir:"auto",children:ie(nx(o),t.user)}),s(Ht,{})]})}function nx({file:t,...e}){return e}function ox({item:t,me:e,position:n}){return s("div",{class:"viewer-title",role:"status",children:[s("h2",{children:t.from===e?a("message-you"):P(t.from)}),s("small",{children:[Ae(t.sent_at)," · ",n]})]})}function rx({app:t,chat:e,file:n,place:o,measured:r}){let i=_n(t,n),[l,c]=g(void 0),[u,d]=g(""),f=Ce(l??i);return A(()=>{let p=!0;return(async()=>{let h=await Ge(t,e,n),y=h?.type.startsWith("image/")?await Ut(h):void 0;if(p){if(!y)return d(a("files-cannot-show"));r(y),c(h)}})().catch(h=>d(ne(h))),()=>{p=!1}},[]),s(x,{children:[f!==void 0&&s("img",{src:f,alt:a("files-kind-picture"),style:o,draggable:!1}),u!==""&&s("span",{class:"picture-state",role:"alert",children:u}),u===""&&!l&&s(yr,{file:n,icon:"download"})]})}function na({zoom:t,change:e},n){e(o=>t.scaled(o,n,t.middle))}function sx(t,e){let{zoom:n,view:o,change:r,step:i}=e,{key:l,ctrlKey:c,metaKey:u,altKey:d}=t;if(t.stopPropagation(),c||u||d)return;let f={ArrowLeft:-1,ArrowRight:1}[l]??0,p={ArrowUp:-1,ArrowDown:1,PageUp:-4,PageDown:4}[l]??0;if(l==="+"||l==="=")na(e,ta);else if(l==="-")na(e,1/ta);else if(l==="0")r(()=>n.whole);else if(f!==0&&n.isNarrow(o))i(f);else if(f!==0||p!==0)r(m=>n.moved(m,{x:-f*Vy,y:-p*Vy}));else return;t.preventDefault()}function Yy({app:t,chat:e,wait:n}){let o=l=>{t.keys.change(()=>t.iris.encryption.allowPlain(e.with,l))},r=()=>{t.panel.value="encryption"},i=n.name==="no_keys"&&t.keys.offersPlainText(e)&&!e.encryption.value?.allows_plain;return s("div",{class:"failure is-wait",role:"status",children:[s("span",{children:ix(e,n)}),(n.name==="identity_changed"||n.name==="unconfirmed")&&s("button",{type:"button",class:"link",onClick:r,children:a("wait-review")}),i&&s("button",{type:"button",class:"link",onClick:()=>o(!0),children:a("wait-send-without-encryption")}),i&&e.isGroup&&!n.old_server&&s("button",{type:"button",class:"link",onClick:()=>o(!1),children:a("wait-encrypt-without-them")})]})}function ix(t,{name:e,user:n="",old_server:o}){if(o)return a("wait-not-sent-yet-server");switch(e){case"no_keys":return t.shutOut.includes(n)?a("wait-not-sent-yet",{reason:zn(t.shutOut)}):a("wait-not-sent-yet-not",{name:P(n)});case"identity_changed":return a("wait-not-sent-yet-keys",{name:P(n)});case"not_approved":return a("wait-not-sent-yet-iris");case"not_admitted":return a(t.isAsking?"open-groups-not-sent":"wait-not-sent-yet-member");case"unconfirmed":return a("wait-not-sent-yet-first")}}function Qy({app:t,chat:e}){let{timeline:n}=e,{items:o,has_newer:r,loading:i,fetching:l}=n.state.value,c=n.firstUnread(t.unreadLine.value,t.user),{scroller:u,isAtEnd:d,found:f,onScroll:p,onGesture:m}=Uy(t,e,c),[h,y]=g(),[v,k]=g(),C=t.state.value.status==="live",E=o.length>0;A(()=>{C&&E&&ey(t,e)},[t,e,C,E]);let j=n.move.value?.to==="unread"&&!c&&l&&t.state.value.status!=="connecting",W=Zg(e,t.keys.warnings.value,t.user),N=o.find(({key:K})=>K===v)??o.findLast(K=>!Rt(K)),B=Ui(e,t.user),R=o[B-1],q=K=>so(K)&&e.awaitsKeyChanges.value,b=o.map((K,Le)=>Ty(o,Le,c,t.user)),T=(K,Le)=>{let ve=o[K],St=b[K];if(!ve||!St||K<B||q(ve))return!1;let Pn={isFound:ve.key===f,hasMenu:ve.key===h?.key,isTabStop:ve===N,isTile:Le};return s(Iy,{app:t,chat:e,item:ve,...St,lines:W.get(K),...Pn,openMenu:y},ve.key)},O=Yg(o,K=>K<=B||b[K]?.opens!==!1||W.has(K)||e.folds(o[K]?.from??"")).map(([K=0,...Le])=>{let ve=o[K],St=b[K];return Le.length===0||!St||!gr(ve)?T(K,!1):s(x,{children:[s(mu,{app:t,chat:e,item:ve,...St,lines:W.get(K)}),s(fy,{app:t,chat:e,first:ve,opens:St.opens,children:[K,...Le].map(Pn=>T(Pn,!0))})]},`album ${ve.key}`)}),J=h&&n.find(h.key);return s("div",{class:"timeline-frame",children:[s("div",{class:"timeline",ref:u,role:"log",tabIndex:N?-1:0,"aria-label":a("chat-messages-with",{name:e.name.value}),"aria-live":"off",onScroll:p,onWheel:m,onTouchMove:m,onKeyDown:ax,onFocusIn:({target:K})=>k(K.closest("[data-key]")?.dataset.key),children:s("div",{class:`timeline-column${e.isGroup?" has-faces":""}`,children:[j?s(Zy,{}):R?s(cx,{last:R}):s(lx,{app:t,chat:e}),!j&&O,!r&&!i&&s(pu,{app:t,chat:e,lines:W.get(o.length)}),!r&&!i&&s(ux,{app:t,chat:e})]})}),n.move.value?.isRead&&s(dx,{app:t,chat:e}),!d&&s("div",{class:"to-end",children:[s(Xy,{app:t,chat:e}),e.unread>0&&s("span",{class:"badge",children:e.unread>99?"99+":e.unread}),s($,{icon:"down",label:a("chat-to-newest"),onClick:()=>t.toEnd(e)})]}),s(oa,{app:t,chat:e,viewed:e.viewed,items:e.timeline.items}),h&&J?.type==="message"&&s(Sy,{app:t,chat:e,item:J,request:h,close:()=>y(void 0)},h.key)]})}function ax(t){let e=t.target;if(e.closest("dialog"))return;t.key==="Escape"&&Yc()&&t.stopPropagation();let n={ArrowUp:-1,ArrowDown:1}[t.key],o=[...t.currentTarget.querySelectorAll("article")],r=o.indexOf(e);if(n===void 0||r<0)return;let i=e.getBoundingClientRect(),l=t.currentTarget.getBoundingClientRect();if(i.height>l.height&&(n<0?i.top<l.top-1:i.bottom>l.bottom+1))return;t.preventDefault();let c=o[r+n];c?.focus({preventScroll:!0}),c?.scrollIntoView({block:"nearest"}),!c&&n>0&&Yc()}function lx({app:t,chat:e}){let{items:n,has_older:o,fetching:r,loading:i,error:l}=e.timeline.state.value;if(l&&n.length===0)return s("p",{class:"change",children:Se(l.code)});let c=o||n.length===0&&r&&e.lastSeq.value>0;if(c&&r&&t.state.value.status==="connecting")return s("p",{class:"change",children:a("chat-older-offline")});if(i||c&&n.length===0)return s(Zy,{});if(c)return s("span",{class:"spinner spinner-line","aria-hidden":"true"});if(e.isNotes)return s("p",{class:"beginning",children:a("chat-notes-beginning")});if(e.isAsking)return s("p",{class:"beginning",dir:"auto",children:e.about.value?.description});let[u]=n;if(u?.type==="change"&&["invited","added","joined"].includes(u.change)&&!e.about.value?.open)return s("p",{class:"beginning",children:a("open-groups-earlier-hidden")});let f=e.user!==void 0&&e.user!==t.user&&Lp(e.user)&&!hc(e),p=e.isGroup?"chat-beginning-of-group":"chat-beginning";return s("div",{class:"beginning",children:[s("p",{children:de(e.lastSeq.value===0?"chat-say-hello":p,{name:s("strong",{children:e.name.value})})}),f&&s("p",{children:Ks({is:"unknown",user:e.user??""})})]})}function cx({last:t}){return s("div",{class:"change","data-key":t.key,"data-seq":t.seq,children:a("past-closed")})}function ux({app:t,chat:e}){let n=e.waiting.value,o=n.map(({number:r,failed:i})=>i?void 0:t.keys.waits.value.get(r)).findLast(Boolean);return s(x,{children:[o&&s(Yy,{app:t,chat:e,wait:o}),e.lost.value.map(r=>r.deletion?s(Dy,{app:t,chat:e,message:r},r.outbox_number):s(Ny,{app:t,message:r},r.outbox_number)),n.filter(mn).map(r=>r.failed&&s(Ry,{app:t,outgoing:r,refusal:r.failed},r.number)),e.typing.value.size>0&&s("div",{class:"message opens closes",children:s("div",{class:"bubble bubble-typing",role:"status","aria-label":a("chat-typing-names",{names:[...e.typing.value].map(P).join(", "),count:e.typing.value.size}),children:[s("span",{}),s("span",{}),s("span",{})]})})]})}function dx({app:t,chat:e}){if(!e.timeline.state.value.fetching)return null;let n=e.unfetched.value;return s("div",{class:"fetching",children:[s("span",{class:"spinner","aria-hidden":"true"}),s("span",{role:"status",children:a("chat-fetching")}),n>0&&s("small",{children:a("chat-fetching-left",{count:n})}),s("button",{type:"button",class:"link",onClick:()=>t.toEnd(e),children:a("chat-to-newest")})]})}function Zy(){return s("div",{class:"timeline-skeleton",role:"status","aria-label":a("chat-loading-messages"),children:[62,38,70,30,52,44].map((t,e)=>s("span",{class:`skeleton skeleton-bubble w-${t}${e%3===1?" is-own":""}`},t))})}var sa=3600,ra=24*sa,fx=[sa,8*sa,ra,7*ra,28*ra,90*ra];function ev({app:t,chat:e}){let{timer:n,items:o}=e.timeline.state.value;if(!t.keys.isOn||n===null&&e.encryption.value?.allows_plain)return null;let r=o.findLast(({type:u,sending:d})=>u==="timer"&&d),i=r?.type==="timer"?r.seconds:n,l=e.isWritable&&(!e.isGroup||e.isAdmin),c=[...new Set([...fx,i??sa])].sort((u,d)=>u-d);return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("timer-setting")}),s("small",{children:l||!e.isGroup?a("timer-hint"):a("timer-admins-only")})]}),s("select",{class:"field field-small",disabled:!l,value:i??0,onChange:({currentTarget:{value:u}})=>{t.run(()=>t.iris.setTimer(e.with,Number(u)||null))},children:[s("option",{value:0,children:a("timer-off")}),c.map(u=>s("option",{value:u,children:ln(u)},u))]})]})}function tv({chat:t}){let{timer:e}=t.timeline.state.value;if(e===null)return null;let n=a("timer-mark",{duration:ln(e)});return s("span",{class:"timer-mark",role:"img","aria-label":n,title:n,children:[s(S,{name:"timer",size:13}),s("span",{children:ln(e)})]})}function nv({app:t,chat:e}){let n=t.tool.value==="find",o=r=>{t.tool.value=r?"find":"none"};return px(t,e),s("section",{class:"conversation","aria-label":a("chat-with",{name:e.name.value}),children:[s("header",{class:"bar",children:[s($,{icon:"back",label:a("list-all-chats"),class:"only-phone",onClick:()=>t.openChat(void 0)}),s("button",{type:"button",class:"bar-person",onClick:()=>t.panel.value="info",title:a("chat-about",{name:e.name.value}),children:[s(no,{chat:e,size:"s"}),s("span",{class:"bar-text",children:[s("h2",{children:e.name.value}),s("span",{class:"bar-facts",children:[!e.isNotes&&s(gx,{app:t,chat:e}),s(tv,{chat:e})]})]})]}),s(Lg,{app:t,chat:e}),s($,{icon:"search",label:a("search-in-chat"),pressed:n,onClick:()=>o(!n)}),s($,{icon:"info",label:a("chat-info"),onClick:()=>t.panel.value=t.panel.value==="info"?"none":"info"})]}),s(rg,{app:t,chat:e}),s(Bg,{app:t,chat:e},e.key),n&&s(zg,{app:t,chat:e,close:()=>o(!1)}),s(Qy,{app:t,chat:e},e.key),s(Rg,{app:t,chat:e}),s(Bi,{app:t}),e.isAsking&&s(mx,{app:t,chat:e}),s(hx,{app:t,chat:e})]})}function px(t,e){let n=t.state.value.status==="live";A(()=>{!n||e.group===void 0||e.standing.value==="gone"||t.iris.groups.get(e.group).then(o=>e.about.value=o,()=>{})},[e,n,e.standing.value,e.lastChange.value]),A(()=>an(e.owner),[e]),A(()=>{e.user!==void 0&&Ds(e.user)},[e,e.online.value])}function mx({app:t,chat:e}){let n=e.about.value,o=n?.members===0?"open-groups-wait-empty":n&&!n.open?"open-groups-wait-closed":"open-groups-wait",r=()=>{t.run(()=>t.iris.groups.leave(e.group??"")).then(()=>t.refresh())};return s("div",{class:"composer-note",role:"status",children:[s("p",{children:a(o)}),s("button",{type:"button",class:"link",onClick:r,children:a("open-groups-withdraw")})]})}function hx({app:t,chat:e}){let n=e.group??"",o=l=>{t.run(l).then(()=>t.refresh())},[r,i]=g(!1);return e.standing.value==="invited"&&!e.isAsking?s("div",{class:"composer-note",children:[s("p",{children:a("chat-invited")}),s("button",{type:"button",class:"button",onClick:()=>o(()=>t.iris.groups.accept(n)),children:a("chat-join")}),s("button",{type:"button",class:"link",onClick:()=>i(!0),children:a("chat-decline")}),r&&s(ke,{title:a("chat-decline-title"),text:a("chat-decline-text",{name:e.name.value}),verb:a("chat-decline-verb"),work:()=>t.iris.groups.leave(n).then(()=>t.refresh()),close:()=>i(!1)})]}):e.standing.value==="gone"?s(gu,{chat:e,children:a("chat-gone")}):e.blocked.value?s(gu,{chat:e,children:[a("chat-blocked",{name:e.name.value}),s("button",{type:"button",class:"link",onClick:()=>o(()=>t.iris.unblock(e.user??"")),children:a("chat-unblock")})]}):e.isWritable?s(x,{children:[s(Eg,{app:t,chat:e},e.key),s(Ag,{app:t,chat:e})]}):s(gu,{chat:e,children:a("chat-only-admins")})}function gu({chat:t,children:e}){return s(x,{children:[s(Jc,{chat:t,isWritable:!1}),s("p",{class:"composer-note",children:e})]})}function gx({app:t,chat:e}){let{status:n,reason:o}=t.state.value;if(n==="connecting"&&o)return s("span",{class:"bar-status",children:a("chat-no-connection")});if(e.typing.value.size>0){let r=[...e.typing.value].map(P);return s("span",{class:"bar-status is-typing",children:e.isGroup?a("chat-typing-names",{names:r.join(", "),count:r.length}):a("chat-typing")})}if(e.isGroup){let r=e.standing.value==="gone"?void 0:e.about.value?.members;return r===void 0?null:s("span",{class:"bar-status",children:a(e.about.value?.open?"open-groups-members":"chat-members",{count:r})})}return e.online.value?s("span",{class:"bar-status is-online",children:a("chat-online")}):Bn(e.user??"")?s("span",{class:"bar-status",children:a("chat-suspended")}):e.lastSeen.value!==null?s("span",{class:"bar-status",children:Mh(e.lastSeen.value)}):null}function ov({app:t}){let e=t.list.value.length>0;return s("section",{class:"conversation nothing-open","aria-label":a("chat-none-open"),children:[s(xe,{size:72}),s("h2",{children:e?a("chat-pick"):a("chat-hello",{name:P(t.user)})}),s("p",{children:e?a("chat-pick-hint"):a("chat-hello-hint")}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:[s(S,{name:"compose",size:18})," ",a("list-new-chat")]}),s(ji,{app:t})]})}var Sn=(t=>(t[t.Border=-1]="Border",t[t.Data=0]="Data",t[t.Function=1]="Function",t[t.Position=2]="Position",t[t.Timing=3]="Timing",t[t.Alignment=4]="Alignment",t))(Sn||{}),yx=[0,1],sv=[1,0],iv=[2,3],av=[3,2],vx={L:yx,M:sv,Q:iv,H:av},bx=/^\d*$/,wx=/^[A-Z0-9 $%*+./:-]*$/,yu="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:",ku=1,_u=40,rv=3,kx=3,ia=40,_x=10,lv=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]],cv=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]],vu=class{constructor(e,n,o,r){if(this.version=e,this.ecc=n,e<ku||e>_u)throw new RangeError("Version value out of range");if(r<-1||r>7)throw new RangeError("Mask value out of range");this.size=e*4+17;let i=Array.from({length:this.size}).fill(!1);for(let c=0;c<this.size;c++)this.modules.push(i.slice()),this.types.push(i.map(()=>0));this.drawFunctionPatterns();let l=this.addEccAndInterleave(o);if(this.drawCodewords(l),r===-1){let c=1e9;for(let u=0;u<8;u++){this.applyMask(u),this.drawFormatBits(u);let d=this.getPenaltyScore();d<c&&(r=u,c=d),this.applyMask(u)}}this.mask=r,this.applyMask(r),this.drawFormatBits(r)}size;mask;modules=[];types=[];getModule(e,n){return e>=0&&e<this.size&&n>=0&&n<this.size&&this.modules[n][e]}drawFunctionPatterns(){for(let o=0;o<this.size;o++)this.setFunctionModule(6,o,o%2===0,Sn.Timing),this.setFunctionModule(o,6,o%2===0,Sn.Timing);this.drawFinderPattern(3,3),this.drawFinderPattern(this.size-4,3),this.drawFinderPattern(3,this.size-4);let e=this.getAlignmentPatternPositions(),n=e.length;for(let o=0;o<n;o++)for(let r=0;r<n;r++)o===0&&r===0||o===0&&r===n-1||o===n-1&&r===0||this.drawAlignmentPattern(e[o],e[r]);this.drawFormatBits(0),this.drawVersion()}drawFormatBits(e){let n=this.ecc[1]<<3|e,o=n;for(let i=0;i<10;i++)o=o<<1^(o>>>9)*1335;let r=(n<<10|o)^21522;for(let i=0;i<=5;i++)this.setFunctionModule(8,i,kt(r,i));this.setFunctionModule(8,7,kt(r,6)),this.setFunctionModule(8,8,kt(r,7)),this.setFunctionModule(7,8,kt(r,8));for(let i=9;i<15;i++)this.setFunctionModule(14-i,8,kt(r,i));for(let i=0;i<8;i++)this.setFunctionModule(this.size-1-i,8,kt(r,i));for(let i=8;i<15;i++)this.setFunctionModule(8,this.size-15+i,kt(r,i));this.setFunctionModule(8,this.size-8,!0)}drawVersion(){if(this.version<7)return;let e=this.version;for(let o=0;o<12;o++)e=e<<1^(e>>>11)*7973;let n=this.version<<12|e;for(let o=0;o<18;o++){let r=kt(n,o),i=this.size-11+o%3,l=Math.floor(o/3);this.setFunctionModule(i,l,r),this.setFunctionModule(l,i,r)}}drawFinderPattern(e,n){for(let o=-4;o<=4;o++)for(let r=-4;r<=4;r++){let i=Math.max(Math.abs(r),Math.abs(o)),l=e+r,c=n+o;l>=0&&l<this.size&&c>=0&&c<this.size&&this.setFunctionModule(l,c,i!==2&&i!==4,Sn.Position)}}drawAlignmentPattern(e,n){for(let o=-2;o<=2;o++)for(let r=-2;r<=2;r++)this.setFunctionModule(e+r,n+o,Math.max(Math.abs(r),Math.abs(o))!==1,Sn.Alignment)}setFunctionModule(e,n,o,r=Sn.Function){this.modules[n][e]=o,this.types[n][e]=r}addEccAndInterleave(e){let n=this.version,o=this.ecc;if(e.length!==aa(n,o))throw new RangeError("Invalid argument");let r=cv[o[0]][n],i=lv[o[0]][n],l=Math.floor(bu(n)/8),c=r-l%r,u=Math.floor(l/r),d=[],f=Tx(i);for(let m=0,h=0;m<r;m++){let y=e.slice(h,h+u-i+(m<c?0:1));h+=y.length;let v=Ix(y,f);m<c&&y.push(0),d.push(y.concat(v))}let p=[];for(let m=0;m<d[0].length;m++)d.forEach((h,y)=>{(m!==u-i||y>=c)&&p.push(h[m])});return p}drawCodewords(e){if(e.length!==Math.floor(bu(this.version)/8))throw new RangeError("Invalid argument");let n=0;for(let o=this.size-1;o>=1;o-=2){o===6&&(o=5);for(let r=0;r<this.size;r++)for(let i=0;i<2;i++){let l=o-i,u=(o+1&2)===0?this.size-1-r:r;!this.types[u][l]&&n<e.length*8&&(this.modules[u][l]=kt(e[n>>>3],7-(n&7)),n++)}}}applyMask(e){if(e<0||e>7)throw new RangeError("Mask value out of range");for(let n=0;n<this.size;n++)for(let o=0;o<this.size;o++){let r;switch(e){case 0:r=(o+n)%2===0;break;case 1:r=n%2===0;break;case 2:r=o%3===0;break;case 3:r=(o+n)%3===0;break;case 4:r=(Math.floor(o/3)+Math.floor(n/2))%2===0;break;case 5:r=o*n%2+o*n%3===0;break;case 6:r=(o*n%2+o*n%3)%2===0;break;case 7:r=((o+n)%2+o*n%3)%2===0;break;default:throw new Error("Unreachable")}!this.types[n][o]&&r&&(this.modules[n][o]=!this.modules[n][o])}}getPenaltyScore(){let e=0;for(let i=0;i<this.size;i++){let l=!1,c=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[i][d]===l?(c++,c===5?e+=rv:c>5&&e++):(this.finderPenaltyAddHistory(c,u),l||(e+=this.finderPenaltyCountPatterns(u)*ia),l=this.modules[i][d],c=1);e+=this.finderPenaltyTerminateAndCount(l,c,u)*ia}for(let i=0;i<this.size;i++){let l=!1,c=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[d][i]===l?(c++,c===5?e+=rv:c>5&&e++):(this.finderPenaltyAddHistory(c,u),l||(e+=this.finderPenaltyCountPatterns(u)*ia),l=this.modules[d][i],c=1);e+=this.finderPenaltyTerminateAndCount(l,c,u)*ia}for(let i=0;i<this.size-1;i++)for(let l=0;l<this.size-1;l++){let c=this.modules[i][l];c===this.modules[i][l+1]&&c===this.modules[i+1][l]&&c===this.modules[i+1][l+1]&&(e+=kx)}let n=0;for(let i of this.modules)n=i.reduce((l,c)=>l+(c?1:0),n);let o=this.size*this.size,r=Math.ceil(Math.abs(n*20-o*10)/o)-1;return e+=r*_x,e}getAlignmentPatternPositions(){if(this.version===1)return[];{let e=Math.floor(this.version/7)+2,n=this.version===32?26:Math.ceil((this.version*4+4)/(e*2-2))*2,o=[6];for(let r=this.size-7;o.length<e;r-=n)o.splice(1,0,r);return o}}finderPenaltyCountPatterns(e){let n=e[1],o=n>0&&e[2]===n&&e[3]===n*3&&e[4]===n&&e[5]===n;return(o&&e[0]>=n*4&&e[6]>=n?1:0)+(o&&e[6]>=n*4&&e[0]>=n?1:0)}finderPenaltyTerminateAndCount(e,n,o){return e&&(this.finderPenaltyAddHistory(n,o),n=0),n+=this.size,this.finderPenaltyAddHistory(n,o),this.finderPenaltyCountPatterns(o)}finderPenaltyAddHistory(e,n){n[0]===0&&(e+=this.size),n.pop(),n.unshift(e)}};function _t(t,e,n){if(e<0||e>31||t>>>e)throw new RangeError("Value out of range");for(let o=e-1;o>=0;o--)n.push(t>>>o&1)}function kt(t,e){return(t>>>e&1)!==0}var wr=class{constructor(e,n,o){if(this.mode=e,this.numChars=n,this.bitData=o,n<0)throw new RangeError("Invalid argument");this.bitData=o.slice()}getData(){return this.bitData.slice()}},Sx=[1,10,12,14],Px=[2,9,11,13],xx=[4,8,16,16];function uv(t,e){return t[Math.floor((e+7)/17)+1]}function dv(t){let e=[];for(let n of t)_t(n,8,e);return new wr(xx,t.length,e)}function Ex(t){if(!fv(t))throw new RangeError("String contains non-numeric characters");let e=[];for(let n=0;n<t.length;){let o=Math.min(t.length-n,3);_t(Number.parseInt(t.substring(n,n+o),10),o*3+1,e),n+=o}return new wr(Sx,t.length,e)}function Ax(t){if(!pv(t))throw new RangeError("String contains unencodable characters in alphanumeric mode");let e=[],n;for(n=0;n+2<=t.length;n+=2){let o=yu.indexOf(t.charAt(n))*45;o+=yu.indexOf(t.charAt(n+1)),_t(o,11,e)}return n<t.length&&_t(yu.indexOf(t.charAt(n)),6,e),new wr(Px,t.length,e)}function Cx(t){return t===""?[]:fv(t)?[Ex(t)]:pv(t)?[Ax(t)]:[dv(Mx(t))]}function fv(t){return bx.test(t)}function pv(t){return wx.test(t)}function Ox(t,e){let n=0;for(let o of t){let r=uv(o.mode,e);if(o.numChars>=1<<r)return Number.POSITIVE_INFINITY;n+=4+r+o.bitData.length}return n}function Mx(t){t=encodeURI(t);let e=[];for(let n=0;n<t.length;n++)t.charAt(n)!=="%"?e.push(t.charCodeAt(n)):(e.push(Number.parseInt(t.substring(n+1,n+3),16)),n+=2);return e}function bu(t){if(t<ku||t>_u)throw new RangeError("Version number out of range");let e=(16*t+128)*t+64;if(t>=2){let n=Math.floor(t/7)+2;e-=(25*n-10)*n-55,t>=7&&(e-=36)}return e}function aa(t,e){return Math.floor(bu(t)/8)-lv[e[0]][t]*cv[e[0]][t]}function Tx(t){if(t<1||t>255)throw new RangeError("Degree out of range");let e=[];for(let o=0;o<t-1;o++)e.push(0);e.push(1);let n=1;for(let o=0;o<t;o++){for(let r=0;r<e.length;r++)e[r]=wu(e[r],n),r+1<e.length&&(e[r]^=e[r+1]);n=wu(n,2)}return e}function Ix(t,e){let n=e.map(o=>0);for(let o of t){let r=o^n.shift();n.push(0),e.forEach((i,l)=>n[l]^=wu(i,r))}return n}function wu(t,e){if(t>>>8||e>>>8)throw new RangeError("Byte out of range");let n=0;for(let o=7;o>=0;o--)n=n<<1^(n>>>7)*285,n^=(e>>>o&1)*t;return n}function Rx(t,e,n=1,o=40,r=-1,i=!0){if(!(ku<=n&&n<=o&&o<=_u)||r<-1||r>7)throw new RangeError("Invalid value");let l,c;for(l=n;;l++){let p=aa(l,e)*8,m=Ox(t,l);if(m<=p){c=m;break}if(l>=o)throw new RangeError("Data too long")}for(let p of[sv,iv,av])i&&c<=aa(l,p)*8&&(e=p);let u=[];for(let p of t){_t(p.mode[0],4,u),_t(p.numChars,uv(p.mode,l),u);for(let m of p.getData())u.push(m)}let d=aa(l,e)*8;_t(0,Math.min(4,d-u.length),u),_t(0,(8-u.length%8)%8,u);for(let p=236;u.length<d;p^=253)_t(p,8,u);let f=Array.from({length:Math.ceil(u.length/8)},()=>0);return u.forEach((p,m)=>f[m>>>3]|=p<<7-(m&7)),new vu(l,e,f,r)}function mv(t,e){let{ecc:n="L",boostEcc:o=!1,minVersion:r=1,maxVersion:i=40,maskPattern:l=-1,border:c=1}=e||{},u=typeof t=="string"?Cx(t):Array.isArray(t)?[dv(t)]:void 0;if(!u)throw new Error(`uqr only supports encoding string and binary data, but got: ${typeof t}`);let d=Rx(u,vx[n],r,i,l,o),f=Nx({version:d.version,maskPattern:d.mask,size:d.size,data:d.modules,types:d.types},c);return e?.invert&&(f.data=f.data.map(p=>p.map(m=>!m))),e?.onEncoded?.(f),f}function Nx(t,e=1){if(!e)return t;let{size:n}=t,o=n+e*2;t.size=o,t.data.forEach(i=>{for(let l=0;l<e;l++)i.unshift(!1),i.push(!1)});for(let i=0;i<e;i++)t.data.unshift(Array.from({length:o},l=>!1)),t.data.push(Array.from({length:o},l=>!1));let r=Sn.Border;t.types.forEach(i=>{for(let l=0;l<e;l++)i.unshift(r),i.push(r)});for(let i=0;i<e;i++)t.types.unshift(Array.from({length:o},l=>r)),t.types.push(Array.from({length:o},l=>r));return t}var Dx=4;function hv({text:t,label:e}){let{size:n,data:o}=mv(t,{ecc:"M",border:Dx}),r=o.flatMap((i,l)=>i.map((c,u)=>c?`M${u} ${l}h1v1h-1z`:""));return s("svg",{class:"qr",role:"img","aria-label":e,viewBox:`0 0 ${n} ${n}`,"shape-rendering":"crispEdges",children:[s("rect",{width:n,height:n,fill:"#fff"}),s("path",{d:r.join(""),fill:"#000"})]})}function gv(t){return t.app.keys.devices.value?s(Lx,{...t}):null}function Lx({app:t,close:e}){let n=t.keys.devices.value??[],[o]=g(()=>new Set(n.map(({device:i})=>i))),r=n.find(i=>!o.has(i.device)&&i.state!=="without_keys")?.state;return A(()=>{r==="approved"&&(e(),I(Xc))},[r,e]),r===void 0?s(Fx,{app:t,close:e}):s(Di,{app:t,close:e})}function Fx({app:t,close:e}){let[n,o]=g(),r=()=>We(t.user,"device-code").then(o,l=>{e(),I(At(l))});A(()=>{r()},[]),A(()=>{if(typeof n!="object")return;let l=setTimeout(()=>o("expired"),n.expires_in_s*1e3);return()=>clearTimeout(l)},[n]);let i=()=>{t.dialog.value="approve"};return n===void 0?null:s(G,{title:a("add-device"),close:e,children:s("div",{class:"form adding",children:[n==="expired"?s(jx,{ask:r}):s(Bx,{user:t.user,code:n.code,minutes:Math.round(n.expires_in_s/60)}),t.keys.asking.value.length>0&&s("button",{type:"button",class:"link",onClick:i,children:a("adding-device-shows-code-already")})]})})}function jx({ask:t}){return s(x,{children:[s("p",{role:"status",children:a("adding-code-has-run-out")}),s("button",{type:"button",class:"button",onClick:()=>{t()},children:a("adding-show-new-code")})]})}function Bx({user:t,code:e,minutes:n}){let o=oh({user:t,code:e});return s(x,{children:[Ke.value!==void 0&&s(Ux,{user:t,link:o}),s("p",{children:a("adding-scan-with-camera-phone")}),s(hv,{text:o,label:a("adding-qr-code-signs-phone")}),s("p",{class:"form-note",children:a("adding-or-open-on-new",{address:Cn(),user:t})}),s("p",{class:"digits sign-in-code",children:e}),s("p",{class:"hint",children:de("adding-works-once-within-minutes",{minutes:n,command:s("code",{children:"iris sign-in"})})})]})}function Ux({user:t,link:e}){let[n,o]=g(!0);return A(()=>{pt(t).then(({password:r})=>o(r),console.error)},[t]),s(x,{children:[s("p",{children:a("adding-open-new-address-sign")}),!n&&s("p",{class:"form-note",children:a("adding-passkey-works-only-at")}),s("a",{class:"button",href:e,target:"_blank",rel:"noreferrer",children:a("adding-open",{address:Ke.value??""})}),s("h3",{children:a("adding-another-device")})]})}var yv=100,Wx=2e3;function kr(t,e){let[n,o]=g([]);A(()=>{Tt()&&Fl(yv).then(o,()=>{})},[]);let r=i=>[...new Set(i)].filter(l=>l!==t&&!Bn(l)).sort((l,c)=>P(l).localeCompare(P(c)));return{users:r([...e,...n]),hasMore:n.length>=yv,everybody:async()=>r(Tt()?await Fl(Wx+1):e)}}function la({add:t}){return s("button",{type:"button",class:"pick",onClick:t,children:[s("span",{class:"avatar avatar-s avatar-icon",children:s(S,{name:"people"})}),a("colleagues-everybody"),s(S,{name:"plus",size:18})]})}function ca({users:t,add:e}){let n=(o,r)=>{let i=o.nextElementSibling??o.previousElementSibling;i instanceof HTMLElement&&i.focus(),e(r)};return s(x,{children:t.map(o=>s("button",{type:"button",class:"pick",onClick:r=>n(r.currentTarget,o),children:[s(te,{name:P(o),of:{user:o},size:"s"}),s(_e,{user:o}),s(S,{name:"plus",size:18})]},o))})}function vv({app:t}){let e=()=>t.dialog.value="none";switch(t.dialog.value){case"newChat":return s(Kx,{app:t,close:e});case"newGroup":return s(Hx,{app:t,close:e});case"browseGroups":return s(sg,{app:t,close:e});case"signOut":return s(Ni,{app:t,close:e});case"addDevice":return s(gv,{app:t,close:e});case"approve":return s(Di,{app:t,close:e});case"recoveryKey":return s(ur,{app:t,close:e});case"replaceRecoveryKey":return s(ur,{app:t,close:e,isReplacing:!0});case"resetIdentity":return s(Ri,{app:t,close:e});case"turnOnEncryption":return s(Ng,{app:t,close:e});default:return null}}function Kx({app:t,close:e}){let[n,o]=g(""),r=kr(t.user,pn(t.chats.value.values())).users,{typed:i,matches:l}=wn(n,[...r,t.user]),c=l.filter(p=>p!==t.user),u=mr(i),d=p=>{e(),t.openChat(t.chatWith(p))},f=fr(n,i,d);return s(De,{title:a("dialogs-new-chat"),close:e,children:s("form",{onSubmit:p=>{p.preventDefault(),f()},children:[s("input",{class:"field",autofocus:!0,placeholder:a("name-of-person"),"aria-label":a("name-of-person"),"aria-describedby":"name-hint",autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:n,onInput:p=>o(p.currentTarget.value)}),s(pr,{id:"name-hint",typed:i}),s("div",{class:"pick-list",children:[t.can("group_create")&&i.is==="nothing"&&s("button",{type:"button",class:"pick",onClick:()=>t.dialog.value="newGroup",children:[s("span",{class:"avatar avatar-m avatar-icon",children:s(S,{name:"people"})}),a("dialogs-new-group")]}),ft.value&&i.is==="nothing"&&s("button",{type:"button",class:"pick",onClick:()=>t.dialog.value="browseGroups",children:[s("span",{class:"avatar avatar-m avatar-icon",children:s(S,{name:"globe"})}),a("open-groups-browse")]}),(i.is==="nothing"||u===t.user||l.includes(t.user))&&s("button",{type:"button",class:"pick",onClick:()=>d(t.user),children:[s(Bc,{}),a("chat-notes")]}),u!==void 0&&u!==t.user&&!c.includes(u)&&!r.includes(u)&&s("button",{type:"submit",class:"pick",children:[s(te,{name:u}),s("span",{children:de("dialogs-chat-with",{name:s("strong",{children:u})})})]}),c.map(p=>s("button",{type:"button",class:"pick",onClick:()=>d(p),children:[s(te,{name:P(p),of:{user:p}}),s(_e,{user:p})]},p))]})]})})}function qx(t,e){return[...t?["admins_add"]:[],...e?["open_history"]:[]]}function Hx({app:t,close:e}){let[n,o]=g(""),[r,i]=g(""),[l,c]=g([]),[u,d]=g(!1),[f,p]=g(!0),[m,h]=g(!1),[y,v]=g(!1),{users:k,everybody:C}=kr(t.user,pn(t.chats.value.values())),{typed:E,matches:j}=wn(r,k),W=b=>{b!==t.user&&!l.includes(b)&&c([...l,b]),i("")},N=fr(r,E,W),B=()=>{t.run(async()=>{let b=await C();c(T=>[...new Set([...T,...b])])})},R=j.filter(b=>b!==t.user&&!l.includes(b)),q=async()=>{d(!0);let b="",T=await t.run(async()=>{b=await t.iris.groups.create({name:n.trim(),members:l,policy:qx(f,m)})});T&&y&&await t.run(()=>Vn(t,b)),d(!1),T&&(e(),await t.refresh(),t.openChat(t.chatIn(b)))};return s(De,{title:a("dialogs-new-group-text"),close:e,children:s("form",{class:"new-group",onSubmit:b=>{b.preventDefault(),n.trim()!==""&&!u&&q()},children:[s("input",{class:"field",autofocus:!0,placeholder:a("name-of-group"),"aria-label":a("name-of-group"),dir:"auto",maxLength:100,value:n,onInput:b=>o(b.currentTarget.value)}),l.length>1&&s("p",{class:"hint chips-count",children:[a("dialogs-members-with-you",{count:l.length+1}),s("button",{type:"button",class:"link",onClick:()=>c([]),children:a("dialogs-clear")})]}),s("div",{class:"chips",children:l.map(b=>s("span",{class:"chip",children:[P(b),s($,{icon:"close",label:a("leave-out-user",{user:b}),onClick:()=>c(l.filter(T=>T!==b))})]},b))}),s("input",{class:"field",placeholder:a("dialogs-add-people"),"aria-label":a("dialogs-add-people"),autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:r,onInput:b=>i(b.currentTarget.value),onKeyDown:b=>{b.key==="Enter"&&(b.preventDefault(),N())}}),s(pr,{typed:E}),s("div",{class:"pick-list pick-list-short",children:[E.is==="nothing"&&R.length>1&&s(la,{add:B}),s(ca,{users:R,add:W})]}),s(Z,{label:a("dialogs-add-people-without-asking"),hint:a("dialogs-off-they-are-invited"),on:f,set:p}),s(Z,{label:a("new-members-see-older"),on:m||y,disabled:y,set:h}),ft.value&&s(Z,{label:a("open-groups-switch"),on:y,set:v}),y&&s(uo,{}),s("button",{type:"submit",class:"button button-wide",disabled:n.trim()===""||u,children:a("dialogs-create-group")})]})})}function bv(){let t=e=>{(e.isComposing||e.keyCode===229)&&e.stopImmediatePropagation()};addEventListener("keydown",t,{capture:!0})}function wv(){addEventListener("keydown",t=>{let{target:e,key:n,altKey:o}=t;!(e instanceof HTMLSelectElement)||!n.startsWith("Arrow")||o||!("showPicker"in e)||(t.preventDefault(),e.showPicker())})}var kv=864e5;function _v({app:t,device:e}){let[n,o]=g("week"),[r,i]=g(""),[l,c]=g([]),u=Lr(),d=Xx(n,r),f=h=>(h.session?.registered_at??0)>=Math.max(d??0,e.session?.registered_at??0),p=(t.keys.devices.value??[]).filter(h=>h.device!==e.device&&!h.current&&h.state==="approved"&&f(h)),m=async h=>{h.preventDefault();let{encryption:y}=t.iris,v=p.filter(C=>l.includes(C.device)),k=()=>[y.removeLost(e.device,d),...v.map(C=>y.removeLost(C.device))];await t.run(()=>Promise.all(k()),a("devices-device-is-removed")),await t.keys.readDevices()};return s("form",{class:"device-choice",onSubmit:h=>{m(h)},children:[s("p",{id:u,children:a("loss-effect")}),s("label",{class:"loss-question",children:[a("loss-question"),s("select",{class:"field field-small",value:n,onChange:h=>o(h.currentTarget.value),children:[s("option",{value:"day",children:a("loss-day")}),s("option",{value:"week",children:a("loss-week")}),s("option",{value:"date",children:a("loss-date")}),s("option",{value:"never",children:a("loss-everything")})]})]}),n==="date"&&s("input",{type:"date",class:"field field-small",required:!0,max:$x(),"aria-label":a("loss-date"),value:r,onInput:h=>i(h.currentTarget.value)}),p.length>0&&s("p",{children:a("loss-later-devices",{count:p.length})}),p.map(h=>s("label",{class:"loss-other",children:[s("input",{type:"checkbox",checked:l.includes(h.device),onChange:({currentTarget:{checked:y}})=>c(y?[...l,h.device]:l.filter(v=>v!==h.device))}),a("loss-also",{device:ut(h)})]},h.device)),s("button",{type:"submit",class:"button button-danger","aria-describedby":u,children:a("revoke-as-lost-or")})]})}function Xx(t,e){let n={day:at()-kv,week:at()-7*kv,date:new Date(`${e}T00:00`).getTime(),never:0}[t];return n>0?n:void 0}function $x(){return new Date(at()-new Date().getTimezoneOffset()*6e4).toISOString().slice(0,10)}var Jx={approved:"",asks_for_approval:a("devices-waits-for-your-approval"),without_keys:a("devices-cannot-read-your-messages")};function Sv({app:t,close:e}){let n=t.keys.devices.value,o=t.keys.warnings.value.findLast(({user:i,conversation:l})=>i===t.user&&l===void 0),r=zx(t,n);return A(()=>{t.keys.readDevices()},[]),s(bt,{title:a("devices"),close:e,children:[s("p",{class:"hint",children:a("devices-use-iris-on-these")}),o&&s("p",{class:"hint is-wrong",children:[he(o.at),": ",Wt(o,t.user)]}),!n&&s("span",{class:"skeleton skeleton-block",role:"status","aria-label":a("devices-loading-devices")}),s("ul",{class:"device-list",children:n?.map(i=>s(Gx,{app:t,device:i,isSignedOut:r?.includes(i.device)===!1},i.device))}),t.session.isAccount&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="addDevice",children:[s(S,{name:"devices"})," ",a("add-device")]}),t.keys.isReady.value&&s(zh,{app:t})]})}function zx(t,e){let[n,o]=g();return A(()=>{t.session.isAccount&&F("account/signed-in",{user:t.user}).then(r=>o(r.devices),()=>o(void 0))},[t,e]),n}function Gx({app:t,device:e,isSignedOut:n}){let[o,r]=g(!1),{session:i,current:l,state:c}=e;return s("li",{class:"device",children:[s(S,{name:"devices"}),s("div",{class:"device-text",children:[s(Yx,{app:t,device:e}),s("small",{title:i?a("devices-first-seen",{time:he(i.registered_at)}):void 0,children:[l&&s("em",{children:[a("devices-this-browser")," "]}),n&&i?.online===!1&&s("em",{children:[a("devices-signed-out")," "]}),t.keys.isOn&&Jx[c],i?i.online?s("span",{class:"is-online",children:a("devices-connected")}):a("devices-last-here",{time:Ae(i.last_login)}):a("devices-will-leave-list-by")]})]}),c==="asks_for_approval"&&!l&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:a("approve")}),s($,{icon:"trash",label:a("devices-revoke",{device:ut(e)}),pressed:o,onClick:()=>r(!o)}),o&&s(Vx,{app:t,device:e})]})}function Vx({app:t,device:e}){let{current:n,state:o}=e,r=async()=>{let{encryption:i}=t.iris;await t.run(()=>o==="asks_for_approval"?i.refuse(e.device):t.keys.revoke(e.device),a("devices-device-is-removed")),await t.keys.readDevices()};return n?s(Su,{label:a("sign-out"),text:a("devices-deletes-copy-messages-in"),act:()=>t.leaving.signOut()}):o!=="approved"?s(Su,{label:a("devices-revoke-for-ever"),text:a("devices-device-is-signed-out"),act:r}):s(x,{children:[s(Su,{label:a("devices-revoke-for-ever"),text:a("devices-if-no-longer-use"),act:r}),s(_v,{app:t,device:e})]})}function Su({label:t,text:e,act:n}){let o=Lr();return s("div",{class:"device-choice",children:[s("p",{id:o,children:e}),s("button",{type:"button",class:"button button-quiet is-danger","aria-describedby":o,onClick:()=>{n()},children:t})]})}function Yx({app:t,device:e}){let[n,o]=g(),r=async()=>{let i=(n??"").trim();o(void 0),!(i===""||i===e.session?.label)&&(await t.run(()=>t.iris.devices.rename(e.device,i),a("renamed")),await t.keys.readDevices())};return e.session?n===void 0?s("button",{type:"button",class:"device-name",title:a("rename"),onClick:()=>o(e.session?.label??""),children:ut(e)}):s("input",{class:"field field-small",autofocus:!0,"aria-label":a("devices-name-of-device"),maxLength:64,value:n,onInput:i=>o(i.currentTarget.value),onBlur:()=>{r()},onKeyDown:i=>{i.key==="Enter"&&i.currentTarget.blur()}}):s("span",{class:"device-name",children:a("devices-device-that-was-signed")})}async function xv(t,e,n,o){let r=await Zx(`iris-export-${new Date().toLocaleDateString("sv")}.zip`);if(r)try{let i=e?void 0:await Qx(t);return await t.iris.export(r.stream,{place:e?.with,language:ae(),account:i,names:jl,onProgress:o,signal:n})}catch(i){if(await r.discard(),n.aborted)return;throw i}}async function Qx({user:t,session:e}){if(!e.isAccount)return;await hn(t);let{fresh_for_s:n,...o}=await pt(t);return{user:t,name:(await jl([t]))[t],...o}}async function Zx(t){let e=window.showSaveFilePicker?.({suggestedName:t});if(!e)return Pv(t);try{let n=await e,o=await n.createWritable(),r=async()=>{await o.abort().catch(()=>{}),(await n.getFile()).size===0&&await n.remove?.()};return{stream:o,discard:()=>r().catch(()=>{})}}catch(n){return n instanceof DOMException&&n.name==="AbortError"?void 0:Pv(t)}}function Pv(t){let e=[];return{stream:new WritableStream({write:async o=>{let r=new Blob([o]);await r.slice(-1).arrayBuffer().catch(()=>Promise.reject(new DOMException("no room for a blob","QuotaExceededError"))),e.push(r)},close:()=>ac(new Blob(e,{type:"application/zip"}),t)}),discard:async()=>{e.splice(0)}}}function Pu(t){let[e,n]=g(!1),o=t.chat?a("export-chat"):a("export-all");return s(x,{children:[s("button",{type:"button",class:"row-button",onClick:()=>n(!0),children:[s(S,{name:"download"})," ",o]}),e&&s(eE,{...t,title:o,close:()=>n(!1)})]})}function eE({app:t,chat:e,title:n,close:o}){let r=L(),[i]=g(()=>new AbortController),[l,c]=g(),[u,d]=g();return Te(o),A(()=>()=>i.abort(),[]),s(G,{title:n,close:o,isKept:!0,children:s(z,{class:"form export",attempts:r,submit:async()=>{if(u)return o();c(void 0),d(await xv(t,e,i.signal,c))},children:[!u&&s(x,{children:[s("p",{children:e?a("export-chat-text",{name:e.name.value}):a("export-all-text")}),s("p",{class:"export-warning",children:[s(S,{name:"unlocked",size:18})," ",s("span",{children:a("export-warning")})]})]}),r.isBusy&&!u&&s(tE,{progress:l,isOffline:t.state.value.status!=="live"}),s("div",{role:"status",children:u&&s(nE,{result:u})}),s("div",{class:"dialog-buttons",children:[!u&&s("button",{type:"button",class:"button button-quiet",onClick:o,children:a("cancel")}),s("button",{type:"submit",class:"button","aria-disabled":r.isBusy,children:[r.isBusy&&s("span",{class:"spinner","aria-hidden":"true"})," ",u?a("export-close"):a("export-start")]},"submit")]})]})})}function tE({progress:t,isOffline:e}){let n=t?t.fetching?a("export-fetching"):Ev(t):a("export-preparing");return s("span",{class:"file-text",children:[s("progress",{value:t?.done??0,max:Math.max(t?.total??1,1),"aria-label":a("export-progress")}),s("small",{children:e?a("export-offline"):n})]})}function nE({result:t}){let e=oE(t.counts);return s(x,{children:[s("p",{children:s("strong",{children:a("export-done")})}),s("p",{children:Ev(t)}),e.length>0&&s("ul",{children:e.map(n=>s("li",{children:n},n))}),s("p",{children:a("export-how")})]})}function Ev({counts:t,bytes:e}){return[a("export-messages",{count:t.messages}),a("export-files",{count:t.files}),Ue(e)].join(" · ")}function oE({timed:t,unreadable:e,missing_files:n,gaps:o}){return[t>0&&a("export-timed",{count:t}),e>0&&a("export-unreadable",{count:e}),n>0&&a("export-missing-files",{count:n}),o>0&&a("export-gaps")].filter(i=>i!==!1)}var ua=60,rE=20,da=class{state=w(void 0);problem=w("");viewed=w(void 0);#e;#t;#n=ua;#o=!1;#r=Promise.resolve();#s;constructor(e,n){this.#e=e,this.#t=n}follow(){let e=this.#t,n=()=>{this.#i()},o=l=>{("with"in e?"with"in l&&l.with===e.with:"group"in l&&l.group===e.group)&&n()},{notices:r}=this.#e,i=[r.on("timeline_changed",o),r.on("fetching",o),r.on("timeline_stale",n),this.#e.on("state",n)];return this.#o=!0,n(),()=>{this.#o=!1;for(let l of i)l()}}async showOlder(){let e=this.state.value?.items.length??0;this.#n=e+ua,await this.#i();let n=()=>this.#o&&this.state.value?.hasOlder===!0&&this.state.value.items.length<=e;for(let o=0;o<rE&&n();o+=1)await this.#e.fetchOlder(this.#t),await this.#i()}#i(){return this.#s??=this.#r.then(()=>(this.#s=void 0,this.#r=this.#a().catch(e=>{this.problem.value=ne(e)}),this.#r)),this.#s}async#a(){let e=this.#n,n=[],o;do o=await this.#e.gallery(this.#t,{before:n.at(-1)?.seq,limit:ua+1}),n.push(...o.items);while(o.items.length>ua&&n.length<=e);this.problem.value="",this.state.value={items:n.slice(0,e),hasOlder:n.length>e||o.since!==null}}};function Av({app:t,chat:e,close:n}){let o=Et(()=>new da(t.iris,e.with),[e]);A(()=>o.follow(),[o]);let[r,i]=g("pictures"),l=L(),c=o.state.value,u=c?.items.filter(y=>iE(y)===r)??[],d=u.filter(({from:y})=>!e.folds(y)),f=u.filter(({from:y})=>e.folds(y)),p=()=>{e.unfolded.value=new Set([...e.unfolded.value,...f.map(({from:y})=>y)])},m=({key:y})=>{e.timeline.go({to:"item",item:y,takesFocus:!0}),n()},h=y=>{Be(y.file)==="picture"?o.viewed.value=y.key:m(y)};return s(bt,{title:a("gallery-title"),close:n,children:[s("div",{class:"segments gallery-tabs",role:"radiogroup","aria-label":a("gallery-title"),children:["pictures","files"].map(y=>s("label",{class:"segment",children:[s("input",{type:"radio",name:"gallery",checked:r===y,onChange:()=>i(y)}),s("span",{children:y==="pictures"?a("gallery-pictures"):a("gallery-files")})]},y))}),[...sE(d)].map(([y,v])=>s("section",{"aria-label":y,children:[s("h3",{children:y}),s("ul",{class:`gallery-${r}`,children:v.map(k=>s("li",{children:r==="pictures"?s(lE,{app:t,item:k,open:h}):s(cE,{app:t,chat:e,item:k,jump:m})},`${k.key} ${k.file.id}`))})]},y)),f.length>0&&s("p",{class:"hint gallery-note",children:[a("gallery-folded",{count:f.length})," ",s("button",{type:"button",class:"link",onClick:p,children:a("gallery-unfold")})]}),c&&u.length===0&&s("p",{class:"hint gallery-note",children:aE(r,c.hasOlder)}),c?.hasOlder&&s("button",{type:"button",class:"button button-quiet gallery-older",onClick:()=>l.attempt(()=>o.showOlder()),children:[l.isBusy&&s("span",{class:"spinner","aria-hidden":"true"})," ",a("gallery-older")]}),s(ue,{text:o.problem.value||l.problem}),s(oa,{app:t,chat:e,items:d,viewed:o.viewed})]})}function sE(t){let e=new Intl.DateTimeFormat(ae(),{month:"long",year:"numeric"}),n=new Map;for(let o of t){let r=e.format(o.sent_at);n.set(r,[...n.get(r)??[],o])}return n}function iE({file:t}){return["picture","video"].includes(Be(t))?"pictures":"files"}function aE(t,e){return e?a("gallery-none-recent"):t==="pictures"?a("gallery-no-pictures"):a("gallery-no-files")}function Cv({from:t,sent_at:e,doubtful:n},o){let r=`${t===o?a("message-you"):P(t)} · ${Ae(e)}`;return n?a("message-unverified",{text:r}):r}function lE({app:t,item:e,open:n}){let o=Ce(_n(t,e.file)),r=`${e.file.name}, ${Cv(e,t.user)}`,i=Be(e.file)==="video";return s("button",{type:"button","aria-label":r,title:r,onClick:()=>n(e),children:[o===void 0?s(S,{name:"picture",size:28}):s("img",{src:o,alt:"",draggable:!1}),(i||e.doubtful)&&s("span",{class:"gallery-marks",children:[i&&s(S,{name:"play",size:16}),e.doubtful&&s(S,{name:"alert",size:16})]})]})}function cE({app:t,chat:e,item:n,jump:o}){let r=a("gallery-show-in-chat",{name:n.file.name});return s(x,{children:[s(kn,{file:n.file,origin:Cv(n,t.user),save:()=>{Bt(t,e,n)}}),s("button",{type:"button",class:"icon-button","aria-label":r,title:r,onClick:()=>o(n),children:s(S,{name:"bubble"})})]})}function xu(t){let[e,n]=g(!1);return s(x,{children:[s("button",{type:"button",class:"link",onClick:()=>n(!0),children:a(qo(t.of)===void 0?"face-add":"face-change")}),e&&s(uE,{...t,close:()=>n(!1)})]})}function uE({of:t,name:e,close:n}){let o=L(),[r,i]=g(),l=Ce(r),c="group"in t,u=async f=>{if(!f)return;let p=await bm(f);if(!p)throw new X("no_picture",a("face-unreadable"));i(p)},d=async f=>{await Op(t,f),n(),I(a(f?"face-saved":"face-removed"))};return s(G,{title:a(c?"face-of-group":"face-own"),close:n,children:s(z,{attempts:o,submit:async()=>r&&d(r),children:[s("div",{class:"face-choice",children:[l===void 0?s(te,{name:e,of:t,size:"xl",group:c}):s("span",{class:`avatar avatar-xl${c?" avatar-group":""}`,children:s("img",{src:l,alt:a("face-preview")})}),s("label",{class:"button button-quiet",children:[a("face-choose"),s("input",{class:"unseen",type:"file",accept:"image/*",onChange:({currentTarget:f})=>o.attempt(()=>u(f.files?.[0]))})]})]}),s("p",{class:"form-note",children:a(c?"face-group-note":"face-own-note")}),s("div",{class:"dialog-buttons",children:[qo(t)!==void 0&&s("button",{type:"button",class:"button button-quiet is-danger",onClick:()=>o.attempt(()=>d(null)),children:a("face-remove")}),s("button",{type:"submit",class:"button",disabled:!r,children:a("save")})]})]})})}var Ov=512,dE=[{policy:"open_history",label:a("new-members-see-older"),hint:a("group-settings-turning-off-takes-nothing")},{policy:"only_admins_write",label:a("group-settings-only-admins-write")},{policy:"members_describe",label:a("group-settings-all-members-change-name")},{policy:"members_invite",label:a("group-settings-all-members-invite-people")},{policy:"admins_add",label:a("group-settings-admins-add-people-without")},{policy:"members_add",label:a("group-settings-all-members-add-people")}];function Mv(t){let{role:e,policy:n,description:o,name:r}=t.about,[i,l]=g(!1),c=e==="owner"||e==="admin",u=c||e==="member"&&n.includes("members_describe");return s(x,{children:[u&&s(fE,{...t},r),s("div",{class:"group-description",children:[o!==""&&s("p",{dir:"auto",children:o}),u&&s("button",{type:"button",class:"link",onClick:()=>l(!0),children:o===""?a("group-settings-add-description"):a("group-settings-change-description")})]}),s(Mg,{...t}),s(mE,{...t,isFixed:!c}),i&&s(pE,{...t,close:()=>l(!1)})]})}function fE({app:t,about:e,reload:n}){let[o,r]=g(e.name);return s("form",{class:"inline-form",onSubmit:i=>{i.preventDefault(),t.run(()=>t.iris.groups.rename(e.group,o.trim()),a("renamed")).then(n)},children:[s("input",{class:"field","aria-label":a("name-of-group"),dir:"auto",maxLength:100,value:o,onInput:i=>r(i.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:o.trim()===""||o.trim()===e.name,children:a("rename")})]})}function pE({app:t,about:e,reload:n,close:o}){let r=async i=>{let l=i.replace(/\r\n?/g,`
`).replaceAll("	"," ").trim(),c=new TextEncoder().encode(l).length-Ov;if(c>0)throw new X("invalid_group",a("group-settings-too-long-description-up",{max:String(Ov),excess:String(c)}));await t.iris.groups.describe(e.group,l),await n(),o(),I(a("group-settings-description-is-saved"))};return s(G,{title:a("group-settings-description-of-group"),close:o,isKept:!0,children:s(z,{attempts:L(),submit:i=>r(i("description")),children:[s("label",{children:[a("group-settings-description"),s("textarea",{class:"field",name:"description",rows:5,autofocus:!0,dir:"auto",defaultValue:e.description})]}),s("p",{class:"form-note",children:a("group-settings-members-invited-people-see")}),s("button",{type:"submit",class:"button",children:a("save")})]})})}function mE({app:t,about:e,reload:n,isFixed:o}){let[r,i]=g(),l=r??e.policy,c=async(u,d)=>{let f=[...l.filter(p=>p!==u),...d?[u]:[]];i(f),await t.run(()=>t.iris.groups.policy(e.group,f)),await n(),i(p=>p===f?void 0:p)};return s("details",{class:"group-policies",children:[s("summary",{children:a("group-settings-permissions")}),o&&s("p",{class:"hint",children:a("group-settings-only-admins-change-these")}),dE.map(({policy:u,...d})=>s(x,{children:[s(Z,{...d,on:l.includes(u),disabled:o||u==="open_history"&&e.open===!0,set:f=>{c(u,f)}}),u==="open_history"&&e.policy.includes(u)&&!e.open&&!o&&s(Tg,{app:t,about:e})]},u))]})}function Tv({app:t,group:e,isAdmin:n,lastChange:o}){let[r,i]=g([]),[l,c]=g(!1),[u,d]=g();return A(()=>{let f=!0;return t.iris.webhooks.list(e).catch(()=>[]).then(m=>f&&i(m)),()=>{f=!1}},[t,e,o]),r.length===0&&!n?null:s(x,{children:[r.length>0&&s("section",{"aria-label":a("webhooks"),children:[s("h3",{children:a("webhooks")}),s("ul",{class:"webhook-list",children:r.map(({name:f,added_by:p,last_refusal:m})=>s("li",{children:[s("span",{class:"member-name",children:[s("bdi",{children:V(f)}),s("small",{class:"member-note",children:a("webhook-added-by",{name:P(p)})}),m&&s("small",{class:"webhook-refusal",children:hE(m)})]}),n&&s("button",{type:"button",class:"link","aria-label":a("webhook-remove-title",{webhook:V(f)}),onClick:()=>d(f),children:a("webhook-remove")})]},f))})]}),n&&s("button",{type:"button",class:"row-button",onClick:()=>c(!0),children:[s(S,{name:"plus"})," ",a("webhook-add")]}),l&&s(gE,{app:t,group:e,close:()=>c(!1)}),u!==void 0&&s(ke,{title:a("webhook-remove-title",{webhook:V(u)}),text:a("webhook-remove-text"),verb:a("webhook-remove"),work:()=>t.iris.webhooks.remove(e,u).then(()=>I(a("webhook-removed"))),close:()=>d(void 0)})]})}function hE({at:t,reason:e}){let n=he(t);switch(e){case"too_large":return a("webhook-refused-too-large",{time:n});case"too_many":return a("webhook-refused-too-many",{time:n});case"no_text":return a("webhook-refused-no-text",{time:n});default:return a("webhook-refused-unreadable",{time:n})}}function gE({app:t,group:e,close:n}){let[o,r]=g(),i=L();return o!==void 0?s(G,{title:a("webhook-url"),close:n,isKept:!0,children:s("div",{class:"form",children:[s("p",{children:a("webhook-url-text")}),s("code",{class:"webhook-url",children:o}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:n,children:a("webhook-done")}),s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>ao(o),children:a("webhook-copy")})]})]})},"url"):s(G,{title:a("webhook-add"),close:n,children:s(z,{attempts:i,submit:l=>t.iris.webhooks.add(e,l("name").trim()).then(r),children:[s("p",{children:a("webhook-add-text")}),s("label",{children:[s("span",{children:a("webhook-name")}),s("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off",maxLength:64})]}),s("div",{class:"dialog-buttons",children:[s(wt,{attempts:i,close:n}),s("button",{type:"submit",class:"button",children:a("webhook-add-verb")})]})]})},"name")}var Iv=100;function Rv({app:t,chat:e}){let[n,o]=g(null),[r,i]=g(),[l,c]=g(),[u,d]=g([]),f=e.about.value,p=e.group??"",m=e.members.value,h=O=>t.run(async()=>{let J=await t.iris.groups.roster(p,Iv,O);e.members.value=O===void 0?J.items:[...e.members.value??[],...J.items],o(J.next),e.about.value=await t.iris.groups.get(p),d(e.about.value.open&&e.about.value.invited>0?await t.iris.groups.askers(p):[]),await t.keys.readConversation(e)}),y=e.standing.value==="gone";A(()=>{y||l||h()},[p,e.lastSeq.value,l]);let v=f?.role,k=v==="owner"||v==="admin",C=O=>f?.policy.includes(O)??!1,E=k&&C("admins_add")||C("members_add"),j=v!=="invited"&&(k||C("members_invite")||E),W=O=>m?.some(J=>J.user===O),N=m&&n===null?e.encryption.value?.unconfirmed.filter(O=>!W(O))??[]:[];if(y)return null;let B=(O,J)=>{t.run(O,J).then(()=>h())},R=O=>E?t.iris.groups.add(p,O):t.iris.groups.invite(p,O),q=O=>B(()=>R(O),`${E?a("group-added"):a("invited")} ${P(O)}`),b=E?a("group-add"):a("group-invite"),T=async O=>{let J=await yE(t,p),K=O.filter(Le=>!J.has(Le));K.length===0?I(a("group-everybody-in-group-already")):c(K)},D=()=>i({title:a("group-leave-this-group"),text:a(f?.open?"open-groups-leave":"group-get-no-further-messages",{name:e.name.value,successor:wE(v,f?.members)}),verb:a("group-leave"),work:()=>t.iris.groups.leave(p).then(()=>I(a("group-you-left-group")))});return s(x,{children:[f&&s(Mv,{app:t,about:f,reload:h}),j&&s(kE,{app:t,verb:b,isListed:W,bring:q,offerAll:T}),s("section",{"aria-label":a("members"),children:[s("h3",{children:m&&f?bE(n===null?m.length+N.length:f.members+f.invited):a("members")}),s("ul",{class:"member-list",children:[m?.map(O=>s(SE,{app:t,group:p,member:O,note:_E(e,O.user),isAsking:u.includes(O.user),mine:v,act:B,confirm:i},O.user)),N.map(O=>s("li",{class:"member",children:[s(te,{name:P(O),of:{user:O},size:"s"}),s("span",{class:"member-name",children:[s(_e,{user:O}),s("small",{class:"member-note is-wrong",children:a("group-can-read-along-but")})]})]},O))]}),n!==null&&s("button",{type:"button",class:"link",onClick:()=>{h(n)},children:a("show-more")})]}),f&&v!=="invited"&&s(Tv,{app:t,group:p,isAdmin:k,lastChange:e.lastChange.value},p),s("button",{type:"button",class:"row-button is-danger",onClick:D,children:[s(S,{name:"leave"})," ",a("group-leave-group")]}),r&&s(ke,{...r,close:()=>i(void 0)}),l&&s(vE,{users:l,isAdding:E,admit:R,close:()=>c(void 0)})]})}async function yE(t,e){let n=new Set,o;do{let r=await t.iris.groups.roster(e,Iv,o);for(let{user:i}of r.items)n.add(i);o=r.next??void 0}while(o!==void 0);return n}function vE({users:t,isAdding:e,admit:n,close:o}){let[r]=g(()=>new Set(t)),[i,l]=g(0);A(()=>()=>r.clear(),[]);let c=async()=>{let f=[];for(let p of r)await n(p).catch(m=>et(m)==="not_accepted"?f.push(p):Promise.reject(m)),r.delete(p),l(m=>m+1);f.length>0&&I(a("blocks-left-out",{count:f.length}))},u=t.length===1?a("group-1-person-not-in"):a("group-people-not-in-group",{count:t.length}),d=i===0?a("group-includes-anybody-who-left",{question:u}):a("group-of-done",{done:i,count:t.length});return s(ke,{title:a(e?"group-add-everybody-question":"group-invite-everybody-question"),text:d,verb:a(e?"group-add-everybody":"group-invite-everybody"),isHarmless:!0,work:c,close:o})}function bE(t){return a("group-member-members",{count:t})}function wE(t,e=0){return e===1&&t!=="invited"?a("group-last-one-so-nobody"):t==="owner"?a("group-another-member-becomes-owner"):""}function kE({app:t,verb:e,isListed:n,bring:o,offerAll:r}){let[i,l]=g(""),[c,u]=g(!1),{users:d,hasMore:f,everybody:p}=kr(t.user,pn(t.chats.value.values())),{typed:m,matches:h}=wn(i,d),y=h.filter(E=>!n(E)),v=mr(m),k=E=>{l(""),o(E)},C=fr(i,m,k);return s(x,{children:[s("form",{class:"inline-form",onSubmit:E=>{E.preventDefault(),C()},children:[s("input",{class:"field",placeholder:a("name-of-person"),"aria-label":a("group-name-person-bring-in"),autocapitalize:"off",spellcheck:!1,value:i,onFocus:()=>u(!0),onInput:E=>l(E.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:v===void 0&&m.is!=="searching",children:e})]}),m.is!=="nothing"&&s(pr,{typed:m}),c&&s("div",{class:"pick-list pick-list-short",children:[m.is==="nothing"&&(y.length>1||f)&&s(la,{add:()=>{t.run(()=>p().then(r))}}),s(ca,{users:y,add:k})]})]})}function _E(t,e){let n=t.encryption.value;if(!n?.allows_plain)return n?.not_admitted.includes(e)?a("group-not-admitted-so-cannot"):t.awaited.includes(e)?a("invited-not-here-yet"):n?.without_keys.includes(e)?a("cannot-read-yet"):void 0}function SE({app:t,group:e,member:n,note:o,isAsking:r,mine:i,act:l,confirm:c}){let{user:u,role:d}=n,f=u!==t.user&&(i==="owner"||i==="admin"&&(d==="member"||d==="invited")),p=P(u),m=()=>t.iris.groups.remove(e,u),h=v=>t.iris.groups.role(e,u,v),y=v=>{let k=v.value;if(k==="member"||k==="admin")return l(()=>h(k),a("group-changed"));v.value=d??"",c(k==="remove"?{title:a("group-remove",{name:p}),text:a("group-gets-no-further-messages",{name:p}),verb:a("group-remove-text"),work:m}:{title:a("group-make-owner",{name:p}),text:a("group-become-admin-only-can",{name:p}),verb:a("group-hand-over"),work:()=>h("owner")})};return s("li",{class:"member",children:[s(te,{name:P(u),of:{user:u},size:"s"}),s("span",{class:"member-name",children:[s(_e,{user:u,mark:u===t.user?a("group-you"):void 0}),d==="invited"&&s("small",{children:[" ",a(r?"open-groups-asks":"group-invited")]}),o&&s("small",{class:"member-note",children:o})]}),r&&i!=="invited"&&s("button",{type:"button",class:"link",onClick:()=>l(()=>t.iris.groups.add(e,u),`${a("group-added")} ${p}`),children:a("open-groups-let-in")}),f&&d==="invited"?s("button",{type:"button",class:"link",onClick:()=>l(m,a("group-removed",{name:p})),children:a(r?"open-groups-refuse":"group-withdraw")}):f?s("select",{class:"field field-small","aria-label":a("group-role-of",{user:u}),value:d,onChange:v=>y(v.currentTarget),children:[s("option",{value:"member",children:a("member")}),(i==="owner"||d==="admin")&&s("option",{value:"admin",children:a("group-admin")}),(i==="owner"||d==="owner")&&s("option",{value:"owner",children:a("owner")}),s("option",{value:"remove",children:a("group-remove-from-group")})]}):d!=="member"&&d!==null&&s("span",{class:"member-role",children:a("group-role",{role:d})})]})}function Nv(){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("panels-language")}),Ee()!=="en"&&s("small",{children:a("panels-translation-note")})]}),s("select",{class:"field field-small",value:Sa(),onChange:t=>$u(t.currentTarget.value),children:[s("option",{value:"system",children:a("panels-language-of-browser")}),Object.entries(_a).map(([t,e])=>s("option",{value:t,lang:t,children:e},t))]})]})}var PE={unknown:"notify-not-in-front",off:"notify-not-in-front",on:"notify-reach-on",notInBrowser:"notify-reach-not-in-browser",notOnServer:"notify-reach-not-on-server",noAnswer:"notify-reach-no-answer"};function Dv({app:t}){let{notifications:e,wasAsked:n}=t.preferences.value,o=Kn()||["default","granted"].includes($e());if(!Bs.value||!t.session.isAccount||e||n||!o)return null;let r=i=>{document.querySelector(".chat-row")?.focus(),Dc(t,i)};return s("section",{class:"banner offer","aria-label":a("notify-offer-label"),children:[s("p",{children:Kn()?a("notify-offer-home-screen"):a("notify-offer")}),!Kn()&&s("button",{type:"button",class:"button",onClick:()=>r(!0),children:a("notify-offer-yes")}),s("button",{type:"button",class:"link",onClick:()=>r(!1),children:Kn()?a("notify-offer-close"):a("notify-offer-no")})]})}function Lv({app:t}){let[e,n]=[t.preferences.value,$e()],o=e.notifications&&n==="granted";A(()=>wh(t),[t]);let r=Kn()?a("notify-home-screen"):a("notify-unsupported"),i=a(PE[o||eo.value==="noAnswer"?eo.value:"unknown"]);return s(x,{children:[s(Z,{label:a("notify-switch"),hint:n==="unsupported"?r:n==="denied"?a("notify-denied"):i,on:o,disabled:n==="unsupported"||n==="denied",set:l=>{Dc(t,l)}}),o&&s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("notify-shows")}),s("small",{children:a("notify-shows-hint")})]}),s("select",{class:"field field-small",value:Ln(e),onChange:l=>{bh(t,l.currentTarget.value)},children:bp.map(l=>s("option",{value:l,children:a(`notify-detail-${l}`)},l))})]}),s(xE,{app:t})]})}function Fv({app:t,chat:e}){if(!e.muted.value)return null;let n=o=>{let r=()=>{e.changeFlag(e.mentionsMuted,!o)};t.iris.flag(e.target,{mute_mentions:!o}).then(r,i=>I(ne(i)))};return s(Z,{label:a("notify-mentions"),hint:a("notify-mentions-hint"),on:!e.mentionsMuted.value,set:n})}function xE({app:t}){let[e,n]=g([]),[o,r]=g(!1),i=async()=>{if(!o){r(!0),n([[a("notify-sending"),""]]);try{let[l,c]=await Promise.all([kh(t),t.iris.devices.list()]),u=d=>d===t.session.device?a("notify-this-browser"):c.find(f=>f.device===d)?.label??d;n(l.map(({device:d,result:f})=>[u(d),$t(`notify-result-${f}`)?a(`notify-result-${f}`):f]))}catch(l){n([[a("notify-test-failed"),l instanceof X?l.message:ne(l)]])}r(!1)}};return s("div",{class:"notification-test",children:[s("button",{type:"button",class:"link","aria-disabled":o,onClick:()=>{i()},children:a("notify-send-test")}),s("div",{role:"status",children:e.map(([l,c],u)=>s("p",{class:"setting-text",children:[s("span",{children:l})," ",s("small",{children:c})]},u))})]})}var fa=3600,EE=[fa,8*fa,24*fa,168*fa],AE={from:"22:00",until:"07:00"};function jv({label:t,none:e,end:n,set:o}){let r=i=>o(i===0?void 0:Lt()+i*1e3);return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:s("span",{children:t})}),s("select",{class:"field field-small",value:n===void 0?0:"end",onChange:i=>r(Number(i.currentTarget.value)),children:[s("option",{value:0,children:e}),n!==void 0&&s("option",{value:"end",children:a("quiet-until",{time:jc(n)})}),EE.map(i=>s("option",{value:i,children:ln(i)},i))]})]})}function Bv({app:t,chat:e}){let n=i=>{t.run(async()=>{await t.iris.flag(e.target,i>0&&Number.isFinite(i)?{mute_until:i}:{mute:i>0}),e.changeFlag(e.muteEnd,i)})},o=e.muteEnd.value,r=t.quiet.hours.value!==void 0;return s(x,{children:[s(Z,{label:a("panels-mute"),on:e.muted.value,set:i=>n(i?Number.POSITIVE_INFINITY:0)}),e.muted.value&&r&&s(jv,{label:a("quiet-how-long"),none:a("quiet-always"),end:Number.isFinite(o)?o:void 0,set:i=>n(i??Number.POSITIVE_INFINITY)})]})}function Uv({app:t}){let[e,n]=g(!1),o=t.quiet.hours.value;if(!o)return null;let{daily:r,wholeDays:i,isExact:l}=bc(o.spans),c=[r&&a("quiet-daily",r),...i.map(u=>Ai(rr.indexOf(u),"long"))].filter(Boolean);return s(x,{children:[s(jv,{label:a("quiet-pause"),none:a("quiet-off"),end:o.paused_until>Lt()?o.paused_until:void 0,set:u=>{t.run(()=>t.quiet.pause(u??0))}}),s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("quiet-hours")}),s("small",{children:l?c.join(", ")||a("quiet-off"):a("quiet-by-program")})]}),s("button",{type:"button",class:"link","aria-label":a("quiet-change-label"),onClick:()=>n(!0),children:a("quiet-change")})]}),e&&s(CE,{app:t,close:()=>n(!1)})]})}function CE({app:t,close:e}){let{spans:n=[],zone:o=""}=t.quiet.hours.value??{},r=bc(n),[i,l]=g(r.daily!==void 0||n.length===0),[c,u]=g(r.daily??AE),[d,f]=g(r.wholeDays),p=L(),m=new Intl.DateTimeFormat().resolvedOptions().timeZone,h=(v,k)=>f(rr.filter(C=>C===v?k:d.includes(C))),y=(v,k)=>s("label",{children:[s("span",{children:k}),s("input",{class:"field",type:"time",required:!0,value:c[v],onInput:C=>u({...c,[v]:C.currentTarget.value})})]});return s(G,{title:a("quiet-hours"),close:e,children:s(z,{attempts:p,submit:()=>t.quiet.schedule({daily:i?c:void 0,wholeDays:d}).then(e),children:[s("p",{children:a("quiet-text")}),s(Z,{label:a("quiet-each-day"),on:i,set:l}),i&&s("div",{class:"quiet-times",children:[y("from",a("quiet-from")),y("until",a("quiet-to"))]}),s("fieldset",{class:"quiet-days",children:[s("legend",{children:a("quiet-whole-days")}),rr.map((v,k)=>s("button",{type:"button",title:Ai(k,"long"),"aria-pressed":d.includes(v),onClick:()=>h(v,!d.includes(v)),children:Ai(k,"short")},v))]}),s("p",{class:"hint",children:n.length>0&&o!==""&&o!==m?a("quiet-other-zone",{zone:m,before:o}):a("quiet-zone",{zone:m})}),s("div",{class:"dialog-buttons",children:[s(wt,{attempts:p,close:e}),s("button",{type:"submit",class:"button",children:a("quiet-save")})]})]})})}function Wv({app:t}){if(!t.quiet.isOn)return null;let e=t.quiet.hours.value?.paused_until??0;return s("p",{class:"banner quiet-banner",children:[s(S,{name:"moon",size:16}),e>Lt()?a("quiet-paused",{time:jc(e)}):a("quiet-now")]})}function Kv({title:t,user:e,name:n,save:o,close:r}){return s(G,{title:t,close:r,children:s(z,{attempts:L(),submit:i=>o(i("name")).then(r),children:[s("label",{children:[a("rename-display-name"),s("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),s("p",{class:"form-note",children:a("rename-everybody-sees-also-on",{user:e})}),s("button",{type:"submit",class:"button",children:a("save")})]})})}var Eu="iris.theme",qv=matchMedia("(prefers-color-scheme: dark)");function _r(){try{let t=localStorage.getItem(Eu);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function Hv(t){try{localStorage.setItem(Eu,t)}catch{}pa(t)}function pa(t){let e=t==="dark"||t==="system"&&qv.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function Xv(){pa(_r()),qv.addEventListener("change",()=>pa(_r())),addEventListener("storage",({key:t})=>t===Eu&&pa(_r()))}function $v({app:t}){let e=()=>t.panel.value="none";switch(t.panel.value){case"settings":return s(OE,{app:t,close:e});case"devices":return s(Sv,{app:t,close:e});case"encryption":return t.open.value?s(Fg,{app:t,chat:t.open.value,close:e}):null;case"info":return t.open.value?s(IE,{app:t,close:e}):null;case"gallery":return t.open.value?s(Av,{app:t,chat:t.open.value,close:e},t.open.value.key):null;default:return null}}function OE({app:t,close:e}){let[n,o]=g(_r()),[r,i]=g();A(()=>{t.run(async()=>i(await t.iris.settings()))},[]);let l=c=>{t.run(async()=>{await t.iris.changeSettings(c),i(await t.iris.settings())})};return s(bt,{title:a("panels-settings"),close:e,children:[s("div",{class:"person-card",children:[s(te,{name:P(t.user),of:{user:t.user},size:"l"}),s("div",{children:[s("strong",{children:s(_e,{user:t.user})}),t.session.isAccount&&s(ME,{user:t.user}),s(xu,{of:{user:t.user},name:P(t.user)})]})]}),s("section",{"aria-label":a("panels-appearance"),children:[s("h3",{children:a("panels-appearance")}),s("div",{class:"segments",role:"radiogroup","aria-label":a("panels-theme"),children:["system","light","dark"].map(c=>s("label",{class:"segment",children:[s("input",{type:"radio",name:"theme",checked:n===c,onChange:()=>{Hv(c),o(c)}}),s("span",{children:c==="system"?a("panels-as-system"):c==="light"?a("panels-light"):a("panels-dark")})]},c))}),s(Nv,{})]}),s("section",{"aria-label":a("panels-messages"),children:[s("h3",{children:a("panels-messages")}),s(Lv,{app:t}),s(Uv,{app:t}),s(Z,{label:a("panels-enter-sends"),hint:Mt()?lo(t)?a("panels-shift-enter-make-new"):a("panels-ctrl-and-enter-send"):a("panels-otherwise-new-line"),on:lo(t),set:c=>{mg(t,c)}})]}),r&&s("section",{"aria-label":a("panels-privacy"),children:[s("h3",{children:a("panels-privacy")}),s(Z,{label:a("panels-read-receipts"),hint:a("panels-off-neither-give-nor"),on:r.read_receipts,set:c=>l({read_receipts:c})}),s(Z,{label:a("panels-typing"),hint:a("panels-off-neither-show-nor"),on:r.typing,set:c=>l({typing:c})}),s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:a("panels-last-seen")}),s("small",{children:a("panels-who-sees-when-were")})]}),s("select",{class:"field field-small",value:r.last_seen,onChange:c=>l({last_seen:c.currentTarget.value}),children:[s("option",{value:"everybody",children:a("panels-everybody")}),s("option",{value:"contacts",children:a("panels-contacts")}),s("option",{value:"nobody",children:a("panels-nobody")})]})]})]}),s(my,{app:t}),t.keys.isReady.value&&s(TE,{app:t}),t.session.isAccount&&s(Wh,{app:t}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(S,{name:"devices"})," ",a("devices")]}),!t.keys.isOn&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="turnOnEncryption",children:[s(S,{name:"lock"})," ",a("turn-on-encryption")]}),t.keys.isReady.value&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(S,{name:"key"})," ",Ti(t)]}),s(Pu,{app:t}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>{t.leaving.signOut()},children:[s(S,{name:"leave"})," ",a("sign-out-of-this")]})]})}function ME({user:t}){let[e,n]=g(!1),o=r=>Dp(r).then(()=>I(a("panels-your-name-is-changed")));return s(x,{children:[s("button",{type:"button",class:"link",onClick:()=>n(!0),children:a("panels-change-your-name")}),e&&s(Kv,{title:a("panels-change-your-name"),user:t,name:P(t),save:o,close:()=>n(!1)})]})}function TE({app:t}){let[e,n]=g(),{encryption:o}=t.iris,r=async()=>n(await o.isStrict());return A(()=>{t.run(r)},[]),s("section",{"aria-label":a("encryption"),children:[s("h3",{children:a("encryption")}),s(Z,{label:a("panels-strict-checks"),hint:a("panels-for-those-who-do"),on:e??!1,disabled:e===void 0,set:i=>{t.keys.change(()=>o.setStrict(i).then(r))}})]})}function IE({app:t,close:e}){let n=t.open.value;if(!n)return null;let o=i=>{t.run(async()=>{await t.iris.flag(n.target,i),i.pin!==void 0&&n.changeFlag(n.pinned,i.pin),i.archive!==void 0&&n.changeFlag(n.archived,i.archive)})},r=i=>{t.run(()=>bn(t,n.user??"",i))};return s(bt,{title:n.isGroup?a("panels-group"):a("panels-contact"),close:e,children:[s("div",{class:"person-big",children:[s(no,{chat:n,size:"xl"}),s("h3",{children:n.name.value}),n.isGroup&&n.mayDescribe&&s(xu,{of:n.owner,name:n.name.value})]}),n.conversation!==void 0&&s("section",{"aria-label":a("panels-this-chat"),children:[!n.isNotes&&s(Bv,{app:t,chat:n}),s(Fv,{app:t,chat:n}),s(Z,{label:a("panels-pin-to-top"),on:n.pinned.value,set:i=>o({pin:i})}),s(Z,{label:a("panels-archive"),on:n.archived.value,set:i=>o({archive:i})}),s(ev,{app:t,chat:n}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="gallery",children:[s(S,{name:"picture"})," ",a("gallery-title")]}),s("button",{type:"button",class:"row-button",onClick:()=>{Dm(t,n)},children:[s(S,{name:"unread"})," ",a("panels-mark-unread")]}),n.standing.value!=="invited"&&s(Pu,{app:t,chat:n},n.key)]}),n.isGroup&&s(Rv,{app:t,chat:n},n.key),!n.isGroup&&n.user!==t.user&&s("button",{type:"button",class:"row-button is-danger",onClick:()=>r(!n.blocked.value),children:[s(S,{name:"block"})," ",a(n.blocked.value?"panels-unblock":"panels-block",{name:n.name.value})]})]})}function Jv({users:t,profile:e,choose:n,signedIn:o}){let{name:r,only_provider:i}=oo();return s("main",{class:"screen",children:[s(xe,{size:64}),s("h1",{children:a("screens-welcome-to-iris")}),r!==null&&s("p",{children:a("screens-sign-in-to",{organisation:r})}),t.length>0&&s(x,{children:[s("p",{children:a("screens-go-on-as")}),s("div",{class:"screen-users",children:t.map(l=>s("button",{type:"button",class:"pick",onClick:()=>n(l),children:[s(te,{name:l}),l]},l))})]}),s($c,{profile:e,signedIn:o,children:s(Kc,{profile:e,signedIn:o})}),s(Uh,{}),!i&&s("p",{class:"hint",children:a("screens-new-here-or-lost")})]})}function zv({session:t,profile:e,signedIn:n}){let o=()=>e.signOut(t).then(()=>location.reload(),console.error),{user:r,device:i}=t,[l,c]=g();return A(()=>{F("suspension",{user:r,device:i}).then(({suspended:u})=>c(u),()=>c(!1))},[]),s("main",{class:"screen","aria-live":"assertive",children:[s(xe,{size:64}),s("h1",{children:l?a("screens-your-account-is-suspended"):a("screens-you-were-signed-out")}),l&&s("p",{children:a("screens-signing-in-works-again")}),l===!1&&s("p",{children:a("screens-sign-in-again-go")}),s($c,{profile:e,user:t.user,signedIn:n,children:s(Kc,{profile:e,user:t.user,signedIn:n})}),s("button",{type:"button",class:"link",onClick:()=>{o()},children:a("screens-delete-messages-from-browser",{user:t.user})})]})}function Gv(t){let{session:e,code:n,profile:o}=t,{title:r,text:i,again:l}=RE(n,e);return A(()=>{n==="device_revoked"&&o.signOut(e).then(qs,console.error)},[n]),s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(S,{name:l===void 0?"key":"alert",size:36})}),s("h1",{children:r}),s("p",{children:i}),l!==void 0&&s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:l})]})}function RE(t,{user:e,isAccount:n}){if(n&&t==="device_revoked")return{title:a("screens-this-browser-was-signed"),text:a("screens-or-administrator-removed-from"),again:a("screens-sign-in-again")};if(n&&t==="bad_token")return{title:a("screens-iris-had-to-stop"),text:a("screens-you-are-still-signed"),again:a("screens-load-again")};let o=a("screens-whoever-runs-server-makes",{user:e});switch(t){case"token_expired":return{title:a("screens-sign-in-link-run"),text:a("screens-links-last-at-most",{ask:o})};case"bad_token":case"token_revoked":return{title:a("screens-sign-in-link-not"),text:a("screens-your-messages-are-kept",{ask:o})};case"wrong_device":return{title:a("screens-link-for-another-device"),text:a("screens-each-sign-in-link")};case"device_revoked":return{title:a("screens-this-browser-was-signed"),text:a("screens-removed-from-devices-so",{user:e})};case"too_many_devices":return{title:a("screens-too-many-devices"),text:a("screens-as-many-devices-as",{user:e}),again:a("try-again")};case"replaced":return{title:a("screens-open-elsewhere"),text:a("screens-device-connected-from-another"),again:a("screens-use-it-here")};case"invalid_name":return{title:a("screens-this-link-does-not"),text:a("screens-name-in-not-possible",{ask:o})};default:return{title:a("screens-iris-had-to-stop"),text:Se(t),again:a("screens-load-again")}}}function Vv({app:t}){return s("div",{class:"notice",role:"alert",children:[s("div",{children:[s("strong",{children:a("screens-browser-could-not-keep")}),s("p",{children:a("screens-storage-full-switched-off")})]}),s("button",{type:"button",class:"button",onClick:()=>{t.leaving.startAgain()},children:a("screens-load-again")})]})}function Yv({hasStorage:t}){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(S,{name:"alert",size:36})}),s("h1",{children:t?a("screens-iris-could-not-start"):a("screens-browser-keeps-nothing-for")}),s("p",{children:t?a("screens-part-page-did-not"):a("screens-storage-switched-off-for")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:a("screens-load-again")})]})}function Qv(){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(S,{name:"alert",size:36})}),s("h1",{children:a("screens-browser-used-another-version")}),s("p",{children:a("screens-version-cannot-read-what")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:a("screens-load-again")})]})}function Zv(){return s("main",{class:"screen","aria-live":"assertive",children:[s(xe,{size:64}),s("h1",{children:a("screens-iris-was-updated")}),s("p",{children:a("screens-close-other-tabs-windows")})]})}var eb="#shared",tb="take shared";var ma=w(void 0);function nb(){if(location.hash!==eb)return;history.replaceState(null,"",location.pathname+location.search);let{port1:t,port2:e}=new MessageChannel;t.onmessage=({data:n})=>{ma.value=n??void 0,n||I(a("share-lost"))},navigator.serviceWorker?.controller?.postMessage(tb,[e])}function ob({app:t}){return ma.value?s(NE,{app:t,...ma.value}):null}function NE({app:t,text:e,files:n}){let{field:o,matching:r}=Yi(t),i=()=>{ma.value=void 0};Te(i);let l=c=>{let u=t.chatOf(c);if(n.length>0&&!vn(t,u)){I(a("share-no-files"));return}i(),t.openChat(u),e!==""&&t.setDraft(u,[u.draft.value,e].filter(Boolean).join(`
`)),u.offer.add(t,n)};return s(G,{title:a("share-title"),close:i,isKept:!0,children:[s("p",{class:"dialog-subject",dir:"auto",children:[...n.map(({name:c})=>V(c)),e].filter(Boolean).join(", ")}),o,s("div",{class:"pick-list",children:[r.map(({key:c,name:u,isGroup:d,owner:f})=>s("button",{type:"button",class:"pick",onClick:()=>l(c),children:[s(te,{name:u,of:f,size:"s",group:d}),s("span",{children:u})]},c)),r.length===0&&s("p",{class:"hint",children:a("forward-no-chat")})]})]})}var DE=1e3;function rb({app:t}){let e=t.state.value.status==="syncing"&&t.keys.status.value?.status!=="setting_up",[n,o]=g(!1);if(A(()=>{o(!1);let i=setTimeout(()=>o(e),DE);return()=>clearTimeout(i)},[e]),!e||!n)return null;let r=t.caughtUp.value;return s("p",{class:"banner",role:"status",children:[s("span",{class:"spinner","aria-hidden":"true"}),a("list-catching-up"),r>0&&s("small",{"aria-hidden":"true",children:a("list-caught-up",{count:r})})]})}var Au="iris-default-group-declined";function sb(t,e,n){return We(t,"admin/groups/default",{group:e,default:n})}async function ib(t,e){let n=[],o;for(;o!==null;){let r=await We(t,"admin/groups/add-colleagues",{group:e,after:o});n.push(...r.left_out),o=r.next}return n}function ab(){try{return localStorage.getItem(Au)!==null}catch{return!1}}function lb(t){try{t?localStorage.setItem(Au,""):localStorage.removeItem(Au)}catch{}}function cb({app:t}){let[e,n]=g("none"),o=lr.value&&ft.value;if(A(()=>{!o||ab()||li(t).then(({groups:i,incomplete:l})=>!l&&!i.some(c=>c.default)&&n("offered"),()=>{})},[o]),e==="none")return null;let r=()=>{lb(!0),n("none")};return s("section",{class:"banner offer","aria-label":a("default-group-title"),children:[s("p",{children:a("default-group-offer")}),s("button",{type:"button",class:"button",onClick:()=>n("asking"),children:a("default-group-create")}),s("button",{type:"button",class:"link",onClick:r,children:a("default-group-decline")}),e==="asking"&&s(LE,{app:t,done:()=>n("none"),close:()=>n(i=>i==="asking"?"offered":i)})]})}function LE({app:t,done:e,close:n}){let o=H({}).current,r=async i=>{o.group??=await t.iris.groups.create({name:i,policy:["admins_add"]});let{group:l}=o;o.isOpen||await Vn(t,l),o.isOpen=!0,await sb(t.user,l,!0);let c=await ib(t.user,l);c.length>0&&I(a("default-group-left-out",{count:c.length})),await t.refresh(),e(),t.openChat(t.chatIn(l))};return s(G,{title:a("default-group-title"),close:n,children:s(z,{attempts:L(),submit:i=>r(i("name").trim()),children:[s("p",{children:a("default-group-text")}),s("label",{children:[a("name-of-group"),s("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",maxLength:100,pattern:".*\\S.*",defaultValue:a("colleagues-everybody")})]}),s(uo,{class:"form-note"}),s("button",{type:"submit",class:"button",children:a("dialogs-create-group")})]})})}function ub({app:t}){let{newDevices:e}=t.keys,[n]=e.list.value;if(!n)return null;let o=()=>{document.querySelector(".chat-row")?.focus(),e.confirm(n.device)},r=()=>{t.panel.value="devices",I(a("new-device-advice",{device:ut(n)}))};return s("section",{class:"banner offer new-device","aria-label":a("new-device-label"),children:[s("p",{role:"status",children:a("new-device-can-read",{device:ut(n)})}),s("button",{type:"button",class:"button",onClick:o,children:a("new-device-mine")}),s("button",{type:"button",class:"link",onClick:r,children:a("new-device-not-mine")})]})}function db({app:t}){let[e,n]=g(!1),{attempt:o,problem:r}=L();if(Pi.value!==t.user)return null;let i=()=>{document.querySelector(".chat-row")?.focus(),Pi.value=void 0};return e?s(cr,{app:t,canReplaceKey:t.recovery.wrapped.value.length>0,close:i}):s("section",{class:"banner offer","aria-label":a("password-weak-label"),children:[s("p",{children:a("password-weak")}),s("button",{type:"button",class:"button",onClick:()=>o(()=>t.recovery.prepareChange().then(()=>n(!0))),children:a("credentials-change-password")}),s("button",{type:"button",class:"link",onClick:i,children:a("password-weak-keep")}),s(ue,{text:r})]})}function fb({app:t}){let e=H(null),n=t.list.value,o=t.filter.value.trim(),[r,i]=g({});A(()=>i({}),[o===""]);let l=tu(t,o,r.chat,r.from),c=Vi(o,n),u=d=>{let f={ArrowDown:1,ArrowUp:-1}[d.key];if(f===void 0||d.target instanceof HTMLSelectElement)return;let p=[...e.current?.querySelectorAll(".chat-row, .hit")??[]],m=p.indexOf(document.activeElement);p[m<0?0:m+f]?.focus(),d.preventDefault()};return s("nav",{class:"sidebar","aria-label":a("list-chats"),onKeyDown:u,children:[s("header",{class:"bar sidebar-head",children:[s(xe,{}),s("h2",{children:t.showArchived.value?a("list-archived"):a("list-chats")}),s($,{icon:"devices",label:a("devices"),onClick:()=>t.panel.value="devices"}),s($,{icon:"settings",label:a("list-settings"),onClick:()=>t.panel.value="settings"}),s($,{icon:"compose",label:a("list-new-chat"),class:"accent",onClick:()=>t.dialog.value="newChat"})]}),s("div",{class:"list-tools",children:[s(gy,{app:t,openFirst:()=>e.current?.querySelector(".chat-row, .hit")?.click()}),o===""&&s(qy,{app:t})]}),o===""&&t.onlyUnread.value&&s(Hy,{app:t}),l&&s(yy,{app:t,narrowing:r,narrow:i}),s(FE,{app:t}),s(rb,{app:t}),!t.open.value&&s(Bi,{app:t}),s(Wv,{app:t}),s(ub,{app:t}),s(Bh,{app:t}),s(Dv,{app:t}),s(Ig,{app:t}),s($h,{app:t}),s(db,{app:t}),s(cb,{app:t}),s("div",{class:"chat-list",ref:e,children:[n.length>0&&s("div",{role:"list",children:n.map(d=>s(jE,{app:t,chat:d},d.key))}),s(vy,{users:c,open:d=>pb(t,t.chatWith(d))}),l?s(Gg,{app:t,text:o,results:l,hasChats:n.length+c.length>0}):n.length===0&&!t.onlyUnread.value&&s(WE,{app:t})]}),(t.hasArchived.value||t.showArchived.value)&&s("button",{type:"button",class:"archive-link",onClick:()=>t.showArchived.value=!t.showArchived.value,children:[s(S,{name:t.showArchived.value?"back":"archive",size:18}),t.showArchived.value?a("list-all-chats"):a("list-archived")]}),s(Ci,{app:t})]})}function pb(t,e){t.openChat(e),t.filter.value=""}function FE({app:t}){let{status:e,reason:n}=t.state.value;if(e!=="connecting"&&t.keys.isServerOld)return s("p",{class:"banner",role:"status",children:a("list-server-too-old")});if(e!=="connecting"&&t.keys.status.value?.status!=="setting_up")return null;let r=n?.code==="unavailable"||!navigator.onLine?a("list-offline"):n?Se(n.code):a("list-connecting");return s("p",{class:"banner",role:"status",children:[s("span",{class:"spinner","aria-hidden":"true"}),r]})}function jE({app:t,chat:e}){let{unread:n}=e,o=e.name.value,r=t.open.value===e,i=(e.newest.value?.item??e.last.value)?.sent_at;return s("div",{role:"listitem",children:s("button",{type:"button",class:`chat-row${r?" is-open":""}${e.isUnread?" has-unread":""}`,"aria-current":r?"true":void 0,onClick:()=>pb(t,e),children:[s(no,{chat:e}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:o}),e.muted.value&&s(S,{name:"mute",size:14}),e.pinned.value&&s(S,{name:"pin",size:14}),i?s("time",{class:"chat-row-time",children:Ae(i)}):null]}),s("span",{class:"chat-row-line",children:[s(BE,{app:t,chat:e}),e.isMentioned&&s("span",{class:"badge badge-mention",role:"img","aria-label":a("list-mentioned"),title:a("list-mentioned"),children:"@"}),n===0&&e.markedUnread.value&&s("span",{class:"badge badge-mark",role:"img","aria-label":a("list-marked-unread")}),n>0&&s("span",{class:`badge${e.muted.value?" badge-quiet":""}`,"aria-label":a("list-unread",{count:n}),children:n>99?"99+":n})]})]})]})})}function BE({app:t,chat:e}){if(e.typing.value.size>0)return s("span",{class:"chat-row-preview is-typing",children:a("chat-typing")});if(e.hasDraft&&t.open.value!==e)return s("span",{class:"chat-row-preview",children:[s("em",{children:a("list-draft")})," ",e.edit.value?.text??(e.draft.value||e.offer.files.value[0]?.file.name)]});let n=!!e.waiting.value.findLast(mn)?.failed;return n||e.lost.value.length>0&&e.unread===0?s("span",{class:"chat-row-preview is-failed",children:[s(qt,{state:"failed"}),n?a("ticks-failed"):a("list-lost")]}):e.isAsking?s("span",{class:"chat-row-preview",children:a("open-groups-asking")}):s("span",{class:"chat-row-preview",children:e.standing.value==="invited"?a("list-invited"):s(UE,{app:t,chat:e})})}function UE({app:t,chat:e}){let n=e.last.value,{item:o,upTo:r=0}=e.newest.value??{},i=n!==void 0&&n.seq>r&&!o?.sending,l=o!==void 0&&so(o)&&e.awaitsKeyChanges.value;A(()=>{l&&t.keys.readConversation(e)},[e,l]);let c=(d,f)=>e.folds(d.from)?a("blocks-folded"):s(x,{children:[d.from===t.user&&s(qt,{state:Fs(e,d)}),d.from!==t.user&&e.isGroup&&s("span",{class:"chat-row-from",children:[P(d.from),": "]}),f]});if(i&&am(n))return a("list-unreadable");if(i&&"change"in n)return It(n,n.from,t.user);if(i&&n.notice)return Xl(n.notice);if(i&&!sm(n)&&!("kind"in n&&n.kind===0))return c(n,Xs(n));let u=e.unread>0&&t.state.value.status==="syncing";return o?o.type==="lost"?a("list-unreadable"):ag(e,o,t.user)?a("past-closed-preview"):l?s("span",{class:"skeleton"}):Rt(o)||o.type==="deleted"?ie(o,t.user):c(o,ie(o,t.user)):i||u||!e.newest.value?s("span",{class:"skeleton"}):a("list-no-messages")}function WE({app:t}){return t.isListed.value?s("div",{class:"list-empty",children:[s("p",{children:t.showArchived.value?a("list-no-archived"):a("list-no-chats")}),!t.showArchived.value&&s(jh,{}),!t.showArchived.value&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:a("list-start")}),!t.showArchived.value&&s(ji,{app:t})]}):s("div",{class:"list-skeleton","aria-label":a("list-loading"),role:"status",children:[0,1,2,3,4].map(e=>s("span",{class:"row-skeleton",children:[s("span",{class:"skeleton skeleton-round"}),s("span",{class:"row-skeleton-text",children:[s("span",{class:"skeleton"}),s("span",{class:"skeleton"})]})]},e))})}var ht=w(s(ha,{}));function KE(){return ht.value}function ha(){return s("main",{class:"screen","aria-label":a("main-starting"),"aria-busy":"true",children:s(xe,{size:64})})}function qE({user:t}){return A(()=>em(t),[t]),s(ha,{})}function HE({app:t}){let{status:e,reason:n}=t.state.value,o=t.open.value,r=t.panel.value,i=t.tokens.ended.value,l=i||(n?.code??"");if(e==="closed"||t.leaving.isSigningOut.value)return s(ha,{});let c=t.hasNoStorage.value,{isAccount:u}=t.session;if(u&&(l==="no_session"||l==="token_revoked"))return s(qE,{user:t.user});if(!c&&(e==="stopped"||i!==""||l==="token_expired"&&!u))return s(Gv,{session:t.session,code:l,profile:t.profile});if(t.recovery.isOpening.value&&!n&&!c)return s(ha,{});let d=t.keys.status.value;return!c&&(d?.status==="waiting_for_approval"||d?.status==="removed")?s(Gh,{app:t,status:d}):s("main",{class:`page${o?" has-open":""}${r==="none"?"":" has-panel"}`,"aria-label":`Iris: ${t.user}`,children:[s("h1",{class:"unseen",children:"Iris"}),s(fb,{app:t}),o?s(nv,{app:t,chat:o}):s(ov,{app:t}),s($v,{app:t}),s(vv,{app:t}),s(ob,{app:t}),s(Mi,{}),c?s(Vv,{app:t}):s(Vh,{app:t}),t.dialog.value==="none"&&s(Ht,{})]})}async function Cu(t,e,n){let o=await _i.start(t,e,n);ht.value=s(HE,{app:o}),vh(o),ah(),hm(o),se(()=>{o.keys.isReady.value&&e.dropInvitationKey(t.user).catch(()=>{})}),se(()=>{let{unread:i}=o,l=o.open.value?.name.value;document.title=`${i.value>0?`(${i.value}) `:""}${l===void 0?"Iris":`${l} · Iris`}`});let r=Y(()=>["syncing","live"].includes(o.state.value.status));t.isAccount&&se(()=>{r.value&&jm(o.iris).catch(()=>{})}),addEventListener("keydown",i=>{if(i.key==="Escape"&&!document.querySelector("dialog[open]")&&o.closeTop(),i.key==="k"&&(i.ctrlKey||i.metaKey)){i.preventDefault();let l=document.querySelector(".search input");l?.focus(),l?.select()}})}function XE(t,e,n){let o=s(zv,{session:t,profile:e,signedIn:n});ht.value=o,e.listen(({kind:r,user:i})=>{ht.value===o&&i===t.user&&(r==="signedIn"||r==="signedOut")&&location.reload()})}async function $E(){Xv(),mm(),bv(),wv(),yh(),nb();let t=document.getElementById("app");t&&rd(s(KE,{}),t),addEventListener("hashchange",()=>(nm()||Mc())&&location.reload()),Ad();let e=await Ws.open(()=>ht.value=s(Zv,{}));e.dropOrphanedDraftParts().catch(p=>console.error("iris: old drafts were not deleted",p));let n=p=>Cu(p,e).catch(Ou),o=tm(),r=hh();if(r){ht.value=s(Dh,{answer:r,profile:e,signedIn:n});return}let i=Jp();if(i!==void 0){ht.value=s(Lh,{link:i,profile:e,signedIn:n});return}let l=rh();if(l){ht.value=s(Yh,{scanned:l,profile:e,signedIn:n});return}let c=await Zp(e);if(c?.session.user===o)return XE(c.session,e,n);if(c)return Cu(c.session,e,c.recovery);let u=async p=>{ze(p);let m=await e.session(p);m&&await Cu(m,e)},d=await e.users(),[f]=d;if(f!==void 0&&d.length===1&&(await e.session(f))?.isAccount)return u(f);ht.value=s(Jv,{users:d,profile:e,signedIn:n,choose:p=>{u(p).catch(Ou)}})}function Ou(t){console.error("iris: the page cannot start",t),ht.value=t instanceof cn?s(Qv,{}):s(Yv,{hasStorage:!(t instanceof Go)})}$E().catch(Ou);
