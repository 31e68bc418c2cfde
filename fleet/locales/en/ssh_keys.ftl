operation-add-ssh-key = Let an SSH key log in as root on all machines, first on { $machines }
operation-remove-ssh-key = Withdraw an SSH key from all machines, first from { $machines }
ssh-key-for-all = This also applies to all other machines with their next playbook run, and to those that join later.
ssh-key-plan-add = { $count ->
    [0] has it already
   *[other] authorizes { $keys }
}
ssh-key-plan-remove = { $count ->
    [0] does not have it
   *[other] removes { $keys }
}
ssh-key-private = That is a private key. Muster does not take it.
ssh-key-private-remedy = Give the public key, usually the file that ends in .pub. If you sent the private key to anyone, replace it.
ssh-key-invalid = That is not a public SSH key that Muster accepts.
ssh-key-invalid-remedy = Give a whole Ed25519, ECDSA or RSA key without options, such as the file ~/.ssh/id_ed25519.pub. Remove any line break before or in its comment.
ssh-key-no-file = The file { $path } cannot be read.
ssh-key-foreign = On { $machine }, the key { $keys } does not come from “ssh-key add”.
ssh-key-foreign-remedy = Unless it is Muster's own key, delete it from own_keys in the inventory or from authorized_keys first.
result-ssh-key-added = { $machine } now accepts { $count ->
    [one] the key
   *[other] { $count } more keys
}.
result-ssh-key-unchanged = Nothing changed: { $machine } accepts { $count ->
    [one] the key
   *[other] the keys
} already.
result-ssh-key-removed = { $machine } no longer accepts { $count ->
    [one] the key
   *[other] { $count } keys
}.
result-ssh-key-absent = Nothing changed: { $machine } has no such key.
