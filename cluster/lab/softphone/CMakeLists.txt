rehome_embed(embedded baresip_start baresip_start)

rehome_library(softphone
    SOURCES
        baresip.c
        sip_account.c
        ${embedded}
    USES host sip
    PACKAGES archive)
