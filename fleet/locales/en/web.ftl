gateway-preview-pending = What this would change is not known yet. Ask “what is waiting for me” before you agree.
role-read-only = Your key can only view the fleet.
role-read-only-remedy = Ask an operator to do this.
