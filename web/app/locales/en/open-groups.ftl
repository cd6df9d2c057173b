# Open groups and default groups, in the chats and in the console.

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
console-provider-makes-no-colleagues = People who sign in with { $provider } cannot join open groups, because anybody may have an account there. Limit the provider to a domain or a group, or set `colleagues = true` for it.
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
