---
# Model-written examples of how a turn relates to the last request, separated by " | ".
# They are masked: host is any machine, app any package or service, xyz any name, 3 any number, tonight any time.
acts:
  withdraw: >-
    cancel that | cancel the request | cancel the install | cancel the shutdown | call it off | call off the update
    | scrap that | scrap the whole thing | forget it | forget i said anything | forget the restart | disregard that
    | disregard what i just said | ignore that | pretend i never asked | never mind | dont bother | dont do it | do
    not go through with it | better not | id rather not | lets not | lets leave it | leave it as it is | leave it on
    | leave it be | keep it running | keep app after all | let it stay installed | we can skip that | skip it this
    time | not today | not right now | some other time | maybe later | hold off | put that on hold | hold your
    horses | stop stop stop | abort that | ive changed my mind | im having second thoughts | on reflection no | no
    need any more | thats no longer necessary | it sorted itself out | it works again so no need | ill do it myself
    | i dont want that | we dont need it after all | bad idea | too risky | i was too hasty | drop the idea | i
    withdraw that | strike that | bin that request | dont restart it | dont install anything | dont touch host | no
    thanks | i take that back | lets wait with that | throw that plan away | belay that | that wont be needed
    | we still need it | they still use it | someone needs that
  undo: >-
    undo that | undo it | undo the last thing | undo what you did | undo the app install | undo the change on host |
    revert it | revert the change | revert that last step | reverse it | reverse what we just did | roll that back |
    roll back the change | take it back | put it back | put it back how it was | put everything back as before |
    change it back | switch it back | set it back to the old value | restore the previous state | restore it | go
    back to the way it was | back to how it was before | return it to what it was | make it as it was earlier | i
    want it the way it was | can we go back | can i get it back | give it back | bring it back | i need it back |
    back that out | back out of that change | ctrl z | do the opposite | unmake that change | lets undo this | i
    would like that reverted | that needs to be undone | get it back to normal | rewind that | take that off again
    | can i have it back | back to 3 as before | can you take that back | please reverse that one
  instead: >-
    i meant host | it should be host | that was supposed to be host | it was meant for host | host is the one i want
    | host is the right one | wrong machine its host | i got the number wrong , host | i confused the two , its host
    | i misspoke , host | i said the wrong one , i need host | i was thinking of host | i had host in mind | its
    host actually | its about host | im talking about host | the one i need is host | use host for that | go with
    host | lets take host | host would be better | host makes more sense | do it on host instead | switch that to
    host | move it over to host | the problem is really on host | its the host one | that would be host | they work
    at host | she sits at host | my mistake , the machine is host | silly me , host of course | just host is enough
    | limit it to host | start with only host | i meant app | app is what i wanted | the package is app | i prefer
    app | they would rather have app | lets go for app | swap it for app | replace that with app | app is the better
    choice | its called app | that editor , app | the service i mean is app | i meant job | it is the job one | typo
    , its xyz | i misspelled it , xyz | it is spelled xyz | he writes it xyz | the name is xyz | her name is really
    xyz | the login should be xyz | call it xyz instead | name it xyz | the right name is xyz | we are in xyz | lets
    use xyz | make it 3 | 3 would be better | 3 is plenty | go up to 3 | i wanted 3 | lets say 3 | do it tonight
    instead | can it wait until tonight | postpone it until tonight | tonight would be better | better do that
    tonight | push it back to tonight | schedule it for tonight | tonight suits me more | i got that wrong | thats
    not what i meant | i mixed something up | wrong one | that is the wrong machine | switching it off would be
    better | a restart makes more sense | i meant the other thing
  also: >-
    host too | host as well | same for host | do the same on host | do that for host too | repeat it on host | host
    needs it too | host should get it as well | host could use that too | i want that on host also | give host the
    same treatment | and dont forget host | add host to that | include host | throw in host as well | now host |
    next up host | carry on with host | one more , host | id like the same on host | host also wants it | while
    youre there do host | add app to that | app too | throw in app as well | they also need app | and dont forget
    app | i want app there too | same with app
  without: >-
    not host | leave host out | skip host | spare host | host has to stay on | host must keep running | keep host
    out of it | except host | all but host | take host off the list | dont touch host though | host is in use ,
    leave that one | someone is working on host , skip that one | host should be left alone | hands off host | host
    can wait | drop host from that | host doesnt need it | exclude host | i still need host , so not that one |
    leave out app | we can do without app
  compare: >-
    what about host | how about host | and for host | how does host compare | how is host in comparison | compared
    to host | is host the same | is host any different | is host better | is host worse | is it similar on host | is
    host close to that | does that go for host too | is that true of host | same question for host | tell me the
    same about host | i want to know that for host as well | check host too | can you look at host as well | what
    does host say | and host , how much | what is it on host | whats the figure for host | how does it look on host
    | now show me host | and the other one , host | what about app | and app , is that there | who has app then |
    check for app as well
  keep: >-
    keep it | keep it that way | thats fine | its fine like this | that is right | yes do it | go ahead | go for it
    | sounds good | looks good | dont undo it | dont revert that | no need to change it back | dont cancel it | dont
    put it back | i still want it | im glad we did that | that worked | ill approve it in a moment | i stand by that
    | good thing we did
  other: >-
    thanks | hello | ok | hmm | sorry | sorry i was away | sorry for the delay | one moment | let me think | let me
    check | im back | ill be right back | see you | i dont know | i forgot | no idea | good question | how long does
    it take | is that safe | what will that do | is it done | did it work | why is that | can it be undone | could i
    undo it later | how do i undo things | what happens if i cancel | i almost cancelled it | i reverted it myself |
    he undid that yesterday | that was overdue | that should have happened long ago | it was about time | the
    students are coming back | its too slow | nobody can log in | the lesson starts soon | she is still working |
    that machine is old | it is broken | what a day | host is slow | host is loud | host is fine | host is my
    favourite | host is new | host was off yesterday | host is next to the window | host has it too | host already
    has that | i did the same on host | he will do host himself | host had the same problem | host is old too | i
    like host | i have to ask about host | someone is using host | host keeps crashing | why is host slow | how hot
    is host | is host online | who is on host | how much memory does host have | what is wrong with host | show the
    logs of host | is host on fire | where is host | what is host | does host have app | is app running | app is
    great | i hate app | app crashed | app is already there | i use app at home | restart host | install app on host
    | remove app from host | update all hosts | shut down host | restart it again | stop app | start app | roll back
    job | back up the cluster | cancel the scheduled reboot | abort the running flow | forget where host is | go
    back to snapshot xyz | which machines are there | what is running | show the jobs | im leaving tonight | we have
    an exam tonight | what is planned tonight | there are 3 students | it took 3 minutes | that is xyz | this is so
    xyz | xyz is here | xyz told me | turn off the light | play the last song again | tell me a joke
