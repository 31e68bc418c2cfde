# Voice calls.

# No part of the question may mean yes ("go ahead", "okay"): the microphone may pick it up.
call-read-back = { $what }. Is that what you want?
call-preparing = Checking what would change.
call-approve-on-screen = { $what }. This needs your approval on the page or in the chat. Voice is not enough.
call-not-read-back = Not approved: { $what }. A spoken yes counts only right after I have read out the whole question, and never for a destructive action.
call-too-long = That was longer than { $seconds } seconds, so I ignored it. Say it in shorter sentences, or type it.
call-overloaded = Speech recognition cannot keep up with the audio. Use push-to-talk, or a smaller model (MUSTER_STT_MODEL).
call-too-many = { $count } voice calls are already open. End one and try again.
call-replaced = Another device has taken over voice in this conversation.
