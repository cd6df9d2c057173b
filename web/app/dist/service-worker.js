"use strict";(()=>{var p={name:"vGiB88xpryt+vsJSUuciO60Jz4LcUpzwn9u1mXwQ62w=",files:{"/":"sha256-aTXzx4tcI0B9gTe/oS07t6dvXqHUtOpBJrbrgAG/XYU=","/assets/emoji-de.json":"sha256-8i1GnVz0EIITtYVK+dA5rdlzhUoKsD8mAtt1ZhVBJ2g=","/assets/emoji-en.json":"sha256-dUEL+szt0TWUYmoUywTQMC3l1r0x0KaCZn10HTdn+tc=","/assets/icon-192.png":"sha256-I8tJzrC2tSWoNjmKdOKSmFlnThFfrf/XhKHrMtpVgGU=","/assets/icon-512.png":"sha256-5QFWI/rp2bHlDnCCE4bUI0C0dlfdmWxm5aAN5ho6CZ8=","/assets/icon-maskable.png":"sha256-bn8m2+tmZXxBPNXfFtO2HRNTnxdQWn6xCOHU7jo8cAU=","/assets/icon.svg":"sha256-BygNwBQ5tl1n/v6NwSox+gkbuEg1G4X4iWGd4WqS6zA=","/assets/iris.css":"sha256-rDyStaPx6yLXWEaXV7zBnipHZb3ixIkH4Eo4BtMYzjg=","/assets/iris.js":"sha256-5Z6bM613Kz+rTh+5FESGgRqLeXwk1NxW2j+3ggAdLWU=","/assets/iris.webmanifest":"sha256-N3jg8ADDzs4TQ2Q8DQ/y/GIX7f3LCeVogKraHJW+cyQ=","/assets/iris_client_web_bg.wasm":"sha256-a29lrkJ7AcHRMGlBPG1lpTddj/uDMiuF0qQxR80+amg=","/assets/password.js":"sha256-aKsVBli424afQPXKprU17aguXB+InSlngLsDQePNzcg=","/assets/ticker.js":"sha256-T5vUJLkpqNPa2KaiW61r6j22tXB1s1qZVUAqRY5dPQI=","/assets/words-de.txt":"sha256-+vV+zHteLrsWbI/oIb1+xGnjgUo1L+v3kGj294rcowk="}};var F=class{constructor(e){this.value=e}valueOf(){return this.value}},S=class extends F{constructor(e="???"){super(e)}toString(e){return`{${this.value}}`}},M=class extends F{constructor(e,t={}){super(e),this.opts=t}toString(e){if(e)try{return e.memoizeIntlObject(Intl.NumberFormat,this.opts).format(this.value)}catch(t){e.reportError(t)}return this.value.toString(10)}},L=class n extends F{static supportsValue(e){if(typeof e=="number"||e instanceof Date)return!0;if(e instanceof F)return n.supportsValue(e.valueOf());if("Temporal"in globalThis){let t=globalThis.Temporal;if(e instanceof t.Instant||e instanceof t.PlainDateTime||e instanceof t.PlainDate||e instanceof t.PlainMonthDay||e instanceof t.PlainTime||e instanceof t.PlainYearMonth)return!0}return!1}constructor(e,t={}){e instanceof n?(t={...e.opts,...t},e=e.value):e instanceof F&&(e=e.valueOf()),typeof e=="object"&&"calendarId"in e&&t.calendar===void 0&&(t={...t,calendar:e.calendarId}),super(e),this.opts=t}[Symbol.toPrimitive](e){return e==="string"?this.toString():this.toNumber()}toNumber(){let e=this.value;if(typeof e=="number")return e;if(e instanceof Date)return e.getTime();if("epochMilliseconds"in e)return e.epochMilliseconds;if("toZonedDateTime"in e)return e.toZonedDateTime("UTC").epochMilliseconds;throw new TypeError("Unwrapping a non-number value as a number")}toString(e){if(e)try{return e.memoizeIntlObject(Intl.DateTimeFormat,this.opts).format(this.value)}catch(t){e.reportError(t)}return typeof this.value=="number"||this.value instanceof Date?new Date(this.value).toISOString():this.value.toString()}};var In=100,li="⁨",ui="⁩";function fi(n,e,t){if(t===e||t instanceof M&&e instanceof M&&t.value===e.value)return!0;if(e instanceof M&&typeof t=="string"){let r=n.memoizeIntlObject(Intl.PluralRules,e.opts).select(e.value);if(t===r)return!0}return!1}function Mn(n,e,t){return e[t]?se(n,e[t].value):(n.reportError(new RangeError("No default")),new S)}function Tt(n,e){let t=[],r=Object.create(null);for(let s of e)s.type==="narg"?r[s.name]=pe(n,s.value):t.push(pe(n,s));return{positional:t,named:r}}function pe(n,e){switch(e.type){case"str":return e.value;case"num":return new M(e.value,{minimumFractionDigits:e.precision});case"var":return mi(n,e);case"mesg":return pi(n,e);case"term":return hi(n,e);case"func":return gi(n,e);case"select":return yi(n,e);default:return new S}}function mi(n,{name:e}){let t;if(n.params)if(Object.prototype.hasOwnProperty.call(n.params,e))t=n.params[e];else return new S(`$${e}`);else if(n.args&&Object.prototype.hasOwnProperty.call(n.args,e))t=n.args[e];else return n.reportError(new ReferenceError(`Unknown variable: $${e}`)),new S(`$${e}`);if(t instanceof F)return t;switch(typeof t){case"string":return t;case"number":return new M(t);case"object":if(L.supportsValue(t))return new L(t);default:return n.reportError(new TypeError(`Variable type not supported: $${e}, ${typeof t}`)),new S(`$${e}`)}}function pi(n,{name:e,attr:t}){let r=n.bundle._messages.get(e);if(!r)return n.reportError(new ReferenceError(`Unknown message: ${e}`)),new S(e);if(t){let s=r.attributes[t];return s?se(n,s):(n.reportError(new ReferenceError(`Unknown attribute: ${t}`)),new S(`${e}.${t}`))}return r.value?se(n,r.value):(n.reportError(new ReferenceError(`No value: ${e}`)),new S(e))}function hi(n,{name:e,attr:t,args:r}){let s=`-${e}`,i=n.bundle._terms.get(s);if(!i)return n.reportError(new ReferenceError(`Unknown term: ${s}`)),new S(s);if(t){let a=i.attributes[t];if(a){n.params=Tt(n,r).named;let c=se(n,a);return n.params=null,c}return n.reportError(new ReferenceError(`Unknown attribute: ${t}`)),new S(`${s}.${t}`)}n.params=Tt(n,r).named;let o=se(n,i.value);return n.params=null,o}function gi(n,{name:e,args:t}){let r=n.bundle._functions[e];if(!r)return n.reportError(new ReferenceError(`Unknown function: ${e}()`)),new S(`${e}()`);if(typeof r!="function")return n.reportError(new TypeError(`Function ${e}() is not callable`)),new S(`${e}()`);try{let s=Tt(n,t);return r(s.positional,s.named)}catch(s){return n.reportError(s),new S(`${e}()`)}}function yi(n,{selector:e,variants:t,star:r}){let s=pe(n,e);if(s instanceof S)return Mn(n,t,r);for(let i of t){let o=pe(n,i.key);if(fi(n,s,o))return se(n,i.value)}return Mn(n,t,r)}function At(n,e){if(n.dirty.has(e))return n.reportError(new RangeError("Cyclic reference")),new S;n.dirty.add(e);let t=[],r=n.bundle._useIsolating&&e.length>1;for(let s of e){if(typeof s=="string"){t.push(n.bundle._transform(s));continue}if(n.placeables++,n.placeables>In)throw n.dirty.delete(e),new RangeError(`Too many placeables expanded: ${n.placeables}, max allowed is ${In}`);r&&t.push(li),t.push(pe(n,s).toString(n)),r&&t.push(ui)}return n.dirty.delete(e),t.join("")}function se(n,e){return typeof e=="string"?n.bundle._transform(e):At(n,e)}var Ue=class{constructor(e,t,r){this.dirty=new WeakSet,this.params=null,this.placeables=0,this.bundle=e,this.errors=t,this.args=r}reportError(e){if(!this.errors||!(e instanceof Error))throw e;this.errors.push(e)}memoizeIntlObject(e,t){let r=this.bundle._intls.get(e);r||(r={},this.bundle._intls.set(e,r));let s=JSON.stringify(t);return r[s]||(r[s]=new e(this.bundle.locales,t)),r[s]}};function It(n,e){let t=Object.create(null);for(let[r,s]of Object.entries(n))e.includes(r)&&(t[r]=s.valueOf());return t}var Rn=["unitDisplay","currencyDisplay","useGrouping","minimumIntegerDigits","minimumFractionDigits","maximumFractionDigits","minimumSignificantDigits","maximumSignificantDigits"];function Nn(n,e){let t=n[0];if(t instanceof S)return new S(`NUMBER(${t.valueOf()})`);if(t instanceof M)return new M(t.valueOf(),{...t.opts,...It(e,Rn)});if(t instanceof L)return new M(t.toNumber(),{...It(e,Rn)});throw new TypeError("Invalid argument to NUMBER")}var wi=["dateStyle","timeStyle","fractionalSecondDigits","dayPeriod","hour12","weekday","era","year","month","day","hour","minute","second","timeZoneName"];function Cn(n,e){let t=n[0];if(t instanceof S)return new S(`DATETIME(${t.valueOf()})`);if(t instanceof L||t instanceof M)return new L(t,It(e,wi));throw new TypeError("Invalid argument to DATETIME")}var jn=new Map;function Un(n){let e=Array.isArray(n)?n.join(" "):n,t=jn.get(e);return t===void 0&&(t=new Map,jn.set(e,t)),t}var he=class{constructor(e,{functions:t,useIsolating:r=!0,transform:s=i=>i}={}){this._terms=new Map,this._messages=new Map,this.locales=Array.isArray(e)?e:[e],this._functions={NUMBER:Nn,DATETIME:Cn,...t},this._useIsolating=r,this._transform=s,this._intls=Un(e)}hasMessage(e){return this._messages.has(e)}getMessage(e){return this._messages.get(e)}addResource(e,{allowOverrides:t=!1}={}){let r=[];for(let s=0;s<e.body.length;s++){let i=e.body[s];if(i.id.startsWith("-")){if(t===!1&&this._terms.has(i.id)){r.push(new Error(`Attempt to override an existing term: "${i.id}"`));continue}this._terms.set(i.id,i)}else{if(t===!1&&this._messages.has(i.id)){r.push(new Error(`Attempt to override an existing message: "${i.id}"`));continue}this._messages.set(i.id,i)}}return r}formatPattern(e,t=null,r=null){if(typeof e=="string")return this._transform(e);let s=new Ue(this,r,t);try{return At(s,e).toString(s)}catch(i){if(s.errors&&i instanceof Error)return s.errors.push(i),new S().toString(s);throw i}}};var Mt=/^(-?[a-zA-Z][\w-]*) *= */gm,Dn=/\.([a-zA-Z][\w-]*) *= */y,bi=/\*?\[/y,Rt=/(-?[0-9]+(?:\.([0-9]+))?)/y,_i=/([a-zA-Z][\w-]*)/y,Bn=/([$-])?([a-zA-Z][\w-]*)(?:\.([a-zA-Z][\w-]*))?/y,vi=/^[A-Z][A-Z0-9_-]*$/,De=/([^{}\n\r]+)/y,Si=/([^\\"\n\r]*)/y,Fn=/\\([\\"])/y,Ln=/\\u([a-fA-F0-9]{4})|\\U([a-fA-F0-9]{6})/y,Ei=/^\n+/,Wn=/ +$/,Pi=/ *\r?\n/g,xi=/( *)$/,ki=/{\s*/y,Kn=/\s*}/y,Oi=/\[\s*/y,Ti=/\s*] */y,Ai=/\s*\(\s*/y,Ii=/\s*->\s*/y,Mi=/\s*:\s*/y,Ri=/\s*,?\s*/y,Ni=/\s+/y,ge=class{constructor(e){this.body=[],Mt.lastIndex=0;let t=0;for(;;){let h=Mt.exec(e);if(h===null)break;t=Mt.lastIndex;try{this.body.push(c(h[1]))}catch(w){if(w instanceof SyntaxError)continue;throw w}}function r(h){return h.lastIndex=t,h.test(e)}function s(h,w){if(e[t]===h)return t++,!0;if(w)throw new w(`Expected ${h}`);return!1}function i(h,w){if(r(h))return t=h.lastIndex,!0;if(w)throw new w(`Expected ${h.toString()}`);return!1}function o(h){h.lastIndex=t;let w=h.exec(e);if(w===null)throw new SyntaxError(`Expected ${h.toString()}`);return t=h.lastIndex,w}function a(h){return o(h)[1]}function c(h){let w=u(),P=d();if(w===null&&Object.keys(P).length===0)throw new SyntaxError("Expected message value or attributes");return{id:h,value:w,attributes:P}}function d(){let h=Object.create(null);for(;r(Dn);){let w=a(Dn),P=u();if(P===null)throw new SyntaxError("Expected attribute value");h[w]=P}return h}function u(){let h;if(r(De)&&(h=a(De)),e[t]==="{"||e[t]==="}")return m(h?[h]:[],1/0);let w=Tn();return w?h?m([h,w],w.length):(w.value=Ot(w.value,Ei),m([w],w.length)):h?Ot(h,Wn):null}function m(h=[],w){for(;;){if(r(De)){h.push(a(De));continue}if(e[t]==="{"){h.push(y());continue}if(e[t]==="}")throw new SyntaxError("Unbalanced closing brace");let B=Tn();if(B){h.push(B),w=Math.min(w,B.length);continue}break}let P=h.length-1,X=h[P];typeof X=="string"&&(h[P]=Ot(X,Wn));let me=[];for(let B of h)B instanceof Be&&(B=B.value.slice(0,B.value.length-w)),B&&me.push(B);return me}function y(){i(ki,SyntaxError);let h=b();if(i(Kn))return h;if(i(Ii)){let w=k();return i(Kn,SyntaxError),{type:"select",selector:h,...w}}throw new SyntaxError("Unclosed placeable")}function b(){if(e[t]==="{")return y();if(r(Bn)){let[,h,w,P=null]=o(Bn);if(h==="$")return{type:"var",name:w};if(i(Ai)){let X=E();if(h==="-")return{type:"term",name:w,attr:P,args:X};if(vi.test(w))return{type:"func",name:w,args:X};throw new SyntaxError("Function names must be all upper-case")}return h==="-"?{type:"term",name:w,attr:P,args:[]}:{type:"mesg",name:w,attr:P}}return I()}function E(){let h=[];for(;;){switch(e[t]){case")":return t++,h;case void 0:throw new SyntaxError("Unclosed argument list")}h.push(T()),i(Ri)}}function T(){let h=b();return h.type!=="mesg"?h:i(Mi)?{type:"narg",name:h.name,value:I()}:h}function k(){let h=[],w=0,P;for(;r(bi);){s("*")&&(P=w);let X=v(),me=u();if(me===null)throw new SyntaxError("Expected variant value");h[w++]={key:X,value:me}}if(w===0)return null;if(P===void 0)throw new SyntaxError("Expected default variant");return{variants:h,star:P}}function v(){i(Oi,SyntaxError);let h;return r(Rt)?h=H():h={type:"str",value:a(_i)},i(Ti,SyntaxError),h}function I(){if(r(Rt))return H();if(e[t]==='"')return ai();throw new SyntaxError("Invalid expression")}function H(){let[,h,w=""]=o(Rt),P=w.length;return{type:"num",value:parseFloat(h),precision:P}}function ai(){s('"',SyntaxError);let h="";for(;;){if(h+=a(Si),e[t]==="\\"){h+=ci();continue}if(s('"'))return{type:"str",value:h};throw new SyntaxError("Unclosed string literal")}}function ci(){if(r(Fn))return a(Fn);if(r(Ln)){let[,h,w]=o(Ln),P=parseInt(h||w,16);return P<=55295||57344<=P?String.fromCodePoint(P):"�"}throw new SyntaxError("Unknown escape sequence")}function Tn(){let h=t;switch(i(Ni),e[t]){case".":case"[":case"*":case"}":case void 0:return!1;case"{":return An(e.slice(h,t))}return e[t-1]===" "?An(e.slice(h,t)):!1}function Ot(h,w){return h.replace(w,"")}function An(h){let w=h.replace(Pi,`
`),P=xi.exec(h)[1].length;return new Be(w,P)}}},Be=class{constructor(e,t){this.value=e,this.length=t}};var Ci={en:"English",de:"Deutsch"},ie=Nt("en",`blocks-verb = Block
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
`);function Nt(n,e){let t=new he(n,{useIsolating:!1});return t.addResource(new ge(e)),t}function x(n,e={}){let t=ie.getMessage(n)?.value;return t?ie.formatPattern(t,e,[]):n}function Fe(n){return ie.hasMessage(n)}function ji(){return ie.locales[0]}function qn(n){return n.map(t=>t.toLowerCase().split("-")[0]??"").find(t=>Object.hasOwn(Ci,t))??"en"}async function $n(n,e=fetch){if(n!==ji()){if(n==="en"){ie=Nt("en",`blocks-verb = Block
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
`);return}try{let t=await e(`/assets/words-${n}.txt`);t.ok&&(ie=Nt(n,await t.text()))}catch(t){console.error("iris: the catalogue cannot be loaded",t)}}}function Hn(n){return Fe(`error-${n}`)?x(`error-${n}`):x("error-unknown")}var Ui=/([\p{M}\p{Join_Control}]{30})[\p{M}\p{Join_Control}]+/gu;function ye(n){return n.replace(Ui,"$1")}function z(n){return n.replace(/[\u202a-\u202e\u2066-\u2069]/g,"").replace(/[\u2028\u2029]/g," ")}var we=class extends Error{constructor(t,r,s={}){super(r);this.code=t;this.fields=s}code;fields};var Di=["busy","data_corrupt","draining","rate_limited","storage_full","too_many_devices","unavailable"],Bi=["name","title","label","taken_by"],Gn;async function Y(n,e){let t="user"in e&&e.user===Gn?.user?Gn:void 0,r=await fetch(`/api/v1/${n}`,{method:"POST",headers:{"Content-Type":"application/json",...t&&{Authorization:`Bearer ${await t.token()}`}},body:JSON.stringify({device:t?.device,...e}),referrerPolicy:"same-origin"}).catch(()=>{}),s=await r?.text().then(Li).catch(()=>{});if(r?.ok&&s)return s;let i=s?.code??"unavailable";throw new we(i,Fi(i,s?.detail),{...s})}function Fi(n,e){return Fe(`api-${n}`)?x(`api-${n}`):Di.includes(n)||e===void 0?Hn(n):e}function Li(n){return JSON.parse(n,(e,t)=>Bi.includes(e)&&typeof t=="string"?z(t):t)}function Ct(n){return Uint8Array.from(atob(n.replaceAll("-","+").replaceAll("_","/")),e=>e.charCodeAt(0))}var zn="Iris",Wi="invitation key",Ki="/assets/icon-192.png",Xn=300,qi=29*864e5;function $i({hideNames:n,hideText:e}){return n?"nothing":e?"sender":"text"}function Yn(n,e,t){return!n.muted||!n.mentions_muted&&Hi(t,e)}function Hi(n,e){let{mentions:t=[],mentions_all:r}=e;return r===!0||t.includes(n)}function Vn({item:n,timer:e}){return n.type!=="message"||n.doubtful||n.expires_at!==void 0&&(e!==null||n.expires_at-n.sent_at<qi)?void 0:n}async function Gi(n,{place:e,message:t}){if(!e||!t)return;let{items:r,anchor:s,timer:i}=await n.items(e,{around:t,limit:1}),o=r.find(({key:a})=>a===s);return o&&{item:o,timer:i}}async function Qn(n,e){for(let t of await n.getNotifications()){let r=t.data;r.user===e.user&&(await Gi(e,r))?.item.type==="deleted"&&t.close()}}function jt({user:n,conversation:e}){return`${n} ${e??"test"}`}async function Dt(n,e){return(await n.getNotifications().catch(()=>[])).filter(({data:r})=>r&&jt(r)===jt(e))}async function Jn(n,{title:e,body:t,about:r,isSilent:s},i=!1){let o=!1;if(!Xi()){let m=await Dt(n,r);for(let y of m)y.close();o=m.length>0}let a=[...z(t)],c=a.length>Xn?`${a.slice(0,Xn).join("")}…`:a.join(""),d=s||i&&o,u={body:c,tag:jt(r),data:r,icon:Ki,renotify:!i&&!d,...d&&{silent:d}};await n.showNotification(z(e),u)}function Xi(){return"renotify"in(globalThis.Notification?.prototype??{})}function Zn({user:n,conversation:e=""}){return`/#${new URLSearchParams({open:e,as:n}).toString()}`}async function zi({pushManager:n},e,t){let{key:r}=await Y("notifications/key",{});if(r===null)return!1;let s=await n.getSubscription();if(s&&await Yi(s,e,r))return await Ut(s,r,e,t),!0;await s?.unsubscribe();let i=await n.subscribe({userVisibleOnly:!0,applicationServerKey:Ct(r)});return await Ut(i,r,e,t),await Vi(i,r,e),!0}async function er(n){for(let{user:e,detail:t}of await Le())if(await zi(n,e,t==="nothing").catch(()=>!1))return}async function Yi({options:n,endpoint:e},t,r){if(new Uint8Array(n.applicationServerKey??new ArrayBuffer(0)).join()!==Ct(r).join())return!1;try{return(await Y("notifications/find",{user:t,endpoint:e})).found}catch(s){if(s instanceof we&&["upgrading","not_found"].includes(s.code))return!0;throw s}}async function Ut(n,e,t,r){let{endpoint:s,keys:i}=n.toJSON();await Y("notifications/subscribe",{user:t,endpoint:s,keys:i,key:e,hide_names:r})}async function Vi(n,e,t){for(let{user:r,detail:s}of await Le())r!==t&&await Ut(n,e,r,s==="nothing").catch(()=>{})}async function Le(){let n=r=>new Promise((s,i)=>{r.onsuccess=()=>s(r.result),r.onerror=()=>i(r.error)}),e=indexedDB.open("iris-app");e.onupgradeneeded=()=>e.transaction?.abort();let t=await n(e);try{let r=t.transaction(["sessions","preferences"]),s=r.objectStore("preferences"),i=[];for(let{user:o,device:a}of await n(r.objectStore("sessions").getAll())){let c=await n(s.get(o));if(!c?.notifications)continue;let d=await n(s.get([o,Wi]));i.push({user:o,device:a,detail:$i(c),encrypts:c.encrypts,language:c.language,invitationKey:d})}return i}finally{t.close()}}var Bt=`iris-${p.name}`,Qi=3e3,Ji=64,Ft=[];async function Lt(){try{let n=await caches.open(Bt);if(await n.match("/",{ignoreVary:!0}))return;await n.addAll(Object.entries(p.files).map(([e,t])=>new Request(e,{integrity:t})));for(let e of await caches.keys())e!==Bt&&await caches.delete(e)}catch(n){console.error("iris: the page cannot be stored for a start without a connection",n)}}function V(n){return caches.match(n,{cacheName:Bt,ignoreVary:!0}).catch(()=>{})}function tr(n){let{origin:e,pathname:t}=new URL(n.request.url);n.request.method!=="GET"||e!==location.origin||!Object.hasOwn(p.files,t)||n.respondWith(n.request.mode==="navigate"?Zi(n,t):eo(n,t))}async function Zi(n,e){let t=fetch(n.request),r=new Promise(o=>setTimeout(o,Qi)),s=await Promise.race([t,r]).catch(()=>{});if(nr(s))return n.waitUntil(Lt()),s;let i=await V(e);return i&&Ft.push(n.resultingClientId)>Ji&&Ft.shift(),i??t}async function eo(n,e){let t=Ft.includes(n.clientId)?await V(e):void 0;if(t)return t;let r=fetch(n.request),s=await r.catch(()=>{});return nr(s)?s:await V(e)??r}function nr(n){return n!==void 0&&n.status<500}var to=new TextEncoder().encode("0123456789abcdef");function We(n){return Array.from(atob(n),e=>e.charCodeAt(0).toString(16).padStart(2,"0")).join("")}function rr(n){return btoa(n.replace(/../g,e=>String.fromCharCode(Number.parseInt(e,16))))}function oe(n){let e=t=>{let r=n.charCodeAt(t);return(r&15)+9*(r>>6)};return new Uint8Array(n.length/2).map((t,r)=>16*e(2*r)+e(2*r+1))}function ae(n){let e=t=>(n[t>>1]??0)>>(t%2===0?4:0)&15;return new TextDecoder().decode(new Uint8Array(2*n.length).map((t,r)=>to[e(r)]??0))}var f=class n extends Error{constructor(t,r,s=!1,i=0){super(r);this.code=t;this.retryable=s;this.retryAfterMs=i;this.name="IrisError"}code;retryable;retryAfterMs;static refused(t){let{name:r,reason:s=r.replaceAll("_"," "),retryable:i,retry_after_ms:o}=t;return new n(r,s,i,o)}static from(t){return new n(t.code,t.message,t.retryable,t.retryAfterMs)}plain(){let{code:t,message:r,retryable:s,retryAfterMs:i}=this;return{code:t,message:r,retryable:s,retryAfterMs:i}}},be=class extends f{constructor(e){super("token_revoked",`the server refuses the API key: ${e}`)}};function O(n){return n instanceof f?n:new f("bad_command",n instanceof Error?n.message:String(n))}function g(n){return new Promise((e,t)=>{n.onsuccess=()=>e(n.result),n.onerror=()=>t(new f("database_failed",n.error?.message??"failed"))})}function W(n){return new Promise((e,t)=>{n.oncomplete=()=>e(),n.onabort=()=>t(new f("database_failed",n.error?.message??"aborted"))})}function _e(n){try{n.abort()}catch{}}function sr(n,e){e.type==="put_row"?n.put(oe(e.row),e.key):e.type==="delete_row"?n.delete(e.key):e.start<e.end&&n.delete(IDBKeyRange.bound(e.start,e.end,!1,!0))}async function ir(n,{start:e,end:t,limit:r,is_descending:s}){let i=c=>IDBKeyRange.bound(c,t,!1,!0);if(!s)return g(n.getAll(i(e),r));let o=n.openKeyCursor(i(e),"prev"),a=await g(o);return a?(r>1&&(a.advance(r-1),a=await g(o)),(await g(n.getAll(i(a?.key??e)))).reverse()):[]}function or(n){let e=new Uint8Array(n.flat().reduce((r,s)=>r+s.length,4*n.length)),t=0;for(let r of n){new DataView(e.buffer).setUint32(t,r.length),t+=4;for(let s of r)e.set(s,t),t+=s.length}return e}var ce=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,ar.unregister(this),e}free(){let e=this.__destroy_into_raw();l.__wbg_exporter_free(e,0)}constructor(e){let t=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),r=_,s=l.exporter_new(t,r);if(s[2])throw R(s[1]);return this.__wbg_ptr=s[0],ar.register(this,this.__wbg_ptr,this),this}step(e,t){let r,s;try{let a,c,d,u;try{a=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),c=_,d=U(t,l.__wbindgen_malloc),u=_}catch(y){throw d&&l.__wbindgen_free(d,u*1,1),a&&l.__wbindgen_free(a,c*1,1),y}let m=l.exporter_step(this.__wbg_ptr,a,c,d,u);var i=m[0],o=m[1];if(m[3])throw i=0,o=0,R(m[2]);return r=i,s=o,C(i,o)}finally{l.__wbindgen_free(r,s,1)}}takeBytes(){let e=l.exporter_takeBytes(this.__wbg_ptr);var t=xe(e[0],e[1]).slice();return l.__wbindgen_free(e[0],e[1]*1,1),t}};Symbol.dispose&&(ce.prototype[Symbol.dispose]=ce.prototype.free);var de=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,cr.unregister(this),e}free(){let e=this.__destroy_into_raw();l.__wbg_machine_free(e,0)}addEntropy(e){let t=U(e,l.__wbindgen_malloc),r=_,s=l.machine_addEntropy(this.__wbg_ptr,t,r);if(s[1])throw R(s[0])}command(e,t,r){let s,i;try{let o=+t,a=+r,c=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),d=_,u=l.machine_command(this.__wbg_ptr,c,d,o,a);return s=u[0],i=u[1],C(u[0],u[1])}finally{l.__wbindgen_free(s,i,1)}}connected(e,t,r){let s=+t,i=+r,o=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),a=_;l.machine_connected(this.__wbg_ptr,o,a,s,i)}deadline(){let e=l.machine_deadline(this.__wbg_ptr);return e[0]===0?void 0:e[1]}disconnected(e,t){l.machine_disconnected(this.__wbg_ptr,e,t)}fetchHistory(){l.machine_fetchHistory(this.__wbg_ptr)}handled(e){let t=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),r=_,s=l.machine_handled(this.__wbg_ptr,t,r);if(s[1])throw R(s[0])}isIdle(){return l.machine_isIdle(this.__wbg_ptr)!==0}isReady(){return l.machine_isReady(this.__wbg_ptr)!==0}isStopped(){return l.machine_isStopped(this.__wbg_ptr)!==0}losses(){let e,t;try{let r=l.machine_losses(this.__wbg_ptr);return e=r[0],t=r[1],C(r[0],r[1])}finally{l.__wbindgen_free(e,t,1)}}constructor(e,t,r,s,i,o){let a=BigInt.asIntN(64,s),c,d,u,m,y,b,E,T,k,v;try{c=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),d=_,u=A(t,l.__wbindgen_malloc,l.__wbindgen_realloc),m=_,y=A(r,l.__wbindgen_malloc,l.__wbindgen_realloc),b=_,E=io(i)?0:A(i,l.__wbindgen_malloc,l.__wbindgen_realloc),T=_,k=U(o,l.__wbindgen_malloc),v=_}catch(H){throw k&&l.__wbindgen_free(k,v*1,1),E&&l.__wbindgen_free(E,T*1,1),y&&l.__wbindgen_free(y,b*1,1),u&&l.__wbindgen_free(u,m*1,1),c&&l.__wbindgen_free(c,d*1,1),H}let I=l.machine_new(c,d,u,m,y,b,a,E,T,k,v);if(I[2])throw R(I[1]);return this.__wbg_ptr=I[0],cr.register(this,this.__wbg_ptr,this),this}probe(e,t){l.machine_probe(this.__wbg_ptr,e,t)}received(e,t,r){let s=+t,i=+r,o=U(e,l.__wbindgen_malloc),a=_;l.machine_received(this.__wbg_ptr,o,a,s,i)}stored(e,t,r,s,i){let o=+e,a,c,d,u,m,y,b,E;try{a=oo(t,l.__wbindgen_malloc),c=_,d=A(r,l.__wbindgen_malloc,l.__wbindgen_realloc),u=_,m=U(s,l.__wbindgen_malloc),y=_,b=A(i,l.__wbindgen_malloc,l.__wbindgen_realloc),E=_}catch(k){throw b&&l.__wbindgen_free(b,E*1,1),m&&l.__wbindgen_free(m,y*1,1),d&&l.__wbindgen_free(d,u*1,1),a&&l.__wbindgen_free(a,c*8,8),k}let T=l.machine_stored(this.__wbg_ptr,o,a,c,d,u,m,y,b,E);if(T[1])throw R(T[0])}transmit(){let e=l.machine_transmit(this.__wbg_ptr);var t=xe(e[0],e[1]).slice();return l.__wbindgen_free(e[0],e[1]*1,1),t}turn(e,t){let r,s;try{let i=l.machine_turn(this.__wbg_ptr,e,t);return r=i[0],s=i[1],C(i[0],i[1])}finally{l.__wbindgen_free(r,s,1)}}unsettled(){return l.machine_unsettled(this.__wbg_ptr)>>>0}};Symbol.dispose&&(de.prototype[Symbol.dispose]=de.prototype.free);var Z=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,dr.unregister(this),e}free(){let e=this.__destroy_into_raw();l.__wbg_opener_free(e,0)}finish(){let e=l.opener_finish(this.__wbg_ptr);if(e[1])throw R(e[0])}constructor(e){let t=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),r=_,s=l.opener_new(t,r);if(s[2])throw R(s[1]);return this.__wbg_ptr=s[0],dr.register(this,this.__wbg_ptr,this),this}open(e){let t=U(e,l.__wbindgen_malloc),r=_,s=l.opener_open(this.__wbg_ptr,t,r);if(s[3])throw R(s[2]);var i=xe(s[0],s[1]).slice();return l.__wbindgen_free(s[0],s[1]*1,1),i}parts(){return l.opener_parts(this.__wbg_ptr)>>>0}};Symbol.dispose&&(Z.prototype[Symbol.dispose]=Z.prototype.free);var le=class{__destroy_into_raw(){let e=this.__wbg_ptr;return this.__wbg_ptr=0,lr.unregister(this),e}free(){let e=this.__destroy_into_raw();l.__wbg_sealer_free(e,0)}finish(e,t){let r,s;try{let a,c,d,u;try{a=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),c=_,d=A(t,l.__wbindgen_malloc,l.__wbindgen_realloc),u=_}catch(y){throw d&&l.__wbindgen_free(d,u*1,1),a&&l.__wbindgen_free(a,c*1,1),y}let m=l.sealer_finish(this.__wbg_ptr,a,c,d,u);var i=m[0],o=m[1];if(m[3])throw i=0,o=0,R(m[2]);return r=i,s=o,C(i,o)}finally{l.__wbindgen_free(r,s,1)}}id(){let e,t;try{let i=l.sealer_id(this.__wbg_ptr);var r=i[0],s=i[1];if(i[3])throw r=0,s=0,R(i[2]);return e=r,t=s,C(r,s)}finally{l.__wbindgen_free(e,t,1)}}constructor(e,t){let r=+t,s=U(e,l.__wbindgen_malloc),i=_,o=l.sealer_new(s,i,r);if(o[2])throw R(o[1]);return this.__wbg_ptr=o[0],lr.register(this,this.__wbg_ptr,this),this}nextBytes(){let e=l.sealer_nextBytes(this.__wbg_ptr);return e===Number.MAX_SAFE_INTEGER?void 0:e}seal(e){let t=U(e,l.__wbindgen_malloc),r=_,s=l.sealer_seal(this.__wbg_ptr,t,r);if(s[3])throw R(s[2]);var i=xe(s[0],s[1]).slice();return l.__wbindgen_free(s[0],s[1]*1,1),i}};Symbol.dispose&&(le.prototype[Symbol.dispose]=le.prototype.free);function ur(n){let e=A(n,l.__wbindgen_malloc,l.__wbindgen_realloc),t=_,r=l.check(e,t),s;return r[0]!==0&&(s=C(r[0],r[1]),l.__wbindgen_free(r[0],r[1]*1,1)),s}function fr(){let n=l.commands();var e=ro(n[0],n[1]);return l.__wbindgen_free(n[0],n[1]*4,4),e}function qt(){return l.fileBytesMax()}function mr(n){let e=U(n,l.__wbindgen_malloc),t=_;return l.isMedia(e,t)!==0}function $t(n,e){let t,r;try{let s,i,o,a;try{s=U(n,l.__wbindgen_malloc),i=_,o=A(e,l.__wbindgen_malloc,l.__wbindgen_realloc),a=_}catch(d){throw o&&l.__wbindgen_free(o,a*1,1),s&&l.__wbindgen_free(s,i*1,1),d}let c=l.safeMediaType(s,i,o,a);return t=c[0],r=c[1],C(c[0],c[1])}finally{l.__wbindgen_free(t,r,1)}}function pr(){return l.signatureBytes()>>>0}function hr(n){let e=U(n,l.__wbindgen_malloc),t=_,r=l.withoutMetadata(e,t),s;return r[0]!==0&&(s=xe(r[0],r[1]).slice(),l.__wbindgen_free(r[0],r[1]*1,1)),s}function no(){return{__proto__:null,"./iris_client_web_bg.js":{__proto__:null,__wbg___wbindgen_throw_5fdf39e2e70b75b3:function(e,t){throw new Error(C(e,t))},__wbg_call_c84ca2ed0cdfeda3:function(e,t,r,s,i){let o=String.prototype.normalize.call(C(t,r),C(s,i)),a=A(o,l.__wbindgen_malloc,l.__wbindgen_realloc),c=_;Kt().setInt32((e>>>0)+4,c,!0),Kt().setInt32((e>>>0)+0,a,!0)},__wbindgen_generic_0000000000000001:function(e,t){return C(e,t)},__wbindgen_init_externref_table:function(){let e=l.__wbindgen_externrefs;e.set(0,void 0),e.set(1024,void 0),e.set(1025,null),e.set(1026,!0),e.set(1027,!1)}}}}var ar=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(n=>l.__wbg_exporter_free(n,1)),cr=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(n=>l.__wbg_machine_free(n,1)),dr=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(n=>l.__wbg_opener_free(n,1)),lr=typeof FinalizationRegistry>"u"?{register:()=>{},unregister:()=>{}}:new FinalizationRegistry(n=>l.__wbg_sealer_free(n,1));function ro(n,e){n=n>>>0;let t=Kt(),r=[];for(let s=n;s<n+4*e;s+=4)r.push(l.__wbindgen_externrefs.get(t.getUint32(s,!0)));return l.__externref_drop_slice(n,e),r}function xe(n,e){return n=n>>>0,J().subarray(n/1,n/1+e)}var Q=null;function Kt(){return(Q===null||Q.buffer.detached===!0||Q.buffer.detached===void 0&&Q.buffer!==l.memory.buffer)&&(Q=new DataView(l.memory.buffer)),Q}var Se=null;function so(){return(Se===null||Se.byteLength===0)&&(Se=new Float64Array(l.memory.buffer)),Se}function C(n,e){if(n=n>>>0,e<=12){let t=J(),r=n+e,s="",i=n;for(;i+4<=r;i+=4){let o=t[i],a=t[i+1],c=t[i+2],d=t[i+3];if((o|a|c|d)>127)break;s+=String.fromCharCode(o,a,c,d)}for(;i<r&&!(t[i]>127);i++)s+=String.fromCharCode(t[i]);if(i===r)return s}return co(J().subarray(n,n+e))}var Ee=null;function J(){return(Ee===null||Ee.byteLength===0)&&(Ee=new Uint8Array(l.memory.buffer)),Ee}function io(n){return n==null}function U(n,e){let t=e(n.length*1,1)>>>0;return J().set(n,t/1),_=n.length,t}function oo(n,e){let t=e(n.length*8,8)>>>0;return so().set(n,t/8),_=n.length,t}function A(n,e,t){if(t===void 0){let a=Pe.encode(n),c=e(a.length,1)>>>0;return J().subarray(c,c+a.length).set(a),_=a.length,c}let r=n.length,s=e(r,1)>>>0,i=J(),o=0;for(;o<r;o++){let a=n.charCodeAt(o);if(a>127)break;i[s+o]=a}if(o!==r){o!==0&&(n=n.slice(o)),s=t(s,r,r=o+n.length*3,1)>>>0;let a=J().subarray(s+o,s+r),c=Pe.encodeInto(n,a);o+=c.written,s=t(s,r,o,1)>>>0}return _=o,s}function R(n){let e=l.__wbindgen_externrefs.get(n);return l.__externref_table_dealloc(n),e}var Ke=new TextDecoder("utf-8",{ignoreBOM:!0});Ke.decode();var ao=2146435072,Wt=0;function co(n){return Wt+=n.length,Wt>=ao&&(Ke=new TextDecoder("utf-8",{ignoreBOM:!0}),Ke.decode(),Wt=n.length),Ke.decode(n)}var Pe=new TextEncoder;"encodeInto"in Pe||(Pe.encodeInto=function(n,e){let t=Pe.encode(n);return e.set(t),{read:n.length,written:t.length}});var _=0,lo,uo,l;function fo(n,e){return uo=n,l=n.exports,lo=e,Q=null,Se=null,Ee=null,l.__wbindgen_start(),l}async function mo(n,e){if(typeof Response=="function"&&n instanceof Response){if(!n.ok)throw new Error(`failed to fetch Wasm: ${n.status} ${n.statusText} fetching '${n.url}'`);if(typeof WebAssembly.instantiateStreaming=="function")try{return await WebAssembly.instantiateStreaming(n,e)}catch(s){if(t(n.type)&&n.headers.get("Content-Type")!=="application/wasm")console.warn("`WebAssembly.instantiateStreaming` failed because your server does not serve Wasm with `application/wasm` MIME type. Falling back to `WebAssembly.instantiate` which is slower. Original error:\n",s);else throw s}let r=await n.arrayBuffer();return await WebAssembly.instantiate(r,e)}else{let r=await WebAssembly.instantiate(n,e);return r instanceof WebAssembly.Instance?{instance:r,module:n}:r}function t(r){switch(r){case"basic":case"cors":case"default":return!0}return!1}}var ve;async function gr(n){return l!==void 0?l:(ve===void 0&&(ve=po(n),ve.catch(()=>{ve=void 0})),ve)}async function po(n){n!==void 0&&(Object.getPrototypeOf(n)===Object.prototype?{module_or_path:n}=n:console.warn("using deprecated parameters for the initialization function; pass a single object instead"));let e=no();(typeof n=="string"||typeof Request=="function"&&n instanceof Request||typeof URL=="function"&&n instanceof URL)&&(n=fetch(n));let{instance:t,module:r}=await mo(await n,e);return fo(t,r)}var ho=32,Ht;function $e(n){return Ht??=go(n).catch(e=>{throw Ht=void 0,e}),Ht}async function go(n){let e=n??new URL("./wasm/iris_client_web_bg.wasm",location.href);if(e instanceof URL&&e.protocol==="file:"){let t="node:fs/promises",{readFile:r}=await import(t);e=await r(e)}return gr({module_or_path:e})}function yr(){return new Set(fr())}function wr({ref:n,...e}){let t=ur(JSON.stringify({send:e,ref:n}));if(t!==void 0)throw f.refused(JSON.parse(t))}function ke(n,e=ho){let t=crypto.getRandomValues(new Uint8Array(e));try{return n(t)}finally{t.fill(0)}}var qe=class{#e;constructor(e,t,r,s){let i=crypto.getRandomValues(new BigUint64Array(1))[0]??0n,o=s===!1?void 0:JSON.stringify(s);this.#e=ke(a=>new de(e,t,JSON.stringify(r),i,o,a))}addEntropy(){ke(e=>this.#e.addEntropy(e))}connected(e,t){this.#e.connected(e,t.wall,t.monotonic)}received(e,t){this.#e.received(e,t.wall,t.monotonic)}disconnected(e){this.#e.disconnected(e.wall,e.monotonic)}stored(e,{repeated:t,kept:r,scans:s,messages:i}){let o=i.map(a=>a.map(c=>JSON.stringify(c)));this.#e.stored(e,Float64Array.from(t),JSON.stringify(r),or(s),JSON.stringify(o))}fetchHistory(){this.#e.fetchHistory()}probe(e){this.#e.probe(e.wall,e.monotonic)}command(e,t){return JSON.parse(this.#e.command(JSON.stringify(e),t.wall,t.monotonic))}handled(e){this.#e.handled(JSON.stringify(e))}turn(e){return JSON.parse(this.#e.turn(e.wall,e.monotonic))}transmit(){return this.#e.transmit()}deadline(){return this.#e.deadline()}losses(){return JSON.parse(this.#e.losses()).losses}unsettled(){return this.#e.unsettled()}isIdle(){return this.#e.isIdle()}isStopped(){return this.#e.isStopped()}free(){this.#e.free()}};var yo=0,Gt=1,wo=["created","invited","added","joined","removed","left","renamed","described","role","policy"],bo=["member","admin","owner"],_o=["admins_add","members_add","members_invite","members_describe","only_admins_write","open_history","critical"],vo=["deviceRename","deviceRevoke","groupCreate","groupInvite","groupAdd","groupRemove","groupAccept","groupLeave","groupRename","groupDescribe","groupRole","groupPolicy"],br=Symbol("settings as handed out");function Xt(){return new Set([...yr(),...vo])}function _r({body:n,reference:e,...t}){let r=t.text!==void 0||t.bytes!==void 0,s=t.ref===void 0&&typeof e=="string";return{...t,...n&&!r&&So(n),...s&&{ref:e}}}function vr(n){let{readReceipts:e,lastSeen:t,at:r,[br]:s,...i}=n;return e!==void 0&&i.read_receipts===s?.read_receipts&&(i.read_receipts=e),t!==void 0&&i.last_seen===s?.last_seen&&(i.last_seen=t),i}function Sr(n){switch(n.name){case"message":case"decrypted":return[{name:n.name,value:Oe(n.value)}];case"member":return[{name:n.name,value:Oe(n.value)}];case"stored":return[{name:n.name,value:zt(n.value)}];case"sent":return[{name:n.name,value:{...n.value,reference:Or(n.value.ref),outcome:Yt({sent:n.value})}}];case"error":return[{name:n.name,value:Jt(n.value)}];case"group_receipt":return[n,{name:"groupReceipt",value:n.value}];case"conversation":return[{name:n.name,value:{...n.value,flags:Tr(n.value)}}];case"settings":return[{name:n.name,value:Vt(n.value)}];case"presence":return[{name:n.name,value:Qt(n.value)}];default:return[n]}}function Oe(n){let e=n,t={sentAt:e.sent_at,title:e.group_name??null,origin:e.origin??null};return"change"in e?{...n,...t,from:e.by,with:null,body:Ar(e)}:{...n,...t,with:e.group===void 0?e.to??e.from:null,body:Zt(e)}}function Er(n){return{...n,entries:n.entries.map(Oe),conversation:n.entries[0]?.conversation??null}}function zt(n){return{...n,body:Zt(n),reference:Or(n.ref),failed:n.failed&&Jt(n.failed)}}function Yt(n){if("error"in n)return{...n,type:"failed",refusal:Jt(n.error)};if("accepted"in n)return n;let{conversation:e,seq:t,sent_at:r}=n.sent;return{...n,type:"sent",conversation:e,seq:t,sentAt:r}}function Pr(n){let{last:e}=n,t="change"in e?Ar(e):Zt(e.text===null?{kind:e.kind}:e),r="group"in n?n.name:null;return{...n,title:r,lastSeq:n.seq,flags:Tr(n),last:{...e,sentAt:e.sent_at,body:t}}}function xr(n){return{...n,title:n.name,createdAt:n.created_at,lastSeq:n.seq}}function Vt(n){return{...n,readReceipts:n.read_receipts,lastSeen:n.last_seen,[br]:n}}function Qt(n){return{...n,lastSeen:n.last_seen}}function kr(n){return{...n,registeredAt:n.registered_at,lastLogin:n.last_login}}function Jt(n){return{...n,retryAfterMs:n.retry_after_ms}}function Or(n){return typeof n=="string"?n:null}function Tr({muted:n,pinned:e,archived:t,blocked:r}){return{muted:n,pinned:e,archived:t,blocked:r}}function So({kind:n,text:e,base64:t}){if(n===Gt&&e!==void 0)return{text:e};try{return{kind:n,bytes:We(t??"")}}catch{throw new f("bad_command","body: base64 is not valid")}}function Zt({text:n,kind:e=Gt,bytes:t=""}){return n===void 0?{kind:e,base64:rr(t)}:{kind:Gt,text:n}}function Ar(n){let{fields:e,numbers:t=[],text:r=""}=Eo(n),s=[wo.indexOf(n.change)+1,...t,...new TextEncoder().encode(r)],i={change:n.change,type:n.change,user:n.user,...e};return{kind:yo,base64:btoa(String.fromCharCode(...s)),change:i}}function Eo(n){switch(n.change){case"created":case"renamed":return{fields:{name:n.name,title:n.name},text:n.name};case"joined":return{};case"left":return{fields:{...n.owner&&{owner:n.owner},heir:n.owner??null},text:n.owner??""};case"described":return{fields:{description:n.description},text:n.description};case"role":return{fields:{role:n.role},numbers:[bo.indexOf(n.role)+1],text:n.user};case"policy":return{fields:{policy:n.policy},numbers:[n.policy.reduce((e,t)=>e|1<<_o.indexOf(t),0)]};default:return{text:n.user}}}var Te=["parts","copies","uploads"],He=class{#e;constructor(e){this.#e=e}async part(e,t){return g(this.#e("readonly").objectStore("parts").get([e,t]))}async whole(e,t){let r=this.#e("readonly"),[s,i]=await Promise.all([g(r.objectStore("parts").count(Mr(e.id))),g(r.objectStore("copies").get(e.id))]);return i&&s===t?{file:e,parts:t,sealedSize:i.bytes}:void 0}async putPart(e,t,r,s){let i=this.#e("readwrite",s),o=i.objectStore("copies"),a=o.get(e),c=i.objectStore("parts").getKey([e,t]);c.onsuccess=()=>{c.result===void 0&&(i.objectStore("parts").put(r,[e,t]),o.put({id:e,bytes:(a.result?.bytes??0)+r.length,usedAt:Date.now()},e))},await W(i)}async use(e){let t=this.#e("readwrite","relaxed"),r=W(t),s=t.objectStore("uploads").getAllKeys(),i=t.objectStore("copies").getAll();i.onsuccess=()=>{let o=i.result.find(a=>a.id===e);o&&t.objectStore("copies").put({...o,usedAt:Date.now()},e);for(let a of ko(i.result,e,s.result))Ge(t,a)},await r}async drop(e){let t=this.#e("readwrite");Ge(t,e),t.objectStore("uploads").delete(e),await W(t)}async uploads(){return(await g(this.#e("readonly").objectStore("uploads").getAll())).sort((t,r)=>t.order-r.order)}async nextOrder(){return Oo(await this.uploads())}async putUpload(e){let t=this.#e("readwrite");t.objectStore("uploads").put(e,e.file.id),await W(t)}async finishUpload(e){let t=this.#e("readwrite");t.objectStore("uploads").delete(e),await W(t),await this.use(e)}};function ko(n,e,t){let r=n.filter(({id:o})=>o!==e&&!t.includes(o)).sort((o,a)=>a.usedAt-o.usedAt),s=[],i=n.find(({id:o})=>o===e)?.bytes??0;for(let[o,a]of r.entries())i+=a.bytes,(i>536870912||o+1>=2048)&&s.push(a.id);return s}function Oo(n){if(n.length>=32)throw new f("busy",`${32} files wait to be sent: wait for them, or cancel some`,!0);return(n.at(-1)?.order??0)+1}function Ge(n,e){n.objectStore("parts").delete(Mr(e)),n.objectStore("copies").delete(e)}function Mr(n){return IDBKeyRange.bound([n],[n,[]])}var ze=!1,Xe=new Set,tn=[];globalThis.document?.addEventListener("freeze",()=>{ze=!0;for(let n of Xe)n.freeze()});globalThis.document?.addEventListener("resume",()=>{ze=!1;for(let e of Xe)e.resume();let n=tn;tn=[];for(let e of n)e()});function Rr(){return ze}function nn(n){ze?tn.push(n):n()}function Nr(n){return Xe.add(n),()=>{Xe.delete(n)}}var To=12;function Cr(){return crypto.subtle.generateKey({name:"AES-GCM",length:256},!1,["encrypt","decrypt"])}async function jr(n,e,t){let r=crypto.getRandomValues(new Uint8Array(To));return{nonce:r,ciphertext:await crypto.subtle.encrypt(Dr(e,r),n,oe(t))}}async function Ur(n,e,{nonce:t,ciphertext:r}){try{return ae(new Uint8Array(await crypto.subtle.decrypt(Dr(e,t),n,r)))}catch{throw new f("database_failed","a stored key is damaged")}}function Dr(n,e){return{name:"AES-GCM",iv:e,additionalData:new TextEncoder().encode(n)}}var Io={code:300,name:"invalid_body",retryable:!1,retry_after_ms:0};async function Br(n,e){let t=r=>n.objectStore(r);await ee(t("messages"),r=>No(r,e)),await ee(t("unsent"),qr),await ee(t("settled"),r=>({number:r.number,event:Uo(r)})),await ee(t("failed"),jo),await ee(t("sends"),r=>Do(r,n)),await ee(t("waiting"),Bo),await ee(t("targets"),r=>"user"in r?{with:r.user}:r),await Mo(n),n.db.deleteObjectStore("marks"),n.db.createObjectStore("former")}async function Fr(n,e){let{held:t=[]}=await n.query();if(!t.some(o=>o.name===e))return;let r=new BroadcastChannel(e),s=setTimeout(()=>r.close(),1e4);r.onmessage=({data:o})=>{if(o.event?.value.reason?.code!=="database_failed")return;let a={code:"replaced",message:"a newer version has taken over this device",retryable:!1,retryAfterMs:0};r.postMessage({...o,event:{name:"state",value:{...o.event.value,reason:a}}}),clearTimeout(s),r.close()};let i={name:"read",command:{group:"0".repeat(32),seq:1}};r.postMessage({kind:"call",tab:"conversion",id:0,name:"say",given:i})}async function ee(n,e){let t=null;for(;;){let r=await g(n.getAllKeys(t,512)),s=await g(n.getAll(t,512));for(let[i,o]of s.entries())n.put(await e(o),n.keyPath===null?r[i]:void 0);if(r.length<512)return;t=IDBKeyRange.lowerBound(r.at(-1),!0)}}async function Mo(n){for(let e of await g(n.objectStore("unsent").getAll())){if(!Lr(e.kind))continue;let{number:t,ref:r}=e,i={..."to"in e?{to:e.to}:{group:e.group},...Io};n.objectStore("unsent").delete(t),n.objectStore("failed").put({unsent:e,refusal:i});let o={error:{...i,...r&&{ref:r}}};n.objectStore("settled").put({number:t,event:o}),r?.key!==void 0&&n.objectStore("sends").put({number:t,key:r.key,outcome:o})}}function Lr(n){return n!==void 0&&(n===2||n>=240)}function Ro(n){return Lr(n)?n===2?223:n-16:n}function No(n,e){let{conversation:t,seq:r,id:s,from:i,title:o,origin:a,body:c,offset:d}=n,u={conversation:t,seq:r,id:s,sent_at:n.sentAt,...o!==null&&{group_name:o},...a!==null&&{origin:a},...d!==void 0&&{offset:d}};if(c.change&&n.with===null)return{...u,group:t,by:i,...Co(c.change,i)};let m=n.with===null?{group:t}:i===e&&{to:n.with};return{...u,from:i,...m,...Wr({...c,kind:Ro(c.kind)})}}function Co(n,e){switch(n.type){case"created":case"renamed":return{change:n.type,user:e,name:n.title};case"invited":case"added":case"removed":return{change:n.type,user:n.user};case"joined":return{change:n.type,user:e};case"left":return{change:n.type,user:e,...n.heir!==null&&{owner:n.heir}};case"described":return{change:n.type,user:e,description:n.description};case"role":return{change:n.type,user:n.user,role:n.role};case"policy":return{change:n.type,user:e,policy:n.policy}}}function Wr({kind:n,text:e,base64:t=""}){return e===void 0?{kind:n,bytes:We(t)}:{text:e}}function sn(n){return"user"in n?{to:n.user}:n}function Kr(n){if(n===null)return{};let{key:e,reference:t}=JSON.parse(n);return{ref:t===void 0?{key:e}:{key:e,ref:t}}}function qr({number:n,to:e,body:t,id:r,idGiven:s,reference:i}){return{number:n,...sn(e),...Wr(t),id:r,id_given:s,...Kr(i)}}function on({code:n,name:e,retryable:t,retryAfterMs:r}){return{code:n,name:e,retryable:t,retry_after_ms:r}}function jo({unsent:n,refusal:e}){return{unsent:qr(n),refusal:{...sn(n.to),...on(e)}}}function Uo({to:n,id:e,reference:t,outcome:r}){let s={...sn(n),...Kr(t)};return r.type==="failed"?{error:{...s,...e!==null&&{id:e},...on(r.refusal)}}:{sent:{...s,id:e??"",conversation:r.conversation,seq:r.seq,sent_at:r.sentAt}}}async function Do({number:n,key:e,outcome:t},r){if(!t)return{number:n,key:e,outcome:t};if(t.type==="failed"){let d=await g(r.objectStore("failed").get(n));return{number:n,key:e,outcome:{error:d?.refusal??{to:"",...on(t.refusal)}}}}let{conversation:s,seq:i,sentAt:o}=t,a=await g(r.objectStore("messages").get([s,i])),c=a&&"to"in a?{to:a.to}:{group:s};return{number:n,key:e,outcome:{sent:{...c,id:a?.id??"",conversation:s,seq:i,sent_at:o}}}}function Bo(n){let{offset:e}=n;return"first"in n?{offset:e,event:{gap:{first:n.first,last:e}}}:"item"in n?{offset:e,event:Fo(n.item)}:n}function Fo(n){let{at:e}=n;switch(n.type){case"receipt":return{receipt:{conversation:n.conversation,user:n.user,...n.marks,at:e}};case"groupReceipt":{let{type:t,...r}=n;return{group_receipt:{...r,conversation:n.group}}}case"state":return{conversation:{conversation:n.conversation,read:n.read,unread:n.unread,...n.flags,at:e}};case"settings":{let{readReceipts:t,lastSeen:r,typing:s}=n.settings;return{settings:{read_receipts:t,last_seen:r,typing:s,at:e}}}}}var an=5;async function $r(n,e,t,r,s){if(!s)return cn(n,e);let i=n.open(e,an),o=an,a;i.onupgradeneeded=({oldVersion:d})=>{let u=i.transaction;o=d,Lo(u,d,t).catch(m=>{a=m instanceof f?m:new f("database_failed",`layout ${d}: ${O(m).message}`),_e(u)})};let c=await g(i).catch(d=>{throw i.error?.name==="VersionError"?Gr("a newer version of Iris"):a??d});return c.onversionchange=()=>c.close(),o===1&&r&&await Fr(r,e),c}async function cn(n,e){let t=n.open(e);t.onupgradeneeded=()=>t.transaction?.abort();let r=await g(t).catch(()=>{});if(r?.version!==an)throw r?.close(),new f("unsupported","the local database is missing or has another layout: open the application first");return r.onversionchange=()=>r.close(),r}async function Hr(n){return await g(n.transaction("counters").objectStore("counters").get("heritage"))??{isPlain:!1,tabs:n.name}}async function Lo(n,e,t){let r=n.db;if(e===0)Wo(r);else if(e===1)await Br(n,t),n.objectStore("counters").put({isPlain:!0,tabs:`${r.name}/converted`},"heritage");else if(e!==3&&e!==4)throw Gr(`a version of Iris that was not released (layout ${e})`);e<4&&r.createObjectStore("keys");for(let s of["timeline",...Te])r.createObjectStore(s)}function Wo(n){n.createObjectStore("counters"),n.createObjectStore("unsent",{keyPath:"number"}),n.createObjectStore("settled",{keyPath:"number"}),n.createObjectStore("messages",{keyPath:["conversation","seq"]}).createIndex("offset","offset"),n.createObjectStore("former"),n.createObjectStore("targets"),n.createObjectStore("readMarks"),n.createObjectStore("waiting",{keyPath:"offset"}),n.createObjectStore("failed",{keyPath:"unsent.number"}),n.createObjectStore("sends",{keyPath:"number"}).createIndex("key","key")}function Gr(n){return new f("unsupported",`the local database was written by ${n}, and is left as it is: use that version, or delete it with Iris.forget`)}function Ye(n){return"change"in n?{group:n.group}:n.group===void 0?{with:n.to??n.from}:{group:n.group}}function Ve(n){return"change"in n?{name:"member",value:n}:{name:"message",value:n}}var Ko=0,ln=["counters","unsent","settled","messages","targets","readMarks","waiting","failed","sends","former","keys","timeline"];function un(n){return n.type==="find_kept"||n.type==="scan"||n.type==="read_messages"}function Yr(n){let e=new Map(n.map(t=>[t.type,t]));return n.filter(t=>{if(t.type!=="set_shown"&&t.type!=="set_cursor")return!0;let r=e.get(t.type);return t===r||t.offset>r.offset})}function Vr(n,e){let t=e.flatMap(r=>"event"in r?Je(r.event)??[]:[]);for(let[r,s]of new Map(t.map(i=>[i.conversation,i])))n.objectStore("targets").put(Ye(s),r)}function Qr(n,e,t){let r=s=>n.objectStore(s);switch(t.type){case"put_unsent":{let{unsent:s}=t;Jo(r("counters"),"lastNumber",s.number),r("unsent").put(s);let i=s.ref?.key;i!==void 0&&r("sends").put({number:s.number,key:i,outcome:null});break}case"settle":return Yo(n,t.settled);case"drop_settled":r("settled").delete(t.number);break;case"put_sent":dn(n,t.event);break;case"put_received":{let{offset:s,event:i}=t,o=dn(n,i,s);e.add(o?{offset:s,conversation:o.conversation,seq:o.seq}:{offset:s,event:i});break}case"put_decrypted":return qo(n,t.event);case"put_read_mark":r("readMarks").put(t.up_to,zr(t.target));break;case"drop_read_mark":r("readMarks").delete(zr(t.target));break;case"set_shown":return e.dropUpTo(t.offset);case"set_cursor":r("counters").put(t.offset,"cursor"),r("counters").put(t.fingerprint,"fingerprint");break;case"start_over":return Go(n,e,t.at);case"erase":return $o(n,e,t.messages);default:sr(r("timeline"),t)}}function dn(n,e,t){let r=Je(e);if(!r)return;let s=t===void 0?r:{...r,offset:t};return n.objectStore("messages").put(s),r}async function qo(n,e){let t=Je(e);if(!t)return;let r=await g(n.objectStore("messages").get([t.conversation,t.seq]));dn(n,e,r?.offset)}async function $o(n,e,t){let r=n.objectStore("messages"),s=n.objectStore("former"),i=await Promise.all(t.map(({conversation:c,seq:d})=>g(r.get([c,d])))),o=new Set(t.map(({conversation:c,id:d,from:u})=>`${c} ${d} ${u}`)),a=i.filter(c=>c!==void 0).filter(c=>o.has(Ae(c)));for(let c of a)r.delete([c.conversation,c.seq]),s.put(!0,Ae(c));for(let c of t)s.delete(Qe(c)),c.file!==null&&Ge(n,c.file);for(let{offset:c}of(await e.unpack()).filter(Ho(o,a)))n.objectStore("waiting").delete(c)}function Ho(n,e){let t=new Set(e.map(({conversation:r,seq:s})=>`${r} ${s}`));return r=>"event"in r?"message"in r.event&&n.has(Ae(r.event.message)):t.has(`${r.conversation} ${r.seq}`)}async function Go(n,e,t){let r=n.objectStore("messages");n.objectStore("counters").put(t,"base"),n.objectStore("readMarks").clear();for(let s of await e.unpack()){if("event"in s)continue;let i=await g(r.get([s.conversation,s.seq]));i&&n.objectStore("waiting").put({offset:s.offset,event:Ie(i)})}e.add({offset:t,event:{restored:{}}}),await Xo(n)}async function Xo(n){let[e,t]=[n.objectStore("messages"),n.objectStore("former")],r=e.openCursor();for(let s=await g(r);s;s=await g(r)){let{offset:i,...o}=s.value;t.put(!0,Ae(o)),zo(o)&&t.put(o,Qe(o)),s.continue()}e.clear()}function zo(n){return!("change"in n)&&!n.unreadable&&n.kind!==Ko&&(n.encrypted===!0||n.text===void 0)}function Qe({conversation:n,id:e,from:t}){return[n,e,t]}function Ae(n){return`${n.conversation} ${n.id} ${"change"in n?n.by:n.from}`}async function Jr(n,e,{offset:t,event:r},s){let i=Je(r);if(!i)return;let o=n.objectStore("former");(await Promise.all([i.id,Ae(i)].map(c=>g(o.getKey(c))))).every(c=>c===void 0)||(s.push(t),e.dropLastMessage(),n.objectStore("messages").put(i))}function Yo(n,e){let{number:t,event:r}=e,s=n.objectStore("unsent");if("error"in r){let a=s.get(t);a.onsuccess=()=>{if(a.result){let c={unsent:a.result,refusal:r.error};n.objectStore("failed").put(c)}s.delete(t)}}else s.delete(t);n.objectStore("settled").put(e);let i=Vo(e),o=n.objectStore("sends");return i!==void 0&&o.put({number:t,key:i,outcome:r}),t>1024?Qo(o,t-1024):void 0}function Vo({event:n}){return("error"in n?n.error:"sent"in n?n.sent:n.accepted).ref?.key}async function Qo(n,e){for(let{number:t,outcome:r}of await g(n.getAll(IDBKeyRange.upperBound(e))))r&&n.delete(t)}function Jo(n,e,t){let r=n.get(e);r.onsuccess=()=>{t>(r.result??0)&&n.put(t,e)}}function zr(n){return"with"in n?`u:${n.with}`:`g:${n.group}`}function Zr(n){let e=n.slice(2);return n.startsWith("u:")?{with:e}:{group:e}}function ue(n){let{offset:e,raw:t,...r}=n;return r}function fn(n){return!n.hidden&&("change"in n||n.expires_at===void 0||n.expires_at>Date.now())}function Je(n){return"message"in n?n.message:"member"in n?n.member:void 0}function Ie(n){let{offset:e,...t}=n;return"change"in t?{member:t}:{message:t}}function mn(n){if("event"in n)return[n];let{earlier:e=[],...t}=n;return[...e,t]}var Ze=class{#e;#t=[];constructor(e){this.#e=e.objectStore("waiting")}add(e){"event"in e?(this.flush(),this.#e.put(e)):this.#t.push(e)}dropLastMessage(){this.#t.pop()}async dropUpTo(e){this.flush(),this.#e.delete(IDBKeyRange.upperBound(e));let t=await g(this.#e.get(IDBKeyRange.lowerBound(e,!0)));t&&"earlier"in t&&t.earlier.some(r=>r.offset<=e)&&this.#e.put({...t,earlier:t.earlier.filter(r=>r.offset>e)})}async unpack(){this.flush();let e=(await g(this.#e.getAll())).map(mn);for(let t of e.filter(({length:r})=>r>1).flat())this.#e.put(t);return e.flat()}flush(){let e=this.#t.pop();e&&this.#e.put(this.#t.length>0?{...e,earlier:this.#t}:e),this.#t=[]}};var fe=class n{constructor(e,t,r){this.heritage=r;this.#e=e,this.#t=this.#u(t)}heritage;files=new He((e,t)=>this.#w(Te,e,t));#e;#t;#n;#r=!1;#s=!1;#i=new Set;#o=Nr({freeze:()=>this.#i.size>0&&this.#m(),resume:()=>{this.reopen()}});#a=!0;#d;static async open(e,t,r,s,i=!0){let o=await $r(e,gn(t,r),t,s,i);return new n(e,o,await Hr(o))}async endPlain(){if(!this.heritage.isPlain)return;this.heritage.isPlain=!1;let e=this.#w(["counters"],"readwrite");e.objectStore("counters").put(this.heritage,"heritage"),await W(e)}async restore(){let{storageKey:e}=await this.#h(),t=this.#w(ln,"readonly"),r=v=>t.objectStore(v),[s,i,o,a,c,d,u,m,y,b,E]=await Promise.all([g(r("counters").get("cursor")),g(r("counters").get("fingerprint")),g(r("counters").get("base")),g(r("counters").get("lastNumber")),g(r("unsent").getAll()),g(r("settled").getAll()),g(r("waiting").getAll()),pn(r("targets")),pn(r("readMarks")),pn(r("keys")),g(r("former").getAllKeys(null,1))]);this.#a=E.length>0;let T=async(v,I)=>{if("event"in v)return[v];let H=await g(r("messages").get([v.conversation,v.seq]));if(!H&&v.offset===I.offset)throw new f("database_failed","an undelivered message is missing");return H?[{offset:v.offset,event:Ie(H)}]:[]},k=(await Promise.all(u.flatMap(v=>mn(v).map(I=>T(I,v))))).flat();return{cursor:s??0,fingerprint:i??null,base:o??0,last_number:a??0,unsent:c,settled:d,undelivered:k,targets:m,read_marks:y.map(([v,I])=>[Zr(v),I]),keys:await Promise.all(b.map(async([v,I])=>[v,await Ur(e,v,I)]))}}async#h(){let e={number:0,storageKey:await Cr()},t=this.#w(["counters"],"readwrite"),r=t.objectStore("counters"),s=r.get("leader"),i=r.get("storageKey");return i.onsuccess=()=>{e.number=(s.result??0)+1,r.put(e.number,"leader"),i.result===void 0?r.put(e.storageKey,"storageKey"):e.storageKey=i.result},await W(t),this.#n=void 0,this.#d=e,e}async apply(e){let t={repeated:[],kept:[],scans:[],messages:[]};if(e.every(un)){let i=this.#w(["former","messages","timeline"],"readonly");return await Promise.all(e.map(o=>es(i,o,t))),t}let r=await this.#c(e),s=e.some(i=>i.type==="erase"&&i.messages.some(({file:o})=>o!==null));return await this.#_(i=>this.#p(i,r,e,t),s?Te:[]),{...t,repeated:t.repeated.sort((i,o)=>i-o)}}async#p(e,t,r,s){for(let[o,a]of t)a?e.objectStore("keys").put(a,o):e.objectStore("keys").delete(o);Vr(e,r);let i=new Ze(e);for(let o of Yr(r))o.type!=="put_keys"&&(await(un(o)?es(e,o,s):Qr(e,i,o)),(o.type==="start_over"||o.type==="erase")&&(this.#a=!0),o.type==="put_received"&&this.#a&&await Jr(e,i,o,s.repeated));i.flush()}async#c(e){let t=this.#d?.storageKey;if(!t)throw ts();let r=new Map(e.flatMap(s=>s.type==="put_keys"?[[s.name,s.bytes]]:[]));return Promise.all([...r].map(async([s,i])=>[s,i===null?null:await jr(t,s,i)]))}async restoredAt(){return await g(this.#l("counters").get("base"))??0}async messages(e,t,r){let s=IDBKeyRange.bound([e,0],[e,t],!1,!0),i=this.#l("messages"),o=[];return await Zo(i.openCursor(s,"prev"),a=>(fn(a)&&o.push(ue(a)),o.length<r)),o.reverse()}async receivedBetween(e,t){if(t<=e)return[];let r=this.#l("messages").index("offset");return(await g(r.getAll(IDBKeyRange.bound(e,t,!0,!1)))).filter(fn)}async unsent(){return g(this.#l("unsent").getAll())}async failed(){return g(this.#l("failed").getAll())}async failedSend(e){return g(this.#l("failed").get(e))}async takeFailed(e){let t;return await this.#_(r=>{let s=r.objectStore("failed"),i=s.get(e);i.onsuccess=()=>{t=i.result,s.delete(e)}}),t}async sendOf(e){let t=this.#l("sends");return g(t.index("key").get(e))}async keepUnseen(e){await this.#_(t=>{let r=t.objectStore("counters"),s=r.get("unseen");s.onsuccess=()=>r.put([...s.result??[],e].slice(-256),"unseen")})}async takeUnseen(){let e=await g(this.#l("counters").get("unseen"));return e&&await this.#_(t=>t.objectStore("counters").delete("unseen")),e??[]}reopen(){return this.#s||this.#b()?this.#n??Promise.resolve(!1):(this.#r||(this.#n=this.#f()),this.#n??Promise.resolve(!1))}close(){this.#s=!0,this.#o(),this.#t.close()}async#f(){this.#r=!0;let e=await cn(this.#e,this.#t.name).catch(()=>{});return this.#r=!1,e&&(this.#t=this.#u(e)),this.#s&&e?.close(),e!==void 0&&!this.#s}#u(e){return e.onclose=()=>{this.reopen()},e}#m(){for(let e of this.#i)_e(e);this.#t.close()}#b(){try{return this.#t.transaction("counters").abort(),!0}catch{return!1}}#l(e){return this.#w([e],"readonly").objectStore(e)}#w(e,t,r="strict"){Rr()&&this.#m();try{let s=this.#t.transaction(e,t,{durability:r});this.#i.add(s);for(let i of["complete","abort"])s.addEventListener(i,()=>this.#i.delete(s));return s}catch(s){throw new f("database_failed",s instanceof Error?s.message:String(s))}}async#_(e,t=[]){let r=this.#w([...ln,...t],"readwrite"),s=r.objectStore("counters").get("leader"),i=!1;s.onsuccess=()=>{i=s.result!==this.#d?.number,i&&r.abort()};try{await Promise.all([W(r),(async()=>e(r))()])}catch(o){throw _e(r),i?ts():o}}};async function es(n,e,t){if(e.type==="find_kept"){let r=await g(n.objectStore("former").get(Qe(e)));r&&t.kept.push({offset:0,event:Ie(r)})}else if(e.type==="scan"){let r=t.scans.push([])-1;t.scans[r]=await ir(n.objectStore("timeline"),e)}else{let r=t.messages.push([])-1,s=e.after&&IDBKeyRange.lowerBound(e.after,!0);t.messages[r]=(await g(n.objectStore("messages").getAll(s,e.limit))).map(Ie)}}function ts(){return new f("replaced","another tab has taken over this device")}function gn(n,e){return`iris:${n}:${e}`}async function et(n,e){let t=gn(e,"");return(await n.databases?.().catch(()=>{})??[]).flatMap(({name:s})=>s?.startsWith(t)?s.slice(t.length):[])}function tt(n,e,t){let r=n.deleteDatabase(gn(e,t));return new Promise((s,i)=>{r.onsuccess=()=>s(),r.onblocked=()=>s(),r.onerror=()=>i(new f("database_failed",r.error?.message??"failed"))})}async function pn(n){let[e,t]=await Promise.all([g(n.getAllKeys()),g(n.getAll())]);return t.map((r,s)=>[String(e[s]),r])}function Zo(n,e){return new Promise((t,r)=>{n.onerror=()=>r(new f("database_failed",n.error?.message??"failed")),n.onsuccess=()=>{let s=n.result;!s||!e(s.value)?t():s.continue()}})}var yn="name",ns="device",ea=8;async function rs(n,e){let t=n.open(is(e));t.onupgradeneeded=()=>{t.result.createObjectStore(yn).add(ta(),ns)};let r=await g(t);try{return await g(r.transaction(yn).objectStore(yn).get(ns))}finally{r.close()}}async function ss(n,e){await g(n.deleteDatabase(is(e)))}function is(n){return`iris-device:${n}`}function ta(){let n=crypto.getRandomValues(new Uint8Array(ea));return`app-${Array.from(n,e=>e.toString(16).padStart(2,"0")).join("")}`}var os;function wn({state:n,indexedDB:e,locks:t}){if(n===void 0)return na(e??globalThis.indexedDB,t===void 0?globalThis.navigator?.locks:t??void 0);if(!os)throw new f("unsupported","the option `state` needs Node: leave it out in a browser, or bundle with the condition `node`");if(e)throw new f("bad_command","give either the option `state` or `indexedDB`");return os(n)}function na(n,e){if(!n)throw new f("unsupported","there is no IndexedDB here: under Node, name a directory for the keys in the option `state`");return{locks:e,factory:n,deviceName:t=>rs(n,t),open:(t,r,s)=>fe.open(n,t,r,e,s)}}var nt=class{#e;#t=Xt();constructor(e){this.#e=e}has(e){return this.#t.has(e)}async ask(e,t,r){return Me(e,await this.events(t,r))}events(e,t){if(!this.has(e))throw new f("unsupported",`this client does not know ${e}`);return this.#e("ask",{command:e,fields:t})}};function Me(n,e){let t=e.map(r=>r[n]).find(r=>r!==void 0);if(t===void 0)throw new f("bad_frame",`no ${n} among the answers`);return t}function K(n){return"with"in n?{with:n.with}:{group:n.group}}function Re(n){return"to"in n?{with:n.to}:n}var rt=class{#e=new Map;#t=new Set;#n;constructor(e=t=>console.error("iris: a handler failed",t)){this.#n=e}on(e,t){let r=this.#e.get(e)??new Set;return this.#e.set(e,r),r.add(t),()=>r.delete(t)}iterate(){let e=new bn(()=>this.#t.delete(e));return this.#t.add(e),e}async emit(e){let s=[...this.#e.get(e.name)??[]].map(o=>({value:a})=>o(a)).map(o=>ra(o,e,this.#n));for(let o of this.#t)s.push(o.give(e));let i=s.filter(o=>o!==void 0);i.length>0&&await Promise.all(i)}end(){for(let e of this.#t)e.return()}};function ra(n,e,t){try{let r=n(e);return r instanceof Promise?r.catch(t):void 0}catch(r){t(r);return}}var bn=class{#e;#t=[];#n;#r;#s=!1;constructor(e){this.#e=e}[Symbol.asyncIterator](){return this}give(e){if(!this.#s)return new Promise(t=>{this.#t.push({event:e,taken:t}),this.#i()})}next(){return this.#n?.(),this.#n=void 0,this.#s?Promise.resolve({done:!0,value:void 0}):new Promise(e=>{this.#r=e,this.#i()})}return(){this.#s=!0,this.#e(),this.#n?.();for(let{taken:e}of this.#t)e();return this.#t=[],this.#r?.({done:!0,value:void 0}),Promise.resolve({done:!0,value:void 0})}#i(){let e=this.#r&&this.#t.shift();!e||!this.#r||(this.#n=e.taken,this.#r({done:!1,value:e.event}),this.#r=void 0)}};var st=class{#e;#t;isOn;constructor(e,t,r=!0){this.isOn=r,this.#e=e,this.#t=t}async summary(){return await this.#e("encryption","encryption",{})}waits(){return this.#t()}async devices(){return(await this.#e("device_keys","device_keys",{})).items}approve(e){return this.#n("device_approve",{code:e})}refuse(e){return this.#n("device_refuse",{device:e})}remove(e,{lost:t=!1}={}){return this.#n("device_remove",{device:e,lost:t})}removeLost(e,t){return this.#n("device_remove",{device:e,lost:!0,since:t})}async createRecoveryKey(e){return(await this.#e("recovery_key","recovery_create",{current:e})).key}async installRecoveryKey(e,t){return(await this.#e("recovery_key","recovery_create",{key:e,current:t})).key}recover(e){return this.#n("recover",{key:e})}requestApproval(){return this.#n("approval_request",{})}resetIdentity(){return this.#n("identity_reset",{})}contact(e){return this.#e("contact","contact",{user:e})}setCompared({user:e,safety_number:t},r){return this.#n("contact_compared",{user:e,safety_number:t,on:r})}accept(e){return this.#n("contact_accept",{user:e})}setStrict(e){return this.#n("strict",{on:e})}async isStrict(){return(await this.#e("strict","strict",{})).on}conversation(e){return this.#e("conversation_encryption","conversation_encryption",{...e})}allowPlain(e,t){return this.#n("allow_plain",{...e,on:t})}admit(e,t){return this.#n("group_admit",{group:e,user:t})}agree(e,t){return this.#n("agree",{...e,user:t})}async#n(e,t){await this.#e("done",e,t)}};var sa=48;async function as(n,e,t){let r=te("file_too_large",()=>ke(s=>new le(s,n.size),sa));try{let s={sealedSize:0,parts:0},i=0;for(let o=r.nextBytes();o!==void 0;o=r.nextBytes()){let a=await G(n.slice(i,i+o)),c=te("file_unreadable",()=>r.seal(a));await t(r.id(),s.parts,c),i+=o,s.sealedSize+=c.length,s.parts+=1}return{...s,file:JSON.parse(te("bad_command",()=>r.finish(e,n.type)))}}finally{r.free()}}async function cs(n,e){let t=te("file_damaged",()=>new Z(n.key));try{let r=t.parts(),s=[],i;for(let o=0;o<r;o+=1){let a=await e(o),c=te("file_damaged",()=>t.open(a));i??=$t(c,n.type),s.push(new Blob([c]))}return te("file_damaged",()=>t.finish()),new Blob(s,{type:i??""})}finally{t.free()}}function ds(n){let e=te("file_damaged",()=>new Z(n.key));try{return e.parts()}finally{e.free()}}function ls(n){let e=$t(n,"image/png");return e.startsWith("image/")?new Blob([n],{type:e}):void 0}async function G(n){try{return new Uint8Array(await n.arrayBuffer())}catch{throw new f("file_unreadable","the file cannot be read: it is a folder, or was changed or moved since it was chosen")}}function te(n,e){try{return e()}catch(t){throw new f(n,String(t))}}var aa=2*1048576;async function us(n,e){let{url:t,ticket:r,body:s,progress:i}=n,o=new AbortController,a=performance.now(),c,d=()=>{clearTimeout(c),o.abort()},u=y=>{let b=a+1e3*y/3e3;clearTimeout(c),c=setTimeout(d,6e4+Math.max(0,b-performance.now()))},m=y=>{u(s?y:0),i(y)};n.signal.addEventListener("abort",d);try{if(s&&!e&&typeof XMLHttpRequest<"u")return u(0),await ca({...n,signal:o.signal,progress:m});u(s?.length??0);let y={headers:{Authorization:`Bearer ${r}`},signal:o.signal,credentials:"omit",redirect:"error"},b=await(e??fetch)(t,s?{...y,method:"PUT",body:s}:{...y,method:"GET"});return await da(b,b.ok&&!s?m:()=>u(0))}finally{clearTimeout(c),n.signal.removeEventListener("abort",d)}}function ca({url:n,ticket:e,body:t,signal:r,progress:s}){return new Promise((i,o)=>{let a=new XMLHttpRequest;a.open("PUT",n),a.setRequestHeader("Authorization",`Bearer ${e}`),a.upload.onprogress=({loaded:c})=>s(c),a.onloadend=()=>{let{status:c,responseText:d}=a;c<200||c>599?o(new TypeError("the request for a file has no answer")):i(new Response(d||null,{status:c,headers:{"Retry-After":a.getResponseHeader("Retry-After")??""}}))},r.addEventListener("abort",()=>a.abort()),a.send(t)})}async function da(n,e){let t=n.body?.getReader();if(!t)return n;let r=[],s=0;for(let i=await t.read();!i.done;i=await t.read()){if(r.push(i.value),s+=i.value.length,s>aa)throw await t.cancel(),new TypeError("the answer is longer than a part of a file");e(s)}return new Response(s>0?new Blob(r):null,n)}var ot=class{#e;#t;#n=0;#r=[];constructor(e,t){this.#e=e,this.#t=t}async parts(e){let t=await this.#s(e,"",{body:void 0,progress:()=>{}});return JSON.parse(new TextDecoder().decode(t)).parts}async put(e,t,r,s){await this.#s(e,`/${t}`,{body:r,progress:fs(s)})}get(e,t,r){return this.#s(e,`/${t}`,{body:void 0,progress:fs(r)})}async#s(e,t,r){for(let s=500;;s=Math.min(2*s,15e3))try{return await it(e.signal,()=>this.#o(()=>this.#i(e,t,r)))}catch(i){if(e.signal.aborted)throw D();if(i instanceof f&&!i.retryable)throw i;e.ticket=void 0,e.waits(),await pa(Math.max(s,i instanceof f?i.retryAfterMs:0),e.signal)}}async#i(e,t,r){let{id:s,signal:i}=e;e.ticket??=await it(i,()=>e.askTicket());let{ticket:o}=e,a=new URL(`/files/${s}${t}`,new URL(this.#e,globalThis.location?.href)).href.replace(/^ws/,"http"),c=await it(i,()=>us({...r,url:a,ticket:o,signal:i},this.#t));if(!c.ok)throw await ma(c);return new Uint8Array(await c.arrayBuffer())}async#o(e){this.#n<2?this.#n+=1:await new Promise(t=>this.#r.push(t));try{return await e()}finally{let t=this.#r.shift();t?t():this.#n-=1}}};function fs(n){let e=performance.now();return t=>{performance.now()<e+250||(e=performance.now(),n(t))}}async function ma(n){let{status:e,headers:t}=n,{error:r,message:s}=await n.json().catch(()=>({}));if(r==="no_part")return new f("file_gone","the server lacks a part of the file: ask its sender to send it again");let i=[401,408,429,502,503,504].includes(e),o=Math.min(1e3*Number(t.get("Retry-After"))||0,15e3);return new f(r??"unavailable",s??`a request for a file was answered with the status ${e}`,i,o)}function D(){return new f("cancelled","the transfer was cancelled")}function it(n,e){return n.aborted?Promise.reject(D()):new Promise((t,r)=>{let s=()=>r(D());n.addEventListener("abort",s),e().then(t,r).finally(()=>n.removeEventListener("abort",s))})}async function pa(n,e){let t;await it(e,()=>new Promise(s=>t=setTimeout(s,n))).finally(()=>clearTimeout(t))}var ha=["cancelled","closed","database_failed"],ps=new Uint8Array;async function gs(n,e,t){let{place:r,language:s="en",account:i}=t,o=new ce(JSON.stringify({user:n.user,now:Date.now(),language:s,place:r&&K(r),account:i})),a=e.getWriter(),c=AbortSignal.any(t.signal?[t.signal,n.closed]:[n.closed]);try{let d=await ga(o,n,a,{...t,signal:c});return await a.close().catch(bs),d}catch(d){throw await a.abort(d).catch(()=>{}),d}finally{o.free(),a.releaseLock()}}async function ga(n,e,t,r){let{signal:s}=r,i=new Blob,o,a=ps;for(;;){if(s.aborted)throw D();let c=JSON.parse(n.step(JSON.stringify(o??null),a));if(o=void 0,a=ps,"done"in c)return c.done;if("failed"in c)throw new f(c.failed.code,c.failed.message);if("ask"in c)o=await hs(ya(e.call,c.ask),s);else if("names"in c)o=await hs(Promise.resolve(r.names?.(c.names)),s);else if("open"in c){let d=await e.files.download(c.open.place,c.open,{signal:s}).catch(ys);typeof d=="string"?o=d:i=d}else if("read"in c)a=await G(i.slice(0,1048576)).catch(()=>Promise.reject(ws())),i=i.slice(a.length);else{let d=n.takeBytes();d.length>0&&await t.write(d).catch(bs),r.onProgress?.(c.write)}}}async function ya(n,e){let[t="",r={}]=Object.entries(e)[0]??[];try{return t==="losses"?{losses:await n("losses",{})}:(await n("ask",{command:t,fields:r}))[0]}catch(s){return{error:{name:ys(s)}}}}function ys(n){let{code:e}=O(n);if(ha.includes(e))throw n;return e}function hs(n,e){return new Promise((t,r)=>{let s=()=>r(D());e.addEventListener("abort",s),n.then(t,r).finally(()=>e.removeEventListener("abort",s))})}function ws(){return new f("no_room","there is no room for the export: make room, or choose another place; no message is lost")}function bs(n){let{name:e,code:t}=Object(n);throw e==="QuotaExceededError"||["ENOSPC","EDQUOT","EFBIG"].includes(t??"")?ws():new f("file_unwritable",`the export cannot be written: ${O(n).message}`)}var at=class{#e;constructor(e){this.#e=e}async create(e){return(await this.#e("group","group_create",{...e})).group}invite(e,t){return this.#t("group_invite",{group:e,user:t})}add(e,t){return this.#t("group_add",{group:e,user:t})}remove(e,t){return this.#t("group_remove",{group:e,user:t})}accept(e){return this.#t("group_accept",{group:e})}leave(e){return this.#t("group_leave",{group:e})}rename(e,t){return this.#t("group_rename",{group:e,name:t})}describe(e,t){return this.#t("group_describe",{group:e,description:t})}role(e,t,r){return this.#t("group_role",{group:e,user:t,role:r})}policy(e,t){return this.#t("group_policy",{group:e,policy:t})}open(e){return this.#t("group_open",{group:e})}close(e){return this.#t("group_close",{group:e})}shareHistory(e){return this.#t("group_share_history",{group:e})}join(e){return this.#t("group_join",{group:e})}async askers(e){return(await this.#e("roster","group_askers",{group:e})).items.map(({user:t})=>t)}async get(e){return xr(await this.#e("group","group",{group:e}))}async roster(e,t,r){let s=await this.#e("roster","roster",{group:e,limit:t,after:r});return{...s,members:s.items}}async#t(e,t){await this.#e("done",e,t)}},ct=class{#e;#t;constructor(e,t){this.#e=e,this.#t=t}async watch(e,t){await this.#e("done","presence",{users:e,group:t,watch:!0})}look(e,t){return this.#t(e,t)}};async function _s(n){if(!mr(await G(n.slice(0,pr()))))return n;if(n.size>qt())throw new f("file_too_large",`a file has at most ${qt()} bytes`);let e=hr(await G(n));if(!e)throw new f("metadata_unremovable","the picture or video may have a location that cannot be removed: ask before sending it as it is");let{name:t,type:r}=n;return t===void 0?new Blob([e],{type:r}):new File([e],t,{type:r})}var dt=class{#e;#t=new Map;#n=Promise.resolve();#r=!1;constructor(e){this.#e=e}load(){return this.#s(async()=>{for(let e of await this.#e.store.uploads()){if(this.#t.has(e.file.id))continue;let t={upload:e,transfer:lt(e),run:void 0};this.#t.set(e.file.id,t),this.#e.tell(t.transfer)}return this.#i(),[...this.#t.values()].map(({transfer:e})=>e)})}resume(e){return this.#s(async()=>{let t=this.#t.get(e);if(t?.transfer.state!=="failed")return;let{error:r,...s}=t.upload;await this.#e.store.putUpload(s),t.upload=s,t.transfer=lt(s),this.#e.tell(t.transfer),this.#i()})}cancel(e){return this.#s(async()=>{let t=this.#t.get(e);t&&(t.run?.controller.abort(),await t.run?.ended,t.transfer.state!=="done"&&(this.#t.delete(e),await this.#e.store.drop(e),this.#d(t,{state:"cancelled"}),this.#i()))})}stop(){this.#r=!0;for(let{run:e}of this.#t.values())e?.controller.abort()}#s(e){let t=this.#n.then(e);return this.#n=t.catch(()=>{}),t}#i(){let e=new Set;for(let t of this.#t.values()){let r=ba(t.upload.target);if(this.#r||e.has(r)||["failed","done"].includes(t.transfer.state)||(e.add(r),t.run))continue;let s=new AbortController;t.run={controller:s,ended:this.#o(t,s.signal)}}}async#o(e,t){let{store:r,send:s,isSent:i}=this.#e,{id:o}=e.upload.file,a;try{if(await i(e.upload)||await this.#a(e,t),t.aborted)return;let c=await s(e.upload);this.#d(e,{state:"done",done:e.transfer.size,number:c}),a=async()=>{await r.finishUpload(o),this.#t.delete(o)}}catch(c){if(t.aborted)return;let d=O(c).plain();e.upload={...e.upload,error:d},this.#d(e,{state:"failed",error:d}),a=async()=>{this.#t.has(o)&&await r.putUpload(e.upload)}}e.run=void 0,this.#s(a).catch(()=>{}),this.#i()}async#a(e,t){let{store:r,remote:s,askTicket:i}=this.#e,{file:o,parts:a,sealedSize:c}=e.upload,d={id:o.id,signal:t,askTicket:()=>i(e.upload),waits:()=>this.#d(e,{state:"waiting"})};for(let u=0;u<3;u+=1){d.ticket=void 0;let m=new Set(await s.parts(d)),y=Array.from({length:a},(b,E)=>E).filter(b=>!m.has(b));if(y.length===0)return;for(let[b,E]of y.entries()){let T=(a-y.length+b)*1048576,k=I=>this.#d(e,{state:"running",done:Math.floor(o.size*Math.min(1,(T+I)/c))});k(0);let v=await r.part(o.id,E);if(!v)throw new f("file_damaged","the browser has lost a part of the file: cancel it, and send it again");await s.put(d,E,v,k)}}throw new f("unavailable","the server does not keep the parts of the file: resume the upload later")}#d(e,t){e.transfer={...e.transfer,...t},this.#e.tell(e.transfer)}};function lt({target:n,file:e,message:{text:t},error:r}){let{id:s,name:i,type:o,size:a}=e;return{...n,id:s,name:i,type:o,size:a,done:0,...t&&{text:t},...r?{state:"failed",error:r}:{state:"waiting"}}}function ba(n){return"to"in n?`u:${n.to}`:`g:${n.group}`}function $({from:n,id:e,outbox_number:t,sending:r}){if(t!==void 0&&(r!==void 0||e===void 0))return{outbox_number:t};if(n!==void 0&&e!==void 0)return{from:n,id:e};throw new f("bad_command","a message is named by from and id, or by outbox_number")}var _a=/[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]/g;function q(n){return n.replace(_a,"�")}var ut=class{#e;#t;#n;#r;#s=Promise.resolve();constructor(e,t,r,s){this.#e=e,this.#t=t,this.#n=r,this.#r=s}async upload(e,{signal:t}={}){let r=this.#s.then(()=>this.#o(e,t));this.#s=r.catch(()=>{});let s=await r;return await this.#n("uploads",{}),t?.aborted&&await this.cancel(s.file.id),lt(s)}withoutMetadata(e){return _s(e)}uploads(){return this.#n("uploads",{})}async cancel(e){await this.#n("cancelUpload",{id:e})}async resume(e){await this.#n("resumeUpload",{id:e})}async download(e,{file:t},r={}){if(!t)throw new f("bad_command","the message has no file");let{id:s,size:i}=t,o=new AbortController,a=()=>o.abort(),c=r.signal?[r.signal,this.#r]:[this.#r];if(c.some(({aborted:u})=>u))throw D();for(let u of c)u.addEventListener("abort",a);let d={id:s,signal:o.signal,askTicket:()=>this.#n("ticket",{place:e,id:s}),waits:()=>{}};try{return await cs(t,async u=>{let m=b=>r.onProgress?.(Math.min(i,u*1048576+b),i),y=await this.#i(d,u,m);return m(y.length),y})}catch(u){throw u instanceof f&&["file_damaged","file_gone"].includes(u.code)&&await this.#e.drop(s),u}finally{for(let u of c)u.removeEventListener("abort",a);await this.#e.use(s).catch(()=>{})}}thumbnail({thumbnail:e}){return e===void 0?void 0:ls(oe(e))}async#i(e,t,r){if(e.signal.aborted)throw D();let s=await this.#e.part(e.id,t);if(s)return s;let i=await this.#t.get(e,t,r);return await this.#e.putPart(e.id,t,i,"relaxed").catch(()=>{}),i}async#o(e,t){let{blob:r,text:s,reply_to:i,forwarded:o,ref:a}=e,c="to"in e?{to:e.to}:{group:e.group},d={...s&&{text:q(s)},...i&&{reply_to:$(i)},...o&&{forwarded:o},ref:a},u=await va(e),m=await this.#e.nextOrder(),y;try{let b=await as(r,q(e.name??r.name??""),(T,k,v)=>{if(y=T,t?.aborted)throw D();return this.#e.putPart(T,k,v,"strict")}),E={...b,file:{...b.file,...u},target:c,message:d,order:m};if(wr({...c,...d,file:E.file}),t?.aborted)throw D();return await this.#e.putUpload(E),E}catch(b){throw y!==void 0&&await this.#e.drop(y).catch(()=>{}),b}}};async function va({width:n,height:e,duration_ms:t,thumbnail:r}){if(r&&r.size>16384)throw new f("bad_command",`thumbnail: at most ${16384} bytes`);return{...n&&{width:Math.round(n)},...e&&{height:Math.round(e)},...t&&{duration_ms:Math.round(t)},...r&&{thumbnail:ae(await G(r))}}}function Ss(n){return n.name==="sent"||n.name==="accepted"||n.name==="error"}function re({number:n,id:e,id_given:t,queued:r,raw:s,ref:i,given:o,...a}){if(!o)return{...a,ref:i?.ref};let{kind:c,bytes:d,...u}=a;return{...u,...o,ref:i?.ref}}function ft(n,e){if("sent"in e){let{ref:s,...i}=e.sent;return{name:"sent",value:{...i,number:n,ref:s?.ref}}}if("accepted"in e){let{ref:s,...i}=e.accepted;return{name:"accepted",value:{...i,number:n,ref:s?.ref}}}let{ref:t,...r}=e.error;return{name:"error",value:{...r,number:n,ref:t?.ref}}}async function Es({factory:n,locks:e,user:t,device:r,send:s}){if(!n||!e)return;let i=(await et(n,t)).filter(o=>o!==r);for(let o of i){let a=await fe.open(n,t,o,e);await e.request(a.heritage.tabs,{ifAvailable:!0},async d=>{if(!d)return;let u=(await a.failed()).map(({unsent:m})=>({...m,id:null}));for(let m of[...await a.unsent(),...u])await s(Sa(m,o));a.close(),await tt(n,t,o)}).finally(()=>a.close())}}function Sa(n,e){let{number:t,id:r,ref:s}=n;return{key:s?.key??`${e}:${t}`,message:re(n),id:r}}var Pa=2;async function Ps({conversation:n,seq:e,last:t},r){if(!("kind"in t)||t.kind!==Pa)return;let[s]=await r.messages(n,e+1,1);return s?.sent_at===t.sent_at&&!("change"in s)&&s.from===t.from&&s.encrypted?s:void 0}function xs(n,e){if(!e||"change"in e||e.text===void 0)return n;let{read:t}=new TextEncoder().encodeInto(e.text,new Uint8Array(160)),r=e.text.slice(0,t);return{...n,last:{from:e.from,sent_at:e.sent_at,text:r,...e.doubtful&&{doubtful:!0}}}}var mt=class{#e;#t;#n;constructor(e,t,r){this.#e=e,this.#t=t,this.#n=r}async page(e,t){let r=Math.min(t.limit??256,256),s=t.after===void 0,i={...t,limit:r};for(;;){let o=await this.#e.events("history",{...e,...i}),a=o.flatMap(xa),{more:c}=Me("history_end",o),d=a.length===0&&c?o.flatMap(ka):[];if(d.length===0){let m=await this.#r(s?a.slice(-r):a.slice(0,r));return Er({entries:m,more:c||a.length>r})}let u=s?{before:Math.min(...d)}:{after:Math.max(...d)};i={...t,...u,limit:256}}}async*pages(e,t){let r=t.limit??Number.POSITIVE_INFINITY,s={...t};for(;r>0;){let i=await this.page(e,{...s,limit:Math.min(r,256)}),[o,a]=[i.entries[0],i.entries.at(-1)];if(!o||!a||(yield i,r-=i.entries.length,!i.more))return;s=t.after===void 0?{before:o.seq}:{after:a.seq}}}async stored(e,t,r){let s=await this.#t.messages(e,t,r),i=await this.#s(s),[o]=s;return!o||i.length===s.length?i:[...await this.stored(e,o.seq,r-i.length),...i]}async conversations(){let{items:e}=await this.#e.ask("conversations","conversations",{}),t=await Promise.all(e.map(o=>Ps(o,this.#t))),r=t.some(Boolean)?(await this.#e.ask("chats","chats",{})).items:[],s=new Map(r.map(({conversation:o,last:a})=>[o,a])),i=[];for(let[o,a]of e.entries()){let c=t[o],d=s.get(a.conversation),[u]=c?d?.seq===c.seq?ks(c,d):await this.#s([c]):[];i.push(Pr(xs(a,u)))}return i}async#r(e){let t=async({conversation:i,seq:o,id:a})=>(await this.#t.messages(i,o+1,1)).filter(c=>c.seq===o&&c.id===a&&!Os(c)),r=await this.#s((await Promise.all(e.filter(Os).map(t))).flat()),s=new Map(r.map(i=>[i.seq,{...i,history:!0}]));return e.map(i=>s.get(i.seq)??i)}async#s(e){if(this.#n())return e;let t=[],r=new Map,s=0;for(let[i,o]of e.entries()){if(o.seq>s){let a={after:`s${o.seq-1}`,limit:Math.min(e.length-i,256)},c=await this.#e.ask("timeline","timeline",{...Ye(o),...a});r=new Map(c.items.map(d=>[d.seq,d])),s=Math.max(...c.items.map(({seq:d})=>d??0))}t.push(...ks(o,r.get(o.seq)))}return t}};function ks(n,e){if(e?.type==="deleted")return[];if("change"in n||n.text===void 0)return[n];if(e?.type!=="message"||e.id!==n.id)return n.encrypted?[]:[n];let t=e.doubtful?{...n,doubtful:e.doubtful}:n;if(!e.edited)return[t];let{mentions:r,...s}=t;return[{...s,text:e.text,edited:!0,...e.mentions.length>0&&{mentions:e.mentions}}]}function Os(n){return!("change"in n)&&(n.unreadable==="waiting"||n.unreadable==="no_key")}function xa(n){return"message"in n?[n.message]:"member"in n?[n.member]:[]}function ka(n){return"notice"in n?[n.notice.seq]:"webhook_added"in n?[n.webhook_added.seq]:"webhook_removed"in n?[n.webhook_removed.seq]:[]}var Ts=["keys_changed","lost","brought_back","loss_ended","repeated","cannot_read","load","timeline_changed","timeline_stale","fetching","edited","reaction","deleted","timer","pin","notice","webhook_added","webhook_removed"];var Oa=[...Ts,"transfer"],pt=class{#e=Object.fromEntries(Oa.map(e=>[e,new Set]));on(e,t){return this.#e[e].add(t),()=>{this.#e[e].delete(t)}}deliver({name:e,value:t}){if(!Object.hasOwn(this.#e,e))return!1;for(let r of[...this.#e[e]])try{r(t)}catch(s){console.error("iris: a handler failed",s)}return!0}};function As(n,e){let t=r=>r.replaceAll("️","");return n?.options.some(r=>t(r.emoji)===t(e))??!1}function Is({poll:n,reactions:e},t,r){if(!n)throw new f("bad_command","the message is no poll");let s=[...new Set(r)].map(o=>{let a=n.options[o];if(!a)throw new f("bad_command","the poll has no such option");return a.emoji});if(s.length>1&&!n.multiple)throw new f("bad_command","the poll takes only one option");return[...e.filter(({emoji:o,users:a})=>a.includes(t)&&!As(n,o)).map(({emoji:o})=>o),...s]}var Ms=["online","focus","pageshow"];function Rs(n){if(typeof document>"u")return()=>{};let e=()=>{document.visibilityState==="visible"&&n()};for(let t of Ms)addEventListener(t,n);return document.addEventListener("visibilitychange",e),()=>{for(let t of Ms)removeEventListener(t,n);document.removeEventListener("visibilitychange",e)}}var ht=class{#e;constructor(e){this.#e=e}read(){return this.#e.ask("quiet_hours","quiet_hours",{})}async schedule(e,t=new Intl.DateTimeFormat().resolvedOptions().timeZone){let r=e.length===0?[]:Ta(t,(await this.read()).at);return this.#e.ask("quiet_hours","quiet_hours",{spans:e,zone:t,offsets:r})}pause(e){return this.#e.ask("quiet_hours","quiet_hours",{paused_until:e})}};function Ns(n){let[e=0,t=0]=n.split(":").map(Number);return e*60+t}function Ta(n,e){let t=new Intl.DateTimeFormat("en",{timeZone:n,timeZoneName:"longOffset"}),r=o=>{let[,a,c="0:00"]=/GMT([+-])(\d+:\d+)/.exec(t.format(o))??[];return a==="-"?-Ns(c):Ns(c)},s=e-e%864e5,i=[{since:s,minutes:r(s)}];for(let o=s;o<s+732*864e5;o+=864e5){let a=r(o+864e5);if(a===i.at(-1)?.minutes)continue;let c=o;for(;r(c)!==a;)c+=15*6e4;i.push({since:c,minutes:a})}return i}function Cs(n,e,t,r){return _n(n,"search",{...t&&K(t),text:q(e),limit:Math.min(r,256)})}async function js(n,e){let t=[];for await(let r of _n(n,"mentions",{...e&&K(e),limit:256}))t.push(...r.hits);return t.reverse()}async function Us(n,e,t,r){let s={items:[],since:null};for await(let{hits:i,since:o}of _n(n,"gallery",{...K(e),before:t,limit:r}))s.items.push(...i.map(({item:a})=>a)),s.since=o;return s}async function*_n(n,e,t){let r=crypto.randomUUID(),s=new Set,i=({conversation:o,item:a})=>s.size<s.add(`${o} ${a.key}`).size;try{for(let o=!0;o;)for(let a of await n("search",{id:r,command:e,fields:t}))o=a.more,yield{...a,hits:a.hits.filter(i)}}finally{n("endSearch",{id:r}).catch(()=>{})}}var Aa=8;async function Ds(n,e,t,r){let s=new URL("/api/v2/administrators",new URL(e,globalThis.location?.href).href.replace(/^ws/,"http")).href,i=await n(s,{headers:{Authorization:`Bearer ${t}`},redirect:"error"}).catch(()=>{}),o=await i?.json().catch(()=>null)??{};if(!i?.ok||!Array.isArray(o.administrators))throw new f("unavailable",o.detail??"the server has not listed its administrators: is it reachable, and new enough?",!0);return o.administrators.filter(a=>!r.includes(a)).slice(0,Aa)}async function Bs({conversation:n,from:e,id:t,sent_at:r},s){let i=new TextEncoder().encode(`answer ${s} to ${n} ${e} ${t}`),o=new Uint8Array(await crypto.subtle.digest("SHA-256",i)),a=new DataView(o.buffer);return a.setUint8(0,112|a.getUint8(0)&15),a.setUint8(2,128|a.getUint8(2)&63),(r.toString(16).padStart(12,"0")+ae(o.subarray(0,10))).replace(/^(.{8})(.{4})(.{4})(.{4})/,"$1-$2-$3-$4-")}var Ia=new TextEncoder,gt=class{#e;#t;#n=new Map;#r;constructor(e,t,r,s){this.#e=e,this.#t=t,this.#r=s,r.on("sent",i=>this.#o(i.number,{sent:i})),r.on("accepted",i=>this.#o(i.number,{accepted:i})),r.on("error",i=>this.#o(i.number,{error:i}))}async message(e){let t=_r(e),{text:r,ref:s,reply_to:i}=t,o=crypto.randomUUID();if(s!==void 0&&Ia.encode(JSON.stringify(s)).length>900)throw new f("bad_command",`ref: at most ${900} bytes of JSON`);this.#s();let a={...t,...r!==void 0&&{text:q(r)},...i&&{reply_to:$(i)}},c=await this.#e("send",{key:o,message:a});return{number:c,done:this.#i(c,o)}}async answer(e,t,r){let s=await Bs(e,r),i=`answer:${s}`,o=e.group===void 0?{to:e.to??e.from}:{group:e.group};this.#s();let a=await this.#e("send",{key:i,message:{...o,text:q(t)},id:s});return{number:a,done:this.#i(a,i)}}async outbox(){let[e,t]=await Promise.all([this.#t.unsent(),this.#t.failed()]);return[...e.map(s=>({...re(s),number:s.number,queued:s.queued??!1,failed:null})),...t.map(({unsent:s,refusal:i})=>({...re(s),number:s.number,queued:!1,failed:i}))].sort((s,i)=>s.number-i.number).map(zt)}async change(e,t){let r=crypto.randomUUID(),s="with"in e?{to:e.with}:{group:e.group},i=await this.#e("send",{key:r,message:{...s,...t}});return{number:i,done:this.#i(i,r)}}#s(){this.#r&&(this.#r=!1,globalThis.navigator?.storage?.persist?.().catch(()=>{}))}#i(e,t){return new Promise(r=>{let s=this.#n.get(e),i=o=>{s?.resolve(o),r(o)};this.#n.set(e,{key:t,resolve:i}),this.#a(e,t)})}#o(e,t){this.#n.get(e)?.resolve(Yt(t)),this.#n.delete(e)}async lookUp(){for(let[e,{key:t}]of[...this.#n])await this.#a(e,t)}async#a(e,t){let r=await this.#t.sendOf(t).catch(()=>{});if(!r?.outcome)return;let s=ft(r.number,r.outcome);this.#o(e,{[s.name]:s.value})}};function Ls(n){if(typeof Worker>"u"||n===void 0)return new Ne;try{return new vn(new Worker(n,{type:"module",name:"iris-ticker"}))}catch{return new Ne}}var Ne=class{#e;after(e,t){clearTimeout(this.#e),this.#e=setTimeout(t,e)}cancel(){clearTimeout(this.#e)}end(){this.cancel()}},vn=class{#e;#t=new Ne;#n=0;#r;constructor(e){this.#e=e,e.onmessage=({data:t})=>{t===this.#n&&this.#s()}}after(e,t){this.#n+=1,this.#r=t,this.#e.postMessage({id:this.#n,ms:e}),this.#t.after(e,()=>this.#s())}cancel(){this.#r=void 0,this.#t.cancel()}end(){this.cancel(),this.#e.terminate()}#s(){let e=this.#r;this.cancel(),e?.()}};if(typeof document>"u"&&typeof self<"u"&&self.name==="iris-ticker"){let n;self.onmessage=({data:{id:e,ms:t}})=>{clearTimeout(n),n=setTimeout(()=>self.postMessage(e),t)}}var yt=class{#e;#t;#n;#r="opening";constructor(e,t,r){this.#t=r,this.#e=e(t),this.#e.binaryType="arraybuffer",this.#e.onopen=()=>this.#s(),this.#e.onmessage=s=>this.#i(s.data),this.#e.onclose=()=>this.#o(),this.#e.onerror=()=>this.#o(),this.#n=setTimeout(()=>this.#o(),15e3)}get isOpen(){return this.#r==="open"}get hasRoom(){return this.#r==="open"&&this.#e.bufferedAmount<262144}send(e){if(this.#r==="open")for(let t of Na(e))this.#e.send(t)}close(){this.#r!=="closed"&&(this.#r="closed",this.#a())}#s(){this.#r==="opening"&&(this.#r="open",clearTimeout(this.#n),this.#t.opened())}#i(e){this.#r==="open"&&(e instanceof ArrayBuffer?this.#t.received(new Uint8Array(e)):this.#o())}#o(){this.#r!=="closed"&&(this.#r="closed",this.#a(),this.#t.closed())}#a(){clearTimeout(this.#n);let e=this.#e;e.onopen=e.onmessage=e.onclose=null,e.onerror=()=>{},e.close()}};function*Na(n){let e=0,t=0;for(;t<n.length;){let r=3+((n[t+1]??0)<<8|(n[t+2]??0));t>e&&t+r-e>131072&&(yield n.subarray(e,t),e=t),t+=r}t>e&&(yield n.subarray(e,t))}var wt=class{#e;#t;#n;#r;#s=[];#i=0;#o;#a;#d=Number.POSITIVE_INFINITY;#h=!1;#p=!1;#c=!1;#f=!1;#u=!1;#m=Number.NEGATIVE_INFINITY;#b=N().monotonic;constructor(e){this.#e=e,this.#t=e.machine,this.#a=Ls(e.ticker)}start(){this.#l()}command(e){if(this.#c)throw new f("closed","the client was closed");let t=this.#t.command(e,N());if(queueMicrotask(()=>this.#l()),"error"in t)throw f.refused(t.error);return t.number}handled(e){this.#c||(this.#t.handled(e),this.#l())}nudge(){let e=N().monotonic;if(this.#c||e<this.#m+1e3)return;this.#m=e;let t=this.#r;if(!t){this.#t.probe(N()),this.#l();return}!t.timer&&e<t.at+3e3||this.#E(e)}losses(){if(this.#c)throw new f("closed","the client was closed");return this.#t.losses()}unsettled(){return this.#c?0:this.#t.unsettled()}isIdle(){return this.#c||this.#u||this.#t.isStopped()||this.#t.isIdle()}async stop(){if(this.#f)return;let e=this.#c;this.#c=!0,this.#f=!0,this.#S(),this.#a.end(),(await this.#o??!e)&&this.#s.length>0&&await this.#e.database.apply(this.#s).catch(console.error),this.#t.free()}#l(){if(!this.#c){if(this.#h){this.#p=!0;return}this.#h=!0,N().monotonic>=this.#b+6e4&&this.#w();try{do{this.#p=!1;for(let e of this.#t.turn(N()))this.#_(e)}while(this.#p)}finally{this.#h=!1}this.#c||(this.#P(),this.#k(),this.#O(),this.#e.turned())}}#w(){this.#b=N().monotonic,this.#t.addEntropy()}#_(e){switch(e.type){case"connect":(!this.#r||e.at<this.#r.at)&&this.#E(e.at);break;case"disconnect":this.#S();break;case"store":for(let t of e.operations)this.#s.push(t);this.#i=e.token;break;default:this.#e.report(e)}}#P(){if(this.#o||this.#s.length===0)return;let[e,t]=[this.#s,this.#i];this.#s=[],this.#o=this.#e.database.apply(e).then(r=>{if(this.#o=void 0,this.#c)return!0;try{this.#t.stored(t,r)}catch(s){return this.#x(s),!1}return this.#l(),!0},r=>(this.#o=void 0,this.#x(r),!1))}#x(e){if(this.#c)return;this.#c=!0,this.#S(),this.#a.end();let{code:t,message:r}=O(e);this.#e.databaseFailed(new f(t==="replaced"?t:"database_failed",r))}#k(){if(!this.#n?.hasRoom)return;let e=this.#t.transmit();e.length>0&&this.#n.send(e)}#O(){let e=this.#n?.isOpen&&!this.#n.hasRoom,t=this.#t.deadline();if(t===void 0&&!e){this.#d=Number.POSITIVE_INFINITY,this.#a.cancel();return}let{monotonic:r}=N(),s=Math.min(t??Number.POSITIVE_INFINITY,r+(e?20:6e4));if(r<this.#d&&this.#d<=s)return;this.#d=s;let i=Math.max(0,s-r),o=Date.now()+i;this.#a.after(i,()=>{this.#d=Number.POSITIVE_INFINITY,Date.now()>o+5e3&&this.#t.probe(N()),this.#l()})}#E(e){this.#S();let t={at:e,timer:void 0};this.#r=t;let r=Math.max(0,e-N().monotonic);t.timer=setTimeout(()=>{t.timer=void 0,this.#A(t)},r)}async#A(e){let t=()=>this.#r===e&&!this.#c;try{let r=await Wa(15e3,Promise.resolve(this.#e.token()));if(!t())return;this.#n=new yt(this.#e.openSocket,this.#e.url,{opened:()=>{this.#r=void 0,this.#w(),this.#t.connected(r,N()),this.#l()},received:s=>{this.#t.received(s,N()),this.#l()},closed:()=>{this.#n=void 0,this.#r===e?this.#v(La(this.#e.url)):this.#M()}})}catch(r){if(!t())return;r instanceof be?this.#I(r):this.#v(O(r).message)}}#I(e){this.#r=void 0,this.#u=!0,this.#e.refused(e)}#v(e){this.#r=void 0,this.#e.connectFailed(new f("unavailable",e,!0)),this.#M()}#M(){this.#t.disconnected(N()),this.#l()}#S(){clearTimeout(this.#r?.timer),this.#r=void 0,this.#n?.close(),this.#n=void 0}};function La(n){let e=globalThis.location;return e===void 0||new URL(n,e.href).host===e.host?"the server cannot be reached":`the server cannot be reached, or refuses this page's origin: ${e.origin} has to be in \`origins\` of its section [web]`}function N(){return{wall:Date.now(),monotonic:Math.floor(performance.now())}}async function Wa(n,e){let t,r=new Promise((s,i)=>{t=setTimeout(()=>i(new f("timed_out","no token in time",!0)),n)});try{return await Promise.race([e,r])}finally{clearTimeout(t)}}var bt=class{#e;#t=new Map;constructor(e){this.#e=e}next(e,t,r){let s=this.#t.get(e)??this.#n(e,t,r);return s.batches.length>0?Promise.resolve(s.batches.splice(0)):new Promise((i,o)=>{s.waiting={resolve:i,reject:o}})}found(e,t){let r=[...this.#t.values()].find(s=>s.query===e);r&&(r.waiting?r.waiting.resolve([t]):r.batches.push(t),r.waiting=void 0)}end(e){let t=this.#t.get(e);t&&(this.#t.delete(e),t.waiting?.reject(new f("busy",`at most ${4} searches run at a time`,!0)),this.#e({end_search:t.query}))}rejectAll(e){for(let{waiting:t}of this.#t.values())t?.reject(e);this.#t.clear()}#n(e,t,r){let[s]=this.#t.keys();s!==void 0&&this.#t.size>=4&&this.end(s);let i={query:this.#e({[t]:r}),batches:[]};return this.#t.set(e,i),i}};var qa=["alarm","identity_changed","keys_changed","members_confirmed","approval_requested","send_waits","cannot_read"],$a=["alarm","identity_changed","contact_changed","members_confirmed","encrypted"],Ha=["timeline_changed","timeline_stale","fetching","transfer"],vt=class n{#e;#t;#n;#r=new bt(e=>this.#t.command(e));#s=new Map;#i=new Map;#o=new Map;#a=[];#d=[];#h=0;#p=!1;#c={status:"connecting",reason:null,leads:!0,encryption:null};constructor(e,t){this.#e=e,this.#t=new wt({...e,machine:t,report:s=>this.#O(s),turned:()=>this.#x(),connectFailed:s=>this.#g({reason:s.plain()}),refused:s=>this.#R(s),databaseFailed:s=>{e.recover(s).then(i=>i||this.#R(s))}});let r=({key:s,file:i})=>s??`file:${i.id}`;this.#n=new dt({store:e.database.files,remote:e.remote,askTicket:({target:s,file:i,sealedSize:o})=>this.#m({place:"to"in s?{with:s.to}:s,id:i.id,size:o}),isSent:async s=>await e.database.sendOf(r(s))!==void 0,send:s=>this.#f({key:r(s),message:{...s.target,...s.message,file:s.file}}),tell:s=>this.#y({name:"transfer",value:s},void 0,null)})}static async start(e){let{database:t,told:r}=e,s=await t.restore(),i=new qe(e.user,e.device,s,e.encryption);e.fetchHistory&&i.fetchHistory();let o=new n(e,i);o.#y({name:"state",value:o.#c},void 0,null);let a=s.undelivered[0],c=a?a.offset-1:s.cursor;r.offset??=e.isBackground?s.cursor:c,r.offset<s.base&&s.base<=c&&o.#M(s.base,null);let d=await t.receivedBetween(r.offset,c);for(let u of d)o.#v(Ve(ue(u)),u.offset,null);if(!e.isBackground){for(let u of await t.takeUnseen())o.#y(u,void 0,null);await o.#n.load()}return o.#t.start(),o}get state(){return this.#c}get offset(){return this.#e.told.offset??0}async call(e,t){switch(e){case"send":return this.#f(t);case"search":{let{id:r,command:s="search",fields:i}=t;return this.#r.next(r,s,i)}case"endSearch":return this.#r.end(t.id),null;case"uploads":return this.#n.load();case"cancelUpload":return await this.#n.cancel(t.id),null;case"resumeUpload":return await this.#n.resume(t.id),null;case"ticket":return this.#m(t);case"ask":return this.#b(t);case"say":{let{command:r,fields:s}=t;return this.#t.command({[r]:s}),null}case"resend":return this.#l(t.number);case"discard":return await this.#P(t.number),null;case"losses":return this.#t.losses();case"sendAgain":return this.#_(t.number);case"waits":return[...this.#o.values()];case"nudge":return this.#t.nudge(),null;default:throw new f("unsupported","no such call")}}idle(){return this.#k()?Promise.resolve():new Promise(e=>this.#d.push(e))}unsettled(){return this.#t.unsettled()}async stop(){this.#n.stop(),this.#N(new f("closed","the client was closed",!0)),await this.#t.stop()}async#f({key:e,message:t,id:r}){let s=await this.#e.database.sendOf(e);if(s)return s.number;let{ref:i,command:o,...a}=t,c=o?{[o]:{...a,to:void 0,with:"to"in a?a.to:void 0}}:{send:{...a,id:r}},d=await this.#u({...c,ref:{key:e,ref:i}});return this.#y({name:"stored",value:{...t,number:d,queued:!1,failed:null}},void 0,null),d}#u(e){let t=this.#t.command(e);return new Promise((r,s)=>this.#i.set(t,{resolve:r,reject:s}))}async#m({place:e,id:t,size:r}){if(this.#c.status==="connecting")throw new f("unavailable","there is no connection",!0);let[s]=await this.#b({command:"file_ticket",fields:{place:e,id:t,size:r}}).catch(i=>{throw i instanceof f&&i.code==="unknown_opcode"?new f("not_supported","the server carries only texts: ask its operator to upgrade it"):i});if(!s||!("file_ticket"in s))throw new f("bad_frame","no ticket among the answers");return s.file_ticket.ticket}#b({command:e,fields:t}){if(this.#c.status==="stopped")return Promise.reject(this.#C());let r=this.#t.command({[e]:t});return new Promise((s,i)=>this.#s.set(r,{resolve:s,reject:i,events:[]}))}async#l(e){let t=await this.#e.database.failedSend(e),r=`resend:${e}`;if(!t)return(await this.#e.database.sendOf(r))?.number??null;let s=re(t.unsent),i=await this.#w(r,s)?null:await this.#f({key:r,message:s});return await this.#P(e),i}async#w(e,t){let{files:r}=this.#e.database,{file:s,text:i,reply_to:o,forwarded:a,ref:c}=t,d=s&&await r.whole(s,ds(s));if(!d)return!1;let u="to"in t?{to:t.to}:{group:t.group},m={...i&&{text:i},...o&&{reply_to:o},...a&&{forwarded:a},ref:c};return await r.putUpload({...d,target:u,message:m,key:e,order:await r.nextOrder()}),await this.#n.load(),!0}async#_(e){let t=`again:${e}`,r=this.#t.losses().lost.find(({outbox_number:m})=>m===e),s=this.#t.command({send_again:{outbox_number:e},ref:{key:t}});if(!r||s===0)return(await this.#e.database.sendOf(t))?.number??null;await new Promise((m,y)=>this.#i.set(s,{resolve:m,reject:y}));let i="with"in r?{to:r.with}:{group:r.group},{text:o,kind:a=0,bytes:c=""}=r,d=o===void 0?{kind:a,bytes:c}:{text:o},u=r.deletion?{command:"delete"}:{};return this.#y({name:"stored",value:{...i,...d,...u,number:s,queued:!1,failed:null}},void 0,null),s}async#P(e){let t=await this.#e.database.takeFailed(e);return t&&this.#y({name:"discarded",value:{number:e}},void 0,null),t}#x(){if(!(this.#d.length===0||!this.#k()))for(let e of this.#d.splice(0))e()}#k(){return!this.#p&&this.#t.isIdle()}#O(e){switch(e.type){case"stored":this.#i.get(e.number)?.resolve(e.number),this.#i.delete(e.number);break;case"queued":this.#y({name:"queued",value:{number:e.number}},void 0,null);break;case"ticket":this.#s.get(e.query)?.resolve([{file_ticket:{ticket:e.ticket}}]),this.#s.delete(e.query);break;case"refused":this.#g({reason:f.refused(e.error).plain()});break;case"stopped":this.#R(f.refused(e.error));break;case"events":if(e.answer)this.#E(e.answer,e);else for(let t of e.events)this.#A(t,e.mark);break}}#E({query:e,is_complete:t},{events:r,mark:s}){for(let a of r)"found"in a&&this.#r.found(e,a.found);let i=this.#s.get(e);if(i?.events.push(...r),s&&this.#t.handled(s),!t)return;this.#s.delete(e);let o=r.find(a=>"error"in a);o?i?.reject(f.refused(o.error)):i?.resolve(i.events)}#A(e,t){"send_waits"in e?this.#I(e.send_waits,t):"ready"in e?this.#g({status:"syncing",reason:null}):"synced"in e?this.#g({status:"live"}):"disconnected"in e?this.#g({status:"connecting"}):"encryption"in e?this.#g({encryption:e.encryption}):t?.type==="send"?this.#S(t.number,e,t):this.#v(Ga(e),t?.type==="entries"?t.offset:void 0,t)}#I(e,t){let r=e.name==="old_server"?{...e,name:"no_keys",old_server:!0}:e;this.#o.set(r.outbox_number,r),this.#y({name:"send_waits",value:r},void 0,t)}#v(e,t,r){let{told:s}=this.#e,i=t!==void 0&&s.offset!==void 0&&t<=s.offset;t!==void 0&&!i&&(s.offset=t),this.#y(i?void 0:e,t,r)}#M(e,t){this.#v({name:"restored",value:{}},e,t)}#S(e,t,r){let{outcomes:s}=this.#e.told,i=s.has(e);this.#o.delete(e),En(s,e),this.#y(i?void 0:ft(e,t),void 0,r)}#g(e){this.#c.status!=="stopped"&&(this.#c={...this.#c,...e},this.#y({name:"state",value:this.#c},void 0,null))}#R(e){this.#n.stop(),this.#g({status:"stopped",reason:e.plain()}),this.#N(e)}#C(){let{reason:e}=this.#c;return e?f.from(e):new f("closed","the client has stopped")}#N(e){for(let{reject:t}of[...this.#s.values(),...this.#i.values()])t(e);this.#r.rejectAll(e),this.#s.clear(),this.#i.clear()}#y(e,t,r){if(e&&Ha.includes(e.name)){this.#e.tell(e,void 0);return}if(e&&this.#e.isBackground&&$a.includes(e.name)&&this.#e.database.keepUnseen(e).catch(console.error),_t({offset:t,mark:r})&&++this.#h>256){let s=this.#a.findIndex(o=>_t(o)&&!qa.includes(o.event?.name)),i=s>=0?s:this.#a.findIndex(_t);i>=0&&this.#a.splice(i,1),this.#h-=1}this.#a.push({event:e,offset:t,mark:r}),this.#p||this.#j()}async#j(){this.#p=!0;for(let e=this.#a.shift();e;e=this.#a.shift())_t(e)&&(this.#h-=1),e.event&&await this.#e.tell(e.event,e.offset),e.mark&&!this.#e.isBackground&&this.#t.handled(e.mark);this.#p=!1,this.#x()}};function Ga(n){let[[e,t]=[]]=Object.entries(n);return{name:e,value:t}}function _t({offset:n,mark:e}){return n===void 0&&!e}function En(n,e){n.add(e);for(let t of n){if(n.size<=4096)break;n.delete(t)}}var St=class{#e;#t=0;constructor(e){this.#e=e}heard(){this.#t=0}async isAwaited(){let{pending:e=[]}=await this.#e.locks.query();return e.some(({name:t})=>t===this.#e.name)}async hold(e){let{locks:t,name:r,leaving:s,lost:i}=this.#e,o=new AbortController,a=()=>o.abort(),c=globalThis.document&&setInterval(()=>this.#n()&&a(),1e3);s.addEventListener("abort",a);let d,u=()=>(clearInterval(c),d=e(),d),m=y=>{if(d||s.aborted||!o.signal.aborted)throw y;return t.request(r,{steal:!0},u)};this.heard();try{return await t.request(r,{signal:o.signal},u).catch(m)}catch(y){if(!d)throw y;return i(),await d}finally{clearInterval(c),s.removeEventListener("abort",a)}}#n(){return this.#t=document.visibilityState==="visible"?this.#t+1:0,this.#t>0&&this.#e.ask(),this.#t>3}};var Ks={status:"connecting",reason:null,leads:!1,encryption:null},Pn={level:0,busy:!1},Et=class{#e;#t;#n=crypto.randomUUID();#r={offset:void 0,outcomes:new Set};#s=new Map;#i=new AbortController;#o=0;#a=!1;#d=0;#h=Promise.resolve();#p=!1;#c=!0;#f;#u;#m=Ks;#b=Pn;#l=[];#w;#_;#P=Promise.resolve();constructor(e){this.#e=e;let{channel:t,locks:r}=e;t&&(t.onmessage=({data:i})=>nn(()=>this.#R(i)));let s=()=>this.#g({kind:"join"});this.#t=r&&new St({locks:r,name:e.database.heritage.tabs,leaving:this.#i.signal,ask:s,lost:()=>this.#O()}),s(),this.#P=this.#x().catch(i=>{this.#i.signal.aborted||this.#v(O(i))})}get state(){return this.#m}get load(){return this.#b}call(e,t){if(this.#i.signal.aborted)return Promise.reject(new f("closed","the client was closed"));if(this.#u)return this.#I(this.#u,e,t);if(this.#m.status==="stopped"&&this.#m.leads)return Promise.reject(this.#M());if(this.#s.size>=1024)return Promise.reject(new f("busy","too many calls wait for the tab that leads",!0));let r=++this.#o;return new Promise((s,i)=>{this.#s.set(r,{name:e,given:t,resolve:s,reject:i}),this.#f!==void 0&&this.#g({kind:"call",tab:this.#n,id:r,name:e,given:t})})}async close(e){if(this.#u){let r,s=new Promise(i=>{r=setTimeout(i,e)});await Promise.race([this.#u.idle(),s]),clearTimeout(r)}let t=this.#u?.unsettled()??0;this.#i.abort(),await this.#u?.stop();for(let{reject:r}of this.#s.values())r(new f("closed","the client was closed"));return this.#s.clear(),this.#_?.(),await this.#P,this.#e.channel?.close(),this.#m={...this.#m,status:"closed"},await this.#e.emit({name:"state",value:this.#m}),t}async#x(){for(;await(this.#t?.hold(()=>this.#k())??this.#k());)this.#e.isBackground||this.#g({kind:"join"})}async#k(){if(this.#i.signal.aborted)return!1;if(this.#f=this.#n,this.#p=!0,this.#e.isBackground&&this.#g({kind:"background"}),await this.#w,await this.#T(qs(Pn)),await this.#e.database.reopen?.(),this.#c&&await this.#t?.isAwaited()!==!1&&(this.#c=!1),this.#a)return this.#E();try{let t=this.#n,r=async(s,i)=>{s.name==="state"&&t!==this.#n||(!this.#e.isBackground&&!this.#c&&this.#g({kind:"event",leader:t,event:s,offset:i}),await this.#T(s))};this.#u=await vt.start({...this.#e,told:this.#r,tell:r,recover:s=>this.#A(s)})}catch(t){return this.#d+=1,this.#d<3&&await this.#A(O(t)),this.#a?this.#E():(await this.#v(O(t)),this.#f=void 0,!1)}if(this.#d=0,this.#i.signal.aborted)return await this.#u.stop(),!1;this.#S();let e=this.#u;for(let t of this.#s.values())this.#I(e,t.name,t.given).then(t.resolve,r=>t.reject(O(r)));return this.#s.clear(),this.#e.leaderChanged(),await new Promise(t=>{this.#_=t,this.#a&&t()}),this.#a&&!this.#i.signal.aborted&&this.#E()}#O(){this.#f===this.#n&&(this.#a=!0,this.#_?.())}async#E(){let e=this.#u;return this.#n=crypto.randomUUID(),this.#a=!1,this.#p=!1,this.#u=void 0,this.#f=void 0,this.#e.isBackground||this.#y({event:{name:"state",value:{...Ks,encryption:this.#m.encryption}},offset:void 0}),await e?.stop(),!0}#A({code:e}){let r=(async()=>{await new Promise(nn);let s=e==="replaced"?this.#t!==void 0:await this.#e.database.reopen?.();return s&&this.#O(),s===!0})();return this.#h=r,r}#I(e,t,r){return e.call(t,r).catch(async s=>{if(await this.#h,this.#u===e)throw s;return this.call(t,r)})}async#v(e){let t={status:"stopped",reason:e.plain(),leads:!0,encryption:null};await this.#T({name:"state",value:t});for(let{reject:r}of this.#s.values())r(e);this.#s.clear()}#M(){let{reason:e}=this.#m;return e?f.from(e):new f("closed","the client has stopped")}#S(){if(this.#f!==this.#n||this.#e.isBackground||this.#c)return;let e=this.#u;this.#g(e?{kind:"leader",leader:this.#n,state:e.state,offset:e.offset,load:this.#b}:{kind:"starting"})}#g(e){if(!(this.#i.signal.aborted&&e.kind!=="reply"))try{this.#e.channel?.postMessage(e)}catch(t){console.error("iris: the other tabs cannot be told",t)}}#R(e){if(!this.#i.signal.aborted)switch(this.#c=!1,e.kind!=="join"&&e.kind!=="call"&&this.#t?.heard(),e.kind){case"join":this.#S(),this.#e.isBackground&&this.#O();break;case"background":!this.#e.isBackground&&!this.#p&&this.#g({kind:"join"});break;case"leader":this.#C(e);break;case"event":e.leader===this.#f&&this.#N(e);break;case"call":this.#D(e);break;case"reply":e.tab===this.#n&&this.#B(e);break}}#C({leader:e,state:t,offset:r,load:s=Pn}){if(!(this.#f===e||this.#f===this.#n)){this.#f=e,this.#r.offset??=r,this.#y({upTo:r}),this.#y({event:{name:"state",value:t},offset:void 0}),this.#y({event:qs(s),offset:void 0});for(let[i,{name:o,given:a}]of this.#s)this.#g({kind:"call",tab:this.#n,id:i,name:o,given:a});this.#e.leaderChanged()}}#N({event:e,offset:t}){this.#l.length<4096?this.#y({event:e,offset:t}):t!==void 0&&(this.#l[this.#l.length-1]={upTo:t})}#y(e){this.#l.push(e),this.#w??=Promise.resolve().then(()=>this.#j())}async#j(){for(let e=this.#l.shift();e;e=this.#l.shift())"upTo"in e?await this.#U(e.upTo):e.offset===void 0?await this.#T(e.event):e.offset>(this.#r.offset??0)&&(this.#r.offset=e.offset,await this.#T(e.event));this.#w=void 0}async#U(e){await this.#e.database.reopen?.();let t=this.#r.offset??e,r=await this.#e.database.restoredAt().catch(()=>0);t<r&&r<=e&&(this.#r.offset=t=r,await this.#T({name:"restored",value:{}}));let s=await this.#e.database.receivedBetween(t,e).catch(()=>[]);for(let i of s)this.#r.offset=i.offset??t,await this.#T(Ve(ue(i)));this.#r.offset=Math.max(this.#r.offset??0,e)}async#T(e){Ss(e)&&En(this.#r.outcomes,e.value.number);let t=Ja(e);if(t?.level!==this.#b.level){if(this.#b=t??this.#b,e.name==="state"){let r=this.#f===this.#n;this.#m={...e.value,leads:r},await this.#e.emit({name:"state",value:this.#m});return}await this.#e.emit(e)}}#D({tab:e,id:t,name:r,given:s}){!this.#u||this.#e.isBackground||this.#u.call(r,s).then(i=>this.#g({kind:"reply",tab:e,id:t,result:i}),i=>{let o=O(i);o.code!=="closed"&&this.#g({kind:"reply",tab:e,id:t,error:o.plain()})})}#B({id:e,result:t,error:r}){let s=this.#s.get(e);this.#s.delete(e),r?s?.reject(f.from(r)):s?.resolve(t)}};function qs(n){return{name:"load",value:n}}function Ja({name:n,value:e}){return n==="load"?e:void 0}var Za={items:[],has_older:!1,has_newer:!1,timer:null,last_seq:0,fetching:!1,loading:!0,error:null},Pt=class{#e;#t;#n=new Set;#r;#s=Za;#i;#o=Promise.resolve();#a;constructor(e,t){this.#e=e,this.#t=t,this.#r=e.watch(()=>{this.#h()}),this.#h()}get state(){return this.#s}subscribe(e){return this.#n.add(e),e(this.#s),()=>{this.#n.delete(e)}}older(){return this.#d(this.#s.items[0]?.key)}async newer(){await this.#d(this.#s.items.at(-1)?.key),this.#s.has_newer||await this.latest()}latest(){return this.#d(void 0)}async jump(e){let t=typeof e=="object"&&"id"in e?{from:e.from,id:e.id}:e;return await this.#d(t),this.#s.anchor}close(){this.#r(),this.#n.clear()}#d(e){return this.#i=e,this.#h()}#h(){return this.#a??=this.#o.then(()=>(this.#a=void 0,this.#o=this.#p(),this.#o)),this.#a}async#p(){let e=this.#i;try{let t=await this.#e.read({limit:this.#t,...e!==void 0&&{around:e}});if(e!==this.#i)return;let{anchor:r,has_older:s,has_newer:i,timer:o,last_seq:a,fetching:c}=t,d=ec(t.items,this.#s.items);this.#c({items:d,...r!==void 0&&{anchor:r},has_older:s,has_newer:i,timer:o,last_seq:a,fetching:c,loading:!1,error:null})}catch(t){this.#c({...this.#s,loading:!1,error:O(t).plain()})}}#c(e){this.#s=e;for(let t of[...this.#n])try{t(e)}catch(r){console.error("iris: a handler failed",r)}}};function $s(n,e){return"with"in n?"with"in e&&n.with===e.with:"group"in e&&n.group===e.group}function ec(n,e){let t=new Map(e.map(r=>[r.key,r]));return n.map(r=>{let s=t.get(r.key);return s&&JSON.stringify(s)===JSON.stringify(r)?s:r})}var xt=class{#e;constructor(e,t,r,s){this.#e=async(i,o)=>{let a=new URL(`/api/v1/${i}`,new URL(t,globalThis.location?.href).href.replace(/^ws/,"http")).href,c={Authorization:`Bearer ${await s()}`,"Content-Type":"application/json"},d=await e(a,{method:"POST",headers:c,body:JSON.stringify({user:r,...o}),redirect:"error"}).catch(()=>{}),u=await d?.json().catch(()=>{});if(d?.ok&&u)return u;let m=u?.detail??"the server has not answered: is it reachable, and new enough?";throw d?.status===403?new f("not_allowed",m,!1):d?.status===400?new f("invalid_body",m,!1):new f("unavailable",m,!0)}}async openGroups(){let e={groups:[],incomplete:!1},t;for(;t!==null;){let r=await this.#e("groups/open",{after:t});e.groups.push(...r.groups),e.incomplete||=r.incomplete,t=r.next}return e}async arrive(){return(await this.#e("groups/arrive",{})).colleague}async picture(e){let{jpeg:t}=await this.#e("pictures/read",{of:e});return t===null?void 0:new Blob([Uint8Array.from(atob(t),r=>r.charCodeAt(0))],{type:"image/jpeg"})}async setPicture(e,t){let r=e&&new Uint8Array(await e.arrayBuffer());await this.#e("pictures/set",{group:t,jpeg:r&&btoa(Array.from(r,s=>String.fromCharCode(s)).join(""))})}};var tc=32,kt=class{#e;#t;#n;constructor(e,t,r){this.#e=e,this.#t=t,this.#n=r}async list(e){return(await this.#e.ask("webhooks","webhooks",{group:e})).items}async add(e,t){let r=[...crypto.getRandomValues(new Uint8Array(tc))],s=await this.#t("ask",{command:"webhook_with_secret",fields:{command:JSON.stringify({webhook_add:{group:e,name:t}}),random:r}});return new URL(Me("webhooks",s).url??"",new URL(this.#n,globalThis.location?.href)).href.replace(/^ws/,"http")}async remove(e,t){await this.#e.ask("webhooks","webhook_remove",{group:e,name:t})}};var Ce=class n{constructor(e,t,r,s,i){this.user=e;this.device=t;this.#e=i,this.#t=new rt(r.stopOnError?u=>this.#m(u):void 0),this.groups=new at((u,m,y)=>this.#i.ask(u,m,y)),this.webhooks=new kt(this.#i,this.#s,r.url),this.quietHours=new ht(this.#i),this.presence=new ct((u,m,y)=>this.#i.ask(u,m,y),(u,m)=>this.#b(u,m));let o=r.encryption??(i.heritage.isPlain?!1:{});this.encryption=new st((u,m,y)=>this.#i.ask(u,m,y),()=>this.#r.call("waits",{}),o!==!1),this.#o=new gt(this.#s,i,this.#t,o!==!1),this.#a=new mt(this.#i,i,()=>this.state.status==="stopped"),this.#p=s;let{locks:a}=s,c=r.fetch??((u,m)=>fetch(u,m)),d=new ot(r.url,r.fetch);this.#c=async u=>Ds(c,r.url,await r.token(),u),this.organisation=new xt(c,r.url,e,()=>r.token()),this.#r=new Et({...r,isBackground:r.background===!0,fetchHistory:r.fetchHistory===!0,database:i,remote:d,encryption:o&&{...o,waitForOldClients:r.waitForOldClients===!0,invitationKey:r.invitationKey},locks:a,channel:a?new BroadcastChannel(i.heritage.tabs):void 0,openSocket:r.openSocket??(u=>new WebSocket(u)),ticker:r.ticker??new URL("./ticker.js",location.href),emit:u=>this.#u(u),leaderChanged:()=>{this.#o.lookUp()}}),this.files=new ut(i.files,d,this.#s,this.#d.signal),this.#h=Rs(()=>{this.#r.call("nudge",{}).catch(()=>{})})}user;device;groups;presence;encryption;files;webhooks;quietHours;organisation;notices={on:(e,t)=>this.#n.on(e,t)};devices={list:async()=>(await this.#i.ask("devices","devices",{})).items.map(kr),rename:async(e,t)=>{await this.#i.ask("done","device_rename",{device:e,name:t})},revoke:async e=>{await this.#i.ask("done","device_revoke",{device:e})}};#e;#t;#n=new pt;#r;#s=(e,t)=>this.#r.call(e,t);#i=new nt(this.#s);#o;#a;#d=new AbortController;#h;#p;#c;#f=!1;static async connect(e){if(e.device===void 0)return n.connectUnnamed(e);let t=wn(e);await $e(e.wasm);let r=await t.open(e.user,e.device,e.background!==!0);return e.encryption&&await r.endPlain(),new n(e.user,e.device,e,t,r)}static async connectUnnamed(e){let t=await wn(e).deviceName(e.user);return n.connect({...e,device:t,token:()=>e.token(t)})}static async forget(e,t,r=indexedDB){let s=new Set([t,...await et(r,e)]);await Promise.all([...s].map(i=>tt(r,e,i))),await ss(r,e)}async replaceFormerDevices(){await new Promise(s=>{let i=({status:a,encryption:c})=>{a!=="live"&&c?.status!=="ready"||(o(),s())},o=this.on("state",i);i(this.state)});let{user:e,device:t}=this,r=s=>this.#r.call("send",s);await Es({factory:this.#p.factory,locks:this.#p.locks,user:e,device:t,send:r})}can(e){return this.#i.has(e)}get state(){return this.#r.state}get load(){return this.#r.load}on(e,t){return this.#t.on(e,t)}onNotice(e,t){return this.#n.on(e,t)}events(){return this.#t.iterate()}async send(e){return this.#o.message(e)}async answer(e,t,r=0){return this.#o.answer(e,t,r)}async reportRecipients(e){return this.#c([this.user,e])}async edit(e,t,r){return this.#o.change(e,{command:"edit",message:$(t),text:q(r)})}async react(e,t,r){return this.#o.change(e,{command:"react",message:$(t),emoji:[...r]})}async vote(e,t,r){return this.react(e,t,Is(t,this.user,r))}async delete(e,t){return this.#o.change(e,{command:"delete",message:$(t)})}async pin(e,t,r=!0){return this.#o.change(e,{command:"pin",message:$(t),on:r})}async pins(e){return(await this.#i.ask("pins","pins",K(e))).items}async setTimer(e,t){return this.#o.change(e,{command:"timer",seconds:t})}timeline(e,{limit:t=120}={}){let r=s=>{let i=[this.onNotice("timeline_changed",o=>$s(o,e)&&s()),this.onNotice("timeline_stale",s),this.on("state",s)];return()=>{for(let o of i)o()}};return new Pt({read:s=>this.items(e,s),watch:r},t)}async items(e,t={}){return this.#i.ask("timeline","timeline",{...K(e),...t})}async chats(){return(await this.#i.ask("chats","chats",{})).items}async*search(e,{place:t,limit:r=256}={}){yield*Cs(this.#s,e,t,r)}mentions(e){return js(this.#s,e)}gallery(e,{before:t,limit:r=256}={}){return Us(this.#s,e,t,r)}async fetchOlder(e){await this.#i.ask("done","fetch_history",K(e))}export(e,t={}){return gs({user:this.user,call:this.#s,files:this.files,closed:this.#d.signal},e,t)}async outbox(){return this.#o.outbox()}resend(e){return this.#r.call("resend",{number:e})}async discard(e){await this.#r.call("discard",{number:e})}losses(){return this.#r.call("losses",{})}sendAgain(e){return this.#r.call("sendAgain",{number:e})}async discardLost(e){await this.#r.call("say",{command:"discard_lost",fields:{outbox_number:e}})}async page(e,t={}){return this.#a.page(e,t)}async*history(e,t={}){yield*this.#a.pages(e,t)}async stored(e,t=Number.MAX_SAFE_INTEGER,r=256){return(await this.#a.stored(e,t,r)).map(Oe)}async conversations(){return this.#a.conversations()}async read(e,t){await this.#i.ask("done","read",{...Re(e),seq:t})}async receipts(e,t){return this.#i.ask("receipts","receipts",{...Re(e),seq:t})}async flag(e,t){await this.#i.ask("done","flag",{...Re(e),...t})}async typing(e,t){await this.#r.call("say",{command:"typing",fields:{...Re(e),on:t}})}async blocked(){let{items:e}=await this.#i.ask("conversations","blocked",{});return e.flatMap(t=>"with"in t?t.with:[])}async block(e){await this.#i.ask("done","block",{user:e})}async unblock(e){await this.#i.ask("done","unblock",{user:e})}async settings(){return Vt(await this.#i.ask("settings","settings",{}))}async changeSettings(e){await this.#i.ask("done","settings",vr(e))}async close(e=1e3){this.#h(),this.#d.abort();let t=await this.#r.close(e);return this.#t.end(),this.#e.close(),t}async#u(e){let t=e.name==="state"&&e.value.status==="closed",r=()=>this.#f&&!t;if(!(!r()&&this.#n.deliver(e))){for(let s of Sr(e))r()||await this.#t.emit(s);r()&&await new Promise(()=>{})}}#m(e){if(this.#f){console.error("iris: a further handler failed",e);return}this.#f=!0,(this.#d.signal.aborted?Promise.resolve(0):this.close(0)).then(()=>Promise.reject(e))}async#b(e,t){return(await this.#i.events("presence",{users:e,group:t})).flatMap(s=>"presence"in s?Qt(s.presence):[])}};function rc({type:n}){return/^video\/(mp4|webm|quicktime)(;|$)/.test(n)}function sc({type:n,width:e,height:t,duration_ms:r}){return rc({type:n})&&e&&t?"video":n.startsWith("image/")&&e&&t?"picture":n.startsWith("audio/")&&r?"voice":"file"}function ic(n){let e=sc(n);return e==="file"?n.name:x(`files-kind-${e}`)}function Hs({file:n,pieces:e,poll:t},r){if(t)return x("poll-label",{question:ye(t.question)});let s=e.map(({text:i,mention:o,block:a})=>o!==void 0?`@${r(o)}`:a?` ${i} `:i);return[n&&ic(n),ye(s.join("").trim())].filter(Boolean).join(" · ")}function Gs({text:n,structure:e}){if(!e)return n;let t=e.sections.flatMap(r=>r.blocks).filter(({type:r})=>r!=="buttons"&&r!=="divider");return[oc(e),...t.map(cc),ac(e)].filter(Boolean).join(`
`)||n}function oc({refused_posts:n}){return n===void 0?void 0:x("webhook-storm",{count:n})}function ac({cut_lines:n,cut_attachments:e}){if(n!==void 0)return e===void 0?x("webhook-cut",{lines:n}):x("webhook-cut-attachments",{lines:n,attachments:e})}function xn(n){return n.map(({text:e})=>e).join("")}function cc({name:n,pieces:e}){return n?`${xn(n)}: ${xn(e)}`:xn(e)}var dc=4e3,Ys=1e3,Vs=32,lc=50,Xs="/assets/iris_client_web_bg.wasm",kn=Promise.resolve();async function Qs(n,e,t,r){let s=On(dc),i=new Set,o=kn.then(()=>uc(e)),a=!1,c=o.then(async m=>{await fc(m,t,i)&&(a=r&&!i.has(t),i.add(t))}),d=Promise.race([c.catch(zs),s]).then(async()=>{let m=await o;return await Qn(n,m),(await mc(m,i,t)).map(b=>a&&b.about.conversation===t?{...b,isSilent:!0}:b)}),u=Promise.race([d,s.then(()=>On(Ys))]).catch(zs);return kn=u.then(async()=>(await o).close(0)).catch(()=>{}),await u??[]}function Js(){return kn}async function uc({user:n,device:e,encrypts:t,invitationKey:r}){let s=async()=>{let i=await Y("token",{user:n,device:e});if(i.device!==e)throw new Error("the cookie belongs to another device");return i.token};return Ce.connect({url:`${location.origin.replace(/^http/,"ws")}/ws`,user:n,device:e,token:s,background:!0,...t===!1&&{encryption:!1},waitForOldClients:!0,invitationKey:r,wasm:await(await V(Xs))?.arrayBuffer()??Xs,ticker:"/assets/ticker.js"})}async function fc(n,e,t){for(let c of["message","member"])n.on(c,d=>{n.state.leads&&t.add(d.conversation)});n.onNotice("notice",c=>{n.state.leads&&t.add(c.conversation)}),await new Promise(c=>n.on("state",({status:d})=>d==="live"?c():void 0));let[r]=await Promise.all([n.conversations(),n.blocked()]),s=r.find(c=>c.conversation===e);if(!s)return!1;let i=c=>c.type==="unreadable"&&c.unreadable==="waiting"&&(c.seq??0)>s.read,o=n.timeline(s,{limit:Vs}),a=()=>n.state.status==="live";return await new Promise(c=>o.subscribe(({items:d,last_seq:u})=>a()&&u>=s.seq&&!d.some(i)?c():void 0)),o.close(),!0}async function mc(n,e,t){let r=await n.chats(),s=new Set(r.flatMap(d=>d.blocked&&"with"in d?d.with:[])),i=r.filter(({conversation:d})=>e.has(d)),o=(await Promise.all(i.map(d=>pc(n,d,s,d.conversation===t)))).flat(),a=await gc(n.user,o.flatMap(({item:d})=>[d.from,...hc(d)])),c=d=>a.get(d)??d;return o.map(({chat:d,item:u,timer:m})=>{let y=u.type==="notice"?x("webhook-author",{webhook:z(u.webhook)}):c(u.from),b=d.name===void 0?y:`${d.name}, ${y}`,E={user:n.user,conversation:d.conversation};if(u.type==="deleted")return{title:b,body:x("notify-deleted"),about:E,isSilent:!0};if(u.type==="notice"&&u.expires_at===void 0)return{title:b,body:Gs(u),about:E};let T="with"in d?{with:d.with}:{group:d.group},k=Vn({item:u,timer:m});return{title:b,body:k?Hs(k,c):x("notify-count",{count:Math.max(d.unread,1)}),about:{...E,...u.id!==void 0&&{place:T,message:{from:u.from,id:u.id}}}}})}async function pc(n,e,t,r){let{items:s,timer:i}=await n.items(e,{limit:Vs}),o=s.filter(({seq:d=0,from:u})=>d>e.read&&u!==n.user&&!t.has(u)),c=o.findLast(d=>!["deleted","removed","lost"].includes(d.type)&&Yn(e,d,n.user))??o.findLast(({type:d})=>r&&d==="deleted");return c?[{chat:e,item:c,timer:i}]:[]}function hc(n){return n.type==="message"?n.pieces.flatMap(({mention:e})=>e??[]):[]}async function gc(n,e){let t=Y("users/profiles",{user:n,users:[...new Set(e)].slice(0,lc)}),r=await Promise.race([t,On(Ys/2)]).catch(()=>{});return new Map(r?.users.map(({user:s,name:i})=>[s,i]))}function On(n){return new Promise(e=>setTimeout(e,n))}function zs(n){console.error("iris: the text of a notification cannot be read",n)}var Zs="/share",ei="#shared",ti="take shared",yc=32768;function ni(n){let e=["title","text","url"].map(s=>n.get(s)).flatMap(s=>typeof s=="string"?s.trim():[]),t=[...new Set(e)].filter((s,i,o)=>s!==""&&!o.some(a=>a!==s&&a.includes(s))),r=n.getAll("files").filter(s=>s instanceof File&&s.name!=="");return{text:ye(t.join(`
`).slice(0,yc+1)),files:r}}var wc=6e4,je;function ri(n){let{origin:e,pathname:t}=new URL(n.request.url);if(n.request.method!=="POST"||e!==location.origin||t!==Zs)return;let r=n.request.formData().then(ni,()=>{});je?.end();let s=new Promise(o=>{je={shared:r,end:o},setTimeout(o,wc)}),i=()=>{je?.shared===r&&(je=void 0)};n.waitUntil(s.then(i)),n.respondWith(r.then(()=>Response.redirect(`/${ei}`,303)))}async function si({data:n,ports:e}){if(n!==ti)return;let t=je;e[0]?.postMessage(await t?.shared),t?.end()}var ii=300,bc=3e3;self.addEventListener("install",n=>n.waitUntil(Lt().then(()=>self.skipWaiting())));self.addEventListener("fetch",tr);self.addEventListener("fetch",ri);self.addEventListener("message",n=>n.waitUntil(si(n)));self.addEventListener("push",n=>n.waitUntil(vc(_c(n))));self.addEventListener("pushsubscriptionchange",n=>n.waitUntil(er(self.registration)));self.addEventListener("notificationclick",n=>{n.notification.close(),n.waitUntil(Ec(n.notification.data))});function _c(n){try{return{user:"",...n.data?.json()}}catch{return{user:""}}}async function vc(n){let{user:e,conversation:t}=n,r=new Promise(m=>setTimeout(m,bc,[])),s=(await Promise.race([Le(),r]).catch(()=>[])).find(m=>m.user===e),i=$n(qn(s?.language?[s.language]:navigator.languages),async m=>await V(m)??fetch(m));await Promise.race([i,new Promise(m=>setTimeout(m,ii))]);let a=s?.detail==="text"&&t!==void 0?await Qs(self.registration,s,t,n.deleted===!0):[],c=a.filter(({about:m})=>m.conversation!==t),u=a.find(({about:m})=>m.conversation===t)??(n.deleted?await Sc(n,s):oi(n));for(let m of[...c,u])await Jn(self.registration,m);await Js()}function oi({user:n,conversation:e,unread:t=1,name:r,group:s,test:i}){let o=e===void 0?{user:n}:{user:n,conversation:e},a=s===void 0||r===void 0?x("notify-count",{count:t}):x("notify-count-from",{count:t,name:r});return{title:s??r??zn,body:i?x("notify-test"):a,about:o}}async function Sc(n,e){let{title:t,about:r}=oi(n),[s]=e?.detail==="sender"?await Dt(self.registration,r):[];return{title:s?.title??t,body:s?.body??x("notify-deleted"),about:r,isSilent:!0}}async function Ec(n){let t=(await self.clients.matchAll({type:"window",includeUncontrolled:!0})).filter(({url:i})=>new URL(i).pathname==="/"),r=await Promise.all(t.map(Pc)),s=t[r.indexOf(n.user)]??t[r.indexOf(void 0)];if(!s)return void await self.clients.openWindow(Zn(n));s.postMessage({kind:"open",...n}),await s.focus()}function Pc(n){return new Promise(e=>{let{port1:t,port2:r}=new MessageChannel;t.onmessage=({data:s})=>e(s),n.postMessage({kind:"who"},[r]),setTimeout(e,ii)})}})();
