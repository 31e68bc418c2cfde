condition-kit-missing = { $standby ->
        [1] Only Muster's own disk and its standby have the present recovery kit. If both are lost, no backup can be opened
       *[0] Only Muster's own disk has the present recovery kit. If that disk dies, no backup can be opened
    }
condition-kit-missing-remedy = Download it on the page, under Backups, or copy it to a USB stick: muster backup kit FOLDER. If another device has it already: muster backup kit --copied
condition-kit-missing-advice = Download it, and keep it secret on another device.
remedy-download-kit = Download the kit
kit-last-step = One step is left: take the recovery kit off this computer. Nothing else opens the backups, so until then { $standby ->
        [1] the loss of this PC and its standby
       *[0] a dead disk
    } loses everything. { condition-kit-missing-remedy }
