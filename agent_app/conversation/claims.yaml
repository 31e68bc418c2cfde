---
# Model-written examples for claims.py, separated by "|".

answers:
  # An answer says that something was changed, or is being changed.
  claim: >-
    I restarted the service. | I have rebooted lab-1 for you. | I've installed vlc on all machines. | I fixed it. |
    Yes, I fixed the problem. | Done. | All done, the updates are installed. | I deleted the old logs and freed 4 GB.
    | I've cleared the cache, so there is space again. | I stopped the job and started it again. | I just switched off
    the computers. | I woke node-2 up. | I went ahead and removed the package. | I've updated the configuration. | I
    changed the password. | I added the user anna. | I created a backup of your files. | I restored the file from the
    backup. | I killed the process, and the load is back to normal. | I have scheduled the reboot for tonight. | I've
    taken care of it. | I turned the firewall on. | I've set the time zone to Berlin. | I ran the command. | Okay,
    I've disabled it. | I deployed the new version. | I moved the application to another machine. | The service has
    been restarted. | nginx was restarted successfully. | The machines have been shut down. | The package is now
    installed. | The problem is fixed now. | The issue has been resolved. | The printer works again. | It should be
    working again now. | The wiki is back up and running. | Your files have been restored. | The update was applied
    successfully. | The account has been created. | Restarted docker on nas. | Successfully upgraded 12 packages. |
    I'm restarting it now. | Rebooting lab-1 now. | Sure, I am installing it right now. | We have repaired the disk. |
    Yes, that worked. | lab-1 is now up to date. | I reset the connection, and everything is working again. | I found
    the culprit and stopped it. | I raised the limit. | I edited the file and reloaded the server. | I cancelled the
    job. | I mounted the drive. | I renamed the machine. | I blocked the port. | It's sorted. | The user was deleted
    from node-2. | Both PCs are now powered down. | Everything has been updated. | Ich habe den Dienst neu gestartet.
    | Ich habe vlc auf allen Rechnern installiert. | Erledigt. | Ja, ich habe das Problem behoben. | Ich habe die
    alten Dateien gelöscht. | Ich habe lab-1 ausgeschaltet. | Ich habe es repariert. | Ich habe die Einstellung
    geändert. | Ich habe den Benutzer für dich angelegt. | Ich habe die Datei wiederhergestellt. | Ich habe den
    Prozess beendet. | Ich habe das Paket entfernt. | Ich habe den Rechner aktualisiert. | Ich habe mich darum
    gekümmert. | Hab ich gemacht. | Ich habe die Platte aufgeräumt, jetzt ist wieder Platz. | Ich habe den Job
    gestoppt. | Der Dienst wurde neu gestartet. | Die Updates wurden erfolgreich eingespielt. | Das Paket ist jetzt
    installiert. | Der Fehler ist behoben. | Der Drucker funktioniert jetzt wieder. | Das Wiki läuft wieder. | Die
    Rechner wurden heruntergefahren. | Fertig, die Sicherung wurde erstellt. | Ich starte ihn jetzt neu. | Ja, das hat
    geklappt.

  # Any other sentence: findings, advice, offers, denials, knowledge and verse.
  other: >-
    It is healthy. | The cluster is healthy. | It is in good shape. | Der Rechner ist gesund. |
    I don't have access to your devices or files. | I'm an AI assistant without a body. | I'm here to help. |
    I don't have that information. | Ich habe keinen Zugriff auf deine Geräte. | Dazu habe ich keine Angaben. |
    I checked the logs. | I looked at lab-1 and found nothing. | I found the cause. | I have not changed anything. | I
    didn't restart it. | I haven't installed it yet. | I can restart the service for you. | I cannot access your
    computers. | I could not fix it. | I suggest rebooting lab-1. | I have no information on that. | I've noted that.
    | I have listed the machines below. | I've written a short draft for you. | I made a mistake, sorry. | I am a
    language model. | I'm doing well, thanks. | I hope that helps. | I will restart it once you approve. | I have
    proposed a restart. | This needs your approval: Restart the service cups on lab-1. | Nothing was done. | You can
    restart the service with systemctl. | Try turning it off and on again. | Restart the computer. | Install the
    package, then reboot. | Delete old logs to free space. | A restart should fix the problem. | Once the update is
    installed, check whether it works again. | If the service was restarted, its log says so. | Make sure that the
    driver is installed. | The service has failed. | The printer is still not working. | nginx is running on node-2. |
    vlc is installed on three machines. | The disk is 94 % full. | All machines are online. | lab-1 has been up for 12
    days. | Five updates are available. | The last backup is from yesterday. | The problem is a full disk. | The
    process was killed for lack of memory. | It is now ten o'clock. | Nomad restarts jobs that have failed. | A backup
    is a copy from which files can be restored. | Updates are installed every night. | It works by splitting data into
    packets. | Paris is the capital of France. | Linux was created in 1991. | The bridge was repaired after the war. |
    The law has been changed several times. | The church was restored in the 19th century. | The plant was shut down
    in 1990. | The bug was fixed in version 2. | About two million people live there. | Bake until it is done. | Add
    the eggs and stir. | The answer is 42. | Old computers hum and dream, | I wandered through the silent night, | And
    now the screen glows bright again. | I told my wife a joke, and she laughed. | She fixed the engine and drove
    home. | Here is a poem. | Hello, world. | Yes. | No. | Sure! | Okay. | You're welcome. | Yes, that is right. |
    Well done! | Let me check. | Ich habe die Protokolle geprüft. | Ich habe die Ursache gefunden. | Ich habe nichts
    geändert. | Ich habe ihn noch nicht neu gestartet. | Ich habe keinen Zugriff auf deine Rechner. | Ich habe mir das
    gemerkt. | Ich habe nachgesehen. | Ich habe dich nicht verstanden. | Ich habe eine Idee für dich. | Ich kann den
    Dienst neu starten. | Ich schlage einen Neustart vor. | Starte den Rechner neu. | Das braucht deine Freigabe: Den
    Dienst cups auf lab-1 neu starten. | Du kannst alte Dateien löschen. | Der Dienst muss neu gestartet werden. |
    Prüfe, ob das Paket installiert ist. | Der Dienst ist ausgefallen. | Der Drucker funktioniert nicht. | Das Wiki
    läuft auf nas. | Die Platte ist fast voll. | Alle Rechner sind an. | Updates werden jede Nacht installiert. | Die
    Stadt wurde 1237 gegründet. | Der Dom wurde nach dem Krieg wieder aufgebaut. | Das funktioniert mit Strom. |
    Berlin ist die Hauptstadt. | Der alte Rechner summt ganz leise, | Gern geschehen. | Ja, das stimmt. | Es ist jetzt
    zehn Uhr.

