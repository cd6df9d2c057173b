var Ne=class{constructor(e){this.value=e}valueOf(){return this.value}},Q=class extends Ne{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},we=class extends Ne{constructor(e,n={}){super(e),this.opts=n}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return this.value.toString(10)}},De=class t extends Ne{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof Ne)return t.supportsValue(e.valueOf());if("Temporal"in globalThis){let n=globalThis.Temporal;if(e instanceof n.Instant||e instanceof n.PlainDateTime||e instanceof n.PlainDate||e instanceof n.PlainMonthDay||e instanceof n.PlainTime||e instanceof n.PlainYearMonth)return!0}return!1}constructor(e,n={}){e instanceof t?(n={...e.opts,...n},e=e.value):e instanceof Ne&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&n.calendar===void 0&&(n={...n,calendar:e.calendarId}),super(e),this.opts=n}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(n){e.reportError(n)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var fc=100,nh="⁨",rh="⁩";function sh(t,e,n){if(n===e||n instanceof we&&e instanceof we&&n.value===e.value)return!0;if(e instanceof we&&typeof n=="string"){let r=t.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(n===r)return!0}return!1}function pc(t,e,n){return e[n]?jt(t,e[n].value):(t.reportError(new RangeError("No default")),new Q)}function Ro(t,e){let n=[],r=Object.create(null);for(let s of e)s.type==="narg"?r[s.name]=vn(t,s.value):n.push(vn(t,s));return{positional:n,named:r}}function vn(t,e){switch(e.type){case"str":return e.value;case"num":return new we(e.value,{minimumFractionDigits:e.precision});case"var":return oh(t,e);case"mesg":return ih(t,e);case"term":return ah(t,e);case"func":return ch(t,e);case"select":return lh(t,e);default:return new Q}}function oh(t,{name:e}){let n;if(t.params)if(Object.prototype.hasOwnProperty.call(t.params,e))n=t.params[e];else return new Q(`$${e}`);else if(t.args&&Object.prototype.hasOwnProperty.call(t.args,e))n=t.args[e];else return t.reportError(new ReferenceError(`Unknown variable: $${e}`)),new Q(`$${e}`);if(n instanceof Ne)return n;switch(typeof n){case"string":return n;case"number":return new we(n);case"object":if(De.supportsValue(n))return new De(n);default:return t.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof n}`)),new Q(`$${e}`)}}function ih(t,{name:e,attr:n}){let r=t.bundle._messages.get(e);if(!r)return t.reportError(new ReferenceError(`Unknown message: ${e}`)),new Q(e);if(n){let s=r.attributes[n];return s?jt(t,s):(t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new Q(`${e}.${n}`))}return r.value?jt(t,r.value):(t.reportError(new ReferenceError(`No value: ${e}`)),new Q(e))}function ah(t,{name:e,attr:n,args:r}){let s=`-${e}`,i=t.bundle._terms.get(s);if(!i)return t.reportError(new ReferenceError(`Unknown term: ${s}`)),new Q(s);if(n){let l=i.attributes[n];if(l){t.params=Ro(t,r).named;let u=jt(t,l);return t.params=null,u}return t.reportError(new ReferenceError(`Unknown attribute: ${n}`)),new Q(`${s}.${n}`)}t.params=Ro(t,r).named;let a=jt(t,i.value);return t.params=null,a}function ch(t,{name:e,args:n}){let r=t.bundle._functions[e];if(!r)return t.reportError(new ReferenceError(`Unknown function: ${e}()`)),new Q(`${e}()`);if(typeof r!="function")return t.reportError(new TypeError(`Function ${e}() is not callable`)),new Q(`${e}()`);try{let s=Ro(t,n);return r(s.positional,s.named)}catch(s){return t.reportError(s),new Q(`${e}()`)}}function lh(t,{selector:e,variants:n,star:r}){let s=vn(t,e);if(s instanceof Q)return pc(t,n,r);for(let i of n){let a=vn(t,i.key);if(sh(t,s,a))return jt(t,i.value)}return pc(t,n,r)}function No(t,e){if(t.dirty.has(e))return t.reportError(new RangeError("Cyclic reference")),new Q;t.dirty.add(e);let n=[],r=t.bundle._useIsolating&&e.length>1;for(let s of e){if(typeof s=="string"){n.push(t.bundle._transform(s));continue}if(t.placeables++,t.placeables>fc)throw t.dirty.delete(e),new RangeError(`Too many placeables expanded: ${t.placeables}, max allowed is ${fc}`);r&&n.push(nh),n.push(vn(t,s).toString(t)),r&&n.push(rh)}return t.dirty.delete(e),n.join("")}function jt(t,e){return typeof e=="string"?t.bundle._transform(e):No(t,e)}var gr=class{constructor(e,n,r){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=n,this.args=r}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,n){let r=this.bundle._intls.get(e);r||(r={},this.bundle._intls.set(e,r));let s=JSON.stringify(n);return r[s]||(r[s]=new e(this.bundle.locales,n)),r[s]}};function Do(t,e){let n=Object.create(null);for(let[r,s]of Object.entries(t))e.includes(r)&&(n[r]=s.valueOf());return n}var mc=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function hc(t,e){let n=t[0];if(n instanceof Q)return new Q(`NUMBER(${n.valueOf()})`);if(n instanceof we)return new we(n.valueOf(),{...n.opts,...Do(e,mc)});if(n instanceof De)return new we(n.toNumber(),{...Do(e,mc)});throw new TypeError("Invalid argument to NUMBER")}var uh=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function gc(t,e){let n=t[0];if(n instanceof Q)return new Q(`DATETIME(${n.valueOf()})`);if(n instanceof De||n instanceof we)return new De(n,Do(e,uh));throw new TypeError("Invalid argument to DATETIME")}var yc=new Map;function vc(t){let e=Array.isArray(t)?t.join(" "):t,n=yc.get(e);return n===void 0&&(n=new Map,yc.set(e,n)),n}var bn=class{constructor(e,{functions:n,useIsolating:r=!0,transform:s=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:hc,DATETIME:gc,...n},this._useIsolating=r,this._transform=s,this._intls=vc(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:n=!1}={}){let r=[];for(let s=0;s<e.body.length;s++){let i=e.body[s];if(i.id.startsWith("-")){if(n===!1&&this._terms.has(i.id)){r.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(n===!1&&this._messages.has(i.id)){r.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return r}formatPattern(e,n=null,r=null){if(typeof e=="string")return this._transform(e);let s=new gr(this,r,n);try{return No(s,e).toString(s)}catch(i){if(s.errors&&i instanceof Error)return s.errors.push(i),new Q().toString(s);throw i}}};var Lo=/^(-?[a-zA-Z][\w-]*) *= */gm,bc=/\.([a-zA-Z][\w-]*) *= */y,dh=/\*?\[/y,jo=/(-?[0-9]+(?:\.([0-9]+))?)/y,fh=/([a-zA-Z][\w-]*)/y,wc=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,ph=/^[A-Z][A-Z0-9_-]*$/,yr=/([^{}\n\r]+)/y,mh=/([^\\"\n\r]*)/y,_c=/\\([\\"])/y,kc=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,hh=/^\n+/,Sc=/ +$/,gh=/ *\r?\n/g,yh=/( *)$/,vh=/{\s*/y,Pc=/\s*}/y,bh=/\[\s*/y,wh=/\s*] */y,_h=/\s*\(\s*/y,kh=/\s*->\s*/y,Sh=/\s*:\s*/y,Ph=/\s*,?\s*/y,Eh=/\s+/y,wn=class{constructor(e){this.body=[],Lo.lastIndex=0;let n=0;for(;;){let k=Lo.exec(e);if(k===null)break;n=Lo.lastIndex;try{this.body.push(u(k[1]))}catch(g){if(g instanceof SyntaxError)continue;throw g}}function r(k){return k.lastIndex=n,k.test(e)}function s(k,g){if(e[n]===k)return n++,!0;if(g)throw new g(`Expected ${k}`);return!1}function i(k,g){if(r(k))return n=k.lastIndex,!0;if(g)throw new g(`Expected ${k.toString()}`);return!1}function a(k){k.lastIndex=n;let g=k.exec(e);if(g===null)throw new SyntaxError(`Expected ${k.toString()}`);return n=k.lastIndex,g}function l(k){return a(k)[1]}function u(k){let g=f(),R=d();if(g===null&&Object.keys(R).length===0)throw new SyntaxError("Expected message value or attributes");return{id:k,value:g,attributes:R}}function d(){let k=Object.create(null);for(;r(bc);){let g=l(bc),R=f();if(R===null)throw new SyntaxError("Expected attribute value");k[g]=R}return k}function f(){let k;if(r(yr)&&(k=l(yr)),e[n]==="{"||e[n]==="}")return p(k?[k]:[],1/0);let g=j();return g?k?p([k,g],g.length):(g.value=P(g.value,hh),p([g],g.length)):k?P(k,Sc):null}function p(k=[],g){for(;;){if(r(yr)){k.push(l(yr));continue}if(e[n]==="{"){k.push(h());continue}if(e[n]==="}")throw new SyntaxError("Unbalanced closing brace");let ge=j();if(ge){k.push(ge),g=Math.min(g,ge.length);continue}break}let R=k.length-1,z=k[R];typeof z=="string"&&(k[R]=P(z,Sc));let ne=[];for(let ge of k)ge instanceof vr&&(ge=ge.value.slice(0,ge.value.length-g)),ge&&ne.push(ge);return ne}function h(){i(vh,SyntaxError);let k=m();if(i(Pc))return k;if(i(kh)){let g=_();return i(Pc,SyntaxError),{type:"select",selector:k,...g}}throw new SyntaxError("Unclosed placeable")}function m(){if(e[n]==="{")return h();if(r(wc)){let[,k,g,R=null]=a(wc);if(k==="$")return{type:"var",name:g};if(i(_h)){let z=v();if(k==="-")return{type:"term",name:g,attr:R,args:z};if(ph.test(g))return{type:"func",name:g,args:z};throw new SyntaxError("Function names must be all upper-case")}return k==="-"?{type:"term",name:g,attr:R,args:[]}:{type:"mesg",name:g,attr:R}}return M()}function v(){let k=[];for(;;){switch(e[n]){case")":return n++,k;case void 0:throw new SyntaxError("Unclosed argument list")}k.push(E()),i(Ph)}}function E(){let k=m();return k.type!=="mesg"?k:i(Sh)?{type:"narg",name:k.name,value:M()}:k}function _(){let k=[],g=0,R;for(;r(dh);){s("*")&&(R=g);let z=T(),ne=f();if(ne===null)throw new SyntaxError("Expected variant value");k[g++]={key:z,value:ne}}if(g===0)return null;if(R===void 0)throw new SyntaxError("Expected default variant");return{variants:k,star:R}}function T(){i(bh,SyntaxError);let k;return r(jo)?k=L():k={type:"str",value:l(fh)},i(wh,SyntaxError),k}function M(){if(r(jo))return L();if(e[n]==='"')return U();throw new SyntaxError("Invalid expression")}function L(){let[,k,g=""]=a(jo),R=g.length;return{type:"num",value:parseFloat(k),precision:R}}function U(){s('"',SyntaxError);let k="";for(;;){if(k+=l(mh),e[n]==="\\"){k+=I();continue}if(s('"'))return{type:"str",value:k};throw new SyntaxError("Unclosed string literal")}}function I(){if(r(_c))return l(_c);if(r(kc)){let[,k,g]=a(kc),R=parseInt(k||g,16);return R<=55295||57344<=R?String.fromCodePoint(R):"�"}throw new SyntaxError("Unknown escape sequence")}function j(){let k=n;switch(i(Eh),e[n]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return B(e.slice(k,n))}return e[n-1]===" "?B(e.slice(k,n)):!1}function P(k,g){return k.replace(g,"")}function B(k){let g=k.replace(gh,`
`),R=yh.exec(k)[1].length;return new vr(g,R)}}},vr=class{constructor(e,n){this.value=e,this.length=n}};var Fo={en:"English",de:"Deutsch"},Bt=Bo("en",`list-chats = Chats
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
message-doubt = This may not be from { $name }: the device that sent it was reported lost, or could not be verified. Do not rely on it.
message-doubt-own = This may not be from you: the device that sent it was reported lost, or could not be verified. Do not rely on it.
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
files-no-canvas = This browser’s protection against fingerprinting would spoil a picture, so Iris sends the original. It may contain the location.
files-too-many = Iris sends at most { $count } files at once. Add the others afterwards.
files-picture-undecodable = { $name } cannot be read as a picture. Choose “Send as file”.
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
`);function Bo(t,e){let n=new bn(t,{useIsolating:!1});return n.addResource(new wn(e)),n}function c(t,e={}){let n=Bt.getMessage(t)?.value;return n?Bt.formatPattern(n,e,[]):t}function mt(t){return Bt.hasMessage(t)}function ye(){return Bt.locales[0]}function br(t){return t.map(n=>n.toLowerCase().split("-")[0]??"").find(n=>Object.hasOwn(Fo,n))??"en"}function fe(){let t=globalThis.navigator?.language??"en";return br([t])===ye()?t:ye()}async function Ec(t,e=fetch){if(t!==ye()){if(t==="en"){Bt=Bo("en",`list-chats = Chats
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
message-doubt = This may not be from { $name }: the device that sent it was reported lost, or could not be verified. Do not rely on it.
message-doubt-own = This may not be from you: the device that sent it was reported lost, or could not be verified. Do not rely on it.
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
files-no-canvas = This browser’s protection against fingerprinting would spoil a picture, so Iris sends the original. It may contain the location.
files-too-many = Iris sends at most { $count } files at once. Add the others afterwards.
files-picture-undecodable = { $name } cannot be read as a picture. Choose “Send as file”.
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
`);return}try{let n=await e(`/assets/words-${t}.txt`);n.ok&&(Bt=Bo(t,await n.text()))}catch(n){console.error("iris: the catalogue cannot be loaded",n)}}}var xc="iris.language";function Uo(){try{let t=localStorage.getItem(xc);return t===null||t==="system"?"system":br([t])}catch{return"system"}}function Ac(){let t=Uo();return t==="system"?br(navigator.languages):t}function Cc(t){localStorage.setItem(xc,t),location.reload()}await Ec(Ac());document.documentElement.lang=ye();var q,Mc,$o,Ze,Wo,Sr,Ic,_r,Rc,qo,Ko,xh,kn=Symbol.for("pv"),Pr={},Er=[],Ah=/^m(i|n|o|s|text|space)$/,Ho=Array.isArray,Xo=Er.slice,gt=Object.assign;function ht(t){t&&t.parentNode&&t.remove()}function xr(t,e,n){var r,s,i,a={},l=arguments.length;for(i in e)i=="key"?r=e[i]:i=="ref"&&typeof t!="function"?s=e[i]:a[i]=e[i];return l>2&&(a.children=l>3?Xo.call(arguments,2):n),_n(t,a,r,s,null)}function _n(t,e,n,r,s){var i={type:t,props:e,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:kn,__v:s||++Mc,__i:-1,__u:0};return!s&&q.vnode&&q.vnode(i),i}function A(t){return t.children}function Qe(t,e){this.props=t,this.context=e,this.__g=0}function et(t,e){if(e==null)return t.__&&et(t.__,t.__i+1);for(var n;e<t.__k.length;e++)if((n=t.__k[e])&&n.__e)return n.__e;return typeof t.type!="function"||t.props.__P?null:et(t)}function Ch(t){var e,n=t.__v,r=n.__e,s=[],i=[],a=t.__P;a&&((e=gt({constructor:kn},n)).__v=n.__v+1,q.vnode&&q.vnode(e),zo(a,e,n,t.__n,a.namespaceURI,32&n.__u?[r]:null,s,r||et(n),32&n.__u,i),e.__v=n.__v,e.__.__k[e.__i]=e,Fc(s,e,i),n.__=n.__e=null,e.__e!=r&&Nc(e))}function Nc(t){if((t=t.__)&&t.__c&&!t.props.__P)return t.__e=null,t.__k.some(function(e){return e&&(t.__e=e.__e)}),Nc(t)}function Oc(t){(8&t.__g||(t.__g|=8,Ze.push(t),Sr++))&&Wo==q.debounceRendering||((Wo=q.debounceRendering)||queueMicrotask)(Dc)}function Dc(){try{for(var t,e=1;Ze.length;)Ze.length>e&&Ze.sort(Ic),t=Ze.shift(),e=Ze.length,8&t.__g&&Ch(t)}finally{(Sr=Ze.length)&&(Wo||queueMicrotask)(Dc)}}function Lc(t,e,n,r,s,i,a,l,u,d,f){var p,h,m,v,E,_,T=r.__k||Er,M=e.length;for(u=Oh(n,e,T,u,M),p=0;p<M;p++)(m=n.__k[p])!=null&&(h=~m.__i&&T[m.__i]||Pr,m.__i=p,_=zo(t,m,h,s,i,a,l,u,d,f),v=m.__e,(h.ref!=m.ref||8&h.__u)&&(h.ref&&Go(h.ref,null,m,h),m.ref&&f.push(m.ref,m.__c||v,m)),E=E||v,4&m.__u?(u=jc(m,u,t,!h.__v),h.__e&&(h.__e=null)):typeof m.type=="function"&&_!==void 0?u=_:v&&(u=v.nextSibling),m.__u&=-21);return n.__e=E,u}function Oh(t,e,n,r,s){var i,a,l,u,d,f,p,h,m,v=n.length,E=v,_=0,T=0,M=t.__k=Array(s);for(i=0;i<s;i++)(a=e[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=M[i]=_n(null,a):Ho(a)?a=M[i]=_n(A,{children:a}):a.constructor===kn&&a.__b?a=M[i]=_n(a.type,a.props,a.key,a.ref,a.__v):M[i]=a,u=i+_,a.__=t,a.__b=t.__b+1,l=null,~(d=a.__i=Th(a,n,u,E))&&(E--,(l=n[d])&&(l.__u|=2)),l&&l.__v?(a.__u|=16,d==u-1?_--:d==u+1?_++:d!=u&&(d>u?_--:_++,T=1)):(~d||(s>v?_--:s<v&&_++),typeof a.type!="function"&&(a.__u|=4))):M[i]=null;if(T){for(f=[],p=[],i=0;i<s;i++)if((a=M[i])&&16&a.__u){for(_=0,h=f.length;_<h;)f[m=_+h>>1]<a.__i?_=m+1:h=m;f[_]=a.__i,p[i]=_+1}for(_=f.length;i--;)p[i]&&(p[i]==_?_--:M[i].__u|=4)}if(E)for(i=0;i<v;i++)!(l=n[i])||2&l.__u||(l.__e==r&&(r=et(l)),Jo(l,l));return r}function jc(t,e,n,r){var s,i,a,l;if(typeof t.type=="function"){if(t.props.__P)return e;if(s=t.__k)for(i=0;i<s.length;i++)s[i]&&(s[i].__=t,e=jc(s[i],e,n,!1));return e}for(e&&!e.parentNode&&(e=et(t))&&!e.parentNode&&(e=null),a=t.__e,l=e;l&&l.nodeType==8;)l=l.nextSibling;for(a!=l&&(!r&&n.moveBefore&&a.parentNode?n.moveBefore(a,e):n.insertBefore(a,e||null)),e=a;(e=e&&e.nextSibling)&&e.nodeType==8&&!e.data.startsWith("$s"););return e}function Th(t,e,n,r){var s,i=t.key,a=t.type,l=e[n],u=l&&!(2&l.__u);if(l===null&&i==null||u&&i==l.key&&a==l.type)return n;if(r>(u?1:0)){for(s=n-1;s>=0;s--)if((l=e[s])&&!(2&l.__u)&&i==l.key&&a==l.type)return s;for(s=n+1;s<e.length;s++)if((l=e[s])&&!(2&l.__u)&&i==l.key&&a==l.type)return s}return-1}function Tc(t,e,n){n==null&&(n=""),e[0]=="-"?t.setProperty(e,n):t[e]=n}function wr(t,e,n,r,s){var i,a;if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof r=="string"&&(t.style.cssText=r=""),r)for(e in r)n&&e in n||Tc(t.style,e);if(n)for(e in n)r&&n[e]==r[e]||Tc(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")typeof n!="function"&&(n=null),typeof r!="function"&&(r=null),(t.__e||(t.__e={}))[e]=n,n&&r||(a=Ko[e]||(Ko[e]=Mh(e)),(t.__a||(t.__a={}))[e]=qo,i=e!=(e=e.replace(Rc,"$1")),(e=e.slice(2))[0]<"a"&&(e=e.toLowerCase()),n?t.addEventListener(e,a,i):t.removeEventListener(e,a,i));else{if(s=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{return void(t[e]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n)}}function Mh(t){return function(e){var n=this.__e;if(n){if(n=n[t],e[_r]==null)e[_r]=qo++;else if(e[_r]<this.__a[t])return;return n(q.event?q.event(e):e)}}}function zo(t,e,n,r,s,i,a,l,u,d){var f,p,h,m,v,E,_,T,M,L,U,I,j,P,B,k,g,R,z=e.type;if(e.constructor!==kn)return null;128&n.__u&&(u=32&n.__u,f=n.__c.__z)&&(e.__u|=u,p=i=[],f.nodeType==8?l=kr(f,i):i.push(f),l=i[0]||l),(f=q.__b)&&f(e);e:if(typeof z=="function"){h=a.length;try{if(T=e.props,M=(f=z.prototype)&&f.render,L=(f=z.contextType)&&r[f.__c],U=f?L?L.props.value:f.__:r,(m=n.__c)?(e.__c=m,2&m.__g&&(m.__g|=1)):(M?e.__c=m=new z(T,U):(e.__c=m=new Qe(T,U),m.constructor=z,m.render=Rh),L&&L.sub(m),m.state||(m.state={}),m.__n=r,m.__g|=8,m.__h=[],m.__k=[]),M&&(m.__s||(m.__s=m.state),z.getDerivedStateFromProps&&(m.__s==m.state&&(m.__s=gt({},m.__s)),gt(m.__s,z.getDerivedStateFromProps(T,m.__s)))),v=m.props,E=m.state,m.__v=e,n.__c){if(T!==v&&M&&!z.getDerivedStateFromProps&&m.componentWillReceiveProps&&m.componentWillReceiveProps(T,U),e.__v==n.__v&&!(8&m.__g)||!(4&m.__g)&&m.shouldComponentUpdate&&m.shouldComponentUpdate(T,m.__s,U)===!1){e.__v!=n.__v&&(m.props=T,m.state=m.__s,m.__g&=-9),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(ne){ne&&(ne.__=e)}),Er.push.apply(m.__h,m.__k),m.__k=[],m.__h.length&&a.push(m),l=et(n);break e}m.componentWillUpdate&&m.componentWillUpdate(T,m.__s,U),M&&m.componentDidUpdate&&m.__h.push(function(){m.componentDidUpdate(v,E,_)})}else M&&!z.getDerivedStateFromProps&&m.componentWillMount&&m.componentWillMount(),M&&m.componentDidMount&&m.__h.push(m.componentDidMount);m.context=U,m.props=T,m.__P=t,m.__g&=-5,I=q.__r,j=M?25:0;do m.__g&=-9,I&&I(e),f=m.render(m.props,m.state=m.__s,m.context);while(8&m.__g&&++j<25);M&&(Er.push.apply(m.__h,m.__k),m.__k=[]),m.state=m.__s,m.getChildContext&&(r=gt({},r,m.getChildContext())),M&&n.__c&&m.getSnapshotBeforeUpdate&&(_=m.getSnapshotBeforeUpdate(v,E)),P=f&&f.type===A&&f.key==null?f.props.children:f,T.__P&&(f=l,s=(t=T.__P).namespaceURI,u=i=null,n.props&&n.props.__P!=t&&(n.__k.some(function(ne){ne&&Jo(ne,ne)}),n.__k=null),l=n.__k?et(n,0):null),l=Lc(t,Ho(P)?P:[P],e,n,r,s,i,a,l,u,d),T.__P&&(e.__e=null,l=f),e.__u&=-161,p&&p.some(ht),m.__h.length&&a.push(m),1&m.__g&&(m.__g&=-4)}catch(ne){if(a.length=h,e.__v=null,u||i)if(ne&&ne.then){if(e.__u|=128|u,i){for(~(g=i.indexOf(l||void 0))||(g=i.length);(R=i[g-1])&&R.nodeType==8;)g--;for(;g<i.length;g++)if(R=i[g])if(i[g]=null,B){if(R==k)break}else{if(R.nodeType!=8)break;R.data.startsWith("$s")&&(k=kr(B=R))}}if(!B){for(;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;B=l}(f=kr(B=e.__c.__z||(e.__c.__z=B)))?(e.__e=B,l=f):e.__e=l,l=l&&l.nextSibling}else i&&i.some(ht);else e.__e=n.__e;e.__k||(e.__k=n.__k||[]),ne&&ne.then||Bc(e),q.__e(ne,e,n)}}else l=e.__e=Ih(n.__e,e,n,r,s,i,a,u,d,t);return(f=q.diffed)&&f(e),l}function kr(t,e){if(t&&t.nodeType==8&&t.data.startsWith("$s"))for(var n=1;t=t.nextSibling;){if(t.nodeType==8){if(t.data.startsWith("$s"))n++;else if(t.data.startsWith("/$s")&&!--n)return t}e&&e.push(t)}}function Bc(t){t&&(t.__c&&(t.__c.__g|=4),t.__k&&t.__k.some(Bc))}function Fc(t,e,n){for(var r=0;r<n.length;)Go(n[r++],n[r++],n[r++]);q.__c&&q.__c(e,t),t.some(function(s){try{t=s.__h,s.__h=[],t.some(function(i){i.call(s)})}catch(i){q.__e(i,s.__v)}})}function Ih(t,e,n,r,s,i,a,l,u,d){var f,p,h,m,v,E,_,T,M=n.props||Pr,L=e.props,U=e.type;if(U=="svg"?s="http://www.w3.org/2000/svg":U=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),i){for(f=0;f<i.length;f++)if((v=i[f])&&(U?v.localName==U:v.nodeType==3)){t=v,i[f]=null;break}}if(!t){if(T=d.ownerDocument||document,!U)return T.createTextNode(L);t=T.createElementNS(s,U,L.is?L:d),l&&(q.__m&&q.__m(e,i),l=!1),i=null}if(U){if(d=U=="template"&&t.content||t,i=U=="textarea"&&L.defaultValue!=null?null:i&&Xo.call(d.childNodes),!l&&i)for(M={},f=0;f<t.attributes.length;f++)M[(v=t.attributes[f]).name]=v.value;for(f in M)v=M[f],f=="dangerouslySetInnerHTML"?h=v:f=="children"||f in L||f=="value"&&"defaultValue"in L||f=="checked"&&"defaultChecked"in L||wr(t,f,null,v,s);for(f in L)v=L[f],f=="children"?m=v:f=="dangerouslySetInnerHTML"?p=v:f=="value"?E=v:f=="checked"?_=v:l&&typeof v!="function"||M[f]===v||wr(t,f,v,M[f],s);p?(l||h&&(p.__html==h.__html||p.__html==t.innerHTML)||(t.innerHTML=p.__html),e.__k=[]):(h&&(t.textContent=""),(U=="foreignObject"||s=="http://www.w3.org/1998/Math/MathML"&&Ah.test(U))&&(s="http://www.w3.org/1999/xhtml"),Lc(d,Ho(m)?m:[m],e,n,r,s,i,a,i?i[0]:n.__k&&et(n,0),l,u),i&&i.some(ht)),l&&U!="textarea"||(f="value",U=="progress"&&E==null?t.removeAttribute(f):E==null||E===t[f]&&(U!="progress"||E)||wr(t,f,E,M[f],s),f="checked",_!=null&&_!=t[f]&&wr(t,f,_,M[f],s))}else M===L||l&&t.data==L||(t.data=L);return t}function Go(t,e,n,r){try{typeof t=="function"?e?e.__x=t(e)||1:r&&(r=r.__c||r.__e)&&(e=r.__x)&&(r.__x=null,typeof e=="function"?e():t(null)):t.current=e}catch(s){q.__e(s,n)}}function Jo(t,e,n){var r,s,i,a;if(q.unmount&&q.unmount(t),!(r=t.ref)||r.current&&r.current!=t.__e||Go(r,null,e,t),r=t.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(l){q.__e(l,e)}r.__P=r.__n=null}if(r=t.__k)for(a=0;a<r.length;a++)r[a]&&Jo(r[a],e,typeof t.type!="function"||n&&!t.props.__P);!n&&(r=t.__c)&&(r=r.__z)&&(s=kr(r,i=[]))&&(r==t.__e&&i.some(ht),ht(s),ht(r)),n||ht(t.__e),t.__e=t.__c=t.__=null}function Rh(t,e,n){return this.constructor(t,n)}function Uc(t,e){var n,r,s,i;q.__&&q.__(t,e),e.nodeType==9&&(e=e.documentElement),r=(n=t&&32&t.__u)?null:e.__k,e.__k=_n(A,{children:[t]}),s=[],i=[],zo(e,e.__k,r||Pr,Pr,e.namespaceURI,r?null:e.firstChild?Xo.call(e.childNodes):null,s,r?r.__e:e.firstChild,n,i),Fc(s,e.__k,i),e.__k.props.children=null}q={__e:function(t,e,n,r){for(var s,i,a;e=e.__;)if((s=e.__c)&&!(1&s.__g)){s.__g|=4;try{if((a=(i=s.constructor)&&i.getDerivedStateFromError)&&s.setState(i.getDerivedStateFromError(t)),s.componentDidCatch&&(s.componentDidCatch(t,r||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(l){t=l}}throw Sr=0,t}},Mc=0,$o=function(t){return t!=null&&t.constructor===kn},Qe.prototype.setState=function(t,e){var n=this.__s;n&&n!=this.state||(n=this.__s=gt({},this.state)),typeof t=="function"&&(t=t(gt({},n),this.props)),t&&(gt(n,t),this.__v&&(e&&this.__k.push(e),Oc(this)))},Qe.prototype.forceUpdate=function(t){this.__v&&(this.__g|=4,t&&this.__h.push(t),Oc(this))},Qe.prototype.render=A,Ze=[],Sr=0,Ic=function(t,e){return t.__v.__b-e.__v.__b},_r=Symbol(),Rc=/(PointerCapture)$|Capture$/i,qo=0,Ko={},xh=0;var yt,oe,Vo,Wc,Yo=Object.is,Ar=0,Vc=[],Zo=[],se=q,Kc=se.__b,$c=se.__r,qc=se.diffed,Hc=se.__c,Xc=se.unmount,zc=se.__;function Pn(t,e){se.__h&&se.__h(oe,t,Ar||e),Ar=0;var n=oe.__H||(oe.__H={__:[],__h:[]});return t>=n.__.length&&n.__.push({}),n.__[t]}function y(t){return Ar=1,Nh(Zc,t)}function Nh(t,e,n){var r=Pn(yt++,2);if(r.t=t,!r.__c&&(r.__=[n?n(e):Zc(void 0,e),function(i){var a=(r.__N||r.__)[0],l=r.t(a,i);Yo(a,l)||(r.__N=[l,r.__[1]],r.__c.setState({}))}],r.__c=oe,!oe.__f)){oe.__f=!0;var s=oe.shouldComponentUpdate;oe.shouldComponentUpdate=function(i,a,l){var u=this.__H;if(!u)return!0;var d=!1,f=this.props!=i;if(u.__.some(function(h){h.__N&&(d=!0,Yo(h.__[0],h.__N[0])||(f=!0))}),s){var p=s.call(this,i,a,l);return d?p||f:p}return!d||f}}return r.__}function C(t,e){var n=Pn(yt++,3);!se.__s&&ei(n.__H,e)&&(n.__P=!0,n.__=t,n.u=e,oe.__H.__h.push(n))}function ve(t,e){var n=Pn(yt++,4);!se.__s&&ei(n.__H,e)&&(n.__P=!1,n.__=t,n.u=e,oe.__h.push(n))}function $(t){return Ar=5,Ft(function(){return{current:t}},[])}function Ft(t,e){var n=Pn(yt++,7);return ei(n.__H,e)&&(n.__=t(),n.__H=e),n.__}function Yc(){var t=Pn(yt++,11);if(!t.__){for(var e=oe.__v;!e.__m&&e.__;)e=e.__;var n=e.__m||(e.__m=[0,0]);t.__="P"+n[0]+"-"+n[1]++}return t.__}function Dh(){var t;do{for(;t=Zo.shift();)try{Sn(t)}catch(n){se.__e(n,{__:(t=t.__P)&&t.__v})}for(;t=Vc.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(Sn),e.__h.some(Qo),e.__h=[]}catch(n){e.__h=[],se.__e(n,t.__v)}}}while(Zo.length)}se.__b=function(t){oe=null,Kc&&Kc(t)},se.__=function(t,e){t&&e.__k&&e.__k.__m&&(t.__m=e.__k.__m),zc&&zc(t,e)},se.__r=function(t){$c&&$c(t),yt=0;var e=(oe=t.__c).__H;e&&(Vo==oe?oe.__h=[]:(e.__h.some(Sn),e.__h.some(Qo),yt=0),e.__h=[],e.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})),Vo=oe},se.diffed=function(t){qc&&qc(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&Jc(Vc.push(e)),e.__H.__.some(function(n){n.u&&(n.__H=n.u)})),Vo=oe=null},se.__c=function(t,e){e.some(function(n){try{n.__h.some(Sn),n.__h=n.__h.filter(function(r){return!r.__||Qo(r)})}catch(r){n.__h=[function(){throw r}]}}),Hc&&Hc(t,e)},se.unmount=function(t){Xc&&Xc(t);var e,n,r=t.__c;r&&r.__H&&(r.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=t.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,Jc(Zo.push(s))}else Sn(s)}catch(i){e=i}}),r.__H=void 0,e&&se.__e(e,r.__v))};var Gc=typeof requestAnimationFrame=="function";function Lh(t){var e,n=function(){clearTimeout(r),Gc&&cancelAnimationFrame(e),setTimeout(t)},r=setTimeout(n,35);Gc&&(e=requestAnimationFrame(n))}function Jc(t){t!=1&&Wc==se.requestAnimationFrame||((Wc=se.requestAnimationFrame)||Lh)(Dh)}function Sn(t){var e=oe,n=t.__c;typeof n=="function"&&(t.__c=void 0,n()),oe=e}function Qo(t){var e=oe;t.__c=t.__(),oe=e}function ei(t,e){return!t||t.length!=e.length||e.some(function(n,r){return!Yo(n,t[r])})}function Zc(t,e){return typeof e=="function"?e(t):e}var jh=Symbol.for("preact-signals");function Mr(){if($e>1)$e--;else{var t,e=!1;for((function(){var s=Or;for(Or=void 0;s!==void 0;){var i=s.S;if(i.v===s.v)for(var a=i.t;a!==void 0;a=a.x)a.i===s.i&&(a.i=i.i);s=s.o}})();xn!==void 0;){var n=xn;for(xn=void 0,Cr++;n!==void 0;){var r=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&el(n))try{n.c()}catch(s){e||(t=s,e=!0)}n=r}}if(Cr=0,$e--,e)throw t}}function de(t){if($e>0)return t();ti=++Bh,$e++;try{return t()}finally{Mr()}}var En,re=void 0;function tt(t){var e=re,n=En;re=void 0,En=void 0;try{return t()}finally{re=e,En=n}}var xn=void 0,$e=0,Cr=0,Bh=0,ti=0,Or=void 0,Tr=0;function Qc(t){if(re!==void 0){var e=t.n;if(e===void 0||e.t!==re)return e={i:0,S:t,p:re.s,n:void 0,t:re,e:void 0,x:void 0,r:e},re.s!==void 0&&(re.s.n=e),re.s=e,t.n=e,32&re.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=re.s,e.n=void 0,re.s.n=e,re.s=e),e}}function ue(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}ue.prototype.brand=jh;ue.prototype.h=function(){return!0};ue.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:tt(function(){var r;(r=e.W)==null||r.call(e)}))};ue.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,r=t.x;n!==void 0&&(n.x=r,t.e=void 0),r!==void 0&&(r.e=n,t.x=void 0),t===this.t&&(this.t=r,r===void 0&&tt(function(){var s;(s=e.Z)==null||s.call(e)}))}};ue.prototype.subscribe=function(t){var e=this;return ie(function(){var n=e.value;tt(function(){return t(n)})},{name:"sub"})};ue.prototype.valueOf=function(){return this.value};ue.prototype.toString=function(){return this.value+""};ue.prototype.toJSON=function(){return this.value};ue.prototype.peek=function(){var t=this;return tt(function(){return t.value})};Object.defineProperty(ue.prototype,"value",{get:function(){var t=Qc(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(Cr>100)throw new Error("Cycle detected");(function(n){$e!==0&&Cr===0&&n.l!==ti&&(n.l=ti,Or={S:n,v:n.v,i:n.i,o:Or})})(this),this.v=t,this.i++,Tr++,$e++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Mr()}}}});function w(t,e){return new ue(t,e)}function el(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function tl(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function nl(t){for(var e=t.s,n=void 0;e!==void 0;){var r=e.p;e.i===-1?(e.S.U(e),r!==void 0&&(r.n=e.n),e.n!==void 0&&(e.n.p=r)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=r}t.s=n}function vt(t,e){ue.call(this,void 0,e),this.x=t,this.s=void 0,this.g=Tr-1,this.f=4}vt.prototype=new ue;vt.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Tr))return!0;if(this.g=Tr,this.f|=1,this.i>0&&!el(this))return this.f&=-2,!0;var t=re;try{tl(this),re=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return re=t,nl(this),this.f&=-2,!0};vt.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}ue.prototype.S.call(this,t)};vt.prototype.U=function(t){if(this.t!==void 0&&(ue.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};vt.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(vt.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=Qc(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function X(t,e){return new vt(t,e)}function rl(t){var e=t.j;if(t.j=void 0,typeof e=="function"){$e++;var n=re;re=void 0;try{e()}catch(r){throw t.f&=-2,t.f|=8,ni(t),r}finally{re=n,Mr()}}}function ni(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.x=void 0,t.s=void 0,rl(t)}function Fh(t){if(re!==this)throw new Error("Out-of-order effect");nl(this),re=t,this.f&=-2;try{8&this.f&&ni(this)}finally{Mr()}}function Ut(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,En&&En.push(this)}Ut.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};Ut.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,rl(this),tl(this),$e++;var t=re;return re=this,Fh.bind(this,t)};Ut.prototype.N=function(){2&this.f||(this.f|=2,this.u=xn,xn=this)};Ut.prototype.d=function(){this.f|=8,1&this.f||ni(this)};Ut.prototype.dispose=function(){this.d()};function ie(t,e){var n=new Ut(t,e);try{n.c()}catch(s){throw n.d(),s}var r=n.d.bind(n);return r[Symbol.dispose]=r,r}var sl,Rr,Ir,Uh=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var ol=[];ie(function(){sl=this.N})();function Wt(t,e){q[t]=e.bind(null,q[t]||function(){})}function An(t){if(Ir){var e=Ir;Ir=void 0,e()}Ir=t&&t.S()}function il(t){var e=this,n=t.data,r=Kh(n);r.name="ReactiveDom",r.value=n;var s=Ft(function(){for(var l=e,u=e.__v;u=u.__;)if(u.__c){u.__c.__$f|=4;break}var d=X(function(){var m=r.value.value;return m===0?0:m===!0?"":m||""}),f=X(function(){return!Array.isArray(d.value)&&!$o(d.value)}),p=ie(function(){if(this.N=al,f.value){var m=d.value;l.__v&&l.__v.__e&&l.__v.__e.nodeType===3&&(l.__v.__e.data=m)}}),h=e.__$u.d;return e.__$u.d=function(){p(),h.call(this)},[f,d]},[]),i=s[0],a=s[1];return i.value?a.peek():a.value}il.displayName="ReactiveTextNode";Object.defineProperties(ue.prototype,{constructor:{configurable:!0,value:xr(A,null).constructor},type:{configurable:!0,value:il},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});Wt("__b",function(t,e){if(An(),Rr=void 0,typeof e.type=="string"){var n,r=e.props;for(var s in r)if(s!=="children"){var i=r[s];i instanceof ue&&(n||(e.__np=n={}),n[s]=i,r[s]=i.peek())}}t(e)});Wt("__r",function(t,e){if(t(e),e.type!==A){An();var n,r=e.__c;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=(function(s,i){var a;return ie(function(){a=this},{name:i}),a.c=s,a})((function(s){return function(){var i;Uh&&((i=this.y)==null||i.call(this)),s.__$f|=1,s.setState({})}})(r),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Rr=r,An(n)}});Wt("__e",function(t,e,n,r){An(),Rr=void 0,t(e,n,r)});Wt("diffed",function(t,e){An(),Rr=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var r=e.__np,s=e.props,i=n.U;if(i)for(var a in i){var l=i[a];l===void 0||r&&a in r||(l.d(),i[a]=void 0)}if(r){i||(i={},n.U=i);for(var u in r){var d=i[u],f=r[u];d===void 0?(d=Wh(n,u,f,s),i[u]=d):d.o(f,s)}}}t(e)});function Wh(t,e,n,r){var s=e in t&&t.ownerSVGElement===void 0,i=w(n);return{o:function(a,l){i.value=a,r=l},d:ie(function(){this.N=al;var a=i.value.value;r[e]!==a&&(r[e]=a,s?t[e]=a:a!=null&&(a!==!1||e[4]==="-")?t.setAttribute(e,a):t.removeAttribute(e))})}}Wt("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var r=n.U;if(r){n.U=void 0;for(var s in r){var i=r[s];i&&i.d()}}}var a=e.__np;if(a){var l=e.props;for(var u in a)l[u]=a[u]}e.__np=void 0}else{var d=e.__c;if(d){d.__$f|=8;var f=d.__$u;f&&(d.__$u=void 0,f.d())}}t(e)});Wt("__h",function(t,e,n,r){r<3&&(e.__$f|=2),t(e,n,r)});Qe.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,r=n&&n.s!==void 0;for(var s in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(r||i||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var a in t)if(a!=="__source"&&t[a]!==this.props[a])return!0;for(var l in this.props)if(!(l in t))return!0;return!1};function Kh(t,e){return Ft(function(){return w(t,e)},[])}var $h=function(t){queueMicrotask(function(){queueMicrotask(t)})};function qh(){de(function(){for(var t;t=ol.shift();)sl.call(t)})}function al(){ol.push(this)===1&&(q.requestAnimationFrame||$h)(qh)}function me(t){return mt(`error-${t}`)?c(`error-${t}`):c("error-unknown")}function Kt(t){return t instanceof Error&&"code"in t&&typeof t.code=="string"?t.code:""}function ae(t){let e=Kt(t);return mt(`error-${e}`)||console.error("iris:",t),me(e)}function V(t){return t.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var W=class extends Error{constructor(n,r,s={}){super(r);this.code=n;this.fields=s}code;fields};function nt(t){return t instanceof W?t.message:ae(t)}var Hh=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],Xh=["name","title","label","taken_by"];async function F(t,e){let n=await fetch(`/api/v1/${t}`,{method:"POST",headers:{"Content-Type":"application/json"},body:JSON.stringify(e),referrerPolicy:"same-origin"}).catch(()=>{}),r=await n?.text().then(Gh).catch(()=>{});if(n?.ok&&r)return r;let s=r?.code??"unavailable";throw new W(s,zh(s,r?.detail),{...r})}function zh(t,e){return mt(`api-${t}`)?c(`api-${t}`):Hh.includes(t)||e===void 0?me(t):e}function Gh(t){return JSON.parse(t,(e,n)=>Xh.includes(e)&&typeof n=="string"?V(n):n)}var Nr=w({address:null,former_addresses:[]}),Ae=X(()=>{let{address:t,former_addresses:e}=Nr.value;if(!(t===null||cl(t)))return e.some(cl)?t:void 0}),ri=X(()=>Ae.value===void 0?Nr.value.former_addresses.filter(t=>t!==location.host):[]);async function ll(){if(location.protocol!=="https:")return;let t=await F("organisation",{}).catch(()=>({}));Nr.value={...Nr.value,...t}}function $t(){return Ae.value===void 0?location.origin:`https://${Ae.value}`}function cl(t){return t.split(":")[0]===location.hostname}var Jh=new TextEncoder().encode("0123456789abcdef");function Dr(t){return Array.from(atob(t),e=>e.charCodeAt(0).toString(16).padStart(2,"0")).join("")}function ul(t){return btoa(t.replace(/../g,e=>String.fromCharCode(Number.parseInt(e,16))))}function qt(t){let e=n=>{let r=t.charCodeAt(n);return(r&15)+9*(r>>6)};return new Uint8Array(t.length/2).map((n,r)=>16*e(2*r)+e(2*r+1))}function Ht(t){let e=n=>(t[n>>1]??0)>>(n%2===0?4:0)&15;return new TextDecoder().decode(new Uint8Array(2*t.length).map((n,r)=>Jh[e(r)]??0))}var x=class t extends Error{constructor(n,r,s=!1,i=0){super(r);this.code=n;this.retryable=s;this.retryAfterMs=i;this.name="IrisError"}code;retryable;retryAfterMs;static refused(n){let{name:r,reason:s=r.replaceAll("_"," "),retryable:i,retry_after_ms:a}=n;return new t(r,s,i,a)}static from(n){return new t(n.code,n.message,n.retryable,n.retryAfterMs)}plain(){let{code:n,message:r,retryable:s,retryAfterMs:i}=this;return{code:n,message:r,retryable:s,retryAfterMs:i}}},Cn=class extends x{constructor(e){super("token_revoked",`the server refuses the API key: ${e}`)}};function _e(t){return t instanceof x?t:new x("bad_command",t instanceof Error?t.message:String(t))}function N(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(new x("database_failed",t.error?.message??"failed"))})}function Le(t){return new Promise((e,n)=>{t.oncomplete=()=>e(),t.onabort=()=>n(new x("database_failed",t.error?.message??"aborted"))})}function Lr(t){try{t.abort()}catch{}}function dl(t,e){e.type==="put_row"?t.put(qt(e.row),e.key):e.type==="delete_row"?t.delete(e.key):e.start<e.end&&t.delete(IDBKeyRange.bound(e.start,e.end,!1,!0))}async function fl(t,{start:e,end:n,limit:r,is_descending:s}){let i=u=>IDBKeyRange.bound(u,n,!1,!0);if(!s)return N(t.getAll(i(e),r));let a=t.openKeyCursor(i(e),"prev"),l=await N(a);return l?(r>1&&(l.advance(r-1),l=await N(a)),(await N(t.getAll(i(l?.key??e)))).reverse()):[]}function pl(t){let e=new Uint8Array(t.flat().reduce((r,s)=>r+s.length,4*t.length)),n=0;for(let r of t){new DataView(e.buffer).setUint32(n,r.length),n+=4;for(let s of r)e.set(s,n),n+=s.length}return e}var zt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,ml.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_machine_free(e,0)}addEntropy(e){let n=rt(e,b.__wbindgen_malloc),r=Y,s=b.machine_addEntropy(this.__wbg_ptr,n,r);if(s[1])throw Oe(s[0])}command(e,n,r){let s,i;try{let a=+n,l=+r,u=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),d=Y,f=b.machine_command(this.__wbg_ptr,u,d,a,l);return s=f[0],i=f[1],Ce(f[0],f[1])}finally{b.__wbindgen_free(s,i,1)}}connected(e,n,r){let s=+n,i=+r,a=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),l=Y;b.machine_connected(this.__wbg_ptr,a,l,s,i)}deadline(){let e=b.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,n){b.machine_disconnected(this.__wbg_ptr,e,n)}fetchHistory(){b.machine_fetchHistory(this.__wbg_ptr)}handled(e){let n=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),r=Y,s=b.machine_handled(this.__wbg_ptr,n,r);if(s[1])throw Oe(s[0])}isIdle(){return b.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return b.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return b.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,n;try{let r=b.machine_losses(this.__wbg_ptr);return e=r[0],n=r[1],Ce(r[0],r[1])}finally{b.__wbindgen_free(e,n,1)}}constructor(e,n,r,s,i,a){let l=BigInt.asIntN(64,s),u,d,f,p,h,m,v,E,_,T;try{u=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),d=Y,f=be(n,b.__wbindgen_malloc,b.__wbindgen_realloc),p=Y,h=be(r,b.__wbindgen_malloc,b.__wbindgen_realloc),m=Y,v=Qh(i)?0:be(i,b.__wbindgen_malloc,b.__wbindgen_realloc),E=Y,_=rt(a,b.__wbindgen_malloc),T=Y}catch(L){throw _&&b.__wbindgen_free(_,T*1,1),v&&b.__wbindgen_free(v,E*1,1),h&&b.__wbindgen_free(h,m*1,1),f&&b.__wbindgen_free(f,p*1,1),u&&b.__wbindgen_free(u,d*1,1),L}let M=b.machine_new(u,d,f,p,h,m,l,v,E,_,T);if(M[2])throw Oe(M[1]);return this.__wbg_ptr=M[0],ml.register(this,this.__wbg_ptr,this),this}probe(e,n){b.machine_probe(this.__wbg_ptr,e,n)}received(e,n,r){let s=+n,i=+r,a=rt(e,b.__wbindgen_malloc),l=Y;b.machine_received(this.__wbg_ptr,a,l,s,i)}stored(e,n,r,s,i){let a=+e,l,u,d,f,p,h,m,v;try{l=eg(n,b.__wbindgen_malloc),u=Y,d=be(r,b.__wbindgen_malloc,b.__wbindgen_realloc),f=Y,p=rt(s,b.__wbindgen_malloc),h=Y,m=be(i,b.__wbindgen_malloc,b.__wbindgen_realloc),v=Y}catch(_){throw m&&b.__wbindgen_free(m,v*1,1),p&&b.__wbindgen_free(p,h*1,1),d&&b.__wbindgen_free(d,f*1,1),l&&b.__wbindgen_free(l,u*8,8),_}let E=b.machine_stored(this.__wbg_ptr,a,l,u,d,f,p,h,m,v);if(E[1])throw Oe(E[0])}transmit(){let e=b.machine_transmit(this.__wbg_ptr);var n=ai(e[0],e[1]).slice();return b.__wbindgen_free(e[0],e[1]*1,1),n}turn(e,n){let r,s;try{let i=b.machine_turn(this.__wbg_ptr,e,n);return r=i[0],s=i[1],Ce(i[0],i[1])}finally{b.__wbindgen_free(r,s,1)}}unsettled(){return b.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(zt.prototype[Symbol.dispose]=zt.prototype.free);var wt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,hl.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_opener_free(e,0)}finish(){let e=b.opener_finish(this.__wbg_ptr);if(e[1])throw Oe(e[0])}constructor(e){let n=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),r=Y,s=b.opener_new(n,r);if(s[2])throw Oe(s[1]);return this.__wbg_ptr=s[0],hl.register(this,this.__wbg_ptr,this),this}open(e){let n=rt(e,b.__wbindgen_malloc),r=Y,s=b.opener_open(this.__wbg_ptr,n,r);if(s[3])throw Oe(s[2]);var i=ai(s[0],s[1]).slice();return b.__wbindgen_free(s[0],s[1]*1,1),i}parts(){return b.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(wt.prototype[Symbol.dispose]=wt.prototype.free);var Gt=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,gl.unregister(this),e}free(){let e=this.__destroy_into_raw();b.__wbg_sealer_free(e,0)}finish(e,n){let r,s;try{let l,u,d,f;try{l=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),u=Y,d=be(n,b.__wbindgen_malloc,b.__wbindgen_realloc),f=Y}catch(h){throw d&&b.__wbindgen_free(d,f*1,1),l&&b.__wbindgen_free(l,u*1,1),h}let p=b.sealer_finish(this.__wbg_ptr,l,u,d,f);var i=p[0],a=p[1];if(p[3])throw i=0,a=0,Oe(p[2]);return r=i,s=a,Ce(i,a)}finally{b.__wbindgen_free(r,s,1)}}id(){let e,n;try{let i=b.sealer_id(this.__wbg_ptr);var r=i[0],s=i[1];if(i[3])throw r=0,s=0,Oe(i[2]);return e=r,n=s,Ce(r,s)}finally{b.__wbindgen_free(e,n,1)}}constructor(e,n){let r=+n,s=rt(e,b.__wbindgen_malloc),i=Y,a=b.sealer_new(s,i,r);if(a[2])throw Oe(a[1]);return this.__wbg_ptr=a[0],gl.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=b.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let n=rt(e,b.__wbindgen_malloc),r=Y,s=b.sealer_seal(this.__wbg_ptr,n,r);if(s[3])throw Oe(s[2]);var i=ai(s[0],s[1]).slice();return b.__wbindgen_free(s[0],s[1]*1,1),i}};Symbol.dispose&&(Gt.prototype[Symbol.dispose]=Gt.prototype.free);function yl(t){let e=be(t,b.__wbindgen_malloc,b.__wbindgen_realloc),n=Y,r=b.check(e,n),s;return r[0]!==0&&(s=Ce(r[0],r[1]),b.__wbindgen_free(r[0],r[1]*1,1)),s}function vl(){let t=b.commands();var e=Yh(t[0],t[1]);return b.__wbindgen_free(t[0],t[1]*4,4),e}function ii(t,e){let n,r;try{let s,i,a,l;try{s=rt(t,b.__wbindgen_malloc),i=Y,a=be(e,b.__wbindgen_malloc,b.__wbindgen_realloc),l=Y}catch(d){throw a&&b.__wbindgen_free(a,l*1,1),s&&b.__wbindgen_free(s,i*1,1),d}let u=b.safeMediaType(s,i,a,l);return n=u[0],r=u[1],Ce(u[0],u[1])}finally{b.__wbindgen_free(n,r,1)}}function Vh(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_4c88d8bf264fd984:function(e,n){throw new Error(Ce(e,n))},__wbg_call_76b25c3d58a8e772:function(e,n,r,s,i){let a=String.prototype.normalize.call(Ce(n,r),Ce(s,i)),l=be(a,b.__wbindgen_malloc,b.__wbindgen_realloc),u=Y;oi().setInt32((e>>>0)+4,u,!0),oi().setInt32((e>>>0)+0,l,!0)},__wbindgen_generic_0000000000000001:function(e,n){return Ce(e,n)},__wbindgen_init_externref_table:function(){let e=b.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var ml=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_machine_free(t,1)),hl=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_opener_free(t,1)),gl=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(t=>b.__wbg_sealer_free(t,1));function Yh(t,e){t=t>>>0;let n=oi(),r=[];for(let s=t;s<t+4*e;s+=4)r.push(b.__wbindgen_externrefs.get(n.getUint32(s,!0)));return b.__externref_drop_slice(t,e),r}function ai(t,e){return t=t>>>0,Xt().subarray(t/1,t/1+e)}var bt=null;function oi(){return(bt===null||bt.buffer.detached===!0||bt.buffer.detached===void 0&&bt.buffer!==b.memory.buffer)&&(bt=new DataView(b.memory.buffer)),bt}var Tn=null;function Zh(){return(Tn===null||Tn.byteLength===0)&&(Tn=new Float64Array(b.memory.buffer)),Tn}function Ce(t,e){return t=t>>>0,ng(Xt().subarray(t,t+e))}var Mn=null;function Xt(){return(Mn===null||Mn.byteLength===0)&&(Mn=new Uint8Array(b.memory.buffer)),Mn}function Qh(t){return t==null}function rt(t,e){let n=e(t.length*1,1)>>>0;return Xt().set(t,n/1),Y=t.length,n}function eg(t,e){let n=e(t.length*8,8)>>>0;return Zh().set(t,n/8),Y=t.length,n}function be(t,e,n){if(n===void 0){let l=In.encode(t),u=e(l.length,1)>>>0;return Xt().subarray(u,u+l.length).set(l),Y=l.length,u}let r=t.length,s=e(r,1)>>>0,i=Xt(),a=0;for(;a<r;a++){let l=t.charCodeAt(a);if(l>127)break;i[s+a]=l}if(a!==r){a!==0&&(t=t.slice(a)),s=n(s,r,r=a+t.length*3,1)>>>0;let l=Xt().subarray(s+a,s+r),u=In.encodeInto(t,l);a+=u.written,s=n(s,r,a,1)>>>0}return Y=a,s}function Oe(t){let e=b.__wbindgen_externrefs.get(t);return b.__externref_table_dealloc(t),e}var jr=new TextDecoder("utf-8",{ignoreBOM:!0});jr.decode();var tg=2146435072,si=0;function ng(t){return si+=t.length,si>=tg&&(jr=new TextDecoder("utf-8",{ignoreBOM:!0}),jr.decode(),si=t.length),jr.decode(t)}var In=new TextEncoder;"encodeInto"in In||(In.encodeInto=function(t,e){let n=In.encode(t);return e.set(n),{read:t.length,written:n.length}});var Y=0,rg,sg,b;function og(t,e){return sg=t,b=t.exports,rg=e,bt=null,Tn=null,Mn=null,b.__wbindgen_start(),b}async function ig(t,e){if(typeof Response=="function"&&t instanceof Response){if(!t.ok)throw new Error(`failed to fetch Wasm: ${t.status} ${t.statusText} fetching '${t.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(t,e)}catch(s){if(n(t.type)&&t.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",s);else throw s}let r=await t.arrayBuffer();return await WebAssembly.instantiate(r,e)}else{let r=await WebAssembly.instantiate(t,e);return r instanceof WebAssembly.Instance?{instance:r,module:t}:r}function n(r){switch(r){case"basic":case"cors":case"default":return!0}return!1}}var On;async function bl(t){return b!==void 0?b:(On===void 0&&(On=ag(t),On.catch(()=>{On=void 0})),On)}async function ag(t){t!==void 0&&(Object.getPrototypeOf(t)===Object.prototype?{module_or_path:t}=t:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=Vh();(typeof t=="string"||typeof Request=="function"&&t instanceof Request||typeof URL=="function"&&t instanceof URL)&&(t=fetch(t));let{instance:n,module:r}=await ig(await t,e);return og(n,r)}var cg=32,ci;function Fr(t){return ci??=lg(t).catch(e=>{throw ci=void 0,e}),ci}async function lg(t){let e=t??new URL("./wasm/iris_client_web_bg.wasm",import.meta.url);if(e instanceof URL&&e.protocol==="file:"){let n="node:fs/promises",{readFile:r}=await import(n);e=await r(e)}return bl({module_or_path:e})}function wl(){return new Set(vl())}function _l(t){let e=yl(JSON.stringify({send:t}));if(e!==void 0)throw x.refused(JSON.parse(e))}function Rn(t,e=cg){let n=crypto.getRandomValues(new Uint8Array(e));try{return t(n)}finally{n.fill(0)}}var Br=class{#e;constructor(e,n,r,s){let i=crypto.getRandomValues(new BigUint64Array(1))[0]??0n,a=s===!1?void 0:JSON.stringify(s);this.#e=Rn(l=>new zt(e,n,JSON.stringify(r),i,a,l))}addEntropy(){Rn(e=>this.#e.addEntropy(e))}connected(e,n){this.#e.connected(e,n.wall,n.monotonic)}received(e,n){this.#e.received(e,n.wall,n.monotonic)}disconnected(e){this.#e.disconnected(e.wall,e.monotonic)}stored(e,{repeated:n,kept:r,scans:s,messages:i}){let a=i.map(l=>l.map(u=>JSON.stringify(u)));this.#e.stored(e,Float64Array.from(n),JSON.stringify(r),pl(s),JSON.stringify(a))}fetchHistory(){this.#e.fetchHistory()}probe(e){this.#e.probe(e.wall,e.monotonic)}command(e,n){return JSON.parse(this.#e.command(JSON.stringify(e),n.wall,n.monotonic))}handled(e){this.#e.handled(JSON.stringify(e))}turn(e){return JSON.parse(this.#e.turn(e.wall,e.monotonic))}transmit(){return this.#e.transmit()}deadline(){return this.#e.deadline()}losses(){return JSON.parse(this.#e.losses()).losses}unsettled(){return this.#e.unsettled()}isIdle(){return this.#e.isIdle()}isStopped(){return this.#e.isStopped()}free(){this.#e.free()}};var ug=0,li=1,dg=["created","invited","added","joined","removed","left","renamed","described","role","policy"],fg=["member","admin","owner"],pg=["admins_add","members_add","members_invite","members_describe","only_admins_write","open_history","critical"],mg=["deviceRename","deviceRevoke","groupCreate","groupInvite","groupAdd","groupRemove","groupAccept","groupLeave","groupRename","groupDescribe","groupRole","groupPolicy"],kl=Symbol("settings as handed out");function ui(){return new Set([...wl(),...mg])}function Sl({body:t,reference:e,...n}){let r=n.text!==void 0||n.bytes!==void 0,s=n.ref===void 0&&typeof e=="string";return{...n,...t&&!r&&hg(t),...s&&{ref:e}}}function Pl(t){let{readReceipts:e,lastSeen:n,at:r,[kl]:s,...i}=t;return e!==void 0&&i.read_receipts===s?.read_receipts&&(i.read_receipts=e),n!==void 0&&i.last_seen===s?.last_seen&&(i.last_seen=n),i}function El(t){switch(t.name){case"message":case"decrypted":return[{name:t.name,value:Nn(t.value)}];case"member":return[{name:t.name,value:Nn(t.value)}];case"stored":return[{name:t.name,value:di(t.value)}];case"sent":return[{name:t.name,value:{...t.value,reference:Tl(t.value.ref),outcome:fi({sent:t.value})}}];case"error":return[{name:t.name,value:hi(t.value)}];case"group_receipt":return[t,{name:"groupReceipt",value:t.value}];case"conversation":return[{name:t.name,value:{...t.value,flags:Ml(t.value)}}];case"settings":return[{name:t.name,value:pi(t.value)}];case"presence":return[{name:t.name,value:mi(t.value)}];default:return[t]}}function Nn(t){let e=t,n={sentAt:e.sent_at,title:e.group_name??null,origin:e.origin??null};return"change"in e?{...t,...n,from:e.by,with:null,body:Il(e)}:{...t,...n,with:e.group===void 0?e.to??e.from:null,body:gi(e)}}function xl(t){return{...t,entries:t.entries.map(Nn),conversation:t.entries[0]?.conversation??null}}function di(t){return{...t,body:gi(t),reference:Tl(t.ref),failed:t.failed&&hi(t.failed)}}function fi(t){if("error"in t)return{...t,type:"failed",refusal:hi(t.error)};if("accepted"in t)return t;let{conversation:e,seq:n,sent_at:r}=t.sent;return{...t,type:"sent",conversation:e,seq:n,sentAt:r}}function Al(t){let{last:e}=t,n="change"in e?Il(e):gi(e.text===null?{kind:e.kind}:e),r="group"in t?t.name:null;return{...t,title:r,lastSeq:t.seq,flags:Ml(t),last:{...e,sentAt:e.sent_at,body:n}}}function Cl(t){return{...t,title:t.name,createdAt:t.created_at,lastSeq:t.seq}}function pi(t){return{...t,readReceipts:t.read_receipts,lastSeen:t.last_seen,[kl]:t}}function mi(t){return{...t,lastSeen:t.last_seen}}function Ol(t){return{...t,registeredAt:t.registered_at,lastLogin:t.last_login}}function hi(t){return{...t,retryAfterMs:t.retry_after_ms}}function Tl(t){return typeof t=="string"?t:null}function Ml({muted:t,pinned:e,archived:n,blocked:r}){return{muted:t,pinned:e,archived:n,blocked:r}}function hg({kind:t,text:e,base64:n}){if(t===li&&e!==void 0)return{text:e};try{return{kind:t,bytes:Dr(n??"")}}catch{throw new x("bad_command","body: base64 is not valid")}}function gi({text:t,kind:e=li,bytes:n=""}){return t===void 0?{kind:e,base64:ul(n)}:{kind:li,text:t}}function Il(t){let{fields:e,numbers:n=[],text:r=""}=gg(t),s=[dg.indexOf(t.change)+1,...n,...new TextEncoder().encode(r)],i={change:t.change,type:t.change,user:t.user,...e};return{kind:ug,base64:btoa(String.fromCharCode(...s)),change:i}}function gg(t){switch(t.change){case"created":case"renamed":return{fields:{name:t.name,title:t.name},text:t.name};case"joined":return{};case"left":return{fields:{...t.owner&&{owner:t.owner},heir:t.owner??null},text:t.owner??""};case"described":return{fields:{description:t.description},text:t.description};case"role":return{fields:{role:t.role},numbers:[fg.indexOf(t.role)+1],text:t.user};case"policy":return{fields:{policy:t.policy},numbers:[t.policy.reduce((e,n)=>e|1<<pg.indexOf(n),0)]};default:return{text:t.user}}}var Dn=["parts","copies","uploads"],Ur=class{#e;constructor(e){this.#e=e}async part(e,n){return N(this.#e("readonly").objectStore("parts").get([e,n]))}async whole(e,n){let r=this.#e("readonly"),[s,i]=await Promise.all([N(r.objectStore("parts").count(Nl(e.id))),N(r.objectStore("copies").get(e.id))]);return i&&s===n?{file:e,parts:n,sealedSize:i.bytes}:void 0}async putPart(e,n,r,s){let i=this.#e("readwrite",s),a=i.objectStore("copies"),l=a.get(e),u=i.objectStore("parts").getKey([e,n]);u.onsuccess=()=>{u.result===void 0&&(i.objectStore("parts").put(r,[e,n]),a.put({id:e,bytes:(l.result?.bytes??0)+r.length,usedAt:Date.now()},e))},await Le(i)}async use(e){let n=this.#e("readwrite","relaxed"),r=Le(n),s=n.objectStore("uploads").getAllKeys(),i=n.objectStore("copies").getAll();i.onsuccess=()=>{let a=i.result.find(l=>l.id===e);a&&n.objectStore("copies").put({...a,usedAt:Date.now()},e);for(let l of bg(i.result,e,s.result))Wr(n,l)},await r}async drop(e){let n=this.#e("readwrite");Wr(n,e),n.objectStore("uploads").delete(e),await Le(n)}async uploads(){return(await N(this.#e("readonly").objectStore("uploads").getAll())).sort((n,r)=>n.order-r.order)}async nextOrder(){return wg(await this.uploads())}async putUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").put(e,e.file.id),await Le(n)}async finishUpload(e){let n=this.#e("readwrite");n.objectStore("uploads").delete(e),await Le(n),await this.use(e)}};function bg(t,e,n){let r=t.filter(({id:a})=>a!==e&&!n.includes(a)).sort((a,l)=>l.usedAt-a.usedAt),s=[],i=t.find(({id:a})=>a===e)?.bytes??0;for(let[a,l]of r.entries())i+=l.bytes,(i>536870912||a+1>=2048)&&s.push(l.id);return s}function wg(t){if(t.length>=32)throw new x("busy",`${32} files wait to be sent: wait for them, or cancel some`,!0);return(t.at(-1)?.order??0)+1}function Wr(t,e){t.objectStore("parts").delete(Nl(e)),t.objectStore("copies").delete(e)}function Nl(t){return IDBKeyRange.bound([t],[t,[]])}var _g=12;function Dl(){return crypto.subtle.generateKey({name:"AES-GCM",length:256},!1,["encrypt","decrypt"])}async function Ll(t,e,n){let r=crypto.getRandomValues(new Uint8Array(_g));return{nonce:r,ciphertext:await crypto.subtle.encrypt(Bl(e,r),t,qt(n))}}async function jl(t,e,{nonce:n,ciphertext:r}){try{return Ht(new Uint8Array(await crypto.subtle.decrypt(Bl(e,n),t,r)))}catch{throw new x("database_failed","a stored key is damaged")}}function Bl(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(t)}}var Sg={code:300,name:"invalid_body",retryable:!1,retry_after_ms:0};async function Fl(t,e){let n=r=>t.objectStore(r);await _t(n("messages"),r=>xg(r,e)),await _t(n("unsent"),ql),await _t(n("settled"),r=>({number:r.number,event:Og(r)})),await _t(n("failed"),Cg),await _t(n("sends"),r=>Tg(r,t)),await _t(n("waiting"),Mg),await _t(n("targets"),r=>"user"in r?{with:r.user}:r),await Pg(t),t.db.deleteObjectStore("marks"),t.db.createObjectStore("former")}async function Ul(t,e){let{held:n=[]}=await t.query();if(!n.some(a=>a.name===e))return;let r=new BroadcastChannel(e),s=setTimeout(()=>r.close(),1e4);r.onmessage=({data:a})=>{if(a.event?.value.reason?.code!=="database_failed")return;let l={code:"replaced",message:"a newer version has taken over this device",retryable:!1,retryAfterMs:0};r.postMessage({...a,event:{name:"state",value:{...a.event.value,reason:l}}}),clearTimeout(s),r.close()};let i={name:"read",command:{group:"0".repeat(32),seq:1}};r.postMessage({kind:"call",tab:"conversion",id:0,name:"say",given:i})}async function _t(t,e){let n=null;for(;;){let r=await N(t.getAllKeys(n,512)),s=await N(t.getAll(n,512));for(let[i,a]of s.entries())t.put(await e(a),t.keyPath===null?r[i]:void 0);if(r.length<512)return;n=IDBKeyRange.lowerBound(r.at(-1),!0)}}async function Pg(t){for(let e of await N(t.objectStore("unsent").getAll())){if(!Wl(e.kind))continue;let{number:n,ref:r}=e,i={..."to"in e?{to:e.to}:{group:e.group},...Sg};t.objectStore("unsent").delete(n),t.objectStore("failed").put({unsent:e,refusal:i});let a={error:{...i,...r&&{ref:r}}};t.objectStore("settled").put({number:n,event:a}),r?.key!==void 0&&t.objectStore("sends").put({number:n,key:r.key,outcome:a})}}function Wl(t){return t!==void 0&&(t===2||t>=240)}function Eg(t){return Wl(t)?t===2?223:t-16:t}function xg(t,e){let{conversation:n,seq:r,id:s,from:i,title:a,origin:l,body:u,offset:d}=t,f={conversation:n,seq:r,id:s,sent_at:t.sentAt,...a!==null&&{group_name:a},...l!==null&&{origin:l},...d!==void 0&&{offset:d}};if(u.change&&t.with===null)return{...f,group:n,by:i,...Ag(u.change,i)};let p=t.with===null?{group:n}:i===e&&{to:t.with};return{...f,from:i,...p,...Kl({...u,kind:Eg(u.kind)})}}function Ag(t,e){switch(t.type){case"created":case"renamed":return{change:t.type,user:e,name:t.title};case"invited":case"added":case"removed":return{change:t.type,user:t.user};case"joined":return{change:t.type,user:e};case"left":return{change:t.type,user:e,...t.heir!==null&&{owner:t.heir}};case"described":return{change:t.type,user:e,description:t.description};case"role":return{change:t.type,user:t.user,role:t.role};case"policy":return{change:t.type,user:e,policy:t.policy}}}function Kl({kind:t,text:e,base64:n=""}){return e===void 0?{kind:t,bytes:Dr(n)}:{text:e}}function bi(t){return"user"in t?{to:t.user}:t}function $l(t){if(t===null)return{};let{key:e,reference:n}=JSON.parse(t);return{ref:n===void 0?{key:e}:{key:e,ref:n}}}function ql({number:t,to:e,body:n,id:r,idGiven:s,reference:i}){return{number:t,...bi(e),...Kl(n),id:r,id_given:s,...$l(i)}}function wi({code:t,name:e,retryable:n,retryAfterMs:r}){return{code:t,name:e,retryable:n,retry_after_ms:r}}function Cg({unsent:t,refusal:e}){return{unsent:ql(t),refusal:{...bi(t.to),...wi(e)}}}function Og({to:t,id:e,reference:n,outcome:r}){let s={...bi(t),...$l(n)};return r.type==="failed"?{error:{...s,...e!==null&&{id:e},...wi(r.refusal)}}:{sent:{...s,id:e??"",conversation:r.conversation,seq:r.seq,sent_at:r.sentAt}}}async function Tg({number:t,key:e,outcome:n},r){if(!n)return{number:t,key:e,outcome:n};if(n.type==="failed"){let d=await N(r.objectStore("failed").get(t));return{number:t,key:e,outcome:{error:d?.refusal??{to:"",...wi(n.refusal)}}}}let{conversation:s,seq:i,sentAt:a}=n,l=await N(r.objectStore("messages").get([s,i])),u=l&&"to"in l?{to:l.to}:{group:s};return{number:t,key:e,outcome:{sent:{...u,id:l?.id??"",conversation:s,seq:i,sent_at:a}}}}function Mg(t){let{offset:e}=t;return"first"in t?{offset:e,event:{gap:{first:t.first,last:e}}}:"item"in t?{offset:e,event:Ig(t.item)}:t}function Ig(t){let{at:e}=t;switch(t.type){case"receipt":return{receipt:{conversation:t.conversation,user:t.user,...t.marks,at:e}};case"groupReceipt":{let{type:n,...r}=t;return{group_receipt:{...r,conversation:t.group}}}case"state":return{conversation:{conversation:t.conversation,read:t.read,unread:t.unread,...t.flags,at:e}};case"settings":{let{readReceipts:n,lastSeen:r,typing:s}=t.settings;return{settings:{read_receipts:n,last_seen:r,typing:s,at:e}}}}}var _i=5;async function Hl(t,e,n,r,s){if(!s)return Rg(t,e);let i=t.open(e,_i),a=_i,l;i.onupgradeneeded=({oldVersion:d})=>{let f=i.transaction;a=d,Ng(f,d,n).catch(p=>{l=p instanceof x?p:new x("database_failed",`layout ${d}: ${_e(p).message}`),Lr(f)})};let u=await N(i).catch(d=>{throw i.error?.name==="VersionError"?zl("a newer version of Iris"):l??d});return u.onversionchange=()=>u.close(),a===1&&r&&await Ul(r,e),u}async function Rg(t,e){let n=t.open(e);n.onupgradeneeded=()=>n.transaction?.abort();let r=await N(n).catch(()=>{});if(r?.version!==_i)throw r?.close(),new x("unsupported","the local database is missing or has another layout: open the application first");return r.onversionchange=()=>r.close(),r}async function Xl(t){return await N(t.transaction("counters").objectStore("counters").get("heritage"))??{isPlain:!1,tabs:t.name}}async function Ng(t,e,n){let r=t.db;if(e===0)Dg(r);else if(e===1)await Fl(t,n),t.objectStore("counters").put({isPlain:!0,tabs:`${r.name}/converted`},"heritage");else if(e!==3&&e!==4)throw zl(`a version of Iris that was not released (layout ${e})`);e<4&&r.createObjectStore("keys");for(let s of["timeline",...Dn])r.createObjectStore(s)}function Dg(t){t.createObjectStore("counters"),t.createObjectStore("unsent",{keyPath:"number"}),t.createObjectStore("settled",{keyPath:"number"}),t.createObjectStore("messages",{keyPath:["conversation","seq"]}).createIndex("offset","offset"),t.createObjectStore("former"),t.createObjectStore("targets"),t.createObjectStore("readMarks"),t.createObjectStore("waiting",{keyPath:"offset"}),t.createObjectStore("failed",{keyPath:"unsent.number"}),t.createObjectStore("sends",{keyPath:"number"}).createIndex("key","key")}function zl(t){return new x("unsupported",`the local database was written by ${t}, and is left as it is: use that version, or delete it with Iris.forget`)}function Kr(t){return"change"in t?{group:t.group}:t.group===void 0?{with:t.to??t.from}:{group:t.group}}function $r(t){return"change"in t?{name:"member",value:t}:{name:"message",value:t}}var Lg=0,Si=["counters","unsent","settled","messages","targets","readMarks","waiting","failed","sends","former","keys","timeline"];function Pi(t){return t.type==="find_kept"||t.type==="scan"||t.type==="read_messages"}function Vl(t,e){let n=r=>t.objectStore(r);switch(e.type){case"put_unsent":{let{unsent:r}=e;Xg(n("counters"),"lastNumber",r.number),n("unsent").put(r);let s=r.ref?.key;s!==void 0&&n("sends").put({number:r.number,key:s,outcome:null});break}case"settle":return $g(t,e.settled);case"drop_settled":n("settled").delete(e.number);break;case"put_sent":ki(t,e.event);break;case"put_received":{let{offset:r,event:s}=e,i=ki(t,s,r),a=i?{offset:r,conversation:i.conversation,seq:i.seq}:{offset:r,event:s};n("waiting").put(a);break}case"put_decrypted":return jg(t,e.event);case"put_read_mark":n("readMarks").put(e.up_to,Jl(e.target));break;case"drop_read_mark":n("readMarks").delete(Jl(e.target));break;case"set_shown":n("waiting").delete(IDBKeyRange.upperBound(e.offset));break;case"set_cursor":n("counters").put(e.offset,"cursor"),n("counters").put(e.fingerprint,"fingerprint");break;case"start_over":return Ug(t,e.at);case"erase":return Bg(t,e.messages);default:dl(n("timeline"),e)}}function ki(t,e,n){let r=xi(e);if(!r)return;let s=n===void 0?r:{...r,offset:n};return t.objectStore("messages").put(s),t.objectStore("targets").put(Kr(r),r.conversation),r}async function jg(t,e){let n=xi(e);if(!n)return;let r=await N(t.objectStore("messages").get([n.conversation,n.seq]));ki(t,e,r?.offset)}async function Bg(t,e){let n=t.objectStore("messages"),r=t.objectStore("waiting"),s=t.objectStore("former"),i=await Promise.all(e.map(({conversation:u,seq:d})=>N(n.get([u,d])))),a=new Set(e.map(({conversation:u,id:d,from:f})=>`${u} ${d} ${f}`)),l=i.filter(u=>u!==void 0).filter(u=>a.has(Ln(u)));for(let u of l)n.delete([u.conversation,u.seq]),s.put(!0,Ln(u));for(let u of e)s.delete(qr(u)),u.file!==null&&Wr(t,u.file);for(let{offset:u}of(await N(r.getAll())).filter(Fg(a,l)))r.delete(u)}function Fg(t,e){let n=new Set(e.map(({conversation:r,seq:s})=>`${r} ${s}`));return r=>"event"in r?"message"in r.event&&t.has(Ln(r.event.message)):n.has(`${r.conversation} ${r.seq}`)}async function Ug(t,e){let[n,r]=[t.objectStore("messages"),t.objectStore("waiting")];t.objectStore("counters").put(e,"base"),t.objectStore("readMarks").clear();for(let s of await N(r.getAll())){if("event"in s)continue;let i=await N(n.get([s.conversation,s.seq]));i&&r.put({offset:s.offset,event:jn(i)})}r.put({offset:e,event:{restored:{}}}),await Wg(t)}async function Wg(t){let[e,n]=[t.objectStore("messages"),t.objectStore("former")],r=e.openCursor();for(let s=await N(r);s;s=await N(r)){let{offset:i,...a}=s.value;n.put(!0,Ln(a)),Kg(a)&&n.put(a,qr(a)),s.continue()}e.clear()}function Kg(t){return!("change"in t)&&!t.unreadable&&t.kind!==Lg&&(t.encrypted===!0||t.text===void 0)}function qr({conversation:t,id:e,from:n}){return[t,e,n]}function Ln(t){return`${t.conversation} ${t.id} ${"change"in t?t.by:t.from}`}async function Yl(t,{offset:e,event:n},r){let s=xi(n);if(!s)return;let i=t.objectStore("former");(await Promise.all([s.id,Ln(s)].map(l=>N(i.getKey(l))))).every(l=>l===void 0)||(r.push(e),t.objectStore("waiting").delete(e),t.objectStore("messages").put(s))}function $g(t,e){let{number:n,event:r}=e,s=t.objectStore("unsent");if("error"in r){let l=s.get(n);l.onsuccess=()=>{if(l.result){let u={unsent:l.result,refusal:r.error};t.objectStore("failed").put(u)}s.delete(n)}}else s.delete(n);t.objectStore("settled").put(e);let i=qg(e),a=t.objectStore("sends");return i!==void 0&&a.put({number:n,key:i,outcome:r}),n>1024?Hg(a,n-1024):void 0}function qg({event:t}){return("error"in t?t.error:"sent"in t?t.sent:t.accepted).ref?.key}async function Hg(t,e){for(let{number:n,outcome:r}of await N(t.getAll(IDBKeyRange.upperBound(e))))r&&t.delete(n)}function Xg(t,e,n){let r=t.get(e);r.onsuccess=()=>{n>(r.result??0)&&t.put(n,e)}}function Jl(t){return"with"in t?`u:${t.with}`:`g:${t.group}`}function Zl(t){let e=t.slice(2);return t.startsWith("u:")?{with:e}:{group:e}}function Jt(t){let{offset:e,raw:n,...r}=t;return r}function Ei(t){return!t.hidden&&("change"in t||t.expires_at===void 0||t.expires_at>Date.now())}function xi(t){return"message"in t?t.message:"member"in t?t.member:void 0}function jn(t){let{offset:e,...n}=t;return"change"in n?{member:n}:{message:n}}var Vt=class t{constructor(e,n){this.heritage=n;this.#e=e}heritage;files=new Ur((e,n)=>this.#a(Dn,e,n));#e;#t=!0;#n;static async open(e,n,r,s,i=!0){let a=await Hl(e,Oi(n,r),n,s,i);return new t(a,await Xl(a))}async endPlain(){if(!this.heritage.isPlain)return;this.heritage.isPlain=!1;let e=this.#a(["counters"],"readwrite");e.objectStore("counters").put(this.heritage,"heritage"),await Le(e)}async restore(){let{storageKey:e}=await this.#r(),n=this.#a(Si,"readonly"),r=_=>n.objectStore(_),[s,i,a,l,u,d,f,p,h,m,v]=await Promise.all([N(r("counters").get("cursor")),N(r("counters").get("fingerprint")),N(r("counters").get("base")),N(r("counters").get("lastNumber")),N(r("unsent").getAll()),N(r("settled").getAll()),N(r("waiting").getAll()),Ai(r("targets")),Ai(r("readMarks")),Ai(r("keys")),N(r("former").getAllKeys(null,1))]);this.#t=v.length>0;let E=await Promise.all(f.map(async _=>{if("event"in _)return _;let T=await N(r("messages").get([_.conversation,_.seq]));if(!T)throw new x("database_failed","an undelivered message is missing");return{offset:_.offset,event:jn(T)}}));return{cursor:s??0,fingerprint:i??null,base:a??0,last_number:l??0,unsent:u,settled:d,undelivered:E,targets:p,read_marks:h.map(([_,T])=>[Zl(_),T]),keys:await Promise.all(m.map(async([_,T])=>[_,await jl(e,_,T)]))}}async#r(){let e={number:0,storageKey:await Dl()},n=this.#a(["counters"],"readwrite"),r=n.objectStore("counters"),s=r.get("leader"),i=r.get("storageKey");return i.onsuccess=()=>{e.number=(s.result??0)+1,r.put(e.number,"leader"),i.result===void 0?r.put(e.storageKey,"storageKey"):e.storageKey=i.result},await Le(n),this.#n=e,e}async apply(e){let n={repeated:[],kept:[],scans:[],messages:[]};if(e.every(Pi)){let i=this.#a(["former","messages","timeline"],"readonly");return await Promise.all(e.map(a=>Ql(i,a,n))),n}let r=await this.#o(e),s=e.some(i=>i.type==="erase"&&i.messages.some(({file:a})=>a!==null));return await this.#c(i=>this.#s(i,r,e,n),s?Dn:[]),{...n,repeated:n.repeated.sort((i,a)=>i-a)}}async#s(e,n,r,s){for(let[i,a]of n)a?e.objectStore("keys").put(a,i):e.objectStore("keys").delete(i);for(let i of r)i.type!=="put_keys"&&(await(Pi(i)?Ql(e,i,s):Vl(e,i)),(i.type==="start_over"||i.type==="erase")&&(this.#t=!0),i.type==="put_received"&&this.#t&&await Yl(e,i,s.repeated))}async#o(e){let n=this.#n?.storageKey;if(!n)throw eu();let r=new Map(e.flatMap(s=>s.type==="put_keys"?[[s.name,s.bytes]]:[]));return Promise.all([...r].map(async([s,i])=>[s,i===null?null:await Ll(n,s,i)]))}async restoredAt(){return await N(this.#i("counters").get("base"))??0}async messages(e,n,r){let s=IDBKeyRange.bound([e,0],[e,n],!1,!0),i=this.#i("messages"),a=[];return await zg(i.openCursor(s,"prev"),l=>(Ei(l)&&a.push(Jt(l)),a.length<r)),a.reverse()}async receivedBetween(e,n){if(n<=e)return[];let r=this.#i("messages").index("offset");return(await N(r.getAll(IDBKeyRange.bound(e,n,!0,!1)))).filter(Ei)}async unsent(){return N(this.#i("unsent").getAll())}async failed(){return N(this.#i("failed").getAll())}async failedSend(e){return N(this.#i("failed").get(e))}async takeFailed(e){let n;return await this.#c(r=>{let s=r.objectStore("failed"),i=s.get(e);i.onsuccess=()=>{n=i.result,s.delete(e)}}),n}async sendOf(e){let n=this.#i("sends");return N(n.index("key").get(e))}async keepUnseen(e){await this.#c(n=>{let r=n.objectStore("counters"),s=r.get("unseen");s.onsuccess=()=>r.put([...s.result??[],e].slice(-256),"unseen")})}async takeUnseen(){let e=await N(this.#i("counters").get("unseen"));return e&&await this.#c(n=>n.objectStore("counters").delete("unseen")),e??[]}close(){this.#e.close()}#i(e){return this.#a([e],"readonly").objectStore(e)}#a(e,n,r="strict"){try{return this.#e.transaction(e,n,{durability:r})}catch(s){throw new x("database_failed",s instanceof Error?s.message:String(s))}}async#c(e,n=[]){let r=this.#a([...Si,...n],"readwrite"),s=r.objectStore("counters").get("leader"),i=!1;s.onsuccess=()=>{i=s.result!==this.#n?.number,i&&r.abort()};try{await Promise.all([Le(r),(async()=>e(r))()])}catch(a){throw Lr(r),i?eu():a}}};async function Ql(t,e,n){if(e.type==="find_kept"){let r=await N(t.objectStore("former").get(qr(e)));r&&n.kept.push({offset:0,event:jn(r)})}else if(e.type==="scan"){let r=n.scans.push([])-1;n.scans[r]=await fl(t.objectStore("timeline"),e)}else{let r=n.messages.push([])-1,s=e.after&&IDBKeyRange.lowerBound(e.after,!0);n.messages[r]=(await N(t.objectStore("messages").getAll(s,e.limit))).map(jn)}}function eu(){return new x("replaced","another tab has taken over this device")}function Oi(t,e){return`iris:${t}:${e}`}async function Hr(t,e){let n=Oi(e,"");return(await t.databases?.().catch(()=>{})??[]).flatMap(({name:s})=>s?.startsWith(n)?s.slice(n.length):[])}function Xr(t,e,n){let r=t.deleteDatabase(Oi(e,n));return new Promise((s,i)=>{r.onsuccess=()=>s(),r.onblocked=()=>s(),r.onerror=()=>i(new x("database_failed",r.error?.message??"failed"))})}async function Ai(t){let[e,n]=await Promise.all([N(t.getAllKeys()),N(t.getAll())]);return n.map((r,s)=>[String(e[s]),r])}function zg(t,e){return new Promise((n,r)=>{t.onerror=()=>r(new x("database_failed",t.error?.message??"failed")),t.onsuccess=()=>{let s=t.result;!s||!e(s.value)?n():s.continue()}})}var Ti="name",tu="device",Gg=8;async function nu(t,e){let n=t.open(su(e));n.onupgradeneeded=()=>{n.result.createObjectStore(Ti).add(Jg(),tu)};let r=await N(n);try{return await N(r.transaction(Ti).objectStore(Ti).get(tu))}finally{r.close()}}async function ru(t,e){await N(t.deleteDatabase(su(e)))}function su(t){return`iris-device:${t}`}function Jg(){let t=crypto.getRandomValues(new Uint8Array(Gg));return`app-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}var ou;function Mi({state:t,indexedDB:e,locks:n}){if(t===void 0)return Vg(e??globalThis.indexedDB,n===void 0?globalThis.navigator?.locks:n??void 0);if(!ou)throw new x("unsupported","the option `state` needs Node: leave it out in a browser, or bundle with the condition `node`");if(e)throw new x("bad_command","give either the option `state` or `indexedDB`");return ou(t)}function Vg(t,e){if(!t)throw new x("unsupported","there is no IndexedDB here: under Node, name a directory for the keys in the option `state`");return{locks:e,factory:t,deviceName:n=>nu(t,n),open:(n,r,s)=>Vt.open(t,n,r,e,s)}}var zr=class{#e;#t=ui();constructor(e){this.#e=e}has(e){return this.#t.has(e)}async ask(e,n,r){return Bn(e,await this.events(n,r))}events(e,n){if(!this.has(e))throw new x("unsupported",`this client does not know ${e}`);return this.#e("ask",{command:e,fields:n})}};function Bn(t,e){let n=e.map(r=>r[t]).find(r=>r!==void 0);if(n===void 0)throw new x("bad_frame",`no ${t} among the answers`);return n}function Gr(t){return"with"in t?{with:t.with}:{group:t.group}}function Fn(t){return"to"in t?{with:t.to}:t}var Jr=class{#e=new Map;#t=new Set;on(e,n){let r=this.#e.get(e)??new Set;return this.#e.set(e,r),r.add(n),()=>r.delete(n)}iterate(){let e=new Ii(()=>this.#t.delete(e));return this.#t.add(e),e}async emit(e){let s=[...this.#e.get(e.name)??[]].map(a=>({value:l})=>a(l)).map(a=>Yg(a,e));for(let a of this.#t)s.push(a.give(e));let i=s.filter(a=>a!==void 0);i.length>0&&await Promise.all(i)}end(){for(let e of this.#t)e.return()}};function Yg(t,e){let n=r=>console.error("iris: a handler failed",r);try{let r=t(e);return r instanceof Promise?r.catch(n):void 0}catch(r){n(r);return}}var Ii=class{#e;#t=[];#n;#r;#s=!1;constructor(e){this.#e=e}[Symbol.asyncIterator](){return this}give(e){if(!this.#s)return new Promise(n=>{this.#t.push({event:e,taken:n}),this.#o()})}next(){return this.#n?.(),this.#n=void 0,this.#s?Promise.resolve({done:!0,value:void 0}):new Promise(e=>{this.#r=e,this.#o()})}return(){this.#s=!0,this.#e(),this.#n?.();for(let{taken:e}of this.#t)e();return this.#t=[],this.#r?.({done:!0,value:void 0}),Promise.resolve({done:!0,value:void 0})}#o(){let e=this.#r&&this.#t.shift();!e||!this.#r||(this.#n=e.taken,this.#r({done:!1,value:e.event}),this.#r=void 0)}};var Vr=class{#e;#t;isOn;constructor(e,n,r=!0){this.isOn=r,this.#e=e,this.#t=n}async summary(){return await this.#e("encryption","encryption",{})}waits(){return this.#t()}async devices(){return(await this.#e("device_keys","device_keys",{})).items}approve(e){return this.#n("device_approve",{code:e})}refuse(e){return this.#n("device_refuse",{device:e})}remove(e,{lost:n=!1}={}){return this.#n("device_remove",{device:e,lost:n})}async createRecoveryKey(e){return(await this.#e("recovery_key","recovery_create",{current:e})).key}async installRecoveryKey(e,n){return(await this.#e("recovery_key","recovery_create",{key:e,current:n})).key}recover(e){return this.#n("recover",{key:e})}requestApproval(){return this.#n("approval_request",{})}resetIdentity(){return this.#n("identity_reset",{})}contact(e){return this.#e("contact","contact",{user:e})}setCompared({user:e,safety_number:n},r){return this.#n("contact_compared",{user:e,safety_number:n,on:r})}accept(e){return this.#n("contact_accept",{user:e})}setStrict(e){return this.#n("strict",{on:e})}async isStrict(){return(await this.#e("strict","strict",{})).on}conversation(e){return this.#e("conversation_encryption","conversation_encryption",{...e})}allowPlain(e,n){return this.#n("allow_plain",{...e,on:n})}admit(e,n){return this.#n("group_admit",{group:e,user:n})}async#n(e,n){await this.#e("done",e,n)}};var Yr=class{#e;constructor(e){this.#e=e}async create(e){return(await this.#e("group","group_create",{...e})).group}invite(e,n){return this.#t("group_invite",{group:e,user:n})}add(e,n){return this.#t("group_add",{group:e,user:n})}remove(e,n){return this.#t("group_remove",{group:e,user:n})}accept(e){return this.#t("group_accept",{group:e})}leave(e){return this.#t("group_leave",{group:e})}rename(e,n){return this.#t("group_rename",{group:e,name:n})}describe(e,n){return this.#t("group_describe",{group:e,description:n})}role(e,n,r){return this.#t("group_role",{group:e,user:n,role:r})}policy(e,n){return this.#t("group_policy",{group:e,policy:n})}async get(e){return Cl(await this.#e("group","group",{group:e}))}async roster(e,n,r){let s=await this.#e("roster","roster",{group:e,limit:n,after:r});return{...s,members:s.items}}async#t(e,n){await this.#e("done",e,n)}},Zr=class{#e;#t;constructor(e,n){this.#e=e,this.#t=n}async watch(e,n){await this.#e("done","presence",{users:e,group:n,watch:!0})}look(e,n){return this.#t(e,n)}};var Zg=48;async function iu(t,e,n){let r=kt("file_too_large",()=>Rn(s=>new Gt(s,t.size),Zg));try{let s={sealedSize:0,parts:0},i=0;for(let a=r.nextBytes();a!==void 0;a=r.nextBytes()){let l=await Ri(t.slice(i,i+a)),u=kt("file_unreadable",()=>r.seal(l));await n(r.id(),s.parts,u),i+=a,s.sealedSize+=u.length,s.parts+=1}return{...s,file:JSON.parse(kt("bad_command",()=>r.finish(e,t.type)))}}finally{r.free()}}async function au(t,e){let n=kt("file_damaged",()=>new wt(t.key));try{let r=n.parts(),s=[],i;for(let a=0;a<r;a+=1){let l=await e(a,r),u=kt("file_damaged",()=>n.open(l));i??=ii(u,t.type),s.push(new Blob([u]))}return kt("file_damaged",()=>n.finish()),new Blob(s,{type:i??""})}finally{n.free()}}function cu(t){let e=kt("file_damaged",()=>new wt(t.key));try{return e.parts()}finally{e.free()}}function lu(t){let e=ii(t,"image/png");return e.startsWith("image/")?new Blob([t],{type:e}):void 0}async function Ri(t){try{return new Uint8Array(await t.arrayBuffer())}catch{throw new x("file_unreadable","the file cannot be read: it is a folder, or was changed or moved since it was chosen")}}function kt(t,e){try{return e()}catch(n){throw new x(t,String(n))}}var es=class{#e;#t;#n=0;#r=[];constructor(e,n){this.#e=e,this.#t=n}async parts(e){let n=await this.#s(e,"",{method:"GET"});return JSON.parse(new TextDecoder().decode(n)).parts}async put(e,n,r){await this.#s(e,`/${n}`,{method:"PUT",body:r})}get(e,n){return this.#s(e,`/${n}`,{method:"GET"})}async#s(e,n,r){for(let s=500;;s=Math.min(2*s,15e3))try{return await Qr(e.signal,()=>this.#i(()=>this.#o(e,n,r)))}catch(i){if(e.signal.aborted)throw Yt();if(i instanceof x&&!i.retryable)throw i;e.ticket=void 0,e.waits(),await ry(Math.max(s,i instanceof x?i.retryAfterMs:0),e.signal)}}async#o(e,n,r){e.ticket??=await Qr(e.signal,()=>e.askTicket());let s=new URL(`/files/${e.id}${n}`,new URL(this.#e,globalThis.location?.href)).href.replace(/^ws/,"http"),i=new AbortController,a=setTimeout(()=>i.abort(),12e4),l={Authorization:`Bearer ${e.ticket}`},u=async()=>{let d=await this.#t(s,{...r,headers:l,signal:i.signal,credentials:"omit",redirect:"error"});if(!d.ok)throw await ny(d);return new Uint8Array(await d.arrayBuffer())};try{return await Qr(e.signal,u)}finally{clearTimeout(a),i.abort()}}async#i(e){this.#n<2?this.#n+=1:await new Promise(n=>this.#r.push(n));try{return await e()}finally{let n=this.#r.shift();n?n():this.#n-=1}}};async function ny(t){let{status:e,headers:n}=t,{error:r,message:s}=await t.json().catch(()=>({}));if(r==="no_part")return new x("file_damaged","the server lacks a part of the file: ask its sender to send it again");let i=[401,408,429,502,503,504].includes(e),a=Math.min(1e3*Number(n.get("Retry-After"))||0,15e3);return new x(r??"unavailable",s??`a request for a file was answered with the status ${e}`,i,a)}function Yt(){return new x("cancelled","the transfer was cancelled")}function Qr(t,e){return t.aborted?Promise.reject(Yt()):new Promise((n,r)=>{let s=()=>r(Yt());t.addEventListener("abort",s),e().then(n,r).finally(()=>t.removeEventListener("abort",s))})}async function ry(t,e){let n;await Qr(e,()=>new Promise(s=>n=setTimeout(s,t))).finally(()=>clearTimeout(n))}var ts=class{#e;#t=new Map;#n=Promise.resolve();#r=!1;constructor(e){this.#e=e}load(){return this.#s(async()=>{for(let e of await this.#e.store.uploads()){if(this.#t.has(e.file.id))continue;let n={upload:e,transfer:ns(e),run:void 0};this.#t.set(e.file.id,n),this.#e.tell(n.transfer)}return this.#o(),[...this.#t.values()].map(({transfer:e})=>e)})}resume(e){return this.#s(async()=>{let n=this.#t.get(e);if(n?.transfer.state!=="failed")return;let{error:r,...s}=n.upload;await this.#e.store.putUpload(s),n.upload=s,n.transfer=ns(s),this.#e.tell(n.transfer),this.#o()})}cancel(e){return this.#s(async()=>{let n=this.#t.get(e);n&&(n.run?.controller.abort(),await n.run?.ended,n.transfer.state!=="done"&&(this.#t.delete(e),await this.#e.store.drop(e),this.#c(n,{state:"cancelled"}),this.#o()))})}stop(){this.#r=!0;for(let{run:e}of this.#t.values())e?.controller.abort()}#s(e){let n=this.#n.then(e);return this.#n=n.catch(()=>{}),n}#o(){let e=new Set;for(let n of this.#t.values()){let r=oy(n.upload.target);if(this.#r||e.has(r)||["failed","done"].includes(n.transfer.state)||(e.add(r),n.run))continue;let s=new AbortController;n.run={controller:s,ended:this.#i(n,s.signal)}}}async#i(e,n){let{store:r,send:s,isSent:i}=this.#e,{id:a}=e.upload.file,l;try{if(await i(e.upload)||await this.#a(e,n),n.aborted)return;let u=await s(e.upload);this.#c(e,{state:"done",done:e.transfer.size,number:u}),l=async()=>{await r.finishUpload(a),this.#t.delete(a)}}catch(u){if(n.aborted)return;let d=_e(u).plain();e.upload={...e.upload,error:d},this.#c(e,{state:"failed",error:d}),l=async()=>{this.#t.has(a)&&await r.putUpload(e.upload)}}e.run=void 0,this.#s(l).catch(()=>{}),this.#o()}async#a(e,n){let{store:r,remote:s,askTicket:i}=this.#e,{file:a,parts:l}=e.upload,u={id:a.id,signal:n,askTicket:()=>i(e.upload),waits:()=>this.#c(e,{state:"waiting"})};for(let d=0;d<3;d+=1){u.ticket=void 0;let f=new Set(await s.parts(u)),p=Array.from({length:l},(h,m)=>m).filter(h=>!f.has(h));if(p.length===0)return;for(let[h,m]of p.entries()){this.#c(e,{state:"running",done:Math.floor(a.size*(l-p.length+h)/l)});let v=await r.part(a.id,m);if(!v)throw new x("file_damaged","the browser has lost a part of the file: cancel it, and send it again");await s.put(u,m,v)}}throw new x("unavailable","the server does not keep the parts of the file: resume the upload later")}#c(e,n){e.transfer={...e.transfer,...n},this.#e.tell(e.transfer)}};function ns({target:t,file:e,message:{text:n},error:r}){let{id:s,name:i,type:a,size:l}=e;return{...t,id:s,name:i,type:a,size:l,done:0,...n&&{text:n},...r?{state:"failed",error:r}:{state:"waiting"}}}function oy(t){return"to"in t?`u:${t.to}`:`g:${t.group}`}function st({from:t,id:e,outbox_number:n,sending:r}){if(n!==void 0&&(r!==void 0||e===void 0))return{outbox_number:n};if(t!==void 0&&e!==void 0)return{from:t,id:e};throw new x("bad_command","a message is named by from and id, or by outbox_number")}var iy=/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g;function je(t){return t.replace(iy,"�")}var rs=class{#e;#t;#n;#r;#s=Promise.resolve();constructor(e,n,r,s){this.#e=e,this.#t=n,this.#n=r,this.#r=s}async upload(e){let n=this.#s.then(()=>this.#i(e));this.#s=n.catch(()=>{});let r=await n;return await this.#n("uploads",{}),ns(r)}uploads(){return this.#n("uploads",{})}async cancel(e){await this.#n("cancelUpload",{id:e})}async resume(e){await this.#n("resumeUpload",{id:e})}async download(e,{file:n},r={}){if(!n)throw new x("bad_command","the message has no file");let{id:s,size:i}=n,a=new AbortController,l=()=>a.abort(),u=r.signal?[r.signal,this.#r]:[this.#r];if(u.some(({aborted:f})=>f))throw Yt();for(let f of u)f.addEventListener("abort",l);let d={id:s,signal:a.signal,askTicket:()=>this.#n("ticket",{place:e,id:s}),waits:()=>{}};try{return await au(n,async(f,p)=>{let h=await this.#o(d,f);return r.onProgress?.(Math.floor(i*(f+1)/p),i),h})}catch(f){throw f instanceof x&&["file_damaged","file_gone"].includes(f.code)&&await this.#e.drop(s),f}finally{for(let f of u)f.removeEventListener("abort",l);await this.#e.use(s).catch(()=>{})}}thumbnail({thumbnail:e}){return e===void 0?void 0:lu(qt(e))}async#o(e,n){if(e.signal.aborted)throw Yt();let r=await this.#e.part(e.id,n);if(r)return r;let s=await this.#t.get(e,n);return await this.#e.putPart(e.id,n,s,"relaxed").catch(()=>{}),s}async#i(e){let{blob:n,text:r,reply_to:s,ref:i}=e,a="to"in e?{to:e.to}:{group:e.group},l={...r&&{text:je(r)},...s&&{reply_to:st(s)},ref:i},u=await ay(e),d=await this.#e.nextOrder(),f;try{let p=await iu(n,je(e.name??n.name??""),(m,v,E)=>(f=m,this.#e.putPart(m,v,E,"strict"))),h={...p,file:{...p.file,...u},target:a,message:l,order:d};return _l({...a,...l,file:h.file}),await this.#e.putUpload(h),h}catch(p){throw f!==void 0&&await this.#e.drop(f).catch(()=>{}),p}}};async function ay({width:t,height:e,duration_ms:n,thumbnail:r}){if(r&&r.size>16384)throw new x("bad_command",`thumbnail: at most ${16384} bytes`);return{...t&&{width:Math.round(t)},...e&&{height:Math.round(e)},...n&&{duration_ms:Math.round(n)},...r&&{thumbnail:Ht(await Ri(r))}}}function fu(t){return t.name==="sent"||t.name==="accepted"||t.name==="error"}function St({number:t,id:e,id_given:n,queued:r,raw:s,ref:i,given:a,...l}){if(!a)return{...l,ref:i?.ref};let{kind:u,bytes:d,...f}=l;return{...f,...a,ref:i?.ref}}function ss(t,e){if("sent"in e){let{ref:s,...i}=e.sent;return{name:"sent",value:{...i,number:t,ref:s?.ref}}}if("accepted"in e){let{ref:s,...i}=e.accepted;return{name:"accepted",value:{...i,number:t,ref:s?.ref}}}let{ref:n,...r}=e.error;return{name:"error",value:{...r,number:t,ref:n?.ref}}}async function pu({factory:t,locks:e,user:n,device:r,send:s}){if(!t||!e)return;let i=(await Hr(t,n)).filter(a=>a!==r);for(let a of i){let l=await Vt.open(t,n,a,e);await e.request(l.heritage.tabs,{ifAvailable:!0},async d=>{if(!d)return;let f=(await l.failed()).map(({unsent:p})=>({...p,id:null}));for(let p of[...await l.unsent(),...f])await s(cy(p,a));l.close(),await Xr(t,n,a)}).finally(()=>l.close())}}function cy(t,e){let{number:n,id:r,ref:s}=t;return{key:s?.key??`${e}:${n}`,message:St(t),id:r}}var uy=2;async function mu({conversation:t,seq:e,last:n},r){if(!("kind"in n)||n.kind!==uy)return;let[s]=await r.messages(t,e+1,1);return s?.sent_at===n.sent_at&&!("change"in s)&&s.from===n.from&&s.encrypted?s:void 0}function hu(t,e){if(!e||"change"in e||e.text===void 0)return t;let{read:n}=new TextEncoder().encodeInto(e.text,new Uint8Array(160)),r=e.text.slice(0,n);return{...t,last:{from:e.from,sent_at:e.sent_at,text:r,...e.doubtful&&{doubtful:!0}}}}var os=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async page(e,n){let r=Math.min(n.limit??256,256),s=n.after===void 0,i={...n,limit:r};for(;;){let a=await this.#e.events("history",{...e,...i}),l=a.flatMap(dy),{more:u}=Bn("history_end",a),d=l.length===0&&u?a.flatMap(fy):[];if(d.length===0){let p=await this.#r(s?l.slice(-r):l.slice(0,r));return xl({entries:p,more:u||l.length>r})}let f=s?{before:Math.min(...d)}:{after:Math.max(...d)};i={...n,...f,limit:256}}}async*pages(e,n){let r=n.limit??Number.POSITIVE_INFINITY,s={...n};for(;r>0;){let i=await this.page(e,{...s,limit:Math.min(r,256)}),[a,l]=[i.entries[0],i.entries.at(-1)];if(!a||!l||(yield i,r-=i.entries.length,!i.more))return;s=n.after===void 0?{before:a.seq}:{after:l.seq}}}async stored(e,n,r){let s=await this.#t.messages(e,n,r),i=await this.#s(s),[a]=s;return!a||i.length===s.length?i:[...await this.stored(e,a.seq,r-i.length),...i]}async conversations(){let{items:e}=await this.#e.ask("conversations","conversations",{}),n=await Promise.all(e.map(a=>mu(a,this.#t))),r=n.some(Boolean)?(await this.#e.ask("chats","chats",{})).items:[],s=new Map(r.map(({conversation:a,last:l})=>[a,l])),i=[];for(let[a,l]of e.entries()){let u=n[a],d=s.get(l.conversation),[f]=u?d?.seq===u.seq?gu(u,d):await this.#s([u]):[];i.push(Al(hu(l,f)))}return i}async#r(e){let n=async({conversation:i,seq:a,id:l})=>(await this.#t.messages(i,a+1,1)).filter(u=>u.seq===a&&u.id===l&&!yu(u)),r=await this.#s((await Promise.all(e.filter(yu).map(n))).flat()),s=new Map(r.map(i=>[i.seq,{...i,history:!0}]));return e.map(i=>s.get(i.seq)??i)}async#s(e){if(this.#n())return e;let n=[],r=new Map,s=0;for(let[i,a]of e.entries()){if(a.seq>s){let l={after:`s${a.seq-1}`,limit:Math.min(e.length-i,256)},u=await this.#e.ask("timeline","timeline",{...Kr(a),...l});r=new Map(u.items.map(d=>[d.seq,d])),s=Math.max(...u.items.map(({seq:d})=>d??0))}n.push(...gu(a,r.get(a.seq)))}return n}};function gu(t,e){if(e?.type==="deleted")return[];if("change"in t||t.text===void 0)return[t];if(e?.type!=="message"||e.id!==t.id)return t.encrypted?[]:[t];let n=e.doubtful?{...t,doubtful:e.doubtful}:t;if(!e.edited)return[n];let{mentions:r,...s}=n;return[{...s,text:e.text,edited:!0,...e.mentions.length>0&&{mentions:e.mentions}}]}function yu(t){return!("change"in t)&&(t.unreadable==="waiting"||t.unreadable==="no_key")}function dy(t){return"message"in t?[t.message]:"member"in t?[t.member]:[]}function fy(t){return"notice"in t?[t.notice.seq]:"webhook_added"in t?[t.webhook_added.seq]:"webhook_removed"in t?[t.webhook_removed.seq]:[]}var is=class{#e={keys_changed:new Set,cannot_read:new Set,lost:new Set,brought_back:new Set,loss_ended:new Set,repeated:new Set,load:new Set,timeline_changed:new Set,timeline_stale:new Set,edited:new Set,reaction:new Set,deleted:new Set,timer:new Set,fetching:new Set,transfer:new Set,notice:new Set,webhook_added:new Set,webhook_removed:new Set};on(e,n){return this.#e[e].add(n),()=>{this.#e[e].delete(n)}}deliver({name:e,value:n}){if(!Object.hasOwn(this.#e,e))return!1;for(let r of[...this.#e[e]])try{r(n)}catch(s){console.error("iris: a handler failed",s)}return!0}};var vu=["online","focus","pageshow"];function bu(t){if(typeof document>"u")return()=>{};let e=()=>{document.visibilityState==="visible"&&t()};for(let n of vu)addEventListener(n,t);return document.addEventListener("visibilitychange",e),()=>{for(let n of vu)removeEventListener(n,t);document.removeEventListener("visibilitychange",e)}}async function*wu(t,e,n,r){let s=crypto.randomUUID(),i={...n&&Gr(n),text:je(e),limit:Math.min(r,256)},a=new Set,l=({conversation:u,item:d})=>a.size<a.add(`${u} ${d.key}`).size;try{for(let u=!0;u;)for(let d of await t("search",{id:s,fields:i}))u=d.more,yield{...d,hits:d.hits.filter(l)}}finally{t("endSearch",{id:s}).catch(()=>{})}}async function _u({conversation:t,from:e,id:n,sent_at:r},s){let i=new TextEncoder().encode(`answer ${s} to ${t} ${e} ${n}`),a=new Uint8Array(await crypto.subtle.digest("SHA-256",i)),l=new DataView(a.buffer);return l.setUint8(0,112|l.getUint8(0)&15),l.setUint8(2,128|l.getUint8(2)&63),(r.toString(16).padStart(12,"0")+Ht(a.subarray(0,10))).replace(/^(.{8})(.{4})(.{4})(.{4})/,"$1-$2-$3-$4-")}var py=new TextEncoder,as=class{#e;#t;#n=new Map;#r;constructor(e,n,r,s){this.#e=e,this.#t=n,this.#r=s,r.on("sent",i=>this.#i(i.number,{sent:i})),r.on("accepted",i=>this.#i(i.number,{accepted:i})),r.on("error",i=>this.#i(i.number,{error:i}))}async message(e){let n=Sl(e),{text:r,ref:s,reply_to:i}=n,a=crypto.randomUUID();if(s!==void 0&&py.encode(JSON.stringify(s)).length>900)throw new x("bad_command",`ref: at most ${900} bytes of JSON`);this.#s();let l={...n,...r!==void 0&&{text:je(r)},...i&&{reply_to:st(i)}},u=await this.#e("send",{key:a,message:l});return{number:u,done:this.#o(u,a)}}async answer(e,n,r){let s=await _u(e,r),i=`answer:${s}`,a=e.group===void 0?{to:e.to??e.from}:{group:e.group};this.#s();let l=await this.#e("send",{key:i,message:{...a,text:je(n)},id:s});return{number:l,done:this.#o(l,i)}}async outbox(){let[e,n]=await Promise.all([this.#t.unsent(),this.#t.failed()]);return[...e.map(s=>({...St(s),number:s.number,queued:s.queued??!1,failed:null})),...n.map(({unsent:s,refusal:i})=>({...St(s),number:s.number,queued:!1,failed:i}))].sort((s,i)=>s.number-i.number).map(di)}async change(e,n){let r=crypto.randomUUID(),s="with"in e?{to:e.with}:{group:e.group},i=await this.#e("send",{key:r,message:{...s,...n}});return{number:i,done:this.#o(i,r)}}#s(){this.#r&&(this.#r=!1,globalThis.navigator?.storage?.persist?.().catch(()=>{}))}#o(e,n){return new Promise(r=>{let s=this.#n.get(e),i=a=>{s?.resolve(a),r(a)};this.#n.set(e,{key:n,resolve:i}),this.#a(e,n)})}#i(e,n){this.#n.get(e)?.resolve(fi(n)),this.#n.delete(e)}async lookUp(){for(let[e,{key:n}]of[...this.#n])await this.#a(e,n)}async#a(e,n){let r=await this.#t.sendOf(n).catch(()=>{});if(!r?.outcome)return;let s=ss(r.number,r.outcome);this.#i(e,{[s.name]:s.value})}};function Su(t){if(typeof Worker>"u"||t===void 0)return new Un;try{return new Ni(new Worker(t,{type:"module",name:"iris-ticker"}))}catch{return new Un}}var Un=class{#e;after(e,n){clearTimeout(this.#e),this.#e=setTimeout(n,e)}cancel(){clearTimeout(this.#e)}end(){this.cancel()}},Ni=class{#e;#t=new Un;#n=0;#r;constructor(e){this.#e=e,e.onmessage=({data:n})=>{n===this.#n&&this.#s()}}after(e,n){this.#n+=1,this.#r=n,this.#e.postMessage({id:this.#n,ms:e}),this.#t.after(e,()=>this.#s())}cancel(){this.#r=void 0,this.#t.cancel()}end(){this.cancel(),this.#e.terminate()}#s(){let e=this.#r;this.cancel(),e?.()}};if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let t;self.onmessage=({data:{id:e,ms:n}})=>{clearTimeout(t),t=setTimeout(()=>self.postMessage(e),n)}}var cs=class{#e;#t;#n;#r="opening";constructor(e,n,r){this.#t=r,this.#e=e(n),this.#e.binaryType="arraybuffer",this.#e.onopen=()=>this.#s(),this.#e.onmessage=s=>this.#o(s.data),this.#e.onclose=()=>this.#i(),this.#e.onerror=()=>this.#i(),this.#n=setTimeout(()=>this.#i(),15e3)}get isOpen(){return this.#r==="open"}get hasRoom(){return this.#r==="open"&&this.#e.bufferedAmount<262144}send(e){if(this.#r==="open")for(let n of gy(e))this.#e.send(n)}close(){this.#r!=="closed"&&(this.#r="closed",this.#a())}#s(){this.#r==="opening"&&(this.#r="open",clearTimeout(this.#n),this.#t.opened())}#o(e){this.#r==="open"&&(e instanceof ArrayBuffer?this.#t.received(new Uint8Array(e)):this.#i())}#i(){this.#r!=="closed"&&(this.#r="closed",this.#a(),this.#t.closed())}#a(){clearTimeout(this.#n);let e=this.#e;e.onopen=e.onmessage=e.onclose=null,e.onerror=()=>{},e.close()}};function*gy(t){let e=0,n=0;for(;n<t.length;){let r=3+((t[n+1]??0)<<8|(t[n+2]??0));n>e&&n+r-e>131072&&(yield t.subarray(e,n),e=n),n+=r}n>e&&(yield t.subarray(e,n))}var ls=class{#e;#t;#n;#r;#s=[];#o=0;#i;#a;#c=!1;#u=!1;#l=!1;#d=!1;#m=Number.NEGATIVE_INFINITY;#g=Pe().monotonic;constructor(e){this.#e=e,this.#t=e.machine,this.#a=Su(e.ticker)}start(){this.#p()}command(e){if(this.#l)throw new x("closed","the client was closed");let n=this.#t.command(e,Pe());if(queueMicrotask(()=>this.#p()),"error"in n)throw x.refused(n.error);return n.number}handled(e){this.#l||(this.#t.handled(e),this.#p())}nudge(){let e=Pe().monotonic;if(this.#l||e<this.#m+1e3)return;this.#m=e;let n=this.#r;if(!n){this.#t.probe(Pe()),this.#p();return}!n.timer&&e<n.at+3e3||this.#k(e)}losses(){if(this.#l)throw new x("closed","the client was closed");return this.#t.losses()}unsettled(){return this.#l?0:this.#t.unsettled()}isIdle(){return this.#l||this.#d||this.#t.isStopped()||this.#t.isIdle()}async stop(){if(this.#l)return;this.#l=!0,this.#w(),this.#a.end(),(await this.#i??!0)&&this.#s.length>0&&await this.#e.database.apply(this.#s).catch(console.error),this.#t.free()}#p(){if(!this.#l){if(this.#c){this.#u=!0;return}this.#c=!0,Pe().monotonic>=this.#g+6e4&&this.#f();try{do{this.#u=!1;for(let e of this.#t.turn(Pe()))this.#h(e)}while(this.#u)}finally{this.#c=!1}this.#l||(this.#E(),this.#P(),this.#x(),this.#e.turned())}}#f(){this.#g=Pe().monotonic,this.#t.addEntropy()}#h(e){switch(e.type){case"connect":(!this.#r||e.at<this.#r.at)&&this.#k(e.at);break;case"disconnect":this.#w();break;case"store":for(let n of e.operations)this.#s.push(n);this.#o=e.token;break;default:this.#e.report(e)}}#E(){if(this.#i||this.#s.length===0)return;let[e,n]=[this.#s,this.#o];this.#s=[],this.#i=this.#e.database.apply(e).then(r=>{if(this.#i=void 0,this.#l)return!0;try{this.#t.stored(n,r)}catch(s){return this.#S(s),!1}return this.#p(),!0},r=>(this.#i=void 0,this.#S(r),!1))}#S(e){if(this.#l)return;this.#l=!0,this.#w(),this.#a.end();let{code:n,message:r}=_e(e);this.#e.databaseFailed(new x(n==="replaced"?n:"database_failed",r))}#P(){if(!this.#n?.hasRoom)return;let e=this.#t.transmit();e.length>0&&this.#n.send(e)}#x(){let e=this.#n?.isOpen&&!this.#n.hasRoom,n=this.#t.deadline(),r=n===void 0?6e4:Math.max(0,n-Pe().monotonic),s=Math.min(r,e?20:6e4);if(n===void 0&&!e){this.#a.cancel();return}let i=Date.now()+s;this.#a.after(s,()=>{Date.now()>i+5e3&&this.#t.probe(Pe()),this.#p()})}#k(e){this.#w();let n={at:e,timer:void 0};this.#r=n;let r=Math.max(0,e-Pe().monotonic);n.timer=setTimeout(()=>{n.timer=void 0,this.#y(n)},r)}async#y(e){let n=()=>this.#r===e&&!this.#l;try{let r=await Sy(15e3,Promise.resolve(this.#e.token()));if(!n())return;this.#n=new cs(this.#e.openSocket,this.#e.url,{opened:()=>{this.#r=void 0,this.#f(),this.#t.connected(r,Pe()),this.#p()},received:s=>{this.#t.received(s,Pe()),this.#p()},closed:()=>{this.#n=void 0,this.#r===e?this.#A(ky(this.#e.url)):this.#C()}})}catch(r){if(!n())return;r instanceof Cn?this.#T(r):this.#A(_e(r).message)}}#T(e){this.#r=void 0,this.#d=!0,this.#e.refused(e)}#A(e){this.#r=void 0,this.#e.connectFailed(new x("unavailable",e,!0)),this.#C()}#C(){this.#t.disconnected(Pe()),this.#p()}#w(){clearTimeout(this.#r?.timer),this.#r=void 0,this.#n?.close(),this.#n=void 0}};function ky(t){let e=globalThis.location;return e===void 0||new URL(t,e.href).host===e.host?"the server cannot be reached":`the server cannot be reached, or refuses this page's origin: ${e.origin} has to be in \`origins\` of its section [web]`}function Pe(){return{wall:Date.now(),monotonic:Math.floor(performance.now())}}async function Sy(t,e){let n,r=new Promise((s,i)=>{n=setTimeout(()=>i(new x("timed_out","no token in time",!0)),t)});try{return await Promise.race([e,r])}finally{clearTimeout(n)}}var us=class{#e;#t=new Map;constructor(e){this.#e=e}next(e,n){let r=this.#t.get(e)??this.#n(e,n);return r.batches.length>0?Promise.resolve(r.batches.splice(0)):new Promise((s,i)=>{r.waiting={resolve:s,reject:i}})}found(e,n){let r=[...this.#t.values()].find(s=>s.query===e);r&&(r.waiting?r.waiting.resolve([n]):r.batches.push(n),r.waiting=void 0)}end(e){let n=this.#t.get(e);n&&(this.#t.delete(e),n.waiting?.reject(new x("busy",`at most ${4} searches run at a time`,!0)),this.#e({end_search:n.query}))}rejectAll(e){for(let{waiting:n}of this.#t.values())n?.reject(e);this.#t.clear()}#n(e,n){let[r]=this.#t.keys();r!==void 0&&this.#t.size>=4&&this.end(r);let s={query:this.#e({search:n}),batches:[]};return this.#t.set(e,s),s}};var Ey=["alarm","identity_changed","keys_changed","members_confirmed","approval_requested","send_waits","cannot_read"],xy=["alarm","identity_changed","contact_changed","members_confirmed","encrypted"],Ay=["timeline_changed","timeline_stale","fetching","transfer"],fs=class t{#e;#t;#n;#r=new us(e=>this.#t.command(e));#s=new Map;#o=new Map;#i=new Map;#a=[];#c=[];#u=0;#l=!1;#d={status:"connecting",reason:null,leads:!0,encryption:null};constructor(e,n){this.#e=e,this.#t=new ls({...e,machine:n,report:s=>this.#y(s),turned:()=>this.#x(),connectFailed:s=>this.#_({reason:s.plain()}),refused:s=>this.#v(s),databaseFailed:s=>this.#v(s)});let r=({key:s,file:i})=>s??`file:${i.id}`;this.#n=new ts({store:e.database.files,remote:e.remote,askTicket:({target:s,file:i,sealedSize:a})=>this.#p({place:"to"in s?{with:s.to}:s,id:i.id,size:a}),isSent:async s=>await e.database.sendOf(r(s))!==void 0,send:s=>this.#m({key:r(s),message:{...s.target,...s.message,file:s.file}}),tell:s=>this.#b({name:"transfer",value:s},void 0,null)})}static async start(e){let{database:n,told:r}=e,s=await n.restore(),i=new Br(e.user,e.device,s,e.encryption);e.fetchHistory&&i.fetchHistory();let a=new t(e,i);a.#b({name:"state",value:a.#d},void 0,null);let l=s.undelivered[0],u=l?l.offset-1:s.cursor;r.offset??=e.isBackground?s.cursor:u,r.offset<s.base&&s.base<=u&&a.#O(s.base,null);let d=await n.receivedBetween(r.offset,u);for(let f of d)a.#w($r(Jt(f)),f.offset,null);if(!e.isBackground){for(let f of await n.takeUnseen())a.#b(f,void 0,null);await a.#n.load()}return a.#t.start(),a}get state(){return this.#d}get offset(){return this.#e.told.offset??0}async call(e,n){switch(e){case"send":return this.#m(n);case"search":{let{id:r,fields:s}=n;return this.#r.next(r,s)}case"endSearch":return this.#r.end(n.id),null;case"uploads":return this.#n.load();case"cancelUpload":return await this.#n.cancel(n.id),null;case"resumeUpload":return await this.#n.resume(n.id),null;case"ticket":return this.#p(n);case"ask":return this.#f(n);case"say":{let{command:r,fields:s}=n;return this.#t.command({[r]:s}),null}case"resend":return this.#h(n.number);case"discard":return await this.#P(n.number),null;case"losses":return this.#t.losses();case"sendAgain":return this.#S(n.number);case"waits":return[...this.#i.values()];case"nudge":return this.#t.nudge(),null;default:throw new x("unsupported","no such call")}}idle(){return this.#k()?Promise.resolve():new Promise(e=>this.#c.push(e))}unsettled(){return this.#t.unsettled()}async stop(){this.#n.stop(),this.#M(new x("closed","the client was closed",!0)),await this.#t.stop()}async#m({key:e,message:n,id:r}){let s=await this.#e.database.sendOf(e);if(s)return s.number;let{ref:i,command:a,...l}=n,u=a?{[a]:{...l,to:void 0,with:"to"in l?l.to:void 0}}:{send:{...l,id:r}},d=await this.#g({...u,ref:{key:e,ref:i}});return this.#b({name:"stored",value:{...n,number:d,queued:!1,failed:null}},void 0,null),d}#g(e){let n=this.#t.command(e);return new Promise((r,s)=>this.#o.set(n,{resolve:r,reject:s}))}async#p({place:e,id:n,size:r}){if(this.#d.status==="connecting")throw new x("unavailable","there is no connection",!0);let[s]=await this.#f({command:"file_ticket",fields:{place:e,id:n,size:r}}).catch(i=>{throw i instanceof x&&i.code==="unknown_opcode"?new x("not_supported","the server carries only texts: ask its operator to upgrade it"):i});if(!s||!("file_ticket"in s))throw new x("bad_frame","no ticket among the answers");return s.file_ticket.ticket}#f({command:e,fields:n}){if(this.#d.status==="stopped")return Promise.reject(this.#R());let r=this.#t.command({[e]:n});return new Promise((s,i)=>this.#s.set(r,{resolve:s,reject:i,events:[]}))}async#h(e){let n=await this.#e.database.failedSend(e),r=`resend:${e}`;if(!n)return(await this.#e.database.sendOf(r))?.number??null;let s=St(n.unsent),i=await this.#E(r,s)?null:await this.#m({key:r,message:s});return await this.#P(e),i}async#E(e,n){let{files:r}=this.#e.database,{file:s,text:i,reply_to:a,ref:l}=n,u=s&&await r.whole(s,cu(s));if(!u)return!1;let d="to"in n?{to:n.to}:{group:n.group},f={...i&&{text:i},...a&&{reply_to:a},ref:l};return await r.putUpload({...u,target:d,message:f,key:e,order:await r.nextOrder()}),await this.#n.load(),!0}async#S(e){let n=`again:${e}`,r=this.#t.losses().lost.find(({outbox_number:f})=>f===e),s=this.#t.command({send_again:{outbox_number:e},ref:{key:n}});if(!r||s===0)return(await this.#e.database.sendOf(n))?.number??null;await new Promise((f,p)=>this.#o.set(s,{resolve:f,reject:p}));let i="with"in r?{to:r.with}:{group:r.group},{text:a,kind:l=0,bytes:u=""}=r,d=a===void 0?{kind:l,bytes:u}:{text:a};return this.#b({name:"stored",value:{...i,...d,number:s,queued:!1,failed:null}},void 0,null),s}async#P(e){let n=await this.#e.database.takeFailed(e);return n&&this.#b({name:"discarded",value:{number:e}},void 0,null),n}#x(){if(!(this.#c.length===0||!this.#k()))for(let e of this.#c.splice(0))e()}#k(){return!this.#l&&this.#t.isIdle()}#y(e){switch(e.type){case"stored":this.#o.get(e.number)?.resolve(e.number),this.#o.delete(e.number);break;case"queued":this.#b({name:"queued",value:{number:e.number}},void 0,null);break;case"ticket":this.#s.get(e.query)?.resolve([{file_ticket:{ticket:e.ticket}}]),this.#s.delete(e.query);break;case"refused":this.#_({reason:x.refused(e.error).plain()});break;case"stopped":this.#v(x.refused(e.error));break;case"events":if(e.answer)this.#T(e.answer,e);else for(let n of e.events)this.#A(n,e.mark);break}}#T({query:e,is_complete:n},{events:r,mark:s}){for(let l of r)"found"in l&&this.#r.found(e,l.found);let i=this.#s.get(e);if(i?.events.push(...r),s&&this.#t.handled(s),!n)return;this.#s.delete(e);let a=r.find(l=>"error"in l);a?i?.reject(x.refused(a.error)):i?.resolve(i.events)}#A(e,n){"send_waits"in e?this.#C(e.send_waits,n):"ready"in e?this.#_({status:"syncing",reason:null}):"synced"in e?this.#_({status:"live"}):"disconnected"in e?this.#_({status:"connecting"}):"encryption"in e?this.#_({encryption:e.encryption}):n?.type==="send"?this.#I(n.number,e,n):this.#w(Cy(e),n?.type==="entries"?n.offset:void 0,n)}#C(e,n){let r=e.name==="old_server"?{...e,name:"no_keys",old_server:!0}:e;this.#i.set(r.outbox_number,r),this.#b({name:"send_waits",value:r},void 0,n)}#w(e,n,r){let{told:s}=this.#e,i=n!==void 0&&s.offset!==void 0&&n<=s.offset;n!==void 0&&!i&&(s.offset=n),this.#b(i?void 0:e,n,r)}#O(e,n){this.#w({name:"restored",value:{}},e,n)}#I(e,n,r){let{outcomes:s}=this.#e.told,i=s.has(e);this.#i.delete(e),Li(s,e),this.#b(i?void 0:ss(e,n),void 0,r)}#_(e){this.#d.status!=="stopped"&&(this.#d={...this.#d,...e},this.#b({name:"state",value:this.#d},void 0,null))}#v(e){this.#n.stop(),this.#_({status:"stopped",reason:e.plain()}),this.#M(e)}#R(){let{reason:e}=this.#d;return e?x.from(e):new x("closed","the client has stopped")}#M(e){for(let{reject:n}of[...this.#s.values(),...this.#o.values()])n(e);this.#r.rejectAll(e),this.#s.clear(),this.#o.clear()}#b(e,n,r){if(e&&Ay.includes(e.name)){this.#e.tell(e,void 0);return}if(e&&this.#e.isBackground&&xy.includes(e.name)&&this.#e.database.keepUnseen(e).catch(console.error),ds({offset:n,mark:r})&&++this.#u>256){let s=this.#a.findIndex(a=>ds(a)&&!Ey.includes(a.event?.name)),i=s>=0?s:this.#a.findIndex(ds);i>=0&&this.#a.splice(i,1),this.#u-=1}this.#a.push({event:e,offset:n,mark:r}),this.#l||this.#N()}async#N(){this.#l=!0;for(let e=this.#a.shift();e;e=this.#a.shift())ds(e)&&(this.#u-=1),e.event&&await this.#e.tell(e.event,e.offset),e.mark&&!this.#e.isBackground&&this.#t.handled(e.mark);this.#l=!1,this.#x()}};function Cy(t){let[[e,n]=[]]=Object.entries(t);return{name:e,value:n}}function ds({offset:t,mark:e}){return t===void 0&&!e}function Li(t,e){t.add(e);for(let n of t){if(t.size<=4096)break;t.delete(n)}}var ji={level:0,busy:!1},ps=class{#e;#t=crypto.randomUUID();#n={offset:void 0,outcomes:new Set};#r=new Map;#s=new AbortController;#o=0;#i=!1;#a=!1;#c;#u;#l={status:"connecting",reason:null,leads:!1,encryption:null};#d=ji;#m=[];#g;#p;#f=Promise.resolve();constructor(e){this.#e=e;let{channel:n,locks:r}=e;if(n&&(n.onmessage=({data:s})=>this.#T(s)),this.#y({kind:"join"}),!r){this.#f=this.#E();return}this.#f=this.#h(r).catch(s=>{this.#s.signal.aborted||this.#P(_e(s))})}get state(){return this.#l}get load(){return this.#d}call(e,n){if(this.#s.signal.aborted)return Promise.reject(new x("closed","the client was closed"));if(this.#u)return this.#S(this.#u,e,n);if(this.#l.status==="stopped"&&this.#l.leads)return Promise.reject(this.#x());if(this.#r.size>=1024)return Promise.reject(new x("busy","too many calls wait for the tab that leads",!0));let r=++this.#o;return new Promise((s,i)=>{this.#r.set(r,{name:e,given:n,resolve:s,reject:i}),this.#c!==void 0&&this.#y({kind:"call",tab:this.#t,id:r,name:e,given:n})})}async close(e){if(this.#u){let r,s=new Promise(i=>{r=setTimeout(i,e)});await Promise.race([this.#u.idle(),s]),clearTimeout(r)}let n=this.#u?.unsettled()??0;this.#s.abort(),await this.#u?.stop();for(let{reject:r}of this.#r.values())r(new x("closed","the client was closed"));return this.#r.clear(),this.#p?.(),await this.#f,this.#e.channel?.close(),this.#l={...this.#l,status:"closed"},await this.#e.emit({name:"state",value:this.#l}),n}async#h(e){let n=this.#e.database.heritage.tabs;await e.request(n,{signal:this.#s.signal},()=>this.#E())&&await this.#h(e)}async#E(){if(this.#s.signal.aborted)return!1;this.#c=this.#t,this.#a=!0,this.#e.isBackground&&this.#y({kind:"background"}),await this.#g,await this.#v(xu(ji));try{let n=(r,s)=>(this.#e.isBackground||this.#y({kind:"event",leader:this.#t,event:r,offset:s}),this.#v(r));this.#u=await fs.start({...this.#e,told:this.#n,tell:n})}catch(n){return await this.#P(_e(n)),this.#c=void 0,!1}if(this.#s.signal.aborted)return await this.#u.stop(),!1;this.#k();let e=this.#u;for(let n of this.#r.values())this.#S(e,n.name,n.given).then(n.resolve,r=>n.reject(_e(r)));return this.#r.clear(),this.#e.leaderChanged(),await new Promise(n=>{this.#p=n,this.#i&&n()}),!this.#i||this.#s.signal.aborted?!1:(this.#i=!1,this.#u=void 0,this.#c=void 0,await e.stop(),!0)}#S(e,n,r){let s=e.call(n,r);return this.#e.isBackground?s.catch(i=>{if(this.#u===e)throw i;return this.call(n,r)}):s}async#P(e){let n={status:"stopped",reason:e.plain(),leads:!0,encryption:null};await this.#v({name:"state",value:n});for(let{reject:r}of this.#r.values())r(e);this.#r.clear()}#x(){let{reason:e}=this.#l;return e?x.from(e):new x("closed","the client has stopped")}#k(){!this.#u||this.#e.isBackground||this.#y({kind:"leader",leader:this.#t,state:this.#u.state,offset:this.#u.offset,load:this.#d})}#y(e){if(!(this.#s.signal.aborted&&e.kind!=="reply"))try{this.#e.channel?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}#T(e){if(!this.#s.signal.aborted)switch(e.kind){case"join":this.#k(),this.#A();break;case"background":!this.#e.isBackground&&!this.#a&&this.#y({kind:"join"});break;case"leader":this.#C(e);break;case"event":e.leader===this.#c&&this.#w(e);break;case"call":this.#R(e);break;case"reply":e.tab===this.#t&&this.#M(e);break}}#A(){!this.#e.isBackground||this.#c!==this.#t||(this.#i=!0,this.#p?.())}#C({leader:e,state:n,offset:r,load:s=ji}){if(!(this.#c===e||this.#c===this.#t)){this.#c=e,this.#n.offset??=r,this.#O({upTo:r}),this.#O({event:{name:"state",value:n},offset:void 0}),this.#O({event:xu(s),offset:void 0});for(let[i,{name:a,given:l}]of this.#r)this.#y({kind:"call",tab:this.#t,id:i,name:a,given:l});this.#e.leaderChanged()}}#w({event:e,offset:n}){this.#m.length<4096?this.#O({event:e,offset:n}):n!==void 0&&(this.#m[this.#m.length-1]={upTo:n})}#O(e){this.#m.push(e),this.#g??=Promise.resolve().then(()=>this.#I())}async#I(){for(let e=this.#m.shift();e;e=this.#m.shift())"upTo"in e?await this.#_(e.upTo):e.offset===void 0?await this.#v(e.event):e.offset>(this.#n.offset??0)&&(this.#n.offset=e.offset,await this.#v(e.event));this.#g=void 0}async#_(e){let n=this.#n.offset??e,r=await this.#e.database.restoredAt().catch(()=>0);n<r&&r<=e&&(this.#n.offset=n=r,await this.#v({name:"restored",value:{}}));let s=await this.#e.database.receivedBetween(n,e).catch(()=>[]);for(let i of s)this.#n.offset=i.offset??n,await this.#v($r(Jt(i)));this.#n.offset=Math.max(this.#n.offset??0,e)}async#v(e){fu(e)&&Li(this.#n.outcomes,e.value.number);let n=My(e);if(n?.level!==this.#d.level){if(this.#d=n??this.#d,e.name==="state"){let r=this.#c===this.#t;this.#l={...e.value,leads:r},await this.#e.emit({name:"state",value:this.#l});return}await this.#e.emit(e)}}#R({tab:e,id:n,name:r,given:s}){!this.#u||this.#e.isBackground||this.#u.call(r,s).then(i=>this.#y({kind:"reply",tab:e,id:n,result:i}),i=>{let a=_e(i);a.code!=="closed"&&this.#y({kind:"reply",tab:e,id:n,error:a.plain()})})}#M({id:e,result:n,error:r}){let s=this.#r.get(e);this.#r.delete(e),r?s?.reject(x.from(r)):s?.resolve(n)}};function xu(t){return{name:"load",value:t}}function My({name:t,value:e}){return t==="load"?e:void 0}var Iy={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},ms=class{#e;#t;#n=new Set;#r;#s=Iy;#o;#i=Promise.resolve();#a;constructor(e,n){this.#e=e,this.#t=n,this.#r=e.watch(()=>{this.#u()}),this.#u()}get state(){return this.#s}subscribe(e){return this.#n.add(e),e(this.#s),()=>{this.#n.delete(e)}}older(){return this.#c(this.#s.items[0]?.key)}async newer(){await this.#c(this.#s.items.at(-1)?.key),this.#s.has_newer||await this.latest()}latest(){return this.#c(void 0)}async jump(e){let n=typeof e=="object"&&"id"in e?{from:e.from,id:e.id}:e;return await this.#c(n),this.#s.anchor}close(){this.#r(),this.#n.clear()}#c(e){return this.#o=e,this.#u()}#u(){return this.#a??=this.#i.then(()=>(this.#a=void 0,this.#i=this.#l(),this.#i)),this.#a}async#l(){let e=this.#o;try{let n=await this.#e.read({limit:this.#t,...e!==void 0&&{around:e}});if(e!==this.#o)return;let{anchor:r,has_older:s,has_newer:i,timer:a,last_seq:l,fetching:u}=n,d=Ry(n.items,this.#s.items);this.#d({items:d,...r!==void 0&&{anchor:r},has_older:s,has_newer:i,timer:a,last_seq:l,fetching:u,loading:!1,error:null})}catch(n){this.#d({...this.#s,loading:!1,error:_e(n).plain()})}}#d(e){this.#s=e;for(let n of[...this.#n])try{n(e)}catch(r){console.error("iris: a handler failed",r)}}};function Au(t,e){return"with"in t?"with"in e&&t.with===e.with:"group"in e&&t.group===e.group}function Ry(t,e){let n=new Map(e.map(r=>[r.key,r]));return t.map(r=>{let s=n.get(r.key);return s&&JSON.stringify(s)===JSON.stringify(r)?s:r})}var Ny=32,hs=class{#e;#t;#n;constructor(e,n,r){this.#e=e,this.#t=n,this.#n=r}async list(e){return(await this.#e.ask("webhooks","webhooks",{group:e})).items}async add(e,n){let r=[...crypto.getRandomValues(new Uint8Array(Ny))],s=await this.#t("ask",{command:"webhook_with_secret",fields:{command:JSON.stringify({webhook_add:{group:e,name:n}}),random:r}});return new URL(Bn("webhooks",s).url??"",new URL(this.#n,globalThis.location?.href)).href.replace(/^ws/,"http")}async remove(e,n){await this.#e.ask("webhooks","webhook_remove",{group:e,name:n})}};var Pt=class t{constructor(e,n,r,s,i){this.user=e;this.device=n;this.#e=i,this.groups=new Yr((d,f,p)=>this.#o.ask(d,f,p)),this.webhooks=new hs(this.#o,this.#s,r.url),this.presence=new Zr((d,f,p)=>this.#o.ask(d,f,p),(d,f)=>this.#m(d,f));let a=r.encryption??(i.heritage.isPlain?!1:{});this.encryption=new Vr((d,f,p)=>this.#o.ask(d,f,p),()=>this.#r.call("waits",{}),a!==!1),this.#i=new as(this.#s,i,this.#t,a!==!1),this.#a=new os(this.#o,i,()=>this.state.status==="stopped"),this.#l=s;let{locks:l}=s,u=new es(r.url,r.fetch??((d,f)=>fetch(d,f)));this.#r=new ps({...r,isBackground:r.background===!0,fetchHistory:r.fetchHistory===!0,database:i,remote:u,encryption:a&&{...a,waitForOldClients:r.waitForOldClients===!0,invitationKey:r.invitationKey},locks:l,channel:l?new BroadcastChannel(i.heritage.tabs):void 0,openSocket:r.openSocket??(d=>new WebSocket(d)),ticker:r.ticker??new URL("./ticker.js",import.meta.url),emit:d=>this.#d(d),leaderChanged:()=>{this.#i.lookUp()}}),this.files=new rs(i.files,u,this.#s,this.#c.signal),this.#u=bu(()=>{this.#r.call("nudge",{}).catch(()=>{})})}user;device;groups;presence;encryption;files;webhooks;devices={list:async()=>(await this.#o.ask("devices","devices",{})).items.map(Ol),rename:async(e,n)=>{await this.#o.ask("done","device_rename",{device:e,name:n})},revoke:async e=>{await this.#o.ask("done","device_revoke",{device:e})}};#e;#t=new Jr;#n=new is;#r;#s=(e,n)=>this.#r.call(e,n);#o=new zr(this.#s);#i;#a;#c=new AbortController;#u;#l;static async connect(e){if(e.device===void 0)return t.connectUnnamed(e);let n=Mi(e);await Fr(e.wasm);let r=await n.open(e.user,e.device,e.background!==!0);return e.encryption&&await r.endPlain(),new t(e.user,e.device,e,n,r)}static async connectUnnamed(e){let n=await Mi(e).deviceName(e.user);return t.connect({...e,device:n,token:()=>e.token(n)})}static async forget(e,n,r=indexedDB){let s=new Set([n,...await Hr(r,e)]);await Promise.all([...s].map(i=>Xr(r,e,i))),await ru(r,e)}async replaceFormerDevices(){await new Promise(s=>{let i=({status:l,encryption:u})=>{l!=="live"&&u?.status!=="ready"||(a(),s())},a=this.on("state",i);i(this.state)});let{user:e,device:n}=this,r=s=>this.#r.call("send",s);await pu({factory:this.#l.factory,locks:this.#l.locks,user:e,device:n,send:r})}can(e){return this.#o.has(e)}get state(){return this.#r.state}get load(){return this.#r.load}on(e,n){return this.#t.on(e,n)}onNotice(e,n){return this.#n.on(e,n)}events(){return this.#t.iterate()}async send(e){return this.#i.message(e)}async answer(e,n,r=0){return this.#i.answer(e,n,r)}async edit(e,n,r){return this.#i.change(e,{command:"edit",message:st(n),text:je(r)})}async react(e,n,r){return this.#i.change(e,{command:"react",message:st(n),emoji:[...r]})}async delete(e,n){return this.#i.change(e,{command:"delete",message:st(n)})}async setTimer(e,n){return this.#i.change(e,{command:"timer",seconds:n})}timeline(e,{limit:n=120}={}){let r=s=>{let i=[this.onNotice("timeline_changed",a=>Au(a,e)&&s()),this.onNotice("timeline_stale",s),this.on("state",s)];return()=>{for(let a of i)a()}};return new ms({read:s=>this.items(e,s),watch:r},n)}async items(e,n={}){return this.#o.ask("timeline","timeline",{...Gr(e),...n})}async chats(){return(await this.#o.ask("chats","chats",{})).items}async*search(e,{place:n,limit:r=256}={}){yield*wu(this.#s,e,n,r)}async outbox(){return this.#i.outbox()}resend(e){return this.#r.call("resend",{number:e})}async discard(e){await this.#r.call("discard",{number:e})}losses(){return this.#r.call("losses",{})}sendAgain(e){return this.#r.call("sendAgain",{number:e})}async discardLost(e){await this.#r.call("say",{command:"discard_lost",fields:{outbox_number:e}})}async page(e,n={}){return this.#a.page(e,n)}async*history(e,n={}){yield*this.#a.pages(e,n)}async stored(e,n=Number.MAX_SAFE_INTEGER,r=256){return(await this.#a.stored(e,n,r)).map(Nn)}async conversations(){return this.#a.conversations()}async read(e,n){await this.#o.ask("done","read",{...Fn(e),seq:n})}async receipts(e,n){return this.#o.ask("receipts","receipts",{...Fn(e),seq:n})}async flag(e,n){await this.#o.ask("done","flag",{...Fn(e),...n})}async typing(e,n){await this.#r.call("say",{command:"typing",fields:{...Fn(e),on:n}})}async block(e){await this.#o.ask("done","block",{user:e})}async unblock(e){await this.#o.ask("done","unblock",{user:e})}async settings(){return pi(await this.#o.ask("settings","settings",{}))}async changeSettings(e){await this.#o.ask("done","settings",Pl(e))}async close(e=1e3){this.#u(),this.#c.abort();let n=await this.#r.close(e);return this.#t.end(),this.#e.close(),n}async#d(e){if(!this.#n.deliver(e))for(let n of El(e))await this.#t.emit(n)}async#m(e,n){return(await this.#o.events("presence",{users:e,group:n})).flatMap(s=>"presence"in s?mi(s.presence):[])}};var gs=class{#e;constructor(e){this.#e=`iris.link:${e}:`}users(){return(Et(n=>Object.keys(n))??[]).filter(n=>n.startsWith(this.#e)).map(n=>n.slice(this.#e.length))}get(e){return Et(n=>n.getItem(this.#e+e))??void 0}set(e,n){Et(r=>r.setItem(this.#e+e,n))}delete(e){Et(n=>n.removeItem(this.#e+e))}clear(){for(let e of this.users())this.delete(e)}};function Et(t){try{return t(localStorage)}catch{return}}function Ou(t){let e=t.objectStore("preferences");Cu(t.objectStore("chats"),n=>{let{draft:r,read:s,delivered:i=0,readByOthers:a=0}=n.value;r!==""&&t.objectStore("drafts").put(r,n.key),n.update({read:s,delivered:i,readByOthers:a})}),Cu(t.objectStore("sessions"),({key:n})=>{let r=e.get(n);r.onsuccess=()=>{e.put({...r.result,encrypts:!1},n)}})}function Cu(t,e){let n=t.openCursor();n.onsuccess=()=>{n.result&&(e(n.result),n.result.continue())}}function Te(t){return Uint8Array.from(atob(t.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}function Fe(t){return btoa(String.fromCharCode(...new Uint8Array(t??new ArrayBuffer(0)))).replaceAll("+","-").replaceAll("/","_").replaceAll("=","")}var Mu=["text","sender","nothing"],Iu="Iris",Wn="invitation key",Ly="/assets/icon-192.png",Tu=300,jy=29*864e5;function Kn({hideNames:t,hideText:e}){return t?"nothing":e?"sender":"text"}function Ru(t,e,n){let{mentions:r=[]}=e;return!t.muted||!t.mentions_muted&&r.includes(n)}function Nu({item:t,timer:e}){return t.type!=="message"||t.doubtful||t.expires_at!==void 0&&(e!==null||t.expires_at-t.sent_at<jy)?void 0:t}async function Ui(t,{place:e,message:n}){if(!e||!n)return;let{items:r,anchor:s,timer:i}=await t.items(e,{around:n,limit:1}),a=r.find(({key:l})=>l===s);return a&&{item:a,timer:i}}async function Du(t,e){for(let n of await t.getNotifications()){let r=n.data;r.user===e.user&&(await Ui(e,r))?.item.type==="deleted"&&n.close()}}function Bi({user:t,conversation:e}){return`${t} ${e??"test"}`}async function By(t,e){return(await t.getNotifications().catch(()=>[])).filter(({data:r})=>r&&Bi(r)===Bi(e))}async function Lu(t,{title:e,body:n,about:r,isSilent:s},i=!1){let a=!1;if(!Fy()){let p=await By(t,r);for(let h of p)h.close();a=p.length>0}let l=[...V(n)],u=l.length>Tu?`${l.slice(0,Tu).join("")}…`:l.join(""),d=s||i&&a,f={body:u,tag:Bi(r),data:r,icon:Ly,renotify:!i&&!d,...d&&{silent:d}};await t.showNotification(V(e),f)}function Fy(){return"renotify"in(globalThis.Notification?.prototype??{})}function ju({user:t,conversation:e=""}){return`/#${new URLSearchParams({open:e,as:t}).toString()}`}async function Bu({pushManager:t},e,n){let{key:r}=await F("notifications/key",{});if(r===null)return!1;let s=await t.getSubscription();if(s&&await Uy(s,e,r))return await Fi(s,r,e,n),!0;await s?.unsubscribe();let i=await t.subscribe({userVisibleOnly:!0,applicationServerKey:Te(r)});return await Fi(i,r,e,n),await Wy(i,r,e),!0}async function Uy({options:t,endpoint:e},n,r){if(new Uint8Array(t.applicationServerKey??new ArrayBuffer(0)).join()!==Te(r).join())return!1;try{return(await F("notifications/find",{user:n,endpoint:e})).found}catch(s){if(s instanceof W&&["upgrading","not_found"].includes(s.code))return!0;throw s}}async function Fi(t,e,n,r){let{endpoint:s,keys:i}=t.toJSON();await F("notifications/subscribe",{user:n,endpoint:s,keys:i,key:e,hide_names:r})}async function Wy(t,e,n){for(let{user:r,detail:s}of await Ky())r!==n&&await Fi(t,e,r,s==="nothing").catch(()=>{})}async function Ky(){let t=r=>new Promise((s,i)=>{r.onsuccess=()=>s(r.result),r.onerror=()=>i(r.error)}),e=indexedDB.open("iris-app");e.onupgradeneeded=()=>e.transaction?.abort();let n=await t(e);try{let r=n.transaction(["sessions","preferences"]),s=r.objectStore("preferences"),i=[];for(let{user:a,device:l}of await t(r.objectStore("sessions").getAll())){let u=await t(s.get(a));if(!u?.notifications)continue;let d=await t(s.get([a,Wn]));i.push({user:a,device:l,detail:Kn(u),encrypts:u.encrypts,language:u.language,invitationKey:d})}return i}finally{n.close()}}var Fu=()=>document.visibilityState==="visible"&&document.hasFocus(),ot=w(Fu()),Uu=()=>{ot.value=Fu()};for(let t of["focus","blur","pageshow","pagehide"])addEventListener(t,Uu);document.addEventListener("visibilitychange",Uu);function Zt(){return matchMedia("(hover: hover)").matches}var $y=50,qy=6e4,ys=w(new Set),Wu=new Set,vs=new Set,bs,Wi=!1;function Ku(t){bs=t}function Ki(t){return bs&&!Wu.has(t)&&(Wu.add(t),vs.add(t),setTimeout(()=>{$u()})),ys.value.has(t)}function $i(t){t.some(e=>!ys.peek().has(e))&&(ys.value=new Set([...ys.peek(),...t]))}async function $u(){if(!(Wi||!bs)){Wi=!0;try{for(;vs.size>0;){let t=[...vs].slice(0,$y),e={Authorization:`Bearer ${await bs()}`},n=await fetch(`/api/v2/bots?among=${encodeURIComponent(t.join(","))}`,{headers:e});if(!n.ok)throw new Error(`the server answers ${n.status}`);$i((await n.json()).bots);for(let r of t)vs.delete(r)}}catch{setTimeout(()=>{$u()},qy)}finally{Wi=!1}}}var Hy=50,Xy=1e4,qn=new Map,qe=w(new Map),$n=new Set,Hi=w(new Set),ws=w(new Set),He,qi=!1;function qu(t,e=new Map){He=t,qe.value=e}function it(){return He!==void 0}function Hn(t){let e=qn.get(t);if(e)return e;let n=w(qe.peek().get(t)??t);return qn.set(t,n),_s(t),n}function _s(t){He===void 0||$n.has(t)||($n.add(t),setTimeout(()=>{Ju()}))}function Hu(){for(let t of qn.keys())_s(t)}async function Xu(t){let{name:e}=await F("account/name",{user:He,name:t});Hn(He??"").value=e}function ks(t){return ws.value.has(t)}function O(t){return Hn(t).value}function zu(t){return He===void 0||Hi.value.has(t)}async function Gu(t){let e=await F("users/search",{user:He,text:t});return zi(e),e.users.map(({user:n})=>n)}async function Xi(t){let e=[],n;for(;n!==null&&e.length<t;){let r=await F("users/list",{user:He,after:n});zi(r),e.push(...r.users.map(({user:s})=>s)),n=r.next}return e}async function Ju(){if(!qi){qi=!0;try{for(;$n.size>0;){let t=[...$n].slice(0,Hy),e=await F("users/profiles",{user:He,users:t});zi(e),Hi.value=new Set([...Hi.value,...t.filter(n=>!e.users.some(r=>r.user===n))]);for(let n of t)$n.delete(n)}}catch{setTimeout(()=>{Ju()},Xy)}finally{qi=!1}}}function zi({users:t}){$i(t.filter(({bot:s})=>s).map(({user:s})=>s));for(let{user:s,name:i}of t)qn.has(s)||qn.set(s,w(i)),Hn(s).value=i;let e=t.filter(({user:s,name:i})=>qe.peek().get(s)!==i);e.length>0&&(qe.value=new Map([...qe.peek(),...e.map(({user:s,name:i})=>[s,i])]));let n=t.filter(s=>s.suspended!==ws.peek().has(s.user));if(n.length===0)return;let r=[...ws.peek()].filter(s=>!n.some(i=>i.user===s));ws.value=new Set([...r,...n.filter(s=>s.suspended).map(({user:s})=>s)])}function Qt(t,e,n){let r={who:O(e),by:e===n?"me":"other"},s=i=>({...r,whom:O(i),to:i===n?"me":"other"});switch(t.change){case"created":return c("change-created",{...r,title:V(t.name)});case"invited":return c("change-invited",s(t.user));case"added":return c("change-added",s(t.user));case"joined":return c("change-joined",r);case"removed":return c("change-removed",s(t.user));case"left":return t.owner===void 0?c("change-left",r):c("change-left-with-successor",s(t.owner));case"renamed":return c("change-renamed",{...r,title:V(t.name)});case"described":return c(t.description===""?"change-description-removed":"change-described",r);case"role":return c("change-role",{...s(t.user),role:c("group-role",{role:t.role})});case"policy":return c("change-policy",r);default:return c("change-other",r)}}function Gi({type:t,width:e,height:n,duration_ms:r}){return t.startsWith("image/")&&e&&n?"picture":t.startsWith("audio/")&&r?"voice":"file"}function Ji(t){let e=Gi(t);return e==="file"?t.name:c(`files-kind-${e}`)}function Vi({file:t,pieces:e},n){let r=e.map(({text:s,mention:i,block:a})=>i!==void 0?`@${n(i)}`:a?` ${s} `:s);return[t&&Ji(t),r.join("").trim()].filter(Boolean).join(" · ")}var zy=[["week",604800],["day",86400],["hour",3600],["minute",60]];function Ss(t,{seq:e=0,sending:n}){return n||(e<=t.readByOthers.value?"read":e<=t.delivered.value?"delivered":"sent")}function at({type:t}){return["change","timer","removed","lost","notice","webhook_added","webhook_removed"].includes(t)}function ce(t,e){switch(t.type){case"message":return Zu(t);case"deleted":return t.by===e?c("message-deleted-by-you"):t.by===t.from?c("message-deleted"):c("message-deleted-by",{name:O(t.by)});case"removed":return c("message-removed");case"lost":return c("message-lost");case"unreadable":return t.unreadable==="no_key"&&t.from===e?c("message-own-no-key"):c(`unreadable-${t.unreadable}`);case"change":return Qt(t,t.from,e);case"timer":return Jy(t.seconds,t.from,e);case"notice":return Yi(t);case"webhook_added":case"webhook_removed":return Gy(t.type==="webhook_added",V(t.webhook),t.from,e);case"custom":return c("message-other-kind",{kind:t.kind})}}function Vu(t){return Vi(t,O)}function Yu(t){return t.state==="shown"?Zu(t):c(`quote-${t.state}`)}function Zu(t){let e=Vi(t,O);return t.doubtful?c("message-unverified",{text:e}):e}function Xn(t){let[e,n]=zy.find(([,r])=>t%r===0)??["second",1];return new Intl.NumberFormat(fe(),{style:"unit",unit:e,unitDisplay:"long"}).format(t/n)}function Yi({webhook:t,text:e}){return c("webhook-line",{webhook:V(t),text:e})}function Gy(t,e,n,r){if(n===r)return t?c("webhook-added-line-by-you",{webhook:e}):c("webhook-removed-line-by-you",{webhook:e});let s=O(n);return t?c("webhook-added-line",{name:s,webhook:e}):c("webhook-removed-line",{name:s,webhook:e})}function Jy(t,e,n){let r=O(e);if(t===null)return e===n?c("timer-off-by-you"):c("timer-off-by",{name:r});let s=Xn(t);return e===n?c("timer-set-by-you",{duration:s}):c("timer-set-by",{name:r,duration:s})}var ea=w(!1),Ps=w(!1),Zi,Qi=Promise.resolve();function Ue(){return typeof Notification<"u"&&"serviceWorker"in navigator&&!ea.value?Notification.permission:"unsupported"}function en(){return typeof Notification>"u"&&navigator.standalone===!1}async function Qu(){return Ue()==="default"&&await Notification.requestPermission(),Ue()}function zn(){return Zi??=navigator.serviceWorker.register("/service-worker.js").then(()=>navigator.serviceWorker.ready,t=>{throw ea.value=!(t instanceof TypeError),Zi=void 0,t}),Zi}function ed(t,{chat:e,entry:n,title:r,text:s}){let i=t.preferences.value,a=t.open.value===e&&ot.value;if(!i.notifications||!t.state.value.leads||a||Ue()!=="granted")return;let l=Kn(i),u="change"in n||"webhook"in n?void 0:n,d="webhook"in n&&n.expires_at!==void 0,f={user:t.user,conversation:n.conversation,...u&&{place:e.with,message:{from:u.from,id:u.id}}},p=c("notify-count",{count:Math.max(e.unread,1)}),h=ot.value;ta(async()=>{let m=await Ui(t.iris,f).catch(()=>{});if(m?.item.type==="deleted")return;let v=m&&Nu(m),E=u?v&&Vu(v):!d&&s,_={title:l==="nothing"?Iu:r,body:l==="text"&&E||p,about:f};await Lu(await zn(),_,h).catch(()=>ea.value=!0)})}function td(t){t.onNotice("deleted",()=>{Ue()==="granted"&&ta(async()=>Du(await zn(),t))})}async function Gn(t,e){if(Ue()!=="granted")return;await ta(async()=>{let r=await navigator.serviceWorker.getRegistration();for(let s of await r?.getNotifications()??[]){let i=s.data;i.user===t&&(!e||i.conversation===e.conversation)&&s.close()}})}function ta(t){return Qi=Qi.then(t).catch(()=>{}),Qi}var rd="iris-app",Vy=3,na="display names",Yy=["chats","drafts","preferences","warnings"],Jn=class extends Error{},xt=class extends Error{},xs=class t{#e;#t=typeof BroadcastChannel>"u"?void 0:new BroadcastChannel(rd);constructor(e){this.#e=e}static async open(e){try{return new t(await nd(e))}catch(n){throw n instanceof DOMException&&n.name==="VersionError"?new xt(n.message):new Jn("IndexedDB cannot be opened",{cause:n})}}listen(e){this.#t?.addEventListener("message",({data:n})=>e(n))}async session(e){return Xe((await this.#s("sessions")).get(e))}async users(){return(await Xe((await this.#s("sessions")).getAllKeys())).map(String)}async signIn(e,n,r){let s=await this.session(e),i={user:e,token:n,device:r??s?.device??ct()};return await this.keep(i),this.#r({kind:"signedIn",user:e,device:i.device}),i}async signInToAccount(e,n){let r={user:e,token:"",device:n,isAccount:!0};return await this.keep(r),this.#r({kind:"signedIn",user:e,device:n}),r}async keep(e){await this.#o("sessions",n=>n.put(e))}async signOut({user:e,device:n}){Gn(e),new gs(e).clear(),await this.#o("sessions",r=>r.delete(e)),this.#r({kind:"signedOut",user:e}),await this.#o("chats",r=>r.delete(Es(e))),await this.#o("drafts",r=>r.delete(Es(e))),await this.#o("preferences",r=>r.delete(e)),await this.#o("preferences",r=>r.delete([e,na])),await this.#o("warnings",r=>r.delete(e)),await Pt.forget(e,n)}marks(e){return this.#n("chats",e)}async mark(e,n,r){await this.#o("chats",s=>{let i=s.get([e,n]);i.onsuccess=()=>{let a=i.result,l=d=>Math.max(r[d]??0,a?.[d]??0),u={read:l("read"),delivered:l("delivered"),readByOthers:l("readByOthers"),mentionedAt:l("mentionedAt")};s.put(u,[e,n])}})}async forgetMarks(e){await this.#o("chats",n=>n.delete(IDBKeyRange.bound([e],[e,[]])))}drafts(e){return this.#n("drafts",e)}shareDraft(e,n,r){this.#r({kind:"draft",user:e,chat:n,text:r})}async keepDraft(e,n,r){await this.#o("drafts",s=>{r===""?s.delete([e,n]):s.put(r,[e,n]),s.transaction.commit()})}async preferences(e){return{notifications:!1,sendWithEnter:!0,...await Xe((await this.#s("preferences")).get(e))}}async prefer(e,n){this.#r({kind:"preferences",user:e,preferences:n}),await this.#o("preferences",r=>r.put(n,e))}async chooseEncryption(e,n){await this.#o("preferences",r=>r.put(n,e)),this.#r({kind:"encryption",user:e})}async invitationKey(e){return Xe((await this.#s("preferences")).get([e,Wn]))}async keepInvitationKey(e,n){await this.#o("preferences",r=>r.put(n,[e,Wn]))}async dropInvitationKey(e){await this.#o("preferences",n=>n.delete([e,Wn]))}async names(e){return await Xe((await this.#s("preferences")).get([e,na]))??new Map}async keepNames(e,n){await this.#o("preferences",r=>r.put(n,[e,na]))}async warnings(e){return await Xe((await this.#s("warnings")).get(e))??[]}async keepWarnings(e,n){await this.#o("warnings",r=>r.put(n,e))}async#n(e,n){let r=await this.#s(e),[s,i]=await Promise.all([Xe(r.getAllKeys(Es(n))),Xe(r.getAll(Es(n)))]);return new Map(i.map((a,l)=>[String(s[l][1]),a]))}#r(e){try{this.#t?.postMessage(e)}catch(n){console.error("iris: the other tabs cannot be told",n)}}async#s(e){return(await this.#i(e,"readonly")).objectStore(e)}async#o(e,n){let r=await this.#i(e,"readwrite");return new Promise((s,i)=>{r.oncomplete=()=>s(),r.onabort=()=>i(r.error),n(r.objectStore(e))})}async#i(e,n){try{return this.#e.transaction(e,n)}catch{return this.#e=await nd(),this.#e.transaction(e,n)}}};async function nd(t){let e=indexedDB.open(rd,Vy);e.onblocked=()=>t?.(),e.onupgradeneeded=({oldVersion:r})=>{let s=e.result;s.objectStoreNames.contains("sessions")||s.createObjectStore("sessions",{keyPath:"user"});for(let i of Yy)s.objectStoreNames.contains(i)||s.createObjectStore(i);r===1&&Ou(e.transaction)};let n=await Xe(e);return n.onversionchange=()=>n.close(),n}function Es(t){return IDBKeyRange.bound([t],[t,[]])}function ct(){let t=crypto.getRandomValues(new Uint8Array(8));return`web-${Array.from(t,e=>e.toString(16).padStart(2,"0")).join("")}`}function Xe(t){return new Promise((e,n)=>{t.onsuccess=()=>e(t.result),t.onerror=()=>n(t.error)})}var sd="#link=",Zy=/[\s>\u00ad\u200b]/g,Qy=/&(?:amp;)?key=/,ev=/^[0-9A-TV-Z]{51}[0G]$/i;function ra(){return ld().startsWith(sd)}function od(){return ra()&&history.replaceState({link:ld().slice(sd.length)},"",location.pathname+location.search),oa()?.split("&")[0]}function sa(){history.replaceState(null,"")}function id(){return oa()?.includes("&")===!0&&cd()===void 0}async function ad(t,e){let n=await F("link",{link:e}),r=cd();return r!==void 0&&await t.keepInvitationKey(n.user,r),n}function cd(){let t=oa()?.split(Qy)[1]?.replace(/[^0-9A-Z]/gi,"");return t!==void 0&&ev.test(t)?t:void 0}function oa(){let{link:t}=history.state??{};return typeof t=="string"?t:void 0}function ld(){let t=location.hash.replaceAll("+","%2B").replaceAll("&","%26");return(new URLSearchParams(`fragment=${t}`).get("fragment")??"").replace(Zy,"")}var tv=/^[A-Za-z0-9._@+-]{1,64}$/,nv=c("names-names-1-64-letters");function tn(t){return typeof t=="string"&&tv.test(t)}var rv=/[\p{Cf}\p{Cc}\p{Z}]/gu;function At(t){return t.normalize("NFKC").toLowerCase()}function pe(t){return t.normalize("NFKD").replace(new RegExp("\\p{M}","gu"),"").toLowerCase()}function ia(t,e){let n=t.normalize("NFKC").replace(rv,"");if(n==="")return{is:"nothing"};if(e.includes(n))return{is:"known",user:n};let r=e.filter(i=>At(i)===At(n)),[s]=r;if(r.length>1)return{is:"ambiguous",users:r};if(s!==void 0)return{is:"known",user:s};if(n.startsWith("@")&&n.length>1){let i=ia(n.slice(1),e);if(i.is!=="unknown")return i}return tn(n)?{is:"unknown",user:n}:{is:"invalid"}}function As(t){switch(t.is){case"ambiguous":return c("names-there-more-than-one",{users:t.users.join(", ")});case"searching":return c("names-searching");case"nobody":return c("nobody-here-has-such");case"unknown":return c("names-do-not-know-anybody",{user:t.user});default:return nv}}var ca="iris.user",aa="iris.ended";async function ud(t){let e=ov();if(e){let{subject:s,device:i}=la(e.token),a=s??e.user;Me(a);let l=await t.session(a);if(l?.isAccount)return{session:l};let u=await t.signIn(a,e.token,i);return e.key?{session:u,recovery:{key:e.key,isFirstSignIn:!l}}:{session:u}}let n=sv(),r=n===null?void 0:await t.session(n);return r&&{session:r}}function sv(){return sessionStorage.getItem(ca)}function Me(t){sessionStorage.setItem(ca,t)}function Cs(){sessionStorage.removeItem(ca)}function dd(t){sessionStorage.setItem(aa,t),location.reload()}function fd(){let t=sessionStorage.getItem(aa);return sessionStorage.removeItem(aa),t}function pd(){let t=new URLSearchParams(location.hash.slice(1));return ra()||t.has("user")&&t.has("token")}function ov(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("user"),t.get("token")],r=t.get("recovery");return(r!==null||e&&n)&&history.replaceState(null,"",location.pathname+location.search),e&&n?{user:e,token:n,key:r}:void 0}function la(t){try{let e=(t.split(".")[1]??"").replaceAll("-","+").replaceAll("_","/"),{sub:n,dev:r}=JSON.parse(atob(e));return{...tn(n)?{subject:n}:{},...tn(r)?{device:r}:{}}}catch{return{}}}async function Vn(t,e,n,r,s={}){let i=await t.session(e)??await t.session(e.toLowerCase()),a=u=>F(`sign-in/${n}`,{user:e,device:u,...r}),l=await a(i?.isAccount?i.device:ct()).catch(async u=>{if(!i||!(u instanceof W)||u.code!=="device_revoked")throw u;return await t.signOut(i),a(ct())});return s.wrap=l.wrap,Me(l.user),t.signInToAccount(l.user,l.device)}var Os=class{constructor(e,n){this.session=e;this.profile=n}session;profile;ended=w("");#e;async get(){if(this.session.isAccount)return this.#t();let e=await this.profile.session(this.session.user).catch(()=>{});return e?.device===this.session.device?e.token:this.session.token}async#t(){if(this.#e&&Math.abs(Date.now()-this.#e.at)<this.#e.lifeMs/2)return this.#e.token;if(this.ended.value!=="")throw new W(this.ended.value,c("account-session-has-ended"));let{user:e,device:n}=this.session;try{let{token:r,expires_in_s:s,device:i}=await F("token",{user:e,device:n});if(i!==n)throw new W("no_session",c("account-cookie-belongs-to-another"));return this.#e={token:r,at:Date.now(),lifeMs:s*1e3},r}catch(r){throw r instanceof W&&["no_session","device_revoked"].includes(r.code)&&(this.ended.value=r.code),r}}forget(){this.#e=void 0}};var iv=255,md=2,av={[md]:"waiting",250:"no_key",251:"unsupported",252:"rejected"};function cv(t=0){let e=av[t];return e?c(`unreadable-${e}`):c("message-other-kind",{kind:t})}function hd(t){return"kind"in t&&t.kind===md}function Ts(t){return typeof t.text!="string"?cv("kind"in t?t.kind:void 0):t.doubtful?c("message-unverified",{text:t.text.trimStart()}):t.text.trimStart()}function gd(t){return"change"in t?t.by:t.from}function yd(t){return"kind"in t&&t.kind===iv}var lv=40,uv=200,Ms=w([]),Rs=w(void 0),Is=0;function xe(t){Is+=1,Ms.value=[...Ms.value,{number:Is,text:dv(t,uv)}].slice(-lv)}function D(t){Is+=1,Rs.value={number:Is,text:t}}function dv(t,e){return t.length<=e?t:`${[...t.slice(0,e)].slice(0,-1).join("")}…`}var fv=30,pv=20,mv=/[*_~`>@]/,Ns=class{#e;#t=[];#n=Promise.resolve();#r;constructor(e){this.#e=e}take(e){this.#t.push(e),this.#r??=setTimeout(()=>{this.#r=void 0;let n=[];de(()=>{for(let r of this.#t.splice(0))vd(()=>{let s="webhook"in r?this.#i(r):this.#o(r);s&&n.push(s)})}),vd(()=>this.#a(n))},fv)}#s(e){return"change"in e?this.#e.chatIn(e.group):e.group===void 0?this.#e.chatWith(e.to??e.from):this.#e.chatIn(e.group)}forget(){this.#t.length=0}#o(e){let n=this.#e,r="change"in e,s=gd(e),i=this.#s(e),a=i.conversation===void 0;i.conversation=e.conversation,e.group_name!==void 0&&(i.name.value=V(e.group_name)),i.isGroup&&(a||r&&e.change!=="renamed")&&n.refresh();let l=s===n.user,u=i.isNews(e.seq);i.add(e,l),i.typing.value=new Set([...i.typing.value].filter(m=>m!==s));let d=!r&&e.mentions?.includes(n.user)===!0;d&&i.mention(e.seq),(l||d)&&n.remember(i),!l&&!i.isGroup&&!i.online.value&&i.lastSeen.value===null&&n.watchAnew();let f={muted:i.muted.value,mentions_muted:i.mentionsMuted.value};if(l||!u||!Ru(f,e,n.user))return;let p=i.isGroup?`${i.name.value}, ${O(s)}`:O(s),h=r?Qt(e,s,n.user):Ts(e);return{chat:i,entry:e,title:p,text:h}}#i(e){let n=this.#e,r=n.chatIn(e.group);r.conversation===void 0&&n.refresh(),r.conversation=e.conversation,e.group_name!==void 0&&(r.name.value=V(e.group_name));let s=r.isNews(e.seq);if(r.count(e.seq,"by"in e&&e.by===n.user),"by"in e&&(r.lastChange.value=e.seq),"by"in e||!s||r.muted.value)return;let i=c("webhook-author",{webhook:V(e.webhook)});return{chat:r,entry:e,title:`${r.name.value}, ${i}`,text:e.text}}#a(e){let n=this.#e,r=e.length<=pv?e.map(i=>hv(n,i)):[c("chat-new-messages",{count:e.length})];for(let i of r)this.#n=this.#n.then(async()=>xe(await i));e.length>0&&(Ps.value=!0);let s=new Map(e.map(i=>[i.chat,i]));for(let i of s.values())ed(n,i)}};async function hv(t,{chat:e,entry:n,title:r,text:s}){if("change"in n||"webhook"in n||n.file===void 0&&!mv.test(s))return`${r}: ${s}`;let l=(await t.iris.items(e.with,{around:{seq:n.seq},limit:1}).catch(()=>{}))?.items.find(({seq:u})=>u===n.seq);return`${r}: ${l?ce(l,t.user):s}`}function vd(t){try{t()}catch(e){console.error("iris: a message was not dealt with",e)}}var bd=160,wd={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Ds=class{state=w(wd);move=w(void 0);#e;#t;get items(){return this.state.value.items}get followsEnd(){return this.#t===void 0}open(e,n,r){this.#e=e.timeline(n,{limit:bd}),this.#e.subscribe(s=>{this.state.value=s}),this.go(r>0?{to:"unread",seq:r}:{to:"end"})}close(){this.#e?.close(),this.#e=void 0,this.state.value=wd,this.move.value=void 0}go(e){let n=this.#e;if(!n)return;let r={...e,isRead:!1};this.move.value=r,e.to==="end"?this.#t=void 0:this.#t=e.to==="item"?e.item:{seq:e.seq},(this.#t===void 0?n.latest():n.jump(this.#t)).then(()=>{this.move.value===r&&(this.move.value={...r,isRead:!0})})}arrived(){this.move.value=void 0}holdAt(e){e===void 0||e===this.#t||(this.#t=e,this.#e?.jump(e))}isFarFromMiddle(e){let n=this.items.findIndex(s=>s.key===e),r=this.items.findIndex(s=>s.key===this.#t);return n>=0&&r>=0&&Math.abs(n-r)>bd/4}followEnd(){this.followsEnd||(this.#t=void 0,this.#e?.latest())}firstUnread(e,n){let{items:r,has_older:s}=this.state.value;if(!(e===0||s&&(r[0]?.seq??0)>e))return r.find(i=>(i.seq??0)>=e&&i.from!==n)}find(e){return this.items.find(({key:n,from:r,id:s})=>typeof e=="string"?n===e:r===e.from&&s===e.id)}};var nn=t=>`u:${t}`,ua=t=>`g:${t}`,Yn=class{constructor(e,n){this.user=e;this.group=n;this.name=e===void 0?w(c("chat-unnamed-group")):Hn(e)}user;group;timeline=new Ds;last=w(void 0);newest=w(void 0);lastSeq=w(0);read=w(0);unreadTold=w(void 0);draft=w("");replyTo=w(void 0);edit=w(void 0);mentionedAt=w(0);unfetched=w(0);waiting=w([]);lost=w([]);broughtBack=w([]);name;muted=w(!1);mentionsMuted=w(!1);pinned=w(!1);archived=w(!1);blocked=w(!1);standing=w("member");delivered=w(0);readByOthers=w(0);typing=w(new Set);members=w(void 0);about=w(void 0);lastChange=w(0);online=w(!1);lastSeen=w(null);encryption=w(void 0);cannotRead=w([]);keyChanges=w([]);conversation;openedAt=0;get key(){return this.user===void 0?ua(this.group??""):nn(this.user)}get target(){return this.user===void 0?{group:this.group??""}:{to:this.user}}get with(){return this.user===void 0?{group:this.group??""}:{with:this.user}}get isGroup(){return this.user===void 0}get unread(){return this.unreadTold.value??Math.max(0,this.lastSeq.value-this.read.value)}get isEncrypted(){return typeof this.encryption.value?.encrypted_from=="number"}get isMentioned(){return this.unread>0&&this.mentionedAt.value>this.read.value}get isAdmin(){let e=this.about.value?.role;return e==="owner"||e==="admin"}get isWritable(){let e=this.about.value,n=e?.role==="member"&&e.policy.includes("only_admins_write");return this.standing.value==="member"&&!this.blocked.value&&!n}isPlain({type:e,seq:n,encrypted:r}){return e==="message"&&n!==void 0&&!r}get awaited(){return this.encryption.value?.first_keys?.map(({user:e})=>e)??[]}get shutOut(){return this.cannotRead.value.filter(e=>this.encryption.value?.without_keys.includes(e))}get activeAt(){let e=this.newest.value?.item;return e?.sending?Number.POSITIVE_INFINITY:Math.max(e?.sent_at??0,this.last.value?.sent_at??0,this.openedAt)}recall(e){this.conversation=e.conversation,e.name!==void 0&&(this.name.value=V(e.name)),this.standing.value=e.standing,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),this.readOnServer(e.read,e.unread),this.flag(e),this.newest.value??={item:e.last,upTo:e.last?.seq??0}}dropWaiting(e){let n=this.waiting.value.filter(r=>r.number!==e);n.length<this.waiting.value.length&&(this.waiting.value=n)}beginReply(e){this.edit.value=void 0,this.replyTo.value=e}takeReply(){let e=this.replyTo.value;return this.replyTo.value=void 0,e}beginEdit(e){this.edit.value={item:e,text:e.text}}takeNewest({items:e,last_seq:n},r){let s=e.at(-1);this.newest.value={item:s,upTo:n},s?.type==="message"&&s.mentions.includes(r)&&this.mention(s.seq??0)}mention(e){this.mentionedAt.value=Math.max(this.mentionedAt.value,e)}updateSubject(e,n){let r=n?.type==="message"?n:void 0,s=this.edit.value;this.replyTo.value?.key===e&&(this.replyTo.value=r),s?.item.key===e&&(this.edit.value=r&&{...s,item:r})}take(e){this.conversation=e.conversation,this.lastSeq.value=Math.max(this.lastSeq.value,e.seq),"group"in e&&(this.name.value=V(e.name)),this.standing.value=e.standing,this.readOnServer(e.read,e.unread),this.flag(e);let{last:n,seq:r}=e;r>(this.last.value?.seq??0)&&(this.last.value={seq:r,...n})}startOver(){this.last.value=void 0,this.unreadTold.value=void 0,this.members.value=void 0,this.encryption.value=void 0,this.about.value=void 0;for(let e of[this.lastSeq,this.read,this.delivered,this.readByOthers,this.mentionedAt])e.value=0}lose(){this.online.value=!1,this.lastSeen.value=null,this.typing.value=new Set}flag({muted:e,mentions_muted:n,pinned:r,archived:s,blocked:i}){this.muted.value=e,this.mentionsMuted.value=n===!0,this.pinned.value=r,this.archived.value=s,this.blocked.value=i}marks(e,n){let[r,s]=[this.delivered.value,this.readByOthers.value];return this.delivered.value=Math.max(r,e,n),this.readByOthers.value=Math.max(s,n),this.delivered.value>r||this.readByOthers.value>s}isNews(e){return e>Math.min(this.lastSeq.value,this.read.value)}add(e,n){"change"in e&&(e.seq>this.lastSeq.value&&(e.change==="renamed"||e.change==="created")&&(this.name.value=V(e.name)),this.lastChange.value=e.seq),this.count(e.seq,n)}count(e,n){e>this.lastSeq.value&&(this.lastSeq.value=e,n||(this.unreadTold.value=(this.unreadTold.value??0)+1)),n&&this.readUpTo(e)}readOnServer(e,n){let r=e<this.read.value;this.read.value=Math.max(this.read.value,e),this.unreadTold.value=r?Math.min(n,Math.max(0,this.lastSeq.value-this.read.value)):n}readUpTo(e){return e<=this.read.value?!1:(this.read.value=e,this.unreadTold.value=Math.min(this.unread,Math.max(0,this.lastSeq.value-e)),!0)}};var gv=500,yv=36e5,_d=3;function Zn({name:t}){return t!=="identity_changed"&&t!=="new_device"}function kd(t,e){let n=({name:i,user:a,conversation:l,seq:u,key_event:d})=>[i,a,l,u,d].join(),r=e.seq!==void 0||e.key_event!==void 0,s=i=>n(i)===n(e)&&(r||e.at-i.at<yv);return Zn(e)&&t.some(s)?t:[...t,e].slice(-gv)}function Ct({name:t,user:e},n){let r=e===n,s=O(e),i=r?"me":"other";switch(t){case"identity_changed":return r?c("warnings-keys-changed-happens-when"):c("warnings-keys-changed-happens-after",{name:s});case"new_device":return c("warnings-has-added-device",{name:s});case"device_list_forked":return c("warnings-server-gives-conflicting-information",{person:i,name:s});case"device_list_cut":return c("warnings-server-gives-outdated-information",{person:i,name:s});case"invalid_key_event":return c("warnings-iris-blocked-attempt-in",{person:i,name:s});case"forged_message":return c("warnings-message-in-name-forged",{person:i,name:s});case"plain_text":return c("warnings-message-in-name-came",{person:i,name:s});case"transcript_mismatch":return r?c("warnings-devices-were-not-shown"):c("warnings-were-not-shown-same",{name:s});case"not_admitted":return c("warnings-server-listed-as-member",{person:i,name:s})}}function rn(t){return c("warnings-cannot-read-encrypted-messages",{names:da(t)})}function Ls(t){return c("warnings-not-signed-in-yet",{names:da(t),count:t.length})}function js(t){return c("warnings-not-set-up-for",{names:da(t),count:t.length})}function da(t){let e=t.length>_d+1?t.slice(0,_d):t,n=e.map(O);return e.length<t.length&&n.push(c("warnings-others",{count:t.length-e.length})),new Intl.ListFormat(ye()==="en"?"en-GB":ye()).format(n)}var vv=1e4,Bs=class{status=w(void 0);devices=w(void 0);waits=w(new Map);warnings=w([]);changed=w(0);postponed=w([]);isReady=X(()=>this.status.value?.status==="ready");hasRecoveryKey=X(()=>{let e=this.status.value;return e!==void 0&&"has_recovery_key"in e&&e.has_recovery_key});asking=X(()=>this.devices.value?.filter(({state:e,current:n})=>e==="asks_for_approval"&&!n)??[]);hasOthers=X(()=>this.devices.value?.some(({state:e,current:n,session:r})=>e==="approved"&&!n&&r)??!1);#e;#t;#n=0;#r;constructor(e,n){this.#e=e,this.#t=n;let{iris:r}=e,s=()=>{this.changed.value+=1};this.#r=e.profile.warnings(e.user).then(i=>{this.warnings.value=i},console.error),r.on("approval_requested",()=>{this.readDevices()}),r.on("devices_changed",()=>{this.readDevices()}),r.on("contact_changed",({user:i,added:a,trust:l})=>(s(),l==="compared"&&a.length>0?this.#c({name:"new_device",user:i}):void 0)),r.on("identity_changed",s),r.onNotice("keys_changed",i=>{let a="with"in i?e.chatWith(i.with):e.chatIn(i.group);a.keyChanges.value=i.changes}),r.on("alarm",({reason:i,...a})=>(s(),this.#c(a))),r.onNotice("cannot_read",i=>{let a="with"in i?e.chatWith(i.with):e.chatIn(i.group);a.cannotRead.value=i.users,s()}),r.on("encrypted",({seq:i,...a})=>{let{encryption:l}="with"in a?e.chatWith(a.with):e.chatIn(a.group);l.value&&(l.value={...l.value,encrypted_from:i}),s()}),r.on("members_confirmed",s),r.on("member",s),r.on("send_waits",i=>{this.waits.value=new Map(this.waits.value).set(i.outbox_number,i),s()});for(let i of["sent","error"])r.on(i,({number:a})=>this.#i(a))}get isOn(){return this.#e.iris.encryption.isOn}get isServerOld(){return this.#e.state.value.reason?.code==="unknown_opcode"}take({encryption:e,status:n},r){let s=this.status.value?.status;return e?(this.status.value=e,n==="live"&&(r.status!=="live"||this.devices.value===void 0)&&this.readDevices(),s===void 0&&this.#o(),e.status==="waiting_for_approval"&&this.#a(),e.status==="ready"&&(s==="waiting_for_approval"||s==="removed")):!1}get isLastDevice(){return this.isReady.value&&!this.hasOthers.value}async leave(){let{iris:e,state:n,session:r}=this.#e;if(!r.isAccount&&la(r.token).device===void 0||n.value.status!=="live"&&n.value.status!=="syncing")return;let s=new Promise(i=>setTimeout(i,vv));await Promise.race([this.revoke(e.device).catch(()=>{}),s])}revoke(e,n=!1){let{iris:r}=this.#e;return this.isOn?r.encryption.remove(e,{lost:n}):r.devices.revoke(e)}async readDevices(){let e=++this.#n,n=await(this.isOn?this.#e.iris.encryption.devices():this.#s()).catch(()=>{});n&&e===this.#n&&(this.devices.value=n)}async readConversation(e){this.isOn&&(e.encryption.value=await this.#e.iris.encryption.conversation(e.with).catch(()=>e.encryption.value))}offersPlainText(e){let n=e.encryption.value;return n?.encrypted_from===null&&(n.allows_plain||this.isServerOld||e.shutOut.length>0)}async accept(e){await this.change(()=>this.#e.iris.encryption.accept(e))}async change(e,n=""){await this.#e.run(e,n),this.changed.value+=1}async#s(){return(await this.#e.iris.devices.list()).map(n=>({device:n.device,state:"without_keys",current:n.current,session:n}))}async#o(){let e=await this.#e.iris.encryption.waits().catch(()=>[]);this.waits.value=new Map([...e.map(n=>[n.outbox_number,n]),...this.waits.value])}#i(e){this.waits.value.has(e)&&(this.waits.value=new Map([...this.waits.value].filter(([n])=>n!==e)))}#a(){let e=this.#t;this.#t=void 0,e!==void 0&&this.#e.iris.encryption.recover(e).catch(()=>{})}async#c(e){let n=this.#e;await this.#r;let r={...e,at:Date.now()},s=kd(this.warnings.value,r);if(s===this.warnings.value)return;this.warnings.value=s;let i=n.open.value?.key===nn(r.user);(Zn(r)&&!i?D:xe)(Ct(r,n.user)),n.state.value.leads&&await n.profile.keepWarnings(n.user,s)}};function Qn({device:t,session:e}){return V(e?.label??t)}function fa({open:t,tool:e,panel:n,dialog:r}){return[["chat",t.value?.key??"none"],["tool",e.value],["panel",n.value],["dialog",r.value]].filter(([,i])=>i!=="none").map(i=>i.join(" "))}function pa(t,e){let n=s=>e.find(i=>i.startsWith(`${s} `))?.slice(s.length+1),r=n("chat");t.openChat(r===void 0?void 0:t.chatOf(r)),de(()=>{t.tool.value=n("tool")??"none",t.panel.value=n("panel")??"none",t.dialog.value=n("dialog")??"none"})}function Fs(t,{filter:e,archived:n}){let r=pe(e.trim()),s=[...t].filter(a=>r?pe(a.name.value).includes(r):a.archived.value===n&&bv(a)),i=a=>Number(a.pinned.value);return s.sort((a,l)=>i(l)-i(a)||l.activeAt-a.activeAt)}function bv(t){let e=t.waiting.value.length>0||t.lost.value.length>0||t.draft.value!==""||t.newest.value?.item!==void 0;return t.lastSeq.value>0||t.standing.value==="invited"||t.openedAt>0||e}var wv="+webhook";function er(t){let e=new Set;for(let n of t){n.user!==void 0&&_v(n,n.user)&&e.add(n.user);for(let{user:s}of n.members.value??[])e.add(s);let r=n.newest.value?.item?.from??n.last.value?.from;r!==void 0&&r!==wv&&n.isGroup&&e.add(r)}return[...e].sort((n,r)=>n.localeCompare(r))}function _v(t,e){return ma(t)||e===e.toLowerCase()&&t.lastSeq.value>0}function ma(t){let{user:e,delivered:n,online:r,lastSeen:s,last:i,newest:a,timeline:l}=t;return n.value>0||r.value||s.value!==null||[i.value,a.value?.item,...l.items].some(d=>d!==void 0&&d.from===e)}function Pd(t){let e=0,n=async()=>{let s=++e,{lost:i,brought_back:a}=await t.iris.losses();s===e&&de(()=>{for(let l of i){let u="with"in l?t.chatWith(l.with):t.chatIn(l.group);u.conversation??=l.conversation}for(let l of t.chats.value.values())l.lost.value=i.filter(u=>Sd(l,u)),l.broughtBack.value=a.filter(u=>Sd(l,u))})},r=()=>{t.run(n)};for(let s of["lost","brought_back","loss_ended"])t.iris.onNotice(s,r);r()}function Sd(t,e){return"with"in e?e.with===t.user:e.group===t.group}var kv=400,Ws=class{#e;#t;#n=new Set;#r;#s=!1;constructor(e,n){this.#e=e,this.#t=n,addEventListener("pagehide",()=>this.write()),document.addEventListener("visibilitychange",()=>document.visibilityState==="hidden"&&this.write()),ie(()=>{let r=qe.value;r.size>0&&!this.#s&&e.keepNames(n,r).catch(Us)})}draft(e,n){e.draft.value=n,!this.#s&&(this.#e.shareDraft(this.#t,e.key,n),this.#e.keepDraft(this.#t,e.key,n).catch(Us))}clear(e){e.draft.value="",this.#e.shareDraft(this.#t,e.key,"")}heard(e,n){e.draft.value=n}marks(e){this.#s||(this.#n.add(e),this.#r??=setTimeout(()=>this.write(),kv))}forgetMarks(){this.#n.clear(),this.#s||this.#e.forgetMarks(this.#t).catch(Us)}write(){clearTimeout(this.#r),this.#r=void 0;for(let{key:e,read:n,delivered:r,readByOthers:s,mentionedAt:i}of this.#n){let a={read:n.value,delivered:r.value,readByOthers:s.value,mentionedAt:i.value};this.#e.mark(this.#t,e,a).catch(Us)}this.#n.clear()}close(){this.#s=!0,clearTimeout(this.#r),this.#n.clear()}};function Us(t){console.error("iris: the browser did not keep something",t)}function Ed({user:t,read:e,show:n}){let r=()=>Sv(history.state,t),s=d=>({user:t,layers:d}),i=r().length,a=!1,l=!1;n(r());let u=()=>{if(l=!1,a)return;let d=e();if(d.length<i){a=!0,history.go(d.length-i);return}let f=d.slice(0,i);for(f.join()!==r().join()&&history.replaceState(s(f),"");i<d.length;)i+=1,history.pushState(s(d.slice(0,i)),"")};addEventListener("popstate",()=>{i=r().length,a?(a=!1,u()):n(r())}),ie(()=>{e(),l||queueMicrotask(u),l=!0})}function Sv(t,e){let n=t;return n?.user===e&&Array.isArray(n.layers)?n.layers:[]}async function xd(t){let{iris:e}=t,n=({number:s})=>{for(let i of t.chats.value.values())i.dropWaiting(s)};e.on("stored",s=>ha(t,s)),e.on("accepted",n),e.on("sent",s=>Pv(t,s)),e.on("error",s=>Ev(t,s)),e.on("discarded",n);let r=await e.outbox();de(()=>{for(let s of r)ha(t,s)})}function ga(t,e){return"to"in e?t.chatWith(e.to):t.chatIn(e.group)}function ha(t,e){let n=ga(t,e),r=n.waiting.value.filter(({number:s})=>s!==e.number);n.waiting.value=[...r,e].sort((s,i)=>s.number-i.number),!(!e.failed||Ot(e))&&(D(c("chat-change-failed",{name:n.name.value,reason:me(e.failed.name)})),t.discard(e.number))}function Ot(t){return t.command===void 0}function Pv(t,e){let n=ga(t,e),r=n.waiting.value.find(({number:s})=>s===e.number);de(()=>{n.dropWaiting(e.number),n.conversation=e.conversation,!(!r||!Ot(r))&&(n.count(e.seq,!0),t.remember(n))})}function Ev(t,e){let n=ga(t,e),r=n.waiting.value.find(({number:s})=>s===e.number);r&&ha(t,{...r,failed:e}),(!r||Ot(r))&&xe(c("chat-send-failed",{name:n.name.value}))}var Ks=class{#e;#t=new Set;#n=new Set;constructor(e){this.#e=e}update(e){this.#t.add(e),this.#r()}#r(){for(let e of this.#t){if(this.#n.size===4)return;this.#n.has(e)||(this.#t.delete(e),this.#n.add(e),this.#s(e).catch(()=>{}).finally(()=>{this.#n.delete(e),this.#r()}))}}async#s(e){e.takeNewest(await this.#e.items(e.with,{limit:1}),this.#e.user);for(let n of[e.replyTo.value?.key,e.edit.value?.item.key]){if(n===void 0)continue;let{items:r}=await this.#e.items(e.with,{around:n,limit:1});e.updateSubject(n,r.find(s=>s.key===n))}}};var ya,Ad;function tr(t,e){ya={user:t,proof:e}}function Cd(t,e){let n=ya;return ya=void 0,Ad=e,n?.user===t?n.proof:void 0}function Od(t){Ad?.(t)}function Td(t){return`iris.converted:${t.toLowerCase()}`}function $s(t){Et(e=>e.setItem(Td(t),"true"))}function Md(t){return Et(e=>e.getItem(Td(t)))==="true"}var Id="reauthentication_required",lt=w(void 0),va;async function ut(t){let e=await F("account",{user:t});return e.password&&e.password_is_derived&&$s(t),e}async function dt(t,e,n={}){let r=()=>F(e,{...n,user:t});try{return await r()}catch(s){if(!(s instanceof W)||s.code!==Id)throw s;return await nr(t),r()}}function nr(t){return va??=xv(t).finally(()=>va=void 0),va}async function ba(t,e,n){let r=n??await ut(t);lt.value?.answer("closed");let s=await new Promise(i=>{let a=l=>{lt.value?.answer===a&&(lt.value=void 0),i(l)};lt.value={...e,user:t,account:r,answer:a}});if(s==="closed")throw new W(Id,c("reauthentication-needs-password-or-passkey"));return typeof s=="string"?void 0:s}async function xv(t){let e=await ut(t),n=e.fresh_for_s>0?void 0:await ba(t,{},e);n&&Od(n)}var wa=12,Av="0123456789ABCDEFGHJKMNPQRSTVWXYZ",Rd=52,_a="N0PW-";function ka(t=!1){let e=crypto.getRandomValues(new Uint8Array(Rd)),n=Pa(Array.from(e,(r,s)=>Av[r&(s===Rd-1?16:31)]).join(""));return t?_a+n.slice(_a.length):Sa(n)?ka():n}function Sa(t){return t.startsWith(_a)}function Pa(t){return t.toUpperCase().replace(/[\s\p{Dash}\p{Cf}]/gu,"").replace(/[IL]/g,"1").replaceAll("O","0").replace(/.{4}(?=.)/g,"$&-")}async function qs(t,e,n){let r=crypto.getRandomValues(new Uint8Array(wa)),s=await crypto.subtle.encrypt(Dd(t,r),await Ld(e),new TextEncoder().encode(n.join(" ")));return Fe(Uint8Array.of(...r,...new Uint8Array(s)))}async function Nd(t,e,n){let r=Te(n),s=await Ld(e),i=await crypto.subtle.decrypt(Dd(t,r.slice(0,wa)),s,r.slice(wa)).catch(()=>{});return i?new TextDecoder().decode(i).split(" "):[]}function Dd(t,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(`iris recovery wrap ${t}`)}}function Ld(t){return crypto.subtle.importKey("raw",Te(t),"AES-GCM",!1,["encrypt","decrypt"])}var jd=30*6e4,Hs=class{account=w(void 0);state=X(()=>{let e=this.account.value?.recovery;return e?{...e,refuses_password:e.refuses_password||this.#e.preferences.value.refusesPasswordWrap===!0}:void 0});isOutdated=w(!1);isKeyLost=X(()=>{let e=this.state.value;return e?.wrapped.length===0&&(e.written===!1||e.written===null&&this.#e.preferences.value.hasUnwrittenKey===!0)});#e;#t=new Map;#n=[];#r;#s=0;#o;constructor(e){this.#e=e}get key(){return this.#u(),this.#r}get proved(){this.#u();let e=({credential:n,wrappingKey:r})=>r!==void 0&&this.takesWrap(n);return[...this.#t.values()].filter(e).map(({credential:n})=>n)}takesWrap(e){let{value:n}=this.account,{value:r}=this.state;if(!n||!r)return!1;if(e!=="")return n.passkeys.includes(e);let{refuses_password:s,allows_password:i,wrapped:a}=r;return n.password&&!s&&(i||a.includes(""))}async refresh(e=!1){if(!this.#e.session.isAccount)return;let n=await ut(this.#e.user);!e&&n.recovery?.version!==this.state.value?.version&&this.#t.clear(),await this.#i(n)}async take(e){this.#u(),this.#c();let{user:n}=this.#e,r=e.wrap&&e.wrappingKey?await Nd(n,e.wrappingKey,e.wrap):[];r.length>0&&(this.#n=r,this.isOutdated.value=!await this.tryKeys(),e.credential===""&&this.#r!==void 0&&r.includes(this.#r)&&await this.rememberRefusal(!1)),await this.refresh(),this.#t.set(e.credential,e)}async tryKeys(){for(let e of new Set([...this.key===void 0?[]:[this.key],...this.#n]))try{return await this.use(e),!0}catch(n){if(!["wrong_recovery_key","no_recovery_key"].includes(Kt(n)))throw n}return this.#r=void 0,!1}async use(e){this.#e.keys.isOn&&await this.#e.iris.encryption.recover(e),this.#s<=Date.now()&&this.#c(),e!==this.#r&&Sa(e)&&await this.rememberRefusal(!0),this.#r=e}async rememberRefusal(e){e!==(this.#e.preferences.value.refusesPasswordWrap??!1)&&await this.#e.prefer({refusesPasswordWrap:e})}async wrapKey(){let{key:e}=this,n=this.proved.filter(r=>this.isOutdated.value||!this.state.value?.wrapped.includes(r));e===void 0||n.length===0||(await this.store({wraps:await this.#a(n,[e])}),this.isOutdated.value=!1)}async install({isShown:e=!1,endsPassword:n=!1}={}){let r=this.key;n&&await this.rememberRefusal(!0);let s=ka(this.state.value?.refuses_password),i=this.proved,a=r??this.#n[0];if(i.length>0){let p=await this.#a(i,a===void 0?[s]:[s,a]);await this.store(r===void 0?{wraps:p,written:!1}:{wraps:p})}let l=await this.#e.iris.encryption.installRecoveryKey(s,r);this.#n=[],this.#r=this.state.value?l:void 0,this.isOutdated.value=!1;let d=[...a===void 0&&l===s?[]:await this.#a(i,[l]),...this.removals(i)];if(d.length===0&&this.state.value?.written===e)return l;let f=n&&this.state.value?.allows_password?{refuses_password:!0}:{};return await this.store({wraps:d,written:e,...f}).catch(p=>console.error("iris: the wraps were not tidied",p)),l}async reset(){await this.#e.iris.encryption.resetIdentity(),this.#r=void 0,this.#n=[]}removals(e=[]){return(this.state.value?.wrapped.filter(r=>!e.includes(r))??[]).map(r=>({credential:r,wrap:null}))}async store(e){let{value:n}=this.account;if(!n?.recovery)return;let r={user:this.#e.user,version:n.recovery.version,...e},{recovery:s}=await F("account/recovery",r);await this.#i({...n,recovery:s})}async#i(e){this.account.value=e,e.recovery?.refuses_password&&await this.rememberRefusal(!0);let n=e.recovery?.written??null,{hasUnwrittenKey:r=!1}=this.#e.preferences.value;n!==null&&n===r&&await this.#e.prefer({hasUnwrittenKey:!n})}async#a(e,n){let r=[];for(let s of e){let i=this.#t.get(s)?.wrappingKey;i!==void 0&&r.push({credential:s,wrap:await qs(this.#e.user,i,n)})}return r}#c(){this.#s=Date.now()+jd,clearTimeout(this.#o),this.#o=setTimeout(()=>this.#l(),jd)}#u(){Date.now()>=this.#s&&this.#l()}#l(){this.#t.clear(),this.#n=[],this.#r=void 0}};var Cv=[-7,-8,-257],Ov={prf:{eval:{first:new TextEncoder().encode("iris recovery wrap")}}};function We(){return"PublicKeyCredential"in globalThis&&!/^[\d.]+$|^\[/.test(location.hostname)}async function Xs(t,e,{link:n,existing:r=[]}){let[s,{user_handle:i}]=await Promise.all([Ud(),F("passkey-handle",{user:t,link:n})]),a={challenge:s,rp:{name:"Iris"},user:{id:Te(i),name:t,displayName:e},pubKeyCredParams:Cv.map(p=>({type:"public-key",alg:p})),excludeCredentials:r.map(Wd),authenticatorSelection:{residentKey:"required",requireResidentKey:!0,userVerification:"required"},extensions:{prf:{}}},{id:l,response:u,prf:d}=await Fd(navigator.credentials.create({publicKey:a})),f={id:l,client_data:Fe(u.clientDataJSON),attestation_object:Fe(u.attestationObject)};return{id:l,passkey:f,hasPrf:d?.enabled===!0}}async function zs({id:t,hasPrf:e}){return e?rr([t]).then(({proof:n})=>n,()=>{}):{credential:t,wrappingKey:void 0}}async function rr(t=[]){let e={challenge:await Ud(),allowCredentials:t.map(Wd),userVerification:"required",extensions:Ov},{id:n,response:r,prf:s}=await Fd(navigator.credentials.get({publicKey:e})),i={id:n,client_data:Fe(r.clientDataJSON),authenticator_data:Fe(r.authenticatorData),signature:Fe(r.signature)},a=new Uint8Array(s?.results?.first??new ArrayBuffer(0)),l={credential:n,wrappingKey:a.length===32?Fe(a):void 0};return{handle:Fe(r.userHandle),passkey:i,proof:l}}async function Bd(t,e){let n=new TextDecoder().decode(Te(t));return tn(n)?n:(await F("passkey-user",{user_handle:t,passkey:e})).user}async function Fd(t){let e=await t.catch(()=>null);if(!e)throw new W("no_passkey",c("passkeys-browser-gave-no-passkey"));return{id:e.id,response:e.response,prf:Tv(e)}}function Tv(t){try{return t.getClientExtensionResults().prf}catch{return}}async function Ud(){return Te((await F("passkey-challenge",{})).challenge)}function Wd(t){return{type:"public-key",id:Te(t)}}function Gs(t,e){return Kd({user:t,typed:e,isNew:!0})}async function Js(t,e,n,r){let s=n&&!Md(t)?(await F("password-salt",{user:t})).salt:void 0,{signInSecret:i,wrappingKey:a,oldHashProofs:l}=await Kd({user:t,typed:e,oldSalt:s}),u=f=>($s(t),f),{wrap:d}=await r({sign_in_secret:i,old_hash_proof:l?.client}).then(u,f=>{if(!(f instanceof W)||f.code!=="old_password")throw f;if(!l||f.fields.old_hash_proof!==l.server)throw new W("wrong_password",c("password-user-name-or-password"));return r({password:e})});return{credential:"",wrappingKey:a,signInSecret:i,wrap:d}}async function Kd(t){let e=new Worker(new URL("password.js",import.meta.url),{type:"module"}),n=await new Promise((r,s)=>{e.onmessage=({data:i})=>r(i),e.onerror=i=>{i.preventDefault(),s(new W("no_derivation",c("password-browser-could-not-check")))},e.postMessage(t)}).finally(()=>e.terminate());if("weakness"in n)throw new W("weak_password",n.weakness);return n}var Mv=3e3,Iv=30*6e4,Vs=class{#e;#t;pending=w("none");isOpening=X(()=>this.pending.value==="sign_in"||this.pending.value==="reset_without_history"&&this.#e.keys.isReady.value);account=X(()=>this.#t.account.value);state=X(()=>this.#t.state.value);wrapped=X(()=>this.#e.keys.hasRecoveryKey.value&&!this.#t.isOutdated.value?this.state.value?.wrapped??[]:[]);isKeyLost=X(()=>this.#e.keys.hasRecoveryKey.value&&this.#t.isKeyLost.value);isWritten=X(()=>this.#e.keys.hasRecoveryKey.value&&!this.isKeyLost.value&&this.state.value?.written!==!1);way=X(()=>this.wrapped.value.length>0?"sign_in":this.isWritten.value?"written_key":"none");wrappable=X(()=>{let e=this.#e.preferences.value.plainPasskeys??[];return["",...this.account.value?.passkeys??[]].filter(n=>this.#t.takesWrap(n)&&!e.includes(n))});#n=Promise.resolve();#r=0;#s;#o=!1;constructor(e){this.#e=e,this.#t=new Hs(e)}start(){let{session:e,keys:n,user:r}=this.#e;if(!e.isAccount)return;let s=Cd(r,l=>{this.#h(()=>this.#c(l))});s&&(n.isOn&&(this.pending.value="sign_in"),this.#h(()=>this.#c(s)).then(()=>this.pending.value="none"));let i=X(()=>n.status.value?.status),a=X(()=>this.#e.state.value.status==="live");ie(()=>{if(i.value==="waiting_for_approval"||i.value==="removed")return tt(()=>this.#m());let l=n.hasRecoveryKey.value;a.value&&(i.value==="ready"||!n.isOn)&&tt(()=>{this.#h(()=>this.#d(l))})})}refresh(){return this.#f(()=>this.#t.refresh())}async approve(){if(await this.#a({credentials:this.state.value?.wrapped??[],reason:c("recovery-opens-messages-in-browser")}),this.#s)throw new W("not_opened",c("recovery-not-opened-messages-try"))}useWrittenKey(e){return this.#f(async()=>{await this.#t.use(Pa(e)),await this.#t.store({written:!0}).catch(console.error)})}setUp(){return this.#a({credentials:this.wrappable.value,reason:c("recovery-after-signing-in-on")})}async unlock(e){await this.#f(()=>this.#t.refresh().then(()=>this.#t.tryKeys()));let n=this.#e.keys.isOn?this.wrapped.value:this.state.value?.wrapped??[];if(this.#t.key===void 0&&n.length>0){let r=this.account.value,s=r?.provider!==void 0||(r?.passkeys.length??0)+Number(r?.password)>n.length;await this.#a({credentials:n,skip:s?e:void 0})}return this.#t.key!==void 0}async showKey({typed:e,isReplacing:n,endsPassword:r}){let s=this.#t;e!==void 0?await this.useWrittenKey(e):!await this.unlock()&&this.wrappable.value.length>0&&s.proved.length===0&&await this.setUp();let i=n||s.key===void 0;return i&&await this.#i(r),i&&this.state.value?.wrapped.length&&await nr(this.#e.user),this.#f(async()=>{let{key:a}=s;return a===void 0||n?this.#l({isShown:!0,endsPassword:r}):(await s.store({written:!0}),a)})}async protect(e,n){if(n!==void 0?await this.useWrittenKey(n):await this.unlock(),e===""&&this.state.value?.refuses_password&&(await nr(this.#e.user),await this.#f(()=>this.#t.store({refuses_password:!1}).then(()=>this.#t.rememberRefusal(!1)))),this.#t.proved.includes(e)?await this.#f(()=>this.#u()):await this.#a({credentials:[e]}),!this.state.value?.wrapped.includes(e))throw new W("not_wrapped",c("recovery-signs-in-but-cannot"))}async startOver(){let e=this.#t,n=this.#e.keys.isReady.value;n&&this.wrappable.value.length>0&&e.proved.length===0&&await this.#a({credentials:this.wrappable.value}),this.pending.value=n?"reset":"reset_without_history";try{await this.#f(()=>e.reset()),await this.#h(()=>e.proved.length>0?this.#u():e.store({wraps:e.removals(),written:!1}))}finally{this.pending.value="none"}}async setPassword(e){let{user:n}=this.#e,{signInSecret:r,wrappingKey:s}=await Gs(n,e);this.state.value?.wrapped.includes("")&&!this.#o&&await this.unlock();let{key:i}=this.#t,a=i!==void 0&&this.state.value?.wrapped.includes("")&&this.#t.takesWrap("");await dt(n,"account/password",{sign_in_secret:r,wrap:a?await qs(n,s,[i]):void 0}),await this.#h(()=>this.#t.refresh(!0).then(()=>this.#c({credential:"",wrappingKey:s,signInSecret:r})))}async prepareChange(){let e=await this.unlock(c("recovery-i-do-not-any"));return this.#o=!e,await nr(this.#e.user),e}async addPasskey(){let{user:e}=this.#e;await this.prepareChange();let n=await Xs(e,O(e),{existing:this.account.value?.passkeys});await dt(e,"account/add-passkey",{passkey:n.passkey});let r=await zs(n);await this.#h(()=>r?this.#c(r):this.#t.refresh())}async removePasskey(e){await dt(this.#e.user,"account/remove-passkey",{id:e}),await this.#f(()=>this.#t.refresh(!0).then(()=>this.#u()))}async replaceExposedKey(){await this.#i(!1),this.#t.proved.length===0&&this.wrappable.value.length>0&&await this.setUp().catch(()=>{}),this.#t.proved.length===0||this.#t.key===void 0?this.#e.dialog.value="replaceRecoveryKey":await this.#f(()=>this.#l({}))}async#i(e){for(let n of this.wrapped.value){if(this.#t.proved.includes(n)||e&&n==="")continue;let r=c("recovery-give-password-passkey-once",{kind:n===""?"password":"passkey"});await this.#a({credentials:[n],reason:r,skip:c("not-now")}).catch(()=>{})}}async#a(e){let n=await ba(this.#e.user,e);n&&await this.#f(()=>this.#c(n))}async#c(e){let{plainPasskeys:n=[]}=this.#e.preferences.value,r=n.filter(a=>a!==e.credential),s=e.wrappingKey===void 0?[...r,e.credential]:r;if(s.length!==n.length&&await this.#e.prefer({plainPasskeys:s}),await this.#t.take(e),!this.#e.keys.isOn)return;let i=await this.#p();this.#s=i.status==="ready"?void 0:{proof:e,at:Date.now()},await this.#u(i)}async#u(e){let n=this.#t;if(!this.#e.keys.isOn||n.proved.length===0)return;let r=e??await this.#p();if(r.status==="ready"){if(r.has_recovery_key&&await n.tryKeys())return n.wrapKey();(!r.has_recovery_key||n.isKeyLost.value)&&await this.#l({},r)}}async#l(e,n){let r=this.#t,s=n??await this.#p(),i="has_recovery_key"in s&&s.has_recovery_key;!await r.tryKeys()&&i&&r.isKeyLost.value&&await r.reset();let a=await r.install(e);return e.isShown||await this.#p(),a}async#d(e){let n=this.#t;await n.refresh(),this.#s&&(this.#s=void 0,await this.#u()),e&&this.state.value?.written===null&&!n.isKeyLost.value&&await n.store({written:!0})}#m(){let e=()=>{this.#r===0&&this.#h(()=>this.#g())},n=setInterval(e,Mv);return e(),()=>clearInterval(n)}async#g(){let e=this.state.value?.version;if(await this.#t.refresh(),this.#s&&Date.now()-this.#s.at>Iv&&(this.#s=void 0),!this.#s)return;let{proof:n}=this.#s;if(n.signInSecret!==void 0&&this.state.value?.version!==e&&this.state.value?.wrapped.includes("")){let{wrap:r}=await F("reauthenticate",{user:this.#e.user,sign_in_secret:n.signInSecret});await this.#c({...n,wrap:r})}else await this.#t.tryKeys()&&(this.#t.isOutdated.value=!1)}async#p(){return await this.#e.iris.encryption.devices(),this.#e.iris.encryption.summary()}#f(e){this.#r+=1;let n=this.#n.then(e).finally(()=>this.#r-=1);return this.#n=n.catch(()=>{}),n}async#h(e){await this.#f(e).catch(n=>console.warn("iris: a step of recovery has failed",n))}};var Rv=64,Ys=class t{constructor(e,n,r,s,i){this.iris=e;this.session=n;this.profile=r;this.tokens=s;this.keys=new Bs(this,i),this.recovery=new Vs(this),this.#e=new Ks(e),this.#t=new Ws(r,n.user)}iris;session;profile;tokens;state=w({status:"connecting",reason:null,leads:!1,encryption:null});chats=w(new Map);open=w(void 0);panel=w("none");dialog=w("none");tool=w("none");filter=w("");showArchived=w(!1);isListed=w(!1);hasNoStorage=w(!1);isServerBusy=w(!1);isSigningOut=w(!1);preferences=w({notifications:!1,sendWithEnter:!0});list=X(()=>Fs(this.chats.value.values(),{filter:this.filter.value,archived:this.showArchived.value}));hasArchived=X(()=>[...this.chats.value.values()].some(e=>e.archived.value));unread=X(()=>[...this.chats.value.values()].filter(n=>(!n.muted.value||n.isMentioned&&!n.mentionsMuted.value)&&!n.archived.value).reduce((n,r)=>n+(r.unread>0?1:0),0));keys;recovery;#e;#t;#n;#r;#s;unreadLine=w(0);static async start(e,n,r){let{user:s,device:i}=e,a=`${location.protocol==="https:"?"wss:":"ws:"}//${location.host}/ws`,l=new Os(e,n);e.isAccount?qu(s,await n.names(s)):Ku(()=>l.get());let[u,d,f]=await Promise.all([n.preferences(s),n.marks(s),n.drafts(s)]),p=await Pt.connect({url:a,user:s,device:i,token:()=>l.get(),...Nv(u,r),waitForOldClients:!0,fetchHistory:!0,invitationKey:await n.invitationKey(s),wasm:new URL("iris_client_web_bg.wasm",import.meta.url),ticker:new URL("ticker.js",import.meta.url)}).catch(m=>{throw m instanceof x&&m.code==="unsupported"?new xt(m.message):m});p.replaceFormerDevices().catch(m=>console.error("iris: a former device was not replaced",m));let h=new t(p,e,n,l,r?.isFirstSignIn?void 0:r?.key);return n.listen(m=>h.#c(m)),h.preferences.value=u,h.recovery.start(),h.#o(d,f),await h.#i(),Ed({user:s,read:()=>fa(h),show:m=>pa(h,m)}),h}get user(){return this.session.user}can(e){return this.iris.can(e)}#o(e,n){for(let[r,{read:s,delivered:i,readByOthers:a,mentionedAt:l=0}]of e){let u=this.chatOf(r);u.read.value=s,u.marks(i,a),u.mention(l)}for(let[r,s]of n)this.chatOf(r).draft.value=s}async#i(){let{iris:e}=this;e.on("state",r=>this.#l(r));let n=new Ns(this);e.on("message",r=>n.take(r)),e.on("member",r=>n.take(r));for(let r of["notice","webhook_added","webhook_removed"])e.onNotice(r,s=>n.take(s));e.onNotice("timeline_changed",r=>this.#e.update(this.chatAt(r))),e.onNotice("timeline_stale",()=>{for(let r of this.chats.value.values())this.#e.update(r)}),e.onNotice("fetching",r=>{this.chatAt(r).unfetched.value=r.left}),e.on("receipt",({conversation:r,delivered:s,read:i})=>this.#g(r,s,i)),e.on("group_receipt",({group:r,everybody:s})=>this.#g(r,s.delivered,s.read)),e.on("conversation",({conversation:r,read:s,unread:i,...a})=>{let l=this.#m(r);l&&(l.readOnServer(s,i),l.flag(a),l.unread===0&&Gn(this.user,l),this.remember(l))}),e.on("gap",()=>{this.refresh()}),e.on("restored",()=>{n.forget(),this.#u()}),e.on("presence",({user:r,online:s,last_seen:i})=>{let a=this.chats.value.get(nn(r));a&&(a.online.value=s,a.lastSeen.value=i)}),e.on("typing",({conversation:r,user:s,on:i})=>{let a=this.#m(r);if(!a||s===this.user)return;let l=new Set(a.typing.value);i?l.add(s):l.delete(s),a.typing.value=l}),this.isServerBusy.value=e.load.busy,e.onNotice("load",({busy:r})=>{this.isServerBusy.value=r}),Pd(this),await xd(this),this.#l(e.state),this.#a().catch(r=>this.#h(r))}async#a(){let e=await this.iris.chats();this.isListed.value||de(()=>{for(let n of e)this.chatAt(n).recall(n);this.isListed.value=e.length>0})}#c(e){if(e.user===this.user)switch(e.kind){case"draft":this.#t.heard(this.chatOf(e.chat),e.text);break;case"preferences":this.preferences.value=e.preferences;break;case"encryption":location.reload();break;case"signedIn":{let{status:n,reason:r}=this.state.value;(n==="stopped"||r?.code==="token_expired"||this.session.isAccount||e.device!==this.session.device)&&location.reload();break}case"signedOut":this.isSigningOut.value||this.#f();break}}#u(){this.#t.forgetMarks(),de(()=>{this.unreadLine.value=0;for(let e of this.chats.value.values())e.startOver()}),D(c("chat-restored")),this.refresh()}#l(e){let n=this.state.value;this.state.value=e,this.keys.take(e,n)&&this.refresh(),e.reason?.code==="token_expired"&&this.tokens.forget(),e.status==="stopped"&&e.reason?.code==="database_failed"&&(this.hasNoStorage.value=!0),e.status!=="live"&&e.status!=="syncing"&&(this.#n=void 0,de(()=>this.chats.value.forEach(r=>r.lose()))),e.status==="syncing"&&n.status!=="syncing"&&this.refresh(),e.status==="live"&&n.status!=="live"&&(this.refresh().then(()=>this.watch()),n.status==="connecting"&&n.reason&&xe(c("chat-connected-again")))}refresh(){let e=this.#r;return e===void 0?(this.#r=this.#d().finally(()=>{this.#r=void 0}),this.#r):(this.#s??=e.then(()=>(this.#s=void 0,this.refresh())),this.#s)}async#d(){try{let e=await this.iris.conversations();de(()=>{for(let n of e){let r=this.chatAt(n);r.take(n),(r.newest.value?.upTo??-1)<n.seq&&this.#e.update(r)}this.isListed.value=!0})}catch(e){this.#h(e)}}chatWith(e){return this.chatOf(nn(e))}chatIn(e){return this.chatOf(ua(e))}chatAt(e){return"with"in e?this.chatWith(e.with):this.chatIn(e.group)}chatOf(e){let n=this.chats.value.get(e);if(n)return n;let r=e.slice(2),s=e.startsWith("u:")?new Yn(r,void 0):new Yn(void 0,r);return this.chats.value=new Map(this.chats.value).set(e,s),s}#m(e){return[...this.chats.value.values()].find(n=>n.conversation===e)}#g(e,n,r){let s=this.#m(e);s?.marks(n,r)&&this.remember(s)}remember(e){this.#t.marks(e)}async watch(){let e=this.list.value.flatMap(i=>i.user===void 0||i.blocked.value?[]:i.user),n=this.open.value?.user,r=[...new Set([...n===void 0?[]:[n],...e])].slice(0,Rv),s=r.join(" ");s===this.#n||this.state.value.status!=="live"||(this.#n=s,await this.iris.presence.watch(r).catch(()=>{this.#n=void 0}))}watchAnew(){this.#n=void 0,this.watch()}openChat(e){e!==this.open.value&&(de(()=>{this.panel.value="none",this.tool.value="none",this.unreadLine.value=e&&e.unread>0?e.read.value+1:0,e&&e.lastSeq.value===0&&(e.openedAt||=this.#p()+1),this.open.value?.timeline.close(),e?.timeline.open(this.iris,e.with,this.unreadLine.value),this.open.value=e}),e&&this.watch())}#p(){return Math.max(0,...[...this.chats.value.values()].map(({activeAt:e})=>e).filter(Number.isFinite))}async send(e,n){this.#t.clear(e);let r=e.takeReply();try{await this.iris.send({...e.target,text:n,...r&&{reply_to:r}}),this.toEnd(e),this.#t.draft(e,e.draft.value)}catch(s){let i=e.draft.value;this.setDraft(e,i===""?n:`${n}
${i}`),e.replyTo.value??=r,this.#h(s)}}toEnd(e){e===this.open.value&&(this.unreadLine.value=0),e.timeline.go({to:"end"})}async resend(e){await this.iris.resend(e).catch(n=>this.#h(n))}async discard(e){await this.iris.discard(e).catch(n=>this.#h(n))}readUpTo(e,n){e.readUpTo(n)&&(this.remember(e),e.unread===0&&Gn(this.user,e),e.conversation!==void 0&&this.iris.read(e.target,n).catch(()=>{}))}setDraft(e,n){this.#t.draft(e,n)}async prefer(e){this.preferences.value={...this.preferences.value,...e},await this.run(()=>this.profile.prefer(this.user,this.preferences.value))}async turnOnEncryption(){let e={...this.preferences.value,encrypts:!0};await this.run(()=>this.profile.chooseEncryption(this.user,e))&&(history.replaceState(null,""),location.reload())}async run(e,n=""){try{return await e(),n&&D(n),!0}catch(r){return this.#h(r),!1}}async signOut(e=!1){if(!e&&(this.unsent>0||this.keys.isLastDevice)){this.dialog.value="signOut";return}if(this.isSigningOut.value=!0,await this.keys.leave(),this.session.isAccount&&!await this.run(()=>F("sign-out",{user:this.user}))){this.isSigningOut.value=!1;return}this.#t.close(),await this.iris.close(0),await this.run(()=>this.profile.signOut(this.session))&&this.#f()}async startAgain(){await this.run(async()=>{this.session.isAccount||await this.profile.keep(this.session);let e=[...this.chats.value.values()].filter(({draft:n})=>n.value!=="");await Promise.all(e.map(({key:n,draft:r})=>this.profile.keepDraft(this.user,n,r.value)))}),location.reload()}get unsent(){return[...this.chats.value.values()].reduce((e,n)=>e+n.waiting.value.length,0)}#f(){this.#t.close(),Cs(),history.replaceState(null,""),location.reload()}closeTop(){pa(this,fa(this).slice(0,-1))}#h(e){e instanceof x&&(e.code==="closed"||this.state.value.status==="stopped")||(e instanceof x&&e.code==="database_failed"?this.hasNoStorage.value=!0:D(ae(e)))}};function Nv({encrypts:t},e){return t===!1?{encryption:!1}:e?.isFirstSignIn?{encryption:{recoveryKey:e.key}}:t?{encryption:{}}:{}}var $d=6e4,qd=w(0);function sr(){return qd.value,Date.now()}function Hd(){let t=()=>{qd.value+=1},e=()=>{t(),setTimeout(e,$d-Date.now()%$d)};e(),addEventListener("focus",t),document.addEventListener("visibilitychange",t)}var Xd="#code=";function zd({user:t,code:e}){return`${$t()}/${Xd}${encodeURIComponent(t)}:${e}`}function Ea(){return location.hash.startsWith(Xd)}function Gd(){if(Ea()){let[t,e]=(new URLSearchParams(location.hash.slice(1)).get("code")??"").split(":");history.replaceState(t&&e?{scanned:{user:t,code:e}}:null,"",location.pathname+location.search)}return history.state?.scanned}function xa(){history.replaceState(null,"")}async function Zs(t,{user:e,code:n}){let r=await t.session(e),i=r?.isAccount&&await Dv(r)?r.device:(await F("sign-in/code",{user:e,device:ct(),code:n})).device;return Me(e),t.signInToAccount(e,i)}async function Jd(t,{user:e,code:n}){try{return await Zs(t,{user:e,code:n})}catch(r){if(!Vd(r,["invalid_code"])||e===e.toLowerCase())throw r;return Zs(t,{user:e.toLowerCase(),code:n})}}async function Dv({user:t,device:e}){try{return(await F("token",{user:t,device:e})).device===e}catch(n){if(Vd(n,["no_session","device_revoked"]))return!1;throw n}}function Vd(t,e){return t instanceof W&&e.includes(t.code)}var Lv=[["Edg","Edge"],["Firefox","Firefox"],["FxiOS","Firefox"],["Chrome","Chrome"],["CriOS","Chrome"],["Safari","Safari"]],jv=[["iPhone","iPhone"],["iPad","iPad"],["Android","Android"],["CrOS","ChromeOS"],["Windows","Windows"],["Mac OS","Mac"],["Linux","Linux"]];async function Yd(t){let e=i=>i.find(([a=""])=>navigator.userAgent.includes(a))?.[1],[n,r]=[e(Lv)??c("device-browser"),e(jv)],s=(await t.devices.list()).find(({current:i})=>i);s&&!s.label&&await t.devices.rename(s.device,r===void 0?n:c("device-on",{browser:n,system:r}))}var Tt=w(new Map);function Aa({id:t,key:e}){return`${t} ${e}`}function sn(t){return Tt.value.get(Aa(t))?.done}function Qs(t){return["file_damaged","file_gone"].includes(Kt(t))}function on(t){Tt.value.get(Aa(t))?.controller.abort()}function Mt(t,e,n){let r=Aa(n),s=Tt.peek().get(r);if(s)return s.result;let i=new AbortController,a=u=>{Tt.value=new Map(Tt.peek()).set(r,{done:u,controller:i,result:l})},l=t.iris.files.download(e.with,{file:n},{signal:i.signal,onProgress:a}).catch(u=>{if(Kt(u)!=="cancelled")throw u}).finally(()=>{Tt.value=new Map([...Tt.peek()].filter(([u])=>u!==r))});return a(0),l}var Bv=[320,200,100];function Zd({type:t}){return/^image\/(jpeg|png|webp|gif|avif|heic|heif|bmp)$/.test(t)}function or(t){return new Promise(e=>{let n=new Image,r=URL.createObjectURL(t),s=()=>{URL.revokeObjectURL(r);let i=n.naturalWidth*n.naturalHeight;e(i>0&&i<=5e7?{width:n.naturalWidth,height:n.naturalHeight}:void 0)};n.onload=s,n.onerror=s,n.src=r})}function Qd(){let t=new OffscreenCanvas(16,16).getContext("2d");if(!t)return!1;let e=new ImageData(16,16);return e.data.set(e.data.map((n,r)=>r%4===3?255:r*37%256)),t.putImageData(e,0,0),t.getImageData(0,0,16,16).data.every((n,r)=>Math.abs(n-(e.data[r]??0))<=2)}async function ef(t){let e=await createImageBitmap(t);try{let n=await Uv(e),r=n?{thumbnail:n}:{};if(await Fv(t))return{blob:t,name:t.name,width:e.width,height:e.height,...r};let s=t.type==="image/png"||t.type==="image/webp",i=tf(e,4096),a=await nf(e,i,s?"image/png":"image/jpeg",.85),l=`${t.name.replace(/\.[^.]*$/,"")}.${s?"png":"jpg"}`;return{blob:a,name:l,...i,...r}}finally{e.close()}}async function Fv(t){return await t.slice(0,4).text()==="GIF8"}async function Uv(t){for(let e of Bv){let n=await nf(t,tf(t,e),"image/jpeg",.6);if(n.size<=16384)return n}}function tf({width:t,height:e},n){let r=Math.min(1,n/Math.max(t,e));return{width:Math.max(1,Math.round(t*r)),height:Math.max(1,Math.round(e*r))}}function nf(t,{width:e,height:n},r,s){let i=new OffscreenCanvas(e,n),a=i.getContext("2d");if(!a)throw new Error("the browser gives no canvas");return r==="image/jpeg"&&(a.fillStyle="white",a.fillRect(0,0,e,n)),a.imageSmoothingQuality="high",a.drawImage(t,0,0,e,n),i.convertToBlob({type:r,quality:s})}var no=100*2**20,eo=32,Ie=w(void 0),to=w([]);function rf(t){let e=n=>{let r=to.value,s=r.some(({id:i})=>i===n.id)?r.map(i=>i.id===n.id?n:i):[...r,n];to.value=s.filter(({state:i})=>i!=="done"&&i!=="cancelled")};t.iris.onNotice("transfer",e),t.iris.files.uploads().then(n=>n.forEach(e),()=>{})}async function It(t,e){let n=[];for(let s of e.slice(0,eo))n.push({file:s,isPicture:Zd(s)&&await or(s)!==void 0});let r=Ie.value?.chat===t?Ie.value.files:[];r.length+e.length>eo&&D(c("files-too-many",{count:eo})),n.length>0&&(Ie.value={chat:t,files:[...r,...n].slice(0,eo)})}function Ca(t){let e=Ie.value?.files.filter(n=>n!==t)??[];Ie.value=Ie.value&&e.length>0?{chat:Ie.value.chat,files:e}:void 0}async function sf(t,e,n,r,s){let{file:i,isPicture:a}=n,l=()=>{throw new W("file_undecodable",c("files-picture-undecodable",{name:i.name}))},u=a&&!r?await ef(i).catch(l):{blob:i};await t.iris.files.upload({...e.target,...u,...s}),Ca(n)}async function of(t,e,n,r){let{file:s,text:i}=e,a=s&&await Mt(t,n,s);if(!a)return;let{name:l,width:u=0,height:d=0,duration_ms:f=0}=s,p=t.iris.files.thumbnail(s);await t.iris.files.upload({...r.target,blob:a,name:l,text:i,width:u,height:d,duration_ms:f,...p&&{thumbnail:p}})}async function ro(t,e,{file:n}){let r=n&&await Mt(t,e,n).catch(i=>D(ae(i)));if(!r)return;let s=document.createElement("a");s.href=URL.createObjectURL(r),s.download=n.name,s.click(),setTimeout(()=>URL.revokeObjectURL(s.href),6e4)}function Re(t){let[e,n]=t>=1048576?["MiB",1048576]:t>=1024?["KiB",1024]:["B",1];return`${(t/n).toLocaleString(fe(),{maximumFractionDigits:t/n<10?1:0})} ${e}`}var Wv=5*6e4;function af(){let t=Date.now();ie(()=>{Math.abs(sr()-t)<Wv||!ot.value||(t=Date.now(),Hu())})}var cf="#sign-on&",lf="iris-reauthenticated";async function uf({issuer:t},e){location.assign((await F("provider/sign-in",{issuer:t,link:e})).url)}async function df(t,{issuer:e}){location.assign((await dt(t,"provider/connect",{issuer:e})).url)}async function ff(t){let e=window.open("","_blank","popup,width=520,height=720");if(!e)throw new W("no_window",c("provider-allow-window"));try{e.location.replace((await F("provider/reauthenticate",{user:t})).url)}catch(n){throw e.close(),n}}function pf(t,e){let n=new BroadcastChannel(lf);return n.onmessage=({data:r})=>{r===t&&e()},()=>n.close()}function mf(){if(!location.hash.startsWith(cf))return;let t=Object.fromEntries(new URLSearchParams(location.hash.slice(cf.length)));return history.replaceState(null,"",location.pathname+location.search),t}async function hf(t,e){let r=(await Promise.all((await t.users()).map(l=>t.session(l)))).filter(l=>l?.isAccount===!0),s=Object.fromEntries(r.map(({user:l,device:u})=>[l,u])),i=await F("provider/finish",{state:"",...e,device:ct(),devices:s});if(i.done==="reauthenticated")return new BroadcastChannel(lf).postMessage(i.user),{done:i.done};Me(i.user);let a=r.find(({user:l})=>l===i.user);if(i.done==="signed_in")return a&&a.device!==i.device&&await t.signOut(a),{done:i.done,session:await t.signInToAccount(i.user,i.device)};if(!a)throw new W("no_session",c("account-session-has-ended"));return{done:i.done,session:a}}var cn=w("unknown"),ir=w(void 0),Oa=Promise.resolve();function gf(){let t=new URLSearchParams(location.hash.slice(1)),[e,n]=[t.get("open"),t.get("as")];e===null||n===null||(history.replaceState(null,"",location.pathname+location.search),Me(n),ir.value=e)}function yf(t){ie(()=>{if(ir.value===void 0||!t.isListed.value)return;let n=[...t.chats.value.values()].find(({conversation:r})=>r===ir.value);n&&(ir.value=void 0,queueMicrotask(()=>t.openChat(n)))});let e=!1;t.state.subscribe(({status:n})=>{let r=n==="live"&&!e&&["unknown","noAnswer","on"].includes(cn.peek());e=n==="live",r&&(t.preferences.peek().notifications||t.preferences.peek().wasAsked)&&an(t)}),"serviceWorker"in navigator&&(td(t.iris),zn().catch(()=>{}),navigator.serviceWorker.addEventListener("message",({data:n,ports:r})=>{n.kind==="who"?r[0]?.postMessage(t.user):n.user===t.user?ir.value=n.conversation:Kv(n)}))}async function Ta(t,e){let n=e&&await Qu()==="granted";await t.prefer({notifications:n,wasAsked:!0}),await an(t)}async function vf(t,e){await t.prefer({hideNames:e==="nothing",hideText:e!=="text"}),await an(t)}function bf(t){cn.peek()==="on"&&an(t)}async function wf(t){await an(t);let{devices:e}=await F("notifications/test",{user:t.user});return e.some(({device:n,result:r})=>n===t.session.device&&r==="gone")&&await an(t),e}function an(t){let e=async()=>{let{notifications:n,hideNames:r=!1}=t.preferences.peek();return t.session.isAccount?!n||Ue()!=="granted"?F("notifications/unsubscribe",{user:t.user}).then(()=>"off"):(t.preferences.peek().language!==ye()&&await t.prefer({language:ye()}),await Bu(await zn(),t.user,r)?"on":"notOnServer"):"noAccount"};return Oa=Oa.then(async()=>{cn.value=await e().catch(n=>n instanceof W?"noAnswer":"notInBrowser")}),Oa}function Kv(t){history.replaceState(null,"",ju(t)),location.reload()}async function _f(t,e,n){let r,s=await Js(e,n,!0,async i=>{let a={};return r=await Vn(t,e,"password",i,a),a});return tr(r.user,s),r}async function Ma(t,e){let{handle:n,passkey:r,proof:s}=await rr(),i=await Bd(n,r).catch(l=>{if(e==="")throw l;return e}),a=await Vn(t,i,"passkey",{passkey:r},s);return tr(a.user,s),a}async function kf(t,e,n,r){let{signInSecret:s,wrappingKey:i}=await Gs(e,r),a=await Vn(t,e,"link",{link:n,sign_in_secret:s});return tr(a.user,{credential:"",wrappingKey:i,signInSecret:s}),a}async function Sf(t,e,n,r){let s=await Xs(e,n,{link:r}),i=await Vn(t,e,"link",{link:r,passkey:s.passkey}),a=await zs(s);return a&&tr(i.user,a),i}var Pf=new Intl.DateTimeFormat(fe(),{hour:"numeric",minute:"2-digit"}),Ef=new Intl.DateTimeFormat(fe(),{weekday:"long"}),$v=new Intl.DateTimeFormat(fe(),{day:"numeric",month:"short"}),xf=new Intl.DateTimeFormat(fe(),{day:"numeric",month:"short",year:"numeric"}),qv=new Intl.DateTimeFormat(fe(),{weekday:"long",day:"numeric",month:"long"}),Hv=new Intl.DateTimeFormat(fe(),{dateStyle:"full",timeStyle:"short"}),Xv=24*36e5;function Rt(t){return new Date(t).setHours(0,0,0,0)}function Ia(t){return Math.round((Rt(sr())-Rt(t))/Xv)}function ln(t){return Pf.format(t)}function ze(t){let e=Ia(t);return e<=0?Pf.format(t):e===1?c("format-yesterday"):e<7?Ef.format(t):e<300?$v.format(t):xf.format(t)}function Af(t){let e=Ia(t);return e<=0?c("format-today"):e===1?c("format-yesterday"):e<7?Ef.format(t):e<300?qv.format(t):xf.format(t)}function ke(t){return Hv.format(t)}function Cf(t){let e=Math.floor((sr()-t)/6e4);return e<1?c("format-last-seen-just-now"):e<60?c("format-last-seen-min-ago",{minutes:e}):c("format-last-seen",{when:Ia(t)===0?c("format-at",{time:ln(t)}):ze(t)})}function Of(t){let e=t.split(/[^\p{L}\p{N}]+/u).filter(s=>s!=="");return((e.length>1?[e[0],e.at(-1)]:e).map(s=>[...s??""][0]??"").join("")||[...t][0]||"?").toLocaleUpperCase()}function Nt(t){let e=2166136261;for(let n of t)e=Math.imul(e^(n.codePointAt(0)??0),16777619);return(e>>>0)%12}var zv=Symbol.for("pv"),Gv=0;function o(t,e,n,r,s,i){e||(e={});var a,l,u=e;if("ref"in u&&typeof t!="function")for(l in u={},e)l=="ref"?a=e[l]:u[l]=e[l];var d={type:t,props:u,key:n,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:zv,__v:--Gv,__i:-1,__u:0};return(s||i)&&(d.__source=s,d.__self=i),q.vnode&&q.vnode(d),d}var Jv={attach:o("path",{d:"m20 11.500-8 8a5 5 0 0 1-7-7l8.500-8.500a3.300 3.300 0 0 1 4.700 4.700L9.800 17a1.600 1.600 0 0 1-2.300-2.300L15 7.200"}),file:o("path",{d:"M14 3H7a1 1 0 0 0-1 1v16a1 1 0 0 0 1 1h11a1 1 0 0 0 1-1V8l-5-5Zm0 0v5h5"}),microphone:o("path",{d:"M12 15a3 3 0 0 0 3-3V6a3 3 0 0 0-6 0v6a3 3 0 0 0 3 3Zm-6.500-3.500a6.500 6.500 0 0 0 13 0M12 18v3"}),play:o("path",{d:"M8 5.500v13l11-6.500-11-6.500Z"}),pause:o("path",{d:"M9 6v12m6-12v12"}),search:o("path",{d:"M11 19a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm10 2-4.3-4.3"}),compose:o("path",{d:"M12 20h9M16.5 3.5a2.1 2.1 0 0 1 3 3L7 19l-4 1 1-4L16.5 3.5Z"}),send:o("path",{d:"M5 12h13M12 5l7 7-7 7"}),smile:o("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM8.5 14.5s1.2 2 3.5 2 3.5-2 3.5-2M9 9.5h.01M15 9.5h.01"}),back:o("path",{d:"M19 12H5m7-7-7 7 7 7"}),close:o("path",{d:"M18 6 6 18M6 6l12 12"}),down:o("path",{d:"m6 9 6 6 6-6"}),info:o("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-10v5m0-8h.01"}),settings:o("path",{d:"M4 7h9m4 0h3M4 17h3m4 0h9M15 9a2 2 0 1 0 0-4 2 2 0 0 0 0 4ZM9 19a2 2 0 1 0 0-4 2 2 0 0 0 0 4Z"}),devices:o("path",{d:"M4 5h13a1 1 0 0 1 1 1v3M2 17h11M5 14V6m13 14h-3a1 1 0 0 1-1-1v-6a1 1 0 0 1 1-1h5a1 1 0 0 1 1 1v6a1 1 0 0 1-1 1h-2Z"}),people:o("path",{d:"M9 11a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7Zm-6.5 9c0-3.3 2.9-5.5 6.5-5.5s6.5 2.2 6.5 5.5M16 4.3a3.5 3.5 0 0 1 0 6.4M18.5 15c1.9.8 3 2.6 3 5"}),pin:o("path",{d:"m14 4 6 6-3.5 1-3 3-.5 4.5L5.500 11l4.500-.5 3-3L14 4ZM9 15l-5 5"}),mute:o("path",{d:"M17.700 17.700H4.500S6.500 15.500 6.500 11c0-.8.1-1.500.3-2.100M9 6.300A5.500 5.500 0 0 1 17.500 11c0 1.200.1 2.200.4 3M10.300 20.500a2 2 0 0 0 3.400 0M3 3l18 18"}),archive:o("path",{d:"M4 8v11a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1V8M3 4h18v4H3V4Zm7 8h4"}),block:o("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM5.700 5.700l12.600 12.600"}),retry:o("path",{d:"M20 11A8 8 0 1 0 18 17m2-12v6h-6"}),trash:o("path",{d:"M4 7h16M9 7V4h6v3m3 0-1 13H7L6 7m4 4v5m4-5v5"}),plus:o("path",{d:"M12 5v14M5 12h14"}),check:o("path",{d:"m5 12.500 4.500 4.500L19 7.500"}),leave:o("path",{d:"M14 4h5a1 1 0 0 1 1 1v14a1 1 0 0 1-1 1h-5m-4-4-4-4 4-4m-4 4h10"}),sun:o("path",{d:"M12 16a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm0-13v1.500m0 15V21M4.900 4.900l1.100 1.100m12 12 1.100 1.100M3 12h1.500m15 0H21M4.900 19.100 6 18M18 6l1.100-1.100"}),moon:o("path",{d:"M20 14.500A8.500 8.500 0 0 1 9.500 4a8.500 8.500 0 1 0 10.500 10.500Z"}),alert:o("path",{d:"M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5.500m0 3.500h.01"}),shield:o("path",{d:"M12 3 4.500 6v5.500c0 4.500 3 8 7.500 9.500 4.500-1.500 7.500-5 7.500-9.500V6L12 3Z"}),bot:o("path",{d:"M6 8h12a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H6a2 2 0 0 1-2-2v-8a2 2 0 0 1 2-2Zm6 0V4M9 13v2m6-2v2"}),pulse:o("path",{d:"M3 12h4l2.500-7 5 14 2.500-7h4"}),person:o("path",{d:"M12 11a3.500 3.500 0 1 0 0-7 3.500 3.500 0 0 0 0 7Zm-7 9c0-3.300 3.100-5.500 7-5.500s7 2.200 7 5.500"}),list:o("path",{d:"M9 6h11M9 12h11M9 18h11M4.500 6h.01M4.500 12h.01M4.500 18h.01"}),copy:o("path",{d:"M10 9h9a1 1 0 0 1 1 1v9a1 1 0 0 1-1 1h-9a1 1 0 0 1-1-1v-9a1 1 0 0 1 1-1Zm-5 6a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h9a1 1 0 0 1 1 1"}),download:o("path",{d:"M12 4v11m-4.500-4.500L12 15l4.500-4.500M5 20h14"}),disk:o("path",{d:"M3 13 6 5h12l3 8v5a1 1 0 0 1-1 1H4a1 1 0 0 1-1-1v-5Zm0 0h18M7 16h.01"}),server:o("path",{d:"M4 4h16v6H4V4Zm0 10h16v6H4v-6Zm4-7h.01M8 17h.01"}),lock:o("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V8a4 4 0 0 1 8 0v3"}),unlocked:o("path",{d:"M6 11h12a1 1 0 0 1 1 1v7a1 1 0 0 1-1 1H6a1 1 0 0 1-1-1v-7a1 1 0 0 1 1-1Zm2 0V7a4 4 0 0 1 7.700-1.500"}),reply:o("path",{d:"M9 5 3 11l6 6M3 11h11a7 7 0 0 1 7 7v1"}),forward:o("path",{d:"m15 5 6 6-6 6m6-6H10a7 7 0 0 0-7 7v1"}),more:o("path",{d:"M5 13a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Zm7 0a1 1 0 1 0 0-2 1 1 0 0 0 0 2Z"}),timer:o("path",{d:"M12 21a8 8 0 1 0 0-16 8 8 0 0 0 0 16Zm0-12v4l2.500 2M9.500 2h5"}),key:o("path",{d:"M8 19a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm3-6.800L20 3m-3.500 3.500L19 9m-5-.5 1.500 1.500"})};function S({name:t,size:e=20}){return o("svg",{class:"icon",width:e,height:e,viewBox:"0 0 24 24","aria-hidden":"true",focusable:"false",children:Jv[t]})}function he({size:t=28}){return o("svg",{class:"logo",width:t,height:t,viewBox:"0 0 32 32","aria-hidden":"true",focusable:"false",children:[o("path",{class:"logo-back",d:"M16 3c4 3.500 5.500 7 5.500 10.500S19.500 19 16 19s-5.500-2-5.500-5.500S12 6.500 16 3Z"}),o("path",{class:"logo-left",d:"M4 12c5 0 8.500 1.500 10.300 4.300S15.500 22 13 24s-5.500 1-7.300-2S3.500 16.500 4 12Z"}),o("path",{class:"logo-right",d:"M28 12c-5 0-8.500 1.500-10.300 4.300S16.500 22 19 24s5.500 1 7.300-2 2.200-5.500 1.700-10Z"}),o("path",{class:"logo-heart",d:"M16 17.500c1.700 2.300 2.200 5.500 0 11.500-2.200-6-1.700-9.200 0-11.500Z"})]})}function ft({state:t}){return o("span",{class:`ticks ticks-${t}`,role:"img","aria-label":c(`ticks-${t}`),children:o("svg",{width:"17",height:"12",viewBox:"0 0 17 12","aria-hidden":"true",focusable:"false",children:[t==="waiting"&&o("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.500V6l1.700 1"}),t==="queued"&&o("path",{d:"M5.500 1.500h6L5.500 10.500h6Z"}),t==="sent"&&o("path",{d:"m3.500 6.500 3 3 6-7"}),t==="failed"&&o("path",{d:"M8.500 10.500a4.500 4.500 0 1 0 0-9 4.500 4.500 0 0 0 0 9ZM8.500 3.700v3M8.500 8.500v.01"}),(t==="delivered"||t==="read")&&o("path",{d:"m1 6.500 3 3 6-7M7.300 9.300l.2.2 6-7"})]})})}var Vv=5e3;function un(){let t=Rs.value;return C(()=>{if(!t)return;let e=setTimeout(()=>Rs.value=void 0,Vv);return()=>clearTimeout(e)},[t]),o(A,{children:[o("div",{class:"only-heard",role:"log","aria-live":"polite","aria-label":c("voice-news"),children:Ms.value.map(({number:e,text:n})=>o("p",{children:n},e))}),o("div",{role:"status",children:t&&o("div",{class:"toast",children:t.text},t.number)})]})}function ee(t){let{name:e,size:n="m",group:r=!1,online:s=!1}=t;return o("span",{class:`avatar avatar-${n} colour-${Nt(e)}${r?" avatar-group":""}`,"aria-hidden":"true",children:[Of(e),s&&o("span",{class:"avatar-online"})]})}function H({icon:t,label:e,onClick:n,class:r="",pressed:s,disabled:i=!1}){return o("button",{type:"button",class:`icon-button ${r}`,title:e,"aria-label":e,"aria-pressed":s,disabled:i,onClick:n,children:o(S,{name:t})})}function Ge(t){let e=$(null);return C(()=>e.current?.showModal(),[]),o("dialog",{ref:e,class:"dialog","aria-label":t.title,onClose:t.close,onClick:n=>n.target===e.current&&!t.isKept&&e.current?.close(),children:[o("div",{class:"dialog-body",children:[o("header",{class:"dialog-head",children:[o("h2",{children:t.title}),o(H,{icon:"close",label:c("parts-close"),onClick:()=>e.current?.close()})]}),t.children]}),o(un,{})]})}function Dt(t){let e=$(null);return C(()=>e.current?.focus(),[]),o("aside",{ref:e,class:"panel",tabIndex:-1,"aria-label":t.title,onKeyDown:n=>{n.key!=="Escape"||e.current?.querySelector("dialog[open]")||(n.stopPropagation(),t.close())},children:[o("header",{class:"bar",children:[o(H,{icon:"close",label:c("parts-close"),onClick:t.close}),o("h2",{children:t.title})]}),o("div",{class:"panel-body",children:t.children})]})}function te(t){return o("label",{class:"setting",children:[o("span",{class:"setting-text",children:[o("span",{children:t.label}),t.hint&&o("small",{children:t.hint})]}),o("input",{type:"checkbox",role:"switch",class:"switch",checked:t.on,disabled:t.disabled??!1,onChange:e=>t.set(e.currentTarget.checked)})]})}var Ra="";function le(t,e){let n=Object.entries(e).map(([s,i])=>[s,typeof i=="number"?i:Ra+s+Ra]);return c(t,Object.fromEntries(n)).split(Ra).map((s,i)=>i%2===0?s:e[s])}function K(){let[t,e]=y(!1),[n,r]=y("");return{isBusy:t,problem:n,attempt:i=>{t||(e(!0),r(""),i().catch(a=>r(nt(a))).finally(()=>e(!1)))}}}function G({attempts:t,submit:e,class:n="form",children:r}){return o("form",{class:n,"aria-busy":t.isBusy,onSubmit:s=>{s.preventDefault();let i=new FormData(s.currentTarget);t.attempt(()=>e(a=>String(i.get(a)??"")))},children:[r,o(Se,{text:t.problem})]})}function Se({text:t}){return o("p",{class:"hint is-wrong",role:"alert",children:t})}function J(t){let[e]=y(document.activeElement);return C(()=>()=>queueMicrotask(()=>document.activeElement===document.body&&Yv(e)),[]),o(Ge,{...t})}function Je({title:t,text:e,verb:n,isHarmless:r,word:s,work:i,close:a}){return o(J,{title:t,close:a,children:o(G,{attempts:K(),submit:()=>i().then(a),children:[o("p",{children:e}),s!==void 0&&o("label",{children:[o("span",{children:le("forms-type-to-confirm",{word:o("strong",{children:s})})}),o("input",{class:"field",name:"word",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",pattern:s.replace(/[.+]/g,"\\$&")})]}),o("div",{class:"dialog-buttons",children:[o("button",{type:"button",class:"button button-quiet",onClick:a,children:c("cancel")}),o("button",{type:"submit",class:r?"button":"button button-danger",children:n})]})]})})}function Yv(t){let e=t?.isConnected&&t!==document.body?t:document.querySelector("h1");e instanceof HTMLElement&&e.focus()}var Na;function Tf(){return Na??=F("organisation",{}).finally(()=>{Na=void 0}),Na}function dn(){let[t,e]=y({name:null});return C(()=>{Tf().then(e,()=>{})},[]),t}function Da({organisation:t,link:e}){let{attempt:n,problem:r,isBusy:s}=K();return t.providers?o("div",{class:"screen-form providers","aria-busy":s,children:[t.providers.map(i=>o("button",{type:"button",class:"button",onClick:()=>n(()=>uf(i,e)),children:c("provider-sign-in-with",{provider:i.name})},i.issuer)),o(Se,{text:r})]}):null}function Mf({user:t,account:e}){let{providers:n=[]}=dn(),{attempt:r,problem:s}=K();return e.provider?o("div",{class:"setting",children:[o("span",{class:"setting-text",children:[o("span",{children:e.provider.name}),o("small",{children:c("provider-you-sign-in-there")})]}),o(S,{name:"check"})]}):o(A,{children:[n.map(i=>o("button",{type:"button",class:"row-button",onClick:()=>r(()=>df(t,i)),children:[o(S,{name:"plus"})," ",c("provider-connect",{provider:i.name})]},i.issuer)),n.length>0&&o(Se,{text:s})]})}function If({answer:t,profile:e,signedIn:n}){let[r,s]=y();return C(()=>{(async()=>{let a=await hf(e,t);if(a.done==="reauthenticated"){s({title:c("provider-confirmed"),text:c("provider-close-window")}),window.close();return}await n(a.session),a.done==="connected"&&D(c("provider-is-connected"))})().catch(a=>s({title:c("provider-has-not-worked"),text:nt(a)}))},[t,e,n]),o("main",{class:"screen","aria-label":c("credentials-signing-in"),"aria-live":"assertive","aria-busy":!r,children:[o(he,{size:64}),r&&o(A,{children:[o("h1",{children:r.title}),o("p",{children:r.text}),o("a",{class:"button",href:"/",children:c("provider-back-to-iris")})]})]})}function La(t){let e=dn(),[n,r]=y(!1),s=e.only_provider===!0&&!n;return o(A,{children:[o(Da,{organisation:e}),s?o("button",{type:"button",class:"link other-way",onClick:()=>r(!0),children:c("provider-sign-in-as-owner")}):o(A,{children:[e.providers&&o("p",{class:"hint or",children:c("provider-or")}),o(Zv,{...t})]})]})}function Zv({profile:t,signedIn:e,user:n=""}){let r=K(),s=$(null),i=()=>Ma(t,s.current?.value.trim()??"").then(e);return o(G,{class:"screen-form",attempts:r,submit:a=>_f(t,a("user").trim(),a("password")).then(e),children:[We()&&o("button",{type:"button",class:"button",onClick:()=>r.attempt(i),children:c("account-sign-in-with-passkey")}),o("label",{children:[c("user-name"),o("input",{ref:s,class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),o("label",{children:[c("account-password"),o("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"current-password"})]}),o("button",{type:"submit",class:"button",children:c("account-sign-in-with-password")})]})}function Rf({link:t,profile:e,signedIn:n}){let[r,s]=y(),[i,a]=y(id),l=f=>{let p=f instanceof W?f:new W("database_failed",nt(f));p.code==="invalid_link"&&sa(),s(p)},u=()=>{ad(e,t).then(s,l)};C(u,[t]);let d=(...f)=>(sa(),n(...f));return o("main",{class:"screen","aria-label":c("account-welcome"),"aria-busy":!r,children:[o(he,{size:64}),r instanceof W?o(eb,{error:r,again:u}):r&&(i?o(Qv,{goOn:()=>a(!1)}):o(nb,{link:t,owner:r,profile:e,signedIn:d}))]})}function Qv({goOn:t}){return o(A,{children:[o("h1",{children:c("account-end-link-missing")}),o("p",{children:c("account-copy-whole-link-from")}),o("button",{type:"button",class:"button button-quiet",onClick:t,children:c("account-go-on-without-it")})]})}function eb({error:t,again:e}){let n=t.code==="invalid_link";return o(A,{children:[o("h1",{children:n?c("account-link-does-not-work"):c("account-link-cannot-be-checked")}),o("p",{children:n?c("account-link-works-once-not"):t.message}),o("button",{type:"button",class:"button",onClick:n?()=>location.reload():e,children:n?c("account-go-on"):c("try-again")})]})}function tb({owner:t,profile:e,signedIn:n}){let{attempt:r,problem:s}=K(),i=t.ways_back??[];return o(A,{children:[o("p",{children:le("account-if-still-device-on",{warning:o("strong",{children:c("account-link-does-not-bring")}),key:i.includes("written_key")&&c("account-recovery-key-brings-them")})}),i.includes("passkey")&&We()&&o(A,{children:[o("button",{type:"button",class:"button button-quiet",onClick:()=>r(()=>Ma(e,t.user).then(n)),children:c("account-i-still-my-passkey")}),o(Se,{text:s})]})]})}function nb({link:t,owner:e,profile:n,signedIn:r}){let{name:s,recovery:i}=e,a=dn();return o(A,{children:[o("h1",{children:i?c("account-welcome-back",{name:s}):c("account-welcome-name",{name:s})}),o("p",{children:i?c("account-choose-how-sign-in"):c("account-choose-how-sign-in-then",{where:a.name===null?"":c("account-to",{organisation:a.name})})}),i&&o(tb,{owner:e,profile:n,signedIn:r}),o(Da,{organisation:a,link:t}),!e.only_provider&&a.providers&&o("p",{class:"hint or",children:c("provider-or")}),!e.only_provider&&o(rb,{link:t,owner:e,profile:n,signedIn:r})]})}function rb({link:t,owner:{user:e,name:n},profile:r,signedIn:s}){let i=K();return o(G,{class:"screen-form",attempts:i,submit:a=>kf(r,e,t,a("password")).then(s),children:[We()&&o(A,{children:[o("button",{type:"button",class:"button",onClick:()=>i.attempt(()=>Sf(r,e,n,t).then(s)),children:c("account-use-passkey")}),o("p",{class:"hint",children:c("account-fingerprint-face-or-screen")})]}),o("label",{children:[c("account-your-user-name"),o("input",{class:"field",name:"user",readOnly:!0,autocomplete:"username",value:e})]}),o("label",{children:[c("new-password-at-least"),o("input",{class:"field",name:"password",type:"password",required:!0,autocomplete:"new-password"})]}),o("button",{type:"submit",class:"button",children:c("use-this-password")})]})}var Nf="/console.html",ja=w(!1);function so({app:t}){let e=["syncing","live"].includes(t.state.value.status);return C(()=>{!e||!t.session.isAccount||ut(t.user).then(({role:n})=>ja.value=n!=="standard",()=>{})},[e]),ja.value?o("a",{class:"archive-link",href:Nf,children:[o(S,{name:"shield",size:18})," ",c("console")]}):null}function Df(){return ja.value?o("a",{class:"button",href:`${Nf}#invite`,children:[o(S,{name:"people",size:18})," ",c("invite-people")]}):null}function Lf({app:t}){if(Ae.value===void 0)return null;let e=()=>{t.dialog.value="addDevice"};return o("section",{class:"banner offer","aria-label":c("moved-new-address"),children:[o("p",{children:c("moved-iris-moved-address-will",{address:Ae.value,advice:t.session.isAccount?c("moved-take-your-messages-along"):c("moved-open-new-sign-in")})}),t.session.isAccount&&o("button",{type:"button",class:"button",onClick:e,children:c("moved-move-to-new-address")})]})}function jf(){return Ae.value===void 0?o(oo,{children:c("moved-if-passkey-does-not")}):o("p",{class:"moved",children:le("moved-iris-has-moved-to",{address:o("a",{href:$t(),children:Ae.value})})})}function oo({children:t}){if(ri.value.length===0)return null;let e=ri.value.map((n,r)=>o(A,{children:[r>0&&c("or"),o("a",{href:`https://${n}`,target:"_blank",rel:"noreferrer",children:n})]},n));return o("p",{class:"moved",children:le("moved-iris-new-address-open",{condition:t,addresses:e})})}function Bf({app:t}){let{recovery:e}=t,n=e.account.value,[r,s]=y(),{problem:i,attempt:a}=K();C(()=>a(()=>e.refresh()),[]);let l=async()=>await e.prepareChange()&&t.keys.isOn&&e.wrapped.value.length>0,u=async()=>s({canReplaceKey:await l()&&n?.password===!0}),d=async p=>s({passkey:p,canReplaceKey:await l()}),f={app:t,canReplaceKey:r?.canReplaceKey??!1,close:()=>s(void 0)};return o("section",{"aria-label":c("credentials-signing-in"),children:[o("h3",{children:c("credentials-signing-in")}),n&&o(Mf,{user:t.user,account:n}),n?.passkeys.map((p,h)=>o("div",{class:"setting",children:[o("span",{class:"setting-text",children:[o("span",{children:c("credentials-passkey",{number:h+1})}),o("small",{children:p.slice(0,8)})]}),o(H,{icon:"trash",label:c("credentials-remove-passkey",{number:h+1}),onClick:()=>a(()=>d(p))})]},p)),n&&!n.only_provider&&We()&&o("button",{type:"button",class:"row-button",onClick:()=>a(()=>e.addPasskey().then(()=>D(c("credentials-passkey-is-added")))),children:[o(S,{name:"plus"})," ",c("credentials-add-passkey")]}),n&&!n.only_provider&&o("button",{type:"button",class:"row-button",onClick:()=>a(u),children:[o(S,{name:"key"})," ",n.password?c("credentials-change-password"):c("choose-password")]}),o(Se,{text:i}),r&&(r.passkey===void 0?o(Ba,{...f}):o(sb,{...f,id:r.passkey}))]})}function Ba({app:t,canReplaceKey:e,close:n}){let[r,s]=y(!1),i=async a=>{await t.recovery.setPassword(a),await Uf(t,r,c("credentials-password-is-set")),n()};return o(J,{title:c("credentials-new-password"),close:n,children:o(G,{attempts:K(),submit:a=>i(a("password")),children:[o("p",{class:"form-note",children:c("credentials-other-devices-signed-out")}),o("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t.user}),o("label",{children:[c("new-password-at-least"),o("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!0,autocomplete:"new-password"})]}),e&&o(Ff,{app:t,label:c("credentials-somebody-else-may-know"),on:r,set:s}),o("button",{type:"submit",class:"button",children:c("use-this-password")})]})})}function sb({app:t,canReplaceKey:e,id:n,close:r}){let[s,i]=y(!1),a=async()=>{await t.recovery.removePasskey(n),await Uf(t,s,c("credentials-passkey-is-removed")),r()};return o(J,{title:c("credentials-remove-this-passkey"),close:r,children:o(G,{attempts:K(),submit:a,children:[o("p",{children:c("credentials-cannot-sign-in-any")}),e&&o(Ff,{app:t,label:c("credentials-somebody-else-may-used"),on:s,set:i}),o("button",{type:"submit",class:"button button-danger",children:c("credentials-remove-passkey-text")})]})})}function Ff({app:t,...e}){let n=t.recovery.isWritten.value?c("credentials-recovery-key-written-down"):"";return o(te,{...e,hint:c("credentials-they-could-then-read",{written:n})})}async function Uf(t,e,n){if(!e)return D(n);await t.run(()=>t.recovery.replaceExposedKey())||(t.dialog.value="replaceRecoveryKey"),t.panel.value="devices",D(c("credentials-if-do-not-know",{done:n}))}var ob=c("reauthentication-somebody-else-may-be");function io(){return lt.value?o(ib,{...lt.value},lt.value.credentials?.join()):null}function ib({user:t,account:e,credentials:n,reason:r=ob,skip:s,answer:i}){let a=K(),l=E=>n?.includes(E)??!0,u=e.passkeys.filter(l),d=E=>F("reauthenticate",{user:t,...E}),f=async E=>i(await Js(t,E,!e.password_is_derived,d)),p=async()=>{let{passkey:E,proof:_}=await rr(u);i({..._,wrap:(await d({passkey:E})).wrap})},h=We()&&u.length>0,m=e.password&&l(""),v=n===void 0?e.provider:void 0;return C(()=>v&&pf(t,()=>i("confirmed_by_provider")),[v,t,i]),o(J,{title:c("reauthentication-confirm-that-it-is"),close:()=>i("closed"),children:o(G,{attempts:a,submit:E=>f(E("password")),children:[o("p",{class:"form-note",children:r}),v&&o("button",{type:"button",class:"button",autofocus:!h&&!m,onClick:()=>a.attempt(()=>ff(t)),children:c("provider-confirm-with",{provider:v.name})}),h&&o("button",{type:"button",class:"button",autofocus:!0,onClick:()=>a.attempt(p),children:[o(S,{name:"key",size:18})," ",c("reauthentication-confirm-with-passkey")]}),m&&o(A,{children:[o("input",{hidden:!0,readOnly:!0,autocomplete:"username",value:t}),o("label",{children:[c("reauthentication-password-of",{user:t}),o("input",{class:"field",name:"password",type:"password",required:!0,autofocus:!h,autocomplete:"current-password"})]}),o("button",{type:"submit",class:h?"button button-quiet":"button",children:c("reauthentication-confirm-with-password")})]}),!m&&!h&&!v&&o("p",{children:le("reauthentication-needs-passkey-does-not",{advice:s===void 0&&c("reauthentication-use-another-browser-or")})}),s!==void 0&&o("button",{type:"button",class:"link",onClick:()=>i("skipped"),children:s})]})})}function ao({recovery:t}){return t.isWritten.value?t.wrapped.value.length>0?c("recovery-key-show-recovery-key"):c("replace-recovery-key"):c("make-recovery-key")}function ar(t){let{app:e,close:n}=t,r=K(),[s,i]=y(),[{needsPresentKey:a,isReplacing:l,endsPassword:u,isKeyLost:d,isNew:f}]=y(()=>ab(t)),p=async h=>i(await e.recovery.showKey({typed:a?h:void 0,isReplacing:l,endsPassword:u}));return o(J,{title:c("recovery-key-recovery-key"),close:n,isKept:s!==void 0||r.isBusy,children:s===void 0?o(G,{attempts:r,submit:h=>p(h("current")),children:[o("p",{class:"form-note",children:c("recovery-key-recovery-key-long-code")}),u&&o("p",{children:c("recovery-key-takes-place-password-for")}),l&&e.recovery.isWritten.value&&o("p",{children:c("recovery-key-key-now-stops-working")}),d&&o("p",{children:c("recovery-key-messages-stay-contacts-see")}),a&&o(fn,{label:c("recovery-key-your-present-recovery-key"),name:"current",autofocus:!0}),o("div",{class:"dialog-buttons",children:[a&&o("button",{type:"button",class:"link",onClick:()=>e.dialog.value="resetIdentity",children:c("recovery-key-i-have-lost-it")}),o("button",{type:"submit",class:"button",children:f?c("recovery-key-show-new-key"):c("recovery-key-show-key")})]})]}):o(cb,{text:s,close:n})})}function ab({app:{keys:t,recovery:e},isReplacing:n=!1,endsPassword:r=!1}){let s=e.wrapped.value,i=e.isKeyLost.value,a=t.hasRecoveryKey.value&&s.length===0&&!i,l=r||s.includes("")&&e.state.value?.allows_password===!1,u=n||a||l;return{needsPresentKey:a,isReplacing:u,endsPassword:l,isKeyLost:i,isNew:u||!e.isWritten.value}}function cb({text:t,close:e}){let n=()=>navigator.clipboard.writeText(t).then(()=>D(c("copied")),()=>D(c("recovery-key-browser-refuses-copy-select")));return o("div",{class:"form",children:[o("p",{class:"form-note",role:"alert",children:c("recovery-key-write-down-keep-apart")}),o("p",{class:"digits recovery-key",tabIndex:-1,ref:r=>r?.focus(),children:t}),o("div",{class:"dialog-buttons",children:[o("button",{type:"button",class:"button button-quiet",onClick:()=>{n()},children:[o(S,{name:"copy",size:18})," ",c("recovery-key-copy")]}),o("button",{type:"button",class:"button",onClick:e,children:c("recovery-key-i-have-written-it")})]})]})}var lb=7*864e5;function fn({label:t,name:e,autofocus:n=!1}){return o("label",{children:[t,o("input",{class:"field",name:e,required:!0,autofocus:n,autocomplete:"off",autocapitalize:"characters",spellcheck:!1})]})}function co(t){return t.includes("")?t.length>1?c("recovery-your-password-or-passkey"):c("recovery-your-password"):c("recovery-your-passkey")}function Kf({app:t}){let{recovery:e}=t,[n,r]=y(!1),{attempt:s,problem:i}=K(),a=e.state.value;if(n)return o(Ba,{app:t,canReplaceKey:!1,close:()=>r(!1)});let l=Date.now()-(t.preferences.value.recoveryPostponedAt??0)<lb;if(!a||!t.keys.isReady.value||e.pending.value!=="none"||l)return null;let u={label:c("make-recovery-key"),run:()=>t.dialog.value="recoveryKey"},d=(m,{label:v,run:E})=>o(Wf,{app:t,text:m,children:[o("button",{type:"button",class:"button",onClick:()=>s(async()=>E()),children:v}),o(Se,{text:i})]});if(e.wrapped.value.includes("")&&!a.allows_password)return d(c("recovery-organisation-wants-recovery-key"),u);if(e.way.value!=="none")return null;let f=c("recovery-if-lose-devices-messages"),p=!t.keys.hasRecoveryKey.value||e.isKeyLost.value;if(p&&e.wrappable.value.length>0){let m=()=>e.setUp().then(()=>e.way.value==="sign_in"&&D(c("recovery-done-signing-in-now")));return d(c("recovery-give-once-signing-in",{danger:f,credential:co(e.wrappable.value)}),{label:c("recovery-protect-my-messages"),run:m})}let h=e.account.value;if(h?.provider&&(h.only_provider||h.passkeys.length===0))return o(Wf,{app:t,text:c("provider-does-not-bring-back",{danger:f,provider:h.provider.name}),children:[p&&!h.only_provider&&We()&&o("button",{type:"button",class:"button",onClick:()=>s(()=>e.addPasskey()),children:c("credentials-add-passkey")}),o("button",{type:"button",class:"button",onClick:u.run,children:u.label}),o(Se,{text:i})]});if(p&&!h?.password&&a.allows_password&&!a.refuses_password){let m=()=>e.prepareChange().then(()=>r(!0));return d(c("recovery-passkey-cannot-bring-them",{danger:f}),{label:c("choose-password"),run:m})}return d(c("recovery-recovery-key-brings-them",{danger:f}),u)}function Wf({app:t,text:e,children:n}){let r=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({recoveryPostponedAt:Date.now()})};return o("section",{class:"banner offer","aria-label":c("recovery-protection-of-your-messages"),children:[o("p",{children:e}),n,o("button",{type:"button",class:"link",onClick:r,children:c("not-now")})]})}function $f({app:t}){let{attempt:e,problem:n}=K(),r=t.recovery.state.value?.wrapped??[];return o(A,{children:[r.length>0&&o("button",{type:"button",class:"button",onClick:()=>e(()=>t.recovery.approve()),children:c("recovery-use",{credential:co(r)})}),o(Se,{text:n}),o(io,{})]})}function qf({app:t}){let{recovery:e}=t,[n,r]=y(),s=()=>r(void 0),i=e.wrapped.value,a=e.account.value,l=i.includes(""),u={sign_in:c("recovery-sign-in-on-new",{credential:co(i)}),written_key:c("recovery-recovery-key-brings-messages"),none:c("recovery-messages-would-be-lost")};return o("section",{"aria-label":c("recovery"),children:[o("h3",{children:c("recovery-if-lose-all-devices")}),o("p",{class:"hint",children:u[e.way.value]}),a?.password&&(a.recovery?.allows_password||l)&&o(te,{label:c("recovery-my-password-brings-my"),hint:c("recovery-whoever-learns-or-guesses"),on:l,set:d=>r(d?{protects:""}:"endsPassword")}),e.wrappable.value.filter(d=>d!==""&&!i.includes(d)).map(d=>o("button",{type:"button",class:"row-button",onClick:()=>r({protects:d}),children:[o(S,{name:"plus"})," ",c("recovery-let-passkey-bring-my",{number:(a?.passkeys.indexOf(d)??0)+1})]},d)),o("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[o(S,{name:"key"})," ",ao(t)]}),e.isWritten.value&&i.length>0&&o("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="replaceRecoveryKey",children:[o(S,{name:"retry"})," ",c("replace-recovery-key")]}),o("button",{type:"button",class:"row-button is-danger",onClick:()=>t.dialog.value="resetIdentity",children:[o(S,{name:"retry"})," ",c("start-over-with-new")]}),n==="endsPassword"?o(ar,{app:t,close:s,endsPassword:!0}):n&&o(ub,{app:t,close:s,credential:n.protects})]})}function ub({app:t,close:e,credential:n}){let[r]=y(t.recovery.way.value==="written_key"),s=co([n]),i=async a=>{await t.recovery.protect(n,r?a:void 0),D(c("recovery-done")),e()};return o(J,{title:c("recovery-let-bring-your-messages",{credential:s}),close:e,children:o(G,{attempts:K(),submit:a=>i(a("current")),children:[o("p",{class:"form-note",children:c("recovery-signing-in-with-then",{credential:s})}),r&&o(fn,{label:c("recovery-your-recovery-key"),name:"current",autofocus:!0}),o("button",{type:"submit",class:"button",children:c("recovery-turn-this-on")})]})})}function lo({app:t,close:e}){let n=K(),[r]=y(t.keys.isReady.value);return o(J,{title:c("recovery-start-over-with-new"),close:e,children:o(G,{attempts:n,submit:()=>t.recovery.startOver().finally(()=>{t.keys.readDevices()}).then(e),children:[r?o("p",{children:c("recovery-messages-stay-other-devices")}):o("p",{children:le("recovery-if-still-device-with",{warning:o("strong",{children:c("recovery-will-not-be-able")})})}),o("p",{class:"form-note",children:c("recovery-chats-groups-stay-contacts")}),o("div",{class:"dialog-buttons",children:[o("button",{type:"button",class:"button",autofocus:!0,onClick:e,children:c("cancel")}),o("button",{type:"submit",class:"button button-danger",children:c("recovery-start-over")})]})]})})}function uo({app:t,close:e}){let{unsent:n,keys:r}=t,s=t.recovery.way.value,i=r.isLastDevice&&s==="none";return o(Ge,{title:c("signout-sign-out"),close:e,children:[o("div",{class:"form",children:[r.isLastDevice&&o("p",{children:le("signout-only-device-messages-signing",{outlook:i?o("strong",{children:c("signout-without-recovery-key-will")}):c(s==="sign_in"?"signout-they-come-back-when":"signout-get-them-back-will")})}),n>0&&o("p",{children:c("signout-one-message-messages-not",{count:n,user:t.user})})]}),o("div",{class:"dialog-buttons",children:[i&&o("button",{type:"button",class:"button",onClick:()=>t.dialog.value="recoveryKey",children:c("make-recovery-key")}),o("button",{type:"button",class:"button",onClick:e,children:c("signout-stay-signed-in")}),o("button",{type:"button",class:"button button-danger",onClick:()=>{t.signOut(!0)},children:c("signout-delete-and-sign-out")})]})]})}var Fa=c("approval-new-device-can-read");function Hf({app:t,status:e}){let n=()=>t.dialog.value="none";return o("main",{class:"screen approval","aria-label":c("approval-approval-of-this-browser"),children:[o("span",{class:"screen-icon",children:o(S,{name:"lock",size:36})}),e.status==="removed"?o(pb,{app:t,isReset:e.identity_reset}):o(db,{app:t,status:e}),t.state.value.status==="connecting"&&o("p",{role:"status",children:c("approval-no-connection-server-trying")}),o($f,{app:t}),o(fb,{app:t,hasRecoveryKey:e.status==="removed"||e.has_recovery_key}),o("button",{type:"button",class:"link",onClick:()=>{t.signOut()},children:c("sign-out-of-this")}),o(so,{app:t}),t.dialog.value==="resetIdentity"?o(lo,{app:t,close:n}):t.dialog.value==="signOut"?o(uo,{app:t,close:n}):o(un,{})]})}function db({app:t,status:e}){let{approvers:n,code:r}=e,[s,i]=y([]);C(()=>{t.iris.devices.list().then(l=>i(l.filter(({online:u})=>u)),()=>{})},[n.join()]);let a=s.filter(({device:l})=>n.includes(l)).map(({device:l,label:u})=>u??l);return n.length===0?o(A,{children:[o("h1",{children:c("approval-your-messages-are-locked")}),o("p",{children:c("approval-only-own-devices-can")}),o(oo,{children:c("approval-to-get-your-messages")})]}):o(A,{children:[o("h1",{children:c("approval-approve-this-browser")}),o("p",{children:c("approval-only-devices-approved-can")}),o("p",{class:"digits approval-code",children:r}),o("p",{class:"hint",children:a.length>0?c("approval-iris-is-open-on",{devices:a.join(", ")}):c("approval-if-device-signed-out")}),o(oo,{children:c("approval-to-type-code")})]})}function fb({app:t,hasRecoveryKey:e}){let n=K();return o("section",{class:"other-ways","aria-label":c("approval-without-another-device"),children:[o("h2",{children:c("approval-lost-your-other-devices")}),e&&o(G,{class:"screen-form",attempts:n,submit:r=>t.recovery.useWrittenKey(r("key")),children:[o(fn,{label:c("approval-recovery-key-if-written"),name:"key"}),o("button",{type:"submit",class:"button button-quiet",children:c("approval-use-recovery-key")})]}),o("p",{class:"hint",children:c("approval-otherwise-can-go-on",{key:e?"yes":"no"})}),o("button",{type:"button",class:"link",onClick:()=>t.dialog.value="resetIdentity",children:c("start-over-with-new")})]})}function pb({app:t,isReset:e}){let{attempt:n,problem:r}=K();return o(A,{children:[o("h1",{children:c("approval-browser-not-approved-any")}),o("p",{children:e?c("approval-somebody-chosen-start-over"):c("approval-removed-from-devices-so")}),o("button",{type:"button",class:"button",onClick:()=>n(()=>t.iris.encryption.requestApproval()),children:e?c("approval-me-ask-for-approval"):c("approval-ask-for-approval")}),o(Se,{text:r})]})}function Xf({app:t}){let{asking:e,postponed:n}=t.keys,r=e.value.find(i=>!n.value.includes(i.device));if(!r||!t.keys.isReady.value||t.panel.value==="devices"||t.dialog.value==="addDevice")return null;let s=()=>t.run(()=>t.iris.encryption.refuse(r.device),c("approval-device-signed-out-if")).then(()=>t.keys.readDevices());return o("div",{class:"notice notice-approval",role:"alert",children:[o("div",{children:[o("strong",{children:c("approval-has-signed-in-as",{device:Qn(r)})}),o("p",{children:c("approval-if-type-code-shows")})]}),o("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:c("approval-type-its-code")}),o("button",{type:"button",class:"link",onClick:()=>{s()},children:c("approval-refuse")}),o("button",{type:"button",class:"link",onClick:()=>n.value=[...n.value,r.device],children:c("approval-later")})]})}function fo({app:t,close:e}){let n=K(),r=async s=>{await t.iris.encryption.approve(s),await t.keys.readDevices(),e(),D(Fa)};return o(J,{title:c("approval-approve-device"),close:e,children:o(G,{attempts:n,submit:s=>r(s("code")),children:[o("p",{class:"form-note",children:c("approval-new-device-shows-code")}),o(fn,{label:c("approval-code-on-new-device"),name:"code",autofocus:!0}),o("div",{class:"dialog-buttons",children:o("button",{type:"submit",class:"button",children:c("approve")})})]})})}function zf({scanned:t,profile:e,signedIn:n}){let r=K(),s=async()=>{let i=await Zs(e,t);xa(),await n(i)};return o("main",{class:"screen","aria-label":c("code-sign-in-with-code"),children:[o(he,{size:64}),o("h1",{children:c("code-sign-in-as",{user:t.user})}),o("p",{children:c("code-go-on-only-if",{user:t.user})}),o(G,{class:"screen-form",attempts:r,submit:s,children:o("button",{type:"submit",class:"button",children:c("code-sign-in-on-this")})}),o("a",{class:"link",href:"/",onClick:xa,children:c("cancel")})]})}function Ua({children:t,...e}){let[n,r]=y(!1);return o(A,{children:[n?o(mb,{...e}):t,o("button",{type:"button",class:"link other-way",onClick:()=>r(!n),children:n?c("code-use-passkey-or-password"):c("code-use-code-from-another")})]})}function mb({profile:t,signedIn:e,user:n=""}){let r=K();return o(G,{class:"screen-form",attempts:r,submit:i=>Jd(t,{user:i("user").trim(),code:i("code")}).then(e),children:[o("p",{children:c("code-on-device-on-which")}),o("label",{children:[c("user-name"),o("input",{class:"field",name:"user",required:!0,autocomplete:"username",autocapitalize:"off",spellcheck:!1,defaultValue:n})]}),o("label",{children:[c("code-code-from-other-device"),o("input",{class:"field",name:"code",required:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]}),o("button",{type:"submit",class:"button",children:c("code-sign-in-with-code-text")})]})}var hb=8,gb=1e3,yb=100,vb=4,bb=/(?<![\p{L}\p{N}._@+-])@([\p{L}\p{M}\p{N}._@+-]{0,64})$/u;function Gf(t,e){let n=t.slice(0,e),r=bb.exec(n),s=n.split("`").length%2===0;return r&&!s?{start:r.index,typed:r[1]??""}:void 0}function Jf(t,e){let n=pe(e),r=s=>[s,...O(s).split(/[\s-]+/)].some(i=>pe(i).startsWith(n));return t.filter(r).slice(0,hb)}function Vf(t){let e=pe(t).replace(/^@/,""),n=s=>` ${pe(s).replace(/[\s-]+/g," ")} `;return[...qe.peek()].filter(([s,i])=>n(i).includes(n(e))&&!pe(`@${s}`).includes(pe(t))).slice(0,vb).map(([s])=>s)}async function po(t,e){let n=[],r;do{let{items:s,next:i}=await t.groups.roster(e,yb,r);n.push(...s.filter(({role:a})=>a!=="invited").map(({user:a})=>a)),r=i??void 0}while(r!==void 0&&n.length<gb);return n}function mo({user:t}){return Ki(t)?o(A,{children:[" ",o("small",{class:"bot-mark",title:c("bot-mark-meaning"),children:c("bot-mark")})]}):null}function Yf({app:t,chat:e}){let n=wb(t,e),s=(e.user===void 0?n:[e.user]).map(i=>({user:i,name:O(i)})).filter(({user:i})=>i!==t.user&&Ki(i)).map(({name:i})=>i);return s.length===0?null:o("p",{class:"bot-note",role:"note",children:[o(S,{name:"bot",size:16})," ",c("bot-reads-this-chat",{names:new Intl.ListFormat(fe()).format(s),count:s.length})]})}function wb(t,e){let[n,r]=y(),s=t.state.value.status==="live",i=e.standing.value==="gone";return C(()=>{if(!s||i||e.group===void 0)return;let a=!0;return po(t.iris,e.group).then(l=>a&&r({chat:e,users:l}),()=>{}),()=>{a=!1}},[e,s,i,e.lastChange.value]),n?.chat===e&&!i?n.users:[]}function ho({app:t}){return t.isServerBusy.value?o("p",{class:"banner",role:"status",children:c("busy-server-busy-messages-will")}):null}var Zf=8;function Wa(t,e){return t.keys.isOn&&e.isWritable&&(e.isEncrypted||!e.encryption.value?.allows_plain)}function pt(t,e,n){let r=e.isEncrypted||n.encrypted===!0||n.sending!==void 0;return n.type==="message"&&r&&Wa(t,e)}function pn(t,e,n){return pt(t,e,n)&&n.from===t.user&&!e.isPlain(n)}function Qf(t,e,n){return pt(t,e,n)&&(n.from===t.user||e.isAdmin)}async function go(t,e,n,r){let s=Ka(n,t.user),i=s.includes(r)?s.filter(a=>a!==r):[...s,r];if(i.length>Zf)return D(c("reaction-too-many",{count:Zf}));await t.run(()=>t.iris.react(e.with,n,i))&&xe(i.includes(r)?c("reaction-added",{emoji:r}):c("reaction-removed",{emoji:r}))}function Ka({reactions:t},e){return t.filter(({users:n})=>n.includes(e)).map(({emoji:n})=>n)}async function ep(t,e){let n=e.edit.value;n&&(e.edit.value=void 0,n.text!==n.item.text&&(await t.run(()=>t.iris.edit(e.with,n.item,n.text))||(e.edit.value??=n)))}async function tp(t,e,n,r){for(let s of r)await(n.file?of(t,n,e,s):t.iris.send({...s.target,text:n.text}))}function mn(t){navigator.clipboard.writeText(t).then(()=>D(c("copied")),()=>D(c("message-not-copied")))}function hn(t){let e=Ft(()=>t&&URL.createObjectURL(t),[t]);return C(()=>e===void 0?void 0:()=>URL.revokeObjectURL(e),[e]),e}function np({chat:t}){let e=$(null),n=({currentTarget:r})=>{Zt()&&r.form?.querySelector("textarea")?.focus(),It(t,[...r.files??[]]),r.value=""};return o(A,{children:[o(H,{icon:"attach",label:c("files-attach"),onClick:()=>e.current?.click()}),o("input",{ref:e,type:"file",multiple:!0,hidden:!0,onChange:n})]})}function rp({app:t,chat:e}){let n=to.value.filter(r=>"to"in r?r.to===e.user:r.group===e.group);return o(A,{children:[n.length>0&&o("ul",{class:"uploads","aria-label":c("files-uploads"),children:n.map(r=>o(_b,{app:t,upload:r},r.id))}),Ie.value?.chat===e&&o(kb,{app:t,chat:e,files:Ie.value.files})]})}function _b({app:t,upload:e}){let{id:n,name:r,done:s,size:i,state:a,error:l}=e,u=a==="waiting"?c("files-upload-waits"):c("files-progress",{done:Re(s),size:Re(i)});return o("li",{class:"upload",children:[o("span",{class:"file-text",children:[o("strong",{dir:"auto",children:r}),a==="failed"?o("small",{role:"alert",class:"is-wrong",children:me(l?.code??"")}):o("small",{children:u}),a!=="failed"&&o("progress",{value:s,max:Math.max(i,1),"aria-label":r})]}),a==="failed"&&o(H,{icon:"retry",label:c("try-again"),onClick:()=>{t.run(()=>t.iris.files.resume(n))}}),o(H,{icon:"close",label:c("files-cancel-upload",{name:r}),onClick:()=>{t.run(()=>t.iris.files.cancel(n))}})]})}function kb({app:t,chat:e,files:n}){let[r]=y(Qd),[s,i]=y(!r),[a,l]=y(""),u=K(),d=n.some(({isPicture:h})=>h),f=()=>{Ie.value=void 0},p=async()=>{let h=e.replyTo.value,m={text:a.trim(),...h&&{reply_to:h}};for(let v of n.filter(({file:E})=>E.size<=no))await sf(t,e,v,s,m),m={text:""},l(""),e.takeReply(),t.toEnd(e)};return o(J,{title:c("files-send-to",{name:e.name.value}),close:f,isKept:!0,children:o(G,{attempts:u,submit:p,children:[o("ul",{class:`offered${n.length===1?" is-single":""}`,children:n.map(h=>o(Sb,{offered:h},h))}),o("input",{class:"field",dir:"auto",autofocus:!0,autocomplete:"off",maxLength:4e3,placeholder:c("files-caption"),"aria-label":c("files-caption"),value:a,onInput:h=>l(h.currentTarget.value),onPaste:h=>{It(e,[...h.clipboardData?.files??[]])}}),d&&o(te,{label:c("files-as-file"),hint:c(r?"files-as-file-hint":"files-no-canvas"),on:s,set:i,disabled:!r}),o("div",{class:"dialog-buttons",children:[o("button",{type:"button",class:"button button-quiet",onClick:f,children:c("cancel")}),o("button",{type:"submit",class:"button",disabled:n.every(({file:h})=>h.size>no),children:[u.isBusy&&o("span",{class:"spinner","aria-hidden":"true"})," ",c("files-send")]})]})]})})}function Sb({offered:t}){let{file:e,isPicture:n}=t,r=hn(n?e:void 0),s=V(e.name);return o("li",{children:[r===void 0?o("span",{class:"file-icon",children:o(S,{name:"file"})}):o("img",{src:r,alt:""}),o("span",{class:"file-text",children:[o("strong",{dir:"auto",children:s}),o("small",{children:Re(e.size)}),e.size>no&&o("small",{role:"alert",class:"is-wrong",children:me("file_too_large")})]}),o(H,{icon:"close",label:c("files-leave-out",{name:s}),onClick:()=>Ca(t)})]})}var yo="mention-list";function sp(t,e,n,r,s){let[i,a]=y(),[l,u]=y(),[d,f]=y(),p=Gf(n,r),h=p!==void 0;if(C(()=>{if(!h)return f(void 0);e.group!==void 0&&po(t.iris,e.group).then(a,()=>{})},[t,e,h]),!p||p.start===d)return{list:null,attributes:{},takeKey:()=>!1};let m=e.timeline.items.flatMap(({type:I,from:j})=>I==="message"?j:[]).reverse(),v=e.user===void 0?[...m.filter(I=>i?.includes(I)??!0),...i??[]]:[e.user],E=Jf([...new Set(v)].filter(I=>I!==t.user),p.typed),_=Math.max(0,E.indexOf(l??"")),T=E[_];if(T===void 0)return{list:null,attributes:{},takeKey:()=>!1};let M=I=>s(p.start,`@${I} `),L=({key:I,shiftKey:j})=>{if(I==="ArrowDown"||I==="ArrowUp")u(E.at((_+(I==="ArrowDown"?1:-1))%E.length));else if((I==="Enter"||I==="Tab")&&!j)M(T);else if(I==="Escape")f(p.start);else return!1;return!0};return{list:o("div",{class:"completions",id:yo,role:"listbox","aria-label":c("composer-mention"),children:E.map(I=>o("button",{type:"button",id:`${yo}-${I}`,role:"option",tabIndex:-1,"aria-selected":I===T,onMouseDown:j=>j.preventDefault(),onClick:()=>M(I),children:[o(ee,{name:O(I),size:"s"}),o("span",{children:O(I)}),o("small",{children:["@",I]})]},I))}),takeKey:L,attributes:{"aria-autocomplete":"list","aria-controls":yo,"aria-activedescendant":`${yo}-${T}`}}}var Pb=160,Eb=.1,op=["👍","❤️","😂","😮","😢","🙏"],vo;async function ip(){if(vo)return vo;let t=await fetch(new URL(`emoji-${ye()}.json`,import.meta.url)),{groups:e}=await t.json(),n=Ab(e.flatMap(({emoji:r})=>r));return vo=e.map(({name:r,emoji:s})=>({name:r,emoji:s.filter(i=>!n.has(i[3])).map(xb)})),vo}function ap(t,e){let n=pe(e).split(/\s+/),r=t.flatMap(({emoji:i})=>i).filter(({character:i,words:a})=>i===e||n.every(l=>a.includes(l))),s=({name:i,words:a})=>` ${pe(i)} `.includes(` ${n.join(" ")} `)?0:n.every(l=>` ${a}`.includes(` ${l}`))?1:2;return[0,1,2].flatMap(i=>r.filter(a=>s(a)===i)).slice(0,Pb)}function $a({character:t,tones:e},n){return e[n-1]??t}function xb([t,e,n,r,...s]){return{character:t,name:e,tones:s,words:pe(`${e} ${n}`)}}function Ab(t){let e=document.createElement("canvas").getContext("2d");if(!e)return new Set;e.font=`24px ${getComputedStyle(document.body).getPropertyValue("--font-emoji")}`;let n=e.measureText("😀").width,s=[...new Map(t.toReversed().map(([i,,,a])=>[a,i]))].filter(([,i])=>Math.abs(e.measureText(i).width-n)>n*Eb);return new Set(s.map(([i])=>i))}var cp=8,Cb={ArrowLeft:-1,ArrowRight:1,ArrowUp:-cp,ArrowDown:cp},Ob=["✋","✋🏻","✋🏼","✋🏽","✋🏾","✋🏿"];function bo({app:t,pick:e}){let[n,r]=y(),[s,i]=y(""),[a,l]=y(0),u=$(null),d=$(null),f=$(!1);C(()=>{ip().then(r,()=>r("failed"))},[]),ve(()=>{Zt()&&d.current?.focus()},[]);let p=Array.isArray(n)?n:[],h=s.trim(),m=h===""?p[a]?.emoji??[]:ap(p,h),v=t.preferences.value.skinTone??0,E=()=>[...u.current?.querySelectorAll(".emoji")??[]],_=I=>{I.key!=="Enter"&&I.key!=="ArrowDown"||(I.preventDefault(),f.current=n===void 0,E()[0]?.focus())};ve(()=>{n===void 0||!f.current||(f.current=!1,document.activeElement===d.current&&E()[0]?.focus())});let T=I=>{f.current=!1,i(I)},M=(I,j)=>{let P=Cb[I.key];P!==void 0&&(I.preventDefault(),(j+P<0?d.current:E()[Math.min(j+P,m.length-1)])?.focus())},L=I=>{i(""),l(I)},U=h===""?p[a]?.name:c("emoji-found",{count:m.length});return Array.isArray(n)||(U=n==="failed"?c("emoji-failed"):c("emoji-loading")),o("div",{class:"emoji-picker",children:[o("div",{class:"emoji-head",children:[o("input",{ref:d,type:"search",placeholder:c("emoji-search"),"aria-label":c("emoji-search"),value:s,onInput:I=>T(I.currentTarget.value),onKeyDown:_}),o("select",{"aria-label":c("emoji-tone"),title:c("emoji-tone"),value:v,onChange:I=>{t.prefer({skinTone:Number(I.currentTarget.value)})},children:Ob.map((I,j)=>o("option",{value:j,children:I},I))})]}),o("p",{class:"emoji-title",role:"status",children:U}),o("div",{class:"emoji-grid",ref:u,children:m.map((I,j)=>o("button",{type:"button",class:"emoji",tabIndex:j===0?0:-1,"aria-label":I.name,title:I.name,onClick:()=>e($a(I,v)),onKeyDown:P=>M(P,j),children:$a(I,v)},I.character))},`${a} ${h}`),o("div",{class:"emoji-groups",children:p.map(({name:I,emoji:j},P)=>o("button",{type:"button","aria-label":I,title:I,"aria-pressed":h===""&&P===a,onClick:()=>L(P),children:j[0]?.character},I))})]})}var Tb=30*6e4,Mb=["audio/mp4;codecs=mp4a.40.2","audio/webm;codecs=opus","audio/mp4","audio/ogg;codecs=opus"];function lp(){return typeof MediaRecorder<"u"&&navigator.mediaDevices!==void 0}var wo=class t{durationMs=w(0);isStopped=w(!1);#e;#t;static async start(){return new t(await navigator.mediaDevices.getUserMedia({audio:!0}))}constructor(e){let n=Mb.find(u=>MediaRecorder.isTypeSupported(u))??"",r=new MediaRecorder(e,{mimeType:n,audioBitsPerSecond:48e3}),s=[],i=performance.now(),a=()=>{this.durationMs.value=performance.now()-i,this.durationMs.value>=Tb&&r.state!=="inactive"&&r.stop()},l=setInterval(a,200);r.ondataavailable=({data:u})=>s.push(u),this.#e=r,this.#t=new Promise(u=>{r.onstop=()=>{clearInterval(l),a();for(let p of e.getTracks())p.stop();this.isStopped.value=!0;let[d=""]=(s[0]?.type||n).split(";"),f=`voice.${d==="audio/mp4"?"m4a":d.replace("audio/","")}`;u({blob:new Blob(s,{type:d}),name:f,duration_ms:Math.max(1,this.durationMs.value)})}}),r.start()}stop(){return this.#e.state!=="inactive"&&this.#e.stop(),this.#t}};function _o(t){let e=Math.round(t/1e3);return`${Math.floor(e/60)}:${String(e%60).padStart(2,"0")}`}var Ha=w(new Map);function up(t,e){let n=[...Ha.value].filter(([r])=>r!==t);Ha.value=new Map(e?[...n,[t,e]]:n)}function dp({app:t,chat:e}){let n=$(null),r=$(!1),s=Ha.value.get(e),i=async()=>{if(r.current)return;r.current=!0;let u=await wo.start().catch(()=>D(c("files-no-microphone")));r.current=!1,u&&(t.open.value!==e||!n.current)?await u.stop():u&&up(e,u)},a=()=>up(e,void 0),l=$(!1);return ve(()=>{l.current&&!s&&n.current?.form?.querySelector("textarea")?.focus(),l.current=s!==void 0},[s]),o(A,{children:[o("button",{ref:n,type:"button",class:"send","aria-label":c("files-record"),title:c("files-record"),disabled:!lp()||s!==void 0,onClick:()=>{i()},children:o(S,{name:"microphone"})}),s&&o(Ib,{app:t,chat:e,recording:s,end:a})]})}function Ib({app:t,chat:e,recording:n,end:r}){let s=$(null),[i,a]=y(!1);C(()=>(s.current?.focus(),()=>{n.stop()}),[n]);let l=async()=>{if(i)return;a(!0);let d=e.replyTo.value;try{await t.iris.files.upload({...e.target,...await n.stop(),...d&&{reply_to:d}}),e.takeReply(),t.toEnd(e),r()}catch(f){D(ae(f)),a(!1)}},u=d=>{d.key==="Escape"&&(d.stopPropagation(),r())};return o("div",{class:"recording",role:"toolbar","aria-label":c("files-kind-voice"),onKeyDown:u,children:[o(H,{icon:"trash",label:c("files-discard-recording"),onClick:r}),o("span",{class:`recording-light${n.isStopped.value?"":" is-on"}`}),o("span",{role:"timer",children:_o(n.durationMs.value)}),o("span",{class:"recording-state",children:c(n.isStopped.value?"files-recording-stopped":"files-recording")}),o("button",{ref:s,type:"button",class:"send","aria-label":c("files-send-recording"),title:c("files-send-recording"),onClick:()=>{l()},children:o(S,{name:"send"})})]})}var qa;function fp({app:t,chat:e,file:n,failed:r}){let s=$(null),[i,a]=y(void 0),[l,u]=y(!1),[d,f]=y(0),p=hn(i),h=sn(n)!==void 0,m=n.duration_ms??0,v=()=>{h?on(n):s.current?l?s.current.pause():s.current.play().catch(()=>{}):Mt(t,e,n).then(a,T=>(Qs(T)?r:D)(ae(T)))},E=({currentTarget:T})=>{qa!==T&&qa?.pause(),qa=T,u(!0)},_=({currentTarget:T})=>{s.current&&(s.current.currentTime=T.valueAsNumber)};return o("div",{class:"voice-note",children:[o("button",{type:"button",class:"file-icon","aria-label":c(h?"cancel":l?"files-pause":"files-play"),onClick:v,children:h?o("span",{class:"spinner","aria-hidden":"true"}):o(S,{name:l?"pause":"play"})}),o("input",{type:"range",step:m/2e4,max:m/1e3,value:d/1e3,disabled:p===void 0,"aria-label":c("files-position"),"aria-valuetext":_o(d),onInput:_}),o("small",{children:_o(d>0?d:m)}),p!==void 0&&o("audio",{ref:s,src:p,autoplay:!0,onPlay:E,onPause:()=>u(!1),onTimeUpdate:({currentTarget:T})=>f(T.ended?0:T.currentTime*1e3),onError:()=>r(c("files-cannot-play"))})]})}var Xa=32768,Rb=4e3,Nb=168,pp="composer-subject",Db=new TextEncoder;function za(){let t=document.querySelector(".composer textarea");return t?.focus(),t!==null}function mp({app:t,chat:e}){let n=$(null),r=$(void 0),[s,i]=y(0),a=t.tool.value==="emoji",l=g=>{g!==a&&(t.tool.value=g?"emoji":"none")},u=e.edit.value,d=u?.item??e.replyTo.value,f=u?.text??e.draft.value,p=f.length>Xa/4?Db.encode(f).length:0,h=p>Xa,m=!u&&Wa(t,e),v=f.trim()==="",E=!h&&(!v||u?.item.file!==void 0);ve(()=>{(d||Zt())&&n.current?.focus(),u&&n.current?.setSelectionRange(f.length,f.length)},[d?.key,u===void 0]),ve(()=>{let g=n.current;g&&(g.style.height="auto",g.style.height=`${Math.min(g.scrollHeight,Nb)}px`)},[f]),C(()=>{let g=({target:R})=>{R.closest(".composer")||l(!1)};return document.addEventListener("pointerdown",g),()=>document.removeEventListener("pointerdown",g)},[a]);let _=g=>{clearTimeout(r.current),g&&(r.current=setTimeout(()=>_(!1),Rb)),t.iris.typing(e.target,g).catch(()=>{})},T=g=>{i(g.selectionStart),u?e.edit.value={...u,text:g.value}:t.setDraft(e,g.value)},M=(g,R)=>{let z=n.current;z&&(z.setRangeText(g,R??z.selectionStart,z.selectionEnd,"end"),z.focus(),T(z))},L=sp(t,e,f,s,(g,R)=>M(R,g)),U=()=>{E&&(_(!1),l(!1),u?ep(t,e):t.send(e,f),n.current?.focus())},I=()=>{(u?e.edit:e.replyTo).value=void 0},j=()=>{let g=e.timeline.items.findLast(R=>pn(t,e,R));return g?.type!=="message"||e.timeline.state.value.has_newer?!1:(e.beginEdit(g),!0)},P=g=>{if(L.takeKey(g))return!0;let{key:R,shiftKey:z,ctrlKey:ne,metaKey:ge,altKey:th}=g;if(R==="ArrowUp"&&th)return Lb();if(R==="ArrowUp"&&f===""&&!d)return j();let dc=R==="Enter"&&(t.preferences.value.sendWithEnter?!z:ne||ge);return dc&&U(),dc},B=g=>{g.key!=="Escape"||!(a||d)||g.target.closest("dialog")||(g.stopPropagation(),a?l(!1):I(),n.current?.focus())},k=g=>{let R=[...g.clipboardData?.files??[]];R.length===0||!m||g.clipboardData?.types.includes("text/rtf")||(g.preventDefault(),It(e,R))};return o("div",{class:"composer",onKeyDown:B,children:[o(rp,{app:t,chat:e}),a&&o("div",{class:"composer-popup",role:"dialog","aria-label":c("composer-emoji"),children:o(bo,{app:t,pick:M})}),L.list,o("form",{class:"composer-box",onSubmit:g=>{g.preventDefault(),U()},children:[d&&o("div",{class:"composer-subject",children:[o("div",{id:pp,class:`quote ink-${u?0:Nt(d.from)}`,children:[o("span",{class:"quote-name",children:[o(S,{name:u?"compose":"reply",size:14})," ",u?c("composer-editing"):d.from===t.user?c("composer-replying-to-self"):c("composer-replying",{name:O(d.from)})]}),o("span",{class:"quote-text",dir:"auto",children:ce(d,t.user)})]}),o(H,{icon:"close",label:u?c("composer-cancel-edit"):c("composer-cancel-reply"),onClick:I})]}),m&&o(np,{app:t,chat:e}),o("button",{type:"button",class:"icon-button","aria-label":c("composer-emoji"),title:c("composer-emoji"),"aria-expanded":a,onClick:()=>l(!a),children:o(S,{name:"smile"})}),o("textarea",{ref:n,rows:1,dir:"auto",placeholder:c("composer-placeholder"),"aria-label":c("composer-label",{name:e.name.value}),"aria-describedby":d&&pp,...L.attributes,value:f,onKeyDown:g=>{P(g)&&(g.preventDefault(),g.stopPropagation())},onKeyUp:g=>i(g.currentTarget.selectionStart),onClick:g=>i(g.currentTarget.selectionStart),onPaste:k,onInput:({currentTarget:g})=>{T(g),u||_(g.value!=="")}}),p>0&&o("span",{class:`composer-count${h?" is-over":""}`,children:(Xa-p).toLocaleString(fe())}),v&&m?o(dp,{app:t,chat:e}):o("button",{type:"submit",class:"send","aria-label":u?c("save"):c("composer-send"),title:u?c("save"):c("composer-send"),disabled:!E,children:o(S,{name:u?"check":"send"})})]})]})}function Lb(){let t=[...document.querySelectorAll(".timeline article")].at(-1);return t?.focus(),t!==void 0}function hp({chat:t}){let[e,n]=y(0);return C(()=>{let r=i=>{i.dataTransfer?.types.includes("Files")&&(i.preventDefault(),i.type==="dragenter"&&n(a=>a+1),i.type==="dragleave"&&n(a=>Math.max(0,a-1)),i.type==="drop"&&(n(0),It(t,[...i.dataTransfer.files])))},s=new AbortController;for(let i of["dragenter","dragover","dragleave","drop"])addEventListener(i,r,{signal:s.signal});return()=>s.abort()},[t]),e===0?null:o("div",{class:"drop-zone",children:[o(S,{name:"download",size:36}),o("p",{children:c("chat-drop",{name:t.name.value})})]})}function gp(){return o("details",{class:"limits-of-encryption",children:[o("summary",{children:c("limits-what-encryption-does-not")}),o("section",{"aria-label":c("limits-what-server-still-sees"),children:[o("h3",{children:c("limits-what-server-still-sees")}),o("ul",{class:"facts",children:[o("li",{children:c("limits-who-talks-whom-when")}),o("li",{children:c("limits-roughly-how-long-each")}),o("li",{children:c("limits-names-descriptions-groups-their")}),o("li",{children:c("limits-name-names-devices")}),o("li",{children:c("limits-what-received-read")}),o("li",{children:c("limits-when-online-or-typing")}),o("li",{children:c("limits-your-network-addresses")})]}),o("p",{class:"hint",children:c("limits-does-not-see-what")})]}),o("section",{"aria-label":c("limits-your-devices-and-your"),children:[o("h3",{children:c("limits-your-devices-and-your")}),o("p",{class:"hint",children:c("limits-anybody-who-one-devices")})]}),o("section",{"aria-label":c("limits-dishonest-server"),children:[o("h3",{children:c("limits-dishonest-server")}),o("ul",{class:"facts",children:[o("li",{children:c("limits-could-pretend-be-somebody")}),o("li",{children:c("limits-could-hold-back-messages")}),o("li",{children:c("limits-could-hide-member-or")}),o("li",{children:c("limits-could-deliver-changed-version")})]})]}),o("section",{"aria-label":c("limits-also-good-to-know"),children:[o("h3",{children:c("limits-also-good-to-know")}),o("ul",{class:"facts",children:[o("li",{children:c("limits-reader-can-prove-others")}),o("li",{children:c("limits-protection-from-future-quantum")}),o("li",{children:c("limits-no-independent-experts-reviewed")})]})]})]})}var jb=150;function cr(t,e){let n=t.trim(),[r,s]=y();C(()=>{if(!it()||n==="")return;let h=!0,m=E=>h&&s({wanted:n,users:E}),v=setTimeout(()=>{Gu(n).then(m,()=>m(void 0))},jb);return()=>{h=!1,clearTimeout(v)}},[n]);let i=r?.wanted===n,a=i?r.users:void 0,l=h=>[h,O(h)].some(m=>At(m).includes(At(n))),u=[...new Set([...e.filter(l),...a??[]])],d=ia(t,[...new Set([...e,...u])]);if(!it()||d.is!=="unknown"&&d.is!=="invalid")return{typed:d,matches:u};if(!i)return{typed:{is:"searching"},matches:u};if(!a)return{typed:d,matches:u};let[f,p]=u;return f===void 0?{typed:{is:"nobody"},matches:u}:{typed:p===void 0?{is:"known",user:f}:{is:"ambiguous",users:u},matches:u}}function lr(t,e,n){let[r,s]=y(),i=dr(e);return C(()=>{r===void 0||r===t&&e.is==="searching"||(s(void 0),!(r!==t||i===void 0)&&[i,O(i)].some(a=>At(a)===At(t.trim()))&&n(i))}),()=>{e.is==="searching"?s(t):i!==void 0&&n(i)}}function Ee({user:t}){let e=O(t);return o("span",{children:[o("bdi",{children:e}),e!==t&&o("small",{class:"hint",children:[" ",t]}),o(mo,{user:t})]})}function ur({id:t,typed:e}){let n=e.is==="invalid"||e.is==="nobody"||e.is==="ambiguous"&&!it(),r=e.is==="known"?c("names-found",{name:O(e.user)}):c("names-type-first-letters-of");return o("p",{id:t,class:`hint${n?" is-wrong":""}`,role:"status",children:it()&&(e.is==="known"||e.is==="nothing")?r:As(e)})}function dr(t){return t.is==="known"||t.is==="unknown"?t.user:void 0}function ko({app:t}){return o("button",{type:"button",class:"button",onClick:()=>{t.dialog.value="turnOnEncryption"},children:c("turn-on-encryption")})}function yp({app:t}){if(t.keys.isOn||t.preferences.value.wasOfferedEncryption)return null;let e=()=>{document.querySelector(".chat-row")?.focus(),t.prefer({wasOfferedEncryption:!0})};return o("section",{class:"banner offer","aria-label":c("plain-offer-of-encryption"),children:[o("p",{children:c("plain-iris-can-now-encrypt")}),o(ko,{app:t}),o("button",{type:"button",class:"link",onClick:e,children:c("not-now")})]})}function vp({app:t,chat:e}){if(t.keys.isOn)return null;let n=e.newest.value?.item;return!e.waiting.value.some(({failed:s})=>s?.name==="encryption_required")&&n?.type!=="unreadable"?null:o("div",{class:"composer-note",role:"status",children:[o("p",{children:c("plain-chat-encrypted-read-write")}),o(ko,{app:t})]})}function bp({app:t,close:e}){return o(Ge,{title:c("plain-turn-on-encryption"),close:e,children:[o("div",{class:"form",children:[o("p",{children:c("plain-only-people-in-chat")}),o("p",{children:c("plain-colleagues-who-not-turned")}),o("p",{children:c("plain-then-do-same-on")})]}),o("div",{class:"dialog-buttons",children:[o("button",{type:"button",class:"button button-quiet",onClick:e,children:c("not-now")}),o("button",{type:"button",class:"button",onClick:()=>{t.turnOnEncryption()},children:c("plain-turn-on")})]})]})}var Bb=100;function wp(t,e){let n=e.encryption.value,r=i=>({icon:"unlocked",title:c("lock-not-encrypted"),text:i});if(!t.keys.isOn)return r(c("lock-encryption-off-in-browser"));if(!n)return{icon:"shield",title:c("encryption"),text:c("lock-iris-cannot-look-up")};if(e.isEncrypted)return{icon:"lock",title:c("lock-encrypted-end-to-end"),text:c("lock-messages-locked-on-sender")};if(n.allows_plain)return r(c("lock-chose-write-without-encryption"));let s=Fb(t,e);return e.timeline.items.some(i=>e.isPlain(i))?r(c("lock-whoever-runs-server-can",{next:s??c("lock-next-one-turns-encryption")})):s?{icon:"shield",title:c("lock-waiting-to-encrypt"),text:s}:{icon:"lock",title:c("lock-encrypted-from-first-message"),text:c("lock-what-write-locked-on")}}function Fb(t,e){return t.keys.isServerOld?c("lock-server-too-old-encrypt"):e.shutOut.length>0?c("lock-your-messages-wait-until",{reason:rn(e.shutOut)}):void 0}function _p({app:t,chat:e}){let n=e.encryption.value,r=n!==void 0&&n.encrypted_from!==null&&n.without_keys.length===0&&e.awaited.length===0,s=[e,t.keys.changed.value,t.state.value.status==="live",r?0:e.lastSeq.value];C(()=>{t.keys.readConversation(e)},s);let{icon:i,title:a}=wp(t,e),l=()=>t.panel.value=t.panel.value==="encryption"?"none":"encryption";return i!=="unlocked"||!t.keys.isOn?o(H,{icon:i,label:a,class:"lock",onClick:l}):o("button",{type:"button",class:"lock lock-open",onClick:l,children:[o(S,{name:i,size:16})," ",a]})}function kp({app:t,chat:e,close:n}){let{icon:r,title:s,text:i}=wp(t,e);return C(()=>{t.keys.readConversation(e)},[e,e.timeline.items,e.waiting.value]),o(Dt,{title:c("encryption"),close:n,children:[o("div",{class:"person-big",children:[o("span",{class:"screen-icon",children:o(S,{name:r,size:36})}),o("h3",{children:s}),o("p",{class:"hint",children:i}),!t.keys.isOn&&o(ko,{app:t})]}),t.keys.isOn&&o(Ub,{app:t,chat:e})]})}function Ub({app:t,chat:e}){let n=e.encryption.value;return o(A,{children:[n&&o(Wb,{app:t,chat:e,state:n}),n?.confirmed_by&&o("section",{"aria-label":c("members"),children:[o("h3",{children:c("lock-members-first-seen-from",{name:O(n.confirmed_by)})}),o("p",{class:"hint",children:c("lock-browser-learned-from-them")})]}),o("section",{"aria-label":c("lock-safety-numbers"),children:[o("h3",{children:c("lock-safety-numbers")}),o("p",{class:"hint",children:c("lock-do-not-do-be")}),e.user===void 0?o(Hb,{app:t,chat:e}):e.user!==t.user&&o(Ga,{app:t,user:e.user})]}),o("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[o(S,{name:"devices"})," ",c("lock-your-devices-and-recovery")]}),o(gp,{})]})}function Wb({app:t,chat:e,state:n}){let{undecrypted:r,without_keys:s,not_admitted:i,unconfirmed:a}=n,{encryption:l}=t.iris,u=s.filter(d=>!e.awaited.includes(d));return o(A,{children:[t.keys.offersPlainText(e)&&o(te,{label:c("lock-write-without-encryption"),hint:c("lock-whoever-runs-server-can-read"),on:n.allows_plain,set:d=>{t.keys.change(()=>l.allowPlain(e.with,d))}}),o($b,{app:t,chat:e,users:a}),e.isGroup&&Kb(t,e).map(d=>o("section",{"aria-label":c("lock-is-this-still",{name:O(d)}),children:[o("h3",{children:c("lock-is-this-still",{name:O(d)})}),o(Ga,{app:t,user:d})]},d)),r>0&&o("p",{class:"hint",children:c("lock-one-message-messages-not",{count:r})}),e.awaited.length>0&&o("section",{"aria-label":c("invited-not-here-yet"),children:[o("h3",{children:c("invited-not-here-yet")}),o("p",{class:"hint",children:Ls(e.awaited)})]}),u.length>0&&o("section",{"aria-label":c("cannot-read-yet"),children:[o("h3",{children:c("cannot-read-yet")}),o("p",{class:"hint",children:js(u)})]}),o(qb,{app:t,chat:e,users:i})]})}function Kb(t,e){let n=e.waiting.value.map(({number:r})=>t.keys.waits.value.get(r));return[...new Set(n.flatMap(r=>r?.name==="identity_changed"&&r.user?[r.user]:[]))]}function $b({app:t,chat:e,users:n}){let[r]=n;return r===void 0?null:o("section",{"aria-label":c("lock-who-will-read-your"),children:[o("h3",{children:c("lock-who-will-read-your")}),o("p",{class:"hint",children:c("lock-messages-here-wait-until")}),o("ul",{children:n.map(s=>o("li",{class:"member",children:o("span",{class:"member-name",children:o(Ee,{user:s})})},s))}),o("button",{type:"button",class:"button",onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),c("lock-admitted"))},children:n.length===1?c("lock-admit",{name:O(r)}):c("lock-admit-all",{count:n.length})})]})}function qb({app:t,chat:e,users:n}){return n.length===0?null:o("section",{"aria-label":c("lock-not-admitted"),children:[o("h3",{children:c("lock-not-admitted")}),o("p",{class:"hint",children:c("lock-server-lists-these-people")}),o("ul",{children:n.map(r=>o("li",{class:"member",children:[o("span",{class:"member-name",children:o(Ee,{user:r})}),o("button",{type:"button",class:"button button-quiet","aria-label":c("lock-admit",{name:O(r)}),onClick:()=>{t.keys.change(()=>t.iris.encryption.admit(e.group??"",r),c("lock-admitted"))},children:c("lock-admit-text")})]},r))})]})}function Hb({app:t,chat:e}){let[n,r]=y([]),[s,i]=y(null),[a,l]=y(),u=d=>t.run(async()=>{let f=await t.iris.groups.roster(e.group??"",Bb,d),p=f.items.map(({user:h})=>h).filter(h=>h!==t.user);r(d===void 0?p:[...n,...p]),i(f.next)});return C(()=>{e.standing.value==="member"&&u()},[e]),o(A,{children:[o("ul",{children:n.map(d=>o("li",{children:[o("button",{type:"button",class:"row-button disclosure","aria-expanded":a===d,onClick:()=>l(a===d?void 0:d),children:[o("span",{class:"member-name",children:o(Ee,{user:d})}),o(S,{name:"down",size:18})]}),a===d&&o(Ga,{app:t,user:d})]},d))}),s!==null&&o("button",{type:"button",class:"link",onClick:()=>{u(s)},children:c("show-more")})]})}function Ga({app:t,user:e}){let[n,r]=y(),{encryption:s}=t.iris;return C(()=>{s.contact(e).catch(ae).then(r)},[e,t.keys.changed.value]),n===void 0?o("span",{class:"skeleton skeleton-block",role:"status","aria-label":c("lock-loading-safety-number")}):typeof n=="string"?o("p",{class:"hint safety-missing",children:n}):o("div",{children:[o("p",{class:"digits safety-number",children:n.safety_number}),n.trust==="changed"&&o("p",{class:"hint",children:le("lock-number-new-because-keys",{name:O(e),advice:n.blocks_sending&&c("lock-ask-them-in-person")})}),n.blocks_sending&&o("button",{type:"button",class:"button",onClick:()=>{t.keys.accept(e)},children:c("lock-accept")}),o(te,{label:c("lock-mark-as-compared"),hint:c("lock-if-number-ever-changes"),on:n.trust==="compared",set:i=>{t.keys.change(()=>s.setCompared(n,i))}}),o("p",{class:"hint devices-of",children:c("lock-devices-of",{name:O(e),devices:n.devices.join(", ")||c("lock-no-devices")})})]})}var Sp=24,Pp=120;function Ja(t,e){let n=t.map(pe),r=pe(e.replace(/\s+/g," ")),s=n.join("").indexOf(r);if(s<0)return;let i=n.flatMap((u,d)=>Array.from({length:u.length},()=>d)),a=i[s]??0,l=Math.max((i[s+r.length-1]??0)+1,i[s+r.length]??t.length);return[a,l]}function Ep(t,e){let n=[...t.replace(/\s+/g," ")],r=Ja(n,e);if(!r)return{before:"",match:"",after:n.slice(0,Pp).join("")};let[s,i]=r,a=n.slice(Math.max(0,s-Sp),s).join("");return{before:s>Sp?`…${a.replace(/^\S* /,"")}`:a,match:n.slice(s,i).join(""),after:n.slice(i,i+Pp).join("")}}var gn=200,Xb=150,zb=3e3,So=class{results=w({hits:[],isRunning:!0,since:null});#e;#t;#n;#r;#s=!1;#o=!1;constructor(e,n,r,s){this.#e=()=>Gb(e,n,r),this.#t=s,this.#n=[e.onNotice("fetching",()=>this.results.value.hits.length<gn&&this.#a()),e.onNotice("timeline_changed",({conversation:i,keys:a,gone:l})=>{let u=new Set([...a,...l]),d=this.results.value.hits.filter(({item:f})=>f.conversation===i&&u.has(f.key));for(let f of d)this.#i(e,f).catch(s)})],this.#r=setTimeout(()=>{this.#c()},Xb)}close(){this.#o=!0,clearTimeout(this.#r);for(let e of this.#n)e()}async#i(e,n){let{key:r}=n.item,{items:s}=await e.items("with"in n?{with:n.with}:{group:n.group},{around:r,limit:1}),i=s.find(l=>l.key===r&&l.type==="message"),a=this.results.value.hits.flatMap(l=>xp(l,n)?i?{...l,item:i}:[]:l);this.results.value={...this.results.value,hits:a},this.#r!==void 0&&(this.#s=!0)}#a(){this.#s=!0,this.#r??=setTimeout(()=>{this.#c()},zb)}async#c(){let{isRunning:e}=this.results.value,n={hits:[],isRunning:e,since:null};this.#s=!1;try{for await(let{hits:r,since:s}of this.#e()){if(this.#o)return;n={hits:Jb(n.hits,r),isRunning:e,since:s},e&&(this.results.value=n)}}catch(r){this.#t(r)}this.results.value={...n,isRunning:!1},this.#r=void 0,this.#s&&!this.#o&&this.#a()}};async function*Gb(t,e,n){let r={limit:gn,...n&&{place:n}};yield*t.search(e,r);for(let s of Vf(e))for await(let{hits:i,since:a}of t.search(`@${s}`,r))yield{hits:i.filter(({item:l})=>l.type==="message"&&l.mentions.includes(s)),since:a}}function Jb(t,e){let n=e.filter(r=>!t.some(s=>xp(s,r)));return[...t,...n].sort((r,s)=>s.item.sent_at-r.item.sent_at).slice(0,gn)}function xp({item:t},{item:e}){return t.conversation===e.conversation&&t.key===e.key}var Ap="match";function Cp(t){C(()=>{let e=document.querySelector(".is-found .bubble-text"),n=e&&t!==""&&"highlights"in CSS?Vb(e,t):void 0;if(n)return CSS.highlights.set(Ap,new Highlight(n)),()=>{CSS.highlights.delete(Ap)}})}function Vb(t,e){let n=[],r=document.createTreeWalker(t,NodeFilter.SHOW_TEXT);for(let d=r.nextNode();d;d=r.nextNode()){let f=0;for(let p of d.textContent??"")n.push({character:p,node:d,offset:f}),f+=p.length}let[s,i]=Ja(n.map(({character:d})=>d),e)??[0,0],a=n[s],l=n[i-1];if(!a||!l)return;let u=new Range;return u.setStart(a.node,a.offset),u.setEnd(l.node,l.offset+l.character.length),u}function Va(t,e,n){let[r,s]=y();if(C(()=>{if(e==="")return s(void 0);let i=n?.with,a=new So(t.iris,e,i,l=>D(ae(l)));return s({text:e,search:a}),()=>a.close()},[t,n,e]),e!=="")return r?.text===e?r.search.results.value:{hits:[],isRunning:!0,since:null}}function Op({hits:t,isRunning:e,since:n}){return t.length>=gn?c("search-newest-only",{count:gn}):e||n===null?"":c("search-since",{time:ke(n)})}function Tp({app:t,chat:e,close:n}){let r=$(null),[s,i]=y(""),[a,l]=y(),u=Va(t,s.trim(),e),d=u?.hits??[],f=Math.max(0,d.findIndex(({item:_})=>_.key===a)),p=d[f]?.item.key;ve(()=>r.current?.focus(),[]),C(()=>{p!==void 0&&e.timeline.go({to:"item",item:p,takesFocus:!1})},[e,p]),Cp(e.timeline.move.value?"":s.trim());let h=_=>l(d.at((f+_)%d.length)?.item.key),m=_=>{_.key==="Enter"&&h(_.shiftKey?-1:1),_.key==="Escape"&&(_.stopPropagation(),n(),p!==void 0&&e.timeline.go({to:"item",item:p,takesFocus:!0}))},v=_=>{i(_),l(void 0)},E=u?Op(u):"";return o("search",{class:"find",children:[o(S,{name:"search",size:17}),o("input",{ref:r,type:"search",placeholder:c("search-in-chat"),"aria-label":c("search-text"),value:s,onInput:_=>v(_.currentTarget.value),onKeyDown:m}),u?.isRunning&&o("span",{class:"spinner","aria-hidden":"true"}),o("span",{class:"find-count",role:"status",children:d.length>0?c("search-position",{at:f+1,count:d.length}):u&&!u.isRunning&&c("search-none")}),o(H,{icon:"down",label:c("search-older"),class:"turned",disabled:d.length===0,onClick:()=>h(1)}),o(H,{icon:"down",label:c("search-newer"),disabled:d.length===0,onClick:()=>h(-1)}),o(H,{icon:"close",label:c("search-end"),onClick:n}),E&&o("p",{class:"find-reach",children:E})]})}function Mp({app:t,text:e,results:n,hasChats:r}){let{hits:s,isRunning:i}=n,a=!i&&s.length===0&&!r;return o(A,{children:[s.length>0&&o("section",{class:"hits","aria-label":c("search-messages"),children:[o("h3",{children:c("search-messages")}),o("ul",{children:s.map(l=>o(Yb,{app:t,hit:l,text:e},`${l.item.conversation} ${l.item.key}`))})]}),o("div",{class:"hits-note",role:"status",children:[i&&o("p",{children:c("search-running")}),a&&o("p",{children:c("search-nothing",{text:e})}),!i&&s.length>0&&o("p",{class:"only-heard",children:c("search-count",{count:s.length})}),o("p",{children:Op(n)})]})]})}function Yb({app:t,hit:e,text:n}){let{item:r}=e,s=t.chatAt(e),{before:i,match:a,after:l}=Ep(ce(r,t.user),n);return o("li",{children:o("button",{type:"button",class:"hit",onClick:({detail:d})=>{t.openChat(s),s.timeline.go({to:"item",item:r.key,takesFocus:d===0})},children:[o(ee,{name:s.name.value,size:"s",group:s.isGroup}),o("span",{class:"chat-row-text",children:[o("span",{class:"chat-row-line",children:[o("span",{class:"chat-row-name",children:s.name.value}),o("time",{class:"chat-row-time",children:ze(r.sent_at)})]}),o("span",{class:"hit-text",children:[(s.isGroup||r.from===t.user)&&`${r.from===t.user?c("message-you"):O(r.from)}: `,o("bdi",{children:[i,a&&o("mark",{children:a}),l]})]})]})]})})}function Rp(t,e,n){let r=new Map;for(let{at:s,...i}of[...Zb(t),...ew(t,n),...Qb(t,n),...tw(t,e,n),...nw(t)])r.set(s,[...r.get(s)??[],i]);return r}function Zb(t){if(!t.isEncrypted)return[];let{items:e}=t.timeline,n=[],r=e.findLastIndex(s=>t.isPlain(s));return r>=0&&n.push({at:r+1,text:c("chat-plain-text-ends"),isAlarm:!1}),t.shutOut.length>0&&n.push({at:e.length,text:rn(t.shutOut),isAlarm:!1}),n}function Qb(t,e){let{items:n,has_older:r}=t.timeline.state.value;return t.keyChanges.value.flatMap(({user:s,at:i,after:a})=>{let l=n.findIndex(({seq:u,sent_at:d})=>u===void 0||u>a&&d>i);return l===0&&r?[]:[{at:l<0?n.length:l,text:Ct({name:"identity_changed",user:s},e),isAlarm:!1}]})}function ew(t,e){let{awaited:n,isEncrypted:r,shutOut:s}=t,a=(r?t.encryption.value?.without_keys??[]:[]).filter(l=>!n.includes(l)&&!s.includes(l));return[...Ip(t,e,n,Ls),...Ip(t,e,a,js)]}function Ip(t,e,n,r){if(n.length===0)return[];let{items:s}=t.timeline,i=s.findLastIndex(l=>l.type==="change"&&n.includes(l.user)),a=s.findIndex((l,u)=>u>i&&l.type==="message"&&l.from===e);return a<0&&t.isGroup?[]:[{at:a<0?s.length:a,text:r(n),isAlarm:!1}]}function tw(t,e,n){let{items:r,has_older:s}=t.timeline.state.value;return e.filter(i=>rw(i,t)).flatMap(i=>{let a=r.findIndex(({seq:d,sent_at:f})=>d===void 0||(i.seq===void 0?f>i.at:d>i.seq));if(a===0&&s)return[];let l={at:a<0?r.length:a,text:Ct(i,n),isAlarm:Zn(i)};return[i.name==="not_admitted"&&t.encryption.value?.not_admitted.includes(i.user)?{...l,button:c("chat-review")}:l]})}function nw(t){return t.broughtBack.value.map(({user:e,encrypted:n})=>{let r=O(e),s=n?c("chat-brought-back-encrypted",{name:r}):c("chat-brought-back",{name:r});return{at:t.timeline.items.length,text:s,isAlarm:!1}})}function rw({name:t,conversation:e,user:n},r){return t==="identity_changed"&&r.keyChanges.value.some(s=>s.user===n)?!1:e!==void 0?e===r.conversation:r.isGroup?r.members.value?.some(s=>s.user===n)||r.timeline.items.some(({from:s})=>s===n):r.user===n}async function Np(t,e){let n=e.timeline.items.findLast(({type:r,from:s,sending:i})=>r==="message"&&s===t.user&&!i)?.seq;if(!(n===void 0||n<=e.readByOthers.value||e.standing.value!=="member"))try{let{by:r,delivered:s,read:i,members:a}=await t.iris.receipts(e.target,n),[l]=r;(e.isGroup?e.marks(s>=a?n:0,i>=a?n:0):l!==void 0&&e.marks(l.delivered,l.read))&&t.remember(e)}catch{}}var sw=50;function Dp({app:t,from:e,item:n,close:r}){let[s,i]=y(""),[a,l]=y([]),u=K(),d=Fs(t.chats.value.values(),{filter:s,archived:!1}).filter(h=>h.isWritable),f=[...new Set([...d.slice(0,sw),...a])],p=async()=>{await tp(t,e,n,a),r(),D(c("forward-done",{names:a.map(({name:h})=>h.value).join(", ")}))};return o(J,{title:c("forward-title"),close:r,children:[o("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),o("input",{class:"field",type:"search",autofocus:!0,placeholder:c("forward-search"),"aria-label":c("forward-search"),value:s,onInput:h=>i(h.currentTarget.value)}),o(G,{attempts:u,submit:p,class:"forward",children:[o("div",{class:"pick-list",children:[f.map(h=>o("label",{class:"pick",children:[o(ee,{name:h.name.value,size:"s",group:h.isGroup}),o("span",{children:h.name.value}),o("input",{type:"checkbox",checked:a.includes(h),onChange:m=>l(m.currentTarget.checked?[...a,h]:a.filter(v=>v!==h))})]},h.key)),f.length===0&&o("p",{class:"hint",children:c("forward-no-chat")})]}),o("div",{class:"dialog-buttons",children:o("button",{type:"submit",class:"button",disabled:a.length===0,children:c("menu-forward")})})]})]})}var ow=200;function Lp({app:t,chat:e,item:n,close:r}){let s=[...new Set(n.reactions.flatMap(({users:a})=>a))],i=a=>n.reactions.flatMap(({emoji:l,users:u})=>u.includes(a)?l:[]).join(" ");return o(J,{title:c("info-title"),close:r,children:[o("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),o(Ya,{title:c("menu-reactions"),users:s,note:i}),e.isGroup&&n.from===t.user&&n.seq!==void 0&&o(iw,{app:t,chat:e,seq:n.seq})]})}function iw({app:t,chat:e,seq:n}){let[r,s]=y(),i=t.state.value.status==="connecting";if(C(()=>{i||t.iris.receipts(e.target,n).then(s,u=>s(ae(u)))},[t,e,n,i]),typeof r!="object")return o("p",{class:"hint",role:"status",children:r??(i?c("info-offline"):c("info-loading"))});let a=r.by.filter(u=>u.read>=n).map(({user:u})=>u),l=r.by.filter(u=>u.read<n&&u.delivered>=n).map(({user:u})=>u);return o(A,{children:[o(Ya,{title:c("info-read-by"),users:a}),o(Ya,{title:c("info-delivered-to"),users:l}),o("p",{class:"hint",role:"status",children:c("info-counts",{read:r.read,members:r.members})})]})}function Ya({title:t,users:e,note:n}){return e.length===0?null:o("section",{class:"people","aria-label":t,children:[o("h3",{children:t}),o("ul",{children:e.slice(0,ow).map(r=>o("li",{class:"member",children:[o(ee,{name:O(r),size:"s"}),o("span",{class:"member-name",children:O(r)}),n&&o("bdi",{class:"people-note",children:n(r)})]},r))})]})}var fr=8,aw={ArrowDown:1,ArrowRight:1,ArrowUp:-1,ArrowLeft:-1};function jp({app:t,chat:e,item:n,request:r,close:s}){let[i,a]=y(r.view),l=$(null),u=p=>{if(p!=="emoji"&&l.current?.close(),typeof p=="string"){a(p);return}s(),p()},d=p=>u(()=>{go(t,e,n,p)});if(i==="forward")return o(Dp,{app:t,from:e,item:n,close:s});if(i==="info")return o(Lp,{app:t,chat:e,item:n,close:s});if(i==="delete"){let p=n.from===t.user?c("delete-own"):c("delete-as-admin",{name:O(n.from)}),h=()=>t.iris.delete(e.with,n).then(()=>xe(c("message-deleted-by-you")));return o(Je,{title:c("delete-title"),text:p,verb:c("menu-delete"),work:h,close:s})}let f=Ka(n,t.user);return o(uw,{dialog:l,at:r,view:i,close:s,children:[o("p",{class:"dialog-subject",dir:"auto",children:ce(n,t.user)}),i==="emoji"?o(bo,{app:t,pick:d}):o("div",{role:"menu","aria-label":c("menu-open"),onKeyDown:lw,children:[pt(t,e,n)&&o("div",{class:"menu-quick",children:[op.map(p=>o("button",{type:"button",role:"menuitemcheckbox","aria-checked":f.includes(p),onClick:()=>d(p),children:p},p)),o("button",{type:"button",role:"menuitem","aria-label":c("menu-all-emoji"),title:c("menu-all-emoji"),onClick:()=>u("emoji"),children:o(S,{name:"plus"})})]}),i==="menu"&&cw(t,e,n).map(({icon:p,label:h,leadsTo:m})=>o("button",{type:"button",role:"menuitem",class:`menu-entry${m==="delete"?" is-danger":""}`,onClick:()=>u(m),children:[o(S,{name:p,size:18})," ",h]},p))]})]})}function cw(t,e,n){let r=e.isGroup&&n.from===t.user&&n.seq!==void 0;return[pt(t,e,n)&&{icon:"reply",label:c("menu-reply"),leadsTo:()=>e.beginReply(n)},pn(t,e,n)&&{icon:"compose",label:c("menu-edit"),leadsTo:()=>e.beginEdit(n)},n.text!==""&&{icon:"copy",label:c("menu-copy"),leadsTo:()=>mn(n.text)},n.file!==void 0&&{icon:"download",label:c("menu-save"),leadsTo:()=>{ro(t,e,n)}},{icon:"forward",label:c("menu-forward"),leadsTo:"forward"},(r||n.reactions.length>0)&&{icon:"info",label:r?c("menu-readers"):c("menu-reactions"),leadsTo:"info"},Qf(t,e,n)&&{icon:"trash",label:c("menu-delete"),leadsTo:"delete"}].filter(i=>i!==!1)}function lw(t){let e=[...t.currentTarget.querySelectorAll("button")],n=aw[t.key],r={Home:0,End:-1}[t.key],s=n===void 0?r:(e.indexOf(t.target)+n)%e.length;s!==void 0&&(t.preventDefault(),e.at(s)?.focus())}function uw({dialog:t,at:e,view:n,close:r,children:s}){ve(()=>{let a=t.current;if(!a)return;a.open||a.showModal(),a.querySelector(".menu-entry")?.focus();let l=e.y+a.offsetHeight+fr>innerHeight?e.y-a.offsetHeight:e.y;a.style.setProperty("--left",`${Math.max(fr,Math.min(e.x,innerWidth-a.offsetWidth-fr))}px`),a.style.setProperty("--top",`${Math.max(fr,Math.min(l,innerHeight-a.offsetHeight-fr))}px`)},[t,e,n]);let i=a=>{a.preventDefault(),t.current?.close(),r()};return o("dialog",{ref:t,class:"menu","aria-label":c("menu-open"),onCancel:i,onKeyDown:a=>a.key==="Escape"&&a.stopPropagation(),onClick:a=>a.target===t.current&&i(a),onContextMenu:a=>a.preventDefault(),children:o("div",{class:"menu-body",children:s})})}var dw=8*2**20,fw=340,pw=120;function Bp({app:t,chat:e,file:n,save:r,failed:s}){let i=$(null),[a,l]=y(void 0),[u,d]=y(void 0),[f,p]=y(!1),h=hn(u??a),m=sn(n),v=async T=>{let M=await Mt(t,e,n).catch(L=>{Qs(L)?s(ae(L)):T&&D(ae(L))});M&&(M.type.startsWith("image/")&&await or(M)?d(M):s(c("files-cannot-show")))};C(()=>{let T=t.iris.files.thumbnail(n);if(T&&or(T).then(L=>L&&l(T)),n.size>dw||!i.current)return;let M=new IntersectionObserver(L=>{L.some(({isIntersecting:U})=>U)&&(M.disconnect(),v(!1))});return M.observe(i.current),()=>M.disconnect()},[]);let E=()=>{u?p(!0):m===void 0?v(!0):on(n)},_=u?"files-open-picture":m===void 0?"files-load-picture":"files-cancel-download";return o(A,{children:[o("button",{ref:i,type:"button",class:`picture${u?"":" is-preview"}`,style:mw(n),"aria-label":c(_,{name:n.name}),onClick:E,children:[h!==void 0&&o("img",{src:h,alt:"",draggable:!1}),!u&&o("span",{class:"picture-state",children:[m===void 0?o(S,{name:"download",size:16}):o("span",{class:"spinner","aria-hidden":"true"}),m?c("files-progress",{done:Re(m),size:Re(n.size)}):Re(n.size)]})]}),f&&o(J,{title:n.name,close:()=>p(!1),children:[o("img",{class:"picture-large",src:h,alt:c("files-kind-picture")}),o("div",{class:"dialog-buttons",children:o("button",{type:"button",class:"button button-quiet",onClick:r,children:[o(S,{name:"download"})," ",c("save")]})})]})]})}function mw({width:t=1,height:e=1}){let n=Math.min(1,fw/Math.max(t,e)),[r,s]=[t,e].map(i=>Math.max(pw,Math.round(i*n)));return{width:`${r}px`,aspectRatio:`${r} / ${s}`}}function Fp({app:t,chat:e,item:n}){let[r,s]=y(""),{file:i}=n;if(!i)return null;let a=()=>{ro(t,e,n)},l=r===""?Gi(i):"file";return l==="picture"?o(Bp,{app:t,chat:e,file:i,save:a,failed:s},i.id):l==="voice"?o(fp,{app:t,chat:e,file:i,failed:s},i.id):o(hw,{file:i,problem:r,save:a})}function hw({file:t,problem:e,save:n}){let r=sn(t),s=Re(t.size),i=r!==void 0;return o("div",{class:"file-card",children:[o("button",{type:"button",class:"file-icon","aria-label":c(i?"files-cancel-download":"files-save",{name:t.name}),onClick:i?()=>on(t):n,children:o(S,{name:i?"close":"download"})}),o("span",{class:"file-text",children:[o("strong",{dir:"auto",children:t.name}),o("small",{children:i?c("files-progress",{done:Re(r),size:s}):s}),i&&o("progress",{value:r,max:Math.max(t.size,1),"aria-label":t.name}),e!==""&&o("small",{children:e})]})]})}var gw=450,yw=10,Up=56,vw=72;function Wp({press:t,swipe:e}){let n=$(void 0),r=$(void 0),s=$(!1);C(()=>()=>clearTimeout(r.current),[]);let i=a=>{clearTimeout(r.current),n.current=void 0,a.style.removeProperty("--swipe")};return{onPointerDown:({pointerType:a,target:l,currentTarget:u,clientX:d,clientY:f})=>{a==="mouse"||l.closest("dialog, input")||(i(u),s.current=!1,n.current={x:d,y:f,isSwipe:!1},r.current=setTimeout(()=>{i(u),s.current=!0,t(d,f)},gw))},onPointerMove:({currentTarget:a,clientX:l,clientY:u})=>{let d=n.current;if(!d)return;let f=l-d.x,p=u-d.y;!d.isSwipe&&Math.hypot(f,p)<yw||(clearTimeout(r.current),d.isSwipe||=e!==void 0&&f>Math.abs(p),d.isSwipe?a.style.setProperty("--swipe",String(Math.max(0,Math.min(f,vw))/Up)):i(a))},onPointerUp:({currentTarget:a,clientX:l})=>{let u=n.current;i(a),u?.isSwipe&&l-u.x>=Up&&e?.()},onPointerCancel:({currentTarget:a})=>i(a),onTouchMove:a=>n.current?.isSwipe&&a.cancelable&&a.preventDefault(),onTouchEnd:a=>s.current&&a.cancelable&&a.preventDefault()}}var bw=/https?:\/\/[^\s<>"\p{Cc}\u200B\u200E\u200F\u202A-\u202E\u2066-\u2069]+/giu,ww=/[.,:;!?'’”»…*。，、：；！？」』】]$/u,_w={")":"(","]":"[","}":"{","）":"（"};function $p(t){let e=[],n=0;for(let{0:r,index:s}of t.matchAll(bw)){let i=kw(r);Sw(i)&&(s>n&&e.push({text:t.slice(n,s),isLink:!1}),e.push({text:i,isLink:!0}),n=s+i.length)}return n<t.length&&e.push({text:t.slice(n),isLink:!1}),e}function kw(t){let e=new Map(Object.entries(_w).map(([r,s])=>[r,Kp(t,r)-Kp(t,s)])),n=t.length;for(;n>0;n-=1){let r=t.charAt(n-1),s=e.get(r)??0;if(s>0)e.set(r,s-1);else if(!ww.test(r))break}return t.slice(0,n)}function Kp(t,e){return t.split(e).length-1}function Sw(t){try{return new URL(t).hostname!==""}catch{return!1}}var Pw=400,Ew=200,xw=new RegExp("^(?:\\p{Extended_Pictographic}(?:\\p{Emoji_Modifier}|\\uFE0F|\\u200D\\p{Extended_Pictographic})*){1,3}$","u");function qp({item:t,me:e,tabIndex:n}){let{text:r,pieces:s}=t;if(xw.test(r.trim())&&!t.reply_to&&!t.file)return o("span",{class:"bubble-emoji",children:r.trim()});if(s.length>Pw)return o(yn,{text:r});let i=a=>a.block?o(Tw,{code:a.text,tabIndex:n}):Ow(a,e);return o("div",{class:"bubble-text",dir:"auto",children:Cw(s.map(Aw)).map(a=>a[0]?.quote?o("blockquote",{children:a.map(i)}):a.map(i))})}function yn({text:t}){return o("div",{class:"bubble-text",dir:"auto",children:Hp(t)})}function Aw(t,e,n){let r=n[e-1];return(r?.block||r?.quote&&!t.quote)&&!t.block?{...t,text:t.text.replace(/^\r?\n/,"")}:t}function Cw(t){let e=[];for(let n of t){let r=e.at(-1);r&&r[0]?.quote===n.quote?r.push(n):e.push([n])}return e}function Ow({text:t,bold:e,italic:n,strike:r,code:s,mention:i},a){let l=s?o("code",{children:t}):Hp(t);return i!==void 0&&(l=o("bdi",{class:`mention${i===a?" is-me":""}`,title:`@${i}`,children:["@",O(i)]})),r&&(l=o("s",{children:l})),n&&(l=o("em",{children:l})),e?o("strong",{children:l}):l}function Hp(t){return $p(t).map((e,n)=>e.isLink&&n<Ew?o("a",{href:e.text,target:"_blank",rel:"noopener noreferrer",children:e.text}):e.text)}function Tw({code:t,tabIndex:e}){return o("div",{class:"code-block",children:[o("pre",{dir:"ltr",children:t}),o("button",{type:"button","aria-label":c("message-copy-code"),title:c("message-copy-code"),tabIndex:e,onClick:()=>mn(t),children:o(S,{name:"copy",size:16})})]})}var Xp=12,Za=10;function zp({app:t,chat:e,item:n,opens:r,closes:s,isFound:i,hasMenu:a,isTabStop:l,openMenu:u}){let[d,f]=y(!1),p=n.from===t.user,h=p?c("message-you"):O(n.from),m=l?0:-1,v=pt(t,e,n)?()=>e.beginReply(n):void 0,E=(j,P)=>u({key:n.key,x:j,y:P,view:"menu"}),_=(j,P="menu")=>{let{left:B,bottom:k}=j.getBoundingClientRect();u({key:n.key,x:B,y:k,view:P})},T=Wp({press:E,swipe:v}),M=j=>{let{key:P,target:B,currentTarget:k,ctrlKey:g,metaKey:R,altKey:z,shiftKey:ne}=j;if(B!==k||g||R||z)return;let ge=k.querySelector(".bubble")??k;if(P==="Enter"||P==="ContextMenu"||P==="F10"&&ne)_(ge);else if(P==="r"&&v)v();else if(P==="+"&&v)_(ge,"emoji");else if(P==="e"&&pn(t,e,n))e.beginEdit(n);else return;j.preventDefault()},L=j=>{let P=getSelection();P?.isCollapsed===!1&&P.containsNode(j.currentTarget,!0)||j.target.closest("a, dialog")||(j.preventDefault(),E(j.clientX,j.clientY))},U={"is-own":p,opens:r,closes:s,"is-found":i,"has-menu":a,"is-waiting":n.sending,"is-deleted":n.type==="deleted"},I=Object.entries(U).flatMap(([j,P])=>P?j:[]);return o("article",{class:["message",...I].join(" "),"data-key":n.key,"data-seq":n.seq,tabIndex:m,"aria-label":c("message-label",{author:h,text:ce(n,t.user),time:ln(n.sent_at)}),onKeyDown:M,onContextMenu:L,onPointerEnter:({pointerType:j})=>f(j==="mouse"),onPointerLeave:()=>f(!1),...T,children:[o("div",{class:"bubble",children:[e.isGroup&&!p&&r&&o("span",{class:`bubble-name ink-${Nt(n.from)}`,children:[h,o(mo,{user:n.from})]}),n.doubtful&&o("span",{class:"bubble-doubt",children:p?c("message-doubt-own"):c("message-doubt",{name:h})}),o(Mw,{app:t,chat:e,item:n,tabIndex:m}),o(Iw,{chat:e,item:n,own:p}),n.type==="message"&&o("span",{class:"message-actions",children:[d&&v&&o(Qa,{icon:"smile",label:c("menu-react"),act:j=>_(j,"reactions")}),d&&v&&o(Qa,{icon:"reply",label:c("menu-reply"),act:v}),o(Qa,{icon:"more",label:c("menu-open"),act:_})]})]}),n.type==="message"&&n.reactions.length>0&&o(Nw,{app:t,chat:e,item:n,tabIndex:m})]})}function Mw({app:t,chat:e,item:n,tabIndex:r}){return n.type==="deleted"?o("span",{class:"bubble-deleted",children:[o(S,{name:"block",size:15})," ",ce(n,t.user)]}):n.type!=="message"?o("span",{class:"bubble-other",children:ce(n,t.user)}):o(A,{children:[n.reply_to&&o(Rw,{quote:n.reply_to,chat:e,me:t.user,tabIndex:r}),n.file&&o(Fp,{app:t,chat:e,item:n}),(n.text!==""||!n.file)&&o(qp,{item:n,me:t.user,tabIndex:r})]})}function Iw({chat:t,item:e,own:n}){let r=e.expires_at===void 0?void 0:c("message-expires",{time:ke(e.expires_at)});return o("span",{class:"bubble-meta",children:[e.type==="message"&&e.edited&&o("span",{class:"bubble-edited",children:c("message-edited")}),r&&o("span",{class:"bubble-timer",role:"img","aria-label":r,title:r,children:o(S,{name:"timer",size:13})}),e.sending==="queued"&&o("span",{"aria-hidden":"true",children:c("ticks-queued")}),o("time",{title:ke(e.sent_at),children:ln(e.sent_at)}),n&&e.type!=="deleted"&&o(ft,{state:Ss(t,e)})]})}function Qa({icon:t,label:e,act:n}){return o("button",{type:"button",tabIndex:-1,"aria-label":e,title:e,onClick:r=>n(r.currentTarget),children:o(S,{name:t,size:18})})}function Rw({quote:t,chat:e,me:n,tabIndex:r}){let{from:s,id:i,key:a,state:l,edited:u}=t,d=a??(i===void 0?void 0:{from:s,id:i}),f=({detail:p})=>{d!==void 0&&e.timeline.go({to:"item",item:d,takesFocus:p===0})};return o("button",{type:"button",class:`quote ink-${Nt(s)}${l==="shown"?"":" is-gone"}`,tabIndex:r,title:c("quote-jump"),onClick:f,children:[o("span",{class:"quote-name",children:[s===n?c("message-you"):O(s),u&&o("small",{children:[" · ",c("message-edited")]})]}),o("span",{class:"quote-text",dir:"auto",children:Yu(t)})]})}function Nw({app:t,chat:e,item:n,tabIndex:r}){let s=pt(t,e,n),i=n.reactions.length-Xp;return o("div",{class:"reactions",children:[n.reactions.slice(0,Xp).map(({emoji:a,users:l})=>{let u=c("reaction-by",{emoji:a,names:Dw(l,t.user)});return o("button",{type:"button",class:"reaction",tabIndex:r,"aria-pressed":l.includes(t.user),"aria-disabled":!s,"aria-label":u,title:u,onClick:()=>s&&void go(t,e,n,a),children:[o("bdi",{children:a}),l.length>1&&l.length]},a)}),i>0&&o("span",{class:"reaction",children:["+",i]})]})}function Dw(t,e){let n=t.slice(0,Za).map(r=>r===e?c("message-you"):O(r));return t.length>Za&&n.push(c("reaction-others",{count:t.length-Za})),new Intl.ListFormat(fe()).format(n)}function Gp(t,e){let n=(s,i)=>i.split(".").reduce((a,l)=>a[l],s);class r extends Qe{shouldComponentUpdate(i){return e.some(a=>n(this.props,a)!==n(i,a))}render(){return xr(t,this.props)}}return r}function Jp({item:t}){return o("div",{class:"webhook-notice","data-key":t.key,"data-seq":t.seq,children:[o("span",{class:"webhook-label",children:[o(S,{name:"unlocked",size:13})," ",o("bdi",{children:V(t.webhook)})," · ",c("webhook-label")]}),o(yn,{text:t.text}),o("span",{class:"bubble-meta",title:ke(t.sent_at),children:ln(t.sent_at)})]})}function Vp({app:t,group:e,isAdmin:n,lastChange:r}){let[s,i]=y([]),[a,l]=y(!1),[u,d]=y();return C(()=>{let f=!0;return t.iris.webhooks.list(e).catch(()=>[]).then(h=>f&&i(h)),()=>{f=!1}},[t,e,r]),s.length===0&&!n?null:o(A,{children:[s.length>0&&o("section",{"aria-label":c("webhooks"),children:[o("h3",{children:c("webhooks")}),o("ul",{class:"webhook-list",children:s.map(({name:f,added_by:p})=>o("li",{children:[o("span",{class:"member-name",children:[o("bdi",{children:V(f)}),o("small",{class:"member-note",children:c("webhook-added-by",{name:O(p)})})]}),n&&o("button",{type:"button",class:"link","aria-label":c("webhook-remove-title",{webhook:V(f)}),onClick:()=>d(f),children:c("webhook-remove")})]},f))})]}),n&&o("button",{type:"button",class:"row-button",onClick:()=>l(!0),children:[o(S,{name:"plus"})," ",c("webhook-add")]}),a&&o(Lw,{app:t,group:e,close:()=>l(!1)}),u!==void 0&&o(Je,{title:c("webhook-remove-title",{webhook:V(u)}),text:c("webhook-remove-text"),verb:c("webhook-remove"),work:()=>t.iris.webhooks.remove(e,u).then(()=>D(c("webhook-removed"))),close:()=>d(void 0)})]})}function Lw({app:t,group:e,close:n}){let[r,s]=y(),i=K();return r!==void 0?o(J,{title:c("webhook-url"),close:n,isKept:!0,children:o("div",{class:"form",children:[o("p",{children:c("webhook-url-text")}),o("code",{class:"webhook-url",children:r}),o("div",{class:"dialog-buttons",children:[o("button",{type:"button",class:"button button-quiet",onClick:n,children:c("webhook-done")}),o("button",{type:"button",class:"button",autofocus:!0,onClick:()=>mn(r),children:c("webhook-copy")})]})]})},"url"):o(J,{title:c("webhook-add"),close:n,children:o(G,{attempts:i,submit:a=>t.iris.webhooks.add(e,a("name").trim()).then(s),children:[o("p",{children:c("webhook-add-text")}),o("label",{children:[o("span",{children:c("webhook-name")}),o("input",{class:"field",name:"name",required:!0,autofocus:!0,autocomplete:"off",maxLength:64})]}),o("div",{class:"dialog-buttons",children:[o("button",{type:"button",class:"button button-quiet",onClick:n,children:c("cancel")}),o("button",{type:"submit",class:"button",children:c("webhook-add-verb")})]})]})},"name")}var jw=5*6e4;function Zp(t,e,n){let r=t[e],s=t[e+1],i=t.slice(0,e).findLast(({type:u})=>u!=="lost"),a=r!==void 0&&r.type!=="lost"&&(!i||Rt(i.sent_at)!==Rt(r.sent_at)),l=r===n;return{day:a,unread:l,opens:l||!Yp(t[e-1],r),closes:s===n||!Yp(r,s)}}function Yp(t,e){return!t||!e||at(t)||at(e)?!1:t.from===e.from&&e.sent_at-t.sent_at<jw&&Rt(t.sent_at)===Rt(e.sent_at)}function ec({app:t,lines:e=[]}){return o(A,{children:e.map(({text:n,isAlarm:r,button:s})=>o("div",{class:`change about-keys${r?" is-alarm":""}`,children:[n," ",s&&o("button",{type:"button",class:"link",onClick:()=>t.panel.value="encryption",children:s})]}))})}var Qp=Gp(function({day:e,unread:n,lines:r,...s}){let{app:i,item:a}=s;return o(A,{children:[e&&o("div",{class:"day",role:"separator",children:o("span",{children:Af(a.sent_at)})}),o(ec,{app:i,lines:r}),n&&o("div",{class:"unread-line",role:"separator",children:o("span",{children:c("chat-unread-line")})}),a.type==="notice"?o(Jp,{item:a}):at(a)?o("div",{class:"change","data-key":a.key,"data-seq":a.seq,title:a.type==="lost"?void 0:ke(a.sent_at),children:[a.type==="timer"&&o(S,{name:"timer",size:14}),ce(a,i.user)]}):o(zp,{...s})]})},["item","opens","closes","day","unread","lines","isFound","hasMenu","isTabStop"]);function em({app:t,outgoing:e,refusal:n}){let{number:r,file:s}=e,i=[s&&Ji(s),e.text].filter(Boolean).join(" · ");return o("div",{class:"message is-own is-waiting is-failed opens closes",children:[o("div",{class:"bubble",children:[o(yn,{text:i}),o("span",{class:"bubble-meta",children:o(ft,{state:"failed"})})]}),o("div",{class:"failure",role:"alert",children:[o("span",{children:c("message-not-sent",{reason:me(n.name)})}),o("button",{type:"button",class:"link",onClick:()=>{t.resend(r)},children:[o(S,{name:"retry",size:14})," ",c("message-send-again")]}),o("button",{type:"button",class:"link",onClick:()=>{t.discard(r)},children:[o(S,{name:"trash",size:14})," ",c("message-discard")]})]})]})}function tm({app:t,message:e}){let{outbox_number:n,text:r,sent_at:s}=e;return o("div",{class:"message is-own is-failed opens closes",children:[o("div",{class:"bubble",children:[r===void 0?o("span",{class:"bubble-other",children:c("message-yours-of",{time:ke(s)})}):o(yn,{text:r}),o("span",{class:"bubble-meta",children:[o("time",{title:ke(s),children:ze(s)}),o(ft,{state:"failed"})]})]}),o("div",{class:"failure",role:"status",children:[o("span",{children:c("message-lost-by-restore")}),r!==void 0&&o("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.sendAgain(n))},children:[o(S,{name:"retry",size:14})," ",c("message-send-again")]}),o("button",{type:"button",class:"link",onClick:()=>{t.run(()=>t.iris.discardLost(n))},children:[o(S,{name:"trash",size:14})," ",c("message-discard")]})]})]})}var nm=900,rm=40;function im(t,e,n){let r=$(null),[s,i]=y(!0),[a,l]=y(),u=$(0),{timeline:d}=e,{has_older:f,has_newer:p,fetching:h,loading:m}=d.state.value,v=d.move.value,E=h&&t.state.value.status!=="connecting",_=ot.value&&!Uw(t),T=r.current?Bw(r.current):[],M=r.current!==null&&r.current.scrollTop<u.current&&om(r.current)>=rm,L=(P,B)=>{if(B.to==="item"){let g=cm(P,d.find(B.item)?.key);return!g&&E?!1:(g||D(h?c("chat-jump-offline"):c("chat-jump-gone")),g?.scrollIntoView({block:"center"}),B.takesFocus&&g?.focus({preventScroll:!0}),l(g?.dataset.key),!0)}if(B.to==="unread"&&!n&&E)return!1;let k=B.to==="unread"?P.querySelector(".unread-line"):null;return P.scrollTop=k?P.scrollTop+tc(P,k)-P.clientHeight/4:P.scrollHeight,l(void 0),!0},U=()=>{let P=r.current;if(!P||m||d.move.peek())return;_&&Ww(t,e,P);let B=om(P),k=!p&&B<rm;i(k);let g=f&&P.scrollTop<nm||p&&B<nm;if(k){d.followEnd();return}let R=sm(P);(g||d.followsEnd||d.isFarFromMiddle(R))&&d.holdAt(R)};ve(()=>{let P=r.current;!P||m||(v?.isRead&&L(P,v)?d.arrived():s&&!p&&!M?P.scrollTop=P.scrollHeight:Fw(P,T),u.current=P.scrollTop,U())});let I=$(s);return I.current=s,ve(()=>{let P=r.current;if(!P)return;let B=new ResizeObserver(()=>{I.current&&P.scrollTop>=u.current&&(P.scrollTop=P.scrollHeight)});for(let k of[P,...P.children])B.observe(k);return()=>B.disconnect()},[]),{scroller:r,isAtEnd:s,found:v?void 0:a,onScroll:U,onGesture:()=>{!v?.isRead||!r.current||(d.arrived(),d.holdAt(sm(r.current)))}}}function am(t){let e=t.getBoundingClientRect();return[...t.querySelectorAll("[data-key]")].filter(n=>{let{top:r,bottom:s}=n.getBoundingClientRect();return s>=e.top&&r<=e.bottom})}function Bw(t){return am(t).map(e=>({key:e.dataset.key??"",top:tc(t,e)}))}function Fw(t,e){for(let{key:n,top:r}of e){let s=cm(t,n);if(!s)continue;let i=tc(t,s)-r;Math.abs(i)>=1&&(t.scrollTop+=i);return}}function sm(t){let e=am(t);return e[e.length>>1]?.dataset.key}function cm(t,e){return e===void 0?null:t.querySelector(`[data-key="${CSS.escape(e)}"]`)}function tc(t,e){return e.getBoundingClientRect().top-t.getBoundingClientRect().top}function om(t){return t.scrollHeight-t.scrollTop-t.clientHeight}function Uw(t){return t.dialog.value!=="none"||t.panel.value!=="none"&&matchMedia("(max-width: 720px)").matches}function Ww(t,e,n){let{items:r,has_newer:s,last_seq:i}=e.timeline.state.value,a=r.findLast(({seq:f})=>f!==void 0)?.seq??0;if(e.unread===0&&a<=e.read.value)return;let l=n.getBoundingClientRect().bottom,u=[...n.querySelectorAll("[data-seq]")].findLast(f=>f.getBoundingClientRect().bottom<=l+8),d=Number(u?.dataset.seq??0);t.readUpTo(e,!s&&d===a?Math.max(d,i):d)}function lm({app:t,chat:e,wait:n}){let r=a=>{t.keys.change(()=>t.iris.encryption.allowPlain(e.with,a))},s=()=>{t.panel.value="encryption"},i=n.name==="no_keys"&&t.keys.offersPlainText(e)&&!e.encryption.value?.allows_plain;return o("div",{class:"failure is-wait",role:"status",children:[o("span",{children:Kw(e,n)}),(n.name==="identity_changed"||n.name==="unconfirmed")&&o("button",{type:"button",class:"link",onClick:s,children:c("wait-review")}),i&&o("button",{type:"button",class:"link",onClick:()=>r(!0),children:c("wait-send-without-encryption")}),i&&e.isGroup&&!n.old_server&&o("button",{type:"button",class:"link",onClick:()=>r(!1),children:c("wait-encrypt-without-them")})]})}function Kw(t,{name:e,user:n="",old_server:r}){if(r)return c("wait-not-sent-yet-server");switch(e){case"no_keys":return t.shutOut.includes(n)?c("wait-not-sent-yet",{reason:rn(t.shutOut)}):c("wait-not-sent-yet-not",{name:O(n)});case"identity_changed":return c("wait-not-sent-yet-keys",{name:O(n)});case"not_approved":return c("wait-not-sent-yet-iris");case"not_admitted":return c("wait-not-sent-yet-member");case"unconfirmed":return c("wait-not-sent-yet-first")}}function um({app:t,chat:e}){let{timeline:n}=e,{items:r,has_newer:s,loading:i,fetching:a}=n.state.value,l=n.firstUnread(t.unreadLine.value,t.user),{scroller:u,isAtEnd:d,found:f,onScroll:p,onGesture:h}=im(t,e,l),[m,v]=y(),[E,_]=y(),T=t.state.value.status==="live",M=r.length>0;C(()=>{T&&M&&Np(t,e)},[t,e,T,M]);let L=n.move.value?.to==="unread"&&!l&&a&&t.state.value.status!=="connecting",U=Rp(e,t.keys.warnings.value,t.user),I=r.find(({key:B})=>B===E)??r.findLast(B=>!at(B)),j=r.map((B,k)=>o(Qp,{app:t,chat:e,item:B,...Zp(r,k,l),lines:U.get(k),isFound:B.key===f,hasMenu:B.key===m?.key,isTabStop:B===I,openMenu:v},B.key)),P=m&&n.find(m.key);return o("div",{class:"timeline-frame",children:[o("div",{class:"timeline",ref:u,role:"log",tabIndex:I?-1:0,"aria-label":c("chat-messages-with",{name:e.name.value}),"aria-live":"off",onScroll:p,onWheel:h,onTouchMove:h,onKeyDown:$w,onFocusIn:({target:B})=>_(B.closest("[data-key]")?.dataset.key),children:o("div",{class:"timeline-column",children:[L?o(dm,{}):o(qw,{app:t,chat:e}),!L&&j,!s&&!i&&o(ec,{app:t,lines:U.get(r.length)}),!s&&!i&&o(Hw,{app:t,chat:e})]})}),n.move.value?.isRead&&o(Xw,{app:t,chat:e}),!d&&o("div",{class:"to-end",children:[e.unread>0&&o("span",{class:"badge",children:e.unread>99?"99+":e.unread}),o(H,{icon:"down",label:c("chat-to-newest"),onClick:()=>t.toEnd(e)})]}),m&&P?.type==="message"&&o(jp,{app:t,chat:e,item:P,request:m,close:()=>v(void 0)},m.key)]})}function $w(t){let e=t.target;if(e.closest("dialog"))return;t.key==="Escape"&&za()&&t.stopPropagation();let n={ArrowUp:-1,ArrowDown:1}[t.key],r=[...t.currentTarget.querySelectorAll("article")],s=r.indexOf(e);if(n===void 0||s<0)return;let i=e.getBoundingClientRect(),a=t.currentTarget.getBoundingClientRect();if(i.height>a.height&&(n<0?i.top<a.top-1:i.bottom>a.bottom+1))return;t.preventDefault();let l=r[s+n];l?.focus({preventScroll:!0}),l?.scrollIntoView({block:"nearest"}),!l&&n>0&&za()}function qw({app:t,chat:e}){let{items:n,has_older:r,fetching:s,loading:i,error:a}=e.timeline.state.value;if(a&&n.length===0)return o("p",{class:"change",children:me(a.code)});let l=r||n.length===0&&s&&e.lastSeq.value>0;if(l&&s&&t.state.value.status==="connecting")return o("p",{class:"change",children:c("chat-older-offline")});if(i||l&&n.length===0)return o(dm,{});if(l)return o("span",{class:"spinner spinner-line","aria-hidden":"true"});let u=e.user!==void 0&&e.user!==t.user&&zu(e.user)&&!ma(e),d=e.isGroup?"chat-beginning-of-group":"chat-beginning";return o("div",{class:"beginning",children:[o("p",{children:le(e.lastSeq.value===0?"chat-say-hello":d,{name:o("strong",{children:e.name.value})})}),u&&o("p",{children:As({is:"unknown",user:e.user??""})})]})}function Hw({app:t,chat:e}){let n=e.waiting.value,r=n.map(({number:s,failed:i})=>i?void 0:t.keys.waits.value.get(s)).findLast(Boolean);return o(A,{children:[r&&o(lm,{app:t,chat:e,wait:r}),e.lost.value.map(s=>o(tm,{app:t,message:s},s.outbox_number)),n.filter(Ot).map(s=>s.failed&&o(em,{app:t,outgoing:s,refusal:s.failed},s.number)),e.typing.value.size>0&&o("div",{class:"message opens closes",children:o("div",{class:"bubble bubble-typing",role:"status","aria-label":c("chat-typing-names",{names:[...e.typing.value].map(O).join(", "),count:e.typing.value.size}),children:[o("span",{}),o("span",{}),o("span",{})]})})]})}function Xw({app:t,chat:e}){if(!e.timeline.state.value.fetching)return null;let n=e.unfetched.value;return o("div",{class:"fetching",children:[o("span",{class:"spinner","aria-hidden":"true"}),o("span",{role:"status",children:c("chat-fetching")}),n>0&&o("small",{children:c("chat-fetching-left",{count:n})}),o("button",{type:"button",class:"link",onClick:()=>t.toEnd(e),children:c("chat-to-newest")})]})}function dm(){return o("div",{class:"timeline-skeleton",role:"status","aria-label":c("chat-loading-messages"),children:[62,38,70,30,52,44].map((t,e)=>o("span",{class:`skeleton skeleton-bubble w-${t}${e%3===1?" is-own":""}`},t))})}var Eo=3600,Po=24*Eo,zw=[Eo,8*Eo,Po,7*Po,28*Po,90*Po];function fm({app:t,chat:e}){let{timer:n,items:r}=e.timeline.state.value;if(!t.keys.isOn||n===null&&e.encryption.value?.allows_plain)return null;let s=r.findLast(({type:u,sending:d})=>u==="timer"&&d),i=s?.type==="timer"?s.seconds:n,a=e.isWritable&&(!e.isGroup||e.isAdmin),l=[...new Set([...zw,i??Eo])].sort((u,d)=>u-d);return o("label",{class:"setting",children:[o("span",{class:"setting-text",children:[o("span",{children:c("timer-setting")}),o("small",{children:a||!e.isGroup?c("timer-hint"):c("timer-admins-only")})]}),o("select",{class:"field field-small",disabled:!a,value:i??0,onChange:({currentTarget:{value:u}})=>{t.run(()=>t.iris.setTimer(e.with,Number(u)||null))},children:[o("option",{value:0,children:c("timer-off")}),l.map(u=>o("option",{value:u,children:Xn(u)},u))]})]})}function pm({chat:t}){let{timer:e}=t.timeline.state.value;if(e===null)return null;let n=c("timer-mark",{duration:Xn(e)});return o("span",{class:"timer-mark",role:"img","aria-label":n,title:n,children:[o(S,{name:"timer",size:13}),o("span",{children:Xn(e)})]})}function mm({app:t,chat:e}){let n=t.tool.value==="find",r=s=>{t.tool.value=s?"find":"none"};return Gw(t,e),o("section",{class:"conversation","aria-label":c("chat-with",{name:e.name.value}),children:[o("header",{class:"bar",children:[o(H,{icon:"back",label:c("list-all-chats"),class:"only-phone",onClick:()=>t.openChat(void 0)}),o("button",{type:"button",class:"bar-person",onClick:()=>t.panel.value="info",title:c("chat-about",{name:e.name.value}),children:[o(ee,{name:e.name.value,size:"s",group:e.isGroup,online:e.online.value}),o("span",{class:"bar-text",children:[o("h2",{children:e.name.value}),o("span",{class:"bar-facts",children:[o(Vw,{app:t,chat:e}),o(pm,{chat:e})]})]})]}),o(_p,{app:t,chat:e}),o(H,{icon:"search",label:c("search-in-chat"),pressed:n,onClick:()=>r(!n)}),o(H,{icon:"info",label:c("chat-info"),onClick:()=>t.panel.value=t.panel.value==="info"?"none":"info"})]}),o(Yf,{app:t,chat:e}),n&&o(Tp,{app:t,chat:e,close:()=>r(!1)}),o(um,{app:t,chat:e},e.key),o(vp,{app:t,chat:e}),o(ho,{app:t}),o(Jw,{app:t,chat:e})]})}function Gw(t,e){let n=t.state.value.status==="live";C(()=>{!n||e.group===void 0||e.standing.value==="gone"||t.iris.groups.get(e.group).then(r=>e.about.value=r,()=>{})},[e,n,e.standing.value,e.lastChange.value]),C(()=>{e.user!==void 0&&_s(e.user)},[e,e.online.value])}function Jw({app:t,chat:e}){let n=e.group??"",r=a=>{t.run(a).then(()=>t.refresh())},[s,i]=y(!1);return e.standing.value==="invited"?o("div",{class:"composer-note",children:[o("p",{children:c("chat-invited")}),o("button",{type:"button",class:"button",onClick:()=>r(()=>t.iris.groups.accept(n)),children:c("chat-join")}),o("button",{type:"button",class:"link",onClick:()=>i(!0),children:c("chat-decline")}),s&&o(Je,{title:c("chat-decline-title"),text:c("chat-decline-text",{name:e.name.value}),verb:c("chat-decline-verb"),work:()=>t.iris.groups.leave(n).then(()=>t.refresh()),close:()=>i(!1)})]}):e.standing.value==="gone"?o("p",{class:"composer-note",children:c("chat-gone")}):e.blocked.value?o("p",{class:"composer-note",children:[c("chat-blocked",{name:e.name.value}),o("button",{type:"button",class:"link",onClick:()=>r(()=>t.iris.unblock(e.user??"")),children:c("chat-unblock")})]}):e.isWritable?o(A,{children:[o(mp,{app:t,chat:e},e.key),o(hp,{chat:e})]}):o("p",{class:"composer-note",children:c("chat-only-admins")})}function Vw({app:t,chat:e}){let{status:n,reason:r}=t.state.value;if(n==="connecting"&&r)return o("span",{class:"bar-status",children:c("chat-no-connection")});if(e.typing.value.size>0){let s=[...e.typing.value].map(O);return o("span",{class:"bar-status is-typing",children:e.isGroup?c("chat-typing-names",{names:s.join(", "),count:s.length}):c("chat-typing")})}if(e.isGroup){let s=e.standing.value==="gone"?void 0:e.about.value?.members;return s===void 0?null:o("span",{class:"bar-status",children:c("chat-members",{count:s})})}return e.online.value?o("span",{class:"bar-status is-online",children:c("chat-online")}):ks(e.user??"")?o("span",{class:"bar-status",children:c("chat-suspended")}):e.lastSeen.value!==null?o("span",{class:"bar-status",children:Cf(e.lastSeen.value)}):null}function hm({app:t}){let e=t.list.value.length>0;return o("section",{class:"conversation nothing-open","aria-label":c("chat-none-open"),children:[o(he,{size:72}),o("h2",{children:e?c("chat-pick"):c("chat-hello",{name:O(t.user)})}),o("p",{children:e?c("chat-pick-hint"):c("chat-hello-hint")}),o("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:[o(S,{name:"compose",size:18})," ",c("list-new-chat")]})]})}var Lt=(t=>(t[t.Border=-1]="Border",t[t.Data=0]="Data",t[t.Function=1]="Function",t[t.Position=2]="Position",t[t.Timing=3]="Timing",t[t.Alignment=4]="Alignment",t))(Lt||{}),Yw=[0,1],ym=[1,0],vm=[2,3],bm=[3,2],Zw={L:Yw,M:ym,Q:vm,H:bm},Qw=/^\d*$/,e_=/^[A-Z0-9 $%*+./:-]*$/,nc="0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:",ic=1,ac=40,gm=3,t_=3,xo=40,n_=10,wm=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]],_m=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]],rc=class{constructor(e,n,r,s){if(this.version=e,this.ecc=n,e<ic||e>ac)throw new RangeError("Version value out of range");if(s<-1||s>7)throw new RangeError("Mask value out of range");this.size=e*4+17;let i=Array.from({length:this.size}).fill(!1);for(let l=0;l<this.size;l++)this.modules.push(i.slice()),this.types.push(i.map(()=>0));this.drawFunctionPatterns();let a=this.addEccAndInterleave(r);if(this.drawCodewords(a),s===-1){let l=1e9;for(let u=0;u<8;u++){this.applyMask(u),this.drawFormatBits(u);let d=this.getPenaltyScore();d<l&&(s=u,l=d),this.applyMask(u)}}this.mask=s,this.applyMask(s),this.drawFormatBits(s)}size;mask;modules=[];types=[];getModule(e,n){return e>=0&&e<this.size&&n>=0&&n<this.size&&this.modules[n][e]}drawFunctionPatterns(){for(let r=0;r<this.size;r++)this.setFunctionModule(6,r,r%2===0,Lt.Timing),this.setFunctionModule(r,6,r%2===0,Lt.Timing);this.drawFinderPattern(3,3),this.drawFinderPattern(this.size-4,3),this.drawFinderPattern(3,this.size-4);let e=this.getAlignmentPatternPositions(),n=e.length;for(let r=0;r<n;r++)for(let s=0;s<n;s++)r===0&&s===0||r===0&&s===n-1||r===n-1&&s===0||this.drawAlignmentPattern(e[r],e[s]);this.drawFormatBits(0),this.drawVersion()}drawFormatBits(e){let n=this.ecc[1]<<3|e,r=n;for(let i=0;i<10;i++)r=r<<1^(r>>>9)*1335;let s=(n<<10|r)^21522;for(let i=0;i<=5;i++)this.setFunctionModule(8,i,Ve(s,i));this.setFunctionModule(8,7,Ve(s,6)),this.setFunctionModule(8,8,Ve(s,7)),this.setFunctionModule(7,8,Ve(s,8));for(let i=9;i<15;i++)this.setFunctionModule(14-i,8,Ve(s,i));for(let i=0;i<8;i++)this.setFunctionModule(this.size-1-i,8,Ve(s,i));for(let i=8;i<15;i++)this.setFunctionModule(8,this.size-15+i,Ve(s,i));this.setFunctionModule(8,this.size-8,!0)}drawVersion(){if(this.version<7)return;let e=this.version;for(let r=0;r<12;r++)e=e<<1^(e>>>11)*7973;let n=this.version<<12|e;for(let r=0;r<18;r++){let s=Ve(n,r),i=this.size-11+r%3,a=Math.floor(r/3);this.setFunctionModule(i,a,s),this.setFunctionModule(a,i,s)}}drawFinderPattern(e,n){for(let r=-4;r<=4;r++)for(let s=-4;s<=4;s++){let i=Math.max(Math.abs(s),Math.abs(r)),a=e+s,l=n+r;a>=0&&a<this.size&&l>=0&&l<this.size&&this.setFunctionModule(a,l,i!==2&&i!==4,Lt.Position)}}drawAlignmentPattern(e,n){for(let r=-2;r<=2;r++)for(let s=-2;s<=2;s++)this.setFunctionModule(e+s,n+r,Math.max(Math.abs(s),Math.abs(r))!==1,Lt.Alignment)}setFunctionModule(e,n,r,s=Lt.Function){this.modules[n][e]=r,this.types[n][e]=s}addEccAndInterleave(e){let n=this.version,r=this.ecc;if(e.length!==Ao(n,r))throw new RangeError("Invalid argument");let s=_m[r[0]][n],i=wm[r[0]][n],a=Math.floor(sc(n)/8),l=s-a%s,u=Math.floor(a/s),d=[],f=d_(i);for(let h=0,m=0;h<s;h++){let v=e.slice(m,m+u-i+(h<l?0:1));m+=v.length;let E=f_(v,f);h<l&&v.push(0),d.push(v.concat(E))}let p=[];for(let h=0;h<d[0].length;h++)d.forEach((m,v)=>{(h!==u-i||v>=l)&&p.push(m[h])});return p}drawCodewords(e){if(e.length!==Math.floor(sc(this.version)/8))throw new RangeError("Invalid argument");let n=0;for(let r=this.size-1;r>=1;r-=2){r===6&&(r=5);for(let s=0;s<this.size;s++)for(let i=0;i<2;i++){let a=r-i,u=(r+1&2)===0?this.size-1-s:s;!this.types[u][a]&&n<e.length*8&&(this.modules[u][a]=Ve(e[n>>>3],7-(n&7)),n++)}}}applyMask(e){if(e<0||e>7)throw new RangeError("Mask value out of range");for(let n=0;n<this.size;n++)for(let r=0;r<this.size;r++){let s;switch(e){case 0:s=(r+n)%2===0;break;case 1:s=n%2===0;break;case 2:s=r%3===0;break;case 3:s=(r+n)%3===0;break;case 4:s=(Math.floor(r/3)+Math.floor(n/2))%2===0;break;case 5:s=r*n%2+r*n%3===0;break;case 6:s=(r*n%2+r*n%3)%2===0;break;case 7:s=((r+n)%2+r*n%3)%2===0;break;default:throw new Error("Unreachable")}!this.types[n][r]&&s&&(this.modules[n][r]=!this.modules[n][r])}}getPenaltyScore(){let e=0;for(let i=0;i<this.size;i++){let a=!1,l=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[i][d]===a?(l++,l===5?e+=gm:l>5&&e++):(this.finderPenaltyAddHistory(l,u),a||(e+=this.finderPenaltyCountPatterns(u)*xo),a=this.modules[i][d],l=1);e+=this.finderPenaltyTerminateAndCount(a,l,u)*xo}for(let i=0;i<this.size;i++){let a=!1,l=0,u=[0,0,0,0,0,0,0];for(let d=0;d<this.size;d++)this.modules[d][i]===a?(l++,l===5?e+=gm:l>5&&e++):(this.finderPenaltyAddHistory(l,u),a||(e+=this.finderPenaltyCountPatterns(u)*xo),a=this.modules[d][i],l=1);e+=this.finderPenaltyTerminateAndCount(a,l,u)*xo}for(let i=0;i<this.size-1;i++)for(let a=0;a<this.size-1;a++){let l=this.modules[i][a];l===this.modules[i][a+1]&&l===this.modules[i+1][a]&&l===this.modules[i+1][a+1]&&(e+=t_)}let n=0;for(let i of this.modules)n=i.reduce((a,l)=>a+(l?1:0),n);let r=this.size*this.size,s=Math.ceil(Math.abs(n*20-r*10)/r)-1;return e+=s*n_,e}getAlignmentPatternPositions(){if(this.version===1)return[];{let e=Math.floor(this.version/7)+2,n=this.version===32?26:Math.ceil((this.version*4+4)/(e*2-2))*2,r=[6];for(let s=this.size-7;r.length<e;s-=n)r.splice(1,0,s);return r}}finderPenaltyCountPatterns(e){let n=e[1],r=n>0&&e[2]===n&&e[3]===n*3&&e[4]===n&&e[5]===n;return(r&&e[0]>=n*4&&e[6]>=n?1:0)+(r&&e[6]>=n*4&&e[0]>=n?1:0)}finderPenaltyTerminateAndCount(e,n,r){return e&&(this.finderPenaltyAddHistory(n,r),n=0),n+=this.size,this.finderPenaltyAddHistory(n,r),this.finderPenaltyCountPatterns(r)}finderPenaltyAddHistory(e,n){n[0]===0&&(e+=this.size),n.pop(),n.unshift(e)}};function Ye(t,e,n){if(e<0||e>31||t>>>e)throw new RangeError("Value out of range");for(let r=e-1;r>=0;r--)n.push(t>>>r&1)}function Ve(t,e){return(t>>>e&1)!==0}var pr=class{constructor(e,n,r){if(this.mode=e,this.numChars=n,this.bitData=r,n<0)throw new RangeError("Invalid argument");this.bitData=r.slice()}getData(){return this.bitData.slice()}},r_=[1,10,12,14],s_=[2,9,11,13],o_=[4,8,16,16];function km(t,e){return t[Math.floor((e+7)/17)+1]}function Sm(t){let e=[];for(let n of t)Ye(n,8,e);return new pr(o_,t.length,e)}function i_(t){if(!Pm(t))throw new RangeError("String contains non-numeric characters");let e=[];for(let n=0;n<t.length;){let r=Math.min(t.length-n,3);Ye(Number.parseInt(t.substring(n,n+r),10),r*3+1,e),n+=r}return new pr(r_,t.length,e)}function a_(t){if(!Em(t))throw new RangeError("String contains unencodable characters in alphanumeric mode");let e=[],n;for(n=0;n+2<=t.length;n+=2){let r=nc.indexOf(t.charAt(n))*45;r+=nc.indexOf(t.charAt(n+1)),Ye(r,11,e)}return n<t.length&&Ye(nc.indexOf(t.charAt(n)),6,e),new pr(s_,t.length,e)}function c_(t){return t===""?[]:Pm(t)?[i_(t)]:Em(t)?[a_(t)]:[Sm(u_(t))]}function Pm(t){return Qw.test(t)}function Em(t){return e_.test(t)}function l_(t,e){let n=0;for(let r of t){let s=km(r.mode,e);if(r.numChars>=1<<s)return Number.POSITIVE_INFINITY;n+=4+s+r.bitData.length}return n}function u_(t){t=encodeURI(t);let e=[];for(let n=0;n<t.length;n++)t.charAt(n)!=="%"?e.push(t.charCodeAt(n)):(e.push(Number.parseInt(t.substring(n+1,n+3),16)),n+=2);return e}function sc(t){if(t<ic||t>ac)throw new RangeError("Version number out of range");let e=(16*t+128)*t+64;if(t>=2){let n=Math.floor(t/7)+2;e-=(25*n-10)*n-55,t>=7&&(e-=36)}return e}function Ao(t,e){return Math.floor(sc(t)/8)-wm[e[0]][t]*_m[e[0]][t]}function d_(t){if(t<1||t>255)throw new RangeError("Degree out of range");let e=[];for(let r=0;r<t-1;r++)e.push(0);e.push(1);let n=1;for(let r=0;r<t;r++){for(let s=0;s<e.length;s++)e[s]=oc(e[s],n),s+1<e.length&&(e[s]^=e[s+1]);n=oc(n,2)}return e}function f_(t,e){let n=e.map(r=>0);for(let r of t){let s=r^n.shift();n.push(0),e.forEach((i,a)=>n[a]^=oc(i,s))}return n}function oc(t,e){if(t>>>8||e>>>8)throw new RangeError("Byte out of range");let n=0;for(let r=7;r>=0;r--)n=n<<1^(n>>>7)*285,n^=(e>>>r&1)*t;return n}function p_(t,e,n=1,r=40,s=-1,i=!0){if(!(ic<=n&&n<=r&&r<=ac)||s<-1||s>7)throw new RangeError("Invalid value");let a,l;for(a=n;;a++){let p=Ao(a,e)*8,h=l_(t,a);if(h<=p){l=h;break}if(a>=r)throw new RangeError("Data too long")}for(let p of[ym,vm,bm])i&&l<=Ao(a,p)*8&&(e=p);let u=[];for(let p of t){Ye(p.mode[0],4,u),Ye(p.numChars,km(p.mode,a),u);for(let h of p.getData())u.push(h)}let d=Ao(a,e)*8;Ye(0,Math.min(4,d-u.length),u),Ye(0,(8-u.length%8)%8,u);for(let p=236;u.length<d;p^=253)Ye(p,8,u);let f=Array.from({length:Math.ceil(u.length/8)},()=>0);return u.forEach((p,h)=>f[h>>>3]|=p<<7-(h&7)),new rc(a,e,f,s)}function xm(t,e){let{ecc:n="L",boostEcc:r=!1,minVersion:s=1,maxVersion:i=40,maskPattern:a=-1,border:l=1}=e||{},u=typeof t=="string"?c_(t):Array.isArray(t)?[Sm(t)]:void 0;if(!u)throw new Error(`uqr only supports encoding string and binary data, but got: ${typeof t}`);let d=p_(u,Zw[n],s,i,a,r),f=m_({version:d.version,maskPattern:d.mask,size:d.size,data:d.modules,types:d.types},l);return e?.invert&&(f.data=f.data.map(p=>p.map(h=>!h))),e?.onEncoded?.(f),f}function m_(t,e=1){if(!e)return t;let{size:n}=t,r=n+e*2;t.size=r,t.data.forEach(i=>{for(let a=0;a<e;a++)i.unshift(!1),i.push(!1)});for(let i=0;i<e;i++)t.data.unshift(Array.from({length:r},a=>!1)),t.data.push(Array.from({length:r},a=>!1));let s=Lt.Border;t.types.forEach(i=>{for(let a=0;a<e;a++)i.unshift(s),i.push(s)});for(let i=0;i<e;i++)t.types.unshift(Array.from({length:r},a=>s)),t.types.push(Array.from({length:r},a=>s));return t}var h_=4;function Am({text:t,label:e}){let{size:n,data:r}=xm(t,{ecc:"M",border:h_}),s=r.flatMap((i,a)=>i.map((l,u)=>l?`M${u} ${a}h1v1h-1z`:""));return o("svg",{class:"qr",role:"img","aria-label":e,viewBox:`0 0 ${n} ${n}`,"shape-rendering":"crispEdges",children:[o("rect",{width:n,height:n,fill:"#fff"}),o("path",{d:s.join(""),fill:"#000"})]})}function Cm(t){return t.app.keys.devices.value?o(g_,{...t}):null}function g_({app:t,close:e}){let n=t.keys.devices.value??[],[r]=y(()=>new Set(n.map(({device:i})=>i))),s=n.find(i=>!r.has(i.device)&&i.state!=="without_keys")?.state;return C(()=>{s==="approved"&&(e(),D(Fa))},[s,e]),s===void 0?o(y_,{app:t,close:e}):o(fo,{app:t,close:e})}function y_({app:t,close:e}){let[n,r]=y(),s=()=>dt(t.user,"device-code").then(r,a=>{e(),D(nt(a))});C(()=>{s()},[]),C(()=>{if(typeof n!="object")return;let a=setTimeout(()=>r("expired"),n.expires_in_s*1e3);return()=>clearTimeout(a)},[n]);let i=()=>{t.dialog.value="approve"};return n===void 0?null:o(J,{title:c("add-device"),close:e,children:o("div",{class:"form adding",children:[n==="expired"?o(v_,{ask:s}):o(b_,{user:t.user,code:n.code,minutes:Math.round(n.expires_in_s/60)}),t.keys.asking.value.length>0&&o("button",{type:"button",class:"link",onClick:i,children:c("adding-device-shows-code-already")})]})})}function v_({ask:t}){return o(A,{children:[o("p",{role:"status",children:c("adding-code-has-run-out")}),o("button",{type:"button",class:"button",onClick:()=>{t()},children:c("adding-show-new-code")})]})}function b_({user:t,code:e,minutes:n}){let r=zd({user:t,code:e});return o(A,{children:[Ae.value!==void 0&&o(w_,{user:t,link:r}),o("p",{children:c("adding-scan-with-camera-phone")}),o(Am,{text:r,label:c("adding-qr-code-signs-phone")}),o("p",{class:"form-note",children:c("adding-or-open-on-new",{address:$t(),user:t})}),o("p",{class:"digits sign-in-code",children:e}),o("p",{class:"hint",children:le("adding-works-once-within-minutes",{minutes:n,command:o("code",{children:"iris sign-in"})})})]})}function w_({user:t,link:e}){let[n,r]=y(!0);return C(()=>{ut(t).then(({password:s})=>r(s),console.error)},[t]),o(A,{children:[o("p",{children:c("adding-open-new-address-sign")}),!n&&o("p",{class:"form-note",children:c("adding-passkey-works-only-at")}),o("a",{class:"button",href:e,target:"_blank",rel:"noreferrer",children:c("adding-open",{address:Ae.value??""})}),o("h3",{children:c("adding-another-device")})]})}var Om=100,__=2e3;function mr(t,e){let[n,r]=y([]);C(()=>{it()&&Xi(Om).then(r,()=>{})},[]);let s=i=>[...new Set(i)].filter(a=>a!==t&&!ks(a)).sort((a,l)=>O(a).localeCompare(O(l)));return{users:s([...e,...n]),hasMore:n.length>=Om,everybody:async()=>s(it()?await Xi(__+1):e)}}function Co({add:t}){return o("button",{type:"button",class:"pick",onClick:t,children:[o("span",{class:"avatar avatar-s avatar-icon",children:o(S,{name:"people"})}),c("colleagues-everybody"),o(S,{name:"plus",size:18})]})}function Oo({users:t,add:e}){let n=(r,s)=>{let i=r.nextElementSibling??r.previousElementSibling;i instanceof HTMLElement&&i.focus(),e(s)};return o(A,{children:t.map(r=>o("button",{type:"button",class:"pick",onClick:s=>n(s.currentTarget,r),children:[o(ee,{name:O(r),size:"s"}),o(Ee,{user:r}),o(S,{name:"plus",size:18})]},r))})}function Tm({app:t}){let e=()=>t.dialog.value="none";switch(t.dialog.value){case"newChat":return o(k_,{app:t,close:e});case"newGroup":return o(P_,{app:t,close:e});case"signOut":return o(uo,{app:t,close:e});case"addDevice":return o(Cm,{app:t,close:e});case"approve":return o(fo,{app:t,close:e});case"recoveryKey":return o(ar,{app:t,close:e});case"replaceRecoveryKey":return o(ar,{app:t,close:e,isReplacing:!0});case"resetIdentity":return o(lo,{app:t,close:e});case"turnOnEncryption":return o(bp,{app:t,close:e});default:return null}}function k_({app:t,close:e}){let[n,r]=y(""),s=mr(t.user,er(t.chats.value.values())).users,{typed:i,matches:a}=cr(n,[...s,t.user]),l=a.filter(p=>p!==t.user),u=dr(i),d=p=>{e(),t.openChat(t.chatWith(p))},f=lr(n,i,d);return o(Ge,{title:c("dialogs-new-chat"),close:e,children:o("form",{onSubmit:p=>{p.preventDefault(),f()},children:[o("input",{class:"field",autofocus:!0,placeholder:c("name-of-person"),"aria-label":c("name-of-person"),"aria-describedby":"name-hint",autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:n,onInput:p=>r(p.currentTarget.value)}),o(ur,{id:"name-hint",typed:i}),o("div",{class:"pick-list",children:[t.can("group_create")&&i.is==="nothing"&&o("button",{type:"button",class:"pick",onClick:()=>t.dialog.value="newGroup",children:[o("span",{class:"avatar avatar-m avatar-icon",children:o(S,{name:"people"})}),c("dialogs-new-group")]}),u!==void 0&&!l.includes(u)&&!s.includes(u)&&o("button",{type:"submit",class:"pick",children:[o(ee,{name:u}),o("span",{children:le("dialogs-chat-with",{name:o("strong",{children:u})})})]}),l.map(p=>o("button",{type:"button",class:"pick",onClick:()=>d(p),children:[o(ee,{name:O(p)}),o(Ee,{user:p})]},p))]})]})})}function S_(t,e){return[...t?["admins_add"]:[],...e?["open_history"]:[]]}function P_({app:t,close:e}){let[n,r]=y(""),[s,i]=y(""),[a,l]=y([]),[u,d]=y(!1),[f,p]=y(!0),[h,m]=y(!1),{users:v,everybody:E}=mr(t.user,er(t.chats.value.values())),{typed:_,matches:T}=cr(s,v),M=P=>{P!==t.user&&!a.includes(P)&&l([...a,P]),i("")},L=lr(s,_,M),U=()=>{t.run(async()=>{let P=await E();l(B=>[...new Set([...B,...P])])})},I=T.filter(P=>P!==t.user&&!a.includes(P)),j=async()=>{d(!0);let P="",B=await t.run(async()=>{P=await t.iris.groups.create({name:n.trim(),members:a,policy:S_(f,h)})});d(!1),B&&(e(),await t.refresh(),t.openChat(t.chatIn(P)))};return o(Ge,{title:c("dialogs-new-group-text"),close:e,children:o("form",{onSubmit:P=>{P.preventDefault(),n.trim()!==""&&!u&&j()},children:[o("input",{class:"field",autofocus:!0,placeholder:c("name-of-group"),"aria-label":c("name-of-group"),dir:"auto",maxLength:100,value:n,onInput:P=>r(P.currentTarget.value)}),a.length>1&&o("p",{class:"hint chips-count",children:[c("dialogs-members-with-you",{count:a.length+1}),o("button",{type:"button",class:"link",onClick:()=>l([]),children:c("dialogs-clear")})]}),o("div",{class:"chips",children:a.map(P=>o("span",{class:"chip",children:[O(P),o(H,{icon:"close",label:c("leave-out-user",{user:P}),onClick:()=>l(a.filter(B=>B!==P))})]},P))}),o("input",{class:"field",placeholder:c("dialogs-add-people"),"aria-label":c("dialogs-add-people"),autocomplete:"off",autocapitalize:"off",spellcheck:!1,value:s,onInput:P=>i(P.currentTarget.value),onKeyDown:P=>{P.key==="Enter"&&(P.preventDefault(),L())}}),o(ur,{typed:_}),o("div",{class:"pick-list pick-list-short",children:[_.is==="nothing"&&I.length>1&&o(Co,{add:U}),o(Oo,{users:I,add:M})]}),o(te,{label:c("dialogs-add-people-without-asking"),hint:c("dialogs-off-they-are-invited"),on:f,set:p}),o(te,{label:c("new-members-see-older"),on:h,set:m}),o("button",{type:"submit",class:"button button-wide",disabled:n.trim()===""||u,children:c("dialogs-create-group")})]})})}function Mm(){let t=e=>{(e.isComposing||e.keyCode===229)&&e.stopImmediatePropagation()};addEventListener("keydown",t,{capture:!0})}function Im(){addEventListener("keydown",t=>{let{target:e,key:n,altKey:r}=t;!(e instanceof HTMLSelectElement)||!n.startsWith("Arrow")||r||!("showPicker"in e)||(t.preventDefault(),e.showPicker())})}var E_={approved:"",asks_for_approval:c("devices-waits-for-your-approval"),without_keys:c("devices-cannot-read-your-messages")};function Rm({app:t,close:e}){let n=t.keys.devices.value,r=t.keys.warnings.value.findLast(({user:i,conversation:a})=>i===t.user&&a===void 0),s=x_(t,n);return C(()=>{t.keys.readDevices()},[]),o(Dt,{title:c("devices"),close:e,children:[o("p",{class:"hint",children:c("devices-use-iris-on-these")}),r&&o("p",{class:"hint is-wrong",children:[ke(r.at),": ",Ct(r,t.user)]}),!n&&o("span",{class:"skeleton skeleton-block",role:"status","aria-label":c("devices-loading-devices")}),o("ul",{class:"device-list",children:n?.map(i=>o(A_,{app:t,device:i,isSignedOut:s?.includes(i.device)===!1},i.device))}),t.session.isAccount&&o("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="addDevice",children:[o(S,{name:"devices"})," ",c("add-device")]}),t.keys.isReady.value&&o(qf,{app:t})]})}function x_(t,e){let[n,r]=y();return C(()=>{t.session.isAccount&&F("account/signed-in",{user:t.user}).then(s=>r(s.devices),()=>r(void 0))},[t,e]),n}function A_({app:t,device:e,isSignedOut:n}){let[r,s]=y(!1),{session:i,current:a,state:l}=e;return o("li",{class:"device",children:[o(S,{name:"devices"}),o("div",{class:"device-text",children:[o(O_,{app:t,device:e}),o("small",{title:i?c("devices-first-seen",{time:ke(i.registered_at)}):void 0,children:[a&&o("em",{children:[c("devices-this-browser")," "]}),n&&i?.online===!1&&o("em",{children:[c("devices-signed-out")," "]}),t.keys.isOn&&E_[l],i?i.online?o("span",{class:"is-online",children:c("devices-connected")}):c("devices-last-here",{time:ze(i.last_login)}):c("devices-will-leave-list-by")]})]}),l==="asks_for_approval"&&!a&&o("button",{type:"button",class:"button",onClick:()=>t.dialog.value="approve",children:c("approve")}),o(H,{icon:"trash",label:c("devices-revoke",{device:Qn(e)}),pressed:r,onClick:()=>s(!r)}),r&&o(C_,{app:t,device:e})]})}function C_({app:t,device:e}){let{current:n,state:r}=e,s=async i=>{let{encryption:a}=t.iris;await t.run(()=>r==="asks_for_approval"?a.refuse(e.device):t.keys.revoke(e.device,i),c("devices-device-is-removed")),await t.keys.readDevices()};return n?o(To,{label:c("sign-out"),text:c("devices-deletes-copy-messages-in"),act:()=>t.signOut()}):r!=="approved"?o(To,{label:c("devices-revoke-for-ever"),text:c("devices-device-is-signed-out"),act:()=>s(!1)}):o(A,{children:[o(To,{label:c("devices-revoke-for-ever"),text:c("devices-if-no-longer-use"),act:()=>s(!1)}),o(To,{label:c("revoke-as-lost-or"),text:c("devices-if-somebody-else-may"),isDanger:!0,act:()=>s(!0)})]})}function To({label:t,text:e,isDanger:n=!1,act:r}){let s=Yc();return o("div",{class:"device-choice",children:[o("p",{id:s,children:e}),o("button",{type:"button",class:`button ${n?"button-danger":"button-quiet is-danger"}`,"aria-describedby":s,onClick:()=>{r()},children:t})]})}function O_({app:t,device:e}){let[n,r]=y(),s=async()=>{let i=(n??"").trim();r(void 0),!(i===""||i===e.session?.label)&&(await t.run(()=>t.iris.devices.rename(e.device,i),c("renamed")),await t.keys.readDevices())};return e.session?n===void 0?o("button",{type:"button",class:"device-name",title:c("rename"),onClick:()=>r(e.session?.label??""),children:Qn(e)}):o("input",{class:"field field-small",autofocus:!0,"aria-label":c("devices-name-of-device"),maxLength:64,value:n,onInput:i=>r(i.currentTarget.value),onBlur:()=>{s()},onKeyDown:i=>{i.key==="Enter"&&i.currentTarget.blur()}}):o("span",{class:"device-name",children:c("devices-device-that-was-signed")})}var Nm=512,T_=[{policy:"open_history",label:c("new-members-see-older"),hint:c("group-settings-turning-off-takes-nothing")},{policy:"only_admins_write",label:c("group-settings-only-admins-write")},{policy:"members_describe",label:c("group-settings-all-members-change-name")},{policy:"members_invite",label:c("group-settings-all-members-invite-people")},{policy:"admins_add",label:c("group-settings-admins-add-people-without")},{policy:"members_add",label:c("group-settings-all-members-add-people")}];function Dm(t){let{role:e,policy:n,description:r,name:s}=t.about,[i,a]=y(!1),l=e==="owner"||e==="admin",u=l||e==="member"&&n.includes("members_describe");return o(A,{children:[u&&o(M_,{...t},s),o("div",{class:"group-description",children:[r!==""&&o("p",{dir:"auto",children:r}),u&&o("button",{type:"button",class:"link",onClick:()=>a(!0),children:r===""?c("group-settings-add-description"):c("group-settings-change-description")})]}),o(R_,{...t,isFixed:!l}),i&&o(I_,{...t,close:()=>a(!1)})]})}function M_({app:t,about:e,reload:n}){let[r,s]=y(e.name);return o("form",{class:"inline-form",onSubmit:i=>{i.preventDefault(),t.run(()=>t.iris.groups.rename(e.group,r.trim()),c("renamed")).then(n)},children:[o("input",{class:"field","aria-label":c("name-of-group"),dir:"auto",maxLength:100,value:r,onInput:i=>s(i.currentTarget.value)}),o("button",{type:"submit",class:"button",disabled:r.trim()===""||r.trim()===e.name,children:c("rename")})]})}function I_({app:t,about:e,reload:n,close:r}){let s=async i=>{let a=i.replace(/\r\n?/g,`
`).replaceAll("	"," ").trim(),l=new TextEncoder().encode(a).length-Nm;if(l>0)throw new W("invalid_group",c("group-settings-too-long-description-up",{max:String(Nm),excess:String(l)}));await t.iris.groups.describe(e.group,a),await n(),r(),D(c("group-settings-description-is-saved"))};return o(J,{title:c("group-settings-description-of-group"),close:r,isKept:!0,children:o(G,{attempts:K(),submit:i=>s(i("description")),children:[o("label",{children:[c("group-settings-description"),o("textarea",{class:"field",name:"description",rows:5,autofocus:!0,dir:"auto",defaultValue:e.description})]}),o("p",{class:"form-note",children:c("group-settings-members-invited-people-see")}),o("button",{type:"submit",class:"button",children:c("save")})]})})}function R_({app:t,about:e,reload:n,isFixed:r}){let[s,i]=y(),a=s??e.policy,l=async(u,d)=>{let f=[...a.filter(p=>p!==u),...d?[u]:[]];i(f),await t.run(()=>t.iris.groups.policy(e.group,f)),await n(),i(p=>p===f?void 0:p)};return o("details",{class:"group-policies",children:[o("summary",{children:c("group-settings-permissions")}),r&&o("p",{class:"hint",children:c("group-settings-only-admins-change-these")}),T_.map(({policy:u,...d})=>o(te,{...d,on:a.includes(u),disabled:r,set:f=>{l(u,f)}},u))]})}var Lm=100;function jm({app:t,chat:e}){let[n,r]=y(null),[s,i]=y(),[a,l]=y(),u=e.about.value,d=e.group??"",f=e.members.value,p=g=>t.run(async()=>{let R=await t.iris.groups.roster(d,Lm,g);e.members.value=g===void 0?R.items:[...e.members.value??[],...R.items],r(R.next),e.about.value=await t.iris.groups.get(d),await t.keys.readConversation(e)}),h=e.standing.value==="gone";C(()=>{h||a||p()},[d,e.lastSeq.value,a]);let m=u?.role,v=m==="owner"||m==="admin",E=g=>u?.policy.includes(g)??!1,_=v&&E("admins_add")||E("members_add"),T=m!=="invited"&&(v||E("members_invite")||_),M=g=>f?.some(R=>R.user===g),L=f&&n===null?e.encryption.value?.unconfirmed.filter(g=>!M(g))??[]:[];if(h)return null;let U=(g,R)=>{t.run(g,R).then(()=>p())},I=g=>_?t.iris.groups.add(d,g):t.iris.groups.invite(d,g),j=g=>U(()=>I(g),`${_?c("group-added"):c("invited")} ${O(g)}`),P=_?c("group-add"):c("group-invite"),B=async g=>{let R=await N_(t,d),z=g.filter(ne=>!R.has(ne));z.length===0?D(c("group-everybody-in-group-already")):l(z)},k=()=>i({title:c("group-leave-this-group"),text:c("group-get-no-further-messages",{name:e.name.value,successor:j_(m,u?.members)}),verb:c("group-leave"),work:()=>t.iris.groups.leave(d).then(()=>D(c("group-you-left-group")))});return o(A,{children:[u&&o(Dm,{app:t,about:u,reload:p}),T&&o(B_,{app:t,verb:P,isListed:M,bring:j,offerAll:B}),o("section",{"aria-label":c("members"),children:[o("h3",{children:f&&u?L_(n===null?f.length+L.length:u.members+u.invited):c("members")}),o("ul",{class:"member-list",children:[f?.map(g=>o(U_,{app:t,group:d,member:g,note:F_(e,g.user),mine:m,act:U,confirm:i},g.user)),L.map(g=>o("li",{class:"member",children:[o(ee,{name:O(g),size:"s"}),o("span",{class:"member-name",children:[o(Ee,{user:g}),o("small",{class:"member-note is-wrong",children:c("group-can-read-along-but")})]})]},g))]}),n!==null&&o("button",{type:"button",class:"link",onClick:()=>{p(n)},children:c("show-more")})]}),u&&m!=="invited"&&o(Vp,{app:t,group:d,isAdmin:v,lastChange:e.lastChange.value},d),o("button",{type:"button",class:"row-button is-danger",onClick:k,children:[o(S,{name:"leave"})," ",c("group-leave-group")]}),s&&o(Je,{...s,close:()=>i(void 0)}),a&&o(D_,{users:a,isAdding:_,admit:I,close:()=>l(void 0)})]})}async function N_(t,e){let n=new Set,r;do{let s=await t.iris.groups.roster(e,Lm,r);for(let{user:i}of s.items)n.add(i);r=s.next??void 0}while(r!==void 0);return n}function D_({users:t,isAdding:e,admit:n,close:r}){let[s]=y(()=>new Set(t)),[i,a]=y(0);C(()=>()=>s.clear(),[]);let l=async()=>{for(let f of s)await n(f),s.delete(f),a(p=>p+1)},u=t.length===1?c("group-1-person-not-in"):c("group-people-not-in-group",{count:t.length}),d=i===0?c("group-includes-anybody-who-left",{question:u}):c("group-of-done",{done:i,count:t.length});return o(Je,{title:c(e?"group-add-everybody-question":"group-invite-everybody-question"),text:d,verb:c(e?"group-add-everybody":"group-invite-everybody"),isHarmless:!0,work:l,close:r})}function L_(t){return c("group-member-members",{count:t})}function j_(t,e=0){return e===1&&t!=="invited"?c("group-last-one-so-nobody"):t==="owner"?c("group-another-member-becomes-owner"):""}function B_({app:t,verb:e,isListed:n,bring:r,offerAll:s}){let[i,a]=y(""),[l,u]=y(!1),{users:d,hasMore:f,everybody:p}=mr(t.user,er(t.chats.value.values())),{typed:h,matches:m}=cr(i,d),v=m.filter(M=>!n(M)),E=dr(h),_=M=>{a(""),r(M)},T=lr(i,h,_);return o(A,{children:[o("form",{class:"inline-form",onSubmit:M=>{M.preventDefault(),T()},children:[o("input",{class:"field",placeholder:c("name-of-person"),"aria-label":c("group-name-person-bring-in"),autocapitalize:"off",spellcheck:!1,value:i,onFocus:()=>u(!0),onInput:M=>a(M.currentTarget.value)}),o("button",{type:"submit",class:"button",disabled:E===void 0&&h.is!=="searching",children:e})]}),h.is!=="nothing"&&o(ur,{typed:h}),l&&o("div",{class:"pick-list pick-list-short",children:[h.is==="nothing"&&(v.length>1||f)&&o(Co,{add:()=>{t.run(()=>p().then(s))}}),o(Oo,{users:v,add:_})]})]})}function F_(t,e){let n=t.encryption.value;if(!n?.allows_plain)return n?.not_admitted.includes(e)?c("group-not-admitted-so-cannot"):t.awaited.includes(e)?c("invited-not-here-yet"):n?.without_keys.includes(e)?c("cannot-read-yet"):void 0}function U_({app:t,group:e,member:n,note:r,mine:s,act:i,confirm:a}){let{user:l,role:u}=n,d=l!==t.user&&(s==="owner"||s==="admin"&&(u==="member"||u==="invited")),f=O(l),p=()=>t.iris.groups.remove(e,l),h=v=>t.iris.groups.role(e,l,v),m=v=>{let E=v.value;if(E==="member"||E==="admin")return i(()=>h(E),c("group-changed"));v.value=u??"",a(E==="remove"?{title:c("group-remove",{name:f}),text:c("group-gets-no-further-messages",{name:f}),verb:c("group-remove-text"),work:p}:{title:c("group-make-owner",{name:f}),text:c("group-become-admin-only-can",{name:f}),verb:c("group-hand-over"),work:()=>h("owner")})};return o("li",{class:"member",children:[o(ee,{name:O(l),size:"s"}),o("span",{class:"member-name",children:[o(Ee,{user:l}),l===t.user&&o("small",{children:[" ",c("group-you")]}),u==="invited"&&o("small",{children:[" ",c("group-invited")]}),r&&o("small",{class:"member-note",children:r})]}),d&&u==="invited"?o("button",{type:"button",class:"link",onClick:()=>i(p,c("group-removed",{name:f})),children:c("group-withdraw")}):d?o("select",{class:"field field-small","aria-label":c("group-role-of",{user:l}),value:u,onChange:v=>m(v.currentTarget),children:[o("option",{value:"member",children:c("member")}),(s==="owner"||u==="admin")&&o("option",{value:"admin",children:c("group-admin")}),(s==="owner"||u==="owner")&&o("option",{value:"owner",children:c("owner")}),o("option",{value:"remove",children:c("group-remove-from-group")})]}):u!=="member"&&u!==null&&o("span",{class:"member-role",children:c("group-role",{role:u})})]})}function Bm(){return o("label",{class:"setting",children:[o("span",{class:"setting-text",children:[o("span",{children:c("panels-language")}),ye()!=="en"&&o("small",{children:c("panels-translation-note")})]}),o("select",{class:"field field-small",value:Uo(),onChange:t=>Cc(t.currentTarget.value),children:[o("option",{value:"system",children:c("panels-language-of-browser")}),Object.entries(Fo).map(([t,e])=>o("option",{value:t,lang:t,children:e},t))]})]})}var W_={unknown:"notify-not-in-front",off:"notify-not-in-front",on:"notify-reach-on",noAccount:"notify-reach-no-account",notInBrowser:"notify-reach-not-in-browser",notOnServer:"notify-reach-not-on-server",noAnswer:"notify-reach-no-answer"};function Fm({app:t}){let{notifications:e,wasAsked:n}=t.preferences.value,r=en()||["default","granted"].includes(Ue());if(!Ps.value||!t.session.isAccount||e||n||!r)return null;let s=i=>{document.querySelector(".chat-row")?.focus(),Ta(t,i)};return o("section",{class:"banner offer","aria-label":c("notify-offer-label"),children:[o("p",{children:en()?c("notify-offer-home-screen"):c("notify-offer")}),!en()&&o("button",{type:"button",class:"button",onClick:()=>s(!0),children:c("notify-offer-yes")}),o("button",{type:"button",class:"link",onClick:()=>s(!1),children:en()?c("notify-offer-close"):c("notify-offer-no")})]})}function Um({app:t}){let[e,n]=[t.preferences.value,Ue()],r=e.notifications&&n==="granted";C(()=>bf(t),[t]);let s=en()?c("notify-home-screen"):c("notify-unsupported"),i=c(W_[r||cn.value==="noAnswer"?cn.value:"unknown"]);return o(A,{children:[o(te,{label:c("notify-switch"),hint:n==="unsupported"?s:n==="denied"?c("notify-denied"):i,on:r,disabled:n==="unsupported"||n==="denied",set:a=>{Ta(t,a)}}),r&&o("label",{class:"setting",children:[o("span",{class:"setting-text",children:[o("span",{children:c("notify-shows")}),o("small",{children:c("notify-shows-hint")})]}),o("select",{class:"field field-small",value:Kn(e),onChange:a=>{vf(t,a.currentTarget.value)},children:Mu.map(a=>o("option",{value:a,children:c(`notify-detail-${a}`)},a))})]}),t.session.isAccount&&o(K_,{app:t})]})}function Wm({app:t,chat:e}){if(!e.muted.value)return null;let n=r=>{let s=()=>{e.mentionsMuted.value=!r};t.iris.flag(e.target,{mute_mentions:!r}).then(s,i=>D(ae(i)))};return o(te,{label:c("notify-mentions"),hint:c("notify-mentions-hint"),on:!e.mentionsMuted.value,set:n})}function K_({app:t}){let[e,n]=y([]),[r,s]=y(!1),i=async()=>{if(!r){s(!0),n([[c("notify-sending"),""]]);try{let[a,l]=await Promise.all([wf(t),t.iris.devices.list()]),u=d=>d===t.session.device?c("notify-this-browser"):l.find(f=>f.device===d)?.label??d;n(a.map(({device:d,result:f})=>[u(d),mt(`notify-result-${f}`)?c(`notify-result-${f}`):f]))}catch(a){n([[c("notify-test-failed"),a instanceof W?a.message:ae(a)]])}s(!1)}};return o("div",{class:"notification-test",children:[o("button",{type:"button",class:"link","aria-disabled":r,onClick:()=>{i()},children:c("notify-send-test")}),o("div",{role:"status",children:e.map(([a,l],u)=>o("p",{class:"setting-text",children:[o("span",{children:a})," ",o("small",{children:l})]},u))})]})}function Km({title:t,user:e,name:n,save:r,close:s}){return o(J,{title:t,close:s,children:o(G,{attempts:K(),submit:i=>r(i("name")).then(s),children:[o("label",{children:[c("rename-display-name"),o("input",{class:"field",name:"name",required:!0,autofocus:!0,dir:"auto",autocomplete:"off",defaultValue:n})]}),o("p",{class:"form-note",children:c("rename-everybody-sees-also-on",{user:e})}),o("button",{type:"submit",class:"button",children:c("save")})]})})}var cc="iris.theme",$m=matchMedia("(prefers-color-scheme: dark)");function hr(){try{let t=localStorage.getItem(cc);return t==="light"||t==="dark"?t:"system"}catch{return"system"}}function qm(t){try{localStorage.setItem(cc,t)}catch{}Mo(t)}function Mo(t){let e=t==="dark"||t==="system"&&$m.matches;document.documentElement.dataset.theme=e?"dark":"light",document.querySelector('meta[name="theme-color"]')?.setAttribute("content",e?"#17171b":"#f7f7fa")}function Hm(){Mo(hr()),$m.addEventListener("change",()=>Mo(hr())),addEventListener("storage",({key:t})=>t===cc&&Mo(hr()))}function Xm({app:t}){let e=()=>t.panel.value="none";switch(t.panel.value){case"settings":return o($_,{app:t,close:e});case"devices":return o(Rm,{app:t,close:e});case"encryption":return t.open.value?o(kp,{app:t,chat:t.open.value,close:e}):null;case"info":return t.open.value?o(X_,{app:t,close:e}):null;default:return null}}function $_({app:t,close:e}){let[n,r]=y(hr()),[s,i]=y(),a=t.preferences.value;C(()=>{t.run(async()=>i(await t.iris.settings()))},[]);let l=u=>{t.run(async()=>{await t.iris.changeSettings(u),i(await t.iris.settings())})};return o(Dt,{title:c("panels-settings"),close:e,children:[o("div",{class:"person-card",children:[o(ee,{name:O(t.user),size:"l"}),o("div",{children:[o("strong",{children:o(Ee,{user:t.user})}),o("small",{children:t.session.device}),t.session.isAccount&&o(q_,{user:t.user})]})]}),o("section",{"aria-label":c("panels-appearance"),children:[o("h3",{children:c("panels-appearance")}),o("div",{class:"segments",role:"radiogroup","aria-label":c("panels-theme"),children:["system","light","dark"].map(u=>o("label",{class:"segment",children:[o("input",{type:"radio",name:"theme",checked:n===u,onChange:()=>{qm(u),r(u)}}),o("span",{children:u==="system"?c("panels-as-system"):u==="light"?c("panels-light"):c("panels-dark")})]},u))}),o(Bm,{})]}),o("section",{"aria-label":c("panels-messages"),children:[o("h3",{children:c("panels-messages")}),o(Um,{app:t}),o(te,{label:c("panels-enter-sends"),hint:a.sendWithEnter?c("panels-shift-enter-make-new"):c("panels-ctrl-and-enter-send"),on:a.sendWithEnter,set:u=>{t.prefer({sendWithEnter:u})}})]}),s&&o("section",{"aria-label":c("panels-privacy"),children:[o("h3",{children:c("panels-privacy")}),o(te,{label:c("panels-read-receipts"),hint:c("panels-off-neither-give-nor"),on:s.read_receipts,set:u=>l({read_receipts:u})}),o(te,{label:c("panels-typing"),hint:c("panels-off-neither-show-nor"),on:s.typing,set:u=>l({typing:u})}),o("label",{class:"setting",children:[o("span",{class:"setting-text",children:[o("span",{children:c("panels-last-seen")}),o("small",{children:c("panels-who-sees-when-were")})]}),o("select",{class:"field field-small",value:s.last_seen,onChange:u=>l({last_seen:u.currentTarget.value}),children:[o("option",{value:"everybody",children:c("panels-everybody")}),o("option",{value:"contacts",children:c("panels-contacts")}),o("option",{value:"nobody",children:c("panels-nobody")})]})]})]}),t.keys.isReady.value&&o(H_,{app:t}),t.session.isAccount&&o(Bf,{app:t}),o("button",{type:"button",class:"row-button",onClick:()=>t.panel.value="devices",children:[o(S,{name:"devices"})," ",c("devices")]}),!t.keys.isOn&&o("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="turnOnEncryption",children:[o(S,{name:"lock"})," ",c("turn-on-encryption")]}),t.keys.isReady.value&&o("button",{type:"button",class:"row-button",onClick:()=>t.dialog.value="recoveryKey",children:[o(S,{name:"key"})," ",ao(t)]}),o("button",{type:"button",class:"row-button is-danger",onClick:()=>{t.signOut()},children:[o(S,{name:"leave"})," ",c("sign-out-of-this")]})]})}function q_({user:t}){let[e,n]=y(!1),r=s=>Xu(s).then(()=>D(c("panels-your-name-is-changed")));return o(A,{children:[o("button",{type:"button",class:"link",onClick:()=>n(!0),children:c("panels-change-your-name")}),e&&o(Km,{title:c("panels-change-your-name"),user:t,name:O(t),save:r,close:()=>n(!1)})]})}function H_({app:t}){let[e,n]=y(),{encryption:r}=t.iris,s=async()=>n(await r.isStrict());return C(()=>{t.run(s)},[]),o("section",{"aria-label":c("encryption"),children:[o("h3",{children:c("encryption")}),o(te,{label:c("panels-strict-checks"),hint:c("panels-for-those-who-do"),on:e??!1,disabled:e===void 0,set:i=>{t.keys.change(()=>r.setStrict(i).then(s))}})]})}function X_({app:t,close:e}){let n=t.open.value;if(!n)return null;let r=i=>{t.run(async()=>{await t.iris.flag(n.target,i),n.muted.value=i.mute??n.muted.value,n.pinned.value=i.pin??n.pinned.value,n.archived.value=i.archive??n.archived.value})},s=i=>{t.run(async()=>{await(i?t.iris.block(n.user??""):t.iris.unblock(n.user??"")),n.blocked.value=i})};return o(Dt,{title:n.isGroup?c("panels-group"):c("panels-contact"),close:e,children:[o("div",{class:"person-big",children:[o(ee,{name:n.name.value,size:"xl",group:n.isGroup,online:n.online.value}),o("h3",{children:n.name.value})]}),n.conversation!==void 0&&o("section",{"aria-label":c("panels-this-chat"),children:[o(te,{label:c("panels-mute"),on:n.muted.value,set:i=>r({mute:i})}),o(Wm,{app:t,chat:n}),o(te,{label:c("panels-pin-to-top"),on:n.pinned.value,set:i=>r({pin:i})}),o(te,{label:c("panels-archive"),on:n.archived.value,set:i=>r({archive:i})}),o(fm,{app:t,chat:n})]}),n.isGroup&&o(jm,{app:t,chat:n},n.key),!n.isGroup&&n.user!==t.user&&o("button",{type:"button",class:"row-button is-danger",onClick:()=>s(!n.blocked.value),children:[o(S,{name:"block"})," ",c(n.blocked.value?"panels-unblock":"panels-block",{name:n.name.value})]})]})}function zm({users:t,profile:e,choose:n,signedIn:r}){let{name:s,only_provider:i}=dn();return o("main",{class:"screen",children:[o(he,{size:64}),o("h1",{children:c("screens-welcome-to-iris")}),s!==null&&o("p",{children:c("screens-sign-in-to",{organisation:s})}),t.length>0&&o(A,{children:[o("p",{children:c("screens-go-on-as")}),o("div",{class:"screen-users",children:t.map(a=>o("button",{type:"button",class:"pick",onClick:()=>n(a),children:[o(ee,{name:a}),a]},a))})]}),o(Ua,{profile:e,signedIn:r,children:o(La,{profile:e,signedIn:r})}),o(jf,{}),!i&&o("p",{class:"hint",children:c("screens-new-here-or-lost")})]})}function Gm({session:t,profile:e,signedIn:n}){let r=()=>e.signOut(t).then(()=>location.reload(),console.error),{user:s,device:i}=t,[a,l]=y();return C(()=>{F("suspension",{user:s,device:i}).then(({suspended:u})=>l(u),()=>l(!1))},[]),o("main",{class:"screen","aria-live":"assertive",children:[o(he,{size:64}),o("h1",{children:a?c("screens-your-account-is-suspended"):c("screens-you-were-signed-out")}),a&&o("p",{children:c("screens-signing-in-works-again")}),a===!1&&o("p",{children:c("screens-sign-in-again-go")}),o(Ua,{profile:e,user:t.user,signedIn:n,children:o(La,{profile:e,user:t.user,signedIn:n})}),o("button",{type:"button",class:"link",onClick:()=>{r()},children:c("screens-delete-messages-from-browser",{user:t.user})})]})}function Jm(t){let{session:e,code:n,profile:r}=t,{title:s,text:i,again:a}=z_(n,e);return C(()=>{n==="device_revoked"&&r.signOut(e).then(Cs,console.error)},[n]),o("main",{class:"screen","aria-live":"assertive",children:[o("span",{class:"screen-icon",children:o(S,{name:a===void 0?"key":"alert",size:36})}),o("h1",{children:s}),o("p",{children:i}),a!==void 0&&o("button",{type:"button",class:"button",onClick:()=>location.reload(),children:a})]})}function z_(t,{user:e,isAccount:n}){if(n&&t==="device_revoked")return{title:c("screens-this-browser-was-signed"),text:c("screens-or-administrator-removed-from"),again:c("screens-sign-in-again")};if(n&&t==="bad_token")return{title:c("screens-iris-had-to-stop"),text:c("screens-you-are-still-signed"),again:c("screens-load-again")};let r=c("screens-whoever-runs-server-makes",{user:e});switch(t){case"token_expired":return{title:c("screens-sign-in-link-run"),text:c("screens-links-last-at-most",{ask:r})};case"bad_token":case"token_revoked":return{title:c("screens-sign-in-link-not"),text:c("screens-your-messages-are-kept",{ask:r})};case"wrong_device":return{title:c("screens-link-for-another-device"),text:c("screens-each-sign-in-link")};case"device_revoked":return{title:c("screens-this-browser-was-signed"),text:c("screens-removed-from-devices-so",{user:e})};case"too_many_devices":return{title:c("screens-too-many-devices"),text:c("screens-as-many-devices-as",{user:e}),again:c("try-again")};case"replaced":return{title:c("screens-open-elsewhere"),text:c("screens-device-connected-from-another"),again:c("screens-use-it-here")};case"invalid_name":return{title:c("screens-this-link-does-not"),text:c("screens-name-in-not-possible",{ask:r})};default:return{title:c("screens-iris-had-to-stop"),text:me(t),again:c("screens-load-again")}}}function Vm({app:t}){return o("div",{class:"notice",role:"alert",children:[o("div",{children:[o("strong",{children:c("screens-browser-could-not-keep")}),o("p",{children:c("screens-storage-full-switched-off")})]}),o("button",{type:"button",class:"button",onClick:()=>{t.startAgain()},children:c("screens-load-again")})]})}function Ym({hasStorage:t}){return o("main",{class:"screen","aria-live":"assertive",children:[o("span",{class:"screen-icon",children:o(S,{name:"alert",size:36})}),o("h1",{children:t?c("screens-iris-could-not-start"):c("screens-browser-keeps-nothing-for")}),o("p",{children:t?c("screens-part-page-did-not"):c("screens-storage-switched-off-for")}),o("button",{type:"button",class:"button",onClick:()=>location.reload(),children:c("screens-load-again")})]})}function Zm(){return o("main",{class:"screen","aria-live":"assertive",children:[o("span",{class:"screen-icon",children:o(S,{name:"alert",size:36})}),o("h1",{children:c("screens-browser-used-another-version")}),o("p",{children:c("screens-version-cannot-read-what")}),o("button",{type:"button",class:"button",onClick:()=>location.reload(),children:c("screens-load-again")})]})}function Qm(){return o("main",{class:"screen","aria-live":"assertive",children:[o(he,{size:64}),o("h1",{children:c("screens-iris-was-updated")}),o("p",{children:c("screens-close-other-tabs-windows")})]})}function eh({app:t}){let e=$(null),n=t.list.value,r=t.filter.value.trim(),s=Va(t,r),i=a=>{let l={ArrowDown:1,ArrowUp:-1}[a.key];if(l===void 0)return;let u=[...e.current?.querySelectorAll(".chat-row, .hit")??[]],d=u.indexOf(document.activeElement);u[d<0?0:d+l]?.focus(),a.preventDefault()};return o("nav",{class:"sidebar","aria-label":c("list-chats"),onKeyDown:i,children:[o("header",{class:"bar sidebar-head",children:[o(he,{}),o("h2",{children:t.showArchived.value?c("list-archived"):c("list-chats")}),o(H,{icon:"devices",label:c("devices"),onClick:()=>t.panel.value="devices"}),o(H,{icon:"settings",label:c("list-settings"),onClick:()=>t.panel.value="settings"}),o(H,{icon:"compose",label:c("list-new-chat"),class:"accent",onClick:()=>t.dialog.value="newChat"})]}),o("label",{class:"search",children:[o(S,{name:"search",size:17}),o("input",{type:"search",placeholder:c("list-search"),"aria-label":c("list-search-label"),autocomplete:"off",spellcheck:!1,value:t.filter.value,onInput:a=>t.filter.value=a.currentTarget.value})]}),o(G_,{app:t}),!t.open.value&&o(ho,{app:t}),o(Lf,{app:t}),o(Fm,{app:t}),o(yp,{app:t}),o(Kf,{app:t}),o("div",{class:"chat-list",ref:e,children:[n.length>0&&o("div",{role:"list",children:n.map(a=>o(J_,{app:t,chat:a},a.key))}),s?o(Mp,{app:t,text:r,results:s,hasChats:n.length>0}):n.length===0&&o(Z_,{app:t})]}),(t.hasArchived.value||t.showArchived.value)&&o("button",{type:"button",class:"archive-link",onClick:()=>t.showArchived.value=!t.showArchived.value,children:[o(S,{name:t.showArchived.value?"back":"archive",size:18}),t.showArchived.value?c("list-all-chats"):c("list-archived")]}),o(so,{app:t})]})}function G_({app:t}){let{status:e,reason:n}=t.state.value;if(e!=="connecting"&&t.keys.isServerOld)return o("p",{class:"banner",role:"status",children:c("list-server-too-old")});if(e!=="connecting"&&t.keys.status.value?.status!=="setting_up")return null;let s=n?.code==="unavailable"||!navigator.onLine?c("list-offline"):n?me(n.code):c("list-connecting");return o("p",{class:"banner",role:"status",children:[o("span",{class:"spinner","aria-hidden":"true"}),s]})}function J_({app:t,chat:e}){let{unread:n}=e,r=e.name.value,s=t.open.value===e,i=(e.newest.value?.item??e.last.value)?.sent_at;return o("div",{role:"listitem",children:o("button",{type:"button",class:`chat-row${s?" is-open":""}${n>0?" has-unread":""}`,"aria-current":s?"true":void 0,onClick:()=>t.openChat(e),children:[o(ee,{name:r,group:e.isGroup,online:e.online.value}),o("span",{class:"chat-row-text",children:[o("span",{class:"chat-row-line",children:[o("span",{class:"chat-row-name",children:r}),e.muted.value&&o(S,{name:"mute",size:14}),e.pinned.value&&o(S,{name:"pin",size:14}),i?o("time",{class:"chat-row-time",children:ze(i)}):null]}),o("span",{class:"chat-row-line",children:[o(V_,{app:t,chat:e}),e.isMentioned&&o("span",{class:"badge badge-mention",role:"img","aria-label":c("list-mentioned"),title:c("list-mentioned"),children:"@"}),n>0&&o("span",{class:`badge${e.muted.value?" badge-quiet":""}`,"aria-label":c("list-unread",{count:n}),children:n>99?"99+":n})]})]})]})})}function V_({app:t,chat:e}){if(e.typing.value.size>0)return o("span",{class:"chat-row-preview is-typing",children:c("chat-typing")});if(e.draft.value!==""&&t.open.value!==e)return o("span",{class:"chat-row-preview",children:[o("em",{children:c("list-draft")})," ",e.draft.value]});let n=!!e.waiting.value.findLast(Ot)?.failed;return n||e.lost.value.length>0&&e.unread===0?o("span",{class:"chat-row-preview is-failed",children:[o(ft,{state:"failed"}),n?c("ticks-failed"):c("list-lost")]}):o("span",{class:"chat-row-preview",children:e.standing.value==="invited"?c("list-invited"):o(Y_,{app:t,chat:e})})}function Y_({app:t,chat:e}){let n=e.last.value,{item:r,upTo:s=0}=e.newest.value??{},i=n!==void 0&&n.seq>s&&!r?.sending,a=(l,u)=>o(A,{children:[l.from===t.user&&o(ft,{state:Ss(e,l)}),l.from!==t.user&&e.isGroup&&o("span",{class:"chat-row-from",children:[O(l.from),": "]}),u]});return i&&yd(n)?c("list-unreadable"):i&&"change"in n?Qt(n,n.from,t.user):i&&n.notice?Yi(n.notice):i&&!hd(n)&&!("kind"in n&&n.kind===0)?a(n,Ts(n)):r?r.type==="lost"?c("list-unreadable"):at(r)||r.type==="deleted"?ce(r,t.user):a(r,ce(r,t.user)):i||!e.newest.value?o("span",{class:"skeleton"}):c("list-no-messages")}function Z_({app:t}){return t.isListed.value?o("div",{class:"list-empty",children:[o("p",{children:t.showArchived.value?c("list-no-archived"):c("list-no-chats")}),!t.showArchived.value&&o(Df,{}),!t.showArchived.value&&o("button",{type:"button",class:"button",onClick:()=>t.dialog.value="newChat",children:c("list-start")})]}):o("div",{class:"list-skeleton","aria-label":c("list-loading"),role:"status",children:[0,1,2,3,4].map(e=>o("span",{class:"row-skeleton",children:[o("span",{class:"skeleton skeleton-round"}),o("span",{class:"row-skeleton-text",children:[o("span",{class:"skeleton"}),o("span",{class:"skeleton"})]})]},e))})}var Ke=w(o(Io,{}));function Q_(){return Ke.value}function Io(){return o("main",{class:"screen","aria-label":c("main-starting"),"aria-busy":"true",children:o(he,{size:64})})}function ek({user:t}){return C(()=>dd(t),[t]),o(Io,{})}function tk({app:t}){let{status:e,reason:n}=t.state.value,r=t.open.value,s=t.panel.value,i=t.tokens.ended.value,a=i||(n?.code??"");if(e==="closed"||t.isSigningOut.value)return o(Io,{});let l=t.hasNoStorage.value,{isAccount:u}=t.session;if(u&&(a==="no_session"||a==="token_revoked"))return o(ek,{user:t.user});if(!l&&(e==="stopped"||i!==""||a==="token_expired"&&!u))return o(Jm,{session:t.session,code:a,profile:t.profile});if(t.recovery.isOpening.value&&!n&&!l)return o(Io,{});let d=t.keys.status.value;return!l&&(d?.status==="waiting_for_approval"||d?.status==="removed")?o(Hf,{app:t,status:d}):o("main",{class:`page${r?" has-open":""}${s==="none"?"":" has-panel"}`,"aria-label":`Iris: ${t.user}`,children:[o("h1",{class:"unseen",children:"Iris"}),o(eh,{app:t}),r?o(mm,{app:t,chat:r}):o(hm,{app:t}),o(Xm,{app:t}),o(Tm,{app:t}),o(io,{}),l?o(Vm,{app:t}):o(Xf,{app:t}),t.dialog.value==="none"&&o(un,{})]})}async function lc(t,e,n){let r=await Ys.start(t,e,n);Ke.value=o(tk,{app:r}),yf(r),af(),rf(r),ie(()=>{r.keys.isReady.value&&e.dropInvitationKey(t.user).catch(()=>{})}),ie(()=>{let{unread:i}=r,a=r.open.value?.name.value;document.title=`${i.value>0?`(${i.value}) `:""}${a===void 0?"Iris":`${a} · Iris`}`});let s=X(()=>["syncing","live"].includes(r.state.value.status));t.isAccount&&ie(()=>{s.value&&Yd(r.iris).catch(()=>{})}),addEventListener("keydown",i=>{i.key==="Escape"&&!document.querySelector("dialog[open]")&&r.closeTop(),i.key==="k"&&(i.ctrlKey||i.metaKey)&&(i.preventDefault(),document.querySelector(".search input")?.focus())})}function nk(t,e,n){let r=o(Gm,{session:t,profile:e,signedIn:n});Ke.value=r,e.listen(({kind:s,user:i})=>{Ke.value===r&&i===t.user&&(s==="signedIn"||s==="signedOut")&&location.reload()})}async function rk(){Hm(),Hd(),Mm(),Im(),gf();let t=document.getElementById("app");t&&Uc(o(Q_,{}),t),addEventListener("hashchange",()=>(pd()||Ea())&&location.reload()),ll();let e=await xs.open(()=>Ke.value=o(Qm,{})),n=p=>lc(p,e).catch(uc),r=fd(),s=mf();if(s){Ke.value=o(If,{answer:s,profile:e,signedIn:n});return}let i=od();if(i!==void 0){Ke.value=o(Rf,{link:i,profile:e,signedIn:n});return}let a=Gd();if(a){Ke.value=o(zf,{scanned:a,profile:e,signedIn:n});return}let l=await ud(e);if(l?.session.user===r)return nk(l.session,e,n);if(l)return lc(l.session,e,l.recovery);let u=async p=>{Me(p);let h=await e.session(p);h&&await lc(h,e)},d=await e.users(),[f]=d;if(f!==void 0&&d.length===1&&(await e.session(f))?.isAccount)return u(f);Ke.value=o(zm,{users:d,profile:e,signedIn:n,choose:p=>{u(p).catch(uc)}})}function uc(t){console.error("iris: the page cannot start",t),Ke.value=t instanceof xt?o(Zm,{}):o(Ym,{hasStorage:!(t instanceof Jn)})}rk().catch(uc);
