wrong-host-title = Muster does not answer under the name { $host }
wrong-host-open = Open { $name }
wrong-host-address = It accepts only its own names and addresses, so that other websites cannot reach it through your browser. For a link that works, run “muster sign-in” on Muster's computer.
wrong-host-proxy = If this name is yours, add https://{ $host } to the setting agent_origins, and restart Muster.
