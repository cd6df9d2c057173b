# Single sign-on.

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
