var Le=class{constructor(e){this.value=e}valueOf(){return this.value}},Q=class extends Le{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},ke=class extends Le{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},De=class t extends Le{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof Le)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof Le&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var Rc=100,qh="⁨",Hh="⁩";function Xh(t,e,n){if(n===e||n instanceof ke&&e instanceof ke&&n.value===e.value)return!0;if(e instanceof ke&&typeof n=="string"){let r=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===r)return!0}return!1}function Nc(t,e,n){return e[n]?qt(t,e[n].value):(t.reportError(new RangeError("No default")),new Q)}function zs(t,e){let n=[],r=Object.create(null);for(let o of e)o.type==="narg"?r[o.name]=En(t,o.value):n.push(En(t,o));return{positional:n,named:r}}function En(t,e){switch(e.type){case"str":return e.value;case"num":return new ke(e.value,{minimumFractionDigits:e.precision});case"var":return zh(t,e);case"mesg":return Gh(t,e);case"term":return Jh(t,e);case"func":return Vh(t,e);case"select":return Yh(t,e);default:return new Q}}function zh(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new Q(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new Q(`$${e}`);if(n instanceof Le)return n;switch(typeof n){case"string":return n;case"number":return new ke(n);case"object":if(De.supportsValue(n))return new De(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new Q(`$${e}`)}}function Gh(t,{name:e,attr:n}){let r=t.bundle._messages.get(e);if(!r)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new Q(e);if(n){let o=r.attributes[n];return o?qt(t,o):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new Q(`${e}.${n}`))}return r.value?qt(t,r.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new Q(e))}function Jh(t,{name:e,attr:n,args:r}){let o=`-${e}`,i=t.bundle._terms.get(o);if(!i)return t.reportError(new ReferenceError(`Unknown term: ${o}`)),new Q(o);if(n){let l=i.attributes[n];if(l){t.params=zs(t,r).named;let u=qt(t,l);return t.params=null,u}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new Q(`${o}.${n}`)}t.params=zs(t,r).named;let a=qt(t,i.value);return t.params=null,a}function Vh(t,{name:e,args:n}){let r=t.bundle._functions[e];if(!r)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new Q(`${e}()`);if(typeof r!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new Q(`${e}()`);try{let o=zs(t,n);return r(o.positional,o.named)}catch(o){return t.reportError(o),new Q(`${e}()`)}}function Yh(t,{selector:e,variants:n,star:r}){let o=En(t,e);if(o instanceof Q)return Nc(t,n,r);for(let i of n){let a=En(t,i.key);if(Xh(t,o,a))return qt(t,i.value)}return Nc(t,n,r)}function Gs(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new Q;t.dirty.add(e);let n=[],r=t.bundle._useIsolating&&e.length>1;for(let o of e){if(typeof o=="string"){n.push(t.bundle._transform(o));continue}if(t.placeables++,t.placeables>Rc)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${Rc}`);r&&n.push(qh),n.push(En(t,o).toString(t)),r&&n.push(Hh)}return t.dirty.delete(e),n.join("")}function qt(t,e){return typeof e=="string"?t.bundle._transform(e):Gs(t,e)}var Ar=class{constructor(e,n,r){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=r}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let r=this.bundle._intls.get(e);r||(r={},this.bundle._intls.set(e,r));let o=JSON.stringify(n);return r[o]||(r[o]=new e(this.bundle.locales,n)),r[o]}};function Js(t,e){let n=Object.create(null);for(let[r,o]of Object.entries(t))e.includes(r)&&(n[r]=o.valueOf());return n}var Lc=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Dc(t,e){let n=t[0];if(n instanceof Q)return new Q(`NUMBER(${n.valueOf()})`);if(n instanceof ke)return new ke(n.valueOf(),{...n.opts,...Js(e,Lc)});if(n instanceof De)return new ke(n.toNumber(),{...Js(e,Lc)});throw new TypeError("Invalid argument to NUMBER")}var Zh=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function jc(t,e){let n=t[0];if(n instanceof Q)return new Q(`DATETIME(${n.valueOf()})`);if(n instanceof De||n instanceof ke)return new De(n,Js(e,Zh));throw new TypeError("Invalid argument to DATETIME")}var Bc=new Map;function Fc(t){let e=Array.isArray(t)?t.join(" "):t,n=Bc.get(e);return n===void 0&&(n=new Map,Bc.set(e,n)),n}var An=class{constructor(e,{functions:n,useIsolating:r=!0,transform:o=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:Dc,DATETIME:jc,...n},this._useIsolating=r,this._transform=o,this._intls=Fc(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let r=[];for(let o=0;o<e.body.length;o++){let i=e.body[o];if(i.id.startsWith("-")){if(n===!1&&this._terms.has(i.id)){r.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(n===!1&&this._messages.has(i.id)){r.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return r}formatPattern(e,n=null,r=null){if(typeof e=="string")return this._transform(e);let o=new Ar(this,r,n);try{return Gs(o,e).toString(o)}catch(i){if(o.errors&&i instanceof Error)return o.errors.push(i),new Q().toString(o);throw i}}};var Vs=/^(-?[a-zA-Z][\w-]*) *= */gm,Uc=/\.([a-zA-Z][\w-]*) *= */y,Qh=/\*?\[/y,Ys=/(-?[0-9]+(?:\.([0-9]+))?)/y,eg=/([a-zA-Z][\w-]*)/y,Kc=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,tg=/^[A-Z][A-Z0-9_-]*$/,Cr=/([^{}\n\r]+)/y,ng=/([^\\"\n\r]*)/y,Wc=/\\([\\"])/y,$c=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,rg=/^\n+/,qc=/ +$/,og=/ *\r?\n/g,sg=/( *)$/,ig=/{\s*/y,Hc=/\s*}/y,ag=/\[\s*/y,cg=/\s*] */y,lg=/\s*\(\s*/y,ug=/\s*->\s*/y,dg=/\s*:\s*/y,fg=/\s*,?\s*/y,mg=/\s+/y,Cn=class{constructor(e){this.body=[],Vs.lastIndex=0;let n=0;for(;;){let k=Vs.exec(e);if(k===null)break;n=Vs.lastIndex;try{this.body.push(u(k[1]))}catch(g){if(g instanceof SyntaxError)continue;throw g}}function r(k){return k.lastIndex=n,k.test(e)}function o(k,g){if(e[n]===k)return n++,!0;if(g)throw new g(`Expected ${k}`);return!1}function i(k,g){if(r(k))return n=k.lastIndex,!0;if(g)throw new g(`Expected ${k.toString()}`);return!1}function a(k){k.lastIndex=n;let g=k.exec(e);if(g===null)throw new SyntaxError(`Expected ${k.toString()}`);return n=k.lastIndex,g}function l(k){return a(k)[1]}function u(k){let g=f(),R=d();if(g===null&&Object.keys(R).length===0)throw new SyntaxError("Expected message value or attributes");return{id:k,value:g,attributes:R}}function d(){let k=Object.create(null);for(;r(Uc);){let g=l(Uc),R=f();if(R===null)throw new SyntaxError("Expected attribute value");k[g]=R}return k}function f(){let k;if(r(Cr)&&(k=l(Cr)),e[n]==="{"||e[n]==="}")return m(k?[k]:[],1/0);let g=B();return g?k?m([k,g],g.length):(g.value=E(g.value,rg),m([g],g.length)):k?E(k,qc):null}function m(k=[],g){for(;;){if(r(Cr)){k.push(l(Cr));continue}if(e[n]==="{"){k.push(h());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let ve=B();if(ve){k.push(ve),g=Math.min(g,ve.length);continue}break}let R=k.length-1,G=k[R];typeof G=="string"&&(k[R]=E(G,qc));let te=[];for(let ve of k)ve instanceof Or&&(ve=ve.value.slice(0,ve.value.length-g)),ve&&te.push(ve);return te}function h(){i(ig,SyntaxError);let k=p();if(i(Hc))return k;if(i(ug)){let g=_();return i(Hc,SyntaxError),{type:"select",selector:k,...g}}throw new SyntaxError("Unclosed placeable")}function p(){if(e[n]==="{")return h();if(r(Kc)){let[,k,g,R=null]=a(Kc);if(k==="$")return{type:"var",name:g};if(i(lg)){let G=v();if(k==="-")return{type:"term",name:g,attr:R,args:G};if(tg.test(g))return{type:"func",name:g,args:G};throw new SyntaxError("Function names must be all upper-case")}return k==="-"?{type:"term",name:g,attr:R,args:[]}:{type:"mesg",name:g,attr:R}}return M()}function v(){let k=[];for(;;){switch(e[n]){case")":return n++,k;case void 0:throw new SyntaxError("Unclosed argument list")}k.push(S()),i(fg)}}function S(){let k=p();return k.type!=="mesg"?k:i(dg)?{type:"narg",name:k.name,value:M()}:k}function _(){let k=[],g=0,R;for(;r(Qh);){o("*")&&(R=g);let G=T(),te=f();if(te===null)throw new SyntaxError("Expected variant value");k[g++]={key:G,value:te}}if(g===0)return null;if(R===void 0)throw new SyntaxError("Expected default variant");return{variants:k,star:R}}function T(){i(ag,SyntaxError);let k;return r(Ys)?k=D():k={type:"str",value:l(eg)},i(cg,SyntaxError),k}function M(){if(r(Ys))return D();if(e[n]==='"')return U();throw new SyntaxError("Invalid expression")}function D(){let[,k,g=""]=a(Ys),R=g.length;return{type:"num",value:parseFloat(k),precision:R}}function U(){o('"',SyntaxError);let k="";for(;;){if(k+=l(ng),e[n]==="\\"){k+=I();continue}if(o('"'))return{type:"str",value:k};throw new SyntaxError("Unclosed string literal")}}function I(){if(r(Wc))return l(Wc);if(r($c)){let[,k,g]=a($c),R=parseInt(k||g,16);return R<=55295||57344<=R?String.fromCodePoint(R):"�"}throw new SyntaxError("Unknown escape sequence")}function B(){let k=n;switch(i(mg),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return W(e.slice(k,n))}return e[n-1]===" "?W(e.slice(k,n)):!1}function E(k,g){return k.replace(g,"")}function W(k){let g=k.replace(og,`
`),R=sg.exec(k)[1].length;return new Or(g,R)}}},Or=class{constructor(e,n){this.value=e,this.length=n}};var Qs={en:"English",de:"Deutsch"},Ht=Zs("en",`blocks-verb = Block
blocks-effect = { $name } can no longer write to you or put you into a group. In groups that you share, their messages are hidden and do not notify you. Iris does not tell them, but they can notice.
blocks-list = Blocked people
blocks-folded = Hidden: you blocked the sender
blocks-unfold = Show their messages
blocks-left-out = { $count ->
    [one] One person does not take your messages, and is left out.
   *[other] { $count } people do not take your messages, and are left out.
  }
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
past-make-sure = Make sure that it really is { $name } before you give them the earlier messages.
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
webhook-author = Webhook { $webhook }
webhook-line = Webhook { $webhook }: { $text }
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
`);function Zs(t,e){let n=new An(t,{useIsolating:!1});return n.addResource(new Cn(e)),n}function c(t,e={}){let n=Ht.getMessage(t)?.value;return n?Ht.formatPattern(n,e,[]):t}function _t(t){return Ht.hasMessage(t)}function be(){return Ht.locales[0]}function Tr(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(Qs,n))??"en"}function me(){let t=globalThis.navigator?.language??"en";return Tr([t])===be()?t:be()}async function Xc(t,e=fetch){if(t!==be()){if(t==="en"){Ht=Zs("en",`blocks-verb = Block
blocks-effect = { $name } can no longer write to you or put you into a group. In groups that you share, their messages are hidden and do not notify you. Iris does not tell them, but they can notice.
blocks-list = Blocked people
blocks-folded = Hidden: you blocked the sender
blocks-unfold = Show their messages
blocks-left-out = { $count ->
    [one] One person does not take your messages, and is left out.
   *[other] { $count } people do not take your messages, and are left out.
  }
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
past-make-sure = Make sure that it really is { $name } before you give them the earlier messages.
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
webhook-author = Webhook { $webhook }
webhook-line = Webhook { $webhook }: { $text }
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&(Ht=Zs(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var zc="iris.language";function ei(){try{let t=localStorage.getItem(zc);return t===null||t==="system"?"system":Tr([t])}catch{return"system"}}function Gc(){let t=ei();return t==="system"?Tr(navigator.languages):t}function Jc(t){localStorage.setItem(zc,t),location.reload()}await Xc(Gc());document.documentElement.lang=be();var H,Zc,ri,nt,ti,Nr,Qc,Ir,el,oi,ni,pg,Tn=Symbol.for("pv"),Lr={},Dr=[],hg=/^m(i|n|o|s|text|space)$/,si=Array.isArray,ii=Dr.slice,St=Object.assign;function kt(t){t&&t.parentNode&&t.remove()}function jr(t,e,n){var r,o,i,a={},l=arguments.length;for(i in e)i=="key"?r=e[i]:i=="ref"&&typeof t!="function"?o=e[i]:a[i]=e[i];return l>2&&(a.children=l>3?ii.call(arguments,2):n),On(t,a,r,o,null)}function On(t,e,n,r,o){var i={type:t,props:e,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Tn,__v:o||++Zc,__i:-1,__u:0};return!o&&H.vnode&&H.vnode(i),i}function C(t){return t.children}function rt(t,e){this.props=t,this.context=e,this.__g=0}function ot(t,e){if(e==null)return t.__&&ot(t.__,t.__i+1);for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;return typeof t.type!="function"||t.props.__P?null:ot(t)}function gg(t){var e,n=t.__v,r=n.__e,o=[],i=[],a=t.__P;a&&((e=St({constructor:Tn},n)).__v=n.__v+1,H.vnode&&H.vnode(e),ai(a,e,n,t.__n,a.namespaceURI,32&n.__u?[r]:null,o,r||ot(n),32&n.__u,i),e.__v=n.__v,e.__.__k[e.__i]=e,il(o,e,i),n.__=n.__e=null,e.__e!=r&&tl(e))}function tl(t){if((t=t.__)&&t.__c&&!t.props.__P)return t.__e=null,t.__k.some(function(e){return e&&(t.__e=e.__e)}),tl(t)}function Vc(t){(8&t.__g||(t.__g|=8,nt.push(t),Nr++))&&ti==H.debounceRendering||((ti=H.debounceRendering)||queueMicrotask)(nl)}function nl(){try{for(var t,e=1;nt.length;)nt.length>e&&nt.sort(Qc),t=nt.shift(),e=nt.length,8&t.__g&&gg(t)}finally{(Nr=nt.length)&&(ti||queueMicrotask)(nl)}}function rl(t,e,n,r,o,i,a,l,u,d,f){var m,h,p,v,S,_,T=r.__k||Dr,M=e.length;for(u=yg(n,e,T,u,M),m=0;m<M;m++)(p=n.__k[m])!=null&&(h=~p.__i&&T[p.__i]||Lr,p.__i=m,_=ai(t,p,h,o,i,a,l,u,d,f),v=p.__e,(h.ref!=p.ref||8&h.__u)&&(h.ref&&ci(h.ref,null,p,h),p.ref&&f.push(p.ref,p.__c||v,p)),S=S||v,4&p.__u?(u=ol(p,u,t,!h.__v),h.__e&&(h.__e=null)):typeof p.type=="function"&&_!==void 0?u=_:v&&(u=v.nextSibling),p.__u&=-21);return n.__e=S,u}function yg(t,e,n,r,o){var i,a,l,u,d,f,m,h,p,v=n.length,S=v,_=0,T=0,M=t.__k=Array(o);for(i=0;i<o;i++)(a=e[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=M[i]=On(null,a):si(a)?a=M[i]=On(C,{children:a}):a.constructor===Tn&&a.__b?a=M[i]=On(a.type,a.props,a.key,a.ref,a.__v):M[i]=a,u=i+_,a.__=t,a.__b=t.__b+1,l=null,~(d=a.__i=vg(a,n,u,S))&&(S--,(l=n[d])&&(l.__u|=2)),l&&l.__v?(a.__u|=16,d==u-1?_--:d==u+1?_++:d!=u&&(d>u?_--:_++,T=1)):(~d||(o>v?_--:o<v&&_++),typeof a.type!="function"&&(a.__u|=4))):M[i]=null;if(T){for(f=[],m=[],i=0;i<o;i++)if((a=M[i])&&16&a.__u){for(_=0,h=f.length;_<h;)f[p=_+h>>1]<a.__i?_=p+1:h=p;f[_]=a.__i,m[i]=_+1}for(_=f.length;i--;)m[i]&&(m[i]==_?_--:M[i].__u|=4)}if(S)for(i=0;i<v;i++)!(l=n[i])||2&l.__u||(l.__e==r&&(r=ot(l)),li(l,l));return r}function ol(t,e,n,r){var o,i,a,l;if(typeof t.type=="function"){if(t.props.__P)return e;if(o=t.__k)for(i=0;i<o.length;i++)o[i]&&(o[i].__=t,e=ol(o[i],e,n,!1));return e}for(e&&!e.parentNode&&(e=ot(t))&&!e.parentNode&&(e=null),a=t.__e,l=e;l&&l.nodeType==8;)l=l.nextSibling;for(a!=l&&(!r&&n.moveBefore&&a.parentNode?n.moveBefore(a,e):n.insertBefore(a,e||null)),e=a;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function vg(t,e,n,r){var o,i=t.key,a=t.type,l=e[n],u=l&&!(2&l.__u);if(l===null&&i==null||u&&i==l.key&&a==l.type)return n;if(r>(u?1:0)){for(o=n-1;o>=0;o--)if((l=e[o])&&!(2&l.__u)&&i==l.key&&a==l.type)return o;for(o=n+1;o<e.length;o++)if((l=e[o])&&!(2&l.__u)&&i==l.key&&a==l.type)return o}return-1}function Yc(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function Mr(t,e,n,r,o){var i,a;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof r=="string"&&(t.style.cssText=r=""),r)for(e in r)n&&e in n||Yc(t.style,e);if(n)for(e in n)r&&n[e]==r[e]||Yc(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),typeof r!="function"&&(r=null),(t.__e||(t.__e={}))[e]=n,n&&r||(a=ni[e]||(ni[e]=bg(e)),(t.__a||(t.__a={}))[e]=oi,i=e!=(e=e.replace(el,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,a,i):t.removeEventListener(e,a,i));else{if(o=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function bg(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[Ir]==null)e[Ir]=oi++;else if(e[Ir]<this.__a[t])return;return n(H.event?H.event(e):e)}}}function ai(t,e,n,r,o,i,a,l,u,d){var f,m,h,p,v,S,_,T,M,D,U,I,B,E,W,k,g,R,G=e.type;if(e.constructor!==Tn)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(e.__u|=u,m=i=[],f.nodeType==8?l=Rr(f,i):i.push(f),l=i[0]||l),(f=H.__b)&&f(e);e:if(typeof G=="function"){h=a.length;try{if(T=e.props,M=(f=G.prototype)&&f.render,D=(f=G.contextType)&&r[f.__c],U=f?D?D.props.value:f.__:r,(p=n.__c)?(e.__c=p,2&p.__g&&(p.__g|=1)):(M?e.__c=p=new G(T,U):(e.__c=p=new rt(T,U),p.constructor=G,p.render=_g),D&&D.sub(p),p.state||(p.state={}),p.__n=r,p.__g|=8,p.__h=[],p.__k=[]),M&&(p.__s||(p.__s=p.state),G.getDerivedStateFromProps&&(p.__s==p.state&&(p.__s=St({},p.__s)),St(p.__s,G.getDerivedStateFromProps(T,p.__s)))),v=p.props,S=p.state,p.__v=e,n.__c){if(T!==v&&M&&!G.getDerivedStateFromProps&&p.componentWillReceiveProps&&p.componentWillReceiveProps(T,U),e.__v==n.__v&&!(8&p.__g)||!(4&p.__g)&&p.shouldComponentUpdate&&p.shouldComponentUpdate(T,p.__s,U)===!1){e.__v!=n.__v&&(p.props=T,p.state=p.__s,p.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(te){te&&(te.__=e)}),Dr.push.apply(p.__h,p.__k),p.__k=[],p.__h.length&&a.push(p),l=ot(n);break e}p.componentWillUpdate&&p.componentWillUpdate(T,p.__s,U),M&&p.componentDidUpdate&&p.__h.push(function(){p.componentDidUpdate(v,S,_)})}else M&&!G.getDerivedStateFromProps&&p.componentWillMount&&p.componentWillMount(),M&&p.componentDidMount&&p.__h.push(p.componentDidMount);p.context=U,p.props=T,p.__P=t,p.__g&=-5,I=H.__r,B=M?25:0;do p.__g&=-9,I&&I(e),f=p.render(p.props,p.state=p.__s,p.context);while(8&p.__g&&++B<25);M&&(Dr.push.apply(p.__h,p.__k),p.__k=[]),p.state=p.__s,p.getChildContext&&(r=St({},r,p.getChildContext())),M&&n.__c&&p.getSnapshotBeforeUpdate&&(_=p.getSnapshotBeforeUpdate(v,S)),E=f&&f.type===C&&f.key==null?f.props.children:f,T.__P&&(f=l,o=(t=T.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=t&&(n.__k.some(function(te){te&&li(te,te)}),n.__k=null),l=n.__k?ot(n,0):null),l=rl(t,si(E)?E:[E],e,n,r,o,i,a,l,u,d),T.__P&&(e.__e=null,l=f),e.__u&=-161,m&&m.some(kt),p.__h.length&&a.push(p),1&p.__g&&(p.__g&=-4)}catch(te){if(a.length=h,e.__v=null,u||i)if(te&&te.then){if(e.__u|=128|u,i){for(~(g=i.indexOf(l||void 0))||(g=i.length);(R=i[g-1])&&R.nodeType==8;)g--;for(;g<i.length;g++)if(R=i[g])if(i[g]=null,W){if(R==k)break}else{if(R.nodeType!=8)break;R.data.startsWith("$s")&&(k=Rr(W=R))}}if(!W){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;W=l}(f=Rr(W=e.__c.__z||(e.__c.__z=W)))?(e.__e=W,l=f):e.__e=l,l=l&&l.nextSibling}else i&&i.some(kt);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),te&&te.then||sl(e),H.__e(te,e,n)}}else l=e.__e=wg(n.__e,e,n,r,o,i,a,u,d,t);return(f=H.diffed)&&f(e),l}function Rr(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function sl(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(sl))}function il(t,e,n){for(var r=0;r<n.length;)ci(n[r++],n[r++],n[r++]);H.__c&&H.__c(e,t),t.some(function(o){try{t=o.__h,o.__h=[],t.some(function(i){i.call(o)})}catch(i){H.__e(i,o.__v)}})}function wg(t,e,n,r,o,i,a,l,u,d){var f,m,h,p,v,S,_,T,M=n.props||Lr,D=e.props,U=e.type;if(U=="svg"?o="http://www.w3.org/2000/svg":U=="math"?o="http://www.w3.org/1998/Math/MathML":o||(o="http://www.w3.org/1999/xhtml"),i){for(f=0;f<i.length;f++)if((v=i[f])&&(U?v.localName==U:v.nodeType==3)){t=v,i[f]=null;break}}if(!t){if(T=d.ownerDocument||document,!U)return T.createTextNode(D);t=T.createElementNS(o,U,D.is?D:d),l&&(H.__m&&H.__m(e,i),l=!1),i=null}if(U){if(d=U=="template"&&t.content||t,i=U=="textarea"&&D.defaultValue!=null?null:i&&ii.call(d.childNodes),!l&&i)for(M={},f=0;f<t.attributes.length;f++)M[(v=t.attributes[f]).name]=v.value;for(f in M)v=M[f],f=="dangerouslySetInnerHTML"?h=v:f=="children"||f in D||f=="value"&&"defaultValue"in D||f=="checked"&&"defaultChecked"in D||Mr(t,f,null,v,o);for(f in D)v=D[f],f=="children"?p=v:f=="dangerouslySetInnerHTML"?m=v:f=="value"?S=v:f=="checked"?_=v:l&&typeof v!="function"||M[f]===v||Mr(t,f,v,M[f],o);m?(l||h&&(m.__html==h.__html||m.__html==t.innerHTML)||(t.innerHTML=m.__html),e.__k=[]):(h&&(t.textContent=""),(U=="foreignObject"||o=="http://www.w3.org/1998/Math/MathML"&&hg.test(U))&&(o="http://www.w3.org/1999/xhtml"),rl(d,si(p)?p:[p],e,n,r,o,i,a,i?i[0]:n.__k&&ot(n,0),l,u),i&&i.some(kt)),l&&U!="textarea"||(f="value",U=="progress"&&S==null?t.removeAttribute(f):S==null||S===t[f]&&(U!="progress"||S)||Mr(t,f,S,M[f],o),f="checked",_!=null&&_!=t[f]&&Mr(t,f,_,M[f],o))}else M===D||l&&t.data==D||(t.data=D);return t}function ci(t,e,n,r){try{typeof t=="function"?e?e.__x=t(e)||1:r&&(r=r.__c||r.__e)&&(e=r.__x)&&(r.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(o){H.__e(o,n)}}function li(t,e,n){var r,o,i,a;if(H.unmount&&H.unmount(t),!(r=t.ref)||r.current&&r.current!=t.__e||ci(r,null,e,t),r=t.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(l){H.__e(l,e)}r.__P=r.__n=null}if(r=t.__k)for(a=0;a<r.length;a++)r[a]&&li(r[a],e,typeof t.type!="function"||n&&!t.props.__P);!n&&(r=t.__c)&&(r=r.__z)&&(o=Rr(r,i=[]))&&(r==t.__e&&i.some(kt),kt(o),kt(r)),n||kt(t.__e),t.__e=t.__c=t.__=null}function _g(t,e,n){return this.constructor(t,n)}function al(t,e){var n,r,o,i;H.__&&H.__(t,e),e.nodeType==9&&(e=e.documentElement),r=(n=t&&32&t.__u)?null:e.__k,e.__k=On(C,{children:[t]}),o=[],i=[],ai(e,e.__k,r||Lr,Lr,e.namespaceURI,r?null:e.firstChild?ii.call(e.childNodes):null,o,r?r.__e:e.firstChild,n,i),il(o,e.__k,i),e.__k.props.children=null}H={__e:function(t,e,n,r){for(var o,i,a;e=e.__;)if((o=e.__c)&&!(1&o.__g)){o.__g|=4;try{if((a=(i=o.constructor)&&i.getDerivedStateFromError)&&o.setState(i.getDerivedStateFromError(t)),o.componentDidCatch&&(o.componentDidCatch(t,r||{}),a=1),a&&8&o.__g)return void(o.__g|=2)}catch(l){t=l}}throw Nr=0,t}},Zc=0,ri=function(t){return t!=null&&t.constructor===Tn},rt.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=St({},this.state)),typeof t=="function"&&(t=t(St({},n),this.props)),t&&(St(n,t),this.__v&&(e&&this.__k.push(e),Vc(this)))},rt.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),Vc(this))},rt.prototype.render=C,nt=[],Nr=0,Qc=function(t,e){return t.__v.__b-e.__v.__b},Ir=Symbol(),el=/(PointerCapture)$|Capture$/i,oi=0,ni={},pg=0;var Pt,ie,ui,cl,di=Object.is,Br=0,yl=[],fi=[],se=H,ll=se.__b,ul=se.__r,dl=se.diffed,fl=se.__c,ml=se.unmount,pl=se.__;function In(t,e){se.__h&&se.__h(ie,t,Br||e),Br=0;var n=ie.__H||(ie.__H={__:[],__h:[]});return t>=n.__.length&&n.__.push({}),n.__[t]}function y(t){return Br=1,kg(vl,t)}function kg(t,e,n){var r=In(Pt++,2);if(r.t=t,!r.__c&&(r.__=[n?n(e):vl(void 0,e),function(i){var a=(r.__N||r.__)[0],l=r.t(a,i);di(a,l)||(r.__N=[l,r.__[1]],r.__c.setState({}))}],r.__c=ie,!ie.__f)){ie.__f=!0;var o=ie.shouldComponentUpdate;ie.shouldComponentUpdate=function(i,a,l){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(function(h){h.__N&&(d=!0,di(h.__[0],h.__N[0])||(f=!0))}),o){var m=o.call(this,i,a,l);return d?m||f:m}return!d||f}}return r.__}function O(t,e){var n=In(Pt++,3);!se.__s&&pi(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,ie.__H.__h.push(n))}function ue(t,e){var n=In(Pt++,4);!se.__s&&pi(n.__H,e)&&(n.__P=!1,n.__=t,n.u=e,ie.__h.push(n))}function $(t){return Br=5,Xt(function(){return{current:t}},[])}function Xt(t,e){var n=In(Pt++,7);return pi(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function Fr(){var t=In(Pt++,11);if(!t.__){for(var e=ie.__v;!e.__m&&e.__;)e=e.__;var n=e.__m||(e.__m=[0,0]);t.__="P"+n[0]+"-"+n[1]++}return t.__}function Sg(){var t;do{for(;t=fi.shift();)try{Mn(t)}catch(n){se.__e(n,{__:(t=t.__P)&&t.__v})}for(;t=yl.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(Mn),e.__h.some(mi),e.__h=[]}catch(n){e.__h=[],se.__e(n,t.__v)}}}while(fi.length)}se.__b=function(t){ie=null,ll&&ll(t)},se.__=function(t,e){t&&e.__k&&e.__k.__m&&(t.__m=e.__k.__m),pl&&pl(t,e)},se.__r=function(t){ul&&ul(t),Pt=0;var e=(ie=t.__c).__H;e&&(ui==ie?ie.__h=[]:(e.__h.some(Mn),e.__h.some(mi),Pt=0),e.__h=[],e.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})),ui=ie},se.diffed=function(t){dl&&dl(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&gl(yl.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),ui=ie=null},se.__c=function(t,e){e.some(function(n){try{n.__h.some(Mn),n.__h=n.__h.filter(function(r){return!r.__||mi(r)})}catch(r){n.__h=[function(){throw r}]}}),fl&&fl(t,e)},se.unmount=function(t){ml&&ml(t);var e,n,r=t.__c;r&&r.__H&&(r.__H.__.some(function(o){try{if(o.__P&&o.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}o.__P=n,gl(fi.push(o))}else Mn(o)}catch(i){e=i}}),r.__H=void 0,e&&se.__e(e,r.__v))};var hl=typeof requestAnimationFrame=="function";function Pg(t){var e,n=function(){clearTimeout(r),hl&&cancelAnimationFrame(e),setTimeout(t)},r=setTimeout(n,35);hl&&(e=requestAnimationFrame(n))}function gl(t){t!=1&&cl==se.requestAnimationFrame||((cl=se.requestAnimationFrame)||Pg)(Sg)}function Mn(t){var e=ie,n=t.__c;typeof n=="function"&&(t.__c=void 0,n()),ie=e}function mi(t){var e=ie;t.__c=t.__(),ie=e}function pi(t,e){return!t||t.length!=e.length||e.some(function(n,r){return!di(n,t[r])})}function vl(t,e){return typeof e=="function"?e(t):e}var xg=Symbol.for("preact-signals");function $r(){if(ze>1)ze--;else{var t,e=!1;for((function(){var o=Kr;for(Kr=void 0;o!==void 0;){var i=o.S;if(i.v===o.v)for(var a=i.t;a!==void 0;a=a.x)a.i===o.i&&(a.i=i.i);o=o.o}})();Nn!==void 0;){var n=Nn;for(Nn=void 0,Ur++;n!==void 0;){var r=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&wl(n))try{n.c()}catch(o){e||(t=o,e=!0)}n=r}}if(Ur=0,ze--,e)throw t}}function fe(t){if(ze>0)return t();hi=++Eg,ze++;try{return t()}finally{$r()}}var Rn,ne=void 0;function st(t){var e=ne,n=Rn;ne=void 0,Rn=void 0;try{return t()}finally{ne=e,Rn=n}}var Nn=void 0,ze=0,Ur=0,Eg=0,hi=0,Kr=void 0,Wr=0;function bl(t){if(ne!==void 0){var e=t.n;if(e===void 0||e.t!==ne)return e={i:0,S:t,p:ne.s,n:void 0,t:ne,e:void 0,x:void 0,r:e},ne.s!==void 0&&(ne.s.n=e),ne.s=e,t.n=e,32&ne.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=ne.s,e.n=void 0,ne.s.n=e,ne.s=e),e}}function de(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}de.prototype.brand=xg;de.prototype.h=function(){return!0};de.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:st(function(){var r;(r=e.W)==null||r.call(e)}))};de.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,r=t.x;n!==void 0&&(n.x=r,t.e=void 0),r!==void 0&&(r.e=n,t.x=void 0),t===this.t&&(this.t=r,r===void 0&&st(function(){var o;(o=e.Z)==null||o.call(e)}))}};de.prototype.subscribe=function(t){var e=this;return ae(function(){var n=e.value;st(function(){return t(n)})},{name:"sub"})};de.prototype.valueOf=function(){return this.value};de.prototype.toString=function(){return this.value+""};de.prototype.toJSON=function(){return this.value};de.prototype.peek=function(){var t=this;return st(function(){return t.value})};Object.defineProperty(de.prototype,"value",{get:function(){var t=bl(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(Ur>100)throw new Error("Cycle detected");(function(n){ze!==0&&Ur===0&&n.l!==hi&&(n.l=hi,Kr={S:n,v:n.v,i:n.i,o:Kr})})(this),this.v=t,this.i++,Wr++,ze++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{$r()}}}});function w(t,e){return new de(t,e)}function wl(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function _l(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function kl(t){for(var e=t.s,n=void 0;e!==void 0;){var r=e.p;e.i===-1?(e.S.U(e),r!==void 0&&(r.n=e.n),e.n!==void 0&&(e.n.p=r)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=r}t.s=n}function xt(t,e){de.call(this,void 0,e),this.x=t,this.s=void 0,this.g=Wr-1,this.f=4}xt.prototype=new de;xt.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Wr))return!0;if(this.g=Wr,this.f|=1,this.i>0&&!wl(this))return this.f&=-2,!0;var t=ne;try{_l(this),ne=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return ne=t,kl(this),this.f&=-2,!0};xt.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}de.prototype.S.call(this,t)};xt.prototype.U=function(t){if(this.t!==void 0&&(de.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};xt.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(xt.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=bl(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function q(t,e){return new xt(t,e)}function Sl(t){var e=t.j;if(t.j=void 0,typeof e=="function"){ze++;var n=ne;ne=void 0;try{e()}catch(r){throw t.f&=-2,t.f|=8,gi(t),r}finally{ne=n,$r()}}}function gi(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.x=void 0,t.s=void 0,Sl(t)}function Ag(t){if(ne!==this)throw new Error("Out-of-order effect");kl(this),ne=t,this.f&=-2;try{8&this.f&&gi(this)}finally{$r()}}function zt(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,Rn&&Rn.push(this)}zt.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};zt.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,Sl(this),_l(this),ze++;var t=ne;return ne=this,Ag.bind(this,t)};zt.prototype.N=function(){2&this.f||(this.f|=2,this.u=Nn,Nn=this)};zt.prototype.d=function(){this.f|=8,1&this.f||gi(this)};zt.prototype.dispose=function(){this.d()};function ae(t,e){var n=new zt(t,e);try{n.c()}catch(o){throw n.d(),o}var r=n.d.bind(n);return r[Symbol.dispose]=r,r}var Pl,Hr,qr,Cg=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var xl=[];ae(function(){Pl=this.N})();function Gt(t,e){H[t]=e.bind(null,H[t]||function(){})}function Ln(t){if(qr){var e=qr;qr=void 0,e()}qr=t&&t.S()}function El(t){var e=this,n=t.data,r=Tg(n);r.name="ReactiveDom",r.value=n;var o=Xt(function(){for(var l=e,u=e.__v;u=u.__;)if(u.__c){u.__c.__$f|=4;break}var d=q(function(){var p=r.value.value;return p===0?0:p===!0?"":p||""}),f=q(function(){return!Array.isArray(d.value)&&!ri(d.value)}),m=ae(function(){if(this.N=Al,f.value){var p=d.value;l.__v&&l.__v.__e&&l.__v.__e.nodeType===3&&(l.__v.__e.data=p)}}),h=e.__$u.d;return e.__$u.d=function(){m(),h.call(this)},[f,d]},[]),i=o[0],a=o[1];return i.value?a.peek():a.value}El.displayName="ReactiveTextNode";Object.defineProperties(de.prototype,{constructor:{configurable:!0,value:jr(C,null).constructor},type:{configurable:!0,value:El},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});Gt("__b",function(t,e){if(Ln(),Hr=void 0,typeof e.type=="string"){var n,r=e.props;for(var o in r)if(o!=="children"){var i=r[o];i instanceof de&&(n||(e.__np=n={}),n[o]=i,r[o]=i.peek())}}t(e)});Gt("__r",function(t,e){if(t(e),e.type!==C){Ln();var n,r=e.__c;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=(function(o,i){var a;return ae(function(){a=this},{name:i}),a.c=o,a})((function(o){return function(){var i;Cg&&((i=this.y)==null||i.call(this)),o.__$f|=1,o.setState({})}})(r),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Hr=r,Ln(n)}});Gt("__e",function(t,e,n,r){Ln(),Hr=void 0,t(e,n,r)});Gt("diffed",function(t,e){Ln(),Hr=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var r=e.__np,o=e.props,i=n.U;if(i)for(var a in i){var l=i[a];l===void 0||r&&a in r||(l.d(),i[a]=void 0)}if(r){i||(i={},n.U=i);for(var u in r){var d=i[u],f=r[u];d===void 0?(d=Og(n,u,f,o),i[u]=d):d.o(f,o)}}}t(e)});function Og(t,e,n,r){var o=e in t&&t.ownerSVGElement===void 0,i=w(n);return{o:function(a,l){i.value=a,r=l},d:ae(function(){this.N=Al;var a=i.value.value;r[e]!==a&&(r[e]=a,o?t[e]=a:a!=null&&(a!==!1||e[4]==="-")?t.setAttribute(e,a):t.removeAttribute(e))})}}Gt("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var r=n.U;if(r){n.U=void 0;for(var o in r){var i=r[o];i&&i.d()}}}var a=e.__np;if(a){var l=e.props;for(var u in a)l[u]=a[u]}e.__np=void 0}else{var d=e.__c;if(d){d.__$f|=8;var f=d.__$u;f&&(d.__$u=void 0,f.d())}}t(e)});Gt("__h",function(t,e,n,r){r<3&&(e.__$f|=2),t(e,n,r)});rt.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,r=n&&n.s!==void 0;for(var o in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(r||i||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var a in t)if(a!=="__source"&&t[a]!==this.props[a])return!0;for(var l in this.props)if(!(l in t))return!0;return!1};function Tg(t,e){return Xt(function(){return w(t,e)},[])}var Mg=function(t){queueMicrotask(function(){queueMicrotask(t)})};function Ig(){fe(function(){for(var t;t=xl.shift();)Pl.call(t)})}function Al(){xl.push(this)===1&&(H.requestAnimationFrame||Mg)(Ig)}function ge(t){return _t(`error-${t}`)?c(`error-${t}`):c("error-unknown")}function je(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function oe(t){let e=je(t);return _t(`error-${e}`)||console.error("iris:",t),ge(e)}function Y(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var F=class extends Error{constructor(n,r,o={}){super(r);this.code=n;this.fields=o}code;fields};function it(t){return t instanceof F?t.message:oe(t)}var Rg=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],Ng=["name","title","label","taken_by"],yi;function Cl(t){yi=t}async function j(t,e){let n="user"in e&&e.user===yi?.user?yi:void 0,r=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json",...n&&{Authorization:`Bearer ${await n.token()}`}},body:JSON.stringify({device:n?.device,...e}),referrerPolicy:"same-origin"}).catch(()=>{}),o=await r?.text().then(Dg).catch(()=>{});if(r?.ok&&o)return o;let i=o?.code??"unavailable";throw new F(i,Lg(i,o?.detail),{...o})}function Lg(t,e){return _t(`api-${t}`)?c(`api-${t}`):Rg.includes(t)||e===void 0?ge(t):e}function Dg(t){return JSON.parse(t,(e,n)=>Ng.includes(e)&&typeof n=="string"?Y(n):n)}var Xr=w({address:null,former_addresses:[]}),Ce=q(()=>{let{address:t,former_addresses:e}=Xr.value;if(!(t===null||Ol(t)))return e.some(Ol)?t:void 0}),vi=q(()=>Ce.value===void 0?Xr.value.former_addresses.filter(t=>t!==location.host):[]);async function Tl(){if(location.protocol!=="https:")return;let t=await j("organisation",{}).catch(()=>({}));Xr.value={...Xr.value,...t}}function Jt(){return Ce.value===void 0?location.origin:`https://${Ce.value}`}function Ol(t){return t.split(":")[0]===location.hostname}var jg=new TextEncoder().encode("0123456789abcdef");function zr(t){return Array.from(atob(t),e=>e.charCodeAt(0).toString(16).padStart(2,"0")).join("")}function Ml(t){return btoa(t.replace(/../g,e=>String.fromCharCode(Number.parseInt(e,16))))}function Vt(t){let e=n=>{let r=t.charCodeAt(n);return(r&15)+9*(r>>6)};return new Uint8Array(t.length/2).map((n,r)=>16*e(2*r)+e(2*r+1))}function Yt(t){let e=n=>(t[n>>1]??0)>>(n%2===0?4:0)&15;return new TextDecoder().decode(new Uint8Array(2*t.length).map((n,r)=>jg[e(r)]??0))}var A=class t extends Error{constructor(n,r,o=!1,i=0){super(r);this.code=n;this.retryable=o;this.retryAfterMs=i;this.name="IrisError"}code;retryable;retryAfterMs;static refused(n){let{name:r,reason:o=r.replaceAll("_"," "),retryable:i,retry_after_ms:a}=n;return new t(r,o,i,a)}static from(n){return new t(n.code,n.message,n.retryable,n.retryAfterMs)}plain(){let{code:n,message:r,retryable:o,retryAfterMs:i}=this;return{code:n,message:r,retryable:o,retryAfterMs:i}}},Dn=class extends A{constructor(e){super("token_revoked",`the server refuses the API key: ${e}`)}};function Se(t){return t instanceof A?t:new A("bad_command",t instanceof Error?t.message:String(t))}function L(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(new A("database_failed",t.error?.message??"failed"))})}function Be(t){return new Promise((e,n)=>{t.oncomplete=()=>e(),t.onabort=()=>n(new A("database_failed",t.error?.message??"aborted"))})}function Gr(t){try{t.abort()}catch{}}function Il(t,e){e.type==="put_row"?t.put(Vt(e.row),e.key):e.type==="delete_row"?t.delete(e.key):e.start<e.end&&t.delete(IDBKeyRange.bound(e.start,e.end,!1,!0))}async function Rl(t,{start:e,end:n,limit:r,is_descending:o}){let i=u=>IDBKeyRange.bound(u,n,!1,!0);if(!o)return L(t.getAll(i(e),r));let a=t.openKeyCursor(i(e),"prev"),l=await L(a);return l?(r>1&&(l.advance(r-1),l=await L(a)),(await L(t.getAll(i(l?.key??e)))).reverse()):[]}function Nl(t){let e=new Uint8Array(t.flat().reduce((r,o)=>r+o.length,4*t.length)),n=0;for(let r of t){new DataView(e.buffer).setUint32(n,r.length),n+=4;for(let o of r)e.set(o,n),n+=o.length}return e}var Qt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Ll.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_machine_free(e,0)}addEntropy(e){let n=Fe(e,b.__wbindgen_malloc),r=J,o=b.machine_addEntropy(this.__wbg_ptr,n,r);if(o[1])throw Te(o[0])}command(e,n,r){let o,i;try{let a=+n,l=+r,u=we(e,b.__wbindgen_malloc,b.__wbindgen_realloc),d=J,f=b.machine_command(this.__wbg_ptr,u,d,a,l);return o=f[0],i=f[1],Oe(f[0],f[1])}finally{b.__wbindgen_free(o,i,1)}}connected(e,n,r){let o=+n,i=+r,a=we(e,b.__wbindgen_malloc,b.__wbindgen_realloc),l=J;b.machine_connected(this.__wbg_ptr,a,l,o,i)}deadline(){let e=b.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){b.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){b.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=we(e,b.__wbindgen_malloc,b.__wbindgen_realloc),r=J,o=b.machine_handled(this.__wbg_ptr,n,r);if(o[1])throw Te(o[0])}isIdle(){return b.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return b.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return b.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let r=b.machine_losses(this.__wbg_ptr);return e=r[0],n=r[1],Oe(r[0],r[1])}finally{b.__wbindgen_free(e,n,1)}}constructor(e,n,r,o,i,a){let l=BigInt.asIntN(64,o),u,d,f,m,h,p,v,S,_,T;try{u=we(e,b.__wbindgen_malloc,b.__wbindgen_realloc),d=J,f=we(n,b.__wbindgen_malloc,b.__wbindgen_realloc),m=J,h=we(r,b.__wbindgen_malloc,b.__wbindgen_realloc),p=J,v=Kg(i)?0:we(i,b.__wbindgen_malloc,b.__wbindgen_realloc),S=J,_=Fe(a,b.__wbindgen_malloc),T=J}catch(D){throw _&&b.__wbindgen_free(_,T*1,1),v&&b.__wbindgen_free(v,S*1,1),h&&b.__wbindgen_free(h,p*1,1),f&&b.__wbindgen_free(f,m*1,1),u&&b.__wbindgen_free(u,d*1,1),D}let M=b.machine_new(u,d,f,m,h,p,l,v,S,_,T);if(M[2])throw Te(M[1]);return this.__wbg_ptr=M[0],Ll.register(this,this.__wbg_ptr,this),this}probe(e,n){b.machine_probe(this.__wbg_ptr,e,n)}received(e,n,r){let o=+n,i=+r,a=Fe(e,b.__wbindgen_malloc),l=J;b.machine_received(this.__wbg_ptr,a,l,o,i)}stored(e,n,r,o,i){let a=+e,l,u,d,f,m,h,p,v;try{l=Wg(n,b.__wbindgen_malloc),u=J,d=we(r,b.__wbindgen_malloc,b.__wbindgen_realloc),f=J,m=Fe(o,b.__wbindgen_malloc),h=J,p=we(i,b.__wbindgen_malloc,b.__wbindgen_realloc),v=J}catch(_){throw p&&b.__wbindgen_free(p,v*1,1),m&&b.__wbindgen_free(m,h*1,1),d&&b.__wbindgen_free(d,f*1,1),l&&b.__wbindgen_free(l,u*8,8),_}let S=b.machine_stored(this.__wbg_ptr,a,l,u,d,f,m,h,p,v);if(S[1])throw Te(S[0])}transmit(){let e=b.machine_transmit(this.__wbg_ptr);var n=Vr(e[0],e[1]).slice();return b.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let r,o;try{let i=b.machine_turn(this.__wbg_ptr,e,n);return r=i[0],o=i[1],Oe(i[0],i[1])}finally{b.__wbindgen_free(r,o,1)}}unsettled(){return b.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(Qt.prototype[Symbol.dispose]=Qt.prototype.free);var At=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Dl.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_opener_free(e,0)}finish(){let e=b.opener_finish(this.__wbg_ptr);if(e[1])throw Te(e[0])}constructor(e){let n=we(e,b.__wbindgen_malloc,b.__wbindgen_realloc),r=J,o=b.opener_new(n,r);if(o[2])throw Te(o[1]);return this.__wbg_ptr=o[0],Dl.register(this,this.__wbg_ptr,this),this}open(e){let n=Fe(e,b.__wbindgen_malloc),r=J,o=b.opener_open(this.__wbg_ptr,n,r);if(o[3])throw Te(o[2]);var i=Vr(o[0],o[1]).slice();return b.__wbindgen_free(o[0],o[1]*1,1),i}parts(){return b.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(At.prototype[Symbol.dispose]=At.prototype.free);var en=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,jl.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_sealer_free(e,0)}finish(e,n){let r,o;try{let l,u,d,f;try{l=we(e,b.__wbindgen_malloc,b.__wbindgen_realloc),u=J,d=we(n,b.__wbindgen_malloc,b.__wbindgen_realloc),f=J}catch(h){throw d&&b.__wbindgen_free(d,f*1,1),l&&b.__wbindgen_free(l,u*1,1),h}let m=b.sealer_finish(this.__wbg_ptr,l,u,d,f);var i=m[0],a=m[1];if(m[3])throw i=0,a=0,Te(m[2]);return r=i,o=a,Oe(i,a)}finally{b.__wbindgen_free(r,o,1)}}id(){let e,n;try{let i=b.sealer_id(this.__wbg_ptr);var r=i[0],o=i[1];if(i[3])throw r=0,o=0,Te(i[2]);return e=r,n=o,Oe(r,o)}finally{b.__wbindgen_free(e,n,1)}}constructor(e,n){let r=+n,o=Fe(e,b.__wbindgen_malloc),i=J,a=b.sealer_new(o,i,r);if(a[2])throw Te(a[1]);return this.__wbg_ptr=a[0],jl.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=b.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=Fe(e,b.__wbindgen_malloc),r=J,o=b.sealer_seal(this.__wbg_ptr,n,r);if(o[3])throw Te(o[2]);var i=Vr(o[0],o[1]).slice();return b.__wbindgen_free(o[0],o[1]*1,1),i}};Symbol.dispose&&(en.prototype[Symbol.dispose]=en.prototype.free);function Bl(t){let e=we(t,b.__wbindgen_malloc,b.__wbindgen_realloc),n=J,r=b.check(e,n),o;return r[0]!==0&&(o=Oe(r[0],r[1]),b.__wbindgen_free(r[0],r[1]*1,1)),o}function Fl(){let t=b.commands();var e=Fg(t[0],t[1]);return b.__wbindgen_free(t[0],t[1]*4,4),e}function _i(){return b.fileBytesMax()}function Ul(t){let e=Fe(t,b.__wbindgen_malloc),n=J;return b.isMedia(e,n)!==0}function ki(t,e){let n,r;try{let o,i,a,l;try{o=Fe(t,b.__wbindgen_malloc),i=J,a=we(e,b.__wbindgen_malloc,b.__wbindgen_realloc),l=J}catch(d){throw a&&b.__wbindgen_free(a,l*1,1),o&&b.__wbindgen_free(o,i*1,1),d}let u=b.safeMediaType(o,i,a,l);return n=u[0],r=u[1],Oe(u[0],u[1])}finally{b.__wbindgen_free(n,r,1)}}function Kl(){return b.signatureBytes()>>>0}function Wl(t){let e=Fe(t,b.__wbindgen_malloc),n=J,r=b.withoutMetadata(e,n),o;return r[0]!==0&&(o=Vr(r[0],r[1]).slice(),b.__wbindgen_free(r[0],r[1]*1,1)),o}function Bg(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_4c88d8bf264fd984:function(e,n){throw new Error(Oe(e,n))},__wbg_call_c84ca2ed0cdfeda3:function(e,n,r,o,i){let a=String.prototype.normalize.call(Oe(n,r),Oe(o,i)),l=we(a,b.__wbindgen_malloc,b.__wbindgen_realloc),u=J;wi().setInt32((e>>>0)+4,u,!0),wi().setInt32((e>>>0)+0,l,!0)},__wbindgen_generic_0000000000000001:function(e,n){return Oe(e,n)},__wbindgen_init_externref_table:function(){let e=b.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var Ll=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_machine_free(t,1)),Dl=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_opener_free(t,1)),jl=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_sealer_free(t,1));function Fg(t,e){t=t>>>0;let n=wi(),r=[];for(let o=t;o<t+4*e;o+=4)r.push(b.__wbindgen_externrefs.get(n.getUint32(o,!0)));return b.__externref_drop_slice(t,e),r}function Vr(t,e){return t=t>>>0,Zt().subarray(t/1,t/1+e)}var Et=null;function wi(){return(Et===null||Et.buffer.detached===!0||Et.buffer.detached===void 0&&Et.buffer!==b.memory.buffer)&&(Et=new DataView(b.memory.buffer)),Et}var Bn=null;function Ug(){return(Bn===null||Bn.byteLength===0)&&(Bn=new Float64Array(b.memory.buffer)),Bn}function Oe(t,e){return t=t>>>0,qg(Zt().subarray(t,t+e))}var Fn=null;function Zt(){return(Fn===null||Fn.byteLength===0)&&(Fn=new Uint8Array(b.memory.buffer)),Fn}function Kg(t){return t==null}function Fe(t,e){let n=e(t.length*1,1)>>>0;return Zt().set(t,n/1),J=t.length,n}function Wg(t,e){let n=e(t.length*8,8)>>>0;return Ug().set(t,n/8),J=t.length,n}function we(t,e,n){if(n===void 0){let l=Un.encode(t),u=e(l.length,1)>>>0;return Zt().subarray(u,u+l.length).set(l),J=l.length,u}let r=t.length,o=e(r,1)>>>0,i=Zt(),a=0;for(;a<r;a++){let l=t.charCodeAt(a);if(l>127)break;i[o+a]=l}if(a!==r){a!==0&&(t=t.slice(a)),o=n(o,r,r=a+t.length*3,1)>>>0;let l=Zt().subarray(o+a,o+r),u=Un.encodeInto(t,l);a+=u.written,o=n(o,r,a,1)>>>0}return J=a,o}function Te(t){let e=b.__wbindgen_externrefs.get(t);return b.__externref_table_dealloc(t),e}var Jr=new TextDecoder("utf-8",{ignoreBOM:!0});Jr.decode();var $g=2146435072,bi=0;function qg(t){return bi+=t.length,bi>=$g&&(Jr=new TextDecoder("utf-8",{ignoreBOM:!0}),Jr.decode(),bi=t.length),Jr.decode(t)}var Un=new TextEncoder;"encodeInto"in Un||(Un.encodeInto=function(t,e){let n=Un.encode(t);return e.set(n),{read:t.length,written:n.length}});var J=0,Hg,Xg,b;function zg(t,e){return Xg=t,b=t.exports,Hg=e,Et=null,Bn=null,Fn=null,b.__wbindgen_start(),b}async function Gg(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(o){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",o);else throw o}let r=await t.arrayBuffer();return await WebAssembly.instantiate(r,e)}else{let r=await WebAssembly.instantiate(t,e);return r instanceof WebAssembly.Instance?{instance:r,module:t}:r}function n(r){switch(r){case"basic":case"cors":case"default":return!0}return!1}}var jn;async function $l(t){return b!==void 0?b:(jn===void 0&&(jn=Jg(t),jn.catch(()=>{jn=void 0})),jn)}async function Jg(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=Bg();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:r}=await Gg(await t,e);return zg(n,r)}var Vg=32,Si;function Zr(t){return Si??=Yg(t).catch(e=>{throw Si=void 0,e}),Si}async function Yg(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:r}=await import(n);e=await r(e)}return $l({module_or_path:e})}function ql(){return new Set(Fl())}function Hl({ref:t,...e}){let n=Bl(JSON.stringify({send:e,ref:t}));if(n!==void 0)throw A.refused(JSON.parse(n))}function Kn(t,e=Vg){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}var Yr=class{#e;constructor(e,n,r,o){let i=crypto.getRandomValues(new BigUint64Array(1))[0]??0n,a=o===!1?void 0:JSON.stringify(o);this.#e=Kn(l=>new Qt(e,n,JSON.stringify(r),i,a,l))}addEntropy(){Kn(e=>this.#e.addEntropy(e))}connected(e,n){this.#e.connected(e,n.wall,n.monotonic)}received(e,n){this.#e.received(e,n.wall,n.monotonic)}disconnected(e){this.#e.disconnected(e.wall,e.monotonic)}stored(e,{repeated:n,kept:r,scans:o,messages:i}){let a=i.map(l=>l.map(u=>JSON.stringify(u)));this.#e.stored(e,Float64Array.from(n),JSON.stringify(r),Nl(o),JSON.stringify(a))}fetchHistory(){this.#e.fetchHistory()}probe(e){this.#e.probe(e.wall,e.monotonic)}command(e,n){return JSON.parse(this.#e.command(JSON.stringify(e),n.wall,n.monotonic))}handled(e){this.#e.handled(JSON.stringify(e))}turn(e){return JSON.parse(this.#e.turn(e.wall,e.monotonic))}transmit(){return this.#e.transmit()}deadline(){return this.#e.deadline()}losses(){return JSON.parse(this.#e.losses()).losses}unsettled(){return this.#e.unsettled()}isIdle(){return this.#e.isIdle()}isStopped(){return this.#e.isStopped()}free(){this.#e.free()}};var Zg=0,Pi=1,Qg=["created","invited","added","joined","removed","left","renamed","described","role","policy"],ey=["member","admin","owner"],ty=["admins_add","members_add","members_invite","members_describe","only_admins_write","open_history","critical"],ny=["deviceRename","deviceRevoke","groupCreate","groupInvite","groupAdd","groupRemove","groupAccept","groupLeave","groupRename","groupDescribe","groupRole","groupPolicy"],Xl=Symbol("settings as handed out");function xi(){return new Set([...ql(),...ny])}function zl({body:t,reference:e,...n}){let r=n.text!==void 0||n.bytes!==void 0,o=n.ref===void 0&&typeof e=="string";return{...n,...t&&!r&&ry(t),...o&&{ref:e}}}function Gl(t){let{readReceipts:e,lastSeen:n,at:r,[Xl]:o,...i}=t;return e!==void 0&&i.read_receipts===o?.read_receipts&&(i.read_receipts=e),n!==void 0&&i.last_seen===o?.last_seen&&(i.last_seen=n),i}function Jl(t){switch(t.name){case"message":case"decrypted":return[{name:t.name,value:Wn(t.value)}];case"member":return[{name:t.name,value:Wn(t.value)}];case"stored":return[{name:t.name,value:Ei(t.value)}];case"sent":return[{name:t.name,value:{...t.value,reference:eu(t.value.ref),outcome:Ai({sent:t.value})}}];case"error":return[{name:t.name,value:Ti(t.value)}];case"group_receipt":return[t,{name:"groupReceipt",value:t.value}];case"conversation":return[{name:t.name,value:{...t.value,flags:tu(t.value)}}];case"settings":return[{name:t.name,value:Ci(t.value)}];case"presence":return[{name:t.name,value:Oi(t.value)}];default:return[t]}}function Wn(t){let e=t,n={sentAt:e.sent_at,title:e.group_name??null,origin:e.origin??null};return"change"in e?{...t,...n,from:e.by,with:null,body:nu(e)}:{...t,...n,with:e.group===void 0?e.to??e.from:null,body:Mi(e)}}function Vl(t){return{...t,entries:t.entries.map(Wn),conversation:t.entries[0]?.conversation??null}}function Ei(t){return{...t,body:Mi(t),reference:eu(t.ref),failed:t.failed&&Ti(t.failed)}}function Ai(t){if("error"in t)return{...t,type:"failed",refusal:Ti(t.error)};if("accepted"in t)return t;let{conversation:e,seq:n,sent_at:r}=t.sent;return{...t,type:"sent",conversation:e,seq:n,sentAt:r}}function Yl(t){let{last:e}=t,n="change"in e?nu(e):Mi(e.text===null?{kind:e.kind}:e),r="group"in t?t.name:null;return{...t,title:r,lastSeq:t.seq,flags:tu(t),last:{...e,sentAt:e.sent_at,body:n}}}function Zl(t){return{...t,title:t.name,createdAt:t.created_at,lastSeq:t.seq}}function Ci(t){return{...t,readReceipts:t.read_receipts,lastSeen:t.last_seen,[Xl]:t}}function Oi(t){return{...t,lastSeen:t.last_seen}}function Ql(t){return{...t,registeredAt:t.registered_at,lastLogin:t.last_login}}function Ti(t){return{...t,retryAfterMs:t.retry_after_ms}}function eu(t){return typeof t=="string"?t:null}function tu({muted:t,pinned:e,archived:n,blocked:r}){return{muted:t,pinned:e,archived:n,blocked:r}}function ry({kind:t,text:e,base64:n}){if(t===Pi&&e!==void 0)return{text:e};try{return{kind:t,bytes:zr(n??"")}}catch{throw new A("bad_command","body: base64 is not valid")}}function Mi({text:t,kind:e=Pi,bytes:n=""}){return t===void 0?{kind:e,base64:Ml(n)}:{kind:Pi,text:t}}function nu(t){let{fields:e,numbers:n=[],text:r=""}=oy(t),o=[Qg.indexOf(t.change)+1,...n,...new TextEncoder().encode(r)],i={change:t.change,type:t.change,user:t.user,...e};return{kind:Zg,base64:btoa(String.fromCharCode(...o)),change:i}}function oy(t){switch(t.change){case"created":case"renamed":return{fields:{name:t.name,title:t.name},text:t.name};case"joined":return{};case"left":return{fields:{...t.owner&&{owner:t.owner},heir:t.owner??null},text:t.owner??""};case"described":return{fields:{description:t.description},text:t.description};case"role":return{fields:{role:t.role},numbers:[ey.indexOf(t.role)+1],text:t.user};case"policy":return{fields:{policy:t.policy},numbers:[t.policy.reduce((e,n)=>e|1<<ty.indexOf(n),0)]};default:return{text:t.user}}}var $n=["parts","copies","uploads"],Qr=class{#e;constructor(e){this.#e=e}async part(e,n){return L(this.#e("readonly").objectStore("parts").get([e,n]))}async whole(e,n){let r=this.#e("readonly"),[o,i]=await Promise.all([L(r.objectStore("parts").count(ou(e.id))),L(r.objectStore("copies").get(e.id))]);return i&&o===n?{file:e,parts:n,sealedSize:i.bytes}:void 0}async putPart(e,n,r,o){let i=this.#e("readwrite",o),a=i.objectStore("copies"),l=a.get(e),u=i.objectStore("parts").getKey([e,n]);u.onsuccess=()=>{u.result===void 0&&(i.objectStore("parts").put(r,[e,n]),a.put({id:e,bytes:(l.result?.bytes??0)+r.length,usedAt:Date.now()},e))},await Be(i)}async use(e){let n=this.#e("readwrite","relaxed"),r=Be(n),o=n.objectStore("uploads").getAllKeys(),i=n.objectStore("copies").getAll();i.onsuccess=()=>{let a=i.result.find(l=>l.id===e);a&&n.objectStore("copies").put({...a,usedAt:Date.now()},e);for(let l of ay(i.result,e,o.result))eo(n,l)},await r}async drop(e){let n=this.#e("readwrite");eo(n,e),n.objectStore("uploads").delete(e),await Be(n)}async uploads(){return(await L(this.#e("readonly").objectStore("uploads").getAll())).sort((n,r)=>n.order-r.order)}async nextOrder(){return cy(await this.uploads())}async putUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").put(e,e.file.id),await Be(n)}async finishUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").delete(e),await Be(n),await this.use(e)}};function ay(t,e,n){let r=t.filter(({id:a})=>a!==e&&!n.includes(a)).sort((a,l)=>l.usedAt-a.usedAt),o=[],i=t.find(({id:a})=>a===e)?.bytes??0;for(let[a,l]of r.entries())i+=l.bytes,(i>536870912||a+1>=2048)&&o.push(l.id);return o}function cy(t){if(t.length>=32)throw new A("busy",`${32} files wait to be sent: wait for them, or cancel some`,!0);return(t.at(-1)?.order??0)+1}function eo(t,e){t.objectStore("parts").delete(ou(e)),t.objectStore("copies").delete(e)}function ou(t){return IDBKeyRange.bound([t],[t,[]])}var ly=12;function su(){return crypto.subtle.generateKey({name:"AES-GCM",length:256},!1,["encrypt","decrypt"])}async function iu(t,e,n){let r=crypto.getRandomValues(new Uint8Array(ly));return{nonce:r,ciphertext:await crypto.subtle.encrypt(cu(e,r),t,Vt(n))}}async function au(t,e,{nonce:n,ciphertext:r}){try{return Yt(new Uint8Array(await crypto.subtle.decrypt(cu(e,n),t,r)))}catch{throw new A("database_failed","a stored key is damaged")}}function cu(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(t)}}var dy={code:300,name:"invalid_body",retryable:!1,retry_after_ms:0};async function lu(t,e){let n=r=>t.objectStore(r);await Ct(n("messages"),r=>py(r,e)),await Ct(n("unsent"),pu),await Ct(n("settled"),r=>({number:r.number,event:yy(r)})),await Ct(n("failed"),gy),await Ct(n("sends"),r=>vy(r,t)),await Ct(n("waiting"),by),await Ct(n("targets"),r=>"user"in r?{with:r.user}:r),await fy(t),t.db.deleteObjectStore("marks"),t.db.createObjectStore("former")}async function uu(t,e){let{held:n=[]}=await t.query();if(!n.some(a=>a.name===e))return;let r=new BroadcastChannel(e),o=setTimeout(()=>r.close(),1e4);r.onmessage=({data:a})=>{if(a.event?.value.reason?.code!=="database_failed")return;let l={code:"replaced",message:"a newer version has taken over this device",retryable:!1,retryAfterMs:0};r.postMessage({...a,event:{name:"state",value:{...a.event.value,reason:l}}}),clearTimeout(o),r.close()};let i={name:"read",command:{group:"0".repeat(32),seq:1}};r.postMessage({kind:"call",tab:"conversion",id:0,name:"say",given:i})}async function Ct(t,e){let n=null;for(;;){let r=await L(t.getAllKeys(n,512)),o=await L(t.getAll(n,512));for(let[i,a]of o.entries())t.put(await e(a),t.keyPath===null?r[i]:void 0);if(r.length<512)return;n=IDBKeyRange.lowerBound(r.at(-1),!0)}}async function fy(t){for(let e of await L(t.objectStore("unsent").getAll())){if(!du(e.kind))continue;let{number:n,ref:r}=e,i={..."to"in e?{to:e.to}:{group:e.group},...dy};t.objectStore("unsent").delete(n),t.objectStore("failed").put({unsent:e,refusal:i});let a={error:{...i,...r&&{ref:r}}};t.objectStore("settled").put({number:n,event:a}),r?.key!==void 0&&t.objectStore("sends").put({number:n,key:r.key,outcome:a})}}function du(t){return t!==void 0&&(t===2||t>=240)}function my(t){return du(t)?t===2?223:t-16:t}function py(t,e){let{conversation:n,seq:r,id:o,from:i,title:a,origin:l,body:u,offset:d}=t,f={conversation:n,seq:r,id:o,sent_at:t.sentAt,...a!==null&&{group_name:a},...l!==null&&{origin:l},...d!==void 0&&{offset:d}};if(u.change&&t.with===null)return{...f,group:n,by:i,...hy(u.change,i)};let m=t.with===null?{group:n}:i===e&&{to:t.with};return{...f,from:i,...m,...fu({...u,kind:my(u.kind)})}}function hy(t,e){switch(t.type){case"created":case"renamed":return{change:t.type,user:e,name:t.title};case"invited":case"added":case"removed":return{change:t.type,user:t.user};case"joined":return{change:t.type,user:e};case"left":return{change:t.type,user:e,...t.heir!==null&&{owner:t.heir}};case"described":return{change:t.type,user:e,description:t.description};case"role":return{change:t.type,user:t.user,role:t.role};case"policy":return{change:t.type,user:e,policy:t.policy}}}function fu({kind:t,text:e,base64:n=""}){return e===void 0?{kind:t,bytes:zr(n)}:{text:e}}function Ni(t){return"user"in t?{to:t.user}:t}function mu(t){if(t===null)return{};let{key:e,reference:n}=JSON.parse(t);return{ref:n===void 0?{key:e}:{key:e,ref:n}}}function pu({number:t,to:e,body:n,id:r,idGiven:o,reference:i}){return{number:t,...Ni(e),...fu(n),id:r,id_given:o,...mu(i)}}function Li({code:t,name:e,retryable:n,retryAfterMs:r}){return{code:t,name:e,retryable:n,retry_after_ms:r}}function gy({unsent:t,refusal:e}){return{unsent:pu(t),refusal:{...Ni(t.to),...Li(e)}}}function yy({to:t,id:e,reference:n,outcome:r}){let o={...Ni(t),...mu(n)};return r.type==="failed"?{error:{...o,...e!==null&&{id:e},...Li(r.refusal)}}:{sent:{...o,id:e??"",conversation:r.conversation,seq:r.seq,sent_at:r.sentAt}}}async function vy({number:t,key:e,outcome:n},r){if(!n)return{number:t,key:e,outcome:n};if(n.type==="failed"){let d=await L(r.objectStore("failed").get(t));return{number:t,key:e,outcome:{error:d?.refusal??{to:"",...Li(n.refusal)}}}}let{conversation:o,seq:i,sentAt:a}=n,l=await L(r.objectStore("messages").get([o,i])),u=l&&"to"in l?{to:l.to}:{group:o};return{number:t,key:e,outcome:{sent:{...u,id:l?.id??"",conversation:o,seq:i,sent_at:a}}}}function by(t){let{offset:e}=t;return"first"in t?{offset:e,event:{gap:{first:t.first,last:e}}}:"item"in t?{offset:e,event:wy(t.item)}:t}function wy(t){let{at:e}=t;switch(t.type){case"receipt":return{receipt:{conversation:t.conversation,user:t.user,...t.marks,at:e}};case"groupReceipt":{let{type:n,...r}=t;return{group_receipt:{...r,conversation:t.group}}}case"state":return{conversation:{conversation:t.conversation,read:t.read,unread:t.unread,...t.flags,at:e}};case"settings":{let{readReceipts:n,lastSeen:r,typing:o}=t.settings;return{settings:{read_receipts:n,last_seen:r,typing:o,at:e}}}}}var Di=5;async function hu(t,e,n,r,o){if(!o)return _y(t,e);let i=t.open(e,Di),a=Di,l;i.onupgradeneeded=({oldVersion:d})=>{let f=i.transaction;a=d,ky(f,d,n).catch(m=>{l=m instanceof A?m:new A("database_failed",`layout ${d}: ${Se(m).message}`),Gr(f)})};let u=await L(i).catch(d=>{throw i.error?.name==="VersionError"?yu("a newer version of Iris"):l??d});return u.onversionchange=()=>u.close(),a===1&&r&&await uu(r,e),u}async function _y(t,e){let n=t.open(e);n.onupgradeneeded=()=>n.transaction?.abort();let r=await L(n).catch(()=>{});if(r?.version!==Di)throw r?.close(),new A("unsupported","the local database is missing or has another layout: open the application first");return r.onversionchange=()=>r.close(),r}async function gu(t){return await L(t.transaction("counters").objectStore("counters").get("heritage"))??{isPlain:!1,tabs:t.name}}async function ky(t,e,n){let r=t.db;if(e===0)Sy(r);else if(e===1)await lu(t,n),t.objectStore("counters").put({isPlain:!0,tabs:`${r.name}/converted`},"heritage");else if(e!==3&&e!==4)throw yu(`a version of Iris that was not released (layout ${e})`);e<4&&r.createObjectStore("keys");for(let o of["timeline",...$n])r.createObjectStore(o)}function Sy(t){t.createObjectStore("counters"),t.createObjectStore("unsent",{keyPath:"number"}),t.createObjectStore("settled",{keyPath:"number"}),t.createObjectStore("messages",{keyPath:["conversation","seq"]}).createIndex("offset","offset"),t.createObjectStore("former"),t.createObjectStore("targets"),t.createObjectStore("readMarks"),t.createObjectStore("waiting",{keyPath:"offset"}),t.createObjectStore("failed",{keyPath:"unsent.number"}),t.createObjectStore("sends",{keyPath:"number"}).createIndex("key","key")}function yu(t){return new A("unsupported",`the local database was written by ${t}, and is left as it is: use that version, or delete it with Iris.forget`)}function to(t){return"change"in t?{group:t.group}:t.group===void 0?{with:t.to??t.from}:{group:t.group}}function no(t){return"change"in t?{name:"member",value:t}:{name:"message",value:t}}var Py=0,Bi=["counters","unsent","settled","messages","targets","readMarks","waiting","failed","sends","former","keys","timeline"];function Fi(t){return t.type==="find_kept"||t.type==="scan"||t.type==="read_messages"}function wu(t,e){let n=r=>t.objectStore(r);switch(e.type){case"put_unsent":{let{unsent:r}=e;Ny(n("counters"),"lastNumber",r.number),n("unsent").put(r);let o=r.ref?.key;o!==void 0&&n("sends").put({number:r.number,key:o,outcome:null});break}case"settle":return My(t,e.settled);case"drop_settled":n("settled").delete(e.number);break;case"put_sent":ji(t,e.event);break;case"put_received":{let{offset:r,event:o}=e,i=ji(t,o,r),a=i?{offset:r,conversation:i.conversation,seq:i.seq}:{offset:r,event:o};n("waiting").put(a);break}case"put_decrypted":return xy(t,e.event);case"put_read_mark":n("readMarks").put(e.up_to,bu(e.target));break;case"drop_read_mark":n("readMarks").delete(bu(e.target));break;case"set_shown":n("waiting").delete(IDBKeyRange.upperBound(e.offset));break;case"set_cursor":n("counters").put(e.offset,"cursor"),n("counters").put(e.fingerprint,"fingerprint");break;case"start_over":return Cy(t,e.at);case"erase":return Ey(t,e.messages);default:Il(n("timeline"),e)}}function ji(t,e,n){let r=Ki(e);if(!r)return;let o=n===void 0?r:{...r,offset:n};return t.objectStore("messages").put(o),t.objectStore("targets").put(to(r),r.conversation),r}async function xy(t,e){let n=Ki(e);if(!n)return;let r=await L(t.objectStore("messages").get([n.conversation,n.seq]));ji(t,e,r?.offset)}async function Ey(t,e){let n=t.objectStore("messages"),r=t.objectStore("waiting"),o=t.objectStore("former"),i=await Promise.all(e.map(({conversation:u,seq:d})=>L(n.get([u,d])))),a=new Set(e.map(({conversation:u,id:d,from:f})=>`${u} ${d} ${f}`)),l=i.filter(u=>u!==void 0).filter(u=>a.has(qn(u)));for(let u of l)n.delete([u.conversation,u.seq]),o.put(!0,qn(u));for(let u of e)o.delete(ro(u)),u.file!==null&&eo(t,u.file);for(let{offset:u}of(await L(r.getAll())).filter(Ay(a,l)))r.delete(u)}function Ay(t,e){let n=new Set(e.map(({conversation:r,seq:o})=>`${r} ${o}`));return r=>"event"in r?"message"in r.event&&t.has(qn(r.event.message)):n.has(`${r.conversation} ${r.seq}`)}async function Cy(t,e){let[n,r]=[t.objectStore("messages"),t.objectStore("waiting")];t.objectStore("counters").put(e,"base"),t.objectStore("readMarks").clear();for(let o of await L(r.getAll())){if("event"in o)continue;let i=await L(n.get([o.conversation,o.seq]));i&&r.put({offset:o.offset,event:Hn(i)})}r.put({offset:e,event:{restored:{}}}),await Oy(t)}async function Oy(t){let[e,n]=[t.objectStore("messages"),t.objectStore("former")],r=e.openCursor();for(let o=await L(r);o;o=await L(r)){let{offset:i,...a}=o.value;n.put(!0,qn(a)),Ty(a)&&n.put(a,ro(a)),o.continue()}e.clear()}function Ty(t){return!("change"in t)&&!t.unreadable&&t.kind!==Py&&(t.encrypted===!0||t.text===void 0)}function ro({conversation:t,id:e,from:n}){return[t,e,n]}function qn(t){return`${t.conversation} ${t.id} ${"change"in t?t.by:t.from}`}async function _u(t,{offset:e,event:n},r){let o=Ki(n);if(!o)return;let i=t.objectStore("former");(await Promise.all([o.id,qn(o)].map(l=>L(i.getKey(l))))).every(l=>l===void 0)||(r.push(e),t.objectStore("waiting").delete(e),t.objectStore("messages").put(o))}function My(t,e){let{number:n,event:r}=e,o=t.objectStore("unsent");if("error"in r){let l=o.get(n);l.onsuccess=()=>{if(l.result){let u={unsent:l.result,refusal:r.error};t.objectStore("failed").put(u)}o.delete(n)}}else o.delete(n);t.objectStore("settled").put(e);let i=Iy(e),a=t.objectStore("sends");return i!==void 0&&a.put({number:n,key:i,outcome:r}),n>1024?Ry(a,n-1024):void 0}function Iy({event:t}){return("error"in t?t.error:"sent"in t?t.sent:t.accepted).ref?.key}async function Ry(t,e){for(let{number:n,outcome:r}of await L(t.getAll(IDBKeyRange.upperBound(e))))r&&t.delete(n)}function Ny(t,e,n){let r=t.get(e);r.onsuccess=()=>{n>(r.result??0)&&t.put(n,e)}}function bu(t){return"with"in t?`u:${t.with}`:`g:${t.group}`}function ku(t){let e=t.slice(2);return t.startsWith("u:")?{with:e}:{group:e}}function tn(t){let{offset:e,raw:n,...r}=t;return r}function Ui(t){return!t.hidden&&("change"in t||t.expires_at===void 0||t.expires_at>Date.now())}function Ki(t){return"message"in t?t.message:"member"in t?t.member:void 0}function Hn(t){let{offset:e,...n}=t;return"change"in n?{member:n}:{message:n}}var nn=class t{constructor(e,n){this.heritage=n;this.#e=e}heritage;files=new Qr((e,n)=>this.#a($n,e,n));#e;#t=!0;#n;static async open(e,n,r,o,i=!0){let a=await hu(e,qi(n,r),n,o,i);return new t(a,await gu(a))}async endPlain(){if(!this.heritage.isPlain)return;this.heritage.isPlain=!1;let e=this.#a(["counters"],"readwrite");e.objectStore("counters").put(this.heritage,"heritage"),await Be(e)}async restore(){let{storageKey:e}=await this.#r(),n=this.#a(Bi,"readonly"),r=_=>n.objectStore(_),[o,i,a,l,u,d,f,m,h,p,v]=await Promise.all([L(r("counters").get("cursor")),L(r("counters").get("fingerprint")),L(r("counters").get("base")),L(r("counters").get("lastNumber")),L(r("unsent").getAll()),L(r("settled").getAll()),L(r("waiting").getAll()),Wi(r("targets")),Wi(r("readMarks")),Wi(r("keys")),L(r("former").getAllKeys(null,1))]);this.#t=v.length>0;let S=await Promise.all(f.map(async _=>{if("event"in _)return _;let T=await L(r("messages").get([_.conversation,_.seq]));if(!T)throw new A("database_failed","an undelivered message is missing");return{offset:_.offset,event:Hn(T)}}));return{cursor:o??0,fingerprint:i??null,base:a??0,last_number:l??0,unsent:u,settled:d,undelivered:S,targets:m,read_marks:h.map(([_,T])=>[ku(_),T]),keys:await Promise.all(p.map(async([_,T])=>[_,await au(e,_,T)]))}}async#r(){let e={number:0,storageKey:await su()},n=this.#a(["counters"],"readwrite"),r=n.objectStore("counters"),o=r.get("leader"),i=r.get("storageKey");return i.onsuccess=()=>{e.number=(o.result??0)+1,r.put(e.number,"leader"),i.result===void 0?r.put(e.storageKey,"storageKey"):e.storageKey=i.result},await Be(n),this.#n=e,e}async apply(e){let n={repeated:[],kept:[],scans:[],messages:[]};if(e.every(Fi)){let i=this.#a(["former","messages","timeline"],"readonly");return await Promise.all(e.map(a=>Su(i,a,n))),n}let r=await this.#s(e),o=e.some(i=>i.type==="erase"&&i.messages.some(({file:a})=>a!==null));return await this.#c(i=>this.#o(i,r,e,n),o?$n:[]),{...n,repeated:n.repeated.sort((i,a)=>i-a)}}async#o(e,n,r,o){for(let[i,a]of n)a?e.objectStore("keys").put(a,i):e.objectStore("keys").delete(i);for(let i of r)i.type!=="put_keys"&&(await(Fi(i)?Su(e,i,o):wu(e,i)),(i.type==="start_over"||i.type==="erase")&&(this.#t=!0),i.type==="put_received"&&this.#t&&await _u(e,i,o.repeated))}async#s(e){let n=this.#n?.storageKey;if(!n)throw Pu();let r=new Map(e.flatMap(o=>o.type==="put_keys"?[[o.name,o.bytes]]:[]));return Promise.all([...r].map(async([o,i])=>[o,i===null?null:await iu(n,o,i)]))}async restoredAt(){return await L(this.#i("counters").get("base"))??0}async messages(e,n,r){let o=IDBKeyRange.bound([e,0],[e,n],!1,!0),i=this.#i("messages"),a=[];return await Ly(i.openCursor(o,"prev"),l=>(Ui(l)&&a.push(tn(l)),a.length<r)),a.reverse()}async receivedBetween(e,n){if(n<=e)return[];let r=this.#i("messages").index("offset");return(await L(r.getAll(IDBKeyRange.bound(e,n,!0,!1)))).filter(Ui)}async unsent(){return L(this.#i("unsent").getAll())}async failed(){return L(this.#i("failed").getAll())}async failedSend(e){return L(this.#i("failed").get(e))}async takeFailed(e){let n;return await this.#c(r=>{let o=r.objectStore("failed"),i=o.get(e);i.onsuccess=()=>{n=i.result,o.delete(e)}}),n}async sendOf(e){let n=this.#i("sends");return L(n.index("key").get(e))}async keepUnseen(e){await this.#c(n=>{let r=n.objectStore("counters"),o=r.get("unseen");o.onsuccess=()=>r.put([...o.result??[],e].slice(-256),"unseen")})}async takeUnseen(){let e=await L(this.#i("counters").get("unseen"));return e&&await this.#c(n=>n.objectStore("counters").delete("unseen")),e??[]}close(){this.#e.close()}#i(e){return this.#a([e],"readonly").objectStore(e)}#a(e,n,r="strict"){try{return this.#e.transaction(e,n,{durability:r})}catch(o){throw new A("database_failed",o instanceof Error?o.message:String(o))}}async#c(e,n=[]){let r=this.#a([...Bi,...n],"readwrite"),o=r.objectStore("counters").get("leader"),i=!1;o.onsuccess=()=>{i=o.result!==this.#n?.number,i&&r.abort()};try{await Promise.all([Be(r),(async()=>e(r))()])}catch(a){throw Gr(r),i?Pu():a}}};async function Su(t,e,n){if(e.type==="find_kept"){let r=await L(t.objectStore("former").get(ro(e)));r&&n.kept.push({offset:0,event:Hn(r)})}else if(e.type==="scan"){let r=n.scans.push([])-1;n.scans[r]=await Rl(t.objectStore("timeline"),e)}else{let r=n.messages.push([])-1,o=e.after&&IDBKeyRange.lowerBound(e.after,!0);n.messages[r]=(await L(t.objectStore("messages").getAll(o,e.limit))).map(Hn)}}function Pu(){return new A("replaced","another tab has taken over this device")}function qi(t,e){return`iris:${t}:${e}`}async function oo(t,e){let n=qi(e,"");return(await t.databases?.().catch(()=>{})??[]).flatMap(({name:o})=>o?.startsWith(n)?o.slice(n.length):[])}function so(t,e,n){let r=t.deleteDatabase(qi(e,n));return new Promise((o,i)=>{r.onsuccess=()=>o(),r.onblocked=()=>o(),r.onerror=()=>i(new A("database_failed",r.error?.message??"failed"))})}async function Wi(t){let[e,n]=await Promise.all([L(t.getAllKeys()),L(t.getAll())]);return n.map((r,o)=>[String(e[o]),r])}function Ly(t,e){return new Promise((n,r)=>{t.onerror=()=>r(new A("database_failed",t.error?.message??"failed")),t.onsuccess=()=>{let o=t.result;!o||!e(o.value)?n():o.continue()}})}var Hi="name",xu="device",Dy=8;async function Eu(t,e){let n=t.open(Cu(e));n.onupgradeneeded=()=>{n.result.createObjectStore(Hi).add(jy(),xu)};let r=await L(n);try{return await L(r.transaction(Hi).objectStore(Hi).get(xu))}finally{r.close()}}async function Au(t,e){await L(t.deleteDatabase(Cu(e)))}function Cu(t){return`iris-device:${t}`}function jy(){let t=crypto.getRandomValues(new Uint8Array(Dy));return`app-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}var Ou;function Xi({state:t,indexedDB:e,locks:n}){if(t===void 0)return By(e??globalThis.indexedDB,n===void 0?globalThis.navigator?.locks:n??void 0);if(!Ou)throw new A("unsupported","the option `state` needs Node: leave it out in a browser, or bundle with the condition `node`");if(e)throw new A("bad_command","give either the option `state` or `indexedDB`");return Ou(t)}function By(t,e){if(!t)throw new A("unsupported","there is no IndexedDB here: under Node, name a directory for the keys in the option `state`");return{locks:e,factory:t,deviceName:n=>Eu(t,n),open:(n,r,o)=>nn.open(t,n,r,e,o)}}var io=class{#e;#t=xi();constructor(e){this.#e=e}has(e){return this.#t.has(e)}async ask(e,n,r){return Xn(e,await this.events(n,r))}events(e,n){if(!this.has(e))throw new A("unsupported",`this client does not know ${e}`);return this.#e("ask",{command:e,fields:n})}};function Xn(t,e){let n=e.map(r=>r[t]).find(r=>r!==void 0);if(n===void 0)throw new A("bad_frame",`no ${t} among the answers`);return n}function ao(t){return"with"in t?{with:t.with}:{group:t.group}}function zn(t){return"to"in t?{with:t.to}:t}var co=class{#e=new Map;#t=new Set;on(e,n){let r=this.#e.get(e)??new Set;return this.#e.set(e,r),r.add(n),()=>r.delete(n)}iterate(){let e=new zi(()=>this.#t.delete(e));return this.#t.add(e),e}async emit(e){let o=[...this.#e.get(e.name)??[]].map(a=>({value:l})=>a(l)).map(a=>Fy(a,e));for(let a of this.#t)o.push(a.give(e));let i=o.filter(a=>a!==void 0);i.length>0&&await Promise.all(i)}end(){for(let e of this.#t)e.return()}};function Fy(t,e){let n=r=>console.error("iris: a handler failed",r);try{let r=t(e);return r instanceof Promise?r.catch(n):void 0}catch(r){n(r);return}}var zi=class{#e;#t=[];#n;#r;#o=!1;constructor(e){this.#e=e}[Symbol.asyncIterator](){return this}give(e){if(!this.#o)return new Promise(n=>{this.#t.push({event:e,taken:n}),this.#s()})}next(){return this.#n?.(),this.#n=void 0,this.#o?Promise.resolve({done:!0,value:void 0}):new Promise(e=>{this.#r=e,this.#s()})}return(){this.#o=!0,this.#e(),this.#n?.();for(let{taken:e}of this.#t)e();return this.#t=[],this.#r?.({done:!0,value:void 0}),Promise.resolve({done:!0,value:void 0})}#s(){let e=this.#r&&this.#t.shift();!e||!this.#r||(this.#n=e.taken,this.#r({done:!1,value:e.event}),this.#r=void 0)}};var lo=class{#e;#t;isOn;constructor(e,n,r=!0){this.isOn=r,this.#e=e,this.#t=n}async summary(){return await this.#e("encryption","encryption",{})}waits(){return this.#t()}async devices(){return(await this.#e("device_keys","device_keys",{})).items}approve(e){return this.#n("device_approve",{code:e})}refuse(e){return this.#n("device_refuse",{device:e})}remove(e,{lost:n=!1}={}){return this.#n("device_remove",{device:e,lost:n})}removeLost(e,n){return this.#n("device_remove",{device:e,lost:!0,since:n})}async createRecoveryKey(e){return(await this.#e("recovery_key","recovery_create",{current:e})).key}async installRecoveryKey(e,n){return(await this.#e("recovery_key","recovery_create",{key:e,current:n})).key}recover(e){return this.#n("recover",{key:e})}requestApproval(){return this.#n("approval_request",{})}resetIdentity(){return this.#n("identity_reset",{})}contact(e){return this.#e("contact","contact",{user:e})}setCompared({user:e,safety_number:n},r){return this.#n("contact_compared",{user:e,safety_number:n,on:r})}accept(e){return this.#n("contact_accept",{user:e})}setStrict(e){return this.#n("strict",{on:e})}async isStrict(){return(await this.#e("strict","strict",{})).on}conversation(e){return this.#e("conversation_encryption","conversation_encryption",{...e})}allowPlain(e,n){return this.#n("allow_plain",{...e,on:n})}admit(e,n){return this.#n("group_admit",{group:e,user:n})}agree(e,n){return this.#n("agree",{...e,user:n})}async#n(e,n){await this.#e("done",e,n)}};var uo=class{#e;constructor(e){this.#e=e}async create(e){return(await this.#e("group","group_create",{...e})).group}invite(e,n){return this.#t("group_invite",{group:e,user:n})}add(e,n){return this.#t("group_add",{group:e,user:n})}remove(e,n){return this.#t("group_remove",{group:e,user:n})}accept(e){return this.#t("group_accept",{group:e})}leave(e){return this.#t("group_leave",{group:e})}rename(e,n){return this.#t("group_rename",{group:e,name:n})}describe(e,n){return this.#t("group_describe",{group:e,description:n})}role(e,n,r){return this.#t("group_role",{group:e,user:n,role:r})}policy(e,n){return this.#t("group_policy",{group:e,policy:n})}async get(e){return Zl(await this.#e("group","group",{group:e}))}async roster(e,n,r){let o=await this.#e("roster","roster",{group:e,limit:n,after:r});return{...o,members:o.items}}async#t(e,n){await this.#e("done",e,n)}},fo=class{#e;#t;constructor(e,n){this.#e=e,this.#t=n}async watch(e,n){await this.#e("done","presence",{users:e,group:n,watch:!0})}look(e,n){return this.#t(e,n)}};var Uy=48;async function Tu(t,e,n){let r=Ot("file_too_large",()=>Kn(o=>new en(o,t.size),Uy));try{let o={sealedSize:0,parts:0},i=0;for(let a=r.nextBytes();a!==void 0;a=r.nextBytes()){let l=await rn(t.slice(i,i+a)),u=Ot("file_unreadable",()=>r.seal(l));await n(r.id(),o.parts,u),i+=a,o.sealedSize+=u.length,o.parts+=1}return{...o,file:JSON.parse(Ot("bad_command",()=>r.finish(e,t.type)))}}finally{r.free()}}async function Mu(t,e){let n=Ot("file_damaged",()=>new At(t.key));try{let r=n.parts(),o=[],i;for(let a=0;a<r;a+=1){let l=await e(a,r),u=Ot("file_damaged",()=>n.open(l));i??=ki(u,t.type),o.push(new Blob([u]))}return Ot("file_damaged",()=>n.finish()),new Blob(o,{type:i??""})}finally{n.free()}}function Iu(t){let e=Ot("file_damaged",()=>new At(t.key));try{return e.parts()}finally{e.free()}}function Ru(t){let e=ki(t,"image/png");return e.startsWith("image/")?new Blob([t],{type:e}):void 0}async function rn(t){try{return new Uint8Array(await t.arrayBuffer())}catch{throw new A("file_unreadable","the file cannot be read: it is a folder, or was changed or moved since it was chosen")}}function Ot(t,e){try{return e()}catch(n){throw new A(t,String(n))}}async function Nu(t){if(!Ul(await rn(t.slice(0,Kl()))))return t;if(t.size>_i())throw new A("file_too_large",`a file has at most ${_i()} bytes`);let e=Wl(await rn(t));if(!e)throw new A("metadata_unremovable","the picture or video may have a location that cannot be removed: ask before sending it as it is");let{name:n,type:r}=t;return n===void 0?new Blob([e],{type:r}):new File([e],n,{type:r})}var po=class{#e;#t;#n=0;#r=[];constructor(e,n){this.#e=e,this.#t=n}async parts(e){let n=await this.#o(e,"",{method:"GET"});return JSON.parse(new TextDecoder().decode(n)).parts}async put(e,n,r){await this.#o(e,`/${n}`,{method:"PUT",body:r})}get(e,n){return this.#o(e,`/${n}`,{method:"GET"})}async#o(e,n,r){for(let o=500;;o=Math.min(2*o,15e3))try{return await mo(e.signal,()=>this.#i(()=>this.#s(e,n,r)))}catch(i){if(e.signal.aborted)throw at();if(i instanceof A&&!i.retryable)throw i;e.ticket=void 0,e.waits(),await Hy(Math.max(o,i instanceof A?i.retryAfterMs:0),e.signal)}}async#s(e,n,r){e.ticket??=await mo(e.signal,()=>e.askTicket());let o=new URL(`/files/${e.id}${n}`,new URL(this.#e,globalThis.location?.href)).href.replace(/^ws/,"http"),i=new AbortController,a=setTimeout(()=>i.abort(),12e4),l={Authorization:`Bearer ${e.ticket}`},u=async()=>{let d=await this.#t(o,{...r,headers:l,signal:i.signal,credentials:"omit",redirect:"error"});if(!d.ok)throw await qy(d);return new Uint8Array(await d.arrayBuffer())};try{return await mo(e.signal,u)}finally{clearTimeout(a),i.abort()}}async#i(e){this.#n<2?this.#n+=1:await new Promise(n=>this.#r.push(n));try{return await e()}finally{let n=this.#r.shift();n?n():this.#n-=1}}};async function qy(t){let{status:e,headers:n}=t,{error:r,message:o}=await t.json().catch(()=>({}));if(r==="no_part")return new A("file_gone","the server lacks a part of the file: ask its sender to send it again");let i=[401,408,429,502,503,504].includes(e),a=Math.min(1e3*Number(n.get("Retry-After"))||0,15e3);return new A(r??"unavailable",o??`a request for a file was answered with the status ${e}`,i,a)}function at(){return new A("cancelled","the transfer was cancelled")}function mo(t,e){return t.aborted?Promise.reject(at()):new Promise((n,r)=>{let o=()=>r(at());t.addEventListener("abort",o),e().then(n,r).finally(()=>t.removeEventListener("abort",o))})}async function Hy(t,e){let n;await mo(e,()=>new Promise(o=>n=setTimeout(o,t))).finally(()=>clearTimeout(n))}var ho=class{#e;#t=new Map;#n=Promise.resolve();#r=!1;constructor(e){this.#e=e}load(){return this.#o(async()=>{for(let e of await this.#e.store.uploads()){if(this.#t.has(e.file.id))continue;let n={upload:e,transfer:go(e),run:void 0};this.#t.set(e.file.id,n),this.#e.tell(n.transfer)}return this.#s(),[...this.#t.values()].map(({transfer:e})=>e)})}resume(e){return this.#o(async()=>{let n=this.#t.get(e);if(n?.transfer.state!=="failed")return;let{error:r,...o}=n.upload;await this.#e.store.putUpload(o),n.upload=o,n.transfer=go(o),this.#e.tell(n.transfer),this.#s()})}cancel(e){return this.#o(async()=>{let n=this.#t.get(e);n&&(n.run?.controller.abort(),await n.run?.ended,n.transfer.state!=="done"&&(this.#t.delete(e),await this.#e.store.drop(e),this.#c(n,{state:"cancelled"}),this.#s()))})}stop(){this.#r=!0;for(let{run:e}of this.#t.values())e?.controller.abort()}#o(e){let n=this.#n.then(e);return this.#n=n.catch(()=>{}),n}#s(){let e=new Set;for(let n of this.#t.values()){let r=zy(n.upload.target);if(this.#r||e.has(r)||["failed","done"].includes(n.transfer.state)||(e.add(r),n.run))continue;let o=new AbortController;n.run={controller:o,ended:this.#i(n,o.signal)}}}async#i(e,n){let{store:r,send:o,isSent:i}=this.#e,{id:a}=e.upload.file,l;try{if(await i(e.upload)||await this.#a(e,n),n.aborted)return;let u=await o(e.upload);this.#c(e,{state:"done",done:e.transfer.size,number:u}),l=async()=>{await r.finishUpload(a),this.#t.delete(a)}}catch(u){if(n.aborted)return;let d=Se(u).plain();e.upload={...e.upload,error:d},this.#c(e,{state:"failed",error:d}),l=async()=>{this.#t.has(a)&&await r.putUpload(e.upload)}}e.run=void 0,this.#o(l).catch(()=>{}),this.#s()}async#a(e,n){let{store:r,remote:o,askTicket:i}=this.#e,{file:a,parts:l}=e.upload,u={id:a.id,signal:n,askTicket:()=>i(e.upload),waits:()=>this.#c(e,{state:"waiting"})};for(let d=0;d<3;d+=1){u.ticket=void 0;let f=new Set(await o.parts(u)),m=Array.from({length:l},(h,p)=>p).filter(h=>!f.has(h));if(m.length===0)return;for(let[h,p]of m.entries()){this.#c(e,{state:"running",done:Math.floor(a.size*(l-m.length+h)/l)});let v=await r.part(a.id,p);if(!v)throw new A("file_damaged","the browser has lost a part of the file: cancel it, and send it again");await o.put(u,p,v)}}throw new A("unavailable","the server does not keep the parts of the file: resume the upload later")}#c(e,n){e.transfer={...e.transfer,...n},this.#e.tell(e.transfer)}};function go({target:t,file:e,message:{text:n},error:r}){let{id:o,name:i,type:a,size:l}=e;return{...t,id:o,name:i,type:a,size:l,done:0,...n&&{text:n},...r?{state:"failed",error:r}:{state:"waiting"}}}function zy(t){return"to"in t?`u:${t.to}`:`g:${t.group}`}function ct({from:t,id:e,outbox_number:n,sending:r}){if(n!==void 0&&(r!==void 0||e===void 0))return{outbox_number:n};if(t!==void 0&&e!==void 0)return{from:t,id:e};throw new A("bad_command","a message is named by from and id, or by outbox_number")}var Gy=/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g;function Ue(t){return t.replace(Gy,"�")}var yo=class{#e;#t;#n;#r;#o=Promise.resolve();constructor(e,n,r,o){this.#e=e,this.#t=n,this.#n=r,this.#r=o}async upload(e,{signal:n}={}){let r=this.#o.then(()=>this.#i(e,n));this.#o=r.catch(()=>{});let o=await r;return await this.#n("uploads",{}),n?.aborted&&await this.cancel(o.file.id),go(o)}withoutMetadata(e){return Nu(e)}uploads(){return this.#n("uploads",{})}async cancel(e){await this.#n("cancelUpload",{id:e})}async resume(e){await this.#n("resumeUpload",{id:e})}async download(e,{file:n},r={}){if(!n)throw new A("bad_command","the message has no file");let{id:o,size:i}=n,a=new AbortController,l=()=>a.abort(),u=r.signal?[r.signal,this.#r]:[this.#r];if(u.some(({aborted:f})=>f))throw at();for(let f of u)f.addEventListener("abort",l);let d={id:o,signal:a.signal,askTicket:()=>this.#n("ticket",{place:e,id:o}),waits:()=>{}};try{return await Mu(n,async(f,m)=>{let h=await this.#s(d,f);return r.onProgress?.(Math.floor(i*(f+1)/m),i),h})}catch(f){throw f instanceof A&&["file_damaged","file_gone"].includes(f.code)&&await this.#e.drop(o),f}finally{for(let f of u)f.removeEventListener("abort",l);await this.#e.use(o).catch(()=>{})}}thumbnail({thumbnail:e}){return e===void 0?void 0:Ru(Vt(e))}async#s(e,n){if(e.signal.aborted)throw at();let r=await this.#e.part(e.id,n);if(r)return r;let o=await this.#t.get(e,n);return await this.#e.putPart(e.id,n,o,"relaxed").catch(()=>{}),o}async#i(e,n){let{blob:r,text:o,reply_to:i,ref:a}=e,l="to"in e?{to:e.to}:{group:e.group},u={...o&&{text:Ue(o)},...i&&{reply_to:ct(i)},ref:a},d=await Jy(e),f=await this.#e.nextOrder(),m;try{let h=await Tu(r,Ue(e.name??r.name??""),(v,S,_)=>{if(m=v,n?.aborted)throw at();return this.#e.putPart(v,S,_,"strict")}),p={...h,file:{...h.file,...d},target:l,message:u,order:f};if(Hl({...l,...u,file:p.file}),n?.aborted)throw at();return await this.#e.putUpload(p),p}catch(h){throw m!==void 0&&await this.#e.drop(m).catch(()=>{}),h}}};async function Jy({width:t,height:e,duration_ms:n,thumbnail:r}){if(r&&r.size>16384)throw new A("bad_command",`thumbnail: at most ${16384} bytes`);return{...t&&{width:Math.round(t)},...e&&{height:Math.round(e)},...n&&{duration_ms:Math.round(n)},...r&&{thumbnail:Yt(await rn(r))}}}function ju(t){return t.name==="sent"||t.name==="accepted"||t.name==="error"}function Tt({number:t,id:e,id_given:n,queued:r,raw:o,ref:i,given:a,...l}){if(!a)return{...l,ref:i?.ref};let{kind:u,bytes:d,...f}=l;return{...f,...a,ref:i?.ref}}function vo(t,e){if("sent"in e){let{ref:o,...i}=e.sent;return{name:"sent",value:{...i,number:t,ref:o?.ref}}}if("accepted"in e){let{ref:o,...i}=e.accepted;return{name:"accepted",value:{...i,number:t,ref:o?.ref}}}let{ref:n,...r}=e.error;return{name:"error",value:{...r,number:t,ref:n?.ref}}}async function Bu({factory:t,locks:e,user:n,device:r,send:o}){if(!t||!e)return;let i=(await oo(t,n)).filter(a=>a!==r);for(let a of i){let l=await nn.open(t,n,a,e);await e.request(l.heritage.tabs,{ifAvailable:!0},async d=>{if(!d)return;let f=(await l.failed()).map(({unsent:m})=>({...m,id:null}));for(let m of[...await l.unsent(),...f])await o(Vy(m,a));l.close(),await so(t,n,a)}).finally(()=>l.close())}}function Vy(t,e){let{number:n,id:r,ref:o}=t;return{key:o?.key??`${e}:${n}`,message:Tt(t),id:r}}var Zy=2;async function Fu({conversation:t,seq:e,last:n},r){if(!("kind"in n)||n.kind!==Zy)return;let[o]=await r.messages(t,e+1,1);return o?.sent_at===n.sent_at&&!("change"in o)&&o.from===n.from&&o.encrypted?o:void 0}function Uu(t,e){if(!e||"change"in e||e.text===void 0)return t;let{read:n}=new TextEncoder().encodeInto(e.text,new Uint8Array(160)),r=e.text.slice(0,n);return{...t,last:{from:e.from,sent_at:e.sent_at,text:r,...e.doubtful&&{doubtful:!0}}}}var bo=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async page(e,n){let r=Math.min(n.limit??256,256),o=n.after===void 0,i={...n,limit:r};for(;;){let a=await this.#e.events("history",{...e,...i}),l=a.flatMap(Qy),{more:u}=Xn("history_end",a),d=l.length===0&&u?a.flatMap(ev):[];if(d.length===0){let m=await this.#r(o?l.slice(-r):l.slice(0,r));return Vl({entries:m,more:u||l.length>r})}let f=o?{before:Math.min(...d)}:{after:Math.max(...d)};i={...n,...f,limit:256}}}async*pages(e,n){let r=n.limit??Number.POSITIVE_INFINITY,o={...n};for(;r>0;){let i=await this.page(e,{...o,limit:Math.min(r,256)}),[a,l]=[i.entries[0],i.entries.at(-1)];if(!a||!l||(yield i,r-=i.entries.length,!i.more))return;o=n.after===void 0?{before:a.seq}:{after:l.seq}}}async stored(e,n,r){let o=await this.#t.messages(e,n,r),i=await this.#o(o),[a]=o;return!a||i.length===o.length?i:[...await this.stored(e,a.seq,r-i.length),...i]}async conversations(){let{items:e}=await this.#e.ask("conversations","conversations",{}),n=await Promise.all(e.map(a=>Fu(a,this.#t))),r=n.some(Boolean)?(await this.#e.ask("chats","chats",{})).items:[],o=new Map(r.map(({conversation:a,last:l})=>[a,l])),i=[];for(let[a,l]of e.entries()){let u=n[a],d=o.get(l.conversation),[f]=u?d?.seq===u.seq?Ku(u,d):await this.#o([u]):[];i.push(Yl(Uu(l,f)))}return i}async#r(e){let n=async({conversation:i,seq:a,id:l})=>(await this.#t.messages(i,a+1,1)).filter(u=>u.seq===a&&u.id===l&&!Wu(u)),r=await this.#o((await Promise.all(e.filter(Wu).map(n))).flat()),o=new Map(r.map(i=>[i.seq,{...i,history:!0}]));return e.map(i=>o.get(i.seq)??i)}async#o(e){if(this.#n())return e;let n=[],r=new Map,o=0;for(let[i,a]of e.entries()){if(a.seq>o){let l={after:`s${a.seq-1}`,limit:Math.min(e.length-i,256)},u=await this.#e.ask("timeline","timeline",{...to(a),...l});r=new Map(u.items.map(d=>[d.seq,d])),o=Math.max(...u.items.map(({seq:d})=>d??0))}n.push(...Ku(a,r.get(a.seq)))}return n}};function Ku(t,e){if(e?.type==="deleted")return[];if("change"in t||t.text===void 0)return[t];if(e?.type!=="message"||e.id!==t.id)return t.encrypted?[]:[t];let n=e.doubtful?{...t,doubtful:e.doubtful}:t;if(!e.edited)return[n];let{mentions:r,...o}=n;return[{...o,text:e.text,edited:!0,...e.mentions.length>0&&{mentions:e.mentions}}]}function Wu(t){return!("change"in t)&&(t.unreadable==="waiting"||t.unreadable==="no_key")}function Qy(t){return"message"in t?[t.message]:"member"in t?[t.member]:[]}function ev(t){return"notice"in t?[t.notice.seq]:"webhook_added"in t?[t.webhook_added.seq]:"webhook_removed"in t?[t.webhook_removed.seq]:[]}var $u=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","notice","webhook_added","webhook_removed"];var tv=[...$u,"transfer"],wo=class{#e=Object.fromEntries(tv.map(e=>[e,new Set]));on(e,n){return this.#e[e].add(n),()=>{this.#e[e].delete(n)}}deliver({name:e,value:n}){if(!Object.hasOwn(this.#e,e))return!1;for(let r of[...this.#e[e]])try{r(n)}catch(o){console.error("iris: a handler failed",o)}return!0}};var qu=["online","focus","pageshow"];function Hu(t){if(typeof document>"u")return()=>{};let e=()=>{document.visibilityState==="visible"&&t()};for(let n of qu)addEventListener(n,t);return document.addEventListener("visibilitychange",e),()=>{for(let n of qu)removeEventListener(n,t);document.removeEventListener("visibilitychange",e)}}async function*Xu(t,e,n,r){let o=crypto.randomUUID(),i={...n&&ao(n),text:Ue(e),limit:Math.min(r,256)},a=new Set,l=({conversation:u,item:d})=>a.size<a.add(`${u} ${d.key}`).size;try{for(let u=!0;u;)for(let d of await t("search",{id:o,fields:i}))u=d.more,yield{...d,hits:d.hits.filter(l)}}finally{t("endSearch",{id:o}).catch(()=>{})}}async function zu({conversation:t,from:e,id:n,sent_at:r},o){let i=new TextEncoder().encode(`answer ${o} to ${t} ${e} ${n}`),a=new Uint8Array(await crypto.subtle.digest("SHA-256",i)),l=new DataView(a.buffer);return l.setUint8(0,112|l.getUint8(0)&15),l.setUint8(2,128|l.getUint8(2)&63),(r.toString(16).padStart(12,"0")+Yt(a.subarray(0,10))).replace(/^(.{8})(.{4})(.{4})(.{4})/,"$1-$2-$3-$4-")}var nv=new TextEncoder,_o=class{#e;#t;#n=new Map;#r;constructor(e,n,r,o){this.#e=e,this.#t=n,this.#r=o,r.on("sent",i=>this.#i(i.number,{sent:i})),r.on("accepted",i=>this.#i(i.number,{accepted:i})),r.on("error",i=>this.#i(i.number,{error:i}))}async message(e){let n=zl(e),{text:r,ref:o,reply_to:i}=n,a=crypto.randomUUID();if(o!==void 0&&nv.encode(JSON.stringify(o)).length>900)throw new A("bad_command",`ref: at most ${900} bytes of JSON`);this.#o();let l={...n,...r!==void 0&&{text:Ue(r)},...i&&{reply_to:ct(i)}},u=await this.#e("send",{key:a,message:l});return{number:u,done:this.#s(u,a)}}async answer(e,n,r){let o=await zu(e,r),i=`answer:${o}`,a=e.group===void 0?{to:e.to??e.from}:{group:e.group};this.#o();let l=await this.#e("send",{key:i,message:{...a,text:Ue(n)},id:o});return{number:l,done:this.#s(l,i)}}async outbox(){let[e,n]=await Promise.all([this.#t.unsent(),this.#t.failed()]);return[...e.map(o=>({...Tt(o),number:o.number,queued:o.queued??!1,failed:null})),...n.map(({unsent:o,refusal:i})=>({...Tt(o),number:o.number,queued:!1,failed:i}))].sort((o,i)=>o.number-i.number).map(Ei)}async change(e,n){let r=crypto.randomUUID(),o="with"in e?{to:e.with}:{group:e.group},i=await this.#e("send",{key:r,message:{...o,...n}});return{number:i,done:this.#s(i,r)}}#o(){this.#r&&(this.#r=!1,globalThis.navigator?.storage?.persist?.().catch(()=>{}))}#s(e,n){return new Promise(r=>{let o=this.#n.get(e),i=a=>{o?.resolve(a),r(a)};this.#n.set(e,{key:n,resolve:i}),this.#a(e,n)})}#i(e,n){this.#n.get(e)?.resolve(Ai(n)),this.#n.delete(e)}async lookUp(){for(let[e,{key:n}]of[...this.#n])await this.#a(e,n)}async#a(e,n){let r=await this.#t.sendOf(n).catch(()=>{});if(!r?.outcome)return;let o=vo(r.number,r.outcome);this.#i(e,{[o.name]:o.value})}};function Ju(t){if(typeof Worker>"u"||t===void 0)return new Gn;try{return new Gi(new Worker(t,{type:"module",name:"iris-ticker"}))}catch{return new Gn}}var Gn=class{#e;after(e,n){clearTimeout(this.#e),this.#e=setTimeout(n,e)}cancel(){clearTimeout(this.#e)}end(){this.cancel()}},Gi=class{#e;#t=new Gn;#n=0;#r;constructor(e){this.#e=e,e.onmessage=({data:n})=>{n===this.#n&&this.#o()}}after(e,n){this.#n+=1,this.#r=n,this.#e.postMessage({id:this.#n,ms:e}),this.#t.after(e,()=>this.#o())}cancel(){this.#r=void 0,this.#t.cancel()}end(){this.cancel(),this.#e.terminate()}#o(){let e=this.#r;this.cancel(),e?.()}};if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var ko=class{#e;#t;#n;#r="opening";constructor(e,n,r){this.#t=r,this.#e=e(n),this.#e.binaryType="arraybuffer",this.#e.onopen=()=>this.#o(),this.#e.onmessage=o=>this.#s(o.data),this.#e.onclose=()=>this.#i(),this.#e.onerror=()=>this.#i(),this.#n=setTimeout(()=>this.#i(),15e3)}get isOpen(){return this.#r==="open"}get hasRoom(){return this.#r==="open"&&this.#e.bufferedAmount<262144}send(e){if(this.#r==="open")for(let n of sv(e))this.#e.send(n)}close(){this.#r!=="closed"&&(this.#r="closed",this.#a())}#o(){this.#r==="opening"&&(this.#r="open",clearTimeout(this.#n),this.#t.opened())}#s(e){this.#r==="open"&&(e instanceof ArrayBuffer?this.#t.received(new Uint8Array(e)):this.#i())}#i(){this.#r!=="closed"&&(this.#r="closed",this.#a(),this.#t.closed())}#a(){clearTimeout(this.#n);let e=this.#e;e.onopen=e.onmessage=e.onclose=null,e.onerror=()=>{},e.close()}};function*sv(t){let e=0,n=0;for(;n<t.length;){let r=3+((t[n+1]??0)<<8|(t[n+2]??0));n>e&&n+r-e>131072&&(yield t.subarray(e,n),e=n),n+=r}n>e&&(yield t.subarray(e,n))}var So=class{#e;#t;#n;#r;#o=[];#s=0;#i;#a;#c=!1;#l=!1;#u=!1;#d=!1;#p=Number.NEGATIVE_INFINITY;#g=xe().monotonic;constructor(e){this.#e=e,this.#t=e.machine,this.#a=Ju(e.ticker)}start(){this.#f()}command(e){if(this.#u)throw new A("closed","the client was closed");let n=this.#t.command(e,xe());if(queueMicrotask(()=>this.#f()),"error"in n)throw A.refused(n.error);return n.number}handled(e){this.#u||(this.#t.handled(e),this.#f())}nudge(){let e=xe().monotonic;if(this.#u||e<this.#p+1e3)return;this.#p=e;let n=this.#r;if(!n){this.#t.probe(xe()),this.#f();return}!n.timer&&e<n.at+3e3||this.#S(e)}losses(){if(this.#u)throw new A("closed","the client was closed");return this.#t.losses()}unsettled(){return this.#u?0:this.#t.unsettled()}isIdle(){return this.#u||this.#d||this.#t.isStopped()||this.#t.isIdle()}async stop(){if(this.#u)return;this.#u=!0,this.#_(),this.#a.end(),(await this.#i??!0)&&this.#o.length>0&&await this.#e.database.apply(this.#o).catch(console.error),this.#t.free()}#f(){if(!this.#u){if(this.#c){this.#l=!0;return}this.#c=!0,xe().monotonic>=this.#g+6e4&&this.#m();try{do{this.#l=!1;for(let e of this.#t.turn(xe()))this.#h(e)}while(this.#l)}finally{this.#c=!1}this.#u||(this.#y(),this.#x(),this.#E(),this.#e.turned())}}#m(){this.#g=xe().monotonic,this.#t.addEntropy()}#h(e){switch(e.type){case"connect":(!this.#r||e.at<this.#r.at)&&this.#S(e.at);break;case"disconnect":this.#_();break;case"store":for(let n of e.operations)this.#o.push(n);this.#s=e.token;break;default:this.#e.report(e)}}#y(){if(this.#i||this.#o.length===0)return;let[e,n]=[this.#o,this.#s];this.#o=[],this.#i=this.#e.database.apply(e).then(r=>{if(this.#i=void 0,this.#u)return!0;try{this.#t.stored(n,r)}catch(o){return this.#P(o),!1}return this.#f(),!0},r=>(this.#i=void 0,this.#P(r),!1))}#P(e){if(this.#u)return;this.#u=!0,this.#_(),this.#a.end();let{code:n,message:r}=Se(e);this.#e.databaseFailed(new A(n==="replaced"?n:"database_failed",r))}#x(){if(!this.#n?.hasRoom)return;let e=this.#t.transmit();e.length>0&&this.#n.send(e)}#E(){let e=this.#n?.isOpen&&!this.#n.hasRoom,n=this.#t.deadline(),r=n===void 0?6e4:Math.max(0,n-xe().monotonic),o=Math.min(r,e?20:6e4);if(n===void 0&&!e){this.#a.cancel();return}let i=Date.now()+o;this.#a.after(o,()=>{Date.now()>i+5e3&&this.#t.probe(xe()),this.#f()})}#S(e){this.#_();let n={at:e,timer:void 0};this.#r=n;let r=Math.max(0,e-xe().monotonic);n.timer=setTimeout(()=>{n.timer=void 0,this.#v(n)},r)}async#v(e){let n=()=>this.#r===e&&!this.#u;try{let r=await fv(15e3,Promise.resolve(this.#e.token()));if(!n())return;this.#n=new ko(this.#e.openSocket,this.#e.url,{opened:()=>{this.#r=void 0,this.#m(),this.#t.connected(r,xe()),this.#f()},received:o=>{this.#t.received(o,xe()),this.#f()},closed:()=>{this.#n=void 0,this.#r===e?this.#A(dv(this.#e.url)):this.#C()}})}catch(r){if(!n())return;r instanceof Dn?this.#T(r):this.#A(Se(r).message)}}#T(e){this.#r=void 0,this.#d=!0,this.#e.refused(e)}#A(e){this.#r=void 0,this.#e.connectFailed(new A("unavailable",e,!0)),this.#C()}#C(){this.#t.disconnected(xe()),this.#f()}#_(){clearTimeout(this.#r?.timer),this.#r=void 0,this.#n?.close(),this.#n=void 0}};function dv(t){let e=globalThis.location;return e===void 0||new URL(t,e.href).host===e.host?"the server cannot be reached":`the server cannot be reached, or refuses this page's origin: ${e.origin} has to be in \`origins\` of its section [web]`}function xe(){return{wall:Date.now(),monotonic:Math.floor(performance.now())}}async function fv(t,e){let n,r=new Promise((o,i)=>{n=setTimeout(()=>i(new A("timed_out","no token in time",!0)),t)});try{return await Promise.race([e,r])}finally{clearTimeout(n)}}var Po=class{#e;#t=new Map;constructor(e){this.#e=e}next(e,n){let r=this.#t.get(e)??this.#n(e,n);return r.batches.length>0?Promise.resolve(r.batches.splice(0)):new Promise((o,i)=>{r.waiting={resolve:o,reject:i}})}found(e,n){let r=[...this.#t.values()].find(o=>o.query===e);r&&(r.waiting?r.waiting.resolve([n]):r.batches.push(n),r.waiting=void 0)}end(e){let n=this.#t.get(e);n&&(this.#t.delete(e),n.waiting?.reject(new A("busy",`at most ${4} searches run at a time`,!0)),this.#e({end_search:n.query}))}rejectAll(e){for(let{waiting:n}of this.#t.values())n?.reject(e);this.#t.clear()}#n(e,n){let[r]=this.#t.keys();r!==void 0&&this.#t.size>=4&&this.end(r);let o={query:this.#e({search:n}),batches:[]};return this.#t.set(e,o),o}};var pv=["alarm","identity_changed","keys_changed","members_confirmed","approval_requested","send_waits","cannot_read"],hv=["alarm","identity_changed","contact_changed","members_confirmed","encrypted"],gv=["timeline_changed","timeline_stale","fetching","transfer"],Eo=class t{#e;#t;#n;#r=new Po(e=>this.#t.command(e));#o=new Map;#s=new Map;#i=new Map;#a=[];#c=[];#l=0;#u=!1;#d={status:"connecting",reason:null,leads:!0,encryption:null};constructor(e,n){this.#e=e,this.#t=new So({...e,machine:n,report:o=>this.#v(o),turned:()=>this.#E(),connectFailed:o=>this.#k({reason:o.plain()}),refused:o=>this.#b(o),databaseFailed:o=>this.#b(o)});let r=({key:o,file:i})=>o??`file:${i.id}`;this.#n=new ho({store:e.database.files,remote:e.remote,askTicket:({target:o,file:i,sealedSize:a})=>this.#f({place:"to"in o?{with:o.to}:o,id:i.id,size:a}),isSent:async o=>await e.database.sendOf(r(o))!==void 0,send:o=>this.#p({key:r(o),message:{...o.target,...o.message,file:o.file}}),tell:o=>this.#w({name:"transfer",value:o},void 0,null)})}static async start(e){let{database:n,told:r}=e,o=await n.restore(),i=new Yr(e.user,e.device,o,e.encryption);e.fetchHistory&&i.fetchHistory();let a=new t(e,i);a.#w({name:"state",value:a.#d},void 0,null);let l=o.undelivered[0],u=l?l.offset-1:o.cursor;r.offset??=e.isBackground?o.cursor:u,r.offset<o.base&&o.base<=u&&a.#O(o.base,null);let d=await n.receivedBetween(r.offset,u);for(let f of d)a.#_(no(tn(f)),f.offset,null);if(!e.isBackground){for(let f of await n.takeUnseen())a.#w(f,void 0,null);await a.#n.load()}return a.#t.start(),a}get state(){return this.#d}get offset(){return this.#e.told.offset??0}async call(e,n){switch(e){case"send":return this.#p(n);case"search":{let{id:r,fields:o}=n;return this.#r.next(r,o)}case"endSearch":return this.#r.end(n.id),null;case"uploads":return this.#n.load();case"cancelUpload":return await this.#n.cancel(n.id),null;case"resumeUpload":return await this.#n.resume(n.id),null;case"ticket":return this.#f(n);case"ask":return this.#m(n);case"say":{let{command:r,fields:o}=n;return this.#t.command({[r]:o}),null}case"resend":return this.#h(n.number);case"discard":return await this.#x(n.number),null;case"losses":return this.#t.losses();case"sendAgain":return this.#P(n.number);case"waits":return[...this.#i.values()];case"nudge":return this.#t.nudge(),null;default:throw new A("unsupported","no such call")}}idle(){return this.#S()?Promise.resolve():new Promise(e=>this.#c.push(e))}unsettled(){return this.#t.unsettled()}async stop(){this.#n.stop(),this.#M(new A("closed","the client was closed",!0)),await this.#t.stop()}async#p({key:e,message:n,id:r}){let o=await this.#e.database.sendOf(e);if(o)return o.number;let{ref:i,command:a,...l}=n,u=a?{[a]:{...l,to:void 0,with:"to"in l?l.to:void 0}}:{send:{...l,id:r}},d=await this.#g({...u,ref:{key:e,ref:i}});return this.#w({name:"stored",value:{...n,number:d,queued:!1,failed:null}},void 0,null),d}#g(e){let n=this.#t.command(e);return new Promise((r,o)=>this.#s.set(n,{resolve:r,reject:o}))}async#f({place:e,id:n,size:r}){if(this.#d.status==="connecting")throw new A("unavailable","there is no connection",!0);let[o]=await this.#m({command:"file_ticket",fields:{place:e,id:n,size:r}}).catch(i=>{throw i instanceof A&&i.code==="unknown_opcode"?new A("not_supported","the server carries only texts: ask its operator to upgrade it"):i});if(!o||!("file_ticket"in o))throw new A("bad_frame","no ticket among the answers");return o.file_ticket.ticket}#m({command:e,fields:n}){if(this.#d.status==="stopped")return Promise.reject(this.#R());let r=this.#t.command({[e]:n});return new Promise((o,i)=>this.#o.set(r,{resolve:o,reject:i,events:[]}))}async#h(e){let n=await this.#e.database.failedSend(e),r=`resend:${e}`;if(!n)return(await this.#e.database.sendOf(r))?.number??null;let o=Tt(n.unsent),i=await this.#y(r,o)?null:await this.#p({key:r,message:o});return await this.#x(e),i}async#y(e,n){let{files:r}=this.#e.database,{file:o,text:i,reply_to:a,ref:l}=n,u=o&&await r.whole(o,Iu(o));if(!u)return!1;let d="to"in n?{to:n.to}:{group:n.group},f={...i&&{text:i},...a&&{reply_to:a},ref:l};return await r.putUpload({...u,target:d,message:f,key:e,order:await r.nextOrder()}),await this.#n.load(),!0}async#P(e){let n=`again:${e}`,r=this.#t.losses().lost.find(({outbox_number:f})=>f===e),o=this.#t.command({send_again:{outbox_number:e},ref:{key:n}});if(!r||o===0)return(await this.#e.database.sendOf(n))?.number??null;await new Promise((f,m)=>this.#s.set(o,{resolve:f,reject:m}));let i="with"in r?{to:r.with}:{group:r.group},{text:a,kind:l=0,bytes:u=""}=r,d=a===void 0?{kind:l,bytes:u}:{text:a};return this.#w({name:"stored",value:{...i,...d,number:o,queued:!1,failed:null}},void 0,null),o}async#x(e){let n=await this.#e.database.takeFailed(e);return n&&this.#w({name:"discarded",value:{number:e}},void 0,null),n}#E(){if(!(this.#c.length===0||!this.#S()))for(let e of this.#c.splice(0))e()}#S(){return!this.#u&&this.#t.isIdle()}#v(e){switch(e.type){case"stored":this.#s.get(e.number)?.resolve(e.number),this.#s.delete(e.number);break;case"queued":this.#w({name:"queued",value:{number:e.number}},void 0,null);break;case"ticket":this.#o.get(e.query)?.resolve([{file_ticket:{ticket:e.ticket}}]),this.#o.delete(e.query);break;case"refused":this.#k({reason:A.refused(e.error).plain()});break;case"stopped":this.#b(A.refused(e.error));break;case"events":if(e.answer)this.#T(e.answer,e);else for(let n of e.events)this.#A(n,e.mark);break}}#T({query:e,is_complete:n},{events:r,mark:o}){for(let l of r)"found"in l&&this.#r.found(e,l.found);let i=this.#o.get(e);if(i?.events.push(...r),o&&this.#t.handled(o),!n)return;this.#o.delete(e);let a=r.find(l=>"error"in l);a?i?.reject(A.refused(a.error)):i?.resolve(i.events)}#A(e,n){"send_waits"in e?this.#C(e.send_waits,n):"ready"in e?this.#k({status:"syncing",reason:null}):"synced"in e?this.#k({status:"live"}):"disconnected"in e?this.#k({status:"connecting"}):"encryption"in e?this.#k({encryption:e.encryption}):n?.type==="send"?this.#I(n.number,e,n):this.#_(yv(e),n?.type==="entries"?n.offset:void 0,n)}#C(e,n){let r=e.name==="old_server"?{...e,name:"no_keys",old_server:!0}:e;this.#i.set(r.outbox_number,r),this.#w({name:"send_waits",value:r},void 0,n)}#_(e,n,r){let{told:o}=this.#e,i=n!==void 0&&o.offset!==void 0&&n<=o.offset;n!==void 0&&!i&&(o.offset=n),this.#w(i?void 0:e,n,r)}#O(e,n){this.#_({name:"restored",value:{}},e,n)}#I(e,n,r){let{outcomes:o}=this.#e.told,i=o.has(e);this.#i.delete(e),Vi(o,e),this.#w(i?void 0:vo(e,n),void 0,r)}#k(e){this.#d.status!=="stopped"&&(this.#d={...this.#d,...e},this.#w({name:"state",value:this.#d},void 0,null))}#b(e){this.#n.stop(),this.#k({status:"stopped",reason:e.plain()}),this.#M(e)}#R(){let{reason:e}=this.#d;return e?A.from(e):new A("closed","the client has stopped")}#M(e){for(let{reject:n}of[...this.#o.values(),...this.#s.values()])n(e);this.#r.rejectAll(e),this.#o.clear(),this.#s.clear()}#w(e,n,r){if(e&&gv.includes(e.name)){this.#e.tell(e,void 0);return}if(e&&this.#e.isBackground&&hv.includes(e.name)&&this.#e.database.keepUnseen(e).catch(console.error),xo({offset:n,mark:r})&&++this.#l>256){let o=this.#a.findIndex(a=>xo(a)&&!pv.includes(a.event?.name)),i=o>=0?o:this.#a.findIndex(xo);i>=0&&this.#a.splice(i,1),this.#l-=1}this.#a.push({event:e,offset:n,mark:r}),this.#u||this.#N()}async#N(){this.#u=!0;for(let e=this.#a.shift();e;e=this.#a.shift())xo(e)&&(this.#l-=1),e.event&&await this.#e.tell(e.event,e.offset),e.mark&&!this.#e.isBackground&&this.#t.handled(e.mark);this.#u=!1,this.#E()}};function yv(t){let[[e,n]=[]]=Object.entries(t);return{name:e,value:n}}function xo({offset:t,mark:e}){return t===void 0&&!e}function Vi(t,e){t.add(e);for(let n of t){if(t.size<=4096)break;t.delete(n)}}var Yi={level:0,busy:!1},Ao=class{#e;#t=crypto.randomUUID();#n={offset:void 0,outcomes:new Set};#r=new Map;#o=new AbortController;#s=0;#i=!1;#a=!1;#c;#l;#u={status:"connecting",reason:null,leads:!1,encryption:null};#d=Yi;#p=[];#g;#f;#m=Promise.resolve();constructor(e){this.#e=e;let{channel:n,locks:r}=e;if(n&&(n.onmessage=({data:o})=>this.#T(o)),this.#v({kind:"join"}),!r){this.#m=this.#y();return}this.#m=this.#h(r).catch(o=>{this.#o.signal.aborted||this.#x(Se(o))})}get state(){return this.#u}get load(){return this.#d}call(e,n){if(this.#o.signal.aborted)return Promise.reject(new A("closed","the client was closed"));if(this.#l)return this.#P(this.#l,e,n);if(this.#u.status==="stopped"&&this.#u.leads)return Promise.reject(this.#E());if(this.#r.size>=1024)return Promise.reject(new A("busy","too many calls wait for the tab that leads",!0));let r=++this.#s;return new Promise((o,i)=>{this.#r.set(r,{name:e,given:n,resolve:o,reject:i}),this.#c!==void 0&&this.#v({kind:"call",tab:this.#t,id:r,name:e,given:n})})}async close(e){if(this.#l){let r,o=new Promise(i=>{r=setTimeout(i,e)});await Promise.race([this.#l.idle(),o]),clearTimeout(r)}let n=this.#l?.unsettled()??0;this.#o.abort(),await this.#l?.stop();for(let{reject:r}of this.#r.values())r(new A("closed","the client was closed"));return this.#r.clear(),this.#f?.(),await this.#m,this.#e.channel?.close(),this.#u={...this.#u,status:"closed"},await this.#e.emit({name:"state",value:this.#u}),n}async#h(e){let n=this.#e.database.heritage.tabs;await e.request(n,{signal:this.#o.signal},()=>this.#y())&&await this.#h(e)}async#y(){if(this.#o.signal.aborted)return!1;this.#c=this.#t,this.#a=!0,this.#e.isBackground&&this.#v({kind:"background"}),await this.#g,await this.#b(Zu(Yi));try{let n=(r,o)=>(this.#e.isBackground||this.#v({kind:"event",leader:this.#t,event:r,offset:o}),this.#b(r));this.#l=await Eo.start({...this.#e,told:this.#n,tell:n})}catch(n){return await this.#x(Se(n)),this.#c=void 0,!1}if(this.#o.signal.aborted)return await this.#l.stop(),!1;this.#S();let e=this.#l;for(let n of this.#r.values())this.#P(e,n.name,n.given).then(n.resolve,r=>n.reject(Se(r)));return this.#r.clear(),this.#e.leaderChanged(),await new Promise(n=>{this.#f=n,this.#i&&n()}),!this.#i||this.#o.signal.aborted?!1:(this.#i=!1,this.#l=void 0,this.#c=void 0,await e.stop(),!0)}#P(e,n,r){let o=e.call(n,r);return this.#e.isBackground?o.catch(i=>{if(this.#l===e)throw i;return this.call(n,r)}):o}async#x(e){let n={status:"stopped",reason:e.plain(),leads:!0,encryption:null};await this.#b({name:"state",value:n});for(let{reject:r}of this.#r.values())r(e);this.#r.clear()}#E(){let{reason:e}=this.#u;return e?A.from(e):new A("closed","the client has stopped")}#S(){!this.#l||this.#e.isBackground||this.#v({kind:"leader",leader:this.#t,state:this.#l.state,offset:this.#l.offset,load:this.#d})}#v(e){if(!(this.#o.signal.aborted&&e.kind!=="reply"))try{this.#e.channel?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}#T(e){if(!this.#o.signal.aborted)switch(e.kind){case"join":this.#S(),this.#A();break;case"background":!this.#e.isBackground&&!this.#a&&this.#v({kind:"join"});break;case"leader":this.#C(e);break;case"event":e.leader===this.#c&&this.#_(e);break;case"call":this.#R(e);break;case"reply":e.tab===this.#t&&this.#M(e);break}}#A(){!this.#e.isBackground||this.#c!==this.#t||(this.#i=!0,this.#f?.())}#C({leader:e,state:n,offset:r,load:o=Yi}){if(!(this.#c===e||this.#c===this.#t)){this.#c=e,this.#n.offset??=r,this.#O({upTo:r}),this.#O({event:{name:"state",value:n},offset:void 0}),this.#O({event:Zu(o),offset:void 0});for(let[i,{name:a,given:l}]of this.#r)this.#v({kind:"call",tab:this.#t,id:i,name:a,given:l});this.#e.leaderChanged()}}#_({event:e,offset:n}){this.#p.length<4096?this.#O({event:e,offset:n}):n!==void 0&&(this.#p[this.#p.length-1]={upTo:n})}#O(e){this.#p.push(e),this.#g??=Promise.resolve().then(()=>this.#I())}async#I(){for(let e=this.#p.shift();e;e=this.#p.shift())"upTo"in e?await this.#k(e.upTo):e.offset===void 0?await this.#b(e.event):e.offset>(this.#n.offset??0)&&(this.#n.offset=e.offset,await this.#b(e.event));this.#g=void 0}async#k(e){let n=this.#n.offset??e,r=await this.#e.database.restoredAt().catch(()=>0);n<r&&r<=e&&(this.#n.offset=n=r,await this.#b({name:"restored",value:{}}));let o=await this.#e.database.receivedBetween(n,e).catch(()=>[]);for(let i of o)this.#n.offset=i.offset??n,await this.#b(no(tn(i)));this.#n.offset=Math.max(this.#n.offset??0,e)}async#b(e){ju(e)&&Vi(this.#n.outcomes,e.value.number);let n=wv(e);if(n?.level!==this.#d.level){if(this.#d=n??this.#d,e.name==="state"){let r=this.#c===this.#t;this.#u={...e.value,leads:r},await this.#e.emit({name:"state",value:this.#u});return}await this.#e.emit(e)}}#R({tab:e,id:n,name:r,given:o}){!this.#l||this.#e.isBackground||this.#l.call(r,o).then(i=>this.#v({kind:"reply",tab:e,id:n,result:i}),i=>{let a=Se(i);a.code!=="closed"&&this.#v({kind:"reply",tab:e,id:n,error:a.plain()})})}#M({id:e,result:n,error:r}){let o=this.#r.get(e);this.#r.delete(e),r?o?.reject(A.from(r)):o?.resolve(n)}};function Zu(t){return{name:"load",value:t}}function wv({name:t,value:e}){return t==="load"?e:void 0}var _v={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Co=class{#e;#t;#n=new Set;#r;#o=_v;#s;#i=Promise.resolve();#a;constructor(e,n){this.#e=e,this.#t=n,this.#r=e.watch(()=>{this.#l()}),this.#l()}get state(){return this.#o}subscribe(e){return this.#n.add(e),e(this.#o),()=>{this.#n.delete(e)}}older(){return this.#c(this.#o.items[0]?.key)}async newer(){await this.#c(this.#o.items.at(-1)?.key),this.#o.has_newer||await this.latest()}latest(){return this.#c(void 0)}async jump(e){let n=typeof e=="object"&&"id"in e?{from:e.from,id:e.id}:e;return await this.#c(n),this.#o.anchor}close(){this.#r(),this.#n.clear()}#c(e){return this.#s=e,this.#l()}#l(){return this.#a??=this.#i.then(()=>(this.#a=void 0,this.#i=this.#u(),this.#i)),this.#a}async#u(){let e=this.#s;try{let n=await this.#e.read({limit:this.#t,...e!==void 0&&{around:e}});if(e!==this.#s)return;let{anchor:r,has_older:o,has_newer:i,timer:a,last_seq:l,fetching:u}=n,d=kv(n.items,this.#o.items);this.#d({items:d,...r!==void 0&&{anchor:r},has_older:o,has_newer:i,timer:a,last_seq:l,fetching:u,loading:!1,error:null})}catch(n){this.#d({...this.#o,loading:!1,error:Se(n).plain()})}}#d(e){this.#o=e;for(let n of[...this.#n])try{n(e)}catch(r){console.error("iris: a handler failed",r)}}};function Qu(t,e){return"with"in t?"with"in e&&t.with===e.with:"group"in e&&t.group===e.group}function kv(t,e){let n=new Map(e.map(r=>[r.key,r]));return t.map(r=>{let o=n.get(r.key);return o&&JSON.stringify(o)===JSON.stringify(r)?o:r})}var Sv=32,Oo=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async list(e){return(await this.#e.ask("webhooks","webhooks",{group:e})).items}async add(e,n){let r=[...crypto.getRandomValues(new Uint8Array(Sv))],o=await this.#t("ask",{command:"webhook_with_secret",fields:{command:JSON.stringify({webhook_add:{group:e,name:n}}),random:r}});return new URL(Xn("webhooks",o).url??"",new URL(this.#n,globalThis.location?.href)).href.replace(/^ws/,"http")}async remove(e,n){await this.#e.ask("webhooks","webhook_remove",{group:e,name:n})}};var Mt=class t{constructor(e,n,r,o,i){this.user=e;this.device=n;this.#e=i,this.groups=new uo((d,f,m)=>this.#s.ask(d,f,m)),this.webhooks=new Oo(this.#s,this.#o,r.url),this.presence=new fo((d,f,m)=>this.#s.ask(d,f,m),(d,f)=>this.#p(d,f));let a=r.encryption??(i.heritage.isPlain?!1:{});this.encryption=new lo((d,f,m)=>this.#s.ask(d,f,m),()=>this.#r.call("waits",{}),a!==!1),this.#i=new _o(this.#o,i,this.#t,a!==!1),this.#a=new bo(this.#s,i,()=>this.state.status==="stopped"),this.#u=o;let{locks:l}=o,u=new po(r.url,r.fetch??((d,f)=>fetch(d,f)));this.#r=new Ao({...r,isBackground:r.background===!0,fetchHistory:r.fetchHistory===!0,database:i,remote:u,encryption:a&&{...a,waitForOldClients:r.waitForOldClients===!0,invitationKey:r.invitationKey},locks:l,channel:l?new BroadcastChannel(i.heritage.tabs):void 0,openSocket:r.openSocket??(d=>new WebSocket(d)),ticker:r.ticker??new URL("./ticker.js",import.meta.url),emit:d=>this.#d(d),leaderChanged:()=>{this.#i.lookUp()}}),this.files=new yo(i.files,u,this.#o,this.#c.signal),this.#l=Hu(()=>{this.#r.call("nudge",{}).catch(()=>{})})}user;device;groups;presence;encryption;files;webhooks;notices={on:(e,n)=>this.#n.on(e,n)};devices={list:async()=>(await this.#s.ask("devices","devices",{})).items.map(Ql),rename:async(e,n)=>{await this.#s.ask("done","device_rename",{device:e,name:n})},revoke:async e=>{await this.#s.ask("done","device_revoke",{device:e})}};#e;#t=new co;#n=new wo;#r;#o=(e,n)=>this.#r.call(e,n);#s=new io(this.#o);#i;#a;#c=new AbortController;#l;#u;static async connect(e){if(e.device===void 0)return t.connectUnnamed(e);let n=Xi(e);await Zr(e.wasm);let r=await n.open(e.user,e.device,e.background!==!0);return e.encryption&&await r.endPlain(),new t(e.user,e.device,e,n,r)}static async connectUnnamed(e){let n=await Xi(e).deviceName(e.user);return t.connect({...e,device:n,token:()=>e.token(n)})}static async forget(e,n,r=indexedDB){let o=new Set([n,...await oo(r,e)]);await Promise.all([...o].map(i=>so(r,e,i))),await Au(r,e)}async replaceFormerDevices(){await new Promise(o=>{let i=({status:l,encryption:u})=>{l!=="live"&&u?.status!=="ready"||(a(),o())},a=this.on("state",i);i(this.state)});let{user:e,device:n}=this,r=o=>this.#r.call("send",o);await Bu({factory:this.#u.factory,locks:this.#u.locks,user:e,device:n,send:r})}can(e){return this.#s.has(e)}get state(){return this.#r.state}get load(){return this.#r.load}on(e,n){return this.#t.on(e,n)}onNotice(e,n){return this.#n.on(e,n)}events(){return this.#t.iterate()}async send(e){return this.#i.message(e)}async answer(e,n,r=0){return this.#i.answer(e,n,r)}async edit(e,n,r){return this.#i.change(e,{command:"edit",message:ct(n),text:Ue(r)})}async react(e,n,r){return this.#i.change(e,{command:"react",message:ct(n),emoji:[...r]})}async delete(e,n){return this.#i.change(e,{command:"delete",message:ct(n)})}async setTimer(e,n){return this.#i.change(e,{command:"timer",seconds:n})}timeline(e,{limit:n=120}={}){let r=o=>{let i=[this.onNotice("timeline_changed",a=>Qu(a,e)&&o()),this.onNotice("timeline_stale",o),this.on("state",o)];return()=>{for(let a of i)a()}};return new Co({read:o=>this.items(e,o),watch:r},n)}async items(e,n={}){return this.#s.ask("timeline","timeline",{...ao(e),...n})}async chats(){return(await this.#s.ask("chats","chats",{})).items}async*search(e,{place:n,limit:r=256}={}){yield*Xu(this.#o,e,n,r)}async outbox(){return this.#i.outbox()}resend(e){return this.#r.call("resend",{number:e})}async discard(e){await this.#r.call("discard",{number:e})}losses(){return this.#r.call("losses",{})}sendAgain(e){return this.#r.call("sendAgain",{number:e})}async discardLost(e){await this.#r.call("say",{command:"discard_lost",fields:{outbox_number:e}})}async page(e,n={}){return this.#a.page(e,n)}async*history(e,n={}){yield*this.#a.pages(e,n)}async stored(e,n=Number.MAX_SAFE_INTEGER,r=256){return(await this.#a.stored(e,n,r)).map(Wn)}async conversations(){return this.#a.conversations()}async read(e,n){await this.#s.ask("done","read",{...zn(e),seq:n})}async receipts(e,n){return this.#s.ask("receipts","receipts",{...zn(e),seq:n})}async flag(e,n){await this.#s.ask("done","flag",{...zn(e),...n})}async typing(e,n){await this.#r.call("say",{command:"typing",fields:{...zn(e),on:n}})}async blocked(){let{items:e}=await this.#s.ask("conversations","blocked",{});return e.flatMap(n=>"with"in n?n.with:[])}async block(e){await this.#s.ask("done","block",{user:e})}async unblock(e){await this.#s.ask("done","unblock",{user:e})}async settings(){return Ci(await this.#s.ask("settings","settings",{}))}async changeSettings(e){await this.#s.ask("done","settings",Gl(e))}async close(e=1e3){this.#l(),this.#c.abort();let n=await this.#r.close(e);return this.#t.end(),this.#e.close(),n}async#d(e){if(!this.#n.deliver(e))for(let n of Jl(e))await this.#t.emit(n)}async#p(e,n){return(await this.#s.events("presence",{users:e,group:n})).flatMap(o=>"presence"in o?Oi(o.presence):[])}};var To=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return(We(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return We(n=>n.getItem(this.#e+e))??void 0}set(e,n){We(r=>r.setItem(this.#e+e,n))}delete(e){We(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function We(t){try{return t(localStorage)}catch{return}}function td(t){let e=t.objectStore("preferences");ed(t.objectStore("chats"),n=>{let{draft:r,read:o,delivered:i=0,readByOthers:a=0}=n.value;r!==""&&t.objectStore("drafts").put(r,n.key),n.update({read:o,delivered:i,readByOthers:a})}),ed(t.objectStore("sessions"),({key:n})=>{let r=e.get(n);r.onsuccess=()=>{e.put({...r.result,encrypts:!1},n)}})}function ed(t,e){let n=t.openCursor();n.onsuccess=()=>{n.result&&(e(n.result),n.result.continue())}}function Me(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function $e(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var rd=["text","sender","nothing"],od="Iris",Jn="invitation key",xv="/assets/icon-192.png",nd=300,Ev=29*864e5;function Vn({hideNames:t,hideText:e}){return t?"nothing":e?"sender":"text"}function sd(t,e,n){let{mentions:r=[]}=e;return!t.muted||!t.mentions_muted&&r.includes(n)}function id({item:t,timer:e}){return t.type!=="message"||t.doubtful||t.expires_at!==void 0&&(e!==null||t.expires_at-t.sent_at<Ev)?void 0:t}async function ea(t,{place:e,message:n}){if(!e||!n)return;let{items:r,anchor:o,timer:i}=await t.items(e,{around:n,limit:1}),a=r.find(({key:l})=>l===o);return a&&{item:a,timer:i}}async function ad(t,e){for(let n of await t.getNotifications()){let r=n.data;r.user===e.user&&(await ea(e,r))?.item.type==="deleted"&&n.close()}}function Zi({user:t,conversation:e}){return`${t} ${e??"test"}`}async function Av(t,e){return(await t.getNotifications().catch(()=>[])).filter(({data:r})=>r&&Zi(r)===Zi(e))}async function cd(t,{title:e,body:n,about:r,isSilent:o},i=!1){let a=!1;if(!Cv()){let m=await Av(t,r);for(let h of m)h.close();a=m.length>0}let l=[...Y(n)],u=l.length>nd?`${l.slice(0,nd).join("")}…`:l.join(""),d=o||i&&a,f={body:u,tag:Zi(r),data:r,icon:xv,renotify:!i&&!d,...d&&{silent:d}};await t.showNotification(Y(e),f)}function Cv(){return"renotify"in(globalThis.Notification?.prototype??{})}function ld({user:t,conversation:e=""}){return`/#${new URLSearchParams({open:e,as:t}).toString()}`}async function ud({pushManager:t},e,n){let{key:r}=await j("notifications/key",{});if(r===null)return!1;let o=await t.getSubscription();if(o&&await Ov(o,e,r))return await Qi(o,r,e,n),!0;await o?.unsubscribe();let i=await t.subscribe({userVisibleOnly:!0,applicationServerKey:Me(r)});return await Qi(i,r,e,n),await Tv(i,r,e),!0}async function Ov({options:t,endpoint:e},n,r){if(new Uint8Array(t.applicationServerKey??new ArrayBuffer(0)).join()!==Me(r).join())return!1;try{return(await j("notifications/find",{user:n,endpoint:e})).found}catch(o){if(o instanceof F&&["upgrading","not_found"].includes(o.code))return!0;throw o}}async function Qi(t,e,n,r){let{endpoint:o,keys:i}=t.toJSON();await j("notifications/subscribe",{user:n,endpoint:o,keys:i,key:e,hide_names:r})}async function Tv(t,e,n){for(let{user:r,detail:o}of await Mv())r!==n&&await Qi(t,e,r,o==="nothing").catch(()=>{})}async function Mv(){let t=r=>new Promise((o,i)=>{r.onsuccess=()=>o(r.result),r.onerror=()=>i(r.error)}),e=indexedDB.open("iris-app");e.onupgradeneeded=()=>e.transaction?.abort();let n=await t(e);try{let r=n.transaction(["sessions","preferences"]),o=r.objectStore("preferences"),i=[];for(let{user:a,device:l}of await t(r.objectStore("sessions").getAll())){let u=await t(o.get(a));if(!u?.notifications)continue;let d=await t(o.get([a,Jn]));i.push({user:a,device:l,detail:Vn(u),encrypts:u.encrypts,language:u.language,invitationKey:d})}return i}finally{n.close()}}var dd=()=>document.visibilityState==="visible"&&document.hasFocus(),lt=w(dd()),fd=()=>{lt.value=dd()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,fd);document.addEventListener("visibilitychange",fd);function on(){return matchMedia("(hover: hover)").matches}var Iv=50,Rv=1e4,Zn=new Map,Ge=w(new Map),Yn=new Set,na=w(new Set),Mo=w(new Set),Io=w(new Set),It,ra=!1,ta=!1;function md(t,e=new Map,n=!0){It=t,ra=n,Ge.value=e}function ut(){return ra}function sn(t){let e=Zn.get(t);if(e)return e;let n=w(Ge.peek().get(t)??t);return Zn.set(t,n),Ro(t),n}function Ro(t){It===void 0||Yn.has(t)||(Yn.add(t),setTimeout(()=>{vd()}))}function pd(){for(let t of Zn.keys())Ro(t)}async function hd(t){let{name:e}=await j("account/name",{user:It,name:t});sn(It??"").value=e}function No(t){return Mo.value.has(t)}function oa(t){return sn(t),Io.value.has(t)}function x(t){return sn(t).value}function gd(t){return!ra||na.value.has(t)}async function yd(t){let e=await j("users/search",{user:It,text:t});return ia(e),e.users.map(({user:n})=>n)}async function sa(t){let e=[],n;for(;n!==null&&e.length<t;){let r=await j("users/list",{user:It,after:n});ia(r),e.push(...r.users.map(({user:o})=>o)),n=r.next}return e}async function vd(){if(!ta){ta=!0;try{for(;Yn.size>0;){let t=[...Yn].slice(0,Iv),e=await j("users/profiles",{user:It,users:t});ia(e),na.value=new Set([...na.value,...t.filter(n=>!e.users.some(r=>r.user===n))]);for(let n of t)Yn.delete(n)}}catch{setTimeout(()=>{vd()},Rv)}finally{ta=!1}}}function ia({users:t}){let e=t.filter(({user:i,bot:a})=>a&&!Io.peek().has(i)).map(({user:i})=>i);e.length>0&&(Io.value=new Set([...Io.peek(),...e]));for(let{user:i,name:a}of t)Zn.has(i)||Zn.set(i,w(a)),sn(i).value=a;let n=t.filter(({user:i,name:a})=>Ge.peek().get(i)!==a);n.length>0&&(Ge.value=new Map([...Ge.peek(),...n.map(({user:i,name:a})=>[i,a])]));let r=t.filter(i=>i.suspended!==Mo.peek().has(i.user));if(r.length===0)return;let o=[...Mo.peek()].filter(i=>!r.some(a=>a.user===i));Mo.value=new Set([...o,...r.filter(i=>i.suspended).map(({user:i})=>i)])}function an(t,e,n){let r={who:x(e),by:e===n?"me":"other"},o=i=>({...r,whom:x(i),to:i===n?"me":"other"});switch(t.change){case"created":return c("change-created",{...r,title:Y(t.name)});case"invited":return c("change-invited",o(t.user));case"added":return c("change-added",o(t.user));case"joined":return c("change-joined",r);case"removed":return c("change-removed",o(t.user));case"left":return t.owner===void 0?c("change-left",r):c("change-left-with-successor",o(t.owner));case"renamed":return c("change-renamed",{...r,title:Y(t.name)});case"described":return c(t.description===""?"change-description-removed":"change-described",r);case"role":return c("change-role",{...o(t.user),role:c("group-role",{role:t.role})});case"policy":return c("change-policy",r);default:return c("change-other",r)}}function aa({type:t,width:e,height:n,duration_ms:r}){return t.startsWith("image/")&&e&&n?"picture":t.startsWith("audio/")&&r?"voice":"file"}function ca(t){let e=aa(t);return e==="file"?t.name:c(`files-kind-${e}`)}function la({file:t,pieces:e},n){let r=e.map(({text:o,mention:i,block:a})=>i!==void 0?`@${n(i)}`:a?` ${o} `:o);return[t&&ca(t),r.join("").trim()].filter(Boolean).join(" · ")}var Nv=[["week",604800],["day",86400],["hour",3600],["minute",60]];function Lo(t,{seq:e=0,sending:n}){return n||(e<=t.readByOthers.value?"read":e<=t.delivered.value?"delivered":"sent")}function dt({type:t}){return["change","timer","removed","lost","notice","webhook_added","webhook_removed"].includes(t)}function ce(t,e){switch(t.type){case"message":return _d(t);case"deleted":return t.by===e?c("message-deleted-by-you"):t.by===t.from?c("message-deleted"):c("message-deleted-by",{name:x(t.by)});case"removed":return c("message-removed");case"lost":return c("message-lost");case"unreadable":return t.unreadable==="no_key"&&t.from===e?c("message-own-no-key"):c(`unreadable-${t.unreadable}`);case"change":return an(t,t.from,e);case"timer":return Dv(t.seconds,t.from,e);case"notice":return ua(t);case"webhook_added":case"webhook_removed":return Lv(t.type==="webhook_added",Y(t.webhook),t.from,e);case"custom":return c("message-other-kind",{kind:t.kind})}}function bd(t){return la(t,x)}function wd(t){return t.state==="shown"?_d(t):c(`quote-${t.state}`)}function _d(t){let e=la(t,x);return t.doubtful?c("message-unverified",{text:e}):e}function Qn(t){let[e,n]=Nv.find(([,r])=>t%r===0)??["second",1];return new Intl.NumberFormat(me(),{style:"unit",unit:e,unitDisplay:"long"}).format(t/n)}function ua({webhook:t,text:e}){return c("webhook-line",{webhook:Y(t),text:e})}function Lv(t,e,n,r){if(n===r)return t?c("webhook-added-line-by-you",{webhook:e}):c("webhook-removed-line-by-you",{webhook:e});if(n==="+webhook")return c("webhook-removed-line-by-administrator",{webhook:e});let o=x(n);return t?c("webhook-added-line",{name:o,webhook:e}):c("webhook-removed-line",{name:o,webhook:e})}function Dv(t,e,n){let r=x(e);if(t===null)return e===n?c("timer-off-by-you"):c("timer-off-by",{name:r});let o=Qn(t);return e===n?c("timer-set-by-you",{duration:o}):c("timer-set-by",{name:r,duration:o})}var ma=w(!1),Do=w(!1),da,fa=Promise.resolve();function qe(){return typeof Notification<"u"&&"serviceWorker"in navigator&&!ma.value?Notification.permission:"unsupported"}function cn(){return typeof Notification>"u"&&navigator.standalone===!1}async function kd(){return qe()==="default"&&await Notification.requestPermission(),qe()}function er(){return da??=navigator.serviceWorker.register("/service-worker.js").then(()=>navigator.serviceWorker.ready,t=>{throw ma.value=!(t instanceof TypeError),da=void 0,t}),da}function Sd(t,{chat:e,entry:n,title:r,text:o}){let i=t.preferences.value,a=t.open.value===e&&lt.value;if(!i.notifications||!t.state.value.leads||a||qe()!=="granted")return;let l=Vn(i),u="change"in n||"webhook"in n?void 0:n,d="webhook"in n&&n.expires_at!==void 0,f={user:t.user,conversation:n.conversation,...u&&{place:e.with,message:{from:u.from,id:u.id}}},m=c("notify-count",{count:Math.max(e.unread,1)}),h=lt.value;pa(async()=>{let p=await ea(t.iris,f).catch(()=>{});if(p?.item.type==="deleted")return;let v=p&&id(p),S=u?v&&bd(v):!d&&o,_={title:l==="nothing"?od:r,body:l==="text"&&S||m,about:f};await cd(await er(),_,h).catch(()=>ma.value=!0)})}function Pd(t){t.onNotice("deleted",()=>{qe()==="granted"&&pa(async()=>ad(await er(),t))})}async function tr(t,e){if(qe()!=="granted")return;await pa(async()=>{let r=await navigator.serviceWorker.getRegistration();for(let o of await r?.getNotifications()??[]){let i=o.data;i.user===t&&(!e||i.conversation===e.conversation)&&o.close()}})}function pa(t){return fa=fa.then(t).catch(()=>{}),fa}var Ed="iris-app",jv=3,ha="display names",Bv=["chats","drafts","preferences","warnings"],nr=class extends Error{},Rt=class extends Error{},Bo=class t{#e;#t=typeof BroadcastChannel>"u"?void 0:new BroadcastChannel(Ed);constructor(e){this.#e=e}static async open(e){try{return new t(await xd(e))}catch(n){throw n instanceof DOMException&&n.name==="VersionError"?new Rt(n.message):new nr("IndexedDB cannot be opened",{cause:n})}}listen(e){this.#t?.addEventListener("message",({data:n})=>e(n))}async session(e){return Je((await this.#o("sessions")).get(e))}async users(){return(await Je((await this.#o("sessions")).getAllKeys())).map(String)}async signIn(e,n,r){let o=await this.session(e),i={user:e,token:n,device:r??o?.device??ft()};return await this.keep(i),this.#r({kind:"signedIn",user:e,device:i.device}),i}async signInToAccount(e,n){let r={user:e,token:"",device:n,isAccount:!0};return await this.keep(r),this.#r({kind:"signedIn",user:e,device:n}),r}async keep(e){await this.#s("sessions",n=>n.put(e))}async signOut({user:e,device:n}){tr(e),new To(e).clear(),await this.#s("sessions",r=>r.delete(e)),this.#r({kind:"signedOut",user:e}),await this.#s("chats",r=>r.delete(jo(e))),await this.#s("drafts",r=>r.delete(jo(e))),await this.#s("preferences",r=>r.delete(e)),await this.#s("preferences",r=>r.delete([e,ha])),await this.#s("warnings",r=>r.delete(e)),await Mt.forget(e,n)}marks(e){return this.#n("chats",e)}async mark(e,n,r){await this.#s("chats",o=>{let i=o.get([e,n]);i.onsuccess=()=>{let a=i.result,l=d=>Math.max(r[d]??0,a?.[d]??0),u={read:l("read"),delivered:l("delivered"),readByOthers:l("readByOthers"),mentionedAt:l("mentionedAt")};o.put(u,[e,n])}})}async forgetMarks(e){await this.#s("chats",n=>n.delete(IDBKeyRange.bound([e],[e,[]])))}drafts(e){return this.#n("drafts",e)}shareDraft(e,n,r){this.#r({kind:"draft",user:e,chat:n,text:r})}async keepDraft(e,n,r){await this.#s("drafts",o=>{r===""?o.delete([e,n]):o.put(r,[e,n]),o.transaction.commit()})}async preferences(e){return{notifications:!1,sendWithEnter:!0,...await Je((await this.#o("preferences")).get(e))}}async prefer(e,n){this.#r({kind:"preferences",user:e,preferences:n}),await this.#s("preferences",r=>r.put(n,e))}async chooseEncryption(e,n){await this.#s("preferences",r=>r.put(n,e)),this.#r({kind:"encryption",user:e})}async invitationKey(e){return Je((await this.#o("preferences")).get([e,Jn]))}async keepInvitationKey(e,n){await this.#s("preferences",r=>r.put(n,[e,Jn]))}async dropInvitationKey(e){await this.#s("preferences",n=>n.delete([e,Jn]))}async names(e){return await Je((await this.#o("preferences")).get([e,ha]))??new Map}async keepNames(e,n){await this.#s("preferences",r=>r.put(n,[e,ha]))}async warnings(e){return await Je((await this.#o("warnings")).get(e))??[]}async keepWarnings(e,n){await this.#s("warnings",r=>r.put(n,e))}async#n(e,n){let r=await this.#o(e),[o,i]=await Promise.all([Je(r.getAllKeys(jo(n))),Je(r.getAll(jo(n)))]);return new Map(i.map((a,l)=>[String(o[l][1]),a]))}#r(e){try{this.#t?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}async#o(e){return(await this.#i(e,"readonly")).objectStore(e)}async#s(e,n){let r=await this.#i(e,"readwrite");return new Promise((o,i)=>{r.oncomplete=()=>o(),r.onabort=()=>i(r.error),n(r.objectStore(e))})}async#i(e,n){try{return this.#e.transaction(e,n)}catch{return this.#e=await xd(),this.#e.transaction(e,n)}}};async function xd(t){let e=indexedDB.open(Ed,jv);e.onblocked=()=>t?.(),e.onupgradeneeded=({oldVersion:r})=>{let o=e.result;o.objectStoreNames.contains("sessions")||o.createObjectStore("sessions",{keyPath:"user"});for(let i of Bv)o.objectStoreNames.contains(i)||o.createObjectStore(i);r===1&&td(e.transaction)};let n=await Je(e);return n.onversionchange=()=>n.close(),n}function jo(t){return IDBKeyRange.bound([t],[t,[]])}function ft(){let t=crypto.getRandomValues(new Uint8Array(8));return`web-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}function Je(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(t.error)})}var ga="#link=",Fv=/[\s>\u00ad\u200b]/g,Uv=/&(?:amp;)?key=/,Kv=/^[0-9A-TV-Z]{51}[0G]$/i;function ya(){return Id().startsWith(ga)}function Ad(){return ya()&&history.replaceState({link:Id().slice(ga.length)},"",location.pathname+location.search),ba()?.split("&")[0]}function Cd(t){let e=t.indexOf(ga);return e>=0&&(location.hash=t.slice(e).trim()),e>=0}function va(){history.replaceState(null,"")}function Od(){return ba()?.includes("&")===!0&&Md()===void 0}async function Td(t,e){let n=await j("link",{link:e}),r=Md();return r!==void 0&&await t.keepInvitationKey(n.user,r),n}function Md(){let t=ba()?.split(Uv)[1]?.replace(/[^0-9A-Z]/gi,"");return t!==void 0&&Kv.test(t)?t:void 0}function ba(){let{link:t}=history.state??{};return typeof t=="string"?t:void 0}function Id(){let t=location.hash.replaceAll("+","%2B").replaceAll("&","%26");return(new URLSearchParams(`fragment=${t}`).get("fragment")??"").replace(Fv,"")}var Wv=/^[A-Za-z0-9._@+-]{1,64}$/,$v=c("names-names-1-64-letters");function ln(t){return typeof t=="string"&&Wv.test(t)}var qv=/[\p{Cf}\p{Cc}\p{Z}]/gu;function Nt(t){return t.normalize("NFKC").toLowerCase()}function pe(t){return t.normalize("NFKD").replace(new RegExp("\\p{M}","gu"),"").toLowerCase()}function wa(t,e){let n=t.normalize("NFKC").replace(qv,"");if(n==="")return{is:"nothing"};if(e.includes(n))return{is:"known",user:n};let r=e.filter(i=>Nt(i)===Nt(n)),[o]=r;if(r.length>1)return{is:"ambiguous",users:r};if(o!==void 0)return{is:"known",user:o};if(n.startsWith("@")&&n.length>1){let i=wa(n.slice(1),e);if(i.is!=="unknown")return i}return ln(n)?{is:"unknown",user:n}:{is:"invalid"}}function Fo(t){switch(t.is){case"ambiguous":return c("names-there-more-than-one",{users:t.users.join(", ")});case"searching":return c("names-searching");case"nobody":return c("nobody-here-has-such");case"unknown":return c("names-do-not-know-anybody",{user:t.user});default:return $v}}var ka="iris.user",_a="iris.ended";async function Rd(t){let e=Xv();if(e){let{subject:o,device:i}=Sa(e.token),a=o??e.user;Ie(a);let l=await t.session(a);if(l?.isAccount)return{session:l};let u=await t.signIn(a,e.token,i);return e.key?{session:u,recovery:{key:e.key,isFirstSignIn:!l}}:{session:u}}let n=Hv(),r=n===null?void 0:await t.session(n);return r&&{session:r}}function Hv(){return sessionStorage.getItem(ka)}function Ie(t){sessionStorage.setItem(ka,t)}function Uo(){sessionStorage.removeItem(ka)}function Nd(t){sessionStorage.setItem(_a,t),location.reload()}function Ld(){let t=sessionStorage.getItem(_a);return sessionStorage.removeItem(_a),t}function Dd(){let t=new URLSearchParams(location.hash.slice(1));return ya()||t.has("user")&&t.has("token")}function Xv(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("user"),t.get("token")],r=t.get("recovery");return(r!==null||e&&n)&&history.replaceState(null,"",location.pathname+location.search),e&&n?{user:e,token:n,key:r}:void 0}function Sa(t){try{let e=(t.split(".")[1]??"").replaceAll("-","+").replaceAll("_","/"),{sub:n,dev:r}=JSON.parse(atob(e));return{...ln(n)?{subject:n}:{},...ln(r)?{device:r}:{}}}catch{return{}}}async function rr(t,e,n,r,o={}){let i=await t.session(e)??await t.session(e.toLowerCase()),a=u=>j(`sign-in/${n}`,{user:e,device:u,...r}),l=await a(i?.isAccount?i.device:ft()).catch(async u=>{if(!i||!(u instanceof F)||u.code!=="device_revoked")throw u;return await t.signOut(i),a(ft())});return o.wrap=l.wrap,o.salted=l.salted,Ie(l.user),t.signInToAccount(l.user,l.device)}var Ko=class{constructor(e,n){this.session=e;this.profile=n}session;profile;ended=w("");#e;async get(){if(this.session.isAccount)return this.#t();let e=await this.profile.session(this.session.user).catch(()=>{});return e?.device===this.session.device?e.token:this.session.token}async#t(){if(this.#e&&Math.abs(Date.now()-this.#e.at)<this.#e.lifeMs/2)return this.#e.token;if(this.ended.value!=="")throw new F(this.ended.value,c("account-session-has-ended"));let{user:e,device:n}=this.session;try{let{token:r,expires_in_s:o,device:i}=await j("token",{user:e,device:n});if(i!==n)throw new F("no_session",c("account-cookie-belongs-to-another"));return this.#e={token:r,at:Date.now(),lifeMs:o*1e3},r}catch(r){throw r instanceof F&&["no_session","device_revoked"].includes(r.code)&&(this.ended.value=r.code),r}}forget(){this.#e=void 0}};var mt=w(new Set);function Ve(t){return mt.value.has(t)}function or(t,e){let n=new Set(mt.peek());n.has(t)!==e&&(e?n.add(t):n.delete(t),mt.value=n)}async function jd(t){let e=await t.blocked();for(let n of new Set([...mt.peek(),...e]))or(n,e.includes(n))}var zv=255,Bd=2,Gv={[Bd]:"waiting",250:"no_key",251:"unsupported",252:"rejected"};function Jv(t=0){let e=Gv[t];return e?c(`unreadable-${e}`):c("message-other-kind",{kind:t})}function Fd(t){return"kind"in t&&t.kind===Bd}function Wo(t){return typeof t.text!="string"?Jv("kind"in t?t.kind:void 0):t.doubtful?c("message-unverified",{text:t.text.trimStart()}):t.text.trimStart()}function Ud(t){return"change"in t?t.by:t.from}function Kd(t){return"kind"in t&&t.kind===zv}var Pa=40,Vv=200,un=w([]),$o=w(void 0),sr=0;function Ee(t){sr+=1,un.value=[...un.value,{number:sr,text:Yv(t,Vv)}].slice(-Pa)}function Wd(t){Ee(t);let e=sr;return()=>{un.value=un.value.filter(n=>n.number!==e)}}function N(t){sr+=1,$o.value={number:sr,text:t}}function Yv(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var Zv=64,qo=class{#e;#t=new Set;#n=new Set;#r=!1;constructor(e){this.#e=e,e.iris.onNotice("timeline_changed",n=>this.#o([e.chatAt(n)])),e.iris.onNotice("timeline_stale",()=>this.#o(e.chats.value.values()))}add(e){for(let{chat:n,entry:r,title:o}of e)this.#t.add({chat:n,seq:r.seq,title:o});for(let n of[...this.#t].slice(0,-Pa))this.#a(n);this.#o(e.map(({chat:n})=>n))}#o(e){for(let n of e)this.#n.add(n);this.#r||this.#s()}async#s(){this.#r=!0;try{for(;this.#n.size>0;){let e=[...this.#t].filter(({chat:r})=>this.#n.has(r));this.#n.clear();let n=new Map;for(let r of new Set(e.map(o=>o.chat))){let o=await this.#e.iris.items(r.with,{limit:Zv}).catch(()=>{});n.set(r,o?.items??[])}for(let r of e)this.#i(r,n.get(r.chat)?.find(({seq:o})=>o===r.seq))}}finally{this.#r=!1}}#i(e,n){if(!this.#t.has(e))return;let r=n&&(n.type==="notice"?n.text:ce(n,this.#e.user)),o=n&&"text"in n?n.text:void 0;e.said?(!n||o!==e.said.text)&&this.#a(e):e.said={text:o,revoke:Wd(`${e.title}: ${r??c("chat-new-message")}`)}}#a(e){e.said?.revoke(),this.#t.delete(e)}};var Qv=30,eb=20,Ho=class{#e;#t=[];#n;#r;constructor(e){this.#e=e,this.#n=new qo(e)}take(e){this.#t.push(e),this.#r??=setTimeout(()=>{this.#r=void 0;let n=[];fe(()=>{for(let r of this.#t.splice(0))$d(()=>{let o="webhook"in r?this.#i(r):this.#s(r);o&&n.push(o)})}),$d(()=>this.#a(n))},Qv)}#o(e){return"change"in e?this.#e.chatIn(e.group):e.group===void 0?this.#e.chatWith(e.to??e.from):this.#e.chatIn(e.group)}forget(){this.#t.length=0}#s(e){let n=this.#e,r="change"in e,o=Ud(e),i=this.#o(e),a=i.conversation===void 0;i.conversation=e.conversation,e.group_name!==void 0&&(i.name.value=Y(e.group_name)),i.isGroup&&(a||r&&e.change!=="renamed")&&n.refresh();let l=o===n.user,u=i.isNews(e.seq);i.add(e,l),i.typing.value=new Set([...i.typing.value].filter(p=>p!==o));let d=!r&&e.mentions?.includes(n.user)===!0&&!Ve(o);d&&i.mention(e.seq),(l||d)&&n.remember(i),!l&&!i.isGroup&&!i.online.value&&i.lastSeen.value===null&&n.watchAnew();let f={muted:i.muted.value,mentions_muted:i.mentionsMuted.value};if(l||!u||Ve(o)||!sd(f,e,n.user))return;let m=i.isGroup?`${i.name.value}, ${x(o)}`:x(o),h=r?an(e,o,n.user):Wo(e);return{chat:i,entry:e,title:m,text:h}}#i(e){let n=this.#e,r=n.chatIn(e.group);r.conversation===void 0&&n.refresh(),r.conversation=e.conversation,e.group_name!==void 0&&(r.name.value=Y(e.group_name));let o=r.isNews(e.seq);if(r.count(e.seq,"by"in e&&e.by===n.user),"by"in e&&(r.lastChange.value=e.seq),"by"in e||!o||r.muted.value)return;let i=c("webhook-author",{webhook:Y(e.webhook)});return{chat:r,entry:e,title:`${r.name.value}, ${i}`,text:e.text}}#a(e){let n=this.#e;e.length<=eb?this.#n.add(e):Ee(c("chat-new-messages",{count:e.length})),e.length>0&&(Do.value=!0);let r=new Map(e.map(o=>[o.chat,o]));for(let o of r.values())Sd(n,o)}};function $d(t){try{t()}catch(e){console.error("iris: a message was not dealt with",e)}}var qd=160,Hd={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Xo=class{state=w(Hd);move=w(void 0);#e;#t;get items(){return this.state.value.items}get followsEnd(){return this.#t===void 0}open(e,n,r){this.#e=e.timeline(n,{limit:qd}),this.#e.subscribe(o=>{this.state.value=o}),this.go(r>0?{to:"unread",seq:r}:{to:"end"})}close(){this.#e?.close(),this.#e=void 0,this.state.value=Hd,this.move.value=void 0}go(e){let n=this.#e;if(!n)return;let r={...e,isRead:!1};this.move.value=r,e.to==="end"?this.#t=void 0:this.#t=e.to==="item"?e.item:{seq:e.seq},(this.#t===void 0?n.latest():n.jump(this.#t)).then(()=>{this.move.value===r&&(this.move.value={...r,isRead:!0})})}arrived(){this.move.value=void 0}holdAt(e){e===void 0||e===this.#t||(this.#t=e,this.#e?.jump(e))}isFarFromMiddle(e){let n=this.items.findIndex(o=>o.key===e),r=this.items.findIndex(o=>o.key===this.#t);return n>=0&&r>=0&&Math.abs(n-r)>qd/4}followEnd(){this.followsEnd||(this.#t=void 0,this.#e?.latest())}firstUnread(e,n){let{items:r,has_older:o}=this.state.value;if(!(e===0||o&&(r[0]?.seq??0)>e))return r.find(i=>(i.seq??0)>=e&&i.from!==n)}find(e){return this.items.find(({key:n,from:r,id:o})=>typeof e=="string"?n===e:r===e.from&&o===e.id)}};var dn=t=>`u:${t}`,xa=t=>`g:${t}`,ir=class{constructor(e,n){this.user=e;this.group=n;this.name=e===void 0?w(c("chat-unnamed-group")):sn(e)}user;group;timeline=new Xo;last=w(void 0);newest=w(void 0);lastSeq=w(0);read=w(0);unreadTold=w(void 0);draft=w("");replyTo=w(void 0);edit=w(void 0);mentionedAt=w(0);unfetched=w(0);waiting=w([]);lost=w([]);broughtBack=w([]);name;muted=w(!1);mentionsMuted=w(!1);pinned=w(!1);archived=w(!1);blocked=q(()=>this.user!==void 0&&Ve(this.user));unfolded=w(new Set);standing=w("member");delivered=w(0);readByOthers=w(0);typing=w(new Set);members=w(void 0);about=w(void 0);lastChange=w(0);online=w(!1);lastSeen=w(null);encryption=w(void 0);cannotRead=w([]);keyChanges=w([]);conversation;openedAt=0;get key(){return this.user===void 0?xa(this.group??""):dn(this.user)}get target(){return this.user===void 0?{group:this.group??""}:{to:this.user}}get with(){return this.user===void 0?{group:this.group??""}:{with:this.user}}get isGroup(){return this.user===void 0}get unread(){return this.unreadTold.value??Math.max(0,this.lastSeq.value-this.read.value)}get isEncrypted(){return typeof this.encryption.value?.encrypted_from=="number"}get isMentioned(){return this.unread>0&&this.mentionedAt.value>this.read.value}get isAdmin(){let e=this.about.value?.role;return e==="owner"||e==="admin"}get isWritable(){let e=this.about.value,n=e?.role==="member"&&e.policy.includes("only_admins_write");return this.standing.value==="member"&&!this.blocked.value&&!n}folds(e){return this.isGroup&&Ve(e)&&!this.unfolded.value.has(e)}isPlain({type:e,seq:n,encrypted:r}){return e==="message"&&n!==void 0&&!r}get awaited(){return this.encryption.value?.first_keys?.map(({user:e})=>e)??[]}get shutOut(){return this.cannotRead.value.filter(e=>this.encryption.value?.without_keys.includes(e))}get activeAt(){let e=this.newest.value?.item;return e?.sending?Number.POSITIVE_INFINITY:Math.max(e?.sent_at??0,this.last.value?.sent_at??0,this.openedAt)}recall(e){this.conversation=e.conversation,e.name!==void 0&&(this.name.value=Y(e.name)),this.standing.value=e.standing,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),this.readOnServer(e.read,e.unread),this.flag(e),this.newest.value??={item:e.last,upTo:e.last?.seq??0}}dropWaiting(e){let n=this.waiting.value.filter(r=>r.number!==e);n.length<this.waiting.value.length&&(this.waiting.value=n)}beginReply(e){this.edit.value=void 0,this.replyTo.value=e}takeReply(){let e=this.replyTo.value;return this.replyTo.value=void 0,e}beginEdit(e){this.edit.value={item:e,text:e.text}}takeNewest({items:e,last_seq:n},r){let o=e.at(-1);this.newest.value={item:o,upTo:n},o?.type==="message"&&o.mentions.includes(r)&&!Ve(o.from)&&this.mention(o.seq??0)}mention(e){this.mentionedAt.value=Math.max(this.mentionedAt.value,e)}updateSubject(e,n){let r=n?.type==="message"?n:void 0,o=this.edit.value;this.replyTo.value?.key===e&&(this.replyTo.value=r),o?.item.key===e&&(this.edit.value=r&&{...o,item:r})}take(e){this.conversation=e.conversation,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),"group"in e&&(this.name.value=Y(e.name)),this.standing.value=e.standing,this.readOnServer(e.read,e.unread),this.flag(e);let{last:n,seq:r}=e;r>(this.last.value?.seq??0)&&(this.last.value={seq:r,...n})}startOver(){this.last.value=void 0,this.unreadTold.value=void 0,this.members.value=void 0,this.encryption.value=void 0,this.about.value=void 0;for(let e of[this.lastSeq,this.read,this.delivered,this.readByOthers,this.mentionedAt])e.value=0}lose(){this.online.value=!1,this.lastSeen.value=null,this.typing.value=new Set}flag({muted:e,mentions_muted:n,pinned:r,archived:o,blocked:i}){this.muted.value=e,this.mentionsMuted.value=n===!0,this.pinned.value=r,this.archived.value=o,this.user!==void 0&&or(this.user,i)}marks(e,n){let[r,o]=[this.delivered.value,this.readByOthers.value];return this.delivered.value=Math.max(r,e,n),this.readByOthers.value=Math.max(o,n),this.delivered.value>r||this.readByOthers.value>o}isNews(e){return e>Math.min(this.lastSeq.value,this.read.value)}add(e,n){"change"in e&&(e.seq>this.lastSeq.value&&(e.change==="renamed"||e.change==="created")&&(this.name.value=Y(e.name)),this.lastChange.value=e.seq),this.count(e.seq,n)}count(e,n){e>this.lastSeq.value&&(this.lastSeq.value=e,n||(this.unreadTold.value=(this.unreadTold.value??0)+1)),n&&this.readUpTo(e)}readOnServer(e,n){let r=e<this.read.value;this.read.value=Math.max(this.read.value,e),this.unreadTold.value=r?Math.min(n,Math.max(0,this.lastSeq.value-this.read.value)):n}readUpTo(e){return e<=this.read.value?!1:(this.read.value=e,this.unreadTold.value=Math.min(this.unread,Math.max(0,this.lastSeq.value-e)),!0)}};var tb=500,nb=36e5,Xd=3;function ar({name:t}){return t!=="identity_changed"&&t!=="new_device"}function zd(t,e){let n=({name:i,user:a,conversation:l,seq:u,key_event:d})=>[i,a,l,u,d].join(),r=e.seq!==void 0||e.key_event!==void 0,o=i=>n(i)===n(e)&&(r||e.at-i.at<nb);return ar(e)&&t.some(o)?t:[...t,e].slice(-tb)}function pt({name:t,user:e},n){let r=e===n,o=x(e),i=r?"me":"other";switch(t){case"identity_changed":return r?c("warnings-keys-changed-happens-when"):c("warnings-keys-changed-happens-after",{name:o});case"new_device":return c("warnings-has-added-device",{name:o});case"device_list_forked":return c("warnings-server-gives-conflicting-information",{person:i,name:o});case"device_list_cut":return c("warnings-server-gives-outdated-information",{person:i,name:o});case"invalid_key_event":return c("warnings-iris-blocked-attempt-in",{person:i,name:o});case"forged_message":return c("warnings-message-in-name-forged",{person:i,name:o});case"plain_text":return c("warnings-message-in-name-came",{person:i,name:o});case"transcript_mismatch":return r?c("warnings-devices-were-not-shown"):c("warnings-were-not-shown-same",{name:o});case"not_admitted":return c("warnings-server-listed-as-member",{person:i,name:o})}}function fn(t){return c("warnings-cannot-read-encrypted-messages",{names:cr(t)})}function zo(t){return c("warnings-not-signed-in-yet",{names:cr(t),count:t.length})}function Go(t){return c("warnings-not-set-up-for",{names:cr(t),count:t.length})}function cr(t){let e=t.length>Xd+1?t.slice(0,Xd):t,n=e.map(x);return e.length<t.length&&n.push(c("warnings-others",{count:t.length-e.length})),new Intl.ListFormat(be()==="en"?"en-GB":be()).format(n)}var rb=1e4,Jo=class{status=w(void 0);devices=w(void 0);waits=w(new Map);warnings=w([]);changed=w(0);postponed=w([]);isReady=q(()=>this.status.value?.status==="ready");hasRecoveryKey=q(()=>{let e=this.status.value;return e!==void 0&&"has_recovery_key"in e&&e.has_recovery_key});asking=q(()=>this.devices.value?.filter(({state:e,current:n})=>e==="asks_for_approval"&&!n)??[]);#e;#t;#n=0;#r;constructor(e,n){this.#e=e,this.#t=n;let{iris:r}=e,o=()=>{this.changed.value+=1};this.#r=e.profile.warnings(e.user).then(i=>{this.warnings.value=i},console.error),r.on("approval_requested",()=>{this.readDevices()}),r.on("devices_changed",()=>{this.readDevices()}),r.on("contact_changed",({user:i,added:a,trust:l})=>(o(),l==="compared"&&a.length>0?this.#c({name:"new_device",user:i}):void 0)),r.on("identity_changed",o),r.onNotice("keys_changed",i=>{let a="with"in i?e.chatWith(i.with):e.chatIn(i.group);a.keyChanges.value=i.changes}),r.on("alarm",({reason:i,...a})=>(o(),this.#c(a))),r.onNotice("cannot_read",i=>{let a="with"in i?e.chatWith(i.with):e.chatIn(i.group);a.cannotRead.value=i.users,o()}),r.on("encrypted",({seq:i,...a})=>{let{encryption:l}="with"in a?e.chatWith(a.with):e.chatIn(a.group);l.value&&(l.value={...l.value,encrypted_from:i}),o()}),r.on("members_confirmed",o),r.on("member",o),r.on("send_waits",i=>{this.waits.value=new Map(this.waits.value).set(i.outbox_number,i),o()});for(let i of["sent","error"])r.on(i,({number:a})=>this.#i(a))}get isOn(){return this.#e.iris.encryption.isOn}get isServerOld(){return this.#e.state.value.reason?.code==="unknown_opcode"}take({encryption:e,status:n},r){let o=this.status.value?.status;return e?(this.status.value=e,n==="live"&&(r.status!=="live"||this.devices.value===void 0)&&this.readDevices(),o===void 0&&this.#s(),e.status==="waiting_for_approval"&&this.#a(),e.status==="ready"&&(o==="waiting_for_approval"||o==="removed")):!1}async leave(){let{iris:e,state:n,session:r}=this.#e;if(!r.isAccount&&Sa(r.token).device===void 0||n.value.status!=="live"&&n.value.status!=="syncing")return;let o=new Promise(i=>setTimeout(i,rb));await Promise.race([this.revoke(e.device).catch(()=>{}),o])}revoke(e){let{iris:n}=this.#e;return this.isOn?n.encryption.remove(e):n.devices.revoke(e)}async readDevices(){let e=++this.#n,n=await(this.isOn?this.#e.iris.encryption.devices():this.#o()).catch(()=>{});n&&e===this.#n&&(this.devices.value=n)}async readConversation(e){this.isOn&&(e.encryption.value=await this.#e.iris.encryption.conversation(e.with).catch(()=>e.encryption.value))}offersPlainText(e){let n=e.encryption.value;return n?.encrypted_from===null&&(n.allows_plain||this.isServerOld||e.shutOut.length>0)}async accept(e){await this.change(()=>this.#e.iris.encryption.accept(e))}async change(e,n=""){await this.#e.run(e,n),this.changed.value+=1}async#o(){return(await this.#e.iris.devices.list()).map(n=>({device:n.device,state:"without_keys",current:n.current,session:n}))}async#s(){let e=await this.#e.iris.encryption.waits().catch(()=>[]);this.waits.value=new Map([...e.map(n=>[n.outbox_number,n]),...this.waits.value])}#i(e){this.waits.value.has(e)&&(this.waits.value=new Map([...this.waits.value].filter(([n])=>n!==e)))}#a(){let e=this.#t;this.#t=void 0,e!==void 0&&this.#e.iris.encryption.recover(e).catch(()=>{})}async#c(e){let n=this.#e;await this.#r;let r={...e,at:Date.now()},o=zd(this.warnings.value,r);if(o===this.warnings.value)return;this.warnings.value=o;let i=n.open.value?.key===dn(r.user);(ar(r)&&!i?N:Ee)(pt(r,n.user)),n.state.value.leads&&await n.profile.keepWarnings(n.user,o)}};function Lt({device:t,session:e}){return Y(e?.label??t)}function Ea({open:t,tool:e,panel:n,dialog:r}){return[["chat",t.value?.key??"none"],["tool",e.value],["panel",n.value],["dialog",r.value]].filter(([,i])=>i!=="none").map(i=>i.join(" "))}function Aa(t,e){let n=o=>e.find(i=>i.startsWith(`${o} `))?.slice(o.length+1),r=n("chat");t.openChat(r===void 0?void 0:t.chatOf(r)),fe(()=>{t.tool.value=n("tool")??"none",t.panel.value=n("panel")??"none",t.dialog.value=n("dialog")??"none"})}function Vo(t,{filter:e,archived:n}){let r=pe(e.trim()),o=[...t].filter(a=>r?pe(a.name.value).includes(r):a.archived.value===n&&ob(a)),i=a=>Number(a.pinned.value);return o.sort((a,l)=>i(l)-i(a)||l.activeAt-a.activeAt)}function ob(t){let e=t.waiting.value.length>0||t.lost.value.length>0||t.draft.value!==""||t.newest.value?.item!==void 0;return t.lastSeq.value>0||t.standing.value==="invited"||t.openedAt>0||e}var sb="+webhook";function lr(t){let e=new Set;for(let n of t){n.user!==void 0&&ib(n,n.user)&&e.add(n.user);for(let{user:o}of n.members.value??[])e.add(o);let r=n.newest.value?.item?.from??n.last.value?.from;r!==void 0&&r!==sb&&n.isGroup&&e.add(r)}return[...e].sort((n,r)=>n.localeCompare(r))}function ib(t,e){return Ca(t)||e===e.toLowerCase()&&t.lastSeq.value>0}function Ca(t){let{user:e,delivered:n,online:r,lastSeen:o,last:i,newest:a,timeline:l}=t;return n.value>0||r.value||o.value!==null||[i.value,a.value?.item,...l.items].some(d=>d!==void 0&&d.from===e)}function Jd(t){let e=0,n=async()=>{let o=++e,{lost:i,brought_back:a}=await t.iris.losses();o===e&&fe(()=>{for(let l of i){let u="with"in l?t.chatWith(l.with):t.chatIn(l.group);u.conversation??=l.conversation}for(let l of t.chats.value.values())l.lost.value=i.filter(u=>Gd(l,u)),l.broughtBack.value=a.filter(u=>Gd(l,u))})},r=()=>{t.run(n)};for(let o of["lost","brought_back","loss_ended"])t.iris.onNotice(o,r);r()}function Gd(t,e){return"with"in e?e.with===t.user:e.group===t.group}var ab=400,Zo=class{#e;#t;#n=new Set;#r;#o=!1;constructor(e,n){this.#e=e,this.#t=n,addEventListener("pagehide",()=>this.write()),document.addEventListener("visibilitychange",()=>document.visibilityState==="hidden"&&this.write()),ae(()=>{let r=Ge.value;r.size>0&&!this.#o&&e.keepNames(n,r).catch(Yo)})}draft(e,n){e.draft.value=n,!this.#o&&(this.#e.shareDraft(this.#t,e.key,n),this.#e.keepDraft(this.#t,e.key,n).catch(Yo))}clear(e){e.draft.value="",this.#e.shareDraft(this.#t,e.key,"")}heard(e,n){e.draft.value=n}marks(e){this.#o||(this.#n.add(e),this.#r??=setTimeout(()=>this.write(),ab))}forgetMarks(){this.#n.clear(),this.#o||this.#e.forgetMarks(this.#t).catch(Yo)}write(){clearTimeout(this.#r),this.#r=void 0;for(let{key:e,read:n,delivered:r,readByOthers:o,mentionedAt:i}of this.#n){let a={read:n.value,delivered:r.value,readByOthers:o.value,mentionedAt:i.value};this.#e.mark(this.#t,e,a).catch(Yo)}this.#n.clear()}close(){this.#o=!0,clearTimeout(this.#r),this.#n.clear()}};function Yo(t){console.error("iris: the browser did not keep something",t)}function Vd({user:t,read:e,show:n}){let r=()=>cb(history.state,t),o=d=>({user:t,layers:d}),i=r().length,a=!1,l=!1;n(r());let u=()=>{if(l=!1,a)return;let d=e();if(d.length<i){a=!0,history.go(d.length-i);return}let f=d.slice(0,i);for(f.join()!==r().join()&&history.replaceState(o(f),"");i<d.length;)i+=1,history.pushState(o(d.slice(0,i)),"")};addEventListener("popstate",()=>{i=r().length,a?(a=!1,u()):n(r())}),ae(()=>{e(),l||queueMicrotask(u),l=!0})}function cb(t,e){let n=t;return n?.user===e&&Array.isArray(n.layers)?n.layers:[]}async function Yd(t){let{iris:e}=t,n=({number:o})=>{for(let i of t.chats.value.values())i.dropWaiting(o)};e.on("stored",o=>Oa(t,o)),e.on("accepted",n),e.on("sent",o=>lb(t,o)),e.on("error",o=>ub(t,o)),e.on("discarded",n);let r=await e.outbox();fe(()=>{for(let o of r)Oa(t,o)})}function Ta(t,e){return"to"in e?t.chatWith(e.to):t.chatIn(e.group)}function Oa(t,e){let n=Ta(t,e),r=n.waiting.value.filter(({number:o})=>o!==e.number);n.waiting.value=[...r,e].sort((o,i)=>o.number-i.number),!(!e.failed||Dt(e))&&(N(c("chat-change-failed",{name:n.name.value,reason:ge(e.failed.name)})),t.discard(e.number))}function Dt(t){return t.command===void 0}function lb(t,e){let n=Ta(t,e),r=n.waiting.value.find(({number:o})=>o===e.number);fe(()=>{n.dropWaiting(e.number),n.conversation=e.conversation,!(!r||!Dt(r))&&(n.count(e.seq,!0),t.remember(n))})}function ub(t,e){let n=Ta(t,e),r=n.waiting.value.find(({number:o})=>o===e.number);r&&Oa(t,{...r,failed:e}),(!r||Dt(r))&&Ee(c("chat-send-failed",{name:n.name.value}))}var Qo=class{#e;#t=new Set;#n=new Set;constructor(e){this.#e=e}update(e){this.#t.add(e),this.#r()}#r(){for(let e of this.#t){if(this.#n.size===4)return;this.#n.has(e)||(this.#t.delete(e),this.#n.add(e),this.#o(e).catch(()=>{}).finally(()=>{this.#n.delete(e),this.#r()}))}}async#o(e){e.takeNewest(await this.#e.items(e.with,{limit:1}),this.#e.user);for(let n of[e.replyTo.value?.key,e.edit.value?.item.key]){if(n===void 0)continue;let{items:r}=await this.#e.items(e.with,{around:n,limit:1});e.updateSubject(n,r.find(o=>o.key===n))}}};var Ma,Zd;function ur(t,e){Ma={user:t,proof:e}}function Qd(t,e){let n=Ma;return Ma=void 0,Zd=e,n?.user===t?n.proof:void 0}function ef(t){Zd?.(t)}function tf(t){return`iris.converted:${t.toLowerCase()}`}function es(t){We(e=>e.setItem(tf(t),"true"))}function nf(t){return We(e=>e.getItem(tf(t)))==="true"}var rf="reauthentication_required",ht=w(void 0),Ia;async function gt(t){let e=await j("account",{user:t});return e.password&&e.password_is_derived&&es(t),e}async function yt(t,e,n={}){let r=()=>j(e,{...n,user:t});try{return await r()}catch(o){if(!(o instanceof F)||o.code!==rf)throw o;return await dr(t),r()}}function dr(t){return Ia??=db(t).finally(()=>Ia=void 0),Ia}async function Ra(t,e,n){let r=n??await gt(t);ht.value?.answer("closed");let o=await new Promise(i=>{let a=l=>{ht.value?.answer===a&&(ht.value=void 0),i(l)};ht.value={...e,user:t,account:r,answer:a}});if(o==="closed")throw new F(rf,c("reauthentication-needs-password-or-passkey"));return typeof o=="string"?void 0:o}async function db(t){let e=await gt(t),n=e.fresh_for_s>0?void 0:await Ra(t,{},e);n&&ef(n)}var Na=12,fb="0123456789ABCDEFGHJKMNPQRSTVWXYZ",of=52,La="N0PW-";function Da(t=!1){let e=crypto.getRandomValues(new Uint8Array(of)),n=Ba(Array.from(e,(r,o)=>fb[r&(o===of-1?16:31)]).join(""));return t?La+n.slice(La.length):ja(n)?Da():n}function ja(t){return t.startsWith(La)}function Ba(t){return t.toUpperCase().replace(/[\s\p{Dash}\p{Cf}]/gu,"").replace(/[IL]/g,"1").replaceAll("O","0").replace(/.{4}(?=.)/g,"$&-")}async function ts(t,e,n){let r=crypto.getRandomValues(new Uint8Array(Na)),o=await crypto.subtle.encrypt(af(t,r),await cf(e),new TextEncoder().encode(n.join(" ")));return $e(Uint8Array.of(...r,...new Uint8Array(o)))}async function sf(t,e,n){let r=Me(n),o=await cf(e),i=await crypto.subtle.decrypt(af(t,r.slice(0,Na)),o,r.slice(Na)).catch(()=>{});return i?new TextDecoder().decode(i).split(" "):[]}function af(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(`iris recovery wrap ${t}`)}}function cf(t){return crypto.subtle.importKey("raw",Me(t),"AES-GCM",!1,["encrypt","decrypt"])}var lf=30*6e4,ns=class{account=w(void 0);state=q(()=>{let e=this.account.value?.recovery;return e?{...e,refuses_password:e.refuses_password||this.#e.preferences.value.refusesPasswordWrap===!0}:void 0});isOutdated=w(!1);isKeyLost=q(()=>{let e=this.state.value;return e?.wrapped.length===0&&(e.written===!1||e.written===null&&this.#e.preferences.value.hasUnwrittenKey===!0)});#e;#t=new Map;#n=[];#r;#o=0;#s;constructor(e){this.#e=e}get key(){return this.#l(),this.#r}get proved(){this.#l();let e=({credential:n,wrappingKey:r})=>r!==void 0&&this.takesWrap(n);return[...this.#t.values()].filter(e).map(({credential:n})=>n)}takesWrap(e){let{value:n}=this.account,{value:r}=this.state;if(!n||!r)return!1;if(e!=="")return n.passkeys.includes(e);let{refuses_password:o,allows_password:i,wrapped:a}=r;return n.password&&!o&&(i||a.includes(""))}async refresh(e=!1){let n=await gt(this.#e.user);!e&&n.recovery?.version!==this.state.value?.version&&this.#t.clear(),await this.#i(n)}async take(e){this.#l(),this.#c();let{user:n}=this.#e,r=e.wrap&&e.wrappingKey?await sf(n,e.wrappingKey,e.wrap):[];r.length>0&&(this.#n=r,this.isOutdated.value=!await this.tryKeys(),e.credential===""&&this.#r!==void 0&&r.includes(this.#r)&&await this.rememberRefusal(!1)),await this.refresh(),this.#t.set(e.credential,e)}async tryKeys(){for(let e of new Set([...this.key===void 0?[]:[this.key],...this.#n]))try{return await this.use(e),!0}catch(n){if(!["wrong_recovery_key","no_recovery_key"].includes(je(n)))throw n}return this.#r=void 0,!1}async use(e){this.#e.keys.isOn&&await this.#e.iris.encryption.recover(e),this.#o<=Date.now()&&this.#c(),e!==this.#r&&ja(e)&&await this.rememberRefusal(!0),this.#r=e}async rememberRefusal(e){e!==(this.#e.preferences.value.refusesPasswordWrap??!1)&&await this.#e.prefer({refusesPasswordWrap:e})}async wrapKey(){let{key:e}=this,n=this.proved.filter(r=>this.isOutdated.value||!this.state.value?.wrapped.includes(r));e===void 0||n.length===0||(await this.store({wraps:await this.#a(n,[e])}),this.isOutdated.value=!1)}async install({isShown:e=!1,endsPassword:n=!1}={}){let r=this.key;n&&await this.rememberRefusal(!0);let o=Da(this.state.value?.refuses_password),i=this.proved,a=r??this.#n[0];if(i.length>0){let m=await this.#a(i,a===void 0?[o]:[o,a]);await this.store(r===void 0?{wraps:m,written:!1}:{wraps:m})}let l=await this.#e.iris.encryption.installRecoveryKey(o,r);this.#n=[],this.#r=this.state.value?l:void 0,this.isOutdated.value=!1;let d=[...a===void 0&&l===o?[]:await this.#a(i,[l]),...this.removals(i)];if(d.length===0&&this.state.value?.written===e)return l;let f=n&&this.state.value?.allows_password?{refuses_password:!0}:{};return await this.store({wraps:d,written:e,...f}).catch(m=>console.error("iris: the wraps were not tidied",m)),l}async reset(){await this.#e.iris.encryption.resetIdentity(),this.#r=void 0,this.#n=[]}removals(e=[]){return(this.state.value?.wrapped.filter(r=>!e.includes(r))??[]).map(r=>({credential:r,wrap:null}))}async store(e){let{value:n}=this.account;if(!n?.recovery||!(this.#e.session.isAccount||n.password))return;let r={user:this.#e.user,version:n.recovery.version,...e},{recovery:o}=await j("account/recovery",r);await this.#i({...n,recovery:o})}async#i(e){this.account.value=e,e.recovery?.refuses_password&&await this.rememberRefusal(!0);let n=e.recovery?.written??null,{hasUnwrittenKey:r=!1}=this.#e.preferences.value;n!==null&&n===r&&await this.#e.prefer({hasUnwrittenKey:!n})}async#a(e,n){let r=[];for(let o of e){let i=this.#t.get(o)?.wrappingKey;i!==void 0&&r.push({credential:o,wrap:await ts(this.#e.user,i,n)})}return r}#c(){this.#o=Date.now()+lf,clearTimeout(this.#s),this.#s=setTimeout(()=>this.#u(),lf)}#l(){Date.now()>=this.#o&&this.#u()}#u(){this.#t.clear(),this.#n=[],this.#r=void 0}};var mb=[-7,-8,-257],pb={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function He(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function rs(t,e,{link:n,existing:r=[]}){let[o,{user_handle:i}]=await Promise.all([ff(),j("passkey-handle",{user:t,link:n})]),a={challenge:o,rp:{name:"Iris"},user:{id:Me(i),name:t,displayName:e},pubKeyCredParams:mb.map(m=>({type:"public-key",alg:m})),excludeCredentials:r.map(mf),authenticatorSelection:{residentKey:"required",requireResidentKey:!0,userVerification:"required"},extensions:{prf:{}}},{id:l,response:u,prf:d}=await df(navigator.credentials.create({publicKey:a})),f={id:l,client_data:$e(u.clientDataJSON),attestation_object:$e(u.attestationObject)};return{id:l,passkey:f,hasPrf:d?.enabled===!0}}async function os({id:t,hasPrf:e}){return e?fr([t]).then(({proof:n})=>n,()=>{}):{credential:t,wrappingKey:void 0}}async function fr(t=[]){let e={challenge:await ff(),allowCredentials:t.map(mf),userVerification:"required",extensions:pb},{id:n,response:r,prf:o}=await df(navigator.credentials.get({publicKey:e})),i={id:n,client_data:$e(r.clientDataJSON),authenticator_data:$e(r.authenticatorData),signature:$e(r.signature)},a=new Uint8Array(o?.results?.first??new ArrayBuffer(0)),l={credential:n,wrappingKey:a.length===32?$e(a):void 0};return{handle:$e(r.userHandle),passkey:i,proof:l}}async function uf(t,e){let n=new TextDecoder().decode(Me(t));return ln(n)?n:(await j("passkey-user",{user_handle:t,passkey:e})).user}async function df(t){let e=await t.catch(()=>null);if(!e)throw new F("no_passkey",c("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:hb(e)}}function hb(t){try{return t.getClientExtensionResults().prf}catch{return}}async function ff(){return Me((await j("passkey-challenge",{})).challenge)}function mf(t){return{type:"public-key",id:Me(t)}}var Fa;function ss(){return Fa??=j("organisation",{}).finally(()=>{Fa=void 0}),Fa}function is(t,e){let n=new Worker(t,{type:"module"});return new Promise((r,o)=>{n.onmessage=({data:i})=>r(i),n.onerror=i=>{i.preventDefault(),o(new F("no_derivation",c("password-browser-could-not-check")))},n.postMessage(e)}).finally(()=>n.terminate())}var gb=12,yb=256,vb=1e10;async function as(t,e){let n=t.normalize("NFKC"),{length:r}=[...n];if(r<gb||r>yb)return c("password-rules-password-12-256-characters");let{name:o}=await ss(),i=[...e,o??"",location.hostname,"Iris"].flatMap(bb),a={password:n,words:i};return await is(new URL("strength.js",import.meta.url),a)<vb?c("password-rules-password-too-easy-guess"):void 0}function bb(t){let e=t.normalize("NFKC").split(/[^\p{L}\p{N}]+/u);return[t,e.join(""),...e].filter(n=>n!=="")}async function cs(t,e,n){let r=await as(n,[t,e]);if(r!==void 0)throw new F("weak_password",r);let{name_salt:o}=await j("password-salt",{user:t}),i=await hf({user:t,typed:n,nameSalt:o,isUnsaltedWanted:o===void 0});return pf(i,o)}async function ls(t,e,n,r){let{salt:o,name_salt:i}=await j("password-salt",{user:t}),a=await hf({user:t,typed:e,nameSalt:i,isUnsaltedWanted:!0,oldSalt:n&&!nf(t)?o:void 0}),{oldHashProofs:l}=a,u=h=>(es(t),h),d={sign_in_secret:a.unsalted?.signInSecret,salted_secret:a.salted?.signInSecret,old_hash_proof:l?.client},{wrap:f,salted:m}=await r(d).then(u,h=>{if(!(h instanceof F)||h.code!=="old_password")throw h;if(!l||h.fields.old_hash_proof!==l.server)throw new F("wrong_password",c("password-user-name-or-password"));return r({password:e})});return{...pf(a,m?i:void 0),wrap:f}}function pf({salted:t,unsalted:e},n){let r=n===void 0?e:t;if(!r)throw new F("no_derivation",c("password-browser-could-not-check"));let{signInSecret:o,wrappingKey:i}=r;return{credential:"",wrappingKey:i,fields:n===void 0?{sign_in_secret:o}:{salted_secret:o,name_salt:n}}}function hf(t){return is(new URL("password.js",import.meta.url),t)}var wb=3e3,_b=30*6e4,us=class{#e;#t;pending=w("none");isOpening=q(()=>this.pending.value==="sign_in"||this.pending.value==="reset_without_history"&&this.#e.keys.isReady.value);account=q(()=>this.#t.account.value);state=q(()=>this.#t.state.value);wrapped=q(()=>this.#e.keys.hasRecoveryKey.value&&!this.#t.isOutdated.value?this.state.value?.wrapped??[]:[]);isKeyLost=q(()=>this.#e.keys.hasRecoveryKey.value&&this.#t.isKeyLost.value);isWritten=q(()=>this.#e.keys.hasRecoveryKey.value&&!this.isKeyLost.value&&this.state.value?.written!==!1);way=q(()=>this.wrapped.value.length>0?"sign_in":this.isWritten.value?"written_key":"none");isUnlockOnly=q(()=>!this.#e.session.isAccount||this.account.value?.only_provider===!0);canChoosePassword=q(()=>{let e=this.account.value,n=this.state.value;return(this.#e.session.isAccount||(e?.fresh_for_s??0)>0)&&e?.password===!1&&n?.allows_password===!0&&!n.refuses_password});wrappable=q(()=>{let e=this.#e.preferences.value.plainPasskeys??[];return["",...this.account.value?.passkeys??[]].filter(n=>this.#t.takesWrap(n)&&!e.includes(n))});#n=Promise.resolve();#r=0;#o;#s=!1;constructor(e){this.#e=e,this.#t=new ns(e)}start(){let{keys:e,user:n}=this.#e,r=Qd(n,a=>{this.#h(()=>this.#c(a))});r&&(e.isOn&&(this.pending.value="sign_in"),this.#h(()=>this.#c(r)).then(()=>this.pending.value="none"));let o=q(()=>e.status.value?.status),i=q(()=>this.#e.state.value.status==="live");ae(()=>{if(o.value==="waiting_for_approval"||o.value==="removed")return st(()=>this.#p());let a=e.hasRecoveryKey.value;i.value&&(o.value==="ready"||!e.isOn)&&st(()=>{this.#h(()=>this.#d(a))})})}refresh(){return this.#m(()=>this.#t.refresh())}async mayHaveLastKeys(){let{keys:e,state:n}=this.#e;return e.isReady.value?n.value.status!=="live"&&n.value.status!=="syncing"?!0:this.refresh().then(()=>this.way.value==="none",()=>!0):!1}async approve(){if(await this.#a({credentials:this.state.value?.wrapped??[],reason:c("recovery-opens-messages-in-browser")}),this.#o)throw new F("not_opened",c("recovery-not-opened-messages-try"))}useWrittenKey(e){return this.#m(async()=>{await this.#t.use(Ba(e)),await this.#t.store({written:!0}).catch(console.error)})}setUp(){return this.#a({credentials:this.wrappable.value,reason:c("recovery-after-signing-in-on")})}async unlock(e){await this.#m(()=>this.#t.refresh().then(()=>this.#t.tryKeys()));let n=this.#e.keys.isOn?this.wrapped.value:this.state.value?.wrapped??[];if(this.#t.key===void 0&&n.length>0){let r=this.account.value,o=r?.provider!==void 0||!this.#e.session.isAccount||(r?.passkeys.length??0)+Number(r?.password)>n.length;await this.#a({credentials:n,skip:o?e:void 0})}return this.#t.key!==void 0}async showKey({typed:e,isReplacing:n,endsPassword:r}){let o=this.#t;e!==void 0?await this.useWrittenKey(e):!await this.unlock()&&this.wrappable.value.length>0&&o.proved.length===0&&await this.setUp();let i=n||o.key===void 0;return i&&await this.#i(r),i&&this.state.value?.wrapped.length&&await dr(this.#e.user),this.#m(async()=>{let{key:a}=o;return a===void 0||n?this.#u({isShown:!0,endsPassword:r}):(await o.store({written:!0}),a)})}async protect(e,n){if(n!==void 0?await this.useWrittenKey(n):await this.unlock(),e===""&&this.state.value?.refuses_password&&(await dr(this.#e.user),await this.#m(()=>this.#t.store({refuses_password:!1}).then(()=>this.#t.rememberRefusal(!1)))),this.#t.proved.includes(e)?await this.#m(()=>this.#l()):await this.#a({credentials:[e]}),!this.state.value?.wrapped.includes(e))throw new F("not_wrapped",c("recovery-signs-in-but-cannot"))}async startOver(){let e=this.#t,n=this.#e.keys.isReady.value;n&&this.wrappable.value.length>0&&e.proved.length===0&&await this.#a({credentials:this.wrappable.value}),this.pending.value=n?"reset":"reset_without_history";try{await this.#m(()=>e.reset()),await this.#h(()=>e.proved.length>0?this.#l():e.store({wraps:e.removals(),written:!1}))}finally{this.pending.value="none"}}async setPassword(e,n){let{user:r}=this.#e,o=await cs(r,x(r),e);n!==void 0&&await this.useWrittenKey(n),this.state.value?.wrapped.includes("")&&!this.#s&&await this.unlock();let{key:i}=this.#t,a=i!==void 0&&this.state.value?.wrapped.includes("")&&this.#t.takesWrap("");await yt(r,"account/password",{...o.fields,wrap:a?await ts(r,o.wrappingKey,[i]):void 0}),await this.#h(()=>this.#t.refresh(!0).then(()=>this.#c(o))),n!==void 0&&this.state.value?.written!==!0&&await this.#h(()=>this.#t.store({written:!0}))}async prepareChange(){let e=await this.unlock(c("recovery-i-do-not-any"));return this.#s=!e,await dr(this.#e.user),e}async addPasskey(){let{user:e}=this.#e;await this.prepareChange();let n=await rs(e,x(e),{existing:this.account.value?.passkeys});await yt(e,"account/add-passkey",{passkey:n.passkey});let r=await os(n);await this.#h(()=>r?this.#c(r):this.#t.refresh())}async removePasskey(e){await yt(this.#e.user,"account/remove-passkey",{id:e}),await this.#m(()=>this.#t.refresh(!0).then(()=>this.#l()))}async replaceExposedKey(){await this.#i(!1),this.#t.proved.length===0&&this.wrappable.value.length>0&&await this.setUp().catch(()=>{}),this.#t.proved.length===0||this.#t.key===void 0?this.#e.dialog.value="replaceRecoveryKey":await this.#m(()=>this.#u({}))}async#i(e){for(let n of this.wrapped.value){if(this.#t.proved.includes(n)||e&&n==="")continue;let r=c("recovery-give-password-passkey-once",{kind:n===""?"password":"passkey"});await this.#a({credentials:[n],reason:r,skip:c("not-now")}).catch(()=>{})}}async#a(e){let n=await Ra(this.#e.user,e);n&&await this.#m(()=>this.#c(n))}async#c(e){let{plainPasskeys:n=[]}=this.#e.preferences.value,r=n.filter(a=>a!==e.credential),o=e.wrappingKey===void 0?[...r,e.credential]:r;if(o.length!==n.length&&await this.#e.prefer({plainPasskeys:o}),await this.#t.take(e),!this.#e.keys.isOn)return;let i=await this.#f();this.#o=i.status==="ready"?void 0:{proof:e,at:Date.now()},await this.#l(i)}async#l(e){let n=this.#t;if(!this.#e.keys.isOn||n.proved.length===0)return;let r=e??await this.#f();if(r.status==="ready"){if(r.has_recovery_key&&await n.tryKeys())return n.wrapKey();(!r.has_recovery_key||n.isKeyLost.value)&&await this.#u({},r)}}async#u(e,n){let r=this.#t,o=n??await this.#f(),i="has_recovery_key"in o&&o.has_recovery_key;!await r.tryKeys()&&i&&r.isKeyLost.value&&await r.reset();let a=await r.install(e);return e.isShown||await this.#f(),a}async#d(e){let n=this.#t;await n.refresh(),this.#o&&(this.#o=void 0,await this.#l()),e&&this.state.value?.written===null&&!n.isKeyLost.value&&await n.store({written:!0})}#p(){let e=()=>{this.#r===0&&this.#h(()=>this.#g())},n=setInterval(e,wb);return e(),()=>clearInterval(n)}async#g(){let e=this.state.value?.version;if(await this.#t.refresh(),this.#o&&Date.now()-this.#o.at>_b&&(this.#o=void 0),!this.#o)return;let{proof:n}=this.#o;if(n.fields!==void 0&&this.state.value?.version!==e&&this.state.value?.wrapped.includes("")){let{wrap:r}=await j("reauthenticate",{user:this.#e.user,...n.fields});await this.#c({...n,wrap:r})}else await this.#t.tryKeys()&&(this.#t.isOutdated.value=!1)}async#f(){return await this.#e.iris.encryption.devices(),this.#e.iris.encryption.summary()}#m(e){this.#r+=1;let n=this.#n.then(e).finally(()=>this.#r-=1);return this.#n=n.catch(()=>{}),n}async#h(e){await this.#m(e).catch(n=>console.warn("iris: a step of recovery has failed",n))}};var kb=64,ds=class t{constructor(e,n,r,o,i){this.iris=e;this.session=n;this.profile=r;this.tokens=o;this.keys=new Jo(this,i),this.recovery=new us(this),this.#e=new Qo(e),this.#t=new Zo(r,n.user)}iris;session;profile;tokens;state=w({status:"connecting",reason:null,leads:!1,encryption:null});chats=w(new Map);open=w(void 0);panel=w("none");dialog=w("none");tool=w("none");filter=w("");showArchived=w(!1);isListed=w(!1);hasNoStorage=w(!1);isServerBusy=w(!1);isSigningOut=w(!1);preferences=w({notifications:!1,sendWithEnter:!0});list=q(()=>Vo(this.chats.value.values(),{filter:this.filter.value,archived:this.showArchived.value}));hasArchived=q(()=>[...this.chats.value.values()].some(e=>e.archived.value));unread=q(()=>[...this.chats.value.values()].filter(n=>(!n.muted.value||n.isMentioned&&!n.mentionsMuted.value)&&!n.archived.value).reduce((n,r)=>n+(r.unread>0?1:0),0));keys;recovery;#e;#t;#n;#r;#o;unreadLine=w(0);static async start(e,n,r){let{user:o,device:i}=e,a=`${location.protocol==="https:"?"wss:":"ws:"}//${location.host}/ws`,l=new Ko(e,n);e.isAccount||Cl({user:o,device:i,token:()=>l.get()}),md(o,await n.names(o),e.isAccount===!0);let[u,d,f]=await Promise.all([n.preferences(o),n.marks(o),n.drafts(o)]),m=await Mt.connect({url:a,user:o,device:i,token:()=>l.get(),...Sb(u,r),waitForOldClients:!0,fetchHistory:!0,invitationKey:await n.invitationKey(o),wasm:new URL("iris_client_web_bg.wasm",import.meta.url),ticker:new URL("ticker.js",import.meta.url)}).catch(p=>{throw p instanceof A&&p.code==="unsupported"?new Rt(p.message):p});m.replaceFormerDevices().catch(p=>console.error("iris: a former device was not replaced",p));let h=new t(m,e,n,l,r?.isFirstSignIn?void 0:r?.key);return n.listen(p=>h.#c(p)),h.preferences.value=u,h.recovery.start(),h.#s(d,f),await h.#i(),Vd({user:o,read:()=>Ea(h),show:p=>Aa(h,p)}),h}get user(){return this.session.user}can(e){return this.iris.can(e)}#s(e,n){for(let[r,{read:o,delivered:i,readByOthers:a,mentionedAt:l=0}]of e){let u=this.chatOf(r);u.read.value=o,u.marks(i,a),u.mention(l)}for(let[r,o]of n)this.chatOf(r).draft.value=o}async#i(){let{iris:e}=this;e.on("state",r=>this.#u(r));let n=new Ho(this);e.on("message",r=>n.take(r)),e.on("member",r=>n.take(r));for(let r of["notice","webhook_added","webhook_removed"])e.onNotice(r,o=>n.take(o));e.onNotice("timeline_changed",r=>this.#e.update(this.chatAt(r))),e.onNotice("timeline_stale",()=>{for(let r of this.chats.value.values())this.#e.update(r)}),e.onNotice("fetching",r=>{this.chatAt(r).unfetched.value=r.left}),e.on("receipt",({conversation:r,delivered:o,read:i})=>this.#f(r,o,i)),e.on("group_receipt",({group:r,everybody:o})=>this.#f(r,o.delivered,o.read)),e.on("conversation",({conversation:r,read:o,unread:i,...a})=>{let l=this.#g(r);!l&&(a.blocked||mt.value.size>0)&&this.#d(),l&&(l.readOnServer(o,i),l.flag(a),l.unread===0&&tr(this.user,l),this.remember(l))}),e.on("gap",()=>{this.refresh()}),e.on("restored",()=>{n.forget(),this.#l()}),e.on("presence",({user:r,online:o,last_seen:i})=>{let a=this.chats.value.get(dn(r));a&&(a.online.value=o,a.lastSeen.value=i)}),e.on("typing",({conversation:r,user:o,on:i})=>{let a=this.#g(r);if(!a||o===this.user)return;let l=new Set(a.typing.value);i?l.add(o):l.delete(o),a.typing.value=l}),this.isServerBusy.value=e.load.busy,e.onNotice("load",({busy:r})=>{this.isServerBusy.value=r}),Jd(this),await Yd(this),this.#u(e.state),this.#a().catch(r=>this.#y(r))}async#a(){let e=await this.iris.chats();this.isListed.value||fe(()=>{for(let n of e)this.chatAt(n).recall(n);this.isListed.value=e.length>0})}#c(e){if(e.user===this.user)switch(e.kind){case"draft":this.#t.heard(this.chatOf(e.chat),e.text);break;case"preferences":this.preferences.value=e.preferences;break;case"encryption":location.reload();break;case"signedIn":{let{status:n,reason:r}=this.state.value;(n==="stopped"||r?.code==="token_expired"||this.session.isAccount||e.device!==this.session.device)&&location.reload();break}case"signedOut":this.isSigningOut.value||this.#h();break}}#l(){this.#t.forgetMarks(),fe(()=>{this.unreadLine.value=0;for(let e of this.chats.value.values())e.startOver()}),N(c("chat-restored")),this.refresh()}#u(e){let n=this.state.value;this.state.value=e,this.keys.take(e,n)&&this.refresh(),e.reason?.code==="token_expired"&&this.tokens.forget(),e.status==="stopped"&&e.reason?.code==="database_failed"&&(this.hasNoStorage.value=!0),e.status!=="live"&&e.status!=="syncing"&&(this.#n=void 0,fe(()=>this.chats.value.forEach(r=>r.lose()))),e.status==="syncing"&&n.status!=="syncing"&&this.refresh(),e.status!==n.status&&(e.status==="syncing"||e.status==="live")&&this.#d(),e.status==="live"&&n.status!=="live"&&(this.refresh().then(()=>this.watch()),n.status==="connecting"&&n.reason&&Ee(c("chat-connected-again")))}#d(){jd(this.iris).catch(e=>this.#y(e))}refresh(){let e=this.#r;return e===void 0?(this.#r=this.#p().finally(()=>{this.#r=void 0}),this.#r):(this.#o??=e.then(()=>(this.#o=void 0,this.refresh())),this.#o)}async#p(){try{let e=await this.iris.conversations();fe(()=>{for(let n of e){let r=this.chatAt(n);r.take(n),(r.newest.value?.upTo??-1)<n.seq&&this.#e.update(r)}this.isListed.value=!0})}catch(e){this.#y(e)}}chatWith(e){return this.chatOf(dn(e))}chatIn(e){return this.chatOf(xa(e))}chatAt(e){return"with"in e?this.chatWith(e.with):this.chatIn(e.group)}chatOf(e){let n=this.chats.value.get(e);if(n)return n;let r=e.slice(2),o=e.startsWith("u:")?new ir(r,void 0):new ir(void 0,r);return this.chats.value=new Map(this.chats.value).set(e,o),o}#g(e){return[...this.chats.value.values()].find(n=>n.conversation===e)}#f(e,n,r){let o=this.#g(e);o?.marks(n,r)&&this.remember(o)}remember(e){this.#t.marks(e)}async watch(){let e=this.list.value.flatMap(i=>i.user===void 0||i.blocked.value?[]:i.user),n=this.open.value?.user,r=[...new Set([...n===void 0?[]:[n],...e])].slice(0,kb),o=r.join(" ");o===this.#n||this.state.value.status!=="live"||(this.#n=o,await this.iris.presence.watch(r).catch(()=>{this.#n=void 0}))}watchAnew(){this.#n=void 0,this.watch()}openChat(e){e!==this.open.value&&(fe(()=>{this.panel.value="none",this.tool.value="none",this.unreadLine.value=e&&e.unread>0?e.read.value+1:0,e&&e.lastSeq.value===0&&(e.openedAt||=this.#m()+1),this.open.value?.timeline.close(),this.open.value&&(this.open.value.unfolded.value=new Set),e?.timeline.open(this.iris,e.with,this.unreadLine.value),this.open.value=e}),e&&this.watch())}#m(){return Math.max(0,...[...this.chats.value.values()].map(({activeAt:e})=>e).filter(Number.isFinite))}async send(e,n){this.#t.clear(e);let r=e.takeReply();try{await this.iris.send({...e.target,text:n,...r&&{reply_to:r}}),this.toEnd(e),this.#t.draft(e,e.draft.value)}catch(o){let i=e.draft.value;this.setDraft(e,i===""?n:`${n}
${i}`),e.replyTo.value??=r,this.#y(o)}}toEnd(e){e===this.open.value&&(this.unreadLine.value=0),e.timeline.go({to:"end"})}async resend(e){await this.iris.resend(e).catch(n=>this.#y(n))}async discard(e){await this.iris.discard(e).catch(n=>this.#y(n))}readUpTo(e,n){e.readUpTo(n)&&(this.remember(e),e.unread===0&&tr(this.user,e),e.conversation!==void 0&&this.iris.read(e.target,n).catch(()=>{}))}setDraft(e,n){this.#t.draft(e,n)}async prefer(e){this.preferences.value={...this.preferences.value,...e},await this.run(()=>this.profile.prefer(this.user,this.preferences.value))}async turnOnEncryption(){let e={...this.preferences.value,encrypts:!0};await this.run(()=>this.profile.chooseEncryption(this.user,e))&&(history.replaceState(null,""),location.reload())}async run(e,n=""){try{return await e(),n&&N(n),!0}catch(r){return this.#y(r),!1}}async signOut(e=!1){if(!e&&(this.unsent>0||await this.recovery.mayHaveLastKeys())){this.dialog.value="signOut";return}if(this.isSigningOut.value=!0,await this.keys.leave(),this.session.isAccount&&!await this.run(()=>j("sign-out",{user:this.user}))){this.isSigningOut.value=!1;return}this.#t.close(),await this.iris.close(0),await this.run(()=>this.profile.signOut(this.session))&&this.#h()}async startAgain(){await this.run(async()=>{this.session.isAccount||await this.profile.keep(this.session);let e=[...this.chats.value.values()].filter(({draft:n})=>n.value!=="");await Promise.all(e.map(({key:n,draft:r})=>this.profile.keepDraft(this.user,n,r.value)))}),location.reload()}get unsent(){return[...this.chats.value.values()].reduce((e,n)=>e+n.waiting.value.length,0)}#h(){this.#t.close(),Uo(),history.replaceState(null,""),location.reload()}closeTop(){Aa(this,Ea(this).slice(0,-1))}#y(e){e instanceof A&&(e.code==="closed"||this.state.value.status==="stopped")||(e instanceof A&&e.code==="database_failed"?this.hasNoStorage.value=!0:N(oe(e)))}};function Sb({encrypts:t},e){return t===!1?{encryption:!1}:e?.isFirstSignIn?{encryption:{recoveryKey:e.key}}:t?{encryption:{}}:{}}var gf=6e4,yf=w(0);function Ye(){return yf.value,Date.now()}function vf(){let t=()=>{yf.value+=1},e=()=>{t(),setTimeout(e,gf-Date.now()%gf)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var bf="#code=";function wf({user:t,code:e}){return`${Jt()}/${bf}${encodeURIComponent(t)}:${e}`}function Ua(){return location.hash.startsWith(bf)}function _f(){if(Ua()){let[t,e]=(new URLSearchParams(location.hash.slice(1)).get("code")??"").split(":");history.replaceState(t&&e?{scanned:{user:t,code:e}}:null,"",location.pathname+location.search)}return history.state?.scanned}function Ka(){history.replaceState(null,"")}async function fs(t,{user:e,code:n}){let r=await t.session(e),i=r?.isAccount&&await Pb(r)?r.device:(await j("sign-in/code",{user:e,device:ft(),code:n})).device;return Ie(e),t.signInToAccount(e,i)}async function kf(t,{user:e,code:n}){try{return await fs(t,{user:e,code:n})}catch(r){if(!Sf(r,["invalid_code"])||e===e.toLowerCase())throw r;return fs(t,{user:e.toLowerCase(),code:n})}}async function Pb({user:t,device:e}){try{return(await j("token",{user:t,device:e})).device===e}catch(n){if(Sf(n,["no_session","device_revoked"]))return!1;throw n}}function Sf(t,e){return t instanceof F&&e.includes(t.code)}var xb=[["Edg","Edge"],["Firefox","Firefox"],["FxiOS","Firefox"],["Chrome","Chrome"],["CriOS","Chrome"],["Safari","Safari"]],Eb=[["iPhone","iPhone"],["iPad","iPad"],["Android","Android"],["CrOS","ChromeOS"],["Windows","Windows"],["Mac OS","Mac"],["Linux","Linux"]];async function Pf(t){let e=i=>i.find(([a=""])=>navigator.userAgent.includes(a))?.[1],[n,r]=[e(xb)??c("device-browser"),e(Eb)],o=(await t.devices.list()).find(({current:i})=>i);o&&!o.label&&await t.devices.rename(o.device,r===void 0?n:c("device-on",{browser:n,system:r}))}var jt=w(new Map);function Wa({id:t,key:e}){return`${t} ${e}`}function mn(t){return jt.value.get(Wa(t))?.done}function ms(t){return["file_damaged","file_gone"].includes(je(t))}function pn(t){jt.value.get(Wa(t))?.controller.abort()}function Bt(t,e,n){let r=Wa(n),o=jt.peek().get(r);if(o)return o.result;let i=new AbortController,a=u=>{jt.value=new Map(jt.peek()).set(r,{done:u,controller:i,result:l})},l=t.iris.files.download(e.with,{file:n},{signal:i.signal,onProgress:a}).catch(u=>{if(je(u)!=="cancelled")throw u}).finally(()=>{jt.value=new Map([...jt.peek()].filter(([u])=>u!==r))});return a(0),l}var hn=100*2**20,ps=w([]);function xf(t){let e=n=>{let r=ps.value,o=r.some(({id:i})=>i===n.id)?r.map(i=>i.id===n.id?n:i):[...r,n];ps.value=o.filter(({state:i})=>i!=="done"&&i!=="cancelled")};t.iris.onNotice("transfer",e),t.iris.files.uploads().then(n=>n.forEach(e),()=>{})}async function mr({iris:t},e,n){let{id:r}=await t.files.upload(e,{signal:n});n.addEventListener("abort",()=>{t.files.cancel(r).catch(o=>N(oe(o)))})}async function Ef(t,e,n,r,o){let{file:i,text:a}=e,l=i&&await Bt(t,n,i);if(!l)return;let{name:u,width:d=0,height:f=0,duration_ms:m=0}=i,h=t.iris.files.thumbnail(i);await mr(t,{...r.target,blob:l,name:u,text:a,width:d,height:f,duration_ms:m,...h&&{thumbnail:h}},o)}async function hs(t,e,{file:n}){let r=n&&await Bt(t,e,n).catch(i=>N(oe(i)));if(!r)return;let o=document.createElement("a");o.href=URL.createObjectURL(r),o.download=n.name,o.click(),setTimeout(()=>URL.revokeObjectURL(o.href),6e4)}function Re(t){let[e,n]=t>=1048576?["MiB",1048576]:t>=1024?["KiB",1024]:["B",1];return`${(t/n).toLocaleString(me(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var Ab=5*6e4;function Af(){let t=Date.now();ae(()=>{Math.abs(Ye()-t)<Ab||!lt.value||(t=Date.now(),pd())})}var Cf="#sign-on&",Of="iris-reauthenticated",$a="iris.without-invitation",Tf="iris.issuer";async function Mf({issuer:t},e){sessionStorage.setItem(Tf,t),sessionStorage.removeItem($a),location.assign((await j("provider/sign-in",{issuer:t,link:e})).url)}async function If(){sessionStorage.setItem($a,"true"),location.assign((await j("provider/sign-in",{issuer:sessionStorage.getItem(Tf)})).url)}async function Rf(t,{issuer:e}){location.assign((await yt(t,"provider/connect",{issuer:e})).url)}async function Nf(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new F("no_window",c("provider-allow-window"));try{e.location.replace((await j("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function Lf(t,e){let n=new BroadcastChannel(Of);return n.onmessage=({data:r})=>{r===t&&e()},()=>n.close()}function Df(){if(!location.hash.startsWith(Cf))return;let t=Object.fromEntries(new URLSearchParams(location.hash.slice(Cf.length)));return history.replaceState(null,"",location.pathname+location.search),t}async function jf(t,e){let r=(await Promise.all((await t.users()).map(u=>t.session(u)))).filter(u=>u?.isAccount===!0),o=Object.fromEntries(r.map(({user:u,device:d})=>[u,d])),i=sessionStorage.getItem($a)===null,a=await j("provider/finish",{state:"",...e,device:ft(),devices:o,asks_for_invitation:i});if(a.done==="reauthenticated")return new BroadcastChannel(Of).postMessage(a.user),{done:a.done};Ie(a.user);let l=r.find(({user:u})=>u===a.user);if(a.done==="signed_in")return l&&l.device!==a.device&&await t.signOut(l),{done:a.done,session:await t.signInToAccount(a.user,a.device)};if(!l)throw new F("no_session",c("account-session-has-ended"));return{done:a.done,session:l}}var yn=w("unknown"),pr=w(void 0),qa=Promise.resolve();function Bf(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("open"),t.get("as")];e===null||n===null||(history.replaceState(null,"",location.pathname+location.search),Ie(n),pr.value=e)}function Ff(t){ae(()=>{if(pr.value===void 0||!t.isListed.value)return;let n=[...t.chats.value.values()].find(({conversation:r})=>r===pr.value);n&&(pr.value=void 0,queueMicrotask(()=>t.openChat(n)))});let e=!1;t.state.subscribe(({status:n})=>{let r=n==="live"&&!e&&["unknown","noAnswer","on"].includes(yn.peek());e=n==="live",r&&(t.preferences.peek().notifications||t.preferences.peek().wasAsked)&&gn(t)}),"serviceWorker"in navigator&&(Pd(t.iris),er().catch(()=>{}),navigator.serviceWorker.addEventListener("message",({data:n,ports:r})=>{n.kind==="who"?r[0]?.postMessage(t.user):n.user===t.user?pr.value=n.conversation:Cb(n)}))}async function Ha(t,e){let n=e&&await kd()==="granted";await t.prefer({notifications:n,wasAsked:!0}),await gn(t)}async function Uf(t,e){await t.prefer({hideNames:e==="nothing",hideText:e!=="text"}),await gn(t)}function Kf(t){yn.peek()==="on"&&gn(t)}async function Wf(t){await gn(t);let{devices:e}=await j("notifications/test",{user:t.user});return e.some(({device:n,result:r})=>n===t.session.device&&r==="gone")&&await gn(t),e}function gn(t){let e=async()=>{let{notifications:n,hideNames:r=!1}=t.preferences.peek();return!n||qe()!=="granted"?j("notifications/unsubscribe",{user:t.user}).then(()=>"off"):(t.preferences.peek().language!==be()&&await t.prefer({language:be()}),await ud(await er(),t.user,r)?"on":"notOnServer")};return qa=qa.then(async()=>{yn.value=await e().catch(n=>n instanceof F?"noAnswer":"notInBrowser")}),qa}function Cb(t){history.replaceState(null,"",ld(t)),location.reload()}var gs=w(void 0);function $f(t,e){let n=`iris.password-judged:${t}`;if(We(o=>o.getItem(n))==="true")return;let r=o=>{We(i=>i.setItem(n,"true")),o!==void 0&&(gs.value=t)};as(e,[t]).then(r,()=>{})}async function qf(t,e,n){let r,o=await ls(e,n,!0,async i=>{let a={};return r=await rr(t,e,"password",i,a),a});return ur(r.user,o),$f(r.user,n),r}async function Xa(t,e){let{handle:n,passkey:r,proof:o}=await fr(),i=await uf(n,r).catch(l=>{if(e==="")throw l;return e}),a=await rr(t,i,"passkey",{passkey:r},o);return ur(a.user,o),a}async function Hf(t,e,n,r,o){let i=await cs(e,n,o),a=await rr(t,e,"link",{link:r,...i.fields});return ur(a.user,i),a}async function Xf(t,e,n,r){let o=await rs(e,n,{link:r}),i=await rr(t,e,"link",{link:r,passkey:o.passkey}),a=await os(o);return a&&ur(i.user,a),i}var zf=new Intl.DateTimeFormat(me(),{hour:"numeric",minute:"2-digit"}),Gf=new Intl.DateTimeFormat(me(),{weekday:"long"}),Ob=new Intl.DateTimeFormat(me(),{day:"numeric",month:"short"}),Jf=new Intl.DateTimeFormat(me(),{day:"numeric",month:"short",year:"numeric"}),Tb=new Intl.DateTimeFormat(me(),{weekday:"long",day:"numeric",month:"long"}),Mb=new Intl.DateTimeFormat(me(),{dateStyle:"full",timeStyle:"short"}),Ib=24*36e5;function Ft(t){return new Date(t).setHours(0,0,0,0)}function za(t){return Math.round((Ft(Ye())-Ft(t))/Ib)}function vn(t){return zf.format(t)}function Ze(t){let e=za(t);return e<=0?zf.format(t):e===1?c("format-yesterday"):e<7?Gf.format(t):e<300?Ob.format(t):Jf.format(t)}function Vf(t){let e=za(t);return e<=0?c("format-today"):e===1?c("format-yesterday"):e<7?Gf.format(t):e<300?Tb.format(t):Jf.format(t)}function Pe(t){return Mb.format(t)}function Yf(t){let e=Math.floor((Ye()-t)/6e4);return e<1?c("format-last-seen-just-now"):e<60?c("format-last-seen-min-ago",{minutes:e}):c("format-last-seen",{when:za(t)===0?c("format-at",{time:vn(t)}):Ze(t)})}function Zf(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(o=>o!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(o=>[...o??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function Ut(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var Rb=Symbol.for("pv"),Nb=0;function s(t,e,n,r,o,i){e||(e={});var a,l,u=e;if("ref"in u&&typeof t!="function")for(l in u={},e)l=="ref"?a=e[l]:u[l]=e[l];var d={type:t,props:u,key:n,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Rb,__v:--Nb,__i:-1,__u:0};return(o||i)&&(d.__source=o,d.__self=i),H.vnode&&H.vnode(d),d}var Lb={attach:s("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:s("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),microphone:s("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:s("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:s("path",{d:"M9 6v12m6-12v12"}),search:s("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:s("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:s("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:s("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:s("path",{d:"M18 6 6 18M6 6l12 12"}),down:s("path",{d:"m6 9 6 6 6-6"}),info:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:s("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:s("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:s("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:s("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),mute:s("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:s("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:s("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:s("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:s("path",{d:"M12 5v14M5 12h14"}),check:s("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:s("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:s("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:s("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:s("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:s("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:s("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:s("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:s("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:s("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:s("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:s("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:s("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:s("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:s("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:s("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:s("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:s("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function P({name:t,size:e=20}){return s("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:Lb[t]})}function ye({size:t=28}){return s("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[s("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),s("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),s("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),s("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function vt({state:t}){return s("span",{class:`ticks ticks-${t}`,role:"img","aria-label":c(`ticks-${t}`),children:s("svg",{width:"17",height:"12",viewBox:"0 0 17 12","aria-hidden":"true",focusable:"false",children:[t==="waiting"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.500V6l1.700 1"}),t==="queued"&&s("path",{d:"M5.500 1.500h6L5.500 10.500h6Z"}),t==="sent"&&s("path",{d:"m3.500 6.500 3 3 6-7"}),t==="failed"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.700v3M8.500 8.500v.01"}),(t==="delivered"||t==="read")&&s("path",{d:"m1 6.500 3 3 6-7M7.300 9.300l.2.2 6-7"})]})})}var Db=5e3;function bn(){let t=$o.value;return O(()=>{if(!t)return;let e=setTimeout(()=>$o.value=void 0,Db);return()=>clearTimeout(e)},[t]),s(C,{children:[s("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":c("voice-news"),children:un.value.map(({number:e,text:n})=>s("p",{children:n},e))}),s("div",{role:"status",children:t&&s("div",{class:"toast",children:t.text},t.number)})]})}function Z(t){let{name:e,size:n="m",group:r=!1,online:o=!1}=t;return s("span",{class:`avatar avatar-${n} colour-${Ut(e)}${r?" avatar-group":""}`,"aria-hidden":"true",children:[Zf(e),o&&s("span",{class:"avatar-online"})]})}function X({icon:t,label:e,onClick:n,class:r="",pressed:o,disabled:i=!1}){return s("button",{type:"button",class:`icon-button ${r}`,title:e,"aria-label":e,"aria-pressed":o,disabled:i,onClick:n,children:s(P,{name:t})})}function Qe(t){let e=$(null);return O(()=>e.current?.showModal(),[]),s("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[s("div",{class:"dialog-body",children:[s("header",{class:"dialog-head",children:[s("h2",{children:t.title}),s(X,{icon:"close",label:c("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),s(bn,{})]})}function Kt(t){let e=$(null);return O(()=>e.current?.focus(),[]),s("aside",{ref:e,class:"panel",tabIndex:-1,"aria-label":t.title,onKeyDown:n=>{n.key!=="Escape"||e.current?.querySelector("dialog[open]")||(n.stopPropagation(),t.close())},children:[s("header",{class:"bar",children:[s(X,{icon:"close",label:c("parts-close"),onClick:t.close}),s("h2",{children:t.title})]}),s("div",{class:"panel-body",children:t.children})]})}function ee(t){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:t.label}),t.hint&&s("small",{children:t.hint})]}),s("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var Ga="";function le(t,e){let n=Object.entries(e).map(([o,i])=>[o,typeof i=="number"?i:Ga+o+Ga]);return c(t,Object.fromEntries(n)).split(Ga).map((o,i)=>i%2===0?o:e[o])}function K(){let[t,e]=y(!1),[n,r]=y("");return{isBusy:t,problem:n,attempt:i=>{t||(e(!0),r(""),i().catch(a=>r(it(a))).finally(()=>e(!1)))}}}function z({attempts:t,submit:e,class:n="form",children:r}){return s("form",{class:n,"aria-busy":t.isBusy,onSubmit:o=>{o.preventDefault();let i=new FormData(o.currentTarget);t.attempt(()=>e(a=>String(i.get(a)??"")))},children:[r,s(he,{text:t.problem})]})}function he({text:t}){return s("p",{class:"hint is-wrong",role:"alert",children:t})}function V(t){let[e]=y(document.activeElement);return O(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&jb(e)),[]),s(Qe,{...t})}function Ja({attempts:t,close:e}){return s("button",{type:"button",class:"button button-quiet",disabled:t.isBusy,onClick:e,children:c("cancel")})}function Ne({title:t,text:e,verb:n,isHarmless:r,word:o,work:i,close:a}){let l=K();return s(V,{title:t,close:a,children:s(z,{attempts:l,submit:()=>i().then(a),children:[s("p",{children:e}),o!==void 0&&s("label",{children:[s("span",{children:le("forms-type-to-confirm",{word:s("strong",{children:o})})}),s("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:o.replace(/[.+]/g,"\\$&")})]}),s("div",{class:"dialog-buttons",children:[s(Ja,{attempts:l,close:a}),s("button",{type:"submit",class:r?"button":"button button-danger",children:n})]})]})})}function jb(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var Qf=["may_be_invited","not_connected","name_taken","no_user_name"];function em({canSkip:t}){let e=K(),n=async r=>{if(!Cd(r))throw new F("no_link",c("provider-not-an-invitation"))};return s(z,{class:"screen-form",attempts:e,submit:r=>n(r("link")),children:[s("label",{children:[c("provider-your-invitation-link"),s("input",{class:"field",name:"link",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:c("provider-open-invitation")}),t&&s("button",{type:"button",class:"button button-quiet",onClick:()=>e.attempt(If),children:c("provider-have-no-invitation")})]})}function wn(){let[t,e]=y({name:null});return O(()=>{ss().then(e,()=>{})},[]),t}function Va({organisation:t,link:e}){let{attempt:n,problem:r,isBusy:o}=K();return t.providers?s("div",{class:"screen-form providers","aria-busy":o,children:[t.providers.map(i=>s("button",{type:"button",class:"button",onClick:()=>n(()=>Mf(i,e)),children:c("provider-sign-in-with",{provider:i.name})},i.issuer)),s(he,{text:r})]}):null}function tm({user:t,account:e}){let{providers:n=[]}=wn(),{attempt:r,problem:o}=K();return e.provider?s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:e.provider.name}),s("small",{children:c("provider-you-sign-in-there")})]}),s(P,{name:"check"})]}):s(C,{children:[n.map(i=>s("button",{type:"button",class:"row-button",onClick:()=>r(()=>Rf(t,i)),children:[s(P,{name:"plus"})," ",c("provider-connect",{provider:i.name})]},i.issuer)),n.length>0&&s(he,{text:o})]})}function nm({answer:t,profile:e,signedIn:n}){let[r,o]=y();O(()=>{(async()=>{let l=await jf(e,t);if(l.done==="reauthenticated"){o({title:c("provider-confirmed"),text:c("provider-close-window")}),window.close();return}await n(l.session),l.done==="connected"&&N(c("provider-is-connected"))})().catch(l=>{let u=l instanceof F?l.code:"";o({title:u==="may_be_invited"?c("provider-were-you-invited"):c("provider-has-not-worked"),text:it(l),code:u})})},[t,e,n]);let i=Qf.includes(r?.code??"");return s("main",{class:"screen","aria-label":c("credentials-signing-in"),"aria-live":"assertive","aria-busy":!r,children:[s(ye,{size:64}),r&&s(C,{children:[s("h1",{children:r.title}),s("p",{children:r.text}),i&&s(em,{canSkip:r.code==="may_be_invited"}),s("a",{class:i?"link":"button",href:"/",children:c("provider-back-to-iris")})]})]})}function Ya(t){let e=wn(),[n,r]=y(!1),o=e.only_provider===!0&&!n;return s(C,{children:[s(Va,{organisation:e}),o?s("button",{type:"button",class:"link other-way",onClick:()=>r(!0),children:c("provider-sign-in-as-owner")}):s(C,{children:[e.providers&&s("p",{class:"hint or",children:c("provider-or")}),s(Bb,{...t})]})]})}function Bb({profile:t,signedIn:e,user:n=""}){let r=K(),o=$(null),i=()=>Xa(t,o.current?.value.trim()??"").then(e);return s(z,{class:"screen-form",attempts:r,submit:a=>qf(t,a("user").trim(),a("password")).then(e),children:[He()&&s("button",{type:"button",class:"button",onClick:()=>r.attempt(i),children:c("account-sign-in-with-passkey")}),s("label",{children:[c("user-name"),s("input",{ref:o,class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[c("account-password"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"current-password"})]}),s("button",{type:"submit",class:"button",children:c("account-sign-in-with-password")})]})}function rm({link:t,profile:e,signedIn:n}){let[r,o]=y(),[i,a]=y(Od),l=f=>{let m=f instanceof F?f:new F("database_failed",it(f));m.code==="invalid_link"&&va(),o(m)},u=()=>{Td(e,t).then(o,l)};O(u,[t]);let d=(...f)=>(va(),n(...f));return s("main",{class:"screen","aria-label":c("account-welcome"),"aria-busy":!r,children:[s(ye,{size:64}),r instanceof F?s(Ub,{error:r,again:u}):r&&(i?s(Fb,{goOn:()=>a(!1)}):s(Wb,{link:t,owner:r,profile:e,signedIn:d}))]})}function Fb({goOn:t}){return s(C,{children:[s("h1",{children:c("account-end-link-missing")}),s("p",{children:c("account-copy-whole-link-from")}),s("button",{type:"button",class:"button button-quiet",onClick:t,children:c("account-go-on-without-it")})]})}function Ub({error:t,again:e}){let n=t.code==="invalid_link";return s(C,{children:[s("h1",{children:n?c("account-link-does-not-work"):c("account-link-cannot-be-checked")}),s("p",{children:n?c("account-link-works-once-not"):t.message}),s("button",{type:"button",class:"button",onClick:n?()=>location.reload():e,children:n?c("account-go-on"):c("try-again")})]})}function Kb({owner:t,profile:e,signedIn:n}){let{attempt:r,problem:o}=K(),i=t.ways_back??[];return s(C,{children:[s("p",{children:le("account-if-still-device-on",{warning:s("strong",{children:c("account-link-does-not-bring")}),key:i.includes("written_key")&&c("account-recovery-key-brings-them")})}),i.includes("passkey")&&He()&&s(C,{children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>r(()=>Xa(e,t.user).then(n)),children:c("account-i-still-my-passkey")}),s(he,{text:o})]})]})}function Wb({link:t,owner:e,profile:n,signedIn:r}){let{name:o,recovery:i}=e,a=wn();return s(C,{children:[s("h1",{children:i?c("account-welcome-back",{name:o}):c("account-welcome-name",{name:o})}),s("p",{children:i?c("account-choose-how-sign-in"):c("account-choose-how-sign-in-then",{where:a.name===null?"":c("account-to",{organisation:a.name})})}),i&&s(Kb,{owner:e,profile:n,signedIn:r}),s(Va,{organisation:a,link:t}),!e.only_provider&&a.providers&&s("p",{class:"hint or",children:c("provider-or")}),!e.only_provider&&s($b,{link:t,owner:e,profile:n,signedIn:r})]})}function $b({link:t,owner:{user:e,name:n},profile:r,signedIn:o}){let i=K();return s(z,{class:"screen-form",attempts:i,submit:a=>Hf(r,e,n,t,a("password")).then(o),children:[He()&&s(C,{children:[s("button",{type:"button",class:"button",onClick:()=>i.attempt(()=>Xf(r,e,n,t).then(o)),children:c("account-use-passkey")}),s("p",{class:"hint",children:c("account-fingerprint-face-or-screen")})]}),s("label",{children:[c("account-your-user-name"),s("input",{class:"field",name:"user",readOnly:!0,autocomplete:"username",value:e})]}),s("label",{children:[c("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"new-password"})]}),s("button",{type:"submit",class:"button",children:c("use-this-password")})]})}var om="/console.html",Za=w(!1);function ys({app:t}){let e=["syncing","live"].includes(t.state.value.status);return O(()=>{!e||!t.session.isAccount||gt(t.user).then(({role:n})=>Za.value=n!=="standard",()=>{})},[e]),Za.value?s("a",{class:"archive-link",href:om,children:[s(P,{name:"shield",size:18})," ",c("console")]}):null}function sm(){return Za.value?s("a",{class:"button",href:`${om}#invite`,children:[s(P,{name:"people",size:18})," ",c("invite-people")]}):null}function im({app:t}){if(Ce.value===void 0)return null;let e=()=>{t.dialog.value="addDevice"};return s("section",{class:"banner offer","aria-label":c("moved-new-address"),children:[s("p",{children:c("moved-iris-moved-address-will",{address:Ce.value,advice:t.session.isAccount?c("moved-take-your-messages-along"):c("moved-open-new-sign-in")})}),t.session.isAccount&&s("button",{type:"button",class:"button",onClick:e,children:c("moved-move-to-new-address")})]})}function am(){return Ce.value===void 0?s(vs,{children:c("moved-if-passkey-does-not")}):s("p",{class:"moved",children:le("moved-iris-has-moved-to",{address:s("a",{href:Jt(),children:Ce.value})})})}function vs({children:t}){if(vi.value.length===0)return null;let e=vi.value.map((n,r)=>s(C,{children:[r>0&&c("or"),s("a",{href:`https://${n}`,target:"_blank",rel:"noreferrer",children:n})]},n));return s("p",{class:"moved",children:le("moved-iris-new-address-open",{condition:t,addresses:e})})}function cm({app:t}){let{recovery:e}=t,n=e.account.value,[r,o]=y(),{problem:i,attempt:a}=K();O(()=>a(()=>e.refresh()),[]);let l=async u=>o({id:u,canReplaceKey:await lm(t)});return s("section",{"aria-label":c("credentials-signing-in"),children:[s("h3",{children:c("credentials-signing-in")}),n&&s(tm,{user:t.user,account:n}),n?.only_provider&&s("p",{class:"hint",children:c("credentials-only-open-messages")}),n?.passkeys.map((u,d)=>s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("credentials-passkey",{number:d+1})}),s("small",{children:u.slice(0,8)})]}),s(X,{icon:"trash",label:c("credentials-remove-passkey",{number:d+1}),onClick:()=>a(()=>l(u))})]},u)),n&&He()&&s("button",{type:"button",class:"row-button",onClick:()=>a(()=>e.addPasskey().then(()=>N(c("credentials-passkey-is-added")))),children:[s(P,{name:"plus"})," ",c("credentials-add-passkey")]}),s(ec,{app:t}),s(he,{text:i}),r&&s(qb,{app:t,...r,close:()=>o(void 0)})]})}async function lm({recovery:t,keys:e}){return await t.prepareChange()&&e.isOn&&t.wrapped.value.length>0}function Qa({recovery:t}){let e=t.account.value?.password===!0;return t.isUnlockOnly.value?e?c("credentials-change-recovery-password"):c("credentials-choose-recovery-password"):e?c("credentials-change-password"):c("choose-password")}function ec({app:t}){let{recovery:e}=t,n=e.account.value,[r,o]=y(),{problem:i,attempt:a}=K(),l=n?.password===!0&&(t.session.isAccount||n.fresh_for_s>0);if(!n||e.isUnlockOnly.value&&!l&&!e.canChoosePassword.value)return null;let u=async()=>o({canReplaceKey:await lm(t)&&n.password});return s(C,{children:[s("button",{type:"button",class:"row-button",onClick:()=>a(u),children:[s(P,{name:"key"})," ",Qa(t)]}),i!==""&&s(he,{text:i}),r&&s(hr,{app:t,...r,close:()=>o(void 0)})]})}function hr({app:t,canReplaceKey:e,close:n}){let{recovery:r}=t,[o,i]=y(!1),a=r.isUnlockOnly.value,[l]=y(a&&r.way.value==="written_key"),[u]=y(t.session.isAccount&&(!a||r.account.value?.password)),d=async(f,m)=>{await r.setPassword(f,l?m:void 0),await dm(t,o,c("credentials-password-is-set")),n()};return s(V,{title:a?c("credentials-recovery-password"):c("credentials-new-password"),close:n,children:s(z,{attempts:K(),submit:f=>d(f("password"),f("current")),children:[a&&s("p",{class:"form-note",children:c("credentials-recovery-password-opens")}),u&&s("p",{class:"form-note",children:c("credentials-other-devices-signed-out")}),s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t.user}),s("label",{children:[c("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!0,autocomplete:"new-password"})]}),l&&s(bt,{label:c("recovery-your-recovery-key"),name:"current"}),e&&s(um,{app:t,label:c("credentials-somebody-else-may-know"),on:o,set:i}),s("button",{type:"submit",class:"button",children:c("use-this-password")})]})})}function qb({app:t,canReplaceKey:e,id:n,close:r}){let[o,i]=y(!1),a=async()=>{await t.recovery.removePasskey(n),await dm(t,o,c("credentials-passkey-is-removed")),r()};return s(V,{title:c("credentials-remove-this-passkey"),close:r,children:s(z,{attempts:K(),submit:a,children:[s("p",{children:c("credentials-cannot-sign-in-any")}),e&&s(um,{app:t,label:c("credentials-somebody-else-may-used"),on:o,set:i}),s("button",{type:"submit",class:"button button-danger",children:c("credentials-remove-passkey-text")})]})})}function um({app:t,...e}){let n=t.recovery.isWritten.value?c("credentials-recovery-key-written-down"):"";return s(ee,{...e,hint:c("credentials-they-could-then-read",{written:n})})}async function dm(t,e,n){if(!e)return N(n);await t.run(()=>t.recovery.replaceExposedKey())||(t.dialog.value="replaceRecoveryKey"),t.panel.value="devices",N(c("credentials-if-do-not-know",{done:n}))}var Hb=c("reauthentication-somebody-else-may-be");function bs(){return ht.value?s(Xb,{...ht.value},ht.value.credentials?.join()):null}function Xb({user:t,account:e,credentials:n,reason:r=Hb,skip:o,answer:i}){let a=K(),l=S=>n?.includes(S)??!0,u=e.passkeys.filter(l),d=S=>j("reauthenticate",{user:t,...S}),f=async S=>i(await ls(t,S,!e.password_is_derived,d)),m=async()=>{let{passkey:S,proof:_}=await fr(u);i({..._,wrap:(await d({passkey:S})).wrap})},h=He()&&u.length>0,p=e.password&&l(""),v=n===void 0?e.provider:void 0;return O(()=>v&&Lf(t,()=>i("confirmed_by_provider")),[v,t,i]),s(V,{title:c("reauthentication-confirm-that-it-is"),close:()=>i("closed"),children:s(z,{attempts:a,submit:S=>f(S("password")),children:[s("p",{class:"form-note",children:r}),v&&s("button",{type:"button",class:"button",autofocus:!h&&!p,onClick:()=>a.attempt(()=>Nf(t)),children:c("provider-confirm-with",{provider:v.name})}),h&&s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>a.attempt(m),children:[s(P,{name:"key",size:18})," ",c("reauthentication-confirm-with-passkey")]}),p&&s(C,{children:[s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),s("label",{children:[c("reauthentication-password-of",{user:t}),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!h,autocomplete:"current-password"})]}),s("button",{type:"submit",class:h?"button button-quiet":"button",children:c("reauthentication-confirm-with-password")})]}),!p&&!h&&!v&&s("p",{children:le("reauthentication-needs-passkey-does-not",{advice:o===void 0&&c("reauthentication-use-another-browser-or")})}),o!==void 0&&s("button",{type:"button",class:"link",onClick:()=>i("skipped"),children:o})]})})}function ws({recovery:t}){return t.isWritten.value?t.wrapped.value.length>0?c("recovery-key-show-recovery-key"):c("replace-recovery-key"):c("make-recovery-key")}function gr(t){let{app:e,close:n}=t,r=K(),[o,i]=y(),[{needsPresentKey:a,isReplacing:l,endsPassword:u,isKeyLost:d,isNew:f}]=y(()=>zb(t)),m=async h=>i(await e.recovery.showKey({typed:a?h:void 0,isReplacing:l,endsPassword:u}));return s(V,{title:c("recovery-key-recovery-key"),close:n,isKept:o!==void 0||r.isBusy,children:o===void 0?s(z,{attempts:r,submit:h=>m(h("current")),children:[s("p",{class:"form-note",children:c("recovery-key-recovery-key-long-code")}),u&&s("p",{children:c("recovery-key-takes-place-password-for")}),l&&e.recovery.isWritten.value&&s("p",{children:c("recovery-key-key-now-stops-working")}),d&&s("p",{children:c("recovery-key-messages-stay-contacts-see")}),a&&s(bt,{label:c("recovery-key-your-present-recovery-key"),name:"current",autofocus:!0}),s("div",{class:"dialog-buttons",children:[a&&s("button",{type:"button",class:"link",onClick:()=>e.dialog.value="resetIdentity",children:c("recovery-key-i-have-lost-it")}),s("button",{type:"submit",class:"button",children:f?c("recovery-key-show-new-key"):c("recovery-key-show-key")})]})]}):s(Gb,{text:o,close:n})})}function zb({app:{keys:t,recovery:e},isReplacing:n=!1,endsPassword:r=!1}){let o=e.wrapped.value,i=e.isKeyLost.value,a=t.hasRecoveryKey.value&&o.length===0&&!i,l=r||o.includes("")&&e.state.value?.allows_password===!1,u=n||a||l;return{needsPresentKey:a,isReplacing:u,endsPassword:l,isKeyLost:i,isNew:u||!e.isWritten.value}}function Gb({text:t,close:e}){let n=()=>navigator.clipboard.writeText(t).then(()=>N(c("copied")),()=>N(c("recovery-key-browser-refuses-copy-select")));return s("div",{class:"form",children:[s("p",{class:"form-note",role:"alert",children:c("recovery-key-write-down-keep-apart")}),s("p",{class:"digits recovery-key",tabIndex:-1,ref:r=>r?.focus(),children:t}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>{n()},children:[s(P,{name:"copy",size:18})," ",c("recovery-key-copy")]}),s("button",{type:"button",class:"button",onClick:e,children:c("recovery-key-i-have-written-it")})]})]})}var Jb=7*864e5;function bt({label:t,name:e,autofocus:n=!1}){return s("label",{children:[t,s("input",{class:"field",name:e,required:!0,autofocus:n,autocomplete:"off",autocapitalize:"characters",spellcheck:!1})]})}function _s(t,e){return t.includes("")?t.length>1?c("recovery-your-password-or-passkey"):e.recovery.isUnlockOnly.value?c("recovery-your-recovery-password"):c("recovery-your-password"):c("recovery-your-passkey")}function mm({app:t}){let{recovery:e}=t,[n,r]=y(!1),{attempt:o,problem:i}=K(),a=e.state.value;if(n)return s(hr,{app:t,canReplaceKey:!1,close:()=>r(!1)});let l=Date.now()-(t.preferences.value.recoveryPostponedAt??0)<Jb;if(!a||!t.session.isAccount||!t.keys.isReady.value||e.pending.value!=="none"||l)return null;let u={label:c("make-recovery-key"),run:()=>t.dialog.value="recoveryKey"},d=(v,{label:S,run:_})=>s(fm,{app:t,text:v,children:[s("button",{type:"button",class:"button",onClick:()=>o(async()=>_()),children:S}),s(he,{text:i})]});if(e.wrapped.value.includes("")&&!a.allows_password)return d(c("recovery-organisation-wants-recovery-key"),u);if(e.way.value!=="none")return null;let f=c("recovery-if-lose-devices-messages"),m=!t.keys.hasRecoveryKey.value||e.isKeyLost.value;if(m&&e.wrappable.value.length>0){let v=()=>e.setUp().then(()=>e.way.value==="sign_in"&&N(c("recovery-done-signing-in-now")));return d(c("recovery-give-once-signing-in",{danger:f,credential:_s(e.wrappable.value,t)}),{label:c("recovery-protect-my-messages"),run:v})}let h=e.account.value,p=()=>e.prepareChange().then(()=>r(!0));if(h?.provider&&(h.only_provider||h.passkeys.length===0)){let v=(T,M)=>s("button",{type:"button",class:"button",onClick:()=>o(async()=>M()),children:T}),S=m&&h.passkeys.length===0&&He(),_=m&&e.canChoosePassword.value;return s(fm,{app:t,text:c("provider-does-not-bring-back",{danger:f,provider:h.provider.name}),children:[S&&v(c("credentials-add-passkey"),()=>e.addPasskey()),_&&v(Qa(t),p),!(S&&_)&&v(u.label,u.run),s(he,{text:i})]})}return m&&e.canChoosePassword.value?d(c("recovery-passkey-cannot-bring-them",{danger:f}),{label:c("choose-password"),run:p}):d(c("recovery-recovery-key-brings-them",{danger:f}),u)}function fm({app:t,text:e,children:n}){let r=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({recoveryPostponedAt:Date.now()})};return s("section",{class:"banner offer","aria-label":c("recovery-protection-of-your-messages"),children:[s("p",{children:e}),n,s("button",{type:"button",class:"link",onClick:r,children:c("not-now")})]})}function pm({app:t}){let{attempt:e,problem:n}=K(),r=t.recovery.state.value?.wrapped??[];return s(C,{children:[r.length>0&&s("button",{type:"button",class:"button",onClick:()=>e(()=>t.recovery.approve()),children:c("recovery-use",{credential:_s(r,t)})}),s(he,{text:n}),s(bs,{})]})}function hm({app:t}){let{recovery:e}=t,[n,r]=y(),o=()=>r(void 0),i=e.wrapped.value,a=e.account.value,l=i.includes(""),u={sign_in:c(e.isUnlockOnly.value?"recovery-give-it-on-new":"recovery-sign-in-on-new",{credential:_s(i,t)}),written_key:c("recovery-recovery-key-brings-messages"),none:c("recovery-messages-would-be-lost")};return s("section",{"aria-label":c("recovery"),children:[s("h3",{children:c("recovery-if-lose-all-devices")}),s("p",{class:"hint",children:u[e.way.value]}),a?.password&&(a.recovery?.allows_password||l)&&s(ee,{label:c("recovery-my-password-brings-my"),hint:c("recovery-whoever-learns-or-guesses"),on:l,set:d=>r(d?{protects:""}:"endsPassword")}),e.isUnlockOnly.value&&s(ec,{app:t}),e.wrappable.value.filter(d=>d!==""&&!i.includes(d)).map(d=>s("button",{type:"button",class:"row-button",onClick:()=>r({protects:d}),children:[s(P,{name:"plus"})," ",c("recovery-let-passkey-bring-my",{number:(a?.passkeys.indexOf(d)??0)+1})]},d)),s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(P,{name:"key"})," ",ws(t)]}),e.isWritten.value&&i.length>0&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="replaceRecoveryKey",children:[s(P,{name:"retry"})," ",c("replace-recovery-key")]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>t.dialog.value="resetIdentity",children:[s(P,{name:"retry"})," ",c("start-over-with-new")]}),n==="endsPassword"?s(gr,{app:t,close:o,endsPassword:!0}):n&&s(Vb,{app:t,close:o,credential:n.protects})]})}function Vb({app:t,close:e,credential:n}){let[r]=y(t.recovery.way.value==="written_key"),o=_s([n],t),i=async a=>{await t.recovery.protect(n,r?a:void 0),N(c("recovery-done")),e()};return s(V,{title:c("recovery-let-bring-your-messages",{credential:o}),close:e,children:s(z,{attempts:K(),submit:a=>i(a("current")),children:[s("p",{class:"form-note",children:c(t.recovery.isUnlockOnly.value?"recovery-giving-it-then":"recovery-signing-in-with-then",{credential:o})}),r&&s(bt,{label:c("recovery-your-recovery-key"),name:"current",autofocus:!0}),s("button",{type:"submit",class:"button",children:c("recovery-turn-this-on")})]})})}function ks({app:t,close:e}){let n=K(),[r]=y(t.keys.isReady.value);return s(V,{title:c("recovery-start-over-with-new"),close:e,children:s(z,{attempts:n,submit:()=>t.recovery.startOver().finally(()=>{t.keys.readDevices()}).then(e),children:[r?s("p",{children:c("recovery-messages-stay-other-devices")}):s("p",{children:le("recovery-if-still-device-with",{warning:s("strong",{children:c("recovery-will-not-be-able")})})}),s("p",{class:"form-note",children:c("recovery-chats-groups-stay-contacts")}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button",autofocus:!0,disabled:n.isBusy,onClick:e,children:c("cancel")}),s("button",{type:"submit",class:"button button-danger",children:c("recovery-start-over")})]})]})})}function Ss({app:t,close:e}){let{unsent:n,keys:r}=t,o=t.recovery.way.value,i=r.isReady.value&&o==="none";return s(Qe,{title:c("signout-sign-out"),close:e,children:[s("div",{class:"form",children:[r.isReady.value&&s("p",{children:le("signout-deletes-messages-here",{outlook:i?s("strong",{children:c("signout-without-recovery-key-will")}):c(o==="sign_in"?"signout-they-come-back-when":"signout-get-them-back-will")})}),n>0&&s("p",{children:c("signout-one-message-messages-not",{count:n,user:t.user})})]}),s("div",{class:"dialog-buttons",children:[i&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="recoveryKey",children:c("make-recovery-key")}),s("button",{type:"button",class:"button",onClick:e,children:c("signout-stay-signed-in")}),s("button",{type:"button",class:"button button-danger",onClick:()=>{t.signOut(!0)},children:c("signout-delete-and-sign-out")})]})]})}var tc=c("approval-new-device-can-read");function gm({app:t,status:e}){let n=()=>t.dialog.value="none";return s("main",{class:"screen approval","aria-label":c("approval-approval-of-this-browser"),children:[s("span",{class:"screen-icon",children:s(P,{name:"lock",size:36})}),e.status==="removed"?s(Qb,{app:t,isReset:e.identity_reset}):s(Yb,{app:t,status:e}),t.state.value.status==="connecting"&&s("p",{role:"status",children:c("approval-no-connection-server-trying")}),s(pm,{app:t}),s(Zb,{app:t,hasRecoveryKey:e.status==="removed"||e.has_recovery_key}),s("button",{type:"button",class:"link",onClick:()=>{t.signOut()},children:c("sign-out-of-this")}),s(ys,{app:t}),t.dialog.value==="resetIdentity"?s(ks,{app:t,close:n}):t.dialog.value==="signOut"?s(Ss,{app:t,close:n}):s(bn,{})]})}function Yb({app:t,status:e}){let{approvers:n,code:r}=e,[o,i]=y([]);O(()=>{t.iris.devices.list().then(l=>i(l.filter(({online:u})=>u)),()=>{})},[n.join()]);let a=o.filter(({device:l})=>n.includes(l)).map(({device:l,label:u})=>u??l);return n.length===0?s(C,{children:[s("h1",{children:c("approval-your-messages-are-locked")}),s("p",{children:c("approval-only-own-devices-can")}),s(vs,{children:c("approval-to-get-your-messages")})]}):s(C,{children:[s("h1",{children:c("approval-approve-this-browser")}),s("p",{children:c("approval-only-devices-approved-can")}),s("p",{class:"digits approval-code",children:r}),s("p",{class:"hint",children:a.length>0?c("approval-iris-is-open-on",{devices:a.join(", ")}):c("approval-if-device-signed-out")}),s(vs,{children:c("approval-to-type-code")})]})}function Zb({app:t,hasRecoveryKey:e}){let n=K();return s("section",{class:"other-ways","aria-label":c("approval-without-another-device"),children:[s("h2",{children:c("approval-lost-your-other-devices")}),e&&s(z,{class:"screen-form",attempts:n,submit:r=>t.recovery.useWrittenKey(r("key")),children:[s(bt,{label:c("approval-recovery-key-if-written"),name:"key"}),s("button",{type:"submit",class:"button button-quiet",children:c("approval-use-recovery-key")})]}),s("p",{class:"hint",children:c("approval-otherwise-can-go-on",{key:e?"yes":"no"})}),s("button",{type:"button",class:"link",onClick:()=>t.dialog.value="resetIdentity",children:c("start-over-with-new")})]})}function Qb({app:t,isReset:e}){let{attempt:n,problem:r}=K();return s(C,{children:[s("h1",{children:c("approval-browser-not-approved-any")}),s("p",{children:e?c("approval-somebody-chosen-start-over"):c("approval-removed-from-devices-so")}),s("button",{type:"button",class:"button",onClick:()=>n(()=>t.iris.encryption.requestApproval()),children:e?c("approval-me-ask-for-approval"):c("approval-ask-for-approval")}),s(he,{text:r})]})}function ym({app:t}){let{asking:e,postponed:n}=t.keys,r=e.value.find(i=>!n.value.includes(i.device));if(!r||!t.keys.isReady.value||t.panel.value==="devices"||t.dialog.value==="addDevice")return null;let o=()=>t.run(()=>t.iris.encryption.refuse(r.device),c("approval-device-signed-out-if")).then(()=>t.keys.readDevices());return s("div",{class:"notice notice-approval",role:"alert",children:[s("div",{children:[s("strong",{children:c("approval-has-signed-in-as",{device:Lt(r)})}),s("p",{children:c("approval-if-type-code-shows")})]}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:c("approval-type-its-code")}),s("button",{type:"button",class:"link",onClick:()=>{o()},children:c("approval-refuse")}),s("button",{type:"button",class:"link",onClick:()=>n.value=[...n.value,r.device],children:c("approval-later")})]})}function Ps({app:t,close:e}){let n=K(),r=async o=>{await t.iris.encryption.approve(o),await t.keys.readDevices(),e(),N(tc)};return s(V,{title:c("approval-approve-device"),close:e,children:s(z,{attempts:n,submit:o=>r(o("code")),children:[s("p",{class:"form-note",children:c("approval-new-device-shows-code")}),s(bt,{label:c("approval-code-on-new-device"),name:"code",autofocus:!0}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",children:c("approve")})})]})})}function vm({scanned:t,profile:e,signedIn:n}){let r=K(),o=async()=>{let i=await fs(e,t);Ka(),await n(i)};return s("main",{class:"screen","aria-label":c("code-sign-in-with-code"),children:[s(ye,{size:64}),s("h1",{children:c("code-sign-in-as",{user:t.user})}),s("p",{children:c("code-go-on-only-if",{user:t.user})}),s(z,{class:"screen-form",attempts:r,submit:o,children:s("button",{type:"submit",class:"button",children:c("code-sign-in-on-this")})}),s("a",{class:"link",href:"/",onClick:Ka,children:c("cancel")})]})}function nc({children:t,...e}){let[n,r]=y(!1);return s(C,{children:[n?s(ew,{...e}):t,s("button",{type:"button",class:"link other-way",onClick:()=>r(!n),children:n?c("code-use-passkey-or-password"):c("code-use-code-from-another")})]})}function ew({profile:t,signedIn:e,user:n=""}){let r=K();return s(z,{class:"screen-form",attempts:r,submit:i=>kf(t,{user:i("user").trim(),code:i("code")}).then(e),children:[s("p",{children:c("code-on-device-on-which")}),s("label",{children:[c("user-name"),s("input",{class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[c("code-code-from-other-device"),s("input",{class:"field",name:"code",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:c("code-sign-in-with-code-text")})]})}var tw=8,nw=1e3,rw=100,ow=4,sw=/(?<![\p{L}\p{N}._@+-])@([\p{L}\p{M}\p{N}._@+-]{0,64})$/u;function bm(t,e){let n=t.slice(0,e),r=sw.exec(n),o=n.split("`").length%2===0;return r&&!o?{start:r.index,typed:r[1]??""}:void 0}function wm(t,e){let n=pe(e),r=o=>[o,...x(o).split(/[\s-]+/)].some(i=>pe(i).startsWith(n));return t.filter(r).slice(0,tw)}function _m(t){let e=pe(t).replace(/^@/,""),n=o=>` ${pe(o).replace(/[\s-]+/g," ")} `;return[...Ge.peek()].filter(([o,i])=>n(i).includes(n(e))&&!pe(`@${o}`).includes(pe(t))).slice(0,ow).map(([o])=>o)}async function xs(t,e){let n=[],r;do{let{items:o,next:i}=await t.groups.roster(e,rw,r);n.push(...o.filter(({role:a})=>a!=="invited").map(({user:a})=>a)),r=i??void 0}while(r!==void 0&&n.length<nw);return n}function Es({user:t}){return oa(t)?s(C,{children:[" ",s("small",{class:"bot-mark",title:c("bot-mark-meaning"),children:c("bot-mark")})]}):null}function km({app:t,chat:e}){let n=iw(t,e),o=(e.user===void 0?n:[e.user]).map(i=>({user:i,name:x(i)})).filter(({user:i})=>i!==t.user&&oa(i)).map(({name:i})=>i);return o.length===0?null:s("p",{class:"bot-note",role:"note",children:[s(P,{name:"bot",size:16})," ",c("bot-reads-this-chat",{names:new Intl.ListFormat(me()).format(o),count:o.length})]})}function iw(t,e){let[n,r]=y(),o=t.state.value.status==="live",i=e.standing.value==="gone";return O(()=>{if(!o||i||e.group===void 0)return;let a=!0;return xs(t.iris,e.group).then(l=>a&&r({chat:e,users:l}),()=>{}),()=>{a=!1}},[e,o,i,e.lastChange.value]),n?.chat===e&&!i?n.users:[]}function As({app:t}){return t.isServerBusy.value?s("p",{class:"banner",role:"status",children:c("busy-server-busy-messages-will")}):null}var Sm=8;function rc(t,e){return t.keys.isOn&&e.isWritable&&(e.isEncrypted||!e.encryption.value?.allows_plain)}function wt(t,e,n){let r=e.isEncrypted||n.encrypted===!0||n.sending!==void 0;return n.type==="message"&&r&&rc(t,e)}function _n(t,e,n){return wt(t,e,n)&&n.from===t.user&&!e.isPlain(n)}function Pm(t,e,n){return wt(t,e,n)&&(n.from===t.user||e.isAdmin)}async function yr(t,e,n){await(n?t.iris.block(e):t.iris.unblock(e)),or(e,n)}async function Cs(t,e,n,r){let o=oc(n,t.user),i=o.includes(r)?o.filter(a=>a!==r):[...o,r];if(i.length>Sm)return N(c("reaction-too-many",{count:Sm}));await t.run(()=>t.iris.react(e.with,n,i))&&Ee(i.includes(r)?c("reaction-added",{emoji:r}):c("reaction-removed",{emoji:r}))}function oc({reactions:t},e){return t.filter(({users:n})=>n.includes(e)).map(({emoji:n})=>n)}async function xm(t,e){let n=e.edit.value;n&&(e.edit.value=void 0,n.text!==n.item.text&&(await t.run(()=>t.iris.edit(e.with,n.item,n.text))||(e.edit.value??=n)))}async function Em(t,e,n,r,o){for(let i of r)await(n.file?Ef(t,n,e,i,o):t.iris.send({...i.target,text:n.text})),o.throwIfAborted()}function kn(t){navigator.clipboard.writeText(t).then(()=>N(c("copied")),()=>N(c("message-not-copied")))}var aw=[320,200,100];function Am({type:t}){return/^image\/(jpeg|png|webp|gif|avif|heic|heif|bmp)$/.test(t)}function vr(t){return new Promise(e=>{let n=new Image,r=URL.createObjectURL(t),o=()=>{URL.revokeObjectURL(r);let i=n.naturalWidth*n.naturalHeight;e(i>0&&i<=5e7?{width:n.naturalWidth,height:n.naturalHeight}:void 0)};n.onload=o,n.onerror=o,n.src=r})}function Cm(){let t=new OffscreenCanvas(16,16).getContext("2d");if(!t)return!1;let e=new ImageData(16,16);return e.data.set(e.data.map((n,r)=>r%4===3?255:r*37%256)),t.putImageData(e,0,0),t.getImageData(0,0,16,16).data.every((n,r)=>Math.abs(n-(e.data[r]??0))<=2)}async function Om(t,e){let n=await createImageBitmap(t);try{let r=await cw(n),o=r?{thumbnail:r}:{};if(await sc(t))return{blob:t,name:e,width:n.width,height:n.height,...o};let i=t.type==="image/png"||t.type==="image/webp",a=Tm(n,4096),l=await Mm(n,a,i?"image/png":"image/jpeg",.85),u=`${e.replace(/\.[^.]*$/,"")}.${i?"png":"jpg"}`;return{blob:l,name:u,...a,...o}}finally{n.close()}}async function sc(t){return await t.slice(0,4).text()==="GIF8"}async function cw(t){for(let e of aw){let n=await Mm(t,Tm(t,e),"image/jpeg",.6);if(n.size<=16384)return n}}function Tm({width:t,height:e},n){let r=Math.min(1,n/Math.max(t,e));return{width:Math.max(1,Math.round(t*r)),height:Math.max(1,Math.round(e*r))}}function Mm(t,{width:e,height:n},r,o){let i=new OffscreenCanvas(e,n),a=i.getContext("2d");if(!a)throw new Error("the browser gives no canvas");return r==="image/jpeg"&&(a.fillStyle="white",a.fillRect(0,0,e,n)),a.imageSmoothingQuality="high",a.drawImage(t,0,0,e,n),i.convertToBlob({type:r,quality:o})}var Os=32,Im=/^(image|video)\/(?!svg|bmp|mp2t|.*icon)/,Ae=w(void 0),Ts=[],ic=0;async function Wt(t,e,n){let r=ic,o=[];for(let a of n.slice(0,Os))o.push(await lw(t,a));if(ic!==r)return;let i=Ae.value?.chat===e?Ae.value.files:[];i.length+n.length>Os&&N(c("files-too-many",{count:Os})),o.length>0&&(Ae.value={chat:e,files:[...i,...o].slice(0,Os)})}async function lw(t,e){let n=Am(e)&&await vr(e)!==void 0,r={file:e,isPicture:n,isDrawn:n&&Cm(),cancellation:new AbortController};try{if(r.isDrawn&&!await sc(e))return r;let o=await t.iris.files.withoutMetadata(e);return o===e?{...r,keepsLocation:Im.test(e.type)}:{...r,cleaned:o}}catch(o){return{...r,keepsLocation:je(o)!=="file_unreadable"||Im.test(e.type)}}}function Rm(t){t.cancellation.abort(),Lm(t)}function ac(t){if(Ae.value?.chat===t){Ae.value=void 0,ic+=1;for(let{cancellation:e}of[...Ts].reverse())e.abort()}}async function Nm(t,e,n,r,o){let i=e.replyTo.value,a={text:r,...i&&{reply_to:i}},l=Ae.value?.files.filter(({file:u})=>u.size<=hn)??[];Ts=l;try{for(let u of l)await uw(t,e,u,n,a)&&(Lm(u),a={text:""},e.takeReply(),t.toEnd(e),o())}finally{Ts===l&&(Ts=[])}}async function uw(t,e,n,r,o){let i=n.cancellation.signal;if(i.aborted)return!1;try{let a=r?{blob:n.file}:await dw(n);await mr(t,{...e.target,...a,...o},i)}catch(a){if(!i.aborted)throw a}return!i.aborted}async function dw({file:t,isDrawn:e,cleaned:n=t}){return e?Om(n,t.name).catch(()=>{throw new F("file_undecodable",c("files-picture-undecodable",{name:t.name}))}):{blob:n}}function Lm(t){let e=Ae.value?.files.filter(n=>n!==t)??[];Ae.value=Ae.value&&e.length>0?{chat:Ae.value.chat,files:e}:void 0}function Sn(t){let e=Xt(()=>t&&URL.createObjectURL(t),[t]);return O(()=>e===void 0?void 0:()=>URL.revokeObjectURL(e),[e]),e}function Dm({app:t,chat:e}){let n=$(null),r=({currentTarget:o})=>{on()&&o.form?.querySelector("textarea")?.focus(),Wt(t,e,[...o.files??[]]),o.value=""};return s(C,{children:[s(X,{icon:"attach",label:c("files-attach"),onClick:()=>n.current?.click()}),s("input",{ref:n,type:"file",multiple:!0,hidden:!0,onChange:r})]})}function jm({app:t,chat:e}){let n=ps.value.filter(r=>"to"in r?r.to===e.user:r.group===e.group);return s(C,{children:[n.length>0&&s("ul",{class:"uploads","aria-label":c("files-uploads"),children:n.map(r=>s(fw,{app:t,upload:r},r.id))}),Ae.value?.chat===e&&s(mw,{app:t,chat:e,files:Ae.value.files})]})}function fw({app:t,upload:e}){let{id:n,name:r,done:o,size:i,state:a,error:l}=e,u=a==="waiting"?c("files-upload-waits"):c("files-progress",{done:Re(o),size:Re(i)});return s("li",{class:"upload",children:[s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:r}),a==="failed"?s("small",{role:"alert",class:"is-wrong",children:ge(l?.code??"")}):s("small",{children:u}),a!=="failed"&&s("progress",{value:o,max:Math.max(i,1),"aria-label":r})]}),a==="failed"&&s(X,{icon:"retry",label:c("try-again"),onClick:()=>{t.run(()=>t.iris.files.resume(n))}}),s(X,{icon:"close",label:c("files-cancel-upload",{name:r}),onClick:()=>{t.run(()=>t.iris.files.cancel(n))}})]})}function mw({app:t,chat:e,files:n}){let[r,o]=y(!1),[i,a]=y(""),l=K(),u=n.some(({isDrawn:h,cleaned:p})=>h||p!==void 0),d=n.filter(({file:h,keepsLocation:p})=>p&&h.size<=hn).map(({file:h})=>Y(h.name)),f=()=>ac(e);ue(()=>()=>ac(e),[e]);let m=()=>Nm(t,e,r,i.trim(),()=>a(""));return s(V,{title:c("files-send-to",{name:e.name.value}),close:f,isKept:!0,children:s(z,{attempts:l,submit:m,children:[s("ul",{class:`offered${n.length===1?" is-single":""}`,children:n.map(h=>s(pw,{offered:h},h))}),n.length>1&&d.length>0&&s("p",{class:"hint is-wrong offered-warning",children:c("files-with-location",{names:d.join(", ")})}),s("input",{class:"field",dir:"auto",autofocus:!0,autocomplete:"off",maxLength:4e3,placeholder:c("files-caption"),"aria-label":c("files-caption"),value:i,onInput:h=>a(h.currentTarget.value),onPaste:h=>{Wt(t,e,[...h.clipboardData?.files??[]])}}),n.some(({isPicture:h,isDrawn:p})=>h&&!p)&&s("p",{class:"hint",children:c("files-no-canvas")}),u&&s(ee,{label:c("files-as-file"),hint:c("files-as-file-hint"),on:r,set:o,disabled:l.isBusy}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:f,children:c("cancel")}),s("button",{type:"submit",class:"button",disabled:n.every(({file:h})=>h.size>hn),children:[l.isBusy&&s("span",{class:"spinner","aria-hidden":"true"})," ",c("files-send")]})]})]})})}function pw({offered:t}){let{file:e,isPicture:n,keepsLocation:r}=t,o=e.size>hn,i=Sn(n?e:void 0),a=Y(e.name);return s("li",{children:[i===void 0?s("span",{class:"file-icon",children:s(P,{name:"file"})}):s("img",{src:i,alt:""}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:a}),s("small",{children:Re(e.size)}),(o||r)&&s("small",{role:"alert",class:"is-wrong",children:o?ge("file_too_large"):c("files-keeps-location")})]}),s(X,{icon:"close",label:c("files-leave-out",{name:a}),onClick:()=>Rm(t)})]})}var Ms="mention-list";function Bm(t,e,n,r,o){let[i,a]=y(),[l,u]=y(),[d,f]=y(),m=bm(n,r),h=m!==void 0;if(O(()=>{if(!h)return f(void 0);e.group!==void 0&&xs(t.iris,e.group).then(a,()=>{})},[t,e,h]),!m||m.start===d)return{list:null,attributes:{},takeKey:()=>!1};let p=e.timeline.items.flatMap(({type:I,from:B})=>I==="message"?B:[]).reverse(),v=e.user===void 0?[...p.filter(I=>i?.includes(I)??!0),...i??[]]:[e.user],S=wm([...new Set(v)].filter(I=>I!==t.user),m.typed),_=Math.max(0,S.indexOf(l??"")),T=S[_];if(T===void 0)return{list:null,attributes:{},takeKey:()=>!1};let M=I=>o(m.start,`@${I} `),D=({key:I,shiftKey:B})=>{if(I==="ArrowDown"||I==="ArrowUp")u(S.at((_+(I==="ArrowDown"?1:-1))%S.length));else if((I==="Enter"||I==="Tab")&&!B)M(T);else if(I==="Escape")f(m.start);else return!1;return!0};return{list:s("div",{class:"completions",id:Ms,role:"listbox","aria-label":c("composer-mention"),children:S.map(I=>s("button",{type:"button",id:`${Ms}-${I}`,role:"option",tabIndex:-1,"aria-selected":I===T,onMouseDown:B=>B.preventDefault(),onClick:()=>M(I),children:[s(Z,{name:x(I),size:"s"}),s("span",{children:x(I)}),s("small",{children:["@",I]})]},I))}),takeKey:D,attributes:{"aria-autocomplete":"list","aria-controls":Ms,"aria-activedescendant":`${Ms}-${T}`}}}var hw=160,gw=.1,Fm=["👍","❤️","😂","😮","😢","🙏"],Is;async function Um(){if(Is)return Is;let t=await fetch(new URL(`emoji-${be()}.json`,import.meta.url)),{groups:e}=await t.json(),n=vw(e.flatMap(({emoji:r})=>r));return Is=e.map(({name:r,emoji:o})=>({name:r,emoji:o.filter(i=>!n.has(i[3])).map(yw)})),Is}function Km(t,e){let n=pe(e).split(/\s+/),r=t.flatMap(({emoji:i})=>i).filter(({character:i,words:a})=>i===e||n.every(l=>a.includes(l))),o=({name:i,words:a})=>` ${pe(i)} `.includes(` ${n.join(" ")} `)?0:n.every(l=>` ${a}`.includes(` ${l}`))?1:2;return[0,1,2].flatMap(i=>r.filter(a=>o(a)===i)).slice(0,hw)}function cc({character:t,tones:e},n){return e[n-1]??t}function yw([t,e,n,r,...o]){return{character:t,name:e,tones:o,words:pe(`${e} ${n}`)}}function vw(t){let e=document.createElement("canvas").getContext("2d");if(!e)return new Set;e.font=`24px ${getComputedStyle(document.body).getPropertyValue("--font-emoji")}`;let n=e.measureText("😀").width,o=[...new Map(t.toReversed().map(([i,,,a])=>[a,i]))].filter(([,i])=>Math.abs(e.measureText(i).width-n)>n*gw);return new Set(o.map(([i])=>i))}var Wm=8,bw={ArrowLeft:-1,ArrowRight:1,ArrowUp:-Wm,ArrowDown:Wm},ww=["✋","✋🏻","✋🏼","✋🏽","✋🏾","✋🏿"];function Rs({app:t,pick:e}){let[n,r]=y(),[o,i]=y(""),[a,l]=y(0),u=$(null),d=$(null),f=$(!1);O(()=>{Um().then(r,()=>r("failed"))},[]),ue(()=>{on()&&d.current?.focus()},[]);let m=Array.isArray(n)?n:[],h=o.trim(),p=h===""?m[a]?.emoji??[]:Km(m,h),v=t.preferences.value.skinTone??0,S=()=>[...u.current?.querySelectorAll(".emoji")??[]],_=I=>{I.key!=="Enter"&&I.key!=="ArrowDown"||(I.preventDefault(),f.current=n===void 0,S()[0]?.focus())};ue(()=>{n===void 0||!f.current||(f.current=!1,document.activeElement===d.current&&S()[0]?.focus())});let T=I=>{f.current=!1,i(I)},M=(I,B)=>{let E=bw[I.key];E!==void 0&&(I.preventDefault(),(B+E<0?d.current:S()[Math.min(B+E,p.length-1)])?.focus())},D=I=>{i(""),l(I)},U=h===""?m[a]?.name:c("emoji-found",{count:p.length});return Array.isArray(n)||(U=n==="failed"?c("emoji-failed"):c("emoji-loading")),s("div",{class:"emoji-picker",children:[s("div",{class:"emoji-head",children:[s("input",{ref:d,type:"search",placeholder:c("emoji-search"),"aria-label":c("emoji-search"),value:o,onInput:I=>T(I.currentTarget.value),onKeyDown:_}),s("select",{"aria-label":c("emoji-tone"),title:c("emoji-tone"),value:v,onChange:I=>{t.prefer({skinTone:Number(I.currentTarget.value)})},children:ww.map((I,B)=>s("option",{value:B,children:I},I))})]}),s("p",{class:"emoji-title",role:"status",children:U}),s("div",{class:"emoji-grid",ref:u,children:p.map((I,B)=>s("button",{type:"button",class:"emoji",tabIndex:B===0?0:-1,"aria-label":I.name,title:I.name,onClick:()=>e(cc(I,v)),onKeyDown:E=>M(E,B),children:cc(I,v)},I.character))},`${a} ${h}`),s("div",{class:"emoji-groups",children:m.map(({name:I,emoji:B},E)=>s("button",{type:"button","aria-label":I,title:I,"aria-pressed":h===""&&E===a,onClick:()=>D(E),children:B[0]?.character},I))})]})}var _w=30*6e4,kw=["audio/mp4;codecs=mp4a.40.2","audio/webm;codecs=opus","audio/mp4","audio/ogg;codecs=opus"];function $m(){return typeof MediaRecorder<"u"&&navigator.mediaDevices!==void 0}var Ns=class t{durationMs=w(0);isStopped=w(!1);#e;#t;static async start(){return new t(await navigator.mediaDevices.getUserMedia({audio:!0}))}constructor(e){let n=kw.find(u=>MediaRecorder.isTypeSupported(u))??"",r=new MediaRecorder(e,{mimeType:n,audioBitsPerSecond:48e3}),o=[],i=performance.now(),a=()=>{this.durationMs.value=performance.now()-i,this.durationMs.value>=_w&&r.state!=="inactive"&&r.stop()},l=setInterval(a,200);r.ondataavailable=({data:u})=>o.push(u),this.#e=r,this.#t=new Promise(u=>{r.onstop=()=>{clearInterval(l),a();for(let m of e.getTracks())m.stop();this.isStopped.value=!0;let[d=""]=(o[0]?.type||n).split(";"),f=`voice.${d==="audio/mp4"?"m4a":d.replace("audio/","")}`;u({blob:new Blob(o,{type:d}),name:f,duration_ms:Math.max(1,this.durationMs.value)})}}),r.start()}stop(){return this.#e.state!=="inactive"&&this.#e.stop(),this.#t}};function Ls(t){let e=Math.round(t/1e3);return`${Math.floor(e/60)}:${String(e%60).padStart(2,"0")}`}var uc=w(new Map);function qm(t,e){let n=[...uc.value].filter(([r])=>r!==t);uc.value=new Map(e?[...n,[t,e]]:n)}function Hm({app:t,chat:e}){let n=$(null),r=$(!1),o=uc.value.get(e),i=async()=>{if(r.current)return;r.current=!0;let u=await Ns.start().catch(()=>N(c("files-no-microphone")));r.current=!1,u&&(t.open.value!==e||!n.current)?await u.stop():u&&qm(e,u)},a=()=>qm(e,void 0),l=$(!1);return ue(()=>{l.current&&!o&&n.current?.form?.querySelector("textarea")?.focus(),l.current=o!==void 0},[o]),s(C,{children:[s("button",{ref:n,type:"button",class:"send","aria-label":c("files-record"),title:c("files-record"),disabled:!$m()||o!==void 0,onClick:()=>{i()},children:s(P,{name:"microphone"})}),o&&s(Sw,{app:t,chat:e,recording:o,end:a})]})}function Sw({app:t,chat:e,recording:n,end:r}){let o=$(null),[i,a]=y(!1),[l]=y(()=>new AbortController);O(()=>(o.current?.focus(),()=>{n.stop()}),[n]);let u=async()=>{if(i)return;a(!0);let m=e.replyTo.value;try{if(await mr(t,{...e.target,...await n.stop(),...m&&{reply_to:m}},l.signal),l.signal.aborted)return;e.takeReply(),t.toEnd(e),r()}catch(h){l.signal.aborted||N(oe(h)),a(!1)}},d=()=>{l.abort(),r()},f=m=>{m.key==="Escape"&&(m.stopPropagation(),d())};return s("div",{class:"recording",role:"toolbar","aria-label":c("files-kind-voice"),onKeyDown:f,children:[s(X,{icon:"trash",label:c("files-discard-recording"),onClick:d}),s("span",{class:`recording-light${n.isStopped.value?"":" is-on"}`}),s("span",{role:"timer",children:Ls(n.durationMs.value)}),s("span",{class:"recording-state",children:c(n.isStopped.value?"files-recording-stopped":"files-recording")}),s("button",{ref:o,type:"button",class:"send","aria-label":c("files-send-recording"),title:c("files-send-recording"),onClick:()=>{u()},children:s(P,{name:"send"})})]})}var lc;function Xm({app:t,chat:e,file:n,failed:r}){let o=$(null),[i,a]=y(void 0),[l,u]=y(!1),[d,f]=y(0),m=Sn(i),h=mn(n)!==void 0,p=n.duration_ms??0,v=()=>{h?pn(n):o.current?l?o.current.pause():o.current.play().catch(()=>{}):Bt(t,e,n).then(a,T=>(ms(T)?r:N)(oe(T)))},S=({currentTarget:T})=>{lc!==T&&lc?.pause(),lc=T,u(!0)},_=({currentTarget:T})=>{o.current&&(o.current.currentTime=T.valueAsNumber)};return s("div",{class:"voice-note",children:[s("button",{type:"button",class:"file-icon","aria-label":c(h?"cancel":l?"files-pause":"files-play"),onClick:v,children:h?s("span",{class:"spinner","aria-hidden":"true"}):s(P,{name:l?"pause":"play"})}),s("input",{type:"range",step:p/2e4,max:p/1e3,value:d/1e3,disabled:m===void 0,"aria-label":c("files-position"),"aria-valuetext":Ls(d),onInput:_}),s("small",{children:Ls(d>0?d:p)}),m!==void 0&&s("audio",{ref:o,src:m,autoplay:!0,onPlay:S,onPause:()=>u(!1),onTimeUpdate:({currentTarget:T})=>f(T.ended?0:T.currentTime*1e3),onError:()=>r(c("files-cannot-play"))})]})}var dc=32768,Pw=4e3,xw=168,zm="composer-subject",Ew=new TextEncoder;function fc(){let t=document.querySelector(".composer textarea");return t?.focus(),t!==null}function Gm({app:t,chat:e}){let n=$(null),r=$(void 0),[o,i]=y(0),a=t.tool.value==="emoji",l=g=>{g!==a&&(t.tool.value=g?"emoji":"none")},u=e.edit.value,d=u?.item??e.replyTo.value,f=u?.text??e.draft.value,m=f.length>dc/4?Ew.encode(f).length:0,h=m>dc,p=!u&&rc(t,e),v=f.trim()==="",S=!h&&(!v||u?.item.file!==void 0);ue(()=>{(d||on())&&n.current?.focus(),u&&n.current?.setSelectionRange(f.length,f.length)},[d?.key,u===void 0]),ue(()=>{let g=n.current;g&&(g.style.height="auto",g.style.height=`${Math.min(g.scrollHeight,xw)}px`)},[f]),O(()=>{let g=({target:R})=>{R.closest(".composer")||l(!1)};return document.addEventListener("pointerdown",g),()=>document.removeEventListener("pointerdown",g)},[a]);let _=g=>{clearTimeout(r.current),g&&(r.current=setTimeout(()=>_(!1),Pw)),t.iris.typing(e.target,g).catch(()=>{})},T=g=>{i(g.selectionStart),u?e.edit.value={...u,text:g.value}:t.setDraft(e,g.value)},M=(g,R)=>{let G=n.current;G&&(G.setRangeText(g,R??G.selectionStart,G.selectionEnd,"end"),G.focus(),T(G))},D=Bm(t,e,f,o,(g,R)=>M(R,g)),U=()=>{S&&(_(!1),l(!1),u?xm(t,e):t.send(e,f),n.current?.focus())},I=()=>{(u?e.edit:e.replyTo).value=void 0},B=()=>{let g=e.timeline.items.findLast(R=>_n(t,e,R));return g?.type!=="message"||e.timeline.state.value.has_newer?!1:(e.beginEdit(g),!0)},E=g=>{if(D.takeKey(g))return!0;let{key:R,shiftKey:G,ctrlKey:te,metaKey:ve,altKey:$h}=g;if(R==="ArrowUp"&&$h)return Aw();if(R==="ArrowUp"&&f===""&&!d)return B();let Ic=R==="Enter"&&(t.preferences.value.sendWithEnter?!G:te||ve);return Ic&&U(),Ic},W=g=>{g.key!=="Escape"||!(a||d)||g.target.closest("dialog")||(g.stopPropagation(),a?l(!1):I(),n.current?.focus())},k=g=>{let R=[...g.clipboardData?.files??[]];R.length===0||!p||g.clipboardData?.types.includes("text/rtf")||(g.preventDefault(),Wt(t,e,R))};return s("div",{class:"composer",onKeyDown:W,children:[s(jm,{app:t,chat:e}),a&&s("div",{class:"composer-popup",role:"dialog","aria-label":c("composer-emoji"),children:s(Rs,{app:t,pick:M})}),D.list,s("form",{class:"composer-box",onSubmit:g=>{g.preventDefault(),U()},children:[d&&s("div",{class:"composer-subject",children:[s("div",{id:zm,class:`quote ink-${u?0:Ut(d.from)}`,children:[s("span",{class:"quote-name",children:[s(P,{name:u?"compose":"reply",size:14})," ",u?c("composer-editing"):d.from===t.user?c("composer-replying-to-self"):c("composer-replying",{name:x(d.from)})]}),s("span",{class:"quote-text",dir:"auto",children:ce(d,t.user)})]}),s(X,{icon:"close",label:u?c("composer-cancel-edit"):c("composer-cancel-reply"),onClick:I})]}),p&&s(Dm,{app:t,chat:e}),s("button",{type:"button",class:"icon-button","aria-label":c("composer-emoji"),title:c("composer-emoji"),"aria-expanded":a,onClick:()=>l(!a),children:s(P,{name:"smile"})}),s("textarea",{ref:n,rows:1,dir:"auto",placeholder:c("composer-placeholder"),"aria-label":c("composer-label",{name:e.name.value}),"aria-describedby":d&&zm,...D.attributes,value:f,onKeyDown:g=>{E(g)&&(g.preventDefault(),g.stopPropagation())},onKeyUp:g=>i(g.currentTarget.selectionStart),onClick:g=>i(g.currentTarget.selectionStart),onPaste:k,onInput:({currentTarget:g})=>{T(g),u||_(g.value!=="")}}),m>0&&s("span",{class:`composer-count${h?" is-over":""}`,children:(dc-m).toLocaleString(me())}),v&&p?s(Hm,{app:t,chat:e}):s("button",{type:"submit",class:"send","aria-label":u?c("save"):c("composer-send"),title:u?c("save"):c("composer-send"),disabled:!S,children:s(P,{name:u?"check":"send"})})]})]})}function Aw(){let t=[...document.querySelectorAll(".timeline article")].at(-1);return t?.focus(),t!==void 0}function Jm({app:t,chat:e}){let[n,r]=y(0);return O(()=>{let o=a=>{a.dataTransfer?.types.includes("Files")&&(a.preventDefault(),a.type==="dragenter"&&r(l=>l+1),a.type==="dragleave"&&r(l=>Math.max(0,l-1)),a.type==="drop"&&(r(0),Wt(t,e,[...a.dataTransfer.files])))},i=new AbortController;for(let a of["dragenter","dragover","dragleave","drop"])addEventListener(a,o,{signal:i.signal});return()=>i.abort()},[t,e]),n===0?null:s("div",{class:"drop-zone",children:[s(P,{name:"download",size:36}),s("p",{children:c("chat-drop",{name:e.name.value})})]})}function Vm(){return s("details",{class:"limits-of-encryption",children:[s("summary",{children:c("limits-what-encryption-does-not")}),s("section",{"aria-label":c("limits-what-server-still-sees"),children:[s("h3",{children:c("limits-what-server-still-sees")}),s("ul",{class:"facts",children:[s("li",{children:c("limits-who-talks-whom-when")}),s("li",{children:c("limits-roughly-how-long-each")}),s("li",{children:c("limits-names-descriptions-groups-their")}),s("li",{children:c("limits-name-names-devices")}),s("li",{children:c("limits-what-received-read")}),s("li",{children:c("limits-when-online-or-typing")}),s("li",{children:c("limits-your-network-addresses")})]}),s("p",{class:"hint",children:c("limits-does-not-see-what")})]}),s("section",{"aria-label":c("limits-your-devices-and-your"),children:[s("h3",{children:c("limits-your-devices-and-your")}),s("p",{class:"hint",children:c("limits-anybody-who-one-devices")})]}),s("section",{"aria-label":c("limits-administrator"),children:[s("h3",{children:c("limits-administrator")}),s("p",{class:"hint",children:c("limits-administrator-takes-over")})]}),s("section",{"aria-label":c("limits-dishonest-server"),children:[s("h3",{children:c("limits-dishonest-server")}),s("ul",{class:"facts",children:[s("li",{children:c("limits-could-pretend-be-somebody")}),s("li",{children:c("limits-could-hold-back-messages")}),s("li",{children:c("limits-could-hide-member-or")}),s("li",{children:c("limits-could-deliver-changed-version")})]})]}),s("section",{"aria-label":c("limits-also-good-to-know"),children:[s("h3",{children:c("limits-also-good-to-know")}),s("ul",{class:"facts",children:[s("li",{children:c("limits-reader-can-prove-others")}),s("li",{children:c("limits-protection-from-future-quantum")}),s("li",{children:c("limits-no-independent-experts-reviewed")})]})]})]})}var Cw=150;function br(t,e){let n=t.trim(),[r,o]=y();O(()=>{if(!ut()||n==="")return;let h=!0,p=S=>h&&o({wanted:n,users:S}),v=setTimeout(()=>{yd(n).then(p,()=>p(void 0))},Cw);return()=>{h=!1,clearTimeout(v)}},[n]);let i=r?.wanted===n,a=i?r.users:void 0,l=h=>[h,x(h)].some(p=>Nt(p).includes(Nt(n))),u=[...new Set([...e.filter(l),...a??[]])],d=wa(t,[...new Set([...e,...u])]);if(!ut()||d.is!=="unknown"&&d.is!=="invalid")return{typed:d,matches:u};if(!i)return{typed:{is:"searching"},matches:u};if(!a)return{typed:d,matches:u};let[f,m]=u;return f===void 0?{typed:{is:"nobody"},matches:u}:{typed:m===void 0?{is:"known",user:f}:{is:"ambiguous",users:u},matches:u}}function wr(t,e,n){let[r,o]=y(),i=kr(e);return O(()=>{r===void 0||r===t&&e.is==="searching"||(o(void 0),!(r!==t||i===void 0)&&[i,x(i)].some(a=>Nt(a)===Nt(t.trim()))&&n(i))}),()=>{e.is==="searching"?o(t):i!==void 0&&n(i)}}function _e({user:t}){let e=x(t);return s("span",{children:[s("bdi",{children:e}),e!==t&&s("small",{class:"hint",children:[" ",t]}),s(Es,{user:t})]})}function _r({id:t,typed:e}){let n=e.is==="invalid"||e.is==="nobody"||e.is==="ambiguous"&&!ut(),r=e.is==="known"?c("names-found",{name:x(e.user)}):c("names-type-first-letters-of");return s("p",{id:t,class:`hint${n?" is-wrong":""}`,role:"status",children:ut()&&(e.is==="known"||e.is==="nothing")?r:Fo(e)})}function kr(t){return t.is==="known"||t.is==="unknown"?t.user:void 0}function Ds({app:t}){return s("button",{type:"button",class:"button",onClick:()=>{t.dialog.value="turnOnEncryption"},children:c("turn-on-encryption")})}function Ym({app:t}){if(t.keys.isOn||t.preferences.value.wasOfferedEncryption)return null;let e=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({wasOfferedEncryption:!0})};return s("section",{class:"banner offer","aria-label":c("plain-offer-of-encryption"),children:[s("p",{children:c("plain-iris-can-now-encrypt")}),s(Ds,{app:t}),s("button",{type:"button",class:"link",onClick:e,children:c("not-now")})]})}function Zm({app:t,chat:e}){if(t.keys.isOn)return null;let n=e.newest.value?.item;return!e.waiting.value.some(({failed:o})=>o?.name==="encryption_required")&&n?.type!=="unreadable"?null:s("div",{class:"composer-note",role:"status",children:[s("p",{children:c("plain-chat-encrypted-read-write")}),s(Ds,{app:t})]})}function Qm({app:t,close:e}){return s(Qe,{title:c("plain-turn-on-encryption"),close:e,children:[s("div",{class:"form",children:[s("p",{children:c("plain-only-people-in-chat")}),s("p",{children:c("plain-colleagues-who-not-turned")}),s("p",{children:c("plain-then-do-same-on")})]}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:e,children:c("not-now")}),s("button",{type:"button",class:"button",onClick:()=>{t.turnOnEncryption()},children:c("plain-turn-on")})]})]})}var Ow=100;function ep(t,e){let n=e.encryption.value,r=i=>({icon:"unlocked",title:c("lock-not-encrypted"),text:i});if(!t.keys.isOn)return r(c("lock-encryption-off-in-browser"));if(!n)return{icon:"shield",title:c("encryption"),text:c("lock-iris-cannot-look-up")};if(e.isEncrypted)return{icon:"lock",title:c("lock-encrypted-end-to-end"),text:c("lock-messages-locked-on-sender")};if(n.allows_plain)return r(c("lock-chose-write-without-encryption"));let o=Tw(t,e);return e.timeline.items.some(i=>e.isPlain(i))?r(c("lock-whoever-runs-server-can",{next:o??c("lock-next-one-turns-encryption")})):o?{icon:"shield",title:c("lock-waiting-to-encrypt"),text:o}:{icon:"lock",title:c("lock-encrypted-from-first-message"),text:c("lock-what-write-locked-on")}}function Tw(t,e){return t.keys.isServerOld?c("lock-server-too-old-encrypt"):e.shutOut.length>0?c("lock-your-messages-wait-until",{reason:fn(e.shutOut)}):void 0}function tp({app:t,chat:e}){let n=e.encryption.value,r=n!==void 0&&n.encrypted_from!==null&&n.without_keys.length===0&&e.awaited.length===0,o=[e,t.keys.changed.value,t.state.value.status==="live",r?0:e.lastSeq.value];O(()=>{t.keys.readConversation(e)},o);let{icon:i,title:a}=ep(t,e),l=()=>t.panel.value=t.panel.value==="encryption"?"none":"encryption";return i!=="unlocked"||!t.keys.isOn?s(X,{icon:i,label:a,class:"lock",onClick:l}):s("button",{type:"button",class:"lock lock-open",onClick:l,children:[s(P,{name:i,size:16})," ",a]})}function np({app:t,chat:e,close:n}){let{icon:r,title:o,text:i}=ep(t,e);return O(()=>{t.keys.readConversation(e)},[e,e.timeline.items,e.waiting.value]),s(Kt,{title:c("encryption"),close:n,children:[s("div",{class:"person-big",children:[s("span",{class:"screen-icon",children:s(P,{name:r,size:36})}),s("h3",{children:o}),s("p",{class:"hint",children:i}),!t.keys.isOn&&s(Ds,{app:t})]}),t.keys.isOn&&s(Mw,{app:t,chat:e})]})}function Mw({app:t,chat:e}){let n=e.encryption.value;return s(C,{children:[n&&s(Iw,{app:t,chat:e,state:n}),n?.confirmed_by&&s("section",{"aria-label":c("members"),children:[s("h3",{children:c("lock-members-first-seen-from",{name:x(n.confirmed_by)})}),s("p",{class:"hint",children:c("lock-browser-learned-from-them")})]}),s("section",{"aria-label":c("lock-safety-numbers"),children:[s("h3",{children:c("lock-safety-numbers")}),s("p",{class:"hint",children:c("lock-do-not-do-be")}),e.user===void 0?s(Dw,{app:t,chat:e}):e.user!==t.user&&s(mc,{app:t,user:e.user})]}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(P,{name:"devices"})," ",c("lock-your-devices-and-recovery")]}),s(Vm,{})]})}function Iw({app:t,chat:e,state:n}){let{undecrypted:r,without_keys:o,not_admitted:i,unconfirmed:a}=n,{encryption:l}=t.iris,u=o.filter(d=>!e.awaited.includes(d));return s(C,{children:[t.keys.offersPlainText(e)&&s(ee,{label:c("lock-write-without-encryption"),hint:c("lock-whoever-runs-server-can-read"),on:n.allows_plain,set:d=>{t.keys.change(()=>l.allowPlain(e.with,d))}}),s(Nw,{app:t,chat:e,users:a}),e.isGroup&&Rw(t,e).map(d=>s("section",{"aria-label":c("lock-is-this-still",{name:x(d)}),children:[s("h3",{children:c("lock-is-this-still",{name:x(d)})}),s(mc,{app:t,user:d})]},d)),r>0&&s("p",{class:"hint",children:c("lock-one-message-messages-not",{count:r})}),e.awaited.length>0&&s("section",{"aria-label":c("invited-not-here-yet"),children:[s("h3",{children:c("invited-not-here-yet")}),s("p",{class:"hint",children:zo(e.awaited)})]}),u.length>0&&s("section",{"aria-label":c("cannot-read-yet"),children:[s("h3",{children:c("cannot-read-yet")}),s("p",{class:"hint",children:Go(u)})]}),s(Lw,{app:t,chat:e,users:i})]})}function Rw(t,e){let n=e.waiting.value.map(({number:r})=>t.keys.waits.value.get(r));return[...new Set(n.flatMap(r=>r?.name==="identity_changed"&&r.user?[r.user]:[]))]}function Nw({app:t,chat:e,users:n}){let[r]=n;return r===void 0?null:s("section",{"aria-label":c("lock-who-will-read-your"),children:[s("h3",{children:c("lock-who-will-read-your")}),s("p",{class:"hint",children:c("lock-messages-here-wait-until")}),s("ul",{children:n.map(o=>s("li",{class:"member",children:s("span",{class:"member-name",children:s(_e,{user:o})})},o))}),s("button",{type:"button",class:"button",onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),c("lock-admitted"))},children:n.length===1?c("lock-admit",{name:x(r)}):c("lock-admit-all",{count:n.length})})]})}function Lw({app:t,chat:e,users:n}){return n.length===0?null:s("section",{"aria-label":c("lock-not-admitted"),children:[s("h3",{children:c("lock-not-admitted")}),s("p",{class:"hint",children:c("lock-server-lists-these-people")}),s("ul",{children:n.map(r=>s("li",{class:"member",children:[s("span",{class:"member-name",children:s(_e,{user:r})}),s("button",{type:"button",class:"button button-quiet","aria-label":c("lock-admit",{name:x(r)}),onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),c("lock-admitted"))},children:c("lock-admit-text")})]},r))})]})}function Dw({app:t,chat:e}){let[n,r]=y([]),[o,i]=y(null),[a,l]=y(),u=d=>t.run(async()=>{let f=await t.iris.groups.roster(e.group??"",Ow,d),m=f.items.map(({user:h})=>h).filter(h=>h!==t.user);r(d===void 0?m:[...n,...m]),i(f.next)});return O(()=>{e.standing.value==="member"&&u()},[e]),s(C,{children:[s("ul",{children:n.map(d=>s("li",{children:[s("button",{type:"button",class:"row-button disclosure","aria-expanded":a===d,onClick:()=>l(a===d?void 0:d),children:[s("span",{class:"member-name",children:s(_e,{user:d})}),s(P,{name:"down",size:18})]}),a===d&&s(mc,{app:t,user:d})]},d))}),o!==null&&s("button",{type:"button",class:"link",onClick:()=>{u(o)},children:c("show-more")})]})}function mc({app:t,user:e}){let[n,r]=y(),{encryption:o}=t.iris;return O(()=>{o.contact(e).catch(oe).then(r)},[e,t.keys.changed.value]),n===void 0?s("span",{class:"skeleton skeleton-block",role:"status","aria-label":c("lock-loading-safety-number")}):typeof n=="string"?s("p",{class:"hint safety-missing",children:n}):s("div",{children:[s("p",{class:"digits safety-number",children:n.safety_number}),n.trust==="changed"&&s("p",{class:"hint",children:le("lock-number-new-because-keys",{name:x(e),advice:n.blocks_sending&&c("lock-ask-them-in-person")})}),n.blocks_sending&&s("button",{type:"button",class:"button",onClick:()=>{t.keys.accept(e)},children:c("lock-accept")}),s(ee,{label:c("lock-mark-as-compared"),hint:c("lock-if-number-ever-changes"),on:n.trust==="compared",set:i=>{t.keys.change(()=>o.setCompared(n,i))}}),s("p",{class:"hint devices-of",children:c("lock-devices-of",{name:x(e),devices:n.devices.join(", ")||c("lock-no-devices")})})]})}var rp=24,op=120;function pc(t,e){let n=t.map(pe),r=pe(e.replace(/\s+/g," ")),o=n.join("").indexOf(r);if(o<0)return;let i=n.flatMap((u,d)=>Array.from({length:u.length},()=>d)),a=i[o]??0,l=Math.max((i[o+r.length-1]??0)+1,i[o+r.length]??t.length);return[a,l]}function sp(t,e){let n=[...t.replace(/\s+/g," ")],r=pc(n,e);if(!r)return{before:"",match:"",after:n.slice(0,op).join("")};let[o,i]=r,a=n.slice(Math.max(0,o-rp),o).join("");return{before:o>rp?`…${a.replace(/^\S* /,"")}`:a,match:n.slice(o,i).join(""),after:n.slice(i,i+op).join("")}}var Pn=200,jw=150,Bw=3e3,js=class{results=w({hits:[],isRunning:!0,since:null});#e;#t;#n;#r;#o;#s=!1;#i=new Set;#a=!1;#c=!1;constructor(e,n,r,o){this.#e=e,this.#t=()=>Fw(e,n,r),this.#n=o,this.#r=[e.onNotice("fetching",()=>this.results.value.hits.length<Pn&&this.#d()),e.onNotice("timeline_changed",({conversation:i,keys:a,gone:l})=>{let u=new Set([...a,...l]);this.#i.add(i),this.#l(({item:d})=>d.conversation===i&&u.has(d.key))}),e.onNotice("timeline_stale",()=>{this.#a=!0,this.#l(()=>!0)})],this.#o=setTimeout(()=>{this.#p()},jw)}close(){this.#c=!0,clearTimeout(this.#o);for(let e of this.#r)e()}#l(e){let n=this.results.value.hits.filter(e);(async()=>{for(let o of n)this.#c||await this.#u(o)})().catch(this.#n)}async#u(e){let{key:n}=e.item,{items:r}=await this.#e.items("with"in e?{with:e.with}:{group:e.group},{around:n,limit:1}),o=r.find(a=>a.key===n&&a.type===e.item.type),i=this.results.value.hits.flatMap(a=>ip(a,e)?o?{...a,item:o}:[]:a);this.results.value={...this.results.value,hits:i}}#d(){this.#s=!0,this.#o??=setTimeout(()=>{this.#p()},Bw)}async#p(){let{isRunning:e}=this.results.value,n={hits:[],isRunning:e,since:null};this.#s=!1,this.#a=!1,this.#i.clear();try{for await(let{hits:r,since:o}of this.#t()){if(this.#c)return;n={hits:Uw((e?this.results.value:n).hits,r),isRunning:e,since:o},e&&(this.results.value=n)}}catch(r){this.#n(r)}this.results.value={...n,isRunning:!1},this.#l(({item:r})=>this.#a||this.#i.has(r.conversation)),this.#o=void 0,this.#s&&!this.#c&&this.#d()}};async function*Fw(t,e,n){let r={limit:Pn,...n&&{place:n}};yield*t.search(e,r);for(let o of _m(e))for await(let{hits:i,since:a}of t.search(`@${o}`,r))yield{hits:i.filter(({item:l})=>l.type==="message"&&l.mentions.includes(o)),since:a}}function Uw(t,e){let n=e.filter(r=>!t.some(o=>ip(o,r)));return[...t,...n].sort((r,o)=>o.item.sent_at-r.item.sent_at).slice(0,Pn)}function ip({item:t},{item:e}){return t.conversation===e.conversation&&t.key===e.key}var ap="match";function cp(t){O(()=>{let e=document.querySelector(".is-found .bubble-text"),n=e&&t!==""&&"highlights"in CSS?Kw(e,t):void 0;if(n)return CSS.highlights.set(ap,new Highlight(n)),()=>{CSS.highlights.delete(ap)}})}function Kw(t,e){let n=[],r=document.createTreeWalker(t,NodeFilter.SHOW_TEXT);for(let d=r.nextNode();d;d=r.nextNode()){let f=0;for(let m of d.textContent??"")n.push({character:m,node:d,offset:f}),f+=m.length}let[o,i]=pc(n.map(({character:d})=>d),e)??[0,0],a=n[o],l=n[i-1];if(!a||!l)return;let u=new Range;return u.setStart(a.node,a.offset),u.setEnd(l.node,l.offset+l.character.length),u}function hc(t,e,n){let[r,o]=y();if(O(()=>{if(e==="")return o(void 0);let i=n?.with,a=new js(t.iris,e,i,l=>N(oe(l)));return o({text:e,search:a}),()=>a.close()},[t,n,e]),e!=="")return r?.text===e?r.search.results.value:{hits:[],isRunning:!0,since:null}}function lp({hits:t,isRunning:e,since:n}){return t.length>=Pn?c("search-newest-only",{count:Pn}):e||n===null?"":c("search-since",{time:Pe(n)})}function up({app:t,chat:e,close:n}){let r=$(null),[o,i]=y(""),[a,l]=y(),u=hc(t,o.trim(),e),d=u?.hits??[],f=Math.max(0,d.findIndex(({item:_})=>_.key===a)),m=d[f]?.item.key;ue(()=>r.current?.focus(),[]),O(()=>{m!==void 0&&e.timeline.go({to:"item",item:m,takesFocus:!1})},[e,m]),cp(e.timeline.move.value?"":o.trim());let h=_=>l(d.at((f+_)%d.length)?.item.key),p=_=>{_.key==="Enter"&&h(_.shiftKey?-1:1),_.key==="Escape"&&(_.stopPropagation(),n(),m!==void 0&&e.timeline.go({to:"item",item:m,takesFocus:!0}))},v=_=>{i(_),l(void 0)},S=u?lp(u):"";return s("search",{class:"find",children:[s(P,{name:"search",size:17}),s("input",{ref:r,type:"search",placeholder:c("search-in-chat"),"aria-label":c("search-text"),value:o,onInput:_=>v(_.currentTarget.value),onKeyDown:p}),u?.isRunning&&s("span",{class:"spinner","aria-hidden":"true"}),s("span",{class:"find-count",role:"status",children:d.length>0?c("search-position",{at:f+1,count:d.length}):u&&!u.isRunning&&c("search-none")}),s(X,{icon:"down",label:c("search-older"),class:"turned",disabled:d.length===0,onClick:()=>h(1)}),s(X,{icon:"down",label:c("search-newer"),disabled:d.length===0,onClick:()=>h(-1)}),s(X,{icon:"close",label:c("search-end"),onClick:n}),S&&s("p",{class:"find-reach",children:S})]})}function dp({app:t,text:e,results:n,hasChats:r}){let{hits:o,isRunning:i}=n,a=!i&&o.length===0&&!r;return s(C,{children:[o.length>0&&s("section",{class:"hits","aria-label":c("search-messages"),children:[s("h3",{children:c("search-messages")}),s("ul",{children:o.map(l=>s(Ww,{app:t,hit:l,text:e},`${l.item.conversation} ${l.item.key}`))})]}),s("div",{class:"hits-note",role:"status",children:[i&&s("p",{children:c("search-running")}),a&&s("p",{children:c("search-nothing",{text:e})}),!i&&o.length>0&&s("p",{class:"only-heard",children:c("search-count",{count:o.length})}),s("p",{children:lp(n)})]})]})}function Ww({app:t,hit:e,text:n}){let{item:r}=e,o=t.chatAt(e),{before:i,match:a,after:l}=sp(ce(r,t.user),n);return s("li",{children:s("button",{type:"button",class:"hit",onClick:({detail:d})=>{t.openChat(o),o.timeline.go({to:"item",item:r.key,takesFocus:d===0})},children:[s(Z,{name:o.name.value,size:"s",group:o.isGroup}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:o.name.value}),s("time",{class:"chat-row-time",children:Ze(r.sent_at)})]}),s("span",{class:"hit-text",children:[(o.isGroup||r.from===t.user)&&`${r.from===t.user?c("message-you"):x(r.from)}: `,s("bdi",{children:[i,a&&s("mark",{children:a}),l]})]})]})]})})}function fp({user:t,can_agree:e,added:n=[],agreed_by:r},o){let i=x(t),a=[pt({name:"identity_changed",user:t},o)];return r===o?a.push(c("past-given-by-you",{name:i})):r!==void 0&&a.push(c("past-given",{by:x(r),person:t===o?"me":"other",name:i})),e&&a.push(c("past-make-sure",{name:i})),e&&n.length>0&&a.push(c("past-added",{name:i,names:cr(n),count:n.length})),a.join(" ")}function gc({at:t,after:e},n){let r=n.findIndex(({seq:o,sent_at:i})=>o===void 0||o>e&&i>t);return r<0?n.length:r}function Bs(t,e){let n=t.keyChanges.value.findLast(({user:l})=>l===e);if(!n?.past_closed)return 0;let{items:r}=t.timeline,o=r.slice(0,gc(n,r)),i=l=>l.type==="unreadable"&&l.unreadable==="no_key",a=o.findIndex(l=>l.type==="message");return o.slice(0,a<0?void 0:a).findLastIndex(i)+1}function pp(t,e,n){let r=new Map;for(let{at:o,...i}of[...$w(t),...Hw(t,n),...qw(t,n),...Xw(t,e,n),...zw(t)])r.set(o,[...r.get(o)??[],i]);return r}function $w(t){if(!t.isEncrypted)return[];let{items:e}=t.timeline,n=[],r=e.findLastIndex(o=>t.isPlain(o));return r>=0&&n.push({at:r+1,text:c("chat-plain-text-ends"),isAlarm:!1}),t.shutOut.length>0&&n.push({at:e.length,text:fn(t.shutOut),isAlarm:!1}),n}function qw(t,e){let{items:n,has_older:r}=t.timeline.state.value;return t.keyChanges.value.flatMap(o=>{let i={at:gc(o,n),text:fp(o,e),isAlarm:!1};return i.at===0&&n.length>0&&r?[]:[o.can_agree?{...i,button:c("past-give",{name:x(o.user)}),agreesTo:o.user}:i]})}function Hw(t,e){let{awaited:n,isEncrypted:r,shutOut:o}=t,a=(r?t.encryption.value?.without_keys??[]:[]).filter(l=>!n.includes(l)&&!o.includes(l));return[...mp(t,e,n,zo),...mp(t,e,a,Go)]}function mp(t,e,n,r){if(n.length===0)return[];let{items:o}=t.timeline,i=o.findLastIndex(l=>l.type==="change"&&n.includes(l.user)),a=o.findIndex((l,u)=>u>i&&l.type==="message"&&l.from===e);return a<0&&t.isGroup?[]:[{at:a<0?o.length:a,text:r(n),isAlarm:!1}]}function Xw(t,e,n){let{items:r,has_older:o}=t.timeline.state.value;return e.filter(i=>Gw(i,t)).flatMap(i=>{let a=r.findIndex(({seq:d,sent_at:f})=>d===void 0||(i.seq===void 0?f>i.at:d>i.seq));if(a===0&&o)return[];let l={at:a<0?r.length:a,text:pt(i,n),isAlarm:ar(i)};return[i.name==="not_admitted"&&t.encryption.value?.not_admitted.includes(i.user)?{...l,button:c("chat-review")}:l]})}function zw(t){return t.broughtBack.value.map(({user:e,encrypted:n})=>{let r=x(e),o=n?c("chat-brought-back-encrypted",{name:r}):c("chat-brought-back",{name:r});return{at:t.timeline.items.length,text:o,isAlarm:!1}})}function Gw({name:t,conversation:e,user:n},r){return t==="identity_changed"&&r.keyChanges.value.some(o=>o.user===n)?!1:e!==void 0?e===r.conversation:r.isGroup?r.members.value?.some(o=>o.user===n)||r.timeline.items.some(({from:o})=>o===n):r.user===n}async function hp(t,e){let n=e.timeline.items.findLast(({type:r,from:o,sending:i})=>r==="message"&&o===t.user&&!i)?.seq;if(!(n===void 0||n<=e.readByOthers.value||e.standing.value!=="member"))try{let{by:r,delivered:o,read:i,members:a}=await t.iris.receipts(e.target,n),[l]=r;(e.isGroup?e.marks(o>=a?n:0,i>=a?n:0):l!==void 0&&e.marks(l.delivered,l.read))&&t.remember(e)}catch{}}function gp({app:t,user:e,close:n}){let r=x(e),o=()=>yr(t,e,!0).then(()=>N(c("chat-blocked",{name:r})));return s(Ne,{title:c("panels-block",{name:r}),text:c("blocks-effect",{name:r}),verb:c("blocks-verb"),work:o,close:n})}function yp({app:t}){let e=[...mt.value].sort((n,r)=>x(n).localeCompare(x(r)));return e.length===0?null:s("section",{"aria-label":c("blocks-list"),children:[s("h3",{children:c("blocks-list")}),s("ul",{class:"member-list",children:e.map(n=>s("li",{class:"member",children:[s(Z,{name:x(n),size:"s"}),s("span",{class:"member-name",children:s(_e,{user:n})}),s("button",{type:"button",class:"link","aria-label":c("panels-unblock",{name:x(n)}),onClick:()=>{t.run(()=>yr(t,n,!1))},children:c("chat-unblock")})]},n))})]})}function vp({chat:t,item:e,opens:n}){if(!n)return s("div",{"data-key":e.key,"data-seq":e.seq});let r=()=>{t.unfolded.value=new Set(t.unfolded.value).add(e.from)};return s("details",{class:"change folded","data-key":e.key,"data-seq":e.seq,children:[s("summary",{children:[s(P,{name:"block",size:14})," ",c("blocks-folded")]}),c("chat-blocked",{name:x(e.from)})," ",s("button",{type:"button",class:"link",onClick:r,children:c("blocks-unfold")})]})}var Jw=50;function bp({app:t,from:e,item:n,close:r}){let[o,i]=y(""),[a,l]=y([]),u=K(),d=Vo(t.chats.value.values(),{filter:o,archived:!1}).filter(p=>p.isWritable),f=[...new Set([...d.slice(0,Jw),...a])],m=$(void 0);ue(()=>()=>m.current?.abort(),[]);let h=async()=>{m.current=new AbortController;let{signal:p}=m.current;try{await Em(t,e,n,a,p)}catch(v){if(p.aborted)return;throw v}finally{m.current=void 0}r(),N(c("forward-done",{names:a.map(({name:v})=>v.value).join(", ")}))};return s(V,{title:c("forward-title"),close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),s("input",{class:"field",type:"search",autofocus:!0,placeholder:c("forward-search"),"aria-label":c("forward-search"),value:o,onInput:p=>i(p.currentTarget.value)}),s(z,{attempts:u,submit:h,class:"forward",children:[s("div",{class:"pick-list",children:[f.map(p=>s("label",{class:"pick",children:[s(Z,{name:p.name.value,size:"s",group:p.isGroup}),s("span",{children:p.name.value}),s("input",{type:"checkbox",checked:a.includes(p),onChange:v=>l(v.currentTarget.checked?[...a,p]:a.filter(S=>S!==p))})]},p.key)),f.length===0&&s("p",{class:"hint",children:c("forward-no-chat")})]}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",disabled:a.length===0,children:c("menu-forward")})})]})]})}var Vw=200;function wp({app:t,chat:e,item:n,close:r}){let o=[...new Set(n.reactions.flatMap(({users:a})=>a))],i=a=>n.reactions.flatMap(({emoji:l,users:u})=>u.includes(a)?l:[]).join(" ");return s(V,{title:c("info-title"),close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),s(yc,{title:c("menu-reactions"),users:o,note:i}),e.isGroup&&n.from===t.user&&n.seq!==void 0&&s(Yw,{app:t,chat:e,seq:n.seq})]})}function Yw({app:t,chat:e,seq:n}){let[r,o]=y(),i=t.state.value.status==="connecting";if(O(()=>{i||t.iris.receipts(e.target,n).then(o,u=>o(oe(u)))},[t,e,n,i]),typeof r!="object")return s("p",{class:"hint",role:"status",children:r??(i?c("info-offline"):c("info-loading"))});let a=r.by.filter(u=>u.read>=n).map(({user:u})=>u),l=r.by.filter(u=>u.read<n&&u.delivered>=n).map(({user:u})=>u);return s(C,{children:[s(yc,{title:c("info-read-by"),users:a}),s(yc,{title:c("info-delivered-to"),users:l}),s("p",{class:"hint",role:"status",children:c("info-counts",{read:r.read,members:r.members})})]})}function yc({title:t,users:e,note:n}){return e.length===0?null:s("section",{class:"people","aria-label":t,children:[s("h3",{children:t}),s("ul",{children:e.slice(0,Vw).map(r=>s("li",{class:"member",children:[s(Z,{name:x(r),size:"s"}),s("span",{class:"member-name",children:x(r)}),n&&s("bdi",{class:"people-note",children:n(r)})]},r))})]})}var Sr=8,Zw={ArrowDown:1,ArrowRight:1,ArrowUp:-1,ArrowLeft:-1};function _p({app:t,chat:e,item:n,request:r,close:o}){let[i,a]=y(r.view),l=$(null),u=m=>{if(m!=="emoji"&&l.current?.close(),typeof m=="string"){a(m);return}o(),m()},d=m=>u(()=>{Cs(t,e,n,m)});if(i==="forward")return s(bp,{app:t,from:e,item:n,close:o});if(i==="info")return s(wp,{app:t,chat:e,item:n,close:o});if(i==="block")return s(gp,{app:t,user:n.from,close:o});if(i==="delete"){let m=n.from===t.user?c("delete-own"):c("delete-as-admin",{name:x(n.from)}),h=()=>t.iris.delete(e.with,n).then(()=>Ee(c("message-deleted-by-you")));return s(Ne,{title:c("delete-title"),text:m,verb:c("menu-delete"),work:h,close:o})}let f=oc(n,t.user);return s(t_,{dialog:l,at:r,view:i,close:o,children:[s("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),i==="emoji"?s(Rs,{app:t,pick:d}):s("div",{role:"menu","aria-label":c("menu-open"),onKeyDown:e_,children:[wt(t,e,n)&&s("div",{class:"menu-quick",children:[Fm.map(m=>s("button",{type:"button",role:"menuitemcheckbox","aria-checked":f.includes(m),onClick:()=>d(m),children:m},m)),s("button",{type:"button",role:"menuitem","aria-label":c("menu-all-emoji"),title:c("menu-all-emoji"),onClick:()=>u("emoji"),children:s(P,{name:"plus"})})]}),i==="menu"&&Qw(t,e,n).map(({icon:m,label:h,leadsTo:p})=>s("button",{type:"button",role:"menuitem",class:`menu-entry${p==="delete"?" is-danger":""}`,onClick:()=>u(p),children:[s(P,{name:m,size:18})," ",h]},m))]})]})}function Qw(t,e,n){let r=e.isGroup&&n.from===t.user&&n.seq!==void 0;return[wt(t,e,n)&&{icon:"reply",label:c("menu-reply"),leadsTo:()=>e.beginReply(n)},_n(t,e,n)&&{icon:"compose",label:c("menu-edit"),leadsTo:()=>e.beginEdit(n)},n.text!==""&&{icon:"copy",label:c("menu-copy"),leadsTo:()=>kn(n.text)},n.file!==void 0&&{icon:"download",label:c("menu-save"),leadsTo:()=>{hs(t,e,n)}},{icon:"forward",label:c("menu-forward"),leadsTo:"forward"},(r||n.reactions.length>0)&&{icon:"info",label:r?c("menu-readers"):c("menu-reactions"),leadsTo:"info"},e.isGroup&&n.from!==t.user&&!Ve(n.from)&&{icon:"block",label:c("panels-block",{name:x(n.from)}),leadsTo:"block"},Pm(t,e,n)&&{icon:"trash",label:c("menu-delete"),leadsTo:"delete"}].filter(i=>i!==!1)}function e_(t){let e=[...t.currentTarget.querySelectorAll("button")],n=Zw[t.key],r={Home:0,End:-1}[t.key],o=n===void 0?r:(e.indexOf(t.target)+n)%e.length;o!==void 0&&(t.preventDefault(),e.at(o)?.focus())}function t_({dialog:t,at:e,view:n,close:r,children:o}){ue(()=>{let a=t.current;if(!a)return;a.open||a.showModal(),a.querySelector(".menu-entry")?.focus();let l=e.y+a.offsetHeight+Sr>innerHeight?e.y-a.offsetHeight:e.y;a.style.setProperty("--left",`${Math.max(Sr,Math.min(e.x,innerWidth-a.offsetWidth-Sr))}px`),a.style.setProperty("--top",`${Math.max(Sr,Math.min(l,innerHeight-a.offsetHeight-Sr))}px`)},[t,e,n]);let i=a=>{a.preventDefault(),t.current?.close(),r()};return s("dialog",{ref:t,class:"menu","aria-label":c("menu-open"),onCancel:i,onKeyDown:a=>a.key==="Escape"&&a.stopPropagation(),onClick:a=>a.target===t.current&&i(a),onContextMenu:a=>a.preventDefault(),children:s("div",{class:"menu-body",children:o})})}var n_=8*2**20,r_=340,o_=120;function kp({app:t,chat:e,file:n,save:r,failed:o}){let i=$(null),[a,l]=y(void 0),[u,d]=y(void 0),[f,m]=y(!1),h=Sn(u??a),p=mn(n),v=async T=>{let M=await Bt(t,e,n).catch(D=>{ms(D)?o(oe(D)):T&&N(oe(D))});M&&(M.type.startsWith("image/")&&await vr(M)?d(M):o(c("files-cannot-show")))};O(()=>{let T=t.iris.files.thumbnail(n);if(T&&vr(T).then(D=>D&&l(T)),n.size>n_||!i.current)return;let M=new IntersectionObserver(D=>{D.some(({isIntersecting:U})=>U)&&(M.disconnect(),v(!1))});return M.observe(i.current),()=>M.disconnect()},[]);let S=()=>{u?m(!0):p===void 0?v(!0):pn(n)},_=u?"files-open-picture":p===void 0?"files-load-picture":"files-cancel-download";return s(C,{children:[s("button",{ref:i,type:"button",class:`picture${u?"":" is-preview"}`,style:s_(n),"aria-label":c(_,{name:n.name}),onClick:S,children:[h!==void 0&&s("img",{src:h,alt:"",draggable:!1}),!u&&s("span",{class:"picture-state",children:[p===void 0?s(P,{name:"download",size:16}):s("span",{class:"spinner","aria-hidden":"true"}),p?c("files-progress",{done:Re(p),size:Re(n.size)}):Re(n.size)]})]}),f&&s(V,{title:n.name,close:()=>m(!1),children:[s("img",{class:"picture-large",src:h,alt:c("files-kind-picture")}),s("div",{class:"dialog-buttons",children:s("button",{type:"button",class:"button button-quiet",onClick:r,children:[s(P,{name:"download"})," ",c("save")]})})]})]})}function s_({width:t=1,height:e=1}){let n=Math.min(1,r_/Math.max(t,e)),[r,o]=[t,e].map(i=>Math.max(o_,Math.round(i*n)));return{width:`${r}px`,aspectRatio:`${r} / ${o}`}}function Sp({app:t,chat:e,item:n}){let[r,o]=y(""),{file:i}=n;if(!i)return null;let a=()=>{hs(t,e,n)},l=r===""?aa(i):"file";return l==="picture"?s(kp,{app:t,chat:e,file:i,save:a,failed:o},i.id):l==="voice"?s(Xm,{app:t,chat:e,file:i,failed:o},i.id):s(i_,{file:i,problem:r,save:a})}function i_({file:t,problem:e,save:n}){let r=mn(t),o=Re(t.size),i=r!==void 0;return s("div",{class:"file-card",children:[s("button",{type:"button",class:"file-icon","aria-label":c(i?"files-cancel-download":"files-save",{name:t.name}),onClick:i?()=>pn(t):n,children:s(P,{name:i?"close":"download"})}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:t.name}),s("small",{children:i?c("files-progress",{done:Re(r),size:o}):o}),i&&s("progress",{value:r,max:Math.max(t.size,1),"aria-label":t.name}),e!==""&&s("small",{children:e})]})]})}function Pp({item:t,own:e,tabIndex:n}){let{mark:r,why:o}=a_(t,e),i=t.type==="message"?t.earlier_text:void 0;return s("details",{class:"bubble-doubt",children:[s("summary",{tabIndex:n,children:r}),s("p",{children:o}),i!==void 0&&i!==""&&s(C,{children:[s("p",{children:c("doubt-earlier")}),s("blockquote",{dir:"auto",children:i})]})]})}function a_(t,e){if(t.type==="deleted")return{mark:c("doubt-deletion"),why:c("doubt-why-deleted")};let n=e?c("doubt-why-own"):c("doubt-why",{name:x(t.from)});switch(t.type==="message"?t.doubt:void 0){case"edit":return{mark:c("doubt-edit"),why:n};case"deletion":return{mark:c("doubt-deletion"),why:c("doubt-why-deletion")};case"reaction":return{mark:c("doubt-reaction"),why:c("doubt-why-reaction")};default:return{mark:c("doubt-message"),why:n}}}var c_=450,l_=10,xp=56,u_=72;function Ep({press:t,swipe:e}){let n=$(void 0),r=$(void 0),o=$(!1);O(()=>()=>clearTimeout(r.current),[]);let i=a=>{clearTimeout(r.current),n.current=void 0,a.style.removeProperty("--swipe")};return{onPointerDown:({pointerType:a,target:l,currentTarget:u,clientX:d,clientY:f})=>{a==="mouse"||l.closest("dialog, input")||(i(u),o.current=!1,n.current={x:d,y:f,isSwipe:!1},r.current=setTimeout(()=>{i(u),o.current=!0,t(d,f)},c_))},onPointerMove:({currentTarget:a,clientX:l,clientY:u})=>{let d=n.current;if(!d)return;let f=l-d.x,m=u-d.y;!d.isSwipe&&Math.hypot(f,m)<l_||(clearTimeout(r.current),d.isSwipe||=e!==void 0&&f>Math.abs(m),d.isSwipe?a.style.setProperty("--swipe",String(Math.max(0,Math.min(f,u_))/xp)):i(a))},onPointerUp:({currentTarget:a,clientX:l})=>{let u=n.current;i(a),u?.isSwipe&&l-u.x>=xp&&e?.()},onPointerCancel:({currentTarget:a})=>i(a),onTouchMove:a=>n.current?.isSwipe&&a.cancelable&&a.preventDefault(),onTouchEnd:a=>o.current&&a.cancelable&&a.preventDefault()}}var d_=/https?:\/\/[^\s<>"\p{Cc}\u200B\u200E\u200F\u202A-\u202E\u2066-\u2069]+/giu,f_=/[.,:;!?'’”»…*。，、：；！？」』】]$/u,m_={")":"(","]":"[","}":"{","）":"（"};function Cp(t){let e=[],n=0;for(let{0:r,index:o}of t.matchAll(d_)){let i=p_(r);h_(i)&&(o>n&&e.push({text:t.slice(n,o),isLink:!1}),e.push({text:i,isLink:!0}),n=o+i.length)}return n<t.length&&e.push({text:t.slice(n),isLink:!1}),e}function p_(t){let e=new Map(Object.entries(m_).map(([r,o])=>[r,Ap(t,r)-Ap(t,o)])),n=t.length;for(;n>0;n-=1){let r=t.charAt(n-1),o=e.get(r)??0;if(o>0)e.set(r,o-1);else if(!f_.test(r))break}return t.slice(0,n)}function Ap(t,e){return t.split(e).length-1}function h_(t){try{return new URL(t).hostname!==""}catch{return!1}}var g_=400,y_=200,v_=new RegExp("^(?:\\p{Extended_Pictographic}(?:\\p{Emoji_Modifier}|\\uFE0F|\\u200D\\p{Extended_Pictographic})*){1,3}$","u");function Op({item:t,me:e,tabIndex:n}){let{text:r,pieces:o}=t;if(v_.test(r.trim())&&!t.reply_to&&!t.file)return s("span",{class:"bubble-emoji",children:r.trim()});if(o.length>g_)return s(xn,{text:r});let i=a=>a.block?s(k_,{code:a.text,tabIndex:n}):__(a,e);return s("div",{class:"bubble-text",dir:"auto",children:w_(o.map(b_)).map(a=>a[0]?.quote?s("blockquote",{children:a.map(i)}):a.map(i))})}function xn({text:t}){return s("div",{class:"bubble-text",dir:"auto",children:Tp(t)})}function b_(t,e,n){let r=n[e-1];return(r?.block||r?.quote&&!t.quote)&&!t.block?{...t,text:t.text.replace(/^\r?\n/,"")}:t}function w_(t){let e=[];for(let n of t){let r=e.at(-1);r&&r[0]?.quote===n.quote?r.push(n):e.push([n])}return e}function __({text:t,bold:e,italic:n,strike:r,code:o,mention:i},a){let l=o?s("code",{children:t}):Tp(t);return i!==void 0&&(l=s("bdi",{class:`mention${i===a?" is-me":""}`,title:`@${i}`,children:["@",x(i)]})),r&&(l=s("s",{children:l})),n&&(l=s("em",{children:l})),e?s("strong",{children:l}):l}function Tp(t){return Cp(t).map((e,n)=>e.isLink&&n<y_?s("a",{href:e.text,target:"_blank",rel:"noopener noreferrer",children:e.text}):e.text)}function k_({code:t,tabIndex:e}){return s("div",{class:"code-block",children:[s("pre",{dir:"ltr",children:t}),s("button",{type:"button","aria-label":c("message-copy-code"),title:c("message-copy-code"),tabIndex:e,onClick:()=>kn(t),children:s(P,{name:"copy",size:16})})]})}var Mp=12,vc=10;function Ip({app:t,chat:e,item:n,opens:r,closes:o,isFound:i,hasMenu:a,isTabStop:l,openMenu:u}){let[d,f]=y(!1),m=n.from===t.user,h=m?c("message-you"):x(n.from),p=l?0:-1,v=wt(t,e,n)?()=>e.beginReply(n):void 0,S=(B,E)=>u({key:n.key,x:B,y:E,view:"menu"}),_=(B,E="menu")=>{let{left:W,bottom:k}=B.getBoundingClientRect();u({key:n.key,x:W,y:k,view:E})},T=Ep({press:S,swipe:v}),M=B=>{let{key:E,target:W,currentTarget:k,ctrlKey:g,metaKey:R,altKey:G,shiftKey:te}=B;if(W!==k||g||R||G)return;let ve=k.querySelector(".bubble")??k;if(E==="Enter"||E==="ContextMenu"||E==="F10"&&te)_(ve);else if(E==="r"&&v)v();else if(E==="+"&&v)_(ve,"emoji");else if(E==="e"&&_n(t,e,n))e.beginEdit(n);else return;B.preventDefault()},D=B=>{let E=getSelection();E?.isCollapsed===!1&&E.containsNode(B.currentTarget,!0)||B.target.closest("a, dialog")||(B.preventDefault(),S(B.clientX,B.clientY))},U={"is-own":m,opens:r,closes:o,"is-found":i,"has-menu":a,"is-waiting":n.sending,"is-deleted":n.type==="deleted"},I=Object.entries(U).flatMap(([B,E])=>E?B:[]);return s("article",{class:["message",...I].join(" "),"data-key":n.key,"data-seq":n.seq,tabIndex:p,"aria-label":c("message-label",{author:h,text:ce(n,t.user),time:vn(n.sent_at)}),onKeyDown:M,onContextMenu:D,onPointerEnter:({pointerType:B})=>f(B==="mouse"),onPointerLeave:()=>f(!1),...T,children:[s("div",{class:"bubble",children:[e.isGroup&&!m&&r&&s("span",{class:`bubble-name ink-${Ut(n.from)}`,children:[h,s(Es,{user:n.from})]}),n.doubtful&&s(Pp,{item:n,own:m,tabIndex:p}),s(S_,{app:t,chat:e,item:n,tabIndex:p}),s(P_,{chat:e,item:n,own:m}),n.type==="message"&&s("span",{class:"message-actions",children:[d&&v&&s(bc,{icon:"smile",label:c("menu-react"),act:B=>_(B,"reactions")}),d&&v&&s(bc,{icon:"reply",label:c("menu-reply"),act:v}),s(bc,{icon:"more",label:c("menu-open"),act:_})]})]}),n.type==="message"&&n.reactions.length>0&&s(E_,{app:t,chat:e,item:n,tabIndex:p})]})}function S_({app:t,chat:e,item:n,tabIndex:r}){return n.type==="deleted"?s("span",{class:"bubble-deleted",children:[s(P,{name:"block",size:15})," ",ce(n,t.user)]}):n.type!=="message"?s("span",{class:"bubble-other",children:ce(n,t.user)}):s(C,{children:[n.reply_to&&s(x_,{quote:n.reply_to,chat:e,me:t.user,tabIndex:r}),n.file&&s(Sp,{app:t,chat:e,item:n}),(n.text!==""||!n.file)&&s(Op,{item:n,me:t.user,tabIndex:r})]})}function P_({chat:t,item:e,own:n}){let r=e.expires_at===void 0?void 0:c("message-expires",{time:Pe(e.expires_at)});return s("span",{class:"bubble-meta",children:[e.type==="message"&&e.edited&&s("span",{class:"bubble-edited",children:c("message-edited")}),r&&s("span",{class:"bubble-timer",role:"img","aria-label":r,title:r,children:s(P,{name:"timer",size:13})}),e.sending==="queued"&&s("span",{"aria-hidden":"true",children:c("ticks-queued")}),s("time",{title:Pe(e.sent_at),children:vn(e.sent_at)}),n&&e.type!=="deleted"&&s(vt,{state:Lo(t,e)})]})}function bc({icon:t,label:e,act:n}){return s("button",{type:"button",tabIndex:-1,"aria-label":e,title:e,onClick:r=>n(r.currentTarget),children:s(P,{name:t,size:18})})}function x_({quote:t,chat:e,me:n,tabIndex:r}){let{from:o,id:i,key:a,state:l,edited:u}=t,d=a??(i===void 0?void 0:{from:o,id:i}),f=({detail:m})=>{d!==void 0&&e.timeline.go({to:"item",item:d,takesFocus:m===0})};return s("button",{type:"button",class:`quote ink-${Ut(o)}${l==="shown"?"":" is-gone"}`,tabIndex:r,title:c("quote-jump"),onClick:f,children:[s("span",{class:"quote-name",children:[o===n?c("message-you"):x(o),u&&s("small",{children:[" · ",c("message-edited")]})]}),s("span",{class:"quote-text",dir:"auto",children:e.folds(o)?c("blocks-folded"):wd(t)})]})}function E_({app:t,chat:e,item:n,tabIndex:r}){let o=wt(t,e,n),i=n.reactions.map(({emoji:l,users:u})=>({emoji:l,users:u.filter(d=>!e.folds(d))})).filter(({users:l})=>l.length>0),a=i.length-Mp;return s("div",{class:"reactions",children:[i.slice(0,Mp).map(({emoji:l,users:u})=>{let d=c("reaction-by",{emoji:l,names:A_(u,t.user)});return s("button",{type:"button",class:"reaction",tabIndex:r,"aria-pressed":u.includes(t.user),"aria-disabled":!o,"aria-label":d,title:d,onClick:()=>o&&void Cs(t,e,n,l),children:[s("bdi",{children:l}),u.length>1&&u.length]},l)}),a>0&&s("span",{class:"reaction",children:["+",a]})]})}function A_(t,e){let n=t.slice(0,vc).map(r=>r===e?c("message-you"):x(r));return t.length>vc&&n.push(c("reaction-others",{count:t.length-vc})),new Intl.ListFormat(me()).format(n)}function Rp(t,e){let n=(o,i)=>i.split(".").reduce((a,l)=>a[l],o);class r extends rt{shouldComponentUpdate(i){return e.some(a=>n(this.props,a)!==n(i,a))}render(){return jr(t,this.props)}}return r}function Np({item:t}){return s("div",{class:"webhook-notice","data-key":t.key,"data-seq":t.seq,children:[s("span",{class:"webhook-label",children:[s(P,{name:"unlocked",size:13})," ",s("bdi",{children:Y(t.webhook)})," · ",c("webhook-label")]}),s(xn,{text:t.text}),s("span",{class:"bubble-meta",title:Pe(t.sent_at),children:vn(t.sent_at)})]})}function Lp({app:t,group:e,isAdmin:n,lastChange:r}){let[o,i]=y([]),[a,l]=y(!1),[u,d]=y();return O(()=>{let f=!0;return t.iris.webhooks.list(e).catch(()=>[]).then(h=>f&&i(h)),()=>{f=!1}},[t,e,r]),o.length===0&&!n?null:s(C,{children:[o.length>0&&s("section",{"aria-label":c("webhooks"),children:[s("h3",{children:c("webhooks")}),s("ul",{class:"webhook-list",children:o.map(({name:f,added_by:m})=>s("li",{children:[s("span",{class:"member-name",children:[s("bdi",{children:Y(f)}),s("small",{class:"member-note",children:c("webhook-added-by",{name:x(m)})})]}),n&&s("button",{type:"button",class:"link","aria-label":c("webhook-remove-title",{webhook:Y(f)}),onClick:()=>d(f),children:c("webhook-remove")})]},f))})]}),n&&s("button",{type:"button",class:"row-button",onClick:()=>l(!0),children:[s(P,{name:"plus"})," ",c("webhook-add")]}),a&&s(C_,{app:t,group:e,close:()=>l(!1)}),u!==void 0&&s(Ne,{title:c("webhook-remove-title",{webhook:Y(u)}),text:c("webhook-remove-text"),verb:c("webhook-remove"),work:()=>t.iris.webhooks.remove(e,u).then(()=>N(c("webhook-removed"))),close:()=>d(void 0)})]})}function C_({app:t,group:e,close:n}){let[r,o]=y(),i=K();return r!==void 0?s(V,{title:c("webhook-url"),close:n,isKept:!0,children:s("div",{class:"form",children:[s("p",{children:c("webhook-url-text")}),s("code",{class:"webhook-url",children:r}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:n,children:c("webhook-done")}),s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>kn(r),children:c("webhook-copy")})]})]})},"url"):s(V,{title:c("webhook-add"),close:n,children:s(z,{attempts:i,submit:a=>t.iris.webhooks.add(e,a("name").trim()).then(o),children:[s("p",{children:c("webhook-add-text")}),s("label",{children:[s("span",{children:c("webhook-name")}),s("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off",maxLength:64})]}),s("div",{class:"dialog-buttons",children:[s(Ja,{attempts:i,close:n}),s("button",{type:"submit",class:"button",children:c("webhook-add-verb")})]})]})},"name")}var O_=5*6e4;function jp(t,e,n){let r=t[e],o=t[e+1],i=t.slice(0,e).findLast(({type:u})=>u!=="lost"),a=r!==void 0&&r.type!=="lost"&&(!i||Ft(i.sent_at)!==Ft(r.sent_at)),l=r===n;return{day:a,unread:l,opens:l||!Dp(t[e-1],r),closes:o===n||!Dp(r,o)}}function Dp(t,e){return!t||!e||dt(t)||dt(e)?!1:t.from===e.from&&e.sent_at-t.sent_at<O_&&Ft(t.sent_at)===Ft(e.sent_at)}function wc({app:t,chat:e,lines:n=[]}){let[r,o]=y(!1),i=async a=>{o(!0),await t.run(()=>t.iris.encryption.agree(e.with,a)),o(!1)};return s(C,{children:n.map(({text:a,isAlarm:l,button:u,agreesTo:d})=>s("div",{class:`change about-keys${l?" is-alarm":""}`,children:[a," ",u&&s("button",{type:"button",class:"link",disabled:r,onClick:()=>{d===void 0?t.panel.value="encryption":i(d)},children:u})]}))})}var Bp=Rp(function({day:e,unread:n,lines:r,...o}){let{app:i,chat:a,item:l}=o;return s(C,{children:[e&&s("div",{class:"day",role:"separator",children:s("span",{children:Vf(l.sent_at)})}),r&&s(wc,{app:i,chat:a,lines:r}),n&&s("div",{class:"unread-line",role:"separator",children:s("span",{children:c("chat-unread-line")})}),l.type==="notice"?s(Np,{item:l}):dt(l)?s("div",{class:"change","data-key":l.key,"data-seq":l.seq,title:l.type==="lost"?void 0:Pe(l.sent_at),children:[l.type==="timer"&&s(P,{name:"timer",size:14}),ce(l,i.user)]}):a.folds(l.from)&&!o.isFound?s(vp,{chat:a,item:l,opens:o.opens}):s(Ip,{...o})]})},["item","opens","closes","day","unread","lines","isFound","hasMenu","isTabStop"]);function Fp({app:t,outgoing:e,refusal:n}){let{number:r,file:o}=e,i=[o&&ca(o),e.text].filter(Boolean).join(" · ");return s("div",{class:"message is-own is-waiting is-failed opens closes",children:[s("div",{class:"bubble",children:[s(xn,{text:i}),s("span",{class:"bubble-meta",children:s(vt,{state:"failed"})})]}),s("div",{class:"failure",role:"alert",children:[s("span",{children:c("message-not-sent",{reason:ge(n.name)})}),s("button",{type:"button",class:"link",onClick:()=>{t.resend(r)},children:[s(P,{name:"retry",size:14})," ",c("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.discard(r)},children:[s(P,{name:"trash",size:14})," ",c("message-discard")]})]})]})}function Up({app:t,message:e}){let{outbox_number:n,text:r,sent_at:o}=e;return s("div",{class:"message is-own is-failed opens closes",children:[s("div",{class:"bubble",children:[r===void 0?s("span",{class:"bubble-other",children:c("message-yours-of",{time:Pe(o)})}):s(xn,{text:r}),s("span",{class:"bubble-meta",children:[s("time",{title:Pe(o),children:Ze(o)}),s(vt,{state:"failed"})]})]}),s("div",{class:"failure",role:"status",children:[s("span",{children:c("message-lost-by-restore")}),r!==void 0&&s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.sendAgain(n))},children:[s(P,{name:"retry",size:14})," ",c("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.discardLost(n))},children:[s(P,{name:"trash",size:14})," ",c("message-discard")]})]})]})}var Kp=900,Wp=40;function Hp(t,e,n){let r=$(null),[o,i]=y(!0),[a,l]=y(),u=$(0),{timeline:d}=e,{has_older:f,has_newer:m,fetching:h,loading:p}=d.state.value,v=d.move.value,S=h&&t.state.value.status!=="connecting",_=lt.value&&!I_(t),T=r.current?T_(r.current):[],M=r.current!==null&&r.current.scrollTop<u.current&&qp(r.current)>=Wp,D=(E,W)=>{if(W.to==="item"){let g=zp(E,d.find(W.item)?.key);return!g&&S?!1:(g||N(h?c("chat-jump-offline"):c("chat-jump-gone")),g?.scrollIntoView({block:"center"}),W.takesFocus&&g?.focus({preventScroll:!0}),l(g?.dataset.key),!0)}if(W.to==="unread"&&!n&&S)return!1;let k=W.to==="unread"?E.querySelector(".unread-line"):null;return E.scrollTop=k?E.scrollTop+_c(E,k)-E.clientHeight/4:E.scrollHeight,l(void 0),!0},U=()=>{let E=r.current;if(!E||p||d.move.peek())return;_&&R_(t,e,E);let W=qp(E),k=!m&&W<Wp;i(k);let g=f&&E.scrollTop<Kp&&Bs(e,t.user)===0||m&&W<Kp;if(k){d.followEnd();return}let R=$p(E);(g||d.followsEnd||d.isFarFromMiddle(R))&&d.holdAt(R)};ue(()=>{let E=r.current;!E||p||(v?.isRead&&D(E,v)?d.arrived():o&&!m&&!M?E.scrollTop=E.scrollHeight:M_(E,T),u.current=E.scrollTop,U())});let I=$(o);return I.current=o,ue(()=>{let E=r.current;if(!E)return;let W=new ResizeObserver(()=>{I.current&&E.scrollTop>=u.current&&(E.scrollTop=E.scrollHeight)});for(let k of[E,...E.children])W.observe(k);return()=>W.disconnect()},[]),{scroller:r,isAtEnd:o,found:v?void 0:a,onScroll:U,onGesture:()=>{!v?.isRead||!r.current||(d.arrived(),d.holdAt($p(r.current)))}}}function Xp(t){let e=t.getBoundingClientRect();return[...t.querySelectorAll("[data-key]")].filter(n=>{let{top:r,bottom:o}=n.getBoundingClientRect();return o>=e.top&&r<=e.bottom})}function T_(t){return Xp(t).map(e=>({key:e.dataset.key??"",top:_c(t,e)}))}function M_(t,e){for(let{key:n,top:r}of e){let o=zp(t,n);if(!o)continue;let i=_c(t,o)-r;Math.abs(i)>=1&&(t.scrollTop+=i);return}}function $p(t){let e=Xp(t);return e[e.length>>1]?.dataset.key}function zp(t,e){return e===void 0?null:t.querySelector(`[data-key="${CSS.escape(e)}"]`)}function _c(t,e){return e.getBoundingClientRect().top-t.getBoundingClientRect().top}function qp(t){return t.scrollHeight-t.scrollTop-t.clientHeight}function I_(t){return t.dialog.value!=="none"||t.panel.value!=="none"&&matchMedia("(max-width: 720px)").matches}function R_(t,e,n){let{items:r,has_newer:o,last_seq:i}=e.timeline.state.value,a=r.findLast(({seq:f})=>f!==void 0)?.seq??0;if(e.unread===0&&a<=e.read.value)return;let l=n.getBoundingClientRect().bottom,u=[...n.querySelectorAll("[data-seq]")].findLast(f=>f.getBoundingClientRect().bottom<=l+8),d=Number(u?.dataset.seq??0);t.readUpTo(e,!o&&d===a?Math.max(d,i):d)}function Gp({app:t,chat:e,wait:n}){let r=a=>{t.keys.change(()=>t.iris.encryption.allowPlain(e.with,a))},o=()=>{t.panel.value="encryption"},i=n.name==="no_keys"&&t.keys.offersPlainText(e)&&!e.encryption.value?.allows_plain;return s("div",{class:"failure is-wait",role:"status",children:[s("span",{children:N_(e,n)}),(n.name==="identity_changed"||n.name==="unconfirmed")&&s("button",{type:"button",class:"link",onClick:o,children:c("wait-review")}),i&&s("button",{type:"button",class:"link",onClick:()=>r(!0),children:c("wait-send-without-encryption")}),i&&e.isGroup&&!n.old_server&&s("button",{type:"button",class:"link",onClick:()=>r(!1),children:c("wait-encrypt-without-them")})]})}function N_(t,{name:e,user:n="",old_server:r}){if(r)return c("wait-not-sent-yet-server");switch(e){case"no_keys":return t.shutOut.includes(n)?c("wait-not-sent-yet",{reason:fn(t.shutOut)}):c("wait-not-sent-yet-not",{name:x(n)});case"identity_changed":return c("wait-not-sent-yet-keys",{name:x(n)});case"not_approved":return c("wait-not-sent-yet-iris");case"not_admitted":return c("wait-not-sent-yet-member");case"unconfirmed":return c("wait-not-sent-yet-first")}}function Jp({app:t,chat:e}){let{timeline:n}=e,{items:r,has_newer:o,loading:i,fetching:a}=n.state.value,l=n.firstUnread(t.unreadLine.value,t.user),{scroller:u,isAtEnd:d,found:f,onScroll:m,onGesture:h}=Hp(t,e,l),[p,v]=y(),[S,_]=y(),T=t.state.value.status==="live",M=r.length>0;O(()=>{T&&M&&hp(t,e)},[t,e,T,M]);let D=n.move.value?.to==="unread"&&!l&&a&&t.state.value.status!=="connecting",U=pp(e,t.keys.warnings.value,t.user),I=r.find(({key:g})=>g===S)??r.findLast(g=>!dt(g)),B=Bs(e,t.user),E=r[B-1],W=r.map((g,R)=>R>=B&&s(Bp,{app:t,chat:e,item:g,...jp(r,R,l),lines:U.get(R),isFound:g.key===f,hasMenu:g.key===p?.key,isTabStop:g===I,openMenu:v},g.key)),k=p&&n.find(p.key);return s("div",{class:"timeline-frame",children:[s("div",{class:"timeline",ref:u,role:"log",tabIndex:I?-1:0,"aria-label":c("chat-messages-with",{name:e.name.value}),"aria-live":"off",onScroll:m,onWheel:h,onTouchMove:h,onKeyDown:L_,onFocusIn:({target:g})=>_(g.closest("[data-key]")?.dataset.key),children:s("div",{class:"timeline-column",children:[D?s(Vp,{}):E?s(j_,{last:E}):s(D_,{app:t,chat:e}),!D&&W,!o&&!i&&s(wc,{app:t,chat:e,lines:U.get(r.length)}),!o&&!i&&s(B_,{app:t,chat:e})]})}),n.move.value?.isRead&&s(F_,{app:t,chat:e}),!d&&s("div",{class:"to-end",children:[e.unread>0&&s("span",{class:"badge",children:e.unread>99?"99+":e.unread}),s(X,{icon:"down",label:c("chat-to-newest"),onClick:()=>t.toEnd(e)})]}),p&&k?.type==="message"&&s(_p,{app:t,chat:e,item:k,request:p,close:()=>v(void 0)},p.key)]})}function L_(t){let e=t.target;if(e.closest("dialog"))return;t.key==="Escape"&&fc()&&t.stopPropagation();let n={ArrowUp:-1,ArrowDown:1}[t.key],r=[...t.currentTarget.querySelectorAll("article")],o=r.indexOf(e);if(n===void 0||o<0)return;let i=e.getBoundingClientRect(),a=t.currentTarget.getBoundingClientRect();if(i.height>a.height&&(n<0?i.top<a.top-1:i.bottom>a.bottom+1))return;t.preventDefault();let l=r[o+n];l?.focus({preventScroll:!0}),l?.scrollIntoView({block:"nearest"}),!l&&n>0&&fc()}function D_({app:t,chat:e}){let{items:n,has_older:r,fetching:o,loading:i,error:a}=e.timeline.state.value;if(a&&n.length===0)return s("p",{class:"change",children:ge(a.code)});let l=r||n.length===0&&o&&e.lastSeq.value>0;if(l&&o&&t.state.value.status==="connecting")return s("p",{class:"change",children:c("chat-older-offline")});if(i||l&&n.length===0)return s(Vp,{});if(l)return s("span",{class:"spinner spinner-line","aria-hidden":"true"});let u=e.user!==void 0&&e.user!==t.user&&gd(e.user)&&!Ca(e),d=e.isGroup?"chat-beginning-of-group":"chat-beginning";return s("div",{class:"beginning",children:[s("p",{children:le(e.lastSeq.value===0?"chat-say-hello":d,{name:s("strong",{children:e.name.value})})}),u&&s("p",{children:Fo({is:"unknown",user:e.user??""})})]})}function j_({last:t}){return s("div",{class:"change","data-key":t.key,"data-seq":t.seq,children:c("past-closed")})}function B_({app:t,chat:e}){let n=e.waiting.value,r=n.map(({number:o,failed:i})=>i?void 0:t.keys.waits.value.get(o)).findLast(Boolean);return s(C,{children:[r&&s(Gp,{app:t,chat:e,wait:r}),e.lost.value.map(o=>s(Up,{app:t,message:o},o.outbox_number)),n.filter(Dt).map(o=>o.failed&&s(Fp,{app:t,outgoing:o,refusal:o.failed},o.number)),e.typing.value.size>0&&s("div",{class:"message opens closes",children:s("div",{class:"bubble bubble-typing",role:"status","aria-label":c("chat-typing-names",{names:[...e.typing.value].map(x).join(", "),count:e.typing.value.size}),children:[s("span",{}),s("span",{}),s("span",{})]})})]})}function F_({app:t,chat:e}){if(!e.timeline.state.value.fetching)return null;let n=e.unfetched.value;return s("div",{class:"fetching",children:[s("span",{class:"spinner","aria-hidden":"true"}),s("span",{role:"status",children:c("chat-fetching")}),n>0&&s("small",{children:c("chat-fetching-left",{count:n})}),s("button",{type:"button",class:"link",onClick:()=>t.toEnd(e),children:c("chat-to-newest")})]})}function Vp(){return s("div",{class:"timeline-skeleton",role:"status","aria-label":c("chat-loading-messages"),children:[62,38,70,30,52,44].map((t,e)=>s("span",{class:`skeleton skeleton-bubble w-${t}${e%3===1?" is-own":""}`},t))})}var Us=3600,Fs=24*Us,U_=[Us,8*Us,Fs,7*Fs,28*Fs,90*Fs];function Yp({app:t,chat:e}){let{timer:n,items:r}=e.timeline.state.value;if(!t.keys.isOn||n===null&&e.encryption.value?.allows_plain)return null;let o=r.findLast(({type:u,sending:d})=>u==="timer"&&d),i=o?.type==="timer"?o.seconds:n,a=e.isWritable&&(!e.isGroup||e.isAdmin),l=[...new Set([...U_,i??Us])].sort((u,d)=>u-d);return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("timer-setting")}),s("small",{children:a||!e.isGroup?c("timer-hint"):c("timer-admins-only")})]}),s("select",{class:"field field-small",disabled:!a,value:i??0,onChange:({currentTarget:{value:u}})=>{t.run(()=>t.iris.setTimer(e.with,Number(u)||null))},children:[s("option",{value:0,children:c("timer-off")}),l.map(u=>s("option",{value:u,children:Qn(u)},u))]})]})}function Zp({chat:t}){let{timer:e}=t.timeline.state.value;if(e===null)return null;let n=c("timer-mark",{duration:Qn(e)});return s("span",{class:"timer-mark",role:"img","aria-label":n,title:n,children:[s(P,{name:"timer",size:13}),s("span",{children:Qn(e)})]})}function Qp({app:t,chat:e}){let n=t.tool.value==="find",r=o=>{t.tool.value=o?"find":"none"};return K_(t,e),s("section",{class:"conversation","aria-label":c("chat-with",{name:e.name.value}),children:[s("header",{class:"bar",children:[s(X,{icon:"back",label:c("list-all-chats"),class:"only-phone",onClick:()=>t.openChat(void 0)}),s("button",{type:"button",class:"bar-person",onClick:()=>t.panel.value="info",title:c("chat-about",{name:e.name.value}),children:[s(Z,{name:e.name.value,size:"s",group:e.isGroup,online:e.online.value}),s("span",{class:"bar-text",children:[s("h2",{children:e.name.value}),s("span",{class:"bar-facts",children:[s($_,{app:t,chat:e}),s(Zp,{chat:e})]})]})]}),s(tp,{app:t,chat:e}),s(X,{icon:"search",label:c("search-in-chat"),pressed:n,onClick:()=>r(!n)}),s(X,{icon:"info",label:c("chat-info"),onClick:()=>t.panel.value=t.panel.value==="info"?"none":"info"})]}),s(km,{app:t,chat:e}),n&&s(up,{app:t,chat:e,close:()=>r(!1)}),s(Jp,{app:t,chat:e},e.key),s(Zm,{app:t,chat:e}),s(As,{app:t}),s(W_,{app:t,chat:e})]})}function K_(t,e){let n=t.state.value.status==="live";O(()=>{!n||e.group===void 0||e.standing.value==="gone"||t.iris.groups.get(e.group).then(r=>e.about.value=r,()=>{})},[e,n,e.standing.value,e.lastChange.value]),O(()=>{e.user!==void 0&&Ro(e.user)},[e,e.online.value])}function W_({app:t,chat:e}){let n=e.group??"",r=a=>{t.run(a).then(()=>t.refresh())},[o,i]=y(!1);return e.standing.value==="invited"?s("div",{class:"composer-note",children:[s("p",{children:c("chat-invited")}),s("button",{type:"button",class:"button",onClick:()=>r(()=>t.iris.groups.accept(n)),children:c("chat-join")}),s("button",{type:"button",class:"link",onClick:()=>i(!0),children:c("chat-decline")}),o&&s(Ne,{title:c("chat-decline-title"),text:c("chat-decline-text",{name:e.name.value}),verb:c("chat-decline-verb"),work:()=>t.iris.groups.leave(n).then(()=>t.refresh()),close:()=>i(!1)})]}):e.standing.value==="gone"?s("p",{class:"composer-note",children:c("chat-gone")}):e.blocked.value?s("p",{class:"composer-note",children:[c("chat-blocked",{name:e.name.value}),s("button",{type:"button",class:"link",onClick:()=>r(()=>t.iris.unblock(e.user??"")),children:c("chat-unblock")})]}):e.isWritable?s(C,{children:[s(Gm,{app:t,chat:e},e.key),s(Jm,{app:t,chat:e})]}):s("p",{class:"composer-note",children:c("chat-only-admins")})}function $_({app:t,chat:e}){let{status:n,reason:r}=t.state.value;if(n==="connecting"&&r)return s("span",{class:"bar-status",children:c("chat-no-connection")});if(e.typing.value.size>0){let o=[...e.typing.value].map(x);return s("span",{class:"bar-status is-typing",children:e.isGroup?c("chat-typing-names",{names:o.join(", "),count:o.length}):c("chat-typing")})}if(e.isGroup){let o=e.standing.value==="gone"?void 0:e.about.value?.members;return o===void 0?null:s("span",{class:"bar-status",children:c("chat-members",{count:o})})}return e.online.value?s("span",{class:"bar-status is-online",children:c("chat-online")}):No(e.user??"")?s("span",{class:"bar-status",children:c("chat-suspended")}):e.lastSeen.value!==null?s("span",{class:"bar-status",children:Yf(e.lastSeen.value)}):null}function eh({app:t}){let e=t.list.value.length>0;return s("section",{class:"conversation nothing-open","aria-label":c("chat-none-open"),children:[s(ye,{size:72}),s("h2",{children:e?c("chat-pick"):c("chat-hello",{name:x(t.user)})}),s("p",{children:e?c("chat-pick-hint"):c("chat-hello-hint")}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:[s(P,{name:"compose",size:18})," ",c("list-new-chat")]})]})}var $t=(t=>(t[t.Border=-1]="Border",t[t.Data=0]="Data",t[t.Function=1]="Function",t[t.Position=2]="Position",t[t.Timing=3]="Timing",t[t.Alignment=4]="Alignment",t))($t||{}),q_=[0,1],nh=[1,0],rh=[2,3],oh=[3,2],H_={L:q_,M:nh,Q:rh,H:oh},X_=/^\d*$/,z_=/^[A-Z0-9 $%*+./:-]*$/,kc="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:",Ec=1,Ac=40,th=3,G_=3,Ks=40,J_=10,sh=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]],ih=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]],Sc=class{constructor(e,n,r,o){if(this.version=e,this.ecc=n,e<Ec||e>Ac)throw new RangeError("Version value out of range");if(o<-1||o>7)throw new RangeError("Mask value out of range");this.size=e*4+17;let i=Array.from({length:this.size}).fill(!1);for(let l=0;l<this.size;l++)this.modules.push(i.slice()),this.types.push(i.map(()=>0));this.drawFunctionPatterns();let a=this.addEccAndInterleave(r);if(this.drawCodewords(a),o===-1){let l=1e9;for(let u=0;u<8;u++){this.applyMask(u),this.drawFormatBits(u);let d=this.getPenaltyScore();d<l&&(o=u,l=d),this.applyMask(u)}}this.mask=o,this.applyMask(o),this.drawFormatBits(o)}size;mask;modules=[];types=[];getModule(e,n){return e>=0&&e<this.size&&n>=0&&n<this.size&&this.modules[n][e]}drawFunctionPatterns(){for(let r=0;r<this.size;r++)this.setFunctionModule(6,r,r%2===0,$t.Timing),this.setFunctionModule(r,6,r%2===0,$t.Timing);this.drawFinderPattern(3,3),this.drawFinderPattern(this.size-4,3),this.drawFinderPattern(3,this.size-4);let e=this.getAlignmentPatternPositions(),n=e.length;for(let r=0;r<n;r++)for(let o=0;o<n;o++)r===0&&o===0||r===0&&o===n-1||r===n-1&&o===0||this.drawAlignmentPattern(e[r],e[o]);this.drawFormatBits(0),this.drawVersion()}drawFormatBits(e){let n=this.ecc[1]<<3|e,r=n;for(let i=0;i<10;i++)r=r<<1^(r>>>9)*1335;let o=(n<<10|r)^21522;for(let i=0;i<=5;i++)this.setFunctionModule(8,i,et(o,i));this.setFunctionModule(8,7,et(o,6)),this.setFunctionModule(8,8,et(o,7)),this.setFunctionModule(7,8,et(o,8));for(let i=9;i<15;i++)this.setFunctionModule(14-i,8,et(o,i));for(let i=0;i<8;i++)this.setFunctionModule(this.size-1-i,8,et(o,i));for(let i=8;i<15;i++)this.setFunctionModule(8,this.size-15+i,et(o,i));this.setFunctionModule(8,this.size-8,!0)}drawVersion(){if(this.version<7)return;let e=this.version;for(let r=0;r<12;r++)e=e<<1^(e>>>11)*7973;let n=this.version<<12|e;for(let r=0;r<18;r++){let o=et(n,r),i=this.size-11+r%3,a=Math.floor(r/3);this.setFunctionModule(i,a,o),this.setFunctionModule(a,i,o)}}drawFinderPattern(e,n){for(let r=-4;r<=4;r++)for(let o=-4;o<=4;o++){let i=Math.max(Math.abs(o),Math.abs(r)),a=e+o,l=n+r;a>=0&&a<this.size&&l>=0&&l<this.size&&this.setFunctionModule(a,l,i!==2&&i!==4,$t.Position)}}drawAlignmentPattern(e,n){for(let r=-2;r<=2;r++)for(let o=-2;o<=2;o++)this.setFunctionModule(e+o,n+r,Math.max(Math.abs(o),Math.abs(r))!==1,$t.Alignment)}setFunctionModule(e,n,r,o=$t.Function){this.modules[n][e]=r,this.types[n][e]=o}addEccAndInterleave(e){let n=this.version,r=this.ecc;if(e.length!==Ws(n,r))throw new RangeError("Invalid argument");let o=ih[r[0]][n],i=sh[r[0]][n],a=Math.floor(Pc(n)/8),l=o-a%o,u=Math.floor(a/o),d=[],f=ok(i);for(let h=0,p=0;h<o;h++){let v=e.slice(p,p+u-i+(h<l?0:1));p+=v.length;let S=sk(v,f);h<l&&v.push(0),d.push(v.concat(S))}let m=[];for(let h=0;h<d[0].length;h++)d.forEach((p,v)=>{(h!==u-i||v>=l)&&m.push(p[h])});return m}drawCodewords(e){if(e.length!==Math.floor(Pc(this.version)/8))throw new RangeError("Invalid argument");let n=0;for(let r=this.size-1;r>=1;r-=2){r===6&&(r=5);for(let o=0;o<this.size;o++)for(let i=0;i<2;i++){let a=r-i,u=(r+1&2)===0?this.size-1-o:o;!this.types[u][a]&&n<e.length*8&&(this.modules[u][a]=et(e[n>>>3],7-(n&7)),n++)}}}applyMask(e){if(e<0||e>7)throw new RangeError("Mask value out of range");for(let n=0;n<this.size;n++)for(let r=0;r<this.size;r++){let o;switch(e){case 0:o=(r+n)%2===0;break;case 1:o=n%2===0;break;case 2:o=r%3===0;break;case 3:o=(r+n)%3===0;break;case 4:o=(Math.floor(r/3)+Math.floor(n/2))%2===0;break;case 5:o=r*n%2+r*n%3===0;break;case 6:o=(r*n%2+r*n%3)%2===0;break;case 7:o=((r+n)%2+r*n%3)%2===0;break;default:throw new Error("Unreachable")}!this.types[n][r]&&o&&(this.modules[n][r]=!this.modules[n][r])}}getPenaltyScore(){let e=0;for(let i=0;i<this.size;i++){let a=!1,l=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[i][d]===a?(l++,l===5?e+=th:l>5&&e++):(this.finderPenaltyAddHistory(l,u),a||(e+=this.finderPenaltyCountPatterns(u)*Ks),a=this.modules[i][d],l=1);e+=this.finderPenaltyTerminateAndCount(a,l,u)*Ks}for(let i=0;i<this.size;i++){let a=!1,l=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[d][i]===a?(l++,l===5?e+=th:l>5&&e++):(this.finderPenaltyAddHistory(l,u),a||(e+=this.finderPenaltyCountPatterns(u)*Ks),a=this.modules[d][i],l=1);e+=this.finderPenaltyTerminateAndCount(a,l,u)*Ks}for(let i=0;i<this.size-1;i++)for(let a=0;a<this.size-1;a++){let l=this.modules[i][a];l===this.modules[i][a+1]&&l===this.modules[i+1][a]&&l===this.modules[i+1][a+1]&&(e+=G_)}let n=0;for(let i of this.modules)n=i.reduce((a,l)=>a+(l?1:0),n);let r=this.size*this.size,o=Math.ceil(Math.abs(n*20-r*10)/r)-1;return e+=o*J_,e}getAlignmentPatternPositions(){if(this.version===1)return[];{let e=Math.floor(this.version/7)+2,n=this.version===32?26:Math.ceil((this.version*4+4)/(e*2-2))*2,r=[6];for(let o=this.size-7;r.length<e;o-=n)r.splice(1,0,o);return r}}finderPenaltyCountPatterns(e){let n=e[1],r=n>0&&e[2]===n&&e[3]===n*3&&e[4]===n&&e[5]===n;return(r&&e[0]>=n*4&&e[6]>=n?1:0)+(r&&e[6]>=n*4&&e[0]>=n?1:0)}finderPenaltyTerminateAndCount(e,n,r){return e&&(this.finderPenaltyAddHistory(n,r),n=0),n+=this.size,this.finderPenaltyAddHistory(n,r),this.finderPenaltyCountPatterns(r)}finderPenaltyAddHistory(e,n){n[0]===0&&(e+=this.size),n.pop(),n.unshift(e)}};function tt(t,e,n){if(e<0||e>31||t>>>e)throw new RangeError("Value out of range");for(let r=e-1;r>=0;r--)n.push(t>>>r&1)}function et(t,e){return(t>>>e&1)!==0}var Pr=class{constructor(e,n,r){if(this.mode=e,this.numChars=n,this.bitData=r,n<0)throw new RangeError("Invalid argument");this.bitData=r.slice()}getData(){return this.bitData.slice()}},V_=[1,10,12,14],Y_=[2,9,11,13],Z_=[4,8,16,16];function ah(t,e){return t[Math.floor((e+7)/17)+1]}function ch(t){let e=[];for(let n of t)tt(n,8,e);return new Pr(Z_,t.length,e)}function Q_(t){if(!lh(t))throw new RangeError("String contains non-numeric characters");let e=[];for(let n=0;n<t.length;){let r=Math.min(t.length-n,3);tt(Number.parseInt(t.substring(n,n+r),10),r*3+1,e),n+=r}return new Pr(V_,t.length,e)}function ek(t){if(!uh(t))throw new RangeError("String contains unencodable characters in alphanumeric mode");let e=[],n;for(n=0;n+2<=t.length;n+=2){let r=kc.indexOf(t.charAt(n))*45;r+=kc.indexOf(t.charAt(n+1)),tt(r,11,e)}return n<t.length&&tt(kc.indexOf(t.charAt(n)),6,e),new Pr(Y_,t.length,e)}function tk(t){return t===""?[]:lh(t)?[Q_(t)]:uh(t)?[ek(t)]:[ch(rk(t))]}function lh(t){return X_.test(t)}function uh(t){return z_.test(t)}function nk(t,e){let n=0;for(let r of t){let o=ah(r.mode,e);if(r.numChars>=1<<o)return Number.POSITIVE_INFINITY;n+=4+o+r.bitData.length}return n}function rk(t){t=encodeURI(t);let e=[];for(let n=0;n<t.length;n++)t.charAt(n)!=="%"?e.push(t.charCodeAt(n)):(e.push(Number.parseInt(t.substring(n+1,n+3),16)),n+=2);return e}function Pc(t){if(t<Ec||t>Ac)throw new RangeError("Version number out of range");let e=(16*t+128)*t+64;if(t>=2){let n=Math.floor(t/7)+2;e-=(25*n-10)*n-55,t>=7&&(e-=36)}return e}function Ws(t,e){return Math.floor(Pc(t)/8)-sh[e[0]][t]*ih[e[0]][t]}function ok(t){if(t<1||t>255)throw new RangeError("Degree out of range");let e=[];for(let r=0;r<t-1;r++)e.push(0);e.push(1);let n=1;for(let r=0;r<t;r++){for(let o=0;o<e.length;o++)e[o]=xc(e[o],n),o+1<e.length&&(e[o]^=e[o+1]);n=xc(n,2)}return e}function sk(t,e){let n=e.map(r=>0);for(let r of t){let o=r^n.shift();n.push(0),e.forEach((i,a)=>n[a]^=xc(i,o))}return n}function xc(t,e){if(t>>>8||e>>>8)throw new RangeError("Byte out of range");let n=0;for(let r=7;r>=0;r--)n=n<<1^(n>>>7)*285,n^=(e>>>r&1)*t;return n}function ik(t,e,n=1,r=40,o=-1,i=!0){if(!(Ec<=n&&n<=r&&r<=Ac)||o<-1||o>7)throw new RangeError("Invalid value");let a,l;for(a=n;;a++){let m=Ws(a,e)*8,h=nk(t,a);if(h<=m){l=h;break}if(a>=r)throw new RangeError("Data too long")}for(let m of[nh,rh,oh])i&&l<=Ws(a,m)*8&&(e=m);let u=[];for(let m of t){tt(m.mode[0],4,u),tt(m.numChars,ah(m.mode,a),u);for(let h of m.getData())u.push(h)}let d=Ws(a,e)*8;tt(0,Math.min(4,d-u.length),u),tt(0,(8-u.length%8)%8,u);for(let m=236;u.length<d;m^=253)tt(m,8,u);let f=Array.from({length:Math.ceil(u.length/8)},()=>0);return u.forEach((m,h)=>f[h>>>3]|=m<<7-(h&7)),new Sc(a,e,f,o)}function dh(t,e){let{ecc:n="L",boostEcc:r=!1,minVersion:o=1,maxVersion:i=40,maskPattern:a=-1,border:l=1}=e||{},u=typeof t=="string"?tk(t):Array.isArray(t)?[ch(t)]:void 0;if(!u)throw new Error(`uqr only supports encoding string and binary data, but got: ${typeof t}`);let d=ik(u,H_[n],o,i,a,r),f=ak({version:d.version,maskPattern:d.mask,size:d.size,data:d.modules,types:d.types},l);return e?.invert&&(f.data=f.data.map(m=>m.map(h=>!h))),e?.onEncoded?.(f),f}function ak(t,e=1){if(!e)return t;let{size:n}=t,r=n+e*2;t.size=r,t.data.forEach(i=>{for(let a=0;a<e;a++)i.unshift(!1),i.push(!1)});for(let i=0;i<e;i++)t.data.unshift(Array.from({length:r},a=>!1)),t.data.push(Array.from({length:r},a=>!1));let o=$t.Border;t.types.forEach(i=>{for(let a=0;a<e;a++)i.unshift(o),i.push(o)});for(let i=0;i<e;i++)t.types.unshift(Array.from({length:r},a=>o)),t.types.push(Array.from({length:r},a=>o));return t}var ck=4;function fh({text:t,label:e}){let{size:n,data:r}=dh(t,{ecc:"M",border:ck}),o=r.flatMap((i,a)=>i.map((l,u)=>l?`M${u} ${a}h1v1h-1z`:""));return s("svg",{class:"qr",role:"img","aria-label":e,viewBox:`0 0 ${n} ${n}`,"shape-rendering":"crispEdges",children:[s("rect",{width:n,height:n,fill:"#fff"}),s("path",{d:o.join(""),fill:"#000"})]})}function mh(t){return t.app.keys.devices.value?s(lk,{...t}):null}function lk({app:t,close:e}){let n=t.keys.devices.value??[],[r]=y(()=>new Set(n.map(({device:i})=>i))),o=n.find(i=>!r.has(i.device)&&i.state!=="without_keys")?.state;return O(()=>{o==="approved"&&(e(),N(tc))},[o,e]),o===void 0?s(uk,{app:t,close:e}):s(Ps,{app:t,close:e})}function uk({app:t,close:e}){let[n,r]=y(),o=()=>yt(t.user,"device-code").then(r,a=>{e(),N(it(a))});O(()=>{o()},[]),O(()=>{if(typeof n!="object")return;let a=setTimeout(()=>r("expired"),n.expires_in_s*1e3);return()=>clearTimeout(a)},[n]);let i=()=>{t.dialog.value="approve"};return n===void 0?null:s(V,{title:c("add-device"),close:e,children:s("div",{class:"form adding",children:[n==="expired"?s(dk,{ask:o}):s(fk,{user:t.user,code:n.code,minutes:Math.round(n.expires_in_s/60)}),t.keys.asking.value.length>0&&s("button",{type:"button",class:"link",onClick:i,children:c("adding-device-shows-code-already")})]})})}function dk({ask:t}){return s(C,{children:[s("p",{role:"status",children:c("adding-code-has-run-out")}),s("button",{type:"button",class:"button",onClick:()=>{t()},children:c("adding-show-new-code")})]})}function fk({user:t,code:e,minutes:n}){let r=wf({user:t,code:e});return s(C,{children:[Ce.value!==void 0&&s(mk,{user:t,link:r}),s("p",{children:c("adding-scan-with-camera-phone")}),s(fh,{text:r,label:c("adding-qr-code-signs-phone")}),s("p",{class:"form-note",children:c("adding-or-open-on-new",{address:Jt(),user:t})}),s("p",{class:"digits sign-in-code",children:e}),s("p",{class:"hint",children:le("adding-works-once-within-minutes",{minutes:n,command:s("code",{children:"iris sign-in"})})})]})}function mk({user:t,link:e}){let[n,r]=y(!0);return O(()=>{gt(t).then(({password:o})=>r(o),console.error)},[t]),s(C,{children:[s("p",{children:c("adding-open-new-address-sign")}),!n&&s("p",{class:"form-note",children:c("adding-passkey-works-only-at")}),s("a",{class:"button",href:e,target:"_blank",rel:"noreferrer",children:c("adding-open",{address:Ce.value??""})}),s("h3",{children:c("adding-another-device")})]})}var ph=100,pk=2e3;function xr(t,e){let[n,r]=y([]);O(()=>{ut()&&sa(ph).then(r,()=>{})},[]);let o=i=>[...new Set(i)].filter(a=>a!==t&&!No(a)).sort((a,l)=>x(a).localeCompare(x(l)));return{users:o([...e,...n]),hasMore:n.length>=ph,everybody:async()=>o(ut()?await sa(pk+1):e)}}function $s({add:t}){return s("button",{type:"button",class:"pick",onClick:t,children:[s("span",{class:"avatar avatar-s avatar-icon",children:s(P,{name:"people"})}),c("colleagues-everybody"),s(P,{name:"plus",size:18})]})}function qs({users:t,add:e}){let n=(r,o)=>{let i=r.nextElementSibling??r.previousElementSibling;i instanceof HTMLElement&&i.focus(),e(o)};return s(C,{children:t.map(r=>s("button",{type:"button",class:"pick",onClick:o=>n(o.currentTarget,r),children:[s(Z,{name:x(r),size:"s"}),s(_e,{user:r}),s(P,{name:"plus",size:18})]},r))})}function hh({app:t}){let e=()=>t.dialog.value="none";switch(t.dialog.value){case"newChat":return s(hk,{app:t,close:e});case"newGroup":return s(yk,{app:t,close:e});case"signOut":return s(Ss,{app:t,close:e});case"addDevice":return s(mh,{app:t,close:e});case"approve":return s(Ps,{app:t,close:e});case"recoveryKey":return s(gr,{app:t,close:e});case"replaceRecoveryKey":return s(gr,{app:t,close:e,isReplacing:!0});case"resetIdentity":return s(ks,{app:t,close:e});case"turnOnEncryption":return s(Qm,{app:t,close:e});default:return null}}function hk({app:t,close:e}){let[n,r]=y(""),o=xr(t.user,lr(t.chats.value.values())).users,{typed:i,matches:a}=br(n,[...o,t.user]),l=a.filter(m=>m!==t.user),u=kr(i),d=m=>{e(),t.openChat(t.chatWith(m))},f=wr(n,i,d);return s(Qe,{title:c("dialogs-new-chat"),close:e,children:s("form",{onSubmit:m=>{m.preventDefault(),f()},children:[s("input",{class:"field",autofocus:!0,placeholder:c("name-of-person"),"aria-label":c("name-of-person"),"aria-describedby":"name-hint",autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:n,onInput:m=>r(m.currentTarget.value)}),s(_r,{id:"name-hint",typed:i}),s("div",{class:"pick-list",children:[t.can("group_create")&&i.is==="nothing"&&s("button",{type:"button",class:"pick",onClick:()=>t.dialog.value="newGroup",children:[s("span",{class:"avatar avatar-m avatar-icon",children:s(P,{name:"people"})}),c("dialogs-new-group")]}),u!==void 0&&!l.includes(u)&&!o.includes(u)&&s("button",{type:"submit",class:"pick",children:[s(Z,{name:u}),s("span",{children:le("dialogs-chat-with",{name:s("strong",{children:u})})})]}),l.map(m=>s("button",{type:"button",class:"pick",onClick:()=>d(m),children:[s(Z,{name:x(m)}),s(_e,{user:m})]},m))]})]})})}function gk(t,e){return[...t?["admins_add"]:[],...e?["open_history"]:[]]}function yk({app:t,close:e}){let[n,r]=y(""),[o,i]=y(""),[a,l]=y([]),[u,d]=y(!1),[f,m]=y(!0),[h,p]=y(!1),{users:v,everybody:S}=xr(t.user,lr(t.chats.value.values())),{typed:_,matches:T}=br(o,v),M=E=>{E!==t.user&&!a.includes(E)&&l([...a,E]),i("")},D=wr(o,_,M),U=()=>{t.run(async()=>{let E=await S();l(W=>[...new Set([...W,...E])])})},I=T.filter(E=>E!==t.user&&!a.includes(E)),B=async()=>{d(!0);let E="",W=await t.run(async()=>{E=await t.iris.groups.create({name:n.trim(),members:a,policy:gk(f,h)})});d(!1),W&&(e(),await t.refresh(),t.openChat(t.chatIn(E)))};return s(Qe,{title:c("dialogs-new-group-text"),close:e,children:s("form",{onSubmit:E=>{E.preventDefault(),n.trim()!==""&&!u&&B()},children:[s("input",{class:"field",autofocus:!0,placeholder:c("name-of-group"),"aria-label":c("name-of-group"),dir:"auto",maxLength:100,value:n,onInput:E=>r(E.currentTarget.value)}),a.length>1&&s("p",{class:"hint chips-count",children:[c("dialogs-members-with-you",{count:a.length+1}),s("button",{type:"button",class:"link",onClick:()=>l([]),children:c("dialogs-clear")})]}),s("div",{class:"chips",children:a.map(E=>s("span",{class:"chip",children:[x(E),s(X,{icon:"close",label:c("leave-out-user",{user:E}),onClick:()=>l(a.filter(W=>W!==E))})]},E))}),s("input",{class:"field",placeholder:c("dialogs-add-people"),"aria-label":c("dialogs-add-people"),autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:o,onInput:E=>i(E.currentTarget.value),onKeyDown:E=>{E.key==="Enter"&&(E.preventDefault(),D())}}),s(_r,{typed:_}),s("div",{class:"pick-list pick-list-short",children:[_.is==="nothing"&&I.length>1&&s($s,{add:U}),s(qs,{users:I,add:M})]}),s(ee,{label:c("dialogs-add-people-without-asking"),hint:c("dialogs-off-they-are-invited"),on:f,set:m}),s(ee,{label:c("new-members-see-older"),on:h,set:p}),s("button",{type:"submit",class:"button button-wide",disabled:n.trim()===""||u,children:c("dialogs-create-group")})]})})}function gh(){let t=e=>{(e.isComposing||e.keyCode===229)&&e.stopImmediatePropagation()};addEventListener("keydown",t,{capture:!0})}function yh(){addEventListener("keydown",t=>{let{target:e,key:n,altKey:r}=t;!(e instanceof HTMLSelectElement)||!n.startsWith("Arrow")||r||!("showPicker"in e)||(t.preventDefault(),e.showPicker())})}var vh=864e5;function bh({app:t,device:e}){let[n,r]=y("week"),[o,i]=y(""),[a,l]=y([]),u=Fr(),d=vk(n,o),f=p=>(p.session?.registered_at??0)>=Math.max(d??0,e.session?.registered_at??0),m=(t.keys.devices.value??[]).filter(p=>p.device!==e.device&&!p.current&&p.state==="approved"&&f(p)),h=async p=>{p.preventDefault();let{encryption:v}=t.iris,S=m.filter(T=>a.includes(T.device)),_=()=>[v.removeLost(e.device,d),...S.map(T=>v.removeLost(T.device))];await t.run(()=>Promise.all(_()),c("devices-device-is-removed")),await t.keys.readDevices()};return s("form",{class:"device-choice",onSubmit:p=>{h(p)},children:[s("p",{id:u,children:c("loss-effect")}),s("label",{class:"loss-question",children:[c("loss-question"),s("select",{class:"field field-small",value:n,onChange:p=>r(p.currentTarget.value),children:[s("option",{value:"day",children:c("loss-day")}),s("option",{value:"week",children:c("loss-week")}),s("option",{value:"date",children:c("loss-date")}),s("option",{value:"never",children:c("loss-everything")})]})]}),n==="date"&&s("input",{type:"date",class:"field field-small",required:!0,max:bk(),"aria-label":c("loss-date"),value:o,onInput:p=>i(p.currentTarget.value)}),m.length>0&&s("p",{children:c("loss-later-devices",{count:m.length})}),m.map(p=>s("label",{class:"loss-other",children:[s("input",{type:"checkbox",checked:a.includes(p.device),onChange:({currentTarget:{checked:v}})=>l(v?[...a,p.device]:a.filter(S=>S!==p.device))}),c("loss-also",{device:Lt(p)})]},p.device)),s("button",{type:"submit",class:"button button-danger","aria-describedby":u,children:c("revoke-as-lost-or")})]})}function vk(t,e){let n={day:Ye()-vh,week:Ye()-7*vh,date:new Date(`${e}T00:00`).getTime(),never:0}[t];return n>0?n:void 0}function bk(){return new Date(Ye()-new Date().getTimezoneOffset()*6e4).toISOString().slice(0,10)}var wk={approved:"",asks_for_approval:c("devices-waits-for-your-approval"),without_keys:c("devices-cannot-read-your-messages")};function wh({app:t,close:e}){let n=t.keys.devices.value,r=t.keys.warnings.value.findLast(({user:i,conversation:a})=>i===t.user&&a===void 0),o=_k(t,n);return O(()=>{t.keys.readDevices()},[]),s(Kt,{title:c("devices"),close:e,children:[s("p",{class:"hint",children:c("devices-use-iris-on-these")}),r&&s("p",{class:"hint is-wrong",children:[Pe(r.at),": ",pt(r,t.user)]}),!n&&s("span",{class:"skeleton skeleton-block",role:"status","aria-label":c("devices-loading-devices")}),s("ul",{class:"device-list",children:n?.map(i=>s(kk,{app:t,device:i,isSignedOut:o?.includes(i.device)===!1},i.device))}),t.session.isAccount&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="addDevice",children:[s(P,{name:"devices"})," ",c("add-device")]}),t.keys.isReady.value&&s(hm,{app:t})]})}function _k(t,e){let[n,r]=y();return O(()=>{t.session.isAccount&&j("account/signed-in",{user:t.user}).then(o=>r(o.devices),()=>r(void 0))},[t,e]),n}function kk({app:t,device:e,isSignedOut:n}){let[r,o]=y(!1),{session:i,current:a,state:l}=e;return s("li",{class:"device",children:[s(P,{name:"devices"}),s("div",{class:"device-text",children:[s(Pk,{app:t,device:e}),s("small",{title:i?c("devices-first-seen",{time:Pe(i.registered_at)}):void 0,children:[a&&s("em",{children:[c("devices-this-browser")," "]}),n&&i?.online===!1&&s("em",{children:[c("devices-signed-out")," "]}),t.keys.isOn&&wk[l],i?i.online?s("span",{class:"is-online",children:c("devices-connected")}):c("devices-last-here",{time:Ze(i.last_login)}):c("devices-will-leave-list-by")]})]}),l==="asks_for_approval"&&!a&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:c("approve")}),s(X,{icon:"trash",label:c("devices-revoke",{device:Lt(e)}),pressed:r,onClick:()=>o(!r)}),r&&s(Sk,{app:t,device:e})]})}function Sk({app:t,device:e}){let{current:n,state:r}=e,o=async()=>{let{encryption:i}=t.iris;await t.run(()=>r==="asks_for_approval"?i.refuse(e.device):t.keys.revoke(e.device),c("devices-device-is-removed")),await t.keys.readDevices()};return n?s(Cc,{label:c("sign-out"),text:c("devices-deletes-copy-messages-in"),act:()=>t.signOut()}):r!=="approved"?s(Cc,{label:c("devices-revoke-for-ever"),text:c("devices-device-is-signed-out"),act:o}):s(C,{children:[s(Cc,{label:c("devices-revoke-for-ever"),text:c("devices-if-no-longer-use"),act:o}),s(bh,{app:t,device:e})]})}function Cc({label:t,text:e,act:n}){let r=Fr();return s("div",{class:"device-choice",children:[s("p",{id:r,children:e}),s("button",{type:"button",class:"button button-quiet is-danger","aria-describedby":r,onClick:()=>{n()},children:t})]})}function Pk({app:t,device:e}){let[n,r]=y(),o=async()=>{let i=(n??"").trim();r(void 0),!(i===""||i===e.session?.label)&&(await t.run(()=>t.iris.devices.rename(e.device,i),c("renamed")),await t.keys.readDevices())};return e.session?n===void 0?s("button",{type:"button",class:"device-name",title:c("rename"),onClick:()=>r(e.session?.label??""),children:Lt(e)}):s("input",{class:"field field-small",autofocus:!0,"aria-label":c("devices-name-of-device"),maxLength:64,value:n,onInput:i=>r(i.currentTarget.value),onBlur:()=>{o()},onKeyDown:i=>{i.key==="Enter"&&i.currentTarget.blur()}}):s("span",{class:"device-name",children:c("devices-device-that-was-signed")})}var _h=512,xk=[{policy:"open_history",label:c("new-members-see-older"),hint:c("group-settings-turning-off-takes-nothing")},{policy:"only_admins_write",label:c("group-settings-only-admins-write")},{policy:"members_describe",label:c("group-settings-all-members-change-name")},{policy:"members_invite",label:c("group-settings-all-members-invite-people")},{policy:"admins_add",label:c("group-settings-admins-add-people-without")},{policy:"members_add",label:c("group-settings-all-members-add-people")}];function kh(t){let{role:e,policy:n,description:r,name:o}=t.about,[i,a]=y(!1),l=e==="owner"||e==="admin",u=l||e==="member"&&n.includes("members_describe");return s(C,{children:[u&&s(Ek,{...t},o),s("div",{class:"group-description",children:[r!==""&&s("p",{dir:"auto",children:r}),u&&s("button",{type:"button",class:"link",onClick:()=>a(!0),children:r===""?c("group-settings-add-description"):c("group-settings-change-description")})]}),s(Ck,{...t,isFixed:!l}),i&&s(Ak,{...t,close:()=>a(!1)})]})}function Ek({app:t,about:e,reload:n}){let[r,o]=y(e.name);return s("form",{class:"inline-form",onSubmit:i=>{i.preventDefault(),t.run(()=>t.iris.groups.rename(e.group,r.trim()),c("renamed")).then(n)},children:[s("input",{class:"field","aria-label":c("name-of-group"),dir:"auto",maxLength:100,value:r,onInput:i=>o(i.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:r.trim()===""||r.trim()===e.name,children:c("rename")})]})}function Ak({app:t,about:e,reload:n,close:r}){let o=async i=>{let a=i.replace(/\r\n?/g,`
`).replaceAll("	"," ").trim(),l=new TextEncoder().encode(a).length-_h;if(l>0)throw new F("invalid_group",c("group-settings-too-long-description-up",{max:String(_h),excess:String(l)}));await t.iris.groups.describe(e.group,a),await n(),r(),N(c("group-settings-description-is-saved"))};return s(V,{title:c("group-settings-description-of-group"),close:r,isKept:!0,children:s(z,{attempts:K(),submit:i=>o(i("description")),children:[s("label",{children:[c("group-settings-description"),s("textarea",{class:"field",name:"description",rows:5,autofocus:!0,dir:"auto",defaultValue:e.description})]}),s("p",{class:"form-note",children:c("group-settings-members-invited-people-see")}),s("button",{type:"submit",class:"button",children:c("save")})]})})}function Ck({app:t,about:e,reload:n,isFixed:r}){let[o,i]=y(),a=o??e.policy,l=async(u,d)=>{let f=[...a.filter(m=>m!==u),...d?[u]:[]];i(f),await t.run(()=>t.iris.groups.policy(e.group,f)),await n(),i(m=>m===f?void 0:m)};return s("details",{class:"group-policies",children:[s("summary",{children:c("group-settings-permissions")}),r&&s("p",{class:"hint",children:c("group-settings-only-admins-change-these")}),xk.map(({policy:u,...d})=>s(ee,{...d,on:a.includes(u),disabled:r,set:f=>{l(u,f)}},u))]})}var Sh=100;function Ph({app:t,chat:e}){let[n,r]=y(null),[o,i]=y(),[a,l]=y(),u=e.about.value,d=e.group??"",f=e.members.value,m=g=>t.run(async()=>{let R=await t.iris.groups.roster(d,Sh,g);e.members.value=g===void 0?R.items:[...e.members.value??[],...R.items],r(R.next),e.about.value=await t.iris.groups.get(d),await t.keys.readConversation(e)}),h=e.standing.value==="gone";O(()=>{h||a||m()},[d,e.lastSeq.value,a]);let p=u?.role,v=p==="owner"||p==="admin",S=g=>u?.policy.includes(g)??!1,_=v&&S("admins_add")||S("members_add"),T=p!=="invited"&&(v||S("members_invite")||_),M=g=>f?.some(R=>R.user===g),D=f&&n===null?e.encryption.value?.unconfirmed.filter(g=>!M(g))??[]:[];if(h)return null;let U=(g,R)=>{t.run(g,R).then(()=>m())},I=g=>_?t.iris.groups.add(d,g):t.iris.groups.invite(d,g),B=g=>U(()=>I(g),`${_?c("group-added"):c("invited")} ${x(g)}`),E=_?c("group-add"):c("group-invite"),W=async g=>{let R=await Ok(t,d),G=g.filter(te=>!R.has(te));G.length===0?N(c("group-everybody-in-group-already")):l(G)},k=()=>i({title:c("group-leave-this-group"),text:c("group-get-no-further-messages",{name:e.name.value,successor:Ik(p,u?.members)}),verb:c("group-leave"),work:()=>t.iris.groups.leave(d).then(()=>N(c("group-you-left-group")))});return s(C,{children:[u&&s(kh,{app:t,about:u,reload:m}),T&&s(Rk,{app:t,verb:E,isListed:M,bring:B,offerAll:W}),s("section",{"aria-label":c("members"),children:[s("h3",{children:f&&u?Mk(n===null?f.length+D.length:u.members+u.invited):c("members")}),s("ul",{class:"member-list",children:[f?.map(g=>s(Lk,{app:t,group:d,member:g,note:Nk(e,g.user),mine:p,act:U,confirm:i},g.user)),D.map(g=>s("li",{class:"member",children:[s(Z,{name:x(g),size:"s"}),s("span",{class:"member-name",children:[s(_e,{user:g}),s("small",{class:"member-note is-wrong",children:c("group-can-read-along-but")})]})]},g))]}),n!==null&&s("button",{type:"button",class:"link",onClick:()=>{m(n)},children:c("show-more")})]}),u&&p!=="invited"&&s(Lp,{app:t,group:d,isAdmin:v,lastChange:e.lastChange.value},d),s("button",{type:"button",class:"row-button is-danger",onClick:k,children:[s(P,{name:"leave"})," ",c("group-leave-group")]}),o&&s(Ne,{...o,close:()=>i(void 0)}),a&&s(Tk,{users:a,isAdding:_,admit:I,close:()=>l(void 0)})]})}async function Ok(t,e){let n=new Set,r;do{let o=await t.iris.groups.roster(e,Sh,r);for(let{user:i}of o.items)n.add(i);r=o.next??void 0}while(r!==void 0);return n}function Tk({users:t,isAdding:e,admit:n,close:r}){let[o]=y(()=>new Set(t)),[i,a]=y(0);O(()=>()=>o.clear(),[]);let l=async()=>{let f=[];for(let m of o)await n(m).catch(h=>je(h)==="not_accepted"?f.push(m):Promise.reject(h)),o.delete(m),a(h=>h+1);f.length>0&&N(c("blocks-left-out",{count:f.length}))},u=t.length===1?c("group-1-person-not-in"):c("group-people-not-in-group",{count:t.length}),d=i===0?c("group-includes-anybody-who-left",{question:u}):c("group-of-done",{done:i,count:t.length});return s(Ne,{title:c(e?"group-add-everybody-question":"group-invite-everybody-question"),text:d,verb:c(e?"group-add-everybody":"group-invite-everybody"),isHarmless:!0,work:l,close:r})}function Mk(t){return c("group-member-members",{count:t})}function Ik(t,e=0){return e===1&&t!=="invited"?c("group-last-one-so-nobody"):t==="owner"?c("group-another-member-becomes-owner"):""}function Rk({app:t,verb:e,isListed:n,bring:r,offerAll:o}){let[i,a]=y(""),[l,u]=y(!1),{users:d,hasMore:f,everybody:m}=xr(t.user,lr(t.chats.value.values())),{typed:h,matches:p}=br(i,d),v=p.filter(M=>!n(M)),S=kr(h),_=M=>{a(""),r(M)},T=wr(i,h,_);return s(C,{children:[s("form",{class:"inline-form",onSubmit:M=>{M.preventDefault(),T()},children:[s("input",{class:"field",placeholder:c("name-of-person"),"aria-label":c("group-name-person-bring-in"),autocapitalize:"off",spellcheck:!1,value:i,onFocus:()=>u(!0),onInput:M=>a(M.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:S===void 0&&h.is!=="searching",children:e})]}),h.is!=="nothing"&&s(_r,{typed:h}),l&&s("div",{class:"pick-list pick-list-short",children:[h.is==="nothing"&&(v.length>1||f)&&s($s,{add:()=>{t.run(()=>m().then(o))}}),s(qs,{users:v,add:_})]})]})}function Nk(t,e){let n=t.encryption.value;if(!n?.allows_plain)return n?.not_admitted.includes(e)?c("group-not-admitted-so-cannot"):t.awaited.includes(e)?c("invited-not-here-yet"):n?.without_keys.includes(e)?c("cannot-read-yet"):void 0}function Lk({app:t,group:e,member:n,note:r,mine:o,act:i,confirm:a}){let{user:l,role:u}=n,d=l!==t.user&&(o==="owner"||o==="admin"&&(u==="member"||u==="invited")),f=x(l),m=()=>t.iris.groups.remove(e,l),h=v=>t.iris.groups.role(e,l,v),p=v=>{let S=v.value;if(S==="member"||S==="admin")return i(()=>h(S),c("group-changed"));v.value=u??"",a(S==="remove"?{title:c("group-remove",{name:f}),text:c("group-gets-no-further-messages",{name:f}),verb:c("group-remove-text"),work:m}:{title:c("group-make-owner",{name:f}),text:c("group-become-admin-only-can",{name:f}),verb:c("group-hand-over"),work:()=>h("owner")})};return s("li",{class:"member",children:[s(Z,{name:x(l),size:"s"}),s("span",{class:"member-name",children:[s(_e,{user:l}),l===t.user&&s("small",{children:[" ",c("group-you")]}),u==="invited"&&s("small",{children:[" ",c("group-invited")]}),r&&s("small",{class:"member-note",children:r})]}),d&&u==="invited"?s("button",{type:"button",class:"link",onClick:()=>i(m,c("group-removed",{name:f})),children:c("group-withdraw")}):d?s("select",{class:"field field-small","aria-label":c("group-role-of",{user:l}),value:u,onChange:v=>p(v.currentTarget),children:[s("option",{value:"member",children:c("member")}),(o==="owner"||u==="admin")&&s("option",{value:"admin",children:c("group-admin")}),(o==="owner"||u==="owner")&&s("option",{value:"owner",children:c("owner")}),s("option",{value:"remove",children:c("group-remove-from-group")})]}):u!=="member"&&u!==null&&s("span",{class:"member-role",children:c("group-role",{role:u})})]})}function xh(){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("panels-language")}),be()!=="en"&&s("small",{children:c("panels-translation-note")})]}),s("select",{class:"field field-small",value:ei(),onChange:t=>Jc(t.currentTarget.value),children:[s("option",{value:"system",children:c("panels-language-of-browser")}),Object.entries(Qs).map(([t,e])=>s("option",{value:t,lang:t,children:e},t))]})]})}var Dk={unknown:"notify-not-in-front",off:"notify-not-in-front",on:"notify-reach-on",notInBrowser:"notify-reach-not-in-browser",notOnServer:"notify-reach-not-on-server",noAnswer:"notify-reach-no-answer"};function Eh({app:t}){let{notifications:e,wasAsked:n}=t.preferences.value,r=cn()||["default","granted"].includes(qe());if(!Do.value||!t.session.isAccount||e||n||!r)return null;let o=i=>{document.querySelector(".chat-row")?.focus(),Ha(t,i)};return s("section",{class:"banner offer","aria-label":c("notify-offer-label"),children:[s("p",{children:cn()?c("notify-offer-home-screen"):c("notify-offer")}),!cn()&&s("button",{type:"button",class:"button",onClick:()=>o(!0),children:c("notify-offer-yes")}),s("button",{type:"button",class:"link",onClick:()=>o(!1),children:cn()?c("notify-offer-close"):c("notify-offer-no")})]})}function Ah({app:t}){let[e,n]=[t.preferences.value,qe()],r=e.notifications&&n==="granted";O(()=>Kf(t),[t]);let o=cn()?c("notify-home-screen"):c("notify-unsupported"),i=c(Dk[r||yn.value==="noAnswer"?yn.value:"unknown"]);return s(C,{children:[s(ee,{label:c("notify-switch"),hint:n==="unsupported"?o:n==="denied"?c("notify-denied"):i,on:r,disabled:n==="unsupported"||n==="denied",set:a=>{Ha(t,a)}}),r&&s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("notify-shows")}),s("small",{children:c("notify-shows-hint")})]}),s("select",{class:"field field-small",value:Vn(e),onChange:a=>{Uf(t,a.currentTarget.value)},children:rd.map(a=>s("option",{value:a,children:c(`notify-detail-${a}`)},a))})]}),s(jk,{app:t})]})}function Ch({app:t,chat:e}){if(!e.muted.value)return null;let n=r=>{let o=()=>{e.mentionsMuted.value=!r};t.iris.flag(e.target,{mute_mentions:!r}).then(o,i=>N(oe(i)))};return s(ee,{label:c("notify-mentions"),hint:c("notify-mentions-hint"),on:!e.mentionsMuted.value,set:n})}function jk({app:t}){let[e,n]=y([]),[r,o]=y(!1),i=async()=>{if(!r){o(!0),n([[c("notify-sending"),""]]);try{let[a,l]=await Promise.all([Wf(t),t.iris.devices.list()]),u=d=>d===t.session.device?c("notify-this-browser"):l.find(f=>f.device===d)?.label??d;n(a.map(({device:d,result:f})=>[u(d),_t(`notify-result-${f}`)?c(`notify-result-${f}`):f]))}catch(a){n([[c("notify-test-failed"),a instanceof F?a.message:oe(a)]])}o(!1)}};return s("div",{class:"notification-test",children:[s("button",{type:"button",class:"link","aria-disabled":r,onClick:()=>{i()},children:c("notify-send-test")}),s("div",{role:"status",children:e.map(([a,l],u)=>s("p",{class:"setting-text",children:[s("span",{children:a})," ",s("small",{children:l})]},u))})]})}function Oh({title:t,user:e,name:n,save:r,close:o}){return s(V,{title:t,close:o,children:s(z,{attempts:K(),submit:i=>r(i("name")).then(o),children:[s("label",{children:[c("rename-display-name"),s("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),s("p",{class:"form-note",children:c("rename-everybody-sees-also-on",{user:e})}),s("button",{type:"submit",class:"button",children:c("save")})]})})}var Oc="iris.theme",Th=matchMedia("(prefers-color-scheme: dark)");function Er(){try{let t=localStorage.getItem(Oc);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function Mh(t){try{localStorage.setItem(Oc,t)}catch{}Hs(t)}function Hs(t){let e=t==="dark"||t==="system"&&Th.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function Ih(){Hs(Er()),Th.addEventListener("change",()=>Hs(Er())),addEventListener("storage",({key:t})=>t===Oc&&Hs(Er()))}function Rh({app:t}){let e=()=>t.panel.value="none";switch(t.panel.value){case"settings":return s(Bk,{app:t,close:e});case"devices":return s(wh,{app:t,close:e});case"encryption":return t.open.value?s(np,{app:t,chat:t.open.value,close:e}):null;case"info":return t.open.value?s(Kk,{app:t,close:e}):null;default:return null}}function Bk({app:t,close:e}){let[n,r]=y(Er()),[o,i]=y(),a=t.preferences.value;O(()=>{t.run(async()=>i(await t.iris.settings()))},[]);let l=u=>{t.run(async()=>{await t.iris.changeSettings(u),i(await t.iris.settings())})};return s(Kt,{title:c("panels-settings"),close:e,children:[s("div",{class:"person-card",children:[s(Z,{name:x(t.user),size:"l"}),s("div",{children:[s("strong",{children:s(_e,{user:t.user})}),s("small",{children:t.session.device}),t.session.isAccount&&s(Fk,{user:t.user})]})]}),s("section",{"aria-label":c("panels-appearance"),children:[s("h3",{children:c("panels-appearance")}),s("div",{class:"segments",role:"radiogroup","aria-label":c("panels-theme"),children:["system","light","dark"].map(u=>s("label",{class:"segment",children:[s("input",{type:"radio",name:"theme",checked:n===u,onChange:()=>{Mh(u),r(u)}}),s("span",{children:u==="system"?c("panels-as-system"):u==="light"?c("panels-light"):c("panels-dark")})]},u))}),s(xh,{})]}),s("section",{"aria-label":c("panels-messages"),children:[s("h3",{children:c("panels-messages")}),s(Ah,{app:t}),s(ee,{label:c("panels-enter-sends"),hint:a.sendWithEnter?c("panels-shift-enter-make-new"):c("panels-ctrl-and-enter-send"),on:a.sendWithEnter,set:u=>{t.prefer({sendWithEnter:u})}})]}),o&&s("section",{"aria-label":c("panels-privacy"),children:[s("h3",{children:c("panels-privacy")}),s(ee,{label:c("panels-read-receipts"),hint:c("panels-off-neither-give-nor"),on:o.read_receipts,set:u=>l({read_receipts:u})}),s(ee,{label:c("panels-typing"),hint:c("panels-off-neither-show-nor"),on:o.typing,set:u=>l({typing:u})}),s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("panels-last-seen")}),s("small",{children:c("panels-who-sees-when-were")})]}),s("select",{class:"field field-small",value:o.last_seen,onChange:u=>l({last_seen:u.currentTarget.value}),children:[s("option",{value:"everybody",children:c("panels-everybody")}),s("option",{value:"contacts",children:c("panels-contacts")}),s("option",{value:"nobody",children:c("panels-nobody")})]})]})]}),s(yp,{app:t}),t.keys.isReady.value&&s(Uk,{app:t}),t.session.isAccount&&s(cm,{app:t}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(P,{name:"devices"})," ",c("devices")]}),!t.keys.isOn&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="turnOnEncryption",children:[s(P,{name:"lock"})," ",c("turn-on-encryption")]}),t.keys.isReady.value&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(P,{name:"key"})," ",ws(t)]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>{t.signOut()},children:[s(P,{name:"leave"})," ",c("sign-out-of-this")]})]})}function Fk({user:t}){let[e,n]=y(!1),r=o=>hd(o).then(()=>N(c("panels-your-name-is-changed")));return s(C,{children:[s("button",{type:"button",class:"link",onClick:()=>n(!0),children:c("panels-change-your-name")}),e&&s(Oh,{title:c("panels-change-your-name"),user:t,name:x(t),save:r,close:()=>n(!1)})]})}function Uk({app:t}){let[e,n]=y(),{encryption:r}=t.iris,o=async()=>n(await r.isStrict());return O(()=>{t.run(o)},[]),s("section",{"aria-label":c("encryption"),children:[s("h3",{children:c("encryption")}),s(ee,{label:c("panels-strict-checks"),hint:c("panels-for-those-who-do"),on:e??!1,disabled:e===void 0,set:i=>{t.keys.change(()=>r.setStrict(i).then(o))}})]})}function Kk({app:t,close:e}){let n=t.open.value;if(!n)return null;let r=i=>{t.run(async()=>{await t.iris.flag(n.target,i),n.muted.value=i.mute??n.muted.value,n.pinned.value=i.pin??n.pinned.value,n.archived.value=i.archive??n.archived.value})},o=i=>{t.run(()=>yr(t,n.user??"",i))};return s(Kt,{title:n.isGroup?c("panels-group"):c("panels-contact"),close:e,children:[s("div",{class:"person-big",children:[s(Z,{name:n.name.value,size:"xl",group:n.isGroup,online:n.online.value}),s("h3",{children:n.name.value})]}),n.conversation!==void 0&&s("section",{"aria-label":c("panels-this-chat"),children:[s(ee,{label:c("panels-mute"),on:n.muted.value,set:i=>r({mute:i})}),s(Ch,{app:t,chat:n}),s(ee,{label:c("panels-pin-to-top"),on:n.pinned.value,set:i=>r({pin:i})}),s(ee,{label:c("panels-archive"),on:n.archived.value,set:i=>r({archive:i})}),s(Yp,{app:t,chat:n})]}),n.isGroup&&s(Ph,{app:t,chat:n},n.key),!n.isGroup&&n.user!==t.user&&s("button",{type:"button",class:"row-button is-danger",onClick:()=>o(!n.blocked.value),children:[s(P,{name:"block"})," ",c(n.blocked.value?"panels-unblock":"panels-block",{name:n.name.value})]})]})}function Nh({users:t,profile:e,choose:n,signedIn:r}){let{name:o,only_provider:i}=wn();return s("main",{class:"screen",children:[s(ye,{size:64}),s("h1",{children:c("screens-welcome-to-iris")}),o!==null&&s("p",{children:c("screens-sign-in-to",{organisation:o})}),t.length>0&&s(C,{children:[s("p",{children:c("screens-go-on-as")}),s("div",{class:"screen-users",children:t.map(a=>s("button",{type:"button",class:"pick",onClick:()=>n(a),children:[s(Z,{name:a}),a]},a))})]}),s(nc,{profile:e,signedIn:r,children:s(Ya,{profile:e,signedIn:r})}),s(am,{}),!i&&s("p",{class:"hint",children:c("screens-new-here-or-lost")})]})}function Lh({session:t,profile:e,signedIn:n}){let r=()=>e.signOut(t).then(()=>location.reload(),console.error),{user:o,device:i}=t,[a,l]=y();return O(()=>{j("suspension",{user:o,device:i}).then(({suspended:u})=>l(u),()=>l(!1))},[]),s("main",{class:"screen","aria-live":"assertive",children:[s(ye,{size:64}),s("h1",{children:a?c("screens-your-account-is-suspended"):c("screens-you-were-signed-out")}),a&&s("p",{children:c("screens-signing-in-works-again")}),a===!1&&s("p",{children:c("screens-sign-in-again-go")}),s(nc,{profile:e,user:t.user,signedIn:n,children:s(Ya,{profile:e,user:t.user,signedIn:n})}),s("button",{type:"button",class:"link",onClick:()=>{r()},children:c("screens-delete-messages-from-browser",{user:t.user})})]})}function Dh(t){let{session:e,code:n,profile:r}=t,{title:o,text:i,again:a}=Wk(n,e);return O(()=>{n==="device_revoked"&&r.signOut(e).then(Uo,console.error)},[n]),s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(P,{name:a===void 0?"key":"alert",size:36})}),s("h1",{children:o}),s("p",{children:i}),a!==void 0&&s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:a})]})}function Wk(t,{user:e,isAccount:n}){if(n&&t==="device_revoked")return{title:c("screens-this-browser-was-signed"),text:c("screens-or-administrator-removed-from"),again:c("screens-sign-in-again")};if(n&&t==="bad_token")return{title:c("screens-iris-had-to-stop"),text:c("screens-you-are-still-signed"),again:c("screens-load-again")};let r=c("screens-whoever-runs-server-makes",{user:e});switch(t){case"token_expired":return{title:c("screens-sign-in-link-run"),text:c("screens-links-last-at-most",{ask:r})};case"bad_token":case"token_revoked":return{title:c("screens-sign-in-link-not"),text:c("screens-your-messages-are-kept",{ask:r})};case"wrong_device":return{title:c("screens-link-for-another-device"),text:c("screens-each-sign-in-link")};case"device_revoked":return{title:c("screens-this-browser-was-signed"),text:c("screens-removed-from-devices-so",{user:e})};case"too_many_devices":return{title:c("screens-too-many-devices"),text:c("screens-as-many-devices-as",{user:e}),again:c("try-again")};case"replaced":return{title:c("screens-open-elsewhere"),text:c("screens-device-connected-from-another"),again:c("screens-use-it-here")};case"invalid_name":return{title:c("screens-this-link-does-not"),text:c("screens-name-in-not-possible",{ask:r})};default:return{title:c("screens-iris-had-to-stop"),text:ge(t),again:c("screens-load-again")}}}function jh({app:t}){return s("div",{class:"notice",role:"alert",children:[s("div",{children:[s("strong",{children:c("screens-browser-could-not-keep")}),s("p",{children:c("screens-storage-full-switched-off")})]}),s("button",{type:"button",class:"button",onClick:()=>{t.startAgain()},children:c("screens-load-again")})]})}function Bh({hasStorage:t}){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(P,{name:"alert",size:36})}),s("h1",{children:t?c("screens-iris-could-not-start"):c("screens-browser-keeps-nothing-for")}),s("p",{children:t?c("screens-part-page-did-not"):c("screens-storage-switched-off-for")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:c("screens-load-again")})]})}function Fh(){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(P,{name:"alert",size:36})}),s("h1",{children:c("screens-browser-used-another-version")}),s("p",{children:c("screens-version-cannot-read-what")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:c("screens-load-again")})]})}function Uh(){return s("main",{class:"screen","aria-live":"assertive",children:[s(ye,{size:64}),s("h1",{children:c("screens-iris-was-updated")}),s("p",{children:c("screens-close-other-tabs-windows")})]})}function Kh({app:t}){let[e,n]=y(!1),{attempt:r,problem:o}=K();if(gs.value!==t.user)return null;let i=()=>{document.querySelector(".chat-row")?.focus(),gs.value=void 0};return e?s(hr,{app:t,canReplaceKey:t.recovery.wrapped.value.length>0,close:i}):s("section",{class:"banner offer","aria-label":c("password-weak-label"),children:[s("p",{children:c("password-weak")}),s("button",{type:"button",class:"button",onClick:()=>r(()=>t.recovery.prepareChange().then(()=>n(!0))),children:c("credentials-change-password")}),s("button",{type:"button",class:"link",onClick:i,children:c("password-weak-keep")}),s(he,{text:o})]})}function Wh({app:t}){let e=$(null),n=t.list.value,r=t.filter.value.trim(),o=hc(t,r),i=a=>{let l={ArrowDown:1,ArrowUp:-1}[a.key];if(l===void 0)return;let u=[...e.current?.querySelectorAll(".chat-row, .hit")??[]],d=u.indexOf(document.activeElement);u[d<0?0:d+l]?.focus(),a.preventDefault()};return s("nav",{class:"sidebar","aria-label":c("list-chats"),onKeyDown:i,children:[s("header",{class:"bar sidebar-head",children:[s(ye,{}),s("h2",{children:t.showArchived.value?c("list-archived"):c("list-chats")}),s(X,{icon:"devices",label:c("devices"),onClick:()=>t.panel.value="devices"}),s(X,{icon:"settings",label:c("list-settings"),onClick:()=>t.panel.value="settings"}),s(X,{icon:"compose",label:c("list-new-chat"),class:"accent",onClick:()=>t.dialog.value="newChat"})]}),s("label",{class:"search",children:[s(P,{name:"search",size:17}),s("input",{type:"search",placeholder:c("list-search"),"aria-label":c("list-search-label"),autocomplete:"off",spellcheck:!1,value:t.filter.value,onInput:a=>t.filter.value=a.currentTarget.value})]}),s($k,{app:t}),!t.open.value&&s(As,{app:t}),s(im,{app:t}),s(Eh,{app:t}),s(Ym,{app:t}),s(mm,{app:t}),s(Kh,{app:t}),s("div",{class:"chat-list",ref:e,children:[n.length>0&&s("div",{role:"list",children:n.map(a=>s(qk,{app:t,chat:a},a.key))}),o?s(dp,{app:t,text:r,results:o,hasChats:n.length>0}):n.length===0&&s(zk,{app:t})]}),(t.hasArchived.value||t.showArchived.value)&&s("button",{type:"button",class:"archive-link",onClick:()=>t.showArchived.value=!t.showArchived.value,children:[s(P,{name:t.showArchived.value?"back":"archive",size:18}),t.showArchived.value?c("list-all-chats"):c("list-archived")]}),s(ys,{app:t})]})}function $k({app:t}){let{status:e,reason:n}=t.state.value;if(e!=="connecting"&&t.keys.isServerOld)return s("p",{class:"banner",role:"status",children:c("list-server-too-old")});if(e!=="connecting"&&t.keys.status.value?.status!=="setting_up")return null;let o=n?.code==="unavailable"||!navigator.onLine?c("list-offline"):n?ge(n.code):c("list-connecting");return s("p",{class:"banner",role:"status",children:[s("span",{class:"spinner","aria-hidden":"true"}),o]})}function qk({app:t,chat:e}){let{unread:n}=e,r=e.name.value,o=t.open.value===e,i=(e.newest.value?.item??e.last.value)?.sent_at;return s("div",{role:"listitem",children:s("button",{type:"button",class:`chat-row${o?" is-open":""}${n>0?" has-unread":""}`,"aria-current":o?"true":void 0,onClick:()=>t.openChat(e),children:[s(Z,{name:r,group:e.isGroup,online:e.online.value}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:r}),e.muted.value&&s(P,{name:"mute",size:14}),e.pinned.value&&s(P,{name:"pin",size:14}),i?s("time",{class:"chat-row-time",children:Ze(i)}):null]}),s("span",{class:"chat-row-line",children:[s(Hk,{app:t,chat:e}),e.isMentioned&&s("span",{class:"badge badge-mention",role:"img","aria-label":c("list-mentioned"),title:c("list-mentioned"),children:"@"}),n>0&&s("span",{class:`badge${e.muted.value?" badge-quiet":""}`,"aria-label":c("list-unread",{count:n}),children:n>99?"99+":n})]})]})]})})}function Hk({app:t,chat:e}){if(e.typing.value.size>0)return s("span",{class:"chat-row-preview is-typing",children:c("chat-typing")});if(e.draft.value!==""&&t.open.value!==e)return s("span",{class:"chat-row-preview",children:[s("em",{children:c("list-draft")})," ",e.draft.value]});let n=!!e.waiting.value.findLast(Dt)?.failed;return n||e.lost.value.length>0&&e.unread===0?s("span",{class:"chat-row-preview is-failed",children:[s(vt,{state:"failed"}),n?c("ticks-failed"):c("list-lost")]}):s("span",{class:"chat-row-preview",children:e.standing.value==="invited"?c("list-invited"):s(Xk,{app:t,chat:e})})}function Xk({app:t,chat:e}){let n=e.last.value,{item:r,upTo:o=0}=e.newest.value??{},i=n!==void 0&&n.seq>o&&!r?.sending,a=(l,u)=>e.folds(l.from)?c("blocks-folded"):s(C,{children:[l.from===t.user&&s(vt,{state:Lo(e,l)}),l.from!==t.user&&e.isGroup&&s("span",{class:"chat-row-from",children:[x(l.from),": "]}),u]});return i&&Kd(n)?c("list-unreadable"):i&&"change"in n?an(n,n.from,t.user):i&&n.notice?ua(n.notice):i&&!Fd(n)&&!("kind"in n&&n.kind===0)?a(n,Wo(n)):r?r.type==="lost"?c("list-unreadable"):dt(r)||r.type==="deleted"?ce(r,t.user):a(r,ce(r,t.user)):i||!e.newest.value?s("span",{class:"skeleton"}):c("list-no-messages")}function zk({app:t}){return t.isListed.value?s("div",{class:"list-empty",children:[s("p",{children:t.showArchived.value?c("list-no-archived"):c("list-no-chats")}),!t.showArchived.value&&s(sm,{}),!t.showArchived.value&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:c("list-start")})]}):s("div",{class:"list-skeleton","aria-label":c("list-loading"),role:"status",children:[0,1,2,3,4].map(e=>s("span",{class:"row-skeleton",children:[s("span",{class:"skeleton skeleton-round"}),s("span",{class:"row-skeleton-text",children:[s("span",{class:"skeleton"}),s("span",{class:"skeleton"})]})]},e))})}var Xe=w(s(Xs,{}));function Gk(){return Xe.value}function Xs(){return s("main",{class:"screen","aria-label":c("main-starting"),"aria-busy":"true",children:s(ye,{size:64})})}function Jk({user:t}){return O(()=>Nd(t),[t]),s(Xs,{})}function Vk({app:t}){let{status:e,reason:n}=t.state.value,r=t.open.value,o=t.panel.value,i=t.tokens.ended.value,a=i||(n?.code??"");if(e==="closed"||t.isSigningOut.value)return s(Xs,{});let l=t.hasNoStorage.value,{isAccount:u}=t.session;if(u&&(a==="no_session"||a==="token_revoked"))return s(Jk,{user:t.user});if(!l&&(e==="stopped"||i!==""||a==="token_expired"&&!u))return s(Dh,{session:t.session,code:a,profile:t.profile});if(t.recovery.isOpening.value&&!n&&!l)return s(Xs,{});let d=t.keys.status.value;return!l&&(d?.status==="waiting_for_approval"||d?.status==="removed")?s(gm,{app:t,status:d}):s("main",{class:`page${r?" has-open":""}${o==="none"?"":" has-panel"}`,"aria-label":`Iris: ${t.user}`,children:[s("h1",{class:"unseen",children:"Iris"}),s(Wh,{app:t}),r?s(Qp,{app:t,chat:r}):s(eh,{app:t}),s(Rh,{app:t}),s(hh,{app:t}),s(bs,{}),l?s(jh,{app:t}):s(ym,{app:t}),t.dialog.value==="none"&&s(bn,{})]})}async function Tc(t,e,n){let r=await ds.start(t,e,n);Xe.value=s(Vk,{app:r}),Ff(r),Af(),xf(r),ae(()=>{r.keys.isReady.value&&e.dropInvitationKey(t.user).catch(()=>{})}),ae(()=>{let{unread:i}=r,a=r.open.value?.name.value;document.title=`${i.value>0?`(${i.value}) `:""}${a===void 0?"Iris":`${a} · Iris`}`});let o=q(()=>["syncing","live"].includes(r.state.value.status));t.isAccount&&ae(()=>{o.value&&Pf(r.iris).catch(()=>{})}),addEventListener("keydown",i=>{i.key==="Escape"&&!document.querySelector("dialog[open]")&&r.closeTop(),i.key==="k"&&(i.ctrlKey||i.metaKey)&&(i.preventDefault(),document.querySelector(".search input")?.focus())})}function Yk(t,e,n){let r=s(Lh,{session:t,profile:e,signedIn:n});Xe.value=r,e.listen(({kind:o,user:i})=>{Xe.value===r&&i===t.user&&(o==="signedIn"||o==="signedOut")&&location.reload()})}async function Zk(){Ih(),vf(),gh(),yh(),Bf();let t=document.getElementById("app");t&&al(s(Gk,{}),t),addEventListener("hashchange",()=>(Dd()||Ua())&&location.reload()),Tl();let e=await Bo.open(()=>Xe.value=s(Uh,{})),n=m=>Tc(m,e).catch(Mc),r=Ld(),o=Df();if(o){Xe.value=s(nm,{answer:o,profile:e,signedIn:n});return}let i=Ad();if(i!==void 0){Xe.value=s(rm,{link:i,profile:e,signedIn:n});return}let a=_f();if(a){Xe.value=s(vm,{scanned:a,profile:e,signedIn:n});return}let l=await Rd(e);if(l?.session.user===r)return Yk(l.session,e,n);if(l)return Tc(l.session,e,l.recovery);let u=async m=>{Ie(m);let h=await e.session(m);h&&await Tc(h,e)},d=await e.users(),[f]=d;if(f!==void 0&&d.length===1&&(await e.session(f))?.isAccount)return u(f);Xe.value=s(Nh,{users:d,profile:e,signedIn:n,choose:m=>{u(m).catch(Mc)}})}function Mc(t){console.error("iris: the page cannot start",t),Xe.value=t instanceof Rt?s(Fh,{}):s(Bh,{hasStorage:!(t instanceof nr)})}Zk().catch(Mc);
