operation-add-user = Add the user { $user } on { $machines }{ $sudo ->
    [1] , with sudo
   *[other] {""}
}
operation-remove-user = Remove the user { $user } from { $machines }{ $delete_home ->
    [1] , and delete the home folder
   *[other] {""}
}
user-plan-more = { $first }; { $rest }
user-plan-create = creates the account, without a password
user-plan-adopt = gives it the existing folder { $home } with all its files
user-plan-keys = authorizes { $keys }
user-plan-sudo = lets it become root without a password
user-plan-nothing = has all that already
user-plan-absent = has no such user
user-plan-remove = removes the account{ $count ->
    [0] {""}
    [one] , ends its one process
   *[other] , ends its { $count } processes
}{ $fate ->
    [deleted] {" "}and DELETES { $home }
    [kept] {" "}and keeps { $home }
   *[none] {""}
}
user-reserved = On { $machine }, { $user } belongs to the system, to Muster or to a directory service.
user-reserved-remedy = Choose another name. To log in as root or the admin user, use: muster ssh-key add
user-busy = { $user } is logged in on { $machine } or has processes there ({ $count }).
user-busy-remedy = Wait until they have ended, or end them with --end-sessions.
user-home-has-mounts = On { $machine }, { $user } would become the owner of all that is mounted at { $mounts }.
user-home-has-mounts-remedy = Unmount it, add the user, and mount it again.
result-user-added = { $detail } now has an account on { $machine }.
result-user-changed = The account { $detail } on { $machine } now has the new access.
result-user-unchanged = Nothing changed: { $detail } has that account on { $machine } already.
result-user-removed = The user { $detail } is removed from { $machine }.
result-user-absent = Nothing changed: { $machine } has no user { $detail }.
result-note-key-refused = The key cannot log in as { $detail }.
result-note-key-untested = Muster could not test the login; try it from your computer.
result-note-user-no-key = It has no SSH key yet, so nobody can log in to it.
result-note-user-home-kept = { $detail } is kept.
result-note-user-home-deleted = { $detail } is deleted.

operation-remove-user-key = Remove an SSH key of { $user } on { $machines }
user-plan-remove-key = withdraws { $key }
user-plan-no-such-key = the user does not have this key
user-key-foreign = On { $machine }, this key of { $user } does not come from `user add`, and is still there.
user-key-foreign-remedy = Remove it from common_users in your inventory, or from the user's ~/.ssh/authorized_keys.
result-user-key-removed = The key no longer logs in as { $detail } on { $machine }.
result-user-key-absent = Nothing changed: { $detail } does not have this key on { $machine }.

fact-accounts = Show the accounts on { $machines }
accounts-summary = Accounts on { $machine }: { $names }.
accounts-one =
    { $count ->
        [0] { $user } has no personal account on { $machine }.
       *[other] { $user } has an account on { $machine }.
    }
fact-keys = Show the SSH keys on { $machines }
keys-summary =
    { $count ->
        [0] No SSH key may log in to { $machine }.
        [one] One SSH key may log in to { $machine }, as { $names }.
       *[other] { $count } SSH keys may log in to { $machine }, as { $names }.
    }
