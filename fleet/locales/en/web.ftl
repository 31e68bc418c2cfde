gateway-preview-pending = What this would change is not known yet. Ask “what is waiting for me” before you agree.
gateway-preview-cut = The rest is on Muster's page.
gateway-approve = Do you approve, yes or no?
gateway-approve-on-page = Approve it on Muster's page.
gateway-choose =
    { $count ->
        [1] { $label }: yes or no?
       *[other] Which number?
    }
role-read-only = Your key can only view the fleet.
role-read-only-remedy = Ask an operator to do this.
