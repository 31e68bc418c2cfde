gateway-preview-pending = Was das ändern würde, ist noch nicht bekannt. Frag „was wartet auf mich“, bevor du zustimmst.
role-read-only = Mit deinem Schlüssel kannst du die Computer nur ansehen.
role-read-only-remedy = Bitte einen Operator darum.
