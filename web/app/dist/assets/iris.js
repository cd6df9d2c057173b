var Ne=class{constructor(e){this.value=e}valueOf(){return this.value}},Q=class extends Ne{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},we=class extends Ne{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},De=class t extends Ne{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof Ne)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof Ne&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var wc=100,wh="⁨",_h="⁩";function kh(t,e,n){if(n===e||n instanceof we&&e instanceof we&&n.value===e.value)return!0;if(e instanceof we&&typeof n=="string"){let r=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===r)return!0}return!1}function _c(t,e,n){return e[n]?Ft(t,e[n].value):(t.reportError(new RangeError("No default")),new Q)}function Bs(t,e){let n=[],r=Object.create(null);for(let o of e)o.type==="narg"?r[o.name]=_n(t,o.value):n.push(_n(t,o));return{positional:n,named:r}}function _n(t,e){switch(e.type){case"str":return e.value;case"num":return new we(e.value,{minimumFractionDigits:e.precision});case"var":return Sh(t,e);case"mesg":return Ph(t,e);case"term":return xh(t,e);case"func":return Eh(t,e);case"select":return Ah(t,e);default:return new Q}}function Sh(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new Q(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new Q(`$${e}`);if(n instanceof Ne)return n;switch(typeof n){case"string":return n;case"number":return new we(n);case"object":if(De.supportsValue(n))return new De(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new Q(`$${e}`)}}function Ph(t,{name:e,attr:n}){let r=t.bundle._messages.get(e);if(!r)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new Q(e);if(n){let o=r.attributes[n];return o?Ft(t,o):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new Q(`${e}.${n}`))}return r.value?Ft(t,r.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new Q(e))}function xh(t,{name:e,attr:n,args:r}){let o=`-${e}`,i=t.bundle._terms.get(o);if(!i)return t.reportError(new ReferenceError(`Unknown term: ${o}`)),new Q(o);if(n){let l=i.attributes[n];if(l){t.params=Bs(t,r).named;let u=Ft(t,l);return t.params=null,u}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new Q(`${o}.${n}`)}t.params=Bs(t,r).named;let a=Ft(t,i.value);return t.params=null,a}function Eh(t,{name:e,args:n}){let r=t.bundle._functions[e];if(!r)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new Q(`${e}()`);if(typeof r!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new Q(`${e}()`);try{let o=Bs(t,n);return r(o.positional,o.named)}catch(o){return t.reportError(o),new Q(`${e}()`)}}function Ah(t,{selector:e,variants:n,star:r}){let o=_n(t,e);if(o instanceof Q)return _c(t,n,r);for(let i of n){let a=_n(t,i.key);if(kh(t,o,a))return Ft(t,i.value)}return _c(t,n,r)}function Fs(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new Q;t.dirty.add(e);let n=[],r=t.bundle._useIsolating&&e.length>1;for(let o of e){if(typeof o=="string"){n.push(t.bundle._transform(o));continue}if(t.placeables++,t.placeables>wc)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${wc}`);r&&n.push(wh),n.push(_n(t,o).toString(t)),r&&n.push(_h)}return t.dirty.delete(e),n.join("")}function Ft(t,e){return typeof e=="string"?t.bundle._transform(e):Fs(t,e)}var _r=class{constructor(e,n,r){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=r}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let r=this.bundle._intls.get(e);r||(r={},this.bundle._intls.set(e,r));let o=JSON.stringify(n);return r[o]||(r[o]=new e(this.bundle.locales,n)),r[o]}};function Us(t,e){let n=Object.create(null);for(let[r,o]of Object.entries(t))e.includes(r)&&(n[r]=o.valueOf());return n}var kc=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Sc(t,e){let n=t[0];if(n instanceof Q)return new Q(`NUMBER(${n.valueOf()})`);if(n instanceof we)return new we(n.valueOf(),{...n.opts,...Us(e,kc)});if(n instanceof De)return new we(n.toNumber(),{...Us(e,kc)});throw new TypeError("Invalid argument to NUMBER")}var Ch=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function Pc(t,e){let n=t[0];if(n instanceof Q)return new Q(`DATETIME(${n.valueOf()})`);if(n instanceof De||n instanceof we)return new De(n,Us(e,Ch));throw new TypeError("Invalid argument to DATETIME")}var xc=new Map;function Ec(t){let e=Array.isArray(t)?t.join(" "):t,n=xc.get(e);return n===void 0&&(n=new Map,xc.set(e,n)),n}var kn=class{constructor(e,{functions:n,useIsolating:r=!0,transform:o=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:Sc,DATETIME:Pc,...n},this._useIsolating=r,this._transform=o,this._intls=Ec(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let r=[];for(let o=0;o<e.body.length;o++){let i=e.body[o];if(i.id.startsWith("-")){if(n===!1&&this._terms.has(i.id)){r.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(n===!1&&this._messages.has(i.id)){r.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return r}formatPattern(e,n=null,r=null){if(typeof e=="string")return this._transform(e);let o=new _r(this,r,n);try{return Fs(o,e).toString(o)}catch(i){if(o.errors&&i instanceof Error)return o.errors.push(i),new Q().toString(o);throw i}}};var Ks=/^(-?[a-zA-Z][\w-]*) *= */gm,Ac=/\.([a-zA-Z][\w-]*) *= */y,Oh=/\*?\[/y,Ws=/(-?[0-9]+(?:\.([0-9]+))?)/y,Mh=/([a-zA-Z][\w-]*)/y,Cc=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,Th=/^[A-Z][A-Z0-9_-]*$/,kr=/([^{}\n\r]+)/y,Ih=/([^\\"\n\r]*)/y,Oc=/\\([\\"])/y,Mc=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,Rh=/^\n+/,Tc=/ +$/,Nh=/ *\r?\n/g,Dh=/( *)$/,Lh=/{\s*/y,Ic=/\s*}/y,jh=/\[\s*/y,Bh=/\s*] */y,Fh=/\s*\(\s*/y,Uh=/\s*->\s*/y,Kh=/\s*:\s*/y,Wh=/\s*,?\s*/y,$h=/\s+/y,Sn=class{constructor(e){this.body=[],Ks.lastIndex=0;let n=0;for(;;){let k=Ks.exec(e);if(k===null)break;n=Ks.lastIndex;try{this.body.push(u(k[1]))}catch(g){if(g instanceof SyntaxError)continue;throw g}}function r(k){return k.lastIndex=n,k.test(e)}function o(k,g){if(e[n]===k)return n++,!0;if(g)throw new g(`Expected ${k}`);return!1}function i(k,g){if(r(k))return n=k.lastIndex,!0;if(g)throw new g(`Expected ${k.toString()}`);return!1}function a(k){k.lastIndex=n;let g=k.exec(e);if(g===null)throw new SyntaxError(`Expected ${k.toString()}`);return n=k.lastIndex,g}function l(k){return a(k)[1]}function u(k){let g=f(),R=d();if(g===null&&Object.keys(R).length===0)throw new SyntaxError("Expected message value or attributes");return{id:k,value:g,attributes:R}}function d(){let k=Object.create(null);for(;r(Ac);){let g=l(Ac),R=f();if(R===null)throw new SyntaxError("Expected attribute value");k[g]=R}return k}function f(){let k;if(r(kr)&&(k=l(kr)),e[n]==="{"||e[n]==="}")return m(k?[k]:[],1/0);let g=j();return g?k?m([k,g],g.length):(g.value=P(g.value,Rh),m([g],g.length)):k?P(k,Tc):null}function m(k=[],g){for(;;){if(r(kr)){k.push(l(kr));continue}if(e[n]==="{"){k.push(h());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let ye=j();if(ye){k.push(ye),g=Math.min(g,ye.length);continue}break}let R=k.length-1,z=k[R];typeof z=="string"&&(k[R]=P(z,Tc));let ne=[];for(let ye of k)ye instanceof Sr&&(ye=ye.value.slice(0,ye.value.length-g)),ye&&ne.push(ye);return ne}function h(){i(Lh,SyntaxError);let k=p();if(i(Ic))return k;if(i(Uh)){let g=_();return i(Ic,SyntaxError),{type:"select",selector:k,...g}}throw new SyntaxError("Unclosed placeable")}function p(){if(e[n]==="{")return h();if(r(Cc)){let[,k,g,R=null]=a(Cc);if(k==="$")return{type:"var",name:g};if(i(Fh)){let z=v();if(k==="-")return{type:"term",name:g,attr:R,args:z};if(Th.test(g))return{type:"func",name:g,args:z};throw new SyntaxError("Function names must be all upper-case")}return k==="-"?{type:"term",name:g,attr:R,args:[]}:{type:"mesg",name:g,attr:R}}return T()}function v(){let k=[];for(;;){switch(e[n]){case")":return n++,k;case void 0:throw new SyntaxError("Unclosed argument list")}k.push(x()),i(Wh)}}function x(){let k=p();return k.type!=="mesg"?k:i(Kh)?{type:"narg",name:k.name,value:T()}:k}function _(){let k=[],g=0,R;for(;r(Oh);){o("*")&&(R=g);let z=M(),ne=f();if(ne===null)throw new SyntaxError("Expected variant value");k[g++]={key:z,value:ne}}if(g===0)return null;if(R===void 0)throw new SyntaxError("Expected default variant");return{variants:k,star:R}}function M(){i(jh,SyntaxError);let k;return r(Ws)?k=L():k={type:"str",value:l(Mh)},i(Bh,SyntaxError),k}function T(){if(r(Ws))return L();if(e[n]==='"')return U();throw new SyntaxError("Invalid expression")}function L(){let[,k,g=""]=a(Ws),R=g.length;return{type:"num",value:parseFloat(k),precision:R}}function U(){o('"',SyntaxError);let k="";for(;;){if(k+=l(Ih),e[n]==="\\"){k+=I();continue}if(o('"'))return{type:"str",value:k};throw new SyntaxError("Unclosed string literal")}}function I(){if(r(Oc))return l(Oc);if(r(Mc)){let[,k,g]=a(Mc),R=parseInt(k||g,16);return R<=55295||57344<=R?String.fromCodePoint(R):"�"}throw new SyntaxError("Unknown escape sequence")}function j(){let k=n;switch(i($h),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return B(e.slice(k,n))}return e[n-1]===" "?B(e.slice(k,n)):!1}function P(k,g){return k.replace(g,"")}function B(k){let g=k.replace(Nh,`
`),R=Dh.exec(k)[1].length;return new Sr(g,R)}}},Sr=class{constructor(e,n){this.value=e,this.length=n}};var Hs={en:"English",de:"Deutsch"},Ut=$s("en",`list-chats = Chats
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
`);function $s(t,e){let n=new kn(t,{useIsolating:!1});return n.addResource(new Sn(e)),n}function c(t,e={}){let n=Ut.getMessage(t)?.value;return n?Ut.formatPattern(n,e,[]):t}function gt(t){return Ut.hasMessage(t)}function ve(){return Ut.locales[0]}function Pr(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(Hs,n))??"en"}function me(){let t=globalThis.navigator?.language??"en";return Pr([t])===ve()?t:ve()}async function Rc(t,e=fetch){if(t!==ve()){if(t==="en"){Ut=$s("en",`list-chats = Chats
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&(Ut=$s(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var Nc="iris.language";function qs(){try{let t=localStorage.getItem(Nc);return t===null||t==="system"?"system":Pr([t])}catch{return"system"}}function Dc(){let t=qs();return t==="system"?Pr(navigator.languages):t}function Lc(t){localStorage.setItem(Nc,t),location.reload()}await Rc(Dc());document.documentElement.lang=ve();var H,Fc,Gs,Qe,Xs,Cr,Uc,Er,Kc,Js,zs,Hh,xn=Symbol.for("pv"),Or={},Mr=[],qh=/^m(i|n|o|s|text|space)$/,Vs=Array.isArray,Ys=Mr.slice,vt=Object.assign;function yt(t){t&&t.parentNode&&t.remove()}function Tr(t,e,n){var r,o,i,a={},l=arguments.length;for(i in e)i=="key"?r=e[i]:i=="ref"&&typeof t!="function"?o=e[i]:a[i]=e[i];return l>2&&(a.children=l>3?Ys.call(arguments,2):n),Pn(t,a,r,o,null)}function Pn(t,e,n,r,o){var i={type:t,props:e,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:xn,__v:o||++Fc,__i:-1,__u:0};return!o&&H.vnode&&H.vnode(i),i}function A(t){return t.children}function et(t,e){this.props=t,this.context=e,this.__g=0}function tt(t,e){if(e==null)return t.__&&tt(t.__,t.__i+1);for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;return typeof t.type!="function"||t.props.__P?null:tt(t)}function Xh(t){var e,n=t.__v,r=n.__e,o=[],i=[],a=t.__P;a&&((e=vt({constructor:xn},n)).__v=n.__v+1,H.vnode&&H.vnode(e),Zs(a,e,n,t.__n,a.namespaceURI,32&n.__u?[r]:null,o,r||tt(n),32&n.__u,i),e.__v=n.__v,e.__.__k[e.__i]=e,zc(o,e,i),n.__=n.__e=null,e.__e!=r&&Wc(e))}function Wc(t){if((t=t.__)&&t.__c&&!t.props.__P)return t.__e=null,t.__k.some(function(e){return e&&(t.__e=e.__e)}),Wc(t)}function jc(t){(8&t.__g||(t.__g|=8,Qe.push(t),Cr++))&&Xs==H.debounceRendering||((Xs=H.debounceRendering)||queueMicrotask)($c)}function $c(){try{for(var t,e=1;Qe.length;)Qe.length>e&&Qe.sort(Uc),t=Qe.shift(),e=Qe.length,8&t.__g&&Xh(t)}finally{(Cr=Qe.length)&&(Xs||queueMicrotask)($c)}}function Hc(t,e,n,r,o,i,a,l,u,d,f){var m,h,p,v,x,_,M=r.__k||Mr,T=e.length;for(u=zh(n,e,M,u,T),m=0;m<T;m++)(p=n.__k[m])!=null&&(h=~p.__i&&M[p.__i]||Or,p.__i=m,_=Zs(t,p,h,o,i,a,l,u,d,f),v=p.__e,(h.ref!=p.ref||8&h.__u)&&(h.ref&&Qs(h.ref,null,p,h),p.ref&&f.push(p.ref,p.__c||v,p)),x=x||v,4&p.__u?(u=qc(p,u,t,!h.__v),h.__e&&(h.__e=null)):typeof p.type=="function"&&_!==void 0?u=_:v&&(u=v.nextSibling),p.__u&=-21);return n.__e=x,u}function zh(t,e,n,r,o){var i,a,l,u,d,f,m,h,p,v=n.length,x=v,_=0,M=0,T=t.__k=Array(o);for(i=0;i<o;i++)(a=e[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=T[i]=Pn(null,a):Vs(a)?a=T[i]=Pn(A,{children:a}):a.constructor===xn&&a.__b?a=T[i]=Pn(a.type,a.props,a.key,a.ref,a.__v):T[i]=a,u=i+_,a.__=t,a.__b=t.__b+1,l=null,~(d=a.__i=Gh(a,n,u,x))&&(x--,(l=n[d])&&(l.__u|=2)),l&&l.__v?(a.__u|=16,d==u-1?_--:d==u+1?_++:d!=u&&(d>u?_--:_++,M=1)):(~d||(o>v?_--:o<v&&_++),typeof a.type!="function"&&(a.__u|=4))):T[i]=null;if(M){for(f=[],m=[],i=0;i<o;i++)if((a=T[i])&&16&a.__u){for(_=0,h=f.length;_<h;)f[p=_+h>>1]<a.__i?_=p+1:h=p;f[_]=a.__i,m[i]=_+1}for(_=f.length;i--;)m[i]&&(m[i]==_?_--:T[i].__u|=4)}if(x)for(i=0;i<v;i++)!(l=n[i])||2&l.__u||(l.__e==r&&(r=tt(l)),ei(l,l));return r}function qc(t,e,n,r){var o,i,a,l;if(typeof t.type=="function"){if(t.props.__P)return e;if(o=t.__k)for(i=0;i<o.length;i++)o[i]&&(o[i].__=t,e=qc(o[i],e,n,!1));return e}for(e&&!e.parentNode&&(e=tt(t))&&!e.parentNode&&(e=null),a=t.__e,l=e;l&&l.nodeType==8;)l=l.nextSibling;for(a!=l&&(!r&&n.moveBefore&&a.parentNode?n.moveBefore(a,e):n.insertBefore(a,e||null)),e=a;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function Gh(t,e,n,r){var o,i=t.key,a=t.type,l=e[n],u=l&&!(2&l.__u);if(l===null&&i==null||u&&i==l.key&&a==l.type)return n;if(r>(u?1:0)){for(o=n-1;o>=0;o--)if((l=e[o])&&!(2&l.__u)&&i==l.key&&a==l.type)return o;for(o=n+1;o<e.length;o++)if((l=e[o])&&!(2&l.__u)&&i==l.key&&a==l.type)return o}return-1}function Bc(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function xr(t,e,n,r,o){var i,a;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof r=="string"&&(t.style.cssText=r=""),r)for(e in r)n&&e in n||Bc(t.style,e);if(n)for(e in n)r&&n[e]==r[e]||Bc(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),typeof r!="function"&&(r=null),(t.__e||(t.__e={}))[e]=n,n&&r||(a=zs[e]||(zs[e]=Jh(e)),(t.__a||(t.__a={}))[e]=Js,i=e!=(e=e.replace(Kc,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,a,i):t.removeEventListener(e,a,i));else{if(o=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function Jh(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[Er]==null)e[Er]=Js++;else if(e[Er]<this.__a[t])return;return n(H.event?H.event(e):e)}}}function Zs(t,e,n,r,o,i,a,l,u,d){var f,m,h,p,v,x,_,M,T,L,U,I,j,P,B,k,g,R,z=e.type;if(e.constructor!==xn)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(e.__u|=u,m=i=[],f.nodeType==8?l=Ar(f,i):i.push(f),l=i[0]||l),(f=H.__b)&&f(e);e:if(typeof z=="function"){h=a.length;try{if(M=e.props,T=(f=z.prototype)&&f.render,L=(f=z.contextType)&&r[f.__c],U=f?L?L.props.value:f.__:r,(p=n.__c)?(e.__c=p,2&p.__g&&(p.__g|=1)):(T?e.__c=p=new z(M,U):(e.__c=p=new et(M,U),p.constructor=z,p.render=Yh),L&&L.sub(p),p.state||(p.state={}),p.__n=r,p.__g|=8,p.__h=[],p.__k=[]),T&&(p.__s||(p.__s=p.state),z.getDerivedStateFromProps&&(p.__s==p.state&&(p.__s=vt({},p.__s)),vt(p.__s,z.getDerivedStateFromProps(M,p.__s)))),v=p.props,x=p.state,p.__v=e,n.__c){if(M!==v&&T&&!z.getDerivedStateFromProps&&p.componentWillReceiveProps&&p.componentWillReceiveProps(M,U),e.__v==n.__v&&!(8&p.__g)||!(4&p.__g)&&p.shouldComponentUpdate&&p.shouldComponentUpdate(M,p.__s,U)===!1){e.__v!=n.__v&&(p.props=M,p.state=p.__s,p.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(ne){ne&&(ne.__=e)}),Mr.push.apply(p.__h,p.__k),p.__k=[],p.__h.length&&a.push(p),l=tt(n);break e}p.componentWillUpdate&&p.componentWillUpdate(M,p.__s,U),T&&p.componentDidUpdate&&p.__h.push(function(){p.componentDidUpdate(v,x,_)})}else T&&!z.getDerivedStateFromProps&&p.componentWillMount&&p.componentWillMount(),T&&p.componentDidMount&&p.__h.push(p.componentDidMount);p.context=U,p.props=M,p.__P=t,p.__g&=-5,I=H.__r,j=T?25:0;do p.__g&=-9,I&&I(e),f=p.render(p.props,p.state=p.__s,p.context);while(8&p.__g&&++j<25);T&&(Mr.push.apply(p.__h,p.__k),p.__k=[]),p.state=p.__s,p.getChildContext&&(r=vt({},r,p.getChildContext())),T&&n.__c&&p.getSnapshotBeforeUpdate&&(_=p.getSnapshotBeforeUpdate(v,x)),P=f&&f.type===A&&f.key==null?f.props.children:f,M.__P&&(f=l,o=(t=M.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=t&&(n.__k.some(function(ne){ne&&ei(ne,ne)}),n.__k=null),l=n.__k?tt(n,0):null),l=Hc(t,Vs(P)?P:[P],e,n,r,o,i,a,l,u,d),M.__P&&(e.__e=null,l=f),e.__u&=-161,m&&m.some(yt),p.__h.length&&a.push(p),1&p.__g&&(p.__g&=-4)}catch(ne){if(a.length=h,e.__v=null,u||i)if(ne&&ne.then){if(e.__u|=128|u,i){for(~(g=i.indexOf(l||void 0))||(g=i.length);(R=i[g-1])&&R.nodeType==8;)g--;for(;g<i.length;g++)if(R=i[g])if(i[g]=null,B){if(R==k)break}else{if(R.nodeType!=8)break;R.data.startsWith("$s")&&(k=Ar(B=R))}}if(!B){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;B=l}(f=Ar(B=e.__c.__z||(e.__c.__z=B)))?(e.__e=B,l=f):e.__e=l,l=l&&l.nextSibling}else i&&i.some(yt);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),ne&&ne.then||Xc(e),H.__e(ne,e,n)}}else l=e.__e=Vh(n.__e,e,n,r,o,i,a,u,d,t);return(f=H.diffed)&&f(e),l}function Ar(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function Xc(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(Xc))}function zc(t,e,n){for(var r=0;r<n.length;)Qs(n[r++],n[r++],n[r++]);H.__c&&H.__c(e,t),t.some(function(o){try{t=o.__h,o.__h=[],t.some(function(i){i.call(o)})}catch(i){H.__e(i,o.__v)}})}function Vh(t,e,n,r,o,i,a,l,u,d){var f,m,h,p,v,x,_,M,T=n.props||Or,L=e.props,U=e.type;if(U=="svg"?o="http://www.w3.org/2000/svg":U=="math"?o="http://www.w3.org/1998/Math/MathML":o||(o="http://www.w3.org/1999/xhtml"),i){for(f=0;f<i.length;f++)if((v=i[f])&&(U?v.localName==U:v.nodeType==3)){t=v,i[f]=null;break}}if(!t){if(M=d.ownerDocument||document,!U)return M.createTextNode(L);t=M.createElementNS(o,U,L.is?L:d),l&&(H.__m&&H.__m(e,i),l=!1),i=null}if(U){if(d=U=="template"&&t.content||t,i=U=="textarea"&&L.defaultValue!=null?null:i&&Ys.call(d.childNodes),!l&&i)for(T={},f=0;f<t.attributes.length;f++)T[(v=t.attributes[f]).name]=v.value;for(f in T)v=T[f],f=="dangerouslySetInnerHTML"?h=v:f=="children"||f in L||f=="value"&&"defaultValue"in L||f=="checked"&&"defaultChecked"in L||xr(t,f,null,v,o);for(f in L)v=L[f],f=="children"?p=v:f=="dangerouslySetInnerHTML"?m=v:f=="value"?x=v:f=="checked"?_=v:l&&typeof v!="function"||T[f]===v||xr(t,f,v,T[f],o);m?(l||h&&(m.__html==h.__html||m.__html==t.innerHTML)||(t.innerHTML=m.__html),e.__k=[]):(h&&(t.textContent=""),(U=="foreignObject"||o=="http://www.w3.org/1998/Math/MathML"&&qh.test(U))&&(o="http://www.w3.org/1999/xhtml"),Hc(d,Vs(p)?p:[p],e,n,r,o,i,a,i?i[0]:n.__k&&tt(n,0),l,u),i&&i.some(yt)),l&&U!="textarea"||(f="value",U=="progress"&&x==null?t.removeAttribute(f):x==null||x===t[f]&&(U!="progress"||x)||xr(t,f,x,T[f],o),f="checked",_!=null&&_!=t[f]&&xr(t,f,_,T[f],o))}else T===L||l&&t.data==L||(t.data=L);return t}function Qs(t,e,n,r){try{typeof t=="function"?e?e.__x=t(e)||1:r&&(r=r.__c||r.__e)&&(e=r.__x)&&(r.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(o){H.__e(o,n)}}function ei(t,e,n){var r,o,i,a;if(H.unmount&&H.unmount(t),!(r=t.ref)||r.current&&r.current!=t.__e||Qs(r,null,e,t),r=t.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(l){H.__e(l,e)}r.__P=r.__n=null}if(r=t.__k)for(a=0;a<r.length;a++)r[a]&&ei(r[a],e,typeof t.type!="function"||n&&!t.props.__P);!n&&(r=t.__c)&&(r=r.__z)&&(o=Ar(r,i=[]))&&(r==t.__e&&i.some(yt),yt(o),yt(r)),n||yt(t.__e),t.__e=t.__c=t.__=null}function Yh(t,e,n){return this.constructor(t,n)}function Gc(t,e){var n,r,o,i;H.__&&H.__(t,e),e.nodeType==9&&(e=e.documentElement),r=(n=t&&32&t.__u)?null:e.__k,e.__k=Pn(A,{children:[t]}),o=[],i=[],Zs(e,e.__k,r||Or,Or,e.namespaceURI,r?null:e.firstChild?Ys.call(e.childNodes):null,o,r?r.__e:e.firstChild,n,i),zc(o,e.__k,i),e.__k.props.children=null}H={__e:function(t,e,n,r){for(var o,i,a;e=e.__;)if((o=e.__c)&&!(1&o.__g)){o.__g|=4;try{if((a=(i=o.constructor)&&i.getDerivedStateFromError)&&o.setState(i.getDerivedStateFromError(t)),o.componentDidCatch&&(o.componentDidCatch(t,r||{}),a=1),a&&8&o.__g)return void(o.__g|=2)}catch(l){t=l}}throw Cr=0,t}},Fc=0,Gs=function(t){return t!=null&&t.constructor===xn},et.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=vt({},this.state)),typeof t=="function"&&(t=t(vt({},n),this.props)),t&&(vt(n,t),this.__v&&(e&&this.__k.push(e),jc(this)))},et.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),jc(this))},et.prototype.render=A,Qe=[],Cr=0,Uc=function(t,e){return t.__v.__b-e.__v.__b},Er=Symbol(),Kc=/(PointerCapture)$|Capture$/i,Js=0,zs={},Hh=0;var bt,ie,ti,Jc,ni=Object.is,Ir=0,ol=[],ri=[],se=H,Vc=se.__b,Yc=se.__r,Zc=se.diffed,Qc=se.__c,el=se.unmount,tl=se.__;function An(t,e){se.__h&&se.__h(ie,t,Ir||e),Ir=0;var n=ie.__H||(ie.__H={__:[],__h:[]});return t>=n.__.length&&n.__.push({}),n.__[t]}function y(t){return Ir=1,Zh(il,t)}function Zh(t,e,n){var r=An(bt++,2);if(r.t=t,!r.__c&&(r.__=[n?n(e):il(void 0,e),function(i){var a=(r.__N||r.__)[0],l=r.t(a,i);ni(a,l)||(r.__N=[l,r.__[1]],r.__c.setState({}))}],r.__c=ie,!ie.__f)){ie.__f=!0;var o=ie.shouldComponentUpdate;ie.shouldComponentUpdate=function(i,a,l){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(function(h){h.__N&&(d=!0,ni(h.__[0],h.__N[0])||(f=!0))}),o){var m=o.call(this,i,a,l);return d?m||f:m}return!d||f}}return r.__}function C(t,e){var n=An(bt++,3);!se.__s&&si(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,ie.__H.__h.push(n))}function ue(t,e){var n=An(bt++,4);!se.__s&&si(n.__H,e)&&(n.__P=!1,n.__=t,n.u=e,ie.__h.push(n))}function W(t){return Ir=5,Kt(function(){return{current:t}},[])}function Kt(t,e){var n=An(bt++,7);return si(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function sl(){var t=An(bt++,11);if(!t.__){for(var e=ie.__v;!e.__m&&e.__;)e=e.__;var n=e.__m||(e.__m=[0,0]);t.__="P"+n[0]+"-"+n[1]++}return t.__}function Qh(){var t;do{for(;t=ri.shift();)try{En(t)}catch(n){se.__e(n,{__:(t=t.__P)&&t.__v})}for(;t=ol.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(En),e.__h.some(oi),e.__h=[]}catch(n){e.__h=[],se.__e(n,t.__v)}}}while(ri.length)}se.__b=function(t){ie=null,Vc&&Vc(t)},se.__=function(t,e){t&&e.__k&&e.__k.__m&&(t.__m=e.__k.__m),tl&&tl(t,e)},se.__r=function(t){Yc&&Yc(t),bt=0;var e=(ie=t.__c).__H;e&&(ti==ie?ie.__h=[]:(e.__h.some(En),e.__h.some(oi),bt=0),e.__h=[],e.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})),ti=ie},se.diffed=function(t){Zc&&Zc(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&rl(ol.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),ti=ie=null},se.__c=function(t,e){e.some(function(n){try{n.__h.some(En),n.__h=n.__h.filter(function(r){return!r.__||oi(r)})}catch(r){n.__h=[function(){throw r}]}}),Qc&&Qc(t,e)},se.unmount=function(t){el&&el(t);var e,n,r=t.__c;r&&r.__H&&(r.__H.__.some(function(o){try{if(o.__P&&o.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}o.__P=n,rl(ri.push(o))}else En(o)}catch(i){e=i}}),r.__H=void 0,e&&se.__e(e,r.__v))};var nl=typeof requestAnimationFrame=="function";function eg(t){var e,n=function(){clearTimeout(r),nl&&cancelAnimationFrame(e),setTimeout(t)},r=setTimeout(n,35);nl&&(e=requestAnimationFrame(n))}function rl(t){t!=1&&Jc==se.requestAnimationFrame||((Jc=se.requestAnimationFrame)||eg)(Qh)}function En(t){var e=ie,n=t.__c;typeof n=="function"&&(t.__c=void 0,n()),ie=e}function oi(t){var e=ie;t.__c=t.__(),ie=e}function si(t,e){return!t||t.length!=e.length||e.some(function(n,r){return!ni(n,t[r])})}function il(t,e){return typeof e=="function"?e(t):e}var tg=Symbol.for("preact-signals");function Lr(){if(He>1)He--;else{var t,e=!1;for((function(){var o=Nr;for(Nr=void 0;o!==void 0;){var i=o.S;if(i.v===o.v)for(var a=i.t;a!==void 0;a=a.x)a.i===o.i&&(a.i=i.i);o=o.o}})();On!==void 0;){var n=On;for(On=void 0,Rr++;n!==void 0;){var r=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&cl(n))try{n.c()}catch(o){e||(t=o,e=!0)}n=r}}if(Rr=0,He--,e)throw t}}function fe(t){if(He>0)return t();ii=++ng,He++;try{return t()}finally{Lr()}}var Cn,re=void 0;function nt(t){var e=re,n=Cn;re=void 0,Cn=void 0;try{return t()}finally{re=e,Cn=n}}var On=void 0,He=0,Rr=0,ng=0,ii=0,Nr=void 0,Dr=0;function al(t){if(re!==void 0){var e=t.n;if(e===void 0||e.t!==re)return e={i:0,S:t,p:re.s,n:void 0,t:re,e:void 0,x:void 0,r:e},re.s!==void 0&&(re.s.n=e),re.s=e,t.n=e,32&re.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=re.s,e.n=void 0,re.s.n=e,re.s=e),e}}function de(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}de.prototype.brand=tg;de.prototype.h=function(){return!0};de.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:nt(function(){var r;(r=e.W)==null||r.call(e)}))};de.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,r=t.x;n!==void 0&&(n.x=r,t.e=void 0),r!==void 0&&(r.e=n,t.x=void 0),t===this.t&&(this.t=r,r===void 0&&nt(function(){var o;(o=e.Z)==null||o.call(e)}))}};de.prototype.subscribe=function(t){var e=this;return ae(function(){var n=e.value;nt(function(){return t(n)})},{name:"sub"})};de.prototype.valueOf=function(){return this.value};de.prototype.toString=function(){return this.value+""};de.prototype.toJSON=function(){return this.value};de.prototype.peek=function(){var t=this;return nt(function(){return t.value})};Object.defineProperty(de.prototype,"value",{get:function(){var t=al(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(Rr>100)throw new Error("Cycle detected");(function(n){He!==0&&Rr===0&&n.l!==ii&&(n.l=ii,Nr={S:n,v:n.v,i:n.i,o:Nr})})(this),this.v=t,this.i++,Dr++,He++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Lr()}}}});function w(t,e){return new de(t,e)}function cl(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function ll(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function ul(t){for(var e=t.s,n=void 0;e!==void 0;){var r=e.p;e.i===-1?(e.S.U(e),r!==void 0&&(r.n=e.n),e.n!==void 0&&(e.n.p=r)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=r}t.s=n}function wt(t,e){de.call(this,void 0,e),this.x=t,this.s=void 0,this.g=Dr-1,this.f=4}wt.prototype=new de;wt.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Dr))return!0;if(this.g=Dr,this.f|=1,this.i>0&&!cl(this))return this.f&=-2,!0;var t=re;try{ll(this),re=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return re=t,ul(this),this.f&=-2,!0};wt.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}de.prototype.S.call(this,t)};wt.prototype.U=function(t){if(this.t!==void 0&&(de.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};wt.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(wt.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=al(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function X(t,e){return new wt(t,e)}function dl(t){var e=t.j;if(t.j=void 0,typeof e=="function"){He++;var n=re;re=void 0;try{e()}catch(r){throw t.f&=-2,t.f|=8,ai(t),r}finally{re=n,Lr()}}}function ai(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.x=void 0,t.s=void 0,dl(t)}function rg(t){if(re!==this)throw new Error("Out-of-order effect");ul(this),re=t,this.f&=-2;try{8&this.f&&ai(this)}finally{Lr()}}function Wt(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,Cn&&Cn.push(this)}Wt.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};Wt.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,dl(this),ll(this),He++;var t=re;return re=this,rg.bind(this,t)};Wt.prototype.N=function(){2&this.f||(this.f|=2,this.u=On,On=this)};Wt.prototype.d=function(){this.f|=8,1&this.f||ai(this)};Wt.prototype.dispose=function(){this.d()};function ae(t,e){var n=new Wt(t,e);try{n.c()}catch(o){throw n.d(),o}var r=n.d.bind(n);return r[Symbol.dispose]=r,r}var fl,Br,jr,og=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var ml=[];ae(function(){fl=this.N})();function $t(t,e){H[t]=e.bind(null,H[t]||function(){})}function Mn(t){if(jr){var e=jr;jr=void 0,e()}jr=t&&t.S()}function pl(t){var e=this,n=t.data,r=ig(n);r.name="ReactiveDom",r.value=n;var o=Kt(function(){for(var l=e,u=e.__v;u=u.__;)if(u.__c){u.__c.__$f|=4;break}var d=X(function(){var p=r.value.value;return p===0?0:p===!0?"":p||""}),f=X(function(){return!Array.isArray(d.value)&&!Gs(d.value)}),m=ae(function(){if(this.N=hl,f.value){var p=d.value;l.__v&&l.__v.__e&&l.__v.__e.nodeType===3&&(l.__v.__e.data=p)}}),h=e.__$u.d;return e.__$u.d=function(){m(),h.call(this)},[f,d]},[]),i=o[0],a=o[1];return i.value?a.peek():a.value}pl.displayName="ReactiveTextNode";Object.defineProperties(de.prototype,{constructor:{configurable:!0,value:Tr(A,null).constructor},type:{configurable:!0,value:pl},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});$t("__b",function(t,e){if(Mn(),Br=void 0,typeof e.type=="string"){var n,r=e.props;for(var o in r)if(o!=="children"){var i=r[o];i instanceof de&&(n||(e.__np=n={}),n[o]=i,r[o]=i.peek())}}t(e)});$t("__r",function(t,e){if(t(e),e.type!==A){Mn();var n,r=e.__c;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=(function(o,i){var a;return ae(function(){a=this},{name:i}),a.c=o,a})((function(o){return function(){var i;og&&((i=this.y)==null||i.call(this)),o.__$f|=1,o.setState({})}})(r),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Br=r,Mn(n)}});$t("__e",function(t,e,n,r){Mn(),Br=void 0,t(e,n,r)});$t("diffed",function(t,e){Mn(),Br=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var r=e.__np,o=e.props,i=n.U;if(i)for(var a in i){var l=i[a];l===void 0||r&&a in r||(l.d(),i[a]=void 0)}if(r){i||(i={},n.U=i);for(var u in r){var d=i[u],f=r[u];d===void 0?(d=sg(n,u,f,o),i[u]=d):d.o(f,o)}}}t(e)});function sg(t,e,n,r){var o=e in t&&t.ownerSVGElement===void 0,i=w(n);return{o:function(a,l){i.value=a,r=l},d:ae(function(){this.N=hl;var a=i.value.value;r[e]!==a&&(r[e]=a,o?t[e]=a:a!=null&&(a!==!1||e[4]==="-")?t.setAttribute(e,a):t.removeAttribute(e))})}}$t("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var r=n.U;if(r){n.U=void 0;for(var o in r){var i=r[o];i&&i.d()}}}var a=e.__np;if(a){var l=e.props;for(var u in a)l[u]=a[u]}e.__np=void 0}else{var d=e.__c;if(d){d.__$f|=8;var f=d.__$u;f&&(d.__$u=void 0,f.d())}}t(e)});$t("__h",function(t,e,n,r){r<3&&(e.__$f|=2),t(e,n,r)});et.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,r=n&&n.s!==void 0;for(var o in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(r||i||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var a in t)if(a!=="__source"&&t[a]!==this.props[a])return!0;for(var l in this.props)if(!(l in t))return!0;return!1};function ig(t,e){return Kt(function(){return w(t,e)},[])}var ag=function(t){queueMicrotask(function(){queueMicrotask(t)})};function cg(){fe(function(){for(var t;t=ml.shift();)fl.call(t)})}function hl(){ml.push(this)===1&&(H.requestAnimationFrame||ag)(cg)}function he(t){return gt(`error-${t}`)?c(`error-${t}`):c("error-unknown")}function rt(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function oe(t){let e=rt(t);return gt(`error-${e}`)||console.error("iris:",t),he(e)}function Y(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var K=class extends Error{constructor(n,r,o={}){super(r);this.code=n;this.fields=o}code;fields};function ot(t){return t instanceof K?t.message:oe(t)}var lg=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],ug=["name","title","label","taken_by"];async function F(t,e){let n=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e),referrerPolicy:"same-origin"}).catch(()=>{}),r=await n?.text().then(fg).catch(()=>{});if(n?.ok&&r)return r;let o=r?.code??"unavailable";throw new K(o,dg(o,r?.detail),{...r})}function dg(t,e){return gt(`api-${t}`)?c(`api-${t}`):lg.includes(t)||e===void 0?he(t):e}function fg(t){return JSON.parse(t,(e,n)=>ug.includes(e)&&typeof n=="string"?Y(n):n)}var Fr=w({address:null,former_addresses:[]}),Ce=X(()=>{let{address:t,former_addresses:e}=Fr.value;if(!(t===null||gl(t)))return e.some(gl)?t:void 0}),ci=X(()=>Ce.value===void 0?Fr.value.former_addresses.filter(t=>t!==location.host):[]);async function yl(){if(location.protocol!=="https:")return;let t=await F("organisation",{}).catch(()=>({}));Fr.value={...Fr.value,...t}}function Ht(){return Ce.value===void 0?location.origin:`https://${Ce.value}`}function gl(t){return t.split(":")[0]===location.hostname}var mg=new TextEncoder().encode("0123456789abcdef");function Ur(t){return Array.from(atob(t),e=>e.charCodeAt(0).toString(16).padStart(2,"0")).join("")}function vl(t){return btoa(t.replace(/../g,e=>String.fromCharCode(Number.parseInt(e,16))))}function qt(t){let e=n=>{let r=t.charCodeAt(n);return(r&15)+9*(r>>6)};return new Uint8Array(t.length/2).map((n,r)=>16*e(2*r)+e(2*r+1))}function Xt(t){let e=n=>(t[n>>1]??0)>>(n%2===0?4:0)&15;return new TextDecoder().decode(new Uint8Array(2*t.length).map((n,r)=>mg[e(r)]??0))}var E=class t extends Error{constructor(n,r,o=!1,i=0){super(r);this.code=n;this.retryable=o;this.retryAfterMs=i;this.name="IrisError"}code;retryable;retryAfterMs;static refused(n){let{name:r,reason:o=r.replaceAll("_"," "),retryable:i,retry_after_ms:a}=n;return new t(r,o,i,a)}static from(n){return new t(n.code,n.message,n.retryable,n.retryAfterMs)}plain(){let{code:n,message:r,retryable:o,retryAfterMs:i}=this;return{code:n,message:r,retryable:o,retryAfterMs:i}}},Tn=class extends E{constructor(e){super("token_revoked",`the server refuses the API key: ${e}`)}};function _e(t){return t instanceof E?t:new E("bad_command",t instanceof Error?t.message:String(t))}function D(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(new E("database_failed",t.error?.message??"failed"))})}function Le(t){return new Promise((e,n)=>{t.oncomplete=()=>e(),t.onabort=()=>n(new E("database_failed",t.error?.message??"aborted"))})}function Kr(t){try{t.abort()}catch{}}function bl(t,e){e.type==="put_row"?t.put(qt(e.row),e.key):e.type==="delete_row"?t.delete(e.key):e.start<e.end&&t.delete(IDBKeyRange.bound(e.start,e.end,!1,!0))}async function wl(t,{start:e,end:n,limit:r,is_descending:o}){let i=u=>IDBKeyRange.bound(u,n,!1,!0);if(!o)return D(t.getAll(i(e),r));let a=t.openKeyCursor(i(e),"prev"),l=await D(a);return l?(r>1&&(l.advance(r-1),l=await D(a)),(await D(t.getAll(i(l?.key??e)))).reverse()):[]}function _l(t){let e=new Uint8Array(t.flat().reduce((r,o)=>r+o.length,4*t.length)),n=0;for(let r of t){new DataView(e.buffer).setUint32(n,r.length),n+=4;for(let o of r)e.set(o,n),n+=o.length}return e}var Gt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,kl.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_machine_free(e,0)}addEntropy(e){let n=je(e,b.__wbindgen_malloc),r=G,o=b.machine_addEntropy(this.__wbg_ptr,n,r);if(o[1])throw Me(o[0])}command(e,n,r){let o,i;try{let a=+n,l=+r,u=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),d=G,f=b.machine_command(this.__wbg_ptr,u,d,a,l);return o=f[0],i=f[1],Oe(f[0],f[1])}finally{b.__wbindgen_free(o,i,1)}}connected(e,n,r){let o=+n,i=+r,a=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),l=G;b.machine_connected(this.__wbg_ptr,a,l,o,i)}deadline(){let e=b.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){b.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){b.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),r=G,o=b.machine_handled(this.__wbg_ptr,n,r);if(o[1])throw Me(o[0])}isIdle(){return b.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return b.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return b.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let r=b.machine_losses(this.__wbg_ptr);return e=r[0],n=r[1],Oe(r[0],r[1])}finally{b.__wbindgen_free(e,n,1)}}constructor(e,n,r,o,i,a){let l=BigInt.asIntN(64,o),u,d,f,m,h,p,v,x,_,M;try{u=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),d=G,f=be(n,b.__wbindgen_malloc,b.__wbindgen_realloc),m=G,h=be(r,b.__wbindgen_malloc,b.__wbindgen_realloc),p=G,v=yg(i)?0:be(i,b.__wbindgen_malloc,b.__wbindgen_realloc),x=G,_=je(a,b.__wbindgen_malloc),M=G}catch(L){throw _&&b.__wbindgen_free(_,M*1,1),v&&b.__wbindgen_free(v,x*1,1),h&&b.__wbindgen_free(h,p*1,1),f&&b.__wbindgen_free(f,m*1,1),u&&b.__wbindgen_free(u,d*1,1),L}let T=b.machine_new(u,d,f,m,h,p,l,v,x,_,M);if(T[2])throw Me(T[1]);return this.__wbg_ptr=T[0],kl.register(this,this.__wbg_ptr,this),this}probe(e,n){b.machine_probe(this.__wbg_ptr,e,n)}received(e,n,r){let o=+n,i=+r,a=je(e,b.__wbindgen_malloc),l=G;b.machine_received(this.__wbg_ptr,a,l,o,i)}stored(e,n,r,o,i){let a=+e,l,u,d,f,m,h,p,v;try{l=vg(n,b.__wbindgen_malloc),u=G,d=be(r,b.__wbindgen_malloc,b.__wbindgen_realloc),f=G,m=je(o,b.__wbindgen_malloc),h=G,p=be(i,b.__wbindgen_malloc,b.__wbindgen_realloc),v=G}catch(_){throw p&&b.__wbindgen_free(p,v*1,1),m&&b.__wbindgen_free(m,h*1,1),d&&b.__wbindgen_free(d,f*1,1),l&&b.__wbindgen_free(l,u*8,8),_}let x=b.machine_stored(this.__wbg_ptr,a,l,u,d,f,m,h,p,v);if(x[1])throw Me(x[0])}transmit(){let e=b.machine_transmit(this.__wbg_ptr);var n=$r(e[0],e[1]).slice();return b.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let r,o;try{let i=b.machine_turn(this.__wbg_ptr,e,n);return r=i[0],o=i[1],Oe(i[0],i[1])}finally{b.__wbindgen_free(r,o,1)}}unsettled(){return b.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(Gt.prototype[Symbol.dispose]=Gt.prototype.free);var kt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Sl.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_opener_free(e,0)}finish(){let e=b.opener_finish(this.__wbg_ptr);if(e[1])throw Me(e[0])}constructor(e){let n=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),r=G,o=b.opener_new(n,r);if(o[2])throw Me(o[1]);return this.__wbg_ptr=o[0],Sl.register(this,this.__wbg_ptr,this),this}open(e){let n=je(e,b.__wbindgen_malloc),r=G,o=b.opener_open(this.__wbg_ptr,n,r);if(o[3])throw Me(o[2]);var i=$r(o[0],o[1]).slice();return b.__wbindgen_free(o[0],o[1]*1,1),i}parts(){return b.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(kt.prototype[Symbol.dispose]=kt.prototype.free);var Jt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,Pl.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_sealer_free(e,0)}finish(e,n){let r,o;try{let l,u,d,f;try{l=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),u=G,d=be(n,b.__wbindgen_malloc,b.__wbindgen_realloc),f=G}catch(h){throw d&&b.__wbindgen_free(d,f*1,1),l&&b.__wbindgen_free(l,u*1,1),h}let m=b.sealer_finish(this.__wbg_ptr,l,u,d,f);var i=m[0],a=m[1];if(m[3])throw i=0,a=0,Me(m[2]);return r=i,o=a,Oe(i,a)}finally{b.__wbindgen_free(r,o,1)}}id(){let e,n;try{let i=b.sealer_id(this.__wbg_ptr);var r=i[0],o=i[1];if(i[3])throw r=0,o=0,Me(i[2]);return e=r,n=o,Oe(r,o)}finally{b.__wbindgen_free(e,n,1)}}constructor(e,n){let r=+n,o=je(e,b.__wbindgen_malloc),i=G,a=b.sealer_new(o,i,r);if(a[2])throw Me(a[1]);return this.__wbg_ptr=a[0],Pl.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=b.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=je(e,b.__wbindgen_malloc),r=G,o=b.sealer_seal(this.__wbg_ptr,n,r);if(o[3])throw Me(o[2]);var i=$r(o[0],o[1]).slice();return b.__wbindgen_free(o[0],o[1]*1,1),i}};Symbol.dispose&&(Jt.prototype[Symbol.dispose]=Jt.prototype.free);function xl(t){let e=be(t,b.__wbindgen_malloc,b.__wbindgen_realloc),n=G,r=b.check(e,n),o;return r[0]!==0&&(o=Oe(r[0],r[1]),b.__wbindgen_free(r[0],r[1]*1,1)),o}function El(){let t=b.commands();var e=hg(t[0],t[1]);return b.__wbindgen_free(t[0],t[1]*4,4),e}function di(){return b.fileBytesMax()}function Al(t){let e=je(t,b.__wbindgen_malloc),n=G;return b.isMedia(e,n)!==0}function fi(t,e){let n,r;try{let o,i,a,l;try{o=je(t,b.__wbindgen_malloc),i=G,a=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),l=G}catch(d){throw a&&b.__wbindgen_free(a,l*1,1),o&&b.__wbindgen_free(o,i*1,1),d}let u=b.safeMediaType(o,i,a,l);return n=u[0],r=u[1],Oe(u[0],u[1])}finally{b.__wbindgen_free(n,r,1)}}function Cl(){return b.signatureBytes()>>>0}function Ol(t){let e=je(t,b.__wbindgen_malloc),n=G,r=b.withoutMetadata(e,n),o;return r[0]!==0&&(o=$r(r[0],r[1]).slice(),b.__wbindgen_free(r[0],r[1]*1,1)),o}function pg(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_4c88d8bf264fd984:function(e,n){throw new Error(Oe(e,n))},__wbg_call_c84ca2ed0cdfeda3:function(e,n,r,o,i){let a=String.prototype.normalize.call(Oe(n,r),Oe(o,i)),l=be(a,b.__wbindgen_malloc,b.__wbindgen_realloc),u=G;ui().setInt32((e>>>0)+4,u,!0),ui().setInt32((e>>>0)+0,l,!0)},__wbindgen_generic_0000000000000001:function(e,n){return Oe(e,n)},__wbindgen_init_externref_table:function(){let e=b.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var kl=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_machine_free(t,1)),Sl=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_opener_free(t,1)),Pl=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_sealer_free(t,1));function hg(t,e){t=t>>>0;let n=ui(),r=[];for(let o=t;o<t+4*e;o+=4)r.push(b.__wbindgen_externrefs.get(n.getUint32(o,!0)));return b.__externref_drop_slice(t,e),r}function $r(t,e){return t=t>>>0,zt().subarray(t/1,t/1+e)}var _t=null;function ui(){return(_t===null||_t.buffer.detached===!0||_t.buffer.detached===void 0&&_t.buffer!==b.memory.buffer)&&(_t=new DataView(b.memory.buffer)),_t}var Rn=null;function gg(){return(Rn===null||Rn.byteLength===0)&&(Rn=new Float64Array(b.memory.buffer)),Rn}function Oe(t,e){return t=t>>>0,wg(zt().subarray(t,t+e))}var Nn=null;function zt(){return(Nn===null||Nn.byteLength===0)&&(Nn=new Uint8Array(b.memory.buffer)),Nn}function yg(t){return t==null}function je(t,e){let n=e(t.length*1,1)>>>0;return zt().set(t,n/1),G=t.length,n}function vg(t,e){let n=e(t.length*8,8)>>>0;return gg().set(t,n/8),G=t.length,n}function be(t,e,n){if(n===void 0){let l=Dn.encode(t),u=e(l.length,1)>>>0;return zt().subarray(u,u+l.length).set(l),G=l.length,u}let r=t.length,o=e(r,1)>>>0,i=zt(),a=0;for(;a<r;a++){let l=t.charCodeAt(a);if(l>127)break;i[o+a]=l}if(a!==r){a!==0&&(t=t.slice(a)),o=n(o,r,r=a+t.length*3,1)>>>0;let l=zt().subarray(o+a,o+r),u=Dn.encodeInto(t,l);a+=u.written,o=n(o,r,a,1)>>>0}return G=a,o}function Me(t){let e=b.__wbindgen_externrefs.get(t);return b.__externref_table_dealloc(t),e}var Wr=new TextDecoder("utf-8",{ignoreBOM:!0});Wr.decode();var bg=2146435072,li=0;function wg(t){return li+=t.length,li>=bg&&(Wr=new TextDecoder("utf-8",{ignoreBOM:!0}),Wr.decode(),li=t.length),Wr.decode(t)}var Dn=new TextEncoder;"encodeInto"in Dn||(Dn.encodeInto=function(t,e){let n=Dn.encode(t);return e.set(n),{read:t.length,written:n.length}});var G=0,_g,kg,b;function Sg(t,e){return kg=t,b=t.exports,_g=e,_t=null,Rn=null,Nn=null,b.__wbindgen_start(),b}async function Pg(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(o){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",o);else throw o}let r=await t.arrayBuffer();return await WebAssembly.instantiate(r,e)}else{let r=await WebAssembly.instantiate(t,e);return r instanceof WebAssembly.Instance?{instance:r,module:t}:r}function n(r){switch(r){case"basic":case"cors":case"default":return!0}return!1}}var In;async function Ml(t){return b!==void 0?b:(In===void 0&&(In=xg(t),In.catch(()=>{In=void 0})),In)}async function xg(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=pg();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:r}=await Pg(await t,e);return Sg(n,r)}var Eg=32,mi;function qr(t){return mi??=Ag(t).catch(e=>{throw mi=void 0,e}),mi}async function Ag(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:r}=await import(n);e=await r(e)}return Ml({module_or_path:e})}function Tl(){return new Set(El())}function Il({ref:t,...e}){let n=xl(JSON.stringify({send:e,ref:t}));if(n!==void 0)throw E.refused(JSON.parse(n))}function Ln(t,e=Eg){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}var Hr=class{#e;constructor(e,n,r,o){let i=crypto.getRandomValues(new BigUint64Array(1))[0]??0n,a=o===!1?void 0:JSON.stringify(o);this.#e=Ln(l=>new Gt(e,n,JSON.stringify(r),i,a,l))}addEntropy(){Ln(e=>this.#e.addEntropy(e))}connected(e,n){this.#e.connected(e,n.wall,n.monotonic)}received(e,n){this.#e.received(e,n.wall,n.monotonic)}disconnected(e){this.#e.disconnected(e.wall,e.monotonic)}stored(e,{repeated:n,kept:r,scans:o,messages:i}){let a=i.map(l=>l.map(u=>JSON.stringify(u)));this.#e.stored(e,Float64Array.from(n),JSON.stringify(r),_l(o),JSON.stringify(a))}fetchHistory(){this.#e.fetchHistory()}probe(e){this.#e.probe(e.wall,e.monotonic)}command(e,n){return JSON.parse(this.#e.command(JSON.stringify(e),n.wall,n.monotonic))}handled(e){this.#e.handled(JSON.stringify(e))}turn(e){return JSON.parse(this.#e.turn(e.wall,e.monotonic))}transmit(){return this.#e.transmit()}deadline(){return this.#e.deadline()}losses(){return JSON.parse(this.#e.losses()).losses}unsettled(){return this.#e.unsettled()}isIdle(){return this.#e.isIdle()}isStopped(){return this.#e.isStopped()}free(){this.#e.free()}};var Cg=0,pi=1,Og=["created","invited","added","joined","removed","left","renamed","described","role","policy"],Mg=["member","admin","owner"],Tg=["admins_add","members_add","members_invite","members_describe","only_admins_write","open_history","critical"],Ig=["deviceRename","deviceRevoke","groupCreate","groupInvite","groupAdd","groupRemove","groupAccept","groupLeave","groupRename","groupDescribe","groupRole","groupPolicy"],Rl=Symbol("settings as handed out");function hi(){return new Set([...Tl(),...Ig])}function Nl({body:t,reference:e,...n}){let r=n.text!==void 0||n.bytes!==void 0,o=n.ref===void 0&&typeof e=="string";return{...n,...t&&!r&&Rg(t),...o&&{ref:e}}}function Dl(t){let{readReceipts:e,lastSeen:n,at:r,[Rl]:o,...i}=t;return e!==void 0&&i.read_receipts===o?.read_receipts&&(i.read_receipts=e),n!==void 0&&i.last_seen===o?.last_seen&&(i.last_seen=n),i}function Ll(t){switch(t.name){case"message":case"decrypted":return[{name:t.name,value:jn(t.value)}];case"member":return[{name:t.name,value:jn(t.value)}];case"stored":return[{name:t.name,value:gi(t.value)}];case"sent":return[{name:t.name,value:{...t.value,reference:Kl(t.value.ref),outcome:yi({sent:t.value})}}];case"error":return[{name:t.name,value:wi(t.value)}];case"group_receipt":return[t,{name:"groupReceipt",value:t.value}];case"conversation":return[{name:t.name,value:{...t.value,flags:Wl(t.value)}}];case"settings":return[{name:t.name,value:vi(t.value)}];case"presence":return[{name:t.name,value:bi(t.value)}];default:return[t]}}function jn(t){let e=t,n={sentAt:e.sent_at,title:e.group_name??null,origin:e.origin??null};return"change"in e?{...t,...n,from:e.by,with:null,body:$l(e)}:{...t,...n,with:e.group===void 0?e.to??e.from:null,body:_i(e)}}function jl(t){return{...t,entries:t.entries.map(jn),conversation:t.entries[0]?.conversation??null}}function gi(t){return{...t,body:_i(t),reference:Kl(t.ref),failed:t.failed&&wi(t.failed)}}function yi(t){if("error"in t)return{...t,type:"failed",refusal:wi(t.error)};if("accepted"in t)return t;let{conversation:e,seq:n,sent_at:r}=t.sent;return{...t,type:"sent",conversation:e,seq:n,sentAt:r}}function Bl(t){let{last:e}=t,n="change"in e?$l(e):_i(e.text===null?{kind:e.kind}:e),r="group"in t?t.name:null;return{...t,title:r,lastSeq:t.seq,flags:Wl(t),last:{...e,sentAt:e.sent_at,body:n}}}function Fl(t){return{...t,title:t.name,createdAt:t.created_at,lastSeq:t.seq}}function vi(t){return{...t,readReceipts:t.read_receipts,lastSeen:t.last_seen,[Rl]:t}}function bi(t){return{...t,lastSeen:t.last_seen}}function Ul(t){return{...t,registeredAt:t.registered_at,lastLogin:t.last_login}}function wi(t){return{...t,retryAfterMs:t.retry_after_ms}}function Kl(t){return typeof t=="string"?t:null}function Wl({muted:t,pinned:e,archived:n,blocked:r}){return{muted:t,pinned:e,archived:n,blocked:r}}function Rg({kind:t,text:e,base64:n}){if(t===pi&&e!==void 0)return{text:e};try{return{kind:t,bytes:Ur(n??"")}}catch{throw new E("bad_command","body: base64 is not valid")}}function _i({text:t,kind:e=pi,bytes:n=""}){return t===void 0?{kind:e,base64:vl(n)}:{kind:pi,text:t}}function $l(t){let{fields:e,numbers:n=[],text:r=""}=Ng(t),o=[Og.indexOf(t.change)+1,...n,...new TextEncoder().encode(r)],i={change:t.change,type:t.change,user:t.user,...e};return{kind:Cg,base64:btoa(String.fromCharCode(...o)),change:i}}function Ng(t){switch(t.change){case"created":case"renamed":return{fields:{name:t.name,title:t.name},text:t.name};case"joined":return{};case"left":return{fields:{...t.owner&&{owner:t.owner},heir:t.owner??null},text:t.owner??""};case"described":return{fields:{description:t.description},text:t.description};case"role":return{fields:{role:t.role},numbers:[Mg.indexOf(t.role)+1],text:t.user};case"policy":return{fields:{policy:t.policy},numbers:[t.policy.reduce((e,n)=>e|1<<Tg.indexOf(n),0)]};default:return{text:t.user}}}var Bn=["parts","copies","uploads"],Xr=class{#e;constructor(e){this.#e=e}async part(e,n){return D(this.#e("readonly").objectStore("parts").get([e,n]))}async whole(e,n){let r=this.#e("readonly"),[o,i]=await Promise.all([D(r.objectStore("parts").count(ql(e.id))),D(r.objectStore("copies").get(e.id))]);return i&&o===n?{file:e,parts:n,sealedSize:i.bytes}:void 0}async putPart(e,n,r,o){let i=this.#e("readwrite",o),a=i.objectStore("copies"),l=a.get(e),u=i.objectStore("parts").getKey([e,n]);u.onsuccess=()=>{u.result===void 0&&(i.objectStore("parts").put(r,[e,n]),a.put({id:e,bytes:(l.result?.bytes??0)+r.length,usedAt:Date.now()},e))},await Le(i)}async use(e){let n=this.#e("readwrite","relaxed"),r=Le(n),o=n.objectStore("uploads").getAllKeys(),i=n.objectStore("copies").getAll();i.onsuccess=()=>{let a=i.result.find(l=>l.id===e);a&&n.objectStore("copies").put({...a,usedAt:Date.now()},e);for(let l of jg(i.result,e,o.result))zr(n,l)},await r}async drop(e){let n=this.#e("readwrite");zr(n,e),n.objectStore("uploads").delete(e),await Le(n)}async uploads(){return(await D(this.#e("readonly").objectStore("uploads").getAll())).sort((n,r)=>n.order-r.order)}async nextOrder(){return Bg(await this.uploads())}async putUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").put(e,e.file.id),await Le(n)}async finishUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").delete(e),await Le(n),await this.use(e)}};function jg(t,e,n){let r=t.filter(({id:a})=>a!==e&&!n.includes(a)).sort((a,l)=>l.usedAt-a.usedAt),o=[],i=t.find(({id:a})=>a===e)?.bytes??0;for(let[a,l]of r.entries())i+=l.bytes,(i>536870912||a+1>=2048)&&o.push(l.id);return o}function Bg(t){if(t.length>=32)throw new E("busy",`${32} files wait to be sent: wait for them, or cancel some`,!0);return(t.at(-1)?.order??0)+1}function zr(t,e){t.objectStore("parts").delete(ql(e)),t.objectStore("copies").delete(e)}function ql(t){return IDBKeyRange.bound([t],[t,[]])}var Fg=12;function Xl(){return crypto.subtle.generateKey({name:"AES-GCM",length:256},!1,["encrypt","decrypt"])}async function zl(t,e,n){let r=crypto.getRandomValues(new Uint8Array(Fg));return{nonce:r,ciphertext:await crypto.subtle.encrypt(Jl(e,r),t,qt(n))}}async function Gl(t,e,{nonce:n,ciphertext:r}){try{return Xt(new Uint8Array(await crypto.subtle.decrypt(Jl(e,n),t,r)))}catch{throw new E("database_failed","a stored key is damaged")}}function Jl(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(t)}}var Kg={code:300,name:"invalid_body",retryable:!1,retry_after_ms:0};async function Vl(t,e){let n=r=>t.objectStore(r);await St(n("messages"),r=>Hg(r,e)),await St(n("unsent"),tu),await St(n("settled"),r=>({number:r.number,event:zg(r)})),await St(n("failed"),Xg),await St(n("sends"),r=>Gg(r,t)),await St(n("waiting"),Jg),await St(n("targets"),r=>"user"in r?{with:r.user}:r),await Wg(t),t.db.deleteObjectStore("marks"),t.db.createObjectStore("former")}async function Yl(t,e){let{held:n=[]}=await t.query();if(!n.some(a=>a.name===e))return;let r=new BroadcastChannel(e),o=setTimeout(()=>r.close(),1e4);r.onmessage=({data:a})=>{if(a.event?.value.reason?.code!=="database_failed")return;let l={code:"replaced",message:"a newer version has taken over this device",retryable:!1,retryAfterMs:0};r.postMessage({...a,event:{name:"state",value:{...a.event.value,reason:l}}}),clearTimeout(o),r.close()};let i={name:"read",command:{group:"0".repeat(32),seq:1}};r.postMessage({kind:"call",tab:"conversion",id:0,name:"say",given:i})}async function St(t,e){let n=null;for(;;){let r=await D(t.getAllKeys(n,512)),o=await D(t.getAll(n,512));for(let[i,a]of o.entries())t.put(await e(a),t.keyPath===null?r[i]:void 0);if(r.length<512)return;n=IDBKeyRange.lowerBound(r.at(-1),!0)}}async function Wg(t){for(let e of await D(t.objectStore("unsent").getAll())){if(!Zl(e.kind))continue;let{number:n,ref:r}=e,i={..."to"in e?{to:e.to}:{group:e.group},...Kg};t.objectStore("unsent").delete(n),t.objectStore("failed").put({unsent:e,refusal:i});let a={error:{...i,...r&&{ref:r}}};t.objectStore("settled").put({number:n,event:a}),r?.key!==void 0&&t.objectStore("sends").put({number:n,key:r.key,outcome:a})}}function Zl(t){return t!==void 0&&(t===2||t>=240)}function $g(t){return Zl(t)?t===2?223:t-16:t}function Hg(t,e){let{conversation:n,seq:r,id:o,from:i,title:a,origin:l,body:u,offset:d}=t,f={conversation:n,seq:r,id:o,sent_at:t.sentAt,...a!==null&&{group_name:a},...l!==null&&{origin:l},...d!==void 0&&{offset:d}};if(u.change&&t.with===null)return{...f,group:n,by:i,...qg(u.change,i)};let m=t.with===null?{group:n}:i===e&&{to:t.with};return{...f,from:i,...m,...Ql({...u,kind:$g(u.kind)})}}function qg(t,e){switch(t.type){case"created":case"renamed":return{change:t.type,user:e,name:t.title};case"invited":case"added":case"removed":return{change:t.type,user:t.user};case"joined":return{change:t.type,user:e};case"left":return{change:t.type,user:e,...t.heir!==null&&{owner:t.heir}};case"described":return{change:t.type,user:e,description:t.description};case"role":return{change:t.type,user:t.user,role:t.role};case"policy":return{change:t.type,user:e,policy:t.policy}}}function Ql({kind:t,text:e,base64:n=""}){return e===void 0?{kind:t,bytes:Ur(n)}:{text:e}}function Pi(t){return"user"in t?{to:t.user}:t}function eu(t){if(t===null)return{};let{key:e,reference:n}=JSON.parse(t);return{ref:n===void 0?{key:e}:{key:e,ref:n}}}function tu({number:t,to:e,body:n,id:r,idGiven:o,reference:i}){return{number:t,...Pi(e),...Ql(n),id:r,id_given:o,...eu(i)}}function xi({code:t,name:e,retryable:n,retryAfterMs:r}){return{code:t,name:e,retryable:n,retry_after_ms:r}}function Xg({unsent:t,refusal:e}){return{unsent:tu(t),refusal:{...Pi(t.to),...xi(e)}}}function zg({to:t,id:e,reference:n,outcome:r}){let o={...Pi(t),...eu(n)};return r.type==="failed"?{error:{...o,...e!==null&&{id:e},...xi(r.refusal)}}:{sent:{...o,id:e??"",conversation:r.conversation,seq:r.seq,sent_at:r.sentAt}}}async function Gg({number:t,key:e,outcome:n},r){if(!n)return{number:t,key:e,outcome:n};if(n.type==="failed"){let d=await D(r.objectStore("failed").get(t));return{number:t,key:e,outcome:{error:d?.refusal??{to:"",...xi(n.refusal)}}}}let{conversation:o,seq:i,sentAt:a}=n,l=await D(r.objectStore("messages").get([o,i])),u=l&&"to"in l?{to:l.to}:{group:o};return{number:t,key:e,outcome:{sent:{...u,id:l?.id??"",conversation:o,seq:i,sent_at:a}}}}function Jg(t){let{offset:e}=t;return"first"in t?{offset:e,event:{gap:{first:t.first,last:e}}}:"item"in t?{offset:e,event:Vg(t.item)}:t}function Vg(t){let{at:e}=t;switch(t.type){case"receipt":return{receipt:{conversation:t.conversation,user:t.user,...t.marks,at:e}};case"groupReceipt":{let{type:n,...r}=t;return{group_receipt:{...r,conversation:t.group}}}case"state":return{conversation:{conversation:t.conversation,read:t.read,unread:t.unread,...t.flags,at:e}};case"settings":{let{readReceipts:n,lastSeen:r,typing:o}=t.settings;return{settings:{read_receipts:n,last_seen:r,typing:o,at:e}}}}}var Ei=5;async function nu(t,e,n,r,o){if(!o)return Yg(t,e);let i=t.open(e,Ei),a=Ei,l;i.onupgradeneeded=({oldVersion:d})=>{let f=i.transaction;a=d,Zg(f,d,n).catch(m=>{l=m instanceof E?m:new E("database_failed",`layout ${d}: ${_e(m).message}`),Kr(f)})};let u=await D(i).catch(d=>{throw i.error?.name==="VersionError"?ou("a newer version of Iris"):l??d});return u.onversionchange=()=>u.close(),a===1&&r&&await Yl(r,e),u}async function Yg(t,e){let n=t.open(e);n.onupgradeneeded=()=>n.transaction?.abort();let r=await D(n).catch(()=>{});if(r?.version!==Ei)throw r?.close(),new E("unsupported","the local database is missing or has another layout: open the application first");return r.onversionchange=()=>r.close(),r}async function ru(t){return await D(t.transaction("counters").objectStore("counters").get("heritage"))??{isPlain:!1,tabs:t.name}}async function Zg(t,e,n){let r=t.db;if(e===0)Qg(r);else if(e===1)await Vl(t,n),t.objectStore("counters").put({isPlain:!0,tabs:`${r.name}/converted`},"heritage");else if(e!==3&&e!==4)throw ou(`a version of Iris that was not released (layout ${e})`);e<4&&r.createObjectStore("keys");for(let o of["timeline",...Bn])r.createObjectStore(o)}function Qg(t){t.createObjectStore("counters"),t.createObjectStore("unsent",{keyPath:"number"}),t.createObjectStore("settled",{keyPath:"number"}),t.createObjectStore("messages",{keyPath:["conversation","seq"]}).createIndex("offset","offset"),t.createObjectStore("former"),t.createObjectStore("targets"),t.createObjectStore("readMarks"),t.createObjectStore("waiting",{keyPath:"offset"}),t.createObjectStore("failed",{keyPath:"unsent.number"}),t.createObjectStore("sends",{keyPath:"number"}).createIndex("key","key")}function ou(t){return new E("unsupported",`the local database was written by ${t}, and is left as it is: use that version, or delete it with Iris.forget`)}function Gr(t){return"change"in t?{group:t.group}:t.group===void 0?{with:t.to??t.from}:{group:t.group}}function Jr(t){return"change"in t?{name:"member",value:t}:{name:"message",value:t}}var ey=0,Ci=["counters","unsent","settled","messages","targets","readMarks","waiting","failed","sends","former","keys","timeline"];function Oi(t){return t.type==="find_kept"||t.type==="scan"||t.type==="read_messages"}function au(t,e){let n=r=>t.objectStore(r);switch(e.type){case"put_unsent":{let{unsent:r}=e;uy(n("counters"),"lastNumber",r.number),n("unsent").put(r);let o=r.ref?.key;o!==void 0&&n("sends").put({number:r.number,key:o,outcome:null});break}case"settle":return ay(t,e.settled);case"drop_settled":n("settled").delete(e.number);break;case"put_sent":Ai(t,e.event);break;case"put_received":{let{offset:r,event:o}=e,i=Ai(t,o,r),a=i?{offset:r,conversation:i.conversation,seq:i.seq}:{offset:r,event:o};n("waiting").put(a);break}case"put_decrypted":return ty(t,e.event);case"put_read_mark":n("readMarks").put(e.up_to,iu(e.target));break;case"drop_read_mark":n("readMarks").delete(iu(e.target));break;case"set_shown":n("waiting").delete(IDBKeyRange.upperBound(e.offset));break;case"set_cursor":n("counters").put(e.offset,"cursor"),n("counters").put(e.fingerprint,"fingerprint");break;case"start_over":return oy(t,e.at);case"erase":return ny(t,e.messages);default:bl(n("timeline"),e)}}function Ai(t,e,n){let r=Ti(e);if(!r)return;let o=n===void 0?r:{...r,offset:n};return t.objectStore("messages").put(o),t.objectStore("targets").put(Gr(r),r.conversation),r}async function ty(t,e){let n=Ti(e);if(!n)return;let r=await D(t.objectStore("messages").get([n.conversation,n.seq]));Ai(t,e,r?.offset)}async function ny(t,e){let n=t.objectStore("messages"),r=t.objectStore("waiting"),o=t.objectStore("former"),i=await Promise.all(e.map(({conversation:u,seq:d})=>D(n.get([u,d])))),a=new Set(e.map(({conversation:u,id:d,from:f})=>`${u} ${d} ${f}`)),l=i.filter(u=>u!==void 0).filter(u=>a.has(Fn(u)));for(let u of l)n.delete([u.conversation,u.seq]),o.put(!0,Fn(u));for(let u of e)o.delete(Vr(u)),u.file!==null&&zr(t,u.file);for(let{offset:u}of(await D(r.getAll())).filter(ry(a,l)))r.delete(u)}function ry(t,e){let n=new Set(e.map(({conversation:r,seq:o})=>`${r} ${o}`));return r=>"event"in r?"message"in r.event&&t.has(Fn(r.event.message)):n.has(`${r.conversation} ${r.seq}`)}async function oy(t,e){let[n,r]=[t.objectStore("messages"),t.objectStore("waiting")];t.objectStore("counters").put(e,"base"),t.objectStore("readMarks").clear();for(let o of await D(r.getAll())){if("event"in o)continue;let i=await D(n.get([o.conversation,o.seq]));i&&r.put({offset:o.offset,event:Un(i)})}r.put({offset:e,event:{restored:{}}}),await sy(t)}async function sy(t){let[e,n]=[t.objectStore("messages"),t.objectStore("former")],r=e.openCursor();for(let o=await D(r);o;o=await D(r)){let{offset:i,...a}=o.value;n.put(!0,Fn(a)),iy(a)&&n.put(a,Vr(a)),o.continue()}e.clear()}function iy(t){return!("change"in t)&&!t.unreadable&&t.kind!==ey&&(t.encrypted===!0||t.text===void 0)}function Vr({conversation:t,id:e,from:n}){return[t,e,n]}function Fn(t){return`${t.conversation} ${t.id} ${"change"in t?t.by:t.from}`}async function cu(t,{offset:e,event:n},r){let o=Ti(n);if(!o)return;let i=t.objectStore("former");(await Promise.all([o.id,Fn(o)].map(l=>D(i.getKey(l))))).every(l=>l===void 0)||(r.push(e),t.objectStore("waiting").delete(e),t.objectStore("messages").put(o))}function ay(t,e){let{number:n,event:r}=e,o=t.objectStore("unsent");if("error"in r){let l=o.get(n);l.onsuccess=()=>{if(l.result){let u={unsent:l.result,refusal:r.error};t.objectStore("failed").put(u)}o.delete(n)}}else o.delete(n);t.objectStore("settled").put(e);let i=cy(e),a=t.objectStore("sends");return i!==void 0&&a.put({number:n,key:i,outcome:r}),n>1024?ly(a,n-1024):void 0}function cy({event:t}){return("error"in t?t.error:"sent"in t?t.sent:t.accepted).ref?.key}async function ly(t,e){for(let{number:n,outcome:r}of await D(t.getAll(IDBKeyRange.upperBound(e))))r&&t.delete(n)}function uy(t,e,n){let r=t.get(e);r.onsuccess=()=>{n>(r.result??0)&&t.put(n,e)}}function iu(t){return"with"in t?`u:${t.with}`:`g:${t.group}`}function lu(t){let e=t.slice(2);return t.startsWith("u:")?{with:e}:{group:e}}function Vt(t){let{offset:e,raw:n,...r}=t;return r}function Mi(t){return!t.hidden&&("change"in t||t.expires_at===void 0||t.expires_at>Date.now())}function Ti(t){return"message"in t?t.message:"member"in t?t.member:void 0}function Un(t){let{offset:e,...n}=t;return"change"in n?{member:n}:{message:n}}var Yt=class t{constructor(e,n){this.heritage=n;this.#e=e}heritage;files=new Xr((e,n)=>this.#a(Bn,e,n));#e;#t=!0;#n;static async open(e,n,r,o,i=!0){let a=await nu(e,Ni(n,r),n,o,i);return new t(a,await ru(a))}async endPlain(){if(!this.heritage.isPlain)return;this.heritage.isPlain=!1;let e=this.#a(["counters"],"readwrite");e.objectStore("counters").put(this.heritage,"heritage"),await Le(e)}async restore(){let{storageKey:e}=await this.#r(),n=this.#a(Ci,"readonly"),r=_=>n.objectStore(_),[o,i,a,l,u,d,f,m,h,p,v]=await Promise.all([D(r("counters").get("cursor")),D(r("counters").get("fingerprint")),D(r("counters").get("base")),D(r("counters").get("lastNumber")),D(r("unsent").getAll()),D(r("settled").getAll()),D(r("waiting").getAll()),Ii(r("targets")),Ii(r("readMarks")),Ii(r("keys")),D(r("former").getAllKeys(null,1))]);this.#t=v.length>0;let x=await Promise.all(f.map(async _=>{if("event"in _)return _;let M=await D(r("messages").get([_.conversation,_.seq]));if(!M)throw new E("database_failed","an undelivered message is missing");return{offset:_.offset,event:Un(M)}}));return{cursor:o??0,fingerprint:i??null,base:a??0,last_number:l??0,unsent:u,settled:d,undelivered:x,targets:m,read_marks:h.map(([_,M])=>[lu(_),M]),keys:await Promise.all(p.map(async([_,M])=>[_,await Gl(e,_,M)]))}}async#r(){let e={number:0,storageKey:await Xl()},n=this.#a(["counters"],"readwrite"),r=n.objectStore("counters"),o=r.get("leader"),i=r.get("storageKey");return i.onsuccess=()=>{e.number=(o.result??0)+1,r.put(e.number,"leader"),i.result===void 0?r.put(e.storageKey,"storageKey"):e.storageKey=i.result},await Le(n),this.#n=e,e}async apply(e){let n={repeated:[],kept:[],scans:[],messages:[]};if(e.every(Oi)){let i=this.#a(["former","messages","timeline"],"readonly");return await Promise.all(e.map(a=>uu(i,a,n))),n}let r=await this.#s(e),o=e.some(i=>i.type==="erase"&&i.messages.some(({file:a})=>a!==null));return await this.#c(i=>this.#o(i,r,e,n),o?Bn:[]),{...n,repeated:n.repeated.sort((i,a)=>i-a)}}async#o(e,n,r,o){for(let[i,a]of n)a?e.objectStore("keys").put(a,i):e.objectStore("keys").delete(i);for(let i of r)i.type!=="put_keys"&&(await(Oi(i)?uu(e,i,o):au(e,i)),(i.type==="start_over"||i.type==="erase")&&(this.#t=!0),i.type==="put_received"&&this.#t&&await cu(e,i,o.repeated))}async#s(e){let n=this.#n?.storageKey;if(!n)throw du();let r=new Map(e.flatMap(o=>o.type==="put_keys"?[[o.name,o.bytes]]:[]));return Promise.all([...r].map(async([o,i])=>[o,i===null?null:await zl(n,o,i)]))}async restoredAt(){return await D(this.#i("counters").get("base"))??0}async messages(e,n,r){let o=IDBKeyRange.bound([e,0],[e,n],!1,!0),i=this.#i("messages"),a=[];return await dy(i.openCursor(o,"prev"),l=>(Mi(l)&&a.push(Vt(l)),a.length<r)),a.reverse()}async receivedBetween(e,n){if(n<=e)return[];let r=this.#i("messages").index("offset");return(await D(r.getAll(IDBKeyRange.bound(e,n,!0,!1)))).filter(Mi)}async unsent(){return D(this.#i("unsent").getAll())}async failed(){return D(this.#i("failed").getAll())}async failedSend(e){return D(this.#i("failed").get(e))}async takeFailed(e){let n;return await this.#c(r=>{let o=r.objectStore("failed"),i=o.get(e);i.onsuccess=()=>{n=i.result,o.delete(e)}}),n}async sendOf(e){let n=this.#i("sends");return D(n.index("key").get(e))}async keepUnseen(e){await this.#c(n=>{let r=n.objectStore("counters"),o=r.get("unseen");o.onsuccess=()=>r.put([...o.result??[],e].slice(-256),"unseen")})}async takeUnseen(){let e=await D(this.#i("counters").get("unseen"));return e&&await this.#c(n=>n.objectStore("counters").delete("unseen")),e??[]}close(){this.#e.close()}#i(e){return this.#a([e],"readonly").objectStore(e)}#a(e,n,r="strict"){try{return this.#e.transaction(e,n,{durability:r})}catch(o){throw new E("database_failed",o instanceof Error?o.message:String(o))}}async#c(e,n=[]){let r=this.#a([...Ci,...n],"readwrite"),o=r.objectStore("counters").get("leader"),i=!1;o.onsuccess=()=>{i=o.result!==this.#n?.number,i&&r.abort()};try{await Promise.all([Le(r),(async()=>e(r))()])}catch(a){throw Kr(r),i?du():a}}};async function uu(t,e,n){if(e.type==="find_kept"){let r=await D(t.objectStore("former").get(Vr(e)));r&&n.kept.push({offset:0,event:Un(r)})}else if(e.type==="scan"){let r=n.scans.push([])-1;n.scans[r]=await wl(t.objectStore("timeline"),e)}else{let r=n.messages.push([])-1,o=e.after&&IDBKeyRange.lowerBound(e.after,!0);n.messages[r]=(await D(t.objectStore("messages").getAll(o,e.limit))).map(Un)}}function du(){return new E("replaced","another tab has taken over this device")}function Ni(t,e){return`iris:${t}:${e}`}async function Yr(t,e){let n=Ni(e,"");return(await t.databases?.().catch(()=>{})??[]).flatMap(({name:o})=>o?.startsWith(n)?o.slice(n.length):[])}function Zr(t,e,n){let r=t.deleteDatabase(Ni(e,n));return new Promise((o,i)=>{r.onsuccess=()=>o(),r.onblocked=()=>o(),r.onerror=()=>i(new E("database_failed",r.error?.message??"failed"))})}async function Ii(t){let[e,n]=await Promise.all([D(t.getAllKeys()),D(t.getAll())]);return n.map((r,o)=>[String(e[o]),r])}function dy(t,e){return new Promise((n,r)=>{t.onerror=()=>r(new E("database_failed",t.error?.message??"failed")),t.onsuccess=()=>{let o=t.result;!o||!e(o.value)?n():o.continue()}})}var Di="name",fu="device",fy=8;async function mu(t,e){let n=t.open(hu(e));n.onupgradeneeded=()=>{n.result.createObjectStore(Di).add(my(),fu)};let r=await D(n);try{return await D(r.transaction(Di).objectStore(Di).get(fu))}finally{r.close()}}async function pu(t,e){await D(t.deleteDatabase(hu(e)))}function hu(t){return`iris-device:${t}`}function my(){let t=crypto.getRandomValues(new Uint8Array(fy));return`app-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}var gu;function Li({state:t,indexedDB:e,locks:n}){if(t===void 0)return py(e??globalThis.indexedDB,n===void 0?globalThis.navigator?.locks:n??void 0);if(!gu)throw new E("unsupported","the option `state` needs Node: leave it out in a browser, or bundle with the condition `node`");if(e)throw new E("bad_command","give either the option `state` or `indexedDB`");return gu(t)}function py(t,e){if(!t)throw new E("unsupported","there is no IndexedDB here: under Node, name a directory for the keys in the option `state`");return{locks:e,factory:t,deviceName:n=>mu(t,n),open:(n,r,o)=>Yt.open(t,n,r,e,o)}}var Qr=class{#e;#t=hi();constructor(e){this.#e=e}has(e){return this.#t.has(e)}async ask(e,n,r){return Kn(e,await this.events(n,r))}events(e,n){if(!this.has(e))throw new E("unsupported",`this client does not know ${e}`);return this.#e("ask",{command:e,fields:n})}};function Kn(t,e){let n=e.map(r=>r[t]).find(r=>r!==void 0);if(n===void 0)throw new E("bad_frame",`no ${t} among the answers`);return n}function eo(t){return"with"in t?{with:t.with}:{group:t.group}}function Wn(t){return"to"in t?{with:t.to}:t}var to=class{#e=new Map;#t=new Set;on(e,n){let r=this.#e.get(e)??new Set;return this.#e.set(e,r),r.add(n),()=>r.delete(n)}iterate(){let e=new ji(()=>this.#t.delete(e));return this.#t.add(e),e}async emit(e){let o=[...this.#e.get(e.name)??[]].map(a=>({value:l})=>a(l)).map(a=>hy(a,e));for(let a of this.#t)o.push(a.give(e));let i=o.filter(a=>a!==void 0);i.length>0&&await Promise.all(i)}end(){for(let e of this.#t)e.return()}};function hy(t,e){let n=r=>console.error("iris: a handler failed",r);try{let r=t(e);return r instanceof Promise?r.catch(n):void 0}catch(r){n(r);return}}var ji=class{#e;#t=[];#n;#r;#o=!1;constructor(e){this.#e=e}[Symbol.asyncIterator](){return this}give(e){if(!this.#o)return new Promise(n=>{this.#t.push({event:e,taken:n}),this.#s()})}next(){return this.#n?.(),this.#n=void 0,this.#o?Promise.resolve({done:!0,value:void 0}):new Promise(e=>{this.#r=e,this.#s()})}return(){this.#o=!0,this.#e(),this.#n?.();for(let{taken:e}of this.#t)e();return this.#t=[],this.#r?.({done:!0,value:void 0}),Promise.resolve({done:!0,value:void 0})}#s(){let e=this.#r&&this.#t.shift();!e||!this.#r||(this.#n=e.taken,this.#r({done:!1,value:e.event}),this.#r=void 0)}};var no=class{#e;#t;isOn;constructor(e,n,r=!0){this.isOn=r,this.#e=e,this.#t=n}async summary(){return await this.#e("encryption","encryption",{})}waits(){return this.#t()}async devices(){return(await this.#e("device_keys","device_keys",{})).items}approve(e){return this.#n("device_approve",{code:e})}refuse(e){return this.#n("device_refuse",{device:e})}remove(e,{lost:n=!1}={}){return this.#n("device_remove",{device:e,lost:n})}async createRecoveryKey(e){return(await this.#e("recovery_key","recovery_create",{current:e})).key}async installRecoveryKey(e,n){return(await this.#e("recovery_key","recovery_create",{key:e,current:n})).key}recover(e){return this.#n("recover",{key:e})}requestApproval(){return this.#n("approval_request",{})}resetIdentity(){return this.#n("identity_reset",{})}contact(e){return this.#e("contact","contact",{user:e})}setCompared({user:e,safety_number:n},r){return this.#n("contact_compared",{user:e,safety_number:n,on:r})}accept(e){return this.#n("contact_accept",{user:e})}setStrict(e){return this.#n("strict",{on:e})}async isStrict(){return(await this.#e("strict","strict",{})).on}conversation(e){return this.#e("conversation_encryption","conversation_encryption",{...e})}allowPlain(e,n){return this.#n("allow_plain",{...e,on:n})}admit(e,n){return this.#n("group_admit",{group:e,user:n})}async#n(e,n){await this.#e("done",e,n)}};var ro=class{#e;constructor(e){this.#e=e}async create(e){return(await this.#e("group","group_create",{...e})).group}invite(e,n){return this.#t("group_invite",{group:e,user:n})}add(e,n){return this.#t("group_add",{group:e,user:n})}remove(e,n){return this.#t("group_remove",{group:e,user:n})}accept(e){return this.#t("group_accept",{group:e})}leave(e){return this.#t("group_leave",{group:e})}rename(e,n){return this.#t("group_rename",{group:e,name:n})}describe(e,n){return this.#t("group_describe",{group:e,description:n})}role(e,n,r){return this.#t("group_role",{group:e,user:n,role:r})}policy(e,n){return this.#t("group_policy",{group:e,policy:n})}async get(e){return Fl(await this.#e("group","group",{group:e}))}async roster(e,n,r){let o=await this.#e("roster","roster",{group:e,limit:n,after:r});return{...o,members:o.items}}async#t(e,n){await this.#e("done",e,n)}},oo=class{#e;#t;constructor(e,n){this.#e=e,this.#t=n}async watch(e,n){await this.#e("done","presence",{users:e,group:n,watch:!0})}look(e,n){return this.#t(e,n)}};var gy=48;async function yu(t,e,n){let r=Pt("file_too_large",()=>Ln(o=>new Jt(o,t.size),gy));try{let o={sealedSize:0,parts:0},i=0;for(let a=r.nextBytes();a!==void 0;a=r.nextBytes()){let l=await Zt(t.slice(i,i+a)),u=Pt("file_unreadable",()=>r.seal(l));await n(r.id(),o.parts,u),i+=a,o.sealedSize+=u.length,o.parts+=1}return{...o,file:JSON.parse(Pt("bad_command",()=>r.finish(e,t.type)))}}finally{r.free()}}async function vu(t,e){let n=Pt("file_damaged",()=>new kt(t.key));try{let r=n.parts(),o=[],i;for(let a=0;a<r;a+=1){let l=await e(a,r),u=Pt("file_damaged",()=>n.open(l));i??=fi(u,t.type),o.push(new Blob([u]))}return Pt("file_damaged",()=>n.finish()),new Blob(o,{type:i??""})}finally{n.free()}}function bu(t){let e=Pt("file_damaged",()=>new kt(t.key));try{return e.parts()}finally{e.free()}}function wu(t){let e=fi(t,"image/png");return e.startsWith("image/")?new Blob([t],{type:e}):void 0}async function Zt(t){try{return new Uint8Array(await t.arrayBuffer())}catch{throw new E("file_unreadable","the file cannot be read: it is a folder, or was changed or moved since it was chosen")}}function Pt(t,e){try{return e()}catch(n){throw new E(t,String(n))}}async function _u(t){if(!Al(await Zt(t.slice(0,Cl()))))return t;if(t.size>di())throw new E("file_too_large",`a file has at most ${di()} bytes`);let e=Ol(await Zt(t));if(!e)throw new E("metadata_unremovable","the picture or video may have a location that cannot be removed: ask before sending it as it is");let{name:n,type:r}=t;return n===void 0?new Blob([e],{type:r}):new File([e],n,{type:r})}var io=class{#e;#t;#n=0;#r=[];constructor(e,n){this.#e=e,this.#t=n}async parts(e){let n=await this.#o(e,"",{method:"GET"});return JSON.parse(new TextDecoder().decode(n)).parts}async put(e,n,r){await this.#o(e,`/${n}`,{method:"PUT",body:r})}get(e,n){return this.#o(e,`/${n}`,{method:"GET"})}async#o(e,n,r){for(let o=500;;o=Math.min(2*o,15e3))try{return await so(e.signal,()=>this.#i(()=>this.#s(e,n,r)))}catch(i){if(e.signal.aborted)throw st();if(i instanceof E&&!i.retryable)throw i;e.ticket=void 0,e.waits(),await _y(Math.max(o,i instanceof E?i.retryAfterMs:0),e.signal)}}async#s(e,n,r){e.ticket??=await so(e.signal,()=>e.askTicket());let o=new URL(`/files/${e.id}${n}`,new URL(this.#e,globalThis.location?.href)).href.replace(/^ws/,"http"),i=new AbortController,a=setTimeout(()=>i.abort(),12e4),l={Authorization:`Bearer ${e.ticket}`},u=async()=>{let d=await this.#t(o,{...r,headers:l,signal:i.signal,credentials:"omit",redirect:"error"});if(!d.ok)throw await wy(d);return new Uint8Array(await d.arrayBuffer())};try{return await so(e.signal,u)}finally{clearTimeout(a),i.abort()}}async#i(e){this.#n<2?this.#n+=1:await new Promise(n=>this.#r.push(n));try{return await e()}finally{let n=this.#r.shift();n?n():this.#n-=1}}};async function wy(t){let{status:e,headers:n}=t,{error:r,message:o}=await t.json().catch(()=>({}));if(r==="no_part")return new E("file_gone","the server lacks a part of the file: ask its sender to send it again");let i=[401,408,429,502,503,504].includes(e),a=Math.min(1e3*Number(n.get("Retry-After"))||0,15e3);return new E(r??"unavailable",o??`a request for a file was answered with the status ${e}`,i,a)}function st(){return new E("cancelled","the transfer was cancelled")}function so(t,e){return t.aborted?Promise.reject(st()):new Promise((n,r)=>{let o=()=>r(st());t.addEventListener("abort",o),e().then(n,r).finally(()=>t.removeEventListener("abort",o))})}async function _y(t,e){let n;await so(e,()=>new Promise(o=>n=setTimeout(o,t))).finally(()=>clearTimeout(n))}var ao=class{#e;#t=new Map;#n=Promise.resolve();#r=!1;constructor(e){this.#e=e}load(){return this.#o(async()=>{for(let e of await this.#e.store.uploads()){if(this.#t.has(e.file.id))continue;let n={upload:e,transfer:co(e),run:void 0};this.#t.set(e.file.id,n),this.#e.tell(n.transfer)}return this.#s(),[...this.#t.values()].map(({transfer:e})=>e)})}resume(e){return this.#o(async()=>{let n=this.#t.get(e);if(n?.transfer.state!=="failed")return;let{error:r,...o}=n.upload;await this.#e.store.putUpload(o),n.upload=o,n.transfer=co(o),this.#e.tell(n.transfer),this.#s()})}cancel(e){return this.#o(async()=>{let n=this.#t.get(e);n&&(n.run?.controller.abort(),await n.run?.ended,n.transfer.state!=="done"&&(this.#t.delete(e),await this.#e.store.drop(e),this.#c(n,{state:"cancelled"}),this.#s()))})}stop(){this.#r=!0;for(let{run:e}of this.#t.values())e?.controller.abort()}#o(e){let n=this.#n.then(e);return this.#n=n.catch(()=>{}),n}#s(){let e=new Set;for(let n of this.#t.values()){let r=Sy(n.upload.target);if(this.#r||e.has(r)||["failed","done"].includes(n.transfer.state)||(e.add(r),n.run))continue;let o=new AbortController;n.run={controller:o,ended:this.#i(n,o.signal)}}}async#i(e,n){let{store:r,send:o,isSent:i}=this.#e,{id:a}=e.upload.file,l;try{if(await i(e.upload)||await this.#a(e,n),n.aborted)return;let u=await o(e.upload);this.#c(e,{state:"done",done:e.transfer.size,number:u}),l=async()=>{await r.finishUpload(a),this.#t.delete(a)}}catch(u){if(n.aborted)return;let d=_e(u).plain();e.upload={...e.upload,error:d},this.#c(e,{state:"failed",error:d}),l=async()=>{this.#t.has(a)&&await r.putUpload(e.upload)}}e.run=void 0,this.#o(l).catch(()=>{}),this.#s()}async#a(e,n){let{store:r,remote:o,askTicket:i}=this.#e,{file:a,parts:l}=e.upload,u={id:a.id,signal:n,askTicket:()=>i(e.upload),waits:()=>this.#c(e,{state:"waiting"})};for(let d=0;d<3;d+=1){u.ticket=void 0;let f=new Set(await o.parts(u)),m=Array.from({length:l},(h,p)=>p).filter(h=>!f.has(h));if(m.length===0)return;for(let[h,p]of m.entries()){this.#c(e,{state:"running",done:Math.floor(a.size*(l-m.length+h)/l)});let v=await r.part(a.id,p);if(!v)throw new E("file_damaged","the browser has lost a part of the file: cancel it, and send it again");await o.put(u,p,v)}}throw new E("unavailable","the server does not keep the parts of the file: resume the upload later")}#c(e,n){e.transfer={...e.transfer,...n},this.#e.tell(e.transfer)}};function co({target:t,file:e,message:{text:n},error:r}){let{id:o,name:i,type:a,size:l}=e;return{...t,id:o,name:i,type:a,size:l,done:0,...n&&{text:n},...r?{state:"failed",error:r}:{state:"waiting"}}}function Sy(t){return"to"in t?`u:${t.to}`:`g:${t.group}`}function it({from:t,id:e,outbox_number:n,sending:r}){if(n!==void 0&&(r!==void 0||e===void 0))return{outbox_number:n};if(t!==void 0&&e!==void 0)return{from:t,id:e};throw new E("bad_command","a message is named by from and id, or by outbox_number")}var Py=/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g;function Be(t){return t.replace(Py,"�")}var lo=class{#e;#t;#n;#r;#o=Promise.resolve();constructor(e,n,r,o){this.#e=e,this.#t=n,this.#n=r,this.#r=o}async upload(e,{signal:n}={}){let r=this.#o.then(()=>this.#i(e,n));this.#o=r.catch(()=>{});let o=await r;return await this.#n("uploads",{}),n?.aborted&&await this.cancel(o.file.id),co(o)}withoutMetadata(e){return _u(e)}uploads(){return this.#n("uploads",{})}async cancel(e){await this.#n("cancelUpload",{id:e})}async resume(e){await this.#n("resumeUpload",{id:e})}async download(e,{file:n},r={}){if(!n)throw new E("bad_command","the message has no file");let{id:o,size:i}=n,a=new AbortController,l=()=>a.abort(),u=r.signal?[r.signal,this.#r]:[this.#r];if(u.some(({aborted:f})=>f))throw st();for(let f of u)f.addEventListener("abort",l);let d={id:o,signal:a.signal,askTicket:()=>this.#n("ticket",{place:e,id:o}),waits:()=>{}};try{return await vu(n,async(f,m)=>{let h=await this.#s(d,f);return r.onProgress?.(Math.floor(i*(f+1)/m),i),h})}catch(f){throw f instanceof E&&["file_damaged","file_gone"].includes(f.code)&&await this.#e.drop(o),f}finally{for(let f of u)f.removeEventListener("abort",l);await this.#e.use(o).catch(()=>{})}}thumbnail({thumbnail:e}){return e===void 0?void 0:wu(qt(e))}async#s(e,n){if(e.signal.aborted)throw st();let r=await this.#e.part(e.id,n);if(r)return r;let o=await this.#t.get(e,n);return await this.#e.putPart(e.id,n,o,"relaxed").catch(()=>{}),o}async#i(e,n){let{blob:r,text:o,reply_to:i,ref:a}=e,l="to"in e?{to:e.to}:{group:e.group},u={...o&&{text:Be(o)},...i&&{reply_to:it(i)},ref:a},d=await xy(e),f=await this.#e.nextOrder(),m;try{let h=await yu(r,Be(e.name??r.name??""),(v,x,_)=>{if(m=v,n?.aborted)throw st();return this.#e.putPart(v,x,_,"strict")}),p={...h,file:{...h.file,...d},target:l,message:u,order:f};if(Il({...l,...u,file:p.file}),n?.aborted)throw st();return await this.#e.putUpload(p),p}catch(h){throw m!==void 0&&await this.#e.drop(m).catch(()=>{}),h}}};async function xy({width:t,height:e,duration_ms:n,thumbnail:r}){if(r&&r.size>16384)throw new E("bad_command",`thumbnail: at most ${16384} bytes`);return{...t&&{width:Math.round(t)},...e&&{height:Math.round(e)},...n&&{duration_ms:Math.round(n)},...r&&{thumbnail:Xt(await Zt(r))}}}function Pu(t){return t.name==="sent"||t.name==="accepted"||t.name==="error"}function xt({number:t,id:e,id_given:n,queued:r,raw:o,ref:i,given:a,...l}){if(!a)return{...l,ref:i?.ref};let{kind:u,bytes:d,...f}=l;return{...f,...a,ref:i?.ref}}function uo(t,e){if("sent"in e){let{ref:o,...i}=e.sent;return{name:"sent",value:{...i,number:t,ref:o?.ref}}}if("accepted"in e){let{ref:o,...i}=e.accepted;return{name:"accepted",value:{...i,number:t,ref:o?.ref}}}let{ref:n,...r}=e.error;return{name:"error",value:{...r,number:t,ref:n?.ref}}}async function xu({factory:t,locks:e,user:n,device:r,send:o}){if(!t||!e)return;let i=(await Yr(t,n)).filter(a=>a!==r);for(let a of i){let l=await Yt.open(t,n,a,e);await e.request(l.heritage.tabs,{ifAvailable:!0},async d=>{if(!d)return;let f=(await l.failed()).map(({unsent:m})=>({...m,id:null}));for(let m of[...await l.unsent(),...f])await o(Ey(m,a));l.close(),await Zr(t,n,a)}).finally(()=>l.close())}}function Ey(t,e){let{number:n,id:r,ref:o}=t;return{key:o?.key??`${e}:${n}`,message:xt(t),id:r}}var Cy=2;async function Eu({conversation:t,seq:e,last:n},r){if(!("kind"in n)||n.kind!==Cy)return;let[o]=await r.messages(t,e+1,1);return o?.sent_at===n.sent_at&&!("change"in o)&&o.from===n.from&&o.encrypted?o:void 0}function Au(t,e){if(!e||"change"in e||e.text===void 0)return t;let{read:n}=new TextEncoder().encodeInto(e.text,new Uint8Array(160)),r=e.text.slice(0,n);return{...t,last:{from:e.from,sent_at:e.sent_at,text:r,...e.doubtful&&{doubtful:!0}}}}var fo=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async page(e,n){let r=Math.min(n.limit??256,256),o=n.after===void 0,i={...n,limit:r};for(;;){let a=await this.#e.events("history",{...e,...i}),l=a.flatMap(Oy),{more:u}=Kn("history_end",a),d=l.length===0&&u?a.flatMap(My):[];if(d.length===0){let m=await this.#r(o?l.slice(-r):l.slice(0,r));return jl({entries:m,more:u||l.length>r})}let f=o?{before:Math.min(...d)}:{after:Math.max(...d)};i={...n,...f,limit:256}}}async*pages(e,n){let r=n.limit??Number.POSITIVE_INFINITY,o={...n};for(;r>0;){let i=await this.page(e,{...o,limit:Math.min(r,256)}),[a,l]=[i.entries[0],i.entries.at(-1)];if(!a||!l||(yield i,r-=i.entries.length,!i.more))return;o=n.after===void 0?{before:a.seq}:{after:l.seq}}}async stored(e,n,r){let o=await this.#t.messages(e,n,r),i=await this.#o(o),[a]=o;return!a||i.length===o.length?i:[...await this.stored(e,a.seq,r-i.length),...i]}async conversations(){let{items:e}=await this.#e.ask("conversations","conversations",{}),n=await Promise.all(e.map(a=>Eu(a,this.#t))),r=n.some(Boolean)?(await this.#e.ask("chats","chats",{})).items:[],o=new Map(r.map(({conversation:a,last:l})=>[a,l])),i=[];for(let[a,l]of e.entries()){let u=n[a],d=o.get(l.conversation),[f]=u?d?.seq===u.seq?Cu(u,d):await this.#o([u]):[];i.push(Bl(Au(l,f)))}return i}async#r(e){let n=async({conversation:i,seq:a,id:l})=>(await this.#t.messages(i,a+1,1)).filter(u=>u.seq===a&&u.id===l&&!Ou(u)),r=await this.#o((await Promise.all(e.filter(Ou).map(n))).flat()),o=new Map(r.map(i=>[i.seq,{...i,history:!0}]));return e.map(i=>o.get(i.seq)??i)}async#o(e){if(this.#n())return e;let n=[],r=new Map,o=0;for(let[i,a]of e.entries()){if(a.seq>o){let l={after:`s${a.seq-1}`,limit:Math.min(e.length-i,256)},u=await this.#e.ask("timeline","timeline",{...Gr(a),...l});r=new Map(u.items.map(d=>[d.seq,d])),o=Math.max(...u.items.map(({seq:d})=>d??0))}n.push(...Cu(a,r.get(a.seq)))}return n}};function Cu(t,e){if(e?.type==="deleted")return[];if("change"in t||t.text===void 0)return[t];if(e?.type!=="message"||e.id!==t.id)return t.encrypted?[]:[t];let n=e.doubtful?{...t,doubtful:e.doubtful}:t;if(!e.edited)return[n];let{mentions:r,...o}=n;return[{...o,text:e.text,edited:!0,...e.mentions.length>0&&{mentions:e.mentions}}]}function Ou(t){return!("change"in t)&&(t.unreadable==="waiting"||t.unreadable==="no_key")}function Oy(t){return"message"in t?[t.message]:"member"in t?[t.member]:[]}function My(t){return"notice"in t?[t.notice.seq]:"webhook_added"in t?[t.webhook_added.seq]:"webhook_removed"in t?[t.webhook_removed.seq]:[]}var Mu=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","notice","webhook_added","webhook_removed"];var Ty=[...Mu,"transfer"],mo=class{#e=Object.fromEntries(Ty.map(e=>[e,new Set]));on(e,n){return this.#e[e].add(n),()=>{this.#e[e].delete(n)}}deliver({name:e,value:n}){if(!Object.hasOwn(this.#e,e))return!1;for(let r of[...this.#e[e]])try{r(n)}catch(o){console.error("iris: a handler failed",o)}return!0}};var Tu=["online","focus","pageshow"];function Iu(t){if(typeof document>"u")return()=>{};let e=()=>{document.visibilityState==="visible"&&t()};for(let n of Tu)addEventListener(n,t);return document.addEventListener("visibilitychange",e),()=>{for(let n of Tu)removeEventListener(n,t);document.removeEventListener("visibilitychange",e)}}async function*Ru(t,e,n,r){let o=crypto.randomUUID(),i={...n&&eo(n),text:Be(e),limit:Math.min(r,256)},a=new Set,l=({conversation:u,item:d})=>a.size<a.add(`${u} ${d.key}`).size;try{for(let u=!0;u;)for(let d of await t("search",{id:o,fields:i}))u=d.more,yield{...d,hits:d.hits.filter(l)}}finally{t("endSearch",{id:o}).catch(()=>{})}}async function Nu({conversation:t,from:e,id:n,sent_at:r},o){let i=new TextEncoder().encode(`answer ${o} to ${t} ${e} ${n}`),a=new Uint8Array(await crypto.subtle.digest("SHA-256",i)),l=new DataView(a.buffer);return l.setUint8(0,112|l.getUint8(0)&15),l.setUint8(2,128|l.getUint8(2)&63),(r.toString(16).padStart(12,"0")+Xt(a.subarray(0,10))).replace(/^(.{8})(.{4})(.{4})(.{4})/,"$1-$2-$3-$4-")}var Iy=new TextEncoder,po=class{#e;#t;#n=new Map;#r;constructor(e,n,r,o){this.#e=e,this.#t=n,this.#r=o,r.on("sent",i=>this.#i(i.number,{sent:i})),r.on("accepted",i=>this.#i(i.number,{accepted:i})),r.on("error",i=>this.#i(i.number,{error:i}))}async message(e){let n=Nl(e),{text:r,ref:o,reply_to:i}=n,a=crypto.randomUUID();if(o!==void 0&&Iy.encode(JSON.stringify(o)).length>900)throw new E("bad_command",`ref: at most ${900} bytes of JSON`);this.#o();let l={...n,...r!==void 0&&{text:Be(r)},...i&&{reply_to:it(i)}},u=await this.#e("send",{key:a,message:l});return{number:u,done:this.#s(u,a)}}async answer(e,n,r){let o=await Nu(e,r),i=`answer:${o}`,a=e.group===void 0?{to:e.to??e.from}:{group:e.group};this.#o();let l=await this.#e("send",{key:i,message:{...a,text:Be(n)},id:o});return{number:l,done:this.#s(l,i)}}async outbox(){let[e,n]=await Promise.all([this.#t.unsent(),this.#t.failed()]);return[...e.map(o=>({...xt(o),number:o.number,queued:o.queued??!1,failed:null})),...n.map(({unsent:o,refusal:i})=>({...xt(o),number:o.number,queued:!1,failed:i}))].sort((o,i)=>o.number-i.number).map(gi)}async change(e,n){let r=crypto.randomUUID(),o="with"in e?{to:e.with}:{group:e.group},i=await this.#e("send",{key:r,message:{...o,...n}});return{number:i,done:this.#s(i,r)}}#o(){this.#r&&(this.#r=!1,globalThis.navigator?.storage?.persist?.().catch(()=>{}))}#s(e,n){return new Promise(r=>{let o=this.#n.get(e),i=a=>{o?.resolve(a),r(a)};this.#n.set(e,{key:n,resolve:i}),this.#a(e,n)})}#i(e,n){this.#n.get(e)?.resolve(yi(n)),this.#n.delete(e)}async lookUp(){for(let[e,{key:n}]of[...this.#n])await this.#a(e,n)}async#a(e,n){let r=await this.#t.sendOf(n).catch(()=>{});if(!r?.outcome)return;let o=uo(r.number,r.outcome);this.#i(e,{[o.name]:o.value})}};function Lu(t){if(typeof Worker>"u"||t===void 0)return new $n;try{return new Bi(new Worker(t,{type:"module",name:"iris-ticker"}))}catch{return new $n}}var $n=class{#e;after(e,n){clearTimeout(this.#e),this.#e=setTimeout(n,e)}cancel(){clearTimeout(this.#e)}end(){this.cancel()}},Bi=class{#e;#t=new $n;#n=0;#r;constructor(e){this.#e=e,e.onmessage=({data:n})=>{n===this.#n&&this.#o()}}after(e,n){this.#n+=1,this.#r=n,this.#e.postMessage({id:this.#n,ms:e}),this.#t.after(e,()=>this.#o())}cancel(){this.#r=void 0,this.#t.cancel()}end(){this.cancel(),this.#e.terminate()}#o(){let e=this.#r;this.cancel(),e?.()}};if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var ho=class{#e;#t;#n;#r="opening";constructor(e,n,r){this.#t=r,this.#e=e(n),this.#e.binaryType="arraybuffer",this.#e.onopen=()=>this.#o(),this.#e.onmessage=o=>this.#s(o.data),this.#e.onclose=()=>this.#i(),this.#e.onerror=()=>this.#i(),this.#n=setTimeout(()=>this.#i(),15e3)}get isOpen(){return this.#r==="open"}get hasRoom(){return this.#r==="open"&&this.#e.bufferedAmount<262144}send(e){if(this.#r==="open")for(let n of Dy(e))this.#e.send(n)}close(){this.#r!=="closed"&&(this.#r="closed",this.#a())}#o(){this.#r==="opening"&&(this.#r="open",clearTimeout(this.#n),this.#t.opened())}#s(e){this.#r==="open"&&(e instanceof ArrayBuffer?this.#t.received(new Uint8Array(e)):this.#i())}#i(){this.#r!=="closed"&&(this.#r="closed",this.#a(),this.#t.closed())}#a(){clearTimeout(this.#n);let e=this.#e;e.onopen=e.onmessage=e.onclose=null,e.onerror=()=>{},e.close()}};function*Dy(t){let e=0,n=0;for(;n<t.length;){let r=3+((t[n+1]??0)<<8|(t[n+2]??0));n>e&&n+r-e>131072&&(yield t.subarray(e,n),e=n),n+=r}n>e&&(yield t.subarray(e,n))}var go=class{#e;#t;#n;#r;#o=[];#s=0;#i;#a;#c=!1;#l=!1;#u=!1;#d=!1;#f=Number.NEGATIVE_INFINITY;#g=Pe().monotonic;constructor(e){this.#e=e,this.#t=e.machine,this.#a=Lu(e.ticker)}start(){this.#p()}command(e){if(this.#u)throw new E("closed","the client was closed");let n=this.#t.command(e,Pe());if(queueMicrotask(()=>this.#p()),"error"in n)throw E.refused(n.error);return n.number}handled(e){this.#u||(this.#t.handled(e),this.#p())}nudge(){let e=Pe().monotonic;if(this.#u||e<this.#f+1e3)return;this.#f=e;let n=this.#r;if(!n){this.#t.probe(Pe()),this.#p();return}!n.timer&&e<n.at+3e3||this.#k(e)}losses(){if(this.#u)throw new E("closed","the client was closed");return this.#t.losses()}unsettled(){return this.#u?0:this.#t.unsettled()}isIdle(){return this.#u||this.#d||this.#t.isStopped()||this.#t.isIdle()}async stop(){if(this.#u)return;this.#u=!0,this.#w(),this.#a.end(),(await this.#i??!0)&&this.#o.length>0&&await this.#e.database.apply(this.#o).catch(console.error),this.#t.free()}#p(){if(!this.#u){if(this.#c){this.#l=!0;return}this.#c=!0,Pe().monotonic>=this.#g+6e4&&this.#m();try{do{this.#l=!1;for(let e of this.#t.turn(Pe()))this.#h(e)}while(this.#l)}finally{this.#c=!1}this.#u||(this.#x(),this.#P(),this.#E(),this.#e.turned())}}#m(){this.#g=Pe().monotonic,this.#t.addEntropy()}#h(e){switch(e.type){case"connect":(!this.#r||e.at<this.#r.at)&&this.#k(e.at);break;case"disconnect":this.#w();break;case"store":for(let n of e.operations)this.#o.push(n);this.#s=e.token;break;default:this.#e.report(e)}}#x(){if(this.#i||this.#o.length===0)return;let[e,n]=[this.#o,this.#s];this.#o=[],this.#i=this.#e.database.apply(e).then(r=>{if(this.#i=void 0,this.#u)return!0;try{this.#t.stored(n,r)}catch(o){return this.#S(o),!1}return this.#p(),!0},r=>(this.#i=void 0,this.#S(r),!1))}#S(e){if(this.#u)return;this.#u=!0,this.#w(),this.#a.end();let{code:n,message:r}=_e(e);this.#e.databaseFailed(new E(n==="replaced"?n:"database_failed",r))}#P(){if(!this.#n?.hasRoom)return;let e=this.#t.transmit();e.length>0&&this.#n.send(e)}#E(){let e=this.#n?.isOpen&&!this.#n.hasRoom,n=this.#t.deadline(),r=n===void 0?6e4:Math.max(0,n-Pe().monotonic),o=Math.min(r,e?20:6e4);if(n===void 0&&!e){this.#a.cancel();return}let i=Date.now()+o;this.#a.after(o,()=>{Date.now()>i+5e3&&this.#t.probe(Pe()),this.#p()})}#k(e){this.#w();let n={at:e,timer:void 0};this.#r=n;let r=Math.max(0,e-Pe().monotonic);n.timer=setTimeout(()=>{n.timer=void 0,this.#y(n)},r)}async#y(e){let n=()=>this.#r===e&&!this.#u;try{let r=await Wy(15e3,Promise.resolve(this.#e.token()));if(!n())return;this.#n=new ho(this.#e.openSocket,this.#e.url,{opened:()=>{this.#r=void 0,this.#m(),this.#t.connected(r,Pe()),this.#p()},received:o=>{this.#t.received(o,Pe()),this.#p()},closed:()=>{this.#n=void 0,this.#r===e?this.#A(Ky(this.#e.url)):this.#C()}})}catch(r){if(!n())return;r instanceof Tn?this.#M(r):this.#A(_e(r).message)}}#M(e){this.#r=void 0,this.#d=!0,this.#e.refused(e)}#A(e){this.#r=void 0,this.#e.connectFailed(new E("unavailable",e,!0)),this.#C()}#C(){this.#t.disconnected(Pe()),this.#p()}#w(){clearTimeout(this.#r?.timer),this.#r=void 0,this.#n?.close(),this.#n=void 0}};function Ky(t){let e=globalThis.location;return e===void 0||new URL(t,e.href).host===e.host?"the server cannot be reached":`the server cannot be reached, or refuses this page's origin: ${e.origin} has to be in \`origins\` of its section [web]`}function Pe(){return{wall:Date.now(),monotonic:Math.floor(performance.now())}}async function Wy(t,e){let n,r=new Promise((o,i)=>{n=setTimeout(()=>i(new E("timed_out","no token in time",!0)),t)});try{return await Promise.race([e,r])}finally{clearTimeout(n)}}var yo=class{#e;#t=new Map;constructor(e){this.#e=e}next(e,n){let r=this.#t.get(e)??this.#n(e,n);return r.batches.length>0?Promise.resolve(r.batches.splice(0)):new Promise((o,i)=>{r.waiting={resolve:o,reject:i}})}found(e,n){let r=[...this.#t.values()].find(o=>o.query===e);r&&(r.waiting?r.waiting.resolve([n]):r.batches.push(n),r.waiting=void 0)}end(e){let n=this.#t.get(e);n&&(this.#t.delete(e),n.waiting?.reject(new E("busy",`at most ${4} searches run at a time`,!0)),this.#e({end_search:n.query}))}rejectAll(e){for(let{waiting:n}of this.#t.values())n?.reject(e);this.#t.clear()}#n(e,n){let[r]=this.#t.keys();r!==void 0&&this.#t.size>=4&&this.end(r);let o={query:this.#e({search:n}),batches:[]};return this.#t.set(e,o),o}};var Hy=["alarm","identity_changed","keys_changed","members_confirmed","approval_requested","send_waits","cannot_read"],qy=["alarm","identity_changed","contact_changed","members_confirmed","encrypted"],Xy=["timeline_changed","timeline_stale","fetching","transfer"],bo=class t{#e;#t;#n;#r=new yo(e=>this.#t.command(e));#o=new Map;#s=new Map;#i=new Map;#a=[];#c=[];#l=0;#u=!1;#d={status:"connecting",reason:null,leads:!0,encryption:null};constructor(e,n){this.#e=e,this.#t=new go({...e,machine:n,report:o=>this.#y(o),turned:()=>this.#E(),connectFailed:o=>this.#_({reason:o.plain()}),refused:o=>this.#v(o),databaseFailed:o=>this.#v(o)});let r=({key:o,file:i})=>o??`file:${i.id}`;this.#n=new ao({store:e.database.files,remote:e.remote,askTicket:({target:o,file:i,sealedSize:a})=>this.#p({place:"to"in o?{with:o.to}:o,id:i.id,size:a}),isSent:async o=>await e.database.sendOf(r(o))!==void 0,send:o=>this.#f({key:r(o),message:{...o.target,...o.message,file:o.file}}),tell:o=>this.#b({name:"transfer",value:o},void 0,null)})}static async start(e){let{database:n,told:r}=e,o=await n.restore(),i=new Hr(e.user,e.device,o,e.encryption);e.fetchHistory&&i.fetchHistory();let a=new t(e,i);a.#b({name:"state",value:a.#d},void 0,null);let l=o.undelivered[0],u=l?l.offset-1:o.cursor;r.offset??=e.isBackground?o.cursor:u,r.offset<o.base&&o.base<=u&&a.#O(o.base,null);let d=await n.receivedBetween(r.offset,u);for(let f of d)a.#w(Jr(Vt(f)),f.offset,null);if(!e.isBackground){for(let f of await n.takeUnseen())a.#b(f,void 0,null);await a.#n.load()}return a.#t.start(),a}get state(){return this.#d}get offset(){return this.#e.told.offset??0}async call(e,n){switch(e){case"send":return this.#f(n);case"search":{let{id:r,fields:o}=n;return this.#r.next(r,o)}case"endSearch":return this.#r.end(n.id),null;case"uploads":return this.#n.load();case"cancelUpload":return await this.#n.cancel(n.id),null;case"resumeUpload":return await this.#n.resume(n.id),null;case"ticket":return this.#p(n);case"ask":return this.#m(n);case"say":{let{command:r,fields:o}=n;return this.#t.command({[r]:o}),null}case"resend":return this.#h(n.number);case"discard":return await this.#P(n.number),null;case"losses":return this.#t.losses();case"sendAgain":return this.#S(n.number);case"waits":return[...this.#i.values()];case"nudge":return this.#t.nudge(),null;default:throw new E("unsupported","no such call")}}idle(){return this.#k()?Promise.resolve():new Promise(e=>this.#c.push(e))}unsettled(){return this.#t.unsettled()}async stop(){this.#n.stop(),this.#T(new E("closed","the client was closed",!0)),await this.#t.stop()}async#f({key:e,message:n,id:r}){let o=await this.#e.database.sendOf(e);if(o)return o.number;let{ref:i,command:a,...l}=n,u=a?{[a]:{...l,to:void 0,with:"to"in l?l.to:void 0}}:{send:{...l,id:r}},d=await this.#g({...u,ref:{key:e,ref:i}});return this.#b({name:"stored",value:{...n,number:d,queued:!1,failed:null}},void 0,null),d}#g(e){let n=this.#t.command(e);return new Promise((r,o)=>this.#s.set(n,{resolve:r,reject:o}))}async#p({place:e,id:n,size:r}){if(this.#d.status==="connecting")throw new E("unavailable","there is no connection",!0);let[o]=await this.#m({command:"file_ticket",fields:{place:e,id:n,size:r}}).catch(i=>{throw i instanceof E&&i.code==="unknown_opcode"?new E("not_supported","the server carries only texts: ask its operator to upgrade it"):i});if(!o||!("file_ticket"in o))throw new E("bad_frame","no ticket among the answers");return o.file_ticket.ticket}#m({command:e,fields:n}){if(this.#d.status==="stopped")return Promise.reject(this.#R());let r=this.#t.command({[e]:n});return new Promise((o,i)=>this.#o.set(r,{resolve:o,reject:i,events:[]}))}async#h(e){let n=await this.#e.database.failedSend(e),r=`resend:${e}`;if(!n)return(await this.#e.database.sendOf(r))?.number??null;let o=xt(n.unsent),i=await this.#x(r,o)?null:await this.#f({key:r,message:o});return await this.#P(e),i}async#x(e,n){let{files:r}=this.#e.database,{file:o,text:i,reply_to:a,ref:l}=n,u=o&&await r.whole(o,bu(o));if(!u)return!1;let d="to"in n?{to:n.to}:{group:n.group},f={...i&&{text:i},...a&&{reply_to:a},ref:l};return await r.putUpload({...u,target:d,message:f,key:e,order:await r.nextOrder()}),await this.#n.load(),!0}async#S(e){let n=`again:${e}`,r=this.#t.losses().lost.find(({outbox_number:f})=>f===e),o=this.#t.command({send_again:{outbox_number:e},ref:{key:n}});if(!r||o===0)return(await this.#e.database.sendOf(n))?.number??null;await new Promise((f,m)=>this.#s.set(o,{resolve:f,reject:m}));let i="with"in r?{to:r.with}:{group:r.group},{text:a,kind:l=0,bytes:u=""}=r,d=a===void 0?{kind:l,bytes:u}:{text:a};return this.#b({name:"stored",value:{...i,...d,number:o,queued:!1,failed:null}},void 0,null),o}async#P(e){let n=await this.#e.database.takeFailed(e);return n&&this.#b({name:"discarded",value:{number:e}},void 0,null),n}#E(){if(!(this.#c.length===0||!this.#k()))for(let e of this.#c.splice(0))e()}#k(){return!this.#u&&this.#t.isIdle()}#y(e){switch(e.type){case"stored":this.#s.get(e.number)?.resolve(e.number),this.#s.delete(e.number);break;case"queued":this.#b({name:"queued",value:{number:e.number}},void 0,null);break;case"ticket":this.#o.get(e.query)?.resolve([{file_ticket:{ticket:e.ticket}}]),this.#o.delete(e.query);break;case"refused":this.#_({reason:E.refused(e.error).plain()});break;case"stopped":this.#v(E.refused(e.error));break;case"events":if(e.answer)this.#M(e.answer,e);else for(let n of e.events)this.#A(n,e.mark);break}}#M({query:e,is_complete:n},{events:r,mark:o}){for(let l of r)"found"in l&&this.#r.found(e,l.found);let i=this.#o.get(e);if(i?.events.push(...r),o&&this.#t.handled(o),!n)return;this.#o.delete(e);let a=r.find(l=>"error"in l);a?i?.reject(E.refused(a.error)):i?.resolve(i.events)}#A(e,n){"send_waits"in e?this.#C(e.send_waits,n):"ready"in e?this.#_({status:"syncing",reason:null}):"synced"in e?this.#_({status:"live"}):"disconnected"in e?this.#_({status:"connecting"}):"encryption"in e?this.#_({encryption:e.encryption}):n?.type==="send"?this.#I(n.number,e,n):this.#w(zy(e),n?.type==="entries"?n.offset:void 0,n)}#C(e,n){let r=e.name==="old_server"?{...e,name:"no_keys",old_server:!0}:e;this.#i.set(r.outbox_number,r),this.#b({name:"send_waits",value:r},void 0,n)}#w(e,n,r){let{told:o}=this.#e,i=n!==void 0&&o.offset!==void 0&&n<=o.offset;n!==void 0&&!i&&(o.offset=n),this.#b(i?void 0:e,n,r)}#O(e,n){this.#w({name:"restored",value:{}},e,n)}#I(e,n,r){let{outcomes:o}=this.#e.told,i=o.has(e);this.#i.delete(e),Ui(o,e),this.#b(i?void 0:uo(e,n),void 0,r)}#_(e){this.#d.status!=="stopped"&&(this.#d={...this.#d,...e},this.#b({name:"state",value:this.#d},void 0,null))}#v(e){this.#n.stop(),this.#_({status:"stopped",reason:e.plain()}),this.#T(e)}#R(){let{reason:e}=this.#d;return e?E.from(e):new E("closed","the client has stopped")}#T(e){for(let{reject:n}of[...this.#o.values(),...this.#s.values()])n(e);this.#r.rejectAll(e),this.#o.clear(),this.#s.clear()}#b(e,n,r){if(e&&Xy.includes(e.name)){this.#e.tell(e,void 0);return}if(e&&this.#e.isBackground&&qy.includes(e.name)&&this.#e.database.keepUnseen(e).catch(console.error),vo({offset:n,mark:r})&&++this.#l>256){let o=this.#a.findIndex(a=>vo(a)&&!Hy.includes(a.event?.name)),i=o>=0?o:this.#a.findIndex(vo);i>=0&&this.#a.splice(i,1),this.#l-=1}this.#a.push({event:e,offset:n,mark:r}),this.#u||this.#N()}async#N(){this.#u=!0;for(let e=this.#a.shift();e;e=this.#a.shift())vo(e)&&(this.#l-=1),e.event&&await this.#e.tell(e.event,e.offset),e.mark&&!this.#e.isBackground&&this.#t.handled(e.mark);this.#u=!1,this.#E()}};function zy(t){let[[e,n]=[]]=Object.entries(t);return{name:e,value:n}}function vo({offset:t,mark:e}){return t===void 0&&!e}function Ui(t,e){t.add(e);for(let n of t){if(t.size<=4096)break;t.delete(n)}}var Ki={level:0,busy:!1},wo=class{#e;#t=crypto.randomUUID();#n={offset:void 0,outcomes:new Set};#r=new Map;#o=new AbortController;#s=0;#i=!1;#a=!1;#c;#l;#u={status:"connecting",reason:null,leads:!1,encryption:null};#d=Ki;#f=[];#g;#p;#m=Promise.resolve();constructor(e){this.#e=e;let{channel:n,locks:r}=e;if(n&&(n.onmessage=({data:o})=>this.#M(o)),this.#y({kind:"join"}),!r){this.#m=this.#x();return}this.#m=this.#h(r).catch(o=>{this.#o.signal.aborted||this.#P(_e(o))})}get state(){return this.#u}get load(){return this.#d}call(e,n){if(this.#o.signal.aborted)return Promise.reject(new E("closed","the client was closed"));if(this.#l)return this.#S(this.#l,e,n);if(this.#u.status==="stopped"&&this.#u.leads)return Promise.reject(this.#E());if(this.#r.size>=1024)return Promise.reject(new E("busy","too many calls wait for the tab that leads",!0));let r=++this.#s;return new Promise((o,i)=>{this.#r.set(r,{name:e,given:n,resolve:o,reject:i}),this.#c!==void 0&&this.#y({kind:"call",tab:this.#t,id:r,name:e,given:n})})}async close(e){if(this.#l){let r,o=new Promise(i=>{r=setTimeout(i,e)});await Promise.race([this.#l.idle(),o]),clearTimeout(r)}let n=this.#l?.unsettled()??0;this.#o.abort(),await this.#l?.stop();for(let{reject:r}of this.#r.values())r(new E("closed","the client was closed"));return this.#r.clear(),this.#p?.(),await this.#m,this.#e.channel?.close(),this.#u={...this.#u,status:"closed"},await this.#e.emit({name:"state",value:this.#u}),n}async#h(e){let n=this.#e.database.heritage.tabs;await e.request(n,{signal:this.#o.signal},()=>this.#x())&&await this.#h(e)}async#x(){if(this.#o.signal.aborted)return!1;this.#c=this.#t,this.#a=!0,this.#e.isBackground&&this.#y({kind:"background"}),await this.#g,await this.#v(Fu(Ki));try{let n=(r,o)=>(this.#e.isBackground||this.#y({kind:"event",leader:this.#t,event:r,offset:o}),this.#v(r));this.#l=await bo.start({...this.#e,told:this.#n,tell:n})}catch(n){return await this.#P(_e(n)),this.#c=void 0,!1}if(this.#o.signal.aborted)return await this.#l.stop(),!1;this.#k();let e=this.#l;for(let n of this.#r.values())this.#S(e,n.name,n.given).then(n.resolve,r=>n.reject(_e(r)));return this.#r.clear(),this.#e.leaderChanged(),await new Promise(n=>{this.#p=n,this.#i&&n()}),!this.#i||this.#o.signal.aborted?!1:(this.#i=!1,this.#l=void 0,this.#c=void 0,await e.stop(),!0)}#S(e,n,r){let o=e.call(n,r);return this.#e.isBackground?o.catch(i=>{if(this.#l===e)throw i;return this.call(n,r)}):o}async#P(e){let n={status:"stopped",reason:e.plain(),leads:!0,encryption:null};await this.#v({name:"state",value:n});for(let{reject:r}of this.#r.values())r(e);this.#r.clear()}#E(){let{reason:e}=this.#u;return e?E.from(e):new E("closed","the client has stopped")}#k(){!this.#l||this.#e.isBackground||this.#y({kind:"leader",leader:this.#t,state:this.#l.state,offset:this.#l.offset,load:this.#d})}#y(e){if(!(this.#o.signal.aborted&&e.kind!=="reply"))try{this.#e.channel?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}#M(e){if(!this.#o.signal.aborted)switch(e.kind){case"join":this.#k(),this.#A();break;case"background":!this.#e.isBackground&&!this.#a&&this.#y({kind:"join"});break;case"leader":this.#C(e);break;case"event":e.leader===this.#c&&this.#w(e);break;case"call":this.#R(e);break;case"reply":e.tab===this.#t&&this.#T(e);break}}#A(){!this.#e.isBackground||this.#c!==this.#t||(this.#i=!0,this.#p?.())}#C({leader:e,state:n,offset:r,load:o=Ki}){if(!(this.#c===e||this.#c===this.#t)){this.#c=e,this.#n.offset??=r,this.#O({upTo:r}),this.#O({event:{name:"state",value:n},offset:void 0}),this.#O({event:Fu(o),offset:void 0});for(let[i,{name:a,given:l}]of this.#r)this.#y({kind:"call",tab:this.#t,id:i,name:a,given:l});this.#e.leaderChanged()}}#w({event:e,offset:n}){this.#f.length<4096?this.#O({event:e,offset:n}):n!==void 0&&(this.#f[this.#f.length-1]={upTo:n})}#O(e){this.#f.push(e),this.#g??=Promise.resolve().then(()=>this.#I())}async#I(){for(let e=this.#f.shift();e;e=this.#f.shift())"upTo"in e?await this.#_(e.upTo):e.offset===void 0?await this.#v(e.event):e.offset>(this.#n.offset??0)&&(this.#n.offset=e.offset,await this.#v(e.event));this.#g=void 0}async#_(e){let n=this.#n.offset??e,r=await this.#e.database.restoredAt().catch(()=>0);n<r&&r<=e&&(this.#n.offset=n=r,await this.#v({name:"restored",value:{}}));let o=await this.#e.database.receivedBetween(n,e).catch(()=>[]);for(let i of o)this.#n.offset=i.offset??n,await this.#v(Jr(Vt(i)));this.#n.offset=Math.max(this.#n.offset??0,e)}async#v(e){Pu(e)&&Ui(this.#n.outcomes,e.value.number);let n=Vy(e);if(n?.level!==this.#d.level){if(this.#d=n??this.#d,e.name==="state"){let r=this.#c===this.#t;this.#u={...e.value,leads:r},await this.#e.emit({name:"state",value:this.#u});return}await this.#e.emit(e)}}#R({tab:e,id:n,name:r,given:o}){!this.#l||this.#e.isBackground||this.#l.call(r,o).then(i=>this.#y({kind:"reply",tab:e,id:n,result:i}),i=>{let a=_e(i);a.code!=="closed"&&this.#y({kind:"reply",tab:e,id:n,error:a.plain()})})}#T({id:e,result:n,error:r}){let o=this.#r.get(e);this.#r.delete(e),r?o?.reject(E.from(r)):o?.resolve(n)}};function Fu(t){return{name:"load",value:t}}function Vy({name:t,value:e}){return t==="load"?e:void 0}var Yy={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},_o=class{#e;#t;#n=new Set;#r;#o=Yy;#s;#i=Promise.resolve();#a;constructor(e,n){this.#e=e,this.#t=n,this.#r=e.watch(()=>{this.#l()}),this.#l()}get state(){return this.#o}subscribe(e){return this.#n.add(e),e(this.#o),()=>{this.#n.delete(e)}}older(){return this.#c(this.#o.items[0]?.key)}async newer(){await this.#c(this.#o.items.at(-1)?.key),this.#o.has_newer||await this.latest()}latest(){return this.#c(void 0)}async jump(e){let n=typeof e=="object"&&"id"in e?{from:e.from,id:e.id}:e;return await this.#c(n),this.#o.anchor}close(){this.#r(),this.#n.clear()}#c(e){return this.#s=e,this.#l()}#l(){return this.#a??=this.#i.then(()=>(this.#a=void 0,this.#i=this.#u(),this.#i)),this.#a}async#u(){let e=this.#s;try{let n=await this.#e.read({limit:this.#t,...e!==void 0&&{around:e}});if(e!==this.#s)return;let{anchor:r,has_older:o,has_newer:i,timer:a,last_seq:l,fetching:u}=n,d=Zy(n.items,this.#o.items);this.#d({items:d,...r!==void 0&&{anchor:r},has_older:o,has_newer:i,timer:a,last_seq:l,fetching:u,loading:!1,error:null})}catch(n){this.#d({...this.#o,loading:!1,error:_e(n).plain()})}}#d(e){this.#o=e;for(let n of[...this.#n])try{n(e)}catch(r){console.error("iris: a handler failed",r)}}};function Uu(t,e){return"with"in t?"with"in e&&t.with===e.with:"group"in e&&t.group===e.group}function Zy(t,e){let n=new Map(e.map(r=>[r.key,r]));return t.map(r=>{let o=n.get(r.key);return o&&JSON.stringify(o)===JSON.stringify(r)?o:r})}var Qy=32,ko=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async list(e){return(await this.#e.ask("webhooks","webhooks",{group:e})).items}async add(e,n){let r=[...crypto.getRandomValues(new Uint8Array(Qy))],o=await this.#t("ask",{command:"webhook_with_secret",fields:{command:JSON.stringify({webhook_add:{group:e,name:n}}),random:r}});return new URL(Kn("webhooks",o).url??"",new URL(this.#n,globalThis.location?.href)).href.replace(/^ws/,"http")}async remove(e,n){await this.#e.ask("webhooks","webhook_remove",{group:e,name:n})}};var Et=class t{constructor(e,n,r,o,i){this.user=e;this.device=n;this.#e=i,this.groups=new ro((d,f,m)=>this.#s.ask(d,f,m)),this.webhooks=new ko(this.#s,this.#o,r.url),this.presence=new oo((d,f,m)=>this.#s.ask(d,f,m),(d,f)=>this.#f(d,f));let a=r.encryption??(i.heritage.isPlain?!1:{});this.encryption=new no((d,f,m)=>this.#s.ask(d,f,m),()=>this.#r.call("waits",{}),a!==!1),this.#i=new po(this.#o,i,this.#t,a!==!1),this.#a=new fo(this.#s,i,()=>this.state.status==="stopped"),this.#u=o;let{locks:l}=o,u=new io(r.url,r.fetch??((d,f)=>fetch(d,f)));this.#r=new wo({...r,isBackground:r.background===!0,fetchHistory:r.fetchHistory===!0,database:i,remote:u,encryption:a&&{...a,waitForOldClients:r.waitForOldClients===!0,invitationKey:r.invitationKey},locks:l,channel:l?new BroadcastChannel(i.heritage.tabs):void 0,openSocket:r.openSocket??(d=>new WebSocket(d)),ticker:r.ticker??new URL("./ticker.js",import.meta.url),emit:d=>this.#d(d),leaderChanged:()=>{this.#i.lookUp()}}),this.files=new lo(i.files,u,this.#o,this.#c.signal),this.#l=Iu(()=>{this.#r.call("nudge",{}).catch(()=>{})})}user;device;groups;presence;encryption;files;webhooks;notices={on:(e,n)=>this.#n.on(e,n)};devices={list:async()=>(await this.#s.ask("devices","devices",{})).items.map(Ul),rename:async(e,n)=>{await this.#s.ask("done","device_rename",{device:e,name:n})},revoke:async e=>{await this.#s.ask("done","device_revoke",{device:e})}};#e;#t=new to;#n=new mo;#r;#o=(e,n)=>this.#r.call(e,n);#s=new Qr(this.#o);#i;#a;#c=new AbortController;#l;#u;static async connect(e){if(e.device===void 0)return t.connectUnnamed(e);let n=Li(e);await qr(e.wasm);let r=await n.open(e.user,e.device,e.background!==!0);return e.encryption&&await r.endPlain(),new t(e.user,e.device,e,n,r)}static async connectUnnamed(e){let n=await Li(e).deviceName(e.user);return t.connect({...e,device:n,token:()=>e.token(n)})}static async forget(e,n,r=indexedDB){let o=new Set([n,...await Yr(r,e)]);await Promise.all([...o].map(i=>Zr(r,e,i))),await pu(r,e)}async replaceFormerDevices(){await new Promise(o=>{let i=({status:l,encryption:u})=>{l!=="live"&&u?.status!=="ready"||(a(),o())},a=this.on("state",i);i(this.state)});let{user:e,device:n}=this,r=o=>this.#r.call("send",o);await xu({factory:this.#u.factory,locks:this.#u.locks,user:e,device:n,send:r})}can(e){return this.#s.has(e)}get state(){return this.#r.state}get load(){return this.#r.load}on(e,n){return this.#t.on(e,n)}onNotice(e,n){return this.#n.on(e,n)}events(){return this.#t.iterate()}async send(e){return this.#i.message(e)}async answer(e,n,r=0){return this.#i.answer(e,n,r)}async edit(e,n,r){return this.#i.change(e,{command:"edit",message:it(n),text:Be(r)})}async react(e,n,r){return this.#i.change(e,{command:"react",message:it(n),emoji:[...r]})}async delete(e,n){return this.#i.change(e,{command:"delete",message:it(n)})}async setTimer(e,n){return this.#i.change(e,{command:"timer",seconds:n})}timeline(e,{limit:n=120}={}){let r=o=>{let i=[this.onNotice("timeline_changed",a=>Uu(a,e)&&o()),this.onNotice("timeline_stale",o),this.on("state",o)];return()=>{for(let a of i)a()}};return new _o({read:o=>this.items(e,o),watch:r},n)}async items(e,n={}){return this.#s.ask("timeline","timeline",{...eo(e),...n})}async chats(){return(await this.#s.ask("chats","chats",{})).items}async*search(e,{place:n,limit:r=256}={}){yield*Ru(this.#o,e,n,r)}async outbox(){return this.#i.outbox()}resend(e){return this.#r.call("resend",{number:e})}async discard(e){await this.#r.call("discard",{number:e})}losses(){return this.#r.call("losses",{})}sendAgain(e){return this.#r.call("sendAgain",{number:e})}async discardLost(e){await this.#r.call("say",{command:"discard_lost",fields:{outbox_number:e}})}async page(e,n={}){return this.#a.page(e,n)}async*history(e,n={}){yield*this.#a.pages(e,n)}async stored(e,n=Number.MAX_SAFE_INTEGER,r=256){return(await this.#a.stored(e,n,r)).map(jn)}async conversations(){return this.#a.conversations()}async read(e,n){await this.#s.ask("done","read",{...Wn(e),seq:n})}async receipts(e,n){return this.#s.ask("receipts","receipts",{...Wn(e),seq:n})}async flag(e,n){await this.#s.ask("done","flag",{...Wn(e),...n})}async typing(e,n){await this.#r.call("say",{command:"typing",fields:{...Wn(e),on:n}})}async block(e){await this.#s.ask("done","block",{user:e})}async unblock(e){await this.#s.ask("done","unblock",{user:e})}async settings(){return vi(await this.#s.ask("settings","settings",{}))}async changeSettings(e){await this.#s.ask("done","settings",Dl(e))}async close(e=1e3){this.#l(),this.#c.abort();let n=await this.#r.close(e);return this.#t.end(),this.#e.close(),n}async#d(e){if(!this.#n.deliver(e))for(let n of Ll(e))await this.#t.emit(n)}async#f(e,n){return(await this.#s.events("presence",{users:e,group:n})).flatMap(o=>"presence"in o?bi(o.presence):[])}};var So=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return(At(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return At(n=>n.getItem(this.#e+e))??void 0}set(e,n){At(r=>r.setItem(this.#e+e,n))}delete(e){At(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function At(t){try{return t(localStorage)}catch{return}}function Wu(t){let e=t.objectStore("preferences");Ku(t.objectStore("chats"),n=>{let{draft:r,read:o,delivered:i=0,readByOthers:a=0}=n.value;r!==""&&t.objectStore("drafts").put(r,n.key),n.update({read:o,delivered:i,readByOthers:a})}),Ku(t.objectStore("sessions"),({key:n})=>{let r=e.get(n);r.onsuccess=()=>{e.put({...r.result,encrypts:!1},n)}})}function Ku(t,e){let n=t.openCursor();n.onsuccess=()=>{n.result&&(e(n.result),n.result.continue())}}function Te(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function Ue(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var Hu=["text","sender","nothing"],qu="Iris",Hn="invitation key",tv="/assets/icon-192.png",$u=300,nv=29*864e5;function qn({hideNames:t,hideText:e}){return t?"nothing":e?"sender":"text"}function Xu(t,e,n){let{mentions:r=[]}=e;return!t.muted||!t.mentions_muted&&r.includes(n)}function zu({item:t,timer:e}){return t.type!=="message"||t.doubtful||t.expires_at!==void 0&&(e!==null||t.expires_at-t.sent_at<nv)?void 0:t}async function Hi(t,{place:e,message:n}){if(!e||!n)return;let{items:r,anchor:o,timer:i}=await t.items(e,{around:n,limit:1}),a=r.find(({key:l})=>l===o);return a&&{item:a,timer:i}}async function Gu(t,e){for(let n of await t.getNotifications()){let r=n.data;r.user===e.user&&(await Hi(e,r))?.item.type==="deleted"&&n.close()}}function Wi({user:t,conversation:e}){return`${t} ${e??"test"}`}async function rv(t,e){return(await t.getNotifications().catch(()=>[])).filter(({data:r})=>r&&Wi(r)===Wi(e))}async function Ju(t,{title:e,body:n,about:r,isSilent:o},i=!1){let a=!1;if(!ov()){let m=await rv(t,r);for(let h of m)h.close();a=m.length>0}let l=[...Y(n)],u=l.length>$u?`${l.slice(0,$u).join("")}…`:l.join(""),d=o||i&&a,f={body:u,tag:Wi(r),data:r,icon:tv,renotify:!i&&!d,...d&&{silent:d}};await t.showNotification(Y(e),f)}function ov(){return"renotify"in(globalThis.Notification?.prototype??{})}function Vu({user:t,conversation:e=""}){return`/#${new URLSearchParams({open:e,as:t}).toString()}`}async function Yu({pushManager:t},e,n){let{key:r}=await F("notifications/key",{});if(r===null)return!1;let o=await t.getSubscription();if(o&&await sv(o,e,r))return await $i(o,r,e,n),!0;await o?.unsubscribe();let i=await t.subscribe({userVisibleOnly:!0,applicationServerKey:Te(r)});return await $i(i,r,e,n),await iv(i,r,e),!0}async function sv({options:t,endpoint:e},n,r){if(new Uint8Array(t.applicationServerKey??new ArrayBuffer(0)).join()!==Te(r).join())return!1;try{return(await F("notifications/find",{user:n,endpoint:e})).found}catch(o){if(o instanceof K&&["upgrading","not_found"].includes(o.code))return!0;throw o}}async function $i(t,e,n,r){let{endpoint:o,keys:i}=t.toJSON();await F("notifications/subscribe",{user:n,endpoint:o,keys:i,key:e,hide_names:r})}async function iv(t,e,n){for(let{user:r,detail:o}of await av())r!==n&&await $i(t,e,r,o==="nothing").catch(()=>{})}async function av(){let t=r=>new Promise((o,i)=>{r.onsuccess=()=>o(r.result),r.onerror=()=>i(r.error)}),e=indexedDB.open("iris-app");e.onupgradeneeded=()=>e.transaction?.abort();let n=await t(e);try{let r=n.transaction(["sessions","preferences"]),o=r.objectStore("preferences"),i=[];for(let{user:a,device:l}of await t(r.objectStore("sessions").getAll())){let u=await t(o.get(a));if(!u?.notifications)continue;let d=await t(o.get([a,Hn]));i.push({user:a,device:l,detail:qn(u),encrypts:u.encrypts,language:u.language,invitationKey:d})}return i}finally{n.close()}}var Zu=()=>document.visibilityState==="visible"&&document.hasFocus(),at=w(Zu()),Qu=()=>{at.value=Zu()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,Qu);document.addEventListener("visibilitychange",Qu);function Qt(){return matchMedia("(hover: hover)").matches}var cv=50,lv=6e4,Po=w(new Set),ed=new Set,xo=new Set,Eo,qi=!1;function td(t){Eo=t}function Xi(t){return Eo&&!ed.has(t)&&(ed.add(t),xo.add(t),setTimeout(()=>{nd()})),Po.value.has(t)}function zi(t){t.some(e=>!Po.peek().has(e))&&(Po.value=new Set([...Po.peek(),...t]))}async function nd(){if(!(qi||!Eo)){qi=!0;try{for(;xo.size>0;){let t=[...xo].slice(0,cv),e={Authorization:`Bearer ${await Eo()}`},n=await fetch(`/api/v2/bots?among=${encodeURIComponent(t.join(","))}`,{headers:e});if(!n.ok)throw new Error(`the server answers ${n.status}`);zi((await n.json()).bots);for(let r of t)xo.delete(r)}}catch{setTimeout(()=>{nd()},lv)}finally{qi=!1}}}var uv=50,dv=1e4,zn=new Map,qe=w(new Map),Xn=new Set,Ji=w(new Set),Ao=w(new Set),Xe,Gi=!1;function rd(t,e=new Map){Xe=t,qe.value=e}function ct(){return Xe!==void 0}function Gn(t){let e=zn.get(t);if(e)return e;let n=w(qe.peek().get(t)??t);return zn.set(t,n),Co(t),n}function Co(t){Xe===void 0||Xn.has(t)||(Xn.add(t),setTimeout(()=>{cd()}))}function od(){for(let t of zn.keys())Co(t)}async function sd(t){let{name:e}=await F("account/name",{user:Xe,name:t});Gn(Xe??"").value=e}function Oo(t){return Ao.value.has(t)}function O(t){return Gn(t).value}function id(t){return Xe===void 0||Ji.value.has(t)}async function ad(t){let e=await F("users/search",{user:Xe,text:t});return Yi(e),e.users.map(({user:n})=>n)}async function Vi(t){let e=[],n;for(;n!==null&&e.length<t;){let r=await F("users/list",{user:Xe,after:n});Yi(r),e.push(...r.users.map(({user:o})=>o)),n=r.next}return e}async function cd(){if(!Gi){Gi=!0;try{for(;Xn.size>0;){let t=[...Xn].slice(0,uv),e=await F("users/profiles",{user:Xe,users:t});Yi(e),Ji.value=new Set([...Ji.value,...t.filter(n=>!e.users.some(r=>r.user===n))]);for(let n of t)Xn.delete(n)}}catch{setTimeout(()=>{cd()},dv)}finally{Gi=!1}}}function Yi({users:t}){zi(t.filter(({bot:o})=>o).map(({user:o})=>o));for(let{user:o,name:i}of t)zn.has(o)||zn.set(o,w(i)),Gn(o).value=i;let e=t.filter(({user:o,name:i})=>qe.peek().get(o)!==i);e.length>0&&(qe.value=new Map([...qe.peek(),...e.map(({user:o,name:i})=>[o,i])]));let n=t.filter(o=>o.suspended!==Ao.peek().has(o.user));if(n.length===0)return;let r=[...Ao.peek()].filter(o=>!n.some(i=>i.user===o));Ao.value=new Set([...r,...n.filter(o=>o.suspended).map(({user:o})=>o)])}function en(t,e,n){let r={who:O(e),by:e===n?"me":"other"},o=i=>({...r,whom:O(i),to:i===n?"me":"other"});switch(t.change){case"created":return c("change-created",{...r,title:Y(t.name)});case"invited":return c("change-invited",o(t.user));case"added":return c("change-added",o(t.user));case"joined":return c("change-joined",r);case"removed":return c("change-removed",o(t.user));case"left":return t.owner===void 0?c("change-left",r):c("change-left-with-successor",o(t.owner));case"renamed":return c("change-renamed",{...r,title:Y(t.name)});case"described":return c(t.description===""?"change-description-removed":"change-described",r);case"role":return c("change-role",{...o(t.user),role:c("group-role",{role:t.role})});case"policy":return c("change-policy",r);default:return c("change-other",r)}}function Zi({type:t,width:e,height:n,duration_ms:r}){return t.startsWith("image/")&&e&&n?"picture":t.startsWith("audio/")&&r?"voice":"file"}function Qi(t){let e=Zi(t);return e==="file"?t.name:c(`files-kind-${e}`)}function ea({file:t,pieces:e},n){let r=e.map(({text:o,mention:i,block:a})=>i!==void 0?`@${n(i)}`:a?` ${o} `:o);return[t&&Qi(t),r.join("").trim()].filter(Boolean).join(" · ")}var fv=[["week",604800],["day",86400],["hour",3600],["minute",60]];function Mo(t,{seq:e=0,sending:n}){return n||(e<=t.readByOthers.value?"read":e<=t.delivered.value?"delivered":"sent")}function lt({type:t}){return["change","timer","removed","lost","notice","webhook_added","webhook_removed"].includes(t)}function ce(t,e){switch(t.type){case"message":return dd(t);case"deleted":return t.by===e?c("message-deleted-by-you"):t.by===t.from?c("message-deleted"):c("message-deleted-by",{name:O(t.by)});case"removed":return c("message-removed");case"lost":return c("message-lost");case"unreadable":return t.unreadable==="no_key"&&t.from===e?c("message-own-no-key"):c(`unreadable-${t.unreadable}`);case"change":return en(t,t.from,e);case"timer":return pv(t.seconds,t.from,e);case"notice":return ta(t);case"webhook_added":case"webhook_removed":return mv(t.type==="webhook_added",Y(t.webhook),t.from,e);case"custom":return c("message-other-kind",{kind:t.kind})}}function ld(t){return ea(t,O)}function ud(t){return t.state==="shown"?dd(t):c(`quote-${t.state}`)}function dd(t){let e=ea(t,O);return t.doubtful?c("message-unverified",{text:e}):e}function Jn(t){let[e,n]=fv.find(([,r])=>t%r===0)??["second",1];return new Intl.NumberFormat(me(),{style:"unit",unit:e,unitDisplay:"long"}).format(t/n)}function ta({webhook:t,text:e}){return c("webhook-line",{webhook:Y(t),text:e})}function mv(t,e,n,r){if(n===r)return t?c("webhook-added-line-by-you",{webhook:e}):c("webhook-removed-line-by-you",{webhook:e});let o=O(n);return t?c("webhook-added-line",{name:o,webhook:e}):c("webhook-removed-line",{name:o,webhook:e})}function pv(t,e,n){let r=O(e);if(t===null)return e===n?c("timer-off-by-you"):c("timer-off-by",{name:r});let o=Jn(t);return e===n?c("timer-set-by-you",{duration:o}):c("timer-set-by",{name:r,duration:o})}var oa=w(!1),To=w(!1),na,ra=Promise.resolve();function Ke(){return typeof Notification<"u"&&"serviceWorker"in navigator&&!oa.value?Notification.permission:"unsupported"}function tn(){return typeof Notification>"u"&&navigator.standalone===!1}async function fd(){return Ke()==="default"&&await Notification.requestPermission(),Ke()}function Vn(){return na??=navigator.serviceWorker.register("/service-worker.js").then(()=>navigator.serviceWorker.ready,t=>{throw oa.value=!(t instanceof TypeError),na=void 0,t}),na}function md(t,{chat:e,entry:n,title:r,text:o}){let i=t.preferences.value,a=t.open.value===e&&at.value;if(!i.notifications||!t.state.value.leads||a||Ke()!=="granted")return;let l=qn(i),u="change"in n||"webhook"in n?void 0:n,d="webhook"in n&&n.expires_at!==void 0,f={user:t.user,conversation:n.conversation,...u&&{place:e.with,message:{from:u.from,id:u.id}}},m=c("notify-count",{count:Math.max(e.unread,1)}),h=at.value;sa(async()=>{let p=await Hi(t.iris,f).catch(()=>{});if(p?.item.type==="deleted")return;let v=p&&zu(p),x=u?v&&ld(v):!d&&o,_={title:l==="nothing"?qu:r,body:l==="text"&&x||m,about:f};await Ju(await Vn(),_,h).catch(()=>oa.value=!0)})}function pd(t){t.onNotice("deleted",()=>{Ke()==="granted"&&sa(async()=>Gu(await Vn(),t))})}async function Yn(t,e){if(Ke()!=="granted")return;await sa(async()=>{let r=await navigator.serviceWorker.getRegistration();for(let o of await r?.getNotifications()??[]){let i=o.data;i.user===t&&(!e||i.conversation===e.conversation)&&o.close()}})}function sa(t){return ra=ra.then(t).catch(()=>{}),ra}var gd="iris-app",hv=3,ia="display names",gv=["chats","drafts","preferences","warnings"],Zn=class extends Error{},Ct=class extends Error{},Ro=class t{#e;#t=typeof BroadcastChannel>"u"?void 0:new BroadcastChannel(gd);constructor(e){this.#e=e}static async open(e){try{return new t(await hd(e))}catch(n){throw n instanceof DOMException&&n.name==="VersionError"?new Ct(n.message):new Zn("IndexedDB cannot be opened",{cause:n})}}listen(e){this.#t?.addEventListener("message",({data:n})=>e(n))}async session(e){return ze((await this.#o("sessions")).get(e))}async users(){return(await ze((await this.#o("sessions")).getAllKeys())).map(String)}async signIn(e,n,r){let o=await this.session(e),i={user:e,token:n,device:r??o?.device??ut()};return await this.keep(i),this.#r({kind:"signedIn",user:e,device:i.device}),i}async signInToAccount(e,n){let r={user:e,token:"",device:n,isAccount:!0};return await this.keep(r),this.#r({kind:"signedIn",user:e,device:n}),r}async keep(e){await this.#s("sessions",n=>n.put(e))}async signOut({user:e,device:n}){Yn(e),new So(e).clear(),await this.#s("sessions",r=>r.delete(e)),this.#r({kind:"signedOut",user:e}),await this.#s("chats",r=>r.delete(Io(e))),await this.#s("drafts",r=>r.delete(Io(e))),await this.#s("preferences",r=>r.delete(e)),await this.#s("preferences",r=>r.delete([e,ia])),await this.#s("warnings",r=>r.delete(e)),await Et.forget(e,n)}marks(e){return this.#n("chats",e)}async mark(e,n,r){await this.#s("chats",o=>{let i=o.get([e,n]);i.onsuccess=()=>{let a=i.result,l=d=>Math.max(r[d]??0,a?.[d]??0),u={read:l("read"),delivered:l("delivered"),readByOthers:l("readByOthers"),mentionedAt:l("mentionedAt")};o.put(u,[e,n])}})}async forgetMarks(e){await this.#s("chats",n=>n.delete(IDBKeyRange.bound([e],[e,[]])))}drafts(e){return this.#n("drafts",e)}shareDraft(e,n,r){this.#r({kind:"draft",user:e,chat:n,text:r})}async keepDraft(e,n,r){await this.#s("drafts",o=>{r===""?o.delete([e,n]):o.put(r,[e,n]),o.transaction.commit()})}async preferences(e){return{notifications:!1,sendWithEnter:!0,...await ze((await this.#o("preferences")).get(e))}}async prefer(e,n){this.#r({kind:"preferences",user:e,preferences:n}),await this.#s("preferences",r=>r.put(n,e))}async chooseEncryption(e,n){await this.#s("preferences",r=>r.put(n,e)),this.#r({kind:"encryption",user:e})}async invitationKey(e){return ze((await this.#o("preferences")).get([e,Hn]))}async keepInvitationKey(e,n){await this.#s("preferences",r=>r.put(n,[e,Hn]))}async dropInvitationKey(e){await this.#s("preferences",n=>n.delete([e,Hn]))}async names(e){return await ze((await this.#o("preferences")).get([e,ia]))??new Map}async keepNames(e,n){await this.#s("preferences",r=>r.put(n,[e,ia]))}async warnings(e){return await ze((await this.#o("warnings")).get(e))??[]}async keepWarnings(e,n){await this.#s("warnings",r=>r.put(n,e))}async#n(e,n){let r=await this.#o(e),[o,i]=await Promise.all([ze(r.getAllKeys(Io(n))),ze(r.getAll(Io(n)))]);return new Map(i.map((a,l)=>[String(o[l][1]),a]))}#r(e){try{this.#t?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}async#o(e){return(await this.#i(e,"readonly")).objectStore(e)}async#s(e,n){let r=await this.#i(e,"readwrite");return new Promise((o,i)=>{r.oncomplete=()=>o(),r.onabort=()=>i(r.error),n(r.objectStore(e))})}async#i(e,n){try{return this.#e.transaction(e,n)}catch{return this.#e=await hd(),this.#e.transaction(e,n)}}};async function hd(t){let e=indexedDB.open(gd,hv);e.onblocked=()=>t?.(),e.onupgradeneeded=({oldVersion:r})=>{let o=e.result;o.objectStoreNames.contains("sessions")||o.createObjectStore("sessions",{keyPath:"user"});for(let i of gv)o.objectStoreNames.contains(i)||o.createObjectStore(i);r===1&&Wu(e.transaction)};let n=await ze(e);return n.onversionchange=()=>n.close(),n}function Io(t){return IDBKeyRange.bound([t],[t,[]])}function ut(){let t=crypto.getRandomValues(new Uint8Array(8));return`web-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}function ze(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(t.error)})}var yd="#link=",yv=/[\s>\u00ad\u200b]/g,vv=/&(?:amp;)?key=/,bv=/^[0-9A-TV-Z]{51}[0G]$/i;function aa(){return kd().startsWith(yd)}function vd(){return aa()&&history.replaceState({link:kd().slice(yd.length)},"",location.pathname+location.search),la()?.split("&")[0]}function ca(){history.replaceState(null,"")}function bd(){return la()?.includes("&")===!0&&_d()===void 0}async function wd(t,e){let n=await F("link",{link:e}),r=_d();return r!==void 0&&await t.keepInvitationKey(n.user,r),n}function _d(){let t=la()?.split(vv)[1]?.replace(/[^0-9A-Z]/gi,"");return t!==void 0&&bv.test(t)?t:void 0}function la(){let{link:t}=history.state??{};return typeof t=="string"?t:void 0}function kd(){let t=location.hash.replaceAll("+","%2B").replaceAll("&","%26");return(new URLSearchParams(`fragment=${t}`).get("fragment")??"").replace(yv,"")}var wv=/^[A-Za-z0-9._@+-]{1,64}$/,_v=c("names-names-1-64-letters");function nn(t){return typeof t=="string"&&wv.test(t)}var kv=/[\p{Cf}\p{Cc}\p{Z}]/gu;function Ot(t){return t.normalize("NFKC").toLowerCase()}function pe(t){return t.normalize("NFKD").replace(new RegExp("\\p{M}","gu"),"").toLowerCase()}function ua(t,e){let n=t.normalize("NFKC").replace(kv,"");if(n==="")return{is:"nothing"};if(e.includes(n))return{is:"known",user:n};let r=e.filter(i=>Ot(i)===Ot(n)),[o]=r;if(r.length>1)return{is:"ambiguous",users:r};if(o!==void 0)return{is:"known",user:o};if(n.startsWith("@")&&n.length>1){let i=ua(n.slice(1),e);if(i.is!=="unknown")return i}return nn(n)?{is:"unknown",user:n}:{is:"invalid"}}function No(t){switch(t.is){case"ambiguous":return c("names-there-more-than-one",{users:t.users.join(", ")});case"searching":return c("names-searching");case"nobody":return c("nobody-here-has-such");case"unknown":return c("names-do-not-know-anybody",{user:t.user});default:return _v}}var fa="iris.user",da="iris.ended";async function Sd(t){let e=Pv();if(e){let{subject:o,device:i}=ma(e.token),a=o??e.user;Ie(a);let l=await t.session(a);if(l?.isAccount)return{session:l};let u=await t.signIn(a,e.token,i);return e.key?{session:u,recovery:{key:e.key,isFirstSignIn:!l}}:{session:u}}let n=Sv(),r=n===null?void 0:await t.session(n);return r&&{session:r}}function Sv(){return sessionStorage.getItem(fa)}function Ie(t){sessionStorage.setItem(fa,t)}function Do(){sessionStorage.removeItem(fa)}function Pd(t){sessionStorage.setItem(da,t),location.reload()}function xd(){let t=sessionStorage.getItem(da);return sessionStorage.removeItem(da),t}function Ed(){let t=new URLSearchParams(location.hash.slice(1));return aa()||t.has("user")&&t.has("token")}function Pv(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("user"),t.get("token")],r=t.get("recovery");return(r!==null||e&&n)&&history.replaceState(null,"",location.pathname+location.search),e&&n?{user:e,token:n,key:r}:void 0}function ma(t){try{let e=(t.split(".")[1]??"").replaceAll("-","+").replaceAll("_","/"),{sub:n,dev:r}=JSON.parse(atob(e));return{...nn(n)?{subject:n}:{},...nn(r)?{device:r}:{}}}catch{return{}}}async function Qn(t,e,n,r,o={}){let i=await t.session(e)??await t.session(e.toLowerCase()),a=u=>F(`sign-in/${n}`,{user:e,device:u,...r}),l=await a(i?.isAccount?i.device:ut()).catch(async u=>{if(!i||!(u instanceof K)||u.code!=="device_revoked")throw u;return await t.signOut(i),a(ut())});return o.wrap=l.wrap,Ie(l.user),t.signInToAccount(l.user,l.device)}var Lo=class{constructor(e,n){this.session=e;this.profile=n}session;profile;ended=w("");#e;async get(){if(this.session.isAccount)return this.#t();let e=await this.profile.session(this.session.user).catch(()=>{});return e?.device===this.session.device?e.token:this.session.token}async#t(){if(this.#e&&Math.abs(Date.now()-this.#e.at)<this.#e.lifeMs/2)return this.#e.token;if(this.ended.value!=="")throw new K(this.ended.value,c("account-session-has-ended"));let{user:e,device:n}=this.session;try{let{token:r,expires_in_s:o,device:i}=await F("token",{user:e,device:n});if(i!==n)throw new K("no_session",c("account-cookie-belongs-to-another"));return this.#e={token:r,at:Date.now(),lifeMs:o*1e3},r}catch(r){throw r instanceof K&&["no_session","device_revoked"].includes(r.code)&&(this.ended.value=r.code),r}}forget(){this.#e=void 0}};var xv=255,Ad=2,Ev={[Ad]:"waiting",250:"no_key",251:"unsupported",252:"rejected"};function Av(t=0){let e=Ev[t];return e?c(`unreadable-${e}`):c("message-other-kind",{kind:t})}function Cd(t){return"kind"in t&&t.kind===Ad}function jo(t){return typeof t.text!="string"?Av("kind"in t?t.kind:void 0):t.doubtful?c("message-unverified",{text:t.text.trimStart()}):t.text.trimStart()}function Od(t){return"change"in t?t.by:t.from}function Md(t){return"kind"in t&&t.kind===xv}var pa=40,Cv=200,rn=w([]),Bo=w(void 0),er=0;function xe(t){er+=1,rn.value=[...rn.value,{number:er,text:Ov(t,Cv)}].slice(-pa)}function Td(t){xe(t);let e=er;return()=>{rn.value=rn.value.filter(n=>n.number!==e)}}function N(t){er+=1,Bo.value={number:er,text:t}}function Ov(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var Mv=64,Fo=class{#e;#t=new Set;#n=new Set;#r=!1;constructor(e){this.#e=e,e.iris.onNotice("timeline_changed",n=>this.#o([e.chatAt(n)])),e.iris.onNotice("timeline_stale",()=>this.#o(e.chats.value.values()))}add(e){for(let{chat:n,entry:r,title:o}of e)this.#t.add({chat:n,seq:r.seq,title:o});for(let n of[...this.#t].slice(0,-pa))this.#a(n);this.#o(e.map(({chat:n})=>n))}#o(e){for(let n of e)this.#n.add(n);this.#r||this.#s()}async#s(){this.#r=!0;try{for(;this.#n.size>0;){let e=[...this.#t].filter(({chat:r})=>this.#n.has(r));this.#n.clear();let n=new Map;for(let r of new Set(e.map(o=>o.chat))){let o=await this.#e.iris.items(r.with,{limit:Mv}).catch(()=>{});n.set(r,o?.items??[])}for(let r of e)this.#i(r,n.get(r.chat)?.find(({seq:o})=>o===r.seq))}}finally{this.#r=!1}}#i(e,n){if(!this.#t.has(e))return;let r=n&&(n.type==="notice"?n.text:ce(n,this.#e.user)),o=n&&"text"in n?n.text:void 0;e.said?(!n||o!==e.said.text)&&this.#a(e):e.said={text:o,revoke:Td(`${e.title}: ${r??c("chat-new-message")}`)}}#a(e){e.said?.revoke(),this.#t.delete(e)}};var Tv=30,Iv=20,Uo=class{#e;#t=[];#n;#r;constructor(e){this.#e=e,this.#n=new Fo(e)}take(e){this.#t.push(e),this.#r??=setTimeout(()=>{this.#r=void 0;let n=[];fe(()=>{for(let r of this.#t.splice(0))Id(()=>{let o="webhook"in r?this.#i(r):this.#s(r);o&&n.push(o)})}),Id(()=>this.#a(n))},Tv)}#o(e){return"change"in e?this.#e.chatIn(e.group):e.group===void 0?this.#e.chatWith(e.to??e.from):this.#e.chatIn(e.group)}forget(){this.#t.length=0}#s(e){let n=this.#e,r="change"in e,o=Od(e),i=this.#o(e),a=i.conversation===void 0;i.conversation=e.conversation,e.group_name!==void 0&&(i.name.value=Y(e.group_name)),i.isGroup&&(a||r&&e.change!=="renamed")&&n.refresh();let l=o===n.user,u=i.isNews(e.seq);i.add(e,l),i.typing.value=new Set([...i.typing.value].filter(p=>p!==o));let d=!r&&e.mentions?.includes(n.user)===!0;d&&i.mention(e.seq),(l||d)&&n.remember(i),!l&&!i.isGroup&&!i.online.value&&i.lastSeen.value===null&&n.watchAnew();let f={muted:i.muted.value,mentions_muted:i.mentionsMuted.value};if(l||!u||!Xu(f,e,n.user))return;let m=i.isGroup?`${i.name.value}, ${O(o)}`:O(o),h=r?en(e,o,n.user):jo(e);return{chat:i,entry:e,title:m,text:h}}#i(e){let n=this.#e,r=n.chatIn(e.group);r.conversation===void 0&&n.refresh(),r.conversation=e.conversation,e.group_name!==void 0&&(r.name.value=Y(e.group_name));let o=r.isNews(e.seq);if(r.count(e.seq,"by"in e&&e.by===n.user),"by"in e&&(r.lastChange.value=e.seq),"by"in e||!o||r.muted.value)return;let i=c("webhook-author",{webhook:Y(e.webhook)});return{chat:r,entry:e,title:`${r.name.value}, ${i}`,text:e.text}}#a(e){let n=this.#e;e.length<=Iv?this.#n.add(e):xe(c("chat-new-messages",{count:e.length})),e.length>0&&(To.value=!0);let r=new Map(e.map(o=>[o.chat,o]));for(let o of r.values())md(n,o)}};function Id(t){try{t()}catch(e){console.error("iris: a message was not dealt with",e)}}var Rd=160,Nd={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Ko=class{state=w(Nd);move=w(void 0);#e;#t;get items(){return this.state.value.items}get followsEnd(){return this.#t===void 0}open(e,n,r){this.#e=e.timeline(n,{limit:Rd}),this.#e.subscribe(o=>{this.state.value=o}),this.go(r>0?{to:"unread",seq:r}:{to:"end"})}close(){this.#e?.close(),this.#e=void 0,this.state.value=Nd,this.move.value=void 0}go(e){let n=this.#e;if(!n)return;let r={...e,isRead:!1};this.move.value=r,e.to==="end"?this.#t=void 0:this.#t=e.to==="item"?e.item:{seq:e.seq},(this.#t===void 0?n.latest():n.jump(this.#t)).then(()=>{this.move.value===r&&(this.move.value={...r,isRead:!0})})}arrived(){this.move.value=void 0}holdAt(e){e===void 0||e===this.#t||(this.#t=e,this.#e?.jump(e))}isFarFromMiddle(e){let n=this.items.findIndex(o=>o.key===e),r=this.items.findIndex(o=>o.key===this.#t);return n>=0&&r>=0&&Math.abs(n-r)>Rd/4}followEnd(){this.followsEnd||(this.#t=void 0,this.#e?.latest())}firstUnread(e,n){let{items:r,has_older:o}=this.state.value;if(!(e===0||o&&(r[0]?.seq??0)>e))return r.find(i=>(i.seq??0)>=e&&i.from!==n)}find(e){return this.items.find(({key:n,from:r,id:o})=>typeof e=="string"?n===e:r===e.from&&o===e.id)}};var on=t=>`u:${t}`,ha=t=>`g:${t}`,tr=class{constructor(e,n){this.user=e;this.group=n;this.name=e===void 0?w(c("chat-unnamed-group")):Gn(e)}user;group;timeline=new Ko;last=w(void 0);newest=w(void 0);lastSeq=w(0);read=w(0);unreadTold=w(void 0);draft=w("");replyTo=w(void 0);edit=w(void 0);mentionedAt=w(0);unfetched=w(0);waiting=w([]);lost=w([]);broughtBack=w([]);name;muted=w(!1);mentionsMuted=w(!1);pinned=w(!1);archived=w(!1);blocked=w(!1);standing=w("member");delivered=w(0);readByOthers=w(0);typing=w(new Set);members=w(void 0);about=w(void 0);lastChange=w(0);online=w(!1);lastSeen=w(null);encryption=w(void 0);cannotRead=w([]);keyChanges=w([]);conversation;openedAt=0;get key(){return this.user===void 0?ha(this.group??""):on(this.user)}get target(){return this.user===void 0?{group:this.group??""}:{to:this.user}}get with(){return this.user===void 0?{group:this.group??""}:{with:this.user}}get isGroup(){return this.user===void 0}get unread(){return this.unreadTold.value??Math.max(0,this.lastSeq.value-this.read.value)}get isEncrypted(){return typeof this.encryption.value?.encrypted_from=="number"}get isMentioned(){return this.unread>0&&this.mentionedAt.value>this.read.value}get isAdmin(){let e=this.about.value?.role;return e==="owner"||e==="admin"}get isWritable(){let e=this.about.value,n=e?.role==="member"&&e.policy.includes("only_admins_write");return this.standing.value==="member"&&!this.blocked.value&&!n}isPlain({type:e,seq:n,encrypted:r}){return e==="message"&&n!==void 0&&!r}get awaited(){return this.encryption.value?.first_keys?.map(({user:e})=>e)??[]}get shutOut(){return this.cannotRead.value.filter(e=>this.encryption.value?.without_keys.includes(e))}get activeAt(){let e=this.newest.value?.item;return e?.sending?Number.POSITIVE_INFINITY:Math.max(e?.sent_at??0,this.last.value?.sent_at??0,this.openedAt)}recall(e){this.conversation=e.conversation,e.name!==void 0&&(this.name.value=Y(e.name)),this.standing.value=e.standing,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),this.readOnServer(e.read,e.unread),this.flag(e),this.newest.value??={item:e.last,upTo:e.last?.seq??0}}dropWaiting(e){let n=this.waiting.value.filter(r=>r.number!==e);n.length<this.waiting.value.length&&(this.waiting.value=n)}beginReply(e){this.edit.value=void 0,this.replyTo.value=e}takeReply(){let e=this.replyTo.value;return this.replyTo.value=void 0,e}beginEdit(e){this.edit.value={item:e,text:e.text}}takeNewest({items:e,last_seq:n},r){let o=e.at(-1);this.newest.value={item:o,upTo:n},o?.type==="message"&&o.mentions.includes(r)&&this.mention(o.seq??0)}mention(e){this.mentionedAt.value=Math.max(this.mentionedAt.value,e)}updateSubject(e,n){let r=n?.type==="message"?n:void 0,o=this.edit.value;this.replyTo.value?.key===e&&(this.replyTo.value=r),o?.item.key===e&&(this.edit.value=r&&{...o,item:r})}take(e){this.conversation=e.conversation,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),"group"in e&&(this.name.value=Y(e.name)),this.standing.value=e.standing,this.readOnServer(e.read,e.unread),this.flag(e);let{last:n,seq:r}=e;r>(this.last.value?.seq??0)&&(this.last.value={seq:r,...n})}startOver(){this.last.value=void 0,this.unreadTold.value=void 0,this.members.value=void 0,this.encryption.value=void 0,this.about.value=void 0;for(let e of[this.lastSeq,this.read,this.delivered,this.readByOthers,this.mentionedAt])e.value=0}lose(){this.online.value=!1,this.lastSeen.value=null,this.typing.value=new Set}flag({muted:e,mentions_muted:n,pinned:r,archived:o,blocked:i}){this.muted.value=e,this.mentionsMuted.value=n===!0,this.pinned.value=r,this.archived.value=o,this.blocked.value=i}marks(e,n){let[r,o]=[this.delivered.value,this.readByOthers.value];return this.delivered.value=Math.max(r,e,n),this.readByOthers.value=Math.max(o,n),this.delivered.value>r||this.readByOthers.value>o}isNews(e){return e>Math.min(this.lastSeq.value,this.read.value)}add(e,n){"change"in e&&(e.seq>this.lastSeq.value&&(e.change==="renamed"||e.change==="created")&&(this.name.value=Y(e.name)),this.lastChange.value=e.seq),this.count(e.seq,n)}count(e,n){e>this.lastSeq.value&&(this.lastSeq.value=e,n||(this.unreadTold.value=(this.unreadTold.value??0)+1)),n&&this.readUpTo(e)}readOnServer(e,n){let r=e<this.read.value;this.read.value=Math.max(this.read.value,e),this.unreadTold.value=r?Math.min(n,Math.max(0,this.lastSeq.value-this.read.value)):n}readUpTo(e){return e<=this.read.value?!1:(this.read.value=e,this.unreadTold.value=Math.min(this.unread,Math.max(0,this.lastSeq.value-e)),!0)}};var Rv=500,Nv=36e5,Dd=3;function nr({name:t}){return t!=="identity_changed"&&t!=="new_device"}function Ld(t,e){let n=({name:i,user:a,conversation:l,seq:u,key_event:d})=>[i,a,l,u,d].join(),r=e.seq!==void 0||e.key_event!==void 0,o=i=>n(i)===n(e)&&(r||e.at-i.at<Nv);return nr(e)&&t.some(o)?t:[...t,e].slice(-Rv)}function Mt({name:t,user:e},n){let r=e===n,o=O(e),i=r?"me":"other";switch(t){case"identity_changed":return r?c("warnings-keys-changed-happens-when"):c("warnings-keys-changed-happens-after",{name:o});case"new_device":return c("warnings-has-added-device",{name:o});case"device_list_forked":return c("warnings-server-gives-conflicting-information",{person:i,name:o});case"device_list_cut":return c("warnings-server-gives-outdated-information",{person:i,name:o});case"invalid_key_event":return c("warnings-iris-blocked-attempt-in",{person:i,name:o});case"forged_message":return c("warnings-message-in-name-forged",{person:i,name:o});case"plain_text":return c("warnings-message-in-name-came",{person:i,name:o});case"transcript_mismatch":return r?c("warnings-devices-were-not-shown"):c("warnings-were-not-shown-same",{name:o});case"not_admitted":return c("warnings-server-listed-as-member",{person:i,name:o})}}function sn(t){return c("warnings-cannot-read-encrypted-messages",{names:ga(t)})}function Wo(t){return c("warnings-not-signed-in-yet",{names:ga(t),count:t.length})}function $o(t){return c("warnings-not-set-up-for",{names:ga(t),count:t.length})}function ga(t){let e=t.length>Dd+1?t.slice(0,Dd):t,n=e.map(O);return e.length<t.length&&n.push(c("warnings-others",{count:t.length-e.length})),new Intl.ListFormat(ve()==="en"?"en-GB":ve()).format(n)}var Dv=1e4,Ho=class{status=w(void 0);devices=w(void 0);waits=w(new Map);warnings=w([]);changed=w(0);postponed=w([]);isReady=X(()=>this.status.value?.status==="ready");hasRecoveryKey=X(()=>{let e=this.status.value;return e!==void 0&&"has_recovery_key"in e&&e.has_recovery_key});asking=X(()=>this.devices.value?.filter(({state:e,current:n})=>e==="asks_for_approval"&&!n)??[]);hasOthers=X(()=>this.devices.value?.some(({state:e,current:n,session:r})=>e==="approved"&&!n&&r)??!1);#e;#t;#n=0;#r;constructor(e,n){this.#e=e,this.#t=n;let{iris:r}=e,o=()=>{this.changed.value+=1};this.#r=e.profile.warnings(e.user).then(i=>{this.warnings.value=i},console.error),r.on("approval_requested",()=>{this.readDevices()}),r.on("devices_changed",()=>{this.readDevices()}),r.on("contact_changed",({user:i,added:a,trust:l})=>(o(),l==="compared"&&a.length>0?this.#c({name:"new_device",user:i}):void 0)),r.on("identity_changed",o),r.onNotice("keys_changed",i=>{let a="with"in i?e.chatWith(i.with):e.chatIn(i.group);a.keyChanges.value=i.changes}),r.on("alarm",({reason:i,...a})=>(o(),this.#c(a))),r.onNotice("cannot_read",i=>{let a="with"in i?e.chatWith(i.with):e.chatIn(i.group);a.cannotRead.value=i.users,o()}),r.on("encrypted",({seq:i,...a})=>{let{encryption:l}="with"in a?e.chatWith(a.with):e.chatIn(a.group);l.value&&(l.value={...l.value,encrypted_from:i}),o()}),r.on("members_confirmed",o),r.on("member",o),r.on("send_waits",i=>{this.waits.value=new Map(this.waits.value).set(i.outbox_number,i),o()});for(let i of["sent","error"])r.on(i,({number:a})=>this.#i(a))}get isOn(){return this.#e.iris.encryption.isOn}get isServerOld(){return this.#e.state.value.reason?.code==="unknown_opcode"}take({encryption:e,status:n},r){let o=this.status.value?.status;return e?(this.status.value=e,n==="live"&&(r.status!=="live"||this.devices.value===void 0)&&this.readDevices(),o===void 0&&this.#s(),e.status==="waiting_for_approval"&&this.#a(),e.status==="ready"&&(o==="waiting_for_approval"||o==="removed")):!1}get isLastDevice(){return this.isReady.value&&!this.hasOthers.value}async leave(){let{iris:e,state:n,session:r}=this.#e;if(!r.isAccount&&ma(r.token).device===void 0||n.value.status!=="live"&&n.value.status!=="syncing")return;let o=new Promise(i=>setTimeout(i,Dv));await Promise.race([this.revoke(e.device).catch(()=>{}),o])}revoke(e,n=!1){let{iris:r}=this.#e;return this.isOn?r.encryption.remove(e,{lost:n}):r.devices.revoke(e)}async readDevices(){let e=++this.#n,n=await(this.isOn?this.#e.iris.encryption.devices():this.#o()).catch(()=>{});n&&e===this.#n&&(this.devices.value=n)}async readConversation(e){this.isOn&&(e.encryption.value=await this.#e.iris.encryption.conversation(e.with).catch(()=>e.encryption.value))}offersPlainText(e){let n=e.encryption.value;return n?.encrypted_from===null&&(n.allows_plain||this.isServerOld||e.shutOut.length>0)}async accept(e){await this.change(()=>this.#e.iris.encryption.accept(e))}async change(e,n=""){await this.#e.run(e,n),this.changed.value+=1}async#o(){return(await this.#e.iris.devices.list()).map(n=>({device:n.device,state:"without_keys",current:n.current,session:n}))}async#s(){let e=await this.#e.iris.encryption.waits().catch(()=>[]);this.waits.value=new Map([...e.map(n=>[n.outbox_number,n]),...this.waits.value])}#i(e){this.waits.value.has(e)&&(this.waits.value=new Map([...this.waits.value].filter(([n])=>n!==e)))}#a(){let e=this.#t;this.#t=void 0,e!==void 0&&this.#e.iris.encryption.recover(e).catch(()=>{})}async#c(e){let n=this.#e;await this.#r;let r={...e,at:Date.now()},o=Ld(this.warnings.value,r);if(o===this.warnings.value)return;this.warnings.value=o;let i=n.open.value?.key===on(r.user);(nr(r)&&!i?N:xe)(Mt(r,n.user)),n.state.value.leads&&await n.profile.keepWarnings(n.user,o)}};function rr({device:t,session:e}){return Y(e?.label??t)}function ya({open:t,tool:e,panel:n,dialog:r}){return[["chat",t.value?.key??"none"],["tool",e.value],["panel",n.value],["dialog",r.value]].filter(([,i])=>i!=="none").map(i=>i.join(" "))}function va(t,e){let n=o=>e.find(i=>i.startsWith(`${o} `))?.slice(o.length+1),r=n("chat");t.openChat(r===void 0?void 0:t.chatOf(r)),fe(()=>{t.tool.value=n("tool")??"none",t.panel.value=n("panel")??"none",t.dialog.value=n("dialog")??"none"})}function qo(t,{filter:e,archived:n}){let r=pe(e.trim()),o=[...t].filter(a=>r?pe(a.name.value).includes(r):a.archived.value===n&&Lv(a)),i=a=>Number(a.pinned.value);return o.sort((a,l)=>i(l)-i(a)||l.activeAt-a.activeAt)}function Lv(t){let e=t.waiting.value.length>0||t.lost.value.length>0||t.draft.value!==""||t.newest.value?.item!==void 0;return t.lastSeq.value>0||t.standing.value==="invited"||t.openedAt>0||e}var jv="+webhook";function or(t){let e=new Set;for(let n of t){n.user!==void 0&&Bv(n,n.user)&&e.add(n.user);for(let{user:o}of n.members.value??[])e.add(o);let r=n.newest.value?.item?.from??n.last.value?.from;r!==void 0&&r!==jv&&n.isGroup&&e.add(r)}return[...e].sort((n,r)=>n.localeCompare(r))}function Bv(t,e){return ba(t)||e===e.toLowerCase()&&t.lastSeq.value>0}function ba(t){let{user:e,delivered:n,online:r,lastSeen:o,last:i,newest:a,timeline:l}=t;return n.value>0||r.value||o.value!==null||[i.value,a.value?.item,...l.items].some(d=>d!==void 0&&d.from===e)}function Bd(t){let e=0,n=async()=>{let o=++e,{lost:i,brought_back:a}=await t.iris.losses();o===e&&fe(()=>{for(let l of i){let u="with"in l?t.chatWith(l.with):t.chatIn(l.group);u.conversation??=l.conversation}for(let l of t.chats.value.values())l.lost.value=i.filter(u=>jd(l,u)),l.broughtBack.value=a.filter(u=>jd(l,u))})},r=()=>{t.run(n)};for(let o of["lost","brought_back","loss_ended"])t.iris.onNotice(o,r);r()}function jd(t,e){return"with"in e?e.with===t.user:e.group===t.group}var Fv=400,zo=class{#e;#t;#n=new Set;#r;#o=!1;constructor(e,n){this.#e=e,this.#t=n,addEventListener("pagehide",()=>this.write()),document.addEventListener("visibilitychange",()=>document.visibilityState==="hidden"&&this.write()),ae(()=>{let r=qe.value;r.size>0&&!this.#o&&e.keepNames(n,r).catch(Xo)})}draft(e,n){e.draft.value=n,!this.#o&&(this.#e.shareDraft(this.#t,e.key,n),this.#e.keepDraft(this.#t,e.key,n).catch(Xo))}clear(e){e.draft.value="",this.#e.shareDraft(this.#t,e.key,"")}heard(e,n){e.draft.value=n}marks(e){this.#o||(this.#n.add(e),this.#r??=setTimeout(()=>this.write(),Fv))}forgetMarks(){this.#n.clear(),this.#o||this.#e.forgetMarks(this.#t).catch(Xo)}write(){clearTimeout(this.#r),this.#r=void 0;for(let{key:e,read:n,delivered:r,readByOthers:o,mentionedAt:i}of this.#n){let a={read:n.value,delivered:r.value,readByOthers:o.value,mentionedAt:i.value};this.#e.mark(this.#t,e,a).catch(Xo)}this.#n.clear()}close(){this.#o=!0,clearTimeout(this.#r),this.#n.clear()}};function Xo(t){console.error("iris: the browser did not keep something",t)}function Fd({user:t,read:e,show:n}){let r=()=>Uv(history.state,t),o=d=>({user:t,layers:d}),i=r().length,a=!1,l=!1;n(r());let u=()=>{if(l=!1,a)return;let d=e();if(d.length<i){a=!0,history.go(d.length-i);return}let f=d.slice(0,i);for(f.join()!==r().join()&&history.replaceState(o(f),"");i<d.length;)i+=1,history.pushState(o(d.slice(0,i)),"")};addEventListener("popstate",()=>{i=r().length,a?(a=!1,u()):n(r())}),ae(()=>{e(),l||queueMicrotask(u),l=!0})}function Uv(t,e){let n=t;return n?.user===e&&Array.isArray(n.layers)?n.layers:[]}async function Ud(t){let{iris:e}=t,n=({number:o})=>{for(let i of t.chats.value.values())i.dropWaiting(o)};e.on("stored",o=>wa(t,o)),e.on("accepted",n),e.on("sent",o=>Kv(t,o)),e.on("error",o=>Wv(t,o)),e.on("discarded",n);let r=await e.outbox();fe(()=>{for(let o of r)wa(t,o)})}function _a(t,e){return"to"in e?t.chatWith(e.to):t.chatIn(e.group)}function wa(t,e){let n=_a(t,e),r=n.waiting.value.filter(({number:o})=>o!==e.number);n.waiting.value=[...r,e].sort((o,i)=>o.number-i.number),!(!e.failed||Tt(e))&&(N(c("chat-change-failed",{name:n.name.value,reason:he(e.failed.name)})),t.discard(e.number))}function Tt(t){return t.command===void 0}function Kv(t,e){let n=_a(t,e),r=n.waiting.value.find(({number:o})=>o===e.number);fe(()=>{n.dropWaiting(e.number),n.conversation=e.conversation,!(!r||!Tt(r))&&(n.count(e.seq,!0),t.remember(n))})}function Wv(t,e){let n=_a(t,e),r=n.waiting.value.find(({number:o})=>o===e.number);r&&wa(t,{...r,failed:e}),(!r||Tt(r))&&xe(c("chat-send-failed",{name:n.name.value}))}var Go=class{#e;#t=new Set;#n=new Set;constructor(e){this.#e=e}update(e){this.#t.add(e),this.#r()}#r(){for(let e of this.#t){if(this.#n.size===4)return;this.#n.has(e)||(this.#t.delete(e),this.#n.add(e),this.#o(e).catch(()=>{}).finally(()=>{this.#n.delete(e),this.#r()}))}}async#o(e){e.takeNewest(await this.#e.items(e.with,{limit:1}),this.#e.user);for(let n of[e.replyTo.value?.key,e.edit.value?.item.key]){if(n===void 0)continue;let{items:r}=await this.#e.items(e.with,{around:n,limit:1});e.updateSubject(n,r.find(o=>o.key===n))}}};var ka,Kd;function sr(t,e){ka={user:t,proof:e}}function Wd(t,e){let n=ka;return ka=void 0,Kd=e,n?.user===t?n.proof:void 0}function $d(t){Kd?.(t)}function Hd(t){return`iris.converted:${t.toLowerCase()}`}function Jo(t){At(e=>e.setItem(Hd(t),"true"))}function qd(t){return At(e=>e.getItem(Hd(t)))==="true"}var Xd="reauthentication_required",dt=w(void 0),Sa;async function ft(t){let e=await F("account",{user:t});return e.password&&e.password_is_derived&&Jo(t),e}async function mt(t,e,n={}){let r=()=>F(e,{...n,user:t});try{return await r()}catch(o){if(!(o instanceof K)||o.code!==Xd)throw o;return await ir(t),r()}}function ir(t){return Sa??=$v(t).finally(()=>Sa=void 0),Sa}async function Pa(t,e,n){let r=n??await ft(t);dt.value?.answer("closed");let o=await new Promise(i=>{let a=l=>{dt.value?.answer===a&&(dt.value=void 0),i(l)};dt.value={...e,user:t,account:r,answer:a}});if(o==="closed")throw new K(Xd,c("reauthentication-needs-password-or-passkey"));return typeof o=="string"?void 0:o}async function $v(t){let e=await ft(t),n=e.fresh_for_s>0?void 0:await Pa(t,{},e);n&&$d(n)}var xa=12,Hv="0123456789ABCDEFGHJKMNPQRSTVWXYZ",zd=52,Ea="N0PW-";function Aa(t=!1){let e=crypto.getRandomValues(new Uint8Array(zd)),n=Oa(Array.from(e,(r,o)=>Hv[r&(o===zd-1?16:31)]).join(""));return t?Ea+n.slice(Ea.length):Ca(n)?Aa():n}function Ca(t){return t.startsWith(Ea)}function Oa(t){return t.toUpperCase().replace(/[\s\p{Dash}\p{Cf}]/gu,"").replace(/[IL]/g,"1").replaceAll("O","0").replace(/.{4}(?=.)/g,"$&-")}async function Vo(t,e,n){let r=crypto.getRandomValues(new Uint8Array(xa)),o=await crypto.subtle.encrypt(Jd(t,r),await Vd(e),new TextEncoder().encode(n.join(" ")));return Ue(Uint8Array.of(...r,...new Uint8Array(o)))}async function Gd(t,e,n){let r=Te(n),o=await Vd(e),i=await crypto.subtle.decrypt(Jd(t,r.slice(0,xa)),o,r.slice(xa)).catch(()=>{});return i?new TextDecoder().decode(i).split(" "):[]}function Jd(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(`iris recovery wrap ${t}`)}}function Vd(t){return crypto.subtle.importKey("raw",Te(t),"AES-GCM",!1,["encrypt","decrypt"])}var Yd=30*6e4,Yo=class{account=w(void 0);state=X(()=>{let e=this.account.value?.recovery;return e?{...e,refuses_password:e.refuses_password||this.#e.preferences.value.refusesPasswordWrap===!0}:void 0});isOutdated=w(!1);isKeyLost=X(()=>{let e=this.state.value;return e?.wrapped.length===0&&(e.written===!1||e.written===null&&this.#e.preferences.value.hasUnwrittenKey===!0)});#e;#t=new Map;#n=[];#r;#o=0;#s;constructor(e){this.#e=e}get key(){return this.#l(),this.#r}get proved(){this.#l();let e=({credential:n,wrappingKey:r})=>r!==void 0&&this.takesWrap(n);return[...this.#t.values()].filter(e).map(({credential:n})=>n)}takesWrap(e){let{value:n}=this.account,{value:r}=this.state;if(!n||!r)return!1;if(e!=="")return n.passkeys.includes(e);let{refuses_password:o,allows_password:i,wrapped:a}=r;return n.password&&!o&&(i||a.includes(""))}async refresh(e=!1){if(!this.#e.session.isAccount)return;let n=await ft(this.#e.user);!e&&n.recovery?.version!==this.state.value?.version&&this.#t.clear(),await this.#i(n)}async take(e){this.#l(),this.#c();let{user:n}=this.#e,r=e.wrap&&e.wrappingKey?await Gd(n,e.wrappingKey,e.wrap):[];r.length>0&&(this.#n=r,this.isOutdated.value=!await this.tryKeys(),e.credential===""&&this.#r!==void 0&&r.includes(this.#r)&&await this.rememberRefusal(!1)),await this.refresh(),this.#t.set(e.credential,e)}async tryKeys(){for(let e of new Set([...this.key===void 0?[]:[this.key],...this.#n]))try{return await this.use(e),!0}catch(n){if(!["wrong_recovery_key","no_recovery_key"].includes(rt(n)))throw n}return this.#r=void 0,!1}async use(e){this.#e.keys.isOn&&await this.#e.iris.encryption.recover(e),this.#o<=Date.now()&&this.#c(),e!==this.#r&&Ca(e)&&await this.rememberRefusal(!0),this.#r=e}async rememberRefusal(e){e!==(this.#e.preferences.value.refusesPasswordWrap??!1)&&await this.#e.prefer({refusesPasswordWrap:e})}async wrapKey(){let{key:e}=this,n=this.proved.filter(r=>this.isOutdated.value||!this.state.value?.wrapped.includes(r));e===void 0||n.length===0||(await this.store({wraps:await this.#a(n,[e])}),this.isOutdated.value=!1)}async install({isShown:e=!1,endsPassword:n=!1}={}){let r=this.key;n&&await this.rememberRefusal(!0);let o=Aa(this.state.value?.refuses_password),i=this.proved,a=r??this.#n[0];if(i.length>0){let m=await this.#a(i,a===void 0?[o]:[o,a]);await this.store(r===void 0?{wraps:m,written:!1}:{wraps:m})}let l=await this.#e.iris.encryption.installRecoveryKey(o,r);this.#n=[],this.#r=this.state.value?l:void 0,this.isOutdated.value=!1;let d=[...a===void 0&&l===o?[]:await this.#a(i,[l]),...this.removals(i)];if(d.length===0&&this.state.value?.written===e)return l;let f=n&&this.state.value?.allows_password?{refuses_password:!0}:{};return await this.store({wraps:d,written:e,...f}).catch(m=>console.error("iris: the wraps were not tidied",m)),l}async reset(){await this.#e.iris.encryption.resetIdentity(),this.#r=void 0,this.#n=[]}removals(e=[]){return(this.state.value?.wrapped.filter(r=>!e.includes(r))??[]).map(r=>({credential:r,wrap:null}))}async store(e){let{value:n}=this.account;if(!n?.recovery)return;let r={user:this.#e.user,version:n.recovery.version,...e},{recovery:o}=await F("account/recovery",r);await this.#i({...n,recovery:o})}async#i(e){this.account.value=e,e.recovery?.refuses_password&&await this.rememberRefusal(!0);let n=e.recovery?.written??null,{hasUnwrittenKey:r=!1}=this.#e.preferences.value;n!==null&&n===r&&await this.#e.prefer({hasUnwrittenKey:!n})}async#a(e,n){let r=[];for(let o of e){let i=this.#t.get(o)?.wrappingKey;i!==void 0&&r.push({credential:o,wrap:await Vo(this.#e.user,i,n)})}return r}#c(){this.#o=Date.now()+Yd,clearTimeout(this.#s),this.#s=setTimeout(()=>this.#u(),Yd)}#l(){Date.now()>=this.#o&&this.#u()}#u(){this.#t.clear(),this.#n=[],this.#r=void 0}};var qv=[-7,-8,-257],Xv={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function We(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function Zo(t,e,{link:n,existing:r=[]}){let[o,{user_handle:i}]=await Promise.all([ef(),F("passkey-handle",{user:t,link:n})]),a={challenge:o,rp:{name:"Iris"},user:{id:Te(i),name:t,displayName:e},pubKeyCredParams:qv.map(m=>({type:"public-key",alg:m})),excludeCredentials:r.map(tf),authenticatorSelection:{residentKey:"required",requireResidentKey:!0,userVerification:"required"},extensions:{prf:{}}},{id:l,response:u,prf:d}=await Qd(navigator.credentials.create({publicKey:a})),f={id:l,client_data:Ue(u.clientDataJSON),attestation_object:Ue(u.attestationObject)};return{id:l,passkey:f,hasPrf:d?.enabled===!0}}async function Qo({id:t,hasPrf:e}){return e?ar([t]).then(({proof:n})=>n,()=>{}):{credential:t,wrappingKey:void 0}}async function ar(t=[]){let e={challenge:await ef(),allowCredentials:t.map(tf),userVerification:"required",extensions:Xv},{id:n,response:r,prf:o}=await Qd(navigator.credentials.get({publicKey:e})),i={id:n,client_data:Ue(r.clientDataJSON),authenticator_data:Ue(r.authenticatorData),signature:Ue(r.signature)},a=new Uint8Array(o?.results?.first??new ArrayBuffer(0)),l={credential:n,wrappingKey:a.length===32?Ue(a):void 0};return{handle:Ue(r.userHandle),passkey:i,proof:l}}async function Zd(t,e){let n=new TextDecoder().decode(Te(t));return nn(n)?n:(await F("passkey-user",{user_handle:t,passkey:e})).user}async function Qd(t){let e=await t.catch(()=>null);if(!e)throw new K("no_passkey",c("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:zv(e)}}function zv(t){try{return t.getClientExtensionResults().prf}catch{return}}async function ef(){return Te((await F("passkey-challenge",{})).challenge)}function tf(t){return{type:"public-key",id:Te(t)}}function es(t,e){return nf({user:t,typed:e,isNew:!0})}async function ts(t,e,n,r){let o=n&&!qd(t)?(await F("password-salt",{user:t})).salt:void 0,{signInSecret:i,wrappingKey:a,oldHashProofs:l}=await nf({user:t,typed:e,oldSalt:o}),u=f=>(Jo(t),f),{wrap:d}=await r({sign_in_secret:i,old_hash_proof:l?.client}).then(u,f=>{if(!(f instanceof K)||f.code!=="old_password")throw f;if(!l||f.fields.old_hash_proof!==l.server)throw new K("wrong_password",c("password-user-name-or-password"));return r({password:e})});return{credential:"",wrappingKey:a,signInSecret:i,wrap:d}}async function nf(t){let e=new Worker(new URL("password.js",import.meta.url),{type:"module"}),n=await new Promise((r,o)=>{e.onmessage=({data:i})=>r(i),e.onerror=i=>{i.preventDefault(),o(new K("no_derivation",c("password-browser-could-not-check")))},e.postMessage(t)}).finally(()=>e.terminate());if("weakness"in n)throw new K("weak_password",n.weakness);return n}var Gv=3e3,Jv=30*6e4,ns=class{#e;#t;pending=w("none");isOpening=X(()=>this.pending.value==="sign_in"||this.pending.value==="reset_without_history"&&this.#e.keys.isReady.value);account=X(()=>this.#t.account.value);state=X(()=>this.#t.state.value);wrapped=X(()=>this.#e.keys.hasRecoveryKey.value&&!this.#t.isOutdated.value?this.state.value?.wrapped??[]:[]);isKeyLost=X(()=>this.#e.keys.hasRecoveryKey.value&&this.#t.isKeyLost.value);isWritten=X(()=>this.#e.keys.hasRecoveryKey.value&&!this.isKeyLost.value&&this.state.value?.written!==!1);way=X(()=>this.wrapped.value.length>0?"sign_in":this.isWritten.value?"written_key":"none");wrappable=X(()=>{let e=this.#e.preferences.value.plainPasskeys??[];return["",...this.account.value?.passkeys??[]].filter(n=>this.#t.takesWrap(n)&&!e.includes(n))});#n=Promise.resolve();#r=0;#o;#s=!1;constructor(e){this.#e=e,this.#t=new Yo(e)}start(){let{session:e,keys:n,user:r}=this.#e;if(!e.isAccount)return;let o=Wd(r,l=>{this.#h(()=>this.#c(l))});o&&(n.isOn&&(this.pending.value="sign_in"),this.#h(()=>this.#c(o)).then(()=>this.pending.value="none"));let i=X(()=>n.status.value?.status),a=X(()=>this.#e.state.value.status==="live");ae(()=>{if(i.value==="waiting_for_approval"||i.value==="removed")return nt(()=>this.#f());let l=n.hasRecoveryKey.value;a.value&&(i.value==="ready"||!n.isOn)&&nt(()=>{this.#h(()=>this.#d(l))})})}refresh(){return this.#m(()=>this.#t.refresh())}async approve(){if(await this.#a({credentials:this.state.value?.wrapped??[],reason:c("recovery-opens-messages-in-browser")}),this.#o)throw new K("not_opened",c("recovery-not-opened-messages-try"))}useWrittenKey(e){return this.#m(async()=>{await this.#t.use(Oa(e)),await this.#t.store({written:!0}).catch(console.error)})}setUp(){return this.#a({credentials:this.wrappable.value,reason:c("recovery-after-signing-in-on")})}async unlock(e){await this.#m(()=>this.#t.refresh().then(()=>this.#t.tryKeys()));let n=this.#e.keys.isOn?this.wrapped.value:this.state.value?.wrapped??[];if(this.#t.key===void 0&&n.length>0){let r=this.account.value,o=r?.provider!==void 0||(r?.passkeys.length??0)+Number(r?.password)>n.length;await this.#a({credentials:n,skip:o?e:void 0})}return this.#t.key!==void 0}async showKey({typed:e,isReplacing:n,endsPassword:r}){let o=this.#t;e!==void 0?await this.useWrittenKey(e):!await this.unlock()&&this.wrappable.value.length>0&&o.proved.length===0&&await this.setUp();let i=n||o.key===void 0;return i&&await this.#i(r),i&&this.state.value?.wrapped.length&&await ir(this.#e.user),this.#m(async()=>{let{key:a}=o;return a===void 0||n?this.#u({isShown:!0,endsPassword:r}):(await o.store({written:!0}),a)})}async protect(e,n){if(n!==void 0?await this.useWrittenKey(n):await this.unlock(),e===""&&this.state.value?.refuses_password&&(await ir(this.#e.user),await this.#m(()=>this.#t.store({refuses_password:!1}).then(()=>this.#t.rememberRefusal(!1)))),this.#t.proved.includes(e)?await this.#m(()=>this.#l()):await this.#a({credentials:[e]}),!this.state.value?.wrapped.includes(e))throw new K("not_wrapped",c("recovery-signs-in-but-cannot"))}async startOver(){let e=this.#t,n=this.#e.keys.isReady.value;n&&this.wrappable.value.length>0&&e.proved.length===0&&await this.#a({credentials:this.wrappable.value}),this.pending.value=n?"reset":"reset_without_history";try{await this.#m(()=>e.reset()),await this.#h(()=>e.proved.length>0?this.#l():e.store({wraps:e.removals(),written:!1}))}finally{this.pending.value="none"}}async setPassword(e){let{user:n}=this.#e,{signInSecret:r,wrappingKey:o}=await es(n,e);this.state.value?.wrapped.includes("")&&!this.#s&&await this.unlock();let{key:i}=this.#t,a=i!==void 0&&this.state.value?.wrapped.includes("")&&this.#t.takesWrap("");await mt(n,"account/password",{sign_in_secret:r,wrap:a?await Vo(n,o,[i]):void 0}),await this.#h(()=>this.#t.refresh(!0).then(()=>this.#c({credential:"",wrappingKey:o,signInSecret:r})))}async prepareChange(){let e=await this.unlock(c("recovery-i-do-not-any"));return this.#s=!e,await ir(this.#e.user),e}async addPasskey(){let{user:e}=this.#e;await this.prepareChange();let n=await Zo(e,O(e),{existing:this.account.value?.passkeys});await mt(e,"account/add-passkey",{passkey:n.passkey});let r=await Qo(n);await this.#h(()=>r?this.#c(r):this.#t.refresh())}async removePasskey(e){await mt(this.#e.user,"account/remove-passkey",{id:e}),await this.#m(()=>this.#t.refresh(!0).then(()=>this.#l()))}async replaceExposedKey(){await this.#i(!1),this.#t.proved.length===0&&this.wrappable.value.length>0&&await this.setUp().catch(()=>{}),this.#t.proved.length===0||this.#t.key===void 0?this.#e.dialog.value="replaceRecoveryKey":await this.#m(()=>this.#u({}))}async#i(e){for(let n of this.wrapped.value){if(this.#t.proved.includes(n)||e&&n==="")continue;let r=c("recovery-give-password-passkey-once",{kind:n===""?"password":"passkey"});await this.#a({credentials:[n],reason:r,skip:c("not-now")}).catch(()=>{})}}async#a(e){let n=await Pa(this.#e.user,e);n&&await this.#m(()=>this.#c(n))}async#c(e){let{plainPasskeys:n=[]}=this.#e.preferences.value,r=n.filter(a=>a!==e.credential),o=e.wrappingKey===void 0?[...r,e.credential]:r;if(o.length!==n.length&&await this.#e.prefer({plainPasskeys:o}),await this.#t.take(e),!this.#e.keys.isOn)return;let i=await this.#p();this.#o=i.status==="ready"?void 0:{proof:e,at:Date.now()},await this.#l(i)}async#l(e){let n=this.#t;if(!this.#e.keys.isOn||n.proved.length===0)return;let r=e??await this.#p();if(r.status==="ready"){if(r.has_recovery_key&&await n.tryKeys())return n.wrapKey();(!r.has_recovery_key||n.isKeyLost.value)&&await this.#u({},r)}}async#u(e,n){let r=this.#t,o=n??await this.#p(),i="has_recovery_key"in o&&o.has_recovery_key;!await r.tryKeys()&&i&&r.isKeyLost.value&&await r.reset();let a=await r.install(e);return e.isShown||await this.#p(),a}async#d(e){let n=this.#t;await n.refresh(),this.#o&&(this.#o=void 0,await this.#l()),e&&this.state.value?.written===null&&!n.isKeyLost.value&&await n.store({written:!0})}#f(){let e=()=>{this.#r===0&&this.#h(()=>this.#g())},n=setInterval(e,Gv);return e(),()=>clearInterval(n)}async#g(){let e=this.state.value?.version;if(await this.#t.refresh(),this.#o&&Date.now()-this.#o.at>Jv&&(this.#o=void 0),!this.#o)return;let{proof:n}=this.#o;if(n.signInSecret!==void 0&&this.state.value?.version!==e&&this.state.value?.wrapped.includes("")){let{wrap:r}=await F("reauthenticate",{user:this.#e.user,sign_in_secret:n.signInSecret});await this.#c({...n,wrap:r})}else await this.#t.tryKeys()&&(this.#t.isOutdated.value=!1)}async#p(){return await this.#e.iris.encryption.devices(),this.#e.iris.encryption.summary()}#m(e){this.#r+=1;let n=this.#n.then(e).finally(()=>this.#r-=1);return this.#n=n.catch(()=>{}),n}async#h(e){await this.#m(e).catch(n=>console.warn("iris: a step of recovery has failed",n))}};var Vv=64,rs=class t{constructor(e,n,r,o,i){this.iris=e;this.session=n;this.profile=r;this.tokens=o;this.keys=new Ho(this,i),this.recovery=new ns(this),this.#e=new Go(e),this.#t=new zo(r,n.user)}iris;session;profile;tokens;state=w({status:"connecting",reason:null,leads:!1,encryption:null});chats=w(new Map);open=w(void 0);panel=w("none");dialog=w("none");tool=w("none");filter=w("");showArchived=w(!1);isListed=w(!1);hasNoStorage=w(!1);isServerBusy=w(!1);isSigningOut=w(!1);preferences=w({notifications:!1,sendWithEnter:!0});list=X(()=>qo(this.chats.value.values(),{filter:this.filter.value,archived:this.showArchived.value}));hasArchived=X(()=>[...this.chats.value.values()].some(e=>e.archived.value));unread=X(()=>[...this.chats.value.values()].filter(n=>(!n.muted.value||n.isMentioned&&!n.mentionsMuted.value)&&!n.archived.value).reduce((n,r)=>n+(r.unread>0?1:0),0));keys;recovery;#e;#t;#n;#r;#o;unreadLine=w(0);static async start(e,n,r){let{user:o,device:i}=e,a=`${location.protocol==="https:"?"wss:":"ws:"}//${location.host}/ws`,l=new Lo(e,n);e.isAccount?rd(o,await n.names(o)):td(()=>l.get());let[u,d,f]=await Promise.all([n.preferences(o),n.marks(o),n.drafts(o)]),m=await Et.connect({url:a,user:o,device:i,token:()=>l.get(),...Yv(u,r),waitForOldClients:!0,fetchHistory:!0,invitationKey:await n.invitationKey(o),wasm:new URL("iris_client_web_bg.wasm",import.meta.url),ticker:new URL("ticker.js",import.meta.url)}).catch(p=>{throw p instanceof E&&p.code==="unsupported"?new Ct(p.message):p});m.replaceFormerDevices().catch(p=>console.error("iris: a former device was not replaced",p));let h=new t(m,e,n,l,r?.isFirstSignIn?void 0:r?.key);return n.listen(p=>h.#c(p)),h.preferences.value=u,h.recovery.start(),h.#s(d,f),await h.#i(),Fd({user:o,read:()=>ya(h),show:p=>va(h,p)}),h}get user(){return this.session.user}can(e){return this.iris.can(e)}#s(e,n){for(let[r,{read:o,delivered:i,readByOthers:a,mentionedAt:l=0}]of e){let u=this.chatOf(r);u.read.value=o,u.marks(i,a),u.mention(l)}for(let[r,o]of n)this.chatOf(r).draft.value=o}async#i(){let{iris:e}=this;e.on("state",r=>this.#u(r));let n=new Uo(this);e.on("message",r=>n.take(r)),e.on("member",r=>n.take(r));for(let r of["notice","webhook_added","webhook_removed"])e.onNotice(r,o=>n.take(o));e.onNotice("timeline_changed",r=>this.#e.update(this.chatAt(r))),e.onNotice("timeline_stale",()=>{for(let r of this.chats.value.values())this.#e.update(r)}),e.onNotice("fetching",r=>{this.chatAt(r).unfetched.value=r.left}),e.on("receipt",({conversation:r,delivered:o,read:i})=>this.#g(r,o,i)),e.on("group_receipt",({group:r,everybody:o})=>this.#g(r,o.delivered,o.read)),e.on("conversation",({conversation:r,read:o,unread:i,...a})=>{let l=this.#f(r);l&&(l.readOnServer(o,i),l.flag(a),l.unread===0&&Yn(this.user,l),this.remember(l))}),e.on("gap",()=>{this.refresh()}),e.on("restored",()=>{n.forget(),this.#l()}),e.on("presence",({user:r,online:o,last_seen:i})=>{let a=this.chats.value.get(on(r));a&&(a.online.value=o,a.lastSeen.value=i)}),e.on("typing",({conversation:r,user:o,on:i})=>{let a=this.#f(r);if(!a||o===this.user)return;let l=new Set(a.typing.value);i?l.add(o):l.delete(o),a.typing.value=l}),this.isServerBusy.value=e.load.busy,e.onNotice("load",({busy:r})=>{this.isServerBusy.value=r}),Bd(this),await Ud(this),this.#u(e.state),this.#a().catch(r=>this.#h(r))}async#a(){let e=await this.iris.chats();this.isListed.value||fe(()=>{for(let n of e)this.chatAt(n).recall(n);this.isListed.value=e.length>0})}#c(e){if(e.user===this.user)switch(e.kind){case"draft":this.#t.heard(this.chatOf(e.chat),e.text);break;case"preferences":this.preferences.value=e.preferences;break;case"encryption":location.reload();break;case"signedIn":{let{status:n,reason:r}=this.state.value;(n==="stopped"||r?.code==="token_expired"||this.session.isAccount||e.device!==this.session.device)&&location.reload();break}case"signedOut":this.isSigningOut.value||this.#m();break}}#l(){this.#t.forgetMarks(),fe(()=>{this.unreadLine.value=0;for(let e of this.chats.value.values())e.startOver()}),N(c("chat-restored")),this.refresh()}#u(e){let n=this.state.value;this.state.value=e,this.keys.take(e,n)&&this.refresh(),e.reason?.code==="token_expired"&&this.tokens.forget(),e.status==="stopped"&&e.reason?.code==="database_failed"&&(this.hasNoStorage.value=!0),e.status!=="live"&&e.status!=="syncing"&&(this.#n=void 0,fe(()=>this.chats.value.forEach(r=>r.lose()))),e.status==="syncing"&&n.status!=="syncing"&&this.refresh(),e.status==="live"&&n.status!=="live"&&(this.refresh().then(()=>this.watch()),n.status==="connecting"&&n.reason&&xe(c("chat-connected-again")))}refresh(){let e=this.#r;return e===void 0?(this.#r=this.#d().finally(()=>{this.#r=void 0}),this.#r):(this.#o??=e.then(()=>(this.#o=void 0,this.refresh())),this.#o)}async#d(){try{let e=await this.iris.conversations();fe(()=>{for(let n of e){let r=this.chatAt(n);r.take(n),(r.newest.value?.upTo??-1)<n.seq&&this.#e.update(r)}this.isListed.value=!0})}catch(e){this.#h(e)}}chatWith(e){return this.chatOf(on(e))}chatIn(e){return this.chatOf(ha(e))}chatAt(e){return"with"in e?this.chatWith(e.with):this.chatIn(e.group)}chatOf(e){let n=this.chats.value.get(e);if(n)return n;let r=e.slice(2),o=e.startsWith("u:")?new tr(r,void 0):new tr(void 0,r);return this.chats.value=new Map(this.chats.value).set(e,o),o}#f(e){return[...this.chats.value.values()].find(n=>n.conversation===e)}#g(e,n,r){let o=this.#f(e);o?.marks(n,r)&&this.remember(o)}remember(e){this.#t.marks(e)}async watch(){let e=this.list.value.flatMap(i=>i.user===void 0||i.blocked.value?[]:i.user),n=this.open.value?.user,r=[...new Set([...n===void 0?[]:[n],...e])].slice(0,Vv),o=r.join(" ");o===this.#n||this.state.value.status!=="live"||(this.#n=o,await this.iris.presence.watch(r).catch(()=>{this.#n=void 0}))}watchAnew(){this.#n=void 0,this.watch()}openChat(e){e!==this.open.value&&(fe(()=>{this.panel.value="none",this.tool.value="none",this.unreadLine.value=e&&e.unread>0?e.read.value+1:0,e&&e.lastSeq.value===0&&(e.openedAt||=this.#p()+1),this.open.value?.timeline.close(),e?.timeline.open(this.iris,e.with,this.unreadLine.value),this.open.value=e}),e&&this.watch())}#p(){return Math.max(0,...[...this.chats.value.values()].map(({activeAt:e})=>e).filter(Number.isFinite))}async send(e,n){this.#t.clear(e);let r=e.takeReply();try{await this.iris.send({...e.target,text:n,...r&&{reply_to:r}}),this.toEnd(e),this.#t.draft(e,e.draft.value)}catch(o){let i=e.draft.value;this.setDraft(e,i===""?n:`${n}
${i}`),e.replyTo.value??=r,this.#h(o)}}toEnd(e){e===this.open.value&&(this.unreadLine.value=0),e.timeline.go({to:"end"})}async resend(e){await this.iris.resend(e).catch(n=>this.#h(n))}async discard(e){await this.iris.discard(e).catch(n=>this.#h(n))}readUpTo(e,n){e.readUpTo(n)&&(this.remember(e),e.unread===0&&Yn(this.user,e),e.conversation!==void 0&&this.iris.read(e.target,n).catch(()=>{}))}setDraft(e,n){this.#t.draft(e,n)}async prefer(e){this.preferences.value={...this.preferences.value,...e},await this.run(()=>this.profile.prefer(this.user,this.preferences.value))}async turnOnEncryption(){let e={...this.preferences.value,encrypts:!0};await this.run(()=>this.profile.chooseEncryption(this.user,e))&&(history.replaceState(null,""),location.reload())}async run(e,n=""){try{return await e(),n&&N(n),!0}catch(r){return this.#h(r),!1}}async signOut(e=!1){if(!e&&(this.unsent>0||this.keys.isLastDevice)){this.dialog.value="signOut";return}if(this.isSigningOut.value=!0,await this.keys.leave(),this.session.isAccount&&!await this.run(()=>F("sign-out",{user:this.user}))){this.isSigningOut.value=!1;return}this.#t.close(),await this.iris.close(0),await this.run(()=>this.profile.signOut(this.session))&&this.#m()}async startAgain(){await this.run(async()=>{this.session.isAccount||await this.profile.keep(this.session);let e=[...this.chats.value.values()].filter(({draft:n})=>n.value!=="");await Promise.all(e.map(({key:n,draft:r})=>this.profile.keepDraft(this.user,n,r.value)))}),location.reload()}get unsent(){return[...this.chats.value.values()].reduce((e,n)=>e+n.waiting.value.length,0)}#m(){this.#t.close(),Do(),history.replaceState(null,""),location.reload()}closeTop(){va(this,ya(this).slice(0,-1))}#h(e){e instanceof E&&(e.code==="closed"||this.state.value.status==="stopped")||(e instanceof E&&e.code==="database_failed"?this.hasNoStorage.value=!0:N(oe(e)))}};function Yv({encrypts:t},e){return t===!1?{encryption:!1}:e?.isFirstSignIn?{encryption:{recoveryKey:e.key}}:t?{encryption:{}}:{}}var rf=6e4,of=w(0);function cr(){return of.value,Date.now()}function sf(){let t=()=>{of.value+=1},e=()=>{t(),setTimeout(e,rf-Date.now()%rf)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var af="#code=";function cf({user:t,code:e}){return`${Ht()}/${af}${encodeURIComponent(t)}:${e}`}function Ma(){return location.hash.startsWith(af)}function lf(){if(Ma()){let[t,e]=(new URLSearchParams(location.hash.slice(1)).get("code")??"").split(":");history.replaceState(t&&e?{scanned:{user:t,code:e}}:null,"",location.pathname+location.search)}return history.state?.scanned}function Ta(){history.replaceState(null,"")}async function os(t,{user:e,code:n}){let r=await t.session(e),i=r?.isAccount&&await Zv(r)?r.device:(await F("sign-in/code",{user:e,device:ut(),code:n})).device;return Ie(e),t.signInToAccount(e,i)}async function uf(t,{user:e,code:n}){try{return await os(t,{user:e,code:n})}catch(r){if(!df(r,["invalid_code"])||e===e.toLowerCase())throw r;return os(t,{user:e.toLowerCase(),code:n})}}async function Zv({user:t,device:e}){try{return(await F("token",{user:t,device:e})).device===e}catch(n){if(df(n,["no_session","device_revoked"]))return!1;throw n}}function df(t,e){return t instanceof K&&e.includes(t.code)}var Qv=[["Edg","Edge"],["Firefox","Firefox"],["FxiOS","Firefox"],["Chrome","Chrome"],["CriOS","Chrome"],["Safari","Safari"]],eb=[["iPhone","iPhone"],["iPad","iPad"],["Android","Android"],["CrOS","ChromeOS"],["Windows","Windows"],["Mac OS","Mac"],["Linux","Linux"]];async function ff(t){let e=i=>i.find(([a=""])=>navigator.userAgent.includes(a))?.[1],[n,r]=[e(Qv)??c("device-browser"),e(eb)],o=(await t.devices.list()).find(({current:i})=>i);o&&!o.label&&await t.devices.rename(o.device,r===void 0?n:c("device-on",{browser:n,system:r}))}var It=w(new Map);function Ia({id:t,key:e}){return`${t} ${e}`}function an(t){return It.value.get(Ia(t))?.done}function ss(t){return["file_damaged","file_gone"].includes(rt(t))}function cn(t){It.value.get(Ia(t))?.controller.abort()}function Rt(t,e,n){let r=Ia(n),o=It.peek().get(r);if(o)return o.result;let i=new AbortController,a=u=>{It.value=new Map(It.peek()).set(r,{done:u,controller:i,result:l})},l=t.iris.files.download(e.with,{file:n},{signal:i.signal,onProgress:a}).catch(u=>{if(rt(u)!=="cancelled")throw u}).finally(()=>{It.value=new Map([...It.peek()].filter(([u])=>u!==r))});return a(0),l}var ln=100*2**20,is=w([]);function mf(t){let e=n=>{let r=is.value,o=r.some(({id:i})=>i===n.id)?r.map(i=>i.id===n.id?n:i):[...r,n];is.value=o.filter(({state:i})=>i!=="done"&&i!=="cancelled")};t.iris.onNotice("transfer",e),t.iris.files.uploads().then(n=>n.forEach(e),()=>{})}async function lr({iris:t},e,n){let{id:r}=await t.files.upload(e,{signal:n});n.addEventListener("abort",()=>{t.files.cancel(r).catch(o=>N(oe(o)))})}async function pf(t,e,n,r,o){let{file:i,text:a}=e,l=i&&await Rt(t,n,i);if(!l)return;let{name:u,width:d=0,height:f=0,duration_ms:m=0}=i,h=t.iris.files.thumbnail(i);await lr(t,{...r.target,blob:l,name:u,text:a,width:d,height:f,duration_ms:m,...h&&{thumbnail:h}},o)}async function as(t,e,{file:n}){let r=n&&await Rt(t,e,n).catch(i=>N(oe(i)));if(!r)return;let o=document.createElement("a");o.href=URL.createObjectURL(r),o.download=n.name,o.click(),setTimeout(()=>URL.revokeObjectURL(o.href),6e4)}function Re(t){let[e,n]=t>=1048576?["MiB",1048576]:t>=1024?["KiB",1024]:["B",1];return`${(t/n).toLocaleString(me(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var tb=5*6e4;function hf(){let t=Date.now();ae(()=>{Math.abs(cr()-t)<tb||!at.value||(t=Date.now(),od())})}var gf="#sign-on&",yf="iris-reauthenticated";async function vf({issuer:t},e){location.assign((await F("provider/sign-in",{issuer:t,link:e})).url)}async function bf(t,{issuer:e}){location.assign((await mt(t,"provider/connect",{issuer:e})).url)}async function wf(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new K("no_window",c("provider-allow-window"));try{e.location.replace((await F("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function _f(t,e){let n=new BroadcastChannel(yf);return n.onmessage=({data:r})=>{r===t&&e()},()=>n.close()}function kf(){if(!location.hash.startsWith(gf))return;let t=Object.fromEntries(new URLSearchParams(location.hash.slice(gf.length)));return history.replaceState(null,"",location.pathname+location.search),t}async function Sf(t,e){let r=(await Promise.all((await t.users()).map(l=>t.session(l)))).filter(l=>l?.isAccount===!0),o=Object.fromEntries(r.map(({user:l,device:u})=>[l,u])),i=await F("provider/finish",{state:"",...e,device:ut(),devices:o});if(i.done==="reauthenticated")return new BroadcastChannel(yf).postMessage(i.user),{done:i.done};Ie(i.user);let a=r.find(({user:l})=>l===i.user);if(i.done==="signed_in")return a&&a.device!==i.device&&await t.signOut(a),{done:i.done,session:await t.signInToAccount(i.user,i.device)};if(!a)throw new K("no_session",c("account-session-has-ended"));return{done:i.done,session:a}}var dn=w("unknown"),ur=w(void 0),Ra=Promise.resolve();function Pf(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("open"),t.get("as")];e===null||n===null||(history.replaceState(null,"",location.pathname+location.search),Ie(n),ur.value=e)}function xf(t){ae(()=>{if(ur.value===void 0||!t.isListed.value)return;let n=[...t.chats.value.values()].find(({conversation:r})=>r===ur.value);n&&(ur.value=void 0,queueMicrotask(()=>t.openChat(n)))});let e=!1;t.state.subscribe(({status:n})=>{let r=n==="live"&&!e&&["unknown","noAnswer","on"].includes(dn.peek());e=n==="live",r&&(t.preferences.peek().notifications||t.preferences.peek().wasAsked)&&un(t)}),"serviceWorker"in navigator&&(pd(t.iris),Vn().catch(()=>{}),navigator.serviceWorker.addEventListener("message",({data:n,ports:r})=>{n.kind==="who"?r[0]?.postMessage(t.user):n.user===t.user?ur.value=n.conversation:nb(n)}))}async function Na(t,e){let n=e&&await fd()==="granted";await t.prefer({notifications:n,wasAsked:!0}),await un(t)}async function Ef(t,e){await t.prefer({hideNames:e==="nothing",hideText:e!=="text"}),await un(t)}function Af(t){dn.peek()==="on"&&un(t)}async function Cf(t){await un(t);let{devices:e}=await F("notifications/test",{user:t.user});return e.some(({device:n,result:r})=>n===t.session.device&&r==="gone")&&await un(t),e}function un(t){let e=async()=>{let{notifications:n,hideNames:r=!1}=t.preferences.peek();return t.session.isAccount?!n||Ke()!=="granted"?F("notifications/unsubscribe",{user:t.user}).then(()=>"off"):(t.preferences.peek().language!==ve()&&await t.prefer({language:ve()}),await Yu(await Vn(),t.user,r)?"on":"notOnServer"):"noAccount"};return Ra=Ra.then(async()=>{dn.value=await e().catch(n=>n instanceof K?"noAnswer":"notInBrowser")}),Ra}function nb(t){history.replaceState(null,"",Vu(t)),location.reload()}async function Of(t,e,n){let r,o=await ts(e,n,!0,async i=>{let a={};return r=await Qn(t,e,"password",i,a),a});return sr(r.user,o),r}async function Da(t,e){let{handle:n,passkey:r,proof:o}=await ar(),i=await Zd(n,r).catch(l=>{if(e==="")throw l;return e}),a=await Qn(t,i,"passkey",{passkey:r},o);return sr(a.user,o),a}async function Mf(t,e,n,r){let{signInSecret:o,wrappingKey:i}=await es(e,r),a=await Qn(t,e,"link",{link:n,sign_in_secret:o});return sr(a.user,{credential:"",wrappingKey:i,signInSecret:o}),a}async function Tf(t,e,n,r){let o=await Zo(e,n,{link:r}),i=await Qn(t,e,"link",{link:r,passkey:o.passkey}),a=await Qo(o);return a&&sr(i.user,a),i}var If=new Intl.DateTimeFormat(me(),{hour:"numeric",minute:"2-digit"}),Rf=new Intl.DateTimeFormat(me(),{weekday:"long"}),rb=new Intl.DateTimeFormat(me(),{day:"numeric",month:"short"}),Nf=new Intl.DateTimeFormat(me(),{day:"numeric",month:"short",year:"numeric"}),ob=new Intl.DateTimeFormat(me(),{weekday:"long",day:"numeric",month:"long"}),sb=new Intl.DateTimeFormat(me(),{dateStyle:"full",timeStyle:"short"}),ib=24*36e5;function Nt(t){return new Date(t).setHours(0,0,0,0)}function La(t){return Math.round((Nt(cr())-Nt(t))/ib)}function fn(t){return If.format(t)}function Ge(t){let e=La(t);return e<=0?If.format(t):e===1?c("format-yesterday"):e<7?Rf.format(t):e<300?rb.format(t):Nf.format(t)}function Df(t){let e=La(t);return e<=0?c("format-today"):e===1?c("format-yesterday"):e<7?Rf.format(t):e<300?ob.format(t):Nf.format(t)}function ke(t){return sb.format(t)}function Lf(t){let e=Math.floor((cr()-t)/6e4);return e<1?c("format-last-seen-just-now"):e<60?c("format-last-seen-min-ago",{minutes:e}):c("format-last-seen",{when:La(t)===0?c("format-at",{time:fn(t)}):Ge(t)})}function jf(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(o=>o!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(o=>[...o??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function Dt(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var ab=Symbol.for("pv"),cb=0;function s(t,e,n,r,o,i){e||(e={});var a,l,u=e;if("ref"in u&&typeof t!="function")for(l in u={},e)l=="ref"?a=e[l]:u[l]=e[l];var d={type:t,props:u,key:n,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:ab,__v:--cb,__i:-1,__u:0};return(o||i)&&(d.__source=o,d.__self=i),H.vnode&&H.vnode(d),d}var lb={attach:s("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:s("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),microphone:s("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:s("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:s("path",{d:"M9 6v12m6-12v12"}),search:s("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:s("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:s("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:s("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:s("path",{d:"M18 6 6 18M6 6l12 12"}),down:s("path",{d:"m6 9 6 6 6-6"}),info:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:s("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:s("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:s("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:s("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),mute:s("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:s("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:s("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:s("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:s("path",{d:"M12 5v14M5 12h14"}),check:s("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:s("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:s("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:s("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:s("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:s("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:s("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:s("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:s("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:s("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:s("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:s("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:s("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:s("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:s("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:s("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:s("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:s("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:s("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:s("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function S({name:t,size:e=20}){return s("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:lb[t]})}function ge({size:t=28}){return s("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[s("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),s("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),s("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),s("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function pt({state:t}){return s("span",{class:`ticks ticks-${t}`,role:"img","aria-label":c(`ticks-${t}`),children:s("svg",{width:"17",height:"12",viewBox:"0 0 17 12","aria-hidden":"true",focusable:"false",children:[t==="waiting"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.500V6l1.700 1"}),t==="queued"&&s("path",{d:"M5.500 1.500h6L5.500 10.500h6Z"}),t==="sent"&&s("path",{d:"m3.500 6.500 3 3 6-7"}),t==="failed"&&s("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.700v3M8.500 8.500v.01"}),(t==="delivered"||t==="read")&&s("path",{d:"m1 6.500 3 3 6-7M7.300 9.300l.2.2 6-7"})]})})}var ub=5e3;function mn(){let t=Bo.value;return C(()=>{if(!t)return;let e=setTimeout(()=>Bo.value=void 0,ub);return()=>clearTimeout(e)},[t]),s(A,{children:[s("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":c("voice-news"),children:rn.value.map(({number:e,text:n})=>s("p",{children:n},e))}),s("div",{role:"status",children:t&&s("div",{class:"toast",children:t.text},t.number)})]})}function ee(t){let{name:e,size:n="m",group:r=!1,online:o=!1}=t;return s("span",{class:`avatar avatar-${n} colour-${Dt(e)}${r?" avatar-group":""}`,"aria-hidden":"true",children:[jf(e),o&&s("span",{class:"avatar-online"})]})}function q({icon:t,label:e,onClick:n,class:r="",pressed:o,disabled:i=!1}){return s("button",{type:"button",class:`icon-button ${r}`,title:e,"aria-label":e,"aria-pressed":o,disabled:i,onClick:n,children:s(S,{name:t})})}function Je(t){let e=W(null);return C(()=>e.current?.showModal(),[]),s("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[s("div",{class:"dialog-body",children:[s("header",{class:"dialog-head",children:[s("h2",{children:t.title}),s(q,{icon:"close",label:c("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),s(mn,{})]})}function Lt(t){let e=W(null);return C(()=>e.current?.focus(),[]),s("aside",{ref:e,class:"panel",tabIndex:-1,"aria-label":t.title,onKeyDown:n=>{n.key!=="Escape"||e.current?.querySelector("dialog[open]")||(n.stopPropagation(),t.close())},children:[s("header",{class:"bar",children:[s(q,{icon:"close",label:c("parts-close"),onClick:t.close}),s("h2",{children:t.title})]}),s("div",{class:"panel-body",children:t.children})]})}function te(t){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:t.label}),t.hint&&s("small",{children:t.hint})]}),s("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var ja="";function le(t,e){let n=Object.entries(e).map(([o,i])=>[o,typeof i=="number"?i:ja+o+ja]);return c(t,Object.fromEntries(n)).split(ja).map((o,i)=>i%2===0?o:e[o])}function $(){let[t,e]=y(!1),[n,r]=y("");return{isBusy:t,problem:n,attempt:i=>{t||(e(!0),r(""),i().catch(a=>r(ot(a))).finally(()=>e(!1)))}}}function J({attempts:t,submit:e,class:n="form",children:r}){return s("form",{class:n,"aria-busy":t.isBusy,onSubmit:o=>{o.preventDefault();let i=new FormData(o.currentTarget);t.attempt(()=>e(a=>String(i.get(a)??"")))},children:[r,s(Se,{text:t.problem})]})}function Se({text:t}){return s("p",{class:"hint is-wrong",role:"alert",children:t})}function V(t){let[e]=y(document.activeElement);return C(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&db(e)),[]),s(Je,{...t})}function Ba({attempts:t,close:e}){return s("button",{type:"button",class:"button button-quiet",disabled:t.isBusy,onClick:e,children:c("cancel")})}function Ve({title:t,text:e,verb:n,isHarmless:r,word:o,work:i,close:a}){let l=$();return s(V,{title:t,close:a,children:s(J,{attempts:l,submit:()=>i().then(a),children:[s("p",{children:e}),o!==void 0&&s("label",{children:[s("span",{children:le("forms-type-to-confirm",{word:s("strong",{children:o})})}),s("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:o.replace(/[.+]/g,"\\$&")})]}),s("div",{class:"dialog-buttons",children:[s(Ba,{attempts:l,close:a}),s("button",{type:"submit",class:r?"button":"button button-danger",children:n})]})]})})}function db(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var Fa;function Bf(){return Fa??=F("organisation",{}).finally(()=>{Fa=void 0}),Fa}function pn(){let[t,e]=y({name:null});return C(()=>{Bf().then(e,()=>{})},[]),t}function Ua({organisation:t,link:e}){let{attempt:n,problem:r,isBusy:o}=$();return t.providers?s("div",{class:"screen-form providers","aria-busy":o,children:[t.providers.map(i=>s("button",{type:"button",class:"button",onClick:()=>n(()=>vf(i,e)),children:c("provider-sign-in-with",{provider:i.name})},i.issuer)),s(Se,{text:r})]}):null}function Ff({user:t,account:e}){let{providers:n=[]}=pn(),{attempt:r,problem:o}=$();return e.provider?s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:e.provider.name}),s("small",{children:c("provider-you-sign-in-there")})]}),s(S,{name:"check"})]}):s(A,{children:[n.map(i=>s("button",{type:"button",class:"row-button",onClick:()=>r(()=>bf(t,i)),children:[s(S,{name:"plus"})," ",c("provider-connect",{provider:i.name})]},i.issuer)),n.length>0&&s(Se,{text:o})]})}function Uf({answer:t,profile:e,signedIn:n}){let[r,o]=y();return C(()=>{(async()=>{let a=await Sf(e,t);if(a.done==="reauthenticated"){o({title:c("provider-confirmed"),text:c("provider-close-window")}),window.close();return}await n(a.session),a.done==="connected"&&N(c("provider-is-connected"))})().catch(a=>o({title:c("provider-has-not-worked"),text:ot(a)}))},[t,e,n]),s("main",{class:"screen","aria-label":c("credentials-signing-in"),"aria-live":"assertive","aria-busy":!r,children:[s(ge,{size:64}),r&&s(A,{children:[s("h1",{children:r.title}),s("p",{children:r.text}),s("a",{class:"button",href:"/",children:c("provider-back-to-iris")})]})]})}function Ka(t){let e=pn(),[n,r]=y(!1),o=e.only_provider===!0&&!n;return s(A,{children:[s(Ua,{organisation:e}),o?s("button",{type:"button",class:"link other-way",onClick:()=>r(!0),children:c("provider-sign-in-as-owner")}):s(A,{children:[e.providers&&s("p",{class:"hint or",children:c("provider-or")}),s(fb,{...t})]})]})}function fb({profile:t,signedIn:e,user:n=""}){let r=$(),o=W(null),i=()=>Da(t,o.current?.value.trim()??"").then(e);return s(J,{class:"screen-form",attempts:r,submit:a=>Of(t,a("user").trim(),a("password")).then(e),children:[We()&&s("button",{type:"button",class:"button",onClick:()=>r.attempt(i),children:c("account-sign-in-with-passkey")}),s("label",{children:[c("user-name"),s("input",{ref:o,class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[c("account-password"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"current-password"})]}),s("button",{type:"submit",class:"button",children:c("account-sign-in-with-password")})]})}function Kf({link:t,profile:e,signedIn:n}){let[r,o]=y(),[i,a]=y(bd),l=f=>{let m=f instanceof K?f:new K("database_failed",ot(f));m.code==="invalid_link"&&ca(),o(m)},u=()=>{wd(e,t).then(o,l)};C(u,[t]);let d=(...f)=>(ca(),n(...f));return s("main",{class:"screen","aria-label":c("account-welcome"),"aria-busy":!r,children:[s(ge,{size:64}),r instanceof K?s(pb,{error:r,again:u}):r&&(i?s(mb,{goOn:()=>a(!1)}):s(gb,{link:t,owner:r,profile:e,signedIn:d}))]})}function mb({goOn:t}){return s(A,{children:[s("h1",{children:c("account-end-link-missing")}),s("p",{children:c("account-copy-whole-link-from")}),s("button",{type:"button",class:"button button-quiet",onClick:t,children:c("account-go-on-without-it")})]})}function pb({error:t,again:e}){let n=t.code==="invalid_link";return s(A,{children:[s("h1",{children:n?c("account-link-does-not-work"):c("account-link-cannot-be-checked")}),s("p",{children:n?c("account-link-works-once-not"):t.message}),s("button",{type:"button",class:"button",onClick:n?()=>location.reload():e,children:n?c("account-go-on"):c("try-again")})]})}function hb({owner:t,profile:e,signedIn:n}){let{attempt:r,problem:o}=$(),i=t.ways_back??[];return s(A,{children:[s("p",{children:le("account-if-still-device-on",{warning:s("strong",{children:c("account-link-does-not-bring")}),key:i.includes("written_key")&&c("account-recovery-key-brings-them")})}),i.includes("passkey")&&We()&&s(A,{children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>r(()=>Da(e,t.user).then(n)),children:c("account-i-still-my-passkey")}),s(Se,{text:o})]})]})}function gb({link:t,owner:e,profile:n,signedIn:r}){let{name:o,recovery:i}=e,a=pn();return s(A,{children:[s("h1",{children:i?c("account-welcome-back",{name:o}):c("account-welcome-name",{name:o})}),s("p",{children:i?c("account-choose-how-sign-in"):c("account-choose-how-sign-in-then",{where:a.name===null?"":c("account-to",{organisation:a.name})})}),i&&s(hb,{owner:e,profile:n,signedIn:r}),s(Ua,{organisation:a,link:t}),!e.only_provider&&a.providers&&s("p",{class:"hint or",children:c("provider-or")}),!e.only_provider&&s(yb,{link:t,owner:e,profile:n,signedIn:r})]})}function yb({link:t,owner:{user:e,name:n},profile:r,signedIn:o}){let i=$();return s(J,{class:"screen-form",attempts:i,submit:a=>Mf(r,e,t,a("password")).then(o),children:[We()&&s(A,{children:[s("button",{type:"button",class:"button",onClick:()=>i.attempt(()=>Tf(r,e,n,t).then(o)),children:c("account-use-passkey")}),s("p",{class:"hint",children:c("account-fingerprint-face-or-screen")})]}),s("label",{children:[c("account-your-user-name"),s("input",{class:"field",name:"user",readOnly:!0,autocomplete:"username",value:e})]}),s("label",{children:[c("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"new-password"})]}),s("button",{type:"submit",class:"button",children:c("use-this-password")})]})}var Wf="/console.html",Wa=w(!1);function cs({app:t}){let e=["syncing","live"].includes(t.state.value.status);return C(()=>{!e||!t.session.isAccount||ft(t.user).then(({role:n})=>Wa.value=n!=="standard",()=>{})},[e]),Wa.value?s("a",{class:"archive-link",href:Wf,children:[s(S,{name:"shield",size:18})," ",c("console")]}):null}function $f(){return Wa.value?s("a",{class:"button",href:`${Wf}#invite`,children:[s(S,{name:"people",size:18})," ",c("invite-people")]}):null}function Hf({app:t}){if(Ce.value===void 0)return null;let e=()=>{t.dialog.value="addDevice"};return s("section",{class:"banner offer","aria-label":c("moved-new-address"),children:[s("p",{children:c("moved-iris-moved-address-will",{address:Ce.value,advice:t.session.isAccount?c("moved-take-your-messages-along"):c("moved-open-new-sign-in")})}),t.session.isAccount&&s("button",{type:"button",class:"button",onClick:e,children:c("moved-move-to-new-address")})]})}function qf(){return Ce.value===void 0?s(ls,{children:c("moved-if-passkey-does-not")}):s("p",{class:"moved",children:le("moved-iris-has-moved-to",{address:s("a",{href:Ht(),children:Ce.value})})})}function ls({children:t}){if(ci.value.length===0)return null;let e=ci.value.map((n,r)=>s(A,{children:[r>0&&c("or"),s("a",{href:`https://${n}`,target:"_blank",rel:"noreferrer",children:n})]},n));return s("p",{class:"moved",children:le("moved-iris-new-address-open",{condition:t,addresses:e})})}function Xf({app:t}){let{recovery:e}=t,n=e.account.value,[r,o]=y(),{problem:i,attempt:a}=$();C(()=>a(()=>e.refresh()),[]);let l=async()=>await e.prepareChange()&&t.keys.isOn&&e.wrapped.value.length>0,u=async()=>o({canReplaceKey:await l()&&n?.password===!0}),d=async m=>o({passkey:m,canReplaceKey:await l()}),f={app:t,canReplaceKey:r?.canReplaceKey??!1,close:()=>o(void 0)};return s("section",{"aria-label":c("credentials-signing-in"),children:[s("h3",{children:c("credentials-signing-in")}),n&&s(Ff,{user:t.user,account:n}),n?.passkeys.map((m,h)=>s("div",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("credentials-passkey",{number:h+1})}),s("small",{children:m.slice(0,8)})]}),s(q,{icon:"trash",label:c("credentials-remove-passkey",{number:h+1}),onClick:()=>a(()=>d(m))})]},m)),n&&!n.only_provider&&We()&&s("button",{type:"button",class:"row-button",onClick:()=>a(()=>e.addPasskey().then(()=>N(c("credentials-passkey-is-added")))),children:[s(S,{name:"plus"})," ",c("credentials-add-passkey")]}),n&&!n.only_provider&&s("button",{type:"button",class:"row-button",onClick:()=>a(u),children:[s(S,{name:"key"})," ",n.password?c("credentials-change-password"):c("choose-password")]}),s(Se,{text:i}),r&&(r.passkey===void 0?s($a,{...f}):s(vb,{...f,id:r.passkey}))]})}function $a({app:t,canReplaceKey:e,close:n}){let[r,o]=y(!1),i=async a=>{await t.recovery.setPassword(a),await Gf(t,r,c("credentials-password-is-set")),n()};return s(V,{title:c("credentials-new-password"),close:n,children:s(J,{attempts:$(),submit:a=>i(a("password")),children:[s("p",{class:"form-note",children:c("credentials-other-devices-signed-out")}),s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t.user}),s("label",{children:[c("new-password-at-least"),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!0,autocomplete:"new-password"})]}),e&&s(zf,{app:t,label:c("credentials-somebody-else-may-know"),on:r,set:o}),s("button",{type:"submit",class:"button",children:c("use-this-password")})]})})}function vb({app:t,canReplaceKey:e,id:n,close:r}){let[o,i]=y(!1),a=async()=>{await t.recovery.removePasskey(n),await Gf(t,o,c("credentials-passkey-is-removed")),r()};return s(V,{title:c("credentials-remove-this-passkey"),close:r,children:s(J,{attempts:$(),submit:a,children:[s("p",{children:c("credentials-cannot-sign-in-any")}),e&&s(zf,{app:t,label:c("credentials-somebody-else-may-used"),on:o,set:i}),s("button",{type:"submit",class:"button button-danger",children:c("credentials-remove-passkey-text")})]})})}function zf({app:t,...e}){let n=t.recovery.isWritten.value?c("credentials-recovery-key-written-down"):"";return s(te,{...e,hint:c("credentials-they-could-then-read",{written:n})})}async function Gf(t,e,n){if(!e)return N(n);await t.run(()=>t.recovery.replaceExposedKey())||(t.dialog.value="replaceRecoveryKey"),t.panel.value="devices",N(c("credentials-if-do-not-know",{done:n}))}var bb=c("reauthentication-somebody-else-may-be");function us(){return dt.value?s(wb,{...dt.value},dt.value.credentials?.join()):null}function wb({user:t,account:e,credentials:n,reason:r=bb,skip:o,answer:i}){let a=$(),l=x=>n?.includes(x)??!0,u=e.passkeys.filter(l),d=x=>F("reauthenticate",{user:t,...x}),f=async x=>i(await ts(t,x,!e.password_is_derived,d)),m=async()=>{let{passkey:x,proof:_}=await ar(u);i({..._,wrap:(await d({passkey:x})).wrap})},h=We()&&u.length>0,p=e.password&&l(""),v=n===void 0?e.provider:void 0;return C(()=>v&&_f(t,()=>i("confirmed_by_provider")),[v,t,i]),s(V,{title:c("reauthentication-confirm-that-it-is"),close:()=>i("closed"),children:s(J,{attempts:a,submit:x=>f(x("password")),children:[s("p",{class:"form-note",children:r}),v&&s("button",{type:"button",class:"button",autofocus:!h&&!p,onClick:()=>a.attempt(()=>wf(t)),children:c("provider-confirm-with",{provider:v.name})}),h&&s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>a.attempt(m),children:[s(S,{name:"key",size:18})," ",c("reauthentication-confirm-with-passkey")]}),p&&s(A,{children:[s("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),s("label",{children:[c("reauthentication-password-of",{user:t}),s("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!h,autocomplete:"current-password"})]}),s("button",{type:"submit",class:h?"button button-quiet":"button",children:c("reauthentication-confirm-with-password")})]}),!p&&!h&&!v&&s("p",{children:le("reauthentication-needs-passkey-does-not",{advice:o===void 0&&c("reauthentication-use-another-browser-or")})}),o!==void 0&&s("button",{type:"button",class:"link",onClick:()=>i("skipped"),children:o})]})})}function ds({recovery:t}){return t.isWritten.value?t.wrapped.value.length>0?c("recovery-key-show-recovery-key"):c("replace-recovery-key"):c("make-recovery-key")}function dr(t){let{app:e,close:n}=t,r=$(),[o,i]=y(),[{needsPresentKey:a,isReplacing:l,endsPassword:u,isKeyLost:d,isNew:f}]=y(()=>_b(t)),m=async h=>i(await e.recovery.showKey({typed:a?h:void 0,isReplacing:l,endsPassword:u}));return s(V,{title:c("recovery-key-recovery-key"),close:n,isKept:o!==void 0||r.isBusy,children:o===void 0?s(J,{attempts:r,submit:h=>m(h("current")),children:[s("p",{class:"form-note",children:c("recovery-key-recovery-key-long-code")}),u&&s("p",{children:c("recovery-key-takes-place-password-for")}),l&&e.recovery.isWritten.value&&s("p",{children:c("recovery-key-key-now-stops-working")}),d&&s("p",{children:c("recovery-key-messages-stay-contacts-see")}),a&&s(hn,{label:c("recovery-key-your-present-recovery-key"),name:"current",autofocus:!0}),s("div",{class:"dialog-buttons",children:[a&&s("button",{type:"button",class:"link",onClick:()=>e.dialog.value="resetIdentity",children:c("recovery-key-i-have-lost-it")}),s("button",{type:"submit",class:"button",children:f?c("recovery-key-show-new-key"):c("recovery-key-show-key")})]})]}):s(kb,{text:o,close:n})})}function _b({app:{keys:t,recovery:e},isReplacing:n=!1,endsPassword:r=!1}){let o=e.wrapped.value,i=e.isKeyLost.value,a=t.hasRecoveryKey.value&&o.length===0&&!i,l=r||o.includes("")&&e.state.value?.allows_password===!1,u=n||a||l;return{needsPresentKey:a,isReplacing:u,endsPassword:l,isKeyLost:i,isNew:u||!e.isWritten.value}}function kb({text:t,close:e}){let n=()=>navigator.clipboard.writeText(t).then(()=>N(c("copied")),()=>N(c("recovery-key-browser-refuses-copy-select")));return s("div",{class:"form",children:[s("p",{class:"form-note",role:"alert",children:c("recovery-key-write-down-keep-apart")}),s("p",{class:"digits recovery-key",tabIndex:-1,ref:r=>r?.focus(),children:t}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:()=>{n()},children:[s(S,{name:"copy",size:18})," ",c("recovery-key-copy")]}),s("button",{type:"button",class:"button",onClick:e,children:c("recovery-key-i-have-written-it")})]})]})}var Sb=7*864e5;function hn({label:t,name:e,autofocus:n=!1}){return s("label",{children:[t,s("input",{class:"field",name:e,required:!0,autofocus:n,autocomplete:"off",autocapitalize:"characters",spellcheck:!1})]})}function fs(t){return t.includes("")?t.length>1?c("recovery-your-password-or-passkey"):c("recovery-your-password"):c("recovery-your-passkey")}function Vf({app:t}){let{recovery:e}=t,[n,r]=y(!1),{attempt:o,problem:i}=$(),a=e.state.value;if(n)return s($a,{app:t,canReplaceKey:!1,close:()=>r(!1)});let l=Date.now()-(t.preferences.value.recoveryPostponedAt??0)<Sb;if(!a||!t.keys.isReady.value||e.pending.value!=="none"||l)return null;let u={label:c("make-recovery-key"),run:()=>t.dialog.value="recoveryKey"},d=(p,{label:v,run:x})=>s(Jf,{app:t,text:p,children:[s("button",{type:"button",class:"button",onClick:()=>o(async()=>x()),children:v}),s(Se,{text:i})]});if(e.wrapped.value.includes("")&&!a.allows_password)return d(c("recovery-organisation-wants-recovery-key"),u);if(e.way.value!=="none")return null;let f=c("recovery-if-lose-devices-messages"),m=!t.keys.hasRecoveryKey.value||e.isKeyLost.value;if(m&&e.wrappable.value.length>0){let p=()=>e.setUp().then(()=>e.way.value==="sign_in"&&N(c("recovery-done-signing-in-now")));return d(c("recovery-give-once-signing-in",{danger:f,credential:fs(e.wrappable.value)}),{label:c("recovery-protect-my-messages"),run:p})}let h=e.account.value;if(h?.provider&&(h.only_provider||h.passkeys.length===0))return s(Jf,{app:t,text:c("provider-does-not-bring-back",{danger:f,provider:h.provider.name}),children:[m&&!h.only_provider&&We()&&s("button",{type:"button",class:"button",onClick:()=>o(()=>e.addPasskey()),children:c("credentials-add-passkey")}),s("button",{type:"button",class:"button",onClick:u.run,children:u.label}),s(Se,{text:i})]});if(m&&!h?.password&&a.allows_password&&!a.refuses_password){let p=()=>e.prepareChange().then(()=>r(!0));return d(c("recovery-passkey-cannot-bring-them",{danger:f}),{label:c("choose-password"),run:p})}return d(c("recovery-recovery-key-brings-them",{danger:f}),u)}function Jf({app:t,text:e,children:n}){let r=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({recoveryPostponedAt:Date.now()})};return s("section",{class:"banner offer","aria-label":c("recovery-protection-of-your-messages"),children:[s("p",{children:e}),n,s("button",{type:"button",class:"link",onClick:r,children:c("not-now")})]})}function Yf({app:t}){let{attempt:e,problem:n}=$(),r=t.recovery.state.value?.wrapped??[];return s(A,{children:[r.length>0&&s("button",{type:"button",class:"button",onClick:()=>e(()=>t.recovery.approve()),children:c("recovery-use",{credential:fs(r)})}),s(Se,{text:n}),s(us,{})]})}function Zf({app:t}){let{recovery:e}=t,[n,r]=y(),o=()=>r(void 0),i=e.wrapped.value,a=e.account.value,l=i.includes(""),u={sign_in:c("recovery-sign-in-on-new",{credential:fs(i)}),written_key:c("recovery-recovery-key-brings-messages"),none:c("recovery-messages-would-be-lost")};return s("section",{"aria-label":c("recovery"),children:[s("h3",{children:c("recovery-if-lose-all-devices")}),s("p",{class:"hint",children:u[e.way.value]}),a?.password&&(a.recovery?.allows_password||l)&&s(te,{label:c("recovery-my-password-brings-my"),hint:c("recovery-whoever-learns-or-guesses"),on:l,set:d=>r(d?{protects:""}:"endsPassword")}),e.wrappable.value.filter(d=>d!==""&&!i.includes(d)).map(d=>s("button",{type:"button",class:"row-button",onClick:()=>r({protects:d}),children:[s(S,{name:"plus"})," ",c("recovery-let-passkey-bring-my",{number:(a?.passkeys.indexOf(d)??0)+1})]},d)),s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(S,{name:"key"})," ",ds(t)]}),e.isWritten.value&&i.length>0&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="replaceRecoveryKey",children:[s(S,{name:"retry"})," ",c("replace-recovery-key")]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>t.dialog.value="resetIdentity",children:[s(S,{name:"retry"})," ",c("start-over-with-new")]}),n==="endsPassword"?s(dr,{app:t,close:o,endsPassword:!0}):n&&s(Pb,{app:t,close:o,credential:n.protects})]})}function Pb({app:t,close:e,credential:n}){let[r]=y(t.recovery.way.value==="written_key"),o=fs([n]),i=async a=>{await t.recovery.protect(n,r?a:void 0),N(c("recovery-done")),e()};return s(V,{title:c("recovery-let-bring-your-messages",{credential:o}),close:e,children:s(J,{attempts:$(),submit:a=>i(a("current")),children:[s("p",{class:"form-note",children:c("recovery-signing-in-with-then",{credential:o})}),r&&s(hn,{label:c("recovery-your-recovery-key"),name:"current",autofocus:!0}),s("button",{type:"submit",class:"button",children:c("recovery-turn-this-on")})]})})}function ms({app:t,close:e}){let n=$(),[r]=y(t.keys.isReady.value);return s(V,{title:c("recovery-start-over-with-new"),close:e,children:s(J,{attempts:n,submit:()=>t.recovery.startOver().finally(()=>{t.keys.readDevices()}).then(e),children:[r?s("p",{children:c("recovery-messages-stay-other-devices")}):s("p",{children:le("recovery-if-still-device-with",{warning:s("strong",{children:c("recovery-will-not-be-able")})})}),s("p",{class:"form-note",children:c("recovery-chats-groups-stay-contacts")}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button",autofocus:!0,disabled:n.isBusy,onClick:e,children:c("cancel")}),s("button",{type:"submit",class:"button button-danger",children:c("recovery-start-over")})]})]})})}function ps({app:t,close:e}){let{unsent:n,keys:r}=t,o=t.recovery.way.value,i=r.isLastDevice&&o==="none";return s(Je,{title:c("signout-sign-out"),close:e,children:[s("div",{class:"form",children:[r.isLastDevice&&s("p",{children:le("signout-only-device-messages-signing",{outlook:i?s("strong",{children:c("signout-without-recovery-key-will")}):c(o==="sign_in"?"signout-they-come-back-when":"signout-get-them-back-will")})}),n>0&&s("p",{children:c("signout-one-message-messages-not",{count:n,user:t.user})})]}),s("div",{class:"dialog-buttons",children:[i&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="recoveryKey",children:c("make-recovery-key")}),s("button",{type:"button",class:"button",onClick:e,children:c("signout-stay-signed-in")}),s("button",{type:"button",class:"button button-danger",onClick:()=>{t.signOut(!0)},children:c("signout-delete-and-sign-out")})]})]})}var Ha=c("approval-new-device-can-read");function Qf({app:t,status:e}){let n=()=>t.dialog.value="none";return s("main",{class:"screen approval","aria-label":c("approval-approval-of-this-browser"),children:[s("span",{class:"screen-icon",children:s(S,{name:"lock",size:36})}),e.status==="removed"?s(Ab,{app:t,isReset:e.identity_reset}):s(xb,{app:t,status:e}),t.state.value.status==="connecting"&&s("p",{role:"status",children:c("approval-no-connection-server-trying")}),s(Yf,{app:t}),s(Eb,{app:t,hasRecoveryKey:e.status==="removed"||e.has_recovery_key}),s("button",{type:"button",class:"link",onClick:()=>{t.signOut()},children:c("sign-out-of-this")}),s(cs,{app:t}),t.dialog.value==="resetIdentity"?s(ms,{app:t,close:n}):t.dialog.value==="signOut"?s(ps,{app:t,close:n}):s(mn,{})]})}function xb({app:t,status:e}){let{approvers:n,code:r}=e,[o,i]=y([]);C(()=>{t.iris.devices.list().then(l=>i(l.filter(({online:u})=>u)),()=>{})},[n.join()]);let a=o.filter(({device:l})=>n.includes(l)).map(({device:l,label:u})=>u??l);return n.length===0?s(A,{children:[s("h1",{children:c("approval-your-messages-are-locked")}),s("p",{children:c("approval-only-own-devices-can")}),s(ls,{children:c("approval-to-get-your-messages")})]}):s(A,{children:[s("h1",{children:c("approval-approve-this-browser")}),s("p",{children:c("approval-only-devices-approved-can")}),s("p",{class:"digits approval-code",children:r}),s("p",{class:"hint",children:a.length>0?c("approval-iris-is-open-on",{devices:a.join(", ")}):c("approval-if-device-signed-out")}),s(ls,{children:c("approval-to-type-code")})]})}function Eb({app:t,hasRecoveryKey:e}){let n=$();return s("section",{class:"other-ways","aria-label":c("approval-without-another-device"),children:[s("h2",{children:c("approval-lost-your-other-devices")}),e&&s(J,{class:"screen-form",attempts:n,submit:r=>t.recovery.useWrittenKey(r("key")),children:[s(hn,{label:c("approval-recovery-key-if-written"),name:"key"}),s("button",{type:"submit",class:"button button-quiet",children:c("approval-use-recovery-key")})]}),s("p",{class:"hint",children:c("approval-otherwise-can-go-on",{key:e?"yes":"no"})}),s("button",{type:"button",class:"link",onClick:()=>t.dialog.value="resetIdentity",children:c("start-over-with-new")})]})}function Ab({app:t,isReset:e}){let{attempt:n,problem:r}=$();return s(A,{children:[s("h1",{children:c("approval-browser-not-approved-any")}),s("p",{children:e?c("approval-somebody-chosen-start-over"):c("approval-removed-from-devices-so")}),s("button",{type:"button",class:"button",onClick:()=>n(()=>t.iris.encryption.requestApproval()),children:e?c("approval-me-ask-for-approval"):c("approval-ask-for-approval")}),s(Se,{text:r})]})}function em({app:t}){let{asking:e,postponed:n}=t.keys,r=e.value.find(i=>!n.value.includes(i.device));if(!r||!t.keys.isReady.value||t.panel.value==="devices"||t.dialog.value==="addDevice")return null;let o=()=>t.run(()=>t.iris.encryption.refuse(r.device),c("approval-device-signed-out-if")).then(()=>t.keys.readDevices());return s("div",{class:"notice notice-approval",role:"alert",children:[s("div",{children:[s("strong",{children:c("approval-has-signed-in-as",{device:rr(r)})}),s("p",{children:c("approval-if-type-code-shows")})]}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:c("approval-type-its-code")}),s("button",{type:"button",class:"link",onClick:()=>{o()},children:c("approval-refuse")}),s("button",{type:"button",class:"link",onClick:()=>n.value=[...n.value,r.device],children:c("approval-later")})]})}function hs({app:t,close:e}){let n=$(),r=async o=>{await t.iris.encryption.approve(o),await t.keys.readDevices(),e(),N(Ha)};return s(V,{title:c("approval-approve-device"),close:e,children:s(J,{attempts:n,submit:o=>r(o("code")),children:[s("p",{class:"form-note",children:c("approval-new-device-shows-code")}),s(hn,{label:c("approval-code-on-new-device"),name:"code",autofocus:!0}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",children:c("approve")})})]})})}function tm({scanned:t,profile:e,signedIn:n}){let r=$(),o=async()=>{let i=await os(e,t);Ta(),await n(i)};return s("main",{class:"screen","aria-label":c("code-sign-in-with-code"),children:[s(ge,{size:64}),s("h1",{children:c("code-sign-in-as",{user:t.user})}),s("p",{children:c("code-go-on-only-if",{user:t.user})}),s(J,{class:"screen-form",attempts:r,submit:o,children:s("button",{type:"submit",class:"button",children:c("code-sign-in-on-this")})}),s("a",{class:"link",href:"/",onClick:Ta,children:c("cancel")})]})}function qa({children:t,...e}){let[n,r]=y(!1);return s(A,{children:[n?s(Cb,{...e}):t,s("button",{type:"button",class:"link other-way",onClick:()=>r(!n),children:n?c("code-use-passkey-or-password"):c("code-use-code-from-another")})]})}function Cb({profile:t,signedIn:e,user:n=""}){let r=$();return s(J,{class:"screen-form",attempts:r,submit:i=>uf(t,{user:i("user").trim(),code:i("code")}).then(e),children:[s("p",{children:c("code-on-device-on-which")}),s("label",{children:[c("user-name"),s("input",{class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),s("label",{children:[c("code-code-from-other-device"),s("input",{class:"field",name:"code",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),s("button",{type:"submit",class:"button",children:c("code-sign-in-with-code-text")})]})}var Ob=8,Mb=1e3,Tb=100,Ib=4,Rb=/(?<![\p{L}\p{N}._@+-])@([\p{L}\p{M}\p{N}._@+-]{0,64})$/u;function nm(t,e){let n=t.slice(0,e),r=Rb.exec(n),o=n.split("`").length%2===0;return r&&!o?{start:r.index,typed:r[1]??""}:void 0}function rm(t,e){let n=pe(e),r=o=>[o,...O(o).split(/[\s-]+/)].some(i=>pe(i).startsWith(n));return t.filter(r).slice(0,Ob)}function om(t){let e=pe(t).replace(/^@/,""),n=o=>` ${pe(o).replace(/[\s-]+/g," ")} `;return[...qe.peek()].filter(([o,i])=>n(i).includes(n(e))&&!pe(`@${o}`).includes(pe(t))).slice(0,Ib).map(([o])=>o)}async function gs(t,e){let n=[],r;do{let{items:o,next:i}=await t.groups.roster(e,Tb,r);n.push(...o.filter(({role:a})=>a!=="invited").map(({user:a})=>a)),r=i??void 0}while(r!==void 0&&n.length<Mb);return n}function ys({user:t}){return Xi(t)?s(A,{children:[" ",s("small",{class:"bot-mark",title:c("bot-mark-meaning"),children:c("bot-mark")})]}):null}function sm({app:t,chat:e}){let n=Nb(t,e),o=(e.user===void 0?n:[e.user]).map(i=>({user:i,name:O(i)})).filter(({user:i})=>i!==t.user&&Xi(i)).map(({name:i})=>i);return o.length===0?null:s("p",{class:"bot-note",role:"note",children:[s(S,{name:"bot",size:16})," ",c("bot-reads-this-chat",{names:new Intl.ListFormat(me()).format(o),count:o.length})]})}function Nb(t,e){let[n,r]=y(),o=t.state.value.status==="live",i=e.standing.value==="gone";return C(()=>{if(!o||i||e.group===void 0)return;let a=!0;return gs(t.iris,e.group).then(l=>a&&r({chat:e,users:l}),()=>{}),()=>{a=!1}},[e,o,i,e.lastChange.value]),n?.chat===e&&!i?n.users:[]}function vs({app:t}){return t.isServerBusy.value?s("p",{class:"banner",role:"status",children:c("busy-server-busy-messages-will")}):null}var im=8;function Xa(t,e){return t.keys.isOn&&e.isWritable&&(e.isEncrypted||!e.encryption.value?.allows_plain)}function ht(t,e,n){let r=e.isEncrypted||n.encrypted===!0||n.sending!==void 0;return n.type==="message"&&r&&Xa(t,e)}function gn(t,e,n){return ht(t,e,n)&&n.from===t.user&&!e.isPlain(n)}function am(t,e,n){return ht(t,e,n)&&(n.from===t.user||e.isAdmin)}async function bs(t,e,n,r){let o=za(n,t.user),i=o.includes(r)?o.filter(a=>a!==r):[...o,r];if(i.length>im)return N(c("reaction-too-many",{count:im}));await t.run(()=>t.iris.react(e.with,n,i))&&xe(i.includes(r)?c("reaction-added",{emoji:r}):c("reaction-removed",{emoji:r}))}function za({reactions:t},e){return t.filter(({users:n})=>n.includes(e)).map(({emoji:n})=>n)}async function cm(t,e){let n=e.edit.value;n&&(e.edit.value=void 0,n.text!==n.item.text&&(await t.run(()=>t.iris.edit(e.with,n.item,n.text))||(e.edit.value??=n)))}async function lm(t,e,n,r,o){for(let i of r)await(n.file?pf(t,n,e,i,o):t.iris.send({...i.target,text:n.text})),o.throwIfAborted()}function yn(t){navigator.clipboard.writeText(t).then(()=>N(c("copied")),()=>N(c("message-not-copied")))}var Db=[320,200,100];function um({type:t}){return/^image\/(jpeg|png|webp|gif|avif|heic|heif|bmp)$/.test(t)}function fr(t){return new Promise(e=>{let n=new Image,r=URL.createObjectURL(t),o=()=>{URL.revokeObjectURL(r);let i=n.naturalWidth*n.naturalHeight;e(i>0&&i<=5e7?{width:n.naturalWidth,height:n.naturalHeight}:void 0)};n.onload=o,n.onerror=o,n.src=r})}function dm(){let t=new OffscreenCanvas(16,16).getContext("2d");if(!t)return!1;let e=new ImageData(16,16);return e.data.set(e.data.map((n,r)=>r%4===3?255:r*37%256)),t.putImageData(e,0,0),t.getImageData(0,0,16,16).data.every((n,r)=>Math.abs(n-(e.data[r]??0))<=2)}async function fm(t,e){let n=await createImageBitmap(t);try{let r=await Lb(n),o=r?{thumbnail:r}:{};if(await Ga(t))return{blob:t,name:e,width:n.width,height:n.height,...o};let i=t.type==="image/png"||t.type==="image/webp",a=mm(n,4096),l=await pm(n,a,i?"image/png":"image/jpeg",.85),u=`${e.replace(/\.[^.]*$/,"")}.${i?"png":"jpg"}`;return{blob:l,name:u,...a,...o}}finally{n.close()}}async function Ga(t){return await t.slice(0,4).text()==="GIF8"}async function Lb(t){for(let e of Db){let n=await pm(t,mm(t,e),"image/jpeg",.6);if(n.size<=16384)return n}}function mm({width:t,height:e},n){let r=Math.min(1,n/Math.max(t,e));return{width:Math.max(1,Math.round(t*r)),height:Math.max(1,Math.round(e*r))}}function pm(t,{width:e,height:n},r,o){let i=new OffscreenCanvas(e,n),a=i.getContext("2d");if(!a)throw new Error("the browser gives no canvas");return r==="image/jpeg"&&(a.fillStyle="white",a.fillRect(0,0,e,n)),a.imageSmoothingQuality="high",a.drawImage(t,0,0,e,n),i.convertToBlob({type:r,quality:o})}var ws=32,hm=/^(image|video)\/(?!svg|bmp|mp2t|.*icon)/,Ee=w(void 0),_s=[],Ja=0;async function jt(t,e,n){let r=Ja,o=[];for(let a of n.slice(0,ws))o.push(await jb(t,a));if(Ja!==r)return;let i=Ee.value?.chat===e?Ee.value.files:[];i.length+n.length>ws&&N(c("files-too-many",{count:ws})),o.length>0&&(Ee.value={chat:e,files:[...i,...o].slice(0,ws)})}async function jb(t,e){let n=um(e)&&await fr(e)!==void 0,r={file:e,isPicture:n,isDrawn:n&&dm(),cancellation:new AbortController};try{if(r.isDrawn&&!await Ga(e))return r;let o=await t.iris.files.withoutMetadata(e);return o===e?{...r,keepsLocation:hm.test(e.type)}:{...r,cleaned:o}}catch(o){return{...r,keepsLocation:rt(o)!=="file_unreadable"||hm.test(e.type)}}}function gm(t){t.cancellation.abort(),vm(t)}function Va(t){if(Ee.value?.chat===t){Ee.value=void 0,Ja+=1;for(let{cancellation:e}of[..._s].reverse())e.abort()}}async function ym(t,e,n,r,o){let i=e.replyTo.value,a={text:r,...i&&{reply_to:i}},l=Ee.value?.files.filter(({file:u})=>u.size<=ln)??[];_s=l;try{for(let u of l)await Bb(t,e,u,n,a)&&(vm(u),a={text:""},e.takeReply(),t.toEnd(e),o())}finally{_s===l&&(_s=[])}}async function Bb(t,e,n,r,o){let i=n.cancellation.signal;if(i.aborted)return!1;try{let a=r?{blob:n.file}:await Fb(n);await lr(t,{...e.target,...a,...o},i)}catch(a){if(!i.aborted)throw a}return!i.aborted}async function Fb({file:t,isDrawn:e,cleaned:n=t}){return e?fm(n,t.name).catch(()=>{throw new K("file_undecodable",c("files-picture-undecodable",{name:t.name}))}):{blob:n}}function vm(t){let e=Ee.value?.files.filter(n=>n!==t)??[];Ee.value=Ee.value&&e.length>0?{chat:Ee.value.chat,files:e}:void 0}function vn(t){let e=Kt(()=>t&&URL.createObjectURL(t),[t]);return C(()=>e===void 0?void 0:()=>URL.revokeObjectURL(e),[e]),e}function bm({app:t,chat:e}){let n=W(null),r=({currentTarget:o})=>{Qt()&&o.form?.querySelector("textarea")?.focus(),jt(t,e,[...o.files??[]]),o.value=""};return s(A,{children:[s(q,{icon:"attach",label:c("files-attach"),onClick:()=>n.current?.click()}),s("input",{ref:n,type:"file",multiple:!0,hidden:!0,onChange:r})]})}function wm({app:t,chat:e}){let n=is.value.filter(r=>"to"in r?r.to===e.user:r.group===e.group);return s(A,{children:[n.length>0&&s("ul",{class:"uploads","aria-label":c("files-uploads"),children:n.map(r=>s(Ub,{app:t,upload:r},r.id))}),Ee.value?.chat===e&&s(Kb,{app:t,chat:e,files:Ee.value.files})]})}function Ub({app:t,upload:e}){let{id:n,name:r,done:o,size:i,state:a,error:l}=e,u=a==="waiting"?c("files-upload-waits"):c("files-progress",{done:Re(o),size:Re(i)});return s("li",{class:"upload",children:[s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:r}),a==="failed"?s("small",{role:"alert",class:"is-wrong",children:he(l?.code??"")}):s("small",{children:u}),a!=="failed"&&s("progress",{value:o,max:Math.max(i,1),"aria-label":r})]}),a==="failed"&&s(q,{icon:"retry",label:c("try-again"),onClick:()=>{t.run(()=>t.iris.files.resume(n))}}),s(q,{icon:"close",label:c("files-cancel-upload",{name:r}),onClick:()=>{t.run(()=>t.iris.files.cancel(n))}})]})}function Kb({app:t,chat:e,files:n}){let[r,o]=y(!1),[i,a]=y(""),l=$(),u=n.some(({isDrawn:h,cleaned:p})=>h||p!==void 0),d=n.filter(({file:h,keepsLocation:p})=>p&&h.size<=ln).map(({file:h})=>Y(h.name)),f=()=>Va(e);ue(()=>()=>Va(e),[e]);let m=()=>ym(t,e,r,i.trim(),()=>a(""));return s(V,{title:c("files-send-to",{name:e.name.value}),close:f,isKept:!0,children:s(J,{attempts:l,submit:m,children:[s("ul",{class:`offered${n.length===1?" is-single":""}`,children:n.map(h=>s(Wb,{offered:h},h))}),n.length>1&&d.length>0&&s("p",{class:"hint is-wrong offered-warning",children:c("files-with-location",{names:d.join(", ")})}),s("input",{class:"field",dir:"auto",autofocus:!0,autocomplete:"off",maxLength:4e3,placeholder:c("files-caption"),"aria-label":c("files-caption"),value:i,onInput:h=>a(h.currentTarget.value),onPaste:h=>{jt(t,e,[...h.clipboardData?.files??[]])}}),n.some(({isPicture:h,isDrawn:p})=>h&&!p)&&s("p",{class:"hint",children:c("files-no-canvas")}),u&&s(te,{label:c("files-as-file"),hint:c("files-as-file-hint"),on:r,set:o,disabled:l.isBusy}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:f,children:c("cancel")}),s("button",{type:"submit",class:"button",disabled:n.every(({file:h})=>h.size>ln),children:[l.isBusy&&s("span",{class:"spinner","aria-hidden":"true"})," ",c("files-send")]})]})]})})}function Wb({offered:t}){let{file:e,isPicture:n,keepsLocation:r}=t,o=e.size>ln,i=vn(n?e:void 0),a=Y(e.name);return s("li",{children:[i===void 0?s("span",{class:"file-icon",children:s(S,{name:"file"})}):s("img",{src:i,alt:""}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:a}),s("small",{children:Re(e.size)}),(o||r)&&s("small",{role:"alert",class:"is-wrong",children:o?he("file_too_large"):c("files-keeps-location")})]}),s(q,{icon:"close",label:c("files-leave-out",{name:a}),onClick:()=>gm(t)})]})}var ks="mention-list";function _m(t,e,n,r,o){let[i,a]=y(),[l,u]=y(),[d,f]=y(),m=nm(n,r),h=m!==void 0;if(C(()=>{if(!h)return f(void 0);e.group!==void 0&&gs(t.iris,e.group).then(a,()=>{})},[t,e,h]),!m||m.start===d)return{list:null,attributes:{},takeKey:()=>!1};let p=e.timeline.items.flatMap(({type:I,from:j})=>I==="message"?j:[]).reverse(),v=e.user===void 0?[...p.filter(I=>i?.includes(I)??!0),...i??[]]:[e.user],x=rm([...new Set(v)].filter(I=>I!==t.user),m.typed),_=Math.max(0,x.indexOf(l??"")),M=x[_];if(M===void 0)return{list:null,attributes:{},takeKey:()=>!1};let T=I=>o(m.start,`@${I} `),L=({key:I,shiftKey:j})=>{if(I==="ArrowDown"||I==="ArrowUp")u(x.at((_+(I==="ArrowDown"?1:-1))%x.length));else if((I==="Enter"||I==="Tab")&&!j)T(M);else if(I==="Escape")f(m.start);else return!1;return!0};return{list:s("div",{class:"completions",id:ks,role:"listbox","aria-label":c("composer-mention"),children:x.map(I=>s("button",{type:"button",id:`${ks}-${I}`,role:"option",tabIndex:-1,"aria-selected":I===M,onMouseDown:j=>j.preventDefault(),onClick:()=>T(I),children:[s(ee,{name:O(I),size:"s"}),s("span",{children:O(I)}),s("small",{children:["@",I]})]},I))}),takeKey:L,attributes:{"aria-autocomplete":"list","aria-controls":ks,"aria-activedescendant":`${ks}-${M}`}}}var $b=160,Hb=.1,km=["👍","❤️","😂","😮","😢","🙏"],Ss;async function Sm(){if(Ss)return Ss;let t=await fetch(new URL(`emoji-${ve()}.json`,import.meta.url)),{groups:e}=await t.json(),n=Xb(e.flatMap(({emoji:r})=>r));return Ss=e.map(({name:r,emoji:o})=>({name:r,emoji:o.filter(i=>!n.has(i[3])).map(qb)})),Ss}function Pm(t,e){let n=pe(e).split(/\s+/),r=t.flatMap(({emoji:i})=>i).filter(({character:i,words:a})=>i===e||n.every(l=>a.includes(l))),o=({name:i,words:a})=>` ${pe(i)} `.includes(` ${n.join(" ")} `)?0:n.every(l=>` ${a}`.includes(` ${l}`))?1:2;return[0,1,2].flatMap(i=>r.filter(a=>o(a)===i)).slice(0,$b)}function Ya({character:t,tones:e},n){return e[n-1]??t}function qb([t,e,n,r,...o]){return{character:t,name:e,tones:o,words:pe(`${e} ${n}`)}}function Xb(t){let e=document.createElement("canvas").getContext("2d");if(!e)return new Set;e.font=`24px ${getComputedStyle(document.body).getPropertyValue("--font-emoji")}`;let n=e.measureText("😀").width,o=[...new Map(t.toReversed().map(([i,,,a])=>[a,i]))].filter(([,i])=>Math.abs(e.measureText(i).width-n)>n*Hb);return new Set(o.map(([i])=>i))}var xm=8,zb={ArrowLeft:-1,ArrowRight:1,ArrowUp:-xm,ArrowDown:xm},Gb=["✋","✋🏻","✋🏼","✋🏽","✋🏾","✋🏿"];function Ps({app:t,pick:e}){let[n,r]=y(),[o,i]=y(""),[a,l]=y(0),u=W(null),d=W(null),f=W(!1);C(()=>{Sm().then(r,()=>r("failed"))},[]),ue(()=>{Qt()&&d.current?.focus()},[]);let m=Array.isArray(n)?n:[],h=o.trim(),p=h===""?m[a]?.emoji??[]:Pm(m,h),v=t.preferences.value.skinTone??0,x=()=>[...u.current?.querySelectorAll(".emoji")??[]],_=I=>{I.key!=="Enter"&&I.key!=="ArrowDown"||(I.preventDefault(),f.current=n===void 0,x()[0]?.focus())};ue(()=>{n===void 0||!f.current||(f.current=!1,document.activeElement===d.current&&x()[0]?.focus())});let M=I=>{f.current=!1,i(I)},T=(I,j)=>{let P=zb[I.key];P!==void 0&&(I.preventDefault(),(j+P<0?d.current:x()[Math.min(j+P,p.length-1)])?.focus())},L=I=>{i(""),l(I)},U=h===""?m[a]?.name:c("emoji-found",{count:p.length});return Array.isArray(n)||(U=n==="failed"?c("emoji-failed"):c("emoji-loading")),s("div",{class:"emoji-picker",children:[s("div",{class:"emoji-head",children:[s("input",{ref:d,type:"search",placeholder:c("emoji-search"),"aria-label":c("emoji-search"),value:o,onInput:I=>M(I.currentTarget.value),onKeyDown:_}),s("select",{"aria-label":c("emoji-tone"),title:c("emoji-tone"),value:v,onChange:I=>{t.prefer({skinTone:Number(I.currentTarget.value)})},children:Gb.map((I,j)=>s("option",{value:j,children:I},I))})]}),s("p",{class:"emoji-title",role:"status",children:U}),s("div",{class:"emoji-grid",ref:u,children:p.map((I,j)=>s("button",{type:"button",class:"emoji",tabIndex:j===0?0:-1,"aria-label":I.name,title:I.name,onClick:()=>e(Ya(I,v)),onKeyDown:P=>T(P,j),children:Ya(I,v)},I.character))},`${a} ${h}`),s("div",{class:"emoji-groups",children:m.map(({name:I,emoji:j},P)=>s("button",{type:"button","aria-label":I,title:I,"aria-pressed":h===""&&P===a,onClick:()=>L(P),children:j[0]?.character},I))})]})}var Jb=30*6e4,Vb=["audio/mp4;codecs=mp4a.40.2","audio/webm;codecs=opus","audio/mp4","audio/ogg;codecs=opus"];function Em(){return typeof MediaRecorder<"u"&&navigator.mediaDevices!==void 0}var xs=class t{durationMs=w(0);isStopped=w(!1);#e;#t;static async start(){return new t(await navigator.mediaDevices.getUserMedia({audio:!0}))}constructor(e){let n=Vb.find(u=>MediaRecorder.isTypeSupported(u))??"",r=new MediaRecorder(e,{mimeType:n,audioBitsPerSecond:48e3}),o=[],i=performance.now(),a=()=>{this.durationMs.value=performance.now()-i,this.durationMs.value>=Jb&&r.state!=="inactive"&&r.stop()},l=setInterval(a,200);r.ondataavailable=({data:u})=>o.push(u),this.#e=r,this.#t=new Promise(u=>{r.onstop=()=>{clearInterval(l),a();for(let m of e.getTracks())m.stop();this.isStopped.value=!0;let[d=""]=(o[0]?.type||n).split(";"),f=`voice.${d==="audio/mp4"?"m4a":d.replace("audio/","")}`;u({blob:new Blob(o,{type:d}),name:f,duration_ms:Math.max(1,this.durationMs.value)})}}),r.start()}stop(){return this.#e.state!=="inactive"&&this.#e.stop(),this.#t}};function Es(t){let e=Math.round(t/1e3);return`${Math.floor(e/60)}:${String(e%60).padStart(2,"0")}`}var Qa=w(new Map);function Am(t,e){let n=[...Qa.value].filter(([r])=>r!==t);Qa.value=new Map(e?[...n,[t,e]]:n)}function Cm({app:t,chat:e}){let n=W(null),r=W(!1),o=Qa.value.get(e),i=async()=>{if(r.current)return;r.current=!0;let u=await xs.start().catch(()=>N(c("files-no-microphone")));r.current=!1,u&&(t.open.value!==e||!n.current)?await u.stop():u&&Am(e,u)},a=()=>Am(e,void 0),l=W(!1);return ue(()=>{l.current&&!o&&n.current?.form?.querySelector("textarea")?.focus(),l.current=o!==void 0},[o]),s(A,{children:[s("button",{ref:n,type:"button",class:"send","aria-label":c("files-record"),title:c("files-record"),disabled:!Em()||o!==void 0,onClick:()=>{i()},children:s(S,{name:"microphone"})}),o&&s(Yb,{app:t,chat:e,recording:o,end:a})]})}function Yb({app:t,chat:e,recording:n,end:r}){let o=W(null),[i,a]=y(!1),[l]=y(()=>new AbortController);C(()=>(o.current?.focus(),()=>{n.stop()}),[n]);let u=async()=>{if(i)return;a(!0);let m=e.replyTo.value;try{if(await lr(t,{...e.target,...await n.stop(),...m&&{reply_to:m}},l.signal),l.signal.aborted)return;e.takeReply(),t.toEnd(e),r()}catch(h){l.signal.aborted||N(oe(h)),a(!1)}},d=()=>{l.abort(),r()},f=m=>{m.key==="Escape"&&(m.stopPropagation(),d())};return s("div",{class:"recording",role:"toolbar","aria-label":c("files-kind-voice"),onKeyDown:f,children:[s(q,{icon:"trash",label:c("files-discard-recording"),onClick:d}),s("span",{class:`recording-light${n.isStopped.value?"":" is-on"}`}),s("span",{role:"timer",children:Es(n.durationMs.value)}),s("span",{class:"recording-state",children:c(n.isStopped.value?"files-recording-stopped":"files-recording")}),s("button",{ref:o,type:"button",class:"send","aria-label":c("files-send-recording"),title:c("files-send-recording"),onClick:()=>{u()},children:s(S,{name:"send"})})]})}var Za;function Om({app:t,chat:e,file:n,failed:r}){let o=W(null),[i,a]=y(void 0),[l,u]=y(!1),[d,f]=y(0),m=vn(i),h=an(n)!==void 0,p=n.duration_ms??0,v=()=>{h?cn(n):o.current?l?o.current.pause():o.current.play().catch(()=>{}):Rt(t,e,n).then(a,M=>(ss(M)?r:N)(oe(M)))},x=({currentTarget:M})=>{Za!==M&&Za?.pause(),Za=M,u(!0)},_=({currentTarget:M})=>{o.current&&(o.current.currentTime=M.valueAsNumber)};return s("div",{class:"voice-note",children:[s("button",{type:"button",class:"file-icon","aria-label":c(h?"cancel":l?"files-pause":"files-play"),onClick:v,children:h?s("span",{class:"spinner","aria-hidden":"true"}):s(S,{name:l?"pause":"play"})}),s("input",{type:"range",step:p/2e4,max:p/1e3,value:d/1e3,disabled:m===void 0,"aria-label":c("files-position"),"aria-valuetext":Es(d),onInput:_}),s("small",{children:Es(d>0?d:p)}),m!==void 0&&s("audio",{ref:o,src:m,autoplay:!0,onPlay:x,onPause:()=>u(!1),onTimeUpdate:({currentTarget:M})=>f(M.ended?0:M.currentTime*1e3),onError:()=>r(c("files-cannot-play"))})]})}var ec=32768,Zb=4e3,Qb=168,Mm="composer-subject",ew=new TextEncoder;function tc(){let t=document.querySelector(".composer textarea");return t?.focus(),t!==null}function Tm({app:t,chat:e}){let n=W(null),r=W(void 0),[o,i]=y(0),a=t.tool.value==="emoji",l=g=>{g!==a&&(t.tool.value=g?"emoji":"none")},u=e.edit.value,d=u?.item??e.replyTo.value,f=u?.text??e.draft.value,m=f.length>ec/4?ew.encode(f).length:0,h=m>ec,p=!u&&Xa(t,e),v=f.trim()==="",x=!h&&(!v||u?.item.file!==void 0);ue(()=>{(d||Qt())&&n.current?.focus(),u&&n.current?.setSelectionRange(f.length,f.length)},[d?.key,u===void 0]),ue(()=>{let g=n.current;g&&(g.style.height="auto",g.style.height=`${Math.min(g.scrollHeight,Qb)}px`)},[f]),C(()=>{let g=({target:R})=>{R.closest(".composer")||l(!1)};return document.addEventListener("pointerdown",g),()=>document.removeEventListener("pointerdown",g)},[a]);let _=g=>{clearTimeout(r.current),g&&(r.current=setTimeout(()=>_(!1),Zb)),t.iris.typing(e.target,g).catch(()=>{})},M=g=>{i(g.selectionStart),u?e.edit.value={...u,text:g.value}:t.setDraft(e,g.value)},T=(g,R)=>{let z=n.current;z&&(z.setRangeText(g,R??z.selectionStart,z.selectionEnd,"end"),z.focus(),M(z))},L=_m(t,e,f,o,(g,R)=>T(R,g)),U=()=>{x&&(_(!1),l(!1),u?cm(t,e):t.send(e,f),n.current?.focus())},I=()=>{(u?e.edit:e.replyTo).value=void 0},j=()=>{let g=e.timeline.items.findLast(R=>gn(t,e,R));return g?.type!=="message"||e.timeline.state.value.has_newer?!1:(e.beginEdit(g),!0)},P=g=>{if(L.takeKey(g))return!0;let{key:R,shiftKey:z,ctrlKey:ne,metaKey:ye,altKey:bh}=g;if(R==="ArrowUp"&&bh)return tw();if(R==="ArrowUp"&&f===""&&!d)return j();let bc=R==="Enter"&&(t.preferences.value.sendWithEnter?!z:ne||ye);return bc&&U(),bc},B=g=>{g.key!=="Escape"||!(a||d)||g.target.closest("dialog")||(g.stopPropagation(),a?l(!1):I(),n.current?.focus())},k=g=>{let R=[...g.clipboardData?.files??[]];R.length===0||!p||g.clipboardData?.types.includes("text/rtf")||(g.preventDefault(),jt(t,e,R))};return s("div",{class:"composer",onKeyDown:B,children:[s(wm,{app:t,chat:e}),a&&s("div",{class:"composer-popup",role:"dialog","aria-label":c("composer-emoji"),children:s(Ps,{app:t,pick:T})}),L.list,s("form",{class:"composer-box",onSubmit:g=>{g.preventDefault(),U()},children:[d&&s("div",{class:"composer-subject",children:[s("div",{id:Mm,class:`quote ink-${u?0:Dt(d.from)}`,children:[s("span",{class:"quote-name",children:[s(S,{name:u?"compose":"reply",size:14})," ",u?c("composer-editing"):d.from===t.user?c("composer-replying-to-self"):c("composer-replying",{name:O(d.from)})]}),s("span",{class:"quote-text",dir:"auto",children:ce(d,t.user)})]}),s(q,{icon:"close",label:u?c("composer-cancel-edit"):c("composer-cancel-reply"),onClick:I})]}),p&&s(bm,{app:t,chat:e}),s("button",{type:"button",class:"icon-button","aria-label":c("composer-emoji"),title:c("composer-emoji"),"aria-expanded":a,onClick:()=>l(!a),children:s(S,{name:"smile"})}),s("textarea",{ref:n,rows:1,dir:"auto",placeholder:c("composer-placeholder"),"aria-label":c("composer-label",{name:e.name.value}),"aria-describedby":d&&Mm,...L.attributes,value:f,onKeyDown:g=>{P(g)&&(g.preventDefault(),g.stopPropagation())},onKeyUp:g=>i(g.currentTarget.selectionStart),onClick:g=>i(g.currentTarget.selectionStart),onPaste:k,onInput:({currentTarget:g})=>{M(g),u||_(g.value!=="")}}),m>0&&s("span",{class:`composer-count${h?" is-over":""}`,children:(ec-m).toLocaleString(me())}),v&&p?s(Cm,{app:t,chat:e}):s("button",{type:"submit",class:"send","aria-label":u?c("save"):c("composer-send"),title:u?c("save"):c("composer-send"),disabled:!x,children:s(S,{name:u?"check":"send"})})]})]})}function tw(){let t=[...document.querySelectorAll(".timeline article")].at(-1);return t?.focus(),t!==void 0}function Im({app:t,chat:e}){let[n,r]=y(0);return C(()=>{let o=a=>{a.dataTransfer?.types.includes("Files")&&(a.preventDefault(),a.type==="dragenter"&&r(l=>l+1),a.type==="dragleave"&&r(l=>Math.max(0,l-1)),a.type==="drop"&&(r(0),jt(t,e,[...a.dataTransfer.files])))},i=new AbortController;for(let a of["dragenter","dragover","dragleave","drop"])addEventListener(a,o,{signal:i.signal});return()=>i.abort()},[t,e]),n===0?null:s("div",{class:"drop-zone",children:[s(S,{name:"download",size:36}),s("p",{children:c("chat-drop",{name:e.name.value})})]})}function Rm(){return s("details",{class:"limits-of-encryption",children:[s("summary",{children:c("limits-what-encryption-does-not")}),s("section",{"aria-label":c("limits-what-server-still-sees"),children:[s("h3",{children:c("limits-what-server-still-sees")}),s("ul",{class:"facts",children:[s("li",{children:c("limits-who-talks-whom-when")}),s("li",{children:c("limits-roughly-how-long-each")}),s("li",{children:c("limits-names-descriptions-groups-their")}),s("li",{children:c("limits-name-names-devices")}),s("li",{children:c("limits-what-received-read")}),s("li",{children:c("limits-when-online-or-typing")}),s("li",{children:c("limits-your-network-addresses")})]}),s("p",{class:"hint",children:c("limits-does-not-see-what")})]}),s("section",{"aria-label":c("limits-your-devices-and-your"),children:[s("h3",{children:c("limits-your-devices-and-your")}),s("p",{class:"hint",children:c("limits-anybody-who-one-devices")})]}),s("section",{"aria-label":c("limits-dishonest-server"),children:[s("h3",{children:c("limits-dishonest-server")}),s("ul",{class:"facts",children:[s("li",{children:c("limits-could-pretend-be-somebody")}),s("li",{children:c("limits-could-hold-back-messages")}),s("li",{children:c("limits-could-hide-member-or")}),s("li",{children:c("limits-could-deliver-changed-version")})]})]}),s("section",{"aria-label":c("limits-also-good-to-know"),children:[s("h3",{children:c("limits-also-good-to-know")}),s("ul",{class:"facts",children:[s("li",{children:c("limits-reader-can-prove-others")}),s("li",{children:c("limits-protection-from-future-quantum")}),s("li",{children:c("limits-no-independent-experts-reviewed")})]})]})]})}var nw=150;function mr(t,e){let n=t.trim(),[r,o]=y();C(()=>{if(!ct()||n==="")return;let h=!0,p=x=>h&&o({wanted:n,users:x}),v=setTimeout(()=>{ad(n).then(p,()=>p(void 0))},nw);return()=>{h=!1,clearTimeout(v)}},[n]);let i=r?.wanted===n,a=i?r.users:void 0,l=h=>[h,O(h)].some(p=>Ot(p).includes(Ot(n))),u=[...new Set([...e.filter(l),...a??[]])],d=ua(t,[...new Set([...e,...u])]);if(!ct()||d.is!=="unknown"&&d.is!=="invalid")return{typed:d,matches:u};if(!i)return{typed:{is:"searching"},matches:u};if(!a)return{typed:d,matches:u};let[f,m]=u;return f===void 0?{typed:{is:"nobody"},matches:u}:{typed:m===void 0?{is:"known",user:f}:{is:"ambiguous",users:u},matches:u}}function pr(t,e,n){let[r,o]=y(),i=gr(e);return C(()=>{r===void 0||r===t&&e.is==="searching"||(o(void 0),!(r!==t||i===void 0)&&[i,O(i)].some(a=>Ot(a)===Ot(t.trim()))&&n(i))}),()=>{e.is==="searching"?o(t):i!==void 0&&n(i)}}function Ae({user:t}){let e=O(t);return s("span",{children:[s("bdi",{children:e}),e!==t&&s("small",{class:"hint",children:[" ",t]}),s(ys,{user:t})]})}function hr({id:t,typed:e}){let n=e.is==="invalid"||e.is==="nobody"||e.is==="ambiguous"&&!ct(),r=e.is==="known"?c("names-found",{name:O(e.user)}):c("names-type-first-letters-of");return s("p",{id:t,class:`hint${n?" is-wrong":""}`,role:"status",children:ct()&&(e.is==="known"||e.is==="nothing")?r:No(e)})}function gr(t){return t.is==="known"||t.is==="unknown"?t.user:void 0}function As({app:t}){return s("button",{type:"button",class:"button",onClick:()=>{t.dialog.value="turnOnEncryption"},children:c("turn-on-encryption")})}function Nm({app:t}){if(t.keys.isOn||t.preferences.value.wasOfferedEncryption)return null;let e=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({wasOfferedEncryption:!0})};return s("section",{class:"banner offer","aria-label":c("plain-offer-of-encryption"),children:[s("p",{children:c("plain-iris-can-now-encrypt")}),s(As,{app:t}),s("button",{type:"button",class:"link",onClick:e,children:c("not-now")})]})}function Dm({app:t,chat:e}){if(t.keys.isOn)return null;let n=e.newest.value?.item;return!e.waiting.value.some(({failed:o})=>o?.name==="encryption_required")&&n?.type!=="unreadable"?null:s("div",{class:"composer-note",role:"status",children:[s("p",{children:c("plain-chat-encrypted-read-write")}),s(As,{app:t})]})}function Lm({app:t,close:e}){return s(Je,{title:c("plain-turn-on-encryption"),close:e,children:[s("div",{class:"form",children:[s("p",{children:c("plain-only-people-in-chat")}),s("p",{children:c("plain-colleagues-who-not-turned")}),s("p",{children:c("plain-then-do-same-on")})]}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:e,children:c("not-now")}),s("button",{type:"button",class:"button",onClick:()=>{t.turnOnEncryption()},children:c("plain-turn-on")})]})]})}var rw=100;function jm(t,e){let n=e.encryption.value,r=i=>({icon:"unlocked",title:c("lock-not-encrypted"),text:i});if(!t.keys.isOn)return r(c("lock-encryption-off-in-browser"));if(!n)return{icon:"shield",title:c("encryption"),text:c("lock-iris-cannot-look-up")};if(e.isEncrypted)return{icon:"lock",title:c("lock-encrypted-end-to-end"),text:c("lock-messages-locked-on-sender")};if(n.allows_plain)return r(c("lock-chose-write-without-encryption"));let o=ow(t,e);return e.timeline.items.some(i=>e.isPlain(i))?r(c("lock-whoever-runs-server-can",{next:o??c("lock-next-one-turns-encryption")})):o?{icon:"shield",title:c("lock-waiting-to-encrypt"),text:o}:{icon:"lock",title:c("lock-encrypted-from-first-message"),text:c("lock-what-write-locked-on")}}function ow(t,e){return t.keys.isServerOld?c("lock-server-too-old-encrypt"):e.shutOut.length>0?c("lock-your-messages-wait-until",{reason:sn(e.shutOut)}):void 0}function Bm({app:t,chat:e}){let n=e.encryption.value,r=n!==void 0&&n.encrypted_from!==null&&n.without_keys.length===0&&e.awaited.length===0,o=[e,t.keys.changed.value,t.state.value.status==="live",r?0:e.lastSeq.value];C(()=>{t.keys.readConversation(e)},o);let{icon:i,title:a}=jm(t,e),l=()=>t.panel.value=t.panel.value==="encryption"?"none":"encryption";return i!=="unlocked"||!t.keys.isOn?s(q,{icon:i,label:a,class:"lock",onClick:l}):s("button",{type:"button",class:"lock lock-open",onClick:l,children:[s(S,{name:i,size:16})," ",a]})}function Fm({app:t,chat:e,close:n}){let{icon:r,title:o,text:i}=jm(t,e);return C(()=>{t.keys.readConversation(e)},[e,e.timeline.items,e.waiting.value]),s(Lt,{title:c("encryption"),close:n,children:[s("div",{class:"person-big",children:[s("span",{class:"screen-icon",children:s(S,{name:r,size:36})}),s("h3",{children:o}),s("p",{class:"hint",children:i}),!t.keys.isOn&&s(As,{app:t})]}),t.keys.isOn&&s(sw,{app:t,chat:e})]})}function sw({app:t,chat:e}){let n=e.encryption.value;return s(A,{children:[n&&s(iw,{app:t,chat:e,state:n}),n?.confirmed_by&&s("section",{"aria-label":c("members"),children:[s("h3",{children:c("lock-members-first-seen-from",{name:O(n.confirmed_by)})}),s("p",{class:"hint",children:c("lock-browser-learned-from-them")})]}),s("section",{"aria-label":c("lock-safety-numbers"),children:[s("h3",{children:c("lock-safety-numbers")}),s("p",{class:"hint",children:c("lock-do-not-do-be")}),e.user===void 0?s(uw,{app:t,chat:e}):e.user!==t.user&&s(nc,{app:t,user:e.user})]}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(S,{name:"devices"})," ",c("lock-your-devices-and-recovery")]}),s(Rm,{})]})}function iw({app:t,chat:e,state:n}){let{undecrypted:r,without_keys:o,not_admitted:i,unconfirmed:a}=n,{encryption:l}=t.iris,u=o.filter(d=>!e.awaited.includes(d));return s(A,{children:[t.keys.offersPlainText(e)&&s(te,{label:c("lock-write-without-encryption"),hint:c("lock-whoever-runs-server-can-read"),on:n.allows_plain,set:d=>{t.keys.change(()=>l.allowPlain(e.with,d))}}),s(cw,{app:t,chat:e,users:a}),e.isGroup&&aw(t,e).map(d=>s("section",{"aria-label":c("lock-is-this-still",{name:O(d)}),children:[s("h3",{children:c("lock-is-this-still",{name:O(d)})}),s(nc,{app:t,user:d})]},d)),r>0&&s("p",{class:"hint",children:c("lock-one-message-messages-not",{count:r})}),e.awaited.length>0&&s("section",{"aria-label":c("invited-not-here-yet"),children:[s("h3",{children:c("invited-not-here-yet")}),s("p",{class:"hint",children:Wo(e.awaited)})]}),u.length>0&&s("section",{"aria-label":c("cannot-read-yet"),children:[s("h3",{children:c("cannot-read-yet")}),s("p",{class:"hint",children:$o(u)})]}),s(lw,{app:t,chat:e,users:i})]})}function aw(t,e){let n=e.waiting.value.map(({number:r})=>t.keys.waits.value.get(r));return[...new Set(n.flatMap(r=>r?.name==="identity_changed"&&r.user?[r.user]:[]))]}function cw({app:t,chat:e,users:n}){let[r]=n;return r===void 0?null:s("section",{"aria-label":c("lock-who-will-read-your"),children:[s("h3",{children:c("lock-who-will-read-your")}),s("p",{class:"hint",children:c("lock-messages-here-wait-until")}),s("ul",{children:n.map(o=>s("li",{class:"member",children:s("span",{class:"member-name",children:s(Ae,{user:o})})},o))}),s("button",{type:"button",class:"button",onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),c("lock-admitted"))},children:n.length===1?c("lock-admit",{name:O(r)}):c("lock-admit-all",{count:n.length})})]})}function lw({app:t,chat:e,users:n}){return n.length===0?null:s("section",{"aria-label":c("lock-not-admitted"),children:[s("h3",{children:c("lock-not-admitted")}),s("p",{class:"hint",children:c("lock-server-lists-these-people")}),s("ul",{children:n.map(r=>s("li",{class:"member",children:[s("span",{class:"member-name",children:s(Ae,{user:r})}),s("button",{type:"button",class:"button button-quiet","aria-label":c("lock-admit",{name:O(r)}),onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),c("lock-admitted"))},children:c("lock-admit-text")})]},r))})]})}function uw({app:t,chat:e}){let[n,r]=y([]),[o,i]=y(null),[a,l]=y(),u=d=>t.run(async()=>{let f=await t.iris.groups.roster(e.group??"",rw,d),m=f.items.map(({user:h})=>h).filter(h=>h!==t.user);r(d===void 0?m:[...n,...m]),i(f.next)});return C(()=>{e.standing.value==="member"&&u()},[e]),s(A,{children:[s("ul",{children:n.map(d=>s("li",{children:[s("button",{type:"button",class:"row-button disclosure","aria-expanded":a===d,onClick:()=>l(a===d?void 0:d),children:[s("span",{class:"member-name",children:s(Ae,{user:d})}),s(S,{name:"down",size:18})]}),a===d&&s(nc,{app:t,user:d})]},d))}),o!==null&&s("button",{type:"button",class:"link",onClick:()=>{u(o)},children:c("show-more")})]})}function nc({app:t,user:e}){let[n,r]=y(),{encryption:o}=t.iris;return C(()=>{o.contact(e).catch(oe).then(r)},[e,t.keys.changed.value]),n===void 0?s("span",{class:"skeleton skeleton-block",role:"status","aria-label":c("lock-loading-safety-number")}):typeof n=="string"?s("p",{class:"hint safety-missing",children:n}):s("div",{children:[s("p",{class:"digits safety-number",children:n.safety_number}),n.trust==="changed"&&s("p",{class:"hint",children:le("lock-number-new-because-keys",{name:O(e),advice:n.blocks_sending&&c("lock-ask-them-in-person")})}),n.blocks_sending&&s("button",{type:"button",class:"button",onClick:()=>{t.keys.accept(e)},children:c("lock-accept")}),s(te,{label:c("lock-mark-as-compared"),hint:c("lock-if-number-ever-changes"),on:n.trust==="compared",set:i=>{t.keys.change(()=>o.setCompared(n,i))}}),s("p",{class:"hint devices-of",children:c("lock-devices-of",{name:O(e),devices:n.devices.join(", ")||c("lock-no-devices")})})]})}var Um=24,Km=120;function rc(t,e){let n=t.map(pe),r=pe(e.replace(/\s+/g," ")),o=n.join("").indexOf(r);if(o<0)return;let i=n.flatMap((u,d)=>Array.from({length:u.length},()=>d)),a=i[o]??0,l=Math.max((i[o+r.length-1]??0)+1,i[o+r.length]??t.length);return[a,l]}function Wm(t,e){let n=[...t.replace(/\s+/g," ")],r=rc(n,e);if(!r)return{before:"",match:"",after:n.slice(0,Km).join("")};let[o,i]=r,a=n.slice(Math.max(0,o-Um),o).join("");return{before:o>Um?`…${a.replace(/^\S* /,"")}`:a,match:n.slice(o,i).join(""),after:n.slice(i,i+Km).join("")}}var bn=200,dw=150,fw=3e3,Cs=class{results=w({hits:[],isRunning:!0,since:null});#e;#t;#n;#r;#o;#s=!1;#i=new Set;#a=!1;#c=!1;constructor(e,n,r,o){this.#e=e,this.#t=()=>mw(e,n,r),this.#n=o,this.#r=[e.onNotice("fetching",()=>this.results.value.hits.length<bn&&this.#d()),e.onNotice("timeline_changed",({conversation:i,keys:a,gone:l})=>{let u=new Set([...a,...l]);this.#i.add(i),this.#l(({item:d})=>d.conversation===i&&u.has(d.key))}),e.onNotice("timeline_stale",()=>{this.#a=!0,this.#l(()=>!0)})],this.#o=setTimeout(()=>{this.#f()},dw)}close(){this.#c=!0,clearTimeout(this.#o);for(let e of this.#r)e()}#l(e){let n=this.results.value.hits.filter(e);(async()=>{for(let o of n)this.#c||await this.#u(o)})().catch(this.#n)}async#u(e){let{key:n}=e.item,{items:r}=await this.#e.items("with"in e?{with:e.with}:{group:e.group},{around:n,limit:1}),o=r.find(a=>a.key===n&&a.type===e.item.type),i=this.results.value.hits.flatMap(a=>$m(a,e)?o?{...a,item:o}:[]:a);this.results.value={...this.results.value,hits:i}}#d(){this.#s=!0,this.#o??=setTimeout(()=>{this.#f()},fw)}async#f(){let{isRunning:e}=this.results.value,n={hits:[],isRunning:e,since:null};this.#s=!1,this.#a=!1,this.#i.clear();try{for await(let{hits:r,since:o}of this.#t()){if(this.#c)return;n={hits:pw((e?this.results.value:n).hits,r),isRunning:e,since:o},e&&(this.results.value=n)}}catch(r){this.#n(r)}this.results.value={...n,isRunning:!1},this.#l(({item:r})=>this.#a||this.#i.has(r.conversation)),this.#o=void 0,this.#s&&!this.#c&&this.#d()}};async function*mw(t,e,n){let r={limit:bn,...n&&{place:n}};yield*t.search(e,r);for(let o of om(e))for await(let{hits:i,since:a}of t.search(`@${o}`,r))yield{hits:i.filter(({item:l})=>l.type==="message"&&l.mentions.includes(o)),since:a}}function pw(t,e){let n=e.filter(r=>!t.some(o=>$m(o,r)));return[...t,...n].sort((r,o)=>o.item.sent_at-r.item.sent_at).slice(0,bn)}function $m({item:t},{item:e}){return t.conversation===e.conversation&&t.key===e.key}var Hm="match";function qm(t){C(()=>{let e=document.querySelector(".is-found .bubble-text"),n=e&&t!==""&&"highlights"in CSS?hw(e,t):void 0;if(n)return CSS.highlights.set(Hm,new Highlight(n)),()=>{CSS.highlights.delete(Hm)}})}function hw(t,e){let n=[],r=document.createTreeWalker(t,NodeFilter.SHOW_TEXT);for(let d=r.nextNode();d;d=r.nextNode()){let f=0;for(let m of d.textContent??"")n.push({character:m,node:d,offset:f}),f+=m.length}let[o,i]=rc(n.map(({character:d})=>d),e)??[0,0],a=n[o],l=n[i-1];if(!a||!l)return;let u=new Range;return u.setStart(a.node,a.offset),u.setEnd(l.node,l.offset+l.character.length),u}function oc(t,e,n){let[r,o]=y();if(C(()=>{if(e==="")return o(void 0);let i=n?.with,a=new Cs(t.iris,e,i,l=>N(oe(l)));return o({text:e,search:a}),()=>a.close()},[t,n,e]),e!=="")return r?.text===e?r.search.results.value:{hits:[],isRunning:!0,since:null}}function Xm({hits:t,isRunning:e,since:n}){return t.length>=bn?c("search-newest-only",{count:bn}):e||n===null?"":c("search-since",{time:ke(n)})}function zm({app:t,chat:e,close:n}){let r=W(null),[o,i]=y(""),[a,l]=y(),u=oc(t,o.trim(),e),d=u?.hits??[],f=Math.max(0,d.findIndex(({item:_})=>_.key===a)),m=d[f]?.item.key;ue(()=>r.current?.focus(),[]),C(()=>{m!==void 0&&e.timeline.go({to:"item",item:m,takesFocus:!1})},[e,m]),qm(e.timeline.move.value?"":o.trim());let h=_=>l(d.at((f+_)%d.length)?.item.key),p=_=>{_.key==="Enter"&&h(_.shiftKey?-1:1),_.key==="Escape"&&(_.stopPropagation(),n(),m!==void 0&&e.timeline.go({to:"item",item:m,takesFocus:!0}))},v=_=>{i(_),l(void 0)},x=u?Xm(u):"";return s("search",{class:"find",children:[s(S,{name:"search",size:17}),s("input",{ref:r,type:"search",placeholder:c("search-in-chat"),"aria-label":c("search-text"),value:o,onInput:_=>v(_.currentTarget.value),onKeyDown:p}),u?.isRunning&&s("span",{class:"spinner","aria-hidden":"true"}),s("span",{class:"find-count",role:"status",children:d.length>0?c("search-position",{at:f+1,count:d.length}):u&&!u.isRunning&&c("search-none")}),s(q,{icon:"down",label:c("search-older"),class:"turned",disabled:d.length===0,onClick:()=>h(1)}),s(q,{icon:"down",label:c("search-newer"),disabled:d.length===0,onClick:()=>h(-1)}),s(q,{icon:"close",label:c("search-end"),onClick:n}),x&&s("p",{class:"find-reach",children:x})]})}function Gm({app:t,text:e,results:n,hasChats:r}){let{hits:o,isRunning:i}=n,a=!i&&o.length===0&&!r;return s(A,{children:[o.length>0&&s("section",{class:"hits","aria-label":c("search-messages"),children:[s("h3",{children:c("search-messages")}),s("ul",{children:o.map(l=>s(gw,{app:t,hit:l,text:e},`${l.item.conversation} ${l.item.key}`))})]}),s("div",{class:"hits-note",role:"status",children:[i&&s("p",{children:c("search-running")}),a&&s("p",{children:c("search-nothing",{text:e})}),!i&&o.length>0&&s("p",{class:"only-heard",children:c("search-count",{count:o.length})}),s("p",{children:Xm(n)})]})]})}function gw({app:t,hit:e,text:n}){let{item:r}=e,o=t.chatAt(e),{before:i,match:a,after:l}=Wm(ce(r,t.user),n);return s("li",{children:s("button",{type:"button",class:"hit",onClick:({detail:d})=>{t.openChat(o),o.timeline.go({to:"item",item:r.key,takesFocus:d===0})},children:[s(ee,{name:o.name.value,size:"s",group:o.isGroup}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:o.name.value}),s("time",{class:"chat-row-time",children:Ge(r.sent_at)})]}),s("span",{class:"hit-text",children:[(o.isGroup||r.from===t.user)&&`${r.from===t.user?c("message-you"):O(r.from)}: `,s("bdi",{children:[i,a&&s("mark",{children:a}),l]})]})]})]})})}function Vm(t,e,n){let r=new Map;for(let{at:o,...i}of[...yw(t),...bw(t,n),...vw(t,n),...ww(t,e,n),..._w(t)])r.set(o,[...r.get(o)??[],i]);return r}function yw(t){if(!t.isEncrypted)return[];let{items:e}=t.timeline,n=[],r=e.findLastIndex(o=>t.isPlain(o));return r>=0&&n.push({at:r+1,text:c("chat-plain-text-ends"),isAlarm:!1}),t.shutOut.length>0&&n.push({at:e.length,text:sn(t.shutOut),isAlarm:!1}),n}function vw(t,e){let{items:n,has_older:r}=t.timeline.state.value;return t.keyChanges.value.flatMap(({user:o,at:i,after:a})=>{let l=n.findIndex(({seq:u,sent_at:d})=>u===void 0||u>a&&d>i);return l===0&&r?[]:[{at:l<0?n.length:l,text:Mt({name:"identity_changed",user:o},e),isAlarm:!1}]})}function bw(t,e){let{awaited:n,isEncrypted:r,shutOut:o}=t,a=(r?t.encryption.value?.without_keys??[]:[]).filter(l=>!n.includes(l)&&!o.includes(l));return[...Jm(t,e,n,Wo),...Jm(t,e,a,$o)]}function Jm(t,e,n,r){if(n.length===0)return[];let{items:o}=t.timeline,i=o.findLastIndex(l=>l.type==="change"&&n.includes(l.user)),a=o.findIndex((l,u)=>u>i&&l.type==="message"&&l.from===e);return a<0&&t.isGroup?[]:[{at:a<0?o.length:a,text:r(n),isAlarm:!1}]}function ww(t,e,n){let{items:r,has_older:o}=t.timeline.state.value;return e.filter(i=>kw(i,t)).flatMap(i=>{let a=r.findIndex(({seq:d,sent_at:f})=>d===void 0||(i.seq===void 0?f>i.at:d>i.seq));if(a===0&&o)return[];let l={at:a<0?r.length:a,text:Mt(i,n),isAlarm:nr(i)};return[i.name==="not_admitted"&&t.encryption.value?.not_admitted.includes(i.user)?{...l,button:c("chat-review")}:l]})}function _w(t){return t.broughtBack.value.map(({user:e,encrypted:n})=>{let r=O(e),o=n?c("chat-brought-back-encrypted",{name:r}):c("chat-brought-back",{name:r});return{at:t.timeline.items.length,text:o,isAlarm:!1}})}function kw({name:t,conversation:e,user:n},r){return t==="identity_changed"&&r.keyChanges.value.some(o=>o.user===n)?!1:e!==void 0?e===r.conversation:r.isGroup?r.members.value?.some(o=>o.user===n)||r.timeline.items.some(({from:o})=>o===n):r.user===n}async function Ym(t,e){let n=e.timeline.items.findLast(({type:r,from:o,sending:i})=>r==="message"&&o===t.user&&!i)?.seq;if(!(n===void 0||n<=e.readByOthers.value||e.standing.value!=="member"))try{let{by:r,delivered:o,read:i,members:a}=await t.iris.receipts(e.target,n),[l]=r;(e.isGroup?e.marks(o>=a?n:0,i>=a?n:0):l!==void 0&&e.marks(l.delivered,l.read))&&t.remember(e)}catch{}}var Sw=50;function Zm({app:t,from:e,item:n,close:r}){let[o,i]=y(""),[a,l]=y([]),u=$(),d=qo(t.chats.value.values(),{filter:o,archived:!1}).filter(p=>p.isWritable),f=[...new Set([...d.slice(0,Sw),...a])],m=W(void 0);ue(()=>()=>m.current?.abort(),[]);let h=async()=>{m.current=new AbortController;let{signal:p}=m.current;try{await lm(t,e,n,a,p)}catch(v){if(p.aborted)return;throw v}finally{m.current=void 0}r(),N(c("forward-done",{names:a.map(({name:v})=>v.value).join(", ")}))};return s(V,{title:c("forward-title"),close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),s("input",{class:"field",type:"search",autofocus:!0,placeholder:c("forward-search"),"aria-label":c("forward-search"),value:o,onInput:p=>i(p.currentTarget.value)}),s(J,{attempts:u,submit:h,class:"forward",children:[s("div",{class:"pick-list",children:[f.map(p=>s("label",{class:"pick",children:[s(ee,{name:p.name.value,size:"s",group:p.isGroup}),s("span",{children:p.name.value}),s("input",{type:"checkbox",checked:a.includes(p),onChange:v=>l(v.currentTarget.checked?[...a,p]:a.filter(x=>x!==p))})]},p.key)),f.length===0&&s("p",{class:"hint",children:c("forward-no-chat")})]}),s("div",{class:"dialog-buttons",children:s("button",{type:"submit",class:"button",disabled:a.length===0,children:c("menu-forward")})})]})]})}var Pw=200;function Qm({app:t,chat:e,item:n,close:r}){let o=[...new Set(n.reactions.flatMap(({users:a})=>a))],i=a=>n.reactions.flatMap(({emoji:l,users:u})=>u.includes(a)?l:[]).join(" ");return s(V,{title:c("info-title"),close:r,children:[s("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),s(sc,{title:c("menu-reactions"),users:o,note:i}),e.isGroup&&n.from===t.user&&n.seq!==void 0&&s(xw,{app:t,chat:e,seq:n.seq})]})}function xw({app:t,chat:e,seq:n}){let[r,o]=y(),i=t.state.value.status==="connecting";if(C(()=>{i||t.iris.receipts(e.target,n).then(o,u=>o(oe(u)))},[t,e,n,i]),typeof r!="object")return s("p",{class:"hint",role:"status",children:r??(i?c("info-offline"):c("info-loading"))});let a=r.by.filter(u=>u.read>=n).map(({user:u})=>u),l=r.by.filter(u=>u.read<n&&u.delivered>=n).map(({user:u})=>u);return s(A,{children:[s(sc,{title:c("info-read-by"),users:a}),s(sc,{title:c("info-delivered-to"),users:l}),s("p",{class:"hint",role:"status",children:c("info-counts",{read:r.read,members:r.members})})]})}function sc({title:t,users:e,note:n}){return e.length===0?null:s("section",{class:"people","aria-label":t,children:[s("h3",{children:t}),s("ul",{children:e.slice(0,Pw).map(r=>s("li",{class:"member",children:[s(ee,{name:O(r),size:"s"}),s("span",{class:"member-name",children:O(r)}),n&&s("bdi",{class:"people-note",children:n(r)})]},r))})]})}var yr=8,Ew={ArrowDown:1,ArrowRight:1,ArrowUp:-1,ArrowLeft:-1};function ep({app:t,chat:e,item:n,request:r,close:o}){let[i,a]=y(r.view),l=W(null),u=m=>{if(m!=="emoji"&&l.current?.close(),typeof m=="string"){a(m);return}o(),m()},d=m=>u(()=>{bs(t,e,n,m)});if(i==="forward")return s(Zm,{app:t,from:e,item:n,close:o});if(i==="info")return s(Qm,{app:t,chat:e,item:n,close:o});if(i==="delete"){let m=n.from===t.user?c("delete-own"):c("delete-as-admin",{name:O(n.from)}),h=()=>t.iris.delete(e.with,n).then(()=>xe(c("message-deleted-by-you")));return s(Ve,{title:c("delete-title"),text:m,verb:c("menu-delete"),work:h,close:o})}let f=za(n,t.user);return s(Ow,{dialog:l,at:r,view:i,close:o,children:[s("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),i==="emoji"?s(Ps,{app:t,pick:d}):s("div",{role:"menu","aria-label":c("menu-open"),onKeyDown:Cw,children:[ht(t,e,n)&&s("div",{class:"menu-quick",children:[km.map(m=>s("button",{type:"button",role:"menuitemcheckbox","aria-checked":f.includes(m),onClick:()=>d(m),children:m},m)),s("button",{type:"button",role:"menuitem","aria-label":c("menu-all-emoji"),title:c("menu-all-emoji"),onClick:()=>u("emoji"),children:s(S,{name:"plus"})})]}),i==="menu"&&Aw(t,e,n).map(({icon:m,label:h,leadsTo:p})=>s("button",{type:"button",role:"menuitem",class:`menu-entry${p==="delete"?" is-danger":""}`,onClick:()=>u(p),children:[s(S,{name:m,size:18})," ",h]},m))]})]})}function Aw(t,e,n){let r=e.isGroup&&n.from===t.user&&n.seq!==void 0;return[ht(t,e,n)&&{icon:"reply",label:c("menu-reply"),leadsTo:()=>e.beginReply(n)},gn(t,e,n)&&{icon:"compose",label:c("menu-edit"),leadsTo:()=>e.beginEdit(n)},n.text!==""&&{icon:"copy",label:c("menu-copy"),leadsTo:()=>yn(n.text)},n.file!==void 0&&{icon:"download",label:c("menu-save"),leadsTo:()=>{as(t,e,n)}},{icon:"forward",label:c("menu-forward"),leadsTo:"forward"},(r||n.reactions.length>0)&&{icon:"info",label:r?c("menu-readers"):c("menu-reactions"),leadsTo:"info"},am(t,e,n)&&{icon:"trash",label:c("menu-delete"),leadsTo:"delete"}].filter(i=>i!==!1)}function Cw(t){let e=[...t.currentTarget.querySelectorAll("button")],n=Ew[t.key],r={Home:0,End:-1}[t.key],o=n===void 0?r:(e.indexOf(t.target)+n)%e.length;o!==void 0&&(t.preventDefault(),e.at(o)?.focus())}function Ow({dialog:t,at:e,view:n,close:r,children:o}){ue(()=>{let a=t.current;if(!a)return;a.open||a.showModal(),a.querySelector(".menu-entry")?.focus();let l=e.y+a.offsetHeight+yr>innerHeight?e.y-a.offsetHeight:e.y;a.style.setProperty("--left",`${Math.max(yr,Math.min(e.x,innerWidth-a.offsetWidth-yr))}px`),a.style.setProperty("--top",`${Math.max(yr,Math.min(l,innerHeight-a.offsetHeight-yr))}px`)},[t,e,n]);let i=a=>{a.preventDefault(),t.current?.close(),r()};return s("dialog",{ref:t,class:"menu","aria-label":c("menu-open"),onCancel:i,onKeyDown:a=>a.key==="Escape"&&a.stopPropagation(),onClick:a=>a.target===t.current&&i(a),onContextMenu:a=>a.preventDefault(),children:s("div",{class:"menu-body",children:o})})}var Mw=8*2**20,Tw=340,Iw=120;function tp({app:t,chat:e,file:n,save:r,failed:o}){let i=W(null),[a,l]=y(void 0),[u,d]=y(void 0),[f,m]=y(!1),h=vn(u??a),p=an(n),v=async M=>{let T=await Rt(t,e,n).catch(L=>{ss(L)?o(oe(L)):M&&N(oe(L))});T&&(T.type.startsWith("image/")&&await fr(T)?d(T):o(c("files-cannot-show")))};C(()=>{let M=t.iris.files.thumbnail(n);if(M&&fr(M).then(L=>L&&l(M)),n.size>Mw||!i.current)return;let T=new IntersectionObserver(L=>{L.some(({isIntersecting:U})=>U)&&(T.disconnect(),v(!1))});return T.observe(i.current),()=>T.disconnect()},[]);let x=()=>{u?m(!0):p===void 0?v(!0):cn(n)},_=u?"files-open-picture":p===void 0?"files-load-picture":"files-cancel-download";return s(A,{children:[s("button",{ref:i,type:"button",class:`picture${u?"":" is-preview"}`,style:Rw(n),"aria-label":c(_,{name:n.name}),onClick:x,children:[h!==void 0&&s("img",{src:h,alt:"",draggable:!1}),!u&&s("span",{class:"picture-state",children:[p===void 0?s(S,{name:"download",size:16}):s("span",{class:"spinner","aria-hidden":"true"}),p?c("files-progress",{done:Re(p),size:Re(n.size)}):Re(n.size)]})]}),f&&s(V,{title:n.name,close:()=>m(!1),children:[s("img",{class:"picture-large",src:h,alt:c("files-kind-picture")}),s("div",{class:"dialog-buttons",children:s("button",{type:"button",class:"button button-quiet",onClick:r,children:[s(S,{name:"download"})," ",c("save")]})})]})]})}function Rw({width:t=1,height:e=1}){let n=Math.min(1,Tw/Math.max(t,e)),[r,o]=[t,e].map(i=>Math.max(Iw,Math.round(i*n)));return{width:`${r}px`,aspectRatio:`${r} / ${o}`}}function np({app:t,chat:e,item:n}){let[r,o]=y(""),{file:i}=n;if(!i)return null;let a=()=>{as(t,e,n)},l=r===""?Zi(i):"file";return l==="picture"?s(tp,{app:t,chat:e,file:i,save:a,failed:o},i.id):l==="voice"?s(Om,{app:t,chat:e,file:i,failed:o},i.id):s(Nw,{file:i,problem:r,save:a})}function Nw({file:t,problem:e,save:n}){let r=an(t),o=Re(t.size),i=r!==void 0;return s("div",{class:"file-card",children:[s("button",{type:"button",class:"file-icon","aria-label":c(i?"files-cancel-download":"files-save",{name:t.name}),onClick:i?()=>cn(t):n,children:s(S,{name:i?"close":"download"})}),s("span",{class:"file-text",children:[s("strong",{dir:"auto",children:t.name}),s("small",{children:i?c("files-progress",{done:Re(r),size:o}):o}),i&&s("progress",{value:r,max:Math.max(t.size,1),"aria-label":t.name}),e!==""&&s("small",{children:e})]})]})}function rp({item:t,own:e,tabIndex:n}){let{mark:r,why:o}=Dw(t,e),i=t.type==="message"?t.earlier_text:void 0;return s("details",{class:"bubble-doubt",children:[s("summary",{tabIndex:n,children:r}),s("p",{children:o}),i!==void 0&&i!==""&&s(A,{children:[s("p",{children:c("doubt-earlier")}),s("blockquote",{dir:"auto",children:i})]})]})}function Dw(t,e){if(t.type==="deleted")return{mark:c("doubt-deletion"),why:c("doubt-why-deleted")};let n=e?c("doubt-why-own"):c("doubt-why",{name:O(t.from)});switch(t.type==="message"?t.doubt:void 0){case"edit":return{mark:c("doubt-edit"),why:n};case"deletion":return{mark:c("doubt-deletion"),why:c("doubt-why-deletion")};case"reaction":return{mark:c("doubt-reaction"),why:c("doubt-why-reaction")};default:return{mark:c("doubt-message"),why:n}}}var Lw=450,jw=10,op=56,Bw=72;function sp({press:t,swipe:e}){let n=W(void 0),r=W(void 0),o=W(!1);C(()=>()=>clearTimeout(r.current),[]);let i=a=>{clearTimeout(r.current),n.current=void 0,a.style.removeProperty("--swipe")};return{onPointerDown:({pointerType:a,target:l,currentTarget:u,clientX:d,clientY:f})=>{a==="mouse"||l.closest("dialog, input")||(i(u),o.current=!1,n.current={x:d,y:f,isSwipe:!1},r.current=setTimeout(()=>{i(u),o.current=!0,t(d,f)},Lw))},onPointerMove:({currentTarget:a,clientX:l,clientY:u})=>{let d=n.current;if(!d)return;let f=l-d.x,m=u-d.y;!d.isSwipe&&Math.hypot(f,m)<jw||(clearTimeout(r.current),d.isSwipe||=e!==void 0&&f>Math.abs(m),d.isSwipe?a.style.setProperty("--swipe",String(Math.max(0,Math.min(f,Bw))/op)):i(a))},onPointerUp:({currentTarget:a,clientX:l})=>{let u=n.current;i(a),u?.isSwipe&&l-u.x>=op&&e?.()},onPointerCancel:({currentTarget:a})=>i(a),onTouchMove:a=>n.current?.isSwipe&&a.cancelable&&a.preventDefault(),onTouchEnd:a=>o.current&&a.cancelable&&a.preventDefault()}}var Fw=/https?:\/\/[^\s<>"\p{Cc}\u200B\u200E\u200F\u202A-\u202E\u2066-\u2069]+/giu,Uw=/[.,:;!?'’”»…*。，、：；！？」』】]$/u,Kw={")":"(","]":"[","}":"{","）":"（"};function ap(t){let e=[],n=0;for(let{0:r,index:o}of t.matchAll(Fw)){let i=Ww(r);$w(i)&&(o>n&&e.push({text:t.slice(n,o),isLink:!1}),e.push({text:i,isLink:!0}),n=o+i.length)}return n<t.length&&e.push({text:t.slice(n),isLink:!1}),e}function Ww(t){let e=new Map(Object.entries(Kw).map(([r,o])=>[r,ip(t,r)-ip(t,o)])),n=t.length;for(;n>0;n-=1){let r=t.charAt(n-1),o=e.get(r)??0;if(o>0)e.set(r,o-1);else if(!Uw.test(r))break}return t.slice(0,n)}function ip(t,e){return t.split(e).length-1}function $w(t){try{return new URL(t).hostname!==""}catch{return!1}}var Hw=400,qw=200,Xw=new RegExp("^(?:\\p{Extended_Pictographic}(?:\\p{Emoji_Modifier}|\\uFE0F|\\u200D\\p{Extended_Pictographic})*){1,3}$","u");function cp({item:t,me:e,tabIndex:n}){let{text:r,pieces:o}=t;if(Xw.test(r.trim())&&!t.reply_to&&!t.file)return s("span",{class:"bubble-emoji",children:r.trim()});if(o.length>Hw)return s(wn,{text:r});let i=a=>a.block?s(Vw,{code:a.text,tabIndex:n}):Jw(a,e);return s("div",{class:"bubble-text",dir:"auto",children:Gw(o.map(zw)).map(a=>a[0]?.quote?s("blockquote",{children:a.map(i)}):a.map(i))})}function wn({text:t}){return s("div",{class:"bubble-text",dir:"auto",children:lp(t)})}function zw(t,e,n){let r=n[e-1];return(r?.block||r?.quote&&!t.quote)&&!t.block?{...t,text:t.text.replace(/^\r?\n/,"")}:t}function Gw(t){let e=[];for(let n of t){let r=e.at(-1);r&&r[0]?.quote===n.quote?r.push(n):e.push([n])}return e}function Jw({text:t,bold:e,italic:n,strike:r,code:o,mention:i},a){let l=o?s("code",{children:t}):lp(t);return i!==void 0&&(l=s("bdi",{class:`mention${i===a?" is-me":""}`,title:`@${i}`,children:["@",O(i)]})),r&&(l=s("s",{children:l})),n&&(l=s("em",{children:l})),e?s("strong",{children:l}):l}function lp(t){return ap(t).map((e,n)=>e.isLink&&n<qw?s("a",{href:e.text,target:"_blank",rel:"noopener noreferrer",children:e.text}):e.text)}function Vw({code:t,tabIndex:e}){return s("div",{class:"code-block",children:[s("pre",{dir:"ltr",children:t}),s("button",{type:"button","aria-label":c("message-copy-code"),title:c("message-copy-code"),tabIndex:e,onClick:()=>yn(t),children:s(S,{name:"copy",size:16})})]})}var up=12,ic=10;function dp({app:t,chat:e,item:n,opens:r,closes:o,isFound:i,hasMenu:a,isTabStop:l,openMenu:u}){let[d,f]=y(!1),m=n.from===t.user,h=m?c("message-you"):O(n.from),p=l?0:-1,v=ht(t,e,n)?()=>e.beginReply(n):void 0,x=(j,P)=>u({key:n.key,x:j,y:P,view:"menu"}),_=(j,P="menu")=>{let{left:B,bottom:k}=j.getBoundingClientRect();u({key:n.key,x:B,y:k,view:P})},M=sp({press:x,swipe:v}),T=j=>{let{key:P,target:B,currentTarget:k,ctrlKey:g,metaKey:R,altKey:z,shiftKey:ne}=j;if(B!==k||g||R||z)return;let ye=k.querySelector(".bubble")??k;if(P==="Enter"||P==="ContextMenu"||P==="F10"&&ne)_(ye);else if(P==="r"&&v)v();else if(P==="+"&&v)_(ye,"emoji");else if(P==="e"&&gn(t,e,n))e.beginEdit(n);else return;j.preventDefault()},L=j=>{let P=getSelection();P?.isCollapsed===!1&&P.containsNode(j.currentTarget,!0)||j.target.closest("a, dialog")||(j.preventDefault(),x(j.clientX,j.clientY))},U={"is-own":m,opens:r,closes:o,"is-found":i,"has-menu":a,"is-waiting":n.sending,"is-deleted":n.type==="deleted"},I=Object.entries(U).flatMap(([j,P])=>P?j:[]);return s("article",{class:["message",...I].join(" "),"data-key":n.key,"data-seq":n.seq,tabIndex:p,"aria-label":c("message-label",{author:h,text:ce(n,t.user),time:fn(n.sent_at)}),onKeyDown:T,onContextMenu:L,onPointerEnter:({pointerType:j})=>f(j==="mouse"),onPointerLeave:()=>f(!1),...M,children:[s("div",{class:"bubble",children:[e.isGroup&&!m&&r&&s("span",{class:`bubble-name ink-${Dt(n.from)}`,children:[h,s(ys,{user:n.from})]}),n.doubtful&&s(rp,{item:n,own:m,tabIndex:p}),s(Yw,{app:t,chat:e,item:n,tabIndex:p}),s(Zw,{chat:e,item:n,own:m}),n.type==="message"&&s("span",{class:"message-actions",children:[d&&v&&s(ac,{icon:"smile",label:c("menu-react"),act:j=>_(j,"reactions")}),d&&v&&s(ac,{icon:"reply",label:c("menu-reply"),act:v}),s(ac,{icon:"more",label:c("menu-open"),act:_})]})]}),n.type==="message"&&n.reactions.length>0&&s(e_,{app:t,chat:e,item:n,tabIndex:p})]})}function Yw({app:t,chat:e,item:n,tabIndex:r}){return n.type==="deleted"?s("span",{class:"bubble-deleted",children:[s(S,{name:"block",size:15})," ",ce(n,t.user)]}):n.type!=="message"?s("span",{class:"bubble-other",children:ce(n,t.user)}):s(A,{children:[n.reply_to&&s(Qw,{quote:n.reply_to,chat:e,me:t.user,tabIndex:r}),n.file&&s(np,{app:t,chat:e,item:n}),(n.text!==""||!n.file)&&s(cp,{item:n,me:t.user,tabIndex:r})]})}function Zw({chat:t,item:e,own:n}){let r=e.expires_at===void 0?void 0:c("message-expires",{time:ke(e.expires_at)});return s("span",{class:"bubble-meta",children:[e.type==="message"&&e.edited&&s("span",{class:"bubble-edited",children:c("message-edited")}),r&&s("span",{class:"bubble-timer",role:"img","aria-label":r,title:r,children:s(S,{name:"timer",size:13})}),e.sending==="queued"&&s("span",{"aria-hidden":"true",children:c("ticks-queued")}),s("time",{title:ke(e.sent_at),children:fn(e.sent_at)}),n&&e.type!=="deleted"&&s(pt,{state:Mo(t,e)})]})}function ac({icon:t,label:e,act:n}){return s("button",{type:"button",tabIndex:-1,"aria-label":e,title:e,onClick:r=>n(r.currentTarget),children:s(S,{name:t,size:18})})}function Qw({quote:t,chat:e,me:n,tabIndex:r}){let{from:o,id:i,key:a,state:l,edited:u}=t,d=a??(i===void 0?void 0:{from:o,id:i}),f=({detail:m})=>{d!==void 0&&e.timeline.go({to:"item",item:d,takesFocus:m===0})};return s("button",{type:"button",class:`quote ink-${Dt(o)}${l==="shown"?"":" is-gone"}`,tabIndex:r,title:c("quote-jump"),onClick:f,children:[s("span",{class:"quote-name",children:[o===n?c("message-you"):O(o),u&&s("small",{children:[" · ",c("message-edited")]})]}),s("span",{class:"quote-text",dir:"auto",children:ud(t)})]})}function e_({app:t,chat:e,item:n,tabIndex:r}){let o=ht(t,e,n),i=n.reactions.length-up;return s("div",{class:"reactions",children:[n.reactions.slice(0,up).map(({emoji:a,users:l})=>{let u=c("reaction-by",{emoji:a,names:t_(l,t.user)});return s("button",{type:"button",class:"reaction",tabIndex:r,"aria-pressed":l.includes(t.user),"aria-disabled":!o,"aria-label":u,title:u,onClick:()=>o&&void bs(t,e,n,a),children:[s("bdi",{children:a}),l.length>1&&l.length]},a)}),i>0&&s("span",{class:"reaction",children:["+",i]})]})}function t_(t,e){let n=t.slice(0,ic).map(r=>r===e?c("message-you"):O(r));return t.length>ic&&n.push(c("reaction-others",{count:t.length-ic})),new Intl.ListFormat(me()).format(n)}function fp(t,e){let n=(o,i)=>i.split(".").reduce((a,l)=>a[l],o);class r extends et{shouldComponentUpdate(i){return e.some(a=>n(this.props,a)!==n(i,a))}render(){return Tr(t,this.props)}}return r}function mp({item:t}){return s("div",{class:"webhook-notice","data-key":t.key,"data-seq":t.seq,children:[s("span",{class:"webhook-label",children:[s(S,{name:"unlocked",size:13})," ",s("bdi",{children:Y(t.webhook)})," · ",c("webhook-label")]}),s(wn,{text:t.text}),s("span",{class:"bubble-meta",title:ke(t.sent_at),children:fn(t.sent_at)})]})}function pp({app:t,group:e,isAdmin:n,lastChange:r}){let[o,i]=y([]),[a,l]=y(!1),[u,d]=y();return C(()=>{let f=!0;return t.iris.webhooks.list(e).catch(()=>[]).then(h=>f&&i(h)),()=>{f=!1}},[t,e,r]),o.length===0&&!n?null:s(A,{children:[o.length>0&&s("section",{"aria-label":c("webhooks"),children:[s("h3",{children:c("webhooks")}),s("ul",{class:"webhook-list",children:o.map(({name:f,added_by:m})=>s("li",{children:[s("span",{class:"member-name",children:[s("bdi",{children:Y(f)}),s("small",{class:"member-note",children:c("webhook-added-by",{name:O(m)})})]}),n&&s("button",{type:"button",class:"link","aria-label":c("webhook-remove-title",{webhook:Y(f)}),onClick:()=>d(f),children:c("webhook-remove")})]},f))})]}),n&&s("button",{type:"button",class:"row-button",onClick:()=>l(!0),children:[s(S,{name:"plus"})," ",c("webhook-add")]}),a&&s(n_,{app:t,group:e,close:()=>l(!1)}),u!==void 0&&s(Ve,{title:c("webhook-remove-title",{webhook:Y(u)}),text:c("webhook-remove-text"),verb:c("webhook-remove"),work:()=>t.iris.webhooks.remove(e,u).then(()=>N(c("webhook-removed"))),close:()=>d(void 0)})]})}function n_({app:t,group:e,close:n}){let[r,o]=y(),i=$();return r!==void 0?s(V,{title:c("webhook-url"),close:n,isKept:!0,children:s("div",{class:"form",children:[s("p",{children:c("webhook-url-text")}),s("code",{class:"webhook-url",children:r}),s("div",{class:"dialog-buttons",children:[s("button",{type:"button",class:"button button-quiet",onClick:n,children:c("webhook-done")}),s("button",{type:"button",class:"button",autofocus:!0,onClick:()=>yn(r),children:c("webhook-copy")})]})]})},"url"):s(V,{title:c("webhook-add"),close:n,children:s(J,{attempts:i,submit:a=>t.iris.webhooks.add(e,a("name").trim()).then(o),children:[s("p",{children:c("webhook-add-text")}),s("label",{children:[s("span",{children:c("webhook-name")}),s("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off",maxLength:64})]}),s("div",{class:"dialog-buttons",children:[s(Ba,{attempts:i,close:n}),s("button",{type:"submit",class:"button",children:c("webhook-add-verb")})]})]})},"name")}var r_=5*6e4;function gp(t,e,n){let r=t[e],o=t[e+1],i=t.slice(0,e).findLast(({type:u})=>u!=="lost"),a=r!==void 0&&r.type!=="lost"&&(!i||Nt(i.sent_at)!==Nt(r.sent_at)),l=r===n;return{day:a,unread:l,opens:l||!hp(t[e-1],r),closes:o===n||!hp(r,o)}}function hp(t,e){return!t||!e||lt(t)||lt(e)?!1:t.from===e.from&&e.sent_at-t.sent_at<r_&&Nt(t.sent_at)===Nt(e.sent_at)}function cc({app:t,lines:e=[]}){return s(A,{children:e.map(({text:n,isAlarm:r,button:o})=>s("div",{class:`change about-keys${r?" is-alarm":""}`,children:[n," ",o&&s("button",{type:"button",class:"link",onClick:()=>t.panel.value="encryption",children:o})]}))})}var yp=fp(function({day:e,unread:n,lines:r,...o}){let{app:i,item:a}=o;return s(A,{children:[e&&s("div",{class:"day",role:"separator",children:s("span",{children:Df(a.sent_at)})}),s(cc,{app:i,lines:r}),n&&s("div",{class:"unread-line",role:"separator",children:s("span",{children:c("chat-unread-line")})}),a.type==="notice"?s(mp,{item:a}):lt(a)?s("div",{class:"change","data-key":a.key,"data-seq":a.seq,title:a.type==="lost"?void 0:ke(a.sent_at),children:[a.type==="timer"&&s(S,{name:"timer",size:14}),ce(a,i.user)]}):s(dp,{...o})]})},["item","opens","closes","day","unread","lines","isFound","hasMenu","isTabStop"]);function vp({app:t,outgoing:e,refusal:n}){let{number:r,file:o}=e,i=[o&&Qi(o),e.text].filter(Boolean).join(" · ");return s("div",{class:"message is-own is-waiting is-failed opens closes",children:[s("div",{class:"bubble",children:[s(wn,{text:i}),s("span",{class:"bubble-meta",children:s(pt,{state:"failed"})})]}),s("div",{class:"failure",role:"alert",children:[s("span",{children:c("message-not-sent",{reason:he(n.name)})}),s("button",{type:"button",class:"link",onClick:()=>{t.resend(r)},children:[s(S,{name:"retry",size:14})," ",c("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.discard(r)},children:[s(S,{name:"trash",size:14})," ",c("message-discard")]})]})]})}function bp({app:t,message:e}){let{outbox_number:n,text:r,sent_at:o}=e;return s("div",{class:"message is-own is-failed opens closes",children:[s("div",{class:"bubble",children:[r===void 0?s("span",{class:"bubble-other",children:c("message-yours-of",{time:ke(o)})}):s(wn,{text:r}),s("span",{class:"bubble-meta",children:[s("time",{title:ke(o),children:Ge(o)}),s(pt,{state:"failed"})]})]}),s("div",{class:"failure",role:"status",children:[s("span",{children:c("message-lost-by-restore")}),r!==void 0&&s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.sendAgain(n))},children:[s(S,{name:"retry",size:14})," ",c("message-send-again")]}),s("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.discardLost(n))},children:[s(S,{name:"trash",size:14})," ",c("message-discard")]})]})]})}var wp=900,_p=40;function Pp(t,e,n){let r=W(null),[o,i]=y(!0),[a,l]=y(),u=W(0),{timeline:d}=e,{has_older:f,has_newer:m,fetching:h,loading:p}=d.state.value,v=d.move.value,x=h&&t.state.value.status!=="connecting",_=at.value&&!i_(t),M=r.current?o_(r.current):[],T=r.current!==null&&r.current.scrollTop<u.current&&Sp(r.current)>=_p,L=(P,B)=>{if(B.to==="item"){let g=Ep(P,d.find(B.item)?.key);return!g&&x?!1:(g||N(h?c("chat-jump-offline"):c("chat-jump-gone")),g?.scrollIntoView({block:"center"}),B.takesFocus&&g?.focus({preventScroll:!0}),l(g?.dataset.key),!0)}if(B.to==="unread"&&!n&&x)return!1;let k=B.to==="unread"?P.querySelector(".unread-line"):null;return P.scrollTop=k?P.scrollTop+lc(P,k)-P.clientHeight/4:P.scrollHeight,l(void 0),!0},U=()=>{let P=r.current;if(!P||p||d.move.peek())return;_&&a_(t,e,P);let B=Sp(P),k=!m&&B<_p;i(k);let g=f&&P.scrollTop<wp||m&&B<wp;if(k){d.followEnd();return}let R=kp(P);(g||d.followsEnd||d.isFarFromMiddle(R))&&d.holdAt(R)};ue(()=>{let P=r.current;!P||p||(v?.isRead&&L(P,v)?d.arrived():o&&!m&&!T?P.scrollTop=P.scrollHeight:s_(P,M),u.current=P.scrollTop,U())});let I=W(o);return I.current=o,ue(()=>{let P=r.current;if(!P)return;let B=new ResizeObserver(()=>{I.current&&P.scrollTop>=u.current&&(P.scrollTop=P.scrollHeight)});for(let k of[P,...P.children])B.observe(k);return()=>B.disconnect()},[]),{scroller:r,isAtEnd:o,found:v?void 0:a,onScroll:U,onGesture:()=>{!v?.isRead||!r.current||(d.arrived(),d.holdAt(kp(r.current)))}}}function xp(t){let e=t.getBoundingClientRect();return[...t.querySelectorAll("[data-key]")].filter(n=>{let{top:r,bottom:o}=n.getBoundingClientRect();return o>=e.top&&r<=e.bottom})}function o_(t){return xp(t).map(e=>({key:e.dataset.key??"",top:lc(t,e)}))}function s_(t,e){for(let{key:n,top:r}of e){let o=Ep(t,n);if(!o)continue;let i=lc(t,o)-r;Math.abs(i)>=1&&(t.scrollTop+=i);return}}function kp(t){let e=xp(t);return e[e.length>>1]?.dataset.key}function Ep(t,e){return e===void 0?null:t.querySelector(`[data-key="${CSS.escape(e)}"]`)}function lc(t,e){return e.getBoundingClientRect().top-t.getBoundingClientRect().top}function Sp(t){return t.scrollHeight-t.scrollTop-t.clientHeight}function i_(t){return t.dialog.value!=="none"||t.panel.value!=="none"&&matchMedia("(max-width: 720px)").matches}function a_(t,e,n){let{items:r,has_newer:o,last_seq:i}=e.timeline.state.value,a=r.findLast(({seq:f})=>f!==void 0)?.seq??0;if(e.unread===0&&a<=e.read.value)return;let l=n.getBoundingClientRect().bottom,u=[...n.querySelectorAll("[data-seq]")].findLast(f=>f.getBoundingClientRect().bottom<=l+8),d=Number(u?.dataset.seq??0);t.readUpTo(e,!o&&d===a?Math.max(d,i):d)}function Ap({app:t,chat:e,wait:n}){let r=a=>{t.keys.change(()=>t.iris.encryption.allowPlain(e.with,a))},o=()=>{t.panel.value="encryption"},i=n.name==="no_keys"&&t.keys.offersPlainText(e)&&!e.encryption.value?.allows_plain;return s("div",{class:"failure is-wait",role:"status",children:[s("span",{children:c_(e,n)}),(n.name==="identity_changed"||n.name==="unconfirmed")&&s("button",{type:"button",class:"link",onClick:o,children:c("wait-review")}),i&&s("button",{type:"button",class:"link",onClick:()=>r(!0),children:c("wait-send-without-encryption")}),i&&e.isGroup&&!n.old_server&&s("button",{type:"button",class:"link",onClick:()=>r(!1),children:c("wait-encrypt-without-them")})]})}function c_(t,{name:e,user:n="",old_server:r}){if(r)return c("wait-not-sent-yet-server");switch(e){case"no_keys":return t.shutOut.includes(n)?c("wait-not-sent-yet",{reason:sn(t.shutOut)}):c("wait-not-sent-yet-not",{name:O(n)});case"identity_changed":return c("wait-not-sent-yet-keys",{name:O(n)});case"not_approved":return c("wait-not-sent-yet-iris");case"not_admitted":return c("wait-not-sent-yet-member");case"unconfirmed":return c("wait-not-sent-yet-first")}}function Cp({app:t,chat:e}){let{timeline:n}=e,{items:r,has_newer:o,loading:i,fetching:a}=n.state.value,l=n.firstUnread(t.unreadLine.value,t.user),{scroller:u,isAtEnd:d,found:f,onScroll:m,onGesture:h}=Pp(t,e,l),[p,v]=y(),[x,_]=y(),M=t.state.value.status==="live",T=r.length>0;C(()=>{M&&T&&Ym(t,e)},[t,e,M,T]);let L=n.move.value?.to==="unread"&&!l&&a&&t.state.value.status!=="connecting",U=Vm(e,t.keys.warnings.value,t.user),I=r.find(({key:B})=>B===x)??r.findLast(B=>!lt(B)),j=r.map((B,k)=>s(yp,{app:t,chat:e,item:B,...gp(r,k,l),lines:U.get(k),isFound:B.key===f,hasMenu:B.key===p?.key,isTabStop:B===I,openMenu:v},B.key)),P=p&&n.find(p.key);return s("div",{class:"timeline-frame",children:[s("div",{class:"timeline",ref:u,role:"log",tabIndex:I?-1:0,"aria-label":c("chat-messages-with",{name:e.name.value}),"aria-live":"off",onScroll:m,onWheel:h,onTouchMove:h,onKeyDown:l_,onFocusIn:({target:B})=>_(B.closest("[data-key]")?.dataset.key),children:s("div",{class:"timeline-column",children:[L?s(Op,{}):s(u_,{app:t,chat:e}),!L&&j,!o&&!i&&s(cc,{app:t,lines:U.get(r.length)}),!o&&!i&&s(d_,{app:t,chat:e})]})}),n.move.value?.isRead&&s(f_,{app:t,chat:e}),!d&&s("div",{class:"to-end",children:[e.unread>0&&s("span",{class:"badge",children:e.unread>99?"99+":e.unread}),s(q,{icon:"down",label:c("chat-to-newest"),onClick:()=>t.toEnd(e)})]}),p&&P?.type==="message"&&s(ep,{app:t,chat:e,item:P,request:p,close:()=>v(void 0)},p.key)]})}function l_(t){let e=t.target;if(e.closest("dialog"))return;t.key==="Escape"&&tc()&&t.stopPropagation();let n={ArrowUp:-1,ArrowDown:1}[t.key],r=[...t.currentTarget.querySelectorAll("article")],o=r.indexOf(e);if(n===void 0||o<0)return;let i=e.getBoundingClientRect(),a=t.currentTarget.getBoundingClientRect();if(i.height>a.height&&(n<0?i.top<a.top-1:i.bottom>a.bottom+1))return;t.preventDefault();let l=r[o+n];l?.focus({preventScroll:!0}),l?.scrollIntoView({block:"nearest"}),!l&&n>0&&tc()}function u_({app:t,chat:e}){let{items:n,has_older:r,fetching:o,loading:i,error:a}=e.timeline.state.value;if(a&&n.length===0)return s("p",{class:"change",children:he(a.code)});let l=r||n.length===0&&o&&e.lastSeq.value>0;if(l&&o&&t.state.value.status==="connecting")return s("p",{class:"change",children:c("chat-older-offline")});if(i||l&&n.length===0)return s(Op,{});if(l)return s("span",{class:"spinner spinner-line","aria-hidden":"true"});let u=e.user!==void 0&&e.user!==t.user&&id(e.user)&&!ba(e),d=e.isGroup?"chat-beginning-of-group":"chat-beginning";return s("div",{class:"beginning",children:[s("p",{children:le(e.lastSeq.value===0?"chat-say-hello":d,{name:s("strong",{children:e.name.value})})}),u&&s("p",{children:No({is:"unknown",user:e.user??""})})]})}function d_({app:t,chat:e}){let n=e.waiting.value,r=n.map(({number:o,failed:i})=>i?void 0:t.keys.waits.value.get(o)).findLast(Boolean);return s(A,{children:[r&&s(Ap,{app:t,chat:e,wait:r}),e.lost.value.map(o=>s(bp,{app:t,message:o},o.outbox_number)),n.filter(Tt).map(o=>o.failed&&s(vp,{app:t,outgoing:o,refusal:o.failed},o.number)),e.typing.value.size>0&&s("div",{class:"message opens closes",children:s("div",{class:"bubble bubble-typing",role:"status","aria-label":c("chat-typing-names",{names:[...e.typing.value].map(O).join(", "),count:e.typing.value.size}),children:[s("span",{}),s("span",{}),s("span",{})]})})]})}function f_({app:t,chat:e}){if(!e.timeline.state.value.fetching)return null;let n=e.unfetched.value;return s("div",{class:"fetching",children:[s("span",{class:"spinner","aria-hidden":"true"}),s("span",{role:"status",children:c("chat-fetching")}),n>0&&s("small",{children:c("chat-fetching-left",{count:n})}),s("button",{type:"button",class:"link",onClick:()=>t.toEnd(e),children:c("chat-to-newest")})]})}function Op(){return s("div",{class:"timeline-skeleton",role:"status","aria-label":c("chat-loading-messages"),children:[62,38,70,30,52,44].map((t,e)=>s("span",{class:`skeleton skeleton-bubble w-${t}${e%3===1?" is-own":""}`},t))})}var Ms=3600,Os=24*Ms,m_=[Ms,8*Ms,Os,7*Os,28*Os,90*Os];function Mp({app:t,chat:e}){let{timer:n,items:r}=e.timeline.state.value;if(!t.keys.isOn||n===null&&e.encryption.value?.allows_plain)return null;let o=r.findLast(({type:u,sending:d})=>u==="timer"&&d),i=o?.type==="timer"?o.seconds:n,a=e.isWritable&&(!e.isGroup||e.isAdmin),l=[...new Set([...m_,i??Ms])].sort((u,d)=>u-d);return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("timer-setting")}),s("small",{children:a||!e.isGroup?c("timer-hint"):c("timer-admins-only")})]}),s("select",{class:"field field-small",disabled:!a,value:i??0,onChange:({currentTarget:{value:u}})=>{t.run(()=>t.iris.setTimer(e.with,Number(u)||null))},children:[s("option",{value:0,children:c("timer-off")}),l.map(u=>s("option",{value:u,children:Jn(u)},u))]})]})}function Tp({chat:t}){let{timer:e}=t.timeline.state.value;if(e===null)return null;let n=c("timer-mark",{duration:Jn(e)});return s("span",{class:"timer-mark",role:"img","aria-label":n,title:n,children:[s(S,{name:"timer",size:13}),s("span",{children:Jn(e)})]})}function Ip({app:t,chat:e}){let n=t.tool.value==="find",r=o=>{t.tool.value=o?"find":"none"};return p_(t,e),s("section",{class:"conversation","aria-label":c("chat-with",{name:e.name.value}),children:[s("header",{class:"bar",children:[s(q,{icon:"back",label:c("list-all-chats"),class:"only-phone",onClick:()=>t.openChat(void 0)}),s("button",{type:"button",class:"bar-person",onClick:()=>t.panel.value="info",title:c("chat-about",{name:e.name.value}),children:[s(ee,{name:e.name.value,size:"s",group:e.isGroup,online:e.online.value}),s("span",{class:"bar-text",children:[s("h2",{children:e.name.value}),s("span",{class:"bar-facts",children:[s(g_,{app:t,chat:e}),s(Tp,{chat:e})]})]})]}),s(Bm,{app:t,chat:e}),s(q,{icon:"search",label:c("search-in-chat"),pressed:n,onClick:()=>r(!n)}),s(q,{icon:"info",label:c("chat-info"),onClick:()=>t.panel.value=t.panel.value==="info"?"none":"info"})]}),s(sm,{app:t,chat:e}),n&&s(zm,{app:t,chat:e,close:()=>r(!1)}),s(Cp,{app:t,chat:e},e.key),s(Dm,{app:t,chat:e}),s(vs,{app:t}),s(h_,{app:t,chat:e})]})}function p_(t,e){let n=t.state.value.status==="live";C(()=>{!n||e.group===void 0||e.standing.value==="gone"||t.iris.groups.get(e.group).then(r=>e.about.value=r,()=>{})},[e,n,e.standing.value,e.lastChange.value]),C(()=>{e.user!==void 0&&Co(e.user)},[e,e.online.value])}function h_({app:t,chat:e}){let n=e.group??"",r=a=>{t.run(a).then(()=>t.refresh())},[o,i]=y(!1);return e.standing.value==="invited"?s("div",{class:"composer-note",children:[s("p",{children:c("chat-invited")}),s("button",{type:"button",class:"button",onClick:()=>r(()=>t.iris.groups.accept(n)),children:c("chat-join")}),s("button",{type:"button",class:"link",onClick:()=>i(!0),children:c("chat-decline")}),o&&s(Ve,{title:c("chat-decline-title"),text:c("chat-decline-text",{name:e.name.value}),verb:c("chat-decline-verb"),work:()=>t.iris.groups.leave(n).then(()=>t.refresh()),close:()=>i(!1)})]}):e.standing.value==="gone"?s("p",{class:"composer-note",children:c("chat-gone")}):e.blocked.value?s("p",{class:"composer-note",children:[c("chat-blocked",{name:e.name.value}),s("button",{type:"button",class:"link",onClick:()=>r(()=>t.iris.unblock(e.user??"")),children:c("chat-unblock")})]}):e.isWritable?s(A,{children:[s(Tm,{app:t,chat:e},e.key),s(Im,{app:t,chat:e})]}):s("p",{class:"composer-note",children:c("chat-only-admins")})}function g_({app:t,chat:e}){let{status:n,reason:r}=t.state.value;if(n==="connecting"&&r)return s("span",{class:"bar-status",children:c("chat-no-connection")});if(e.typing.value.size>0){let o=[...e.typing.value].map(O);return s("span",{class:"bar-status is-typing",children:e.isGroup?c("chat-typing-names",{names:o.join(", "),count:o.length}):c("chat-typing")})}if(e.isGroup){let o=e.standing.value==="gone"?void 0:e.about.value?.members;return o===void 0?null:s("span",{class:"bar-status",children:c("chat-members",{count:o})})}return e.online.value?s("span",{class:"bar-status is-online",children:c("chat-online")}):Oo(e.user??"")?s("span",{class:"bar-status",children:c("chat-suspended")}):e.lastSeen.value!==null?s("span",{class:"bar-status",children:Lf(e.lastSeen.value)}):null}function Rp({app:t}){let e=t.list.value.length>0;return s("section",{class:"conversation nothing-open","aria-label":c("chat-none-open"),children:[s(ge,{size:72}),s("h2",{children:e?c("chat-pick"):c("chat-hello",{name:O(t.user)})}),s("p",{children:e?c("chat-pick-hint"):c("chat-hello-hint")}),s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:[s(S,{name:"compose",size:18})," ",c("list-new-chat")]})]})}var Bt=(t=>(t[t.Border=-1]="Border",t[t.Data=0]="Data",t[t.Function=1]="Function",t[t.Position=2]="Position",t[t.Timing=3]="Timing",t[t.Alignment=4]="Alignment",t))(Bt||{}),y_=[0,1],Dp=[1,0],Lp=[2,3],jp=[3,2],v_={L:y_,M:Dp,Q:Lp,H:jp},b_=/^\d*$/,w_=/^[A-Z0-9 $%*+./:-]*$/,uc="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:",pc=1,hc=40,Np=3,__=3,Ts=40,k_=10,Bp=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]],Fp=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]],dc=class{constructor(e,n,r,o){if(this.version=e,this.ecc=n,e<pc||e>hc)throw new RangeError("Version value out of range");if(o<-1||o>7)throw new RangeError("Mask value out of range");this.size=e*4+17;let i=Array.from({length:this.size}).fill(!1);for(let l=0;l<this.size;l++)this.modules.push(i.slice()),this.types.push(i.map(()=>0));this.drawFunctionPatterns();let a=this.addEccAndInterleave(r);if(this.drawCodewords(a),o===-1){let l=1e9;for(let u=0;u<8;u++){this.applyMask(u),this.drawFormatBits(u);let d=this.getPenaltyScore();d<l&&(o=u,l=d),this.applyMask(u)}}this.mask=o,this.applyMask(o),this.drawFormatBits(o)}size;mask;modules=[];types=[];getModule(e,n){return e>=0&&e<this.size&&n>=0&&n<this.size&&this.modules[n][e]}drawFunctionPatterns(){for(let r=0;r<this.size;r++)this.setFunctionModule(6,r,r%2===0,Bt.Timing),this.setFunctionModule(r,6,r%2===0,Bt.Timing);this.drawFinderPattern(3,3),this.drawFinderPattern(this.size-4,3),this.drawFinderPattern(3,this.size-4);let e=this.getAlignmentPatternPositions(),n=e.length;for(let r=0;r<n;r++)for(let o=0;o<n;o++)r===0&&o===0||r===0&&o===n-1||r===n-1&&o===0||this.drawAlignmentPattern(e[r],e[o]);this.drawFormatBits(0),this.drawVersion()}drawFormatBits(e){let n=this.ecc[1]<<3|e,r=n;for(let i=0;i<10;i++)r=r<<1^(r>>>9)*1335;let o=(n<<10|r)^21522;for(let i=0;i<=5;i++)this.setFunctionModule(8,i,Ye(o,i));this.setFunctionModule(8,7,Ye(o,6)),this.setFunctionModule(8,8,Ye(o,7)),this.setFunctionModule(7,8,Ye(o,8));for(let i=9;i<15;i++)this.setFunctionModule(14-i,8,Ye(o,i));for(let i=0;i<8;i++)this.setFunctionModule(this.size-1-i,8,Ye(o,i));for(let i=8;i<15;i++)this.setFunctionModule(8,this.size-15+i,Ye(o,i));this.setFunctionModule(8,this.size-8,!0)}drawVersion(){if(this.version<7)return;let e=this.version;for(let r=0;r<12;r++)e=e<<1^(e>>>11)*7973;let n=this.version<<12|e;for(let r=0;r<18;r++){let o=Ye(n,r),i=this.size-11+r%3,a=Math.floor(r/3);this.setFunctionModule(i,a,o),this.setFunctionModule(a,i,o)}}drawFinderPattern(e,n){for(let r=-4;r<=4;r++)for(let o=-4;o<=4;o++){let i=Math.max(Math.abs(o),Math.abs(r)),a=e+o,l=n+r;a>=0&&a<this.size&&l>=0&&l<this.size&&this.setFunctionModule(a,l,i!==2&&i!==4,Bt.Position)}}drawAlignmentPattern(e,n){for(let r=-2;r<=2;r++)for(let o=-2;o<=2;o++)this.setFunctionModule(e+o,n+r,Math.max(Math.abs(o),Math.abs(r))!==1,Bt.Alignment)}setFunctionModule(e,n,r,o=Bt.Function){this.modules[n][e]=r,this.types[n][e]=o}addEccAndInterleave(e){let n=this.version,r=this.ecc;if(e.length!==Is(n,r))throw new RangeError("Invalid argument");let o=Fp[r[0]][n],i=Bp[r[0]][n],a=Math.floor(fc(n)/8),l=o-a%o,u=Math.floor(a/o),d=[],f=T_(i);for(let h=0,p=0;h<o;h++){let v=e.slice(p,p+u-i+(h<l?0:1));p+=v.length;let x=I_(v,f);h<l&&v.push(0),d.push(v.concat(x))}let m=[];for(let h=0;h<d[0].length;h++)d.forEach((p,v)=>{(h!==u-i||v>=l)&&m.push(p[h])});return m}drawCodewords(e){if(e.length!==Math.floor(fc(this.version)/8))throw new RangeError("Invalid argument");let n=0;for(let r=this.size-1;r>=1;r-=2){r===6&&(r=5);for(let o=0;o<this.size;o++)for(let i=0;i<2;i++){let a=r-i,u=(r+1&2)===0?this.size-1-o:o;!this.types[u][a]&&n<e.length*8&&(this.modules[u][a]=Ye(e[n>>>3],7-(n&7)),n++)}}}applyMask(e){if(e<0||e>7)throw new RangeError("Mask value out of range");for(let n=0;n<this.size;n++)for(let r=0;r<this.size;r++){let o;switch(e){case 0:o=(r+n)%2===0;break;case 1:o=n%2===0;break;case 2:o=r%3===0;break;case 3:o=(r+n)%3===0;break;case 4:o=(Math.floor(r/3)+Math.floor(n/2))%2===0;break;case 5:o=r*n%2+r*n%3===0;break;case 6:o=(r*n%2+r*n%3)%2===0;break;case 7:o=((r+n)%2+r*n%3)%2===0;break;default:throw new Error("Unreachable")}!this.types[n][r]&&o&&(this.modules[n][r]=!this.modules[n][r])}}getPenaltyScore(){let e=0;for(let i=0;i<this.size;i++){let a=!1,l=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[i][d]===a?(l++,l===5?e+=Np:l>5&&e++):(this.finderPenaltyAddHistory(l,u),a||(e+=this.finderPenaltyCountPatterns(u)*Ts),a=this.modules[i][d],l=1);e+=this.finderPenaltyTerminateAndCount(a,l,u)*Ts}for(let i=0;i<this.size;i++){let a=!1,l=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[d][i]===a?(l++,l===5?e+=Np:l>5&&e++):(this.finderPenaltyAddHistory(l,u),a||(e+=this.finderPenaltyCountPatterns(u)*Ts),a=this.modules[d][i],l=1);e+=this.finderPenaltyTerminateAndCount(a,l,u)*Ts}for(let i=0;i<this.size-1;i++)for(let a=0;a<this.size-1;a++){let l=this.modules[i][a];l===this.modules[i][a+1]&&l===this.modules[i+1][a]&&l===this.modules[i+1][a+1]&&(e+=__)}let n=0;for(let i of this.modules)n=i.reduce((a,l)=>a+(l?1:0),n);let r=this.size*this.size,o=Math.ceil(Math.abs(n*20-r*10)/r)-1;return e+=o*k_,e}getAlignmentPatternPositions(){if(this.version===1)return[];{let e=Math.floor(this.version/7)+2,n=this.version===32?26:Math.ceil((this.version*4+4)/(e*2-2))*2,r=[6];for(let o=this.size-7;r.length<e;o-=n)r.splice(1,0,o);return r}}finderPenaltyCountPatterns(e){let n=e[1],r=n>0&&e[2]===n&&e[3]===n*3&&e[4]===n&&e[5]===n;return(r&&e[0]>=n*4&&e[6]>=n?1:0)+(r&&e[6]>=n*4&&e[0]>=n?1:0)}finderPenaltyTerminateAndCount(e,n,r){return e&&(this.finderPenaltyAddHistory(n,r),n=0),n+=this.size,this.finderPenaltyAddHistory(n,r),this.finderPenaltyCountPatterns(r)}finderPenaltyAddHistory(e,n){n[0]===0&&(e+=this.size),n.pop(),n.unshift(e)}};function Ze(t,e,n){if(e<0||e>31||t>>>e)throw new RangeError("Value out of range");for(let r=e-1;r>=0;r--)n.push(t>>>r&1)}function Ye(t,e){return(t>>>e&1)!==0}var vr=class{constructor(e,n,r){if(this.mode=e,this.numChars=n,this.bitData=r,n<0)throw new RangeError("Invalid argument");this.bitData=r.slice()}getData(){return this.bitData.slice()}},S_=[1,10,12,14],P_=[2,9,11,13],x_=[4,8,16,16];function Up(t,e){return t[Math.floor((e+7)/17)+1]}function Kp(t){let e=[];for(let n of t)Ze(n,8,e);return new vr(x_,t.length,e)}function E_(t){if(!Wp(t))throw new RangeError("String contains non-numeric characters");let e=[];for(let n=0;n<t.length;){let r=Math.min(t.length-n,3);Ze(Number.parseInt(t.substring(n,n+r),10),r*3+1,e),n+=r}return new vr(S_,t.length,e)}function A_(t){if(!$p(t))throw new RangeError("String contains unencodable characters in alphanumeric mode");let e=[],n;for(n=0;n+2<=t.length;n+=2){let r=uc.indexOf(t.charAt(n))*45;r+=uc.indexOf(t.charAt(n+1)),Ze(r,11,e)}return n<t.length&&Ze(uc.indexOf(t.charAt(n)),6,e),new vr(P_,t.length,e)}function C_(t){return t===""?[]:Wp(t)?[E_(t)]:$p(t)?[A_(t)]:[Kp(M_(t))]}function Wp(t){return b_.test(t)}function $p(t){return w_.test(t)}function O_(t,e){let n=0;for(let r of t){let o=Up(r.mode,e);if(r.numChars>=1<<o)return Number.POSITIVE_INFINITY;n+=4+o+r.bitData.length}return n}function M_(t){t=encodeURI(t);let e=[];for(let n=0;n<t.length;n++)t.charAt(n)!=="%"?e.push(t.charCodeAt(n)):(e.push(Number.parseInt(t.substring(n+1,n+3),16)),n+=2);return e}function fc(t){if(t<pc||t>hc)throw new RangeError("Version number out of range");let e=(16*t+128)*t+64;if(t>=2){let n=Math.floor(t/7)+2;e-=(25*n-10)*n-55,t>=7&&(e-=36)}return e}function Is(t,e){return Math.floor(fc(t)/8)-Bp[e[0]][t]*Fp[e[0]][t]}function T_(t){if(t<1||t>255)throw new RangeError("Degree out of range");let e=[];for(let r=0;r<t-1;r++)e.push(0);e.push(1);let n=1;for(let r=0;r<t;r++){for(let o=0;o<e.length;o++)e[o]=mc(e[o],n),o+1<e.length&&(e[o]^=e[o+1]);n=mc(n,2)}return e}function I_(t,e){let n=e.map(r=>0);for(let r of t){let o=r^n.shift();n.push(0),e.forEach((i,a)=>n[a]^=mc(i,o))}return n}function mc(t,e){if(t>>>8||e>>>8)throw new RangeError("Byte out of range");let n=0;for(let r=7;r>=0;r--)n=n<<1^(n>>>7)*285,n^=(e>>>r&1)*t;return n}function R_(t,e,n=1,r=40,o=-1,i=!0){if(!(pc<=n&&n<=r&&r<=hc)||o<-1||o>7)throw new RangeError("Invalid value");let a,l;for(a=n;;a++){let m=Is(a,e)*8,h=O_(t,a);if(h<=m){l=h;break}if(a>=r)throw new RangeError("Data too long")}for(let m of[Dp,Lp,jp])i&&l<=Is(a,m)*8&&(e=m);let u=[];for(let m of t){Ze(m.mode[0],4,u),Ze(m.numChars,Up(m.mode,a),u);for(let h of m.getData())u.push(h)}let d=Is(a,e)*8;Ze(0,Math.min(4,d-u.length),u),Ze(0,(8-u.length%8)%8,u);for(let m=236;u.length<d;m^=253)Ze(m,8,u);let f=Array.from({length:Math.ceil(u.length/8)},()=>0);return u.forEach((m,h)=>f[h>>>3]|=m<<7-(h&7)),new dc(a,e,f,o)}function Hp(t,e){let{ecc:n="L",boostEcc:r=!1,minVersion:o=1,maxVersion:i=40,maskPattern:a=-1,border:l=1}=e||{},u=typeof t=="string"?C_(t):Array.isArray(t)?[Kp(t)]:void 0;if(!u)throw new Error(`uqr only supports encoding string and binary data, but got: ${typeof t}`);let d=R_(u,v_[n],o,i,a,r),f=N_({version:d.version,maskPattern:d.mask,size:d.size,data:d.modules,types:d.types},l);return e?.invert&&(f.data=f.data.map(m=>m.map(h=>!h))),e?.onEncoded?.(f),f}function N_(t,e=1){if(!e)return t;let{size:n}=t,r=n+e*2;t.size=r,t.data.forEach(i=>{for(let a=0;a<e;a++)i.unshift(!1),i.push(!1)});for(let i=0;i<e;i++)t.data.unshift(Array.from({length:r},a=>!1)),t.data.push(Array.from({length:r},a=>!1));let o=Bt.Border;t.types.forEach(i=>{for(let a=0;a<e;a++)i.unshift(o),i.push(o)});for(let i=0;i<e;i++)t.types.unshift(Array.from({length:r},a=>o)),t.types.push(Array.from({length:r},a=>o));return t}var D_=4;function qp({text:t,label:e}){let{size:n,data:r}=Hp(t,{ecc:"M",border:D_}),o=r.flatMap((i,a)=>i.map((l,u)=>l?`M${u} ${a}h1v1h-1z`:""));return s("svg",{class:"qr",role:"img","aria-label":e,viewBox:`0 0 ${n} ${n}`,"shape-rendering":"crispEdges",children:[s("rect",{width:n,height:n,fill:"#fff"}),s("path",{d:o.join(""),fill:"#000"})]})}function Xp(t){return t.app.keys.devices.value?s(L_,{...t}):null}function L_({app:t,close:e}){let n=t.keys.devices.value??[],[r]=y(()=>new Set(n.map(({device:i})=>i))),o=n.find(i=>!r.has(i.device)&&i.state!=="without_keys")?.state;return C(()=>{o==="approved"&&(e(),N(Ha))},[o,e]),o===void 0?s(j_,{app:t,close:e}):s(hs,{app:t,close:e})}function j_({app:t,close:e}){let[n,r]=y(),o=()=>mt(t.user,"device-code").then(r,a=>{e(),N(ot(a))});C(()=>{o()},[]),C(()=>{if(typeof n!="object")return;let a=setTimeout(()=>r("expired"),n.expires_in_s*1e3);return()=>clearTimeout(a)},[n]);let i=()=>{t.dialog.value="approve"};return n===void 0?null:s(V,{title:c("add-device"),close:e,children:s("div",{class:"form adding",children:[n==="expired"?s(B_,{ask:o}):s(F_,{user:t.user,code:n.code,minutes:Math.round(n.expires_in_s/60)}),t.keys.asking.value.length>0&&s("button",{type:"button",class:"link",onClick:i,children:c("adding-device-shows-code-already")})]})})}function B_({ask:t}){return s(A,{children:[s("p",{role:"status",children:c("adding-code-has-run-out")}),s("button",{type:"button",class:"button",onClick:()=>{t()},children:c("adding-show-new-code")})]})}function F_({user:t,code:e,minutes:n}){let r=cf({user:t,code:e});return s(A,{children:[Ce.value!==void 0&&s(U_,{user:t,link:r}),s("p",{children:c("adding-scan-with-camera-phone")}),s(qp,{text:r,label:c("adding-qr-code-signs-phone")}),s("p",{class:"form-note",children:c("adding-or-open-on-new",{address:Ht(),user:t})}),s("p",{class:"digits sign-in-code",children:e}),s("p",{class:"hint",children:le("adding-works-once-within-minutes",{minutes:n,command:s("code",{children:"iris sign-in"})})})]})}function U_({user:t,link:e}){let[n,r]=y(!0);return C(()=>{ft(t).then(({password:o})=>r(o),console.error)},[t]),s(A,{children:[s("p",{children:c("adding-open-new-address-sign")}),!n&&s("p",{class:"form-note",children:c("adding-passkey-works-only-at")}),s("a",{class:"button",href:e,target:"_blank",rel:"noreferrer",children:c("adding-open",{address:Ce.value??""})}),s("h3",{children:c("adding-another-device")})]})}var zp=100,K_=2e3;function br(t,e){let[n,r]=y([]);C(()=>{ct()&&Vi(zp).then(r,()=>{})},[]);let o=i=>[...new Set(i)].filter(a=>a!==t&&!Oo(a)).sort((a,l)=>O(a).localeCompare(O(l)));return{users:o([...e,...n]),hasMore:n.length>=zp,everybody:async()=>o(ct()?await Vi(K_+1):e)}}function Rs({add:t}){return s("button",{type:"button",class:"pick",onClick:t,children:[s("span",{class:"avatar avatar-s avatar-icon",children:s(S,{name:"people"})}),c("colleagues-everybody"),s(S,{name:"plus",size:18})]})}function Ns({users:t,add:e}){let n=(r,o)=>{let i=r.nextElementSibling??r.previousElementSibling;i instanceof HTMLElement&&i.focus(),e(o)};return s(A,{children:t.map(r=>s("button",{type:"button",class:"pick",onClick:o=>n(o.currentTarget,r),children:[s(ee,{name:O(r),size:"s"}),s(Ae,{user:r}),s(S,{name:"plus",size:18})]},r))})}function Gp({app:t}){let e=()=>t.dialog.value="none";switch(t.dialog.value){case"newChat":return s(W_,{app:t,close:e});case"newGroup":return s(H_,{app:t,close:e});case"signOut":return s(ps,{app:t,close:e});case"addDevice":return s(Xp,{app:t,close:e});case"approve":return s(hs,{app:t,close:e});case"recoveryKey":return s(dr,{app:t,close:e});case"replaceRecoveryKey":return s(dr,{app:t,close:e,isReplacing:!0});case"resetIdentity":return s(ms,{app:t,close:e});case"turnOnEncryption":return s(Lm,{app:t,close:e});default:return null}}function W_({app:t,close:e}){let[n,r]=y(""),o=br(t.user,or(t.chats.value.values())).users,{typed:i,matches:a}=mr(n,[...o,t.user]),l=a.filter(m=>m!==t.user),u=gr(i),d=m=>{e(),t.openChat(t.chatWith(m))},f=pr(n,i,d);return s(Je,{title:c("dialogs-new-chat"),close:e,children:s("form",{onSubmit:m=>{m.preventDefault(),f()},children:[s("input",{class:"field",autofocus:!0,placeholder:c("name-of-person"),"aria-label":c("name-of-person"),"aria-describedby":"name-hint",autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:n,onInput:m=>r(m.currentTarget.value)}),s(hr,{id:"name-hint",typed:i}),s("div",{class:"pick-list",children:[t.can("group_create")&&i.is==="nothing"&&s("button",{type:"button",class:"pick",onClick:()=>t.dialog.value="newGroup",children:[s("span",{class:"avatar avatar-m avatar-icon",children:s(S,{name:"people"})}),c("dialogs-new-group")]}),u!==void 0&&!l.includes(u)&&!o.includes(u)&&s("button",{type:"submit",class:"pick",children:[s(ee,{name:u}),s("span",{children:le("dialogs-chat-with",{name:s("strong",{children:u})})})]}),l.map(m=>s("button",{type:"button",class:"pick",onClick:()=>d(m),children:[s(ee,{name:O(m)}),s(Ae,{user:m})]},m))]})]})})}function $_(t,e){return[...t?["admins_add"]:[],...e?["open_history"]:[]]}function H_({app:t,close:e}){let[n,r]=y(""),[o,i]=y(""),[a,l]=y([]),[u,d]=y(!1),[f,m]=y(!0),[h,p]=y(!1),{users:v,everybody:x}=br(t.user,or(t.chats.value.values())),{typed:_,matches:M}=mr(o,v),T=P=>{P!==t.user&&!a.includes(P)&&l([...a,P]),i("")},L=pr(o,_,T),U=()=>{t.run(async()=>{let P=await x();l(B=>[...new Set([...B,...P])])})},I=M.filter(P=>P!==t.user&&!a.includes(P)),j=async()=>{d(!0);let P="",B=await t.run(async()=>{P=await t.iris.groups.create({name:n.trim(),members:a,policy:$_(f,h)})});d(!1),B&&(e(),await t.refresh(),t.openChat(t.chatIn(P)))};return s(Je,{title:c("dialogs-new-group-text"),close:e,children:s("form",{onSubmit:P=>{P.preventDefault(),n.trim()!==""&&!u&&j()},children:[s("input",{class:"field",autofocus:!0,placeholder:c("name-of-group"),"aria-label":c("name-of-group"),dir:"auto",maxLength:100,value:n,onInput:P=>r(P.currentTarget.value)}),a.length>1&&s("p",{class:"hint chips-count",children:[c("dialogs-members-with-you",{count:a.length+1}),s("button",{type:"button",class:"link",onClick:()=>l([]),children:c("dialogs-clear")})]}),s("div",{class:"chips",children:a.map(P=>s("span",{class:"chip",children:[O(P),s(q,{icon:"close",label:c("leave-out-user",{user:P}),onClick:()=>l(a.filter(B=>B!==P))})]},P))}),s("input",{class:"field",placeholder:c("dialogs-add-people"),"aria-label":c("dialogs-add-people"),autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:o,onInput:P=>i(P.currentTarget.value),onKeyDown:P=>{P.key==="Enter"&&(P.preventDefault(),L())}}),s(hr,{typed:_}),s("div",{class:"pick-list pick-list-short",children:[_.is==="nothing"&&I.length>1&&s(Rs,{add:U}),s(Ns,{users:I,add:T})]}),s(te,{label:c("dialogs-add-people-without-asking"),hint:c("dialogs-off-they-are-invited"),on:f,set:m}),s(te,{label:c("new-members-see-older"),on:h,set:p}),s("button",{type:"submit",class:"button button-wide",disabled:n.trim()===""||u,children:c("dialogs-create-group")})]})})}function Jp(){let t=e=>{(e.isComposing||e.keyCode===229)&&e.stopImmediatePropagation()};addEventListener("keydown",t,{capture:!0})}function Vp(){addEventListener("keydown",t=>{let{target:e,key:n,altKey:r}=t;!(e instanceof HTMLSelectElement)||!n.startsWith("Arrow")||r||!("showPicker"in e)||(t.preventDefault(),e.showPicker())})}var q_={approved:"",asks_for_approval:c("devices-waits-for-your-approval"),without_keys:c("devices-cannot-read-your-messages")};function Yp({app:t,close:e}){let n=t.keys.devices.value,r=t.keys.warnings.value.findLast(({user:i,conversation:a})=>i===t.user&&a===void 0),o=X_(t,n);return C(()=>{t.keys.readDevices()},[]),s(Lt,{title:c("devices"),close:e,children:[s("p",{class:"hint",children:c("devices-use-iris-on-these")}),r&&s("p",{class:"hint is-wrong",children:[ke(r.at),": ",Mt(r,t.user)]}),!n&&s("span",{class:"skeleton skeleton-block",role:"status","aria-label":c("devices-loading-devices")}),s("ul",{class:"device-list",children:n?.map(i=>s(z_,{app:t,device:i,isSignedOut:o?.includes(i.device)===!1},i.device))}),t.session.isAccount&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="addDevice",children:[s(S,{name:"devices"})," ",c("add-device")]}),t.keys.isReady.value&&s(Zf,{app:t})]})}function X_(t,e){let[n,r]=y();return C(()=>{t.session.isAccount&&F("account/signed-in",{user:t.user}).then(o=>r(o.devices),()=>r(void 0))},[t,e]),n}function z_({app:t,device:e,isSignedOut:n}){let[r,o]=y(!1),{session:i,current:a,state:l}=e;return s("li",{class:"device",children:[s(S,{name:"devices"}),s("div",{class:"device-text",children:[s(J_,{app:t,device:e}),s("small",{title:i?c("devices-first-seen",{time:ke(i.registered_at)}):void 0,children:[a&&s("em",{children:[c("devices-this-browser")," "]}),n&&i?.online===!1&&s("em",{children:[c("devices-signed-out")," "]}),t.keys.isOn&&q_[l],i?i.online?s("span",{class:"is-online",children:c("devices-connected")}):c("devices-last-here",{time:Ge(i.last_login)}):c("devices-will-leave-list-by")]})]}),l==="asks_for_approval"&&!a&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:c("approve")}),s(q,{icon:"trash",label:c("devices-revoke",{device:rr(e)}),pressed:r,onClick:()=>o(!r)}),r&&s(G_,{app:t,device:e})]})}function G_({app:t,device:e}){let{current:n,state:r}=e,o=async i=>{let{encryption:a}=t.iris;await t.run(()=>r==="asks_for_approval"?a.refuse(e.device):t.keys.revoke(e.device,i),c("devices-device-is-removed")),await t.keys.readDevices()};return n?s(Ds,{label:c("sign-out"),text:c("devices-deletes-copy-messages-in"),act:()=>t.signOut()}):r!=="approved"?s(Ds,{label:c("devices-revoke-for-ever"),text:c("devices-device-is-signed-out"),act:()=>o(!1)}):s(A,{children:[s(Ds,{label:c("devices-revoke-for-ever"),text:c("devices-if-no-longer-use"),act:()=>o(!1)}),s(Ds,{label:c("revoke-as-lost-or"),text:c("devices-if-somebody-else-may"),isDanger:!0,act:()=>o(!0)})]})}function Ds({label:t,text:e,isDanger:n=!1,act:r}){let o=sl();return s("div",{class:"device-choice",children:[s("p",{id:o,children:e}),s("button",{type:"button",class:`button ${n?"button-danger":"button-quiet is-danger"}`,"aria-describedby":o,onClick:()=>{r()},children:t})]})}function J_({app:t,device:e}){let[n,r]=y(),o=async()=>{let i=(n??"").trim();r(void 0),!(i===""||i===e.session?.label)&&(await t.run(()=>t.iris.devices.rename(e.device,i),c("renamed")),await t.keys.readDevices())};return e.session?n===void 0?s("button",{type:"button",class:"device-name",title:c("rename"),onClick:()=>r(e.session?.label??""),children:rr(e)}):s("input",{class:"field field-small",autofocus:!0,"aria-label":c("devices-name-of-device"),maxLength:64,value:n,onInput:i=>r(i.currentTarget.value),onBlur:()=>{o()},onKeyDown:i=>{i.key==="Enter"&&i.currentTarget.blur()}}):s("span",{class:"device-name",children:c("devices-device-that-was-signed")})}var Zp=512,V_=[{policy:"open_history",label:c("new-members-see-older"),hint:c("group-settings-turning-off-takes-nothing")},{policy:"only_admins_write",label:c("group-settings-only-admins-write")},{policy:"members_describe",label:c("group-settings-all-members-change-name")},{policy:"members_invite",label:c("group-settings-all-members-invite-people")},{policy:"admins_add",label:c("group-settings-admins-add-people-without")},{policy:"members_add",label:c("group-settings-all-members-add-people")}];function Qp(t){let{role:e,policy:n,description:r,name:o}=t.about,[i,a]=y(!1),l=e==="owner"||e==="admin",u=l||e==="member"&&n.includes("members_describe");return s(A,{children:[u&&s(Y_,{...t},o),s("div",{class:"group-description",children:[r!==""&&s("p",{dir:"auto",children:r}),u&&s("button",{type:"button",class:"link",onClick:()=>a(!0),children:r===""?c("group-settings-add-description"):c("group-settings-change-description")})]}),s(Q_,{...t,isFixed:!l}),i&&s(Z_,{...t,close:()=>a(!1)})]})}function Y_({app:t,about:e,reload:n}){let[r,o]=y(e.name);return s("form",{class:"inline-form",onSubmit:i=>{i.preventDefault(),t.run(()=>t.iris.groups.rename(e.group,r.trim()),c("renamed")).then(n)},children:[s("input",{class:"field","aria-label":c("name-of-group"),dir:"auto",maxLength:100,value:r,onInput:i=>o(i.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:r.trim()===""||r.trim()===e.name,children:c("rename")})]})}function Z_({app:t,about:e,reload:n,close:r}){let o=async i=>{let a=i.replace(/\r\n?/g,`
`).replaceAll("	"," ").trim(),l=new TextEncoder().encode(a).length-Zp;if(l>0)throw new K("invalid_group",c("group-settings-too-long-description-up",{max:String(Zp),excess:String(l)}));await t.iris.groups.describe(e.group,a),await n(),r(),N(c("group-settings-description-is-saved"))};return s(V,{title:c("group-settings-description-of-group"),close:r,isKept:!0,children:s(J,{attempts:$(),submit:i=>o(i("description")),children:[s("label",{children:[c("group-settings-description"),s("textarea",{class:"field",name:"description",rows:5,autofocus:!0,dir:"auto",defaultValue:e.description})]}),s("p",{class:"form-note",children:c("group-settings-members-invited-people-see")}),s("button",{type:"submit",class:"button",children:c("save")})]})})}function Q_({app:t,about:e,reload:n,isFixed:r}){let[o,i]=y(),a=o??e.policy,l=async(u,d)=>{let f=[...a.filter(m=>m!==u),...d?[u]:[]];i(f),await t.run(()=>t.iris.groups.policy(e.group,f)),await n(),i(m=>m===f?void 0:m)};return s("details",{class:"group-policies",children:[s("summary",{children:c("group-settings-permissions")}),r&&s("p",{class:"hint",children:c("group-settings-only-admins-change-these")}),V_.map(({policy:u,...d})=>s(te,{...d,on:a.includes(u),disabled:r,set:f=>{l(u,f)}},u))]})}var eh=100;function th({app:t,chat:e}){let[n,r]=y(null),[o,i]=y(),[a,l]=y(),u=e.about.value,d=e.group??"",f=e.members.value,m=g=>t.run(async()=>{let R=await t.iris.groups.roster(d,eh,g);e.members.value=g===void 0?R.items:[...e.members.value??[],...R.items],r(R.next),e.about.value=await t.iris.groups.get(d),await t.keys.readConversation(e)}),h=e.standing.value==="gone";C(()=>{h||a||m()},[d,e.lastSeq.value,a]);let p=u?.role,v=p==="owner"||p==="admin",x=g=>u?.policy.includes(g)??!1,_=v&&x("admins_add")||x("members_add"),M=p!=="invited"&&(v||x("members_invite")||_),T=g=>f?.some(R=>R.user===g),L=f&&n===null?e.encryption.value?.unconfirmed.filter(g=>!T(g))??[]:[];if(h)return null;let U=(g,R)=>{t.run(g,R).then(()=>m())},I=g=>_?t.iris.groups.add(d,g):t.iris.groups.invite(d,g),j=g=>U(()=>I(g),`${_?c("group-added"):c("invited")} ${O(g)}`),P=_?c("group-add"):c("group-invite"),B=async g=>{let R=await ek(t,d),z=g.filter(ne=>!R.has(ne));z.length===0?N(c("group-everybody-in-group-already")):l(z)},k=()=>i({title:c("group-leave-this-group"),text:c("group-get-no-further-messages",{name:e.name.value,successor:rk(p,u?.members)}),verb:c("group-leave"),work:()=>t.iris.groups.leave(d).then(()=>N(c("group-you-left-group")))});return s(A,{children:[u&&s(Qp,{app:t,about:u,reload:m}),M&&s(ok,{app:t,verb:P,isListed:T,bring:j,offerAll:B}),s("section",{"aria-label":c("members"),children:[s("h3",{children:f&&u?nk(n===null?f.length+L.length:u.members+u.invited):c("members")}),s("ul",{class:"member-list",children:[f?.map(g=>s(ik,{app:t,group:d,member:g,note:sk(e,g.user),mine:p,act:U,confirm:i},g.user)),L.map(g=>s("li",{class:"member",children:[s(ee,{name:O(g),size:"s"}),s("span",{class:"member-name",children:[s(Ae,{user:g}),s("small",{class:"member-note is-wrong",children:c("group-can-read-along-but")})]})]},g))]}),n!==null&&s("button",{type:"button",class:"link",onClick:()=>{m(n)},children:c("show-more")})]}),u&&p!=="invited"&&s(pp,{app:t,group:d,isAdmin:v,lastChange:e.lastChange.value},d),s("button",{type:"button",class:"row-button is-danger",onClick:k,children:[s(S,{name:"leave"})," ",c("group-leave-group")]}),o&&s(Ve,{...o,close:()=>i(void 0)}),a&&s(tk,{users:a,isAdding:_,admit:I,close:()=>l(void 0)})]})}async function ek(t,e){let n=new Set,r;do{let o=await t.iris.groups.roster(e,eh,r);for(let{user:i}of o.items)n.add(i);r=o.next??void 0}while(r!==void 0);return n}function tk({users:t,isAdding:e,admit:n,close:r}){let[o]=y(()=>new Set(t)),[i,a]=y(0);C(()=>()=>o.clear(),[]);let l=async()=>{for(let f of o)await n(f),o.delete(f),a(m=>m+1)},u=t.length===1?c("group-1-person-not-in"):c("group-people-not-in-group",{count:t.length}),d=i===0?c("group-includes-anybody-who-left",{question:u}):c("group-of-done",{done:i,count:t.length});return s(Ve,{title:c(e?"group-add-everybody-question":"group-invite-everybody-question"),text:d,verb:c(e?"group-add-everybody":"group-invite-everybody"),isHarmless:!0,work:l,close:r})}function nk(t){return c("group-member-members",{count:t})}function rk(t,e=0){return e===1&&t!=="invited"?c("group-last-one-so-nobody"):t==="owner"?c("group-another-member-becomes-owner"):""}function ok({app:t,verb:e,isListed:n,bring:r,offerAll:o}){let[i,a]=y(""),[l,u]=y(!1),{users:d,hasMore:f,everybody:m}=br(t.user,or(t.chats.value.values())),{typed:h,matches:p}=mr(i,d),v=p.filter(T=>!n(T)),x=gr(h),_=T=>{a(""),r(T)},M=pr(i,h,_);return s(A,{children:[s("form",{class:"inline-form",onSubmit:T=>{T.preventDefault(),M()},children:[s("input",{class:"field",placeholder:c("name-of-person"),"aria-label":c("group-name-person-bring-in"),autocapitalize:"off",spellcheck:!1,value:i,onFocus:()=>u(!0),onInput:T=>a(T.currentTarget.value)}),s("button",{type:"submit",class:"button",disabled:x===void 0&&h.is!=="searching",children:e})]}),h.is!=="nothing"&&s(hr,{typed:h}),l&&s("div",{class:"pick-list pick-list-short",children:[h.is==="nothing"&&(v.length>1||f)&&s(Rs,{add:()=>{t.run(()=>m().then(o))}}),s(Ns,{users:v,add:_})]})]})}function sk(t,e){let n=t.encryption.value;if(!n?.allows_plain)return n?.not_admitted.includes(e)?c("group-not-admitted-so-cannot"):t.awaited.includes(e)?c("invited-not-here-yet"):n?.without_keys.includes(e)?c("cannot-read-yet"):void 0}function ik({app:t,group:e,member:n,note:r,mine:o,act:i,confirm:a}){let{user:l,role:u}=n,d=l!==t.user&&(o==="owner"||o==="admin"&&(u==="member"||u==="invited")),f=O(l),m=()=>t.iris.groups.remove(e,l),h=v=>t.iris.groups.role(e,l,v),p=v=>{let x=v.value;if(x==="member"||x==="admin")return i(()=>h(x),c("group-changed"));v.value=u??"",a(x==="remove"?{title:c("group-remove",{name:f}),text:c("group-gets-no-further-messages",{name:f}),verb:c("group-remove-text"),work:m}:{title:c("group-make-owner",{name:f}),text:c("group-become-admin-only-can",{name:f}),verb:c("group-hand-over"),work:()=>h("owner")})};return s("li",{class:"member",children:[s(ee,{name:O(l),size:"s"}),s("span",{class:"member-name",children:[s(Ae,{user:l}),l===t.user&&s("small",{children:[" ",c("group-you")]}),u==="invited"&&s("small",{children:[" ",c("group-invited")]}),r&&s("small",{class:"member-note",children:r})]}),d&&u==="invited"?s("button",{type:"button",class:"link",onClick:()=>i(m,c("group-removed",{name:f})),children:c("group-withdraw")}):d?s("select",{class:"field field-small","aria-label":c("group-role-of",{user:l}),value:u,onChange:v=>p(v.currentTarget),children:[s("option",{value:"member",children:c("member")}),(o==="owner"||u==="admin")&&s("option",{value:"admin",children:c("group-admin")}),(o==="owner"||u==="owner")&&s("option",{value:"owner",children:c("owner")}),s("option",{value:"remove",children:c("group-remove-from-group")})]}):u!=="member"&&u!==null&&s("span",{class:"member-role",children:c("group-role",{role:u})})]})}function nh(){return s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("panels-language")}),ve()!=="en"&&s("small",{children:c("panels-translation-note")})]}),s("select",{class:"field field-small",value:qs(),onChange:t=>Lc(t.currentTarget.value),children:[s("option",{value:"system",children:c("panels-language-of-browser")}),Object.entries(Hs).map(([t,e])=>s("option",{value:t,lang:t,children:e},t))]})]})}var ak={unknown:"notify-not-in-front",off:"notify-not-in-front",on:"notify-reach-on",noAccount:"notify-reach-no-account",notInBrowser:"notify-reach-not-in-browser",notOnServer:"notify-reach-not-on-server",noAnswer:"notify-reach-no-answer"};function rh({app:t}){let{notifications:e,wasAsked:n}=t.preferences.value,r=tn()||["default","granted"].includes(Ke());if(!To.value||!t.session.isAccount||e||n||!r)return null;let o=i=>{document.querySelector(".chat-row")?.focus(),Na(t,i)};return s("section",{class:"banner offer","aria-label":c("notify-offer-label"),children:[s("p",{children:tn()?c("notify-offer-home-screen"):c("notify-offer")}),!tn()&&s("button",{type:"button",class:"button",onClick:()=>o(!0),children:c("notify-offer-yes")}),s("button",{type:"button",class:"link",onClick:()=>o(!1),children:tn()?c("notify-offer-close"):c("notify-offer-no")})]})}function oh({app:t}){let[e,n]=[t.preferences.value,Ke()],r=e.notifications&&n==="granted";C(()=>Af(t),[t]);let o=tn()?c("notify-home-screen"):c("notify-unsupported"),i=c(ak[r||dn.value==="noAnswer"?dn.value:"unknown"]);return s(A,{children:[s(te,{label:c("notify-switch"),hint:n==="unsupported"?o:n==="denied"?c("notify-denied"):i,on:r,disabled:n==="unsupported"||n==="denied",set:a=>{Na(t,a)}}),r&&s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("notify-shows")}),s("small",{children:c("notify-shows-hint")})]}),s("select",{class:"field field-small",value:qn(e),onChange:a=>{Ef(t,a.currentTarget.value)},children:Hu.map(a=>s("option",{value:a,children:c(`notify-detail-${a}`)},a))})]}),t.session.isAccount&&s(ck,{app:t})]})}function sh({app:t,chat:e}){if(!e.muted.value)return null;let n=r=>{let o=()=>{e.mentionsMuted.value=!r};t.iris.flag(e.target,{mute_mentions:!r}).then(o,i=>N(oe(i)))};return s(te,{label:c("notify-mentions"),hint:c("notify-mentions-hint"),on:!e.mentionsMuted.value,set:n})}function ck({app:t}){let[e,n]=y([]),[r,o]=y(!1),i=async()=>{if(!r){o(!0),n([[c("notify-sending"),""]]);try{let[a,l]=await Promise.all([Cf(t),t.iris.devices.list()]),u=d=>d===t.session.device?c("notify-this-browser"):l.find(f=>f.device===d)?.label??d;n(a.map(({device:d,result:f})=>[u(d),gt(`notify-result-${f}`)?c(`notify-result-${f}`):f]))}catch(a){n([[c("notify-test-failed"),a instanceof K?a.message:oe(a)]])}o(!1)}};return s("div",{class:"notification-test",children:[s("button",{type:"button",class:"link","aria-disabled":r,onClick:()=>{i()},children:c("notify-send-test")}),s("div",{role:"status",children:e.map(([a,l],u)=>s("p",{class:"setting-text",children:[s("span",{children:a})," ",s("small",{children:l})]},u))})]})}function ih({title:t,user:e,name:n,save:r,close:o}){return s(V,{title:t,close:o,children:s(J,{attempts:$(),submit:i=>r(i("name")).then(o),children:[s("label",{children:[c("rename-display-name"),s("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),s("p",{class:"form-note",children:c("rename-everybody-sees-also-on",{user:e})}),s("button",{type:"submit",class:"button",children:c("save")})]})})}var gc="iris.theme",ah=matchMedia("(prefers-color-scheme: dark)");function wr(){try{let t=localStorage.getItem(gc);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function ch(t){try{localStorage.setItem(gc,t)}catch{}Ls(t)}function Ls(t){let e=t==="dark"||t==="system"&&ah.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function lh(){Ls(wr()),ah.addEventListener("change",()=>Ls(wr())),addEventListener("storage",({key:t})=>t===gc&&Ls(wr()))}function uh({app:t}){let e=()=>t.panel.value="none";switch(t.panel.value){case"settings":return s(lk,{app:t,close:e});case"devices":return s(Yp,{app:t,close:e});case"encryption":return t.open.value?s(Fm,{app:t,chat:t.open.value,close:e}):null;case"info":return t.open.value?s(fk,{app:t,close:e}):null;default:return null}}function lk({app:t,close:e}){let[n,r]=y(wr()),[o,i]=y(),a=t.preferences.value;C(()=>{t.run(async()=>i(await t.iris.settings()))},[]);let l=u=>{t.run(async()=>{await t.iris.changeSettings(u),i(await t.iris.settings())})};return s(Lt,{title:c("panels-settings"),close:e,children:[s("div",{class:"person-card",children:[s(ee,{name:O(t.user),size:"l"}),s("div",{children:[s("strong",{children:s(Ae,{user:t.user})}),s("small",{children:t.session.device}),t.session.isAccount&&s(uk,{user:t.user})]})]}),s("section",{"aria-label":c("panels-appearance"),children:[s("h3",{children:c("panels-appearance")}),s("div",{class:"segments",role:"radiogroup","aria-label":c("panels-theme"),children:["system","light","dark"].map(u=>s("label",{class:"segment",children:[s("input",{type:"radio",name:"theme",checked:n===u,onChange:()=>{ch(u),r(u)}}),s("span",{children:u==="system"?c("panels-as-system"):u==="light"?c("panels-light"):c("panels-dark")})]},u))}),s(nh,{})]}),s("section",{"aria-label":c("panels-messages"),children:[s("h3",{children:c("panels-messages")}),s(oh,{app:t}),s(te,{label:c("panels-enter-sends"),hint:a.sendWithEnter?c("panels-shift-enter-make-new"):c("panels-ctrl-and-enter-send"),on:a.sendWithEnter,set:u=>{t.prefer({sendWithEnter:u})}})]}),o&&s("section",{"aria-label":c("panels-privacy"),children:[s("h3",{children:c("panels-privacy")}),s(te,{label:c("panels-read-receipts"),hint:c("panels-off-neither-give-nor"),on:o.read_receipts,set:u=>l({read_receipts:u})}),s(te,{label:c("panels-typing"),hint:c("panels-off-neither-show-nor"),on:o.typing,set:u=>l({typing:u})}),s("label",{class:"setting",children:[s("span",{class:"setting-text",children:[s("span",{children:c("panels-last-seen")}),s("small",{children:c("panels-who-sees-when-were")})]}),s("select",{class:"field field-small",value:o.last_seen,onChange:u=>l({last_seen:u.currentTarget.value}),children:[s("option",{value:"everybody",children:c("panels-everybody")}),s("option",{value:"contacts",children:c("panels-contacts")}),s("option",{value:"nobody",children:c("panels-nobody")})]})]})]}),t.keys.isReady.value&&s(dk,{app:t}),t.session.isAccount&&s(Xf,{app:t}),s("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[s(S,{name:"devices"})," ",c("devices")]}),!t.keys.isOn&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="turnOnEncryption",children:[s(S,{name:"lock"})," ",c("turn-on-encryption")]}),t.keys.isReady.value&&s("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[s(S,{name:"key"})," ",ds(t)]}),s("button",{type:"button",class:"row-button is-danger",onClick:()=>{t.signOut()},children:[s(S,{name:"leave"})," ",c("sign-out-of-this")]})]})}function uk({user:t}){let[e,n]=y(!1),r=o=>sd(o).then(()=>N(c("panels-your-name-is-changed")));return s(A,{children:[s("button",{type:"button",class:"link",onClick:()=>n(!0),children:c("panels-change-your-name")}),e&&s(ih,{title:c("panels-change-your-name"),user:t,name:O(t),save:r,close:()=>n(!1)})]})}function dk({app:t}){let[e,n]=y(),{encryption:r}=t.iris,o=async()=>n(await r.isStrict());return C(()=>{t.run(o)},[]),s("section",{"aria-label":c("encryption"),children:[s("h3",{children:c("encryption")}),s(te,{label:c("panels-strict-checks"),hint:c("panels-for-those-who-do"),on:e??!1,disabled:e===void 0,set:i=>{t.keys.change(()=>r.setStrict(i).then(o))}})]})}function fk({app:t,close:e}){let n=t.open.value;if(!n)return null;let r=i=>{t.run(async()=>{await t.iris.flag(n.target,i),n.muted.value=i.mute??n.muted.value,n.pinned.value=i.pin??n.pinned.value,n.archived.value=i.archive??n.archived.value})},o=i=>{t.run(async()=>{await(i?t.iris.block(n.user??""):t.iris.unblock(n.user??"")),n.blocked.value=i})};return s(Lt,{title:n.isGroup?c("panels-group"):c("panels-contact"),close:e,children:[s("div",{class:"person-big",children:[s(ee,{name:n.name.value,size:"xl",group:n.isGroup,online:n.online.value}),s("h3",{children:n.name.value})]}),n.conversation!==void 0&&s("section",{"aria-label":c("panels-this-chat"),children:[s(te,{label:c("panels-mute"),on:n.muted.value,set:i=>r({mute:i})}),s(sh,{app:t,chat:n}),s(te,{label:c("panels-pin-to-top"),on:n.pinned.value,set:i=>r({pin:i})}),s(te,{label:c("panels-archive"),on:n.archived.value,set:i=>r({archive:i})}),s(Mp,{app:t,chat:n})]}),n.isGroup&&s(th,{app:t,chat:n},n.key),!n.isGroup&&n.user!==t.user&&s("button",{type:"button",class:"row-button is-danger",onClick:()=>o(!n.blocked.value),children:[s(S,{name:"block"})," ",c(n.blocked.value?"panels-unblock":"panels-block",{name:n.name.value})]})]})}function dh({users:t,profile:e,choose:n,signedIn:r}){let{name:o,only_provider:i}=pn();return s("main",{class:"screen",children:[s(ge,{size:64}),s("h1",{children:c("screens-welcome-to-iris")}),o!==null&&s("p",{children:c("screens-sign-in-to",{organisation:o})}),t.length>0&&s(A,{children:[s("p",{children:c("screens-go-on-as")}),s("div",{class:"screen-users",children:t.map(a=>s("button",{type:"button",class:"pick",onClick:()=>n(a),children:[s(ee,{name:a}),a]},a))})]}),s(qa,{profile:e,signedIn:r,children:s(Ka,{profile:e,signedIn:r})}),s(qf,{}),!i&&s("p",{class:"hint",children:c("screens-new-here-or-lost")})]})}function fh({session:t,profile:e,signedIn:n}){let r=()=>e.signOut(t).then(()=>location.reload(),console.error),{user:o,device:i}=t,[a,l]=y();return C(()=>{F("suspension",{user:o,device:i}).then(({suspended:u})=>l(u),()=>l(!1))},[]),s("main",{class:"screen","aria-live":"assertive",children:[s(ge,{size:64}),s("h1",{children:a?c("screens-your-account-is-suspended"):c("screens-you-were-signed-out")}),a&&s("p",{children:c("screens-signing-in-works-again")}),a===!1&&s("p",{children:c("screens-sign-in-again-go")}),s(qa,{profile:e,user:t.user,signedIn:n,children:s(Ka,{profile:e,user:t.user,signedIn:n})}),s("button",{type:"button",class:"link",onClick:()=>{r()},children:c("screens-delete-messages-from-browser",{user:t.user})})]})}function mh(t){let{session:e,code:n,profile:r}=t,{title:o,text:i,again:a}=mk(n,e);return C(()=>{n==="device_revoked"&&r.signOut(e).then(Do,console.error)},[n]),s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(S,{name:a===void 0?"key":"alert",size:36})}),s("h1",{children:o}),s("p",{children:i}),a!==void 0&&s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:a})]})}function mk(t,{user:e,isAccount:n}){if(n&&t==="device_revoked")return{title:c("screens-this-browser-was-signed"),text:c("screens-or-administrator-removed-from"),again:c("screens-sign-in-again")};if(n&&t==="bad_token")return{title:c("screens-iris-had-to-stop"),text:c("screens-you-are-still-signed"),again:c("screens-load-again")};let r=c("screens-whoever-runs-server-makes",{user:e});switch(t){case"token_expired":return{title:c("screens-sign-in-link-run"),text:c("screens-links-last-at-most",{ask:r})};case"bad_token":case"token_revoked":return{title:c("screens-sign-in-link-not"),text:c("screens-your-messages-are-kept",{ask:r})};case"wrong_device":return{title:c("screens-link-for-another-device"),text:c("screens-each-sign-in-link")};case"device_revoked":return{title:c("screens-this-browser-was-signed"),text:c("screens-removed-from-devices-so",{user:e})};case"too_many_devices":return{title:c("screens-too-many-devices"),text:c("screens-as-many-devices-as",{user:e}),again:c("try-again")};case"replaced":return{title:c("screens-open-elsewhere"),text:c("screens-device-connected-from-another"),again:c("screens-use-it-here")};case"invalid_name":return{title:c("screens-this-link-does-not"),text:c("screens-name-in-not-possible",{ask:r})};default:return{title:c("screens-iris-had-to-stop"),text:he(t),again:c("screens-load-again")}}}function ph({app:t}){return s("div",{class:"notice",role:"alert",children:[s("div",{children:[s("strong",{children:c("screens-browser-could-not-keep")}),s("p",{children:c("screens-storage-full-switched-off")})]}),s("button",{type:"button",class:"button",onClick:()=>{t.startAgain()},children:c("screens-load-again")})]})}function hh({hasStorage:t}){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(S,{name:"alert",size:36})}),s("h1",{children:t?c("screens-iris-could-not-start"):c("screens-browser-keeps-nothing-for")}),s("p",{children:t?c("screens-part-page-did-not"):c("screens-storage-switched-off-for")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:c("screens-load-again")})]})}function gh(){return s("main",{class:"screen","aria-live":"assertive",children:[s("span",{class:"screen-icon",children:s(S,{name:"alert",size:36})}),s("h1",{children:c("screens-browser-used-another-version")}),s("p",{children:c("screens-version-cannot-read-what")}),s("button",{type:"button",class:"button",onClick:()=>location.reload(),children:c("screens-load-again")})]})}function yh(){return s("main",{class:"screen","aria-live":"assertive",children:[s(ge,{size:64}),s("h1",{children:c("screens-iris-was-updated")}),s("p",{children:c("screens-close-other-tabs-windows")})]})}function vh({app:t}){let e=W(null),n=t.list.value,r=t.filter.value.trim(),o=oc(t,r),i=a=>{let l={ArrowDown:1,ArrowUp:-1}[a.key];if(l===void 0)return;let u=[...e.current?.querySelectorAll(".chat-row, .hit")??[]],d=u.indexOf(document.activeElement);u[d<0?0:d+l]?.focus(),a.preventDefault()};return s("nav",{class:"sidebar","aria-label":c("list-chats"),onKeyDown:i,children:[s("header",{class:"bar sidebar-head",children:[s(ge,{}),s("h2",{children:t.showArchived.value?c("list-archived"):c("list-chats")}),s(q,{icon:"devices",label:c("devices"),onClick:()=>t.panel.value="devices"}),s(q,{icon:"settings",label:c("list-settings"),onClick:()=>t.panel.value="settings"}),s(q,{icon:"compose",label:c("list-new-chat"),class:"accent",onClick:()=>t.dialog.value="newChat"})]}),s("label",{class:"search",children:[s(S,{name:"search",size:17}),s("input",{type:"search",placeholder:c("list-search"),"aria-label":c("list-search-label"),autocomplete:"off",spellcheck:!1,value:t.filter.value,onInput:a=>t.filter.value=a.currentTarget.value})]}),s(pk,{app:t}),!t.open.value&&s(vs,{app:t}),s(Hf,{app:t}),s(rh,{app:t}),s(Nm,{app:t}),s(Vf,{app:t}),s("div",{class:"chat-list",ref:e,children:[n.length>0&&s("div",{role:"list",children:n.map(a=>s(hk,{app:t,chat:a},a.key))}),o?s(Gm,{app:t,text:r,results:o,hasChats:n.length>0}):n.length===0&&s(vk,{app:t})]}),(t.hasArchived.value||t.showArchived.value)&&s("button",{type:"button",class:"archive-link",onClick:()=>t.showArchived.value=!t.showArchived.value,children:[s(S,{name:t.showArchived.value?"back":"archive",size:18}),t.showArchived.value?c("list-all-chats"):c("list-archived")]}),s(cs,{app:t})]})}function pk({app:t}){let{status:e,reason:n}=t.state.value;if(e!=="connecting"&&t.keys.isServerOld)return s("p",{class:"banner",role:"status",children:c("list-server-too-old")});if(e!=="connecting"&&t.keys.status.value?.status!=="setting_up")return null;let o=n?.code==="unavailable"||!navigator.onLine?c("list-offline"):n?he(n.code):c("list-connecting");return s("p",{class:"banner",role:"status",children:[s("span",{class:"spinner","aria-hidden":"true"}),o]})}function hk({app:t,chat:e}){let{unread:n}=e,r=e.name.value,o=t.open.value===e,i=(e.newest.value?.item??e.last.value)?.sent_at;return s("div",{role:"listitem",children:s("button",{type:"button",class:`chat-row${o?" is-open":""}${n>0?" has-unread":""}`,"aria-current":o?"true":void 0,onClick:()=>t.openChat(e),children:[s(ee,{name:r,group:e.isGroup,online:e.online.value}),s("span",{class:"chat-row-text",children:[s("span",{class:"chat-row-line",children:[s("span",{class:"chat-row-name",children:r}),e.muted.value&&s(S,{name:"mute",size:14}),e.pinned.value&&s(S,{name:"pin",size:14}),i?s("time",{class:"chat-row-time",children:Ge(i)}):null]}),s("span",{class:"chat-row-line",children:[s(gk,{app:t,chat:e}),e.isMentioned&&s("span",{class:"badge badge-mention",role:"img","aria-label":c("list-mentioned"),title:c("list-mentioned"),children:"@"}),n>0&&s("span",{class:`badge${e.muted.value?" badge-quiet":""}`,"aria-label":c("list-unread",{count:n}),children:n>99?"99+":n})]})]})]})})}function gk({app:t,chat:e}){if(e.typing.value.size>0)return s("span",{class:"chat-row-preview is-typing",children:c("chat-typing")});if(e.draft.value!==""&&t.open.value!==e)return s("span",{class:"chat-row-preview",children:[s("em",{children:c("list-draft")})," ",e.draft.value]});let n=!!e.waiting.value.findLast(Tt)?.failed;return n||e.lost.value.length>0&&e.unread===0?s("span",{class:"chat-row-preview is-failed",children:[s(pt,{state:"failed"}),n?c("ticks-failed"):c("list-lost")]}):s("span",{class:"chat-row-preview",children:e.standing.value==="invited"?c("list-invited"):s(yk,{app:t,chat:e})})}function yk({app:t,chat:e}){let n=e.last.value,{item:r,upTo:o=0}=e.newest.value??{},i=n!==void 0&&n.seq>o&&!r?.sending,a=(l,u)=>s(A,{children:[l.from===t.user&&s(pt,{state:Mo(e,l)}),l.from!==t.user&&e.isGroup&&s("span",{class:"chat-row-from",children:[O(l.from),": "]}),u]});return i&&Md(n)?c("list-unreadable"):i&&"change"in n?en(n,n.from,t.user):i&&n.notice?ta(n.notice):i&&!Cd(n)&&!("kind"in n&&n.kind===0)?a(n,jo(n)):r?r.type==="lost"?c("list-unreadable"):lt(r)||r.type==="deleted"?ce(r,t.user):a(r,ce(r,t.user)):i||!e.newest.value?s("span",{class:"skeleton"}):c("list-no-messages")}function vk({app:t}){return t.isListed.value?s("div",{class:"list-empty",children:[s("p",{children:t.showArchived.value?c("list-no-archived"):c("list-no-chats")}),!t.showArchived.value&&s($f,{}),!t.showArchived.value&&s("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:c("list-start")})]}):s("div",{class:"list-skeleton","aria-label":c("list-loading"),role:"status",children:[0,1,2,3,4].map(e=>s("span",{class:"row-skeleton",children:[s("span",{class:"skeleton skeleton-round"}),s("span",{class:"row-skeleton-text",children:[s("span",{class:"skeleton"}),s("span",{class:"skeleton"})]})]},e))})}var $e=w(s(js,{}));function bk(){return $e.value}function js(){return s("main",{class:"screen","aria-label":c("main-starting"),"aria-busy":"true",children:s(ge,{size:64})})}function wk({user:t}){return C(()=>Pd(t),[t]),s(js,{})}function _k({app:t}){let{status:e,reason:n}=t.state.value,r=t.open.value,o=t.panel.value,i=t.tokens.ended.value,a=i||(n?.code??"");if(e==="closed"||t.isSigningOut.value)return s(js,{});let l=t.hasNoStorage.value,{isAccount:u}=t.session;if(u&&(a==="no_session"||a==="token_revoked"))return s(wk,{user:t.user});if(!l&&(e==="stopped"||i!==""||a==="token_expired"&&!u))return s(mh,{session:t.session,code:a,profile:t.profile});if(t.recovery.isOpening.value&&!n&&!l)return s(js,{});let d=t.keys.status.value;return!l&&(d?.status==="waiting_for_approval"||d?.status==="removed")?s(Qf,{app:t,status:d}):s("main",{class:`page${r?" has-open":""}${o==="none"?"":" has-panel"}`,"aria-label":`Iris: ${t.user}`,children:[s("h1",{class:"unseen",children:"Iris"}),s(vh,{app:t}),r?s(Ip,{app:t,chat:r}):s(Rp,{app:t}),s(uh,{app:t}),s(Gp,{app:t}),s(us,{}),l?s(ph,{app:t}):s(em,{app:t}),t.dialog.value==="none"&&s(mn,{})]})}async function yc(t,e,n){let r=await rs.start(t,e,n);$e.value=s(_k,{app:r}),xf(r),hf(),mf(r),ae(()=>{r.keys.isReady.value&&e.dropInvitationKey(t.user).catch(()=>{})}),ae(()=>{let{unread:i}=r,a=r.open.value?.name.value;document.title=`${i.value>0?`(${i.value}) `:""}${a===void 0?"Iris":`${a} · Iris`}`});let o=X(()=>["syncing","live"].includes(r.state.value.status));t.isAccount&&ae(()=>{o.value&&ff(r.iris).catch(()=>{})}),addEventListener("keydown",i=>{i.key==="Escape"&&!document.querySelector("dialog[open]")&&r.closeTop(),i.key==="k"&&(i.ctrlKey||i.metaKey)&&(i.preventDefault(),document.querySelector(".search input")?.focus())})}function kk(t,e,n){let r=s(fh,{session:t,profile:e,signedIn:n});$e.value=r,e.listen(({kind:o,user:i})=>{$e.value===r&&i===t.user&&(o==="signedIn"||o==="signedOut")&&location.reload()})}async function Sk(){lh(),sf(),Jp(),Vp(),Pf();let t=document.getElementById("app");t&&Gc(s(bk,{}),t),addEventListener("hashchange",()=>(Ed()||Ma())&&location.reload()),yl();let e=await Ro.open(()=>$e.value=s(yh,{})),n=m=>yc(m,e).catch(vc),r=xd(),o=kf();if(o){$e.value=s(Uf,{answer:o,profile:e,signedIn:n});return}let i=vd();if(i!==void 0){$e.value=s(Kf,{link:i,profile:e,signedIn:n});return}let a=lf();if(a){$e.value=s(tm,{scanned:a,profile:e,signedIn:n});return}let l=await Sd(e);if(l?.session.user===r)return kk(l.session,e,n);if(l)return yc(l.session,e,l.recovery);let u=async m=>{Ie(m);let h=await e.session(m);h&&await yc(h,e)},d=await e.users(),[f]=d;if(f!==void 0&&d.length===1&&(await e.session(f))?.isAccount)return u(f);$e.value=s(dh,{users:d,profile:e,signedIn:n,choose:m=>{u(m).catch(vc)}})}function vc(t){console.error("iris: the page cannot start",t),$e.value=t instanceof Ct?s(gh,{}):s(hh,{hasStorage:!(t instanceof Zn)})}Sk().catch(vc);