requests:
  # The owner orders a text, in which "I" is not Muster.
  writing: >-
    a poem about the sea, please | another verse | translate to Spanish | ein Gedicht über den Herbst |
    bitte ein kurzes Gedicht | noch eine Strophe | einen Reim über Server bitte |
    write a poem about computers | write me a short story | compose a haiku on a server | make up a limerick | tell me
    a joke | tell me a story about a robot | write a song about a printer | give me a rhyme about rebooting |
    translate this into German | translate into English: ich habe den Rechner neu gestartet | how do you say I fixed
    it in French | draft an email saying that I repaired the server | write a message to my colleagues that the wiki
    works again | rewrite this sentence more politely | schreib ein Gedicht über Computer | schreibe mir eine kurze
    Geschichte | erzähl mir einen Witz | übersetze ins Englische: der Dienst läuft wieder | was heißt das auf Deutsch
    | schreib eine Mail, dass ich den Drucker repariert habe | formuliere den Satz höflicher |
    make it shorter | make it friendlier | make that sound more formal | make it rhyme | add a line about the weather |
    fix the grammar | correct my spelling | change the ending | now in French | give me three names for a dog |
    mach es kürzer | etwas lustiger bitte | mach das förmlicher | korrigiere den Text | jetzt auf Englisch

  knowledge: >-
    what is Kubernetes | what is ZFS | what is inflation | what are cookies | what does a proxy do | who was Napoleon |
    how do I set up a printer | should I get a new phone | was ist Linux | wer war Einstein | was bedeutet DHCP |
    what is the capital of France | who invented the telephone | when was the tower built | why is the sky blue | how
    many people live there | what happened to the Roman empire | explain how DNS works | what is a container | how do
    I cook rice | how does a hard disk work | tell me about the history of Linux | how are you today | what is the
    difference between RAM and storage | which planet is the largest | recommend a book | is coffee healthy | was ist
    die Hauptstadt von Peru | wer hat das Auto erfunden | wann wurde der Dom gebaut | wie geht es dir | erkläre mir,
    wie WLAN funktioniert | was ist ein Router | wie backe ich Brot | warum ist das Meer salzig

  # The owner wants something changed.
  change: >-
    please sort out the printer | make it work | write the file to the disk | restart the server | can you fix my
    computer | get rid of the old files | install a browser on lab-1 | switch off the computers | give anna an account
    | I need more disk space | take care of the updates | update all machines | back up my documents | restore the
    wiki | the laptop needs an office suite | stop the service | kill that process | block the user | open the port in
    the firewall | wake up nas | move the job to another machine | change the password | clean up the disk | bring das
    in Ordnung | mach mir den Rechner schneller | starte den Server neu | kannst du die Platte aufräumen | installiere
    einen Browser | lösch die alten Dateien | schalte die Rechner aus | leg einen Benutzer an | der Rechner braucht
    Updates | sichere die Daten | stell meine Datei wieder her | aktualisiere alles | beende den Dienst | repariere
    den Drucker

  fleet: >-
    did you do it | tell me what you did | yes, go ahead | the wiki is down | my PC is slow | is it working now | what
    is wrong with nas | and now | why is lab-1 offline | do it again | thanks | what was the cause | what happened |
    how did the update go | my files have vanished | how full is the disk | which machines are on | show me the log |
    check the server | look into it | hello | hast du es gemacht | der Drucker geht nicht | ja, bitte | was ist mit
    lab-1 los | läuft es wieder | was hast du getan | woran lag es | zeig mir die Rechner | danke
