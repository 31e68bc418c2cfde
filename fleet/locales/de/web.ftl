gateway-preview-pending = Was das ändern würde, ist noch nicht bekannt. Frag „was wartet auf mich“, bevor du zustimmst.
gateway-preview-cut = Der Rest steht auf Musters Seite.
gateway-approve = Stimmst du zu, ja oder nein?
gateway-approve-on-page = Stimme auf Musters Seite zu.
gateway-choose =
    { $count ->
        [1] { $label }: ja oder nein?
       *[other] Welche Nummer?
    }
role-read-only = Mit deinem Schlüssel kannst du die Computer nur ansehen.
role-read-only-remedy = Bitte einen Operator darum.
